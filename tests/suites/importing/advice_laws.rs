//! Every command that advises on a fault of the catalogue names the fix of its row, once. The commands of a recovery
//! work, and a fix plan makes no decision.

use std::collections::BTreeSet;

use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::collector_script;
use callboard_tests::faults::{Fault, cluster, has_words};
use callboard_tests::fresh;
use callboard_tests::layouts::Layout;
use callboard_tests::served::run_script;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use serde::Deserialize;
use serde_json::{Value as Json, json};

fn with_fault(fault: &Fault) -> TestFolder {
    TestFolder::between(&cluster(&[fault], &[&fault.patch]), "")
}

/// Runs a script on each cluster, all in one PowerShell.
fn on_each(clusters: &[TestFolder], script: impl Fn(&TestFolder) -> String) {
    let scripts =
        clusters.iter().map(|one| format!("Open-Folder '{}'\n{}\n", one.0.path().display(), script(one)));
    run_script(&clusters[0], &String::from_iter(scripts));
}

fn export_each(clusters: &[TestFolder]) {
    on_each(clusters, |one| {
        one.write("collect.ps1", EXPORT_SCRIPT_TEXT);
        collector_script(one, "export", "")
    });
}

fn labelled<'a>(answer: &'a str, labels: &'a [&str]) -> impl Iterator<Item = &'a str> {
    let mut label_line = "";
    answer.lines().filter(move |line| {
        if !line.starts_with(' ') {
            label_line = line;
        }
        labels.iter().any(|label| label_line.starts_with(label))
    })
}

/// Returns each answer whose advice does not fit the row of a fault.
fn check_advice(files: &TestFolder, input: &str, fault: &Fault) -> Vec<String> {
    let role = fault.layout.role();
    let mut calls = vec![
        format!("report @{input} -o @page.html"),
        format!("validate @{input}"),
        format!("what-if @{input} lose N1"),
        format!("what-if @{input} failover {role} to N2"),
    ];
    calls.extend(
        (fault.layout == Layout::GroupOnInstance).then(|| format!("what-if @{input} failover Sales to N3")),
    );
    let mut wrong = Vec::new();
    for call in calls {
        let answer = files.run(&call).out;
        let advice = Vec::from_iter(
            labelled(&answer, &["Fix", "Try", "To do", "Next"]).filter(|line| has_words(line, &fault.fix)),
        );
        // Two objects can each need the same kind of fix.
        let clauses = BTreeSet::from_iter(advice.iter().map(|line| line.split_once("  ").unwrap().1.trim()));
        let is_once = clauses.len() == advice.len() && advice.len() <= fault.objects.unwrap_or(1);
        let must_advise =
            !call.starts_with("what-if") || labelled(&answer, &["Cause"]).any(|line| fault.is_named_in(line));
        let step = fault.in_outage.as_ref().unwrap_or(&fault.fix);
        let is_step = labelled(&answer, &["Recover", "Or"]).any(|line| has_words(line, step));
        if !is_once || must_advise && advice.is_empty() && !is_step {
            wrong.push(format!("{call}\n{answer}"));
        }
    }
    let plan = files.run(&format!("plan @{input} --change fix -v")).out;
    if !has_words(&plan.to_lowercase(), &fault.fix.to_lowercase()) {
        wrong.push(format!("plan\n{plan}"));
    }
    wrong.iter().map(|what| format!("{} needs `{}` once: {what}", fault.name, fault.fix)).collect()
}

fn assert_advice(faults: &[Fault], is_exported: bool) {
    let clusters = Vec::from_iter(faults.iter().map(with_fault));
    if is_exported {
        export_each(&clusters);
    }
    let input = if is_exported { "export" } else { "current.toml" };
    let wrong = Vec::from_iter(
        clusters.iter().zip(faults).flat_map(|(files, fault)| check_advice(files, input, fault)),
    );
    assert!(wrong.is_empty(), "{}", wrong.join("\n=====\n"));
}

fn named(names: &[&str]) -> Vec<Fault> {
    let mut faults = Fault::of(&[Layout::TwoGroups]);
    faults.retain(|one| names.contains(&one.name.as_str()));
    assert_eq!(faults.len(), names.len());
    faults
}

#[test]
fn a_fault_of_an_instance_has_one_fix_in_every_command() {
    assert_advice(&named(&["permissions of SYSTEM", "stopped endpoint"]), false);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_exported_fault_has_one_fix_in_every_command() {
    assert_advice(&Fault::of(&Layout::COLLECTABLE), true);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_typed_fault_has_one_fix_in_every_command() {
    let mut faults = Fault::of(&Layout::THREE_NODES);
    faults.retain(Fault::is_problem);
    assert_advice(&faults, false);
}

/// Writes the recoveries from the loss of N1 that need nothing but commands. Returns how many there are.
fn write_recoveries(files: &TestFolder) -> usize {
    let answer: Json = files.run("what-if @current.toml lose N1 --format json").out.parse().unwrap();
    let has_command = |step: &Json| step["simulated"] == false || step["command"].is_string();
    let ways = Vec::from_iter(answer["answer"]["advice"].as_array().unwrap().iter().filter(|one| {
        one["kind"] == "recovery"
            && one["simulated"] == true
            && one["commands"].as_array().unwrap().iter().all(has_command)
    }));
    files.write("recoveries.json", &json!(ways).to_string());
    ways.len()
}

fn assert_recoveries(faults: &[Fault], least: usize) {
    let clusters = Vec::from_iter(faults.iter().map(with_fault));
    let count: usize = clusters.iter().map(write_recoveries).sum();
    println!("{count} recoveries for {} faults", faults.len());
    assert!(count >= least);
    on_each(&clusters, |_| ". (Join-Path $env:TESTS fixes.ps1); Test-Recovery".to_owned());
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_commands_of_a_recovery_bring_the_role_back() {
    assert_recoveries(&named(&["permissions of SYSTEM", "suspended by a user"]), 2);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_commands_of_each_recovery_bring_the_role_back() {
    assert_recoveries(&Fault::of(&[Layout::COLLECTABLE, Layout::THREE_NODES].concat()), 20);
}

/// A row of `fixtures/decisions.toml`.
#[derive(Deserialize)]
struct Decision {
    layout: Layout,
    patch: String,
    /// A pattern for what the plan says instead of a step.
    words: String,
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_fix_plan_from_an_export_makes_no_decision() {
    let file: toml::Table = fresh::read("tests/fixtures/decisions.toml").parse().unwrap();
    let rows: Vec<Decision> = file["decision"].clone().try_into().unwrap();
    let clusters =
        Vec::from_iter(rows.iter().map(|row| TestFolder::between(&row.layout.with(&[&row.patch]), "")));
    export_each(&clusters);
    let wrong = Vec::from_iter(rows.iter().zip(&clusters).filter_map(|(row, files)| {
        let plan = files.run("plan @export --change fix -v").out;
        let is_left = plan.contains("nothing can be scripted") && has_words(&plan, &row.words);
        (!is_left).then(|| format!("{}\n{plan}", row.patch))
    }));
    assert!(wrong.is_empty(), "{}", wrong.join("\n=====\n"));
}
