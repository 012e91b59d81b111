//! The machine-readable reasons for a verdict.

use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::record_text::object_name;
use callboard_sim::verdict::{
    Assessment, ClusterStop, FailedOrder, Influence, MissingEvidence, OfflineCause, OrderFailure, Unread,
};
use schemars::JsonSchema;
use serde::Serialize;

/// One reason for a verdict. Only the fields that its kind needs are present.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ReasonV1 {
    /// The kind of reason.
    pub kind: ReasonKind,
    /// A keyword for the cause, such as `failover-threshold`, or the name of an assumption, or the key of a
    /// missing fact.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<&'static str>,
    /// The affected role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// The affected resource.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resource: Option<String>,
    /// The affected node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The affected client, network or chain of calls.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub object: Option<String>,
    /// The error number with which SQL Server refuses an action.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sql_error: Option<u16>,
}

/// The category of a reason for a verdict.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ReasonKind {
    /// The whole cluster stops: `lasting` or `temporary`.
    ClusterStops,
    /// The cluster runs, but can't be reached by its name.
    ClusterNameOffline,
    /// A forced failover has happened and may have lost committed data.
    DataLoss,
    /// A role is offline at the end.
    RoleOffline,
    /// A service comes online with a wrong configuration.
    WrongConfiguration,
    /// An administrator's action is refused or has no effect.
    OrderFailed,
    /// A client's request is refused.
    AccessLost,
    /// The load of a node exceeds its capacity.
    Overload,
    /// The result depends on a random choice: `placement` or `tie-breaker-vote`.
    RandomChoice,
    /// The result depends on a fact that is missing from the estate.
    MissingFact,
    /// A part of the result is not simulated.
    NotSimulated,
    /// An assumed value influenced the result.
    Assumption,
    /// A chain of calls that worked is `anonymous` or `refused` afterwards. `object` has the names on it.
    ChainBroken,
}

impl ReasonV1 {
    pub(crate) fn new(kind: ReasonKind, detail: impl Into<Option<&'static str>>) -> ReasonV1 {
        ReasonV1 {
            kind,
            detail: detail.into(),
            role: None,
            resource: None,
            node: None,
            object: None,
            sql_error: None,
        }
    }

    pub(crate) fn about(mut self, estate: &Estate, object: Object) -> ReasonV1 {
        let name = Some(object_name(estate, object));
        match object {
            Object::Cluster => {}
            Object::Group(_) => self.role = name,
            Object::Node(_) => self.node = name,
            Object::Resource(one) => {
                self.role = Some(estate.groups[estate.resources[one].group].name.clone());
                self.resource = name;
            }
            _ => self.object = name,
        }
        self
    }

    /// Lists the reasons for an assessment's verdict, the worst first.
    pub(crate) fn all(estate: &Estate, assessment: &Assessment) -> Vec<ReasonV1> {
        use ReasonKind::*;
        let effects = &assessment.effects;
        let mut all = Vec::new();
        let mut add = |kind, detail: Option<&'static str>, objects: &[Object]| {
            all.push(
                objects.iter().fold(ReasonV1::new(kind, detail), |reason, one| reason.about(estate, *one)),
            );
        };
        match effects.cluster_stop {
            Some(ClusterStop::Lasting) => add(ClusterStops, Some("lasting"), &[]),
            Some(ClusterStop::Until(_)) => add(ClusterStops, Some("temporary"), &[]),
            None => {}
        }
        for loss in effects.availability.losses() {
            add(DataLoss, Some(loss.loss.name()), &[resource(loss.availability_group), node(loss.to)]);
        }
        for lost in &effects.lost {
            add(RoleOffline, lost.cause.as_ref().map(cause_name), &[role(lost.impact.role)]);
        }
        for (service, (on, effective)) in &effects.aftermath.wrong_starts {
            add(WrongConfiguration, Some(effective.name()), &[resource(*service), node(*on)]);
        }
        for (detail, objects) in effects.failed_orders.iter().map(failed_order) {
            add(OrderFailed, Some(detail), &objects);
        }
        for answer in
            effects.lost_access.iter().chain(&effects.requests).filter(|one| one.verdict.is_refusal())
        {
            add(AccessLost, Some(answer.verdict.name()), &[Object::Client(answer.client)]);
        }
        for change in effects.broken_chains() {
            let owner = change.placement.owner(change.moved[0]).map(node);
            add(
                ChainBroken,
                Some(change.outcome.verdict.name()),
                &Vec::from_iter([role(change.moved[0])].into_iter().chain(owner)),
            );
        }
        if let Some(name) = effects.offline_cluster_name {
            add(ClusterNameOffline, None, &[resource(name)]);
        }
        for (_, overload) in &effects.aftermath.overloads {
            add(Overload, Some(overload.unit), &[node(overload.node)]);
        }
        match &assessment.chance {
            Some(chance) if chance.site == ChoicePoint::Placement && !chance.roles.is_empty() => {
                chance
                    .roles
                    .iter()
                    .for_each(|one| add(RandomChoice, Some(chance.site.name()), &[role(*one)]));
            }
            Some(chance) => add(RandomChoice, Some(chance.site.name()), &[]),
            None => {}
        }
        for Unread { fact, .. } in assessment.unread.iter().filter(|one| one.influence < Influence::Detail) {
            add(MissingFact, Some(fact.key), &[fact.of]);
        }
        for (detail, objects) in effects.missing_evidence.iter().map(missing_evidence) {
            add(NotSimulated, Some(detail), &objects);
        }
        assessment.assumptions.iter().for_each(|one| add(Assumption, Some(one.name()), &[]));
        let chains = all.iter_mut().filter(|reason| reason.kind == ChainBroken);
        for (reason, change) in chains.zip(effects.broken_chains()) {
            reason.object = Some(change.route.path().collect::<Vec<_>>().join(" > "));
        }
        let orders = all.iter_mut().filter(|reason| reason.kind == OrderFailed);
        orders.zip(&effects.failed_orders).for_each(|(reason, order)| reason.sql_error = order.sql_error());
        all
    }
}

fn role(id: GroupId) -> Object {
    Object::Group(id)
}

fn resource(id: ResourceId) -> Object {
    Object::Resource(id)
}

fn node(id: NodeId) -> Object {
    Object::Node(id)
}

pub(super) fn cause_name(cause: &OfflineCause) -> &'static str {
    match cause {
        OfflineCause::NoQuorum => "no-quorum",
        OfflineCause::NoPossibleOwner(_) => "no-possible-owner",
        OfflineCause::CandidatesPaused(_) => "nodes-paused",
        OfflineCause::AntiAffinity => "anti-affinity",
        OfflineCause::Hung(_) => "hung",
        OfflineCause::NoAddressInSubnet(_) => "no-address-in-subnet",
        OfflineCause::FailoverThreshold { .. } => "failover-threshold",
        OfflineCause::Failed { .. } => "resource-failed",
        OfflineCause::StoppedBySetting(..) => "stopped-by-setting",
        OfflineCause::AvailabilityGroup(outage) => outage.name(),
        OfflineCause::State(_) => "other",
    }
}

fn failed_order(order: &FailedOrder) -> (&'static str, Vec<Object>) {
    match order.failure {
        OrderFailure::Refused(_, object) => ("refused", vec![object]),
        OrderFailure::DrainFailed(one) => ("drain-failed", vec![role(one)]),
        OrderFailure::NotOnlineOn(one, on) | OrderFailure::DoesNotStay(one, on) => {
            ("move-failed", vec![role(one), node(on)])
        }
        OrderFailure::RoleNotOnline(one) => ("not-online", vec![role(one)]),
        OrderFailure::ResourceNotOnline(one) => ("not-online", vec![resource(one)]),
        OrderFailure::DoesNotJoin(one) => ("does-not-join", vec![node(one)]),
    }
}

fn missing_evidence(missing: &MissingEvidence) -> (&'static str, Vec<Object>) {
    match *missing {
        MissingEvidence::Unfinished => ("unfinished", vec![]),
        MissingEvidence::ShareSite => ("share-site", vec![]),
        MissingEvidence::TooManyOutcomes => ("too-many-outcomes", vec![]),
        MissingEvidence::Configuration(service, _) => ("configuration", vec![resource(service)]),
        MissingEvidence::Request(client) => ("request", vec![Object::Client(client)]),
        MissingEvidence::DcomAccess(on) => ("dcom-access", vec![node(on)]),
        MissingEvidence::Resources(one) => ("resources", vec![role(one)]),
        MissingEvidence::Registration(name) => ("dns-registration", vec![resource(name)]),
        MissingEvidence::SettingNotSimulated(of) => ("setting-not-simulated", vec![of]),
        MissingEvidence::NewError => ("new-error", vec![]),
        MissingEvidence::Chain(one) => ("chain", vec![role(one)]),
        MissingEvidence::Replicas(group) => ("replicas", vec![resource(group)]),
        MissingEvidence::Suspect(one, on) => ("finding", vec![role(one), node(on)]),
    }
}
