//! How long a replica may stay down, from the rows of the query to the answers. Sizes are in GB.

use std::sync::LazyLock;

use callboard_sim::impact::headroom::{GrowingLogs, Headroom};
use callboard_sim::model::space::{DatabaseLog, DiskSpace, GroupLogs, LogFile, LogRate};
use callboard_tests::answers::labelled;
use callboard_tests::changes::TestFolder;
use callboard_tests::saved_results::{FORMATS, Grid, json_rows, run_query};
use callboard_tests::{drawn, fresh};
use serde_json::{Value, json};

const PAGES: u64 = 1 << 17;
const BYTES: u64 = 1 << 30;
const SERVERS: [&str; 2] = ["N1", "N2"];

/// Two sound replicas. With `has_figures`, they state those of [`usual`].
fn pair(has_figures: bool) -> String {
    let mut estate: toml::Table = fresh::read("tests/sql-server/pair.toml").parse().unwrap();
    estate.remove("server-object");
    if !has_figures {
        estate["resource"][3].as_table_mut().unwrap().remove("log-file");
    }
    estate.to_string()
}

fn query(estate: &str, faults: &str) -> [Vec<Grid>; 2] {
    let change = TestFolder::between(estate, "");
    SERVERS.map(|server| run_query(&change, server, faults, 20_000))
}

/// The results of both replicas.
#[derive(Clone)]
struct Export(Vec<Value>);

impl Export {
    fn of(estate: &str) -> Export {
        Export(json_rows(&query(estate, "").concat()).as_array().unwrap().clone())
    }

    fn one_database() -> Export {
        static EXPORT: LazyLock<Export> = LazyLock::new(|| Export::of(&pair(false)));
        EXPORT.clone()
    }

    fn add(mut self, servers: &[&str], [fact, state, detail, name]: [&str; 4]) -> Export {
        for server in servers {
            let at = self
                .0
                .iter()
                .position(|row| row["read_on"] == *server && row["fact_name"] == "space")
                .unwrap();
            let row = json!({ "read_on": server, "fact": fact, "fact_state": state, "fact_detail": detail, "fact_name": name });
            self.0.insert(at, row);
        }
        self
    }

    /// Adds a log that grows in steps of 1, on instances that started three hours ago.
    fn log(self, database: &str, size: u64, used: u64) -> Export {
        self.add(
            &SERVERS,
            ["HAS_FILE", &format!("2:1:{}:268435456:{PAGES}:0:", size * PAGES), "7:", database],
        )
        .add(&SERVERS, ["HAS_LOG_USE", &format!("{}:", used << 20), &format!("{BYTES}:180:"), database])
    }

    fn hourly(self, database: &str, average: u64, peak: u64) -> Export {
        self.add(
            &["N2"],
            ["HAS_LOG_RATE", "168:168:", &format!("{}:{}:", 168 * average * BYTES, peak * BYTES), database],
        )
    }

    fn volume(self, servers: &[&str], total: u64, free: u64) -> Export {
        self.add(servers, ["HAS_VOLUME", "7:", &format!("{}:{}:", total << 10, free << 10), r"L:\"])
    }

    fn set(mut self, fact: &str, column: &str, cell: &str) -> Export {
        self.0.iter_mut().filter(|row| row["fact"] == fact).for_each(|row| row[column] = json!(cell));
        self
    }

    fn failing(mut self, part: &str, error: u32) -> Export {
        for row in self.0.iter_mut().filter(|row| row["fact_name"] == part) {
            row["fact"] = json!("NOT_READ");
            row["fact_state"] = json!(format!("{error}:2"));
            row["fact_name"] = json!(format!("{part}: It failed."));
        }
        self
    }

    fn to_json(&self) -> String {
        format!("{:#}", json!(self.0))
    }

    fn save(&self) -> TestFolder {
        let change = TestFolder::between("", "");
        change.write("all.json", &self.to_json());
        change
    }

    #[track_caller]
    fn says(&self, line: &str, texts: &[&str]) -> String {
        says(&self.save(), line, texts)
    }

    #[track_caller]
    fn reports(&self, warnings: &[&str], texts: &[&str]) -> String {
        let out = self.says("report @all.json -o @page.html", texts);
        let shown = labelled(&out, &["Warning"]);
        assert!(out.starts_with("NOTHING TO FIX") && shown.lines().count() == warnings.len(), "{out}");
        assert!(warnings.iter().all(|text| shown.contains(text)), "{out}");
        out
    }
}

#[track_caller]
fn says(change: &TestFolder, line: &str, texts: &[&str]) -> String {
    let said = change.run(line);
    let out = said.out.replace('"', "");
    assert!(
        said.code == 0 && texts.iter().all(|text| out.contains(text)),
        "{line}: {texts:?}\n{out}{}",
        said.err
    );
    out
}

fn orders(rate: u64) -> Export {
    Export::one_database().log("Orders", 50, 10).hourly("Orders", rate, 40)
}

fn usual() -> Export {
    orders(10).volume(&SERVERS, 250, 165)
}

fn capped(rate: u64) -> Export {
    orders(rate).volume(&SERVERS, 250, 165).set(
        "HAS_FILE",
        "fact_state",
        &format!("2:1:{}:{}:{PAGES}:0:", 50 * PAGES, 60 * PAGES),
    )
}

fn uneven(free: u64) -> Export {
    orders(10).volume(&["N1"], 250, 165).volume(&["N2"], 100, free)
}

/// (40 + 165) / 10, and the same / 40.
const TWENTY_HOURS: &str = "about 20 h (5 h at peak load)";

#[test(thorough)]
fn every_answer_gives_the_time_the_limit_and_the_basis() {
    let texts = [TWENTY_HOURS, r"the logs fill L:\", "(estimate)"];
    usual().reports(&[], &texts);
    for line in [
        "what-if @all.json lose N2",
        "what-if @all.json patch",
        "plan @all.json --change patch",
        "explain log-grows @all.json",
        "explain 9002 @all.json",
    ] {
        usual().says(line, &texts);
        usual().says(&format!("{line} -v"), &["based on last week's log backups"]);
    }
}

#[test(thorough)]
fn the_page_of_a_plan_has_the_time_among_its_risks() {
    let change = usual().save();
    says(&change, "plan @all.json --change patch -o @plan.html", &[]);
    assert!(change.read("plan.html").contains("In step 4, with N2 down, writes on N1 stop after about 20 h"));
}

#[test(thorough)]
fn maxsize_comes_before_the_disk() {
    let limit = "the log of Orders reaches its MAXSIZE of 60 GB";
    let time = "about 2 h (75 min at peak load)";
    let cells = ["s; log full in about 2 h", "none; log full in about 2 h without N2"];
    assert!(!capped(20).reports(&[limit], &[time, cells[0], cells[1]]).contains("L:"));
    let plan = capped(20).says("plan @all.json --change patch", &["READY", time, "First raise the MAXSIZE"]);
    assert_eq!(labelled(&plan, &["Warning"]).matches(limit).count(), 1, "{plan}");
}

#[test(thorough)]
fn the_spare_room_in_one_log_does_not_help_another() {
    let both = Export::of(&pair(false).replace(r#"["Orders"]"#, r#"["A", "B"]"#));
    let both = both.log("A", 110, 10).log("B", 12, 10).hourly("B", 10, 10).volume(&SERVERS, 200, 33);
    both.says("what-if @all.json lose N2", &["after at most about 3 h", "A was not checked"]);
    both.hourly("A", 1, 1).reports(&[r"the logs fill L:\"], &["after about 3 h"]);
}

#[test(thorough)]
fn a_large_fixed_log_on_a_full_disk_is_sound() {
    let fixed = orders(10).volume(&SERVERS, 500, 5).set(
        "HAS_FILE",
        "fact_state",
        &format!("2:1:{}:-1:0:0:", 495 * PAGES),
    );
    fixed.reports(&[], &["after about 2 days (", "its fixed size of 495 GB"]);
}

#[test(thorough)]
fn after_a_failover_the_disk_of_the_new_primary_counts() {
    let times = [
        "with N1 down, writes on N2 stop after about 4 h",
        "with N2 down, writes on N1 stop after about 20 h",
    ];
    uneven(8).reports(&[r"L:\ has much less free space on N2"], &times);
    uneven(8).says("what-if @all.json lose N1", &["with N1 down, writes on N2 stop after about 4 h"]);
    uneven(8).says("what-if @all.json lose N2", &["with N2 down, writes on N1 stop after about 20 h"]);
}

#[test(thorough)]
fn without_backups_a_day_of_uptime_gives_an_upper_bound() {
    let refused = usual().failing("log-rate", 229);
    assert!(!refused.reports(&[], &["room for 205 GB", "the time was not checked"]).contains("stop after"));
    let counted = refused.set("HAS_LOG_USE", "fact_detail", &format!("{}:2880:", 480 * BYTES));
    counted.reports(&[], &["after at most about 20 h, when"]);
    counted.says("what-if @all.json lose N2 -v", &["since SQL Server started"]);
}

#[test(thorough)]
fn steps_second_files_and_shared_backups_count() {
    let file = |export: Export, cell: String| export.set("HAS_FILE", "fact_state", &cell);
    let second =
        usual().add(&SERVERS, ["HAS_FILE", &format!("3:1:{}:-1:{PAGES}:0:", 5 * PAGES), "8:", "Orders"]);
    for (export, text) in [
        (file(orders(8).volume(&SERVERS, 60, 9), format!("2:1:{}:-1:20:1:", 50 * PAGES)), "after about 5 h"),
        (
            file(orders(20).volume(&SERVERS, 9000, 5000), format!("2:1:{}:-1:{PAGES}:0:", 50 * PAGES)),
            "the 2 TB limit",
        ),
        (
            second.add(&SERVERS, ["HAS_VOLUME", "8:", "102400:92160:", r"L:\More\"]),
            "after at most about 30 h",
        ),
        (
            usual().add(
                &["N1"],
                ["HAS_LOG_RATE", "100:50:", &format!("{}:{}:", 1680 * BYTES, 40 * BYTES), "Orders"],
            ),
            "after about 10 h",
        ),
        (usual().set("HAS_LOG_RATE", "fact_state", "168:100:"), "after about 20 h, when"),
    ] {
        export.says("what-if @all.json lose N2", &[text]);
    }
    orders(1).volume(&SERVERS, 250, 165).says("what-if @all.json lose N2 -v", &["more than a week"]);
}

#[test]
fn only_the_log_of_a_suspended_database_is_growing_already() {
    let suspended = "replica-server-name = 'N2'\nsynchronization-state = 'NOT SYNCHRONIZING'\nsuspended-databases = ['A']";
    let estate = pair(false)
        .replace(r#"["Orders"]"#, r#"["A", "B"]"#)
        .replace(r#"replica-server-name = "N2""#, suspended);
    let export =
        Export::of(&estate).log("A", 50, 10).hourly("A", 10, 10).log("B", 10, 10).hourly("B", 10, 10);
    let texts = [
        "while N2 gets no data, writes on N1 stop after about 20 h",
        "counted from 2024-10-04",
        "with N2 down, writes on N1 stop after about 10 h",
    ];
    export.volume(&SERVERS, 250, 165).says("report @all.json -o @page.html -v", &texts);
}

/// Tries one in `stride` of the ways to damage a number of an export that has a warning.
fn assert_damage_is_not_checked(stride: usize) {
    let sound = capped(20);
    let mut cases = Vec::new();
    for fact in ["HAS_FILE", "HAS_VOLUME", "HAS_LOG_USE", "HAS_LOG_RATE"] {
        for column in ["fact_state", "fact_detail"] {
            let cell = sound.0.iter().find(|row| row["fact"] == fact).unwrap()[column].as_str().unwrap();
            cases.extend((0..cell.len()).map(|end| (fact, column, cell[..end].to_owned())));
            // The id of a file can be any number.
            for at in usize::from(cell.starts_with("2:1:"))..cell.matches(':').count() {
                for wrong in ["", "NULL", "-5", "999999999999999999", "99999999999999999999999"] {
                    let mut numbers = Vec::from_iter(cell.split(':'));
                    numbers[at] = wrong;
                    cases.push((fact, column, numbers.join(":")));
                }
            }
        }
    }
    for (fact, column, cell) in cases.into_iter().step_by(stride) {
        // The warning rests on the backups, and so outlasts damage to the counter.
        let export = if (fact, column) == ("HAS_LOG_USE", "fact_detail") { usual() } else { sound.clone() };
        let out = export.set(fact, column, &cell).says("report @all.json -o @page.html", &[]);
        let is_named = out.contains(&format!("`{column}` of {fact} was not read"));
        assert!(is_named || cell.is_empty() || cell.ends_with(':'), "{fact} {cell}\n{out}");
        assert!(out.starts_with(if is_named { "UNKNOWN" } else { "NOTHING TO FIX" }), "{out}");
        assert_eq!(labelled(&out, &["Warning"]), "");
        assert!(
            ["free space was not checked", "the time was not checked", "some log sizes"]
                .iter()
                .any(|text| out.contains(text)),
            "{fact} {cell}\n{out}"
        );
    }
}

#[test(thorough)]
fn some_damaged_values_are_not_checked_and_give_no_warning() {
    assert_damage_is_not_checked(23);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_damaged_value_is_not_checked_and_gives_no_warning() {
    assert_damage_is_not_checked(1);
}

#[test(thorough)]
fn more_free_space_or_a_lower_rate_never_gives_a_shorter_time() {
    let time = |logs: &GroupLogs, disks: &[DiskSpace]| {
        Headroom::estimate(&[GrowingLogs { logs, disks, only: None }]).unwrap().time().unwrap()
    };
    for seed in 0..5000 {
        let mut bytes = drawn::bytes(seed, 80).into_iter();
        let mut below = |limit: u64| u64::from(bytes.next().unwrap()) % limit;
        let mut disks = [0, 1, 2].map(|file_set| DiskSpace {
            file_set,
            mount_point: file_set.to_string(),
            total: 999,
            free: below(60),
        });
        let mut logs = GroupLogs::default();
        for number in 0..=below(4) {
            let files = Vec::from_iter((0..=below(2)).map(|_| LogFile {
                size: 10 + below(40),
                max_size: (below(3) == 0).then(|| 50 + below(40)),
                growth: below(4) * 10,
                file_set: below(3) as u32,
            }));
            let rate = LogRate {
                per_day: 2 + below(200),
                busiest_hour: None,
                is_from_counter: false,
                is_incomplete: false,
            };
            logs.read.push(DatabaseLog {
                database: format!("D{number}"),
                files,
                used: below(11),
                rate: Some(rate),
            });
        }
        let before = time(&logs, &disks);
        disks[0].free += below(40);
        let with_space = time(&logs, &disks);
        logs.read[0].rate.as_mut().unwrap().per_day /= 2;
        assert!(before <= with_space && with_space <= time(&logs, &disks), "{seed}: {logs:?} {disks:?}");
    }
}

#[test(thorough)]
fn other_figures_and_failed_statements_change_no_verdict() {
    let change = capped(20).save();
    says(&change, "report @all.json -o @week1.json", &[]);
    says(&change, "plan @all.json --change patch -o @plan.json", &[]);
    let plan: Value = change.read("plan.json").parse().unwrap();
    let gate = format!("gate @plan.json --approved {} --current @later.json", plan["hash"].as_str().unwrap());
    // The limit of a log is a setting, and its other figures are readings.
    for (later, is_news, compared) in [
        (capped(30), false, "SAME"),
        (uneven(8), true, "DIFFERENT"),
        (orders(20).volume(&SERVERS, 250, 20), true, "DIFFERENT"),
        (capped(20).failing("space", 1222), false, "SAME"),
        (capped(20).failing("space", 297).failing("log-rate", 207), false, "SAME"),
    ] {
        change.write("later.json", &later.to_json().replace("2024-10-04", "2024-10-11"));
        says(
            &change,
            "report @later.json --since @week1.json --fail-on new -o @page.html",
            &["NOTHING TO FIX"],
        );
        says(&change, "diff @all.json @later.json", &[compared]);
        let out = says(&change, &gate, &["GO"]);
        assert_eq!(labelled(&out, &["Warning"]).is_empty(), !is_news, "{out}");
    }
}

#[test(thorough)]
fn without_figures_a_note_says_that_the_log_grows() {
    let mut earlier = Export::one_database();
    earlier.0.retain(|row| row["fact_name"] != "space" && row["fact_name"] != "log-rate");
    for out in [earlier.reports(&[], &[]), earlier.says("plan @all.json --change patch", &[])] {
        assert!(
            labelled(&out, &["Note"])
                .contains("log grows while a replica is down; free space was not checked"),
            "{out}"
        );
    }
}

#[test]
fn stated_figures_come_back_through_the_query_in_every_format() {
    let results = query(&pair(true), "");
    for (_, format) in FORMATS {
        let change = TestFolder::between("", "");
        std::fs::create_dir(change.path("results")).unwrap();
        for (server, grids) in SERVERS.iter().zip(&results) {
            for (number, text) in format(grids).iter().enumerate() {
                change.write(&format!("results/{server}-{number}.txt"), text);
            }
        }
        says(&change, "what-if @results lose N2", &[TWENTY_HOURS]);
    }
}

#[test(thorough)]
fn a_new_import_replaces_the_figures_and_redact_keeps_only_them() {
    let change = capped(20).save();
    says(&change, "import @all.json -o @estate", &[]);
    let later = usual().set("HAS_VOLUME", "fact_name", r"L:\Zebra\").to_json();
    change.write("all.json", &later.replace("2024-10-04", "2024-10-11"));
    says(&change, "import @all.json -o @estate", &[]);
    says(&change, "redact @estate/estate.toml -o @copy", &[]);
    let copy = change.read("copy/estate.toml");
    assert!(
        change.read("estate/estate.toml").contains("Zebra")
            && !copy.contains("Zebra")
            && !copy.contains("Orders"),
        "{copy}"
    );
    says(&change, "report @copy/estate.toml -o @page.html", &[TWENTY_HOURS]);
}

#[test(thorough)]
fn the_page_of_all_clusters_has_the_shortest_time_of_each() {
    let change = uneven(8).save();
    change.write("other.toml", &pair(true).replace("CLU1", "CLU2"));
    says(&change, "report @all.json @other.toml -o @page.html", &[]);
    let page = change.read("page.html");
    assert!(
        ["without N1: log full after about 4 h", "log full after about 20 h"]
            .iter()
            .all(|text| page.contains(text))
    );
}
