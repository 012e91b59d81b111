//! Simulates the situation in a lesson's question, and finds the multiple-choice answer that matches the
//! result.

use std::fmt;

use callboard_sim::choices::Nominal;
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::delegation::play::simulate_hop;
use callboard_sim::delegation::played::{HopTrace, IdentityAtTarget};
use callboard_sim::judge::state_text;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::SimTime;
use callboard_sim::record::RecordKind;
use callboard_sim::run::{self, Run};
use callboard_validator::check;
use callboard_validator::files::Files;
use callboard_validator::lesson::{Question, QuestionKind};
use callboard_validator::recorded::{self, Case};

use super::facts::{self, QuestionSetup, TimelineEntry, is_in_timeline};

/// The correct answer to a lesson's question, as the simulation determines it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The index of the multiple-choice answer that matches the simulated result.
    pub choice: usize,
    /// The simulated result, such as a resource state or the verdict on a client's request.
    pub result: String,
    /// The lesson's explanation of the correct answer.
    pub because: String,
    /// The path of the file that was simulated to answer the question.
    pub played: String,
    /// The title of the scenario or Kerberos delegation example that was simulated to answer the question.
    pub title: String,
    /// The setup that the question starts from, and the actions that are applied to it.
    pub stage: QuestionSetup,
    /// The simulated events that concern the question, in order.
    pub timeline: Vec<TimelineEntry>,
}

/// The error that a lesson contradicts the simulation or refers to something that does not exist. It is a
/// defect in the lesson.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LessonMismatch(String);

impl fmt::Display for LessonMismatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The simulated result of a lesson's question, before it is matched with the multiple-choice answers.
pub(super) struct SimulatedQuestion {
    pub(super) result: String,
    pub(super) file: String,
    pub(super) title: String,
    pub(super) setup: QuestionSetup,
    pub(super) timeline: Vec<TimelineEntry>,
}

/// Simulates a lesson's question, and returns the multiple-choice answer that matches the result.
pub fn answer(files: &dyn Files, question: &Question) -> Result<Answer, LessonMismatch> {
    let outcome = match &question.asks {
        QuestionKind::Client { scenario, client } => {
            simulate_client_question(files, scenario, client, question)?
        }
        QuestionKind::State { scenario, object, at } => {
            simulate_state_question(files, scenario, object, *at, question)?
        }
        QuestionKind::Arrival { table, case } => simulate_delegation_case(files, table, case)?,
        QuestionKind::CallChainSuccess { estate, change } => {
            super::chain::simulate_chain_question(files, estate, change).ok_or_else(|| {
                LessonMismatch(format!("`{estate}` does not have exactly one chain that can be simulated"))
            })?
        }
    };
    let SimulatedQuestion { result, file: played, title, setup: stage, timeline } = outcome;
    let chosen = question.choices.iter().position(|choice| choice.means == result);
    let explained = chosen.and_then(|choice| Some((choice, question.choices[choice].because.clone()?)));
    match explained {
        Some((choice, because)) => Ok(Answer { choice, result, because, played, title, stage, timeline }),
        None => Err(LessonMismatch(format!(
            "the result of `{played}` is `{result}`, which the question does not explain"
        ))),
    }
}

/// A lesson's scenario together with its simulated run.
struct LessonRun {
    scenario: Scenario,
    run: Run,
}

fn simulate_scenario(
    files: &dyn Files,
    path: &str,
    mut on_step: impl FnMut(&Scenario, &callboard_sim::world::World),
) -> Result<LessonRun, LessonMismatch> {
    let (_, rehearsal) = check::scenario(files, path);
    let Some(rehearsal) = rehearsal else {
        return Err(LessonMismatch(format!("`{path}` cannot be simulated")));
    };
    let scenario = rehearsal.scenario;
    let run = run::observe(&scenario, &mut Nominal, |world| on_step(&scenario, world));
    Ok(LessonRun { scenario, run })
}

impl LessonRun {
    fn into_question_result(self, result: String, path: &str, question: &Question) -> SimulatedQuestion {
        let (until, client) = match &question.asks {
            QuestionKind::State { at, .. } => (*at, None),
            QuestionKind::Client { client, .. } => (None, Some(client.as_str())),
            QuestionKind::Arrival { .. } | QuestionKind::CallChainSuccess { .. } => (None, None),
        };
        let estate = &self.scenario.estate;
        let shown = self.run.trace.iter().filter(|record| until.is_none_or(|until| record.at <= until));
        let shown: Vec<_> = shown.filter(|record| is_in_timeline(estate, record, &question.watch)).collect();
        SimulatedQuestion {
            result,
            file: path.to_owned(),
            timeline: shown.into_iter().flat_map(|record| facts::timeline_of(estate, record)).collect(),
            setup: facts::setup_from_scenario(&self.scenario, &self.run.trace, client),
            title: self.scenario.title,
        }
    }
}

fn simulate_client_question(
    files: &dyn Files,
    path: &str,
    client: &str,
    question: &Question,
) -> Result<SimulatedQuestion, LessonMismatch> {
    let simulated = simulate_scenario(files, path, |_, _| {})?;
    let clients = &simulated.scenario.estate.clients;
    let verdict = simulated.run.trace.iter().rev().find_map(|record| match &record.what {
        RecordKind::ClientAnswered { answer, .. } if clients[answer.client].name == client => {
            Some(answer.verdict)
        }
        _ => None,
    });
    let Some(verdict) = verdict else {
        return Err(LessonMismatch(format!("`{path}` has no request from client `{client}`")));
    };
    Ok(simulated.into_question_result(verdict.name().to_owned(), path, question))
}

fn simulate_state_question(
    files: &dyn Files,
    path: &str,
    object: &str,
    at: Option<SimTime>,
    question: &Question,
) -> Result<SimulatedQuestion, LessonMismatch> {
    let mut seen = None;
    let simulated = simulate_scenario(files, path, |scenario, world| {
        if at.is_none_or(|at| world.now <= at) {
            let estate = scenario.estate_version(world.estate);
            seen = find_cluster_object(scenario, object).map(|subject| state_text(estate, world, subject));
        }
    })?;
    match seen {
        Some(state) => Ok(simulated.into_question_result(state, path, question)),
        None => Err(LessonMismatch(format!("nothing in `{path}` is named `{object}`"))),
    }
}

fn find_cluster_object(scenario: &Scenario, name: &str) -> Option<Subject> {
    let estate = &scenario.estate;
    let node = estate.cluster.nodes.pairs().find(|(_, node)| node.name == name);
    let group = || estate.groups.pairs().find(|(_, group)| group.name == name);
    let resource = || estate.resources.pairs().find(|(_, resource)| resource.name == name);
    node.map(|(id, _)| Subject::Node(id))
        .or_else(|| group().map(|(id, _)| Subject::Group(id)))
        .or_else(|| resource().map(|(id, _)| Subject::Resource(id)))
}

fn simulate_delegation_case(
    files: &dyn Files,
    table: &str,
    id: &str,
) -> Result<SimulatedQuestion, LessonMismatch> {
    let missing = |why: &str| LessonMismatch(format!("`{table}`: {why}"));
    let bytes = files.read_named(table).map_err(|why| missing(&why))?;
    let read = recorded::read(table, bytes).map_err(|_| missing("it is not text"))?;
    let Some(mut case) = read.cases.into_iter().find(|case| case.id == id) else {
        return Err(missing(&format!("it has no case `{id}`")));
    };
    // A recorded case ends with its exchanges; Windows falls back to NTLM (`delegation:D-41`).
    case.hop.negotiates = true;
    let outcome = simulate_hop(&case.directory, KdcMode::Windows, &case.hop);
    Ok(SimulatedQuestion {
        result: describe_identity_at_sql(&case, &outcome),
        file: table.to_owned(),
        title: format!("case {id}, by the published rules for a Windows domain controller"),
        setup: facts::setup_from_delegation_case(&case),
        timeline: outcome.steps.iter().map(hop_step_to_entry).collect(),
    })
}

/// Describes which identity SQL Server sees at the end of a Kerberos double hop, without naming accounts.
fn describe_identity_at_sql(case: &Case, outcome: &HopTrace) -> String {
    let arrives = match &outcome.arrival {
        IdentityAtTarget::As(account) if account.eq_ignore_ascii_case(&case.hop.client.user) => {
            "SQL Server sees the user"
        }
        IdentityAtTarget::As(_) => "SQL Server sees the service account",
        IdentityAtTarget::Anonymous => "SQL Server sees an anonymous logon",
        IdentityAtTarget::TicketToItself | IdentityAtTarget::Never => "no logon reaches SQL Server",
    };
    arrives.to_owned()
}

fn hop_step_to_entry(step: &callboard_sim::delegation::step::HopStep) -> TimelineEntry {
    let result = match (step.refusal(), step.ticket()) {
        (Some(refusal), _) => format!("refused: {refusal}"),
        (None, Some(ticket)) if ticket.flags.forwardable => "forwardable ticket issued".to_owned(),
        (None, Some(_)) => "ticket issued".to_owned(),
        (None, None) => "accepted".to_owned(),
    };
    let (from, to, who) = (&step.from, &step.to, &step.acting_as);
    TimelineEntry {
        at_ms: 0,
        at: step.kind.name().to_owned(),
        node: String::new(),
        text: format!("{from} to {to}, as {who}: {result}"),
        rules: step.rules.clone(),
    }
}
