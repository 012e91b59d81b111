//! The path from a client to a server as boxes and arrows: a chain of calls, or the two hops to an SSIS
//! package store.

use callboard_sim::clients::{ConnectOutcome, RequestVerdict};
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::table::Row;
use callboard_text::phrases::{display_host, to_sentence};
use schemars::JsonSchema;
use serde::Serialize;

use crate::answer::chains;
use crate::answer::chains::described::DescribedChain;
use crate::answer::hop::package_stores::describe_denial;
use crate::answer::hop::store_request::StoreRequest;
use crate::json::chains::{ChainFixV1, ChainHopV1};

const MAX_FIXES_PER_CONNECTION: usize = 3;

/// Whether the user's credentials get through a hop or a whole path, from the worst result to the best.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "Passage")]
pub(super) enum HopOutcome {
    Refused,
    Unknown,
    /// The hop is never tried, because an earlier hop has failed.
    NotReached,
    Works,
}

/// The connection path from a client to a server, drawn as boxes and arrows.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "PathV1")]
pub(super) struct ConnectionPathV1 {
    pub(super) outcome: HopOutcome,
    /// Whether the result applies only after a failover, when roles are on other nodes than the estate
    /// states.
    after_failover: bool,
    /// The result of the connection, as a sentence.
    pub(super) title: String,
    start: HopEndpointV1,
    hops: Vec<HopArrowV1>,
    /// The reason why the connection is refused.
    pub(super) reason: Option<String>,
    /// The error message that the user sees.
    message: Option<String>,
    /// Changes that make the connection work, each confirmed by a simulation.
    pub(super) fixes: Vec<ConnectionFixV1>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "EndpointV1")]
struct HopEndpointV1 {
    name: String,
    note: String,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "ArrowV1")]
struct HopArrowV1 {
    outcome: HopOutcome,
    /// The identity that arrives at the next server, such as `as CONTOSO\dba`.
    label: String,
    to: HopEndpointV1,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "PathFixV1")]
pub(super) struct ConnectionFixV1 {
    pub(super) change: String,
    /// The effects of the change that fixes the connection, with any warnings about it.
    effect: String,
    powershell: Option<String>,
}

impl ConnectionPathV1 {
    /// Returns a sort key that puts failing paths first, and among them those that fail without a failover.
    pub(super) fn sort_key(&self) -> (HopOutcome, bool) {
        (self.outcome, self.after_failover)
    }

    /// Shortens the names on the way to a package store, so that they fit the head of a lane.
    pub(super) fn with_short_names(mut self, estate: &Estate, request: &Row) -> ConnectionPathV1 {
        let client = &estate.clients[request.client];
        if client.name == client.computer {
            self.start.note = std::mem::replace(&mut self.start.name, "User".to_owned());
        }
        let answer = &request.followed.answer;
        let node = answer.node.filter(|_| answer.connect != ConnectOutcome::Unavailable);
        let service = ("SSIS", node.map(|node| format!("on {}", estate.cluster.nodes[node].name)));
        let store = (request.target.noun(), request.target.place(estate));
        for (hop, (name, place)) in self.hops.iter_mut().zip([service, store]) {
            hop.to = HopEndpointV1 { name: name.to_owned(), note: place.unwrap_or_default() };
        }
        self
    }

    pub(super) fn from_call_chain(chain: &DescribedChain) -> ConnectionPathV1 {
        let outcome = match chain.json.verdict {
            arrival if arrival.is_success() => HopOutcome::Works,
            arrival if arrival.is_broken() => HopOutcome::Refused,
            _ => HopOutcome::Unknown,
        };
        let stop = chain
            .json
            .failing_hop
            .map(|number| number - 1)
            .or_else(|| chain.json.hops.iter().position(|hop| hop.arrives_as.is_none()));
        let arrow = |(index, hop): (usize, &ChainHopV1)| HopArrowV1 {
            outcome: match stop {
                Some(stop) if index > stop => HopOutcome::NotReached,
                Some(stop) if index == stop => outcome,
                _ => HopOutcome::Works,
            },
            label: hop.arrives_as.as_ref().map_or_default(|account| format!("as {account}")),
            to: HopEndpointV1 { name: hop.to.clone(), note: format!("on {}", hop.to_computer) },
        };
        let fix = |fix: &ChainFixV1| {
            let effects: Vec<String> = fix.cautions.iter().chain(&fix.afterwards).cloned().collect();
            ConnectionFixV1 {
                change: fix.change.clone(),
                effect: effects.join(" "),
                powershell: fix.powershell.clone(),
            }
        };
        ConnectionPathV1 {
            outcome,
            after_failover: chain.json.after_failover,
            title: chains::chain_summary(chain),
            start: HopEndpointV1 {
                name: chain.json.path[0].clone(),
                note: format!("on {}", chain.json.hops[0].from_computer),
            },
            hops: chain.json.hops.iter().enumerate().map(arrow).collect(),
            reason: (!chain.json.causes.is_empty()).then(|| chain.json.causes.join(" ")),
            message: chain.json.message.clone().filter(|_| outcome == HopOutcome::Refused),
            fixes: chain.json.fixes.iter().take(MAX_FIXES_PER_CONNECTION).map(fix).collect(),
        }
    }

    /// Builds the diagram of a client's connection to an SSIS package store. It shows the first assignment of
    /// roles to owner nodes in which the connection fails, or else the one that the estate states.
    pub(super) fn from_package_store_access(placements: &[StoreRequest<'_>]) -> ConnectionPathV1 {
        let shown = placements.iter().find(|hop| !hop.is_allowed()).unwrap_or(&placements[0]);
        let hop = shown.json;
        let client = format!("client {}", display_host(&hop.client));
        let outcome = match hop.verdict {
            _ if shown.is_allowed() => HopOutcome::Works,
            RequestVerdict::Unknown => HopOutcome::Unknown,
            _ => HopOutcome::Refused,
        };
        let store = &hop.target;
        let title = if outcome == HopOutcome::Works {
            format!("{client} can manage packages in {store}")
        } else {
            describe_denial(&client, hop, placements[0].is_allowed())
        };
        let service = hop.steps.first().filter(|step| step.step == "dcom-permission");
        let reaches_service = service.is_some_and(|step| step.allowed);
        let identity = hop
            .steps
            .last()
            .filter(|_| outcome != HopOutcome::Works)
            .map_or(&hop.user, |step| &step.acting_as);
        let first = HopArrowV1 {
            outcome: if reaches_service { HopOutcome::Works } else { outcome },
            label: format!("as {}", hop.user),
            to: HopEndpointV1 {
                name: service.map_or("SSIS service", |step| &step.to).to_owned(),
                note: String::new(),
            },
        };
        let second = HopArrowV1 {
            outcome: if reaches_service { outcome } else { HopOutcome::NotReached },
            label: if reaches_service { format!("as {identity}") } else { String::new() },
            to: HopEndpointV1 { name: store.clone(), note: String::new() },
        };
        let fixes = hop.remedies.iter().map(|one| ConnectionFixV1 {
            change: to_sentence(&one.change),
            effect: to_sentence(one.effect.0.plain()),
            powershell: None,
        });
        let fails = outcome != HopOutcome::Works;
        ConnectionPathV1 {
            outcome,
            after_failover: outcome != HopOutcome::Works && placements[0].is_allowed(),
            title: to_sentence(&title),
            start: HopEndpointV1 { name: hop.client.clone(), note: format!("on {}", hop.computer) },
            hops: vec![first, second],
            reason: (fails && hop.verdict != RequestVerdict::Allowed).then(|| to_sentence(hop.detail)),
            message: hop.seen.first().filter(|_| fails).map(|seen| seen.text.clone()),
            fixes: fixes.collect(),
        }
    }
}
