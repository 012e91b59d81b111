//! Reads what earlier versions wrote into an estate only as text, where today's write a key. The phrases are those of
//! the released versions, and must not follow a rewording.

use callboard_sim::model::unknown::{WarnedState, WarningKind};

/// Returns the state that an import warning without `kind` is about. Versions up to 0.2.3 wrote none.
pub(crate) fn warned_state(text: &str) -> Option<WarnedState> {
    match Vec::from_iter(text.splitn(5, '`'))[..] {
        ["", node, " is down, and was not read"] => Some(WarnedState::of_node(WarningKind::Down, node)),
        ["node ", node, rest] if rest.starts_with(" is Quarantined") => {
            Some(WarnedState::of_node(WarningKind::Quarantined, node))
        }
        ["replica ", server, " of ", group, rest] if rest.starts_with(" is DISCONNECTED") => {
            Some(WarnedState::of_replica(WarningKind::Disconnected, server, group))
        }
        ["on replica ", server, " of ", group, rest] if rest.starts_with(", data movement is suspended") => {
            Some(WarnedState::of_replica(WarningKind::Suspended, server, group))
        }
        _ => None,
    }
}
