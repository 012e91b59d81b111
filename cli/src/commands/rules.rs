//! The `rules` command: lists the validation rules.

use callboard_diagnosis::reference::coverage;
use callboard_diagnosis::reference::fidelity;
use callboard_validator::rule::Rule;
use callboard_validator::rules::RULES;
use schemars::JsonSchema;
use serde::Serialize;

use super::Format;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::write_json;
use crate::render;

/// List every rule
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard rules
  callboard explain SSIS010    # read about one rule")]
pub(crate) struct Args {
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: Format,
    /// List the clustering rules and how callboard covers them, as Markdown
    #[arg(long, conflicts_with = "format")]
    fidelity: bool,
    /// List the steps of Microsoft's procedure and how callboard covers them, as Markdown
    #[arg(long, conflicts_with_all = ["format", "fidelity"])]
    coverage: bool,
    /// Print where the rules come from
    #[arg(long, conflicts_with_all = ["format", "fidelity", "coverage"])]
    about: bool,
}

/// The JSON output of `rules`.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct RulesV1 {
    /// The format identifier, always `rules/1`.
    schema: &'static str,
    /// Every validation rule, sorted by code prefix and number.
    rules: Vec<ValidationRuleV1>,
}

/// A validation rule.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "RuleV1")]
struct ValidationRuleV1 {
    /// The rule's code, such as `SSIS001`.
    code: &'static str,
    /// The rule's name, which describes the mistake that it detects.
    name: &'static str,
    /// The default severity: `error`, `warning` or `info`.
    severity: &'static str,
    /// A one-line statement of what must be true.
    summary: &'static str,
    /// The strength of the evidence: `documented`, `observed`, `derived`, `secondary` or `assumed`.
    grade: &'static str,
    /// The ids of the sources that the rule is based on.
    sources: &'static [&'static str],
}

/// Runs `callboard rules`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if args.fidelity {
        write!(io.out, "{}", fidelity::page())?;
        return Ok(Exit::Ok);
    }
    if args.coverage {
        write!(io.out, "{}", coverage::page())?;
        return Ok(Exit::Ok);
    }
    if args.about {
        render::about::render(io.out)?;
        return Ok(Exit::Ok);
    }
    match args.format {
        Format::Json => write_json(
            &RulesV1 { schema: "rules/1", rules: RULES.iter().copied().map(rule_to_json).collect() },
            io.out,
        )?,
        Format::Text => {
            for rule in RULES {
                writeln!(io.out, "{:8} {:8} {}", rule.code, rule.severity.name(), rule.summary)?;
            }
        }
    }
    Ok(Exit::Ok)
}

fn rule_to_json(rule: &'static Rule) -> ValidationRuleV1 {
    ValidationRuleV1 {
        code: rule.code,
        name: rule.name,
        severity: rule.severity.name(),
        summary: rule.summary,
        grade: rule.grade.name(),
        sources: rule.sources,
    }
}
