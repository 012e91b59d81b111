//! `state/1`: the JSON output of `explain state`.

use callboard_sim::due;
use callboard_sim::judge::state_text;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::record::{Object, Record};
use callboard_sim::run::Run;
use callboard_sim::{record_text, why};
use schemars::JsonSchema;
use serde::Serialize;

use super::due::PendingEventV1;
use super::graded::{GradedRuleV1, grade_rules};
use super::runs::{RecordV1, trace_record_to_json};

/// The states of all nodes, roles and resources that have the requested name, and the reasons for them.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct StatesV1 {
    /// The format identifier, always `state/1`.
    pub schema: &'static str,
    /// The simulated time at which the states are explained.
    pub at_ms: u64,
    /// One entry for each node, role or resource that has the requested name.
    pub states: Vec<StateV1>,
}

/// The state of one node, role or resource, with the reasons for it.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct StateV1 {
    /// The kind of object: `node`, `group` (a role) or `resource`.
    pub kind: &'static str,
    /// The name of the node, role or resource.
    pub name: String,
    /// The object's state as text; for a role or resource, with its owner node.
    pub state: String,
    /// The reasons why the object stays in this state; empty if the state is the normal one.
    pub because: Vec<StateReasonV1>,
    /// The pending events that concern the object, soonest first.
    pub due: Vec<PendingEventV1>,
    /// The most recent events that concern the object, oldest first.
    pub facts: Vec<RecordV1>,
}

/// One reason why a node, role or resource stays in its state.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "BecauseV1")]
pub(crate) struct StateReasonV1 {
    /// The reason for the object's state, in words.
    pub text: String,
    /// The rules of cluster behavior that the reason is based on.
    pub rules: Vec<GradedRuleV1>,
}

/// The maximum number of recent events that are shown for one object.
const MAX_EVENTS_SHOWN: usize = 8;

impl StatesV1 {
    /// Explains the states of these nodes, roles and resources at the end of a run.
    pub(crate) fn of(estate: &Estate, run: &Run, subjects: &[Subject], at_ms: u64) -> Self {
        let states = subjects.iter().map(|subject| explain_state(estate, run, *subject)).collect();
        StatesV1 { schema: "state/1", at_ms, states }
    }
}

fn explain_state(estate: &Estate, run: &Run, subject: Subject) -> StateV1 {
    let (kind, object) = match subject {
        Subject::Node(node) => ("node", Object::Node(node)),
        Subject::Group(group) => ("group", Object::Group(group)),
        Subject::Resource(resource) => ("resource", Object::Resource(resource)),
    };
    let related = related_objects(estate, subject);
    let facts = recent_records(estate, run, subject);
    let because = why::reasons_for_state(estate, &run.last, subject).into_iter();
    let due = due::all(estate, &run.last).into_iter().filter(|due| related.contains(&due.object));
    StateV1 {
        kind,
        name: record_text::object_name(estate, object),
        state: state_text(estate, &run.last, subject),
        because: because.map(|one| StateReasonV1 { text: one.text, rules: grade_rules(one.rules) }).collect(),
        due: due.map(|due| PendingEventV1::of(estate, &due)).collect(),
        facts: facts.iter().map(|fact| trace_record_to_json(estate, fact)).collect(),
    }
}

/// Returns the latest records of a run that concern a node, role or resource, oldest first.
pub(crate) fn recent_records<'a>(estate: &Estate, run: &'a Run, subject: Subject) -> Vec<&'a Record> {
    let related = related_objects(estate, subject);
    let is_related = |record: &&Record| related.contains(&record_text::describe(estate, record).about);
    let mut records = Vec::from_iter(run.trace.iter().filter(is_related));
    records.split_off(records.len().saturating_sub(MAX_EVENTS_SHOWN))
}

/// Returns the objects whose events matter to a node, role or resource: itself, a resource's role and
/// services, and a role's resources.
fn related_objects(estate: &Estate, subject: Subject) -> Vec<Object> {
    match subject {
        Subject::Node(node) => vec![Object::Node(node)],
        Subject::Group(group) => {
            let resources = estate.groups[group].resources.iter().map(|resource| Object::Resource(*resource));
            resources.chain([Object::Group(group)]).collect()
        }
        Subject::Resource(resource) => {
            let nodes = estate.cluster.nodes.ids();
            let services = nodes.filter_map(|node| estate.service_of(resource, node)).map(Object::Service);
            let own = [Object::Resource(resource), Object::Group(estate.resources[resource].group)];
            services.chain(own).collect()
        }
    }
}
