//! Splits lists that are written as one string.

/// Splits a list that is written as one string: `a, b`, `a; b`, `{a, b}` (PowerShell output), `@("a", "b")`
/// (PowerShell syntax) or `[a, b]` (what remains of `["a", "b"]` as a program argument in Windows
/// PowerShell).
pub fn items(written: &str) -> Vec<&str> {
    let inside = strip_delimiters(written, &[("{", "}"), ("[", "]"), ("@(", ")")]);
    let items = inside.split([',', ';']).map(|item| strip_delimiters(item, &[("\"", "\""), ("'", "'")]));
    items.filter(|item| !item.is_empty()).collect()
}

/// Splits a comma-separated list of names. The text is kept as one name if `is_known` accepts all of it
/// (names may contain commas), or accepts none of its parts.
pub fn split_name_list(written: &str, is_known: impl Fn(&str) -> bool) -> Vec<&str> {
    let items = items(written);
    if is_known(written) || !items.iter().any(|item| is_known(item)) { vec![written] } else { items }
}

fn strip_delimiters<'a>(text: &'a str, pairs: &[(&str, &str)]) -> &'a str {
    let text = text.trim();
    pairs.iter().find_map(|(open, close)| text.strip_prefix(open)?.strip_suffix(close)).unwrap_or(text)
}
