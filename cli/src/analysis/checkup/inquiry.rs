//! Looks up the possible causes of a symptom or message in a checkup. It has no checks of its own.

use std::collections::BTreeSet;

use callboard_sim::impact::Gap;
use callboard_sim::impact::readiness::{Objection, Readiness};
use callboard_sim::model::distributed::LinkState;
use callboard_sim::model::ids::{GroupId, ReplicaId};
use callboard_sim::model::replica_health::{ReplicaCheck, UnusableState};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::server_object::{Cost, ServerObjectKind};
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::finding::{Finding, Severity};

use super::{Checkup, Problem, Symptom, WrongSetting};
use crate::analysis::findings::role_of_finding;
use crate::reference::complaints::{Cause, Sign};

pub(crate) enum Standing<'a> {
    Holds(Vec<Proof<'a>>),
    RuledOut,
    /// Nothing shows it, but the input may not cover it.
    Open,
}

pub(crate) struct Proof<'a> {
    pub(crate) fact: Fact<'a>,
    /// The problem whose remedy removes the fact.
    pub(crate) problem: Option<&'a Problem>,
    role: Option<GroupId>,
}

pub(crate) enum Fact<'a> {
    Problem(&'a Problem),
    Finding(&'a Finding),
    Gap(&'a Gap),
    /// The name of a database user whose SID the login of that name has on no replica.
    OrphanedUser(&'a str),
    ManualFailover(ReplicaId),
}

pub(crate) struct Inquiry<'a> {
    pub(crate) checkup: &'a Checkup,
    rows: Vec<Readiness>,
    /// Those of the primaries too, because people ask after the failover.
    gaps: Vec<(GroupId, Cost, Gap)>,
    orphaned_users: BTreeSet<(GroupId, &'a str)>,
    /// In lower case.
    question: String,
}

impl<'a> Inquiry<'a> {
    pub(crate) fn new(checkup: &'a Checkup, question: &str) -> Inquiry<'a> {
        let estate = &checkup.exam.estate;
        let mut orphaned_users = BTreeSet::new();
        for group in &estate.availability_groups {
            let own = group.server_objects.iter().filter(|one| one.has_orphaned_user(group.replicas.len()));
            orphaned_users
                .extend(own.map(|login| (estate.resources[group.resource].group, login.name.as_str())));
        }
        let mut gaps = Vec::new();
        for (id, replica) in estate.replicas.pairs() {
            let role = estate.resources[replica.availability_group].group;
            for cost in [Cost::NotWorking, Cost::ManualStep, Cost::NoneKnown] {
                let own = Gap::find(estate, id, cost).into_iter().filter(|gap| {
                    gap.kind != ServerObjectKind::Login
                        || !orphaned_users.contains(&(role, gap.name.as_str()))
                });
                gaps.extend(own.map(|gap| (role, cost, gap)));
            }
        }
        Inquiry {
            checkup,
            gaps,
            orphaned_users,
            rows: checkup.exam.readiness(),
            question: question.to_lowercase(),
        }
    }

    pub(crate) fn judge(&self, cause: &Cause) -> Standing<'_> {
        let mut proofs = match cause.sign {
            None | Some(Sign::SystemPermissions) => self.findings(cause),
            Some(Sign::ManualFailover) => self.manual_replicas(),
            Some(Sign::Login) => {
                let orphaned = self.orphaned_users.iter().map(|(role, name)| Proof {
                    fact: Fact::OrphanedUser(name),
                    problem: None,
                    role: Some(*role),
                });
                self.gaps(ServerObjectKind::Login).into_iter().chain(orphaned).collect()
            }
            Some(Sign::Job) => self.gaps(ServerObjectKind::Job),
            Some(Sign::LinkedServer) => self.gaps(ServerObjectKind::LinkedServer),
            Some(sign) => self.problems(sign),
        };
        let is_absent = proofs.is_empty();
        proofs.retain(|proof| !self.is_about_another(proof));
        if !proofs.is_empty() {
            Standing::Holds(proofs)
        } else if is_absent && cause.sign.is_some_and(|sign| self.was_read(sign)) {
            Standing::RuledOut
        } else {
            Standing::Open
        }
    }

    fn findings(&self, cause: &Cause) -> Vec<Proof<'_>> {
        let exam = &self.checkup.exam;
        let own = exam.findings.iter().filter(|one| reports(cause, one) && is_fault(one));
        own.map(|finding| Proof {
            fact: Fact::Finding(finding),
            problem: self.checkup.mistakes().find(|one| one.findings(exam).any(|it| it.is_same(finding))),
            role: role_of_finding(&exam.estate, finding),
        })
        .collect()
    }

    /// A manual replica is no cause while its group has an automatic partner.
    fn manual_replicas(&self) -> Vec<Proof<'_>> {
        let exam = &self.checkup.exam;
        let mut proofs = Vec::new();
        for (id, replica) in exam.estate.replicas.pairs().filter(|(_, one)| !one.modes.is_automatic()) {
            let role = exam.estate.resources[replica.availability_group].group;
            let mut targets = self.rows.iter().filter(|row| row.role == role);
            if targets.all(|row| row.objections.contains(&Objection::ManualFailover)) {
                let problem = self.checkup.mistakes().find(|one| {
                    self.role_of(one) == Some(role)
                        && one
                            .symptoms
                            .iter()
                            .any(|it| matches!(it, Symptom::Setting(WrongSetting::ManualFailover(_))))
                });
                proofs.push(Proof { fact: Fact::ManualFailover(id), problem, role: Some(role) });
            }
        }
        proofs
    }

    fn gaps(&self, kind: ServerObjectKind) -> Vec<Proof<'_>> {
        let own = self.gaps.iter().filter(|(.., gap)| gap.kind == kind);
        own.map(|(role, _, gap)| Proof {
            fact: Fact::Gap(gap),
            problem: self
                .checkup
                .mistakes()
                .find(|one| one.symptoms.iter().any(|it| it.gaps().contains(gap))),
            role: Some(*role),
        })
        .collect()
    }

    fn problems(&self, sign: Sign) -> Vec<Proof<'_>> {
        let own = self.checkup.problems.iter().filter(|problem| {
            if let Symptom::Defect(defect) = problem.lead() {
                return self.shows(defect, sign);
            }
            sign == Sign::Quorum
                && problem.lead().victim(&self.checkup.exam.estate) == Some(HarmedObject::Cluster)
        });
        own.map(|one| Proof { fact: Fact::Problem(one), problem: Some(one), role: self.role_of(one) })
            .collect()
    }

    fn shows(&self, defect: &Defect, sign: Sign) -> bool {
        let estate = &self.checkup.exam.estate;
        match defect {
            Defect::NoQuorum => sign == Sign::Quorum,
            Defect::WitnessOffline(_) => sign == Sign::WitnessOffline,
            Defect::NodeDown(node) => {
                let mut hosted = estate
                    .replicas
                    .pairs()
                    .filter(|(id, _)| estate.replica_nodes(*id).iter().all(|one| one == *node));
                sign == Sign::NodeDown
                    || hosted.any(|(_, replica)| {
                        matches!(sign, Sign::ReplicaDown | Sign::NoData)
                            || sign == Sign::PartnerNotSynchronized && replica.modes.is_automatic()
                    })
            }
            Defect::Offline(role, resources) => {
                // The defect names only the services, if they are down with their name.
                let stopped = estate.groups[*role]
                    .resources
                    .iter()
                    .filter(|one| !estate.resources[**one].starts_online && !estate.is_alternative(**one));
                let mut kinds = resources.iter().chain(stopped).map(|one| &estate.resources[*one].kind);
                sign == Sign::NameOffline
                    && kinds.any(|kind| {
                        matches!(kind, ResourceKind::NetworkName { .. } | ResourceKind::IpAddress { .. })
                    })
            }
            Defect::ReplicaWithoutData(id) | Defect::ReplicaBehind(id)
                if sign == Sign::PartnerNotSynchronized =>
            {
                estate.replicas[*id].modes.is_automatic()
            }
            Defect::ReplicaWithoutData(id) => {
                let replica = &estate.replicas[*id];
                let health = &replica.health;
                [
                    (Sign::NoData, true),
                    (Sign::NotJoined, !replica.missing_databases.is_empty()),
                    (
                        Sign::Suspended,
                        !replica.suspended_databases.is_empty() || health.suspend_reason.is_some(),
                    ),
                    (Sign::Disconnected, health.is_endpoint_stopped || health.connect_error.is_some()),
                    (
                        Sign::Reverting,
                        health.unusable_databases.iter().any(|one| one.1 == UnusableState::Reverting),
                    ),
                ]
                .contains(&(sign, true))
            }
            Defect::ReplicaBehind(_) | Defect::ReplicaFarBehind(_) => sign == Sign::Behind,
            Defect::BrokenLink(_, link) => {
                sign == Sign::NoData || sign == Sign::Disconnected && link.state == LinkState::Disconnected
            }
            Defect::LongRedo(_) => sign == Sign::LongRedo,
            Defect::WrongConfiguration(..)
            | Defect::BrokenChains(_)
            | Defect::NodePaused(_)
            | Defect::ForcedQuorum => false,
        }
    }

    /// Whether the input covers a sign, so that its absence rules a cause out.
    fn was_read(&self, sign: Sign) -> bool {
        let exam = &self.checkup.exam;
        let estate = &exam.estate;
        let mut replicas = estate.replicas.iter();
        let has_replicas = estate.replicas.len() > 1;
        let has_states = exam.diagnosis.unread_states.is_empty();
        match sign {
            Sign::Quorum | Sign::WitnessOffline => {
                has_states && !estate.unknown.iter().any(|fact| fact.is_about_votes())
            }
            Sign::NodeDown | Sign::NameOffline => {
                has_states && estate.unknown.iter().all(|fact| fact.key != "state")
            }
            _ if !has_replicas => false,
            // The replicas on the other side of a distributed group were not read.
            Sign::ReplicaDown
            | Sign::NoData
            | Sign::Suspended
            | Sign::Disconnected
            | Sign::NotJoined
            | Sign::Reverting
                if estate.links().next().is_some() =>
            {
                false
            }
            Sign::ManualFailover => estate.unknown.iter().all(|fact| !fact.key.ends_with("-mode")),
            Sign::ReplicaDown => has_states,
            // A replica without data can have any of these, whether or not the export says which.
            Sign::PartnerNotSynchronized
            | Sign::NoData
            | Sign::Suspended
            | Sign::Disconnected
            | Sign::NotJoined
            | Sign::Reverting => {
                has_states
                    && self.problems(Sign::NoData).is_empty()
                    && replicas.all(|one| !one.synchronization_state_is_unknown)
            }
            // A lag that is too short to be a defect can still be what the user sees.
            Sign::Behind | Sign::LongRedo => false,
            Sign::SystemPermissions => replicas.all(|one| {
                one.missing_permissions.as_ref().is_some_and(Vec::is_empty)
                    && !one.is_unchecked(ReplicaCheck::Permissions)
            }),
            Sign::Login => self.is_alike_everywhere(ServerObjectKind::Login),
            Sign::Job => self.is_alike_everywhere(ServerObjectKind::Job),
            Sign::LinkedServer => self.is_alike_everywhere(ServerObjectKind::LinkedServer),
        }
    }

    fn is_alike_everywhere(&self, kind: ServerObjectKind) -> bool {
        self.checkup.exam.estate.replicas.iter().all(|one| one.compared.contains(&kind))
    }

    fn role_of(&self, problem: &Problem) -> Option<GroupId> {
        let victim = problem.lead().victim(&self.checkup.exam.estate)?;
        if let HarmedObject::Role(role) | HarmedObject::CommittedData(role) = victim {
            Some(role)
        } else {
            None
        }
    }

    /// Whether the question names a role, secondary or server object, and the proof is about another one.
    fn is_about_another(&self, proof: &Proof<'_>) -> bool {
        let estate = &self.checkup.exam.estate;
        let quotes_name =
            ["user '", "login '", "job '", "server '"].iter().any(|lead| self.question.contains(lead));
        if let Fact::OrphanedUser(name) = proof.fact
            && quotes_name
        {
            return !self.names(name);
        }
        if let Fact::Gap(gap) = proof.fact {
            let is_unneeded = self.gaps.iter().any(|(_, cost, one)| one == gap && *cost == Cost::NoneKnown);
            if is_unneeded
                || quotes_name
                || self.gaps.iter().any(|(.., other)| other.kind == gap.kind && self.names(&other.name))
            {
                return !self.names(&gap.name);
            }
        }
        if let Fact::Problem(problem) = proof.fact
            && let Symptom::Defect(defect) = problem.lead()
            && defect.replica().is_some_and(|id| !self.names(&estate.replicas[id].server_name))
            && self
                .rows
                .iter()
                .any(|row| Some(row.role) == proof.role && self.names(&estate.cluster.nodes[row.node].name))
        {
            return true;
        }
        proof.role.is_some_and(|role| !self.names_role(role))
            && self.rows.iter().any(|row| self.names_role(row.role))
    }

    /// A database stands for its group only if the text calls it one, because many have everyday names.
    fn names_role(&self, role: GroupId) -> bool {
        let estate = &self.checkup.exam.estate;
        let databases = estate.availability_group_in_role(role).and_then(|group| group.databases.as_ref());
        let mut mentions = databases.into_iter().flatten().flat_map(|name| {
            [
                ("database ", ""),
                ("db ", ""),
                ("of ", ""),
                ("", " database"),
                ("", " db"),
                ("'", "'"),
                ("\"", "\""),
            ]
            .map(|(before, after)| format!("{before}{name}{after}"))
        });
        self.names(&estate.groups[role].name) || mentions.any(|mention| self.names(&mention))
    }

    fn names(&self, name: &str) -> bool {
        self.question.match_indices(&name.to_lowercase()).any(|(at, found)| {
            !self.question[..at].ends_with(is_of_name)
                && !self.question[at + found.len()..].starts_with(is_of_name)
        })
    }
}

fn is_of_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

fn reports(cause: &Cause, finding: &Finding) -> bool {
    cause.rules.iter().any(|code| code == finding.code)
}

/// A warning that somebody has accepted still does its harm.
fn is_fault(finding: &Finding) -> bool {
    matches!(finding.severity, Severity::Error | Severity::Warning) || finding.acknowledged.is_some()
}
