//! Masks the values that may hold a password, for output that quotes a file. The file may have any mistake, so this
//! goes by tokens and not by the parsed document.

use std::borrow::Cow;
use std::ops::Range;

use toml_parser::lexer::{Token, TokenKind};

use super::keys::Key;

/// A key is secret if its name ends like this, whether or not callboard knows it.
const SECRET_ENDINGS: [&str; 2] = ["password", "pwd"];
/// A misspelled key still has its value on its line.
const MAX_TYPOS: usize = 2;

/// Replaces each secret value by as many `*` as it has bytes, so that all places in the text stay valid.
pub fn mask(text: &str) -> Cow<'_, str> {
    let is_content = |token: &Token| token.kind() != TokenKind::Whitespace;
    let tokens = Tokens { text, all: toml_parser::Source::new(text).lex().filter(is_content).collect() };
    let secret_keys = Key::ALL.iter().filter(|key| key.row().is_secret());
    let secret_names = Vec::from_iter(secret_keys.map(|key| letters_of(key.name())));

    let mut masked = Cow::Borrowed(text);
    let mut at = 0;
    while at < tokens.all.len() {
        if !tokens.key_at(at).is_some_and(|key| is_secret(&letters_of(key), &secret_names)) {
            at += 1;
            continue;
        }
        let value = tokens.value_after(at);
        at = value.end;
        for bytes in value.filter(|one| tokens.kind(*one) != TokenKind::Newline).map(|one| tokens.bytes(one))
        {
            let stars =
                text[bytes.clone()].bytes().map(|byte| if b"\r\n".contains(&byte) { byte } else { b'*' });
            masked.to_mut().replace_range(bytes, &String::from_iter(stars.map(char::from)));
        }
    }
    masked
}

fn letters_of(key: &str) -> String {
    key.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_ascii_lowercase()
}

fn is_secret(letters: &str, secret_names: &[String]) -> bool {
    let resembles = |name: &String| {
        name.len().abs_diff(letters.len()) <= MAX_TYPOS && strsim::osa_distance(name, letters) <= MAX_TYPOS
    };
    SECRET_ENDINGS.iter().any(|ending| letters.ends_with(ending)) || secret_names.iter().any(resembles)
}

struct Tokens<'a> {
    text: &'a str,
    all: Vec<Token>,
}

impl Tokens<'_> {
    fn kind(&self, at: usize) -> TokenKind {
        self.all.get(at).map_or(TokenKind::Eof, Token::kind)
    }

    fn bytes(&self, at: usize) -> Range<usize> {
        self.all[at].span().start()..self.all[at].span().end()
    }

    fn starts_entry(&self, at: usize) -> bool {
        use TokenKind::{Comma, Dot, LeftCurlyBracket, Newline};
        at == 0 || matches!(self.kind(at - 1), Newline | Comma | LeftCurlyBracket | Dot)
    }

    /// Whether it is the `=` of TOML or the `:` of JSON.
    fn is_separator(&self, at: usize) -> bool {
        at < self.all.len() && matches!(&self.text[self.bytes(at)], "=" | ":")
    }

    /// Returns the key that begins here. Its `=` may be missing or mistyped.
    fn key_at(&self, at: usize) -> Option<&str> {
        use TokenKind::{Atom, BasicString, LiteralString};
        let is_key = match self.kind(at) {
            Atom => self.starts_entry(at) || self.is_separator(at + 1),
            BasicString | LiteralString => self.is_separator(at + 1),
            _ => false,
        };
        is_key.then(|| &self.text[self.bytes(at)])
    }

    /// Returns the tokens of the value of a key. Unless that is one whole string, nobody can tell where it ends, so it
    /// runs up to the next table or known key.
    fn value_after(&self, key: usize) -> Range<usize> {
        let start = key + 1 + usize::from(self.is_separator(key + 1));
        if self.is_whole_string(start) {
            return start..start + 1;
        }
        start..(start..self.all.len()).find(|at| self.ends_broken_value(*at)).unwrap_or(self.all.len())
    }

    fn is_whole_string(&self, at: usize) -> bool {
        use TokenKind::*;
        let quote = match self.kind(at) {
            BasicString | MlBasicString => '"',
            LiteralString | MlLiteralString => '\'',
            _ => return false,
        };
        self.text[self.bytes(at)][1..].ends_with(quote)
            && matches!(self.kind(at + 1), Newline | Comma | RightCurlyBracket | Comment | Eof)
    }

    fn ends_broken_value(&self, at: usize) -> bool {
        use TokenKind::*;
        let is_known = |name: &str| Key::ALL.iter().any(|key| key.name() == name);
        match self.kind(at) {
            Newline => matches!(self.kind(at + 1), Newline | LeftSquareBracket | LeftCurlyBracket),
            _ => {
                self.starts_entry(at) && self.kind(at + 1) == Equals && self.key_at(at).is_some_and(is_known)
            }
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::mask;

    #[test]
    fn no_mistake_shows_a_password() {
        for line in [
            r#"command-line = "C:\load.exe /password S3cret""#,
            r#"command-line = "load.exe /p "S3cret" /q""#,
            r"command-line = load.exe /p S3cret, S3cret",
            r"command-line 'load.exe /p S3cret'",
            r"command-line: 'load.exe /p S3cret'",
            r"CommandLine = 'load.exe /p S3cret'",
            r"comand-line = 'load.exe /p S3cret'",
            r"startup-parameters = ['-p', 'S3cret']",
            "command-line = 'load.exe\n  /p S3cret'",
            "command-line = '''load.exe\n\n  /p S3creté'''",
            r"resource = [{ command-line = 'S3cret', type = 1 }]",
            r#""SqlPassword"="S3cret""#,
            r#""command-line": "load.exe /p S3cret","#,
        ] {
            let text = format!("name = 'Loader'\n{line}\ngroup = 'Load'\n");
            let masked = mask(&text);
            assert!(!masked.contains("S3cret"), "{masked}");
            assert!(
                masked.starts_with("name = 'Loader'\n") && masked.ends_with("\ngroup = 'Load'\n"),
                "{masked}"
            );
            assert_eq!((masked.len(), masked.lines().count()), (text.len(), text.lines().count()));
        }
    }

    #[test]
    fn other_values_stay() {
        let text = "logon = 'password'\nunknown = ['command-line', 'owner-node']\n";
        assert_eq!(mask(text), text);
    }
}
