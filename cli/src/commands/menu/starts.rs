//! The four questions with which `callboard.html` starts.

use clap::ValueEnum;
use serde::Serialize;

use super::{Action, action, words};
use crate::commands::new::questions::{self, Question};
use crate::commands::new::{ChainAnswers, ClusterAnswers};
use crate::report::lab::LAB_LESSON_NAME;

/// What a user has come to find out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Goal {
    Survive,
    Patch,
    History,
    Logon,
}

#[derive(Debug, Serialize)]
pub(super) struct Start {
    goal: Goal,
    question: &'static str,
    /// What to bring, in a few words and in full.
    hint: &'static str,
    bring: &'static str,
    example: Action,
    /// What helps to get the files.
    tools: Vec<Action>,
    form: Option<Form>,
}

/// The questions from which `new` makes an estate.
#[derive(Debug, Serialize)]
struct Form {
    heading: &'static str,
    command: Vec<String>,
    /// The label of a field whose text becomes a file, as if it were pasted.
    message: Option<&'static str>,
    questions: Vec<Question>,
}

impl Goal {
    pub(super) fn question(self) -> &'static str {
        match self {
            Goal::Survive => "Will it survive?",
            Goal::Patch => "May I patch?",
            Goal::History => "Why did it fail over?",
            Goal::Logon => "Why does the logon fail?",
        }
    }
}

pub(super) fn all() -> Vec<Start> {
    vec![
        about_cluster(
            Goal::Survive,
            "Lose a server, the witness or a site. Bring an export, or only the names.",
            "contoso",
        ),
        about_cluster(
            Goal::Patch,
            "Rehearse the patch night. Bring an export, or only the names.",
            "replica-pair",
        ),
        Start {
            goal: Goal::History,
            question: Goal::History.question(),
            hint: "Each failover, its outage and its cause. Bring the logs.",
            bring: "Bring the logs of all servers, best in one folder: the ERRORLOG files of SQL Server, what Get-ClusterLog \
                writes, and exported events. Any one of them is a start.",
            example: action("Show an example", &[&["explain", "shipped:logs", "-o", "history.html"]]),
            tools: Vec::new(),
            form: None,
        },
        Start {
            goal: Goal::Logon,
            question: Goal::Logon.question(),
            hint: "ANONYMOUS LOGON, SSPI, 401. Bring the message and the names.",
            bring: "Bring the error message and the names of the servers. You get the causes that fit, each with the command \
                that confirms it.",
            example: example("iis-to-sql-server"),
            tools: vec![action("Open the double-hop lab", &[&["lesson", LAB_LESSON_NAME, "-o", "lab.html"]])],
            form: Some(Form {
                heading: "Describe the logon",
                command: words(&["new", "chain"]),
                message: Some("Which error message do you get?"),
                questions: questions::list::<ChainAnswers>(),
            }),
        },
    ]
}

fn example(name: &str) -> Action {
    action("Show an example", &[&["example", name]])
}

fn about_cluster(goal: Goal, hint: &'static str, shipped: &str) -> Start {
    Start {
        goal,
        question: goal.question(),
        hint,
        bring: "For an answer about your cluster as it is today, bring the file of the script or the result of the query. Both \
            only read. Without files, the form gives an answer about its design.",
        example: example(shipped),
        tools: vec![
            action("Get the script that reads a cluster", &[&["import", "--collector", "-o", "collect.ps1"]]),
            action("Get the query for SQL Server", &[&["import", "--query", "-o", "query.sql"]]),
        ],
        form: Some(Form {
            heading: "No files? Describe your cluster",
            command: words(&["new", "cluster"]),
            message: None,
            questions: questions::list::<ClusterAnswers>(),
        }),
    }
}
