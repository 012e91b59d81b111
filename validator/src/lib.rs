//! Reads callboard's input files, reports problems in them, and converts them to the simulator's model.
//!
//! An *estate* is a TOML file that describes a cluster. A *scenario* is a TOML file with an estate, a script
//! of faults and commands, and the expected results.
//!
//! This crate has no code. It gathers the five crates below `validator/` under one name. Entry points:
//!
//! * [`check::check`] validates an estate, a scenario, an SSIS configuration file or a registry export, and
//!   returns a [`finding::Report`].
//! * [`check::scenario`] loads a scenario. [`check::LoadedScenario::simulate`] runs it, as `callboard run`
//!   does.
//! * [`check::try_load_scenario`] also loads scenarios whose estate Windows would reject.
//! * [`import::import`] builds an estate from the exports of a real cluster.
//! * [`logs::LogSet`] finds the incidents in cluster.log, SQL Server's error log and event log exports.
//! * [`change::LiveCluster`] is a simulated cluster whose settings are read and written one by one.
//! * [`tsql::read`] reads the T-SQL that creates, changes and queries availability groups.
//! * [`keys::Key`] lists each key of an estate with its unit, range, default and name in Windows.
//! * [`what_if::read`] turns an estate and command-line actions into a chain of steps to simulate.
//!
//! These, and the types that they take and return, are meant for your programs. The other public items serve
//! callboard's own crates and tests.
//!
//! This crate never touches a disk. Files come from a [`files::Files`]: a function that reads them,
//! [`files::MemoryFiles`], or `callboard::files()`. `docs/contributing/library.md` has a complete program for
//! each use.
//!
//! ```
//! use callboard_validator::check;
//!
//! let estate = "windows-server = '2019'\nnode = [{ name = 'N1', node-wieght = 0 }]";
//! let files = |_name: &str| Ok::<_, String>(estate.as_bytes().to_vec());
//! let report = check::check(&files, "estate.toml");
//! assert!(report.findings.iter().any(|finding| finding.code == "SYN002"), "the key is misspelled");
//! ```

#[doc(inline)]
pub use {
    callboard_change::{self as change, settings},
    callboard_check::*,
    callboard_import::{self as import, redact},
    callboard_logs as logs, callboard_tsql as tsql,
};
