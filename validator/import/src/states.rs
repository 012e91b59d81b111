//! The states of nodes, networks, roles and resources, as words and as numbers.

use super::record::{ObjectKind, lowercase_alphanumerics};

/// The member names of a Windows enumeration, with their numbers. An estate uses the first name of each
/// number.
pub(super) type EnumNamesAndNumbers = &'static [(&'static str, i64)];

// `State: 2` is Paused for a node, Failed for a role and Online for a resource.
// Quarantined, Running and Stopped are the words of Failover Cluster Manager.
pub(super) const NODE_STATES: EnumNamesAndNumbers =
    &[("Up", 0), ("Down", 1), ("Quarantined", 1), ("Paused", 2), ("Joining", 3)];
pub(super) const ROLE_STATES: EnumNamesAndNumbers = &[
    ("Online", 0),
    ("Offline", 1),
    ("Failed", 2),
    ("PartialOnline", 3),
    ("Pending", 4),
    ("Running", 0),
    ("Stopped", 1),
];
pub(super) const RESOURCE_STATES: EnumNamesAndNumbers = &[
    ("Initializing", 1),
    ("Online", 2),
    ("Offline", 3),
    ("Failed", 4),
    ("Pending", 128),
    ("OnlinePending", 129),
    ("OfflinePending", 130),
];
pub(super) const NETWORK_STATES: EnumNamesAndNumbers =
    &[("Unavailable", 0), ("Down", 1), ("Partitioned", 2), ("Up", 3)];
pub(super) const INTERFACE_STATES: EnumNamesAndNumbers =
    &[("Unavailable", 0), ("Failed", 1), ("Unreachable", 2), ("Up", 3)];

/// Words that Windows shows in place of Down, and that say why the node is down.
const NODE_DOWN_REASONS: [&str; 2] = ["Quarantined", "Isolated"];

/// The name of the imported property that records why a node is down: Quarantined or Isolated.
pub(super) const NODE_DOWN_REASON_PROPERTY: &str = "DownReason";

/// Other spellings and translations of each state, in the form that [`lowercase_alphanumerics`] gives them.
const STATE_TRANSLATIONS: [(&str, &[&str]); 7] = [
    ("online", &["enligne", "enlínea", "オンライン", "联机", "線上", "온라인"]),
    ("offline", &["horsligne", "horsconnexion", "sinconexión", "オフライン", "脱机", "離線", "오프라인"]),
    ("failed", &["fehlgeschlagen", "échec", "失敗", "失败"]),
    ("partialonline", &["partiallyonline", "partiallyrunning", "teilweiseonline", "partiellementenligne"]),
    ("up", &["aktiv", "actif", "activo", "稼働中"]),
    ("down", &["inaktiv", "inactif", "inactivo"]),
    ("paused", &["angehalten", "enpause", "enpausa"]),
];

/// Returns the English word for a state, in lower case. Any other text only loses its case and punctuation.
pub(super) fn normalize_state(text: &str) -> String {
    let word = lowercase_alphanumerics(text);
    STATE_TRANSLATIONS
        .iter()
        .find(|(_, others)| others.contains(&&*word))
        .map_or(word, |(english, _)| (*english).to_owned())
}

/// Returns Quarantined or Isolated if that is the state of a node. Both mean that it is down.
pub(super) fn parse_node_down_reason(state: &str) -> Option<&'static str> {
    NODE_DOWN_REASONS.into_iter().find(|reason| reason.eq_ignore_ascii_case(state))
}

fn is_enum_member(words: EnumNamesAndNumbers, word: &str) -> bool {
    words.iter().any(|(known, _)| known.eq_ignore_ascii_case(word))
}

/// Whether a text names a state that the given kind of cluster object can have.
pub(super) fn is_valid_state_for(kind: ObjectKind, text: &str) -> bool {
    let words = match kind {
        ObjectKind::Node => NODE_STATES,
        ObjectKind::Network => NETWORK_STATES,
        ObjectKind::Interface => INTERFACE_STATES,
        ObjectKind::Group => ROLE_STATES,
        ObjectKind::Resource | ObjectKind::SharedVolume => RESOURCE_STATES,
        _ => return false,
    };
    is_enum_member(words, &normalize_state(text))
}

/// Whether a text is the state of any cluster object. Running and Stopped are not: services and virtual
/// machines have them.
pub(super) fn is_state_name(text: &str) -> bool {
    let word = normalize_state(text);
    word == "partialonline"
        || [NODE_STATES, RESOURCE_STATES, NETWORK_STATES, INTERFACE_STATES]
            .iter()
            .any(|words| is_enum_member(words, &word))
}

/// Whether a line contains the name of a state, such as Online. Table rows do, and headings don't.
pub(super) fn contains_state_name(line: &str) -> bool {
    line.split([' ', '\t', ',', ';', '|']).any(|word| !word.is_empty() && is_state_name(word))
}
