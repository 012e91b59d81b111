//! Decides whether the facts that would show a cause were read.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{FlawCheck, meaning_of_flaw};
use callboard_sim::model::distributed::LinkState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{CheckedNodes, FlawKind};
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::object::Object;
use callboard_sim::model::replica_health::{ReplicaCheck, UnusableState};
use callboard_sim::model::server_object::Cost;
use callboard_sim::model::service::StartType;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::finding::Severity;

use super::states::of_link;
use crate::analysis::checkup::effects::{RuleEffect, effect_of};
use crate::analysis::checkup::settings::of_replica;
use crate::analysis::checkup::{Exam, is_primary};

/// The evidence that a cause which an examination did not find is not there. The default is none.
#[derive(Default)]
pub(crate) struct Evidence {
    /// The facts that hold although they are no problem now, such as a missing login that nobody was seen to need.
    lingering: BTreeSet<CauseId>,
    /// The causes whose own figures were not read.
    unmeasured: BTreeSet<CauseId>,
    /// The modes that were read and are right, which no doubt about a failover changes.
    right_modes: BTreeSet<CauseId>,
    /// The checks that were not made, each with the name of a server or group that it was due for, and once with none.
    unread: BTreeSet<(FlawCheck, String)>,
    has_states: bool,
    has_settings: bool,
    has_failovers: bool,
    has_objects: bool,
}

impl Evidence {
    pub(crate) fn complete() -> Evidence {
        Evidence {
            has_states: true,
            has_settings: true,
            has_failovers: true,
            has_objects: true,
            ..Evidence::default()
        }
    }

    pub(crate) fn of(exam: &Exam) -> Evidence {
        let Exam { estate, diagnosis, .. } = exam;
        let runs = !diagnosis.defects.contains(&Defect::NoQuorum);
        // What an import could not read may be just what showed a cause.
        let has_settings = runs && estate.import_warnings.iter().all(|warning| !warning.could_decide);
        let mut evidence = Evidence {
            lingering: lingering_facts(exam),
            right_modes: right_modes(estate),
            has_states: runs
                && diagnosis.unread_states.is_empty()
                && estate.replicas.iter().all(|replica| !replica.synchronization_state_is_unknown),
            has_settings,
            has_failovers: has_settings
                && diagnosis.promises.open.is_empty()
                && diagnosis.losses.iter().all(|loss| loss.doubt.is_none()),
            has_objects: true,
            ..Evidence::default()
        };
        evidence.add_unread_of_replicas(estate);
        evidence.add_unread_of_nodes(estate);
        let unread = estate.links().filter(|(_, link)| link.state == LinkState::Unread);
        evidence.unmeasured.extend(unread.map(|(group, link)| of_link(estate, group, link)));
        evidence
    }

    pub(crate) fn rules_out(&self, id: &CauseId) -> bool {
        !self.lingering.contains(id) && self.was_read(id)
    }

    #[deny(
        clippy::wildcard_enum_match_arm,
        reason = "a kind without a check would be fixed by not being read"
    )]
    pub(crate) fn was_read(&self, id: &CauseId) -> bool {
        use CauseKind::*;
        match id.kind {
            Flaw(kind) => self.has_checked(meaning_of_flaw(kind).check, id),
            NoPermissions => self.has_checked(FlawCheck::Replica(ReplicaCheck::Permissions), id),
            NoService => self.has_checked(FlawCheck::Services, id),
            BrokenLink => self.has_states && self.has_settings && !self.unmeasured.contains(id),
            Gap(_) => self.has_objects,
            NodeDown | NodePaused | WitnessOffline | ForcedQuorum | Offline | NotSynchronizing | Lag
            | Redo => self.has_states && !self.unmeasured.contains(id),
            ManualFailover | Asynchronous => {
                self.has_failovers || self.has_settings && self.right_modes.contains(id)
            }
            Rule(_) | PackagesUnserved | NoAddress | NotPossibleOwner | RequiredSecondaries | NoAutoStart
            | AntiAffinity | NoWitness | WitnessOnNode | DiskOnly | NoVote | Unsupported | Outage
            | Takeover | Configuration | Authentication | Refusal | DataLoss | Quorum | Promise => {
                self.has_failovers
            }
        }
    }

    fn has_checked(&self, check: FlawCheck, id: &CauseId) -> bool {
        let place = if id.server.is_empty() { &id.object } else { &id.server };
        match check {
            FlawCheck::Nothing => false,
            FlawCheck::Cluster => self.has_failovers,
            FlawCheck::Replica(_)
            | FlawCheck::LogBackups
            | FlawCheck::Services
            | FlawCheck::Agent
            | FlawCheck::Folders
            | FlawCheck::Certificate
            | FlawCheck::Directory => self.has_settings && !self.unread.contains(&(check, place.clone())),
        }
    }

    fn add_unread<'a>(&mut self, check: FlawCheck, places: impl IntoIterator<Item = &'a String>) {
        let names = places.into_iter().map(|name| name.trim().to_lowercase());
        self.unread.extend(names.chain([String::new()]).map(|name| (check, name)));
    }

    fn add_unread_of_replicas(&mut self, estate: &Estate) {
        let checks = || ReplicaCheck::NAMED.iter().map(|(_, check)| *check);
        for (id, replica) in estate.replicas.pairs() {
            if !is_primary(estate, id) && !replica.has_measured_lag() {
                self.unmeasured.insert(of_replica(estate, CauseKind::Lag, id));
            }
            if replica.is_unchecked(ReplicaCheck::Redo) {
                self.unmeasured.insert(of_replica(estate, CauseKind::Redo, id));
            }
            let unchecked = checks().filter(|check| replica.is_unchecked(*check)).map(FlawCheck::Replica);
            for check in unchecked.chain(replica.log_backups.is_none().then_some(FlawCheck::LogBackups)) {
                let nodes = estate.replica_nodes(id).iter().map(|node| &estate.cluster.nodes[node].name);
                self.add_unread(
                    check,
                    nodes.chain([&replica.server_name, &estate.resources[replica.availability_group].name]),
                );
            }
        }
        // Nothing is known about the replicas of a group that lists none.
        if estate
            .resources
            .pairs()
            .any(|(id, one)| one.is_availability_group() && estate.availability_group(id).is_none())
        {
            self.has_settings &= self.has_failovers && !estate.replicas.is_empty();
        }
    }

    fn add_unread_of_nodes(&mut self, estate: &Estate) {
        let checked = |part: fn(&CheckedNodes) -> NodeSet| {
            estate.resources.iter().fold(NodeSet::EMPTY, |all, one| all.union(part(&one.checked_on)))
        };
        let is_unknown = |of, key| estate.unknown.contains(&UnknownFact { of, key });
        let with_folders = checked(|on| on.folders);
        let with_certificate = checked(|on| on.certificate);
        for (id, node) in estate.cluster.nodes.pairs() {
            let has_services = !is_unknown(Object::Node(id), "service");
            // A typed estate means what it says.
            let is_typed = has_services && node.read_at.is_none();
            let checks = [
                (FlawCheck::Services, has_services),
                (FlawCheck::Agent, has_services),
                (FlawCheck::Folders, is_typed || with_folders.contains(id)),
                (FlawCheck::Certificate, is_typed || with_certificate.contains(id)),
            ];
            for (check, _) in checks.into_iter().filter(|(_, is_read)| !is_read) {
                self.add_unread(check, [&node.name]);
            }
        }
        if is_unknown(Object::Cluster, "directory") {
            self.add_unread(FlawCheck::Directory, []);
        }
    }
}

fn right_modes(estate: &Estate) -> BTreeSet<CauseId> {
    let mut all = BTreeSet::new();
    for (id, replica) in estate.replicas.pairs() {
        all.extend(replica.modes.is_automatic().then(|| of_replica(estate, CauseKind::ManualFailover, id)));
        all.extend(replica.modes.is_synchronous().then(|| of_replica(estate, CauseKind::Asynchronous, id)));
    }
    all
}

fn lingering_facts(Exam { estate, findings, .. }: &Exam) -> BTreeSet<CauseId> {
    let warnings = findings.iter().filter(|one| {
        one.severity == Severity::Warning
            && (one.flaw.is_some() || effect_of(one) == Some(RuleEffect::Refusal))
    });
    let mut all = BTreeSet::from_iter(warnings.flat_map(|one| one.causes().into_owned()));
    for object in estate.availability_groups.iter().flat_map(|group| group.server_objects.iter()) {
        // A job is copied disabled on purpose.
        let wrong =
            object.differences.iter().filter(|(_, one)| one.cost(object.kind, true) == Cost::NotWorking);
        all.extend(wrong.map(|(on, _)| {
            CauseId::new(CauseKind::Gap(object.kind))
                .on(&estate.replicas[*on].server_name)
                .about(&object.name)
        }));
    }
    // An Agent that is disabled on every replica is no flaw, but it does not run either.
    for service in estate.services.iter().filter(|one| one.start_type == StartType::Disabled) {
        all.insert(CauseId::from_flaw(
            FlawKind::AgentDisabled,
            "",
            &estate.cluster.nodes[service.node].name,
            &service.name,
        ));
    }
    for replica in estate.replicas.iter() {
        let group = &estate.resources[replica.availability_group].name;
        let suspect =
            replica.health.unusable_databases.iter().filter(|(_, state)| *state == UnusableState::Suspect);
        all.extend(suspect.map(|(name, _)| CauseId::from_flaw(FlawKind::DatabaseSuspect, group, "", name)));
    }
    all
}
