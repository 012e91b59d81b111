//! A fault that the query reads is a fault, and what only looks like one is not.

use callboard_tests::answers::output_on_one_line;
use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::replica_results::{REVOKED, Results};
use callboard_validator::words::accounts::LOCAL_SYSTEM_SID;
use serde_json::json;

#[test(thorough)]
fn each_fault_of_a_secondary_comes_back_with_its_cause_or_fix() {
    for (keys, verdict, words) in [
        (REVOKED, "FIX NEEDED", "GRANT ALTER ANY AVAILABILITY GROUP, VIEW SERVER STATE"),
        ("system-login = 'missing',", "FIX NEEDED", "CREATE LOGIN"),
        ("system-login = 'disabled',", "FIX NEEDED", "ALTER LOGIN"),
        ("log-backups = [],", "FIX NEEDED", "backed up the log"),
        ("lacks-connect = ['N1'],", "FIX NEEDED", "lacks CONNECT"),
        ("endpoint-stopped = 1,", "FIX NEEDED", "STATE = STARTED"),
        ("endpoint-certificate = 'expired',", "FIX NEEDED", "has expired"),
        ("endpoint-certificate = 'expiring',", "NOTHING TO FIX", "within 30 days"),
        ("reverting-databases = ['Ledger'],", "BROKEN NOW", "REVERTING"),
        ("initializing-databases = ['Ledger'],", "BROKEN NOW", "INITIALIZING"),
        ("suspect-databases = ['Ledger'],", "BROKEN NOW", "SUSPECT"),
        (
            "synchronization-state = 'NOT SYNCHRONIZING', suspend-reason = 'SUSPEND_FROM_REDO',",
            "BROKEN NOW",
            "full disk",
        ),
        (
            "synchronization-state = 'NOT SYNCHRONIZING', connect-error = 'No route',",
            "BROKEN NOW",
            "No route",
        ),
        ("synchronization-state = 'SYNCHRONIZING', send-queue = 4096,", "BROKEN NOW", "4 MB"),
    ] {
        Results::of(keys, 0).assert_reported(verdict, words);
    }
}

#[test(thorough)]
fn the_databases_of_the_primary_are_judged() {
    let sound = Results::of("", 0);
    sound
        .clone()
        .with(["N1", "HAS_DATABASE_STATE", "SUSPECT", "-", "Ledger"])
        .assert_reported("BROKEN NOW", "SUSPECT");
    let plan =
        sound.with(["N1", "HAS_TRANSACTION", "-", "45", "Ledger"]).run("plan @all.json --change patch -v");
    assert!(plan.starts_with("READY") && plan.contains("long transaction was open"), "{plan}");
}

#[test(thorough)]
fn permissions_count_however_they_are_given() {
    let revoked = Results::of(REVOKED, 0);
    for row in [
        ["N2", "HAS_ROLE_MEMBER", "0x03", LOCAL_SYSTEM_SID, "sysadmin"],
        ["N2", "HAS_PERMISSION", "G", LOCAL_SYSTEM_SID, "CONTROL SERVER"],
    ] {
        revoked.clone().with(row).assert_reported("NOTHING TO FIX", "");
    }
    let sid = "0x010500000000000515000000010000000200000003000000E9030000";
    let with_admins = revoked.with(["N2", "HAS_ROLE_MEMBER", "0x03", sid, "sysadmin"]);
    with_admins
        .clone()
        .with(["N2", "HAS_WINDOWS_GROUP", "-", sid, r"N2\Operators"])
        .assert_reported("NOTHING TO FIX", "a Windows group");
    with_admins
        .with(["N2", "HAS_WINDOWS_GROUP", "-", sid, r"CORP\DBAs"])
        .assert_reported("FIX NEEDED", "GRANT");
    Results::of("", 0)
        .with(["N2", "HAS_PERMISSION", "D", "0x02", "VIEW SERVER STATE"])
        .assert_reported("FIX NEEDED", "VIEW SERVER STATE");
}

#[test(thorough)]
fn replicas_under_one_account_need_no_connect() {
    let mut results = Results::of("lacks-connect = ['N1'],", 0);
    for row in results.0.iter_mut().filter(|row| row["fact"] == "HAS_SERVICE_ACCOUNT") {
        row["fact_name"] = json!(r"CORP\svc-sql");
    }
    results.assert_reported("NOTHING TO FIX", "");
}

#[test(thorough)]
fn a_contained_group_has_a_backup_history_of_its_own() {
    let mut results = Results::of("log-backups = [],", 0);
    for cell in results.0.iter_mut().filter_map(|row| row.get_mut("is_contained")) {
        *cell = json!("1");
    }
    results.assert_reported("NOTHING TO FIX", "");
}

#[test]
fn a_group_through_which_a_sysadmin_may_enter_is_not_taken_for_unused() {
    let sound = Results::of("", 0);
    let group = sound.0[0]["group_id"].as_str().unwrap().to_owned();
    sound
        .with(["N1", "HAS_LOGIN", "enabled", "0xB1", r"CORP\Apps"])
        .with(["N1", "HAS_SESSION", &group, "0xB2", r"CORP\app"])
        .assert_reported("UNKNOWN", "Apps");
}

#[test]
fn no_advice_leads_to_a_replica_that_would_not_come_back() {
    let said = Results::of("reverting-databases = ['Ledger'],", 0).run("what-if @all.json lose N1");
    assert!(said.starts_with("NO") && !said.contains("FORCE_FAILOVER"), "{said}");
    let said = Results::of("endpoint-certificate = 'expired',", 0).run("plan @all.json --change patch");
    assert!(said.starts_with("NOT READY") && said.contains("endpoint certificate"), "{said}");
}

#[test(thorough)]
fn a_failed_adapter_counts_only_where_a_role_needs_it() {
    for (public, spare, report, loss) in
        [("['N2']", "[]", "FIX NEEDED", "NO"), ("[]", "['N2']", "NOTHING TO FIX", "YES")]
    {
        let networks = format!(
            "network = [{{ name = 'Public', failed-adapters = {public} }}, {{ name = 'Spare', role = 1, failed-adapters = {spare} }}]"
        );
        let change = TestFolder::between(&estate("replica-pair", &["network = false", &networks]), "");
        let said = output_on_one_line(&change, "report @current.toml -o @page.html");
        assert!(said.starts_with(report) && said.contains("adapter"), "{said}");
        let said = output_on_one_line(&change, "what-if @current.toml lose N1");
        assert!(said.starts_with(loss), "{said}");
    }
}

#[test]
fn a_listener_needs_an_spn_if_its_instances_have_one() {
    for (further, is_reported) in [("", true), ("'MSSQLSvc/saleslsn.example.com:1433'", false)] {
        let account = format!(
            "directory.account = [{{ name = 'svc-sql', service-principal-name = ['MSSQLSvc/n1.example.com:1433', {further}] }}]"
        );
        let change = TestFolder::between(&estate("replica-pair", &[&account]), "");
        let said = output_on_one_line(&change, "validate @current.toml");
        assert_eq!(said.contains("has no SPN"), is_reported, "{said}");
    }
}
