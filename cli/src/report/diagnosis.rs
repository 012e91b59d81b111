//! The head of a report: what is broken now, the mistakes, and the limits of the design.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::Loss;
use callboard_sim::verdict::survival::{ComponentKind, worst_damage_and_outage};
use callboard_validator::import::Note;
use schemars::JsonSchema;
use serde::Serialize;

use super::design_limits::{self, DesignLimitV1};
use super::survival::Component;
use crate::analysis::checkup::{Checkup, Exam};
use crate::answer::actions::describe_action;
use crate::answer::checkup::{self, name_loss};
use crate::answer::line::restyle;
use crate::answer::unknown;
use crate::answer::{Answer, Headline, Priority, Weight};
use crate::json::answer::TableV1;
use crate::json::checkup::{ProblemsV1, StatusV1};
use crate::json::parts::{LabelV1, LineV1};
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
    #[serde(skip)]
    losses: Losses,
    /// The sentences on how the estate was read, with which `survival` ends.
    #[serde(skip)]
    reading: Vec<String>,
}

/// The servers, sites and witness that were lost one by one, by what came of it.
#[derive(Default)]
struct Losses {
    survived: Vec<String>,
    /// The longest outage after a loss that is survived.
    longest_outage: Option<Millis>,
    /// Those that a mistake makes fatal.
    fatal: Vec<String>,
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
        let losses = Losses::of(exam, estate, parts);
        let reading: Vec<String> = unknown::describe_reading(estate).collect();
        DiagnosisV1 {
            status: problems.status(),
            headline: checkup::describe_status(&problems),
            mistake_replays: problems.mistakes.iter().map(|one| replay_of(one.fault.as_ref()?)).collect(),
            exposure: describe_exposure(exam),
            survival: Vec::from_iter(losses.sentences().chain(reading.iter().cloned())).join(" "),
            limits: design_limits::list(checkup, estate, parts),
            fix_command: problems.has_cure().then(|| checkup::fix_command(path).text),
            losses,
            reading,
            problems,
        }
    }

    /// Adds all but the limits to the short answer. `label` tells this estate from others.
    pub(super) fn summarize(&self, answer: &mut Answer, label: &str, path: &str) {
        let ProblemsV1 { broken_now, mistakes, .. } = &self.problems;
        checkup::add_defects(answer, broken_now);
        answer.say_as(LabelV1::Risk, Weight::Note, self.exposure.clone());
        checkup::add_mistakes(answer, &count_with_noun(mistakes.len(), "mistake"), &Vec::from_iter(mistakes));
        let is_clean = matches!(self.status, StatusV1::NothingToFix | StatusV1::Unknown);
        let line =
            if is_clean { format!("{}. {}", self.headline, self.survival) } else { self.survival.clone() };
        answer.detail(Weight::Note, (!line.is_empty()).then(|| line.trim_end().to_owned()));
        answer.detail(
            Weight::Note,
            self.problems.other_side.iter().chain(&self.problems.not_compared).cloned(),
        );
        answer.detail(Weight::Note, design_limits::summarize(&self.limits));
        checkup::add_remedies(answer, label, path, &self.problems);
    }

    /// Sets line 1 for the cluster `name`, and shows its problems and what else was tried.
    pub(super) fn show(&self, answer: &mut Answer, name: &str) {
        let Losses { survived, longest_outage, fatal } = &self.losses;
        answer.head(self.headline_of(name));
        checkup::lines::show_problems(answer, &self.problems);
        checkup::lines::show_doubts(answer, &self.problems.undecided);
        answer
            .layout
            .show_together(self.problems.other_side.iter().map(|one| LineV1::new(LabelV1::Warning, one)));
        answer
            .layout
            .show_together(self.problems.not_compared.iter().map(|one| LineV1::new(LabelV1::Note, one)));
        answer.layout.show_together(self.reading.iter().map(|sentence| LineV1::new(LabelV1::Note, sentence)));
        if self.status == StatusV1::BrokenNow && !fatal.is_empty() {
            let names = join_list(fatal.iter().cloned(), "or");
            answer.show(LineV1::new(LabelV1::Risk, format!("it does not survive the loss of {names}")));
        }
        let mut rows = Vec::new();
        if !survived.is_empty() {
            let result = longest_outage
                .map_or("survives".to_owned(), |time| format!("back within {}", rough_duration(time)));
            rows.push(vec![
                restyle(&format!("{} is lost", join_list(survived.iter().cloned(), "or"))),
                result,
            ]);
        }
        let by_design =
            |limit: &DesignLimitV1| vec![restyle(&limit.condition), "needs a person, by design".to_owned()];
        rows.extend(self.limits.iter().map(by_design));
        answer.layout.tables = Some(vec![TableV1::of(&["IF", "RESULT"], rows, usize::MAX)]);
        let page = if self.limits.is_empty() {
            "every failure that was tried"
        } else {
            "the steps for when a person must act"
        };
        answer.layout.propose(Priority::Look, LineV1::next(format!("open the HTML report; it has {page}")));
    }

    fn headline_of(&self, name: &str) -> Headline {
        let Losses { survived, fatal, .. } = &self.losses;
        let list = |names: &[String]| join_list(names.iter().cloned(), "or");
        let clause = match self.status {
            StatusV1::Mistakes if !fatal.is_empty() => {
                format!("{name} does not survive the loss of {}", list(fatal))
            }
            StatusV1::NothingToFix if !survived.is_empty() && self.problems.other_warnings == 0 => {
                format!("{name} survives the loss of {}", list(survived))
            }
            StatusV1::NothingToFix if self.problems.other_warnings == 0 => format!("in {name}"),
            StatusV1::NothingToFix => {
                format!(
                    "in {name}, but the page has {} to read",
                    count_with_noun(self.problems.other_warnings, "warning")
                )
            }
            StatusV1::BrokenNow => {
                format!("{name} has {} today", count_with_noun(self.problems.broken_now.len(), "fault"))
            }
            StatusV1::Mistakes => {
                format!("{name} has {}", count_with_noun(self.problems.mistakes.len(), "mistake"))
            }
            StatusV1::Unknown => format!("no mistake found in {name}, but not everything is known"),
        };
        checkup::lines::headline(self.status).saying(clause)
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

impl Losses {
    fn of(exam: &Exam, estate: &Estate, parts: &[Component<'_>]) -> Losses {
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
        let longest =
            lost_nodes.filter(is_survived).map(|part| worst_damage_and_outage(&part.damage).1).max();
        let is_every_server = losses.iter().all(|loss| !is_server(loss) || loss.is_survived());
        let survived = match is_every_server && !losses.is_empty() {
            true => {
                [vec!["any one server".to_owned()], names(&|loss| !is_server(loss) && loss.is_survived())]
                    .concat()
            }
            false => survived,
        };
        Losses { survived, longest_outage: longest.filter(|longest| longest.0 > 0), fatal }
    }

    fn sentences(&self) -> impl Iterator<Item = String> {
        let time =
            self.longest_outage.map(|longest| format!(" Roles are back within {}.", rough_duration(longest)));
        let sentence = |verb: &str, names: &[String], rest: &str| {
            (!names.is_empty())
                .then(|| format!("It {verb} the loss of {}.{rest}", join_list(names.to_vec(), "or")))
        };
        let survived = sentence("survives", &self.survived, &time.unwrap_or_default());
        survived.into_iter().chain(sentence("does not survive", &self.fatal, ""))
    }
}
