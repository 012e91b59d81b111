//! `docs/contributing/fidelity.md` is fresh, leaves no clustering rule out, and names only evidence that exists.

use callboard::disk::{files_below, portable_file_name};
use callboard::fidelity::{ClusteringRule, RuleCoverage, clustering_rules};
use callboard_sim::model::assumptions::ASSUMPTIONS;
use callboard_tests::fresh::{assert_fresh, read};
use callboard_tests::{callboard, workspace};

/// Every rule and its grade, in the order of the page.
const RULES: &str = "tests/fixtures/sheets/rules.txt";
const CONFORMANCE: &str = "cli/diagnosis/src/reference/fidelity/conformance.txt";

fn claim(id: &str) -> Option<&'static ClusteringRule> {
    clustering_rules().find(|claim| claim.id == id)
}

fn is_id(word: &str) -> bool {
    word.strip_prefix("W-").is_some_and(|rest| rest.contains('-')) || word.starts_with("AG-")
}

/// The ids that the title of a conformance scenario begins with: `W-FO-02, W-FO-05: a sentence`.
fn ids_of_title(text: &str) -> Vec<String> {
    let title = text.lines().find_map(|line| line.strip_prefix("title = \"")).unwrap_or_default();
    let Some((ids, _)) = title.split_once(':') else { return Vec::new() };
    let words = ids.split([' ', ',']).filter(|word| !word.is_empty() && *word != "and");
    words.map(str::to_owned).take_while(|word| is_id(word)).collect()
}

fn conformance() -> Vec<(String, String)> {
    let library = workspace().join("scenarios");
    let files = ["windows-clustering", "availability-groups"]
        .map(|folder| files_below(&library.join(folder), &["toml"]))
        .concat();
    let mut shown: Vec<(String, String)> = files
        .iter()
        .flat_map(|path| {
            let name = portable_file_name(path.strip_prefix(&library).unwrap().with_extension("").as_path());
            let ids = ids_of_title(&std::fs::read_to_string(path).unwrap());
            ids.into_iter().map(move |id| (id, name.clone()))
        })
        .collect();
    shown.sort();
    shown
}

#[test]
fn the_committed_page_is_what_the_program_prints() {
    let said = callboard(&["rules", "--fidelity"]);
    assert_eq!(said.code, 0);
    assert_fresh("docs/contributing/fidelity.md", &said.out);
    let totals = said.out.split("**").nth(1).unwrap().trim_end_matches(" rules");
    assert!(read("README.md").contains(&format!("| {totals} |")), "the README should say {totals}");
}

#[test]
fn every_rule_has_one_row_with_its_grade_in_their_order() {
    let rows: String =
        clustering_rules().map(|claim| format!("{} {}\n", claim.id, claim.grade.name())).collect();
    assert_eq!(rows.lines().collect::<Vec<_>>(), read(RULES).lines().collect::<Vec<_>>());
}

#[test(thorough)]
fn conformance_scenarios_are_named_by_the_rows_of_the_ids_in_their_titles() {
    let shown = conformance();
    let expected: String = shown.iter().map(|(id, name)| format!("{id} {name}\n")).collect();
    assert_fresh(CONFORMANCE, &expected);
    for (id, name) in &shown {
        let row = claim(id).unwrap_or_else(|| panic!("{name}: no rule has the id {id}"));
        assert!(row.fate.needs_evidence(), "{name} shows {id}, which is {}", row.fate.name());
        assert!(row.evidence().any(|evidence| evidence == name), "{id} does not name {name}");
    }
}

#[test(thorough)]
fn every_scenario_and_test_that_a_row_names_exists() {
    for claim in clustering_rules() {
        for evidence in claim.evidence() {
            let exists = match evidence.split_once("::") {
                Some((file, test)) => read(file).contains(&format!("fn {test}(")),
                None => workspace().join(format!("scenarios/{evidence}.toml")).is_file(),
            };
            assert!(exists, "{} names {evidence}, which does not exist", claim.id);
        }
    }
}

#[test]
fn what_is_simulated_or_checked_is_shown() {
    let shown = |claim: &&ClusteringRule| match claim.fate {
        RuleCoverage::Checked(_) => claim.codes().next().is_some(),
        _ => claim.evidence().next().is_some(),
    };
    let missing: Vec<&str> = clustering_rules()
        .filter(|claim| claim.fate.needs_evidence() && !shown(claim))
        .map(|claim| claim.id)
        .collect();
    assert!(missing.is_empty(), "no scenario, test or rule shows these: {missing:#?}");
}

#[test]
fn what_the_engine_cites_is_simulated() {
    let reasons = read("sim/src/world/reason.rs");
    let cited = reasons.split('"').filter(|text| text.starts_with("wsfc:") || text.starts_with("ag:"));
    let ids = cited
        .chain(ASSUMPTIONS.iter().map(|knob| knob.rule))
        .filter_map(|rule| rule.strip_prefix("wsfc:").or(rule.strip_prefix("ag:")));
    for id in ids {
        let row = claim(id).unwrap_or_else(|| panic!("the engine cites {id}, which has no row"));
        assert!(
            matches!(row.fate, RuleCoverage::Simulated(_)),
            "the engine cites {id}, which is said to be {}",
            row.fate.name()
        );
    }
}

#[test]
fn what_does_not_act_says_why() {
    for claim in clustering_rules() {
        if let RuleCoverage::Carried(why) | RuleCoverage::OutOfScope(why) = claim.fate {
            assert!(!why.is_empty(), "{}", claim.id);
        }
    }
}
