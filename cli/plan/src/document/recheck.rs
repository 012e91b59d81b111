//! Words what a fresh export means for an approved plan.

use callboard_sim::model::flaw::TakeoverCondition;
use callboard_text::like_groups::Groups;
use callboard_text::line::{GROUP, Line};

use super::{Objectives, Wording, join_with_and, reasons};
use crate::model::PlanReason;
use crate::planner::Plan;
use crate::planner::gate::reasons::DecidingFact;
use crate::planner::recheck::{Recheck, UncheckedCause, UncheckedTarget};

/// The results of a [`Recheck`] in words.
#[derive(Default)]
pub struct RecheckTexts {
    pub blockers: Vec<PlanReason>,
    /// The warnings, and the doubts if the plan is stopped.
    pub warnings: Vec<PlanReason>,
    /// Phrases that follow "not checked".
    pub unchecked: Vec<String>,
    /// Like `unchecked`, for the facts that a complete export would have.
    pub unread: Vec<String>,
}

impl RecheckTexts {
    pub fn of(recheck: &Recheck, plan: &Plan, wording: Wording) -> RecheckTexts {
        let objectives = Objectives::of(plan, wording);
        let warnings = reasons::describe_warnings(&recheck.news, &objectives);
        let warnings = (recheck.news.deciding_facts.iter().map(describe_deciding_fact))
            .chain(warnings.into_iter().map(|warning| warning.reason));
        let checks = reasons::describe_gate(&recheck.news, None, &objectives, wording);
        let groups = Groups::of(plan.initial_cluster.estate());
        let describe_all = |is_unread: bool| {
            groups.fold(
                recheck.unchecked.iter().filter(|one| one.is_unread() == is_unread).map(describe_unchecked),
            )
        };
        RecheckTexts {
            blockers: PlanReason::fold(checks.reasons(), &groups),
            warnings: PlanReason::fold(&Vec::from_iter(warnings), &groups),
            unchecked: describe_all(false),
            unread: describe_all(true),
        }
    }
}

fn describe_deciding_fact(DecidingFact { object, key }: &DecidingFact) -> PlanReason {
    let text = Line::sentence(
        object,
        format!("The export lacks `{key}` of {GROUP}, which decides whether a move succeeds."),
    );
    reasons::plan_wide_safety_problem("missing-fact", &[object], text)
}

fn describe_unchecked(target: &UncheckedTarget) -> Line {
    let predicates = target.conditions.iter().map(|condition| match condition {
        TakeoverCondition::MayRun => "is allowed to run",
        TakeoverCondition::Starts => "starts",
        TakeoverCondition::HasData => "has its data",
        TakeoverCondition::Works => "works",
        TakeoverCondition::ClientsConnect => "is reachable",
        TakeoverCondition::StaysProtected => "stays protected",
    });
    let facts = match target.cause {
        UncheckedCause::NoReplicas => "its replicas",
        UncheckedCause::Unread | UncheckedCause::YetToCome => "facts that the plan had",
    };
    Line::sentence(
        &target.role,
        format!(
            "whether {GROUP} still {} on {}: the export lacks {facts}",
            join_with_and(predicates),
            target.node
        ),
    )
}
