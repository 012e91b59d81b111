//! Sorts the files that were given to `callboard.html` by the command that takes them.

use callboard_diagnosis::reference::messages::logon::recognize;
use callboard_sim::call_chain::Symptom;
use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{self, FileCommand};

use crate::commands::report::is_plan_file;
use crate::disk::is_accepted_file;
use crate::inputs::{has_extension, read_text};
use crate::io::Io;

/// The files of the user, by what is done with them.
#[derive(Default)]
pub(super) struct Sorted<'a> {
    all: &'a [String],
    /// Those that came last, together.
    newest: &'a [String],
    estates: Vec<&'a str>,
    pub(super) plans: Vec<&'a str>,
    /// Exports of a cluster.
    exports: Vec<&'a str>,
    /// Other facts that `import` reads, such as accounts.
    facts: Vec<&'a str>,
    /// Files that an estate may name, and that can be checked by themselves.
    pub(super) parts: Vec<&'a str>,
    logs: Vec<&'a str>,
    /// The estates of `new cluster`, to which exports add.
    described: Vec<&'a str>,
    /// The newest file that has a logon error.
    pub(super) logon_error: Option<&'a str>,
    /// What each file is.
    pub(super) descriptions: Vec<String>,
}

impl<'a> Sorted<'a> {
    pub(super) fn new(names: &'a [String], newest: usize, wants_logon: bool, io: &Io<'_>) -> Sorted<'a> {
        let newest = &names[names.len().saturating_sub(newest)..];
        let mut sorted = Sorted { all: names, newest, ..Sorted::default() };
        for name in names {
            let mut what = sorted.add(name, io);
            // Where the user asks about a logon, a text that is no known error must not be passed over.
            let is_message =
                if wants_logon { !sorted.describes(name) } else { sorted.has_logon_error(name, io) };
            if is_message {
                sorted.logon_error = Some(name);
                what = "error message";
            }
            sorted.descriptions.push(format!("{name}: {what}"));
        }
        sorted
    }

    fn add(&mut self, name: &'a str, io: &Io<'_>) -> &'static str {
        if is_accepted_file(name.as_ref()) {
            return "accepted causes";
        }
        if has_extension(name, &["state"]) {
            return "record of an earlier import";
        }
        let files = io.files.as_ref();
        let (format, commands) = import::identify(files, name).unwrap_or(("unknown file", &[]));
        let takes = |command| commands.contains(&command);
        self.logs.extend(takes(FileCommand::Explain).then_some(name));
        let (list, what) = if has_extension(name, &["toml"]) || commands == [FileCommand::Validate] {
            self.described.extend(import::is_from_answers(files, name).then_some(name));
            (&mut self.estates, "estate")
        } else if has_extension(name, &["json"]) && is_plan_file(name.as_ref(), io) {
            (&mut self.plans, "plan")
        } else if !takes(FileCommand::Import) {
            return format;
        } else if !takes(FileCommand::Explain) && import::has_only_accounts(files, name) {
            (&mut self.facts, "accounts of the directory")
        } else if import::is_export(files, name, FileNameOrigin::Typed) {
            (&mut self.exports, if takes(FileCommand::Explain) { format } else { "export of a cluster" })
        } else if takes(FileCommand::Validate) {
            (&mut self.parts, format)
        } else if import::has_facts(files, name) {
            (&mut self.facts, format)
        } else {
            return "text";
        };
        list.push(name);
        what
    }

    /// Returns the estate that the user gave, unless exports came after it.
    pub(super) fn estate(&self) -> Option<&'a str> {
        let is_export = |name| self.exports.contains(&name) && !self.logs.contains(&name);
        let last =
            self.all.iter().map(String::as_str).rfind(|name| self.estates.contains(name) || is_export(name));
        last.filter(|name| self.estates.contains(name))
    }

    /// Lists the files to import. Facts add to an estate of the user, but exports replace any that `new`
    /// did not write.
    pub(super) fn to_import(&self) -> Vec<&'a str> {
        match (self.estate(), self.facts.is_empty()) {
            (Some(_), true) => Vec::new(),
            (Some(estate), false) => [&[estate], &self.facts[..]].concat(),
            (None, true) if self.exports.is_empty() => Vec::new(),
            (None, _) => {
                let described = self.estates.last().copied().filter(|name| self.described.contains(name));
                [described.as_slice(), &self.exports, &self.facts, &self.parts].concat()
            }
        }
    }

    /// Whether the newest files ask what happened, and not what would. A cluster.log is an export too.
    pub(super) fn asks_for_cause(&self) -> bool {
        self.newest.iter().map(String::as_str).all(|name| self.logs.contains(&name) || !self.describes(name))
    }

    pub(super) fn asks_for_logs(&self) -> bool {
        self.asks_for_cause() && self.newest.iter().any(|name| self.is_log(name))
    }

    fn describes(&self, name: &str) -> bool {
        [&self.estates, &self.plans, &self.exports, &self.facts, &self.parts]
            .iter()
            .any(|list| list.contains(&name))
            || is_accepted_file(name.as_ref())
    }

    fn has_logon_error(&self, name: &str, io: &Io<'_>) -> bool {
        !self.describes(name)
            && !self.is_log(name)
            && read_text(name, FileNameOrigin::Typed, io)
                .is_ok_and(|text| !matches!(recognize(&text).symptom, Symptom::Unknown | Symptom::Stated))
    }

    pub(super) fn is_log(&self, name: &str) -> bool {
        self.logs.contains(&name)
    }

    /// Lists the files to explain: the newest if they are only messages, or else the logs.
    pub(super) fn to_explain(&self) -> Vec<&'a str> {
        let newest: Vec<&str> = self.newest.iter().map(String::as_str).collect();
        let are_messages = self.asks_for_cause() && !newest.iter().any(|name| self.logs.contains(name));
        if are_messages { newest } else { self.logs.clone() }
    }
}
