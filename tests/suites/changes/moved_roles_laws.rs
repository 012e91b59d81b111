//! A plan that only moves roles cures no failing scenario, and between equal nodes it fails no passing one.

use std::ops::Range;

use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::{drawn, sql_estates};
use serde_json::Value;

/// Writes tests of a role by hand, with and without an estate of their own, and saves some more.
fn write_tests(change: &TestFolder, role: &str, genes: &[u8]) {
    std::fs::create_dir(change.path("tests")).unwrap();
    for (number, gene) in genes.as_chunks::<4>().0.iter().enumerate() {
        let node = format!("N{}", gene[0] % 2 + 1);
        let (step, question) = match ["lose", "patch", "reboot"].get(usize::from(gene[1] % 4)) {
            Some(verb) => (format!("do = '{verb}', target = '{node}'"), format!("{verb} {node}")),
            None => (
                format!("do = 'failover', target = '{role}', to = '{node}'"),
                format!("failover {role} to={node}"),
            ),
        };
        let expectation = match gene[2] % 5 {
            0 => format!("works = ['{role}']"),
            1 => format!("final.'{role}' = 'Online@N2'"),
            2 => {
                change.run(&format!("what-if @current.toml {question} --save-scenario @tests/{number}.toml"));
                continue;
            }
            _ => format!("downtime = [{{ object = '{role}', at-most = '{}s' }}]", gene[3] % 60),
        };
        let own = if gene[3] < 128 { "estate = '../current.toml'" } else { "" };
        let text = format!("title = '{question}'\n{own}\nscript = [{{ {step} }}]\nexpect.{expectation}");
        change.write(&format!("tests/{number}.toml"), &text);
    }
}

/// Returns the results of the tests that ran before and after a plan.
fn results(change: &TestFolder, options: &str) -> Vec<Value> {
    let (_, plan) = change.plan(&format!("{options} --scenarios @tests"));
    plan["scenarios"].as_array().unwrap().iter().filter(|one| one["result"] != "not-run").cloned().collect()
}

fn assert_equal_nodes_change_nothing(seeds: Range<u64>, tests: usize) {
    let mut counts = [0, 0];
    for seed in seeds {
        let genes = drawn::bytes(seed, 4 * tests + 4);
        let (base, role) = [("replica-pair", "Sales"), ("ssis-same-role", "SQLG")][usize::from(genes[0] % 2)];
        let on = |node: u8| {
            let threshold = 20 + genes[1] % 20;
            estate(
                base,
                &[&format!(
                    "cluster.same-subnet-threshold = {threshold}\ngroup = [{{ name = '{role}', owner-node = 'N{}' }}]",
                    node % 2 + 1
                )],
            )
        };
        let change = TestFolder::between(&on(genes[2]), &on(genes[2] ^ 1));
        write_tests(&change, role, &genes[4..]);
        for test in results(&change, if genes[3] < 128 { "" } else { "--change patch" }) {
            assert_eq!(test["today"], test["result"], "seed {seed}: {test:#}");
            counts[usize::from(test["today"] == "pass")] += 1;
        }
    }
    assert!(!counts.contains(&0), "failing and passing tests: {counts:?}");
}

#[test]
fn a_move_between_equal_nodes_changes_no_result() {
    assert_equal_nodes_change_nothing(0..2, 5);
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_moves_between_equal_nodes_change_no_result() {
    assert_equal_nodes_change_nothing(2..26, 8);
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_patch_of_a_drawn_estate_cures_no_test() {
    let mut failing = 0;
    for seed in 0..30 {
        let current = sql_estates::pair(seed).current;
        let table: toml::Table = current.parse().unwrap();
        let change = TestFolder::between(&current, "");
        let role = table["group"].as_array().unwrap().last().unwrap()["name"].as_str().unwrap();
        write_tests(&change, role, &drawn::bytes(seed, 24));
        for test in results(&change, "--change patch").iter().filter(|one| one["today"] == "fail") {
            assert_ne!(test["result"], "pass", "seed {seed}: {test:#}");
            failing += 1;
        }
    }
    println!("{failing} failing tests");
    assert!(failing > 20);
}
