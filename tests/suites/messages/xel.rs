//! The reader of Extended Events files, on real files and on cut and damaged ones.

use std::collections::BTreeMap;
use std::fs;

use callboard_tests::fuzzing::Target;
use callboard_tests::tools::Tool;
use callboard_tests::{drawn, workspace};
use callboard_validator::source::xel::{self, Summary};
use serde_json::{Value, json};

fn kept(name: &str) -> Vec<u8> {
    fs::read(workspace().join("tests/fixtures/fuzzed/xel").join(name)).unwrap()
}

fn times(mut bytes: &[u8]) -> (Vec<String>, Summary) {
    let mut times = Vec::new();
    let summary =
        xel::read(&mut bytes, &mut |event| times.push(format!("{:.7}", event.time().unwrap()))).unwrap();
    (times, summary)
}

fn assert_values<'a>(listed: &Value, read: impl Fn(&str) -> Option<xel::Value<'a>>) {
    for (name, value) in listed.as_object().unwrap() {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        assert_eq!(read(name).map(|value| value.to_string()), Some(text), "{name}");
    }
}

/// The files are from Microsoft's repositories sqltoolsservice and tigertoolbox, each with a list of its events.
#[test]
fn real_files_have_the_listed_events() {
    for name in ["TestXel_0", "Automatic_Seeding_XEvents"] {
        let path = callboard_tests::extra("samples/xel").unwrap_or_default().join(name);
        let read = |extension| fs::read(path.with_extension(extension));
        let bytes = read("xel").unwrap_or_else(|_| Tool::Samples.abandon_test());
        let (times, summary) = times(&bytes);
        assert!(!times.is_empty(), "{name}");
        let listed = read("json").unwrap_or_else(|_| Tool::Samples.abandon_test());
        let listed: Value = serde_json::from_slice(&listed).unwrap();
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        xel::read(&mut bytes.as_slice(), &mut |event| {
            *counts.entry(event.name().to_owned()).or_default() += 1;
            for example in
                listed["examples"].as_array().unwrap().iter().filter(|one| one["number"] == event.number)
            {
                assert_eq!(example["name"], event.name());
                assert_eq!(example["time"], times[event.number - 1]);
                assert_values(&example["fields"], |name| event.field(name));
                assert_values(&example["actions"], |name| event.action(name));
            }
        })
        .unwrap();
        assert!(!summary.is_cut && !summary.is_damaged);
        assert_eq!(
            json!([summary.event_count, counts, times.first(), times.last()]),
            json!(["events", "by_name", "first_time", "last_time"].map(|key| &listed[key]))
        );
    }
}

#[test(thorough)]
fn a_file_cut_at_any_byte_gives_its_whole_buffers() {
    let bytes = kept("busy-cpu");
    let (all, _) = times(&bytes);
    let mut count = 0;
    for length in 0..=bytes.len() {
        let (read, summary) = times(&bytes[..length]);
        assert!(all.starts_with(&read) && !summary.is_damaged, "{length}");
        assert!(if summary.is_cut { read.len() == count } else { length % 512 == 0 }, "{length}");
        count = read.len();
    }
    assert_eq!(count, 13);
}

#[test]
fn a_damaged_buffer_costs_only_its_own_events() {
    let mut bytes = kept("busy-cpu");
    let (all, _) = times(&bytes);
    let is_end_of_metadata = |end: &usize| times(&bytes[..*end]).1 == Summary::default();
    let first_events = (0..bytes.len()).step_by(512).rfind(is_end_of_metadata).unwrap();
    bytes[first_events + 77..][..4].fill(0xff);
    let (read, summary) = times(&bytes);
    assert!(summary.is_damaged && !read.is_empty() && read.len() < all.len() && all.ends_with(&read));
}

fn overwrite_bytes(rounds: u64) {
    let files = ["busy-cpu", "changes-of-state", "lease-timeout"].map(kept);
    for (seed, mut bytes) in (0..rounds).zip(files.into_iter().cycle()) {
        for gene in drawn::bytes(seed, 24).chunks(3) {
            let at = usize::from(u16::from_le_bytes([gene[0], gene[1]])) % bytes.len();
            bytes[at] = gene[2];
        }
        Target::Xel.hold(&bytes);
    }
}

#[test]
fn some_overwritten_bytes_hold() {
    overwrite_bytes(30);
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_overwritten_bytes_hold() {
    overwrite_bytes(10_000);
}
