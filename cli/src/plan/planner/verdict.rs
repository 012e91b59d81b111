//! The verdict on a plan, from its gate and the assessments of its moves.

use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::verdict::{Influence, Unread, Verdict};
use callboard_validator::change::{Key, Kind, Setting};

use super::Plan;
use super::step::holder_of;

impl Plan {
    /// `has_manual_steps` says whether the script stops for a person.
    pub(crate) fn verdict(&self, is_overridden: bool, has_manual_steps: bool) -> Verdict {
        let gate = &self.gate;
        if !gate.is_open(is_overridden) {
            return if gate.unread.is_empty() { Verdict::No } else { Verdict::Unknown };
        }
        let is_unknown = !self.steps.is_empty()
            && (self.steps.iter().any(|one| !one.step.is_simulated)
                || !gate.doubts.is_empty()
                || !gate.open_promises.is_empty()
                || !self.unread_facts().is_empty()
                // Each rehearsed move has ended well, so one that does not in its assessment is open.
                || gate.objections.is_empty() && self.moves.iter().any(|one| one.assessment.verdict >= Verdict::Unknown));
        let has_conditions = has_manual_steps
            || !self.preparations.is_empty()
            || !self.not_included.is_empty()
            || self.outages.iter().any(|outage| outage.for_good)
            || !gate.objections.is_empty()
            || !gate.cautions.is_empty();
        match (is_unknown, has_conditions) {
            (true, _) => Verdict::Unknown,
            (false, true) => Verdict::YesIf,
            (false, false) => Verdict::Yes,
        }
    }

    /// The unread facts of the current estate that decide: those of the roles that the plan touches, and of the votes if it
    /// touches those.
    pub(crate) fn unread_facts(&self) -> Vec<Unread> {
        let (start, estate) = (&self.start, self.start.estate());
        let changed = self.steps.iter().flat_map(|one| &one.step.changes).filter_map(|change| change.role());
        let roles: Vec<_> = changed
            .chain(self.outages.iter().map(|outage| start.description().role_of(&outage.name)))
            .filter_map(|role| start.role(role).ok())
            .collect();
        let touches_votes = self.settings.iter().any(|setting| {
            matches!(setting, Setting::Node(_) | Setting::Witness | Setting::Property(..))
                && holder_of(setting).0 < Kind::Role
        });
        let decides = |fact: &&UnknownFact| match fact.role(estate) {
            Some(role) => {
                roles.contains(&role)
                    && [Key::PossibleOwners.name(), Key::DependsOn.name()].contains(&fact.key)
            }
            None => touches_votes && fact.is_about_votes(),
        };
        estate
            .unknown
            .iter()
            .filter(decides)
            .map(|fact| Unread { fact: *fact, influence: Influence::Verdict })
            .collect()
    }
}
