//! One fault never hides another: adding one is new and fixes nothing, and repairing one makes nothing new.

use std::collections::{BTreeMap, BTreeSet};

use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::drawn::sample;
use callboard_tests::faults::{Fault, cluster};
use callboard_tests::flaws::ask;
use callboard_tests::layouts::Layout;
use callboard_tests::pages::{examples, laid_over};
use callboard_tests::weeks::Week;
use callboard_validator::rules::RULES;
use toml::{Table, Value};

const SEED: u64 = 94;
/// The number of pairs that go through `--since` even if their stored reports leave no question.
const ALWAYS_COMPARED: usize = 20;
/// The pairs of examples in which the second takes the harm of the first away.
const UNDONE: [[&str; 2]; 6] = [
    // Without N2, the list of owners that names only N2 is empty, and bars no node.
    ["CLU002-1.toml", "CLU009-1.toml"],
    // With the vote of a third node, quorum survives the loss of a node together with the witness.
    ["CLU017-1.toml", "SSIS005-2.toml"],
    ["CLU017-3.toml", "SSIS005-2.toml"],
    // A client that never finds SSIS loses nothing in a failover.
    ["DEL003-1.toml", "SSIS026-1.toml"],
    // The folder on which the user lacks rights is no longer used, or is gone.
    ["SSIS031-1.toml", "SSIS007-1.toml"],
    ["SSIS031-1.toml", "SSIS013-1.toml"],
];

/// One of three nodes that has no SQL Server and is no possible owner does not belong to the instance.
const UNDONE_FAULTS: [&str; 2] = ["service-missing", "possible owners"];

/// Writes an estate, and stores its report.
fn store(files: &TestFolder, name: &str, text: &str) -> Option<Week> {
    files.write(name, text);
    Week::first(files, name)
}

/// Tries each fault from none to one, from one to two, and from one to repaired and to unread.
fn check_each_fault(count: usize) {
    let mut wrong = Vec::new();
    for fault in sample(SEED, Fault::of(&Layout::THREE_NODES), count) {
        let with = |patches: &[&str]| cluster(&[&fault], patches);
        let files = TestFolder::between("", "");
        store(&files, "none.toml", &with(&[]));
        store(&files, "one.toml", &with(&[&fault.patch]));
        let weight = usize::from(fault.is_problem());
        let mut steps = vec![("none.toml", "one.toml", [weight, 0]), ("one.toml", "none.toml", [0, weight])];
        if let Some(second) = &fault.twice {
            store(&files, "two.toml", &with(&[&fault.patch, second]));
            steps.extend([("one.toml", "two.toml", [weight, 0]), ("two.toml", "one.toml", [0, weight])]);
        }
        if let Some(unread) = &fault.unread {
            files.write("unread.toml", &with(&[unread]));
            steps.push(("one.toml", "unread.toml", [0, 0]));
        }
        for (earlier, later, changes) in steps {
            let week = Week::since(&files, earlier, later);
            let repeats_old = week.texts("new").iter().any(|text| week.texts("same").contains(text));
            if week.changes() != changes || changes[0] > 0 && week.code != 1 || repeats_old {
                wrong.push(format!(
                    "{}, {earlier} to {later}: {}",
                    fault.name,
                    serde_json::json!(week.causes)
                ));
            }
        }
        let report = files.run("report @one.toml -v -o @page.html").out;
        if !fault.is_named_in(&report) {
            wrong.push(format!("{} is not named:\n{report}", fault.name));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test(thorough)]
fn some_faults_are_one_cause_each_time_that_they_occur() {
    check_each_fault(3);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_fault_is_one_cause_each_time_that_it_occurs() {
    check_each_fault(usize::MAX);
}

/// Returns a text that is the same for any order of the lists in a value.
fn unordered(value: &Value) -> String {
    let parts: BTreeSet<String> = match value {
        Value::Table(table) => {
            table.iter().map(|(key, value)| format!("{key}={}", unordered(value))).collect()
        }
        Value::Array(items) => items.iter().map(unordered).collect(),
        other => return other.to_string(),
    };
    format!("({})", Vec::from_iter(parts).join(","))
}

fn are_equal(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|text| unordered(&Value::Table(text.parse::<Table>().unwrap())));
    one == other
}

/// Returns whether the report of both faults has all that of the first has, and more exactly if the second is a problem.
/// Most pairs do, and so need one analysis instead of five.
fn only_adds(first: &Week, both: &Week, other_counts: bool) -> bool {
    let [first, both] = [first, both].map(Week::facts);
    first.is_subset(&both) && (both.len() > first.len()) == other_counts
}

/// Returns what is wrong between a week with the first fault and one with both. `other_counts` says that the second is a problem.
fn compare_with_both(files: &TestFolder, first: &str, other_counts: bool) -> Option<String> {
    let added = Week::since(files, first, "both.toml");
    let repaired = Week::since(files, "both.toml", first);
    let is_noticed = added.code == 1 && !added.texts("new").is_empty();
    let holds =
        is_noticed == other_counts && added.texts("fixed").is_empty() && repaired.texts("new").is_empty();
    (!holds).then(|| {
        format!(
            "from {first}: new {:?}, fixed {:?}; new after the repair {:?}",
            added.texts("new"),
            added.texts("fixed"),
            repaired.texts("new")
        )
    })
}

fn pairs<T>(all: &[T]) -> impl Iterator<Item = [&T; 2]> {
    all.iter().enumerate().flat_map(|(at, one)| all[..at].iter().map(move |other| [other, one]))
}

fn check_pairs_of_faults(all: &[Fault], count: usize) {
    let is_agent = |fault: &Fault| fault.name.starts_with("agent-");
    // A release has its own flaws, the states of one Agent are one fault, and no patch may overwrite the other.
    let can_meet = |[a, b]: &[&Fault; 2]| {
        a.layout == b.layout
            && (a.is_problem() || b.is_problem())
            && !(is_agent(a) && is_agent(b))
            && ![a, b].iter().any(|one| one.setup.contains("windows-server"))
    };
    let commute = |pair @ [a, b]: &[&Fault; 2]| {
        are_equal(&cluster(pair, &[&a.patch, &b.patch]), &cluster(pair, &[&b.patch, &a.patch]))
    };
    let mut wrong = Vec::new();
    let files = TestFolder::between("", "");
    let mut singles: BTreeMap<String, (String, Week)> = BTreeMap::new();
    let drawn = sample(SEED, pairs(all).filter(can_meet).collect(), usize::MAX);
    for (number, pair @ [a, b]) in drawn.into_iter().filter(commute).take(count).enumerate() {
        let both = store(&files, "both.toml", &cluster(&pair, &[&a.patch, &b.patch])).unwrap();
        let mut found = Vec::new();
        for (own, other) in [(a, b), (b, a)] {
            let unused = format!("{}.toml", singles.len());
            let (file, alone) = singles.entry(cluster(&pair, &[&own.patch])).or_insert_with_key(|text| {
                let week = store(&files, &unused, text).unwrap();
                (unused, week)
            });
            if number < ALWAYS_COMPARED || !only_adds(alone, &both, other.is_problem()) {
                found.extend(compare_with_both(&files, file, other.is_problem()));
            }
            if own.is_problem()
                && !own.is_named_in(&both.lines)
                && !own.is_named_in(&files.run("report @both.toml -v -o @page.html").out)
            {
                found.push(format!("{} is not named", own.name));
            }
        }
        if [a.name.as_str(), b.name.as_str()] == UNDONE_FAULTS {
            assert!(!found.is_empty(), "this exception is no longer needed: {UNDONE_FAULTS:?}");
        } else {
            wrong.extend(found.iter().map(|what| format!("{} and {}: {what}", a.name, b.name)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn some_pairs_of_faults_hide_nothing() {
    check_pairs_of_faults(&Fault::of(&Layout::THREE_NODES), if cfg!(thorough) { 20 } else { 3 });
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_pair_of_faults_hides_anything() {
    check_pairs_of_faults(&Fault::of(&Layout::THREE_NODES), usize::MAX);
}

/// A bad example of a rule's page.
struct Example {
    code: &'static str,
    file: String,
    base: String,
    patch: String,
}

fn rule_examples() -> Vec<Example> {
    let mut all = Vec::new();
    for rule in
        RULES.iter().filter(|rule| ["CLU", "SSIS", "DEL"].iter().any(|family| rule.code.starts_with(family)))
    {
        let bad =
            examples(rule.page).into_iter().flatten().filter(|one| one.has("bad") && one.kind == "toml");
        for (number, block) in (1..).zip(bad) {
            let base = block.word("base").unwrap_or("ssis-same-role");
            if !block.has("scenario")
                && ["ag", "ssis-same-role", "ssis-own-role", "replica-pair"].contains(&base)
            {
                let patch = block.text.replace("= \"k2", "= \"shipped:estates/k2");
                all.push(Example {
                    code: rule.code,
                    file: format!("{}-{number}.toml", rule.code),
                    base: estate(base, &[]),
                    patch,
                });
            }
        }
    }
    all
}

fn rules_of(files: &TestFolder, file: &str) -> BTreeSet<String> {
    let result = ask(files, &format!("validate @{file}"));
    result["findings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["rule"].as_str().unwrap().to_owned())
        .collect()
}

/// Pairs up to `count` of the examples that are a problem by themselves, and returns the number of pairs.
fn check_pairs_of_examples(examples: Vec<Example>, count: usize) -> usize {
    let mut needless = Vec::from(UNDONE);
    let files = TestFolder::between("", "");
    let examine = |example: Example| {
        let alone = store(&files, &example.file, &laid_over(&example.base, &example.patch)?)?;
        let rules = rules_of(&files, &example.file);
        (!alone.causes.is_empty() && rules.contains(example.code)).then_some((example, rules, alone))
    };
    let all = Vec::from_iter(sample(SEED, examples, usize::MAX).into_iter().filter_map(examine).take(count));
    let mut wrong = Vec::new();
    let mut tried = 0;
    for [(a, of_a, a_alone), (b, of_b, b_alone)] in pairs(&all).filter(|[(a, ..), (b, ..)]| a.base == b.base)
    {
        let exception = UNDONE.iter().find(|pair| [a, b].iter().all(|one| pair.contains(&one.file.as_str())));
        let in_turn = |first: &Example, second: &Example| laid_over(&files.read(&first.file), &second.patch);
        // A pair counts only if both are still there: neither overwrites or includes the other.
        let Some((both, _)) = in_turn(a, b).zip(in_turn(b, a)).filter(|(one, other)| are_equal(one, other))
        else {
            continue;
        };
        if of_a.contains(b.code) || of_b.contains(a.code) {
            continue;
        }
        let Some(week) = store(&files, "both.toml", &both) else { continue };
        let rules = rules_of(&files, "both.toml");
        if rules.contains(a.code) && rules.contains(b.code) {
            tried += 1;
            let open = [(a, a_alone), (b, b_alone)]
                .into_iter()
                .filter(|(_, alone)| tried <= ALWAYS_COMPARED || !only_adds(alone, &week, true));
            let found = open.filter_map(|(one, _)| compare_with_both(&files, &one.file, true));
            let found = Vec::from_iter(found.map(|what| format!("{} and {}: {what}", a.file, b.file)));
            match exception {
                Some(pair) if !found.is_empty() => needless.retain(|other| other != pair),
                Some(_) | None => wrong.extend(found),
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    // A sample need not meet the exceptions.
    assert!(count < usize::MAX || needless.is_empty(), "these exceptions are no longer needed: {needless:?}");
    tried
}

#[test(thorough)]
fn the_mistake_of_one_client_does_not_hide_the_refusal_of_another() {
    let mut examples = rule_examples();
    examples.retain(|one| ["SSIS038-2.toml", "DEL003-1.toml"].contains(&one.file.as_str()));
    assert_eq!(check_pairs_of_examples(examples, 2), 1);
}

#[test(thorough)]
fn some_pairs_of_rule_examples_hide_nothing() {
    assert!(check_pairs_of_examples(rule_examples(), 5) > 0);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_pair_of_rule_examples_hides_anything() {
    assert!(check_pairs_of_examples(rule_examples(), usize::MAX) > 1_000);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_exception_is_needed() {
    let mut faults = Fault::of(&[Layout::Instance]);
    faults.retain(|one| UNDONE_FAULTS.contains(&one.name.as_str()));
    assert_eq!(faults.len(), 2);
    check_pairs_of_faults(&faults, 1);
    let mut examples = rule_examples();
    examples.retain(|one| UNDONE.as_flattened().contains(&one.file.as_str()));
    check_pairs_of_examples(examples, usize::MAX);
}
