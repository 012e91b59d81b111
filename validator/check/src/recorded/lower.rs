//! Converts a parsed Kerberos test case to the simulator's types.

use callboard_sim::delegation::account::{Account, UserAccountControl};
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::delegation::directory::Directory;
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::delegation::hop::{
    ClientSettings, FirstHop, Hop, Mechanism, MiddleService, TargetService,
};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::delegation::policy::DomainPolicy;
use callboard_sim::delegation::step::StepKind;

use super::{Case, DocumentedResult, ExpectedResult, ObservedResult, ObservedStep, base};
use crate::document::recorded::*;
use crate::source::{Located, Place};
use crate::syntax::Complaint;
use crate::syntax::field::{Entries, Field};
use crate::syntax::nearest::nearest;

/// Converts one parsed test case to the simulator's types, and reports its errors in `complaints`. Returns
/// `None` if a required part is missing.
pub(super) fn convert_test_case(
    case: &Located<CaseDocument>,
    complaints: &mut Vec<Complaint>,
    notes: &mut Vec<Complaint>,
) -> Option<Case> {
    let mut reader = CaseReader { source_location: case.place, errors: complaints };
    let document = &case.value;
    let id = reader.required_text(&document.id, "id");
    let directory = reader.read_directory(&document.accounts);
    let hop = match document.hop.value() {
        Some(hop) => reader.read_hop(hop),
        None => reader.report_missing_key("hop"),
    };
    let policy = document.kdc.value().map_or_default(|kdc| reader.read_kdc_policy(kdc));
    let mut recorded = reader.read_observations(&document.observed, notes);
    if let Some(windows) = document.windows.located() {
        recorded.extend(
            reader
                .at_location(windows.place)
                .read_windows_result(windows.value)
                .map(|windows| (KdcMode::Windows, windows)),
        );
    }
    Some(Case {
        id: id?.to_owned(),
        place: case.place,
        directory,
        hop: Hop { domain_policy: policy, ..hop? },
        recorded,
    })
}

struct CaseReader<'a> {
    source_location: Place,
    errors: &'a mut Vec<Complaint>,
}

impl CaseReader<'_> {
    fn at_location(&mut self, place: Place) -> CaseReader<'_> {
        CaseReader { source_location: place, errors: self.errors }
    }

    fn push_error(&mut self, place: Place, message: String, help: Option<String>) {
        self.errors.push(Complaint { code: "SYN003", place, message, help, times: 1 });
    }

    fn report_missing_key<T>(&mut self, key: &str) -> Option<T> {
        self.push_error(self.source_location, format!("the key `{key}` is missing"), None);
        None
    }

    fn required_text<'b>(&mut self, field: &'b Field<String>, key: &str) -> Option<&'b str> {
        field.text().or_else(|| self.report_missing_key(key))
    }

    /// Looks up a keyword in `known`, and reports an error if it is not there.
    fn parse_keyword<T: Copy>(&mut self, keyword: Located<&str>, known: &[(&str, T)]) -> Option<T> {
        let found = known.iter().find(|(word, _)| *word == keyword.value).map(|(_, meaning)| *meaning);
        if found.is_none() {
            let words: Vec<&str> = known.iter().map(|(word, _)| *word).collect();
            let help = match nearest(keyword.value, words.iter().copied()) {
                Some(near) => format!("did you mean `{near}`?"),
                None => format!("allowed here: {}", words.join(", ")),
            };
            self.push_error(keyword.place, format!("unknown name `{}`", keyword.value), Some(help));
        }
        found
    }

    fn parse_keyword_field<T: Copy>(&mut self, field: &Field<String>, known: &[(&str, T)]) -> Option<T> {
        let keyword = field.located()?;
        self.parse_keyword(keyword.map(String::as_str), known)
    }

    fn read_kdc_policy(&mut self, kdc: &KdcDocument) -> DomainPolicy {
        let kdc_update = kdc.windows_update.located().and_then(|written| {
            let message = format!("`{}` is not an update", written.value);
            written.value.parse().map_err(|help| self.push_error(written.place, message, Some(help))).ok()
        });
        DomainPolicy {
            kdc_update,
            default_enc_types: kdc.default_enctypes.value().copied().map(EncTypes::from_bits),
            allowed_enc_types: kdc.supported_enctypes.value().copied().map(EncTypes::from_bits),
            ..DomainPolicy::default()
        }
    }

    fn read_directory(&mut self, accounts: &Entries<AccountDocument>) -> Directory {
        let mut directory = base::default_directory();
        for (name, state) in &accounts.0 {
            let known = |account: &Account| account.name.eq_ignore_ascii_case(&name.value);
            let index = directory.accounts.iter().position(known).unwrap_or_else(|| {
                directory.accounts.push(base::blank_account(&name.value));
                directory.accounts.len() - 1
            });
            self.apply_account_settings(&mut directory.accounts[index], &state.value);
        }
        directory
    }

    fn apply_account_settings(&mut self, account: &mut Account, state: &AccountDocument) {
        let values = |all: &[Located<String>]| all.iter().map(|one| one.value.clone()).collect::<Vec<_>>();
        if let Some(flags) = state.flags.value() {
            account.flags = base::blank_account(&account.name).flags;
            for flag in flags {
                let keyword = Located::new(flag.value.as_str(), flag.place);
                if let Some(bit) = self.parse_keyword(keyword, &UserAccountControl::NAMED) {
                    account.flags = account.flags.with(bit);
                }
            }
        }
        if let Some(word) = state.state.located() {
            account.states.extend(
                self.parse_keyword(Located::new(word.value.as_str(), word.place), &AccountState::NAMED),
            );
        }
        account.protected = state.protected.value().copied().unwrap_or(account.protected);
        account.enc_types = state.enctypes.value().copied().map(EncTypes::from_bits).or(account.enc_types);
        account.has_aes_keys = state.aes_keys.value().copied().unwrap_or(true);
        account.spns = values(&state.spns);
        account.spns.extend(values(&state.duplicate_spns));
        account.allowed_to_delegate_to = values(&state.allowed_to_delegate_to);
        account.allowed_to_act = values(&state.allowed_to_act);
    }

    fn read_hop(&mut self, hop: &HopDocument) -> Option<Hop> {
        let user = self.required_text(&hop.user, "user");
        let front_account = self.required_text(&hop.front_account, "front_account");
        let front_spn = self.required_text(&hop.front_spn, "front_spn");
        let back_account = self.required_text(&hop.back_account, "back_account");
        let back_spn = self.required_text(&hop.back_spn, "back_spn");
        let client = self.read_client(user?, hop);
        let mut front = MiddleService::new(front_account?, front_spn?);
        if let Some(keys) = hop.front_keys.value() {
            front.keys = keys.iter().map(|key| key.value.clone()).collect();
        }
        if let Some(account) = hop.s4u_account.text() {
            account.clone_into(&mut front.acts_as);
        }
        front.s4u2self_spn = hop.s4u2self_spn.text().map(str::to_owned);
        front.resource_based = hop.rbcd_bit.value().copied().unwrap_or(true);
        let back = TargetService::sql_server(back_account?, back_spn?);
        Some(Hop {
            method: self.read_delegation_mechanism(hop),
            negotiates: false,
            ..Hop::new(client, front, back)
        })
    }

    fn read_client(&mut self, user: &str, hop: &HopDocument) -> ClientSettings {
        let known = [("kerberos", FirstHop::Kerberos), ("ntlm", FirstHop::Ntlm)];
        ClientSettings {
            first_hop: self.parse_keyword_field(&hop.client_auth, &known).unwrap_or(FirstHop::Kerberos),
            asks_forwardable: hop.client_forwardable.value().copied().unwrap_or(true),
            asks_forwardable_ticket: hop.evidence_forwardable.value().copied(),
            ..ClientSettings::new(user)
        }
    }

    fn read_delegation_mechanism(&mut self, hop: &HopDocument) -> Option<Mechanism> {
        let mut known = vec![("auto", None)];
        known.extend(Mechanism::ALL.map(|mechanism| (mechanism.name(), Some(mechanism))));
        let method = self.parse_keyword_field(&hop.method, &known)??;
        let by_ntlm = hop.client_auth.text() == Some("ntlm");
        if let (Mechanism::ForwardedTgt, true, Some(place)) = (method, by_ntlm, hop.method.place()) {
            self.push_error(
                place,
                "a client that logged on with NTLM has no TGT to forward".to_owned(),
                None,
            );
        }
        Some(method)
    }

    fn read_observations(
        &mut self,
        observed: &Entries<ObservedDocument>,
        notes: &mut Vec<Complaint>,
    ) -> Vec<(KdcMode, ExpectedResult)> {
        let mut recorded = Vec::new();
        for (kdc, observed) in &observed.0 {
            match KdcMode::named(&kdc.value).filter(|mode| mode.is_samba()) {
                Some(mode) => recorded.extend(
                    self.at_location(observed.place)
                        .read_observation(&observed.value)
                        .map(|what| (mode, what)),
                ),
                None => notes.push(Complaint {
                    code: "SYN006",
                    place: kdc.place,
                    message: format!("the unknown KDC `{}` is not compared", kdc.value),
                    help: None,
                    times: 1,
                }),
            }
        }
        recorded
    }

    fn read_outcome(
        &mut self,
        outcome: &Field<String>,
        known: &[(&str, Option<bool>)],
    ) -> Option<Option<bool>> {
        self.required_text(outcome, "outcome")?;
        self.parse_keyword_field(outcome, known)
    }

    fn read_step_kind(&mut self, step: &Field<String>) -> Option<StepKind> {
        self.parse_keyword_field(step, &StepKind::ALL.map(|kind| (kind.name(), kind)))
    }

    fn read_observation(&mut self, observed: &ObservedDocument) -> Option<ExpectedResult> {
        let known = [("ok", Some(true)), ("fail", Some(false))];
        let ok = self.read_outcome(&observed.outcome, &known)??;
        let mechanisms = Mechanism::ALL.map(|mechanism| (mechanism.name(), mechanism));
        let steps = observed
            .steps
            .iter()
            .filter_map(|step| self.at_location(step.place).read_observed_step(&step.value));
        let steps = steps.collect();
        let error = observed.error.value().and_then(|error| self.required_text(&error.name, "name"));
        Some(ExpectedResult::Observed(ObservedResult {
            ok,
            mechanism: self.parse_keyword_field(&observed.mechanism, &mechanisms),
            failed_step: self.read_step_kind(&observed.failed_step),
            error: error.map(str::to_owned),
            sql_sees: observed.sql_sees.text().map(str::to_owned),
            steps,
        }))
    }

    fn read_observed_step(&mut self, step: &StepDocument) -> Option<ObservedStep> {
        self.required_text(&step.step, "step")?;
        self.required_text(&step.result, "result")?;
        let kind = self.read_step_kind(&step.step)?;
        let ok = self.parse_keyword_field(&step.result, &[("ok", true), ("error", false)])?;
        let flags = |ticket: &TicketDocument| ticket.flags.iter().map(|flag| flag.value.clone()).collect();
        let cipher = step.ticket.value().and_then(|ticket| ticket.enctype.text()).map(str::to_owned);
        Some(ObservedStep { kind, ok, flags: step.ticket.value().map(flags), cipher })
    }

    fn read_windows_result(&mut self, windows: &SpecifiedResultDocument) -> Option<ExpectedResult> {
        let known = [("ok", Some(true)), ("fail", Some(false)), ("unknown", None)];
        let Some(ok) = self.read_outcome(&windows.outcome, &known)? else {
            return Some(ExpectedResult::Unknown);
        };
        let established = windows.error_code_established.value().copied().unwrap_or(true);
        let text = |field: &Field<String>| field.text().map(str::to_owned);
        Some(ExpectedResult::Published(DocumentedResult {
            ok,
            failed_step: self.read_step_kind(&windows.failed_step),
            error: text(&windows.error).filter(|_| established),
            ntstatus: text(&windows.ntstatus),
            sql_sees: text(&windows.sql_sees),
            s4u2self_forwardable: windows.s4u2self_forwardable.value().copied(),
            cipher: text(&windows.enctype),
        }))
    }
}
