//! The metadata of one estate key, and the builder functions that the key table is written with.

use callboard_sim::model::cluster::Cluster;
use callboard_sim::model::resource::Resource;
use callboard_sim::model::version::WindowsVersion;

use super::{ExportSource, SettingEffect, StringKind, TableKind, ValueType};
use crate::words::resource_types::ResourceType;

/// The metadata of one estate key: its names, type and default, and how it is read and changed.
#[derive(Debug, Clone, Copy)]
pub struct KeyInfo {
    /// The TOML table that the estate key belongs to.
    pub table: TableKind,
    /// The key's name in an estate file.
    pub name: &'static str,
    /// A second spelling of the key, which `callboard import` writes.
    pub alternative_name: Option<&'static str>,
    /// The name of the corresponding Windows property.
    pub windows_name: Option<&'static str>,
    /// Another property name that `import` accepts for this key.
    pub windows_alias: Option<&'static str>,
    /// The resource types that have this key. Empty if all have it.
    pub resource_types: &'static [ResourceType],
    /// The type, unit and range of the key's value.
    pub value_type: ValueType,
    /// The keywords whose spelling is not normalized, because the state files of `callboard serve` contain a
    /// hash of the original text.
    pub(crate) unnormalized_keywords: &'static [&'static str],
    /// The value that applies if an estate omits the key.
    pub default: DefaultValue,
    /// The special meaning of the value [`NOT_SET`](super::NOT_SET) for this key, if it has one.
    pub not_set_meaning: Option<&'static str>,
    /// The first Windows Server release that has this setting.
    pub since: Option<WindowsVersion>,
    /// The way in which this setting is changed on a real cluster: by script, by a person, or by the cluster
    /// itself.
    pub changed_by: ChangedBy,
    /// The moment at which a new value of the key takes effect on a running cluster.
    pub effect: SettingEffect,
    /// The help text with which a script's `set` step rejects this key. `None` if `set` can change it.
    pub set_rejection_help: Option<&'static str>,
    /// The command that shows the key's value on a real cluster.
    pub read_by: Option<ExportSource>,
    /// Whether this key, when listed under `unknown`, means that the whole output of the command that shows
    /// it was not imported.
    pub represents_listing: bool,
    /// The value of the key that `callboard import` leaves out of the estate, because it is the default.
    pub omitted_value: Option<u32>,
    /// The reason why the export script `collect.ps1` does not request this property by name.
    pub not_collected_reason: Option<&'static str>,
    /// The reason why the PowerShell module of `callboard serve` does not expose this property.
    pub not_served_reason: Option<&'static str>,
}

/// The value that applies if an estate omits a key.
#[derive(Debug, Clone, Copy)]
pub enum DefaultValue {
    /// The key has no default, so its value is unknown.
    Unknown,
    /// The key has no default, and a new resource does not start without a value.
    Required,
    /// The default is an empty text or list.
    Empty,
    /// The default is this number, in the unit of the key.
    Number(u32),
    /// The default is this name from the key's enumeration.
    Keyword(&'static str),
    /// The default is computed from other keys. The string describes it for the documentation.
    Derived(&'static str),
    /// A cluster property whose default depends on the release: a description, and a function that reads it
    /// from the model.
    FromCluster(&'static str, fn(&Cluster) -> u64),
    /// A resource property whose default varies: a description, and a function that reads it from the model.
    FromResource(&'static str, fn(&Resource) -> u64),
}

/// The way in which an estate key is changed on a real cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChangedBy {
    /// The generated change script sets the key as a common or private cluster property.
    Property,
    /// The generated change script sets the key with a dedicated cmdlet.
    Command,
    /// A person changes the key, in a manual step of the change plan.
    Person,
    /// The cluster itself updates the key, as a result of other changes.
    Cluster,
    /// The key is never changed on a cluster, because it is no Windows setting but describes behavior or
    /// expectations.
    Nobody,
    /// The key changes only together with the TOML table that contains it.
    EnclosingTable,
}

impl KeyInfo {
    /// Whether the value may contain a password, and so is never displayed or exported.
    pub fn is_secret(&self) -> bool {
        self.value_type == ValueType::Text(StringKind::Secret)
    }

    /// Whether this setting exists in a Windows Server release.
    pub(crate) fn exists_in_release(&self, release: WindowsVersion) -> bool {
        self.since.is_none_or(|first| release >= first)
    }

    /// Returns the key's default, if it is a fixed number.
    pub fn default_number(&self) -> Option<u32> {
        if let DefaultValue::Number(number) = self.default { Some(number) } else { None }
    }
}

/// Creates the metadata for a key that changes only together with the TOML table that contains it.
pub(super) const fn table_member(form: ValueType) -> KeyInfo {
    KeyInfo {
        table: TableKind::Estate,
        name: "",
        alternative_name: None,
        windows_name: None,
        windows_alias: None,
        resource_types: &[],
        value_type: form,
        unnormalized_keywords: &[],
        default: DefaultValue::Unknown,
        not_set_meaning: None,
        since: None,
        changed_by: ChangedBy::EnclosingTable,
        effect: SettingEffect::AtOnce,
        set_rejection_help: None,
        read_by: None,
        represents_listing: false,
        omitted_value: None,
        not_collected_reason: None,
        not_served_reason: None,
    }
}

/// Creates the metadata for a common cluster property, whose changes take effect immediately.
pub(super) const fn common_property(windows: &'static str, form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::Property, ..table_member(form).windows_name(windows) }
}

/// Creates the metadata for a private property of some resource types. Changes take effect when the resource
/// next starts.
pub(super) const fn private_property(
    types: &'static [ResourceType],
    windows: &'static str,
    form: ValueType,
) -> KeyInfo {
    common_property(windows, form)
        .for_types(types)
        .read_by(ExportSource::Parameters)
        .effect(SettingEffect::NextStart)
}

/// Creates the metadata for a key that the change script sets with a dedicated cmdlet.
pub(super) const fn set_by_cmdlet(form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::Command, ..table_member(form) }
}

/// Creates the metadata for a key that a person changes. By default the effect of the change is not
/// simulated.
pub(super) const fn set_manually(form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::Person, ..table_member(form).effect(SettingEffect::NotSimulated) }
}

/// Creates the metadata for a key that the cluster itself updates.
pub(super) const fn set_by_cluster(form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::Cluster, ..table_member(form) }
}

/// Creates the metadata for a key that is not a Windows setting.
pub(super) const fn annotation(form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::Nobody, ..table_member(form) }
}

/// Builder methods for the metadata of a key.
impl KeyInfo {
    /// Sets the table and the names of a key. The value of a Windows property is read with the table's
    /// command, `listing`, unless the key names another.
    pub(super) const fn in_table(
        self,
        table: TableKind,
        listing: Option<ExportSource>,
        names: &[&'static str],
    ) -> KeyInfo {
        let read_by =
            if self.read_by.is_none() && self.windows_name.is_some() { listing } else { self.read_by };
        let other_name = if names.len() > 1 { Some(names[1]) } else { None };
        KeyInfo { table, name: names[0], alternative_name: other_name, read_by, ..self }
    }

    pub(super) const fn windows_name(self, name: &'static str) -> KeyInfo {
        KeyInfo { windows_name: Some(name), ..self }
    }

    pub(super) const fn windows_alias(self, name: &'static str) -> KeyInfo {
        KeyInfo { windows_alias: Some(name), ..self }
    }

    pub(super) const fn for_types(self, types: &'static [ResourceType]) -> KeyInfo {
        KeyInfo { resource_types: types, ..self }
    }

    pub(super) const fn kept_as_written(self, words: &'static [&'static str]) -> KeyInfo {
        KeyInfo { unnormalized_keywords: words, ..self }
    }

    pub(super) const fn default(self, number: u32) -> KeyInfo {
        self.default_is(DefaultValue::Number(number))
    }

    pub(super) const fn default_is(self, default: DefaultValue) -> KeyInfo {
        KeyInfo { default, ..self }
    }

    pub(super) const fn not_set_means(self, meaning: &'static str) -> KeyInfo {
        KeyInfo { not_set_meaning: Some(meaning), ..self }
    }

    pub(super) const fn since(self, release: WindowsVersion) -> KeyInfo {
        KeyInfo { since: Some(release), ..self }
    }

    pub(super) const fn effect(self, effect: SettingEffect) -> KeyInfo {
        KeyInfo { effect, ..self }
    }

    pub(super) const fn not_settable(self, help: &'static str) -> KeyInfo {
        KeyInfo { set_rejection_help: Some(help), ..self }
    }

    pub(super) const fn read_by(self, listing: ExportSource) -> KeyInfo {
        KeyInfo { read_by: Some(listing), ..self }
    }

    pub(super) const fn represents_listing(self) -> KeyInfo {
        KeyInfo { represents_listing: true, ..self }
    }

    pub(super) const fn omitted_value(self, number: u32) -> KeyInfo {
        KeyInfo { omitted_value: Some(number), ..self }
    }

    /// Sets a default that `callboard import` leaves out of the estate.
    pub(super) const fn omitted_default(self, number: u32) -> KeyInfo {
        self.default(number).omitted_value(number)
    }

    pub(super) const fn not_collected(self, reason: &'static str) -> KeyInfo {
        KeyInfo { not_collected_reason: Some(reason), ..self }
    }

    pub(super) const fn not_served(self, reason: &'static str) -> KeyInfo {
        KeyInfo { not_served_reason: Some(reason), ..self }
    }
}
