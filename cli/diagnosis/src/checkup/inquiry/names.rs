//! Finds the databases, logins and jobs that a text names. An estate lists only the server objects that differ, so
//! a sound one is known by its form and its place.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::server_object::ServerObjectKind;

use crate::reference::complaints::{is_unknown_word, mentions, terms_of};

const QUOTES: [char; 4] = ['\'', '"', '[', ']'];

/// Whether a text in lower case calls a name a database.
pub(super) fn calls_database(text: &str, name: &str) -> bool {
    const FORMS: [(&str, &str); 8] = [
        ("database ", ""),
        ("db ", ""),
        ("of ", ""),
        ("", " database"),
        ("", " db"),
        ("", " log"),
        ("'", "'"),
        ("\"", "\""),
    ];
    FORMS.iter().any(|(before, after)| mentions(text, &format!("{before}{name}{after}")))
}

pub(super) fn all_databases(estate: &Estate) -> impl Iterator<Item = &String> {
    let in_groups = estate.availability_groups.iter().flat_map(|group| group.databases.iter().flatten());
    in_groups.chain(estate.replicas.iter().flat_map(|replica| &replica.health.other_databases))
}

/// Returns their names in lower case. Many have everyday names, so a bare one must be no word of a symptom.
pub(super) fn named_databases(estate: &Estate, text: &str) -> Vec<String> {
    let lower = text.to_lowercase();
    let words = words_of(text);
    let is_named = |name: &&String| {
        if is_of_cluster(estate, name) {
            return words
                .windows(2)
                .any(|pair| pair[0] == "database" && bare(pair[1]).eq_ignore_ascii_case(name));
        }
        calls_database(&lower, name)
            || is_unknown_word(name) && words.iter().any(|word| bare(word).eq_ignore_ascii_case(name))
    };
    let listed = all_databases(estate).filter(is_named).map(String::as_str);
    let others = words.iter().copied().filter(|word| {
        ["database", "log of"].iter().any(|noun| mentions(&lower, &format!("{noun} {word}")))
            && (looks_like_name(word) || ["tempdb", "msdb"].contains(word))
            && !is_of_cluster(estate, bare(word))
    });
    listed.chain(others.map(bare)).map(str::to_lowercase).collect()
}

pub(super) fn names_object(estate: &Estate, text: &str, kind: ServerObjectKind) -> bool {
    let lower = text.to_lowercase();
    let mut objects = estate.availability_groups.iter().flat_map(|group| group.server_objects.iter());
    if objects.any(|one| one.kind == kind && mentions(&lower, &one.name)) {
        return true;
    }
    let nouns: &[&str] = match kind {
        ServerObjectKind::Login => &["login", "user", "account"],
        ServerObjectKind::LinkedServer => &["server"],
        ServerObjectKind::Job => &["job"],
        ServerObjectKind::Credential => &["credential"],
        ServerObjectKind::Database => &["database"],
    };
    let words = words_of(text);
    let is_noun = |at: usize| {
        words.get(at).is_some_and(|word| nouns.iter().any(|noun| word.eq_ignore_ascii_case(noun)))
    };
    let fails =
        |at: usize| words.get(at).is_some_and(|word| matches!(terms_of(word)[..], ["not" | "fail", ..]));
    let is_free = |word: &str| {
        !is_of_cluster(estate, bare(word))
            && !all_databases(estate).any(|name| name.eq_ignore_ascii_case(bare(word)))
    };
    words.iter().enumerate().any(|(at, word)| {
        let follows_noun = at > 0 && is_noun(at - 1);
        let is_account = kind == ServerObjectKind::Login
            && (word.contains(['\\', '@']) || word.contains('_') && fails(at + 1));
        let is_subject = at == 0 && kind == ServerObjectKind::Login;
        let is_plain_name = || (follows_noun || is_subject) && fails(at + 1) && may_be_plain_name(word);
        follows_noun && word.starts_with(QUOTES)
            || (is_account
                || (follows_noun || at > 0 && is_noun(at + 1)) && looks_like_name(word)
                || is_plain_name())
                && is_free(word)
    })
}

/// Returns the word that says what a job does, in lower case. "The nightly job" and "an Agent job" can be any.
pub(super) fn word_before_job(estate: &Estate, text: &str) -> Option<String> {
    const GENERAL_WORDS: [&str; 8] =
        ["agent", "each", "every", "and", "important", "same", "hourly", "weekly"];
    let words = words_of(text);
    let word = bare(words.windows(2).find(|pair| pair[1].eq_ignore_ascii_case("job"))?[0]).to_lowercase();

    let is_specific = matches!(terms_of(&word)[..], ["unknown" | "backup" | "load" | "mail" | "read", ..]);
    (is_specific && !GENERAL_WORDS.contains(&word.as_str()) && !is_of_cluster(estate, &word)).then_some(word)
}

/// A pasted log can be long, and the name of a message is near its start.
fn words_of(text: &str) -> Vec<&str> {
    const MAX_WORDS: usize = 200;
    text.split_whitespace()
        .take(MAX_WORDS)
        .map(|word| word.trim_end_matches(['.', ',', ';', ':', '?', '!']))
        .collect()
}

fn bare(word: &str) -> &str {
    word.trim_end_matches("'s").trim_matches(QUOTES)
}

/// In "anna cannot log in", the word is a name. A plural, an adverb or a word for anybody is none.
fn may_be_plain_name(word: &str) -> bool {
    const ENDINGS: [&str; 6] = ["s", "ly", "one", "body", "ing", "ion"];
    const GROUPS: [&str; 8] = ["people", "staff", "team", "customer", "you", "he", "she", "auth"];
    let word = word.to_lowercase();
    is_unknown_word(&word)
        && !GROUPS.contains(&word.as_str())
        && !ENDINGS.iter().any(|end| word.ends_with(end))
}

fn looks_like_name(word: &str) -> bool {
    word.starts_with(QUOTES)
        || word.ends_with(QUOTES)
        || word.contains(['_', '\\'])
        || word.starts_with(char::is_uppercase) && is_unknown_word(word)
}

/// Whether a word is a role, a node, or an instance on one.
fn is_of_cluster(estate: &Estate, word: &str) -> bool {
    let host = word.split('\\').next().unwrap_or(word);
    estate.groups.iter().any(|role| role.name.eq_ignore_ascii_case(word))
        || estate.cluster.nodes.iter().any(|node| node.name.eq_ignore_ascii_case(host))
}
