//! CLU008: every node should have the capacity for its roles, also after another node fails.

use callboard_sim::choices::Nominal;
use callboard_sim::impact::{Overload, overloads, overloads_during};
use callboard_sim::model::ids::NodeId;
use callboard_sim::model::scenario::{Action, Scenario, ScriptStep};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::run;
use callboard_sim::world::World;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule, ScenarioWithRun};

pub(super) static RULE: Rule = rule! {
    code: "CLU008",
    name: "no-room-on-the-survivor",
    severity: Severity::Warning,
    subject: Node,
    summary: "every node should have the capacity for its roles, also after another node fails",
    grade: Grade::Derived,
    sources: &["seed:020", "seed:021", "tension:T5"],
    page: include_str!("no_room_on_the_survivor.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/same-or-separate-role/s28-no-room-in-one-group.toml"),
    checks: &[Check::Rehearsal(check_node_capacity)],
    effect: None,
};

/// The simulated time after a node loss, by which every failover has ended.
const FAILOVER_TIMEOUT: Millis = Millis::hours(1);

fn check_node_capacity(rehearsed: &ScenarioWithRun<'_>, findings: &mut Findings<'_>) {
    let survey = rehearsed.survey;
    if !survey.has_capacity_and_load() {
        return;
    }
    let start = World::new(rehearsed.scenario);
    let before = overloads(&rehearsed.scenario.estate, &start);
    for overload in &before {
        report_overload(rehearsed, overload, "in normal operation", findings);
    }
    let mut reported = before.clone();
    for lost in rehearsed.scenario.estate.cluster.nodes.ids() {
        if !start.view.contains(lost) {
            continue;
        }
        let after = run::run(&node_loss_scenario(rehearsed.scenario, lost), &mut Nominal).last;
        let when = format!("if `{}` fails", rehearsed.scenario.estate.cluster.nodes[lost].name);
        for overload in overloads(&rehearsed.scenario.estate, &after) {
            if !before.contains(&overload) {
                report_overload(rehearsed, &overload, &when, findings);
                reported.push(overload);
            }
        }
    }
    for (at, overload) in
        overloads_during(rehearsed.scenario).iter().filter(|(_, one)| !reported.contains(one))
    {
        report_overload(rehearsed, overload, &format!("{} into the scenario", at.human_readable()), findings);
    }
}

/// Builds a scenario on the same estate in which one node loses power.
fn node_loss_scenario(scenario: &Scenario, lost: NodeId) -> Scenario {
    let power_off = ScriptStep { at: SimTime::START, action: Action::NodePowerOff(lost) };
    Scenario {
        script: vec![power_off],
        horizon: SimTime::START + FAILOVER_TIMEOUT,
        ..Scenario::without_script(scenario.estate.clone())
    }
}

fn report_overload(
    rehearsed: &ScenarioWithRun<'_>,
    overload: &Overload,
    when: &str,
    findings: &mut Findings<'_>,
) {
    let (survey, estate) = (rehearsed.survey, &rehearsed.scenario.estate);
    let index = survey
        .node(&estate.cluster.nodes[overload.node].name)
        .expect("lowering takes its nodes from the survey");
    let node = &survey.nodes[index].name;
    let who: Vec<&str> = overload.resources.iter().map(|one| estate.resources[*one].name.as_str()).collect();
    let message = format!(
        "{when}, the load of {} is {} {} on `{}`, which has only {}",
        who.join(" and "),
        overload.load,
        overload.unit,
        node.value,
        overload.capacity
    );
    let place = survey.document.node[index].value.capacity_place().unwrap_or(node.place);
    findings
        .report(&node.value, place, message)
        .help("add capacity to the node, lower the load, or keep a role off this node");
}
