//! What any plan that stops or moves SSIS asks of other people.

use std::collections::BTreeMap;

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{LiveCluster, Setting, Value};
use callboard_validator::words::names::same_name;

use super::summary::describe_steps;
use super::{join_with_and, procedure};
use crate::planner::Plan;
use crate::planner::differences::packages::describe_sources;
use crate::planner::step::SettingChange;

fn concerns_ssis(plan: &Plan) -> bool {
    !plan.steps.is_empty()
        && [&plan.initial_cluster, &plan.final_cluster].iter().any(|one| one.description().has_ssis())
}

pub(super) fn preparations(plan: &Plan) -> Vec<String> {
    if !concerns_ssis(plan) {
        return Vec::new();
    }

    // One task for each kind of people: those who run the jobs, the domain, and the owners of the packages.
    let mut all = Vec::from_iter(running_packages(plan));
    all.extend(trusted_checkpoints(plan));
    all.extend(computer_objects(plan));
    all.extend(lost_rights(plan));
    all
}

/// Ends the follow-ups with the task of those who run the jobs and manage the packages.
pub(super) fn with_jobs(plan: &Plan, mut follow_ups: Vec<String>) -> Vec<String> {
    if !concerns_ssis(plan) {
        return follow_ups;
    }

    let mut task = Vec::from_iter(match (job_steps(plan), running_packages(plan)) {
        (Some(changes), Some(_)) => Some(format!("{changes} Then resume the SSIS jobs.")),
        (Some(changes), None) => Some(changes),
        (None, Some(_)) => Some("At the end, resume the SSIS jobs.".to_owned()),
        (None, None) => None,
    });
    task.extend(new_server_names(plan));
    if task.is_empty() {
        return follow_ups;
    }

    // An old folder is needed until the jobs run without it.
    task.extend(plan.cleanup.map(|at| follow_ups.remove(at)));
    follow_ups.push(task.join(" "));
    follow_ups
}

pub(super) fn after_rollback(plan: &Plan) -> Vec<String> {
    if !concerns_ssis(plan) {
        return Vec::new();
    }

    let restoration =
        job_steps(plan).map(|_| "After a rollback, restore any job steps that you have changed.");
    let resumption = running_packages(plan).map(|_| "After a rollback, resume the SSIS jobs.");
    let old_names = redirected_clients(plan).map(|((old, _), clients)| {
        format!("After a rollback, tell the users on {clients} to connect to SSIS as {old} again.")
    });
    restoration.into_iter().chain(resumption).map(str::to_owned).chain(old_names).collect()
}

/// Asks to check each unread checkpoint with which a step starts SSIS.
pub fn trusted_checkpoints(plan: &Plan) -> impl Iterator<Item = String> {
    let start = &plan.initial_cluster;
    let trusted = start.description().checkpoints().filter(|(resource, key, _)| {
        let checkpoint = Setting::Checkpoint { resource: (*resource).to_owned(), key: (*key).to_owned() };
        start.has_unread_checkpoint(resource, key)
            && plan.changed_settings.iter().all(|changed| changed.identity() != checkpoint.identity())
            && plan.final_cluster.read(&Setting::State((*resource).to_owned())) == Value::ONLINE
    });
    trusted.map(|(resource, ..)| {
        format!(
            "Check the ServiceConfigFile entry before and after {resource} comes online: its checkpoint was not \
             read, and reverts any edit that was made offline."
        )
    })
}

/// Whether a change stops a service that has `StopExecutingPackagesOnShutdown`.
fn stops_packages(change: &SettingChange) -> bool {
    let (before, after) = (&change.cluster_before, &change.cluster_after);
    let estate = before.estate();
    estate.services.pairs().any(|(id, service)| {
        let Some(loaded) = before.simulation().world().services[id].and_then(|running| running.loaded) else {
            return false;
        };
        let node = &estate.cluster.nodes[service.node].name;
        let goes_on = change.setting.serviced_node() != Some(node)
            && after
                .service(node, &service.name)
                .is_ok_and(|id| after.simulation().world().services[id].is_some());
        !goes_on && estate.configuration(loaded.content).stop_executing_packages_on_shutdown
    })
}

/// Names the steps that cancel running packages.
fn canceling_steps(plan: &Plan) -> Option<String> {
    let stopping = (1..).zip(&plan.steps).filter(|(_, one)| one.step.changes.iter().any(stops_packages));
    let numbers: Vec<usize> = stopping.map(|(number, _)| number).collect();
    (!numbers.is_empty()).then(|| describe_steps(&numbers))
}

fn running_packages(plan: &Plan) -> Option<String> {
    let steps = canceling_steps(plan)?;
    Some(format!(
        "First pause the SSIS jobs, and let running packages finish. SSIS stops in {steps}, which cancels them."
    ))
}

pub(super) fn describe_cancellation(plan: &Plan) -> Option<String> {
    canceling_steps(plan).map(|steps| format!("SSIS cancels its running packages when it stops in {steps}."))
}

/// Iterates over the network names, each with whether its role has SSIS.
fn network_names(cluster: &LiveCluster) -> impl Iterator<Item = (&String, bool)> {
    let estate = cluster.estate();
    estate.resources.iter().filter_map(|one| {
        let ResourceKind::NetworkName { dns_name } = &one.kind else { return None };
        Some((
            dns_name,
            estate.intended.iter().any(|ssis| estate.resources[ssis.resource].group == one.group),
        ))
    })
}

fn computer_objects(plan: &Plan) -> impl Iterator<Item = String> {
    let is_new = |name: &str| !network_names(&plan.initial_cluster).any(|(old, _)| same_name(old, name));
    network_names(&plan.final_cluster).filter(move |(name, has_ssis)| *has_ssis && is_new(name)).map(|(name, _)| {
        format!("Have the computer object {name} prestaged in Active Directory, with Full Control for the cluster's account, unless that account may create it in its OU.")
    })
}

fn lost_rights(plan: &Plan) -> Option<String> {
    let (before, after) = (plan.initial_cluster.description(), plan.final_cluster.description());
    let mut clauses = Vec::new();
    for moved in &plan.store_moves {
        let accounts = moved.accounts_left_behind(before, after);
        if !accounts.is_empty() {
            clauses.push(format!("{} does not get the rights of {}", moved.to, join_with_and(accounts)));
        }
        if moved.has_unread_rights(before) {
            clauses.push(format!("the permissions of {} are not all known", describe_sources(moved)));
        }
    }

    let mut old_folders = plan.store_moves.iter().flat_map(|moved| &moved.from);
    if old_folders.any(|old| old.volume.as_ref().is_none_or(|on| !before.is_without_packages(on, &old.path)))
    {
        clauses.push("permissions on subfolders and files are not copied".to_owned());
    }
    (!clauses.is_empty())
        .then(|| format!("Check who must keep access to the packages: {}.", clauses.join("; ")))
}

/// Iterates over each old and new name of SSIS, with the list of the clients that type it.
fn redirected_clients(plan: &Plan) -> impl Iterator<Item = ((&String, &String), String)> {
    let mut clients: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for one in &plan.redirections {
        clients.entry((&one.from, &one.to)).or_default().push(one.client.clone());
    }
    clients.into_iter().map(|(servers, names)| (servers, join_with_and(&names)))
}

fn new_server_names(plan: &Plan) -> impl Iterator<Item = String> {
    redirected_clients(plan).map(|((from, to), clients)| {
        format!("Tell the users on {clients} to connect to SSIS as {to}, and no longer as {from}.")
    })
}

/// The text of a job step can hold a password, so nothing collects it.
fn job_steps(plan: &Plan) -> Option<String> {
    let mut old = Vec::new();
    old.extend((!plan.store_moves.is_empty()).then_some("an old package folder"));
    old.extend(procedure::created_ssis_resource(plan).map(|_| "a node as their SSIS server"));
    let is_kept = |name: &str| {
        let is_clustered = !plan.final_cluster.estate().intended.is_empty();
        network_names(&plan.final_cluster)
            .any(|(new, has_ssis)| same_name(new, name) && (has_ssis || !is_clustered))
    };
    if network_names(&plan.initial_cluster).any(|(name, has_ssis)| has_ssis && !is_kept(name)) {
        old.push("the old SSIS server");
    }
    (!old.is_empty()).then(|| format!("Afterwards, change the job steps that name {}.", old.join(" or ")))
}
