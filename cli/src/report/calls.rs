//! The report of an estate that describes services and the calls between them, but no cluster.

use callboard_sim::model::estate::Estate;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::connections::ConnectionsV1;
use super::estate_display_name;
use super::findings::FindingGroupsV1;
use crate::answer::Answer;
use crate::answer::{Headline, Weight};
use crate::json::parts::{LabelV1, ToneV1};

/// The report of an estate without a cluster: its connections and its findings.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "CallsReportV1")]
pub(crate) struct ServiceCallsReportV1 {
    name: String,
    /// The path of the estate file.
    pub(super) path: String,
    connections: ConnectionsV1,
    findings: FindingGroupsV1,
}

impl ServiceCallsReportV1 {
    pub(crate) fn new(path: String, estate: &Estate, report: &Report) -> ServiceCallsReportV1 {
        ServiceCallsReportV1 {
            name: estate_display_name(estate, &path),
            connections: ConnectionsV1::from_estate(&path, estate),
            findings: FindingGroupsV1::from_validation(estate, report, &[]),
            path,
        }
    }

    /// Adds the worst connection path to the short answer, with its reason and its first fix. `label` tells
    /// this estate from others.
    pub(super) fn summarize(&self, answer: &mut Answer, label: &str) {
        let Some(worst) = self.connections.paths.first() else {
            return answer
                .note(format!("{label}The estate has no cluster, and no chain of calls from a client."));
        };
        answer.head(Headline::new(ToneV1::Neutral, "CALLS"));
        answer.note(format!("{label}{}", worst.title));
        answer.say_as(LabelV1::Cause, Weight::Note, worst.reason.clone());
        answer.advise_all(worst.fixes.first().map(|fix| format!("{label}{}", fix.change)));
        self.connections.unknown.iter().for_each(|fact| answer.lacks(format!("{label}{fact}")));
    }
}
