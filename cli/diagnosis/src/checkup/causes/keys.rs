//! The keys of causes. Scripts and saved reports hold them, so they must not change.
//!
//! A key is a rule or an effect, and an object. It does not identify a cause: several can have the same, and all but
//! the first of them get their identity appended.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::HarmedObject;
use callboard_validator::finding::Subject;
use callboard_validator::words::names::folded;

use crate::checkup::Symptom;

pub const GAP_RULE: &str = "CLU058";

fn key(kind: &str, object: &[&str]) -> String {
    let parts = Vec::from_iter(object.iter().copied().filter(|part| !part.is_empty()));
    format!("{kind}/{}", folded(&parts.join("/")))
}

/// Returns the key under which a symptom shows one of its causes, or its effect.
pub(super) fn of_symptom(estate: &Estate, symptom: &Symptom, id: &CauseId) -> String {
    match symptom {
        Symptom::Finding(finding) if id.kind != CauseKind::Quorum => {
            key(finding.code, &[if finding.subject == Subject::File { "file" } else { &finding.object }])
        }
        Symptom::UnfitTarget(target) if !symptom.is_effect(estate) => of_id(
            &CauseId::new(CauseKind::Takeover)
                .of(&estate.groups[target.role].name)
                .on(&estate.cluster.nodes[target.node].name),
        ),
        Symptom::Setting(_) => of_id(&match symptom.victim(estate) {
            Some(HarmedObject::Role(role)) => CauseId::new(CauseKind::Outage).of(&estate.groups[role].name),
            Some(
                HarmedObject::Cluster
                | HarmedObject::CommittedData(_)
                | HarmedObject::Client(_)
                | HarmedObject::FailedCommand,
            )
            | None => CauseId::new(CauseKind::Quorum),
        }),
        Symptom::Defect(_) => of_id(&id.clone().about("")),
        Symptom::Finding(_)
        | Symptom::UnfitTarget(_)
        | Symptom::Harm(..)
        | Symptom::BrokenPromise(_)
        | Symptom::Incomplete(_)
        | Symptom::Unsupported(..) => of_id(id),
    }
}

/// Returns the key of a cause that no symptom names differently.
pub fn of_id(id: &CauseId) -> String {
    if let CauseKind::Gap(kind) = id.kind {
        key(GAP_RULE, &[kind.info().name, &id.item, &id.server])
    } else if id.kind == CauseKind::Authentication || *id == CauseId::new(id.kind) {
        key(id.kind.keyword(), &["cluster"])
    } else {
        key(id.kind.keyword(), &[&id.object, &id.server, &id.item])
    }
}

/// Returns the key of a cause whose own is taken.
pub fn extended(taken: &str, id: &CauseId) -> String {
    key(taken, &[id.kind.keyword(), &id.object, &id.server, &id.item])
}
