//! CLU018: roles with enforced anti-affinity should each have a node, also after one node fails.

use std::collections::BTreeMap;

use callboard_sim::model::version::WindowsVersion;

use crate::document::estate::AffinityRuleDocument;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::{Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU018",
    name: "too-many-to-keep-apart",
    severity: Severity::Warning,
    subject: Role,
    summary: "roles with enforced anti-affinity should each have a node, also after one node fails",
    grade: Grade::Documented,
    sources: &["wsfc:W-PLC-10"],
    page: include_str!("too_many_to_keep_apart.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/too-many-to-keep-apart.toml"),
    checks: &[Check::Estate(check_anti_affinity_capacity)],
    effect: AntiAffinity,
    implies: [NoFailoverTarget],
};

fn check_anti_affinity_capacity(survey: &Survey, findings: &mut Findings<'_>) {
    if !survey.document.cluster.cluster_enforced_anti_affinity.value().is_some_and(|flag| flag.0) {
        return;
    }
    for (class, members) in
        anti_affinity_classes(survey).into_iter().chain(different_node_affinity_rules(survey))
    {
        let groups: Vec<usize> = members.iter().map(|(group, _)| *group).collect();
        let mut hosts: Vec<usize> =
            groups.iter().flat_map(|group| survey.possible_owners_of_role(*group)).copied().collect();
        hosts.sort_unstable();
        hosts.dedup();
        let names: Vec<&str> = groups.iter().map(|group| survey.groups[*group].name.value.as_str()).collect();
        let fact = match names.len() {
            count if count > hosts.len() => "at least one is always offline",
            count if count == hosts.len() && count > 1 => "one stays offline if a node fails (event 1639)",
            _ => continue,
        };
        let message = format!(
            "anti-affinity `{class}` needs a separate node for each of {} and has only {}, so {fact}",
            names.join(", "),
            hosts.len()
        );
        findings
            .report(names[0], members[0].1, message)
            .help("add a node, or set ClusterEnforcedAntiAffinity to 0 so that they can share one");
    }
}

/// The roles that an anti-affinity class or rule keeps apart, as (role index, source location).
type RolesWithSourceLocations = Vec<(usize, Place)>;

/// Returns the non-empty roles of each anti-affinity class.
fn anti_affinity_classes(survey: &Survey) -> BTreeMap<String, RolesWithSourceLocations> {
    let mut anti_affinity_classes: BTreeMap<String, (String, RolesWithSourceLocations)> = BTreeMap::new();
    for (group, document) in survey.document.group.iter().enumerate() {
        for class in document.value.anti_affinity_class_names.value().into_iter().flatten() {
            let name = class.value.trim();
            let (_, members) = anti_affinity_classes
                .entry(name.to_lowercase())
                .or_insert_with(|| (name.to_owned(), Vec::new()));
            let is_new = members.iter().all(|(member, _)| *member != group);
            if is_new && !survey.groups[group].members.is_empty() {
                members.push((group, class.place));
            }
        }
    }
    anti_affinity_classes.into_values().collect()
}

/// Returns the non-empty roles of each enabled `DifferentNode` affinity rule (`wsfc:W-PLC-11`).
fn different_node_affinity_rules(survey: &Survey) -> Vec<(String, RolesWithSourceLocations)> {
    if !survey.windows.is_some_and(WindowsVersion::has_affinity_rules) {
        return Vec::new();
    }
    let rules = survey.document.affinity_rule.iter().map(|rule| &rule.value);
    let apart = rules.filter(|rule| {
        let enabled = rule.enabled.value().is_none_or(|flag| flag.0);
        enabled && rule.kind.text().is_some_and(|kind| same_name(kind, "DifferentNode"))
    });
    let members = |rule: &AffinityRuleDocument| {
        let groups = rule.groups.iter().filter_map(|group| Some((survey.group(&group.value)?, group.place)));
        groups
            .filter(|(group, _)| !survey.groups[*group].members.is_empty())
            .collect::<RolesWithSourceLocations>()
    };
    apart.map(|rule| (rule.name.text().unwrap_or("DifferentNode").to_owned(), members(rule))).collect()
}
