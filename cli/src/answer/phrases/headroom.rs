//! Statements on how long a replica may stay down before a log is full.

use std::collections::BTreeSet;

use callboard_diagnosis::headroom::{Outlook, has_log_sizes};
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::headroom::{Headroom, HeldLog};
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::verdict::diagnosis::{Defect, find_defects};
use callboard_sim::world::World;
use callboard_text::headroom::{
    describe, describe_allowance, describe_basis, describe_unmeasured, is_ample, name_absent, while_absent,
};
use callboard_text::phrases::{display_host, join_list, name_few, quoted_name};
use callboard_text::printable;

use super::wording::quoted_group_name;
use crate::answer::{Answer, Prominence, Statement, Subject};
use crate::json::parts::LabelV1;

const MAX_LISTED: usize = 2;
const ANY_PRIMARY: &str = "the primary";

/// `when` begins the clause. Returns `None` if the free space is not known.
pub(crate) fn state(label: LabelV1, when: &str, held: &HeldLog) -> Option<Statement> {
    let headroom = held.headroom.as_ref()?;
    let clause = format!("{when}, {}", describe(headroom, &display_host(&held.primary)));
    Some(with_basis(Statement::new(label, clause), headroom, Some(describe_basis(headroom))))
}

/// Says how long the absent replicas can stay down. Returns `None` if the free space is not known.
pub(crate) fn state_allowance(label: LabelV1, held: &HeldLog) -> Option<Statement> {
    if held.absent.is_empty() {
        return state(label, &while_absent(held), held);
    }

    let headroom = held.headroom.as_ref()?;
    let clause = describe_allowance(&name_absent(held), headroom, &display_host(&held.primary));
    Some(with_basis(Statement::new(label, clause), headroom, Some(describe_basis(headroom))))
}

/// Adds what an estimate rests on. Only `-v` shows that, unless something was not checked. Room for more than a week
/// is a detail as a whole.
fn with_basis(estimate: Statement, headroom: &Headroom, basis: Option<String>) -> Statement {
    if is_ample(headroom) {
        estimate.with_details(basis).weighing(Prominence::Verbose)
    } else if headroom.time().is_some() && headroom.left_out.is_empty() {
        estimate.with_details(basis)
    } else {
        estimate.with_remarks(basis)
    }
}

pub(crate) fn state_unmeasured() -> Statement {
    Statement::new(LabelV1::Note, describe_unmeasured())
}

/// Returns whether an answer should say that the free space of a replica is not known. A typed estate without any
/// sizes does not ask for it.
pub(crate) fn is_unread(estate: &Estate, replica: &Replica) -> bool {
    replica.is_unchecked(ReplicaCheck::Space)
        || replica.health.checked.is_empty() && replica.health.disk_space.is_empty() && has_log_sizes(estate)
}

/// Names the replicas with gaps in their figures, where there are figures at all.
pub(crate) fn add_unread(answer: &mut Answer, estate: &Estate) {
    let unread = estate.replicas.iter().filter(|one| is_unread(estate, one));
    let servers = BTreeSet::from_iter(unread.map(|one| display_host(&one.server_name)));
    if !servers.is_empty() {
        answer.state(
            LabelV1::NotChecked,
            [format!("some log sizes, rates or free space on {}", join_list(servers, "and"))],
        );
    }
}

/// Words a log that was growing already when it was measured.
fn state_growing(estate: &Estate, held: &HeldLog) -> Option<Statement> {
    let headroom = held.headroom.as_ref()?;
    let primary = estate.replicas.iter().find(|one| one.server_name == held.primary);
    let time = printable(primary.and_then(|one| one.read_at.as_deref()).unwrap_or("the time of the export"));

    let estimate = describe(headroom, &display_host(&held.primary));
    let clause = format!("{}, {estimate}, counted from {time}", while_absent(held));
    Some(with_basis(Statement::new(LabelV1::Risk, clause), headroom, Some(describe_basis(headroom))))
}

/// Whether a problem gives the time until this log is full.
fn is_told_by_problem(estate: &Estate, held: &HeldLog, defects: &[Defect]) -> bool {
    defects.iter().any(|defect| {
        matches!(defect, Defect::LogFull(primary, _) | Defect::LogNearlyFull(primary, _)
            if held.groups.contains(&estate.replicas[*primary].availability_group))
    })
}

pub(crate) fn add_to_report(answer: &mut Answer, estate: &Estate, outlook: &Outlook) {
    let Some(first) = outlook.most_urgent() else { return };
    if first.headroom.is_none() {
        return answer.add(state_unmeasured());
    }

    // The short answer gives one time for each group: that of its problem, else that of a log which grows now.
    let defects = find_defects(estate);
    let is_told = |held: &HeldLog| is_told_by_problem(estate, held, &defects);
    let is_growing = |held: &HeldLog| {
        outlook
            .now
            .iter()
            .any(|now| now.headroom.is_some() && held.groups.iter().all(|one| now.groups.contains(one)))
    };
    let growing =
        outlook.now.iter().filter_map(|held| Some(detail_if(is_told(held), state_growing(estate, held)?)));
    add_estimates(answer, growing.collect());
    if outlook.now.iter().all(|held| held.headroom.as_ref().is_some_and(|room| !is_ample(room)))
        && !outlook.now.is_empty()
    {
        answer.demote(&Subject::HeldLog);
    }

    let known = outlook.after_loss.iter().filter_map(|held| {
        let headroom = held.headroom.as_ref()?;
        Some((held, headroom, [describe(headroom, ANY_PRIMARY), describe_basis(headroom)]))
    });
    let known = Vec::from_iter(known);
    let mut bases = BTreeSet::new();
    let notes = known.chunk_by(|one, other| one.2 == other.2).map(|alike| {
        let (first, headroom, [_, basis]) = &alike[0];
        let servers = alike.iter().flat_map(|(held, ..)| &held.absent).map(|server| display_host(server));
        let absent = if alike.len() == 1 || first.absent.is_empty() {
            name_absent(first)
        } else {
            join_list(BTreeSet::from_iter(servers), "or")
        };
        let is_one = alike.iter().all(|(held, ..)| held.primary == first.primary);
        let server = if is_one { display_host(&first.primary) } else { ANY_PRIMARY.to_owned() };
        let is_any = alike.len() > 1 && alike.len() == outlook.after_loss.len();
        let clause = describe_allowance(if is_any { "a replica" } else { &absent }, headroom, &server);
        let note = with_basis(
            Statement::new(LabelV1::Note, clause),
            headroom,
            bases.insert(basis).then(|| basis.clone()),
        );
        detail_if(alike.iter().all(|(held, ..)| is_told(held) || is_growing(held)), note)
    });
    add_estimates(answer, notes.collect());
    add_unread(answer, estate);
}

fn detail_if(is_detail: bool, estimate: Statement) -> Statement {
    if is_detail { estimate.weighing(Prominence::Verbose) } else { estimate }
}

/// Adds the first estimates, and those that only `-v` shows without counting them.
fn add_estimates(answer: &mut Answer, all: Vec<Statement>) {
    let (shown, details): (Vec<_>, Vec<_>) = all.into_iter().partition(Statement::has_line);
    answer.add_first(MAX_LISTED, shown.into_iter().map(|estimate| vec![estimate]).collect());
    answer.add_all(details);
}

/// Adds the logs that are held at the end of a run. After several steps, some of their time may be used up.
pub(crate) fn add_to_run(
    answer: &mut Answer,
    estate: &Estate,
    end: &World,
    all: &[HeldLog],
    has_later_steps: bool,
) {
    let Some(first @ HeldLog { headroom: Some(headroom), .. }) = all.first() else { return };
    let risks = all.iter().filter_map(|held| {
        let risk = if is_only_suspended(estate, end, held) {
            state(LabelV1::Risk, &while_absent(held), held)
        } else {
            state_allowance(LabelV1::Risk, held)
        };
        let is_short = held.headroom.as_ref().is_some_and(|room| !is_ample(room));
        let origin = (has_later_steps && is_short)
            .then(|| "counted from when data movement stopped, not from the last step".to_owned());
        Some(risk?.with_remarks(origin))
    });
    add_estimates(answer, risks.collect());
    add_unread(answer, estate);
    if headroom.time().is_none_or(|time| time <= Headroom::HORIZON) {
        answer.add(advise(estate, end, first, headroom));
    }
}

/// Whether the replicas for which a log is held are up, and the run has suspended them.
fn is_only_suspended(estate: &Estate, world: &World, held: &HeldLog) -> bool {
    let mut views =
        AvailabilityGroupView::all(estate, world).filter(|view| held.groups.contains(&view.group.resource));
    views.any(|view| {
        let suspended = view.secondaries().filter(|replica| {
            world.replica(*replica).is_suspended
                && view.is_replica_up(*replica)
                && estate.stalls(*replica).is_empty()
        });
        let servers =
            BTreeSet::from_iter(suspended.map(|replica| estate.replicas[replica].server_name.clone()));
        held.absent.is_subset(&servers)
    })
}

pub(crate) fn advise(estate: &Estate, end: &World, held: &HeldLog, headroom: &Headroom) -> Statement {
    let absent = name_absent(held);
    let cure = if is_only_suspended(estate, end, held) {
        format!("resume data movement to {absent}")
    } else {
        format!("bring {absent} back")
    };
    Statement::to_do(format!(
        "before the log is full, {cure}, {}, or remove {absent} from {} (its databases must then be reseeded)",
        headroom.limit().describe_fix(quoted_name),
        name_few(held.groups.iter().map(|group| quoted_group_name(estate, *group)).collect(), "and")
    ))
}

/// Adds the time that is left to somebody who asks about a growing log in one of `roles`.
pub(crate) fn add_to_inquiry(answer: &mut Answer, estate: &Estate, roles: &[GroupId]) {
    if !has_log_sizes(estate) {
        return;
    }
    let world = World::new(&Scenario::without_script(estate.clone()));
    let is_meant =
        |held: &HeldLog| held.groups.iter().any(|group| roles.contains(&estate.resources[*group].group));
    let mut all = HeldLog::now(estate, &world);
    if !all.iter().any(is_meant) {
        all = HeldLog::of_all(estate, &world);
    }
    all.retain(is_meant);
    // Somebody who asks about the log wants the time, however long it is.
    let growing = all.iter().filter_map(|held| state_growing(estate, held));
    add_estimates(answer, growing.map(|estimate| estimate.weighing(Prominence::Normal)).collect());
    add_unread(answer, estate);
}
