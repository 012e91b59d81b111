//! Builds a command, and renders it as PowerShell.

use std::fmt;

use crate::json::plan::{Argument, Call};
use crate::text::powershell::{literal, pasted_literal};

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

    /// Renders a call of a standard cmdlet for pasting into a console, which lacks the script's functions.
    /// `lookup` replaces the command that is piped into it.
    pub(super) fn for_console(&self, lookup: &str) -> String {
        let input = if self.input.is_some() { format!("{lookup} | ") } else { String::new() };
        let parameters = self.parameters.iter().map(|(name, value)| match value {
            Argument::Switch(true) => format!(" -{name}"),
            Argument::Text(text) => format!(" -{name} {}", pasted_literal(text)),
            _ => format!(" -{name} {value}"),
        });
        format!("{input}{}{}", self.command, String::from_iter(parameters))
    }

    /// Returns the instruction if this call asks a person to do something.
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
        const MAX_LINE_LENGTH: usize = 100;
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
                    items.join(if items.concat().len() > MAX_LINE_LENGTH {
                        ",\n                        "
                    } else {
                        ", "
                    })
                )
            }
        }
    }
}
