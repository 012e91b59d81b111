//! One program for all suites, because each program links the whole product. A folder holds the suites of one subject.
//! `limits.rs` is a separate program because it counts allocations, `installed.rs` because it changes the working folder.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod changes;
mod double_hop;
mod engine;
mod importing;
mod input;
mod layers;
mod manual;
mod messages;
mod output;
mod report;
mod rules;
mod sampling;
mod sweeps;
mod transcripts;
mod verdicts;

/// Cargo does not discover suites here, so a file without a `mod` line would never run.
#[test]
fn every_suite_is_part_of_the_program() {
    let root = callboard_tests::workspace().join("tests/suites");
    for file in callboard::disk::files_below(&root, &["rs"]) {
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
        for file in callboard::disk::files_below(&callboard_tests::workspace().join(folder), &["rs"]) {
            let text = std::fs::read_to_string(&file).expect("a source file");
            let lines = Vec::from_iter(text.lines());
            for attributes in lines.split(|line| !line.starts_with('#')) {
                let has = |start: &str| attributes.iter().any(|line| line.starts_with(start));
                let is_left_out = has("#![cfg(") || has("#[cfg(") && has("#[test]");
                assert!(!is_left_out, "{}: use `cfg_attr` with `ignore` and a reason", file.display());
            }
        }
    }
}

/// The program's allocator, so that the laws spend their time where the program does.
#[cfg(unix)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
