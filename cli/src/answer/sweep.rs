//! The answer of `sweep`: which single faults hurt most, and which promises are broken.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::Action;
use callboard_sim::promise;

use callboard_validator::written;

use super::actions::{phrase, sequence};
use super::wording::{self, role};
use crate::analysis::sweep::SweepResult;
use crate::output::answer::{AnswerV1, TableV1};
use crate::output::sweep::SweepV1;
use crate::text::phrases::{agree, argument, duration, list};
use crate::text::plural;

const MOST_ROWS: usize = 12;

/// What a fault does to some roles, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cost {
    Wrong,
    Offline,
    Outage(Reverse<Millis>),
}

/// The worst that one fault does.
struct Hit<'a> {
    fault: &'a Action,
    alike: usize,
    cost: Cost,
    roles: BTreeSet<GroupId>,
    /// The one service that is hit, where the database of its role goes on.
    only: Option<ResourceId>,
}

pub(crate) fn of(swept: &SweepResult, result: &SweepV1) -> AnswerV1 {
    let estate = &swept.vocabulary.estate;
    let hits = hits(swept);
    let mut answer = AnswerV1::new(headline(swept, &hits));
    if let count @ 1.. = count(&hits, Cost::Wrong) {
        answer
            .sentences
            .push(format!("After {} SSIS is online with the wrong configuration.", plural(count, "fault")));
    }
    if !result.complete {
        answer.sentences[0].insert_str(0, "INCOMPLETE: so far, ");
        answer.sentences.push(format!("Not tried: {}.", result.not_visited.join("; ")));
        if !swept.found.coupled.is_empty() {
            let roles = list(swept.found.coupled.iter().map(|one| role(estate, *one)), "and");
            answer.sentences.push(format!("The roles {roles} depend on each other, and their random outcomes have too many combinations."));
        }
        answer.to_do.push("To try everything, raise --max-states, or narrow the question with --only, --typical or --mode settled.".to_owned());
    }
    add_promises(&mut answer, swept, result);
    if let Some(names) = &result.assumptions_that_matter {
        answer.sentences.push(match names.is_empty() {
            true => "No other value of an assumption changes whether a promise is kept.".to_owned(),
            false => {
                format!("Whether a promise is kept depends on what is assumed for {}.", names.join(", "))
            }
        });
    }
    answer.table = TableV1::of(&["IF", "ROLES", "RESULT"], rows(swept, &hits), MOST_ROWS);
    if let Some(worst) = hits.first().filter(|hit| !matches!(hit.cost, Cost::Outage(_))) {
        answer.to_do.push(format!(
            "Start with the first row: callboard what-if {} {}",
            argument(&swept.path),
            written::words(estate, worst.fault)
                .into_iter()
                .map(|(key, value)| argument(&if ["do", "target"].contains(&key) {
                    value
                } else {
                    format!("{key}={value}")
                }))
                .collect::<Vec<_>>()
                .join(" ")
        ));
    }
    answer.assumed = swept.found.knobs.iter().map(|one| wording::assumption(estate, one)).collect();
    answer.basis = wording::simulated_from(&swept.path);
    answer
}

fn hits(swept: &SweepResult) -> Vec<Hit<'_>> {
    let estate = &swept.vocabulary.estate;

    let mut by_fault: BTreeMap<(u16, Cost), Hit<'_>> = BTreeMap::new();
    let any_outage = Cost::Outage(Reverse(Millis::ZERO));
    for point in swept.found.weak_points.iter().filter(|point| impact::is_used(estate, point.resource)) {
        let wrong = point.wrong.map(|_| Cost::Wrong);
        for cost in
            wrong.into_iter().chain([point.outage.map_or(Cost::Offline, |time| Cost::Outage(Reverse(time)))])
        {
            let kind = if matches!(cost, Cost::Outage(_)) { any_outage } else { cost };
            let fault = &swept.vocabulary.script[usize::from(point.fault)].action;
            let hit = by_fault.entry((point.fault, kind)).or_insert(Hit {
                fault,
                alike: point.alike,
                cost,
                roles: BTreeSet::new(),
                only: Some(point.resource).filter(|one| is_beside_a_database(estate, *one)),
            });
            hit.cost = hit.cost.min(cost);
            hit.only = hit.only.filter(|one| *one == point.resource);
            hit.roles.insert(estate.resources[point.resource].group);
        }
    }
    let mut hits: Vec<Hit<'_>> = by_fault.into_values().collect();
    // A cluster is there to survive the loss of a node: where it doesn't, that matters more than a damaged disk.
    hits.sort_by_key(|hit| {
        (hit.cost, !matches!(hit.fault, Action::NodePowerOff(_)), Reverse(hit.roles.len()))
    });
    hits
}

fn is_beside_a_database(estate: &Estate, service: ResourceId) -> bool {
    let services = impact::services(estate, estate.resources[service].group);
    services.iter().any(|other| *other != service && estate.resources[*other].is_database())
}

fn count(hits: &[Hit<'_>], cost: Cost) -> usize {
    hits.iter().filter(|hit| hit.cost == cost).map(|hit| hit.alike).sum()
}

fn headline(swept: &SweepResult, hits: &[Hit<'_>]) -> String {
    let faults = plural(swept.vocabulary.script.len() + swept.idle_paths, "single fault");
    let offline = count(hits, Cost::Offline);
    let longest = hits.iter().find_map(|hit| match hit.cost {
        Cost::Outage(Reverse(time)) => Some(duration(time)),
        _ => None,
    });
    match (offline, longest) {
        (0, None) => format!("0 of {faults} would interrupt a role."),
        (0, Some(longest)) => {
            format!("0 of {faults} would leave a role offline. The longest outage is {longest}.")
        }
        (_, None) => format!("{offline} of {faults} would leave a role offline."),
        (_, Some(longest)) => format!(
            "{offline} of {faults} would leave a role offline. Other outages end by themselves within {longest}."
        ),
    }
}

/// Nobody expects an outage from a short interruption of a node that runs none of the roles: it gets a row of its own.
fn hits_a_bystander(estate: &Estate, hit: &Hit<'_>) -> bool {
    matches!((hit.fault, hit.fault.target().0), (Action::Interruption { .. }, Object::Node(node)) if hit.roles.iter().all(|role| estate.groups[*role].owner_node != node))
}

/// Faults with the same result share a row.
fn rows<'a>(swept: &SweepResult, hits: &'a [Hit<'_>]) -> Vec<Vec<String>> {
    let estate = &swept.vocabulary.estate;
    let mut faults: BTreeMap<_, usize> = BTreeMap::new();
    for hit in hits {
        *faults.entry((hit.cost, &hit.roles, hit.only, hits_a_bystander(estate, hit))).or_default() +=
            hit.alike;
    }
    let all_roles = estate.groups.ids().filter(|group| !impact::services(estate, *group).is_empty()).count();
    let row = |hit: &'a Hit<'_>| {
        let &Hit { fault, cost, ref roles, only, .. } = hit;
        let others = match faults.remove(&(cost, roles, only, hits_a_bystander(estate, hit)))? - 1 {
            0 => String::new(),
            more => format!(", or {}", plural(more, "other fault")),
        };
        let roles = match roles.len() {
            count @ 3.. if count == all_roles => format!("all {count}"),
            _ => list(roles.iter().map(|one| role(estate, *one)), "and"),
        };
        let roles = only
            .map_or_else(|| roles.clone(), |one| format!("{} in {roles}", wording::resource(estate, one)));
        let result = match cost {
            Cost::Wrong => "online, wrong configuration".to_owned(),
            Cost::Offline => "offline until repaired".to_owned(),
            Cost::Outage(Reverse(time)) if hit.roles.len() > 1 => {
                format!("offline for up to {}", duration(time))
            }
            Cost::Outage(Reverse(time)) => format!("offline for {}", duration(time)),
        };
        Some(vec![phrase(estate, fault) + &others, roles, result])
    };
    hits.iter().filter_map(row).collect()
}

fn add_promises(answer: &mut AnswerV1, swept: &SweepResult, result: &SweepV1) {
    let estate = &swept.vocabulary.estate;
    let count = |held| result.promises.iter().filter(|promise| promise.held == held).count();
    let all = plural(result.promises.len(), "promise");
    let open = match count(None) {
        0 => String::new(),
        open => format!("; {open} could not be fully tested"),
    };
    answer.sentences.push(match count(Some(false)) {
        0 if result.promises.is_empty() => {
            return answer
                .to_do
                .push("To test recovery times and double faults, add [[promise]] to the estate.".to_owned());
        }
        0 => format!(
            "{} of {all} in the file kept{open}; each covers only the faults that it names.",
            count(Some(true))
        ),
        broken => format!("{broken} of {all} {} broken{open}:", agree(broken, "is", "are")),
    });
    for (broken, example) in swept.found.broken.iter().zip(&swept.examples) {
        let stated = &estate.promises[broken.breach.promise];
        let when =
            match promise::holds(estate, &swept.found.starts[usize::from(broken.path.start)].world, stated) {
                true => format!(
                    "not if {}",
                    sequence(
                        estate,
                        &example.scenario.script.iter().map(|step| &step.action).collect::<Vec<_>>()
                    )
                ),
                false => "not even without a fault".to_owned(),
            };
        answer.sentences.push(format!("- {}: {when}.", wording::promise(estate, stated)));
    }
}
