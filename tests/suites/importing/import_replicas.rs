//! `import` of the replicas of availability groups, in every form in which people save them.

use std::fs;

use callboard_tests::{callboard, workspace};
use callboard_validator::check;
use callboard_validator::files::{FileNameOrigin, MemoryFiles};
use callboard_validator::finding::Severity;
use callboard_validator::import::{ESTATE_FILE_NAME, Imported, Options, REPLICA_QUERY, import};
use callboard_validator::source::text::decode;
use callboard_validator::words::releases;

const PRIMARY: [&str; 3] = [
    r"ALMA1\ORD SYNCHRONOUS_COMMIT AUTOMATIC 10 SYNCHRONIZED -",
    r"ALMA2\ORD SYNCHRONOUS_COMMIT AUTOMATIC 10 SYNCHRONIZED -",
    r"ALMA3\ORD ASYNCHRONOUS_COMMIT MANUAL 20 SYNCHRONIZING 4",
];

fn sample(name: &str) -> String {
    decode(fs::read(workspace().join("tests/fixtures").join(name)).unwrap())
        .unwrap()
        .text
        .replace("\r\n", "\n")
}

fn result(name: &str) -> String {
    sample(&format!("replicas/{name}"))
}

fn import_into(folder: &MemoryFiles, texts: &[&str]) -> Imported {
    let files = MemoryFiles(
        (1..).zip(texts).map(|(at, text)| (format!("{at}.txt"), text.as_bytes().to_vec())).collect(),
    );
    let names: Vec<_> = files.0.keys().map(|name| (name.clone(), FileNameOrigin::Typed)).collect();
    let options = Options { windows: releases::parse_windows_release("2019"), ..Options::default() };
    let imported = import(&files, &names, &options, &|name| Ok(folder.0.get(name).cloned())).unwrap();
    let report = check::estate(&imported.files, ESTATE_FILE_NAME);
    assert!(report.estate.is_some() && report.count(Severity::Error) == 0, "{:?}", report.findings);
    imported
}

fn beside_alma(results: &[&str]) -> Imported {
    import_into(
        &MemoryFiles::default(),
        &[&[sample("exports/powershell-tables.txt").as_str()], results].concat(),
    )
}

fn estate(imported: &Imported) -> toml::Table {
    str::from_utf8(&imported.files.0[ESTATE_FILE_NAME]).unwrap().parse().unwrap()
}

/// Name, modes, timeout, state and lag of each replica; `?` is a state that the estate lists as unknown.
fn replicas(imported: &Imported) -> Vec<String> {
    let keys = [
        "replica-server-name",
        "availability-mode",
        "failover-mode",
        "session-timeout",
        "synchronization-state",
        "estimated-data-loss",
    ];
    let line = |replica: &toml::Value| {
        let words = keys.map(|key| match replica.get(key) {
            Some(value) => value.as_str().map_or(value.to_string(), str::to_owned),
            None if key == "synchronization-state" && replica.get("unknown").is_some() => "?".to_owned(),
            None => "-".to_owned(),
        });
        words.join(" ")
    };
    estate(imported)
        .get("replica")
        .map_or(Vec::new(), |all| all.as_array().unwrap().iter().map(line).collect())
}

fn key_of_group(imported: &Imported, key: &str) -> Option<String> {
    let estate = estate(imported);
    let mut resources = estate["resource"].as_array().unwrap().iter();
    resources
        .find(|one| one["type"].as_str() == Some("SQL Server Availability Group"))?
        .get(key)
        .map(ToString::to_string)
}

fn has_finding(imported: &Imported, words: &str) -> bool {
    imported.notes.findings.iter().any(|note| note.text.contains(words))
}

#[test(thorough)]
fn every_form_of_the_primarys_result_gives_the_same_replicas() {
    let files = [
        "sqlcmd.txt",
        "ssms-grid.txt",
        "ssms-saved.csv",
        "ssms-saved-no-headers.csv",
        "Invoke-Sqlcmd.txt",
        "Invoke-Sqlcmd.csv",
    ];
    let (bare, grid) = (result("ssms-saved-no-headers.csv"), result("ssms-grid.txt"));
    let others = [
        bare.replace(',', ";"),
        bare.replace(',', "\t"),
        bare.lines().rev().collect::<Vec<_>>().join("\r\n"),
        format!("Replicas on Friday\n\n{}\n\n(6 rows affected)\n", grid.replace('\t', " ")),
    ];
    for text in files.map(result).iter().chain(&others) {
        let imported = beside_alma(&[text]);
        assert_eq!(replicas(&imported), PRIMARY, "{text}");
        let keys = ["databases", "db-failover", "possible-owners"].map(|key| key_of_group(&imported, key));
        assert_eq!(keys, [Some(r#"["Billing", "Orders"]"#.to_owned()), Some("1".to_owned()), None], "{text}");
        assert_eq!(imported.notes.doubts, []);
    }
}

#[test(thorough)]
fn a_state_that_no_file_tells_is_unknown() {
    for (file, expected) in [
        ("ssms-grid-secondary.txt", ["10 SYNCHRONIZED -", "10 SYNCHRONIZED -", "20 ? -"]),
        ("Get-DbaAgReplica.txt", ["10 SYNCHRONIZED -", "10 SYNCHRONIZED -", "20 SYNCHRONIZING -"]),
        ("Get-DbaAgReplica-secondary.txt", ["10 ? -", "10 SYNCHRONIZED -", "20 ? -"]),
        ("short-query-sqlcmd.txt", ["- ? -"; 3]),
        ("short-query-Invoke-Sqlcmd.txt", ["- ? -"; 3]),
    ] {
        let found = replicas(&beside_alma(&[&result(file)]));
        assert_eq!(
            found.iter().map(|line| line.splitn(4, ' ').last().unwrap()).collect::<Vec<_>>(),
            expected,
            "{file}"
        );
    }
}

#[test(thorough)]
fn the_primary_wins_over_a_secondary_in_any_order() {
    let (primary, secondary) = (result("ssms-grid.txt"), result("ssms-grid-secondary.txt"));
    for imported in
        [beside_alma(&[&secondary, &primary]), beside_alma(&[&format!("{secondary}\n\n{primary}")])]
    {
        assert_eq!(replicas(&imported), PRIMARY);
        assert_eq!(imported.notes.doubts, []);
    }
}

#[test]
fn the_worst_database_decides_and_its_name_may_have_the_separator() {
    let text = result("ssms-saved-no-headers.csv")
        .replace(
            "SECONDARY,Billing,1,SYNCHRONIZED,2026-03-14T09:02:11",
            "SECONDARY,Billing,0,REVERTING,2026-03-14T09:00:11",
        )
        .replace("Billing", "Bills, old");
    let imported = beside_alma(&[&text]);
    assert_eq!(replicas(&imported)[1], r"ALMA2\ORD SYNCHRONOUS_COMMIT AUTOMATIC 10 NOT SYNCHRONIZING 120");
    assert_eq!(key_of_group(&imported, "databases").unwrap(), r#"["Bills, old", "Orders"]"#);
}

#[test]
fn a_replica_is_not_synchronized_on_the_evidence_of_some_databases() {
    let text = result("ssms-saved-no-headers.csv");
    let mut rows: Vec<&str> = text.lines().collect();
    rows[3] = &rows[3][..80];
    let imported = beside_alma(&[&rows.join("\n")]);
    assert_eq!(replicas(&imported)[1], r"ALMA2\ORD SYNCHRONOUS_COMMIT AUTOMATIC 10 ? -");
    assert!(has_finding(&imported, "a row was not read"));
}

#[test(thorough)]
fn rows_that_do_not_describe_a_group_of_this_cluster_are_a_finding() {
    let text = result("ssms-saved-no-headers.csv");
    let alone = text.lines().take(2).collect::<Vec<_>>().join("\n").replace("PRIMARY", "SECONDARY");
    for (text, words) in [
        (alone, "only the rows of one secondary"),
        (text.replace("1,0,0,wsfc", "1,1,0,wsfc"), "distributed"),
        (text.replace("A4,Orders,", "A4,Stock,"), "no availability group of that name"),
        (text.replace("ALMA3", "BIRCH"), "`BIRCH` is no node"),
    ] {
        let imported = beside_alma(&[&text]);
        assert!(
            replicas(&imported).is_empty() && has_finding(&imported, words),
            "{words}: {:?}",
            imported.notes
        );
    }
}

#[test(thorough)]
fn owners_that_lack_a_ready_partner_were_set_by_hand() {
    let text =
        result("ssms-grid.txt").replace("ASYNCHRONOUS_COMMIT\tMANUAL", "SYNCHRONOUS_COMMIT\tAUTOMATIC");
    assert!(!has_finding(&beside_alma(&[&text]), "set by hand"));
    assert!(has_finding(
        &beside_alma(&[&text.replace("0\tSYNCHRONIZING", "1\tSYNCHRONIZED")]),
        "set by hand"
    ));
}

#[test(thorough)]
fn importing_again_replaces_the_replicas_and_keeps_what_people_added() {
    let text = result("ssms-grid.txt");
    let mut folder = import_into(&beside_alma(&[]).files, &[&text]).files;
    let edited = str::from_utf8(&folder.0[ESTATE_FILE_NAME])
        .unwrap()
        .replace("session-timeout = 10", "session-timeout = 15");
    folder.0.insert(ESTATE_FILE_NAME.to_owned(), edited.into_bytes());
    let caught_up = import_into(
        &folder,
        &[&text.replace("ASYNC", "SYNC").replace("0\tSYNCHRONIZING", "1\tSYNCHRONIZED")],
    );
    assert_eq!(
        replicas(&caught_up)[1..],
        [
            r"ALMA2\ORD SYNCHRONOUS_COMMIT AUTOMATIC 15 SYNCHRONIZED -",
            r"ALMA3\ORD SYNCHRONOUS_COMMIT MANUAL 20 SYNCHRONIZED -"
        ]
    );
    let two = text.lines().filter(|line| !line.starts_with("ALMA3")).collect::<Vec<_>>().join("\n");
    assert_eq!(replicas(&import_into(&caught_up.files, &[&two])).len(), 2);
}

#[test]
fn the_query_is_printed_and_only_reads() {
    let said = callboard(&["import", "--query"]);
    assert_eq!((said.code, said.out.as_str()), (0, REPLICA_QUERY));
    let text = REPLICA_QUERY.lines().filter(|line| !line.trim().starts_with("--")).collect::<String>();
    let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
    let writes = ["INTO", "INSERT", "UPDATE", "DELETE", "MERGE", "CREATE", "DROP", "GRANT", "DBCC", "KILL"];
    let secrets =
        ["password", "password_hash", "sql_logins", "command", "dm_exec_sql_text", "provider_string"];
    for word in writes.into_iter().chain(secrets) {
        assert!(!words.iter().any(|own| own.eq_ignore_ascii_case(word)), "{word}");
    }
    assert!(words.windows(2).all(|pair| pair[0] != "EXEC" || ["sp_executesql", "sys"].contains(&pair[1])));
}
