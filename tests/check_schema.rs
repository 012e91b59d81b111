//! Checks JSON against a JSON Schema, for `callboard_tests::schemas`.
//!
//! The first line of the input is the schema. Each further line is a value, and is answered by a list of its errors.

use std::io;

use serde_json::Value;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut lines = io::stdin().lines();
    let schema: Value = serde_json::from_str(&lines.next().ok_or("there is no schema")??)?;
    let validator = jsonschema::options().should_validate_formats(true).build(&schema)?;

    for line in lines {
        let value: Value = serde_json::from_str(&line?)?;
        let errors = validator.iter_errors(&value).map(|error| format!("{}: {error}", error.instance_path()));
        println!("{}", Value::from_iter(errors));
    }
    Ok(())
}
