//! `explain` says what something means and what to do within its first ten lines.

use callboard::messages::entries;
use callboard::render::message::render;
use callboard_tests::callboard;
use callboard_validator::rules::RULES;

const FIRST_LINES: usize = 10;

/// The number of the last line of the paragraph that starts with `label`.
fn end_of(label: &str, text: &str, continues: fn(&str) -> bool) -> usize {
    let start = text.lines().position(|line| line.starts_with(label)).expect("every answer has this part");
    start + 1 + text.lines().skip(start + 1).take_while(|line| continues(line)).count()
}

#[test(thorough)]
fn a_rule_starts_with_its_meaning_and_its_fix() {
    for rule in RULES {
        let text = callboard(&["explain", rule.code]).out;
        let [meaning, fix] =
            ["**What it means.**", "**Fix.**"].map(|label| end_of(label, &text, |line| !line.is_empty()));
        assert!(meaning < fix && fix <= FIRST_LINES, "{text}");
    }
}

#[test(thorough)]
fn a_message_starts_with_its_cause_and_its_fix() {
    for entry in entries() {
        let mut out = Vec::new();
        render(entry.id, &[entry, entry], &mut out).expect("memory takes any text");
        let text = String::from_utf8_lossy(&out);
        let [cause, fix] = ["cause ", "fix "].map(|label| end_of(label, &text, |line| line.starts_with(' ')));
        assert!(cause < fix && fix <= FIRST_LINES, "{text}");
    }
}
