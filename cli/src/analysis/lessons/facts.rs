//! The part of a run that a question shows: the setup, the actions and the result.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::record_text;
use callboard_sim::world::World;
use callboard_validator::recorded::Case;

/// A fact of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fact {
    /// When, in milliseconds since the start.
    pub at_ms: u64,
    /// When, for people.
    pub at: String,
    /// The node it happened on; empty where it has none.
    pub node: String,
    /// What.
    pub text: String,
    /// The rules behind it.
    pub rules: Vec<&'static str>,
}

impl Fact {
    pub(super) fn of(estate: &Estate, record: &Record) -> Fact {
        Fact {
            at_ms: record.at.0,
            at: record.at.spoken(),
            node: record.node.map_or(String::new(), |node| estate.cluster.nodes[node].name.clone()),
            text: record_text::sentence(estate, record),
            rules: record.rules().to_vec(),
        }
    }
}

/// What is known before anything is predicted: who is where, and what will be done.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Situation {
    /// Computers with what is on them, or accounts with their rights.
    pub parts: Vec<String>,
    /// What is done to them.
    pub done: Vec<Fact>,
}

/// The stage of a scenario for the client that asks, if one does, with what a run shows to have been done.
pub(super) fn of_scenario(scenario: &Scenario, trace: &[Record], client: Option<&str>) -> Situation {
    let world = World::new(scenario);
    let estate = &scenario.estate;
    let nodes = estate.cluster.nodes.pairs().map(|(id, node)| {
        let groups = estate.groups.ids().filter(|group| world.groups[*group].owner == id);
        let holds: Vec<String> = groups.map(|group| group_text(estate, group)).collect();
        let holds = if holds.is_empty() { "no role".to_owned() } else { holds.join(", ") };
        format!("{}: {holds}", node.name)
    });
    let asking = estate.clients.iter().filter(|seat| client == Some(seat.name.as_str()));
    let clients = asking.map(|client| {
        let connects = client.connects_to.as_ref();
        let name = connects.map_or(String::new(), |name| format!(", connects to {}", name.name));
        format!("{}: client {}, Management Studio for {}{name}", client.computer, client.name, client.user)
    });
    Situation {
        parts: nodes.chain(clients).collect(),
        done: trace.iter().filter_map(|record| deed(estate, record)).collect(),
    }
}

/// What somebody did. Its consequences, which the record tells too, are left out.
fn deed(estate: &Estate, record: &Record) -> Option<Fact> {
    let told = record_text::describe(estate, record);
    let (object, to) = (&told.object, told.to.as_deref().unwrap_or_default());
    let text = match record.what {
        RecordKind::Injected { .. } => record_text::sentence(estate, record),
        RecordKind::RegistryEdited { .. } => format!("registry value set to {to}"),
        RecordKind::CheckpointChanged { added: true, .. } => format!("registry checkpoint added: {object}"),
        RecordKind::CheckpointChanged { added: false, .. } => {
            format!("registry checkpoint removed: {object}")
        }
        RecordKind::PropertySet { .. } => format!("{object}: {to}"),
        _ => return None,
    };
    Some(Fact { text, rules: Vec::new(), ..Fact::of(estate, record) })
}

/// The stage of a delegation case: the accounts that matter, with their rights.
pub(super) fn of_case(case: &Case) -> Situation {
    let hop = &case.hop;
    let listed = |names: &[String], none: &str| match names.is_empty() {
        true => none.to_owned(),
        false => names.join(", "),
    };
    let account = |name: &str| case.directory.account(name);
    let front = account(&hop.front.account).map(|account| {
        format!(
            "{}: the SSIS service account; msDS-AllowedToDelegateTo lists {}",
            account.name,
            listed(&account.allowed_to_delegate_to, "nothing")
        )
    });
    let back = account(&hop.back.account).map(|account| {
        format!(
            "{}: the SQL Server service account, registered as {}; msDS-AllowedToActOnBehalfOfOtherIdentity lists {}",
            account.name,
            listed(&account.spns, "nothing"),
            listed(&account.allowed_to_act, "nothing")
        )
    });
    let user = format!("{}: the user", hop.client.user);
    Situation { parts: std::iter::once(user).chain(front).chain(back).collect(), done: Vec::new() }
}

/// A group with what an operator looks for in it.
fn group_text(estate: &Estate, group: GroupId) -> String {
    let told = estate.groups[group].resources.iter().map(|resource| &estate.resources[*resource]);
    let told = told.filter(|resource| {
        matches!(resource.kind, ResourceKind::SqlServer { .. } | ResourceKind::GenericService { .. })
    });
    let names: Vec<&str> = told.map(|resource| resource.name.as_str()).collect();
    match names.is_empty() {
        true => format!("role {}", estate.groups[group].name),
        false => format!("role {} with {}", estate.groups[group].name, names.join(" and ")),
    }
}

/// Whether the timeline shows a fact: what was done, what a client was told, and every state of what is watched, without
/// the states on the way.
pub(super) fn is_shown(estate: &Estate, record: &Record, watch: &[String]) -> bool {
    match record.what {
        RecordKind::Injected { .. } | RecordKind::ClientAnswered { .. } => true,
        _ => {
            let told = record_text::describe(estate, record);
            let on_the_way = told.to.is_some_and(|to| to.ends_with("Pending"));
            !on_the_way && watch.contains(&told.object)
        }
    }
}
