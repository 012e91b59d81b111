//! The laws that the default form of any answer keeps.

use serde_json::Value;

use crate::answers::{headline, shown, shown_rows, shown_under};

/// The width of the console.
pub const COLUMNS: usize = 120;

const ROWS: usize = 30;

/// A question with its answer.
pub struct Case {
    /// The command line.
    pub question: String,
    /// The `answer` of JSON; of a call that printed text, only its `parts`.
    pub answer: Value,
    /// The printed answer, with any sections after it; `None` if only JSON was printed.
    pub text: Option<String>,
}

impl Case {
    /// Describes each law that the answer breaks.
    pub fn broken_laws(&self) -> Vec<String> {
        let laws = [
            ("begins with its verdict", self.begins_with_its_verdict()),
            ("has one next step", self.has_one_next_step()),
            ("has no command in prose", self.has_commands_only_as_commands()),
            ("shows data at risk", self.shows_data_at_risk()),
            ("fits a console", self.fits_a_console()),
        ];
        let broken = laws.into_iter().filter(|(_, holds)| !holds);
        broken
            .map(|(law, _)| format!("`{}` breaks \"{law}\":\n{}", self.question, shown(&self.answer)))
            .collect()
    }

    /// Iterates over the texts in a list of the answer.
    pub fn strings(&self, field: &str) -> impl Iterator<Item = &str> {
        self.answer[field].as_array().into_iter().flatten().filter_map(Value::as_str)
    }

    /// Returns the printed lines up to the closing one.
    fn printed_lines(&self) -> Option<Vec<&str>> {
        let mut lines: Vec<&str> = self.text.as_ref()?.lines().collect();
        let closing: String = self.answer["parts"]["closing"].as_str()?.chars().take(14).collect();
        let next = lines
            .iter()
            .position(|line| line.starts_with("Next ") || line.starts_with(&closing))
            .unwrap_or(lines.len());
        let length = lines[next..].iter().take_while(|line| !line.is_empty()).count();
        lines.truncate(next + length);
        Some(lines)
    }

    fn begins_with_its_verdict(&self) -> bool {
        let word = self.answer["parts"]["word"].as_str().unwrap_or_default();
        let fitting: &[&str] = match self.answer["verdict"].as_str() {
            Some("yes") => &["YES", "READY", "NOTHING TO DO"],
            Some("yes-if") => &["YES, BUT", "READY", "OVERRIDDEN", "NO STEPS"],
            Some("unknown") => &["UNKNOWN", "NOT READY", "NO STEPS"],
            Some(_) => &["NO", "NOT READY", "NO STEPS"],
            None => &[word],
        };
        let is_first = self.text.as_ref().is_none_or(|text| text.starts_with(&format!("{word}  ")));
        is_first && word == word.to_uppercase() && fitting.contains(&word)
    }

    fn has_one_next_step(&self) -> bool {
        let parts = &self.answer["parts"];
        let is_bad = parts["tone"] == "bad" || parts["tone"] == "unknown";
        let shows_trouble = (self.text.iter().flat_map(|text| text.lines()))
            .any(|line| ["Problem  ", "Error  ", "Warning  "].iter().any(|label| line.starts_with(label)));
        let count =
            self.text.as_ref().map(|text| text.lines().filter(|line| line.starts_with("Next  ")).count());
        // A step that has a line of its own is not pointed to.
        let text = parts["next"]["text"].as_str().unwrap_or_default();
        let has_own_line = ["first fix above", "recovery above", "first task above"]
            .iter()
            .any(|words| text.contains(words));
        count.is_none_or(|count| count == usize::from(!has_own_line))
            && !((is_bad || shows_trouble) && text == "nothing to do")
    }

    /// A command in running text could be wrapped, and a page could not offer it.
    fn has_commands_only_as_commands(&self) -> bool {
        const SUBCOMMANDS: &str = "apply compare diff example explain gate hop import lesson merge new plan \
                                   redact report run sample sweep validate what-if";
        const STARTS: [&str; 6] =
            [": setspn ", ": (Get-", "ALTER AVAILABILITY", "ALTER DATABASE", "GRANT ", ": Get-"];
        let mut prose = Vec::new();
        collect_texts(&self.answer["parts"], &mut prose, &mut Vec::new());
        let mut outside_backticks = prose.iter().flat_map(|text| text.split('`').step_by(2));
        let calls_callboard =
            |text: &str| SUBCOMMANDS.split(' ').any(|name| text.contains(&format!(": callboard {name} ")));
        !outside_backticks
            .any(|text| calls_callboard(text) || STARTS.iter().any(|start| text.contains(start)))
    }

    fn shows_data_at_risk(&self) -> bool {
        const WARNINGS: [&str; 6] =
            ["lose data", "of data", "be lost", "data at risk", "loses data", "data loss"];
        let warns = |text: &str| WARNINGS.iter().any(|words| text.to_lowercase().contains(words));
        let can_lose =
            self.answer["data_loss"].as_array().into_iter().flatten().any(|one| one["loss"] == "possible");
        if can_lose && shown_under(&self.answer, &["data"]).is_empty() && !warns(&headline(&self.answer)) {
            return false;
        }
        let mut all = self.strings("sentences").chain(self.strings("to_do")).chain(self.strings("unknown"));
        !all.any(warns) || warns(&format!("{} {}", self.answer["parts"]["blocks"], shown(&self.answer)))
    }

    fn fits_a_console(&self) -> bool {
        // With `-v`, the user asks for all that a screen has no room for.
        let is_verbose = self.question.split(' ').any(|word| word == "-v");
        let Some(lines) = self.printed_lines().filter(|_| !is_verbose) else { return true };
        let rows: usize = lines.iter().map(|line| line.chars().count().div_ceil(COLUMNS).max(1)).sum();
        let steps = if self.question.starts_with("plan") { shown_rows(&self.answer).count() } else { 0 };
        rows <= ROWS + 2 * steps
    }
}

/// Collects the texts and the commands of the parts of an answer.
pub fn collect_texts<'a>(part: &'a Value, prose: &mut Vec<&'a str>, commands: &mut Vec<&'a str>) {
    match part {
        Value::Object(fields) if fields.contains_key("is_callboard") => {
            commands.extend(part["text"].as_str());
        }
        Value::Object(fields) => fields.values().for_each(|value| collect_texts(value, prose, commands)),
        Value::Array(items) => items.iter().for_each(|item| collect_texts(item, prose, commands)),
        other => prose.extend(other.as_str()),
    }
}
