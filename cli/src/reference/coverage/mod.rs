//! Maps each statement of Microsoft's page on clustering SSIS to the rules, scenarios and tests that cover
//! it.

mod advice;

mod page;
mod statements;
mod tensions;

use std::collections::BTreeMap;

use callboard_validator::finding::Grade;
use callboard_validator::rule::Rule;
use callboard_validator::rules::RULES;

use crate::library;
use crate::reference::citations::{self, Citation};
use crate::reference::fidelity;
use crate::reference::messages;

pub use page::page;

#[deprecated(note = "renamed to `Evidence`")]
#[doc(hidden)]
pub use Evidence as Carrier;
#[deprecated(note = "renamed to `EvidenceIndex`")]
#[doc(hidden)]
pub use EvidenceIndex as Carriers;
#[deprecated(note = "renamed to `StatementKind`")]
#[doc(hidden)]
pub use StatementKind as Kind;

/// The kind of coverage that a statement needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StatementKind {
    /// A validation rule checks it.
    Rule,
    /// A simulated scenario shows it.
    Sim,
    /// A lesson or `compare` demonstrates it.
    Demo,
    /// A step of a change plan carries it out.
    Plan,
    /// It is only metadata or wording of the page.
    Meta,
}

impl StatementKind {
    /// Returns the name used in the coverage table.
    pub fn name(self) -> &'static str {
        match self {
            StatementKind::Rule => "rule",
            StatementKind::Sim => "sim",
            StatementKind::Demo => "demo",
            StatementKind::Plan => "plan",
            StatementKind::Meta => "meta",
        }
    }
}

/// A statement of Microsoft's page on clustering SSIS.
#[derive(Debug)]
pub struct Statement {
    /// The statement's id, such as `seed:009`.
    pub id: &'static str,
    /// The kinds of coverage that the statement needs.
    pub kinds: &'static [StatementKind],
    /// A paraphrase of the statement.
    pub says: &'static str,
}

/// A point on which Microsoft's page contradicts itself or the behavior of Windows.
#[derive(Debug)]
pub struct Tension {
    /// The conflict's id, such as `tension:T4`.
    pub id: &'static str,
    /// A description of the conflict.
    pub says: &'static str,
    /// How callboard resolves the conflict.
    pub decided: &'static str,
}

/// A recommendation from another Microsoft page, or from practice.
#[derive(Debug)]
pub struct Advice {
    /// The recommendation's id, such as `ssis:D-09`.
    pub id: &'static str,
    /// A paraphrase of the recommendation.
    pub says: &'static str,
}

/// A part of callboard that covers a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Evidence {
    /// A validation rule, by its code. The examples on its page are its tests.
    Rule(&'static str),
    /// A built-in scenario, by its path.
    Scenario(String),
    /// A test in `tests/tests/suites/manual/seed.rs`, by its name.
    Test(&'static str),
    /// An entry of `explain MESSAGE`, by its id.
    Message(&'static str),
    /// A built-in lesson, by its path.
    Lesson(String),
    /// No coverage yet; names the command that is planned to provide it.
    Awaited(&'static str),
}

impl Evidence {
    /// Returns true if this evidence provides the given kind of coverage.
    fn covers(&self, kind: StatementKind) -> bool {
        match self {
            Evidence::Rule(_) => kind == StatementKind::Rule,
            Evidence::Scenario(_) => kind == StatementKind::Sim,
            Evidence::Lesson(_) => kind == StatementKind::Demo,
            Evidence::Test(name) => (kind == StatementKind::Plan) == name.contains("_the_plan_"),
            Evidence::Message(_) | Evidence::Awaited(_) => false,
        }
    }
}

/// Returns every statement, in the order of Microsoft's page.
pub fn statements() -> &'static [Statement] {
    statements::STATEMENTS
}

/// Returns every known conflict in Microsoft's page.
pub fn tensions() -> &'static [Tension] {
    tensions::TENSIONS
}

/// Returns every recommendation from other pages and from practice.
pub fn advice() -> &'static [Advice] {
    advice::ADVICE
}

/// Returns the statements that are not covered yet. The list is now empty.
pub fn awaited() -> &'static [(&'static str, StatementKind, &'static str)] {
    &[]
}

/// The names of the tests in `tests/tests/suites/manual/seed.rs`, one per line.
const TESTS: &str = include_str!("tests.txt");

/// A source that findings can cite: a statement, conflict, recommendation, clustering rule or observation.
#[derive(Debug)]
pub struct Source {
    /// The source's id, such as `seed:059`.
    pub id: &'static str,
    /// A paraphrase of the source.
    pub says: &'static str,
    /// How callboard resolves the conflict, if the source is one.
    pub decided: Option<&'static str>,
    /// The strength of the evidence, if the source is graded.
    pub grade: Option<Grade>,
}

impl Source {
    /// Returns the pages that the source comes from.
    pub(crate) fn citations(&self) -> Vec<Citation<'static>> {
        let claim = fidelity::claims().find(|claim| claim.id == self.id);
        let id = match (claim, self.id.starts_with("O-")) {
            (Some(claim), _) => claim.source_id(),
            (None, true) => format!("observed:{}", self.id),
            (None, false) => self.id.to_owned(),
        };
        citations::of(&id).unwrap_or_default()
    }

    /// Returns the validation rules that cite this source.
    pub(crate) fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        let names_it = |named: &&str| *named == self.id || fidelity::claim_id(named) == Some(self.id);
        RULES.iter().copied().filter(move |rule| rule.sources.iter().any(names_it))
    }

    /// Looks up a source by id, ignoring case.
    pub fn named(id: &str) -> Option<Source> {
        let is = |known: &str| known.eq_ignore_ascii_case(id);
        let statement = statements().iter().find(|statement| is(statement.id));
        let statement =
            statement.map(|found| Source { id: found.id, says: found.says, decided: None, grade: None });
        let tension = tensions().iter().find(|tension| is(tension.id)).map(|found| Source {
            id: found.id,
            says: found.says,
            decided: Some(found.decided),
            grade: None,
        });
        let advice = advice().iter().find(|advice| is(advice.id));
        let advice =
            advice.map(|found| Source { id: found.id, says: found.says, decided: None, grade: None });
        let of_cluster = fidelity::claim_id(id).and_then(|id| {
            let claim = fidelity::claims().find(|claim| claim.id.eq_ignore_ascii_case(id))?;
            Some(Source { id: claim.id, says: claim.statement, decided: None, grade: Some(claim.grade) })
        });
        statement.or(tension).or(advice).or(of_cluster).or_else(|| {
            super::observed::named(id).map(|(id, says)| Source {
                id,
                says,
                decided: None,
                grade: Some(Grade::Observed),
            })
        })
    }
}

/// Finds the rules, scenarios, tests and messages that cite a source.
#[derive(Debug)]
pub struct EvidenceIndex {
    /// The paths of the built-in scenarios and lessons, keyed by the source ids that they cite.
    scenarios: BTreeMap<String, Vec<String>>,
}

impl EvidenceIndex {
    /// Builds the index from the built-in scenarios and lessons.
    pub fn new() -> Self {
        let mut scenarios: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (path, sources) in library::sources() {
            for source in sources {
                scenarios.entry(source).or_default().push(path.clone());
            }
        }
        EvidenceIndex { scenarios }
    }

    /// Returns every source id that a scenario cites.
    pub fn sources_of_scenarios(&self) -> impl Iterator<Item = &str> {
        self.scenarios.keys().map(String::as_str)
    }

    /// Returns all evidence that cites the source with this id.
    pub fn of(&self, id: &str) -> Vec<Evidence> {
        let rules =
            RULES.iter().filter(|rule| rule.sources.contains(&id)).map(|rule| Evidence::Rule(rule.code));
        let scenarios = self.scenarios.get(id).into_iter().flatten().cloned().map(evidence_from_path);
        let is_named = |test: &&str| {
            id.strip_prefix("seed:").is_some_and(|number| {
                test.split('_')
                    .skip(1)
                    .take_while(|word| word.parse::<u16>().is_ok())
                    .any(|word| word == number)
            })
        };
        let tests = TESTS.lines().filter(is_named).map(Evidence::Test);
        let messages =
            messages::entries().filter(|entry| entry.id == id).map(|entry| Evidence::Message(entry.id));
        rules.chain(scenarios).chain(tests).chain(messages).collect()
    }

    /// Returns the evidence that gives a statement one kind of coverage.
    pub fn of_kind(&self, statement: &Statement, kind: StatementKind) -> Vec<Evidence> {
        self.of(statement.id).into_iter().filter(|evidence| evidence.covers(kind)).collect()
    }
}

fn evidence_from_path(path: String) -> Evidence {
    if path.starts_with("scenarios/lessons/") { Evidence::Lesson(path) } else { Evidence::Scenario(path) }
}

impl Default for EvidenceIndex {
    fn default() -> Self {
        EvidenceIndex::new()
    }
}
