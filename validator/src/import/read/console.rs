//! Reads text as people copy it from a console: prompts, tables, lists, CSV and remarks, in any order.

use super::command::{Command, Source};
use super::known::{KnownNames, is_default_resource_name};
use super::{cluster_exe, cut, delimited, directory, list, paste, query, table};
use crate::import::keys;
use crate::import::record::{Export, Kind, Record, column, is_heading};
use crate::import::states::is_state_of;

const OUTSIDE: &str = "a line outside any table or list";

/// A line, without the marks that a mail or a script put in front of it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Line<'a> {
    pub(super) number: usize,
    pub(super) text: &'a str,
}

/// The surroundings of a listing.
pub(super) struct Context<'a> {
    /// The command above it.
    pub(super) command: Command<'a>,
    pub(super) known: &'a KnownNames,
    /// The number of the file's last line, if that has no line end.
    unterminated: Option<usize>,
}

impl Context<'_> {
    /// Whether the file may have been cut off in this line.
    pub(super) fn is_unterminated(&self, line: usize) -> bool {
        self.unterminated == Some(line)
    }
}

pub(super) fn read(text: &str, export: &mut Export) {
    let text = paste::without_markup(text);
    let lines = paste::lines(&text);
    let last_line = lines.last().map_or(0, |line| line.number);
    let unterminated = (!text.ends_with('\n')).then_some(last_line);
    let built_in = KnownNames::new(&[]);
    let mut found = read_blocks(&lines, &built_in, unterminated);
    let is_whole = |record: &&Record| record.properties.iter().all(|one| Some(one.line) != unterminated);
    let known = KnownNames::new(&found.records[..found.records.iter().take_while(is_whole).count()]);
    // The names that one listing shows can settle rows of another, also of an earlier one.
    if built_in.was_consulted() {
        found = read_blocks(&lines, &known, unterminated);
    }
    recognize_by_names(&mut found.records, &known);
    cut::check_end(&mut found, unterminated, last_line, &known);
    export.append(found);
}

/// Reads each command with the lines below it.
fn read_blocks(lines: &[Line<'_>], known: &KnownNames, unterminated: Option<usize>) -> Export {
    let mut export = Export::default();
    let mut awaits_output = false;
    for block in lines.chunk_by(|_, next| Command::parse(next.text).is_none()) {
        let typed = Command::parse(block[0].text);
        let mut command = typed.unwrap_or_default();
        match command.source {
            Source::Error => export
                .reports
                .push((block[0].number, "a command failed here, so its output is missing".to_owned())),
            Source::Mention => export.skip(block[0].number, OUTSIDE),
            // A script prints its output after its last command, and it is open which command printed what.
            Source::Script if awaits_output => command.prints = None,
            _ => {}
        }
        let (body, first) = (&block[usize::from(typed.is_some())..], export.records.len());
        let prints_listing = typed.is_some_and(|typed| typed.prints.is_some_and(|kind| kind != Kind::Other));
        awaits_output = command.source == Source::Script
            && (prints_listing || awaits_output)
            && body.iter().all(|line| line.text.is_empty());
        read_output(body, Context { command, known, unterminated }, &mut export);
        directory::name_from_command(command.text, &mut export.records[first..]);
        if ["Get-ClusterCheckpoint", "Get-ClusterResource | Get-ClusterCheckpoint"]
            .iter()
            .any(|all| all.eq_ignore_ascii_case(command.text))
            && export.records[first..].iter().any(|record| record.recognized() == Some(Kind::Checkpoint))
        {
            export.complete.insert(Kind::Checkpoint);
        }
    }
    export
}

/// Reads the lines below one command. The command explains only its own output, which is the first listing.
fn read_output(mut rest: &[Line<'_>], mut context: Context<'_>, export: &mut Export) {
    let (cluster, start) = (context.command.cluster(), export.records.len());
    let mut was_list = false;
    while let [line, ..] = rest {
        if line.text.trim_matches([',', ';', '\t', ' ']).is_empty() || line.text.starts_with("sep=") {
            rest = &rest[1..];
            continue;
        }
        let first = export.records.len();
        let as_table = bare_value(line, &context, export)
            .or_else(|| directory::read_setspn(rest, export))
            .or_else(|| query::read(rest, export))
            .or_else(|| cluster_exe::read(rest, &context, export))
            .or_else(|| table::read(rest, &context, export))
            .or_else(|| delimited::read(rest, export));
        let taken = as_table.or_else(|| list::read(rest, export));
        if taken.is_none() {
            export.skip_row(line.number, query::has_mode(line.text), OUTSIDE);
        }
        rest = &rest[taken.unwrap_or(1)..];
        let (earlier, records) = export.records[start..].split_at_mut(first - start);
        let Some(sample) = records.first() else { continue };
        // Each object of a list is read by itself, and the last one may be cut off.
        let is_list = as_table.is_none();
        let follows_list = std::mem::replace(&mut was_list, is_list);
        let is_last = rest.iter().all(|line| line.text.is_empty() || context.is_unterminated(line.number));
        let above =
            earlier.last().filter(|above| is_list && follows_list && continues(above, sample, is_last));
        let (hint, is_partial, listing) = match above {
            Some(above) => (above.hint, above.is_partial, above.listing),
            None => (context.command.hint_for(sample), context.command.is_filtered, line.number),
        };
        for record in &mut *records {
            (record.hint, record.listing) = (hint, listing);
            record.is_partial |= is_partial;
            record.asked_of = cluster.map(str::to_owned);
            if record
                .recognized()
                .is_some_and(|kind| !matches!(kind, Kind::Account | Kind::Replica | Kind::Parameter))
            {
                cut::drop_unbalanced(record);
            }
        }
        if records[0].recognized().is_some() {
            context.command = Command::default();
        }
    }
}

/// Whether a record has the properties of the one above it. The last record may have only the first of them.
fn continues(above: &Record, record: &Record, is_last: bool) -> bool {
    let (count, whole) = (record.properties.len(), above.properties.len());
    (count == whole || is_last && count < whole)
        && record.properties.iter().zip(&above.properties).all(|(one, other)| one.name == other.name)
}

/// Reads the number that `(Get-Cluster).Property` prints.
fn bare_value(line: &Line<'_>, context: &Context<'_>, export: &mut Export) -> Option<usize> {
    let (name, value) = (context.command.cluster_property()?, line.text.trim());
    keys::of(Kind::Cluster, &column(name)).filter(|_| value.parse::<u32>().is_ok())?;
    export.records.push(Record::new(Kind::Cluster, line.number).with(name, value));
    Some(1)
}

/// Settles the kind of listings that have no command and too few columns, by the names in them.
fn recognize_by_names(records: &mut [Record], known: &KnownNames) {
    for listing in records.chunk_by_mut(|one, next| one.listing == next.listing) {
        let fits = |kind| {
            let has_state =
                |record: &Record| record.text("state").is_some_and(|state| is_state_of(kind, state));
            let is_open = |record: &Record| {
                record.recognized().is_none()
                    && record.properties.iter().map(|one| &one.name).eq(["Name", "State"])
            };
            listing.iter().all(|record| is_open(record) && has_state(record))
                && listing
                    .iter()
                    .filter_map(|record| record.text("name"))
                    .any(|name| known.contains(kind, name))
        };
        // Roles and resources can both be listed with only their owner node.
        let is_resource = |record: &Record| {
            record.hint.is_none()
                && record.recognized() == Some(Kind::Group)
                && record.text("name").is_some_and(is_default_resource_name)
        };
        let by_names = listing.iter().any(is_resource).then_some(Kind::Resource);
        if let Some(kind) = [Kind::Node, Kind::Network].into_iter().find(|kind| fits(*kind)).or(by_names) {
            listing.iter_mut().for_each(|record| record.hint = Some(kind));
        }
    }
}

/// Whether a table, a list or another listing begins with these lines.
pub(super) fn begins_block(lines: &[Line<'_>]) -> bool {
    let [first, ..] = lines else { return true };
    let words: Vec<&str> = first.text.split_whitespace().collect();
    table::is_underlined(lines)
        || first.text.trim_start().starts_with("Listing ")
        || cluster_exe::is_heading(first.text)
        || list::property(first.text).is_some_and(|(name, _)| name.len() > 1)
        || is_heading(&words)
            && words.iter().all(|word| is_heading(&[word, "State"]) || column(word) == "state")
}
