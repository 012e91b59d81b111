//! Examines the estates among the validated files: for their problems, and for the causes that are accepted.

use std::collections::BTreeMap;
use std::ops::Range;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::{Acceptances, AcceptedFile, Review, find_namesakes};
use callboard_plan::advice::with_proofs;
use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::ClusterDescription;
use callboard_validator::check::{self, ScenarioReferences};
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rules::LAPSED_ACKNOWLEDGEMENT;
use callboard_validator::source::Place;
use jiff::civil::Date;

use super::targets::{ValidationTargets, identity_of};
use crate::answer::checkup::{ExaminedFile, accepted, entries};
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::commands::accepted::lookup;
use crate::commands::accepted::note_other_clusters;
use crate::commands::options::selection::Selection;
use crate::error::Error;
use crate::inputs::FolderScanReader;
use crate::io::Io;
use crate::json::accepted::{AcceptancesV1, OfferedEntryV1, RejectedEntryV1};

/// The parts of the output that need a checkup, even without a file of accepted causes.
#[derive(Clone, Copy)]
pub(super) struct Wanted {
    pub(super) problems: bool,
    /// Whether the exit code depends on the problems, so that even a large cluster is examined.
    pub(super) fails_on_problem: bool,
    pub(super) entries: bool,
}

/// What the checkups add to the findings.
pub(super) struct Checkups<'a> {
    selection: &'a Selection,
    today: Option<Date>,
    pub(super) acceptances: Vec<AcceptancesV1>,
    pub(super) offered_entries: Vec<OfferedEntryV1>,
}

fn is_scenario(report: &Report) -> bool {
    report.sources.iter().next().is_some_and(|source| check::is_scenario_text(&source.text))
}

/// Returns the estate that a scenario names. Any other file is its own.
pub(super) fn estate_of(name: &str, report: &Report, targets: &ValidationTargets, io: &Io<'_>) -> String {
    let named = || is_scenario(report).then(|| ScenarioReferences::read(io.files.as_ref(), name).estate)?;
    targets.estates_of_scenarios.get(name).cloned().or_else(named).unwrap_or_else(|| name.to_owned())
}

/// Finds the entries for each file that describes a cluster. A scenario gets those of its estate.
fn read_acceptances(
    estates: &[String],
    reports: &[Report],
    today: Option<Date>,
    io: &mut Io<'_>,
) -> Result<Vec<Option<Acceptances>>, Error> {
    let read = |(estate, report): (&String, &Report)| {
        let model = report.estate.as_deref()?;
        lookup::has_folder(estate)
            .then(|| Acceptances::new(lookup::read(estate, io), model, Some(io.clock.today(today))))
    };
    let mut all = Vec::from_iter(estates.iter().zip(reports).map(read));

    for at in find_namesakes(all.iter().enumerate().filter_map(|(at, one)| Some((at, one.as_ref()?)))) {
        all[at].iter_mut().for_each(|one| one.cluster.is_ambiguous = true);
    }
    note_other_clusters(all.iter().flatten(), io)?;
    Ok(all)
}

impl<'a> Checkups<'a> {
    pub(super) fn new(selection: &'a Selection, today: Option<Date>) -> Self {
        Checkups { selection, today, acceptances: Vec::new(), offered_entries: Vec::new() }
    }

    /// Examines each estate once. Its problems go with its own file, or else with the first scenario that names it.
    /// A fault that a scenario adds on purpose counts only if the user has asked about that scenario.
    pub(super) fn examine_all(
        &mut self,
        targets: &ValidationTargets,
        names: &[String],
        reports: &mut [Report],
        wanted: Wanted,
        io: &mut Io<'_>,
    ) -> Result<Vec<Option<ExaminedFile>>, Error> {
        let estates = Vec::from_iter(
            names.iter().zip(&*reports).map(|(name, report)| estate_of(name, report, targets, io)),
        );
        let acceptances = read_acceptances(&estates, reports, self.today, io)?;
        let mut has_cluster = BTreeMap::from_iter(
            names.iter().zip(&*reports).map(|(name, report)| (identity_of(name), report.estate.is_some())),
        );

        let mut examined = Vec::new();
        for (at, acceptances) in acceptances.into_iter().enumerate() {
            let estate = &estates[at];
            let report = &mut reports[at];
            let mut of_estate = None;
            let mut own = wanted;
            let is_one_of_folder = names.len() > 1 && targets.files_found_in_folders.contains(&names[at]);
            if wanted.problems && is_one_of_folder && *estate != names[at] && report.estate.is_some() {
                let is_complete = has_cluster.entry(identity_of(estate)).or_insert_with(|| {
                    let mut alone =
                        check::estate_as_of(&FolderScanReader(io.files.as_ref()), estate, self.today);
                    of_estate = self.add(estate, &mut alone, acceptances.clone(), wanted, io);
                    alone.estate.is_some()
                });
                // An estate that only its scenarios complete is another cluster in each of them.
                own.problems = !*is_complete;
            }

            let of_file = self.add(&names[at], report, acceptances, own, io);
            examined.push(of_file.or_else(|| Some(attach_to_scenario(of_estate?, estate, report))));
        }
        Ok(examined)
    }

    /// Examines one file, and keeps only the selected findings and their problems.
    fn add(
        &mut self,
        name: &str,
        report: &mut Report,
        acceptances: Option<Acceptances>,
        wanted: Wanted,
        io: &Io<'_>,
    ) -> Option<ExaminedFile> {
        let mut file = self.examine(name, report, acceptances, wanted, io);
        self.selection.apply(name, report);
        file.iter_mut().for_each(|file| drop_deselected(file, report));
        file
    }

    /// Examines one file if the output or an acceptance needs that, and marks its accepted findings.
    fn examine(
        &mut self,
        name: &str,
        report: &mut Report,
        acceptances: Option<Acceptances>,
        wanted: Wanted,
        io: &Io<'_>,
    ) -> Option<ExaminedFile> {
        let estate = report.estate.as_deref()?;
        let is_affordable = Checkup::is_affordable(estate);
        let lists_problems = wanted.problems && (is_affordable || wanted.fails_on_problem);
        let offers_entries = wanted.entries && is_affordable && !is_scenario(report);
        let acceptances = acceptances.filter(|one| one.file.is_some() || offers_entries);
        if !lists_problems && acceptances.is_none() {
            return None;
        }

        let describe =
            || lists_problems.then(|| ClusterDescription::read_as_of(io.files.as_ref(), name, self.today))?;
        let known = Known { is_quick: true, ..Known::default() };
        let checkup = with_proofs(
            Checkup::new(estate, &report.findings, known, describe, &io.stop),
            PLAN_WORDING,
            &io.stop,
        );
        let Some(acceptances) = acceptances else {
            return Some(ExaminedFile::new(&checkup, &mut report.findings));
        };

        let review = Review::new(&checkup, acceptances);
        review.mark(&mut report.findings);
        let examined =
            lists_problems.then(|| ExaminedFile::new(&review.to_do(&checkup), &mut report.findings));
        if offers_entries {
            self.offered_entries.extend(entries::offer(&checkup, &review));
        }

        let Some((file, mut words)) =
            review.acceptances.file.as_ref().zip(accepted::describe(&checkup, &review))
        else {
            return examined;
        };
        // A scenario changes its estate, so it cannot tell whether an entry is still needed.
        let is_scenario = is_scenario(report);
        let mut rejected = accepted::describe_rejected(&checkup, &review);
        rejected.retain(|(_, entry)| !(is_scenario && entry.is_unused));
        report_rejected_entries(file, &rejected, report);
        words.rejected = rejected.into_iter().map(|(_, entry)| entry).collect();
        match self
            .acceptances
            .iter_mut()
            .find(|known| known.file == words.file && known.cluster == words.cluster)
        {
            Some(known) if known.causes.len() < words.causes.len() => *known = words,
            Some(_) => {}
            None => self.acceptances.push(words),
        }
        examined
    }
}

/// Adds a finding for each entry that accepts nothing, so that every format has its line.
fn report_rejected_entries(
    file: &AcceptedFile,
    rejected: &[(Range<usize>, RejectedEntryV1)],
    report: &mut Report,
) {
    if rejected.is_empty() {
        return;
    }
    let source = report.sources.add(&file.name, &file.text);
    for (bytes, entry) in rejected {
        let place = Place::new(source, bytes.clone());
        let mut finding =
            Finding::new(LAPSED_ACKNOWLEDGEMENT, file.name.clone(), Some(place), entry.text.clone());
        finding.severity(if entry.is_unused { Severity::Info } else { Severity::Warning });
        report.findings.push(finding);
    }
}

/// Drops the problems whose findings the user has all deselected. No filter can name a problem without a rule.
fn drop_deselected(file: &mut ExaminedFile, report: &Report) {
    let is_selected = |code: &String| report.findings.iter().any(|finding| finding.code == code);
    for list in file.problems.lists_mut() {
        list.retain(|problem| !problem.has_own_finding() || problem.json.findings.iter().any(is_selected));
    }
}

/// Prepares the problems of an estate to be shown beside the findings of a scenario, which may lack some of them.
fn attach_to_scenario(mut file: ExaminedFile, estate: &str, scenario: &Report) -> ExaminedFile {
    let is_shown = |code: &String| scenario.findings.iter().any(|finding| finding.code == code);
    for problem in file.problems.lists_mut().flatten() {
        if !problem.json.findings.iter().any(is_shown) {
            problem.origin.reported.clear();
            (problem.origin.has_error, problem.origin.needs_findings) = (false, false);
        }
    }
    file.estate = Some(estate.to_owned());
    file
}
