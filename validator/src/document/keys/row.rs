//! The metadata of one estate key, and the builder functions that the key table is written with.

use callboard_sim::model::cluster::Cluster;
use callboard_sim::model::resource::Resource;
use callboard_sim::model::version::WindowsVersion;

use super::{Effect, Form, Listing, Meaning, TableKind};
use crate::words::resource_types::ResourceType;

/// The metadata of one estate key: its names, type and default, and how it is read and changed.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    /// The table that has the key.
    pub table: TableKind,
    /// The key's name in an estate file.
    pub name: &'static str,
    /// A second spelling, which `import` writes.
    pub other_name: Option<&'static str>,
    /// The name of the corresponding Windows property.
    pub windows: Option<&'static str>,
    /// Another property name that `import` accepts for this key.
    pub windows_alias: Option<&'static str>,
    /// The resource types that have this key. Empty if all have it.
    pub types: &'static [ResourceType],
    /// The type, unit and range of the value.
    pub form: Form,
    /// Keywords whose spelling is not normalized, because saved states of `serve` contain a hash of the
    /// original text.
    pub(crate) as_written: &'static [&'static str],
    /// The value that applies if an estate omits the key.
    pub default: DefaultValue,
    /// The special meaning of the value [`NOT_SET`](super::NOT_SET) for this key, if it has one.
    pub not_set: Option<&'static str>,
    /// The first Windows Server release that has this setting.
    pub since: Option<WindowsVersion>,
    /// Who changes this setting on a real cluster.
    pub changed_by: ChangedBy,
    /// When a new value takes effect.
    pub effect: Effect,
    /// The help text with which the `set` verb rejects this key, if it does.
    pub not_for_set: Option<&'static str>,
    /// The command that shows the value on a real cluster.
    pub read_by: Option<Listing>,
    /// Whether this key, when listed in `unknown`, means that the whole output of `read_by` was not imported.
    pub stands_for_listing: bool,
    /// The value that `import` does not write, because it is the default.
    pub omitted_at: Option<u32>,
    /// The reason why `collect.ps1` does not request this property by name.
    pub not_collected: Option<&'static str>,
    /// The reason why the PowerShell module of `serve` does not expose this property.
    pub not_served: Option<&'static str>,
}

/// The value that applies if an estate omits a key.
#[derive(Debug, Clone, Copy)]
pub enum DefaultValue {
    /// There is no default, so the value is unknown.
    Unstated,
    /// There is no default, and a new resource does not start without a value.
    Needed,
    /// An empty text or list.
    Empty,
    /// A number, in the unit of the key.
    Number(u32),
    /// A name from the key's enumeration.
    Word(&'static str),
    /// A value computed from other keys. The string describes it for the documentation.
    Derived(&'static str),
    /// A cluster property whose default depends on the release: a description, and a function that reads it
    /// from the model.
    OfCluster(&'static str, fn(&Cluster) -> u64),
    /// A resource property whose default varies: a description, and a function that reads it from the model.
    OfResource(&'static str, fn(&Resource) -> u64),
}

/// Who changes a key on a real cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChangedBy {
    /// The generated change script, which sets it as a common or private property.
    Property,
    /// The generated change script, with a dedicated cmdlet.
    Command,
    /// A person, in a manual step of the change plan.
    Person,
    /// The cluster itself, as a result of other changes.
    Cluster,
    /// Nobody: the key is not a Windows setting, but describes behavior or expectations.
    Nobody,
    /// The key changes only together with its enclosing table.
    Table,
}

impl Row {
    /// Whether the value may contain a password, and so is never displayed or exported.
    pub fn is_secret(&self) -> bool {
        self.form == Form::Text(Meaning::Secret)
    }

    /// Whether this setting exists in a Windows Server release.
    pub(crate) fn exists_in(&self, release: WindowsVersion) -> bool {
        self.since.is_none_or(|first| release >= first)
    }

    /// Returns the default, if it is a fixed number.
    pub fn default_number(&self) -> Option<u32> {
        if let DefaultValue::Number(number) = self.default { Some(number) } else { None }
    }
}

/// Starts a row for a key that changes only together with its enclosing table.
pub(super) const fn plain(form: Form) -> Row {
    Row {
        table: TableKind::Estate,
        name: "",
        other_name: None,
        windows: None,
        windows_alias: None,
        types: &[],
        form,
        as_written: &[],
        default: DefaultValue::Unstated,
        not_set: None,
        since: None,
        changed_by: ChangedBy::Table,
        effect: Effect::AtOnce,
        not_for_set: None,
        read_by: None,
        stands_for_listing: false,
        omitted_at: None,
        not_collected: None,
        not_served: None,
    }
}

/// Starts a row for a common property, whose changes take effect immediately.
pub(super) const fn common(windows: &'static str, form: Form) -> Row {
    Row { changed_by: ChangedBy::Property, ..plain(form).windows(windows) }
}

/// Starts a row for a private property of some resource types. Changes take effect when the resource next
/// starts.
pub(super) const fn private(types: &'static [ResourceType], windows: &'static str, form: Form) -> Row {
    common(windows, form).of(types).read_by(Listing::Parameters).effect(Effect::NextStart)
}

/// Starts a row for a key that the change script sets with a dedicated cmdlet.
pub(super) const fn command(form: Form) -> Row {
    Row { changed_by: ChangedBy::Command, ..plain(form) }
}

/// Starts a row for a key that a person changes. By default the effect of the change is not simulated.
pub(super) const fn manual(form: Form) -> Row {
    Row { changed_by: ChangedBy::Person, ..plain(form).effect(Effect::NotSimulated) }
}

/// Starts a row for a key that the cluster itself updates.
pub(super) const fn maintained(form: Form) -> Row {
    Row { changed_by: ChangedBy::Cluster, ..plain(form) }
}

/// Starts a row for a key that is not a Windows setting.
pub(super) const fn annotation(form: Form) -> Row {
    Row { changed_by: ChangedBy::Nobody, ..plain(form) }
}

/// Builder methods. Most set the field of the same name.
impl Row {
    /// Sets the table and the names of a row. A Windows property is read by the table's command unless the
    /// row names another.
    pub(super) const fn in_table(
        self,
        table: TableKind,
        listing: Option<Listing>,
        names: &[&'static str],
    ) -> Row {
        let read_by = if self.read_by.is_none() && self.windows.is_some() { listing } else { self.read_by };
        let other_name = if names.len() > 1 { Some(names[1]) } else { None };
        Row { table, name: names[0], other_name, read_by, ..self }
    }

    pub(super) const fn windows(self, name: &'static str) -> Row {
        Row { windows: Some(name), ..self }
    }

    pub(super) const fn windows_alias(self, name: &'static str) -> Row {
        Row { windows_alias: Some(name), ..self }
    }

    pub(super) const fn of(self, types: &'static [ResourceType]) -> Row {
        Row { types, ..self }
    }

    pub(super) const fn kept_as_written(self, words: &'static [&'static str]) -> Row {
        Row { as_written: words, ..self }
    }

    pub(super) const fn default(self, number: u32) -> Row {
        self.default_is(DefaultValue::Number(number))
    }

    pub(super) const fn default_is(self, default: DefaultValue) -> Row {
        Row { default, ..self }
    }

    pub(super) const fn not_set(self, meaning: &'static str) -> Row {
        Row { not_set: Some(meaning), ..self }
    }

    pub(super) const fn since(self, release: WindowsVersion) -> Row {
        Row { since: Some(release), ..self }
    }

    pub(super) const fn effect(self, effect: Effect) -> Row {
        Row { effect, ..self }
    }

    pub(super) const fn not_for_set(self, help: &'static str) -> Row {
        Row { not_for_set: Some(help), ..self }
    }

    pub(super) const fn read_by(self, listing: Listing) -> Row {
        Row { read_by: Some(listing), ..self }
    }

    pub(super) const fn stands_for_listing(self) -> Row {
        Row { stands_for_listing: true, ..self }
    }

    pub(super) const fn omitted_at(self, number: u32) -> Row {
        Row { omitted_at: Some(number), ..self }
    }

    /// Sets a default that `import` omits from its output.
    pub(super) const fn omitted_default(self, number: u32) -> Row {
        self.default(number).omitted_at(number)
    }

    pub(super) const fn not_collected(self, reason: &'static str) -> Row {
        Row { not_collected: Some(reason), ..self }
    }

    pub(super) const fn not_served(self, reason: &'static str) -> Row {
        Row { not_served: Some(reason), ..self }
    }
}
