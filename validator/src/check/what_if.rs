//! The entry point for what-ifs: an estate and the words of a command line in, a chain ready to be simulated. No rule
//! is asked: only what leaves nothing to simulate stops it.

use callboard_sim::chain::{self, Chain, Ends, Start, Turn};
use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Expectations;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::world::World;

use super::{acknowledge, stored_values};
use crate::check;
use crate::document::estate::EstateDocument;
use crate::document::values::parse_time;
use crate::finding::{Finding, Report, Severity};
use crate::lower::scenario::LATEST_HORIZON;
use crate::lower::settings::{self, Settings};
use crate::lower::{self, Lowered};
use crate::reader::Reader;
use crate::reader::size;
use crate::source::SourceId;
use crate::source::files::Files;
use crate::survey::Survey;
use crate::survey::script::asked::{self, COMMAND_LINE, RequestedAction};
use crate::survey::script::{self, Line, Script};
use crate::syntax::tree::Tree;
use crate::words::keywords::same_word;

/// The maximum number of steps.
const MOST_LINES: usize = 1_000;
/// How long the cluster has to come to rest when no horizon is stated.
const PATIENCE: Millis = Millis::hours(24);

/// Why there is nothing to simulate.
#[derive(Debug)]
pub enum WhatIfError {
    /// The words of the command line.
    Words(Vec<InvalidArgument>),
    /// The estate, as its validation reports it.
    Estate(Box<Report>),
}

/// The former name.
#[deprecated = "use `WhatIfError`"]
pub use WhatIfError as Refusal;

/// Words that cannot be meant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidArgument {
    /// The fact.
    pub message: String,
    /// What to do about it.
    pub help: Option<String>,
}

/// The former name of [`InvalidArgument`].
#[deprecated = "use `InvalidArgument`"]
pub type Misspoken = InvalidArgument;

impl InvalidArgument {
    /// A fact, and what to do about it.
    pub fn new(message: impl Into<String>, help: impl Into<String>) -> Self {
        InvalidArgument { message: message.into(), help: Some(help.into()) }
    }
}

/// Until when it is simulated.
#[derive(Debug, Clone, Copy)]
pub struct Until<'a> {
    /// The option that says so.
    pub option: &'static str,
    /// Its value.
    pub text: &'a str,
}

/// Reads an estate and what is asked of it. Without `until` it is simulated until rest.
pub fn read(
    files: &dyn Files,
    name: &str,
    asked: &[RequestedAction],
    until: Option<Until<'_>>,
) -> Result<Chain, WhatIfError> {
    read_question(files, name, asked, until, false).map(|question| question.chain)
}

/// A what-if that can be simulated.
#[derive(Debug)]
pub struct Question {
    /// The estate and what is done to it.
    pub chain: Chain,
    /// The words of each turn of the chain: `patch` has become three.
    pub asked: Vec<RequestedAction>,
    /// What the rules find in the estate, as the steps leave it.
    pub report: Report,
    /// The errors and warnings of that report which its `set` steps bring about.
    pub new_findings: Vec<Finding>,
}

/// The same as [`read`], with the findings that an answer should mention.
pub fn question(
    files: &dyn Files,
    name: &str,
    asked: &[RequestedAction],
    until: Option<Until<'_>>,
) -> Result<Question, WhatIfError> {
    read_question(files, name, asked, until, true)
}

fn read_question(
    files: &dyn Files,
    name: &str,
    asked: &[RequestedAction],
    until: Option<Until<'_>>,
    applies_rules: bool,
) -> Result<Question, WhatIfError> {
    let mut reader = Reader::new(files);
    let Some((source, tree)) = estate_tree(&mut reader, name) else {
        return Err(WhatIfError::Estate(Box::new(check::estate(files, name))));
    };
    let sets = asked.iter().any(|one| one.words.iter().any(|word| same_word(word, "set")));
    let kept = sets.then(|| tree.clone());
    let document = reader.document::<EstateDocument>(tree);
    let survey = Survey::build(document, source, &mut reader);
    acknowledge::check_codes(&survey, &mut reader);
    let refused = |reader: &Reader<'_>| match words(reader) {
        said if said.is_empty() => WhatIfError::Estate(Box::new(check::estate(files, name))),
        said => WhatIfError::Words(said),
    };
    if !survey.is_sound() || lower::is_blocked(&reader) {
        return Err(refused(&reader));
    }
    let asked = script::everyday::expand(asked, &survey, &|earlier| state_after(files, name, earlier));
    let spoken = ParsedActions::read(&asked, &survey, &mut reader);
    if lower::is_blocked(&reader) {
        return Err(refused(&reader));
    }
    let Some((estate, lowered)) = lower::estate(&survey, &spoken.script, &mut reader) else {
        return Err(refused(&reader));
    };
    let settings =
        kept.as_ref().map(|tree| settings::follow(tree, source, &spoken.script, Some(&estate), &mut reader));
    if lower::is_blocked(&reader) {
        return Err(refused(&reader));
    }
    let mut settings = settings.unwrap_or_default();
    let mut survey = settings.last.take().unwrap_or(survey);
    if applies_rules {
        spoken.script.lines.iter().for_each(|line| survey.apply(&line.step));
        check::check_estate(&survey, &mut reader);
    }
    let stored = kept.map(|tree| stored_values::at_end(&spoken.script, &tree)).unwrap_or_default();
    let stored: Vec<_> = stored.into_iter().map(|resource| lowered.resource(resource)).collect();
    let chain =
        spoken.chain(estate, settings, &lowered, until).map_err(|wrong| WhatIfError::Words(vec![wrong]))?;
    if let Some(restart) = stored_values::restart(&chain, &stored) {
        return read_question(files, name, &[asked, vec![restart]].concat(), until, applies_rules);
    }
    let report = check::report(reader, Some(&survey), None);
    let is_changed = applies_rules && !chain.scenario.later.is_empty();
    let new_findings =
        if is_changed { report.findings_since(&check::estate(files, name)) } else { Vec::new() };
    Ok(Question { chain, asked, report, new_findings })
}

/// The estate in force and its state after some verbs; `None` where they cannot be simulated.
fn state_after(files: &dyn Files, name: &str, asked: &[RequestedAction]) -> Option<(Estate, World)> {
    let chain = read(files, name, asked, None).ok()?;
    let world = chain::play(&chain, &mut Nominal).ok()?.run.last;
    Some((chain.scenario.in_force(world.estate).clone(), world))
}

fn estate_tree(reader: &mut Reader<'_>, name: &str) -> Option<(SourceId, Tree)> {
    let source = reader.text(name, None)?;
    let tree = reader.toml(name, None)?;
    (!check::is_scenario(&tree) && size::is_readable(&tree, reader)).then_some((source, tree))
}

/// What was found of the command line, in its words.
fn words(reader: &Reader<'_>) -> Vec<InvalidArgument> {
    let is_about_the_line = |finding: &&Finding| {
        finding.severity == Severity::Error
            && finding.place.is_some_and(|place| reader.sources.get(place.source).name == COMMAND_LINE)
    };
    let found = reader
        .findings
        .kept()
        .filter(is_about_the_line)
        .filter(|finding| !reader.misses_refused_key(finding));
    let mut said: Vec<InvalidArgument> = found
        .map(|finding| InvalidArgument { message: finding.message.clone(), help: finding.help.clone() })
        .collect();
    said.dedup();
    said
}

/// What is asked, resolved against the estate.
struct ParsedActions {
    script: Script,
    /// When each turn begins, and how many lines it has.
    turns: Vec<(Start, usize)>,
}

impl ParsedActions {
    fn read(asked: &[RequestedAction], survey: &Survey, reader: &mut Reader<'_>) -> ParsedActions {
        let mut spoken = ParsedActions { script: Script::default(), turns: Vec::new() };
        for lines in asked::lines(asked, survey, reader) {
            let mut start = if spoken.turns.is_empty() { Start::At(SimTime::START) } else { Start::Settled };
            let before = spoken.script.lines.len();
            for line in &lines {
                let Some((at, step)) = script::read_asked(line, survey, reader) else { continue };
                start = at.map_or(start, Start::At);
                let at = if let Start::At(at) = start { at } else { SimTime::START };
                spoken.script.lines.push(Line { at, place: line.place, step });
            }
            spoken.turns.push((start, spoken.script.lines.len() - before));
        }
        spoken.check(reader);
        spoken
    }

    fn check(&self, reader: &mut Reader<'_>) {
        let lines = &self.script.lines;
        if let Some(line) = lines.get(MOST_LINES) {
            let message = format!("too many verbs and targets ({}); the limit is {MOST_LINES}", lines.len());
            reader.report("SYN008", "verbs", line.place, message).help("use fewer");
        }
        let stated = self.turns.iter().filter_map(|(start, _)| match start {
            Start::At(at) => Some(*at),
            Start::Settled => None,
        });
        let stated: Vec<SimTime> = stated.collect();
        if let Some(pair) = stated.windows(2).find(|pair| pair[1] < pair[0])
            && let Some(line) = lines.first()
        {
            let message =
                format!("the step at {} is listed after the step at {}", pair[1].spoken(), pair[0].spoken());
            reader.report("SYN003", "at", line.place, message).help("list the steps in order of time");
        }
    }

    fn chain(
        self,
        estate: Estate,
        settings: Settings,
        lowered: &Lowered,
        until: Option<Until<'_>>,
    ) -> Result<Chain, InvalidArgument> {
        let mut steps = lower::scenario::steps(&self.script, &estate, &settings, lowered);
        let turns = self.take_turns(&mut steps);
        let stated = turns.iter().filter(|turn| turn.start != Start::Settled).flat_map(|turn| &turn.lines);
        let last = stated.map(|line| steps[usize::from(*line)].at).max().unwrap_or(SimTime::START);
        let (horizon, ends) = end(until, last)?;
        let later = settings.later.into_iter().collect::<Option<Vec<_>>>();
        let later = later.expect("a setting that no cluster can have was reported");
        let scenario = Scenario {
            later,
            script: steps,
            horizon,
            expect: Expectations::default(),
            ..Scenario::of_nothing(estate)
        };
        Ok(Chain { scenario, turns, ends })
    }

    /// The lines of each turn; the ends of faults that last join them.
    fn take_turns(&self, steps: &mut Vec<ScriptStep>) -> Vec<Turn> {
        let number = |line: usize| u16::try_from(line).expect("there are at most `MOST_LINES`");
        let mut next = 0;
        let mut turns = Vec::new();
        for (start, count) in &self.turns {
            let mut lines: Vec<u16> = (next..next + count).map(number).collect();
            for line in next..next + count {
                if let Some(end) = lower::scenario::end(&self.script.lines[line].step, &steps[line]) {
                    lines.push(number(steps.len()));
                    steps.push(end);
                }
            }
            turns.push(Turn { start: *start, lines });
            next += count;
        }
        turns
    }
}

/// The horizon, and whether it is simulated to it or to rest.
fn end(until: Option<Until<'_>>, last: SimTime) -> Result<(SimTime, Ends), InvalidArgument> {
    if last.0 > LATEST_HORIZON.0 {
        return Err(InvalidArgument::new("`--at` or `lasts` is more than 100 years", "check its unit"));
    }
    let Some(Until { option, text }) = until else { return Ok((last + PATIENCE, Ends::AtRest)) };
    match parse_time(text) {
        None => Err(InvalidArgument::new(
            format!("`{text}` is not a duration"),
            format!("for example `{option} 6h`"),
        )),
        Some(time) if time > LATEST_HORIZON => Err(InvalidArgument::new(
            format!("`{option} {text}` is more than 100 years"),
            "use a shorter time; a few hours are usually enough",
        )),
        Some(time) if SimTime(time.0) < last => Err(InvalidArgument::new(
            format!("`{option} {text}` ends before the step at {}", last.spoken()),
            "use a time after the last step",
        )),
        Some(time) => Ok((SimTime(time.0), Ends::AtHorizon)),
    }
}
