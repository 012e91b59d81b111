//! Checks JSON against a JSON Schema. The library for that takes a minute to build, so only the feature
//! `thorough` has it.

use serde_json::Value;

use crate::callboard;

/// A JSON Schema, ready to check values.
pub struct Schema(#[cfg(feature = "thorough")] jsonschema::Validator);

impl Schema {
    /// Returns the schema that `callboard schema NAME` prints.
    pub fn of(name: &str) -> Schema {
        Schema::new(&serde_json::from_str(&callboard(&["schema", name]).out).expect("a schema is JSON"))
    }
}

#[cfg(feature = "thorough")]
impl Schema {
    /// Compiles a schema.
    pub fn new(schema: &Value) -> Schema {
        Schema(jsonschema::options().should_validate_formats(true).build(schema).expect("it is a schema"))
    }

    /// Fails with every place at which `value` breaks the schema.
    #[track_caller]
    pub fn assert_valid(&self, value: &Value) {
        let errors = self.0.iter_errors(value).map(|error| format!("{}: {error}", error.instance_path()));
        assert_eq!(errors.collect::<Vec<_>>(), [""; 0]);
    }
}

#[cfg(not(feature = "thorough"))]
impl Schema {
    /// Says that the schema is not checked.
    pub fn new(_: &Value) -> Schema {
        static NOTICE: std::sync::Once = std::sync::Once::new();
        NOTICE.call_once(|| crate::skips::skip("the JSON Schemas", "they need `--features thorough`"));
        Schema()
    }

    /// Checks nothing without the feature.
    pub fn assert_valid(&self, _: &Value) {}
}
