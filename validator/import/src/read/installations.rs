//! Reads the parts of `collected/1` that show whether SQL Server would start: its folders, its installation on
//! each node, and the state of accounts.

use callboard_check::words::names::same_name;
use callboard_sim::model::service::engine_service_name;

use crate::record::{ExportRecord, ObjectKind};

const LOCKED_OUT: i64 = 0x10;
const PASSWORD_EXPIRED: i64 = 0x80_0000;
/// `accountExpires` counts steps of 100 ns since 1601.
const TICKS_PER_SECOND: i64 = 10_000_000;
const SECONDS_FROM_1601_TO_1970: i64 = 11_644_473_600;

fn text<'a>(row: &'a ExportRecord, column: &str) -> &'a str {
    row.get_text(column).unwrap_or_default().trim()
}

fn lists(row: &ExportRecord, column: &str, item: &str) -> bool {
    text(row, column).lines().any(|line| same_name(line, item))
}

/// Makes a record of the service of each installation.
pub(super) fn service_records(installations: &[ExportRecord], folders: &[ExportRecord]) -> Vec<ExportRecord> {
    installations.iter().map(|own| service_record(own, installations, folders)).collect()
}

fn service_record(
    own: &ExportRecord,
    installations: &[ExportRecord],
    folders: &[ExportRecord],
) -> ExportRecord {
    let service = text(own, "service");
    let is_on_node_of =
        |one: &ExportRecord, other: &ExportRecord| same_name(text(one, "node"), text(other, "node"));
    let named =
        || folders.iter().filter(|row| same_name(&engine_service_name(text(row, "instance")), service));
    let mut rows: Vec<&ExportRecord> = named().filter(|row| is_on_node_of(row, own)).collect();
    if rows.is_empty() {
        rows.extend(named().filter(|row| text(row, "isclustered") == "1"));
    }
    let record = ExportRecord::new(ObjectKind::Service, own.line)
        .with_text_property("Node", text(own, "node"))
        .with_text_property("Name", service)
        .with_text_property("PatchLevel", text(own, "patchlevel"));
    // Without an answer of the instance, neither its folders nor the node that runs it are known.
    let Some(first) = rows.first() else { return record };
    let active = installations
        .iter()
        .find(|one| is_on_node_of(one, first) && same_name(text(one, "service"), service));
    // Replicas are set up alike, so one whose certificate is not where the others have theirs has likely lost it.
    let is_odd_one_out = text(first, "isclustered") != "1"
        && installations.iter().any(|one| {
            same_name(text(one, "service"), service) && certificate_state(one, one) == Some("present")
        });
    let paths = |kind: &str, only_missing: bool| {
        let all = rows.iter().filter(|row| text(row, "kind") == kind).map(|row| text(row, "path"));
        let wanted = all.filter(|path| !only_missing || lists(own, "missingfolders", path));
        wanted.map(|path| path.trim_end_matches('\\').to_owned()).collect()
    };
    record
        .with_text_property(
            "Certificate",
            active
                .and_then(|active| certificate_state(own, active).or(is_odd_one_out.then_some("not-found")))
                .unwrap_or_default(),
        )
        .with_list_property("SystemFolders", paths("system", false))
        .with_list_property("TempdbFolders", paths("tempdb", false))
        .with_list_property("DataFolders", paths("data", false))
        .with_list_property("MissingFolders", paths("tempdb", true))
}

/// A passive node's registry is stale by design, so the thumbprint of the `active` node counts. If not even
/// that node has the certificate, it may be in the store of the service account, and nothing is known.
fn certificate_state(own: &ExportRecord, active: &ExportRecord) -> Option<&'static str> {
    let thumbprint = text(active, "thumbprint").replace(' ', "");
    Some(if thumbprint.is_empty() {
        "self-signed"
    } else if !lists(active, "certificates", &thumbprint) {
        return None;
    } else if !lists(own, "certificates", &thumbprint) {
        "missing"
    } else if lists(own, "withoutkey", &thumbprint) {
        "no-private-key"
    } else if lists(own, "expired", &thumbprint) {
        "expired"
    } else {
        "present"
    })
}

/// Replaces the raw attributes of an account by what they meant at the time of the export.
pub(super) fn with_logon_state(mut account: ExportRecord, time: Option<jiff::Timestamp>) -> ExportRecord {
    const RAW: [&str; 2] = ["msdsuseraccountcontrolcomputed", "accountexpires"];
    let [bits, expires] = RAW.map(|column| text(&account, column).parse::<i64>().ok());
    account.properties.retain(|property| !RAW.contains(&property.normalized_name.as_str()));
    let has_passed = |(ticks, now): (i64, jiff::Timestamp)| {
        ticks != 0 && ticks / TICKS_PER_SECOND - SECONDS_FROM_1601_TO_1970 < now.as_second()
    };
    let states = [
        ("LockedOut", bits.map(|bits| bits & LOCKED_OUT != 0)),
        ("PasswordExpired", bits.map(|bits| bits & PASSWORD_EXPIRED != 0)),
        ("AccountExpired", expires.zip(time).map(has_passed)),
        // This replaces the finding of an earlier import, once the account has been restored.
        ("Exists", account.get("exists").is_none().then_some(true)),
    ];
    for (name, state) in states {
        if let Some(state) = state {
            account = account.with_text_property(name, &state.to_string());
        }
    }
    account
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn node(thumbprint: &str, store: &str) -> ExportRecord {
        ExportRecord::default()
            .with_text_property("Thumbprint", thumbprint)
            .with_text_property("Certificates", store)
    }

    #[test]
    fn only_a_certificate_that_the_active_node_has_can_be_missing() {
        let active = node("ab 12", "FF00\nAB12");
        assert_eq!(certificate_state(&node("stale", "AB12"), &active), Some("present"));
        assert_eq!(certificate_state(&node("FF00", "FF00"), &active), Some("missing"));
        assert_eq!(certificate_state(&node("AB12", ""), &node("AB12", "")), None);
        assert_eq!(certificate_state(&node("stale", ""), &node("", "")), Some("self-signed"));
    }

    #[test]
    fn both_ways_to_write_never_are_not_expired() {
        for (ticks, expected) in [(0, "false"), (i64::MAX, "false"), (132_000_000_000_000_000, "true")] {
            let account = ExportRecord::default().with_text_property("accountExpires", &ticks.to_string());
            let read = with_logon_state(account, "2026-01-01T00:00:00Z".parse().ok());
            assert_eq!(text(&read, "accountexpired"), expected);
        }
    }
}
