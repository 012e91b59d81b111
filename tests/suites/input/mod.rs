//! Files and words as people write and save them, and hostile input.

mod bad_input;
mod files_kept;
mod files_read;
mod fuzzed;
pub(crate) mod key_table;
mod letter_case;
mod saved_files;
mod too_much;
mod tsql;
mod words;
