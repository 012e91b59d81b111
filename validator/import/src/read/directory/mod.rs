//! Reads Active Directory accounts from LDIF and from the output of `setspn`, `Get-AD*` and SharpHound.

mod distinguished_name;
mod ldif;
mod setspn;
mod sharphound;

pub(crate) use distinguished_name::{common_name, dns_domain};
pub(super) use ldif::{is_ldif, read_ldif};
pub(super) use setspn::read_setspn;
pub(super) use sharphound::read_sharphound;

use callboard_check::words::names::{same_name, strip_prefix_ignore_case};

use crate::inventory::{DECIDING_LISTS, MORE_ENTRIES};
use crate::keys;
use crate::record::{
    ExportRecord, ObjectKind, ParsedExport, PropertyValue, RecordProperty, normalize_property_name,
};

const ENCRYPTION_TYPES_COLUMN: &str = "msdssupportedencryptiontypes";
const MANAGED_ACCOUNT_CLASS: &str = "msDS-GroupManagedServiceAccount";

/// The words of `KerberosEncryptionType`, with their bits in `msDS-SupportedEncryptionTypes`.
const ENCRYPTION_TYPE_BITS: [(&str, u32); 5] =
    [("None", 0), ("DES", 0x03), ("RC4", 0x04), ("AES128", 0x08), ("AES256", 0x10)];

/// Whether a directory object is a user, a computer or a managed service account, and not a group or a
/// container.
pub(crate) fn is_account(record: &ExportRecord) -> bool {
    let is_account_class = |class: &String| {
        ["user", "inetOrgPerson", "computer"].iter().any(|known| same_name(class, known))
            || is_managed_account_class(class)
    };
    let classes = object_classes(record);
    record.get("groupscope").is_none() && (classes.is_empty() || classes.iter().any(is_account_class))
}

/// Whether the logon name of an account ends in `$`, as those of computers and managed service accounts do.
/// Judges by its class, its `HOST/` SPN or its container.
pub(crate) fn has_dollar_suffix(record: &ExportRecord, name: &str) -> bool {
    let spns = record.get("serviceprincipalname").and_then(PropertyValue::to_list).unwrap_or_default();
    let is_in = |container| {
        record
            .get_text("distinguishedname")
            .is_some_and(|dn| distinguished_name::is_in_container(dn, container))
    };
    let classes = object_classes(record);
    classes.iter().any(|class| same_name(class, "computer") || is_managed_account_class(class))
        || spns
            .iter()
            .any(|spn| strip_prefix_ignore_case(spn, "HOST/").is_some_and(|host| same_name(host, name)))
        || classes.is_empty() && (is_in("Computers") || is_in("Domain Controllers"))
}

/// Lists the DNS domains of an account and of those whose delegation it accepts, as far as the record shows them.
pub(crate) fn domains_of_account(record: &ExportRecord) -> Vec<String> {
    let own = record.get_text("distinguishedname").map(str::to_owned);
    let trustees = record.get("msdsallowedtoactonbehalfofotheridentity").and_then(PropertyValue::to_list);
    own.into_iter().chain(trustees.into_iter().flatten()).filter_map(|name| dns_domain(&name)).collect()
}

fn object_classes(record: &ExportRecord) -> Vec<String> {
    record.get("objectclass").and_then(PropertyValue::to_list).unwrap_or_default()
}

fn is_managed_account_class(class: &str) -> bool {
    class.to_ascii_lowercase().ends_with("managedserviceaccount")
}

/// Gives the only unnamed record below a command such as `setspn -L NAME` or `Get-ADUser NAME` the name that
/// was typed.
pub(super) fn name_account_from_command_line(typed: &str, records: &mut [ExportRecord]) {
    let ([record, others @ ..], Some((program, identity))) = (records, parse_queried_account(typed)) else {
        return;
    };
    let is_named = |record: &ExportRecord| record.get_text("samaccountname").is_some();
    if is_named(record) || !others.iter().all(is_named) {
        return;
    }
    if program == "get-adserviceaccount" && record.get("objectclass").is_none() {
        record.push_property(
            "ObjectClass",
            PropertyValue::Text(MANAGED_ACCOUNT_CLASS.to_owned()),
            record.line,
        );
    }
    infer_class_from_container(record);
    let name = identity.trim_end_matches('$');
    let host = name.split('.').next().unwrap_or(name);
    let is_computer =
        program == "get-adcomputer" || program != "get-aduser" && has_dollar_suffix(record, host);
    let name = match is_computer {
        true => format!("{host}$"),
        false => identity.to_owned(),
    };
    record.push_property("SamAccountName", PropertyValue::Text(name), record.line);
}

/// Returns the lowercase program name of a command line, and the account that it queries. Variables, filters
/// and SIDs name no account.
fn parse_queried_account(typed: &str) -> Option<(String, &str)> {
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
    let lists_others = commands.any(|later| strip_prefix_ignore_case(later.trim(), "Get-").is_some());
    (is_whole && is_name && !lists_others).then_some((program, name))
}

/// Rewrites the accounts of a file so that each attribute has one form, whichever tool printed it.
pub(super) fn normalize_accounts(export: &mut ParsedExport) {
    for record in export.records.iter_mut().filter(|record| record.infer_kind() == Some(ObjectKind::Account))
    {
        infer_class_from_container(record);
        discard_dotnet_type_names(record);
        mark_lost_lists(record);
        normalize_encryption_types(record);
    }
    setspn::group_duplicates_by_account(&mut export.records);
}

/// Whether a column holds a list of an account whose missing entries could decide a double hop.
fn is_deciding_list(column: &str) -> bool {
    matches!(keys::lookup_property(ObjectKind::Account, column), Some((key, _)) if DECIDING_LISTS.contains(&key))
}

/// Reads a list of an account that `Format-List` has cut off after `$FormatEnumerationLimit` entries. Those that it
/// shows are whole.
pub(super) fn cut_list(name: &str, text: &str) -> Option<PropertyValue> {
    let inner = text.trim().strip_prefix('{')?.strip_suffix('}')?;
    let shown = ["...", "\u{2026}"].iter().find_map(|dots| inner.strip_suffix(dots))?;
    let mut entries = PropertyValue::Text(shown.to_owned()).to_list()?;
    entries.push(MORE_ENTRIES.to_owned());
    is_deciding_list(&normalize_property_name(name)).then_some(PropertyValue::List(entries))
}

/// Turns a list that the export has lost into one of which no entry is known.
fn mark_lost_lists(record: &mut ExportRecord) {
    let is_lost = |property: &&mut RecordProperty| {
        property.value == PropertyValue::Unreadable && is_deciding_list(&property.normalized_name)
    };
    for property in record.properties.iter_mut().filter(is_lost) {
        property.value = PropertyValue::List(vec![MORE_ENTRIES.to_owned()]);
    }
}

fn infer_class_from_container(record: &mut ExportRecord) {
    let name = record.get_text("distinguishedname").unwrap_or_default();
    if record.get("objectclass").is_none()
        && distinguished_name::is_in_container(name, "Managed Service Accounts")
    {
        record.push_property(
            "ObjectClass",
            PropertyValue::Text(MANAGED_ACCOUNT_CLASS.to_owned()),
            record.line,
        );
    }
}

/// Marks a value as unreadable if PowerShell printed its .NET type instead, and drops it if another property
/// shows the same attribute readably.
fn discard_dotnet_type_names(record: &mut ExportRecord) {
    let is_type_name = |text: &String| {
        (text.starts_with("System.") || text.starts_with("Microsoft.")) && !text.contains([' ', '/'])
    };
    for property in &mut record.properties {
        if property.normalized_name != "samaccountname"
            && property.value.to_list().is_some_and(|items| items.iter().any(is_type_name))
        {
            property.value = PropertyValue::Unreadable;
        }
    }
    let readable: Vec<String> = record
        .properties
        .iter()
        .filter(|field| field.value != PropertyValue::Unreadable)
        .map(|field| field.normalized_name.clone())
        .collect();
    record.properties.retain(|field| {
        field.value != PropertyValue::Unreadable || !readable.contains(&field.normalized_name)
    });
}

/// Converts an account's Kerberos encryption types to a number: 0 if they are not set, or the bits for the
/// words in `KerberosEncryptionType`.
fn normalize_encryption_types(record: &mut ExportRecord) {
    let bit = |word: &String| {
        ENCRYPTION_TYPE_BITS.iter().find(|(known, _)| same_name(known, word)).map(|(_, bit)| *bit)
    };
    let words = record.get("kerberosencryptiontype").and_then(PropertyValue::to_list);
    let from_words = words.and_then(|words| words.iter().try_fold(0, |bits, word| Some(bits | bit(word)?)));
    if let Some(bits) = from_words {
        record.properties.retain(|field| field.normalized_name != "kerberosencryptiontype");
        if record.get(ENCRYPTION_TYPES_COLUMN).is_none() {
            record.push_property(
                "msDS-SupportedEncryptionTypes",
                PropertyValue::Text(bits.to_string()),
                record.line,
            );
        }
    }
    for property in
        record.properties.iter_mut().filter(|field| field.normalized_name == ENCRYPTION_TYPES_COLUMN)
    {
        if property.value.to_list().is_some_and(|items| items.is_empty()) {
            property.value = PropertyValue::Text("0".to_owned());
        }
    }
}
