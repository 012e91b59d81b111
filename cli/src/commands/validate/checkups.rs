//! Examines the estates among the validated files: for their problems, and for the causes that are accepted.

use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::change::ClusterDescription;
use callboard_validator::check::{self, ScenarioReferences};
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rules::LAPSED_ACKNOWLEDGEMENT;
use callboard_validator::source::Place;
use jiff::civil::Date;

use super::targets::ValidationTargets;
use crate::analysis::checkup::Checkup;
use crate::analysis::checkup::accepted::{Acceptances, AcceptedFile, Review, find_namesakes, lookup};
use crate::answer::checkup::{ExaminedFile, accepted, entries};
use crate::commands::accepted::note_other_clusters;
use crate::error::Error;
use crate::io::Io;
use crate::json::accepted::{AcceptancesV1, OfferedEntryV1};

/// The parts of the output that need a checkup, even without a file of accepted causes.
#[derive(Clone, Copy)]
pub(super) struct Wanted {
    pub(super) problems: bool,
    /// Whether the exit code depends on the problems, so that even a large cluster is examined.
    pub(super) fails_on_problem: bool,
    pub(super) entries: bool,
}

/// What the checkups add to the findings.
#[derive(Default)]
pub(super) struct Checkups {
    pub(super) acceptances: Vec<AcceptancesV1>,
    pub(super) offered_entries: Vec<OfferedEntryV1>,
}

pub(super) fn is_scenario(report: &Report) -> bool {
    report.sources.iter().next().is_some_and(|source| check::is_scenario_text(&source.text))
}

/// Finds the entries for each file that describes a cluster. A scenario gets those of its estate.
pub(super) fn read_acceptances(
    targets: &ValidationTargets,
    (names, reports): (&[String], &[Report]),
    today: Option<Date>,
    io: &mut Io<'_>,
) -> Result<Vec<Option<Acceptances>>, Error> {
    let read = |(name, report): (&String, &Report)| {
        let model = report.estate.as_deref()?;
        let named =
            || is_scenario(report).then(|| ScenarioReferences::read(io.files.as_ref(), name).estate)?;
        let estate = targets.estates_of_scenarios.get(name).cloned().or_else(named).unwrap_or(name.clone());
        lookup::has_folder(&estate).then(|| Acceptances::new(lookup::read(&estate, io), model, today))
    };
    let mut all = Vec::from_iter(names.iter().zip(reports).map(read));

    for at in find_namesakes(all.iter().enumerate().filter_map(|(at, one)| Some((at, one.as_ref()?)))) {
        all[at].iter_mut().for_each(|one| one.cluster.is_ambiguous = true);
    }
    note_other_clusters(all.iter().flatten(), io)?;
    Ok(all)
}

impl Checkups {
    /// Examines one file if the output or an acceptance needs that, and marks its accepted findings.
    pub(super) fn add(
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

        let describe = || lists_problems.then(|| ClusterDescription::read(io.files.as_ref(), name))?;
        let known = Known { is_quick: true, ..Known::default() };
        let checkup = Checkup::new(estate, &report.findings, known, describe, &io.stop);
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
        words.rejected.retain(|entry| !(is_scenario && entry.is_unused));
        report_rejected_entries(file, &words, report);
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
fn report_rejected_entries(file: &AcceptedFile, words: &AcceptancesV1, report: &mut Report) {
    if words.rejected.is_empty() {
        return;
    }
    let source = report.sources.add(&file.name, &file.text);
    for entry in &words.rejected {
        let place = Place::new(source, entry.bytes.clone());
        let mut finding =
            Finding::new(LAPSED_ACKNOWLEDGEMENT, file.name.clone(), Some(place), entry.text.clone());
        finding.severity(if entry.is_unused { Severity::Info } else { Severity::Warning });
        report.findings.push(finding);
    }
}

/// Drops the problems whose findings the user has all deselected. No filter can name a problem without a rule.
pub(super) fn drop_deselected(file: &mut ExaminedFile, report: &Report) {
    let is_selected = |code: &String| report.findings.iter().any(|finding| finding.code == code);
    for list in file.problems.lists_mut() {
        list.retain(|problem| !problem.has_own_finding || problem.findings.iter().any(is_selected));
    }
}
