//! What fuzzing has found, and inputs that reach far: each is asked what the fuzz targets ask of any bytes.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use callboard::disk::files_below;
use callboard_tests::fuzzing::Target;
use callboard_tests::workspace;
use callboard_tests::{command_sequences, drawn};

#[test]
fn kept_inputs_hold() {
    for target in Target::ALL {
        let folder = workspace().join("tests/tests/fuzzed").join(target.name());
        let mut count = 0;
        for entry in std::fs::read_dir(&folder).unwrap() {
            let path = entry.unwrap().path();
            let bytes = std::fs::read(&path).unwrap();
            let held = std::panic::catch_unwind(|| target.hold(&bytes));
            assert!(held.is_ok(), "{} does not hold", path.display());
            count += 1;
        }
        assert!(count > 0, "no input is kept for {}", target.name());
    }
}

#[test]
fn shipped_files_hold() {
    for (folder, target) in [
        ("scenarios/estates", Target::Estate),
        ("scenarios/ssis", Target::Scenario),
        ("scenarios/failures-and-recovery", Target::Scenario),
    ] {
        let files = files_below(&workspace().join(folder), &["toml"]);
        assert!(!files.is_empty(), "{folder} holds nothing");
        files.iter().for_each(|path| target.hold(&std::fs::read(path).unwrap()));
    }
}

#[test]
fn no_text_of_a_file_commands_anything_in_any_command_or_format() {
    let all = command_sequences::hold_every_command();
    let answered = all.iter().filter(|said| said.code < 2 && said.out.contains("stop-commands")).count();
    assert!(answered >= 30, "only {answered} of {} calls showed a hostile name", all.len());
}

#[test]
fn drawn_sequences_of_commands_hold() {
    let all: Vec<_> = (0..120).flat_map(|seed| command_sequences::hold(&drawn::bytes(seed, 200))).collect();
    let answered = all.iter().filter(|said| said.code < 2).count();
    assert!(answered * 3 > all.len(), "only {answered} of {} calls were answered", all.len());
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_drawn_sequences_of_commands_hold() {
    for seed in 0..20_000 {
        command_sequences::hold(&drawn::bytes(seed, 200));
    }
}
