//! Selects the lines of an answer by label, so that a test depends on few of its words.

use crate::changes::TestFolder;
use crate::json::items;
use serde_json::Value;

/// The labels in JSON of the lines that tell the reader to do something.
pub const ADVICE: &[&str] = &["fix", "try", "recover", "or", "steps", "to-do", "next"];

/// Returns the lines of a printed answer that have one of these labels, with their further lines and commands.
pub fn labelled(text: &str, labels: &[&str]) -> String {
    let mut is_wanted = false;
    let mut selected = String::new();
    for line in text.split_inclusive('\n') {
        if !line.starts_with(' ') {
            is_wanted = labels.iter().any(|label| line.starts_with(&format!("{label} ")));
        }
        if is_wanted {
            selected += line;
        }
    }
    selected
}

/// Whether a printed plan has a line about steps that can't be rolled back.
pub fn has_irreversible_steps(text: &str) -> bool {
    !labelled(text, &["Rollback"]).is_empty()
}

/// Whether a printed answer is that of a plan without steps.
pub fn has_no_steps(text: &str) -> bool {
    text.starts_with("NOTHING TO DO  ") || text.starts_with("NO STEPS  ")
}

/// Returns line 1 of an `answer` in JSON.
pub fn headline(answer: &Value) -> String {
    format!("{}  {}", string(&answer["parts"]["word"]), string(&answer["parts"]["clause"]))
}

/// Returns the shown lines of an `answer` in JSON that have one of these labels, as JSON spells them.
/// Each text, step and command is on a line of its own.
pub fn shown_under(answer: &Value, labels: &[&str]) -> String {
    lines(answer).filter(|line| labels.contains(&string(&line["label"]))).map(line_text).collect()
}

/// Returns the shown table rows of an `answer` in JSON.
pub fn shown_rows(answer: &Value) -> impl Iterator<Item = String> {
    let rows = items(&answer["parts"]["blocks"]).iter().flat_map(|block| items(&block["table"]["rows"]));
    rows.map(|row| items(row).iter().map(string).collect::<Vec<_>>().join("  ") + "\n")
}

/// Returns all that the default form of an `answer` in JSON shows above its closing line, without labels.
pub fn shown(answer: &Value) -> String {
    let body: String = lines(answer).map(line_text).chain(shown_rows(answer)).collect();
    format!("{}\n{body}", headline(answer))
}

fn lines(answer: &Value) -> impl Iterator<Item = &Value> {
    let parts = &answer["parts"];
    items(&parts["blocks"]).iter().flat_map(|block| items(&block["lines"])).chain([&parts["next"]])
}

fn line_text(line: &Value) -> String {
    let below: String = items(&line["commands"]).iter().chain(items(&line["steps"])).map(line_text).collect();
    match string(&line["text"]) {
        "" => below,
        text => format!("{text}\n{below}"),
    }
}

fn string(value: &Value) -> &str {
    value.as_str().expect("the answer has its parts")
}

/// Returns the words of a text in lower case, so that a sentence can be compared with a line.
pub fn plain_words(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Runs a command, and returns all that it prints without line breaks or padding.
pub fn output_on_one_line(change: &TestFolder, line: &str) -> String {
    let said = change.run(line);
    Vec::from_iter((said.out + &said.err).split_whitespace()).join(" ")
}

/// Returns the answer of `what-if` to the loss of a node, as JSON.
pub fn what_if_lost(change: &TestFolder, file: &str, node: &str) -> Value {
    let said = change.run(&format!("what-if @{file} lose {node} --format json"));
    serde_json::from_str::<Value>(&said.out).unwrap_or_else(|_| panic!("{said:?}"))["answer"].take()
}
