//! Finds the faults of a checkup that a cause names.

use std::collections::BTreeSet;

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::CauseKind;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::server_object::{Cost, ServerObjectKind};
use callboard_sim::verdict::HarmedObject;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::words::names::same_name;

use super::{Fact, Inquiry, Proof, role_of_group};
use crate::checkup::Symptom;
use crate::checkup::causes::repeats_failed_provider;
use crate::findings::role_of_finding;
use crate::reference::complaints::UsualCause;

impl Inquiry<'_> {
    pub(super) fn find_faults(&self, cause: &UsualCause) -> Vec<Proof<'_>> {
        let mut findings =
            Vec::from_iter(self.checkup.exam.findings.iter().filter(|one| reports(one, cause)));
        findings.retain(|one| !repeats_failed_provider(self.estate, one));
        let stated = BTreeSet::from_iter(findings.iter().flat_map(|one| one.causes().into_owned()));
        let mut proofs = Vec::from_iter(findings.into_iter().map(|one| self.prove_by_finding(one)));
        for kind in &cause.faults {
            if let CauseKind::Gap(kind) = kind {
                proofs.extend(self.find_gaps(*kind));
                continue;
            }
            let others = self.faults.iter().filter(|one| one.id.kind == *kind && !stated.contains(&one.id));
            proofs.extend(others.map(|fault| Proof {
                fact: Fact::Fault(fault),
                problem: Some(&self.checkup.problems[fault.problem]),
                role: self.role_of(fault.symptom),
                nodes: self.nodes_of([&fault.id.server]),
            }));
        }
        proofs
    }

    pub(super) fn prove_by_finding<'s>(&'s self, finding: &'s Finding) -> Proof<'s> {
        let exam = &self.checkup.exam;
        Proof {
            fact: Fact::Finding(finding),
            problem: self.checkup.mistakes().find(|one| one.findings(exam).any(|it| it.is_same(finding))),
            // A disk in Available Storage may be that of any role.
            role: role_of_finding(self.estate, finding)
                .filter(|role| !self.estate.groups[*role].is_available_storage),
            nodes: self.nodes_of(finding.causes().iter().map(|id| &id.server)),
        }
    }

    /// Those of the primaries count too, because people ask after the failover. An object that the group is not known
    /// to need counts if the user names it, or if an export hardly ever shows such a need.
    pub(super) fn find_gaps(&self, kind: ServerObjectKind) -> Vec<Proof<'_>> {
        let estate = self.estate;
        let mut proofs = Vec::new();
        let is_need_hidden = matches!(kind, ServerObjectKind::LinkedServer | ServerObjectKind::Credential);
        for group in &estate.availability_groups {
            let orphaned = group
                .server_objects
                .iter()
                .filter(|one| one.kind == kind && one.has_orphaned_user(group.replicas.len()));
            let orphaned = BTreeSet::from_iter(orphaned.map(|login| login.name.as_str()));
            for &id in &group.replicas {
                let mut gaps = Gap::find(estate, id, Cost::NotWorking);
                gaps.extend(Gap::find(estate, id, Cost::ManualStep));
                gaps.extend(
                    Gap::find(estate, id, Cost::NoneKnown)
                        .into_iter()
                        .filter(|gap| is_need_hidden || self.question.names(&gap.name)),
                );
                for gap in
                    gaps.into_iter().filter(|gap| gap.kind == kind && !orphaned.contains(gap.name.as_str()))
                {
                    let problem = self
                        .checkup
                        .mistakes()
                        .find(|one| one.symptoms.iter().any(|it| it.gaps().contains(&gap)));
                    proofs.push(Proof { problem, ..Proof::of_replica(Fact::Gap(gap), estate, id) });
                }
            }
            let role = role_of_group(estate, group);
            proofs.extend(orphaned.into_iter().map(|name| Proof::of_role(Fact::OrphanedUser(name), role)));
        }
        proofs
    }

    /// Finds the states that no key of an estate holds, on the nodes for which nothing better is `known`.
    pub(super) fn find_import_warnings<'s>(
        &'s self,
        cause: &UsualCause,
        known: &[Proof<'_>],
    ) -> Vec<Proof<'s>> {
        let estate = self.estate;
        let mut proofs = Vec::new();
        for warning in &estate.import_warnings {
            let Some(state) = warning.state.as_ref().filter(|state| Some(state.kind) == cause.import_warning)
            else {
                continue;
            };
            let group = state.availability_group.as_ref().and_then(|name| {
                estate
                    .availability_groups
                    .iter()
                    .find(|one| same_name(&estate.resources[one.resource].name, name))
            });
            let role = group.map(|one| role_of_group(estate, one));
            let nodes = self.nodes_of([&state.object]);
            if !known.iter().any(|one| one.role == role && nodes.difference(one.nodes).is_empty()) {
                proofs.push(Proof { fact: Fact::ImportWarning(&warning.text), problem: None, role, nodes });
            }
        }
        proofs
    }

    pub(super) fn role_of(&self, symptom: &Symptom) -> Option<GroupId> {
        let (HarmedObject::Role(role) | HarmedObject::CommittedData(role)) = symptom.victim(self.estate)?
        else {
            return None;
        };
        Some(role)
    }

    fn nodes_of<'s>(&self, servers: impl IntoIterator<Item = &'s String>) -> NodeSet {
        let hosts = BTreeSet::from_iter(
            servers.into_iter().filter_map(|name| name.split('\\').next()).map(str::to_lowercase),
        );
        let nodes = self.estate.cluster.nodes.pairs();
        nodes
            .filter(|(_, node)| hosts.contains(node.name.to_lowercase().as_str()))
            .map(|(id, _)| id)
            .collect()
    }
}

pub(super) fn is_harmless(fact: &Fact<'_>, cause: &UsualCause) -> bool {
    cause.errors_only && matches!(fact, Fact::Finding(one) if one.severity != Severity::Error)
}

/// A warning that somebody has accepted still does its harm.
pub(super) fn is_fault(finding: &Finding) -> bool {
    finding.severity != Severity::Info || finding.acknowledged.is_some()
}

fn reports(finding: &Finding, cause: &UsualCause) -> bool {
    let is_other = finding.stated_causes.iter().any(|id| cause.other_faults.contains(&id.kind));
    is_fault(finding) && !is_other && cause.faults.contains(&CauseKind::Rule(finding.code))
        || finding.flaw.is_some_and(|kind| cause.faults.contains(&CauseKind::Flaw(kind)))
}
