//! Maps source ids such as `seed:059` to the pages that readers can open.
//!
//! Ids are for programs and for `-v`. All other output names a source by title, place and address.
//! `ids.txt` lists the pages of each id, and `pages.txt` the title and address of each page.

use std::fmt;

use callboard_validator::finding::Grade;
use callboard_validator::rule::Rule;

const IDS: &str = include_str!("ids.txt");
const PAGES: &str = include_str!("pages.txt");

/// A published page, and the places in it that support a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Citation<'a> {
    /// The page's title; empty if only its address is known.
    pub title: &'a str,
    /// The web address, if one is known.
    pub address: Option<&'a str>,
    /// Places in the page, such as "procedure 2, step 7".
    pub places: Vec<&'a str>,
}

impl<'a> Citation<'a> {
    /// Resolves `key` or `key#place`.
    fn parse(reference: &'static str) -> Option<Self> {
        let mut parts = reference.split('#');
        let mut page = fields(PAGES, parts.next()?)?;
        Some(Citation { title: page.next()?, address: page.next(), places: parts.collect() })
    }

    fn from_address(address: &'a str) -> Self {
        let page = PAGES.lines().find(|line| line.rsplit(" | ").next() == Some(address));
        let title = page.and_then(|line| line.split(" | ").nth(1)).unwrap_or_default();
        Citation { title, address: Some(address), places: Vec::new() }
    }

    /// Formats the citation as a Markdown link, followed by its places.
    pub fn markdown(&self) -> String {
        match self.address {
            Some(address) => format!("[{}]({address}){}", self.title, self.places_in_parentheses()),
            None => self.to_string(),
        }
    }

    fn places_in_parentheses(&self) -> String {
        if self.places.is_empty() { String::new() } else { format!(" ({})", self.places.join("; ")) }
    }
}

impl fmt::Display for Citation<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.title, self.places_in_parentheses())?;
        let separator = if self.title.is_empty() { "" } else { ": " };
        self.address.map_or(Ok(()), |address| write!(f, "{separator}{address}"))
    }
}

/// Returns the remaining fields of the row that begins with `key`.
fn fields(table: &'static str, key: &str) -> Option<impl Iterator<Item = &'static str> + use<>> {
    table.lines().find_map(|line| {
        let mut fields = line.split(" | ");
        (fields.next() == Some(key)).then_some(fields)
    })
}

/// Returns the pages behind a source id, the main one first. The list is empty for an assumption.
///
/// Returns `None` if the id, or one of its pages, is missing from the tables.
pub fn of(id: &str) -> Option<Vec<Citation<'static>>> {
    // All observations share one row: their own page lists where each was published.
    let row = if id.starts_with("observed:") { "observed" } else { id };
    fields(IDS, row)?.map(Citation::parse).collect()
}

/// Returns the pages behind several ids or web addresses. Each page is listed once, with all its places.
pub(crate) fn merged<'a>(sources: impl IntoIterator<Item = &'a str>) -> Vec<Citation<'a>> {
    let resolve = |source: &'a str| -> Vec<Citation<'a>> {
        if source.starts_with("https://") {
            vec![Citation::from_address(source)]
        } else {
            of(source).unwrap_or_default()
        }
    };
    let mut pages: Vec<Citation<'a>> = Vec::new();
    for citation in sources.into_iter().flat_map(resolve) {
        match pages.iter_mut().find(|page| (page.title, page.address) == (citation.title, citation.address)) {
            Some(page) => {
                for place in citation.places {
                    if !page.places.contains(&place) {
                        page.places.push(place);
                    }
                }
            }
            None => pages.push(citation),
        }
    }
    pages
}

/// Removes lists of ids in parentheses, such as ` (seed:041, ssis:S-21)`, from a sentence.
pub(crate) fn without_ids(sentence: &str) -> String {
    let mut parts = sentence.split(" (");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once(')') {
            Some((ids, rest)) if ids.split(", ").all(|id| id.contains(':') && of(id).is_some()) => {
                text += rest;
            }
            _ => text.extend([" (", part]),
        }
    }
    text
}

/// Explains an evidence grade in a few words.
pub(crate) fn meaning(grade: Grade) -> &'static str {
    match grade {
        Grade::Documented => "Microsoft states it",
        Grade::Observed => "somebody saw it on a real system or in a lab",
        Grade::Derived => "it follows from documented facts",
        Grade::Secondary => "it comes from books or community posts",
        Grade::Assumed => "Microsoft does not document it, so callboard assumes it",
    }
}

/// Returns the last section of a rule's page in Markdown: its grade and its sources.
pub fn section(rule: &Rule) -> String {
    let pages = merged(rule.sources.iter().copied());
    if rule.sources == ["format"] {
        return format!("**Sources.** {}.\n", pages.iter().map(Citation::markdown).collect::<String>());
    }
    let mut text = format!("**Sources.** This rule is {}: {}.\n", rule.grade.name(), meaning(rule.grade));
    if !pages.is_empty() {
        text.push('\n');
    }
    text.extend(pages.iter().map(|page| format!("* {}\n", page.markdown())));
    text
}
