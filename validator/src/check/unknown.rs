//! Turns findings that depend on an unread key into skipped checks, so that missing data causes no false
//! alarm.

use std::collections::BTreeSet;

use crate::finding::{Finding, NotChecked, SkipReason};
use crate::survey::Survey;
use crate::survey::unknown::TableRef;

/// The objects on which a validation rule reads a key, relative to the object that its finding is about.
#[derive(Clone, Copy)]
enum KeyScope {
    SameResource,
    SameRole,
    WholeEstate,
}

/// The rules that would mistake an unread key for its default, as (keys, scope, rule codes).
const KEYS_NEEDED_BY_RULES: &[(&[&str], KeyScope, &[&str])] = &[
    (&["depends-on"], KeyScope::SameResource, &["CLU016", "CLU020"]),
    (
        &["depends-on"],
        KeyScope::SameRole,
        &["SSIS006", "SSIS007", "SSIS027", "SSIS028", "CLU027", "CLU028", "CLU030", "CLU035", "CLU036"],
    ),
    (
        &["possible-owners"],
        KeyScope::SameRole,
        &["CLU021", "CLU022", "CLU028", "CLU029", "SSIS005", "SSIS023"],
    ),
    (
        &["type"],
        KeyScope::SameRole,
        &["CLU016", "CLU017", "CLU020", "CLU026", "CLU027", "SSIS004", "SSIS026"],
    ),
    (&["type"], KeyScope::SameRole, &["CLU035", "CLU036"]),
    (&["resource"], KeyScope::WholeEstate, &["SSIS026"]),
    (&["quorum-resource"], KeyScope::WholeEstate, &["CLU026", "CLU027"]),
    (&["service"], KeyScope::WholeEstate, &["SSIS033"]),
    (&["deadlock-timeout"], KeyScope::SameResource, &["CLU013"]),
    (&["cross-subnet-threshold"], KeyScope::WholeEstate, &["CLU012"]),
    (&["preferred-owners"], KeyScope::SameRole, &["CLU006"]),
    (&["restart-action"], KeyScope::SameResource, &["CLU004", "CLU030", "SSIS028"]),
    (&["service-name"], KeyScope::SameResource, &["CLU021", "SSIS009"]),
    (&["instance-name", "virtual-server-name", "dns-name"], KeyScope::WholeEstate, &["SSIS015"]),
    (&["volumes"], KeyScope::SameRole, &["SSIS012", "SSIS016"]),
    (&["checkpoint"], KeyScope::WholeEstate, &["SSIS010", "SSIS018", "CLU029"]),
    (
        &["quorum", "quorum-type", "quorum-resource", "node-weight", "node"],
        KeyScope::WholeEstate,
        &["CLU007"],
    ),
    (&["node"], KeyScope::WholeEstate, &["CLU003", "CLU009"]),
    (&["same-subnet-delay", "same-subnet-threshold", "lease-timeout"], KeyScope::WholeEstate, &["CLU024"]),
];

/// The rules that may miss a problem when a key was not read, as (key, rule code).
const RULES_INCOMPLETE_WITHOUT_KEY: [(&str, &str); 2] =
    [("possible-owners", "CLU003"), ("service", "CLU021")];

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
    let anywhere: BTreeSet<&str> = survey.unknown_keys.iter().map(|(_, key)| *key).collect();
    findings.retain(|finding| {
        let needs = KEYS_NEEDED_BY_RULES.iter().filter(|(.., codes)| codes.contains(&finding.code));
        let mut keys = needs.flat_map(|(keys, scope, _)| keys.iter().map(move |key| (*key, *scope)));
        let lacking = keys.find(|(key, scope)| {
            anywhere.contains(key) && is_unread_for_object(survey, &finding.object, key, *scope)
        });
        lacking.inspect(|(key, _)| skip(finding.code, &finding.object, key)).is_none()
    });
    for (table, key) in &survey.unknown_keys {
        match (RULES_INCOMPLETE_WITHOUT_KEY.iter().find(|(silent, _)| silent == key), *table) {
            (Some((_, code)), TableRef::Resource(resource)) => skip(code, survey.group_name(resource), key),
            (Some((_, code)), TableRef::Node(node)) if !survey.nodes[node].services.is_empty() => {
                skip(code, &survey.nodes[node].name.value, key);
            }
            _ => {}
        }
    }
}

/// Whether `key` was not read from the real cluster for the object of a finding, or for another object within
/// `scope`.
fn is_unread_for_object(survey: &Survey, object: &str, key: &'static str, scope: KeyScope) -> bool {
    let resource = survey.resource(object);
    let role = survey.group(object).or_else(|| survey.resources[resource?].group);
    let lacks = |resource| survey.is_unknown(TableRef::Resource(resource), key);
    match (scope, resource, role) {
        (KeyScope::SameResource, Some(resource), _) => lacks(resource),
        (KeyScope::SameRole, _, Some(role)) => {
            survey.is_unknown(TableRef::Group(role), key) || survey.resources_in(role).any(lacks)
        }
        _ => true,
    }
}
