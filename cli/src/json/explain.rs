//! `explain/1`.

use callboard_validator::rule::Rule;
use callboard_validator::rules::by_code;
use schemars::JsonSchema;
use serde::Serialize;

use super::incident::LogsV1;
use crate::reference::coverage::Source;
use crate::reference::messages::{Code, Entry};

/// `explain/1`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ExplainV1 {
    /// `explain/1`.
    schema: &'static str,
    /// The text that was searched for; for a log, the arguments. Empty with `--list`.
    query: String,
    /// The rule whose code was asked for.
    rule: Option<RulePageV1>,
    /// The known messages and codes in the query, the best match first.
    matches: Vec<MatchV1>,
    /// If nothing matches, entries that resemble the query. They may be unrelated.
    guesses: Vec<GuessV1>,
    /// The source whose id was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    source: Option<SourceV1>,
    /// The incidents, if the input has log records.
    #[serde(flatten)]
    logs: Option<LogsV1>,
}

/// A statement that rules rest on.
#[derive(Debug, Serialize, JsonSchema)]
struct SourceV1 {
    /// Its id.
    id: &'static str,
    /// The statement.
    says: &'static str,
    /// The decision of callboard where sources disagree.
    decided: Option<&'static str>,
    /// The reliability, such as `documented` or `derived`.
    grade: Option<&'static str>,
    /// The rules that name it.
    rules: Vec<RuleLineV1>,
}

/// A rule and its page.
#[derive(Debug, Serialize, JsonSchema)]
struct RulePageV1 {
    /// Its code.
    code: &'static str,
    /// The name of the mistake that the rule finds.
    name: &'static str,
    /// Its usual severity.
    severity: &'static str,
    /// The meaning, in one line.
    summary: &'static str,
    /// The page, as Markdown.
    page: &'static str,
    /// The web addresses or statements on which it rests.
    sources: &'static [&'static str],
    /// The reliability, such as `documented` or `derived`.
    grade: &'static str,
}

/// A message or code that is known.
#[derive(Debug, Serialize, JsonSchema)]
struct MatchV1 {
    /// The unique name.
    id: &'static str,
    /// The meaning, in one line.
    title: &'static str,
    /// The texts that people see; `%1` stands for any text.
    texts: &'static [&'static str],
    /// Its numbers and names.
    codes: Vec<CodeV1>,
    /// The reasons why the message appears.
    cause: &'static str,
    /// The rules that find the cause in files.
    rules: Vec<RuleLineV1>,
    /// The remedy.
    fix: &'static str,
    /// A command to run first, with placeholders in capitals.
    check: Option<&'static str>,
    /// A command that simulates the fault.
    rehearse: Option<&'static str>,
    /// Commands that inspect or fix the cause.
    powershell: &'static [&'static str],
    /// The web addresses or statements on which it rests.
    sources: &'static [&'static str],
    /// The reliability, such as `documented` or `derived`.
    grade: &'static str,
}

/// An entry that resembles the query.
#[derive(Debug, Serialize, JsonSchema)]
struct GuessV1 {
    /// The name by which `explain` shows the entry.
    id: &'static str,
    /// The meaning, in one line.
    title: &'static str,
}

/// A number or name of a message.
#[derive(Debug, Serialize, JsonSchema)]
struct CodeV1 {
    /// `event`, `hresult`, `ntstatus`, `win32`, `sql`, `kerberos`, `bugcheck` or `name`.
    kind: &'static str,
    /// The value in its usual notation.
    value: String,
    /// The source of an event.
    source: Option<&'static str>,
}

/// A rule in one line.
#[derive(Debug, Serialize, JsonSchema)]
struct RuleLineV1 {
    /// Its code.
    code: &'static str,
    /// The condition that the rule checks.
    summary: &'static str,
}

impl ExplainV1 {
    /// The result for a rule.
    pub fn rule(query: &str, rule: &'static Rule) -> ExplainV1 {
        ExplainV1 { rule: Some(page(rule)), ..ExplainV1::matches(query, []) }
    }

    /// The result for a source.
    pub fn source(query: &str, source: &Source) -> ExplainV1 {
        let rules =
            source.rules().map(|rule| RuleLineV1 { code: rule.code, summary: rule.summary }).collect();
        let source = SourceV1 {
            id: source.id,
            says: source.says,
            decided: source.decided,
            grade: source.grade.map(|grade| grade.name()),
            rules,
        };
        ExplainV1 { source: Some(source), ..ExplainV1::matches(query, []) }
    }

    /// The result for a message or a code.
    pub fn matches(query: &str, entries: impl IntoIterator<Item = &'static Entry>) -> ExplainV1 {
        let matches = entries.into_iter().map(entry_match).collect();
        ExplainV1 {
            schema: "explain/1",
            query: query.to_owned(),
            rule: None,
            matches,
            guesses: Vec::new(),
            source: None,
            logs: None,
        }
    }

    /// Adds the entries that only resemble the query.
    pub(crate) fn with_guesses(self, entries: &[&Entry]) -> ExplainV1 {
        let guesses = entries.iter().map(|entry| GuessV1 { id: entry.id, title: entry.title }).collect();
        ExplainV1 { guesses, ..self }
    }

    /// Adds the incidents of a log.
    pub(crate) fn with_logs(self, logs: Option<LogsV1>) -> ExplainV1 {
        ExplainV1 { logs, ..self }
    }
}

fn page(rule: &'static Rule) -> RulePageV1 {
    RulePageV1 {
        code: rule.code,
        name: rule.name,
        severity: rule.severity.name(),
        summary: rule.summary,
        page: rule.page,
        sources: rule.sources,
        grade: rule.grade.name(),
    }
}

fn entry_match(entry: &'static Entry) -> MatchV1 {
    let rules = entry.rules.iter().filter_map(|code| by_code(code));
    MatchV1 {
        id: entry.id,
        title: entry.title,
        texts: entry.texts,
        codes: entry.codes.iter().map(|code| code_value(*code)).collect(),
        cause: entry.cause,
        rules: rules.map(|rule| RuleLineV1 { code: rule.code, summary: rule.summary }).collect(),
        fix: entry.fix,
        check: Some(entry.check).filter(|command| !command.is_empty()),
        rehearse: Some(entry.rehearse).filter(|command| !command.is_empty()),
        powershell: entry.powershell,
        sources: entry.sources,
        grade: entry.grade.name(),
    }
}

fn code_value(code: Code) -> CodeV1 {
    CodeV1 { kind: code.kind(), value: code.value(), source: code.source() }
}
