//! Output formats, schemas and wording.

mod any_answer;
mod closed_pipe;
mod dangers;
mod formats;
mod generated;
mod layout;
mod outcomes;
mod outputs;
mod plain_english;
mod sarif;
mod texts;
mod true_lines;
