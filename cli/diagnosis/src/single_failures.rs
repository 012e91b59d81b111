//! The recovery, the downtime and the data loss of each single failure, with like failures folded.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::is_needed_by_clients;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::availability::AvailabilityGroupDowntime;
use callboard_sim::verdict::diagnosis::{Consequence, Loss, lost_nodes};
use callboard_sim::verdict::survival::{
    Case, Component, ComponentKind, Survives, is_power_loss, worst_damage_and_outage,
};
use callboard_sim::verdict::trial::Harm;
use callboard_sim::verdict::{HarmKind, OfflineCause, Verdict};
use callboard_sim::working::{Condition, condition};
use callboard_sim::world::World;

use super::checkup::Exam;
use super::fault_recoveries::{BestRecovery, FaultRecoveries, KeyStep};
use super::sweep::SweepResult;

/// The way in which service returns after a failure, from the best to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecoveryMode {
    Automatic,
    /// The cluster gives up at first, and succeeds at a later retry.
    AtRetry,
    Unknown,
    /// A random choice of the cluster decides whether somebody must act.
    ManualByChance,
    Manual(KeyStep),
    /// A role comes back Online, but clients cannot use it.
    NotWorking,
}

/// The data that a failure puts at risk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DataRisk {
    OfFailover(DataLoss),
    /// The new primary has not joined this many databases, which outweighs any lag.
    Databases(usize),
    /// The only usable copy is gone, unless the fault can be repaired.
    SinceBackup,
}

/// Failures that end alike.
pub struct FailureRow<'a, T> {
    /// The lost servers, sites and witness, in the model of the exam.
    pub losses: Vec<&'a Action>,
    /// The other components, in the model of the sweep. A row has either these or `losses`.
    pub components: Vec<&'a Component<'a, T>>,
    pub recovery: RecoveryMode,
    /// The roles that the recovery does not bring back, in the model of the sweep.
    pub left_offline: BTreeSet<GroupId>,
    /// The longest outage that ends by itself.
    pub downtime: Millis,
    pub data: DataRisk,
}

/// The failures that can share a row, in the order of the table.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    Losses,
    OneKind(ComponentKind),
    AnyKind,
}

/// Lists the single failures: the losses of servers and sites first, and the worst first among those.
/// `is_data_uncertain` says that facts are missing without which a loss of data cannot be ruled out.
pub fn list<'a, T>(
    exam: &'a Exam,
    sweep: &SweepResult,
    components: &'a [Component<'a, T>],
    is_data_uncertain: bool,
    mut recoveries: FaultRecoveries<'_>,
) -> Vec<FailureRow<'a, T>> {
    let estate = &sweep.vocabulary.estate;
    let risks = Risks { sweep, is_uncertain: is_data_uncertain };
    let mut rows = BTreeMap::new();
    let mut add = |scope, mut new: FailureRow<'a, T>| {
        // The loss of the witness or of an idle server must not share the downtime of a failover.
        let is_unnoticed =
            scope == Scope::Losses && new.recovery == RecoveryMode::Automatic && new.downtime == Millis::ZERO;
        let key = (scope, Reverse(new.recovery), Reverse(new.data), is_unnoticed, new.left_offline.clone());
        let empty = FailureRow {
            losses: Vec::new(),
            components: Vec::new(),
            left_offline: new.left_offline.clone(),
            ..new
        };
        let row: &mut FailureRow<'a, T> = rows.entry(key).or_insert(empty);
        row.losses.append(&mut new.losses);
        row.components.append(&mut new.components);
        row.downtime = row.downtime.max(new.downtime);
    };
    let world = World::new(&Scenario::without_script(estate.clone()));
    let broken =
        estate.groups.ids().filter(|role| matches!(condition(estate, &world, *role), Condition::Broken(_)));
    let owners_of_broken: NodeSet = broken.map(|role| estate.groups[role].owner_node).collect();
    for loss in exam.diagnosis.losses_now() {
        let is_own = |fault: &Action| is_same_loss((estate, fault), (&exam.estate, &loss.fault));
        let own = components.iter().filter(|part| faults_of(part).any(is_own));
        let passes = |case: &&Case<'_, T>| worst_damage_and_outage(&case.damage).0 == Some(Harm::Outage);
        let passing = own.flat_map(|part| &part.cases).filter(passes).map(|case| downtime_of(estate, case));
        let noticed = loss.outages.iter().filter(|hit| !exam.estate.groups[hit.role].is_available_storage);
        let downtime = passing.chain(noticed.filter_map(|hit| hit.downtime())).max().unwrap_or_default();
        let mut recovery = recovery_of_loss(loss);
        let mut left_offline = BTreeSet::new();
        let fault = sweep.vocabulary.script.iter().map(|step| &step.action).find(|one| is_own(one));
        // A loss lists only what it makes worse.
        if recovery <= RecoveryMode::Unknown
            && let Some(fault) =
                fault.filter(|one| !lost_nodes(estate, one).intersection(owners_of_broken).is_empty())
        {
            recovery = recovery.max(match recoveries.verdict(fault) {
                Verdict::Yes | Verdict::YesUnlessAnotherFailure => RecoveryMode::Automatic,
                Verdict::Unknown => RecoveryMode::Unknown,
                Verdict::No => RecoveryMode::NotWorking,
            });
        }
        if let RecoveryMode::Manual(step) = &mut recovery
            && let Some(fault) = fault
        {
            let best = recoveries.best(fault);
            *step = best.step;
            left_offline = best.left_offline;
        }
        let data = risks.data_at_risk(recovery, &is_own);
        add(
            Scope::Losses,
            FailureRow {
                losses: vec![&loss.fault],
                components: Vec::new(),
                recovery,
                left_offline,
                downtime,
                data,
            },
        );
    }
    for part in components {
        let harm = worst_damage_and_outage(&part.damage).0;
        let downtime = part.cases.iter().map(|case| downtime_of(estate, case)).max().unwrap_or_default();
        let worst = part.cases[0].fault;
        // A server has its row already, unless it has a fault that ends worse than its loss.
        let is_covered = is_power_loss(worst)
            || *worst == Action::WitnessLoss
            || part.kind.is_server_or_site() && !harm.is_some_and(Harm::lasts);
        if is_covered || part.is_helper(estate) {
            continue;
        }
        let is_own = |fault: &Action| faults_of(part).any(|own| own == fault);
        let mut recovery = recovery_of_component(part.survives, harm);
        let mut left_offline = BTreeSet::new();
        let mut data = risks.data_at_risk(recovery, &is_own);
        // The faults of a component need different steps, so its row names only one that costs data.
        if let RecoveryMode::Manual(step) = &mut recovery
            && let Some(fault) = risks.costliest_fault(&is_own)
            && let best @ BestRecovery { step: KeyStep::ForcedFailover(_), .. } = recoveries.best(fault)
        {
            *step = best.step;
            left_offline = best.left_offline;
        } else if is_data_disk(estate, worst) {
            // A sweep watches only services, so it misses a disk that stays lost while they restart without it.
            recovery = RecoveryMode::Manual(KeyStep::Other);
            data = DataRisk::SinceBackup;
        }
        let needs_person = matches!(recovery, RecoveryMode::Manual(_));
        let scope = if needs_person { Scope::OneKind(part.kind) } else { Scope::AnyKind };
        add(
            scope,
            FailureRow { losses: Vec::new(), components: vec![part], recovery, left_offline, downtime, data },
        );
    }
    rows.into_values().collect()
}

/// Returns the longest time until a role can be used again.
fn downtime_of<T>(estate: &Estate, case: &Case<'_, T>) -> Millis {
    let noticed = case.damage.iter().filter(|(role, _)| !estate.groups[**role].is_available_storage);
    noticed.map(|(role, hit)| hit.longest_outage + redo_of(case, *role)).max().unwrap_or_default()
}

/// Returns the redo after the failover of a role. A sweep ends an outage when the role is Online, so only the
/// replay has it.
pub fn redo_of<T>(case: &Case<'_, T>, role: GroupId) -> Millis {
    let mut hits = case.replay.iter().flat_map(|replay| &replay.assessment.effects.interrupted_roles);
    hits.find(|hit| hit.role == role).map_or(Millis::ZERO, |hit| hit.redo)
}

fn is_data_disk(estate: &Estate, fault: &Action) -> bool {
    let Object::Resource(target) = fault.target().0 else { return false };
    estate.resources[target].is_disk() && is_needed_by_clients(estate, target)
}

pub fn faults_of<'a, T>(part: &'a Component<'a, T>) -> impl Iterator<Item = &'a Action> {
    part.cases.iter().map(|case| case.fault).chain(part.interrupting_faults.iter().map(|(fault, _)| *fault))
}

/// Compares by name, because two models of an estate can number their objects differently.
pub fn is_same_loss((this, one): (&Estate, &Action), (that, other): (&Estate, &Action)) -> bool {
    match (one, other) {
        (Action::NodePowerOff(a), Action::NodePowerOff(b)) => {
            this.cluster.nodes[*a].name == that.cluster.nodes[*b].name
        }
        (Action::SiteLoss(a), Action::SiteLoss(b)) => {
            this.cluster.sites[*a].name == that.cluster.sites[*b].name
        }
        _ => matches!((one, other), (Action::WitnessLoss, Action::WitnessLoss)),
    }
}

fn recovery_of_loss(loss: &Loss) -> RecoveryMode {
    let is_outage = |harm: &&Consequence| {
        harm.is_outage() && !matches!(harm.cause, Some(OfflineCause::OutOfReach(_)))
            || harm.kind == HarmKind::DataLoss
    };
    let outages: Vec<&Consequence> = loss.consequences.iter().filter(is_outage).collect();
    if outages.iter().any(|harm| !harm.is_by_chance) {
        RecoveryMode::Manual(KeyStep::Other)
    } else if outages.len() < loss.consequences.len() {
        RecoveryMode::NotWorking
    } else if !outages.is_empty() {
        RecoveryMode::ManualByChance
    } else if loss.doubt.is_some() {
        RecoveryMode::Unknown
    } else {
        RecoveryMode::Automatic
    }
}

fn recovery_of_component(survives: Survives, harm: Option<Harm>) -> RecoveryMode {
    match (survives, harm) {
        (Survives::Unknown, _) => RecoveryMode::Unknown,
        (_, Some(Harm::Offline | Harm::DataLoss)) => RecoveryMode::Manual(KeyStep::Other),
        (_, Some(Harm::UntilRetry)) => RecoveryMode::AtRetry,
        (Survives::Wrong | Survives::No, _) | (_, Some(Harm::WrongConfiguration)) => RecoveryMode::NotWorking,
        (Survives::Yes, _) => RecoveryMode::Automatic,
    }
}

/// The results of a sweep for the data of availability groups.
struct Risks<'a> {
    sweep: &'a SweepResult,
    is_uncertain: bool,
}

impl Risks<'_> {
    /// Returns the fault whose recovery loses the most, among those that `is_own` accepts.
    fn costliest_fault(&self, is_own: &dyn Fn(&Action) -> bool) -> Option<&Action> {
        let downtimes = self.sweep.availability_groups.downtimes.iter();
        let costly = downtimes.filter(|one| matches!(one.data_loss, DataLoss::Possible { .. }));
        let own =
            costly.filter_map(|one| Some((one.data_loss, single_faults(one).find(|fault| is_own(fault))?)));
        own.max_by_key(|(loss, _)| *loss).map(|(_, fault)| fault)
    }

    /// Whether one of the faults takes the primary of a group whose replicas were not read.
    fn loses_unread_primary(&self, is_own: &dyn Fn(&Action) -> bool) -> bool {
        let Scenario { estate, script, .. } = &self.sweep.vocabulary;
        let unread = estate
            .resources
            .pairs()
            .filter(|(id, one)| one.is_availability_group() && estate.availability_group(*id).is_none());
        let mut owners = unread.map(|(_, group)| estate.groups[group.group].owner_node);
        owners.any(|owner| {
            script.iter().any(|step| is_own(&step.action) && lost_nodes(estate, &step.action).contains(owner))
        })
    }

    /// Returns the data that the recovery from those faults loses.
    fn data_at_risk(&self, recovery: RecoveryMode, is_own: &dyn Fn(&Action) -> bool) -> DataRisk {
        let downtimes = self.sweep.availability_groups.downtimes.iter();
        let own = Vec::from_iter(downtimes.filter(|one| single_faults(one).any(is_own)));
        if own.iter().any(|one| one.is_stranded) {
            return DataRisk::SinceBackup;
        }
        let lost = |one: &AvailabilityGroupDowntime| unjoined_databases(&self.sweep.vocabulary.estate, one);
        let worst = own.iter().max_by_key(|one| (lost(one).len(), one.data_loss));
        let has_groups = self.sweep.vocabulary.estate.resources.iter().any(|one| one.is_availability_group());
        let is_open = self.is_uncertain
            || self.loses_unread_primary(is_own)
            || has_groups && recovery == RecoveryMode::Unknown;
        let least = if is_open { DataLoss::Unknown } else { DataLoss::None };
        let mut loss = worst.map_or(least, |one| one.data_loss.max(least));
        // The sweep may have ended before it came to this fault.
        if matches!(recovery, RecoveryMode::Manual(KeyStep::ForcedFailover(_)))
            && !matches!(loss, DataLoss::Possible { .. })
        {
            loss = DataLoss::Possible { estimate: None };
        }
        let databases =
            own.iter().flat_map(|one| lost(one).iter().map(|name| (one.availability_group, name)));
        match BTreeSet::from_iter(databases).len() {
            0 => DataRisk::OfFailover(loss),
            count => DataRisk::Databases(count),
        }
    }
}

/// Returns the databases that are missing after the failover which ends a downtime.
pub fn unjoined_databases<'a>(estate: &'a Estate, downtime: &AvailabilityGroupDowntime) -> &'a [String] {
    let replica = downtime.required_failover.and_then(|failover| failover.replica);
    replica.map_or(&[], |one| &estate.replicas[one].missing_databases)
}

fn single_faults(downtime: &AvailabilityGroupDowntime) -> impl Iterator<Item = &Action> {
    downtime.fault_sequences.iter().filter(|one| one.faults.len() == 1).map(|one| &one.faults[0])
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn only_a_failure_that_is_known_to_pass_recovers_automatically() {
        for (survives, harm, expected) in [
            (Survives::Yes, None, RecoveryMode::Automatic),
            (Survives::Yes, Some(Harm::Outage), RecoveryMode::Automatic),
            (Survives::Unknown, Some(Harm::Outage), RecoveryMode::Unknown),
            (Survives::No, Some(Harm::Outage), RecoveryMode::NotWorking),
            (Survives::Wrong, Some(Harm::WrongConfiguration), RecoveryMode::NotWorking),
            (Survives::No, Some(Harm::UntilRetry), RecoveryMode::AtRetry),
            (Survives::No, Some(Harm::Offline), RecoveryMode::Manual(KeyStep::Other)),
        ] {
            assert_eq!(recovery_of_component(survives, harm), expected, "{survives:?}, {harm:?}");
        }
    }
}
