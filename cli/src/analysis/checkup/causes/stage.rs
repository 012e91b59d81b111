//! The bad states that share one cause. Going from one to another fixes nothing, but can be for the worse.

use callboard_sim::impact::Gap;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::replica_health::UnusableState;
use callboard_sim::model::server_object::Difference;
use callboard_sim::verdict::diagnosis::Defect;

use super::{Cause, Part};
use crate::analysis::checkup::Symptom;

/// The state of a database, service or server object. A later one takes more to repair.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    Stopped,
    Disabled,
    Missing,
    Damaged,
}

/// An Agent is no worse off disabled than stopped: one step of a fix plan repairs either.
const OF_FLAWS: [(FlawKind, Stage); 2] =
    [(FlawKind::ServiceDisabled, Stage::Disabled), (FlawKind::ServiceMissing, Stage::Missing)];

impl Stage {
    /// Returns the word that reports store, which must not change.
    pub(crate) fn keyword(self) -> &'static str {
        match self {
            Stage::Stopped => "stopped",
            Stage::Disabled => "disabled",
            Stage::Missing => "missing",
            Stage::Damaged => "damaged",
        }
    }

    pub(crate) fn named(keyword: &str) -> Option<Stage> {
        [Stage::Stopped, Stage::Disabled, Stage::Missing, Stage::Damaged]
            .into_iter()
            .find(|stage| stage.keyword() == keyword)
    }

    pub(crate) fn of_flaw(flaw: FlawKind) -> Option<Stage> {
        OF_FLAWS.iter().find(|(kind, _)| *kind == flaw).map(|(_, stage)| *stage)
    }

    pub(crate) fn of_gap(gap: &Gap) -> Stage {
        match gap.difference {
            Difference::Disabled => Stage::Disabled,
            Difference::Missing | Difference::Differs => Stage::Missing,
        }
    }
}

impl Cause<'_> {
    pub(crate) fn stage(&self, estate: &Estate) -> Option<Stage> {
        match self.part {
            Part::Gap(gap) => Some(Stage::of_gap(gap)),
            Part::Flaw(flaw) => Stage::of_flaw(flaw.kind),
            Part::Database(name) => {
                let Symptom::Defect(Defect::ReplicaWithoutData(id)) = self.symptom else { return None };
                let replica = &estate.replicas[*id];
                Some(match replica.health.unusable_databases.iter().find(|(own, _)| own == name) {
                    Some((_, UnusableState::Suspect)) => Stage::Damaged,
                    None if replica.missing_databases.iter().any(|own| own == name) => Stage::Missing,
                    // A database that was resumed passes through these two.
                    Some((_, UnusableState::Reverting | UnusableState::Initializing)) | None => {
                        Stage::Stopped
                    }
                })
            }
            Part::Whole | Part::Resource(_) | Part::Call(_) => None,
        }
    }
}
