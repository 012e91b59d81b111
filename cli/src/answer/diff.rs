//! The answer of `diff`: which results improve and which get worse.

mod faults;

use callboard_diagnosis::checkup::causes::Weight;
use callboard_diagnosis::difference::NO_COPY_LEFT;
use callboard_diagnosis::difference::causes::CauseChanges;
use callboard_diagnosis::difference::comparison::UnmatchedItemKind;
use callboard_diagnosis::difference::estates::{NO_FAULT, all_faults};
use callboard_diagnosis::difference::knowledge::ReplicaFact;
use callboard_diagnosis::difference::summary::{
    ChangeDirection, ChangeRow, ComparedValue, ComparisonSummary,
};
use callboard_diagnosis::difference::verdict::DiffVerdict;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_text::like_groups::{Groups, MIN_FOLDED_GROUPS};
use callboard_text::line::{GROUP, Line};
use callboard_text::phrases::quote_argument;
use callboard_text::phrases::{
    display_duration, display_host, join_list, quoted_name, shorten_pair, shorten_path, singular_or_plural,
    truncate_chars,
};
use callboard_text::{count_with_noun, printable};
use callboard_validator::document::keys::Key;
use callboard_validator::finding::Finding;
use callboard_validator::settings::ChangedSetting;
use callboard_validator::words::names::same_name;

use self::faults::FaultClauses;
use super::checkup::{describe_removal, lost_jobs};
use super::phrases::actions::describe_action;
use super::phrases::data_loss;
use super::phrases::wording::{format_access_verdict, simulation_disclaimer, spell_out_states};
use super::simulation::uncertainty;
use super::{Answer, Headline, Statement, broken_chains};
use crate::answer::{FinishedAnswer, Priority, Prominence, Table};
use crate::json::diff::DiffV1;
use crate::json::parts::{LabelV1, ToneV1};

const MAX_TABLE_ROWS: usize = 10;
const MAX_LISTED_CHANGED_SETTINGS: usize = 5;
const MAX_LISTED: usize = 3;
const DIFFERS: &str = "differs";
const REDO_TOLERANCE: Millis = Millis::seconds(10);

/// Builds the answer for two clusters, or without `causes` for two sets of runs.
pub(crate) fn diff_answer(
    diff: &DiffV1,
    settings: &[ChangedSetting],
    verdict: DiffVerdict,
    summary: &ComparisonSummary,
    causes: Option<&CauseChanges>,
) -> FinishedAnswer {
    let groups = &causes.map_or_default(|causes| Groups::of(causes.after.observation.estate()));
    let mut answer = open_answer(diff, settings, groups);
    let clauses = causes.map_or_default(|causes| FaultClauses::of(diff, causes));
    let redo = causes.map_or_default(|causes| describe_redo(&diff.b, causes));
    let estate = causes.map(|causes| causes.after.observation.estate());
    let worst_case = estate.and_then(|estate| describe_worst_case(estate, &summary.rows));
    let mut results = list_results(diff, summary, &clauses, redo, worst_case);

    let gone = causes.iter().flat_map(|causes| &causes.gone);
    let mut removals = gone.map(|one| format!("in {}, {}", diff.b, describe_removal(one)));
    let is_worse_by_removal = matches!(verdict, DiffVerdict::Worse | DiffVerdict::PartlyWorse)
        && clauses.harms[0].is_empty()
        && causes.is_some_and(has_lost_target);
    if is_worse_by_removal && let Some(first) = removals.next() {
        answer.head(headline(diff, verdict, first));
    } else if verdict == DiffVerdict::Neither
        && let Some(first) = removals.next()
    {
        answer.head(Headline::new(ToneV1::Caution, "DIFFERENT").saying(first));
    } else {
        answer.head(headline(diff, verdict, results.remove(0).clause));
    }
    answer.state_first(MAX_LISTED_CHANGED_SETTINGS, LabelV1::Warning, removals);

    if answer.tone() == ToneV1::Unknown {
        results = DiffResult::all(clauses.despite_doubt);
    }
    // The table shows the cases that are better or worse, so their count is a detail.
    let (counts, others): (Vec<_>, Vec<_>) = results.into_iter().partition(|result| result.is_count);
    answer.state_first(
        MAX_LISTED_CHANGED_SETTINGS,
        LabelV1::Result,
        others.into_iter().map(|one| one.clause),
    );
    answer.add_all(
        counts
            .into_iter()
            .map(|count| Statement::new(LabelV1::Result, count.clause).weighing(Prominence::Verbose)),
    );
    for (label, unread) in clauses.unread {
        answer.state_first(MAX_LISTED, label, unread);
    }
    if let Some(causes) = causes {
        let lost = causes.lost_jobs.iter().map(|job| {
            let problem = format!("in {}, {}", diff.b, lost_jobs::describe(job));
            vec![Statement::new(LabelV1::Problem, problem), lost_jobs::advise(&job.gap)]
        });
        answer.add_first(MAX_LISTED, lost.collect());
        let stopped = causes.jobs_stopped_by_failover();
        let stopped =
            stopped.iter().map(|job| format!("new in {}: {}", diff.b, lost_jobs::describe_stopped(job)));
        answer.state_first(MAX_LISTED, LabelV1::Warning, stopped);
        add_missing_facts(&mut answer, diff, summary, causes);
    }
    add_limits(&mut answer, diff, summary);
    add_tables(&mut answer, &summary.rows, groups, estate);
    if let Some(causes) = causes {
        add_notes(&mut answer, diff, summary, causes);
        answer.state_first(
            MAX_LISTED,
            LabelV1::Warning,
            faults::describe_new_warnings(
                &diff.b,
                faults::untold_warnings(causes),
                &causes.before.observation.checkup.exam.findings,
            ),
        );
    }
    if summary.worse_case_count > 0 {
        answer.add(Statement::to_do("check the rows marked worse before you make this change"));
    } else if answer.tone() == ToneV1::Unknown && causes.is_some_and(CauseChanges::knows_less) {
        answer.add(Statement::to_do(format!("collect the missing facts for {}, and compare again", diff.b)));
    }
    if causes.is_some_and(|causes| !causes.gone.is_empty()) {
        answer.add(Statement::to_do("check that each removal was intended"));
    }
    if causes.is_some() && matches!(verdict, DiffVerdict::Better) {
        answer.suggest(
            Priority::Look,
            "check whether any problem remains",
            format!("report {}", quote_argument(&diff.b)),
        );
    }
    answer.finish()
}

/// Says what the first worse row means for users.
fn describe_worst_case(estate: &Estate, rows: &[ChangeRow]) -> Option<String> {
    let row = rows.iter().find(|row| row.direction() == ChangeDirection::Worse)?;
    let [_, object, _, after, _] = &change_table_row(row, "")[..] else { return None };
    let effect = match &row.compared_values[1] {
        ComparedValue::OutageTime(None) => format!("{object} would stay offline"),
        ComparedValue::ResourceState(_) => format!("{object} would end up {after}"),
        ComparedValue::WrongConfiguration => format!("{object} would load the wrong configuration"),
        ComparedValue::OutageTime(Some(length)) => {
            let earlier = match row.compared_values[0] {
                ComparedValue::OutageTime(Some(earlier)) if earlier != Millis::ZERO => {
                    format!(" instead of {}", display_duration(earlier))
                }
                _ => String::new(),
            };
            format!("{object} would be offline for {}{earlier}", display_duration(*length))
        }
        ComparedValue::DataLoss(_) => format!("{object} could lose more data"),
        ComparedValue::ClientVerdict(_) => format!("{object} would be {after}"),
    };

    let fault = all_faults(estate).remove(&row.most_significant_case).flatten();
    Some(fault.map_or(effect.clone(), |fault| format!("{effect} if {}", describe_action(estate, &fault))))
}

/// Returns whether a node can no longer take a group over, because its replica was removed.
fn has_lost_target(CauseChanges { after, .. }: &CauseChanges) -> bool {
    after.own.objections.iter().any(|objection| objection.lacks_replica(after.observation.estate()))
}

struct DiffResult {
    clause: String,
    /// Whether it only counts the simulated cases.
    is_count: bool,
}

impl DiffResult {
    fn all(clauses: Vec<String>) -> Vec<DiffResult> {
        clauses.into_iter().map(|clause| DiffResult { clause, is_count: false }).collect()
    }
}

/// Never empty. The first is the reason for the verdict, which is `worst_case` if there would only be a count.
fn list_results(
    diff: &DiffV1,
    summary: &ComparisonSummary,
    clauses: &FaultClauses,
    redo: Vec<String>,
    worst_case: Option<String>,
) -> Vec<DiffResult> {
    let [mut results, fixed_harms] = clauses.harms.clone();
    let [mut problems, fixed_problems] = clauses.other_problems.clone();
    let remarks = [clauses.remarks.clone(), redo].concat();

    // A repair must not stand in line 1 as the reason for a worse verdict.
    if summary.worse_case_count == 0 {
        results.append(&mut problems);
        results.extend(fixed_harms);
    } else {
        problems.extend(fixed_harms);
    }
    problems.extend(fixed_problems);
    if summary.better_case_count + summary.worse_case_count == 0 {
        results.append(&mut problems);
    }

    let has_count =
        results.is_empty() && remarks.is_empty() && problems.is_empty() || !diff.differences.is_empty();
    let is_aside = !results.is_empty() && summary.better_case_count + summary.worse_case_count == 0;
    if let Some(effect) = worst_case.filter(|_| has_count && results.is_empty()) {
        // The new problems come first, and a single one is the cause.
        let cause = (clauses.other_problems[0].len() == 1).then(|| format!("; {}", problems.remove(0)));
        results.push(effect + &cause.unwrap_or_default());
    }

    let mut all = DiffResult::all(results);
    if has_count {
        let lead = if is_aside { "apart from that, " } else { "" };
        all.push(DiffResult { clause: format!("{lead}{}", describe_cases(diff, summary)), is_count: true });
    }
    all.extend(DiffResult::all([problems, remarks, Vec::from_iter(describe_failovers(summary))].concat()));
    all
}

fn add_missing_facts(
    answer: &mut Answer,
    DiffV1 { a, b, .. }: &DiffV1,
    summary: &ComparisonSummary,
    CauseChanges { before, after, .. }: &CauseChanges,
) {
    let lost = before.knowledge.facts.iter().map(|(server, facts)| {
        format!(
            "in {b}, on {}: {}",
            display_host(server),
            join_list(facts.iter().copied().map(name_fact), "and")
        )
    });
    answer.state_first(MAX_LISTED, LabelV1::NotChecked, lost);
    let warnings = after
        .knowledge
        .import_warnings
        .iter()
        .map(|text| format!("new import warning in {b}: {}", printable(text)));
    answer.state_first(MAX_LISTED, LabelV1::Caution, warnings);
    for (path, estate) in [(a, before.observation.estate()), (b, after.observation.estate())] {
        if !estate.unknown.is_empty() {
            uncertainty::add_comparison_caveat(answer, path, estate);
        }
    }
    if summary.has_uncovered_effects {
        let has = if after.unread_in_other.problems.is_empty() { "has" } else { "may have" };
        answer.state(
            LabelV1::Caution,
            [format!("some rows differ because a role now meets a problem that {a} {has} too")],
        );
    }
}

fn add_notes(answer: &mut Answer, diff: &DiffV1, summary: &ComparisonSummary, causes: &CauseChanges) {
    let CauseChanges { before, after, .. } = causes;
    let excluded = causes.incomparable_resources();
    if !excluded.is_empty() {
        let names = join_list(excluded.iter().map(|one| quoted_name(one)), "and");
        answer.state(
            LabelV1::Note,
            [format!("not compared, because one file lacks the dependency on the disks: {names}")],
        );
    }
    let has_redo = [before, after]
        .iter()
        .flat_map(|side| side.observation.estate().replicas.iter())
        .any(|one| one.redo_time > Some(Millis::ZERO));
    if has_redo
        && summary.rows.iter().any(|row| matches!(row.compared_values[0], ComparedValue::OutageTime(_)))
    {
        answer
            .add(Statement::new(LabelV1::Note, "the times in the table leave out the redo after a failover"));
    }
    let mut fixable =
        after.own.objections.iter().filter(|objection| !objection.lacks_replica(after.observation.estate()));
    if fixable.any(|objection| objection.weight() == Weight::Warning)
        || summary.has_uncovered_effects
        || summary.worse_case_count == 0
            && (after.own.problems.keys().any(|id| causes.lost_jobs.iter().all(|job| job.id() != *id))
                || after.unread_in_other.has_harm())
    {
        answer.suggest(
            Priority::Advice,
            "see the problems and their fixes",
            format!("report {}", quote_argument(&diff.b)),
        );
    }
}

fn describe_failovers(summary: &ComparisonSummary) -> Option<String> {
    let moves = summary
        .failovers
        .iter()
        .map(|(role, node)| format!("{} to {}", quoted_name(role), display_host(node)));
    (!summary.failovers.is_empty()).then(|| format!("moved to an equal partner: {}", join_list(moves, "and")))
}

/// Describes the redo times that differ by more than two measurements do. Above its limit, a redo is an objection.
fn describe_redo(file: &str, causes: &CauseChanges) -> Vec<String> {
    let [before, after] = [&causes.before, &causes.after].map(|side| side.observation.estate());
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
            "no simulated failure ends better or worse; details differ in {} of {compared}",
            diff.compared - diff.same
        ),
        (better, 0) => format!("{b} is better than {a} in {better} of {compared}, and worse in none"),
        (0, worse) => format!("{b} is worse than {a} in {worse} of {compared}, and better in none"),
        (better, worse) if summary.mixed_case_count > 0 => {
            let mixed = summary.mixed_case_count;
            let [better, worse] = [better, worse].map(|count| count - mixed);
            format!(
                "{b} changes the result in {} of {compared}: {worse} worse, {better} better and {mixed} mixed",
                worse + better + mixed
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
fn add_limits(answer: &mut Answer, diff: &DiffV1, summary: &ComparisonSummary) {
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
        let faults = (!faults.is_empty()).then(|| count_with_noun(faults.len(), "simulated case"));
        answer.state(
            LabelV1::Note,
            [format!(
                "not compared, because only {file} has them: {}",
                join_list(named.chain(faults), "and")
            )],
        );
    }
}

/// Builds the answer for two estates of which at least one has no cluster.
pub(crate) fn unclustered_diff_answer(
    diff: &DiffV1,
    settings: &[ChangedSetting],
    verdict: DiffVerdict,
    [old, new]: [&[Finding]; 2],
) -> FinishedAnswer {
    let mut answer = open_answer(diff, settings, &Groups::default());
    let result = describe_same_results(diff, &count_with_noun(diff.compared, "chain"));
    answer.head(headline(diff, verdict, result));
    answer.state_first(MAX_LISTED, LabelV1::Warning, faults::describe_new_warnings(&diff.b, new, old));
    answer.finish()
}

/// A verdict that is not known gives its own reason in place of `result`.
fn headline(diff: &DiffV1, verdict: DiffVerdict, result: String) -> Headline {
    let DiffV1 { a, b, .. } = diff;
    let is_same = diff.differences.is_empty() && diff.chains.is_empty() && diff.settings.is_empty();
    let known = |tone, word| Headline::new(tone, word).saying(result);
    let unknown = |clause: String| Headline::new(ToneV1::Unknown, "UNKNOWN").continued(clause);
    match verdict {
        DiffVerdict::PartlyWorse => known(ToneV1::Bad, "PARTLY WORSE"),
        DiffVerdict::Worse => known(ToneV1::Bad, "WORSE"),
        DiffVerdict::Better => known(ToneV1::Good, "BETTER"),
        DiffVerdict::Neither => known(ToneV1::Neutral, if is_same { "SAME" } else { "DIFFERENT" }),
        DiffVerdict::MayBeWorse => {
            unknown(format!("whether {b} is worse: it has a problem that was not checked in {a}"))
        }
        DiffVerdict::MayBeBetter => unknown(format!("whether {b} is better: it lacks facts that {a} has")),
        DiffVerdict::InDoubt => unknown(format!("whether {b} is worse: a takeover is in doubt")),
    }
}

/// Begins an answer with the chains of calls and the settings that differ.
fn open_answer(diff: &DiffV1, settings: &[ChangedSetting], groups: &Groups) -> Answer {
    let mut answer = Answer::default();
    broken_chains::add_chains_to_diff(&mut answer, diff);
    let keys = settings
        .iter()
        .map(|one| one.holder.as_ref().map(|(name, rest)| (name.as_str(), (rest, &one.key, &one.a, &one.b))));
    let classes = groups.classify(MIN_FOLDED_GROUPS, keys);
    for class in classes.iter().take(MAX_LISTED_CHANGED_SETTINGS) {
        let setting = &settings[class.members[0]];
        let text = match class.groups.as_ref().zip(setting.holder.as_ref()) {
            Some((groups, (_, rest))) => {
                describe_setting_of(&format!("{rest} of {}", groups.each()), setting, 60)
            }
            None => match setting.holder.as_ref().filter(|_| setting.section == Some(Key::ServerObjects)) {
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
pub(crate) fn describe_changed_setting(setting: &ChangedSetting, max_chars: usize) -> String {
    describe_setting_of(&shorten_path(&setting.object, max_chars), setting, max_chars)
}

fn describe_setting_of(object: &str, setting: &ChangedSetting, max_chars: usize) -> String {
    let ChangedSetting { key, a, b, .. } = setting;
    // An import leaves out what it read as the default, and marks what it did not read as unknown.
    let absent = match (setting.section, key.as_deref()) {
        (Some(Key::Nodes), Some("state")) => "Up",
        (Some(Key::Resources), Some("state")) => "Online",
        _ => "not set",
    };
    let [old, new] = shorten_pair([a, b].map(|value| value.as_deref().unwrap_or(absent)), max_chars);
    // A bare `.` would read as the end of the sentence.
    let [old, new] = [old, new]
        .map(|value| if value.contains(char::is_alphanumeric) { value } else { format!("\"{value}\"") });
    match key {
        Some(key) if a == b => format!("{object}: {} changes", truncate_chars(key, max_chars)),
        Some(key) => format!("{object}: {} = {old} -> {new}", truncate_chars(key, max_chars)),
        // Such an entry records a difference, so it is added when a login goes missing.
        None if setting.section == Some(Key::ServerObjects) => match a {
            Some(_) => format!("{object}: no longer listed as missing or different"),
            None => format!("{object}: now missing or different on a replica"),
        },
        None => format!("{object} is {}", if a.is_some() { "removed" } else { "added" }),
    }
}

/// The table that is shown has one row for the groups that fare alike. That in JSON has one for each.
fn add_tables(answer: &mut Answer, changes: &[ChangeRow], groups: &Groups, estate: Option<&Estate>) {
    const HEADINGS: [&str; 5] = ["", "WHAT", "BEFORE", "AFTER", "WHEN"];
    let faults = estate.filter(|_| !changes.is_empty()).map_or_default(all_faults);
    let in_words = |row: &ChangeRow| {
        let fault = estate.zip(faults.get(&row.most_significant_case).and_then(Option::as_ref));
        let words = fault.map(|(estate, fault)| describe_action(estate, fault));
        change_table_row(row, words.as_ref().unwrap_or(&row.most_significant_case))
    };
    let rows = Vec::from_iter(changes.iter().map(in_words));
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
    // Beside a better or worse result, a row that only differs mostly repeats its failure.
    let (judged, others): (Vec<_>, Vec<_>) = shown.partition(|row| row[0] != DIFFERS);
    let limit = if judged.is_empty() { MAX_TABLE_ROWS } else { judged.len().min(MAX_TABLE_ROWS) };
    answer.tables = Some(vec![Table::of(&HEADINGS, [judged, others].concat(), limit)]);
    let in_json = changes.iter().map(|row| change_table_row(row, &row.most_significant_case));
    answer.table = Table::of(&HEADINGS, in_json.collect(), MAX_TABLE_ROWS);
}

fn change_table_row(row: &ChangeRow, case: &str) -> Vec<String> {
    let direction = match row.direction() {
        ChangeDirection::Worse => "worse",
        ChangeDirection::Better => "better",
        ChangeDirection::Neither => DIFFERS,
    };
    let [a, b] = row.compared_values.each_ref().map(|condition| match condition {
        ComparedValue::ResourceState(text) => spell_out_states(text),
        ComparedValue::WrongConfiguration => "wrong configuration".to_owned(),
        ComparedValue::OutageTime(None) => "stays offline".to_owned(),
        ComparedValue::OutageTime(Some(Millis::ZERO)) => "no outage".to_owned(),
        ComparedValue::OutageTime(Some(length)) => format!("offline {}", display_duration(*length)),
        ComparedValue::DataLoss(NO_COPY_LEFT) => "no copy left".to_owned(),
        ComparedValue::DataLoss(loss) => data_loss::data_loss_label(*loss),
        ComparedValue::ClientVerdict(verdict) => format_access_verdict(verdict),
    });
    let what = if matches!(row.compared_values[0], ComparedValue::ClientVerdict(_)) {
        format!("access from {}", printable(&row.object_name))
    } else {
        quoted_name(&row.object_name)
    };
    let case = if case == NO_FAULT { "normal operation" } else { case };
    let more = if row.case_count > 1 {
        format!(", and {}", count_with_noun(row.case_count - 1, "other case"))
    } else {
        String::new()
    };
    vec![direction.to_owned(), what, a, b, truncate_chars(case, 60) + &more]
}
