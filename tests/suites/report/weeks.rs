//! Chosen histories of the lived-in clusters. `tests/random/any-week/write.py` writes the export of each week.

use std::fs;

use callboard_tests::json::{items, run_json};
use callboard_tests::platform::python;
use callboard_tests::{callboard, workspace};
use serde_json::{Value, json};

use super::string;

const SUSPENDED: &str = "suspended:Shop:SHOPRPT:Catalog";
const LAG: &str = "lag:Shop:SHOPRPT";
const NO_JOB: &str = r"no-job:Oltp:DW1\OLTP:Policy - Renewals";
const SUSPEND: &[(&str, &str)] = &[("is_suspended", "True")];
const STALL: &[(&str, &str)] = &[("synchronization_state_desc", "NOT SYNCHRONIZING")];

pub(super) struct History(tempfile::TempDir);

impl History {
    /// Writes an export for the facts of each week.
    pub(super) fn new(cluster: &str, weeks: &[&[&str]]) -> History {
        let folder = tempfile::tempdir().unwrap();
        let mut python = python();
        python
            .arg(workspace().join("tests/random/any-week/write.py"))
            .args([cluster, "0"])
            .args(weeks.join(&"then"));

        // Under Wine, Python cannot start with the streams of the test runner.
        let ran = python.current_dir(folder.path()).output().unwrap();
        assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
        History(folder)
    }

    pub(super) fn path(&self, kind: &str, week: usize) -> String {
        self.0.path().join(format!("{kind}{week}.json")).display().to_string()
    }

    pub(super) fn edit(&self, kind: &str, week: usize, change: impl FnOnce(&mut Value)) {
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

    /// Changes some columns in the rows about one database of a replica. A secondary has no state for the others.
    fn set_database(&self, week: usize, replica: &str, database: &str, columns: &[(&str, &str)]) {
        self.edit("week", week, |export| {
            let rows = export["sql_server"].as_array_mut().unwrap().iter_mut();
            for row in rows.filter(|row| row["replica_server_name"] == replica && row["role_desc"] != "") {
                if row["database_name"] == database {
                    columns.iter().for_each(|(column, value)| row[column] = (*value).into());
                }
            }
        });
    }

    /// Sets the state of the job "Policy - Renewals" on one instance.
    fn set_job(&self, week: usize, instance: &str, state: &str) {
        self.edit("week", week, |export| {
            for row in export["sql_server"].as_array_mut().unwrap() {
                if row["fact_name"] == "Policy - Renewals" && row["read_on"] == instance {
                    row["fact_state"] = state.into();
                }
            }
        });
    }

    /// Accepts that ERP2 is not synchronizing. `item` is a database, or empty for the whole replica.
    fn accept_stall(&self, item: &str) {
        let entry = format!(
            "[[accept]]\ncluster = 'ERPCLU'\nstage = 'stopped'\nreason = 'change 4711'\nuntil = '2027-01-01'\n\
             fact = {{ kind = 'not-synchronizing', object = 'erp', server = 'erp2', item = '{item}' }}\n"
        );
        fs::write(self.0.path().join("callboard-accepted.toml"), entry).unwrap();
    }

    /// Runs a command on the export of a week, which is its first argument.
    pub(super) fn ask(&self, week: usize, line: &str) -> String {
        let export = self.path("week", week);
        let mut words = Vec::from_iter(line.split(' '));
        words.insert(1, &export);
        callboard(&words).out
    }

    /// Returns the text of the weekly job, and stores its report.
    fn text(&self, week: usize, options: &[&str]) -> String {
        let [export, earlier, output] =
            [self.path("week", week), self.path("report", week - 1), self.path("report", week)];
        callboard(&[&["report", &export, "--since", &earlier, "-o", &output], options].concat()).out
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

#[test(thorough)]
fn a_lag_comes_and_goes_beside_a_suspended_database() {
    let history = History::new("shop", &[&[SUSPENDED, "paused::SHOP2"], &[SUSPENDED, LAG], &[SUSPENDED]]);
    history.assert_weeks(&[
        "new not-synchronizing, new node-paused",
        "new lag, same not-synchronizing, fixed node-paused",
        "same not-synchronizing, fixed lag",
    ]);
}

#[test(thorough)]
fn an_instance_that_stops_after_an_outage_of_its_group_is_new() {
    let stop: &[&str] = &["stopped::SHOP2"];
    // In the second history, the instance has answered in the week of the outage.
    let histories: [&[&[&str]]; 2] =
        [&[&["address:Shop::Shop_192.0.2.50"], stop], &[stop, &["disk:Shop::Shop"], stop]];
    for weeks in histories {
        let history = History::new("shop", weeks);
        let row = (0..weeks.len()).map(|week| history.report(week)).reduce(|_, later| later).unwrap();

        let stop =
            items(&row["causes"]).iter().find(|cause| cause["stage"] == "down").expect("it is stopped");
        assert_eq!([string(&stop["fact"]["server"]), string(&stop["state"])], ["shop2", "new"]);
        let diff = history.diff(weeks.len() - 1);
        assert!(diff.lines().next().unwrap().contains("WORSE"), "{diff}");
    }
}

#[test(thorough)]
fn a_suspended_database_does_not_hide_the_state_of_another() {
    for (state, kind) in [("NOT SYNCHRONIZING", "not-synchronizing"), ("SYNCHRONIZING", "lag")] {
        let suspended: &[&str] = &["suspended:Shop:SHOP2:Catalog"];
        let history = History::new("shop", &[suspended; 2]);
        history.set_database(1, "SHOP2", "Orders", &[("synchronization_state_desc", state)]);
        history.assert_weeks(&["new not-synchronizing", &format!("new {kind}, same not-synchronizing")]);
    }
}

#[test(thorough)]
fn a_reconnection_counts_although_a_database_stays_suspended() {
    let history = History::new("shop", &[&["disconnected::SHOPRPT"], &[SUSPENDED]]);
    history.assert_weeks(&["new not-synchronizing", "same not-synchronizing, fixed not-synchronizing"]);
}

#[test(thorough)]
fn a_suspect_database_on_the_primary_does_not_hide_a_disconnection() {
    let weeks: [&[&str]; 2] = [&["suspect-primary:Erp::ErpMain"], &["disconnected::ERP2"]];
    let history = History::new("erp", &weeks);
    // The users of a suspect database cannot be read.
    history.assert_weeks(&[
        "new database-suspect, new undecided",
        "new not-synchronizing, fixed database-suspect",
    ]);
}

#[test(thorough)]
fn a_fix_plan_leaves_a_failed_role_alone() {
    let faults: &[&str] = &["address:Helpdesk::Helpdesk_192.0.2.52", "paused::STD2"];
    let history = History::new("std", &[faults]);
    let plan = run_json(&["plan", &history.path("week", 0), "--change", "fix"]);
    let titles = Vec::from_iter(items(&plan["steps"]).iter().map(|step| string(&step["title"])));
    assert_eq!(titles, ["Resume node STD2"]);
}

#[test(thorough)]
fn an_unread_server_is_recorded_beside_a_problem_and_hides_no_repair() {
    let both: &[&str] = &["witness", "unread::ERP2", "no-remoting::ERP2"];
    let history = History::new("erp", &[&["witness"], &both[1..], both]);
    history.assert_weeks(&[
        "new witness-offline",
        "fixed witness-offline, new missing/result/erp2",
        "new witness-offline, same missing/result/erp2",
    ]);
}

#[test(thorough)]
fn a_fault_returns_as_new_while_another_instance_stays_unread() {
    let both: &[&str] = &["no-tempdb:SQL Server (SAP):NODE1", r"unread::SQLFIN\FIN"];
    let history = History::new("fci", &[both, &both[1..], both]);
    history.assert_weeks(&[
        r"new tempdb-folder-missing, new undecided/sqlfin\fin",
        r"not-checked tempdb-folder-missing, same undecided/sqlfin\fin",
        r"new tempdb-folder-missing, same undecided/sqlfin\fin",
    ]);
}

#[test(thorough)]
fn a_login_is_not_fixed_by_a_second_week_that_cannot_tell_whether_it_is_needed() {
    let offline: &[&str] = &["other-sid:Crm:AZ1:crm_app", "address:Crm::Crm_192.0.2.50"];
    let history = History::new("az", &[&offline[..1], offline, offline, &[]]);

    let states = (0..4).map(|week| {
        let row = history.report(week);
        items(&row["causes"]).iter().find(|cause| cause["fact"]["kind"] == "login").unwrap()["state"].clone()
    });
    assert_eq!(Vec::from_iter(states), ["new", "not-checked", "not-checked", "fixed"]);
}

#[test(thorough)]
fn only_a_server_that_an_older_version_had_read_is_newly_unread() {
    let facts = ["witness", r"unread::SQLFIN\FIN", r"unread::SQLSAP\SAP"];
    let history = History::new("fci", &[&facts[..2], &facts]);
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

#[test(thorough)]
fn a_complete_export_heals_a_week_without_sql_server() {
    let history = History::new("erp", &[&["unread::ERP1", "unread::ERP2"], &[]]);
    history.assert_weeks(&["new undecided/erp1, new undecided/erp2", ""]);
}

#[test(thorough)]
fn a_job_that_a_failover_has_stopped_stays_open_until_it_is_copied() {
    let lost: &[&str] = &[NO_JOB, "moved:Oltp"];
    let history = History::new("dwh", &[&[], lost, lost, &lost[1..]]);
    history.assert_weeks(&["", "new job", "same job", "fixed job"]);
    assert!(history.diff(1).contains("no longer runs"));

    let alone = callboard(&["report", &history.path("week", 1), "--format", "brief"]).out;
    assert!(alone.starts_with("Nothing to fix") && !alone.contains("Renewals"), "{alone}");
}

#[test(thorough)]
fn such_a_job_can_be_accepted_and_its_entry_outlasts_an_unread_week() {
    let facts = [NO_JOB, "moved:Oltp", r"unread::DW1\OLTP"];
    let history = History::new("dwh", &[&facts[..1], &facts[..2], &facts]);
    history.report(0);
    assert_eq!(history.report(1)["word"], "FIX NEEDED");

    let text = history.text(1, &["-v"]);
    fs::write(history.0.path().join("callboard-accepted.toml"), &text[text.rfind("[[accept]]").unwrap()..])
        .unwrap();
    assert_eq!(history.report(1)["word"], "NOTHING TO FIX");
    assert!(items(&history.report(2)["acceptances"]["rejected"]).is_empty());
}

#[test]
fn an_outage_does_not_make_the_jobs_of_a_reporting_replica_needed() {
    let history = History::new("shop", &[&["address:Shop::Shop_192.0.2.50"]]);
    let states = summarize(&history.report(0));
    assert!(states.contains("offline") && !states.contains("job"), "{states}");
}

#[test(thorough)]
fn a_repair_and_a_failover_to_prove_it_are_better() {
    let history = History::new("az", &[&["no-login:Crm:AZ2:crm_app"], &["moved:Crm"]]);
    let answer = history.diff(1);
    assert!(answer.starts_with("BETTER"), "{answer}");
}

#[test(thorough)]
fn an_accepted_database_hides_no_other_that_stops_in_the_same_way() {
    for (replica, columns) in [("ERP1", SUSPEND), ("ERP2", STALL)] {
        let history = History::new("erp", &[&[], &[]]);
        for (week, database) in [(0, "ErpDocs"), (1, "ErpDocs"), (1, "ErpMain")] {
            history.set_database(week, replica, database, columns);
        }

        for item in ["erpdocs", ""] {
            history.accept_stall(item);
            assert_eq!(history.report(0)["word"], "NOTHING TO FIX", "{replica} {item}");
            let row = history.report(1);
            assert_eq!(row["word"], "BROKEN NOW", "{replica} {item}");
            let is_new = |cause: &&Value| cause["state"] == "new" && cause["accepted"].is_null();
            assert!(
                items(&row["causes"]).iter().filter(is_new).any(|cause| cause["fact"]["item"] == "erpmain")
            );
        }
    }
}

#[test(thorough)]
fn an_older_cause_of_a_whole_replica_stands_for_the_databases_that_it_names() {
    let history = History::new("erp", &[&[], &[]]);
    for (week, database) in [(0, "ErpDocs"), (1, "ErpDocs"), (1, "ErpMain")] {
        history.set_database(week, "ERP1", database, SUSPEND);
    }

    for (names, first) in [("ErpDocs", "new"), ("ErpDocs and ErpMain", "same")] {
        history.report(0);
        history.edit("report", 0, |report| {
            let cause = &mut report["clusters"][0]["causes"][0];
            cause["fact"]["item"] = "".into();
            cause["text"] = format!("data movement is suspended for {names} on the primary").into();
        });
        assert_eq!(
            summarize(&history.report(1)),
            format!("{first} not-synchronizing, same not-synchronizing")
        );
    }
}

#[test(thorough)]
fn a_stopped_partner_shows_although_no_instance_answers() {
    let unread: &[&str] = &["unread::ERP1", "unread::ERP2"];
    let stopped: &[&str] = &["unread::ERP1", "stopped::ERP2"];
    let history = History::new("erp", &[unread, stopped, &stopped[1..], stopped, unread, &[]]);
    let causes =
        (0..6).map(|week| summarize(&json!({ "causes": history.report(week)["causes"], "unknown": [] })));
    let expected =
        ["new", "same", "same", "not-checked", "fixed"].map(|state| format!("{state} not-synchronizing"));
    assert_eq!(Vec::from_iter(causes)[1..], expected);
    assert!(history.diff(1).starts_with("WORSE"));
}

#[test(thorough)]
fn a_stopped_instance_that_is_not_known_to_have_a_replica_is_only_unread() {
    let history = History::new("shop", &[&["unread::SHOP1", "unread::SHOP2", "stopped::SHOPRPT"]]);
    assert_eq!(history.report(0)["word"], "UNKNOWN");
}

#[test(thorough)]
fn a_patch_is_unknown_if_it_replaces_the_partner_by_an_uncompared_replica() {
    let weeks: [&[&str]; 3] = [
        &["stopped::SHOP2", "unread::SHOPRPT"],
        &["disconnected::SHOP2", "no-job-list::SHOPRPT"],
        &["no-job-list::SHOPRPT"],
    ];
    let history = History::new("shop", &weeks);
    for line in ["what-if patch SHOP1", "plan --change patch"] {
        for week in [0, 1] {
            let answer = history.ask(week, line);
            assert!(answer.starts_with("UNKNOWN") && answer.contains("were not compared there"), "{answer}");
        }
    }
    assert!(history.ask(2, "what-if patch SHOP1").starts_with("YES"));
}

#[test(thorough)]
fn a_group_that_is_offline_is_not_said_to_survive_the_loss_of_its_owner() {
    let history = History::new("shop", &[&["address:Shop::Shop_192.0.2.50", "paused::SHOP2"]]);
    let answer = history.ask(0, "what-if lose SHOP1");
    assert!(answer.starts_with("NO") && answer.contains("still offline"), "{answer}");
    assert!(history.ask(0, "what-if lose SHOPRPT").starts_with("YES"));
}

#[test(thorough)]
fn a_job_that_an_older_version_has_called_fixed_is_open_again() {
    let lost: &[&str] = &[NO_JOB, "moved:Oltp"];
    let history = History::new("dwh", &[&lost[..1], lost, lost]);
    history.report(0);
    history.edit("report", 0, |report| {
        report["version"] = "0.2.6".into();
        report["clusters"][0]["causes"][0]["state"] = "fixed".into();
        report["clusters"][0]["needed_jobs"] = json!({});
    });
    assert_eq!([1, 2].map(|week| summarize(&history.report(week))), ["new job", "same job"]);
}

#[test(thorough)]
fn a_job_that_is_still_disabled_on_the_new_primary_is_named_and_not_fixed() {
    let history = History::new("dwh", &[&[], &["moved:Oltp"]]);
    history.report(0);
    history.set_job(1, r"DW1\OLTP", "disabled");
    for (state, is_named) in [("enabled", true), ("disabled", false)] {
        history.set_job(1, r"DW2\OLTP", state);
        let answer = history.diff(1);
        assert!(!answer.contains("fixed"), "{answer}");
        assert_eq!(answer.contains("does not run now"), is_named, "{answer}");
        assert_eq!(history.text(1, &[]).contains("does not run now"), is_named);
    }
}

#[test(thorough)]
fn a_missing_job_is_new_once_when_its_replica_becomes_the_primary() {
    for (cluster, fault, moved) in
        [("dwh", NO_JOB, "moved:Oltp"), ("az", "no-job:Crm:AZ2:CRM - Purge", "moved:Crm")]
    {
        let history = History::new(cluster, &[&[fault], &[fault, moved], &[fault, moved], &[fault]]);
        history.assert_weeks(&["new job", "new job", "same job", "same job"]);
        let answer = history.diff(1);
        assert!(answer.contains("no longer runs") || answer.contains("does not run now"), "{answer}");
    }
}

#[test(thorough)]
fn the_fix_enables_a_job_that_it_copies_to_the_primary() {
    let facts = ["no-job:Erp:ERP2:ERP - Close the day", "moved:Erp"];
    let history = History::new("erp", &[&facts[..1], &facts]);
    for (week, is_enabled) in [(0, false), (1, true)] {
        let plan = history.ask(week, "plan --change fix");
        assert!(plan.starts_with("READY") && plan.contains("Copy job"), "{plan}");
        assert_eq!(plan.contains("Enable job"), is_enabled, "{plan}");
        assert_eq!(plan.contains("a copied job is disabled"), !is_enabled, "{plan}");
    }
}

#[test]
fn unconfirmed_and_fixed_causes_are_named_beside_a_new_problem() {
    let login = "no-login:Erp:ERP2:erp_app";
    let history = History::new("erp", &[&[login, "witness"], &[login, "moved:Erp", "down::ERP1"]]);
    history.report(0);
    let text = history.text(1, &[]);
    assert!(
        text.contains(r#"not confirmed as fixed in ERPCLU: login "erp_app" is missing on ERP2"#),
        "{text}"
    );
    assert!(text.contains("fixed in ERPCLU: the witness"), "{text}");
}

#[test(thorough)]
fn a_history_can_go_on_without_the_collector() {
    let manual: &[&str] = &["manual:Erp"];
    let history = History::new("erp", &[manual; 4]);
    history.report(0);
    for week in 1..4 {
        history.edit("week", week, |export| *export = export["sql_server"].take());
    }

    assert!(history.text(1, &[]).contains("add --retire ERPCLU once"));
    assert!(history.text(2, &["--retire", "ERPCLU"]).starts_with("SAME"));
    assert_eq!(summarize(&history.report(3)), "same manual-failover, same manual-failover");
}

#[test(thorough)]
fn diff_calls_nothing_fixed_in_a_group_that_was_not_read() {
    let history = History::new(
        "dwh",
        &[&[r"no-login:Oltp:DW1\OLTP:policy_app"], &[r"unread::DW1\OLTP", r"unread::DW2\OLTP"]],
    );
    for week in [0, 1] {
        history.edit("week", week, |export| *export = export["sql_server"].take());
    }
    let answer = history.diff(1);
    assert!(answer.starts_with("UNKNOWN") && !answer.contains("is fixed"), "{answer}");
}

#[test(thorough)]
fn diff_calls_a_cause_new_whose_entry_has_expired_although_another_is_fixed() {
    let history = History::new("erp", &[&["manual:Erp", "no-login:Erp:ERP2:erp_app"], &["manual:Erp"]]);
    let entry = "[[accept]]\ncluster = 'ERPCLU'\nreason = 'change 4711'\nuntil = '2026-06-03'\n\
                 fact = { kind = 'manual-failover', object = 'erp', server = 'erp2' }\n";
    fs::write(history.0.path().join("callboard-accepted.toml"), entry).unwrap();
    let answer = history.diff(1);
    assert!(answer.starts_with("PARTLY WORSE"), "{answer}");
}

#[test(thorough)]
fn a_repair_is_not_worse_because_a_spare_disk_comes_back_later() {
    let facts = ["witness", "no-tempdb:SQL Server (SAP):NODE1"];
    let history = History::new("fci", &[&facts, &facts[..1]]);
    let answer = history.diff(1);
    assert!(answer.starts_with("BETTER"), "{answer}");
}

#[test(thorough)]
fn an_outage_is_no_worse_once_its_last_primary_is_read() {
    const FAILED: &str = "address:Erp::Erp_192.0.2.50";
    let history = History::new("erp", &[&[], &[FAILED, "unread::ERP1"], &[FAILED]]);

    assert!(history.diff(1).starts_with("WORSE"), "{}", history.diff(1));
    let diff = history.diff(2);
    assert!(!diff.contains("WORSE") && !diff.contains("is not synchronized"), "{diff}");
}
