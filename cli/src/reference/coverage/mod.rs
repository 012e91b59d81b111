//! What covers each statement of the source page: a rule, a scenario or a test that can fail.

mod advice;

mod page;
mod statements;
mod tensions;

use std::collections::BTreeMap;

use callboard_validator::finding::Grade;
use callboard_validator::rule::Rule;
use callboard_validator::rules::RULES;

use crate::library;
use crate::reference::fidelity;
use crate::reference::messages;

pub use page::page;

// Earlier names.
#[deprecated(note = "renamed to `Evidence`")]
pub use Evidence as Carrier;
#[deprecated(note = "renamed to `EvidenceIndex`")]
pub use EvidenceIndex as Carriers;
#[deprecated(note = "renamed to `StatementKind`")]
pub use StatementKind as Kind;

/// What a statement asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StatementKind {
    /// The validator decides it.
    Rule,
    /// The simulator shows it.
    Sim,
    /// A lesson or comparison shows it.
    Demo,
    /// A step of a plan.
    Plan,
    /// Provenance or wording.
    Meta,
}

impl StatementKind {
    /// Its word in the table.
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

/// A statement of the source page.
#[derive(Debug)]
pub struct Statement {
    /// `seed:009`.
    pub id: &'static str,
    /// What it asks for.
    pub kinds: &'static [StatementKind],
    /// What it says, in our words.
    pub says: &'static str,
}

/// A place where the source page conflicts with itself or with Windows.
#[derive(Debug)]
pub struct Tension {
    /// `tension:T4`.
    pub id: &'static str,
    /// The conflict.
    pub says: &'static str,
    /// What was decided.
    pub decided: &'static str,
}

/// A rule that the source page does not know.
#[derive(Debug)]
pub struct Advice {
    /// `ssis:D-09`.
    pub id: &'static str,
    /// What it says.
    pub says: &'static str,
}

/// What covers a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Evidence {
    /// A rule, by its code; its page's examples fail without it.
    Rule(&'static str),
    /// A scenario of the library, by its file.
    Scenario(String),
    /// A test of `tests/tests/suites/manual/seed.rs`.
    Test(&'static str),
    /// An entry of `explain MESSAGE`, by its id.
    Message(&'static str),
    /// A lesson of the library, by its file.
    Lesson(String),
    /// Nothing so far: the command that will show it.
    Awaited(&'static str),
}

impl Evidence {
    /// Whether it can cover what a statement asks for.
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

/// Every statement, in the order of the page.
pub fn statements() -> &'static [Statement] {
    statements::STATEMENTS
}

/// Every tension.
pub fn tensions() -> &'static [Tension] {
    tensions::TENSIONS
}

/// Every piece of advice from elsewhere.
pub fn advice() -> &'static [Advice] {
    advice::ADVICE
}

/// Statements that wait for a command: none.
pub fn awaited() -> &'static [(&'static str, StatementKind, &'static str)] {
    &[]
}

/// Tests of `tests/tests/suites/manual/seed.rs`, a name a line.
const TESTS: &str = include_str!("tests.txt");

/// A statement, tension, piece of advice or clustering rule, as findings name it.
#[derive(Debug)]
pub struct Source {
    /// Its id with the sheet, such as `seed:059`.
    pub id: &'static str,
    /// What it says.
    pub says: &'static str,
    /// What was decided, where sources conflict.
    pub decided: Option<&'static str>,
    /// How far to trust it, where the sheet says so.
    pub grade: Option<Grade>,
}

impl Source {
    /// The rules that rest on it.
    pub(crate) fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        let names_it = |named: &&str| *named == self.id || fidelity::id_in(named) == Some(self.id);
        RULES.iter().copied().filter(move |rule| rule.sources.iter().any(names_it))
    }

    /// The source of that id, ignoring case.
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
        let of_cluster = fidelity::id_in(id).and_then(|id| {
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

/// What covers what, read from the table of rules, the library and the tests.
#[derive(Debug)]
pub struct EvidenceIndex {
    /// The scenarios and lessons of the library by the sources they name.
    scenarios: BTreeMap<String, Vec<String>>,
}

impl EvidenceIndex {
    /// Reads the library.
    pub fn new() -> Self {
        let mut scenarios: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (path, sources) in library::sources() {
            for source in sources {
                scenarios.entry(source).or_default().push(path.clone());
            }
        }
        EvidenceIndex { scenarios }
    }

    /// Every source that a scenario names.
    pub fn sources_of_scenarios(&self) -> impl Iterator<Item = &str> {
        self.scenarios.keys().map(String::as_str)
    }

    /// Everything that names a source.
    pub fn of(&self, id: &str) -> Vec<Evidence> {
        let rules =
            RULES.iter().filter(|rule| rule.sources.contains(&id)).map(|rule| Evidence::Rule(rule.code));
        let scenarios = self.scenarios.get(id).into_iter().flatten().cloned().map(of_file);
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

    /// What covers one thing that a statement asks for.
    pub fn of_kind(&self, statement: &Statement, kind: StatementKind) -> Vec<Evidence> {
        self.of(statement.id).into_iter().filter(|evidence| evidence.covers(kind)).collect()
    }
}

fn of_file(path: String) -> Evidence {
    if path.starts_with("scenarios/lessons/") { Evidence::Lesson(path) } else { Evidence::Scenario(path) }
}

impl Default for EvidenceIndex {
    fn default() -> Self {
        EvidenceIndex::new()
    }
}
