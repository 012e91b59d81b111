//! Suggests corrections for misspelled XML names.

/// Returns the most similar word in `known` that is at most two edits from `word`, ignoring case.
pub(super) fn find_similar_name<'a>(word: &str, known: &[&'a str]) -> Option<&'a str> {
    const MAX_EDIT_DISTANCE: usize = 2;
    // Longer words never match, and would be slow to compare.
    const MAX_WORD_LEN: usize = 64;
    if word.len() > MAX_WORD_LEN {
        return None;
    }
    let word = word.to_ascii_lowercase();
    let ranked = known.iter().map(|known| (strsim::levenshtein(&word, &known.to_ascii_lowercase()), *known));
    ranked
        .min_by_key(|(edits, _)| *edits)
        .filter(|(edits, _)| *edits <= MAX_EDIT_DISTANCE)
        .map(|(_, known)| known)
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn case_and_up_to_two_edits_still_match() {
        let known = ["Name", "ServerName", "StorePath"];
        assert_eq!(find_similar_name("Servername", &known), Some("ServerName"));
        assert_eq!(find_similar_name("StoragePath", &known), Some("StorePath"));
        assert_eq!(find_similar_name("nam", &known), Some("Name"));
        assert_eq!(find_similar_name("Server", &known), None);
        assert_eq!(find_similar_name("", &known), None);
        assert_eq!(find_similar_name(&"x".repeat(1_000_000), &known), None);
    }
}
