//! Takes the automatic fixes of findings through the gate, as the very bytes that `--write` would store.

use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::Checkup;
use callboard_validator::artefact::text::encode;
use callboard_validator::change::ClusterDescription;
use callboard_validator::check;
use callboard_validator::files::Files;
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rule::Implication;
use callboard_validator::source::today::Today;
use callboard_validator::suggestion::{Corrected, corrected};
use jiff::civil::Date;

use super::gate::{Gate, Route, does_cause_remain};
use super::selection::{Outcome, select};
use super::{Proved, Refutation};
use crate::document::Wording;

/// A file that was validated, with what it takes to validate it again.
pub struct CheckedFile<'a> {
    pub files: &'a dyn Files,
    pub name: &'a str,
    /// The file of its cluster, which differs from `name` for a scenario.
    pub estate: &'a str,
    pub today: Option<Date>,
}

/// What the gate says of the automatic fixes of one report.
pub struct Suggestions {
    /// The files with the proved fixes; `None` if none changes.
    pub patch: Option<(Proved, Vec<Corrected>)>,
    /// The findings whose fix was tried in vain, as they were before.
    pub refuted: Vec<(Finding, Refutation)>,
}

impl Suggestions {
    pub fn proof(&self) -> Option<Proved> {
        self.patch.as_ref().map(|(proof, _)| *proof)
    }
}

/// The user's files with some corrections, which are only in memory.
struct Patched<'a> {
    original: &'a dyn Files,
    changes: Vec<Corrected>,
}

impl Patched<'_> {
    fn changed(&self, name: &str) -> Option<Result<Vec<u8>, String>> {
        self.changes.iter().find(|file| file.name == name).map(|file| Ok(encode(&file.after, file.encoding)))
    }
}

impl Files for Patched<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        self.changed(name).unwrap_or_else(|| self.original.read(name))
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        self.changed(name).unwrap_or_else(|| self.original.read_named(name))
    }

    fn today(&self) -> Option<Today> {
        self.original.today()
    }
}

impl<'a> CheckedFile<'a> {
    /// Tries the automatic fixes of its report, and leaves only the proved ones in it.
    pub fn prove_suggestions(&self, report: &mut Report, wording: Wording, stop: &AtomicBool) -> Suggestions {
        let offered = (0..report.findings.len()).filter(|at| !report.findings[*at].suggestion.is_empty());
        let (spellings, changes): (Vec<usize>, Vec<usize>) =
            offered.partition(|at| is_about_spelling(&report.findings[*at]));

        // A corrected spelling only shows what the user meant. So what it uncovers is no harm, and it needs no plan.
        let mut outcomes = self.select(report, &[], &spellings, |_, _, _| Outcome::Proved);
        let spelled = Vec::from_iter(
            outcomes.iter().filter(|(_, one)| matches!(one, Outcome::Proved)).map(|(at, _)| *at),
        );
        if !changes.is_empty() {
            let start = self.patch(report, &spelled);
            let has_model = report.estate.as_deref().is_some_and(Checkup::is_affordable);
            let description = has_model.then(|| self.describe(&start)).flatten();
            let gate = description.as_ref().map(|before| Gate::new(before, wording, stop));
            outcomes.extend(self.select(report, &spelled, &changes, |patched, before, after| {
                match gate.as_ref().zip(gate.as_ref().and_then(|_| self.describe(patched))) {
                    Some((gate, changed)) => gate.prove(&changed, &[], Route::Files),
                    None if has_new_error(before, after) => {
                        Outcome::Refuted(Refutation::new_harm(&before.findings, &after.findings))
                    }
                    None => Outcome::Proved,
                }
            }));
        }

        let mut refuted = Vec::new();
        for (at, outcome) in outcomes.into_iter().filter(|(_, one)| !matches!(one, Outcome::Proved)) {
            let finding = &mut report.findings[at];
            if let Outcome::Refuted(why) = outcome {
                refuted.push((finding.clone(), why));
            }
            (finding.suggestion, finding.manual_step) = (Vec::new(), None);
        }
        let files = corrected(report, |_| true);
        Suggestions { patch: (!files.is_empty()).then_some((Proved::by_gate(), files)), refuted }
    }

    /// Tries the fixes of the findings at the `offered` positions, on top of the `settled` ones. `judge` gets the files
    /// of each set that ends its causes, with the reports before and after it.
    fn select(
        &self,
        report: &Report,
        settled: &[usize],
        offered: &[usize],
        judge: impl Fn(&Patched<'_>, &Report, &Report) -> Outcome,
    ) -> Vec<(usize, Outcome)> {
        if offered.is_empty() {
            return Vec::new();
        }
        let before = self.validate(&self.patch(report, settled));
        let outcomes = select(offered.len(), |chosen| {
            let chosen = Vec::from_iter(chosen.iter().map(|at| offered[*at]));
            let patched = self.patch(report, &[settled, &chosen].concat());
            let after = self.validate(&patched);
            let mut targets = chosen.iter().copied();
            let remains =
                |at: &usize| does_cause_remain(&[&report.findings[*at]], &before.findings, &after.findings);
            // Of two edits of the same place only the first is made, and the other waits for the next round.
            let is_made = |at: &usize| {
                let others = chosen.iter().chain(settled).copied().filter(|other| other != at);
                self.patch(report, &Vec::from_iter(others)).changes != patched.changes
            };

            if targets.any(|at| remains(&at) && is_made(&at)) {
                Outcome::Refuted(Refutation::CauseRemains)
            } else if before.estate.is_some()
                && after.estate.is_none()
                && !is_about_spelling(&report.findings[chosen[0]])
            {
                Outcome::Refuted(Refutation::new_harm(&before.findings, &after.findings))
            } else {
                judge(&patched, &before, &after)
            }
        });
        offered.iter().copied().zip(outcomes).collect()
    }

    fn patch(&self, report: &Report, chosen: &[usize]) -> Patched<'a> {
        let is_chosen =
            |finding: &Finding| chosen.iter().any(|at| std::ptr::eq(finding, &report.findings[*at]));
        Patched { original: self.files, changes: corrected(report, is_chosen) }
    }

    fn validate(&self, files: &dyn Files) -> Report {
        check::check_with_estate(
            files,
            self.name,
            self.today,
            Some(self.estate).filter(|estate| *estate != self.name),
        )
    }

    fn describe(&self, files: &dyn Files) -> Option<ClusterDescription> {
        ClusterDescription::read_as_of(files, self.estate, self.today)
            .map(ClusterDescription::without_unused_registry_keys)
    }
}

fn is_about_spelling(finding: &Finding) -> bool {
    finding.code.starts_with("SYN") || finding.implies(Implication::UnreadableConfiguration)
}

/// Without a model, only findings can be compared. A rule that could not run before says nothing against a fix.
fn has_new_error(before: &Report, after: &Report) -> bool {
    after.findings.iter().any(|one| {
        one.severity == Severity::Error
            && before.findings.iter().all(|old| !old.is_same(one))
            && before.not_checked.iter().all(|skipped| skipped.code != one.code)
    })
}
