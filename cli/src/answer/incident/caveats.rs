//! Says what was not read or not understood of whole logs, and what was assumed about them.

use std::collections::{BTreeMap, BTreeSet};

use callboard_text::count_with_noun;
use callboard_text::phrases::{display_host, join_list, quoted_name, quoted_path};
use callboard_validator::logs::{ClockDoubt, ClockShift, LogDiagnosis, LogSummary};

use super::{LogFiles, clock};

/// A file in a folder that was not read.
pub(crate) struct SkippedFile {
    pub(crate) name: String,
    pub(crate) why: String,
    /// Whether it is binary, or a saved answer. Such files lie beside logs, and do not make their answer unknown.
    pub(crate) is_expected: bool,
}

/// The clauses about whole logs.
#[derive(Default)]
pub(super) struct Caveats {
    /// The reasons why an incident may be missing.
    pub(super) unread: Vec<String>,
    /// The reasons why a time may be wrong.
    pub(super) open_times: Vec<String>,
    pub(super) remarks: Vec<String>,
}

/// Names the first of some logs, and counts the others.
pub(super) fn name_files(indexes: &[usize], files: &LogFiles) -> String {
    let first = match files[indexes[0]].0.as_str() {
        "" | "-" => "this text".to_owned(),
        name => quoted_path(name),
    };
    match indexes.iter().filter(|index| **index != indexes[0]).count() {
        0 => first,
        more => format!("{first} and {}", count_with_noun(more, "more file")),
    }
}

/// Groups the indexes of logs by something that has few values.
fn group<K: PartialEq>(pairs: impl Iterator<Item = (usize, K)>) -> Vec<(K, Vec<usize>)> {
    let mut groups: Vec<(K, Vec<usize>)> = Vec::new();
    for (index, key) in pairs {
        match groups.iter_mut().find(|(known, _)| *known == key) {
            Some((_, indexes)) => indexes.push(index),
            None => groups.push((key, vec![index])),
        }
    }
    groups
}

fn is_blank(file: LogSummary) -> bool {
    file.record_count == 0 && !file.has_samples
}

impl Caveats {
    pub(super) fn of(diagnosis: &LogDiagnosis, files: &LogFiles, skipped: &[SkippedFile]) -> Caveats {
        let mut caveats = Caveats::default();
        caveats.add_clocks(diagnosis, files);
        caveats.add_unread_lines(files);
        caveats.add_gaps(diagnosis, files);
        caveats.add_skipped(skipped);
        caveats
    }

    fn add_clocks(&mut self, diagnosis: &LogDiagnosis, files: &LogFiles) {
        for (doubt, indexes) in group(diagnosis.clock_doubts.iter().copied()) {
            let is_left_out = matches!(doubt, ClockDoubt::FitsTwoDates | ClockDoubt::FitsTwoOffsets);
            let list = if is_left_out { &mut self.unread } else { &mut self.open_times };
            list.push(clock::describe_doubt(doubt, &indexes, files));
        }
        // A log whose zone was only assumed has its sentence already.
        let assumed = diagnosis.clock_doubts.iter().filter(|(_, doubt)| matches!(doubt, ClockDoubt::Zone(_)));
        let assumed = BTreeSet::from_iter(assumed.map(|(index, _)| *index));
        let shifts = diagnosis.clock_shifts.iter().filter(|shift| !assumed.contains(&shift.file_index));
        // Extended Events files are always in UTC.
        let shifts = shifts.filter(|shift| shift.is_inferred || files[shift.file_index].1.xel.is_none());
        for (shift, indexes) in
            group(shifts.map(|shift| (shift.file_index, ClockShift { file_index: 0, ..*shift })))
        {
            self.remarks.push(clock::describe_shift(&shift, &indexes, files));
        }
    }

    fn add_unread_lines(&mut self, files: &LogFiles) {
        let names = |fits: fn(LogSummary) -> bool| {
            let indexes = Vec::from_iter((0..files.len()).filter(|index| fits(files[*index].1)));
            (!indexes.is_empty()).then(|| name_files(&indexes, files))
        };
        let first_line =
            |line: fn(&LogSummary) -> Option<usize>| files.iter().find_map(|(_, summary)| line(summary));
        if let Some(names) = names(|file| file.is_translated) {
            self.unread.push(format!("the language of {names} is not English, so only states and error numbers were read, and no stop or crash; add cluster.log or the Application log for those"));
        }
        if let Some((names, line)) =
            names(|file| file.first_unread_line.is_some()).zip(first_line(|file| file.first_unread_line))
        {
            self.unread.push(format!("some replica states in {names} are cut off or have no time, first in line {line}; use the ERRORLOG files themselves, or `Export-Csv`"));
        }
        if let Some(names) = names(|file| file.xel.is_some_and(|read| read.is_damaged)) {
            self.unread.push(format!("some events in {names} are damaged, and were left out"));
        }
        if let Some(names) = names(|file| file.xel.is_some_and(|read| read.is_cut)) {
            self.unread.push(format!("the end of {names} is cut off, so the last events are missing"));
        }
        if let Some(names) = names(LogSummary::has_unknown_format) {
            self.unread.push(format!("most lines of {names} are in a format that callboard does not know"));
        }
        if let Some((names, line)) =
            names(|file| file.truncated_at_line.is_some()).zip(first_line(|file| file.truncated_at_line))
        {
            self.unread.push(format!("the logs have too many failures; those in {names} are left out, from line {line} on; name fewer logs"));
        }
        if let Some(names) = names(|file| is_blank(file) && file.xel.is_none() && !file.has_unknown_format())
        {
            self.unread.push(format!("there are no log records in {names}"));
        }
        // Other sessions, and files without any event, are normal in a LOG folder.
        if files.iter().all(|(_, file)| is_blank(*file)) {
            let whole = names(|file| file.xel.is_some_and(|read| !read.is_cut && !read.is_damaged));
            self.unread.extend(
                whole.map(|names| format!("no event in {names} is about a cluster or a server's health")),
            );
        } else if let Some(names) = names(|file| is_blank(file) && file.xel.is_some() && file.line_count > 0)
        {
            self.remarks.push(format!("no event in {names} is about a cluster or a server's health"));
        }
    }

    fn add_gaps(&mut self, diagnosis: &LogDiagnosis, files: &LogFiles) {
        if !diagnosis.files_after_gaps.is_empty() {
            let names = name_files(&diagnosis.files_after_gaps, files);
            self.remarks
                .push(format!("the error log before {names} is missing, so the history has a gap there"));
        }
        if !diagnosis.overlapping_files.is_empty() {
            let names = name_files(&diagnosis.overlapping_files, files);
            self.open_times.push(format!("the start in {names} is logged before the end of the previous log, so a clock was wrong; the downtime can be longer than shown"));
        }
        if !diagnosis.unassigned_files.is_empty() {
            let names = name_files(&diagnosis.unassigned_files, files);
            self.unread.push(format!("no server is named in {names}, so those samples were not used; keep each server's .xel files in one folder with its ERRORLOG"));
        }
        if let Some(time) = diagnosis.dropped_before {
            let time = time.date_time.strftime("%Y-%m-%d %H:%M");
            self.unread
                .push(format!("the logs have too many records, so the oldest were left out, up to {time}"));
        }
        if diagnosis.has_dropped_samples {
            self.remarks.push("the oldest samples of the .xel files were left out; name fewer files for the reasons of old incidents".to_owned());
        }
        if diagnosis.omitted_incident_count > 0 {
            let count = count_with_noun(diagnosis.omitted_incident_count, "older incident");
            self.remarks.push(format!("left out: {count}; name fewer logs to see them"));
        }
        if !diagnosis.servers_named_by_folder.is_empty() {
            let names =
                join_list(diagnosis.servers_named_by_folder.iter().map(|name| display_host(name)), "and");
            self.remarks.push(format!(
                "these server names are taken from their folders, because no log has them: {names}"
            ));
        }
    }

    fn add_skipped(&mut self, skipped: &[SkippedFile]) {
        let mut by_reason: BTreeMap<&String, Vec<&SkippedFile>> = BTreeMap::new();
        skipped.iter().for_each(|file| by_reason.entry(&file.why).or_default().push(file));
        for (why, alike) in by_reason {
            let name = quoted_name(&alike[0].name);
            let list = if alike[0].is_expected { &mut self.remarks } else { &mut self.unread };
            list.push(match alike.len() - 1 {
                0 => format!("{name} was not read: {why}"),
                more => format!("{name} and {} like it were not read: {why}", count_with_noun(more, "file")),
            });
        }
    }
}
