//! Draws a statement as whole sentences, for `CALLBOARD_SENTENCES` and JSON.

use callboard_text::phrases::{capitalize, to_sentence};

use super::Statement;
use super::statement::NOT_SIMULATED;
use crate::json::advice::AdviceV1;
use crate::json::parts::{CommandV1, LabelV1};

impl Statement {
    /// Returns the sentences of the statement, on one line. Its own command comes last, so that it can be copied.
    pub(crate) fn to_sentence(&self) -> String {
        let opening = match self.lead() {
            Some(lead) => format!("{lead}: {}", self.cited_clause()),
            None if self.is_verbatim => self.cited_clause(),
            None => capitalize(&self.clause),
        };
        let opening = if self.is_marked_untried { opening + NOT_SIMULATED } else { opening };
        let further = self.numbered_sequence().chain(self.remarks.iter().chain(&self.details).cloned());
        let further: Vec<String> = further.map(|clause| to_sentence(&clause)).collect();
        if further.is_empty() && self.steps.is_empty() && (self.is_verbatim || !self.commands.is_empty()) {
            return with_commands(&opening, &self.commands);
        }
        let mut sentences = Vec::from_iter((!self.clause.is_empty()).then(|| with_period(opening)));
        sentences.extend(further);
        if !self.commands.is_empty() {
            sentences.push(with_commands("Run", &self.commands));
        }
        for (number, step) in (1..).zip(&self.steps) {
            // More steps can follow, so backticks show where a command ends.
            let commands = Vec::from_iter(step.commands.iter().map(|command| format!("`{}`", command.text)));
            let colon = if commands.is_empty() { "" } else { ": " };
            sentences.push(with_period(format!(
                "({number}) {}{colon}{}",
                capitalize(&step.text),
                commands.join(", ")
            )));
        }
        sentences.join(" ")
    }

    /// Returns the entry in `advice`; `None` for a statement of fact.
    pub(crate) fn to_advice(&self) -> Option<AdviceV1> {
        self.advice.as_ref().map(|data| AdviceV1 { text: self.to_sentence(), ..data.clone() })
    }

    /// Returns the words that stand for the label, where the clause would be misread without it.
    fn lead(&self) -> Option<String> {
        use LabelV1::*;
        match self.label {
            // Scripts look for these words.
            Approve => Some("Hash to approve".to_owned()),
            Fix | Recover | Try | Steps | ToDo | Next if self.advice.is_some() => None,
            Problem | Caution | Result | Data | Outage | Effect | Note => None,
            label => Some(label.title()),
        }
    }
}

fn with_period(text: String) -> String {
    if text.ends_with(['.', '?', '!']) { text } else { text + "." }
}

pub(super) fn with_commands(text: &str, commands: &[CommandV1]) -> String {
    let commands = Vec::from_iter(commands.iter().map(|command| command.text.as_str())).join("; ");
    let colon = if text.is_empty() || commands.is_empty() { "" } else { ": " };
    format!("{text}{colon}{commands}")
}
