//! Writes a simulated sequence of faults back as a scenario file.

use std::fmt::Write;

use callboard_sim::model::decision::{Decision, FixedRandomChoice};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::PromisesExpectation;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::*;
use callboard_sim::model::network::LinkSelection;
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::{Action, Fault, Scenario};
use callboard_sim::model::service::CLUSTER_SERVICE;
use callboard_sim::record_text::object_name;

/// Renders a scenario of faults as TOML. `estate_file` is the path of its estate, and the lines of `about`
/// become a leading comment.
///
/// # Panics
///
/// If the script has anything but faults, or the scenario expects anything but promises.
pub fn render_scenario(
    scenario: &Scenario,
    estate_file: &str,
    about: &[String],
    expected: &[String],
) -> String {
    let mut text = String::new();
    for line in about {
        let _ = writeln!(text, "# {}", line.escape_debug());
    }
    let _ = writeln!(text, "title = {}", toml_string(&scenario.title));
    let _ = writeln!(text, "estate = {}", toml_string(estate_file));
    let _ = writeln!(text, "horizon = {}", toml_string(&scenario.horizon.to_string()));
    for step in &scenario.script {
        let _ = write!(text, "\n[[script]]\nat = {}\n", toml_string(&step.at.to_string()));
        for (key, value) in fault_step_keys(&scenario.estate, &step.action) {
            let _ = writeln!(text, "{key} = {}", toml_string(&value));
        }
    }
    for FixedRandomChoice { number, decision } in &scenario.choices {
        let (site, takes) = match decision {
            Decision::Picked(site, option) => (site, *option as u64),
            Decision::Lasted(site, lasted) => (site, lasted.0),
        };
        let _ = write!(text, "\n[[choice]]\nnumber = {number}\nwhat = {}\n", toml_string(site.name()));
        let _ = writeln!(text, "takes = {takes}");
    }
    let _ = writeln!(text, "\n[expect]");
    if !expected.is_empty() {
        let codes: Vec<String> = expected.iter().map(|code| toml_string(code)).collect();
        let _ = writeln!(text, "validate = [{}]", codes.join(", "));
    }
    let promises = scenario.expect.promises.expect("only promises are expected");
    let named = PromisesExpectation::NAMED.iter().find(|(_, value)| *value == promises);
    let _ = writeln!(text, "promises = {}", toml_string(named.expect("every value has a word").0));
    text
}

fn toml_string(text: &str) -> String {
    toml_edit::Value::from(text).to_string()
}

/// Returns the keys and values of the script step for a fault.
///
/// # Panics
///
/// If `action` is not a fault.
pub fn fault_step_keys(estate: &Estate, action: &Action) -> Vec<(&'static str, String)> {
    assert!(FaultClass::of(action).is_some(), "only faults are written");
    if let Action::Interruption { fault, lasts } = action {
        return [fault_step_keys(estate, fault), vec![("lasts", lasts.to_string())]].concat();
    }
    let node = |node: NodeId| estate.cluster.nodes[node].name.clone();
    let mut keys = vec![("do", action.verb().info().name.to_owned())];
    let (target, on_node) = action.target();
    match (action, target) {
        (Action::Fault(Fault::ClusterServiceHang(of)) | Action::ClusterServiceKill(of), _) => {
            keys.extend([("target", CLUSTER_SERVICE.to_owned()), ("node", node(*of))]);
        }
        (Action::SiteLoss(site), _) => keys.push(("target", estate.cluster.sites[*site].name.clone())),
        (_, Object::Cluster) => {}
        (_, Object::Service(service)) => {
            let info = &estate.services[service];
            keys.extend([("target", info.name.clone()), ("node", node(info.node))]);
        }
        (_, target) => keys.push(("target", object_name(estate, target))),
    }
    keys.extend(on_node.map(|on| ("node", node(on))));
    if let Action::NetworkCut(LinkSelection::Adapters { on: Some(on), .. }) = action {
        keys.push(("on", estate.cluster.networks[*on].name.clone()));
    }
    keys
}

/// Describes a fault on one line, such as `node-power-off N1`.
pub fn describe_fault(estate: &Estate, action: &Action) -> String {
    if let Action::NetworkCut(LinkSelection::Between { these, those, on: None }) = *action {
        let side = |nodes: NodeSet| {
            nodes.iter().map(|node| estate.cluster.nodes[node].name.as_str()).collect::<Vec<_>>().join("+")
        };
        return format!("{} between={},{}", action.verb().info().name, side(these), side(those));
    }
    let parts = fault_step_keys(estate, action).into_iter().map(|(key, value)| match key {
        "node" | "on" | "lasts" => format!("{key} {value}"),
        _ => value,
    });
    parts.collect::<Vec<_>>().join(" ")
}
