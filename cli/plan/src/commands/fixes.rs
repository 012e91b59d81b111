//! The command that an answer prints beside a fix, made from the same parts as the checklist of a plan.

use callboard_sim::impact::fix::{Fix, Safety};
use callboard_sim::impact::shared_objects::Gaps;
use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, ModeChange};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{NodeId, NodeSet, ReplicaId, ResourceId};
use callboard_text::powershell::string_literal_for_console as literal;
use callboard_text::side_effects::Cure;
use callboard_text::{printable, tsql};
use callboard_validator::change::{Kind, Property, Setting, Value, property_set_by};

use super::by_hand::{object_lookup_command, plain_write_command};
use super::repairs::{joint_repair_command, repair_command};
use crate::planner::step::owning_object;

/// Returns the server on which a fix is made, and its command; `None` for work that no one command does.
pub fn fix_call(estate: &Estate, fix: &Fix) -> Option<(String, String)> {
    let name = |node: NodeId| estate.cluster.nodes[node].name.clone();
    let resource = |id: ResourceId| estate.resources[id].name.clone();
    let any_node = || estate.cluster.nodes.find(|node| node.starts_up).map(name);
    match fix {
        Fix::Repair(repair) => Some((repair.place().to_owned(), repair_command(repair))),
        Fix::AllowOwner(id, node) => {
            let owners = estate.resources[*id].possible_owners.union(NodeSet::of(*node)).iter().map(name);
            Some((
                name(*node),
                write(&Setting::PossibleOwners(resource(*id)), &Value::Set(owners.collect()))?,
            ))
        }
        Fix::StartType(node, service, start_type) => {
            let setting = Setting::StartType { node: name(*node), service: service.clone() };
            Some((name(*node), write(&setting, &Value::Word(start_type.name()))?))
        }
        Fix::BringOnline(id) => any_node().zip(write(&Setting::State(resource(*id)), &Value::ONLINE)),
        Fix::FailoverThreshold(..)
        | Fix::AutoStart(_)
        | Fix::RestartAndFailOver(_)
        | Fix::Vote(_)
        | Fix::RelaxAntiAffinity
        | Fix::DynamicQuorum => {
            let (object, key, value) = property_set_by(estate, fix)?;
            any_node().zip(write(
                &Setting::Property(object.to_owned(), Property::from_key(key)?),
                &Value::Number(value),
            ))
        }
        Fix::Synchronous(id) => {
            modify_replica(estate, *id, ModeChange::Availability(AvailabilityMode::SynchronousCommit))
        }
        Fix::Automatic(id) => modify_replica(estate, *id, ModeChange::Failover(FailoverMode::Automatic)),
        Fix::RequiredSecondaries(group, count) => on_primary(
            estate,
            *group,
            &tsql::required_secondaries_statement(&resource(*group), &count.to_string()),
        ),
        Fix::Supply(replica) => {
            let [only] = &Gaps::of(estate, *replica).harmless[..] else { return None };
            Some((only.replica.clone(), Cure::of(only).command?))
        }
        Fix::RemoveFlaw(id, flaw)
            if matches!(flaw.kind, FlawKind::SystemDiskNotRequired | FlawKind::DataDiskNotRequired) =>
        {
            let instance = object_lookup_command(Kind::Resource, &resource(*id));
            Some((
                any_node()?,
                format!("{instance} | Add-ClusterResourceDependency -Provider {}", literal(&flaw.subject)),
            ))
        }
        Fix::RemoveFlaw(..)
        | Fix::Suggestion(_)
        | Fix::SsisEntries(_)
        | Fix::ResetOwners(_)
        | Fix::Install(..)
        | Fix::NodeAndDiskMajority
        | Fix::Replace(_)
        | Fix::Provide(_) => None,
    }
}

/// Returns the command of some fixes, if one is enough. Nobody gets one to paste for what cannot be reversed.
pub fn only_command(estate: &Estate, fixes: &[Fix]) -> Option<String> {
    // SQL Server resets the owners by itself.
    let mut fixes = Vec::from_iter(fixes.iter().filter(|fix| !matches!(fix, Fix::ResetOwners(_))));
    fixes.dedup();
    if fixes.iter().any(|fix| matches!(fix.safety(estate), Safety::Irreversible(_))) {
        return None;
    }
    if let [only] = fixes[..] {
        return fix_call(estate, only).map(|(_, command)| command);
    }
    let repairs = fixes.iter().map(|fix| if let Fix::Repair(one) = fix { Some(one.clone()) } else { None });
    joint_repair_command(&repairs.collect::<Option<Vec<_>>>()?)
}

fn write(setting: &Setting, to: &Value) -> Option<String> {
    let (kind, name) = owning_object(setting);
    plain_write_command(&object_lookup_command(kind, name), setting, &Value::Unknown, to)
}

fn modify_replica(estate: &Estate, id: ReplicaId, change: ModeChange) -> Option<(String, String)> {
    let replica = &estate.replicas[id];
    let group = replica.availability_group;
    let (key, value) = change.key_and_value();
    on_primary(
        estate,
        group,
        &tsql::modify_replica_statement(&estate.resources[group].name, &replica.server_name, key, value),
    )
}

/// The words of such a fix name another server or none, so the statement says where it runs.
fn on_primary(estate: &Estate, group: ResourceId, statement: &str) -> Option<(String, String)> {
    let server = &estate.replicas[estate.availability_group(group)?.initial_primary].server_name;
    Some((server.clone(), format!("{statement} -- Run on {}.", printable(server))))
}
