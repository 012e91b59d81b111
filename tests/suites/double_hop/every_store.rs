//! Every folder of an SSIS configuration gets a true answer. The rows and their law are in `tests/stores`.

use callboard_tests::platform::python_or_skip;
use callboard_tests::{powershell, program, workspace};

fn assert_script_passes(script: &str, arguments: &[&str]) {
    let Some(mut python) = python_or_skip() else { return };
    python.current_dir(workspace().join("tests/stores")).args([script, program()]).args(arguments);
    let ran = python.output().unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&[ran.stdout, ran.stderr].concat()));
}

#[test]
fn a_server_outside_the_estate_gets_a_true_answer_in_each_layout() {
    assert_script_passes("check.py", &["--only", "outside server"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_form_of_server_name_and_store_path_gets_a_true_answer() {
    assert_script_passes("check.py", &[]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn an_export_gets_the_same_answers_about_its_folders_as_the_typed_estate() {
    let Some(pwsh) = powershell::or_skip("exports of SSIS configurations") else { return };
    assert_script_passes("exports.py", &[pwsh.get_program().to_str().unwrap()]);
}

#[test]
fn a_plan_keeps_ssis_in_its_role_although_its_file_names_only_another_instance() {
    let estate = "tests/fixtures/ssis-names-other-instance/estate.toml";
    let said = callboard_tests::callboard(&["plan", estate, "--change", "ssis", "--ssis", "same-role"]);
    assert!(said.out.starts_with("READY") && !said.out.contains("role DW"), "{}", said.out);
}
