//! What differs between the instances of a simulated group comes back through the query and `import`.

use std::collections::BTreeSet;

use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::query_output;
use callboard_tests::drawn;
use callboard_tests::groups::{between, with_keys};
use callboard_tests::saved_results::{Grid, run_query, with_heading};
use serde_json::Value;

const SERVERS: [&str; 3] = ["N1", "N2", "N3"];
const FILES: &str = "@N1.txt @N2.txt @N3.txt";
/// Each kind, with the differences that it can have.
const KINDS: [(&str, &[&str]); 5] = [
    ("login", &["missing-on", "differs-on", "disabled-on"]),
    ("job", &["missing-on", "disabled-on"]),
    ("linked-server", &["missing-on", "differs-on"]),
    ("credential", &["missing-on"]),
    ("database", &["missing-on"]),
];

/// A group whose secondaries differ from its primary in objects that a seed draws.
fn draw(seed: u64) -> TestFolder {
    let mut genes = drawn::bytes(seed, 100).into_iter();
    let mut below = |limit: usize| usize::from(genes.next().unwrap()) % limit;
    let objects: Vec<String> = (0..=below(5))
        .map(|number| {
            let (kind, differences) = KINDS[below(KINDS.len())];
            // No view shows who uses the other kinds.
            let is_needed = below(3) > 0 && ["login", "job"].contains(&kind);
            let difference = differences[below(differences.len())];
            format!(
                "{{ kind = '{kind}', name = 'thing{number}', availability-group = 'Orders', needed = {}, {difference} = {} }}",
                // A SID that no user has is not imported as a difference.
                u8::from(is_needed || (kind, difference) == ("login", "differs-on")),
                ["['N2']", "['N3']", "['N2', 'N3']"][below(3)]
            )
        })
        .collect();
    let compared = "compared = ['login', 'job', 'linked-server', 'credential', 'database']";
    between(&[&with_keys([compared; 3]), &format!("server-object = [{}]", objects.join(", "))], &[])
}

/// Runs the query on each instance, and returns the estate that `import` makes of the results.
fn read_back(change: &TestFolder, faults: &str) -> String {
    for server in SERVERS {
        change.write(&format!("{server}.txt"), &query_output(change, server, faults));
    }
    let _ = std::fs::remove_dir_all(change.path("read"));
    let said = change.run(&format!("import {FILES} -o @read"));
    assert_eq!(said.code, 0, "{said:?}");
    change.read("read/estate.toml")
}

/// The kind, name, difference and replica of each difference in an estate.
fn differences(estate: &str) -> BTreeSet<[String; 4]> {
    let estate: Value = toml::from_str(estate).unwrap();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let mut all = BTreeSet::new();
    for object in estate["server-object"].as_array().into_iter().flatten() {
        for key in ["missing-on", "differs-on", "disabled-on"] {
            let replicas = object[key].as_array().into_iter().flatten();
            all.extend(
                replicas.map(|on| [text(&object["kind"]), text(&object["name"]), key.to_owned(), text(on)]),
            );
        }
    }
    all
}

fn answer(change: &TestFolder, file: &str, question: &str) -> Value {
    let said = change.run(&format!("what-if @{file} {question} --format json"));
    serde_json::from_str::<Value>(&said.out).unwrap_or_else(|_| panic!("{said:?}"))["answer"].take()
}

fn assert_differences_come_back(seeds: std::ops::Range<u64>) {
    for seed in seeds {
        let change = draw(seed);
        let (stated, read) = (change.read("current.toml"), read_back(&change, ""));
        assert_eq!(differences(&read), differences(&stated), "seed {seed}:\n{read}");
        for question in ["lose N1", "failover N1"] {
            let [whole, imported] = ["current.toml", "read/estate.toml"].map(|file| {
                let answer = answer(&change, file, question);
                (answer["verdict"] == "no", answer["reasons"].to_string().contains("not-working"))
            });
            assert_eq!(imported, whole, "seed {seed}, {question}:\n{stated}\n{read}");
        }
    }
}

fn assert_missing_rights_invent_nothing(seeds: std::ops::Range<u64>) {
    let rights = [
        "view-any-definition",
        "view-server-state",
        "view-any-database",
        "alter-any-linked-server",
        "msdb",
        "database-access",
    ];
    for (seed, right) in seeds.flat_map(|seed| rights.map(|right| (seed, right))) {
        let change = draw(seed);
        let stated = differences(&change.read("current.toml"));
        let read = read_back(&change, &format!("N2=no-{right}"));
        let found = differences(&read);
        assert!(found.is_subset(&stated), "seed {seed}, {right}:\n{read}");
        let is_lost = stated.difference(&found).any(|[.., replica]| replica == "N2");
        let answer = answer(&change, "read/estate.toml", "lose N1").to_string();
        assert!(!is_lost || answer.contains("not-checked"), "seed {seed}, {right}:\n{read}\n{answer}");
    }
}

#[test(thorough)]
fn differences_come_back_with_the_same_verdicts() {
    assert_differences_come_back(0..6);
}

#[test(thorough)]
fn a_missing_right_invents_no_difference() {
    assert_missing_rights_invent_nothing(0..1);
}

#[test]
#[ignore = "long: in .ci/full"]
fn both_laws_hold_for_many_groups() {
    assert_differences_come_back(6..100);
    assert_missing_rights_invent_nothing(1..15);
}

#[test(thorough)]
fn a_login_counts_by_the_way_in_that_it_gives() {
    const SYSTEM: &str = "HAS_LOGIN|enabled|0x010100000000000512000000|NT AUTHORITY\\SYSTEM";
    const ADMINISTRATORS: &str =
        "HAS_LOGIN|enabled|0x01020000000000052000000020020000|BUILTIN\\Administrators";
    let in_sysadmin =
        format!("{ADMINISTRATORS}\nHAS_ROLE_MEMBER|0x03|0x01020000000000052000000020020000|sysadmin");
    let sid = |number: u8| format!("0x010500000000000515000000{number:032}");
    let member = format!("HAS_LOGIN|enabled|{}|CORP\\Staff\nHAS_USER|@|{}|CORP\\app", sid(1), sid(2));
    let connected = format!("{member}\nHAS_SESSION|@|{}|CORP\\app", sid(2));
    let app = format!("HAS_LOGIN|enabled|0x{0:032}|app\nHAS_USER|@|0x{0:032}|app", 7);
    let renamed = format!("HAS_LOGIN|enabled|0x{:032}|app_old", 7);
    for (on_primary, on_partner, verdict) in [
        (SYSTEM, "", "no"),
        (SYSTEM, &SYSTEM.replace("enabled", "disabled"), "no"),
        (SYSTEM, ADMINISTRATORS, "no"),
        (SYSTEM, &in_sysadmin, "yes"),
        ("", SYSTEM, "yes"),
        (&member, "", "yes"),
        (&connected, "", "unknown"),
        (&app, &renamed, "no"),
    ] {
        let compared = "compared = ['login', 'job', 'linked-server', 'credential', 'database']";
        let change = between(&[&with_keys([compared; 3])], &[]);
        for (server, rows) in SERVERS.into_iter().zip([on_primary, on_partner, on_primary]) {
            change.write(
                &format!("{server}.txt"),
                &with_facts(run_query(&change, server, "", 0), server, rows),
            );
        }
        assert_eq!(change.run(&format!("import {FILES} -o @read")).code, 0);
        let said = answer(&change, "read", "failover N1");
        assert!(said["verdict"].as_str().unwrap().starts_with(verdict), "{on_primary}, {on_partner}: {said}");
        assert!(differences(&change.read("read/estate.toml")).iter().all(|[.., on]| on == "N2"));
    }
}

const READABLE: &str = "allow-connections = 'ALL'";

/// Imports a group whose instances have further rows, and says how its estate lists the object `app`. N1 is the
/// primary, N2 its synchronous partner, and N3 is asynchronous. `None` leaves the result of an instance out.
fn import_app(keys_of_secondaries: &str, rows: [Option<&str>; 3]) -> String {
    let compared = "compared = ['login', 'job', 'linked-server', 'credential', 'database']";
    let keys = format!("{compared}, {keys_of_secondaries}");
    let change = between(&[&with_keys([compared, &keys, &keys])], &[]);
    let mut files = String::new();
    for (server, rows) in SERVERS.into_iter().zip(rows) {
        let Some(rows) = rows else { continue };
        change.write(&format!("{server}.txt"), &with_facts(run_query(&change, server, "", 0), server, rows));
        files += &format!("@{server}.txt ");
    }
    assert_eq!(change.run(&format!("import {files}-o @read")).code, 0);

    let text = change.read("read/estate.toml");
    let estate: Value = toml::from_str(&text).unwrap();
    let need = match &estate["server-object"][0] {
        Value::Null => return "not listed".to_owned(),
        object if object["needed"] == false => "not needed",
        object if object["unknown"].is_array() => "unknown",
        _ => "needed",
    };
    let places = differences(&text).into_iter().map(|[_, _, difference, on]| format!("{difference} {on}"));
    format!("{need}: {}", Vec::from_iter(places).join(", "))
}

/// Returns a row about the login `app`, whose SID ends in a number.
fn row_of_app(fact_and_state: &str, sid: u8) -> String {
    format!("{fact_and_state}|0x{sid:032}|app\n")
}

#[test(thorough)]
fn a_login_that_only_reporting_replicas_have_is_not_needed() {
    let user = row_of_app("HAS_USER|@", 7);
    let [enabled, disabled, connected] =
        ["HAS_LOGIN|enabled", "HAS_LOGIN|disabled", "HAS_SESSION|@"].map(|fact| row_of_app(fact, 7) + &user);
    let [missing, enabled, disabled, connected] =
        [&user, &enabled, &disabled, &connected].map(|rows| Some(&rows[..]));

    for (keys, rows, expected) in [
        (READABLE, [missing, missing, enabled], "not needed: missing-on N1, missing-on N2"),
        (READABLE, [disabled, disabled, enabled], "not needed: disabled-on N1, disabled-on N2"),
        // The lockout after a failover from N2.
        (READABLE, [missing, enabled, enabled], "needed: missing-on N1"),
        (READABLE, [missing, enabled, missing], "needed: missing-on N1, missing-on N3"),
        (READABLE, [missing, None, enabled], "unknown: missing-on N1"),
        (READABLE, [connected, missing, enabled], "needed: missing-on N1, missing-on N2"),
        ("allow-connections = 'NO'", [missing, missing, enabled], "needed: missing-on N1, missing-on N2"),
    ] {
        assert_eq!(import_app(keys, rows), expected, "{keys}: {rows:?}");
    }
}

#[test(thorough)]
fn a_different_sid_counts_only_if_a_user_or_an_owner_may_have_it() {
    let [login, other] = [7, 8].map(|sid| row_of_app("HAS_LOGIN|enabled", sid));
    let admin = row_of_app("HAS_ADMIN_SESSION|@", 7);
    let closed = "HAS_CLOSED_DATABASE|@|-|Sales\n";

    for (everywhere, on_partner, expected) in [
        (String::new(), &other[..], "not listed"),
        (admin.clone(), &other, "not listed"),
        (admin.clone(), "", "needed: missing-on N2"),
        (admin.clone(), &other.replace("enabled", "disabled"), "needed: disabled-on N2"),
        (admin.clone() + closed, &other, "not needed: differs-on N2"),
        (closed.to_owned(), &other, "unknown: differs-on N2"),
        (row_of_app("HAS_USER|@", 7), &other, "needed: differs-on N2"),
        (row_of_app("HAS_USER|@", 8) + &admin, &other, "needed: differs-on N1, differs-on N3"),
        (row_of_app("HAS_USER|@", 7).replace("app", "dbo"), &other, "not needed: differs-on N2"),
    ] {
        let rows = [&login, on_partner, &login].map(|own| format!("{own}{everywhere}"));
        assert_eq!(import_app(READABLE, rows.each_ref().map(|own| Some(&own[..]))), expected, "{rows:?}");
    }
}

/// Replaces the login of SYSTEM in a result by these rows, in which `@` is the id of the group.
fn with_facts(mut grids: Vec<Grid>, server: &str, rows: &str) -> String {
    for grid in &mut grids {
        grid.rows.retain(|row| !row.iter().any(|cell| cell.ends_with("\\SYSTEM")));
        for row in rows.lines() {
            let next_to = match row.split('|').next() {
                Some("HAS_LOGIN") => "HAS_COLLATION",
                Some("HAS_ROLE_MEMBER") => "HAS_PERMISSION",
                _ => "HAS_USER",
            };
            if let Some(at) = grid.rows.iter().position(|known| known[1] == next_to) {
                let line = format!("{server}|{}", row.replace('@', &grid.rows[at][2]));
                grid.rows.insert(at, line.split('|').map(str::to_owned).collect());
            }
        }
    }
    grids.iter().map(|grid| with_heading(grid, "\t") + "\n").collect()
}
