//! Reads the lasting faults in any language, by what is never translated: numbers, quoted names and keywords.

use super::{LastingKind, Message};
use crate::quotes::quoted_names;
use crate::read::EventProvider;

const SUSPEND_SOURCE: &str = "SUSPEND_FROM_";
const LOG_BACKUP: &str = "LOG_BACKUP";

pub(super) struct Beginning<'a> {
    pub(super) kind: LastingKind,
    pub(super) subject: &'a str,
    /// The English words of a message that its number alone does not identify.
    pub(super) english: Option<String>,
}

pub(super) fn beginning<'a>(message: &Message<'a>) -> Option<Beginning<'a>> {
    let text = &message.record.text;
    let kind = match sql_number(message) {
        // An error log does not have the number of this one.
        Some(35264) | None if text.contains(SUSPEND_SOURCE) => LastingKind::Suspended,
        Some(3414 | 926) => LastingKind::NotRecovered,
        Some(9002) if text.contains(LOG_BACKUP) => LastingKind::LogFull,
        Some(35201 | 35206) => LastingKind::Disconnected,
        Some(_) | None => return None,
    };
    let subject = quoted_names(text).find(|name| *name != LOG_BACKUP && !name.starts_with(SUSPEND_SOURCE))?;
    let english = match kind {
        LastingKind::Suspended => Some(format!(
            "Always On Availability Groups data movement for database '{subject}' has been suspended for the following reason"
        )),
        LastingKind::LogFull => {
            Some(format!("The transaction log for database '{subject}' is full due to '{LOG_BACKUP}'."))
        }
        LastingKind::NotRecovered | LastingKind::Disconnected | LastingKind::WaitsForCluster => None,
    };
    Some(Beginning { kind, subject, english })
}

/// Only the Application log has the numbers of these notices.
pub(super) fn ends<'a>(message: &Message<'a>) -> impl Iterator<Item = (LastingKind, &'a str)> {
    let kinds: &[LastingKind] = match sql_number(message) {
        Some(35265) => &[LastingKind::Suspended, LastingKind::NotRecovered],
        Some(17137) => &[LastingKind::NotRecovered],
        Some(35202) => &[LastingKind::Disconnected],
        Some(_) | None => &[],
    };
    let text = &message.record.text;
    kinds.iter().flat_map(move |kind| quoted_names(text).map(move |name| (*kind, name)))
}

fn sql_number(message: &Message<'_>) -> Option<u32> {
    message
        .number()
        .filter(|_| message.heading.unwrap_or(message.record).provider == EventProvider::SqlServer)
}
