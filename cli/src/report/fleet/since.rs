//! Pairs each cluster with its earlier row, and finds what was not read again.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_validator::words::names::{folded, same_name};
use jiff::{SignedDuration, Timestamp};

use super::row::{Row, parse_time};
use super::stored::EarlierRow;
use super::{causes, decisions, jobs, unknown};
use crate::answer::checkup;
use crate::answer::fleet::reasons::{self, EXPORT, RESULT};
use crate::cluster_exports::grouping::is_named_after;
use crate::json::checkup::StatusV1;
use crate::json::fleet::{CauseStateV1, ClusterCauseV1, ClusterReadingV1, ClusterRowV1};

/// The age at which a result is stale, counted from the newest result of the same run.
const STALE_AGE: SignedDuration = SignedDuration::from_hours(48);

/// Compares the rows with the earlier ones, adds those that are missing, and puts the worst first.
/// `is_one_collection` says that all results should be of the same day.
pub(crate) fn compare(rows: Vec<Row>, earlier: &[EarlierRow], is_one_collection: bool) -> Vec<Row> {
    let newest = rows.iter().flat_map(Row::times).max();
    let mut all = Vec::new();
    for (mut row, before) in pair(rows, earlier) {
        row.json.readings.sort();
        let oldest = row.times().min();
        row.json.read_at = oldest.map(|time| time.to_string());
        let stale = find_stale(&row, before.map(|before| &before.json), newest.filter(|_| is_one_collection));
        let is_stale = stale.is_some();
        row.json.unknown.extend(stale);
        for cause in &mut row.json.causes {
            cause.first_seen.clone_from(&row.json.read_at);
        }
        if let Some(before) = before {
            carry_readings(&mut row, &before.json);
        }
        unknown::add_doubts(&mut row);

        if let Some(before) = before {
            jobs::add_lost(&mut row, before);
            decisions::compare(&mut row, before);
            jobs::reopen_stopped(&mut row.json, before);
            // The causes of an excluded instance leave the history, but nobody has fixed them.
            if row.excludes_result_of(&before.json) {
                row.json.causes.retain(|cause| cause.state != CauseStateV1::Fixed);
            }
        }
        causes::make_keys_unique(&mut row.json.causes);
        conclude(&mut row.json, is_stale);
        for reason in &mut row.json.unknown {
            reason.first_seen = newest.map(|time| time.to_string());
            if let Some(before) = before {
                unknown::compare(reason, before);
            }
        }
        all.push(row);
    }
    all.sort_by_cached_key(|Row { json, urgency, .. }| {
        let interest = (
            json.is_worse(),
            Reverse(*urgency),
            !json.causes.is_empty(),
            json.lacks_comparison,
            json.warnings > 0,
        );
        (json.status, Reverse(interest), folded(&json.name), json.nodes.clone(), json.path.clone())
    });
    all
}

/// Sets the verdict. A file that is missing hides no problem that the others show.
fn conclude(row: &mut ClusterRowV1, is_stale: bool) {
    if is_stale || row.status == StatusV1::NothingToFix && !row.unknown.is_empty() {
        row.status = StatusV1::Unknown;
    }
    row.word = checkup::headline(row.status).word;
}

/// Finds the earlier row of each cluster, and adds a row for each earlier cluster that was not read.
fn pair(rows: Vec<Row>, earlier: &[EarlierRow]) -> Vec<(Row, Option<&EarlierRow>)> {
    let (read, mut unread): (Vec<Row>, Vec<Row>) = rows.into_iter().partition(Row::was_read);
    let mut by_name: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (at, row) in earlier.iter().enumerate() {
        by_name.entry(folded(&row.json.name)).or_default().push(at);
    }
    let mut candidates = Vec::new();
    for (at, Row { json: row, .. }) in read.iter().enumerate() {
        for &old in by_name.get(&folded(&row.name)).into_iter().flatten() {
            let before = &earlier[old].json;
            let shared =
                row.nodes.iter().filter(|node| before.nodes.iter().any(|one| same_name(one, node))).count();
            if shared > 0 || before.nodes.is_empty() {
                candidates.push((Reverse((shared, count_same_path_ends(row, before))), at, old));
            }
        }
    }
    candidates.sort();
    let mut pairs: Vec<(Row, Option<&EarlierRow>)> = read.into_iter().map(|row| (row, None)).collect();
    let mut left: Vec<Option<&EarlierRow>> = earlier.iter().map(Some).collect();
    for (_, at, old) in candidates {
        if pairs[at].1.is_none() {
            pairs[at].1 = left[old].take();
        }
    }
    for stored in left.into_iter().flatten() {
        let before = &stored.json;
        let files: Vec<Row> = unread.extract_if(.., |files| are_files_of(files, before)).collect();
        let was_cluster = !before.nodes.is_empty() || !before.causes.is_empty() || before.unknown.is_empty();
        if was_cluster || !files.is_empty() {
            pairs.push((not_read_again(before, files), Some(stored)));
        }
    }
    pairs.extend(unread.into_iter().map(|row| (row, None)));
    pairs
}

/// Counts the parts at the end of two paths that are equal. That tells two estates of one cluster apart.
fn count_same_path_ends(one: &ClusterRowV1, other: &ClusterRowV1) -> usize {
    let Some((one, other)) = one.path.as_ref().zip(other.path.as_ref()) else { return 0 };
    one.rsplit('/').zip(other.rsplit('/')).take_while(|(one, other)| one == other).count()
}

fn are_files_of(files: &Row, cluster: &ClusterRowV1) -> bool {
    let servers = cluster.nodes.iter().chain(cluster.readings.iter().map(|reading| &reading.server));
    let mut names = servers.chain([&cluster.name]);
    let file_name = cluster.path.as_ref().and_then(|path| path.rsplit('/').next());
    file_name == Some(files.json.name.as_str())
        || same_name(&files.json.name, &cluster.name)
        || names.any(|name| files.unreadable.iter().any(|file| is_named_after(file, name)))
}

fn not_read_again(before: &ClusterRowV1, files: Vec<Row>) -> Row {
    let mut row = Row::unread(before.name.clone());
    row.json.nodes.clone_from(&before.nodes);
    row.json.path = files.first().and_then(|first| first.json.path.clone());
    row.json.unknown = files.into_iter().flat_map(|files| files.json.unknown).collect();
    if row.json.unknown.is_empty() {
        row.json.unknown.push(reasons::missing_cluster());
    }
    row
}

fn find_reading<'a>(row: &'a ClusterRowV1, wanted: &ClusterReadingV1) -> Option<&'a ClusterReadingV1> {
    row.readings.iter().find(|one| one.part == wanted.part && same_name(&one.server, &wanted.server))
}

fn find_stale(row: &Row, before: Option<&ClusterRowV1>, newest: Option<Timestamp>) -> Option<ClusterCauseV1> {
    row.json.readings.iter().find_map(|reading| {
        let time = parse_time(reading.read_at.as_deref())?;
        if let Some(age) = newest.map(|newest| newest.duration_since(time)).filter(|age| *age >= STALE_AGE) {
            return Some(reasons::older_than_others(reading, age));
        }
        let earlier = parse_time(find_reading(before?, reading)?.read_at.as_deref())?;
        (time <= earlier).then(|| reasons::not_renewed(reading))
    })
}

/// Reports what the earlier report had read and this one has not, and keeps it for the next.
fn carry_readings(row: &mut Row, before: &ClusterRowV1) {
    let Some(servers) = &row.servers else {
        row.json.readings.clone_from(&before.readings);
        row.json.read_at.clone_from(&before.read_at);
        return;
    };
    let has_left = |server: &str| {
        let host = server.split('\\').next().unwrap_or(server);
        // A damaged file may have lost the rows that name the server.
        row.unreadable.is_empty()
            && !server.is_empty()
            && !servers.contains(&folded(server))
            && !row.instances.all.contains(&folded(server))
            && (!row.instances.all.is_empty() || !servers.contains(&folded(host)))
    };
    let is_file = |reading: &ClusterReadingV1| [RESULT, EXPORT].contains(&reading.part.as_str());
    // An instance that is excluded from now on takes the comparisons with it along.
    let is_narrowed = row.excludes_result_of(before);
    let is_excluded = |old: &ClusterReadingV1| {
        is_narrowed && (!is_file(old) || row.instances.excluded.contains(&folded(&old.server)))
    };
    // A node can stay in the cluster without a replica. It then has no result, but still has its export.
    let former_hosts = row.inventory.former_hosts(&before.objects);
    let is_of_former_replica = |old: &ClusterReadingV1| {
        former_hosts.contains(&folded(&old.server)) && ![EXPORT, "service"].contains(&old.part.as_str())
    };
    // The collector's file counts as an export without a server only in a week in which no instance answers.
    let has_export = row.json.readings.iter().any(|reading| reading.part == EXPORT);
    let is_superseded = |old: &ClusterReadingV1| has_export && old.part == EXPORT && old.server.is_empty();
    let is_missing = |old: &&ClusterReadingV1| {
        find_reading(&row.json, old).is_none()
            && !is_superseded(old)
            && !has_left(&old.server)
            && !is_excluded(old)
            && !is_of_former_replica(old)
    };
    let missing: Vec<&ClusterReadingV1> = before.readings.iter().filter(is_missing).collect();
    // Without the file of one server, the lists of the others are not compared either.
    let lacks_file = missing.iter().any(|reading| is_file(reading)) || !row.json.unknown.is_empty();
    // The CONNECT permissions of a server can be judged only with the accounts of its partners.
    let connect = ReplicaCheck::Connect.name();
    let lacks_others = missing.iter().any(|reading| reading.part != connect);
    for reading in missing {
        let is_explained = reading.part == connect && lacks_others
            || row.unreadable.iter().any(|file| is_named_after(file, &reading.server))
            || row.instances.unread.iter().any(|server| same_name(server, &reading.server));
        if !is_explained && (is_file(reading) || !lacks_file) {
            row.json.unknown.push(reasons::missing(reading));
        }
        row.json.readings.push(reading.clone());
    }
    row.json.readings.sort();
}
