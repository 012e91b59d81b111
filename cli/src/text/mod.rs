//! Text utilities for all outputs: escaping, quoting and line wrapping.

mod fingerprint;
pub(crate) mod phrases;
pub(crate) mod powershell;
mod printable;
pub mod prose;
mod quoted;
pub(crate) mod tsql;

pub(crate) use fingerprint::{fingerprint, sha256};
pub(crate) use printable::{begins_command, is_hidden, plural, without_commands};
pub use printable::{printable, printable_lines};
pub(crate) use quoted::Quoted;
pub use quoted::quoted_words;
