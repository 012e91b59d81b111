//! Converts the `[expect]` table of a scenario to the simulator's model: resolves names and validates states.

mod impact;

use callboard_sim::clients::RequestVerdict;
use callboard_sim::delegation::refusal::KrbError;
use callboard_sim::model::expectation::*;
use callboard_sim::model::ids::ClientId;
use callboard_sim::model::time::SimTime;
use callboard_sim::second_hop::words;
use callboard_sim::ssis::EffectiveConfig;
use callboard_sim::states::NodeStatus;

use super::ModelIds;
use crate::document::scenario::ExpectDocument;
use crate::reader::Reader;
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::survey::Survey;
use crate::survey::script::{parse_sim_time, parse_store_name};
use crate::syntax::nearest::nearest;
use crate::words::keywords::{self, same_word};

/// The `[expect]` table of a scenario in the simulator's model, and the simulated times that it mentions.
pub(super) struct LoweredExpectations {
    pub(super) expectations: Expectations,
    expectation_times: Vec<SimTime>,
}

impl LoweredExpectations {
    pub(super) fn expectation_times(&self) -> impl Iterator<Item = SimTime> + '_ {
        self.expectation_times.iter().copied()
    }
}

const GROUP_STATES: [&str; 5] = ["Online", "PartialOnline", "Offline", "Failed", "Pending"];
const RESOURCE_STATES: [&str; 5] = ["Online", "OnlinePending", "Offline", "OfflinePending", "Failed"];
const NODE_STATES: [&str; 4] = ["Up", "Down", "Paused", "Joining"];
const SSIS_CONNECT_RESULTS: [&str; 3] = ["ok", "denied-dcom", "unavailable"];

/// The context for converting the `[expect]` table of a scenario to the simulator's model.
struct ExpectationLowering<'a, 'r> {
    survey: &'a Survey,
    ids: &'a ModelIds,
    reader: &'a mut Reader<'r>,
    expectation_times: Vec<SimTime>,
}

pub(super) fn lower_expectations(
    document: &ExpectDocument,
    survey: &Survey,
    ids: &ModelIds,
    reader: &mut Reader<'_>,
) -> LoweredExpectations {
    let mut lowering = ExpectationLowering { survey, ids, reader, expectation_times: Vec::new() };
    let last = document
        .last
        .0
        .iter()
        .filter_map(|(name, state)| {
            lowering.lower_state_expectation(Some(name.as_ref()), Some(state.as_ref()), "final")
        })
        .collect();
    let by = document.by.iter().filter_map(|by| lowering.lower_timed_expectation(by)).collect();
    let never = document
        .never
        .iter()
        .filter_map(|never| {
            lowering.lower_state_expectation(
                never.value.object.located(),
                never.value.state.located(),
                "never",
            )
        })
        .collect();
    let timed_clients = document.client.iter().filter(|client| client.value.at.0.is_some());
    let clients = timed_clients.filter_map(|client| lowering.lower_client_expectation(client)).collect();
    let outages =
        document.outage.iter().filter_map(|outage| lowering.lower_outage_expectation(outage)).collect();
    let promises = document.promises.located().and_then(|written| lowering.lower_promises(written));
    let events = document
        .event
        .iter()
        .filter_map(|event| {
            super::expected_log::lower_event_expectation(
                event,
                survey,
                ids,
                &mut lowering.expectation_times,
                lowering.reader,
            )
        })
        .collect();
    let votes = super::expected_log::lower_votes_expectation(&document.votes, survey, ids, lowering.reader);
    let replicas = document
        .replica
        .iter()
        .filter_map(|replica| {
            super::expected_replicas::lower_replica_expectation(
                replica,
                survey,
                ids,
                &mut lowering.expectation_times,
                lowering.reader,
            )
        })
        .collect();
    let expectations = Expectations {
        impact: lowering.lower_impact_expectations(document),
        replicas,
        data_loss: super::expected_replicas::lower_data_loss_expectation(document, lowering.reader),
        last,
        by,
        never,
        clients,
        outages,
        promises,
        events,
        votes,
        ..Expectations::default()
    };
    LoweredExpectations { expectations, expectation_times: lowering.expectation_times }
}

/// Parses the expected state of a node, role or resource, such as `Online@N2`.
pub(super) fn parse_state_pattern(
    survey: &Survey,
    ids: &ModelIds,
    reader: &mut Reader<'_>,
    subject: Subject,
    written: Located<&String>,
) -> Option<StatePattern> {
    ExpectationLowering { survey, ids, reader, expectation_times: Vec::new() }
        .parse_state_pattern(subject, written)
}

impl ExpectationLowering<'_, '_> {
    fn lower_promises(&mut self, written: Located<&String>) -> Option<PromisesExpectation> {
        let words = PromisesExpectation::NAMED.map(|(word, _)| word);
        let meant = self.parse_keyword(written, &words)?;
        PromisesExpectation::NAMED.iter().find(|(word, _)| *word == meant).map(|(_, value)| *value)
    }

    fn report_missing_keys(&mut self, what: &str, place: crate::source::Place, keys: &[&str], wanted: &str) {
        let message = format!("an expectation of `{what}` needs {wanted}");
        self.reader.report_missing(keys, what, place, message, "see docs/scenario.md");
    }

    fn lower_state_expectation(
        &mut self,
        name: Option<Located<&String>>,
        state: Option<Located<&String>>,
        what: &str,
    ) -> Option<StateExpectation> {
        let (Some(name), Some(state)) = (name, state) else {
            let place = name.or(state).map_or(self.survey.place, |written| written.place);
            self.report_missing_keys(what, place, &["object", "state"], "an `object` and a `state`");
            return None;
        };
        let subject = self.resolve_node_role_or_resource(name)?;
        let pattern = self.parse_state_pattern(subject, state)?;
        let text = format!("{what}: {} is {}", name.value, state.value);
        Some(StateExpectation { subject, pattern, written_state: state.value.clone(), text })
    }

    /// Finds a resource, role or node by name, in that order of preference.
    fn resolve_node_role_or_resource(&mut self, name: Located<&String>) -> Option<Subject> {
        let resource =
            self.survey.resource(name.value).map(|index| Subject::Resource(self.ids.resources[index]));
        let group = self.survey.group(name.value).map(|index| Subject::Group(self.ids.groups[index]));
        let node = self.survey.node(name.value).map(|index| Subject::Node(self.ids.nodes[index]));
        let found = resource.or(group).or(node);
        if found.is_none() {
            let survey = self.survey;
            let names = survey
                .groups
                .iter()
                .map(|group| group.name.value.as_str())
                .chain(survey.resources.iter().map(|resource| resource.name.value.as_str()))
                .chain(survey.nodes.iter().map(|node| node.name.value.as_str()));
            report_unknown_name(self.reader, "node, role or resource", name, names);
        }
        found
    }

    /// Parses a state such as `Online`, `Online@N2`, `Online (wrong configuration)` or
    /// `Online@N2 (wrong-file)`.
    fn parse_state_pattern(&mut self, subject: Subject, written: Located<&String>) -> Option<StatePattern> {
        let text = written.value.trim();
        let (state, words) = match text.split_once('(') {
            Some((state, rest)) => (state.trim(), Some(rest.trim_end_matches(')').trim())),
            None => (text, None),
        };
        let is_node = matches!(subject, Subject::Node(_));
        let (status, configuration) = if is_node { (words, None) } else { (None, words) };
        let (state, node) = match state.split_once('@').or_else(|| state.split_once(" on ")) {
            Some((state, node)) => (state.trim(), Some(node.trim().to_owned())),
            None => (state, None),
        };
        let known: &[&str] = match subject {
            Subject::Node(_) => &NODE_STATES,
            Subject::Group(_) => &GROUP_STATES,
            Subject::Resource(_) => &RESOURCE_STATES,
        };
        let Some(state) =
            known.iter().find(|name| same_word(name, &state.to_lowercase().replace("partially", "partial")))
        else {
            let help = match nearest(state, known.iter().copied()) {
                Some(near) => format!("did you mean `{near}`?"),
                None => format!("one of: {}", known.join(", ")),
            };
            self.reader
                .report(
                    "SYN003",
                    state,
                    written.place,
                    format!("`{state}` is not a valid state for this object"),
                )
                .help(help);
            return None;
        };
        if let (Subject::Node(_), Some(_)) = (subject, &node) {
            let message = format!("the node state `{state}` cannot have an owner node");
            self.reader
                .report("SYN003", *state, written.place, message)
                .help("remove the `@` and the name after it");
            return None;
        }
        if configuration.is_some() && !self.is_ssis(subject) {
            let message = "only a clustered SSIS service has a configuration to check";
            self.reader
                .report("SYN003", *state, written.place, message)
                .help("remove the part in parentheses");
            return None;
        }
        let node = match node {
            None => None,
            Some(name) => {
                let index = self.survey.node(&name);
                if index.is_none() {
                    let names = self.survey.nodes.iter().map(|node| node.name.value.as_str());
                    report_unknown_name(self.reader, "node", Located::new(&name, written.place), names);
                }
                Some(self.ids.nodes[index?])
            }
        };
        let configuration = self.parse_configuration_status(configuration, written)?;
        let status = self.parse_node_status(status, written)?;
        Some(StatePattern { state: (*state).to_owned(), node, configuration, status })
    }

    /// Parses the optional status in parentheses after a node's state. `Some(None)` accepts any status.
    fn parse_node_status(
        &mut self,
        words: Option<&str>,
        written: Located<&String>,
    ) -> Option<Option<&'static str>> {
        let Some(words) = words else { return Some(None) };
        let names = NodeStatus::ALL.map(NodeStatus::name);
        let known = names.into_iter().find(|name| same_word(name, words));
        if known.is_none() {
            let message = format!("`{words}` is not a node status");
            let help = format!("one of: {}", names.join(", "));
            self.reader.report("SYN003", words, written.place, message).help(help);
        }
        known.map(Some)
    }

    fn is_ssis(&self, subject: Subject) -> bool {
        let ssis = self.survey.ssis_resources();
        ssis.into_iter().any(|resource| subject == Subject::Resource(self.ids.resources[resource]))
    }

    fn parse_configuration_status(
        &mut self,
        words: Option<&str>,
        written: Located<&String>,
    ) -> Option<ConfigurationPattern> {
        let Some(words) = words else { return Some(ConfigurationPattern::AsIntended) };
        let exact = EffectiveConfig::ALL
            .iter()
            .chain(&[EffectiveConfig::Unknown])
            .find(|effective| same_word(effective.name(), words));
        match (words.to_lowercase().as_str(), exact) {
            ("wrong configuration", _) => Some(ConfigurationPattern::Wrong),
            ("any configuration", _) => Some(ConfigurationPattern::Any),
            (_, Some(effective)) => Some(ConfigurationPattern::Exactly(effective.name())),
            _ => {
                let message = format!("`{words}` is not a configuration status");
                let help = "one of: wrong configuration, any configuration, as-intended, wrong-file, wrong-values, defaults, default-file, unknown";
                self.reader.report("SYN003", words, written.place, message).help(help);
                None
            }
        }
    }

    fn lower_timed_expectation(
        &mut self,
        by: &Located<crate::document::scenario::TimedStateDocument>,
    ) -> Option<TimedExpectation> {
        let at = parse_sim_time(self.reader, &by.value.at);
        let within = parse_sim_time(self.reader, &by.value.within);
        let mut what =
            self.lower_state_expectation(by.value.object.located(), by.value.state.located(), "by")?;
        let (when, words, last) = match (at, within, parse_sim_time(self.reader, &by.value.tolerance)) {
            (Some(at), None, None) => (TimeConstraint::At(at), format!("at {at}"), at),
            (Some(at), None, Some(by)) => {
                let last = SimTime(at.0.saturating_add(by.0));
                (
                    TimeConstraint::Between(SimTime(at.0.saturating_sub(by.0)), last),
                    format!("at {at}, give or take {by}"),
                    last,
                )
            }
            (None, Some(within), None) => {
                (TimeConstraint::Within(within), format!("within {within}"), within)
            }
            _ => {
                self.report_missing_keys("by", by.place, &["at", "within"], "either `at` or `within`");
                return None;
            }
        };
        what.text = format!("{} {words}", what.text);
        self.expectation_times.push(last);
        Some(TimedExpectation { what, when })
    }

    fn lower_client_expectation(
        &mut self,
        client: &Located<crate::document::scenario::ClientExpectDocument>,
    ) -> Option<ClientExpectation> {
        let document = &client.value;
        let at = parse_sim_time(self.reader, &document.at);
        let (Some(at), Some(name), Some(verdict)) =
            (at, document.client.located(), document.verdict.located())
        else {
            self.report_missing_keys(
                "client",
                client.place,
                &["at", "client", "verdict"],
                "`at`, `client` and `verdict`",
            );
            return None;
        };
        if let Some(place) = document.request.place() {
            let help = "remove it: the step at that time says what the client asks for";
            self.reader.report("SYN002", "request", place, "`request` does not go with `at`").help(help);
        }
        let client = self.resolve_client(name);
        let store = match document.store.located() {
            Some(store) => Some(parse_store_name(self.reader, store)?),
            None => None,
        };
        let verdict = self.parse_request_verdict(verdict)?;
        let connect = match document.connect.located() {
            Some(connect) => Some(self.parse_keyword(connect, &SSIS_CONNECT_RESULTS)?),
            None => None,
        };
        let errors: Vec<&str> = KrbError::all().map(KrbError::name).collect();
        let answers = [&[words::ALLOWED, words::REFUSED, words::NOT_ASKED], errors.as_slice()].concat();
        let kdc = match document.kdc.located() {
            Some(kdc) => Some(self.parse_keyword(kdc, &answers)?),
            None => None,
        };
        self.expectation_times.push(at);
        let connect_text = connect.as_ref().map_or(String::new(), |connect| format!(", connect {connect}"));
        let kdc_text = kdc.as_ref().map_or(String::new(), |kdc| format!(", KDC {kdc}"));
        Some(ClientExpectation {
            at,
            client: client?,
            store,
            verdict: verdict.clone(),
            connect,
            kdc,
            text: format!("client: {} at {at} is {verdict}{connect_text}{kdc_text}", name.value),
        })
    }

    fn resolve_client(&mut self, name: Located<&String>) -> Option<ClientId> {
        let index = self.survey.client(name.value);
        if index.is_none() {
            report_unknown_name(
                self.reader,
                "client",
                name,
                self.survey.clients.iter().map(|client| client.name.value.as_str()),
            );
        }
        Some(self.ids.clients[index?])
    }

    fn parse_request_verdict(&mut self, verdict: Located<&String>) -> Option<String> {
        let known: Vec<&str> =
            RequestVerdict::known().chain([RequestVerdict::Unknown]).map(RequestVerdict::name).collect();
        self.parse_keyword(verdict, &known)
    }

    fn parse_keyword(&mut self, written: Located<&String>, known: &[&str]) -> Option<String> {
        if let Some(word) = keywords::find_keyword(written.value, known) {
            return Some(word.to_owned());
        }
        let help = match nearest(written.value, known.iter().copied()) {
            Some(near) => format!("did you mean `{near}`?"),
            None => format!("one of: {}", known.join(", ")),
        };
        let message = format!("`{}` is not a valid value for this key", written.value);
        self.reader.report("SYN003", written.value, written.place, message).help(help);
        None
    }

    fn lower_outage_expectation(
        &mut self,
        outage: &Located<crate::document::scenario::OutageDocument>,
    ) -> Option<OutageExpectation> {
        let document = &outage.value;
        let Some(name) = document.object.located() else {
            self.report_missing_keys("outage", outage.place, &["object"], "an `object`");
            return None;
        };
        let index = self.survey.resource(name.value);
        if index.is_none() {
            let names = self.survey.resources.iter().map(|resource| resource.name.value.as_str());
            report_unknown_name(self.reader, "resource", name, names);
        }
        let from = parse_sim_time(self.reader, &document.from);
        let to = parse_sim_time(self.reader, &document.to);
        if from.is_none() && document.to.0.is_some() {
            self.report_missing_keys("outage", outage.place, &["from", "to"], "a `from` with its `to`");
            return None;
        }
        self.expectation_times.extend(from.into_iter().chain(to));
        let text = match (from, to) {
            (None, _) => format!("outage: {} has none", name.value),
            (Some(from), Some(to)) => format!("outage: {} from {from} to {to}", name.value),
            (Some(from), None) => format!("outage: {} from {from} on", name.value),
        };
        Some(OutageExpectation {
            resource: self.ids.resources[index?],
            interval: from.map(|from| (from, to)),
            text,
        })
    }
}
