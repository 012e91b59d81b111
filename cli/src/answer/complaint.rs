//! The answer of `explain` about a symptom in the user's own words.

use super::checkup::Facts;
use super::model::fetch::collector_command;
use super::phrases::known_message::GET_CLUSTER_LOGS;
use super::{Answer, Headline, Priority, Statement};
use crate::analysis::checkup::inquiry::Standing;
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::parts::{CommandV1, LabelV1, StepV1, ToneV1};
use crate::json::symptom::{InquiryV1, JudgedCauseV1, NamedSymptomV1};
use crate::reference::complaints::{Collection, Complaint};
use crate::saved_answer::NOTHING_READ;
use crate::text::phrases::quote_argument;

const GROWING_LOG: &str = "log-grows";

pub(crate) fn describe(complaint: &'static Complaint, facts: Option<&Facts<'_>>) -> (AnswerV1, InquiryV1) {
    let (answer, causes) = match facts {
        Some(facts) => judged_causes(complaint, facts),
        None => usual_causes(complaint),
    };
    (
        answer.finish(),
        InquiryV1 { symptom: Some(NamedSymptomV1::of(complaint)), causes, ..InquiryV1::default() },
    )
}

/// Returns what a symptom adds to the answer about an incident: the causes that the cluster's facts prove, or else
/// the way to its usual causes. It asks for no logs.
pub(crate) fn beside_logs(complaint: &'static Complaint, facts: Option<&Facts<'_>>) -> Answer {
    let mut answer = Answer::default();
    if let Some(facts) = facts {
        if complaint.name == GROWING_LOG {
            facts.add_headroom(&mut answer);
        }
        let judged = complaint.causes().map(|cause| (cause, facts.inquiry.judge(cause)));
        let proven = Vec::from_iter(judged.filter(|(_, standing)| standing.holds()));
        if !proven.is_empty() {
            answer.head(found(complaint));
            facts.add_causes(&mut answer, &proven);
            return answer;
        }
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

/// Asks which symptom is meant. The user's cluster only completes the commands: facts must not confirm a guess.
pub(crate) fn offer(offered: &[&'static Complaint], cluster: Option<&str>) -> (AnswerV1, InquiryV1) {
    let mut answer = from_reference(
        Headline::new(ToneV1::Neutral, "CHOOSE").saying("your words can mean several symptoms"),
    );
    let steps = offered
        .iter()
        .map(|one| StepV1::new(one.title.clone(), [CommandV1::callboard(ask(&one.name, cluster))]));
    answer.add(Statement::new(LabelV1::Steps, "run the command of the one that you see").with_steps(steps));
    answer.suggest(
        Priority::Proceed,
        "if none fits, paste the error message, or list all symptoms",
        ask("symptoms", cluster),
    );
    let offered = offered.iter().copied().map(|one| one.name.as_str()).collect();
    (answer.finish(), InquiryV1 { offered, ..InquiryV1::default() })
}

pub(crate) fn list(cluster: Option<&str>) -> (AnswerV1, InquiryV1) {
    let all = Complaint::all();
    let headline = Headline::new(ToneV1::Neutral, format!("{} SYMPTOMS", all.len()));
    let mut answer = from_reference(headline.continued("are known, each with its usual causes"));
    let rows = all.iter().map(|one| vec![one.name.clone(), one.title.clone()]);
    answer.table = TableV1::of(&["NAME", "SYMPTOM"], rows.collect(), usize::MAX);
    answer.suggest(Priority::Proceed, "ask for one by its name", ask(&all[0].name, cluster));
    (
        answer.finish(),
        InquiryV1 { symptoms: all.iter().map(NamedSymptomV1::of).collect(), ..InquiryV1::default() },
    )
}

fn ask(name: &str, cluster: Option<&str>) -> String {
    let path = cluster.map(|path| format!(" {}", quote_argument(path))).unwrap_or_default();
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

fn usual_causes(complaint: &Complaint) -> (Answer, Vec<JudgedCauseV1>) {
    let mut answer = from_reference(
        Headline::new(ToneV1::Caution, "LIKELY").quoting(format!("symptom · {}", complaint.title)),
    );
    let steps = complaint.causes().map(|one| StepV1::new(one.text.clone(), []));
    answer.add(Statement::new(LabelV1::Cause, "usually one of these").with_steps(steps));
    answer.add(collect(complaint.collect));
    (
        answer,
        complaint.causes().map(|one| JudgedCauseV1::new(one, &Standing::NotChecked, Vec::new())).collect(),
    )
}

fn judged_causes(complaint: &Complaint, facts: &Facts<'_>) -> (Answer, Vec<JudgedCauseV1>) {
    let title = &complaint.title;
    let judged = Vec::from_iter(complaint.causes().map(|cause| (cause, facts.inquiry.judge(cause))));
    let mut answer = Answer::default();
    if judged.iter().any(|(_, standing)| standing.holds()) {
        answer.head(found(complaint));
    } else {
        answer.head(
            Headline::new(ToneV1::Unknown, "NO CAUSE FOUND")
                .saying(format!("your files do not show why {title}")),
        );
        let is_restated = judged.iter().any(|(_, standing)| !standing.proofs().is_empty());
        if let Some(confirmation) = complaint.confirmation().filter(|_| !is_restated) {
            facts.add_confirmation(&mut answer, confirmation);
        }
        answer.add(if !facts.inquiry.has_result_of(complaint.collect) {
            collect(complaint.collect)
        } else if judged
            .iter()
            .any(|(_, standing)| matches!(standing, Standing::NotChecked | Standing::OfSomeDatabase(_)))
        {
            Statement::next(Priority::Fetch, "go through what was not checked, from the top")
        } else {
            Statement::next(Priority::Fetch, "collect the facts again while it happens")
        });
    }
    if complaint.name == GROWING_LOG {
        facts.add_headroom(&mut answer);
    }
    let causes = facts.add_causes(&mut answer, &judged);
    (answer, causes)
}

fn collect(collection: Collection) -> Statement {
    let (clause, command) = match collection {
        Collection::Query => (
            "run this query on each replica, then repeat this command with the folder of results",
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
