//! Finds the known messages that explain a pasted text or an error code, the best match first.
//!
//! `candidate` takes the text apart, `choose` picks the answer, and `contexts` narrows a general message. `explain`,
//! `hop --error` and the errors in logs all come through here.

use std::collections::BTreeSet;

use super::candidate::{Candidates, MatchRank};
use super::choose::{self, Reading};
use super::codes::{ErrorCodeQuery, WIN32_HRESULT_PREFIX, parse_number};
use super::inner::InnerError;
use super::traits::MessageKind;
use super::words::{MessageWord, WordSet, split_words};
use super::{Code, Entry, cluster_codes, contexts, entries, keywords};

/// Maximum entries that a search returns, unless it lists a topic or all meanings of one ambiguous message, such
/// as "Access is denied".
pub const MAX_MATCHES: usize = 5;

const MAX_SIMILAR_MESSAGES: usize = 3;

/// The words with which SQL Server says that a line needs no action.
const NOTICE: &str = "informational message";

/// Maximum words of a query in which typing errors are corrected.
const MAX_WORDS_TO_SPELLCHECK: usize = 64;
/// The number of unknown words around a Windows error from which they count as a message of their own.
const MIN_WORDS_OF_OUTER_MESSAGE: usize = 8;
/// Maximum words beside a hint with which it counts as a match.
const MAX_WORDS_BESIDE_HINT: usize = 2;

/// How well a query matches.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum MatchQuality {
    /// It has the number of the error, or its whole text.
    Full,
    /// It has the text cut short, translated, or in slightly other words.
    Close,
    /// The message is known, but the error inside it or before it is not.
    OuterOnly,
    /// A general error of Windows is known, but the message around it is not.
    InnerOnly,
    /// It is a few words that some entries mention.
    Topic,
    #[default]
    None,
}

/// The result of searching the known messages for a query.
#[derive(Debug, Clone, Default)]
pub struct MessageSearchResult {
    /// The known messages that explain the query, the best match first.
    pub matches: Vec<&'static Entry>,
    /// Known messages that resemble the query and may be unrelated; empty if there are matches.
    pub similar_messages: Vec<&'static Entry>,
    /// Whether the matches are the meanings of one number, or of a message such as "Access is denied".
    pub is_ambiguous_message: bool,
    pub quality: MatchQuality,
    /// The error inside the best match.
    pub inner: Option<InnerError>,
    /// The message around the best match, if that is only its inner error. It says what has failed.
    pub outer: Option<&'static Entry>,
    /// The ids of the matches whose own advice is for another inner error.
    void_advice: Vec<&'static str>,
    is_by_text: bool,
    /// The number of words of the query that the best match accounts for.
    matched_word_count: usize,
}

/// Returns the known messages that explain a query, the best match first. The list is empty if none matches.
pub fn find(query: &str) -> Vec<&'static Entry> {
    search_messages(query).matches
}

/// Whether the answer to a query has advice that forces, drops, deletes or evicts something.
pub fn advises_destruction(query: &str) -> bool {
    search_messages(query).explanations().iter().any(|one| one.destructive.is_some())
}

/// Searches the known messages until something matches: by id, by text and code, with typing errors
/// corrected, and then by keywords.
pub fn search_messages(query: &str) -> MessageSearchResult {
    let words = split_words(query);
    let all_words = Vec::from_iter(0..words.len());
    let named = find_by_id(query.trim());
    if !named.is_empty() {
        return with_other_meanings(named, query).narrowed(&words, &all_words);
    }
    let mut exact = find_by_text_and_code(&words);
    if exact.matches.iter().any(|entry| !entry.wraps)
        || exact.inner.is_some()
        || words.len() > MAX_WORDS_TO_SPELLCHECK
    {
        return exact;
    }
    let corrected = keywords::correct_spelling(&words);
    let mut by_correction = corrected.as_deref().map_or_default(find_by_text_and_code);
    if by_correction.matches.len() > exact.matches.len() {
        if by_correction.quality == MatchQuality::Full {
            by_correction.quality = MatchQuality::Close;
        }
        return by_correction;
    }
    if !exact.matches.is_empty() {
        return exact;
    }
    let codes = ErrorCodeQuery::new(&words);
    if let Some(decoded) = cluster_codes::all().find(|entry| codes.means_cluster_code(entry)) {
        let entry = entries().find(|entry| entry.id == decoded.id).unwrap_or(decoded);
        return MessageSearchResult::of(vec![entry], MatchQuality::Full);
    }
    let quoting = find_by_inner_code(&words);
    if !quoting.is_empty() {
        return MessageSearchResult {
            is_ambiguous_message: quoting.len() > 1,
            ..MessageSearchResult::of(quoting, MatchQuality::Close)
        };
    }
    let hinted = find_by_hint(&words);
    let is_one_word = matches!(words[..], [only] if !only.is_number());
    if let Some((entry, length)) = hinted
        && words.len() <= length + MAX_WORDS_BESIDE_HINT
        && !is_one_word
    {
        return MessageSearchResult::of(vec![entry], MatchQuality::Close).narrowed(&words, &all_words);
    }
    // One or two keywords must be spelled right, because almost anything resembles some known word.
    let corrected = corrected.filter(|corrected| corrected.len() > 2);
    let mut topics = [&words].into_iter().chain(&corrected).map(|typed| keywords::search_by_keywords(typed));
    if let Some(topic) = topics.find(|topic| !topic.is_empty()) {
        return MessageSearchResult::of(topic, MatchQuality::Topic);
    }
    exact.similar_messages.splice(..0, hinted.map(|(entry, _)| entry));
    exact.similar_messages.extend(keywords::find_titles_in_query(corrected.as_ref().unwrap_or(&words)));
    dedup_and_truncate(&mut exact.similar_messages, MAX_SIMILAR_MESSAGES);
    exact
}

/// Looks up a passage of a log. Returns `None` unless it has a known error.
pub(crate) fn search_log_error(passage: &str) -> Option<LoggedMessage> {
    /// A server logs many notices that share a few words with an error.
    const MIN_WORDS_OF_NOTICE: usize = 12;
    let found = find_by_text_and_code(&split_words(passage));
    let best = found.matches.first()?;
    // Healthy clusters log bare status codes all day.
    let is_identified =
        found.is_by_text || best.codes.iter().any(|code| matches!(code, Code::Sql(_) | Code::Event(..)));
    let is_chance = passage.contains(NOTICE) && found.matched_word_count < MIN_WORDS_OF_NOTICE;
    let is_error = is_identified && !is_chance && best.traits.kind != MessageKind::Routine;
    is_error.then(|| LoggedMessage { text: passage.to_owned(), found })
}

/// Finds the error with which a start failed, among the lines around it.
pub fn search_start_error(lines: &str) -> Option<LoggedMessage> {
    search_log_error(&String::from_iter(lines.split_inclusive('\n').filter(|line| !line.contains(NOTICE))))
}

/// A passage of a log that has a known error.
#[derive(Debug, Clone)]
pub struct LoggedMessage {
    pub text: String,
    /// It has at least one match.
    pub found: MessageSearchResult,
}

impl LoggedMessage {
    pub fn entry(&self) -> &'static Entry {
        self.found.matches[0]
    }

    /// Whether it was recognized by more than a number.
    pub(crate) fn is_by_text(&self) -> bool {
        self.found.is_by_text
    }

    /// SQL Server calls some faults informational too. The texts of their entries leave that out.
    pub(crate) fn is_notice(&self) -> bool {
        let mut known_texts = self.found.matches.iter().flat_map(|entry| entry.texts);
        let is_harmless_error = self.text.contains("Severity");
        self.text.contains(NOTICE) && (is_harmless_error || known_texts.any(|text| text.contains(NOTICE)))
    }
}

impl MessageSearchResult {
    pub fn of(matches: Vec<&'static Entry>, quality: MatchQuality) -> MessageSearchResult {
        MessageSearchResult { matches, quality, ..MessageSearchResult::default() }
    }

    /// Whether the query may be in the user's own words. A number or a whole message is not, but a few everyday
    /// words that also occur in a message may be.
    pub fn may_be_description(&self, query: &str) -> bool {
        const MAX_EVERYDAY_WORDS: usize = 5;
        let words = split_words(query);
        let Some(best) = self.matches.first().filter(|_| self.quality != MatchQuality::Topic) else {
            let is_reworded_message = query.contains(" '") && !self.similar_messages.is_empty();
            return !is_reworded_message && !ErrorCodeQuery::new(&words).has_stated_code();
        };
        self.is_by_text
            && best.traits.symptoms.is_empty()
            && (self.quality != MatchQuality::Full || best.is_windows_error())
            && self.matched_word_count <= MAX_EVERYDAY_WORDS.min(words.len() / 2)
            && !ErrorCodeQuery::new(&words).has_stated_code()
    }

    /// Whether the query only has a few words of a longer message, as "cannot connect to the listener" has of WinRM's.
    pub fn is_loose(&self, query: &str) -> bool {
        const MAX_LOOSE_WORDS: usize = 7;
        // A description can also quote a short error, as in "after the failover, users get access is denied".
        const MAX_WORDS_OF_QUOTE: usize = 3;
        let is_quote = self.is_by_text
            && self.matched_word_count <= MAX_WORDS_OF_QUOTE
            && split_words(query).len() > MAX_LOOSE_WORDS
            && self.matches.first().is_some_and(|best| best.is_windows_error() || self.is_ambiguous_message);
        (is_quote || matches!(self.quality, MatchQuality::Close | MatchQuality::OuterOnly))
            && self.matched_word_count <= MAX_LOOSE_WORDS
            && !query.contains(" '")
            && !ErrorCodeQuery::new(&split_words(query)).has_stated_code()
    }

    /// Whether the cause and the fix of a match apply to the query.
    pub fn advice_applies(&self, entry: &Entry) -> bool {
        self.quality != MatchQuality::Topic && !self.void_advice.contains(&entry.id)
    }

    /// Returns the error inside the best match, if no entry accounts for it.
    pub fn unknown_inner(&self) -> Option<&InnerError> {
        let best = self.matches.first()?;
        let is_open = self.quality == MatchQuality::OuterOnly || best.wraps;
        self.inner
            .as_ref()
            .filter(|inner| is_open && inner.entry.is_none() && !inner.is_among(best.traits.covers))
    }

    /// Replaces ambiguous messages by the meanings that the query points to, and limits the number of matches.
    /// `matched_words` holds the indexes of the query's words that the first entry matched.
    fn narrowed(mut self, query: &[MessageWord<'_>], matched_words: &[usize]) -> MessageSearchResult {
        let lacks_context =
            contexts::narrow_messages_by_context(&mut self.matches, query, matched_words, &self.void_advice);
        dedup_and_truncate(&mut self.matches, if lacks_context { usize::MAX } else { MAX_MATCHES });
        self.is_ambiguous_message |= lacks_context;
        self
    }
}

fn dedup_and_truncate(entries: &mut Vec<&'static Entry>, limit: usize) {
    let mut seen = BTreeSet::new();
    entries.retain(|entry| seen.insert(entry.id));
    entries.truncate(limit);
}

/// Finds known messages by their id or by a source id, with or without its prefix: `M-3`, `ssis:D-10`,
/// `D-41`.
fn find_by_id(query: &str) -> Vec<&'static Entry> {
    let is_query = |name: &str| {
        if name.len() < query.len() {
            return false;
        }
        let short = name.split_once(':').map(|(_, id)| id).filter(|id| id.contains('-'));
        name.eq_ignore_ascii_case(query) || short.is_some_and(|id| id.eq_ignore_ascii_case(query))
    };
    let is_one_word = !query.contains(' ');
    let is_source = |entry: &&Entry| is_one_word && entry.sources.iter().any(|source| is_query(source));
    let is_named = |entry: &&Entry| {
        is_query(entry.id) || super::heading::name_by_product(entry).is_some_and(|name| is_query(&name))
    };
    entries().filter(is_named).chain(entries().filter(is_source)).collect()
}

/// Adds SQL Server's meaning to a query such as "error 9002", which is the id of a Windows error but names no source.
fn with_other_meanings(mut named: Vec<&'static Entry>, query: &str) -> MessageSearchResult {
    /// A DBA meets these errors of Windows less often than SQL Server's.
    const DNS_ERRORS: std::ops::Range<u32> = 9_000..10_000;
    let number = query.trim().to_lowercase().strip_prefix("error ").and_then(|rest| rest.parse().ok());
    let of_sql = number.and_then(|number| entries().find(|entry| entry.codes.contains(&Code::Sql(number))));
    let other = of_sql.filter(|entry| named.iter().all(|known| known.id != entry.id));

    if let Some(entry) = other {
        named.insert(usize::from(!number.is_some_and(|number| DNS_ERRORS.contains(&number))), entry);
    }
    MessageSearchResult {
        is_ambiguous_message: other.is_some(),
        ..MessageSearchResult::of(named, MatchQuality::Full)
    }
}

/// Finds the entries that know a lone code only as a part of their message.
fn find_by_inner_code(query: &[MessageWord<'_>]) -> Vec<&'static Entry> {
    /// Smaller numbers are states and counts too.
    const MIN_CODE: u32 = 100;
    let mut words =
        query.iter().filter(|word| !word.is_one_of(&["error", "code", "status", "hresult", "msg"]));
    let (Some((value @ MIN_CODE.., _)), None) = (words.next().and_then(parse_number), words.next()) else {
        return Vec::new();
    };
    let is_meant = |known: u32| value == known || value == known | WIN32_HRESULT_PREFIX;
    let lists = |names: &[&str]| names.iter().any(|name| name.parse().is_ok_and(is_meant));
    let quotes = |entry: &Entry| {
        let texts = entry.texts.iter().chain(entry.context).chain(entry.traits.phrases);
        let mut numbers = texts.flat_map(|text| split_words(text)).filter_map(|word| parse_number(&word));
        numbers.any(|(known, is_status)| is_status && is_meant(known))
    };
    let mut found = Vec::from_iter(entries().filter(|entry| lists(entry.traits.inner) || quotes(entry)));
    if found.is_empty() {
        found.extend(entries().filter(|entry| lists(entry.traits.covers)));
    }
    found.truncate(MAX_MATCHES);
    found
}

/// Finds the entry with the longest hint in a query, and returns it with the number of those words.
pub(super) fn find_by_hint(query: &[MessageWord<'_>]) -> Option<(&'static Entry, usize)> {
    let words = WordSet::new(query);
    let hints = entries().flat_map(|entry| entry.traits.hints.iter().map(move |hint| (entry, hint)));
    let found = hints.filter_map(|(entry, hint)| Some((entry, words.find(hint)?)));
    // A single word such as NTLM can be part of any message.
    let telling = found.filter(|(_, at)| at.len() > 1 || query.len() == 1 || query[at[0]].is_number());
    telling.map(|(entry, at)| (entry, at.len())).max_by_key(|(_, length)| *length)
}

fn find_by_text_and_code(query: &[MessageWord<'_>]) -> MessageSearchResult {
    let Candidates { found, mut guesses, is_single_code } = Candidates::of(query);
    let readings = choose::rank(&found, query, is_single_code);
    let Some(best) = readings.first() else {
        dedup_and_truncate(&mut guesses, MAX_SIMILAR_MESSAGES);
        return MessageSearchResult { similar_messages: guesses, ..MessageSearchResult::default() };
    };
    let inner = best.message.inner.as_ref().and_then(|inner| inner.entry);
    let others = readings[1..].iter().flat_map(|one| [one.entry, one.message.entry]);
    let void = readings.iter().filter(|one| one.is_own_advice_void());
    let mut result = MessageSearchResult {
        matches: [best.entry, best.message.entry].into_iter().chain(inner).chain(others).collect(),
        similar_messages: Vec::new(),
        is_ambiguous_message: readings
            .get(1)
            .is_some_and(|second| is_single_code || has_same_number(best, second)),
        quality: MatchQuality::None,
        inner: best.message.inner.clone(),
        outer: inner
            .is_some_and(|inner| inner.id == best.entry.id && inner.traits.outer.is_empty())
            .then_some(best.message.entry),
        void_advice: void.map(|one| one.message.entry.id).collect(),
        matched_word_count: best.message.words.len(),
        is_by_text: !matches!(best.message.rank, MatchRank::Code(_)),
    }
    // The message around an inner error is its context.
    .narrowed(query, if inner.is_some() { &[] } else { &best.message.words });
    result.quality = judge_quality(&result, best, query);
    result
}

/// Whether two readings are meanings of one number, such as an error of Windows and one of SQL Server.
fn has_same_number(one: &Reading, other: &Reading) -> bool {
    let is_shared = |number: u32| other.entry.codes.iter().any(|code| code.number() == Some(number));
    matches!(one.message.rank, MatchRank::Code(_))
        && one.entry.codes.iter().filter_map(|code| code.number()).any(is_shared)
}

fn judge_quality(result: &MessageSearchResult, best: &Reading, query: &[MessageWord<'_>]) -> MatchQuality {
    let has_unknown_outer = result.matches.iter().all(|entry| entry.is_windows_error())
        && contexts::count_context_words(query, &best.message.words) >= MIN_WORDS_OF_OUTER_MESSAGE;
    let lacks_cause = result.is_by_text && result.matches[0].traits.kind == MessageKind::Consequence;
    if lacks_cause || !result.advice_applies(result.matches[0]) {
        MatchQuality::OuterOnly
    } else if has_unknown_outer {
        MatchQuality::InnerOnly
    } else if best.message.is_full {
        MatchQuality::Full
    } else {
        MatchQuality::Close
    }
}
