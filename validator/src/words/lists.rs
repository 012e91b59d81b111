//! Several things in one text.

/// The items of `a, b`, `a; b`, `{a, b}` as PowerShell prints a list, `@("a", "b")` as it takes one, and `[a, b]` as Windows
/// PowerShell hands `["a", "b"]` to a program.
pub fn items(written: &str) -> Vec<&str> {
    let inside = enclosed(written, &[("{", "}"), ("[", "]"), ("@(", ")")]);
    let items = inside.split([',', ';']).map(|item| enclosed(item, &[("\"", "\""), ("'", "'")]));
    items.filter(|item| !item.is_empty()).collect()
}

/// The names in a text: the text itself where something has that name, since a name may hold a comma.
pub fn names(written: &str, is_known: impl Fn(&str) -> bool) -> Vec<&str> {
    let items = items(written);
    if is_known(written) || !items.iter().any(|item| is_known(item)) { vec![written] } else { items }
}

fn enclosed<'a>(text: &'a str, pairs: &[(&str, &str)]) -> &'a str {
    let text = text.trim();
    pairs.iter().find_map(|(open, close)| text.strip_prefix(open)?.strip_suffix(close)).unwrap_or(text)
}
