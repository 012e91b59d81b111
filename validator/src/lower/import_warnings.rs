//! Converts the warnings that an import has left in an estate.

use callboard_sim::model::unknown::{ImportWarning, WarnedState, WarningKind};

use super::Lowering;
use crate::survey::replicas::parse_sql_keyword;

impl Lowering<'_, '_> {
    pub(super) fn lower_import_warnings(&mut self) -> Vec<ImportWarning> {
        let mut warnings = Vec::new();
        for table in self.survey.document.import_warning.iter().map(|table| &table.value) {
            let text = table.text.text().unwrap_or_default();
            let stated =
                parse_sql_keyword(self.reader, &table.kind, WarningKind::NAMED).map(|kind| WarnedState {
                    kind,
                    object: table.object.text().unwrap_or_default().to_owned(),
                    availability_group: table.availability_group.text().map(str::to_owned),
                });
            warnings.push(ImportWarning {
                source: table.source.text().unwrap_or_default().to_owned(),
                text: text.to_owned(),
                could_decide: table.could_decide.value().is_none_or(|flag| flag.0),
                server: table.object.text().map(str::to_owned),
                state: stated.or_else(|| state_in_older_warning(text)),
            });
        }
        warnings
    }
}

/// Versions up to 0.2.3 wrote no `kind`. These are their phrases, which must not follow a rewording.
fn state_in_older_warning(text: &str) -> Option<WarnedState> {
    match Vec::from_iter(text.splitn(5, '`'))[..] {
        ["", node, " is down, and was not read"] => Some(WarnedState::of_node(WarningKind::Down, node)),
        ["node ", node, rest] if rest.starts_with(" is Quarantined") => {
            Some(WarnedState::of_node(WarningKind::Quarantined, node))
        }
        ["replica ", server, " of ", group, rest] if rest.starts_with(" is DISCONNECTED") => {
            Some(WarnedState::of_replica(WarningKind::Disconnected, server, group))
        }
        ["on replica ", server, " of ", group, rest] if rest.starts_with(", data movement is suspended") => {
            Some(WarnedState::of_replica(WarningKind::Suspended, server, group))
        }
        _ => None,
    }
}
