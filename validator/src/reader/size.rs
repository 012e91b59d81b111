//! The size limit for estates. It is far above any real cluster, and keeps time and memory bounded.

use super::Reader;
use crate::source::Place;
use crate::syntax::tree::{Node, Tree};

/// The maximum total number of TOML tables in an estate: nodes, roles, resources, services, files and so on.
pub(super) const MAX_TABLES: usize = 60_000;

/// Whether an estate is within the size limit. Reports SYN008 if not.
pub(crate) fn is_within_limit(tree: &Tree, reader: &mut Reader<'_>) -> bool {
    let mut left = MAX_TABLES;
    let Err(beyond) = count_tables(tree, &mut left) else { return true };
    let message = format!("the estate exceeds the limit of {MAX_TABLES} entries");
    reader.report("SYN008", "estate", beyond, message).help("describe one cluster per estate");
    false
}

fn count_tables(tree: &Tree, left: &mut usize) -> Result<(), Place> {
    let has_parts = |tree: &&Tree| matches!(tree.node, Node::Table(_) | Node::Array(_));
    match &tree.node {
        Node::Table(entries) => {
            *left = left.checked_sub(1).ok_or(tree.place)?;
            entries
                .iter()
                .map(|(_, value)| value)
                .filter(has_parts)
                .try_for_each(|value| count_tables(value, left))
        }
        Node::Array(items) => items.iter().filter(has_parts).try_for_each(|item| count_tables(item, left)),
        Node::String(_) | Node::Integer(_) | Node::Float(_) | Node::Boolean(_) => Ok(()),
    }
}
