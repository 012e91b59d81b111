//! The `diff` command: compares two estates or two sets of runs.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use crate::answer;
use crate::answer::FinishedAnswer;
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::progress::ProgressLine;
use crate::scenarios::outcome::SimulationResult;
use crate::scenarios::outcome::{Outcome, RunOptions};
use callboard_diagnosis::checkup::causes::Observation;
use callboard_diagnosis::difference::causes::CauseChanges;
use callboard_diagnosis::difference::comparison::Comparison;
use callboard_diagnosis::difference::partners::AfterFailover;
use callboard_diagnosis::difference::states::summarize_beyond_states;
use callboard_diagnosis::difference::summary::ComparisonSummary;
use callboard_diagnosis::difference::verdict::DiffVerdict;
use callboard_diagnosis::difference::{EndState, chains, estates, runs};
use callboard_sim::history::record::RecordKind;
use callboard_sim::impact;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::estate::Estate;
use callboard_sim::sweep::vocabulary::{MAX_FAULTS, TooManyFaults};
use callboard_validator::files::FileNameOrigin;
use callboard_validator::settings::ChangedSetting;
use callboard_validator::source::input::FileFormat;
use callboard_validator::words::names::folded;
use callboard_validator::{check, settings};

use super::accepted::Accepted;
use super::{read_estate_cluster_optional, report_cannot_simulate, what_if};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::diff::{CallChainDifferenceV1, DiffV1};
use crate::json::runs::RunsV1;
use crate::render;
use crate::scenarios::files::EstateResolver;

const OUTPUT_SECTIONS: &[&str] = &["settings", "differences"];

/// Show what gets better or worse between two estates, or two runs
///
/// Estates are compared by their settings, in normal operation and after each single fault. Runs are
/// scenarios, or the JSON output of `run` or `what-if`; they are paired by title or file name.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard diff shipped:ssis-same-role shipped:ssis-own-role
  callboard diff prod exports --show settings    # what has drifted")]
#[command(mut_arg("show", set_show_values(OUTPUT_SECTIONS)))]
pub(crate) struct Args {
    /// The input before the change: an estate, a scenario, or the JSON output of `run` or `what-if`
    a: PathBuf,
    /// The input after the change, of the same kind as the first
    b: PathBuf,
    /// Exit with 1 on this result
    #[arg(long, value_enum, value_delimiter = ',', value_name = "WHAT")]
    fail_on: Vec<DiffFailOn>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// The results that `--fail-on` turns into exit code 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum DiffFailOn {
    /// Something is worse, or may be: a check that cannot tell is no pass.
    Worse,
}

/// The parsed content of one input file of `diff`.
enum DiffInput {
    Estate(Box<Estate>),
    /// An estate that describes no cluster, but only Active Directory, clients, services and the calls
    /// between them.
    EstateWithoutCluster(Box<Estate>),
    RunEndStates(BTreeMap<String, EndState>),
}

/// Makes a cause count as new if both estates have it, and only the first has an entry that still accepts it.
fn reopen_lapsed_causes(
    names: [&str; 2],
    before: &mut Observation,
    after: &Observation,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let [earlier, later] = names.map(|name| Accepted::read(name, io));
    let has_lapsed = |id: &CauseId| {
        let [was_accepted, is_accepted] =
            [&earlier, &later].map(|side| side.as_ref().is_some_and(|one| one.review.accepts(id)));
        was_accepted && !is_accepted && after.faults.shown.contains_key(id)
    };
    before.faults.shown.retain(|id, _| !has_lapsed(id));
    before.faults.masked.retain(|id| !has_lapsed(id));
    later.map_or(Ok(()), |accepted| accepted.notify(io))
}

/// Runs `callboard diff`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.cache_standard_input();
    let a = inputs::resolve_estate(&args.a, io)?;
    io.is_check = !args.fail_on.is_empty();
    let b = inputs::resolve_estate(&args.b, io)?;
    let mut services = BTreeSet::new();
    let mut changed = Vec::new();
    let mut ignored = Vec::new();
    let mut chain_differences = Vec::new();
    let mut causes = None;
    let mut failovers = Vec::new();
    let mut beyond_failovers = None;
    let comparison = match (read_diff_input(&a, io)?, read_diff_input(&b, io)?) {
        (DiffInput::Estate(input_a), DiffInput::Estate(input_b)) => {
            chain_differences = chains::compare_chains(&input_a, &input_b).0;
            services.extend(
                input_a
                    .groups
                    .ids()
                    .flat_map(|role| impact::services(&input_a, role))
                    .map(|one| input_a.resources[one].name.clone()),
            );
            changed = settings::differences(io.files.as_ref(), &a, &b);
            let _progress = ProgressLine::start("trying each fault", &io.progress);
            let moved = AfterFailover::of(&input_a, &input_b);
            let [earlier, later] =
                moved.as_ref().map_or([&*input_a, &*input_b], |moved| [&moved.earlier, &moved.later]);
            // A what-if leaves out the rules that need a run, whose findings `report` counts.
            let [all_a, all_b] = [&a, &b].map(|name| check::estate(io.files.as_ref(), name).findings);
            let mut before = Observation::new(&input_a, &all_a, &input_b, &io.stop).with_grid(earlier, later);
            let after = Observation::new(&input_b, &all_b, &input_a, &io.stop).with_grid(later, earlier);
            reopen_lapsed_causes([&a, &b], &mut before, &after, io)?;
            let changes = CauseChanges::between(before, after);
            ignored = changes.incomparable_resources();
            causes = Some(changes);
            if let Some(AfterFailover { earlier, later, moves }) = moved {
                failovers = moves;
                beyond_failovers = estates::compare_ignoring(earlier, later, &ignored).ok();
            }
            estates::compare_ignoring(*input_a, *input_b, &ignored)
                .map_err(|count| too_many_faults_error(&a, count))?
        }
        (DiffInput::RunEndStates(input_a), DiffInput::RunEndStates(input_b)) => {
            runs::compare(input_a, input_b)
        }
        (_, DiffInput::RunEndStates(_)) => return Err(Error::NotOfAKind { estate: a, run: b }),
        (DiffInput::RunEndStates(_), _) => return Err(Error::NotOfAKind { estate: b, run: a }),
        (
            DiffInput::Estate(input_a) | DiffInput::EstateWithoutCluster(input_a),
            DiffInput::Estate(input_b) | DiffInput::EstateWithoutCluster(input_b),
        ) => return compare_unclustered_estates(args, (a, &input_a), (b, &input_b), io),
    };
    if comparison.compared == 0 {
        return Err(Error::NothingInCommon { a, b });
    }
    let judged = beyond_failovers.as_ref().unwrap_or(&comparison);
    let is_uncovered =
        |name: &str| causes.as_ref().is_some_and(|causes| causes.uncovered.contains(&folded(name)));
    let is_spare_disk = |name: &str| causes.as_ref().is_some_and(|causes| causes.is_spare_disk(name));
    let summarize = |one: &Comparison| {
        ComparisonSummary::from_comparison(
            one,
            &|name| services.contains(name),
            &is_uncovered,
            &is_spare_disk,
        )
    };
    let mut summary = match &causes {
        Some(causes) => summarize_beyond_states(judged, causes, &ignored, summarize),
        None => summarize(judged),
    };
    summary.failovers = failovers;
    let result = DiffV1 {
        settings: changed.iter().map(Into::into).collect(),
        chains: chain_differences.into_iter().map(CallChainDifferenceV1::from_difference).collect(),
        ..DiffV1::of(a, b, comparison)
    };
    let verdict =
        DiffVerdict::of(&summary, causes.as_ref(), result.chains.iter().any(CallChainDifferenceV1::is_worse));
    let answer = answer::diff::diff_answer(&result, &changed, verdict, &summary, causes.as_ref());
    write_diff(args, &answer, &result, &changed, verdict, io)
}

/// Compares the settings and the chains of calls of two estates. No faults are simulated, because at least
/// one estate has no cluster.
fn compare_unclustered_estates(
    args: &Args,
    a: (String, &Estate),
    b: (String, &Estate),
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    let (differences, compared) = chains::compare_chains(a.1, b.1);
    let changed = settings::differences(io.files.as_ref(), &a.0, &b.0);
    let in_both = differences.iter().filter(|one| one.verdicts.iter().all(Option::is_some));
    let result = DiffV1 {
        schema: "diff/1",
        kind: "estates",
        compared,
        same: compared - in_both.map(|one| &one.call_path).collect::<BTreeSet<_>>().len(),
        settings: changed.iter().map(Into::into).collect(),
        chains: differences.into_iter().map(CallChainDifferenceV1::from_difference).collect(),
        a: a.0,
        b: b.0,
        ..DiffV1::default()
    };
    let verdict = DiffVerdict::of(
        &ComparisonSummary::default(),
        None,
        result.chains.iter().any(CallChainDifferenceV1::is_worse),
    );
    let [old, new] = [&result.a, &result.b].map(|name| check::estate(io.files.as_ref(), name).findings);
    write_diff(
        args,
        &answer::diff::unclustered_diff_answer(&result, &changed, verdict, [&old, &new]),
        &result,
        &changed,
        verdict,
        io,
    )
}

fn write_diff(
    args: &Args,
    answer: &FinishedAnswer,
    result: &DiffV1,
    changed: &[ChangedSetting],
    verdict: DiffVerdict,
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    args.view.write_answer(
        args.format,
        answer,
        || result,
        (if result.settings.is_empty() { &["differences"] } else { OUTPUT_SECTIONS }, &|section, out| {
            match section {
                "settings" => render::diff::print_changed_settings(changed, out),
                _ => render::diff::render(result, out),
            }
        }),
        io,
    )?;
    let passes = matches!(verdict, DiffVerdict::Better | DiffVerdict::Neither);
    Ok(if !passes && args.fail_on.contains(&DiffFailOn::Worse) { Exit::Failed } else { Exit::Ok })
}

fn read_diff_input(name: &str, io: &mut Io<'_>) -> Result<DiffInput, Error> {
    let text = inputs::read_text(name, FileNameOrigin::Typed, io)?;
    if FileFormat::of(name, &text) == FileFormat::Json {
        return runs::end_states(&text)
            .map(DiffInput::RunEndStates)
            .map_err(|why| Error::Unreadable { name: name.to_owned(), why });
    }
    if check::is_scenario_text(&text) {
        return simulate_scenario(name, io).map(DiffInput::RunEndStates);
    }
    let question = match what_if::read_what_if_request(name, &[], None, io) {
        Err(Error::NoCluster { .. }) => {
            return Ok(DiffInput::EstateWithoutCluster(Box::new(read_estate_cluster_optional(name, io)?.0)));
        }
        question => question?,
    };
    let mut estate = question.chain.scenario.estate;
    // The vote that dynamic quorum takes moves by itself, which is no change of the cluster.
    estate.cluster.nodes.iter_mut().for_each(|node| node.starts_without_vote = false);
    Ok(DiffInput::Estate(Box::new(estate)))
}

/// Simulates a scenario, and reads its end state from the JSON that `run` would write.
fn simulate_scenario(name: &str, io: &mut Io<'_>) -> Result<BTreeMap<String, EndState>, Error> {
    let estate = EstateResolver::default().resolve(name, io)?;
    match Outcome::on_estate(io.files.as_ref(), name, estate.as_deref(), RunOptions::default()) {
        Ok(mut outcome) => {
            // The trace can be very large, and only its answers to clients are compared.
            if let SimulationResult::Played(simulated) = &mut outcome.course {
                simulated.run.trace.retain(|record| matches!(record.what, RecordKind::ClientAnswered { .. }));
            }
            let json = serde_json::to_string(&RunsV1::of(&[outcome])).expect("outputs are JSON");
            Ok(runs::end_states(&json).expect("what was just written is runs/1"))
        }
        Err(report) => Err(report_cannot_simulate(&report, name, io)),
    }
}

fn too_many_faults_error(path: &str, TooManyFaults(count): TooManyFaults) -> Error {
    Error::TooMany {
        name: path.to_owned(),
        found: format!("{count} possible faults, and the limit is {MAX_FAULTS}"),
        help: "compare the JSON of `what-if` for the faults that matter",
    }
}
