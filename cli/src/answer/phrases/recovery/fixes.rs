//! Words the fixes that let a node with all the data take over.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{NodeId, NodeSet, ReplicaId};
use callboard_sim::verdict::recovery::Way;
use callboard_sim::verdict::recovery::fixes::TargetFix;
use callboard_validator::change::Repair;

use crate::answer::phrases::wording::{format_node, format_resource};
use crate::answer::{Statement, Weight};
use crate::json::advice::{AdviceCommandV1, AdviceKindV1, AdviceV1};
use crate::json::parts::{CommandV1, LabelV1};
use crate::plan::repair_command;
use crate::text::phrases::{display_host, quoted_name};
use crate::text::powershell::string_literal_for_console as literal;
use crate::text::takeover::describe_fix;
use crate::text::tsql;

pub(super) fn describe(estate: &Estate, fix: &TargetFix) -> String {
    match *fix {
        TargetFix::RemoveFlaw(_, ref flaw) => describe_fix(estate, flaw),
        TargetFix::EnableService(service) => {
            let service = &estate.services[service];
            (FlawKind::ServiceDisabled.info().fix)(
                &quoted_name(&service.name),
                &format_node(estate, service.node),
            )
        }
        TargetFix::GrantPermissions(replica, _) => describe_cure(estate, replica, &Unfitness::NoPermissions),
        TargetFix::AllowOwner(resource, node) => {
            format!(
                "make {} a possible owner of {}",
                format_node(estate, node),
                format_resource(estate, resource)
            )
        }
    }
}

/// Returns the server on which a fix is made, and its command; `None` for work that no one command does.
pub(super) fn command(estate: &Estate, fix: &TargetFix) -> Option<(String, String)> {
    Some(match *fix {
        TargetFix::RemoveFlaw(resource, ref flaw) => {
            let repair = Repair::of_flaw(estate, resource, flaw)?;
            (repair.place().to_owned(), repair_command(&repair))
        }
        TargetFix::EnableService(service) => {
            let service = &estate.services[service];
            let command = format!("Set-Service -Name {} -StartupType Manual", literal(&service.name));
            (estate.cluster.nodes[service.node].name.clone(), command)
        }
        TargetFix::GrantPermissions(replica, _) => (
            estate.replicas[replica].server_name.clone(),
            tsql::admit_local_system_statements(&estate.replicas[replica]),
        ),
        TargetFix::AllowOwner(resource, node) => {
            let resource = &estate.resources[resource];
            let owners = resource.possible_owners.union(NodeSet::of(node));
            let names: Vec<String> =
                owners.iter().map(|one| literal(&estate.cluster.nodes[one].name)).collect();
            let command = format!(
                "Set-ClusterOwnerNode -Resource {} -Owners {}",
                literal(&resource.name),
                names.join(", ")
            );
            (estate.cluster.nodes[node].name.clone(), command)
        }
    })
}

fn describe_cure(estate: &Estate, replica: ReplicaId, why: &Unfitness) -> String {
    let server = display_host(&estate.replicas[replica].server_name);
    match why {
        Unfitness::NoPermissions => format!(r"grant NT AUTHORITY\SYSTEM its permissions on {server}"),
        Unfitness::NoListenerAddress => format!("give the listener an address in the subnet of {server}"),
        Unfitness::NotPossibleOwner(resource) => format!("let {} run on {server}", quoted_name(resource)),
    }
}

/// Advises a failover to a partner whose fix was not simulated, such as an address that somebody must choose.
pub(crate) fn advise_unfit_partner(
    estate: &Estate,
    replica: ReplicaId,
    why: &Unfitness,
    label: LabelV1,
) -> Statement {
    let server = &estate.replicas[replica].server_name;
    let group = &estate.resources[estate.replicas[replica].availability_group].name;
    let clause =
        format!("{}, which has all the data, then fail over there", describe_cure(estate, replica, why));
    let command = format!("{};", tsql::failover_statement(group));
    let commands = vec![AdviceCommandV1::untried(&clause, server, Some(command.clone()))];
    Statement::new(label, clause)
        .not_simulated()
        .weighing(Weight::First)
        .with_commands([CommandV1::on_server(command)])
        .with_advice(AdviceV1 { kind: AdviceKindV1::Recovery, commands, ..AdviceV1::default() })
}

/// Returns the advice that must come before a way that loses data although a partner has it all.
pub(super) fn before_loss(estate: &Estate, way: &Way, label: LabelV1) -> Option<Statement> {
    let world = &way.path.steps.first().filter(|_| way.loses_data && !way.path.forces_quorum())?.before;
    let groups = way.restores.iter().filter_map(|role| estate.availability_group_in_role(*role));
    groups.map(|group| AvailabilityGroupView { estate, world, group }).find_map(|view| {
        let partner = view.unfit_partners().into_iter().find(|(_, why)| *why == Unfitness::NoListenerAddress);
        let advice = partner.map(|(replica, why)| advise_unfit_partner(estate, replica, &why, label));
        advice.or_else(|| advise_unfit_node(view, label))
    })
}

/// Advises a fix that is not simulated, such as an upgrade, for a node that has the disks of a clustered primary.
fn advise_unfit_node(view: AvailabilityGroupView<'_>, label: LabelV1) -> Option<Statement> {
    let AvailabilityGroupView { estate, world, .. } = view;
    let instance = view.clustered_primary()?;
    let resource = &estate.resources[instance];
    let has_disks = |node: &NodeId| {
        let mut faults =
            estate.groups[resource.group].resources.iter().map(|one| &world.resources[*one].faults);
        faults.all(|faults| !faults.corrupt && !faults.no_path.contains(*node))
    };
    let flaw =
        world.working_members().iter().filter(has_disks).find_map(|node| resource.start_blocker(node))?;
    let clause = format!(
        "{}, then start {} there, since its disks have all the data",
        describe_fix(estate, flaw),
        format_resource(estate, instance)
    );
    let advice = AdviceV1 { kind: AdviceKindV1::Recovery, ..AdviceV1::default() };
    // The search has tried the others, in vain.
    (!TargetFix::RemoveFlaw(instance, flaw.clone()).is_settable())
        .then(|| Statement::new(label, clause).not_simulated().weighing(Weight::First).with_advice(advice))
}
