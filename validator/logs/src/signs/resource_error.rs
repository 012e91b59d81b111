//! Recognizes the error codes that resources of any type write to cluster.log.

use super::{CauseEvidence, Sighting, parse_reporting_resource_name};
use crate::pattern::MentionedNames;
use crate::read::LogRecord;

const ERROR_DESCRIPTION: &str = "{resource} reports an error";

/// The words that precede an error code in a message of cluster.log.
const ERROR_CODE_LABELS: [&str; 5] = ["error", "status", "code", "winerror", "hresult"];

/// Recognizes a resource error in cluster.log, such as `[RES] Type <Name>: Failed with error 1069`.
pub(super) fn recognize_resource_error(record: &LogRecord) -> Option<Sighting> {
    // The numbers of ODBC are SQL states and errors of SQL Server, not errors of Windows.
    if record.is_error != Some(true) || record.text.contains("ODBC") {
        return None;
    }
    let names = MentionedNames {
        resource: Some(parse_reporting_resource_name(&record.text)?),
        ..MentionedNames::default()
    };
    let (_, message) = record.text.split_once(':')?;
    let evidence = CauseEvidence::ErrorCode(find_error_code(message)?);
    Some(Sighting {
        evidence,
        step: None,
        mark: None,
        summary_template: ERROR_DESCRIPTION,
        names,
        is_from_sql_server: false,
    })
}

fn find_error_code(message: &str) -> Option<u32> {
    let message = message.to_ascii_lowercase();
    let words: Vec<&str> =
        message.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let labeled = words.windows(2).filter(|pair| ERROR_CODE_LABELS.contains(&pair[0]));
    labeled.filter_map(|pair| parse_error_code(pair[1])).find(|code| *code != 0)
}

/// Parses an error code such as `1069`, `0x42d` or `8007042d`.
fn parse_error_code(word: &str) -> Option<u32> {
    let is_status = word.len() == 8 && word.starts_with(['8', 'c']);
    match word.strip_prefix("0x").or(is_status.then_some(word)) {
        Some(digits) => u32::from_str_radix(digits, 16).ok(),
        None => word.parse().ok(),
    }
}
