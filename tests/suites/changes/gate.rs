//! `gate --current` rehearses the remaining steps from today's cluster.

use callboard_tests::changes::TestFolder;
use callboard_tests::groups::{self, ASYNCHRONOUS, AUTOMATIC, MANUAL, primary, replicas};
use callboard_tests::{Said, flaws};

fn missing_logins(names: &[&str], node: &str) -> String {
    let table = |name: &&str| {
        format!(
            "{{ kind = 'login', name = '{name}', availability-group = 'Orders AG', missing-on = ['{node}'] }}"
        )
    };
    format!("server-object = [{}]", names.iter().map(table).collect::<Vec<_>>().join(", "))
}

/// Approves the plan of a change, and asks the gate with today's estate.
fn gate(change: &TestFolder, options: &str, today: &str) -> Said {
    let (said, plan) = change.plan(options);
    assert_eq!(said.code, 0, "{}", said.out);
    change.write("today.toml", today);
    change
        .run(&format!("gate @plan.json --approved {} --current @today.toml", plan["hash"].as_str().unwrap()))
}

/// The planned failover to N2, of a cluster with these keys of N2 and this patch.
fn failover(keys: &str, patch: &str) -> TestFolder {
    let moved = format!("{patch}\n{}", primary("N2"));
    TestFolder::between(&flaws::group(keys, patch), &flaws::group(keys, &moved))
}

#[track_caller]
fn assert_no_go(said: &Said, words: &str) {
    assert!(
        said.code == 2 && said.err.starts_with("No go.") && said.err.contains(words),
        "{words}: {said:?}"
    );
}

#[test(thorough)]
fn a_new_problem_of_the_target_stops_the_plan_and_is_named() {
    let change = failover("", "");
    let cases = [
        ("", missing_logins(&["shop"], "N2"), "login \"shop\" is missing"),
        ("synchronization-state = 'NOT SYNCHRONIZING'", String::new(), "N2 is NOT SYNCHRONIZING"),
        ("sql-server = '2022'\nproduct-version = '16.0.1000.6'", String::new(), "no failback"),
        ("redo-time = 7200", String::new(), "of redo"),
        ("granted-to-system = []", String::new(), "SYSTEM"),
    ];
    for (keys, patch, words) in cases {
        assert_no_go(&gate(&change, "", &flaws::group(keys, &patch)), words);
    }
}

#[test(thorough)]
fn what_does_not_affect_the_plan_lets_it_go() {
    let change = failover("", "");
    let said = gate(&change, "", &flaws::group("redo-time = 20", ""));
    assert!(said.code == 0 && said.out.starts_with("GO") && !said.out.contains("Warning"), "{said:?}");
    let said = gate(&change, "", &flaws::group("", &missing_logins(&["shop"], "N3")));
    assert!(said.code == 0 && said.out.contains(r#"login "shop" is missing on N3"#), "{said:?}");
}

#[test(thorough)]
fn a_new_warning_is_shown_with_the_go_and_a_fact_that_the_export_lacks_is_refused() {
    let change = failover("", "");
    let said = gate(&change, "", &flaws::group("lacks-clr = ['Orders']", ""));
    assert!(said.code == 0 && said.out.contains("CLR is disabled on N2"), "{said:?}");
    let said = gate(&change, "", &flaws::group("compared = []", ""));
    assert!(said.code == 2 && said.err.contains("whether Orders still works on N2"), "{said:?}");
}

#[test(thorough)]
fn only_an_import_warning_that_the_approver_has_not_seen_is_shown() {
    let warning =
        |source: &str, text: &str| format!("import-warning = [{{ source = '{source}', text = '{text}' }}]");
    let change = failover("", &warning("monday.csv:2", "SQL Server Agent is stopped on N3"));
    let ask = |text| gate(&change, "", &flaws::group("", &warning("friday.csv:7", text)));
    let said = ask("SQL Server Agent is stopped on N2");
    assert!(
        said.code == 0 && said.out.contains("friday.csv:7: SQL Server Agent is stopped on N2"),
        "{said:?}"
    );
    let said = ask("SQL Server Agent is stopped on N3");
    assert!(said.code == 0 && !said.out.contains("import warning"), "{said:?}");
}

#[test(thorough)]
fn an_override_covers_only_the_problems_that_were_approved() {
    let lacking = |names| missing_logins(names, "N2");
    let change = failover("", &lacking(&["shop"]));
    let ask = |names| gate(&change, "--override accepted", &flaws::group("", &lacking(names)));
    assert_eq!(ask(&["shop"]).code, 0);
    let said = ask(&["shop", "billing"]);
    assert_no_go(&said, "override does not cover");
    assert!(said.err.contains("\"billing\"") && !said.err.contains("\"shop\""), "{said:?}");

    let change = failover("redo-time = 600", "");
    let ask = |keys| gate(&change, "--override accepted", &flaws::group(keys, ""));
    assert_eq!(ask("redo-time = 700").code, 0);
    assert_no_go(&ask("redo-time = 14400"), "of redo");
}

#[test(thorough)]
fn a_replica_that_the_script_would_wait_for_in_vain_stops_the_plan() {
    let change = groups::between(&[], &[&primary("N2")]);
    let suspended = groups::with_keys(["", "", "synchronization-state = 'NOT SYNCHRONIZING'"]);
    let today = groups::between(&[&suspended], &[]).read("current.toml");
    assert_no_go(&gate(&change, "", &today), "Replica N3 of Orders AG is suspended");
}

#[test(thorough)]
fn halfway_only_the_remaining_steps_count_and_keep_their_numbers() {
    let change = groups::between(&[], &[]);
    let at_dr_site = [replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC), ("N3", MANUAL)]), primary("N3")];
    let ask = |patch: &str| {
        let today = groups::between(&[&at_dr_site[0], &at_dr_site[1], patch], &[]).read("current.toml");
        gate(&change, "--change dr-test", &today)
    };
    let said = ask("");
    assert!(said.code == 0 && said.out.contains("next is step 3 of 5"), "{said:?}");
    assert_no_go(&ask(&missing_logins(&["shop"], "N1")), "From step 4 on");

    let untouched = replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC), ("N3", ASYNCHRONOUS)]);
    let said = gate(&change, "--change dr-test", &groups::between(&[&untouched], &[]).read("current.toml"));
    assert!(said.code == 0 && said.out.contains("next is step 1 of 5"), "{said:?}");
}

#[test(thorough)]
fn a_patch_stops_if_the_instance_would_no_longer_start_on_its_other_node() {
    let change = TestFolder::between(&flaws::instance(1, ""), "");
    for flaw in flaws::of_instances().into_iter().filter(|flaw| flaw.verdict != "yes") {
        let said = gate(&change, "--change patch --update KB1", &flaws::instance(1, &flaw.patch));
        assert!(said.code == 2 && said.err.starts_with("No go."), "{}: {said:?}", flaw.patch);
    }
}
