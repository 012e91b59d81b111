//! The loss of a site in `what-if` and `sweep`, the rows of `sweep`, and random outcomes in `diff`.

use callboard_tests::answers::{headline, shown_under};
use callboard_tests::{Overlay, Said, callboard_on};
use serde_json::{Value, json};

fn said(estates: &[&str], command: &str) -> Said {
    let files = ["a.toml", "b.toml"]
        .iter()
        .zip(estates)
        .map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec()));
    callboard_on(Overlay(files.collect()), &command.split(' ').collect::<Vec<_>>())
}

fn json_of(estates: &[&str], command: &str) -> Value {
    let said = said(estates, &format!("{command} --format json"));
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{}", said.err))
}

/// Two nodes in each of two sites, and a witness share in the given site.
fn stretched(share_site: Option<&str>, after: &str) -> String {
    let share =
        share_site.map_or(String::new(), |site| format!(r"share = [{{ path = '\\FS\W', site = '{site}' }}]"));
    format!(
        r"windows-server = '2022'
quorum.quorum-resource = 'Witness'
node = [{{ name = 'A1', site = 'North' }}, {{ name = 'A2', site = 'north' }}, {{ name = 'B1', site = 'South' }}, {{ name = 'B2', site = 'South' }}]
group = [{{ name = 'Cluster Group', owner-node = 'B1' }}, {{ name = 'App', owner-node = 'A1' }}]
resource = [
  {{ name = 'Witness', type = 'File Share Witness', group = 'Cluster Group', share-path = '\\FS\W' }},
  {{ name = 'App IP', type = 'IP Address', group = 'App' }},
]
promise = [{{ group = 'App', is = 'Online', after = '{after}' }}]
{share}"
    )
}

#[test(thorough)]
fn what_if_and_sweep_agree_that_a_site_takes_its_witness_share_with_it() {
    for (share_site, survives) in [(Some("Third"), Some(true)), (Some("NORTH"), Some(false)), (None, None)] {
        let estate = stretched(share_site, "site-loss");
        for verb in ["lose", "site-loss"] {
            let answer = &json_of(&[&estate], &format!("what-if a.toml {verb} North"))["answer"];
            let verdicts: &[&str] =
                survives.map_or(&["unknown"], |survives| if survives { &["yes", "yes-if"] } else { &["no"] });
            assert!(verdicts.contains(&answer["verdict"].as_str().unwrap()), "{answer}");
            assert_eq!(
                shown_under(answer, &["unknown"]).contains("witness share"),
                survives.is_none(),
                "{answer}"
            );
        }
        let sweep = json_of(&[&estate], "sweep a.toml --only sites");
        assert_eq!(sweep["promises"][0]["held"], json!(survives), "{share_site:?}");
        let codes = ["", " --fail-on incomplete"]
            .map(|flag| said(&[&estate], &format!("sweep a.toml --only sites{flag}")).code);
        assert_eq!(codes, [u8::from(survives != Some(true)); 2]);
    }
}

#[test]
fn no_other_promise_covers_the_loss_of_a_site() {
    let sweep = json_of(&[&stretched(Some("North"), "any-one-fault")], "sweep a.toml --only nodes,sites");
    assert_eq!(sweep["promises"][0]["held"], true);
    assert_eq!(sweep["answer"]["table"]["rows"][0][2], "offline until repaired");
}

#[test]
fn the_answer_tells_together_from_one_after_the_other() {
    let estate = stretched(Some("Third"), "site-loss");
    for (verbs, words) in
        [("A1 A2", "at the same moment"), ("A1 then lose A2", "one after the other"), ("North", "together")]
    {
        let answer = &json_of(&[&estate], &format!("what-if a.toml lose {verbs}"))["answer"];
        assert!(headline(answer).contains(words), "{answer}");
    }
}

/// Two nodes with a witness, and these roles and resources.
fn pair(groups: &str, resources: &str) -> String {
    format!(
        "windows-server = '2022'
quorum.quorum-resource = 'Witness'
node = [{{ name = 'N1', service = [{{ name = 'CEIP' }}] }}, {{ name = 'N2', service = [{{ name = 'CEIP' }}] }}]
group = [{{ name = 'Cluster Group' }}, {groups}]
resource = [{{ name = 'Witness', type = 'Cloud Witness', group = 'Cluster Group' }}, {resources}]"
    )
}

#[test(thorough)]
fn the_worst_comes_first_and_like_faults_of_many_roles_share_a_row() {
    let each = |text: &str| {
        (1..=20).map(|number| text.replace('#', &number.to_string())).collect::<Vec<_>>().join(", ")
    };
    let estate = pair(
        &each("{ name = 'R#' }"),
        &each("{ name = 'D#', type = 'Physical Disk', group = 'R#', online-time = '#s' }"),
    );
    let table = &json_of(&[&estate], "sweep a.toml --only disks,nodes")["answer"]["table"];
    let rows = table["rows"].as_array().unwrap();
    assert!(rows[1][0].as_str().unwrap().starts_with("N1 loses power") && rows.len() < 8, "{table}");
    assert!(rows[0][1] == "the affected role" && rows[0][2] == "offline until repaired", "{table}");
}

#[test]
fn a_helper_that_hangs_is_no_outage_of_its_database() {
    let resources = "{ name = 'SQL Server', type = 'SQL Server', group = 'SQL' },
        { name = 'CEIP', type = 'Generic Service', group = 'SQL', service-name = 'CEIP', restart-action = 1 }";
    let answer = &json_of(&[&pair("{ name = 'SQL' }", resources)], "sweep a.toml --only hangs")["answer"];
    assert!(headline(answer).contains("  0 of "), "{answer}");
    assert!(answer["table"].to_string().contains("database online; helper down until repaired"), "{answer}");
}

#[test]
fn until_repaired_is_said_only_where_no_retry_helps() {
    let disk = "{ name = 'D', type = 'Physical Disk', group = 'R', restart-action = 1, restart-threshold = 0, retry-period-on-failure = '20min', online-time = '5s' }";
    let sweep = json_of(&[&pair("{ name = 'R' }", disk)], "sweep a.toml --only resources,disks");
    let until_retry = |fault: &str| {
        let point = sweep["points_of_failure"]
            .as_array()
            .unwrap()
            .iter()
            .find(|point| point["fault"] == fault)
            .unwrap();
        (point["outage_ms"].as_u64(), point["until_retry_ms"].as_u64())
    };
    assert_eq!(
        [until_retry("fail D"), until_retry("disk-corrupt D")],
        [(None, Some(1_205_000)), (None, None)]
    );
}

#[test(thorough)]
fn diff_counts_the_unlucky_toss_for_a_vote() {
    let with =
        pair("{ name = 'R', owner-node = 'N2' }", "{ name = 'D', type = 'Physical Disk', group = 'R' }");
    let without = with
        .replace("quorum.quorum-resource = 'Witness'", "")
        .replace("{ name = 'Witness', type = 'Cloud Witness', group = 'Cluster Group' },", "");
    let diff = json_of(&[&with, &without], "diff a.toml b.toml");
    for loss in ["node-power-off N1", "node-power-off N2"] {
        let is_after = |difference: &&Value| difference["when"].as_array().unwrap().contains(&json!(loss));
        let difference = diff["differences"].as_array().unwrap().iter().find(is_after).unwrap();
        assert_eq!(difference["stops_working"][0]["object"], "D", "{loss}");
    }
}
