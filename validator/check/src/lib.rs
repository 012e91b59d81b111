//! Reads estates and scenarios, applies the rules of `validate`, and builds the simulator's model.
//!
//! Begin with [`check::check`], [`check::scenario`] or [`what_if::read`]. A file goes through the modules in this order:
//!
//! 1. [`source`] decodes it, [`syntax`] parses it, and [`document`] knows its keys. [`artefact`] parses the registry
//!    exports and SSIS configuration files that [`reader`] loads for it.
//! 2. [`survey`] resolves its names.
//! 3. [`rules`] reports a [`finding`] for each mistake. Each rule has a page, whose examples are its tests.
//! 4. [`lower`] builds the model, with Windows' defaults.
//!
//! [`words`] parses names, accounts, versions and times as people type them. [`recorded`] compares the answers of real
//! domain controllers with the simulation.
//!
//! This crate uses only `callboard-sim`, and never touches a disk.

pub mod artefact;
pub mod check;
pub mod document;
pub mod finding;
pub mod lower;
pub mod reader;
pub mod recorded;
pub mod rules;
pub mod source;
pub mod survey;
pub mod syntax;
pub mod words;

pub use check::what_if;
pub use document::keys;
pub use finding::suggestion;
pub use lower::lesson;
pub use rules::rule;
pub use source::files;
pub use survey::script;
pub use survey::script::{asked, written};
