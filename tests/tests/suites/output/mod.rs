//! Output formats, schemas and wording.

mod formats;
mod layout;
mod outcomes;
mod outputs;
mod plain_english;
mod sarif;
mod texts;
