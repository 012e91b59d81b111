//! Every statement of the source page is carried by something that can fail, for everything it asks for.

use callboard::coverage::{EvidenceIndex, StatementKind, advice, page_conflicts, statements};
use callboard_tests::callboard;
use callboard_tests::fresh::{assert_fresh, read};

const TESTS: &str = "cli/diagnosis/src/reference/coverage/tests.txt";
const STATEMENTS: &str = "tests/fixtures/sheets/statements.txt";

#[test]
fn every_statement_is_carried_for_everything_it_asks_for() {
    let index = EvidenceIndex::new();
    let mut bare = Vec::new();
    for statement in statements() {
        let of_kind = |kind: &&StatementKind| index.of_kind(statement, **kind).is_empty();
        bare.extend(statement.kinds.iter().filter(of_kind).map(|kind| (statement.id, kind.name())));
    }
    assert!(bare.is_empty(), "nothing carries these: {bare:?}");
}

#[test]
fn every_tension_and_every_piece_of_advice_is_carried() {
    let index = EvidenceIndex::new();
    let ids =
        page_conflicts().iter().map(|tension| tension.id).chain(advice().iter().map(|advice| advice.id));
    for id in ids {
        assert!(!index.of(id).is_empty(), "nothing carries {id}");
    }
    assert_eq!((page_conflicts().len(), advice().len()), (16, 25));
}

/// A source that is misspelt carries nothing, and nobody would miss it.
#[test]
fn scenarios_name_sources_that_exist() {
    let index = EvidenceIndex::new();
    for source in index.sources_of_scenarios() {
        let is_statement = statements().iter().any(|statement| statement.id == source);
        let is_tension = page_conflicts().iter().any(|tension| tension.id == source);
        let is_rule = callboard_sim::delegation::rules::by_id(source).is_some();
        assert!(
            is_statement || is_tension || is_rule,
            "{source} is no statement, tension or rule of delegation"
        );
    }
}

#[test]
fn the_list_of_tests_is_that_of_the_suite() {
    let suite = read("tests/suites/manual/seed.rs");
    let names = suite.lines().filter_map(|line| line.strip_prefix("fn ")?.split('(').next());
    let tests: String =
        names.filter(|name| name.starts_with("seed_")).map(|name| format!("{name}\n")).collect();
    assert_fresh(TESTS, &tests);
}

#[test]
fn the_committed_page_is_what_the_program_prints() {
    let said = callboard(&["rules", "--coverage"]);
    assert_eq!(said.code, 0);
    assert_fresh("docs/contributing/coverage.md", &said.out);
}

#[test]
fn every_statement_asks_for_what_the_procedure_needs() {
    let listed = read(STATEMENTS);
    let numbers = listed.lines().map(|line| line.split(' ').next().unwrap());
    let known: Vec<&str> = statements().iter().map(|statement| statement.id).collect();
    assert_eq!(numbers.map(|number| format!("seed:{number}")).collect::<Vec<_>>(), known);
    for (line, statement) in listed.lines().zip(statements()) {
        // Literals are matched by rules and have no kinds of their own.
        if let Some((_, kinds)) = line.split_once(' ') {
            let own: Vec<&str> = statement.kinds.iter().map(|kind| kind.name()).collect();
            assert_eq!(own.join(", "), kinds, "{}", statement.id);
        }
    }
}
