//! Offers the plan of `--change ssis` for the problems of SSIS that have no smaller fix.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::{Checkup, Problem, Remedy, Symptom};
use callboard_diagnosis::ssis_layout::present_layout;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::change::ssis::repair::correction_of;
use callboard_validator::change::ssis::{self, Request};
use callboard_validator::change::{ClusterDescription, LiveCluster};
use callboard_validator::finding::Severity;
use callboard_validator::rule::Implication;

use super::gate::{Gate, Route};
use callboard_diagnosis::proof::{Proved, SsisPlan};

/// The most groups of users that are tried for `--ssis-group`.
const MAX_GROUPS: usize = 3;

/// The plan would replace a mistyped file, where correcting it keeps its folders. And if the cluster has no SQL Server
/// for a folder, the plan would only drop that.
pub(super) fn is_open_about_ssis(problem: &Problem) -> bool {
    let implies =
        |what| problem.symptoms.iter().filter_map(Symptom::finding).any(|finding| finding.implies(what));
    let is_misconfigured = |one: &Symptom| {
        one.unserved().is_some()
            || matches!(one, Symptom::Defect(Defect::WrongConfiguration(..)))
            || one.finding().is_some_and(|finding| correction_of(finding.code).is_some())
    };
    !matches!(problem.remedy, Remedy::Change(_))
        && (problem.symptoms.iter().any(is_misconfigured) || implies(Implication::ConcernsSsis))
        && !implies(Implication::UnreadableConfiguration)
        && !problem
            .symptoms
            .iter()
            .filter_map(Symptom::finding)
            .any(|one| one.strands_client && one.severity < Severity::Error)
}

/// Tries the plan with the very options that the printed command has, and gives it to each problem that it ends.
pub(super) fn offer(checkup: &mut Checkup, stated: &ClusterDescription, gate: &Gate<'_>) -> Option<()> {
    checkup.problems.iter().find(|one| is_open_about_ssis(one))?;
    let cluster = LiveCluster::new(stated.clone(), ClusterDescription::default()).ok()?;
    let layout = present_layout(cluster.estate())?;
    let groups = stated.client_principals().into_iter().take(MAX_GROUPS).map(Some);
    let (managers, after) = [None].into_iter().chain(groups).find_map(|managers| {
        let request = Request { managers: managers.as_deref(), ..Request::default() };
        let desired = ssis::set_up(&cluster, layout, request).ok()?.desired;
        Some((managers.clone(), gate.examine(&desired, &[], Route::SsisPlan).ok()?))
    })?;

    let left = BTreeSet::from_iter(after.checkup.causes().all.into_iter().map(|cause| cause.id));
    let (kept, ended): (Vec<_>, Vec<_>) =
        checkup.causes().all.into_iter().partition(|cause| left.contains(&cause.id));
    let [kept, ended] =
        [kept, ended].map(|causes| BTreeSet::from_iter(causes.iter().map(|cause| cause.problem)));
    for at in &ended - &kept {
        let problem = &mut checkup.problems[at];
        let plan = SsisPlan::new(Proved::by_gate(), layout, managers.clone());
        problem.ssis_plan = is_open_about_ssis(problem).then_some(plan);
        // A smaller fix that has failed is no longer all that is known.
        if problem.ssis_plan.is_some() && matches!(problem.remedy, Remedy::Refuted(..)) {
            problem.remedy = Remedy::Untried;
        }
    }
    Some(())
}
