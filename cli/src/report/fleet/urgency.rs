//! Ranks the clusters that have the same verdict by the harm of their problems.

use callboard_diagnosis::checkup::{Checkup, Symptom};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::HarmKind;

/// The worst harm of a cluster's problems, the most urgent first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Urgency {
    /// Users cannot work now.
    Outage,
    /// One failure stops the cluster, splits it, or loses committed data.
    Disaster,
    /// One failure leaves a role offline.
    StaysOffline,
    /// After one failure, a role is online but does not work as intended.
    NotWorking,
    /// No simulated failure shows lasting harm.
    #[default]
    Other,
}

impl Urgency {
    pub(crate) fn of(checkup: &Checkup) -> Urgency {
        let symptoms = checkup.problems.iter().flat_map(|problem| &problem.symptoms);
        symptoms.map(|symptom| Urgency::of_symptom(&checkup.exam.estate, symptom)).min().unwrap_or_default()
    }

    fn of_symptom(estate: &Estate, symptom: &Symptom) -> Urgency {
        match symptom {
            Symptom::Defect(defect) if defect.is_outage(estate) => Urgency::Outage,
            Symptom::Harm(_, consequence) => match consequence.kind {
                HarmKind::ClusterStops | HarmKind::TwoClusters | HarmKind::DataLoss => Urgency::Disaster,
                HarmKind::RoleOffline | HarmKind::Objection => Urgency::StaysOffline,
                HarmKind::WrongConfiguration
                | HarmKind::NotWorking
                | HarmKind::ChainBreaks
                | HarmKind::ClientRefused => Urgency::NotWorking,
                HarmKind::CommandFails => Urgency::Other,
            },
            _ => Urgency::Other,
        }
    }
}
