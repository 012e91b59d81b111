//! Keeps a what-if as a scenario: `expectations` decides what it expects, and `text` writes the file.

mod expectations;
mod text;

use std::path::Path;

use callboard_diagnosis::findings::is_blocking_finding;
use callboard_validator::check::{ScenarioLoadResult, load_scenario_on};
use callboard_validator::files::Files;
use callboard_validator::files::FilesWithOverlay;
use callboard_validator::finding::{Finding, Report};
use callboard_validator::syntax::tree::Table;

use self::expectations::SavedExpectations;
use crate::answer::runs::causes::describe_load_error;
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::scenarios::outcome::{Outcome, RunOptions};

/// A what-if that is to be saved at `path`.
pub(crate) struct Draft<'a> {
    pub(crate) path: &'a Path,
    pub(crate) title: String,
    pub(crate) estate: &'a str,
    pub(crate) horizon: Option<&'a str>,
    pub(crate) steps: &'a [Table],
    /// The findings that the steps cause, which are not tolerated.
    pub(crate) new_findings: &'a [Finding],
}

pub(crate) struct SavedScenario {
    pub(crate) text: String,
    pub(crate) passes: bool,
}

impl Draft<'_> {
    /// Measures the steps as a scenario, so that the file expects what `run` will find, and then runs the file.
    pub(crate) fn complete(&self, files: &dyn Files) -> Result<SavedScenario, Error> {
        let name = portable_file_name(self.path);
        let with_text =
            |text| FilesWithOverlay { base_files: files, overlay_name: &name, overlay_text: text };
        let refuse = |report: &Report| Error::Unwritable {
            name: name.clone(),
            why: describe_load_error(&name, report),
        };
        let bare = text::render(self, &SavedExpectations::default());
        let (mut report, stage) = load_scenario_on(&with_text(&bare), &name, Some(self.estate));
        let ScenarioLoadResult::Ready(loaded) = stage else { return Err(refuse(&report)) };
        let assessed = loaded.assess(None).ok_or_else(|| refuse(&report))?;
        report.findings.retain(|finding| {
            !finding.is_about_scenario()
                && !self.new_findings.iter().any(|new| is_blocking_finding(new) && new.is_same(finding))
        });
        let text = text::render(self, &SavedExpectations::of(&loaded, &assessed, &report.findings));
        let outcome = Outcome::on_estate(&with_text(&text), &name, Some(self.estate), RunOptions::default());
        Ok(SavedScenario { passes: outcome.map_err(|report| refuse(&report))?.passed(), text })
    }
}
