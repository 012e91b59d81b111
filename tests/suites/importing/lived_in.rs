//! Healthy but untidy clusters raise no alarm and block no patch. The clusters are in `tests/tables/lived-in`.

use callboard_tests::platform::python;
use callboard_tests::{program, workspace};

#[test(thorough)]
fn healthy_clusters_have_nothing_to_fix_and_can_be_patched() {
    let mut python = python();
    let ran = python.arg(workspace().join("tests/tables/lived-in/check.py")).arg(program()).output().unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&[ran.stdout, ran.stderr].concat()));
}
