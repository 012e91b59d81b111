//! Symptoms in the user's own words, with and without facts, and texts with several messages.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use callboard::messages::entries;
use callboard::messages::find::find;
use callboard_tests::callboard;
use serde_json::Value;

pub(super) const SOUND: &str = include_str!("sound.toml");
pub(super) const DESCRIPTIONS: [(&str, &str); 18] = [
    ("the AG didn't failvoer", "did not fail over"),
    ("it failed over and I don't know why", "nobody asked for"),
    ("our failover takes ten minutes", "takes long"),
    ("the replica stopped syncing", "gets no data"),
    ("reports on the secondary are ten minutes behind", "is behind"),
    ("inserts are slow with synchronous commit", "commits are slow"),
    ("the log keeps growing", "keeps growing"),
    ("we can't reach the listner", "reach the listener"),
    ("the app does not reconnect after a failover", "do not come back"),
    ("logins fail since the failover", "logins fail"),
    ("jobs are failing on the secondary", "jobs or features"),
    ("no log backups since the failover", "backups are not taken"),
    ("reports still hit the primary", "readers reach"),
    ("CDC stopped after the failover", "capture stops"),
    ("SQL won't start on node2", "does not start"),
    ("node2 won't rejoin", "out of the cluster"),
    ("our cluster name stays offline", "stays offline"),
    ("the whole cluster went down", "the cluster stops"),
];

fn explain(arguments: &[&str]) -> String {
    let said = callboard(&[&["explain", "--format", "json"], arguments].concat());
    serde_json::from_str::<Value>(&said.out).unwrap()["parts"].to_string()
}

pub(super) fn explain_with(text: &str, estate: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("estate.toml");
    std::fs::write(&path, estate).unwrap();
    explain(&[text, path.to_str().unwrap()])
}

#[test]
fn each_symptom_is_recognized_and_a_sound_cluster_gets_no_cause() {
    for (text, title) in DESCRIPTIONS {
        let answer = explain_with(text, SOUND);
        assert!(answer.contains(title) && answer.contains("NO CAUSE FOUND"), "{text}: {answer}");
    }
}

#[test]
fn other_subjects_do_not_match() {
    for text in [
        "my Redis replica did not fail over",
        "the kids keep growing",
        "Msg 5069, Level 16",
        "port 5985 blocked somehow",
    ] {
        let answer = explain(&[text]);
        assert!(!answer.contains("symptom ·") && !answer.contains("only its name"), "{text}: {answer}");
    }
    assert!(explain(&["System error 5065 has occurred"]).contains("already member"));
}

#[test]
fn a_fault_is_the_cause_of_its_own_symptoms_only() {
    let manual = SOUND.replace("AUTOMATIC", "MANUAL");
    let cut_off = format!("{SOUND}synchronization-state = \"NOT SYNCHRONIZING\"\n");
    let powerless = SOUND.replace(", \"VIEW SERVER STATE\"", "");
    for (estate, own, cause, other) in [
        (&manual, "the AG did not fail over", "DB2 of Depot is set to manual", "the log keeps growing"),
        (
            &cut_off,
            "the log keeps growing",
            "DB2 of Depot is not synchronizing",
            "the whole cluster went down",
        ),
        (&cut_off, "Msg 41142", "DB2 of Depot is not synchronizing", "we can't reach the listener"),
        (&powerless, "Msg 41131", "(CLU043)", "logins fail since the failover"),
    ] {
        let answer = explain_with(own, estate);
        assert!(answer.contains("\"FOUND\"") && answer.contains(cause), "{own}: {answer}");
        assert!(explain_with(other, estate).contains("NO CAUSE FOUND"), "{other}");
    }
}

#[test]
fn two_messages_give_the_same_answer_in_either_order() {
    let ids = [
        "anonymous logon",
        "error 10054",
        "M-2",
        "SQL error 41142",
        "SQL error 35206",
        "SQL error 976",
        "event 1135",
    ];
    let texts = ids.map(|id| entries().find(|entry| entry.id == id).unwrap().texts[0].replace('%', "X"));
    for (at, one) in texts.iter().enumerate() {
        for other in &texts[..at] {
            assert_eq!(find(&format!("{one}\n{other}"))[0].id, find(&format!("{other}\n{one}"))[0].id);
        }
    }
    assert_eq!(find(&format!("{}\n{}", texts[1], texts[0]))[0].id, "anonymous logon");
}

#[test]
fn denied_access_in_a_remote_session_is_a_double_hop_only_with_a_share() {
    assert_eq!(find("Invoke-Command Restart-Service: Access is denied")[0].id, "error 5");
    assert_eq!(find(r"Invoke-Command { dir \\FS1\in }: Access is denied")[0].id, "remoting: share");
}

#[test]
fn an_inner_code_or_the_name_of_a_service_picks_its_own_cause() {
    let lookup = r"Could not obtain information about Windows NT group/user 'CORP\a', error code";
    let ended = "service terminated with the following service-specific error: Access is denied.";
    for (text, id) in [
        (format!("{lookup} 0x5."), "SQL error 15404, access denied"),
        (format!("{lookup} 0x534."), "SQL error 15404, account gone"),
        (format!("{lookup} 0x54b."), "SQL error 15404, no domain controller"),
        (format!("The SQL Server (MSSQLSERVER) {ended}"), "event 7024, access denied"),
        (format!("The Cluster Service {ended}"), "event 7024, join refused"),
    ] {
        assert_eq!(find(&text)[0].id, id, "{text}");
    }
}

#[test]
fn only_error_1117_on_a_url_is_the_limit_of_a_blob() {
    let url = "https://a.blob.core.windows.net/b.bak";
    let io_error = "1117(The request could not be performed because of an I/O device error.)";
    for (target, error, is_limit) in [
        (url, io_error, true),
        (r"\\fs\blob\b.bak", io_error, false),
        (url, "21(The device is not ready.)", false),
    ] {
        let text = format!("Msg 3202 Write on \"{target}\" failed: {error}");
        assert_eq!(find(&text)[0].id == "SQL error 3202, blob limit", is_limit, "{text}");
    }
}
