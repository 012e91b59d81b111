//! An SSIS cluster gets the same answers whether it is typed with an ordinary workstation, or collected.

use std::collections::BTreeSet;

use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::collector_script;
use callboard_tests::pages::{as_estate, examples};
use callboard_tests::served::run_script;
use callboard_validator::change::{ClusterDescription, ESTATE_FILE};
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use callboard_validator::rules::RULES;
use serde_json::Value;

/// The examples that differ, each with what only one source shows.
const NOT_SEEN: &[(&str, &str)] = &[
    ("SSIS004-1", "a command line is never collected"),
    ("SSIS009-4", "the typed estate asks for the names of another release"),
    ("SSIS020-1", "the rights of an assumed workstation are no harm in a failover"),
    ("SSIS023-1", "only the export shows which of the two resources is not online, and so is left over"),
];

/// Replaces the clients by an administrator on a workstation, and drops what only people know.
fn with_workstation(text: &str) -> String {
    let text = text
        .replace(r"CONTOSO\OPS", r"BUILTIN\Administrators")
        .replace(r"CONTOSO\dba", r"BUILTIN\Administrators");
    let mut estate: toml::Table = text.parse().unwrap();
    estate.retain(|key, _| {
        !["client", "promise", "acknowledge", "ssis", "call", "service", "timing"].contains(&key)
    });
    format!(
        "{estate}\n[[client]]\nname = 'WORKSTATION'\nuser = 'dba'\ngroups = ['BUILTIN\\Administrators']\n"
    )
}

fn ask(change: &TestFolder, line: &str) -> Value {
    serde_json::from_str(&change.run(&format!("{line} --format json")).out).unwrap_or_default()
}

fn answers(change: &TestFolder, estate: &str) -> Vec<String> {
    let hop = ask(change, &format!("hop @{estate}"))["answer"]["parts"]["word"].to_string();
    // Without SSIS, no workstation is assumed.
    if ["null", "\"NO HOP\""].contains(&hop.as_str()) {
        return vec![hop];
    }
    let steps = [
        "client-list WORKSTATION store=msdb",
        "client-save WORKSTATION store=file-system package=New",
        "lose N1",
    ];
    let verdicts = steps.map(|step| {
        ask(change, &format!("what-if @{estate} {step}"))["answer"]["verdict"].to_string().replace("-if", "")
    });
    let contradiction = (hop.contains("WORKS") && verdicts[..2].contains(&"\"no\"".to_owned()))
        .then(|| format!("{estate} works, yet is refused"));
    let plan = ask(change, &format!("plan @{estate} --change fix"));
    let steps = BTreeSet::from_iter(
        plan["steps"].as_array().into_iter().flatten().map(|step| step["title"].to_string()),
    );
    [hop]
        .into_iter()
        .chain(verdicts)
        .chain([plan["gate"]["open"].to_string()])
        .chain(steps)
        .chain(contradiction)
        .collect()
}

fn clusters() -> Vec<(String, ClusterDescription)> {
    let healthy = ["ssis-same-role", "ssis-own-role", "ssis-not-clustered", "ssis-before"].map(|name| {
        (
            name.to_owned(),
            ClusterDescription::read(
                &callboard::library::BuiltInFileReader,
                &format!("scenarios/estates/{name}.toml"),
            )
            .unwrap(),
        )
    });
    let mut all = Vec::from(healthy);
    for rule in RULES.iter().filter(|rule| rule.code.starts_with("SSIS") || rule.code.starts_with("DEL")) {
        for (number, example) in (1..).zip(examples(rule.page)) {
            let Some((name, files)) = as_estate(&example) else { continue };
            if callboard_validator::check::estate(&files, &name).estate.is_some() {
                all.extend(
                    ClusterDescription::read(&files, &name)
                        .map(|one| (format!("{}-{number}", rule.code), one)),
                );
            }
        }
    }
    all
}

fn assert_sources_agree(is_chosen: impl Fn(&str) -> bool) {
    let change = TestFolder::between("", "");
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let (mut script, mut labels, mut seen) = (String::new(), Vec::new(), BTreeSet::new());
    for (label, cluster) in clusters().into_iter().filter(|(label, _)| is_chosen(label)) {
        let mut files = cluster.files().0;
        let mut text = with_workstation(&String::from_utf8(files.remove(ESTATE_FILE).unwrap()).unwrap());
        // The smallest example leaves out two things that every export has.
        if label == "SSIS001-1" {
            text = text
                .replace("[[node.service]]", "[[node.service]]\nstart-type = 'Manual'")
                .replace("name = \"N2\"", "name = 'N2'\ndynamic-weight = 0");
        }
        files.insert("current.toml".to_owned(), text.into_bytes());
        if !seen.insert(files.clone()) {
            continue;
        }
        std::fs::create_dir_all(change.path(&format!("{label}/files"))).unwrap();
        files.iter().for_each(|(name, bytes)| {
            std::fs::write(change.path(&format!("{label}/{name}")), bytes).unwrap();
        });
        script += &format!("Open-Folder '{}'; {}", change.path(&label), collector_script(&change, "all", ""));
        labels.push(label);
    }
    run_script(&change, &script);
    let mut wrong = Vec::new();
    for label in &labels {
        let [typed, collected] =
            ["current.toml", "all"].map(|source| answers(&change, &format!("{label}/{source}")));
        if (typed != collected) != NOT_SEEN.iter().any(|(known, _)| known == label) {
            wrong.push(format!(
                "{label}\n  typed     {}\n  collected {}",
                typed.join(" "),
                collected.join(" ")
            ));
        }
    }
    if !wrong.is_empty() {
        panic!(
            "{} of {}, in {}:\n{}",
            wrong.len(),
            labels.len(),
            change.0.keep().display(),
            wrong.join("\n")
        );
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_healthy_layout_and_a_relative_store_path_keep_their_answers_in_an_export() {
    assert_sources_agree(|label| ["ssis-own-role", "SSIS016-1"].contains(&label));
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_example_keeps_its_answers_in_an_export() {
    assert_sources_agree(|_| true);
}
