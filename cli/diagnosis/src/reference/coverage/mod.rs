//! Maps each statement of Microsoft's page on clustering SSIS to the rules, scenarios and tests that cover
//! it.

mod advice;
mod page;
mod scenarios;
mod statements;
mod tensions;

use std::collections::BTreeMap;

use callboard_validator::finding::Grade;
use callboard_validator::rule::Rule;
use callboard_validator::rules::RULES;

use crate::reference::citations::{self, Citation};
use crate::reference::fidelity;
use crate::reference::messages;

pub use page::page;

/// The way in which callboard must cover a statement of Microsoft's page on clustering SSIS.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StatementKind {
    /// A validation rule checks the statement from Microsoft's page on clustering SSIS.
    Rule,
    /// A simulated scenario demonstrates the statement from Microsoft's page on clustering SSIS.
    Sim,
    /// A lesson or `callboard compare` demonstrates the statement from Microsoft's page on clustering SSIS.
    Demo,
    /// A step of a change plan carries out the instruction from Microsoft's page on clustering SSIS.
    Plan,
    /// The statement is only metadata or wording of Microsoft's page on clustering SSIS.
    Meta,
}

impl StatementKind {
    /// Returns the lowercase name of the coverage kind, such as `rule` or `sim`.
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
    /// The id of the statement from Microsoft's page on clustering SSIS, such as `seed:009`.
    pub id: &'static str,
    /// The kinds of coverage that the statement needs, such as a validation rule or a scenario.
    pub kinds: &'static [StatementKind],
    /// A paraphrase of the statement on Microsoft's page on clustering SSIS.
    pub(crate) says: &'static str,
}

/// A point on which Microsoft's page on clustering SSIS contradicts itself or the behavior of Windows.
#[derive(Debug)]
pub struct PageConflict {
    /// The id of the contradiction in Microsoft's page on clustering SSIS, such as `tension:T4`.
    pub id: &'static str,
    /// A description of the contradiction in Microsoft's page on clustering SSIS.
    pub(crate) says: &'static str,
    /// The way in which callboard resolves the contradiction in Microsoft's page on clustering SSIS.
    pub(crate) decided: &'static str,
}

/// A recommendation about clustered SSIS from another Microsoft page, or from practice.
#[derive(Debug)]
pub struct Advice {
    /// The recommendation's id, such as `ssis:D-09`.
    pub id: &'static str,
    /// A paraphrase of the recommendation.
    pub(crate) says: &'static str,
}

/// A validation rule, scenario, test, message or lesson that covers a documented statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Evidence {
    /// A validation rule, by its code. The examples on its page are its tests.
    Rule(&'static str),
    /// A built-in scenario, by its path.
    Scenario(String),
    /// A test in `tests/suites/manual/seed.rs`, by its name.
    Test(&'static str),
    /// A known error message that `callboard explain` describes, by its id.
    Message(&'static str),
    /// A built-in lesson, by its path.
    Lesson(String),
    /// A placeholder for a documented statement that nothing checks or demonstrates yet, with the name of the
    /// command that is planned to do so.
    Awaited(&'static str),
}

impl Evidence {
    /// Returns true if this validation rule, scenario, lesson or test provides the given kind of coverage for
    /// a statement of Microsoft's page on clustering SSIS.
    fn provides_coverage(&self, kind: StatementKind) -> bool {
        match self {
            Evidence::Rule(_) => kind == StatementKind::Rule,
            Evidence::Scenario(_) => kind == StatementKind::Sim,
            Evidence::Lesson(_) => kind == StatementKind::Demo,
            Evidence::Test(name) => (kind == StatementKind::Plan) == name.contains("_the_plan_"),
            Evidence::Message(_) | Evidence::Awaited(_) => false,
        }
    }
}

/// Returns every statement of Microsoft's page on clustering SSIS, in page order.
pub fn statements() -> &'static [Statement] {
    statements::SSIS_PAGE_STATEMENTS
}

/// Returns every known contradiction in Microsoft's page on clustering SSIS.
pub fn page_conflicts() -> &'static [PageConflict] {
    tensions::SSIS_PAGE_CONTRADICTIONS
}

/// Returns every recommendation about clustered SSIS from other Microsoft pages and from practice.
pub fn advice() -> &'static [Advice] {
    advice::SSIS_RECOMMENDATIONS
}

/// The names of the tests in `tests/suites/manual/seed.rs`, one per line.
const STATEMENT_TEST_NAMES: &str = include_str!("tests.txt");

/// A source that validation findings can cite: a statement or contradiction in Microsoft's documentation, a
/// recommendation, a clustering rule or an observation.
#[derive(Debug)]
pub struct Source {
    /// The source's id, such as `seed:059`.
    pub id: &'static str,
    /// A paraphrase of the cited statement, recommendation or rule.
    pub says: &'static str,
    /// The way in which callboard resolves a contradiction in Microsoft's page; `None` for other sources.
    pub decided: Option<&'static str>,
    /// The strength of the evidence for a clustering rule or an observation; `None` for other sources.
    pub grade: Option<Grade>,
}

impl Source {
    /// Returns the published pages that the source comes from.
    pub fn citations(&self) -> Vec<Citation<'static>> {
        let claim = fidelity::clustering_rules().find(|claim| claim.id == self.id);
        let id = match (claim, self.id.starts_with("O-")) {
            (Some(claim), _) => claim.source_id(),
            (None, true) => format!("observed:{}", self.id),
            (None, false) => self.id.to_owned(),
        };
        citations::pages_for_source_id(&id).unwrap_or_default()
    }

    /// Returns the validation rules that cite this source.
    pub fn citing_rules(&self) -> impl Iterator<Item = &'static Rule> {
        let is_this_source = |source: &&str| {
            *source == self.id || fidelity::clustering_rule_id_from_source(source) == Some(self.id)
        };
        RULES.iter().copied().filter(move |rule| rule.sources.iter().any(is_this_source))
    }

    /// Looks up a citable source by its id, such as `seed:059`, ignoring case.
    pub fn named(id: &str) -> Option<Source> {
        let has_id = |known: &str| known.eq_ignore_ascii_case(id);
        let statement = statements().iter().find(|statement| has_id(statement.id));
        let statement =
            statement.map(|found| Source { id: found.id, says: found.says, decided: None, grade: None });
        let tension = page_conflicts().iter().find(|tension| has_id(tension.id)).map(|found| Source {
            id: found.id,
            says: found.says,
            decided: Some(found.decided),
            grade: None,
        });
        let advice = advice().iter().find(|advice| has_id(advice.id));
        let advice =
            advice.map(|found| Source { id: found.id, says: found.says, decided: None, grade: None });
        let clustering_rule = fidelity::clustering_rule_id_from_source(id).and_then(|id| {
            let claim = fidelity::clustering_rules().find(|claim| claim.id.eq_ignore_ascii_case(id))?;
            Some(Source { id: claim.id, says: claim.statement, decided: None, grade: Some(claim.grade) })
        });
        statement.or(tension).or(advice).or(clustering_rule).or_else(|| {
            super::observed::find_cluster_observation(id).map(|(id, says)| Source {
                id,
                says,
                decided: None,
                grade: Some(Grade::Observed),
            })
        })
    }
}

/// An index from source ids to the validation rules, scenarios, tests and messages that cite them.
#[derive(Debug)]
pub struct EvidenceIndex {
    /// The paths of the built-in scenarios and lessons, keyed by the source ids that they cite.
    scenario_paths_by_source_id: BTreeMap<String, Vec<String>>,
}

impl EvidenceIndex {
    /// Builds the index from the built-in scenarios and lessons.
    pub fn new() -> Self {
        let mut scenarios: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (path, sources) in scenarios::cited_sources_per_scenario() {
            for source in sources {
                scenarios.entry(source).or_default().push(path.clone());
            }
        }
        EvidenceIndex { scenario_paths_by_source_id: scenarios }
    }

    /// Returns the id of every documented statement or rule that a built-in scenario cites.
    pub fn sources_of_scenarios(&self) -> impl Iterator<Item = &str> {
        self.scenario_paths_by_source_id.keys().map(String::as_str)
    }

    /// Returns the validation rules, scenarios, lessons, tests and messages that cite a source id such as
    /// `seed:059`.
    pub fn of(&self, id: &str) -> Vec<Evidence> {
        let rules =
            RULES.iter().filter(|rule| rule.sources.contains(&id)).map(|rule| Evidence::Rule(rule.code));
        let scenarios =
            self.scenario_paths_by_source_id.get(id).into_iter().flatten().cloned().map(evidence_from_path);
        let is_named = |test: &&str| {
            id.strip_prefix("seed:").is_some_and(|number| {
                test.split('_')
                    .skip(1)
                    .take_while(|word| word.parse::<u16>().is_ok())
                    .any(|word| word == number)
            })
        };
        let tests = STATEMENT_TEST_NAMES.lines().filter(is_named).map(Evidence::Test);
        let messages =
            messages::entries().filter(|entry| entry.id == id).map(|entry| Evidence::Message(entry.id));
        rules.chain(scenarios).chain(tests).chain(messages).collect()
    }

    /// Returns the validation rules, scenarios, lessons or tests that cover a statement of Microsoft's page
    /// in the way that `kind` names.
    pub fn of_kind(&self, statement: &Statement, kind: StatementKind) -> Vec<Evidence> {
        self.of(statement.id).into_iter().filter(|evidence| evidence.provides_coverage(kind)).collect()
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
