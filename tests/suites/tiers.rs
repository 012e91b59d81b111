//! Every test runs in some tier, and says in which.

use callboard::disk::files_below;
use callboard_tests::{SOURCE_FOLDERS, workspace};

/// Cargo does not discover suites here, so a file without a `mod` line would never run.
#[test]
fn every_suite_is_part_of_the_program() {
    let root = workspace().join("tests/suites");
    for file in files_below(&root, &["rs"]) {
        let module = if file.ends_with("mod.rs") { file.parent().expect("a folder") } else { &file };
        let (name, folder) = (module.file_stem().expect("a name"), module.parent().expect("a folder"));
        let list = folder.join(if folder == root { "main.rs" } else { "mod.rs" });
        let listed = std::fs::read_to_string(&list).expect("a list of modules");
        assert!(
            file == list || listed.contains(&format!("mod {};\n", name.display())),
            "{} is not a module of {}",
            file.display(),
            list.display()
        );
    }
}

/// The test runner reports an ignored test with its reason, but says nothing of one that was not compiled.
#[test]
fn no_test_is_left_out_on_any_system() {
    for folder in ["cli/tests", "tests", "validator/check/tests"] {
        for file in files_below(&workspace().join(folder), &["rs"]) {
            let text = std::fs::read_to_string(&file).expect("a source file");
            let lines = Vec::from_iter(text.lines());
            for attributes in lines.split(|line| !line.starts_with('#')) {
                let has = |start: &str| attributes.iter().any(|line| line.starts_with(start));
                let is_left_out = has("#![cfg(") || has("#[cfg(") && has("#[test");
                assert!(!is_left_out, "{}: use `cfg_attr` with `ignore` and a reason", file.display());
            }
        }
    }
}

/// `.ci/run` selects its ignored tests by the prefix `slow_`, and `.ci/full` all others.
#[test]
fn an_ignored_test_names_its_tier() {
    for file in files_below(&workspace().join("tests/suites"), &["rs"]) {
        let text = std::fs::read_to_string(&file).expect("a source file");
        let lines =
            Vec::from_iter(text.lines().map(str::trim).filter(|line| !line.starts_with("#[cfg_attr")));
        for [before, line] in lines.array_windows() {
            let is_slow = *before == r#"#[ignore = "slow: in .ci/run"]"#;
            let names_tier =
                is_slow || ["long: in .ci/full", "on request: "].iter().any(|tier| before.contains(tier));
            assert!(
                names_tier || !before.starts_with("#[ignore"),
                "{}: {before} names no tier",
                file.display()
            );
            assert_eq!(is_slow, line.starts_with("fn slow_"), "{}: {line}", file.display());
        }
    }
}

/// A crate with `test = false` has its unit tests only in `cargo thorough`, and `.ci/run` selects them by that name.
#[test]
fn the_module_of_unit_tests_names_their_tier() {
    for folder in SOURCE_FOLDERS.map(|folder| workspace().join(folder)) {
        let manifest = std::fs::read_to_string(folder.with_file_name("Cargo.toml")).expect("a manifest");
        let manifest: toml::Table = manifest.parse().expect("a manifest is TOML");
        let is_thorough = manifest["lib"].get("test").and_then(toml::Value::as_bool) == Some(false);
        let name = if is_thorough { "thorough_tests" } else { "tests" };

        for file in files_below(&folder, &["rs"]) {
            let text = std::fs::read_to_string(&file).expect("a source file");
            let is_in_module =
                file.file_stem().is_some_and(|stem| stem == name) || text.contains(&format!("mod {name} {{"));
            assert!(is_in_module || !text.contains("#[test]"), "{}: use `mod {name}`", file.display());
        }
    }
}
