//! Kerberos delegation and `hop`.

mod chain_fixes;
mod chain_laws;
mod chain_page;
mod chain_rules;
mod check_laws;
mod collector;
mod default_laws;
mod delegation;
mod delegation_laws;
mod error_laws;
mod errors;
mod every_store;
mod evidence;
mod hop_estate;
mod hop_programs;
mod hop_verify;
mod lab;
mod one_round;
mod pasted;
mod question_laws;
mod questions;
mod sequencers;
mod ssis_service;
mod store_laws;
mod trusts;
