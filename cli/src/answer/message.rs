//! The answer of `explain` about a pasted text: a known message, a topic, or no match.

use callboard_diagnosis::reference::complaints::{Complaint, causes_of_message};
use callboard_diagnosis::reference::messages::Entry;
use callboard_diagnosis::reference::messages::find::{MatchQuality, MessageSearchResult};
use callboard_diagnosis::reference::messages::heading::list_name;
use callboard_diagnosis::reference::messages::origin::Origin;
use callboard_diagnosis::reference::symptoms::commands::READ_REFUSED_LOGONS;
use callboard_sim::call_chain::Symptom;
use callboard_sim::model::service_type::ServiceType;
use callboard_text::count_with_noun;
use callboard_text::phrases::truncate_chars;

use super::chains::error::{common_causes, describe_other_meaning};
use super::checkup::Facts;
use super::phrases::known_message::{self, GET_CLUSTER_LOGS, format_title};
use super::{Answer, FinishedAnswer, Headline, Priority, Statement, Table};
use crate::json::parts::{CommandV1, LabelV1, StepV1, ToneV1};
use crate::json::symptom::{InquiryV1, JudgedCauseV1};
use crate::saved_answer::NOTHING_READ;

const MAX_OTHER_MATCHES: usize = 8;
const MAX_TOPIC_ROWS: usize = 15;
const MAX_TOPIC_CHARS: usize = 60;
const MAX_LOGON_CAUSES: usize = 4;

/// Answers a query. `lesson` is the name of the lesson about it, if there is one.
pub(crate) fn describe(
    query: &str,
    found: &MessageSearchResult,
    lesson: Option<&str>,
    facts: Option<&Facts<'_>>,
    is_verbose: bool,
) -> (FinishedAnswer, InquiryV1) {
    let mut answer = match found.matches.split_first() {
        None => no_match(query, found),
        Some(_) if found.quality == MatchQuality::Topic => topic(query, &found.matches, lesson, is_verbose),
        Some((best, others)) => known(query, found, best, others),
    };
    let best = found.matches.first().filter(|_| found.quality != MatchQuality::Topic);
    let grade = best.map_or_default(|best| format!(" ({})", best.grade.name()));
    answer.basis = format!("Source: the built-in error reference{grade}; {NOTHING_READ}.");
    let best = best.copied().filter(|best| found.advice_applies(best));
    let causes = facts.map_or_default(|facts| apply_facts(&mut answer, query, found, best, facts));
    (answer.finish(), InquiryV1 { causes, ..InquiryV1::default() })
}

/// A cause that holds replaces the general causes. The general advice stays, because it can have a way out.
fn apply_facts(
    answer: &mut Answer,
    query: &str,
    found: &MessageSearchResult,
    best: Option<&Entry>,
    facts: &Facts<'_>,
) -> Vec<JudgedCauseV1> {
    let causes = best.map_or_default(|best| causes_of_message(best.id, best.rules));
    let judged = facts.inquiry.judge_all(&causes, best.and_then(Entry::sql_error));
    let Some(best) = best.filter(|_| !judged.is_empty()) else {
        answer.state(
            LabelV1::NotChecked,
            [format!("whether {} has this problem, because the message points to no setting", facts.path)],
        );
        facts.add_present_problems(answer);
        return Vec::new();
    };

    if judged.iter().any(|(_, standing)| standing.holds()) {
        let table = std::mem::take(&mut answer.table);
        *answer = Answer::new(Headline::new(ToneV1::Bad, "FOUND").quoting(format_title(best, query)));
        answer.table = table;
        answer.add_all(
            best.fix.lines().map(|line| Statement::verbatim(LabelV1::Or, format!("in general: {line}"))),
        );
        answer.add_all(known_message::last_resort(found, LabelV1::Or));
    } else {
        answer.state(LabelV1::Note, [format!("{} shows no cause of this message", facts.path)]);
    }
    if Complaint::of_message(best.id).is_some_and(Complaint::is_about_log_space) {
        facts.add_headroom(answer);
    }
    facts.add_causes(answer, &judged, &[])
}

fn known(query: &str, found: &MessageSearchResult, best: &Entry, others: &[&Entry]) -> Answer {
    let title = known_message::title_of_match(found, query);
    let mut answer = Answer::new(match found.quality {
        _ if found.is_ambiguous_message && !others.is_empty() => {
            Headline::new(ToneV1::Neutral, format!("{} MATCHES", found.matches.len()))
                .quoting(format!("the likeliest is {title}"))
        }
        MatchQuality::OuterOnly | MatchQuality::InnerOnly => {
            Headline::new(ToneV1::Unknown, "PARTLY KNOWN").quoting(title)
        }
        MatchQuality::Close => Headline::new(ToneV1::Caution, "LIKELY").quoting(title),
        _ => Headline::new(ToneV1::Neutral, "KNOWN").quoting(title),
    });
    answer.add_all(known_message::cause_and_fix(found));
    add_logon_causes(&mut answer, query, found);
    if let Some(symptom) = Complaint::of_message(best.id) {
        answer.state(LabelV1::Note, [format!("`callboard explain {}` lists the usual causes", symptom.name)]);
    }
    answer.add(
        known_message::next_step(found)
            .unwrap_or_else(|| collect_log(Origin::of(&format!("{} {query}", best.id)))),
    );
    if found.advice_applies(best) && !best.rehearse.is_empty() {
        answer.add(
            Statement::new(LabelV1::Note, "to simulate it on a sample cluster")
                .with_commands([CommandV1::whole(best.rehearse)]),
        );
    }
    let heading = if found.is_ambiguous_message { "OTHER MATCH" } else { "ALSO IN YOUR TEXT" };
    answer.table = list(heading, others, query, MAX_OTHER_MATCHES);
    answer
}

fn topic(query: &str, entries: &[&Entry], lesson: Option<&str>, is_verbose: bool) -> Answer {
    let words = truncate_chars(query.trim(), MAX_TOPIC_CHARS);
    let clause = match entries {
        [_] => format!("mentions \"{words}\". Is it the one that you got?"),
        _ => format!("mention \"{words}\". Which one did you get?"),
    };
    let count = count_with_noun(entries.len(), "message").to_uppercase();
    let mut answer = Answer::new(Headline::new(ToneV1::Neutral, count).continued(clause));
    answer.table = list("ID", entries, query, if is_verbose { usize::MAX } else { MAX_TOPIC_ROWS });
    answer.add_all((lesson == Some("double-hop")).then(lead_to_hop));
    let paste = "give `callboard explain` the full message or its ID";
    match lesson {
        _ if ["ssis", "integration services"].iter().any(|name| words.eq_ignore_ascii_case(name)) => answer
            .suggest(
                Priority::Proceed,
                &format!("{paste}, or rehearse how to cluster SSIS"),
                "plan shipped:ssis-before shipped:ssis-same-role",
            ),
        Some(name) => answer.suggest(
            Priority::Proceed,
            &format!("{paste}, or learn the basics"),
            format!("lesson {name}"),
        ),
        None => answer.add(Statement::next(Priority::Proceed, paste)),
    }
    answer
}

fn no_match(query: &str, found: &MessageSearchResult) -> Answer {
    let mut answer = Answer::new(
        Headline::new(ToneV1::Unknown, "NO MATCH").saying("callboard does not know this message"),
    );
    answer.table = list("SIMILAR, BUT MAY BE UNRELATED", &found.similar_messages, query, MAX_OTHER_MATCHES);
    answer.add(Statement::new(
        LabelV1::Note,
        "you can also describe a symptom, such as \"the AG did not fail over\" or \"the log keeps growing\"",
    ));
    answer.add(collect_log(Origin::of(query)));
    answer
}

fn list(heading: &str, entries: &[&Entry], query: &str, limit: usize) -> Table {
    let rows = entries.iter().map(|entry| vec![list_name(entry, query), entry.title.to_owned()]);
    Table::of(&[heading, "MEANING"], rows.collect(), limit)
}

fn collect_log(origin: Origin) -> Statement {
    const FIND_ERROR_LOG: &str = "SELECT SERVERPROPERTY('ErrorLogFileName')";
    let (clause, command) = match origin {
        Origin::Setup => (
            "paste the first error in Setup's Summary.txt, or in the Detail.txt that it points to",
            r"Get-Content 'C:\Program Files\Microsoft SQL Server\*\Setup Bootstrap\Log\Summary.txt'",
        ),
        Origin::Ssis => (
            "read the first error of the execution, in the job history or in the SSIS catalog",
            "SELECT TOP (20) message FROM SSISDB.catalog.event_messages WHERE message_type = 120 ORDER BY message_time DESC",
        ),
        Origin::SqlServer => (
            "give `callboard explain` the folder of SQL Server's error log (ERRORLOG); to find it",
            FIND_ERROR_LOG,
        ),
        Origin::Cluster => {
            ("collect cluster.log on any node, and give the files to `callboard explain`", GET_CLUSTER_LOGS)
        }
        Origin::Logon => ("paste the failed logon from the Security log of the server", READ_REFUSED_LOGONS),
        Origin::Unknown => (
            "give `callboard explain` SQL Server's ERRORLOG files and cluster.log; to collect that, run this on any node",
            GET_CLUSTER_LOGS,
        ),
    };
    Statement::next(Priority::Fetch, clause).with_commands([CommandV1::on_server(command)])
}

/// Adds the other usual causes of a logon error, and leads to `hop`, which knows those that fit a chain.
fn add_logon_causes(answer: &mut Answer, query: &str, found: &MessageSearchResult) {
    let error = found.logon_error(query);
    // These have entries for each of their reasons, or are not always about a logon.
    let is_settled = matches!(
        error.symptom,
        Symptom::Unknown
            | Symptom::AccessDenied
            | Symptom::LoginFailed
            | Symptom::Forbidden
            | Symptom::Certificate
            | Symptom::ShareNotFound
    );
    // A message with only a `reason` can be about a cluster too.
    let has_symptom = found.matches.first().is_some_and(|best| !best.traits.symptoms.is_empty());
    if is_settled
        || found.is_inside_event()
        || error.reason.is_some() && !has_symptom
        || error.targets == [ServiceType::AnalysisServices]
    {
        return;
    }
    answer.state(LabelV1::Cause, describe_other_meaning(&error));
    let causes = common_causes(&error);
    if causes.len() > 1 && error.reason.is_none() {
        let steps = causes.into_iter().take(MAX_LOGON_CAUSES).map(|cause| StepV1::new(cause, []));
        answer.add(Statement::new(LabelV1::Cause, "other common causes").with_steps(steps));
    }
    answer.add(lead_to_hop());
}

fn lead_to_hop() -> Statement {
    let commands = ["new chain", "hop chain.toml --error \"MESSAGE\""].map(CommandV1::callboard);
    Statement::to_do("describe your servers, to get the causes that fit them").with_commands(commands)
}
