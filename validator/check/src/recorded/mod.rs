//! Reads recorded Kerberos delegation test cases, simulates each, and compares the result with the recording.

mod base;
mod judge;
mod lower;
mod read;

use callboard_sim::delegation::directory::Directory;
use callboard_sim::delegation::hop::{Hop, Mechanism};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::delegation::step::StepKind;

use crate::source::{Place, Sources};
use crate::syntax::Complaint;

pub use judge::{Difference, Mismatch, Tally, VerificationReport, verify};
pub use read::read;

/// The recorded test cases of one file, with the errors found while reading it.
#[derive(Debug, Default)]
pub struct CaseTable {
    /// The source text of the file, for showing the positions of errors.
    pub sources: Sources,
    /// The errors in the file. If there are any, `cases` is empty.
    pub complaints: Vec<Complaint>,
    /// Warnings about parts of the file that were ignored.
    pub notes: Vec<Complaint>,
    /// The test cases, in file order.
    pub cases: Vec<Case>,
}

/// One recorded Kerberos delegation test case.
#[derive(Debug, Clone)]
pub struct Case {
    /// The unique name of the test case.
    pub id: String,
    /// The position of the case in its file.
    pub(crate) place: Place,
    /// The domain accounts as the test case sets them up.
    pub directory: Directory,
    /// The Kerberos double hop that the test case attempts.
    pub hop: Hop,
    /// The recorded result for each KDC.
    pub recorded: Vec<(KdcMode, ExpectedResult)>,
}

/// The expected result of a Kerberos test case, by where that result comes from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ExpectedResult {
    /// Neither a recording nor a document gives the result.
    Unknown,
    /// The result was observed on a real KDC.
    Observed(ObservedResult),
    /// The result is derived from Microsoft's published rules.
    Published(DocumentedResult),
}

/// The result of a test case, as observed on a real KDC.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ObservedResult {
    /// Whether the double hop succeeded.
    pub(crate) ok: bool,
    /// The delegation mechanism that the middle service used.
    pub(crate) mechanism: Option<Mechanism>,
    /// The Kerberos exchange that failed on the real KDC, if any.
    pub failed_step: Option<StepKind>,
    /// The name of the error with which the Kerberos exchange failed.
    pub error: Option<String>,
    /// The account in the ticket that reached SQL Server.
    pub sql_sees: Option<String>,
    /// The Kerberos exchanges that were observed, in order.
    pub(crate) steps: Vec<ObservedStep>,
}

/// One Kerberos exchange, as observed on a real KDC.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ObservedStep {
    /// The kind of Kerberos exchange.
    pub(crate) kind: StepKind,
    /// Whether the Kerberos exchange succeeded.
    pub(crate) ok: bool,
    /// The flags of the ticket that the exchange returned, if any.
    pub(crate) flags: Option<Vec<String>>,
    /// The encryption type of the returned ticket, if it was recorded.
    pub(crate) cipher: Option<String>,
}

/// The result of a Kerberos test case that follows from Microsoft's documents.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DocumentedResult {
    /// Whether the double hop succeeds.
    pub(crate) ok: bool,
    /// The Kerberos exchange that fails according to Microsoft's documents, if any.
    pub failed_step: Option<StepKind>,
    /// The name of the error with which the Kerberos exchange fails, if Microsoft's documents state it.
    pub error: Option<String>,
    /// The NTSTATUS code that comes with the Kerberos error, if Microsoft's documents state one.
    pub(crate) ntstatus: Option<String>,
    /// The account in the ticket that reaches SQL Server.
    pub sql_sees: Option<String>,
    /// Whether the S4U2Self ticket is forwardable, if the documents state it.
    pub(crate) s4u2self_forwardable: Option<bool>,
    /// The encryption type of the last ticket, if the documents state it.
    pub(crate) cipher: Option<String>,
}
