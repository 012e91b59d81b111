//! Gives each cause of a problem a key by which a later report recognizes it.
//!
//! A key is a rule or a kind, and an object. It has no sentence, figure, path, primary or holder of a vote.
//! Saved reports hold these keys, so they must not change.

use std::collections::BTreeSet;

use callboard_sim::impact::Gap;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::{Cost, ServerObjectKind};
use callboard_sim::verdict::diagnosis::{Consequence, Damage, Defect, Obstacle};
use callboard_sim::verdict::{HarmedObject, OfflineCause, ResourceFailure};
use callboard_sim::world::reason::Reason;
use callboard_validator::rule::Implication;
use callboard_validator::words::names::folded;

use super::symptom::is_about_gap;
use super::{Checkup, Exam, Problem, Symptom};

const GAP_RULE: &str = "CLU058";
/// The rule for an instance that cannot start on a node. Where that makes the node unfit, it has no key of its own.
const START_RULE: &str = "CLU064";
const OUTAGE: &str = "outage";
const TAKEOVER: &str = "takeover";
const QUORUM: &str = "quorum/cluster";
const AUTHENTICATION: &str = "authentication/cluster";

/// One thing that makes a problem. A problem can have several, such as six missing logins.
pub(crate) struct Cause<'a> {
    pub(crate) key: String,
    pub(crate) problem: &'a Problem,
    pub(crate) symptom: &'a Symptom,
    pub(crate) gap: Option<&'a Gap>,
}

impl Checkup {
    /// Lists the causes of all problems, each once and the worst first.
    pub(crate) fn causes(&self) -> Vec<Cause<'_>> {
        let mut causes = Vec::new();
        for problem in &self.problems {
            let gaps = || problem.symptoms.iter().flat_map(Symptom::gaps);
            for symptom in &problem.symptoms {
                for gap in symptom.gaps() {
                    let key = gap_key(gap.kind, &gap.name, &gap.replica);
                    causes.push(Cause { key, problem, symptom, gap: Some(gap) });
                }
                let is_consequence = match symptom {
                    Symptom::Finding(finding) => gaps().any(|gap| is_about_gap(finding, gap)),
                    Symptom::BrokenPromise(_) => matches!(problem.lead(), Symptom::Harm(..)),
                    Symptom::Harm(
                        _,
                        Consequence {
                            damage:
                                Damage::Outage(Some(
                                    OfflineCause::ResourcesFailed { .. }
                                    | OfflineCause::FailoverThresholdReached { .. },
                                )),
                            ..
                        },
                    ) => problem.symptoms.iter().any(is_failed_start),
                    _ => false,
                };
                if !is_consequence {
                    let keys = keys_of(&self.exam.estate, symptom).into_iter();
                    causes.extend(keys.map(|key| Cause { key, problem, symptom, gap: None }));
                }
            }
        }
        let unfit_roles: BTreeSet<_> = causes
            .iter()
            .filter(|cause| kind_of(&cause.key) == TAKEOVER)
            .map(|cause| cause.symptom.victim(&self.exam.estate))
            .collect();
        causes.retain(|cause| {
            kind_of(&cause.key) != START_RULE
                || !unfit_roles.contains(&cause.symptom.victim(&self.exam.estate))
        });
        let mut seen = BTreeSet::new();
        causes.retain(|cause| seen.insert(cause.key.clone()));
        causes
    }
}

fn key(kind: &str, object: &[&str]) -> String {
    format!("{kind}/{}", folded(&object.join("/")))
}

fn is_failed_start(symptom: &Symptom) -> bool {
    let Symptom::UnfitTarget(target) = symptom else { return false };
    matches!(
        target.obstacle,
        Obstacle::ResourceFails(ResourceFailure { reason: Reason::CannotStart { .. }, .. })
    )
}

fn kind_of(key: &str) -> &str {
    key.split('/').next().unwrap_or(key)
}

/// Returns whether a saved report has another key for the same cause, as those up to version 0.2.1 do.
pub(crate) fn is_second_key<'a>(key: &str, mut saved: impl Iterator<Item = &'a str> + Clone) -> bool {
    let mut unfit_roles =
        saved.clone().filter(|other| kind_of(other) == TAKEOVER).map(|other| other.split('/').nth(1));
    match kind_of(key) {
        START_RULE => unfit_roles.next().is_some(),
        OUTAGE => {
            unfit_roles.any(|role| role == key.split('/').nth(1))
                && saved.any(|other| kind_of(other) == START_RULE)
        }
        _ => false,
    }
}

fn gap_key(kind: ServerObjectKind, name: &str, replica: &str) -> String {
    key(GAP_RULE, &[kind.info().name, name, replica])
}

/// Returns whether two keys are about the same object, as a lag and a suspension of one replica are.
pub(crate) fn have_same_object(one: &str, other: &str) -> bool {
    one.split('/').skip(1).eq(other.split('/').skip(1))
}

/// Returns the keys of a symptom, except those of its gaps.
fn keys_of(estate: &Estate, symptom: &Symptom) -> Vec<String> {
    let only = match symptom {
        Symptom::Incomplete(_) => return Vec::new(),
        Symptom::Defect(defect) => return keys_of_defect(estate, defect),
        Symptom::Harm(_, harm) => return Vec::from_iter(key_of_harm(estate, harm)),
        Symptom::BrokenPromise(breach) => key("promise", &[&estate.promises[breach.promise].text]),
        Symptom::UnfitTarget(target) => match target.obstacle {
            Obstacle::WrongConfiguration(service) => key("configuration", &[&estate.resources[service].name]),
            Obstacle::Objection(Objection::ClientsRefused) => AUTHENTICATION.to_owned(),
            Obstacle::Replica(..)
            | Obstacle::ResourceFails(_)
            | Obstacle::InstanceDisabled(_)
            | Obstacle::Objection(_) => {
                key(TAKEOVER, &[&estate.groups[target.role].name, &estate.cluster.nodes[target.node].name])
            }
        },
        Symptom::Finding(finding) if finding.implies(Implication::QuorumLoss) => QUORUM.to_owned(),
        Symptom::Finding(finding) => {
            // The object can be a file, whose folder changes each week and whose generated name changes with
            // its content.
            let is_file = [".xml", ".reg", ".toml"].iter().any(|end| folded(&finding.object).ends_with(end));
            key(finding.code, &[if is_file { "file" } else { &finding.object }])
        }
        Symptom::Unsupported(windows, sql) => key("unsupported", &[windows.name(), &sql.to_string()]),
    };
    vec![only]
}

fn keys_of_defect(estate: &Estate, defect: &Defect) -> Vec<String> {
    let of_replica = |kind, id: &ReplicaId| {
        let replica = &estate.replicas[*id];
        key(kind, &[&estate.resources[replica.availability_group].name, &replica.server_name])
    };
    let only = match defect {
        Defect::Offline(_, resources) => {
            return resources.iter().map(|one| key("offline", &[&estate.resources[*one].name])).collect();
        }
        Defect::NoQuorum => QUORUM.to_owned(),
        Defect::ForcedQuorum => key("forced-quorum", &["cluster"]),
        Defect::WrongConfiguration(service, _) => key("configuration", &[&estate.resources[*service].name]),
        Defect::BrokenChains(_) => AUTHENTICATION.to_owned(),
        Defect::NodeDown(node) => key("node-down", &[&estate.cluster.nodes[*node].name]),
        Defect::NodePaused(node) => key("node-paused", &[&estate.cluster.nodes[*node].name]),
        Defect::WitnessOffline(_) => key("witness-offline", &["cluster"]),
        Defect::ReplicaWithoutData(replica) => of_replica("not-synchronizing", replica),
        Defect::ReplicaBehind(replica) | Defect::ReplicaFarBehind(replica) => of_replica("lag", replica),
        Defect::LongRedo(replica) => of_replica("redo", replica),
    };
    vec![only]
}

fn key_of_harm(estate: &Estate, harm: &Consequence) -> Option<String> {
    Some(match (&harm.damage, harm.victim) {
        (Damage::NotWorking(_), _) => return None,
        (Damage::WrongConfiguration(service, ..), _) => {
            key("configuration", &[&estate.resources[*service].name])
        }
        (Damage::BrokenChain(_), _) => AUTHENTICATION.to_owned(),
        (_, HarmedObject::Role(role)) => key(OUTAGE, &[&estate.groups[role].name]),
        (_, HarmedObject::CommittedData(role)) => key("data-loss", &[&estate.groups[role].name]),
        (_, HarmedObject::Client(client)) => key("refusal", &[&estate.clients[client].name]),
        (_, HarmedObject::Cluster | HarmedObject::FailedCommand) => QUORUM.to_owned(),
    })
}

/// The evidence that a cause which an examination did not find is gone. The default is none.
#[derive(Default)]
pub(crate) struct Evidence {
    /// The keys of the objects that still differ, even if nobody was seen to need them.
    differences: BTreeSet<String>,
    has_states: bool,
    has_failovers: bool,
    has_objects: bool,
    /// The keys of the causes whose own facts were not read.
    unmeasured: BTreeSet<String>,
}

impl Evidence {
    pub(crate) fn complete() -> Evidence {
        Evidence { has_states: true, has_failovers: true, has_objects: true, ..Evidence::default() }
    }

    pub(crate) fn of(Exam { estate, diagnosis, .. }: &Exam) -> Evidence {
        let mut differences = BTreeSet::new();
        for object in estate.availability_groups.iter().flat_map(|group| group.server_objects.iter()) {
            for (replica, difference) in &object.differences {
                // A job is copied disabled on purpose.
                if difference.cost(object.kind, true) == Cost::NotWorking {
                    differences.insert(gap_key(
                        object.kind,
                        &object.name,
                        &estate.replicas[*replica].server_name,
                    ));
                }
            }
        }
        let runs = !diagnosis.defects.contains(&Defect::NoQuorum);
        // What an import could not read may be just what showed a cause.
        let is_whole = estate.import_warnings.iter().all(|warning| !warning.could_decide);
        Evidence {
            differences,
            unmeasured: unmeasured_keys(estate),
            has_states: runs
                && diagnosis.unread_states.is_empty()
                && estate.replicas.iter().all(|replica| !replica.synchronization_state_is_unknown),
            has_failovers: runs
                && is_whole
                && diagnosis.promises.open.is_empty()
                && diagnosis.losses.iter().all(|loss| loss.doubt.is_none()),
            has_objects: true,
        }
    }

    pub(crate) fn rules_out(&self, key: &str, was_broken_now: bool) -> bool {
        if self.unmeasured.contains(key) {
            false
        } else if key.starts_with(GAP_RULE) {
            self.has_objects && !self.differences.contains(key)
        } else if was_broken_now {
            self.has_states
        } else {
            self.has_failovers
        }
    }
}

fn unmeasured_keys(estate: &Estate) -> BTreeSet<String> {
    let mut keys = BTreeSet::new();
    for (id, replica) in estate.replicas.pairs() {
        let group = &estate.resources[replica.availability_group];
        let is_secondary = estate
            .availability_group(replica.availability_group)
            .is_some_and(|one| one.initial_primary != id);
        if is_secondary && !replica.has_measured_lag() {
            keys.extend(keys_of_defect(estate, &Defect::ReplicaFarBehind(id)));
        }
        if replica.is_unchecked(ReplicaCheck::Redo) {
            keys.extend(keys_of_defect(estate, &Defect::LongRedo(id)));
        }
        let rules = [
            ("CLU043", replica.is_unchecked(ReplicaCheck::Permissions)),
            ("CLU076", replica.log_backups.is_none()),
            ("CLU077", replica.is_unchecked(ReplicaCheck::Endpoint)),
            ("CLU079", replica.is_unchecked(ReplicaCheck::DatabaseStates)),
        ];
        keys.extend(
            rules.iter().filter(|(_, is_unread)| *is_unread).map(|(code, _)| key(code, &[&group.name])),
        );
    }
    keys
}
