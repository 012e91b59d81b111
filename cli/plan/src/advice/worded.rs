//! The proofs of problems that are already in words. These keep the result of the gate as the kind of their remedy, also
//! in a stored plan.

use std::borrow::Borrow;

use super::Proved;
use crate::file::checkup::{ProblemV1, ProblemsV1, RemedyV1};

pub fn proof_of_problem(problem: &ProblemV1) -> Option<Proved> {
    (problem.remedy != RemedyV1::Other).then(Proved::by_gate)
}

/// Returns the proof of the fix plan, if that cures any of some problems.
pub fn proof_of_fix_plan(problems: &ProblemsV1<impl Borrow<ProblemV1>>) -> Option<Proved> {
    problems.planned().find_map(|problem| proof_of_problem(problem.borrow()))
}
