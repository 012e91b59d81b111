//! Lets the same code word a problem of one availability group, or of all groups that have it.

use std::cell::Cell;
use std::fmt::Debug;
use std::ops::Deref;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_text::fixes::Names;
use callboard_text::like_groups::{Groups, SomeGroups};
use callboard_text::line::likeness_of;
use callboard_validator::finding::Finding;

use crate::answer::phrases::validation::finding_clause;
use crate::answer::phrases::wording::{format_resource, format_role};

/// A problem takes several lines, so two are worth joining.
const MIN_GROUPS: usize = 2;

/// An estate in which one role may stand for others. Words that name it in any other way keep its problem apart.
pub(super) struct Naming<'a> {
    estate: &'a Estate,
    scope: Scope<'a>,
    has_named_object: Cell<bool>,
}

#[derive(Clone, Copy)]
enum Scope<'a> {
    Own,
    /// The role has no name, so that like problems are equal.
    Anonymous(GroupId),
    Several(GroupId, &'a SomeGroups<'a>),
}

impl Deref for Naming<'_> {
    type Target = Estate;

    fn deref(&self) -> &Estate {
        self.estate
    }
}

impl Names for Naming<'_> {
    fn estate(&self) -> &Estate {
        self.estate
    }

    fn role_name(&self, role: GroupId) -> String {
        self.object(role)
    }

    fn resource_name(&self, resource: ResourceId) -> String {
        self.resource(resource)
    }

    fn stands_for_many(&self) -> bool {
        !self.is_own()
    }
}

/// Groups the items that differ only in their availability group, and then words each kind once.
pub(super) fn fold<T, W: Debug>(
    estate: &Estate,
    items: &[T],
    role_of: impl Fn(&T) -> Option<GroupId>,
    word: impl Fn(&Naming<'_>, &T) -> W,
) -> Vec<W> {
    fold_with_members(estate, items, role_of, word).into_iter().map(|(words, _)| words).collect()
}

/// Like [`fold`], with the items that each wording stands for.
pub(super) fn fold_with_members<'a, T, W: Debug>(
    estate: &Estate,
    items: &'a [T],
    role_of: impl Fn(&T) -> Option<GroupId>,
    word: impl Fn(&Naming<'_>, &T) -> W,
) -> Vec<(W, Vec<&'a T>)> {
    let group_of = |item: &T| role_of(item).filter(|role| estate.availability_group_in_role(*role).is_some());
    let keys = items.iter().map(|item| {
        let role = group_of(item).filter(|_| estate.availability_groups.len() >= MIN_GROUPS)?;
        let anonymous = word(&Naming::new(estate, Scope::Anonymous(role)), item);
        Some((estate.groups[role].name.as_str(), format!("{anonymous:?}")))
    });
    let groups = Groups::of(estate);
    let classes = groups.classify(MIN_GROUPS, keys);
    Vec::from_iter(classes.iter().map(|class| {
        let item = &items[class.members[0]];
        let several = group_of(item).zip(class.groups.as_ref());
        let naming = Naming::new(estate, several.map_or(Scope::Own, |(role, all)| Scope::Several(role, all)));
        (word(&naming, item), class.members.iter().map(|at| &items[*at]).collect())
    }))
}

impl<'a> Naming<'a> {
    fn new(estate: &'a Estate, scope: Scope<'a>) -> Naming<'a> {
        Naming { estate, scope, has_named_object: Cell::new(false) }
    }

    /// Gives each role its own name.
    pub(super) fn own(estate: &'a Estate) -> Naming<'a> {
        Naming::new(estate, Scope::Own)
    }

    pub(super) fn is_own(&self) -> bool {
        matches!(self.scope, Scope::Own)
    }

    /// Begins another statement, which names the groups again.
    pub(super) fn anew(&self) -> Naming<'a> {
        Naming::new(self.estate, self.scope)
    }

    fn stand_in(&self, role: GroupId, name: impl FnOnce(&SomeGroups<'_>) -> String) -> Option<String> {
        match self.scope {
            Scope::Own => None,
            Scope::Anonymous(own) => (own == role).then(String::new),
            Scope::Several(own, groups) => (own == role).then(|| name(groups)),
        }
    }

    /// Names a role, with the form of the verb that fits one group or several.
    pub(super) fn with_verb(&self, role: GroupId, singular: &str, plural: &str) -> String {
        self.stand_in(role, |groups| format!("{} {plural}", groups.plural()))
            .unwrap_or_else(|| format!("{} {singular}", format_role(self, role)))
    }

    /// Names a role before a verb that is the same in the plural, such as "can".
    pub(super) fn subject(&self, role: GroupId) -> String {
        self.stand_in(role, |groups| groups.plural()).unwrap_or_else(|| format_role(self, role))
    }

    /// Names a role after a verb or a preposition. Several groups are listed only the first time.
    pub(super) fn object(&self, role: GroupId) -> String {
        self.stand_in_for_object(role).unwrap_or_else(|| format_role(self, role))
    }

    fn stand_in_for_object(&self, role: GroupId) -> Option<String> {
        self.stand_in(role, |groups| {
            if self.has_named_object.replace(true) { "each".to_owned() } else { groups.plural() }
        })
    }

    /// Like [`Self::object`], for a resource, which may be the group itself.
    pub(super) fn resource(&self, id: ResourceId) -> String {
        let group = Some(&self.resources[id]).filter(|one| one.is_availability_group());
        group.and_then(|one| self.stand_in_for_object(one.group)).unwrap_or_else(|| format_resource(self, id))
    }

    /// Like [`Self::with_verb`], for a resource, which may be the group itself.
    pub(super) fn resource_with_verb(&self, id: ResourceId, singular: &str, plural: &str) -> String {
        let resource = &self.resources[id];
        if resource.is_availability_group() && !self.is_own() {
            self.with_verb(resource.group, singular, plural)
        } else {
            format!("{} {singular}", format_resource(self, id))
        }
    }

    /// Refers to a role that an earlier line has named.
    pub(super) fn again(&self, role: GroupId) -> String {
        self.stand_in(role, |_| "each".to_owned()).unwrap_or_else(|| format_role(self, role))
    }

    /// Like [`Self::finding`], in the words for a short answer; `None` if those are the same.
    pub(super) fn brief_finding(&self, finding: &Finding) -> Option<String> {
        let message = finding.brief.clone().filter(|_| !matches!(self.scope, Scope::Anonymous(_)))?;
        Some(self.finding(&Finding { message, ..finding.clone() }))
    }

    /// A rule has worded its finding already, so that serves as an example.
    pub(super) fn finding(&self, finding: &Finding) -> String {
        match self.scope {
            Scope::Own => finding_clause(finding),
            Scope::Anonymous(_) => likeness_of(finding),
            Scope::Several(_, groups) => finding_clause(finding) + &groups.likewise(),
        }
    }
}
