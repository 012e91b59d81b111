//! The head of a report: what is broken now, the mistakes, and the limits of the design.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::Loss;
use callboard_sim::verdict::survival::{ComponentKind, worst_damage_and_outage};
use callboard_validator::import::Note;
use schemars::JsonSchema;
use serde::Serialize;

use super::design_limits::{self, DesignLimitV1};
use super::survival::Component;
use crate::analysis::checkup::{Checkup, Exam};
use crate::answer::Answer;
use crate::answer::actions::describe_action;
use crate::answer::checkup::{self, name_loss};
use crate::answer::unknown;
use crate::json::checkup::{ProblemsV1, StatusV1};
use crate::text::count_with_noun;
use crate::text::phrases::{join_list, rough_duration};

/// The answer to "Is there anything to fix?".
#[derive(Serialize, JsonSchema)]
pub(super) struct DiagnosisV1 {
    status: StatusV1,
    /// The status in words.
    headline: String,
    #[serde(flatten)]
    pub(super) problems: ProblemsV1,
    /// The number of the replay that shows each of `mistakes`, in their order; null where there is none.
    mistake_replays: Vec<Option<usize>>,
    /// The losses that the cluster does not survive until `broken_now` is repaired, as a sentence.
    exposure: Option<String>,
    /// The servers and sites whose loss the cluster survives in its stated state, and those whose loss it
    /// does not because of a mistake, as sentences.
    survival: String,
    /// The failures that the cluster is not built to survive.
    limits: Vec<DesignLimitV1>,
    /// The command that plans the cures; null if no mistake has one that needs no decision.
    fix_command: Option<String>,
}

impl DiagnosisV1 {
    /// `estate` is the model of `parts`, whose ids need not be those of the checkup.
    pub(super) fn new(
        path: &str,
        checkup: &Checkup,
        warnings: &[Note],
        estate: &Estate,
        parts: &[Component<'_>],
    ) -> DiagnosisV1 {
        let (problems, exam) = (checkup::describe_problems(checkup, warnings), &checkup.exam);
        let replay_of = |fault: &String| {
            let mut cases = parts.iter().flat_map(|part| &part.cases);
            Some(cases.find(|case| describe_action(estate, case.fault) == *fault)?.replay.as_ref()?.number)
        };
        DiagnosisV1 {
            status: problems.status(),
            headline: checkup::describe_status(&problems),
            mistake_replays: problems.mistakes.iter().map(|one| replay_of(one.fault.as_ref()?)).collect(),
            exposure: describe_exposure(exam),
            survival: unknown::describe_reading(estate)
                .fold(describe_survival(exam, estate, parts), |text, sentence| {
                    format!("{} {sentence}", text.trim_end()).trim_start().to_owned()
                }),
            limits: design_limits::list(checkup, estate, parts),
            fix_command: problems.has_cure().then(|| checkup::fix_command(path)),
            problems,
        }
    }

    /// Adds all but the limits to the short answer. `label` tells this estate from others.
    pub(super) fn summarize(&self, answer: &mut Answer, label: &str, path: &str) {
        let ProblemsV1 { broken_now, mistakes, .. } = &self.problems;
        checkup::add_defects(answer, broken_now);
        answer.notes(self.exposure.clone());
        checkup::add_mistakes(answer, &count_with_noun(mistakes.len(), "mistake"), &Vec::from_iter(mistakes));
        let is_clean = matches!(self.status, StatusV1::NothingToFix | StatusV1::Unknown);
        let line =
            if is_clean { format!("{}. {}", self.headline, self.survival) } else { self.survival.clone() };
        answer.notes((!line.is_empty()).then(|| line.trim_end().to_owned()));
        answer.notes(design_limits::summarize(&self.limits));
        checkup::add_remedies(answer, label, path, &self.problems);
    }
}

fn describe_exposure(Exam { estate, diagnosis, .. }: &Exam) -> Option<String> {
    let list = |losses: &mut dyn Iterator<Item = &Loss>| {
        join_list(losses.map(|loss| name_loss(estate, &loss.fault)), "or")
    };
    let clauses: Vec<String> =
        [("does not", list(&mut diagnosis.exposed())), ("may not", list(&mut diagnosis.endangered()))]
            .into_iter()
            .filter(|(_, names)| !names.is_empty())
            .map(|(verb, names)| format!("{verb} survive the loss of {names}"))
            .collect();
    (!clauses.is_empty()).then(|| format!("Until that is repaired, it {}.", clauses.join(", and ")))
}

fn describe_survival(exam: &Exam, estate: &Estate, parts: &[Component<'_>]) -> String {
    let losses = exam.diagnosis.losses_now();
    let names = |fits: &dyn Fn(&Loss) -> bool| -> Vec<String> {
        losses.iter().filter(|loss| fits(loss)).map(|loss| name_loss(&exam.estate, &loss.fault)).collect()
    };
    let is_server = |loss: &Loss| matches!(loss.fault, Action::NodePowerOff(_));
    // What only a defect or the design makes fatal has a sentence of its own.
    let is_mistake =
        |now: &Loss| exam.diagnosis.loss(&now.fault).is_some_and(|loss| loss.mistakes().next().is_some());
    let (survived, fatal) =
        (names(&Loss::is_survived), names(&|loss| is_mistake(loss) && !loss.is_survived()));
    let is_survived = |part: &&Component<'_>| {
        let loss = part
            .cases
            .iter()
            .find(|case| matches!(case.fault, Action::NodePowerOff(_) | Action::SiteLoss(_)));
        loss.is_some_and(|case| survived.contains(&name_loss(estate, case.fault)))
    };
    let lost_nodes =
        parts.iter().filter(|part| matches!(part.kind, ComponentKind::Server | ComponentKind::Site));
    let longest = lost_nodes.filter(is_survived).map(|part| worst_damage_and_outage(&part.damage).1).max();
    let time = (longest.filter(|longest| longest.0 > 0))
        .map(|longest| format!(" Roles are back within {}.", rough_duration(longest)))
        .unwrap_or_default();
    let is_every_server = losses.iter().all(|loss| !is_server(loss) || loss.is_survived());
    let survived = match is_every_server && !losses.is_empty() {
        true => [vec!["any one server".to_owned()], names(&|loss| !is_server(loss) && loss.is_survived())]
            .concat(),
        false => survived,
    };
    let sentence = |verb: &str, names: Vec<String>, rest: &str| {
        (!names.is_empty()).then(|| format!("It {verb} the loss of {}.{rest}", join_list(names, "or")))
    };
    let sentences = [sentence("survives", survived, &time), sentence("does not survive", fatal, "")];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
