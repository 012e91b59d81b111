//! Words one harm of a run, for the answer of `what-if` and for the plan that it blocks.

use callboard_plan::document::Wording;
use callboard_sim::clients::{Answer as ClientAnswer, RequestVerdict};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::verdict::{HarmKind, RunEffects};
use callboard_sim::world::World;
use callboard_text::phrases::display_host;
use callboard_text::takeover::describe_objection_on;

use super::membership::name_two_clusters;
use super::side_effects::describe_not_working;
use crate::answer::broken_chains;
use crate::answer::phrases::packages::{describe_folder, describe_unserved};
use crate::answer::phrases::wording::{self, format_node, format_resource, format_role};
use crate::answer::phrases::{actions, data_loss, failure_causes};

/// The words that a plan takes from the other answers.
pub(crate) const PLAN_WORDING: Wording =
    Wording { objective: wording::describe_promise, harm: describe_harm };

/// Returns clauses for the first harm of a kind, and then for its cause.
pub(crate) fn describe_harm(
    estate: &Estate,
    world: &World,
    effects: &RunEffects,
    kind: HarmKind,
) -> Vec<String> {
    let mut clauses = Vec::new();
    match kind {
        HarmKind::ClusterStops => clauses.push("the whole cluster stops".to_owned()),
        HarmKind::TwoClusters => clauses.extend(
            effects.lasting_split().map(|sides| format!("there are {}", name_two_clusters(estate, sides))),
        ),
        HarmKind::Objection => {
            let first = effects.harmful_objections().next();
            clauses.extend(first.map(|one| describe_objection_on(estate, one.node, &one.objection)));
        }
        HarmKind::RoleOffline => {
            if let Some(lost) = effects.roles_left_offline.first() {
                let role = lost.impact.role;
                clauses.push(format!("role {} stops working", format_role(estate, role)));
                clauses.extend(
                    lost.cause
                        .iter()
                        .map(|cause| failure_causes::describe_offline_cause(estate, role, cause)),
                );
            }
        }
        HarmKind::CommandFails => {
            let first = effects.failed_commands.first();
            clauses.extend(first.map(|failed| failure_causes::explain_failed_action(estate, failed).0));
        }
        HarmKind::DataLoss => {
            clauses.extend(data_loss::describe_data_losses(estate, world, effects).into_iter().next());
        }
        HarmKind::WrongConfiguration => {
            if let Some((service, (node, effective))) =
                effects.lasting_consequences.wrong_starts.first_key_value()
            {
                clauses.push(describe_wrong_start(estate, *service, *node));
                clauses.push(wording::describe_wrong_configuration(*effective).into());
            }
        }
        HarmKind::NotWorking => clauses.extend(describe_not_working(estate, effects).into_iter().next()),
        HarmKind::ChainBreaks => {
            let first = effects.broken_call_chains().take(1);
            clauses.extend(first.flat_map(|change| broken_chains::describe_with_cause(estate, change)));
        }
        HarmKind::ClientRefused => {
            clauses
                .extend(effects.new_client_refusals.first().map(|reply| describe_lost_access(estate, reply)));
        }
    }
    clauses
}

pub(super) fn describe_wrong_start(estate: &Estate, service: ResourceId, node: NodeId) -> String {
    format!(
        "{} starts on {} with the wrong configuration, yet shows Online",
        format_resource(estate, service),
        format_node(estate, node)
    )
}

/// Names the client only if others may still have access.
pub(super) fn describe_lost_access(estate: &Estate, reply: &ClientAnswer) -> String {
    reply
        .unserved
        .map_or_else(|| describe_reply(estate, reply), |unserved| describe_unserved(estate, unserved))
}

pub(super) fn describe_reply(estate: &Estate, reply: &ClientAnswer) -> String {
    let client = display_host(&estate.clients[reply.client].name);
    let request = match reply.location.as_deref().filter(|_| reply.is_one_of_several) {
        Some(location) => {
            let verb = actions::verb_of(reply.request.action);
            format!("{verb} the packages in {}", describe_folder(reply.request.store, Some(location)))
        }
        None => actions::describe_request(estate, reply.request),
    };
    let result = match reply.verdict {
        RequestVerdict::Allowed => format!("client {client} can {request}"),
        RequestVerdict::Unknown => format!("it is unknown whether client {client} can {request}"),
        refusal => format!("client {client} can't {request} ({})", wording::describe_refusal(refusal)),
    };
    result + &reply.caveat.map_or_default(|caveat| format!("; {}", caveat.clause()))
}
