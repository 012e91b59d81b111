//! The states of nodes, networks, roles and resources, as words and as numbers.

use super::record::{Kind, plain};

/// The words of an enumeration with their numbers. The first word of a number is the one that an estate uses.
pub(super) type Enumeration = &'static [(&'static str, i64)];

// `State: 2` is Paused for a node, Failed for a role and Online for a resource.
// Quarantined, Running and Stopped are the words of Failover Cluster Manager.
pub(super) const NODE: Enumeration =
    &[("Up", 0), ("Down", 1), ("Quarantined", 1), ("Paused", 2), ("Joining", 3)];
pub(super) const ROLE: Enumeration = &[
    ("Online", 0),
    ("Offline", 1),
    ("Failed", 2),
    ("PartialOnline", 3),
    ("Pending", 4),
    ("Running", 0),
    ("Stopped", 1),
];
pub(super) const RESOURCE: Enumeration = &[
    ("Initializing", 1),
    ("Online", 2),
    ("Offline", 3),
    ("Failed", 4),
    ("Pending", 128),
    ("OnlinePending", 129),
    ("OfflinePending", 130),
];
pub(super) const NETWORK: Enumeration = &[("Unavailable", 0), ("Down", 1), ("Partitioned", 2), ("Up", 3)];
pub(super) const INTERFACE: Enumeration = &[("Unavailable", 0), ("Failed", 1), ("Unreachable", 2), ("Up", 3)];

/// Words that Windows shows in place of Down, and that say why the node is down.
const NODE_DOWN_REASONS: [&str; 2] = ["Quarantined", "Isolated"];

/// The fact that keeps such a word.
pub(super) const DOWN_REASON: &str = "DownReason";

/// Other spellings and translations of a state, in the form that [`plain`] gives them.
const SPELLINGS: [(&str, &[&str]); 7] = [
    ("online", &["enligne", "enlínea", "オンライン", "联机", "線上", "온라인"]),
    ("offline", &["horsligne", "horsconnexion", "sinconexión", "オフライン", "脱机", "離線", "오프라인"]),
    ("failed", &["fehlgeschlagen", "échec", "失敗", "失败"]),
    ("partialonline", &["partiallyonline", "partiallyrunning", "teilweiseonline", "partiellementenligne"]),
    ("up", &["aktiv", "actif", "activo", "稼働中"]),
    ("down", &["inaktiv", "inactif", "inactivo"]),
    ("paused", &["angehalten", "enpause", "enpausa"]),
];

/// Returns the English word for a state, in lower case. Any other text only loses its case and punctuation.
pub(super) fn normalize(text: &str) -> String {
    let word = plain(text);
    SPELLINGS
        .iter()
        .find(|(_, others)| others.contains(&&*word))
        .map_or(word, |(english, _)| (*english).to_owned())
}

/// Returns the reason if the state of a node is one that stands for Down.
pub(super) fn down_reason(state: &str) -> Option<&'static str> {
    NODE_DOWN_REASONS.into_iter().find(|reason| reason.eq_ignore_ascii_case(state))
}

fn is_in(words: Enumeration, word: &str) -> bool {
    words.iter().any(|(known, _)| known.eq_ignore_ascii_case(word))
}

/// Whether an object of this kind can be in this state.
pub(super) fn is_state_of(kind: Kind, text: &str) -> bool {
    let words = match kind {
        Kind::Node => NODE,
        Kind::Network => NETWORK,
        Kind::Interface => INTERFACE,
        Kind::Group => ROLE,
        Kind::Resource | Kind::SharedVolume => RESOURCE,
        _ => return false,
    };
    is_in(words, &normalize(text))
}

/// Whether a text is the state of any cluster object. Running and Stopped are not: services and virtual machines have them.
pub(super) fn is_state(text: &str) -> bool {
    let word = normalize(text);
    word == "partialonline" || [NODE, RESOURCE, NETWORK, INTERFACE].iter().any(|words| is_in(words, &word))
}

/// Whether a line contains a state. Rows do, and headings don't.
pub(super) fn has_state(line: &str) -> bool {
    line.split([' ', '\t', ',', ';', '|']).any(|word| !word.is_empty() && is_state(word))
}
