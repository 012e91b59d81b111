//! Sentences about a split cluster, and about health checks that callboard does not simulate.

use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::version::SqlVersion;
use std::collections::BTreeSet;

use super::impact::AssessedRun;
use super::wording::{nodes, resource, role};
use crate::json::answer::AnswerV1;
use crate::text::phrases::{duration, list};

pub(super) fn add_overlaps(of: &AssessedRun<'_>, answer: &mut AnswerV1) {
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

pub(super) fn add_unknown_checks(of: &AssessedRun<'_>, answer: &mut AnswerV1) {
    let estate = of.estate();
    if of.run.assumptions.contains(&Assumption::LostWitnessShare)
        && estate.assumptions.is(Assumption::LostWitnessShare, "fails")
        && estate.cluster.witness.is_some_and(|witness| !estate.resources[witness.resource].separate_monitor)
    {
        answer.unknown.push(
            "whether the lost share hangs its health check, which restarts other roles on that node; \
                 try `dll-hang` on the witness"
                .to_owned(),
        );
    }
    let Some(release) = estate.sql_server.filter(|release| *release < SqlVersion::Sql2012) else { return };
    for (hung, _) in estate
        .resources
        .pairs()
        .filter(|(one, info)| info.sql_health().is_some() && of.run.last.is_hung(estate, *one))
    {
        answer.unknown.push(format!(
            "whether the cluster detects that {} hangs; callboard does not know the health check of SQL \
             Server {release}",
            resource(estate, hung)
        ));
    }
}
