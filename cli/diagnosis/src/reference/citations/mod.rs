//! Maps source ids such as `seed:059` to the pages that readers can open.
//!
//! Ids are for programs and for `-v`. All other output names a source by title, place and address.
//! `ids.txt` lists the pages of each id, and `pages.txt` the title and address of each page.

use std::fmt;

use callboard_validator::finding::Grade;
use callboard_validator::rule::Rule;

/// Table with one row per source id: the id, then the keys of the pages that support it.
const PAGES_BY_SOURCE_ID: &str = include_str!("ids.txt");
/// Table with one row per published page: its key, title and web address.
const CITED_PAGES_TABLE: &str = include_str!("pages.txt");

/// A published page, and the places in it that support a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Citation<'a> {
    /// The title of the cited page; empty if only its address is known.
    pub title: &'a str,
    /// The web address of the cited page, if one is known.
    pub url: Option<&'a str>,
    /// The cited passages of the page, such as "procedure 2, step 7".
    pub cited_passages: Vec<&'a str>,
}

impl<'a> Citation<'a> {
    /// Builds a citation from a reference of the form `PAGE_KEY` or `PAGE_KEY#passage`.
    fn parse(reference: &'static str) -> Option<Self> {
        let mut parts = reference.split('#');
        let mut page = find_table_row(CITED_PAGES_TABLE, parts.next()?)?;
        Some(Citation { title: page.next()?, url: page.next(), cited_passages: parts.collect() })
    }

    fn from_url(address: &'a str) -> Self {
        let page = CITED_PAGES_TABLE.lines().find(|line| line.rsplit(" | ").next() == Some(address));
        let title = page.and_then(|line| line.split(" | ").nth(1)).unwrap_or_default();
        Citation { title, url: Some(address), cited_passages: Vec::new() }
    }

    /// Formats the citation as a Markdown link, followed by the cited passages.
    pub(crate) fn to_markdown(&self) -> String {
        match self.url {
            Some(address) => format!("[{}]({address}){}", self.title, self.format_cited_passages()),
            None => self.to_string(),
        }
    }

    fn format_cited_passages(&self) -> String {
        if self.cited_passages.is_empty() {
            String::new()
        } else {
            format!(" ({})", self.cited_passages.join("; "))
        }
    }
}

impl fmt::Display for Citation<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.title, self.format_cited_passages())?;
        let separator = if self.title.is_empty() { "" } else { ": " };
        self.url.map_or(Ok(()), |address| write!(f, "{separator}{address}"))
    }
}

/// Finds the table row whose first field is `key`, and returns its other fields.
fn find_table_row(table: &'static str, key: &str) -> Option<impl Iterator<Item = &'static str> + use<>> {
    table.lines().filter(|line| line.starts_with(key)).find_map(|line| {
        let mut fields = line.split(" | ");
        (fields.next() == Some(key)).then_some(fields)
    })
}

/// Returns the published pages that a source id such as `seed:059` cites, the main one first. An assumption
/// has none.
///
/// Returns `None` if the id, or one of its pages, is missing from the built-in tables.
pub fn pages_for_source_id(id: &str) -> Option<Vec<Citation<'static>>> {
    // All observations share one row: their own page lists where each was published.
    let row = if id.starts_with("observed:") { "observed" } else { id };
    find_table_row(PAGES_BY_SOURCE_ID, row)?.map(Citation::parse).collect()
}

/// Returns the published pages behind several source ids or web addresses. Each page is listed once, with all
/// its cited passages.
pub fn pages_for_sources<'a>(sources: impl IntoIterator<Item = &'a str>) -> Vec<Citation<'a>> {
    let resolve = |source: &'a str| -> Vec<Citation<'a>> {
        if source.starts_with("https://") {
            vec![Citation::from_url(source)]
        } else {
            pages_for_source_id(source).unwrap_or_default()
        }
    };
    let mut pages: Vec<Citation<'a>> = Vec::new();
    for citation in sources.into_iter().flat_map(resolve) {
        match pages.iter_mut().find(|page| (page.title, page.url) == (citation.title, citation.url)) {
            Some(page) => {
                for place in citation.cited_passages {
                    if !page.cited_passages.contains(&place) {
                        page.cited_passages.push(place);
                    }
                }
            }
            None => pages.push(citation),
        }
    }
    pages
}

/// Explains an evidence grade in a few words.
pub fn describe_evidence_grade(grade: Grade) -> &'static str {
    match grade {
        Grade::Documented => "Microsoft states it",
        Grade::Observed => "somebody saw it on a real system or in a lab",
        Grade::Derived => "it follows from documented facts",
        Grade::Secondary => "it comes from books or community posts",
        Grade::Assumed => "Microsoft does not document it, so callboard assumes it",
    }
}

/// Formats the last section of a validation rule's Markdown page: its evidence grade and its sources.
pub fn format_sources_section(rule: &Rule) -> String {
    let pages = pages_for_sources(rule.sources.iter().copied());
    if rule.sources == ["format"] {
        return format!("**Sources.** {}.\n", pages.iter().map(Citation::to_markdown).collect::<String>());
    }
    let mut text = format!(
        "**Sources.** This rule is {}: {}.\n",
        rule.grade.name(),
        describe_evidence_grade(rule.grade)
    );
    if !pages.is_empty() {
        text.push('\n');
    }
    text.extend(pages.iter().map(|page| format!("* {}\n", page.to_markdown())));
    text
}
