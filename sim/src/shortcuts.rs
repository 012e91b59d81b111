//! The switch with which the tests show that a shortcut changes no answer.

use std::sync::LazyLock;

/// Whether work may be skipped that cannot change an answer. `CALLBOARD_NO_SHORTCUTS` turns that off.
pub fn are_shortcuts_allowed() -> bool {
    static IS_ALLOWED: LazyLock<bool> =
        LazyLock::new(|| std::env::var_os("CALLBOARD_NO_SHORTCUTS").is_none());
    *IS_ALLOWED
}
