//! Every rule page is executed: a `bad` example adds the page's code to a base estate, a `good` one adds nothing.
//!
//! A page's fenced blocks carry `bad` or `good` in their info string, and these words besides:
//! `base=ssis-same-role` (an estate of `scenarios/estates`; the default is `ssis-same-role`; `base=patch` makes the block the whole estate), `also=CODE,CODE` (other codes that come with it).
//! Kinds: `toml` (a patch), `toml scenario` (a scenario; its estate is the base), `xml path=S:\...` (replaces that
//! file's copy), `reg node=N1` (replaces that node's export), `hex node=N1` (the same, as bytes), `bytes node=N1`
//! (the same, as a file of that many blanks). Blocks that follow each other without text between them are one example.

use std::collections::BTreeSet;
use std::fs;

use callboard_check::check;
use callboard_check::finding::Severity;
use callboard_check::rule::{Check, Rule};
use callboard_check::rules::RULES;
use callboard_sim::choices::Nominal;

use crate::blocks::{Block, as_scenario, base_of, examples, parts};
use crate::findings::{at_least, more};
use crate::{Overlay, workspace};

/// The codes an example adds to its base.
fn added(example: &[Block], code: &str) -> BTreeSet<&'static str> {
    let base = base_of(example);
    let before = at_least(&check::check(&Overlay::default(), &base));
    let after = if let Some((name, files)) = as_scenario(example) {
        let (report, rehearsal) = check::scenario(&files, &name);
        let mut after = at_least(&report);
        if code == "EXP001" {
            let rehearsal = rehearsal.expect("the example can be played");
            let run = callboard_sim::run::run(&rehearsal.scenario, &mut Nominal);
            let failed = run.judgements.iter().filter(|judgement| !judgement.held).count();
            after.insert(("EXP001", Severity::Error), failed);
        }
        after
    } else {
        let (patch, mut files) = parts(example);
        files.0.insert("scenarios/estates/patch.toml".to_owned(), patch.into_bytes());
        at_least(&check::check_with_overrides(&files, &base, "scenarios/estates/patch.toml"))
    };
    more(&before, &after)
}

fn check_page(rule: &Rule) -> Result<(), String> {
    // No estate has the findings of an import; `sick_clusters` tests them.
    if matches!(rule.checks, [Check::Import]) {
        return Ok(());
    }
    let examples = examples(rule.page);
    let (bad, good): (Vec<_>, Vec<_>) = examples.iter().partition(|example| example[0].has("bad"));
    if bad.is_empty() || good.is_empty() {
        return Err(format!("{}: {} bad and {} good examples", rule.code, bad.len(), good.len()));
    }
    for example in bad {
        let also = example.iter().filter_map(|block| block.word("also")).flat_map(|codes| codes.split(','));
        let expected: BTreeSet<&str> = also.chain([rule.code]).collect();
        let added = added(example, rule.code);
        if added != expected {
            return Err(format!(
                "{}: a bad example adds {added:?}, expected {expected:?}\n{}",
                rule.code, example[0].text
            ));
        }
    }
    for example in good {
        let added = added(example, rule.code);
        if !added.is_empty() {
            return Err(format!("{}: a good example adds {added:?}\n{}", rule.code, example[0].text));
        }
    }
    Ok(())
}

/// The compiler does not see a file that no `mod` names.
#[test]
fn every_file_of_a_rule_is_in_the_table() {
    let folder = workspace().join("validator/check/src/rules");
    let names = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let names: BTreeSet<String> =
        names.map(|path| path.file_stem().unwrap().to_str().unwrap().to_owned()).collect();
    let in_table: BTreeSet<String> = RULES.iter().map(|rule| rule.name.replace('-', "_")).collect();
    let forgotten: Vec<&String> = names
        .iter()
        .filter(|name| {
            !in_table.contains(*name)
                && !["dependency_fix", "mod", "rule", "wording"].contains(&name.as_str())
        })
        .collect();
    assert!(forgotten.is_empty(), "not in the table of validator/check/src/rules/mod.rs: {forgotten:?}");
    let misnamed: Vec<&String> = in_table.difference(&names).collect();
    assert!(misnamed.is_empty(), "no file has the name of the rule: {misnamed:?}");
}

#[test]
fn every_page_does_what_it_says() {
    let wrong: Vec<String> = RULES.iter().filter_map(|rule| check_page(rule).err()).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_page_has_what_a_reader_looks_for() {
    for rule in RULES {
        let exempt = rule.code.starts_with("SYN") || rule.code.starts_with("EXP");
        for part in ["**What it checks.**", "**What it means.**", "**What people see.**", "**Fix.**"] {
            assert!(rule.page.contains(part), "{} has no {part}", rule.code);
        }
        assert!(exempt || rule.page.contains("```powershell"), "{} shows no PowerShell", rule.code);
        assert!(exempt || rule.page.contains("**See the harm.**"), "{} names no scenario", rule.code);
    }
}
