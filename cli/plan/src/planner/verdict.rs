//! Derives a plan's verdict from its safety checks alone: only a blocked plan is a `no`.

use callboard_sim::model::time::Millis;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::{SettingInfluence, UnknownSetting, Verdict};
use callboard_validator::change::{Key, Kind, Setting};

use super::Plan;
use super::gate::reasons::PlanWarning;
use super::step::owning_object;

impl Plan {
    /// Returns the plan's verdict. `has_manual_steps` says whether the script stops for a person.
    pub fn verdict(&self, is_overridden: bool, has_manual_steps: bool) -> Verdict {
        let gate = &self.safety_gate;
        if !gate.allows_plan_to_run(is_overridden) {
            return if gate.settings_with_unknown_value.is_empty() { Verdict::No } else { Verdict::Unknown };
        }
        let is_unknown = !self.steps.is_empty()
            && (self.steps.iter().any(|step| !step.step.is_simulated)
                || !gate.uncertainties.is_empty()
                || !gate.unproven_promises.is_empty()
                || !self.relevant_missing_facts().is_empty()
                || !gate.deciding_facts.is_empty());
        let has_conditions = !self.manual_preparations.is_empty()
            || !self.manual_follow_ups.is_empty()
            || !self.leftovers.settings.is_empty()
            || self.outages.iter().any(|outage| outage.is_permanent)
            || !gate.allows_plan_to_run(false);
        // A patch night is a question of `what-if` too, for which a person who installs updates is no condition.
        let has_cautions = if self.is_patch_night() {
            gate.warnings.iter().any(|one| matches!(one, PlanWarning::ReducedRedundancy { .. }))
        } else {
            has_manual_steps || gate.warnings.iter().any(PlanWarning::is_condition)
        };
        if is_unknown {
            Verdict::Unknown
        } else if has_conditions || has_cautions {
            Verdict::YesUnlessAnotherFailure
        } else {
            Verdict::Yes
        }
    }

    /// Returns the longest measured redo that follows one of the plan's failovers.
    pub fn longest_redo(&self) -> Option<Millis> {
        let roles = self.assessed_moves.iter().flat_map(|one| &one.assessment.effects.interrupted_roles);
        roles.map(|role| role.redo).max().filter(|time| *time > Millis::ZERO)
    }

    /// Returns the missing facts that affect the verdict: owners and dependencies in the affected roles, and
    /// quorum votes if the plan changes them.
    pub fn relevant_missing_facts(&self) -> Vec<UnknownSetting> {
        // The assessments of its moves have tried the other values of each fact.
        if self.is_patch_night() {
            return Vec::new();
        }
        let (start, estate) = (&self.initial_cluster, self.initial_cluster.estate());
        let changed =
            self.steps.iter().flat_map(|step| &step.step.changes).filter_map(|change| change.role());
        let roles: Vec<_> = changed
            .chain(self.outages.iter().map(|outage| start.description().role_of(&outage.name)))
            .filter_map(|role| start.role(role).ok())
            .collect();
        let touches_votes = self.changed_settings.iter().any(|setting| {
            matches!(setting, Setting::Node(_) | Setting::Witness | Setting::Property(..))
                && owning_object(setting).0 < Kind::Role
        });
        let is_relevant = |fact: &&UnknownFact| match fact.role(estate) {
            Some(role) => {
                roles.contains(&role)
                    && [Key::PossibleOwners.name(), Key::DependsOn.name()].contains(&fact.key)
            }
            None => touches_votes && fact.is_about_votes(),
        };
        estate
            .unknown
            .iter()
            .filter(is_relevant)
            .map(|fact| UnknownSetting { object_and_key: *fact, influence: SettingInfluence::DecidesVerdict })
            .collect()
    }
}
