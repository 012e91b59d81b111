//! Turns findings that depend on a key that was not read from the real cluster into skipped checks, so that
//! missing data causes no false alarm.

use std::collections::BTreeSet;

use callboard_sim::model::estate::Estate;

use crate::finding::Subject;
use crate::finding::{Finding, NotChecked, SkipReason};
use crate::rules::rule::KeyLookupScope;
use crate::rules::{RULES, by_code};
use crate::survey::Survey;
use crate::survey::unknown::EstateTableRef;

pub(super) fn skip_findings_on_unread_keys(
    survey: &Survey,
    findings: &mut Vec<Finding>,
    not_checked: &mut Vec<NotChecked>,
) {
    if survey.keys_listed_as_unknown.is_empty() {
        return;
    }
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
        let mut keys = by_code(finding.code).into_iter().flat_map(|rule| rule.needs);
        let lacking = keys.find(|(key, scope)| {
            anywhere.contains(key) && is_key_unknown_in_scope(survey, finding, key, *scope)
        });
        lacking.inspect(|(key, _)| skip(finding.code, &finding.object, key)).is_none()
    });
    let incomplete = Vec::from_iter(RULES.iter().filter(|rule| rule.incomplete_without.is_some()));
    for (table, key) in &survey.keys_listed_as_unknown {
        for rule in incomplete.iter().filter(|rule| rule.incomplete_without == Some(*key)) {
            match *table {
                EstateTableRef::Resource(resource) => skip(rule.code, survey.group_name(resource), key),
                EstateTableRef::Node(node) if !survey.nodes[node].services.is_empty() => {
                    skip(rule.code, &survey.nodes[node].name.value, key);
                }
                _ => {}
            }
        }
    }
}

/// An export without quorum shows the state of no other node and of no resource. Alone, it shows only its own node.
pub(super) fn drop_findings_that_need_quorum(estate: &Estate, findings: &mut Vec<Finding>) {
    const ABOUT_STATES: [&str; 3] = ["CLU007", "CLU039", "CLU040"];
    if estate.nodes_without_quorum().is_empty() {
        return;
    }
    findings.retain(|finding| {
        let is_about_cluster = finding.code.starts_with("CLU") && finding.name_of(Subject::Node).is_none();
        !(ABOUT_STATES.contains(&finding.code) || is_about_cluster && estate.is_known_only_without_quorum())
    });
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
