//! Finds error numbers, event ids and symbolic names in a query of `callboard explain`.
//!
//! The same number can be an event id, a Win32 error and a SQL Server error, or just a port or a thread. The
//! words around it decide.

use std::collections::BTreeSet;

use super::words::{Word, hash_word};
use super::{Code, Entry};

/// Maximum numbers that are taken from one query. Further numbers are ignored.
const MAX_NUMBERS: usize = 200;

/// Maximum words, besides its numbers, of a query that is taken as a question about an error code.
const MAX_WORDS_OF_CODE_QUERY: usize = 4;
/// Maximum words of a query in which a common event id is recognized without the name of its event source.
const MAX_WORDS_WITHOUT_EVENT_SOURCE: usize = 20;

/// Smallest error number that identifies a message without context. Many products share the smaller numbers.
const MIN_DISTINCTIVE_ERROR: u32 = 5_000;
/// Smallest event id that identifies a message without its event source. Many products share the smaller ids.
const MIN_DISTINCTIVE_EVENT: u32 = 7_000;
/// Smallest number that counts as a code without a label such as `error`, unless it is the whole query.
const MIN_UNLABELED_NUMBER: u32 = 100;
/// Smallest decimal number that is read as an HRESULT or NTSTATUS.
const MIN_DECIMAL_STATUS: u32 = 1 << 24;
/// The upper half of an HRESULT that wraps a Win32 error.
pub(super) const WIN32_HRESULT_PREFIX: u32 = 0x8007_0000;

/// The tags of the components that write resource errors to `cluster.log`.
const CLUSTER_LOG_COMPONENTS: [&str; 5] = ["RES", "RHS", "RCM", "sqsrvres", "hadrag"];

/// The kind of code that a number in a query is, according to the words around it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum NumberLabel {
    /// An event id, as in `event 1069` or `EventID: 274`.
    Event,
    /// A SQL Server error, as in `Msg 976` or `Error: 18456, Severity: 14`.
    Sql,
    /// A Win32 error, as in `system error 5`.
    System,
    /// An error of an unspecified product, as in `error 1060`, `[2]` or `status 5925`.
    Error,
    Unlabeled,
}

/// The strength of the evidence that a query refers to a known code, from weakest to strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Confidence {
    /// The query contains the code's number, but probably means something else by it.
    Guess,
    /// The query calls the number an error, but it is known as an event id.
    Mislabeled,
    /// The query contains the code's number, but does not say which product it comes from.
    NumberOnly,
    /// The query contains the id of a cluster event without its source. People most often mean these events.
    ClusterEventNumber,
    /// The query contains the code's number with a matching label, such as `error` or `event`.
    Labeled,
    SymbolicName,
    /// The query contains all 32 bits of an HRESULT or NTSTATUS.
    FullStatusCode,
}

#[derive(Debug, Clone, Copy)]
struct QueryNumber {
    word_index: usize,
    value: u32,
    label: NumberLabel,
    /// Whether the number is written in hexadecimal or as a large decimal, which event ids never are.
    is_status_code: bool,
    is_near_kerberos: bool,
}

/// The numbers and words of a query that could be error codes, event ids or symbolic names.
pub(super) struct CodeQuery {
    numbers: Vec<QueryNumber>,
    word_hashes: BTreeSet<u64>,
    /// The count of words in the query that are not numbers.
    non_numeric_words: usize,
    mentions_cluster: bool,
    /// Whether the query contains the tag of a `cluster.log` component, such as `[RES]`.
    is_cluster_log: bool,
    /// Whether a known message text was found in the query, which makes its numbers more likely to be known
    /// codes.
    has_known_text: bool,
}

impl CodeQuery {
    pub(super) fn new(words: &[Word<'_>]) -> CodeQuery {
        let (mut numbers, mut list_label, mut other_words) = (Vec::new(), None, 0);
        for (position, word) in words.iter().enumerate() {
            let Some((value, is_status)) = parse_number(word) else {
                other_words += 1;
                list_label = list_label.filter(|_| word.is_one_of(&["and", "or"]));
                continue;
            };
            // A label holds for a list such as `events 1135, 1177 and 1069`, but not for a date behind it.
            list_label = find_number_label(words, position)
                .or(list_label.filter(|_| word.separator.len() <= 3 && value < 2_000));
            let label = list_label.unwrap_or(NumberLabel::Unlabeled);
            if numbers.len() < MAX_NUMBERS
                && (label != NumberLabel::Unlabeled
                    || is_status
                    || value >= MIN_UNLABELED_NUMBER
                    || words.len() <= 3)
            {
                numbers.push(QueryNumber {
                    word_index: position,
                    value,
                    label,
                    is_status_code: is_status,
                    is_near_kerberos: is_near_kerberos(words, position),
                });
            }
        }
        let mentions_cluster = words.iter().any(|word| word.text.to_ascii_lowercase().contains("clus"));
        let is_cluster_trace =
            words.iter().any(|word| word.separator.ends_with('[') && word.is_one_of(&CLUSTER_LOG_COMPONENTS));
        let keys = words.iter().map(|word| word.hash).collect();
        CodeQuery {
            numbers,
            word_hashes: keys,
            non_numeric_words: other_words,
            mentions_cluster,
            is_cluster_log: is_cluster_trace,
            has_known_text: false,
        }
    }

    /// Returns true if any number in the query equals a code of the entry, regardless of the number's label.
    pub(super) fn has_code_number(&self, entry: &Entry) -> bool {
        entry.codes.iter().any(|code| self.numbers.iter().any(|number| Some(number.value) == code.number()))
    }

    /// Drops the query's numbers that are part of a matched message text, or a code of a matched entry.
    pub(super) fn drop_matched_numbers(&mut self, is_claimed: &[bool], found: &[&Entry]) {
        let is_code =
            |value| found.iter().flat_map(|entry| entry.codes).any(|code| code.number() == Some(value));
        self.numbers.retain(|number| !is_claimed[number.word_index] && !is_code(number.value));
        self.has_known_text = !found.is_empty();
    }

    /// Returns true if the query is one number with at most two other words, and has no known message text.
    pub(super) fn is_single_code(&self) -> bool {
        self.numbers.len() == 1 && self.non_numeric_words <= 2 && !self.has_known_text
    }

    /// Returns the strongest evidence that the query refers to a code of the entry. Codes that the entry
    /// shares with a more general entry do not count.
    pub(super) fn best_confidence(&self, entry: &Entry) -> Option<Confidence> {
        let code_confidence = |code: &Code| {
            let confidence = match *code {
                Code::Name(name) => {
                    self.word_hashes.contains(&hash_word(name)).then_some(Confidence::SymbolicName)
                }
                code => self.numbers.iter().filter_map(|number| self.match_code(*number, code)).max(),
            };
            confidence.filter(|_| !entry.general_entries().any(|general| general.codes.contains(code)))
        };
        entry.codes.iter().filter_map(code_confidence).max()
    }

    fn match_code(&self, number: QueryNumber, code: Code) -> Option<Confidence> {
        let QueryNumber { value, label, is_status_code: is_status, .. } = number;
        let is_short = self.non_numeric_words <= MAX_WORDS_OF_CODE_QUERY;
        match code {
            Code::Hresult(known) | Code::NtStatus(known) if value == known => {
                Some(Confidence::FullStatusCode)
            }
            Code::Win32(known) if value == known | WIN32_HRESULT_PREFIX => Some(Confidence::FullStatusCode),
            _ if code.number() != Some(value) => None,
            Code::Event(source, _) if !is_status => self.match_event_id(number, source),
            Code::Sql(_)
                if label == NumberLabel::Sql
                    || label == NumberLabel::Event && value >= MIN_DISTINCTIVE_EVENT =>
            {
                Some(Confidence::Labeled)
            }
            Code::Win32(_) if label == NumberLabel::System => Some(Confidence::Labeled),
            Code::Win32(_) | Code::Sql(_) if label == NumberLabel::Error => {
                let is_plausible = is_short
                    || self.has_known_text
                    || self.mentions_cluster
                    || self.is_cluster_log && matches!(code, Code::Win32(_))
                    || value >= MIN_DISTINCTIVE_ERROR;
                Some(if is_plausible { Confidence::Labeled } else { Confidence::Guess })
            }
            Code::Win32(_) if label == NumberLabel::Unlabeled && is_status => {
                is_short.then_some(Confidence::NumberOnly)
            }
            Code::Win32(_) | Code::Sql(_) if label == NumberLabel::Unlabeled => {
                self.is_unlabeled_code(value).then_some(Confidence::NumberOnly)
            }
            Code::Kerberos(_) if number.is_near_kerberos && label != NumberLabel::Event => {
                (is_short || is_status || label == NumberLabel::Error).then_some(Confidence::Labeled)
            }
            Code::Bugcheck(_) if is_status => Some(Confidence::Labeled),
            _ => None,
        }
    }

    fn match_event_id(&self, number: QueryNumber, source: &str) -> Option<Confidence> {
        let is_cluster = source == "FailoverClustering";
        let has_word = |word: &str| self.word_hashes.contains(&hash_word(word));
        let names_source =
            if is_cluster { self.mentions_cluster } else { source.split([' ', '-']).any(has_word) };
        match number.label {
            NumberLabel::Event => {
                // Each release of SSIS appends its number to the name of its source.
                let is_unique = number.value >= MIN_DISTINCTIVE_EVENT || source.ends_with('*');
                let may_have_other_source = self.non_numeric_words > MAX_WORDS_WITHOUT_EVENT_SOURCE
                    || ["source", "providername", "quelle"].into_iter().any(has_word);
                Some(match (names_source, is_unique || !may_have_other_source) {
                    (true, _) => Confidence::Labeled,
                    (false, true) if is_cluster => Confidence::ClusterEventNumber,
                    (false, true) => Confidence::NumberOnly,
                    (false, false) => Confidence::Guess,
                })
            }
            NumberLabel::Error if is_cluster && !self.has_known_text => {
                Some(if names_source || self.non_numeric_words <= 2 {
                    Confidence::Mislabeled
                } else {
                    Confidence::Guess
                })
            }
            NumberLabel::Unlabeled if is_cluster => {
                self.is_unlabeled_code(number.value).then_some(Confidence::ClusterEventNumber)
            }
            NumberLabel::Unlabeled => self.is_unlabeled_code(number.value).then_some(Confidence::NumberOnly),
            _ => None,
        }
    }

    /// Returns true if a number without a label such as `error` should be read as a code.
    fn is_unlabeled_code(&self, value: u32) -> bool {
        let names_product = self.mentions_cluster || self.word_hashes.contains(&hash_word("sql"));
        match self.non_numeric_words {
            0 => value >= MIN_UNLABELED_NUMBER || self.numbers.len() == 1,
            1 => value >= MIN_UNLABELED_NUMBER,
            2..=MAX_WORDS_OF_CODE_QUERY => value >= 10_000 || value >= 1_000 && names_product,
            _ => false,
        }
    }
}

/// Parses a number such as `0x80070005`, `80070005`, `-2147024891`, `1069` or `event1069`. Also returns
/// whether it is written like an HRESULT or NTSTATUS.
fn parse_number(word: &Word<'_>) -> Option<(u32, bool)> {
    let text = word.text.to_ascii_lowercase();
    if let Some(digits) = text.strip_prefix("0x") {
        return Some((u32::from_str_radix(digits, 16).ok()?, true));
    }
    if let (8, true, Ok(value)) = (text.len(), text.starts_with(['8', 'c']), u32::from_str_radix(&text, 16)) {
        return Some((value, true));
    }
    let digits = ["eventid", "event", "error"].iter().find_map(|label| text.strip_prefix(label));
    let value = digits.unwrap_or(&text).parse::<u32>().ok()?;
    let is_status = value >= MIN_DECIMAL_STATUS;
    Some((if is_status && word.separator.ends_with('-') { value.wrapping_neg() } else { value }, is_status))
}

fn find_number_label(words: &[Word<'_>], position: usize) -> Option<NumberLabel> {
    let word = &words[position];
    let is_filler = |word: &&Word<'_>| word.is_one_of(&["id", "ids", "number", "no", "is", "was"]);
    let mut before = words[..position].iter().rev().take(4).filter(|word| !is_filler(word));
    let name = if word.is_number() { before.next().map_or("", |word| word.text) } else { word.text };
    let qualifiers: Vec<&Word<'_>> = before.take(2).collect();
    let is_after = |names: &[&str]| qualifiers.iter().any(|word| word.is_one_of(names));
    let has_severity = words.get(position + 1).is_some_and(|next| next.is_one_of(&["severity", "level"]));
    match name.to_ascii_lowercase().trim_end_matches(|c: char| c.is_ascii_digit() && !word.is_number()) {
        "event" | "events" | "eventid" | "ereignis" | "failoverclustering" => Some(NumberLabel::Event),
        "msg" => Some(NumberLabel::Sql),
        "error" if has_severity || is_after(&["sql"]) => Some(NumberLabel::Sql),
        "error" | "code" if is_after(&["system", "os", "windows"]) => Some(NumberLabel::System),
        "win32" | "winerror" => Some(NumberLabel::System),
        "error" | "errors" | "code" | "errorcode" | "status" | "hresult" => Some(NumberLabel::Error),
        _ => word.separator.ends_with('[').then_some(NumberLabel::Error),
    }
}

fn is_near_kerberos(words: &[Word<'_>], position: usize) -> bool {
    const DISTANCE: usize = 3;
    let near = &words[position.saturating_sub(DISTANCE)..(position + DISTANCE + 1).min(words.len())];
    let begins_with = |word: &Word<'_>, start: &str| {
        word.text.get(..start.len()).is_some_and(|own| own.eq_ignore_ascii_case(start))
    };
    near.iter().any(|word| ["kerberos", "kdc", "krb", "tgs"].iter().any(|start| begins_with(word, start)))
}
