//! Laws of the default answers of `report` and `what-if`: they leave out no harm, and a name is only a name.

use std::collections::BTreeSet;

use callboard_tests::answers::{headline, plain_words, shown, shown_rows, shown_under};
use callboard_tests::callboard_on;
use callboard_tests::cases::QUICK_SHARE;
use callboard_tests::shaped_clusters::{FLAWS, flawed, set_key};
use callboard_tests::small_clusters::files_with;
use serde_json::{Value as Json, json};

use super::{items, string};

const WHAT_IFS: [&str; 3] = [
    "what-if estate.toml lose Alpha",
    "what-if estate.toml lose Alpha Bravo",
    "what-if estate.toml drain Alpha",
];
/// Facts to leave unread: the list, the name of its table, and the key.
const UNREAD: [(&str, &str, &str); 3] = [
    ("resource", "Near address", "possible-owners"),
    ("resource", "Mail disk", "depends-on"),
    ("replica", "Bravo", "synchronization-state"),
];
/// The kinds of reasons that are a harm to a named object.
const HARMS: [&str; 5] = ["role-offline", "wrong-configuration", "not-working", "access-lost", "overload"];

/// Estates with one to three flaws. Every second one also has an unread fact.
fn estates() -> impl Iterator<Item = (String, String)> {
    flawed(1).enumerate().map(|(number, (mut context, shape, mut estate))| {
        for (name, spoil) in FLAWS.iter().cycle().skip(number + 5).step_by(6).take(number % 3) {
            if spoil(&mut estate, shape) {
                context += &format!(", {name}");
            }
        }
        let (list, name, key) = UNREAD[number / 2 % UNREAD.len()];
        if number % 2 == 0 && set_key(&mut estate, list, name, "unknown", json!([key])) {
            context += &format!(", {key} of {name} unread");
        }
        (context, toml::to_string(&estate).unwrap())
    })
}

fn ask(estate: &str, question: &str) -> Json {
    let words: Vec<&str> = question.split(' ').chain(["--format", "json"]).collect();
    let said = callboard_on(files_with(estate), &words);
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{question}: {}\n{estate}", said.err))
}

/// Facts of one kind in a full result, and the part of the default answer that must have them.
struct Demand {
    kind: &'static str,
    facts: Vec<String>,
    shown: String,
}

impl Demand {
    fn new<'a>(kind: &'static str, facts: impl Iterator<Item = &'a str>, shown: impl AsRef<str>) -> Demand {
        Demand { kind, facts: facts.map(plain_words).collect(), shown: plain_words(shown.as_ref()) }
    }

    /// Returns the facts that are neither shown nor covered by an "N more".
    fn left_out(&self) -> BTreeSet<&String> {
        let missing: BTreeSet<&String> =
            self.facts.iter().filter(|fact| !self.shown.contains(*fact)).collect();
        let words: Vec<&str> = self.shown.split(' ').collect();
        let counts = words
            .windows(2)
            .filter(|pair| pair[1] == "more")
            .filter_map(|pair| pair[0].parse::<usize>().ok());
        if missing.len() <= counts.sum() { BTreeSet::new() } else { missing }
    }
}

fn demands_of_report(result: &Json) -> Vec<Demand> {
    let (answer, report) = (&result["answer"], &result["estates"][0]);
    let problems = ["broken_now", "mistakes"].into_iter().flat_map(|list| items(&report["diagnosis"][list]));
    let undecided = items(&report["failures"]["rows"])
        .iter()
        .filter(|row| row["kind"] == "server" && row["survives"] == "unknown");
    let unknown_rows: String = shown_rows(answer).filter(|row| row.contains("unknown")).collect();
    let role_at_risk = (report["data"]["loss"] == "possible").then_some("Shop");
    vec![
        Demand::new(
            "problem",
            problems.map(|one| string(&one["summary"])),
            shown_under(answer, &["problem", "note"]),
        ),
        Demand::new("data at risk", role_at_risk.into_iter(), shown_under(answer, &["data"])),
        Demand::new(
            "undecided server",
            undecided.flat_map(|row| items(&row["names"])).map(string),
            shown_under(answer, &["unknown", "caution", "risk"]) + &unknown_rows,
        ),
    ]
}

fn demands_of_what_if(result: &Json) -> Vec<Demand> {
    let answer = &result["answer"];
    let names = |kinds: &'static [&str], fields: [&'static str; 3]| {
        let reasons =
            items(&answer["reasons"]).iter().filter(move |one| kinds.contains(&string(&one["kind"])));
        reasons.filter_map(move |one| fields.iter().find_map(|field| one[field].as_str()))
    };
    let losses = items(&answer["data_loss"]).iter().filter(|one| one["loss"] != "none");
    let unread =
        names(&["missing-fact"], ["resource", "role", "node"]).filter(|_| answer["verdict"] == "unknown");
    vec![
        Demand::new(
            "harm",
            names(&HARMS, ["role", "object", "node"]),
            headline(answer) + "\n" + &shown_under(answer, &["problem"]),
        ),
        Demand::new("data loss", losses.map(|one| string(&one["to"])), shown_under(answer, &["data"])),
        Demand::new("missing fact", unread, shown_under(answer, &["unknown"])),
    ]
}

#[test(thorough)]
fn each_problem_data_loss_and_deciding_unknown_is_shown_or_counted() {
    let mut omissions = Vec::new();
    let mut kinds = BTreeSet::new();
    for (context, estate) in estates() {
        for question in ["report estate.toml"].into_iter().chain(WHAT_IFS) {
            let result = ask(&estate, question);
            let demands = if question.starts_with("report") {
                demands_of_report(&result)
            } else {
                demands_of_what_if(&result)
            };
            for demand in demands.iter().filter(|demand| !demand.facts.is_empty()) {
                kinds.insert(demand.kind);
                let missing = demand.left_out();
                if !missing.is_empty() {
                    omissions.push(format!(
                        "{question} omits {} {missing:?} with {context}:\n{}",
                        demand.kind,
                        shown(&result["answer"])
                    ));
                }
            }
        }
    }
    assert!(omissions.is_empty(), "{}", omissions.join("\n"));
    assert_eq!(kinds.len(), 6, "the estates have only {kinds:?}");
}

#[test(thorough)]
fn a_name_that_is_an_english_word_changes_only_that_name() {
    const WORDS: [&str; 3] = ["Data", "Test", "Import"];
    const RENAMED: [&str; 4] = ["Mail", "Shop", "Mail service", "Mail disk"];
    let step = if cfg!(thorough) { 1 } else { QUICK_SHARE as usize };
    for (number, (context, estate)) in estates().step_by(step).enumerate() {
        let estate = estate.replace("\"Data\"", "\"Volume\"");
        let renames = RENAMED.iter().cycle().skip(number).zip(WORDS);
        // A letter more makes each word a plain name, which sorts at the same place.
        let [as_words, as_names] = ["", "q"].map(|ending| {
            renames.clone().fold(estate.clone(), |text, (old, new)| {
                text.replace(&format!("\"{old}\""), &format!("\"{new}{ending}\""))
            })
        });
        for question in ["report estate.toml", WHAT_IFS[0]] {
            let [found, plain] = [&as_words, &as_names].map(|estate| shown(&ask(estate, question)["answer"]));
            let expected = WORDS.iter().fold(plain, |text, word| text.replace(&format!("{word}q"), word));
            assert!(found == expected, "{question} with {context}:\n{found}\nshould be\n{expected}");
        }
    }
}
