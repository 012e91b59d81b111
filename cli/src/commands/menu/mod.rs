//! The hidden `menu` command: tells `callboard.html` what some files are, and which command lines to offer.
//!
//! The page and the program are built together, so this output has no schema and may change.

mod faults;
mod files;
mod fleet;
mod starts;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::version::WindowsVersion;
use callboard_validator::check;
use callboard_validator::finding::{Report, Severity};
use callboard_validator::import::ESTATE_FILE_NAME;
use serde::Serialize;

use self::starts::{Goal, Start};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::write_json;
use crate::library::{self, Topic};
use callboard_validator::document::keys::Key;

/// The folder into which the page imports.
const IMPORT_FOLDER: &str = "estate";
const RELEASE_OPTION: &str = "--windows-server";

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
    /// The question that the user has chosen
    #[arg(long, value_enum)]
    goal: Option<Goal>,
}

#[derive(Debug, Default, Serialize)]
struct Menu {
    /// What each file is.
    files: Vec<String>,
    /// The estate to edit and to ask about.
    estate: Option<String>,
    /// What makes an estate from the files. The page runs it whenever they change.
    import: Option<Action>,
    /// Whether to say nothing of an import that made no estate.
    hides_import: bool,
    /// What can be asked, the likeliest first.
    questions: Vec<Action>,
    what_if: Option<faults::WhatIf>,
    /// What the files lack and the user knows. No question has an answer before that.
    missing: Option<Missing>,
    /// The errors in the estate.
    errors: Vec<LineError>,
    /// The question that the files raise, if its form is needed for the answer.
    suggested: Option<Goal>,
    starts: Vec<Start>,
    examples: Vec<Group<Action>>,
}

/// A question whose answer the page passes to `menu` as an option.
#[derive(Debug, Serialize)]
struct Missing {
    label: &'static str,
    option: &'static str,
    choices: Vec<&'static str>,
}

#[derive(Debug, Serialize)]
struct LineError {
    line: usize,
    text: String,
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
    let sorted = files::Sorted::new(&args.files, args.newest, args.goal == Some(Goal::Logon), io);
    let is_about_clusters = args.before.is_none() && !sorted.asks_for_logs();
    if is_about_clusters && let Some(question) = fleet::question(&args.files, args.newest, io) {
        let menu = Menu {
            files: sorted.descriptions,
            questions: vec![question],
            starts: starts::all(),
            examples: examples(),
            ..Menu::default()
        };
        write_json(&menu, io.out)?;
        return Ok(Exit::Ok);
    }
    let inputs = sorted.to_import();
    let release = io.windows.map_or_else(Vec::new, |release| vec![RELEASE_OPTION, release.name()]);
    let import = (!inputs.is_empty()).then(|| {
        action("What was read", &[&[&["import"], &inputs[..], &release, &["-o", IMPORT_FOLDER]].concat()])
    });
    let imported = import.as_ref().map(|_| format!("{IMPORT_FOLDER}/{ESTATE_FILE_NAME}"));
    let estate =
        imported.or_else(|| sorted.estate().map(str::to_owned)).filter(|name| io.files.read(name).is_ok());
    let report = estate.as_ref().map(|name| check::estate(io.files.as_ref(), name));
    // A cluster.log may have no description of its cluster, and nobody who asks for a cause misses it.
    let hides_import = estate.is_none()
        && inputs.iter().all(|name| sorted.is_log(name))
        && !matches!(args.goal, Some(Goal::Survive | Goal::Patch));
    let missing = report.as_ref().filter(|report| import.is_some() && lacks_release(report)).map(|_| Missing {
        label: "Your files do not say which release of Windows Server this is. Quorum and heartbeats depend on it.",
        option: RELEASE_OPTION,
        choices: WindowsVersion::ALL.iter().rev().map(|(_, name)| *name).collect(),
    });
    let errors = report.as_ref().map_or_default(list_errors);
    let model = report.and_then(|report| report.estate.or(report.model_without_cluster));
    let has_calls = model.as_ref().is_some_and(|model| !model.call_graph.calls.is_empty());

    let mut questions = Vec::new();
    if let Some(plan) = sorted.plans.last() {
        let page: &[&str] = &["report", plan, "-o", "plan.html"];
        questions.push(action("Show the plan and its script", &[page, &script_of(plan)]));
    }
    match &estate {
        Some(name) => questions.extend(estate_questions(
            name,
            model.as_deref(),
            args.before.as_deref(),
            sorted.logon_error,
        )),
        None if sorted.parts.is_empty() => {}
        None => questions.push(action("Check the files", &[&[&["validate"], &sorted.parts[..]].concat()])),
    }
    if let texts @ [_, ..] = sorted.to_explain().as_slice() {
        let has_cluster = model.as_ref().is_some_and(|model| !model.cluster.nodes.is_empty());
        let explain = if texts.iter().any(|name| sorted.is_log(name)) {
            // An estate that was made only of the logs has too few facts to be compared with them.
            let is_of_logs = !inputs.is_empty() && inputs.iter().all(|name| sorted.is_log(name));
            let cluster = estate.as_deref().filter(|_| has_cluster && !is_of_logs);
            action(
                Goal::History.question(),
                &[&[&["explain"], texts, cluster.as_slice(), &["-o", "history.html"]].concat()],
            )
        } else {
            let cluster = estate.as_deref().filter(|_| has_cluster);
            action("Explain the message", &[&[&["explain"], texts, cluster.as_slice()].concat()])
        };
        let fits_chain = has_calls && sorted.logon_error.is_some_and(|name| texts.contains(&name));
        questions.insert(if sorted.asks_for_cause() && !fits_chain { 0 } else { questions.len() }, explain);
    }
    if let Some(goal) = args.goal
        && (!sorted.asks_for_cause() || goal == Goal::Logon)
    {
        questions.sort_by_key(|question| question.label != goal.question());
    }
    let what_if = estate.as_ref().zip(model).and_then(|(name, model)| faults::what_if(name, &model));
    let suggested = if sorted.logon_error.is_some() && !has_calls && sorted.asks_for_cause() {
        Some(Goal::Logon)
    } else {
        None
    };
    let menu = Menu {
        files: sorted.descriptions,
        estate,
        import,
        hides_import,
        questions,
        what_if,
        missing,
        errors,
        suggested,
        starts: starts::all(),
        examples: examples(),
    };
    write_json(&menu, io.out)?;
    Ok(Exit::Ok)
}

fn lacks_release(report: &Report) -> bool {
    let text = report.sources.iter().next().map_or("", |source| &source.text);
    report.model_for_call_analysis().is_none()
        && text.parse::<toml::Table>().is_ok_and(|estate| {
            estate.contains_key("node") && !estate.contains_key(Key::WindowsServer.name())
        })
}

fn list_errors(report: &Report) -> Vec<LineError> {
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    let located = errors.filter_map(|finding| {
        let place = finding.place.filter(|place| Some(place.source) == report.sources.first())?;
        let help = finding.help.as_ref().map_or_default(|help| format!("; {help}"));
        Some(LineError {
            line: report.sources.position(place).line,
            text: format!("{}{help}", finding.message),
        })
    });
    located.collect()
}

fn script_of(plan: &str) -> [&str; 6] {
    ["apply", plan, "--backend", "script", "-o", "change"]
}

/// Lists what can be asked about an estate. One that has errors, and so no model, can only be checked.
fn estate_questions(
    name: &str,
    model: Option<&Estate>,
    before: Option<&str>,
    logon_error: Option<&str>,
) -> Vec<Action> {
    let check = action("Check the configuration", &[&["validate", name]]);
    let Some(estate) = model else { return vec![check] };
    let plan = |label, change: &[&str]| {
        let plan = [&["plan"], change, &["-o", "plan.json"]].concat();
        action(label, &[&plan, &["report", "plan.json", "-o", "plan.html"], &script_of("plan.json")])
    };
    let (has_cluster, has_calls) = (!estate.cluster.nodes.is_empty(), !estate.call_graph.calls.is_empty());
    let has_ssis = estate.services.ids().any(|one| estate.is_ssis(one));
    let report: &[&str] = &["report", name, "-o", "report.html"];
    let mut hop = vec!["hop", name, "-o", "hop.html"];
    if let Some(file) = logon_error
        && (has_calls || has_ssis)
    {
        hop.extend(["--error", file]);
    }
    let hop = action(Goal::Logon.question(), &[&hop]);
    let mut questions = if has_cluster {
        vec![
            action(Goal::Survive.question(), &[report]),
            action(Goal::Patch.question(), &[&["what-if", name, "patch", "-o", "patch.html"]]),
            check,
            plan("Plan the fix", &[name, "--change", "fix"]),
            plan("Plan a patch night", &[name, "--change", "patch"]),
            plan("Plan a DR test", &[name, "--change", "dr-test"]),
        ]
    } else {
        vec![action("Report", &[report]), check]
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

fn examples() -> Vec<Group<Action>> {
    let examples = library::examples();
    let group = |topic: Topic| {
        let choices = examples.iter().filter(|example| example.topic == topic && example.is_featured()).map(
            |example| {
                action(&format!("{}: {}", example.name, example.summary), &[&["example", example.name]])
            },
        );
        Group { heading: topic.heading(), choices: choices.collect() }
    };
    Topic::ALL.map(group).into()
}
