//! Windows does not tell names and paths apart by case: an estate typed in other letters is the same estate.

use callboard_tests::{Overlay, callboard_on, workspace};
use toml::Value;

const K2: &str = "scenarios/estates/ssis-same-role.toml";

/// Words of this program, and files that are read from a disk of any system.
const SPELT_EXACTLY: [&str; 6] = ["from", "registry", "quorum-type", "start-type", "rights", "placement"];

/// Writes the values whose key is meant in capitals.
fn in_capitals(value: &mut Value, is_meant: &impl Fn(&str) -> bool, key: &str) {
    match value {
        Value::String(text) if is_meant(key) && !SPELT_EXACTLY.contains(&key) => *text = text.to_uppercase(),
        Value::Array(values) => values.iter_mut().for_each(|value| in_capitals(value, is_meant, key)),
        Value::Table(table) => {
            let meant = table.iter_mut().filter(|(key, _)| *key != "timings");
            meant.for_each(|(key, value)| in_capitals(value, is_meant, key));
        }
        _ => {}
    }
}

/// What is said of K2 with a second folder, whose configuration file names that one instead of Packages.
fn said(is_meant: impl Fn(&str) -> bool) -> String {
    let text = std::fs::read_to_string(workspace().join(K2)).unwrap();
    let packages = "[[resource.folder]]\n";
    assert!(text.contains(packages));
    let text = text.replacen(packages, &format!("{packages}path = 'S:\\Backup'\n\n{packages}"), 1);
    let mut estate: Value = text.parse::<toml::Table>().unwrap().into();
    in_capitals(&mut estate, &is_meant, "");
    let configuration = "scenarios/estates/k2/MsDtsSrvr.ini.xml";
    let wrong = std::fs::read_to_string(workspace().join(configuration)).unwrap();
    let wrong = wrong.replace(r"S:\Packages", r"S:\Backup");
    let files = [(K2, toml::to_string(&estate).unwrap()), (configuration, wrong)];
    let files = Overlay(files.map(|(name, text)| (name.to_owned(), text.into_bytes())).into());
    let asked = [&["validate", K2, "--format", "csv"][..], &["what-if", K2, "move", "SQLG", "-v"]];
    asked.map(|arguments| callboard_on(files.clone(), arguments).out.to_lowercase()).concat()
}

#[test(thorough)]
fn names_and_paths_in_capitals_change_nothing() {
    let typed = said(|_| false);
    assert!(typed.contains("wrong-values"), "{typed}");
    let is_definition = |key: &str| ["name", "path"].contains(&key);
    assert_eq!(said(is_definition), typed, "definitions");
    assert_eq!(said(|key| !is_definition(key)), typed, "references");
}
