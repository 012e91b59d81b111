//! What real clusters were seen to do: the page about it, and what scenarios can't expect.

use callboard_tests::answers::shown_under;
use callboard_tests::fresh::{assert_fresh, read};
use callboard_tests::{Overlay, callboard, callboard_on};
use serde_json::{Value, json};

const ABOUT: &str = "\
Each observation was published by the people who made it. Those that an estate can express are scenarios: run them with
`callboard run shipped:observed`. One agrees if the outcome and the order of events are the same, and each time is within 1 s or
20 %. Where the source leaves something open, one allowed value is enough, and the note says so.

The simulator was corrected with these observations at hand, so this is no independent test. No live cluster was used.";

/// What was seen, its source, and why it has no scenario.
#[rustfmt::skip]
const WITHOUT_SCENARIO: [[&str; 5]; 3] = [
    ["O-007", "With DynamicQuorum 0, one node runs on without the other and without the witness",
        "https://github.com/Jamonygr/windows-failover-clustering-lab", "can't be judged",
        "The witness was taken offline by hand in between, and the cause is not known. callboard stops this cluster."],
    ["O-045", "The role of a virtual machine gets its name, and the resource a prefix",
        "https://github.com/jmaughmer/foreman_hyperv", "can't be expressed", "No verb creates a role."],
    ["O-046", "A role with resources is removed only together with them",
        "https://github.com/jmaughmer/foreman_hyperv", "can't be expressed", "No verb removes a role."],
];

fn run_line_json(arguments: &str) -> Value {
    serde_json::from_str(&callboard(&arguments.split(' ').chain(["--format=json"]).collect::<Vec<_>>()).out)
        .unwrap()
}

#[test(thorough)]
fn the_page_lists_every_observation() {
    let mut rows: Vec<(String, String)> = WITHOUT_SCENARIO
        .map(|[id, seen, source, result, note]| {
            (id.to_owned(), format!("| {id} | {seen} ([source]({source})) | {result} | {note} |\n"))
        })
        .into();
    let (mut agree, mut judged) = (0, 0);
    for run in run_line_json("run scenarios/observed")["runs"].as_array().unwrap() {
        let [id, seen, path] = ["id", "title", "path"].map(|key| run[key].as_str().unwrap());
        let text = read(path);
        let comments: Vec<&str> = text.lines().filter_map(|line| line.strip_prefix("# ")).collect();
        let (source, note) = (comments[0].strip_prefix("Source: ").unwrap(), comments[1..].join(" "));
        // The scenario of a known difference expects what callboard does.
        let agrees = run["verdict"] == "pass" && !note.starts_with("Differs: ");
        (agree, judged) = (agree + usize::from(agrees), judged + 1);
        rows.push((
            id.to_owned(),
            format!(
                "| [{id}](../../{path}) | {seen} ([source]({source})) | {} | {} |\n",
                if agrees { "agrees" } else { "**differs**" },
                note.trim_start_matches("Differs: ")
            ),
        ));
        assert!(callboard(&["explain", &format!("observed:{id}")]).out.contains(seen), "{id}");
    }
    rows.sort();
    assert!((1..).zip(&rows).all(|(number, (id, _))| *id == format!("O-{number:03}")));
    assert!(agree * 100 >= judged * 95 && read("README.md").contains(&format!("| {agree} of {judged} |")));
    let (agreeing, others): (Vec<String>, Vec<String>) =
        rows.into_iter().map(|(_, row)| row).partition(|row| row.contains("| agrees |"));
    let table = |rows: Vec<String>| {
        format!("| | What was seen | callboard | Note |\n|---|---|---|---|\n{}", rows.concat())
    };
    assert_fresh(
        "docs/contributing/observed.md",
        &format!(
            "# callboard and real clusters\n\n<!-- Generated from scenarios/observed by tests/suites/engine/observed.rs. -->\n\n\
             callboard agrees with **{agree} of {judged}** published observations that can be judged.\n\n{ABOUT}\n\n\
             ## Different, or not judged\n\n{}\n## In agreement\n\n{}",
            table(others),
            table(agreeing)
        ),
    );
}

#[test]
fn a_run_says_how_long_both_sides_had_a_role() {
    let run = run_line_json("run shipped:o-017-both-sides-have-the-role");
    assert_eq!(
        run["runs"][0]["overlaps"],
        json!([{ "role": "Role", "node": "N2", "from_ms": 10_600, "online_from_ms": 11_600, "to_ms": 21_200 }])
    );
    assert!(run["answer"].to_string().contains("for 10.6 s, because"));
    assert_eq!(
        run_line_json("what-if shipped:ag3 network-cut between=N1,N2+N3")["run"]["overlaps"],
        Value::Null
    );
}

#[test(thorough)]
fn a_survival_by_coin_toss_is_no_yes() {
    for (question, verdict, by_coin_toss) in [
        ("ag2 lose N1", "unknown", true),
        ("ag2 lose N2", "unknown", true),
        ("ssis-own-role witness-loss then lose N1", "unknown", true),
        ("m4 lose N1 N2", "unknown", true),
        ("m3 lose N1 then lose N2", "unknown", true),
        ("m4 lose N1", "yes", false),
        ("ag2 shutdown N2", "yes-if", false),
        ("ag2w lose N1", "yes-if", false),
    ] {
        let answer = &run_line_json(&format!("what-if shipped:{question}"))["answer"];
        assert_eq!(
            (&answer["verdict"], answer["by_coin_toss"] == true),
            (&json!(verdict), by_coin_toss),
            "{question}"
        );
        assert_eq!(shown_under(answer, &["caution"]).contains("which node holds the vote"), by_coin_toss);
    }
    assert!(callboard(&["what-if", "shipped:k2d", "witness-loss"]).out.contains("if N1 or N2 failed"));
}

#[test]
fn a_sweep_finds_the_short_interruption_of_the_standby() {
    let points = run_line_json("sweep shipped:ag2w")["points_of_failure"].clone();
    let hits = |fault: &str| {
        points.as_array().unwrap().iter().any(|point| point["fault"] == fault && point["resource"] == "AG")
    };
    assert!(hits("network-cut N2 lasts 1s") && !hits("network-cut N2"), "{points}");
}

#[test(thorough)]
fn events_and_votes_that_differ_fail_a_scenario() {
    for (expect, code, said) in [
        ("event = [{ id = 1135, node = 'N2', to = '10.599s' }]", 1, "logged at 10.6 s"),
        ("event = [{ id = 1135, node = 'N2', from = '10.601s' }]", 1, "logged at 10.6 s"),
        ("event = [{ id = 1135, node = 'N1' }]", 1, "never logged"),
        ("event = [{ id = 1135 }]", 2, "needs an `id` and a `node`"),
        ("votes = ['N1', 'N2']", 1, "(s.toml:5)"),
        ("votes = ['N2', 'Witness']", 1, "3 votes"),
        ("votes = ['N9']", 2, "no node is named"),
    ] {
        let text = format!(
            "title = 't'\nestate = 'shipped:ag2w'\nscript = [{{ at = 0, do = 'node-power-off', target = 'N1' }}]\n[expect]\n{expect}"
        );
        let run =
            callboard_on(Overlay([("s.toml".to_owned(), text.into_bytes())].into()), &["run", "s.toml"]);
        assert!(run.code == code && format!("{}{}", run.out, run.err).contains(said), "{expect}: {run:?}");
    }
}
