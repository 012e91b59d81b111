//! The report of one estate, put together from its parts.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::ssis;
use callboard_sim::sweep::{Exploration, Settings, explore};
use callboard_sim::verdict::{Verdict, lacks_quorum};
use callboard_sim::world::World;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::basis::{BasisV1, PromiseResultV1};
use super::connections::ConnectionsV1;
use super::data_loss::DataRiskV1;
use super::drawing::DrawingV1;
use super::failures::{self, Part};
use super::findings::FindingGroupsV1;
use super::first_action::FirstActionV1;
use super::roles::{self, RoleSummaryV1};
use super::statements::{self, StatementV1};
use super::survival::{Doubts, Survival};
use super::table::FailuresV1;
use super::what_ifs;
use crate::analysis::findings::suspect_roles;
use crate::analysis::sweep::SweepResult;
use crate::answer::{self, unknown};
use crate::json::answer::AnswerV1;
use crate::json::sweep::SweepV1;
use crate::text::phrases::name;

/// Up to this many faults, interchangeable parts are simulated one by one, so that each has its own row.
const MAX_UNFOLDED_FAULTS: usize = 1_500;
const MAX_ROLES: usize = 40;

/// The results of `validate` and `sweep` for one estate.
pub(crate) struct Examined {
    pub(crate) report: Report,
    pub(crate) swept: SweepResult,
    pub(crate) result: SweepV1,
    pub(crate) answer: AnswerV1,
}

/// The report of one estate.
#[derive(Serialize, JsonSchema)]
pub(crate) struct EstateReportV1 {
    name: String,
    /// The estate's file.
    pub(super) path: String,
    windows_server: &'static str,
    sql_server: Option<u16>,
    node_count: usize,
    role_count: usize,
    /// The answer to "Would we survive?".
    pub(super) verdict: Vec<StatementV1>,
    data: DataRiskV1,
    /// The most urgent action; null if nothing was found.
    first: Option<FirstActionV1>,
    /// Facts that matter and that nobody stated, each with the way to find it out.
    unknown: Vec<String>,
    drawing: DrawingV1,
    /// The first of the roles.
    roles: Vec<RoleSummaryV1>,
    promises: Vec<PromiseResultV1>,
    findings: FindingGroupsV1,
    failures: FailuresV1,
    connections: ConnectionsV1,
    basis: BasisV1,
}

impl EstateReportV1 {
    pub(crate) fn of(examined: &Examined, stop: &AtomicBool) -> EstateReportV1 {
        let Examined { report, swept, result, answer } = examined;
        let estate = &swept.vocabulary.estate;
        let world = World::new(&Scenario::of_nothing(estate.clone()));
        let found = single_faults(swept, stop);
        let mut parts = failures::parts(&swept.vocabulary, &found);
        what_ifs::add_replays(&mut parts, swept, report);
        let mut verdict = reservations(swept, &found, &world);
        let doubts = doubts(examined, &found, &world);
        let roles = roles::listed(estate);
        verdict.extend(match roles.is_empty() {
            true => vec![StatementV1::new(
                Survival::Unknown,
                "Nothing to judge: the estate has no roles",
                Vec::new(),
            )],
            false => statements::of(estate, &parts, &doubts),
        });
        let findings = FindingGroupsV1::of(estate, report, &parts);
        let unknown = unknown_facts(answer, &parts);
        EstateReportV1 {
            name: super::display_name(estate, &swept.path),
            path: swept.path.clone(),
            windows_server: estate.cluster.windows.name(),
            sql_server: estate.sql_server.map(|release| release.year()),
            node_count: estate.cluster.nodes.len(),
            role_count: roles.len(),
            data: DataRiskV1::of(swept, &doubts),
            first: FirstActionV1::choose(
                estate,
                &findings,
                unknown.first().filter(|_| doubts.is_general),
                &parts,
            ),
            verdict,
            unknown,
            drawing: DrawingV1::of(estate, &world),
            roles: roles
                .iter()
                .take(MAX_ROLES)
                .map(|role| RoleSummaryV1::of(estate, &world, *role, &parts, &doubts))
                .collect(),
            promises: PromiseResultV1::all(swept, result),
            findings,
            failures: FailuresV1::of(swept, parts, &doubts),
            connections: ConnectionsV1::of(&swept.path, estate),
            basis: BasisV1::of(swept, result, report),
        }
    }

    /// The first screen as sentences.
    pub(super) fn answer(&self) -> AnswerV1 {
        let mut answer = AnswerV1::new(format!("Would {} survive?", name(&self.name)));
        for statement in &self.verdict {
            answer.sentences.push(format!("{}.", statement.heading));
            answer.sentences.extend(statement.details.iter().map(|detail| format!("- {detail}")));
        }
        answer.sentences.push(format!("Data: {}", self.data.sentences.join(" ")));
        answer.to_do = self.first.as_ref().map(FirstActionV1::lines).unwrap_or_default();
        answer.unknown.clone_from(&self.unknown);
        answer
    }
}

/// The result of the sweep for single faults. It is repeated where it names only one of several like parts, or where
/// longer sequences have made it incomplete.
fn single_faults<'a>(swept: &'a SweepResult, stop: &AtomicBool) -> Cow<'a, Exploration> {
    let unfolds = swept.found.folded > 0 && swept.vocabulary.script.len() <= MAX_UNFOLDED_FAULTS;
    if !unfolds && (swept.settings.faults == 1 || swept.found.is_complete()) {
        return Cow::Borrowed(&swept.found);
    }
    Cow::Owned(explore(
        &swept.vocabulary,
        &Settings { faults: 1, fold: !unfolds, ..swept.settings.clone() },
        stop,
    ))
}

fn doubts(Examined { report, swept, .. }: &Examined, found: &Exploration, world: &World) -> Doubts {
    let estate = &swept.vocabulary.estate;
    let services = estate.intended.iter().map(|intended| intended.resource);
    let at_risk =
        |one: &_| !estate.clients.is_empty() || ssis::gap_on_any_owner(estate, world, *one).is_some();
    let resources = services.filter(at_risk).chain(estate.unplaced_availability_groups.iter().copied());
    let called = estate.calls.services.iter().filter_map(|service| service.role);
    Doubts {
        is_general: swept.evidence.deciding_facts().next().is_some()
            || !found.is_complete()
            || lacks_quorum(estate),
        roles: resources
            .map(|one| estate.resources[one].group)
            .chain(called)
            .chain(suspect_roles(estate, &report.findings))
            .collect(),
    }
}

/// The statements that go before the verdict, because they limit all of it.
fn reservations(swept: &SweepResult, found: &Exploration, world: &World) -> Vec<StatementV1> {
    let estate: &Estate = &swept.vocabulary.estate;
    let mut all = Vec::new();
    let problems = answer::existing_problems(estate, world);
    if !problems.is_empty() {
        all.push(StatementV1::new(Survival::No, "Not everything works today", problems));
    }
    if let Some(facts) = unknown::summary(estate, swept.evidence.deciding_facts()) {
        let detail = format!("The result depends on {facts}. What follows assumes the defaults of Windows.");
        all.push(StatementV1::new(
            Survival::Unknown,
            "Unknown: facts about this cluster are missing",
            vec![detail],
        ));
    }
    if !found.is_complete() {
        let detail =
            "The search reached its limit or was interrupted. `callboard sweep` says what it left out."
                .to_owned();
        all.push(StatementV1::new(
            Survival::Unknown,
            "Unknown: not every failure was simulated",
            vec![detail],
        ));
    }
    all
}

/// The unknown facts of the sweep, then those that keep the verdict of a replay open.
fn unknown_facts(of_sweep: &AnswerV1, parts: &[Part<'_>]) -> Vec<String> {
    let replays = parts.iter().flat_map(|part| &part.cases).filter_map(|case| case.replay.as_ref());
    let open =
        replays.filter(|one| one.assessment.verdict == Verdict::Unknown && one.assessment.unread.is_empty());
    // Both commands word a fact alike up to its first comma or semicolon.
    let subject = |fact: &String| fact.split([',', ';']).next().map(str::to_owned);
    let mut seen: BTreeSet<_> = of_sweep.unknown.iter().map(subject).collect();
    let further = open.flat_map(|one| &one.replay.answer.unknown).filter(|fact| seen.insert(subject(fact)));
    of_sweep.unknown.iter().chain(further).cloned().collect()
}
