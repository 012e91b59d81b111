//! The head of a report: what is broken now, the mistakes, and the limits of the design.

use callboard_diagnosis::checkup::{Checkup, Exam};
use callboard_diagnosis::single_failures::is_same_loss;
use callboard_plan::advice::proof_of_fix_plan;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::Loss;
use callboard_sim::verdict::recovery::Recovery;
use callboard_sim::verdict::survival::{ComponentKind, worst_damage_and_outage};
use callboard_text::count_with_noun;
use callboard_text::phrases::{capitalize, join_list, rough_duration, to_sentence};
use schemars::JsonSchema;
use serde::Serialize;

use super::design_limits::{self, DesignLimitV1};
use super::survival::Component;
use crate::answer::checkup::DescribedProblems;
use crate::answer::checkup::{self, name_loss};
use crate::answer::phrases::{origin, unknown};
use crate::answer::{Answer, Headline, Priority, Statement};
use crate::json::checkup::{ProblemsV1, StatusV1};
use crate::json::parts::LabelV1;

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
    /// `estate` is the model of `parts`, whose ids need not be those of the checkup. `to_do` has the problems
    /// whose causes are not accepted.
    pub(super) fn new(
        path: &str,
        checkup: &Checkup,
        to_do: &DescribedProblems,
        estate: &Estate,
        parts: &[Component<'_>],
    ) -> DiagnosisV1 {
        let problems = to_do.to_json();
        let exam = &checkup.exam;
        let replay_of = |fault: &Action| {
            let mut cases = parts.iter().flat_map(|part| &part.cases);
            Some(
                cases
                    .find(|case| is_same_loss((estate, case.fault), (&exam.estate, fault)))?
                    .replay
                    .as_ref()?
                    .number,
            )
        };
        let losses = Losses::of(exam, estate, parts);
        let reading = unknown::describe_reading(estate)
            .chain(unknown::describe_other_roles(estate))
            .map(|clause| to_sentence(&clause));
        DiagnosisV1 {
            status: problems.status(),
            headline: capitalize(&checkup::describe_status(&problems)),
            mistake_replays: to_do.mistakes.iter().map(|one| replay_of(one.fault.as_ref()?)).collect(),
            exposure: describe_exposure(exam).map(|clause| to_sentence(&clause)),
            survival: Vec::from_iter(losses.sentences().chain(reading)).join(" "),
            limits: design_limits::list(checkup, estate, parts),
            fix_command: proof_of_fix_plan(&problems).map(|proof| checkup::fix_command(proof, path).text),
            losses,
            problems,
        }
    }

    /// Begins the answer about the cluster `name`, whose estate is at `path`.
    pub(super) fn to_answer(
        &self,
        name: &str,
        path: &str,
        checkup: &Checkup,
        problems: &DescribedProblems,
        way_back: Option<&Recovery>,
    ) -> Answer {
        let estate = &checkup.exam.estate;
        let mut answer = Answer::new(self.headline_of(name, estate));
        checkup::add_problems(&mut answer, path, problems, checkup::Form::Full);
        if let Some(recovery) = way_back {
            answer.extend_headline(&checkup::way_back::for_headline(estate, recovery));
            checkup::way_back::add(&mut answer, estate, recovery, "add --show recovery");
            checkup::way_back::demote_other_advice(&mut answer, checkup, estate, recovery);
        }
        // Without quorum, no state of another node was read, and no further failure matters.
        if !estate.nodes_without_quorum().is_empty() {
            return answer;
        }

        answer.state(LabelV1::Risk, describe_exposure(&checkup.exam));
        checkup::add_reservations(&mut answer, checkup);
        checkup::accepted::add_acknowledged(&mut answer, checkup);
        answer.state(LabelV1::Note, unknown::describe_reading(&checkup.exam.estate));
        unknown::add_scope(&mut answer, &checkup.exam.estate);
        let contents = if self.limits.is_empty() {
            "replays each failure"
        } else {
            "has the steps for each manual recovery"
        };
        let is_settled = self.status == StatusV1::NothingToFix && self.problems.other_warnings == 0;
        let lead =
            if is_settled { "nothing to fix now; the HTML report" } else { "open the HTML report, which" };
        answer.add(Statement::next(Priority::Look, format!("{lead} {contents}")));
        answer
    }

    fn headline_of(&self, name: &str, estate: &Estate) -> Headline {
        let skipped = origin::describe_skipped(estate);
        let Losses { survived, fatal, .. } = &self.losses;
        let list = |names: &[String]| join_list(names.iter().cloned(), "or");
        let clause = match self.status {
            StatusV1::Mistakes if !fatal.is_empty() => {
                let count = match self.problems.counts() {
                    [_, count] if count > 1 => format!("; it has {count} problems"),
                    _ => String::new(),
                };
                format!("{name} does not survive the loss of {}{count}", list(fatal))
            }
            StatusV1::NothingToFix => {
                let but = match self.problems.other_warnings {
                    0 => String::new(),
                    count => format!("; review {}", count_with_noun(count, "warning")),
                };
                if survived.is_empty() {
                    format!("no problem found in {name}{but}")
                } else {
                    format!("{name} survives the loss of {}{but}", list(survived))
                }
            }
            StatusV1::BrokenNow => {
                let [active, mistakes] = self.problems.counts();
                let active = count_with_noun(active, "active problem");
                match mistakes {
                    0 => format!("{name} has {active}"),
                    more => format!("{name} has {active}, and {more} more in its configuration"),
                }
            }
            StatusV1::Mistakes => {
                format!("{name} has {}", count_with_noun(self.problems.counts()[1], "problem"))
            }
            StatusV1::Unknown => {
                format!(
                    "no problem found in {name}, but {}",
                    skipped.as_deref().unwrap_or("some facts are missing")
                )
            }
        };
        let clause = match skipped.filter(|_| self.status != StatusV1::Unknown) {
            Some(skipped) => format!("{clause}; {skipped}"),
            None => clause,
        };
        checkup::headline(self.status).saying(clause)
    }
}

fn describe_exposure(Exam { estate, diagnosis, .. }: &Exam) -> Option<String> {
    let list = |losses: &mut dyn Iterator<Item = &Loss>| {
        join_list(losses.map(|loss| name_loss(estate, &loss.fault)), "or")
    };
    let clauses: Vec<String> =
        [("needs", list(&mut diagnosis.exposed())), ("may need", list(&mut diagnosis.endangered()))]
            .into_iter()
            .filter(|(_, names)| !names.is_empty())
            .map(|(verb, names)| format!("the loss of {names} {verb} manual recovery"))
            .collect();
    (!clauses.is_empty()).then(|| format!("until what is broken now is repaired, {}", clauses.join(", and ")))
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
        let hits = losses.iter().filter(|loss| loss.is_survived()).flat_map(|loss| &loss.outages);
        let longest =
            longest.max(hits.filter(|hit| hit.redo > Millis::ZERO).filter_map(|hit| hit.downtime()).max());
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
