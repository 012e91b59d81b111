//! What fuzzing has found, and inputs that reach far: each is asked what the fuzz targets ask of any bytes.

use callboard::disk::files_below;
use callboard_tests::fuzzing::Target;
use callboard_tests::workspace;
use callboard_tests::{command_sequences, drawn};

#[test(thorough)]
fn kept_inputs_hold() {
    for target in Target::ALL {
        let folder = workspace().join("tests/fixtures/fuzzed").join(target.name());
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

/// Damages an input in a few places: cuts, repeats, and puts in pieces of another or single bytes.
fn mutate(input: &[u8], other: &[u8], seed: u64) -> Vec<u8> {
    const BYTES: &[u8] = b"\0\t\n\r \"'(),-./09:;=@[\\]{}\xc3\xff";
    let genes = drawn::bytes(seed, 128);
    let mut genes = genes.chunks(2).map(|pair| usize::from(pair[0]) << 8 | usize::from(pair[1]));
    let mut below = |limit: usize| genes.next().unwrap() % limit.max(1);
    let mut bytes = input.to_vec();
    for _ in 0..=below(8) {
        let (start, from) = (below(bytes.len()), below(other.len()));
        let longest = 1 << below(9);
        let end = bytes.len().min(start + below(longest));
        let piece = match below(4) {
            0 => Vec::new(),
            1 => bytes[start..end].repeat(2),
            2 => other[from..other.len().min(from + longest)].to_vec(),
            _ => vec![BYTES[below(BYTES.len())]],
        };
        bytes.splice(start..end, piece);
    }
    bytes
}

/// Needs no fuzzer, and finds less than one. An input that fails is kept in the temporary folder of the tests.
#[test]
#[ignore = "long: in .ci/full"]
fn damaged_inputs_hold() {
    let mut failed = Vec::new();
    for target in [Target::ExportText, Target::ExportTree, Target::ExportLog, Target::Tsql] {
        let folder =
            std::fs::read_dir(workspace().join("tests/fixtures/fuzzed").join(target.name())).unwrap();
        let mut inputs: Vec<_> = folder.map(|entry| std::fs::read(entry.unwrap().path()).unwrap()).collect();
        inputs.sort();
        for (seed, input) in (0..20_000).zip(inputs.iter().cycle()) {
            let bytes = mutate(input, &inputs[seed / inputs.len() % inputs.len()], seed as u64);
            if std::panic::catch_unwind(|| target.hold(&bytes)).is_err() {
                let path = format!("{}/damaged-{}-{seed}", env!("CARGO_TARGET_TMPDIR"), target.name());
                std::fs::write(&path, bytes).unwrap();
                failed.push(path);
            }
        }
    }
    assert!(failed.is_empty(), "these do not hold: {failed:#?}");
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

#[test(thorough)]
fn no_text_of_a_file_commands_anything_in_any_command_or_format() {
    let all = command_sequences::hold_every_command();
    let answered = all.iter().filter(|said| said.code < 2 && said.out.contains("stop-commands")).count();
    assert!(answered >= 30, "only {answered} of {} calls showed a hostile name", all.len());
}

#[test(thorough)]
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
