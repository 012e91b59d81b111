//! The entry point for the `what-if` command: turns an estate and command-line actions into a sequence of
//! steps to simulate. It fails only on errors that make a simulation impossible.

use callboard_sim::chain::{self, SETTLE_TIMEOUT, StopCondition, WhatIfSequence};
use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::SimTime;
use callboard_sim::world::World;

use super::{acknowledge, pending_restarts};
use crate::check;
use crate::document::estate::EstateDocument;
use crate::document::values::parse_time;
use crate::finding::{Finding, Report, Severity};
use crate::lower::scenario::MAX_SIMULATED_TIME;
use crate::lower::sequence::{last_stated_time, lower_sequence};
use crate::lower::{self, settings};
use crate::reader::Reader;
use crate::reader::size;
use crate::source::files::Files;
use crate::source::{COMMAND_LINE, SourceId};
use crate::survey::Survey;
use crate::survey::script;
use crate::survey::script::asked::{self, RequestedAction};
use crate::survey::script::batches::BatchedScript;
use crate::syntax::tree::{Table, Tree};
use crate::words::keywords::same_word;

/// The reason why a `what-if` command cannot be simulated.
#[derive(Debug)]
pub enum WhatIfError {
    /// The command-line arguments are invalid.
    Words(Vec<InvalidArgument>),
    /// The estate has errors, which this report lists.
    Estate(Box<Report>),
}

/// An error in the command-line arguments of a what-if.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidArgument {
    /// The error message.
    pub message: String,
    /// Advice on how to fix the error.
    pub help: Option<String>,
    /// The word that is refused, if the error is about one.
    #[doc(hidden)]
    pub word: Option<String>,
}

impl InvalidArgument {
    /// Creates an error from a message and a help text.
    pub fn new(message: impl Into<String>, help: impl Into<String>) -> Self {
        InvalidArgument { message: message.into(), help: Some(help.into()), word: None }
    }
}

/// The end time of a simulation, as given on the command line.
#[derive(Debug, Clone, Copy)]
pub struct EndTimeOption<'a> {
    /// The name of the command-line option that gave the end time, for error messages.
    pub option: &'static str,
    /// The unparsed duration, such as `6h`.
    pub text: &'a str,
}

/// Loads an estate and parses the actions to simulate on it. Without `until`, the simulation ends when the
/// cluster is stable.
pub fn read(
    files: &dyn Files,
    name: &str,
    asked: &[RequestedAction],
    until: Option<EndTimeOption<'_>>,
) -> Result<WhatIfSequence, WhatIfError> {
    prepare_what_if(files, name, asked, until, false).map(|question| question.chain)
}

/// A `what-if` command that is ready to simulate, with the validation findings for its estate.
#[derive(Debug)]
pub struct ValidatedWhatIf {
    /// The estate and the steps to simulate.
    pub chain: WhatIfSequence,
    /// The command-line action behind each simulated step in `chain`, after shorthands such as `patch` were
    /// expanded.
    pub asked: Vec<RequestedAction>,
    /// The findings for the estate, with the configuration changes of all steps applied.
    pub report: Report,
    /// The validation errors and warnings that appear only after the what-if's `set` steps have changed the
    /// configuration.
    pub new_findings: Vec<Finding>,
    /// The `[[script]]` tables of a scenario with the same steps.
    pub script_tables: Vec<Table>,
}

/// Loads an estate and parses the actions to simulate, as [`read`] does, and also runs the validation rules.
pub fn read_and_validate(
    files: &dyn Files,
    name: &str,
    asked: &[RequestedAction],
    until: Option<EndTimeOption<'_>>,
) -> Result<ValidatedWhatIf, WhatIfError> {
    prepare_what_if(files, name, asked, until, true)
}

fn prepare_what_if(
    files: &dyn Files,
    name: &str,
    asked: &[RequestedAction],
    until: Option<EndTimeOption<'_>>,
    applies_rules: bool,
) -> Result<ValidatedWhatIf, WhatIfError> {
    let mut reader = Reader::new(files);
    let Some((source, tree)) = load_estate_tree(&mut reader, name) else {
        return Err(WhatIfError::Estate(Box::new(check::estate(files, name))));
    };
    let sets = asked.iter().any(|action| action.words.iter().any(|word| same_word(word, "set")));
    let tree_for_set = sets.then(|| tree.clone());
    let document = reader.deserialize_document::<EstateDocument>(tree);
    let survey = Survey::build(document, source, &mut reader);
    acknowledge::check_acknowledged_codes(&survey, &mut reader);
    let refused = |reader: &Reader<'_>| match command_line_errors(reader) {
        errors if errors.is_empty() => WhatIfError::Estate(Box::new(check::estate(files, name))),
        errors => WhatIfError::Words(errors),
    };
    if !survey.is_structurally_valid() || !survey.has_cluster() || lower::has_blocking_error(&reader) {
        return Err(refused(&reader));
    }
    let mut script_tables = asked::to_script_tables(asked, &survey);
    let asked =
        script::aliases::expand_aliases(asked, &survey, &|earlier| simulate_actions(files, name, earlier));
    let parsed = BatchedScript::from_command_line(&asked, &survey, &mut reader);
    if lower::has_blocking_error(&reader) {
        return Err(refused(&reader));
    }
    let Some((estate, lowered)) = lower::lower_estate(&survey, &parsed.script, &mut reader) else {
        return Err(refused(&reader));
    };
    let settings = tree_for_set.as_ref().map(|tree| {
        settings::lower_property_changes(tree, source, &parsed.script, Some(&estate), &mut reader)
    });
    if lower::has_blocking_error(&reader) {
        return Err(refused(&reader));
    }
    let mut settings = settings.unwrap_or_default();
    let mut survey = settings.survey_after_set_steps.take().unwrap_or(survey);
    if applies_rules {
        parsed.script.lines.iter().for_each(|line| survey.apply(&line.step));
        check::run_estate_rules(&survey, &mut reader);
    }
    let needing_restart = tree_for_set
        .map_or_default(|tree| pending_restarts::resources_needing_restart(&parsed.script, &tree));
    let needing_restart: Vec<_> =
        needing_restart.into_iter().map(|resource| lowered.resource_id(resource)).collect();
    let mut chain =
        lower_sequence(&parsed, estate, settings, &lowered).expect("an invalid setting was reported");
    (chain.scenario.horizon, chain.ends) = simulation_end_time(until, last_stated_time(&chain))
        .map_err(|error| WhatIfError::Words(vec![error]))?;
    if let Some(restart) = pending_restarts::restart_online_resources_action(&chain, &needing_restart) {
        script_tables.extend(asked::to_script_tables(std::slice::from_ref(&restart), &survey));
        let with_restart =
            prepare_what_if(files, name, &[asked, vec![restart]].concat(), until, applies_rules)?;
        return Ok(ValidatedWhatIf { script_tables, ..with_restart });
    }
    let report = check::build_report(reader, Some(&survey), None);
    let is_changed = applies_rules && !chain.scenario.later.is_empty();
    let new_findings =
        if is_changed { report.new_findings_since(&check::estate(files, name)) } else { Vec::new() };
    Ok(ValidatedWhatIf { chain, asked, report, new_findings, script_tables })
}

/// Simulates command-line actions such as `move SQLG`, and returns the cluster's resulting configuration and
/// state. `None` if they cannot be simulated.
fn simulate_actions(files: &dyn Files, name: &str, asked: &[RequestedAction]) -> Option<(Estate, World)> {
    let chain = read(files, name, asked, None).ok()?;
    let world = chain::simulate(&chain, &mut Nominal).ok()?.run.last;
    Some((chain.scenario.estate_version(world.estate).clone(), world))
}

fn load_estate_tree(reader: &mut Reader<'_>, name: &str) -> Option<(SourceId, Tree)> {
    let source = reader.load_text(name, None)?;
    let tree = reader.load_toml(name, None)?;
    (!check::is_scenario(&tree) && size::check_estate_size(&tree, reader)).then_some((source, tree))
}

/// Collects the errors that are located in the command line.
fn command_line_errors(reader: &Reader<'_>) -> Vec<InvalidArgument> {
    let is_in_command_line = |finding: &&Finding| {
        finding.severity == Severity::Error
            && finding.place.is_some_and(|place| reader.sources.get(place.source).name == COMMAND_LINE)
    };
    let found = reader
        .findings
        .iter_kept_findings()
        .filter(is_in_command_line)
        .filter(|finding| !reader.follows_from_other_error(finding));
    let mut errors: Vec<InvalidArgument> = found
        .map(|finding| InvalidArgument {
            message: finding.message.clone(),
            help: finding.help.clone(),
            word: Some(finding.object.clone()),
        })
        .collect();
    errors.dedup();
    errors
}

/// Returns the end time of the simulation, and whether it stops earlier once the cluster is stable.
fn simulation_end_time(
    until: Option<EndTimeOption<'_>>,
    last: SimTime,
) -> Result<(SimTime, StopCondition), InvalidArgument> {
    if last.0 > MAX_SIMULATED_TIME.0 {
        return Err(InvalidArgument::new("`--at` or `lasts` is more than 100 years", "check its unit"));
    }
    let Some(EndTimeOption { option, text }) = until else {
        return Ok((last + SETTLE_TIMEOUT, StopCondition::AtRest));
    };
    match parse_time(text) {
        None => Err(InvalidArgument::new(
            format!("`{text}` is not a duration"),
            format!("for example `{option} 6h`"),
        )),
        Some(time) if time > MAX_SIMULATED_TIME => Err(InvalidArgument::new(
            format!("`{option} {text}` is more than 100 years"),
            "use a shorter time; a few hours are usually enough",
        )),
        Some(time) if SimTime(time.0) < last => Err(InvalidArgument::new(
            format!("`{option} {text}` ends before the step at {}", last.human_readable()),
            "use a time after the last step",
        )),
        Some(time) => Ok((SimTime(time.0), StopCondition::AtHorizon)),
    }
}
