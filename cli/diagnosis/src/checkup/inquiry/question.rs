//! What the user has named: roles, nodes, server objects and features.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::service::ServiceKind;

use super::names::{calls_database, named_databases, names_object, word_before_job};
use super::{Fact, Proof};
use crate::reference::complaints::{Complaint, RoleKind, UsualCause, mentions, terms_of};

/// The terms that point to one kind of role.
const KINDS_BY_TERM: [(&str, RoleKind); 4] = [
    ("ag", RoleKind::Group),
    ("listener", RoleKind::Group),
    ("fci", RoleKind::Service),
    ("clustername", RoleKind::Core),
];

/// The values of `log_reuse_wait_desc`, one of which error 9002 gives as its reason.
const LOG_WAITS: [&str; 11] = [
    "LOG_BACKUP",
    "AVAILABILITY_REPLICA",
    "ACTIVE_TRANSACTION",
    "REPLICATION",
    "ACTIVE_BACKUP_OR_RESTORE",
    "CHECKPOINT",
    "XTP_CHECKPOINT",
    "OLDEST_PAGE",
    "DATABASE_MIRRORING",
    "DATABASE_SNAPSHOT_CREATION",
    "LOG_SCAN",
];

/// The kind of failover that did not work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Attempt {
    Automatic,
    Planned,
    Unspecified,
}

pub(super) struct Question<'a> {
    estate: &'a Estate,
    complaint: Option<&'static Complaint>,
    /// In lower case.
    text: String,
    /// Empty for a message, and for the name of a symptom.
    terms: Vec<&'static str>,
    roles: Vec<GroupId>,
    pub(super) nodes: NodeSet,
    /// The kinds of which it names an object.
    object_kinds: Vec<ServerObjectKind>,
    /// In lower case.
    pub(super) databases: Vec<String>,
    log_waits: Vec<&'static str>,
    /// The word that says which job is meant, as in "the maintenance job".
    job_word: Option<String>,
}

impl<'a> Question<'a> {
    pub(super) fn new(estate: &'a Estate, text: &str, complaint: Option<&'static Complaint>) -> Question<'a> {
        let written = if Complaint::named(text).is_some() { "" } else { text };
        let text = written.to_lowercase();
        let terms = if complaint.is_some() { terms_of(&text) } else { Vec::new() };
        Question {
            estate,
            complaint,
            roles: find_roles(estate, &text, &terms, complaint.and_then(|one| one.concerns)),
            nodes: find_nodes(estate, &text, &terms),
            object_kinds: ServerObjectKind::all()
                .filter(|kind| names_object(estate, written, *kind))
                .collect(),
            databases: named_databases(estate, written),
            // In lower case, "replication" is an everyday word.
            log_waits: LOG_WAITS
                .into_iter()
                .filter(|wait| mentions(&text, wait) && (wait.contains('_') || written.contains(wait)))
                .collect(),
            job_word: word_before_job(estate, written),
            text,
            terms,
        }
    }

    /// Lists the roles of a kind that it can be about.
    pub(super) fn roles_of(&self, kind: Option<RoleKind>) -> Vec<GroupId> {
        self.roles
            .iter()
            .copied()
            .filter(|role| kind.is_none_or(|kind| is_of_kind(self.estate, *role, kind)))
            .collect()
    }

    /// Returns `None` unless the symptom is a failover that did not work. In "we had to fail over manually" and
    /// "only a manual failover works", it is the automatic one that did not.
    pub(super) fn attempt(&self) -> Option<Attempt> {
        self.complaint.filter(|complaint| complaint.is_failed_failover())?;
        let is_by_hand = self.terms.contains(&"manual")
            || ["planned", "wizard", "refused", "rejected"].iter().any(|word| self.names(word));
        let is_way_out = ["had to", "have to", "must", "only", "works", "worked", "until", "mode", "set to"]
            .iter()
            .any(|words| self.names(words));

        Some(if self.terms.contains(&"auto") || is_by_hand && is_way_out {
            Attempt::Automatic
        } else if is_by_hand {
            Attempt::Planned
        } else {
            Attempt::Unspecified
        })
    }

    /// Whether a cause can stop the kind of failover that the user has described.
    pub(super) fn admits(&self, cause: &UsualCause) -> bool {
        !cause.is_automatic_only || self.attempt() != Some(Attempt::Planned)
    }

    pub(super) fn names(&self, name: &str) -> bool {
        mentions(&self.text, name)
    }

    /// Whether the text names this reason for a full log, or none.
    pub(super) fn admits_wait(&self, wait: &str) -> bool {
        self.log_waits.is_empty() || self.log_waits.iter().any(|own| own.eq_ignore_ascii_case(wait))
    }

    /// Whether the text gives a reason for a full log that the cause cannot give.
    pub(super) fn names_other_wait(&self, cause: &UsualCause) -> bool {
        let mut own = cause.log_waits.iter().chain(&cause.holds_log_as).peekable();
        own.peek().is_some() && !own.any(|wait| self.admits_wait(wait))
    }

    pub(super) fn states(&self, cause: &UsualCause) -> bool {
        cause.is_stated_by(&self.terms)
    }

    /// Whether it names what only other causes break, such as a linked server where this one breaks jobs.
    pub(super) fn is_about_other_feature(&self, cause: &UsualCause) -> bool {
        // "Kerberos authentication" is not about a login, unless the text names one.
        let is_about_protocol =
            self.terms.contains(&"kerberos") && !self.object_kinds.contains(&ServerObjectKind::Login);
        let is_meant = |term: &str| {
            self.terms.contains(&term) && !(is_about_protocol && ["login", "user"].contains(&term))
        };
        let is_named = |cause: &UsualCause| cause.about.iter().any(|term| is_meant(term));
        !cause.about.is_empty()
            && !is_named(cause)
            && self.complaint.is_some_and(|one| one.causes().any(is_named))
    }

    pub(super) fn is_concerned_by(&self, proof: &Proof<'_>, roles: &[GroupId]) -> bool {
        proof.role.is_none_or(|role| roles.contains(&role))
            && !self.is_about_other_node(proof, roles)
            && !self.is_about_other_object(&proof.fact)
    }

    /// A fault of a passive node shows on the owner node, and the other way around.
    fn is_about_other_node(&self, proof: &Proof<'_>, roles: &[GroupId]) -> bool {
        let is_local = self.complaint.is_some_and(|one| one.is_local);
        let own = roles.iter().filter(|role| !is_local && proof.role.is_none_or(|own| own == **role));
        let groups =
            own.map(|role| &self.estate.groups[*role]).filter(|one| !one.core && !one.is_available_storage);
        let owners: NodeSet = groups.map(|one| one.owner_node).collect();
        !self.nodes.difference(owners).is_empty()
            && !proof.nodes.is_empty()
            && proof.nodes.intersection(self.nodes.union(owners)).is_empty()
    }

    /// Whether a fact is about a job whose name lacks the user's word. People describe a job, and rarely quote its name.
    pub(super) fn may_mean_other_job(&self, fact: &Fact<'_>) -> bool {
        let (Fact::Gap(gap), Some(word)) = (fact, &self.job_word) else { return false };
        gap.kind == ServerObjectKind::Job && !gap.name.to_lowercase().contains(word) && !self.names(&gap.name)
    }

    fn is_about_other_object(&self, fact: &Fact<'_>) -> bool {
        let is_other = |kind: ServerObjectKind, name: &str| {
            let is_described = kind == ServerObjectKind::Job && self.job_word.is_some();
            self.object_kinds.contains(&kind) && !is_described && !self.names(name)
        };
        matches!(fact, Fact::Gap(gap) if is_other(gap.kind, &gap.name))
            || matches!(fact, Fact::OrphanedUser(name) if is_other(ServerObjectKind::Login, name))
            || matches!(fact, Fact::Finding(one) if one.flaw.is_some() && self.is_other_service(&one.object))
    }

    /// SQL Server and SSIS can share a role.
    fn is_other_service(&self, name: &str) -> bool {
        let kind = self.complaint.and_then(|one| one.concerns);
        self.estate.resources.iter().filter(|one| one.name == name).any(|one| {
            let is_generic = matches!(one.kind, ResourceKind::GenericService { .. });
            kind == Some(if is_generic { RoleKind::Sql } else { RoleKind::Ssis })
        })
    }
}

fn find_roles(estate: &Estate, text: &str, terms: &[&str], kind: Option<RoleKind>) -> Vec<GroupId> {
    let all = Vec::from_iter(
        estate.groups.ids().filter(|role| kind.is_none_or(|kind| is_of_kind(estate, *role, kind))),
    );
    let by_name = Vec::from_iter(all.iter().copied().filter(|role| names_role(estate, text, *role)));
    if !by_name.is_empty() {
        return by_name;
    }
    let is_meant = |role: &GroupId| {
        KINDS_BY_TERM.iter().any(|(term, kind)| terms.contains(term) && is_of_kind(estate, *role, *kind))
    };
    let by_term = Vec::from_iter(all.iter().copied().filter(is_meant));
    // People call any network name a listener or a cluster name, but nothing else an AG.
    if by_term.is_empty() && !terms.contains(&"ag") { all } else { by_term }
}

/// In "from N1", "only on N1" and "on N1, but not on the other node", N1 is the one that works.
fn find_nodes(estate: &Estate, text: &str, terms: &[&str]) -> NodeSet {
    if terms.contains(&"only") || terms.contains(&"other") {
        return NodeSet::EMPTY;
    }
    let named =
        estate.cluster.nodes.pairs().filter(|(_, node)| {
            mentions(text, &node.name) && !mentions(text, &format!("from {}", node.name))
        });
    named.map(|(id, _)| id).collect()
}

fn is_of_kind(estate: &Estate, role: GroupId, kind: RoleKind) -> bool {
    let group = &estate.groups[role];
    let resources = || group.resources.iter().map(|one| &estate.resources[*one]);
    let is = |kind| is_of_kind(estate, role, kind);
    match kind {
        RoleKind::Group => resources().any(|one| one.is_availability_group()),
        RoleKind::ContainedGroup => {
            estate.availability_group_in_role(role).is_some_and(|one| one.is_contained)
        }
        RoleKind::PlainGroup => is(RoleKind::Group) && !is(RoleKind::ContainedGroup),
        RoleKind::Sql => resources().any(|one| one.is_sql_instance_or_availability_group()),
        RoleKind::Service => !group.core && !group.is_available_storage && !is(RoleKind::Group),
        RoleKind::Core => group.core,
        RoleKind::Ssis => is(RoleKind::ClusteredSsis) || is(RoleKind::UnclusteredSsis),
        RoleKind::ClusteredSsis => {
            estate.intended.iter().any(|ssis| estate.resources[ssis.resource].group == role)
        }
        RoleKind::UnclusteredSsis => {
            estate.intended.is_empty()
                && estate.services.iter().any(|one| matches!(one.kind, ServiceKind::Ssis(_)))
        }
    }
}

/// A database stands for its group only if the text calls it one, because many have everyday names.
fn names_role(estate: &Estate, text: &str, role: GroupId) -> bool {
    let group = &estate.groups[role];
    let databases = estate.availability_group_in_role(role).and_then(|one| one.databases.as_ref());
    let mut kinds = group.resources.iter().map(|one| &estate.resources[*one].kind);
    // The name of the cluster stands for all of its roles.
    !group.core
        && (mentions(text, &group.name)
            || kinds.any(
                |kind| matches!(kind, ResourceKind::NetworkName { dns_name } if mentions(text, dns_name)),
            )
            || databases.into_iter().flatten().any(|name| calls_database(text, name)))
}
