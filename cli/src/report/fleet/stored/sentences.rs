//! Finds causes in the reports of versions that stored no `fact`.
//!
//! Such a report has one key for several faults, and several keys for one. Only its sentences tell which faults it knew,
//! so this is the one place that reads them. The phrases here are those of the released versions, and must not follow
//! a rewording.

use std::collections::BTreeMap;

use callboard_diagnosis::checkup::causes::keys::GAP_RULE;
use callboard_diagnosis::checkup::causes::{Cause, Part, Stage};
use callboard_diagnosis::checkup::{Symptom, WrongSetting, is_primary};
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{Scope, meaning_of_flaw};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::verdict::HarmedObject;
use callboard_validator::rules::by_code;
use serde_json::Value as Json;

use crate::json::fleet::ClusterCauseV1;

/// Stands for any words in a phrase.
const ANY: &str = "\u{1}";
/// The kinds of key that only repeat an unfit target of the same problem.
const BESIDE_TAKEOVER: [&str; 4] = ["outage", "CLU028", "CLU043", "CLU064"];

/// Reduces a text to its words in lower case, with a blank on each side of each, since quotes vary with the place.
fn words(text: &str) -> String {
    let text = text.to_lowercase();
    let all = text
        .split(|letter: char| letter.is_whitespace() || "\"`,;()".contains(letter))
        .map(|word| word.trim_end_matches(['.', ':']));
    all.filter(|word| !word.is_empty()).fold(String::from(" "), |line, word| line + word + " ")
}

/// Runs of words that a text has in this order.
struct Phrase(Vec<String>);

impl Phrase {
    fn new(pattern: &str) -> Phrase {
        Phrase(pattern.split(ANY).map(words).collect())
    }

    /// A name can be one of a list.
    fn of_flaw(kind: FlawKind, subject: &str, node: &str) -> Phrase {
        Phrase::new(&(kind.info().problem)(&format!("{ANY}{subject}{ANY}"), &format!("{ANY}{node}{ANY}")))
    }

    fn is_in(&self, text: &str) -> bool {
        self.0.iter().try_fold(text, |rest, run| Some(&rest[rest.find(run)? + run.len() - 1..])).is_some()
    }
}

/// How an older report shows one cause.
#[derive(Default)]
pub(in crate::report::fleet) struct Signs {
    /// The keys of its symptoms and effects.
    pub(in crate::report::fleet) keys: Vec<String>,
    /// Whether the first key is proof enough.
    has_own_key: bool,
    phrases: Vec<Phrase>,
    /// The phrase for a login that the primary lacked, which did not count as broken now.
    of_lockout: Option<Phrase>,
    /// The name of the role that suffers.
    role: String,
}

impl Signs {
    pub(in crate::report::fleet) fn of_key(key: &str) -> Signs {
        Signs { keys: vec![key.to_owned()], has_own_key: true, ..Signs::default() }
    }

    pub(in crate::report::fleet) fn of(estate: &Estate, cause: &Cause<'_>) -> Signs {
        let role = match cause.symptom.victim(estate) {
            Some(HarmedObject::Role(role)) => estate.groups[role].name.clone(),
            _ => String::new(),
        };
        let CauseId { server, item, .. } = &cause.id;
        let mut phrases = Vec::from_iter(patterns(estate, cause, &role).iter().map(|one| Phrase::new(one)));
        if let CauseKind::Flaw(kind) = cause.id.kind {
            let (subject, node) = if meaning_of_flaw(kind).scope == Scope::Server {
                (server, "")
            } else {
                (item, server.as_str())
            };
            let alike = FlawKind::ALL.iter().filter(|one| meaning_of_flaw(**one).counts_as == kind);
            phrases.extend(alike.map(|one| Phrase::of_flaw(*one, subject, node)));
        }
        let is_gap = matches!(cause.part, Part::Gap(_));
        let has_own_key = is_gap || phrases.is_empty();
        phrases.extend(cause.symptom.finding().map(|finding| Phrase::new(&finding.message)));
        if cause.id.kind == CauseKind::Offline {
            phrases.push(Phrase::new(&format!("{} of role {role} is failed", cause.id.object)));
        }
        let host = server.split('\\').next().unwrap_or_default();
        let of_lockout = is_gap.then(|| Phrase::new(&format!("{role} runs on {host}")));
        Signs { keys: cause.keys.clone(), has_own_key, phrases, of_lockout, role }
    }
}

/// Returns the ways in which a cause other than a flaw was worded; none if its key stood for nothing else.
fn patterns(estate: &Estate, cause: &Cause<'_>, role: &str) -> Vec<String> {
    use CauseKind::*;
    let CauseId { kind, object, server, item } = &cause.id;
    let is_on_primary = matches!(cause.symptom, Symptom::Setting(WrongSetting::ManualFailover(id) | WrongSetting::Asynchronous(id)) if is_primary(estate, *id));
    match kind {
        Gap(kind) => {
            let name = format!("{} {item}", kind.info().noun);
            let Part::Gap(gap) = cause.part else { return Vec::new() };
            let state = gap.difference.predicate(*kind);
            vec![
                format!("{name}{ANY}{state} on {server}"),
                format!("{name} {state}{ANY}in the grid of {role} on {server}"),
            ]
        }
        ManualFailover => vec![
            format!("{role}{ANY}replica {server} is set to manual failover"),
            format!("set replica {server} of {role} to automatic failover"),
            format!("{object}{ANY}its primary {server} has the failover mode manual"),
            if is_on_primary {
                format!("{role}{ANY}its primary replica is set to manual failover")
            } else {
                format!("{object}{ANY}no secondary has the failover mode automatic")
            },
            // An asynchronous replica cannot be automatic.
            format!("{role}{ANY}replica {server} is asynchronous"),
            format!("{object}{ANY}no two of its replicas have the failover mode automatic"),
        ],
        Asynchronous => vec![
            format!("{role}{ANY}replica {server} is asynchronous"),
            format!("set replica {server} of {role} to synchronous commit"),
            if is_on_primary {
                format!("{role}{ANY}its primary replica is asynchronous")
            } else {
                format!("asynchronous commit{ANY}in the grid of {role} on {server}")
            },
        ],
        NoPermissions => vec![
            format!("lacks permissions on {server}"),
            format!("lacks permissions on replica {server}"),
            format!(r"on replica {server} because NT AUTHORITY\SYSTEM lacks"),
            format!("lacks permissions there{ANY}in the grid of {role} on {server}"),
        ],
        NoAddress => vec![
            format!("{role}{ANY}no address in the subnet of {server}"),
            format!("role {role} cannot come online on{ANY}{server}{ANY}because"),
        ],
        NotPossibleOwner => vec![
            format!("the possible owners of {object} are limited"),
            format!("{server}{ANY}a possible owner of{ANY}{object}"),
            format!("the possible owners of {object}{ANY}they lack{ANY}{server}"),
            format!("{role}{ANY}set manually and exclude {server}"),
            format!("{object} is not allowed on the node of replica {server}"),
        ],
        NoService => vec![
            format!("{item}{ANY}not installed on{ANY}{server}"),
            format!("{item} on {server} is disabled"),
            format!("{server}{ANY}no service {item}"),
        ],
        RequiredSecondaries => vec![format!("{role}{ANY}each commit needs more synchronized secondaries")],
        NoAutoStart => vec![format!("give {role} the priority medium")],
        PackagesUnserved => vec!["loses access to packages".to_owned()],
        AntiAffinity => vec!["anti-affinity".to_owned()],
        DiskOnly => vec!["only the witness disk votes".to_owned()],
        NoVote => vec![format!("for quorum none for{ANY}{server}"), format!("give {server} a vote")],
        NoWitness => vec!["no witness".to_owned(), "add a file share or cloud witness".to_owned()],
        Rule(code) if cause.symptom.finding().is_some_and(|one| !one.stated_causes.is_empty()) => {
            vec![format!("{item}{ANY}{server}{ANY}{code}")]
        }
        NotSynchronizing if is_unjoined(estate, cause) => {
            vec![format!("replica {server} of {role} has not joined{ANY}{item}")]
        }
        Flaw(_) | Rule(_) | Objection(_) | WitnessOnNode | Unsupported | NodeDown | NodePaused
        | WitnessOffline | ForcedQuorum | Offline | NotSynchronizing | Lag | Redo | LogFull
        | LogNearlyFull | BrokenLink | Outage | Takeover | Configuration | Authentication | Refusal
        | DataLoss | Quorum | Promise => Vec::new(),
    }
}

fn is_unjoined(estate: &Estate, cause: &Cause<'_>) -> bool {
    let (Part::Database(name), Symptom::Defect(defect)) = (cause.part, cause.symptom) else { return false };
    defect.replica().is_some_and(|id| estate.replicas[id].missing_databases.iter().any(|one| one == name))
}

/// Collects what a stored report says about the cluster at a position: its lines, and its full report if it has one.
pub(super) fn texts_of(report: &Json, at: usize) -> Vec<String> {
    fn list(value: &Json) -> impl Iterator<Item = &Json> {
        value.as_array().into_iter().flatten()
    }
    fn text(value: &Json) -> &str {
        value.as_str().unwrap_or_default()
    }
    let row = &report["clusters"][at];
    let mut all = Vec::from_iter(list(&row["lines"]).map(|line| text(&line["text"]).to_owned()));
    let namesakes = Vec::from_iter(
        list(&report["estates"]).filter(|one| one["name"] == row["name"] || one["path"] == row["path"]),
    );
    for estate in namesakes.iter().filter(|one| {
        text(&one["path"]).starts_with(text(&row["path"]))
            || list(&report["clusters"]).filter(|other| other["name"] == row["name"]).count() == 1
    }) {
        for problem in ["broken_now", "mistakes"].into_iter().flat_map(|key| list(&estate["diagnosis"][key]))
        {
            all.extend(["text", "advice"].map(|key| text(&problem[key]).to_owned()));
        }
        for group in list(&estate["findings"]["groups"]).filter(|group| group["severity"] != "note") {
            all.extend(
                list(&group["findings"])
                    .map(|one| format!("{} {}", text(&one["message"]), text(&group["rule"]))),
            );
        }
        let mut targets: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for grid in list(&estate["takeover"]) {
            for (role, node) in list(&grid["roles"])
                .flat_map(|role| list(&grid["nodes"]).map(move |node| (text(role), text(node))))
            {
                targets.entry(role).or_default().push(node);
                let reasons = list(&grid["conditions"]).flat_map(|cell| list(&cell["reasons"]));
                all.extend(reasons.map(|reason| format!("{} in the grid of {role} on {node}", text(reason))));
            }
        }
        // The grid has each replica but the primary.
        for (role, targets) in targets {
            let others = list(&row["nodes"]).map(text).filter(|node| !targets.contains(node));
            all.extend(others.map(|node| format!("{role} runs on {node}")));
        }
    }
    all
}

/// Collects the lines of the stored cluster at a position which say that something was not read.
pub(super) fn doubts_of(report: &Json, at: usize) -> Vec<String> {
    let lines = report["clusters"][at]["lines"].as_array().into_iter().flatten();
    let doubts = lines.filter(|line| line["label"] == "unknown" || line["label"] == "caution");
    doubts.filter_map(|line| line["text"].as_str()).map(words).collect()
}

/// Returns whether a line of [`doubts_of`] names a server.
pub(super) fn names(doubt: &str, server: &str) -> bool {
    Phrase::new(server).is_in(doubt)
}

/// The causes of a stored row that have no `fact`, and its sentences.
pub(in crate::report::fleet) struct UnidentifiedCauses<'a> {
    by_key: BTreeMap<&'a str, &'a ClusterCauseV1>,
    texts: Vec<String>,
}

fn words_of(cause: &ClusterCauseV1) -> String {
    words(&format!("{} {}", cause.problem.as_deref().unwrap_or_default(), cause.text))
}

fn kind_of(key: &str) -> &str {
    key.split('/').next().unwrap_or(key)
}

impl<'a> UnidentifiedCauses<'a> {
    pub(super) fn new(
        open: impl Iterator<Item = &'a ClusterCauseV1>,
        texts: &[String],
    ) -> UnidentifiedCauses<'a> {
        let by_key =
            BTreeMap::from_iter(open.filter(|one| one.id().is_none()).map(|one| (one.key.as_str(), one)));
        let texts =
            by_key.values().copied().map(words_of).chain(texts.iter().map(|text| words(text))).collect();
        UnidentifiedCauses { by_key, texts }
    }

    fn says(&self, phrase: &Phrase) -> bool {
        self.texts.iter().any(|text| phrase.is_in(text))
    }

    pub(in crate::report::fleet) fn find(&self, signs: &Signs) -> Option<&'a ClusterCauseV1> {
        signs.keys.iter().find_map(|key| self.by_key.get(key.as_str())).copied()
    }

    pub(in crate::report::fleet) fn shows(&self, signs: &Signs) -> bool {
        signs.has_own_key && self.by_key.contains_key(signs.keys[0].as_str())
            || signs.phrases.iter().any(|phrase| self.says(phrase))
    }

    /// Returns whether a cause did harm already.
    pub(in crate::report::fleet) fn shows_harm(&self, signs: &Signs) -> bool {
        signs.keys.iter().filter_map(|key| self.by_key.get(key.as_str())).any(|old| old.broken_now)
            || signs.of_lockout.as_ref().is_some_and(|phrase| self.says(phrase))
    }

    /// Returns whether it has a problem with the key or the role of a cause that it does not show.
    pub(in crate::report::fleet) fn may_mask(&self, signs: &Signs) -> bool {
        let role = Phrase::new(&signs.role);
        let mut outages =
            self.by_key.values().filter(|old| ["outage", "offline", "takeover"].contains(&kind_of(&old.key)));
        self.find(signs).is_some() || !signs.role.is_empty() && outages.any(|old| role.is_in(&words_of(old)))
    }

    /// Returns whether it has another key for the same cause.
    pub(in crate::report::fleet) fn is_second_key(&self, cause: &ClusterCauseV1) -> bool {
        BESIDE_TAKEOVER.contains(&kind_of(&cause.key))
            && self
                .by_key
                .values()
                .any(|other| kind_of(&other.key) == "takeover" && other.problem == cause.problem)
    }
}

/// Returns whether the cause of a whole replica can stand for a database. Before 0.2.7, only its sentence named those
/// that were suspended on the primary.
pub(in crate::report::fleet) fn may_be_about(cause: &ClusterCauseV1, database: &str) -> bool {
    let says = |name| {
        Phrase::new(&format!("suspended{ANY}for{ANY}{name}{ANY}on the primary")).is_in(&words(&cause.text))
    };
    says(database) || !says("")
}

/// Returns the stage of a database in a report of 0.2.3, which stored only its sentence.
pub(super) fn stage_of(cause: &ClusterCauseV1) -> Option<Stage> {
    let id = cause.id().filter(|id| id.kind == CauseKind::NotSynchronizing)?;
    let says =
        |state: &str| Phrase::new(&format!("database {} is {state} on", id.item)).is_in(&words(&cause.text));
    [("suspended", Stage::Stopped), ("not joined", Stage::Missing)]
        .into_iter()
        .find(|(state, _)| says(state))
        .map(|(_, stage)| stage)
}

/// Returns as much of the identity of a stored cause as it takes to ask whether its facts were read again.
pub(in crate::report::fleet) fn identify(cause: &ClusterCauseV1) -> Option<CauseId> {
    let (kind, rest) = cause.key.split_once('/').filter(|_| cause.fact.is_none())?;
    if kind == GAP_RULE {
        let (kind, rest) = rest.split_once('/')?;
        let (name, server) = rest.rsplit_once('/')?;
        return Some(CauseId::new(CauseKind::named(kind)?).on(server).about(name));
    }
    let text = words(&cause.text);
    let (object, server) = rest.rsplit_once('/').unwrap_or((rest, ""));
    if let Some(flaw) = FlawKind::ALL.iter().find(|kind| Phrase::of_flaw(**kind, "", "").is_in(&text)) {
        return Some(CauseId::new(CauseKind::Flaw(*flaw)).on(server));
    }
    if ["lacks permissions", r"NT AUTHORITY\SYSTEM lacks"].iter().any(|one| Phrase::new(one).is_in(&text)) {
        return Some(CauseId::new(CauseKind::NoPermissions).on(server));
    }
    let id = CauseId::new(CauseKind::named(kind).or_else(|| Some(CauseKind::Rule(by_code(kind)?.code)))?);
    Some(match id.kind {
        CauseKind::NodeDown | CauseKind::NodePaused => id.on(rest),
        CauseKind::NotSynchronizing | CauseKind::Lag | CauseKind::Redo | CauseKind::Takeover => {
            id.of(object).on(server)
        }
        _ if rest == "cluster" => id,
        _ => id.of(rest),
    })
}
