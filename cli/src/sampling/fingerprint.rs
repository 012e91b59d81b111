//! Fingerprints an estate, so that `merge` can check that all shards sampled the same one.
//!
//! Only the content of the files counts, not their path, formatting or encoding, nor the program version.

use callboard_text::fingerprint;
use callboard_validator::source::Sources;
use callboard_validator::syntax::tree::{self, Node, Tree};

/// Hashes an estate file and the files that it refers to. The estate must be the first of the loaded source
/// files.
pub(crate) fn estate_fingerprint(sources: &Sources) -> String {
    let estate = sources.first().map(|id| hash_value(&tree::parse(id, &sources.get(id).text).0));
    let artefacts = sources
        .iter()
        .skip(1)
        .flat_map(|source| source.text.lines().map(str::trim))
        .filter(|line| !line.is_empty());
    fingerprint(&estate.as_deref().into_iter().chain(artefacts).collect::<Vec<_>>())
}

fn hash_value(value: &Tree) -> String {
    let parts = match &value.node {
        Node::Table(entries) => {
            let mut entries: Vec<String> =
                entries.iter().map(|(key, value)| fingerprint(&[&key.value, &hash_value(value)])).collect();
            entries.sort();
            entries
        }
        Node::Array(items) => items.iter().map(hash_value).collect(),
        Node::String(text) => vec![text.clone()],
        Node::Integer(number) => vec![number.to_string()],
        Node::Float(number) => vec![number.to_string()],
        Node::Boolean(yes) => vec![yes.to_string()],
    };
    fingerprint(&parts.iter().map(String::as_str).collect::<Vec<_>>())
}
