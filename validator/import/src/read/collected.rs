//! Reads `collected/1`, the JSON file that `collect.ps1` writes.

use callboard_check::artefact::registry_values::relative_to_hklm;
use callboard_check::syntax::tree::{Node, Tree};

use super::installations;
use super::{objects, security};
use crate::cells::{CellError, UnreadColumn};
use crate::collector_parts::{UnreadPart, skipped_parts};
use crate::numbers::parse_whole;
use crate::record::{ExportRecord, LineIndex, ObjectKind, ParsedExport, PropertyValue};
use crate::script_errors::{ErrorSource, ScriptError};
use crate::times::DateOrders;

pub(super) fn read_collected_json(tree: &Tree, lines: &LineIndex, export: &mut ParsedExport) {
    export.format = "collect.ps1";
    let Node::Table(parts) = &tree.node else { return };
    let records = |part: &str| -> Vec<ExportRecord> {
        tree.get(part)
            .into_iter()
            .flat_map(json_section_rows)
            .map(|row| objects::record_from_object(row, lines))
            .collect()
    };
    let (computer, gaps) = (records("computer").pop().unwrap_or_default(), records("not_read"));
    let node = computer.get_text("name").unwrap_or_default();
    read_export_time(&computer, export);
    let build = computer.get_text("buildnumber").and_then(|build| parse_whole(build)?.try_into().ok());
    export.skipped_parts = Some(skipped_parts(
        |part| tree.get(part).is_some() || gaps.iter().any(|gap| gap.get_text("part") == Some(part)),
        build,
    ));
    for gap in &gaps {
        let text = |column| gap.get_text(column).unwrap_or_default().to_owned();
        let unread = UnreadPart { part: text("part"), reason: text("reason") };
        export.errors.extend(gap.get_text("type").map(|exception| ScriptError {
            source: ErrorSource::Collector { part: text("part"), exception: exception.to_owned() },
            line: text("line").parse().ok(),
            message: text("reason"),
        }));
        export.unread_parts.push((gap.line, unread));
    }
    for (name, part) in
        parts.iter().filter(|(name, _)| !["schema", "not_read"].contains(&name.value.as_str()))
    {
        let line = lines.line_at_offset(name.place.span().start);
        let is_whole = || gaps.iter().all(|gap| gap.get_text("part") != Some(&name.value));
        match (name.value.as_str(), ObjectKind::from_name(&name.value)) {
            ("other_nodes", _) => export.other_nodes.extend(
                json_section_rows(part).iter().map(|node| read_other_node(node, lines, &export.name)),
            ),
            ("sql_server", _) => {
                export.format = crate::COLLECTED_ALL_FORMAT;
                export.records.extend(records("sql_server"));
                export.has_failed_query = !is_whole() || json_section_rows(part).is_empty();
            }
            ("sql_installations", _) => {
                export.records.extend(installations::service_records(
                    &records("sql_installations"),
                    &records("sql_folders"),
                ));
            }
            ("sql_folders", _) => {}
            ("ssis_registry", _) => {
                export.records.extend(
                    records("ssis_registry").iter().flat_map(|row| registry_value_records(row, node)),
                );
                if is_whole() {
                    export.fully_listed_kinds.insert(ObjectKind::RegistryValue);
                }
            }
            ("ssis_dcom", _) => match dcom_remote_accounts(&records("ssis_dcom")) {
                Some(access) => export.records.push(
                    ExportRecord::new(ObjectKind::Computer, line)
                        .with_text_property("Name", node)
                        .with_text_property("HasDefaultDcom", "0")
                        .with_list_property("DcomAccess", access),
                ),
                None if json_section_rows(part).is_empty() => {}
                None if records("ssis_dcom").iter().all(has_default_permissions) => export.records.push(
                    ExportRecord::new(ObjectKind::Computer, line)
                        .with_text_property("Name", node)
                        .with_text_property("HasDefaultDcom", "1"),
                ),
                None => export.push_skipped_item(
                    line,
                    "DCOM permissions that are the computer's default, deny somebody, or differ between \
                     releases",
                ),
            },
            (_, Some(kind)) => {
                for row in json_section_rows(part) {
                    let mut record = record_from_row(kind, row, node, lines);
                    if kind == ObjectKind::File && gaps.iter().any(|gap| may_hide_file(gap, &record)) {
                        continue;
                    }
                    rewrite_numbers(&mut record, export);
                    if kind == ObjectKind::Account {
                        record = installations::with_logon_state(record, export.export_time);
                    }
                    export.records.push(record);
                }
                if is_whole() {
                    export.fully_listed_kinds.insert(kind);
                }
            }
            (other, None) => export.push_skipped_item(line, format!("the part `{other}`")),
        }
    }
}

fn read_export_time(computer: &ExportRecord, export: &mut ParsedExport) {
    let Some(text) = computer.get_text("time") else { return };
    match DateOrders::default().read(text) {
        Ok(stated) => {
            export.export_time = Some(stated.time);
            export.lacks_utc_offset = !stated.has_offset;
        }
        Err(error) => {
            export
                .findings
                .push((computer.line, UnreadColumn::new("Time", CellError::Time(error)).to_string()));
        }
    }
}

/// Rewrites as plain digits the numbers that are no setting. The merge reads all others.
fn rewrite_numbers(record: &mut ExportRecord, export: &mut ParsedExport) {
    const COLUMNS: [&str; 3] = ["buildnumber", "accountexpires", "msdsuseraccountcontrolcomputed"];
    for property in record.properties.iter_mut().filter(|one| COLUMNS.contains(&one.normalized_name.as_str()))
    {
        let PropertyValue::Text(text) = &mut property.value else { continue };
        if let Some(number) = parse_whole(text) {
            *text = number.to_string();
        } else if !text.is_empty() {
            let column = UnreadColumn::new(&property.name, CellError::Number);
            export.findings.push((property.line, column.to_string()));
        }
    }
}

/// Test-Path says False for a path that it may not see. Its error names no path, unlike those of the other commands.
fn may_hide_file(gap: &ExportRecord, file: &ExportRecord) -> bool {
    let reason = gap.get_text("reason").unwrap_or_default();
    gap.get_text("part") == Some("ssis_files")
        && file.get_text("exists") == Some("False")
        && (!reason.contains('\\') || file.get_text("path").is_some_and(|path| reason.contains(path)))
}

fn has_default_permissions(application: &ExportRecord) -> bool {
    matches!(application.get("launchpermission"), Some(PropertyValue::Text(text)) if text.is_empty())
}

/// Reads the parts of one other node, which are those of a file that the script writes there.
fn read_other_node(tree: &Tree, lines: &LineIndex, name: &str) -> ParsedExport {
    let mut export = ParsedExport { name: name.to_owned(), ..ParsedExport::default() };
    read_collected_json(tree, lines, &mut export);
    export
}

fn json_section_rows(part: &Tree) -> &[Tree] {
    match &part.node {
        Node::Array(rows) => rows,
        _ => std::slice::from_ref(part),
    }
}

fn record_from_row(kind: ObjectKind, row: &Tree, node: &str, lines: &LineIndex) -> ExportRecord {
    let mut record = ExportRecord { kind: Some(kind), ..objects::record_from_object(row, lines) };
    for property in &mut record.properties {
        match property.normalized_name.as_str() {
            // Each character stands for one byte of the file, so the value must not be trimmed.
            "content" => {
                property.value = row
                    .get("Content")
                    .and_then(Tree::text)
                    .map_or(PropertyValue::Unreadable, |text| PropertyValue::Text(text.to_owned()));
            }
            column if security::is_binary_attribute(column) => {
                property.value = parse_byte_list(&property.value)
                    .map_or(PropertyValue::Unreadable, |bytes| {
                        security::decode_binary_attribute(column, &bytes)
                    });
            }
            _ => {}
        }
    }
    if matches!(kind, ObjectKind::Service | ObjectKind::File) {
        record.with_text_property("Node", node)
    } else {
        record
    }
}

fn parse_byte_list(value: &PropertyValue) -> Option<Vec<u8>> {
    value.to_list()?.iter().map(|byte| byte.parse().ok()).collect()
}

fn registry_value_records(row: &ExportRecord, node: &str) -> Vec<ExportRecord> {
    let path = row.get_text("pspath").unwrap_or_default().replace('/', "\\");
    let key = path.rsplit("::").next().and_then(relative_to_hklm).unwrap_or_default();
    [("default", "@"), ("serviceconfigfile", "ServiceConfigFile")]
        .into_iter()
        .filter_map(|(column, name)| {
            Some(
                ExportRecord::new(ObjectKind::RegistryValue, row.line)
                    .with_text_property("Node", node)
                    .with_text_property("Key", key)
                    .with_text_property("Name", name)
                    .with_text_property("Data", row.get_text(column)?),
            )
        })
        .collect()
}

/// Returns the accounts that may launch, activate and access the SSIS service remotely.
fn dcom_remote_accounts(applications: &[ExportRecord]) -> Option<Vec<String>> {
    const DCOM_LEGACY_ALL_ACCESS_MASK: u32 = 1;
    const DCOM_REMOTE_EXECUTE_MASK: u32 = 4;
    const DCOM_REMOTE_ACTIVATION_MASK: u32 = 16;
    let remote_accounts = |application: &ExportRecord| {
        let allowed = |column, needed: u32| -> Option<Vec<String>> {
            let entries = security::parse_allowed_sids(&parse_byte_list(application.get(column)?)?)?;
            Some(
                entries
                    .into_iter()
                    .filter(|(_, mask)| *mask == DCOM_LEGACY_ALL_ACCESS_MASK || mask & needed == needed)
                    .map(|(sid, _)| sid)
                    .collect(),
            )
        };
        let mut sids = allowed("launchpermission", DCOM_REMOTE_EXECUTE_MASK | DCOM_REMOTE_ACTIVATION_MASK)?;
        if application.get_text("accesspermission").is_some() {
            let users = allowed("accesspermission", DCOM_REMOTE_EXECUTE_MASK)?;
            let has_everybody = |sids: &[String]| sids.iter().any(|sid| security::is_all_users_sid(sid));
            match (has_everybody(&sids), has_everybody(&users)) {
                (_, true) => {}
                (true, false) => sids = users,
                (false, false) => sids.retain(|sid| users.contains(sid)),
            }
        }
        Some(sids.iter().map(|sid| security::sid_display_name(sid).to_owned()).collect::<Vec<_>>())
    };
    let first = remote_accounts(applications.first()?)?;
    applications.iter().all(|other| remote_accounts(other).as_ref() == Some(&first)).then_some(first)
}
