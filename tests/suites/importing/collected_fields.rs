//! Each field of the collector changes the estate or a finding, or is listed with the reason why it does not. A harmless
//! row of `every_value` cannot show that.

use std::collections::BTreeSet;
use std::fs;

use callboard_tests::collector_fields::collector_fields;
use callboard_tests::workspace;
use callboard_validator::files::{FileNameOrigin, MemoryFiles};
use callboard_validator::import::{Options, STATE_FILE_NAME, import};
use callboard_validator::source::text::decode;
use serde_json::{Value, json};

/// The file with the values to try, further rows for the samples, and the unused fields.
fn fixture() -> Value {
    toml::from_str(&fs::read_to_string(workspace().join("tests/fixtures/collected-fields.toml")).unwrap())
        .unwrap()
}

/// Returns the files that an import writes. The estate has its findings.
fn outcome(collected: &Value) -> Option<Vec<Vec<u8>>> {
    let files = MemoryFiles([("all.json".to_owned(), collected.to_string().into_bytes())].into());
    let names = [("all.json".to_owned(), FileNameOrigin::Typed)];
    let mut written = import(&files, &names, &Options::default(), &|_| Ok(None)).ok()?.files.0;
    written.remove(STATE_FILE_NAME);
    Some(written.into_values().collect())
}

struct Sample {
    collected: Value,
    outcome: Option<Vec<Vec<u8>>>,
    fixture: Value,
}

impl Sample {
    fn new(mut collected: Value) -> Sample {
        let fixture = fixture()["collector"].take();
        for (part, rows) in fixture["rows"].as_object().unwrap() {
            let known = collected[part].as_array().into_iter().flatten();
            collected[part] = known.chain(rows.as_array().unwrap()).cloned().collect();
        }
        Sample { outcome: Some(outcome(&collected).unwrap()), collected, fixture }
    }

    /// Returns whether another value in a field of the `chosen` rows changes the outcome.
    fn uses(&self, part: &str, field: &str, chosen: impl Fn(&Value) -> bool) -> bool {
        let special = self.fixture["values"][field].as_str();
        special.into_iter().chain(["", "7", "0", "1"]).any(|value| {
            let mut changed = self.collected.clone();
            for row in changed[part].as_array_mut().into_iter().flatten().filter(|row| chosen(row)) {
                row[field] = json!(value);
            }
            changed != self.collected && outcome(&changed) != self.outcome
        })
    }

    fn assert_only_listed_are(&self, unused: &BTreeSet<String>) {
        let listed: BTreeSet<String> = self.fixture["unused"].as_object().unwrap().keys().cloned().collect();
        let wrong = Vec::from_iter(unused.symmetric_difference(&listed));
        assert!(wrong.is_empty(), "use these, or correct fixtures/collected-fields.toml: {wrong:?}");
    }
}

#[test(thorough)]
fn each_field_of_the_collector_is_used() {
    let file =
        decode(fs::read(workspace().join("tests/fixtures/exports/alma.collected.json")).unwrap()).unwrap();
    // Only its type identifies a built-in group whose name is not the English one.
    let sample = Sample::new(file.text.replace("Available Storage", "Spare disks").parse().unwrap());
    let mut unused = collector_fields();
    unused.retain(|&(part, field)| {
        let is_parameter = part == "parameters" && sample.uses(part, "Value", |row| row["Name"] == field);
        !is_parameter && !sample.uses(part, field, |_| true)
    });
    sample.assert_only_listed_are(&unused.iter().map(|(part, field)| format!("{part}.{field}")).collect());
}
