//! CLU086: the logs should have room for four hours without a replica.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::headroom::Limit;
use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{Survey, folded};

pub(super) static RULE: Rule = rule! {
    code: "CLU086",
    name: "log-room-short",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the logs should have room for four hours without a replica",
    grade: Grade::Derived,
    sources: &["ag:AG-132"],
    page: include_str!("log_room_short.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
};

/// A volume or a database is reported once, however many groups and replicas it limits.
fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let mut by_subject: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for flaw in survey.flaws().found.iter().filter(|flaw| flaw.kind == FlawKind::LogRoomShort) {
        by_subject.entry(folded(&flaw.subject.value)).or_default().push(flaw);
    }
    let quote = |name: &str| format!("`{name}`");
    for (subject, flaws) in by_subject {
        let (deadline, headroom) = &survey.flaws().space.deadlines[&subject];
        let nodes = BTreeSet::from_iter(flaws.iter().map(|flaw| &survey.nodes[flaw.at.node].name.value));
        let when = if deadline.time.0 == 0 {
            "at any moment".to_owned()
        } else {
            format!(
                "{} after a secondary stops receiving data (estimated)",
                headroom.describe_time(deadline.time)
            )
        };
        let message = format!(
            "with {} as the primary, writes can stop {when}, when {}",
            Vec::from_iter(nodes.iter().map(|node| quote(node))).join(" or "),
            deadline.limit.describe(quote)
        );
        let group = &survey.resources[flaws[0].at.resource].name.value;
        let finding =
            findings.report(group, flaws[0].subject.place, message).help(deadline.limit.describe_fix(quote));
        if let Limit::Step { database, .. }
        | Limit::MaxSize { database, .. }
        | Limit::NoGrowth { database, .. } = &deadline.limit
        {
            let states = [CauseKind::LogFull, CauseKind::LogNearlyFull];
            finding.follows_from.extend(states.map(|kind| CauseId::new(kind).of(group).about(database)));
        }
        for node in nodes {
            finding.add_flaw(FlawKind::LogRoomShort, node, &flaws[0].subject.value);
        }
    }
}
