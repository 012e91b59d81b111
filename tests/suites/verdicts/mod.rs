//! The answers of `what-if`, `diff` and `compare`.

mod already_broken;
mod answers;
mod any_outage;
mod availability_answers;
mod compare;
mod diff;
mod diff_settings;
mod explain_estate;
mod fault_laws;
pub(crate) mod gate_laws;
mod implied_facts;
mod objection_laws;
mod one_verdict;
mod other_side;
mod proved_advice;
mod recovery_fixes;
mod recovery_laws;
mod takeover;
mod takeover_laws;
mod verdict_laws;
mod waits;
mod what_has_gone;
mod what_if;
