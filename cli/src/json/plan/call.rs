//! A PowerShell command as data. Its text is rendered from it, so no name can be executed as code.

use std::borrow::Cow;
use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

type Parameter = (Cow<'static, str>, Argument);

/// A call of a cmdlet, or of a function of the change script.
#[derive(Serialize, Deserialize, JsonSchema)]
pub(crate) struct Call {
    pub(crate) command: Cow<'static, str>,
    #[serde(serialize_with = "serialize_in_order", deserialize_with = "deserialize_from_map")]
    #[schemars(with = "BTreeMap<String, Argument>")]
    pub(crate) parameters: Vec<Parameter>,
    /// The command whose output is piped into this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) input: Option<Box<Call>>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub(crate) enum Argument {
    Switch(bool),
    Number(i64),
    Text(String),
    List(Vec<Argument>),
    Call(Call),
}

fn serialize_in_order<S: Serializer>(parameters: &[Parameter], to: S) -> Result<S::Ok, S::Error> {
    to.collect_map(parameters.iter().map(|(name, value)| (name, value)))
}

fn deserialize_from_map<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<Parameter>, D::Error> {
    Ok(BTreeMap::deserialize(from)?.into_iter().collect())
}
