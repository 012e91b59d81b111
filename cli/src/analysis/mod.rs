//! Analyses that run the simulator. Each module answers one question and returns data, not text.
//!
//! * `checkup` makes the one list of problems, with their causes and fixes.
//! * `outages` selects the present outages that concern a question.
//! * `single_failures` finds the downtime (RTO) and data loss (RPO) of each single failure.
//! * `recovery` and its neighbors find recoveries and workarounds.
//! * `headroom` finds the time until a transaction log is full.
//! * `skipped` finds the servers that the collector has left out.
//! * `blind_spots` finds the scenarios that prove too little.
//! * `difference` compares two estates, and `replay` simulates a failover that was found in a log.
//! * `chains` looks for the causes of a failed chain of calls.
//! * `lessons` and `sweep` run lessons and sweeps.
//!
//! # The types that say what is wrong
//!
//! These types come from all three crates. Each answers a different question:
//!
//! * `Finding`: Which rule does a file break?
//! * `Flaw`: What does one node lack to run a role?
//! * `Gap`: Which login, job or other server object does a replica lack?
//! * `Stall`: Why does a secondary get no data? The root comes first.
//! * `Excess`: Which lag or queue puts a secondary or a link too far behind?
//! * `Unfitness`: Why can a replica not be the primary, even by force?
//! * `Objection`: Why does a node fail one of the six conditions of a takeover? One table says how each command
//!   treats it.
//! * `Defect`: What is broken in one state of the cluster?
//! * `HarmKind`: How does a run harm an object?
//! * `Symptom`, `Problem`: In a checkup: one sign of any of these, and all signs with one remedy. In `call_chain`,
//!   a `Symptom` is a family of logon errors.
//! * `Cause`, `CauseId`: Which single fact is wrong? Findings, objections and stored reports share the id, and
//!   nothing else tells two faults apart.
//! * `Complaint`: What does the user describe to `explain`?

pub(crate) mod blind_spots;
pub(crate) mod chains;
pub(crate) mod checkup;
pub mod difference;
pub(crate) mod fault_recoveries;
pub(crate) mod findings;
pub(crate) mod headroom;
pub mod lessons;
pub(crate) mod log_errors;
pub(crate) mod outages;
pub(crate) mod readers;
pub(crate) mod recovery;
pub(crate) mod replay;
pub(crate) mod reservations;
pub(crate) mod single_failures;
pub(crate) mod skipped;
pub(crate) mod ssis_after_run;
pub(crate) mod ssis_layout;
pub(crate) mod store_access;
pub(crate) mod sweep;
pub(crate) mod sweep_recoveries;
pub(crate) mod sweep_rows;
