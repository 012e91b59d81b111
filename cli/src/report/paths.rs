//! The path from a client to a server as boxes and arrows: a chain of calls, or the two hops to a package store.

use schemars::JsonSchema;
use serde::Serialize;

use crate::answer::{chains, hops};
use crate::json::chains::{ChainHopV1, ChainV1, FixV1};
use crate::json::hops::HopV1;
use crate::reference::citations;
use crate::text::phrases::{host, sentence};

const MAX_FIXES: usize = 3;

/// Whether credentials get through, from the worst to the best.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Passage {
    Refused,
    Unknown,
    /// An earlier hop has failed.
    NotReached,
    Works,
}

/// One path, as the macro `path` of `parts.html` draws it.
#[derive(Serialize, JsonSchema)]
pub(super) struct PathV1 {
    pub(super) outcome: Passage,
    /// Whether the roles are on other nodes than the estate states.
    after_failover: bool,
    /// The result as a sentence.
    pub(super) title: String,
    start: EndpointV1,
    hops: Vec<ArrowV1>,
    /// The reason for a refusal.
    pub(super) reason: Option<String>,
    /// The message that the user sees.
    message: Option<String>,
    /// Changes that make it work, each simulated.
    pub(super) fixes: Vec<PathFixV1>,
}

#[derive(Serialize, JsonSchema)]
struct EndpointV1 {
    name: String,
    note: String,
}

#[derive(Serialize, JsonSchema)]
struct ArrowV1 {
    outcome: Passage,
    /// The identity that arrives, such as `as CONTOSO\dba`.
    label: String,
    to: EndpointV1,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct PathFixV1 {
    pub(super) change: String,
    /// The result of the change.
    effect: String,
    powershell: Option<String>,
}

impl PathV1 {
    /// The sort key: paths that fail today come first.
    pub(super) fn rank(&self) -> (Passage, bool) {
        (self.outcome, self.after_failover)
    }

    pub(super) fn of_chain(chain: &ChainV1) -> PathV1 {
        let outcome = match chain.arrival {
            arrival if arrival.works() => Passage::Works,
            arrival if arrival.is_broken() => Passage::Refused,
            _ => Passage::Unknown,
        };
        let stop = chain
            .failing_hop
            .map(|number| number - 1)
            .or_else(|| chain.hops.iter().position(|hop| hop.arrives_as.is_none()));
        let arrow = |(index, hop): (usize, &ChainHopV1)| ArrowV1 {
            outcome: match stop {
                Some(stop) if index > stop => Passage::NotReached,
                Some(stop) if index == stop => outcome,
                _ => Passage::Works,
            },
            label: hop.arrives_as.as_ref().map(|account| format!("as {account}")).unwrap_or_default(),
            to: EndpointV1 { name: hop.to.clone(), note: format!("on {}", hop.to_computer) },
        };
        let fix = |fix: &FixV1| {
            let warning = fix.weakens_security.then(|| "This weakens security.".to_owned());
            let effects: Vec<String> =
                warning.into_iter().chain(fix.cautions.iter().chain(&fix.afterwards).cloned()).collect();
            PathFixV1 {
                change: fix.change.clone(),
                effect: effects.join(" "),
                powershell: fix.powershell.clone(),
            }
        };
        PathV1 {
            outcome,
            after_failover: chain.after_failover,
            title: chains::summary(chain),
            start: EndpointV1 {
                name: chain.path[0].clone(),
                note: format!("on {}", chain.hops[0].from_computer),
            },
            hops: chain.hops.iter().enumerate().map(arrow).collect(),
            reason: (!chain.causes.is_empty()).then(|| chain.causes.join(" ")),
            message: chain.message.clone().filter(|_| outcome == Passage::Refused),
            fixes: chain.fixes.iter().take(MAX_FIXES).map(fix).collect(),
        }
    }

    /// Draws the first placement of the roles in which a client can't use a store, or else the stated one.
    pub(super) fn of_store(placements: &[HopV1]) -> PathV1 {
        let hop = placements.iter().find(|hop| !hops::works(hop)).unwrap_or(&placements[0]);
        let (client, store) = (format!("client {}", host(&hop.client)), &hop.target);
        let (outcome, title) = match (hops::works(hop), hops::works(&placements[0])) {
            (true, _) => (Passage::Works, format!("{client} can manage packages in {store}")),
            _ if hop.verdict == "unknown" => {
                (Passage::Unknown, format!("It is unknown whether {client} can manage packages in {store}"))
            }
            (_, true) => (
                Passage::Refused,
                format!(
                    "{client} can manage packages in {store} today, but not with {} ({})",
                    hop.placement,
                    hops::reason(hop)
                ),
            ),
            _ => (
                Passage::Refused,
                format!("{client} can't manage packages in {store} ({})", hops::reason(hop)),
            ),
        };
        let service = hop.steps.first().filter(|step| step.step == "dcom-permission");
        let reaches_service = service.is_some_and(|step| step.allowed);
        let identity =
            hop.steps.last().filter(|_| outcome != Passage::Works).map_or(&hop.user, |step| &step.acting_as);
        let first = ArrowV1 {
            outcome: if reaches_service { Passage::Works } else { outcome },
            label: format!("as {}", hop.user),
            to: EndpointV1 {
                name: service.map_or("SSIS service", |step| &step.to).to_owned(),
                note: String::new(),
            },
        };
        let second = ArrowV1 {
            outcome: if reaches_service { outcome } else { Passage::NotReached },
            label: if reaches_service { format!("as {identity}") } else { String::new() },
            to: EndpointV1 { name: store.clone(), note: String::new() },
        };
        let fixes = hop.remedies.iter().map(|one| PathFixV1 {
            change: sentence(&one.change),
            effect: sentence(&citations::without_ids(&one.effect)),
            powershell: None,
        });
        let fails = outcome != Passage::Works;
        PathV1 {
            outcome,
            after_failover: outcome != Passage::Works && hops::works(&placements[0]),
            title: sentence(&title),
            start: EndpointV1 { name: hop.client.clone(), note: format!("on {}", hop.computer) },
            hops: vec![first, second],
            reason: (fails && hop.verdict != "allowed").then(|| sentence(hop.detail)),
            message: hop.seen.first().filter(|_| fails).map(|seen| seen.text.clone()),
            fixes: fixes.collect(),
        }
    }
}
