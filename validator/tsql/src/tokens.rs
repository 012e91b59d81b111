//! Splits a text into batches of tokens, and carries out the commands of sqlcmd.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Error, MAX_SCRIPT_BYTES, Origin};

/// The most tokens in a script. Management Studio writes about 150 for each database and replica.
const MAX_TOKENS: usize = 500_000;

/// The length of the longest name, in characters (`sysname`).
pub(super) const MAX_NAME_LENGTH: usize = 128;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Kind {
    /// A keyword, or a name without quotes.
    Word,
    /// A name in brackets or double quotes.
    Name,
    Text,
    Number,
    /// `@name` or `@@NAME`.
    Variable,
    Symbol,
}

#[derive(Debug, Clone)]
pub(super) struct Token {
    pub(super) kind: Kind,
    /// The content, without quotes.
    pub(super) text: String,
    pub(super) line: usize,
}

impl Token {
    /// Whether this is the given keyword or symbol.
    pub(super) fn is(&self, word: &str) -> bool {
        matches!(self.kind, Kind::Word | Kind::Symbol) && self.text.eq_ignore_ascii_case(word)
    }

    pub(super) fn is_any(&self, words: &str) -> bool {
        words.split(' ').any(|word| self.is(word))
    }
}

#[derive(Debug, Default)]
pub(super) struct Batch {
    pub(super) server: Option<Rc<str>>,
    pub(super) tokens: Vec<Token>,
}

struct Lexer<'a> {
    rest: &'a str,
    line: usize,
    finished: Vec<Batch>,
    batch: Batch,
    /// The values of `:setvar`, by name in capitals.
    variables: BTreeMap<String, &'a str>,
    substituted_bytes: usize,
}

pub(super) fn split(text: &str, origin: Origin) -> Result<Vec<Batch>, Error> {
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(Error::new(1, format!("the script is larger than {} MB", MAX_SCRIPT_BYTES >> 20)));
    }
    let mut lexer = Lexer {
        rest: text.trim_start_matches('\u{feff}'),
        line: 1,
        finished: Vec::new(),
        batch: Batch::default(),
        variables: BTreeMap::new(),
        substituted_bytes: 0,
    };
    let mut previous_line = 0;
    for _ in 0..MAX_TOKENS {
        lexer.skip_blanks_and_comments()?;
        if lexer.rest.is_empty() {
            lexer.finished.push(lexer.batch);
            return Ok(lexer.finished);
        }
        if origin == Origin::Batch || lexer.line == previous_line || !lexer.run_command()? {
            let token = lexer.token()?;
            lexer.batch.tokens.push(token);
        }
        previous_line = lexer.line;
    }
    Err(Error::new(lexer.line, format!("the script has more than {MAX_TOKENS} words")))
}

fn is_line_break(letter: char) -> bool {
    matches!(letter, '\n' | '\r')
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '@' | '#' | '$')
}

/// Returns the length of the `$(name)` or `${name}` at the start of a text.
fn placeholder_length(text: &str) -> Option<usize> {
    let inner = text.strip_prefix("$(").or_else(|| text.strip_prefix("${"))?;
    let end = inner.find(|letter: char| !letter.is_alphanumeric() && !"_-.:".contains(letter))?;
    inner[end..].starts_with([')', '}']).then_some(end + 3)
}

impl<'a> Lexer<'a> {
    fn take(&mut self, length: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(length);
        self.line += taken.matches(is_line_break).count() - taken.matches("\r\n").count();
        self.rest = rest;
        taken
    }

    fn rest_of_line(&self) -> &'a str {
        self.rest.split(is_line_break).next().unwrap_or_default()
    }

    fn skip_blanks_and_comments(&mut self) -> Result<(), Error> {
        loop {
            self.take(self.rest.len() - self.rest.trim_start().len());
            if self.rest.starts_with("--") {
                self.take(self.rest_of_line().len());
            } else if self.rest.starts_with("/*") {
                self.skip_block_comment()?;
            } else {
                return Ok(());
            }
        }
    }

    /// Block comments nest in T-SQL.
    fn skip_block_comment(&mut self) -> Result<(), Error> {
        let (bytes, mut at, mut depth) = (self.rest.as_bytes(), 2, 1);
        while depth > 0 {
            match bytes.get(at..at + 2) {
                Some(b"/*") => (at, depth) = (at + 2, depth + 1),
                Some(b"*/") => (at, depth) = (at + 2, depth - 1),
                Some(_) => at += 1,
                None => return Err(Error::new(self.line, "a comment has no closing */")),
            }
        }
        self.take(at);
        Ok(())
    }

    /// Carries out the command of sqlcmd on this line, and returns whether there is one.
    fn run_command(&mut self) -> Result<bool, Error> {
        let line = self.rest_of_line();
        let (command, argument) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let after_go = line.get(..2).filter(|word| word.eq_ignore_ascii_case("GO")).map(|_| {
            let count = |letter: char| letter.is_whitespace() || letter.is_ascii_digit();
            let after = if command.len() == 2 { line[2..].trim_start_matches(count) } else { &line[2..] };
            after.trim_start_matches([';', ' '])
        });
        if let Some(after) =
            after_go.filter(|after| matches!(after.get(..2).unwrap_or(after), "" | "--" | "/*"))
        {
            self.end_batch();
            self.take(line.len() - after.len());
            return Ok(true);
        }
        if command.eq_ignore_ascii_case(":connect") {
            self.end_batch();
            let address = self.substitute(argument.split_whitespace().next().unwrap_or_default())?;
            let name = address.trim_matches('"').split(',').next().unwrap_or_default();
            let name = name.split_once(':').map_or(name, |(_, host)| host);
            self.batch.server = Some(name.chars().take(MAX_NAME_LENGTH).collect::<String>().into());
        } else if command.eq_ignore_ascii_case(":setvar") {
            let (name, value) = argument.trim().split_once(char::is_whitespace).unwrap_or((argument, ""));
            let value = value.trim_start();
            let value = match value.strip_prefix('"') {
                Some(quoted) => quoted.split('"').next(),
                None => value.split_whitespace().next(),
            };
            self.variables.insert(name.trim().to_uppercase(), value.unwrap_or_default());
        } else if command.eq_ignore_ascii_case(":r") || line.starts_with("!!") {
            // These run something, so they stay in the batch as a statement that is not read.
            let name = if line.starts_with('!') { "!!" } else { ":R" };
            for (kind, text) in [(Kind::Symbol, ";"), (Kind::Word, name), (Kind::Symbol, ";")] {
                self.batch.tokens.push(Token { kind, text: text.to_owned(), line: self.line });
            }
        } else if !line.strip_prefix(':').is_some_and(|name| name.starts_with(char::is_alphabetic)) {
            return Ok(false);
        }
        self.take(line.len());
        Ok(true)
    }

    fn end_batch(&mut self) {
        let next = Batch { server: self.batch.server.clone(), tokens: Vec::new() };
        self.finished.push(std::mem::replace(&mut self.batch, next));
    }

    fn token(&mut self) -> Result<Token, Error> {
        let line = self.line;
        if self.rest.starts_with("N'") || self.rest.starts_with("n'") {
            self.take(1);
        }
        let (kind, text) = match self.rest.chars().next().unwrap_or_default() {
            '\'' => (Kind::Text, self.quoted("'")?),
            '[' => (Kind::Name, self.quoted("]")?),
            '"' => (Kind::Name, self.quoted("\"")?),
            '@' => (Kind::Variable, self.word().to_owned()),
            first if is_in_word(first) => (Kind::Word, self.word().to_owned()),
            first => {
                let is_pair = ["<>", "!=", "<=", ">=", "::"].iter().any(|pair| self.rest.starts_with(pair));
                (Kind::Symbol, self.take(if is_pair { 2 } else { first.len_utf8() }).to_owned())
            }
        };
        let text = self.substitute(&text)?;
        let is_number = kind == Kind::Word && text.bytes().all(|digit| digit.is_ascii_digit());
        Ok(Token { kind: if is_number { Kind::Number } else { kind }, text, line })
    }

    fn word(&mut self) -> &'a str {
        let mut end = 0;
        while let Some(letter) = self.rest[end..].chars().next().filter(|letter| is_in_word(*letter)) {
            end += placeholder_length(&self.rest[end..]).unwrap_or(letter.len_utf8());
        }
        self.take(end)
    }

    /// Reads up to a closing quote that is not doubled.
    fn quoted(&mut self, close: &str) -> Result<String, Error> {
        let mut end = 1;
        loop {
            let unclosed = || Error::new(self.line, format!("a name or a text has no closing {close}"));
            end += self.rest[end..].find(close).ok_or_else(unclosed)? + 1;
            if !self.rest[end..].starts_with(close) {
                return Ok(self.take(end)[1..end - 1].replace(&close.repeat(2), close));
            }
            end += 1;
        }
    }

    /// Replaces each `$(name)` that `:setvar` has defined.
    fn substitute(&mut self, text: &str) -> Result<String, Error> {
        let mut parts = text.split("$(");
        let mut result = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let known = part
                .split_once(')')
                .and_then(|(name, after)| Some([*self.variables.get(&name.to_uppercase())?, after]));
            let pieces = known.unwrap_or(["$(", part]);
            self.substituted_bytes += pieces[0].len();
            if self.substituted_bytes > MAX_SCRIPT_BYTES {
                return Err(Error::new(self.line, "the variables make the script too large"));
            }
            result.extend(pieces);
        }
        Ok(result)
    }
}
