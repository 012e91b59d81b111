//! Kerberos delegation and `hop`.

mod delegation;
mod delegation_laws;
mod hop_estate;
mod hop_programs;
mod hop_verify;
