//! `import`: every format says the same, nothing is invented, and nothing that people wrote is lost.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use callboard_tests::answers::labelled;
use callboard_tests::fresh::assert_golden;
use callboard_tests::fuzzing::Target;
use callboard_tests::{callboard, drawn, powershell, workspace};
use callboard_validator::check;
use callboard_validator::files::{FileNameOrigin, MemoryFiles};
use callboard_validator::import::{ESTATE_FILE_NAME, ImportError, Imported, Options, import};
use callboard_validator::source::text::decode;
use callboard_validator::words::releases;

const FOLDER: &str = "tests/fixtures/exports";
const COLLECTED: &str = "alma.collected.json";
/// Each format that describes a cluster, by a part of the names of its files.
const FORMATS: [&str; 9] =
    [COLLECTED, "-lists", "-tables.txt", ".csv", "5.1.json", "7.json", ".XML", "cluster.reg", "cluster-exe"];

type Given = Vec<(String, String)>;

fn samples(part: &str) -> Given {
    let names: BTreeSet<String> = fs::read_dir(workspace().join(FOLDER))
        .unwrap()
        .map(|file| file.unwrap().file_name().into_string().unwrap())
        .collect();
    names
        .into_iter()
        .filter(|name| name.contains(part) && !name.ends_with(".md") && !name.starts_with('.'))
        .map(|name| {
            let text = decode(fs::read(workspace().join(FOLDER).join(&name)).unwrap()).unwrap().text;
            (name, text)
        })
        .collect()
}

fn pasted(text: &str) -> Given {
    vec![("pasted.txt".to_owned(), text.to_owned())]
}

fn try_into(folder: &MemoryFiles, given: &Given, cluster: Option<&str>) -> Result<Imported, ImportError> {
    let files =
        MemoryFiles(given.iter().map(|(name, text)| (name.clone(), text.clone().into_bytes())).collect());
    let names: Vec<_> = given.iter().map(|(name, _)| (name.clone(), FileNameOrigin::Typed)).collect();
    import(
        &files,
        &names,
        &Options {
            windows: releases::parse_windows_release("2019"),
            cluster: cluster.map(str::to_owned),
            node: None,
        },
        &|name| Ok(folder.0.get(name).cloned()),
    )
}

fn imported(given: &Given) -> Imported {
    try_into(&MemoryFiles::default(), given, None).unwrap()
}

fn text(imported: &Imported) -> String {
    String::from_utf8(imported.files.0[ESTATE_FILE_NAME].clone()).unwrap()
}

/// `resource/SSIS/type`, and its value.
fn facts(imported: &Imported) -> BTreeMap<String, String> {
    fn add(path: &str, value: &toml::Value, all: &mut BTreeMap<String, String>) {
        match value {
            toml::Value::Table(table) => {
                table.iter().for_each(|(key, value)| add(&format!("{path}/{key}"), value, all));
            }
            toml::Value::Array(items) if items.iter().any(toml::Value::is_table) => {
                for item in items {
                    add(
                        &format!(
                            "{path}/{}",
                            ["name", "path", "resource", "to", "replica-server-name", "text"]
                                .iter()
                                .find_map(|key| item.get(key)?.as_str())
                                .unwrap()
                        ),
                        item,
                        all,
                    );
                }
            }
            value => drop(all.insert(path[1..].to_owned(), value.to_string())),
        }
    }
    let mut all = BTreeMap::new();
    add("", &text(imported).parse::<toml::Table>().unwrap().into(), &mut all);
    all
}

#[track_caller]
fn assert_has(imported: &Imported, expected: &[(&str, &str)]) {
    let found = facts(imported);
    for (path, value) in expected {
        assert_eq!(
            found.get(*path).map_or("", |found| found.trim_matches(['"', '\''])),
            *value,
            "{path} in {}\n{:?}",
            text(imported),
            imported.notes
        );
    }
}

#[test(thorough)]
fn all_formats_agree_and_none_has_a_finding_of_its_own() {
    let all = imported(&samples(""));
    assert_golden("imported-estate", &text(&all));
    assert_golden(
        "imported-notes",
        &all.notes
            .findings
            .iter()
            .chain(&all.notes.not_understood)
            .map(|note| format!("{}: {}\n", note.place, note.text))
            .collect::<String>(),
    );
    assert_eq!(all.notes.findings.len(), 2, "only the cut names and the duplicate SPN");
    let found = |one: &Imported| -> BTreeSet<_> {
        check::estate(&one.files, ESTATE_FILE_NAME)
            .findings
            .into_iter()
            .map(|one| (one.code, one.object))
            .collect()
    };
    let (known, mut table) = (facts(&all), String::new());
    for format in FORMATS {
        let one = imported(&samples(format));
        let stated: Vec<_> = facts(&one).into_iter().filter(|(path, _)| !path.ends_with("unknown")).collect();
        // A SID gets its name only from a file that has that account.
        for (path, value) in stated.iter().filter(|(path, _)| !path.ends_with("other-identity")) {
            assert_eq!(known.get(path), Some(value), "{format}: {path}");
        }
        assert!(found(&one).is_subset(&found(&all)), "{format}: {:?}", &found(&one) - &found(&all));
        table += &format!("{format}: {} facts; unknown: {:?}\n", stated.len(), one.unknown);
    }
    assert_golden("imported-formats", &table);
}

#[test(thorough)]
fn what_people_paste_is_read_like_the_clean_output() {
    let [(_, tables), (_, lists), (_, csv)] =
        ["-tables.txt", "-lists", "Resource.csv"].map(|part| samples(part).remove(0));
    let each = |text: &str, change: &dyn Fn(&str) -> String| text.lines().map(change).collect::<String>();
    for clean in [&tables, &lists] {
        for changed in [
            each(clean, &|line| format!("# {line}\n")),
            each(clean, &|line| format!("    {}\n\n", line.trim_end())),
            clean.replace(' ', "\u{a0}"),
            each(clean, &|line| if line.starts_with("PS ") { String::new() } else { format!("{line}\n") }),
            each(clean, &|line| if line.starts_with("--") { String::new() } else { format!("{line}\n") }),
        ] {
            let [mut clean, mut changed] = [clean, &changed].map(|text| facts(&imported(&pasted(text))));
            // Only its command shows that a list of checkpoints is complete.
            for facts in [&mut clean, &mut changed] {
                facts.remove("unknown");
            }
            assert_eq!(clean.iter().find(|(path, value)| changed.get(*path) != Some(value)), None);
            assert_eq!(clean.len(), changed.len());
        }
    }
    for changed in [
        csv.replace("\",\"", "\";\""),
        format!("Our resources\n\n{}", csv.replace("\",\"", "\t").replace('"', "")),
    ] {
        assert_eq!(text(&imported(&pasted(&changed))), text(&imported(&pasted(&csv))));
    }
}

#[test]
fn wide_wrapped_and_translated_names_stay_whole() {
    let found = imported(&pasted(
        "Name         State  Group    ResourceType\n----         -----  -----    ------------\n檔案共用見證 Online 叢集群組 File Share Witness\nVirtual      Failed VM 1     Virtual Machine\nMachine VM 1\n",
    ));
    assert_has(
        &found,
        &[
            ("resource/檔案共用見證/group", "Cluster Group"),
            ("group/Cluster Group/real-name", "叢集群組"),
            ("resource/Virtual Machine VM 1/state", "Failed"),
        ],
    );
    assert_eq!(
        (found.notes.findings[0].place.as_str(), found.notes.findings[0].text.as_str()),
        ("pasted.txt:4", "resource `Virtual Machine VM 1` is Failed")
    );
}

#[test]
fn state_2_is_three_different_things() {
    let found = imported(&pasted(
        r#"{"Nodes": {"Name": "N1", "State": 2}, "Groups": [{"Name": "G", "State": 2}], "Resources": {"value": [{"Name": "R", "OwnerGroup": "G", "State": {"value": 2, "Value": "Online"}}]}}"#,
    ));
    assert_eq!(
        found.notes.findings.iter().map(|note| note.text.as_str()).collect::<Vec<_>>(),
        ["node `N1` is Paused", "role `G` is Failed"]
    );
}

#[test(thorough)]
fn further_listings_add_their_facts() {
    let more = "Listing private properties for 'SSIS':\n\nT  Resource             Name                           Value\n-- -------------------- ------------------------------ -----\nS  SSIS                 Type                           Generic Service\nD  SSIS                 RestartThreshold               7 (0x7)\n\n\
Name,Type,ParentName\nALMA1,Node,Rack 4\nRack 4,Rack,East\nEast,Site,\n";
    assert_has(
        &imported(&[samples("cluster-exe"), pasted(more)].concat()),
        &[
            ("resource/SSIS/restart-threshold", "7"),
            ("resource/SSIS/type", "Generic Service"),
            ("node/ALMA1/site", "East"),
            ("node/ALMA2/site", ""),
        ],
    );
    let replicas = "name\treplica_server_name\tavailability_mode_desc\tfailover_mode_desc\nOrders\tALMA1\\ORD\tSYNCHRONOUS_COMMIT\tAUTOMATIC\nOrders\tALMA2\\ORD\tSYNCHRONOUS_COMMIT\tAUTOMATIC\nOrders\tALMA3\\ORD\tASYNCHRONOUS_COMMIT\tMANUAL\n";
    let later = try_into(&imported(&samples(COLLECTED)).files, &pasted(replicas), None).unwrap();
    assert_has(
        &later,
        &[
            (r"replica/ALMA2\ORD/failover-mode", "AUTOMATIC"),
            ("resource/Orders/possible-owners", ""),
            ("resource/Orders/unknown", ""),
            ("resource/SSIS/restart-threshold", "3"),
        ],
    );
}

#[test]
fn a_value_that_the_format_refuses_is_listed_and_unknown() {
    let found = imported(&pasted(
        "Name,OwnerNode,OwnerGroup,ResourceType,RestartAction,DependencyExpression\nR,N1,G,Physical Disk,9,([Elsewhere])\n",
    ));
    assert!(["restart-action", "depends-on"].iter().all(|key| {
        found.unknown.contains(*key)
            && found
                .notes
                .not_understood
                .iter()
                .any(|note| note.place == "pasted.txt:2" && note.text.contains(key))
    }));
    assert!(check::estate(&found.files, ESTATE_FILE_NAME).estate.is_some());
}

#[test(thorough)]
fn files_that_disagree_are_both_named_and_two_clusters_are_refused() {
    let with = |cluster: &str| {
        [samples(COLLECTED), pasted(&format!("Cluster : {cluster}\nName : ALMA1\nNodeWeight : 0\n"))].concat()
    };
    let finding = imported(&with("alma")).notes.findings.remove(0);
    assert!(
        finding.place == "pasted.txt:3" && finding.text.contains("alma.collected.json:10"),
        "{finding:?}"
    );
    assert!(
        matches!(try_into(&MemoryFiles::default(), &with("BERTA"), None), Err(ImportError::Refused(why)) if why.contains("ALMA and BERTA"))
    );
    let chosen = try_into(&MemoryFiles::default(), &with("BERTA"), Some("berta")).unwrap();
    assert_eq!(chosen.counts, [1, 0, 0, 0]);
    assert!(try_into(&chosen.files, &samples(COLLECTED), None).is_err());
}

#[test]
fn no_secret_is_copied() {
    let header = "Windows Registry Editor Version 5.00\n[HKEY_LOCAL_MACHINE";
    let given = [
  ("p.txt", "Object Name       Value  Type\n------ ----       -----  ----\nSSIS   PrimaryKey s3cr3t String\n                  s3cr3t\nSSIS CommandLine -p s3cr3t String\n\nPrimaryToken : s3cr3t\n\ns3cr3t\n".to_owned()),
  ("p.json", r#"[{"ClusterObject": "SSIS", "Name": "StartupParameters", "Value": "s3cr3t"}, "s3cr3t"]"#.to_owned()),
  ("c.reg", format!("{header}\\Cluster\\Resources\\SSIS\\Parameters]\n\"PrimaryToken\"=\"s3cr3t\"\n\"ResourceData\"=hex:s3cr3t\n")),
  ("ALMA1.reg", format!("{header}\\SOFTWARE\\Microsoft\\Microsoft SQL Server\\150]\n\"Password\"=\"s3cr3t\"\n\"Shown\"=\"harmless\"\n")),
  ("a.ldf", "dn: CN=x,DC=alma\nms-Mcs-AdmPwd: s3cr3t\n".to_owned()),
 ].map(|(name, text)| (name.to_owned(), text));
    let found = imported(&[samples(COLLECTED), given.to_vec()].concat());
    let all: String = found
        .files
        .0
        .values()
        .map(|bytes| decode(bytes.clone()).unwrap().text)
        .chain([format!("{:?}", found.notes)])
        .collect();
    assert!(!all.contains("s3cr3t") && all.contains("harmless") && all.contains("PrimaryKey"));
}

#[test(thorough)]
fn importing_again_keeps_what_people_wrote_and_follows_the_cluster() {
    let (name, before) = samples(COLLECTED).remove(0);
    let mut first = imported(&samples(COLLECTED));
    let edited = text(&first)
        .replace("restart-threshold = 3", "# agreed with operations\nrestart-threshold = 5")
        .replace("priority = 3000", "priority = 3000 # sales")
        + "\n[[client]]\nname = \"Desk\"\n";
    first.files.0.insert(ESTATE_FILE_NAME.to_owned(), edited.into_bytes());
    let after = before
        .replace("\"Priority\":\"3000\"", "\"Priority\":\"1000\"")
        .replace("Cluster Disk 2", "Sales Data");
    let again = try_into(&first.files, &vec![(name, after)], None).unwrap();
    assert_has(
        &again,
        &[
            ("resource/SSIS/restart-threshold", "5"),
            ("client/Desk/name", "Desk"),
            ("resource/Cluster Disk 2/type", ""),
            (r"resource/Sales Data/folder/S:\Packages/path", r"S:\Packages"),
        ],
    );
    assert!(
        text(&again).contains("priority = 1000 # sales") && text(&again).contains("# agreed with operations")
    );
    let [finding] = &again.notes.findings[..] else { panic!("{:?}", again.notes.findings) };
    assert!(
        finding.place.starts_with(COLLECTED) && finding.text.ends_with("stays 5, but the export has 3"),
        "{finding:?}"
    );
}

#[test(thorough)]
fn import_write_import_gives_the_same_estate() {
    let all = samples("");
    for seed in 0..120 {
        let (_, whole) = &all[seed as usize % all.len()];
        let kept: String = whole
            .split_inclusive('\n')
            .zip(drawn::bytes(seed, 4_000))
            .filter(|(_, byte)| u64::from(*byte) >= seed / 23 * 8)
            .map(|(line, _)| line)
            .collect();
        Target::ExportTree.hold(kept.as_bytes());
    }
}

#[test(thorough)]
fn a_run_says_where_the_record_and_the_simulation_first_differ() {
    let (name, log) = samples(".log").remove(0);
    // The name starts 20 s late, and answers that it is pending first.
    let late = log
        .replace("09:15:03.121", "09:15:23.121")
        .replace("09:15:04.", "09:15:24.")
        .replace("09:15:05.", "09:15:25.")
        .replace(
            "Issuing Online(Orders_ORDLSN) to RHS.",
            "HandleMonitorReply: ONLINERESOURCE for 'Orders_ORDLSN', gen(0) result 997/0.",
        );
    for (log, unmet) in [(log, None), (late, Some("Orders_ORDLSN"))] {
        let found = imported(&[samples(COLLECTED), vec![(name.clone(), log)]].concat());
        assert_has(
            &found,
            &[
                ("resource/Orders_ORDLSN/online-time", "1256ms"),
                ("resource/SQL Server Agent/offline-time", "2522ms"),
            ],
        );
        let said = callboard_tests::callboard_on(found.files, &["run", found.scenarios.first().unwrap()]);
        assert_eq!(said.code, u8::from(unmet.is_some()), "{said:?}");
        assert!(
            unmet.is_none_or(|name| labelled(&said.out, &["Problem"]).lines().next().unwrap().contains(name)),
            "{}",
            said.out
        );
    }
}

#[test(thorough)]
fn every_command_takes_an_export_or_a_folder_of_them() {
    let [collected, registry] = [COLLECTED, "cluster.reg"].map(|name| format!("{FOLDER}/{name}"));
    for line in [
        &["validate", FOLDER][..],
        &["what-if", &collected, "lose", "ALMA2"],
        &["sweep", &collected, "--only", "nodes"],
        &["hop", &collected],
        &["diff", &collected, FOLDER],
        &["explain", "state", &format!("{collected}/as-imported"), "SSIS"],
    ] {
        let said = callboard(line);
        assert!(said.code == 0 && said.out.contains(FOLDER), "{line:?}: {said:?}");
    }
    assert!(callboard(&["what-if", &registry, "lose", "ALMA3"]).err.contains("--windows-server 2019"));
    // The registry does not say which node has a role.
    assert!(
        callboard(&["what-if", &registry, "lose", "ALMA3", "--windows-server", "2019", "--format", "brief"])
            .out
            .starts_with("unknown: ")
    );
}

#[test]
fn a_configuration_file_among_exports_is_checked_whether_or_not_they_make_a_cluster() {
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));
    fs::write(scratch.path().join("nodes.csv"), "Name,Id,NodeWeight\nN1,1,1\nN2,2,1\n").unwrap();
    fs::write(scratch.path().join("MsDtsSrvr.ini.xml"), "<DtsServiceConfiguration><TopLevelFolders>")
        .unwrap();
    for release in [&[][..], &["--windows-server", "2019"]] {
        let said = callboard(&[&["validate", scratch.path().to_str().unwrap()], release].concat());
        assert!(said.code == 1 && said.out.contains("MsDtsSrvr.ini.xml"), "{said:?}");
        assert_eq!(said.out.contains("not checked as a cluster"), release.is_empty(), "{said:?}");
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_collector_only_reads_and_reports_what_it_cannot() {
    let mut shell = powershell::with_pester();
    let script = "$run = Invoke-Pester $env:SUITE -PassThru; exit [int]($run.Result -ne 'Passed' -or $run.PassedCount -lt 50)";
    let suite = powershell::file("collector/collect.Tests.ps1");
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));
    let collector = scratch.path().join("collect.ps1");
    fs::write(&collector, callboard_validator::import::EXPORT_SCRIPT_TEXT).unwrap();
    let output =
        shell.args(["-Command", script]).env("SUITE", suite).env("COLLECTOR", collector).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test(thorough)]
#[cfg_attr(
    windows,
    ignore = "the collector refuses PowerShell 7 on Windows; .ci/run-collectors.ps1 runs it there"
)]
fn the_collector_runs_in_powershell_and_its_file_is_imported_and_redacted() {
    let mut shell = powershell::command();
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));
    let path = |name: &str| scratch.path().join(name).to_str().unwrap().to_owned();
    assert_eq!(callboard(&["import", "--collector", "-o", &path("collect.ps1")]).code, 0);
    let script = "$ProgressPreference = 'SilentlyContinue'; . $env:STAND_INS; Start-Alma ALMA2; & \"$env:HERE/collect.ps1\" -ThisNode -Folder $env:HERE";
    let output = shell
        .args(["-Command", script])
        .env("STAND_INS", powershell::file("collector/Alma.ps1"))
        .env("HERE", scratch.path())
        .output()
        .unwrap();
    assert!(
        output.status.success() && !String::from_utf8_lossy(&output.stdout).contains("Not read"),
        "{output:?}"
    );
    let said = callboard(&["import", &path(""), "-o", &path("prod")]);
    assert!(said.out.contains("ALMA: 3 nodes, 5 roles, 28 resources and 3 accounts"), "{said:?}");
    // The sample is of an earlier collector, which did not ask for these.
    let mut estate = fs::read_to_string(path("prod/estate.toml")).unwrap();
    for (line, count) in [
        ("subnet-mask = \"255.255.255.0\"\n", 8),
        ("embedded-failure-action = 2\n", 28),
        ("package-count = 0\n", 1),
        ("ms-ds-supported-encryption-types = 0\n", 3),
    ] {
        assert_eq!(estate.matches(line).count(), count);
        estate = estate.replace(line, "");
    }
    let [now, then] = [estate, text(&imported(&samples(COLLECTED)))].map(|estate| {
        assert_eq!(estate.matches("\nread-at = ").count(), 1);
        let (estate, _) = estate.split_once("\n\n[[import-warning]]\nkind = \"unasked\"\n").unwrap();
        estate.lines().filter(|line| !line.starts_with("read-at = ")).collect::<Vec<_>>().join("\n")
    });
    let (then, warning) = then.split_once("\n\n[[import-warning]]\ncould-decide = false\n").unwrap();
    assert!(warning.lines().count() == 2 && warning.contains("`shared_volumes`"), "{warning}");
    assert_eq!(now, then);
    assert!(
        callboard(&["redact", &path("prod/estate.toml"), "-o", &path("copy")]).out.contains("has the same")
    );
    let copy = fs::read_to_string(path("copy/estate.toml")).unwrap().to_lowercase();
    assert_eq!(["alma", "7bb2d3b9", "1111111111", "sales"].iter().find(|word| copy.contains(**word)), None);
}

#[test]
fn a_transcript_may_have_colors_json_and_rows_without_their_gaps() {
    let found = imported(&pasted(
        "PS> Get-ClusterGroup | ConvertTo-Json -Compress\n{\"Name\":\"Old SQL\",\"OwnerNode\":\"N1\",\"Priority\":\"3,000\"}\nPS> Get-ClusterResource\n\
\u{1b}[32;1mName State OwnerGroup ResourceType\u{1b}[0m\nSQL Server (X) Failed Old SQL SQL Server\n",
    ));
    assert_has(
        &found,
        &[
            ("group/Old SQL/priority", "3000"),
            ("resource/SQL Server (X)/group", "Old SQL"),
            ("resource/SQL Server (X)/type", "SQL Server"),
        ],
    );
    assert_eq!(found.notes.findings[0].place, "pasted.txt:5");
    let report = imported(&pasted("<html><title>Failover Cluster Validation Report</title></html>"));
    assert!(
        report.files.0.is_empty() && report.notes.findings[0].text.contains("it is a validation report; ")
    );
}

fn nodes_of(cluster: &str, rows: &str) -> String {
    format!("PS C:\\> Get-ClusterNode -Cluster {cluster}\n\nName ID State\n---- -- -----\n{rows}\n")
}

#[test]
fn what_follows_a_table_is_listed_and_becomes_no_name() {
    for words in ["Thx", "Any ideas?\nBob", "k2==", "Get-ClusterGroup : The cluster service is not running."]
    {
        let found = imported(&pasted(&nodes_of("PROD", &format!("SQ1  1  Up\n{words}"))));
        assert!(text(&found).contains("name = \"SQ1\"") && found.counts[0] == 1, "{words}");
        assert!(
            [found.notes.not_understood, found.notes.findings]
                .concat()
                .iter()
                .any(|note| note.place == "pasted.txt:6"),
            "{words}"
        );
    }
    let key = "Object        Name       Value\n------        ----       -----\nCloud Witness PrimaryKey abcdefgh\nplanted==\n";
    assert!(!format!("{:?}", imported(&pasted(key)).notes).contains("planted"));
}

#[test]
fn a_quarantined_or_isolated_node_is_down_and_the_finding_says_why() {
    for state in ["Quarantined", "Isolated"] {
        let found = imported(&pasted(&nodes_of("PROD", &format!("SQ1  1  Up\nSQ2  2  {state}"))));
        assert_has(&found, &[("node/SQ2/state", "Down")]);
        assert_eq!(found.notes.findings[0].text, format!("node `SQ2` is {state} (Down in the estate)"));
    }
}

#[test]
fn a_remark_behind_a_value_of_a_list_is_dropped() {
    for remark in ["   (we never changed it)", " (default)", " <- too low?", " # see ticket 12"] {
        let list = format!(
            "\nPS> Get-Cluster | fl *\nName                : PROD\nSameSubnetThreshold : 7{remark}\n"
        );
        let found = imported(&pasted(&(nodes_of("PROD", "SQ1  1  Up") + &list)));
        assert_has(&found, &[("cluster/same-subnet-threshold", "7")]);
    }
}

#[test]
fn an_imported_estate_without_a_release_points_to_the_option() {
    let estate = b"unknown = ['windows-server']\n[[node]]\nname = 'N1'\n".to_vec();
    let files = callboard_tests::Overlay(BTreeMap::from([("-".to_owned(), estate)]));
    let out = callboard_tests::callboard_on(files, &["validate", "-"]).out;
    assert!(out.contains("--windows-server"), "{out}");
}

#[test]
fn a_sweep_says_that_shared_volumes_are_not_simulated() {
    let paste = "Name,Id,State,NodeWeight\nN1,1,Up,1\nN2,2,Up,1\nN3,3,Up,1\nPS> Get-ClusterSharedVolume\n\
                 Name           State  Node\n----           -----  ----\nCluster Disk 1 Online N2\n";
    let estate = text(&imported(&pasted(paste))).into_bytes();
    let files = callboard_tests::Overlay(BTreeMap::from([("-".to_owned(), estate)]));
    let out = callboard_tests::callboard_on(files, &["sweep", "-", "--typical"]).out;
    assert!(out.contains("paused or redirected I/O"), "{out}");
}

#[test(thorough)]
fn a_command_or_an_estate_that_people_wrote_tells_two_clusters_apart() {
    let with = |other| pasted(&(nodes_of("PROD", "SQ1  1  Up") + &nodes_of(other, "SQ2  2  Up")));
    let nodes = |other, wanted| {
        try_into(&MemoryFiles::default(), &with(other), wanted).map(|found| found.counts[0]).ok()
    };
    assert_eq!([nodes("TEST", None), nodes("TEST", Some("test"))], [None, Some(1)]);
    assert_eq!(["'prod.example.org'", "SQ1", "$name"].map(|other| nodes(other, None)), [Some(2); 3]);
    let written = MemoryFiles([("estate.toml".to_owned(), b"[cluster]\nname = 'BERTA'\n".to_vec())].into());
    assert!(
        matches!(try_into(&written, &samples(COLLECTED), None), Err(ImportError::Refused(why)) if why.contains("BERTA"))
    );
}
