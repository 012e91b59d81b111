//! The shortest time until a log is full, in the row of a cluster.

use callboard_diagnosis::headroom::Outlook;
use callboard_sim::impact::headroom::Headroom;
use callboard_sim::impact::headroom::{HeldLog, describe_size};
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_text::headroom::name_absent;

use super::row::Row;
use crate::json::fleet::LogFullV1;

impl Row {
    pub(in crate::report) fn with_headroom(mut self, estate: &Estate, outlook: &Outlook) -> Row {
        if let Some((held, headroom)) = find_shortest(outlook) {
            let tolerable = estate.assumptions.time(Assumption::TolerableAbsence);
            self.notes.is_log_short = headroom.shorter_than(tolerable).next().is_some();
            self.json.log_full = Some(summarize(held, &headroom));
        }
        self
    }
}

fn find_shortest(outlook: &Outlook) -> Option<(&HeldLog, Headroom)> {
    let held = outlook.most_urgent()?;
    let mut headroom = held.headroom.clone()?;
    let may_be_shorter = |other: &HeldLog| {
        other.headroom.as_ref().is_none_or(|one| one.is_upper_bound || one.time().is_none())
    };
    headroom.is_upper_bound = outlook.now.iter().chain(&outlook.after_loss).any(may_be_shorter);
    let is_unread = |other: &HeldLog| other.headroom.as_ref().is_none_or(|one| !one.left_out.is_empty());
    if headroom.time().is_none_or(|time| time > Headroom::HORIZON)
        && outlook.now.iter().chain(&outlook.after_loss).any(is_unread)
    {
        return None;
    }
    Some((held, headroom))
}

fn summarize(held: &HeldLog, headroom: &Headroom) -> LogFullV1 {
    let figure = match headroom.time() {
        Some(time) => format!("log full after {} (estimate)", headroom.describe_time(time)),
        None => format!("room for {} of log", describe_size(headroom.room)),
    };
    let minutes = |time: Millis| time.0 / 60_000;
    LogFullV1 {
        minutes: headroom.time().map(minutes),
        minutes_at_peak: headroom.at_peak.map(minutes),
        is_upper_bound: headroom.is_upper_bound,
        room_mb: headroom.room,
        server: held.primary.clone(),
        limit: headroom.limit().subject().to_owned(),
        text: format!("without {}: {figure}", name_absent(held)),
    }
}
