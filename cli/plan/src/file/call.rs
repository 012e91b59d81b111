//! A PowerShell command as data. The command line is rendered from this data, so that a name in an argument
//! is never executed as code.

use std::borrow::Cow;
use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

type NamedArgument = (Cow<'static, str>, PowerShellArgument);

/// The arguments of a PowerShell call as they appear in JSON: a map from parameter name to value.
type ArgumentsByName = BTreeMap<String, PowerShellArgument>;

/// A call of a cmdlet, or of a function of the change script.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Call")]
pub struct PowerShellCall {
    /// The name of the cmdlet or function.
    pub(crate) command: Cow<'static, str>,
    #[serde(serialize_with = "serialize_in_order", deserialize_with = "deserialize_from_map")]
    #[schemars(with = "ArgumentsByName")]
    pub(crate) parameters: Vec<NamedArgument>,
    /// The command whose output is piped into this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) input: Option<Box<PowerShellCall>>,
}

/// The value of a parameter in a PowerShell call.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
#[schemars(rename = "Argument")]
pub(crate) enum PowerShellArgument {
    Switch(bool),
    Number(i64),
    Text(String),
    List(Vec<PowerShellArgument>),
    Call(PowerShellCall),
}

fn serialize_in_order<S: Serializer>(parameters: &[NamedArgument], to: S) -> Result<S::Ok, S::Error> {
    to.collect_map(parameters.iter().map(|(name, value)| (name, value)))
}

fn deserialize_from_map<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<NamedArgument>, D::Error> {
    Ok(BTreeMap::deserialize(from)?.into_iter().collect())
}
