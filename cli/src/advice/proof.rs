//! The results of the gate. They lie below `analysis`, so that a problem can hold them.

use callboard_validator::change::ssis::Layout;
use callboard_validator::finding::{Finding, Severity};

/// The evidence that advice was simulated, and does what it says. Only `advice` can make one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Proved(pub(super) ());

/// The reason why a fix that was tried must not be advised.
#[derive(Debug, Clone)]
pub(crate) enum Refutation {
    CauseRemains,
    /// Something new is wrong, which this finding may report.
    NewHarm(Option<Box<Finding>>),
    /// The planner refuses it, and this sentence says why.
    Blocked(String),
    NotWorking {
        role: String,
        node: String,
    },
}

impl Refutation {
    /// Names the gravest finding that a change has brought.
    pub(crate) fn new_harm(before: &[Finding], after: &[Finding]) -> Refutation {
        let new = after
            .iter()
            .filter(|one| one.severity > Severity::Info && before.iter().all(|old| !old.is_same(one)));
        Refutation::NewHarm(new.rev().max_by_key(|one| one.severity).cloned().map(Box::new))
    }
}

/// The options with which `plan --change ssis` ends a problem. Only `advice` can make them.
#[derive(Debug, Clone)]
pub(crate) struct SsisPlan {
    pub(super) layout: Layout,
    pub(super) managers: Option<String>,
}

impl SsisPlan {
    pub(crate) fn layout(&self) -> Layout {
        self.layout
    }

    /// Returns the group of users that may manage the packages, if the plan needs one.
    pub(crate) fn managers(&self) -> Option<&str> {
        self.managers.as_deref()
    }
}
