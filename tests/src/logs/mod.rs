//! Writes made-up logs of SQL Server and of the cluster, for the tests of `explain`.
#![allow(missing_docs, reason = "most items are named after the log or the entry that they write")]

pub mod day;
pub mod folder;
pub mod xel_writer;
