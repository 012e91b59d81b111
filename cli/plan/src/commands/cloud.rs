//! The instructions for work at a load balancer, and in the network of Azure or AWS.

use callboard_sim::model::platform::Platform;
use callboard_validator::change::{CloudNeed, CloudTask};

pub(super) fn instruction(task: &CloudTask, is_undo: bool) -> String {
    let sentences: Vec<String> = if is_undo {
        let removals = task.added.iter().rev().map(|need| removal(need, task.platform));
        removals.chain(task.removed.iter().rev().map(|need| addition(need, task.platform))).collect()
    } else {
        let removals = task.removed.iter().map(|need| removal(need, task.platform));
        removals.chain(task.added.iter().map(|need| addition(need, task.platform))).collect()
    };
    sentences.join(" ")
}

fn network_rules(platform: Platform) -> &'static str {
    match platform {
        Platform::Azure => "the network security groups",
        Platform::Aws => "the security groups and network ACLs",
        Platform::OnPremises => "the firewalls",
    }
}

fn addition(need: &CloudNeed, platform: Platform) -> String {
    let rules = network_rules(platform);
    match need {
        CloudNeed::Node(node) => {
            format!(
                "In {rules}, let {node} reach the other nodes and the witness, and let nodes and clients reach it."
            )
        }
        CloudNeed::Port(port) => {
            format!("Allow TCP port {port} in {rules}, and in the firewall of each node.")
        }
        CloudNeed::Address { address, node } => format!(
            "In {}, give the network interface of {} the secondary private address {address}. Do not set it in Windows.",
            platform.title(),
            node.as_deref().unwrap_or("the node that uses it")
        ),
        CloudNeed::FrontEnd(address) => {
            format!("Give the load balancer a front end with the static address {address}.")
        }
        CloudNeed::Probe { address, port } => format!(
            "Give the load balancer a TCP health probe of port {port} for {address}, and allow that port in the \
             firewall of each node."
        ),
        CloudNeed::Rule { address, port } => format!(
            "Give the load balancer a rule for {} of {address}, with floating IP, the probe of that address, and \
             the back-end pool of its nodes.",
            port.map_or_else(|| "each port that clients use".to_owned(), |port| format!("TCP port {port}"))
        ),
        CloudNeed::PoolMember { role, node } => {
            format!(
                "Add {node} to the load balancer's back-end pool for {role}, and allow the probe in its firewall."
            )
        }
    }
}

fn removal(need: &CloudNeed, platform: Platform) -> String {
    let rules = network_rules(platform);
    match need {
        CloudNeed::Node(node) => format!("Take {node} out of {rules} of the cluster."),
        CloudNeed::Port(port) => format!("Close TCP port {port} in {rules}, unless it was open before."),
        CloudNeed::Address { address, node } => format!(
            "In {}, take the secondary private address {address} from the network interface of {}.",
            platform.title(),
            node.as_deref().unwrap_or("its node")
        ),
        CloudNeed::FrontEnd(address) => format!("Remove the front end {address} from the load balancer."),
        CloudNeed::Probe { address, port } => {
            format!("Stop using the load balancer's probe of port {port} for {address}.")
        }
        CloudNeed::Rule { address, port: Some(port) } => {
            format!("Remove the load balancer's rule for port {port} of {address}.")
        }
        CloudNeed::Rule { address, port: None } => format!("Remove the load balancer's rules for {address}."),
        CloudNeed::PoolMember { role, node } => {
            format!(
                "Take {node} out of the load balancer's back-end pool for {role}, unless another role needs it there."
            )
        }
    }
}
