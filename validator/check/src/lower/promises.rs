//! Converts the estate's promises to the simulator's model. Each is a condition that must hold within a time
//! limit after faults.

use callboard_sim::model::expectation::{ConfigurationPattern, StateExpectation, StatePattern, Subject};
use callboard_sim::model::promise::{Condition, CoveredFaults, Promise};
use callboard_sim::model::scenario::{Request, RequestAction, StoreName};
use callboard_sim::model::time::Millis;

use super::{Lowering, expectations};
use crate::document::estate::PromiseDocument;
use crate::document::keys::Key;
use crate::document::values::Unit;
use crate::source::{Located, Place};
use crate::syntax::nearest::nearest;
use crate::words::keywords::same_word;

/// Each keyword for the key `can` of a `[[promise]]`, with the client request and SSIS package store that it
/// stands for.
const CLIENT_REQUESTS: [(&str, RequestAction, StoreName); 6] = [
    ("list-msdb", RequestAction::List, StoreName::Msdb),
    ("load-msdb", RequestAction::Load, StoreName::Msdb),
    ("save-msdb", RequestAction::Save, StoreName::Msdb),
    ("list-file-system", RequestAction::List, StoreName::FileSystem),
    ("load-file-system", RequestAction::Load, StoreName::FileSystem),
    ("save-file-system", RequestAction::Save, StoreName::FileSystem),
];
/// The state keyword for an SSIS resource that is Online with its intended configuration.
const SSIS_INTENDED_CONFIG_KEYWORD: &str = "as-intended";
/// The longest time limit (`within`) that a `[[promise]]` can have, in hours.
const MAX_TIME_LIMIT_HOURS: u64 = 24 * 366;

impl Lowering<'_, '_> {
    /// Converts the promises to the simulator's model, in file order. Invalid ones are reported and skipped.
    pub(super) fn lower_promises(&mut self) -> Vec<Promise> {
        self.survey.document.promise.iter().filter_map(|promise| self.lower_promise(promise)).collect()
    }

    fn lower_promise(&mut self, written: &Located<PromiseDocument>) -> Option<Promise> {
        let document = &written.value;
        let is = self.parse_state_condition(document, written.place);
        let can = self.parse_client_condition(document, written.place);
        let after = self.parse_covered_faults(document, written.place);
        let within = match document.within.located() {
            Some(_) => {
                let longest = Millis::hours(MAX_TIME_LIMIT_HOURS).0;
                Some(self.parse_duration_in_range(
                    Key::PromiseWithin,
                    &document.within,
                    Unit::Milliseconds,
                    0..=longest,
                )?)
            }
            None => None,
        };
        let conditions: Vec<(String, Condition)> = is?.into_iter().chain(can?).collect();
        if conditions.is_empty() {
            let wanted = "`client` and `can`, or `resource` or `group` and `is`";
            self.report_missing_promise_keys(
                &["client", "can", "resource", "group", "is"],
                wanted,
                written.place,
            );
            return None;
        }
        let after = after?;
        let what: Vec<&str> = conditions.iter().map(|(text, _)| text.as_str()).collect();
        let limit = within.map_or("once at rest".to_owned(), |within| format!("within {within}"));
        let text = format!("{} {limit} after {}", what.join(" and "), after.word);
        let conditions = conditions.into_iter().map(|(_, condition)| condition).collect();
        Some(Promise { text, conditions, within, after })
    }

    fn report_missing_promise_keys(&mut self, keys: &[&str], wanted: &str, place: Place) {
        let message = format!("a promise needs {wanted}");
        self.reader.report_missing(keys, "promise", place, message, "see docs/sweep.md");
    }

    /// Parses the state that a promise demands of a role or resource. `Some(None)` if it demands none, and
    /// `None` after an error.
    fn parse_state_condition(
        &mut self,
        document: &PromiseDocument,
        place: Place,
    ) -> Option<Option<(String, Condition)>> {
        let (resource, group) = (document.resource.located(), document.group.located());
        let (subject, name) = match (resource, group, document.is.located()) {
            (None, None, None) => return Some(None),
            (Some(name), None, Some(_)) => {
                let index = self.survey.resource(name.value)?;
                (Subject::Resource(self.ids.resources[index]), name)
            }
            (None, Some(name), Some(_)) => {
                (Subject::Group(self.ids.groups[self.survey.group(name.value)?]), name)
            }
            _ => {
                self.report_missing_promise_keys(
                    &["is", "resource", "group"],
                    "`is` with either `resource` or `group`",
                    place,
                );
                return None;
            }
        };
        let state = document.is.located()?;
        let pattern = match state.value.trim() {
            word if same_word(word, SSIS_INTENDED_CONFIG_KEYWORD) => {
                self.intended_ssis_state_pattern(subject, state)?
            }
            _ => expectations::parse_state_pattern(self.survey, &self.ids, self.reader, subject, state)?,
        };
        let text = format!("{} is {}", name.value, state.value.trim());
        let expected =
            StateExpectation { subject, pattern, written_state: state.value.clone(), text: text.clone() };
        Some(Some((text, Condition::Is(expected))))
    }

    fn intended_ssis_state_pattern(
        &mut self,
        subject: Subject,
        written: Located<&String>,
    ) -> Option<StatePattern> {
        let ssis = self.survey.ssis_resources();
        let is_ssis = ssis.into_iter().any(|index| subject == Subject::Resource(self.ids.resources[index]));
        if !is_ssis {
            let message = "only a clustered SSIS service has an intended configuration";
            self.reader
                .report("SYN003", SSIS_INTENDED_CONFIG_KEYWORD, written.place, message)
                .help("write `is = \"Online\"`");
            return None;
        }
        let configuration = ConfigurationPattern::AsIntended;
        Some(StatePattern { state: "Online".to_owned(), node: None, configuration, status: None })
    }

    /// Parses the client request that a promise demands to succeed. `Some(None)` if it has none, and `None`
    /// after an error.
    fn parse_client_condition(
        &mut self,
        document: &PromiseDocument,
        place: Place,
    ) -> Option<Option<(String, Condition)>> {
        let (client, can) = match (document.client.located(), document.can.located()) {
            (None, None) if document.package.0.is_none() => return Some(None),
            (Some(client), Some(can)) => (client, can),
            _ => {
                self.report_missing_promise_keys(&["client", "can"], "`client` and `can` together", place);
                return None;
            }
        };
        let words = CLIENT_REQUESTS.map(|(word, ..)| word);
        let known = self.parse_keyword_to_index(can, &words)?;
        let (word, action, store) = CLIENT_REQUESTS[known];
        let package = document.package.text();
        if package.is_none() && action != RequestAction::List {
            self.report_missing_promise_keys(&["package"], &format!("a `package` to {word}"), place);
            return None;
        }
        let index = self.survey.client(client.value)?;
        let request = Request {
            action,
            store,
            package: package.map(|package| self.interned_storage.intern_package(package)),
        };
        let of_package = package.map_or(String::new(), |package| format!(" {package}"));
        let text = format!("{} can {word}{of_package}", client.value);
        Some(Some((text, Condition::Can { client: self.ids.clients[index], request })))
    }

    fn parse_covered_faults(&mut self, document: &PromiseDocument, place: Place) -> Option<CoveredFaults> {
        let Some(written) = document.after.located() else {
            self.report_missing_promise_keys(&["after"], "`after`", place);
            return None;
        };
        let words = CoveredFaults::ALL_WITH_SITES.map(|after| after.word);
        self.parse_keyword_to_index(written, &words).map(|index| CoveredFaults::ALL_WITH_SITES[index])
    }

    fn parse_keyword_to_index(&mut self, written: Located<&String>, words: &[&str]) -> Option<usize> {
        let known = words.iter().position(|word| same_word(word, written.value));
        if known.is_none() {
            let help = match nearest(written.value, words.iter().copied()) {
                Some(near) => format!("did you mean `{near}`?"),
                None => format!("one of: {}", words.join(", ")),
            };
            let message = format!("`{}` is not a valid value for this key", written.value);
            self.reader.report("SYN003", written.value, written.place, message).help(help);
        }
        known
    }
}

/// Returns the longest recovery time limit (`within`) of any `[[promise]]`, which is how long a simulation
/// must continue after its last fault.
pub(super) fn longest_time_limit(promises: &[Promise]) -> Millis {
    promises.iter().filter_map(|promise| promise.within).max().unwrap_or(Millis::ZERO)
}
