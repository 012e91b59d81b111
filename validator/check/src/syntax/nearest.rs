//! "Did you mean" suggestions, and lists of known names for messages.

/// Returns the candidate that a misspelled word most likely means, if any is similar enough.
pub fn nearest<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    most_similar_name_dyn(word, &mut candidates.into_iter())
}

/// The non-generic body of [`nearest`], so that it is compiled only once.
fn most_similar_name_dyn<'a>(word: &str, candidates: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    let limit = (word.chars().take(MAX_WORD_LEN + 1).count() / 3).max(1);
    let lower: String = word.chars().take(MAX_WORD_LEN + 1).flat_map(char::to_lowercase).collect();
    let letters: Vec<char> = lower.chars().collect();
    if letters.len() > MAX_WORD_LEN {
        return None;
    }
    let (mut best, mut part_of) = (None, None);
    for candidate in candidates.filter(|candidate| candidate.len() <= 4 * MAX_WORD_LEN) {
        if !candidate.is_ascii() || may_be_within_edit_distance(&letters, candidate, limit) {
            let distance = strsim::osa_distance(&lower, &candidate.to_lowercase());
            if distance <= limit && best.is_none_or(|(least, _)| distance < least) {
                best = Some((distance, candidate));
            }
        }
        if part_of.is_none()
            && lower.len() >= MIN_SUBSTRING_MATCH_LEN
            && contains_ignore_case(candidate, &lower)
        {
            part_of = Some(candidate);
        }
    }
    best.map(|(_, candidate)| candidate).or(part_of)
}

/// Whether an ASCII candidate can be within `limit` edits of a word. This is a cheap filter: each missing
/// letter and each difference in length costs at least one edit.
fn may_be_within_edit_distance(letters: &[char], candidate: &str, limit: usize) -> bool {
    let present = || candidate.bytes().fold(0_u128, |present, byte| present | 1 << byte.to_ascii_lowercase());
    let lacking =
        |present: u128| letters.iter().filter(|c| !c.is_ascii() || present >> **c as u8 & 1 == 0).count();
    candidate.len().abs_diff(letters.len()) <= limit && lacking(present()) <= limit
}

/// Whether `candidate` contains the lowercase word `lower`, ignoring case.
fn contains_ignore_case(candidate: &str, lower: &str) -> bool {
    match candidate.is_ascii() {
        true => {
            candidate.as_bytes().windows(lower.len()).any(|part| part.eq_ignore_ascii_case(lower.as_bytes()))
        }
        false => candidate.to_lowercase().contains(lower),
    }
}

/// The maximum length of a word for which a "did you mean" suggestion is sought. No key is longer.
const MAX_WORD_LEN: usize = 128;
/// The minimum length of a misspelled word for which "did you mean" suggests a name that merely contains it.
/// Shorter words occur in too many names.
const MIN_SUBSTRING_MATCH_LEN: usize = 4;
/// The maximum number of names that a message lists.
const MAX_LISTED_NAMES: usize = 64;
const MAX_NAME_LIST_LEN: usize = 1_500;

/// Joins names with commas for a message. A long list is cut and ends with "and N more".
pub fn join_names<'a>(mut names: impl Iterator<Item = &'a str>) -> String {
    join_names_dyn(&mut names)
}

fn join_names_dyn(names: &mut dyn Iterator<Item = &str>) -> String {
    let mut list = String::new();
    let (mut listed, mut more) = (0, 0);
    for name in names {
        if more > 0 || listed == MAX_LISTED_NAMES || list.len() + name.len() > MAX_NAME_LIST_LEN {
            more += 1;
            continue;
        }
        list.push_str(if listed == 0 { "" } else { ", " });
        list.push_str(name);
        listed += 1;
    }
    if more > 0 {
        list.push_str(&format!(" and {more} more"));
    }
    list
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_typo_gets_a_suggestion_and_an_unrelated_word_does_not() {
        let keys = ["restart-action", "restart-threshold", "name", "type"];
        assert_eq!(nearest("restart-treshold", keys), Some("restart-threshold"));
        assert_eq!(nearest("Restart-Action", keys), Some("restart-action"));
        assert_eq!(nearest("nmae", keys), Some("name"));
        assert_eq!(nearest("power-off", ["node-stop", "node-power-off"]), Some("node-power-off"));
        assert_eq!(nearest("colour", keys), None);
        assert_eq!(nearest("", keys), None);
    }
}
