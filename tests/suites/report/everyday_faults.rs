//! Single faults in the exports of the lived-in clusters, with the advice that each must get.

use std::fs;
use std::path::Path;

use callboard_tests::json::run_json;
use callboard_tests::{Said, callboard};
use serde_json::Value;

use super::string;
use super::weeks::History;

const LOG_BACKUP_JOB: &str = "DatabaseBackup - USER_DATABASES - LOG";

/// Sets some columns in the rows of a part of an export that have the `selected` values.
fn set_rows(part: &mut Value, selected: &[(&str, &str)], columns: &[(&str, &str)]) {
    let is_selected = |row: &&mut Value| selected.iter().all(|(column, value)| row[column] == *value);
    let rows = Vec::from_iter(part.as_array_mut().unwrap().iter_mut().filter(is_selected));
    assert!(!rows.is_empty(), "no row has {selected:?}");

    for row in rows {
        columns.iter().for_each(|(column, value)| row[column] = (*value).into());
    }
}

/// Plans a patch from the first week, and asks `gate` about an export.
fn gate_patch(history: &History, export: &str) -> Said {
    let plan = history.path("plan", 0);
    callboard(&["plan", &history.path("week", 0), "--change", "patch", "-o", &plan]);
    let stored: Value = fs::read_to_string(&plan).unwrap().parse().unwrap();
    callboard(&["gate", &plan, "--approved", string(&stored["hash"]), "--current", export])
}

/// Makes a folder with the export of a week.
fn folder_of_week(history: &History, week: usize) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::copy(history.path("week", week), folder.path().join("today.json")).unwrap();
    folder
}

fn name(path: &Path) -> &str {
    path.to_str().unwrap()
}

#[test(thorough)]
fn a_log_backup_job_that_is_disabled_on_the_backup_replica_is_named() {
    let history = History::new("erp", &[&[]]);
    history.edit("week", 0, |export| {
        let job = [("fact_name", LOG_BACKUP_JOB), ("read_on", "ERP2")];
        set_rows(&mut export["sql_server"], &job, &[("fact_state", "disabled")]);
    });

    let answer = history.ask(0, "validate");
    assert!(answer.contains("CLU070") && answer.contains("enable the job"), "{answer}");
}

#[test(thorough)]
fn a_log_that_waits_for_a_disabled_capture_job_is_named() {
    let history = History::new("dwh", &[&[]]);
    assert!(!history.ask(0, "validate").contains("CLU085"));

    history.edit("week", 0, |export| {
        for (instance, state) in [(r"DW1\OLTP", "enabled"), (r"DW2\OLTP", "disabled")] {
            let job = [("fact_name", "cdc.Policy_capture"), ("read_on", instance)];
            set_rows(&mut export["sql_server"], &job, &[("fact_state", state)]);
        }
    });
    let answer = history.ask(0, "validate");
    assert!(
        answer.contains("CLU085") && answer.contains("enable and start `cdc.Policy_capture`"),
        "{answer}"
    );
}

#[test(thorough)]
fn the_fix_of_a_stopped_agent_outlasts_the_next_boot() {
    let history = History::new("erp", &[&[]]);
    history.edit("week", 0, |export| {
        let agent = [("Name", "SQLSERVERAGENT")];
        set_rows(&mut export["services"], &agent, &[("State", "Stopped"), ("StartMode", "Manual")]);
    });

    let plan = history.ask(0, "plan --change fix");
    assert!(
        plan.starts_with("READY  2 steps") && plan.contains("Automatic") && !plan.contains("CLU071"),
        "{plan}"
    );
}

#[test(thorough)]
fn an_empty_export_is_unread_unless_it_is_named_like_an_answer() {
    let history = History::new("erp", &[&[]]);
    let folder = folder_of_week(&history, 0);
    let is_named =
        |file: &str| run_json(&["validate", name(folder.path())])["findings"].to_string().contains(file);

    fs::write(folder.path().join("report.json"), "").unwrap();
    assert!(!is_named("report.json"));
    assert_eq!(gate_patch(&history, name(folder.path())).code, 0);

    fs::write(folder.path().join("shop.json"), "").unwrap();
    assert!(is_named("shop.json"));
    assert!(
        gate_patch(&history, name(folder.path())).err.contains("shop.json: it was not read: it is empty")
    );
    let report = callboard(&["report", name(folder.path()), "--fail-on", "unknown", "--format", "json"]);
    assert_eq!(report.code, 1, "{}", report.err);
}

#[test(thorough)]
fn gate_refuses_an_estate_beside_an_export_that_was_not_imported() {
    let history = History::new("erp", &[&[], &[]]);
    let folder = folder_of_week(&history, 1);
    let path = name(folder.path());
    callboard(&["import", &history.path("week", 0), "-o", path]);

    let refusal = gate_patch(&history, path).err;
    assert!(refusal.starts_with("No go.") && refusal.contains("callboard import"), "{refusal}");

    callboard(&["import", path, "-o", path]);
    assert_eq!(gate_patch(&history, path).code, 0);
}

#[test(thorough)]
fn gate_does_not_advise_updating_the_primary_in_the_middle_of_a_patch() {
    let history = History::new("erp", &[&[], &[]]);
    history.edit("week", 1, |export| {
        set_rows(
            &mut export["sql_server"],
            &[("server_name", "ERP2")],
            &[("product_version", "15.0.4999.1")],
        );
    });
    assert!(history.ask(1, "validate").contains("newer build"));

    let said = gate_patch(&history, &history.path("week", 1));
    assert!(said.code == 0 && !said.out.contains("install the update"), "{}{}", said.out, said.err);
}
