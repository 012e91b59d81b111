//! The steps of a recovery as the words that follow `--then`.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::model::network::LinkSelection;
use callboard_sim::model::object::Object;
use callboard_sim::model::verb::{Action, StartKind, StopKind};
use callboard_sim::record_text::object_name;
use callboard_sim::verdict::recovery::fixes::Assignment;
use callboard_sim::verdict::recovery::{Path, Step};
use callboard_validator::words::names::same_name;

pub(super) fn of_path(estate: &Estate, path: &Path) -> Vec<Vec<String>> {
    path.steps.iter().map(|step| of_step(estate, step)).collect()
}

fn of_step(estate: &Estate, Step { actions, fix, .. }: &Step) -> Vec<String> {
    let first = &actions[0];
    let mut targets: Vec<String> = actions.iter().filter_map(|action| target(estate, action)).collect();
    let mut keys = keys(estate, first);
    if let Some(Assignment { target: Some(name), node, .. }) =
        fix.as_ref().and_then(|fix| fix.assignment(estate))
    {
        targets = vec![name.to_owned()];
        keys.extend(node.map(|node| ("node", node.to_owned())));
    }
    if !targets.iter().all(|name| is_plain(name)) {
        targets.iter_mut().for_each(|name| name.insert_str(0, "target="));
        // With neither this key nor the bare name of a group, `failover` is short for `move`.
        if matches!(first, Action::Failover { allow_data_loss: false, .. }) {
            keys.push(("allow-data-loss", "false".to_owned()));
        }
    }
    let keys = keys.into_iter().map(|(key, value)| format!("{key}={value}"));
    [first.verb().info().name.to_owned()].into_iter().chain(targets).chain(keys).collect()
}

/// Returns whether a name can't be taken for an option, a key, a list or a keyword.
fn is_plain(name: &str) -> bool {
    name.starts_with(char::is_alphanumeric)
        && !name.contains(['=', ','])
        && !["then", "to"].iter().any(|keyword| same_name(name, keyword))
}

fn target(estate: &Estate, action: &Action) -> Option<String> {
    match action.target().0 {
        _ if matches!(action, Action::NetworkHeal(LinkSelection::Between { .. })) => None,
        Object::Cluster => None,
        Object::Service(service) => Some(estate.services[service].name.clone()),
        Object::Resource(resource) => Some(resource_word(estate, resource, action)),
        other => Some(object_name(estate, other)),
    }
}

/// Returns the name of a resource, with a prefix if the verb would take it for something else.
fn resource_word(estate: &Estate, resource: ResourceId, action: &Action) -> String {
    let (name, own_role) = (&estate.resources[resource].name, estate.resources[resource].group);
    let role_will_do = !matches!(action, Action::OnlineResource(_) | Action::Set(_));
    let mut roles = estate.groups.pairs().filter(|(role, _)| !role_will_do || *role != own_role);
    let is_ambiguous = roles.any(|(_, role)| same_name(&role.name, name))
        || estate.cluster.nodes.iter().any(|node| same_name(&node.name, name));
    if is_ambiguous { format!("resource:{name}") } else { name.clone() }
}

fn keys(estate: &Estate, action: &Action) -> Vec<(&'static str, String)> {
    let name = |node: NodeId| estate.cluster.nodes[node].name.clone();
    let word = |key, value: &str| (key, value.to_owned());
    let on =
        |network: Option<_>| network.map(|network| ("on", object_name(estate, Object::Network(network))));
    let node = match action.target() {
        (Object::Service(service), _) => Some(estate.services[service].node),
        (_, node) => node,
    };
    let node = node.map(|node| ("node", name(node)));
    match action {
        Action::NodeStart { how, .. } => match how {
            StartKind::Normal => Vec::new(),
            StartKind::ForceQuorum => vec![word("how", "force-quorum")],
            StartKind::PreventQuorum => vec![word("how", "prevent-quorum")],
            StartKind::ClearQuarantine => vec![word("how", "clear-quarantine")],
        },
        Action::NodeStop { how: StopKind::Shutdown, .. } => vec![word("how", "shutdown")],
        Action::Resume { .. } => vec![word("failback", "no")],
        Action::NetworkHeal(LinkSelection::Adapters { on: network, .. }) => Vec::from_iter(on(*network)),
        Action::NetworkHeal(LinkSelection::Between { these, those, on: network }) => {
            [("between", sides(estate, [*these, *those]))].into_iter().chain(on(*network)).collect()
        }
        Action::FaultEnds(fault) => {
            [word("fault", fault.verb().info().name)].into_iter().chain(node).collect()
        }
        Action::Move { to, .. } => Vec::from_iter(to.map(|to| ("to", name(to)))),
        Action::Failover { to, allow_data_loss, .. } => {
            let force = allow_data_loss.then(|| word("allow-data-loss", "true"));
            to.map(|to| ("to", name(to))).into_iter().chain(force).collect()
        }
        Action::ModifyReplica { change, .. } => {
            let (property, value) = change.key_and_value();
            node.into_iter().chain([word("property", property), word("value", value)]).collect()
        }
        Action::Set(setting) => vec![word("property", &setting.property), word("value", &setting.value)],
        _ => Vec::from_iter(node),
    }
}

/// Writes the two sides of a cut as `N1,N2+N3`, or as lists of strings if a name does not allow that.
fn sides(estate: &Estate, sides: [NodeSet; 2]) -> String {
    let names =
        sides.map(|side| side.iter().map(|node| &*estate.cluster.nodes[node].name).collect::<Vec<_>>());
    if names.iter().flatten().all(|name| is_plain(name) && !name.contains('+')) {
        names.map(|side| side.join("+")).join(",")
    } else {
        serde_json::Value::from(names.to_vec()).to_string()
    }
}
