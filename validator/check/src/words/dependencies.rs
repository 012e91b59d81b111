//! The grammar of dependency expressions (`wsfc:W-DEP-01`).

#[derive(Debug, PartialEq, Eq)]
enum DependencyToken {
    Name(String),
    OpenParen,
    CloseParen,
    And,
    Or,
}

/// Parses a dependency expression such as `([a] or [b]) and [c]`. An empty text means no dependencies.
pub fn parse_expression(text: &str) -> Result<Vec<Vec<String>>, String> {
    let mut tokens = tokenize(text)?.into_iter().peekable();
    let mut parts = Vec::new();
    if tokens.peek().is_none() {
        return Ok(parts);
    }
    loop {
        match tokens.next() {
            Some(DependencyToken::Name(name)) => {
                let mut alternatives = vec![name];
                while tokens.next_if_eq(&DependencyToken::Or).is_some() {
                    alternatives.push(expect_name(tokens.next())?);
                }
                if alternatives.len() > 1 && (tokens.peek().is_some() || !parts.is_empty()) {
                    return Err("an `or` list inside a longer expression needs parentheses".to_owned());
                }
                parts.push(alternatives);
            }
            Some(DependencyToken::OpenParen) => parts.push(parse_or_list(&mut tokens)?),
            other => return Err(unexpected_token_message(other, "a name in square brackets or `(`")),
        }
        match tokens.next() {
            None => return Ok(parts),
            Some(DependencyToken::And) => {}
            other => return Err(unexpected_token_message(other, "`and`")),
        }
    }
}

fn parse_or_list(tokens: &mut impl Iterator<Item = DependencyToken>) -> Result<Vec<String>, String> {
    let mut alternatives = vec![expect_name(tokens.next())?];
    loop {
        match tokens.next() {
            Some(DependencyToken::CloseParen) => return Ok(alternatives),
            Some(DependencyToken::Or) => alternatives.push(expect_name(tokens.next())?),
            Some(DependencyToken::And) => return Err("an `or` list may not contain an `and`".to_owned()),
            other => return Err(unexpected_token_message(other, "`or` or `)`")),
        }
    }
}

fn expect_name(token: Option<DependencyToken>) -> Result<String, String> {
    match token {
        Some(DependencyToken::Name(name)) => Ok(name),
        other => Err(unexpected_token_message(other, "a name in square brackets")),
    }
}

fn unexpected_token_message(token: Option<DependencyToken>, expected: &str) -> String {
    let found = match token {
        None => "the end".to_owned(),
        Some(DependencyToken::Name(name)) => format!("`[{name}]`"),
        Some(DependencyToken::OpenParen) => "`(`".to_owned(),
        Some(DependencyToken::CloseParen) => "`)`".to_owned(),
        Some(DependencyToken::And) => "`and`".to_owned(),
        Some(DependencyToken::Or) => "`or`".to_owned(),
    };
    format!("expected {expected}, found {found}")
}

fn tokenize(text: &str) -> Result<Vec<DependencyToken>, String> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start();
    while let Some(first) = rest.chars().next() {
        let token_and_length = match first {
            '(' => (DependencyToken::OpenParen, 1),
            ')' => (DependencyToken::CloseParen, 1),
            '[' => {
                let end = end_of_name(rest).ok_or("a `[` is never closed")?;
                (DependencyToken::Name(rest[1..end].trim().to_owned()), end + 1)
            }
            _ => {
                let word: String = rest.chars().take_while(|c| c.is_alphanumeric()).collect();
                match word.to_lowercase().as_str() {
                    "and" => (DependencyToken::And, word.len()),
                    "or" => (DependencyToken::Or, word.len()),
                    _ => {
                        return Err(format!(
                            "names need square brackets; found `{}`",
                            truncate_for_message(rest)
                        ));
                    }
                }
            }
        };
        tokens.push(token_and_length.0);
        rest = rest[token_and_length.1..].trim_start();
    }
    Ok(tokens)
}

/// Finds the `]` that closes the name at the start of a text. A name may itself contain brackets.
fn end_of_name(text: &str) -> Option<usize> {
    let first = text.find(']')?;
    let next_name = text[first..].find('[').map_or(text.len(), |at| first + at);
    text[..next_name].rfind(']')
}

fn truncate_for_message(text: &str) -> String {
    text.chars().take(30).collect()
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn parse_parts(text: &str) -> Result<Vec<Vec<String>>, String> {
        parse_expression(text)
    }

    #[test]
    fn the_grammar_is_an_and_of_or_lists() {
        let names = |text| {
            parse_parts(text)
                .map(|parts| parts.iter().map(|part| part.join("|")).collect::<Vec<_>>().join("&"))
        };
        assert_eq!(names("([a] or [b]) and ([c])"), Ok("a|b&c".to_owned()));
        assert_eq!(names("[a] and [b] AND [c d]"), Ok("a&b&c d".to_owned()));
        assert_eq!(names("[a] or [b]"), Ok("a|b".to_owned()));
        assert_eq!(names("([Disk [1]] or [a]; b]) and [c]"), Ok("Disk [1]|a]; b&c".to_owned()));
        assert_eq!(names(""), Ok(String::new()));
    }

    #[test]
    fn invalid_expressions_are_rejected() {
        for text in [
            "a and b",
            "[a",
            "([a] and [b])",
            "[a] [b]",
            "[a] and",
            "()",
            "[a] or [b] and [c]",
            "[a] and [b] or [c]",
            "([a]",
            "[a])",
            "ä",
        ] {
            assert!(parse_parts(text).is_err(), "{text}");
        }
    }
}
