//! Reads checks whose output means something only below their command line, such as `(Get-ADUser ...).memberOf`.

use crate::import::chain::facts::Lookup;
use crate::import::read::directory::{common_name, dns_domain};
use crate::words::names::same_name;

/// Returns the results of all commands in a text; `None` if one is another command, or has failed.
pub(super) fn parse(text: &str) -> Option<Vec<Lookup>> {
    let mut lines = text.split(['\r', '\n']).map(without_prompt).filter(|line| !line.is_empty()).peekable();
    lines.peek().filter(|line| is_command(line))?;
    let lines: Vec<&str> = lines.collect();
    lines.chunk_by(|_, next| !is_command(next)).map(|run| read_command(run[0], &run[1..])).collect()
}

fn without_prompt(line: &str) -> &str {
    let line = line.trim();
    match line.split_once('>') {
        Some((prompt, rest)) if prompt.starts_with("PS") || prompt.get(1..3) == Some(r":\") => rest.trim(),
        _ => line,
    }
}

fn is_command(line: &str) -> bool {
    let start = line.trim_start_matches("[bool]").trim_start_matches('(').get(..6).unwrap_or_default();
    same_name(start, "get-ad") || same_name(start, "setspn")
}

/// Splits a command at blanks and parentheses outside quotes.
fn split_words(command: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for (at, part) in command.split(['\'', '"']).enumerate() {
        if at % 2 == 1 {
            words.push(part);
        } else {
            words.extend(part.split([' ', '(', ')']).filter(|word| !word.is_empty()));
        }
    }
    words
}

fn read_command(command: &str, output: &[&str]) -> Option<Lookup> {
    // A name with an apostrophe would be cut in two.
    let words = Some(split_words(command)).filter(|_| !command.contains("''"))?;
    let after = |option: &str| words.iter().skip_while(|word| !same_name(word, option)).nth(1).copied();
    if let Some(spn) = after("-Q") {
        let is_missing = output.last()?.starts_with("No such SPN found") && !spn.contains('*');
        return is_missing.then(|| Lookup::UnregisteredSpn(spn.to_owned()));
    }
    let property = command.rsplit_once(").")?.1.trim_matches(['\'', '"']).to_lowercase();
    let identity = after("-Identity")
        .or(words.get(1).copied())
        .filter(|name| name.starts_with(char::is_alphanumeric) && !name.contains('='))?;
    let name = match words[0].to_lowercase().as_str() {
        "get-aduser" => identity.to_owned(),
        "get-adcomputer" | "get-adserviceaccount" => format!("{}$", identity.trim_end_matches('$')),
        _ => return read_trust(identity, after("-Server")?, &property, output),
    };
    // A property that was not requested is empty, whatever the directory has.
    after("-Properties").filter(|requested| *requested == "*" || same_name(requested, &property))?;
    let account = after("-Server").map_or_else(|| name.clone(), |domain| format!(r"{domain}\{name}"));
    read_attribute(account, &property, output)
}

fn read_attribute(account: String, property: &str, output: &[&str]) -> Option<Lookup> {
    let spn = |line: &&str| (line.contains('/') && !line.contains(' ')).then(|| (*line).to_owned());
    let principal = |line: &&str| Some(format!(r"{}\{}", dns_domain(line)?, common_name(line)?));
    let (key, items): (_, Option<Vec<String>>) = match (property, output) {
        ("msds-allowedtodelegateto", _) => ("ms-ds-allowed-to-delegate-to", output.iter().map(spn).collect()),
        ("serviceprincipalname" | "serviceprincipalnames", _) => {
            ("service-principal-name", output.iter().map(spn).collect())
        }
        ("memberof", _) => ("member-of", output.iter().map(principal).collect()),
        ("principalsallowedtodelegatetoaccount", _) => {
            ("ms-ds-allowed-to-act-on-behalf-of-other-identity", output.iter().map(principal).collect())
        }
        ("msds-supportedencryptiontypes", []) => return Some(Lookup::EncryptionTypes { account, bits: 0 }),
        ("msds-supportedencryptiontypes", [bits]) => {
            return Some(Lookup::EncryptionTypes { account, bits: bits.parse().ok()? });
        }
        ("passwordlastset", [] | [_]) => return Some(Lookup::PasswordDate { account }),
        _ => return None,
    };
    Some(Lookup::List { account, key, items: items? })
}

fn read_trust(partner: &str, own: &str, property: &str, output: &[&str]) -> Option<Lookup> {
    let [result] = output else { return None };
    let (trusted, trusting, key, value) = match (property, result.to_lowercase().as_str()) {
        ("direction", "bidirectional") => (partner, own, "one-way", false),
        ("direction", "outbound") => (partner, own, "one-way", true),
        ("direction", "inbound") => (own, partner, "one-way", true),
        ("selectiveauthentication", result) => {
            (partner, own, "selective-authentication", result.parse().ok()?)
        }
        ("trustattributes -band 0x800)", result) => {
            (own, partner, "enable-tgt-delegation", result.parse().ok()?)
        }
        _ => return None,
    };
    Some(Lookup::Trust { trusted: trusted.to_owned(), trusting: trusting.to_owned(), key, value })
}
