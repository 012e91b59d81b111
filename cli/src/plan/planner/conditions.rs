//! Derives the preconditions and postconditions that the script checks for each step.

use std::collections::BTreeSet;

use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use super::addresses;
use super::step::{Lifecycle, SettingChange, Step};
use super::workloads::Workloads;

/// A condition that the script checks by reading the cluster.
pub(crate) enum Condition {
    Is(Setting, Value),
    /// The node owns no roles other than these, ignoring the core role and Available Storage.
    OnlyRoles {
        node: String,
        roles: BTreeSet<String>,
    },
    NoPendingRestart(String),
    DriveLetters {
        disk: String,
        letters: Value,
    },
}

/// The conditions that the script checks before a step, before its undo, and after it.
#[derive(Default)]
pub(crate) struct StepConditions {
    pub(crate) before: Vec<Condition>,
    pub(crate) before_undo: Vec<Condition>,
    pub(crate) after: Vec<Condition>,
}

pub(super) fn for_each_step(steps: &[Step], workloads: &Workloads) -> Vec<StepConditions> {
    let mut history = EarlierSteps::default();
    let mut all: Vec<StepConditions> = steps.iter().map(|step| history.advance(step, workloads)).collect();
    // Undoing a later drain does not move roles back, so the undo of a resume must tolerate any displaced
    // role.
    let is_resume = |change: &SettingChange| (&change.from, &change.to) == (&Value::PAUSED, &Value::UP);
    for (_, conditions) in steps.iter().zip(&mut all).filter(|(step, _)| step.changes.iter().any(is_resume)) {
        for condition in &mut conditions.before_undo {
            if let Condition::OnlyRoles { roles, .. } = condition {
                roles.extend(history.displaced.iter().cloned());
            }
        }
    }
    all
}

/// The effects of earlier steps that matter for the conditions of later ones.
#[derive(Default)]
struct EarlierSteps {
    /// The roles that were moved off a drained or stopped node. Windows picks their new owner, so they may be
    /// on any node that is up.
    displaced: BTreeSet<String>,
    updated: Vec<String>,
}

impl EarlierSteps {
    fn advance(&mut self, step: &Step, workloads: &Workloads) -> StepConditions {
        let mut all = StepConditions::default();
        for change in &step.changes {
            self.add(change, &mut all);
        }
        let restored = workloads.interruptions(step.before(), step.after()).into_keys().map(Setting::State);
        all.after.extend(
            restored
                .filter(|state| step.after().read(state) == Value::ONLINE)
                .filter(|state| step.changes.iter().all(|own| own.setting.identity() != state.identity()))
                .map(|state| Condition::Is(state, Value::ONLINE)),
        );
        all
    }

    fn add(&mut self, change: &SettingChange, all: &mut StepConditions) {
        let SettingChange { setting, from, to, before, after, .. } = change;
        match setting {
            Setting::Node(node) => {
                if moves_roles_away(from, to) {
                    all.before.push(self.only_roles(before, node));
                    all.before.extend(quorum_conditions(before, Some(node)));
                    all.before.extend(self.updated.iter().cloned().map(Condition::NoPendingRestart));
                    self.displaced.extend(roles_on(before, node));
                }
                if *to == Value::PAUSED {
                    all.after.push(self.only_roles(after, node));
                }
                if moves_roles_away(to, from) {
                    all.before_undo.push(self.only_roles(after, node));
                }
                if *to == Value::UP && self.updated.contains(node) {
                    all.before.push(Condition::NoPendingRestart(node.clone()));
                }
            }
            Setting::Update(node) => {
                all.before.push(self.only_roles(before, node));
                all.before.extend(quorum_conditions(before, Some(node)));
                all.before_undo.push(self.only_roles(after, node));
                self.updated.push(node.clone());
            }
            Setting::Owner(_) if change.lifecycle == Lifecycle::Kept => {
                let target = Setting::Node(to.to_string());
                all.before.push(Condition::Is(target.clone(), before.read(&target)));
                all.before.push(Condition::NoPendingRestart(to.to_string()));
            }
            Setting::Witness => {
                all.before.extend(nodes_up(before, None));
                if let Value::Witness(_, witness) = to {
                    all.after.push(Condition::Is(Setting::State(witness.clone()), Value::ONLINE));
                }
            }
            Setting::Property(_, property) if property.of == Kind::Node => {
                all.before.extend(quorum_conditions(before, None));
            }
            Setting::Property(name, _) if setting.key() == Some(Key::Address) => {
                let companions = addresses::subnet_changes(before, after, name).into_iter();
                all.after.extend(
                    companions
                        .map(|(key, to)| Condition::Is(addresses::property(name, key), Value::Text(to))),
                );
            }
            // SQL Server Setup refuses to run while a restart is pending.
            Setting::Instance { node, .. } => {
                all.before.extend(nodes_up(before, None));
                all.before.push(Condition::NoPendingRestart(node.clone()));
                let (removal, cluster) = if *to == Value::None {
                    (&mut all.before, before)
                } else {
                    (&mut all.before_undo, after)
                };
                removal.push(self.only_roles(cluster, node));
            }
            // A node that is down would keep the old account.
            Setting::Other { .. } if setting.key() == Some(Key::SqlServiceAccount) => {
                all.before.extend(nodes_up(before, None));
            }
            Setting::Other { name, .. } if setting.key() == Some(Key::Volumes) => {
                let letters = after.description().mount_points(name);
                if !letters.is_empty() && letters.iter().all(|root| root.len() == "L:".len()) {
                    let letters = Value::Set(letters.iter().map(|letter| letter.to_uppercase()).collect());
                    all.after.push(Condition::DriveLetters { disk: name.clone(), letters });
                }
            }
            _ => {}
        }
    }

    fn only_roles(&self, cluster: &LiveCluster, node: &str) -> Condition {
        let mut roles = roles_on(cluster, node);
        if cluster.read(&Setting::Node(node.to_owned())) == Value::UP {
            roles.extend(self.displaced.iter().cloned());
        }
        // Nobody uses a role without resources, wherever it is.
        let empty = cluster.estate().groups.iter().filter(|role| !role.core && role.resources.is_empty());
        roles.extend(empty.map(|role| role.name.clone()).filter(|role| !same_name(role, AVAILABLE_STORAGE)));
        Condition::OnlyRoles { node: node.to_owned(), roles }
    }
}

/// Returns true if this change of a node's state moves its roles away.
fn moves_roles_away(from: &Value, to: &Value) -> bool {
    [Value::UP, Value::PAUSED].contains(from) && *to != Value::UP
}

/// Returns the roles that a node owns, except the core role and Available Storage.
pub(crate) fn roles_on(cluster: &LiveCluster, node: &str) -> BTreeSet<String> {
    let roles = cluster.estate().groups.iter().filter(|role| !role.core).map(|role| &role.name);
    roles
        .filter(|role| !same_name(role, AVAILABLE_STORAGE))
        .filter(|role| cluster.owner(role).is_some_and(|owner| same_name(owner, node)))
        .cloned()
        .collect()
}

fn nodes_up(cluster: &LiveCluster, except: Option<&str>) -> Vec<Condition> {
    let names = cluster.description().names(Kind::Node).into_iter();
    names
        .filter(|node| except.is_none_or(|except| !same_name(node, except)))
        .map(Setting::Node)
        .map(|node| (cluster.read(&node), node))
        .filter(|(state, _)| *state != Value::DOWN)
        .map(|(state, node)| Condition::Is(node, state))
        .collect()
}

/// Returns the conditions that the other nodes and the witness are still up, so that quorum holds during a
/// step.
fn quorum_conditions(cluster: &LiveCluster, except: Option<&str>) -> Vec<Condition> {
    let mut all = nodes_up(cluster, except);
    if let Value::Witness(_, witness) = cluster.read(&Setting::Witness)
        && cluster.read(&Setting::State(witness.clone())) == Value::ONLINE
    {
        all.push(Condition::Is(Setting::State(witness), Value::ONLINE));
    }
    all
}
