//! Reads checks whose output means something only below their command line, such as `(Get-ADUser ...).memberOf`.

use callboard_check::words::names::{same_name, strip_prefix_ignore_case};

use super::console::{Run, program_of, split_runs};
use crate::chain::facts::Lookup;
use crate::read::directory::{common_name, dns_domain};

/// Returns the results of all commands in a text; `None` if one is another command, or has failed.
pub(super) fn parse(text: &str) -> Option<Vec<Lookup>> {
    let first = text.split(['\r', '\n']).find_map(|line| split_runs(line, is_command).pop())?;
    is_command(first.command).then(|| split_runs(text, is_command).iter().map(read_command).collect())?
}

pub(super) fn is_command(line: &str) -> bool {
    let program = program_of(line);
    ["get-aduser", "get-adcomputer", "get-adserviceaccount", "get-adtrust", "setspn", "netdom"]
        .contains(&&*program)
}

/// Returns the program if a query of the directory has ended with an error. PowerShell names its cmdlet there.
pub(super) fn failed_program(run: &Run<'_>) -> Option<String> {
    const ERRORS: [&str; 5] = [
        "ldap error",
        "could not find account",
        "finddomainforaccount",
        "failed to bind",
        "failed to complete",
    ];
    if is_command(run.command) {
        return (run.result().is_none() || run.mentions(&ERRORS)).then(|| program_of(run.command));
    }
    let name = run.output.first()?.split_once(':')?.0;
    is_command(name).then(|| program_of(name))
}

fn queried_spn(run: &Run<'_>) -> Option<String> {
    run.word_after("-Q").filter(|spn| !spn.contains('*')).map(str::to_owned)
}

/// Reads that `setspn -Q` has listed every holder. The accounts themselves are read like any others.
pub(super) fn read_search(run: &Run<'_>) -> Option<Lookup> {
    if let Some(start) = run.word_after("-Q").and_then(|spn| spn.strip_suffix(":*")) {
        let is_complete = run.mentions(&["existing spn found", "no such spn found"]);
        return is_complete.then(|| Lookup::SearchedPorts(start.to_owned()));
    }
    queried_spn(run).filter(|_| run.mentions(&["existing spn found"])).map(Lookup::SearchedSpn)
}

pub(super) fn read_command(run: &Run<'_>) -> Option<Lookup> {
    if failed_program(run).is_some() {
        return None;
    }
    if program_of(run.command) == "netdom" {
        return read_name_suffixes(run);
    }
    if let Some(spn) = queried_spn(run) {
        let is_missing = run.output.last()?.starts_with("No such SPN found");
        return is_missing.then_some(Lookup::Holders { spn, accounts: Vec::new() });
    }
    let property = run.command.rsplit_once(").")?.1.trim_matches(['\'', '"']).to_lowercase();
    let Some(account) = run.account() else {
        let partner = run
            .word_after("-Identity")
            .or(run.word_after("Get-ADTrust"))
            .filter(|name| name.starts_with(char::is_alphanumeric))?;
        return read_trust(partner, run.word_after("-Server")?, &property, &run.output);
    };
    // A property that was not requested is empty, whatever the directory has.
    run.word_after("-Properties").filter(|requested| *requested == "*" || same_name(requested, &property))?;
    read_attribute(account, &property, &run.output)
}

/// Reads lines such as `1. *.west.example, Name Suffix, Enabled`.
fn read_name_suffixes(run: &Run<'_>) -> Option<Lookup> {
    run.line_with(&["completed successfully"])?;
    let trusting =
        run.words().into_iter().find_map(|word| strip_prefix_ignore_case(word, "/namesuffixes:"))?;
    let enabled = run.output.iter().filter(|line| line.contains("Name Suffix, Enabled"));
    let suffixes = enabled
        .filter_map(|line| line.split_once("*.")?.1.split(',').next())
        .filter(|suffix| !same_name(suffix, trusting));
    Some(Lookup::NameSuffixes {
        trusted: run.word_after("trust")?.to_owned(),
        trusting: trusting.to_owned(),
        suffixes: suffixes.map(str::to_owned).collect(),
    })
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
