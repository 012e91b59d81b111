//! Finds the problems without a fix that the plan of `--change ssis` would end.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::change::ssis::{self, Layout, Request};
use callboard_validator::change::{ClusterDescription, LiveCluster};
use callboard_validator::rule::Implication;

use super::{Checkup, Problem, Remedy, Symptom};

/// Returns the layout that SSIS has, if it is clustered or runs beside a clustered instance.
pub(crate) fn present_layout(estate: &Estate) -> Option<Layout> {
    let engines = estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. }));
    let roles = Vec::from_iter(engines.map(|engine| engine.group));
    Some(match estate.intended.as_slice() {
        [] if roles.is_empty() => return None,
        [] => Layout::NotClustered,
        [ssis] if roles.contains(&estate.resources[ssis.resource].group) => Layout::SameRole,
        // The core group is no role of its own.
        [ssis] if !roles.is_empty() && estate.groups[estate.resources[ssis.resource].group].core => {
            Layout::SameRole
        }
        [_] => Layout::OwnRole,
        _ => return None,
    })
}

fn is_open_about_ssis(problem: &Problem) -> bool {
    let is_about_ssis = |one: &Symptom| {
        one.unserved().is_some()
            || matches!(one, Symptom::Defect(Defect::WrongConfiguration(..)))
            || one.finding().is_some_and(|finding| finding.implies(Implication::ConcernsSsis))
    };
    !matches!(problem.remedy, Remedy::Change(_)) && problem.symptoms.iter().any(is_about_ssis)
}

fn examine_set_up(stated: &ClusterDescription, stop: &AtomicBool) -> Option<Checkup> {
    let cluster = LiveCluster::new(stated.clone(), ClusterDescription::default()).ok()?;
    let request = Request { may_assume: true, ..Request::default() };
    let report = ssis::set_up(&cluster, present_layout(cluster.estate())?, request).ok()?.desired.report();
    Checkup::unasked(report.estate.as_deref()?, &report.findings, || None, stop)
}

impl Checkup {
    pub(super) fn try_ssis_plan(&mut self, stated: &ClusterDescription, stop: &AtomicBool) {
        if !self.problems.iter().any(is_open_about_ssis) {
            return;
        }
        let Some(after) = examine_set_up(stated, stop) else { return };
        let left = BTreeSet::from_iter(after.causes().all.into_iter().map(|cause| cause.id));
        let (kept, ended): (Vec<_>, Vec<_>) =
            self.causes().all.into_iter().partition(|cause| left.contains(&cause.id));
        let [kept, ended] =
            [kept, ended].map(|causes| BTreeSet::from_iter(causes.iter().map(|cause| cause.problem)));
        for at in &ended - &kept {
            self.problems[at].is_ended_by_ssis_plan = is_open_about_ssis(&self.problems[at]);
        }
    }
}
