//! Estates made of the examples of rule pages.

#[path = "../../validator/check/tests/examples/blocks.rs"]
mod blocks;

use callboard_validator::files::Files;
use callboard_validator::source::Sources;
use callboard_validator::syntax::overlay::merge_overrides;
use callboard_validator::syntax::tree::{Node, Tree, parse};
use toml::Value;

pub use self::blocks::{Block, as_scenario, base_of, examples, parts};
use crate::Overlay;

/// An example that is no scenario, as an estate of its own beside its base, with the files it replaces.
pub fn as_estate(example: &[Block]) -> Option<(String, Overlay)> {
    if example.iter().any(|block| block.has("scenario")) {
        return None;
    }
    let base = base_of(example);
    let (patch, mut files) = parts(example);
    let text = match files.read(&base) {
        Ok(bytes) => laid_over(&String::from_utf8(bytes).ok()?, &patch)?,
        Err(_) => patch,
    };
    let name = "scenarios/estates/example.toml".to_owned();
    files.0.insert(name.clone(), text.into_bytes());
    Some((name, files))
}

/// An estate's text with a patch laid over it, as a scenario's `[change]` would be.
pub fn laid_over(base: &str, patch: &str) -> Option<String> {
    let mut sources = Sources::default();
    let (mut tree, _) = parse(sources.add("base", base), base);
    let (patch, complaints) = parse(sources.add("patch", patch), patch);
    if !complaints.is_empty() || !merge_overrides(&mut tree, patch).is_empty() {
        return None;
    }
    toml::to_string(&value(&tree)).ok()
}

fn value(tree: &Tree) -> Value {
    match &tree.node {
        Node::Table(table) => {
            Value::Table(table.iter().map(|(key, tree)| (key.value.clone(), value(tree))).collect())
        }
        Node::Array(items) => Value::Array(items.iter().map(value).collect()),
        Node::String(text) => Value::String(text.clone()),
        Node::Integer(number) => Value::Integer(*number),
        Node::Float(number) => Value::Float(*number),
        Node::Boolean(yes) => Value::Boolean(*yes),
    }
}
