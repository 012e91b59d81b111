//! CLU048: the stand-alone instance of a replica should have the startup type Automatic.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::replicas::InstanceRef;
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU048",
    name: "replica-not-started-at-boot",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the stand-alone instance of a replica should have the startup type Automatic",
    grade: Grade::Derived,
    sources: &["ag:AG-31"],
    page: include_str!("replica_not_started_at_boot.md"),
    harm: HarmDemonstration::None("`what-if ESTATE reboot NODE` shows it for your own replicas"),
    checks: &[Check::Estate(check_instance_startup)],
    effect: None,
    implies: [BreaksFailover],
};

fn check_instance_startup(survey: &Survey, findings: &mut Findings<'_>) {
    let mut seen = BTreeSet::new();
    for replica in &survey.replicas {
        let InstanceRef::StandAlone(node, service) = replica.instance else { continue };
        let stated = survey.document.node[node].value.service[service].value.start_type.located();
        // One instance can have the replicas of many groups.
        let Some(start_type) = stated.filter(|_| seen.insert((node, service))) else { continue };
        let Some(word) = ["Manual", "Disabled"].into_iter().find(|word| same_name(start_type.value, word))
        else {
            continue;
        };
        let (host, name) = (&survey.nodes[node].name.value, &survey.nodes[node].services[service].name.value);
        let message = format!(
            "service `{name}` on `{host}` has the startup type {word}, so replica `{}` stays down after a restart",
            replica.name.value
        );
        findings
            .report(&survey.resources[replica.availability_group].name.value, start_type.place, message)
            .caused_by([CauseId::new(CauseKind::Rule(RULE.code)).on(host).about(name)])
            .suggest(Edit::set(
                EstateTable::Nested("node", node, "service", service),
                "start-type",
                "Automatic",
            ))
            .help("set its startup type to Automatic: the cluster does not start a stand-alone instance");
    }
}
