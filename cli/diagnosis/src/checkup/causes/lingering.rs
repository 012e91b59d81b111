//! Finds the facts that hold although they are no problem now, such as a missing login that nobody was seen to need.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::replica_health::UnusableState;
use callboard_sim::model::server_object::Cost;
use callboard_sim::model::service::StartType;
use callboard_validator::finding::Severity;
use callboard_validator::rule::RuleEffect;

use crate::checkup::Exam;

pub(super) fn find(Exam { estate, findings, .. }: &Exam) -> BTreeSet<CauseId> {
    let warnings = findings.iter().filter(|one| {
        one.severity == Severity::Warning && (one.flaw.is_some() || one.effect() == RuleEffect::Refusal)
    });
    let mut all = BTreeSet::from_iter(warnings.flat_map(|one| one.causes().into_owned()));
    for object in estate.availability_groups.iter().flat_map(|group| group.server_objects.iter()) {
        // A job is copied disabled on purpose.
        let wrong =
            object.differences.iter().filter(|(_, one)| one.cost(object.kind, true) == Cost::NotWorking);
        all.extend(wrong.map(|(on, _)| {
            CauseId::new(CauseKind::Gap(object.kind))
                .on(&estate.replicas[*on].server_name)
                .about(&object.name)
        }));
    }
    // An Agent that is disabled on every replica is no flaw, but it does not run either.
    for service in estate.services.iter().filter(|one| one.start_type == StartType::Disabled) {
        all.insert(CauseId::from_flaw(
            FlawKind::AgentDisabled,
            "",
            &estate.cluster.nodes[service.node].name,
            &service.name,
        ));
    }
    for replica in estate.replicas.iter() {
        let group = &estate.resources[replica.availability_group].name;
        let suspect =
            replica.health.unusable_databases.iter().filter(|(_, state)| *state == UnusableState::Suspect);
        all.extend(suspect.map(|(name, _)| CauseId::from_flaw(FlawKind::DatabaseSuspect, group, "", name)));
    }
    all
}
