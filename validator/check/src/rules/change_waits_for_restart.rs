//! SSIS025: SSIS should be restarted right after its configuration changes.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::paths::canonical;
use crate::survey::script::{ResourceStateTracker, Script, Step, TimedScriptStep};
use crate::survey::{Survey, keys};

pub(super) static RULE: Rule = rule! {
    code: "SSIS025",
    name: "change-waits-for-restart",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SSIS should be restarted right after its configuration changes",
    grade: Grade::Documented,
    sources: &["tension:T14", "ssis:S-15"],
    page: include_str!("change_waits_for_restart.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/configuration-file/s26-edited-not-restarted.toml"),
    checks: &[Check::Steps(check_restart_after_change)],
    effect: None,
};

fn check_restart_after_change(survey: &Survey, script: &Script, findings: &mut Findings<'_>) {
    for ssis in survey.ssis_resources() {
        let name = &survey.resources[ssis].name.value;
        let mut tracker = ResourceStateTracker::new(survey, ssis);
        for (position, line) in script.lines.iter().enumerate() {
            tracker.apply_step(survey, &line.step);
            let Some(what) = edited_file_or_key(survey, ssis, tracker.owner_node, &line.step) else {
                continue;
            };
            if tracker.is_online && !is_restarted_later(survey, ssis, &script.lines[position + 1..]) {
                let message = format!(
                    "`{what}` changes while `{name}` runs, and takes effect only at the next restart or failover"
                );
                findings
                    .report(name, line.place, message)
                    .help("restart the resource right after the change");
            }
        }
    }
}

/// Returns the file path or registry key that a script step edits, if the edit changes the configuration of
/// this SSIS resource.
fn edited_file_or_key(survey: &Survey, ssis: usize, owner: Option<usize>, step: &Step) -> Option<String> {
    match step {
        Step::FileEdit { path, .. } => {
            let edited = canonical(path);
            let used = survey.configured_paths(ssis).iter().any(|(_, path)| canonical(path) == edited);
            used.then(|| path.clone())
        }
        Step::RegistryEdit { node, key, value_name, .. } if owner.is_none_or(|owner| owner == *node) => {
            keys::is_configuration_path_value(survey.intended_version(ssis)?, key, value_name)
                .then(|| key.clone())
        }
        _ => None,
    }
}

/// Returns whether a later step restarts, stops or moves the SSIS resource on purpose. Faults do not count,
/// because the warning is that a fault would activate the change.
fn is_restarted_later(survey: &Survey, ssis: usize, after: &[TimedScriptStep]) -> bool {
    let group = survey.resources[ssis].group;
    after.iter().any(|line| match line.step {
        Step::Restart(resource) | Step::OfflineResource(resource) => {
            resource == ssis || survey.requires(ssis, resource)
        }
        Step::OfflineGroup(of) | Step::Move { group: of, .. } => Some(of) == group,
        _ => false,
    })
}
