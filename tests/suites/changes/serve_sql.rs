//! The SQL Server side of the simulated cluster.

use std::process::Command;

use callboard_tests::cases::share_of;
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn;
use callboard_tests::served::run_script;
use serde_json::{Value, json};

/// N1 is the primary of `Orders AG`, N2 its synchronous partner, and N3 is asynchronous.
const THREE: &str = "two-data-centers";

/// Short forms in the dialogs.
const WORDS: [(&str, &str); 5] = [
    ("ALTER AG", "ALTER AVAILABILITY GROUP [Orders AG]"),
    ("PRIMARY?", "SELECT primary_replica FROM sys.dm_hadr_availability_group_states"),
    ("DATABASES?", "SELECT name, state_desc FROM sys.databases WHERE database_id > 4"),
    (
        "UNHEALTHY?",
        "SELECT r.replica_server_name, a.database_name, s.connected_state_desc, c.is_database_joined, \
         d.synchronization_state_desc FROM sys.availability_replicas r \
         JOIN sys.availability_databases_cluster a ON a.group_id = r.group_id \
         LEFT JOIN sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id \
         LEFT JOIN sys.dm_hadr_database_replica_cluster_states c \
         ON c.replica_id = r.replica_id AND c.group_database_id = a.group_database_id \
         LEFT JOIN sys.dm_hadr_database_replica_states d \
         ON d.replica_id = r.replica_id AND d.group_database_id = a.group_database_id \
         WHERE ISNULL(d.synchronization_health, 0) < 2",
    ),
    (
        "MODES",
        "ENDPOINT_URL = 'TCP://n:5022', AVAILABILITY_MODE = SYNCHRONOUS_COMMIT, FAILOVER_MODE = MANUAL",
    ),
];

/// Sends requests to the cluster of `current.toml`, whose state is `state`.
fn send(change: &TestFolder, requests: &[Value]) -> Vec<Value> {
    change.write("requests", &requests.iter().map(|request| format!("{request}\n")).collect::<String>());
    let said = Command::new(callboard_tests::program())
        .args(["serve", &change.path("current.toml"), "--state", &change.path("state")])
        .stdin(std::fs::File::open(change.path("requests")).unwrap())
        .output()
        .unwrap();
    assert!(said.status.success(), "{}", String::from_utf8_lossy(&said.stderr));
    serde_json::Deserializer::from_slice(&said.stdout).into_iter().map(Result::unwrap).collect()
}

/// Reads `SERVER> T-SQL`, `sleep SECONDS`, or another request as `VERB NAME [NODE]`.
fn request(line: &str, settings: &Value) -> Value {
    let mut request = match (line.split_once("> "), &line.split(' ').collect::<Vec<_>>()[..]) {
        (Some((server, text)), _) => {
            let text = WORDS.iter().fold(text.to_owned(), |text, (short, long)| text.replace(short, long));
            json!({ "do": "sql", "name": server, "text": text, "on": "N1" })
        }
        (_, ["sleep", seconds]) => {
            json!({ "do": "sleep", "elapsed": seconds.parse::<u64>().unwrap() * 1000 })
        }
        (_, words) => json!({ "do": words[0], "name": words[1], "on": words.get(2), "wait": -1 }),
    };
    request["catch_up"] = json!("");
    request.as_object_mut().unwrap().extend(settings.as_object().cloned().unwrap_or_default());
    request
}

/// Shows the rows of an answer as `a,b|c,d`, or the number of its error.
fn shown(answer: &Value) -> String {
    let items = |list: &Value| list.as_array().cloned().unwrap_or_default().into_iter();
    let cell = |cell: Value| cell.as_str().map_or_else(|| cell.to_string(), str::to_owned);
    let rows = items(&answer["result"]["tables"]).flat_map(|table| items(&table["rows"]));
    let rows = rows.map(|row| items(&row).map(cell).collect::<Vec<_>>().join(","));
    let errors =
        [&answer["result"]["error"]["number"], &answer["error"]].into_iter().filter(|it| !it.is_null());
    rows.chain(errors.map(|error| format!("error {error}"))).collect::<Vec<_>>().join("|")
}

/// Holds a dialog. A line has its answer after `=>`; without one it has neither rows nor an error.
fn talk(change: &TestFolder, settings: &Value, dialog: &str) {
    let lines = dialog.lines().map(str::trim).filter(|line| !line.is_empty());
    let lines: Vec<(&str, &str)> = lines.map(|line| line.split_once(" => ").unwrap_or((line, ""))).collect();
    let answers = send(change, &lines.iter().map(|(line, _)| request(line, settings)).collect::<Vec<_>>());
    assert_eq!(answers.len(), lines.len());
    for (at, ((line, expected), answer)) in lines.iter().zip(answers).enumerate() {
        assert_eq!(shown(&answer), *expected, "line {}: {line}\n{}", at + 1, answer["result"]["error"]);
    }
}

fn dialog(shipped: &str, patch: &str, text: &str) -> TestFolder {
    let change = TestFolder::of(shipped, patch, "");
    talk(&change, &Value::Null, text);
    change
}

fn exported(change: &TestFolder) -> toml::Table {
    assert_eq!(change.run("serve @current.toml --state @state --export @export").code, 0);
    change.read("export/estate.toml").parse().unwrap()
}

#[test]
fn only_the_primary_knows_the_others_and_without_quorum_each_knows_only_itself() {
    dialog(
        THREE,
        "",
        "N1> SELECT role_desc, operational_state_desc FROM sys.dm_hadr_availability_replica_states => PRIMARY,ONLINE|SECONDARY,null|SECONDARY,null
        N2> SELECT role_desc, is_local FROM sys.dm_hadr_availability_replica_states => SECONDARY,true
        N2> SELECT DB_NAME(database_id), synchronization_state_desc FROM sys.dm_hadr_database_replica_states => Billing,SYNCHRONIZED|Orders,SYNCHRONIZED
        N3> SELECT COUNT(*), SUM(CAST(is_failover_ready AS int)) FROM sys.dm_hadr_database_replica_cluster_states; PRIMARY? => 6,4|N1
        N1> SELECT DATEDIFF(second, MIN(last_commit_time), MAX(last_commit_time)) FROM sys.dm_hadr_database_replica_states => 4
        N1> SELECT ip_address, state_desc FROM sys.availability_group_listener_ip_addresses => 192.0.2.50,ONLINE|198.51.100.50,OFFLINE
        N3> SELECT member_name, network_subnet_ip FROM sys.dm_hadr_cluster_networks => N1,192.0.2.0|N2,192.0.2.0|N3,198.51.100.0
        stop-node N3
        N1> SELECT member_name, member_state_desc FROM sys.dm_hadr_cluster_members => N1,UP|N2,UP|N3,DOWN|Witness,UP
        N3> SELECT * FROM sys.dm_hadr_cluster; SELECT * FROM sys.dm_hadr_cluster_members
        N3> SELECT replica_server_name FROM sys.availability_replicas; PRIMARY? => N3|null
        N3> SELECT role_desc, connected_state_desc FROM sys.dm_hadr_availability_replica_states => RESOLVING,DISCONNECTED
        N3> ALTER AG FORCE_FAILOVER_ALLOW_DATA_LOSS => error 41005",
    );
}

#[test]
fn a_statement_in_the_wrong_place_gets_the_number_of_sql_server() {
    dialog(
        THREE,
        "sql-server = '2016'",
        r"N2> ALTER AG SET (DB_FAILOVER = ON) => error 35251
        N1> USE Orders; ALTER AG SET (DB_FAILOVER = ON) => error 35208
        N2> USE Orders => error 976
        N1> ALTER AG FAILOVER => error 41122
        N3> ALTER AG FAILOVER => error 41142
        N1> ALTER DATABASE Orders SET HADR OFF => error 35240
        N2> ALTER DATABASE Orders SET HADR AVAILABILITY GROUP = [Orders AG] => error 41145
        N1> DROP AVAILABILITY GROUP Other => error 15151
        N1> ALTER AG MODIFY REPLICA ON 'N3' WITH (BACKUP_PRIORITY = 1, FAILOVER_MODE = AUTOMATIC) => error 35215
        N1> ALTER AG SET (REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT = 1) => error 102
        N1> SELECT required_synchronized_secondaries_to_commit FROM sys.availability_groups => error 207
        N1> ALTER AG MODIFY LISTENER 'ORDLSN' (REMOVE IP ('198.51.100.50')) => error 102
        N1> ALTER AG MODIFY LISTENER 'ORDLSN' (ADD IP ('203.0.113.5', '255.255.255.0')) => error 19457
        N1> ALTER AG SET (DB_FAILOVER = ON); EXEC sp_who => error 50000
        N1> SELECT db_failover FROM sys.availability_groups; SELECT MIN(backup_priority) FROM sys.availability_replicas => false|50
        N1\OTHER> SELECT 1 => error -1
        N9> SELECT 1 => error 53
        stop-service MSSQLSERVER N2
        N2> SELECT 1 => error 2
        power-off N3
        N3> SELECT 1 => error 53",
    );
}

#[test]
fn options_show_in_the_views_and_choose_the_replica_for_backups() {
    dialog(
        THREE,
        "",
        "N2> SELECT sys.fn_hadr_is_primary_replica('Orders'), sys.fn_hadr_backup_is_preferred_replica('Orders') => false,true
        N1> ALTER AG MODIFY REPLICA ON 'N3' WITH (BACKUP_PRIORITY = 60, SECONDARY_ROLE (ALLOW_CONNECTIONS = ALL))
        N3> USE Orders; SELECT sys.fn_hadr_backup_is_preferred_replica(DB_NAME()) => true
        N1> ALTER AG SET (AUTOMATED_BACKUP_PREFERENCE = PRIMARY); SELECT sys.fn_hadr_backup_is_preferred_replica('Orders') => true
        N1> ALTER AG MODIFY REPLICA ON 'N2' WITH (AVAILABILITY_MODE = ASYNCHRONOUS_COMMIT, FAILOVER_MODE = MANUAL)
        N1> ALTER AG MODIFY REPLICA ON 'N3' WITH (FAILOVER_MODE = AUTOMATIC, AVAILABILITY_MODE = SYNCHRONOUS_COMMIT)
        N2> SELECT failover_mode_desc, backup_priority, create_date FROM sys.availability_replicas => AUTOMATIC,50,null|MANUAL,50,null|AUTOMATIC,60,null",
    );
}

#[test]
fn a_listener_leads_to_the_primary_and_a_clustered_instance_has_only_its_own_name() {
    dialog(
        "clustered-replica",
        "",
        "tcp:sqlv1.example.com,1433> SELECT @@SERVERNAME, SERVERPROPERTY('ComputerNamePhysicalNetBIOS') => SQLV1,N1
        N1> SELECT 1 => error 2
        SQLV1> ALTER AVAILABILITY GROUP [Sales AG] ADD LISTENER 'L' (WITH IP (('192.0.2.70', '255.255.255.0'))) => error 19476
        SQLV1> ALTER AVAILABILITY GROUP [Sales AG] ADD LISTENER 'L' (WITH IP (('192.0.2.71', '255.255.255.0')), PORT = 1444)
        L> SELECT 1 => error 10061
        N3> ALTER AVAILABILITY GROUP [Sales AG] FAILOVER; WAITFOR DELAY '00:02'
        L,1444> SELECT @@SERVERNAME => N3
        N3> ALTER AVAILABILITY GROUP [Sales AG] REMOVE LISTENER 'L'; PRIMARY? => N3
        L,1444> SELECT 1 => error 53",
    );
}

#[test(thorough)]
fn a_replica_is_no_failover_target_until_it_has_caught_up() {
    let restore = "RESTORE DATABASE Orders FROM DISK = 'x' WITH NORECOVERY";
    let causes = [
        ("N2", "restart N2".to_owned()),
        ("N2", "stop-service MSSQLSERVER N2\nstart-service MSSQLSERVER N2".to_owned()),
        (
            "N2",
            "N2> ALTER DATABASE Orders SET HADR SUSPEND; ALTER DATABASE Orders SET HADR RESUME".to_owned(),
        ),
        (
            "N2",
            "N1> ALTER DATABASE Orders SET HADR SUSPEND; ALTER DATABASE Orders SET HADR RESUME".to_owned(),
        ),
        (
            "N2",
            format!(
                "N2> ALTER DATABASE Orders SET HADR OFF; {restore}; \
                 ALTER DATABASE Orders SET HADR AVAILABILITY GROUP = [Orders AG]"
            ),
        ),
        (
            "N3",
            "N1> ALTER AG MODIFY REPLICA ON 'N3' WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT)".to_owned(),
        ),
    ];
    for (target, cause) in causes {
        let text = format!(
            "{cause}\nsleep 500\n{target}> ALTER AG FAILOVER => error 41142
            sleep 101\nN1> UNHEALTHY?\n{target}> ALTER AG FAILOVER\nsleep 60\nORDLSN> SELECT @@SERVERNAME => {target}"
        );
        talk(&TestFolder::of(THREE, "", ""), &json!({ "catch_up": "600" }), &text);
    }
}

#[test]
fn a_database_reaches_a_secondary_by_seeding_or_by_a_restore() {
    let change = dialog(
        THREE,
        "",
        "N1> CREATE DATABASE Stock; ALTER AG ADD DATABASE Stock => error 1475
        N1> BACKUP DATABASE Stock TO DISK = 'x'; ALTER AG ADD DATABASE Stock
        N1> ALTER AG MODIFY REPLICA ON 'N2' WITH (SEEDING_MODE = AUTOMATIC); WAITFOR DELAY '01:00'
        N1> UNHEALTHY? => N2,Stock,CONNECTED,false,null|N3,Stock,CONNECTED,false,null
        N2> ALTER AG FAILOVER => error 41142
        N2> ALTER AG GRANT CREATE ANY DATABASE; SELECT current_state FROM sys.dm_hadr_automatic_seeding => SEEDING
        N3> ALTER DATABASE Stock SET HADR AVAILABILITY GROUP = [Orders AG] => error 911
        N3> RESTORE DATABASE Stock FROM DISK = 'x'; ALTER DATABASE Stock SET HADR AVAILABILITY GROUP = [Orders AG] => error 1416
        N3> RESTORE DATABASE Stock FROM DISK = 'x' WITH NORECOVERY; ALTER DATABASE Stock SET HADR AVAILABILITY GROUP = [Orders AG]
        N2> ALTER AG FAILOVER => error 41142
        sleep 31
        N1> UNHEALTHY?; SELECT current_state FROM sys.dm_hadr_automatic_seeding => COMPLETED
        N1> ALTER AG REMOVE DATABASE Billing; DATABASES? => Orders,ONLINE|Stock,ONLINE|Billing,ONLINE
        N2> DATABASES? => Orders,ONLINE|Stock,ONLINE|Billing,RESTORING",
    );
    let estate = exported(&change);
    let group = estate["resource"].as_array().unwrap().iter().find_map(|resource| resource.get("databases"));
    assert_eq!(group.unwrap().to_string(), r#"["Orders", "Stock"]"#);
}

#[test]
fn a_missing_database_is_read_from_an_estate_and_written_to_an_export() {
    let first = dialog(THREE, "", "N2> ALTER DATABASE Billing SET HADR OFF");
    talk(
        &TestFolder::between(&exported(&first).to_string(), ""),
        &Value::Null,
        "N1> UNHEALTHY? => N2,Billing,CONNECTED,false,null
        N2> ALTER AG FAILOVER => error 41142",
    );
}

#[test]
fn a_group_is_dropped_and_made_anew_and_a_replica_counts_once_it_has_joined() {
    dialog(
        THREE,
        "",
        "N1> DROP AVAILABILITY GROUP [Orders AG]; SELECT * FROM sys.availability_groups_cluster
        ORDLSN> SELECT 1 => error 53
        N2> CREATE AVAILABILITY GROUP [Orders AG] FOR DATABASE Orders REPLICA ON 'N2' WITH (MODES) => error 927
        N1> CREATE AVAILABILITY GROUP [Orders AG] FOR DATABASE Orders REPLICA ON 'N2' WITH (MODES) => error 35237
        N1> CREATE AVAILABILITY GROUP [Orders AG] FOR DATABASE Orders REPLICA ON 'N1' WITH (MODES)
        N1> ALTER AG ADD LISTENER 'L' (WITH IP (('198.51.100.9', '255.255.255.0'))) => error 19456
        N2> SELECT state_desc FROM sys.database_mirroring_endpoints => STARTED
        N2> ALTER AG JOIN => error 41158
        N1> ALTER AG ADD REPLICA ON 'N9' WITH (MODES) => error 35220
        N1> ALTER AG ADD REPLICA ON 'n2' WITH (MODES); WAITFOR DELAY '01:00'; UNHEALTHY? => n2,Orders,DISCONNECTED,false,null
        N2> SELECT name FROM sys.availability_groups
        N2> ALTER AG GRANT CREATE ANY DATABASE => error 15151
        N2> ALTER AG JOIN; ALTER DATABASE Orders SET HADR AVAILABILITY GROUP = [Orders AG]
        N1> UNHEALTHY? => n2,Orders,CONNECTED,true,SYNCHRONIZING
        N2> WAITFOR DELAY '00:00:31'; ALTER AG FAILOVER; WAITFOR DELAY '00:01'; PRIMARY? => n2
        N2> ALTER AG REMOVE REPLICA ON 'N2' => error 41190
        N2> ALTER AG REMOVE REPLICA ON 'N1'
        N1> DATABASES? => Billing,ONLINE|Orders,RESTORING",
    );
}

#[test]
fn after_a_forced_failover_each_database_of_each_secondary_is_resumed() {
    let change = dialog(
        THREE,
        "",
        "N3> ALTER AG FORCE_FAILOVER_ALLOW_DATA_LOSS; PRIMARY? => N3
        N1> ALTER DATABASE Orders SET HADR RESUME; ALTER DATABASE Billing SET HADR RESUME
        N2> ALTER DATABASE Orders SET HADR RESUME
        N3> ALTER DATABASE Billing SET HADR RESUME; WAITFOR DELAY '01:00'
        N3> UNHEALTHY? => N2,Billing,CONNECTED,true,NOT SYNCHRONIZING",
    );
    let estate = exported(&change);
    let states =
        estate["replica"].as_array().unwrap().iter().map(|it| it.get("synchronization-state")?.as_str());
    assert_eq!(states.collect::<Vec<_>>(), [None, Some("NOT SYNCHRONIZING"), None]);
}

#[test]
fn faults_keep_an_instance_stopped_or_a_login_out() {
    talk(
        &TestFolder::of(THREE, "", ""),
        &json!({ "faults": "n2=stays-stopped, N3=no-rights" }),
        "N2> SELECT 1 => 1
        restart N2
        sleep 3600
        N2> SELECT 1 => error 2
        N1> UNHEALTHY? => N2,Billing,DISCONNECTED,true,NOT SYNCHRONIZING|N2,Orders,DISCONNECTED,true,NOT SYNCHRONIZING
        start-service MSSQLSERVER N2
        N2> SELECT 1 => 1
        N3> SELECT name FROM sys.availability_groups; SELECT HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW SERVER STATE') => 0
        N3> PRIMARY? => error 300
        N3> ALTER DATABASE Orders SET HADR SUSPEND => error 15151",
    );
    talk(
        &TestFolder::of(THREE, "", ""),
        &json!({ "faults": "*=no-login" }),
        "ORDLSN> SELECT 1 => error 18456",
    );
    let said =
        send(&TestFolder::of(THREE, "", ""), &[request("sleep 1", &json!({ "faults": "N2=stopped" }))]);
    assert!(said[0]["error"].as_str().unwrap().contains("stays-stopped"));
}

#[test]
fn a_replica_connects_and_a_database_recovers_only_after_a_while() {
    let dialog = "N1> ALTER AG REMOVE REPLICA ON 'N2'
        N1> ALTER AG ADD REPLICA ON 'N2' WITH (MODES)
        N2> ALTER AG JOIN
        N2> ALTER DATABASE Orders SET HADR AVAILABILITY GROUP = [Orders AG] => error 35250
        sleep 10
        N2> ALTER DATABASE Orders SET HADR AVAILABILITY GROUP = [Orders AG]; ALTER DATABASE Billing SET HADR AVAILABILITY GROUP = [Orders AG]
        sleep 60
        N2> ALTER AG FAILOVER
        sleep 15
        N2> PRIMARY?; DATABASES? => N2|Billing,RECOVERING|Orders,RECOVERING
        N2> USE Orders => error 922
        sleep 15
        N2> DATABASES? => Billing,ONLINE|Orders,ONLINE";
    talk(&TestFolder::of(THREE, "", ""), &json!({ "delay": "" }), dialog);
}

#[test(thorough)]
fn each_statement_needs_its_rights() {
    let faults = json!({ "faults": "N1=no-alter-any-database,N2=no-create-any-database,N3=no-db-owner" });
    let dialog = "N1> SELECT HAS_PERMS_BY_NAME(NULL, NULL, 'ALTER ANY DATABASE'), HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW SERVER STATE'), IS_SRVROLEMEMBER('sysadmin') => 0,1,0
        N1> ALTER AG SET (DB_FAILOVER = ON) => error 15151
        N2> ALTER AG GRANT CREATE ANY DATABASE => error 15151
        N3> ALTER AG GRANT CREATE ANY DATABASE
        N3> ALTER DATABASE Orders SET HADR OFF
        N3> ALTER DATABASE Orders SET HADR AVAILABILITY GROUP = [Orders AG] => error 15151";
    talk(&TestFolder::of(THREE, "", ""), &faults, dialog);
    let dialog = "N2> ALTER DATABASE Orders SET HADR SUSPEND => error 15151
        N2> ALTER DATABASE Orders SET HADR RESUME => error 15151
        N2> ALTER DATABASE Orders SET HADR OFF";
    talk(&TestFolder::of(THREE, "", ""), &json!({ "faults": "N2=no-alter-any-availability-group" }), dialog);
}

#[test]
fn nobody_has_a_right_in_a_database_that_is_missing_or_restoring() {
    let dialog = "N1> SELECT HAS_PERMS_BY_NAME('[Orders]', 'DATABASE', 'CONTROL'), HAS_PERMS_BY_NAME('Stock', 'DATABASE', 'CONTROL') => 1,0
        N3> ALTER DATABASE Orders SET HADR OFF
        N3> SELECT HAS_PERMS_BY_NAME('[Orders]', 'DATABASE', 'CONTROL'), HAS_DBACCESS('Orders') => 0,0";
    talk(&TestFolder::of(THREE, "", ""), &json!({ "faults": "*=no-sysadmin" }), dialog);
}

#[test]
fn standard_edition_has_its_limits_and_a_german_server_its_own_login() {
    let german = callboard_tests::groups::BASIC.replace(
        "'Cluster Group' }, { name = 'App'",
        "'Cluster Group', real-name = 'Clustergruppe' }, { name = 'App'",
    );
    let dialog = r"S1> SELECT SERVERPROPERTY('EngineEdition') => 2
        S1> ALTER AVAILABILITY GROUP App ADD REPLICA ON 'S3' WITH (MODES) => error 35215
        S1> CREATE AVAILABILITY GROUP HR FOR DATABASE HR REPLICA ON 'S1' WITH (MODES) => error 41199
        S1> SELECT name FROM sys.server_principals WHERE sid = 0x010100000000000512000000 => NT-AUTORITÄT\SYSTEM
        S2> REVOKE CONNECT SQL FROM [NT AUTHORITY\SYSTEM] => error 15401
        S2> REVOKE CONNECT SQL FROM [NT-AUTORITÄT\SYSTEM]";
    talk(&TestFolder::between(&german, ""), &Value::Null, dialog);
}

#[test(thorough)]
fn a_state_from_before_sql_server_was_simulated_replays_without_catching_up() {
    let change = TestFolder::of(THREE, "", "");
    let power_off = json!({ "do": "power-off", "name": "N1", "wait": -1 });
    send(&change, &[json!({ "do": "restart", "name": "N2", "wait": -1 }), power_off]);
    talk(&change, &Value::Null, "N2> PRIMARY? => N2");
}

#[test]
fn each_instance_has_its_own_release() {
    dialog(
        THREE,
        "node = [{ name = 'N2', sql-server = '2022' }]",
        "N1> SELECT SERVERPROPERTY('ProductMajorVersion'); SELECT is_contained FROM sys.availability_groups => 15|error 207
        N2> SELECT SERVERPROPERTY('ProductMajorVersion'), is_contained FROM sys.availability_groups => 16,false
        N2> ALTER AG FAILOVER; WAITFOR DELAY '00:05'
        N1> SELECT connected_state_desc FROM sys.dm_hadr_availability_replica_states => DISCONNECTED
        N1> ALTER AG FAILOVER => error 41142",
    );
}

/// Whatever was done before: a failover is refused unless the views show the replica ready, and a process that
/// opens the state sees what the first one saw.
#[test(thorough)]
fn views_failovers_and_the_state_file_agree_after_any_statements() {
    let steps = [
        "#> ALTER DATABASE Orders SET HADR SUSPEND",
        "#> ALTER DATABASE Orders SET HADR RESUME",
        "#> ALTER DATABASE Billing SET HADR OFF",
        "#> ALTER DATABASE Billing SET HADR AVAILABILITY GROUP = [Orders AG]",
        "#> ALTER AG FORCE_FAILOVER_ALLOW_DATA_LOSS",
        "#> ALTER AG JOIN; ALTER AG GRANT CREATE ANY DATABASE",
        "ORDLSN> ALTER AG REMOVE REPLICA ON '#'",
        "ORDLSN> ALTER AG ADD REPLICA ON '#' WITH (MODES, SEEDING_MODE = AUTOMATIC)",
        "ORDLSN> ALTER AG MODIFY REPLICA ON '#' WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT)",
        "ORDLSN> ALTER AG REMOVE DATABASE Billing",
        "ORDLSN> ALTER AG ADD DATABASE Billing",
        "restart #",
        "stop-service MSSQLSERVER #",
        "start-service MSSQLSERVER #",
        "sleep 40",
    ];
    let attempt = "#> SELECT MIN(CAST(is_failover_ready AS int)) FROM sys.dm_hadr_database_replica_cluster_states c \
        JOIN sys.availability_replicas r ON r.replica_id = c.replica_id WHERE replica_server_name = @@SERVERNAME; \
        ALTER AG FAILOVER";
    let mut outcomes = std::collections::BTreeSet::new();
    for seed in 0..share_of(12) {
        let on =
            |step: &str, byte: u8| request(&step.replace('#', &format!("N{}", byte % 3 + 1)), &Value::Null);
        let mut requests = Vec::new();
        for bytes in drawn::bytes(seed.into(), 30).chunks(3) {
            let step = on(steps[usize::from(bytes[0]) % steps.len()], bytes[1]);
            requests.extend([step, on(attempt, bytes[2]), on("sleep 25", 0)]);
        }
        let last = [0, 1, 2].map(|node| on("#> UNHEALTHY?; PRIMARY?; DATABASES?", node));
        let change = TestFolder::of(THREE, "", "");
        let said: Vec<String> = send(&change, &[&requests[..], &last].concat()).iter().map(shown).collect();
        outcomes.extend(said[..requests.len()].iter().skip(1).step_by(3).cloned());
        assert!(!outcomes.contains("0") && !outcomes.contains("1|error 41142"), "seed {seed}: {said:#?}");
        assert_eq!(send(&change, &last).iter().map(shown).collect::<Vec<_>>(), said[requests.len()..]);
    }
    assert!(outcomes.contains("1") && outcomes.contains("0|error 41142"), "{outcomes:?}");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_scripts_reach_sql_server_through_sql_client_and_invoke_sqlcmd() {
    run_script(&TestFolder::of(THREE, "", ""), include_str!("../../powershell/sql.ps1"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_check_for_a_real_sql_server_runs_every_query_and_fails_where_one_does() {
    run_script(&TestFolder::of(THREE, "", ""), include_str!("../../powershell/sql-server-check.ps1"));
}

#[test]
fn a_contained_group_is_created_again_only_from_its_old_system_databases() {
    let create = |options: &str, database: &str, seeding: &str| {
        format!(
            "N1> CREATE AVAILABILITY GROUP [Orders AG] WITH ({options}) FOR DATABASE [{database}] \
             REPLICA ON 'N1' WITH (MODES, SEEDING_MODE = {seeding})"
        )
    };
    let reuse = "CONTAINED, REUSE_SYSTEM_DATABASES";
    let lines = [
        "N1> ALTER AG REMOVE DATABASE [Orders AG_msdb] => error 35281".to_owned(),
        "N1> DROP AVAILABILITY GROUP [Orders AG]".to_owned(),
        format!("{} => error 41152", create("CONTAINED", "Orders", "AUTOMATIC")),
        format!("{} => error 35234", create(reuse, "Orders AG_master", "AUTOMATIC")),
        format!("{} => error 41152", create(reuse, "Orders", "MANUAL")),
        create(reuse, "Orders", "AUTOMATIC"),
        "N1> SELECT COUNT(*) FROM sys.availability_databases_cluster => 3".to_owned(),
    ];
    let patch = "sql-server = '2022'
        resource = [{ name = 'Orders AG', contained = true, databases = ['Orders', 'Orders AG_master', 'Orders AG_msdb'] }]";
    dialog(THREE, patch, &lines.join("\n"));
}

#[test(thorough)]
fn a_routing_list_shares_the_load_only_since_2016() {
    let statements =
        "N1> ALTER AG MODIFY REPLICA ON 'N2' WITH (SECONDARY_ROLE (READ_ONLY_ROUTING_URL = 'TCP://n2:1433'))
        N1> ALTER AG MODIFY REPLICA ON 'N3' WITH (SECONDARY_ROLE (READ_ONLY_ROUTING_URL = 'TCP://n3:1433'))
        N1> ALTER AG MODIFY REPLICA ON 'N1' WITH (PRIMARY_ROLE (READ_ONLY_ROUTING_LIST = ('N2', 'N3')))
        N1> ALTER AG MODIFY REPLICA ON 'N1' WITH (PRIMARY_ROLE (READ_ONLY_ROUTING_LIST = (('N2', 'N3'))))";
    dialog(THREE, "sql-server = '2016'", statements);
    dialog(THREE, "sql-server = '2014'", &format!("{statements} => error 102"));
}
