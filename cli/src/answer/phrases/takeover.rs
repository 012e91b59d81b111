//! Statements on what a node lacks to take a role over, and on what was not checked.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use callboard_sim::impact::fix::Fix;
use callboard_sim::impact::readiness::{Gravity, MetObjection, Objection};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{FlawEffect, FlawKind, TakeoverCondition};
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_sim::verdict::{HarmKind, HarmedObject, RunEffects};
use callboard_text::takeover::{describe_flaw, describe_objection_on, describe_remedy};

use super::fixes;
use super::wording::{format_node, format_nodes, format_role};
use crate::answer::{Answer, Prominence, Statement};
use crate::json::parts::LabelV1;

const MAX_LISTED: usize = 4;

/// Names the objections that a run meets.
pub(crate) fn add_objections(answer: &mut Answer, estate: &Estate, effects: &RunEffects) {
    let harms = effects.harms(estate);
    let mut objections = Vec::from_iter(&effects.objections);
    objections.sort_by_key(|one| Reverse(one.gravity));
    let mut all = Vec::new();
    for met @ MetObjection { role, node, objection, gravity } in objections {
        let problem = describe_objection_on(estate, *node, objection);
        let remedy = match objection.flaw().and(Fix::of_objection(estate, *role, *node, objection)) {
            Some(fix) => fixes::advise(estate, LabelV1::ToDo, &[fix], ""),
            None => Statement::to_do(describe_remedy(estate, *role, *node, objection)),
        };
        let statements = match (gravity, objection) {
            (Gravity::Harm, _) if is_cause_of_failure(met, &harms) => continue,
            (Gravity::Harm, _) => {
                let lead =
                    format!("{} is not ready for {}", format_node(estate, *node), format_role(estate, *role));
                vec![Statement::new(LabelV1::Problem, format!("{lead}: {problem}")), remedy]
            }
            (Gravity::Doubt, _) => vec![Statement::new(LabelV1::Caution, problem), remedy],
            // A missing SPN is the same on every node, and a role that stays offline has no clients to warn of.
            (Gravity::Caution, Objection::Flaw(_, flaw))
                if flaw.kind == FlawKind::ListenerWithoutSpn
                    || objection.meaning().condition == TakeoverCondition::ClientsConnect
                        && harms.contains(&(HarmKind::RoleOffline, HarmedObject::Role(*role))) =>
            {
                answer.add(Statement::new(LabelV1::Warning, problem).weighing(Prominence::Verbose));
                continue;
            }
            (Gravity::Caution, Objection::NoRestart(flaw)) if !flaw.kind.stops_reconnect() => {
                let clause = format!("the new primary would not restart: {}", describe_flaw(estate, flaw));
                vec![Statement::new(LabelV1::Warning, clause)]
            }
            (Gravity::Caution, _) => vec![Statement::new(LabelV1::Warning, problem)],
            (Gravity::Irrelevant, _) => continue,
        };
        if !all.contains(&statements) {
            all.push(statements);
        }
    }
    answer.add_first(MAX_LISTED, all);
}

/// A start that fails a command or leaves the role offline is named as the cause of that instead.
fn is_cause_of_failure(met: &MetObjection, harms: &BTreeSet<(HarmKind, HarmedObject)>) -> bool {
    let victims = [HarmedObject::Role(met.role), HarmedObject::FailedCommand];
    let mut own = harms.iter().filter(|(_, victim)| victims.contains(victim));
    met.objection.meaning().condition <= TakeoverCondition::Starts
        && own.any(|(kind, _)| matches!(kind, HarmKind::RoleOffline | HarmKind::CommandFails))
}

/// Says on which of their `targets` nothing shows whether the clustered instances would start.
pub(crate) fn unchecked_starts(estate: &Estate, targets: impl Fn(&Resource) -> NodeSet) -> Option<Statement> {
    let mut nodes = NodeSet::EMPTY;
    for instance in estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. })) {
        // A disabled service is enabled at once, and then the rest decides.
        let judged = instance.flaws.iter().filter(|flaw| {
            flaw.kind.info().effect != FlawEffect::Warning && flaw.kind != FlawKind::ServiceDisabled
        });
        let judged = instance.checked_on.start.union(judged.map(|flaw| flaw.node).collect());
        nodes = nodes.union(targets(instance).difference(judged));
    }
    (!nodes.is_empty()).then(|| {
        let clause = format!(
            "SQL Server's account, tempdb folders and certificate on {}",
            format_nodes(estate, nodes)
        );
        Statement::new(LabelV1::NotChecked, clause)
            .with_detail("`collect.ps1` reads them while the instance runs")
    })
}
