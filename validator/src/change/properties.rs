//! The rows of the key table that one command sets: the common and private properties.

use super::description::Kind;
use crate::document::keys::{ChangedBy, DefaultValue, Form, Key, Row};
use crate::words::resource_types::ResourceType;

/// A common or private property.
#[derive(Debug)]
pub struct Property {
    /// What has it.
    pub of: Kind,
    /// As PowerShell calls it.
    pub name: &'static str,
    /// As an estate calls it.
    pub key: &'static str,
    /// The types that have it as a private property; none if it is a common one.
    pub types: &'static [ResourceType],
    id: Key,
}

/// All of them, in an order in which they can be set.
pub static PROPERTIES: &[Property] = &{
    let mut all = [const { Property::new(Key::NodeWeight) }; count()];
    let (mut from, mut to) = (0, 0);
    while to < all.len() {
        if is_property(Key::ALL[from]) {
            all[to] = Property::new(Key::ALL[from]);
            to += 1;
        }
        from += 1;
    }
    all
};

const fn is_property(key: Key) -> bool {
    matches!(key.row().changed_by, ChangedBy::Property)
}

const fn count() -> usize {
    let (mut at, mut count) = (0, 0);
    while at < Key::ALL.len() {
        count += is_property(Key::ALL[at]) as usize;
        at += 1;
    }
    count
}

impl Property {
    const fn new(id: Key) -> Property {
        let row = id.row();
        let of = Kind::of_table(row.table).expect("only the things of a cluster have properties");
        let name = row.windows.expect("a property has a name in Windows");
        Property { of, name, key: row.name, types: row.types, id }
    }

    /// The property of a key, if one command sets that key.
    pub fn of_key(key: Key) -> Option<&'static Property> {
        PROPERTIES.iter().find(|property| property.id == key)
    }

    /// Its key.
    pub fn id(&self) -> Key {
        self.id
    }

    /// Its row in the table of keys.
    pub fn row(&self) -> &'static Row {
        self.id.row()
    }

    /// Whether `Set-ClusterParameter` sets it.
    pub fn is_private(&self) -> bool {
        !self.types.is_empty()
    }

    /// Whether a resource does not start without it.
    pub fn is_needed(&self) -> bool {
        matches!(self.row().default, DefaultValue::Needed)
    }

    /// Whether an estate that leaves it out says what it is.
    pub fn has_default(&self) -> bool {
        !matches!(
            self.row().default,
            DefaultValue::Needed | DefaultValue::Unstated | DefaultValue::Derived(_)
        )
    }

    /// Whether it holds a number.
    pub fn is_number(&self) -> bool {
        self.row().form.is_number()
    }

    /// Whether it holds a list.
    pub fn is_list(&self) -> bool {
        matches!(self.row().form, Form::Set(_) | Form::Sequence(_))
    }

    /// Whether a new value counts only from the next start of the resource.
    pub fn needs_restart(&self) -> bool {
        self.row().effect.needs_restart()
    }

    /// Whether its value is kept from the screen.
    pub fn may_hold_password(&self) -> bool {
        self.row().is_secret()
    }
}
