//! The answer of `explain` about a symptom in the user's own words.

use super::checkup::Facts;
use super::model::fetch::collector_command;
use super::phrases::known_message::GET_CLUSTER_LOGS;
use super::{Answer, Headline, Priority, Statement};
use crate::json::answer::AnswerV1;
use crate::json::parts::{CommandV1, LabelV1, StepV1, ToneV1};
use crate::reference::complaints::{Collection, Complaint};
use crate::saved_answer::NOTHING_READ;

/// Answers the complaints that fit a text, the likeliest first; `None` if there are none.
pub(crate) fn describe(complaints: &[&Complaint], facts: Option<&Facts<'_>>) -> Option<AnswerV1> {
    let (best, others) = complaints.split_first()?;
    let Some(facts) = facts else { return Some(usual_causes(best, others).finish()) };
    let confirmed = complaints.iter().find(|one| one.causes().any(|cause| facts.confirm(cause)));
    let chosen = confirmed.unwrap_or(best);
    let mut answer = Answer::new(match confirmed {
        Some(_) => {
            Headline::new(ToneV1::Bad, "FOUND").saying(format!("your files show why {}", chosen.title))
        }
        None => Headline::new(ToneV1::Unknown, "NO CAUSE FOUND")
            .saying(format!("your files do not show why {}", chosen.title)),
    });
    facts.add_causes(&mut answer, chosen.causes());
    let rest = complaints.iter().filter(|one| one.title != chosen.title);
    answer.state(LabelV1::Note, rest.map(|one| format!("your words can also mean that {}", one.title)));
    if confirmed.is_none() {
        answer.add(match (&chosen.decided_by, chosen.collect) {
            (Some(value), _) => {
                Statement::next(Priority::Fetch, format!("read {value}, which names the cause"))
            }
            (None, Collection::Logs) => collect(Collection::Logs),
            (None, Collection::Query | Collection::Collector) => {
                Statement::next(Priority::Fetch, "go through what was not checked, from the top")
            }
        });
    }
    Some(answer.finish())
}

fn usual_causes(best: &Complaint, others: &[&Complaint]) -> Answer {
    let mut answer =
        Answer::new(Headline::new(ToneV1::Caution, "LIKELY").quoting(format!("symptom · {}", best.title)));
    answer.add(list_causes("usually one of these".to_owned(), best));
    answer.add_all(others.iter().map(|one| list_causes(format!("if you mean that {}", one.title), one)));
    answer.add(collect(best.collect));
    answer.basis = format!("Source: the built-in symptom reference; {NOTHING_READ}.");
    answer
}

fn list_causes(lead: String, complaint: &Complaint) -> Statement {
    Statement::new(LabelV1::Cause, lead)
        .with_steps(complaint.causes().map(|one| StepV1::new(one.text.clone(), [])))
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
        Collection::Logs => (
            "collect cluster.log on any node, and give it to `callboard explain` with the ERRORLOG files",
            CommandV1::on_server(GET_CLUSTER_LOGS),
        ),
    };
    Statement::next(Priority::Fetch, clause).with_commands([command])
}
