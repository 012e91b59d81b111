//! Converts the Windows events and quorum votes that a scenario expects (`event` and `votes` in `[expect]`)
//! to the simulator's model.

use callboard_sim::model::expectation::{EventExpectation, VotesExpectation};
use callboard_sim::model::ids::NodeId;
use callboard_sim::model::time::SimTime;

use super::ModelIds;
use crate::document::scenario::EventDocument;
use crate::reader::Reader;
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::survey::script::parse_sim_time;
use crate::survey::{Survey, same_name};

/// Converts a Windows event that a scenario expects to the simulator's model, and appends the event's
/// earliest and latest time to `moments`.
pub(super) fn lower_event_expectation(
    written: &Located<EventDocument>,
    survey: &Survey,
    ids: &ModelIds,
    moments: &mut Vec<SimTime>,
    reader: &mut Reader<'_>,
) -> Option<EventExpectation> {
    let (Some(&id), Some(name)) = (written.value.id.value(), written.value.node.located()) else {
        reader.report_missing(
            &["id", "node"],
            "event",
            written.place,
            "an expectation of `event` needs an `id` and a `node`",
            "for example { id = 1135, node = \"N1\" }",
        );
        return None;
    };
    let (from, to) = (parse_sim_time(reader, &written.value.from), parse_sim_time(reader, &written.value.to));
    moments.extend(from.into_iter().chain(to));
    let when: String = [("from", from), ("to", to)]
        .iter()
        .filter_map(|(word, at)| Some(format!(" {word} {}", (*at)?)))
        .collect();
    Some(EventExpectation {
        id,
        node: resolve_node(name, survey, ids, reader)?,
        window: from.unwrap_or(SimTime::START)..=to.unwrap_or(SimTime(u64::MAX)),
        text: format!("event: {} logs {id}{when}", name.value),
    })
}

pub(super) fn lower_votes_expectation(
    written: &[Located<String>],
    survey: &Survey,
    ids: &ModelIds,
    reader: &mut Reader<'_>,
) -> Option<VotesExpectation> {
    let is_witness =
        |name: &Located<String>| same_name(&name.value, "witness") && survey.node(&name.value).is_none();
    let nodes = written
        .iter()
        .filter(|name| !is_witness(name))
        .filter_map(|name| resolve_node(name.as_ref(), survey, ids, reader))
        .collect();
    let names: Vec<&str> = written.iter().map(|name| name.value.as_str()).collect();
    (!written.is_empty()).then(|| VotesExpectation {
        nodes,
        witness: written.iter().any(is_witness),
        text: format!("votes: {}", names.join(", ")),
    })
}

fn resolve_node(
    name: Located<&String>,
    survey: &Survey,
    ids: &ModelIds,
    reader: &mut Reader<'_>,
) -> Option<NodeId> {
    let found = survey.node(name.value);
    if found.is_none() {
        report_unknown_name(reader, "node", name, survey.nodes.iter().map(|node| node.name.value.as_str()));
    }
    found.map(|node| ids.nodes[node])
}
