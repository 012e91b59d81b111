//! The report's view of [`Survival`]: its replays, and the words that `report/1` has for its results.

use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::fault_recoveries::FaultRecoveries;
use callboard_diagnosis::findings::roles_with_unsimulated_problems;
use callboard_diagnosis::recovery::WaysOut;
use callboard_diagnosis::sweep::SweepResult;
use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::diagnosis::find_defects;
use callboard_sim::verdict::survival::{self, ComponentKind, Survival, Survives, Swept};
use callboard_sim::verdict::trial::Harm;
use callboard_sim::verdict::{Assessment, Verdict};
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::replay::{FailureTimelineV1, WhatIfSimulation};
use crate::answer::checkup::WordedProblems;
use crate::answer::what_if::{Stated, what_if_answer};

/// Maximum length of the recovery advice in a report's summary, in bytes. Longer advice contains commands,
/// and is shown only with the failure's timeline.
const MAX_ADVICE_LENGTH: usize = 160;

pub(super) type Component<'a> = survival::Component<'a, FailureTimelineV1>;
pub(super) type Case<'a> = survival::Case<'a, FailureTimelineV1>;
pub(super) type Replay = survival::Replay<FailureTimelineV1>;

/// A component whose replays are not worded yet.
pub(super) type BareComponent<'a> = survival::Component<'a, (WhatIfSequence, WhatIfSequenceOutcome)>;

pub(super) fn judge<'a>(
    sweep: &'a SweepResult,
    report: &Report,
    stop: &AtomicBool,
) -> Survival<'a, (WhatIfSequence, WhatIfSequenceOutcome)> {
    let SweepResult { vocabulary: faults, settings, found, evidence, .. } = sweep;
    let suspects = roles_with_unsimulated_problems(&faults.estate, &report.findings);
    Survival::judge(Swept { faults, settings, found, evidence }, &suspects, stop, |what_if, outcome, _| {
        (what_if.clone(), outcome.clone())
    })
}

/// Words each replay as `what-if` would. That needs the checkup, which in turn needs the verdicts.
pub(super) fn describe_replays<'a>(
    sweep: &SweepResult,
    report: &Report,
    checkup: &Checkup,
    accepted_outages: &[GroupId],
    mut parts: Vec<BareComponent<'a>>,
    recoveries: &mut FaultRecoveries<'_>,
) -> Vec<Component<'a>> {
    for part in &mut parts {
        for survival::Replay { assessment, kept: (what_if, outcome), .. } in
            part.cases.iter_mut().flat_map(|case| &mut case.replay)
        {
            let earlier = assessment.verdict;
            assessment.judge_as_answer(what_if, outcome, accepted_outages);
            if assessment.verdict > earlier {
                let survives =
                    if assessment.verdict == Verdict::No { Survives::No } else { Survives::Unknown };
                part.survives = part.survives.max(survives);
            }
        }
    }
    let defects = find_defects(&sweep.vocabulary.estate);
    let is_evident = Checkup::is_warranted(&defects, &report.findings, Verdict::Yes);
    let problems = WordedProblems::of(checkup);
    let mut describe = |(what_if, outcome): (WhatIfSequence, WhatIfSequenceOutcome),
                        assessment: &Assessment| {
        let checkup = (is_evident || assessment.verdict >= Verdict::Unknown || assessment.wait.is_some())
            .then_some(checkup);
        let rerun = checkup.and_then(|checkup| checkup.rerun(&what_if, &outcome.run.last, assessment));
        let stated = Stated {
            report,
            defects: &defects,
            new_findings: &[],
            checkup,
            problems: Some(&problems),
            rerun: rerun.as_ref(),
        };
        let ways_out = WaysOut::of_what_if(&what_if, &outcome, assessment);
        recoveries.record(&what_if, &ways_out);
        FailureTimelineV1::from_run(
            &WhatIfSimulation { action_sequence: &what_if, outcome: &outcome, assessment, seed: None },
            what_if_answer(&sweep.path, &what_if, &outcome, assessment, &ways_out, stated),
        )
    };
    parts.into_iter().map(|part| part.map_replays(&mut describe)).collect()
}

/// Returns the first advice of the replay, if the failure leaves a role offline and the advice is short.
pub(super) fn first_recovery_advice(part: &Component<'_>) -> Option<String> {
    let ends_badly = |replay: &&Replay| replay.assessment.effects.is_anything_offline();
    let first = part.worst_replay().filter(ends_badly)?.kept.answer.advice.first()?;
    let steps = first.commands.iter().filter(|step| step.simulated);
    let steps: Vec<&str> = steps.map(|step| step.text.as_str()).collect();
    let text = if steps.is_empty() || first.loses_data { first.text.clone() } else { steps.join(" ") };
    (text.len() <= MAX_ADVICE_LENGTH).then_some(text)
}

/// Whether the cluster survives every fault of a component, from the best result to the worst.
#[derive(Serialize, JsonSchema)]
#[serde(remote = "Survives", rename_all = "kebab-case")]
#[schemars(rename = "Survival")]
pub(super) enum SurvivesV1 {
    /// The cluster survives: `what-if` answers `yes` or `yes-if`.
    Yes,
    Unknown,
    /// The cluster seems to survive, but a service is Online with a wrong configuration.
    Wrong,
    No,
}

/// The kinds of components that can fail, in the order of the failure table.
#[derive(Serialize, JsonSchema)]
#[serde(remote = "ComponentKind", rename_all = "kebab-case")]
#[schemars(rename = "PartKind")]
pub(super) enum ComponentKindV1 {
    /// A node that loses power or freezes.
    Server,
    Site,
    /// A cluster network, the adapters of a node, the witness, DNS or the domain controllers.
    Network,
    Disk,
    Program,
    /// An IP address or a network name.
    Address,
}

/// The effect of a fault on a role, from the mildest to the worst.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "Damage")]
pub(super) enum HarmV1 {
    /// The role comes back online by itself.
    Outage,
    /// The role stays failed until the cluster's later retry succeeds.
    UntilRetry,
    /// The role comes back with a wrong configuration.
    Wrong,
    /// The role stays offline until somebody acts.
    Offline,
}

impl From<Harm> for HarmV1 {
    fn from(harm: Harm) -> Self {
        match harm {
            Harm::Outage => HarmV1::Outage,
            Harm::UntilRetry => HarmV1::UntilRetry,
            Harm::WrongConfiguration => HarmV1::Wrong,
            Harm::Offline | Harm::DataLoss => HarmV1::Offline,
        }
    }
}
