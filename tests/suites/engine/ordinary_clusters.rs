//! Clusters as people have them: several subnets, Setup's names, facts that nobody wrote down, more than one SSIS.

use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::Id;
use callboard_sim::model::object::Object;
use callboard_sim::sweep::{Settings, explore_promises, vocabulary};
use callboard_tests::answers::{shown, shown_under};
use callboard_tests::fresh::read;
use callboard_tests::{Overlay, callboard_on};
use serde_json::{Value, json};
use toml::Table;

const PATH: &str = "scenarios/estates/changed.toml";

/// A shipped estate with changes, and further files beside it.
#[derive(Clone)]
struct Changed {
    estate: Table,
    files: Vec<(&'static str, String)>,
}

impl Changed {
    fn of(name: &str) -> Changed {
        Changed {
            estate: read(&format!("scenarios/estates/{name}.toml")).parse().unwrap(),
            files: Vec::new(),
        }
    }

    fn entry(&mut self, list: &str, name: &str) -> &mut Table {
        let entries =
            self.estate.entry(list).or_insert(toml::Value::Array(Vec::new())).as_array_mut().unwrap();
        let at = entries.iter().position(|entry| entry["name"].as_str() == Some(name)).unwrap_or_else(|| {
            entries.push(Table::from_iter([("name".to_owned(), name.into())]).into());
            entries.len() - 1
        });
        entries[at].as_table_mut().unwrap()
    }

    /// Sets keys, separated by semicolons; `-key` removes one. Without a list they are those of the top.
    fn with(mut self, list: &str, name: &str, keys: &str) -> Changed {
        let table = if list.is_empty() { &mut self.estate } else { self.entry(list, name) };
        for key in keys.split("; ") {
            match key.strip_prefix('-') {
                Some(key) => drop(table.remove(key).unwrap()),
                None => table.extend(key.parse::<Table>().unwrap()),
            }
        }
        self
    }

    fn and(mut self, name: &'static str, text: impl Into<String>) -> Changed {
        self.files.push((name, text.into()));
        self
    }

    /// The JSON of a command; `|` separates its words.
    fn ask(&self, line: &str) -> Value {
        let files = self
            .files
            .iter()
            .map(|(name, text)| (format!("scenarios/estates/{name}"), text.clone()))
            .chain([(PATH.to_owned(), self.estate.to_string())]);
        let mut words: Vec<&str> = line.split('|').chain(["--format", "json"]).collect();
        words.insert(if words[0] == "explain" { 2 } else { 1 }, PATH);
        let said =
            callboard_on(Overlay(files.map(|(name, text)| (name, text.into_bytes())).collect()), &words);
        serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{line}: {}", said.err))
    }

    #[track_caller]
    fn says(&self, line: &str, words: &str) {
        let answer = shown(&self.ask(line)["answer"]);
        assert!(answer.contains(words), "{line}: {answer}");
    }

    fn verdict(&self, verbs: &str) -> Value {
        self.ask(&format!("what-if|{verbs}"))["answer"]["verdict"].take()
    }

    fn codes(&self, severity: &str) -> Vec<String> {
        let report = self.ask("validate");
        let found = report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] == severity);
        found.map(|one| one["rule"].as_str().unwrap().to_owned()).collect()
    }
}

const NONE: [&str; 0] = [];

fn export(keys: &str) -> String {
    format!(
        "Windows Registry Editor Version 5.00\n\n{}\n",
        keys.replace('[', r"[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft")
    )
}

#[test(thorough)]
fn two_subnets_are_healthy_and_every_role_has_its_outage() {
    let estate = Changed::of("two-subnets");
    assert_eq!(
        [estate.codes("error"), estate.codes("warning")]
            .concat()
            .iter()
            .filter(|code| *code != "CLU007")
            .count(),
        0
    );
    assert_eq!(estate.ask("sweep")["promises"][0]["held"], true);
    estate.says("sample|--runs|200", "99.9");
    let lost = estate.ask("what-if|node-power-off|DB1");
    let outages = lost["run"]["role_outages"].as_array().unwrap();
    let roles: Vec<_> = outages.iter().map(|one| one["role"].as_str().unwrap()).collect();
    assert_eq!(roles, ["DBDTC", "Orders", "SQL Server (MSSQLSERVER)"]);
    assert!(outages.iter().all(|one| one["from_ms"] == 0 && one["to_ms"].is_u64()));
    // The group, the name and the address stop in 1 s each, and start in 1, 5 and 8 s.
    assert_eq!(
        estate.ask("what-if|move|Orders|to=DB3")["run"]["role_outages"],
        json!([{ "role": "Orders", "resources": ["Orders"], "from_ms": 0, "to_ms": 17_000 }])
    );
    let west = estate.with("group", "Orders", "owner-node = 'DB3'").ask("diff|shipped:two-subnets");
    assert!(
        west["differences"]
            .as_array()
            .unwrap()
            .iter()
            .all(|one| !one["stops"].to_string().contains("Orders IP"))
    );
}

#[test(thorough)]
fn a_helper_that_is_switched_off_is_no_outage_and_a_database_is() {
    let promised = Changed::of("two-subnets").with(
        "",
        "",
        "promise = [{ group = 'SQL Server (SALES)', is = 'Online', after = 'any-one-loss' }]",
    );
    let held = |off| {
        promised.clone().with("resource", off, "state = 'Offline'").ask("sweep|--only|nodes")["promises"][0]["held"].take()
    };
    assert_eq!([held("SQL Server Agent (SALES)"), held("SQL Server (SALES)")], [true, false]);
}

#[test(thorough)]
fn no_command_refuses_a_name_that_a_role_and_a_resource_share() {
    let estate = Changed::of("two-subnets");
    estate.says("what-if|offline|orders", "means the role here");
    for line in [
        "what-if|online|Orders",
        "what-if|fail|Orders",
        "what-if|restart|resource:Orders",
        "what-if|move|ROLE:Orders",
        "what-if|set|Orders|property=failover-threshold|value=3",
        "what-if|set|Orders|property=restart-threshold|value=3",
        "sample|--runs|2|--of|resource:Orders",
        "sample|--runs|2|--of|role:Orders",
        "explain|state|resource:Orders",
        "explain|placement|role:Orders",
    ] {
        estate.says(line, "Orders");
    }
}

#[test(thorough)]
fn a_disk_that_lists_nothing_is_unknown_and_an_empty_one_is_wrong() {
    let unlisted = Changed::of("ssis-own-role").with("resource", "Disk P", "-file; -folder").with(
        "",
        "",
        "promise = [{ resource = 'SSIS', is = 'as-intended', after = 'any-one-loss' }]",
    );
    assert_eq!(
        [unlisted.verdict("move|ISG"), unlisted.verdict("client-list|C1|store=file-system")],
        ["unknown"; 2]
    );
    assert_eq!(unlisted.verdict("move|SQLG"), "yes");
    assert_eq!(unlisted.codes("error"), NONE);
    assert_eq!(unlisted.ask("sweep")["promises"][0]["held"], Value::Null);
    let empty = unlisted.with("resource", "Disk P", "file = []");
    assert_eq!(empty.verdict("move|ISG"), "no");
    assert!(empty.codes("error").contains(&"SSIS017".to_owned()));
}

#[test(thorough)]
fn a_checkpoint_carries_the_ignorance_of_the_node_that_it_was_taken_from() {
    let without = |node| Changed::of("ssis-own-role").with("node", node, "-registry").verdict("move|ISG");
    assert_eq!([without("N2"), without("N1")], ["unknown", "yes"]);
}

#[test(thorough)]
fn a_key_that_was_not_read_gives_no_finding_and_no_verdict() {
    let none = Changed::of("two-subnets").with("resource", "DBFS", "-depends-on");
    assert_eq!(none.codes("error"), ["CLU016"]);
    let unread = none.with("resource", "DBFS", "unknown = ['depends-on', 'possible-owners']");
    assert_eq!(unread.codes("error"), NONE);
    assert_eq!([unread.verdict("move|DBFS"), unread.verdict("move|DBDTC")], ["unknown", "yes"]);
    unread.says("sweep|--only|nodes", "Get-ClusterOwnerNode");
    assert_eq!(
        unread.clone().with("resource", "DBFS", "possible-owners = ['DB1', 'DB2']").verdict("move|DBFS"),
        "yes"
    );
    assert_eq!(
        unread.with("resource", "DBFS", "unknown = ['owners']").codes("error").last().unwrap(),
        "SYN006"
    );
    let services = Changed::of("ssis-own-role").with("node", "N1", "-service; unknown = ['service']");
    assert_eq!(services.codes("error"), NONE);
    assert_eq!(services.verdict("move|ISG"), "unknown");
    let witness = Changed::of("ssis-own-role").with(
        "",
        "",
        "quorum = { unknown = ['quorum-resource'] }; cluster = { dynamic-quorum = 0 }",
    );
    assert_eq!(witness.verdict("node-power-off|N1"), "unknown");
}

#[test(thorough)]
fn answers_name_the_errors_of_their_roles() {
    let estate = Changed::of("two-subnets").with("resource", "MSDTC-DBDTC", "depends-on = ['DBDTC']");
    estate.says("what-if|move|DBDTC", "no Physical Disk");
    for line in ["sweep|--only|nodes", "sample|--runs|2"] {
        estate.says(line, "CLU016");
    }
    let other = estate.ask("what-if|move|DBFS")["answer"].take();
    assert!(["CLU016", "no Physical Disk"].iter().all(|words| !shown(&other).contains(words)));
}

#[test(thorough)]
fn disks_that_stay_behind_keep_a_move_from_ending_green() {
    let estate = Changed::of("two-subnets")
        .with("group", "Available Storage", "owner-node = 'DB1'")
        .with("resource", "Cluster Disk 1", "group = 'Available Storage'")
        .with(
            "resource",
            "SQL Server",
            "depends-on = ['SQL Network Name (SQLA)']; possible-owners = ['DB1', 'DB2']",
        );
    estate.says("what-if|move|SQL Server", "may not work on DB2");
    assert_eq!([estate.verdict("move|SQL Server"), estate.verdict("move|DBFS")], ["unknown", "yes"]);
    estate.says("diff|shipped:two-subnets", "BETTER  fixed in");
    assert!(
        !estate
            .with("resource", "Cluster Disk 1", r"volumes = ['C:\ClusterStorage\Volume1']")
            .codes("warning")
            .contains(&"CLU027".to_owned())
    );
}

#[test(thorough)]
fn a_registry_key_is_missing_only_where_the_export_could_have_it() {
    let estate = |first: &str, second: &str| {
        Changed::of("two-subnets")
            .with("node", "DB1", "registry = '1.reg'")
            .with("node", "DB2", "registry = '2.reg'")
            .and("1.reg", export(first))
            .and("2.reg", export(second))
    };
    let found = |estate: Changed| estate.codes("warning").iter().filter(|code| *code == "CLU029").count();
    let provider = r"[\SQL Server Cryptographic Provider]";
    assert_eq!(
        [provider, "[]", r"[\Microsoft SQL Server]"].map(|second| found(estate(provider, second))),
        [0, 3, 0]
    );
    let mode = |mode| {
        format!("[\\Microsoft SQL Server\\MSSQL15.SALES\\MSSQLServer]\n\"LoginMode\"=dword:0000000{mode}")
    };
    let differs = estate(&mode(1), &mode(2));
    assert_eq!(
        [differs.verdict("move|SQL Server (SALES)"), differs.verdict("move|SQL Server")],
        ["unknown", "yes"]
    );
    assert_eq!(found(differs.with("", "", r"checkpoint = [{ resource = 'SQL Network Name (SQLB)', key = 'Software\Microsoft\Microsoft SQL Server\MSSQL15.SALES\MSSQLServer' }]")), 0);
}

#[test]
fn an_overload_is_reported_however_it_comes_about() {
    let estate = ["SQL Server", "SQL Server (SALES)", "Orders"]
        .iter()
        .fold(Changed::of("two-subnets"), |estate, one| {
            estate.with("resource", one, "load = { memory = 40 }")
        })
        .with("", "", "nodes = { capacity = { memory = 100 } }");
    estate.says("what-if|move|SQL Server (SALES)|--then|move|SQL Server (SALES)", "DB1 is overloaded");
    assert!(!estate.ask("what-if|move|Orders|to=DB3")["answer"].to_string().contains("overloaded"));
    let drill = "title = 'x'\nestate = 'changed.toml'\nscript = [{ at = 0, do = 'move', target = 'Orders', to = 'DB3' }]";
    let small = estate
        .with("node", "DB3", "capacity = { memory = 10 }")
        .with("group", "Orders", "preferred-owners = ['DB1', 'DB2']")
        .and("drill.toml", drill);
    assert!(
        small.ask("validate|scenarios/estates/drill.toml").to_string().contains("17 s into the scenario")
    );
}

#[test(thorough)]
fn of_two_ssis_services_each_keeps_its_own_settings() {
    let entries = export(&[(130, 'P'), (120, 'S')].map(|(release, drive)| format!("[\\Microsoft SQL Server\\{release}\\SSIS\\ServiceConfigFile]\n@=\"{drive}:\\\\SSIS\\\\MsDtsSrvr.ini.xml\"\n")).concat());
    let node = "registry = 'both.reg'; service = [{ name = 'MsDtsServer130', start-type = 'Manual' }, { name = 'MsDtsServer120', start-type = 'Manual' }]";
    let checkpoint = |resource, release| {
        format!(
            r"{{ resource = '{resource}', key = 'SOFTWARE\Microsoft\Microsoft SQL Server\{release}\SSIS\ServiceConfigFile' }}"
        )
    };
    let estate = Changed::of("ssis-own-role").and("both.reg", entries).with("node", "N1", node).with("node", "N2", node)
  .with("resource", "Disk S", r"file = [{ path = 'S:\SSIS\MsDtsSrvr.ini.xml', from = 'k2/MsDtsSrvr.ini.xml' }]; folder = [{ path = 'S:\Packages', packages = ['Old'] }]")
  .with("resource", "Old SSIS", "type = 'Generic Service'; group = 'SQLG'; service-name = 'MsDtsServer120'; depends-on = ['SQL Server']")
  .with("client", "C1", "connects-to = 'SQLV1'")
  .with("", "", &format!("checkpoint = [{}, {}]", checkpoint("SSIS", 130), checkpoint("Old SSIS", 120)))
  .with("", "", r"ssis.intended = { configuration-file = 'P:\SSIS\MsDtsSrvr.ini.xml', store-path = 'P:\Packages' }");
    assert_eq!(estate.codes("error"), NONE);
    assert_eq!(estate.verdict("move|SQLG|--then|client-load|C1|store=file-system|package=Old"), "yes");
}

#[test]
fn ssis_outside_the_cluster_finds_a_package_in_any_of_its_folders() {
    let folders = ["SQLA", r"SQLB\SALES"].map(|server| format!("<Folder xsi:type=\"SqlServerFolder\"><Name>{server}</Name><ServerName>{server}</ServerName></Folder>")).concat();
    let file = read("scenarios/estates/k2d/MsDtsSrvr.ini.xml")
        .replace("<TopLevelFolders>", &format!("<TopLevelFolders>{folders}"));
    let estate = Changed::of("two-subnets").and("all.xml", file)
  .with("node", "DB3", r"service = [{ name = 'MsDtsServer150' }]; file = [{ path = 'C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.ini.xml', from = 'all.xml' }]")
  .with("resource", "SQL Server (SALES)", "packages = ['Load']").with("client", "C", "computer = 'DB3'; connects-to = 'DB3'");
    assert_eq!(
        ["Load", "Other"]
            .map(|package| estate.verdict(&format!("client-load|C|store=msdb|package={package}"))),
        ["yes", "no"]
    );
    let without_sales = |estate: Changed| {
        estate.ask("what-if|offline|SQL Server (SALES)|--then|client-list|C|store=msdb")["run"]["clients"][0]
            ["verdict"]
            .take()
    };
    assert_eq!(without_sales(estate.clone()), "allowed");
    assert_eq!(
        without_sales(estate.with("", "", r"ssis.intended.server-name = 'SQLB\SALES'")),
        "unavailable"
    );
}

#[test]
fn a_short_interruption_of_the_standby_node_is_a_point_of_failure() {
    let estate = Changed::of("ag2w");
    estate.says("sweep", "all adapters of N2 lose their link for 1 s");
    assert_eq!(estate.ask("what-if|network-cut|N2")["run"]["role_outages"], json!([]));
}

#[test]
fn a_promise_that_survives_the_loss_of_the_standby_node_breaks_when_it_is_interrupted() {
    let promise = "promise = [{ group = 'Role', is = 'Online', within = 1, after = 'any-one-fault' }]";
    let text = Changed::of("ag2w").with("", "", promise).estate.to_string();
    let files = Overlay([(PATH.to_owned(), text.into_bytes())].into());
    let estate = callboard_validator::check::estate(&files, PATH).estate.unwrap();
    let is_broken = [vocabulary::scenario, vocabulary::scenario_with_temporary_faults].map(|faults| {
        let mut scenario = faults(&estate, &[FaultClass::Nodes, FaultClass::Networks]).unwrap();
        scenario.script.retain(|line| line.action.target().0 == Object::Node(Id::from_index(1)));
        explore_promises(&scenario, &Settings::default()).breach_of(0).is_some()
    });
    assert_eq!(is_broken, [false, true]);
}

#[test]
fn a_resume_does_not_fetch_back_a_drained_role_that_was_moved_by_hand() {
    let outages = |between: &str| {
        let said =
            Changed::of("n3").ask(&format!("what-if|drain|N1|then|{between}resume|N1|failback=immediate"));
        said["run"]["role_outages"].as_array().unwrap().iter().filter(|one| one["role"] == "A").count()
    };
    assert_eq!([outages(""), outages("move|A|to=N3|then|")], [2, 2]);
}

#[test(thorough)]
fn local_service_has_no_identity_in_the_domain() {
    let has_none = |account: &str| {
        Changed::of("ssis-own-role")
            .with(
                "node",
                "N2",
                &format!(
                    "service = [{{ name = 'MsDtsServer130', start-type = 'Manual', account = '{account}' }}]"
                ),
            )
            .ask("hop")
            .to_string()
            .contains("no identity in the domain")
    };
    assert_eq!(
        [r"NT AUTHORITY\LOCAL SERVICE", "LocalService", r".\ssis", "NetworkService", "LocalSystem"]
            .map(has_none),
        [true, true, true, false, false]
    );
}

#[test(thorough)]
fn a_release_has_only_its_own_properties_and_size() {
    let later = |estate: Changed| {
        estate
            .with("", "", "windows-server = '2008 R2'")
            .codes("warning")
            .iter()
            .filter(|code| *code == "SYN011")
            .count()
    };
    let base = || Changed::of("ssis-own-role");
    assert_eq!(
        later(base().with("group", "ISG", "group-start-delay = 5; default-owner = 1").with(
            "",
            "",
            "cluster = { cluster-group-wait-delay = 5, group-dependency-timeout = 5 }"
        )),
        4
    );
    assert_eq!(
        [16, 17].map(|count| later((3..=count).fold(base(), |estate, id| estate.with(
            "node",
            &format!("N{id}"),
            "node-weight = 1"
        )))),
        [0, 1]
    );
}

#[test]
fn the_address_of_the_other_subnet_is_offline_and_healthy() {
    let estate = Changed::of("two-subnets").with("resource", "Orders IP West", "state = 'Offline'");
    let role = &estate.ask("what-if|move|Orders|to=DB3")["answer"]["roles"][0];
    assert_eq!((&role["offline_ms"], &role["node"]), (&json!(17_000), &json!("DB3")));
    // The name takes an address along that was added and never started (MS-CMRP 3.1.4.2.18).
    let added = estate.with("resource", "Orders IP West", "persistent-state = 0");
    assert_eq!(added.ask("what-if|move|Orders|to=DB3")["answer"]["roles"][0], *role);
}

#[test(thorough)]
fn a_name_that_changes_its_subnet_needs_dns() {
    let estate = Changed::of("two-subnets");
    estate.says("what-if|move|Orders|to=DB3", "without MultiSubnetFailover=True");
    estate.says("what-if|dns-loss|then|move|Orders|to=DB3", "the new address was not registered");
    assert_eq!(
        ["DB3", "DB2"].map(|to| estate.verdict(&format!("dns-loss|then|move|Orders|to={to}"))),
        ["unknown", "yes"]
    );
}

#[test(thorough)]
fn a_paused_partner_is_named_as_the_cause() {
    let estate = Changed::of("two-subnets").with("node", "DB2", "state = 'Paused'");
    estate.says("what-if|node-power-off|DB1", "Resume-ClusterNode -Name 'DB2'");
    estate.says("what-if|patch|DB1", "resume node DB2");
}

#[test(thorough)]
fn a_risk_ends_when_a_node_that_was_paused_from_the_start_is_resumed() {
    let estate = Changed::of("ag2w").with("node", "N1", "state = 'Paused'");
    estate.says("what-if|patch|N1", "while N1 is unavailable, the whole cluster would stop if N2");
    assert!(
        estate.ask("what-if|patch|N1")["answer"]["risks"]
            .as_array()
            .unwrap()
            .iter()
            .all(|risk| risk["while_away"] == json!(["N1"]))
    );
    Changed::of("ag2w").says(
        "what-if|witness-loss|then|patch|N1",
        "while N1 is paused or down, the whole cluster would stop if N1",
    );
}

#[test(thorough)]
fn only_a_role_that_served_comes_back_and_only_unaided_by_itself() {
    let estate = Changed::of("two-subnets");
    let outage = |line: &str| shown_under(&estate.ask(line)["answer"], &["outage"]);
    let aided = outage("what-if|offline|DBFS|then|online|DBFS|then|move|DBDTC");
    assert!(aided.contains("2 roles") && !aided.contains("automatically"), "{aided}");
    assert!(outage("what-if|move|DBFS|then|move|DBDTC").contains("automatically"));
    let idle = estate.with("resource", "File Server (DBFS)", "state = 'Offline'");
    idle.says("what-if|move|DBFS", "no other role is interrupted");
}

#[test]
fn nobody_is_told_to_set_the_owners_of_an_availability_group() {
    let manual = Changed::of("ag2w").with("resource", "AG", "possible-owners = ['N1']");
    manual.says("what-if|node-power-off|N1", "a synchronous replica");
    assert!(manual.ask("validate").to_string().contains("a synchronous replica"));
}

#[test]
fn without_ssis_no_hop_is_blocked() {
    Changed::of("two-subnets").says("hop", "no SSIS service");
}

#[test(thorough)]
fn a_configuration_that_only_the_checkpoint_names_is_checked() {
    let saved = export("[\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile]\n@=\"S:\\\\saved.xml\"");
    let estate = Changed::of("ssis-same-role")
        .and("saved.reg", saved)
        .with("", "", r"checkpoint = [{ resource = 'SSIS', key = 'SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile', copy = 'saved.reg' }]")
        .with("resource", "Disk S", r"file = [{ path = 'S:\saved.xml', from = 'k2/server-is-node.ini.xml' }]");
    let findings = estate.ask("validate")["findings"].to_string();
    assert!(findings.contains("server-is-node.ini.xml"), "{findings}");
}
