//! A command as data. Its text is rendered from it, so no name can be code.

use schemars::JsonSchema;
use serde::{Serialize, Serializer};

/// A cmdlet, or a function of the script.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Call {
    pub(crate) command: &'static str,
    #[serde(serialize_with = "in_order")]
    #[schemars(with = "std::collections::BTreeMap<String, Argument>")]
    pub(crate) parameters: Vec<(&'static str, Argument)>,
    /// What is piped into it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) input: Option<Box<Call>>,
}

#[derive(Serialize, JsonSchema)]
#[serde(untagged)]
pub(crate) enum Argument {
    Switch(bool),
    Number(i64),
    Text(String),
    List(Vec<Argument>),
    Call(Call),
}

fn in_order<S: Serializer>(parameters: &[(&'static str, Argument)], to: S) -> Result<S::Ok, S::Error> {
    to.collect_map(parameters.iter().map(|(name, value)| (name, value)))
}
