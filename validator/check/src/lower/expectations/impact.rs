//! The expectations about what users notice: `downtime`, `works`, `verdict`, and `client` without a time.

use callboard_sim::model::expectation::{AccessExpectation, ImpactCheck, ImpactExpectation, Workload};
use callboard_sim::model::verb::RequestAction;

use super::ExpectationLowering;
use crate::document::scenario::{ClientExpectDocument, DowntimeDocument, ExpectDocument};
use crate::document::values::Unit;
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::survey::script::parse_store_name;

const REQUESTS: [(&str, RequestAction); 3] =
    [("list", RequestAction::List), ("load", RequestAction::Load), ("save", RequestAction::Save)];

impl ExpectationLowering<'_, '_> {
    pub(super) fn lower_impact_expectations(&mut self, document: &ExpectDocument) -> Vec<ImpactExpectation> {
        let mut all = Vec::from_iter(document.downtime.iter().filter_map(|one| self.lower_downtime(one)));
        all.extend(document.works.iter().filter_map(|name| {
            let check = ImpactCheck::Downtime { of: self.resolve_workload(name.as_ref())?, at_most: None };
            Some(ImpactExpectation { check, text: format!("works: {}", name.value) })
        }));
        let untimed = document.client.iter().filter(|one| one.value.at.0.is_none());
        all.extend(untimed.filter_map(|one| self.lower_access(one)));
        let verdict = document.verdict.located().and_then(|word| self.parse_keyword(word, &["yes", "no"]));
        all.extend(verdict.map(|word| ImpactExpectation {
            check: ImpactCheck::Verdict { is_yes: word == "yes" },
            text: format!("verdict: {word}"),
        }));
        all
    }

    fn lower_downtime(&mut self, written: &Located<DowntimeDocument>) -> Option<ImpactExpectation> {
        let Some((name, limit)) = written.value.object.located().zip(written.value.at_most.located()) else {
            self.report_missing_keys(
                "downtime",
                written.place,
                &["object", "at-most"],
                "an `object` and `at-most`",
            );
            return None;
        };
        let of = self.resolve_workload(name);
        // Elsewhere in a scenario a bare number is milliseconds, which nobody means here.
        let time = limit.value.time(Unit::Milliseconds);
        let Some(time) = time.filter(|_| time == limit.value.time(Unit::Seconds)) else {
            let message = format!("`{}` is not a duration with a unit", limit.value);
            self.reader
                .report("SYN003", "at-most", limit.place, message)
                .help("for example \"60s\" or \"5min\"");
            return None;
        };
        Some(ImpactExpectation {
            check: ImpactCheck::Downtime { of: of?, at_most: Some(time) },
            text: format!("downtime: {} is down for at most {}", name.value, time.human_readable()),
        })
    }

    /// The role wins, because an availability group shares its name and `what-if` reports roles.
    fn resolve_workload(&mut self, name: Located<&String>) -> Option<Workload> {
        let role = self.survey.group(name.value).map(|index| Workload::Role(self.ids.groups[index]));
        let resource =
            self.survey.resource(name.value).map(|index| Workload::Resource(self.ids.resources[index]));
        let found = role.or(resource);
        if found.is_none() {
            let roles = self.survey.groups.iter().map(|role| role.name.value.as_str());
            let resources = self.survey.resources.iter().map(|resource| resource.name.value.as_str());
            report_unknown_name(self.reader, "role or resource", name, roles.chain(resources));
        }
        found
    }

    fn lower_access(&mut self, written: &Located<ClientExpectDocument>) -> Option<ImpactExpectation> {
        let document = &written.value;
        if document.connect.0.is_some() || document.kdc.0.is_some() {
            self.report_missing_keys(
                "client",
                written.place,
                &["at", "connect", "kdc"],
                "`at` to check `connect` or `kdc`",
            );
            return None;
        }
        let (Some(name), Some(store), Some(verdict)) =
            (document.client.located(), document.store.located(), document.verdict.located())
        else {
            self.report_missing_keys(
                "client",
                written.place,
                &["client", "verdict", "store", "at"],
                "`client`, `verdict`, and `store` or `at`",
            );
            return None;
        };
        let request = match document.request.located() {
            Some(word) => Some(self.parse_keyword(word, &REQUESTS.map(|(word, _)| word))?),
            None => None,
        };
        let access = AccessExpectation {
            client: self.resolve_client(name)?,
            store: parse_store_name(self.reader, store)?,
            action: REQUESTS
                .iter()
                .find(|(word, _)| request.as_deref() == Some(word))
                .map(|(_, action)| *action),
            verdict: self.parse_request_verdict(verdict)?,
        };
        let request = request.map_or_default(|word| word + ", ");
        let text = format!("client: {} ({request}{}) is {}", name.value, store.value, access.verdict);
        Some(ImpactExpectation { check: ImpactCheck::Access(access), text })
    }
}
