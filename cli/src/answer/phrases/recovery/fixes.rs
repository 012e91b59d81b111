//! Advises a fix that a recovery cannot simulate, if it lets a node with all the data take over.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::impact::fix::Fix;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, ReplicaId};
use callboard_sim::verdict::recovery::Way;
use callboard_text::fixes::describe_all;
use callboard_text::phrases::display_host;
use callboard_text::takeover::describe_fix;
use callboard_text::tsql;

use crate::answer::phrases::wording::format_resource;
use crate::answer::{Prominence, Statement};
use crate::json::advice::{AdviceCommandV1, AdviceKindV1, AdviceV1};
use crate::json::parts::{CommandV1, LabelV1};

/// Advises a failover to a partner whose fix was not simulated, such as an address that somebody must choose.
pub(crate) fn advise_unfit_partner(
    estate: &Estate,
    replica: ReplicaId,
    why: &Unfitness,
    label: LabelV1,
) -> Statement {
    let server = &estate.replicas[replica].server_name;
    let group = &estate.resources[estate.replicas[replica].availability_group].name;
    let node = estate.replica_nodes(replica).iter().next();
    let fix = node.and_then(|node| Fix::of_unfitness(estate, replica, node, why));
    let clause = format!(
        "{}, then fail over to {}, which has all the data",
        describe_all(estate, fix.as_slice()).concat(),
        display_host(server)
    );
    let command = format!("{};", tsql::failover_statement(group));
    let commands = vec![AdviceCommandV1::untried(&clause, server, Some(command.clone()))];
    Statement::new(label, clause)
        .not_simulated()
        .weighing(Prominence::First)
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
    Fix::of_flaw(estate, instance, flaw).assignment(estate).is_none().then(|| {
        Statement::new(label, clause).not_simulated().weighing(Prominence::First).with_advice(advice)
    })
}
