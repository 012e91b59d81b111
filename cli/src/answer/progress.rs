//! Words what a fresh export means for an approved plan: how far it has come, and which faults nobody has approved.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::causes::State;
use callboard_plan::model::PlanDocument;
use callboard_plan::planner::recheck::Recheck;
use callboard_plan::planner::recheck::faults::UnapprovedFaults;
use callboard_plan::planner::unseen_work::UnseenWork;
use callboard_sim::impact::cause::CauseId;
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::{display_host, join_list, quoted_name, singular_or_plural};

use super::checkup::describe_selection;
use super::{Priority, Statement};
use crate::json::parts::LabelV1;

const NEW: &str = "new since the plan: ";

pub(crate) fn describe_position(plan: &PlanDocument, done: usize, unseen: &UnseenWork) -> String {
    let Some(next) = plan.steps.get(done) else {
        return if unseen.steps.is_empty() {
            "the export matches the end of the plan: nothing is left to do".to_owned()
        } else {
            format!(
                "the export matches the end of the plan, but does not show whether {}",
                describe_work(unseen)
            )
        };
    };
    let premise =
        if unseen.moved_roles.is_empty() { String::new() } else { format!("if {}, ", describe_work(unseen)) };
    format!(
        "the export matches the plan; {premise}next is step {} of {}: {}",
        next.id,
        plan.steps.len(),
        next.title
    )
}

fn describe_work(UnseenWork { steps, updated_nodes, .. }: &UnseenWork) -> String {
    if updated_nodes.len() == steps.len() {
        format!(
            "the updates are installed on {}",
            join_list(updated_nodes.iter().map(|node| display_host(node)), "and")
        )
    } else {
        format!("{} {} done", name_steps(steps), singular_or_plural(steps.len(), "is", "are"))
    }
}

fn name_steps(steps: &[usize]) -> String {
    format!(
        "{} {}",
        singular_or_plural(steps.len(), "step", "steps"),
        join_list(steps.iter().map(usize::to_string), "and")
    )
}

pub(crate) fn state_unseen_work(plan: &PlanDocument, done: usize, unseen: &UnseenWork) -> Vec<Statement> {
    let UnseenWork { steps, moved_roles, .. } = unseen;
    let mut all = Vec::from_iter(steps.iter().map(|number| {
        Statement::new(
            LabelV1::NotChecked,
            format!("step {number}, which the export cannot show: {}", plan.steps[number - 1].title),
        )
    }));
    let check = format!("check on the servers that {}", describe_work(unseen));
    if !moved_roles.is_empty() {
        let roles = join_list(moved_roles.iter().map(|role| quoted_name(role)), "and");
        all.push(Statement::new(
            LabelV1::Caution,
            format!("the export would look the same after a mere failover of {roles}"),
        ));
        all.push(Statement::next(
            Priority::Proceed,
            format!("{check}; if there was only a failover, fail back, or make a new plan from this export"),
        ));
    } else if !steps.is_empty() && done == plan.steps.len() {
        all.push(Statement::next(Priority::Proceed, check));
    }
    all
}

/// Names each unapproved fault that the rehearsal has not met. Those of a new partner are reasons to refuse.
pub(crate) fn state_unmet_faults(plan: &PlanDocument, recheck: &Recheck) -> Vec<Statement> {
    let Recheck { faults, faulty_partners, .. } = recheck;
    let blocking = BTreeSet::from_iter(faulty_partners.iter().flat_map(|one| one.causes.iter().cloned()));
    let mut told = recheck.causes_met();
    let clauses =
        describe_selection(&faults.today, &faults.select(|one| blocking.contains(&one.id)), told.clone())
            .concat();
    let partners = faulty_partners.iter().map(|one| {
        Line::clause(
            &one.role,
            format!(
                "the plan makes {} an automatic failover partner for {GROUP}, but it has a new problem",
                display_host(&one.node)
            ),
        )
    });
    let problems =
        plan.groups.fold(partners).into_iter().chain(clauses.iter().map(|clause| format!("{NEW}{clause}")));
    told.extend(blocking);
    problems
        .map(|clause| Statement::new(LabelV1::Problem, clause))
        .chain(state_faults(faults, &told, LabelV1::Warning))
        .collect()
}

/// States the new faults, and notes those that may be as old as the plan. `label` is for what `report` calls a problem.
pub(crate) fn state_faults(
    faults: &UnapprovedFaults,
    told: &BTreeSet<CauseId>,
    label: LabelV1,
) -> Vec<Statement> {
    let kinds = [
        (State::New, [label, LabelV1::Warning], NEW),
        (State::NotRead, [LabelV1::Note; 2], "not checked when the plan was made: "),
    ];
    let mut all = Vec::new();
    for (state, labels, lead) in kinds {
        let lists = describe_selection(&faults.today, &faults.select(|one| one.state == state), told.clone());
        for (label, clauses) in labels.into_iter().zip(lists) {
            all.extend(clauses.iter().map(|clause| Statement::new(label, format!("{lead}{clause}"))));
        }
    }
    all
}
