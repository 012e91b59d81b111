//! Recorded delegation cases: a table is read, each case is simulated, and what comes is compared with what was
//! recorded.

mod base;
mod judge;
mod lower;
mod read;

use callboard_sim::delegation::directory::Directory;
use callboard_sim::delegation::hop::{Hop, Mechanism};
use callboard_sim::delegation::mode::Mode;
use callboard_sim::delegation::step::StepKind;

use crate::source::{Place, Sources};
use crate::syntax::Complaint;

pub use judge::{Difference, Mismatch, Tally, Verified, verify};
pub use read::read;

/// A table that was read.
#[derive(Debug, Default)]
pub struct CaseTable {
    /// The file.
    pub sources: Sources,
    /// The errors in the file. If there are any, `cases` is empty.
    pub complaints: Vec<Complaint>,
    /// Harmless remarks about parts that were not read.
    pub notes: Vec<Complaint>,
    /// The cases, in the order of the file.
    pub cases: Vec<Case>,
}

/// The former name of [`CaseTable`].
#[deprecated = "use `CaseTable`"]
#[doc(hidden)]
pub type Table = CaseTable;

/// A case.
#[derive(Debug, Clone)]
pub struct Case {
    /// The unique name of the case.
    pub id: String,
    /// The position of the case in its file.
    pub place: Place,
    /// The directory as the case sets it up.
    pub directory: Directory,
    /// The connection that the case attempts.
    pub hop: Hop,
    /// The recorded result for each KDC.
    pub recorded: Vec<(Mode, Recorded)>,
}

/// The expected result of a case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Recorded {
    /// Neither a recording nor a document gives the result.
    Unknown,
    /// The result was observed on a real KDC.
    Observed(Observed),
    /// Derived from the published rules.
    Published(Published),
}

/// The answers of a real KDC.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Observed {
    /// Whether the hop works.
    pub ok: bool,
    /// The way the front service went on.
    pub mechanism: Option<Mechanism>,
    /// The step that failed.
    pub failed_step: Option<StepKind>,
    /// The name of its error.
    pub error: Option<String>,
    /// The name in the ticket at the back service.
    pub sql_sees: Option<String>,
    /// The exchanges.
    pub steps: Vec<ObservedStep>,
}

/// An exchange.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ObservedStep {
    /// The kind of exchange.
    pub kind: StepKind,
    /// Whether it went well.
    pub ok: bool,
    /// The flags of the ticket it gave.
    pub flags: Option<Vec<String>>,
    /// The encryption type of that ticket, if it was recorded.
    pub cipher: Option<String>,
}

/// The result that follows from Microsoft's documents.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Published {
    /// Whether the hop works.
    pub ok: bool,
    /// The step that fails.
    pub failed_step: Option<StepKind>,
    /// The name of its error, where it is established.
    pub error: Option<String>,
    /// The extended error, if the documents state one.
    pub ntstatus: Option<String>,
    /// The name in the ticket at the back service.
    pub sql_sees: Option<String>,
    /// Whether the ticket from S4U2Self is forwardable, where they say.
    pub s4u2self_forwardable: Option<bool>,
    /// The encryption type of the last ticket, if they state it.
    pub cipher: Option<String>,
}
