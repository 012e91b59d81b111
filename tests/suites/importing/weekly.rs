//! Each instance with a replica is read, or named with its reason and fix.

use std::fs;

use callboard_tests::answers::output_on_one_line;
use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::{run_jobs, save_results};
use callboard_tests::replica_results::{REVOKED, cluster_with_replicas};
use callboard_tests::saved_results::FORMATS;

/// The bits of a layout. Every layout has the group Sales on N1 and N2.
const SECOND_INSTANCE: u8 = 1;
const SECOND_PAIR: u8 = 2;
const CONTAINED_GROUP: u8 = 4;
const NODE_WITHOUT_QUORUM: u8 = 8;

struct Layout(u8);

impl Layout {
    fn has(&self, bit: u8) -> bool {
        self.0 & bit == bit
    }

    /// Lists each group with its primary and its secondary.
    fn groups(&self) -> Vec<[&'static str; 3]> {
        let all = [
            (0, ["Sales", "N1", "N2"]),
            (SECOND_INSTANCE, ["Pay", r"N1\HR", r"N2\HR"]),
            (SECOND_PAIR, ["Stock", "N3", "N4"]),
            (CONTAINED_GROUP, ["Box", "N1", "N2"]),
        ];
        all.into_iter().filter(|(bit, _)| self.has(*bit)).map(|(_, group)| group).collect()
    }

    /// The secondary of each ordinary group lacks a login.
    fn estate(&self) -> String {
        let nodes =
            (1..=if self.has(SECOND_PAIR) { 4 } else { 2 }).map(|at| format!("{{ name = 'N{at}' }},"));
        let [mut roles, mut resources, mut replicas, mut logins] = [const { String::new() }; 4];
        for (at, [name, primary, secondary]) in self.groups().into_iter().enumerate() {
            let is_contained = name == "Box";
            roles += &format!("{{ name = '{name}', owner-node = '{}' }},", &primary[..2]);
            resources += &format!(
                "{{ name = '{name}IP', type = 'IP Address', group = '{name}', network = 'LAN', address = '10.0.0.1{at}' }},
                 {{ name = '{name}L', type = 'Network Name', group = '{name}', dns-name = '{name}L', depends-on = '[{name}IP]' }},
                 {{ name = '{name}', type = 'SQL Server Availability Group', group = '{name}', databases = ['{name}Data'], \
                    depends-on = '[{name}L]', contained = {is_contained} }},"
            );
            for server in [primary, secondary] {
                replicas += &format!(
                    "{{ availability-group = '{name}', replica-server-name = '{server}', \
                        availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'AUTOMATIC' }},"
                );
            }
            if !is_contained {
                logins += &format!(
                    "{{ availability-group = '{name}', name = '{name}_app', kind = 'login', missing-on = ['{secondary}'] }},"
                );
            }
        }
        format!(
            "windows-server = '2022'
             sql-server = '2022'
             cluster.name = 'CLU'
             quorum.quorum-resource = 'Cloud Witness'
             node = [{}]
             network = [{{ name = 'LAN', address = '10.0.0.0', address-mask = '255.255.255.0' }}]
             group = [{roles} {{ name = 'Cluster Group', owner-node = 'N1' }}]
             resource = [{resources} {{ name = 'Cloud Witness', type = 'Cloud Witness', group = 'Cluster Group' }}]
             replica = [{replicas}]
             server-object = [{logins}]\n",
            String::from_iter(nodes)
        )
    }

    /// Lists every instance and listener, for PowerShell.
    fn starts(&self) -> String {
        let of_group =
            |[name, primary, secondary]: [&str; 3]| [format!("{name}L"), primary.into(), secondary.into()];
        let mut all: Vec<String> = self.groups().into_iter().flat_map(of_group).collect();
        all.sort();
        all.dedup();
        all.join(", ")
    }
}

fn test_layouts(layouts: impl IntoIterator<Item = (u8, String)>) {
    let change = TestFolder::between("", "");
    let mut script = String::new();
    for (bits, starts) in layouts {
        change.write(&format!("layout{bits}.toml"), &Layout(bits).estate());
        let stopped = if Layout(bits).has(NODE_WITHOUT_QUORUM) { "N2" } else { "" };
        script += &format!("Test-Layout layout{bits} {starts} {stopped}\n");
    }
    run_jobs(&change, &script);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_one_address_leads_to_the_faults_of_the_whole_cluster() {
    test_layouts([
        (SECOND_INSTANCE | SECOND_PAIR | CONTAINED_GROUP, "BoxL".to_owned()),
        (SECOND_INSTANCE | NODE_WITHOUT_QUORUM, "N2, PayL".to_owned()),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_address_of_every_layout_leads_to_the_faults_of_the_whole_cluster() {
    test_layouts((0..16).map(|bits| (bits, Layout(bits).starts())));
}

fn sound_pair() -> String {
    cluster_with_replicas(2, "kind = 'job'", "")
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_each_missing_permission_is_named_with_its_server() {
    run_jobs(&TestFolder::between(&sound_pair(), ""), "$Server = 'N2'; . $env:TESTS/weekly/rights.ps1");
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_missing_permission_of_the_listed_server_is_named() {
    run_jobs(&TestFolder::between(&sound_pair(), ""), "$Server = 'N1'; . $env:TESTS/weekly/rights.ps1");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_job_fails_for_what_is_new_or_broken_and_while_a_server_is_missing() {
    let change = TestFolder::between(
        &cluster_with_replicas(3, "kind = 'job'", ""),
        &cluster_with_replicas(3, "kind = 'job'", REVOKED),
    );
    let no_data = "synchronization-state = 'NOT SYNCHRONIZING',";
    change.write("broken.toml", &cluster_with_replicas(3, "kind = 'job'", no_data));
    run_jobs(&change, ". $env:TESTS/weekly/weeks.ps1");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_job_reads_a_clustered_instance_with_its_ssis() {
    let sound = include_str!("../../powershell/weekly/instances.toml");
    let disabled =
        sound.replace("start-type = \"Manual\" }] }, # passive", "start-type = \"Disabled\" }] },");
    let change = TestFolder::between(sound, &disabled);
    change.write("ssis.reg", include_str!("../../powershell/weekly/ssis.reg"));
    change.write("ssis.xml", include_str!("../../powershell/weekly/ssis.xml"));
    run_jobs(&change, ". $env:TESTS/weekly/instances.ps1");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_no_run_loses_the_results_of_another() {
    let other = sound_pair().replace("'N1'", "'T1'").replace("'N2'", "'T2'").replace("'CLU'", "'OTHER'");
    run_jobs(
        &TestFolder::between(&Layout(SECOND_INSTANCE).estate(), &other),
        ". $env:TESTS/weekly/history.ps1",
    );
}

#[test(thorough)]
fn a_server_without_a_result_counts_as_unread_every_week() {
    let change = TestFolder::between(&sound_pair(), "");
    let report = |week: i64, servers: &[&str], options: &str| {
        save_results(&change, &format!("w{week}"), servers, "", 7 * week, FORMATS[0].1);
        change.run(&format!("report @w{week} -o @{week}.json {options}")).code
    };

    assert_eq!(report(1, &["N1", "N2"], "--fail-on new,broken,unread"), 0);
    assert_eq!(report(2, &["N1"], "--since @1.json --fail-on new"), 1);
    assert_eq!(report(3, &["N1"], "--since @2.json --fail-on new,broken"), 0);
    assert_eq!(report(4, &["N1"], "--since @3.json --fail-on unread"), 1);
}

#[test(thorough)]
fn a_report_names_the_instances_without_a_result_in_every_format() {
    let change =
        TestFolder::between(&Layout(SECOND_INSTANCE).estate().replace(", missing-on = ['N2']", ""), "");
    for (at, (name, format)) in FORMATS.into_iter().enumerate() {
        save_results(&change, &format!("r{at}"), &["N1", "N2"], "", 0, format);
        let said = change.run(&format!("report @r{at} -o @page.html --fail-on unknown"));
        let names_both = said.out.contains(r"N1\HR") && said.out.contains(r"N2\HR");
        assert!(said.code == 1 && said.out.starts_with("UNKNOWN") && names_both, "{name}: {}", said.out);
    }
    change.run("import @r0 -o @prod");
    assert!(output_on_one_line(&change, "report @prod -o @page.html").starts_with("UNKNOWN"));
    save_results(&change, "rest", &[r"N1\HR", r"N2\HR"], "", 0, FORMATS[0].1);
    change.run("import @rest -o @prod");
    let said = output_on_one_line(&change, "report @prod -o @page.html");
    assert!(said.contains("Pay_app") && !said.contains("has a replica"), "{said}");
}

#[test(thorough)]
fn an_unread_instance_is_new_beside_a_known_problem_and_a_removed_one_is_not_missed() {
    let change = TestFolder::between("", "");
    let all = ["N1", "N2", r"N1\HR", r"N2\HR"];
    let weeks =
        [(0, 2, "FIX NEEDED"), (SECOND_INSTANCE, 2, "WORSE"), (SECOND_INSTANCE, 4, "WORSE"), (0, 2, "SAME")];
    for (week, (bits, read, word)) in (0..).zip(weeks) {
        change.write("current.toml", &Layout(bits).estate());
        save_results(&change, &format!("w{week}"), &all[..read], "", 7 * week, FORMATS[0].1);
        let since = if week > 0 { format!(" --since @w{}.json", week - 1) } else { String::new() };
        let said = output_on_one_line(&change, &format!("report @w{week} -o @w{week}.json{since}"));
        assert!(said.starts_with(word), "week {week}: {said}");
        assert_eq!(said.contains("1 removal to review"), week == 3, "{said}");
    }
}

#[test]
fn every_command_names_the_rights_that_a_refused_query_lacks() {
    let change = TestFolder::between(&sound_pair(), "");
    for at in [0, 6] {
        save_results(&change, &format!("r{at}"), &["N1", "N2"], "*=no-rights", 0, FORMATS[at].1);
        for line in ["import @r# -o @prod", "report @r# -o -", "what-if @r# lose N1"] {
            let said = output_on_one_line(&change, &line.replace('#', &at.to_string()));
            let misleads = said.contains("is a folder") || said.contains("Get-ClusterNode");
            assert!(said.contains("VIEW SERVER STATE") && !misleads, "{line}: {said}");
        }
    }
}

#[test]
fn only_a_refused_windows_account_gets_a_grant_and_only_the_network_a_port() {
    for (message, advice) in [
        (r"Login failed for user 'CORP\JOBS1$'.", r"CREATE LOGIN [CORP\JOBS1$] FROM WINDOWS;"),
        (r"Login failed for user 'CORP\o'neil'.", r"GRANT VIEW SERVER STATE TO [CORP\o'neil];"),
        (r#"Fehler bei der Anmeldung für den Benutzer "CORP\büro"."#, r"CREATE LOGIN [CORP\büro]"),
        (r"Échec de l'ouverture de session de l'utilisateur 'CORP\anne'.", r"CREATE LOGIN [CORP\anne]"),
        (r"Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'.", "callboard hop"),
        (r#"Fehler bei der Anmeldung für den Benutzer "NT-AUTORITÄT\ANONYMOUS-ANMELDUNG"."#, "callboard hop"),
        (
            "Login failed. The login is from an untrusted domain and cannot be used with Windows authentication.",
            "callboard hop",
        ),
        (r"Login failed for user 'CORP\old'. Reason: The account is disabled.", "disabled"),
        ("Login failed for user 'reader'.", "refused the login"),
        ("The target principal name is incorrect. Cannot generate SSPI context.", "SPN"),
        (
            "(provider: SQL Network Interfaces, error: 26 - Error Locating Server/Instance Specified)",
            "NAME,PORT",
        ),
    ] {
        let change = TestFolder::between("", "");
        fs::create_dir(change.path("results")).unwrap();
        change.write("results/N1.result.txt", &format!("weekly.ps1: {message}"));
        let said = output_on_one_line(&change, "report @results -o -");
        assert!(said.contains(advice), "{message}: {said}");
        assert_eq!(said.contains("GRANT"), advice.contains('['), "{said}");
        assert_eq!(said.contains("PORT"), advice.contains("PORT"), "{said}");
    }
}
