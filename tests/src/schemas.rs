//! Checks JSON against a JSON Schema. The library for that takes a minute to build, so it is in a program of its own,
//! `check_schema.rs`, which only the thorough tests start.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};
use std::sync::{LazyLock, Mutex};

use serde_json::Value;

use crate::{build_executable, callboard};

static CHECKER: LazyLock<String> =
    LazyLock::new(|| build_executable(&["--example", "check-schema", "--features", "schemas"]));

/// A JSON Schema, ready to check values. Only thorough tests should make one.
pub struct Schema(Mutex<Checker>);

impl Schema {
    /// Returns the schema that `callboard schema NAME` prints.
    pub fn of(name: &str) -> Schema {
        Schema::new(&serde_json::from_str(&callboard(&["schema", name]).out).expect("a schema is JSON"))
    }

    /// Compiles a schema.
    pub fn new(schema: &Value) -> Schema {
        Schema(Mutex::new(Checker::start(schema)))
    }

    /// Fails with every place at which `value` breaks the schema.
    #[track_caller]
    pub fn assert_valid(&self, value: &Value) {
        let errors = self.0.lock().expect("the checker has not failed before").list_errors(value);
        assert_eq!(errors, [""; 0]);
    }
}

/// A running `check-schema`, which holds one schema.
struct Checker(Child);

impl Checker {
    fn start(schema: &Value) -> Checker {
        let process = Command::new(&*CHECKER).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut checker = Checker(process.expect("the checker starts"));
        checker.send(schema);
        checker
    }

    fn send(&mut self, value: &Value) {
        let input = self.0.stdin.as_mut().expect("the input is piped");
        input.write_all(format!("{value}\n").as_bytes()).expect("the checker accepts the schema");
    }

    fn list_errors(&mut self, value: &Value) -> Vec<String> {
        self.send(value);

        let mut line = String::new();
        let output = self.0.stdout.as_mut().expect("the output is piped");
        BufReader::new(output).read_line(&mut line).expect("the checker prints text");
        serde_json::from_str(&line).expect("the checker lists the errors")
    }
}

impl Drop for Checker {
    fn drop(&mut self) {
        // Waiting closes the input, which ends the checker.
        self.0.wait().ok();
    }
}
