//! Tells the repairs that were made since a plan was approved from other changes of the cluster.
//!
//! The rule: a repair does not make a plan stale, unless the steps were made for the fault. For example, the witness
//! was offline at approval and is Online today, so the plan may run. But if a patch plan skips the paused node N3,
//! and N3 is up today, the plan must be made again.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

use callboard_diagnosis::checkup::Fix;
use callboard_diagnosis::checkup::causes::{Observation, State, Weight, compare};
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::availability_group::ReplicaModes;
use callboard_sim::verdict::diagnosis::{Defect, find_defects};
use callboard_validator::change::{Key, LiveCluster, Repair, Setting, Value};
use callboard_validator::words::names::same_name;

use super::Plan;
use super::recheck::faults::observe;
use super::step::{SettingChange, run_until_stable};

/// The limit on calls of `try_old_value` that examine the cluster, because each examination is costly.
const MAX_TRIALS: usize = 24;

/// A setting whose value in an export of the real cluster is not the one that the plan expects.
pub struct SettingMismatch {
    pub setting: Setting,
    pub expected: Value,
    pub actual: Value,
    /// The expected and the actual modes of `replica`, if it is still there.
    pub modes: Option<[ReplicaModes; 2]>,
    /// If the mismatch is about a replica, the names of its group and its server.
    pub replica: Option<[String; 2]>,
    /// Whether `expected` is a fault, which nobody should put back.
    pub expects_fault: bool,
}

impl SettingMismatch {
    pub(super) fn new(setting: Setting, expected: Value, actual: Value) -> SettingMismatch {
        SettingMismatch { setting, expected, actual, replica: None, modes: None, expects_fault: false }
    }
}

/// What a mismatch means for the plan.
#[derive(PartialEq)]
enum Meaning {
    /// A fault was repaired, and the steps do not rely on it.
    Repair,
    /// The steps were made for a fault that has since changed, so the plan must be made again.
    ChangedFault,
    /// Any other change since the approval.
    Drift,
}

impl Meaning {
    fn of_fault(are_steps_right: bool) -> Meaning {
        if are_steps_right { Meaning::Repair } else { Meaning::ChangedFault }
    }
}

impl Plan {
    fn changes(&self) -> impl Iterator<Item = &SettingChange> {
        self.steps.iter().flat_map(|one| &one.step.changes)
    }

    /// Returns whether the plan stays right if a node that was paused or down at approval is up now. A rolling patch
    /// does not: it would skip that node, or restart it without a drain.
    pub(crate) fn may_find_up(&self, node: &str) -> bool {
        let is_about_node = |setting: &Setting| {
            matches!(setting, Setting::Node(name) if same_name(name, node))
                || setting.serviced_node().is_some_and(|name| same_name(name, node))
        };
        [Value::PAUSED, Value::DOWN].contains(&self.initial_cluster.read(&Setting::Node(node.to_owned())))
            && !self.is_patch_night()
            && !self.changed_settings.iter().any(is_about_node)
    }

    /// Returns the range of values that are as good as the one that a fix step sets, such as any higher failover
    /// threshold.
    pub(crate) fn leeway(&self, change: &SettingChange) -> Option<Leeway> {
        match (change.setting.key().filter(|_| self.is_fix)?, &change.to) {
            (Key::FailoverThreshold, Value::Number(limit)) => Some(Leeway::AtLeast(*limit)),
            (Key::Priority, _) => Some(Leeway::AtLeast(1)),
            (Key::PossibleOwners, to) => {
                Some(Leeway::MoreNames).filter(|leeway| !leeway.admits(to, &change.from))
            }
            _ => None,
        }
    }
}

/// The values that repair a fault as well as the planned one does.
#[derive(Clone, Copy)]
pub(crate) enum Leeway {
    AtLeast(i64),
    /// Any list that has the planned names.
    MoreNames,
}

impl Leeway {
    fn admits(self, planned: &Value, found: &Value) -> bool {
        match self {
            Leeway::AtLeast(least) => matches!(found, Value::Number(number) if *number >= least),
            Leeway::MoreNames => {
                planned.names().iter().all(|name| found.names().iter().any(|one| same_name(one, name)))
            }
        }
    }
}

/// Judges the differences between a plan and one export.
pub(super) struct RepairJudge<'a> {
    plan: &'a Plan,
    export: &'a LiveCluster,
    /// The changes of each planned setting, by its identity.
    changes: BTreeMap<String, Vec<&'a SettingChange>>,
    today: OnceCell<Observation>,
    /// The cached result of [`Self::gone`].
    gone: OnceCell<BTreeSet<CauseId>>,
    /// For each setting that [`Self::try_old_value`] has tested, whether its new value is a repair.
    trials: RefCell<BTreeMap<String, bool>>,
}

impl<'a> RepairJudge<'a> {
    pub(super) fn new(plan: &'a Plan, export: &'a LiveCluster) -> Self {
        let mut changes: BTreeMap<String, Vec<&SettingChange>> = BTreeMap::new();
        for change in plan.changes() {
            changes.entry(change.setting.identity()).or_default().push(change);
        }
        RepairJudge {
            plan,
            export,
            changes,
            today: OnceCell::new(),
            gone: OnceCell::new(),
            trials: RefCell::default(),
        }
    }

    /// Returns the change with which a fix plan corrects a setting. Returns `None` if the plan changes that setting
    /// only temporarily.
    fn cure_of(&self, setting: &Setting) -> Option<&'a SettingChange> {
        let changes = self.changes.get(&setting.identity())?;
        (self.plan.is_fix && changes.len() == 1).then(|| changes[0])
    }

    /// Returns the planned value if the value that was `found` fixes the same fault, and otherwise `found`.
    pub(super) fn as_planned(&self, setting: &Setting, found: Value) -> Value {
        let cure = self
            .cure_of(setting)
            .filter(|cure| self.plan.leeway(cure).is_some_and(|leeway| leeway.admits(&cure.to, &found)));
        cure.map_or(found, |cure| cure.to.clone())
    }

    /// Removes the mismatches that are harmless repairs, and returns how many it removed. `state` is the cluster that
    /// the plan expects.
    pub(super) fn drop_repairs(&self, state: &LiveCluster, mismatches: &mut Vec<SettingMismatch>) -> usize {
        let count = mismatches.len();
        mismatches.retain_mut(|mismatch| {
            let meaning = match &mismatch.replica {
                Some(names) => self.judge_modes(state, names),
                None => self.judge(mismatch),
            };
            mismatch.expects_fault = meaning == Meaning::ChangedFault;
            meaning != Meaning::Repair
        });
        count - mismatches.len()
    }

    /// Decides whether one differing setting is a repair, a changed fault or drift.
    fn judge(&self, SettingMismatch { setting, expected, actual, .. }: &SettingMismatch) -> Meaning {
        // `open_work` reads a node that the plan resumes.
        if matches!(setting, Setting::Node(node) if self.changes.contains_key(&Repair::ResumeNode { node: node.clone() }.identity()))
        {
            return Meaning::Repair;
        }
        if !self.plan.initial_cluster.read(setting).is_equivalent_to(expected) {
            return Meaning::Drift;
        }
        if let Some(cure) = self.cure_of(setting) {
            return Meaning::of_fault(cure.to.is_equivalent_to(actual));
        }

        match setting {
            Setting::Node(node) if [Value::PAUSED, Value::DOWN].contains(expected) => {
                Meaning::of_fault(*actual == Value::UP && self.plan.may_find_up(node))
            }
            _ if self.changes.contains_key(&setting.identity()) => Meaning::Drift,
            Setting::State(resource) if *actual == Value::ONLINE => self.judge_start(resource),
            Setting::Property(node, _)
                if setting.key() == Some(Key::NodeWeight) && self.has_vote_back(node, actual) =>
            {
                Meaning::Repair
            }
            Setting::Resource(name) if self.is_witness(name) => self.try_old_value(&Setting::Witness),
            Setting::Node(_) | Setting::Role(_) | Setting::Owner(_) | Setting::State(_) => Meaning::Drift,
            Setting::Resource(_) if *actual == Value::None => Meaning::Drift,
            _ => self.try_old_value(setting),
        }
    }

    /// Returns whether a node that should vote has been given its vote again.
    fn has_vote_back(&self, node: &str, weight: &Value) -> bool {
        let start = &self.plan.initial_cluster;
        *weight == Value::Number(1)
            && start.node(node).is_ok_and(|id| Fix::Vote(id).is_routine(start.estate()))
    }

    fn is_witness(&self, resource: &str) -> bool {
        [&self.plan.initial_cluster, self.export].iter().any(|cluster| matches!(cluster.read(&Setting::Witness), Value::Witness(_, name) if same_name(&name, resource)))
    }

    /// Judges a resource that was offline at approval and is Online now. That is a repair, unless the plan
    /// reconfigures its role and so lacks a restart for it.
    fn judge_start(&self, resource: &str) -> Meaning {
        let start = &self.plan.initial_cluster;
        let role = start.description().role_of(resource);
        let is_about =
            |defect: &Defect| matches!(defect, Defect::Offline(of, _) if start.role(role) == Ok(*of));
        if !self.is_witness(resource) && !find_defects(start.estate()).iter().any(is_about) {
            return Meaning::Drift;
        }

        let is_reconfigured = self
            .plan
            .changes()
            .any(|change| !matches!(change.setting, Setting::Owner(_)) && change.role() == Some(role));
        Meaning::of_fault(self.plan.is_fix || !is_reconfigured)
    }

    /// Judges a replica whose modes have changed. Making it synchronous or automatic can be a repair, but a plan that
    /// moves roles or restarts nodes was made for the old modes.
    fn judge_modes(&self, state: &LiveCluster, [group, server]: &[String; 2]) -> Meaning {
        let modes = |cluster: &LiveCluster| {
            let (view, id) = cluster.find_replica(group, server).ok()?;
            let modes = view.world.replica(id).modes;
            Some([modes.is_synchronous(), modes.is_automatic()])
        };
        let clusters = [&self.plan.initial_cluster, state, &self.plan.final_cluster, self.export];
        let [Some(first), Some(expected), Some(last), Some(actual)] = clusters.map(modes) else {
            return Meaning::Drift;
        };

        let is_repaired = |(at, kind): (usize, CauseKind)| {
            let was_fault = || {
                self.plan.is_fix && last[at] || self.gone().contains(&CauseId::new(kind).of(group).on(server))
            };
            actual[at] == expected[at] || actual[at] && !first[at] && was_fault()
        };
        if ![CauseKind::Asynchronous, CauseKind::ManualFailover].into_iter().enumerate().all(is_repaired) {
            return Meaning::Drift;
        }

        let moves_roles = |setting: &Setting| {
            matches!(setting, Setting::Owner(_) | Setting::Node(_)) || setting.serviced_node().is_some()
        };
        Meaning::of_fault(self.plan.is_fix || !self.plan.changed_settings.iter().any(moves_roles))
    }

    /// Tests whether a changed setting is a repair, by examining today's cluster with the old value put back. The new
    /// value must fix a cause that the plan's estate had, and bring no new problem.
    fn try_old_value(&self, setting: &Setting) -> Meaning {
        let mut trials = self.trials.borrow_mut();
        let may_try = trials.len() < MAX_TRIALS && !self.gone().is_empty();
        let fixes_fault = || {
            let mut cluster = self.export.clone();
            if cluster.write(setting, &self.plan.initial_cluster.read(setting)).is_err() {
                return false;
            }
            run_until_stable(&mut cluster);
            let changes =
                compare(&observe(&cluster, &cluster.snapshot(), self.export).faults, &self.today().faults);

            // A fault of a clustered instance counts for each of its nodes, and so for a new possible owner.
            let has_only_spread = |new: &CauseId| {
                let mut known = changes.iter().filter(|one| one.state == State::Same);
                matches!(setting, Setting::PossibleOwners(_))
                    && known.any(|one| one.id.clone().on("") == new.clone().on(""))
            };
            changes.iter().any(|one| one.state == State::Fixed && self.gone().contains(&one.id))
                && !changes.iter().any(|one| {
                    one.state == State::New && one.later >= Some(Weight::Problem) && !has_only_spread(&one.id)
                })
        };

        let is_repair = *trials.entry(setting.identity()).or_insert_with(|| may_try && fixes_fault());
        if is_repair { Meaning::Repair } else { Meaning::Drift }
    }

    /// Returns the causes of today's export, examining it on the first call.
    fn today(&self) -> &Observation {
        self.today.get_or_init(|| observe(self.export, self.export.description(), &self.plan.initial_cluster))
    }

    /// Returns the causes that the cluster had at approval and no longer shows.
    fn gone(&self) -> &BTreeSet<CauseId> {
        self.gone.get_or_init(|| {
            let start = &self.plan.initial_cluster;
            let then = observe(start, start.description(), self.export).faults;
            if then.shown.is_empty() {
                return BTreeSet::new();
            }
            let changes = compare(&then, &self.today().faults).into_iter();
            changes
                .filter(|one| one.state != State::Same && one.later < one.earlier)
                .map(|one| one.id)
                .collect()
        })
    }
}
