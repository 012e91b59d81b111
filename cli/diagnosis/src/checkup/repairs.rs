//! Adds to the cures of the search the repairs of what is broken now, and the harmless part of a decision.

use std::cell::LazyCell;
use std::sync::atomic::AtomicBool;

use callboard_sim::impact::Gap;
use callboard_sim::impact::shared_objects::Gaps;
use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ReplicaId, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::server_object::Cost;
use callboard_sim::verdict::HarmKind;
use callboard_sim::verdict::diagnosis::{Defect, IncompleteReplica, Known, find_defects};
use callboard_sim::working::condition;
use callboard_validator::change::{ClusterDescription, LiveCluster, Repair, Setting, Value};

use super::{Checkup, Cure, Exam, Fix, Problem, Reach, Remedy, Symptom};

/// Returns whether a defect can have a repair that needs no other cure first, or may end with the plan for SSIS.
pub(super) fn may_be_repaired(estate: &Estate, defect: &Defect) -> bool {
    matches!(defect, Defect::PackagesUnserved(_)) || !candidate(estate, defect).is_empty()
}

/// The table of repairs. What has failed by itself has none, because somebody must find the cause.
pub(super) fn candidate(estate: &Estate, defect: &Defect) -> Vec<Fix> {
    let mut fixes = match defect {
        Defect::NodePaused(node) => vec![Fix::resume_node(estate, *node)],
        Defect::ReplicaWithoutData(replica) => for_replica(estate, *replica),
        Defect::WitnessOffline(witness) => {
            Vec::from_iter(was_taken_offline(estate, *witness).then_some(Fix::BringOnline(*witness)))
        }
        Defect::Offline(role, resources) => for_role(estate, *role, resources),
        Defect::PackagesUnserved(unserved) => Fix::of_stopped_ssis(estate, *unserved),
        Defect::NoQuorum
        | Defect::ForcedQuorum
        | Defect::NodeDown(_)
        | Defect::WrongConfiguration(..)
        | Defect::BrokenChains(_)
        | Defect::BrokenLink(..)
        | Defect::PartnerStopped(..)
        | Defect::LogFull(..)
        | Defect::LogNearlyFull(..)
        | Defect::LockedOut(..)
        | Defect::DatabaseUnusable(..)
        | Defect::ReplicaBehind(_)
        | Defect::ReplicaFarBehind(_)
        | Defect::LongRedo(_) => Vec::new(),
    };
    fixes.retain(|fix| fix.is_routine(estate));
    fixes
}

fn for_replica(estate: &Estate, replica: ReplicaId) -> Vec<Fix> {
    let Some(group) = estate.availability_group(estate.replicas[replica].availability_group) else {
        return Vec::new();
    };
    // Resuming its databases would not connect the replica.
    if estate.is_disconnected_without_reason(replica) {
        return Vec::new();
    }
    let pair = [group.initial_primary, replica];
    let of_endpoints =
        estate.resources[group.resource].flaws.iter().filter(|flaw| flaw.kind.stops_reconnect());
    let repairs = of_endpoints
        .filter_map(|flaw| Repair::of_flaw(estate, group.resource, flaw))
        .filter(|repair| pair.iter().any(|id| estate.replicas[*id].server_name == repair.place()))
        .chain(pair.into_iter().filter_map(|id| Repair::of_suspension(estate, id)));
    repairs.map(Fix::Repair).collect()
}

fn was_taken_offline(estate: &Estate, resource: ResourceId) -> bool {
    let resource = &estate.resources[resource];
    !resource.starts_failed && !resource.persistent_state && !resource.is_availability_group()
}

/// A role that is offline as a whole may be retired, and its address in use elsewhere.
fn for_role(estate: &Estate, role: GroupId, offline: &[ResourceId]) -> Vec<Fix> {
    let group = &estate.groups[role];
    let members = || group.resources.iter().map(|id| &estate.resources[*id]);
    let in_use = group.resources.iter().copied().filter(|id| !estate.resources[*id].is_leftover);
    let mut failed = in_use.clone().filter(|id| estate.resources[*id].starts_failed).peekable();
    let is_explained = if failed.peek().is_some() {
        let owner = group.owner_node;
        failed.all(|id| {
            estate.resources[id].start_blocker(owner).is_some()
                || Fix::of_service(estate, id, owner).is_some()
        })
    } else {
        members().any(|one| one.starts_online) && offline.iter().all(|id| was_taken_offline(estate, *id))
    };
    let is_due = |id: &ResourceId| {
        let resource = &estate.resources[*id];
        let is_wanted = resource.persistent_state
            || resource.starts_failed
            || resource.dependents.iter().any(|one| offline.contains(one))
            || resource.kind == ResourceKind::SqlServerAgent
                && resource.depends_on.providers().any(|one| offline.contains(&one));
        !resource.starts_online && (offline.contains(id) || is_wanted && !estate.is_alternative(*id))
    };
    in_use.filter(|id| is_explained && is_due(id)).map(Fix::BringOnline).collect()
}

/// Returns whether a plan could bring a resource online where it is, and with the right configuration.
fn can_start(cluster: &LiveCluster, name: &str) -> bool {
    let state = Setting::State(name.to_owned());
    let mut started = cluster.clone();
    let is_accepted = started.write(&state, &Value::ONLINE).is_ok();
    started.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
    let role = cluster.description().role_of(name);
    let is_misconfigured = started.role(role).is_ok_and(|role| {
        let defects = condition(started.estate(), started.simulation().world(), role).into_defects();
        defects.iter().any(|one| matches!(one, Defect::WrongConfiguration(id, _) if started.resource(name).is_ok_and(|own| own == *id)))
    });

    is_accepted
        && !is_misconfigured
        && cluster.is_known(&Setting::Dependencies(name.to_owned()))
        && started.read(&state) == Value::ONLINE
        && started.owner(role) == cluster.owner(role)
}

/// Returns the description after the repair of a defect; `None` if that would not be enough, or is a decision.
fn repaired(
    estate: &Estate,
    cured: &LiveCluster,
    from: &ClusterDescription,
    defect: &Defect,
) -> Option<ClusterDescription> {
    let edits = candidate(estate, defect);
    let is_barred =
        |edit: &Fix| matches!(edit, Fix::BringOnline(id) if !can_start(cured, &estate.resources[*id].name));
    if edits.is_empty() || edits.iter().any(is_barred) {
        return None;
    }
    let next = edits.iter().try_fold(from.clone(), |next, edit| next.with_fix(estate, edit))?;
    defect.replica().is_none_or(|id| !next.gets_no_data(estate, id)).then_some(next)
}

/// Returns whether the repair of a defect works by itself. It is simulated after the cures of all other problems.
fn reach_of(estate: &Estate, stated: &ClusterDescription, edits: &[Fix]) -> Reach {
    let uncured = LazyCell::new(|| LiveCluster::new(stated.clone(), ClusterDescription::default()));
    let starts = |id: &ResourceId| {
        uncured.as_ref().is_ok_and(|cluster| can_start(cluster, &estate.resources[*id].name))
    };

    let needs_cures = edits.iter().any(|edit| matches!(edit, Fix::BringOnline(id) if !starts(id)));
    if needs_cures { Reach::Together } else { Reach::Alone }
}

fn is_same_fault(one: &Defect, other: &Defect) -> bool {
    match (one, other) {
        (Defect::Offline(a, _), Defect::Offline(b, _)) => a == b,
        (Defect::WrongConfiguration(a, _), Defect::WrongConfiguration(b, _)) => a == b,
        (Defect::PackagesUnserved(a), Defect::PackagesUnserved(b)) => a.node == b.node,
        (Defect::BrokenChains(_), Defect::BrokenChains(_)) => true,
        _ => one == other,
    }
}

fn planned(edits: Vec<Fix>, reach: Reach) -> Remedy {
    Remedy::Change(Cure { edits, outage: None, is_in_doubt: false, reach })
}

impl Checkup {
    /// Lists the defects as problems. With the `stated` description, it repairs those that it can.
    pub(super) fn add_defects(
        &mut self,
        stated: Option<&ClusterDescription>,
        is_quick: bool,
        stop: &AtomicBool,
    ) {
        let defects = self.exam.diagnosis.defects.clone();
        let can_repair = !defects.is_empty() && !defects.contains(&Defect::NoQuorum);
        let left = stated.filter(|_| can_repair).and_then(|stated| self.repair(stated, is_quick, stop));
        for defect in defects {
            let is_gone =
                left.as_ref().is_some_and(|left| !left.iter().any(|one| is_same_fault(one, &defect)));
            let edits = if is_gone { self.edits_against(&defect) } else { Vec::new() };
            let reach = stated
                .filter(|_| !edits.is_empty())
                .map(|stated| reach_of(&self.exam.estate, stated, &edits));
            let remedy = reach.map_or(Remedy::Untried, |reach| planned(edits, reach));
            self.problems.push(Problem::new(&self.exam.estate, vec![Symptom::Defect(defect)], remedy));
        }
    }

    /// Adds the repairs to the fixed estate, and returns the defects that are left. Those of one kind are examined
    /// together.
    fn repair(
        &mut self,
        stated: &ClusterDescription,
        is_quick: bool,
        stop: &AtomicBool,
    ) -> Option<Vec<Defect>> {
        let cured =
            LiveCluster::new(self.fixed.as_ref().unwrap_or(stated).clone(), ClusterDescription::default())
                .ok()?;
        let mut left = find_defects(cured.estate());
        let mut due = self.exam.diagnosis.defects.clone();
        due.retain(|defect| left.iter().any(|one| is_same_fault(one, defect)));
        for kind in due.chunk_by(|one, next| std::mem::discriminant(one) == std::mem::discriminant(next)) {
            let current = self.fixed.as_ref().unwrap_or(stated);
            let mut next: Option<ClusterDescription> = None;
            for defect in kind {
                next = repaired(&self.exam.estate, &cured, next.as_ref().unwrap_or(current), defect).or(next);
            }
            let Some(report) = next.as_ref().map(ClusterDescription::report) else { continue };
            let Some(estate) = report.estate else { continue };
            let exam = Exam::new(*estate, report.findings, Known { is_quick, ..Known::default() }, stop);
            if !exam.is_worse_than(&self.exam) {
                self.fixed = next;
                left = exam.diagnosis.defects.clone();
                let gone = kind.iter().filter(|defect| !left.iter().any(|one| is_same_fault(one, defect)));
                let edits = Vec::from_iter(gone.flat_map(|defect| candidate(&self.exam.estate, defect)));
                self.plan_for_effects(stated, &edits, &exam);
            }
        }
        Some(left)
    }

    /// Gives a repair to the problems without a cure that it has ended too.
    fn plan_for_effects(&mut self, stated: &ClusterDescription, edits: &[Fix], after: &Exam) {
        for problem in self.problems.iter_mut().filter(|one| !matches!(one.remedy, Remedy::Change(_))) {
            if !edits.is_empty()
                && problem.symptoms.iter().all(|one| self.exam.shows(one) && !after.shows(one))
            {
                problem.remedy = planned(edits.to_vec(), reach_of(&self.exam.estate, stated, edits));
            }
        }
    }

    /// Returns the edits that have removed a defect: its own, or else the cures for its role.
    fn edits_against(&self, defect: &Defect) -> Vec<Fix> {
        let estate = &self.exam.estate;
        let own = candidate(estate, defect);
        // Resuming one database does not let the others catch up.
        if !own.is_empty() || matches!(defect, Defect::ReplicaBehind(id) if !estate.stalls(*id).is_empty()) {
            return own;
        }
        let victim = Symptom::Defect(defect.clone()).victim(estate);
        // One wrong service name can misconfigure its own role, and keep another from failing over.
        let is_misconfigured = matches!(defect, Defect::WrongConfiguration(..));
        let related = self.problems.iter().filter(|one| {
            victim.is_none()
                || one.lead().victim(estate) == victim
                || is_misconfigured && one.symptoms.iter().any(|symptom| symptom.victim(estate) == victim)
        });
        related
            .flat_map(
                |one| if let Remedy::Change(cure) = &one.remedy { cure.edits.clone() } else { Vec::new() },
            )
            .collect()
    }

    /// Makes a problem of its own of what a replica lacks beside an object whose replacement is a decision.
    pub(super) fn plan_harmless_copies(&mut self, stated: &ClusterDescription) {
        let estate = &self.exam.estate;
        let mut split = Vec::new();
        for problem in &mut self.problems {
            let Remedy::Decision(cure) = &mut problem.remedy else { continue };
            let [Fix::Supply(replica), Fix::Replace(_)] = cure.edits[..] else { continue };
            let supply = cure.edits.remove(0);
            cure.reach = cure.reach.max(Reach::Together);
            let shared = Gaps::of(estate, replica).shared;
            let harmless = Gap::not_among(&Gap::find(estate, replica, Cost::NotWorking), &shared);
            for symptom in &mut problem.symptoms {
                if let Symptom::Incomplete(incomplete) = symptom {
                    incomplete.gaps.clone_from(&shared);
                } else if let Symptom::Harm(_, harm) = symptom
                    && harm.kind == HarmKind::NotWorking
                {
                    harm.gaps.clone_from(&shared);
                }
            }
            self.fixed = self.fixed.as_ref().unwrap_or(stated).with_fix(estate, &supply);
            let role = estate.resources[estate.replicas[replica].availability_group].group;
            let symptom = Symptom::Incomplete(IncompleteReplica { role, replica, gaps: harmless });
            split.push(Problem::new(estate, vec![symptom], planned(vec![supply], Reach::Together)));
        }
        self.problems.extend(split);
    }
}
