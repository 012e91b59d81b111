//! CLU016: a resource must have the dependencies that its type requires.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, Harm, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = Rule {
    code: "CLU016",
    name: "required-provider-missing",
    severity: Severity::Error,
    summary: "a resource must have the dependencies that its type requires",
    grade: Grade::Documented,
    sources: &["wsfc:W-DEP-08", "wsfc:W-NN-01"],
    page: include_str!("required_provider_missing.md"),
    harm: Harm::Scenario("scenarios/validation/required-provider-missing.toml"),
    checks: &[Check::Estate(check)],
};

/// What a type requires (`wsfc:W-DEP-08`).
const REQUIRED: [(ResourceType, ResourceType, &str); 3] = [
    (ResourceType::NetworkName, ResourceType::IpAddress, "an IP Address"),
    (ResourceType::DistributedTransactionCoordinator, ResourceType::NetworkName, "a Network Name"),
    (ResourceType::DistributedTransactionCoordinator, ResourceType::PhysicalDisk, "a Physical Disk"),
];

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    for (resource, facts) in survey.resources.iter().enumerate() {
        for (_, provider, what) in REQUIRED.iter().filter(|(kind, ..)| *kind == facts.kind) {
            let does = |kind: ResourceType| {
                kind == *provider
                    || (*provider == ResourceType::NetworkName
                        && kind == ResourceType::DistributedNetworkName)
            };
            let has = |to: Option<usize>| to.is_some_and(|to| does(survey.resources[to].kind));
            // An unknown name is CLU001's.
            let unknown = facts.depends_on.providers().any(|provider| provider.resource.is_none());
            if unknown || facts.depends_on.providers().any(|provider| has(provider.resource)) {
                continue;
            }
            let name = &facts.name;
            let written = &survey.document.resource[resource].value;
            let kind = written.kind.text().unwrap_or_default();
            let message = format!(
                "{kind} `{}` cannot come online, because it depends on no {}",
                name.value,
                bare(what)
            );
            findings
                .report(&name.value, written.depends_on.place().unwrap_or(name.place), message)
                .help(format!("add {what} of the same role to its dependencies"));
        }
    }
}

/// The type without its article.
fn bare(what: &str) -> &str {
    what.split_once(' ').map_or(what, |(_, kind)| kind)
}
