//! Plans for databases, listeners, options and whole availability groups, and what they tell a change board.

use callboard_tests::answers::labelled;
use callboard_tests::changes::TestFolder;
use callboard_tests::groups::*;
use callboard_tests::json::{items, step_titles};
use serde_json::Value;

/// The statements of a plan or of its undo (`sql`, `undo_sql`), each as `SERVER: TEXT`.
fn statements(plan: &Value, way: &str) -> Vec<String> {
    let actions = items(&plan["steps"])
        .iter()
        .flat_map(|step| items(&step["changes"]))
        .flat_map(|one| items(&one[way]));
    actions
        .filter_map(|one| Some(format!("{}: {}", one["server"].as_str()?, one["statement"].as_str()?)))
        .collect()
}

fn assert_statements(name: &str, found: &[String], expected: &[&str]) {
    let fits = |(found, expected): (&String, &&str)| {
        let (server, text) = expected.split_once(": ").unwrap();
        found.starts_with(&format!("{server}: ")) && found.contains(text)
    };
    assert!(found.len() == expected.len() && found.iter().zip(expected).all(fits), "{name}: {found:#?}");
}

fn kinds(list: &Value) -> Vec<&str> {
    items(list).iter().map(|one| one["kind"].as_str().unwrap()).collect()
}

#[test(thorough)]
fn ordinary_changes_are_rehearsed_statements_with_a_way_back() {
    let all = ordinary();
    assert!(all.len() >= 20);
    for (name, change, expected) in all {
        let (said, plan) = change.plan("");
        assert_eq!(said.code, 0, "{name}: {}", said.out);
        assert_statements(name, &statements(&plan, "sql"), expected);
        for step in items(&plan["steps"]) {
            assert!(step["simulated"] == true && step["no_way_back"].is_null(), "{name}: {}", step["title"]);
            for change in items(&step["changes"]).iter().filter(|one| one["sql"].is_array()) {
                let has_effect = |way: &str| items(&change[way]).iter().any(|one| one["effect"].is_object());
                // Before SQL Server 2025, nothing takes a routing address away.
                let stays = change["what"].to_string().contains("read-only-routing-url");
                let is_read = change["read"]["command"] == "Read-Owner"
                    || has_effect("sql") && (stays || has_effect("undo_sql"));
                assert!(is_read, "{name}: nothing shows the effect of {}", change["what"]);
            }
            let commands: String =
                items(&step["changes"]).iter().map(|one| one["do"]["command"].to_string()).collect();
            assert!(
                !commands.contains("-ClusterResource") && !commands.contains("-ClusterGroup"),
                "{name}: {commands}"
            );
        }
    }
}

#[test(thorough)]
fn the_undo_of_a_removal_joins_the_old_copies() {
    let plan = between(&[], &[&resource("Orders AG", "databases = ['Orders']")]).plan("").1;
    let expected = [
        "N1: ADD DATABASE [Billing]",
        "N2: [Billing] SET HADR AVAILABILITY",
        "N3: [Billing] SET HADR AVAILABILITY",
    ];
    assert_statements("undo", &statements(&plan, "undo_sql"), &expected);
}

#[test(thorough)]
fn a_release_gets_only_the_statements_that_it_has() {
    let old = "sql-server = '2014'";
    let plan = between(&[old], &[old, STOCK]).plan("").1;
    assert!(!statements(&plan, "sql").concat().contains("SEEDING_MODE"));
    assert!(plan["steps"][0]["changes"][0]["by_hand"]["task"].as_str().unwrap().contains("WITH NORECOVERY"));

    let local = replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC)]);
    let plan = between(&[], &[&local, ONE_ADDRESS]).plan("").1;
    assert_statements(
        "2019",
        &statements(&plan, "sql"),
        &["N1: REMOVE REPLICA", "N1: REMOVE LISTENER", "N1: ADD LISTENER"],
    );
    assert_eq!(plan["interruptions"][0]["of"], "ORDLSN");
    assert_eq!(plan["interruptions"][0]["waits_for_person"], true);
}

#[test(thorough)]
fn a_database_moves_to_a_new_group_only_on_its_primary() {
    let to_new_group = |node: &str| {
        let group = format!(
            "group = [{{ name = 'HR', owner-node = '{node}' }}]
            resource = [{{ name = 'Orders AG', databases = ['Orders'] }},
                {{ name = 'HR', type = 'SQL Server Availability Group', group = 'HR', databases = ['Billing'] }}]"
        );
        let more = ["N1", "N2"].map(|name| {
            format!(", {{ availability-group = 'HR', replica-server-name = '{name}', {AUTOMATIC} }}")
        });
        let all = format!("{}{}]", with_keys([""; 3]).trim_end_matches(']'), more.concat());
        between(&[], &[&group, &all]).plan("")
    };
    let expected = [
        "N1: REMOVE DATABASE",
        "N1: CREATE AVAILABILITY GROUP [HR]",
        "N2: JOIN",
        "N2: SET HADR AVAILABILITY GROUP = [HR]",
        "N2: GRANT",
    ];
    assert_statements("HR", &statements(&to_new_group("N1").1, "sql"), &expected);
    let (said, _) = to_new_group("N2");
    assert!(said.code == 1 && said.out.contains("Billing is RESTORING on N2"), "{}", said.out);
}

#[test(thorough)]
fn what_cannot_work_is_not_ready() {
    let group = |keys| resource("Orders AG", keys);
    let [of_2014, of_2016] = ["sql-server = '2014'", "sql-server = '2016'"];
    let (locked_out, down) =
        (with_keys(["", "granted-to-system = []", ""]), "node = [{ name = 'N3', state = 'Down' }]");
    let basic =
        [replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC)]), group("basic = true, databases = ['Orders']")];
    let plain = between(&[], &[]).read("current.toml");
    let url_of_n2 =
        |url: &str| with_keys(["", &format!("endpoint-url = '{url}'"), "endpoint-url = 'TCP://n3:5022'"]);
    let refusals: [(TestFolder, &str); 18] = [
        (between(&[&url_of_n2("TCP://n2:5022")], &[&url_of_n2("TCP://n2:5023")]), "listens on port 5023"),
        (
            between(&[&url_of_n2("TCP://n2:5022")], &[&url_of_n2("tcp://N3:5022")]),
            "cannot both have the endpoint",
        ),
        (
            between(
                &[],
                &[&resource("Orders IP Main", "address = '10.0.0.5', subnet-mask = '255.255.255.0'")],
            ),
            "is not in 192.0.2.0/24",
        ),
        (
            between(
                &[],
                &[&resource("Orders IP Main", "address = '192.0.2.9', subnet-mask = '255.255.0.0'")],
            ),
            "has the mask",
        ),
        (between(&[], &[&with_keys(["granted-to-system = []", "", ""])]), "N1 cannot take over"),
        (TestFolder::between(&plain, &plain.replace("Orders AG", "Sales AG")), "No statement renames"),
        (
            between(&[of_2016], &[of_2016, &group("required-synchronized-secondaries-to-commit = 1")]),
            "came with 2017",
        ),
        (between(&[of_2014], &[of_2014, &group("db-failover = 1")]), "came with 2016"),
        (between(&[], &[&group("required-synchronized-secondaries-to-commit = 2")]), "commits nothing"),
        (between(&[], &[ONE_ADDRESS]), "N3 cannot take over"),
        (between(&[], &[&locked_out]), "N2 cannot take over"),
        (between(&[&locked_out], &[&locked_out, &primary("N2")]), "SYSTEM lacks permissions"),
        (between(&[down], &[down, STOCK]), "N3 does not run"),
        (between(&[], &[&group("databases = ['Billing', 'Orders', 'msdb']")]), "system database"),
        (between(&[&group("databases = false")], &[STOCK]), "not collected"),
        (between(&["replica = false"], &["replica = false", NO_LISTENER]), "not collected"),
        (between(&[], &[&group("contained = true")]), "No statement changes"),
        (between(&[&basic[0], &basic[1]], &[&basic[0], &basic[1], STOCK]), "basic"),
    ];
    for (change, reason) in refusals {
        let (said, plan) = change.plan("");
        assert!(
            said.code == 1 && plan["gate"]["reasons"].to_string().contains(reason),
            "{reason}: {}",
            said.out
        );
    }
}

#[test(thorough)]
fn the_first_warning_says_what_is_lost() {
    let all_synchronous = replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC), ("N3", MANUAL)]);
    let cases = [
        (
            between(&[], &[&replicas(&[("N1", MANUAL), ("N2", ASYNCHRONOUS), ("N3", ASYNCHRONOUS)])]),
            "can lose committed data",
        ),
        (between(&[], &[&primary("N3")]), "can lose committed data"),
        (between(&[&all_synchronous], &[]), "in another site"),
        (between(&[], &[&replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC)])]), "only backups remain"),
        (between(&[], &[&resource("ORDLSN", "dns-name = 'ORDERS'")]), "the name ORDLSN cannot connect"),
    ];
    for (change, words) in cases {
        let (said, _) = change.plan("");
        assert!(
            labelled(&said.out, &["Data", "Warning", "Risk"]).lines().next().unwrap().contains(words),
            "{}",
            said.out
        );
    }
    assert_eq!(kinds(&between(&[], &[&all_synchronous]).plan("").1["warnings"]), ["remote-commits"]);
}

#[test(thorough)]
fn a_plan_names_what_a_server_would_refuse_or_clients_would_notice() {
    let required = resource("Orders AG", "required-synchronized-secondaries-to-commit = 1");
    let (old, dtc) = ("sql-server = '2016'", resource("Orders AG", "dtc-support = 'PER_DB'"));
    let one_address = resource("ORDLSN", "register-all-providers-ip = 0");
    let priority = BASIC.replace("server-name = 'S2',", "server-name = 'S2', backup-priority = 80,");
    for (change, words, is_said) in [
        (between(&[&required], &[&required, STOCK]), "it takes no writes", true),
        (between(&[], &[STOCK]), "it takes no writes", false),
        (between(&[old], &[old, &dtc]), "Service Pack 2", true),
        (between(&[], &[&dtc]), "Service Pack 2", false),
        (between(&[], &[&one_address]), "only the address of ORDLSN that is online", true),
        (between(&[&one_address], &[]), "only the address of ORDLSN that is online", false),
        (TestFolder::between(BASIC, &priority), "has no effect", true),
    ] {
        let said = change.plan("").0;
        assert_eq!(said.out.contains(words), is_said, "{}", said.out);
    }
}

#[test(thorough)]
fn a_plan_names_the_clients_that_it_locks_out() {
    let replicas = |group: &str| {
        let modes = "availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'";
        format!(
            "{{ availability-group = '{group}', replica-server-name = 'N1', {modes}, primary-allow-connections = 'All' }},
             {{ availability-group = '{group}', replica-server-name = 'N2', {modes}, allow-connections = 'ALL' }},"
        )
    };
    let today = format!(
        "windows-server = '2022'\nsql-server = '2022'\nnode = [{{ name = 'N1' }}, {{ name = 'N2' }}]
         group = [{{ name = 'A', owner-node = 'N1' }}, {{ name = 'B', owner-node = 'N1' }}]
         resource = [
             {{ name = 'A', group = 'A', type = 'SQL Server Availability Group', databases = ['One', 'Stock'] }},
             {{ name = 'B', group = 'B', type = 'SQL Server Availability Group', databases = ['Two'], contained = true }},
         ]
         replica = [{}{}]",
        replicas("A"),
        replicas("B")
    );
    let moved = today.replace(", 'Stock'", "").replace("'Two'", "'Two', 'Stock'");
    let newer = today
        .replace("sql-server = '2022'", "sql-server = '2019'")
        .replace(", contained = true", "")
        .replace("{ name = 'N2' }", "{ name = 'N2', sql-server = '2022' }");
    let listener = |group: &str, needs: &str, more: &str| {
        let role = format!("group = '{group}', type");
        let resources = format!(
            "resource = [{more}
             {{ name = '{group}_192.0.2.5', {role} = 'IP Address', address = '192.0.2.5', subnet-mask = '255.255.255.0' }},
             {{ name = '{group}_L', {role} = 'Network Name', dns-name = 'L', depends-on = '[{group}_192.0.2.5]{needs}' }},"
        );
        today
            .replace(&role, &format!("depends-on = ['{group}_L'], {role}"))
            .replace("resource = [", &resources)
    };
    let far = "{ name = 'A_198.51.100.5', group = 'A', type = 'IP Address', address = '198.51.100.5', subnet-mask = '255.255.255.0' },";
    let (one_subnet, two_subnets) = (listener("A", "", ""), listener("A", " or [A_198.51.100.5]", far));
    let instance = |port: &str| {
        format!(
            "windows-server = '2022'\nsql-server = '2022'\nnode = [{{ name = 'N1' }}, {{ name = 'N2' }}]
             group = [{{ name = 'F' }}]
             resource = [
                 {{ name = 'IP', group = 'F', type = 'IP Address', address = '192.0.2.5', probe-port = 59999 }},
                 {{ name = 'V', group = 'F', type = 'Network Name', depends-on = ['IP'] }},
                 {{ name = 'Data', group = 'F', type = 'Physical Disk' }},
                 {{ name = 'SQL Server', group = 'F', type = 'SQL Server', depends-on = ['V', 'Data']{port} }},
             ]"
        )
    };
    for (current, desired, words, is_said) in [
        (&one_subnet, &listener("B", "", ""), "name L cannot connect to A", true),
        (&one_subnet, &two_subnets, "without MultiSubnetFailover=True", true),
        (&two_subnets, &one_subnet, "without MultiSubnetFailover=True", false),
        (&instance(""), &instance(", tcp-port = 14330"), "must use port 14330", true),
        (&instance(""), &instance(", tcp-port = 14330"), "load balancer", true),
        (&instance(""), &instance(", tcp-port = 1433"), "must use port", false),
        (&today, &today.replace("'One'", "'One', 'Distribution'"), "set up anew", true),
        (&today, &today.replace("'ALL'", "'READ_ONLY'"), "error 978", true),
        (&today.replace("'ALL'", "'NO'"), &today.replace("'ALL'", "'READ_ONLY'"), "error 978", false),
        (&today, &today.replace("'All'", "'READ_WRITE'"), "refuses clients with ApplicationIntent", true),
        (&today, &moved, "must connect through B, not A", true),
        (&today, &moved, "B is contained", true),
        (&today, &moved, "stay RESTORING", false),
        (&moved, &today, "is contained", false),
        (&newer.replace("'ALL'", "'NO'"), &newer, "cannot be read until", true),
    ] {
        let said = TestFolder::between(current, desired).plan("-v").0;
        assert_eq!(said.out.contains(words), is_said, "{words}\n{}", said.out);
    }
}

#[test(thorough)]
fn a_primary_that_is_lost_during_seeding_has_no_partner() {
    let plan = between(&[], &[STOCK]).plan("").1;
    assert!(plan["steps"][0]["failures"][1].as_str().unwrap().contains("a forced failover can lose data"));
    assert_eq!(kinds(&plan["warnings"]), ["seeding"]);
}

#[test(thorough)]
fn a_member_of_a_distributed_group_is_not_fully_rehearsed() {
    let member = resource("Orders AG", "distributed-group = 'Wide'");
    let plan = between(&[&member], &[&member, &primary("N2")]).plan("").1;
    assert_eq!(
        (kinds(&plan["warnings"]), &plan["answer"]["verdict"]),
        (vec!["distributed-group", "not-compared"], &"unknown".into())
    );
}

#[test]
fn the_site_of_a_new_witness_is_no_step() {
    let moved = r"share = [{ path = '\\FS2\w', site = 'Office' }]
        resource = [{ name = 'Witness', share-path = '\\FS2\w' }]";
    let plan = between(&[], &[moved]).plan("").1;
    assert_eq!((items(&plan["steps"]).len(), &plan["steps"][0]["who"]), (1, &"script".into()));
    assert_eq!(plan["gate"]["open"], true);
}

#[test(thorough)]
fn each_statement_of_the_check_list_is_a_block_of_its_own() {
    let change = between(&[], &[STOCK, &primary("N2")]).handed_over("");
    let (list, plan) =
        (change.read("checklist.md"), serde_json::from_str(&change.read("plan.json")).unwrap());
    for statement in [statements(&plan, "sql"), statements(&plan, "undo_sql")].concat() {
        assert!(
            list.contains(&format!("```sql\n{};\n```", statement.split_once(": ").unwrap().1)),
            "{statement}"
        );
    }
    let prose: String = list.split("```").step_by(2).collect();
    assert!(!prose.contains("ALTER AVAILABILITY GROUP "), "{prose}");
}

#[test(thorough)]
fn the_page_of_a_patch_plan_serves_a_change_board() {
    let change = between(&[], &[]);
    change.plan("--change patch");
    let report: Value = serde_json::from_str(&change.run("report @plan.json --format json").out).unwrap();
    let page = &report["plan"];
    let irreversible = items(&page["steps"]).iter().filter(|step| step["no_way_back"].is_string());
    assert_eq!(Vec::from_iter(irreversible.map(|step| &step["title"].as_str().unwrap()[..6])), ["Update"; 3]);
    assert_eq!(page["cluster"], "Two data centers");
    assert!(items(&page["warnings"]).iter().all(|one| one.to_string().contains("was not checked")), "{page}");
    assert!(
        page["time"]
            .as_str()
            .unwrap()
            .starts_with("Allow for 3 installations and restarts, plus resynchronization")
    );
    assert!(page["protection"].to_string().contains("N3 can take over, but may lack the latest data"));
    assert!(page["risks"].to_string().contains("has no automatic failover"));
    assert!(!change.run("report @plan.json -o -").out.contains("<details>"), "closed risks are not printed");
}

/// The plan for the basic group with other replicas and another primary.
fn basic_plan([first, second]: [&str; 2], primary: &str) -> Value {
    let desired = (BASIC.replace("server-name = 'S1'", &format!("server-name = '{first}'")))
        .replace("server-name = 'S2'", &format!("server-name = '{second}'"))
        .replace("owner-node = 'S1'", &format!("owner-node = '{primary}'"));
    TestFolder::between(BASIC, &desired).plan("--override accepted").1
}

#[test(thorough)]
fn a_basic_group_gives_up_a_replica_before_it_gets_another() {
    let plan = basic_plan(["S1", "S3"], "S1");
    assert_eq!(step_titles(&plan), ["Remove the replica S2 from App", "Add the replica S3 to App"]);
    assert!(kinds(&plan["warnings"]).contains(&"no-secondary"));
    assert_eq!(
        step_titles(&basic_plan(["S3", "S2"], "S3")),
        [
            "Fail App over to S2",
            "Remove the replica S1 from App",
            "Add the replica S3 to App",
            "Fail App over to S3"
        ]
    );
    assert_eq!(
        step_titles(&basic_plan(["S3", "S4"], "S3")),
        [
            "Remove the replica S2 from App",
            "Add the replica S3 to App",
            "Fail App over to S3",
            "Remove the replica S1 from App",
            "Add the replica S4 to App"
        ]
    );
}

#[test(thorough)]
fn standard_edition_gets_only_what_it_has() {
    let second_group = (BASIC.replace("group = [", "group = [{ name = 'HR', owner-node = 'S1' }, "))
        .replace("resource = [", "resource = [{ name = 'HR', type = 'SQL Server Availability Group', group = 'HR', databases = ['HR'] },")
        .replace("replica = [", &format!("replica = [{{ availability-group = 'HR', replica-server-name = 'S1', {MANUAL} }},"));
    let refusals = [
        (BASIC.replace(", basic = true", ""), "no-statement"),
        (
            BASIC.replace("basic = true", "basic = true, automated-backup-preference = 'SECONDARY_ONLY'"),
            "finding",
        ),
        (BASIC.replace("'S2', avail", "'S2', allow-connections = 'ALL', avail"), "step-refused"),
        (second_group, "standard-edition"),
    ];
    for (desired, kind) in refusals {
        let plan = TestFolder::between(BASIC, &desired).plan("").1;
        assert!(kinds(&plan["gate"]["reasons"]).contains(&kind), "{kind}: {:#}", plan["gate"]);
    }
}

#[test(thorough)]
fn secondaries_get_a_new_account_first_in_any_order_of_the_tables() {
    for order in [["N1", "N2", "N3"], ["N3", "N1", "N2"], ["N2", "N3", "N1"]] {
        let estate = |account: &str| {
            let keys = format!("{ASYNCHRONOUS}, account = '{account}'");
            replicas(&order.map(|name| (name, &*keys)))
        };
        let plan = between(&[&estate(r"CORP\old")], &[&estate(r"CORP\new")]).plan("").1;
        assert_eq!(
            Vec::from_iter(step_titles(&plan).iter().map(|title| &title[..10])),
            ["Restart N2", "Restart N3", "Restart N1"]
        );
    }
}

#[test(thorough)]
fn a_listener_that_is_made_anew_keeps_its_ipv6_address() {
    let both = "resource = [{ name = 'Orders IPv6', type = 'IPv6 Address', group = 'Orders', address = '2001:db8::50', network = 'Main network' },
        { name = 'ORDLSN', depends-on = '[Orders IP Main] or [Orders IP Recovery] or [Orders IPv6]' }]";
    let plan = between(&[both], &[both, &resource("ORDLSN", "dns-name = 'ORDERS'")]).plan("").1;
    for way in ["sql", "undo_sql"] {
        assert!(statements(&plan, way).concat().contains(", (N'2001:db8::50')), PORT"), "{:#}", plan["gate"]);
    }
}

#[test(thorough)]
fn a_group_follows_its_clustered_primary_to_another_subnet_without_a_failover() {
    let current = include_str!("../../fixtures/clustered-primary.toml");
    let plan =
        TestFolder::between(current, &current.replace("10.1.0.", "10.9.0.")).plan("--override accepted").1;
    assert_eq!(plan["gate"]["open"], true, "{:#}", plan["gate"]);
    assert!(!statements(&plan, "sql").concat().contains("FAILOVER"), "{:#?}", step_titles(&plan));
}

#[test(thorough)]
fn a_plan_names_the_rights_for_its_undo_and_what_that_does_not_restore() {
    let plan = between(&[], &[&replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC)])]).plan("").1;
    let removed = items(&plan["sql"]["instances"]).iter().find(|one| one["name"] == "N3").unwrap();
    assert_eq!(
        Vec::from_iter(items(&removed["rights"]).iter().map(|one| one["name"].as_str().unwrap())),
        [
            "ALTER ANY AVAILABILITY GROUP",
            "ALTER ANY DATABASE",
            "the role db_owner in Billing",
            "the role db_owner in Orders"
        ]
    );
    let dropped = between(&[], &[NO_LISTENER, NO_GROUP]).plan("").1;
    assert!(dropped["steps"][1]["not_restored"][0].as_str().unwrap().contains("the owner"));
    assert!(dropped["preparations"].to_string().contains("the owner"));
}
