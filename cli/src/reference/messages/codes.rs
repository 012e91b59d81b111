//! Finds error numbers, event ids and symbolic names in a query.
//!
//! The same number can be an event, a Win32 error and an error of SQL Server, or just a port or a thread. The words
//! around it decide.

use std::collections::BTreeSet;

use super::words::{Word, key};
use super::{Code, Entry};

/// Further numbers of a long paste are ignored.
const MAX_NUMBERS: usize = 200;

/// A query with at most this many words besides its numbers asks about a code.
const MAX_SHORT_WORDS: usize = 4;
/// An event id in a longer text needs the name of its source.
const MAX_WORDS_WITHOUT_SOURCE: usize = 20;

/// Many products use smaller error numbers and event ids.
const MIN_DISTINCTIVE_ERROR: u32 = 5_000;
const MIN_DISTINCTIVE_EVENT: u32 = 7_000;
/// Smaller numbers need a word such as `error`, unless they are the whole query.
const MIN_BARE_NUMBER: u32 = 100;
/// An HRESULT or NTSTATUS in decimal is at least this large.
const MIN_DECIMAL_STATUS: u32 = 1 << 24;
/// The upper half of an HRESULT that wraps a Win32 error.
pub(super) const FROM_WIN32: u32 = 0x8007_0000;

/// The components that write the errors of resources to cluster.log.
const TRACE_COMPONENTS: [&str; 5] = ["RES", "RHS", "RCM", "sqsrvres", "hadrag"];

/// The kind of a number, according to the words around it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Label {
    /// `event 1069`, `EventID: 274`.
    Event,
    /// `Msg 976`, `Error: 18456, Severity: 14`.
    Sql,
    /// `system error 5`.
    System,
    /// `error 1060`, `[2]`, `status 5925`.
    Error,
    None,
}

/// The evidence that a query means a code, from weakest to strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Confidence {
    /// The number is there, but probably means something else.
    Guess,
    /// The number is called an error, and is known as an event.
    Mislabeled,
    Bare,
    /// A bare number that is an event of the cluster, which is what people most often mean.
    BareClusterEvent,
    Labeled,
    Name,
    /// All 32 bits of an HRESULT or NTSTATUS.
    FullStatus,
}

#[derive(Debug, Clone, Copy)]
struct Number {
    position: usize,
    value: u32,
    label: Label,
    /// Written as hexadecimal or as a large decimal, which event ids never are.
    is_status: bool,
    is_near_kerberos: bool,
}

/// The possible codes in a query.
pub(super) struct CodeQuery {
    numbers: Vec<Number>,
    keys: BTreeSet<u64>,
    /// The number of words that are not numbers.
    other_words: usize,
    mentions_cluster: bool,
    /// Whether it has the tag of a component of cluster.log, such as `[RES]`.
    is_cluster_trace: bool,
    /// Whether a known text was found in the query, which makes its numbers more likely to be known too.
    has_known_text: bool,
}

impl CodeQuery {
    pub(super) fn new(words: &[Word<'_>]) -> CodeQuery {
        let (mut numbers, mut carried, mut other_words) = (Vec::new(), None, 0);
        for (position, word) in words.iter().enumerate() {
            let Some((value, is_status)) = parse_number(word) else {
                other_words += 1;
                carried = carried.filter(|_| word.is_one_of(&["and", "or"]));
                continue;
            };
            // A label holds for a list such as `events 1135, 1177 and 1069`, but not for a date behind it.
            carried =
                label(words, position).or(carried.filter(|_| word.separator.len() <= 3 && value < 2_000));
            let label = carried.unwrap_or(Label::None);
            if numbers.len() < MAX_NUMBERS
                && (label != Label::None || is_status || value >= MIN_BARE_NUMBER || words.len() <= 3)
            {
                numbers.push(Number {
                    position,
                    value,
                    label,
                    is_status,
                    is_near_kerberos: is_near_kerberos(words, position),
                });
            }
        }
        let mentions_cluster = words.iter().any(|word| word.text.to_ascii_lowercase().contains("clus"));
        let is_cluster_trace =
            words.iter().any(|word| word.separator.ends_with('[') && word.is_one_of(&TRACE_COMPONENTS));
        let keys = words.iter().map(|word| word.key).collect();
        CodeQuery { numbers, keys, other_words, mentions_cluster, is_cluster_trace, has_known_text: false }
    }

    /// Whether any number of the query is a code of the entry, in whatever sense.
    pub(super) fn has_number_of(&self, entry: &Entry) -> bool {
        entry.codes.iter().any(|code| self.numbers.iter().any(|number| Some(number.value) == code.number()))
    }

    /// Drops the numbers that found texts explain: as one of their words, or as a code of their entries.
    pub(super) fn drop_explained(&mut self, is_claimed: &[bool], found: &[&Entry]) {
        let is_code =
            |value| found.iter().flat_map(|entry| entry.codes).any(|code| code.number() == Some(value));
        self.numbers.retain(|number| !is_claimed[number.position] && !is_code(number.value));
        self.has_known_text = !found.is_empty();
    }

    /// Whether the query has no more than one number.
    pub(super) fn is_single_code(&self) -> bool {
        self.numbers.len() == 1 && self.other_words <= 2 && !self.has_known_text
    }

    /// The best evidence for any code of an entry. Codes that it shares with a more general entry do not count.
    pub(super) fn confidence(&self, entry: &Entry) -> Option<Confidence> {
        let of_code = |code: &Code| {
            let confidence = match *code {
                Code::Name(name) => self.keys.contains(&key(name)).then_some(Confidence::Name),
                code => self.numbers.iter().filter_map(|number| self.compare(*number, code)).max(),
            };
            confidence.filter(|_| !entry.refined().any(|general| general.codes.contains(code)))
        };
        entry.codes.iter().filter_map(of_code).max()
    }

    fn compare(&self, number: Number, code: Code) -> Option<Confidence> {
        let Number { value, label, is_status, .. } = number;
        let is_short = self.other_words <= MAX_SHORT_WORDS;
        match code {
            Code::Hresult(known) | Code::NtStatus(known) if value == known => Some(Confidence::FullStatus),
            Code::Win32(known) if value == known | FROM_WIN32 => Some(Confidence::FullStatus),
            _ if code.number() != Some(value) => None,
            Code::Event(source, _) if !is_status => self.compare_event(number, source),
            Code::Sql(_)
                if label == Label::Sql || label == Label::Event && value >= MIN_DISTINCTIVE_EVENT =>
            {
                Some(Confidence::Labeled)
            }
            Code::Win32(_) if label == Label::System => Some(Confidence::Labeled),
            Code::Win32(_) | Code::Sql(_) if label == Label::Error => {
                let is_ours = is_short
                    || self.has_known_text
                    || self.mentions_cluster
                    || self.is_cluster_trace && matches!(code, Code::Win32(_))
                    || value >= MIN_DISTINCTIVE_ERROR;
                Some(if is_ours { Confidence::Labeled } else { Confidence::Guess })
            }
            Code::Win32(_) if label == Label::None && is_status => is_short.then_some(Confidence::Bare),
            Code::Win32(_) | Code::Sql(_) if label == Label::None => {
                self.bare(value).then_some(Confidence::Bare)
            }
            Code::Kerberos(_) if number.is_near_kerberos && label != Label::Event => {
                (is_short || is_status || label == Label::Error).then_some(Confidence::Labeled)
            }
            Code::Bugcheck(_) if is_status => Some(Confidence::Labeled),
            _ => None,
        }
    }

    fn compare_event(&self, number: Number, source: &str) -> Option<Confidence> {
        let is_cluster = source == "FailoverClustering";
        let has_word = |word: &str| self.keys.contains(&key(word));
        let names_source =
            if is_cluster { self.mentions_cluster } else { source.split([' ', '-']).any(has_word) };
        match number.label {
            Label::Event => {
                // Each release of SSIS appends its number to the name of its source.
                let is_unique = number.value >= MIN_DISTINCTIVE_EVENT || source.ends_with('*');
                let may_have_other_source = self.other_words > MAX_WORDS_WITHOUT_SOURCE
                    || ["source", "providername", "quelle"].into_iter().any(has_word);
                Some(match (names_source, is_unique || !may_have_other_source) {
                    (true, _) => Confidence::Labeled,
                    (false, true) if is_cluster => Confidence::BareClusterEvent,
                    (false, true) => Confidence::Bare,
                    (false, false) => Confidence::Guess,
                })
            }
            Label::Error if is_cluster && !self.has_known_text => {
                Some(if names_source || self.other_words <= 2 {
                    Confidence::Mislabeled
                } else {
                    Confidence::Guess
                })
            }
            Label::None if is_cluster => self.bare(number.value).then_some(Confidence::BareClusterEvent),
            Label::None => self.bare(number.value).then_some(Confidence::Bare),
            _ => None,
        }
    }

    /// Whether a number without a label is what the query asks about.
    fn bare(&self, value: u32) -> bool {
        let names_product = self.mentions_cluster || self.keys.contains(&key("sql"));
        match self.other_words {
            0 => value >= MIN_BARE_NUMBER || self.numbers.len() == 1,
            1 => value >= MIN_BARE_NUMBER,
            2..=MAX_SHORT_WORDS => value >= 10_000 || value >= 1_000 && names_product,
            _ => false,
        }
    }
}

/// Parses `0x80070005`, `80070005`, `-2147024891`, `1069` or `event1069`. The flag is [`Number::is_status`].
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

fn label(words: &[Word<'_>], position: usize) -> Option<Label> {
    let word = &words[position];
    let is_filler = |word: &&Word<'_>| word.is_one_of(&["id", "ids", "number", "no", "is", "was"]);
    let mut before = words[..position].iter().rev().take(4).filter(|word| !is_filler(word));
    let name = if word.is_number() { before.next().map_or("", |word| word.text) } else { word.text };
    let qualifiers: Vec<&Word<'_>> = before.take(2).collect();
    let is_after = |names: &[&str]| qualifiers.iter().any(|word| word.is_one_of(names));
    let has_severity = words.get(position + 1).is_some_and(|next| next.is_one_of(&["severity", "level"]));
    match name.to_ascii_lowercase().trim_end_matches(|c: char| c.is_ascii_digit() && !word.is_number()) {
        "event" | "events" | "eventid" | "ereignis" | "failoverclustering" => Some(Label::Event),
        "msg" => Some(Label::Sql),
        "error" if has_severity || is_after(&["sql"]) => Some(Label::Sql),
        "error" | "code" if is_after(&["system", "os", "windows"]) => Some(Label::System),
        "win32" | "winerror" => Some(Label::System),
        "error" | "errors" | "code" | "errorcode" | "status" | "hresult" => Some(Label::Error),
        _ => word.separator.ends_with('[').then_some(Label::Error),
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
