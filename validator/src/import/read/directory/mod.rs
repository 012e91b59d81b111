//! Accounts of the domain: LDIF, `setspn`, `Get-AD*` and SharpHound.

mod distinguished_name;
mod ldif;
mod setspn;
mod sharphound;

pub(in crate::import) use distinguished_name::{common_name, dns_domain};
pub(super) use ldif::{is_ldif, read_ldif};
pub(super) use setspn::read_setspn;
pub(super) use sharphound::read_sharphound;

use crate::import::record::{Export, Kind, Record, Value};
use crate::words::names::{after, same_name};

const ENC_TYPES: &str = "msdssupportedencryptiontypes";
const MANAGED_ACCOUNT_CLASS: &str = "msDS-GroupManagedServiceAccount";

/// The words of `KerberosEncryptionType`, with their bits in `msDS-SupportedEncryptionTypes`.
const ENC_TYPE_WORDS: [(&str, u32); 5] =
    [("None", 0), ("DES", 0x03), ("RC4", 0x04), ("AES128", 0x08), ("AES256", 0x10)];

/// Whether a directory object is a user, a computer or a managed service account, and not a group or a container.
pub(in crate::import) fn is_account(record: &Record) -> bool {
    let is_account_class = |class: &String| {
        ["user", "inetOrgPerson", "computer"].iter().any(|known| same_name(class, known))
            || is_managed_class(class)
    };
    let classes = classes(record);
    record.get("groupscope").is_none() && (classes.is_empty() || classes.iter().any(is_account_class))
}

/// Whether the logon name of an account ends in `$`. A computer has the SPN `HOST/` of its own name.
pub(in crate::import) fn has_dollar(record: &Record, name: &str) -> bool {
    let spns = record.get("serviceprincipalname").and_then(Value::items).unwrap_or_default();
    let is_in = |container| {
        record.text("distinguishedname").is_some_and(|dn| distinguished_name::is_in(dn, container))
    };
    let classes = classes(record);
    classes.iter().any(|class| same_name(class, "computer") || is_managed_class(class))
        || spns.iter().any(|spn| after(spn, "HOST/").is_some_and(|host| same_name(host, name)))
        || classes.is_empty() && (is_in("Computers") || is_in("Domain Controllers"))
}

fn classes(record: &Record) -> Vec<String> {
    record.get("objectclass").and_then(Value::items).unwrap_or_default()
}

fn is_managed_class(class: &str) -> bool {
    class.to_ascii_lowercase().ends_with("managedserviceaccount")
}

/// Gives the only unnamed record below a command such as `setspn -L NAME` or `Get-ADUser NAME` the name that was typed.
pub(super) fn name_from_command(typed: &str, records: &mut [Record]) {
    let ([record, others @ ..], Some((program, identity))) = (records, identity(typed)) else { return };
    let is_named = |record: &Record| record.text("samaccountname").is_some();
    if is_named(record) || !others.iter().all(is_named) {
        return;
    }
    if program == "get-adserviceaccount" && record.get("objectclass").is_none() {
        record.put("ObjectClass", Value::Text(MANAGED_ACCOUNT_CLASS.to_owned()), record.line);
    }
    classify_by_container(record);
    let name = identity.trim_end_matches('$');
    let host = name.split('.').next().unwrap_or(name);
    let is_computer = program == "get-adcomputer" || program != "get-aduser" && has_dollar(record, host);
    let name = match is_computer {
        true => format!("{host}$"),
        false => identity.to_owned(),
    };
    record.put("SamAccountName", Value::Text(name), record.line);
}

/// The program in lower case, and the account that it was asked for. Variables, filters and SIDs name no account.
fn identity(typed: &str) -> Option<(String, &str)> {
    let mut commands = typed.split('|');
    let mut words = commands.next()?.split_whitespace();
    let program = words.next()?.to_ascii_lowercase().replace(".exe", "");
    let words: Vec<&str> = words.collect();
    let is_switch = |word: &str| word.starts_with(['-', '/']);
    let written = match program.as_str() {
        "setspn"
            if words
                .iter()
                .all(|word| !is_switch(word) || ["l", "c", "u"].contains(&&*word[1..].to_lowercase())) =>
        {
            words.iter().find(|word| !is_switch(word))?
        }
        "get-aduser" | "get-adcomputer" | "get-adserviceaccount" => {
            let named = words.iter().position(|word| same_name(word, "-Identity"));
            words.get(named.map_or(0, |at| at + 1))?
        }
        _ => return None,
    };
    let unquoted = written.trim_matches(['\'', '"']);
    let name = unquoted.rsplit('\\').next()?.split('@').next()?;
    let is_whole = written.len() - unquoted.len() != 1;
    let is_name = name.starts_with(char::is_alphanumeric) && !name.contains('=') && !name.starts_with("S-1-");
    let lists_others = commands.any(|later| after(later.trim(), "Get-").is_some());
    (is_whole && is_name && !lists_others).then_some((program, name))
}

/// Rewrites the accounts of a file so that each attribute has one form, whichever tool printed it.
pub(super) fn normalize(export: &mut Export) {
    for record in export.records.iter_mut().filter(|record| record.recognized() == Some(Kind::Account)) {
        classify_by_container(record);
        drop_type_names(record);
        normalize_enc_types(record);
    }
    setspn::gather_duplicates(&mut export.records);
}

fn classify_by_container(record: &mut Record) {
    let name = record.text("distinguishedname").unwrap_or_default();
    if record.get("objectclass").is_none() && distinguished_name::is_in(name, "Managed Service Accounts") {
        record.put("ObjectClass", Value::Text(MANAGED_ACCOUNT_CLASS.to_owned()), record.line);
    }
}

/// PowerShell prints the .NET type of a value that has no text. Another property may show the same attribute readably.
fn drop_type_names(record: &mut Record) {
    let is_type_name = |text: &String| {
        (text.starts_with("System.") || text.starts_with("Microsoft.")) && !text.contains([' ', '/'])
    };
    for property in &mut record.properties {
        if property.column != "samaccountname"
            && property.value.items().is_some_and(|items| items.iter().any(is_type_name))
        {
            property.value = Value::Lost;
        }
    }
    let readable: Vec<String> = record
        .properties
        .iter()
        .filter(|one| one.value != Value::Lost)
        .map(|one| one.column.clone())
        .collect();
    record.properties.retain(|one| one.value != Value::Lost || !readable.contains(&one.column));
}

/// An empty attribute is "not set", which an estate writes as 0. `KerberosEncryptionType` has the same bits as words.
fn normalize_enc_types(record: &mut Record) {
    let bit =
        |word: &String| ENC_TYPE_WORDS.iter().find(|(known, _)| same_name(known, word)).map(|(_, bit)| *bit);
    let words = record.get("kerberosencryptiontype").and_then(Value::items);
    let from_words = words.and_then(|words| words.iter().try_fold(0, |bits, word| Some(bits | bit(word)?)));
    if let Some(bits) = from_words {
        record.properties.retain(|one| one.column != "kerberosencryptiontype");
        if record.get(ENC_TYPES).is_none() {
            record.put("msDS-SupportedEncryptionTypes", Value::Text(bits.to_string()), record.line);
        }
    }
    for property in record.properties.iter_mut().filter(|one| one.column == ENC_TYPES) {
        if property.value.items().is_some_and(|items| items.is_empty()) {
            property.value = Value::Text("0".to_owned());
        }
    }
}
