//! The rows of `query.sql` that are about the instance that answered. All have the same five columns.

use callboard_check::words::names::{folded, same_name};
use callboard_sim::model::server_object::ServerObjectKind;
use serde::{Deserialize, Serialize};

use super::part::{KindName, Part};
use crate::record::ExportRecord;

/// The cell that stands for no value.
pub(crate) const NO_VALUE: &str = "-";

/// The subject of a row. The comments name its state, its detail and its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Subject {
    /// `enabled` or `disabled`; a login's SID, a job's group, or a target; the object.
    Object(#[serde(with = "KindName")] ServerObjectKind),
    /// Nothing; nothing; the collation of the instance.
    Collation,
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
    /// The same for a member of sysadmin, which needs no user.
    AdminSession,
    /// The id of the group; nothing; the computer.
    DirectClient,
    /// `engine` or `other`, if that was collected; nothing; the account.
    ServiceAccount,
    /// Nothing; the time, if that was collected; the part whose rows are all there.
    WasRead,
    /// `NUMBER:LINE` of an error, if any; the same time; the part that was refused, then `: ` and the message.
    NotRead,
    /// The group; nothing; an object that dbatools did not find.
    Lacks(#[serde(with = "KindName")] ServerObjectKind),
    /// As [`Subject::Object`], from a list of dbatools.
    Listed(#[serde(with = "KindName")] ServerObjectKind),
    /// `trustworthy` or nothing; the SID of its owner; the database.
    Owner,
    /// Nothing; its family; a database whose master key the instance opens.
    MasterKey,
    /// Nothing; a family of databases for which the password of a master key is stored; nothing.
    KeyFamily,
    /// Nothing; nothing; a database whose assemblies are loaded.
    Assembly,
    /// Nothing; nothing; a database with replication or change data capture.
    LogReader,
    /// Nothing; nothing; `clr` or `T1448`, if that is on.
    Option,
    /// `G`, `W` or `D` for denied; the SID of the grantee; the permission, on the server or on its endpoint.
    Permission,
    /// The SID of a server role; that of a member; the role.
    RoleMember,
    /// Nothing; the SID; a login that is a Windows group.
    WindowsGroup,
    /// Its state; the SID of its owner; its kinds of authentication.
    Endpoint,
    /// Nothing; minutes until the endpoint's certificate expires; nothing.
    Certificate,
    /// A state other than ONLINE; nothing; the database.
    DatabaseState,
    /// The reason why its log is kept; nothing; the database.
    LogWait,
    /// The replica; the id of the group; the reason.
    SuspendReason,
    /// The replica; the id of the group; KB.
    SendQueue,
    /// The replica; the id of the group; the message.
    ConnectError,
    /// Nothing; minutes since the oldest open one began; the database.
    Transaction,
    /// Its synchronization health; the id of a distributed group; the side that receives.
    LinkHealth,
    /// `ID:TYPE:SIZE:MAX_SIZE:GROWTH:IS_PERCENT:`, in pages; `FOLDER:`, a number; the database.
    File,
    /// `FOLDER:`; `TOTAL:FREE:`, in MB; the mount point.
    Volume,
    /// `USED:`, in KB; `BYTES:MINUTES:` since the instance started; the database.
    LogUse,
    /// `HOURS:HOURS_WITH_BACKUP:`; `BYTES:BYTES_OF_BUSIEST_HOUR:`; the database.
    LogRate,
}

const KEYWORDS: &[(&str, Subject)] = &[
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
    ("HAS_ADMIN_SESSION", Subject::AdminSession),
    ("HAS_COLLATION", Subject::Collation),
    ("HAS_DIRECT_CLIENT", Subject::DirectClient),
    ("HAS_SERVICE_ACCOUNT", Subject::ServiceAccount),
    ("HAS_OWNER", Subject::Owner),
    ("HAS_MASTER_KEY", Subject::MasterKey),
    ("HAS_KEY_FAMILY", Subject::KeyFamily),
    ("HAS_ASSEMBLY", Subject::Assembly),
    ("HAS_LOG_READER", Subject::LogReader),
    ("HAS_OPTION", Subject::Option),
    ("HAS_PERMISSION", Subject::Permission),
    ("HAS_ROLE_MEMBER", Subject::RoleMember),
    ("HAS_WINDOWS_GROUP", Subject::WindowsGroup),
    ("HAS_ENDPOINT", Subject::Endpoint),
    ("HAS_CERTIFICATE", Subject::Certificate),
    ("HAS_DATABASE_STATE", Subject::DatabaseState),
    ("HAS_LOG_WAIT", Subject::LogWait),
    ("HAS_SUSPEND_REASON", Subject::SuspendReason),
    ("HAS_SEND_QUEUE", Subject::SendQueue),
    ("HAS_CONNECT_ERROR", Subject::ConnectError),
    ("HAS_LINK_HEALTH", Subject::LinkHealth),
    ("HAS_TRANSACTION", Subject::Transaction),
    ("HAS_FILE", Subject::File),
    ("HAS_VOLUME", Subject::Volume),
    ("HAS_LOG_USE", Subject::LogUse),
    ("HAS_LOG_RATE", Subject::LogRate),
    ("WAS_READ", Subject::WasRead),
    ("NOT_READ", Subject::NotRead),
];

impl Subject {
    pub(crate) fn named(keyword: &str) -> Option<Subject> {
        KEYWORDS.iter().find(|(known, _)| *known == keyword).map(|(_, subject)| *subject)
    }

    /// Returns its word in the column `fact`; `None` for a row of dbatools.
    pub(crate) fn keyword(self) -> Option<&'static str> {
        KEYWORDS.iter().find(|(_, subject)| *subject == self).map(|(keyword, _)| *keyword)
    }

    pub(crate) fn ends_part(self) -> bool {
        self.part().is_none()
    }

    /// Returns whether its cells are lists of numbers, which show by themselves whether they are whole.
    pub(super) fn has_number_lists(self) -> bool {
        matches!(self, Subject::File | Subject::Volume | Subject::LogUse | Subject::LogRate)
    }

    /// Returns the part that has such rows; `None` for a row that ends a part.
    pub(super) fn part(self) -> Option<Part> {
        Some(match self {
            Subject::Object(kind) | Subject::Listed(kind) => Part::Objects(kind),
            Subject::Lacks(kind) => Part::Lacking(kind),
            Subject::Collation => Part::LOGINS,
            Subject::RoutingUrl | Subject::Route | Subject::PrimaryRole => Part::Routing,
            Subject::LogBackup => Part::LogBackups,
            Subject::Owner
            | Subject::MasterKey
            | Subject::KeyFamily
            | Subject::Assembly
            | Subject::LogReader
            | Subject::Option => Part::DatabaseSettings,
            Subject::User | Subject::ClosedDatabase => Part::Users,
            Subject::Redo
            | Subject::Session
            | Subject::AdminSession
            | Subject::DirectClient
            | Subject::ServiceAccount => Part::Sessions,
            Subject::Permission | Subject::RoleMember | Subject::WindowsGroup => Part::Permissions,
            Subject::Endpoint | Subject::Certificate => Part::Endpoint,
            Subject::DatabaseState
            | Subject::LogWait
            | Subject::SuspendReason
            | Subject::SendQueue
            | Subject::LinkHealth
            | Subject::ConnectError => Part::Health,
            Subject::Transaction => Part::Transactions,
            Subject::File | Subject::Volume | Subject::LogUse => Part::Space,
            Subject::LogRate => Part::LogRates,
            Subject::WasRead | Subject::NotRead => return None,
        })
    }
}

/// One row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct InstanceFact {
    pub(crate) line: usize,
    #[serde(skip)]
    pub(crate) server: String,
    pub(crate) subject: Subject,
    pub(crate) state: String,
    pub(crate) detail: String,
    pub(crate) name: String,
    /// Whether `detail` has only the beginning of its value, or nothing of it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_detail_partial: bool,
    /// Whether so much is lost that the row shows only that its part is incomplete.
    #[serde(skip)]
    pub(crate) is_damaged: bool,
}

/// Removes the dots with which PowerShell ends a cell that does not fit; `None` if there are none.
pub(crate) fn strip_ellipsis(cell: &str) -> Option<&str> {
    cell.strip_suffix("...").or_else(|| cell.strip_suffix('\u{2026}'))
}

impl InstanceFact {
    /// Creates a fact from the last three cells of its row, of which some may be lost.
    pub(crate) fn new(line: usize, server: &str, subject: Subject, cells: [Option<&str>; 3]) -> InstanceFact {
        let [state, detail, name] = cells.map(Option::unwrap_or_default);
        InstanceFact {
            line,
            server: server.to_owned(),
            subject,
            state: state.to_owned(),
            detail: strip_ellipsis(detail).unwrap_or(detail).to_owned(),
            name: name.to_owned(),
            is_detail_partial: detail.is_empty() || strip_ellipsis(detail).is_some(),
            is_damaged: state.is_empty() || name.is_empty() || strip_ellipsis(state).is_some(),
        }
    }

    /// Reads a row of a list, of JSON or of CLIXML.
    pub(super) fn from_record(record: &ExportRecord) -> Option<InstanceFact> {
        let subject = Subject::named(record.get_text("fact")?.trim())?;
        let server = record.sql_value(&["readon"]).unwrap_or("NULL");
        let cells =
            ["factstate", "factdetail", "factname"].map(|column| record.get_text(column).map(str::trim));
        Some(InstanceFact::new(record.line, server, subject, cells))
    }

    /// Returns the time in a row that ends a part, in Unix seconds.
    pub(crate) fn time(&self) -> Option<i64> {
        match self.subject.part() {
            Some(_) => None,
            None => self.detail.parse::<jiff::Timestamp>().ok().map(|time| time.as_second()),
        }
    }

    pub(super) fn is_disabled(&self) -> bool {
        self.state.eq_ignore_ascii_case("disabled")
    }

    /// Returns whether two rows are sure to differ in a SID or a target.
    pub(super) fn has_other_detail(&self, other: &InstanceFact) -> bool {
        let may_be = |one: &InstanceFact, whole: &InstanceFact| {
            one.detail == NO_VALUE
                || one.is_detail_partial && folded(&whole.detail).starts_with(&folded(&one.detail))
        };
        // The detail of a job is only evidence.
        self.detail != other.detail
            && self.subject != Subject::Object(ServerObjectKind::Job)
            && !same_name(&self.detail, &other.detail)
            && !may_be(self, other)
            && !may_be(other, self)
    }
}
