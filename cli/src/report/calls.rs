//! The report of an estate that describes services and the calls between them, but no cluster.

use callboard_sim::model::estate::Estate;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::connections::ConnectionsV1;
use super::estate_display_name;
use super::findings::FindingGroupsV1;
use crate::answer::{Answer, Headline, Statement};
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

    /// Returns the worst connection path as an answer, with its reason and its first fix.
    pub(super) fn to_answer(&self) -> Answer {
        let Some(worst) = self.connections.paths.first() else {
            let headline = Headline::new(ToneV1::Neutral, "RESULT");
            return Answer::new(headline.saying("the file describes no cluster and no authentication path"));
        };
        let mut answer = Answer::new(Headline::new(ToneV1::Neutral, "CALLS").quoting(&worst.title));
        answer.add_all(worst.reason.iter().map(|reason| Statement::verbatim(LabelV1::Cause, reason)));
        answer.add_all(worst.fixes.first().map(|fix| Statement::verbatim(LabelV1::ToDo, &fix.change)));
        self.connections.unknown.iter().for_each(|fact| answer.lacks(fact));
        answer
    }
}
