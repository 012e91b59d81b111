//! Compares a redacted copy with its original. Findings about the spelling of a name can disappear in the
//! copy.

use std::collections::BTreeMap;

use callboard_check::finding::Report;
use callboard_check::words::names::folded;
use callboard_sim::model::estate::Estate;

use super::private_list::PrivateList;

/// How closely a redacted copy behaves like its original.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CopyFidelity {
    /// The number of findings in the original estate.
    pub findings: usize,
    /// The codes of the validation rules whose findings differ in number or severity between the original and
    /// the redacted copy.
    pub rules_that_differ: Vec<&'static str>,
    /// Whether the pseudonyms sort in the same order as the original names. This matters because the
    /// simulator breaks ties by name.
    pub has_same_order: bool,
}

impl CopyFidelity {
    pub(super) fn compare(original: &Report, copy: &Report, list: &PrivateList) -> CopyFidelity {
        let mut surplus = BTreeMap::new();
        for (report, weight) in [(original, 1), (copy, -1)] {
            for finding in &report.findings {
                *surplus.entry((finding.code, finding.severity)).or_insert(0) += weight;
            }
        }
        surplus.retain(|_, count| *count != 0);
        let mut rules_that_differ: Vec<&str> = surplus.into_keys().map(|(code, _)| code).collect();
        rules_that_differ.dedup();
        let has_same_order =
            original.estate.as_ref().zip(copy.estate.as_ref()).is_none_or(|(original, copy)| {
                folded(&names_in_sort_order(original))
                    == folded(&list.restore(&names_in_sort_order(copy), &str::to_owned))
            });
        CopyFidelity { findings: original.findings.len(), rules_that_differ, has_same_order }
    }
}

fn names_in_sort_order(estate: &Estate) -> String {
    let mut names: Vec<&str> = estate.groups.iter().map(|role| role.name.trim()).collect();
    names.extend(estate.resources.iter().map(|resource| resource.name.trim()));
    names.extend(estate.cluster.networks.iter().map(|network| network.name.trim()));
    names.extend(estate.services.iter().map(|service| service.name.trim()));
    names.join("\n")
}
