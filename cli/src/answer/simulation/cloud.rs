//! Says what clients need in a cloud to follow a role, and callboard cannot see.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::platform::Platform;
use callboard_sim::model::resource::ResourceKind;
use callboard_validator::words::resource_types::ResourceType;

use crate::answer::phrases::wording::format_role;

/// Returns the condition under which clients reach a role on its new node; `None` outside a cloud.
pub(super) fn unchecked_route(estate: &Estate, role: GroupId) -> Option<String> {
    let resources = || estate.groups[role].resources.iter().map(|one| &estate.resources[*one]);
    let (name, platform) = (format_role(estate, role), estate.cluster.platform);
    let is_distributed =
        resources().any(|one| ResourceType::named(&one.type_name) == ResourceType::DistributedNetworkName);
    let has_address = resources().any(|one| matches!(one.kind, ResourceKind::IpAddress { .. }));
    match resources().map(|one| one.probe_port).find(|port| *port != 0 && platform != Platform::Aws) {
        Some(port) => Some(format!(
            "clients reach {name} only if its load balancer reaches port {port} on the new node (not checked)"
        )),
        None if platform == Platform::OnPremises => None,
        None if is_distributed => Some(format!(
            "clients reach {name} only by its distributed network name, with MultiSubnetFailover=True"
        )),
        None => has_address.then(|| {
            format!(
                "clients reach {name} only if {} has assigned its address to the new node (not checked)",
                platform.title()
            )
        }),
    }
}
