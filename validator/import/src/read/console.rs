//! Reads text as people copy it from a console: prompts, tables, lists, CSV and remarks, in any order.

use super::command::{ConsoleCommand, PastedCommandForm};
use super::known::{KnownNames, is_default_resource_name};
use super::{cluster_exe, cut, delimited, directory, list, missing_result, paste, query, table};
use crate::keys;
use crate::record::{ExportRecord, ObjectKind, ParsedExport, is_table_heading, normalize_property_name};
use crate::states::is_valid_state_for;

const OUTSIDE_LISTING_MESSAGE: &str = "a line outside any table or list";

/// A numbered line of console output, without the quote marks or margin that a mail or script added.
#[derive(Debug, Clone, Copy)]
pub(super) struct ConsoleLine<'a> {
    pub(super) number: usize,
    pub(super) text: &'a str,
}

/// Information from the rest of a pasted console text, such as the command and known names, that helps to
/// parse one of its tables or lists.
pub(super) struct ConsoleParseContext<'a> {
    /// The command that printed the table or list.
    pub(super) command: ConsoleCommand<'a>,
    pub(super) known_names: &'a KnownNames,
    /// The number of the file's last line, if that has no line end.
    unterminated_last_line: Option<usize>,
}

impl ConsoleParseContext<'_> {
    /// Whether a line is the file's last and has no line end, so that it may be cut off.
    pub(super) fn is_unterminated_last_line(&self, line: usize) -> bool {
        self.unterminated_last_line == Some(line)
    }
}

pub(super) fn read_console_text(text: &str, export: &mut ParsedExport) {
    let rest = super::fact_rows::take_rows(text, export);
    let text = paste::strip_markup(rest.as_deref().unwrap_or(text));
    let lines = paste::split_clean_lines(&text);
    let last_line = lines.last().map_or(0, |line| line.number);
    let unterminated = (!text.ends_with('\n')).then_some(last_line);
    let built_in = KnownNames::new(&[]);
    let mut found = read_command_blocks(&lines, &built_in, unterminated);
    let is_whole =
        |record: &&ExportRecord| record.properties.iter().all(|property| Some(property.line) != unterminated);
    let known = KnownNames::new(&found.records[..found.records.iter().take_while(is_whole).count()]);
    // The names that one listing shows can settle rows of another, also of an earlier one.
    if built_in.was_any_name_looked_up() {
        found = read_command_blocks(&lines, &known, unterminated);
    }
    infer_kinds_from_names(&mut found.records, &known);
    cut::check_truncated_end(&mut found, unterminated, last_line, &known);
    export.append(found);
}

/// Splits console text at its commands, and reads the output below each.
fn read_command_blocks(
    lines: &[ConsoleLine<'_>],
    known: &KnownNames,
    unterminated: Option<usize>,
) -> ParsedExport {
    let mut export = ParsedExport::default();
    let mut awaits_output = false;
    for block in lines.chunk_by(|_, next| ConsoleCommand::parse(next.text).is_none()) {
        let typed = ConsoleCommand::parse(block[0].text);
        let mut command = typed.unwrap_or_default();
        match command.pasted_form {
            PastedCommandForm::NamedInErrorMessage => export
                .findings
                .push((block[0].number, "a command failed here, so its output is missing".to_owned())),
            PastedCommandForm::NamedInSentence => {
                export.push_skipped_item(block[0].number, OUTSIDE_LISTING_MESSAGE);
            }
            // A script prints its output after its last command, and it is open which command printed what.
            PastedCommandForm::WithoutPrompt if awaits_output => command.output_object_kind = None,
            _ => {}
        }
        let (body, first) = (&block[usize::from(typed.is_some())..], export.records.len());
        let prints_listing =
            typed.is_some_and(|typed| typed.output_object_kind.is_some_and(|kind| kind != ObjectKind::Other));
        awaits_output = command.pasted_form == PastedCommandForm::WithoutPrompt
            && (prints_listing || awaits_output)
            && body.iter().all(|line| line.text.is_empty());
        read_command_output(
            body,
            ConsoleParseContext { command, known_names: known, unterminated_last_line: unterminated },
            &mut export,
        );
        directory::name_account_from_command_line(command.text, &mut export.records[first..]);
        if ["Get-ClusterCheckpoint", "Get-ClusterResource | Get-ClusterCheckpoint"]
            .iter()
            .any(|all| all.eq_ignore_ascii_case(command.text))
            && export.records[first..]
                .iter()
                .any(|record| record.infer_kind() == Some(ObjectKind::Checkpoint))
        {
            export.fully_listed_kinds.insert(ObjectKind::Checkpoint);
        }
    }
    export
}

/// Reads the tables and lists below one command. Only the first recognized one counts as that command's
/// output.
fn read_command_output(
    mut rest: &[ConsoleLine<'_>],
    mut context: ConsoleParseContext<'_>,
    export: &mut ParsedExport,
) {
    let (cluster, start) = (context.command.target_cluster(), export.records.len());
    let mut was_list = false;
    while let [line, ..] = rest {
        if line.text.trim_matches([',', ';', '\t', ' ']).is_empty()
            || line.text.starts_with("sep=")
            || query::is_line_of_query(line.text)
        {
            rest = &rest[1..];
            continue;
        }
        let first = export.records.len();
        let as_table = read_single_property_output(line, &context, export)
            .or_else(|| directory::read_setspn(rest, export))
            .or_else(|| missing_result::read_messages(rest, export))
            .or_else(|| query::read_query_result(rest, export))
            .or_else(|| cluster_exe::read_listing(rest, &context, export))
            .or_else(|| table::read_table(rest, &context, export))
            .or_else(|| delimited::read_delimited_table(rest, export));
        let taken = as_table.or_else(|| list::read_list_object(rest, export));
        if taken.is_none() {
            export.push_skipped_row(line.number, query::looks_like_row(line.text), OUTSIDE_LISTING_MESSAGE);
        }
        rest = &rest[taken.unwrap_or(1)..];
        let (earlier, records) = export.records[start..].split_at_mut(first - start);
        let Some(sample) = records.first() else { continue };
        // Each object of a list is read by itself, and the last one may be cut off.
        let is_list = as_table.is_none();
        let follows_list = std::mem::replace(&mut was_list, is_list);
        let is_last =
            rest.iter().all(|line| line.text.is_empty() || context.is_unterminated_last_line(line.number));
        let above = earlier
            .last()
            .filter(|above| is_list && follows_list && has_same_properties(above, sample, is_last));
        let (hint, is_partial, listing) = match above {
            Some(above) => {
                (above.command_output_kind, above.is_from_partial_listing, above.listing_start_line)
            }
            None => {
                (context.command.output_kind_fitting_record(sample), context.command.is_filtered, line.number)
            }
        };
        for record in &mut *records {
            (record.command_output_kind, record.listing_start_line) = (hint, listing);
            record.is_from_partial_listing |= is_partial;
            record.cluster_argument = cluster.map(str::to_owned);
            if record.infer_kind().is_some_and(|kind| {
                !matches!(
                    kind,
                    ObjectKind::Account | ObjectKind::Replica | ObjectKind::SqlRow | ObjectKind::Parameter
                )
            }) {
                cut::mark_unclosed_brackets_unreadable(record);
            }
        }
        if records[0].infer_kind().is_some() {
            context.command = ConsoleCommand::default();
        }
    }
}

/// Whether an object in `Format-List` output has the same properties as the one above it. The last object of
/// a file may have only the first few.
fn has_same_properties(above: &ExportRecord, record: &ExportRecord, is_last: bool) -> bool {
    let (count, whole) = (record.properties.len(), above.properties.len());
    (count == whole || is_last && count < whole)
        && record
            .properties
            .iter()
            .zip(&above.properties)
            .all(|(property, other)| property.name == other.name)
}

/// Reads the number that `(Get-Cluster).Property` prints.
fn read_single_property_output(
    line: &ConsoleLine<'_>,
    context: &ConsoleParseContext<'_>,
    export: &mut ParsedExport,
) -> Option<usize> {
    let (name, value) = (context.command.queried_cluster_property()?, line.text.trim());
    keys::lookup_property(ObjectKind::Cluster, &normalize_property_name(name))
        .filter(|_| value.parse::<u32>().is_ok())?;
    export.records.push(ExportRecord::new(ObjectKind::Cluster, line.number).with_text_property(name, value));
    Some(1)
}

/// Infers the kind of cluster object, such as nodes or roles, that a table lists from the names in its rows.
/// This is for tables with only `Name` and `State`, pasted without their command.
fn infer_kinds_from_names(records: &mut [ExportRecord], known: &KnownNames) {
    for listing in records.chunk_by_mut(|item, next| item.listing_start_line == next.listing_start_line) {
        let fits = |kind| {
            let has_state = |record: &ExportRecord| {
                record.get_text("state").is_some_and(|state| is_valid_state_for(kind, state))
            };
            let is_undecided = |record: &ExportRecord| {
                record.infer_kind().is_none()
                    && record.properties.iter().map(|item| &item.name).eq(["Name", "State"])
            };
            listing.iter().all(|record| is_undecided(record) && has_state(record))
                && listing
                    .iter()
                    .filter_map(|record| record.get_text("name"))
                    .any(|name| known.contains(kind, name))
        };
        // Roles and resources can both be listed with only their owner node.
        let is_resource = |record: &ExportRecord| {
            record.command_output_kind.is_none()
                && record.infer_kind() == Some(ObjectKind::Group)
                && record.get_text("name").is_some_and(is_default_resource_name)
        };
        let by_names = listing.iter().any(is_resource).then_some(ObjectKind::Resource);
        if let Some(kind) =
            [ObjectKind::Node, ObjectKind::Network].into_iter().find(|kind| fits(*kind)).or(by_names)
        {
            listing.iter_mut().for_each(|record| record.command_output_kind = Some(kind));
        }
    }
}

/// Whether a new table or list begins at the first of these lines.
pub(super) fn begins_listing(lines: &[ConsoleLine<'_>]) -> bool {
    let [first, ..] = lines else { return true };
    let words: Vec<&str> = first.text.split_whitespace().collect();
    table::begins_underlined_heading(lines)
        || first.text.trim_start().starts_with("Listing ")
        || cluster_exe::is_listing_heading(first.text)
        || list::split_property_line(first.text).is_some_and(|(name, _)| name.len() > 1)
        || is_table_heading(&words)
            && words
                .iter()
                .all(|word| is_table_heading(&[word, "State"]) || normalize_property_name(word) == "state")
}
