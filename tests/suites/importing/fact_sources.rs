//! Where the facts of each rule come from: the page that lists it, and the law that an export keeps each fault.

use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::collector_script;
use callboard_tests::fresh::assert_fresh;
use callboard_tests::pages::{as_estate, examples};
use callboard_tests::served::run_script;
use callboard_validator::import::{COLLECTOR_PARTS, EXPORT_SCRIPT_TEXT, Relevance};
use callboard_validator::rule::Rule;
use callboard_validator::rules::RULES;
use serde_json::Value;

#[derive(Clone, Copy, PartialEq)]
enum Source {
    Query,
    Collector,
    Typed,
}

/// Returns `None` for a rule about the form of a file.
fn source_of(rule: &Rule) -> Option<Source> {
    let (family, number) = rule.code.split_at(rule.code.len() - 3);
    Some(match (family, number.parse::<u32>().unwrap()) {
        ("SYN" | "EXP", _) => return None,
        ("CLU", 7 | 9 | 28 | 39..=43 | 45 | 49 | 58..=63 | 69..=71 | 76..=80 | 84..=87) => Source::Query,
        ("CLU", 8 | 11 | 29 | 46 | 47)
        | ("SSIS", 3 | 14 | 19 | 20 | 24 | 25 | 30 | 31 | 38)
        | ("DEL", 1..=3) => Source::Typed,
        ("CLU", ..=75 | 81..=83) | ("SSIS", ..=37) | ("DEL", ..=5) => Source::Collector,
        _ => panic!("say where the facts of {} come from", rule.code),
    })
}

fn describe(relevance: Relevance) -> &'static str {
    match relevance {
        Relevance::Always => "always",
        Relevance::Never => "never",
        Relevance::ThreeNodes => "with three nodes or more",
        Relevance::SeveralRoles => "with several roles",
        Relevance::GenericServices => "with a generic service or application",
        Relevance::SharedStorage => "with a role that is no availability group",
        Relevance::SharedVolumes => "with a shared volume",
        Relevance::Ssis => "with SSIS",
        Relevance::UsedInstance => "unless no role uses that instance",
        Relevance::UsedAccount => "unless no role uses that account",
    }
}

const INTRODUCTION: &str = "# What each check needs

Look here to see whether [the replica query or the collector](../import.md) is enough for a check. `collect.ps1` also runs the query.
A check marked *typed* needs something that you add to the estate, such as clients or objectives. This page is generated. For one check, run:

```sh
callboard explain CLU043
```

## Checks

| Facts from | Checks, which `callboard rules` describes |
|---|---|
";

const PARTS: &str = "
## Parts of the collector

A part that fails makes the report UNKNOWN only if its facts could change the verdict. Otherwise it is listed under `Not checked`.
So is a part that could decide and did not run, because its block was deleted or the collector is older.

| Part | Facts | Could decide |
|---|---|---|
";

#[test]
fn the_page_of_checks_is_fresh() {
    let mut page = INTRODUCTION.to_owned();
    for (source, name) in
        [(Source::Query, "query"), (Source::Collector, "collector"), (Source::Typed, "typed")]
    {
        let rules = RULES.iter().filter(|rule| source_of(rule) == Some(source));
        page += &format!("| {name} | {} |\n", Vec::from_iter(rules.map(|rule| rule.code)).join(", "));
    }
    page += PARTS;
    for part in COLLECTOR_PARTS {
        page += &format!("| `{}` | {} | {} |\n", part.name, part.facts, describe(part.relevance));
    }
    assert_fresh("docs/reference/checks.md", &page);
}

#[test]
fn each_part_of_the_collector_states_its_facts() {
    let blocks = EXPORT_SCRIPT_TEXT
        .lines()
        .filter_map(|line| line.trim().strip_prefix("Read-Part ")?.split(' ').next());
    let names = Vec::from_iter(blocks.filter(|name| *name != "not_read"));
    assert_eq!(names, Vec::from_iter(COLLECTOR_PARTS.iter().map(|part| part.name)));
}

/// Returns the verdict of a report, with both kinds of problem as one; `None` if nothing can be simulated.
fn verdict(change: &TestFolder, file: &str) -> Option<String> {
    let report: Value = change.run(&format!("report @{file} --format json")).out.parse().ok()?;
    Some(report["answer"]["parts"]["word"].as_str()?.replace("BROKEN NOW", "FIX NEEDED"))
}

/// The examples that no export shows, by rule and number.
const NOT_SHOWN: &[&str] = &[
    // An owner that is no node.
    "SSIS005-1",
    // A command line can hold a password, and is never collected. The report lists it as not checked.
    "SSIS004-1",
];

fn states_what_no_server_knows(patch: &str) -> bool {
    const KEYS: [&str; 9] =
        ["client", "call", "promise", "acknowledge", "ssis", "import-warning", "unknown", "assume", "site"];
    let json = serde_json::to_string(&patch.parse::<toml::Table>().unwrap()).unwrap();
    KEYS.iter().any(|key| json.contains(&format!("\"{key}\":")))
}

/// Collects the first `count` bad examples of each of these rules.
fn assert_exports_agree(is_chosen: impl Fn(&Rule) -> bool, count: usize) {
    let mut wrong = Vec::new();
    let mut tried = 0;
    for rule in RULES.iter().filter(|rule| is_chosen(rule)) {
        let bad = examples(rule.page).into_iter().filter(|one| one[0].has("bad") && one[0].kind == "toml");
        for (number, example) in (1..).zip(bad.take(count)) {
            let label = format!("{}-{number}", rule.code);
            let Some((name, files)) = as_estate(&example) else { continue };
            if NOT_SHOWN.contains(&label.as_str()) || states_what_no_server_knows(&example[0].text) {
                continue;
            }
            let text = String::from_utf8_lossy(&files.0[&name]).replace("= \"k2", "= \"shipped:estates/k2");
            let change = TestFolder::between(&text, "");
            if !change.run("what-if @current.toml patch --format json").out.contains("what-if/") {
                continue;
            }
            change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
            run_script(&change, &collector_script(&change, "all", ""));
            tried += 1;
            let [typed, collected] = ["current.toml", "all"].map(|file| verdict(&change, file));
            if typed != collected {
                wrong.push(format!("{label}: typed {typed:?}, collected {collected:?}"));
            }
        }
    }
    assert!(tried >= 3 && wrong.is_empty(), "{tried} tried: {wrong:#?}");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_some_examples_keep_their_verdict_in_an_export() {
    assert_exports_agree(|rule| ["CLU043", "CLU045", "CLU075", "CLU077"].contains(&rule.code), 1);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_example_keeps_its_verdict_in_an_export() {
    assert_exports_agree(|rule| source_of(rule).is_some_and(|source| source != Source::Typed), usize::MAX);
}
