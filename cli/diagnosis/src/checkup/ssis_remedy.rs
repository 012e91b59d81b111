//! The one remedy for all mistakes in the SSIS procedure.
//!
//! These mistakes hide and undo each other: a wrong service name hides what the service would load, and a checkpoint
//! reverts an edit of the registry. So they are corrected together, and judged only by the result.

use std::sync::{Arc, OnceLock};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::verdict::diagnosis::Defect;
use callboard_validator::change::ClusterDescription;
use callboard_validator::change::ssis::repair::{CORRECTIONS, correction_of};
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rule::RuleEffect;

use super::candidates::corrections;
use super::problem::Draft;
use super::{Exam, Fix, Problem, Reach, Remedy, Symptom, apply_fixes};

/// The planned fixes of SSIS. Every problem that they end refers to the same remedy.
pub struct SsisRemedy {
    pub stated: ClusterDescription,
    pub fixes: Vec<Fix>,
    /// The steps of its plan in words, once an answer has needed them; `None` inside if no order works.
    pub steps: OnceLock<Option<Vec<String>>>,
}

impl SsisRemedy {
    /// Returns the cluster with these fixes, and no others.
    pub fn desired(&self, estate: &Estate) -> Option<ClusterDescription> {
        apply_fixes(&self.stated, estate, &self.fixes)
    }
}

/// A cluster in which the steps of the procedure are corrected.
pub(super) struct Corrected {
    pub(super) description: ClusterDescription,
    pub(super) report: Report,
    /// Each correction with the findings that it has cleared.
    pub(super) drafts: Vec<Draft>,
}

/// Makes every correction that needs no decision; `None` if there is none.
pub(super) fn correct_procedure(stated: &ClusterDescription, exam: &Exam) -> Option<Corrected> {
    let estate = &exam.estate;
    let list_due = |findings: &[Finding]| {
        let all = findings.iter().filter(|one| one.severity > Severity::Info);
        let is_due = |one: &&Finding| {
            let mut known = exam.symptoms.iter().filter_map(Symptom::finding);
            one.severity == Severity::Error
                || known.any(|own| own.is_same(one) && own.severity == one.severity)
        };
        Vec::from_iter(all.filter(is_due).cloned().map(Symptom::Finding))
    };
    let mut due = list_due(&exam.findings);
    let mut latest: Option<(ClusterDescription, Report)> = None;
    let mut drafts = Vec::new();

    for (code, _) in CORRECTIONS {
        let of_rule = due.iter().filter(|one| one.finding().is_some_and(|finding| finding.code == code));
        let mut edits = corrections(estate, of_rule);
        edits.retain(|edit| edit.is_routine(estate));
        let current = latest.as_ref().map_or(stated, |(description, _)| description);
        let Some(next) = apply_fixes(current, estate, &edits) else { continue };

        let report = next.report();
        let left = list_due(&report.findings);
        let cleared =
            Vec::from_iter(due.iter().filter(|one| !left.iter().any(|own| own.is_same(one))).cloned());
        if !cleared.is_empty() {
            drafts.push(Draft { symptoms: cleared, edits });
            due = left;
            latest = Some((next, report));
        }
    }
    latest.map(|(description, report)| Corrected { description, report, drafts })
}

/// Gives each further symptom that the corrections have ended to the one that explains it best.
pub(super) fn add_ended_symptoms(drafts: &mut [Draft], before: &Exam, after: &Exam) {
    let estate = &before.estate;
    for symptom in before.symptoms.iter().filter(|one| !after.shows(one)) {
        if drafts.iter().flat_map(|draft| &draft.symptoms).any(|known| known.is_same(symptom)) {
            continue;
        }

        let causes = symptom.causes(estate);
        let fit = |finding: &Finding| {
            let has_same_cause = finding.causes().iter().any(|cause| causes.contains(cause));
            (has_same_cause, finding.effect() != RuleEffect::None)
        };
        let best = drafts
            .iter_mut()
            .rev()
            .max_by_key(|draft| draft.symptoms.iter().filter_map(Symptom::finding).map(fit).max());
        best.expect("a corrected cluster has a correction").symptoms.push(symptom.clone());
    }
}

/// Gives one remedy to all problems that the planned fixes of SSIS end. The first of them stands for the others.
pub(super) fn share(problems: &mut [Problem], estate: &Estate, stated: &ClusterDescription) {
    let (members, others): (Vec<_>, Vec<_>) =
        problems.iter_mut().enumerate().partition(|(_, one)| is_ended_by_fixes_of_ssis(estate, one));
    let Some(&(first, _)) = members.first() else { return };
    let shared_fix = (members.len() > 1).then_some(first);

    let mut fixes = Vec::new();
    for fix in members.iter().flat_map(|(_, one)| one.fixes()) {
        if concerns_ssis(estate, fix) && !fixes.contains(fix) {
            fixes.push(fix.clone());
        }
    }
    let remedy = Arc::new(SsisRemedy { stated: stated.clone(), fixes, steps: OnceLock::new() });

    for (_, problem) in members {
        let victim = problem.lead().victim(estate);
        let is_whole_cure = others.iter().all(|(_, other)| other.lead().victim(estate) != victim);
        if let Remedy::Change(cure) = &mut problem.remedy
            && cure.reach == Reach::Together
            && is_whole_cure
        {
            cure.reach = Reach::Alone;
        }
        problem.shared_fix = shared_fix;
        problem.ssis_remedy = Some(Arc::clone(&remedy));
    }
}

fn is_ended_by_fixes_of_ssis(estate: &Estate, problem: &Problem) -> bool {
    let Remedy::Change(cure) = &problem.remedy else { return false };
    let count = cure.edits.iter().filter(|fix| concerns_ssis(estate, fix)).count();

    // A wrong configuration is listed with all cures of its role, of which only those of SSIS end it.
    count > 0
        && (count == cure.edits.len()
            || matches!(
                problem.lead(),
                Symptom::Defect(Defect::WrongConfiguration(..) | Defect::PackagesUnserved(_))
            ))
}

fn concerns_ssis(estate: &Estate, fix: &Fix) -> bool {
    let is_ssis = |id: &ResourceId| estate.intended_config(*id).is_some();
    if let Fix::Suggestion(suggestion) = fix {
        correction_of(suggestion.code).is_some()
    } else if let Fix::StartType(_, name, _) = fix {
        estate.services.pairs().any(|(id, service)| estate.is_ssis(id) && service.name == *name)
    } else if let Fix::BringOnline(id) = fix {
        // SSIS may have a disk or a name of its own, which starts with it.
        let resource = &estate.resources[*id];
        let is_for_ssis = matches!(&resource.dependents[..], [only] if is_ssis(only));
        is_ssis(id) || is_for_ssis && !resource.is_sql_instance_or_availability_group()
    } else {
        matches!(fix, Fix::SsisEntries(id) | Fix::AllowOwner(id, _) if is_ssis(id))
    }
}
