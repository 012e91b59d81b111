//! A log says what is still wrong at its end, whatever came before.

use callboard::messages::{Code, entries};
use callboard_tests::callboard;
use callboard_tests::schemas::Schema;
use serde_json::Value;

const SUSPENDED: &str = "\
2026-03-10 14:02:10.12 spid41s     Error: 5123, Severity: 16, State: 1.
2026-03-10 14:02:10.12 spid41s     CREATE FILE encountered operating system error 3(The system cannot find the path specified.) while attempting to open or create the physical file 'F:\\Stock_2.ndf'.
2026-03-10 14:02:10.15 spid41s     Always On Availability Groups data movement for database 'Stock' has been suspended for the following reason: \"system\" (Source ID 2; Source string: 'SUSPEND_FROM_REDO').
";
const OUT_OF_MEMORY: &str = "2026-03-10 09:00:00.00 spid60      Error: 701, Severity: 17, State: 123.\n";
const FAILOVER: &str = "2026-03-09 08:30:03.00 spid30s     The state of the local availability replica in availability group 'Depot' has changed from 'PRIMARY_PENDING' to 'PRIMARY_NORMAL'.\n";

fn explain(question: &[&str], log: &str) -> Value {
    let folder = callboard_tests::scratch::folder();
    let path = folder.path().join("ERRORLOG");
    std::fs::write(&path, log).unwrap();
    callboard(&[&["explain", "--format", "json", path.to_str().unwrap()], question].concat())
        .out
        .parse()
        .unwrap()
}

/// Writes each known error of SQL Server as a record of the day before.
fn older_records() -> Vec<String> {
    let with_number = entries().filter_map(|entry| match entry.codes.first()? {
        Code::Sql(number) => Some((number, entry.texts.first()?.replace('%', "Old"))),
        _ => None,
    });
    let start = "2026-03-09 11:00:00.00 spid70     ";
    with_number
        .map(|(number, text)| format!("{start} Error: {number}, Severity: 16, State: 1.\n{start} {text}\n"))
        .collect()
}

fn assert_findings_stay(older: &str) {
    let answer = explain(&[], &format!("{older}{OUT_OF_MEMORY}{SUSPENDED}"));
    let shown = answer["parts"].to_string();
    for finding in ["Stock is suspended", "Stock_2.ndf", "SQL error 701"] {
        assert!(shown.contains(finding), "{finding} is lost after {older}{shown}");
    }
}

#[test]
fn an_older_failover_removes_no_finding() {
    assert_findings_stay("");
    assert_findings_stay(FAILOVER);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_no_older_error_removes_a_finding() {
    let records = older_records();
    assert!(records.len() > 100);
    records.iter().step_by(3).for_each(|record| assert_findings_stay(record));
    let unknown = (60_000..60_400).map(|number| {
        format!("2026-03-08 11:00:00.00 spid70      Error: {number}, Severity: 16, State: 1.\n")
    });
    assert_findings_stay(&String::from_iter(unknown.chain(records)));
}

#[test]
fn only_its_own_resume_ends_a_suspension() {
    for (database, word) in [("Stock", "NO INCIDENT"), ("Other", "UNRESOLVED")] {
        let resume = format!(
            "2026-03-10 15:00:00.00 spid55      Always On Availability Groups data movement for database '{database}' has been resumed. This is an informational message only.\n"
        );
        assert_eq!(explain(&[], &format!("{SUSPENDED}{resume}"))["parts"]["word"], word);
    }
}

#[test]
fn a_routine_error_is_counted_and_comes_first_only_if_it_is_asked_about() {
    let refusal = |hour| {
        format!(
            "2026-03-10 {hour}:00:00.00 Logon       Login failed for user 'app{hour}'. Reason: Password did not match that for the login provided.\n"
        )
    };
    let log = format!("{SUSPENDED}{}", [15, 16, 17].map(refusal).concat());
    let answer = explain(&[], &log);
    if cfg!(thorough) {
        Schema::of("explain").assert_valid(&answer);
    }
    assert_eq!(answer["parts"]["word"], "UNRESOLVED");
    assert!(answer["parts"].to_string().contains("(3 times, last at 2026-03-10 17:00:00)"), "{answer}");
    let asked = explain(&["logins fail after a failover"], &log)["parts"].take();
    assert!(
        asked["clause"].as_str().unwrap().contains("password")
            && asked.to_string().contains("Stock is suspended"),
        "{asked}"
    );
}

/// The translations are ours. Only their numbers, quotes and keywords are read.
#[test]
fn a_fault_in_another_language_is_found_and_may_have_ended() {
    for (error, text, findings) in [
        (
            "Fehler: 5123, Schweregrad: 16, Status: 1.",
            "Fehler 3 beim Erstellen der Datei 'F:\\Stock_2.ndf'.\nDie Datenverschiebung für die Datenbank 'Stock' wurde angehalten: \"system\" (Quell-ID 2; 'SUSPEND_FROM_REDO').",
            ["Stock was suspended", "Stock_2.ndf", "HADR RESUME"],
        ),
        (
            "Erreur : 9002, Gravité : 17, État : 2.",
            "Le journal de la base de données « Stock » est plein en raison de « LOG_BACKUP ».",
            ["Stock was full", "Back up the log", "not in English"],
        ),
    ] {
        let lines = [error].into_iter().chain(text.lines());
        let log = String::from_iter(lines.map(|line| format!("2026-03-10 14:02:10.12 spid41s     {line}\n")));
        let answer = explain(&[], &format!("{OUT_OF_MEMORY}{log}"))["parts"].take();
        assert_eq!(answer["word"], "MAY BE UNRESOLVED", "{answer}");
        assert!(findings.iter().all(|finding| answer.to_string().contains(finding)), "{answer}");
    }
}

#[test]
fn a_resume_is_no_error_and_an_apostrophe_ends_no_name() {
    let resume = "2026-03-10 15:00:00.00 spid55      AlwaysOn Availability Groups data movement for database 'O'Hara' has been resumed.\n";
    let shown = explain(&[], &(SUSPENDED.replace("'Stock'", "'O'Neil'") + resume))["parts"].to_string();
    assert!(
        shown.contains("UNRESOLVED") && shown.contains("O'Neil") && !shown.contains("15:00:00"),
        "{shown}"
    );
}
