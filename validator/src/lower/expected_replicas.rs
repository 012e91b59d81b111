//! Lowers the keys `replica`, `data-loss` and `estimated-data-loss` of `[expect]`.

use callboard_sim::model::availability_group::{DataLoss, ReplicaRole, SynchronizationState};
use callboard_sim::model::expectation::{DataLossExpectation, ReplicaExpectation};
use callboard_sim::model::ids::{Id, ReplicaId};
use callboard_sim::model::time::{Millis, SimTime};

use super::Ids;
use crate::document::scenario::{ExpectDocument, ReplicaExpectDocument};
use crate::document::values::Unit;
use crate::reader::Reader;
use crate::reader::names::unknown_name;
use crate::source::Located;
use crate::survey::replicas::{ReplicaFacts, keyword};
use crate::survey::script::moment;
use crate::survey::{Survey, same_name};

/// Lowers an expected replica state, and adds its time to `moments`.
pub(super) fn replica(
    written: &Located<ReplicaExpectDocument>,
    survey: &Survey,
    ids: &Ids,
    moments: &mut Vec<SimTime>,
    reader: &mut Reader<'_>,
) -> Option<ReplicaExpectation> {
    let document = &written.value;
    let has_state = document.role.0.is_some() || document.synchronization_state.0.is_some();
    let (Some(group), Some(name), true) = (document.object.located(), document.node.located(), has_state)
    else {
        let message = "an expectation of `replica` needs an `object`, a `node`, and a `role` or a `synchronization-state`";
        let help = "for example { object = \"Sales AG\", node = \"N2\", role = \"PRIMARY\" }";
        reader.report("SYN005", "replica", written.place, message).help(help);
        return None;
    };
    let facts = find_replica(group, name, survey, reader)?;
    let role = keyword(reader, &document.role, ReplicaRole::NAMED);
    let synchronization_state = keyword(reader, &document.synchronization_state, SynchronizationState::NAMED);
    let at = moment(reader, &document.at);
    moments.extend(at);
    let states = [role.map(ReplicaRole::name), synchronization_state.map(SynchronizationState::name)];
    let states: Vec<&str> = states.into_iter().flatten().collect();
    let when = at.map(|at| format!(" at {at}")).unwrap_or_default();
    let order = |one: &ReplicaFacts| (ids.resources[one.availability_group], one.position);
    Some(ReplicaExpectation {
        replica: ReplicaId::from_index(
            survey.replicas.iter().filter(|one| order(one) < order(facts)).count(),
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
    let Some(resource) = survey.availability_group_named(group.value) else {
        let known =
            survey.replicas.iter().map(|one| survey.resources[one.availability_group].name.value.as_str());
        unknown_name(reader, "availability group with replicas", group, known);
        return None;
    };
    let by_name = survey.replicas_of(resource).find(|one| same_name(&one.name.value, name.value));
    let found = by_name.or_else(|| survey.replica_on(resource, survey.node(name.value)?));
    if found.is_none() {
        unknown_name(
            reader,
            "replica",
            name,
            survey.replicas_of(resource).map(|one| one.name.value.as_str()),
        );
    }
    found
}

pub(super) fn data_loss(document: &ExpectDocument, reader: &mut Reader<'_>) -> Option<DataLossExpectation> {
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
    let loss = keyword(reader, &document.data_loss, &named).or(estimate.map(|_| possible.name()))?;
    let about = estimate.map(|time| format!(", about {}", time.spoken())).unwrap_or_default();
    Some(DataLossExpectation { loss, estimate, text: format!("data loss: {loss}{about}") })
}
