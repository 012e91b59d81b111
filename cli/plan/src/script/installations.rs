//! Renders the workloads of a plan, and the instances whose versions its script compares.

use super::{flag, list_literal, table_list, text_entries};
use crate::model::PlanDocument;
use crate::model::installations::{RepairedPartner, WorkloadKind};

pub(super) fn plan_entries(plan: &PlanDocument) -> impl Iterator<Item = String> {
    let workloads = plan.safeguards.workloads.iter().map(|one| {
        text_entries([("Role", Some(&one.role)), ("Resource", Some(&one.resource))])
            + &flag(one.kind != WorkloadKind::Other, "HasDatabases")
            + &flag(one.kind == WorkloadKind::AvailabilityGroup, "IsGroup")
            + &flag(one.is_interrupted, "IsInterrupted")
    });

    // The script connects only to the instances that the plan names.
    let is_connected =
        |server: &&String| plan.sql.iter().flat_map(|sql| &sql.instances).any(|one| one.name == **server);
    let installations = plan.safeguards.installations.iter().map(|one| {
        text_entries([
            ("Role", Some(&one.role)),
            ("Resource", Some(&one.resource)),
            ("Node", Some(&one.node)),
            ("Service", Some(&one.service)),
            ("Server", one.server.as_ref().filter(is_connected)),
            ("HostRole", one.host_role.as_ref()),
        ]) + &flag(one.was_newer, "WasNewer")
    });

    let lists = [table_list("Workloads", workloads), table_list("Installations", installations)];
    lists.into_iter().flatten().map(|list| format!("    {list}"))
}

pub(super) fn partner_entry(partners: &[RepairedPartner]) -> Option<String> {
    let tables = partners.iter().map(|RepairedPartner { installation: one, resources }| {
        let texts = text_entries([
            ("Node", Some(&one.node)),
            ("Service", Some(&one.service)),
            ("Server", one.server.as_ref()),
        ]);
        format!("{texts}; Version = {}; Resources = {}", one.version.unwrap_or(0), list_literal(resources))
    });
    table_list("Partners", tables).map(|list| format!("        {list}"))
}
