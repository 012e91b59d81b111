//! The hidden `menu` command: tells `callboard.html` what some files are, and which command lines to offer.
//!
//! The page and the program are built together, so this output has no schema and may change.

mod faults;
mod files;

use callboard_sim::model::estate::Estate;
use callboard_validator::check;
use callboard_validator::import::ESTATE_FILE_NAME;
use serde::Serialize;

use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::write_json;
use crate::library::{self, Topic};
use crate::report::lab::LAB_LESSON_NAME;

/// The folder into which the page imports.
const IMPORT_FOLDER: &str = "estate";

/// Say what callboard.html offers for some files
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// The files that the user gave to the page
    files: Vec<String>,
    /// How many of the files, at their end, came last
    #[arg(long, default_value_t)]
    newest: usize,
    /// The estate as it was before the user edited it
    #[arg(long)]
    before: Option<String>,
}

#[derive(Debug, Serialize)]
struct Menu {
    /// What each file is.
    files: Vec<String>,
    /// The estate to edit and to ask about.
    estate: Option<String>,
    /// What makes an estate from the files. The page runs it whenever they change.
    import: Option<Action>,
    /// What can be asked, the likeliest first.
    questions: Vec<Action>,
    what_if: Option<faults::WhatIf>,
    /// What needs no files.
    tools: Vec<Action>,
    examples: Vec<Group<Action>>,
}

/// Command lines that run in turn, until one can't do its job.
#[derive(Debug, Serialize)]
struct Action {
    label: String,
    commands: Vec<Vec<String>>,
}

#[derive(Debug, Serialize)]
struct Group<T> {
    heading: &'static str,
    choices: Vec<T>,
}

fn action(label: &str, commands: &[&[&str]]) -> Action {
    Action { label: label.to_owned(), commands: commands.iter().map(|command| words(command)).collect() }
}

fn words(command: &[&str]) -> Vec<String> {
    command.iter().map(|&word| word.to_owned()).collect()
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let sorted = files::Sorted::new(&args.files, args.newest, io);
    let inputs = sorted.to_import();
    let import = (!inputs.is_empty())
        .then(|| action("What was read", &[&[&["import"], &inputs[..], &["-o", IMPORT_FOLDER]].concat()]));
    let imported = import.as_ref().map(|_| format!("{IMPORT_FOLDER}/{ESTATE_FILE_NAME}"));
    let estate =
        imported.or_else(|| sorted.estate().map(str::to_owned)).filter(|name| io.files.read(name).is_ok());
    let model = estate.as_ref().and_then(|name| {
        let report = check::estate(io.files.as_ref(), name);
        report.estate.or(report.model_without_cluster)
    });

    let mut questions = Vec::new();
    if let Some(plan) = sorted.plans.last() {
        let page: &[&str] = &["report", plan, "-o", "plan.html"];
        questions.push(action("Show the plan and its script", &[page, &script_of(plan)]));
    }
    match &estate {
        Some(name) => questions.extend(estate_questions(name, model.as_deref(), args.before.as_deref())),
        None if sorted.parts.is_empty() => {}
        None => questions.push(action("Check the files", &[&[&["validate"], &sorted.parts[..]].concat()])),
    }
    if let texts @ [_, ..] = sorted.to_explain().as_slice() {
        let explain = action("Explain the log or message", &[&[&["explain"], texts].concat()]);
        questions.insert(if sorted.asks_for_cause() { 0 } else { questions.len() }, explain);
    }
    let what_if = estate.as_ref().zip(model).and_then(|(name, model)| faults::what_if(name, &model));
    let (files, tools, examples) = (sorted.descriptions, tools(), examples());
    write_json(&Menu { files, estate, import, questions, what_if, tools, examples }, io.out)?;
    Ok(Exit::Ok)
}

fn script_of(plan: &str) -> [&str; 6] {
    ["apply", plan, "--backend", "script", "-o", "change"]
}

/// Lists what can be asked about an estate. One that has errors, and so no model, can only be checked.
fn estate_questions(name: &str, model: Option<&Estate>, before: Option<&str>) -> Vec<Action> {
    let check = action("Check the configuration", &[&["validate", name]]);
    let Some(estate) = model else { return vec![check] };
    let plan = |label, change: &[&str]| {
        let plan = [&["plan"], change, &["-o", "plan.json"]].concat();
        action(label, &[&plan, &["report", "plan.json", "-o", "plan.html"], &script_of("plan.json")])
    };
    let (has_cluster, has_calls) = (!estate.cluster.nodes.is_empty(), !estate.call_graph.calls.is_empty());
    let has_ssis = estate.services.ids().any(|one| estate.is_ssis(one));
    let report = action("Report", &[&["report", name, "-o", "report.html"]]);
    let hop = action("Follow the double hop", &[&["hop", name]]);
    let mut questions = match has_cluster {
        true => vec![
            report,
            check,
            plan("Plan the fix", &[name, "--change", "fix"]),
            plan("Plan a patch night", &[name, "--change", "patch"]),
        ],
        false => vec![report, check],
    };
    questions.extend(before.filter(|_| has_cluster).map(|before| plan("Plan my edits", &[before, name])));
    if has_calls || has_ssis {
        questions.insert(if has_cluster { questions.len() } else { 0 }, hop);
    }
    if has_calls {
        let collector = ["hop", name, "--collector", "-o", "collect-chain.ps1"];
        questions.push(action("Get the script that reads the facts", &[&collector]));
    }
    questions
}

fn tools() -> Vec<Action> {
    vec![
        action("Get the script that reads a cluster", &[&["import", "--collector", "-o", "collect.ps1"]]),
        action("Get the query for SQL Server", &[&["import", "--query", "-o", "query.sql"]]),
        action("Open the double-hop lab", &[&["lesson", LAB_LESSON_NAME, "-o", "lab.html"]]),
    ]
}

fn examples() -> Vec<Group<Action>> {
    let examples = library::examples();
    let group = |topic: Topic| {
        let choices = examples.iter().filter(|example| example.topic == topic).map(|example| {
            action(&format!("{}: {}", example.name, example.summary), &[&["example", example.name]])
        });
        Group { heading: topic.heading(), choices: choices.collect() }
    };
    Topic::ALL.map(group).into()
}
