//! On a collected cluster with several faults, the report names all, and no order of repairs is ever for the worse.

use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::collector_script;
use callboard_tests::drawn::sample;
use callboard_tests::faults::{Fault, cluster};
use callboard_tests::layouts::Layout;
use callboard_tests::served::run_script;
use callboard_tests::weeks::Week;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;

/// Collects the cluster with each subset of the faults, as the bits of a number, and tries each single repair.
fn check(seed: u64, layout: Layout, count: usize) -> Vec<String> {
    let all = Fault::of(&[layout]);
    let faults = sample(seed, all.iter().filter(|one| one.is_collected).collect(), count);
    let members = |set: usize| (0..count).filter(move |at| set & (1 << at) != 0);
    let files = TestFolder::between("", "");
    files.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let mut script = String::new();
    for set in (0..1 << count).rev() {
        let patches = Vec::from_iter(members(set).map(|at| faults[at].patch.as_str()));
        files.write(&format!("{set}.toml"), &cluster(&faults, &patches));
        script += &format!(
            "Copy-Item {set}.toml current.toml; {}",
            collector_script(&files, &format!("set{set}"), "")
        );
    }
    run_script(&files, &script);
    let mut wrong = Vec::new();
    for set in 1..1 << count {
        let before = format!("set{set}");
        let title = Vec::from_iter(members(set).map(|at| faults[at].name.as_str())).join(" + ");
        let report = files.run(&format!("report @{before} -v -o @page.html")).out;
        Week::first(&files, &before);
        for at in members(set) {
            let name = &faults[at].name;
            let after = format!("set{}", set ^ (1 << at));
            let week = Week::since(&files, &before, &after);
            let diff = files.run(&format!("diff @{before} @{after}")).out;
            if !faults[at].is_named_in(&report) {
                wrong.push(format!("{title}: {name} is not named\n{report}"));
            }
            if !week.texts("new").is_empty() || week.texts("same").len() + 1 != members(set).count() {
                wrong
                    .push(format!("{title}: after the repair of {name}, {}", serde_json::json!(week.causes)));
            }
            if !diff.starts_with("BETTER") {
                wrong.push(format!("{title}: the repair of {name} is\n{diff}"));
            }
        }
    }
    wrong
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_two_collected_faults_can_be_repaired_in_any_order() {
    let wrong = check(0, Layout::Group, 2);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn three_or_four_collected_faults_can_be_repaired_in_any_order() {
    let wrong =
        [check(1, Layout::Group, 4), check(1, Layout::Instance, 4), check(2, Layout::Group, 3)].concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
