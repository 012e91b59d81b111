//! The `schema` command: prints JSON Schemas.

use callboard_plan::file::PlanV1;
use callboard_validator::document::estate::EstateDocument;
use callboard_validator::document::scenario::ScenarioDocument;
use callboard_validator::words::keywords::same_word;
use schemars::transform::{RecursiveTransform, Transform};
use schemars::{JsonSchema, Schema, schema_for};

use super::rules::RulesV1;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::answer::{AnswerV1, WithAnswer};
use crate::json::apply::ApplyResultV1;
use crate::json::comparison::ComparisonV1;
use crate::json::diff::DiffV1;
use crate::json::explain::ExplainV1;
use crate::json::findings::FindingsV1;
use crate::json::hops::HopsV1;
use crate::json::import::ImportV1;
use crate::json::lesson::LessonV1;
use crate::json::placement::PlacementV1;
use crate::json::redact::RedactionSummaryV1;
use crate::json::runs::RunsV1;
use crate::json::sample::{RareOutageEstimateV1, SampleV1, SingleRunV1};
use crate::json::shard::ShardV1;
use crate::json::state::StatesV1;
use crate::json::sweep::SweepV1;
use crate::json::verify::DelegationVerificationV1;
use crate::json::what_if::WhatIfV1;
use crate::json::write_json;
use crate::report::ReportV1;

/// Print the JSON Schema of a file format or an output
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard schema estate -o estate.schema.json")]
pub struct Args {
    /// estate, scenario, answer, findings, runs, what-if, hops, rules, explain, placement, state, verify,
    /// comparison, diff, plan, apply, import, redact, report, lesson, sample, rare, `life`, shard or sweep
    name: String,
}

/// The name of a schema, and the function that generates it.
pub type NamedSchema = (&'static str, fn() -> Schema);

/// The JSON Schemas of most file formats and outputs, by name. `callboard schema` knows a few more.
pub const SCHEMAS: [NamedSchema; 19] = [
    ("estate", generate_schema::<EstateDocument>),
    ("scenario", generate_schema::<ScenarioDocument>),
    ("findings", generate_schema::<WithAnswer<'static, FindingsV1>>),
    ("runs", generate_schema::<WithAnswer<'static, RunsV1<'static>>>),
    ("what-if", generate_schema::<WithAnswer<'static, WhatIfV1<'static>>>),
    ("sweep", generate_schema::<WithAnswer<'static, SweepV1>>),
    ("hops", generate_schema::<WithAnswer<'static, HopsV1>>),
    ("rules", generate_schema::<RulesV1>),
    ("explain", generate_schema::<ExplainV1>),
    ("placement", generate_schema::<WithAnswer<'static, PlacementV1>>),
    ("state", generate_schema::<WithAnswer<'static, StatesV1>>),
    ("verify", generate_schema::<DelegationVerificationV1>),
    ("comparison", generate_schema::<WithAnswer<'static, ComparisonV1>>),
    ("diff", generate_schema::<WithAnswer<'static, DiffV1>>),
    ("lesson", generate_schema::<LessonV1>),
    ("sample", generate_schema::<WithAnswer<'static, SampleV1>>),
    ("rare", generate_schema::<WithAnswer<'static, RareOutageEstimateV1>>),
    ("life", generate_schema::<WithAnswer<'static, SingleRunV1>>),
    ("shard", generate_schema::<ShardV1>),
];

/// The JSON Schemas that were added after [`SCHEMAS`] was published. Extending that array would change its
/// public type.
const ADDITIONAL_SCHEMAS: &[NamedSchema] = &[
    ("answer", generate_schema::<AnswerV1>),
    ("apply", generate_schema::<ApplyResultV1>),
    ("plan", generate_schema::<WithAnswer<'static, PlanV1>>),
    ("import", generate_schema::<WithAnswer<'static, ImportV1>>),
    ("redact", generate_schema::<WithAnswer<'static, RedactionSummaryV1>>),
    ("report", generate_schema::<WithAnswer<'static, ReportV1>>),
];

/// Runs `callboard schema`.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let all = [&SCHEMAS[..], ADDITIONAL_SCHEMAS].concat();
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
fn generate_schema<T: JsonSchema>() -> Schema {
    let without_format: fn(&mut Schema) = |schema| drop(schema.remove("format"));
    let mut schema = schema_for!(T);
    RecursiveTransform(without_format).transform(&mut schema);
    schema
}
