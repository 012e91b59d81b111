//! The instruction for moving a node to another subnet, and the command that reads where it is.

use callboard_validator::change::{Adapter, Kind};

use super::{SettingTransition, manual_task_call};
use crate::json::plan::{PowerShellArgument, PowerShellCall};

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
    manual_task_call(&format!(
        "At the console of {node}, give its adapter in {from} an address in {}, with gateway and DNS servers. \
         Run ipconfig /registerdns, and wait until the cluster shows it as Up.{naming}",
        to.prefix
    ))
}
