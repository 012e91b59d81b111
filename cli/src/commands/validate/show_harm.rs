//! `validate --show-harm`: simulates the problem that a rule warns about.

use crate::commands::options::view::{AnswerFormat, VerbosityOptions};
use crate::scenarios::outcome::{Outcome, RunOptions};
use callboard_validator::rule::{HarmDemonstration, Rule};

use crate::commands::{Format, explain, run};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::runs::RunsV1;
use crate::json::write_json;
use crate::library::BuiltInFileReader;

/// Runs `validate --show-harm`: simulates the smallest scenario in which the mistake that a rule detects does
/// harm, or says why there is none.
pub(crate) fn run(code: &str, format: Format, io: &mut Io<'_>) -> Result<Exit, Error> {
    let rule = explain::rule(code)?;
    match rule.harm {
        HarmDemonstration::Scenario(path) => simulate_rule_violation(rule, path, format, io),
        HarmDemonstration::None(why) => {
            let note = format!("{}: there is nothing to simulate: {why}", rule.code);
            match format {
                Format::Text => writeln!(io.out, "{note}")?,
                Format::Json => write_json(&RunsV1 { note: Some(note), ..RunsV1::of(&[]) }, io.out)?,
            }
            Ok(Exit::Ok)
        }
    }
}

fn simulate_rule_violation(rule: &Rule, path: &str, format: Format, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Ok(outcome) = Outcome::of(&BuiltInFileReader, path, RunOptions::default()) else {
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
        &VerbosityOptions::with_section("timeline"),
        format,
        (std::slice::from_ref(&outcome), &[]),
        None,
        io,
    )?;
    Ok(if outcome.passed() { Exit::Ok } else { Exit::Failed })
}
