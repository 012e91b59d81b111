//! `validate --show-harm`: simulates the problem that a rule warns about.

use crate::analysis::outcome::{Outcome, RunOptions};
use crate::commands::options::view::{AnswerFormat, DetailOptions};
use callboard_validator::rule::{Harm, Rule};

use crate::commands::{Format, explain, run};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::runs::RunsV1;
use crate::json::write_json;
use crate::library::Library;

/// Simulates the smallest scenario in which a rule's finding does harm, or says why there is none.
pub fn run(code: &str, format: Format, io: &mut Io<'_>) -> Result<Exit, Error> {
    let rule = explain::rule(code)?;
    match rule.harm {
        Harm::Scenario(path) => simulate_harm(rule, path, format, io),
        Harm::None(why) => {
            let note = format!("{}: there is nothing to simulate: {why}", rule.code);
            match format {
                Format::Text => writeln!(io.out, "{note}")?,
                Format::Json => write_json(&RunsV1 { note: Some(note), ..RunsV1::of(&[]) }, io.out)?,
            }
            Ok(Exit::Ok)
        }
    }
}

fn simulate_harm(rule: &Rule, path: &str, format: Format, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Ok(outcome) = Outcome::of(&Library, path, RunOptions::default()) else {
        return Err(Error::Unreadable { name: path.to_owned(), why: "the library is damaged".to_owned() });
    };
    let format = match format {
        Format::Json => AnswerFormat::Json,
        Format::Text => {
            writeln!(io.out, "{} asks that {}. This is what happens otherwise:\n", rule.code, rule.summary)?;
            AnswerFormat::Text
        }
    };
    run::write_outcomes(
        &DetailOptions::with_section("timeline"),
        format,
        (std::slice::from_ref(&outcome), &[]),
        None,
        io,
    )?;
    Ok(if outcome.passed() { Exit::Ok } else { Exit::Failed })
}
