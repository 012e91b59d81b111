//! The identity of a fix, by which an answer advises it only once.

use std::collections::BTreeSet;

use callboard_sim::decisions::served::UnservedCause;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::fix::{Fix, Need};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::Flaw;
use callboard_sim::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};

/// One piece of work. Objects go by name, because two models of one estate can number them differently.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FixId {
    /// The correction of one wrong fact.
    Corrects(CauseId),
    /// By [`callboard_sim::impact::fix::Repair::identity`].
    Repair(String),
    /// A change of what the keyword stands for, on some objects.
    Change(&'static str, Vec<String>),
}

impl FixId {
    pub(crate) fn of_all(estate: &Estate, fixes: &[Fix]) -> BTreeSet<FixId> {
        let mut ids = BTreeSet::new();
        for fix in fixes {
            match fix {
                Fix::Suggestion(one) if !one.causes.is_empty() => {
                    ids.extend(one.causes.iter().cloned().map(FixId::Corrects));
                }
                _ => ids.extend([FixId::of(estate, fix)]),
            }
        }
        ids
    }

    /// All that lets a replica get data again.
    pub(crate) fn of_data_movement(estate: &Estate, replica: ReplicaId) -> FixId {
        FixId::Change("data-movement", name_replica(estate, replica))
    }

    /// All that lets SSIS serve packages which it does not serve for this reason.
    pub(crate) fn of_unserved(cause: UnservedCause) -> FixId {
        let keyword = match cause {
            UnservedCause::NoService => "ssis-service",
            UnservedCause::NotConfigured(_) => "ssis-configuration",
            UnservedCause::LocalFolder => "shared-folder",
            UnservedCause::MissingFolder => "folder",
            UnservedCause::DiskElsewhere => "disk-of-folder",
            UnservedCause::OtherReplica => "msdb-of-replica",
            UnservedCause::LocalInstance => "server-name",
        };
        FixId::Change(keyword, Vec::new())
    }

    pub(crate) fn of_flaw(estate: &Estate, flaw: &Flaw) -> FixId {
        match estate.resources.find(|one| one.flaws.contains(flaw)) {
            Some(resource) => FixId::of(estate, &Fix::of_flaw(estate, resource, flaw)),
            // A step of the run has changed the estate.
            None => FixId::of_flaw_in(estate, "", flaw),
        }
    }

    fn of_flaw_in(estate: &Estate, resource: &str, flaw: &Flaw) -> FixId {
        let node = &estate.cluster.nodes[flaw.node].name;
        FixId::Corrects(CauseId::from_flaw(flaw.kind, resource, node, &flaw.subject))
    }

    fn of(estate: &Estate, fix: &Fix) -> FixId {
        let node = |id: &NodeId| estate.cluster.nodes[*id].name.clone();
        let role = |id: &GroupId| estate.groups[*id].name.clone();
        let resource = |id: &ResourceId| estate.resources[*id].name.clone();
        let replica = |id: &ReplicaId| name_replica(estate, *id);

        let (keyword, objects) = match fix {
            Fix::Suggestion(suggestion) => (suggestion.code, Vec::from_iter(suggestion.object.clone())),
            Fix::RemoveFlaw(id, flaw) => return FixId::of_flaw_in(estate, &resource(id), flaw),
            Fix::Repair(repair) => return FixId::Repair(repair.identity()),
            Fix::AllowOwner(id, owner) => ("possible-owner", vec![resource(id), node(owner)]),
            Fix::ResetOwners(id) => ("possible-owners", vec![resource(id)]),
            Fix::Synchronous(id) => ("availability-mode", replica(id)),
            Fix::Automatic(id) => ("failover-mode", replica(id)),
            Fix::RequiredSecondaries(id, _) => ("required-secondaries", vec![resource(id)]),
            Fix::StartType(on, service, _) => ("start-type", vec![node(on), service.clone()]),
            Fix::Install(on, service) => ("service", vec![node(on), service.clone()]),
            Fix::FailoverThreshold(id, _) => ("failover-threshold", vec![role(id)]),
            Fix::RestartAndFailOver(id) => ("restart-action", vec![resource(id)]),
            Fix::AutoStart(id) => ("priority", vec![role(id)]),
            Fix::RelaxAntiAffinity => ("anti-affinity", Vec::new()),
            Fix::Vote(id) => ("vote", vec![node(id)]),
            Fix::DynamicQuorum => ("dynamic-quorum", Vec::new()),
            Fix::NodeAndDiskMajority => ("quorum-type", Vec::new()),
            Fix::Supply(id) => ("missing-objects", replica(id)),
            Fix::Replace(id) => ("shared-objects", replica(id)),
            Fix::BringOnline(id) => ("state", vec![resource(id)]),
            Fix::SsisEntries(id) => ("ssis-entries", vec![resource(id)]),
            Fix::Provide(Need::Address(id, on)) => ("address", vec![role(id), node(on)]),
            Fix::Provide(Need::Routing) => ("routing", Vec::new()),
            Fix::Provide(Need::SecondOwner(id)) => ("second-owner", vec![role(id)]),
            Fix::Provide(Need::AutomaticPartner(id)) => ("automatic-partner", vec![role(id)]),
            Fix::Provide(Need::Upgrade(id)) => ("version", vec![estate.replicas[*id].server_name.clone()]),
            Fix::Provide(Need::RestartLimit(id)) => ("restart-limit", vec![resource(id)]),
        };
        FixId::Change(keyword, objects)
    }
}

fn name_replica(estate: &Estate, id: ReplicaId) -> Vec<String> {
    let replica = &estate.replicas[id];
    vec![estate.resources[replica.availability_group].name.clone(), replica.server_name.clone()]
}
