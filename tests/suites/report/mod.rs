//! The HTML pages, and `report/1`.

mod agreement;
mod answer_laws;
mod any_week;
mod browser;
mod diagnosis_laws;
mod everyday_faults;
mod files;
mod fleet;
mod pages;
mod templates;
mod weeks;

use callboard::disk::DiskFiles;
use callboard_tests::json::{items, run_json};
use callboard_tests::{Overlay, callboard, callboard_on, fresh};
use callboard_validator::files::Files;
use serde_json::Value;

const CONTOSO: &str = "scenarios/estates/contoso.toml";
/// Exports in which the dependencies and owners of resources were not read.
const PARTIAL_EXPORT: [&str; 3] =
    ["tests/fixtures/exports/powershell-tables.txt", "--windows-server", "2019"];

/// The page of `report`.
fn page(arguments: &[&str]) -> String {
    page_on(DiskFiles, arguments)
}

fn page_on(files: impl Files, arguments: &[&str]) -> String {
    let said = callboard_on(files, &[&["report", "-o", "-"], arguments].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    said.out
}

/// The example with some of its text replaced.
fn edited_example(replacements: &[(&str, &str)]) -> Overlay {
    let replace = |text: String, (old, new): &(&str, &str)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    };
    Overlay(
        [(CONTOSO.to_owned(), replacements.iter().fold(fresh::read(CONTOSO), replace).into_bytes())].into(),
    )
}

/// Writes the plan of a change into a folder, and returns its path.
fn plan(folder: &tempfile::TempDir, arguments: &[&str]) -> String {
    let path = folder.path().join("plan.json").display().to_string();
    callboard(&[&["plan", "-o", &path], arguments].concat());
    path
}

/// The text of some HTML, with one space for each run of tags and white space.
fn text(html: &str) -> String {
    let html = html.replace("<code>", "`").replace("</code>", "`");
    let between_tags: Vec<&str> =
        html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect();
    let words: Vec<&str> = between_tags.iter().flat_map(|text| text.split_whitespace()).collect();
    let entities =
        [("&quot;", "\""), ("&#x27;", "'"), ("&#x2f;", "/"), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];
    entities.iter().fold(words.join(" "), |text, (entity, character)| text.replace(entity, character))
}

/// The part of a page between two marks.
fn between<'a>(page: &'a str, start: &str, end: &str) -> &'a str {
    let (_, rest) = page.split_once(start).unwrap_or_else(|| panic!("no {start}"));
    rest.split(end).next().unwrap()
}

fn string(value: &Value) -> &str {
    value.as_str().unwrap()
}
