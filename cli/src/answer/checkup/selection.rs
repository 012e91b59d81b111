//! Words the faults that a comparison has selected, each once, and a problem as `report` words it.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::causes::{Cause, Observation, PlacedObjection, Selection, Weight};
use callboard_diagnosis::findings::role_of_finding;
use callboard_sim::impact::cause::CauseId;
use callboard_text::phrases::display_host;
use callboard_text::side_effects::describe_gaps;
use callboard_text::takeover::{describe_flaw, describe_objection_to};

use super::causes::describe_with_harm;
use super::naming::{self, Naming};
use crate::answer::phrases::wording::format_node;

/// Returns the clauses for the problems and those for the warnings, without the causes that are `told` elsewhere.
pub(crate) fn describe_selection(
    observation: &Observation,
    selection: &Selection,
    mut told: BTreeSet<CauseId>,
) -> [Vec<String>; 2] {
    let problems = describe_problems(observation, selection, &mut told);
    let estate = observation.estate();
    let mut tells_more = |ids: Vec<CauseId>| {
        let count = told.len();
        told.extend(ids);
        told.len() > count
    };
    let gaps = selection.gaps.values().flatten().filter(|gap| tells_more(vec![CauseId::from_gap(gap)]));
    let mut warnings = Vec::from_iter(gaps.map(|gap| {
        format!("{} on {}", describe_gaps(std::slice::from_ref(gap)), display_host(&gap.replica))
    }));
    let objections = selection.objections.iter().filter(|one| {
        one.weight() >= Weight::Doubt
            && one.is_fault()
            && (selection.problems.is_empty() || !one.repeats_problem())
            && tells_more(one.ids(estate))
    });
    warnings.extend(naming::fold(
        estate,
        &Vec::from_iter(objections),
        |one| Some(one.role),
        |naming, one| describe_placed(naming, one),
    ));
    let findings = selection.findings.iter().filter(|one| tells_more(one.causes().into_owned()));
    warnings.extend(naming::fold(
        estate,
        &Vec::from_iter(findings),
        |one| role_of_finding(estate, one),
        |naming, one| naming.finding(one),
    ));
    [problems, warnings]
}

fn describe_problems(
    observation: &Observation,
    selection: &Selection,
    told: &mut BTreeSet<CauseId>,
) -> Vec<String> {
    if selection.problems.is_empty() {
        return Vec::new();
    }
    let exam = &observation.checkup.exam;
    let mut causes = observation.checkup.causes().all;
    causes.retain(|one| selection.problems.contains_key(&one.id) && told.insert(one.id.clone()));
    let describe = |naming: &Naming<'_>, cause: &Cause<'_>| describe_with_harm(exam, naming, cause);
    let mut clauses = naming::fold(&exam.estate, &causes, |one| one.symptom.role(&exam.estate), describe);
    clauses.dedup();
    clauses
}

fn describe_placed(
    estate: &Naming<'_>,
    PlacedObjection { role, node, objection }: &PlacedObjection,
) -> String {
    match objection.flaw() {
        Some(flaw) => describe_flaw(estate, flaw),
        None => format!(
            "for {} on {}, {}",
            estate.object(*role),
            format_node(estate, *node),
            describe_objection_to(estate, *node, objection)
        ),
    }
}
