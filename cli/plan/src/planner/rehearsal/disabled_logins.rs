//! Finds the hazards of a rollback that disables many logins again, without a new model for each.
//!
//! Logins that the same groups need in the same way form a series. If disabling the first stops Sales on N2, then so
//! does disabling any other, and only the name in the hazard differs.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::Gap;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::server_object::{Difference, ServerObjectKind};
use callboard_validator::change::{LiveCluster, Repair, Setting};
use callboard_validator::words::names::{folded, same_name};

use super::ailments::Ailment;
use super::directed::DirectedStep;
use super::placement::Hazard;

/// The logins that the steps of one rollback disable.
pub(super) struct DisabledLogins {
    /// Their names, in lower case.
    names: BTreeSet<String>,
    /// The displaced roles and the hazards of each rehearsed step, by the identity of its repair.
    rehearsed: BTreeMap<String, (BTreeSet<String>, Vec<Hazard>)>,
}

impl DisabledLogins {
    pub(super) fn of(steps: &[DirectedStep<'_>]) -> DisabledLogins {
        let names =
            steps.iter().filter_map(|step| disabled_by(*step)).map(|(_, login)| folded(login)).collect();
        DisabledLogins { names, rehearsed: BTreeMap::new() }
    }

    /// Takes the logins that other steps disable out of the ailments of a step.
    pub(super) fn remove_others(&self, step: DirectedStep<'_>, ailments: &mut Vec<Ailment>) {
        let own = disabled_by(step).map(|(_, login)| login);
        let is_of_other_step = |gap: &Gap| {
            is_disabled_login(gap)
                && self.names.contains(&folded(&gap.name))
                && !own.is_some_and(|own| same_name(own, &gap.name))
        };
        ailments.retain_mut(|ailment| {
            let Ailment::Objection(Objection::Gaps(gaps), _) = ailment else { return true };
            gaps.retain(|gap| !is_of_other_step(gap));
            !gaps.is_empty()
        });
    }

    pub(super) fn record(&mut self, step: DirectedStep<'_>, roles: BTreeSet<String>, hazards: &[Hazard]) {
        if let Some((repair, _)) = disabled_by(step) {
            self.rehearsed.insert(repair.identity(), (roles, hazards.to_vec()));
        }
    }

    /// Returns the hazards of a step within a series. If no rehearsed step can stand for it, this ends the series,
    /// so that the step gets its own model.
    pub(super) fn reuse(
        &self,
        cluster: &mut LiveCluster,
        step: DirectedStep<'_>,
        roles: &BTreeSet<String>,
    ) -> Option<Vec<Hazard>> {
        let (repair, login) = disabled_by(step)?;
        let known = self.rehearsed.get(cluster.last_of_series(repair)?).filter(|(own, _)| own == roles);
        let hazards =
            known.and_then(|(_, all)| all.iter().map(|hazard| Self::rename(hazard, login)).collect());
        if hazards.is_none() {
            cluster.announce_repairs([]);
        }
        hazards
    }

    fn rename(hazard: &Hazard, login: &str) -> Option<Hazard> {
        let mut renamed = hazard.clone();
        let Ailment::Objection(Objection::Gaps(gaps), _) = &mut renamed.ailment else { return None };
        let [gap] = &mut gaps[..] else { return None };
        login.clone_into(&mut gap.name);
        Some(renamed)
    }
}

fn is_disabled_login(gap: &Gap) -> bool {
    gap.kind == ServerObjectKind::Login && gap.difference == Difference::Disabled
}

/// Returns the repair that a step rolls back and its login, if the step disables one.
fn disabled_by(step: DirectedStep<'_>) -> Option<(&Repair, &str)> {
    step.step.changes.iter().filter(|_| step.is_undo).find_map(|change| {
        let Setting::Repair(repair) = &change.setting else { return None };
        let Repair::EnableLogin { login, .. } = &**repair else { return None };
        Some((&**repair, login.as_str()))
    })
}
