//! Makes the report of each cluster, on all cores, and keeps the worst in full.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use callboard_diagnosis::checkup::accepted::{Acceptances, find_namesakes};
use callboard_validator::change::ClusterDescription;
use callboard_validator::files::Files;
use callboard_validator::import::{ClusterInstances, ESTATE_FILE_NAME, PartCondition};
use jiff::Timestamp;
use jiff::civil::Date;

use super::targets::Target;
use crate::answer::fleet::reasons::{EXPORT, RESULT};
use crate::cluster_exports::grouping::ClusterExports;
use crate::commands::accepted::lookup;
use crate::commands::{read_estate_as_of, sweep};
use crate::disk::{path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::io::Io;
use crate::notices::{Notice, NoticeKind, PendingNotices};
use crate::progress::ProgressLine;
use crate::report::FullReport;
use crate::report::calls::ServiceCallsReportV1;
use crate::report::estate::EstateReportV1;
use crate::report::fleet::row::Row;
use crate::workers::{self, BorrowedFiles};
use crate::{cluster_exports, inputs};

/// The most full reports on one page. Each can take up to 1 MB.
pub(super) const MAX_FULL_REPORTS: usize = 20;

#[derive(Default)]
pub(super) struct Examined {
    pub(super) rows: Vec<Row>,
    /// The full reports, by the position of their target.
    pub(super) reports: BTreeMap<usize, FullReport>,
    pub(super) is_dated_by_files: bool,
    /// The files among those of a cluster from which nothing was taken, and nothing is missed.
    pub(super) skipped: Vec<String>,
}

/// The result for one target.
#[derive(Default)]
struct Outcome {
    row: Row,
    report: Option<FullReport>,
    error: Option<Error>,
    is_dated_by_files: bool,
    assumptions: Vec<String>,
    skipped: Vec<String>,
    /// What a report of this target alone would print to standard error.
    messages: Vec<u8>,
    notices: Vec<Notice>,
}

/// The settings for the examination of one target.
#[derive(Clone, Copy)]
pub(super) struct Options {
    pub(super) threads: usize,
    /// The date of `--today`.
    pub(super) today: Option<Date>,
    /// Whether another target is a different cluster of the same name.
    pub(super) has_namesake: bool,
}

/// With `is_tolerant`, a target that cannot be read gets a row, as long as another one can.
pub(super) fn examine_all(
    targets: &[Target],
    options: Options,
    is_tolerant: bool,
    io: &mut Io<'_>,
) -> Result<Examined, Error> {
    let outcomes = match targets {
        [only] => BTreeMap::from([(0, examine(only, options, io))]),
        _ => examine_several(targets, options, io),
    };
    let is_tolerant = is_tolerant && targets.len() > 1 && outcomes.values().any(|one| one.row.was_read());
    let mut examined = Examined::default();
    let mut assumptions = BTreeSet::new();
    for (at, mut outcome) in outcomes {
        if is_tolerant {
            assumptions.extend(outcome.assumptions);
        } else {
            io.err.write_all(&outcome.messages)?;
            outcome.notices.into_iter().try_for_each(|notice| io.add_notice(notice))?;
            outcome.error.map_or(Ok(()), Err)?;
        }
        examined.skipped.extend(outcome.skipped);
        outcome.row.input = Some(at);
        examined.rows.push(outcome.row);
        examined.reports.extend(outcome.report.map(|report| (at, report)));
        examined.is_dated_by_files |= outcome.is_dated_by_files;
    }
    for assumption in assumptions {
        io.notify(NoticeKind::Assumption, assumption)?;
    }
    Ok(examined)
}

/// Examines all targets, and then once more those that turn out to share their name, because an entry of
/// `callboard-accepted.toml` must tell them apart.
fn examine_several(targets: &[Target], options: Options, io: &Io<'_>) -> BTreeMap<usize, Outcome> {
    let mut outcomes = BTreeMap::new();
    examine_side_by_side(&Vec::from_iter(targets.iter().enumerate()), options, &mut outcomes, io);

    let mut namesakes = find_namesakes(outcomes.iter().map(|(at, outcome)| (*at, &outcome.row.acceptances)));
    namesakes.retain(|at| {
        let row = &outcomes[at].row;
        !row.offered_entries.is_empty() || row.acceptances.entries().next().is_some()
    });
    if !namesakes.is_empty() {
        let again = Vec::from_iter(namesakes.into_iter().map(|at| (at, &targets[at])));
        examine_side_by_side(&again, Options { has_namesake: true, ..options }, &mut outcomes, io);
    }
    outcomes
}

/// Stores the outcome of each target under the position that is given with it.
fn examine_side_by_side(
    targets: &[(usize, &Target)],
    options: Options,
    outcomes: &mut BTreeMap<usize, Outcome>,
    io: &Io<'_>,
) {
    let progress = ProgressLine::start("checking clusters", &io.progress);
    let Io { windows, colour, .. } = *io;
    let work = |(_, target): &(usize, &Target), files: &dyn Files| {
        let mut messages = Vec::new();
        let mut out = std::io::sink();
        let mut own = Io::captured(&mut out, &mut messages);
        own.files = Box::new(BorrowedFiles(files));
        own.windows = windows;
        own.colour = colour;
        own.notices = Some(PendingNotices::default());
        let outcome = examine(
            target,
            Options { threads: options.threads.div_ceil(targets.len()), ..options },
            &mut own,
        );
        let notices = own.notices.take().unwrap_or_default().all;
        drop(own);
        Outcome { messages, notices, ..outcome }
    };

    let rank = |at: usize, outcome: &Outcome| {
        let row = &outcome.row.json;
        outcome.report.as_ref().map(|_| {
            (row.status, outcome.row.urgency, row.unknown.is_empty(), row.name.clone(), row.path.clone(), at)
        })
    };
    for (at, _) in targets {
        outcomes.remove(at);
    }
    let total = outcomes.len() + targets.len();
    let mut kept = BTreeSet::from_iter(outcomes.iter().filter_map(|(at, outcome)| rank(*at, outcome)));
    workers::for_each(targets, options.threads, io.files.as_ref(), work, |number, outcome| {
        let (at, _) = targets[number];
        kept.extend(rank(at, &outcome));
        outcomes.insert(at, outcome);
        if kept.len() > MAX_FULL_REPORTS
            && let Some((.., best)) = kept.pop_last()
        {
            outcomes.entry(best).and_modify(|outcome| outcome.report = None);
        }
        progress.set_position(outcomes.len() as u64, total as u64);
    });
}

fn examine(target: &Target, options: Options, io: &mut Io<'_>) -> Outcome {
    let mut outcome = Outcome::default();
    let mut instances = ClusterInstances::default();
    let (path, estate) = match target {
        Target::Argument(path) => (portable_file_name(path), inputs::resolve_estate(path, io)),
        Target::Exports(exports) => {
            let estate = exports.import(io).and_then(|imported| {
                instances = imported.notes.instances.clone();
                outcome.assumptions.clone_from(&imported.notes.assumptions);
                outcome.row.json.name = imported.cluster.clone().unwrap_or_default();
                cluster_exports::mount_with_warnings(&exports.name(), imported, io)
            });
            (exports.argument(), estate)
        }
        Target::Unreadable(place, files) => {
            outcome.row.json.name = last_name(place);
            files.iter().for_each(|(file, why)| outcome.row.add_unreadable(file, why));
            outcome.error = files.first().cloned().map(|(name, why)| Error::Unreadable { name, why });
            return outcome;
        }
    };
    match estate.and_then(|name| report_on(name, options, io)) {
        Ok((row, report)) => {
            outcome.row = row;
            outcome.report = Some(report);
        }
        Err(error) => outcome.error = Some(error),
    }
    let row = &mut outcome.row;
    if let Target::Exports(exports) = target {
        outcome.is_dated_by_files = add_files(row, exports, &mut outcome.skipped);
        row.add_instances(instances);
        // The name of a dated folder would make it another cluster each week.
        if row.json.name.is_empty() {
            row.json.name = row.json.nodes.first().map_or_default(|node| format!("cluster of {node}"));
        }
    }
    if row.json.name.is_empty() {
        row.json.name = last_name(&path);
    }
    if let Some(error) = outcome.error.as_ref().filter(|_| row.json.unknown.is_empty()) {
        let of_exports = if let Target::Exports(exports) = target { Some(exports.name()) } else { None };
        let file = of_exports.as_ref().unwrap_or(&path);
        match error {
            Error::Unreadable { why, .. } | Error::NotImported { why } => row.add_unreadable(file, why),
            other => row.add_unreadable(file, &other.to_string()),
        }
    }
    row.json.path = Some(path);
    outcome
}

/// Returns the name of a file or folder. An imported estate has that of its folder.
fn last_name(path: &str) -> String {
    let mut parts = Path::new(path).iter().rev().filter(|part| *part != ESTATE_FILE_NAME);
    parts.next().map_or_else(|| path.to_owned(), |part| part.to_string_lossy().into_owned())
}

fn report_on(name: String, options: Options, io: &mut Io<'_>) -> Result<(Row, FullReport), Error> {
    let (estate, report) = read_estate_as_of(&name, options.today, io)?;
    if estate.cluster.nodes.is_empty() {
        let report = ServiceCallsReportV1::new(name, &estate, &report);
        return Ok((report.to_row(&estate), FullReport::Calls(Box::new(report))));
    }

    let acceptances = lookup::has_folder(&name).then(|| {
        let mut acceptances =
            Acceptances::new(lookup::read(&name, io), &estate, Some(io.clock.today(options.today)));
        acceptances.cluster.is_ambiguous = options.has_namesake;
        acceptances
    });
    let examined = sweep::sweep_with_defaults(name, &estate, report, None, Some(options.threads), io)?;
    let _progress = ProgressLine::start("simulating the replays", &io.progress);
    let describe = || {
        ClusterDescription::read_as_of(io.files.as_ref(), &examined.fault_sweep_result.path, options.today)
    };
    let mut report = EstateReportV1::from_analysis(&examined, acceptances, describe, &io.stop);
    Ok((std::mem::take(&mut report.row), FullReport::Cluster(Box::new(report))))
}

/// Notes the age of each file, and those that are damaged. Returns whether the date of a file was needed.
fn add_files(row: &mut Row, exports: &ClusterExports, skipped: &mut Vec<String>) -> bool {
    let mut is_dated_by_files = false;
    let reasons = exports.reasons_for_lost_results(&row.json.nodes, row.json.lacks_comparison);
    for (part, reason) in exports.parts.iter().zip(reasons) {
        if let Some(why) = reason {
            row.add_unreadable(&part.file, why);
            continue;
        }
        match &part.condition {
            PartCondition::Foreign | PartCondition::Unreadable(_) | PartCondition::Damaged => {
                skipped.push(part.file.clone());
            }
            PartCondition::Read => {
                let mut time = |stated: Option<i64>| {
                    let seconds =
                        stated.or_else(|| modified(&part.file).inspect(|_| is_dated_by_files = true))?;
                    Timestamp::from_second(seconds).ok()
                };
                for (server, stated) in &part.results {
                    row.add_reading(server, RESULT, time(*stated));
                }
                if part.is_export && part.results.is_empty() && part.names.replicas.is_empty() {
                    row.add_reading("", EXPORT, time(part.time));
                }
            }
        }
    }
    is_dated_by_files
}

/// Returns the date of a file, or of the archive that it is in, in Unix seconds. In a browser, files have none.
fn modified(file: &str) -> Option<i64> {
    let path = path_from_portable_name(file);
    let time = path.ancestors().find(|one| one.is_file())?.metadata().ok()?.modified().ok()?;
    Some(Timestamp::try_from(time).ok()?.as_second()).filter(|seconds| *seconds > 0)
}
