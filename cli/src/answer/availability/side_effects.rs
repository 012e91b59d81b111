//! What a run costs availability groups besides their outages: what stays behind, readers, backups, the log.

use callboard_sim::impact::{Gap, GroupSideEffect, SideEffect};
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::RunEffects;
use callboard_sim::verdict::availability::LostDatabases;

use super::quoted_group_name;
use crate::answer::impact::MAX_EFFECTS_PER_KIND;
use crate::answer::{Answer, Urgency, Weight};
use crate::json::advice::{AdviceCommandV1, AdviceKindV1, AdviceV1};
use crate::text::phrases::{display_host, join_list, quoted_name, singular_or_plural, to_sentence};
use crate::text::side_effects::{Cure, describe};
use crate::text::tsql;

/// The most objects whose cures an answer lists.
const MAX_CURES: usize = 3;

/// Describes the groups that are Online, but not working, as clauses.
pub(in crate::answer) fn describe_not_working(estate: &Estate, effects: &RunEffects) -> Vec<String> {
    let availability = &effects.availability_group_effects;
    let lost = availability.lost_databases.iter().map(|lost| describe_lost_databases(estate, lost));
    let with_gaps =
        availability.side_effects.iter().filter(|one| matches!(one.effect, SideEffect::NotWorking(_)));
    let gaps = with_gaps.map(|one| {
        describe(
            &one.effect,
            &format!("role {}", quoted_group_name(estate, one.availability_group)),
            &one.primary,
        )
    });
    let mut clauses: Vec<String> = lost.chain(gaps).collect();
    if clauses.len() > MAX_EFFECTS_PER_KIND + 1 {
        let more = clauses.split_off(MAX_EFFECTS_PER_KIND).len();
        clauses.push(format!("{more} more roles are Online, but not working"));
    }
    clauses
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
pub(in crate::answer) fn add_side_effects(answer: &mut Answer, estate: &Estate, effects: &RunEffects) {
    let availability = &effects.availability_group_effects;
    for lost in &availability.lost_databases {
        advise_on_lost_databases(answer, estate, lost);
    }
    let is_said_elsewhere = |one: &&GroupSideEffect| match one.effect {
        SideEffect::NotWorking(_) => true,
        SideEffect::LogHeld(_) => availability
            .suspended_replicas
            .iter()
            .any(|other| other.availability_group == one.availability_group),
        _ => false,
    };
    let lasting = availability.side_effects.iter().filter(|one| !is_said_elsewhere(one));
    for (effect, clause) in describe_together(estate, lasting) {
        answer.say(weight(effect), [to_sentence(&clause)]);
    }
    for (_, clause) in describe_together(estate, availability.passing_side_effects.iter()) {
        answer.note(format!("Meanwhile {clause}."));
    }
    let all = availability.side_effects.iter().chain(&availability.passing_side_effects);
    let mut advice: Vec<AdviceV1> = Vec::new();
    for one in all.flat_map(|one| advice_on(&one.effect)) {
        if !advice.contains(&one) {
            advice.push(one);
        }
    }
    advice.truncate(2 * MAX_CURES);
    answer.offer(Urgency::Step, advice);
}

fn weight(effect: &SideEffect) -> Weight {
    match effect {
        SideEffect::NotWorking(_)
        | SideEffect::JobsDisabled(_)
        | SideEffect::ClientsLeftBehind { .. }
        | SideEffect::Redo(_)
        | SideEffect::ReadersRefused
        | SideEffect::BackupsSkipped => Weight::Effect,
        SideEffect::NoListener(_)
        | SideEffect::ReadersOnPrimary
        | SideEffect::ReadersLoseReplica(_)
        | SideEffect::LogHeld(_)
        | SideEffect::OtherDifferences(_)
        | SideEffect::NotCompared(_) => Weight::Note,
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
        (&first.effect, describe(&first.effect, &join_list(names, "and"), &first.primary))
    };
    alike.into_iter().map(clause).collect()
}

fn advice_on(effect: &SideEffect) -> Vec<AdviceV1> {
    match effect {
        SideEffect::NotWorking(gaps) => {
            gaps.iter().take(MAX_CURES).map(|gap| cure("Beforehand", gap)).collect()
        }
        SideEffect::JobsDisabled(jobs) => {
            jobs.iter().take(MAX_CURES).map(|job| cure("After the failover", job)).collect()
        }
        SideEffect::ClientsLeftBehind { hosts, .. } => {
            let hosts = join_list(hosts.iter().map(|host| display_host(host)), "and");
            vec![AdviceV1::other(format!("Point {hosts} at the listener."))]
        }
        SideEffect::NoListener(_)
        | SideEffect::Redo(_)
        | SideEffect::ReadersRefused
        | SideEffect::ReadersOnPrimary
        | SideEffect::ReadersLoseReplica(_)
        | SideEffect::BackupsSkipped
        | SideEffect::LogHeld(_)
        | SideEffect::OtherDifferences(_)
        | SideEffect::NotCompared(_) => Vec::new(),
    }
}

fn cure(when: &str, gap: &Gap) -> AdviceV1 {
    let Cure { step, caution, command } = Cure::of(gap);
    let text = [format!("{when}, {step}.")].into_iter().chain(caution.map(str::to_owned)).collect::<Vec<_>>();
    let server = command.as_ref().map(|_| gap.replica.clone());
    let commands = vec![AdviceCommandV1 { text: to_sentence(&step), server, command, simulated: false }];
    AdviceV1 { commands, ..AdviceV1::other(text.join(" ")) }
}

fn advise_on_lost_databases(answer: &mut Answer, estate: &Estate, lost: &LostDatabases) {
    let group = &estate.resources[lost.availability_group].name;
    let Some(target) = lost.failover_target else {
        let files = singular_or_plural(lost.names.len(), "the database", "the databases");
        return answer
            .advise(format!("Repair the storage, or restore {files}: no replica is ready to take over."));
    };
    let server = &estate.replicas[target].server_name;
    let text = format!("Fail {} over to {}.", quoted_name(group), display_host(server));
    let command = Some(format!("{};", tsql::failover_statement(group)));
    let commands =
        vec![AdviceCommandV1 { text: text.clone(), server: Some(server.clone()), command, simulated: false }];
    answer.offer(
        Urgency::Recovery,
        [AdviceV1 { commands, ..AdviceV1::untried(AdviceKindV1::Recovery, &text) }],
    );
    if estate.availability_group(lost.availability_group).is_some_and(|group| !group.db_failover) {
        answer
            .suggest_change("Set DB_FAILOVER = ON (`db-failover`), so that an automatic partner takes over.");
    }
}
