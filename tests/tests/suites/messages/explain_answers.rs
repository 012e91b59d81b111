//! `explain` says what something means and what to do within its first ten lines.

use callboard::messages::entries;
use callboard_tests::callboard;
use callboard_validator::rules::RULES;

const FIRST_LINES: usize = 10;

/// The number of the last line of the paragraph that starts with `label`.
fn end_of(label: &str, text: &str, continues: fn(&str) -> bool) -> usize {
    let start = text.lines().position(|line| line.starts_with(label)).expect("every answer has this part");
    start + 1 + text.lines().skip(start + 1).take_while(|line| continues(line)).count()
}

#[test]
fn a_rule_starts_with_its_meaning_and_its_fix() {
    for rule in RULES {
        let text = callboard(&["explain", rule.code]).out;
        let [meaning, fix] =
            ["**What it means.**", "**Fix.**"].map(|label| end_of(label, &text, |line| !line.is_empty()));
        assert!(meaning < fix && fix <= FIRST_LINES, "{text}");
    }
}

#[test]
fn a_message_starts_with_its_cause_and_its_fix() {
    for entry in entries() {
        for asked in [entry.id.to_owned()].into_iter().chain(entry.codes.iter().map(|code| code.value())) {
            let said = callboard(&["explain", &asked]);
            // The number of a Kerberos error means nothing on its own.
            if said.code != 0 && asked != entry.id {
                continue;
            }
            let [cause, fix] =
                ["cause ", "fix "].map(|label| end_of(label, &said.out, |line| line.starts_with(' ')));
            assert!(cause < fix && fix <= FIRST_LINES, "{}", said.out);
        }
    }
}
