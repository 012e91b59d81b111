//! The facts about one key, and the words in which the table states them.

use callboard_sim::model::cluster::Cluster;
use callboard_sim::model::resource::Resource;
use callboard_sim::model::version::WindowsVersion;

use super::{Effect, Form, Listing, Meaning, TableKind};
use crate::words::resource_types::ResourceType;

/// The facts about one key.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    /// The table that has the key.
    pub table: TableKind,
    /// The key as an estate writes it.
    pub name: &'static str,
    /// A second spelling, which `import` writes.
    pub other_name: Option<&'static str>,
    /// Its name in Windows.
    pub windows: Option<&'static str>,
    /// Another name under which `import` meets it.
    pub windows_alias: Option<&'static str>,
    /// The resource types that have it; empty if all have it.
    pub types: &'static [ResourceType],
    /// Its type, unit and range.
    pub form: Form,
    /// The words that keep the spelling in which they are written, because a stored state of `serve` has a hash of it.
    pub(crate) as_written: &'static [&'static str],
    /// Its value where an estate leaves it out.
    pub default: DefaultValue,
    /// The meaning of [`NOT_SET`](super::NOT_SET), if that is more than a large number.
    pub not_set: Option<&'static str>,
    /// The first release that has it.
    pub since: Option<WindowsVersion>,
    /// Who changes it on a real cluster.
    pub changed_by: ChangedBy,
    /// When a new value takes effect.
    pub effect: Effect,
    /// If `set` refuses it, the reason or the verb to use instead.
    pub not_for_set: Option<&'static str>,
    /// The command that shows it.
    pub read_by: Option<Listing>,
    /// Whether `unknown` names it for its whole listing, of which `import` then has read nothing.
    pub stands_for_listing: bool,
    /// The value for which `import` leaves the key out.
    pub omitted_at: Option<u32>,
    /// Why `collect.ps1` does not ask for it by its name in Windows.
    pub not_collected: Option<&'static str>,
    /// Why the PowerShell module of `serve` does not show it.
    pub not_served: Option<&'static str>,
}

/// The value of a key that an estate leaves out.
#[derive(Debug, Clone, Copy)]
pub enum DefaultValue {
    /// The estate says nothing about it.
    Unstated,
    /// The estate says nothing about it, and a new resource does not start without it.
    Needed,
    /// An empty text or list.
    Empty,
    /// A number, in the unit of the key.
    Number(u32),
    /// A word of the key's enumeration.
    Word(&'static str),
    /// It follows from other keys, as the text says.
    Derived(&'static str),
    /// A number that follows from the release, as the text says. The function reads it from the model.
    OfCluster(&'static str, fn(&Cluster) -> u64),
    /// The same for a key of a resource.
    OfResource(&'static str, fn(&Resource) -> u64),
}

/// Who changes a key on a real cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChangedBy {
    /// The change script, as a common or private property.
    Property,
    /// The change script, with a command of its own.
    Command,
    /// A person, in a step of the plan.
    Person,
    /// The cluster itself, as a result of other changes.
    Cluster,
    /// Nobody: the key tells how a thing behaves, or what is expected of it.
    Nobody,
    /// Whoever changes the table that has the key.
    Table,
}

impl Row {
    /// Whether its value is kept from the screen and from exports.
    pub fn is_secret(&self) -> bool {
        self.form == Form::Text(Meaning::Secret)
    }

    /// Whether a release has it.
    pub fn exists_in(&self, release: WindowsVersion) -> bool {
        self.since.is_none_or(|first| release >= first)
    }

    /// Its default, if that is a fixed number.
    pub fn default_number(&self) -> Option<u32> {
        if let DefaultValue::Number(number) = self.default { Some(number) } else { None }
    }
}

/// A key of a table that changes as a whole, or not at all.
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

/// A common property. It takes effect at once.
pub(super) const fn common(windows: &'static str, form: Form) -> Row {
    Row { changed_by: ChangedBy::Property, ..plain(form).windows(windows) }
}

/// A private property of some resource types. It takes effect when the resource next comes online.
pub(super) const fn private(types: &'static [ResourceType], windows: &'static str, form: Form) -> Row {
    common(windows, form).of(types).read_by(Listing::Parameters).effect(Effect::NextStart)
}

/// A key that the script changes with a command of its own.
pub(super) const fn command(form: Form) -> Row {
    Row { changed_by: ChangedBy::Command, ..plain(form) }
}

/// A key that a person changes. Unless the row says otherwise, the effect of that is not simulated.
pub(super) const fn manual(form: Form) -> Row {
    Row { changed_by: ChangedBy::Person, ..plain(form).effect(Effect::NotSimulated) }
}

/// A key that the cluster maintains.
pub(super) const fn maintained(form: Form) -> Row {
    Row { changed_by: ChangedBy::Cluster, ..plain(form) }
}

/// A key that is no setting of Windows.
pub(super) const fn annotation(form: Form) -> Row {
    Row { changed_by: ChangedBy::Nobody, ..plain(form) }
}

/// Each method sets the field of its name.
impl Row {
    /// Puts a row into its table, whose listing shows it if Windows has a name for it.
    pub(super) const fn placed(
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

    /// A default that `import` leaves out.
    pub(super) const fn silent_default(self, number: u32) -> Row {
        self.default(number).omitted_at(number)
    }

    pub(super) const fn not_collected(self, reason: &'static str) -> Row {
        Row { not_collected: Some(reason), ..self }
    }

    pub(super) const fn not_served(self, reason: &'static str) -> Row {
        Row { not_served: Some(reason), ..self }
    }
}
