//! The change script's work with files, the registry and rights, on the mock and on real PowerShell.

use std::fs;

use callboard_tests::changes::{TestFolder, erp};
use callboard_tests::served::run_script;
use callboard_tests::ssis_layouts::{SAME, TWO_FOLDERS};
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use callboard_validator::source::text::{Encoding, encode};

/// Runs a function of `real-files.ps1`.
fn run(change: &TestFolder, script: &str) {
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    run_script(change, &format!(". $env:TESTS/ssis-trip.ps1; . $env:TESTS/real-files.ps1; {script}"));
}

fn run_table(kind_of_node: &str) {
    let change = TestFolder::between(
        "windows-server = '2022'\nnode = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]",
        "",
    );
    let script =
        format!("$ErrorActionPreference = 'Continue'; & $env:TESTS/nodes/run-table.ps1 {kind_of_node}");
    run_script(&change, &script);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_table_of_node_operations_holds_on_the_mock() {
    run_table("mock");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_table_of_node_operations_holds_on_real_powershell() {
    run_table("linux");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_remote_blocks_need_nothing_from_their_caller_and_the_table_suits_windows_powershell() {
    run(&TestFolder::between("", ""), "Test-Source");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_rehearsal_touches_no_real_disk_and_refuses_a_file_that_is_too_large() {
    run(&erp(&[TWO_FOLDERS]), &format!("Test-Rehearsal '{SAME}'"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn an_open_file_or_a_lost_node_is_named_and_does_not_keep_ssis_stopped() {
    run(&erp(&[TWO_FOLDERS]), &format!("Test-Obstacle '{SAME}'"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_reads_each_access_mask_as_the_import_does() {
    run(&erp(&[TWO_FOLDERS]), &format!("Test-AccessMask '{SAME}'"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_reads_a_configuration_in_each_encoding_as_the_plan_does() {
    let change = erp(&[TWO_FOLDERS]);
    let usual = change.read("two-folders.ini.xml");
    let text = |declared: &str, name: &str| usual.replace("utf-8", declared).replace("Finance", name);
    let western = |declared: &str, encoding| encode(&text(declared, "Aufträge €"), encoding);
    let files = [
        western("utf-8", Encoding::Utf8),
        western("utf-8", Encoding::Utf8Bom),
        western("utf-16", Encoding::Utf16Le),
        western("utf-16", Encoding::Utf16Be),
        western("utf-16", Encoding::Utf16Le)[2..].to_vec(),
        western("utf-16", Encoding::Utf16Be)[2..].to_vec(),
        western("windows-1252", Encoding::CodePage),
        western("ISO-8859-1", Encoding::CodePage),
        western("ISO-8859-15", Encoding::CodePage),
        western("us-ascii", Encoding::CodePage),
        western("utf-8", Encoding::CodePage),
        western("windows-1252", Encoding::Utf8),
        western("windows-1252", Encoding::Utf8Bom),
        encode(&text("windows-1251", "Заказы"), Encoding::CodePage),
        encode(&text("shift_jis", "注文"), Encoding::CodePage),
        encode(&text("gb2312", "订单"), Encoding::CodePage),
        text("windows-1252", "Finance").replace('\n', "\r").into_bytes(),
        text("utf-8", "Finance").replace('\n', "\r\n\r\n").into_bytes(),
    ];

    for (number, bytes) in files.iter().enumerate() {
        fs::write(change.path(&format!("{number}.encoded")), bytes).unwrap();
    }
    run(&change, &format!("Test-Encoding -Count {}", files.len()));
}

/// Plans a change, and returns each copy as "node:folder ... > folder".
fn planned_copies(change: &TestFolder, options: &str) -> Vec<String> {
    let said = change.run(&format!("plan @current.toml {options} -o @plan.json"));
    assert_eq!(said.code, 0, "{}{}", said.out, said.err);
    let plan: serde_json::Value = serde_json::from_str(&change.read("plan.json")).unwrap();

    let text = |call: &serde_json::Value, name: &str| call["parameters"][name].as_str().unwrap().to_owned();
    let calls = plan["steps"].as_array().unwrap().iter().map(|step| &step["changes"][0]["do"]);
    let describe = |call: &serde_json::Value| {
        let from = call["parameters"]["From"].as_array().unwrap().iter();
        let from = Vec::from_iter(from.map(|one| format!("{}:{}", text(one, "Node"), text(one, "Path"))));
        format!("{} > {}", from.join(" "), text(&call["parameters"]["To"], "Path"))
    };
    calls.filter(|call| call["command"] == "Copy-Package").map(describe).collect()
}

#[test(thorough)]
fn a_folder_with_another_display_name_on_each_node_is_copied_to_one_place() {
    let (first_node, second_node) = TWO_FOLDERS.rsplit_once("two-folders.ini.xml").unwrap();
    let change = erp(&[&format!("{first_node}renamed.ini.xml{second_node}")]);
    change.write("renamed.ini.xml", &change.read("two-folders.ini.xml").replace("Finance", "Accounts"));

    assert_eq!(
        planned_copies(&change, SAME),
        [r"ERPDB01:D:\ETL ERPDB02:D:\ETL > E:\Packages", r"ERPDB01:D:\Fin ERPDB02:D:\Fin > E:\SSIS\Finance"]
    );
}

/// A plan as 0.2.4 made it, for clustered SSIS that uses `D:\ETL` on each node. It copies only the folder of N1.
const PLAN_WITHOUT_PASSIVE_NODE: &str = "tests/fixtures/plan-without-passive-node.json";

#[test(thorough)]
fn a_stored_plan_that_omits_the_passive_node_is_stale_and_a_new_plan_copies_from_it() {
    let change = TestFolder::between("", "");
    let copy_command =
        |script: &str| script.lines().find(|line| line.contains("{ Copy-Package")).unwrap().to_owned();

    assert_eq!(change.run(&format!("apply {PLAN_WITHOUT_PASSIVE_NODE}")).code, 3);

    assert_eq!(change.run(&format!("plan {PLAN_WITHOUT_PASSIVE_NODE} -o @plan.json")).code, 0);
    assert_eq!(change.run("apply @plan.json --backend script").code, 0);
    let script = change.read("apply.ps1");
    assert!(copy_command(&script).contains(r"-Node 'N2' -Path 'D:\ETL'"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_rollback_leaves_ssis_running_while_a_node_that_it_needs_is_down() {
    run(&erp(&[TWO_FOLDERS]), &format!("Test-RollbackWithoutNode '{SAME}'"));
}

#[test(thorough)]
fn a_folder_that_only_the_passive_node_serves_is_copied_too() {
    let estate = "tests/fixtures/ssis-shared-on-one-node/estate.toml";
    let said = callboard_tests::callboard(&[
        "plan",
        estate,
        "--change",
        "ssis",
        "--ssis",
        "same-role",
        "--format",
        "json",
    ]);
    let plan: serde_json::Value = said.out.parse().unwrap();
    assert!(plan["steps"].to_string().contains(r"C:\\Fin"), "{}", said.err);
}
