//! Judges the possible causes of a symptom or message by a checkup. It has no checks of its own.
//!
//! `faults` and `signs` find the facts of a cause, `question` keeps those that concern what the user named, and
//! `coverage` decides whether their absence was measured. `failovers` adds what a simulated failover shows.

mod coverage;
mod databases;
mod failovers;
mod faults;
mod names;
mod question;
mod signs;

use std::cell::OnceCell;

use callboard_sim::impact::Gap;
use callboard_sim::impact::readiness::Readiness;
use callboard_sim::model::availability_group::{AvailabilityGroup, Replica};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ReplicaId};
use callboard_sim::verdict::availability::IneligibleReplica;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_sim::verdict::{FailedCommand, OfflineCause};
use callboard_sim::world::World;
use callboard_sim::world::reason::Reason;
use callboard_validator::finding::{Finding, NotChecked};

use self::coverage::Coverage;
use self::question::Question;
use super::causes::Cause;
use super::{Checkup, Problem};
use crate::outages;
use crate::reference::complaints::{Collection, Complaint, Need, RoleKind, UsualCause};

pub enum Standing<'a> {
    Holds(Vec<Proof<'a>>),
    /// It is true, but the user has said so already.
    Restates(Vec<Proof<'a>>),
    /// It holds for some database, which need not be the one that the user named.
    OfSomeDatabase(Vec<Proof<'a>>),
    /// It holds for a job, which need not be the one that the user described.
    OfSomeJob(Vec<Proof<'a>>),
    RuledOut,
    NotChecked,
    /// It concerns another kind of role, or something else than the user named.
    NotApplicable,
}

pub struct Proof<'a> {
    pub fact: Fact<'a>,
    /// The problem whose remedy removes the fact.
    pub problem: Option<&'a Problem>,
    role: Option<GroupId>,
    /// Empty if it is not confined to some.
    nodes: NodeSet,
}

pub enum Fact<'a> {
    Problem(&'a Problem),
    Fault(&'a Cause<'a>),
    Finding(&'a Finding),
    ImportWarning(&'a str),
    Gap(Gap),
    /// The name of a database user whose SID the login of that name has on no replica.
    OrphanedUser(&'a str),
    /// A replica with manual failover, and the reason why it cannot be made automatic.
    ManualFailover(ReplicaId, Option<Reason>),
    /// The obstacle of a simulated failover, and the reason why the mode that would remove it is not allowed.
    Obstacle(IneligibleReplica, Option<Reason>),
    /// A simulated failover to this node fails for another reason.
    Refused(GroupId, NodeId, FailedCommand),
    /// The role stays offline after the simulated loss of its owner node.
    StaysOffline(GroupId, OfflineCause),
    Redo(ReplicaId),
    SendQueue(ReplicaId),
    /// A value of `log_reuse_wait_desc` on a primary.
    LogWait(ReplicaId, &'a str),
    Barred(GroupId, NodeId),
    /// The role is set up as the text of the cause says.
    Setup(GroupId),
}

pub struct Inquiry<'a> {
    pub checkup: &'a Checkup,
    estate: &'a Estate,
    faults: Vec<Cause<'a>>,
    rows: Vec<Readiness>,
    question: Question<'a>,
    coverage: Coverage<'a>,
    world: OnceCell<World>,
}

impl<'a> Inquiry<'a> {
    /// `skipped` has the rules that validation could not apply. Without a complaint, the text is a message.
    pub fn new(
        checkup: &'a Checkup,
        skipped: &'a [NotChecked],
        text: &str,
        complaint: Option<&'static Complaint>,
    ) -> Inquiry<'a> {
        let exam = &checkup.exam;
        Inquiry {
            checkup,
            estate: &exam.estate,
            faults: checkup.causes().all,
            rows: exam.readiness(),
            question: Question::new(&exam.estate, text, complaint),
            coverage: Coverage::new(exam, skipped),
            world: OnceCell::new(),
        }
    }

    pub fn judge(&self, cause: &UsualCause) -> Standing<'_> {
        let roles = self.question.roles_of(cause.concerns);
        let fits_no_role = roles.is_empty() && cause.concerns.is_some() && self.has_subject();
        if fits_no_role
            || !self.question.admits(cause)
            || self.question.names_other_wait(cause)
            || self.question.is_about_other_feature(cause)
        {
            return Standing::NotApplicable;
        }
        let mut proofs = self.find_faults(cause);
        proofs.extend(cause.sign.into_iter().flat_map(|sign| self.find_sign(sign)));
        proofs.extend(self.find_log_waits(cause));
        let warnings = self.find_import_warnings(cause, &proofs);
        proofs.extend(warnings);
        let is_absent = proofs.is_empty();
        proofs.retain(|proof| {
            self.question.is_concerned_by(proof, &roles)
                && !faults::is_harmless(&proof.fact, cause)
                && !self.is_about_other_database(&proof.fact, cause.sign)
        });
        let of_other_jobs =
            Vec::from_iter(proofs.extract_if(.., |proof| self.question.may_mean_other_job(&proof.fact)));

        if proofs.is_empty() && !of_other_jobs.is_empty() {
            Standing::OfSomeJob(of_other_jobs)
        } else if proofs.is_empty() {
            let is_read = !roles.is_empty() && self.coverage.has(cause, &roles);
            match (is_read, is_absent) {
                (false, _) => Standing::NotChecked,
                (true, true) if self.coverage.shows_flaw_of(cause, &roles) => Standing::NotChecked,
                (true, true) => Standing::RuledOut,
                (true, false) => Standing::NotApplicable,
            }
        } else if cause.is_precondition {
            Standing::NotChecked
        } else if proofs.iter().all(|proof| self.may_be_about_other_database(&proof.fact)) {
            Standing::OfSomeDatabase(proofs)
        } else if self.question.states(cause) {
            Standing::Restates(proofs)
        } else {
            Standing::Holds(proofs)
        }
    }

    /// Lists what is broken now in the roles that the question can be about, on the nodes, or in the whole cluster.
    pub fn present_problems(&self) -> Vec<(&'a Problem, Defect)> {
        let roles = self.roles().into_iter().collect();
        let listed = self.checkup.problems.iter().filter(|one| !one.is_repetition);
        let broken = listed.filter_map(|one| Some((one, one.lead().defect(self.estate)?)));
        broken.filter(|(_, defect)| outages::concerns(self.estate, defect, &roles)).collect()
    }

    /// Returns the roles that the question can be about.
    pub fn roles(&self) -> Vec<GroupId> {
        self.question.roles_of(None)
    }

    /// Whether the files have a role of the kind that the question is about.
    pub fn has_subject(&self) -> bool {
        !self.question.roles_of(None).is_empty()
    }

    /// Whether the files have what a way of collecting would add. The query adds nothing without an availability group.
    pub fn has_result_of(&self, collection: Collection) -> bool {
        match collection {
            Collection::Query => {
                self.has_subject()
                    && self.coverage.meets(Need::Sessions, &self.question.roles_of(Some(RoleKind::Group)))
            }
            Collection::Collector => self.coverage.meets(Need::Nodes, &[]),
            Collection::Logs | Collection::Chain => false,
        }
    }

    /// Whether the question can be about a role of this kind.
    pub fn concerns(&self, kind: RoleKind) -> bool {
        !self.question.roles_of(Some(kind)).is_empty()
    }
}

impl<'a> Standing<'a> {
    pub fn holds(&self) -> bool {
        matches!(self, Standing::Holds(_))
    }

    pub fn proofs(&self) -> &[Proof<'a>] {
        match self {
            Standing::Holds(proofs) | Standing::Restates(proofs) => proofs,
            Standing::OfSomeDatabase(_)
            | Standing::OfSomeJob(_)
            | Standing::RuledOut
            | Standing::NotChecked
            | Standing::NotApplicable => &[],
        }
    }
}

impl<'a> Proof<'a> {
    fn of_role(fact: Fact<'a>, role: GroupId) -> Proof<'a> {
        Proof { fact, problem: None, role: Some(role), nodes: NodeSet::EMPTY }
    }

    fn of_replica(fact: Fact<'a>, estate: &Estate, id: ReplicaId) -> Proof<'a> {
        Proof {
            nodes: estate.replica_nodes(id),
            ..Proof::of_role(fact, role_of_replica(estate, &estate.replicas[id]))
        }
    }
}

fn role_of_replica(estate: &Estate, replica: &Replica) -> GroupId {
    estate.resources[replica.availability_group].group
}

fn role_of_group(estate: &Estate, group: &AvailabilityGroup) -> GroupId {
    estate.resources[group.resource].group
}
