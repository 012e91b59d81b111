//! The results of the gate for advice. They lie below it, so that a problem can hold them.

use callboard_sim::verdict::recovery::Way;
use callboard_validator::change::ssis::Layout;
use callboard_validator::finding::{Finding, Severity};

use crate::recovery::{WaysOut, Workaround};

/// The evidence that advice was simulated, and does what it says. Only the gate and the searches can make one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Proved(());

impl Proved {
    /// The gate has applied the advice to a copy. `clippy.toml` forbids this call everywhere else.
    pub fn by_gate() -> Proved {
        Proved(())
    }

    /// Each step of a way was simulated, and the way states what the judge says of its end.
    pub fn by_recovery(_: &Way) -> Proved {
        Proved(())
    }

    /// The workarounds were simulated together, so a part of them is not known to work.
    pub fn by_workaround(ways_out: &WaysOut, workaround: Workaround, shown: &[Workaround]) -> Option<Proved> {
        let proven = &ways_out.proven_workarounds;
        (proven.contains(&workaround) && proven.iter().all(|one| shown.contains(one))).then_some(Proved(()))
    }

    /// The search of `hop` lists a fix only if the logon then gets through, wherever the roles run.
    pub fn by_hop() -> Proved {
        Proved(())
    }
}

/// The reason why a fix that was tried must not be advised.
#[derive(Debug, Clone)]
pub enum Refutation {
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
    pub fn new_harm(before: &[Finding], after: &[Finding]) -> Refutation {
        let new = after
            .iter()
            .filter(|one| one.severity > Severity::Info && before.iter().all(|old| !old.is_same(one)));
        Refutation::NewHarm(new.rev().max_by_key(|one| one.severity).cloned().map(Box::new))
    }
}

/// The options with which `plan --change ssis` ends a problem.
#[derive(Debug, Clone)]
pub struct SsisPlan {
    layout: Layout,
    managers: Option<String>,
}

impl SsisPlan {
    pub fn new(_: Proved, layout: Layout, managers: Option<String>) -> SsisPlan {
        SsisPlan { layout, managers }
    }

    pub fn layout(&self) -> Layout {
        self.layout
    }

    /// Returns the group of users that may manage the packages, if the plan needs one.
    pub fn managers(&self) -> Option<&str> {
        self.managers.as_deref()
    }
}
