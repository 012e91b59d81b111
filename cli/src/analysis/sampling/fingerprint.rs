//! Tells whether shards are of one estate. What its files say decides: not their place, layout or encoding, nor the version of
//! the program.

use callboard_validator::source::Sources;
use callboard_validator::syntax::tree::{self, Node, Tree};

use crate::text::fingerprint;

/// Of an estate, which was read first, and the files that it names.
pub(crate) fn of(sources: &Sources) -> String {
    let estate = sources.first().map(|id| of_value(&tree::parse(id, &sources.get(id).text).0));
    let artefacts = sources
        .iter()
        .skip(1)
        .flat_map(|source| source.text.lines().map(str::trim))
        .filter(|line| !line.is_empty());
    fingerprint(&estate.as_deref().into_iter().chain(artefacts).collect::<Vec<_>>())
}

fn of_value(value: &Tree) -> String {
    let parts = match &value.node {
        Node::Table(entries) => {
            let mut entries: Vec<String> =
                entries.iter().map(|(key, value)| fingerprint(&[&key.value, &of_value(value)])).collect();
            entries.sort();
            entries
        }
        Node::Array(items) => items.iter().map(of_value).collect(),
        Node::String(text) => vec![text.clone()],
        Node::Integer(number) => vec![number.to_string()],
        Node::Float(number) => vec![number.to_string()],
        Node::Boolean(yes) => vec![yes.to_string()],
    };
    fingerprint(&parts.iter().map(String::as_str).collect::<Vec<_>>())
}
