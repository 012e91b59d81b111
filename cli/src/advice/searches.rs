//! The advice that a search has already simulated to its end.

use std::borrow::Borrow;

use callboard_sim::verdict::recovery::Way;

use super::Proved;
use crate::analysis::recovery::{WaysOut, Workaround};
use crate::plan::file::checkup::{ProblemV1, ProblemsV1, RemedyV1};

impl Proved {
    /// Each step of a way was simulated, and the way states what the judge says of its end.
    pub(crate) fn by_recovery(_: &Way) -> Proved {
        Proved(())
    }

    /// The workarounds were simulated together, so a part of them is not known to work.
    pub(crate) fn by_workaround(
        ways_out: &WaysOut,
        workaround: Workaround,
        shown: &[Workaround],
    ) -> Option<Proved> {
        let proven = &ways_out.proven_workarounds;
        (proven.contains(&workaround) && proven.iter().all(|one| shown.contains(one))).then_some(Proved(()))
    }

    /// The search of `hop` lists a fix only if the logon then gets through, wherever the roles run.
    pub(crate) fn by_hop() -> Proved {
        Proved(())
    }

    /// A problem in words keeps the result of the gate as the kind of its remedy, also in a stored plan.
    pub(crate) fn of_problem(problem: &ProblemV1) -> Option<Proved> {
        (problem.remedy != RemedyV1::Other).then_some(Proved(()))
    }

    /// Returns the proof of the fix plan, if that cures any of some problems.
    pub(crate) fn of_fix_plan(problems: &ProblemsV1<impl Borrow<ProblemV1>>) -> Option<Proved> {
        problems.planned().find_map(|problem| Proved::of_problem(problem.borrow()))
    }
}
