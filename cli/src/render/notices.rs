//! Gives the warnings about the input their lines in a text answer.

use crate::json::parts::{BlockV1, LabelV1, LineV1, PartsV1};
use crate::notices::{CONDITIONS, Notice, NoticeKind};

pub(super) fn add_to(parts: &mut PartsV1, notices: &[Notice]) {
    if notices.is_empty() {
        return;
    }
    let of_kind = |kind: NoticeKind| notices.iter().filter(move |notice| notice.kind == kind);
    let line = |label, text| LineV1 { label, text, ..LineV1::default() };
    let lines_of = |kind, label| Vec::from_iter(of_kind(kind).map(|one| line(label, one.text_with_place())));

    let mut cautions = lines_of(NoticeKind::Warning, LabelV1::Caution);
    let conditions = notices.iter().filter(|notice| CONDITIONS.contains(&notice.kind));
    let conditions = Vec::from_iter(conditions.map(|one| one.text.trim_end_matches('.')));
    if !conditions.is_empty() {
        cautions.push(line(LabelV1::Caution, format!("in the export, {}", conditions.join("; "))));
    }
    let remarks =
        [lines_of(NoticeKind::Assumption, LabelV1::Assumed), lines_of(NoticeKind::Note, LabelV1::Note)];

    let own = parts.blocks.iter_mut().find_map(|block| match block {
        BlockV1::Lines { lines } => Some(lines),
        BlockV1::Table { .. } => None,
    });
    let Some(lines) = own else {
        parts.blocks.insert(0, BlockV1::Lines { lines: [cautions, remarks.concat()].concat() });
        return;
    };
    lines.splice(..0, cautions);
    for remark in remarks.concat() {
        let last_alike = lines.iter().rposition(|one| one.label == remark.label);
        lines.insert(last_alike.map_or(lines.len(), |at| at + 1), remark);
    }
}
