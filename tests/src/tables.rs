//! Runs the scripts of `tests/tables`.

use crate::platform::python_or_skip;
use crate::{program, workspace};

/// Asserts that a script such as `every-store/check.py` finds no miss. Skips it without Python.
pub fn assert_holds(script: &str, arguments: &[&str]) {
    let Some(mut python) = python_or_skip() else { return };
    python.arg(workspace().join("tests/tables").join(script)).arg(program()).args(arguments);

    let ran = python.output().expect("Python was found");
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&[ran.stdout, ran.stderr].concat()));
}
