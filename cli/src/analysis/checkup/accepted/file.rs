//! Parses `callboard-accepted.toml`. An entry with a mistake is left out, and a syntax error leaves out all.

use std::ops::Range;

use callboard_sim::impact::cause::CauseId;
use callboard_validator::finding::Acceptance;
use callboard_validator::source::Sources;
use callboard_validator::syntax::nearest::{join_names, nearest};
use jiff::civil::Date;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::analysis::checkup::causes::{Stage, kind_named};

const ENTRY_KEYS: [&str; 6] = ["cluster", "fact", "stage", "reason", "until", "severity"];
const FACT_KEYS: [&str; 4] = ["kind", "object", "server", "item"];

/// The entries of one file, for all clusters.
#[derive(Default)]
pub(crate) struct AcceptedFile {
    pub(crate) name: String,
    pub(crate) text: String,
    pub(crate) entries: Vec<Entry>,
    /// A message for each part of the file that accepts nothing because it is malformed.
    pub(crate) mistakes: Vec<(Location, String)>,
}

/// The place of an entry or a mistake in its file.
#[derive(Debug, Clone)]
pub(crate) struct Location {
    pub(crate) line: usize,
    pub(crate) bytes: Range<usize>,
}

/// One `[[accept]]` table.
#[derive(Clone)]
pub(crate) struct Entry {
    pub(crate) cluster: String,
    pub(crate) fact: CauseId,
    /// The worst stage that the entry covers.
    pub(crate) stage: Option<Stage>,
    /// The highest level that the entry covers; `None` for any.
    pub(crate) level: Option<Level>,
    pub(crate) terms: Acceptance,
    pub(crate) location: Location,
}

/// How a report shows a cause, from the mildest to the worst. Entries call it `severity`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Level {
    Warning,
    Problem,
    BrokenNow,
}

impl Level {
    pub(crate) fn keyword(self) -> &'static str {
        match self {
            Level::Warning => "warning",
            Level::Problem => "problem",
            Level::BrokenNow => "broken-now",
        }
    }

    pub(crate) fn named(keyword: &str) -> Option<Level> {
        [Level::Warning, Level::Problem, Level::BrokenNow]
            .into_iter()
            .find(|level| level.keyword() == keyword)
    }
}

/// A message about some bytes of the file.
type Mistake = Spanned<String>;

impl AcceptedFile {
    pub(super) fn unreadable(name: String, why: &str) -> AcceptedFile {
        let mistake = (Location { line: 1, bytes: 0..0 }, format!("the file accepts nothing: {why}"));
        AcceptedFile { name, mistakes: vec![mistake], ..AcceptedFile::default() }
    }

    pub(super) fn parse(name: String, text: String) -> AcceptedFile {
        let mut sources = Sources::default();
        let source = sources.add(&name, &text);
        let locate =
            |bytes: Range<usize>| Location { line: sources.get(source).position(bytes.start).line, bytes };

        let mut entries = Vec::new();
        let mut mistakes = Vec::new();
        match DeTable::parse(&text) {
            Ok(document) => {
                for table in list_entries(document.get_ref()) {
                    match table.and_then(|table| parse_entry(table, locate(table.span()))) {
                        Ok(entry) => entries.push(entry),
                        Err(mistake) => mistakes.push((
                            locate(mistake.span()),
                            format!("this entry accepts nothing: {}", mistake.get_ref()),
                        )),
                    }
                }
            }
            Err(error) => {
                let bytes = error.span().unwrap_or_default();
                let follows_backslash = text.get(..bytes.start).is_some_and(|before| before.ends_with('\\'));
                let why = if follows_backslash { "write a backslash twice" } else { error.message() };
                mistakes
                    .push((locate(bytes), format!("the file is not valid TOML, and accepts nothing: {why}")));
            }
        }
        AcceptedFile { name, text, entries, mistakes }
    }
}

/// Lists the `[[accept]]` tables, with a mistake in place of anything else.
fn list_entries<'a>(document: &'a DeTable<'a>) -> Vec<Result<&'a Spanned<DeValue<'a>>, Mistake>> {
    let mut all = Vec::new();
    for (key, value) in document {
        match value.get_ref().as_array().filter(|_| key.get_ref() == "accept") {
            Some(tables) => all.extend(tables.iter().map(Ok)),
            None => {
                all.push(Err(Mistake::new(key.span(), "it must begin with the line [[accept]]".to_owned())));
            }
        }
    }
    all
}

fn parse_entry(table: &Spanned<DeValue<'_>>, location: Location) -> Result<Entry, Mistake> {
    let entry = Fields::of(table, "it", &ENTRY_KEYS)?;
    let fact = table.get_ref().get("fact").ok_or_else(|| entry.lacks("fact"))?;
    let fact = Fields::of(fact, "`fact`", &FACT_KEYS)?;

    let kind = fact.parse("kind", "a kind of cause that `callboard report -v` prints", |word| {
        kind_named(word).or_else(|| kind_named(&word.to_uppercase()))
    })?;
    let name = |key| fact.text(key).map(|text| text.map(Spanned::into_inner).unwrap_or_default());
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
struct Fields<'a, 'i> {
    table: &'a Spanned<DeValue<'i>>,
    /// The word for the table in a message.
    subject: &'static str,
}

impl<'a, 'i> Fields<'a, 'i> {
    fn of(table: &'a Spanned<DeValue<'i>>, subject: &'static str, known: &[&str]) -> Result<Self, Mistake> {
        let all_keys = || join_names(known.iter().copied());
        let Some(fields) = table.get_ref().as_table() else {
            return Err(Mistake::new(table.span(), format!("{subject} must be a table of {}", all_keys())));
        };
        let Some(key) = fields.keys().find(|key| !known.contains(&&key.get_ref()[..])) else {
            return Ok(Fields { table, subject });
        };

        let help = match nearest(key.get_ref(), known.iter().copied()) {
            Some(similar) => format!("did you mean `{similar}`?"),
            None => format!("the keys are {}", all_keys()),
        };
        Err(Mistake::new(key.span(), format!("the key `{}` is unknown; {help}", key.get_ref())))
    }

    fn lacks(&self, key: &str) -> Mistake {
        Mistake::new(self.table.span(), format!("{} has no `{key}`", self.subject))
    }

    /// Returns the text of a key. A date needs no quotes.
    fn text(&self, key: &str) -> Result<Option<Spanned<String>>, Mistake> {
        let Some(value) = self.table.get_ref().get(key) else { return Ok(None) };
        let quoted = value.get_ref().as_str().map(|text| text.trim().to_owned());
        match quoted.or_else(|| value.get_ref().as_datetime().map(ToString::to_string)) {
            Some(text) => Ok(Some(Spanned::new(value.span(), text))),
            None => Err(Mistake::new(value.span(), format!("`{key}` must be one text in quotes"))),
        }
    }

    fn required(&self, key: &str) -> Result<String, Mistake> {
        let text = self.text(key)?.ok_or_else(|| self.lacks(key))?;
        if text.get_ref().is_empty() {
            return Err(Mistake::new(text.span(), format!("`{key}` is empty")));
        }
        Ok(text.into_inner())
    }

    /// Parses the text of a key, ignoring case. `expected` describes the valid values.
    fn parse<T>(
        &self,
        key: &str,
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>, Mistake> {
        let Some(text) = self.text(key)? else { return Ok(None) };
        let message = || format!("`{key}` must be {expected}, not `{}`", text.get_ref());
        parse(&text.get_ref().to_lowercase()).map(Some).ok_or_else(|| Mistake::new(text.span(), message()))
    }
}
