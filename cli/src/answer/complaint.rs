//! The answer of `explain` about a symptom in the user's own words.

use callboard_diagnosis::checkup::inquiry::Standing;
use callboard_diagnosis::reference::complaints::{
    Collection, Complaint, NormalState, OrderedCause, UsualCause, find_close_rival,
};
use callboard_text::phrases::quote_argument;

use super::checkup::Facts;
use super::model::fetch::collector_command;
use super::phrases::known_message::GET_CLUSTER_LOGS;
use super::phrases::origin::describe_basis;
use super::{Answer, FinishedAnswer, Headline, Priority, Prominence, Statement, Table};
use crate::json::parts::{CommandV1, LabelV1, StepV1, ToneV1};
use crate::json::symptom::{InquiryV1, JudgedCauseV1, NamedSymptomV1};
use crate::saved_answer::NOTHING_READ;

pub(crate) fn describe(
    complaint: &'static Complaint,
    text: &str,
    facts: Option<&Facts<'_>>,
    is_verbose: bool,
) -> (FinishedAnswer, InquiryV1) {
    let ranked = complaint.rank_causes(text);
    let (mut answer, causes) = match facts {
        Some(facts) => judged_causes(complaint, &ranked, facts, is_verbose),
        None => usual_causes(complaint, &ranked, is_verbose),
    };

    if !answer.has_label(LabelV1::Cause) || facts.is_none() {
        let normal = complaint
            .normal_states()
            .map(|state| Statement::new(LabelV1::Note, format!("this is normal: {}", state.text)));
        answer.add_all(normal.map(|note| note.weighing(Prominence::Verbose)));
    }
    if let Some(rival) = find_close_rival(text, complaint) {
        let command = CommandV1::callboard(ask(&rival.name, facts.map(|facts| facts.path)));
        answer.add(
            Statement::new(LabelV1::Note, format!("your words can also mean that {}", rival.title))
                .with_commands([command]),
        );
    }
    (
        answer.finish(),
        InquiryV1 { symptom: Some(NamedSymptomV1::of(complaint)), causes, ..InquiryV1::default() },
    )
}

/// Says that a state is normal; `None` if the user's cluster has no such role, or something in it is broken.
pub(crate) fn describe_normal(
    state: &NormalState,
    facts: Option<&Facts<'_>>,
) -> Option<(FinishedAnswer, InquiryV1)> {
    let complaint = state.symptom()?;
    let mut answer = from_reference(Headline::new(ToneV1::Neutral, "LIKELY NORMAL").saying(&state.text));
    if let Some(Facts { inquiry, path, .. }) = facts {
        if !inquiry.present_problems().is_empty()
            || state.concerns.is_some_and(|kind| !inquiry.concerns(kind))
        {
            return None;
        }
        answer.state(LabelV1::Result, ["your files show nothing that is broken now".to_owned()]);
        answer.basis = describe_basis(&inquiry.checkup.exam.estate, path);
    }

    answer.state(LabelV1::Caution, [format!("it is a fault if {}", state.unless)]);
    answer.suggest(
        Priority::Look,
        "in that case, see the usual causes",
        ask(&complaint.name, facts.map(|facts| facts.path)),
    );
    Some((
        answer.finish(),
        InquiryV1 { symptom: Some(NamedSymptomV1::of(complaint)), ..InquiryV1::default() },
    ))
}

/// Returns what a symptom adds to the answer about an incident: the causes that the cluster's facts prove, or else
/// the way to its usual causes. It asks for no logs.
pub(crate) fn beside_logs(complaint: &'static Complaint, facts: Option<&Facts<'_>>) -> Answer {
    let mut answer = Answer::default();
    if let Some(facts) = facts {
        if complaint.is_about_log_space() {
            facts.add_headroom(&mut answer);
        }
        let judged = facts.inquiry.judge_all(complaint.causes(), None).into_iter();
        let proven = Vec::from_iter(judged.filter(|(_, standing)| standing.holds()));
        if !proven.is_empty() {
            answer.head(found(complaint));
            facts.add_causes(&mut answer, &proven, &[]);
            return answer;
        }
        facts.add_present_problems(&mut answer);
    }
    if complaint.collect != Collection::Logs {
        let command = CommandV1::callboard(ask(&complaint.name, facts.map(|facts| facts.path)));
        answer.add(
            Statement::new(LabelV1::Note, format!("for the usual reasons why {}", complaint.title))
                .with_commands([command]),
        );
    }
    answer
}

/// Asks which symptom is meant. Facts must not confirm a guess, so of the user's cluster only an outage is told.
pub(crate) fn offer(
    offered: &[&'static Complaint],
    text: &str,
    cluster: Option<&str>,
    facts: Option<&Facts<'_>>,
) -> (FinishedAnswer, InquiryV1) {
    let mut answer = from_reference(
        Headline::new(ToneV1::Neutral, "CHOOSE").saying("your words can mean several symptoms"),
    );
    if let Some(facts) = facts.filter(|facts| facts.way_back.is_some()) {
        facts.add_present_problems(&mut answer);
        answer.basis = describe_basis(&facts.inquiry.checkup.exam.estate, facts.path);
    }
    let steps = offered
        .iter()
        .map(|one| StepV1::new(title_with_clue(one, text), [CommandV1::callboard(ask(&one.name, cluster))]));
    answer.add(Statement::new(LabelV1::Steps, "run the command of the one that you see").with_steps(steps));
    answer.suggest(
        Priority::Proceed,
        "if none fits, paste the error message, or list all symptoms",
        ask("symptoms", cluster),
    );
    let offered = offered.iter().copied().map(|one| one.name.as_str()).collect();
    (answer.finish(), InquiryV1 { offered, ..InquiryV1::default() })
}

pub(crate) fn list(cluster: Option<&str>) -> (FinishedAnswer, InquiryV1) {
    let all = Complaint::all();
    let headline = Headline::new(ToneV1::Neutral, format!("{} SYMPTOMS", all.len()));
    let mut answer = from_reference(headline.continued("are known, each with its usual causes"));
    let rows = all.iter().map(|one| vec![one.name.clone(), one.title.clone()]);
    answer.table = Table::of(&["NAME", "SYMPTOM"], rows.collect(), usize::MAX);
    answer.suggest(Priority::Proceed, "ask for one by its name", ask(&all[0].name, cluster));
    (
        answer.finish(),
        InquiryV1 { symptoms: all.iter().map(NamedSymptomV1::of).collect(), ..InquiryV1::default() },
    )
}

fn ask(name: &str, cluster: Option<&str>) -> String {
    let path = cluster.map_or_default(|path| format!(" {}", quote_argument(path)));
    format!("explain {name}{path}")
}

fn found(complaint: &Complaint) -> Headline {
    Headline::new(ToneV1::Bad, "FOUND").saying(format!("your files show why {}", complaint.title))
}

fn from_reference(headline: Headline) -> Answer {
    let mut answer = Answer::new(headline);
    answer.basis = format!("Source: the built-in symptom reference; {NOTHING_READ}.");
    answer
}

/// Words an offered symptom, with the cause to which the user's words would point.
fn title_with_clue(complaint: &Complaint, text: &str) -> String {
    match complaint.rank_causes(text).first().filter(|first| first.has_clue) {
        Some(first) => format!("{}, perhaps because {}", complaint.title, first.cause.text),
        None => complaint.title.clone(),
    }
}

fn usual_causes(
    complaint: &Complaint,
    ranked: &[OrderedCause],
    is_verbose: bool,
) -> (Answer, Vec<JudgedCauseV1>) {
    let mut answer = from_reference(
        Headline::new(ToneV1::Caution, "LIKELY").quoting(format!("symptom · {}", complaint.title)),
    );
    let way_back = "if it is still down, collect on any node that runs; `callboard report` then gives the recovery steps";
    answer.add_all(complaint.is_outage.then(|| Statement::new(LabelV1::Caution, way_back)));
    let lead = if ranked[0].has_clue {
        "one of these, the closest to your words first"
    } else {
        "usually one of these"
    };
    let steps = ranked.iter().map(|one| StepV1::new(one.cause.text.clone(), []));
    answer.add(Statement::new(LabelV1::Cause, lead).with_steps(steps));

    for (number, one) in (1..).zip(ranked).take(if is_verbose { usize::MAX } else { 1 }) {
        answer.add_all(advise(&format!("for cause {number}"), one.cause, is_verbose));
    }
    if !is_verbose {
        answer.basis += " Advice for each cause: -v";
    }
    answer.add(collect(complaint.collect));

    (
        answer,
        ranked.iter().map(|one| JudgedCauseV1::new(one.cause, &Standing::NotChecked, Vec::new())).collect(),
    )
}

/// Returns the advice on a cause that no fact has confirmed. `condition` says which cause it is for.
fn advise(condition: &str, cause: &UsualCause, is_verbose: bool) -> Option<Statement> {
    let commands =
        cause.fix_of.iter().map(|name| CommandV1::callboard(format!("explain {}", quote_argument(name))));
    let pointer = if cause.fix_of.is_some() { " For the details" } else { "" };
    let place = cause.see.as_ref().map_or_default(|see| format!("; see {see}"));
    let fix = Statement::verbatim(LabelV1::Try, format!("{condition}: {}{pointer}", cause.advice()?));
    Some(
        fix.with_commands(commands)
            .with_remarks(is_verbose.then(|| format!("typical sign: {}{place}", cause.typical))),
    )
}

fn judged_causes(
    complaint: &Complaint,
    ranked: &[OrderedCause],
    facts: &Facts<'_>,
    is_verbose: bool,
) -> (Answer, Vec<JudgedCauseV1>) {
    let title = &complaint.title;
    let judged = facts.inquiry.judge_all(ranked.iter().map(|one| one.cause), None);
    let mut answer = Answer::default();
    let is_found = judged.iter().any(|(_, standing)| standing.holds());
    let mut confirmed = Vec::new();
    if is_found {
        answer.head(found(complaint));
    } else {
        answer.head(
            Headline::new(ToneV1::Unknown, "NO CAUSE FOUND")
                .saying(format!("your files do not show why {title}")),
        );
        let is_restated = judged.iter().any(|(_, standing)| !standing.proofs().is_empty());
        if let Some(confirmation) = complaint.confirmation().filter(|_| !is_restated) {
            confirmed = facts.add_confirmation(&mut answer, confirmation);
        }
        answer.add(if !facts.inquiry.has_result_of(complaint.collect) {
            collect(complaint.collect)
        } else if judged.iter().any(|(_, standing)| {
            matches!(standing, Standing::NotChecked | Standing::OfSomeDatabase(_) | Standing::OfSomeJob(_))
        }) {
            Statement::next(Priority::Fetch, "go through what was not checked, from the top")
        } else {
            Statement::next(Priority::Fetch, "collect the facts again while it happens")
        });
    }
    if complaint.is_about_log_space() {
        facts.add_headroom(&mut answer);
    }
    let causes = facts.add_causes(&mut answer, &judged, &confirmed);

    let count =
        if is_verbose { usize::MAX } else { usize::from(!is_found && answer.fixes().next().is_none()) };
    let open = judged.iter().filter(|(_, standing)| matches!(standing, Standing::NotChecked)).take(count);
    answer.add_all(open.filter_map(|(cause, _)| advise(&format!("if {}", cause.text), cause, is_verbose)));

    (answer, causes)
}

fn collect(collection: Collection) -> Statement {
    let (clause, command) = match collection {
        Collection::Query => (
            "create replicas.sql with this command, run it on each replica, and ask again with the folder of results",
            CommandV1::callboard("import --query -o replicas.sql"),
        ),
        Collection::Collector => (
            "run the collector on each node, then repeat this command with the folder of results",
            collector_command(),
        ),
        Collection::Chain => {
            let commands = ["new chain", "hop chain.toml"].map(CommandV1::callboard);
            let clause = "describe your servers, to get the cause and its fix; add --error \"MESSAGE\" if you have one";
            return Statement::next(Priority::Fetch, clause).with_commands(commands);
        }
        Collection::Logs => (
            "collect cluster.log on any node, and give it to `callboard explain` with the ERRORLOG files",
            CommandV1::on_server(GET_CLUSTER_LOGS),
        ),
    };
    Statement::next(Priority::Fetch, clause).with_commands([command])
}
