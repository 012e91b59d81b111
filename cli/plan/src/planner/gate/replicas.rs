//! Checks what the steps mean for availability groups: for their data, their clients and their recovery.

use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::decisions::availability::{AvailabilityGroupView, catalog};
use callboard_sim::impact::SideEffect;
use callboard_validator::change::{
    GroupOperation, GroupTask, Key, LiveCluster, Refusal, ReplicaOperation, Setting,
};
use callboard_validator::words::names::same_name;

use super::SafetyGate;
use super::reasons::{GroupWarning, HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning};
use crate::planner::changed::States;
use crate::planner::differences::Differences;
use crate::planner::differences::replicas::{availability_group_name, availability_groups};
use crate::planner::protection::Protection;
use crate::planner::rehearsal::side_effects::StepSideEffect;
use crate::planner::seeding::{endpoint_port, endpoint_url};
use crate::planner::step::{PlanStep, SettingChange};

fn has_automatic_failover_partner(group: AvailabilityGroupView<'_>) -> bool {
    group.secondaries().any(|replica| group.is_automatic_failover_partner(replica))
}

fn primary_name(group: AvailabilityGroupView<'_>) -> String {
    group.estate.replicas[group.primary()].server_name.clone()
}

/// Returns whether a group is basic, and one of the steps gives it a replica.
pub(super) fn awaits_basic_secondary(group: &str, steps: &[PlanStep]) -> bool {
    steps.iter().flat_map(|step| &step.changes).any(|change| {
        let Setting::ReplicaTaskDone(task) = &change.setting else { return false };
        matches!(task.operation, ReplicaOperation::Add(_))
            && same_name(&task.availability_group, group)
            && change.cluster_after.is_basic_group(group)
    })
}

impl SafetyGate {
    /// Checks the groups. `end` is the cluster after the plan, if all its steps can be done.
    pub(super) fn check_replicas(
        &mut self,
        differences: &Differences,
        steps: &[PlanStep],
        end: Option<&LiveCluster>,
    ) {
        let Differences { current, desired, groups, .. } = differences;
        let is_unread = |name| current.resource(name).is_ok() && current.availability_group(name).is_none();
        let replicas = availability_groups(desired).map(availability_group_name).any(is_unread);
        for setting in
            replicas.then(|| Setting::from_key("", Key::Replicas)).into_iter().chain(groups.unread.clone())
        {
            if self.settings_with_unknown_value.iter().all(|known| known.identity() != setting.identity()) {
                self.settings_with_unknown_value.push(setting);
            }
        }
        self.hard_blockers.extend(groups.obstacles.iter().cloned().map(HardPlanBlocker::NoStatement));
        let states = States::after(steps);
        availability_groups(current)
            .for_each(|group| self.check_group_meanwhile(current, group, steps, &states));
        availability_groups(desired).for_each(|group| self.check_edition(differences, group));
        for (number, step) in (1..).zip(steps) {
            for change in &step.changes {
                self.check_endpoint(desired, change);
                self.check_backup_priority(change);
                self.check_copies_can_be_made(step, change);
                if let (Setting::GroupTaskDone(task), Some(end)) = (&change.setting, end) {
                    self.check_group_task(number, task, change, end);
                }
            }
        }
        for group in end.into_iter().flat_map(availability_groups) {
            self.check_protection(current.availability_group(availability_group_name(group)), group);
        }
    }

    pub(super) fn check_side_effects(&mut self, all: &[StepSideEffect]) {
        for one in all {
            match (&one.effect, one.until) {
                (SideEffect::NotWorking(_), _) => {
                    self.overridable_blockers.push(OverridableBlocker::NotWorking(one.clone()));
                }
                // `check_held_logs` takes all groups of an instance together.
                (SideEffect::LogHeld(_), _) => {}
                (effect, Some(_)) if !effect.matters_briefly() => {}
                _ => self.warnings.push(PlanWarning::SideEffect(one.clone())),
            }
        }
    }

    pub(super) fn warn_of(&mut self, group: &str, warning: GroupWarning) {
        self.warnings.push(PlanWarning::Group { group: group.to_owned(), warning });
    }

    fn check_group_meanwhile(
        &mut self,
        start: &LiveCluster,
        group: AvailabilityGroupView<'_>,
        steps: &[PlanStep],
        states: &States<'_>,
    ) {
        let name = availability_group_name(group);
        let updates = steps.iter().any(|step| matches!(step.last_change().setting, Setting::Update(_)));
        if updates && catalog::task_before_sql_update(group.group).is_some() {
            self.warnings.push(PlanWarning::SsisdbInAvailabilityGroup(name.to_owned()));
        }
        let role = start.description().role_of(name);
        let mut changes = steps.iter().flat_map(|step| &step.changes);
        if let Some(distributed) = start.description().text_value(name, Key::DistributedGroup)
            && changes.any(|one| matches!(one.setting, Setting::Node(_)) || one.role() == Some(role))
        {
            for link in group.group.links.iter().filter(|link| link.is_at_fault()) {
                self.uncertainties.push(PlanUncertainty::BrokenLink {
                    group: name.to_owned(),
                    partner: link.partner.clone(),
                });
            }
            let (group, distributed) = (name.to_owned(), distributed.to_owned());
            self.uncertainties.push(PlanUncertainty::DistributedGroup { group, distributed });
        }
        let alone = states.span(name, |then| then.is_some_and(|then| then.secondaries().next().is_none()));
        if let Some((first, last)) = alone
            && group.secondaries().next().is_some()
            && steps.get(last + 1).is_some_and(|next| next.cluster_after().availability_group(name).is_some())
        {
            self.warn_of(name, GroupWarning::NoSecondary { step: first + 1, until: last + 2 });
        }
        let manual = states.span(name, |then| !then.is_some_and(has_automatic_failover_partner));
        // If the group ends without an automatic partner, the check of the final state warns instead.
        if let Some((first, last)) = manual
            && has_automatic_failover_partner(group)
            && last + 1 < steps.len()
        {
            let (step, until) = (first + 1, last + 2);
            self.warnings.push(PlanWarning::NoAutomaticFailover { step, until, group: name.to_owned() });
        }
    }

    /// Checks the new replicas of a group that is not basic. An estate shows the edition of an instance only by
    /// its basic groups (`ag:AG-120`).
    fn check_edition(&mut self, differences: &Differences, group: AvailabilityGroupView<'_>) {
        let Differences { current, desired, .. } = differences;
        let name = availability_group_name(group);
        if desired.is_basic_group(name) || current.is_basic_group(name) {
            return;
        }
        let servers = group.group.replicas.iter().map(|id| &group.estate.replicas[*id].server_name);
        for replica in servers.filter(|server| current.find_replica(name, server).is_err()) {
            let basic = current.basic_group_of_standard_edition(replica).or_else(|| {
                let is_unused = current.groups_on(replica).next().is_none();
                desired.groups_on(replica).find(|other| is_unused && desired.is_basic_group(other))
            });
            if let Some(basic_group) = basic {
                self.overridable_blockers.push(OverridableBlocker::StandardEdition {
                    group: name.to_owned(),
                    replica: replica.clone(),
                    basic_group: basic_group.to_owned(),
                });
                return;
            }
        }
    }

    fn check_backup_priority(&mut self, change: &SettingChange) {
        if let Setting::ReplicaTaskDone(task) = &change.setting
            && matches!(task.operation, ReplicaOperation::SetEstateKey { key: Key::BackupPriority, .. })
            && change.cluster_after.is_basic_group(&task.availability_group)
        {
            self.warn_of(&task.availability_group, GroupWarning::BasicBackupPriority(task.replica.clone()));
        }
    }

    /// Checks a new ENDPOINT_URL. SQL Server takes any, and uses it only when the replicas connect again.
    fn check_endpoint(&mut self, desired: &LiveCluster, change: &SettingChange) {
        let Setting::ReplicaTaskDone(task) = &change.setting else { return };
        let (group, replica) = (&task.availability_group, &task.replica);
        let old_url = match &task.operation {
            ReplicaOperation::SetEstateKey { key: Key::EndpointUrl, from, .. } => Some(from),
            ReplicaOperation::Add(_) => None,
            _ => return,
        };
        let url = endpoint_url(&change.cluster_after, group, replica);
        if let Some(from) = old_url {
            match from.as_str() {
                // The undo needs the old URL, which has no default.
                None => self.settings_with_unknown_value.push(change.setting.clone()),
                Some(old) => self.overridable_blockers.extend(
                    (endpoint_port(&url).filter(|port| Some(*port) != endpoint_port(old)))
                        .map(|port| OverridableBlocker::EndpointNotMoved { replica: replica.clone(), port }),
                ),
            }
        }
        let names = desired.availability_group(group).into_iter().flat_map(|view| {
            view.group.replicas.iter().map(move |id| &view.estate.replicas[*id].server_name)
        });
        let mut others = names.filter(|other| !same_name(other, replica));
        if let Some(other) = others.find(|other| same_name(&endpoint_url(desired, group, other), &url)) {
            self.hard_blockers.push(HardPlanBlocker::NoStatement(format!(
                "{replica} and {other} cannot both have the endpoint {url}. Correct `endpoint-url`."
            )));
        }
    }

    /// Blocks a step with statements for a secondary that does not run. The primary would accept its own.
    fn check_copies_can_be_made(&mut self, step: &PlanStep, change: &SettingChange) {
        let (group, only) = match &change.setting {
            Setting::GroupTaskDone(task) if change.copies_databases() => (&task.availability_group, None),
            Setting::ReplicaTaskDone(task) if matches!(task.operation, ReplicaOperation::Add(_)) => {
                (&task.availability_group, Some(&task.replica))
            }
            _ => return,
        };
        let Some(view) = change.cluster_after.availability_group(group) else { return };
        let before = &change.cluster_before;
        let had = before.description().text_values(group, Key::Databases);
        for secondary in view.secondaries().map(|id| &view.estate.replicas[id].server_name) {
            let is_new = only.is_some_and(|only| same_name(only, secondary));
            let mut copied =
                view.group.databases.iter().flatten().filter(|name| is_new || !had.contains(name));
            // No copy can be seeded or restored over a database.
            let is_there = |name: &&String| before.servers_with_own_copy(name).contains(&secondary.as_str());
            let Some(name) = copied.find(is_there) else { continue };

            let is_only_copy =
                !is_new && before.servers_with_own_copy(name).iter().all(|server| server == secondary);
            let first = if is_only_copy {
                format!("restore it on {} unless it is there, ", primary_name(view))
            } else {
                String::new()
            };
            let place = if is_only_copy { format!("on {secondary}") } else { "there".to_owned() };
            let why = Refusal(format!(
                "{secondary} already has a database {name}; {first}drop or rename it {place}, and import again"
            ));
            self.hard_blockers.push(HardPlanBlocker::StepRefused { title: step.title.clone(), why });
        }

        let down = view
            .secondaries()
            .filter(|id| !view.is_replica_up(*id))
            .map(|id| &view.estate.replicas[id].server_name);
        self.hard_blockers.extend(down.filter(|name| only.is_none_or(|only| same_name(only, name))).map(
            |name| {
                let why = Refusal(format!("{name} does not run, so it cannot get its copy"));
                HardPlanBlocker::StepRefused { title: step.title.clone(), why }
            },
        ));
    }

    fn check_group_task(&mut self, step: usize, task: &GroupTask, change: &SettingChange, end: &LiveCluster) {
        let group = &task.availability_group;
        let Some(before) = change.cluster_before.availability_group(group) else { return };
        let unprotected = |databases: Vec<String>| {
            let is_in_a_group = |name: &String| {
                end.estate().availability_groups.iter().flat_map(|one| one.databases.iter().flatten()).any(
                    |one| {
                        same_name(one, name)
                            && change.cluster_after.estate().availability_groups.iter().all(|then| {
                                !then.databases.iter().flatten().any(|known| same_name(known, name))
                            })
                    },
                )
            };
            (databases.is_empty() || !databases.iter().all(is_in_a_group))
                .then(|| GroupWarning::DatabasesLeave { databases, server: primary_name(before) })
        };
        let warning = match task.operation.clone() {
            GroupOperation::AddDatabase(database) if !Protection::of(before).lossless.is_empty() => {
                let blocks_commits = before.group.required_synchronized_secondaries > 0;
                Some(GroupWarning::Seeding { step, database, blocks_commits })
            }
            GroupOperation::RemoveDatabase(database) => unprotected(vec![database]),
            GroupOperation::Drop(spec) => unprotected(spec.databases.unwrap_or_default()),
            GroupOperation::SetPort { listener, from: Some(from), to: Some(to) } => {
                Some(GroupWarning::OtherPort { listener, from, to })
            }
            GroupOperation::RemoveListener(old) => {
                // A name that another group takes over no longer leads to this one.
                let is_replaced = end.availability_group(group).is_none();
                let same = availability_groups(end)
                    .map(availability_group_name)
                    .filter(|one| is_replaced || same_name(one, group));
                let all = same.flat_map(|one| end.listeners(one));
                match all.map(|one| one.spec).find(|new| same_name(&new.name, &old.name)) {
                    None => Some(GroupWarning::ListenerGone(old.name)),
                    Some(new) if new.port != old.port => {
                        Some(GroupWarning::OtherPort { listener: old.name, from: old.port, to: new.port })
                    }
                    Some(_) => Some(GroupWarning::ListenerMadeAnew(old.name)),
                }
            }
            _ => None,
        };
        warning.into_iter().for_each(|warning| self.warn_of(group, warning));
    }

    /// Compares what a failure costs a group afterwards with what it costs today.
    fn check_protection(
        &mut self,
        before: Option<AvailabilityGroupView<'_>>,
        after: AvailabilityGroupView<'_>,
    ) {
        let (group, old, new) =
            (availability_group_name(after), before.map(Protection::of), Protection::of(after));
        let unfit = |view: AvailabilityGroupView<'_>| -> Vec<(String, Unfitness)> {
            let all = view.group.replicas.iter();
            all.filter_map(|id| Some((view.estate.replicas[*id].server_name.clone(), view.unfitness(*id)?)))
                .collect()
        };
        let unfit_today = before.map_or_default(unfit);
        for (replica, why) in &unfit(after) {
            if unfit_today.iter().all(|(known, _)| !same_name(known, replica)) {
                let (group, replica, why) = (group.to_owned(), replica.clone(), why.clone());
                self.overridable_blockers.push(OverridableBlocker::ReplicaCannotTakeOver {
                    group,
                    replica,
                    why,
                });
            }
        }
        let Some(old) = old else { return };
        let loses = |list: fn(&Protection) -> &Vec<String>| !list(&old).is_empty() && list(&new).is_empty();
        let warnings = [
            loses(|one| &one.lossless).then_some(GroupWarning::NoLosslessFailover),
            loses(|one| &one.remote).then(|| GroupWarning::NoRemoteReplica(primary_name(after))),
            (old.is_lossless_remotely()
                && !new.is_lossless_remotely()
                && !new.remote.is_empty()
                && !new.lossless.is_empty())
            .then(|| GroupWarning::RemoteDataLoss(new.remote.clone())),
            (!old.is_lossless_remotely() && new.is_lossless_remotely())
                .then(|| GroupWarning::RemoteCommits(new.lossless_remote().cloned().collect())),
        ];
        let suspended = new.suspended.iter().filter(|one| !old.suspended.contains(one)).cloned();
        for warning in warnings.into_iter().flatten().chain(suspended.map(GroupWarning::Suspended)) {
            self.warn_of(group, warning);
        }
    }
}
