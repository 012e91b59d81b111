//! Words what a checkup cannot judge, and why.

use std::collections::{BTreeMap, BTreeSet};

use callboard_diagnosis::checkup::{Checkup, Exam};
use callboard_diagnosis::findings::{is_problem, roles_with_unsimulated_problems};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::unknown::{UnknownFact, WarnedState, WarningKind};
use callboard_sim::verdict::diagnosis::{Defect, Doubt};
use callboard_sim::verdict::{MissingEvidence, SettingInfluence, UnknownSetting};
use callboard_text::phrases::join_list;
use callboard_text::takeover::{describe_fix, describe_flaw};
use callboard_validator::rule::Implication;
use callboard_validator::words::names::same_name;

use super::name_loss;
use crate::answer::Statement;
use crate::answer::phrases::links;
use crate::answer::phrases::origin;
use crate::answer::phrases::unknown::summarize_missing_facts;
use crate::answer::phrases::wording::{describe_promise, format_resource, format_role};
use crate::json::parts::{LabelV1, LineV1};

/// Returns a statement for each warning of an import, and for each reason why a loss, a state or a promise
/// can't be judged.
pub(super) fn describe(exam: &Exam) -> Vec<Statement> {
    origin::import_warnings(&exam.estate).chain(describe_open_questions(exam, |_| true)).collect()
}

/// One reason why a checkup is incomplete.
pub(crate) struct WordedDoubt {
    /// The node or instance that was not read in full.
    pub(crate) server: Option<String>,
    pub(crate) line: LineV1,
}

/// Lists the reasons for doubt. `beside_problems` leaves out those that only restate a problem of the checkup.
pub(crate) fn list_doubts(checkup: &Checkup, beside_problems: bool) -> Vec<WordedDoubt> {
    let exam = &checkup.exam;
    let mut all = Vec::from_iter(origin::state_skipped(&exam.estate).map(|skipped| (None, skipped)));
    for warning in exam.estate.import_warnings.iter().filter(|warning| warning.could_decide) {
        let state = warning.state.as_ref().filter(|state| state.kind != WarningKind::Down);
        if !(beside_problems && state.is_some_and(|state| is_defect(exam, state))) {
            let server = warning.server.clone().filter(|_| state.is_none());
            all.push((server, origin::state_import_warning(&exam.estate, warning)));
        }
    }

    let questions =
        describe_open_questions(exam, |doubt| !(beside_problems && follows_from_problem(checkup, doubt)));
    all.extend(questions.into_iter().map(|question| (None, question)));
    all.into_iter()
        .filter_map(|(server, statement)| {
            Some(WordedDoubt { server, line: statement.to_lines().into_iter().next()? })
        })
        .collect()
}

/// Returns whether the state in an import warning is listed as broken now.
fn is_defect(Exam { estate, diagnosis, .. }: &Exam, state: &WarnedState) -> bool {
    diagnosis.defects.iter().any(|defect| {
        if let Defect::ReplicaWithoutData(id) | Defect::DatabaseUnusable(id, _) = defect {
            let group = &estate.resources[estate.replicas[*id].availability_group].name;
            state.availability_group.as_ref().is_some_and(|name| same_name(name, group))
        } else if let Defect::PartnerStopped(_, server) = defect {
            same_name(server, &state.object)
        } else {
            matches!(defect, Defect::NodeDown(node) if same_name(&estate.cluster.nodes[*node].name, &state.object))
        }
    })
}

/// Returns whether a loss is in doubt only because of findings that are listed as problems.
fn follows_from_problem(checkup: &Checkup, doubt: &Doubt) -> bool {
    let findings = checkup.problems.iter().flat_map(|problem| problem.findings(&checkup.exam));
    let roles = roles_with_unsimulated_problems(&checkup.exam.estate, &Vec::from_iter(findings.cloned()));
    doubt.facts.is_empty()
        && !doubt.evidence.is_empty()
        && doubt.evidence.iter().all(
            |reason| matches!(reason, MissingEvidence::RoleMayFailOnNode(role, _) if roles.contains(role)),
        )
}

/// Returns whether a doubt is only about the accounts behind listeners whose SPNs were read. No fact is missing then,
/// and a problem says what fails.
fn is_listener_problem(Exam { estate, findings, .. }: &Exam, doubt: &Doubt) -> bool {
    let is_reported = |reason: &MissingEvidence| {
        let MissingEvidence::ListenerAccountChanges { to, .. } = reason else { return false };
        let group = &estate.resources[estate.replicas[*to].availability_group].name;
        let mut problems = findings.iter().filter(|finding| finding.object == *group && is_problem(finding));
        problems.any(|problem| problem.implies(Implication::OtherListenerAccount))
    };
    doubt.facts.is_empty() && !doubt.evidence.is_empty() && doubt.evidence.iter().all(is_reported)
}

fn describe_open_questions(exam: &Exam, counts: impl Fn(&Doubt) -> bool) -> Vec<Statement> {
    let Exam { estate, diagnosis, .. } = exam;
    let unknown = |clause: String| Statement::new(LabelV1::Unknown, clause);
    let depends_on = |facts: &[UnknownFact]| {
        summarize_missing_facts(estate, facts.iter().copied()).map(|facts| format!("that depends on {facts}"))
    };
    let mut statements = Vec::from_iter(links::describe_unread(estate).map(unknown));
    let mut by_reason: BTreeMap<Option<String>, Vec<String>> = BTreeMap::new();
    for loss in &diagnosis.losses {
        if let Some(doubt) =
            loss.doubt.as_ref().filter(|doubt| counts(doubt) && !is_listener_problem(exam, doubt))
        {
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
        Some(MissingEvidence::ListenerAccountChanges { .. }) => {
            "Kerberos logons to the listener may fail; run every replica under the account that holds its SPN"
                .to_owned()
        }
        _ => "`callboard what-if` shows what is missing".to_owned(),
    })
}
