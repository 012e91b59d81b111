//! Every folder of an SSIS configuration gets a true answer. The rows and their law are in `tests/tables/every-store`.

use callboard_tests::powershell;
use callboard_tests::tables::assert_holds;

#[test(thorough)]
fn a_server_outside_the_estate_gets_a_true_answer_in_each_layout() {
    assert_holds(
        "every-store/check.py",
        &["--only", "outside server", "--every", if cfg!(thorough) { "1" } else { "3" }],
    );
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_form_of_server_name_and_store_path_gets_a_true_answer() {
    assert_holds("every-store/check.py", &[]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn an_export_gets_the_same_answers_about_its_folders_as_the_typed_estate() {
    let pwsh = powershell::command();
    assert_holds("every-store/exports.py", &[pwsh.get_program().to_str().unwrap()]);
}

#[test(thorough)]
fn a_plan_keeps_ssis_in_its_role_although_its_file_names_only_another_instance() {
    let estate = "tests/fixtures/ssis-names-other-instance/estate.toml";
    let said = callboard_tests::callboard(&["plan", estate, "--change", "ssis", "--ssis", "same-role"]);
    assert!(said.out.starts_with("READY") && !said.out.contains("role DW"), "{}", said.out);
}
