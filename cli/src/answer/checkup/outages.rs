//! Words the present outages for an answer to another question, so that no good verdict hides them.

use callboard_diagnosis::checkup::causes::failed_beside;
use callboard_diagnosis::outages::End;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_text::count_with_noun;
use callboard_text::phrases::{name_few, quoted_name};

use super::defects::{self, is_commit_blocked, name_offline_part};
use super::naming::{self, Naming};
use super::statements::BROKEN_NOW;
use super::{MAX_LISTED, join_problem};
use crate::answer::Answer;
use crate::answer::phrases::wording::{format_resources, format_role};
use crate::json::checkup::ProblemV1;
use crate::json::parts::LabelV1;

const MAX_IN_HEADLINE: usize = 2;

/// Returns the words that end line 1 of a YES, READY or GO; empty without an outage.
pub(crate) fn for_headline(estate: &Estate, outages: &[&Defect]) -> String {
    list_for_headline("however,", estate, outages)
}

/// Like [`for_headline`], for a fix plan that ends all of them.
pub(crate) fn as_cured(estate: &Estate, outages: &[&Defect]) -> String {
    list_for_headline("it ends an outage:", estate, outages)
}

fn list_for_headline(lead: &str, estate: &Estate, outages: &[&Defect]) -> String {
    if outages.is_empty() {
        return String::new();
    }
    let named = Vec::from_iter(outages.iter().take(MAX_IN_HEADLINE).map(|one| describe_briefly(estate, one)));
    let rest = match outages.len() - named.len() {
        0 => String::new(),
        count => format!(" (and {})", count_with_noun(count, "more outage")),
    };
    format!("; {lead} {}{rest}", named.join(", and "))
}

pub(crate) fn describe_briefly(estate: &Estate, outage: &Defect) -> String {
    if let Defect::Offline(role, _) = outage
        && !is_commit_blocked(estate, outage)
    {
        let resources = outage.resources_missed_by_clients(estate);
        format!("{} already offline", name_offline_part(estate, *role, &resources))
    } else if let Defect::LogFull(_, log) = outage {
        format!("the log of {} is already full", quoted_name(&log.database))
    } else if let Defect::DatabaseUnusable(primary, name) = outage {
        format!("{} on the primary", defects::state_unusable(&estate.replicas[*primary], name))
    } else if let Defect::LockedOut(_, logins) = outage {
        let names = name_few(logins.iter().map(|login| quoted_name(&login.name)).collect(), "and");
        let (noun, verb) = if logins.len() == 1 { ("login", "is") } else { ("logins", "are") };
        format!("{noun} {names} {verb} already locked out")
    } else {
        defects::summarize(&Naming::own(estate), outage)
    }
}

/// Words a defect that a run leaves as it was, or that the next primary already has.
pub(crate) fn describe_as_remaining(estate: &Estate, defect: &Defect) -> String {
    if let Defect::Offline(role, _) = defect
        && !is_commit_blocked(estate, defect)
    {
        return format!(
            "{} still offline",
            name_offline_part(estate, *role, &defect.resources_missed_by_clients(estate))
        );
    }
    let role = defect.role(estate).map_or_else(|| "SSIS".to_owned(), |role| format_role(estate, role));
    format!("{role} does not work: {}", describe_briefly(estate, defect))
}

/// Says of each outage that a simulation ends, that this rests on an assumption.
pub(crate) fn add_assumed_recoveries(
    answer: &mut Answer,
    estate: &Estate,
    outages: &[&Defect],
    end: End<'_>,
) {
    answer.state_first(MAX_LISTED, LabelV1::Assumed, describe_assumed_recoveries(estate, outages, end));
}

pub(crate) fn describe_assumed_recoveries(estate: &Estate, outages: &[&Defect], end: End<'_>) -> Vec<String> {
    let clauses = outages.iter().filter(|one| end.has_ended(estate, one)).filter_map(|outage| {
        let role = outage.role(estate)?;
        let mut resources = outage.resources_missed_by_clients(estate);
        resources.splice(..0, failed_beside(estate, role, &resources));
        resources.retain(|one| end.serves(&estate.resources[*one].name) == Some(true));

        let names = if resources.is_empty() {
            format!("role {}", format_role(estate, role))
        } else {
            format_resources(estate, &resources)
        };
        Some(format!(
            "the recovery of {names} is assumed: the simulation ends the outage, but its cause may remain"
        ))
    });
    clauses.collect()
}

/// Words defects with their causes, as `report` does. This needs no checkup, so it serves clusters of any size.
pub(crate) fn describe_defects(estate: &Estate, all: &[&Defect]) -> Vec<String> {
    let describe = |naming: &Naming<'_>, defect: &&Defect| {
        let mut problem = ProblemV1::default();
        defects::describe(naming, defect, &mut problem);
        join_problem(&problem)
    };
    naming::fold(estate, all, |defect| defect.role(estate), describe)
}

/// Warns of defects, in an answer that has no checkup.
pub(crate) fn add_defects<'a>(
    answer: &mut Answer,
    estate: &Estate,
    all: impl IntoIterator<Item = &'a Defect>,
) {
    let clauses = describe_defects(estate, &Vec::from_iter(all));
    answer.state_first(
        MAX_LISTED,
        LabelV1::Warning,
        clauses.iter().map(|clause| format!("{BROKEN_NOW}{clause}")),
    );
}
