//! The answer of `report` for several clusters.

pub(crate) mod cells;
pub(crate) mod reasons;

use std::collections::BTreeMap;

use callboard_diagnosis::checkup::causes::IdleJob;
use callboard_sim::impact::Gap;
use callboard_text::count_with_noun;
use callboard_text::phrases::{display_host, join_list, quote_argument, singular_or_plural};

use super::checkup::accepted;
use super::{Answer, Headline, Priority, Statement, Table, checkup};
use crate::json::checkup::StatusV1;
use crate::json::fleet::{AcknowledgedV1, CauseStateV1, ClusterCauseV1, ClusterRowV1};
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

/// The most clusters that get lines of one kind above the table.
const MAX_LISTED: usize = 2;
/// The most causes under acknowledged rules that get a line.
const MAX_ACKNOWLEDGED: usize = 5;
const MAX_REMOVALS: usize = 5;

pub(crate) struct Fleet<'a> {
    /// Never empty, and the worst first.
    pub(crate) clusters: &'a [ClusterRowV1],
    /// One for each of `clusters`.
    pub(crate) notes: &'a [ClusterNotes],
    pub(crate) earlier: Option<Earlier<'a>>,
    /// The files and folders on the command line.
    pub(crate) sources: String,
    /// Whether a result states no time, and so has the date of its file.
    pub(crate) is_dated_by_files: bool,
    /// The files that were not used.
    pub(crate) skipped: &'a [String],
}

/// The facts that the answer states about a cluster, and that no later report needs.
#[derive(Clone, Default)]
pub(crate) struct ClusterNotes {
    /// The jobs of the open causes with `runs_nowhere`.
    pub(crate) lost_jobs: Vec<IdleJob>,
    /// The needed jobs that are disabled on a primary.
    pub(crate) disabled_jobs: Vec<Gap>,
    /// The kinds of server object that were not compared, as plural nouns.
    pub(crate) not_compared: Vec<String>,
    /// Whether a log can fill in less time than the assumption `tolerable-absence`.
    pub(crate) is_log_short: bool,
}

/// The report that the clusters were compared with.
#[derive(Clone, Copy)]
pub(crate) struct Earlier<'a> {
    pub(crate) file: &'a str,
    pub(crate) version: &'a str,
}

pub(crate) fn report_command(cluster: &ClusterRowV1) -> Option<CommandV1> {
    Some(CommandV1::callboard(format!("report {}", quote_argument(cluster.path.as_ref()?))))
}

impl Fleet<'_> {
    /// At most `max_rows` clusters get a row of their own.
    pub(crate) fn to_answer(&self, max_rows: usize) -> Answer {
        let labels = cells::labels(self.clusters);
        let labelled = || self.clusters.iter().zip(&labels);
        let mut answer = Answer::new(if self.earlier.is_some() { self.change() } else { self.state() });
        if let Some(Earlier { file, version }) = self.earlier
            && version != env!("CARGO_PKG_VERSION")
        {
            let clause =
                format!("callboard {version} wrote {file}, so a change may come from different rules");
            answer.state(LabelV1::Caution, [clause]);
        }
        self.add_problems(&mut answer, &labels);
        let mut unknown: Vec<_> = labelled().filter(|(one, _)| !one.unknown.is_empty()).collect();
        unknown.sort_by_key(|(one, _)| !one.is_newly_unknown());
        answer.state_first(
            MAX_LISTED,
            LabelV1::Unknown,
            unknown.iter().map(|(one, name)| describe_unknown(one, name)),
        );
        self.add_causes_beside_table(&mut answer, &labels);
        self.add_removals(&mut answer, &labels);
        self.add_decisions(&mut answer, &labels);
        self.add_witnesses(&mut answer);
        self.add_shared_notes(&mut answer);
        self.add_short_logs(&mut answer, &labels);
        if let Some(first) = self.skipped.first() {
            let count = count_with_noun(self.skipped.len(), "file");
            answer.state(LabelV1::Skipped, [format!("{count} of no known cluster or type, such as {first}")]);
        }
        answer.table = self.table(&labels, max_rows);
        answer.add(self.next_step());
        let dates = if self.is_dated_by_files { ", using file dates" } else { "" };
        answer.basis = format!("Simulated from {}{dates}; your clusters were not touched.", self.sources);
        answer
    }

    /// Adds the first new problem of each cluster, and each lost job. No other answer has the fix for such a job.
    fn add_problems(&self, answer: &mut Answer, labels: &[String]) {
        let mut new = Vec::new();
        let mut lost = Vec::new();
        for ((cluster, notes), name) in self.clusters.iter().zip(self.notes).zip(labels) {
            let first = cluster.causes_in(CauseStateV1::New).next().filter(|_| self.earlier.is_some());
            let mut group = first.map_or_default(|_| describe_new(cluster, name));
            for job in &notes.lost_jobs {
                let fix = checkup::lost_jobs::advise(&job.gap);
                let fact = first.and_then(|cause| cause.fact.as_ref()?.to_id());
                if fact == Some(job.id()) {
                    group.push(fix);
                } else {
                    let problem = format!("in {name}, {}", checkup::lost_jobs::describe(job));
                    lost.push(vec![Statement::new(LabelV1::Problem, problem), fix]);
                }
            }
            new.push(group);
        }

        answer.add_first(MAX_LISTED, new);
        answer.add_first(MAX_LISTED, lost);
    }

    /// Counts the clusters that fit, as in "2 need a fix"; `None` if there are none.
    fn count(&self, fits: impl Fn(&ClusterRowV1) -> bool, one: &str, several: &str) -> Option<String> {
        let count = self.clusters.iter().filter(|cluster| fits(cluster)).count();
        (count > 0).then(|| format!("{count} {}", singular_or_plural(count, one, several)))
    }

    fn total(&self) -> String {
        count_with_noun(self.clusters.len(), "cluster")
    }

    fn state(&self) -> Headline {
        let counts = [
            self.count(|one| one.status == StatusV1::BrokenNow, "is broken now", "are broken now"),
            self.count(|one| one.status == StatusV1::Mistakes, "needs a fix", "need a fix"),
            self.count(|one| one.status == StatusV1::Unknown, "is unknown", "are unknown"),
        ];
        let worst = self.clusters[0].status;
        checkup::headline(worst).saying(match worst {
            StatusV1::NothingToFix => format!("no problem found in {}", self.total()),
            _ if counts.iter().flatten().count() == 1 => {
                let count = self.clusters.iter().filter(|one| one.status == worst).count();
                return checkup::headline(worst).continued(format!("in {count} of {}", self.total()));
            }
            _ => format!("of {}, {}", self.total(), join_list(counts.into_iter().flatten(), "and")),
        })
    }

    fn change(&self) -> Headline {
        let new = self.count(|one| one.has(CauseStateV1::New), "has a new problem", "have new problems");
        let unknown = self.count(is_change_unknown, "is unknown", "are unknown");
        let fixed = self.count(|one| one.has(CauseStateV1::Fixed), "has improved", "have improved");
        let is_broken = |one: &ClusterRowV1| one.causes_in(CauseStateV1::Same).any(|cause| cause.broken_now);
        let remaining = [
            self.count(is_broken, "is still broken", "are still broken"),
            self.count(
                |one| one.has(CauseStateV1::Same) && !is_broken(one),
                "still needs a fix",
                "still need a fix",
            ),
        ];
        let remaining: Vec<String> = remaining.into_iter().flatten().collect();
        let incomplete = self.count(
            |one| !one.unknown.is_empty() && !is_change_unknown(one),
            "still lacks facts",
            "still lack facts",
        );
        let tone = if remaining.is_empty() { ToneV1::Good } else { ToneV1::Bad };
        let has_only_more_facts = |one: &ClusterRowV1| {
            one.has(CauseStateV1::New)
                && one.causes_in(CauseStateV1::New).all(|cause| cause.was_not_checked)
                && !one.is_newly_unknown()
        };
        let (headline, changes) =
            if self.clusters.iter().any(|one| one.is_worse() && !has_only_more_facts(one)) {
                (Headline::new(ToneV1::Bad, "WORSE"), [new, unknown])
            } else if new.is_some() {
                let found = self.count(
                    |one| one.has(CauseStateV1::New),
                    "has a problem that was not checked before",
                    "have problems that were not checked before",
                );
                (checkup::headline(StatusV1::Mistakes), [found, unknown])
            } else if unknown.is_some() {
                (Headline::new(ToneV1::Unknown, "UNKNOWN"), [unknown, fixed])
            } else if fixed.is_some() {
                (Headline::new(tone, "BETTER"), [fixed, None])
            } else {
                (Headline::new(tone, "SAME"), [Some("none has a new problem".to_owned()), None])
            };
        let mut clause = format!("of {}, {}", self.total(), join_list(changes.into_iter().flatten(), "and"));
        if !remaining.is_empty() {
            clause += &format!("; {}", join_list(remaining.into_iter().chain(incomplete), "and"));
        }
        let since = self.earlier.map_or_default(|earlier| format!("since {}: ", earlier.file));
        headline.saying(since + &clause)
    }

    /// Names the stopped jobs, and the unconfirmed and fixed causes, for which the rows of the table have no room.
    fn add_causes_beside_table(&self, answer: &mut Answer, labels: &[String]) {
        let mut warnings = Vec::new();
        let mut fixed = Vec::new();
        for ((cluster, notes), name) in self.clusters.iter().zip(self.notes).zip(labels) {
            let jobs = notes.disabled_jobs.iter().map(checkup::lost_jobs::describe_stopped);
            warnings.extend(jobs.map(|job| format!("in {name}, {job}")));
            // The line about an unknown cluster has its last known problem.
            if cluster.status != StatusV1::Unknown {
                let causes = cells::beside_row(cluster, CauseStateV1::NotChecked);
                warnings.extend(causes.map(|causes| format!("not confirmed as fixed in {name}: {causes}")));
            }
            fixed.extend(
                cells::beside_row(cluster, CauseStateV1::Fixed).map(|was| format!("fixed in {name}: {was}")),
            );
        }
        answer.state_first(MAX_LISTED, LabelV1::Warning, warnings);
        answer.state_first(MAX_LISTED, LabelV1::Result, fixed);
    }

    /// Names what has gone. It may be intended, so it changes no verdict.
    fn add_removals(&self, answer: &mut Answer, labels: &[String]) {
        let mut clauses = Vec::new();
        for (cluster, name) in self.clusters.iter().zip(labels) {
            clauses.extend(
                cluster.gone.iter().map(|one| format!("in {name}, {}", checkup::describe_removal(one))),
            );
        }
        if !clauses.is_empty() {
            answer.extend_headline(&format!("; {} to review", count_with_noun(clauses.len(), "removal")));
            answer.state_first(MAX_REMOVALS, LabelV1::Warning, clauses);
        }
    }

    /// Names what the owners have accepted, and what their acknowledged rules cover.
    fn add_decisions(&self, answer: &mut Answer, labels: &[String]) {
        let acceptances = Vec::from_iter(self.clusters.iter().flat_map(|cluster| &cluster.acceptances));
        answer.extend_headline(&accepted::count_for_headline(acceptances.iter().copied()));
        accepted::add_causes(answer, &acceptances);
        accepted::add_rejected(answer, &acceptances);

        let mut known = Vec::new();
        let mut new_warnings = Vec::new();
        for (cluster, name) in self.clusters.iter().zip(labels) {
            let Some(AcknowledgedV1 { problems, warnings }) = &cluster.acknowledged else { continue };
            let same = problems.iter().chain(warnings).filter(|cause| cause.state == CauseStateV1::Same);
            known.extend(same.map(|cause| format!("in {name}, under an acknowledged rule: {}", cause.text)));
            let new = warnings.iter().filter(|cause| cause.state == CauseStateV1::New);
            new_warnings.extend(
                new.map(|cause| format!("new in {name}, under an acknowledged rule: {}", cause.text)),
            );
        }
        answer.state_first(MAX_ACKNOWLEDGED, LabelV1::Warning, new_warnings);
        answer.state_first(MAX_ACKNOWLEDGED, LabelV1::Accepted, known);
    }

    fn add_witnesses(&self, answer: &mut Answer) {
        let witnesses = || self.clusters.iter().filter_map(|cluster| cluster.witness.as_ref());
        let mut by_host: BTreeMap<&str, Vec<bool>> = BTreeMap::new();
        for witness in witnesses() {
            if let Some(host) = &witness.host {
                by_host.entry(host).or_default().push(witness.is_loss_survived);
            }
        }
        let unknown = witnesses().filter(|witness| witness.host.is_none()).count();
        if unknown > 0 && witnesses().count() > 1 {
            let clause = format!(
                "the witness server of {} was not collected, and may be shared",
                count_with_noun(unknown, "cluster")
            );
            answer.state(LabelV1::Note, [clause]);
        }
        let mut shared: Vec<_> = by_host.into_iter().filter(|(_, clusters)| clusters.len() > 1).collect();
        shared.sort_by_key(|(_, clusters)| std::cmp::Reverse((clusters.contains(&false), clusters.len())));
        let clauses = shared.into_iter().map(|(host, clusters)| {
            let result = match clusters.iter().filter(|survives| !**survives).count() {
                0 => "all survive".to_owned(),
                count => format!("{count} may not survive"),
            };
            format!("{} is the witness of {} clusters; {result} its loss", display_host(host), clusters.len())
        });
        answer.state_first(MAX_LISTED, LabelV1::Risk, clauses);
    }

    fn add_short_logs(&self, answer: &mut Answer, labels: &[String]) {
        let all =
            self.clusters.iter().zip(self.notes).zip(labels).filter(|((_, notes), _)| notes.is_log_short);
        let mut short =
            Vec::from_iter(all.filter_map(|((cluster, _), label)| Some((cluster.log_full.as_ref()?, label))));
        short.sort_by_key(|(log, _)| log.minutes);
        answer.state_first(
            MAX_LISTED,
            LabelV1::Warning,
            short.iter().map(|(log, label)| format!("in {label}, {}", log.text)),
        );
    }

    fn add_shared_notes(&self, answer: &mut Answer) {
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for line in self
            .clusters
            .iter()
            .flat_map(|one| &one.lines)
            .filter(|line| line.label == LabelV1::Note && !line.is_remark)
        {
            *counts.entry(&line.text).or_default() += 1;
        }
        let shared = counts.into_iter().filter(|(_, count)| *count > 1);
        answer.state_first(
            MAX_LISTED,
            LabelV1::Note,
            shared.map(|(note, count)| format!("for {count} clusters, {note}")),
        );
    }

    fn table(&self, labels: &[String], max_rows: usize) -> Table {
        let is_long = self.clusters.len() > max_rows;
        let mut rows = Vec::new();
        let mut rest: BTreeMap<StatusV1, Vec<&ClusterRowV1>> = BTreeMap::new();
        for ((cluster, notes), label) in self.clusters.iter().zip(self.notes).zip(labels) {
            let why = cells::why(cluster, notes);
            if rows.len() == max_rows || is_long && why.is_empty() {
                rest.entry(cluster.status).or_default().push(cluster);
            } else {
                let day = cells::day(cluster.read_at.as_deref());
                rows.push(vec![label.clone(), cluster.word.clone(), day, cells::since(cluster), why]);
            }
        }
        for clusters in rest.values() {
            let day = cells::day(clusters.iter().filter_map(|one| one.read_at.as_deref()).min());
            let count = format!("{} {}", clusters.len(), if rows.is_empty() { "clusters" } else { "more" });
            let since = match clusters.iter().filter(|one| one.is_worse()).count() {
                0 => String::new(),
                new => format!("{new} new"),
            };
            rows.push(vec![count, clusters[0].word.clone(), day, since, String::new()]);
        }
        let mut columns = vec!["CLUSTER", "RESULT", "READ", "SINCE", "WHY"];
        if self.earlier.is_none() {
            const SINCE: usize = 3;
            columns.remove(SINCE);
            for row in &mut rows {
                row.remove(SINCE);
            }
        }
        Table::of(&columns, rows, usize::MAX)
    }

    fn next_step(&self) -> Statement {
        let find = |fits: fn(&ClusterRowV1) -> bool| {
            self.clusters.iter().zip(self.notes).find(|(cluster, _)| fits(cluster))
        };
        let step = |clause: &str, (cluster, notes): (&ClusterRowV1, &ClusterNotes)| {
            // The report of that cluster alone would take such a job for retired.
            if cluster.open_causes().next().is_some_and(|cause| cause.runs_nowhere)
                && !notes.lost_jobs.is_empty()
            {
                return Statement::next(
                    Priority::Fix,
                    format!("restore the job in {}, then collect again", cluster.name),
                );
            }
            Statement::next(Priority::Fix, clause).with_commands(report_command(cluster))
        };
        let is_compared = self.earlier.is_some();
        if let Some(cluster) = find(|one| one.has(CauseStateV1::New)) {
            let which = if is_compared { "new" } else { "worst" };
            return step(&format!("see the {which} problem and its fix"), cluster);
        }
        if let (None, Some(cluster)) = (find(ClusterRowV1::is_newly_unknown), find(ClusterRowV1::has_problem))
        {
            return step("see the worst remaining problem and its fix", cluster);
        }
        match find(ClusterRowV1::is_newly_unknown).or_else(|| find(|one| !one.unknown.is_empty())) {
            Some((cluster, notes)) if reasons::is_undecided(&cluster.unknown[0]) => {
                step("see which facts are missing", (cluster, notes))
            }
            Some((cluster, _)) if cluster.unknown[0].key == reasons::missing_cluster().key => {
                Statement::next(
                    Priority::Fetch,
                    format!(
                        "collect {0} again, then repeat this report; if it is gone, add --retire {1}, or `retire {0}` in servers.txt",
                        cluster.name,
                        quote_argument(&cluster.name)
                    ),
                )
            }
            Some((cluster, _)) if cluster.unknown.iter().all(is_missing_export) => Statement::next(
                Priority::Fetch,
                format!(
                    "run the collector on {} again, then repeat this report; to go on without its file, add --retire {} once",
                    cluster.name,
                    quote_argument(&cluster.name)
                ),
            ),
            Some((cluster, _)) => Statement::next(
                Priority::Fetch,
                format!("collect {} again, then repeat this report", cluster.name),
            ),
            None => Statement::next(Priority::Look, "open the HTML report for the details of each cluster"),
        }
    }
}

/// A cluster with problems can be compared although it lacks facts, if it has always lacked them.
fn is_change_unknown(cluster: &ClusterRowV1) -> bool {
    cluster.status == StatusV1::Unknown
        || cluster.is_newly_unknown()
        || !cluster.unknown.iter().all(reasons::is_undecided)
}

fn is_missing_export(reason: &ClusterCauseV1) -> bool {
    reasons::missing_part(reason).is_some_and(|(part, _)| reasons::is_of_export(part))
}

fn describe_new(cluster: &ClusterRowV1, name: &str) -> Vec<Statement> {
    let Some(first) = cluster.causes_in(CauseStateV1::New).next() else { return Vec::new() };
    let problem = |clause: &str| Statement::new(LabelV1::Problem, format!("new in {name}: {clause}"));
    let new = || cluster.causes_in(CauseStateV1::New);
    let caveat = match new().filter(|cause| cause.may_have_been_masked).count() {
        0 => None,
        count if count == new().count() => {
            Some("this may be older: another problem could have masked it in the earlier report".to_owned())
        }
        count => Some(format!(
            "{count} of these may be older, and masked by another problem in the earlier report"
        )),
    };
    let unchecked = match new().filter(|cause| cause.was_not_checked).count() {
        0 => None,
        count if count == new().count() => {
            Some("this may be older: the earlier report did not check it".to_owned())
        }
        count => Some(format!("the earlier report did not check {count} of these, which may be older")),
    };
    let acknowledged =
        cluster.acknowledged_problems().iter().any(|cause| cause.state == CauseStateV1::New).then(|| {
            "an acknowledged rule covers this, so later reports will not fail for it; \
         to see its fix, remove that [[acknowledge]]"
                .to_owned()
        });
    let complete = |statement: Statement| {
        statement
            .with_remarks(caveat.or(unchecked))
            .with_remarks(acknowledged)
            .with_details(new().skip(1).map(|cause| cause.text.clone()))
    };
    let causes = cells::with_count(&first.text, new().count() - 1);
    match &first.problem {
        Some(harm) => vec![problem(harm), complete(Statement::new(LabelV1::Cause, causes))],
        None => vec![complete(problem(&causes))],
    }
}

fn describe_unknown(cluster: &ClusterRowV1, name: &str) -> String {
    let mut clause = format!("{name}: {}", cells::first_of(&cluster.unknown));
    let open: Vec<_> = cluster.open_causes().filter(|cause| cause.state < CauseStateV1::Fixed).collect();
    if cluster.status == StatusV1::Unknown && !open.is_empty() {
        clause += &format!("; its last known problem is that {}", cells::first_of(open));
    }
    clause
}
