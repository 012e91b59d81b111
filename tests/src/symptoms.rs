//! Asks `explain` about a symptom in words.

use serde_json::Value;

use crate::callboard;

/// A cluster without a fault.
pub const SOUND: &str = include_str!("../fixtures/sound-for-symptoms.toml");

/// Returns the answer of `explain` as JSON.
pub fn ask(arguments: &[&str]) -> Value {
    callboard(&[&["explain", "--format", "json"], arguments].concat()).out.parse().unwrap()
}

/// Like [`ask`], for a symptom and the text of an estate.
pub fn ask_with(text: &str, estate: &str) -> Value {
    let folder = crate::scratch::folder();
    let path = folder.path().join("estate.toml");
    std::fs::write(&path, estate).unwrap();
    ask(&[text, path.to_str().unwrap()])
}

/// Returns the parts of that answer as one text.
pub fn explain_with(text: &str, estate: &str) -> String {
    ask_with(text, estate)["parts"].to_string()
}
