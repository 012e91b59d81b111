//! The listings of dbatools about logins and jobs. None shows what a group needs, and most have no SID.

use callboard_sim::model::server_object::ServerObjectKind;

use super::fact::{InstanceFact, NO_VALUE, Subject};
use crate::record::{ExportRecord, PropertyValue, lowercase_alphanumerics};

/// The kinds that `Compare-DbaAgReplica...` lists, each with its column and its `ObjectType`.
const COMPARED: [(ServerObjectKind, &str, &str); 4] = [
    (ServerObjectKind::Login, "loginname", "login"),
    (ServerObjectKind::Job, "jobname", "agentjob"),
    (ServerObjectKind::Credential, "credentialname", "credential"),
    (ServerObjectKind::LinkedServer, "linkedservername", "linkedserver"),
];

/// Adds the facts of a record, and returns whether it is from one of these listings.
pub(super) fn add_facts(record: &ExportRecord, facts: &mut Vec<InstanceFact>) -> bool {
    add_comparison(record, facts).or_else(|| add_object(record, facts)).is_some()
}

/// Reads a row of `Compare-DbaAvailabilityGroup` or its parts. Only `Missing` says something definite.
fn add_comparison(record: &ExportRecord, facts: &mut Vec<InstanceFact>) -> Option<()> {
    let replica = record.sql_value(&["replica"])?;
    let group = record.sql_value(&["availabilitygroup"])?;
    let status = lowercase_alphanumerics(record.sql_value(&["state"])?);
    if !["missing", "present", "different"].contains(&status.as_str()) {
        return None;
    }
    let object_type = record.sql_value(&["objecttype"]).map(lowercase_alphanumerics);
    for (kind, column, type_name) in COMPARED {
        let column = if object_type.as_deref() == Some(type_name) { "name" } else { column };
        if let Some(name) = record.sql_value(&[column])
            && status == "missing"
        {
            let cells = [group, NO_VALUE, name].map(Some);
            facts.push(InstanceFact::new(record.line, replica, Subject::Lacks(kind), cells));
        }
    }
    Some(())
}

/// Reads a row of `Get-DbaLogin` or `Get-DbaAgentJob`.
fn add_object(record: &ExportRecord, facts: &mut Vec<InstanceFact>) -> Option<()> {
    let server = record.sql_value(&["sqlinstance"])?;
    let is_true = |column| {
        record.sql_value(&[column]).is_some_and(|flag| flag == "1" || flag.eq_ignore_ascii_case("true"))
    };
    let (kind, is_disabled) = if record.get("logintype").is_some() {
        (ServerObjectKind::Login, is_true("isdisabled"))
    } else if record.get("ownerloginname").is_some() && record.get("enabled").is_some() {
        (ServerObjectKind::Job, !is_true("enabled"))
    } else {
        return None;
    };
    // Nobody can log on with these, and the query leaves them out too.
    if matches!(record.sql_value(&["logintype"]), Some("Certificate" | "AsymmetricKey")) {
        return Some(());
    }
    let name = match record.get("name")? {
        PropertyValue::Text(name) => Some(name.trim()),
        PropertyValue::List(_) | PropertyValue::Unreadable => None,
    };
    let cells =
        [Some(if is_disabled { "disabled" } else { "enabled" }), record.sql_value(&["sidstring"]), name];
    facts.push(InstanceFact::new(record.line, server, Subject::Listed(kind), cells));
    Some(())
}
