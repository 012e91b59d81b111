//! Checks the `[expect]` table of a scenario while it is simulated.

mod log;
pub mod promise;
mod replicas;

use crate::decisions::clients::{Answer, RequestVerdict};
use crate::decisions::ssis::{self, EffectiveConfig};
use crate::decisions::status;
use crate::history::failovers::Failover;
use crate::history::record::{Record, RecordKind};
use crate::model::estate::Estate;
use crate::model::expectation::*;
use crate::model::ids::ResourceId;
use crate::model::scenario::Scenario;
use crate::model::time::SimTime;
use crate::second_hop::words;
use crate::world::{ResourceState, World};

/// The result of checking one expectation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Judgement {
    /// The expectation as written in the scenario file, for reports.
    pub text: String,
    /// Whether the expectation was met.
    pub held: bool,
    /// The time that decided whether the expectation was met, if any.
    pub at: Option<SimTime>,
    /// A description of what the simulation showed.
    pub detail: String,
}

impl From<&JudgedFinding> for Judgement {
    fn from(judged: &JudgedFinding) -> Self {
        let JudgedFinding { text, held, detail, .. } = judged;
        Judgement { text: text.clone(), held: *held, at: None, detail: detail.clone() }
    }
}

/// An expected state, and the intervals in which it held.
struct ExpectedStateTracker<'a> {
    expected_state: &'a StateExpectation,
    matching_intervals: Vec<(SimTime, Option<SimTime>)>,
    is_in_state_now: bool,
}

impl ExpectedStateTracker<'_> {
    fn observe(&mut self, now: SimTime, is_in_state: bool) {
        match (self.is_in_state_now, is_in_state) {
            (false, true) => self.matching_intervals.push((now, None)),
            (true, false) => close_last_interval(&mut self.matching_intervals, now),
            _ => {}
        }
        self.is_in_state_now = is_in_state;
    }
}

/// Observes every state of a run, and checks the scenario's expectations at its end.
pub(crate) struct ExpectationChecker<'a> {
    scenario: &'a Scenario,
    timed_state_trackers: Vec<ExpectedStateTracker<'a>>,
    forbidden_states: Vec<ExpectedStateTracker<'a>>,
    client_request_results: Vec<TimedRequestResult>,
    outages: Vec<OutageLog>,
    event_checkers: Vec<log::ExpectedEventChecker<'a>>,
    replica_checkers: Vec<replicas::ReplicaStateChecker<'a>>,
    promise_checkers: Vec<promise::ScenarioPromiseChecker<'a>>,
}

struct OutageLog {
    resource: ResourceId,
    is_available: bool,
    intervals: Vec<(SimTime, Option<SimTime>)>,
}

impl<'a> ExpectationChecker<'a> {
    pub(crate) fn new(scenario: &'a Scenario, world: &World) -> Self {
        let expect = &scenario.expect;
        let watch = |expected: &'a StateExpectation| ExpectedStateTracker {
            expected_state: expected,
            matching_intervals: Vec::new(),
            is_in_state_now: false,
        };
        let mut judge = ExpectationChecker {
            scenario,
            timed_state_trackers: expect.by.iter().map(|timed| watch(&timed.what)).collect(),
            forbidden_states: expect.never.iter().map(watch).collect(),
            client_request_results: Vec::new(),
            event_checkers: expect.events.iter().map(log::ExpectedEventChecker::new).collect(),
            replica_checkers: expect.replicas.iter().map(replicas::ReplicaStateChecker::new).collect(),
            outages: expect
                .outages
                .iter()
                .map(|outage| OutageLog {
                    resource: outage.resource,
                    is_available: world.serving(&scenario.estate, outage.resource),
                    intervals: Vec::new(),
                })
                .collect(),
            promise_checkers: expect
                .promises
                .map_or_default(|_| promise::ScenarioPromiseChecker::all_for_scenario(scenario)),
        };
        judge.observe(world, &[]);
        judge
    }

    pub(crate) fn observe(&mut self, world: &World, records: &[Record]) {
        let estate = self.scenario.estate_version(world.estate);
        for watch in &mut self.timed_state_trackers {
            watch.observe(world.now, is_certainly_in_state(estate, world, watch.expected_state));
        }
        for watch in &mut self.forbidden_states {
            watch.observe(world.now, is_in_expected_state(estate, world, watch.expected_state));
        }
        for log in &mut self.outages {
            let serving = world.serving(estate, log.resource);
            match (log.is_available, serving) {
                (true, false) => log.intervals.push((world.now, None)),
                (false, true) if !log.intervals.is_empty() => {
                    close_last_interval(&mut log.intervals, world.now);
                }
                _ => {}
            }
            log.is_available = serving;
        }
        for watch in &mut self.promise_checkers {
            watch.observe(estate, world);
        }
        self.replica_checkers.iter_mut().for_each(|watch| watch.observe(estate, world));
        self.event_checkers.iter_mut().for_each(|watch| watch.observe(records));
        for record in records {
            if let RecordKind::ClientAnswered { answer, way } = &record.what {
                let kdc = words::kdc_word(way.as_deref());
                self.client_request_results.push(TimedRequestResult {
                    at: record.at,
                    answer: (**answer).clone(),
                    kdc_answer_keyword: kdc,
                });
            }
        }
    }

    pub(crate) fn into_judgements(self, world: &World, failovers: &[Failover]) -> Vec<Judgement> {
        let expect = &self.scenario.expect;
        let estate = self.scenario.estate_version(world.estate);
        let findings = expect.findings.iter().map(Judgement::from);
        // `verdict::expectations` replaces these. A driver that does not ask it must not see them pass.
        let impact = expect.impact.iter().map(|expected| Judgement {
            text: expected.text.clone(),
            held: false,
            at: None,
            detail: "not checked: one run does not show all random outcomes".to_owned(),
        });
        let last = expect.last.iter().map(|expected| judge_final_state(estate, world, expected));
        let by = expect
            .by
            .iter()
            .zip(&self.timed_state_trackers)
            .map(|(timed, watch)| judge_timed_state(estate, world, timed, watch));
        let never = self.forbidden_states.iter().map(judge_forbidden_state);
        let clients =
            expect.clients.iter().map(|client| judge_client_request(client, &self.client_request_results));
        let outages = expect.outages.iter().zip(&self.outages).map(|(outage, log)| judge_outage(outage, log));
        let logged = self
            .event_checkers
            .iter()
            .map(log::ExpectedEventChecker::judgement)
            .chain(expect.votes.iter().map(|votes| log::judge_votes(estate, world, votes)));
        let promises = judge_promises(expect.promises, self.promise_checkers, self.scenario.horizon);
        findings
            .chain(impact)
            .chain(last)
            .chain(by)
            .chain(never)
            .chain(clients)
            .chain(outages)
            .chain(logged)
            .chain(self.replica_checkers.iter().map(replicas::ReplicaStateChecker::judgement))
            .chain(expect.data_loss.iter().map(|expected| replicas::judge_data_loss(expected, failovers)))
            .chain(promises)
            .collect()
    }
}

/// Checks a scenario's expectation about the estate's promises. It fails if no promise applies to the
/// scenario's faults.
fn judge_promises(
    expected: Option<PromisesExpectation>,
    watches: Vec<promise::ScenarioPromiseChecker<'_>>,
    end: SimTime,
) -> Vec<Judgement> {
    let Some(expected) = expected else { return Vec::new() };
    let judged: Vec<Judgement> = watches.into_iter().map(|watch| watch.into_judgement(end)).collect();
    let text = match expected {
        PromisesExpectation::Kept => "promises: kept",
        PromisesExpectation::Broken => "promises: one is broken",
    };
    let of_all = |held, at, detail| Judgement { text: text.to_owned(), held, at, detail };
    if judged.is_empty() {
        let detail = "no promise of the estate covers the faults of this script".to_owned();
        return vec![of_all(false, None, detail)];
    }
    match (expected, judged.iter().find(|promise| !promise.held)) {
        (PromisesExpectation::Kept, _) => judged,
        (PromisesExpectation::Broken, None) => vec![of_all(false, None, "all promises are kept".to_owned())],
        (PromisesExpectation::Broken, Some(broken)) => {
            vec![of_all(true, broken.at, format!("{}: {}", broken.text, broken.detail))]
        }
    }
}

/// The result of a client request, with its time.
struct TimedRequestResult {
    at: SimTime,
    answer: Answer,
    /// The keyword for the Kerberos KDC's answer to the client's request, such as `allowed`.
    kdc_answer_keyword: &'static str,
}

fn close_last_interval(intervals: &mut Vec<(SimTime, Option<SimTime>)>, now: SimTime) {
    match intervals.last_mut() {
        Some((from, to)) if *from < now => *to = Some(now),
        _ => {
            intervals.pop();
        }
    }
}

/// Formats the state of a node, group or resource in the syntax of expectations.
pub fn state_text(estate: &Estate, world: &World, subject: Subject) -> String {
    format_state(estate, world, subject, "@")
}

/// Formats the state of a node, group or resource for readers, as in `Online on N1`.
#[doc(hidden)]
pub fn describe_state(estate: &Estate, world: &World, subject: Subject) -> String {
    format_state(estate, world, subject, " on ")
}

fn format_state(estate: &Estate, world: &World, subject: Subject, on: &str) -> String {
    match subject {
        Subject::Node(node) => status::node_text(world, node),
        Subject::Group(group) => status::group_text(estate, world, group, on),
        Subject::Resource(resource) => {
            let owner = &estate.cluster.nodes[world.owner_of(estate, resource)].name;
            let state = world.resources[resource].state.name();
            match ssis::effective_config(estate, world, resource) {
                Some(EffectiveConfig::AsIntended) | None => format!("{state}{on}{owner}"),
                Some(EffectiveConfig::Unknown) => format!("{state}{on}{owner} (configuration unknown)"),
                Some(wrong) => format!("{state}{on}{owner} (wrong configuration: {})", wrong.name()),
            }
        }
    }
}

pub(crate) fn is_in_expected_state(estate: &Estate, world: &World, expected: &StateExpectation) -> bool {
    let pattern = &expected.pattern;
    let (state, node) = match expected.subject {
        Subject::Node(node) => (world.node_state(node).name(), None),
        Subject::Group(group) => (world.group_state(estate, group).name(), Some(world.groups[group].owner)),
        Subject::Resource(resource) => {
            (world.resources[resource].state.name(), Some(world.owner_of(estate, resource)))
        }
    };
    let configuration = match expected.subject {
        Subject::Resource(resource) => ssis::effective_config(estate, world, resource),
        Subject::Node(_) | Subject::Group(_) => None,
    };
    let status = match expected.subject {
        Subject::Node(node) => Some(world.nodes[node].status.name()),
        Subject::Group(_) | Subject::Resource(_) => None,
    };
    pattern.state == state
        && (pattern.node.is_none() || pattern.node == node)
        && (pattern.status.is_none() || pattern.status == status)
        && configuration_matches(pattern.configuration, configuration)
}

/// Like [`is_in_expected_state`], but a configuration that nobody has read does not pass for the intended one.
fn is_certainly_in_state(estate: &Estate, world: &World, expected: &StateExpectation) -> bool {
    let is_unproven = |resource| {
        expected.pattern.configuration == ConfigurationPattern::AsIntended
            && world.resources[resource].state == ResourceState::Online
            && ssis::effective_config(estate, world, resource) == Some(EffectiveConfig::Unknown)
    };
    is_in_expected_state(estate, world, expected)
        && !matches!(expected.subject, Subject::Resource(resource) if is_unproven(resource))
}

fn configuration_matches(pattern: ConfigurationPattern, seen: Option<EffectiveConfig>) -> bool {
    match (pattern, seen) {
        (ConfigurationPattern::Any, _) => true,
        (ConfigurationPattern::AsIntended, seen) => !seen.is_some_and(EffectiveConfig::is_wrong),
        (ConfigurationPattern::Wrong, seen) => seen.is_some_and(EffectiveConfig::is_wrong),
        (ConfigurationPattern::Exactly(name), seen) => seen.is_some_and(|seen| seen.name() == name),
    }
}

fn judge_final_state(estate: &Estate, world: &World, expected: &StateExpectation) -> Judgement {
    Judgement {
        text: expected.text.clone(),
        held: is_certainly_in_state(estate, world, expected),
        at: Some(world.now),
        detail: format!("at the end: {}", describe_state(estate, world, expected.subject)),
    }
}

fn judge_timed_state(
    estate: &Estate,
    world: &World,
    timed: &TimedExpectation,
    watch: &ExpectedStateTracker<'_>,
) -> Judgement {
    let covers = |interval: &&(SimTime, Option<SimTime>), at: SimTime| {
        interval.0 <= at && interval.1.is_none_or(|to| to > at)
    };
    let decided = match timed.when {
        TimeConstraint::At(at) => watch.matching_intervals.iter().find(|interval| interval.0 == at),
        TimeConstraint::Between(from, to) => {
            watch.matching_intervals.iter().find(|interval| (from..=to).contains(&interval.0))
        }
        TimeConstraint::Within(at) => watch.matching_intervals.iter().find(|interval| covers(interval, at)),
    };
    let detail = match (decided, watch.matching_intervals.first()) {
        (Some((from, _)), _) => format!("from {}", from.human_readable()),
        (None, Some((from, Some(to)))) => {
            let again = watch.matching_intervals.get(1);
            let again = again.map(|(from, _)| format!(", and again from {}", from.human_readable()));
            format!(
                "seen from {} to {}{}",
                from.human_readable(),
                to.human_readable(),
                again.unwrap_or_default()
            )
        }
        (None, Some((from, None))) => format!("seen from {}", from.human_readable()),
        (None, None) => {
            format!("never seen; at the end: {}", describe_state(estate, world, timed.what.subject))
        }
    };
    let at = decided.or(watch.matching_intervals.first()).map(|interval| interval.0);
    Judgement { text: timed.what.text.clone(), held: decided.is_some(), at, detail }
}

fn judge_forbidden_state(watch: &ExpectedStateTracker<'_>) -> Judgement {
    let seen = watch.matching_intervals.first().map(|interval| interval.0);
    let detail = seen.map_or("never seen".to_owned(), |at| format!("seen at {}", at.human_readable()));
    Judgement { text: watch.expected_state.text.clone(), held: seen.is_none(), at: seen, detail }
}

fn judge_client_request(expected: &ClientExpectation, answers: &[TimedRequestResult]) -> Judgement {
    let asked = |TimedRequestResult { at, answer, .. }: &&TimedRequestResult| {
        *at == expected.at
            && answer.client == expected.client
            && expected.store.is_none_or(|store| store == answer.request.store)
    };
    let Some(TimedRequestResult { at, answer, kdc_answer_keyword: kdc }) = answers.iter().find(asked) else {
        let detail = "the script has no such request".to_owned();
        return Judgement { text: expected.text.clone(), held: false, at: None, detail };
    };
    // A scenario can also expect a refused logon as `allowed`, together with the error of the KDC.
    let is_told_by_kdc = answer.verdict == RequestVerdict::DeniedLogon
        && expected.verdict == RequestVerdict::Allowed.name()
        && expected.kdc.is_some();
    let held = (is_told_by_kdc || answer.verdict.name() == expected.verdict)
        && expected.connect.as_ref().is_none_or(|connect| connect == answer.connect.name())
        && expected.kdc.as_ref().is_none_or(|wanted| kdc_answer_matches(wanted, kdc));
    let kdc = expected.kdc.as_ref().map_or_default(|_| format!("; KDC: {kdc}"));
    let (connect, verdict) = (answer.connect.name(), answer.verdict.name());
    let detail = format!("connect {connect}, {verdict}: {}{kdc}", answer.detail);
    Judgement { text: expected.text.clone(), held, at: Some(*at), detail }
}

fn kdc_answer_matches(wanted: &str, actual: &str) -> bool {
    let is_refusal = ![words::ALLOWED, words::NOT_ASKED].contains(&actual);
    wanted == actual || (wanted == words::REFUSED && is_refusal)
}

fn judge_outage(expected: &OutageExpectation, log: &OutageLog) -> Judgement {
    let shown = |intervals: &[(SimTime, Option<SimTime>)]| -> String {
        let each = intervals.iter().map(|(from, to)| match to {
            Some(to) => format!("{} to {}", from.human_readable(), to.human_readable()),
            None => format!("from {} on", from.human_readable()),
        });
        each.collect::<Vec<_>>().join(", ")
    };
    let held = match expected.interval {
        None => log.intervals.is_empty(),
        Some(interval) => log.intervals.contains(&interval),
    };
    let detail = match log.intervals.is_empty() {
        true => "no outage".to_owned(),
        false => shown(&log.intervals),
    };
    let at = log.intervals.first().map(|interval| interval.0);
    Judgement { text: expected.text.clone(), held, at, detail }
}
