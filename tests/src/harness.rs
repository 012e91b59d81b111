//! Runs the suites on `libtest-mimic`.
//!
//! Rust's own harness fixes at compile time which tests exist and which are ignored. Here each transcript file is a
//! test, and a test that finds its [`Tool`] missing is reported as ignored.

use std::collections::BTreeMap;
use std::panic::{UnwindSafe, catch_unwind, resume_unwind};
use std::process::ExitCode;
use std::sync::{Arc, Mutex};

use clap::Parser;
use libtest_mimic::{Arguments, Completion, Failed, Trial};

use crate::tools::Tool;

/// A function that `#[test]` has registered.
#[derive(Debug)]
pub struct Test {
    /// The path of the function, beginning with its crate.
    pub path: &'static str,
    /// Whether it has `#[test(thorough)]`.
    pub is_thorough: bool,
    /// The reason in its `#[ignore]`.
    pub ignored_because: Option<&'static str>,
    /// The function.
    pub run: fn(),
}

inventory::collect!(Test);

/// The tests of one run, with its command line.
#[derive(Debug, Parser)]
#[command(about = "Runs the suites of callboard")]
pub struct Harness {
    #[command(flatten)]
    arguments: Arguments,
    /// Also run the tests whose names contain one of these
    more_filters: Vec<String>,
    #[arg(long, hide = true)]
    no_capture: bool,
    #[arg(skip)]
    trials: Vec<Trial>,
    #[arg(skip)]
    missing_tools: Arc<MissingTools>,
}

/// The number of tests that were ignored for each tool.
type MissingTools = Mutex<BTreeMap<Tool, usize>>;

impl Harness {
    /// Reads the command line, and adds each function that has `#[test]`.
    pub fn with_registered_tests() -> Harness {
        let mut harness = Harness::parse();
        for test in inventory::iter::<Test> {
            let (_crate, name) = test.path.split_once("::").expect("a path begins with its crate");
            harness.add(name.to_owned(), test.is_thorough, test.ignored_because, test.run);
        }
        harness
    }

    /// Returns whether this is `cargo thorough`, or a run that selects tests by name.
    pub fn runs_thorough_tests(&self) -> bool {
        cfg!(thorough) || self.arguments.filter.is_some()
    }

    /// Adds a test. One that is ignored runs only with `--ignored` or `--include-ignored`.
    pub fn add(
        &mut self,
        name: String,
        is_thorough: bool,
        ignored_because: Option<&'static str>,
        test: impl FnOnce() + UnwindSafe + Send + 'static,
    ) {
        let is_left_out = is_thorough && !self.runs_thorough_tests();
        let ignored_because = ignored_because.or(is_left_out.then_some("in cargo thorough"));

        let Arguments { ignored, include_ignored, list, .. } = self.arguments;
        let missing_tools = Arc::clone(&self.missing_tools);
        self.trials.push(match ignored_because {
            // The library prints no reason for a test that has its flag.
            Some(reason) if !(ignored || include_ignored || list) => {
                Trial::ignorable_test(name, move || Ok(Completion::ignored_with(reason)))
            }
            _ => Trial::ignorable_test(name.clone(), move || complete(&name, test, &missing_tools))
                .with_ignored_flag(ignored_because.is_some()),
        });
    }

    /// Runs the selected tests, in the order of their names.
    pub fn run(self) -> ExitCode {
        let Harness { mut arguments, more_filters, mut trials, missing_tools, .. } = self;
        trials.sort_by(|one, other| one.name().cmp(other.name()));

        // The library takes only one filter.
        if !more_filters.is_empty() {
            let filters = arguments.filter.take().into_iter().chain(more_filters);
            let selections =
                Vec::from_iter(filters.map(|filter| Arguments { filter: Some(filter), ..arguments.clone() }));
            trials.retain(|trial| selections.iter().any(|selection| !selection.is_filtered_out(trial)));
        }

        let conclusion = libtest_mimic::run(&arguments, trials);
        for (tool, count) in missing_tools.lock().expect("counting does not panic").iter() {
            eprintln!("note: {count} ignored, because each {}", tool.advice());
        }
        conclusion.exit_code()
    }
}

/// Runs a test, and tells a missing tool from a panic, which it passes on.
fn complete(
    name: &str,
    test: impl FnOnce() + UnwindSafe,
    missing_tools: &MissingTools,
) -> Result<Completion, Failed> {
    let Err(payload) = catch_unwind(test) else { return Ok(Completion::Completed) };
    let tool = payload.downcast::<Tool>().unwrap_or_else(|panic| resume_unwind(panic));

    if tool.is_required() {
        return Err(format!(
            "this test {}, and `{}` is not in CALLBOARD_UNAVAILABLE",
            tool.advice(),
            tool.name()
        )
        .into());
    }
    tool.list_as_skipped(name);
    *missing_tools.lock().expect("counting does not panic").entry(*tool).or_default() += 1;
    Ok(Completion::ignored_with(tool.advice()))
}
