//! Runs `hop --error`, with and without answers to its questions.

use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{ESTATE_FILE_NAME, Options, import};
use serde_json::{Value, json};

use crate::chains::{ESTATE, ask, estate, text};
use crate::json::items;
use crate::{Overlay, Said, laid_out};

/// Returns the chains that `hop --error` reports for a message.
pub fn with_error(estate: &Value, message: &str) -> Vec<Value> {
    let said = ask("hop", estate, &["--error", message, "--format", "json"]);
    assert_eq!(said.code, 0, "{}", said.err);
    serde_json::from_str::<Value>(&said.out).unwrap()["chains"].as_array().unwrap().clone()
}

/// Lists the causes that remain after some answers.
pub fn causes(file: &Value, message: &str, answers: &[String]) -> Vec<Value> {
    items(&after_answers(file, message, answers)["error"]["causes"]).to_vec()
}

/// Returns the estate that `import` makes of a chain file and one more file.
pub fn imported(file: &Value, output: &str) -> Value {
    let files = |name: &str| {
        Ok(if name == "chain.toml" { text(file).into_bytes() } else { output.as_bytes().to_vec() })
    };
    let names = ["chain.toml", "output.txt"].map(|name| (name.to_owned(), FileNameOrigin::Typed));
    let result = import(&files, &names, &Options::default(), &|_| Ok(None)).unwrap();
    toml::from_str(str::from_utf8(&result.files.0[ESTATE_FILE_NAME]).unwrap()).unwrap()
}

/// The usual error message of a failed double hop.
pub const ANONYMOUS: &str = "ANONYMOUS LOGON";

/// Frames some lines as the output of a question's command.
pub fn pasted_output(question: &str, lines: &str) -> String {
    format!("callboard-answer: {question}\n{lines}\ncallboard-answer: end\n")
}

/// Runs `hop --error` with each answer in a file.
pub fn run_with_answers(file: &Value, message: &str, answers: &[String], format: &str) -> Said {
    let names: Vec<String> = (1..=answers.len()).map(|number| format!("answer{number}.txt")).collect();
    let mut arguments = vec!["hop", ESTATE, "--error", message, "--format", format];
    arguments.extend(names.iter().flat_map(|name| ["--answer", name]));
    let files = names.iter().cloned().zip(answers.iter().cloned()).chain([(ESTATE.to_owned(), text(file))]);
    laid_out(Overlay(files.map(|(name, text)| (name, text.into_bytes())).collect()), &arguments, Some(120))
}

/// Returns the first chain of `hop --error` after some answers, as JSON.
pub fn after_answers(file: &Value, message: &str, answers: &[String]) -> Value {
    let said = run_with_answers(file, message, answers, "json");
    assert_eq!(said.code, 0, "{}\n{answers:?}", said.err);
    serde_json::from_str::<Value>(&said.out).unwrap()["chains"][0].take()
}

/// Returns an estate in which a service of this kind calls SQL Server.
pub fn chain_through(kind: &str) -> Value {
    estate(
        &json!({ "chain": [{ "kind": kind, "account": r"CONTOSO\svc1" }, { "kind": "sql-server", "account": r"CONTOSO\svc2" }] }),
    )
}

/// Lists the ids of a chain's possible causes.
pub fn cause_ids(chain: &Value) -> Vec<&str> {
    chain["error"]["causes"].as_array().unwrap().iter().map(|cause| cause["id"].as_str().unwrap()).collect()
}
