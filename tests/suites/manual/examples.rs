//! The TOML examples of the manual: estates are valid, scenarios pass, and every verb has an example.
//!
//! `callboard_tests::manual` describes the kinds of blocks.

use std::collections::BTreeSet;

use callboard::io::Io;
use callboard_sim::choices::Nominal;
use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::verb::{VERBS, Verb};
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::run::{self, Run};
use callboard_sim::ssis::EffectiveConfig;
use callboard_tests::manual::{Block, EXAMPLE, K2, Manual};
use callboard_validator::check;
use callboard_validator::finding::Severity;

fn simulate(scenario: &Scenario) -> Run {
    run::run(scenario, &mut Nominal)
}

#[test]
fn every_estate_is_free_of_errors_and_can_be_run() {
    let manual = Manual::with_rare_keys();
    for block in manual.examples(&["estate", "patch"]) {
        let files = manual.files(block.text.clone());
        let report = match block.kind() {
            "patch" => check::check_with_overrides(&files, K2, EXAMPLE),
            _ => check::check(&files, EXAMPLE),
        };
        let fine = report.worst() < Some(Severity::Error) && report.estate.is_some();
        assert!(fine, "{:?}\n{}", report.findings, block.text);
    }
}

#[test(thorough)]
fn every_scenario_does_what_it_expects() {
    for (text, files) in Manual::with_rare_keys().scenario_files() {
        let (mut out, mut err) = (Vec::new(), Vec::new());
        let mut io = Io { files: Box::new(files), ..Io::captured(&mut out, &mut err) };
        let code = callboard::run(["callboard", "run", EXAMPLE].map(Into::into), &mut io).code();
        drop(io);
        out.extend(err);
        assert_eq!(code, 0, "{text}\n{}", String::from_utf8_lossy(&out));
    }
}

/// No expectation can see `package-run` or `dns-loss`, so these only must not be refused. Nor can an upper limit such
/// as `downtime` miss a fault, so a scenario with one is not examined.
#[test(thorough)]
fn no_line_of_a_script_could_be_left_out() {
    for scenario in Manual::with_rare_keys().scenarios() {
        let is_refused = |record: &Record| matches!(record.what, RecordKind::Refused { .. });
        assert!(!simulate(&scenario).trace.iter().any(is_refused), "{:?}", scenario.script);
        for (line, step) in scenario.script.iter().enumerate() {
            let mut without = scenario.clone();
            without.script.remove(line);
            let missed = simulate(&without).judgements.iter().any(|judgement| !judgement.held);
            let unseen = [Verb::PackageRun, Verb::DnsLoss].contains(&step.action.verb());
            let expected = missed || unseen;
            assert!(expected, "no expectation depends on {step:?}");
        }
    }
}

#[test]
fn every_verb_is_described_and_has_an_example() {
    let manual = Manual::read();
    let examples = Manual::with_rare_keys();
    let steps = examples.scenarios().flat_map(|scenario| scenario.script);
    let shown: BTreeSet<Verb> = steps.map(|step| step.action.verb()).collect();
    let all: BTreeSet<Verb> = VERBS.iter().map(|info| info.verb).collect();
    assert_eq!(shown, all);
    assert_eq!(manual.lacks(VERBS.iter().map(|info| info.name)), [""; 0]);
}

#[test]
fn every_key_of_an_expectation_has_an_example() {
    let manual = Manual::read();
    for key in ["validate", "final", "by", "never", "client", "outage", "promises"] {
        let uses_it = |block: &Block| block.text.lines().any(|line| line.starts_with(&format!("{key} = ")));
        assert!(manual.examples(&["scenario", "script"]).any(uses_it), "{key}");
    }
    assert_eq!(manual.lacks(RequestVerdict::ALL.map(RequestVerdict::name)), [""; 0]);
    assert_eq!(manual.lacks(EffectiveConfig::ALL.map(EffectiveConfig::name)), [""; 0]);
}
