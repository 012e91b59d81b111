//! SSIS019: the SSIS resource must be online after the last step.

use callboard_sim::states::ResourceState;
use callboard_sim::working::{Condition, condition};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule, ScenarioWithRun};
use crate::source::Place;
use crate::survey::script::{Step, TimedScriptStep};
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "SSIS019",
    name: "never-brought-online",
    severity: Severity::Error,
    subject: Resource,
    summary: "the SSIS resource must be online after the last step",
    grade: Grade::Documented,
    sources: &["seed:034", "seed:035", "seed:066", "seed:073", "seed:074", "ssis:S-19"],
    page: include_str!("never_brought_online.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/never-brought-online.toml"),
    checks: &[Check::Rehearsal(check_ssis_ends_online)],
    effect: Offline,
};

fn check_ssis_ends_online(rehearsed: &ScenarioWithRun<'_>, findings: &mut Findings<'_>) {
    let survey = rehearsed.survey;
    if rehearsed.script.lines.iter().any(|line| is_fault(&line.step)) {
        return;
    }
    for ssis in survey.ssis_resources() {
        let name = &survey.resources[ssis].name;
        let Some(id) = rehearsed.scenario.estate.resources.find(|known| same_name(&known.name, &name.value))
        else {
            continue;
        };
        let state = rehearsed.run.last.resources[id].state;
        // A role that is retired as a whole is an outage that its owner can accept, and no forgotten step.
        let estate = &rehearsed.scenario.estate;
        let is_retired = rehearsed.script.lines.is_empty()
            && condition(estate, &rehearsed.run.last, estate.resources[id].group) == Condition::Off;
        if state == ResourceState::Online
            || is_retired
            || !is_meant_to_run(survey, ssis, &rehearsed.script.lines)
        {
            continue;
        }
        let message = match state {
            ResourceState::Failed => {
                format!("`{}` does not come online, and is Failed at the end", name.value)
            }
            _ if rehearsed.script.lines.is_empty() => format!("`{}` is offline", name.value),
            _ => format!("`{}` is {} at the end, because no step brings it online", name.value, state.name()),
        };
        let finding = findings.report(&name.value, finding_location(rehearsed, ssis), message);
        finding.help(match state {
            ResourceState::Failed => "fix the cause of the failure, then bring the resource online",
            _ if rehearsed.script.lines.is_empty() => {
                "bring the cluster resource online; do not use `net start`"
            }
            _ => "bring the cluster resource online as the last step; do not use `net start`",
        });
    }
}

/// Returns whether SSIS should be online at the end. False if the script only takes it offline on purpose.
fn is_meant_to_run(survey: &Survey, ssis: usize, lines: &[TimedScriptStep]) -> bool {
    let starts_offline = starts_offline(survey, ssis);
    let group = survey.resources[ssis].group;
    starts_offline
        || lines.iter().any(|line| match &line.step {
            Step::RegistryEdit { .. } | Step::FileEdit { .. } => true,
            Step::CheckpointAdd { resource, .. } | Step::CheckpointRemove { resource, .. } => {
                *resource == ssis
            }
            Step::OnlineResource(resource) | Step::Restart(resource) => *resource == ssis,
            Step::OnlineGroup(of) => Some(*of) == group,
            _ => false,
        })
}

fn starts_offline(survey: &Survey, ssis: usize) -> bool {
    let stated = survey.document.resource[ssis].value.state.text();
    stated.is_some_and(|state| same_name(state, "Offline"))
}

fn finding_location(rehearsed: &ScenarioWithRun<'_>, ssis: usize) -> Place {
    let survey = rehearsed.survey;
    let last = rehearsed.script.lines.last().map(|line| line.place);
    let stated = survey.document.resource[ssis].value.state.place();
    last.or(stated).unwrap_or(survey.resources[ssis].name.place)
}

/// Returns whether a script step is a fault or a node operation, and so is not part of configuring SSIS.
fn is_fault(step: &Step) -> bool {
    matches!(
        step,
        Step::NodePowerOff(_)
            | Step::SiteLoss(_)
            | Step::DatabaseLoss { .. }
            | Step::NodeStop { .. }
            | Step::NodeStart { .. }
            | Step::NodeReboot(_)
            | Step::NetworkCut(_)
            | Step::OneWayCut(_)
            | Step::Interruption { .. }
            | Step::ClusterServiceKill(_)
            | Step::WitnessLoss
            | Step::ServiceKill(_)
            | Step::Fault { .. }
            | Step::Fail(_)
    )
}
