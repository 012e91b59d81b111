//! Builds a PowerShell command as data, and renders it as text.

use std::fmt;

use callboard_text::powershell::{string_literal_for_console, string_literal_for_script};

use crate::file::{PowerShellArgument, PowerShellCall};

impl PowerShellArgument {
    pub(crate) fn from_texts(texts: Vec<String>) -> PowerShellArgument {
        PowerShellArgument::List(texts.into_iter().map(PowerShellArgument::Text).collect())
    }
}

impl PowerShellCall {
    pub(crate) fn new(command: &'static str) -> PowerShellCall {
        PowerShellCall { command: command.into(), parameters: Vec::new(), input: None }
    }

    pub(crate) fn with_argument(mut self, name: &'static str, value: PowerShellArgument) -> PowerShellCall {
        self.parameters.push((name.into(), value));
        self
    }

    pub(crate) fn with_text(self, name: &'static str, text: &str) -> PowerShellCall {
        self.with_argument(name, PowerShellArgument::Text(text.to_owned()))
    }

    pub(crate) fn with_switch(self, name: &'static str) -> PowerShellCall {
        self.with_argument(name, PowerShellArgument::Switch(true))
    }

    pub(crate) fn pipe_to(self, command: &'static str) -> PowerShellCall {
        PowerShellCall { input: Some(Box::new(self)), ..PowerShellCall::new(command) }
    }

    /// Renders a call of a standard cmdlet for pasting into a console, which lacks the script's functions.
    /// `lookup` replaces the command that is piped into it.
    pub(super) fn to_console_text(&self, lookup: &str) -> String {
        let input = if self.input.is_some() { format!("{lookup} | ") } else { String::new() };
        let parameters = self.parameters.iter().map(|(name, value)| match value {
            PowerShellArgument::Switch(true) => format!(" -{name}"),
            PowerShellArgument::Text(text) => format!(" -{name} {}", string_literal_for_console(text)),
            _ => format!(" -{name} {value}"),
        });
        format!("{input}{}{}", self.command, String::from_iter(parameters))
    }

    /// Returns true if this call reads a person's word, for lack of a cmdlet that shows the setting.
    pub(crate) fn is_confirmation(&self) -> bool {
        self.command == "Read-Confirmation"
    }

    pub(crate) fn reads_registry(&self) -> bool {
        self.command == "Read-Registry"
    }

    pub(crate) fn reads_update(&self) -> bool {
        matches!(&*self.command, "Read-Update" | "Read-Restart")
    }

    pub(crate) fn reads_named_update(&self) -> bool {
        self.command == "Read-Update"
    }

    pub(crate) fn reads_sql_release(&self) -> bool {
        self.command == "Read-SqlRelease"
    }

    pub(crate) fn reads_pending_restart(&self) -> bool {
        self.command == "Read-PendingRestart"
    }

    pub(crate) fn reads_owner_node(&self) -> bool {
        self.command == "Read-Owner"
    }

    /// Returns the instruction text if this call asks the operator to do something by hand.
    pub(crate) fn manual_instruction(&self) -> Option<&str> {
        self.text("Task")
    }

    /// Lets the script skip a manual task if all these tests are false.
    pub(crate) fn only_if_any(self, tests: Vec<PowerShellArgument>) -> PowerShellCall {
        self.with_argument("IfAny", PowerShellArgument::List(tests))
    }

    /// Returns the tests that show whether the work of this call is needed.
    pub(crate) fn tests_of_need(&self) -> Option<PowerShellArgument> {
        if self.command == super::packages::COPY_COMMAND {
            return Some(PowerShellArgument::Call(PowerShellCall {
                command: "Test-Uncopied".into(),
                ..self.clone()
            }));
        }
        self.parameters.iter().find(|(name, _)| name == "IfAny").map(|(_, tests)| tests.clone())
    }

    fn text(&self, parameter: &str) -> Option<&str> {
        self.parameters.iter().find_map(|(name, value)| match value {
            PowerShellArgument::Text(text) if name == parameter => Some(text.as_str()),
            _ => None,
        })
    }
}

impl fmt::Display for PowerShellCall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(input) = &self.input {
            write!(f, "{input} | ")?;
        }
        f.write_str(&self.command)?;
        self.parameters.iter().try_for_each(|(name, value)| match value {
            PowerShellArgument::Switch(true) => write!(f, " -{name}"),
            _ => write!(f, " -{name} {value}"),
        })
    }
}

impl fmt::Display for PowerShellArgument {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MAX_LINE_LENGTH: usize = 100;
        match self {
            PowerShellArgument::Switch(on) => write!(f, "${on}"),
            PowerShellArgument::Number(number) => write!(f, "{number}"),
            PowerShellArgument::Text(text) => f.write_str(&string_literal_for_script(text)),
            PowerShellArgument::Call(call) => write!(f, "({call})"),
            // Without the comma PowerShell would unpack the inner list.
            PowerShellArgument::List(items) if matches!(items[..], [PowerShellArgument::List(_)]) => {
                write!(f, "@(, {})", items[0])
            }
            PowerShellArgument::List(items) => {
                let items: Vec<String> = items.iter().map(PowerShellArgument::to_string).collect();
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
