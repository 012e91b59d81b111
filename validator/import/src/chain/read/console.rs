//! Cuts a copy of a console into its commands, each with its output.

use callboard_check::words::names::same_name;

use super::pasted::{split_field, unquoted_lines};

/// One command and what it has printed.
#[derive(Debug, Default)]
pub(super) struct Run<'a> {
    /// Empty for the text above the first command.
    pub(super) command: &'a str,
    /// The computer that a comment `# on NAME` or the prompt of a remote session names; else empty.
    pub(super) computer: &'a str,
    /// The lines that are not empty.
    pub(super) output: Vec<&'a str>,
}

/// A line is a command if it has a prompt, or if `is_known` says so.
pub(super) fn split_runs(text: &str, is_known: impl Fn(&str) -> bool) -> Vec<Run<'_>> {
    let mut runs = Vec::new();
    let mut run = Run::default();
    for line in unquoted_lines(text).filter(|line| !line.is_empty() && !line.starts_with("```")) {
        let (remote, line) =
            line.strip_prefix('[').and_then(|rest| rest.split_once("]: ")).unwrap_or(("", line));
        match after_prompt(line).or_else(|| is_known(line).then_some(line)) {
            Some("") => {}
            Some(typed) => {
                let (command, computer) = typed.rsplit_once(" # on ").unwrap_or((typed, remote));
                let next = Run { command: command.trim(), computer: computer.trim(), output: Vec::new() };
                runs.push(std::mem::replace(&mut run, next));
            }
            None => run.output.push(line),
        }
    }
    runs.push(run);
    runs.retain(|run| !run.command.is_empty() || !run.output.is_empty());
    runs
}

fn after_prompt(line: &str) -> Option<&str> {
    // Select-String prints a path, a line number and a piece of XML.
    let is_folder = |prompt: &str| prompt.get(1..3) == Some(r":\") && !prompt[3..].contains([':', '<']);
    let of_windows = line
        .split_once('>')
        .filter(|(prompt, _)| *prompt == "PS" || prompt.starts_with("PS ") || is_folder(prompt));
    let of_shell = || {
        line.split_once('$').filter(|(prompt, rest)| {
            let is_user = prompt.contains('@') && (!prompt.contains(' ') || prompt.ends_with(']'));
            (prompt.is_empty() || is_user) && (rest.is_empty() || rest.starts_with(' '))
        })
    };
    of_windows.or_else(of_shell).map(|(_, typed)| typed.trim())
}

/// Returns the program that a line starts, in lower case; nothing for an error message of that program.
pub(super) fn program_of(line: &str) -> String {
    let mut words = line.trim_start_matches("[bool]").split([' ', '(']).filter(|word| !word.is_empty());
    match (words.next(), words.next()) {
        (None, _) | (_, Some(":" | "failed")) => String::new(),
        (Some(program), _) => program.to_lowercase().trim_end_matches(".exe").to_owned(),
    }
}

impl<'a> Run<'a> {
    /// Splits the command at blanks and parentheses outside quotes.
    pub(super) fn words(&self) -> Vec<&'a str> {
        let mut words = Vec::new();
        // A name with an apostrophe would be cut in two.
        if self.command.contains("''") {
            return words;
        }
        for (at, part) in self.command.split(['\'', '"']).enumerate() {
            if at % 2 == 1 {
                words.push(part);
            } else {
                words.extend(part.split([' ', '(', ')']).filter(|word| !word.is_empty()));
            }
        }
        words
    }

    pub(super) fn word_after(&self, option: &str) -> Option<&'a str> {
        self.words().into_iter().skip_while(|word| !same_name(word, option)).nth(1)
    }

    /// Returns the account that a `Get-AD...` in the command asks for.
    pub(super) fn account(&self) -> Option<String> {
        let (cmdlet, first) = ["Get-ADUser", "Get-ADComputer", "Get-ADServiceAccount"]
            .into_iter()
            .find_map(|cmdlet| Some((cmdlet, self.word_after(cmdlet)?)))?;
        let identity = Some(self.word_after("-Identity").unwrap_or(first))
            .filter(|name| name.starts_with(char::is_alphanumeric) && !name.contains('='))?;
        let name = if cmdlet == "Get-ADUser" {
            identity.to_owned()
        } else {
            format!("{}$", identity.trim_end_matches('$'))
        };
        Some(self.word_after("-Server").map_or_else(|| name.clone(), |domain| format!(r"{domain}\{name}")))
    }

    /// Returns the first line of the output that has one of some phrases, which are in lower case.
    pub(super) fn line_with(&self, phrases: &[&str]) -> Option<&'a str> {
        self.output.iter().copied().find(|line| {
            let line = line.to_lowercase();
            phrases.iter().any(|phrase| line.contains(phrase))
        })
    }

    pub(super) fn mentions(&self, phrases: &[&str]) -> bool {
        self.line_with(phrases).is_some()
    }

    /// Returns the output, unless it has an error. A registry key or value that does not exist is an empty result.
    pub(super) fn result(&self) -> Option<&[&'a str]> {
        let is_error = |line: &&str| {
            ["+ CategoryInfo", "Sqlcmd:", "Msg ", "Get-", "Select-String", "Access is denied"]
                .iter()
                .any(|start| line.starts_with(start))
                || line.contains("is not recognized")
        };
        if program_of(self.command) == "get-itemproperty"
            && self.mentions(&["does not exist", "pathnotfound"])
        {
            let first_error = self.output.iter().position(is_error).unwrap_or(0);
            return (!self.mentions(&["pschildname"]) || first_error > 0)
                .then(|| &self.output[..first_error]);
        }
        (!self.output.iter().any(is_error)).then_some(&self.output)
    }

    /// Reads the lines of `Format-List`, and joins those that it has wrapped.
    pub(super) fn fields(&self) -> Option<Vec<(&'a str, String)>> {
        let mut fields: Vec<(&str, String)> = Vec::new();
        for line in self.result()? {
            match split_field(line).filter(|_| line.contains(" :")) {
                Some((name, value)) => fields.push((name, value.to_owned())),
                None => fields.last_mut()?.1.push_str(line),
            }
        }
        Some(fields)
    }

    pub(super) fn values(&self, wanted: &str) -> Option<Vec<String>> {
        Some(
            self.fields()?
                .into_iter()
                .filter(|(name, _)| same_name(name, wanted))
                .map(|(_, value)| value)
                .collect(),
        )
    }

    /// Reads an output of True and False, and returns whether any line is True.
    pub(super) fn is_true(&self) -> Option<bool> {
        let values: Option<Vec<bool>> =
            self.output.iter().map(|line| line.to_lowercase().parse().ok()).collect();
        values?.into_iter().max()
    }

    /// Reads a registry value, which is 0 if it is not set.
    pub(super) fn number(&self) -> Option<u32> {
        match self.result()? {
            [] => Some(0),
            [value] => value.parse().ok(),
            _ => None,
        }
    }
}
