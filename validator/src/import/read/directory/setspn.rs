//! The output of `setspn -L`, `-Q` and `-X`.

use std::collections::BTreeMap;

use super::{common_name, name_from_command};
use crate::import::inventory::DUPLICATE_SPNS;
use crate::import::read::console::Line;
use crate::import::record::{Export, Kind, Record, Value};
use crate::words::names::{after, same_name};

/// The beginnings of lines that only report progress.
const PROGRESS: [&str; 5] = [
    "Checking domain ",
    "Checking forest ",
    "Processing entry ",
    "Existing SPN found",
    "Operation will be performed",
];

/// Reads one account or one duplicate from the start of `lines`, and returns the number of lines that it took.
pub(in crate::import::read) fn read_setspn(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let first = lines[0].text.trim();
    if after(first, "setspn").is_some() {
        // The command was copied without its prompt.
        let taken = read_account(lines.get(1..).filter(|rest| !rest.is_empty())?, export)?;
        let last = export.records.len() - 1;
        name_from_command(first, &mut export.records[last..]);
        return Some(1 + taken);
    }
    let is_progress =
        PROGRESS.iter().any(|start| first.starts_with(start)) || first.ends_with(" of duplicate SPNs.");
    read_duplicate(lines, export).or_else(|| read_account(lines, export)).or(is_progress.then_some(1))
}

/// A heading with a distinguished name, in any language, and the SPNs below it.
fn read_account(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let first = lines[0].text.trim();
    if !first.starts_with("CN=") && !first.ends_with(':') {
        return None;
    }
    let account = first[first.find("CN=")?..].trim_end_matches([':', '"', ' ']);
    let is_spn = |text: &str| text.contains('/') && !text.contains("CN=") && !text.ends_with(':');
    let spns = following(lines, |text| is_spn(text) && after(text, "setspn").is_none());
    let count = spns.len();
    if count == 0 && !first.ends_with(':') {
        return None;
    }
    export.format = "setspn";
    let record = Record::new(Kind::Account, lines[0].number).with("DistinguishedName", account);
    export.records.push(record.with_list("ServicePrincipalName", spns));
    Some(1 + count)
}

/// One SPN of `setspn -X`, and the accounts that have it.
fn read_duplicate(lines: &[Line<'_>], export: &mut Export) -> Option<usize> {
    let spn = lines[0].text.trim().strip_suffix(" is registered on these accounts:")?;
    let accounts = following(lines, |text| text.starts_with("CN="));
    let (line, count) = (lines[0].number, accounts.len());
    let finding = format!("the SPN `{spn}` is registered on {count} accounts, so Kerberos fails for it");
    export.reports.push((line, format!("{finding}: {}", accounts.join("; "))));
    export.format = "setspn";
    let host = spn.split(['/', '.', ':']).nth(1).unwrap_or_default();
    for account in &accounts {
        let record = Record::new(Kind::Account, line).with("DistinguishedName", account);
        let record = record.with_list(DUPLICATE_SPNS, vec![spn.to_owned()]);
        let is_host = common_name(account).is_some_and(|name| same_name(&name, host));
        export.records.push(if is_host { record.with("ObjectClass", "computer") } else { record });
    }
    Some(1 + count)
}

/// Moves all duplicates of an account into its first record, because `setspn -X` prints them by SPN.
pub(super) fn gather_duplicates(records: &mut [Record]) {
    let mut by_account: BTreeMap<String, (usize, Vec<String>)> = BTreeMap::new();
    for (at, record) in records.iter_mut().enumerate() {
        let Some(found) = record.properties.iter().position(|one| one.name == DUPLICATE_SPNS) else {
            continue;
        };
        let spns = record.properties.remove(found).value.items().unwrap_or_default();
        let account = record.text("distinguishedname").unwrap_or_default().to_owned();
        by_account.entry(account).or_insert((at, Vec::new())).1.extend(spns);
    }
    for (at, spns) in by_account.into_values() {
        let record = &mut records[at];
        record.put(DUPLICATE_SPNS, Value::List(spns), record.line);
    }
}

/// The lines after the first one, as long as they satisfy `belongs`.
fn following(lines: &[Line<'_>], belongs: impl Fn(&str) -> bool) -> Vec<String> {
    lines[1..]
        .iter()
        .map(|line| line.text.trim())
        .take_while(|text| belongs(text))
        .map(str::to_owned)
        .collect()
}
