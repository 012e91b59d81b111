//! Loads a scenario file with its estate.

use std::collections::BTreeSet;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId};

use super::expected::{judge_untolerated_findings, parse_expected_findings, parse_tolerated_findings};
use super::pacing::{self, Pacing};
use super::slips::find_slips;
use super::{
    LoadedScenario, RejectedScenario, ScenarioLoadResult, acknowledge, build_report, doubts, is_scenario,
    rehearsal, run_estate_rules, run_script_rules, validate_survey,
};
use crate::document::estate::EstateDocument;
use crate::document::keys::Key;
use crate::document::scenario::ScenarioDocument;
use crate::document::spelling::normalize_table;
use crate::finding::{Finding, Report, Severity};
use crate::lower::{self, settings};
use crate::reader::names::report_unknown_name;
use crate::reader::{Reader, size};
use crate::source::files::{Files, resolve};
use crate::source::{Place, SourceId};
use crate::survey::Survey;
use crate::survey::script::batches::BatchedScript;
use crate::syntax::overlay::merge_overrides;
use crate::syntax::tree::{Node, Tree};
use crate::words::keywords::same_word;

/// The other files that a scenario names, relative to the working directory.
#[derive(Debug, Default)]
pub struct ScenarioReferences {
    /// The estate file, export or folder.
    pub estate: Option<String>,
    /// The configuration files and registry exports of its steps and its `[change]`.
    pub attachments: BTreeSet<String>,
}

impl ScenarioReferences {
    /// Returns none for a file that is no scenario.
    pub fn read(files: &dyn Files, name: &str) -> ScenarioReferences {
        let mut references = ScenarioReferences::default();
        let mut reader = Reader::new(files);
        let Some(source) = reader.load_text(name, None) else { return references };
        // This spares a large estate from being parsed twice.
        let mut lines = reader
            .sources
            .get(source)
            .text
            .lines()
            .map(|line| line.trim_start_matches([' ', '\t', '[', '"', '\'']));
        if lines.any(|line| ["estate", "script", "change"].iter().any(|key| line.starts_with(key)))
            && let Some(mut tree) = reader.load_toml(name, None).filter(is_scenario)
        {
            normalize_table("", &mut tree, &mut Vec::new());
            references.estate = tree.get("estate").and_then(Tree::text).map(|path| resolve(name, path));
            for part in ["script", "change"].into_iter().filter_map(|key| tree.get(key)) {
                references.add_attachments(name, part);
            }
        }
        references
    }

    fn add_attachments(&mut self, name: &str, tree: &Tree) {
        let keys = [Key::FileFrom, Key::Registry, Key::CheckpointCopy];
        let paths = keys.iter().filter_map(|key| tree.get(key.name())?.text());
        self.attachments.extend(paths.map(|path| resolve(name, path)));
        match &tree.node {
            Node::Table(entries) => entries.iter().for_each(|(_, value)| self.add_attachments(name, value)),
            Node::Array(items) => items.iter().for_each(|item| self.add_attachments(name, item)),
            Node::String(_) | Node::Integer(_) | Node::Float(_) | Node::Boolean(_) => {}
        }
    }
}

pub(super) fn load_scenario(
    mut reader: Reader<'_>,
    source: SourceId,
    mut tree: Tree,
    other_estate: Option<&str>,
) -> (Report, ScenarioLoadResult) {
    let change = reader.take_table(&mut tree, "change");
    let has_change = change.is_some();
    let document = reader.deserialize_document::<ScenarioDocument>(tree);
    let estate_tree = load_estate(&document, source, other_estate, &mut reader);
    let estate_tree = estate_tree.map(|tree| apply_change(tree, change, &mut reader));
    let Some(estate_tree) = estate_tree.filter(|tree| size::check_estate_size(tree, &mut reader)) else {
        return (build_report(reader, None, None), ScenarioLoadResult::Unreadable);
    };
    let estate_document = reader.deserialize_document::<EstateDocument>(estate_tree.clone());
    let survey = Survey::build(estate_document, source, &mut reader);
    acknowledge::check_acknowledged_codes(&survey, &mut reader);
    require_cluster(&document, &survey, &mut reader);
    require_title(&document, survey.place, &mut reader);

    let mut steps = BatchedScript::from_file(&document.script, &survey, &mut reader, &|earlier, reader| {
        pacing::state_after(earlier, &survey, &estate_tree, &mut reader.fork())
    });
    let lowered = lower::lower_estate(&survey, &steps.script, &mut reader);
    let first = lowered.as_ref().map(|(estate, _)| estate);
    let settings = settings::lower_property_changes(&estate_tree, source, &steps.script, first, &mut reader);
    let pacing = Pacing::assign_times(&mut steps, &document, lowered.as_ref(), &settings, &mut reader);
    let script = steps.script;
    let hit_roles = first.map(|estate| resolve_hit_roles(&document, &survey, estate, &mut reader));
    let before_set =
        settings.survey_after_set_steps.is_some().then(|| validate_survey(reader.fork(), &survey));

    let after = settings.survey_after_set_steps.as_ref().unwrap_or(&survey).with_script_applied(&script);
    run_estate_rules(&after, &mut reader);
    let causes_error = before_set.is_some_and(|before| {
        let new = build_report(reader.fork(), Some(&after), None).new_findings_since(&before);
        new.iter().any(doubts::is_blocking_finding)
    });
    run_script_rules(&survey, &script, &mut reader);
    let expected = parse_expected_findings(&document, &mut reader);
    let tolerated = parse_tolerated_findings(&document, &mut reader);
    let scenario = lowered.and_then(|(estate, lowered)| {
        lower::scenario::lower_scenario(&document, &survey, &script, estate, settings, &lowered, &mut reader)
    });
    let places = document.expect.expectation_locations();
    rehearsal::run_simulation_rules(&survey, &script, scenario.as_ref(), &places, &mut reader);

    let is_malformed = lower::has_blocking_error(&reader);
    let mut report = build_report(reader, Some(&after), scenario.as_ref().map(|one| one.estate.clone()));
    // Suggested edits address tables by their index in the estate file, which `[change]` may have shifted.
    report.findings.iter_mut().for_each(|finding| finding.suggestion.clear());
    // A tolerated problem of the cluster is still one. A warning about the test is settled once it is deliberate.
    let is_deliberate =
        |finding: &Finding| finding.is_about_scenario() && tolerated.iter().any(|one| one.covers(finding));
    report.findings.retain(|finding| !is_deliberate(finding));
    let id = document.id.text().map(str::to_owned);
    let lesson = document.lesson.text.text().map(str::to_owned);
    let stage = match scenario {
        Some(mut scenario) => {
            scenario.expect.findings =
                judge_untolerated_findings(&report, &expected, &tolerated, Severity::default());
            ScenarioLoadResult::Ready(Box::new(LoadedScenario {
                suspects: doubts::roles_with_unsimulated_problems(&scenario.estate, &report.findings),
                hit_roles: hit_roles.unwrap_or_default(),
                is_patch_night: !has_change && is_patch_night(&document),
                changes_estate: has_change,
                allows_needless_steps: false,
                slips: find_slips(&document),
                id,
                scenario,
                places,
                expected,
                lesson,
                tolerated,
                pacing,
                causes_error,
            }))
        }
        None if is_malformed || survey.is_structurally_valid() => ScenarioLoadResult::Unreadable,
        None => ScenarioLoadResult::Refused(RejectedScenario {
            title: document.title.text().unwrap_or_default().trim().to_owned(),
            wants_run: document.needs_simulation(),
            id,
            expected,
            lesson,
            tolerated,
        }),
    };
    (report, stage)
}

fn is_patch_night(document: &ScenarioDocument) -> bool {
    let [only] = &document.script[..] else { return false };
    let step = &only.value;
    let more =
        [step.target.place(), step.to.place(), step.force.place(), step.failback.place(), step.at.place()];
    step.verb.text().is_some_and(|verb| same_word(verb, "patch"))
        && step.targets.is_empty()
        && more.iter().all(Option::is_none)
        && document.horizon.0.is_none()
}

fn resolve_hit_roles(
    document: &ScenarioDocument,
    survey: &Survey,
    estate: &Estate,
    reader: &mut Reader<'_>,
) -> Vec<(GroupId, NodeId)> {
    let mut all = Vec::new();
    for (role_name, node_name) in &document.hit_roles.0 {
        let role = survey.group(&role_name.value).map(|index| &survey.groups[index].name.value);
        let role = estate.groups.find(|one| Some(&one.name) == role);
        if role.is_none() {
            let known = survey.groups.iter().map(|one| one.name.value.as_str());
            report_unknown_name(reader, "role", role_name.as_ref(), known);
        }
        let node = survey.node(&node_name.value).map(|index| &survey.nodes[index].name.value);
        let node = estate.cluster.nodes.find(|one| Some(&one.name) == node);
        if node.is_none() {
            let known = survey.nodes.iter().map(|one| one.name.value.as_str());
            report_unknown_name(reader, "node", node_name.as_ref(), known);
        }
        all.extend(role.zip(node));
    }
    all
}

fn require_cluster(document: &ScenarioDocument, survey: &Survey, reader: &mut Reader<'_>) {
    if !survey.has_cluster() {
        let place = document.estate.place().unwrap_or(survey.place);
        let help = "a scenario needs a cluster; `callboard hop` follows the calls of an estate without one";
        reader.report_missing(&["node"], "node", place, "the estate has no node", help);
    }
}

fn require_title(document: &ScenarioDocument, place: Place, reader: &mut Reader<'_>) {
    if document.title.text().is_none_or(|title| title.trim().is_empty()) {
        let help = "add a `title` that says what the scenario shows";
        reader.report_missing(&["title"], "title", place, "the scenario has no `title`", help);
    }
}

fn load_estate(
    document: &ScenarioDocument,
    source: SourceId,
    other_estate: Option<&str>,
    reader: &mut Reader<'_>,
) -> Option<Tree> {
    if let Some(name) = other_estate {
        return reader.load_toml(name, None);
    }
    let Some(written) = document.estate.located() else {
        let help = "add `estate = \"...\"`, relative to this file";
        let place = Place::new(source, 0..0);
        reader.report_missing(&["estate"], "estate", place, "the scenario names no estate", help);
        return None;
    };
    let name = resolve(&reader.sources.get(written.place.source).name, written.value);
    reader.load_toml(&name, Some(written.place))
}

fn apply_change(mut tree: Tree, change: Option<Tree>, reader: &mut Reader<'_>) -> Tree {
    match change {
        Some(change) if matches!(change.node, Node::Table(_)) => {
            let complaints = merge_overrides(&mut tree, change);
            reader.report_complaints(complaints);
        }
        Some(change) => {
            let message = format!("`change` must be a table of estate keys, found {}", change.node.kind());
            reader.report("SYN003", "change", change.place, message).help("for example `[change.cluster]`");
        }
        None => {}
    }
    tree
}
