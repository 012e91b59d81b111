//! How far a real cluster has come, by an export of it.

use std::collections::BTreeSet;

use callboard_validator::change::{Key, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Plan;
use super::addresses::nodes_of_network;
use super::conditions::{Condition, roles_on};
use super::differences::{resource_types, settings_of_both, tells};
use super::replicas;
use super::step::holder_of;

pub(crate) struct Difference {
    pub(crate) setting: Setting,
    pub(crate) expected: Value,
    pub(crate) found: Value,
}

/// The number of steps that are done, or what differs from the nearest point of the plan.
pub(crate) fn of(plan: &Plan, export: &LiveCluster) -> Result<usize, Vec<Difference>> {
    let points = plan.steps.iter().enumerate().flat_map(|(done, rehearsed)| {
        rehearsed.step.changes.iter().map(move |change| (done, &change.before))
    });
    // No export tells whether a service runs, or what a person has done on a node. The script reads that itself.
    let planned: Vec<&Setting> = plan
        .settings
        .iter()
        .filter(|setting| {
            !matches!(
                setting,
                Setting::Service { .. }
                    | Setting::Update(_)
                    | Setting::Instance { .. }
                    | Setting::Files { .. }
                    | Setting::FilePaths(_)
                    | Setting::Replica(_)
            )
        })
        .collect();
    let found: Vec<Value> = planned
        .iter()
        .map(|setting| match setting {
            Setting::Property(_, property)
                if !property.has_default()
                    && !export.description().is_unread(holder_of(setting).1, property.id()) =>
            {
                export.read(setting)
            }
            Setting::Folder(..) | Setting::File(..) | Setting::Rights { .. } => export.read(setting),
            _ if export.knows(setting) => export.read(setting),
            _ => Value::Unknown,
        })
        .collect();
    let compared = points.chain([(plan.steps.len(), &plan.end)]).map(|(done, point)| {
        let all = planned
            .iter()
            .zip(&found)
            .filter(|(setting, _)| is_exported(export, setting))
            .filter_map(|(setting, found)| difference(point, setting, found.clone()));
        (done, point, all.chain(replicas::drift(point, export)).collect::<Vec<_>>())
    });
    let compared: Vec<_> = compared.collect();
    let fewest = compared.iter().map(|(.., differences)| differences.len()).min();
    // Points that an export cannot tell apart by the planned settings, such as both ends of a patch plan, differ in the rest.
    let mut nearest = compared.into_iter().filter(|(.., differences)| Some(differences.len()) == fewest).map(
        |(done, point, mut differences)| {
            differences.extend(drift(plan, point, export));
            for misplaced in misplaced_roles(plan, done, point, export) {
                if differences.iter().all(|known| known.setting.identity() != misplaced.setting.identity()) {
                    differences.push(misplaced);
                }
            }
            if differences.is_empty() { Ok(done) } else { Err(differences) }
        },
    );
    let first = nearest.next().expect("a plan has an end");
    if fewest == Some(0) { first.or_else(|stale| nearest.find_map(Result::ok).ok_or(stale)) } else { first }
}

/// A node that waits for a restart, although a remaining step relies on it and none restarts it before.
pub(crate) fn blocking_restart<'a>(plan: &'a Plan, done: usize, pending: &[String]) -> Option<&'a String> {
    let mut restarted = BTreeSet::new();
    for one in &plan.steps[done..] {
        for condition in &one.conditions.before {
            if let Condition::NoPendingRestart(node) = condition
                && !restarted.contains(node)
                && pending.iter().any(|one| same_name(one, node))
            {
                return Some(node);
            }
        }
        if let Setting::Update(node) = &one.step.last().setting {
            restarted.insert(node);
        }
    }
    None
}

/// Roles that have moved to a node which a remaining step takes away. The script would stop there.
fn misplaced_roles(plan: &Plan, done: usize, point: &LiveCluster, export: &LiveCluster) -> Vec<Difference> {
    let (mut seen, mut all) = (BTreeSet::new(), Vec::new());
    for condition in plan.steps[done..].iter().flat_map(|step| &step.conditions.before) {
        let Condition::OnlyRoles { node, roles } = condition else { continue };
        if seen.insert(node) {
            let further = roles_on(export, node).into_iter();
            let further = further.filter(|role| !roles.iter().any(|known| same_name(known, role)));
            let owners = further.map(Setting::Owner).filter(|owner| tells(export, owner));
            all.extend(owners.filter_map(|owner| difference(point, &owner, export.read(&owner))));
        }
    }
    all
}

/// An export has only the files that SSIS uses, so one that it lacks may be there all the same.
fn is_exported(export: &LiveCluster, setting: &Setting) -> bool {
    match setting {
        Setting::Folder(..) => export.read(setting) != Value::None,
        Setting::File(..) | Setting::Rights { .. } => tells(export, setting),
        // A listing has only some of the keys that a person changes.
        Setting::Other { .. } => tells(export, setting) || !export.knows(setting),
        _ => true,
    }
}

fn difference(point: &LiveCluster, setting: &Setting, found: Value) -> Option<Difference> {
    let expected = point.read(setting);
    // A new disk has any free letter while its files are copied.
    let is_open = setting.key() == Some(Key::Volumes) && expected.means(&Value::None);
    (!is_open && !expected.means(&found)).then(|| Difference { setting: setting.clone(), expected, found })
}

/// What else has changed since the rehearsal, as far as both estates tell.
fn drift(plan: &Plan, point: &LiveCluster, export: &LiveCluster) -> Vec<Difference> {
    let planned: BTreeSet<String> = plan.settings.iter().map(Setting::identity).collect();
    let touched: BTreeSet<String> = plan
        .steps
        .iter()
        .flat_map(|one| &one.step.changes)
        .filter_map(|change| change.role())
        .map(str::to_lowercase)
        .collect();
    let counts = |setting: &Setting| {
        let (kind, name) = holder_of(setting);
        !planned.contains(&setting.identity())
            && !replicas::follows_from_replicas(setting, [point, export])
            && tells(point, setting)
            && tells(export, setting)
            && match setting {
                Setting::Node(_) | Setting::Role(_) | Setting::Resource(_) => true,
                // What the plan adds has defaults of Windows, and roles move every day.
                _ if [&plan.start, point, export]
                    .iter()
                    .any(|cluster| !cluster.description().has(kind, name)) =>
                {
                    false
                }
                // "All nodes" says nothing where not all are listed.
                Setting::Other { .. } if setting.key() == Some(Key::NetworkNodes) => {
                    let is_listed = |cluster: &&LiveCluster| {
                        [Key::Nodes, Key::Networks]
                            .iter()
                            .all(|all| !cluster.description().is_unread("", *all))
                    };
                    let [planned, found] =
                        [point, export].map(|cluster| Value::Set(nodes_of_network(cluster, name)));
                    [point, export].iter().all(is_listed) && !planned.means(&found)
                }
                // An import lists a type only while a resource has it.
                Setting::Other { .. } if setting.key() == Some(Key::ResourceTypes) => {
                    let [planned, found] = [point, export].map(resource_types);
                    let is_used = |name: &&String| {
                        [&plan.start, export].iter().all(|one| {
                            one.estate().resources.iter().any(|its| same_name(&its.type_name, name))
                        })
                    };
                    planned
                        .keys()
                        .chain(found.keys())
                        .filter(is_used)
                        .any(|name| planned.get(name) != found.get(name))
                }
                // A share whose path was not read may be any share.
                Setting::Witness => match [point, export].map(|cluster| cluster.read(setting)) {
                    [Value::Witness(Witness::Share(one), _), Value::Witness(Witness::Share(other), _)] => {
                        one.is_some() && other.is_some()
                    }
                    _ => true,
                },
                // Few listings have it, and it has no effect on other roles.
                Setting::Property(_, property) if property.id() == Key::ResiliencyPeriod => {
                    point.role(name).is_ok_and(|id| point.estate().groups[id].virtual_machine)
                }
                Setting::Owner(role) => touched.contains(&role.to_lowercase()),
                Setting::State(_) => point.resource(name).is_ok_and(|id| !point.estate().is_alternative(id)),
                Setting::Service { .. } | Setting::Folder(..) => false,
                Setting::Other { .. } => !matches!(setting.key(), Some(Key::Shares | Key::Directory)),
                _ => true,
            }
    };
    settings_of_both(point, export)
        .iter()
        .filter(|setting| counts(setting))
        .filter_map(|setting| difference(point, setting, export.read(setting)))
        .collect()
}
