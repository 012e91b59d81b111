//! Reads what a weekly report says about each cause, compared with an earlier report.

use std::collections::BTreeSet;

use crate::changes::TestFolder;

use serde_json::Value as Json;

/// The result of `report --since --fail-on new`.
#[derive(Debug, Clone)]
pub struct Week {
    /// The exit code.
    pub code: u8,
    /// Each cause with its state, such as `new` or `fixed`.
    pub causes: Vec<Json>,
    /// The lines of the short answer about the cluster.
    pub lines: String,
}

impl Week {
    /// Reports on an input, and stores the result for a later week.
    pub fn first(files: &TestFolder, input: &str) -> Option<Week> {
        Week::run(files, input, "")
    }

    /// Runs `report` on `input`, with `--since earlier`.
    pub fn since(files: &TestFolder, earlier: &str, input: &str) -> Week {
        Week::run(files, input, &format!("--since @{earlier}.json"))
            .unwrap_or_else(|| panic!("{}", files.run(&format!("validate @{input}")).out))
    }

    fn run(files: &TestFolder, input: &str, options: &str) -> Option<Week> {
        let said = files.run(&format!("report @{input} {options} --fail-on new --format json"));
        let report: Json = said.out.parse().ok()?;
        if options.is_empty() {
            files.write(&format!("{input}.json"), &said.out);
        }
        let row = &report["clusters"][0];
        let lines = row["lines"].as_array().into_iter().flatten().filter_map(|line| line["text"].as_str());
        Some(Week {
            code: said.code,
            causes: row["causes"].as_array()?.clone(),
            lines: Vec::from_iter(lines).join("\n"),
        })
    }

    /// Returns the texts of the causes in this state.
    pub fn texts(&self, state: &str) -> Vec<&str> {
        self.causes
            .iter()
            .filter(|cause| cause["state"] == state)
            .map(|cause| cause["text"].as_str().unwrap())
            .collect()
    }

    /// Returns the identity of each cause, with whether it does harm already.
    pub fn facts(&self) -> BTreeSet<(String, bool)> {
        self.causes.iter().map(|cause| (cause["fact"].to_string(), cause["broken_now"] == true)).collect()
    }

    /// Returns the numbers of new and of fixed causes.
    pub fn changes(&self) -> [usize; 2] {
        ["new", "fixed"].map(|state| self.texts(state).len())
    }
}
