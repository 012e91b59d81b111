//! Parses `callboard-accepted.toml`. An entry with a mistake is left out, and a syntax error leaves out all.

use std::ops::Range;

use callboard_sim::impact::cause::CauseId;
use callboard_validator::finding::Acceptance;
use callboard_validator::rule::Implication;
use callboard_validator::rules::by_code;
use callboard_validator::source::{Located, Place, Sources};
use callboard_validator::syntax::nearest::{join_names, nearest};
use callboard_validator::syntax::tree::{self, Node, Tree};
use callboard_validator::syntax::unseen;
use jiff::civil::Date;

use crate::checkup::causes::{Stage, kind_named};

const ENTRY_KEYS: [&str; 6] = ["cluster", "fact", "stage", "reason", "until", "severity"];
const FACT_KEYS: [&str; 4] = ["kind", "object", "server", "item"];

/// The entries of one file, for all clusters.
#[derive(Default)]
pub struct AcceptedFile {
    pub name: String,
    pub text: String,
    pub entries: Vec<Entry>,
    /// A message for each part of the file that accepts nothing because it is malformed.
    pub mistakes: Vec<(Location, String)>,
}

/// The place of an entry or a mistake in its file.
#[derive(Debug, Clone)]
pub struct Location {
    pub line: usize,
    pub bytes: Range<usize>,
}

/// One `[[accept]]` table.
#[derive(Clone)]
pub struct Entry {
    pub cluster: String,
    pub fact: CauseId,
    /// The worst stage that the entry covers.
    pub stage: Option<Stage>,
    /// The highest level that the entry covers; `None` for any.
    pub level: Option<Level>,
    pub terms: Acceptance,
    pub location: Location,
}

/// How a report shows a cause, from the mildest to the worst. Entries call it `severity`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Warning,
    Problem,
    BrokenNow,
}

impl Level {
    pub fn keyword(self) -> &'static str {
        match self {
            Level::Warning => "warning",
            Level::Problem => "problem",
            Level::BrokenNow => "broken-now",
        }
    }

    pub fn named(keyword: &str) -> Option<Level> {
        [Level::Warning, Level::Problem, Level::BrokenNow]
            .into_iter()
            .find(|level| level.keyword() == keyword)
    }
}

/// A message about some bytes of the file.
type Mistake = Located<String>;

impl AcceptedFile {
    pub fn unreadable(name: String, why: &str) -> AcceptedFile {
        let mistake = (Location { line: 1, bytes: 0..0 }, format!("the file accepts nothing: {why}"));
        AcceptedFile { name, mistakes: vec![mistake], ..AcceptedFile::default() }
    }

    pub fn parse(name: String, text: String) -> AcceptedFile {
        let mut sources = Sources::default();
        let source = sources.add(&name, &text);
        let locate = |place: Place| Location { line: sources.position(place).line, bytes: bytes_of(place) };

        let (document, complaints) = tree::parse(source, &text);
        let is_fatal = |code: &str| {
            by_code(code).is_some_and(|rule| rule.implies.contains(&Implication::UnreadableFile))
        };
        if let Some(error) = complaints.into_iter().find(|complaint| is_fatal(complaint.code)) {
            let help = error.help.map_or_default(|help| format!("; {help}"));
            let message = format!("the file is not valid TOML, and accepts nothing: {}{help}", error.message);
            return AcceptedFile {
                name,
                text,
                entries: Vec::new(),
                mistakes: vec![(locate(error.place), message)],
            };
        }

        let mut entries = Vec::new();
        let mut mistakes = Vec::new();
        for table in list_entries(&document) {
            match table.and_then(|table| parse_entry(table, &text, locate(table.place))) {
                Ok(entry) => entries.push(entry),
                Err(Mistake { value, place }) => {
                    mistakes.push((locate(place), format!("this entry accepts nothing: {value}")));
                }
            }
        }
        AcceptedFile { name, text, entries, mistakes }
    }
}

fn bytes_of(place: Place) -> Range<usize> {
    place.start as usize..place.end as usize
}

/// Lists the `[[accept]]` tables, with a mistake in place of anything else.
fn list_entries(document: &Tree) -> Vec<Result<&Tree, Mistake>> {
    let mut all = Vec::new();
    let Node::Table(keys) = &document.node else { return all };
    for (key, value) in keys {
        if let Node::Array(tables) = &value.node
            && key.value == "accept"
        {
            all.extend(tables.iter().map(Ok));
        } else {
            all.push(Err(Mistake::new("it must begin with the line [[accept]]".to_owned(), key.place)));
        }
    }
    all
}

/// Refuses a name such as `"CORP\report"`, which has a control character by accident.
fn check_characters(name: &Tree, file_text: &str) -> Result<(), Mistake> {
    // A printed entry writes such a character of a real name with its number.
    let is_deliberate = file_text
        .get(bytes_of(name.place))
        .is_some_and(|raw| raw.contains(r"\U000") || raw.contains(r"\u00"));
    let Some(character) = name.text().and_then(|text| unseen::find(text.trim())).filter(|_| !is_deliberate)
    else {
        return Ok(());
    };
    let (message, help) = unseen::explain(character);
    Err(Mistake::new(format!("{message}; {help}"), name.place))
}

fn parse_entry(table: &Tree, file_text: &str, location: Location) -> Result<Entry, Mistake> {
    let entry = Fields::of(table, "it", &ENTRY_KEYS)?;
    let fact = table.get("fact").ok_or_else(|| entry.lacks("fact"))?;
    for name in FACT_KEYS.iter().filter_map(|key| fact.get(key)).chain(table.get("cluster")) {
        check_characters(name, file_text)?;
    }
    let fact = Fields::of(fact, "`fact`", &FACT_KEYS)?;

    let kind = fact.parse("kind", "a kind of cause that `callboard report -v` prints", |word| {
        kind_named(word).or_else(|| kind_named(&word.to_uppercase()))
    })?;
    let name = |key| fact.text(key).map(|text| text.map_or_default(|text| text.value));
    let id = CauseId::new(kind.ok_or_else(|| fact.lacks("kind"))?);

    Ok(Entry {
        cluster: entry.required("cluster")?,
        fact: id.of(&name("object")?).on(&name("server")?).about(&name("item")?),
        stage: entry.parse("stage", "a stage that `report -v` prints, such as stopped", Stage::named)?,
        level: entry.parse("severity", "warning, problem or broken-now", Level::named)?,
        terms: Acceptance {
            reason: Vec::from_iter(entry.required("reason")?.split_whitespace()).join(" "),
            until: entry.parse("until", "a date such as 2027-06-30", |text| text.parse::<Date>().ok())?,
        },
        location,
    })
}

/// A table that has only known keys.
struct Fields<'a> {
    table: &'a Tree,
    /// The word for the table in a message.
    subject: &'static str,
}

impl<'a> Fields<'a> {
    fn of(table: &'a Tree, subject: &'static str, known: &[&str]) -> Result<Self, Mistake> {
        let all_keys = || join_names(known.iter().copied());
        let Node::Table(fields) = &table.node else {
            return Err(Mistake::new(format!("{subject} must be a table of {}", all_keys()), table.place));
        };
        let Some((key, _)) = fields.iter().find(|(key, _)| !known.contains(&key.value.as_str())) else {
            return Ok(Fields { table, subject });
        };

        let help = match nearest(&key.value, known.iter().copied()) {
            Some(similar) => format!("did you mean `{similar}`?"),
            None => format!("the keys are {}", all_keys()),
        };
        Err(Mistake::new(format!("the key `{}` is unknown; {help}", key.value), key.place))
    }

    fn lacks(&self, key: &str) -> Mistake {
        Mistake::new(format!("{} has no `{key}`", self.subject), self.table.place)
    }

    /// Returns the text of a key. A date needs no quotes.
    fn text(&self, key: &str) -> Result<Option<Located<String>>, Mistake> {
        let Some(value) = self.table.get(key) else { return Ok(None) };
        match value.text() {
            Some(text) => Ok(Some(Located::new(text.trim().to_owned(), value.place))),
            None => Err(Mistake::new(format!("`{key}` must be one text in quotes"), value.place)),
        }
    }

    fn required(&self, key: &str) -> Result<String, Mistake> {
        let text = self.text(key)?.ok_or_else(|| self.lacks(key))?;
        if text.value.is_empty() {
            return Err(Mistake::new(format!("`{key}` is empty"), text.place));
        }
        Ok(text.value)
    }

    /// Parses the text of a key, ignoring case. `expected` describes the valid values.
    fn parse<T>(
        &self,
        key: &str,
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>, Mistake> {
        let Some(text) = self.text(key)? else { return Ok(None) };
        let message = || format!("`{key}` must be {expected}, not `{}`", text.value);
        parse(&text.value.to_lowercase()).map(Some).ok_or_else(|| Mistake::new(message(), text.place))
    }
}
