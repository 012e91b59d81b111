//! The `schema` command: prints JSON Schemas.

use callboard_validator::document::estate::EstateDocument;
use callboard_validator::document::scenario::ScenarioDocument;
use callboard_validator::words::keywords::same_word;
use schemars::transform::{RecursiveTransform, Transform};
use schemars::{JsonSchema, Schema, schema_for};

use super::rules::RulesV1;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::answer::{AnswerV1, Answered};
use crate::json::apply::ApplyV1;
use crate::json::comparison::ComparisonV1;
use crate::json::diff::DiffV1;
use crate::json::explain::ExplainV1;
use crate::json::findings::FindingsV1;
use crate::json::hops::HopsV1;
use crate::json::import::ImportV1;
use crate::json::lesson::LessonV1;
use crate::json::placement::PlacementV1;
use crate::json::plan::PlanV1;
use crate::json::redact::RedactV1;
use crate::json::runs::RunsV1;
use crate::json::sample::{RareV1, SampleV1, SingleRunV1};
use crate::json::shard::ShardV1;
use crate::json::state::StatesV1;
use crate::json::sweep::SweepV1;
use crate::json::verify::VerifyV1;
use crate::json::what_if::WhatIfV1;
use crate::json::write_json;
use crate::report::ReportV1;

/// Print the JSON Schema of a file format or an output
#[derive(Debug, clap::Args)]
pub struct Args {
    /// estate, scenario, answer, findings, runs, what-if, hops, rules, explain, placement, state, verify,
    /// comparison, diff, import, redact, report, lesson, sample, rare, `life`, shard or sweep
    name: String,
}

/// The name of a schema, and the function that generates it.
pub type NamedSchema = (&'static str, fn() -> Schema);

/// The schemas that the first release had, by name.
pub const SCHEMAS: [NamedSchema; 19] = [
    ("estate", schema_of::<EstateDocument>),
    ("scenario", schema_of::<ScenarioDocument>),
    ("findings", schema_of::<Answered<'static, FindingsV1>>),
    ("runs", schema_of::<Answered<'static, RunsV1<'static>>>),
    ("what-if", schema_of::<Answered<'static, WhatIfV1<'static>>>),
    ("sweep", schema_of::<Answered<'static, SweepV1>>),
    ("hops", schema_of::<Answered<'static, HopsV1>>),
    ("rules", schema_of::<RulesV1>),
    ("explain", schema_of::<ExplainV1>),
    ("placement", schema_of::<Answered<'static, PlacementV1>>),
    ("state", schema_of::<Answered<'static, StatesV1>>),
    ("verify", schema_of::<VerifyV1>),
    ("comparison", schema_of::<Answered<'static, ComparisonV1>>),
    ("diff", schema_of::<Answered<'static, DiffV1>>),
    ("lesson", schema_of::<LessonV1>),
    ("sample", schema_of::<Answered<'static, SampleV1>>),
    ("rare", schema_of::<Answered<'static, RareV1>>),
    ("life", schema_of::<Answered<'static, SingleRunV1>>),
    ("shard", schema_of::<ShardV1>),
];

/// The schemas added later. They cannot go into [`SCHEMAS`], whose length is part of its public type.
const FURTHER_SCHEMAS: &[NamedSchema] = &[
    ("answer", schema_of::<AnswerV1>),
    ("apply", schema_of::<ApplyV1>),
    ("plan", schema_of::<Answered<'static, PlanV1>>),
    ("import", schema_of::<Answered<'static, ImportV1>>),
    ("redact", schema_of::<Answered<'static, RedactV1>>),
    ("report", schema_of::<Answered<'static, ReportV1>>),
];

/// Runs `callboard schema`.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let all = [&SCHEMAS[..], FURTHER_SCHEMAS].concat();
    let names: Vec<&str> = all.iter().map(|(name, _)| *name).collect();
    let wanted = args.name.trim();
    let (_, schema) = all
        .iter()
        .find(|(name, _)| same_word(name, wanted.trim_end_matches("/1")))
        .ok_or_else(|| Error::unknown_name("schema", &args.name, &names))?;
    write_json(&schema(), io.out)?;
    Ok(Exit::Ok)
}

/// Generates a schema without `format` keywords such as `uint32`, which are not standard and which strict
/// validators reject.
fn schema_of<T: JsonSchema>() -> Schema {
    let without_format: fn(&mut Schema) = |schema| drop(schema.remove("format"));
    let mut schema = schema_for!(T);
    RecursiveTransform(without_format).transform(&mut schema);
    schema
}
