//! The programs of `docs/contributing/library.md` run, and the natural way to a verdict gives that of the program.

use callboard::library::BuiltInFileReader;
use callboard::outcome::{Outcome, RunOptions};
use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::run::{self, RunVerdict};
use callboard_tests::fresh::{assert_fresh, read};
use callboard_validator::check;
use callboard_validator::files::Files;

// The harness would show what the programs print.
macro_rules! print {
    ($($arguments:tt)*) => { drop(format!($($arguments)*)) };
}
macro_rules! println {
    ($($arguments:tt)*) => { print!($($arguments)*) };
}

/// A program of the page, with a test that runs it where it has a `main`.
macro_rules! program {
    ($name:ident, $file:literal $(, $main:ident)?) => {
        mod $name {
            include!($file);
            $(#[test]
            fn runs() {
                $main();
            })?
        }
    };
}

program!(check_files, "../../library_page/check_files.rs", main);
program!(play_scenario, "../../library_page/play_scenario.rs", main);
program!(what_if, "../../library_page/what_if.rs", main);
program!(whole_program, "../../library_page/whole_program.rs");

const PROGRAMS: [&str; 4] = [
    include_str!("../../library_page/check_files.rs"),
    include_str!("../../library_page/play_scenario.rs"),
    include_str!("../../library_page/what_if.rs"),
    include_str!("../../library_page/whole_program.rs"),
];

#[test]
fn the_page_shows_the_programs_that_run_here() {
    const PAGE: &str = "docs/contributing/library.md";
    let page = read(PAGE);
    let mut parts = page.split("```rust\n");
    let mut fresh = parts.next().unwrap_or_default().to_owned();
    let mut programs = PROGRAMS.iter();
    for part in parts {
        let program = programs.next().expect("the page has more programs than run here");
        let (_, rest) = part.split_once("```\n").expect("a block ends");
        fresh.push_str(&format!("```rust\n{program}```\n{rest}"));
    }
    assert_eq!(programs.next(), None, "a program is not on the page");
    assert_fresh(PAGE, &fresh);
}

/// A scenario on an estate of three nodes, in which the textbook sends the group to N2.
fn scenario(more: &str, expect: &str) -> impl Files {
    const ESTATE: &str = "windows-server = '2019'\n[[node]]\nname = 'N1'\n[[node]]\nname = 'N2'\n[[node]]\nname = 'N3'\n\
        [[group]]\nname = 'A'\nowner-node = 'N1'\n[[resource]]\nname = 'R'\ntype = 'Print Spooler'\ngroup = 'A'\n";
    let scenario = format!(
        "title = 'A node is lost'\nestate = 'estate.toml'\n\
         [[script]]\nat = '10s'\ndo = 'node-power-off'\ntarget = 'N1'\n{more}\n[expect]\n{expect}\n"
    );
    move |name: &str| match name {
        "scenario.toml" => Ok(scenario.clone().into_bytes()),
        "estate.toml" => Ok(ESTATE.as_bytes().to_vec()),
        _ => BuiltInFileReader.read(name),
    }
}

/// The verdict on every way there is; they agree.
fn verdict(files: &dyn Files) -> RunVerdict {
    let (_, rehearsal) = check::scenario(files, "scenario.toml");
    let rehearsal = rehearsal.expect("it can be played");
    let verdict = run::run(&rehearsal.scenario, &mut Nominal).verdict();
    assert_eq!(rehearsal.simulate().verdict(), verdict);
    let outcome = Outcome::of(files, "scenario.toml", RunOptions::default()).expect("it can be played");
    assert_eq!(outcome.passed(), verdict == RunVerdict::Pass, "{:?}", outcome.judgements());
    verdict
}

#[test]
fn a_run_takes_the_choices_that_its_scenario_states() {
    const CHOICE: &str = "[[choice]]\nnumber = 2\nwhat = 'placement'\ntakes = 1\n";
    assert_eq!(verdict(&scenario("", "final = { A = 'Online@N2' }")), RunVerdict::Pass);
    let stated = scenario(CHOICE, "final = { A = 'Online@N3' }");
    assert_eq!(verdict(&stated), RunVerdict::Pass);
    // A seed draws everything, as `--seed` does.
    let rehearsal = check::scenario(&stated, "scenario.toml").1.expect("it can be played");
    let held = (0..20).map(|seed| run::run(&rehearsal.scenario, &mut Seeded::new(seed)).verdict());
    assert!(held.collect::<Vec<_>>().contains(&RunVerdict::Fail));
}

#[test(thorough)]
fn findings_that_are_expected_and_missing_or_found_and_not_expected_fail_a_run() {
    assert_eq!(verdict(&scenario("", "validate = ['SSIS006']")), RunVerdict::Fail);
    let lost_edit = BuiltInFileReader.read("shipped:s10-steps-to-the-letter").expect("it ships");
    let lost_edit = String::from_utf8(lost_edit).expect("it is text").replace("../../", "shipped:");
    let files = |text: String| {
        move |name: &str| match name {
            "scenario.toml" => Ok(text.clone().into_bytes()),
            _ => BuiltInFileReader.read(name),
        }
    };
    assert_eq!(verdict(&files(lost_edit.clone())), RunVerdict::Pass);
    let lines = lost_edit.lines().filter(|line| !line.starts_with("validate = "));
    assert_eq!(verdict(&files(lines.collect::<Vec<_>>().join("\n"))), RunVerdict::Fail);
}
