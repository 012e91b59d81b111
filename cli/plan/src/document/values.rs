//! The old and the new value of a change, in a reader's words.

use std::fmt;

use callboard_validator::change::{Setting, Value, describe_icacls_rights};

use crate::file::{PlanChangeV1, SettingChangeV1};
use crate::model::{PlanDocument, ScriptChange};

const HIDDEN: &str = "not shown";
/// A registry value whose name or text has one of these words is treated like a command line.
const SIGNS_OF_SECRETS: [&str; 4] = ["password", "pwd", "secret", "token"];

pub(super) fn describe(change: &PlanChangeV1, setting: &Setting) -> Vec<SettingChangeV1> {
    let present = |value: &String| (*value != Value::None.to_string()).then(|| value.clone());
    let old = || change.undo_sql.iter().flat_map(|one| &one.effect);
    let in_sql = Vec::from_iter(change.sql.iter().flat_map(|one| &one.effect).filter_map(|new| {
        let from = present(&old().find(|old| old.what == new.what)?.is);
        Some(SettingChangeV1 { what: new.what.clone(), from, to: present(&new.is) })
    }));
    if !in_sql.is_empty() || change.to == Some(Value::DONE.to_string()) {
        return in_sql;
    }
    let is_secret = change.sensitive || looks_secret(change, setting);
    let word = |value: &Option<String>, content: &str| {
        let value = present(value.as_ref()?)?;
        Some(match setting {
            _ if is_secret => HIDDEN.to_owned(),
            Setting::File(..) => content.to_owned(),
            Setting::Rights { .. } => describe_icacls_rights(&value),
            _ => value,
        })
    };
    let from = word(&change.from, "the old content");
    let to = word(&change.to, "the new content");
    // SQL Server's own name for a resource is only a stage on the way.
    let is_passing = matches!(setting, Setting::ObjectName { .. }) && (from.is_none() || to.is_none());
    Vec::from_iter((!is_passing).then(|| SettingChangeV1 { what: change.what.clone(), from, to }))
}

/// Returns true if a change may hold a password, or if [`describe`] has hidden one of its `values`.
pub(super) fn is_secret(change: &PlanChangeV1, setting: &Setting, values: &[SettingChangeV1]) -> bool {
    let has_value = values.iter().any(|value| value.from.is_some() || value.to.is_some());
    change.sensitive || has_value && looks_secret(change, setting)
}

fn looks_secret(change: &PlanChangeV1, setting: &Setting) -> bool {
    let Setting::RegistryValue { name, .. } = setting else { return false };
    change.from.iter().chain(&change.to).chain([name]).any(|text| has_sign_of_secret(text))
}

/// Whether the name or the content of a registry value suggests a password.
pub(crate) fn has_sign_of_secret(text: &str) -> bool {
    let text = text.to_lowercase();
    SIGNS_OF_SECRETS.iter().any(|sign| text.contains(sign))
}

impl fmt::Display for SettingChangeV1 {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [from, to] = [&self.from, &self.to].map(|value| value.as_deref().unwrap_or("none"));
        write!(f, "{}: {from} -> {to}", self.what)
    }
}

impl SettingChangeV1 {
    pub(crate) fn reversed(&self) -> SettingChangeV1 {
        SettingChangeV1 { what: self.what.clone(), from: self.to.clone(), to: self.from.clone() }
    }
}

impl PlanDocument {
    /// Whether a step sets or restores a value that may hold a password.
    pub fn changes_secret(&self) -> bool {
        self.steps.iter().flat_map(|step| &step.changes).any(|change| change.is_secret)
    }
}

impl ScriptChange {
    pub fn to_line(&self) -> String {
        self.describe(false)
    }

    /// Describes the change, or its rollback, on one line.
    pub fn describe(&self, is_undo: bool) -> String {
        let what = &self.what;
        match &self.values[..] {
            _ if self.is_secret => format!("{what}: {HIDDEN}"),
            [] if is_undo => format!("{what}: rolled back"),
            [] => format!("{what}: {}", self.to.as_deref().unwrap_or("none")),
            // A setting of an object that the step creates or removes has only one value.
            [SettingChangeV1 { to: Some(to), .. }] if self.from.is_none() => format!("{what}: {to}"),
            [SettingChangeV1 { from: Some(from), .. }] if self.to.is_none() => {
                format!("{what}: {from}{}", if is_undo { "" } else { ", which the rollback restores" })
            }
            values => {
                let line = |one: &SettingChangeV1| {
                    if is_undo { one.reversed().to_string() } else { one.to_string() }
                };
                Vec::from_iter(values.iter().map(line)).join("; ")
            }
        }
    }
}
