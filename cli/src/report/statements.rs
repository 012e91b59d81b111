//! The answer to "Would we survive?": a few statements, each about the parts that end alike.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::Verdict;
use schemars::JsonSchema;
use serde::Serialize;

use super::failures::{Case, Damage, Part, PartKind, Replayed, is_lasting, worst};
use super::roles;
use crate::answer::actions;
use crate::text::phrases::{agree, duration, host, list, name, sentence};

/// Longer advice holds commands, and is shown only with its replay.
const MAX_TO_DO: usize = 160;

/// Whether the cluster gets through every fault of a part, from the best to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Survival {
    /// `yes` or `yes-if` of `what-if`.
    Yes,
    Unknown,
    /// A `no` that the cluster does not show: a service is Online with a wrong configuration.
    Wrong,
    No,
}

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

/// The reasons why the result of a sweep is no evidence for a `yes`.
pub(super) struct Doubts {
    /// Whether unread facts decide, the search is incomplete, or the cluster is down from the start.
    pub(super) is_general: bool,
    /// The roles whose failover may end worse than simulated.
    pub(super) roles: BTreeSet<GroupId>,
}

impl Doubts {
    /// Combines the verdicts of `what-if` for the cases that have a replay with the result of the sweep for all cases.
    pub(super) fn survival(&self, part: &Part<'_>) -> Survival {
        let has_replay = part.cases.iter().any(|case| case.replay.is_some());
        let of_case = |case: &Case<'_>| {
            let no = if worst(&case.hits).0 == Some(Damage::Wrong) { Survival::Wrong } else { Survival::No };
            let hits_doubtful_role = case.hits.keys().any(|role| self.roles.contains(role));
            match (case.replay.as_ref().map(|one| one.assessment.verdict), is_lasting(&case.hits)) {
                (Some(Verdict::No), _) => no,
                _ if self.is_general => Survival::Unknown,
                // A replayed `yes` with lasting damage means that the sweep found a worse moment or outcome.
                (Some(Verdict::Unknown), _) | (Some(_), true) => Survival::Unknown,
                (None, true) if part.cases.iter().any(Case::is_unknown) => Survival::Unknown,
                (None, true) => no,
                (None, false) if hits_doubtful_role && !has_replay => Survival::Unknown,
                (_, false) => Survival::Yes,
            }
        };
        part.cases.iter().map(of_case).max().unwrap_or(Survival::Unknown)
    }
}

impl Case<'_> {
    fn is_unknown(&self) -> bool {
        self.replay.as_ref().is_some_and(|one| one.assessment.verdict == Verdict::Unknown)
    }
}

impl Part<'_> {
    /// The first replay with the worst verdict.
    pub(super) fn worst_replay(&self) -> Option<&Replayed> {
        let replays = self.cases.iter().filter_map(|case| case.replay.as_ref());
        replays.rev().max_by_key(|one| one.assessment.verdict.max(Verdict::YesIf))
    }

    pub(super) fn to_do(&self) -> Option<String> {
        let ends_badly = |one: &&Replayed| one.assessment.effects.is_offline();
        let first = self.worst_replay().filter(ends_badly)?.replay.answer.to_do.first()?;
        (first.len() <= MAX_TO_DO).then(|| first.clone())
    }

    fn is_shown_online(&self, estate: &Estate) -> bool {
        let ends_unresponsive = |one: &Replayed| {
            self.hits.keys().any(|role| one.replay.ends_unresponsive(&estate.groups[*role].name))
        };
        self.worst_replay().is_some_and(ends_unresponsive)
    }
}

/// Words the statements: the servers and sites that the cluster survives, those that it doesn't, then all other parts.
pub(super) fn of(estate: &Estate, parts: &[Part<'_>], doubts: &Doubts) -> Vec<StatementV1> {
    let mut groups: BTreeMap<(PartKind, Survival), Vec<&Part<'_>>> = BTreeMap::new();
    for part in parts {
        let survives = doubts.survival(part);
        let scope = match (part.kind.has_nodes(), survives) {
            (true, Survival::Yes | Survival::Unknown) => PartKind::Server,
            (true, _) => part.kind,
            (false, _) if is_lasting(&part.hits) || survives > Survival::Unknown => PartKind::Network,
            (false, _) => continue,
        };
        groups.entry((scope, survives)).or_default().push(part);
    }
    // Every failover of the role ends with the same wrong configuration, whatever causes it.
    if groups.contains_key(&(PartKind::Server, Survival::Wrong)) {
        groups.remove(&(PartKind::Network, Survival::Wrong));
    }
    let servers = parts.iter().filter(|part| part.kind == PartKind::Server).count();
    groups.into_iter().map(|((_, survives), parts)| statement(estate, survives, &parts, servers)).collect()
}

fn statement(estate: &Estate, survives: Survival, parts: &[&Part<'_>], servers: usize) -> StatementV1 {
    let answer = match survives {
        Survival::Yes => "Yes",
        Survival::Unknown => "Unknown",
        Survival::Wrong | Survival::No => "No",
    };
    let replay = parts.iter().find_map(|part| part.worst_replay());
    let by_kind = || parts.chunk_by(|a, b| a.kind == b.kind);
    let (condition, mut details) = if parts[0].kind.has_nodes() {
        (format!("{} fails", machines(parts, servers)), vec![sentence(&consequence(estate, parts))])
    } else {
        let label = |parts: &[&Part<'_>]| {
            if by_kind().count() > 1 { format!("{}: ", noun(parts[0].kind)) } else { String::new() }
        };
        let details = by_kind().map(|parts| sentence(&(label(parts) + &consequence(estate, parts))));
        (list(by_kind().map(|parts| condition(estate, parts)), "or"), details.collect())
    };
    let sweep_shows_harm = parts.iter().any(|part| is_lasting(&part.hits));
    let first_sentence = |verdict| {
        replay
            .filter(|one| one.assessment.verdict == verdict)
            .map(|one| one.replay.answer.sentences[0].clone())
    };
    match survives {
        Survival::Unknown => {
            details[0].insert_str(0, "As far as simulated: ");
            details.splice(
                ..0,
                first_sentence(Verdict::Unknown).filter(|_| replay.is_some_and(is_open_by_itself)),
            );
        }
        Survival::No if !sweep_shows_harm => details = Vec::from_iter(first_sentence(Verdict::No)),
        _ => {}
    }
    StatementV1 {
        survives,
        heading: format!("{answer}, if {condition}"),
        details,
        to_do: parts[0].to_do().filter(|_| survives == Survival::No && parts[0].kind.has_nodes()),
        replay: replay.map(|one| one.number),
    }
}

/// Whether something else than an unread fact keeps a verdict open. The page lists those facts beside the statements.
fn is_open_by_itself(replayed: &Replayed) -> bool {
    replayed.assessment.deciding_facts().next().is_none()
}

/// Names servers and sites as the subject of "fails".
fn machines(parts: &[&Part<'_>], all_servers: usize) -> String {
    let names = |kind| parts.iter().filter(move |part| part.kind == kind).map(|part| &part.names[0]);
    let mut servers: Vec<String> = names(PartKind::Server).map(|one| host(one)).collect();
    servers.sort();
    let servers = match servers.len() {
        0 => None,
        count if count == all_servers && count > 1 => Some("one server".to_owned()),
        count @ 5.. => Some(format!("one of {count} servers")),
        _ => Some(format!("server {}", list(servers, "or"))),
    };
    let sites: Vec<String> = names(PartKind::Site).map(|one| name(one)).collect();
    let sites = (!sites.is_empty()).then(|| format!("the whole site {}", list(sites, "or")));
    list(servers.into_iter().chain(sites), "or")
}

fn noun(kind: PartKind) -> &'static str {
    match kind {
        PartKind::Server => "server",
        PartKind::Site => "site",
        PartKind::Network => "network",
        PartKind::Disk => "disk",
        PartKind::Program => "program",
        PartKind::Address => "name or address",
    }
}

/// The clause after "if" for parts of one kind.
fn condition(estate: &Estate, parts: &[&Part<'_>]) -> String {
    match parts {
        [one] if one.names.len() == 1 && one.kind != PartKind::Disk => {
            actions::describe_action(estate, one.cases[0].fault)
        }
        _ => format!("a {} fails", noun(parts[0].kind)),
    }
}

/// The worst that the sweep found for some parts, as a clause.
fn consequence(estate: &Estate, parts: &[&Part<'_>]) -> String {
    let damage = parts.iter().filter_map(|part| worst(&part.hits).0).max();
    let longest = duration(parts.iter().map(|part| worst(&part.hits).1).max().unwrap_or_default());
    let Some(damage) = damage else { return "no role is interrupted".to_owned() };
    let (victims, count) = victims(estate, parts, damage);
    let has_database = parts
        .iter()
        .flat_map(|part| part.hits.values())
        .flat_map(|hit| &hit.resources)
        .any(|one| estate.resources[*one].is_database());
    match damage {
        Damage::Outage if has_database => {
            format!("everything runs again within {longest}; databases may need longer to recover")
        }
        Damage::Outage => format!("everything runs again within {longest}"),
        Damage::UntilRetry => format!(
            "{victims} {} offline for up to {longest}, until the cluster tries again",
            agree(count, "stays", "stay")
        ),
        Damage::Wrong => format!(
            "{victims} {} again and {} as Online, but with the wrong configuration",
            agree(count, "starts", "start"),
            agree(count, "is shown", "are shown")
        ),
        Damage::Offline if parts.iter().all(|part| part.is_shown_online(estate)) => {
            format!(
                "{victims} {} not answer until somebody acts, and {} still shown as Online",
                agree(count, "does", "do"),
                agree(count, "is", "are")
            )
        }
        Damage::Offline => format!("{victims} {} offline until somebody acts", agree(count, "stays", "stay")),
    }
}

/// Names the roles or services with some damage, and gives the grammatical number of that phrase.
fn victims(estate: &Estate, parts: &[&Part<'_>], damage: Damage) -> (String, usize) {
    let of_part = |part: &&Part<'_>| -> BTreeSet<(GroupId, String)> {
        let hits = part.hits.iter().filter(|(_, hit)| hit.damage == damage);
        hits.map(|(role, hit)| match Vec::from_iter(&hit.resources)[..] {
            [one] if impact::services(estate, *role).len() > 1 => (*role, name(&estate.resources[*one].name)),
            _ => (*role, name(&estate.groups[*role].name)),
        })
        .collect()
    };
    let each: Vec<_> = parts.iter().map(of_part).filter(|victims| !victims.is_empty()).collect();
    let mut all: BTreeMap<GroupId, &String> = BTreeMap::new();
    let whole_role: BTreeMap<GroupId, String> =
        each.iter().flatten().map(|(role, _)| (*role, name(&estate.groups[*role].name))).collect();
    for (role, victim) in each.iter().flatten() {
        // Different services of one role are named by the role.
        all.entry(*role)
            .and_modify(|known| *known = if *known == victim { victim } else { &whole_role[role] })
            .or_insert(victim);
    }
    let at_once = each.iter().all(|victims| victims.len() == all.len());
    let are_whole = all.iter().all(|(role, victim)| **victim == whole_role[role]);
    match all.len() {
        count @ 3.. if at_once && are_whole && count == roles::listed(estate).len() => {
            (format!("all {count} roles"), count)
        }
        count if at_once => (list(all.into_values().cloned(), "and"), count),
        _ => (list(all.into_values().cloned(), "or"), 1),
    }
}
