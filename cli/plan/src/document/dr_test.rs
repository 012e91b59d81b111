//! Words what is particular to a DR test: its title, and the roles that it leaves out.

use callboard_text::count_with_noun;
use callboard_text::phrases::singular_or_plural;
use callboard_text::takeover::describe_objection;

use super::join_with_and;
use super::reasons::plan_wide_safety_problem;
use crate::model::{WarningWeight, WeightedWarning};
use crate::planner::Plan;
use crate::planner::dr_test::{DrTest, Exclusion};

/// The most roles that a title names.
const MAX_NAMED_ROLES: usize = 3;

fn describe_destination(plan: &Plan, test: &DrTest) -> String {
    let nodes = &plan.initial_cluster.estate().cluster.nodes;
    let mut targets: Vec<&String> = test.moves.iter().map(|one| &nodes[one.target].name).collect();
    targets.sort();
    targets.dedup();
    match &test.site {
        Some(site) if targets.is_empty() => format!("site {site}"),
        Some(site) => format!("{} at site {site}", join_with_and(targets)),
        None if targets.len() == 1 || test.has_destination && !targets.is_empty() => join_with_and(targets),
        None => "another node".to_owned(),
    }
}

pub(super) fn title(plan: &Plan, test: &DrTest) -> String {
    let estate = plan.initial_cluster.estate();
    let roles = match test.moves.len() {
        0 => return "DR test".to_owned(),
        1..=MAX_NAMED_ROLES => join_with_and(test.moves.iter().map(|one| &estate.groups[one.role].name)),
        count => count_with_noun(count, "role"),
    };
    format!("DR test: fail {roles} over to {}, and back", describe_destination(plan, test))
}

/// Returns a warning for each role that is not ready, and one for each other reason to leave roles out.
pub(super) fn exclusions(plan: &Plan, test: &DrTest) -> Vec<WeightedWarning> {
    let estate = plan.initial_cluster.estate();
    let warning = |weight, roles: &[&String], why: String| {
        let verb = singular_or_plural(roles.len(), "is", "are");
        let text = format!("{} {verb} not tested: {why}.", join_with_and(roles));
        WeightedWarning {
            rule: None,
            weight,
            lasts: true,
            reason: plan_wide_safety_problem("not-tested", roles, text),
        }
    };
    let mut warnings = Vec::new();
    let (mut offline, mut there, mut bound) = (Vec::new(), Vec::new(), Vec::new());
    for (role, why) in &test.left_out {
        let role = &estate.groups[*role].name;
        match why {
            Exclusion::NotReady(node, objection) => {
                let node = &estate.cluster.nodes[*node].name;
                let why =
                    format!("{node} cannot take it over, because {}", describe_objection(estate, objection));
                warnings.push(warning(WarningWeight::Harm, &[role], why));
            }
            Exclusion::Offline => offline.push(role),
            Exclusion::AlreadyThere => there.push(role),
            Exclusion::NoTarget => bound.push(role),
            // This blocks the plan.
            Exclusion::ReplicasUnknown => {}
        }
    }
    let place = describe_destination(plan, test);
    let reasons = [
        (WarningWeight::Harm, bound, format!("not set up to run on {place}")),
        (WarningWeight::Caution, offline, "offline".to_owned()),
        (WarningWeight::Caution, there, format!("already running on {place}")),
    ];
    for (weight, roles, state) in reasons.into_iter().filter(|(_, roles, _)| !roles.is_empty()) {
        let subject = singular_or_plural(roles.len(), "it is", "they are");
        warnings.push(warning(weight, &roles, format!("{subject} {state}")));
    }
    warnings
}
