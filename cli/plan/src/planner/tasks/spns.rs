//! Gives SPNs their place among the ordered steps: right after the restart, failover or other step
//! from which their name answers under another account.

use std::collections::BTreeMap;

use callboard_sim::delegation::spn::SpnParts;
use callboard_text::phrases::join_list;
use callboard_validator::change::directory::{DirectoryOperation, DirectoryTask, SpnServer};
use callboard_validator::change::{LiveCluster, Setting};

use super::directory::directory_task;
use super::phases::{OrderTasks, repeat};
use super::{Task, order_sequentially};
use crate::planner::differences::Differences;
use crate::planner::step::PlanStep;

pub(super) fn with_timed_spns(tasks: Vec<Task>, differences: &Differences, order: OrderTasks) -> Vec<Task> {
    if differences.directory.tasks.iter().all(|work| work.spns().is_empty()) {
        return tasks;
    }
    let Some(steps) = order(tasks.clone(), differences) else { return tasks };
    let steps = &steps[differences.renames.len()..];
    let states =
        Vec::from_iter([&differences.current].into_iter().chain(steps.iter().map(PlanStep::cluster_after)));

    let accounts_ready = steps.iter().rposition(prepares_account).map_or(0, |at| at + 1);

    let mut timed: BTreeMap<usize, Vec<DirectoryTask>> = BTreeMap::new();
    let mut remaining = Vec::new();
    for step in steps {
        let Setting::DirectoryTaskDone(work) = &step.last_change().setting else {
            remaining.push(Some(repeat(step)));
            continue;
        };
        let mut work = (**work).clone();
        for (place, part) in split_by_place(&mut work, &states) {
            timed.entry(place.max(accounts_ready)).or_default().push(part);
        }
        remaining.push((!work.is_empty()).then(|| directory_task(&work)));
    }
    if timed.is_empty() {
        return tasks;
    }

    let all = (0..)
        .zip([None].into_iter().chain(remaining))
        .flat_map(|(number, task)| [task, timed.get(&number).map(|parts| joint_task(parts))]);
    order_sequentially("spns", all.flatten().collect())
}

fn prepares_account(step: &PlanStep) -> bool {
    let Setting::DirectoryTaskDone(work) = &step.last_change().setting else { return false };
    !work.is_late && matches!(work.operation, DirectoryOperation::Create(_) | DirectoryOperation::Check(_))
}

/// Takes the SPNs that must follow a certain step out of a task. Returns their tasks, each with that step's number.
fn split_by_place(work: &mut DirectoryTask, states: &[&LiveCluster]) -> Vec<(usize, DirectoryTask)> {
    let mut by_host: BTreeMap<String, BTreeMap<Option<usize>, Vec<String>>> = BTreeMap::new();
    for spn in work.spns() {
        let Some(host) = SpnParts::parse(&spn).map(|parts| parts.short_host().to_uppercase()) else {
            continue;
        };
        let servers = find_servers(work, &spn, states);
        by_host.entry(host).or_default().entry(find_place(work, &servers)).or_default().push(spn);
    }

    let mut parts = Vec::new();
    for (host, by_place) in by_host {
        let is_whole = by_place.len() == 1;
        for (place, spns) in by_place {
            let name = if is_whole { host.clone() } else { name_instance(&host, &spns[0]) };
            parts.extend(place.map(|place| (place, work.split_off(name, spns))));
        }
    }
    parts
}

/// Returns the server of an SPN in each state. One that is not SQL Server's and changes its account follows whichever
/// service of its host gets that account.
fn find_servers(work: &DirectoryTask, spn: &str, states: &[&LiveCluster]) -> Vec<Option<SpnServer>> {
    let servers = Vec::from_iter(states.iter().map(|state| state.server_of_spn(spn)));
    if servers.iter().any(Option::is_some) || !matches!(work.operation, DirectoryOperation::MoveSpns { .. }) {
        return servers;
    }
    states.iter().map(|state| state.services_of_spn(spn)).collect()
}

/// Returns the number of the step that an SPN must follow, if there is one. `servers` has the server of the SPN at the
/// start, and after each step.
fn find_place(work: &DirectoryTask, servers: &[Option<SpnServer>]) -> Option<usize> {
    let is_refused = |server: &Option<SpnServer>| {
        server.as_ref().is_some_and(|server| server.refuses_tickets_of(&work.account))
    };

    if matches!(work.operation, DirectoryOperation::Remove(_)) {
        // A port that the listener loses later is no reason to wait, but a return to the account is.
        let is_left_for_good =
            servers.last()?.as_ref().is_some_and(|end| end.count_running_as(&work.account) == 0);
        return servers.iter().position(is_refused).filter(|first| *first > 0 && is_left_for_good);
    }
    if !matches!(work.operation, DirectoryOperation::MoveSpns { .. }) && !servers.iter().any(is_refused) {
        return None;
    }

    // Logons that fail already, such as after a run that has stopped behind its failover, wait for no other step.
    let is_overdue = match (&work.operation, &servers[0]) {
        (DirectoryOperation::MoveSpns { from, .. }, Some(server)) => {
            server.refuses_tickets_of(from) && server.count_running_as(&work.account) > 0
        }
        _ => false,
    };

    let mut place = is_overdue.then_some(0);
    let mut running = 0;
    for (number, server) in servers.iter().enumerate() {
        let Some(count) = server.as_ref().map(|server| server.count_running_as(&work.account)) else {
            continue;
        };
        if count > running && number > 0 {
            place = Some(number);
        }
        running = count;
    }
    place
}

/// Names the instance of an SPN as a connection string does.
fn name_instance(host: &str, spn: &str) -> String {
    match SpnParts::parse(spn).and_then(|parts| parts.port_or_instance) {
        Some(port) if port.parse::<u16>().is_ok() => format!("{host},{port}"),
        Some(instance) => format!(r"{host}\{instance}"),
        None => format!(r"{host}\MSSQLSERVER"),
    }
}

/// Makes one task of the SPNs that follow the same step, so that no run pauses between them.
fn joint_task(parts: &[DirectoryTask]) -> Task {
    let mut task = directory_task(&parts[0]);
    if parts.len() > 1 {
        let mut hosts =
            Vec::from_iter(parts.iter().filter_map(DirectoryTask::host_of_spns).map(str::to_owned));
        hosts.sort();
        hosts.dedup();
        task.title = format!("Move the SPNs of {}", join_list(hosts, "and"));
        task.writes.extend(parts[1..].iter().flat_map(|part| directory_task(part).writes));
    }
    task
}
