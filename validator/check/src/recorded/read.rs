//! Parses a JSON file of recorded Kerberos test cases.

use std::collections::BTreeMap;

use super::lower::convert_test_case;
use super::{Case, CaseTable};
use crate::document::recorded::RecordedDocument;
use crate::source::Place;
use crate::source::text::{self, Undecodable};
use crate::syntax::decode::decode;
use crate::syntax::{Complaint, json};

/// The maximum number of errors, and of warnings, reported for one file.
const MAX_SYNTAX_ERRORS: usize = 50;

/// Parses a JSON file of recorded test cases. Each error in it is reported in the result, with its position.
pub fn read(name: &str, bytes: Vec<u8>) -> Result<CaseTable, Undecodable> {
    let decoded = text::decode(bytes)?;
    let mut table = CaseTable::default();
    let source = table.sources.add_decoded(name, decoded);
    let (tree, complaints) = json::parse(source, &table.sources.get(source).text);
    table.complaints = complaints;
    if let Some(tree) = tree {
        let (document, complaints) = decode::<RecordedDocument>(tree);
        let (unknown, wrong): (Vec<_>, Vec<_>) =
            complaints.into_iter().partition(|complaint| complaint.code == "SYN002");
        table.notes.extend(unknown);
        table.complaints.extend(wrong);
        table.cases = document
            .cases
            .iter()
            .filter_map(|case| convert_test_case(case, &mut table.complaints, &mut table.notes))
            .collect();
        report_duplicate_ids(&table.cases, &mut table.complaints);
    }
    table.complaints.truncate(MAX_SYNTAX_ERRORS);
    table.notes.truncate(MAX_SYNTAX_ERRORS);
    if !table.complaints.is_empty() {
        table.cases.clear();
    }
    Ok(table)
}

fn report_duplicate_ids(cases: &[Case], complaints: &mut Vec<Complaint>) {
    let mut known: BTreeMap<&str, Place> = BTreeMap::new();
    for case in cases {
        if known.insert(&case.id, case.place).is_some() {
            let message = format!("two cases are named `{}`", case.id);
            complaints.push(Complaint { code: "SYN003", place: case.place, message, help: None, times: 1 });
        }
    }
}
