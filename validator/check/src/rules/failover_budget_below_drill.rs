//! CLU005: the failover threshold should allow every failover of the scenario.

use callboard_sim::model::group::Group;
use callboard_sim::model::resource::RestartAction;
use callboard_sim::record::RecordKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule, ScenarioWithRun};

pub(super) static RULE: Rule = rule! {
    code: "CLU005",
    name: "failover-budget-below-drill",
    severity: Severity::Warning,
    subject: Role,
    summary: "the failover threshold should allow every failover of the scenario",
    grade: Grade::Documented,
    sources: &["wsfc:W-FO-04", "wsfc:W-FO-05", "wsfc:W-FO-11"],
    page: include_str!("failover_budget_below_drill.md"),
    harm: HarmDemonstration::Scenario(
        "scenarios/failures-and-recovery/a-spent-budget-refuses-the-next-failover.toml",
    ),
    checks: &[Check::Rehearsal(check_failover_threshold)],
    effect: FailoverThreshold,
    implies: [BreaksFailover],
};

fn check_failover_threshold(rehearsed: &ScenarioWithRun<'_>, findings: &mut Findings<'_>) {
    let estate = &rehearsed.scenario.estate;
    for (id, group) in estate.groups.pairs() {
        let refused = rehearsed.run.trace.iter().find_map(|record| match record.what {
            RecordKind::FailoverRefused { group, count, limit } if group == id => {
                Some((record.at, count, limit))
            }
            _ => None,
        });
        match refused {
            Some((at, count, limit)) => {
                let message = format!(
                    "at {at}, role `{}` exceeds its failover threshold ({limit}) at failover {count} and does not fail over",
                    group.name
                );
                findings
                    .report(&group.name, rehearsed.cause(at), message)
                    .help("raise `failover-threshold` during the test, or wait for FailoverPeriod between the failures");
            }
            None => check_zero_threshold(rehearsed, group, findings),
        }
    }
}

/// Reports a role with FailoverThreshold 0 and a resource whose RestartAction asks for a failover
/// (`wsfc:W-FO-11`).
fn check_zero_threshold(rehearsed: &ScenarioWithRun<'_>, group: &Group, findings: &mut Findings<'_>) {
    let (estate, survey) = (&rehearsed.scenario.estate, rehearsed.survey);
    let asks = |action: RestartAction| action == RestartAction::RestartNotify;
    let asking = group.resources.iter().find(|resource| asks(estate.resources[**resource].restart_action));
    let Some(asking) = asking.filter(|_| group.failover_threshold == Some(0)) else { return };
    let resource = &estate.resources[*asking].name;
    let index = survey.group(&group.name).expect("lowering takes its groups from the survey");
    let place = survey.document.group[index].value.failover_threshold.place();
    let message = format!(
        "role `{}` does not fail over when `{resource}` fails, because its failover threshold is 0",
        group.name
    );
    findings
        .report(&group.name, place, message)
        .help("remove `failover-threshold`, or set `restart-action = 1` on every resource of the role");
}
