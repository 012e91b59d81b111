//! `diff`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use crate::analysis::findings::FindingChanges;
use crate::analysis::outcome::Course;
use crate::analysis::outcome::{Outcome, Terms};
use crate::answer;
use crate::commands::options::view::{AnswerFormat, View, sections};
use crate::progress::Progress;
use callboard_sim::history::record::RecordKind;
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::sweep::vocabulary::{MOST_FAULTS, TooMany};
use callboard_validator::files::Origin;
use callboard_validator::finding::Finding;
use callboard_validator::source::input::FileFormat;
use callboard_validator::{check, settings};

use super::{cannot_simulate, what_if};
use crate::analysis::difference::summary::Summary;
use crate::analysis::difference::{EndState, estates, runs};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::diff::DiffV1;
use crate::json::runs::RunsV1;
use crate::render;

const SECTIONS: &[&str] = &["settings", "differences"];

/// Show what gets better or worse between two estates, or two runs
///
/// Estates are compared by their settings, in normal operation and after each single fault. Runs are scenarios, or the JSON
/// output of `run` or `what-if`; they are paired by title or file name. The exit code is 0 whatever differs.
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

/// What a file is.
enum Compared {
    Estate(Box<Estate>, Vec<Finding>),
    Runs(BTreeMap<String, EndState>),
}

/// Reads both, simulates what is no result yet, compares, shows.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.keep_input();
    let (a, b) = (inputs::estate(&args.a, io)?, inputs::estate(&args.b, io)?);
    let mut services = BTreeSet::new();
    let mut changed = Vec::new();
    let mut unseen = FindingChanges::default();
    let mut with_unread = Vec::new();
    let comparison = match (read(&a, io)?, read(&b, io)?) {
        (Compared::Estate(of_a, in_a), Compared::Estate(of_b, in_b)) => {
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
            estates::compare_without(*of_a, *of_b, &unseen.left_out).map_err(|count| too_many(&a, count))?
        }
        (Compared::Runs(of_a), Compared::Runs(of_b)) => runs::compare(of_a, of_b),
        (Compared::Estate(..), Compared::Runs(_)) => return Err(Error::NotOfAKind { estate: a, run: b }),
        (Compared::Runs(_), Compared::Estate(..)) => return Err(Error::NotOfAKind { estate: b, run: a }),
    };
    if comparison.compared == 0 {
        return Err(Error::NothingInCommon { a, b });
    }
    let summary = Summary::of(&comparison, &|name| services.contains(name));
    let result =
        DiffV1 { settings: changed.into_iter().map(Into::into).collect(), ..DiffV1::of(a, b, comparison) };
    let mut answer = answer::diff::of(&result, &summary);
    for (path, estate) in with_unread.iter().rev() {
        answer::doubts::qualify_comparison(&mut answer, path, estate);
    }
    answer::flaws::add_changes(&mut answer, &unseen, &result);
    args.view.write(
        args.format,
        &answer,
        || &result,
        (
            if result.settings.is_empty() { &["differences"] } else { SECTIONS },
            &|section, out| match section {
                "settings" => render::diff::settings(&result, out),
                _ => render::diff::render(&result, out),
            },
        ),
        io,
    )?;
    Ok(Exit::Ok)
}

fn read(name: &str, io: &mut Io<'_>) -> Result<Compared, Error> {
    let text = inputs::text(name, Origin::Typed, io)?;
    if FileFormat::of(name, &text) == FileFormat::Json {
        return runs::end_states(&text)
            .map(Compared::Runs)
            .map_err(|why| Error::Unreadable { name: name.to_owned(), why });
    }
    if check::is_scenario_text(&text) {
        return scenario(name, io).map(Compared::Runs);
    }
    let question = what_if::question(name, &[], None, io)?;
    Ok(Compared::Estate(Box::new(question.chain.scenario.estate), question.report.findings))
}

/// A scenario is simulated, and its result read as `run` would write it.
fn scenario(name: &str, io: &mut Io<'_>) -> Result<BTreeMap<String, EndState>, Error> {
    match Outcome::of(io.files.as_ref(), name, Terms::default()) {
        Ok(mut outcome) => {
            // Of a trace, which can be far larger than the rest, only the answers to clients are compared.
            if let Course::Played(played) = &mut outcome.course {
                played.run.trace.retain(|record| matches!(record.what, RecordKind::ClientAnswered { .. }));
            }
            let json = serde_json::to_string(&RunsV1::of(&[outcome])).expect("outputs are JSON");
            Ok(runs::end_states(&json).expect("what was just written is runs/1"))
        }
        Err(report) => Err(cannot_simulate(&report, name, io)),
    }
}

fn too_many(path: &str, TooMany(count): TooMany) -> Error {
    Error::TooMany {
        name: path.to_owned(),
        found: format!("{count} possible faults, and the limit is {MOST_FAULTS}"),
        help: "compare the JSON of `what-if` for the faults that matter",
    }
}
