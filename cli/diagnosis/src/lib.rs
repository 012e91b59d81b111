//! Finds a cluster's problems, their causes and their fixes, as data. Begin with [`checkup::Checkup`].
//!
//! This crate uses the simulator, the validator, the shipped scenarios and `callboard-text`, and reads no disk.
//! Each module answers one question:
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
//! * `reference` recognizes pasted messages and symptoms, which `messages/` lists, and cites Microsoft.
//! * `proof` has the results of the gate for advice, which lies in `callboard-plan`.
//!
//! # The types that say what is wrong
//!
//! These types come from several crates. Each answers a different question:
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

#![allow(missing_docs, reason = "only callboard's own crates use these items")]

pub mod blind_spots;
pub mod chains;
pub mod checkup;
pub mod difference;
pub mod fault_recoveries;
pub mod findings;
pub mod headroom;
pub mod lessons;
pub mod log_errors;
pub mod outages;
pub mod proof;
pub mod readers;
pub mod recovery;
pub mod reference;
pub mod replay;
pub mod reservations;
pub mod shortcuts;
pub mod single_failures;
pub mod skipped;
pub mod ssis_after_run;
pub mod ssis_layout;
pub mod store_access;
pub mod sweep;
pub mod sweep_recoveries;
pub mod sweep_rows;
