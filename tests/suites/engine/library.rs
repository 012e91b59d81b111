//! The shipped library: every scenario meets its own expectations, and runs as its golden says.
//!
//! The goldens `library-*` hold each run as data, so that a changed answer stands out. The wording is in `text-scenarios`,
//! for a few scenarios in full, and in `text-timeline`, for each reason once.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use callboard::json::status::StatusV1;
use callboard_sim::choices::FixedChoices;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::record_text;
use callboard_sim::run::{self, Run};
use callboard_sim::world::World;
use callboard_tests::answers::labelled;
use callboard_tests::fresh::assert_golden;
use callboard_tests::json::items;
use callboard_tests::traces::{self, shipped_scenarios, short_name};
use callboard_tests::{Overlay, callboard, workspace};
use callboard_validator::check;
use serde_json::Value;

/// The scenarios whose full text is kept. Each shows sentences that the others lack.
const IN_FULL: &[&str] = &[
    "failures-and-recovery/a-hung-sql-server-2008",
    "failures-and-recovery/two-services-one-node",
    "observed/o-008-a-stale-node-does-not-form",
    "observed/o-019-defaults-of-isolation",
    "observed/o-035-a-hanging-witness-share",
    "validation/failures-do-not-count",
    "ssis/client-access/s03b-third-computer-different-group",
    "ssis/configuration-file/s12b-file-on-another-groups-disk",
    "ssis/dependencies/s08-dependency-across-groups",
    "ssis/failover/s02-different-group-failover",
    "ssis/failover/s05-one-narrow-owner",
    "ssis/failover/s24-package-disk-dead-everywhere",
    "ssis/package-folder/s13-folder-of-another-name",
    "ssis/patching/s30-passive-node-first",
    "ssis/registry-key/s10-steps-to-the-letter",
    "windows-clustering/failback/w-fb-05-the-next-day",
    "windows-clustering/failover-policy/w-fo-05-exactly-the-period-ago-no-longer-counts",
    "windows-clustering/isolation-and-quarantine/w-node-11-of-three-nodes-still-one",
    "windows-clustering/moves-and-drains/w-drain-02-a-group-that-cannot-leave",
    "windows-clustering/moves-and-drains/w-move-04-a-target-that-cannot-start-it",
    "windows-clustering/network-names/w-ip-01-an-address-in-use-fails-its-online",
    "windows-clustering/pausing-and-stopping-nodes/w-node-08-refused-at-the-last-vote-needed",
    "windows-clustering/placement/w-plc-10-a-free-node-ends-the-conflict",
    "windows-clustering/placement/w-plc-10-judged-at-online-time-only",
    "windows-clustering/quorum/dynamic-quorum/w-q-09-2012-takes-one-of-two",
    "windows-clustering/quorum/force-quorum/w-q-23-the-partition-that-was-not-forced-gives-way",
    "windows-clustering/quorum/witness/w-q-20-failing-while-it-decides",
    "windows-clustering/registry-checkpoints/w-chk-09-not-added-again",
    "windows-clustering/role-states/w-grp-05-a-failed-witness-is-another-matter",
    "windows-clustering/sql-server-health/w-sql-01-a-hang-at-the-moment-of-a-result",
];

/// The lists of `run --format json` that the goldens hold: a label, where the list is, and its fields that are not prose.
const LISTS: &[(&str, &str, &[&str])] = &[
    ("client", "/runs/0/clients", &["at_ms", "action", "connect", "verdict", "protocol", "seen_as"]),
    ("overlap", "/runs/0/overlaps", &["role", "node", "from_ms", "online_from_ms", "to_ms"]),
    ("lost", "/runs/0/lost_work", &["package", "node", "started_ms", "lost_ms"]),
    ("role", "/answer/roles", &["role", "resources", "offline_ms", "needs_person", "node"]),
    ("risk", "/answer/risks", &["fault", "while_away", "offline", "wrong"]),
    ("assumed", "/runs/0/assumptions", &["name", "value"]),
];

/// The shipped scenarios with their runs, by path. Those whose cluster Windows would reject are left out.
static SIMULATED: LazyLock<BTreeMap<String, (Scenario, Run)>> = LazyLock::new(|| {
    let simulate = |path: String| {
        let scenario = check::scenario(&Overlay::default(), &path).1?.scenario;
        let run = run::run(&scenario, &mut FixedChoices::new(&scenario.choices));
        Some((path, (scenario, run)))
    };
    shipped_scenarios().into_iter().filter_map(simulate).collect()
});

/// A value without the punctuation of JSON.
fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(all) => all.iter().map(plain).collect::<Vec<_>>().join(","),
        other => other.to_string(),
    }
}

/// `key=value` for each of these fields that has a value.
fn fields(object: &Value, keys: &[&str]) -> String {
    let stated = keys.iter().filter(|key| !object[key].is_null()).map(|key| (key, plain(&object[key])));
    stated.filter(|(_, value)| !value.is_empty()).map(|(key, value)| format!(" {key}={value}")).collect()
}

/// The states of nodes and roles, and of each resource that is not simply online.
fn state_lines(label: &str, status: &Value) -> Vec<String> {
    let entries = |kind: &str| status[kind].as_object().unwrap();
    let nodes = entries("nodes").iter().map(|(name, node)| {
        let status = node["status"].as_str().filter(|status| *status != "Normal");
        format!(" {name}={}{}", plain(&node["state"]), status.map_or(String::new(), |one| format!("({one})")))
    });
    let roles = entries("groups")
        .iter()
        .map(|(name, role)| format!("{label} {name}:{}", fields(role, &["state", "owner", "status"])));
    let resources = entries("resources").iter().filter_map(|(name, resource)| {
        let details = fields(resource, &["status", "effective", "stale"])
            + &fields(&resource["in_force"], &["server_names", "store_paths"]);
        (resource["state"] != "Online" || !details.is_empty())
            .then(|| format!("{label} {name}:{}{details}", fields(resource, &["state"])))
    });
    [format!("{label}{}", nodes.collect::<String>())].into_iter().chain(roles).chain(resources).collect()
}

/// Everything that `run -v` shows of a scenario, as data.
fn as_data(path: &str) -> Vec<String> {
    let said = callboard(&["run", path, "--format=json"]);
    assert_eq!(said.code, 0, "{path}\n{}{}", callboard(&["run", path, "-v"]).out, said.err);
    let json: Value = serde_json::from_str(&said.out).unwrap();
    let result = &json["runs"][0];
    let findings: String = items(&result["findings"])
        .iter()
        .filter(|finding| finding["severity"] != "info")
        .map(|finding| format!(" {}:{}", plain(&finding["rule"]), plain(&finding["severity"])))
        .collect();
    let mut lines = vec![format!(
        "{} expectations={} unknown={}{}{findings}",
        plain(&result["verdict"]),
        items(&result["expectations"]).len(),
        items(&json["answer"]["unknown"]).len(),
        fields(&json["answer"], &["by_coin_toss"]),
    )];
    if let Some((scenario, run)) = SIMULATED.get(path).filter(|_| result["played"] == true) {
        let before = StatusV1::of(&scenario.estate, &World::new(scenario));
        lines.extend(state_lines("before", &serde_json::to_value(before).unwrap()));
        lines.extend(run.trace.iter().map(|record| traces::line(&scenario.estate, record)));
        lines.extend(state_lines("after", &result["final"]));
        lines.push(format!(
            "after quorum:{}",
            fields(&result["final"]["quorum"], &["held", "votes", "needed"])
        ));
    }
    for (label, pointer, keys) in LISTS {
        let list = json.pointer(pointer).map_or(&[][..], items);
        lines.extend(list.iter().map(|item| format!("{label}{}", fields(item, keys))));
    }
    lines
}

/// A golden for each folder. Only the names of scenarios are not indented, so `git diff` shows them in the head of each hunk.
#[test(thorough)]
fn every_scenario_meets_its_expectations_and_runs_as_its_golden() {
    let mut folders = BTreeMap::<String, String>::new();
    for path in shipped_scenarios() {
        let (folder, name) = short_name(&path).rsplit_once('/').unwrap();
        let golden = folders.entry(folder.replace('/', "-")).or_default();
        *golden += &format!("{name}\n  {}\n\n", as_data(&path).join("\n  "));
    }
    for (folder, golden) in folders {
        assert_golden(&format!("library-{folder}"), &golden);
    }
}

#[test(thorough)]
fn every_scenario_has_a_report_and_some_read_as_their_golden() {
    let reports: BTreeMap<String, String> = shipped_scenarios()
        .iter()
        .map(|path| (short_name(path).to_owned(), callboard(&["run", path, "-v"]).out))
        .collect();
    for (name, report) in &reports {
        assert!(report.starts_with("PASS"), "{name}\n{report}");
    }
    let in_full: String =
        IN_FULL.iter().map(|name| format!("$ run {name} -v\n{}\n", reports[*name])).collect();
    assert_golden("text-scenarios", &in_full);
}

/// One example for each kind of record and each reason that the library has for it.
#[test(thorough)]
fn the_sentences_of_timelines_read_as_their_golden() {
    let mut examples = BTreeMap::new();
    for (scenario, run) in shipped_scenarios().iter().filter_map(|path| SIMULATED.get(path)) {
        for record in &run.trace {
            let reason: String =
                format!("{:?}", record.reason).chars().take_while(char::is_ascii_alphanumeric).collect();
            examples
                .entry((record_text::describe(&scenario.estate, record).kind, reason))
                .or_insert_with(|| record_text::sentence(&scenario.estate, record));
        }
    }
    let text: String =
        examples.iter().map(|((kind, reason), sentence)| format!("{kind} {reason}: {sentence}\n")).collect();
    assert_golden("text-timeline", &text);
}

#[test(thorough)]
fn a_library_full_of_harm_is_a_passed_library() {
    let said = callboard(&["run", "scenarios"]);
    assert_eq!(said.code, 0, "{}", said.out);
    assert!(said.out.starts_with("PASS") && said.out.contains(" 0 failed\n"), "{}", said.out);
}

/// One broken file spoils neither the others nor the count.
#[test]
fn a_folder_names_what_cannot_be_played() {
    let folder = std::env::temp_dir().join(format!("callboard-folder-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    let estate = workspace().join("scenarios/estates/ssis-same-role.toml");
    let scenario = |more: &str| format!("title = \"t\"\nestate = '{}'\n{more}", estate.display());
    std::fs::write(folder.join("broken.toml"), scenario("[[script]]\nat = \"0s\"\ndo = \"pawse\"\n"))
        .unwrap();
    std::fs::write(folder.join("sound.toml"), scenario("expect.final = { N1 = 'Up' }")).unwrap();
    let said = callboard(&["run", folder.to_str().unwrap()]);
    std::fs::remove_dir_all(&folder).unwrap();
    let named = said.out.lines().any(|line| line.contains("broken.toml:5: no verb is named `pawse`"));
    assert!(
        said.code == 2 && named && said.out.contains("1 passed, 0 failed, 1 not simulated"),
        "{}",
        said.out
    );
}

#[test(thorough)]
fn the_seeds_own_order_is_found_before_the_run_and_seen_in_it() {
    let name = "scenarios/ssis/registry-key/s10-steps-to-the-letter.toml";
    let before = callboard(&["validate", name]);
    assert_eq!(before.code, 1);
    assert!(labelled(&before.out, &["Error"]).contains("SSIS018"), "{}", before.out);
    let run: Value = serde_json::from_str(&callboard(&["run", name, "--format", "json"]).out).unwrap();
    let ssis = &run["runs"][0]["final"]["resources"]["SSIS"];
    assert_eq!(ssis["state"], "Online");
    assert_eq!(ssis["effective"], "wrong-file");
    assert_eq!(ssis["in_force"]["server_names"], serde_json::json!(["."]));
    let events: Vec<u64> = run["runs"][0]["trace"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|record| record["events"].as_array().unwrap())
        .filter_map(|event| event["id"].as_u64())
        .collect();
    assert!(events.iter().all(|id| ![272, 273, 274].contains(id)), "{events:?}");
}

#[test(thorough)]
fn detection_follows_the_release_of_windows() {
    for (release, detected) in
        [("2008", 5_000), ("2012 R2", 5_000), ("2016", 10_000), ("2019", 20_000), ("2025", 20_000)]
    {
        let scenario = format!(
            "title = \"detection on {release}\"\nestate = \"estates/ssis-same-role.toml\"\n[change]\nwindows-server = \"{release}\"\n\
             [[script]]\nat = \"0s\"\ndo = \"node-power-off\"\ntarget = \"N1\"\n"
        );
        let mut files = Overlay::default();
        files.0.insert("scenarios/detection.toml".to_owned(), scenario.into_bytes());
        let (_, rehearsal) = check::scenario(&files, "scenarios/detection.toml");
        let run = run::run(&rehearsal.unwrap().scenario, &mut callboard_sim::choices::Nominal);
        let seen = run
            .trace
            .iter()
            .find(|record| matches!(record.what, callboard_sim::record::RecordKind::NodeUnreachable { .. }))
            .unwrap();
        assert_eq!(seen.at.0, detected, "{release}");
    }
}
