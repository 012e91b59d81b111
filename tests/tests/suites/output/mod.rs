//! Output formats, schemas and wording.

mod formats;
mod generated;
mod layout;
mod outcomes;
mod outputs;
mod plain_english;
mod sarif;
mod texts;
