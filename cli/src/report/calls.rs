//! The report of an estate that describes services and the calls between them, but no cluster.

use callboard_plan::advice::Proved;
use callboard_sim::model::estate::Estate;
use callboard_text::phrases::quote_argument;
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::connections::ConnectionsV1;
use super::estate_display_name;
use super::findings::FindingGroupsV1;
use super::fleet::row::Row;
use crate::answer::{Answer, Headline, Priority, Statement, chains, hop};
use crate::json::parts::{LabelV1, PartsV1, ToneV1};

/// The report of an estate without a cluster: its connections and its findings.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "CallsReportV1")]
pub(crate) struct ServiceCallsReportV1 {
    name: String,
    /// The path of the estate file.
    pub(super) path: String,
    /// The top of the page, which is what `report` prints for this estate alone.
    #[schemars(default)]
    parts: PartsV1,
    connections: ConnectionsV1,
    findings: FindingGroupsV1,
}

impl ServiceCallsReportV1 {
    pub(crate) fn new(path: String, estate: &Estate, report: &Report) -> ServiceCallsReportV1 {
        let mut calls = ServiceCallsReportV1 {
            name: estate_display_name(estate, &path),
            parts: PartsV1::default(),
            connections: ConnectionsV1::from_estate(&path, estate),
            findings: FindingGroupsV1::from_validation(estate, report, &[]),
            path,
        };
        calls.parts = calls.to_answer().finish().json.parts;
        calls
    }

    pub(crate) fn to_row(&self, estate: &Estate) -> Row {
        Row::of_calls(&self.name, estate, &self.parts)
    }

    /// Returns the worst connection path as an answer, with its reason and its first fix.
    pub(super) fn to_answer(&self) -> Answer {
        let Some(worst) = &self.connections.worst_chain else {
            let headline = Headline::new(ToneV1::Neutral, "RESULT");
            return Answer::new(headline.saying("the file describes no cluster and no authentication path"));
        };
        let mut answer = Answer::new(hop::statements::verdict(worst).saying(chains::describe_result(worst)));
        answer.add_all(chains::cause_statements(worst));
        hop::statements::add_warnings(&mut answer, &[worst]);
        answer.add_all(hop::statements::repairs(worst));
        if let Some(fix) = worst.clauses.fixes.first() {
            answer.add(Statement::proved(Proved::by_hop(), LabelV1::Fix, &fix.change));
            let arguments = format!("hop {}", quote_argument(&self.path));
            answer.suggest(
                Priority::Fix,
                "get the commands, restarts and side effects of the fix",
                arguments,
            );
        }
        self.connections.unknown.iter().for_each(|fact| answer.lacks(fact));
        answer
    }
}
