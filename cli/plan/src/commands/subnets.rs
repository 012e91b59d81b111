//! The instruction for moving a node to another subnet, and the command that reads where it is.

use callboard_sim::model::platform::Platform;
use callboard_validator::change::{Adapter, Kind};

use super::{SettingTransition, manual_task_call};
use crate::file::{PowerShellArgument, PowerShellCall};

pub(super) fn read_call(Adapter { node, subnets }: &Adapter) -> PowerShellCall {
    PowerShellCall::new("Read-Adapter")
        .with_text("Node", node)
        .with_argument(
            "Subnets",
            PowerShellArgument::from_texts(subnets.iter().map(|one| one.prefix.clone()).collect()),
        )
        .with_argument(
            "Names",
            PowerShellArgument::from_texts(subnets.iter().map(|one| one.network.clone()).collect()),
        )
}

pub(super) fn write_call(
    Adapter { node, subnets }: &Adapter,
    transition: &SettingTransition<'_>,
) -> PowerShellCall {
    let (from, to) = (transition.from, &subnets[usize::from(!transition.is_undo)]);
    let naming = match transition.cluster_before.description().has(Kind::Network, &to.network) {
        true => String::new(),
        false => format!(" In Failover Cluster Manager, name the network that appears {}.", to.network),
    };
    let prefix = &to.prefix;
    let serves_clients = subnets.iter().any(|one| transition.cluster_before.is_client_network(&one.network));
    let [options, wait] = if serves_clients {
        [", with gateway and DNS servers", "Run ipconfig /registerdns, and wait"]
    } else {
        [". It gets no gateway, and must not register in DNS", "Wait"]
    };

    // A cloud hands out the address. One that is set only in Windows cuts the machine off.
    let change = match transition.cluster_before.estate().cluster.platform {
        Platform::OnPremises => {
            format!("At the console of {node}, give its adapter in {from} an address in {prefix}{options}.")
        }
        Platform::Azure => format!(
            "In Azure, move the network interface of {node} from {from} to {prefix}, with a static private \
             address. That restarts the machine. Do not set the address in Windows."
        ),
        Platform::Aws => format!(
            "In AWS, give {node} a network interface in {prefix} in place of the one in {from}. A primary \
             interface cannot change its subnet: then replace the node instead. Do not set the address only in Windows."
        ),
    };
    manual_task_call(&format!("{change} {wait} until the cluster shows it as Up.{naming}"))
}
