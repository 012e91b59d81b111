//! One program for all suites, because each program links the whole product. A folder holds the suites of one subject.
//! `limits.rs` is a separate program because it counts allocations, `installed.rs` because it changes the working folder.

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
    let root = callboard_tests::workspace().join("tests/tests/suites");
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

/// The program's allocator, so that the laws spend their time where the program does.
#[cfg(unix)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
