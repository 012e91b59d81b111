//! Reads `collected/1`, the JSON file that `collect.ps1` writes.

use super::{objects, security};
use crate::artefact::registry_values::relative_to_hklm;
use crate::import::record::{Export, Kind, Lines, Record, Value};
use crate::syntax::tree::{Node, Tree};

pub(super) fn read(tree: &Tree, lines: &Lines, export: &mut Export) {
    export.format = "collect.ps1";
    let Node::Table(parts) = &tree.node else { return };
    let records = |part: &str| -> Vec<Record> {
        tree.get(part).into_iter().flat_map(rows).map(|row| objects::record(row, lines)).collect()
    };
    let (computer, gaps) = (records("computer").pop().unwrap_or_default(), records("not_read"));
    let node = computer.text("name").unwrap_or_default();
    export.time = computer.text("time").and_then(|time| time.parse().ok());
    for gap in &gaps {
        export.reports.push((
            gap.line,
            format!(
                "`{}` could not be read: {}",
                gap.text("part").unwrap_or_default(),
                gap.text("reason").unwrap_or_default()
            ),
        ));
    }
    for (name, part) in
        parts.iter().filter(|(name, _)| !["schema", "not_read"].contains(&name.value.as_str()))
    {
        let line = lines.at(name.place.span().start);
        let is_whole = || gaps.iter().all(|gap| gap.text("part") != Some(&name.value));
        match (name.value.as_str(), Kind::named(&name.value)) {
            ("ssis_registry", _) => {
                export.records.extend(records("ssis_registry").iter().flat_map(|row| registry_values(row, node)));
                if is_whole() { export.complete.insert(Kind::RegistryValue); }
            }
            ("ssis_dcom", _) => match dcom_access(&records("ssis_dcom")) {
                Some(access) => export.records.push(Record::new(Kind::Computer, line).with("Name", node).with_list("DcomAccess", access)),
                None if rows(part).is_empty() => {}
                None => export.skip(line, "DCOM permissions that are the computer's default, deny somebody, or differ between releases"),
            },
            (_, Some(kind)) => {
                export.records.extend(rows(part).iter().map(|row| record(kind, row, node, lines)));
                if is_whole() { export.complete.insert(kind); }
            }
            (other, None) => export.skip(line, format!("the part `{other}`")),
        }
    }
}

fn rows(part: &Tree) -> &[Tree] {
    match &part.node {
        Node::Array(rows) => rows,
        _ => std::slice::from_ref(part),
    }
}

fn record(kind: Kind, row: &Tree, node: &str, lines: &Lines) -> Record {
    let mut record = Record { kind: Some(kind), ..objects::record(row, lines) };
    for property in &mut record.properties {
        match property.column.as_str() {
            // Each character stands for one byte of the file, so the value must not be trimmed.
            "content" => {
                property.value = row
                    .get("Content")
                    .and_then(Tree::text)
                    .map_or(Value::Lost, |text| Value::Text(text.to_owned()));
            }
            column if security::is_binary(column) => {
                property.value =
                    bytes(&property.value).map_or(Value::Lost, |bytes| security::attribute(column, &bytes));
            }
            _ => {}
        }
    }
    if matches!(kind, Kind::Service | Kind::File) { record.with("Node", node) } else { record }
}

fn bytes(value: &Value) -> Option<Vec<u8>> {
    value.items()?.iter().map(|byte| byte.parse().ok()).collect()
}

fn registry_values(row: &Record, node: &str) -> Vec<Record> {
    let path = row.text("pspath").unwrap_or_default().replace('/', "\\");
    let key = path.rsplit("::").next().and_then(relative_to_hklm).unwrap_or_default();
    [("default", "@"), ("serviceconfigfile", "ServiceConfigFile")]
        .into_iter()
        .filter_map(|(column, name)| {
            Some(
                Record::new(Kind::RegistryValue, row.line)
                    .with("Node", node)
                    .with("Key", key)
                    .with("Name", name)
                    .with("Data", row.text(column)?),
            )
        })
        .collect()
}

/// Returns the accounts that may launch, activate and access the SSIS service remotely.
fn dcom_access(applications: &[Record]) -> Option<Vec<String>> {
    const EVERYTHING: u32 = 1;
    const REMOTE: u32 = 4;
    const REMOTE_ACTIVATION: u32 = 16;
    let of = |application: &Record| {
        let allowed = |column, needed: u32| -> Option<Vec<String>> {
            let entries = security::allowed(&bytes(application.get(column)?)?)?;
            Some(
                entries
                    .into_iter()
                    .filter(|(_, mask)| *mask == EVERYTHING || mask & needed == needed)
                    .map(|(sid, _)| sid)
                    .collect(),
            )
        };
        let mut sids = allowed("launchpermission", REMOTE | REMOTE_ACTIVATION)?;
        if application.text("accesspermission").is_some() {
            let users = allowed("accesspermission", REMOTE)?;
            let has_everybody = |sids: &[String]| sids.iter().any(|sid| security::is_everybody(sid));
            match (has_everybody(&sids), has_everybody(&users)) {
                (_, true) => {}
                (true, false) => sids = users,
                (false, false) => sids.retain(|sid| users.contains(sid)),
            }
        }
        Some(sids.iter().map(|sid| security::name(sid).to_owned()).collect::<Vec<_>>())
    };
    let first = of(applications.first()?)?;
    applications.iter().all(|other| of(other).as_ref() == Some(&first)).then_some(first)
}
