//! The report of an estate that describes services and the calls between them, but no cluster.

use callboard_sim::model::estate::Estate;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::connections::ConnectionsV1;
use super::estate_display_name;
use super::findings::FindingGroupsV1;
use crate::json::answer::AnswerV1;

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

    /// Returns the report's short answer: the worst connection path, with its reason and its first fix.
    pub(super) fn short_answer(&self) -> AnswerV1 {
        let Some(worst) = self.connections.paths.first() else {
            return AnswerV1::new(
                "The estate has no cluster, and no chain of calls from a client.".to_owned(),
            );
        };
        let mut answer = AnswerV1::new(worst.title.clone());
        answer.sentences.extend(worst.reason.clone());
        answer.to_do.extend(worst.fixes.first().map(|fix| fix.change.clone()));
        answer.unknown.clone_from(&self.connections.unknown);
        answer
    }
}
