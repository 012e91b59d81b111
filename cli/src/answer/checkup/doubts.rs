//! Words what a checkup cannot judge, and why.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::diagnosis::Doubt;
use callboard_sim::verdict::{MissingEvidence, SettingInfluence, UnknownSetting};

use super::name_loss;
use crate::analysis::checkup::Exam;
use crate::answer::Statement;
use crate::answer::phrases::links;
use crate::answer::phrases::origin;
use crate::answer::phrases::unknown::summarize_missing_facts;
use crate::answer::phrases::wording::{describe_promise, format_resource, format_role};
use crate::json::parts::LabelV1;
use crate::text::phrases::join_list;
use crate::text::takeover::{describe_fix, describe_flaw};

/// Returns a statement for each warning of an import, and for each reason why a loss, a state or a promise
/// can't be judged.
pub(super) fn describe(exam: &Exam) -> Vec<Statement> {
    let Exam { estate, diagnosis, .. } = exam;
    let unknown = |clause: String| Statement::new(LabelV1::Unknown, clause);
    let depends_on = |facts: &[UnknownFact]| {
        summarize_missing_facts(estate, facts.iter().copied()).map(|facts| format!("that depends on {facts}"))
    };
    let mut statements: Vec<Statement> = origin::import_warnings(estate).collect();
    statements.extend(links::describe_unread(estate).map(unknown));
    let mut by_reason: BTreeMap<Option<String>, Vec<String>> = BTreeMap::new();
    for loss in &diagnosis.losses {
        if let Some(doubt) = &loss.doubt {
            by_reason
                .entry(describe_evidence(estate, doubt))
                .or_default()
                .push(name_loss(estate, &loss.fault));
        }
    }
    for (reason, names) in by_reason {
        let question = format!("whether the cluster survives the loss of {}", join_list(names, "or"));
        statements.push(match reason {
            Some(reason) => unknown(format!("{question}: {reason}")),
            None => unknown(question).with_details(depends_on(&facts_of_losses(exam))),
        });
    }
    if let Some(facts) = depends_on(&diagnosis.unread_states) {
        statements.push(unknown("whether everything works now".to_owned()).with_detail(facts));
    }
    let open: BTreeSet<String> =
        diagnosis.promises.open.iter().map(|one| describe_promise(estate, &estate.promises[*one])).collect();
    statements.extend(
        open.iter().map(|promise| unknown(format!("whether this recovery objective is met: {promise}"))),
    );
    statements
}

/// Lists the facts without which a loss or the present state can't be judged.
pub(crate) fn deciding_facts(exam: &Exam) -> Vec<UnknownSetting> {
    let mut facts = facts_of_losses(exam);
    facts.retain(|fact| !exam.diagnosis.unread_states.contains(fact));
    facts.extend(&exam.diagnosis.unread_states);
    let deciding =
        |object_and_key| UnknownSetting { object_and_key, influence: SettingInfluence::DecidesVerdict };
    facts.into_iter().map(deciding).collect()
}

fn facts_of_losses(exam: &Exam) -> Vec<UnknownFact> {
    let doubts = exam.diagnosis.losses.iter().filter_map(|loss| loss.doubt.as_ref());
    let mut facts = Vec::new();
    for fact in doubts.flat_map(|doubt| &doubt.facts) {
        if !facts.contains(fact) {
            facts.push(*fact);
        }
    }
    facts
}

/// Returns the reason for a doubt; `None` if that is a fact to collect, which gets a line of its own.
fn describe_evidence(estate: &Estate, doubt: &Doubt) -> Option<String> {
    if !doubt.facts.is_empty() {
        return None;
    }
    Some(match doubt.evidence.first() {
        Some(MissingEvidence::UnknownWitnessShareSite) => "the witness share's site is not known".to_owned(),
        Some(MissingEvidence::UnknownReplicaNodes(group)) => {
            format!(
                "the replicas of {} were not collected",
                format_role(estate, estate.resources[*group].group)
            )
        }
        Some(MissingEvidence::UnknownSsisConfiguration(service, _)) => {
            format!(
                "the configuration of {} was not collected on every node",
                format_resource(estate, *service)
            )
        }
        Some(MissingEvidence::RoleResourcesNotImported(role)) => {
            format!("the resources of {} were not collected", format_role(estate, *role))
        }
        Some(&MissingEvidence::DoubtfulFlaw(role, node, kind)) => {
            let (_, flaw) = estate.flaws_of(role).find(|(_, flaw)| flaw.node == node && flaw.kind == kind)?;
            format!("{}; {}", describe_flaw(estate, flaw), describe_fix(estate, flaw))
        }
        Some(MissingEvidence::RoleMayFailOnNode(role, _)) => {
            format!("a warning says that {} may not work on another node", format_role(estate, *role))
        }
        _ => "`callboard what-if` shows what is missing".to_owned(),
    })
}
