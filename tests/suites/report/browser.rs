//! The pages in a real Chromium. The checks are in `tests/browser`.

use callboard_tests::{browser, callboard};

use super::{CONTOSO, PARTIAL_EXPORT, edited_example, page, page_on, plan};

fn what_if_page() -> String {
    callboard(&["what-if", CONTOSO, "drain", "SQL2", "--format", "html"]).out
}

fn history_page(logs: &str) -> String {
    callboard(&["explain", logs, "--format", "html"]).out
}

/// Two estates; the second has markup and a right-to-left override in its names.
fn hostile_page() -> String {
    let files = edited_example(&[
        ("name = \"Contoso\"", "name = '</script><script>alert(1)</script>'"),
        ("\"Finance\"", "'<img src=x onerror=alert(2)>'"),
        ("\"Import service\"", "'\"><svg onload=alert(3)>'"),
        ("\"Head office\"", "\"\\u202Eeciffo daeH\""),
        ("\"DBA\"", "'</title></style><img src=y>'"),
        ("for disasters only", "{{ 7 * 7 }} <!-- `<img src=z>`"),
    ]);
    page_on(files, &["scenarios/estates/ssis-same-role.toml", CONTOSO])
}

#[test(thorough)]
fn names_from_files_are_never_markup() {
    let page = hostile_page();
    assert_eq!(page.matches("<script").count(), 1);
    assert!(!["<img", "<svg onload", "<!--", "\u{202e}"].iter().any(|markup| page.contains(markup)));
    assert!(
        ["&lt;img src=x onerror=alert(2)&gt;", "{{ 7 * 7 }}", r"\u{202e}eciffo"]
            .iter()
            .all(|text| page.contains(text))
    );
}

#[test]
fn lines_of_logs_are_never_markup() {
    let line = |from, to| {
        format!(
            "2026-03-10 02:00:00.00 spid9s      group '<img src=x>\u{202e}' from '{from}' to '{to}' </samp><script>.\n"
        )
    };
    let page = history_page(
        &(line("SECONDARY_NORMAL", "RESOLVING_NORMAL") + &line("PRIMARY_PENDING", "PRIMARY_NORMAL")),
    );
    assert_eq!(page.matches("<script").count(), 1);
    assert!(
        page.contains("Primary of role &lt;img src=x&gt;")
            && !page.contains("<img")
            && !page.contains('\u{202e}')
    );
}

#[test(thorough)]
fn clicks_and_keys_work_without_a_request_or_a_script_error() {
    let pages = [
        ("report.html", page(&[CONTOSO])),
        ("what-if.html", what_if_page()),
        ("hostile.html", hostile_page()),
    ];
    browser::run("report.test.js", &pages);
}

#[test(thorough)]
fn pages_tell_the_story_of_the_terminal() {
    let folder = callboard_tests::scratch::folder();
    let stopped = edited_example(&[("type = \"File Server\"", "type = \"File Server\"\nstate = \"Failed\"")]);
    let pages = [
        ("other-side.html", page(&["shipped:other-side"])),
        ("outage.html", page_on(stopped, &[CONTOSO])),
        ("blocked.html", page(&[&plan(&folder, &[CONTOSO, "--change", "patch"])])),
        ("fleet.html", page(&[CONTOSO, "shipped:second-node", "shipped:other-side"])),
        ("history.html", history_page("shipped:logs")),
    ];
    browser::run("answers.test.js", &pages);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_every_page_is_accessible_and_prints() {
    let folder = callboard_tests::scratch::folder();
    let pages = [
        ("report.html", page(&[CONTOSO])),
        ("unknown.html", page(&PARTIAL_EXPORT)),
        ("calls.html", page(&["shipped:iis-to-sql-server", "shipped:linked-server"])),
        ("plan.html", page(&[&plan(&folder, &["shipped:k2-before", "shipped:k2"])])),
        ("hop.html", callboard(&["hop", "shipped:linked-server", "--format", "html"]).out),
        ("what-if.html", what_if_page()),
        ("history.html", history_page("shipped:logs")),
    ];
    browser::run("accessibility.test.js", &pages);
}
