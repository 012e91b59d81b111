//! Finds the sources that the shipped scenarios cite.

use callboard_validator::source::Sources;
use callboard_validator::syntax::tree::{self, Node, Tree};

/// Returns the path and the `sources` list of each built-in scenario and lesson that has one.
pub(super) fn cited_sources_per_scenario() -> Vec<(String, Vec<String>)> {
    callboard_scenarios::files().iter().filter_map(read_cited_source_ids).collect()
}

fn read_cited_source_ids(file: &callboard_scenarios::File) -> Option<(String, Vec<String>)> {
    let text = std::str::from_utf8(file.bytes).ok().filter(|text| text.contains("\nsources = ["))?;
    let (tree, _) = tree::parse(Sources::default().add("", text), text);
    let Some(Tree { node: Node::Array(sources), .. }) = tree.get("sources") else { return None };
    let sources = sources.iter().filter_map(Tree::text).map(str::to_owned).collect();
    Some((format!("scenarios/{}", file.path), sources))
}
