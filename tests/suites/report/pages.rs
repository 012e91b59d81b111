//! The content of the pages.

use callboard_tests::answers::{plain_words, shown_under};
use callboard_tests::{Overlay, callboard};

use super::{
    CONTOSO, PARTIAL_EXPORT, between, edited_example, items, page, page_on, plan, run_json, string, text,
};

fn first_screen(page: &str) -> String {
    text(between(page, "<main>", "<figure"))
}

fn failure_table(page: &str) -> String {
    text(between(page, "class=\"lined failures\"", "</table>"))
}

#[test(thorough)]
fn the_example_says_what_survives_what_does_not_and_what_comes_first() {
    let page = page(&[CONTOSO]);
    for expected in [
        "FIX NEEDED Contoso does not survive the loss of SQL1 Problem",
        "Cause",
        "Fix",
        "Next",
        "callboard plan scenarios/estates/contoso.toml --change fix",
        "can lose about 4 s of data",
    ] {
        assert!(first_screen(&page).contains(expected), "{expected}\n{}", first_screen(&page));
    }
    let table = failure_table(&page);
    for row in [
        "SQL1 is lost affects Finance Online, but not working until you act none",
        "forced failover to SQL3; Documents and Finance stay offline until you act about 4 s",
        "SQL3, the witness or site Branch is lost automatic none none",
    ] {
        assert!(table.contains(row), "{row}\n{table}");
    }
    let limits = between(&page, "class=\"lined failures\"", "</table>");
    assert!(limits.contains(
        ">ALTER AVAILABILITY GROUP [Orders availability group] FORCE_FAILOVER_ALLOW_DATA_LOSS</pre>"
    ));
    assert!(page.len() < 300_000, "{} bytes", page.len());
}

#[test(thorough)]
fn the_correction_in_the_example_makes_it_survive_any_server() {
    let corrected =
        edited_example(&[("# [[checkpoint]]\n# resource", "[[checkpoint]]\nresource"), ("# key =", "key =")]);
    let shown = first_screen(&page_on(corrected, &[CONTOSO]));
    assert!(
        shown.contains("NOTHING TO FIX")
            && shown.contains("survives the loss of any one server")
            && !shown.contains("wrong"),
        "{shown}"
    );
}

#[test(thorough)]
fn unread_facts_are_on_the_first_screen_and_nothing_is_called_fine() {
    let page = page(&PARTIAL_EXPORT);
    let shown = first_screen(&page);
    assert!(shown.contains("UNKNOWN") && shown.contains("but some facts are missing"), "{shown}");
    // The votes were not read, so the loss of no server is known to be survived.
    let servers = text(between(&page, "<tr class=\"part\">", "</tr>"));
    assert!(
        !shown.contains("Yes")
            && servers.contains("any one server")
            && servers.contains("unknown unknown unknown"),
        "{servers}"
    );
}

#[test(thorough)]
fn a_role_that_is_offline_today_goes_before_the_verdict() {
    let stopped =
        edited_example(&[("type = \"File Server\"", "type = \"File Server\"\nstate = \"Offline\"")]);
    let shown = first_screen(&page_on(stopped, &[CONTOSO]));
    assert!(
        shown.contains("Problem broken now: \"Documents file server\" of role Documents is offline")
            && shown.find("broken now") < shown.find("wrong configuration"),
        "{shown}"
    );
}

/// Nodes, and as many services that each have a role of their own.
fn uniform_estate(nodes: usize, roles: usize) -> Overlay {
    let node = |number| format!("[[node]]\nname = 'N{number}'\n");
    let role = |number: usize| {
        let group = format!("[[group]]\nname = 'R{number}'\nowner-node = 'N{}'\n", number % nodes);
        format!("{group}[[resource]]\nname = 'D{number}'\ntype = 'Physical Disk'\ngroup = 'R{number}'\n")
    };
    let tables: String = (0..nodes).map(node).chain((0..roles).map(role)).collect();
    Overlay([("e.toml".to_owned(), format!("windows-server = '2022'\n{tables}").into_bytes())].into())
}

#[test(thorough)]
fn interchangeable_roles_are_all_named() {
    let shown = failure_table(&page_on(uniform_estate(3, 4), &["e.toml"]));
    assert!(shown.contains("one of 4 disks fails affects R0, R1, R2 and R3 manual"), "{shown}");
}

#[test(thorough)]
fn a_large_estate_gets_a_bounded_page_that_says_what_it_leaves_out() {
    let page = page_on(uniform_estate(5, 70), &["e.toml"]);
    let shown = text(between(&page, "<main>", "</main>"));
    for expected in [
        "one of 70 disks fails",
        "and 8 more",
        "Not every failure has a replay",
        "Not drawn: 6 more interrupted roles.",
    ] {
        assert!(shown.contains(expected), "{expected}");
    }
    assert!(page.len() < 500_000, "{} bytes", page.len());
}

#[test(thorough)]
fn chains_are_drawn_with_the_verdict_of_hop() {
    for estate in ["shipped:iis-to-sql-server", "shipped:listener-with-two-accounts"] {
        let (page, chains) = (page(&[estate]), run_json(&["hop", estate])["chains"].take());
        let broken = items(&chains).iter().find(|chain| !chain["failing_hop"].is_null()).unwrap();
        let drawn = between(&page, "<ul class=\"paths\">", "</details>");
        let arrows: Vec<&str> =
            drawn.split("class=\"arrow ").skip(1).map(|rest| rest.split('"').next().unwrap()).collect();
        assert_eq!(
            arrows.iter().position(|arrow| *arrow == "refused").map(|index| index as u64 + 1),
            broken["failing_hop"].as_u64()
        );
        assert!(
            [&broken["summary"], &broken["message"]].iter().all(|said| text(drawn).contains(string(said))),
            "{}",
            text(drawn)
        );
    }
    let shown = first_screen(&page(&["shipped:listener-with-two-accounts"]));
    assert!(shown.contains("authentication breaks if N1 fails"), "{shown}");
}

#[test(thorough)]
fn the_page_of_a_plan_has_what_a_board_decides_on_in_order() {
    let folder = callboard_tests::scratch::folder();
    let path = plan(&folder, &["shipped:k2-before", "shipped:k2"]);
    let stored: serde_json::Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
    let mut answer = run_json(&["report", &path])["plan"]["answer"].take();
    assert_eq!(answer.as_object_mut().unwrap().remove("parts").unwrap()["word"], "READY");
    assert_eq!(answer, stored["answer"]);
    let shown = text(between(&page(&[&path]), "<main>", "</main>"));
    // The answer at the top has some of the same words.
    let (top, shown) = shown.split_once("Purpose").unwrap();
    assert!(top.contains("Outage SSIS is offline") && top.contains(string(&stored["hash"])), "{top}");
    let parts = [
        "10. Bring SSIS online",
        "Risks and approval",
        "SSIS cancels its running packages",
        "Downtime Steps 6 to 10: SSIS is offline for about 15 s, plus the time to copy the packages.",
        "Rollback Every step can be rolled back",
        "Then resume the SSIS jobs",
        string(&stored["hash"]),
        "Before and after",
    ];
    let positions = parts.map(|part| shown.find(part).unwrap_or_else(|| panic!("{part}\n{shown}")));
    assert!(positions.is_sorted(), "{shown}");

    std::fs::write(&path, std::fs::read_to_string(&path).unwrap().replace("Bring SSIS online", "Do nothing"))
        .unwrap();
    let edited = callboard(&["report", &path, "-o", "-"]);
    assert!(
        edited.code == 2 && edited.out.is_empty() && edited.err.contains("it was edited"),
        "{}",
        edited.err
    );
}

#[test(thorough)]
fn the_page_of_a_plan_without_a_failover_has_its_statements() {
    let folder = callboard_tests::scratch::folder();
    let desired = folder.path().join("desired.toml");
    let estate = callboard_tests::fresh::read("scenarios/estates/replica-pair.toml");
    std::fs::write(&desired, estate.replace(r#"["Sales"]"#, r#"["Sales", "Stock"]"#)).unwrap();
    let shown = text(&page(&[&plan(&folder, &["shipped:replica-pair", desired.to_str().unwrap()])]));
    assert!(shown.contains("ADD DATABASE [Stock]") && shown.contains("Data and recovery"), "{shown}");
}

#[test(thorough)]
fn the_page_of_a_fix_says_what_it_cures_with_its_command_and_agrees_with_the_report() {
    let folder = callboard_tests::scratch::folder();
    let page = page(&[&plan(&folder, &["shipped:contoso", "--change", "fix"])]);
    let shown = text(between(&page, "<main>", "</main>"));
    let parts =
        ["READY", "Purpose It fixes a problem", "Commands", "Add-ClusterCheckpoint", "1 problem to fix"];
    let positions = parts.map(|part| shown.find(part).unwrap_or_else(|| panic!("{part}\n{shown}")));
    assert!(positions.is_sorted(), "{shown}");
    let after = between(&page, "<h3>After</h3>", "</section>");
    assert!(after.contains("Nothing to fix") && !after.contains("mark no"), "{}", text(after));
}

#[test(thorough)]
fn a_closed_gate_offers_no_hash() {
    let folder = callboard_tests::scratch::folder();
    let desired = folder.path().join("desired.toml");
    let estate = callboard_tests::fresh::read("scenarios/estates/ssis-same-role.toml")
        .replace("= \"k2/", "= \"shipped:estates/k2/");
    std::fs::write(&desired, estate.replace(r#"["SQL Server", "Disk S"]"#, r#"["Disk S"]"#)).unwrap();
    let shown = text(between(
        &page(&[&plan(&folder, &["shipped:k2", desired.to_str().unwrap()])]),
        "<main>",
        "</main>",
    ));
    assert!(
        shown.contains("NOT READY") && shown.contains("Blocked by") && !shown.contains("Hash to approve"),
        "{shown}"
    );
}

#[test(thorough)]
fn the_page_of_a_what_if_has_its_answer_and_its_exit_code() {
    let question = ["what-if", "shipped:contoso", "patch", "SQL1", "--seed", "7", "--fail-on", "wrong"];
    let (said, answer) =
        (callboard(&[&question[..], &["--format", "html"]].concat()), run_json(&question)["answer"].take());
    assert!(said.code == 1 && said.out.starts_with("<!doctype html>"));
    let (page, lines) =
        (plain_words(&text(&said.out)), shown_under(&answer, &["problem", "cause", "outage", "fix", "try"]));
    assert!(!lines.is_empty() && lines.lines().all(|line| page.contains(&plain_words(line))), "{lines}");
    assert!(said.out.contains("data-state=\"wrong\" data-label=\"wrong configuration\" data-node=\"SQL2\""));
}

#[test(thorough)]
fn an_answer_without_a_page_is_drawn_from_its_parts() {
    let folder = callboard_tests::scratch::folder();
    let file = folder.path().join("answer.html");
    let mut program = std::process::Command::new(callboard_tests::program());
    program.args(["validate", "shipped:contoso"]).env("CALLBOARD_ANSWER_HTML", &file).output().unwrap();
    let html = std::fs::read_to_string(file).unwrap();
    // JSON keeps the path of an example, while people get its listed name.
    let parts = run_json(&["validate", "shipped:contoso"])["answer"]["parts"].to_string();
    let parts: serde_json::Value =
        serde_json::from_str(&parts.replace("estates/contoso.toml", "contoso")).unwrap();
    assert!(
        text(&html).contains(&format!("{} {}", string(&parts["word"]), string(&parts["clause"]))),
        "{html}"
    );
    let command = text(between(&html, "<pre class=\"callboard\">", "</pre>"));
    assert_eq!(command, string(&parts["next"]["commands"][0]["text"]));
}
