//! Compares the causes of two estates as `report --since` does.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{Gravity, Objection, meaning_of_flaw};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::HarmedObject;
use callboard_validator::finding::Finding;
use callboard_validator::words::names::folded;

use super::takeover::ExclusiveObjection;
use crate::analysis::checkup::Checkup;
use crate::analysis::checkup::causes::{Comparison, Evidence};
use crate::analysis::findings::FindingChanges;

/// An estate's checkup, with the causes that the other estate is known not to have.
pub(crate) struct ExclusiveCauses {
    pub(crate) checkup: Checkup,
    pub(crate) ids: BTreeSet<CauseId>,
}

pub(crate) struct CauseChanges {
    pub(crate) fixed: ExclusiveCauses,
    pub(crate) new: ExclusiveCauses,
    /// The facts that the later estate has and that are not new.
    remaining: BTreeSet<CauseId>,
    /// The facts of the earlier estate that the later one has too, or would hide.
    unrepaired: BTreeSet<CauseId>,
    /// The folded names of the roles in which some fault is new and none was repaired.
    worsened: BTreeSet<String>,
    /// The folded names of the roles in which some faults were repaired, others remain and none is new, and of their
    /// resources. Where they do worse, a failover now gets far enough to meet a fault that was there before.
    pub(crate) uncovered: BTreeSet<String>,
}

impl CauseChanges {
    /// Drops what only shows an old fact in another way.
    pub(crate) fn drop_remaining(
        &self,
        objections: &mut Vec<ExclusiveObjection>,
        findings: &mut FindingChanges,
    ) {
        drop_objections(&self.new.checkup.exam.estate, objections, &self.remaining, &self.uncovered);
        findings.new_errors.retain(|error| !error.causes().iter().all(|id| self.remaining.contains(id)));
    }

    /// Drops what the earlier estate shows, and the later one only hides.
    pub(crate) fn drop_masked(
        &self,
        objections: &mut Vec<ExclusiveObjection>,
        findings: &mut FindingChanges,
    ) {
        drop_objections(&self.fixed.checkup.exam.estate, objections, &self.unrepaired, &self.worsened);
        findings
            .first_corrected_finding
            .take_if(|one| one.causes().iter().all(|id| self.unrepaired.contains(id)));
    }

    /// `None` if a cluster is too large to be examined unasked.
    pub(crate) fn between(
        a: (&Estate, &[Finding]),
        b: (&Estate, &[Finding]),
        stop: &AtomicBool,
    ) -> Option<CauseChanges> {
        let before = Checkup::unasked(a.0, a.1, || None, stop)?;
        let after = Checkup::unasked(b.0, b.1, || None, stop)?;
        let causes = [before.causes(), after.causes()];
        let [earlier, later] = causes.each_ref().map(|one| one.to_set());
        let comparison = Comparison::new(&earlier, &later);
        let [read_before, read_after] = [&before, &after].map(|one| Evidence::of(&one.exam));
        let (mut new, remaining): (BTreeSet<_>, BTreeSet<_>) =
            later.shown.keys().cloned().partition(|id| comparison.is_new(id));
        let (mut fixed, unrepaired): (BTreeSet<_>, BTreeSet<_>) =
            earlier.shown.keys().cloned().partition(|id| comparison.is_gone(id));
        let roles = |side: usize, estate: &Estate, ids: &BTreeSet<CauseId>| -> BTreeSet<String> {
            let own = causes[side]
                .all
                .iter()
                .filter(|cause| ids.contains(&cause.id) && cause.symptom.affects_runs(estate));
            let harms = |victim, role| {
                victim == Some(HarmedObject::Role(role))
                    || matches!(victim, None | Some(HarmedObject::Cluster))
            };
            let victims = BTreeSet::from_iter(own.map(|cause| cause.symptom.victim(estate)));
            let harmed =
                estate.groups.pairs().filter(|(role, _)| victims.iter().any(|victim| harms(*victim, *role)));
            harmed.map(|(_, group)| folded(&group.name)).collect()
        };
        let worsened = &roles(1, b.0, &new) - &roles(0, a.0, &fixed);
        let mut uncovered = &(&roles(0, a.0, &fixed) & &roles(1, b.0, &remaining)) - &roles(1, b.0, &new);
        let resources =
            b.0.resources.iter().filter(|one| uncovered.contains(&folded(&b.0.groups[one.group].name)));
        uncovered.extend(Vec::from_iter(resources.map(|one| folded(&one.name))));
        // `knowledge` compares needed objects on every replica, and says which lists were not read.
        let is_gap = |id: &CauseId| matches!(id.kind, CauseKind::Gap(_));
        new.retain(|id| if is_gap(id) { earlier.shown.contains_key(id) } else { read_before.was_read(id) });
        // The table of flaws says which leave a takeover only in doubt.
        new.retain(|id| !matches!(id.kind, CauseKind::Flaw(kind) if meaning_of_flaw(kind).meaning.diff < Gravity::Harm));
        fixed.retain(|id| !is_gap(id) && read_after.rules_out(id));
        Some(CauseChanges {
            fixed: ExclusiveCauses { checkup: before, ids: fixed },
            new: ExclusiveCauses { checkup: after, ids: new },
            remaining,
            unrepaired,
            worsened,
            uncovered,
        })
    }
}

/// Drops the objections that state only some facts, and those to some roles that a move shows only if it gets that far.
fn drop_objections(
    estate: &Estate,
    objections: &mut Vec<ExclusiveObjection>,
    facts: &BTreeSet<CauseId>,
    roles: &BTreeSet<String>,
) {
    objections.retain(|one| match &one.objection.causes(estate, one.role, one.node)[..] {
        [] => {
            !matches!(one.objection, Objection::WrongConfiguration(_) | Objection::ClientsRefused)
                || !roles.contains(&folded(&estate.groups[one.role].name))
        }
        causes => !causes.iter().all(|id| facts.contains(id)),
    });
}
