//! What is said of each mistake, word for word: of the examples on the pages of rules, of the shipped scenarios, and of each key
//! of the formats when it is missing or has a wrong value.

use std::collections::{BTreeMap, BTreeSet};

use callboard::disk::files_below;
use callboard_tests::fresh::{assert_golden, read};
use callboard_tests::manual::{EXAMPLE, K2, Manual};
use callboard_tests::pages::{as_estate, as_scenario, base_of, examples, laid_over};
use callboard_tests::{Overlay, workspace};
use callboard_validator::check::check;
use callboard_validator::finding::Report;
use callboard_validator::rules::RULES;
use toml::Value;

/// Cuts off the words of the operating system, which differ on Windows.
fn without_system_text(message: &str) -> &str {
    match message.rsplit_once(": ") {
        Some((own, system)) if system.contains("(os error ") => own,
        _ => message,
    }
}

/// A line for each finding and each rule that was not checked.
fn lines(report: &Report) -> BTreeSet<String> {
    let found = report.findings.iter().map(|finding| {
        let related: String = finding.related.iter().map(|(_, label)| format!(" | also: {label}")).collect();
        let help = finding.help.as_ref().map_or(String::new(), |help| format!(" | {help}"));
        let edits = if finding.suggestion.is_empty() {
            String::new()
        } else {
            format!(" | edits: {}", finding.suggestion.len())
        };
        format!(
            "{} {} ({}): {}{help}{related}{edits}",
            finding.code,
            finding.severity.name(),
            finding.grade.name(),
            without_system_text(&finding.message)
        )
    });
    found
        .chain(
            report
                .not_checked
                .iter()
                .map(|skipped| format!("{} {}: {}", skipped.code, skipped.why.name(), skipped.detail)),
        )
        .collect()
}

/// Each line once, with the first case that has it and the number of all.
#[derive(Default)]
struct Catalog(BTreeMap<String, (String, usize)>);

impl Catalog {
    fn add(&mut self, case: &str, lines: BTreeSet<String>) {
        for line in lines {
            self.0.entry(line).or_insert_with(|| (case.to_owned(), 0)).1 += 1;
        }
    }

    fn assert_golden(&self, name: &str) {
        let text: String = self
            .0
            .iter()
            .map(|(line, (case, count))| {
                format!("{}\n    {count} x, first: {case}\n", callboard::render::printable(line))
            })
            .collect();
        assert_golden(name, &text);
    }
}

#[test(thorough)]
fn examples_of_rules_read_as_their_golden() {
    let mut catalog = Catalog::default();
    for rule in RULES {
        for (number, example) in examples(rule.page).iter().enumerate() {
            let Some((_, files)) = as_estate(example).or_else(|| as_scenario(example)) else { continue };
            let base = lines(&check(&Overlay::default(), &base_of(example)));
            // Artefacts are checked alone too.
            for name in files.0.keys() {
                catalog.add(
                    &format!("{}, example {}", rule.code, number + 1),
                    &lines(&check(&files, name)) - &base,
                );
            }
        }
    }
    catalog.assert_golden("findings-of-rule-pages");
}

#[test]
fn shipped_files_read_as_their_golden() {
    let mut catalog = Catalog::default();
    for path in files_below(&workspace().join("scenarios"), &["toml", "reg", "xml"]) {
        let name = callboard::disk::portable_file_name(path.strip_prefix(workspace()).unwrap());
        catalog.add(name.rsplit('/').next().unwrap(), lines(&check(&Overlay::default(), &name)));
    }
    catalog.assert_golden("findings-of-shipped-files");
}

/// What is done to a value; nothing stands for leaving it out.
fn mistakes(value: &Value) -> Vec<(&'static str, Option<Value>)> {
    let mut all = vec![("missing", None)];
    match value {
        Value::String(text) => all.extend(
            [
                ("misspelled", format!("{text}x")),
                ("another word", "qqq".to_owned()),
                ("empty", String::new()),
            ]
            .map(|(how, text)| (how, Some(text.into()))),
        ),
        Value::Integer(_) => all.extend([("0", Some(0.into())), ("huge", Some(4_000_000_000_i64.into()))]),
        Value::Array(items) => {
            all.push(("twice", Some(items.iter().chain(items.last()).cloned().collect::<Vec<_>>().into())));
        }
        _ => all.push(("a word", Some("qqq".into()))),
    }
    all
}

/// A value with one mistake each, in the keys below it that were not seen before.
fn with_one_mistake(path: &str, value: &Value, seen: &mut BTreeSet<String>) -> Vec<(String, Option<Value>)> {
    let own = if seen.insert(format!("{path} {}", value.type_str())) { mistakes(value) } else { Vec::new() };
    let mut all: Vec<_> = own.into_iter().map(|(how, wrong)| (format!("{path} {how}"), wrong)).collect();
    for (key, below) in value.as_table().into_iter().flatten() {
        let verb = value
            .get("do")
            .and_then(Value::as_str)
            .filter(|_| !["at", "do"].contains(&key.as_str()))
            .map_or(String::new(), |verb| format!("({verb})"));
        for (case, wrong) in with_one_mistake(&format!("{path}{verb}.{key}"), below, seen) {
            let mut table = value.as_table().unwrap().clone();
            table.remove(key);
            table.extend(wrong.map(|wrong| (key.clone(), wrong)));
            all.push((case, Some(table.into())));
        }
    }
    for (at, below) in value.as_array().into_iter().flatten().enumerate() {
        for (case, wrong) in with_one_mistake(&format!("{path}[]"), below, seen) {
            let mut items = value.as_array().unwrap().clone();
            items.splice(at..=at, wrong);
            all.push((case, Some(items.into())));
        }
    }
    all
}

#[test(thorough)]
fn one_mistake_in_each_key_reads_as_its_golden() {
    let page = Manual::with_rare_keys();
    let k2 = read(K2).replace("\"k2/", "\"estates/k2/");
    let estates = page.examples(&["patch"]).map(|block| laid_over(&k2, &block.text).unwrap());
    let lessons = ["double-hop", "quorum"].map(|name| read(&format!("scenarios/lessons/{name}.toml")));
    let (mut catalog, mut seen) = (Catalog::default(), BTreeSet::from([" table".to_owned()]));
    for text in estates.chain(page.scenario_files().map(|(text, _)| text)).chain(lessons) {
        let said = |file: &Value| lines(&check(&page.files(toml::to_string(file).unwrap()), EXAMPLE));
        let file: Value = toml::from_str(&text).unwrap();
        let before = said(&file);
        for (case, wrong) in with_one_mistake("", &file, &mut seen) {
            catalog.add(&case[1..], &said(&wrong.unwrap()) - &before);
        }
    }
    catalog.assert_golden("findings-of-one-mistake");
}
