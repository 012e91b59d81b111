//! The size limit for estates. It is far above any real cluster, and keeps time and memory bounded.

use super::Reader;
use crate::source::Place;
use crate::syntax::tree::{Node, Tree};

/// The maximum total number of TOML tables in an estate: nodes, roles, resources, services, files and so on.
pub(super) const MAX_TABLES: usize = 60_000;

/// Returns whether an estate is within the limit on its number of tables, and reports error SYN008 if not.
pub fn check_estate_size(tree: &Tree, reader: &mut Reader<'_>) -> bool {
    let mut remaining = MAX_TABLES;
    let Err(first_excess) = count_tables(tree, &mut remaining) else { return true };
    let message = format!("the estate exceeds the limit of {MAX_TABLES} entries");
    reader.report("SYN008", "estate", first_excess, message).help("describe one cluster per estate");
    false
}

fn count_tables(tree: &Tree, remaining: &mut usize) -> Result<(), Place> {
    let has_parts = |tree: &&Tree| matches!(tree.node, Node::Table(_) | Node::Array(_));
    match &tree.node {
        Node::Table(entries) => {
            *remaining = remaining.checked_sub(1).ok_or(tree.place)?;
            entries
                .iter()
                .map(|(_, value)| value)
                .filter(has_parts)
                .try_for_each(|value| count_tables(value, remaining))
        }
        Node::Array(items) => {
            items.iter().filter(has_parts).try_for_each(|item| count_tables(item, remaining))
        }
        Node::String(_) | Node::Integer(_) | Node::Float(_) | Node::Boolean(_) => Ok(()),
    }
}
