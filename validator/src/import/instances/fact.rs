//! The rows of `query.sql` that are about the instance that answered. All have the same five columns.

use callboard_sim::model::server_object::ServerObjectKind;

use crate::import::record::{ExportRecord, PropertyValue};

/// The cell that stands for no value.
pub(in crate::import) const NO_VALUE: &str = "-";

/// The subject of a row. The comments name its state, its detail and its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::import) enum Subject {
    /// `enabled` or `disabled`; a login's SID, a job's group, or a target; the object.
    Object(ServerObjectKind),
    /// The replica; the address; the group.
    RoutingUrl,
    /// The replica; `PRIORITY:TARGET`; the group.
    Route,
    /// The replica; the connections that it allows; the group.
    PrimaryRole,
    /// The replica; seconds; the group.
    Redo,
    /// Nothing; minutes since the last; the database.
    LogBackup,
    /// The id of the group; the SID; the user.
    User,
    /// The id of the group; nothing; a database that the account cannot open.
    ClosedDatabase,
    /// The id of the group; the SID; the login.
    Session,
    /// The id of the group; nothing; the computer.
    DirectClient,
    /// Nothing; nothing; the account.
    ServiceAccount,
    /// Nothing; nothing; the part whose rows are all there.
    WasRead,
    /// Nothing; nothing; the part whose rows are not all there.
    NotRead,
    /// The group; nothing; an object that dbatools did not find.
    Lacks(ServerObjectKind),
}

/// The parts that are no kind of object. The others are named as their kind is.
pub(super) mod part {
    pub(in crate::import) const ROUTING: &str = "routing";
    pub(in crate::import) const LOG_BACKUP: &str = "log-backup";
    pub(in crate::import) const USER: &str = "user";
    pub(in crate::import) const SESSION: &str = "session";
    /// All objects, if the session saw those of a contained group instead.
    pub(in crate::import) const INSTANCE: &str = "instance";
}

const KEYWORDS: [(&str, Subject); 17] = [
    ("HAS_LOGIN", Subject::Object(ServerObjectKind::Login)),
    ("HAS_JOB", Subject::Object(ServerObjectKind::Job)),
    ("HAS_LINKED_SERVER", Subject::Object(ServerObjectKind::LinkedServer)),
    ("HAS_CREDENTIAL", Subject::Object(ServerObjectKind::Credential)),
    ("HAS_DATABASE", Subject::Object(ServerObjectKind::Database)),
    ("HAS_ROUTING_URL", Subject::RoutingUrl),
    ("HAS_ROUTE", Subject::Route),
    ("HAS_PRIMARY_ROLE", Subject::PrimaryRole),
    ("HAS_REDO", Subject::Redo),
    ("HAS_LOG_BACKUP", Subject::LogBackup),
    ("HAS_USER", Subject::User),
    ("HAS_CLOSED_DATABASE", Subject::ClosedDatabase),
    ("HAS_SESSION", Subject::Session),
    ("HAS_DIRECT_CLIENT", Subject::DirectClient),
    ("HAS_SERVICE_ACCOUNT", Subject::ServiceAccount),
    ("WAS_READ", Subject::WasRead),
    ("NOT_READ", Subject::NotRead),
];

impl Subject {
    pub(in crate::import) fn named(keyword: &str) -> Option<Subject> {
        KEYWORDS.iter().find(|(known, _)| *known == keyword).map(|(_, subject)| *subject)
    }

    /// Returns the part that is incomplete if a row with this subject is lost.
    pub(super) fn part(self) -> &'static str {
        match self {
            Subject::Object(kind) | Subject::Lacks(kind) => kind.info().name,
            Subject::RoutingUrl | Subject::Route | Subject::PrimaryRole => part::ROUTING,
            Subject::LogBackup => part::LOG_BACKUP,
            Subject::User | Subject::ClosedDatabase => part::USER,
            Subject::Redo | Subject::Session | Subject::DirectClient | Subject::ServiceAccount => {
                part::SESSION
            }
            Subject::WasRead | Subject::NotRead => part::INSTANCE,
        }
    }
}

/// One row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::import) struct InstanceFact {
    pub(in crate::import) line: usize,
    pub(in crate::import) server: String,
    pub(in crate::import) subject: Subject,
    pub(in crate::import) state: String,
    pub(in crate::import) detail: String,
    pub(in crate::import) name: String,
}

impl InstanceFact {
    /// Creates a fact with only a name.
    pub(super) fn named(line: usize, server: &str, subject: Subject, name: &str) -> InstanceFact {
        InstanceFact {
            line,
            server: server.to_owned(),
            subject,
            state: NO_VALUE.to_owned(),
            detail: NO_VALUE.to_owned(),
            name: name.to_owned(),
        }
    }

    /// Creates a fact from the last three cells of its row. If one is lost or cut, the fact says instead that
    /// its part was not read, so that the object is not taken for missing.
    pub(in crate::import) fn new(
        line: usize,
        server: &str,
        subject: Subject,
        cells: [Option<&str>; 3],
    ) -> InstanceFact {
        let is_whole =
            |cell: &&str| !cell.is_empty() && !cell.ends_with("...") && !cell.ends_with('\u{2026}');
        match cells.map(|cell| cell.filter(is_whole)) {
            [Some(state), Some(detail), Some(name)] => InstanceFact {
                state: state.to_owned(),
                detail: detail.to_owned(),
                ..InstanceFact::named(line, server, subject, name)
            },
            _ => InstanceFact {
                state: DAMAGED.to_owned(),
                ..InstanceFact::named(line, server, Subject::NotRead, subject.part())
            },
        }
    }

    /// Reads a row of a list, of JSON or of CLIXML.
    pub(super) fn from_record(record: &ExportRecord) -> Option<InstanceFact> {
        let server = record.get_text("readon")?.trim();
        let subject = Subject::named(record.get_text("fact")?.trim())?;
        let cells = ["factstate", "factdetail", "factname"].map(|column| match record.get(column)? {
            PropertyValue::Text(text) => Some(text.trim()),
            PropertyValue::List(_) | PropertyValue::Unreadable => None,
        });
        Some(InstanceFact::new(record.line, server, subject, cells))
    }

    pub(super) fn is_damaged(&self) -> bool {
        self.subject == Subject::NotRead && self.state == DAMAGED
    }
}

/// The state of a fact that stands for a row that could not be read.
const DAMAGED: &str = "damaged";
