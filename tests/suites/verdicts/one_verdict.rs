//! The commands agree on the verdict, the cause, the downtime and the recovery.

use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::flaws::ask;
use callboard_tests::layouts::Layout::{Group, Instance};
use callboard_tests::layouts::{CALL, SSIS_CLIENT};
use callboard_tests::{Said, callboard_on, drawn};
use serde_json::{Value, json};

const OTHER_ACCOUNT: &str = r"replica = [{ name = 'N2', account = 'CONTOSO\svc-two' }]";
const ASYNCHRONOUS_N3: &str = "replica = [{ name = 'N3', availability-mode = 'ASYNCHRONOUS_COMMIT' }]";
const NO_TEMPDB: &str =
    r"node = [{ name = 'N3', service = [{ name = 'MSSQLSERVER', missing-folders = ['T:\TempDB'] }] }]";

fn gate(change: &TestFolder, plan: &Value, today: &str) -> Said {
    change.write("today.toml", today);
    change
        .run(&format!("gate @plan.json --approved {} --current @today.toml", plan["hash"].as_str().unwrap()))
}

fn first_word(said: &Said) -> &str {
    said.out.split("  ").next().unwrap()
}

#[test(thorough)]
fn a_plan_is_blocked_whenever_what_if_says_no_and_is_a_no_only_if_blocked() {
    let of_group = [
        r"replica = [{ name = 'NODE', account = 'CONTOSO\svc-two' }]",
        "replica = [{ name = 'NODE', redo-time = 2400 }]",
        "replica = [{ name = 'NODE', failover-mode = 'MANUAL' }]",
        "resource = [{ name = 'Witness', state = 'Failed' }]",
        "node = [{ name = 'NODE', node-weight = 0 }]",
        "",
    ];
    let of_instance = [
        "node = [{ name = 'NODE', dcom-access = [] }]",
        "node = [{ name = 'NODE', service = [{ name = 'MsDtsServer130', start-type = 'Disabled' }] }]",
        "checkpoint = false\nnode = [{ name = 'NODE', registry = 'shipped:estates/k2/default.reg' }]",
        "group = [{ name = 'SQLG', preferred-owners = false }]",
        "node = [{ name = 'NODE', node-weight = 0 }]",
        "",
    ];
    let mut refusals = 0;
    for seed in 0..if cfg!(thorough) { 24 } else { 4 } {
        let genes: Vec<usize> = drawn::bytes(seed, 5).into_iter().map(usize::from).collect();
        let [first, second, target] = [0, 1, 2].map(|at| ["N2", "N3"][genes[at] % 2]);
        let (layout, clients, faults) =
            if seed % 2 == 0 { (Group, CALL, of_group) } else { (Instance, SSIS_CLIENT, of_instance) };
        let [one, other] = [(3, first), (4, second)]
            .map(|(at, node)| faults[genes[at] % faults.len()].replace("NODE", node));
        let change = TestFolder::between(
            &layout.with(&[clients, &one, &other]),
            &layout.with(&[clients, &one, &other, &layout.moved_to(target)]),
        );
        for (question, options) in
            [(format!("failover {} to {target}", layout.role()), ""), ("patch".to_owned(), "--change patch")]
        {
            let asked = change.run(&format!("what-if @current.toml {question}"));
            let (said, plan) = change.plan(options);
            let shown = format!("{one}\n{other}\n{}{}", asked.out, said.out);
            assert_eq!(plan["answer"]["verdict"] == "no", said.code == 1, "{shown}");
            assert!(first_word(&asked) != "NO" || said.code == 1, "{shown}");
            assert!(!asked.out.starts_with("YES") || said.code == 0, "{shown}");
            refusals += usize::from(said.code);
        }
    }
    assert!(refusals > 0);
}

#[test(thorough)]
fn a_blocked_plan_has_the_words_of_what_if() {
    for (fault, label, words) in [
        (OTHER_ACCOUNT, "Cause", "svc-two"),
        ("replica = [{ name = 'N2', granted-to-system = [] }]", "Problem", "SYSTEM"),
        (
            "replica = [{ name = 'N2', missing-databases = ['Billing'] }]",
            "Problem",
            "not joined the database Billing",
        ),
    ] {
        let change = TestFolder::between(
            &Group.with(&[CALL, fault]),
            &Group.with(&[CALL, fault, &Group.moved_to("N2")]),
        );
        let asked = change.run("what-if @current.toml failover Orders to N2").out;
        let clause = asked.lines().find_map(|line| line.strip_prefix(label)).unwrap().trim();
        let (said, _) = change.plan("");
        assert!(
            clause.contains(words) && said.out.to_lowercase().contains(&clause.to_lowercase()),
            "{asked}{}",
            said.out
        );
        // Only a step that the cluster would refuse cannot be overridden.
        assert_eq!(change.plan("--override accepted").0.code, u8::from(fault != OTHER_ACCOUNT), "{fault}");
    }
}

#[test(thorough)]
fn an_override_covers_the_lockout_that_it_names_and_no_further_one() {
    let today = Group.with(&[CALL, OTHER_ACCOUNT]);
    let change = TestFolder::between(&today, &Group.with(&[CALL, OTHER_ACCOUNT, &Group.moved_to("N2")]));
    let (_, plan) = change.plan("--override accepted");
    assert_eq!(gate(&change, &plan, &today).code, 0);
    let second = r"client = [{ name = 'Till', computer = 'WS2', user = 'CONTOSO\till' }]
        call = [{ from = 'Shop', to = 'Database' }, { from = 'Till', to = 'Database' }]";
    assert_eq!(gate(&change, &plan, &Group.with(&[CALL, OTHER_ACCOUNT, second])).code, 2);
}

#[test(thorough)]
fn a_long_redo_stops_planned_work_but_a_failure_is_survived() {
    let redo = |seconds: u32| Group.with(&[&format!("replica = [{{ name = 'N2', redo-time = {seconds} }}]")]);
    let change = TestFolder::between(&redo(2400), "");
    for question in ["failover Orders to N2", "patch N1", "reboot N1", "lose N3 then failover Orders to N2"] {
        let said = change.run(&format!("what-if @current.toml {question}"));
        assert!(first_word(&said) == "NO" && said.out.contains("40 min of redo"), "{}", said.out);
    }
    for (line, word) in [("what-if @current.toml lose N1", "YES"), ("sweep @current.toml", "WEAK POINTS")] {
        let said = change.run(line).out;
        let headline = said.lines().next().unwrap();
        assert!(headline.starts_with(word) && headline.contains(" min"), "{said}");
    }
    let compared = TestFolder::between(&redo(10), &redo(240)).run("diff @current.toml @desired.toml").out;
    assert!(compared.contains("4 min of redo instead of 10 s"), "{compared}");
}

#[test(thorough)]
fn a_failover_is_worse_only_between_unequal_partners() {
    let manual = "replica = [{ name = 'N1', failover-mode = 'MANUAL' }]";
    let witness_moves = "group = [{ name = 'Cluster Group', owner-node = 'N3' }]";
    for (layout, node, also, is_worse) in [
        (Group, "N2", "", false),
        (Instance, "N2", witness_moves, false),
        (Group, "N3", "", true),
        (Group, "N2", manual, true),
    ] {
        let change = TestFolder::between(&layout.with(&[]), &layout.with(&[&layout.moved_to(node), also]));
        let said = change.run("diff @current.toml @desired.toml");
        assert!(first_word(&said).ends_with(if is_worse { "WORSE" } else { "DIFFERENT" }), "{}", said.out);
    }
}

#[test]
fn a_recovery_fixes_the_partner_that_has_all_the_data() {
    for (fault, command) in [
        ("replica = [{ name = 'N2', granted-to-system = [] }]", "GRANT "),
        ("resource = [{ name = 'ORDLSN', possible-owners = ['N1', 'N3'] }]", "Set-ClusterOwnerNode"),
        ("node = [{ name = 'N2', state = 'Paused' }]", "Resume-ClusterNode"),
    ] {
        let change = TestFolder::between(&Group.with(&[ASYNCHRONOUS_N3, fault]), "");
        let answer = ask(&change, "what-if @current.toml lose N1");
        let report = change.run("report @current.toml -o @page.html -v").out;
        let row = report.lines().find(|line| line.starts_with("N1 is lost")).expect(&report);
        assert!(row.contains("manual") && row.ends_with("none"), "{report}");
        let advice = answer["answer"]["advice"].as_array().unwrap();
        assert!(advice.iter().all(|one| one["loses_data"] != true), "{advice:#?}");
        let way = advice
            .iter()
            .find(|one| one["kind"] == "recovery" && one["commands"].to_string().contains(command))
            .unwrap();
        let path = change.path("current.toml");
        let mut words = vec!["what-if", &path, "lose", "N1"];
        for action in way["actions"].as_array().unwrap() {
            words.push("--then");
            words.extend(action.as_array().unwrap().iter().filter_map(Value::as_str));
        }
        let replayed = callboard_on(callboard::disk::DiskFiles, &words);
        assert!(
            replayed.out.starts_with("YES") && replayed.out.contains("N1 -> N2"),
            "{words:?}: {replayed:?}"
        );
    }
}

#[test(thorough)]
fn a_lost_database_is_not_sent_to_a_replica_that_would_refuse() {
    let fault = "replica = [{ name = 'N2', granted-to-system = [] }]";
    for (also, words) in [
        ("", "on N3, fail over"),
        (ASYNCHRONOUS_N3, "its permissions on N2, then fail over to N2, which has all the data"),
    ] {
        let said =
            TestFolder::between(&Group.with(&[fault, also]), "").run("what-if @current.toml lose Billing");
        assert!(said.out.contains(words), "{said:?}");
    }
}

#[test(thorough)]
fn gate_compares_the_recorded_time_of_each_server() {
    let read_on = |days: [u8; 3]| {
        let replicas = (1..)
            .zip(days)
            .map(|(n, day)| format!("{{ name = 'N{n}', read-at = '2026-11-{day}T08:00:00Z' }},"));
        format!("replica = [{}]", replicas.collect::<String>())
    };
    let monday = read_on([16; 3]);
    let change = TestFolder::between(&Group.with(&[&monday]), &Group.with(&[&monday, &Group.moved_to("N2")]));
    let (_, plan) = change.plan("");
    for (times, code, words) in [
        (read_on([21; 3]), 0, "2026-11-21 08:00 UTC, 5 days newer"),
        (read_on([21, 21, 10]), 2, "N3 is from 2026-11-10 08:00 UTC, 6 days older"),
        (monday, 0, "cannot show a later change"),
        (String::new(), 0, "age of the export is unknown"),
    ] {
        let said = gate(&change, &plan, &Group.with(&[&times]));
        assert!(said.code == code && format!("{}{}", said.out, said.err).contains(words), "{said:?}");
    }
}

#[test(thorough)]
fn a_service_that_the_plan_did_not_list_refuses_only_if_it_is_disabled() {
    let remove = "service = [{ name = 'MSSQLSERVER', remove = true }]";
    let unlisted = format!("node = [{{ name = 'N1', {remove} }}, {{ name = 'N2', {remove} }}]");
    let change =
        TestFolder::of("ssis-same-role", &unlisted, "group = [{ name = 'SQLG', owner-node = 'N2' }]");
    let (_, plan) = change.plan("");
    for (name, start_type, code) in
        [("MSSQLSERVER", "Manual", 0), ("ClusSvc", "Automatic", 0), ("MSSQLSERVER", "Disabled", 2)]
    {
        let service = format!(
            r"service = [{{ name = '{name}', start-type = '{start_type}', account = 'CONTOSO\svc' }}]"
        );
        let fuller = format!("node = [{{ name = 'N1', {service} }}, {{ name = 'N2', {service} }}]");
        let said = gate(&change, &plan, &estate("ssis-same-role", &[&unlisted, &fuller]));
        assert_eq!(said.code, code, "{said:?}");
    }
}

#[test(thorough)]
fn a_missing_tempdb_folder_is_one_cause_also_beside_a_report_with_two_keys() {
    let change = TestFolder::between(&Instance.with(&[NO_TEMPDB]), "");
    let mut earlier = ask(&change, "report @current.toml");
    let causes = earlier["clusters"][0]["causes"].as_array_mut().unwrap();
    assert_eq!(Vec::from_iter(causes.iter().map(|one| &one["key"])), ["takeover/sqlg/n3"]);
    causes[0].as_object_mut().unwrap().remove("fact");
    causes.push(causes[0].clone());
    causes[1]["key"] = json!("CLU064/sql server");
    change.write("earlier.json", &earlier.to_string());
    let later = ask(&change, "report @current.toml --since @earlier.json");
    let causes = later["clusters"][0]["causes"].as_array().unwrap();
    assert_eq!(Vec::from_iter(causes.iter().map(|one| &one["state"])), ["same"]);
}

#[test(thorough)]
fn no_verdict_changes_if_an_object_has_the_name_of_another_kind_of_object() {
    let pinned = "group = [{ name = 'Archive', owner-node = 'N1' }]
        resource = [{ name = 'Tape', type = 'Physical Disk', group = 'Archive', possible-owners = ['N1'] },
            { name = 'Mover', type = 'Generic Application', group = 'Archive', depends-on = ['Tape'] }]
        acknowledge = [{ rule = 'CLU003', reason = 'the tape is attached to N1' }]
        server-object = [{ name = 'app', kind = 'login', availability-group = 'Orders AG', missing-on = ['N3'] }]";
    let text = Group.with(&[pinned]);
    let answers = |text: &str| {
        let change = TestFolder::between(text, "");
        ["report @current.toml -o @page.html", "what-if @current.toml node-power-off N1"]
            .map(|line| first_word(&change.run(line)).to_owned())
    };
    let expected = answers(&text);
    assert_eq!(expected, ["NOTHING TO FIX", "NO"]);
    let kinds: [&[&str]; 4] = [&["Orders IP Main", "Tape"], &["Archive"], &["app"], &["N3"]];
    let names = Vec::from_iter(
        kinds.iter().enumerate().flat_map(|(kind, names)| names.iter().map(move |name| (kind, name))),
    );
    let pairs = names.iter().flat_map(|one| names.iter().map(move |other| (one, other)));
    let renames = pairs.filter(|(one, other)| one.0 != other.0 && !other.1.contains(' '));
    for ((_, old), (_, new)) in renames.take(if cfg!(thorough) { usize::MAX } else { 1 }) {
        assert_eq!(
            answers(&text.replace(&format!("\"{old}\""), &format!("\"{new}\""))),
            expected,
            "{old} as {new}"
        );
    }
}

#[test(thorough)]
fn a_second_folder_named_packages_changes_no_answer() {
    let disk = r"resource = [{ name = 'Disk A', type = 'Physical Disk', group = 'SQLG', volumes = ['A:'], folder = [{ path = 'A:\Packages' }] }]";
    let change = TestFolder::between(&estate("ssis-same-role", &[disk]), "");
    for (line, word) in
        [("what-if @current.toml patch", "YES"), ("plan @current.toml --change patch", "READY")]
    {
        let said = change.run(line);
        assert!(said.out.starts_with(word), "{line}: {said:?}");
    }
}
