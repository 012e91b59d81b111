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
    /// The values of this estate key that keep the user's spelling. Normalizing them would invalidate saved
    /// states of `callboard serve`, which contain a hash of the original text.
    pub(crate) unnormalized_keywords: &'static [&'static str],
    /// The value that applies if an estate omits the key.
    pub default: DefaultValue,
    /// The meaning that 4294967295 ([`NOT_SET_SENTINEL`](super::NOT_SET_SENTINEL)) has as a value of this
    /// key, if it is special.
    pub sentinel_meaning: Option<&'static str>,
    /// The first Windows Server release that has this setting.
    pub first_windows_release: Option<WindowsVersion>,
    /// The way in which this setting is changed on a real cluster: by script, by a person, or by the cluster
    /// itself.
    pub changed_by: ChangedBy,
    /// The moment at which a new value of the key takes effect on a running cluster.
    pub takes_effect: SettingEffect,
    /// The help text shown when a scenario's `set` step tries to change this key and may not. `None` if `set`
    /// can change it.
    pub why_not_settable: Option<&'static str>,
    /// The command that shows the key's value on a real cluster.
    pub export_source: Option<ExportSource>,
    /// Whether listing this key under `unknown` means that a whole export from the real cluster is missing
    /// (the one in `export_source`), and not just this value.
    pub unknown_means_export_missing: bool,
    /// The value of the key that `callboard import` leaves out of the estate, because it is the default.
    pub value_omitted_on_import: Option<u32>,
    /// The reason why the export script `collect.ps1` does not request this property by name.
    pub export_script_skip_reason: Option<&'static str>,
    /// The reason why the PowerShell module of `callboard serve` does not expose this property.
    pub powershell_omission_reason: Option<&'static str>,
}

/// What an estate key describes. For a key that lists tables, this is what adding or removing a table means.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeyKind {
    /// A person changes it on a server.
    Setting,
    /// A setting that is stated only while it is wrong, so that omitting it asks for the fix.
    Fault,
    /// A server reports it, and nobody sets it.
    State,
    /// Only the simulation uses it.
    Input,
    /// It can differ between two exports of an unchanged cluster.
    Reading,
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
    /// The key's default is this keyword, one of the names that the key accepts.
    Keyword(&'static str),
    /// The default is computed from other keys. The string describes it for the documentation.
    DerivedFromOtherKeys(&'static str),
    /// The default of a property that depends on the Windows release: a description for the
    /// documentation, and a function that reads the value from the simulator's model.
    FromClusterModel(&'static str, fn(&Cluster) -> u64),
    /// The default of a resource property that is not one fixed number: a description for the documentation,
    /// and a function that reads the value from the simulator's model.
    FromResourceModel(&'static str, fn(&Resource) -> u64),
}

/// The way in which an estate key is changed on a real cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChangedBy {
    /// The PowerShell script that `callboard plan` generates sets the key as a common or private cluster
    /// property.
    SettingProperty,
    /// The PowerShell script that `callboard plan` generates sets the key with a cmdlet of its own.
    DedicatedCmdlet,
    /// A person changes the key, in a manual step of the change plan.
    Administrator,
    /// The cluster itself updates the key, as a result of other changes.
    ClusterItself,
    /// The key is never changed on a real cluster: it is not a Windows setting, and only describes behavior
    /// or expectations for the simulation.
    Nobody,
    /// The estate key cannot be changed by itself, only together with the TOML table that contains it.
    EnclosingTable,
}

impl KeyInfo {
    /// Whether the value may contain a password, and so is never displayed or exported.
    pub fn is_secret(&self) -> bool {
        self.value_type == ValueType::Text(StringKind::SecretCommandLine)
    }

    /// Whether this setting exists in a Windows Server release.
    pub fn exists_in_release(&self, release: WindowsVersion) -> bool {
        self.first_windows_release.is_none_or(|first| release >= first)
    }

    /// Returns the key's default, if it is a fixed number.
    pub fn default_number(&self) -> Option<u32> {
        if let DefaultValue::Number(number) = self.default { Some(number) } else { None }
    }
}

/// Creates the metadata for a key that changes only together with the TOML table that contains it.
pub(super) const fn changed_with_table(form: ValueType) -> KeyInfo {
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
        sentinel_meaning: None,
        first_windows_release: None,
        changed_by: ChangedBy::EnclosingTable,
        takes_effect: SettingEffect::AppliesImmediately,
        why_not_settable: None,
        export_source: None,
        unknown_means_export_missing: false,
        value_omitted_on_import: None,
        export_script_skip_reason: None,
        powershell_omission_reason: None,
    }
}

/// Creates the metadata for a common cluster property, whose changes take effect immediately.
pub(super) const fn common_property(windows: &'static str, form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::SettingProperty, ..changed_with_table(form).windows_name(windows) }
}

/// Creates the metadata for a private property of some resource types. Changes take effect when the resource
/// next starts.
pub(super) const fn private_property(
    types: &'static [ResourceType],
    windows: &'static str,
    form: ValueType,
) -> KeyInfo {
    common_property(windows, form)
        .for_resource_types(types)
        .read_from_export(ExportSource::ResourceParameters)
        .takes_effect(SettingEffect::AppliesAtNextStart)
}

/// Creates the metadata for an estate key that the script from `callboard plan` sets with a dedicated cmdlet.
pub(super) const fn set_by_cmdlet(form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::DedicatedCmdlet, ..changed_with_table(form) }
}

/// Creates the metadata for a key that a person changes. By default the effect of the change is not
/// simulated.
pub(super) const fn set_manually(form: ValueType) -> KeyInfo {
    KeyInfo {
        changed_by: ChangedBy::Administrator,
        ..changed_with_table(form).takes_effect(SettingEffect::InterruptionNotSimulated)
    }
}

/// Creates the metadata for a key that the cluster itself updates.
pub(super) const fn set_by_cluster(form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::ClusterItself, ..changed_with_table(form) }
}

/// Creates the metadata for a key that is not a Windows setting.
pub(super) const fn non_windows_key(form: ValueType) -> KeyInfo {
    KeyInfo { changed_by: ChangedBy::Nobody, ..changed_with_table(form) }
}

/// Builder methods for the metadata of a key.
impl KeyInfo {
    /// Sets the TOML table and the names of an estate key. `listing` is the PowerShell command that lists
    /// that table's objects; it becomes the export source of a Windows property that has none of its own.
    pub(super) const fn in_table(
        self,
        table: TableKind,
        listing: Option<ExportSource>,
        names: &[&'static str],
    ) -> KeyInfo {
        let read_by = if self.export_source.is_none() && self.windows_name.is_some() {
            listing
        } else {
            self.export_source
        };
        let other_name = if names.len() > 1 { Some(names[1]) } else { None };
        KeyInfo { table, name: names[0], alternative_name: other_name, export_source: read_by, ..self }
    }

    pub(super) const fn windows_name(self, name: &'static str) -> KeyInfo {
        KeyInfo { windows_name: Some(name), ..self }
    }

    pub(super) const fn windows_alias(self, name: &'static str) -> KeyInfo {
        KeyInfo { windows_alias: Some(name), ..self }
    }

    pub(super) const fn for_resource_types(self, types: &'static [ResourceType]) -> KeyInfo {
        KeyInfo { resource_types: types, ..self }
    }

    pub(super) const fn with_unnormalized_keywords(self, words: &'static [&'static str]) -> KeyInfo {
        KeyInfo { unnormalized_keywords: words, ..self }
    }

    pub(super) const fn default_to_number(self, number: u32) -> KeyInfo {
        self.with_default(DefaultValue::Number(number))
    }

    pub(super) const fn with_default(self, default: DefaultValue) -> KeyInfo {
        KeyInfo { default, ..self }
    }

    pub(super) const fn sentinel_means(self, meaning: &'static str) -> KeyInfo {
        KeyInfo { sentinel_meaning: Some(meaning), ..self }
    }

    pub(super) const fn since_release(self, release: WindowsVersion) -> KeyInfo {
        KeyInfo { first_windows_release: Some(release), ..self }
    }

    pub(super) const fn takes_effect(self, effect: SettingEffect) -> KeyInfo {
        KeyInfo { takes_effect: effect, ..self }
    }

    pub(super) const fn not_settable(self, help: &'static str) -> KeyInfo {
        KeyInfo { why_not_settable: Some(help), ..self }
    }

    pub(super) const fn read_from_export(self, listing: ExportSource) -> KeyInfo {
        KeyInfo { export_source: Some(listing), ..self }
    }

    pub(super) const fn stands_for_whole_export(self) -> KeyInfo {
        KeyInfo { unknown_means_export_missing: true, ..self }
    }

    pub(super) const fn omit_on_import(self, number: u32) -> KeyInfo {
        KeyInfo { value_omitted_on_import: Some(number), ..self }
    }

    /// Sets the key's default to `number`, and makes `callboard import` omit the key when it has that value.
    pub(super) const fn default_omitted_on_import(self, number: u32) -> KeyInfo {
        self.default_to_number(number).omit_on_import(number)
    }

    pub(super) const fn skipped_by_export_script(self, reason: &'static str) -> KeyInfo {
        KeyInfo { export_script_skip_reason: Some(reason), ..self }
    }

    pub(super) const fn omitted_from_powershell(self, reason: &'static str) -> KeyInfo {
        KeyInfo { powershell_omission_reason: Some(reason), ..self }
    }
}
