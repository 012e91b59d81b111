//! Renders the state of a cluster at one moment.

use std::io::{self, Write};

use callboard_sim::judge::describe_state;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::ids::*;
use callboard_sim::quorum;
use callboard_sim::world::{GroupState, ResourceState, World};
use callboard_sim::{record_text, ssis};
use callboard_text::printable;

/// Prints the estate's software releases, and the configuration that each SSIS service is meant to
/// run with.
pub(super) fn print_estate_summary(estate: &Estate, out: &mut dyn Write) -> io::Result<()> {
    let sql = estate.sql_server.map_or(String::new(), |version| format!(", SQL Server {version}"));
    writeln!(out, "Windows Server {}{sql}", estate.cluster.windows)?;
    for intended in &estate.intended {
        let resource = printable(&estate.resources[intended.resource].name);
        writeln!(out, "intended configuration of {resource}: {}", printable(&intended.derivation))?;
    }
    Ok(())
}

/// Prints the state of the nodes, the quorum, the roles and the SSIS services.
pub(super) fn print_cluster_status(estate: &Estate, world: &World, out: &mut dyn Write) -> io::Result<()> {
    let nodes: Vec<String> = estate
        .cluster
        .nodes
        .pairs()
        .map(|(id, node)| format!("{} {}", node.name, describe_state(estate, world, Subject::Node(id))))
        .collect();
    writeln!(out, "  nodes   {}", printable(&nodes.join(", ")))?;
    if world.votes.total() > 0 {
        let holds = quorum::holds_witness(estate, world, world.view);
        let held = world.votes.held_by(world.view, holds);
        writeln!(
            out,
            "  quorum  {held} of {}, {} needed",
            printable(&record_text::votes_text(estate, world.votes)),
            world.votes.needed()
        )?;
    }
    for group in estate.groups.ids() {
        let name = printable(&estate.groups[group].name);
        let state = printable(&describe_state(estate, world, Subject::Group(group))).into_owned();
        writeln!(
            out,
            "  role    {name} {state}{}",
            printable(&format_resources_not_online(estate, world, group))
        )?;
    }
    for intended in &estate.intended {
        print_ssis_service(estate, world, intended.resource, out)?;
    }
    Ok(())
}

/// Lists the resources that are not online, for a role that is neither fully online nor offline.
fn format_resources_not_online(estate: &Estate, world: &World, group: GroupId) -> String {
    if matches!(world.group_state(estate, group), GroupState::Online | GroupState::Offline) {
        return String::new();
    }
    let state = |resource: &ResourceId| world.resources[*resource].state;
    let others =
        estate.groups[group].resources.iter().filter(|resource| state(resource) != ResourceState::Online);
    let named: Vec<String> = others
        .map(|resource| format!("{} {}", estate.resources[*resource].name, state(resource).name()))
        .collect();
    format!(": {}", named.join(", "))
}

/// Prints an SSIS service's state and its loaded configuration, which the resource state does not show.
fn print_ssis_service(
    estate: &Estate,
    world: &World,
    resource: ResourceId,
    out: &mut dyn Write,
) -> io::Result<()> {
    let name = printable(&estate.resources[resource].name).into_owned();
    let state = printable(&describe_state(estate, world, Subject::Resource(resource))).into_owned();
    let stale = if ssis::is_loaded_config_stale(estate, world, resource) == Some(true) {
        "; a restart loads a different configuration"
    } else {
        ""
    };
    let in_force =
        ssis::running_service_and_config(estate, world, resource).map_or(String::new(), |(_, loaded)| {
            let values = record_text::ssis_configuration_text(estate.configuration(loaded.content));
            format!(", {}: {values}", record_text::source_text(estate, loaded))
        });
    writeln!(out, "  service {name} {state}{}{stale}", printable(&in_force))
}
