//! Decides which errors of some logs are known, which of them still hold at the end, and which come first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use callboard_validator::logs::{
    ErrorKind, LastingFault, LastingKind, LogDiagnosis, LogPlace, LoggedError, Observation,
};

use crate::reference::complaints::{Complaint, mentions, terms_of};
use crate::reference::messages::find::{LoggedMessage, MatchQuality, search_log_error};
use crate::reference::messages::traits::MessageKind;
use crate::reference::messages::{Code, Entry};

/// The time within which errors are taken for one chain of cause and effect (assumed).
const CHAIN_MS: u64 = 10_000;
const MAX_CHAIN_LENGTH: usize = 12;
/// The distance from a record of an incident within which an error belongs to it.
const INCIDENT_MS: u64 = 120_000;
/// Any server refuses some logins, and some connections that are none of a client.
const EVERYDAY_SQL_ERRORS: [u32; 7] = [18456, 18452, 18470, 17806, 17828, 17832, 17836];
/// The terms by which a question and the title of an error have the same subject.
const SUBJECT_TERMS: [&str; 9] =
    ["login", "tlog", "backup", "listener", "kerberos", "linkedserver", "seeding", "endpoint", "witness"];

/// The most important comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ErrorState {
    Unresolved,
    /// The logs do not say whether it lasts.
    Logged,
    InIncident,
    Routine,
    Resolved,
    /// SQL Server itself says that it needs no action.
    Notice,
}

pub struct KnownError {
    /// The last one.
    pub message: LoggedMessage,
    pub count: usize,
    pub last: LogPlace,
    pub state: ErrorState,
    pub is_asked: bool,
    /// Whether the timeline of an incident has its last record.
    pub is_in_timeline: bool,
    pub follows_incidents: bool,
    names: BTreeSet<String>,
}

/// The faults of one kind and one reason that last to the end of a server's logs.
pub struct OpenFault {
    pub latest: LastingFault,
    pub subjects: Vec<String>,
    pub message: Option<LoggedMessage>,
    pub reason: Option<LoggedMessage>,
    /// Whether it began after the last incident was over.
    pub follows_incidents: bool,
    pub is_asked: bool,
}

/// Both lists have the most important first.
#[derive(Default)]
pub struct LogErrors {
    pub open: Vec<OpenFault>,
    pub known: Vec<KnownError>,
}

impl LogErrors {
    pub fn of(diagnosis: &LogDiagnosis) -> LogErrors {
        let records = Vec::from_iter(diagnosis.incidents.iter().flat_map(|one| &one.timeline));
        let mut errors = LogErrors::default();
        for fault in diagnosis.lasting_faults.iter().rev().filter(|fault| fault.end.is_none()) {
            errors.add_open(fault, &records);
        }
        errors.open.sort_by_key(|fault| fault.latest.kind);
        for error in diagnosis.errors.iter().rev() {
            // A viewer that lists the newest first has the text before its number.
            let is_second_half = !error.has_words
                && diagnosis.errors.iter().any(|other| {
                    other.kind == ErrorKind::Text
                        && other.last.line + 1 == error.last.line
                        && other.last.is_within(0, error.last)
                        && look_up(other).is_some()
                });
            if let Some(message) = look_up(error).filter(|_| !is_second_half) {
                let state = state_of(error, &message, &diagnosis.lasting_faults, &records);
                errors.add_known(error, message, state, &records);
            }
        }
        errors.sort();
        errors
    }

    fn add_open(&mut self, fault: &LastingFault, records: &[&Observation]) {
        let is_in_incident = is_near(fault.last, records);
        // The incident says what became of the other replica, or of the cluster.
        if matches!(fault.kind, LastingKind::Disconnected | LastingKind::WaitsForCluster) && is_in_incident {
            return;
        }
        let message = search_log_error(&fault.text);
        let reason = reasons_of(fault).iter().filter_map(|text| search_log_error(text)).min_by_key(weakness);
        let id = |message: &Option<LoggedMessage>| message.as_ref().map(|one| one.entry().id);
        let is_alike = |known: &&mut OpenFault| {
            (known.latest.kind, &known.latest.node) == (fault.kind, &fault.node)
                && id(&known.message) == id(&message)
                && id(&known.reason) == id(&reason)
        };
        match self.open.iter_mut().find(is_alike) {
            Some(known) if known.subjects.contains(&fault.subject) => {}
            Some(known) => known.subjects.push(fault.subject.clone()),
            None => self.open.push(OpenFault {
                latest: fault.clone(),
                subjects: vec![fault.subject.clone()],
                message,
                reason,
                follows_incidents: !is_in_incident && follows(fault.last, records),
                is_asked: false,
            }),
        }
    }

    /// The errors must come with the latest first.
    fn add_known(
        &mut self,
        error: &LoggedError,
        message: LoggedMessage,
        state: ErrorState,
        records: &[&Observation],
    ) {
        let id =
            |one: &LoggedMessage| (one.entry().id, one.found.outer.map(|outer| outer.id), one.is_notice());
        let is_own = |one: &&Observation| {
            // An incident has the line of the number, and the count that of the text below it.
            let lines =
                error.last.line.saturating_sub(usize::from(error.kind == ErrorKind::Sql && error.has_words))
                    ..=error.last.line;
            one.file_index == error.last.file_index && lines.contains(&one.line)
        };
        if let Some(known) = self.known.iter_mut().find(|known| id(&known.message) == id(&message)) {
            known.count += error.count;
            known.state = known.state.min(state);
            known.names.extend(error.names.iter().cloned());
            return;
        }
        self.known.push(KnownError {
            message,
            count: error.count,
            last: error.last,
            state,
            is_asked: false,
            is_in_timeline: records.iter().any(is_own),
            follows_incidents: follows(error.last, records),
            names: error.names.clone(),
        });
    }

    /// Puts first what a question is about: by its symptom, by the message that it is, or by a name.
    pub fn prefer(&mut self, question: &str, complaint: Option<&Complaint>, asked: Option<&Entry>) {
        let text = question.to_lowercase();
        let mut terms = terms_of(complaint.map_or(question, |one| &one.title));
        terms.retain(|term| asked.is_none() && SUBJECT_TERMS.contains(term));
        let is_meant = |message: &LoggedMessage| {
            message.found.matches.iter().any(|entry| {
                asked.is_some_and(|asked| asked.id == entry.id)
                    || complaint.is_some_and(|one| one.is_shown_by(entry.id))
                    || terms_of(entry.title).iter().any(|term| terms.contains(term))
            })
        };
        for error in &mut self.known {
            let is_current = !matches!(error.state, ErrorState::Resolved | ErrorState::Notice);
            let is_named =
                error.state != ErrorState::InIncident && error.names.iter().any(|name| mentions(&text, name));
            error.is_asked = is_current && (is_meant(&error.message) || is_named);
        }
        for fault in &mut self.open {
            fault.subjects.sort_by_key(|name| !mentions(&text, name));
            fault.is_asked = fault.message.iter().any(is_meant) || mentions(&text, &fault.subjects[0]);
        }
        self.open.sort_by_key(|fault| (!mentions(&text, &fault.subjects[0]), !fault.is_asked));
        self.sort();
    }

    fn sort(&mut self) {
        self.known.sort_by_key(|error| (!error.is_asked, error.state, Reverse(error.last.order())));
    }

    /// Returns the most important error that is no open fault, and what it means together with those around it.
    pub fn lead(&self) -> Option<(&KnownError, LoggedMessage)> {
        let current = self.known.iter().filter(|one| {
            matches!(one.state, ErrorState::Logged | ErrorState::InIncident | ErrorState::Routine)
        });
        let first = current.clone().next()?;
        let chain =
            current.filter(|one| one.state == first.state && one.last.is_within(CHAIN_MS, first.last));
        let mut chain = Vec::from_iter(chain.take(MAX_CHAIN_LENGTH));
        chain.sort_by_key(|one| one.last.order());
        let texts = Vec::from_iter(chain.iter().map(|one| one.message.text.as_str()));
        Some((first, search_log_error(&texts.join("\n")).unwrap_or_else(|| first.message.clone())))
    }

    /// Whether there is more than every server logs.
    pub fn has_findings(&self) -> bool {
        !self.open.is_empty() || self.known.iter().any(|one| one.is_asked || one.state < ErrorState::Routine)
    }
}

/// Returns the errors that can have led to a fault. The other faults state their own reason.
pub fn reasons_of(fault: &LastingFault) -> &[String] {
    match fault.kind {
        LastingKind::Suspended
            if ["SUSPEND_FROM_USER", "SUSPEND_FROM_PARTNER"].iter().any(|by| fault.text.contains(by)) =>
        {
            &[]
        }
        LastingKind::Suspended | LastingKind::NotRecovered => &fault.reasons,
        LastingKind::LogFull | LastingKind::Disconnected | LastingKind::WaitsForCluster => &[],
    }
}

fn weakness(message: &LoggedMessage) -> (MessageKind, bool) {
    (message.entry().traits.kind, message.found.quality == MatchQuality::InnerOnly)
}

/// A number in a text counts only if it is that of the record.
fn look_up(error: &LoggedError) -> Option<LoggedMessage> {
    let by_text = search_log_error(&error.text).filter(LoggedMessage::is_by_text);
    by_text.or_else(|| match error.kind {
        ErrorKind::Sql => search_log_error(&format!("Msg {}\n{}", error.number?, error.text)),
        ErrorKind::Event => search_log_error(&format!("Event {}\n{}", error.number?, error.text)),
        ErrorKind::ClusterError => search_log_error(&error.text),
        ErrorKind::OtherEvent | ErrorKind::ClusterTrace | ErrorKind::Text => None,
    })
}

fn state_of(
    error: &LoggedError,
    message: &LoggedMessage,
    faults: &[LastingFault],
    records: &[&Observation],
) -> ErrorState {
    let entry = message.entry();
    let is_in_incident = is_near(error.last, records);
    let is_part_of = |fault: &&LastingFault| {
        let is_about_it = fault.text == error.text
            || reasons_of(fault).contains(&error.text)
            || entry.traits.kind == MessageKind::Consequence;
        // The same message about another database has one count with it.
        let is_counted_with_it = error.names.contains(&fault.subject)
            && fault.text.split('\'').next() == error.text.split('\'').next();
        (is_about_it && fault.last.is_within(CHAIN_MS, error.last)
            || is_counted_with_it && fault.end.is_none())
            && !(fault.kind == LastingKind::Disconnected && is_in_incident)
    };
    let is_everyday = |number: &u32| {
        error.number == Some(*number)
            || message.found.matches.iter().any(|one| one.codes.contains(&Code::Sql(*number)))
    };
    let is_routine = !entry.traits.symptoms.is_empty() && error.kind != ErrorKind::Sql
        || message.text.contains("Login failed for user")
        || EVERYDAY_SQL_ERRORS.iter().any(is_everyday)
        || message.found.quality == MatchQuality::InnerOnly && error.kind != ErrorKind::Sql;
    match faults.iter().filter(is_part_of).map(|fault| fault.end.is_some()).min() {
        Some(false) => ErrorState::Unresolved,
        Some(true) => ErrorState::Resolved,
        None if message.is_notice() => ErrorState::Notice,
        None if is_routine => ErrorState::Routine,
        None if is_in_incident => ErrorState::InIncident,
        None => ErrorState::Logged,
    }
}

fn follows(place: LogPlace, records: &[&Observation]) -> bool {
    records.iter().all(|one| {
        LogPlace { file_index: one.file_index, line: one.line, time: one.time }.order() < place.order()
    })
}

/// Another log has either the clock of the record or that of the answer.
fn is_near(place: LogPlace, records: &[&Observation]) -> bool {
    let mut times = records.iter().flat_map(|one| [one.time, one.time_on_clock()]);
    times.any(|time| place.is_within(INCIDENT_MS, LogPlace { time, ..place }))
}
