//! Laws of the default form of an answer: a verdict word, whole commands, one next step, and nothing lost.

use std::collections::BTreeSet;

use callboard::disk::{DiskFiles, files_below, portable_file_name};
use callboard_tests::layout_laws::{COLUMNS, Case, collect_texts};
use callboard_tests::{laid_out, workspace};
use serde_json::Value;

/// Questions of every kind that are quick to answer. `OUT` is an empty folder.
const QUESTIONS: &[&str] = &[
    "what-if shipped:m5 patch N2",
    "what-if shipped:k2d lose N2",
    "what-if shipped:k2d lose N1 N2",
    "what-if shipped:k2d client-list C1 store=msdb",
    "what-if shipped:m2 lose N1",
    "what-if shipped:ag2w lose N1",
    "what-if shipped:replica-pair drain N1",
    "what-if shipped:two-data-centers lose Main",
    "what-if shipped:two-data-centers patch",
    "what-if shipped:two-data-centers failover Orders to N3 allow-data-loss=true",
    "what-if shipped:listener-with-two-accounts lose N1",
    "what-if tests/fixtures/exports/alma.collected.json lose ALMA1",
    "what-if tests/fixtures/replicas/all-results.txt lose N1",
    "plan shipped:m3 --change patch --update KB1",
    "plan shipped:k2 shipped:k2",
    "report shipped:m2 -o OUT/m2.html",
    "report shipped:contoso -o OUT/contoso.html",
    "report tests/fixtures/replicas/pair-n1.txt -o OUT/pair.html",
    "validate shipped:contoso",
    "validate tests/fixtures/exports/alma.collected.json",
    "import tests/fixtures/exports/alma.collected.json -o OUT/alma",
    "hop shipped:iis-to-sql-server",
    "hop shipped:listener-with-two-accounts",
    "hop shipped:k2d",
    "diff shipped:m2 shipped:m2w",
    "run shipped:s02-different-group-failover",
    "explain placement shipped:k2d ISG",
];

fn ask(question: &str, more: &[&str], width: Option<usize>) -> String {
    let folder = callboard_tests::scratch::folder();
    let folder_name = portable_file_name(folder.path());
    let words: Vec<String> = question.split(' ').map(|word| word.replace("OUT", &folder_name)).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).chain(more.iter().copied()).collect();
    laid_out(DiskFiles, &words, width).out.replace(&folder_name, "OUT")
}

/// Asks a question; `None` if the command refuses it.
fn ask_case(question: &str) -> Option<Case> {
    let for_json = question.split(" -o OUT").next().filter(|start| start.starts_with("report"));
    let json = ask(for_json.unwrap_or(question), &["--format", "json"], None);
    let answer = serde_json::from_str::<Value>(&json).ok()?["answer"].take();
    Some(Case { question: question.to_owned(), answer, text: Some(ask(question, &[], Some(COLUMNS))) })
}

fn assert_laws(case: &Case) {
    let broken = case.broken_laws();
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

fn assert_commands_stay_whole(case: &Case, width: usize) {
    let mut commands = Vec::new();
    collect_texts(&case.answer["parts"], &mut Vec::new(), &mut commands);
    let text = ask(&case.question, &[], Some(width));
    for command in commands {
        // A person gets the name that they typed.
        let command = command
            .replace("/as-imported", "")
            .replace("shipped:estates/ssis-same-role.toml", "shipped:ssis-same-role")
            .replace("shipped:estates/ssis-own-role.toml", "shipped:ssis-own-role")
            .replace("shipped:estates/ssis-before.toml", "shipped:ssis-before")
            .replace("shipped:estates/ssis-not-clustered.toml", "shipped:ssis-not-clustered")
            .replace("shipped:estates/ssis-with-rates.toml", "shipped:ssis-with-rates")
            .replace("shipped:exports/erp.json", "shipped:erp.json");
        let words = command.split(' ').map(|word| match word.strip_prefix("shipped:estates/") {
            Some(file) => {
                format!("shipped:{}", file.trim_start_matches("double-hop/").trim_end_matches(".toml"))
            }
            None => word.to_owned(),
        });
        let command = Vec::from_iter(words).join(" ");
        let stands_alone =
            |line: &str| line.get("Unknown  ".len()..).is_some_and(|rest| rest.trim() == command);
        assert!(text.lines().any(stands_alone), "{}: {command}\n{text}", case.question);
    }
}

fn words(text: &str) -> BTreeSet<String> {
    text.split(|letter: char| !letter.is_alphanumeric()).map(str::to_lowercase).collect()
}

fn assert_verbose_says_everything_once(case: &Case) {
    // Sentences have the file names of examples, and words in place of labels.
    const ONLY_IN_SENTENCES: &str =
        "estates/double-hop/ssis-same-role.toml k2d as-imported; Hash, Run, Or, Then, Change, Time, -v";
    let verbose = ask(&case.question, &["-v"], None);
    let shown = words(&format!("{verbose} {ONLY_IN_SENTENCES}"));
    // One run of the collector stands for the commands of several facts.
    let has_collector = verbose.contains("collect.ps1");
    let facts = case
        .strings("unknown")
        .map(|fact| if has_collector { fact.split("; run ").next().unwrap() } else { fact });
    for sentence in case.strings("sentences").chain(case.strings("to_do")).chain(facts) {
        let missing = &words(sentence) - &shown;
        assert!(missing.is_empty(), "{}: {missing:?} of {sentence}\n{verbose}", case.question);
    }

    let short = ask(&case.question, &[], None);
    let statements = short.lines().filter(|line| {
        ["Problem ", "Cause ", "Risk ", "Warning "].iter().any(|label| line.starts_with(label))
    });
    let answer = verbose.split("# If a cause is intended").next().unwrap();
    for (_, text) in statements.filter_map(|line| line.split_once("  ")) {
        let first = text.trim().split(" Likewise for ").next().unwrap();
        let [with, without] = [answer, &short].map(|all| all.matches(first).count());
        assert_eq!(with, without, "{}: {text}\n{verbose}", case.question);
    }
    assert!(!verbose.contains("(-v)"), "{verbose}");
}

#[test(thorough)]
fn an_answer_has_a_verdict_whole_commands_and_one_next_step_and_loses_nothing() {
    for question in QUESTIONS {
        let case = ask_case(question).expect(question);
        assert_laws(&case);
        assert_commands_stay_whole(&case, 20);
        assert_verbose_says_everything_once(&case);
    }
}

#[test(thorough)]
fn a_cure_stands_once_with_all_of_its_harm() {
    for question in ["what-if shipped:other-side patch", "report shipped:other-side -o OUT/report.html"] {
        let text = ask(question, &[], None);
        let counts = ["Copy-DbaLogin", "databases and jobs to sa", "orphans its users"]
            .map(|words| text.matches(words).count());
        assert_eq!(counts, [1; 3], "{text}");
    }
}

#[test(thorough)]
fn the_answer_about_logs_or_a_message_has_the_same_form() {
    for question in
        ["explain shipped:logs", "explain scenarios/exports/quorum-loss/cluster.log", "explain event 1069"]
    {
        let mut json: Value = serde_json::from_str(&ask(question, &["--format", "json"], None)).unwrap();
        let answer = serde_json::json!({ "parts": json["parts"].take() });
        let case =
            Case { question: question.to_owned(), answer, text: Some(ask(question, &[], Some(COLUMNS))) };
        assert_laws(&case);
        assert_commands_stay_whole(&case, 20);
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_shipped_estate_gets_answers_that_fit_a_console() {
    let root = workspace();
    for path in files_below(&root.join("scenarios/estates"), &["toml"]) {
        let estate = portable_file_name(path.strip_prefix(&root).unwrap());
        let questions = [
            format!("validate {estate}"),
            format!("hop {estate}"),
            format!("what-if {estate} patch"),
            format!("what-if {estate} lose N1"),
            format!("plan {estate} --change patch --update KB1"),
            format!("plan {estate} --change fix"),
            format!("report {estate} -o OUT/report.html"),
        ];
        questions.iter().filter_map(|question| ask_case(question)).for_each(|case| assert_laws(&case));
    }
}
