//! Decides whether an export has read the facts that would show a cause.
//!
//! The rule: the absence of a cause means something only if its check was made. For example, last week N2 lacked the
//! login shop_app. Today's export has no logins of N2, so that cause is NotRead, not Fixed.

use std::collections::BTreeSet;

use callboard_sim::decisions::served::listed_stores;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{FlawCheck, meaning_of_flaw};
use callboard_sim::model::distributed::LinkState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{CheckedNodes, TakeoverCondition};
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::object::Object;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::words::names::folded;

use super::check::{Check, PlacedCheck, checks_of, place_of};
use super::states::of_link;
use super::{CauseStatus, Stage, Weight, lingering};
use crate::checkup::settings::of_replica;
use crate::checkup::{Exam, is_primary};

/// A record of what an export has read, and so of which absent causes are really absent. By default, nothing was
/// read.
#[derive(Clone, Default)]
pub struct Evidence {
    /// The facts that hold although they are no problem now.
    lingering: BTreeSet<CauseId>,
    /// The causes that the replica modes disprove, even if the result of a failover is in doubt.
    right_modes: BTreeSet<CauseId>,
    /// The folded names of the availability groups whose replicas were not read.
    unlisted_groups: BTreeSet<String>,
    /// The checks that were not made.
    pub(super) unread: BTreeSet<PlacedCheck>,
    /// The import warnings that could hide a cause. `None` if more may be hidden than these and `unread` say,
    /// as in a stored report or a cluster without quorum.
    import_warnings: Option<BTreeSet<String>>,
    /// Whether any server was read. Otherwise the estate was typed, or comes from exports of the cluster alone.
    has_read_servers: bool,
    has_states: bool,
    has_settings: bool,
    /// Whether the replica modes are reliable. Each instance reports those of all, so one may be unread.
    has_modes: bool,
    has_failovers: bool,
    has_objects: bool,
}

impl Evidence {
    /// Returns the evidence of an export that has read everything.
    pub fn complete() -> Evidence {
        Evidence {
            has_states: true,
            has_settings: true,
            has_failovers: true,
            has_objects: true,
            ..Evidence::default()
        }
    }

    /// Restores the evidence of a report from its [`Self::checks_to_store`].
    pub fn of_stored_report(unread: impl IntoIterator<Item = PlacedCheck>) -> Evidence {
        Evidence { unread: unread.into_iter().collect(), ..Evidence::complete() }
    }

    /// Lists the checks that an estate lacks. Unlike [`Self::of`], this needs no simulation, and tells nothing else.
    pub fn of_checks(estate: &Estate) -> Evidence {
        let mut evidence = Evidence::default();
        evidence.add_unread_of_cluster(estate);
        evidence.add_unread_of_replicas(estate);
        evidence.add_unread_of_nodes(estate);
        evidence
    }

    /// Collects the evidence of an examined cluster.
    pub fn of(exam: &Exam) -> Evidence {
        let Exam { estate, diagnosis, .. } = exam;
        let runs = !diagnosis.defects.contains(&Defect::NoQuorum);
        // What an import could not read may be just what showed a cause.
        let deciding = estate.import_warnings.iter().filter(|warning| warning.could_decide);
        let warnings = BTreeSet::from_iter(deciding.clone().map(|warning| warning.text.clone()));
        let has_settings = runs && warnings.is_empty();

        let mut evidence = Evidence {
            lingering: lingering::find(exam),
            right_modes: right_modes(estate),
            unlisted_groups: unlisted_groups(estate),
            has_read_servers: estate.cluster.nodes.iter().any(|node| node.read_at.is_some())
                || estate.replicas.iter().any(|replica| replica.read_at.is_some()),
            import_warnings: runs.then_some(warnings),
            has_states: runs
                && diagnosis.unread_states.is_empty()
                && estate.replicas.iter().all(|replica| !replica.synchronization_state_is_unknown),
            has_settings,
            has_modes: runs && deciding.clone().all(|warning| warning.server.is_some()),
            has_failovers: has_settings
                && diagnosis.promises.open.is_empty()
                && diagnosis.losses.iter().all(|loss| loss.doubt.is_none()),
            has_objects: true,
            ..Evidence::of_checks(estate)
        };
        if !evidence.unlisted_groups.is_empty() {
            evidence.has_settings &= evidence.has_failovers && !estate.replicas.is_empty();
        }
        evidence
    }

    /// Returns the missing checks that a report stores for a later `--since`.
    pub fn checks_to_store(&self) -> impl Iterator<Item = &PlacedCheck> {
        self.unread.iter().filter(|one| one.can_decide())
    }

    pub fn has_checked_instance(&self, server: &str, check: ReplicaCheck) -> bool {
        self.has_made(&Check::Flaw(FlawCheck::Replica(check)).at(server))
    }

    pub(crate) fn has_made(&self, check: &PlacedCheck) -> bool {
        !self.unread.contains(check)
    }

    pub fn has_made_checks_of(&self, id: &CauseId) -> bool {
        checks_of(id, None).iter().all(|check| self.has_made(check))
    }

    /// Returns whether the fact behind a cause is still true, although it is no problem at present.
    pub(super) fn still_holds(&self, id: &CauseId) -> bool {
        self.lingering.contains(id)
    }

    /// Returns whether a cause that a `later` export shows could have been there without showing in this one.
    pub(super) fn may_overlook(&self, id: &CauseId, status: &CauseStatus, later: &Evidence) -> bool {
        // The service of an instance shows that it is stopped, also if no instance has answered.
        let host = id.server.split('\\').next().unwrap_or_default();
        if (id.kind, status.stage) == (CauseKind::NotSynchronizing, Some(Stage::Down))
            && self.has_read_servers
            && self.has_made(&Check::Flaw(FlawCheck::Services).at(host))
        {
            return false;
        }

        // People type the problems that they know of, but not each detail that only earns a warning.
        let is_detail = matches!(id.kind, CauseKind::Flaw(_)) && status.weight < Weight::Problem;
        is_detail && !self.has_read_servers && later.has_read_servers
            || self.lacks_check_of(later, id, status)
            || self.may_hang_on_any_fact(id) && !self.has_failovers && !self.reads_as_much_as(later)
    }

    /// Returns whether this export would show a cause that an `earlier` one has shown.
    pub(super) fn has_read_again(&self, id: &CauseId, status: &CauseStatus, earlier: &Evidence) -> bool {
        !self.lacks_check_of(earlier, id, status) && (self.was_read(id) || self.reads_as_much_as(earlier))
    }

    /// Returns whether this export has skipped a check for the cause that the `other` export has made.
    fn lacks_check_of(&self, other: &Evidence, id: &CauseId, status: &CauseStatus) -> bool {
        checks_of(id, status.source.as_deref())
            .iter()
            .any(|check| !self.has_made(check) && other.has_made(check))
    }

    /// Returns whether this export has made every check that the `other` has made, and has no further import warning.
    fn reads_as_much_as(&self, other: &Evidence) -> bool {
        let warnings = self.import_warnings.as_ref().zip(other.import_warnings.as_ref());
        // Lag and takeover checks depend on the state of the cluster, and not on what was collected.
        let unread = self.unread.iter().filter(|one| !matches!(one.check, Check::Lag | Check::Cell(_)));
        let mut unread = unread.filter(
            |one| !matches!(one.check, Check::Flaw(FlawCheck::Replica(check)) if check.is_optional()),
        );
        warnings.is_some_and(|(own, others)| own.is_subset(others)) && unread.all(|one| !other.has_made(one))
    }

    /// Returns whether a cause is concluded from many facts, rather than read by a check of its own.
    #[deny(clippy::wildcard_enum_match_arm, reason = "each kind must have its row")]
    fn may_hang_on_any_fact(&self, id: &CauseId) -> bool {
        use CauseKind::*;
        match id.kind {
            Flaw(_) | Gap(_) | NoPermissions | NoService | BrokenLink | NodeDown | NodePaused
            | WitnessOffline | ForcedQuorum | Offline | NotSynchronizing | Lag | Redo | LogFull
            | LogNearlyFull => false,
            ManualFailover | Asynchronous => !self.right_modes.contains(id),
            Objection(condition) => {
                matches!(condition, TakeoverCondition::Works | TakeoverCondition::ClientsConnect)
            }
            Rule(_) | PackagesUnserved | NoAddress | NotPossibleOwner | RequiredSecondaries | NoAutoStart
            | AntiAffinity | NoWitness | WitnessOnNode | DiskOnly | NoVote | Unsupported | Outage
            | Takeover | Configuration | Authentication | Refusal | DataLoss | Quorum | Promise => true,
        }
    }

    /// Returns whether this export has all the facts that are needed to rule a cause out.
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
            BrokenLink => self.has_states && self.has_settings && self.has_made(&Check::Link.at_both(id)),
            Gap(_) => self.has_objects && self.has_made(&Check::Need.at(&id.item)),
            Objection(condition) => self.has_made(&Check::Cell(condition).at_both(id)),
            NodeDown | NodePaused | WitnessOffline | ForcedQuorum | Offline => self.has_states,
            NotSynchronizing => self.has_states && !self.unlisted_groups.contains(&id.object),
            Lag => self.has_states && self.has_made(&Check::Lag.at_both(id)),
            LogFull => self.has_states && self.has_checked_instance(&id.object, ReplicaCheck::Space),
            LogNearlyFull => {
                self.has_states
                    && [ReplicaCheck::Space, ReplicaCheck::DatabaseStates]
                        .into_iter()
                        .all(|check| self.has_checked_instance(&id.object, check))
            }
            Redo => self.has_states && self.has_checked_instance(&id.server, ReplicaCheck::Redo),
            ManualFailover | Asynchronous => {
                self.has_failovers || self.has_modes && self.right_modes.contains(id)
            }
            PackagesUnserved => self.has_failovers && self.has_made(&Check::SetupFolder.anywhere()),
            Rule(_) | NoAddress | NotPossibleOwner | RequiredSecondaries | NoAutoStart | AntiAffinity
            | NoWitness | WitnessOnNode | DiskOnly | NoVote | Unsupported | Outage | Takeover
            | Configuration | Authentication | Refusal | DataLoss | Quorum | Promise => self.has_failovers,
        }
    }

    fn has_checked(&self, check: FlawCheck, id: &CauseId) -> bool {
        match check {
            FlawCheck::Nothing => false,
            FlawCheck::Cluster => self.has_failovers,
            FlawCheck::Replica(_)
            | FlawCheck::LogBackups
            | FlawCheck::Services
            | FlawCheck::Agent
            | FlawCheck::Folders
            | FlawCheck::Certificate
            | FlawCheck::Directory => {
                self.has_settings && self.has_made(&Check::Flaw(check).at(place_of(id)))
            }
        }
    }

    fn add_unread<'a>(&mut self, check: FlawCheck, places: impl IntoIterator<Item = &'a String>) {
        let check = Check::Flaw(check);
        self.unread.extend(places.into_iter().map(|name| check.at(name)).chain([check.anywhere()]));
    }

    fn add_unread_of_cluster(&mut self, estate: &Estate) {
        for fact in &estate.unknown {
            self.unread.extend([Check::of_unknown(estate, *fact), Check::Key(fact.key).anywhere()]);
        }
        if estate.has_only_availability_groups {
            self.unread.extend([Check::CLUSTER, Check::Flaw(FlawCheck::Directory)].map(Check::anywhere));
        }
        if !unlisted_groups(estate).is_empty()
            || estate.replicas.is_empty() && !self.has_made(&Check::Key("resource").anywhere())
        {
            self.unread.insert(Check::Replicas.anywhere());
        }
        if uses_unread_folder(estate) {
            self.unread.insert(Check::SetupFolder.anywhere());
        }
    }

    fn add_unread_of_replicas(&mut self, estate: &Estate) {
        let checks = || ReplicaCheck::NAMED.iter().map(|(_, check)| *check);
        for (id, replica) in estate.replicas.pairs() {
            if !is_primary(estate, id) && !replica.has_measured_moving_lag() {
                self.unread.insert(Check::Lag.at_both(&of_replica(estate, CauseKind::Lag, id)));
            }
            if replica.synchronization_state_is_unknown {
                self.unread.insert(Check::Synchronization.at_both(&of_replica(
                    estate,
                    CauseKind::NotSynchronizing,
                    id,
                )));
            }

            let uncompared = ServerObjectKind::all().filter(|kind| !replica.compared.contains(kind));
            self.unread.extend(uncompared.map(|kind| Check::Objects(kind).at(&replica.server_name)));
            let unchecked = checks().filter(|check| replica.is_unchecked(*check)).map(FlawCheck::Replica);
            for check in unchecked.chain(replica.log_backups.is_none().then_some(FlawCheck::LogBackups)) {
                let nodes = estate.replica_nodes(id).iter().map(|node| &estate.cluster.nodes[node].name);
                self.add_unread(
                    check,
                    nodes.chain([&replica.server_name, &estate.resources[replica.availability_group].name]),
                );
            }
        }

        let objects = estate.availability_groups.iter().flat_map(|group| group.server_objects.iter());
        self.unread.extend(objects.filter(|one| one.is_need_unknown).map(|one| Check::Need.at(&one.name)));
        let links = estate.links().filter(|(_, link)| link.state == LinkState::Unread);
        self.unread.extend(links.map(|(group, link)| Check::Link.at_both(&of_link(estate, group, link))));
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

/// Returns the causes "manual failover" and "asynchronous commit" that the modes of the replicas disprove.
fn right_modes(estate: &Estate) -> BTreeSet<CauseId> {
    let mut all = BTreeSet::new();
    for (id, replica) in estate.replicas.pairs() {
        all.extend(replica.modes.is_automatic().then(|| of_replica(estate, CauseKind::ManualFailover, id)));
        all.extend(replica.modes.is_synchronous().then(|| of_replica(estate, CauseKind::Asynchronous, id)));
    }
    all
}

/// Returns the folded names of the availability groups that the estate has without any of their replicas.
fn unlisted_groups(estate: &Estate) -> BTreeSet<String> {
    let groups = estate.resources.pairs().filter(|(_, resource)| resource.is_availability_group());
    groups
        .filter(|(id, _)| estate.availability_group(*id).is_none())
        .map(|(_, group)| folded(&group.name))
        .collect()
}

/// Returns whether a configuration file of SSIS names a folder into which the collector did not look.
fn uses_unread_folder(estate: &Estate) -> bool {
    let names_one = |content, node| {
        listed_stores(estate, content, None, node).flatten().any(|store| estate.stores[store].is_unread)
    };
    let mut contents = estate.file_contents.iter().flatten().copied();
    contents.any(|content| estate.cluster.nodes.ids().any(|node| names_one(content, node)))
}
