//! A danger that the text names reaches every summary and every format.

use callboard_tests::callboard;
use callboard_tests::cases::thinned;
use callboard_tests::changes::TestFolder;
use callboard_tests::faults::{Fault, Weight, cluster};
use callboard_tests::json::items;
use callboard_tests::layouts::Layout::{self, Group};
use serde_json::Value;

fn assert_every_format_has(fault: &Fault) {
    let folder = TestFolder::between(&cluster(&[fault], &[&fault.patch]), &Group.with(&[]));
    let answer: Value = folder.run("validate @current.toml --format json").out.parse().unwrap();
    let problems = &answer["answer"]["problems"];
    let first = problems["broken_now"].get(0).unwrap_or(&problems["mistakes"][0]);
    // The formats differ in their quotes and escapes.
    let letters = |text: &str| {
        let plain =
            ["&quot;", "&apos;"].iter().fold(text.to_owned(), |text, entity| text.replace(entity, ""));
        String::from_iter(plain.chars().filter(char::is_ascii_alphanumeric))
    };
    let summary =
        letters(first["summary"].as_str().unwrap_or_else(|| panic!("{} is no problem", fault.name)));

    for format in ["sarif", "junit", "github", "csv", "brief"] {
        let said =
            folder.run(&format!("validate @current.toml @desired.toml --ignore SSIS001 --format {format}"));
        let has_rule = items(&first["findings"]).iter().any(|code| said.out.contains(code.as_str().unwrap()));
        assert!(
            letters(&said.out).contains(&summary) || has_rule,
            "{} in {format}: {}",
            fault.name,
            said.out
        );
        assert!(said.code == 1 || !said.out.contains("<failure"), "{}", fault.name);
    }
    let strict = folder.run("validate @current.toml --fail-on problem --format junit");
    assert!(strict.code == 1 && strict.out.contains("<failure"), "{}", fault.name);
}

#[test]
fn a_problem_without_a_rule_reaches_every_format() {
    let faults = Fault::of(&[Group]);
    assert_every_format_has(faults.iter().find(|fault| fault.name == "suspended database").unwrap());
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_format_has_each_fault_beside_a_healthy_cluster_and_under_a_filter() {
    let faults = Fault::of(&Layout::THREE_NODES);
    faults
        .iter()
        .filter(|fault| matches!(fault.weight, Weight::Problem | Weight::Broken))
        .for_each(assert_every_format_has);
}

#[test(thorough)]
fn the_failure_table_agrees_with_what_if_on_offline_roles_and_data_loss() {
    let names =
        callboard::disk::files_below(&callboard_tests::workspace().join("scenarios/estates"), &["toml"]);
    let json = |words: &[&str]| callboard(&[words, &["--format", "json"]].concat()).out.parse::<Value>().ok();
    let mut compared = 0;
    for name in thinned(["shipped:contoso"].into_iter().chain(names.iter().filter_map(|path| path.to_str())))
    {
        let Some(report) = json(&["report", name]) else { continue };
        for row in report["answer"]["table"]["rows"].as_array().into_iter().flatten() {
            let cell = |at: usize| row[at].as_str().unwrap();
            let Some(lost) = cell(0).strip_suffix(" is lost") else { continue };
            for target in lost.replace(" or ", ", ").split(", ") {
                let target = ["site ", "subnet ", "the "]
                    .iter()
                    .fold(target, |rest, kind| rest.trim_start_matches(kind));
                let Some(run) = json(&["what-if", name, "lose", target.trim_matches('"')]) else { continue };
                compared += 1;
                let answer = &run["answer"];
                let case = format!("{name}: {row}");

                let needs_person = items(&answer["roles"]).iter().any(|role| role["needs_person"] == true);
                assert!(!needs_person || cell(1) != "automatic", "{case}");
                let advice = items(&answer["advice"]);
                let leaves_role = advice.iter().any(|one| {
                    one["kind"] == "recovery"
                        && ["stays offline", "stay offline"]
                            .iter()
                            .any(|words| one.to_string().contains(words))
                });
                assert!(!leaves_role || cell(1).contains("offline"), "{case}");
                assert!(cell(3) != "none" || advice.iter().all(|one| one["loses_data"] != true), "{case}");
            }
        }
    }
    assert!(compared > 3);
}

/// Returns a group with one database, whose log has these keys. Each replica has 100 MB free.
fn with_log(keys: &str) -> TestFolder {
    let disk = r"disk-space = [{ volume-mount-point = 'L:\', total-mb = 90000, free-mb = 100 }]";
    let patch = format!(
        "resource = [{{ name = 'Orders AG', databases = ['Orders'], log-file = [{{ size-mb = 50000, growth-mb = 512, mb-per-day = 24000, {keys} }}] }}]
        replica = [{{ name = 'N1', log-reuse-waits = ['LOG_BACKUP'], {disk} }}, {{ name = 'N2', {disk} }}, {{ name = 'N3', {disk} }}]"
    );
    TestFolder::between(&Group.with(&[&patch]), "")
}

#[test]
fn a_full_log_is_broken_now_and_explain_finds_its_wait() {
    let full = with_log("database-name = 'Orders', used-mb = 50000");
    for (line, word) in
        [("validate @current.toml", "BROKEN NOW"), ("explain log-grows @current.toml", "FOUND")]
    {
        let said = full.run(line).out;
        assert!(said.starts_with(word) && said.contains("waits for LOG_BACKUP"), "{said}");
    }
}

#[test]
fn a_log_that_fills_before_its_replica_is_back_is_named_in_a_yes() {
    let five_hours = with_log("database-name = 'Orders', used-mb = 45000");
    for (time, is_named) in [("8h", true), ("4h", false)] {
        let said = five_hours.run(&format!("what-if @current.toml lose N2 lasts={time}")).out;
        assert!(said.starts_with("YES"), "{said}");
        assert_eq!(
            said.lines().next().unwrap().contains("a log is full after about 5 h"),
            is_named,
            "{said}"
        );
    }
}

#[test]
fn a_log_entry_that_cannot_be_used_gets_a_warning_with_its_key() {
    for (keys, named) in [
        ("database-name = 'Order', used-mb = 1", "`database-name`"),
        ("database-name = 'Orders', used-mb = 60000", "`used-mb`"),
    ] {
        let said = with_log(keys).run("validate @current.toml");
        assert!(said.code == 0 && said.out.contains(named), "{said:?}");
    }
}

#[test]
fn sweep_names_a_role_that_would_be_online_but_not_working() {
    let said = callboard(&["sweep", "shipped:other-side"]).out;
    assert!(said.contains("not working") && said.contains("shop_app"), "{said}");
}
