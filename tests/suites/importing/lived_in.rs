//! Healthy but untidy clusters raise no alarm and block no patch. The clusters are in `tests/tables/lived-in`.

use callboard_tests::platform::python_or_skip;
use callboard_tests::{program, workspace};

#[test]
#[cfg_attr(not(thorough), ignore = "in .ci/run")]
fn healthy_clusters_have_nothing_to_fix_and_can_be_patched() {
    let Some(mut python) = python_or_skip() else { return };
    let ran = python.arg(workspace().join("tests/tables/lived-in/check.py")).arg(program()).output().unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&[ran.stdout, ran.stderr].concat()));
}
