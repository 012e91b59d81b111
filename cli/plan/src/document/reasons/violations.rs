//! Describes a step that does not suit the state before it, and how to split the change.

use callboard_text::phrases::{name_few, singular_or_plural};

use super::safety_problem_at_step as problem;
use crate::model::PlanReason;
use crate::planner::rehearsal::violations::{CopyOrigin, Violation, ViolationKind, WritableCopy};

pub(super) fn describe(Violation { step, kind }: &Violation) -> PlanReason {
    match kind {
        ViolationKind::AutomaticUpgrade { group, replica, release } => {
            let text = format!(
                "From step {step} on, an automatic failover of {group} to {replica} would upgrade its databases to SQL \
                 Server {release} for good. First make the change with manual failover for {replica}, and leave \
                 automatic failover for a second plan."
            );
            problem(*step, "automatic-upgrade", &[group, replica], text)
        }
        ViolationKind::MisplacedSpns { host, holder, account } => {
            let text = format!(
                "After step {step}, {host} answers under {account} while its SPNs are on {holder}, so Windows logons \
                 fail until they move. First change the account and its SPNs on today's servers, and leave the rest \
                 for a second plan."
            );
            problem(*step, "misplaced-spns", &[host], text)
        }
        ViolationKind::DatabaseElsewhere { group, server, copy, is_restoring } => {
            let WritableCopy { database, server: holder, origin } = copy;
            let state = if *is_restoring {
                format!("RESTORING on {server}, and writable")
            } else {
                "writable".to_owned()
            };
            let advice = match origin {
                CopyOrigin::Export => format!("Restore it on {server} before you start"),
                CopyOrigin::Assumed => "Add it first, and leave the new primary for a second plan".to_owned(),
                CopyOrigin::RemovedFromGroup | CopyOrigin::GroupDropped if *is_restoring => {
                    format!(
                        "First move it with {holder} as the primary of both groups, and leave the rest for a second plan"
                    )
                }
                CopyOrigin::RemovedFromGroup | CopyOrigin::GroupDropped => format!(
                    "First take it out of its group, stop its writers, and restore it on {server}. Leave adding it for a \
                     second plan"
                ),
            };
            let text = format!(
                "Step {step} adds {database} to {group} on {server}, but {database} is {state} only on {holder}. {advice}."
            );
            problem(*step, "database-elsewhere", &[group, database], text)
        }
        ViolationKind::OlderSecondary { database, replica } => {
            let text = format!(
                "Step {step} copies {database} to {replica}, whose version is then too old for it. Change the replicas \
                 first, and leave the upgrade for a second plan."
            );
            problem(*step, "older-secondary", &[database, replica], text)
        }
        ViolationKind::LastCopyEvicted { server, databases, origin } => {
            let them = singular_or_plural(databases.len(), "it", "them");
            let advice = match origin {
                CopyOrigin::Export | CopyOrigin::GroupDropped => {
                    format!(
                        "No step moves {them}, so restore {them} on another server if you still need {them}"
                    )
                }
                CopyOrigin::RemovedFromGroup => {
                    "Replace the server first, and leave the databases for a second plan".to_owned()
                }
                CopyOrigin::Assumed => {
                    "Change the databases first, and leave the eviction for a second plan".to_owned()
                }
            };
            let names = name_few(databases.clone(), "and");
            let text =
                format!("Step {step} evicts {server} with the last writable copy of {names}. {advice}.");
            problem(*step, "last-writable-copy", &[server], text)
        }
    }
}
