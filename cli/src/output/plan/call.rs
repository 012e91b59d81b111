//! A command as data. Its text is rendered from it, so no name can be code.

use std::fmt;

use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use crate::text::powershell::literal;

/// A cmdlet, or a function of the script.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Call {
    pub(crate) command: &'static str,
    #[serde(serialize_with = "in_order")]
    #[schemars(with = "std::collections::BTreeMap<String, Argument>")]
    parameters: Vec<(&'static str, Argument)>,
    /// What is piped into it.
    #[serde(skip_serializing_if = "Option::is_none")]
    input: Option<Box<Call>>,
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

impl Argument {
    pub(super) fn list(texts: Vec<String>) -> Argument {
        Argument::List(texts.into_iter().map(Argument::Text).collect())
    }
}

impl Call {
    pub(super) fn of(command: &'static str) -> Call {
        Call { command, parameters: Vec::new(), input: None }
    }

    pub(super) fn with(mut self, name: &'static str, value: Argument) -> Call {
        self.parameters.push((name, value));
        self
    }

    pub(super) fn text(self, name: &'static str, text: &str) -> Call {
        self.with(name, Argument::Text(text.to_owned()))
    }

    pub(super) fn switch(self, name: &'static str) -> Call {
        self.with(name, Argument::Switch(true))
    }

    pub(super) fn pipe(self, command: &'static str) -> Call {
        Call { input: Some(Box::new(self)), ..Call::of(command) }
    }

    /// What it asks of a person, if that is what it does.
    pub(super) fn task(&self) -> Option<&str> {
        self.parameters.iter().find_map(|parameter| match parameter {
            ("Task", Argument::Text(task)) => Some(task.as_str()),
            _ => None,
        })
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(input) = &self.input {
            write!(f, "{input} | ")?;
        }
        f.write_str(self.command)?;
        self.parameters.iter().try_for_each(|(name, value)| match value {
            Argument::Switch(true) => write!(f, " -{name}"),
            _ => write!(f, " -{name} {value}"),
        })
    }
}

impl fmt::Display for Argument {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const LONGEST_LINE: usize = 100;
        match self {
            Argument::Switch(on) => write!(f, "${on}"),
            Argument::Number(number) => write!(f, "{number}"),
            Argument::Text(text) => f.write_str(&literal(text)),
            Argument::Call(call) => write!(f, "({call})"),
            // Without the comma PowerShell would unpack the inner list.
            Argument::List(items) if matches!(items[..], [Argument::List(_)]) => {
                write!(f, "@(, {})", items[0])
            }
            Argument::List(items) => {
                let items: Vec<String> = items.iter().map(Argument::to_string).collect();
                write!(
                    f,
                    "@({})",
                    items.join(if items.concat().len() > LONGEST_LINE {
                        ",\n                        "
                    } else {
                        ", "
                    })
                )
            }
        }
    }
}
