//! The SSIS service, from the first answers of a user to its error messages.

use callboard_tests::changes::TestFolder;
use callboard_tests::{callboard, powershell};

#[test(thorough)]
fn both_layouts_of_new_cluster_have_a_plan_and_only_one_a_double_hop() {
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));
    for (layout, has_double_hop) in [("same-role", false), ("own-role", true)] {
        let path =
            |end: &str| scratch.path().join(format!("{layout}{end}.toml")).to_str().unwrap().to_owned();
        let (before, after) = (path("-before"), path(""));
        let said = callboard(&[
            "new",
            "cluster",
            "--servers",
            "DB1,DB2",
            "--name",
            "SALES",
            "--witness",
            "disk",
            "--ssis",
            layout,
            "-o",
            &after,
        ]);
        assert_eq!(said.code, 0, "{said:?}");
        assert_eq!(callboard(&["validate", &after]).code, 0);
        let plan = callboard(&["plan", &before, &after]);
        assert!(plan.code == 0 && plan.out.contains("Point SSIS on DB2"), "{plan:?}");
        assert_eq!(callboard(&["hop", &after, "--fail-on", "broken"]).code == 1, has_double_hop);
    }
}

#[test]
fn a_message_overrules_a_layout_that_works() {
    for (layout, message, expected) in [
        ("shipped:ssis-own-role", "ANONYMOUS LOGON", "msdb of SQLV1 (double hop)"),
        ("shipped:ssis-same-role", "ANONYMOUS LOGON", "does not show this double hop"),
        ("shipped:ssis-same-role", "Access is denied", "DCOM"),
    ] {
        let shown = callboard(&["hop", layout, "--error", message]).out;
        assert!(shown.starts_with("FAILS") && shown.contains(expected), "{shown}");
    }
}

#[test(thorough)]
fn a_double_hop_that_fails_is_a_warning() {
    for layout in ["shipped:ssis-own-role", "shipped:ssis-not-clustered"] {
        assert!(callboard(&["hop", layout]).out.lines().next().unwrap().contains("double hop"));
        assert!(callboard(&["report", layout, "--format", "json"]).out.contains("DEL001"));
    }
}

#[test]
fn no_letter_passes_the_lesson() {
    let lesson = callboard(&["lesson", "double-hop", "--answers"]).out;
    let answers = &lesson[lesson.rfind("\n2. ").unwrap()..];
    for letter in 'a'..='d' {
        assert!((1..=3).contains(&answers.matches(&format!("\n   {letter}) ")).count()), "{letter}");
    }
}

#[test(thorough)]
fn setups_own_empty_folder_is_reached_on_each_node() {
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));
    let file = scratch.path().join("copy.toml");
    let shipped = callboard(&["example", "ssis-not-clustered", "-o", "-"]).out;
    let named = shipped.replace("[[client]]", "[[client]]\nconnects-to = \"SQLV1\"");
    for estate in [shipped, named] {
        std::fs::write(&file, estate).unwrap();
        let shown = callboard(&["hop", file.to_str().unwrap()]).out;
        assert!(!shown.contains("not reachable"), "{shown}");
        let heading = shown.lines().find(|line| line.starts_with("FROM")).unwrap();
        assert!(heading.contains("on N1") && heading.contains("on N2"), "{shown}");
    }
    let report = callboard(&["report", "shipped:ssis-not-clustered", "--format", "json"]).out;
    assert!(!report.contains("not reachable"));
}

#[test]
fn a_service_outside_the_cluster_does_not_move() {
    let shown = callboard(&["compare", "shipped:ssis-same-role", "shipped:ssis-not-clustered"]).out;
    let row = shown.lines().find(|line| line.starts_with("SSIS downtime when it moves")).unwrap();
    assert!(row.ends_with("does not move"), "{shown}");
}

#[test(thorough)]
fn an_error_in_a_shipped_file_says_how_to_copy_it() {
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));
    let file = scratch.path().join("copy.toml");
    let estate = callboard(&["example", "ssis-same-role", "-o", "-"]).out;
    std::fs::write(&file, estate.replace("SQLV1", "SALES")).unwrap();
    let shown = callboard(&["validate", file.to_str().unwrap()]).out;
    let command =
        shown.lines().find_map(|line| line.trim().strip_prefix("callboard example ")).expect(&shown);
    assert!(callboard(&["example", command, "-o", "-"]).out.contains("<ServerName>SQLV1<"));
}

#[test(thorough)]
fn a_plan_outside_the_cluster_names_its_restart_and_its_script_refuses_placeholders() {
    let change = TestFolder::between("", "");
    change.run("new cluster --servers A,B --name PAYSQL --witness disk --ssis not-clustered -o @c.toml");
    change.run("plan @c-before.toml @c.toml -o @plan.json");
    change.run("apply @plan.json --backend script -o @out");
    let list = change.read("out/checklist.md");
    assert!(
        ["SSIS restarts", "DCOM", "Copy the packages"].iter().all(|words| list.contains(words)),
        "{list}"
    );
    let plan: serde_json::Value = change.read("plan.json").parse().unwrap();
    let steps = plan["steps"].as_array().unwrap();
    let stop = steps.iter().find(|step| step["interruption"] == "SSIS on A").unwrap().to_string();
    assert!(stop.contains("SSIS on A is offline.") && !stop.contains("nothing is interrupted"), "{stop}");
    assert!(steps.last().unwrap()["now"].as_str().unwrap().starts_with("Nothing is offline."));
    let mut shell = powershell::command();
    let done = shell.args(["-File", &change.path("out/apply.ps1")]).output().unwrap();
    let said = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
    assert!(!done.status.success() && said.contains("placeholders"), "{said}");
}

#[test(thorough)]
fn the_report_of_a_layout_is_headed_by_its_listed_name() {
    let shown = TestFolder::between("", "").run("report shipped:ssis-same-role -o @report.html").out;
    assert!(shown.lines().next().unwrap().contains("ssis-same-role") && !shown.contains("K2"), "{shown}");
}

#[test(thorough)]
fn the_lesson_can_start_at_ssis() {
    let lesson = callboard(&["lesson", "double-hop", "--from", "ssis"]).out;
    assert!(lesson.contains("\n1. The same two hops in a cluster: SSIS"), "{lesson}");
}

#[test(thorough)]
fn a_known_message_that_is_no_logon_error_is_unexplained() {
    for (message, is_known) in [("Msg 9002, Level 17", true), ("the widget is sad", false)] {
        let said = callboard(&["hop", "shipped:iis-to-sql-server", "--error", message]).out;
        assert_eq!(said.contains("is unexplained"), is_known, "{said}");
    }
}
