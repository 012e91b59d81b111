//! Built-in reference data: Windows and SQL Server messages with their causes, and the documented rules with
//! their coverage.
//!
//! * `messages` recognizes pasted messages for `explain` and `hop --error`. Their causes and fixes are in
//!   `cli/diagnosis/messages`.
//! * `complaints` recognizes symptoms in the user's own words.
//! * `symptoms` has the causes of logon errors that no key of an estate describes.
//! * `citations` maps source ids to titles and addresses.

pub mod citations;
pub mod complaints;
pub mod coverage;
mod evidence_links;
pub mod fidelity;
pub mod messages;
mod observed;
pub mod source_page;
pub mod symptoms;

/// The note that accompanies printed example commands, and says how to adapt them.
pub const EXAMPLE_COMMANDS_NOTE: &str = "\
The commands use example names and SQL Server 2016, and are written for Windows Server 2012 and later.
Put your own names in single quotes, and double any apostrophe in them: 'Tonight''s SSIS'.";
