//! Laws of the list of problems: what it must find, what it must not, and that all commands agree on it.

use std::collections::BTreeSet;

use callboard_tests::answers::{plain_words, shown};
use callboard_tests::cases::thinned;
use callboard_tests::changes::TestFolder;
use callboard_tests::shaped_clusters::{Shape, flawed};
use serde_json::Value as Json;

use super::{items, string};

/// An estate in a folder of its own.
struct Stated(TestFolder);

impl Stated {
    fn new(estate: &Json) -> Stated {
        Stated::of_text(&toml::to_string(estate).unwrap())
    }

    fn of_text(text: &str) -> Stated {
        Stated(TestFolder::between(text, ""))
    }

    fn ask(&self, command: &str, rest: &str) -> Json {
        let said = self.0.run(&format!("{command} @current.toml {rest} --format json"));
        serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{command} {rest}: {}", said.err))
    }

    fn report(&self) -> Json {
        self.ask("report", "")["estates"][0].take()
    }
}

/// The number of shapes in which each flaw is tried.
fn shapes_per_flaw() -> usize {
    if cfg!(thorough) { 3 } else { 1 }
}

fn problems(list: &Json) -> Vec<(&str, &str)> {
    let all = items(&list["broken_now"]).iter().chain(items(&list["mistakes"]));
    all.map(|one| (string(&one["text"]), string(&one["advice"]))).collect()
}

#[test(thorough)]
fn a_well_built_cluster_has_nothing_to_fix_and_no_warning() {
    for shape in (0..12).map(Shape::drawn) {
        let report = Stated::new(&shape.estate()).report();
        let diagnosis = &report["diagnosis"];
        assert_eq!(diagnosis["status"], "nothing-to-fix", "{shape:?}: {diagnosis:#}");
        assert_eq!(report["findings"]["warnings"], 0, "{shape:?}: {:#}", report["findings"]);
        let names_main_site = |limit: &Json| {
            string(&limit["condition"]).contains(if shape.states_sites { "Town" } else { "10.1.0.0/24" })
        };
        assert_eq!(
            items(&diagnosis["limits"]).iter().any(names_main_site),
            shape.has_recovery_site,
            "{shape:?}"
        );
        assert_eq!(report["data"]["loss"] == "possible", shape.has_recovery_site, "{shape:?}");
    }
}

#[test]
fn a_flaw_is_a_problem_in_every_command_and_hides_no_loss() {
    for (context, shape, estate) in thinned(flawed(shapes_per_flaw())) {
        let stated = Stated::new(&estate);
        let report = stated.report();
        let diagnosis = &report["diagnosis"];
        let listed = problems(diagnosis);
        assert!(!listed.is_empty(), "{context}: {diagnosis:#}");

        assert_eq!(problems(&stated.ask("validate", "")["answer"]["problems"]), listed, "{context}");
        let fix = stated.ask("plan", "--change fix");
        assert_eq!(problems(&fix["origin"]["problems"]), listed, "{context}");
        assert_eq!(items(&fix["steps"]).is_empty(), diagnosis["fix_command"].is_null(), "{context}");
        let loss = stated.ask("what-if", "lose Alpha")["answer"].take();
        if !string(&loss["verdict"]).starts_with("yes") {
            assert_eq!(problems(&loss["problems"]), listed, "{context}");
        }

        let limits: Vec<&str> =
            items(&diagnosis["limits"]).iter().map(|one| string(&one["condition"])).collect();
        assert!(
            limits.iter().all(|limit| !limit.contains("Alpha") && !limit.contains("Bravo")),
            "{context}: {limits:?}"
        );
        assert!(
            limits.iter().any(|limit| limit.contains("Mail disk") || limit.contains("disks")),
            "{context}: {limits:?}"
        );
        if shape.has_recovery_site {
            let main_site = if shape.states_sites { "Town" } else { "10.1.0.0/24" };
            assert!(limits.iter().any(|limit| limit.contains(main_site)), "{context}: {limits:?}");
            assert_ne!(report["data"]["loss"], "none", "{context}");
        }
    }
}

#[test(thorough)]
fn a_patch_night_has_one_verdict() {
    let sound = (0..8).map(Shape::drawn).map(|shape| (format!("{shape:?}"), shape, shape.estate()));
    let mut gates = BTreeSet::new();
    for (context, _, estate) in sound.chain(flawed(shapes_per_flaw())) {
        let stated = Stated::new(&estate);
        let (asked, plan) = (stated.ask("what-if", "patch"), stated.ask("plan", "--change patch"));
        let is_open = plan["gate"]["open"] == true;
        gates.insert(is_open);
        if is_open {
            assert_eq!(asked["answer"]["verdict"], plan["answer"]["verdict"], "{context}");
        } else {
            let reason = string(&plan["gate"]["reasons"][0]["text"]);
            let said = shown(&asked["answer"]);
            assert!(plain_words(&said).contains(&plain_words(reason)), "{context}: {reason}\n{said}");
        }
    }
    assert_eq!(gates.len(), 2);
}

/// New names, which sort the other way round. The ids of the nodes stay, because Windows goes by them.
const RENAMES: [(&str, &str); 9] = [
    ("Alpha", "Zulu"),
    ("Bravo", "Yankee"),
    ("Charlie", "Xray"),
    ("Remote", "Afar"),
    ("Shop", "Basket"),
    ("Lan", "Public"),
    ("Wan", "Backbone"),
    ("Town", "Works"),
    ("Village", "Annex"),
];

/// Returns the words of a text, sorted: a list of names may have any order.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = text.split(|c: char| !c.is_alphanumeric()).map(str::to_owned).collect();
    words.retain(|word| !word.is_empty());
    words.sort();
    words
}

/// Returns what a diagnosis says, in the names from before [`RENAMES`].
fn gist(stated: &Stated) -> BTreeSet<Vec<String>> {
    let diagnosis = stated.report()["diagnosis"].take();
    let limits = items(&diagnosis["limits"]).iter().map(|one| string(&one["condition"]));
    let texts = problems(&diagnosis).into_iter().flat_map(|(text, advice)| [text, advice]).chain(limits);
    let others = ["headline", "exposure", "survival"].map(|key| diagnosis[key].as_str().unwrap_or_default());
    texts.chain(others).map(|text| words(&restore_names(text))).collect()
}

fn restore_names(text: &str) -> String {
    RENAMES.iter().fold(text.to_owned(), |text, (old, new)| text.replace(new, old))
}

fn steps(stated: &Stated, change: &str) -> Vec<Vec<String>> {
    let plan = stated.ask("plan", change);
    items(&plan["steps"]).iter().map(|step| words(&restore_names(string(&step["title"])))).collect()
}

#[test(thorough)]
fn names_and_the_order_of_tables_change_no_diagnosis_and_no_order_of_steps() {
    let step = if cfg!(thorough) { 1 } else { 3 };
    for (context, _, mut estate) in flawed(1).step_by(step) {
        let original = Stated::new(&estate);
        for list in ["node", "network", "group", "resource", "replica"] {
            estate[list].as_array_mut().unwrap().reverse();
        }
        let text = toml::to_string(&estate).unwrap();
        let other = Stated::of_text(&RENAMES.iter().fold(text, |text, (old, new)| text.replace(old, new)));
        assert_eq!(gist(&other), gist(&original), "{context}");
        for change in ["--change fix", "--change patch"] {
            assert_eq!(steps(&other, change), steps(&original, change), "{context}");
        }
    }
}
