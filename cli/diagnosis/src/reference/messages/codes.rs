//! Finds error numbers, event ids and symbolic names in a query of `callboard explain`.
//!
//! The same number can be an event id, a Win32 error and a SQL Server error, or just a port or a thread. The
//! words around it decide.

use std::collections::BTreeSet;

use super::words::{MessageWord, hash_word, split_words};
use super::{Code, Entry};

/// Maximum numbers that are taken from one query. Further numbers are ignored.
const MAX_NUMBERS_PER_QUERY: usize = 200;

/// Maximum words, besides its numbers, of a query that is taken as a question about an error code.
const MAX_WORDS_OF_CODE_QUERY: usize = 4;
/// Maximum words of a query in which a common event id is recognized without the name of its event source.
const MAX_WORDS_WITHOUT_EVENT_SOURCE: usize = 20;

/// Smallest error number that identifies a message without context. Many products share the smaller numbers.
const MIN_UNAMBIGUOUS_ERROR_NUMBER: u32 = 5_000;
/// Smallest event id that identifies a message without its event source. Many products share the smaller ids.
const MIN_UNAMBIGUOUS_EVENT_ID: u32 = 7_000;
/// Smallest number that counts as a code without a label such as `error`, unless it is the whole query.
const MIN_BARE_CODE_NUMBER: u32 = 100;
/// The number under which scripts raise the errors of others again.
const FIRST_USER_ERROR: u32 = 50_000;
/// Smallest decimal number that is read as an HRESULT or NTSTATUS.
const MIN_DECIMAL_STATUS_CODE: u32 = 1 << 24;
/// The upper half of an HRESULT that wraps a Win32 error.
pub(super) const WIN32_HRESULT_PREFIX: u32 = 0x8007_0000;

/// The status values that only say that a logon failed. A sub status beside them says why.
const GENERAL_LOGON_FAILURES: [u32; 2] = [0xC000_006D, 0xC000_006E];

/// The words that show that a query is about Kerberos: its name, its service, and the events about tickets.
const KERBEROS_WORDS: [&str; 5] = ["kerberos", "krbtgt", "4768", "4769", "4771"];

/// The tags of the components that write resource errors to `cluster.log`.
const CLUSTER_LOG_COMPONENTS: [&str; 5] = ["RES", "RHS", "RCM", "sqsrvres", "hadrag"];

/// The kind of code that a number in a query is, according to the words around it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CodeKindLabel {
    /// An event id, as in `event 1069` or `EventID: 274`.
    EventId,
    /// A SQL Server error, as in `Msg 976` or `Error: 18456, Severity: 14`.
    SqlServerError,
    /// A Win32 error, as in `system error 5`.
    Win32Error,
    /// An error of the Kerberos protocol, as in `Failure Code: 0x25` of an event about tickets.
    KerberosError,
    /// The exact reason of a failed logon, as in `Sub Status: 0xC0000072`.
    SubStatus,
    /// An error of an unspecified product, as in `error 1060`, `[2]` or `status 5925`.
    UnspecifiedError,
    Unlabeled,
}

/// The strength of the evidence that a query refers to a known code, from weakest to strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CodeMatchConfidence {
    /// The query contains the code's number, but probably means something else by it.
    ProbablyUnrelated,
    /// The search query labels a number as an error code, but the known message has that number as its event
    /// id.
    EventIdLabeledAsError,
    /// The query contains the code's number, but does not say which product it comes from.
    NumberOnly,
    /// The query contains the id of a cluster event without its source. People most often mean these events.
    ClusterEventNumber,
    /// The query contains the code's number with a matching label, such as `error` or `event`.
    NumberWithMatchingLabel,
    SymbolicName,
    /// The query contains all 32 bits of an HRESULT or NTSTATUS.
    FullStatusCode,
}

#[derive(Debug, Clone, Copy)]
struct NumberInQuery {
    word_index: usize,
    value: u32,
    code_kind_label: CodeKindLabel,
    /// Whether the number is written in hexadecimal or as a large decimal, which event ids never are.
    is_status_code: bool,
    is_near_kerberos_term: bool,
}

/// The numbers and words of a query that could be error codes, event ids or symbolic names.
pub(super) struct ErrorCodeQuery {
    numbers: Vec<NumberInQuery>,
    word_hashes: BTreeSet<u64>,
    /// The count of words in the query that are not numbers.
    non_numeric_word_count: usize,
    mentions_cluster: bool,
    /// Whether the query names SQL Server as the source of an event.
    is_from_sql_server: bool,
    /// Whether the query contains the tag of a `cluster.log` component, such as `[RES]`.
    is_cluster_log: bool,
    /// Whether a known message text was found in the query, which makes its numbers more likely to be known
    /// codes.
    has_known_message_text: bool,
}

impl ErrorCodeQuery {
    pub(super) fn new(words: &[MessageWord<'_>]) -> ErrorCodeQuery {
        let (mut numbers, mut list_label, mut other_words) = (Vec::new(), None, 0);
        let is_about_kerberos = words.iter().any(|word| word.is_one_of(&KERBEROS_WORDS));
        for (position, word) in words.iter().enumerate() {
            let Some((value, is_status)) = parse_number(word) else {
                other_words += 1;
                list_label = list_label.filter(|_| word.is_one_of(&["and", "or"]));
                continue;
            };
            if is_of_other_list(words, position) {
                continue;
            }
            // A label holds for a list such as `events 1135, 1177 and 1069`, but not for a date behind it.
            list_label = find_code_kind_label(words, position, is_about_kerberos)
                .or(list_label.filter(|_| word.preceding_separator.len() <= 3 && value < 2_000));
            let label = list_label.unwrap_or(CodeKindLabel::Unlabeled);
            if numbers.len() < MAX_NUMBERS_PER_QUERY
                && (label != CodeKindLabel::Unlabeled
                    || is_status
                    || value >= MIN_BARE_CODE_NUMBER
                    || words.len() <= 3)
            {
                numbers.push(NumberInQuery {
                    word_index: position,
                    value,
                    code_kind_label: label,
                    is_status_code: is_status,
                    is_near_kerberos_term: is_near_kerberos_term(words, position),
                });
            }
        }
        let is_reason =
            |number: &NumberInQuery| number.code_kind_label == CodeKindLabel::SubStatus && number.value != 0;
        if numbers.iter().any(is_reason) {
            numbers.retain(|number| is_reason(number) || !GENERAL_LOGON_FAILURES.contains(&number.value));
        }
        let mentions_cluster = words.iter().any(|word| word.text.to_ascii_lowercase().contains("clus"));
        let is_cluster_trace = words
            .iter()
            .any(|word| word.preceding_separator.ends_with('[') && word.is_one_of(&CLUSTER_LOG_COMPONENTS));
        // The keywords of a connection string are settings, not errors.
        let is_setting = |at: usize| {
            other_words > MAX_WORDS_OF_CODE_QUERY
                && words.get(at + 1).is_some_and(|next| next.preceding_separator == "=")
        };
        let keys = (0..words.len()).filter(|at| !is_setting(*at)).map(|at| words[at].hash).collect();
        ErrorCodeQuery {
            numbers,
            word_hashes: keys,
            non_numeric_word_count: other_words,
            mentions_cluster,
            is_from_sql_server: words
                .windows(2)
                .any(|pair| pair[0].is_one_of(&["source"]) && pair[1].is_one_of(&["mssqlserver", "mssql"])),
            is_cluster_log: is_cluster_trace,
            has_known_message_text: false,
        }
    }

    /// Returns true if any number in the query equals a code of this known message, whether the query calls
    /// it an error, an event or nothing.
    pub(super) fn has_code_number(&self, entry: &Entry) -> bool {
        entry.codes.iter().any(|code| self.numbers.iter().any(|number| Some(number.value) == code.number()))
    }

    /// Whether the query calls the number of this entry an event or an error of SQL Server.
    pub(super) fn states_number_of(&self, entry: &Entry) -> bool {
        self.numbers.iter().any(|number| {
            entry.codes.iter().any(|code| {
                code.number() == Some(number.value)
                    && matches!(
                        (code, number.code_kind_label),
                        (Code::Event(..), CodeKindLabel::EventId)
                            | (Code::Sql(_), CodeKindLabel::SqlServerError)
                    )
            })
        })
    }

    /// Whether the query states the number of an error of SQL Server, or of an event, where this entry has one. If
    /// they differ, a text that only resembles that of the entry is another one.
    pub(super) fn states_number_like(&self, entry: &Entry) -> bool {
        let is_stated = |one: &NumberInQuery| {
            matches!(one.code_kind_label, CodeKindLabel::SqlServerError | CodeKindLabel::EventId)
                && (MIN_BARE_CODE_NUMBER..FIRST_USER_ERROR).contains(&one.value)
        };
        self.numbers.iter().any(is_stated)
            && entry.codes.iter().any(|code| matches!(code, Code::Sql(_) | Code::Event(..)))
    }

    /// Drops the query's numbers that already belong to a known message found in it, as part of its text or
    /// as its code.
    pub(super) fn drop_matched_numbers(&mut self, is_claimed: &[bool], found: &[&Entry]) {
        let is_code =
            |value| found.iter().flat_map(|entry| entry.codes).any(|code| code.number() == Some(value));
        self.numbers.retain(|number| !is_claimed[number.word_index] && !is_code(number.value));
        self.has_known_message_text = !found.is_empty();
    }

    /// Returns true if the query is one number with at most two other words, and has no known message text.
    pub(super) fn is_single_code(&self) -> bool {
        self.numbers.len() == 1 && self.non_numeric_word_count <= 2 && !self.has_known_message_text
    }

    /// Returns the strongest evidence that the query refers to a code of this known message. Codes that it
    /// shares with a more general message do not count.
    pub(super) fn best_confidence(&self, entry: &Entry) -> Option<CodeMatchConfidence> {
        let code_confidence = |code: &Code| {
            let confidence = match *code {
                Code::Name(name) => {
                    self.word_hashes.contains(&hash_word(name)).then_some(CodeMatchConfidence::SymbolicName)
                }
                code => self.numbers.iter().filter_map(|number| self.match_code(*number, code)).max(),
            };
            confidence.filter(|_| !entry.more_general_messages().any(|general| general.codes.contains(code)))
        };
        entry.codes.iter().filter_map(code_confidence).max()
    }

    /// Whether the query means this code of the cluster, and not a port or an error of SQL Server.
    pub(super) fn means_cluster_code(&self, entry: &Entry) -> bool {
        const USUAL_PORTS: [u32; 3] = [5022, 5985, 5986];
        let is_named = self.best_confidence(entry) >= Some(CodeMatchConfidence::SymbolicName);
        let mut own = self.numbers.iter().filter(|number| entry.codes.contains(&Code::Win32(number.value)));
        is_named
            || own.any(|number| match number.code_kind_label {
                CodeKindLabel::Win32Error => true,
                CodeKindLabel::UnspecifiedError => {
                    self.mentions_cluster || self.is_cluster_log || self.is_single_code()
                }
                CodeKindLabel::Unlabeled => {
                    self.non_numeric_word_count == 0 && !USUAL_PORTS.contains(&number.value)
                }
                _ => false,
            })
    }

    /// Whether the query calls a number an error or an event, as pasted messages do.
    pub(super) fn has_stated_code(&self) -> bool {
        self.numbers.iter().any(|one| one.is_status_code || one.code_kind_label != CodeKindLabel::Unlabeled)
    }

    fn match_code(&self, number: NumberInQuery, code: Code) -> Option<CodeMatchConfidence> {
        let NumberInQuery { value, code_kind_label: label, is_status_code: is_status, .. } = number;
        let is_short = self.non_numeric_word_count <= MAX_WORDS_OF_CODE_QUERY;
        match code {
            Code::Hresult(known) | Code::NtStatus(known) if value == known => {
                Some(CodeMatchConfidence::FullStatusCode)
            }
            Code::Win32(known) if value == known | WIN32_HRESULT_PREFIX => {
                Some(CodeMatchConfidence::FullStatusCode)
            }
            _ if code.number() != Some(value) => None,
            _ if label == CodeKindLabel::KerberosError => {
                matches!(code, Code::Kerberos(_)).then_some(CodeMatchConfidence::NumberWithMatchingLabel)
            }
            Code::Event(source, _) if !is_status => self.match_event_id(number, source),
            Code::Sql(_)
                if label == CodeKindLabel::SqlServerError
                    || label == CodeKindLabel::EventId
                        && (value >= MIN_UNAMBIGUOUS_EVENT_ID || self.is_from_sql_server) =>
            {
                Some(CodeMatchConfidence::NumberWithMatchingLabel)
            }
            Code::Win32(_) if label == CodeKindLabel::Win32Error => {
                Some(CodeMatchConfidence::NumberWithMatchingLabel)
            }
            // SQL Server's numbers are never hexadecimal, and the cluster reports those of Windows.
            Code::Sql(_) if is_status || (self.is_cluster_log && value < 10_000) => None,
            Code::Win32(_) | Code::Sql(_) if label == CodeKindLabel::UnspecifiedError => {
                let is_plausible = is_short
                    || (self.has_known_message_text || self.mentions_cluster)
                        && (value >= MIN_BARE_CODE_NUMBER || is_status)
                    || self.is_cluster_log && matches!(code, Code::Win32(_))
                    || value >= MIN_UNAMBIGUOUS_ERROR_NUMBER;
                Some(if is_plausible {
                    CodeMatchConfidence::NumberWithMatchingLabel
                } else {
                    CodeMatchConfidence::ProbablyUnrelated
                })
            }
            Code::Win32(_) if label == CodeKindLabel::Unlabeled && is_status => {
                is_short.then_some(CodeMatchConfidence::NumberOnly)
            }
            Code::Win32(_) | Code::Sql(_) if label == CodeKindLabel::Unlabeled => {
                self.is_bare_number_a_code(value).then_some(CodeMatchConfidence::NumberOnly)
            }
            Code::Kerberos(_) if number.is_near_kerberos_term && label != CodeKindLabel::EventId => {
                (is_short || is_status || label == CodeKindLabel::UnspecifiedError)
                    .then_some(CodeMatchConfidence::NumberWithMatchingLabel)
            }
            Code::Bugcheck(_) if is_status => Some(CodeMatchConfidence::NumberWithMatchingLabel),
            _ => None,
        }
    }

    fn match_event_id(&self, number: NumberInQuery, source: &str) -> Option<CodeMatchConfidence> {
        let is_cluster = source == "FailoverClustering";
        let has_word = |word: &str| self.word_hashes.contains(&hash_word(word));
        let names_source =
            if is_cluster { self.mentions_cluster } else { source.split([' ', '-']).any(has_word) };
        match number.code_kind_label {
            CodeKindLabel::EventId => {
                // Each release of SSIS appends its number to the name of its source.
                let is_unique = number.value >= MIN_UNAMBIGUOUS_EVENT_ID || source.ends_with('*');
                let may_have_other_source = self.non_numeric_word_count > MAX_WORDS_WITHOUT_EVENT_SOURCE
                    || ["source", "providername", "quelle"].into_iter().any(has_word);
                Some(match (names_source, is_unique || !may_have_other_source) {
                    (true, _) => CodeMatchConfidence::NumberWithMatchingLabel,
                    (false, true) if is_cluster => CodeMatchConfidence::ClusterEventNumber,
                    (false, true) => CodeMatchConfidence::NumberOnly,
                    (false, false) => CodeMatchConfidence::ProbablyUnrelated,
                })
            }
            CodeKindLabel::UnspecifiedError if is_cluster && !self.has_known_message_text => {
                Some(if names_source || self.non_numeric_word_count <= 2 {
                    CodeMatchConfidence::EventIdLabeledAsError
                } else {
                    CodeMatchConfidence::ProbablyUnrelated
                })
            }
            CodeKindLabel::Unlabeled if is_cluster => {
                self.is_bare_number_a_code(number.value).then_some(CodeMatchConfidence::ClusterEventNumber)
            }
            CodeKindLabel::Unlabeled => {
                self.is_bare_number_a_code(number.value).then_some(CodeMatchConfidence::NumberOnly)
            }
            _ => None,
        }
    }

    /// Returns true if a number without a label such as `error` should be read as a code.
    fn is_bare_number_a_code(&self, value: u32) -> bool {
        let names_product = self.mentions_cluster || self.word_hashes.contains(&hash_word("sql"));
        match self.non_numeric_word_count {
            0 => value >= MIN_BARE_CODE_NUMBER || self.numbers.len() == 1,
            1 => value >= MIN_BARE_CODE_NUMBER,
            2..=MAX_WORDS_OF_CODE_QUERY => value >= 10_000 || value >= 1_000 && names_product,
            _ => false,
        }
    }
}

/// Parses a number such as `0x80070005`, `80070005`, `-2147024891`, `1069` or `event1069`. Also returns
/// whether it is written like an HRESULT or NTSTATUS.
pub(super) fn parse_number(word: &MessageWord<'_>) -> Option<(u32, bool)> {
    let text = word.text.to_ascii_lowercase();
    if let Some(digits) = text.strip_prefix("0x") {
        return Some((u32::from_str_radix(digits, 16).ok()?, true));
    }
    if let (8, true, Ok(value)) = (text.len(), text.starts_with(['8', 'c']), u32::from_str_radix(&text, 16)) {
        return Some((value, true));
    }
    let digits = ["eventid", "event", "error"].iter().find_map(|label| text.strip_prefix(label));
    let value = digits.unwrap_or(&text).parse::<u32>().ok()?;
    let is_status = value >= MIN_DECIMAL_STATUS_CODE;
    Some((
        if is_status && word.preceding_separator.ends_with('-') { value.wrapping_neg() } else { value },
        is_status,
    ))
}

/// Whether a query has each part of a phrase, with its codes in any spelling: 1117, 0x45d and 0x8007045D are one.
pub(super) fn has_phrase_with_codes(query: &[MessageWord<'_>], phrase: &str) -> bool {
    let is_same = |(own, wanted): (&MessageWord<'_>, &MessageWord<'_>)| match parse_number(wanted) {
        Some((code, _)) => {
            parse_number(own).is_some_and(|(value, _)| value == code || value == code | WIN32_HRESULT_PREFIX)
        }
        None => own.hash == wanted.hash,
    };
    phrase.contains(|c: char| c.is_ascii_digit())
        && phrase.split(" + ").map(split_words).all(|part| {
            !part.is_empty() && query.windows(part.len()).any(|window| window.iter().zip(&part).all(is_same))
        })
}

/// Whether a number only looks like an error of Windows: the half of an HRESULT of another facility, the exit code
/// of a program, or a network provider's own number.
fn is_of_other_list(words: &[MessageWord<'_>], position: usize) -> bool {
    const MAX_WORDS_AFTER_FACILITY: usize = 7;
    let before = &words[position.saturating_sub(MAX_WORDS_AFTER_FACILITY)..position];
    if words[position].text.parse::<u16>().is_err() {
        return false;
    }
    let after_facility = before.iter().skip_while(|word| !word.is_one_of(&["facility", "facilitycode"]));
    match before {
        [.., first, label] if first.is_one_of(&["provider", "interfaces"]) && label.is_one_of(&["error"]) => {
            true
        }
        [.., first, label] if first.is_one_of(&["exit", "facility"]) && label.is_one_of(&["code"]) => true,
        _ => after_facility.filter(|word| word.is_number()).take(1).any(|facility| facility.text != "7"),
    }
}

fn find_code_kind_label(
    words: &[MessageWord<'_>],
    position: usize,
    is_about_kerberos: bool,
) -> Option<CodeKindLabel> {
    let word = &words[position];
    let is_filler = |word: &&MessageWord<'_>| word.is_one_of(&["id", "ids", "number", "no", "is", "was"]);
    let mut before = words[..position].iter().rev().take(4).filter(|word| !is_filler(word));
    let name = if word.is_number() { before.next().map_or("", |word| word.text) } else { word.text };
    let qualifiers: Vec<&MessageWord<'_>> = before.take(2).collect();
    let is_after = |names: &[&str]| qualifiers.iter().any(|word| word.is_one_of(names));
    let has_severity =
        words.get(position + 1).is_some_and(|next| next.is_one_of(&["severity", "level", "ebene"]));
    match name.to_ascii_lowercase().trim_end_matches(|c: char| c.is_ascii_digit() && !word.is_number()) {
        "event" | "events" | "eventid" | "ereignis" | "failoverclustering" => Some(CodeKindLabel::EventId),
        "msg" => Some(CodeKindLabel::SqlServerError),
        "meldung" if has_severity => Some(CodeKindLabel::SqlServerError),
        "error" if has_severity || is_after(&["sql"]) => Some(CodeKindLabel::SqlServerError),
        "error" | "code" if is_after(&["system", "os", "windows"]) => Some(CodeKindLabel::Win32Error),
        "code" if is_about_kerberos && is_after(&["failure", "result"]) => Some(CodeKindLabel::KerberosError),
        "status" if is_after(&["sub"]) => Some(CodeKindLabel::SubStatus),
        "substatus" => Some(CodeKindLabel::SubStatus),
        "win32" | "winerror" => Some(CodeKindLabel::Win32Error),
        "error" | "errors" | "code" | "errorcode" | "status" | "hresult" => {
            Some(CodeKindLabel::UnspecifiedError)
        }
        _ => word.preceding_separator.ends_with('[').then_some(CodeKindLabel::UnspecifiedError),
    }
}

fn is_near_kerberos_term(words: &[MessageWord<'_>], position: usize) -> bool {
    const MAX_WORD_DISTANCE: usize = 3;
    let near = &words
        [position.saturating_sub(MAX_WORD_DISTANCE)..(position + MAX_WORD_DISTANCE + 1).min(words.len())];
    let begins_with = |word: &MessageWord<'_>, start: &str| {
        word.text.get(..start.len()).is_some_and(|own| own.eq_ignore_ascii_case(start))
    };
    near.iter().any(|word| ["kerberos", "kdc", "krb", "tgs"].iter().any(|start| begins_with(word, start)))
}
