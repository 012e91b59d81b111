//! The parts of a run that a lesson's question shows: the setup, the actions and the result.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::record_text;
use callboard_sim::world::World;
use callboard_validator::recorded::Case;

use super::narration::{AuthExchange, SQL_SERVER_NAME, narrate_request};

/// One event in the timeline of a lesson's question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TimelineEntry {
    /// The time of the event, in milliseconds since the start of the run.
    pub at_ms: u64,
    /// The time of the event as display text or, in a Kerberos exchange, the name of the step.
    pub at: String,
    /// The name of the node on which the event happened; empty if it has none.
    pub node: String,
    /// The sentence that describes the event.
    pub text: String,
    /// The ids of the documented rules of Windows behavior that explain why the event happened.
    pub rules: Vec<&'static str>,
}

impl TimelineEntry {
    pub(super) fn from_exchange(exchange: &AuthExchange) -> TimelineEntry {
        TimelineEntry {
            at_ms: 0,
            at: format!("hop {}", exchange.hop),
            node: String::new(),
            text: exchange.text.replace('`', ""),
            rules: Vec::new(),
        }
    }

    pub(super) fn from_record(estate: &Estate, record: &Record) -> TimelineEntry {
        // The record of a request has the node that answers, but its sentence is about the client.
        let node = match &record.what {
            RecordKind::ClientAnswered { answer, .. } => estate.clients[answer.client].node.or(record.node),
            _ => record.node,
        };
        TimelineEntry {
            at_ms: record.at.0,
            at: record.at.human_readable(),
            node: node.map_or(String::new(), |node| estate.cluster.nodes[node].name.clone()),
            text: record_text::sentence(estate, record),
            rules: record.rules().to_vec(),
        }
    }
}

/// Describes a record. Where Microsoft's rule for SSIS and Kerberos disagree about a request, it shows both.
pub(super) fn timeline_of(estate: &Estate, record: &Record) -> Vec<TimelineEntry> {
    let entry = TimelineEntry::from_record(estate, record);
    let RecordKind::ClientAnswered { answer, way: Some(path) } = &record.what else { return vec![entry] };
    let rule = match (answer.verdict, path.reaches_package_store()) {
        (RequestVerdict::Allowed, false) => {
            "Microsoft's rule does not block this request, but the logon fails:"
        }
        (RequestVerdict::DeniedDoubleHop, true) => {
            "Microsoft's rule blocks this request, but the logon itself can work:"
        }
        _ => return vec![entry],
    };

    let verdict =
        TimelineEntry { at: "rule".to_owned(), node: String::new(), text: rule.to_owned(), ..entry };
    let exchanges = narrate_request(estate, answer, SQL_SERVER_NAME, path);
    [verdict].into_iter().chain(exchanges.iter().map(TimelineEntry::from_exchange)).collect()
}

/// The setup that a lesson shows before it asks its question: what runs where, and which actions follow.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct QuestionSetup {
    /// The lines that describe a lesson's setup: one per computer with what runs on it, or one per account
    /// with its Kerberos delegation settings.
    pub parts: Vec<String>,
    /// The faults and administrator actions that are applied to the setup.
    pub done: Vec<TimelineEntry>,
}

/// Builds a question's setup from a scenario: the roles on each node, the named client if there is one, and
/// the actions in `trace`.
pub(super) fn setup_from_scenario(
    scenario: &Scenario,
    trace: &[Record],
    client: Option<&str>,
) -> QuestionSetup {
    let world = World::new(scenario);
    let estate = &scenario.estate;
    let nodes = estate.cluster.nodes.pairs().map(|(id, node)| {
        let groups = estate.groups.ids().filter(|group| world.groups[*group].owner == id);
        let roles: Vec<String> = groups.map(|group| describe_role(estate, group)).collect();
        let roles = if roles.is_empty() { "no role".to_owned() } else { roles.join(", ") };
        format!("{}: {roles}", node.name)
    });
    let asking = estate.clients.iter().filter(|candidate| client == Some(candidate.name.as_str()));
    let clients = asking.map(|client| {
        let connects = client.connects_to.as_ref();
        let name = connects.map_or(String::new(), |name| format!(", connects to {}", name.name));
        format!("{}: client {}, Management Studio for {}{name}", client.computer, client.name, client.user)
    });
    QuestionSetup {
        parts: nodes.chain(clients).collect(),
        done: trace.iter().filter_map(|record| action_to_timeline_entry(estate, record)).collect(),
    }
}

/// Describes a fault or administrator action without its consequences; `None` for any other trace record.
fn action_to_timeline_entry(estate: &Estate, record: &Record) -> Option<TimelineEntry> {
    let description = record_text::describe(estate, record);
    let (object, to) = (&description.object, description.to.as_deref().unwrap_or_default());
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
    Some(TimelineEntry { text, rules: Vec::new(), ..TimelineEntry::from_record(estate, record) })
}

/// Builds a question's setup from a delegation case: the user, and both service accounts with their
/// delegation settings.
pub(super) fn setup_from_delegation_case(case: &Case) -> QuestionSetup {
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
    QuestionSetup { parts: std::iter::once(user).chain(front).chain(back).collect(), done: Vec::new() }
}

/// Describes a role by its name and its SQL Server and Generic Service resources.
fn describe_role(estate: &Estate, group: GroupId) -> String {
    let resources = estate.groups[group].resources.iter().map(|resource| &estate.resources[*resource]);
    let resources = resources.filter(|resource| {
        matches!(resource.kind, ResourceKind::SqlServer { .. } | ResourceKind::GenericService { .. })
    });
    let names: Vec<&str> = resources.map(|resource| resource.name.as_str()).collect();
    match names.is_empty() {
        true => format!("role {}", estate.groups[group].name),
        false => format!("role {} with {}", estate.groups[group].name, names.join(" and ")),
    }
}

/// Returns true if a question's timeline shows a trace record: an injected action, a reply to a client, or an
/// event of an object in `watch` other than a pending state.
pub(super) fn is_in_timeline(estate: &Estate, record: &Record, watch: &[String]) -> bool {
    match record.what {
        RecordKind::Injected { .. } | RecordKind::ClientAnswered { .. } => true,
        _ => {
            let description = record_text::describe(estate, record);
            let is_pending = description.to.is_some_and(|to| to.ends_with("Pending"));
            !is_pending && watch.contains(&description.object)
        }
    }
}
