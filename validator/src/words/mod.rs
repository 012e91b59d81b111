//! Words as people type them and as Windows prints them. Every file and every command line is understood through this.

pub mod accounts;
pub mod keywords;
pub mod lists;
pub mod names;
pub mod registry;
pub mod releases;
pub mod resource_types;
pub(crate) mod subnets;
pub mod times;
