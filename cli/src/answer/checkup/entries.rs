//! Writes the entries that a user can paste into `callboard-accepted.toml`.

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::{Acceptances, Level, ListedCause, Review};
use callboard_sim::impact::cause::CauseId;
use callboard_text::{is_unprintable, printable};
use jiff::ToSpan;

use super::accepted::describe_all_causes;
use crate::json::accepted::OfferedEntryV1;

/// The days for which a new entry is proposed.
const USUAL_DAYS: i32 = 180;
/// The same for a cause that does harm already.
const DAYS_WHILE_BROKEN: i32 = 14;

/// Returns an entry for each open cause that can be accepted.
pub(crate) fn offer(checkup: &Checkup, review: &Review) -> Vec<OfferedEntryV1> {
    let texts = describe_all_causes(checkup, review);
    let open = review.causes().iter().filter(|cause| cause.obstacle.is_none() && !review.accepts(&cause.id));
    open.map(|cause| OfferedEntryV1 {
        text: texts[&cause.id].clone(),
        lines: write(cause, &review.acceptances),
    })
    .collect()
}

pub(crate) fn write(cause: &ListedCause, acceptances: &Acceptances) -> Vec<String> {
    let is_broken = cause.level == Level::BrokenNow;
    let days = if is_broken { DAYS_WHILE_BROKEN } else { USUAL_DAYS };
    let until = acceptances.today.map(|today| today.saturating_add(days.days()).to_string());

    let CauseId { kind, object, server, item } = &cause.id;
    let parts = [("kind", kind.keyword()), ("object", object), ("server", server), ("item", item)];
    let parts = parts.into_iter().filter(|(_, name)| !name.is_empty()).map(|(key, name)| assign(key, name));

    let mut lines = vec![
        "[[accept]]".to_owned(),
        assign("cluster", &acceptances.cluster.for_entry()),
        format!("fact = {{ {} }}", Vec::from_iter(parts).join(", ")),
    ];
    lines.extend(cause.stage.map(|stage| assign("stage", stage.keyword())));
    lines.push(assign("reason", "no reason given yet"));
    lines.extend(until.map(|date| assign("until", &date)));
    lines.push(assign("severity", cause.level.keyword()));
    lines
}

/// Writes a key with a TOML string that a terminal or a build log shows unchanged, so that it can be pasted.
fn assign(key: &str, text: &str) -> String {
    let is_plain = printable(text) == text;
    let escape = |letter: char| match letter {
        '"' | '\\' => format!("\\{letter}"),
        _ if letter.is_control() || is_unprintable(letter) || !is_plain && letter.is_ascii_punctuation() => {
            format!("\\U{:08X}", u32::from(letter))
        }
        _ => letter.to_string(),
    };
    format!("{key} = \"{}\"", String::from_iter(text.chars().map(escape)))
}
