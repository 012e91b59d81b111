//! What the program knows without any file: messages and their causes, the rules and statements of the documentation,
//! and what covers each of them.

pub mod coverage;
pub mod fidelity;
pub mod messages;
mod observed;
pub mod source_page;

/// What a reader must know to adapt printed commands.
pub(crate) const ABOUT_COMMANDS: &str = "\
The commands use example names and SQL Server 2016, and are written for Windows Server 2012 and later.
Put your own names in single quotes, and double any apostrophe in them: 'Tonight''s SSIS'.";
