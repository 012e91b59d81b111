//! Chosen histories of the lived-in clusters. `tests/random/any-week/write.py` writes the export of each week.

use std::fs;

use callboard_tests::json::{items, run_json};
use callboard_tests::platform::python_or_skip;
use callboard_tests::{callboard, workspace};
use serde_json::{Value, json};

use super::string;

const SUSPENDED: &str = "suspended:Shop:SHOPRPT:Catalog";
const LAG: &str = "lag:Shop:SHOPRPT";
const NO_JOB: &str = r"no-job:Oltp:DW1\OLTP:Policy - Renewals";

struct History(tempfile::TempDir);

impl History {
    /// Writes an export for the facts of each week; `None` without Python.
    fn new(cluster: &str, weeks: &[&[&str]]) -> Option<History> {
        let folder = tempfile::tempdir().unwrap();
        for (number, facts) in weeks.iter().enumerate() {
            let mut python = python_or_skip()?;
            python
                .arg(workspace().join("tests/random/any-week/write.py"))
                .arg(cluster)
                .arg(number.to_string());
            assert!(python.args(*facts).current_dir(folder.path()).status().unwrap().success());
        }
        Some(History(folder))
    }

    fn path(&self, kind: &str, week: usize) -> String {
        self.0.path().join(format!("{kind}{week}.json")).display().to_string()
    }

    fn edit(&self, kind: &str, week: usize, change: impl FnOnce(&mut Value)) {
        let mut document = fs::read_to_string(self.path(kind, week)).unwrap().parse().unwrap();
        change(&mut document);
        fs::write(self.path(kind, week), format!("{document:#}")).unwrap();
    }

    /// Runs the weekly job, and returns the row of the cluster.
    fn report(&self, week: usize) -> Value {
        let export = self.path("week", week);
        let report = match week {
            0 => run_json(&["report", &export]),
            _ => run_json(&["report", &export, "--since", &self.path("report", week - 1)]),
        };
        fs::write(self.path("report", week), report.to_string()).unwrap();
        report["clusters"][0].clone()
    }

    /// Asserts the causes and the reasons for doubt of each week, with their states.
    fn assert_weeks(&self, expected: &[&str]) {
        assert_eq!(Vec::from_iter((0..expected.len()).map(|week| summarize(&self.report(week)))), expected);
    }

    fn diff(&self, week: usize) -> String {
        callboard(&["diff", &self.path("week", week - 1), &self.path("week", week)]).out
    }
}

fn summarize(row: &Value) -> String {
    let all = items(&row["causes"]).iter().chain(items(&row["unknown"]));
    let states = all.map(|cause| {
        format!(
            "{} {}",
            string(&cause["state"]),
            cause["fact"]["kind"].as_str().unwrap_or(string(&cause["key"]))
        )
    });
    Vec::from_iter(states).join(", ")
}

#[test]
fn a_lag_comes_and_goes_beside_a_suspended_database() {
    let Some(history) =
        History::new("shop", &[&[SUSPENDED, "paused::SHOP2"], &[SUSPENDED, LAG], &[SUSPENDED]])
    else {
        return;
    };
    history.assert_weeks(&[
        "new not-synchronizing, new node-paused",
        "new lag, same not-synchronizing, fixed node-paused",
        "same not-synchronizing, fixed lag",
    ]);
}

#[test]
fn a_suspended_database_does_not_hide_the_state_of_another() {
    for (state, kind) in [("NOT SYNCHRONIZING", "not-synchronizing"), ("SYNCHRONIZING", "lag")] {
        let suspended: &[&str] = &["suspended:Shop:SHOP2:Catalog"];
        let Some(history) = History::new("shop", &[suspended; 2]) else { return };
        history.edit("week", 1, |export| {
            for row in export["sql_server"].as_array_mut().unwrap() {
                if row["replica_server_name"] == "SHOP2"
                    && row["database_name"] == "Orders"
                    && row["role_desc"] != ""
                {
                    row["synchronization_state_desc"] = state.into();
                }
            }
        });
        history.assert_weeks(&["new not-synchronizing", &format!("new {kind}, same not-synchronizing")]);
    }
}

#[test]
fn a_reconnection_counts_although_a_database_stays_suspended() {
    let Some(history) = History::new("shop", &[&["disconnected::SHOPRPT"], &[SUSPENDED]]) else { return };
    history.assert_weeks(&["new not-synchronizing", "same not-synchronizing, fixed not-synchronizing"]);
}

#[test]
fn an_unread_server_is_recorded_beside_a_problem_and_hides_no_repair() {
    let both: &[&str] = &["witness", "unread::ERP2", "no-remoting::ERP2"];
    let Some(history) = History::new("erp", &[&["witness"], &both[1..], both]) else { return };
    history.assert_weeks(&[
        "new witness-offline",
        "fixed witness-offline, new missing/result/erp2",
        "new witness-offline, same missing/result/erp2",
    ]);
}

#[test]
fn a_fault_returns_as_new_while_another_instance_stays_unread() {
    let both: &[&str] = &["no-tempdb:SQL Server (SAP):NODE1", r"unread::SQLFIN\FIN"];
    let Some(history) = History::new("fci", &[both, &both[1..], both]) else { return };
    history.assert_weeks(&[
        r"new tempdb-folder-missing, new undecided/sqlfin\fin",
        r"not-checked tempdb-folder-missing, same undecided/sqlfin\fin",
        r"new tempdb-folder-missing, same undecided/sqlfin\fin",
    ]);
}

#[test]
fn only_a_server_that_an_older_version_had_read_is_newly_unread() {
    let facts = ["witness", r"unread::SQLFIN\FIN", r"unread::SQLSAP\SAP"];
    let Some(history) = History::new("fci", &[&facts[..2], &facts]) else { return };
    history.report(0);
    history.edit("report", 0, |report| {
        report["version"] = "0.2.6".into();
        report["clusters"][0]["unknown"] = json!([]);
    });

    let states = summarize(&history.report(1));
    assert!(
        states.contains(r"same undecided/sqlfin\fin") && states.contains(r"new undecided/sqlsap\sap"),
        "{states}"
    );
}

#[test]
fn a_complete_export_heals_a_week_without_sql_server() {
    let Some(history) = History::new("erp", &[&["unread::ERP1", "unread::ERP2"], &[]]) else { return };
    history.assert_weeks(&["new undecided/erp1, new undecided/erp2", ""]);
}

#[test]
fn a_job_that_a_failover_has_stopped_stays_open_until_it_is_copied() {
    let lost: &[&str] = &[NO_JOB, "moved:Oltp"];
    let Some(history) = History::new("dwh", &[&[], lost, lost, &lost[1..]]) else { return };
    history.assert_weeks(&["", "new job", "same job", "fixed job"]);
    assert!(history.diff(1).contains("no longer runs"));

    let alone = callboard(&["report", &history.path("week", 1), "--format", "brief"]).out;
    assert!(alone.starts_with("Nothing to fix") && !alone.contains("Renewals"), "{alone}");
}

#[test]
fn such_a_job_can_be_accepted_and_its_entry_outlasts_an_unread_week() {
    let facts = [NO_JOB, "moved:Oltp", r"unread::DW1\OLTP"];
    let Some(history) = History::new("dwh", &[&facts[..1], &facts[..2], &facts]) else { return };
    history.report(0);
    assert_eq!(history.report(1)["word"], "FIX NEEDED");

    let [export, earlier, output] =
        [history.path("week", 1), history.path("report", 0), history.path("report", 1)];
    let text = callboard(&["report", &export, "--since", &earlier, "-v", "-o", &output]).out;
    fs::write(history.0.path().join("callboard-accepted.toml"), &text[text.rfind("[[accept]]").unwrap()..])
        .unwrap();
    assert_eq!(history.report(1)["word"], "NOTHING TO FIX");
    assert!(items(&history.report(2)["acceptances"]["rejected"]).is_empty());
}

#[test]
fn an_outage_does_not_make_the_jobs_of_a_reporting_replica_needed() {
    let Some(history) = History::new("shop", &[&["address:Shop::Shop_192.0.2.50"]]) else { return };
    let states = summarize(&history.report(0));
    assert!(states.contains("offline") && !states.contains("job"), "{states}");
}

#[test]
fn a_repair_and_a_failover_to_prove_it_are_better() {
    let Some(history) = History::new("az", &[&["no-login:Crm:AZ2:crm_app"], &["moved:Crm"]]) else { return };
    let answer = history.diff(1);
    assert!(answer.starts_with("BETTER"), "{answer}");
}
