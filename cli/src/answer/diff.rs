//! The answer of `diff`: which results improve and which get worse.

use callboard_sim::impact::cause::CauseKind;
use callboard_sim::impact::readiness::{Gravity, Objection};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::TakeoverCondition;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::model::time::Millis;
use callboard_validator::words::names::same_name;

use super::phrases::wording::{format_access_verdict, format_nodes, simulation_disclaimer, spell_out_states};
use super::phrases::{data_loss, validation};
use super::simulation::uncertainty;
use super::{Answer, Headline, Statement, broken_chains, checkup};
use crate::analysis::checkup::causes::{Cause, Part};
use crate::analysis::checkup::of_replica;
use crate::analysis::difference::causes::{CauseChanges, ExclusiveCauses};
use crate::analysis::difference::comparison::UnmatchedItemKind;
use crate::analysis::difference::estates::NO_FAULT;
use crate::analysis::difference::knowledge::{Exclusive, ReplicaFact, ReplicaGaps};
use crate::analysis::difference::summary::{ChangeDirection, ChangeRow, ComparedValue, ComparisonSummary};
use crate::analysis::difference::takeover::ExclusiveObjection;
use crate::analysis::findings::FindingChanges;
use crate::answer::Priority;
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::diff::{DiffV1, SettingDifferenceV1};
use crate::json::parts::{LabelV1, ToneV1};
use crate::text::like_groups::{Groups, MIN_FOLDED_GROUPS};
use crate::text::line::{GROUP, Line};
use crate::text::phrases::quote_argument;
use crate::text::phrases::{
    display_duration, display_host, join_list, quoted_name, singular_or_plural, truncate_chars,
};
use crate::text::side_effects::describe_gaps;
use crate::text::takeover::describe_objection;
use crate::text::{count_with_noun, printable};

const MAX_TABLE_ROWS: usize = 10;
const MAX_LISTED_CHANGED_SETTINGS: usize = 5;
const MAX_LISTED: usize = 3;
const SERVER_OBJECT: &str = "server-object ";
const REDO_TOLERANCE: Millis = Millis::seconds(10);

/// Builds the answer for two clusters or two sets of runs. `estates` has both with their paths, or none for runs.
pub(crate) fn diff_answer(
    diff: &DiffV1,
    summary: &ComparisonSummary,
    changes: &FindingChanges,
    [before, after]: &[Exclusive; 2],
    causes: Option<&CauseChanges>,
    estates: &[(String, Box<Estate>)],
) -> AnswerV1 {
    let DiffV1 { a, b, .. } = diff;
    let groups = &estates.last().map(|(_, estate)| Groups::of(estate)).unwrap_or_default();
    let mut answer = open_answer(diff, groups);
    let gravest = after.objections.first().map_or(Gravity::Irrelevant, |one| one.gravity);
    let is_worse = summary.worse_case_count > 0
        || causes.is_some_and(|causes| !causes.new.ids.is_empty())
        || !after.gaps.is_empty()
        || gravest == Gravity::Harm
        || !changes.new_errors.is_empty()
        || changes.first_new_finding.is_some()
        || !changes.lost_coordinators.is_empty()
        || diff.chains.iter().any(|chain| chain.is_worse);
    let is_corrected = changes.first_corrected_finding.is_some()
        || causes.is_some_and(|causes| !causes.fixed.ids.is_empty())
        || before
            .objections
            .iter()
            .any(|one| one.is_fault() && (one.gravity == Gravity::Harm || one.gravity > gravest));
    let looks_better = summary.better_case_count > 0 || is_corrected || !before.gaps.is_empty();
    // A finding also ends when the collector could not read the part that showed it.
    let knows_less = before.knows_more() || is_corrected && !after.import_warnings.is_empty();
    let findings = validation::describe_finding_changes(changes, a, b);
    let mut results = [
        describe_objections(estates.last(), after, prevents_takeover),
        only_in(b, &after.gaps, groups),
        describe_objections(estates.last(), after, |one| {
            one.gravity == Gravity::Harm && !prevents_takeover(one)
        }),
        findings,
        only_in(a, &before.gaps, groups),
        describe_objections(estates.first(), before, |one| one.gravity == Gravity::Harm),
    ]
    .concat();
    let new_remarks = describe_objections(estates.last(), after, |one| {
        let is_told = estates
            .last()
            .zip(causes)
            .is_some_and(|((_, estate), causes)| is_wrong_mode(estate, one, &causes.new));
        one.gravity < Gravity::Harm && !is_told
    });
    let old_remarks =
        describe_objections(estates.first(), before, |one| one.gravity < Gravity::Harm && one.is_fault());
    let remarks = [new_remarks.clone(), old_remarks, describe_redo(estates)].concat();
    let mut other_causes = causes
        .map(|causes| {
            [
                describe_causes(b, &causes.new, after, changes),
                describe_causes(a, &causes.fixed, before, changes),
            ]
            .concat()
        })
        .unwrap_or_default();
    // Line 1 gives the reason for its verdict.
    if summary.better_case_count + summary.worse_case_count == 0 {
        results.append(&mut other_causes);
    }
    if results.is_empty() && remarks.is_empty() && other_causes.is_empty() || !diff.differences.is_empty() {
        results.push(describe_cases(diff, summary));
    }
    results.extend(other_causes);
    results.extend(remarks);
    results.extend(describe_failovers(summary));
    let unknown = Headline::new(ToneV1::Unknown, "UNKNOWN");
    answer.head(if !is_worse && !after.unchecked_gaps.is_empty() {
        unknown.continued(format!("whether {b} is worse: it has a problem that was not checked in {a}"))
    } else if !is_worse && (looks_better && knows_less || !before.unchecked_gaps.is_empty()) {
        unknown.continued(format!("whether {b} is better: it lacks facts that {a} has"))
    } else if !is_worse && gravest == Gravity::Doubt {
        unknown.continued(format!("whether {b} is worse: a takeover is in doubt"))
    } else {
        headline(diff, is_worse, looks_better && !knows_less).saying(results.remove(0))
    });
    if answer.tone() == ToneV1::Unknown {
        results = [new_remarks, only_in(a, &before.gaps, groups)].concat();
    }
    answer.state_first(MAX_LISTED_CHANGED_SETTINGS, LabelV1::Result, results);
    for (file, other, own) in [(a, b, before), (b, a, after)] {
        let clauses = own.unchecked_gaps.iter().map(|gaps| {
            describe_replica_gaps(gaps)
                .between(&format!("in {file}, "), &format!("; that was not checked in {other}"))
        });
        answer.state_first(MAX_LISTED, LabelV1::Problem, groups.fold(clauses));
    }
    let lost = before.facts.iter().map(|(server, facts)| {
        format!(
            "in {b}, on {}: {}",
            display_host(server),
            join_list(facts.iter().copied().map(name_fact), "and")
        )
    });
    answer.state_first(MAX_LISTED, LabelV1::NotChecked, lost);
    let warnings =
        after.import_warnings.iter().map(|text| format!("new import warning in {b}: {}", printable(text)));
    answer.state_first(MAX_LISTED, LabelV1::Caution, warnings);
    for (path, estate) in estates.iter().filter(|(_, estate)| !estate.unknown.is_empty()) {
        uncertainty::add_comparison_caveat(&mut answer, path, estate);
    }
    add_limits(&mut answer, diff, summary, changes);
    add_tables(&mut answer, &summary.rows, groups);
    let has_redo = estates
        .iter()
        .flat_map(|(_, estate)| estate.replicas.iter())
        .any(|one| one.redo_time > Some(Millis::ZERO));
    if has_redo
        && summary.rows.iter().any(|row| matches!(row.compared_values[0], ComparedValue::OutageTime(_)))
    {
        answer
            .add(Statement::new(LabelV1::Note, "the times in the table leave out the redo after a failover"));
    }
    if gravest == Gravity::Harm
        || summary.has_uncovered_effects
        || summary.worse_case_count == 0 && causes.is_some_and(|causes| !causes.new.ids.is_empty())
    {
        answer.suggest(
            Priority::Advice,
            "see the problems and their fixes",
            format!("report {}", quote_argument(b)),
        );
    }
    if summary.worse_case_count > 0 {
        answer.add(Statement::to_do("check the rows marked worse before you make this change"));
    } else if answer.tone() == ToneV1::Unknown && knows_less {
        answer.add(Statement::to_do(format!("collect the missing facts for {b}, and compare again")));
    }
    answer.finish()
}

/// A role that stays offline outweighs anything that it would lack once it runs.
fn prevents_takeover(one: &ExclusiveObjection) -> bool {
    one.gravity == Gravity::Harm && one.objection.meaning().condition <= TakeoverCondition::HasData
}

/// Returns whether an objection is a mode of a replica that is also among the causes, and is named as one.
fn is_wrong_mode(estate: &Estate, one: &ExclusiveObjection, causes: &ExclusiveCauses) -> bool {
    let modes = [
        (Objection::ManualFailover, CauseKind::ManualFailover),
        (Objection::Asynchronous, CauseKind::Asynchronous),
    ];
    let kind = modes.into_iter().find(|(objection, _)| *objection == one.objection).map(|(_, kind)| kind);
    let replica = estate
        .availability_group_in_role(one.role)
        .and_then(|group| estate.replica_able_to_run_on(group, one.node));
    kind.zip(replica).is_some_and(|(kind, replica)| causes.ids.contains(&of_replica(estate, kind, replica)))
}

fn describe_replica_gaps(ReplicaGaps { group, gaps }: &ReplicaGaps) -> Line {
    Line::clause(
        group,
        format!("{GROUP} would not work on {}: {}", display_host(&gaps[0].replica), describe_gaps(gaps)),
    )
}

fn only_in(file: &str, gaps: &[ReplicaGaps], groups: &Groups) -> Vec<String> {
    groups.fold(gaps.iter().map(|gaps| describe_replica_gaps(gaps).between(&format!("only in {file}, "), "")))
}

fn describe_objections(
    input: Option<&(String, Box<Estate>)>,
    own: &Exclusive,
    selects: impl Fn(&ExclusiveObjection) -> bool,
) -> Vec<String> {
    let Some((file, estate)) = input else { return Vec::new() };
    let mut alike: Vec<(GroupId, String, NodeSet)> = Vec::new();
    let mut unavailable = NodeSet::EMPTY;
    let mut clauses = Vec::new();
    for one in own.objections.iter().filter(|one| selects(one)) {
        let why = describe_objection(estate, &one.objection);
        let node = NodeSet::of(one.node);
        if matches!(one.objection, Objection::NodeDown | Objection::NodePaused) {
            if !unavailable.contains(one.node) {
                clauses.push(format!(
                    "only in {file}, no role can move to {}: {why}",
                    format_nodes(estate, node)
                ));
            }
            unavailable = unavailable.union(node);
        } else if let Some((.., nodes)) =
            alike.iter_mut().find(|(role, known, _)| *role == one.role && *known == why)
        {
            *nodes = nodes.union(node);
        } else {
            alike.push((one.role, why, node));
        }
    }
    clauses.extend(Groups::of(estate).fold(alike.into_iter().map(|(role, why, nodes)| {
        let nodes = format_nodes(estate, nodes);
        Line::clause(
            &estate.groups[role].name,
            format!("{GROUP} on {nodes} has an obstacle only in {file}: {why}"),
        )
    })));
    clauses
}

/// Describes the causes that only one file has, unless an obstacle or a finding has named them.
fn describe_causes(
    file: &str,
    causes: &ExclusiveCauses,
    own: &Exclusive,
    changes: &FindingChanges,
) -> Vec<String> {
    let exam = &causes.checkup.exam;
    let mut untold = causes.ids.clone();
    let objections =
        own.objections.iter().flat_map(|one| one.objection.causes(&exam.estate, one.role, one.node));
    let findings = changes
        .new_errors
        .first()
        .into_iter()
        .chain(&changes.first_new_finding)
        .chain(&changes.first_corrected_finding);
    for id in objections.chain(findings.flat_map(|one| one.causes().into_owned())) {
        untold.remove(&id);
    }
    let all = causes.checkup.causes().all;
    let describe = |cause: &Cause<'_>, text: String| {
        if matches!(cause.part, Part::Gap(_)) {
            format!("in {file}, {text}, which is now the primary")
        } else {
            format!("only in {file}, {text}")
        }
    };
    let mut clauses = checkup::fold_causes(
        exam,
        &Vec::from_iter(all.iter().filter(|cause| untold.contains(&cause.id))),
        describe,
    );
    clauses.dedup();
    clauses
}

fn describe_failovers(summary: &ComparisonSummary) -> Option<String> {
    let moves = summary
        .failovers
        .iter()
        .map(|(role, node)| format!("{} to {}", quoted_name(role), display_host(node)));
    (!summary.failovers.is_empty()).then(|| format!("moved to an equal partner: {}", join_list(moves, "and")))
}

/// Describes the redo times that differ by more than two measurements do. Above its limit, a redo is an objection.
fn describe_redo(estates: &[(String, Box<Estate>)]) -> Vec<String> {
    let [(_, before), (file, after)] = estates else { return Vec::new() };
    let mut clauses = Vec::new();
    for replica in after.replicas.iter() {
        let group = &after.resources[replica.availability_group].name;
        let twin = before.replicas.iter().find(|one| {
            same_name(&one.server_name, &replica.server_name)
                && same_name(&before.resources[one.availability_group].name, group)
        });
        if let Some((old, new)) = twin.and_then(|twin| twin.redo_time).zip(replica.redo_time)
            && old.0.abs_diff(new.0) > REDO_TOLERANCE.0
        {
            let [old, new] = [old, new].map(display_duration);
            let target = display_host(&replica.server_name);
            clauses.push(Line::clause(
                group,
                format!("in {file}, a failover of {GROUP} to {target} needs {new} of redo instead of {old}"),
            ));
        }
    }
    Groups::of(after).fold(clauses)
}

fn name_fact(fact: ReplicaFact) -> String {
    match fact {
        ReplicaFact::Modes => "the replica's modes",
        ReplicaFact::State => "the synchronization state",
        ReplicaFact::Objects(kind) => kind.info().plural,
        ReplicaFact::LogBackups => "log backups",
        ReplicaFact::Lag => "the lag",
        ReplicaFact::Check(check) => check.noun(),
        ReplicaFact::Account => "the service account",
    }
    .to_owned()
}

fn describe_cases(diff: &DiffV1, summary: &ComparisonSummary) -> String {
    let DiffV1 { a, b, .. } = diff;
    let compared =
        count_with_noun(diff.compared, if diff.kind == "estates" { "simulated case" } else { "run" });
    match (summary.better_case_count, summary.worse_case_count) {
        (0, 0) if diff.differences.is_empty() => describe_same_results(diff, &compared),
        (0, 0) => format!(
            "{b} is neither better nor worse than {a}; details differ in {} of {compared}",
            diff.compared - diff.same
        ),
        (better, 0) => format!("{b} is better than {a} in {better} of {compared}, and worse in none"),
        (0, worse) => format!("{b} is worse than {a} in {worse} of {compared}, and better in none"),
        (better, worse) if summary.mixed_case_count > 0 => {
            let mixed = summary.mixed_case_count;
            let [better, worse] = [better, worse].map(|count| count - mixed);
            format!(
                "{b} is better than {a} in {better} of {compared}, worse in {worse}, and mixed in {mixed}"
            )
        }
        (better, worse) => format!("{b} is better than {a} in {better} of {compared}, and worse in {worse}"),
    }
}

fn describe_same_results(DiffV1 { a, b, chains, settings, .. }: &DiffV1, compared: &str) -> String {
    if !chains.is_empty() {
        format!("users authenticate differently in {b}")
    } else if settings.is_empty() {
        format!("no difference between {a} and {b} in {compared}")
    } else {
        format!("{b} differs from {a} in its settings, but has the same results in {compared}")
    }
}

/// Says what the simulated cases leave out.
fn add_limits(answer: &mut Answer, diff: &DiffV1, summary: &ComparisonSummary, changes: &FindingChanges) {
    if summary.has_uncovered_effects {
        answer.state(
            LabelV1::Caution,
            [format!("some rows differ because a role now meets a problem that {} has too", diff.a)],
        );
    }
    if !diff.incomplete.is_empty() {
        let faults = count_with_noun(diff.incomplete.len(), "fault");
        answer.state(
            LabelV1::Caution,
            [format!("INCOMPLETE: not every random outcome was tried for {faults}")],
        );
    }
    for (file, only) in
        [&diff.a, &diff.b].into_iter().zip(&summary.unmatched_items).filter(|(_, only)| !only.is_empty())
    {
        let (faults, named): (Vec<_>, Vec<_>) =
            only.iter().partition(|(item, _)| *item == UnmatchedItemKind::Fault);
        let named = named.iter().map(|(item, name)| format!("{}{}", item.label_prefix(), quoted_name(name)));
        let faults = (!faults.is_empty()).then(|| count_with_noun(faults.len(), "fault"));
        answer.state(
            LabelV1::Note,
            [format!("only in {file}, so not compared: {}", join_list(named.chain(faults), "and"))],
        );
    }
    if !changes.excluded_resources.is_empty() {
        let names = join_list(changes.excluded_resources.iter().map(|one| quoted_name(one)), "and");
        answer.state(
            LabelV1::Note,
            [format!("not compared, because one file lacks the dependency on the disks: {names}")],
        );
    }
}

/// Builds the answer for two estates of which at least one has no cluster.
pub(crate) fn unclustered_diff_answer(diff: &DiffV1) -> AnswerV1 {
    let mut answer = open_answer(diff, &Groups::default());
    let result = describe_same_results(diff, &count_with_noun(diff.compared, "chain"));
    answer.head(headline(diff, diff.chains.iter().any(|chain| chain.is_worse), false).saying(result));
    answer.finish()
}

fn headline(diff: &DiffV1, is_worse: bool, is_better: bool) -> Headline {
    let is_same = diff.differences.is_empty() && diff.chains.is_empty() && diff.settings.is_empty();
    match (is_worse, is_better) {
        (true, true) => Headline::new(ToneV1::Bad, "PARTLY WORSE"),
        (true, false) => Headline::new(ToneV1::Bad, "WORSE"),
        (false, true) => Headline::new(ToneV1::Good, "BETTER"),
        (false, false) => Headline::new(ToneV1::Neutral, if is_same { "SAME" } else { "DIFFERENT" }),
    }
}

/// Begins an answer with the chains of calls and the settings that differ.
fn open_answer(diff: &DiffV1, groups: &Groups) -> Answer {
    let mut answer = Answer::default();
    broken_chains::add_chains_to_diff(&mut answer, diff);
    let keys = diff
        .settings
        .iter()
        .map(|one| one.holder.as_ref().map(|(name, rest)| (name.as_str(), (rest, &one.key, &one.a, &one.b))));
    let classes = groups.classify(MIN_FOLDED_GROUPS, keys);
    for class in classes.iter().take(MAX_LISTED_CHANGED_SETTINGS) {
        let setting = &diff.settings[class.members[0]];
        let text = match class.groups.as_ref().zip(setting.holder.as_ref()) {
            Some((groups, (_, rest))) => {
                describe_setting_of(&format!("{rest} of {}", groups.each()), setting, 60)
            }
            None => match setting.holder.as_ref().filter(|(_, rest)| rest.starts_with(SERVER_OBJECT)) {
                Some((group, rest)) => describe_setting_of(
                    &format!("{} of {}", truncate_chars(rest, 60), quoted_name(group)),
                    setting,
                    60,
                ),
                None => describe_changed_setting(setting, 60),
            },
        };
        answer.add(Statement::verbatim(LabelV1::Change, text));
    }
    if let more @ 1.. =
        classes.iter().skip(MAX_LISTED_CHANGED_SETTINGS).map(|class| class.members.len()).sum::<usize>()
    {
        let differ = singular_or_plural(more, "differs", "differ");
        answer.state(
            LabelV1::Change,
            [format!("{} {differ} (--show settings)", count_with_noun(more, "more setting"))],
        );
    }
    answer.basis = simulation_disclaimer("both files");
    answer
}

/// Formats a changed setting on one line, with names and values truncated to `max_chars` characters.
pub(crate) fn describe_changed_setting(setting: &SettingDifferenceV1, max_chars: usize) -> String {
    describe_setting_of(&truncate_chars(&setting.object, max_chars), setting, max_chars)
}

fn describe_setting_of(object: &str, setting: &SettingDifferenceV1, max_chars: usize) -> String {
    let SettingDifferenceV1 { key, a, b, .. } = setting;
    // An import leaves out what it read as the default, and marks what it did not read as unknown.
    let absent = match (setting.object.split(' ').next(), key.as_deref()) {
        (Some("node"), Some("state")) => "Up",
        (Some("resource"), Some("state")) => "Online",
        _ => "not set",
    };
    let value = |value: &Option<String>| truncate_chars(value.as_deref().unwrap_or(absent), max_chars);
    match key {
        Some(key) if a == b => format!("{object}: {} changes", truncate_chars(key, max_chars)),
        Some(key) => format!("{object}: {} = {} -> {}", truncate_chars(key, max_chars), value(a), value(b)),
        // Such an entry records a difference, so it is added when a login goes missing.
        None => match object.strip_prefix(SERVER_OBJECT) {
            Some(name) if a.is_some() => format!("{name}: no longer listed as missing or different"),
            Some(name) => format!("{name}: now missing or different on a replica"),
            None => format!("{object} is {}", if a.is_some() { "removed" } else { "added" }),
        },
    }
}

/// The table that is shown has one row for the groups that fare alike. That in JSON has one for each.
fn add_tables(answer: &mut Answer, changes: &[ChangeRow], groups: &Groups) {
    const HEADINGS: [&str; 5] = ["", "WHAT", "BEFORE", "AFTER", "WHEN"];
    let rows = Vec::from_iter(changes.iter().map(change_table_row));
    let keys = changes
        .iter()
        .zip(&rows)
        .map(|(change, row)| Some((change.object_name.as_str(), (&row[0], &row[2..4], change.case_count))));
    let shown = groups.classify(MIN_FOLDED_GROUPS, keys).into_iter().map(|class| {
        let mut row = rows[class.members[0]].clone();
        if let Some(groups) = &class.groups {
            row[1] = truncate_chars(&groups.plural(), 60);
        }
        if class.members.iter().any(|at| rows[*at][4] != row[4]) {
            row[4].insert_str(0, "such as ");
        }
        row
    });
    answer.tables = Some(vec![TableV1::of(&HEADINGS, shown.collect(), MAX_TABLE_ROWS)]);
    answer.table = TableV1::of(&HEADINGS, rows, MAX_TABLE_ROWS);
}

fn change_table_row(row: &ChangeRow) -> Vec<String> {
    let direction = match row.direction() {
        ChangeDirection::Worse => "worse",
        ChangeDirection::Better => "better",
        ChangeDirection::Neither => "differs",
    };
    let [a, b] = row.compared_values.each_ref().map(|condition| match condition {
        ComparedValue::ResourceState(text) => spell_out_states(text),
        ComparedValue::WrongConfiguration => "wrong configuration".to_owned(),
        ComparedValue::OutageTime(None) => "stays offline".to_owned(),
        ComparedValue::OutageTime(Some(Millis::ZERO)) => "no outage".to_owned(),
        ComparedValue::OutageTime(Some(length)) => format!("offline {}", display_duration(*length)),
        ComparedValue::DataLoss(loss) => data_loss::data_loss_label(*loss),
        ComparedValue::ClientVerdict(verdict) => format_access_verdict(verdict),
    });
    let a = if matches!(row.compared_values[0], ComparedValue::ClientVerdict(_)) {
        format!("access: {a}")
    } else {
        a
    };
    let case =
        if row.most_significant_case == NO_FAULT { "normal operation" } else { &row.most_significant_case };
    let more = if row.case_count > 1 {
        format!(", and {}", count_with_noun(row.case_count - 1, "other case"))
    } else {
        String::new()
    };
    vec![direction.to_owned(), quoted_name(&row.object_name), a, b, truncate_chars(case, 60) + &more]
}
