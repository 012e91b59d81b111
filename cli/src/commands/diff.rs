//! The `diff` command: compares two estates or two sets of runs.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use crate::analysis::findings::FindingChanges;
use crate::analysis::outcome::SimulationResult;
use crate::analysis::outcome::{Outcome, RunOptions};
use crate::answer;
use crate::commands::options::view::{AnswerFormat, View, sections};
use crate::progress::Progress;
use callboard_sim::history::record::RecordKind;
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::sweep::vocabulary::{MAX_FAULTS, TooMany};
use callboard_validator::files::Origin;
use callboard_validator::finding::Finding;
use callboard_validator::source::input::FileFormat;
use callboard_validator::{check, settings};

use super::{cannot_simulate, what_if, with_or_without_cluster};
use crate::analysis::difference::summary::Summary;
use crate::analysis::difference::{EndState, chains, estates, runs};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::answer::AnswerV1;
use crate::json::diff::{ChainDifferenceV1, DiffV1};
use crate::json::runs::RunsV1;
use crate::render;

const SECTIONS: &[&str] = &["settings", "differences"];

/// Show what gets better or worse between two estates, or two runs
///
/// Estates are compared by their settings, in normal operation and after each single fault. Runs are
/// scenarios, or the JSON output of `run` or `what-if`; they are paired by title or file name. The exit code
/// is 0 whatever differs.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", sections(SECTIONS)))]
pub struct Args {
    /// Before: an estate, a scenario, or the JSON of runs
    a: PathBuf,
    /// After: a file of the same kind
    b: PathBuf,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: View,
}

/// The parsed content of one input file of `diff`.
enum DiffInput {
    Estate(Box<Estate>, Vec<Finding>),
    /// An estate with only a directory, clients, services and calls.
    WithoutCluster(Box<Estate>),
    Runs(BTreeMap<String, EndState>),
}

/// Runs `callboard diff`.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.keep_input();
    let (a, b) = (inputs::estate(&args.a, io)?, inputs::estate(&args.b, io)?);
    let mut services = BTreeSet::new();
    let mut changed = Vec::new();
    let mut unseen = FindingChanges::default();
    let mut with_unread = Vec::new();
    let mut of_chains = Vec::new();
    let comparison = match (read(&a, io)?, read(&b, io)?) {
        (DiffInput::Estate(of_a, in_a), DiffInput::Estate(of_b, in_b)) => {
            of_chains = chains::compare(&of_a, &of_b).0;
            unseen = FindingChanges::between((&of_a, &in_a), (&of_b, &in_b));
            let both =
                [(&a, &of_a), (&b, &of_b)].into_iter().filter(|(_, estate)| !estate.unknown.is_empty());
            with_unread.extend(both.map(|(path, estate)| (path.clone(), estate.clone())));
            services.extend(
                of_a.groups
                    .ids()
                    .flat_map(|role| impact::services(&of_a, role))
                    .map(|one| of_a.resources[one].name.clone()),
            );
            changed = settings::differences(io.files.as_ref(), &a, &b);
            let _progress = Progress::start("trying each fault", io);
            estates::compare_without(*of_a, *of_b, &unseen.left_out)
                .map_err(|count| too_many_faults(&a, count))?
        }
        (DiffInput::Runs(of_a), DiffInput::Runs(of_b)) => runs::compare(of_a, of_b),
        (_, DiffInput::Runs(_)) => return Err(Error::NotOfAKind { estate: a, run: b }),
        (DiffInput::Runs(_), _) => return Err(Error::NotOfAKind { estate: b, run: a }),
        (
            DiffInput::Estate(of_a, _) | DiffInput::WithoutCluster(of_a),
            DiffInput::Estate(of_b, _) | DiffInput::WithoutCluster(of_b),
        ) => return compare_calls(args, (a, &of_a), (b, &of_b), io),
    };
    if comparison.compared == 0 {
        return Err(Error::NothingInCommon { a, b });
    }
    let summary = Summary::of(&comparison, &|name| services.contains(name));
    let result = DiffV1 {
        settings: changed.into_iter().map(Into::into).collect(),
        chains: of_chains.into_iter().map(ChainDifferenceV1::of).collect(),
        ..DiffV1::of(a, b, comparison)
    };
    let mut answer = answer::diff::of(&result, &summary);
    for (path, estate) in with_unread.iter().rev() {
        answer::uncertainty::qualify_comparison(&mut answer, path, estate);
    }
    answer::validation::add_changes(&mut answer, &unseen, &result);
    write(args, answer, &result, io)
}

/// Compares settings and chains. There are no faults to try, because at least one estate has no cluster.
fn compare_calls(
    args: &Args,
    a: (String, &Estate),
    b: (String, &Estate),
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    let (differences, compared) = chains::compare(a.1, b.1);
    let in_both = differences.iter().filter(|one| one.verdicts.iter().all(Option::is_some));
    let result = DiffV1 {
        schema: "diff/1",
        kind: "estates",
        compared,
        same: compared - in_both.map(|one| &one.path).collect::<BTreeSet<_>>().len(),
        settings: settings::differences(io.files.as_ref(), &a.0, &b.0).into_iter().map(Into::into).collect(),
        chains: differences.into_iter().map(ChainDifferenceV1::of).collect(),
        a: a.0,
        b: b.0,
        ..DiffV1::default()
    };
    write(args, answer::broken_chains::diff_without_cluster(&result), &result, io)
}

fn write(args: &Args, mut answer: AnswerV1, result: &DiffV1, io: &mut Io<'_>) -> Result<Exit, Error> {
    answer::broken_chains::add_to_diff(&mut answer, result);
    args.view.write(
        args.format,
        &answer,
        || result,
        (
            if result.settings.is_empty() { &["differences"] } else { SECTIONS },
            &|section, out| match section {
                "settings" => render::diff::settings(result, out),
                _ => render::diff::render(result, out),
            },
        ),
        io,
    )?;
    Ok(Exit::Ok)
}

fn read(name: &str, io: &mut Io<'_>) -> Result<DiffInput, Error> {
    let text = inputs::text(name, Origin::Typed, io)?;
    if FileFormat::of(name, &text) == FileFormat::Json {
        return runs::end_states(&text)
            .map(DiffInput::Runs)
            .map_err(|why| Error::Unreadable { name: name.to_owned(), why });
    }
    if check::is_scenario_text(&text) {
        return simulate_scenario(name, io).map(DiffInput::Runs);
    }
    let question = match what_if::question(name, &[], None, io) {
        Err(Error::NoCluster { .. }) => {
            return Ok(DiffInput::WithoutCluster(Box::new(with_or_without_cluster(name, io)?.0)));
        }
        question => question?,
    };
    Ok(DiffInput::Estate(Box::new(question.chain.scenario.estate), question.report.findings))
}

/// Simulates a scenario, and reads its end state from the JSON that `run` would write.
fn simulate_scenario(name: &str, io: &mut Io<'_>) -> Result<BTreeMap<String, EndState>, Error> {
    match Outcome::of(io.files.as_ref(), name, RunOptions::default()) {
        Ok(mut outcome) => {
            // The trace can be very large, and only its answers to clients are compared.
            if let SimulationResult::Played(simulated) = &mut outcome.course {
                simulated.run.trace.retain(|record| matches!(record.what, RecordKind::ClientAnswered { .. }));
            }
            let json = serde_json::to_string(&RunsV1::of(&[outcome])).expect("outputs are JSON");
            Ok(runs::end_states(&json).expect("what was just written is runs/1"))
        }
        Err(report) => Err(cannot_simulate(&report, name, io)),
    }
}

fn too_many_faults(path: &str, TooMany(count): TooMany) -> Error {
    Error::TooMany {
        name: path.to_owned(),
        found: format!("{count} possible faults, and the limit is {MAX_FAULTS}"),
        help: "compare the JSON of `what-if` for the faults that matter",
    }
}
