//! Parses the command above some output, to learn which objects it prints and from which cluster.

use super::list::property;
use super::prose::is_sentence;
use crate::import::recognize::has_column;
use crate::import::record::{Kind, Record, plain};
use crate::import::states::{is_state, is_state_of};
use crate::words::names::after;

const MAX_LENGTH: usize = 2048;
const MAX_NESTING: usize = 4;
/// The verbs of the cluster cmdlets that print the objects they have read or changed.
const VERBS: [&str; 9] = ["get", "start", "stop", "move", "add", "set", "new", "suspend", "resume"];
/// Pipeline stages that pass on the objects they receive.
const FORMATTERS: &str = "ft fl fw format-table format-list format-wide select select-object sort sort-object out-string out-host \
    out-default oh more tee tee-object convertto-csv convertto-json";
/// Pipeline stages that pass on some of them.
const FILTERS: &str = "? where where-object findstr select-string sls";
/// Commands that print nothing.
const SILENT: [&str; 7] = ["import-module", "ipmo", "cd", "cls", "clear", "sleep", "start-sleep"];
/// Cmdlets that print whatever was stored earlier.
const STORAGE: [&str; 4] = ["get-content", "get-clipboard", "get-variable", "get-history"];

/// A line that shows a command.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Command<'a> {
    pub(super) text: &'a str,
    pub(super) source: Source,
    /// The kind of object that it prints; [`Kind::Other`] for a cmdlet of another product.
    pub(super) prints: Option<Kind>,
    /// Whether it may print only some objects of that kind.
    pub(super) is_filtered: bool,
}

/// The way in which a line shows a command.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Source {
    #[default]
    Prompt,
    /// The command stands alone, as in a script.
    Script,
    /// A sentence names a cmdlet.
    Mention,
    /// PowerShell reports that the cmdlet failed.
    Error,
    /// The `#TYPE` line of a CSV file.
    TypeLine,
}

impl<'a> Command<'a> {
    pub(super) fn parse(line: &'a str) -> Option<Command<'a>> {
        let line = Some(line.trim_start().trim_start_matches('"')).filter(|line| line.len() < MAX_LENGTH)?;
        if line.starts_with("#TYPE") {
            return Some(Command {
                text: line,
                source: Source::TypeLine,
                prints: Kind::named(line),
                is_filtered: false,
            });
        }
        let (text, source) = match after_prompt(line) {
            Some(typed) => (typed, Source::Prompt),
            None => without_prompt(line)?,
        };
        let (prints, is_filtered) = if source == Source::Error { (None, false) } else { output_of(text, 0) };
        Some(Command { text, source, prints, is_filtered })
    }

    /// Returns the cluster that the command addresses, unless that is a variable or this computer.
    pub(super) fn cluster(&self) -> Option<&'a str> {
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
            () => after(words[at], "/cluster:").or_else(|| after(words[at], "-Cluster:")),
        })?;
        let name = name.trim_matches(['\'', '"', '|', ';']);
        let is_literal = name.starts_with(char::is_alphabetic) && !name.eq_ignore_ascii_case("localhost");
        (is_literal && self.source != Source::Mention && !name.contains('*')).then_some(name)
    }

    /// Returns the property of `(Get-Cluster).Property`, which prints a bare value.
    pub(super) fn cluster_property(&self) -> Option<&'a str> {
        after(self.text, "(Get-Cluster).").filter(|name| name.chars().all(char::is_alphanumeric))
    }

    /// Returns the kind that the command prints, if the record can be its output.
    pub(super) fn hint_for(&self, record: &Record) -> Option<Kind> {
        let kind = self.prints?;
        let is_known = |name: &str, column: &str| {
            has_column(kind, column) && (kind == Kind::Service || !name.eq_ignore_ascii_case("Status"))
        };
        let was_asked_for = |name: &str| {
            self.source == Source::TypeLine
                || self.text.contains('*')
                || plain(self.text).contains(&plain(name))
        };
        let properties = || record.properties.iter();
        let has_other_state = kind != Kind::Service
            && record.text("state").is_some_and(|state| {
                !is_state_of(kind, state)
                    && (is_state(state) || ["Running", "Stopped", "Off"].contains(&state))
            });
        let fits = !has_other_state
            && properties().any(|one| is_known(&one.name, &one.column))
            && properties().all(|one| is_known(&one.name, &one.column) || was_asked_for(&one.name))
            && (self.source != Source::Mention || properties().any(|one| one.column != "name"));
        (fits || kind == Kind::Other).then_some(kind)
    }
}

fn after_prompt(line: &str) -> Option<&str> {
    let is_prompt = ["PS ", "PS>", "[PS] "].iter().any(|start| line.starts_with(start))
        || line.get(1..3) == Some(":\\")
        || line.starts_with('[') && line.contains("]: PS");
    let typed = line.split_once('>').filter(|_| is_prompt)?.1;
    Some(typed.trim_start_matches('>').trim())
}

fn without_prompt(line: &str) -> Option<(&str, Source)> {
    let words = || line.split(|c: char| !c.is_alphanumeric() && c != '-');
    let first = line.trim_start_matches(['(', '$', ' ']);
    if after(first, "Get-").is_some() || first.split([' ', ':', '|']).next().and_then(cluster_noun).is_some()
    {
        let has_arguments = line.contains(['|', '"', '\'']) || line.contains(" -");
        let source = match property(line) {
            Some((_, message)) if !message.is_empty() => Source::Error,
            _ if !has_arguments && line.split(' ').nth(2).is_some() && is_sentence(line) => Source::Mention,
            _ if !has_arguments && line.split(' ').nth(1).is_some_and(|word| word.ends_with([':', 's'])) => {
                Source::Mention
            }
            _ => Source::Script,
        };
        return Some((line.trim_start_matches(['$', ' ']).trim_end_matches(':'), source));
    }
    // A cell or a property can name a cmdlet too.
    if !line.contains('-') || line.contains(" : ") || line.contains("  ") || line.contains("\",\"") {
        return None;
    }
    let mut cmdlets = words().filter(|word| cluster_noun(word).is_some());
    let (only, other) = (cmdlets.next()?, cmdlets.next());
    Some((if other.is_none() { only } else { "" }, Source::Mention))
}

/// Returns the noun of a cmdlet of the module FailoverClusters.
fn cluster_noun(word: &str) -> Option<&str> {
    let (verb, noun) = word.split_once('-')?;
    (VERBS.iter().any(|known| known.eq_ignore_ascii_case(verb)) && after(noun, "Cluster").is_some())
        .then_some(noun)
}

/// Splits at a separator that is outside quotes and brackets.
fn split(text: &str, separator: char) -> Vec<&str> {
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

/// Returns the kind of object that some statements print, and whether they filter it.
fn output_of(statements: &str, depth: usize) -> (Option<Kind>, bool) {
    let outputs = split(statements, ';')
        .into_iter()
        .filter(|statement| !is_silent(statement))
        .map(|statement| output_of_pipeline(statement, depth));
    outputs
        .reduce(|first, other| (first.0.filter(|_| first.0 == other.0), first.1 || other.1))
        .unwrap_or_default()
}

/// Whether a statement prints nothing, like an assignment.
fn is_silent(statement: &str) -> bool {
    let name = statement.split(' ').next().unwrap_or_default();
    SILENT.iter().any(|silent| silent.eq_ignore_ascii_case(name)) || split(statement, '=').len() > 1
}

/// The output of a pipeline is that of its last stage that makes objects.
fn output_of_pipeline(pipeline: &str, depth: usize) -> (Option<Kind>, bool) {
    let (stages, mut is_filtered) = (split(pipeline, '|'), false);
    for (at, stage) in stages.iter().enumerate().rev() {
        let (name, arguments) = stage.split_at(stage.find([' ', '{', '(']).unwrap_or(stage.len()));
        let (name, lower) = (name.to_lowercase(), arguments.to_lowercase());
        let is_among = |list: &str| list.split(' ').any(|known| known == name);
        if is_among(FILTERS) || is_among(FORMATTERS) && !lower.contains("-exp") {
            is_filtered |=
                is_among(FILTERS) || [" -first", " -last", " -skip"].iter().any(|flag| lower.contains(flag));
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
        if let Some(inner) = inner.filter(|_| depth < MAX_NESTING) {
            let (kind, filters) = output_of(inner.trim_end_matches('"'), depth + 1);
            return (kind, is_filtered || filters);
        }
        let selects = !name.starts_with("get-")
            || names_objects(arguments)
            || stages[..at].iter().any(|stage| narrows(stage));
        return (
            printed_by(&name, &lower, &stages[..at]),
            is_filtered || selects && cluster_noun(&name).is_some(),
        );
    }
    (None, is_filtered)
}

/// Whether arguments select objects, rather than only the cluster.
fn names_objects(arguments: &str) -> bool {
    let mut words = split(arguments, ' ').into_iter();
    while let Some(word) = words.next() {
        if word.eq_ignore_ascii_case("-Cluster") {
            words.next();
        } else if !word.starts_with('-') && word != "*" {
            return true;
        }
    }
    false
}

/// Whether an earlier stage passes on only a part of the cluster.
fn narrows(stage: &str) -> bool {
    let (name, arguments) = stage.split_once(' ').unwrap_or((stage, ""));
    !name.eq_ignore_ascii_case("Get-Cluster") && names_objects(arguments)
}

/// `name` and `arguments` are in lower case.
fn printed_by(name: &str, arguments: &str, earlier: &[&str]) -> Option<Kind> {
    if let Some(class) = arguments.split([' ', '"', '\'']).find(|word| word.starts_with("mscluster_")) {
        return Kind::named(class);
    }
    let Some(noun) = cluster_noun(name) else {
        return match name {
            "get-service" => Some(Kind::Service),
            _ => (name.starts_with("get-") && !STORAGE.contains(&name)).then_some(Kind::Other),
        };
    };
    match noun {
        "clusterownernode" => {
            let by_parameter = arguments.split(' ').filter_map(|word| word.strip_prefix('-'));
            let by_input = earlier.iter().rev().filter_map(|stage| stage.split(' ').next());
            by_parameter.chain(by_input).find_map(|of| match Kind::named(of)? {
                Kind::Group => Some(Kind::PreferredOwners),
                Kind::Resource | Kind::SharedVolume => Some(Kind::PossibleOwners),
                _ => None,
            })
        }
        "clusterdisk" => Some(Kind::Resource),
        _ if noun.ends_with("role") => Some(Kind::Group),
        _ => Kind::named(noun).or(Some(Kind::Other)),
    }
}
