//! `report FOLDER` and `--since`, on the made-up clusters of `benches/fleet.py`.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};
use std::time::Duration;

use callboard_tests::platform::{python, symlink};
use callboard_tests::tools::Tool;
use callboard_tests::{fresh, program, workspace};
use serde_json::Value;

use super::{items, string, text};

const LOGIN_FAILED: &str =
    "Sqlcmd: Error: Microsoft ODBC Driver 18 for SQL Server : Login failed for user 'x'.\r\n";

struct Folder(tempfile::TempDir);

impl Folder {
    fn new() -> Folder {
        Folder(callboard_tests::scratch::folder())
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// Returns the truth that the generator prints.
    fn generate(&self, line: &str) -> Value {
        let mut command = python();
        command
            .arg(workspace().join("benches/fleet.py"))
            .args(line.split(' '))
            .args(["--groups=1", "--replicas=2"]);
        serde_json::from_slice(&command.current_dir(&self.0).output().unwrap().stdout).unwrap()
    }

    fn run(&self, line: &str) -> Output {
        Command::new(program()).args(line.split(' ')).current_dir(&self.0).output().unwrap()
    }

    fn read_json(&self, name: &str) -> Value {
        serde_json::from_slice(&fs::read(self.path(name)).unwrap()).unwrap()
    }

    fn report(&self, line: &str, file: &str) -> Value {
        let done = self.run(&format!("report {line} -o {file}"));
        assert!(done.status.success(), "{line}: {}", String::from_utf8_lossy(&done.stderr));
        self.read_json(file)
    }

    /// Edits a file, and moves its dates forward by some days.
    fn edit(&self, name: &str, days: u64, edit: impl Fn(&str) -> String) {
        let path = self.path(name);
        let date = fs::metadata(&path).unwrap().modified().unwrap() + Duration::from_secs(days * 86_400);
        let text = edit(&fs::read_to_string(&path).unwrap());
        let later = |day: u64| match day + days {
            day @ ..=31 => format!("2026-12-{day}T"),
            day => format!("2027-01-{:02}T", day - 31),
        };
        fs::write(&path, text.replace("2026-12-28T", &later(28)).replace("2026-12-21T", &later(21))).unwrap();
        fs::File::options().write(true).open(path).unwrap().set_modified(date).unwrap();
    }
}

fn row<'a>(report: &'a Value, name: &str) -> &'a Value {
    items(&report["clusters"]).iter().find(|row| row["name"] == name).unwrap_or_else(|| panic!("no {name}"))
}

fn states(list: &Value) -> Vec<&str> {
    items(list).iter().map(|cause| string(&cause["state"])).collect()
}

fn word(report: &Value) -> &str {
    string(&report["answer"]["parts"]["word"])
}

fn without_lines(text: &str, word: &str) -> String {
    text.split_inclusive('\n').filter(|line| !line.contains(word)).collect()
}

#[test(thorough)]
fn two_weeks_agree_with_the_truth_and_with_the_manual() {
    let folder = Folder::new();
    folder.generate("8 week1 --layout merged");
    let truth = folder.generate("8 week2 --week 2 --layout flat");
    assert_eq!(folder.run("report week1").status.code(), Some(0));
    let done = folder.run("report week2 --since week1.json --fail-on new");
    assert_eq!(done.status.code(), Some(1));
    let report = folder.read_json("week2.json");
    for cluster in items(&truth) {
        let row = row(&report, string(&cluster["cluster"]));
        assert_eq!(row["word"], cluster["word"].as_str().unwrap_or("UNKNOWN"));
        let expected = match string(&cluster["since"]) {
            "same" if cluster["defect"].is_null() => vec![],
            "cured" => vec!["fixed"],
            "missing" => vec!["not-checked"],
            other => vec![other],
        };
        assert_eq!(states(&row["causes"]), expected, "{cluster}");
        assert!(
            items(&cluster["names"])
                .iter()
                .all(|name| string(&row["causes"][0]["text"]).contains(string(name)))
        );
    }
    let page = text(&fs::read_to_string(folder.path("week2.html")).unwrap());
    assert!(page.contains("CLU05 ? UNKNOWN Read: 2026-12-21 new no result"));
    let printed = String::from_utf8(done.stdout).unwrap();
    assert!(fresh::read("docs/weekly-report.md").contains(&printed), "{printed}");
    assert!(folder.run("plan week2/CLU04/as-imported --change fix").stdout.starts_with(b"READY"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_each_cluster_has_its_own_verdict_in_any_layout_and_order_and_on_any_threads() {
    let folder = Folder::new();
    for layout in ["folders", "flat", "merged"] {
        folder.generate(&format!("7 {layout} --seed 5 --layout {layout}"));
    }
    // The secondaries come first, and the files of one cluster lie far apart.
    let names = fs::read_dir(folder.path("flat")).unwrap().map(|file| file.unwrap().file_name());
    for name in names.map(|name| name.into_string().unwrap()).collect::<Vec<_>>() {
        let other = format!("flat/{}-{}.txt", b'D' - name.as_bytes()[5], b'9' - name.as_bytes()[4]);
        fs::rename(folder.path(&format!("flat/{name}")), folder.path(&other)).unwrap();
    }
    let lines = ["folders --threads 1", "folders --threads 5", "flat --threads 3", "merged --threads 2"];
    let reports = lines.map(|line| folder.report(line, "all.json"));
    assert!(reports[0] == reports[1]);
    let causes = |row: &Value| {
        Vec::from_iter(items(&row["causes"]).iter().map(|one| format!("{}{}", one["key"], one["text"])))
    };
    for name in (1..=7).map(|number| format!("CLU0{number}")) {
        folder.run(&format!("import folders/{name} -o {name}"));
        let own = folder.report(&name, "own.json");
        for report in &reports {
            assert_eq!(items(&report["clusters"]).len(), 7);
            assert_eq!(row(report, &name)["word"], word(&own), "{name}");
            assert_eq!(causes(row(report, &name)), causes(row(&own, &name)));
        }
    }
    assert_eq!(word(&folder.report("CLU02 CLU03", "two.json")), "BROKEN NOW");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_what_is_not_read_again_is_unknown_and_never_fixed() {
    let folder = Folder::new();
    folder.generate("2 first");
    folder.report("first", "first.json");
    let damages: [fn(&str) -> String; 5] = [
        |_| LOGIN_FAILED.to_owned(),
        |_| String::new(),
        |text| text[..text.len() / 4].to_owned(),
        |text| text[..text.find("HAS_LOGIN").unwrap()].to_owned(),
        |text| without_lines(text, "HAS_LOGIN").replace("WAS_READ", "NOT_READ"),
    ];
    for (number, damage) in damages.into_iter().enumerate() {
        folder.generate(&format!("2 {number} --week 2 --layout flat"));
        folder.edit(&format!("{number}/SQL02B.txt"), 0, damage);
        let report = folder.report(&format!("{number} --since first.json"), "second.json");
        assert_eq!(items(&report["clusters"]).len(), 2, "{number}");
        assert_eq!(row(&report, "CLU01")["word"], "NOTHING TO FIX", "{number}");
        assert_eq!(row(&report, "CLU02")["word"], "UNKNOWN", "{number}");
        assert_eq!(states(&row(&report, "CLU02")["causes"]), ["not-checked"], "{number}");
    }

    folder.generate("2 later --week 2 --layout flat");
    fs::remove_file(folder.path("later/SQL02B.txt")).unwrap();
    assert_eq!(word(&folder.report("later --since first.json", "second.json")), "WORSE");
    for server in ["01A", "01B", "02A"] {
        folder.edit(&format!("later/SQL{server}.txt"), 7, str::to_owned);
    }
    let third = folder.report("later --since second.json --fail-on new", "third.json");
    assert_eq!(word(&third), "UNKNOWN");
    let cause = &row(&third, "CLU02")["causes"][0];
    assert_eq!(cause["state"], "not-checked");
    assert!(string(&cause["first_seen"]).starts_with("2026-12-21"));
}

#[test(thorough)]
fn a_stale_result_is_unknown_and_no_input_is_overwritten() {
    let folder = Folder::new();
    folder.generate("2 week");
    for server in ["A", "B"] {
        folder.edit(&format!("week/CLU01/SQL01{server}.txt"), 3, str::to_owned);
    }
    assert_eq!(folder.run("report week --fail-on unknown").status.code(), Some(1));
    let report = folder.read_json("week.json");
    assert_eq!(row(&report, "CLU01")["word"], "NOTHING TO FIX");
    assert_eq!(row(&report, "CLU02")["word"], "UNKNOWN");
    assert_eq!(states(&row(&report, "CLU02")["causes"]), ["new"]);
    let again = String::from_utf8(folder.run("report week --since week.json").stdout).unwrap();
    assert!(again.contains("CLU01: stale result from SQL01A, no newer than"), "{again}");
    assert!(folder.read_json("week.json") == report);
    assert_eq!(folder.run("report week --since week.html").status.code(), Some(2));
}

#[test(thorough)]
fn namesakes_differ_by_their_nodes_and_one_more_login_is_new() {
    let folder = Folder::new();
    for week in [1, 2] {
        folder.generate(&format!("2 {week} --week {week} --layout merged"));
        folder.edit(&format!("{week}/all.rpt"), 0, |text| {
            let is_dropped =
                |line: &str| week == 2 && line.starts_with("SQL02B") && line.ends_with(" app2\r\n");
            text.replace("CLU02", "CLU01").split_inclusive('\n').filter(|line| !is_dropped(line)).collect()
        });
    }
    folder.report("1", "1.json");
    let report = folder.report("2 --since 1.json", "2.json");
    let found: Vec<_> = items(&report["clusters"]).iter().map(|row| states(&row["causes"])).collect();
    assert_eq!(found, [vec!["new", "same"], vec![]]);
}

#[test]
fn estates_are_never_stale_and_a_shared_witness_is_named() {
    let folder = Folder(callboard_tests::scratch::folder());
    fs::create_dir(folder.path("all")).unwrap();
    for (name, host) in [("A", "fs1"), ("B", "FS1.corp.example")] {
        let estate = format!(
            r#"name = "{name}"
            windows-server = "2022"
            quorum.quorum-resource = "W"
            node = [{{ name = "{name}1" }}, {{ name = "{name}2" }}]
            group = [{{ name = "Cluster Group", owner-node = "{name}1" }}]
            resource = [{{ name = "W", type = "File Share Witness", group = "Cluster Group", share-path = '\\{host}\{name}' }}]"#
        );
        fs::write(folder.path(&format!("all/{name}.toml")), estate).unwrap();
    }
    fs::write(folder.path("all.json"), "mine").unwrap();
    let printed = String::from_utf8(folder.run("report all").stdout).unwrap();
    assert!(printed.contains("FS1 is the witness of 2 clusters; all survive its loss"), "{printed}");
    assert_eq!(fs::read(folder.path("all.json")).unwrap(), b"mine");
    folder.report("all", "all/earlier.json");
    assert_eq!(
        word(&folder.report("all --since all/earlier.json --fail-on new,problem,unknown", "now.json")),
        "SAME"
    );
    fs::write(folder.path("all/B.toml"), "windows-server = ").unwrap();
    fs::write(folder.path("all/SQL9.txt"), LOGIN_FAILED).unwrap();
    let report = folder.report("all --since all/earlier.json", "now.json");
    let rows = items(&report["clusters"]).iter().map(|row| [string(&row["name"]), string(&row["word"])]);
    assert_eq!(Vec::from_iter(rows), [["B", "UNKNOWN"], ["SQL9.txt", "UNKNOWN"], ["A", "NOTHING TO FIX"]]);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_weekly_job_with_sqlcmd_fails_only_for_what_is_new() {
    if cfg!(windows) {
        Tool::Unix.abandon_test();
    }
    let folder = Folder::new();
    let mut shell = callboard_tests::powershell::command();
    fs::copy(callboard_tests::powershell::file("weekly-with-sqlcmd.ps1"), folder.path("weekly.ps1")).unwrap();
    fs::write(folder.path("servers.txt"), "SQL01A\r\nSQL01B \r\n\r\nSQL02A\r\nSQL02B\r\n").unwrap();
    symlink(program(), folder.path("callboard.exe")).unwrap();
    folder.generate("2 servers1 --layout flat");
    folder.generate("2 servers2 --layout flat --week 2");
    let script = r#"
        function Get-Date { "2027-01-0$week" }
        function sqlcmd($S, [switch]$E, [switch]$u, [switch]$W, $i, $o) {
            $null = Get-Item $i
            Copy-Item "servers$week/$S.txt" $o
        }
        foreach ($week in 1, 2) { (./weekly.ps1) -cmatch '^[A-Z ]+  (since \S+ )?(in|of) '; $LASTEXITCODE }"#;
    let done = shell.args(["-Command", script]).current_dir(&folder.0).output().unwrap();
    let printed = String::from_utf8(done.stdout).unwrap();
    let words: Vec<_> = printed.lines().filter_map(|line| line.split("  ").next()).collect();
    assert_eq!(words, ["FIX NEEDED", "1", "SAME", "0"], "{}", String::from_utf8_lossy(&done.stderr));
}

#[test]
fn results_named_one_by_one_are_compared_and_a_series_of_logins_is_fixed_whole() {
    let folder = Folder::new();
    folder.generate("1 all --layout flat");
    folder.run("import all -o sound");
    folder.edit("all/SQL01B.txt", 0, |text| without_lines(text, " app1"));
    let report = folder.report("all/SQL01B.txt all/SQL01A.txt", "all.json");
    assert_eq!(items(&report["clusters"]).len(), 1);
    assert_eq!(states(&row(&report, "CLU01")["causes"]), ["new"; 5]);
    folder.run("plan all sound -o plan.json");
    assert_eq!(items(&folder.read_json("plan.json")["steps"]).len(), 5);
    let page = folder.report("plan.json", "page.json");
    assert!(page["plan"].to_string().contains("nothing-to-fix"));
}

#[test(thorough)]
fn results_count_in_archives_and_as_out_or_log_and_other_types_are_named() {
    let folder = Folder::new();
    folder.generate("3 first");
    folder.report("first", "first.json");
    folder.generate("3 all --week 2 --layout flat");
    let date = fs::metadata(folder.path("all/SQL02A.txt")).unwrap().modified().unwrap();
    let packed = ["SQL02A.txt", "SQL02B.txt", "SQL03A.txt", "SQL03B.txt"];
    let mut zip = python();
    zip.args(["-m", "zipfile", "-c", "some.zip"]).args(packed).current_dir(folder.path("all"));
    assert!(zip.output().unwrap().status.success());
    fs::File::options().write(true).open(folder.path("all/some.zip")).unwrap().set_modified(date).unwrap();
    for name in packed {
        fs::rename(folder.path(&format!("all/{name}")), folder.path(&format!("all/{name}.bak"))).unwrap();
    }
    fs::rename(folder.path("all/SQL01A.txt"), folder.path("all/SQL01A.out")).unwrap();
    fs::rename(folder.path("all/SQL01B.txt"), folder.path("all/SQL01B.log")).unwrap();
    let report = folder.report("all --since first.json --fail-on new,unknown", "all.json");
    let found: Vec<_> = items(&report["clusters"]).iter().map(|row| states(&row["causes"])).collect();
    assert_eq!(found, [vec!["same"], vec!["fixed"], vec![]]);
    assert!(report["answer"].to_string().contains("4 files of no known cluster or type"));
    let own = folder.report(string(&row(&report, "CLU02")["path"]), "own.json");
    assert_eq!(word(&own), "FIX NEEDED");
}

#[test(thorough)]
fn an_unreadable_result_or_archive_is_unknown_for_one_cluster_too() {
    let folder = Folder::new();
    folder.generate("1 week --layout flat");
    fs::write(folder.path("week/._SQL01A.txt"), "\0\x05\x16\x07").unwrap();
    assert_eq!(word(&folder.report("week", "out.json")), "NOTHING TO FIX");
    for (name, content) in
        [("a.zip", "PK\x03\x04cut off"), ("b.ZIP", ""), ("c.tar.gz", "\x1f"), ("SQL01B.txt", "")]
    {
        let path = folder.path("week").join(name);
        fs::write(&path, content).unwrap();
        let report = folder.report("week", "out.json");
        assert_eq!(word(&report), "UNKNOWN", "{name}");
        assert!(report["answer"]["parts"].to_string().contains(name), "{:#}", report["answer"]["parts"]);
        fs::remove_file(path).unwrap();
    }
    folder.edit("week/SQL01A.txt", 0, |_| LOGIN_FAILED.to_owned());
    let done = folder.run("report week");
    let error = String::from_utf8_lossy(&done.stderr).to_lowercase();
    assert!(done.status.code() == Some(2) && error.contains("login"), "{error}");
}

#[test(thorough)]
fn results_without_their_cluster_are_not_added_to_the_only_other_one() {
    let folder = Folder::new();
    folder.generate("2 week --layout folders");
    for lost in [&["cluster_name", "member_name"][..], &["replica_server", "group_name", "instance_name"]] {
        for file in ["week/CLU02/SQL02A.txt", "week/CLU02/SQL02B.txt"] {
            folder.edit(file, 0, |text| {
                let is_kept =
                    |table: &&str| !lost.iter().any(|column| table.trim_start().starts_with(column));
                text.split_inclusive("rows affected)").filter(is_kept).collect()
            });
        }
        let report = folder.report("week", "week.json");
        assert_eq!(["CLU01", "CLU02"].map(|name| &row(&report, name)["word"]), ["NOTHING TO FIX", "UNKNOWN"]);
    }
}

#[test(thorough)]
fn one_cluster_can_be_compared_and_its_estate_hides_no_other_result() {
    let folder = Folder::new();
    folder.generate("1 prod --layout flat");
    assert!(folder.run("report prod --fail-on new").status.success());
    assert_eq!(word(&folder.read_json("prod.json")), "NOTHING TO FIX");
    assert!(folder.run("import prod -o prod").status.success());
    assert_eq!(items(&folder.report("prod", "out.json")["clusters"]).len(), 1);
    folder.edit("prod/SQL01B.txt", 0, |text| without_lines(text, "shop_app"));
    assert_ne!(word(&folder.report("prod", "out.json")), "NOTHING TO FIX");
    let warning = String::from_utf8(folder.run("what-if prod lose SQL01A").stdout).unwrap();
    assert!(warning.contains("callboard import prod -o prod"), "{warning}");
}

#[test(thorough)]
fn the_group_of_a_replica_is_found_under_its_usual_aliases_and_is_never_its_node() {
    let folder = Folder(callboard_tests::scratch::folder());
    for (alias, count) in [("group_name", 2), ("AG_Name", 2), ("AvailabilityGroupName", 2), ("whatever", 0)] {
        let rows = format!(
            "{alias},replica_server_name,node_name,availability_mode_desc,failover_mode_desc,role_desc\n\
             Sales,N1,N1,SYNCHRONOUS_COMMIT,AUTOMATIC,PRIMARY\nSales,N2,N2,SYNCHRONOUS_COMMIT,AUTOMATIC,SECONDARY\n"
        );
        fs::write(folder.path("own.csv"), rows).unwrap();
        folder.run(&format!("import own.csv --windows-server 2022 -o {alias}"));
        let estate = fs::read_to_string(folder.path(alias).join("estate.toml")).unwrap_or_default();
        let groups: Vec<_> =
            estate.lines().filter_map(|line| line.strip_prefix("availability-group = ")).collect();
        assert_eq!(groups, vec!["\"Sales\""; count], "{alias}");
    }
}

/// Damages, empties, duplicates and renames one result, in a folder of one cluster and in one of two.
fn assert_mishaps_show(name: &str) {
    let folder = Folder::new();
    folder.generate("2 source --layout flat");
    let whole = fs::read(folder.path(&format!("source/{name}"))).unwrap();
    let outcome = |files: &[(&str, &[u8])]| {
        let reports = ["SQL01", "SQL"].map(|prefix| {
            let _ = fs::remove_dir_all(folder.path("week"));
            fs::create_dir(folder.path("week")).unwrap();
            for other in ["SQL01A.txt", "SQL01B.txt", "SQL02A.txt", "SQL02B.txt"] {
                if other != name && other.starts_with(prefix) {
                    fs::copy(folder.path("source").join(other), folder.path("week").join(other)).unwrap();
                }
            }
            files.iter().for_each(|(file, bytes)| fs::write(folder.path("week").join(file), bytes).unwrap());
            let done = folder.run("report week -o week.json");
            let report = folder.read_json("week.json");
            let said = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
            (
                string(&row(&report, "CLU01")["word"]).to_owned(),
                items(&report["clusters"]).len(),
                said.contains(files[0].0),
            )
        });
        assert_eq!(reports[0], (reports[1].0.clone(), reports[1].1 - 1, reports[1].2), "{}", files[0].0);
        reports[0].clone()
    };
    for damaged in [&whole[..whole.len() * 2 / 3], b"", b"\x01\x02\x03", LOGIN_FAILED.as_bytes()] {
        assert_eq!(outcome(&[(name, damaged)]), ("UNKNOWN".to_owned(), 1, true));
    }
    let sound = |rows, is_named| ("NOTHING TO FIX".to_owned(), rows, is_named);
    assert_eq!(outcome(&[("other.txt", &whole)]), sound(1, false));
    assert_eq!(outcome(&[("copy.txt", &whole), (name, &whole)]), sound(1, false));
    for clutter in ["New Text Document.txt", "SQL01A (2).txt"] {
        assert_eq!(outcome(&[(clutter, b""), (name, &whole)]), sound(1, true));
    }
    for (stranger, bytes) in [("SQL07A.txt", ""), ("far.txt", LOGIN_FAILED), ("far.zip", "PK\x03\x04")] {
        assert_eq!(outcome(&[(stranger, bytes.as_bytes()), (name, &whole)]), sound(2, true));
    }
}

#[test(thorough)]
fn a_mishap_with_a_result_is_named_or_changes_nothing() {
    assert_mishaps_show("SQL01B.txt");
    if cfg!(thorough) {
        assert_mishaps_show("SQL01A.txt");
    }
}
