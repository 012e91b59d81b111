//! The common and private Windows cluster properties, derived from the definitions of the estate keys.

use callboard_check::document::keys::{ChangedBy, DefaultValue, Key, KeyInfo, ValueType};
use callboard_check::words::resource_types::ResourceType;

use super::description::Kind;

/// A common or private property of a Windows cluster object, such as `RestartAction`.
#[derive(Debug)]
pub struct Property {
    /// The kind of cluster object that has the property, such as a role or a resource.
    pub of: Kind,
    /// The name of the property in PowerShell.
    pub name: &'static str,
    /// The name of the corresponding key in an estate file.
    pub key: &'static str,
    /// The resource types that have this private property. Empty for a common property.
    pub types: &'static [ResourceType],
    estate_key: Key,
}

/// All cluster properties, in an order in which they can be set.
pub static PROPERTIES: &[Property] = &{
    let mut all = [const { Property::new(Key::NodeWeight) }; count_properties()];
    let (mut from, mut to) = (0, 0);
    while to < all.len() {
        if is_cluster_property(Key::ALL[from]) {
            all[to] = Property::new(Key::ALL[from]);
            to += 1;
        }
        from += 1;
    }
    all
};

const fn is_cluster_property(key: Key) -> bool {
    matches!(key.row().changed_by, ChangedBy::SettingProperty)
}

const fn count_properties() -> usize {
    let (mut at, mut count) = (0, 0);
    while at < Key::ALL.len() {
        count += is_cluster_property(Key::ALL[at]) as usize;
        at += 1;
    }
    count
}

impl Property {
    const fn new(id: Key) -> Property {
        let row = id.row();
        let of = Kind::from_table(row.table).expect("only cluster objects have properties");
        let name = row.windows_name.expect("a property has a name in Windows");
        Property { of, name, key: row.name, types: row.resource_types, estate_key: id }
    }

    /// Returns the Windows property for an estate key, if the key is set as a property.
    pub fn from_key(key: Key) -> Option<&'static Property> {
        PROPERTIES.iter().find(|property| property.estate_key == key)
    }

    /// Returns the estate key that holds this property.
    pub fn estate_key(&self) -> Key {
        self.estate_key
    }

    /// Returns this property's row in the table of estate keys, which has its syntax, default and effect.
    pub fn key_definition(&self) -> &'static KeyInfo {
        self.estate_key.row()
    }

    /// Whether this is a private property, which `Set-ClusterParameter` sets.
    pub fn is_private(&self) -> bool {
        !self.types.is_empty()
    }

    /// Whether a resource cannot start without a value for this property.
    pub fn is_needed(&self) -> bool {
        matches!(self.key_definition().default, DefaultValue::Required)
    }

    /// Whether this property has a default, so that its value is known even if an estate omits the key.
    pub fn has_default(&self) -> bool {
        !matches!(
            self.key_definition().default,
            DefaultValue::Required | DefaultValue::Unknown | DefaultValue::DerivedFromOtherKeys(_)
        )
    }

    /// Whether Windows stores this property as a number.
    pub fn is_number(&self) -> bool {
        self.key_definition().value_type.is_number()
    }

    /// Whether the value of this property is a list.
    pub fn is_list(&self) -> bool {
        matches!(self.key_definition().value_type, ValueType::UnorderedList(_) | ValueType::OrderedList(_))
    }

    /// Whether a new value takes effect only when the resource next starts.
    pub fn needs_restart(&self) -> bool {
        self.key_definition().takes_effect.needs_restart()
    }

    /// Whether the value may contain a password, and so must not be displayed.
    pub fn may_hold_password(&self) -> bool {
        self.key_definition().is_secret()
    }
}
