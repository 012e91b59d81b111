//! Readers see a source by title and address. Its id appears only in JSON and behind `-v`.

use callboard::disk::{files_below, portable_file_name};
use callboard::{citations, coverage, fidelity, messages};
use callboard_tests::fresh::{assert_fresh, read};
use callboard_tests::{Overlay, callboard, callboard_on, workspace};
use callboard_validator::finding::Grade;
use callboard_validator::rules::RULES;

const PREFIXES: [&str; 7] = ["seed:", "tension:", "wsfc:", "ag:", "ssis:", "delegation:", "chains:"];

fn ids_in(text: &str) -> Vec<&str> {
    let is_id = |word: &&str| {
        let rest = PREFIXES.iter().find_map(|prefix| word.strip_prefix(prefix)).unwrap_or_default();
        rest.starts_with(|c: char| c.is_ascii_uppercase() || c.is_ascii_digit())
    };
    text.split(|c: char| !c.is_ascii_alphanumeric() && !":-".contains(c)).filter(is_id).collect()
}

#[test(thorough)]
fn every_cited_id_is_in_the_table() {
    let engine = ["sim/src", "scenarios/lessons"]
        .map(|folder| files_below(&workspace().join(folder), &["rs", "toml"]));
    let engine: String = engine.concat().iter().map(|path| std::fs::read_to_string(path).unwrap()).collect();
    let mut ids = ids_in(&engine);
    assert!(ids.len() > 300, "{}", ids.len());
    ids.extend(RULES.iter().flat_map(|rule| rule.sources));
    ids.extend(
        messages::entries().flat_map(|entry| entry.sources).filter(|source| !source.starts_with("https://")),
    );
    ids.extend(coverage::statements().iter().map(|statement| statement.id));
    ids.extend(coverage::page_conflicts().iter().map(|tension| tension.id));
    ids.extend(coverage::advice().iter().map(|advice| advice.id));
    ids.sort_unstable();
    ids.dedup();
    ids.retain(|id| citations::pages_for_source_id(id).is_none());
    assert!(ids.is_empty(), "add these to cli/diagnosis/src/reference/citations/ids.txt: {ids:?}");
}

#[test]
fn a_documented_clustering_rule_names_a_page() {
    for claim in fidelity::clustering_rules() {
        let pages = citations::pages_for_source_id(&claim.source_id())
            .unwrap_or_else(|| panic!("{} has no row", claim.id));
        assert!(claim.grade != Grade::Documented || !pages.is_empty(), "{}", claim.id);
    }
}

#[test(thorough)]
fn a_rule_page_ends_with_the_sources_of_its_rule() {
    let mut checked = 0;
    for path in files_below(&workspace().join("validator/check/src/rules"), &["md"]) {
        let name = portable_file_name(path.strip_prefix(workspace()).unwrap());
        let page = read(&name);
        let rule = RULES.iter().find(|rule| page.starts_with(&format!("# {} ", rule.code))).unwrap();
        let body = page.split("\n**Sources.**").next().unwrap().trim_end();
        assert_fresh(&name, &format!("{body}\n\n{}", citations::format_sources_section(rule)));
        assert_eq!(ids_in(body), [""; 0], "{name}");
        checked += 1;
    }
    assert_eq!(checked, RULES.len());
}

#[test]
fn a_citation_has_title_place_and_address() {
    assert_eq!(
        citations::pages_for_source_id("seed:059").unwrap()[0].to_string(),
        "Integration Services (SSIS) in a Cluster (procedure 2, step 7): \
         https://learn.microsoft.com/sql/integration-services/service/integration-services-ssis-in-a-cluster"
    );
    assert_eq!(citations::pages_for_source_id("wsfc:W-RG-05"), Some(Vec::new()), "an assumption has no page");
    assert_eq!(citations::pages_for_source_id("seed:999"), None);
}

#[test(thorough)]
fn the_fixes_in_a_report_name_no_id() {
    let report = callboard(&["report", "shipped:k2d", "--format", "json"]).out;
    let effects: Vec<&str> = report.lines().filter(|line| line.contains("\"effect\": \"Allowed")).collect();
    assert!(
        effects.iter().any(|effect| effect.contains("(no double hop); the owner changes")),
        "{effects:?}"
    );
    assert_eq!(ids_in(&effects.concat()), [""; 0]);
}

#[test]
fn diagrams_lessons_and_message_titles_name_no_id() {
    for command in [
        "hop shipped:k2d --client C1 --target msdb --as-stated --format mermaid",
        "lesson double-hop --answers",
        "explain 18456",
    ] {
        let said = callboard(&command.split(' ').collect::<Vec<_>>());
        assert_eq!((said.code, ids_in(&said.out)), (0, vec![]), "{command}");
    }
}

#[test]
fn the_errors_that_stop_a_command_name_no_id() {
    let estate = b"windows-server = '2019'\nnode = [{ name = 'N1', node-weight = 'heavy' }]";
    let files = Overlay([("bad.toml".to_owned(), estate.to_vec())].into());
    let said = callboard_on(files, &["what-if", "bad.toml", "lose", "N1"]);
    assert!(said.err.contains("`callboard explain SYN003`"), "{}", said.err);
    assert_eq!(ids_in(&said.err), [""; 0]);
}

#[test]
fn ids_are_shown_only_on_request() {
    for command in ["explain SSIS018", "explain 1135", "hop shipped:k2d"] {
        let words: Vec<&str> = command.split(' ').collect();
        assert_eq!(ids_in(&callboard(&words).out), [""; 0], "{command}");
        assert!(!ids_in(&callboard(&[&words[..], &["-v"]].concat()).out).is_empty(), "{command} -v");
    }
}
