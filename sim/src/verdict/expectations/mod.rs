//! Judges the expectations of a scenario about what users notice, over the outcomes that `what-if` compares.

mod downtime;
mod misleading;

use std::collections::BTreeSet;

pub use self::downtime::Downtime;
use self::downtime::Ending;
pub use self::misleading::{Blindness, MisleadingExpectation, find_misleading};
use super::assessment::{Alternatives, Assessment, AssessmentOptions, Verdict};
use super::effects::{HarmKind, HarmedObject, RunEffects};
use super::missing_evidence::MissingEvidence;
use super::orders::FailedCommand;
use super::trial::Trial;
use crate::chain::{self, MissedStartError, WhatIfSequence, WhatIfSequenceOutcome};
use crate::decisions::clients::{Answer, RequestVerdict};
use crate::judge::Judgement;
use crate::model::estate::Estate;
use crate::model::expectation::{AccessExpectation, ImpactCheck, ImpactExpectation, Workload};
use crate::model::ids::GroupId;
use crate::model::time::Millis;
use crate::model::verb::{Request, RequestAction};
use crate::second_hop::follow::decide_request;
use crate::world::World;
use crate::world::choices::Choices;

/// A what-if with its verdict and each of its random outcomes.
#[derive(Debug)]
pub struct AssessedWhatIf {
    pub what_if: WhatIfSequence,
    pub assessment: Assessment,
    /// The outcome that is shown comes first.
    endings: Vec<Ending>,
    harmed_by_unread_facts: BTreeSet<HarmedObject>,
}

/// The result of an [`ImpactExpectation`].
pub struct ImpactJudgement<'a> {
    pub judgement: Judgement,
    /// `None` if the expectation is met.
    pub shortfall: Option<Shortfall<'a>>,
}

/// The reason why an expectation is not met.
pub enum Shortfall<'a> {
    /// The simulation cannot tell.
    Unknown,
    /// One outcome has this harm.
    Harm { kind: HarmKind, role: Option<GroupId>, world: &'a World, effects: &'a RunEffects },
    /// The judgement itself says all that is known.
    Described,
}

/// The text of what was found, and why that is not enough.
type Observation<'a> = (String, Option<Shortfall<'a>>);

fn unknown() -> Observation<'static> {
    ("the result is unknown".to_owned(), Some(Shortfall::Unknown))
}

impl AssessedWhatIf {
    /// Simulates and assesses a what-if. `choices` must give the same random choices each time.
    pub fn new<C: Choices>(
        mut what_if: WhatIfSequence,
        choices: impl Fn() -> C,
        suspects: &[GroupId],
    ) -> Result<AssessedWhatIf, MissedStartError> {
        let shown = chain::simulate(&what_if, &mut choices())?;
        let mut alternatives = Alternatives::default();
        let mut assessment = Assessment::with_alternatives(
            &mut Trial::of(&mut what_if),
            &shown,
            &mut choices(),
            AssessmentOptions { roles_with_doubtful_failover: suspects, skips_further_failures: true },
            Some(&mut alternatives),
        );
        assessment.judge_as_answer(&what_if, &shown, &[]);

        let Alternatives { random_outcomes, harmed_by_unread_facts } = alternatives;
        let outcomes = [(shown, assessment.effects.clone())].into_iter().chain(random_outcomes);
        let endings =
            outcomes.map(|(simulated, effects)| Ending::new(&what_if.scenario, simulated, effects)).collect();
        Ok(AssessedWhatIf { what_if, assessment, endings, harmed_by_unread_facts })
    }

    /// Returns the outcome that `what-if` shows.
    pub fn shown(&self) -> &WhatIfSequenceOutcome {
        &self.endings[0].simulated
    }

    /// Returns the commands that fail in any outcome.
    pub fn failed_commands(&self) -> impl Iterator<Item = &FailedCommand> {
        self.endings.iter().flat_map(|one| &one.effects.failed_commands)
    }

    fn estate_of(&self, ending: &Ending) -> &Estate {
        self.what_if.scenario.estate_version(ending.simulated.run.last.estate)
    }

    pub fn worst_downtime(&self, of: Workload) -> Downtime {
        self.worst_ending(of).0
    }

    /// Of equally bad outcomes it takes the first, which may be the one that is shown.
    fn worst_ending(&self, of: Workload) -> (Downtime, &Ending) {
        let all = self.endings.iter().rev().map(|one| (one.downtime(self.estate_of(one), of), one));
        all.max_by_key(|(downtime, _)| *downtime).expect("one outcome is shown")
    }

    pub fn judge(&self, expected: &ImpactExpectation) -> ImpactJudgement<'_> {
        let (detail, shortfall) = match &expected.check {
            ImpactCheck::Downtime { of, at_most } => self.judge_downtime(*of, *at_most),
            ImpactCheck::Access(access) => self.judge_access(access),
            ImpactCheck::Verdict { is_yes } => self.judge_verdict(*is_yes),
        };
        let judgement =
            Judgement { text: expected.text.clone(), held: shortfall.is_none(), at: None, detail };
        ImpactJudgement { judgement, shortfall }
    }

    fn judge_downtime(&self, of: Workload, at_most: Option<Millis>) -> Observation<'_> {
        let (downtime, ending) = self.worst_ending(of);
        let estate = self.estate_of(ending);
        let role = of.role(estate);
        let found = format!("{}{}", downtime.describe(), self.name_outcome(ending));
        match downtime {
            Downtime::Lasting(_) if self.assessment.is_harm_uncertain => unknown(),
            Downtime::Lasting(kind) => (found, Some(ending.shortfall(kind, Some(role)))),
            Downtime::FromStart => (found, Some(Shortfall::Described)),
            Downtime::Ends(time) if at_most.is_some_and(|limit| time > limit) => {
                (found + &ending.describe_longest_parts(estate, of), Some(Shortfall::Described))
            }
            Downtime::Ends(_) if self.is_in_doubt(role) => unknown(),
            Downtime::Ends(_) if at_most.is_some() && ending.upgrades_databases(estate, role) => {
                (found + ", plus a database upgrade of unknown length", Some(Shortfall::Unknown))
            }
            Downtime::Ends(_) => (found, None),
        }
    }

    fn name_outcome(&self, ending: &Ending) -> &'static str {
        if std::ptr::eq(ending, &raw const self.endings[0]) { "" } else { " in the worst random outcome" }
    }

    fn is_in_doubt(&self, role: GroupId) -> bool {
        let effects = &self.assessment.effects;
        let concerns_all = |missing: &MissingEvidence| {
            use MissingEvidence::{
                FileMoveNotSimulated, NewValidationError, RunUnfinished, SettingChangeNotSimulated,
                TooManyRandomOutcomes,
            };
            matches!(
                missing,
                RunUnfinished
                    | TooManyRandomOutcomes
                    | NewValidationError
                    | SettingChangeNotSimulated(_)
                    | FileMoveNotSimulated(_)
            )
        };
        match self.assessment.verdict {
            Verdict::Yes | Verdict::YesUnlessAnotherFailure => false,
            Verdict::Unknown => !self.doubts_only_other_roles(role),
            // The certain harm to another role must not hide a doubt about this one.
            Verdict::No => {
                self.harmed_by_unread_facts.contains(&HarmedObject::Role(role))
                    || effects.missing_evidence.iter().any(concerns_all)
                    || !effects.for_role(&self.what_if.scenario.estate, role).missing_evidence.is_empty()
            }
        }
    }

    /// Whether all that is unknown is whether other roles work. A group or SSIS may rely on one of those.
    fn doubts_only_other_roles(&self, role: GroupId) -> bool {
        let (estate, missing) = (&self.what_if.scenario.estate, &self.assessment.effects.missing_evidence);
        let relies_on_others = estate.availability_group_in_role(role).is_some()
            || estate.intended.iter().any(|ssis| estate.resources[ssis.resource].group == role);

        !relies_on_others
            && !missing.is_empty()
            && !self.assessment.is_harm_uncertain
            && self.harmed_by_unread_facts.is_empty()
            && self.assessment.decisive_unknown_settings().next().is_none()
            && missing.iter().all(|one| one.doubted_role(estate).is_some_and(|(other, _)| other != role))
    }

    fn judge_access(&self, expected: &AccessExpectation) -> Observation<'_> {
        let mut answers = self.endings.iter().map(|one| (self.answer_in(one, expected), one));
        let Some((answer, ending)) = answers.find(|(answer, _)| answer.verdict.name() != expected.verdict)
        else {
            let is_in_doubt = self.harmed_by_unread_facts.contains(&HarmedObject::Client(expected.client));
            return if is_in_doubt { unknown() } else { (expected.verdict.clone(), None) };
        };
        let is_unknown = answer.verdict == RequestVerdict::Unknown;
        let found = format!("{}{}", answer.human_readable(), self.name_outcome(ending));
        (found, Some(if is_unknown { Shortfall::Unknown } else { Shortfall::Described }))
    }

    fn answer_in(&self, ending: &Ending, expected: &AccessExpectation) -> Answer {
        let &AccessExpectation { client, store, action, .. } = expected;
        let scripted = ending.effects.client_request_answers.iter().find(|answer| {
            answer.client == client
                && answer.request.store == store
                && action.is_none_or(|action| action == answer.request.action)
        });
        scripted.cloned().unwrap_or_else(|| {
            let request = Request { action: action.unwrap_or(RequestAction::List), store, package: None };
            decide_request(self.estate_of(ending), &ending.simulated.run.last, client, request).answer
        })
    }

    fn judge_verdict(&self, expects_yes: bool) -> Observation<'_> {
        match self.assessment.verdict {
            Verdict::Unknown => unknown(),
            Verdict::Yes | Verdict::YesUnlessAnotherFailure => {
                ("yes".to_owned(), (!expects_yes).then_some(Shortfall::Described))
            }
            Verdict::No if self.assessment.long_waits().next().is_some() => {
                let waits = self.assessment.long_waits().map(|one| {
                    format!(
                        "{} waits {}",
                        self.what_if.scenario.estate.groups[one.role].name,
                        one.time.human_readable()
                    )
                });
                (
                    format!("no: {} for the end of a fault", Vec::from_iter(waits).join(" and ")),
                    expects_yes.then_some(Shortfall::Described),
                )
            }
            Verdict::No => {
                let shown = &self.endings[0];
                let first = shown.effects.harms(self.estate_of(shown)).pop_first();
                let shortfall = first.map_or(Shortfall::Described, |(kind, _)| shown.shortfall(kind, None));
                ("no".to_owned(), expects_yes.then_some(shortfall))
            }
        }
    }
}

impl Ending {
    fn shortfall(&self, kind: HarmKind, role: Option<GroupId>) -> Shortfall<'_> {
        Shortfall::Harm { kind, role, world: &self.simulated.run.last, effects: &self.effects }
    }
}
