//! Compares names, keywords, accounts and paths as Windows does.
//!
//! The validator calls these functions for nearly every value. They are in this crate because a debug build optimizes
//! only this one.

use super::version::PROGRAM_FILES;

/// Normalizes a name for comparison: trims it, lowercases it, and turns no-break spaces into spaces.
pub fn folded(name: &str) -> String {
    match name.is_ascii() {
        true => name.trim().to_ascii_lowercase(),
        false => name.trim().to_lowercase().replace(is_unusual_blank, " "),
    }
}

/// Whether two names are equal, ignoring case (as Windows does) and surrounding whitespace.
pub fn same_name(a: &str, b: &str) -> bool {
    if begin_differently(a, b) {
        return false;
    }
    let (a, b) = (a.trim(), b.trim());
    match (a.is_ascii(), b.is_ascii()) {
        (true, true) => a.eq_ignore_ascii_case(b),
        // Each name is compared with the translations of the built-in ones, which must not cost a copy.
        (true, false) | (false, true) => {
            let fold = |c| if is_unusual_blank(c) { ' ' } else { c }.to_lowercase();
            a.chars().flat_map(fold).eq(b.chars().flat_map(fold))
        }
        (false, false) => folded(a) == folded(b),
    }
}

/// Whether a character is non-ASCII whitespace, such as a no-break space.
pub fn is_unusual_blank(character: char) -> bool {
    character.is_whitespace() && !character.is_ascii()
}

/// Strips the prefix `start`, ignoring ASCII case. Returns `None` if the text does not begin with it.
pub fn strip_prefix_ignore_case<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    let (first, rest) = text.split_at_checked(start.len())?;
    first.eq_ignore_ascii_case(start).then_some(rest)
}

/// Whether two texts begin with different ASCII letters or digits, which settles most comparisons at once.
fn begin_differently(a: &str, b: &str) -> bool {
    let ([one, ..], [other, ..]) = (a.as_bytes(), b.as_bytes()) else { return false };
    one.is_ascii_alphanumeric() && other.is_ascii_alphanumeric() && !one.eq_ignore_ascii_case(other)
}

/// Returns the letters and digits of a keyword in lower case, which is the form in which keywords are
/// compared.
pub fn keyword_comparison_chars(word: &str) -> impl Iterator<Item = char> {
    word.chars().filter(|character| character.is_alphanumeric()).flat_map(char::to_lowercase)
}

/// Whether two keywords are equal apart from case and punctuation, like `FullControl` and `FULL_CONTROL`.
/// Numbers must match exactly.
pub fn same_word(a: &str, b: &str) -> bool {
    if begin_differently(a, b) {
        return false;
    }
    a.trim() == b.trim()
        || keyword_comparison_chars(a).eq(keyword_comparison_chars(b)) && a.contains(char::is_alphabetic)
}

/// Finds the keyword in `words` that matches `written`, ignoring case and punctuation.
pub fn find_keyword<'a>(written: &str, words: &[&'a str]) -> Option<&'a str> {
    words.iter().copied().find(|word| same_word(word, written))
}

/// Returns the canonical keyword for any of its synonyms.
pub fn canonical_keyword(written: &str, synonyms: &[&[&'static str]]) -> Option<&'static str> {
    let mut plain_words = synonyms.iter().map(|row| row[0]);
    // Most input is already canonical, so try the cheap exact comparison first.
    let as_written = plain_words.find(|word| *word == written);
    as_written.or_else(|| synonyms.iter().find(|row| find_keyword(written, row).is_some()).map(|row| row[0]))
}

/// Normalizes a path for comparison: expands variables, uses backslashes, resolves `..`, and lowercases it.
pub fn canonical(path: &str) -> String {
    let slashes = expand(path).replace('/', r"\").to_lowercase();
    let slashes = slashes.strip_prefix(r"\\?\").filter(|rest| has_drive(rest)).unwrap_or(&slashes);
    let unc = slashes.starts_with(r"\\");
    let rooted = unc || has_drive(slashes);
    let mut parts: Vec<&str> = Vec::new();
    for part in slashes.split('\\').filter(|part| !part.is_empty()) {
        match part {
            "." if rooted => {}
            ".." if rooted => {
                // `..` cannot go above a drive or server.
                if parts.len() > 1 {
                    parts.pop();
                }
            }
            part => parts.push(part),
        }
    }
    format!("{}{}", if unc { r"\\" } else { "" }, parts.join(r"\"))
}

/// Expands a leading `%ProgramFiles%`, `%ProgramW6432%` or `%SystemDrive%` in a path, ignoring case.
pub fn expand(path: &str) -> String {
    let trimmed = path.trim();
    for (variable, value) in
        [("%programfiles%", PROGRAM_FILES), ("%systemdrive%", "C:"), ("%programw6432%", PROGRAM_FILES)]
    {
        if let Some(start) = trimmed.get(..variable.len())
            && start.eq_ignore_ascii_case(variable)
        {
            return format!("{value}{}", &trimmed[variable.len()..]);
        }
    }
    trimmed.to_owned()
}

/// Whether a path begins with a drive letter.
pub fn has_drive(path: &str) -> bool {
    let bytes = path.as_bytes();
    bytes.first().is_some_and(u8::is_ascii_alphabetic) && bytes.get(1) == Some(&b':')
}

/// Whether a text has only printable ASCII characters, and none of `except`.
pub fn is_printable_ascii(text: &[u8], except: &[u8]) -> bool {
    // Nearly every text passes, and a loop without an early exit compiles to vector instructions.
    let is_printable = text.iter().fold(true, |all, byte| all & matches!(byte, b' '..=b'~'));
    is_printable && !except.iter().any(|byte| text.contains(byte))
}

/// Whether a text is one word of ASCII letters, digits, `-` and `_`.
pub fn is_plain_word(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_'))
}

/// Whether a text contains a word that is not empty, ignoring ASCII case.
pub fn contains_ignore_case(text: &str, word: &str) -> bool {
    text.as_bytes().windows(word.len()).any(|part| part.eq_ignore_ascii_case(word.as_bytes()))
}

/// Hashes a word without regard to ASCII case (FNV-1a).
pub fn hash_word(word: &str) -> u64 {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    for byte in word.as_bytes() {
        hash = (hash ^ u64::from(byte.to_ascii_lowercase())).wrapping_mul(0x0100_0000_01b3);
    }
    hash
}

/// Splits an account in any of its spellings into its domain, which may be empty, and its name.
pub fn split_account(written: &str) -> (&str, &str) {
    const SEPARATORS: [char; 2] = ['\\', '/'];
    let written = written.trim();
    let (domain, name) = if let Some(rest) = strip_prefix_ignore_case(written, "CN=") {
        let mut ends = rest.match_indices(',').map(|(end, _)| &rest[..end]);
        let name = ends.find(|name| !name.ends_with('\\')).unwrap_or(rest);
        (
            rest.split(',').find_map(|part| strip_prefix_ignore_case(part.trim(), "DC=")).unwrap_or_default(),
            name,
        )
    } else if let Some((domain, rest)) = written.split_once(SEPARATORS) {
        (domain, rest.rsplit(SEPARATORS).next().unwrap_or(rest))
    } else {
        written.split_once('@').map_or(("", written), |(name, domain)| (domain, name))
    };
    (domain.trim(), name.trim())
}
