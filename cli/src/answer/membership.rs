//! What a split, a coin toss or an unknown health check adds to an answer.

use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::version::SqlVersion;
use std::collections::BTreeSet;

use super::impact::{Harm, Simulated};
use super::wording::{nodes, resource, role};
use crate::output::answer::AnswerV1;
use crate::text::phrases::{duration, list};

/// It goes before all other effects: they are only one of two outcomes.
pub(super) fn coin_toss(of: &Simulated<'_>, answer: &mut AnswerV1, harm: &mut Harm) -> Option<String> {
    if !of.aftermath.by_coin_toss {
        return None;
    }
    (answer.by_coin_toss, harm.unknown, harm.at_risk) = (true, true, true);
    answer.unknown.push(
        "which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0"
            .to_owned(),
    );
    answer
        .to_do
        .push("Give the cluster a witness that works, so that quorum does not depend on chance.".to_owned());
    let luck = if of.run.last.working_members().is_empty() { "unlucky" } else { "lucky" };
    Some(format!("a coin toss decides whether the whole cluster stops. What follows is the {luck} case"))
}

pub(super) fn add_overlaps(of: &Simulated<'_>, answer: &mut AnswerV1) {
    let (estate, overlaps) = (of.estate(), &of.run.overlaps);
    let Some(longest) =
        overlaps.iter().map(|one| (one.to.is_none(), one.to.map(|to| to.since(one.from)))).max()
    else {
        return;
    };
    let roles: BTreeSet<String> = overlaps.iter().map(|one| role(estate, one.role)).collect();
    answer.sentences.push(format!(
        "Both sides have {} {}, because the Cluster service on {} does not know of the other owner.",
        list(roles, "and"),
        longest.1.map_or("to the end".to_owned(), |time| format!("for {}", duration(time))),
        nodes(estate, overlaps.iter().map(|one| one.node).collect())
    ));
}

pub(super) fn add_unknown_checks(of: &Simulated<'_>, answer: &mut AnswerV1) {
    let estate = of.estate();
    if of.run.assumptions.contains(&Assumption::LostWitnessShare)
        && estate.assumptions.is(Assumption::LostWitnessShare, "fails")
        && estate.cluster.witness.is_some_and(|witness| !estate.resources[witness.resource].separate_monitor)
    {
        answer.unknown.push("whether the lost share hangs its health check, which restarts other roles on that node; try `dll-hang` on the witness".to_owned());
    }
    let Some(release) = estate.sql_server.filter(|release| *release < SqlVersion::Sql2012) else { return };
    for (hung, _) in estate
        .resources
        .pairs()
        .filter(|(one, info)| info.sql_health().is_some() && of.run.last.is_hung(estate, *one))
    {
        answer.unknown.push(format!("whether the cluster detects that {} hangs; callboard does not know the health check of SQL Server {release}", resource(estate, hung)));
    }
}
