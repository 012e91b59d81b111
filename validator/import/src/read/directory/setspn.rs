//! Reads the output of `setspn -L`, `-Q` and `-X`.

use std::collections::BTreeMap;

use callboard_check::words::names::{same_name, strip_prefix_ignore_case};

use super::{common_name, name_account_from_command_line};
use crate::inventory::DUPLICATE_SPNS_PROPERTY;
use crate::read::console::ConsoleLine;
use crate::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue};

/// The beginnings of the lines in which `setspn` only reports its progress.
const PROGRESS_PREFIXES: [&str; 5] = [
    "Checking domain ",
    "Checking forest ",
    "Processing entry ",
    "Existing SPN found",
    "Operation will be performed",
];

/// Reads one account or one duplicate SPN from `setspn` output, and returns the number of lines consumed.
pub(in crate::read) fn read_setspn(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let first = lines[0].text.trim();
    if strip_prefix_ignore_case(first, "setspn").is_some() {
        // The command was copied without its prompt.
        let taken = read_account(lines.get(1..).filter(|rest| !rest.is_empty())?, export)?;
        let last = export.records.len() - 1;
        name_account_from_command_line(first, &mut export.records[last..]);
        return Some(1 + taken);
    }
    let is_progress = PROGRESS_PREFIXES.iter().any(|start| first.starts_with(start))
        || first.ends_with(" of duplicate SPNs.");
    read_duplicate_spn(lines, export).or_else(|| read_account(lines, export)).or(is_progress.then_some(1))
}

/// Reads a `setspn` heading with a distinguished name, in any language, and the SPNs below it.
fn read_account(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let first = lines[0].text.trim();
    if !first.starts_with("CN=") && !first.ends_with(':') {
        return None;
    }
    let account = first[first.find("CN=")?..].trim_end_matches([':', '"', ' ']);
    let is_spn = |text: &str| text.contains('/') && !text.contains("CN=") && !text.ends_with(':');
    let spns = take_following_lines_while(lines, |text| {
        is_spn(text) && strip_prefix_ignore_case(text, "setspn").is_none()
    });
    let count = spns.len();
    if count == 0 && !first.ends_with(':') {
        return None;
    }
    export.format = "setspn";
    let record = ExportRecord::new(ObjectKind::Account, lines[0].number)
        .with_text_property("DistinguishedName", account);
    export.records.push(record.with_list_property("ServicePrincipalName", spns));
    Some(1 + count)
}

/// Reads one duplicate SPN from `setspn -X`, with the accounts that have it.
fn read_duplicate_spn(lines: &[ConsoleLine<'_>], export: &mut ParsedExport) -> Option<usize> {
    let spn = lines[0].text.trim().strip_suffix(" is registered on these accounts:")?;
    let accounts = take_following_lines_while(lines, |text| text.starts_with("CN="));
    let (line, count) = (lines[0].number, accounts.len());
    let finding = format!("the SPN `{spn}` is registered on {count} accounts, so Kerberos fails for it");
    export.findings.push((line, format!("{finding}: {}", accounts.join("; "))));
    export.format = "setspn";
    let host = spn.split(['/', '.', ':']).nth(1).unwrap_or_default();
    for account in &accounts {
        let record =
            ExportRecord::new(ObjectKind::Account, line).with_text_property("DistinguishedName", account);
        let record = record.with_list_property(DUPLICATE_SPNS_PROPERTY, vec![spn.to_owned()]);
        let is_host = common_name(account).is_some_and(|name| same_name(&name, host));
        export.records.push(if is_host {
            record.with_text_property("ObjectClass", "computer")
        } else {
            record
        });
    }
    Some(1 + count)
}

/// Moves all duplicate SPNs of an account into its first record, because `setspn -X` groups them by SPN.
pub(super) fn group_duplicates_by_account(records: &mut [ExportRecord]) {
    let mut by_account: BTreeMap<String, (usize, Vec<String>)> = BTreeMap::new();
    for (at, record) in records.iter_mut().enumerate() {
        let Some(found) =
            record.properties.iter().position(|property| property.name == DUPLICATE_SPNS_PROPERTY)
        else {
            continue;
        };
        let spns = record.properties.remove(found).value.to_list().unwrap_or_default();
        let account = record.get_text("distinguishedname").unwrap_or_default().to_owned();
        by_account.entry(account).or_insert((at, Vec::new())).1.extend(spns);
    }
    for (at, spns) in by_account.into_values() {
        let record = &mut records[at];
        record.push_property(DUPLICATE_SPNS_PROPERTY, PropertyValue::List(spns), record.line);
    }
}

/// Returns the lines below the first line of `setspn` output, for as long as they satisfy the predicate
/// `belongs`.
fn take_following_lines_while(lines: &[ConsoleLine<'_>], belongs: impl Fn(&str) -> bool) -> Vec<String> {
    lines[1..]
        .iter()
        .map(|line| line.text.trim())
        .take_while(|text| belongs(text))
        .map(str::to_owned)
        .collect()
}
