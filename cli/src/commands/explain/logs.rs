//! `explain` with logs: finds their incidents, and gives one answer for them, a question and the user's cluster.

use callboard_diagnosis::log_errors::LogErrors;
use callboard_diagnosis::reference::complaints::{Collection, Complaint, terms_of};
use callboard_diagnosis::reference::messages::find::{
    LoggedMessage, MatchQuality, MessageSearchResult, search_messages,
};
use callboard_diagnosis::replay::Replays;
use callboard_plan::advice::with_proofs;
use callboard_validator::logs::{LogDiagnosis, LogSummary};

use super::code_or_message::{Args, ExplainFormat};
use super::input::ExplainInput;
use super::text::TextQuery;
use crate::answer::incident::described::DescribedLogs;
use crate::answer::incident::errors;
use crate::answer::incident::focus::{Asked, Focus, Opening};
use crate::answer::incident::lines::{RowLimits, describe_logs};
use crate::answer::incident::ranking::choose_lead;
use crate::answer::incident::tables::LogTables;
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::answer::{self, Answer, FinishedAnswer};
use crate::error::Error;
use crate::io::Io;
use crate::json::explain::ExplainV1;
use crate::json::write_json;
use crate::notices::NoticeKind;
use crate::render::layout::LayoutWriter;
use crate::render::parts::Detail;
use crate::{inputs, render, report};

/// The maximum size of a log whose messages `matches` lists in JSON, even if none of them is an error.
const MAX_SEARCHED_LOG_BYTES: usize = 16 << 10;

/// The symptoms that the story of an outage answers in full.
const ABOUT_OUTAGES: [&str; 2] = ["no-failover", "unexpected-failover"];

/// All that was found in an input, which need not be a log.
pub(super) struct LogFindings {
    pub(super) text: String,
    pub(super) logs: DescribedLogs,
    pub(super) files: Vec<(String, LogSummary)>,
    /// The known messages in a short text, whether or not they are errors.
    pub(super) found: MessageSearchResult,
    pub(super) errors: LogErrors,
    asked: Asked,
    /// What the user's question adds.
    reply: Option<Answer>,
}

impl LogFindings {
    pub(super) fn new(input: ExplainInput, cluster: Option<&str>, io: &mut Io<'_>) -> LogFindings {
        let is_log = input.is_log();
        let ExplainInput { query_text: text, logs, file_summaries: files, skipped, .. } = input;
        let is_too_long = is_log && text.len() > MAX_SEARCHED_LOG_BYTES;
        let found = if is_too_long { MessageSearchResult::default() } else { search_messages(&text) };
        let diagnosis = logs.diagnose();
        let replays = cluster.filter(|_| is_log).map(|path| replay_on(path, &diagnosis, io));
        let has_records = is_log || !diagnosis.incidents.is_empty();
        let errors = if has_records { LogErrors::of(&diagnosis) } else { LogErrors::default() };
        let logs = answer::incident::describe_diagnosis(diagnosis, &files, &skipped, replays.as_ref());
        LogFindings { text, logs, files, found, errors, asked: Asked::default(), reply: None }
    }

    /// Takes up a question. Returns false if the logs have nothing to say to it, and it has an answer of its own.
    pub(super) fn answer_question(&mut self, query: &TextQuery<'_>, io: &mut Io<'_>) -> Result<bool, Error> {
        let found = search_messages(query.text);
        let complaint = query.complaint(&found);
        let is_message =
            complaint.is_none() && found.quality == MatchQuality::Full && !found.matches.is_empty();
        self.logs.lead = choose_lead(&self.logs.incidents, query.text);
        self.errors.prefer(query.text, complaint, found.matches.first().copied().filter(|_| is_message));
        self.asked.is_about_outage = match complaint {
            Some(complaint) => ABOUT_OUTAGES.contains(&complaint.name.as_str()),
            None => !is_message && terms_of(query.text).contains(&"failover"),
        };
        let lead = self.logs.lead_incident();
        let has_own_answer = is_message || complaint.is_some_and(|one| one.collect != Collection::Logs);
        if lead.is_none() && !self.errors.has_findings() && has_own_answer {
            let scope = if self.logs.is_understood {
                "your logs show"
            } else {
                "what was understood of your logs shows"
            };
            io.notify(NoticeKind::Note, format!("{scope} no failover and no failed role"))?;
            if let Some(clause) = errors::routine_clause(&self.logs, &self.errors) {
                io.notify(NoticeKind::Note, clause)?;
            }
            for question in &self.logs.open_questions {
                io.notify(NoticeKind::Warning, question)?;
            }
            self.text = query.text.to_owned();
            self.found = found;
            return Ok(false);
        }
        // The replay has judged the role that went down. The symptom would add the problems of other roles.
        let is_explained = lead.is_some_and(|one| !one.changes.is_empty() || !one.reasons.is_empty());
        let is_open = |one: &&Complaint| !is_explained || !ABOUT_OUTAGES.contains(&one.name.as_str());
        self.reply = complaint.filter(is_open).map(|one| query.beside_logs(one, io));
        if is_message {
            self.asked.message = Some(LoggedMessage { text: query.text.to_owned(), found });
        }
        Ok(true)
    }
}

/// Replays the incidents on the user's cluster. The logs are explained even if that cluster can't be read.
fn replay_on(path: &str, diagnosis: &LogDiagnosis, io: &mut Io<'_>) -> Replays {
    match inputs::resolve_estate(path.as_ref(), io) {
        Ok(name) => {
            let mut replays = Replays::new(path, &name, io.files.as_ref(), &diagnosis.incidents, &io.stop);
            replays.checkup = replays.checkup.map(|checkup| with_proofs(checkup, PLAN_WORDING, &io.stop));
            replays
        }
        Err(error) => Replays::refused(path, error.to_string()),
    }
}

pub(super) fn print_logs(
    findings: LogFindings,
    query: &str,
    args: &Args,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let LogFindings { logs, files, found, errors, asked, reply, .. } = findings;
    let focus = Focus::choose(&logs, &errors, asked);
    let tables = LogTables::new(&files);
    let answer = fit_to_console(&logs, tables, &focus, reply.as_ref());
    render::parts::announce_verdict(&answer.parts, io)?;
    match args.format {
        ExplainFormat::Html => {
            io.out.write_all(report::history::render_page(&logs, &answer.parts, tables).as_bytes())?;
        }
        ExplainFormat::Text if args.verbose && !io.prefers_sentences => {
            let parts = describe(&logs, tables, &focus, reply.as_ref(), RowLimits::NONE).detailed;
            render::parts::print_answer(&parts, &[], Detail::Verbose, io)?;

            let layout = &mut LayoutWriter::without_wrapping(io.out);
            let shown = (focus.opening == Opening::Incidents).then_some(logs.lead);
            render::incident::print_details(&logs, tables, shown, layout)?;
            if let Some(LoggedMessage { text, found }) = &focus.known {
                render::message::print_details(text, found, focus.has_general_advice(&logs), layout)?;
            }
        }
        ExplainFormat::Text => {
            let sentences = render::answer::list_sentences(&answer);
            render::parts::print_answer(&answer.parts, &sentences, Detail::of(args.verbose), io)?;
        }
        ExplainFormat::Json => {
            let found = focus.message(&logs).map_or(&found, |error| &error.found);
            let mut result = ExplainV1::found(query, found).with_logs(Some(logs.into_json(&errors, &files)));
            result.parts = Some(answer.json.parts);
            write_json(&result, io.out)?;
        }
    }
    Ok(())
}

fn describe(
    logs: &DescribedLogs,
    tables: LogTables<'_>,
    focus: &Focus<'_>,
    reply: Option<&Answer>,
    limits: RowLimits,
) -> FinishedAnswer {
    let mut answer = describe_logs(logs, tables, focus, limits);
    if let Some(reply) = reply {
        answer.append(reply.clone());
    }
    answer.finish()
}

/// Describes what logs show, with as many rows in its tables as fit a console.
fn fit_to_console(
    logs: &DescribedLogs,
    tables: LogTables<'_>,
    focus: &Focus<'_>,
    reply: Option<&Answer>,
) -> FinishedAnswer {
    let mut limits = RowLimits::FULL;
    loop {
        let answer = describe(logs, tables, focus, reply, limits);
        match limits.shortened() {
            Some(shorter) if !render::fitting::fits_console(&answer.parts) => limits = shorter,
            _ => return answer,
        }
    }
}
