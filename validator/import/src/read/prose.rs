//! Distinguishes the sentences that people add to pasted output from the names in its tables.

/// Words that sentences have and names rarely do, in English, German, French, Spanish and Dutch.
const STOP_WORDS: &str = "a after again all also an any anybody anyone are as at be because been before both but by came can \
    cannot comes could did do does else every everything for get gets go goes got had has have he here how if in is isn't it it's its \
    just keeps looks me my never no not nothing now on only our please remains says see seems she should show showing shows since so \
    stay stayed stays still that the their them then there these they this those to until was we went were what when where which while \
    why will with would yes you your \
    aber alle auch beide bitte bleibt das der ein eine ich ist jetzt nicht noch sind und wieder wir wird \
    est je les mais nous pas reste sont une voici está están estoy hay los pero son una het niet zijn";

/// The words that typically begin or end a forum post.
const GREETINGS: &str = "cheers danke edit example gracias greetings hallo hello help hi merci note output regards result results \
    sincerely thank thanks thx tia update";

fn is_in_word_list(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// Counts words such as "the" and "is", which indicate a sentence. A capitalized one (`IT`, `Site A`) counts
/// only at the start of the text.
fn count_stop_words(text: &str) -> usize {
    let words = text.split_whitespace().map(|word| word.trim_matches([',', '.', '?', '!', ':', '(', ')']));
    let is_function_word = |(at, word): &(usize, &str)| {
        let is_capitalized = word.len() > 1 && !word.chars().skip(1).any(char::is_uppercase);
        match *at == 0 && text.contains(' ') {
            true if *word == "I" => true,
            true if is_capitalized => is_in_word_list(STOP_WORDS, &word.to_lowercase()),
            _ => !word.contains(char::is_numeric) && is_in_word_list(STOP_WORDS, word),
        }
    };
    words.enumerate().filter(is_function_word).count()
}

/// Whether a text ends with sentence punctuation. A drive letter (`Disk Q:`) and the dots of a truncated cell
/// don't count.
fn ends_like_sentence(text: &str) -> bool {
    let last = text.split_whitespace().next_back().unwrap_or_default();
    last.ends_with([',', '?', '!', '。', '：'])
        || last.ends_with('.') && !last.ends_with("..")
        || last.ends_with(':') && last.len() > 2
}

/// Whether a whole line is clearly a sentence or a greeting.
pub(super) fn is_sentence(text: &str) -> bool {
    let mut words = text.split_whitespace().map(str::to_lowercase);
    let is_greeting = match (words.next(), words.next()) {
        (Some(only), None) => is_in_word_list(GREETINGS, &only),
        (Some(first), Some(second)) => {
            ["hi", "hello", "thanks", "thank"].contains(&&*first) || ["regards", "thanks"].contains(&&*second)
        }
        _ => false,
    };
    is_greeting || ends_like_sentence(text) || count_stop_words(text) >= 2
}

/// Whether the text of a supposed table cell is more likely part of a sentence than a name.
pub(super) fn is_prose(cell: &str) -> bool {
    is_sentence(cell)
        || count_stop_words(cell) > 0
        || cell.split(' ').filter(|word| is_lowercase_word(word)).count() > 3
}

/// Whether a text has only lower-case letters, unlike most names of computers.
pub(super) fn is_lowercase_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(char::is_lowercase)
}
