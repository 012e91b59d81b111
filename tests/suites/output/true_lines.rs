//! The lines of an answer are true of its run, and none repeats another.

use callboard_sim::world::choices::Nominal;
use callboard_tests::answers::{labelled, shown_under};
use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::small_clusters::{SmallCluster, what_if};
use serde_json::Value;

const QUESTIONS: [&str; 7] = [
    "node-power-off N1",
    "node-hang N1 lasts=3s",
    "node-hang N1 lasts=30s",
    "reboot N1",
    "fail App",
    "drain N1",
    "drain N2",
];

fn ask(change: &TestFolder, question: &str) -> Value {
    let said = change.run(&format!("what-if @current.toml {question} --format json"));
    said.out.parse::<Value>().unwrap_or_else(|_| panic!("{question}: {}", said.err))["answer"].take()
}

/// Returns how many lines wait for a node, and how many say that something would stay offline.
fn assert_lines_are_true(text: &str, question: &str) -> [usize; 2] {
    let change = TestFolder::between(text, "");
    let answer = ask(&change, question);
    let blocks = answer["parts"]["blocks"].as_array().unwrap().iter();
    let lines = Vec::from_iter(
        blocks
            .filter_map(|block| block["lines"].as_array())
            .flatten()
            .filter_map(|line| line["text"].as_str()),
    );
    let mut counts = [0, 0];
    for line in &lines {
        let context = format!("{line}\nfor {question} of\n{text}");
        assert_eq!(lines.iter().filter(|other| other.contains(line)).count(), 1, "{context}");
        if line.contains("until N1 is back") {
            let (_, outcome) = what_if(text, &[question.to_owned()], &mut Nominal);
            assert_ne!(
                outcome.run.last.working_members().iter().next(),
                outcome.before.working_members().iter().next(),
                "{context}"
            );
            counts[0] += 1;
        }
        let lasting = Some(line).filter(|line| line.starts_with("until ") || line.starts_with("afterwards"));
        let Some((_, failing)) = lasting
            .and_then(|line| line.split_once("would stay offline if ").or(line.split_once("would stop if ")))
        else {
            continue;
        };
        for name in failing
            .split([' ', ','])
            .filter(|word| word.starts_with('N') || ["App", "witness"].contains(word))
        {
            let verdict = ask(&change, &format!("{question} then lose {name}"))["verdict"].take();
            assert!(!verdict.as_str().unwrap().starts_with("yes"), "{name}: {context}");
            counts[1] += 1;
        }
    }
    counts
}

#[test(thorough)]
fn each_risk_is_true_of_its_run() {
    let mut total = [0, 0];
    for nodes in 2..=if cfg!(thorough) { 4 } else { 2 } {
        for witness in ["", "type = 'Cloud Witness'"] {
            for is_dynamic in [false, true] {
                let text = SmallCluster::new("2022", is_dynamic, witness, nodes).estate();
                for [waits, threats] in QUESTIONS.map(|question| assert_lines_are_true(&text, question)) {
                    total = [total[0] + waits, total[1] + threats];
                }
            }
        }
    }
    assert!(total[0] > 0 && total[1] > 0, "{total:?}");
}

#[test(thorough)]
fn a_frozen_instance_is_no_split_brain_and_a_database_may_be_named_like_its_role() {
    let change = TestFolder::between(&estate("ssis-same-role", &[]), &estate("replica-pair", &[]));
    let answer = ask(&change, "node-hang N1 lasts=30s");
    assert!(
        shown_under(&answer, &["outage"]).contains("N1 -> N2")
            && !answer["parts"].to_string().contains("split brain")
    );
    assert!(labelled(&change.run("what-if @current.toml reboot N1").out, &["Risk"]).contains("while N1 is"));
    assert!(change.run("what-if @desired.toml lose Sales").out.contains("database"));
}

#[test]
fn a_frozen_role_without_a_disk_or_a_lease_runs_on_both_sides() {
    let answer = ask(&TestFolder::between(&estate("m3", &[]), ""), "node-hang N1 lasts=60s");
    assert!(shown_under(&answer, &["effect"]).contains("split brain"), "{answer}");
}

#[test]
fn the_outage_of_a_role_that_comes_online_without_its_login_says_so() {
    let login = "server-object = [{ kind = 'login', name = 'app', availability-group = 'Sales AG', missing-on = ['N2'] }]";
    let answer = ask(&TestFolder::between(&estate("replica-pair", &[login]), ""), "lose N1");
    assert!(shown_under(&answer, &["outage"]).contains("then not working"), "{answer}");
}
