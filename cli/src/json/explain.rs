//! `explain/1`: the JSON output of `explain`.

use callboard_diagnosis::reference::coverage::Source;
use callboard_diagnosis::reference::messages::explanation::Explanation;
use callboard_diagnosis::reference::messages::find::{MatchQuality, MessageSearchResult};
use callboard_diagnosis::reference::messages::{Code, Entry};
use callboard_validator::rule::Rule;
use callboard_validator::rules::by_code;
use schemars::JsonSchema;
use serde::Serialize;

use super::incident::LogAnalysisV1;
use super::parts::PartsV1;
use super::symptom::InquiryV1;

/// The result of `explain`: a rule's page, a source, known messages, or the incidents in logs.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct ExplainV1 {
    /// The format identifier, always `explain/1`.
    schema: &'static str,
    /// The text that was searched for; when logs are explained, the command-line arguments. Empty with
    /// `--list`.
    query: String,
    /// The validation rule that the query names, if any.
    rule: Option<RulePageV1>,
    /// The known messages and codes in the query, the best match first.
    matches: Vec<KnownMessageV1>,
    /// How well the first match fits: `full`, `close`, `outer-only` (its inner error is unknown), `inner-only` (the
    /// message around it is unknown), `topic` (the matches only mention the query) or `none`. A symptom is `full`, and a
    /// choice or list of symptoms is `topic`.
    #[serde(skip_serializing_if = "Option::is_none")]
    quality: Option<&'static str>,
    /// The error inside the message, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    inner: Option<InnerErrorV1>,
    /// If nothing matches, the known messages that resemble the query. They may be unrelated.
    guesses: Vec<SimilarMessageV1>,
    /// The documented or observed statement that the query names by its id, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    source: Option<SourceStatementV1>,
    /// The tickets that the input has and lacks, if it is the output of `klist`.
    #[serde(skip_serializing_if = "Option::is_none")]
    tickets: Option<String>,
    /// The symptom and the causes.
    #[serde(flatten)]
    inquiry: InquiryV1,
    /// The incidents in the input, if it has log records.
    #[serde(flatten)]
    logs: Option<LogAnalysisV1>,
    /// The answer about a known message or about logs, as the terminal and the pages show it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) parts: Option<PartsV1>,
}

/// An error that a message quotes inside itself.
#[derive(Debug, Serialize, JsonSchema)]
struct InnerErrorV1 {
    /// The id of its entry; null if it has none.
    id: Option<&'static str>,
    /// Its number, if the message gives one.
    code: Option<MessageCodeV1>,
    /// Its first sentence, as the message has it; may be empty.
    text: String,
}

/// A statement from documentation or an observation, on which rules are based.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "SourceV1")]
struct SourceStatementV1 {
    /// The id of the source statement, such as `wsfc:W-FO-02`.
    id: &'static str,
    /// The text of the documented or observed statement on which rules are based.
    says: &'static str,
    /// The behavior that callboard simulates, if its sources contradict each other on this statement.
    decided: Option<&'static str>,
    /// The strength of the evidence, such as `documented` or `derived`.
    grade: Option<&'static str>,
    /// The validation rules that cite the statement.
    rules: Vec<RuleSummaryV1>,
}

/// A validation rule with its documentation page.
#[derive(Debug, Serialize, JsonSchema)]
struct RulePageV1 {
    /// The rule's code, such as `SSIS001`.
    code: &'static str,
    /// The name of the mistake that the rule finds.
    name: &'static str,
    /// The rule's default severity: `error`, `warning` or `info`.
    severity: &'static str,
    /// A one-line statement of what the rule requires.
    summary: &'static str,
    /// The rule's documentation page, as Markdown.
    page: &'static str,
    /// The URLs or ids of the sources that the rule is based on.
    sources: &'static [&'static str],
    /// The strength of the evidence, such as `documented` or `derived`.
    grade: &'static str,
}

/// A Windows or SQL Server message or error code that callboard knows, with its cause and fix.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "MatchV1")]
struct KnownMessageV1 {
    /// The unique id of the known message.
    id: &'static str,
    /// The meaning of the message, in one line.
    title: &'static str,
    /// The wordings in which the message appears; `%1` stands for any text.
    texts: &'static [&'static str],
    /// The event ids, error numbers and symbolic names of the message.
    codes: Vec<MessageCodeV1>,
    /// The reasons why the message appears.
    cause: &'static str,
    /// The validation rules that detect the message's cause in an estate.
    rules: Vec<RuleSummaryV1>,
    /// Advice on how to fix the cause of the message; empty for a topic, and where the inner error calls for other advice.
    fix: String,
    /// Whether `fix` ends with advice that forces, drops, deletes or evicts something, and with what that loses. Run
    /// `check` first.
    destructive: bool,
    /// A diagnostic command to run first, with placeholders in capitals.
    check: Option<&'static str>,
    /// A command that simulates the fault.
    rehearse: Option<&'static str>,
    /// Commands that inspect or fix the cause.
    powershell: &'static [&'static str],
    /// The URLs or ids of the sources that the explanation is based on.
    sources: &'static [&'static str],
    /// The strength of the evidence, such as `documented` or `derived`.
    grade: &'static str,
}

/// A known message that resembles the query, but does not match it.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "GuessV1")]
struct SimilarMessageV1 {
    /// The id of the message, which can be passed to `explain`.
    id: &'static str,
    /// The meaning of the message, in one line.
    title: &'static str,
}

/// An event id, error number or symbolic name that identifies a message.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "CodeV1")]
struct MessageCodeV1 {
    /// The kind of code: `event`, `hresult`, `ntstatus`, `win32`, `sql`, `kerberos`, `bugcheck` or `name`.
    kind: &'static str,
    /// The code in its usual notation, such as `0x80070005`.
    value: String,
    /// The Windows event source, if the code is an event id.
    source: Option<&'static str>,
}

/// The code and one-line summary of a validation rule.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "RuleLineV1")]
struct RuleSummaryV1 {
    /// The rule's code, such as `SSIS001`.
    code: &'static str,
    /// The condition that the rule checks.
    summary: &'static str,
}

impl ExplainV1 {
    /// Creates the output for a query that names a validation rule.
    pub(crate) fn rule(query: &str, rule: &'static Rule) -> ExplainV1 {
        ExplainV1 { rule: Some(rule_page_to_json(rule)), ..ExplainV1::matches(query, []) }
    }

    /// Creates the output for a query that names a documented or observed statement by its id.
    pub(crate) fn source(query: &str, source: &Source) -> ExplainV1 {
        let rules = source
            .citing_rules()
            .map(|rule| RuleSummaryV1 { code: rule.code, summary: rule.summary })
            .collect();
        let source = SourceStatementV1 {
            id: source.id,
            says: source.says,
            decided: source.decided,
            grade: source.grade.map(|grade| grade.name()),
            rules,
        };
        ExplainV1 { source: Some(source), ..ExplainV1::matches(query, []) }
    }

    /// Creates the output for a query that matches these known messages.
    pub(crate) fn matches(query: &str, entries: impl IntoIterator<Item = &'static Entry>) -> ExplainV1 {
        let matches = entries.into_iter().map(Explanation::of).map(message_to_json).collect();
        ExplainV1 {
            schema: "explain/1",
            query: query.to_owned(),
            rule: None,
            matches,
            quality: None,
            inner: None,
            guesses: Vec::new(),
            source: None,
            tickets: None,
            inquiry: InquiryV1::default(),
            logs: None,
            parts: None,
        }
    }

    /// Creates the output for a search of the known messages.
    pub(crate) fn found(query: &str, found: &MessageSearchResult) -> ExplainV1 {
        let guesses =
            found.similar_messages.iter().map(|entry| SimilarMessageV1 { id: entry.id, title: entry.title });
        let inner = found.inner.as_ref().map(|inner| InnerErrorV1 {
            id: inner.entry.map(|entry| entry.id),
            code: inner.code.map(code_to_json),
            text: inner.text.clone(),
        });
        let quality = match found.quality {
            MatchQuality::Full => "full",
            MatchQuality::Close => "close",
            MatchQuality::OuterOnly => "outer-only",
            MatchQuality::InnerOnly => "inner-only",
            MatchQuality::Topic => "topic",
            MatchQuality::None => "none",
        };
        ExplainV1 {
            matches: found.explanations().into_iter().map(message_to_json).collect(),
            quality: Some(quality),
            inner,
            guesses: guesses.collect(),
            ..ExplainV1::matches(query, [])
        }
    }

    pub(crate) fn with_inquiry(self, inquiry: InquiryV1) -> ExplainV1 {
        let of_symptoms = if inquiry.symptom.is_some() { "full" } else { "topic" };
        let quality = if inquiry.is_about_symptoms() { Some(of_symptoms) } else { self.quality };
        ExplainV1 { inquiry, quality, ..self }
    }

    /// Adds the sentences about a listing of `klist`.
    pub(crate) fn with_tickets(self, tickets: Option<String>) -> ExplainV1 {
        ExplainV1 { tickets, ..self }
    }

    /// Adds the failures (incidents) that were found in logs to the output of `explain`.
    pub(crate) fn with_logs(self, logs: Option<LogAnalysisV1>) -> ExplainV1 {
        ExplainV1 { logs, ..self }
    }
}

fn rule_page_to_json(rule: &'static Rule) -> RulePageV1 {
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

fn message_to_json(Explanation { entry, destructive }: Explanation) -> KnownMessageV1 {
    let rules = entry.rules.iter().filter_map(|code| by_code(code));
    KnownMessageV1 {
        id: entry.id,
        title: entry.title,
        texts: entry.texts,
        codes: entry.codes.iter().map(|code| code_to_json(*code)).collect(),
        cause: entry.cause,
        rules: rules.map(|rule| RuleSummaryV1 { code: rule.code, summary: rule.summary }).collect(),
        fix: match destructive {
            Some(advice) => {
                let commands = advice.command.lines().map(|command| format!(" `{command}`."));
                let colon = if advice.command.is_empty() { "" } else { ":" };
                format!(
                    "{} {}{colon}{} {}",
                    entry.fix,
                    advice.action,
                    String::from_iter(commands),
                    advice.loss
                )
            }
            None => entry.fix.to_owned(),
        },
        destructive: destructive.is_some(),
        check: Some(entry.check).filter(|command| !command.is_empty()),
        rehearse: Some(entry.rehearse).filter(|command| !command.is_empty()),
        powershell: entry.powershell,
        sources: entry.sources,
        grade: entry.grade.name(),
    }
}

fn code_to_json(code: Code) -> MessageCodeV1 {
    MessageCodeV1 { kind: code.kind(), value: code.value(), source: code.event_source() }
}
