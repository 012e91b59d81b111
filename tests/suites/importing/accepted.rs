//! The owner's decisions: `callboard-accepted.toml`, `[[acknowledge]]`, and `needed` in an approved plan.

use std::fs;

use callboard_tests::Said;
use callboard_tests::acceptances::{FILE, printed_entries};
use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::{run_jobs, save_results};
use callboard_tests::flaws::ask;
use callboard_tests::plans::approve;
use callboard_tests::saved_results::unpadded;

const MANUAL_ARCHIVE: &str = "[[accept]]
cluster = 'CLU'
fact = { kind = 'manual-failover', object = 'Archive', server = 'N2' }
reason = 'change 4711'
";
const ACKNOWLEDGE: &str = "acknowledge = [{ rule = 'CLU042', reason = 'by hand' }]\n";

/// Describes Archive and Sales on N1 and N2. The groups in `manual` fail over by hand, and Sales has these objects.
fn pair(manual: &[&str], objects: &[&str]) -> String {
    let [mut roles, mut resources, mut replicas] = [const { String::new() }; 3];
    for group in ["Archive", "Sales"] {
        roles += &format!("{{ name = '{group}', owner-node = 'N1' }},");
        resources += &format!(
            "{{ name = '{group}', type = 'SQL Server Availability Group', group = '{group}', \
                databases = ['{group}Data'] }},"
        );
        for (node, is_manual) in [("N1", false), ("N2", manual.contains(&group))] {
            let mode = if is_manual { "MANUAL" } else { "AUTOMATIC" };
            replicas += &format!(
                "{{ availability-group = '{group}', replica-server-name = '{node}', \
                    availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = '{mode}' }},"
            );
        }
    }
    let objects =
        String::from_iter(objects.iter().map(|keys| format!("{{ availability-group = 'Sales', {keys} }},")));
    format!(
        "windows-server = '2022'
         sql-server = '2022'
         cluster.name = 'CLU'
         quorum.quorum-resource = 'Witness'
         node = [{{ name = 'N1' }}, {{ name = 'N2' }}]
         network = [{{ name = 'LAN', address = '10.0.0.0', address-mask = '255.255.255.0' }}]
         group = [{roles} {{ name = 'Cluster Group', owner-node = 'N1' }}]
         resource = [{resources} {{ name = 'Witness', type = 'Cloud Witness', group = 'Cluster Group' }}]
         replica = [{replicas}]
         server-object = [{objects}]\n"
    )
}

/// Saves the query results of an estate in a folder, as collected so many days after 2024-10-04.
fn collect(files: &TestFolder, folder: &str, day: i64, estate: &str) {
    files.write("current.toml", estate);
    save_results(files, folder, &["N1", "N2"], "", day, |grids| vec![unpadded(grids)]);
}

/// Accepts the causes of an input whose entries contain a word.
fn accept(files: &TestFolder, input: &str, word: &str) {
    let mut entries = printed_entries(&files.run(&format!("validate @{input} -v")));
    entries.retain(|entry| entry.contains(word));
    assert!(!entries.is_empty(), "no entry for {word}");
    files.write(FILE, &entries.concat());
}

fn report(files: &TestFolder, arguments: &str) -> Said {
    files.run(&format!("report {arguments} --fail-on problem -o @page.html"))
}

#[track_caller]
fn assert_says(said: &Said, code: u8, words: &[&str]) {
    let text = format!("{}{}", said.out, said.err);
    assert!(
        said.code == code && words.iter().all(|word| text.contains(word)),
        "exit {}, {words:?}:\n{text}",
        said.code
    );
}

#[test(thorough)]
fn a_problem_is_new_again_on_another_group_and_after_its_entry_ends() {
    let files = TestFolder::between("", "");
    let week = |number: i64, manual: &[&str]| {
        collect(&files, &format!("w{number}"), 7 * number, &pair(manual, &[]));
        let since = if number > 0 { format!("--since @{}.json", number - 1) } else { String::new() };
        files.run(&format!("report @w{number} {since} --fail-on new -o @{number}.json"))
    };
    assert_says(&week(0, &["Archive"]), 1, &["FIX NEEDED"]);

    files.write(FILE, &format!("{MANUAL_ARCHIVE}until = 2024-10-18"));
    assert_says(&week(1, &["Archive"]), 0, &["SAME", "; 1 accepted", "NOTHING TO FIX", FILE, "change 4711"]);
    assert_says(&week(2, &["Archive", "Sales"]), 1, &["WORSE", "; 1 accepted", "Sales"]);
    assert_says(&week(3, &["Archive", "Sales"]), 1, &["WORSE", ":1: this entry expired on 2024-10-18"]);
    assert_says(&files.run("diff @w2 @w3"), 0, &["WORSE", "Archive"]);

    files.write(FILE, &format!("{}\n{MANUAL_ARCHIVE}", files.read(FILE)));
    assert_says(&week(4, &["Archive"]), 0, &["BETTER", "another entry accepts"]);
    fs::remove_file(files.path(FILE)).unwrap();
    assert_says(&week(5, &["Archive"]), 1, &["WORSE", "Archive"]);
}

#[test(thorough)]
fn a_mistake_in_the_file_is_named_with_its_line_and_accepts_nothing() {
    let files = TestFolder::between(&pair(&["Archive"], &[]), "");
    for (right, wrong, line, words) in [
        ("reason", "raeson", 4, "did you mean `reason`?"),
        ("'change 4711'", "' '", 4, "`reason` is empty"),
        ("'change 4711'", "change 4711", 4, "not valid TOML"),
        ("4711'", "4711'\nuntil = '30.06.2027'", 5, "must be a date"),
        ("cluster = 'CLU'", "", 1, "has no `cluster`"),
        ("'CLU'", "'CLU2'", 1, "for the cluster `CLU2`"),
        ("[[accept]]", "[accept]", 1, "must begin with the line [[accept]]"),
        ("manual-failover", "manual", 3, "must be a kind of cause"),
        ("'N2'", "['N2']", 3, "one text in quotes"),
        ("'N2'", r#""N2\HR""#, 3, "single quotes"),
        (", server = 'N2'", "", 1, "matches no cause"),
        ("'Archive'", "'*'", 1, "matches no cause"),
        ("manual-failover", "outage", 1, "an effect cannot be accepted"),
        (
            "manual-failover', object = 'Archive', server = 'N2",
            "CLU042', object = 'Archive",
            1,
            "only shows a problem",
        ),
    ] {
        files.write(FILE, &MANUAL_ARCHIVE.replace(right, wrong));
        let said = files.run("validate @current.toml --fail-on warning -v");
        assert_says(&said, 1, &["FIX NEEDED", &format!("{FILE}:{line}: "), words]);
    }
}

#[test(thorough)]
fn the_file_is_read_as_windows_saves_it_and_only_within_the_allowed_folder() {
    let files = TestFolder::between("", "");
    collect(&files, "week", 0, &pair(&["Archive"], &[]));
    let text = format!("\u{feff}{}", MANUAL_ARCHIVE.replace('\n', "\r\n"));
    let bytes = Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
    fs::write(files.path(&format!("{FILE}.txt")), bytes).unwrap();

    assert_says(&report(&files, "@week"), 0, &["NOTHING TO FIX", "1 accepted"]);
    assert_says(&report(&files, "@week --confine-to @week"), 1, &["FIX NEEDED"]);

    files.write(&format!("week/{FILE}"), "# The nearest file counts.");
    assert_says(&report(&files, "@week/*"), 1, &["FIX NEEDED  CLU"]);
    assert_says(&files.run("import @week -o @prod"), 0, &["does not apply to"]);
}

#[test(thorough)]
fn an_accepted_login_is_reported_again_when_it_gets_worse() {
    let disabled = pair(&[], &[r"kind = 'login', name = 'CORP\app', disabled-on = ['N2']"]);
    let files = TestFolder::between(&disabled, &disabled.replace("disabled-on", "missing-on"));
    files.write("moved.toml", &disabled.replace("owner-node = 'N1'", "owner-node = 'N2'"));
    accept(&files, "current.toml", "login");

    assert_says(&report(&files, "@current.toml"), 0, &["1 accepted"]);
    assert_says(&report(&files, "@desired.toml"), 1, &["FIX NEEDED", "is missing or different now"]);
    assert_says(&report(&files, "@moved.toml"), 1, &["BROKEN NOW", "is doing harm now"]);

    files.write(FILE, &files.read(FILE).replace("severity", "# severity").replace("until", "# until"));
    assert_says(&report(&files, "@moved.toml"), 1, &["needs an end date"]);
    files.write(FILE, &(files.read(FILE) + "until = 2030-01-31"));
    assert_says(&files.run("report @current.toml -o @first.json"), 0, &["until 2030-01-31"]);
    assert_says(&report(&files, "@current.toml --today 2030-02-01"), 1, &["expired"]);
    assert_says(&report(&files, "@moved.toml --since @first.json"), 1, &["WORSE", "BROKEN NOW"]);
}

#[test]
fn one_object_of_a_list_is_accepted_without_the_others() {
    let logins =
        ["powerbi", "shop"].map(|name| format!("kind = 'login', name = '{name}', missing-on = ['N2']"));
    let needed = pair(&[], &[&logins[0], &logins[1]]);
    let files = TestFolder::between(&needed, &needed.replace("missing-on", "needed = false, missing-on"));

    accept(&files, "desired.toml", "powerbi");
    let finding = &ask(&files, "validate @desired.toml --only CLU060")["findings"][0];
    assert_eq!([&finding["severity"], &finding["message"]], ["warning", "login `shop` is missing on `N2`"]);
    assert_says(&report(&files, "@current.toml"), 1, &["matches no cause"]);

    accept(&files, "current.toml", "powerbi");
    let steps = files.plan("--change fix").1["steps"].to_string();
    assert!(steps.contains("shop") && !steps.contains("powerbi"), "{steps}");
    let problems = ask(&files, "report @current.toml")["answer"]["problems"].to_string();
    assert!(problems.contains("shop") && !problems.contains("powerbi"), "{problems}");
}

#[test]
fn a_fix_plan_opens_no_automatic_failover_to_a_replica_with_an_accepted_fault() {
    let estate = pair(&["Archive", "Sales"], &["kind = 'login', name = 'shop', missing-on = ['N2']"]);
    let files = TestFolder::between(&estate, "");
    accept(&files, "current.toml", "shop");

    let (said, plan) = files.plan("--change fix");
    let titles =
        String::from_iter(plan["steps"].as_array().unwrap().iter().map(|step| step["title"].to_string()));
    assert!(
        titles.contains("Archive") && !titles.contains("Sales") && !titles.contains("shop"),
        "{}",
        said.out
    );
    assert_says(&said, 0, &["1 accepted", "needs a manual fix", "an accepted cause breaks it"]);
}

#[test(thorough)]
fn the_fix_for_a_new_fault_does_not_undo_an_accepted_manual_failover() {
    let estate = pair(&["Archive"], &[]).replace(
        "'SYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'",
        "'ASYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'",
    );
    let files = TestFolder::between(&estate, "");
    files.write(FILE, MANUAL_ARCHIVE);

    for said in [report(&files, "@current.toml"), files.plan("--change fix").0] {
        assert!(
            said.out.contains("synchronous commit") && !said.out.contains("to automatic"),
            "{}",
            said.out
        );
    }
}

#[test(thorough)]
fn clusters_of_one_name_need_a_node_in_their_entries() {
    let estate = pair(&["Archive"], &[]);
    let files = TestFolder::between(&estate, &estate.replace("'N1'", "'T1'").replace("'N2'", "'T2'"));
    files.write(FILE, MANUAL_ARCHIVE);
    let said = report(&files, "@current.toml @desired.toml -v");
    assert_says(&said, 1, &["FIX NEEDED  in 2 of 2 clusters", "cluster name is ambiguous"]);

    files.write(FILE, printed_entries(&said).iter().find(|entry| entry.contains("CLU (N1)")).unwrap());
    assert_says(
        &report(&files, "@current.toml @desired.toml"),
        1,
        &["FIX NEEDED  in 1 of 2 clusters; 1 accepted"],
    );
}

#[test(thorough)]
fn a_scenario_tolerates_an_accepted_finding_but_not_its_outage() {
    let files = TestFolder::between(&pair(&["Archive"], &[]), "");
    files.run("what-if @current.toml lose N2 --save-scenario @secondary.toml");
    files.run("what-if @current.toml lose N1 --save-scenario @primary.toml");
    // A saved scenario tolerates the findings of its day.
    let mut scenario: toml::Table = files.read("secondary.toml").parse().unwrap();
    scenario.remove("tolerate");
    scenario["expect"].as_table_mut().unwrap().remove("tolerate");
    files.write("secondary.toml", &scenario.to_string());
    assert_says(&files.run("run @secondary.toml --fail-on warning"), 1, &["CLU042"]);

    accept(&files, "current.toml", "");
    assert_says(&files.run("run @secondary.toml --fail-on warning"), 0, &["change 4711"]);
    assert_says(&files.run("run @primary.toml --fail-on warning"), 1, &["Archive"]);
}

#[test(thorough)]
fn gate_keeps_the_owners_decisions_but_no_guess_of_the_import_and_no_later_entry() {
    let job = "kind = 'job', name = 'Migration', missing-on = ['N2']";
    let login = "kind = 'login', name = 'shop', missing-on = ['N2']";
    let planned = pair(&["Archive"], &[job, &format!("{login}, needed = false")]);
    let files = TestFolder::between("", "");
    collect(&files, "planned", 0, &planned);
    collect(&files, "unchanged", 7, &planned);
    collect(&files, "in-use", 7, &pair(&["Archive"], &[job, login]));

    files.run("import @planned -o @prod");
    let decided =
        files.read("prod/estate.toml").replace("\"Migration\"\n", "\"Migration\"\nneeded = false\n");
    files.write("prod/estate.toml", &decided);
    files.write(FILE, &format!("{MANUAL_ARCHIVE}until = 2024-10-05"));
    let gate = approve(&files, "plan", "@prod --change patch");

    accept(&files, "in-use", "shop");
    assert_says(
        &files.run(&format!("{gate} @unchanged")),
        0,
        &["GO", "as not needed", "expired on 2024-10-05"],
    );
    assert_says(&files.run(&format!("{gate} @in-use")), 2, &["No go", "shop"]);
}

#[test(thorough)]
fn an_acknowledged_rule_is_named_and_excuses_no_other_cause() {
    let estate = pair(&["Sales"], &[]) + ACKNOWLEDGE;
    let strict = "['SalesData'], required-synchronized-secondaries-to-commit = 1";
    let files = TestFolder::between(&estate, &estate.replace("['SalesData']", strict));
    assert_says(&report(&files, "@current.toml"), 0, &["Sales cannot fail over", "acknowledged: by hand"]);

    let kinds = || {
        let causes = ask(&files, "report @desired.toml")["clusters"][0]["causes"].take();
        Vec::from_iter(causes.as_array().unwrap().iter().map(|cause| cause["fact"]["kind"].clone()))
    };
    assert_eq!(kinds(), ["required-secondaries"]);
    files.write(
        "desired.toml",
        &estate.replace("'MANUAL'", "'MANUAL', granted-to-system = []").replace("CLU042", "CLU043"),
    );
    assert_eq!(kinds(), ["manual-failover"]);
}

#[test(thorough)]
fn a_further_cause_under_an_acknowledged_rule_is_new_once() {
    let files = TestFolder::between("", "");
    let week = |estate: &str, since: &str, result: &str| {
        files.write("current.toml", estate);
        files.run(&format!("report @current.toml {since} --fail-on new -o @{result}.json"))
    };
    let [one, both] = [&["Archive"][..], &["Archive", "Sales"]].map(|manual| pair(manual, &[]) + ACKNOWLEDGE);

    assert_says(&week(&pair(&["Archive"], &[]), "", "open"), 1, &[]);
    assert_says(&week(&one, "--since @open.json", "one"), 0, &["SAME", "acknowledged rule", "Archive"]);
    assert_says(&week(&both, "--since @one.json", "both"), 1, &["WORSE", "Sales"]);
    assert_says(&week(&both, "--since @both.json", "again"), 0, &["SAME", "Sales"]);
    assert_says(&week(&pair(&["Archive"], &[]), "--since @one.json", "removed"), 1, &["WORSE", "Archive"]);

    files.write("older.json", &files.read("one.json").replace("\"acknowledged\"", "\"not stored\""));
    assert_says(&week(&both, "--since @older.json", "upgraded"), 0, &["SAME", "Sales"]);
}

#[test]
fn the_page_imports_the_exports_and_does_not_take_the_file_for_an_estate() {
    let files = TestFolder::between("", "");
    collect(&files, "week", 0, &pair(&["Archive"], &[]));
    files.write(FILE, MANUAL_ARCHIVE);

    let said = files.run(&format!("menu --newest 1 @week/N1-0.txt @week/N2-0.txt @{FILE}"));
    let menu: serde_json::Value = said.out.parse().unwrap();
    assert!(menu["files"][2].as_str().unwrap().ends_with(": accepted causes"), "{menu}");
    let import = menu["import"].to_string();
    assert!(
        import.contains("N2-0.txt")
            && !import.contains(FILE)
            && !menu["questions"].to_string().contains(FILE)
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_weekly_job_is_quiet_for_an_accepted_cause_and_for_nothing_else() {
    let files = TestFolder::between(&pair(&["Archive"], &[]), &pair(&["Archive", "Sales"], &[]));
    run_jobs(&files, ". $env:TESTS/weekly/accepted.ps1");
}
