//! `diff` lists the settings that differ, and no mere spellings.

use callboard_tests::answers::labelled;
use callboard_tests::pages::laid_over;
use callboard_tests::{Overlay, callboard, callboard_on, drawn, estates, workspace};
use callboard_validator::{check, settings};
use serde_json::{Value, json};

const A: &str = "scenarios/estates/a.toml";
const B: &str = "scenarios/estates/b.toml";

/// K2D with each of two changes.
fn changed(a: &str, b: &str) -> Overlay {
    let base = std::fs::read_to_string(workspace().join("scenarios/estates/ssis-own-role.toml")).unwrap();
    let base = base.replace("2012 R2", "2019");
    Overlay(
        [(A, a), (B, b)]
            .map(|(name, change)| (name.to_owned(), laid_over(&base, change).unwrap().into()))
            .into(),
    )
}

fn listed(a: &str, b: &str) -> Value {
    let said = callboard_on(changed(a, b), &["diff", A, B, "--format", "json"]);
    assert_eq!(said.code, 0, "{}", said.err);
    serde_json::from_str::<Value>(&said.out).unwrap()["settings"].take()
}

fn of_ssis(setting: &str) -> String {
    format!("[[resource]]\nname = 'SSIS'\n{setting}")
}

fn of_role(setting: &str) -> String {
    format!("[[group]]\nname = 'ISG'\n{setting}")
}

#[test(thorough)]
fn a_setting_that_no_single_fault_shows_is_in_the_answer() {
    let said = callboard_on(changed("", &of_role("failover-period = 2")), &["diff", A, B]);
    assert!(said.out.starts_with("DIFFERENT  "), "{}", said.out);
    assert!(
        labelled(&said.out, &["Change"]).contains("role ISG: failover-period = not set -> 2\n"),
        "{}",
        said.out
    );
}

#[test(thorough)]
fn a_new_thing_is_one_line_and_preferred_owners_have_an_order() {
    let after = of_role("preferred-owners = ['N2', 'N1']\n[[group]]\nname = 'New'\npriority = 1000");
    assert_eq!(
        listed(&of_role("preferred-owners = ['N1', 'N2']"), &after),
        json!([
            {"object": "role ISG", "key": "preferred-owners", "a": "N1, N2", "b": "N2, N1"},
            {"object": "role New", "key": null, "a": null, "b": "present"},
        ])
    );
}

#[test(thorough)]
fn files_are_compared_by_what_they_say() {
    let export = |name: &str| format!("[[node]]\nname = 'N1'\nregistry = '{name}'");
    assert_eq!(listed("", &export("k2d/n2.reg")), Value::Null);
    assert_eq!(listed("", &export("k2/n1.reg"))[0]["a"], r"P:\SSIS\MsDtsSrvr.ini.xml");
    let file = "[[resource]]\nname = 'Disk P'\n[[resource.file]]\npath = 'P:\\SSIS\\MsDtsSrvr.ini.xml'\nfrom = 'k2/server-is-dot.ini.xml'";
    let first = &listed("", file)[0];
    assert_eq!([&first["key"], &first["a"], &first["b"]], ["ServerName of MSDB", "SQLV1", "."]);
}

#[test(thorough)]
fn a_command_line_is_compared_but_not_shown() {
    let files =
        changed(&of_ssis("startup-parameters = '-p old'"), &of_ssis("startup-parameters = '-p hunter2'"));
    let said = callboard_on(files, &["diff", A, B, "-v"]);
    assert!(said.out.contains("startup-parameters changes") && !said.out.contains("hunter2"), "{}", said.out);
}

#[test(thorough)]
fn spellings_are_no_difference() {
    let a = of_ssis("possible-owners = ['N1', 'N2']\nseparate-monitor = 1\n") + &of_role("priority = 3000");
    let b = of_ssis(
        "possible-owners = 'n2, n1'\nseparate-monitor = true\nrestart-action = 'RestartNoNotify'\n\
         depends-on = '([isv1]) and ([Disk P])'\n",
    ) + &of_role("priority = 'High'");
    assert_eq!(listed(&a, &b), Value::Null);
}

#[test]
fn the_order_of_tables_is_no_difference() {
    for seed in 0..20 {
        let made = estates::made(&drawn::bytes(seed, 400));
        let files = [(A, made.estate()), (B, made.estate_reordered(3))]
            .map(|(name, text)| (name.to_owned(), text.into()));
        assert_eq!(settings::differences(&Overlay(files.into()), A, B), []);
    }
}

/// The comparison has its own table of units, and the model says whether it is right.
#[test(thorough)]
fn a_bare_number_has_the_unit_that_the_model_gives_it() {
    let schema: Value = serde_json::from_str(&callboard(&["schema", "estate"]).out).unwrap();
    let tables = [
        ("ClusterDocument", "[cluster]\n".to_owned()),
        ("QuorumDocument", "[quorum]\n".to_owned()),
        ("GroupDocument", of_role("")),
        ("GroupSetDocument", "[[group-set]]\nname = 'Set'\ngroups = ['ISG']\n".to_owned()),
        ("ResourceDocument", of_ssis("")),
    ];
    let mut checked = 0;
    for (document, head) in tables {
        let keys = schema["$defs"][document]["properties"].as_object().unwrap();
        for (key, _) in keys.iter().filter(|(_, property)| property["type"].is_array()) {
            let pairs = ["ms", "s", "min", "h"]
                .map(|unit| changed(&format!("{head}{key} = 11"), &format!("{head}{key} = '11{unit}'")));
            let is_one_model = |files: &&Overlay| {
                let [a, b] =
                    [A, B].map(|name| check::estate(*files, name).estate.map(|estate| format!("{estate:?}")));
                a.is_some() && a == b
            };
            if let [files] = pairs.iter().filter(is_one_model).collect::<Vec<_>>()[..] {
                assert_eq!(settings::differences(files, A, B), []);
                checked += 1;
            }
        }
    }
    assert!(checked > 20, "{checked}");
}

#[test(thorough)]
fn a_key_that_was_not_read_is_unknown() {
    assert_eq!(
        listed(&of_role("unknown = ['preferred-owners']"), &of_role("preferred-owners = ['N2']")),
        json!([{"object": "role ISG", "key": "preferred-owners", "a": "unknown", "b": "N2"}])
    );
}
