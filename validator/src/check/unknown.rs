//! Turns findings that depend on an unread key into skipped checks, so that missing data causes no false
//! alarm.

use std::collections::BTreeSet;

use crate::finding::{Finding, NotChecked, SkipReason};
use crate::survey::Survey;
use crate::survey::unknown::Table;

/// Where a rule reads a key, relative to the object of its finding.
#[derive(Clone, Copy)]
enum KeyScope {
    Itself,
    Role,
    Anything,
}

/// The rules that would mistake an unread key for its default, as (keys, scope, rule codes).
const KEYS_NEEDED_BY_RULES: &[(&[&str], KeyScope, &[&str])] = &[
    (&["depends-on"], KeyScope::Itself, &["CLU016", "CLU020"]),
    (
        &["depends-on"],
        KeyScope::Role,
        &["SSIS006", "SSIS007", "SSIS027", "SSIS028", "CLU027", "CLU028", "CLU030", "CLU035", "CLU036"],
    ),
    (&["possible-owners"], KeyScope::Role, &["CLU021", "CLU022", "CLU028", "CLU029", "SSIS005", "SSIS023"]),
    (&["type"], KeyScope::Role, &["CLU016", "CLU017", "CLU020", "CLU026", "CLU027", "SSIS004", "SSIS026"]),
    (&["type"], KeyScope::Role, &["CLU035", "CLU036"]),
    (&["resource"], KeyScope::Anything, &["SSIS026"]),
    (&["quorum-resource"], KeyScope::Anything, &["CLU026", "CLU027"]),
    (&["service"], KeyScope::Anything, &["SSIS033"]),
    (&["deadlock-timeout"], KeyScope::Itself, &["CLU013"]),
    (&["cross-subnet-threshold"], KeyScope::Anything, &["CLU012"]),
    (&["preferred-owners"], KeyScope::Role, &["CLU006"]),
    (&["restart-action"], KeyScope::Itself, &["CLU004", "CLU030", "SSIS028"]),
    (&["service-name"], KeyScope::Itself, &["CLU021", "SSIS009"]),
    (&["instance-name", "virtual-server-name", "dns-name"], KeyScope::Anything, &["SSIS015"]),
    (&["volumes"], KeyScope::Role, &["SSIS012", "SSIS016"]),
    (&["checkpoint"], KeyScope::Anything, &["SSIS010", "SSIS018", "CLU029"]),
    (&["quorum", "quorum-type", "quorum-resource", "node-weight", "node"], KeyScope::Anything, &["CLU007"]),
    (&["node"], KeyScope::Anything, &["CLU003", "CLU009"]),
    (&["same-subnet-delay", "same-subnet-threshold", "lease-timeout"], KeyScope::Anything, &["CLU024"]),
];

/// The rules that may miss a problem when a key was not read, as (key, rule code).
const RULES_THAT_MAY_MISS: [(&str, &str); 2] = [("possible-owners", "CLU003"), ("service", "CLU021")];

pub(super) fn skip_findings_on_unread_keys(
    survey: &Survey,
    findings: &mut Vec<Finding>,
    not_checked: &mut Vec<NotChecked>,
) {
    let mut skip = |code, object: &str, key: &str| {
        not_checked.push(NotChecked {
            code,
            object: object.to_owned(),
            why: SkipReason::Unknown,
            detail: format!("`{key}` was not read"),
        });
    };
    let anywhere: BTreeSet<&str> = survey.unknown.iter().map(|(_, key)| *key).collect();
    findings.retain(|finding| {
        let needs = KEYS_NEEDED_BY_RULES.iter().filter(|(.., codes)| codes.contains(&finding.code));
        let mut keys = needs.flat_map(|(keys, scope, _)| keys.iter().map(move |key| (*key, *scope)));
        let lacking = keys.find(|(key, scope)| {
            anywhere.contains(key) && is_unread_for_object(survey, &finding.object, key, *scope)
        });
        lacking.inspect(|(key, _)| skip(finding.code, &finding.object, key)).is_none()
    });
    for (table, key) in &survey.unknown {
        match (RULES_THAT_MAY_MISS.iter().find(|(silent, _)| silent == key), *table) {
            (Some((_, code)), Table::Resource(resource)) => skip(code, survey.group_name(resource), key),
            (Some((_, code)), Table::Node(node)) if !survey.nodes[node].services.is_empty() => {
                skip(code, &survey.nodes[node].name.value, key);
            }
            _ => {}
        }
    }
}

/// Whether an unread key belongs to the object of a finding, within `scope`.
fn is_unread_for_object(survey: &Survey, object: &str, key: &'static str, scope: KeyScope) -> bool {
    let resource = survey.resource(object);
    let role = survey.group(object).or_else(|| survey.resources[resource?].group);
    let lacks = |resource| survey.is_unknown(Table::Resource(resource), key);
    match (scope, resource, role) {
        (KeyScope::Itself, Some(resource), _) => lacks(resource),
        (KeyScope::Role, _, Some(role)) => {
            survey.is_unknown(Table::Group(role), key) || survey.resources_in(role).any(lacks)
        }
        _ => true,
    }
}
