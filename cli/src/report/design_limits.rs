//! The failures that a cluster is not built to survive, each with its recovery.

use callboard_diagnosis::checkup::Checkup;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::object::Object;
use callboard_sim::model::verb::{Action, Fault};
use callboard_sim::verdict::HarmedObject;
use callboard_sim::verdict::diagnosis::{Loss, Repaired};
use callboard_sim::verdict::survival::{ComponentKind, Survives};
use callboard_text::phrases::{join_list, quoted_name, to_sentence};
use schemars::JsonSchema;
use serde::Serialize;

use super::statements::{describe_component_failure, describe_failure_outcome, site_noun};
use super::survival::{Case, Component, first_recovery_advice};
use crate::answer::checkup::name_loss;
use crate::json::advice::AdviceKindV1;
use crate::json::parts::{LabelV1, LineV1};

/// Failures of one kind after which a person must act, although the cluster works as it was designed.
#[derive(Serialize, JsonSchema)]
pub(super) struct DesignLimitV1 {
    /// The failures, as a clause that can follow "if".
    condition: String,
    /// Their consequence, as a sentence.
    effect: String,
    /// The first thing that a person does after the worst of them.
    recovery: Option<String>,
    /// The ways to recover from the worst of them, with their steps.
    #[schemars(default)]
    recovery_lines: Vec<LineV1>,
    /// The number that identifies the replay of the worst of them in the report.
    replay: Option<usize>,
}

/// Lists the lasting harm that neither a mistake nor something that is broken explains.
pub(super) fn list(checkup: &Checkup, estate: &Estate, parts: &[Component<'_>]) -> Vec<DesignLimitV1> {
    let mut limits: Vec<&Component<'_>> =
        parts.iter().filter(|part| is_limit(checkup, estate, part)).collect();
    if !checkup.exam.diagnosis.defects.is_empty()
        && let Some(mut repaired) = Repaired::of(estate)
    {
        // Faults that end alike today need not do so after the repair, so each is tried.
        limits.retain(|part| {
            let faults = part.interrupting_faults.iter().map(|(fault, _)| *fault);
            [part.cases[0].fault].into_iter().chain(faults).any(|fault| repaired.is_harmed_by(fault))
        });
    }
    let describe = |parts: &[&Component<'_>]| DesignLimitV1 {
        condition: describe_condition(estate, parts),
        effect: match parts.iter().any(|part| !part.damage.is_empty()) {
            true => to_sentence(&describe_failure_outcome(estate, parts[0].survives, parts)),
            false => "The cluster stops.".to_owned(),
        },
        recovery: recovery(parts[0]),
        recovery_lines: recovery_lines(parts[0]),
        replay: parts[0].worst_replay().map(|replay| replay.number),
    };
    limits.chunk_by(|a, b| a.kind == b.kind).map(describe).collect()
}

fn is_limit(checkup: &Checkup, estate: &Estate, part: &Component<'_>) -> bool {
    let (exam, fault) = (&checkup.exam, part.cases[0].fault);
    // The two models can number their objects differently, so names connect them.
    let lost = match fault.target().0 {
        Object::Node(node) => Some(name_loss(estate, &Action::NodePowerOff(node))),
        _ => matches!(fault, Action::SiteLoss(_) | Action::WitnessLoss).then(|| name_loss(estate, fault)),
    };
    let is_own = |loss: &&Loss| Some(name_loss(&exam.estate, &loss.fault)) == lost;
    let own = exam.diagnosis.losses.iter().find(is_own);
    if own.is_some_and(|loss| loss.mistakes().next().is_some())
        || exam.diagnosis.exposed().any(|loss| is_own(&loss))
    {
        return false;
    }
    if own.is_some_and(|loss| !loss.consequences.is_empty()) {
        // The loss of the whole server stands for that of its parts.
        return part.kind.is_server_or_site();
    }
    let has_mistake = |name: &str| {
        let harms = checkup.mistakes().flat_map(|mistake| &mistake.symptoms).filter(|one| one.shows_harm());
        harms.map(|harm| harm.victim(&exam.estate)).any(|victim| match victim {
            Some(HarmedObject::Role(role)) => exam.estate.groups[role].name == name,
            _ => false,
        })
    };
    let mut harmed = part.damage.iter().filter(|(_, hit)| hit.harm.lasts());
    let is_explained = |role: &GroupId| !is_vital(part) && has_mistake(&estate.groups[*role].name);
    let stops_empty_cluster = part.survives == Survives::No && lost.is_none() && part.damage.is_empty();
    own.is_none_or(|loss| loss.doubt.is_none())
        && !part.is_helper(estate)
        && (stops_empty_cluster || harmed.any(|(role, _)| !is_explained(role)))
}

/// Returns whether a role can't do without the component, whatever else is wrong with that role.
fn is_vital(part: &Component<'_>) -> bool {
    let is_fatal = |case: &Case<'_>| match case.fault {
        Action::NetworkCut(_) => matches!(case.fault.target().0, Object::Network(_)),
        fault => matches!(fault, Action::Fault(Fault::ServiceHang(_))),
    };
    part.survives != Survives::Wrong && (part.kind == ComponentKind::Disk || is_fatal(&part.cases[0]))
}

pub(super) fn describe_condition(estate: &Estate, parts: &[&Component<'_>]) -> String {
    let names: Vec<String> =
        parts.iter().flat_map(|part| &part.names).map(|name| quoted_name(name)).collect();
    match parts[0].kind {
        ComponentKind::Site => format!("{} {} is lost", site_noun(estate), join_list(names, "or")),
        ComponentKind::Disk if names.len() <= 2 => format!("disk {} is lost", join_list(names, "or")),
        _ => describe_component_failure(estate, parts),
    }
}

pub(super) fn recovery_lines(part: &Component<'_>) -> Vec<LineV1> {
    let lines = part.worst_replay().into_iter().flat_map(|replay| replay.kept.answer.parts.lines());
    lines
        .filter(|line| matches!(line.label, LabelV1::Recover | LabelV1::Or | LabelV1::Try))
        .cloned()
        .collect()
}

fn recovery(part: &Component<'_>) -> Option<String> {
    let advice = part.worst_replay()?.kept.answer.advice.iter();
    let ways =
        advice.filter(|advice| advice.kind == AdviceKindV1::Recovery).map(|advice| advice.text.as_str());
    // A site may be gone for good, so the way without it matters as much as the way that brings it back.
    let ways: Vec<&str> = ways.take(if part.kind == ComponentKind::Site { 2 } else { 1 }).collect();
    (!ways.is_empty()).then(|| ways.join(" ")).or_else(|| first_recovery_advice(part))
}
