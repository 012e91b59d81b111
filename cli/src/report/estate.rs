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
use super::roles::{self, RoleSummaryV1};
use super::statements::{self, Doubts, StatementV1, Survival};
use super::table::FailuresV1;
use crate::analysis::findings::suspect_roles;
use crate::analysis::sweep::SweepResult;
use crate::answer::{self, unknown, wording};
use crate::json::answer::AnswerV1;
use crate::json::sweep::SweepV1;
use crate::text::phrases::{list, name};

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
    path: String,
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

#[derive(Serialize, JsonSchema)]
struct FirstActionV1 {
    /// The goal, in words that need no knowledge of clusters.
    goal: String,
    /// The problem, if a rule found it.
    problem: Option<String>,
    action: String,
}

impl EstateReportV1 {
    pub(crate) fn of(examined: &Examined, stop: &AtomicBool) -> EstateReportV1 {
        let Examined { report, swept, result, answer } = examined;
        let estate = &swept.vocabulary.estate;
        let world = World::new(&Scenario::of_nothing(estate.clone()));
        let found = single_faults(swept, stop);
        let mut parts = failures::parts(&swept.vocabulary, &found);
        failures::add_replays(&mut parts, swept, report);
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
            name: estate.name.clone(),
            path: swept.path.clone(),
            windows_server: estate.cluster.windows.name(),
            sql_server: estate.sql_server.map(|release| release.year()),
            node_count: estate.cluster.nodes.len(),
            role_count: roles.len(),
            data: DataRiskV1::of(swept, &doubts),
            first: first_action(&findings, &verdict, unknown.first().filter(|_| doubts.is_general)),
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
    let unread = services.filter(|service| ssis::gap_on_any_owner(estate, world, *service).is_some());
    let resources = unread.chain(estate.unplaced_availability_groups.iter().copied());
    Doubts {
        is_general: swept.evidence.deciding_facts().next().is_some()
            || !found.is_complete()
            || lacks_quorum(estate),
        roles: resources
            .map(|one| estate.resources[one].group)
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
    let mut seen = BTreeSet::new();
    let all = of_sweep.unknown.iter().chain(open.flat_map(|one| &one.replay.answer.unknown));
    all.filter(|fact| seen.insert(*fact)).cloned().collect()
}

/// Chooses between an error, a fact that decides everything, a warning, and a failure that needs a person, in this order.
fn first_action(
    findings: &FindingGroupsV1,
    verdict: &[StatementV1],
    deciding_fact: Option<&String>,
) -> Option<FirstActionV1> {
    let of_finding =
        findings.groups.iter().find(|group| group.is_urgent && group.fix.is_some()).map(|group| {
            FirstActionV1 {
                goal: match &group.related_failure {
                    Some(failure) => format!("Fix what goes wrong if {}", failure.fault),
                    None => format!("Fix finding {}", group.rule),
                },
                problem: Some(group.findings[0].message.clone()),
                action: group.fix.clone().unwrap_or_default(),
            }
        });
    let of_fact = deciding_fact.map(|fact| FirstActionV1 {
        goal: "Get the missing facts, and make this report again".to_owned(),
        problem: None,
        action: format!("Begin with {fact}"),
    });
    let of_failure = verdict.iter().find_map(|statement| {
        let goal = "Agree who acts when the cluster can't help itself, and practice it".to_owned();
        Some(FirstActionV1 {
            goal,
            problem: Some(format!("{}.", statement.heading)),
            action: statement.to_do.clone()?,
        })
    });
    if findings.errors > 0 { of_finding.or(of_fact) } else { of_fact.or(of_finding) }.or(of_failure)
}

/// The first screens of some reports as one answer.
pub(super) fn answer(reports: &[EstateReportV1]) -> AnswerV1 {
    let mut answer = AnswerV1::new(String::new());
    answer.sentences.clear();
    for report in reports {
        let prefix = if reports.len() > 1 { format!("{}: ", report.path) } else { String::new() };
        answer.sentences.push(format!("{prefix}Would {} survive?", name(&report.name)));
        let line =
            |one: &StatementV1| format!("{}. {}", one.heading, one.details.join(" ")).trim_end().to_owned();
        answer.sentences.extend(report.verdict.iter().map(line));
        answer.sentences.push(format!("Data: {}", report.data.sentences.join(" ")));
        answer
            .to_do
            .extend(report.first.iter().map(|first| format!("{prefix}{}. {}", first.goal, first.action)));
        answer.unknown.extend(report.unknown.iter().map(|fact| format!("{prefix}{fact}")));
    }
    answer.basis = wording::simulated_from(&list(reports.iter().map(|report| report.path.clone()), "and"));
    answer
}
