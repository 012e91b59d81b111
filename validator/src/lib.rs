//! The text boundary: reads every file format into a document, reports findings, lowers to the model.
//!
//! Begin with
//!
//! * [`check::check`]: an estate, a scenario, a configuration file or a registry export in, a [`finding::Report`] out.
//! * [`check::scenario`]: a scenario to simulate. [`check::Rehearsal::play`] gives a run with the verdict of `callboard run`.
//! * [`outcome::Outcome::of`]: the same for any scenario of a suite, also where Windows would refuse the estate.
//! * [`import::import`]: the exports of a real cluster in, an estate out.
//! * [`change::LiveCluster`]: a simulated cluster whose settings are read and written one by one.
//! * [`keys::Key`]: each key of an estate, with its unit, range, default and name in Windows.
//! * [`what_if::read`]: an estate and orders or faults in, something for `callboard_sim::chain::play` out.
//!
//! Nothing here touches a disk. Files come from a [`files::Files`]: a function that reads them, [`files::MemoryFiles`], or
//! `callboard::files()`. `docs/library.md` in the project has a complete program for each use.

pub mod artefact;
pub mod change;
pub mod check;
pub mod document;
pub mod finding;
pub mod import;
pub mod lower;
pub mod reader;
pub mod recorded;
pub mod redact;
pub mod rules;
pub mod settings;
pub mod source;
pub mod survey;
pub mod syntax;
pub mod words;

pub use check::what_if;
pub use document::keys;
pub use finding::{ledger, suggestion};
pub use lower::lesson;
pub use rules::rule;
pub use source::files;
pub use survey::script;
pub use survey::script::{asked, written};
