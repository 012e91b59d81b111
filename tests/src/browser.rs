//! Runs the scripts of `tests/browser`, which open pages in a real Chromium.

use std::process::Command;

use crate::tools::Tool;
use crate::workspace;

/// Runs a test script on some pages, given as file name and content. Without a browser, the test is ignored.
///
/// # Panics
///
/// If the script fails.
pub fn run(script: &str, pages: &[(&str, String)]) {
    let finds_chromium = node().arg("find-chromium.js").output().is_ok_and(|found| found.status.success());
    if !finds_chromium || !workspace().join("tests/browser/node_modules").exists() {
        Tool::Browser.abandon_test();
    }

    let folder = crate::scratch::folder();
    for (name, page) in pages {
        std::fs::write(folder.path().join(name), page).expect("the folder is writable");
    }
    let done = node().arg(script).env("PAGES", folder.path()).output().expect("Node.js has started before");
    let [out, err] = [&done.stdout, &done.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    assert!(done.status.success(), "{out}{err}");
}

fn node() -> Command {
    let mut command = Command::new("node");
    command.current_dir(workspace().join("tests/browser"));
    command
}
