//! Formats names, lists and durations for use in sentences.

use callboard_sim::model::time::Millis;

use super::printable;

const MAX_QUOTED_CHARS: usize = 60;

/// Quotes, escapes and truncates a name from a user's file, so that it cannot be mistaken for callboard's own
/// text.
pub fn quoted_name(name: &str) -> String {
    format!("\"{}\"", truncate_chars(&printable(name).replace('"', "'"), MAX_QUOTED_CHARS))
}

/// Like [`quoted_name`], but a long path loses its start, because its end tells it from its neighbors.
pub fn quoted_path(path: &str) -> String {
    let reverse = |text: &str| String::from_iter(text.chars().rev());
    quoted_name(&reverse(&truncate_chars(&reverse(&printable(path)), MAX_QUOTED_CHARS)))
}

/// Formats a computer name, with quotes only if it is not a single plain word.
pub fn display_host(host: &str) -> String {
    let is_word = host.len() < 32 && host.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c));
    if is_word { host.to_owned() } else { quoted_name(host) }
}

/// Cuts the middle out of a long path, because folders differ at their end.
pub fn shorten_path(path: &str, max_chars: usize) -> String {
    const KEPT_FOLDERS: usize = 3;
    let parts: Vec<&str> = path.split('\\').collect();
    if path.chars().count() <= max_chars || parts.len() <= KEPT_FOLDERS + 1 {
        return truncate_chars(path, max_chars);
    }
    truncate_chars(
        &format!(r"{}\...\{}", parts[0], parts[parts.len() - KEPT_FOLDERS..].join("\\")),
        max_chars,
    )
}

/// Shortens an old and a new value so that their difference stays visible.
pub fn shorten_pair(values: [&str; 2], max_chars: usize) -> [String; 2] {
    let short = values.map(|value| shorten_path(value, max_chars));
    if short[0] != short[1] || values[0] == values[1] {
        return short;
    }

    let common = values[0].chars().zip(values[1].chars()).take_while(|(a, b)| a == b).count();
    let skipped = common.saturating_sub(max_chars / 2);
    let mark = if skipped == 0 { "" } else { "..." };
    values.map(|value| {
        truncate_chars(&String::from_iter(mark.chars().chain(value.chars().skip(skipped))), max_chars)
    })
}

/// Truncates text to `max_chars` characters, including a trailing `...`.
pub fn truncate_chars(text: &str, max_chars: usize) -> String {
    if text.chars().nth(max_chars).is_none() {
        return text.to_owned();
    }
    text.chars().take(max_chars - 3).chain("...".chars()).collect()
}

/// Joins items as `a`, `a and b` or `a, b and c`. A long list ends with a count, such as `and 3 more`.
pub fn join_list(items: impl IntoIterator<Item = String>, conjunction: &str) -> String {
    join_at_most(6, items.into_iter().collect(), conjunction)
}

/// Like [`join_list`], where there is little room.
pub fn name_few(items: Vec<String>, conjunction: &str) -> String {
    join_at_most(3, items, conjunction)
}

/// Puts `Sales2` before `Sales10`, and leaves the order of other texts as it is.
pub fn sort_naturally(items: &mut [impl AsRef<str>]) {
    items.sort_by_cached_key(|item| natural_key(item.as_ref()));
}

/// Returns the key by which [`sort_naturally`] sorts.
pub fn natural_key(text: &str) -> Vec<u8> {
    const DIGITS: usize = 20;
    let mut key = Vec::with_capacity(text.len() + DIGITS);
    for run in text.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()) {
        if run[0].is_ascii_digit() {
            key.resize(key.len() + DIGITS.saturating_sub(run.len()), b'0');
        }
        key.extend_from_slice(run);
    }
    key
}

fn join_at_most(limit: usize, mut items: Vec<String>, conjunction: &str) -> String {
    // Any other order means something.
    if items.is_sorted() {
        sort_naturally(&mut items);
    }
    if items.len() > limit {
        let more = items.split_off(limit - 1).len();
        items.push(format!("{more} more"));
    }
    match items.split_last() {
        Some((last, first @ [_, ..])) => format!("{} {conjunction} {last}", first.join(", ")),
        _ => items.concat(),
    }
}

/// Chooses the singular or plural form of a word for a count.
pub fn singular_or_plural<'a>(count: usize, one: &'a str, several: &'a str) -> &'a str {
    if count == 1 { one } else { several }
}

/// Formats a duration in suitable units: `32.6 s`, `6 min 9 s`, `9 h 23 min`.
pub fn display_duration(Millis(ms): Millis) -> String {
    let in_two_units = |small: u64, per_large: u64, [large_unit, small_unit]: [&str; 2]| {
        let count = ms.saturating_add(small / 2) / small;
        match count % per_large {
            0 => format!("{} {large_unit}", count / per_large),
            rest => format!("{} {large_unit} {rest} {small_unit}", count / per_large),
        }
    };
    match ms {
        1..100 => format!("{ms} ms"),
        0 | 100..120_000 => format!("{} s", ((ms + 50) / 100) as f64 / 10.0),
        120_000..3_600_000 => in_two_units(1_000, 60, ["min", "s"]),
        3_600_000..172_800_000 => in_two_units(60_000, 60, ["h", "min"]),
        _ => in_two_units(3_600_000, 24, ["days", "h"]),
    }
}

/// Formats a measured time that follows "about", without fractions of a second.
pub fn whole_duration(Millis(ms): Millis) -> String {
    display_duration(Millis(ms.div_ceil(1000).saturating_mul(1000)))
}

/// Formats a time that rests on assumed values. It is rounded up, so that no simulated run takes longer.
pub fn rough_duration(Millis(ms): Millis) -> String {
    let step = match ms {
        ..=10_000 => 1_000,
        10_001..=120_000 => 5_000,
        _ => 30_000,
    };
    format!("about {}", display_duration(Millis(ms.div_ceil(step).saturating_mul(step))))
}

/// Capitalizes the first letter, and ends the text with a period unless it is a question.
pub fn to_sentence(text: &str) -> String {
    let period = if text.ends_with('?') { "" } else { "." };
    capitalize(text.trim_end_matches('.')) + period
}

pub fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_default(|first| first.to_uppercase().to_string() + letters.as_str())
}

/// Quotes a command-line argument for PowerShell, if it needs quotes.
pub fn quote_argument(word: &str) -> String {
    const APOSTROPHES: [char; 5] = ['\'', '\u{2018}', '\u{2019}', '\u{201a}', '\u{201b}'];
    if word.chars().all(|c| c.is_alphanumeric() || "-_./:=".contains(c)) {
        return word.to_owned();
    }
    format!(
        "'{}'",
        word.chars()
            .flat_map(|c| std::iter::repeat_n(c, 1 + usize::from(APOSTROPHES.contains(&c))))
            .collect::<String>()
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_shortened_values_still_show_their_difference() {
        let pair = |text: &str| shorten_pair([&text.replace('?', "1"), &text.replace('?', "2")], 20);
        assert_eq!(pair(r"S:\Team?\Integration\a\b\c"), [r"S:\Team1\Integrat...", r"S:\Team2\Integrat..."]);
        assert_eq!(pair(r"S:\Team\Integration\a\b\?"), [r"S:\...\a\b\1", r"S:\...\a\b\2"]);
        assert_eq!(pair("a long list that ends with Büro ?"), ["...with Büro 1", "...with Büro 2"]);
    }

    #[test]
    fn durations_lists_and_names_are_formatted_and_truncated() {
        assert_eq!(
            [0, 52, 32_649, 119_950, 369_400, 3_600_000, 33_790_000, 180_000_000]
                .map(|ms| display_duration(Millis(ms))),
            ["0 s", "52 ms", "32.6 s", "120 s", "6 min 9 s", "1 h", "9 h 23 min", "2 days 2 h"]
        );
        assert_eq!(
            [1, 2, 6, 7].map(|count| join_list((1..=count).map(|n| n.to_string()), "or")),
            ["1", "1 or 2", "1, 2, 3, 4, 5 or 6", "1, 2, 3, 4, 5 or 2 more"]
        );
        assert_eq!([60, 61].map(|count| quoted_name(&"ä".repeat(count)).matches('ä').count()), [60, 57]);
        assert_eq!(
            [
                display_host("N-1"),
                display_host("say \"yes\""),
                quote_argument("a/b.toml"),
                quote_argument("Tonight's $x")
            ],
            ["N-1", "\"say 'yes'\"", "a/b.toml", "'Tonight''s $x'"]
        );
    }
}
