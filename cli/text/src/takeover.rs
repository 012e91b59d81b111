//! Words why a node cannot take a role over, for answers, plans and the report page alike.

use callboard_sim::impact::fix::Fix;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::Flaw;
use callboard_sim::model::ids::{GroupId, NodeId};

use super::fixes;
use super::phrases::{display_duration, display_host, quoted_name};
use super::side_effects::describe_gaps;

fn node_name(estate: &Estate, node: NodeId) -> String {
    display_host(&estate.cluster.nodes[node].name)
}

pub fn describe_flaw(estate: &Estate, flaw: &Flaw) -> String {
    (flaw.kind.info().problem)(&quoted_name(&flaw.subject), &node_name(estate, flaw.node))
}

pub fn describe_fix(estate: &Estate, flaw: &Flaw) -> String {
    match estate.resources.find(|one| one.flaws.contains(flaw)) {
        Some(resource) => fixes::describe(estate, &Fix::of_flaw(estate, resource, flaw)),
        // A step of the run has changed the estate.
        None => (flaw.kind.info().fix)(&quoted_name(&flaw.subject), &node_name(estate, flaw.node)),
    }
}

/// Describes an objection to a node as a clause.
pub fn describe_objection(estate: &Estate, objection: &Objection) -> String {
    let name = |resource| quoted_name(&estate.resources[resource].name);
    match objection {
        Objection::NodeDown => "the node is down".to_owned(),
        Objection::NodePaused => "the node is paused".to_owned(),
        Objection::NotPossibleOwner => "the node is not a possible owner of every resource".to_owned(),
        Objection::NoAddress => "the role has no IP address in that subnet".to_owned(),
        Objection::Unread(_, key) => format!("`{key}` was not collected"),
        Objection::Unfit(_, why) => why.to_string(),
        Objection::ManualFailover => "manual failover only".to_owned(),
        Objection::NoRestart(flaw) if flaw.kind.stops_reconnect() => {
            format!("the replica would not reconnect after a restart: {}", describe_flaw(estate, flaw))
        }
        Objection::NoRestart(flaw) => {
            format!("SQL Server would not restart: {}", describe_flaw(estate, flaw))
        }
        Objection::Flaw(_, flaw) => describe_flaw(estate, flaw),
        Objection::NoService(resource) => {
            format!("the service of {} is missing or disabled", name(*resource))
        }
        Objection::NotSynchronized => "the replica is not synchronized".to_owned(),
        Objection::Asynchronous => "asynchronous commit: a failover can lose data".to_owned(),
        Objection::LongRedo(time) => {
            format!("the databases open only after about {} of redo", display_duration(*time))
        }
        Objection::Gaps(gaps) | Objection::JobsDisabled(gaps) | Objection::OtherDifferences(gaps) => {
            describe_gaps(gaps)
        }
        Objection::OutOfReach => "the cloud network does not route the address there".to_owned(),
        Objection::NoListener => "the AG has no listener".to_owned(),
        Objection::DirectClients => "some clients bypass the listener".to_owned(),
        Objection::OtherListenerAccount => {
            "another service account, so the listener's SPN may not fit".to_owned()
        }
        Objection::NewerVersion => {
            "a newer version upgrades the databases, so there is no failback".to_owned()
        }
        Objection::NoQuorum => "the cluster can lose quorum with the owner node".to_owned(),
        Objection::StaysOffline => "the role stays offline when its owner node fails".to_owned(),
        Objection::WrongConfiguration(service) => format!("{} loads the wrong configuration", name(*service)),
        Objection::PackagesUnserved(_) => "SSIS does not serve the same packages".to_owned(),
        Objection::ClientsRefused if estate.call_graph.calls.is_empty() => {
            "clients lose access to packages at a failover".to_owned()
        }
        Objection::ClientsRefused => "authentication through the role breaks at a failover".to_owned(),
    }
}

/// Describes an objection to a known node, without naming that node.
pub fn describe_objection_to(estate: &Estate, node: NodeId, objection: &Objection) -> String {
    if *objection == Objection::NodeDown {
        format!("the node {}", DownState::of(estate, node).predicate())
    } else {
        describe_objection(estate, objection)
    }
}

/// Describes an objection as a clause that names its node.
pub fn describe_objection_on(estate: &Estate, node: NodeId, objection: &Objection) -> String {
    let clause = describe_objection(estate, objection);
    match objection {
        Objection::Flaw(..) | Objection::NoRestart(_) => clause,
        Objection::NodeDown => {
            format!("{} {}", node_name(estate, node), DownState::of(estate, node).predicate())
        }
        Objection::NoAddress => {
            format!("the role has no IP address in the subnet of {}", node_name(estate, node))
        }
        _ => format!("{clause} on {}", node_name(estate, node)),
    }
}

/// Returns the imperative clause that removes an objection.
pub fn describe_remedy(estate: &Estate, role: GroupId, node: NodeId, objection: &Objection) -> String {
    describe_fix_and_alternative(estate, role, node, objection).concat()
}

/// Returns the two parts of [`describe_remedy`]. The second is empty if there is only one way.
pub fn describe_fix_and_alternative(
    estate: &Estate,
    role: GroupId,
    node: NodeId,
    objection: &Objection,
) -> [String; 2] {
    let fix = Fix::of_objection(estate, role, node, objection).map(|fix| fixes::describe(estate, &fix));
    let node = node_name(estate, node);
    let only_way = match (objection, fix) {
        (Objection::NoService(_) | Objection::NoAddress, Some(fix)) => {
            return [fix, format!(", or remove {node} from the possible owners")];
        }
        (_, Some(fix)) => fix,
        (Objection::LongRedo(_), None) => format!("let the redo queue of {node} drain, and import again"),
        // A simulated move shows the others, with advice of its own.
        (_, None) => format!("set {node} up like the role's owner node"),
    };
    [only_way, String::new()]
}
