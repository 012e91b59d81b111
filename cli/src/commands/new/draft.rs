//! An estate that is being written from answers, with what they leave open.

use std::collections::BTreeMap;

use callboard_text::printable;
use toml::Value;

#[derive(Default)]
pub(in crate::commands) struct Draft {
    /// The estate in one clause.
    pub(super) summary: String,
    /// The defaults that stand in for what was not asked or not answered.
    pub(super) assumed: Vec<String>,
    pub(super) unknown: Vec<String>,
    /// The files that the estate refers to, by their names.
    pub(super) attachments: BTreeMap<String, String>,
    /// The estate before the change that the answers ask for.
    pub(super) before: Option<String>,
    body: String,
}

impl Draft {
    /// Begins a table. The keys that follow belong to it.
    pub(super) fn table(&mut self, heading: &str) -> &mut Draft {
        self.body += &format!("\n{heading}\n");
        self
    }

    /// Begins an entry of a list of tables, with its name.
    pub(super) fn named(&mut self, list: &str, name: &str) -> &mut Draft {
        self.table(&format!("[[{list}]]")).set("name", name)
    }

    pub(super) fn set(&mut self, key: &str, value: impl Into<Value>) -> &mut Draft {
        self.body += &format!("{key} = {}\n", value.into());
        self
    }

    pub(super) fn set_if_given(&mut self, key: &str, value: Option<impl Into<Value>>) -> &mut Draft {
        match value {
            Some(value) => self.set(key, value),
            None => self,
        }
    }

    pub(super) fn resource(&mut self, group: &str, name: &str, kind: &str) -> &mut Draft {
        self.named("resource", name).set("type", kind).set("group", group)
    }

    /// Sets a key to a file that is written beside the estate.
    pub(super) fn attach(&mut self, key: &str, name: String, content: String) {
        self.set(key, name.as_str());
        self.attachments.insert(name, content);
    }

    pub(super) fn assume(&mut self, default: impl Into<String>) {
        self.assumed.push(default.into());
    }

    pub(super) fn to_text(&self) -> String {
        let assumed: String =
            self.assumed.iter().map(|default| format!("#   - {}\n", printable(default))).collect();
        format!(
            "# Written by `callboard new` from a few answers. Correct it and add to it.\n# Assumed:\n{assumed}{}",
            self.body
        )
    }
}
