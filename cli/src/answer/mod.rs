//! Words the short answer of each command. It decides nothing: verdicts, causes and fixes come from
//! `analysis` and the simulator.
//!
//! The modules of the commands use the shared ones, and never each other.
//!
//! `model` defines an answer as one headline and one list of statements. `phrases`, `chains`, `broken_chains`,
//! `checkup` and `simulation` are shared too. Each other module chooses what one command shows.

// The answer model.
pub(crate) mod model;

// Wording that several commands share.
pub(crate) mod broken_chains;
pub(crate) mod chains;
pub(crate) mod checkup;
pub(crate) mod phrases;
pub(crate) mod simulation;

// One module for each command.
pub(crate) mod apply;
pub(crate) mod compare;
pub(crate) mod complaint;
pub(crate) mod diff;
pub(crate) mod explain;
pub(crate) mod findings;
pub(crate) mod fleet;
pub(crate) mod hop;
pub(crate) mod import;
pub(crate) mod incident;
pub(crate) mod logon;
pub(crate) mod message;
pub(crate) mod plan;
pub(crate) mod progress;
pub(crate) mod redact;
pub(crate) mod runs;
pub(crate) mod sample;
pub(crate) mod sweep;
pub(crate) mod what_if;

pub(crate) use model::{
    Answer, Citation, FinishedAnswer, FixId, Halves, Headline, Mention, Priority, Prominence, Statement,
    Subject, Table, Unknown, unquote,
};
