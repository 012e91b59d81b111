//! The allowlist of estate keys and keywords. It is built from the JSON Schema, so that a new key needs no
//! entry here.

use std::collections::HashSet;
use std::sync::LazyLock;

use callboard_check::document::estate::EstateDocument;
use callboard_check::document::keys::{Key, ValueType};
use callboard_check::rules;
use callboard_check::words::names::strip_prefix_ignore_case;
use callboard_check::words::{keywords, releases, times};
use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::delegation::policy::KdcUpdate;
use callboard_sim::impact::headroom::ROUTINE_WAITS;
use callboard_sim::model::assumptions::{ASSUMPTIONS, AllowedValues};
use callboard_sim::model::logon_check::CheckKind;
use callboard_sim::model::spelling::keyword_comparison_chars;
use callboard_sim::model::verb::VERBS;
use jiff::Timestamp;
use jiff::civil::Date;
use serde_json::Value;

/// The keywords that redaction keeps although the JSON Schema's descriptions do not mention them in quotes.
#[rustfmt::skip]
const KEYWORDS_NOT_IN_SCHEMA: [&str; 21] = [
    "ACTIVE_BACKUP_OR_RESTORE", "OLDEST_PAGE", "XTP_CHECKPOINT", "SUSPEND_FROM_APPLY", "SUSPEND_FROM_CAPTURE",
    "SUSPEND_FROM_RESTART", "SUSPEND_FROM_UNDO",
    "PartialOnline", "Partially Online", "Failed", "Pending", "OnlinePending", "OfflinePending", "Synchronize",
    "ReFS", "FAT", "FAT32", "exFAT", "RAW", "CSVFS_NTFS", "CSVFS_ReFS",
];

const QUANTITY_UNITS: [&str; 10] = ["", "%", "B", "KB", "MB", "GB", "bps", "Kbps", "Mbps", "Gbps"];

#[derive(Default)]
struct Allowlist {
    keys: HashSet<String>,
    numeric_keys: HashSet<String>,
    /// The allowed keywords, normalized with [`keyword_comparison_chars`].
    allowed_keywords: HashSet<String>,
}

static ALLOWLIST: LazyLock<Allowlist> = LazyLock::new(|| {
    let mut allowlist = Allowlist::default();
    allowlist.add_from_schema(schemars::schema_for!(EstateDocument).as_value());
    let mut words = keywords::RIGHTS.concat();
    for key in Key::ALL {
        match key.row().value_type {
            ValueType::NamedEnum(synonyms) => words.extend(synonyms.iter().map(|words| words[0])),
            ValueType::NumericEnum(codes) => words.extend(codes.iter().map(|(_, words)| words[0])),
            _ => {}
        }
    }
    // A number is kept only under a key that takes one.
    words.retain(|word| word.contains(char::is_alphabetic));
    words.extend(KEYWORDS_NOT_IN_SCHEMA);
    words.extend(ROUTINE_WAITS);
    words.extend(CheckKind::NAMED.iter().map(|(name, _)| *name));
    words.extend(VERBS.iter().map(|verb| verb.name));
    words.extend(UserAccountControl::NAMED.map(|(name, _)| name));
    for assumption in ASSUMPTIONS {
        allowlist.keys.insert(assumption.name.to_owned());
        allowlist.numeric_keys.insert(assumption.name.to_owned());
        if let AllowedValues::Words(allowed) = assumption.domain {
            words.extend(allowed);
        }
    }
    allowlist.allowed_keywords.extend(words.into_iter().map(normalize_keyword));
    allowlist
});

impl Allowlist {
    fn add_from_schema(&mut self, schema: &Value) {
        for (key, property) in schema["properties"].as_object().into_iter().flatten() {
            self.keys.insert(key.clone());
            if ["\"integer\"", "\"number\"", "\"enum\""]
                .iter()
                .any(|kind| property.to_string().contains(kind))
            {
                self.numeric_keys.insert(key.clone());
            }
            let quoted = property["description"].as_str().unwrap_or_default().split('"').skip(1).step_by(2);
            // Quoted text with digits or punctuation is an example value, which could match a real name.
            let is_word = |text: &&str| text.chars().all(|c| c.is_ascii_alphabetic() || " -_".contains(c));
            self.allowed_keywords.extend(quoted.filter(is_word).map(normalize_keyword));
        }
        match schema {
            Value::Object(parts) => parts.values().for_each(|part| self.add_from_schema(part)),
            Value::Array(parts) => parts.iter().for_each(|part| self.add_from_schema(part)),
            _ => {}
        }
    }
}

fn normalize_keyword(word: &str) -> String {
    keyword_comparison_chars(word).collect()
}

/// Returns true if any table of an estate has this key, in callboard's or Microsoft's spelling.
pub(super) fn is_estate_key(key: &str) -> bool {
    ALLOWLIST.keys.contains(&keywords::property_to_key(key))
}

/// Whether a normalized value is a keyword, number or date that is safe to keep, and not a user-chosen name.
pub(super) fn is_safe_to_keep(key: &str, text: &str) -> bool {
    let is_sql_release = |text| releases::parse_sql_release(text).is_some() && text.len() <= "2008 R2".len();
    match Key::find_in_any_table(key) {
        Some(Key::WindowsServer) => {
            releases::parse_windows_release(text).is_some_and(|release| release.name() == text)
        }
        Some(found) if found.name() == Key::ProductVersion.name() => {
            releases::parse_sql_release(text).is_some()
                && text.chars().all(|c| c.is_ascii_digit() || c == '.')
        }
        Some(Key::SqlServerRelease) => is_sql_release(text),
        Some(Key::Profile) if strip_prefix_ignore_case(text, "sql").is_some_and(is_sql_release) => true,
        Some(Key::AcknowledgedRule) => {
            rules::by_code(text.trim()).or_else(|| rules::by_name(text.trim())).is_some()
        }
        Some(Key::KdcUpdate) => text.parse::<KdcUpdate>().is_ok(),
        // This key takes a NodeID or a node name, and a name could look like a keyword.
        Some(Key::DefaultOwner) => text.parse::<u32>().is_ok(),
        None if key == "unknown" => is_estate_key(text),
        _ if ALLOWLIST.numeric_keys.contains(&keywords::property_to_key(key)) && is_quantity(text) => true,
        _ => {
            text.is_ascii() && ALLOWLIST.allowed_keywords.contains(&normalize_keyword(text)) || is_date(text)
        }
    }
}

fn is_quantity(text: &str) -> bool {
    let number = text.trim().trim_end_matches(|c: char| c.is_ascii_alphabetic() || c == '%');
    let unit = &text.trim()[number.len()..];
    let has_unit = QUANTITY_UNITS.iter().any(|known| known.eq_ignore_ascii_case(unit));
    has_unit && number.trim().replace(',', ".").parse::<f64>().is_ok()
        || keywords::number(text).is_some()
        || keywords::parse_bool(text).is_some()
        || times::parse_time(text).is_some()
}

/// Whether a text is a date. One with a time zone in brackets is rejected, because that would reveal a
/// location.
fn is_date(text: &str) -> bool {
    text.contains('-')
        && !text.contains('[')
        && (text.parse::<Date>().is_ok() || text.parse::<Timestamp>().is_ok())
}
