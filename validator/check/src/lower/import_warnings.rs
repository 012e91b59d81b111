//! Converts the warnings that an import has left in an estate.

use callboard_sim::model::unknown::{ImportWarning, WarnedState, WarningKind};

use super::Lowering;
use crate::document::stored;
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
                state: stated.or_else(|| stored::warned_state(text)),
            });
        }
        warnings
    }
}
