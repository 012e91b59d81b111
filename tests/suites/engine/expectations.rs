//! What `[expect]` asks for is judged, or the scenario is refused: nothing of it is dropped in silence.

use callboard_tests::{Overlay, Said, callboard_on};

/// Plays a scenario on one of the shipped estates.
fn run(estate: &str, rest: &str) -> Said {
    let name = "scenarios/expectations.toml";
    let text = format!("title = \"expectations\"\nestate = \"estates/{estate}.toml\"\n{rest}");
    callboard_on(Overlay([(name.to_owned(), text.into_bytes())].into()), &["run", name])
}

/// An estate that Windows would refuse cannot be played, so whatever needs a run has failed.
#[test(thorough)]
fn nothing_that_only_a_run_shows_is_met_by_a_refused_estate() {
    let refused =
        "[[change.resource]]\nname = \"SSIS\"\ndepends-on = [\"Disk P\", \"ISV1\", \"SQL Server\"]\n";
    let expected = "[expect]\nvalidate = [\"SSIS008:error\", \"CLU001:error\"]\n";
    assert_eq!(
        run("ssis-own-role", &format!("{refused}{expected}")).code,
        0,
        "the refusal itself is expected"
    );
    for more in [
        "final = { SSIS = \"Online\" }",
        "by = [{ object = \"SSIS\", state = \"Online\", at = \"1s\" }]",
        "never = [{ object = \"SSIS\", state = \"Failed\" }]",
        "client = [{ at = \"1s\", client = \"C1\", store = \"msdb\", verdict = \"allowed\" }]",
        "outage = [{ object = \"SSIS\" }]",
        "promises = \"kept\"",
        "[[script]]\nat = \"0s\"\ndo = \"fail\"\ntarget = \"SSIS\"",
    ] {
        let said = run("ssis-own-role", &format!("{refused}{expected}{more}\n"));
        assert_eq!(said.code, 1, "{more}\n{}{}", said.out, said.err);
    }
}

#[test(thorough)]
fn a_name_that_an_expectation_misspells_is_an_error() {
    for expected in [
        "final = { SSID = \"Online\" }",
        "final = { SSIS = \"Online@N9\" }",
        "by = [{ object = \"SSID\", state = \"Online\", at = \"1s\" }]",
        "by = [{ object = \"SSIS\", state = \"Online@N9\", within = \"1s\" }]",
        "never = [{ object = \"SSID\", state = \"Failed\" }]",
        "client = [{ at = \"1s\", client = \"C9\", verdict = \"allowed\" }]",
        "outage = [{ object = \"SSID\" }]",
        "outage = [{ object = \"SSID\", from = \"1s\" }]",
    ] {
        let said = run("ssis-same-role", &format!("[expect]\n{expected}\n"));
        let told = said.out + &said.err;
        assert!(said.code == 2 && told.contains("SYN006"), "{expected}: {}\n{told}", said.code);
    }
}

#[test(thorough)]
fn a_line_of_a_script_that_says_too_little_is_an_error() {
    for (line, told) in [
        ("do = \"lose\"", "SYN005"),
        ("at = \"0s\"\ntarget = \"SSIS\"", "SYN005"),
        ("at = \"0s\"\ndo = \"fail\"", "SYN005"),
        ("at = \"0s\"\ndo = \"fial\"\ntarget = \"SSIS\"", "SYN006"),
        ("at = \"0s\"\ndo = \"fail\"\ntarget = \"SSID\"", "SYN006"),
    ] {
        let said = run("ssis-same-role", &format!("[[script]]\n{line}\n"));
        let text = said.out + &said.err;
        assert!(said.code == 2 && text.contains(told), "{line}: {}\n{text}", said.code);
    }
}
