//! The report section that answers "Would we survive?". Each statement covers the components whose failures
//! end alike.

use std::collections::BTreeMap;

use callboard_sim::model::cluster::FaultDomain;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::verdict::Verdict;
use callboard_sim::verdict::survival::{ComponentKind, Survives, has_lasting_damage, is_power_loss};
use callboard_text::phrases::{display_host, join_list, quoted_name, to_sentence};
use schemars::JsonSchema;
use serde::Serialize;

use super::consequence::describe_worst_effect;
use super::survival::{Component, Replay, SurvivesV1, first_recovery_advice};
use crate::answer::phrases::actions;
use crate::answer::simulation::uncertainty;

/// Maximum number of servers that a verdict's heading lists by name. With more, it gives only their count.
const MAX_SERVER_NAMES_IN_HEADING: usize = 4;

/// One statement of the report's verdict on whether the cluster survives a failure.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "StatementV1")]
pub(super) struct VerdictStatementV1 {
    #[serde(with = "SurvivesV1")]
    pub(super) survives: Survives,
    /// The verdict with its condition, such as `Yes, if one server fails`.
    pub(super) heading: String,
    /// The consequences of the failure, as sentences.
    pub(super) details: Vec<String>,
    /// The first thing that a person must do after the failure.
    pub(super) to_do: Option<String>,
    /// The number that identifies a replay (simulated timeline) of the failure in the report.
    pub(super) replay: Option<usize>,
}

impl VerdictStatementV1 {
    pub(super) fn new(survives: Survives, heading: &str, details: Vec<String>) -> VerdictStatementV1 {
        VerdictStatementV1 { survives, heading: heading.to_owned(), details, to_do: None, replay: None }
    }
}

/// The groups of components whose failure gets one common verdict, in the order of the report's page.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum VerdictComponentGroup {
    /// The components that the verdict on losing a server covers: all servers, and each site whose loss the
    /// cluster survives or might survive.
    Servers,
    Sites,
    /// Networks, disks, programs and addresses. The report's verdict mentions their failure only if the
    /// cluster does not recover by itself.
    OtherComponents,
}

pub(super) fn build_survival_verdict(estate: &Estate, parts: &[Component<'_>]) -> Vec<VerdictStatementV1> {
    let mut groups: BTreeMap<(VerdictComponentGroup, Survives, bool), Vec<&Component<'_>>> = BTreeMap::new();
    for part in parts.iter().filter(|part| !part.is_helper(estate)) {
        let survives = part.survives;
        let scope = match part.kind {
            ComponentKind::Site if survives > Survives::Unknown => VerdictComponentGroup::Sites,
            ComponentKind::Server | ComponentKind::Site => VerdictComponentGroup::Servers,
            _ if has_lasting_damage(&part.damage) || survives > Survives::Unknown => {
                VerdictComponentGroup::OtherComponents
            }
            _ => continue,
        };
        // A `no` without lasting damage has a reason that only `what-if` sees, so it gets its own statement.
        let has_other_reason = survives == Survives::No && !has_lasting_damage(&part.damage);
        groups.entry((scope, survives, has_other_reason)).or_default().push(part);
    }
    // A wrong configuration follows from the failover, whatever has caused that.
    if groups.contains_key(&(VerdictComponentGroup::Servers, Survives::Wrong, false)) {
        groups.remove(&(VerdictComponentGroup::OtherComponents, Survives::Wrong, false));
    }
    let servers = parts.iter().filter(|part| part.kind == ComponentKind::Server).count();
    groups
        .into_iter()
        .map(|((_, survives, _), parts)| build_verdict_statement(estate, survives, &parts, servers))
        .collect()
}

fn build_verdict_statement(
    estate: &Estate,
    survives: Survives,
    parts: &[&Component<'_>],
    all_servers: usize,
) -> VerdictStatementV1 {
    let answer = match survives {
        Survives::Yes => "Yes",
        Survives::Unknown => "Unknown",
        Survives::Wrong | Survives::No => "No",
    };
    let by_kind: Vec<&[&Component<'_>]> = parts.chunk_by(|a, b| a.kind == b.kind).collect();
    let has_nodes = parts[0].kind.is_server_or_site();
    let (condition, details) = if has_nodes {
        (describe_node_loss(estate, parts, all_servers), describe_verdict_details(estate, survives, parts))
    } else if by_kind.len() == 1 {
        (describe_component_failure(estate, parts), describe_verdict_details(estate, survives, parts))
    } else {
        let kinds = join_list(by_kind.iter().map(|parts| plural_noun(parts[0].kind).to_owned()), "or");
        let line = |parts: &&[&Component<'_>]| {
            format!(
                "If {}, {}.",
                describe_component_failure(estate, parts),
                describe_failure_outcome(estate, survives, parts)
            )
        };
        (format!("certain {kinds} fail"), by_kind.iter().map(line).collect())
    };
    VerdictStatementV1 {
        survives,
        heading: format!("{answer}, if {condition}"),
        details,
        to_do: first_recovery_advice(parts[0]).filter(|_| survives == Survives::No && has_nodes),
        replay: parts.iter().find_map(|part| part.worst_replay()).map(|replayed| replayed.number),
    }
}

fn describe_verdict_details(estate: &Estate, survives: Survives, parts: &[&Component<'_>]) -> Vec<String> {
    let replay = parts.iter().find_map(|part| part.worst_replay());
    let is_lasting = parts.iter().any(|part| has_lasting_damage(&part.damage));
    let mut details = Vec::new();
    match (survives, replay) {
        (Survives::Unknown, Some(replay)) => details.extend(explain_unknown_verdict(estate, replay)),
        // Only `what-if` sees this harm, such as a client that is refused after the failover.
        (Survives::No, Some(replay)) if !is_lasting => {
            return Vec::from_iter(replay.kept.worst_result.clone());
        }
        _ => {}
    }
    details.push(to_sentence(&describe_failure_outcome(estate, survives, parts)));
    let worst_fault = parts[0].cases[0].fault;
    if is_lasting && parts[0].kind.is_server_or_site() && !is_power_loss(worst_fault) {
        details.push(format!("That happens if {}.", actions::describe_action(estate, worst_fault)));
    }
    details
}

/// Describes the consequence of the components' failures as a clause, with a qualifier if it is not certain.
pub(super) fn describe_failure_outcome(
    estate: &Estate,
    survives: Survives,
    parts: &[&Component<'_>],
) -> String {
    let qualifier = match (survives, parts.iter().any(|part| has_lasting_damage(&part.damage))) {
        (Survives::No, false) => return "clients lose access or data; the replay says how".to_owned(),
        (Survives::Unknown, true) => "at worst ",
        (Survives::Unknown, false) => "as far as simulated, ",
        _ => "",
    };
    format!("{qualifier}{}", describe_worst_effect(estate, parts))
}

/// Explains why the `what-if` verdict on a fault is unknown. Returns `None` if it is known, or if missing
/// facts are the reason, which the page lists separately.
fn explain_unknown_verdict(
    estate: &Estate,
    Replay { assessment, kept: replay, .. }: &Replay,
) -> Option<String> {
    match &assessment.deciding_random_choice {
        _ if assessment.verdict != Verdict::Unknown
            || assessment.decisive_unknown_settings().next().is_some() =>
        {
            None
        }
        Some(chance) => Some(to_sentence(&uncertainty::describe_random_choice(estate, chance))),
        None => replay.worst_result.clone(),
    }
}

/// Describes the failure of servers or sites as a clause that can follow "if".
fn describe_node_loss(estate: &Estate, parts: &[&Component<'_>], all_servers: usize) -> String {
    let names = |kind| parts.iter().filter(move |part| part.kind == kind).map(|part| &part.names[0]);
    let mut servers: Vec<String> = names(ComponentKind::Server).map(|one| display_host(one)).collect();
    servers.sort();
    let servers = match servers.len() {
        0 => None,
        count if count == all_servers && count > 1 => Some("any one server".to_owned()),
        count if count > MAX_SERVER_NAMES_IN_HEADING => Some(format!("one of {count} servers")),
        _ => Some(format!("server {}", join_list(servers, "or"))),
    };
    let sites = join_list(names(ComponentKind::Site).map(|one| quoted_name(one)), "or");
    let noun = site_noun(estate);
    match servers {
        None => format!("the whole {noun} {sites} fails"),
        Some(servers) if sites.is_empty() => format!("{servers} fails"),
        Some(servers) => format!("{servers} fails, or the whole {noun} {sites}"),
    }
}

/// Returns the word for the sites of a cluster, which are all stated or all subnets.
pub(super) fn site_noun(estate: &Estate) -> &'static str {
    estate.cluster.sites.iter().next().map_or("site", FaultDomain::noun)
}

/// Describes the failure of components of one kind as a clause that can follow "if".
pub(super) fn describe_component_failure(estate: &Estate, parts: &[&Component<'_>]) -> String {
    if parts[0].kind != ComponentKind::Network {
        return describe_alike(estate, parts, |count| {
            format!("one of {count} {} fails", plural_noun(parts[0].kind))
        });
    }
    // The adapters of a node, the witness and DNS are in the table of networks, but are none.
    let (mut networks, mut adapters, mut others) = (Vec::new(), Vec::new(), Vec::new());
    for part in parts {
        match part.cases[0].fault.target().0 {
            Object::Network(_) => networks.push(*part),
            Object::Node(_) => adapters.push(*part),
            _ => others.push(actions::describe_action(estate, part.cases[0].fault)),
        }
    }
    let clauses = [
        describe_alike(estate, &networks, |count| format!("one of {count} networks fails")),
        describe_alike(estate, &adapters, |count| format!("one of {count} servers loses its network")),
    ];
    Vec::from_iter(clauses.into_iter().filter(|clause| !clause.is_empty()).chain(others)).join(", or ")
}

/// Names the faults of one or two components, and counts more.
fn describe_alike(estate: &Estate, parts: &[&Component<'_>], counted: impl Fn(usize) -> String) -> String {
    match parts.iter().map(|part| part.names.len()).sum::<usize>() {
        count @ ..=2 if count == parts.len() => {
            join_list(parts.iter().map(|part| actions::describe_action(estate, part.cases[0].fault)), "or")
        }
        count => counted(count),
    }
}

fn plural_noun(kind: ComponentKind) -> &'static str {
    match kind {
        ComponentKind::Server => "servers",
        ComponentKind::Site => "sites",
        ComponentKind::Network => "networks",
        ComponentKind::Disk => "disks",
        ComponentKind::Program => "services",
        ComponentKind::Address => "addresses",
    }
}
