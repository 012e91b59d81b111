//! What a message states, and what a check or a report has measured, has an effect on the answer.

use callboard::messages::entries;
use callboard::messages::find::find;
use callboard_tests::chains::{ask, chains, edited, estate};
use callboard_tests::hop_answers::{
    ANONYMOUS, causes, chain_through, imported, pasted_output, run_with_answers,
};
use serde_json::{Value, json};

const SPN: &str = "MSSQLSvc/C1.contoso.example:1433";

fn direct() -> Value {
    estate(&json!({ "chain": [{ "kind": "sql-server", "account": r"CONTOSO\svc1" }] }))
}

fn linked() -> Value {
    let mut file = chain_through("sql-server");
    file["directory"]["account"] =
        json!([{ "name": "svc1", "ms-ds-allowed-to-delegate-to": ["MSSQLSvc/C2.contoso.example:1433"] }]);
    file
}

#[track_caller]
fn assert_answer(file: &Value, verdict: &str, words: &str) {
    let said = ask("hop", file, &[]);
    assert!(
        said.out.starts_with(&format!("{verdict}  ")) && said.out.contains(words),
        "{verdict}, {words}:\n{}{}",
        said.out,
        said.err
    );
}

#[test(thorough)]
fn no_state_of_an_account_leaves_a_plain_works_and_its_fix_cures_it() {
    for (key, value, words) in [
        ("locked-out", json!(true), "is locked out"),
        ("expired", json!(true), "has expired"),
        ("password-expired", json!(true), "password"),
        ("user-account-control", json!(["ACCOUNTDISABLE"]), "is disabled"),
    ] {
        for (at, verdict) in ["FAILS AT HOP 2", "FAILS AT HOP 1", "WORKS, BUT"].into_iter().enumerate() {
            let mut file = linked();
            let accounts = file["directory"]["account"].as_array_mut().unwrap();
            accounts.extend([json!({ "name": "anna" }), json!({ "name": "svc2" })]);
            accounts[at][key] = value.clone();
            assert_answer(&file, verdict, words);
            if verdict.starts_with("FAILS") {
                assert_answer(&edited(&file, &chains(&file)[0]["fixes"][0]), "WORKS", r"as CONTOSO\anna");
            }
        }
    }
}

/// These are the checks of dbatools' `Test-DbaKerberos` that can fail.
#[test]
fn twelve_common_faults_are_decided_from_answers() {
    let account = |lines: &str| {
        pasted_output(
            "directory",
            &format!(
                "domain: contoso.example\nsearched: MSSQLSvc/C1\naccount: svc1\nmsds-allowedtodelegateto: MSSQLSvc/C2.contoso.example:1433\n{lines}"
            ),
        )
    };
    let with_spn = |lines: &str| account(&format!("serviceprincipalname: {SPN}\n{lines}"));
    let client = |lines: &str| {
        pasted_output("protocol", &format!("computer: WS1\nuser: CONTOSO\\anna\ncall: 1\n{lines}"))
    };
    let server = |lines: &str| pasted_output("names", &format!("computer: C1\n{lines}"));
    let services = "Get-CimInstance Win32_Service | Format-Table Name, StartName # on C1\nName        StartName\n----        ---------\nMSSQLSERVER .\\sql\n";
    for (facts, verdict, words) in [
        (
            server("port-88: True\nport-389: True\nchannel: 0 0x0 NERR_Success\nclock: +00.01s"),
            "WORKS",
            "Kerberos",
        ),
        (account("useraccountcontrol: 512"), "FAILS AT HOP 2", "no account has"),
        (client("typed: listener\ndns: listener.contoso.example"), "FAILS AT HOP 2", "MSSQLSvc/listener"),
        (services.to_owned(), "FAILS AT HOP 2", "local user"),
        ("server_name,net_transport,auth_scheme\nC1,TCP,NTLM\n".to_owned(), "UNKNOWN", "NTLM"),
        (
            with_spn("useraccountcontrol: 512\nmsds-user-account-control-computed: 16"),
            "FAILS AT HOP 2",
            "locked out",
        ),
        (with_spn("useraccountcontrol: 1049088"), "WORKS, BUT", "sensitive"),
        (client("clock: +200.1s") + &server("clock: -200.1s"), "WORKS, BUT", "clocks of WS1 and C1"),
        (server("clock: -412.1s"), "FAILS AT HOP 1", "clock of C1"),
        (server("port-88: False"), "FAILS AT HOP 2", "port 88"),
        (server("port-389: False"), "WORKS, BUT", "port 389"),
        (server("channel: 5 0x5 ERROR_ACCESS_DENIED"), "WORKS, BUT", "secure channel"),
        (client("typed: C1\nerror: No such host is known"), "FAILS AT HOP 1", "DNS does not resolve"),
    ] {
        assert_answer(&imported(&linked(), &facts), verdict, words);
    }
}

#[test]
fn a_result_clears_only_its_own_computer_and_a_newer_one_replaces_it() {
    let clock = |comment: &str, offset: &str| {
        format!("w32tm /stripchart /computer:contoso.example{comment}\n09:00:00, {offset}s\n")
    };
    let broken = imported(&linked(), &clock(" # on C2", "+400.1"));
    for (comment, verdict) in
        [("", "FAILS AT HOP 2"), (" # on C1", "FAILS AT HOP 2"), (" # on c2.contoso.example", "WORKS")]
    {
        assert_answer(&imported(&broken, &clock(comment, "+00.1")), verdict, "C2");
    }
    assert!(ask("report", &broken, &["--format", "json"]).out.contains("the clock of C2"));
    let not_elevated = "I_NetLogonControl failed: Status = 5 0x5 ERROR_ACCESS_DENIED\n".to_owned();
    assert!(run_with_answers(&linked(), ANONYMOUS, &[not_elevated], "text").out.contains("proves nothing"));
}

#[test]
fn each_finding_of_sqlcheck_is_used_or_shown() {
    let report = |lines: &str| {
        format!(
            "SQL Server Connectivity Check v1.0\nNETBIOS Name: C1\nDomain Name: CONTOSO.EXAMPLE\n\n{lines}\n\nEnd of Report\n"
        )
    };
    let spn = |status: &str| {
        format!(
            "Details for SQL Server Instance: MSSQLSERVER\nTCP Enabled: True\n\n{:32}  Exists  Status\n{:-<32}  ------  ------\n{SPN}  False   {status}",
            "Suggested SPN", ""
        )
    };
    let flags = |bits: u32| {
        format!(
            "Domain Service Account Properties:\n\nAccount  Domain   Const. Del.  UAC\n-------  -------  -----------  ---\nsvc1     CONTOSO  False        {bits}"
        )
    };
    for (lines, verdict, words) in [
        ("Crash on Audit Fail: 2", "FAILS AT HOP 1", "only administrators"),
        ("Connected to Domain: False", "WORKS, BUT", "reaches no domain controller"),
        ("Kerberos local Encryption: 24 (AES128_HMAC_SHA1|AES256_HMAC_SHA1)", "WORKS, BUT", "RC4"),
        ("Extended Protection: Required", "WORKS", "Extended Protection"),
        ("HOSTS file entries for this machine:\n\n    192.0.2.9  orders", "WORKS", "192.0.2.9 orders"),
        (
            "Warning: You should not use SPNs with dynamic ports.",
            "WORKS",
            "SQLCHECK reports on C1: You should",
        ),
        ("Critical: The Kerberos token is too small.", "WORKS, BUT", "token is too small"),
        (
            &spn("SPN is on the wrong account: old, CN=Old,DC=CONTOSO,DC=EXAMPLE"),
            "FAILS AT HOP 1",
            r"CONTOSO\old",
        ),
        (&spn("SPN does not exist."), "WORKS", "uses NTLM"),
        (&flags(0x202), "WORKS, BUT", "is disabled"),
        (&flags(0x210), "WORKS, BUT", "is locked out"),
        (&flags(0x20_0200), "WORKS, BUT", "only DES"),
    ] {
        assert_answer(&imported(&direct(), &report(lines)), verdict, words);
    }
    let earlier = imported(&direct(), &report("Critical: The Kerberos token is too small."));
    assert!(
        chains(&imported(&earlier, &report("Warning: Network driver may be out of date.")))[0]["warnings"]
            .is_null()
    );
}

#[test]
fn a_fact_overrules_the_reason_in_a_message() {
    let message = "The referenced account is currently locked out and may not be logged on to.";
    let mut file = direct();
    assert_eq!(causes(&file, message, &[])[0]["id"], "locked-out");
    file["directory"]["account"] = json!([{ "name": "anna", "locked-out": false }]);
    assert_eq!(causes(&file, message, &[])[0]["id"], "service-locked-out");
    file["call"][0]["as"] = json!("stored-login");
    file["call"][0]["login"] = json!("shop");
    let message =
        r"Login failed for user 'CONTOSO\anna'. Reason: Could not find a login matching the name provided.";
    assert_eq!(causes(&file, message, &[])[0]["id"], "integrated-security");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_hop_puts_first_the_reason_that_explain_reads() {
    let mut faults = Vec::new();
    let mut count = 0;
    for entry in entries() {
        let Some(reason) = entry.traits.reason else {
            let is_logon = entry.texts.iter().any(|text| text.starts_with("Login failed"));
            assert!(
                !is_logon || !entry.traits.symptoms.is_empty() || !entry.refines.is_empty(),
                "{}",
                entry.id
            );
            continue;
        };
        let targets = entry.traits.symptoms.first().unwrap_or(&reason.family).targets;
        let kind = targets.first().map_or("sql-server", |kind| kind.properties().name);
        let texts = entry
            .texts
            .iter()
            .map(|text| (1..10).fold((*text).to_owned(), |text, n| text.replace(&format!("%{n}"), "anna")));
        for message in texts
            .chain([entry.id.to_owned()])
            .filter(|text| find(text).first().is_some_and(|best| best.id == entry.id))
        {
            for system in ["windows", "linux"] {
                let service = json!({ "kind": kind, "account": r"CONTOSO\svc1" });
                let file = estate(
                    &json!({ "chain": [service, { "kind": "sql-server" }], "client": { "system": system } }),
                );
                let first = causes(&file, &message, &[]).into_iter().next().unwrap_or_default();
                count += 1;
                if !reason.causes.iter().any(|id| first["id"] == *id)
                    && !first["text"].as_str().is_some_and(|text| text.starts_with(entry.title))
                {
                    faults.push(format!("{} on {system}: {}: {message}", entry.id, first["text"]));
                }
            }
        }
    }
    println!("{count} answers");
    assert!(faults.is_empty() && count > 200, "{}", faults.join("\n"));
}
