//! Parses command-line actions such as `move SQLG to=N2`: a verb, its targets, and `key=value` arguments.
//! They are converted to the same document type as script steps in a file, so that verbs mean the same in
//! both.

use callboard_sim::model::verb::VERBS;

use super::losses;
use crate::document::scenario::ScriptDocument;
use crate::reader::Reader;
use crate::source::{COMMAND_LINE, Located, Place, SourceId};
use crate::survey::Survey;
use crate::syntax::nearest::nearest;
use crate::syntax::tree::{Node, Table, Tree, parse_value};
use crate::words::{keywords, lists};

/// An unparsed action from the command line, such as `move SQLG to=N2`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RequestedAction {
    /// The verb, followed by its targets and `key=value` arguments.
    pub words: Vec<String>,
    /// The time of the action, if the user gave one.
    pub at: Option<String>,
}

/// The shorthands that stand for one or more verbs, depending on their target.
pub const EVERYDAY_WORDS: &[&str] = &["patch", "lose", "reboot", "shutdown", "crash", "stop", "start"];

/// Reports a first word that is no verb, with what was probably meant.
pub(super) fn report_unknown_verb(word: Located<&String>, survey: &Survey, reader: &mut Reader<'_>) {
    let verbs = EVERYDAY_WORDS.iter().copied().chain(VERBS.iter().map(|info| info.name));
    let is_target =
        [Survey::node, Survey::group, Survey::resource].iter().any(|find| find(survey, word.value).is_some());

    let help = match nearest(word.value, verbs) {
        _ if word.value.trim().contains(' ') => {
            "write the verb alone, and its `target` separately".to_owned()
        }
        _ if is_target => format!("the verb comes first, as in `lose {}`", word.value),
        // The nearest verb would do the opposite.
        _ if means_power_on(word.value) => "did you mean `node-start`?".to_owned(),
        Some(near) => format!("did you mean `{near}`?"),
        None => {
            format!("try {} or failover; `callboard what-if --help` lists all", EVERYDAY_WORDS.join(", "))
        }
    };
    reader.report("SYN006", word.value, word.place, format!("no verb is named `{}`", word.value)).help(help);
}

/// Recognizes `power-on`, `PowerUp` and `powering-back-on`, but no word that only ends so, as `power-interruption` does.
fn means_power_on(word: &str) -> bool {
    let lower = word.to_lowercase();
    let Some(start) = lower.strip_suffix("on").or(lower.strip_suffix("up")) else { return false };
    let is_own_word = start.ends_with(['-', '_'])
        || ["power", "powered", "powering", "back"].iter().any(|end| start.ends_with(end));
    start.contains("pow") && is_own_word
}

/// The command-line arguments whose values are parsed as TOML instead of being taken as strings.
const TOML_VALUED_KEYS: [&str; 4] = ["allow-data-loss", "between", "force", "value"];

/// Converts each command-line action to script steps: one per target, all at the same time.
pub(crate) fn parse_actions(
    requested: &[RequestedAction],
    survey: &Survey,
    reader: &mut Reader<'_>,
) -> Vec<Vec<Located<ScriptDocument>>> {
    let mut text = String::new();
    let mut with_spans = |action| (WordSpans::append_action(&action, &mut text), action);
    let batches: Vec<Vec<(WordSpans, RequestedAction)>> = (requested.iter())
        .map(|action| losses::split(&normalize_action_words(action, survey), survey))
        .map(|parts| parts.into_iter().map(&mut with_spans).collect())
        .collect();
    let source = reader.sources.add(COMMAND_LINE, text);
    let mut to_steps = |(spans, action): &(WordSpans, RequestedAction)| {
        CommandLineAction::new(action, spans, source).to_script_steps(reader)
    };
    batches.iter().map(|parts| parts.iter().flat_map(&mut to_steps).collect()).collect()
}

/// Splits an action at each word `then`, which separates two like `--then`.
pub(super) fn split_at_then(action: &RequestedAction, survey: &Survey) -> Vec<RequestedAction> {
    let is_name = |word: &str| {
        [Survey::node, Survey::group, Survey::resource].iter().any(|find| find(survey, word).is_some())
    };
    let mut at = action.at.clone();
    let parts = action.words.split(|word| word == "then" && !is_name(word));
    parts.map(|words| RequestedAction { words: words.to_vec(), at: at.take() }).collect()
}

/// Converts command-line actions to the `[[script]]` tables of a scenario, without expanding their shorthands.
pub(crate) fn to_script_tables(requested: &[RequestedAction], survey: &Survey) -> Vec<Table> {
    let to_table = |action: RequestedAction| {
        let action = normalize_action_words(&action, survey);
        let spans = WordSpans::append_action(&action, &mut String::new());
        let line = CommandLineAction::new(&action, &spans, survey.place.source);
        let place = line.source_location;
        let target = |name: &Located<&str>| to_table_entry(Located::new("target", place), *name);
        let mut table: Table =
            line.key_values.iter().map(|(key, value)| to_table_entry(*key, *value)).collect();
        match &line.targets[..] {
            [] => {}
            [only] => table.insert(1, target(only)),
            several => {
                let node = Node::Array(several.iter().map(|name| target(name).1).collect());
                table.insert(1, (Located::new("targets".to_owned(), place), Tree { place, node }));
            }
        }
        table
    };
    requested.iter().flat_map(|action| split_at_then(action, survey)).map(to_table).collect()
}

/// Normalizes a command-line action to one word per target and argument. Handles `N1,N2`, `To=N2`, `to = N2`,
/// and unquoted names with spaces.
pub(super) fn normalize_action_words(requested: &RequestedAction, survey: &Survey) -> RequestedAction {
    /// The maximum number of command-line words that are joined into one name with spaces, if the user left
    /// out the quotes.
    const MAX_WORDS_IN_NAME: usize = 8;
    let is_name = |name: &str| {
        let lookups = [
            Survey::node,
            Survey::group,
            Survey::resource,
            Survey::network,
            Survey::client,
            Survey::find_site,
        ];
        lookups.iter().any(|find| find(survey, name).is_some())
    };
    let long_form = super::short_forms::expand(&requested.words, survey);
    let mut words: Vec<String> = long_form.iter().take(1).cloned().collect();
    let mut rest = long_form.get(1..).unwrap_or_default();
    while let [word, following @ ..] = rest {
        let is_one_name = |count: &usize| {
            is_name(&rest[..*count].join(" ")) && !rest[..*count].iter().all(|word| is_name(word))
        };
        if let Some(count) = (2..=rest.len().min(MAX_WORDS_IN_NAME)).rev().find(is_one_name) {
            words.push(rest[..count].join(" "));
            rest = &rest[count..];
        } else if let Some((argument, count)) = parse_leading_argument(rest).filter(|_| !is_name(word)) {
            words.push(argument);
            rest = &rest[count..];
        } else {
            words.extend(lists::split_name_list(word, is_name).into_iter().map(str::to_owned));
            rest = following;
        }
    }
    // Move-ClusterGroup takes its node by position too.
    if let [verb, role, node] = &mut words[..]
        && keywords::find_keyword(verb, &["move", "failover"]).is_some()
        && !role.contains('=')
        && survey.node(role).is_none()
        && survey.node(node).is_some()
        && survey.group(node).is_none()
    {
        node.insert_str(0, "to=");
    }
    RequestedAction { words, at: requested.at.clone() }
}

/// Parses a `key=value` argument at the start of `words`, and returns it with the number of words that it
/// spans.
fn parse_leading_argument(words: &[String]) -> Option<(String, usize)> {
    let words: Vec<&str> = words.iter().take(3).map(String::as_str).collect();
    let (key, value, count) = match words[..] {
        [key, "=", value] => (key, value, 3),
        [key, value, ..] if value.starts_with('=') => (key, &value[1..], 2),
        [key, value, ..] if keywords::same_word(key, "to") => (key, value, 2),
        _ => words.first()?.split_once('=').map(|(key, value)| (key, value, 1))?,
    };
    let mut keys =
        VERBS.iter().flat_map(|verb| verb.required.iter().chain(verb.optional)).chain(&["at", "target"]);
    let key = keys.find(|known| keywords::same_word(known, key))?;
    Some((format!("{key}={value}"), count))
}

/// The byte ranges of an action's words in the text of the command line.
struct WordSpans {
    word_ranges: Vec<std::ops::Range<usize>>,
    time_span: Option<std::ops::Range<usize>>,
}

impl WordSpans {
    fn append_action(requested: &RequestedAction, text: &mut String) -> WordSpans {
        let mut put = |word: &String| {
            text.push_str(word);
            let span = text.len() - word.len()..text.len();
            text.push(' ');
            span
        };
        WordSpans {
            word_ranges: requested.words.iter().map(&mut put).collect(),
            time_span: requested.at.as_ref().map(&mut put),
        }
    }
}

/// An action from the command line, split into targets and keys.
struct CommandLineAction<'a> {
    source_location: Place,
    targets: Vec<Located<&'a str>>,
    /// The verb and arguments of the command-line action, converted to the keys and values of a script step.
    key_values: Vec<(Located<&'a str>, Located<&'a str>)>,
}

impl<'a> CommandLineAction<'a> {
    fn new(requested: &'a RequestedAction, spans: &WordSpans, source: SourceId) -> Self {
        let place = |span: &std::ops::Range<usize>| Place::new(source, span.clone());
        let words = requested.words.iter().zip(&spans.word_ranges);
        let mut words = words.map(|(word, span)| Located::new(word.as_str(), place(span)));
        let verb = words.next();
        let (start, end) = (spans.word_ranges.first(), spans.word_ranges.last());
        let whole = start.zip(end).map_or(0..0, |(start, end)| start.start..end.end);
        let mut line =
            CommandLineAction { source_location: place(&whole), targets: Vec::new(), key_values: Vec::new() };
        line.key_values.extend(verb.map(|verb| (Located::new("do", verb.place), verb)));
        for word in words {
            match split_argument(word) {
                Some((key, value)) => line.key_values.push((key, value)),
                None => line.targets.push(word),
            }
        }
        // Names that look like keys or options can be given only with `target=`, so that key may repeat.
        if line.targets.is_empty() {
            let keyed = line.key_values.extract_if(.., |(key, _)| key.value == "target");
            line.targets.extend(keyed.map(|(_, name)| name));
        }
        if let (Some(at), Some(span)) = (&requested.at, &spans.time_span) {
            let at = Located::new(at.as_str(), place(span));
            line.key_values.push((Located::new("at", at.place), at));
        }
        line
    }

    fn to_script_steps(&self, reader: &mut Reader<'_>) -> Vec<Located<ScriptDocument>> {
        if self.key_values.first().is_none_or(|(key, _)| key.value != "do") {
            let help = "for example `node-power-off N1`";
            reader.report("SYN005", "verb", self.source_location, "the verb is missing").help(help);
            return Vec::new();
        }
        if let Some(twice) = self.find_duplicate_key() {
            let message = format!("`{}=...` is given twice", twice.value);
            reader.report("SYN002", twice.value, twice.place, message).help("give it once");
            return Vec::new();
        }
        match self.targets.as_slice() {
            [] => vec![self.to_script_step(None, reader)],
            targets => targets.iter().map(|target| self.to_script_step(Some(target), reader)).collect(),
        }
    }

    /// Finds a key that is given twice, including a target that is given both as a word and as `target=`.
    fn find_duplicate_key(&self) -> Option<Located<&'a str>> {
        let is_known_before = |(index, (key, _)): &(usize, &(Located<&str>, Located<&str>))| {
            self.key_values[..*index].iter().any(|(earlier, _)| earlier.value == key.value)
                || (key.value == "target" && !self.targets.is_empty())
        };
        self.key_values.iter().enumerate().find(is_known_before).map(|(_, (key, _))| *key)
    }

    fn to_script_step(
        &self,
        target: Option<&Located<&str>>,
        reader: &mut Reader<'_>,
    ) -> Located<ScriptDocument> {
        let target = target.map(|target| (Located::new("target", target.place), *target));
        let table: Table =
            target.iter().chain(&self.key_values).map(|(key, value)| to_table_entry(*key, *value)).collect();
        let document =
            reader.deserialize_document(Tree { place: self.source_location, node: Node::Table(table) });
        Located::new(document, self.source_location)
    }
}

/// Splits `key=value`, if the part before `=` has only lowercase letters and hyphens.
fn split_argument(word: Located<&str>) -> Option<(Located<&str>, Located<&str>)> {
    let (key, value) = word.value.split_once('=')?;
    let is_key = !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    let (start, middle) = (word.place.start as usize, word.place.start as usize + key.len());
    let place = |span| Place::new(word.place.source, span);
    let value_place = place(middle + 1..word.place.end as usize);
    is_key.then(|| (Located::new(key, place(start..middle)), Located::new(value, value_place)))
}

fn to_table_entry(key: Located<&str>, value: Located<&str>) -> (Located<String>, Tree) {
    let text = || Tree { place: value.place, node: Node::String(value.value.to_owned()) };
    let read = match TOML_VALUED_KEYS.contains(&key.value) {
        true => parse_value(value.value, value.place).unwrap_or_else(text),
        false => text(),
    };
    let read = match read.node {
        Node::String(ref sides) if key.value == "between" => {
            Tree { node: parse_partition_sides(sides, value.place), ..read }
        }
        _ => read,
    };
    (key.map(str::to_owned), read)
}

/// Parses the sides of a network cut from `N1,N2+N3` or `[N1, [N2, N3]]`.
fn parse_partition_sides(sides: &str, place: Place) -> Node {
    let mut depth = 0_usize;
    let flattened = sides.chars().filter_map(|character| match character {
        '[' | ']' => {
            depth = if character == '[' { depth + 1 } else { depth.saturating_sub(1) };
            None
        }
        ',' if depth > 1 => Some('+'),
        other => Some(other),
    });
    let sides = if sides.starts_with('[') { flattened.collect() } else { sides.to_owned() };
    let text = |name: &str| Tree { place, node: Node::String(name.to_owned()) };
    let side = |side: &str| match side.contains('+') {
        true => Tree { place, node: Node::Array(side.split('+').map(text).collect()) },
        false => text(side),
    };
    Node::Array(sides.split(',').map(side).collect())
}
