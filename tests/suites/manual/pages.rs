//! Links between pages lead somewhere, the index lists every page, and no hand-written page is too long.

use std::collections::BTreeSet;

use callboard_tests::fresh::read;
use callboard_tests::manual::{Manual, all_pages, hand_written_pages};
use callboard_tests::{callboard, workspace};

const MAX_PAGE_BYTES: usize = 25_000;
const INDEX: &str = "docs/README.md";
const OUTSIDE_DOCS: [&str; 11] = [
    "README.md",
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "benches/README.md",
    "cli/diagnosis/messages/README.md",
    "scenarios/README.md",
    "tests/README.md",
    "tests/kdc-lab/README.md",
    "tests/powershell/README.md",
    "tests/fixtures/sheets/README.md",
];

/// Lists the targets of a page's links and images, except those with a scheme.
fn relative_links(page: &str) -> Vec<String> {
    let mut links = Vec::new();
    for line in Manual::parse(page).lines {
        let prose: String = line.split('`').step_by(2).collect();
        let targets = prose.split("](").skip(1).filter_map(|rest| rest.split([')', ' ']).next());
        links.extend(targets.filter(|target| !target.contains("://")).map(str::to_owned));
    }
    links
}

/// Collects the anchors of a page: its headings as GitHub names them, and its `id` attributes.
fn anchors(page: &str) -> BTreeSet<String> {
    let mut anchors = BTreeSet::new();
    for line in Manual::parse(page).lines {
        let ids = line.split("<a id=\"").skip(1).filter_map(|rest| rest.split('"').next());
        anchors.extend(ids.map(str::to_owned));
        if line.starts_with('#') {
            let title = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
            let slug: String = title.chars().filter(|c| c.is_alphanumeric() || "-_".contains(*c)).collect();
            let (mut anchor, mut repeats) = (slug.clone(), 0);
            while !anchors.insert(anchor) {
                repeats += 1;
                anchor = format!("{slug}-{repeats}");
            }
        }
    }
    anchors
}

/// Whether a link on this page leads to a file, and to an anchor in it if the link has one.
fn resolves(page: &str, link: &str) -> bool {
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let page = workspace().join(page);
    let target = if file.is_empty() { page } else { page.with_file_name(file) };
    if anchor.is_empty() {
        return target.exists();
    }
    std::fs::read_to_string(target).is_ok_and(|text| anchors(&text).contains(anchor))
}

#[test]
fn every_relative_link_leads_to_a_file_and_a_heading() {
    let page = "docs/format.md";
    assert!(resolves(page, "../README.md#callboard") && resolves(page, "#keys"));
    assert!(!resolves(page, "CHANGELOG.md") && !resolves(page, "../README.md#keys"));
    let mut broken = Vec::new();
    for page in all_pages().into_iter().chain(OUTSIDE_DOCS.map(str::to_owned)) {
        let links: BTreeSet<String> = relative_links(&read(&page)).into_iter().collect();
        broken
            .extend(links.iter().filter(|link| !resolves(&page, link)).map(|link| format!("{page}: {link}")));
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn links_and_anchors_are_read_as_github_reads_them() {
    let page = "# `[[node]]`, up or down?\n[`a`](a.md#b) `[c](d)` [e](https://f)\n```\n# g [h](i)\n```\n## J\n## J\n";
    assert_eq!(relative_links(page), ["a.md#b"]);
    assert_eq!(Vec::from_iter(anchors(page)), ["j", "j-1", "node-up-or-down"]);
}

#[test]
fn the_index_lists_every_page() {
    let listed: Vec<String> =
        relative_links(&read(INDEX)).iter().map(|link| format!("docs/{link}")).collect();
    let missing: Vec<String> =
        all_pages().into_iter().filter(|page| page != INDEX && !listed.contains(page)).collect();
    assert!(missing.is_empty(), "add these to the list in {INDEX}: {missing:?}");
}

#[test]
fn no_hand_written_page_is_too_long() {
    for page in hand_written_pages().into_iter().chain(OUTSIDE_DOCS.map(str::to_owned)) {
        let bytes = read(&page).len();
        assert!(bytes <= MAX_PAGE_BYTES, "{page} has {bytes} bytes: split it by topic");
    }
}

#[test]
fn the_changelog_begins_with_the_version_of_the_program() {
    let changelog = read("CHANGELOG.md");
    let headings = changelog.lines().filter_map(|line| line.strip_prefix("## "));
    let versions = Vec::from_iter(headings.skip_while(|heading| *heading == "Unreleased"));
    assert_eq!(callboard(&["--version"]).out, format!("callboard {}\n", versions[0]));
    assert_eq!(BTreeSet::from_iter(&versions).len(), versions.len(), "{versions:?}");
}
