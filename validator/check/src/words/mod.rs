//! Parsers for names, keywords and values in the many spellings that users type and Windows prints.
//!
//! They cover accounts, versions and times too. The row of a key in `document/keys/table.rs` says which it takes.

pub mod accounts;
pub mod dependencies;
pub mod group_options;
pub mod keywords;
pub mod lists;
pub mod names;
pub(crate) mod registry;
pub mod releases;
pub mod resource_types;
pub mod subnets;
pub mod times;
