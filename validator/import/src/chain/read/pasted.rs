//! Restores the lines of an answer that mail or a console has quoted or wrapped.
//!
//! What an answer lacks counts as absent from the servers, so a line that cannot be restored refuses it.

use super::answer::ChainQuestion;

/// No mail program or console wraps a line that is shorter.
const NARROWEST_WRAP: usize = 56;

/// The form of a field's value.
#[derive(Clone, Copy, PartialEq)]
enum Shape {
    /// So many words, of which the last can be long.
    Words(usize),
    DistinguishedName,
    /// Bytes, of which only the presence counts.
    Binary,
    Number,
    Port,
    Switch,
}

fn shape_of(name: &str) -> Option<Shape> {
    Some(match name.to_ascii_lowercase().as_str() {
        "domain" | "asked" | "searched" | "account" | "protected" | "objectclass" => Shape::Words(1),
        "serviceprincipalname" | "msds-allowedtodelegateto" => Shape::Words(1),
        "typed" | "dns" | "auth-scheme" | "computer" | "user" | "provider" | "remote-login" => {
            Shape::Words(1)
        }
        "accountexpires" | "now" | "clock" => Shape::Words(1),
        "zone" => Shape::Words(2),
        "policy" | "channel" => Shape::Words(3),
        "memberof" => Shape::DistinguishedName,
        "msds-allowedtoactonbehalfofotheridentity" => Shape::Binary,
        "call"
        | "msds-user-account-control-computed"
        | "useraccountcontrol"
        | "msds-supportedencryptiontypes" => Shape::Number,
        "port" => Shape::Port,
        "port-88" | "port-389" | "credential-guard" | "uses-self" | "kernel-mode" | "pool-credentials" => {
            Shape::Switch
        }
        _ => return None,
    })
}

/// Returns the lines of a text without the marks of a quotation.
pub(super) fn unquoted_lines(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().flat_map(|line| line.split('\r'));
    lines.map(|line| {
        line.trim_start_matches(|c: char| c.is_whitespace() || matches!(c, '>' | '\u{feff}')).trim_end()
    })
}

pub(super) fn split_field(line: &str) -> Option<(&str, &str)> {
    line.split_once(':').map(|(name, value)| (name.trim(), value.trim()))
}

fn known_field(line: &str) -> Option<(Shape, &str)> {
    let (name, value) = split_field(line)?;
    Some((shape_of(name)?, value))
}

/// Reads a port. `CONNECTIONPROPERTY` returns one above 32767 as a negative `smallint`.
pub(super) fn parse_port(text: &str) -> Option<u16> {
    text.parse().ok().or_else(|| text.parse::<i16>().ok().map(|port| u16::from_ne_bytes(port.to_ne_bytes())))
}

/// Joins the wrapped lines between the two marks of an output.
pub(super) fn restore(question: ChainQuestion, lines: &[&str]) -> Result<Vec<String>, String> {
    // The other blocks also print prompts, warnings and tickets.
    let has_only_fields = question == ChainQuestion::Directory;
    let width = lines.iter().map(|line| line.chars().count()).max().unwrap_or(0).max(NARROWEST_WRAP);
    let mut restored: Vec<String> = Vec::new();
    let mut previous = "";
    for line in lines.iter().copied().filter(|line| !line.is_empty()) {
        let is_field = known_field(line).is_some();
        match restored.last_mut().filter(|_| !is_field) {
            Some(start) if continues_ticket(start, line) => start.extend([" ", line]),
            Some(start) if is_ticket_principal(start) && is_part_of_name(line) => {
                return Err(not_understood(line));
            }
            Some(start)
                if has_only_fields || known_field(start).is_some() && may_be_wrapped(previous, line) =>
            {
                let is_cut = has_only_fields && previous.chars().count() == width || previous.ends_with('-');
                let separator = separator(start, line, is_cut).ok_or_else(|| not_understood(line))?;
                start.extend([separator, line]);
            }
            _ => restored.push(line.to_owned()),
        }
        previous = line;
    }
    match restored.iter().find(|line| !is_intact(line, has_only_fields)) {
        Some(line) => Err(not_understood(line)),
        None => Ok(restored),
    }
}

fn may_be_wrapped(previous: &str, line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_diagnostic = word.ends_with(':') || line.contains(" : ");
    !is_diagnostic && previous.len() + word.len() >= NARROWEST_WRAP
}

/// Returns what stood between a field and the rest of its value; `None` if `rest` cannot be that.
fn separator(start: &str, rest: &str, is_cut_in_word: bool) -> Option<&'static str> {
    let (shape, value) = known_field(start)?;
    match shape {
        Shape::Words(_) if !is_part_of_name(rest) => None,
        Shape::Words(_) if is_cut_in_word => Some(""),
        Shape::Words(count) => (value.split_whitespace().count() < count).then_some(" "),
        Shape::DistinguishedName if rest.contains(':') => None,
        Shape::DistinguishedName if is_cut_in_word => Some(""),
        Shape::DistinguishedName => (rest.contains('=') || !value.contains("DC=")).then_some(" "),
        Shape::Binary => (!rest.contains('/')).then_some(""),
        Shape::Number | Shape::Port | Shape::Switch => value.is_empty().then_some(" "),
    }
}

fn is_part_of_name(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
        && text.chars().all(|c| c.is_alphanumeric() || r"-_.:/\$*,".contains(c))
}

/// Whether a line is one in which `klist` names a client or a server, as `NAME @ REALM`.
fn is_ticket_principal(line: &str) -> bool {
    line.starts_with("Server:") || line.starts_with('#') && line.contains("Client:")
}

fn continues_ticket(start: &str, line: &str) -> bool {
    is_ticket_principal(start) && (start.ends_with(':') || start.ends_with('@') || line.starts_with('@'))
}

fn is_intact(line: &str, has_only_fields: bool) -> bool {
    match known_field(line) {
        None if is_ticket_principal(line) => line.contains('@'),
        Some((Shape::Binary, _)) => true,
        None | Some((_, "")) => !has_only_fields,
        // Some mail programs fill each line with the start of the next.
        Some((Shape::Words(_) | Shape::DistinguishedName, value)) => value
            .split_whitespace()
            .filter_map(|word| word.strip_suffix(':'))
            .all(|name| shape_of(name).is_none()),
        Some((Shape::Number, value)) => value.parse::<u32>().is_ok(),
        Some((Shape::Port, value)) => parse_port(value).is_some(),
        Some((Shape::Switch, value)) => value.to_lowercase().parse::<bool>().is_ok(),
    }
}

fn not_understood(line: &str) -> String {
    format!(
        "the line `{line:.80}` is not understood; if mail or a console has changed it, get the output as a file"
    )
}
