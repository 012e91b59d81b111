//! A saved what-if agrees with `what-if`, and `plan --scenarios` with `run` on the cluster that its script leaves.

use std::collections::BTreeSet;
use std::ops::Range;

use callboard_tests::changes::{TestFolder, clustering_ssis, estate};
use callboard_tests::drawn_changes::drawn_change;
use callboard_tests::served::run_script;
use callboard_tests::{callboard, sql_estates};
use serde_json::Value;

/// Returns the answer of `what-if`; null if it refuses the question.
fn what_if(change: &TestFolder, file: &str, words: &[String], options: &[&str]) -> Value {
    let path = change.path(file);
    let words = Vec::from_iter(words.iter().map(String::as_str));
    let said = callboard(&[&["what-if", &path], &words[..], &["--format", "json"], options].concat());
    serde_json::from_str::<Value>(&said.out).unwrap_or_default()["answer"].take()
}

fn words(line: &str) -> Vec<String> {
    line.split(' ').map(str::to_owned).collect()
}

/// Sets every limit of a saved scenario.
fn with_limit(scenario: &str, millis: u64) -> String {
    let mut scenario: toml::Table = scenario.parse().unwrap();
    let limits = scenario["expect"].get_mut("downtime").and_then(toml::Value::as_array_mut);
    limits.into_iter().flatten().for_each(|one| one["at-most"] = format!("{millis}ms").into());
    scenario.to_string()
}

/// An interrupted role may be saved without a limit only if no limit could pass, because its databases are upgraded.
fn has_open_downtime(change: &TestFolder, scenario: &str, role: &str) -> bool {
    let mut scenario: toml::Table = scenario.parse().unwrap();
    let works = scenario["expect"].get("works").and_then(toml::Value::as_array);
    if !works.is_some_and(|names| names.contains(&role.into())) {
        return false;
    }
    let limit: toml::Table =
        format!("downtime = [{{ object = '{role}', at-most = '24h' }}]").parse().unwrap();
    scenario["expect"].as_table_mut().unwrap().extend(limit);
    change.write("limited.toml", &scenario.to_string());
    let said = change.run("run @limited.toml -v");
    assert!(said.code == 1 && said.out.contains("a database upgrade of unknown length"), "{said:?}");
    true
}

fn assert_limits_are_monotonic(change: &TestFolder, file: &str, answer: &Value) {
    let roles = answer["roles"].as_array().into_iter().flatten();
    let time = |role: &Value| role["offline_ms"].as_u64().unwrap() + role["redo_ms"].as_u64().unwrap_or(0);
    let saved = change.read(file);
    let roles = roles.filter(|role| !has_open_downtime(change, &saved, role["role"].as_str().unwrap()));
    let Some(shown) = roles.map(time).max().filter(|_| saved.contains("at-most")) else { return };
    let passes = [0, shown / 3, shown - 1, shown, 2 * shown, 86_400_000].map(|limit| {
        change.write("limited.toml", &with_limit(&saved, limit));
        change.run("run @limited.toml").code == 0
    });
    assert!(passes.is_sorted() && !passes[2] && passes[5], "{shown} ms: {passes:?}\n{saved}");
}

/// Returns how many answers were a yes, and how many of those are a no on the other estate.
fn assert_saved_what_ifs_agree(change: &TestFolder, questions: &[Vec<String>], name: &str) -> [usize; 2] {
    let files = ["current.toml", "desired.toml"];
    let mut counts = [0; 2];
    for (number, question) in questions.iter().enumerate() {
        let tests = files.map(|file| format!("test-{number}-{file}"));
        let answers = [0, 1]
            .map(|at| what_if(change, files[at], question, &["--save-scenario", &change.path(&tests[at])]));
        for (own, other) in [(0, 1), (1, 0)] {
            let context = format!("{name}, {}: {question:?}", files[own]);
            let Some(verdict) = answers[own]["verdict"].as_str() else {
                assert!(what_if(change, files[own], question, &[]).is_null(), "{context} cannot be saved");
                continue;
            };
            let is_yes = verdict.starts_with("yes");
            let said = change.run(&format!("run @{} --fail-on warning", tests[own]));
            assert_eq!(said.code, u8::from(!is_yes), "{context} is {verdict}\n{}{}", said.out, said.err);
            if !is_yes {
                continue;
            }
            counts[0] += 1;
            assert_limits_are_monotonic(change, &tests[own], &answers[own]);
            // `what-if` refuses a move to the owner node, and the test moves the role back first.
            let said = answers[other]["sentences"].to_string();
            let is_there = said.contains("the primary already") || said.contains("already in that state");
            if matches!(answers[other]["verdict"].as_str(), Some("no" | "unknown")) && !is_there {
                let said = change.run(&format!("run @{} --estate @{}", tests[own], files[other]));
                assert_ne!(said.code, 0, "{context} passes on the other estate\n{}", said.out);
                counts[1] += usize::from(answers[other]["verdict"] == "no");
            }
        }
    }
    counts
}

fn assert_drawn_what_ifs_agree(seeds: Range<u64>) {
    let counts = Vec::from_iter(seeds.map(|seed| {
        let mut pair = sql_estates::pair(seed);
        pair.questions.extend(["patch", "lose N1 then start N1"].map(words));
        let change = TestFolder::between(&pair.current, &pair.desired);
        assert_saved_what_ifs_agree(&change, &pair.questions, &format!("seed {seed}"))
    }));
    let [yes, broken] = [0, 1].map(|at| counts.iter().map(|one| one[at]).sum::<usize>());
    assert!(broken > 0, "the estates are too alike: each of {yes} saved answers is a yes on both");
}

#[test]
fn a_saved_yes_passes_and_fails_where_the_answer_is_no() {
    let change = TestFolder::of(
        "ssis-same-role",
        "",
        "checkpoint = false\nresource = [{ name = 'SSIS', possible-owners = ['N1'] }]",
    );
    let questions = ["lose N1", "patch N1", "lose witness"].map(words);
    assert_eq!(assert_saved_what_ifs_agree(&change, &questions, "K2"), [4, 2]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn saved_what_ifs_agree_on_drawn_estates() {
    assert_drawn_what_ifs_agree(0..10);
}

#[test]
#[ignore = "long: in .ci/full"]
fn saved_what_ifs_agree_on_many_drawn_estates() {
    assert_drawn_what_ifs_agree(10..60);
}

fn paths_that_do_not_pass(change: &TestFolder, estate: &str) -> BTreeSet<String> {
    let said = change.run(&format!("run @tests --estate @{estate} --format json"));
    let result: Value = serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{}", said.err));
    let runs = result["runs"].as_array().unwrap().iter();
    runs.filter(|run| run["verdict"] != "pass").map(|run| run["path"].to_string()).collect()
}

/// Saves tests on both estates of each change, and runs its script against `serve`.
fn assert_plans_agree_with_serve(changes: Vec<(TestFolder, &str)>) {
    let mut script = ". $env:TESTS/trips.ps1\n".to_owned();
    let mut planned = Vec::new();
    for (change, options) in changes {
        for (number, question) in
            ["lose N1", "lose N2", "patch N1", "lose N2 then lose N1"].iter().enumerate()
        {
            for file in ["current.toml", "desired.toml"] {
                change.run(&format!("what-if @{file} {question} --save-scenario @tests/{number}-{file}"));
            }
        }
        let (said, plan) = change.plan(&format!("{options} --scenarios @tests"));
        let reasons = plan["gate"]["reasons"].as_array().unwrap().iter();
        let of_scenarios = reasons.filter(|one| one["kind"].as_str().unwrap().starts_with("scenario"));
        let blocking = BTreeSet::from_iter(of_scenarios.map(|one| one["objects"][0].to_string()));
        assert!(blocking.is_empty() || said.code == 1, "{}", said.out);
        let change = change.handed_over(&format!("{options} --override drawn"));
        let folder = change.0.path().display();
        script += &format!(
            "Open-Folder '{folder}'; Open-Trip on.state; Assert-End (Invoke-Trip -RunSql) 0 '^DONE'\n"
        );
        planned.push((change, blocking, plan["scenarios"].as_array().unwrap().len()));
    }
    run_script(&planned[0].0, &script);
    let mut blocked = 0;
    let mut total = 0;
    for (number, (change, blocking, count)) in planned.iter().enumerate() {
        assert_eq!(change.run("serve @current.toml --state @on.state --export @left").code, 0);
        assert_eq!(*blocking, paths_that_do_not_pass(change, "left"), "change {number}");
        blocked += blocking.len();
        total += count;
    }
    println!("{} plans: {blocked} of {total} scenarios block", planned.len());
    assert!(0 < blocked && blocked < total);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_scenario_blocks_a_plan_exactly_if_it_fails_after_the_script() {
    let pair = estate("replica-pair", &[]);
    assert_plans_agree_with_serve(vec![
        (TestFolder::between(&pair, &pair.replace("AUTOMATIC", "MANUAL")), ""),
        (TestFolder::between(&pair, &pair), "--change patch --update KB5050001"),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn scenarios_block_drawn_plans_exactly_if_they_fail_after_the_script() {
    let pair = estate("replica-pair", &[]);
    let mut changes = vec![
        (clustering_ssis(), ""),
        (TestFolder::between(&pair, &pair), "--change dr-test"),
        (TestFolder::between(&pair.replace("AUTOMATIC", "MANUAL"), &pair), ""),
        (TestFolder::between(&pair.replacen("AUTOMATIC", "MANUAL", 1), &pair), "--change fix"),
        (TestFolder::of("ssis-same-role", "", "cluster.same-subnet-threshold = 60"), ""),
        (TestFolder::of("ssis-same-role", "", "group = [{ name = 'SQLG', owner-node = 'N2' }]"), ""),
    ];
    // A node that joins would have to be a spare one of `serve`.
    let keeps_nodes =
        |one: &TestFolder| one.read("current.toml").contains("N4") == one.read("desired.toml").contains("N4");
    changes.extend((0..24).map(drawn_change).filter(keeps_nodes).map(|one| (one, "")));
    assert_plans_agree_with_serve(changes);
}
