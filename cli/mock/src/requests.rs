//! Executes the requests that the PowerShell cmdlets send.

use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::scenario::{Action, ResumeFailback, ServiceTarget, StartKind, StopKind};
use callboard_sim::model::time::Millis;
use callboard_validator::asked::RequestedAction;
use callboard_validator::change::{
    ESTATE_FILE, Kind, LiveCluster, Refusal, Setting, Value, Witness, dependencies_of_expression,
};
use callboard_validator::check::what_if::{self, WhatIfError};
use serde_json::Value as Json;

use super::language::WindowsLanguage;
use super::{machines, objects, properties, releases};

#[derive(Clone, Copy)]
pub(super) struct CmdletRequest<'a>(pub(super) &'a Json);

impl<'a> CmdletRequest<'a> {
    pub(super) fn str_field(self, key: &str) -> &'a str {
        self.0[key].as_str().unwrap_or_default()
    }

    pub(super) fn string_field(self, key: &str) -> String {
        self.str_field(key).to_owned()
    }

    pub(super) fn string_list_field(self, key: &str) -> Vec<String> {
        let items = self.0[key].as_array().map_or(std::slice::from_ref(&self.0[key]), Vec::as_slice);
        items.iter().filter_map(Json::as_str).filter(|text| !text.is_empty()).map(str::to_owned).collect()
    }

    pub(super) fn millis_field(self, key: &str) -> Option<Millis> {
        self.0[key].as_u64().map(Millis)
    }
}

pub(super) fn execute_cmdlet(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let name = request.str_field("name");
    // Windows stops a Cluster service that waits for quorum. In the simulation, a forced start needs no such stop.
    if request.str_field("do") == "stop-node" && cluster.simulation().world().working_members().is_empty() {
        return cluster.require_powered_on(name).map(drop);
    }
    if let Some(action) = request_to_cluster_action(cluster, request)? {
        let stops_node = matches!(request.str_field("do"), "shut-down" | "power-off");
        if stops_node {
            machines::complete_renames(cluster, request)?;
        }
        cluster.start_action(&action)?;
        if stops_node {
            machines::record_restart(cluster, request)?;
        }
    } else if let Some((setting, to)) = to_setting_change(cluster, request)? {
        cluster.write(&setting, &to)?;
    } else {
        match request.str_field("do") {
            "set" => properties::set_property(cluster, request)?,
            "step" => start_step(cluster, request.string_list_field("words"))?,
            "upgrade" => releases::upgrade(cluster, request)?,
            "readdress" => readdress(cluster, request)?,
            "add-role" | "add-resource" => add_role_or_resource(cluster, request, name)?,
            _ => machines::execute_machine_request(cluster, request)?,
        }
    }
    // Without `wait` the response is immediate. A cmdlet that waits for completion sends -1.
    if !request.0["wait"].is_null() {
        cluster
            .simulate(|simulation| simulation.settle(request.millis_field("wait").unwrap_or(SETTLE_TIMEOUT)));
    }
    Ok(())
}

/// Starts a fault or an action that is given in the words of `what-if`.
fn start_step(cluster: &mut LiveCluster, words: Vec<String>) -> Result<(), Refusal> {
    let asked = [RequestedAction { words, at: None }];
    let chain = what_if::read(&cluster.description().files(), ESTATE_FILE, &asked, None).map_err(
        |error| match error {
            WhatIfError::Words(said) => {
                Refusal(Vec::from_iter(said.into_iter().map(|one| one.message)).join("; "))
            }
            WhatIfError::Estate(_) => Refusal("the simulated cluster has errors".to_owned()),
        },
    )?;

    let script = &chain.scenario.script;
    if chain.turns.len() > 1
        || script.iter().any(|step| step.at != script[0].at || matches!(step.action, Action::Set(_)))
    {
        return Err(Refusal(
            "give one fault or action, without `lasts` and `set`; use Start-Sleep and the cmdlets for those"
                .to_owned(),
        ));
    }
    script.iter().try_for_each(|step| cluster.start_action(&step.action))
}

fn request_to_cluster_action(
    cluster: &LiveCluster,
    request: CmdletRequest<'_>,
) -> Result<Option<Action>, Refusal> {
    let (name, how) = (request.str_field("name"), request.str_field("how"));
    let to = || request.0["to"].as_str().map(|node| cluster.node(node)).transpose();
    Ok(Some(match request.str_field("do") {
        "move" => Action::Move { group: cluster.role(name)?, to: to()? },
        "start-role" => Action::OnlineGroup(cluster.role(name)?),
        "stop-role" => Action::OfflineGroup(cluster.role(name)?),
        "start-resource" => Action::OnlineResource(cluster.resource(name)?),
        "stop-resource" => Action::OfflineResource(cluster.resource(name)?),
        "fail" => Action::Fail(cluster.resource(name)?),
        "kill" => Action::ServiceKill(ServiceTarget::Resource(cluster.resource(name)?)),
        "pause" => Action::Pause(cluster.node(name)?),
        "drain" => Action::Drain { node: cluster.node(name)?, to: to()?, force: how == "force" },
        "resume" => Action::Resume {
            node: cluster.node(name)?,
            failback: Some(match how {
                "Immediate" => ResumeFailback::Immediate,
                "Policy" => ResumeFailback::Policy,
                _ => ResumeFailback::No,
            }),
        },
        "start-node" => Action::NodeStart {
            node: cluster.node(name)?,
            how: match how {
                "force-quorum" => StartKind::ForceQuorum,
                "prevent-quorum" => StartKind::PreventQuorum,
                "clear-quarantine" => StartKind::ClearQuarantine,
                _ => StartKind::Normal,
            },
        },
        "stop-node" => Action::NodeStop { node: cluster.node(name)?, how: StopKind::ClusterService },
        "shut-down" => Action::NodeStop { node: cluster.require_powered_on(name)?, how: StopKind::Shutdown },
        "power-off" => Action::NodePowerOff(cluster.require_powered_on(name)?),
        _ => return Ok(None),
    }))
}

fn to_setting_change(
    cluster: &LiveCluster,
    request: CmdletRequest<'_>,
) -> Result<Option<(Setting, Value)>, Refusal> {
    let name = request.string_field("name");
    Ok(Some(match request.str_field("do") {
        "add-node" if cluster.node(&name).is_ok() => {
            return Err(Refusal(format!("the computer {name} is already a node of the cluster")));
        }
        "add-node" => (Setting::Node(name), Value::UP),
        "remove-node" => (Setting::Node(name), Value::None),
        "remove-role" => (Setting::Role(name), Value::None),
        "remove-resource" => (Setting::Resource(name), Value::None),
        "move-resource" => {
            let kind = cluster.estate().resources[cluster.resource(&name)?].type_name.clone();
            (Setting::Resource(name), Value::Resource { kind, role: request.string_field("role") })
        }
        "preferred-owners" => {
            (Setting::PreferredOwners(name), Value::Sequence(request.string_list_field("nodes")))
        }
        "possible-owners" if request.string_list_field("nodes").is_empty() => {
            return Err(Refusal("a resource needs at least one possible owner".to_owned()));
        }
        "possible-owners" => (Setting::PossibleOwners(name), Value::Set(request.string_list_field("nodes"))),
        "dependencies" => {
            (Setting::Dependencies(name), parse_dependencies(cluster, request.str_field("expression"))?)
        }
        "add-checkpoint" => {
            (Setting::Checkpoint { resource: name, key: request.string_field("key") }, Value::PRESENT)
        }
        "remove-checkpoint" => {
            (Setting::Checkpoint { resource: name, key: request.string_field("key") }, Value::None)
        }
        "witness" => (
            Setting::Witness,
            match (request.str_field("how"), cluster.read(&Setting::Witness)) {
                ("disk", _) => Value::Witness(Witness::Disk, name),
                ("disk-only", _) => Value::Witness(Witness::DiskOnly, name),
                ("share", Value::Witness(Witness::Share(_), resource)) => {
                    Value::Witness(Witness::Share(Some(name)), resource)
                }
                ("share", _) => Value::Witness(
                    Witness::Share(Some(name)),
                    WindowsLanguage::detect(cluster).share_witness_name.to_owned(),
                ),
                ("cloud", _) => Value::Witness(Witness::Cloud, "Cloud Witness".to_owned()),
                _ => Value::None,
            },
        ),
        _ => return Ok(None),
    }))
}

/// Parses a dependency expression, which may refer to resources by name or by id.
fn parse_dependencies(cluster: &LiveCluster, expression: &str) -> Result<Value, Refusal> {
    let mut parts = dependencies_of_expression(expression)
        .map_err(|why| format!("the dependency expression is not valid: {why}"))?;
    let resources = &cluster.estate().resources;
    for provider in parts.iter_mut().flatten() {
        let by_id = |why| {
            resources
                .find(|resource| {
                    objects::object_guid(cluster, Kind::Resource, &resource.name)
                        .eq_ignore_ascii_case(provider)
                })
                .ok_or(why)
        };
        *provider = resources[cluster.resource(provider).or_else(by_id)?].name.clone();
    }
    Ok(Value::Dependencies(parts))
}

fn add_role_or_resource(
    cluster: &mut LiveCluster,
    request: CmdletRequest<'_>,
    name: &str,
) -> Result<(), Refusal> {
    let kind = if request.str_field("do") == "add-role" { Kind::Role } else { Kind::Resource };
    if cluster.description().has(kind, name) {
        return Err(Refusal(format!("the {} {name} already exists", kind.display_name())));
    }
    if kind == Kind::Role {
        cluster.write(&Setting::Role(name.to_owned()), &Value::PRESENT)?;
        cluster
            .unsimulated_state_mut(kind, name)?
            .common_properties
            .insert("GroupType".to_owned(), request.0["type"].clone());
        // A new role starts on the requesting node, if that node can own it.
        let _ = cluster.write(&Setting::Owner(name.to_owned()), &Value::Text(request.string_field("on")));
        cluster.simulate(|simulation| simulation.wait(Millis::ZERO));
    } else {
        cluster.write(
            &Setting::Resource(name.to_owned()),
            &Value::Resource { kind: request.string_field("type"), role: request.string_field("role") },
        )?;
    }
    assign_new_id(cluster, kind, name)
}

fn readdress(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let [node, adapter, address, mask] =
        ["on", "name", "address", "mask"].map(|field| request.str_field(field));
    let known = cluster.description().names(Kind::Network);
    cluster.readdress(node, adapter, address, mask)?;
    let mut new = cluster.description().names(Kind::Network).into_iter().filter(|one| !known.contains(one));
    new.try_for_each(|network| assign_new_id(cluster, Kind::Network, &network))
}

/// Gives an id to a new object. A removed or renamed object may have had the same name.
fn assign_new_id(cluster: &mut LiveCluster, kind: Kind, name: &str) -> Result<(), Refusal> {
    let id = objects::guid_from_text(&format!("{name} {}", cluster.simulation().transitions()));
    cluster.unsimulated_state_mut(kind, name)?.id = Some(id);
    Ok(())
}
