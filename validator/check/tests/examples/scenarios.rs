//! Each shipped scenario meets its expectations in the library, without the program.

use callboard_check::check::{self, ScenarioLoadResult, is_scenario_text, judge_untolerated_findings};
use callboard_check::finding::Severity;
use callboard_sim::run::RunVerdict;

use crate::Overlay;

fn passes(path: &str) -> bool {
    match check::try_load_scenario(&Overlay::default(), path) {
        (_, ScenarioLoadResult::Ready(scenario)) => scenario.simulate().verdict() == RunVerdict::Pass,
        (report, ScenarioLoadResult::Refused(refusal)) => {
            let judged =
                judge_untolerated_findings(&report, &refusal.expected, &refusal.tolerated, Severity::Error);
            !refusal.wants_run && judged.iter().all(|one| one.held)
        }
        (_, ScenarioLoadResult::Unreadable) => false,
    }
}

#[test]
fn every_shipped_scenario_passes() {
    let mut files = callboard_scenarios::files();
    files.retain(|file| {
        file.path.ends_with(".toml") && str::from_utf8(file.bytes).is_ok_and(is_scenario_text)
    });
    assert!(files.len() > 300, "only {} scenarios", files.len());

    let paths = files.iter().map(|file| format!("scenarios/{}", file.path));
    assert_eq!(Vec::from_iter(paths.filter(|path| !passes(path))), [""; 0]);
}
