//! Symptoms in the user's own words, with and without facts, and texts with several messages.

use callboard::messages::entries;
use callboard::messages::find::find;
use callboard_tests::symptoms::{SOUND, ask, ask_with, explain_with};
use callboard_tests::{callboard, fresh};

fn explain(arguments: &[&str]) -> String {
    ask(arguments)["parts"].to_string()
}

#[test(thorough)]
fn each_example_is_right_without_itself_and_no_pattern_or_stem_is_lost() {
    let faults = callboard::audit_symptoms();
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn each_listed_name_gets_its_symptom_and_a_sound_cluster_no_cause() {
    for symptom in ask(&["symptoms"])["symptoms"].as_array().unwrap() {
        let name = symptom["name"].as_str().unwrap();
        let answer = ask_with(name, SOUND);
        assert!(
            name.contains('-') && answer["symptom"] == *symptom && answer["quality"] == "full",
            "{answer}"
        );
        assert_eq!(answer["parts"]["word"], "NO CAUSE FOUND", "{answer}");
    }
    assert!(explain(&["quorum"]).contains("MESSAGES"));
}

#[test]
fn a_plain_phrase_beats_a_few_words_of_a_message() {
    assert_eq!(ask(&["cannot connect to the listener"])["symptom"]["name"], "listener-unreachable");
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_example_is_lost_to_a_message_that_only_resembles_it() {
    let table: toml::Table = fresh::read("cli/diagnosis/messages/symptoms.toml").parse().unwrap();
    let mut lost = Vec::new();
    for symptom in table["symptom"].as_array().unwrap() {
        for example in ["plain", "vague"].into_iter().flat_map(|key| symptom[key].as_array().unwrap()) {
            let answer = ask(&[example.as_str().unwrap()]);
            if answer["quality"] != "full" && answer["offered"].is_null() {
                lost.push(format!("{example}: {} {}", answer["quality"], answer["parts"]["clause"]));
            }
        }
    }
    assert!(lost.is_empty(), "{}", lost.join("\n"));
}

#[test(thorough)]
fn a_guess_is_a_choice_whatever_the_files_show() {
    let text = "dropping the availability group fails";
    assert_eq!(callboard(&["explain", text]).code, 0);
    let answer = ask_with(text, &SOUND.replace("AUTOMATIC", "MANUAL"));
    let shown = answer["parts"].to_string();
    assert!(answer["parts"]["word"] == "CHOOSE" && !shown.contains("\"fix\""), "{shown}");
    let offered = answer["offered"].as_array().unwrap();
    assert_eq!(offered.len(), 3);
    for name in offered {
        assert!(shown.contains(&format!("callboard explain {} ", name.as_str().unwrap())), "{shown}");
    }
}

#[test]
fn stated_numbers_beat_similar_words() {
    let text = "Error: 17806, Severity: 20, State: 2.
        SSPI handshake failed with error code 0x80090311 while establishing a connection with integrated security; \
        the connection has been closed. [CLIENT: 192.0.2.7]
        Error: 18452, Severity: 14, State: 1.
        Login failed. The login is from an untrusted domain and cannot be used with Windows authentication.";
    assert_eq!(find(text)[0].id, "SQL error 17806, no domain controller");
}

#[test]
fn an_inner_code_counts_in_each_spelling() {
    for code in ["c00000be", "0xC00000BE", "3221225662", "-1073741634", "STATUS_BAD_NETWORK_PATH"] {
        let text = format!(
            "Event 5120: Cluster Shared Volume 'V1' ('D1') has entered a paused state because of '{code}'."
        );
        assert_eq!(find(&text)[0].id, "event 5120, path", "{code}");
    }
    for code in ["1117", "0x45d", "0x8007045D"] {
        let text = format!("Write on \"https://a.blob.core.windows.net/b.bak\" failed: {code}");
        assert_eq!(find(&text)[0].id, "SQL error 3202, blob limit", "{code}");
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
        assert!(
            !answer.contains("symptom ·") && !answer.contains("CHOOSE") && !answer.contains("only its name"),
            "{text}: {answer}"
        );
    }
    assert!(explain(&["System error 5065 has occurred"]).contains("already member"));
}

#[test]
fn a_fault_is_the_cause_of_its_own_symptoms_only() {
    let manual = SOUND.replace("AUTOMATIC", "MANUAL");
    let cut_off = format!("{SOUND}synchronization-state = \"NOT SYNCHRONIZING\"\n");
    let powerless = SOUND.replace(", \"VIEW SERVER STATE\"", "");
    for (estate, own, cause, other) in [
        (&manual, "the AG did not fail over", "set to manual failover", "the log keeps growing"),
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

#[test(thorough)]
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

#[test]
fn a_fault_of_another_database_is_no_cause() {
    let two = SOUND.replace("[\"Stock\"]", "[\"Stock\", \"Orders\"]");
    for (replica, fault) in [
        ("DB1", "long-transactions = ['Stock']"),
        ("DB1", "log-reuse-waits = ['REPLICATION']\nheld-logs = ['Stock']"),
        ("DB2", "suspended-databases = ['Stock']\nsynchronization-state = 'NOT SYNCHRONIZING'"),
    ] {
        let name = format!("replica-server-name = \"{replica}\"");
        let estate = two.replace(&name, &format!("{name}\n{fault}"));
        for (database, word) in
            [("Stock", "FOUND"), ("Orders", "NO CAUSE FOUND"), ("Payroll", "NO CAUSE FOUND")]
        {
            let answer = ask_with(&format!("the log of {database} keeps growing"), &estate);
            assert_eq!(answer["parts"]["word"], word, "{database}: {fault}");
        }
    }
}

#[test]
fn a_double_hop_in_words_leads_to_hop() {
    let answer = explain(&["our intranet cannot pass credentials to the database"]);
    assert!(answer.contains("callboard new chain") && answer.contains("callboard hop"), "{answer}");
}

#[test]
fn the_queue_of_a_replica_proves_nothing_for_one_of_several_databases() {
    let name = "replica-server-name = \"DB2\"";
    let one = SOUND.replace(name, &format!("{name}\nredo-time = '10m'"));
    let two = one.replace("[\"Stock\"]", "[\"Stock\", \"Orders\"]");
    assert_eq!(ask_with("the log of Stock keeps growing", &one)["parts"]["word"], "FOUND");
    assert_eq!(ask_with("the log keeps growing", &two)["parts"]["word"], "FOUND");
    let answer = explain_with("the log of Stock keeps growing", &two);
    assert!(
        answer.contains("NO CAUSE FOUND") && answer.contains("do not say for which database"),
        "{answer}"
    );
}

#[test(thorough)]
fn what_an_unknown_product_owns_is_never_sure() {
    for text in [
        "the Acme cluster is down",
        "Acme backups are not taken",
        "the firewall did not fail over to the standby",
    ] {
        assert!(ask(&[text])["symptom"].is_null(), "{text}");
    }
    for text in ["the production cluster is down", "the Acme SQL cluster is down"] {
        assert_eq!(ask(&[text])["symptom"]["name"], "cluster-down", "{text}");
    }
    assert_eq!(ask_with("the Acme cluster is down", SOUND)["symptom"]["name"], "cluster-down");
}
