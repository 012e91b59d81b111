//! What a run costs availability groups besides their outages: what stays behind, readers, backups, the log.

use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::headroom::HeldLog;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::impact::shared_objects::other_users;
use callboard_sim::impact::{Gap, GroupSideEffect, SideEffect};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;
use callboard_sim::verdict::RunEffects;
use callboard_sim::verdict::availability::LostDatabases;
use callboard_text::headroom::NOT_CHECKED;
use callboard_text::phrases::{display_host, join_list, quoted_name, singular_or_plural};
use callboard_text::side_effects::{
    Cure, describe, describe_copy_side_effect, describe_effect_and_gaps, unused_differences,
};
use callboard_text::tsql;

use crate::answer::phrases::recovery::fixes::advise_unfit_partner;
use crate::answer::phrases::wording::quoted_group_name;
use crate::answer::phrases::{headroom, replicas};
use crate::answer::{Answer, Halves, Priority, Prominence, Statement, Subject};
use crate::json::advice::{AdviceCommandV1, AdviceKindV1, AdviceV1};
use crate::json::parts::{CommandV1, LabelV1};

/// The most objects whose cures an answer lists.
const MAX_CURES: usize = 3;

/// Describes the groups that are Online, but not working, as clauses.
pub(crate) fn describe_not_working(estate: &Estate, effects: &RunEffects) -> Vec<String> {
    list_not_working(estate, effects).into_iter().map(|(clause, _)| clause).collect()
}

pub(super) fn state_not_working(estate: &Estate, effects: &RunEffects) -> Vec<Vec<Statement>> {
    let all = list_not_working(estate, effects).into_iter();
    all.map(|(clause, halves)| vec![Statement::new(LabelV1::Problem, clause).with_halves(halves)]).collect()
}

fn list_not_working(estate: &Estate, effects: &RunEffects) -> Vec<(String, Option<Halves>)> {
    let availability = &effects.availability_group_effects;
    let mut all = Vec::from_iter(
        availability.lost_databases.iter().map(|lost| (describe_lost_databases(estate, lost), None)),
    );
    for one in &availability.side_effects {
        let SideEffect::NotWorking(gaps) = &one.effect else { continue };
        let role = format!("role {}", quoted_group_name(estate, one.availability_group));
        let [effect, reason] = describe_effect_and_gaps(&role, &display_host(&one.primary), gaps);
        let causes = gaps.iter().map(CauseId::from_gap).collect();
        all.push((
            format!("{effect}: {reason}"),
            Some(Halves { effect, reason, subject: Subject::Gaps(one.primary.clone()), causes }),
        ));
    }
    all
}

fn describe_lost_databases(estate: &Estate, lost: &LostDatabases) -> String {
    let has_option =
        estate.availability_group(lost.availability_group).is_some_and(|group| group.db_failover);
    format!(
        "role {} stays Online on {}, but {} can't be used: {}",
        quoted_group_name(estate, lost.availability_group),
        display_host(&estate.replicas[lost.primary].server_name),
        join_list(lost.names.iter().map(|name| quoted_name(name)), "and"),
        if has_option { "DB_FAILOVER finds no synchronized automatic partner" } else { "DB_FAILOVER is off" }
    )
}

/// Adds the side effects that change no verdict, and the advice on all.
pub(crate) fn add_side_effects(answer: &mut Answer, estate: &Estate, effects: &RunEffects, held: &[HeldLog]) {
    let availability = &effects.availability_group_effects;
    for lost in &availability.lost_databases {
        advise_on_lost_databases(answer, estate, lost);
    }
    let is_said_elsewhere = |one: &&GroupSideEffect| match one.effect {
        SideEffect::NotWorking(_) => true,
        SideEffect::Redo(time) => {
            effects.objections.iter().any(|met| met.objection == Objection::LongRedo(time))
        }
        SideEffect::LogHeld(_) => {
            availability
                .suspended_replicas
                .iter()
                .any(|other| other.availability_group == one.availability_group)
                || held
                    .iter()
                    .any(|log| log.headroom.is_some() && log.groups.contains(&one.availability_group))
        }
        _ => false,
    };
    let lasting = availability.side_effects.iter().filter(|one| !is_said_elsewhere(one));
    let is_left_behind = |group: ResourceId| {
        let mut all = availability.side_effects.iter().filter(|one| one.availability_group == group);
        all.any(|one| matches!(one.effect, SideEffect::ClientsLeftBehind { .. }))
    };
    // The line about the clients that are left behind has the advice to add a listener.
    let (details, lines): (Vec<_>, Vec<_>) = lasting.partition(|one| {
        matches!(one.effect, SideEffect::NoListener(_)) && is_left_behind(one.availability_group)
    });
    for (effect, clause) in describe_together(estate, details.into_iter()) {
        answer.add(to_statement(estate, effect, clause).weighing(Prominence::Verbose));
    }
    for (effect, clause) in describe_together(estate, lines.into_iter()) {
        answer.add(to_statement(estate, effect, clause));
    }
    for (effect, clause) in describe_together(estate, availability.passing_side_effects.iter()) {
        answer.add(to_statement(estate, effect, format!("meanwhile, {clause}")));
    }
    let all = availability.side_effects.iter().chain(&availability.passing_side_effects);
    answer.add_all(all.flat_map(|one| advice_on(estate, one)).take(2 * MAX_CURES));
}

fn to_statement(estate: &Estate, effect: &SideEffect, clause: String) -> Statement {
    match effect {
        SideEffect::NotWorking(_)
        | SideEffect::JobsDisabled(_)
        | SideEffect::ClientsLeftBehind { .. }
        | SideEffect::Redo(_)
        | SideEffect::ReadersRefused
        | SideEffect::BackupsEnd { .. }
        | SideEffect::ReplicationWaits { .. }
        | SideEffect::BackupsSkipped => Statement::new(LabelV1::Effect, clause),
        SideEffect::LogHeld(_) if estate.replicas.iter().any(|one| headroom::is_unread(estate, one)) => {
            Statement::new(LabelV1::Note, format!("{clause}; {NOT_CHECKED}"))
        }
        SideEffect::NoListener(_)
        | SideEffect::ReadersOnPrimary
        | SideEffect::ReadersLoseReplica(_)
        | SideEffect::LogHeld(_)
        | SideEffect::OtherDifferences(_) => Statement::new(LabelV1::Note, clause),
        SideEffect::NotCompared(kinds) => replicas::not_compared(estate, kinds),
    }
}

/// Returns one clause for all groups that have the same effect, as those on the same instances do.
fn describe_together<'a>(
    estate: &Estate,
    effects: impl Iterator<Item = &'a GroupSideEffect>,
) -> Vec<(&'a SideEffect, String)> {
    let mut alike: Vec<(&GroupSideEffect, Vec<String>)> = Vec::new();
    for one in effects {
        let name = quoted_group_name(estate, one.availability_group);
        let names_primary = !matches!(one.effect, SideEffect::NotCompared(_));
        let is_same = |first: &GroupSideEffect| {
            first.effect == one.effect && (first.primary == one.primary || !names_primary)
        };
        match alike.iter_mut().find(|(first, _)| is_same(first)) {
            Some((_, names)) => names.push(name),
            None => alike.push((one, vec![name])),
        }
    }
    let clause = |(first, names): (&'a GroupSideEffect, Vec<String>)| {
        (
            &first.effect,
            describe(
                &first.effect,
                &join_list(names, "and"),
                &first.primary,
                &unused_differences(estate, first),
            ),
        )
    };
    alike.into_iter().map(clause).collect()
}

fn advice_on(estate: &Estate, one: &GroupSideEffect) -> Vec<Statement> {
    match &one.effect {
        SideEffect::NotWorking(gaps) => {
            let when = |gap: &Gap| {
                if gap.cdc_job().is_some() { "after the failover" } else { "before the failover" }
            };
            gaps.iter().take(MAX_CURES).map(|gap| cure(estate, when(gap), gap)).collect()
        }
        SideEffect::JobsDisabled(jobs) => {
            jobs.iter().take(MAX_CURES).map(|job| cure(estate, "after the failover", job)).collect()
        }
        SideEffect::ClientsLeftBehind { hosts, .. } => {
            let hosts = join_list(hosts.iter().map(|host| display_host(host)), "and");
            let lacks_listener =
                estate.availability_group(one.availability_group).is_some_and(|group| group.lacks_listener);
            vec![Statement::to_do(if lacks_listener {
                format!(
                    "give {} a listener, and point {hosts} at it",
                    quoted_group_name(estate, one.availability_group)
                )
            } else {
                format!("point {hosts} at the listener")
            })]
        }
        SideEffect::NoListener(_)
        | SideEffect::Redo(_)
        | SideEffect::ReadersRefused
        | SideEffect::ReadersOnPrimary
        | SideEffect::ReadersLoseReplica(_)
        | SideEffect::BackupsEnd { .. }
        | SideEffect::ReplicationWaits { .. }
        | SideEffect::BackupsSkipped
        | SideEffect::LogHeld(_)
        | SideEffect::OtherDifferences(_)
        | SideEffect::NotCompared(_) => Vec::new(),
    }
}

fn cure(estate: &Estate, when: &str, gap: &Gap) -> Statement {
    let Cure { step, command, .. } = Cure::of(gap);
    let others =
        Vec::from_iter(other_users(estate, gap).iter().map(|one| quoted_group_name(estate, one.group)));
    if !others.is_empty() {
        let others = join_list(others, "and");
        return Statement::to_do(format!("{when}, decide whether to {step}; that can break {others} there"))
            .about(Subject::of_gap(gap));
    }
    let side_effect = describe_copy_side_effect(gap).map_or_default(|clause| format!("; {clause}"));
    let commands = vec![AdviceCommandV1::untried(&step, &gap.replica, command.clone())];
    Statement::to_do(format!("{when}, {step}{side_effect}"))
        .about(Subject::of_gap(gap))
        .with_commands(command.map(CommandV1::on_server))
        .with_advice(AdviceV1 { commands, ..AdviceV1::default() })
}

fn advise_on_lost_databases(answer: &mut Answer, estate: &Estate, lost: &LostDatabases) {
    let group = &estate.resources[lost.availability_group].name;
    let Some(target) = lost.failover_target else {
        if let Some((partner, why)) = &lost.unfit_partner {
            return answer.add(
                advise_unfit_partner(estate, *partner, why, LabelV1::Recover)
                    .claiming_next(Priority::Recover),
            );
        }
        let files = singular_or_plural(lost.names.len(), "the database", "the databases");
        let repair = format!("repair the storage, or restore {files}: no replica is ready to take over");
        return answer.add(Statement::to_do(repair));
    };
    let server = &estate.replicas[target].server_name;
    let clause = format!("on {}, fail over {}", display_host(server), quoted_name(group));
    let command = format!("{};", tsql::failover_statement(group));
    let commands = vec![AdviceCommandV1::untried(&clause, server, Some(command.clone()))];
    answer.add(
        Statement::new(LabelV1::Recover, clause)
            .not_simulated()
            .claiming_next(Priority::Recover)
            .with_commands([CommandV1::on_server(command)])
            .with_advice(AdviceV1 { kind: AdviceKindV1::Recovery, commands, ..AdviceV1::default() }),
    );
    if estate.availability_group(lost.availability_group).is_some_and(|group| !group.db_failover) {
        let fix = "set DB_FAILOVER = ON, so that a lost database triggers an automatic failover";
        answer.add(Statement::new(LabelV1::Try, fix).not_simulated());
    }
}
