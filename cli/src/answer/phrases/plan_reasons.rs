//! The reasons in a plan file as statements, for `plan`, `apply` and `what-if patch`.

use std::collections::BTreeSet;

use callboard_validator::change::{Key, Setting};

use crate::answer::{Halves, Statement, Subject};
use crate::json::checkup::ProblemV1;
use crate::json::parts::{CommandV1, LabelV1};
use crate::plan::file::{PlanScenarioV1, PlanV1, SafetyCheckProblemV1, ScenarioResultV1};
use crate::text::count_with_noun;
use crate::text::line::{GROUP, Line};
use crate::text::phrases::{quote_argument, rough_duration, singular_or_plural};

impl SafetyCheckProblemV1 {
    pub(crate) fn is_about_scenario(&self) -> bool {
        self.kind.starts_with("scenario")
    }

    pub(crate) fn is_about_unread_replicas(&self) -> bool {
        self.kind == "unread" && self.objects == [Setting::from_key("", Key::Replicas).to_string()]
    }

    /// Returns the reason against a plan as a problem, with its cause on a line of its own if it has one.
    pub(crate) fn to_problem(&self) -> Vec<Statement> {
        let [problem, causes @ ..] = &self.clauses[..] else {
            return vec![self.to_statement(LabelV1::Problem).with_halves(self.halves())];
        };
        let causes = causes.iter().map(|cause| Statement::new(LabelV1::Cause, cause));
        [Statement::new(LabelV1::Problem, problem)].into_iter().chain(causes).collect()
    }

    /// Returns the reason without its cause and fix, if one of the `listed` problems states them.
    pub(crate) fn to_effect_of(&self, listed: &[&ProblemV1]) -> Option<Statement> {
        let Some(flaw) = &self.start_flaw else { return self.to_statement_without_fix(listed) };
        let (effect, _) = self.text.split_once(&format!(": {flaw}"))?;
        let is_listed =
            listed.iter().any(|one| one.cause.as_ref().is_some_and(|cause| cause.ends_with(flaw)));
        is_listed.then(|| Statement::verbatim(LabelV1::Problem, format!("{effect}.")))
    }

    fn to_statement_without_fix(&self, listed: &[&ProblemV1]) -> Option<Statement> {
        let (effect, advice) = self.text.split_once(" To fix it, ")?;
        let alternative = listed.iter().find_map(|one| advice.strip_prefix(one.fix.first()?.as_str()))?;
        let is_plain = self.clauses.is_empty() && self.instruction.is_none() && self.gaps.is_none();
        (is_plain && alternative.starts_with([',', '.'])).then(|| {
            let brief = format!("{effect} Make the fix below{alternative}");
            Statement::verbatim(LabelV1::Problem, &self.text).briefly(brief)
        })
    }

    fn halves(&self) -> Option<Halves> {
        let (server, reason) = self.gaps.clone()?;
        let effect = self.text.split_once(&format!(": {reason}"))?.0.to_owned();
        Some(Halves { effect, reason, subject: Subject::Gaps(server) })
    }

    /// Returns the text of the plan file, with its command as data.
    pub(crate) fn to_statement(&self, label: LabelV1) -> Statement {
        match &self.instruction {
            Some((text, command)) => Statement::verbatim(label, text).with_commands([command.clone()]),
            None => match &self.clauses[..] {
                // The title, the expectation and its cause are too long for one line.
                [problem, unmet, causes @ ..] if self.is_about_scenario() => Statement::new(label, problem)
                    .with_remarks([unmet.clone()])
                    .with_remarks(causes.iter().cloned()),
                _ => Statement::verbatim(label, &self.text).briefly(self.with_quoted_object()),
            },
        }
    }

    /// Returns the text with its first object in quotes, by which a short answer knows the name.
    fn with_quoted_object(&self) -> Option<String> {
        let name = self.objects.first().filter(|_| !self.is_about_lost_store())?;
        let (before, after) = self.text.split_once(name.as_str())?;
        let is_whole = (before.is_empty() || before.ends_with(' ')) && after.starts_with([' ', ',', '.']);
        let is_quoted = before.matches(['"', '`']).count() % 2 == 1;
        (is_whole && !is_quoted && !name.contains('"')).then(|| format!("{before}\"{name}\"{after}"))
    }
}

/// Returns the command that writes the script of the plan in `file`, beside it or into `folder`.
pub(crate) fn script_command(file: &str, folder: Option<&str>) -> CommandV1 {
    let output = folder.map_or_default(|folder| format!(" -o {}", quote_argument(folder)));
    CommandV1::callboard(format!("apply {} --backend script{output}", quote_argument(file)))
}

/// Says who is offline during a plan, and for how long.
pub(crate) fn describe_outages(plan: &PlanV1) -> Vec<String> {
    let outages = plan.interruptions.iter();
    plan.groups.fold(
        outages.map(|one| {
            Line::clause(&one.of, format!("{GROUP} is {}", one.describe_duration(rough_duration)))
        }),
    )
}

/// Counts the scenarios of a plan that pass, and repeats what they did not check.
pub(crate) fn summarize_scenarios(all: &[PlanScenarioV1]) -> Vec<Statement> {
    let Some(first) = all.first() else { return Vec::new() };
    let passed = Vec::from_iter(all.iter().filter(|one| one.result == ScenarioResultV1::Pass));
    let total = count_with_noun(all.len(), "scenario");
    let cured = passed.iter().filter(|one| one.today != ScenarioResultV1::Pass).count();
    let mut clause = if first.result == ScenarioResultV1::NotRun {
        format!("{total} not run, because the plan cannot be carried out")
    } else if passed.is_empty() {
        "no scenario passes after the change".to_owned()
    } else if all.len() == 1 && first.today == ScenarioResultV1::Fail {
        "your scenario fails today, and passes after the change".to_owned()
    } else {
        let pass = singular_or_plural(passed.len(), "passes", "pass");
        let today = match cured {
            0 => String::new(),
            _ => format!("; {cured} of them {} not today", singular_or_plural(cured, "does", "do")),
        };
        format!("{} of {total} {pass} after the change{today}", passed.len())
    };
    if let untested @ 1.. = all.iter().filter(|one| one.result == ScenarioResultV1::Untested).count() {
        clause += &format!("; {untested} {} nothing", singular_or_plural(untested, "expects", "expect"));
    }
    let not_checked = BTreeSet::from_iter(all.iter().flat_map(|one| &one.not_checked));
    let not_checked = not_checked.into_iter().map(|phrase| Statement::new(LabelV1::NotChecked, phrase));
    [Statement::new(LabelV1::Result, clause)].into_iter().chain(not_checked).collect()
}
