//! Runs the scripts of `tests/browser`, which open pages in a real Chromium.

use std::process::Command;

use crate::skips::skip;
use crate::workspace;

/// Runs a test script on some pages, given as file name and content. Without a browser it says so and does nothing.
///
/// # Panics
///
/// If the script fails; or if there is no browser and `CALLBOARD_NEEDS_BROWSER` is set.
pub fn run(script: &str, pages: &[(&str, String)]) {
    if let Err(why) = availability() {
        assert!(std::env::var_os("CALLBOARD_NEEDS_BROWSER").is_none(), "{why}");
        return skip(&format!("tests/browser/{script}"), why);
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

fn availability() -> Result<(), &'static str> {
    match node().arg("find-chromium.js").output() {
        Err(_) => Err("Node.js is not on PATH"),
        Ok(found) if !found.status.success() => {
            Err("Chromium is not on PATH, and CALLBOARD_CHROMIUM does not name it")
        }
        Ok(_) if !workspace().join("tests/browser/node_modules").exists() => {
            Err("run `npm ci` in tests/browser first")
        }
        Ok(_) => Ok(()),
    }
}
