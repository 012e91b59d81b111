//! Builds a command, and renders it as PowerShell.

use std::fmt;

use crate::json::plan::{Argument, Call};
use crate::text::powershell::literal;

impl Argument {
    pub(in crate::plan) fn list(texts: Vec<String>) -> Argument {
        Argument::List(texts.into_iter().map(Argument::Text).collect())
    }
}

impl Call {
    pub(in crate::plan) fn of(command: &'static str) -> Call {
        Call { command: command.into(), parameters: Vec::new(), input: None }
    }

    pub(in crate::plan) fn with(mut self, name: &'static str, value: Argument) -> Call {
        self.parameters.push((name.into(), value));
        self
    }

    pub(in crate::plan) fn text(self, name: &'static str, text: &str) -> Call {
        self.with(name, Argument::Text(text.to_owned()))
    }

    pub(in crate::plan) fn switch(self, name: &'static str) -> Call {
        self.with(name, Argument::Switch(true))
    }

    pub(in crate::plan) fn pipe(self, command: &'static str) -> Call {
        Call { input: Some(Box::new(self)), ..Call::of(command) }
    }

    /// What it asks of a person, if that is what it does.
    pub(in crate::plan) fn task(&self) -> Option<&str> {
        self.parameters.iter().find_map(|(name, value)| match value {
            Argument::Text(task) if name == "Task" => Some(task.as_str()),
            _ => None,
        })
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(input) = &self.input {
            write!(f, "{input} | ")?;
        }
        f.write_str(&self.command)?;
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
