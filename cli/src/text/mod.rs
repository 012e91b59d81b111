//! Text utilities for all outputs: escaping, quoting and line wrapping.
//!
//! The phrases that several outputs share are here too, such as the wording of each fix in `fixes`.

pub(crate) mod edits;
mod fingerprint;
pub(crate) mod fixes;
pub(crate) mod headroom;
pub(crate) mod like_groups;
pub(crate) mod line;
pub(crate) mod phrases;
pub(crate) mod powershell;
mod printable;
pub(crate) mod prose;
mod quoted;
pub(crate) mod repairs;
pub(crate) mod side_effects;
pub(crate) mod takeover;
pub(crate) mod transactions;
pub(crate) mod tsql;
pub(crate) mod tsql_blocks;

pub(crate) use fingerprint::{fingerprint, sha256};
pub(crate) use printable::{count_with_noun, escape_ci_log_commands, is_ci_log_command_at, is_unprintable};
pub use printable::{printable, printable_lines};
pub(crate) use quoted::QuotedIfNeeded;
pub(crate) use quoted::quoted_words;
