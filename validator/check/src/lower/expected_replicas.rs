//! Converts a scenario's expectations about availability groups to the simulator's model: the keys `replica`,
//! `data-loss` and `estimated-data-loss` of `[expect]`.

use callboard_sim::model::availability_group::{DataLoss, ReplicaRole, SynchronizationState};
use callboard_sim::model::expectation::{DataLossExpectation, ReplicaExpectation};
use callboard_sim::model::ids::{Id, ReplicaId};
use callboard_sim::model::time::{Millis, SimTime};

use super::ModelIds;
use crate::document::scenario::{ExpectDocument, ReplicaExpectDocument};
use crate::document::values::Unit;
use crate::reader::Reader;
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::survey::replicas::{ReplicaFacts, parse_sql_keyword};
use crate::survey::script::parse_sim_time;
use crate::survey::{Survey, same_name};

/// Converts a replica state that a scenario expects to the simulator's model, and appends the time at which
/// it is checked to `moments`.
pub(super) fn lower_replica_expectation(
    written: &Located<ReplicaExpectDocument>,
    survey: &Survey,
    ids: &ModelIds,
    moments: &mut Vec<SimTime>,
    reader: &mut Reader<'_>,
) -> Option<ReplicaExpectation> {
    let document = &written.value;
    let has_state = document.role.0.is_some() || document.synchronization_state.0.is_some();
    let (Some(group), Some(name), true) = (document.object.located(), document.node.located(), has_state)
    else {
        let message = "an expectation of `replica` needs an `object`, a `node`, and a `role` or a `synchronization-state`";
        let help = "for example { object = \"Sales AG\", node = \"N2\", role = \"PRIMARY\" }";
        reader.report_missing(
            &["object", "node", "role", "synchronization-state"],
            "replica",
            written.place,
            message,
            help,
        );
        return None;
    };
    let facts = find_replica(group, name, survey, reader)?;
    let role = parse_sql_keyword(reader, &document.role, ReplicaRole::NAMED);
    let synchronization_state =
        parse_sql_keyword(reader, &document.synchronization_state, SynchronizationState::NAMED);
    let at = parse_sim_time(reader, &document.at);
    moments.extend(at);
    let states = [role.map(ReplicaRole::name), synchronization_state.map(SynchronizationState::name)];
    let states: Vec<&str> = states.into_iter().flatten().collect();
    let when = at.map_or_default(|at| format!(" at {at}"));
    let order = |replica: &ReplicaFacts| (ids.resources[replica.availability_group], replica.document_index);
    Some(ReplicaExpectation {
        replica: ReplicaId::from_index(
            survey.replicas.iter().filter(|replica| order(replica) < order(facts)).count(),
        ),
        role,
        synchronization_state,
        at,
        text: format!("replica: {} of {} is {}{when}", name.value, group.value, states.join(", ")),
    })
}

fn find_replica<'a>(
    group: Located<&String>,
    name: Located<&String>,
    survey: &'a Survey,
    reader: &mut Reader<'_>,
) -> Option<&'a ReplicaFacts> {
    let Some(resource) = survey.find_availability_group(group.value) else {
        let known = survey
            .replicas
            .iter()
            .map(|replica| survey.resources[replica.availability_group].name.value.as_str());
        report_unknown_name(reader, "availability group with replicas", group, known);
        return None;
    };
    let by_name = survey.replicas_of(resource).find(|replica| same_name(&replica.name.value, name.value));
    let found = by_name.or_else(|| survey.replica_on_node(resource, survey.node(name.value)?));
    if found.is_none() {
        report_unknown_name(
            reader,
            "replica",
            name,
            survey.replicas_of(resource).map(|replica| replica.name.value.as_str()),
        );
    }
    found
}

pub(super) fn lower_data_loss_expectation(
    document: &ExpectDocument,
    reader: &mut Reader<'_>,
) -> Option<DataLossExpectation> {
    let possible = DataLoss::Possible { estimate: None };
    let named = [DataLoss::None, possible, DataLoss::Unknown].map(|loss| (loss.name(), loss.name()));
    let estimate: Option<Millis> = document.estimated_data_loss.located().and_then(|written| {
        let time = written.value.time(Unit::Seconds);
        if time.is_none() {
            let message = format!("`{}` is not a duration", written.value);
            reader.report("SYN003", "estimated-data-loss", written.place, message).help("for example \"4s\"");
        }
        time
    });
    let loss = parse_sql_keyword(reader, &document.data_loss, &named).or(estimate.map(|_| possible.name()))?;
    let about = estimate.map_or_default(|time| format!(", about {}", time.human_readable()));
    Some(DataLossExpectation {
        loss_category: loss,
        estimated_loss: estimate,
        text: format!("data loss: {loss}{about}"),
    })
}
