//! Whether the other node can take over: each flaw is named by each command, and a sound cluster has none.

use callboard_tests::cases::thinned;
use callboard_tests::changes::TestFolder;
use callboard_tests::flaws::{self, ask, conditions};

const REPORT: &str = "report @current.toml -o @page.html";
const PATCH: &str = "plan @current.toml --change patch -o @plan.json";

#[track_caller]
fn assert_says(change: &TestFolder, line: &str, start: &str, words: &str) {
    let said = change.run(line);
    assert!(
        said.out.starts_with(start) && said.out.contains(words),
        "{line}: {start}, {words}\n{}{}",
        said.out,
        said.err
    );
}

#[test(thorough)]
fn each_command_names_each_flaw_of_an_instance() {
    for (seed, flaw) in thinned((0..).zip(flaws::of_instances())) {
        let change = TestFolder::between(&flaws::instance(seed, &flaw.patch), &flaws::instance(seed, ""));
        for question in ["lose SQL1", "move Ledger to SQL2", "drain SQL1", "patch"] {
            let line = format!("what-if @current.toml {question}");
            assert_says(&change, &line, &flaw.verdict.to_uppercase(), flaw.words);
        }
        assert_says(&change, REPORT, if flaw.verdict == "no" { "FIX NEEDED" } else { "" }, flaw.words);
        let plan = change.run(PATCH).out;
        assert!(plan.starts_with("READY") == (flaw.verdict == "yes") && plan.contains(flaw.words), "{plan}");
        if flaw.verdict == "no" {
            assert_says(&change, REPORT, "", "(simulated)");
            assert_says(&change, "diff @desired.toml @current.toml", "", "worse");
        }
    }
}

#[test(thorough)]
fn a_database_setting_that_stays_behind_is_named_only_where_the_group_goes() {
    for (keys, words) in flaws::OF_REPLICAS {
        let change = TestFolder::between(&flaws::group(keys, ""), "");
        assert_says(&change, REPORT, "", words);
        assert_says(&change, "what-if @current.toml lose N1", "YES", words);
        assert!(!change.run("what-if @current.toml lose N3").out.contains(words), "{words}");
    }
}

#[test(thorough)]
fn a_well_built_cluster_has_no_problem_and_no_warning() {
    for text in (0..4).map(|seed| flaws::instance(seed, "")).chain([flaws::group("", "")]) {
        let change = TestFolder::between(&text, "");
        let said = change.run(REPORT).out;
        assert!(
            said.contains("FAILURE") && !said.contains("\nProblem") && !said.contains("\nWarning"),
            "{said}"
        );
        let states = conditions(&change, "current.toml");
        assert!(
            !states.iter().any(|one| ["failed", "unknown", "warning"].contains(&one.as_str())),
            "{states:?}"
        );
        assert_says(&change, PATCH, "READY", "");
    }
}

#[test(thorough)]
fn a_flaw_that_is_no_longer_read_is_neither_passed_nor_fixed() {
    let folders = |value| {
        let service = format!("{{ name = 'MSSQLSERVER', missing-folders = {value} }}");
        flaws::instance(0, &format!("node = [{{ name = 'SQL2', service = [{service}] }}]"))
    };
    let change = TestFolder::between(&folders(r"['T:\TempDB']"), &folders("false"));
    assert_eq!(conditions(&change, "desired.toml")[1], "not-checked");
    assert_says(&change, "what-if @desired.toml lose SQL1", "YES", "Not checked");
    assert_says(&change, "diff @current.toml @desired.toml", "UNKNOWN", "");
}

#[test(thorough)]
fn redo_counts_as_downtime_and_stops_a_plan() {
    let change = TestFolder::between(&flaws::group("redo-time = '4h'", ""), "");
    let answer = ask(&change, "what-if @current.toml lose N1");
    assert_eq!(answer["answer"]["roles"][0]["redo_ms"], 4 * 3_600_000, "{answer:#}");
    assert_says(&change, "what-if @current.toml lose N1", "", "4 h");
    assert_says(&change, PATCH, "NOT READY", "redo");
}

#[test(thorough)]
fn a_replica_that_cannot_restart_takes_over_but_must_not_be_patched() {
    let locked =
        "directory = { domain = 'contoso.example', account = [{ name = 'svc-n2', locked-out = true }] }";
    let change = TestFolder::between(&flaws::group(r"account = 'CONTOSO\svc-n2'", locked), "");
    assert_says(&change, "what-if @current.toml lose N1", "YES", "locked out");
    assert_says(&change, "what-if @current.toml patch", "NO", "locked out");
    assert_says(&change, PATCH, "NOT READY", "locked out");
}

#[test]
fn backups_and_replication_are_named_when_a_failure_stops_them() {
    let keys = |keys: &str| format!("resource = [{{ name = 'Orders AG', {keys} }}]");
    let on_primary = keys("automated-backup-preference = 'PRIMARY'");
    let change =
        TestFolder::between(&flaws::group("log-backups = []\nlog-backup-jobs = []", &on_primary), "");
    assert_says(&change, "what-if @current.toml lose N1", "YES", "Log backup");
    let change = TestFolder::between(&flaws::group("", &keys("replicated-databases = ['Orders']")), "");
    assert_says(&change, "what-if @current.toml lose N3", "YES", "replication");
}

#[test(thorough)]
fn a_service_of_one_replica_is_named_and_makes_a_diff_worse() {
    for (service, words) in [
        ("name = 'SQLSERVERAGENT', start-type = 'Disabled'", "Agent is disabled on N2"),
        ("name = 'MSSQLSERVER', certificate = 'not-found'", "may not restart"),
    ] {
        let patch = format!("node = [{{ name = 'N2', service = [{{ {service} }}] }}]");
        let change = TestFolder::between(&flaws::group("", &patch), &flaws::group("", ""));
        for line in [REPORT, PATCH, "what-if @current.toml lose N1"] {
            assert!(change.run(line).out.replace('"', "").contains(words), "{line}: {words}");
        }
        assert_says(&change, "diff @desired.toml @current.toml", "WORSE", words);
    }
}

#[test(thorough)]
fn the_site_of_the_witness_decides_a_cut_between_sites() {
    let change = TestFolder::between("", "");
    let text = change.run("new cluster --servers A,B --dr B --witness file-share -o -").out;
    for (site, verdict) in [(Some("Main"), "YES"), (Some("Recovery"), "NO"), (None, "UNKNOWN")] {
        let mut estate: toml::Table = text.parse().expect("it is TOML");
        match site {
            Some(site) => estate["share"][0]["site"] = site.into(),
            None => drop(estate.remove("share")),
        }
        change.write("current.toml", &estate.to_string());
        assert_says(&change, "what-if @current.toml network-cut between=Main,Recovery", verdict, "");
    }
}

#[test(thorough)]
fn the_witness_comes_online_on_a_paused_node() {
    for estate in ["replica-pair", "ssis-same-role"] {
        let line = format!("what-if shipped:{estate} drain N1 then lose N2 --show after");
        assert_says(&TestFolder::between("", ""), &line, "NO", "Cluster Group Online on N1");
    }
}

#[test]
fn an_agent_that_does_not_start_by_itself_on_one_replica_is_named() {
    let agents = |own: &str| {
        let node = |(name, start_type): (&str, &str)| {
            format!(
                "{{ name = '{name}', service = [{{ name = 'MSSQLSERVER' }}, {{ name = 'SQLSERVERAGENT', start-type = '{start_type}' }}] }}"
            )
        };
        format!("node = [{}]", [("N1", own), ("N2", "Manual")].map(node).join(", "))
    };
    for (on_primary, is_named) in [("Automatic", true), ("Manual", false)] {
        let change = TestFolder::between(&flaws::group("", &agents(on_primary)), "");
        let said = change.run("what-if @current.toml failover Orders to N2").out;
        assert_eq!(said.contains("Agent does not start automatically on N2"), is_named, "{said}");
    }
}

#[test(thorough)]
fn a_recovery_says_if_its_target_lacks_a_login() {
    let lacking = "server-object = [{ kind = 'login', name = 'shop', availability-group = 'Orders AG', missing-on = ['N2'] }]";
    let change = TestFolder::between(&flaws::group("failover-mode = 'MANUAL'", lacking), "");
    let said = change.run("what-if @current.toml lose N1").out;
    assert!(said.contains("would not work yet, because login \"shop\" is missing"), "{said}");
}

#[test]
fn databases_on_a_local_drive_make_a_move_unknown() {
    let local = r"resource = [{ name = 'SQL Server', data-folders = ['Z:\Archive'] }]";
    let said = TestFolder::between(&flaws::instance(1, local), "")
        .run("what-if @current.toml move Ledger to SQL2")
        .out;
    assert!(said.starts_with("UNKNOWN") && said.contains("is on no clustered disk"), "{said}");
}
