//! The answer to "Would we survive?": a few statements, each about the parts that end alike.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::Verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::consequence::consequence;
use super::failures::{Part, PartKind, Replayed, is_lasting, is_power_loss};
use super::survival::{Doubts, Survival};
use crate::answer::{actions, uncertainty};
use crate::text::phrases::{host, list, name, sentence};

/// Of more servers than these, a heading gives only the number.
const MAX_SERVERS_NAMED: usize = 4;

/// One line of the verdict.
#[derive(Serialize, JsonSchema)]
pub(super) struct StatementV1 {
    pub(super) survives: Survival,
    /// The answer with its condition, such as `Yes, if one server fails`.
    pub(super) heading: String,
    /// The consequences, as sentences.
    pub(super) details: Vec<String>,
    /// The first thing that a person does then.
    pub(super) to_do: Option<String>,
    /// The number of a replay that shows it.
    pub(super) replay: Option<usize>,
}

impl StatementV1 {
    pub(super) fn new(survives: Survival, heading: &str, details: Vec<String>) -> StatementV1 {
        StatementV1 { survives, heading: heading.to_owned(), details, to_do: None, replay: None }
    }
}

/// The parts that share a statement, in the order of the page.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    /// Servers, and the sites that end no worse than `unknown`.
    Servers,
    Sites,
    /// Other parts. They are mentioned only if the cluster does not get through by itself.
    Others,
}

pub(super) fn of(estate: &Estate, parts: &[Part<'_>], doubts: &Doubts) -> Vec<StatementV1> {
    let mut groups: BTreeMap<(Scope, Survival, bool), Vec<&Part<'_>>> = BTreeMap::new();
    for part in parts {
        let survives = doubts.survival(part);
        let scope = match part.kind {
            PartKind::Site if survives > Survival::Unknown => Scope::Sites,
            PartKind::Server | PartKind::Site => Scope::Servers,
            _ if is_lasting(&part.hits) || survives > Survival::Unknown => Scope::Others,
            _ => continue,
        };
        // A `no` without lasting damage has a reason that only `what-if` sees, and gets a statement of its own.
        let has_other_reason = survives == Survival::No && !is_lasting(&part.hits);
        groups.entry((scope, survives, has_other_reason)).or_default().push(part);
    }
    // A wrong configuration follows from the failover, whatever has caused that.
    if groups.contains_key(&(Scope::Servers, Survival::Wrong, false)) {
        groups.remove(&(Scope::Others, Survival::Wrong, false));
    }
    let servers = parts.iter().filter(|part| part.kind == PartKind::Server).count();
    groups.into_iter().map(|((_, survives, _), parts)| statement(estate, survives, &parts, servers)).collect()
}

fn statement(estate: &Estate, survives: Survival, parts: &[&Part<'_>], all_servers: usize) -> StatementV1 {
    let answer = match survives {
        Survival::Yes => "Yes",
        Survival::Unknown => "Unknown",
        Survival::Wrong | Survival::No => "No",
    };
    let by_kind: Vec<&[&Part<'_>]> = parts.chunk_by(|a, b| a.kind == b.kind).collect();
    let has_nodes = parts[0].kind.has_nodes();
    let (condition, details) = if has_nodes {
        (loss_of_nodes(parts, all_servers), details(estate, survives, parts))
    } else if by_kind.len() == 1 {
        (condition(estate, parts), details(estate, survives, parts))
    } else {
        let kinds = list(by_kind.iter().map(|parts| plural_noun(parts[0].kind).to_owned()), "or");
        let line = |parts: &&[&Part<'_>]| {
            format!("If {}, {}.", condition(estate, parts), outcome(estate, survives, parts))
        };
        (format!("certain {kinds} fail"), by_kind.iter().map(line).collect())
    };
    StatementV1 {
        survives,
        heading: format!("{answer}, if {condition}"),
        details,
        to_do: parts[0].to_do().filter(|_| survives == Survival::No && has_nodes),
        replay: parts.iter().find_map(|part| part.worst_replay()).map(|one| one.number),
    }
}

fn details(estate: &Estate, survives: Survival, parts: &[&Part<'_>]) -> Vec<String> {
    let replay = parts.iter().find_map(|part| part.worst_replay());
    let is_lasting = parts.iter().any(|part| is_lasting(&part.hits));
    let mut details = Vec::new();
    match (survives, replay) {
        (Survival::Unknown, Some(replay)) => details.extend(open_question(estate, replay)),
        // Only `what-if` sees this harm, such as a client that is refused after the failover.
        (Survival::No, Some(replay)) if !is_lasting => {
            return vec![replay.replay.answer.sentences[0].clone()];
        }
        _ => {}
    }
    details.push(sentence(&outcome(estate, survives, parts)));
    let worst_fault = parts[0].cases[0].fault;
    if is_lasting && parts[0].kind.has_nodes() && !is_power_loss(worst_fault) {
        details.push(format!("That happens if {}.", actions::describe_action(estate, worst_fault)));
    }
    details
}

/// The consequence as a clause, qualified where it is not certain.
fn outcome(estate: &Estate, survives: Survival, parts: &[&Part<'_>]) -> String {
    let qualifier = match (survives, parts.iter().any(|part| is_lasting(&part.hits))) {
        (Survival::No, false) => return "clients lose access or data; the replay says how".to_owned(),
        (Survival::Unknown, true) => "at worst ",
        (Survival::Unknown, false) => "as far as simulated, ",
        _ => "",
    };
    format!("{qualifier}{}", consequence(estate, parts))
}

/// The reason why a verdict is open; `None` for unread facts, which the page lists beside the statements.
fn open_question(estate: &Estate, Replayed { assessment, replay, .. }: &Replayed) -> Option<String> {
    match &assessment.chance {
        _ if assessment.verdict != Verdict::Unknown || assessment.deciding_facts().next().is_some() => None,
        Some(chance) => Some(sentence(&uncertainty::describe_random_choice(estate, chance))),
        None => replay.answer.sentences.first().cloned(),
    }
}

/// The clause after "if" for servers and sites.
fn loss_of_nodes(parts: &[&Part<'_>], all_servers: usize) -> String {
    let names = |kind| parts.iter().filter(move |part| part.kind == kind).map(|part| &part.names[0]);
    let mut servers: Vec<String> = names(PartKind::Server).map(|one| host(one)).collect();
    servers.sort();
    let servers = match servers.len() {
        0 => None,
        count if count == all_servers && count > 1 => Some("any one server".to_owned()),
        count if count > MAX_SERVERS_NAMED => Some(format!("one of {count} servers")),
        _ => Some(format!("server {}", list(servers, "or"))),
    };
    let sites = list(names(PartKind::Site).map(|one| name(one)), "or");
    match servers {
        None => format!("the whole site {sites} fails"),
        Some(servers) if sites.is_empty() => format!("{servers} fails"),
        Some(servers) => format!("{servers} fails, or the whole site {sites}"),
    }
}

/// The clause after "if" for other parts of one kind.
fn condition(estate: &Estate, parts: &[&Part<'_>]) -> String {
    match parts.iter().map(|part| part.names.len()).sum::<usize>() {
        count @ ..=2 if count == parts.len() => {
            list(parts.iter().map(|part| actions::describe_action(estate, part.cases[0].fault)), "or")
        }
        count => format!("one of {count} {} fails", plural_noun(parts[0].kind)),
    }
}

fn plural_noun(kind: PartKind) -> &'static str {
    match kind {
        PartKind::Server => "servers",
        PartKind::Site => "sites",
        PartKind::Network => "networks",
        PartKind::Disk => "disks",
        PartKind::Program => "programs",
        PartKind::Address => "addresses",
    }
}
