//! CLU072: a cluster of stand-alone replicas should have no disks in Available Storage.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::quoted_list;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU072",
    name: "cluster-holds-unused-disks",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a cluster of stand-alone replicas should have no disks in Available Storage",
    grade: Grade::Secondary,
    sources: &["start:T-40"],
    page: include_str!("cluster_holds_unused_disks.md"),
    harm: HarmDemonstration::None("an estate does not say on which disks a replica keeps its files"),
    checks: &[Check::Estate(check)],
    effect: None,
    needs: [("quorum-resource", WholeEstate)],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let Some(storage) = survey.group("Available Storage") else { return };
    let has = |kind| survey.resources_of_type(kind).next().is_some();
    let disks =
        survey.resources_of_type(ResourceType::PhysicalDisk).filter(|disk| survey.is_data_disk(*disk));
    let (unused, used): (Vec<_>, Vec<_>) =
        disks.map(|disk| &survey.resources[disk]).partition(|disk| disk.group == Some(storage));
    if unused.is_empty()
        || !used.is_empty()
        || has(ResourceType::SqlServer)
        || !has(ResourceType::AvailabilityGroup)
    {
        return;
    }
    let names = quoted_list(unused.iter().map(|disk| &disk.name.value));
    let message = format!(
        "Available Storage holds {names}, but no role needs shared storage: a replica may have lost its own disks"
    );
    let finding = findings.report(&unused[0].name.value, unused[0].name.place, message).help(
        "if a replica uses them, remove them from the cluster, and bring them online in Disk Management",
    );
    for disk in unused.iter().map(|disk| &disk.name.value) {
        let message = format!("Available Storage holds `{disk}`, but no role needs shared storage");
        finding.add_part(finding.own_cause().of(disk), message);
    }
}
