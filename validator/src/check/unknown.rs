//! Turns findings that depend on a key that was not read from the real cluster into skipped checks, so that
//! missing data causes no false alarm.

use std::collections::BTreeSet;

use crate::finding::Subject;
use crate::finding::{Finding, NotChecked, SkipReason};
use crate::survey::Survey;
use crate::survey::unknown::EstateTableRef;

/// The objects on which a validation rule looks up an estate key: only the resource that its finding is
/// about, that resource's role, or the whole estate.
#[derive(Clone, Copy)]
enum KeyLookupScope {
    SameResource,
    SameRole,
    WholeEstate,
}

/// The estate keys that validation rules rely on, as (keys, where they are looked up, rule codes). If such a
/// key was not imported from the real cluster, those rules would wrongly assume its default.
const KEYS_NEEDED_BY_RULES: &[(&[&str], KeyLookupScope, &[&str])] = &[
    (&["depends-on"], KeyLookupScope::SameResource, &["CLU016", "CLU020"]),
    (
        &["depends-on"],
        KeyLookupScope::SameRole,
        &["SSIS006", "SSIS007", "SSIS027", "SSIS028", "CLU027", "CLU028", "CLU030", "CLU035", "CLU036"],
    ),
    (
        &["possible-owners"],
        KeyLookupScope::SameRole,
        &["CLU021", "CLU022", "CLU028", "CLU029", "SSIS005", "SSIS023"],
    ),
    (
        &["type"],
        KeyLookupScope::SameRole,
        &["CLU016", "CLU017", "CLU020", "CLU026", "CLU027", "SSIS004", "SSIS026"],
    ),
    (&["type"], KeyLookupScope::SameRole, &["CLU035", "CLU036"]),
    (&["resource"], KeyLookupScope::WholeEstate, &["SSIS026"]),
    (&["quorum-resource"], KeyLookupScope::WholeEstate, &["CLU026", "CLU027", "CLU072"]),
    (&["service"], KeyLookupScope::WholeEstate, &["SSIS033"]),
    (&["deadlock-timeout"], KeyLookupScope::SameResource, &["CLU013"]),
    (&["cross-subnet-threshold"], KeyLookupScope::WholeEstate, &["CLU012"]),
    (&["preferred-owners"], KeyLookupScope::SameRole, &["CLU006"]),
    (&["restart-action"], KeyLookupScope::SameResource, &["CLU004", "CLU030", "SSIS028"]),
    (&["service-name"], KeyLookupScope::SameResource, &["CLU021", "SSIS009"]),
    (&["instance-name", "virtual-server-name", "dns-name"], KeyLookupScope::WholeEstate, &["SSIS015"]),
    (&["volumes"], KeyLookupScope::SameRole, &["SSIS012", "SSIS016"]),
    (&["checkpoint"], KeyLookupScope::WholeEstate, &["SSIS010", "SSIS018", "CLU029"]),
    (
        &["quorum", "quorum-type", "quorum-resource", "node-weight", "node"],
        KeyLookupScope::WholeEstate,
        &["CLU007"],
    ),
    (&["node"], KeyLookupScope::WholeEstate, &["CLU003", "CLU009"]),
    (
        &["same-subnet-delay", "same-subnet-threshold", "lease-timeout"],
        KeyLookupScope::WholeEstate,
        &["CLU024"],
    ),
];

/// The validation rules that may miss a problem when an estate key was not read from the real cluster, as
/// (key, rule code).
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
    let anywhere: BTreeSet<&str> = survey.keys_listed_as_unknown.iter().map(|(_, key)| *key).collect();
    findings.retain(|finding| {
        let needs = KEYS_NEEDED_BY_RULES.iter().filter(|(.., codes)| codes.contains(&finding.code));
        let mut keys = needs.flat_map(|(keys, scope, _)| keys.iter().map(move |key| (*key, *scope)));
        let lacking = keys.find(|(key, scope)| {
            anywhere.contains(key) && is_key_unknown_in_scope(survey, finding, key, *scope)
        });
        lacking.inspect(|(key, _)| skip(finding.code, &finding.object, key)).is_none()
    });
    for (table, key) in &survey.keys_listed_as_unknown {
        match (RULES_INCOMPLETE_WITHOUT_KEY.iter().find(|(silent, _)| silent == key), *table) {
            (Some((_, code)), EstateTableRef::Resource(resource)) => {
                skip(code, survey.group_name(resource), key);
            }
            (Some((_, code)), EstateTableRef::Node(node)) if !survey.nodes[node].services.is_empty() => {
                skip(code, &survey.nodes[node].name.value, key);
            }
            _ => {}
        }
    }
}

/// Whether `key` was not read from the real cluster for the object of a finding, or for another object within
/// `scope`.
fn is_key_unknown_in_scope(
    survey: &Survey,
    finding: &Finding,
    key: &'static str,
    scope: KeyLookupScope,
) -> bool {
    let resource = finding.name_of(Subject::Resource).and_then(|name| survey.resource(name));
    let role = finding.name_of(Subject::Role).and_then(|name| survey.group(name));
    let role = role.or_else(|| survey.resources[resource?].group);
    let lacks = |resource| survey.is_unknown(EstateTableRef::Resource(resource), key);
    match (scope, resource, role) {
        (KeyLookupScope::SameResource, Some(resource), _) => lacks(resource),
        (KeyLookupScope::SameRole, _, Some(role)) => {
            survey.is_unknown(EstateTableRef::Group(role), key) || survey.resources_in(role).any(lacks)
        }
        _ => true,
    }
}
