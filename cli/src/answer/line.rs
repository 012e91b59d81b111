//! Makes the labelled lines of an answer, in the house style: lower case after the label, no final period,
//! and quotes only around names that could be misread without them.

use crate::json::advice::{AdviceCommandV1, AdviceV1};
use crate::json::parts::{CommandV1, LabelV1, LineV1, StepV1};
use crate::text::prose::{Span, spans};

/// The words that begin callboard's own sentences. Any other first word may be a name, and keeps its case.
const OPENERS: &str = "A About Add After Afterwards All Allow Also Alternatively Always An Another Any Apart \
    Apply As Ask At Automatic Before Beforehand Both Bring Broken But By Change Check Choose Client \
    Clients Close Committed Compare Configure Confirm Connect Copy Correct Create Data Delete \
    Depending Disable Do Drain Drop During Each Either Enable End Ensure Estimated Every \
    Everything Exclude Expected Fail Fill Find Finish First Fix Fixes Follow For Force \
    Free From Get Give Go Grant Half If Ignore Import In Install It Its Join Keep Leave \
    Left Lesson Let Like Look Lower Make Meanwhile More Most Move No Nobody None Not \
    Nothing Often Older On Once One Only Open Or Other Others Otherwise Pass Paste Pause \
    Plan Point Prefer Probable Put Raise Read Reconnect Reduce Register Rehearsed Remove Repair \
    Repeat Replace Replica Reset Restart Restore Resume Role Roles Run Running Save \
    Scheduled Search See Select Send Set Simulated Since So Some Somebody Specify Start \
    State Step Steps Stop Take Test That The Then There These They This Those To Too \
    Translate Try Turn Two Unknown Unlock Until Update Upgrade Use Usually Verify Wait \
    What When Where Whether Which While Who With Without Write You Your";

/// Restyles a clause or some sentences for a labelled line. Sentences become clauses of one.
pub(crate) fn restyle(text: &str) -> String {
    let text = text.strip_prefix("- ").unwrap_or(text);
    let text = if text.ends_with("..") { text } else { text.strip_suffix('.').unwrap_or(text) };
    let mut styled = String::new();
    for (at, span) in spans(text).enumerate() {
        let Span::Plain(plain) = span else {
            styled += without_needless_quotes(span);
            continue;
        };
        for (number, sentence) in plain.split(". ").enumerate() {
            let follows_name = at > 0 && number == 0;
            let lowered = if follows_name { None } else { in_lower_case(sentence) };
            if number > 0 {
                styled += if lowered.is_some() { "; " } else { ". " };
            }
            styled += lowered.as_deref().unwrap_or(sentence);
        }
    }
    styled
}

/// Returns a sentence without its capital; `None` if it may begin with a name.
fn in_lower_case(sentence: &str) -> Option<String> {
    let first_word = sentence.split([' ', ',', ':']).next()?;
    let opener = OPENERS.split(' ').find(|opener| *opener == first_word)?;
    Some(opener.to_lowercase() + &sentence[opener.len()..])
}

pub(super) fn unquote(text: &str) -> String {
    spans(text).map(without_needless_quotes).collect()
}

/// One capitalized word stands out as a name by itself.
fn without_needless_quotes(span: Span<'_>) -> &str {
    match span {
        Span::Quoted(quoted) => {
            let name = &quoted[1..quoted.len() - 1];
            let is_word = name.chars().all(|c| c.is_alphanumeric() || "-_".contains(c));
            if is_word && name.starts_with(char::is_uppercase) { name } else { quoted }
        }
        Span::Plain(text) | Span::Code(text) => text,
    }
}

impl LineV1 {
    pub(crate) fn new(label: LabelV1, text: impl AsRef<str>) -> LineV1 {
        LineV1::verbatim(label, restyle(text.as_ref()))
    }

    /// Creates a line whose text is not callboard's own, such as a message of Windows or a file name.
    pub(crate) fn verbatim(label: LabelV1, text: impl Into<String>) -> LineV1 {
        LineV1 { label, text: text.into(), ..LineV1::default() }
    }

    /// Creates the line of a piece of advice, with its commands.
    pub(super) fn of_advice(label: LabelV1, advice: &AdviceV1) -> LineV1 {
        let mut line = LineV1::new(label, &advice.text);
        match &advice.commands[..] {
            [only] => {
                line.text.extend(only.server.iter().map(|server| format!("; run on {server}")));
                line.with_commands(only.command.iter().map(CommandV1::on_server))
            }
            steps => line.with_steps(steps.iter().map(StepV1::of_advice)),
        }
    }

    pub(crate) fn next(text: impl AsRef<str>) -> LineV1 {
        LineV1::new(LabelV1::Next, text)
    }

    pub(crate) fn with_commands(mut self, commands: impl IntoIterator<Item = CommandV1>) -> LineV1 {
        self.commands.extend(commands);
        self
    }

    pub(crate) fn with_steps(mut self, steps: impl IntoIterator<Item = StepV1>) -> LineV1 {
        self.steps.extend(steps);
        self
    }
}

impl StepV1 {
    pub(super) fn of_advice(step: &AdviceCommandV1) -> StepV1 {
        let text = step.text.trim_end_matches('.');
        let mark = if step.simulated { "" } else { " (not simulated)" };
        let place = match &step.server {
            Some(server) if text.ends_with(&format!(" {server}")) => "; run there".to_owned(),
            Some(server) => format!("; run on {server}"),
            None => String::new(),
        };
        StepV1::new(format!("{text}{mark}{place}"), step.command.iter().map(CommandV1::on_server))
    }

    pub(crate) fn new(text: impl AsRef<str>, commands: impl IntoIterator<Item = CommandV1>) -> StepV1 {
        StepV1 { text: restyle(text.as_ref()), commands: commands.into_iter().collect() }
    }
}

impl CommandV1 {
    /// Creates a call of callboard. The arguments must be quoted already.
    pub(crate) fn callboard(arguments: impl AsRef<str>) -> CommandV1 {
        CommandV1 { text: format!("callboard {}", arguments.as_ref()), is_callboard: true }
    }

    /// Creates a command from a line that callboard ships, of either kind.
    pub(crate) fn whole(line: &str) -> CommandV1 {
        CommandV1 { text: line.to_owned(), is_callboard: line.starts_with("callboard ") }
    }

    /// Creates a command in PowerShell or T-SQL.
    pub(crate) fn on_server(text: impl Into<String>) -> CommandV1 {
        CommandV1 { text: text.into(), is_callboard: false }
    }
}

#[cfg(test)]
mod tests {
    use super::restyle;

    #[test]
    fn a_line_loses_its_capital_its_period_and_needless_quotes() {
        assert_eq!(restyle(r#"If "Sales" fails, "Disk S" stays."#), r#"if Sales fails, "Disk S" stays"#);
        assert_eq!(
            restyle(r#"Anna sets `group = "Sales"` of "it"."#),
            r#"Anna sets `group = "Sales"` of "it""#
        );
        assert_eq!(restyle(r#""The" is a role..."#), "The is a role...");
        assert_eq!(
            restyle(r#"Stop "a. The b". It ends. N2 stays."#),
            r#"stop "a. The b"; it ends. N2 stays"#
        );
        assert_eq!(restyle(""), "");
    }
}
