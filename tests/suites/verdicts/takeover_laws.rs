//! If the report says that a role would not start or work on a node, nothing that puts it there is approved.

use callboard_tests::cases::thinned;
use callboard_tests::changes::TestFolder;
use callboard_tests::json::items;
use callboard_tests::pages::{as_estate, examples};
use callboard_tests::{Overlay, callboard_on, flaws};
use callboard_validator::rules::RULES;
use serde_json::Value;

/// Returns the number of roles that would fail on another node, and adds each answer that approves anyway.
fn check(title: &str, name: &str, files: &Overlay, wrong: &mut Vec<String>) -> usize {
    let run = |arguments: &[&str]| callboard_on(Overlay(files.0.clone()), arguments).out;
    let Ok(report) = serde_json::from_str::<Value>(&run(&["report", name, "--format", "json"])) else {
        return 0;
    };
    let text = String::from_utf8_lossy(&files.0[name]);
    let has_replicas = text.contains("[[replica]]");
    let has_two_nodes = text.matches("[[node]]").count() == 2;
    let folder = TestFolder::between("", "");
    let mut count = 0;
    for row in items(&report["estates"][0]["takeover"]) {
        let fails = |condition| {
            items(&row["conditions"])
                .iter()
                .any(|one| one["condition"] == condition && one["state"] == "failed")
        };
        if !fails("starts") && !fails("works") {
            continue;
        }
        count += 1;
        let [role, node] = ["roles", "nodes"].map(|key| row[key][0].as_str().unwrap());
        let mut answers = Vec::new();
        // A replica runs already, so it only has to start after a patch.
        if !has_replicas || fails("works") {
            answers.push(run(&[
                "what-if",
                name,
                if has_replicas { "failover" } else { "move" },
                role,
                "to",
                node,
            ]));
        }
        // A patch takes nothing from a service that runs on no node, so its plan is not refused. But the role stays broken.
        let is_down_now = run(&["what-if", name, "witness-loss"]).contains("is already offline");
        if is_down_now {
            let said = run(&["what-if", name, "patch"]);
            assert!(said.starts_with("NO") && said.contains("is still offline"), "{title}: {said}");
        } else if has_two_nodes {
            answers.push(run(&["what-if", name, "patch"]));
            answers.push(run(&["plan", name, "--change", "patch", "-o", &folder.path("plan.json")]));
        }
        let approvals = answers.iter().filter(|said| said.starts_with("YES") || said.starts_with("READY"));
        wrong.extend(approvals.map(|said| format!("{title}: {role} on {node}\n{said}")));
    }
    count
}

#[test(thorough)]
fn no_failing_example_of_a_rule_page_is_approved() {
    let mut wrong = Vec::new();
    let mut count = 0;
    for rule in RULES {
        for example in examples(rule.page).iter().filter(|example| example[0].has("bad")) {
            if let Some((name, files)) = as_estate(example) {
                count += check(rule.name, &name, &files, &mut wrong);
            }
        }
    }
    assert!(count >= 10 && wrong.is_empty(), "of {count}:\n{}", wrong.join("\n"));
}

#[test]
fn no_generated_instance_that_would_not_start_is_approved() {
    let mut wrong = Vec::new();
    for (seed, flaw) in thinned((100..).zip(flaws::of_instances())) {
        let mut files = Overlay::default();
        files.0.insert("drawn.toml".to_owned(), flaws::instance(seed, &flaw.patch).into_bytes());
        assert_eq!(
            check(flaw.words, "drawn.toml", &files, &mut wrong),
            usize::from(flaw.verdict == "no"),
            "{}",
            flaw.patch
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
