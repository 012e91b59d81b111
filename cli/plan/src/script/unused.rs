//! Leaves out of a script the functions that its plan never calls. A function that stays is altered only if the
//! script would otherwise be too long.
//!
//! A function stays if the plan, or code that stays, names it. A name does not count in a comment, or on a line such as
//! `if ($Plan.IsFix) { Clear-Own }` if the plan has no entry `IsFix`. So the templates must spell out the name of each
//! function that they call.

use std::collections::{BTreeMap, BTreeSet};

/// A top-level piece of a template: a function with the comment above it, or the text between functions.
struct Item<'a> {
    function: Option<&'a str>,
    text: &'a str,
}

/// The functions that one script can call.
pub(super) struct UsedFunctions<'a> {
    names: BTreeSet<&'a str>,
}

impl<'a> UsedFunctions<'a> {
    /// Follows the calls from `plan`, which is the plan in PowerShell, and from the statements of the templates.
    pub(super) fn find(plan: &str, templates: &[&'a str]) -> UsedFunctions<'a> {
        let plan_words = BTreeSet::from_iter(words(plan));
        let mut unreached = BTreeMap::new();
        let mut unread = vec![plan];
        for item in templates.iter().flat_map(|template| split_items(template)) {
            match item.function {
                Some(name) => drop(unreached.insert(name, item.text)),
                None => unread.push(item.text),
            }
        }

        let mut names = BTreeSet::new();
        while let Some(code) = unread.pop() {
            let live_lines = code.lines().filter(|line| can_run(line, &plan_words));
            for (name, body) in live_lines.flat_map(words).filter_map(|word| unreached.remove_entry(word)) {
                names.insert(name);
                unread.push(body);
            }
        }
        UsedFunctions { names }
    }

    /// Returns whether the script calls any function of a template.
    pub(super) fn has_any_of(&self, template: &str) -> bool {
        template.lines().filter_map(defined_function).any(|name| self.names.contains(name))
    }

    /// Returns a template without the functions that the script never calls.
    pub(super) fn prune(&self, template: &str) -> String {
        let is_kept = |item: &Item<'_>| item.function.is_none_or(|name| self.names.contains(name));
        let kept: String = split_items(template).into_iter().filter(is_kept).map(|item| item.text).collect();
        kept.trim_end().to_owned() + "\n"
    }
}

/// Drops each statement of one line that runs only with an entry that `plan` lacks, unless an `else` follows it.
pub(super) fn without_dead_lines(code: &str, plan: &str) -> String {
    let plan_words = BTreeSet::from_iter(words(plan));
    let lines = Vec::from_iter(code.split_inclusive('\n'));

    let mut kept = String::new();
    for (at, line) in lines.iter().enumerate() {
        let is_dead = required_entry(line.trim_start()).is_some_and(|entry| !plan_words.contains(entry));
        let is_whole =
            line.trim_end().ends_with('}') && line.matches('{').count() == line.matches('}').count();
        let has_else = lines.get(at + 1).is_some_and(|next| next.trim_start().starts_with("else"));
        if !is_dead || !is_whole || has_else {
            kept += line;
        }
    }
    kept
}

/// Splits a template into items. Each begins in the first column, and includes the empty lines after it.
fn split_items(template: &str) -> Vec<Item<'_>> {
    let mut items = Vec::new();
    let mut start = 0;
    let mut end = 0;
    let mut function = None;
    let mut is_below_comment = false;
    for line in template.split_inclusive('\n') {
        let begins_item = !is_below_comment && !line.starts_with([' ', '}', '\n']);
        if begins_item {
            items.push(Item { function: function.take(), text: &template[start..end] });
            start = end;
        }

        function = function.or(defined_function(line));
        // A heading, or a placeholder such as `#PLAN#`, does not belong to the function below it.
        is_below_comment = line.starts_with("# ") && !line.starts_with("# ----");
        end += line.len();
    }
    items.push(Item { function, text: &template[start..] });
    items
}

fn defined_function(line: &str) -> Option<&str> {
    words(line.strip_prefix("function ").or(line.strip_prefix("filter "))?).next()
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-')
        .filter(|word| !word.is_empty())
}

/// Returns false for a comment, and for a line that runs only if the plan has an entry that this plan lacks.
fn can_run(line: &str, plan_words: &BTreeSet<&str>) -> bool {
    let line = line.trim_start();
    !line.starts_with('#') && required_entry(line).is_none_or(|entry| plan_words.contains(entry))
}

/// Returns `IsFix` for a line of the form `if ($Plan.IsFix) { ... }` or `if ($Plan.IsFix -and ...) { ... }`.
fn required_entry(line: &str) -> Option<&str> {
    let condition = line.strip_prefix("if ($Plan.")?;
    let entry = words(condition).next()?;
    let rest = condition.strip_prefix(entry)?;

    let is_necessary = rest.starts_with(')') || rest.starts_with(" -and ");
    let has_other_branch = [" -or ", "else", "};"].iter().any(|sign| rest.contains(sign));
    (is_necessary && !has_other_branch).then_some(entry)
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    const TEMPLATE: &str = "\
function Invoke-Plan {
    # Read-Node is not called here.
    if ($Plan.IsFix) { Clear-Own }
    if ($Plan.IsFix) { 1 } else { Say }
}

# Reads a node.
function Read-Node { Find-Node }

function Find-Node { 1 }

function Clear-Own { 1 }

filter Say { 1 }

Invoke-Plan
";

    fn used_by(plan: &str) -> Vec<&'static str> {
        UsedFunctions::find(plan, &[TEMPLATE]).names.into_iter().collect()
    }

    #[test]
    fn a_function_stays_only_if_code_that_can_run_names_it() {
        assert_eq!(used_by("Read-NodeWeight"), ["Invoke-Plan", "Say"]);
        assert_eq!(used_by("IsFix = $true"), ["Clear-Own", "Invoke-Plan", "Say"]);
        assert_eq!(used_by("{ Read-Node }"), ["Find-Node", "Invoke-Plan", "Read-Node", "Say"]);
    }

    #[test]
    fn only_a_whole_statement_behind_a_missing_entry_is_dropped() {
        let live =
            "if ($Plan.IsFix) {\n    1\n}\nif ($Plan.IsFix) { 2 }\nelse { 3 }\nif ($Plan.HasWork) { 4 }\n";
        let code = format!("    if ($Plan.IsFix -and $Undo) {{ Clear-Own }}\n{live}");
        assert_eq!(without_dead_lines(&code, "HasWork = $true"), live);
    }

    #[test]
    fn a_function_is_left_out_together_with_its_comment() {
        let pruned = UsedFunctions::find("", &[TEMPLATE]).prune(TEMPLATE);
        assert!(pruned.ends_with("{ Say }\n}\n\nfilter Say { 1 }\n\nInvoke-Plan\n"), "{pruned}");
        assert_eq!(UsedFunctions::find("IsFix Read-Node", &[TEMPLATE]).prune(TEMPLATE), TEMPLATE);
    }
}
