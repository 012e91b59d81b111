//! Parses the command above some output, to learn which objects it prints and from which cluster.

use callboard_check::words::names::strip_prefix_ignore_case;

use super::list::split_property_line;
use super::prose::is_sentence;
use crate::recognize::kind_has_property;
use crate::record::{ExportRecord, ObjectKind, lowercase_alphanumerics};
use crate::states::{is_state_name, is_valid_state_for};

const MAX_COMMAND_LENGTH: usize = 2048;
const MAX_PIPELINE_NESTING: usize = 4;
/// The verbs of the cluster cmdlets that print the objects they have read or changed.
const CMDLET_VERBS: [&str; 9] = ["get", "start", "stop", "move", "add", "set", "new", "suspend", "resume"];
/// The PowerShell commands that format, sort or copy the objects they receive in a pipeline.
const FORMATTING_CMDLETS: &str = "ft fl fw format-table format-list format-wide select select-object sort sort-object out-string out-host \
    out-default oh more tee tee-object convertto-csv convertto-json";
/// The commands that pass on only some of the objects they receive in a pipeline.
const FILTERING_CMDLETS: &str = "? where where-object findstr select-string sls";
/// Commands that print nothing.
const COMMANDS_WITHOUT_OUTPUT: [&str; 7] =
    ["import-module", "ipmo", "cd", "cls", "clear", "sleep", "start-sleep"];
/// The cmdlets that print previously stored content, so that their name does not reveal the kind of output.
const CONTENT_READING_CMDLETS: [&str; 4] = ["get-content", "get-clipboard", "get-variable", "get-history"];

/// A command that was found on a line of pasted console text.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ConsoleCommand<'a> {
    pub(super) text: &'a str,
    pub(super) pasted_form: PastedCommandForm,
    /// The kind of object that the command prints. [`ObjectKind::Other`] for a cmdlet of another product.
    pub(super) output_object_kind: Option<ObjectKind>,
    /// Whether the command may print only some of the cluster's objects of its kind.
    pub(super) is_filtered: bool,
}

/// The form in which a command appears in pasted console text.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum PastedCommandForm {
    #[default]
    AfterPrompt,
    /// The command is on a line without a prompt, as in a script.
    WithoutPrompt,
    /// The cmdlet is only named in a sentence of the pasted text, and not typed as a command.
    NamedInSentence,
    /// The cmdlet is named in a PowerShell error message.
    NamedInErrorMessage,
    /// The kind of output is named by the `#TYPE` line of a CSV file, instead of by a command.
    CsvTypeLine,
}

impl<'a> ConsoleCommand<'a> {
    pub(super) fn parse(line: &'a str) -> Option<ConsoleCommand<'a>> {
        let line =
            Some(line.trim_start().trim_start_matches('"')).filter(|line| line.len() < MAX_COMMAND_LENGTH)?;
        if line.starts_with("#TYPE") {
            return Some(ConsoleCommand {
                text: line,
                pasted_form: PastedCommandForm::CsvTypeLine,
                output_object_kind: ObjectKind::from_name(line),
                is_filtered: false,
            });
        }
        let (text, source) = match strip_prompt(line) {
            Some(typed) => (typed, PastedCommandForm::AfterPrompt),
            None => parse_promptless_command(line)?,
        };
        let (prints, is_filtered) = if source == PastedCommandForm::NamedInErrorMessage {
            (None, false)
        } else {
            infer_statement_output(text, 0)
        };
        Some(ConsoleCommand { text, pasted_form: source, output_object_kind: prints, is_filtered })
    }

    /// Returns the cluster that the command addresses, unless that is a variable or this computer.
    pub(super) fn target_cluster(&self) -> Option<&'a str> {
        let words: Vec<&str> =
            self.text.split([' ', '(', ')']).flat_map(|part| part.split_inclusive('|')).collect();
        let words: Vec<&str> = words.into_iter().filter(|word| !word.is_empty()).collect();
        let is = |at: usize, word: &str| words[at].eq_ignore_ascii_case(word);
        let name = (0..words.len()).find_map(|at| match () {
            () if is(at, "-Cluster") || is(at, "-Name") && at > 0 && is(at - 1, "Get-Cluster") => {
                words.get(at + 1).copied()
            }
            () if is(at, "Get-Cluster") => {
                words.get(at + 1).copied().filter(|name| name.starts_with(|c| !"-|".contains(c)))
            }
            () => strip_prefix_ignore_case(words[at], "/cluster:")
                .or_else(|| strip_prefix_ignore_case(words[at], "-Cluster:")),
        })?;
        let name = name.trim_matches(['\'', '"', '|', ';']);
        let is_literal = name.starts_with(char::is_alphabetic) && !name.eq_ignore_ascii_case("localhost");
        (is_literal && self.pasted_form != PastedCommandForm::NamedInSentence && !name.contains('*'))
            .then_some(name)
    }

    /// Returns the property name if the command has the form `(Get-Cluster).Property`, which prints a bare
    /// value.
    pub(super) fn queried_cluster_property(&self) -> Option<&'a str> {
        strip_prefix_ignore_case(self.text, "(Get-Cluster).")
            .filter(|name| name.chars().all(char::is_alphanumeric))
    }

    /// Returns the kind of object that the command prints, if the record's properties fit that kind.
    pub(super) fn output_kind_fitting_record(&self, record: &ExportRecord) -> Option<ObjectKind> {
        let kind = self.output_object_kind?;
        let is_known = |name: &str, column: &str| {
            kind_has_property(kind, column)
                && (kind == ObjectKind::Service || !name.eq_ignore_ascii_case("Status"))
        };
        let was_asked_for = |name: &str| {
            self.pasted_form == PastedCommandForm::CsvTypeLine
                || self.text.contains('*')
                || lowercase_alphanumerics(self.text).contains(&lowercase_alphanumerics(name))
        };
        let properties = || record.properties.iter();
        let has_other_state = kind != ObjectKind::Service
            && record.get_text("state").is_some_and(|state| {
                !is_valid_state_for(kind, state)
                    && (is_state_name(state) || ["Running", "Stopped", "Off"].contains(&state))
            });
        let fits = !has_other_state
            && properties().any(|field| is_known(&field.name, &field.normalized_name))
            && properties()
                .all(|field| is_known(&field.name, &field.normalized_name) || was_asked_for(&field.name))
            && (self.pasted_form != PastedCommandForm::NamedInSentence
                || properties().any(|field| field.normalized_name != "name"));
        (fits || kind == ObjectKind::Other).then_some(kind)
    }
}

fn strip_prompt(line: &str) -> Option<&str> {
    let is_prompt = ["PS ", "PS>", "[PS] "].iter().any(|start| line.starts_with(start))
        || line.get(1..3) == Some(":\\")
        || line.starts_with('[') && line.contains("]: PS");
    let typed = line.split_once('>').filter(|_| is_prompt)?.1;
    Some(typed.trim_start_matches('>').trim())
}

fn parse_promptless_command(line: &str) -> Option<(&str, PastedCommandForm)> {
    let words = || line.split(|c: char| !c.is_alphanumeric() && c != '-');
    let first = line.trim_start_matches(['(', '$', ' ']);
    if strip_prefix_ignore_case(first, "Get-").is_some()
        || first.split([' ', ':', '|']).next().and_then(cluster_cmdlet_noun).is_some()
    {
        let has_arguments = line.contains(['|', '"', '\'']) || line.contains(" -");
        let source = match split_property_line(line) {
            Some((_, message)) if !message.is_empty() => PastedCommandForm::NamedInErrorMessage,
            _ if !has_arguments && line.split(' ').nth(2).is_some() && is_sentence(line) => {
                PastedCommandForm::NamedInSentence
            }
            _ if !has_arguments && line.split(' ').nth(1).is_some_and(|word| word.ends_with([':', 's'])) => {
                PastedCommandForm::NamedInSentence
            }
            _ => PastedCommandForm::WithoutPrompt,
        };
        return Some((line.trim_start_matches(['$', ' ']).trim_end_matches(':'), source));
    }
    // A cell or a property can name a cmdlet too.
    if !line.contains('-') || line.contains(" : ") || line.contains("  ") || line.contains("\",\"") {
        return None;
    }
    let mut cmdlets = words().filter(|word| cluster_cmdlet_noun(word).is_some());
    let (only, other) = (cmdlets.next()?, cmdlets.next());
    Some((if other.is_none() { only } else { "" }, PastedCommandForm::NamedInSentence))
}

/// Returns the noun of a cmdlet of the module FailoverClusters.
fn cluster_cmdlet_noun(word: &str) -> Option<&str> {
    let (verb, noun) = word.split_once('-')?;
    (CMDLET_VERBS.iter().any(|known| known.eq_ignore_ascii_case(verb))
        && strip_prefix_ignore_case(noun, "Cluster").is_some())
    .then_some(noun)
}

/// Splits PowerShell code at each separator that is outside quotes and brackets.
fn split_outside_quotes_and_brackets(text: &str, separator: char) -> Vec<&str> {
    let (mut depth, mut quote) = (0_usize, None);
    let parts = text.split(|c| {
        match (c, quote) {
            (_, Some(open)) => quote = quote.filter(|_| c != open),
            ('"' | '\'', None) => quote = Some(c),
            ('(' | '{', None) => depth += 1,
            (')' | '}', None) => depth = depth.saturating_sub(1),
            _ => {}
        }
        c == separator && depth == 0 && quote.is_none()
    });
    parts.map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// Returns the kind of object that PowerShell statements print, and whether they print only some of them.
fn infer_statement_output(statements: &str, depth: usize) -> (Option<ObjectKind>, bool) {
    let outputs = split_outside_quotes_and_brackets(statements, ';')
        .into_iter()
        .filter(|statement| !statement_prints_nothing(statement))
        .map(|statement| infer_pipeline_output(statement, depth));
    outputs
        .reduce(|first, other| (first.0.filter(|_| first.0 == other.0), first.1 || other.1))
        .unwrap_or_default()
}

/// Whether a PowerShell statement prints nothing, like an assignment.
fn statement_prints_nothing(statement: &str) -> bool {
    let name = statement.split(' ').next().unwrap_or_default();
    COMMANDS_WITHOUT_OUTPUT.iter().any(|silent| silent.eq_ignore_ascii_case(name))
        || split_outside_quotes_and_brackets(statement, '=').len() > 1
}

/// Returns the kind of object that a pipeline prints, and whether it is filtered. The last stage that creates
/// objects decides.
fn infer_pipeline_output(pipeline: &str, depth: usize) -> (Option<ObjectKind>, bool) {
    let (stages, mut is_filtered) = (split_outside_quotes_and_brackets(pipeline, '|'), false);
    for (at, stage) in stages.iter().enumerate().rev() {
        let (name, arguments) = stage.split_at(stage.find([' ', '{', '(']).unwrap_or(stage.len()));
        let (name, lower) = (name.to_lowercase(), arguments.to_lowercase());
        let is_among = |list: &str| list.split(' ').any(|known| known == name);
        if is_among(FILTERING_CMDLETS) || is_among(FORMATTING_CMDLETS) && !lower.contains("-exp") {
            is_filtered |= is_among(FILTERING_CMDLETS)
                || [" -first", " -last", " -skip"].iter().any(|flag| lower.contains(flag));
            continue;
        }
        let inner = match name.as_str() {
            "" => stage.strip_prefix('(').and_then(|inside| inside.strip_suffix(')')),
            "powershell" | "powershell.exe" => {
                arguments.to_ascii_lowercase().find("get-").map(|start| &arguments[start..])
            }
            "invoke-command" | "icm" | "%" | "foreach" | "foreach-object" => {
                arguments.split_once('{').and_then(|(_, block)| Some(block.rsplit_once('}')?.0))
            }
            _ => None,
        };
        if let Some(inner) = inner.filter(|_| depth < MAX_PIPELINE_NESTING) {
            let (kind, filters) = infer_statement_output(inner.trim_end_matches('"'), depth + 1);
            return (kind, is_filtered || filters);
        }
        let selects = !name.starts_with("get-")
            || selects_specific_objects(arguments)
            || stages[..at].iter().any(|stage| is_filtering_pipeline_stage(stage));
        return (
            cmdlet_output_kind(&name, &lower, &stages[..at]),
            is_filtered || selects && cluster_cmdlet_noun(&name).is_some(),
        );
    }
    (None, is_filtered)
}

/// Whether a cmdlet's arguments select particular objects, rather than only the cluster.
fn selects_specific_objects(arguments: &str) -> bool {
    let mut words = split_outside_quotes_and_brackets(arguments, ' ').into_iter();
    while let Some(word) = words.next() {
        if word.eq_ignore_ascii_case("-Cluster") {
            words.next();
        } else if !word.starts_with('-') && word != "*" {
            return true;
        }
    }
    false
}

/// Whether a pipeline stage selects particular objects, so that later stages see only a part of the cluster.
fn is_filtering_pipeline_stage(stage: &str) -> bool {
    let (name, arguments) = stage.split_once(' ').unwrap_or((stage, ""));
    !name.eq_ignore_ascii_case("Get-Cluster") && selects_specific_objects(arguments)
}

/// Returns the kind of object that a cmdlet prints. `name` and `arguments` must be in lower case.
fn cmdlet_output_kind(name: &str, arguments: &str, earlier: &[&str]) -> Option<ObjectKind> {
    if let Some(class) = arguments.split([' ', '"', '\'']).find(|word| word.starts_with("mscluster_")) {
        return ObjectKind::from_name(class);
    }
    let Some(noun) = cluster_cmdlet_noun(name) else {
        return match name {
            "get-service" => Some(ObjectKind::Service),
            _ if name.starts_with("get-dbawsfc") => ObjectKind::from_name(name).or(Some(ObjectKind::Other)),
            _ => (name.starts_with("get-") && !CONTENT_READING_CMDLETS.contains(&name))
                .then_some(ObjectKind::Other),
        };
    };
    match noun {
        "clusterownernode" => {
            let by_parameter = arguments.split(' ').filter_map(|word| word.strip_prefix('-'));
            let by_input = earlier.iter().rev().filter_map(|stage| stage.split(' ').next());
            by_parameter.chain(by_input).find_map(|word_or_cmdlet| {
                match ObjectKind::from_name(word_or_cmdlet)? {
                    ObjectKind::Group => Some(ObjectKind::PreferredOwners),
                    ObjectKind::Resource | ObjectKind::SharedVolume => Some(ObjectKind::PossibleOwners),
                    _ => None,
                }
            })
        }
        "clusterdisk" => Some(ObjectKind::Resource),
        _ if noun.ends_with("role") => Some(ObjectKind::Group),
        _ => ObjectKind::from_name(noun).or(Some(ObjectKind::Other)),
    }
}
