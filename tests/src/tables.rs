//! Runs the scripts of `tests/tables` and `tests/random`.

use crate::platform::python;
use crate::{program, workspace};

/// Asserts that a script such as `every-store/check.py` finds no miss.
pub fn assert_holds(script: &str, arguments: &[&str]) {
    assert_succeeds(&format!("tests/tables/{script}"), arguments);
}

/// Asserts that a generator such as `any-ssis` finds no miss on seeds such as `1-20`.
pub fn assert_seeds_hold(generator: &str, seeds: &str) {
    assert_succeeds(&format!("tests/random/{generator}/check.py"), &["--seeds", seeds]);
}

/// Returns the 200 seeds of a long run, which begin at `FIRST_SEED` or else at 1.
pub fn long_seed_range() -> String {
    let first =
        std::env::var("FIRST_SEED").map_or(1, |text| text.parse::<u64>().expect("FIRST_SEED is a number"));
    format!("{first}-{}", first + 199)
}

/// Asserts that a script, given by its path in the workspace, finds no miss.
pub fn assert_succeeds(script: &str, arguments: &[&str]) {
    assert_succeeds_with(script, arguments, &[]);
}

/// Like [`assert_succeeds`], with more environment variables.
pub fn assert_succeeds_with(script: &str, arguments: &[&str], environment: &[(&str, &std::ffi::OsStr)]) {
    let mut python = python();
    python.arg(workspace().join(script)).arg(program()).args(arguments).envs(environment.iter().copied());

    let ran = python.output().expect("Python was found");
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&[ran.stdout, ran.stderr].concat()));
}
