//! Markdown links from the pages in `docs/contributing/` to the scenarios, lessons and tests that show a rule.

use callboard_text::count_with_noun;

/// Formats one Markdown link for each kind of file in `paths`, such as "9 scenarios". Paths are relative to
/// the repository.
///
/// A link to several files points to the folder that holds most of them.
pub(super) fn format_links_by_file_kind(paths: impl Iterator<Item = String>) -> Vec<String> {
    let mut kinds: [(&str, Vec<String>); 3] = ["scenario", "lesson", "test"].map(|kind| (kind, Vec::new()));
    for path in paths {
        let kind = match path.strip_prefix("scenarios/") {
            Some(rest) => usize::from(rest.starts_with("lessons/")),
            None => 2,
        };
        kinds[kind].1.push(path);
    }
    let link = |(kind, paths): &(&str, Vec<String>)| {
        Some(format!("[{}](../../{})", count_with_noun(paths.len(), kind), choose_link_target(paths)?))
    };
    kinds.iter().filter_map(link).collect()
}

fn choose_link_target(paths: &[String]) -> Option<&str> {
    let first = paths.first()?;
    if paths.iter().all(|path| path == first) {
        return Some(first);
    }
    let folders = || paths.iter().filter_map(|path| Some(path.rsplit_once('/')?.0));
    folders().max_by_key(|folder| folders().filter(|other| other == folder).count())
}
