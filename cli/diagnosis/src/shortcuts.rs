//! The switch with which the tests show that a shortcut changes no answer.

use callboard_sim::model::scenario::Scenario;

/// Whether work may be skipped that cannot change an answer. The simulator gets this in its model.
pub fn are_allowed() -> bool {
    std::env::var_os("CALLBOARD_NO_SHORTCUTS").is_none()
}

/// Passes the switch to each version of a scenario's estate.
pub fn pass_to(scenario: &mut Scenario) {
    for estate in std::iter::once(&mut scenario.estate).chain(&mut scenario.later) {
        estate.allows_shortcuts = are_allowed();
    }
}
