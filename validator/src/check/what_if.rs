//! The entry point for the `what-if` command: turns an estate and command-line actions into a sequence of
//! steps to simulate. It fails only on errors that make a simulation impossible.

use callboard_sim::chain::{
    self, BatchStartTime, SETTLE_TIMEOUT, ScriptStepBatch, StopCondition, WhatIfSequence,
};
use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Expectations;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::SimTime;
use callboard_sim::world::World;

use super::{acknowledge, pending_restarts};
use crate::check;
use crate::document::estate::EstateDocument;
use crate::document::values::parse_time;
use crate::finding::{Finding, Report, Severity};
use crate::lower::scenario::MAX_SIMULATED_TIME;
use crate::lower::settings::{self, ScriptedPropertyChanges};
use crate::lower::{self, ModelIdsAndStorage};
use crate::reader::Reader;
use crate::reader::size;
use crate::source::SourceId;
use crate::source::files::Files;
use crate::survey::Survey;
use crate::survey::script::asked::{self, COMMAND_LINE, RequestedAction};
use crate::survey::script::{self, Script, TimedScriptStep};
use crate::syntax::tree::Tree;
use crate::words::keywords::same_word;

/// The maximum number of steps in a what-if simulation.
const MAX_WHAT_IF_STEPS: usize = 1_000;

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
}

impl InvalidArgument {
    /// Creates an error from a message and a help text.
    pub fn new(message: impl Into<String>, help: impl Into<String>) -> Self {
        InvalidArgument { message: message.into(), help: Some(help.into()) }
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
    let asked =
        script::aliases::expand_aliases(asked, &survey, &|earlier| simulate_actions(files, name, earlier));
    let parsed = ParsedActions::parse(&asked, &survey, &mut reader);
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
        .map(|tree| pending_restarts::resources_needing_restart(&parsed.script, &tree))
        .unwrap_or_default();
    let needing_restart: Vec<_> =
        needing_restart.into_iter().map(|resource| lowered.resource_id(resource)).collect();
    let chain = parsed
        .into_chain(estate, settings, &lowered, until)
        .map_err(|error| WhatIfError::Words(vec![error]))?;
    if let Some(restart) = pending_restarts::restart_online_resources_action(&chain, &needing_restart) {
        return prepare_what_if(files, name, &[asked, vec![restart]].concat(), until, applies_rules);
    }
    let report = check::build_report(reader, Some(&survey), None);
    let is_changed = applies_rules && !chain.scenario.later.is_empty();
    let new_findings =
        if is_changed { report.new_findings_since(&check::estate(files, name)) } else { Vec::new() };
    Ok(ValidatedWhatIf { chain, asked, report, new_findings })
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
        .filter(|finding| !reader.is_about_invalid_value(finding));
    let mut errors: Vec<InvalidArgument> = found
        .map(|finding| InvalidArgument { message: finding.message.clone(), help: finding.help.clone() })
        .collect();
    errors.dedup();
    errors
}

/// The command-line actions, with names resolved against the estate.
struct ParsedActions {
    script: Script,
    /// For each command-line action, its start time and the number of script steps that it became.
    start_times_and_step_counts: Vec<(BatchStartTime, usize)>,
}

impl ParsedActions {
    fn parse(asked: &[RequestedAction], survey: &Survey, reader: &mut Reader<'_>) -> ParsedActions {
        let mut parsed = ParsedActions { script: Script::default(), start_times_and_step_counts: Vec::new() };
        for lines in asked::parse_actions(asked, survey, reader) {
            let mut start = if parsed.start_times_and_step_counts.is_empty() {
                BatchStartTime::At(SimTime::START)
            } else {
                BatchStartTime::Settled
            };
            let before = parsed.script.lines.len();
            for line in &lines {
                let Some((at, step)) = script::read_from_command_line(line, survey, reader) else { continue };
                start = at.map_or(start, BatchStartTime::At);
                let at = if let BatchStartTime::At(at) = start { at } else { SimTime::START };
                parsed.script.lines.push(TimedScriptStep { at, place: line.place, step });
            }
            parsed.start_times_and_step_counts.push((start, parsed.script.lines.len() - before));
        }
        parsed.check_count_and_order(reader);
        parsed
    }

    fn check_count_and_order(&self, reader: &mut Reader<'_>) {
        let lines = &self.script.lines;
        if let Some(line) = lines.get(MAX_WHAT_IF_STEPS) {
            let message =
                format!("too many verbs and targets ({}); the limit is {MAX_WHAT_IF_STEPS}", lines.len());
            reader.report("SYN008", "verbs", line.place, message).help("use fewer");
        }
        let stated = self.start_times_and_step_counts.iter().filter_map(|(start, _)| match start {
            BatchStartTime::At(at) => Some(*at),
            BatchStartTime::Settled => None,
        });
        let stated: Vec<SimTime> = stated.collect();
        if let Some(pair) = stated.windows(2).find(|pair| pair[1] < pair[0])
            && let Some(line) = lines.first()
        {
            let message = format!(
                "the step at {} is listed after the step at {}",
                pair[1].human_readable(),
                pair[0].human_readable()
            );
            reader.report("SYN003", "at", line.place, message).help("list the steps in order of time");
        }
    }

    fn into_chain(
        self,
        estate: Estate,
        settings: ScriptedPropertyChanges,
        lowered: &ModelIdsAndStorage,
        until: Option<EndTimeOption<'_>>,
    ) -> Result<WhatIfSequence, InvalidArgument> {
        let mut steps = lower::scenario::lower_steps(&self.script, &estate, &settings, lowered);
        let turns = self.group_steps_by_action(&mut steps);
        let stated =
            turns.iter().filter(|turn| turn.start != BatchStartTime::Settled).flat_map(|turn| &turn.lines);
        let last = stated.map(|line| steps[usize::from(*line)].at).max().unwrap_or(SimTime::START);
        let (horizon, ends) = simulation_end_time(until, last)?;
        let later = settings.estates_after_set_steps.into_iter().collect::<Option<Vec<_>>>();
        let later = later.expect("a setting that no cluster can have was reported");
        let scenario = Scenario {
            later,
            script: steps,
            horizon,
            expect: Expectations::default(),
            ..Scenario::without_script(estate)
        };
        Ok(WhatIfSequence { scenario, turns, ends })
    }

    /// Groups the indexes of the script steps by the command-line action that they came from, and appends the
    /// steps that end temporary faults.
    fn group_steps_by_action(&self, steps: &mut Vec<ScriptStep>) -> Vec<ScriptStepBatch> {
        let number = |line: usize| u16::try_from(line).expect("there are at most `MAX_STEPS`");
        let mut next = 0;
        let mut turns = Vec::new();
        for (start, count) in &self.start_times_and_step_counts {
            let mut lines: Vec<u16> = (next..next + count).map(number).collect();
            for line in next..next + count {
                if let Some(end) =
                    lower::scenario::fault_end_step(&self.script.lines[line].step, &steps[line])
                {
                    lines.push(number(steps.len()));
                    steps.push(end);
                }
            }
            turns.push(ScriptStepBatch { start: *start, lines });
            next += count;
        }
        turns
    }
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

renamed! {
    Misspoken => InvalidArgument, Question => ValidatedWhatIf, Refusal => WhatIfError, Until => EndTimeOption,
    question => read_and_validate,
}
