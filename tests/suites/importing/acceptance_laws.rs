//! Accepting one fault of the catalogue takes it off the to-do list, and changes nothing else.

use std::fs;

use callboard_tests::acceptances::{FILE, printed_entries};
use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::query_output;
use callboard_tests::drawn::sample;
use callboard_tests::faults::{Fault, cluster};
use callboard_tests::flaws::ask;
use callboard_tests::json::items;
use callboard_tests::layouts::Layout;
use serde_json::{Value as Json, json};

const SEED: u64 = 125;
/// The number of other faults beside which each fault is accepted in the long law.
const PARTNERS: usize = 4;
const REASON: &str = "change 4711";

/// Returns the entries that `validate` prints for an input, ready for use.
fn entries_of(files: &TestFolder, input: &str) -> Vec<String> {
    let printed = printed_entries(&files.run(&format!("validate @{input} --show accept")));
    printed.iter().map(ToString::to_string).collect()
}

/// Returns the entries that a fault adds to those of its sound cluster.
fn entries_for(fault: &Fault) -> String {
    let files = TestFolder::between(&cluster(&[fault], &[]), &cluster(&[fault], &[&fault.patch]));
    let usual = entries_of(&files, "current.toml");
    entries_of(&files, "desired.toml").into_iter().filter(|entry| !usual.contains(entry)).collect()
}

/// Returns whether one of some entries names exactly this fact.
fn has_entry(entries: &str, fact: &Json) -> bool {
    let is_same = |entry: &Json| {
        ["kind", "object", "server", "item"]
            .iter()
            .all(|key| fact[key] == entry["fact"][key].as_str().unwrap_or(""))
    };
    items(&toml::from_str::<Json>(entries).unwrap()["accept"]).iter().any(is_same)
}

/// Returns the results of `current.toml` that rest on a simulation, and so must not depend on an acceptance.
fn simulated_results(files: &TestFolder) -> Json {
    let answer = ask(files, "what-if @current.toml lose N1")["answer"].take();
    let plan: Json =
        files.run("plan @current.toml --change patch --format json").out.parse().unwrap_or_default();
    let run = files.run("run @scenario.toml").code;
    json!([
        answer["verdict"],
        answer["roles"],
        answer["data_loss"],
        plan["gate"],
        plan["answer"]["verdict"],
        run
    ])
}

/// Lists what is wrong with the report of `current.toml` once `entries` are accepted.
fn compare_reports(files: &TestFolder, entries: &str) -> Vec<&'static str> {
    let before = ask(files, "report @current.toml");
    files.write(FILE, entries);
    let said = files.run("report @current.toml --fail-on problem --format json");
    let mut after: Json = said.out.parse().unwrap();

    let mut has_open_cause = false;
    let mut accepts_other = false;
    for cause in after["clusters"][0]["causes"].as_array_mut().unwrap() {
        let is_accepted = cause.as_object_mut().unwrap().remove("accepted").is_some();
        has_open_cause |= !is_accepted;
        accepts_other |= is_accepted && !has_entry(entries, &cause["fact"]);
    }
    let is_red = ["mistakes", "broken-now"].iter().any(|status| after["clusters"][0]["status"] == *status);
    let differs = |path: &str| before.pointer(path).unwrap() != after.pointer(path).unwrap();
    let offers = |report: &Json| items(&report["estates"][0]["offered_entries"]).len();
    let accepted = Vec::from_iter(items(&after["clusters"][0]["acceptances"]["causes"]));

    let checks = [
        (
            accepts_other || accepted.iter().any(|cause| !has_entry(entries, &cause["fact"])),
            "another cause is accepted",
        ),
        (
            differs("/clusters/0/causes") || offers(&before) != offers(&after) + accepted.len(),
            "the causes differ",
        ),
        (
            is_red != has_open_cause || (said.code == 1) != has_open_cause,
            "the verdict does not fit the causes",
        ),
        // An outage counts against the faults that touch its role, until it is accepted.
        (differs("/estates/0/failures") && !entries.contains("broken-now"), "the failures differ"),
        (differs("/estates/0/takeover"), "the takeovers differ"),
    ];
    checks.into_iter().filter_map(|(is_wrong, what)| is_wrong.then_some(what)).collect()
}

/// Accepts each of `count` faults, beside each of `partners` others.
fn check_pairs(count: usize, partners: usize) {
    let all = Fault::of(&Layout::THREE_NODES);
    let mut wrong = Vec::new();
    for (seed, accepted) in (SEED..).zip(sample(SEED, all.iter().collect(), count)) {
        let entries = entries_for(accepted);
        let can_meet = |other: &&Fault| {
            other.layout == accepted.layout
                && other.name != accepted.name
                && !other.has_no_patch
                && !accepted.has_no_patch
        };
        for (number, other) in
            sample(seed, all.iter().filter(can_meet).collect(), partners).into_iter().enumerate()
        {
            let files =
                TestFolder::between(&cluster(&[accepted, other], &[&accepted.patch, &other.patch]), "");
            // Plans are slow, so each fault gets one.
            let before = (number == 0).then(|| {
                files.run("what-if @current.toml lose N1 --save-scenario @scenario.toml");
                simulated_results(&files)
            });

            let mut found = compare_reports(&files, &entries);
            found.extend(
                before
                    .is_some_and(|before| before != simulated_results(&files))
                    .then_some("a simulation differs"),
            );
            wrong.extend(found.iter().map(|what| format!("{} beside {}: {what}", accepted.name, other.name)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn some_accepted_faults_change_no_other_fault_and_no_simulation() {
    check_pairs(2, 1);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_accepted_fault_changes_another_fault_or_a_simulation() {
    check_pairs(usize::MAX, PARTNERS);
}

/// Returns the facts of some entries.
fn facts_of(entries: &str) -> Vec<Json> {
    let file: Json = toml::from_str(entries).unwrap();
    items(&file["accept"]).iter().map(|entry| entry["fact"].clone()).collect()
}

/// Accepts each fault, and adds each of `partners` others that have another cause on the same server.
fn check_second_faults(partners: usize) {
    let mut all = Fault::of(&Layout::THREE_NODES);
    all.retain(|fault| !fault.has_no_patch);
    let listed = Vec::from_iter(all.iter().map(|fault| (fault, entries_for(fault))));

    let mut tried = 0;
    let mut hidden = Vec::new();
    for (seed, (accepted, entries)) in (SEED..).zip(&listed) {
        let known = facts_of(entries);
        let is_beside = |fact: &Json| {
            !known.contains(fact)
                && known.iter().any(|own| own["server"].is_string() && own["server"] == fact["server"])
        };
        let others = listed
            .iter()
            .filter(|(other, own)| other.layout == accepted.layout && facts_of(own).iter().any(is_beside));

        for (other, _) in sample(seed, others.collect(), partners) {
            let pair = [*accepted, *other];
            let files = TestFolder::between(
                &cluster(&pair, &[&accepted.patch]),
                &cluster(&pair, &[&accepted.patch, &other.patch]),
            );
            files.write(FILE, &entries_of(&files, "current.toml").concat());
            tried += 1;

            // A node that is down shows no lag, for example. The report must then list the cause as masked.
            if files.run("validate @desired.toml --fail-on warning,problem").code == 0
                && !is_masked(&files, other)
            {
                hidden.push(format!("{} hides {}", accepted.name, other.name));
            }
        }
    }
    assert!(tried > 0 && hidden.is_empty(), "of {tried} pairs:\n{}", hidden.join("\n"));
}

/// Returns whether the report of `desired.toml` says that it cannot show a fault.
fn is_masked(files: &TestFolder, fault: &Fault) -> bool {
    let entries = entries_for(fault);
    let report = ask(files, "report @desired.toml");
    items(&report["clusters"][0]["masked"]).iter().any(|fact| has_entry(&entries, fact))
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_second_fault_on_the_server_of_an_accepted_one_is_reported() {
    check_second_faults(PARTNERS);
}

/// Lists what is wrong once all printed entries of `current.toml` are accepted.
fn check_formats(files: &TestFolder) -> Vec<String> {
    let entries = entries_of(files, "current.toml");
    files.write(FILE, &entries.concat());
    let validated = ask(files, "validate @current.toml");
    let has_finding =
        items(&validated["findings"]).iter().any(|finding| finding["accepted"]["reason"] == REASON);

    let count = format!("; {} accepted", entries.len());
    let mut shown = vec![
        ("validate", "text", &count[..]),
        ("validate", "brief", &count),
        ("report -o -", "html", &count),
    ];
    if has_finding {
        let signs = [
            ("sarif", "\"external\""),
            ("junit", "<skipped message=\"accepted in"),
            ("github", "::notice"),
            ("csv", FILE),
        ];
        shown.extend(signs.map(|(format, sign)| ("validate", format, sign)));
    }
    let mut wrong = Vec::new();
    for (command, format, sign) in shown.into_iter().filter(|_| !entries.is_empty()) {
        let out = files.run(&format!("{command} @current.toml --format {format}")).out;
        if !out.contains(sign) || !out.contains(REASON) && format != "brief" {
            wrong.push(format!("{command} as {format} does not show the acceptance"));
        }
    }

    // An error cannot be accepted.
    if validated["summary"]["error"] == 0 {
        let plan = ask(files, "plan @current.toml --change fix");
        let left = items(&plan["answer"]["problems"]["broken_now"])
            .iter()
            .chain(items(&plan["answer"]["problems"]["mistakes"]));
        wrong.extend(left.map(|problem| format!("a problem is left: {}", problem["text"])));
        wrong.extend(
            items(&plan["steps"]).iter().map(|step| format!("the fix plan has a step: {}", step["title"])),
        );
    }
    wrong
}

fn check_each_fault(count: usize) {
    let mut wrong = Vec::new();
    for fault in sample(SEED, Fault::of(&Layout::THREE_NODES), count) {
        let files = TestFolder::between(&cluster(&[&fault], &[&fault.patch]), "");
        wrong.extend(check_formats(&files).iter().map(|what| format!("{}: {what}", fault.name)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test(thorough)]
fn some_accepted_faults_show_in_every_format_and_get_no_fix() {
    check_each_fault(2);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_accepted_fault_shows_in_every_format_and_gets_no_fix() {
    check_each_fault(usize::MAX);
}

fn check_sources(count: usize) {
    for fault in sample(SEED, Fault::of(&[Layout::TwoGroups]), count) {
        let files = TestFolder::between(&cluster(&[&fault], &[&fault.patch]), "");
        fs::create_dir_all(files.path("week/raw")).unwrap();
        for server in ["N1", "N2"] {
            files.write(&format!("week/raw/{server}.txt"), &query_output(&files, server, ""));
        }
        let entries = entries_of(&files, "week/raw");
        files.write(FILE, &entries.concat());
        files.run("import @week/raw -o @imported");

        let [raw, imported, folder] = ["week/raw", "imported", "week"].map(|input| {
            let row = ask(&files, &format!("report @{input}"))["clusters"][0].take();
            json!({ "acceptances": row["acceptances"], "warnings": row["warnings"], "status": row["status"] })
        });
        assert_eq!(items(&raw["acceptances"]["causes"]).len(), entries.len(), "{}: {raw}", fault.name);
        assert_eq!([&imported, &folder], [&raw; 2], "{}", fault.name);
    }
}

#[test(thorough)]
fn a_raw_export_its_import_and_a_folder_accept_the_same() {
    check_sources(1);
}

#[test]
#[ignore = "long: in .ci/full"]
fn all_sources_accept_the_same_for_each_fault() {
    check_sources(usize::MAX);
}
