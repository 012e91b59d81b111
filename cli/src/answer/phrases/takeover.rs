//! Statements on what a node lacks to take a role over, and on what was not checked.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawEffect, FlawKind};
use callboard_sim::model::ids::{GroupId, NodeSet, ResourceId};
use callboard_sim::model::resource::ResourceKind;

use super::wording::format_nodes;
use crate::answer::{Answer, Statement};
use crate::json::parts::LabelV1;
use crate::text::takeover::{describe_fix, describe_flaw};

const MAX_LISTED: usize = 4;

/// Names the flaws that a run meets. One that fails a start is named as the cause of that failure instead.
pub(crate) fn add_flaws(answer: &mut Answer, estate: &Estate, flaws: &[(ResourceId, Flaw)]) {
    let mut all = Vec::new();
    for (resource, flaw) in flaws {
        let problem = describe_flaw(estate, flaw);
        let statements = match flaw.kind.info().effect {
            FlawEffect::Doubt => {
                vec![Statement::new(LabelV1::Caution, problem), Statement::to_do(describe_fix(estate, flaw))]
            }
            // Backups follow the preferred replica, not the primary, so they are a side effect.
            FlawEffect::Warning if flaw.kind == FlawKind::NoBackupJob => continue,
            FlawEffect::Warning => vec![Statement::new(LabelV1::Warning, problem)],
            FlawEffect::StopsStart if estate.resources[*resource].is_availability_group() => {
                vec![Statement::new(
                    LabelV1::Warning,
                    format!("the new primary would not restart: {problem}"),
                )]
            }
            FlawEffect::StopsStart => continue,
        };
        if !all.contains(&statements) {
            all.push(statements);
        }
    }
    answer.add_first(MAX_LISTED, all);
}

/// Says on which of the `targets` of their roles nothing shows whether the clustered instances would start.
pub(crate) fn unchecked_starts(estate: &Estate, targets: impl Fn(GroupId) -> NodeSet) -> Option<Statement> {
    let mut nodes = NodeSet::EMPTY;
    for instance in estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. })) {
        let judged = instance.flaws.iter().filter(|flaw| flaw.kind.info().effect != FlawEffect::Warning);
        let judged = instance.checked_on.start.union(judged.map(|flaw| flaw.node).collect());
        nodes = nodes.union(targets(instance.group).difference(judged));
    }
    (!nodes.is_empty()).then(|| {
        let clause = format!(
            "SQL Server's account, tempdb folders and certificate on {}",
            format_nodes(estate, nodes)
        );
        Statement::new(LabelV1::NotChecked, clause).with_detail("`collect.ps1 -All` reads them")
    })
}
