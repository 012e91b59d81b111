//! Describes the changes of a primary or an owner, and what the logs leave open about them.

use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, display_host, join_list, quoted_name, quoted_path};
use callboard_validator::logs::{
    Cause, Change, Doubt, Downtime, Host, Incident, LogSource, Outcome, RoleKind,
};

use super::described::{ChangeCells, DescribedChange};
use super::{LogFiles, outage};

const WHY_NO_START: &str = "why the role did not come online there";
const WHY_NO_TAKEOVER: &str =
    "why no other replica took over; it may have been down, not synchronized or set to manual failover";
const WHY_NO_OWNER: &str = "why no other node took over";

/// `position` is that of the incident among all others.
pub(super) fn describe_change(
    change: &Change,
    incident: &Incident,
    position: usize,
    files: &LogFiles,
) -> DescribedChange {
    let cell = |host: &Option<Host>| match host {
        Some(Host::Named(name)) => name.clone(),
        Some(Host::WriterOf(index)) if !files[*index].0.is_empty() => format!("({})", files[*index].0),
        Some(Host::WriterOf(_)) => "(this server)".to_owned(),
        None => "unknown".to_owned(),
    };
    let remark = match change.outcome {
        Outcome::Failed => "; the takeover failed",
        _ if incident.has_waited_for(change) => "; no automatic failover",
        Outcome::Moved | Outcome::Restarted | Outcome::NotBack => "",
    };
    DescribedChange {
        found: change.clone(),
        incident: position,
        cells: ChangeCells {
            from: cell(&change.from),
            to: cell(&change.to),
            downtime: change.downtime.map_or("unknown".to_owned(), describe_downtime),
            cause: describe_reason(incident) + remark,
        },
        simulated: None,
        simulated_cell: None,
    }
}

/// Returns the cause in a few words, with what tells a patch night or a quarantine from a plain move or loss.
fn describe_reason(incident: &Incident) -> String {
    let Incident { cause, consequences, .. } = incident;
    let is_telling = |later: &&Cause| **later == Cause::Quarantined || *cause == Cause::AdminMove;
    let then = consequences.iter().rfind(is_telling).map(|later| format!(", then {}", name_in_table(*later)));
    let doubt = if incident.is_cause_certain || *cause == Cause::Unknown { "" } else { " (probable)" };
    let late = if may_be_dated_late(incident) { "; the takeover can be earlier" } else { "" };
    let reason = incident.health.reasons.first().map_or_else(String::new, |one| {
        format!(", {} {}", if one.clue.is_weak() { "possibly" } else { "probably" }, one.clue.kind())
    });
    format!("{}{doubt}{reason}{}{late}", name_in_table(*cause), then.unwrap_or_default())
}

/// Names a cause by its keyword, which `explain` takes, except for the two planned ones.
fn name_in_table(cause: Cause) -> &'static str {
    match cause {
        Cause::AdminMove => "moved by an administrator",
        Cause::NodeStopped => "node shut down",
        _ => cause.name(),
    }
}

/// Whether the only time of a change is from a server that may have stood still, and so have logged it late.
fn may_be_dated_late(incident: &Incident) -> bool {
    let has_stalled = |cause: &Cause| matches!(cause, Cause::LeaseExpired | Cause::HealthCheckTimeout);
    incident.doubts.contains(&Doubt::NewLogMissing)
        && (has_stalled(&incident.cause) || incident.consequences.iter().any(has_stalled))
}

/// Says that an incident befell a secondary, and which roles went on meanwhile.
pub(super) fn secondary_clause(incident: &Incident, files: &LogFiles) -> String {
    let Some((_, primary)) = incident.steady_roles.first() else {
        return "it was a secondary replica at the time".to_owned();
    };
    let alike = incident.steady_roles.iter().filter(|(_, host)| host == primary);
    let names = Vec::from_iter(alike.map(|(role, _)| quoted_name(role)));
    let roles = if names.len() == 1 { "role" } else { "roles" };
    let (names, primary) = (join_list(names, "and"), describe_host(Some(primary), files));
    format!("it was a secondary replica at the time, and {roles} {names} stayed online on {primary}")
}

/// Explains why the logs seem to show two primaries at once.
pub(super) fn late_report_clause(incident: &Incident, files: &LogFiles) -> Option<String> {
    let delay = display_duration(Millis(incident.report_delay_ms?));
    let old = describe_host(incident.changes.first()?.from.as_ref(), files);
    Some(format!(
        "the old primary, {old}, did not log the failover until {delay} later, which suggests that it was \
         frozen"
    ))
}

fn describe_downtime(downtime: Downtime) -> String {
    let (bound, ms) = match downtime {
        Downtime::Exactly(ms) => ("", ms),
        Downtime::AtLeast(ms) => ("at least ", ms),
        Downtime::AtMost(ms) => ("at most ", ms),
    };
    format!("{bound}{}", display_duration(Millis(ms)))
}

fn describe_host(host: Option<&Host>, files: &LogFiles) -> String {
    match host {
        Some(Host::Named(name)) => display_host(name),
        Some(Host::WriterOf(index)) if files.len() > 1 => {
            format!("the server of {}", quoted_path(&files[*index].0))
        }
        Some(Host::WriterOf(_)) => "this server".to_owned(),
        None => "another server".to_owned(),
    }
}

/// Returns a clause about the roles that went the same way as the one that was hit worst, with the longest downtime.
pub(super) fn change_clause(changes: &[Change], files: &LogFiles) -> Option<String> {
    let first = changes.iter().rev().max_by_key(|one| {
        (one.outcome == Outcome::Failed, one.outcome == Outcome::NotBack, one.downtime.map(Downtime::millis))
    })?;
    let is_alike =
        |other: &&Change| (&other.from, &other.to, other.outcome) == (&first.from, &first.to, first.outcome);
    let alike: Vec<&Change> = changes.iter().filter(is_alike).collect();
    let names = join_list(alike.iter().map(|change| quoted_name(&change.role)), "and");
    let (roles, was) = if alike.len() == 1 { ("role", "was") } else { ("roles", "were") };
    let longest = alike.iter().filter_map(|change| change.downtime).max_by_key(|time| time.millis());
    let away = longest.map_or_default(|time| format!(" and {was} down for {}", describe_downtime(time)));
    let (from, to) = (describe_host(first.from.as_ref(), files), describe_host(first.to.as_ref(), files));
    Some(match first.outcome {
        Outcome::Moved => format!("{roles} {names} failed over from {from} to {to}{away}"),
        Outcome::Restarted => format!("{roles} {names} came back on {to}{away}"),
        Outcome::NotBack => format!("{roles} {names} went offline on {from}"),
        Outcome::Failed => match final_change(changes, &first.role) {
            Some(last) => {
                let away =
                    last.downtime.map(|time| format!(", after {} of downtime", describe_downtime(time)));
                let holder = describe_host(last.to.as_ref(), files);
                format!(
                    "{roles} {names} left {from}, failed on {to}, and then went to {holder}{}",
                    away.unwrap_or_default()
                )
            }
            None => format!("{roles} {names} left {from}, and stayed offline"),
        },
    })
}

/// Returns the change with which a role found an owner in the end.
fn final_change<'a>(changes: &'a [Change], role: &str) -> Option<&'a Change> {
    let last = changes.iter().rfind(|one| one.role.eq_ignore_ascii_case(role));
    last.filter(|one| matches!(one.outcome, Outcome::Moved | Outcome::Restarted))
}

pub(super) fn questions_after_failed_takeover(incident: &Incident, is_explained: bool) -> Vec<String> {
    let is_back =
        incident.failed_takeover.iter().all(|one| final_change(&incident.changes, &one.role).is_some());
    let questions =
        [(!is_explained).then_some(WHY_NO_START), (!is_back).then_some("how long the role stayed offline")];
    questions.into_iter().flatten().map(str::to_owned).collect()
}

/// Returns the gaps in the history of an incident, worded to complete the sentence "This log can't tell ...".
/// With `knows_obstacle`, the user's own cluster has shown why nothing took over.
pub(super) fn open_questions(incident: &Incident, knows_obstacle: bool, files: &LogFiles) -> Vec<String> {
    let change = incident.changes.first();
    let old = describe_host(change.and_then(|change| change.from.as_ref()), files);
    let describe = |doubt: &Doubt| match doubt {
        Doubt::OldLogMissing => match change.and_then(|change| change.from.as_ref()) {
            Some(_) if incident.given_logs.contains(&LogSource::ErrorLog) => {
                format!("why the role left {old}")
            }
            Some(_) => {
                format!("why the role left {old}; that is in the error log of that server for that time")
            }
            None => "which server was the primary before, and why it lost the role; that is in its error log"
                .to_owned(),
        },
        Doubt::OldLogSilent => {
            format!(
                "what happened on {old}, whose log has nothing for that time; it may have crashed or \
                 frozen, or a file is missing"
            )
        }
        Doubt::NewLogMissing if may_be_dated_late(incident) => "when the other server took over, which can \
                                                                be minutes earlier: a frozen server writes \
                                                                its log late"
            .to_owned(),
        Doubt::NewLogMissing => "when the other server took over; that is in its error log".to_owned(),
        Doubt::OldLogTranslated => format!(
            "why {old} lost the role; its error log is not in English, so read its lines of that minute"
        ),
        Doubt::Quarantine => "whether the cluster has quarantined that node, which lost quorum 3 times \
                              within an hour; event 1672 shows that"
            .to_owned(),
    };
    let has_ended = matches!(incident.cause, Cause::SqlStopped | Cause::Crashed | Cause::NodeStopped);
    let is_unexplained = incident.has_waited() && !outage::is_wait_explained(incident);
    let about_outcome = change.and_then(|change| match (change.outcome, change.kind) {
        (Outcome::NotBack, _) if incident.cause == Cause::StartFailed => {
            Some("whether SQL Server has started since")
        }
        (_, RoleKind::AvailabilityGroup) if is_unexplained => (!knows_obstacle).then_some(WHY_NO_TAKEOVER),
        _ if is_unexplained => (!knows_obstacle).then_some(WHY_NO_OWNER),
        _ if incident.has_waited() => None,
        (Outcome::NotBack, _) => Some("whether another server took over, or the role is still offline"),
        (Outcome::Restarted, RoleKind::AvailabilityGroup) if has_ended => {
            (!knows_obstacle).then_some(WHY_NO_TAKEOVER)
        }
        _ => None,
    });
    incident.doubts.iter().map(describe).chain(about_outcome.map(str::to_owned)).collect()
}
