//! The machine-readable reasons for the verdict on whether a cluster survives a fault or change.

use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::record_text::object_name;
use callboard_sim::verdict::availability::AvailabilityGroupEffects;
use callboard_sim::verdict::{
    Assessment, ClusterStop, CommandFailure, FailedCommand, MissingEvidence, OfflineCause, SettingInfluence,
    UnknownSetting,
};
use callboard_sim::working::Defect;
use schemars::JsonSchema;
use serde::Serialize;

/// One reason for the verdict on whether a cluster survives a fault or change. Only the fields that its kind
/// needs are present.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "ReasonV1")]
pub(crate) struct VerdictReasonV1 {
    /// The category of this reason for the verdict, such as a stopped cluster or an offline role.
    pub kind: VerdictReasonKind,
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

/// The category of a reason for the verdict on whether a cluster survives a fault or change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "ReasonKind")]
pub(crate) enum VerdictReasonKind {
    /// The whole cluster stops. `detail` is `lasting` or `temporary`.
    ClusterStops,
    /// The cluster runs, but can't be reached by its name.
    ClusterNameOffline,
    /// A forced failover has happened and may have lost committed data.
    DataLoss,
    /// A role is offline at the end of the simulation.
    RoleOffline,
    /// A service comes online with a wrong configuration.
    WrongConfiguration,
    /// An administrator's action is refused or has no effect.
    OrderFailed,
    /// A client's request is refused.
    AccessLost,
    /// The load of a node exceeds its capacity.
    Overload,
    /// The result depends on a random choice: of a role's new node (`placement`), or of the node that loses
    /// its vote to avoid a tie (`tie-breaker-vote`).
    RandomChoice,
    /// The result depends on a fact that is missing from the estate.
    MissingFact,
    /// The result depends on something that the simulation did not cover.
    NotSimulated,
    /// An assumed value influenced the result.
    Assumption,
    /// A chain of calls (client to service to service) that worked before the fault or change is `anonymous`
    /// or `refused` afterwards. `object` names the chain's client and services.
    ChainBroken,
    /// An availability group is Online, but not working. `detail` is `missing`, `differs` or `disabled` for an
    /// object of its new primary, and `database-lost` for one of its databases. `object` names that.
    NotWorking,
    /// A failover to a newer release of SQL Server upgrades the databases for good. That takes no fixed time.
    DatabasesUpgraded,
    /// A planned change takes a role to a node that is not ready for it. `detail` says why, such as `redo`.
    TargetNotReady,
    /// Two clusters run side by side. `detail` is `lasting` or `temporary`, and `node` has forced quorum.
    SplitBrain,
}

impl VerdictReasonV1 {
    pub(crate) fn new(kind: VerdictReasonKind, detail: impl Into<Option<&'static str>>) -> VerdictReasonV1 {
        VerdictReasonV1 {
            kind,
            detail: detail.into(),
            role: None,
            resource: None,
            node: None,
            object: None,
            sql_error: None,
        }
    }

    pub(crate) fn with_object(mut self, estate: &Estate, object: Object) -> VerdictReasonV1 {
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

    /// Lists the reasons for the verdict on whether the cluster survives a fault or change, the worst first.
    pub(crate) fn from_assessment(estate: &Estate, assessment: &Assessment) -> Vec<VerdictReasonV1> {
        use VerdictReasonKind::*;
        let effects = &assessment.effects;
        let mut all = Vec::new();
        let mut add =
            |kind, detail: Option<&'static str>, objects: &[Object]| {
                all.push(objects.iter().fold(VerdictReasonV1::new(kind, detail), |reason, one| {
                    reason.with_object(estate, *one)
                }));
            };
        match effects.cluster_stop {
            Some(ClusterStop::StillDownAtEnd) => add(ClusterStops, Some("lasting"), &[]),
            Some(ClusterStop::DownUntil(_)) => add(ClusterStops, Some("temporary"), &[]),
            None => {}
        }
        if let Some(period) = effects.split {
            let forced = Vec::from_iter(period.sides.forced.iter().take(1).map(node_id_to_object));
            add(SplitBrain, Some(if period.to.is_none() { "lasting" } else { "temporary" }), &forced);
        }
        for loss in effects.availability_group_effects.failovers_with_data_loss() {
            add(
                DataLoss,
                Some(loss.data_loss.name()),
                &[resource_id_to_object(loss.availability_group), node_id_to_object(loss.new_primary_node)],
            );
        }
        for lost in &effects.roles_left_offline {
            add(
                RoleOffline,
                lost.cause.as_ref().map(offline_cause_keyword),
                &[role_id_to_object(lost.impact.role)],
            );
        }
        for defect in &assessment.remaining_defects {
            let kind = match defect {
                Defect::Offline(..) => RoleOffline,
                Defect::WrongConfiguration(..) => WrongConfiguration,
                _ => NotWorking,
            };
            add(kind, Some("already-broken"), &Vec::from_iter(defect.role(estate).map(role_id_to_object)));
        }
        for wait in assessment.long_waits() {
            add(RoleOffline, Some("waits-for-repair"), &[role_id_to_object(wait.role)]);
        }
        for (service, (on, effective)) in &effects.lasting_consequences.wrong_starts {
            add(
                WrongConfiguration,
                Some(effective.name()),
                &[resource_id_to_object(*service), node_id_to_object(*on)],
            );
        }
        for (detail, objects) in effects.failed_commands.iter().map(describe_failed_command) {
            add(OrderFailed, Some(detail), &objects);
        }
        for answer in effects
            .new_client_refusals
            .iter()
            .chain(&effects.client_request_answers)
            .filter(|one| one.verdict.is_refusal())
        {
            add(AccessLost, Some(answer.verdict.name()), &[Object::Client(answer.client)]);
        }
        for change in effects.broken_call_chains() {
            let owner = change.owners_after_failover.owner(change.moved_roles[0]).map(node_id_to_object);
            add(
                ChainBroken,
                Some(change.outcome_after_failover.verdict.name()),
                &Vec::from_iter([role_id_to_object(change.moved_roles[0])].into_iter().chain(owner)),
            );
        }
        for met in effects.harmful_objections() {
            add(
                TargetNotReady,
                Some(met.objection.meaning().keyword),
                &[role_id_to_object(met.role), node_id_to_object(met.node)],
            );
        }
        for upgrade in &effects.availability_group_effects.upgraded_databases {
            add(DatabasesUpgraded, None, &[resource_id_to_object(upgrade.availability_group)]);
        }
        if let Some(name) = effects.offline_cluster_name {
            add(ClusterNameOffline, None, &[resource_id_to_object(name)]);
        }
        for (_, overload) in &effects.lasting_consequences.overloads {
            add(Overload, Some(overload.unit), &[node_id_to_object(overload.node)]);
        }
        match &assessment.deciding_random_choice {
            Some(chance)
                if chance.choice_point == ChoicePoint::Placement && !chance.affected_roles.is_empty() =>
            {
                chance.affected_roles.iter().for_each(|one| {
                    add(RandomChoice, Some(chance.choice_point.name()), &[role_id_to_object(*one)]);
                });
            }
            Some(chance) => add(RandomChoice, Some(chance.choice_point.name()), &[]),
            None => {}
        }
        for UnknownSetting { object_and_key: fact, .. } in assessment
            .unknown_settings
            .iter()
            .filter(|one| one.influence < SettingInfluence::AffectsOnlyDetails)
        {
            add(MissingFact, Some(fact.key), &[fact.of]);
        }
        for (detail, objects) in
            effects.missing_evidence.iter().map(|one| describe_missing_information(estate, one))
        {
            add(NotSimulated, Some(detail), &objects);
        }
        assessment.assumptions.iter().for_each(|one| add(Assumption, Some(one.name()), &[]));
        let first_milder = all
            .iter()
            .position(|reason| !matches!(reason.kind, ClusterStops | SplitBrain | DataLoss | RoleOffline));
        let at = first_milder.unwrap_or(all.len());
        all.splice(at..at, not_working_reasons(estate, &effects.availability_group_effects));
        let chains = all.iter_mut().filter(|reason| reason.kind == ChainBroken);
        for (reason, change) in chains.zip(effects.broken_call_chains()) {
            reason.object = Some(change.route.client_and_service_names().collect::<Vec<_>>().join(" > "));
        }
        let orders = all.iter_mut().filter(|reason| reason.kind == OrderFailed);
        orders.zip(&effects.failed_commands).for_each(|(reason, order)| reason.sql_error = order.sql_error());
        all
    }
}

fn not_working_reasons(estate: &Estate, effects: &AvailabilityGroupEffects) -> Vec<VerdictReasonV1> {
    let reason = |group: ResourceId, detail: &'static str, name: &String| VerdictReasonV1 {
        object: Some(name.clone()),
        ..VerdictReasonV1::new(VerdictReasonKind::NotWorking, detail)
            .with_object(estate, Object::Resource(group))
    };
    let mut all = Vec::new();
    for lost in &effects.lost_databases {
        all.extend(lost.names.iter().map(|name| reason(lost.availability_group, "database-lost", name)));
    }
    for (group, gaps) in effects.gaps() {
        all.extend(gaps.iter().map(|gap| reason(group, gap.difference.name(), &gap.name)));
    }
    all
}

fn role_id_to_object(id: GroupId) -> Object {
    Object::Group(id)
}

fn resource_id_to_object(id: ResourceId) -> Object {
    Object::Resource(id)
}

fn node_id_to_object(id: NodeId) -> Object {
    Object::Node(id)
}

pub(super) fn offline_cause_keyword(cause: &OfflineCause) -> &'static str {
    match cause {
        OfflineCause::NoQuorum => "no-quorum",
        OfflineCause::NoPossibleOwner(_) => "no-possible-owner",
        OfflineCause::CandidateNodesPaused(_) => "nodes-paused",
        OfflineCause::BlockedByAntiAffinity => "anti-affinity",
        OfflineCause::ResourceHung(_) => "hung",
        OfflineCause::NoAddressInSubnet(_) => "no-address-in-subnet",
        OfflineCause::FailoverThresholdReached { .. } => "failover-threshold",
        OfflineCause::ResourcesFailed { .. } => "resource-failed",
        OfflineCause::StoppedByPropertyChange(..) => "stopped-by-setting",
        OfflineCause::AvailabilityGroupDown(outage) => outage.cause_name(),
        OfflineCause::OutOfReach(_) => "out-of-reach",
        OfflineCause::KeepsFailing { .. } => "keeps-failing",
        OfflineCause::DerivedFromFinalState(_) => "other",
    }
}

fn describe_failed_command(order: &FailedCommand) -> (&'static str, Vec<Object>) {
    match order.failure {
        CommandFailure::Refused(_, object) => ("refused", vec![object]),
        CommandFailure::DrainFailed(one) => ("drain-failed", vec![role_id_to_object(one)]),
        CommandFailure::NotOnlineOnTarget(one, on) | CommandFailure::RoleLeavesTarget(one, on) => {
            ("move-failed", vec![role_id_to_object(one), node_id_to_object(on)])
        }
        CommandFailure::RoleNotOnline(one) => ("not-online", vec![role_id_to_object(one)]),
        CommandFailure::ResourceNotOnline(one) => ("not-online", vec![resource_id_to_object(one)]),
        CommandFailure::NodeDoesNotJoin(one) => ("does-not-join", vec![node_id_to_object(one)]),
    }
}

fn describe_missing_information(estate: &Estate, missing: &MissingEvidence) -> (&'static str, Vec<Object>) {
    match *missing {
        MissingEvidence::RunUnfinished => ("unfinished", vec![]),
        MissingEvidence::UnknownWitnessShareSite => ("share-site", vec![]),
        MissingEvidence::TooManyRandomOutcomes => ("too-many-outcomes", vec![]),
        MissingEvidence::UnknownSsisConfiguration(service, _) => {
            ("configuration", vec![resource_id_to_object(service)])
        }
        MissingEvidence::UnknownUnclusteredSsis(on) => ("configuration", vec![node_id_to_object(on)]),
        MissingEvidence::UnknownRequestResult(client) => ("request", vec![Object::Client(client)]),
        MissingEvidence::UnknownDcomAccess(on) => ("dcom-access", vec![node_id_to_object(on)]),
        MissingEvidence::RoleResourcesNotImported(one) => ("resources", vec![role_id_to_object(one)]),
        MissingEvidence::AddressNotRegisteredInDns(name) => {
            ("dns-registration", vec![resource_id_to_object(name)])
        }
        MissingEvidence::SettingChangeNotSimulated(of) | MissingEvidence::FileMoveNotSimulated(of) => {
            ("setting-not-simulated", vec![of])
        }
        MissingEvidence::NewValidationError => ("new-error", vec![]),
        MissingEvidence::UnknownCallChainResult(one) => ("chain", vec![role_id_to_object(one)]),
        MissingEvidence::UnknownReplicaNodes(group) => ("replicas", vec![resource_id_to_object(group)]),
        MissingEvidence::UncomparedSubstitute(one, on) => {
            ("compared", vec![role_id_to_object(one), node_id_to_object(on)])
        }
        MissingEvidence::UnexplainedFailure(one) => ("already-offline", vec![role_id_to_object(one)]),
        MissingEvidence::RoleMayFailOnNode(..)
        | MissingEvidence::DoubtfulFlaw(..)
        | MissingEvidence::ReplicasShareNode(..)
        | MissingEvidence::ListenerAccountChanges { .. } => {
            let doubted = missing.doubted_role(estate).into_iter();
            (
                "finding",
                doubted.flat_map(|(one, on)| [role_id_to_object(one), node_id_to_object(on)]).collect(),
            )
        }
    }
}
