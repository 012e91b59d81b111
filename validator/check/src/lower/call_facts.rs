//! Records which facts about its chains of calls an estate states, so that the others can be named as defaults.

use callboard_sim::delegation::trust::Trust;
use callboard_sim::model::call::{CallGraph, NameDoubt, short_host_name};
use callboard_sim::model::fact::{ChainFact as Fact, FactOwner, FactSet};
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};

use super::Lowering;
use crate::document::call::{CallDocument, CalledServiceDocument, LogonCheckDocument};
use crate::document::estate::{AccountDocument, ClientDocument, DirectoryDocument, TrustDocument};
use crate::document::keys::Key;
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::survey::directory::account_name;
use crate::survey::same_name;
use crate::words::accounts::Account;

/// The lists of an account, which it can name under `unknown`.
const LISTS: [Fact; 6] = [
    Fact::AccountControl,
    Fact::Spns,
    Fact::AllowedToDelegateTo,
    Fact::AllowedToAct,
    Fact::AllowedToAuthenticate,
    Fact::MemberOf,
];

/// Defines [`Key::of_fact`], and for each kind of table a function that lists the facts which it states. A row has
/// a fact, its key, and the fields that state it.
macro_rules! facts {
    ($($name:ident($document:ty) { $($fact:ident, $key:ident, [$($field:ident),*];)+ })+) => {
        $(fn $name(document: &$document) -> impl Iterator<Item = Fact> {
            [$($(document.$field.0.is_some().then_some(Fact::$fact),)*)+].into_iter().flatten()
        })+

        impl Key {
            /// Returns the key by which an estate states a fact about a chain of calls.
            pub fn of_fact(fact: Fact) -> Key {
                match fact {
                    $($(Fact::$fact => Key::$key,)+)+
                }
            }
        }
    };
}

facts! {
    of_directory(DirectoryDocument) {
        KdcUpdate, KdcUpdate, [kdc_update];
        DefaultEncTypes, DefaultEncTypes, [default_domain_supported_enc_types];
        KdcEncTypes, KdcEncTypes, [kdc_supported_enc_types];
        Ntlm, Ntlm, [ntlm];
        // Each entry of this key states the fact for one SPN.
        SpnHolders, SearchedSpns, [];
    }
    of_trust(TrustDocument) {
        OneWay, OneWay, [one_way];
        TgtDelegation, EnableTgtDelegation, [enable_tgt_delegation];
        SelectiveAuthentication, SelectiveAuthentication, [selective_authentication];
        NameSuffixes, NameSuffixes, [name_suffixes];
    }
    of_account(AccountDocument) {
        AccountControl, UserAccountControl, [user_account_control];
        Spns, ServicePrincipalName, [service_principal_name];
        AllowedToDelegateTo, AllowedToDelegateTo, [ms_ds_allowed_to_delegate_to];
        AllowedToAct, AllowedToAct, [ms_ds_allowed_to_act_on_behalf_of_other_identity];
        AllowedToAuthenticate, AllowedToAuthenticate, [allowed_to_authenticate];
        MemberOf, MemberOf, [member_of];
        EncTypes, EncryptionTypes, [ms_ds_supported_encryption_types];
        HasAesKeys, HasAesKeys, [has_aes_keys];
        TokenGroupsReadable, TokenGroupsReadable, [token_groups_readable];
        LockedOut, LockedOut, [locked_out];
        AccountExpired, AccountExpired, [expired];
        PasswordExpired, PasswordExpired, [password_expired];
    }
    of_client(ClientDocument) {
        User, User, [user];
        Computer, Computer, [computer];
        Forwardable, Forwardable, [forwardable];
        CredentialGuard, CredentialGuard, [credential_guard];
        ImpersonationLevel, ImpersonationLevel, [impersonation_level];
        ForwardsTicket, ForwardsTicket, [forwards_ticket];
    }
    of_service(CalledServiceDocument) {
        ServiceAccount, CalledServiceAccount, [account];
        AcceptedProtocols, AcceptedAuthentication, [authentication];
        Port, CalledServicePort, [port];
        Instance, CalledServiceInstance, [instance];
        KernelMode, UseKernelMode, [use_kernel_mode];
        AppPoolCredentials, UseAppPoolCredentials, [use_app_pool_credentials];
    }
    of_call(CallDocument) {
        Host, CallHost, [host];
        CnameOf, CnameOf, [cname_of];
        CallAs, CallAs, [acts_as, login];
        OfferedProtocol, OfferedAuthentication, [authentication];
        IncludePortInSpn, IncludePortInSpn, [include_port_in_spn];
        AutomaticLogon, AutomaticLogon, [automatic_logon];
        ExecuteAs, ExecuteAs, [execute_as];
        Driver, CallDriver, [driver];
    }
}

fn add(set: &mut FactSet, owner: &FactOwner, facts: impl IntoIterator<Item = Fact>) {
    facts.into_iter().for_each(|fact| set.insert(owner, fact));
}

impl Lowering<'_, '_> {
    pub(super) fn lower_call_facts(&mut self, graph: &mut CallGraph) {
        self.lower_account_facts(graph);
        self.note_unfamiliar_domains(graph);
        let checks = &self.survey.document.logon_check;
        graph.checks = checks.iter().filter_map(|check| self.lower_check(check)).collect();
        let (survey, stated) = (self.survey, &mut graph.stated_facts);
        let directory = &survey.document.directory;
        add(stated, &FactOwner::Directory, of_directory(directory));
        for spn in &directory.searched_spns {
            stated.insert(&FactOwner::Spn(spn.value.trim().to_owned()), Fact::SpnHolders);
        }
        // An invalid trust shifts the others, but then the estate is not simulated.
        for (Trust { direction, .. }, table) in survey.trusts.all().iter().zip(&directory.trust) {
            add(stated, &FactOwner::Trust(direction.clone()), of_trust(&table.value));
        }
        for client in survey.calling_clients.iter().map(|client| &client.value) {
            let name = client.name.text().unwrap_or_default().trim();
            add(stated, &FactOwner::Client(name.to_owned()), of_client(client));
        }
        // A client states this for its user's account, even if it makes no call.
        for client in survey.calling_clients.iter().chain(&survey.document.client).map(|client| &client.value)
        {
            let name = client.name.text().unwrap_or_default().trim();
            let user = account_name(&survey.trusts, client.user.text().unwrap_or(name));
            let is_protected =
                client.groups.iter().any(|group| group.value.to_lowercase().ends_with("protected users"));
            add(stated, &FactOwner::Account(user), is_protected.then_some(Fact::MemberOf));
        }
        for service in survey.document.service.iter().map(|service| &service.value) {
            let owner = FactOwner::Service(service.name.text().unwrap_or_default().trim().to_owned());
            add(stated, &owner, of_service(service));
        }
        for service in &graph.services {
            // A resource states these for its service.
            let given = [service.port.map(|_| Fact::Port), service.resource.map(|_| Fact::Instance)];
            add(stated, &FactOwner::Service(service.name.clone()), given.into_iter().flatten());
        }
        for call in &graph.calls {
            add(
                stated,
                &FactOwner::Call(call.index_in_file),
                of_call(&survey.document.call[call.index_in_file].value),
            );
        }
    }

    fn note_unfamiliar_domains(&self, graph: &mut CallGraph) {
        let survey = self.survey;
        let Some(own) = survey.document.directory.domain.text() else { return };
        let users = survey.calling_clients.iter().map(|client| &client.value.user);
        let services = survey.document.service.iter().map(|service| &service.value.account);
        let logins = survey.document.call.iter().map(|call| &call.value.login);

        for written in users.chain(services).chain(logins).filter_map(|field| field.text()) {
            let domain = Account::of(written).domain;
            let is_own = ["", own, short_host_name(own)].iter().any(|name| same_name(name, domain));
            if !is_own && !survey.trusts.knows(domain) {
                graph.doubtful_names.push((account_name(&survey.trusts, written), NameDoubt::OtherDomain));
            }
        }
    }

    fn lower_check(&mut self, table: &Located<LogonCheckDocument>) -> Option<LogonCheck> {
        let document = &table.value;
        if document.kind.0.is_none() || document.passed.0.is_none() {
            self.reader.report_missing(
                &["kind", "passed"],
                "logon-check",
                table.place,
                "a logon check needs `kind` and `passed`",
                "write, for example, `kind = \"clock\"` and `passed = true`",
            );
        }
        Some(LogonCheck {
            kind: self.parse_optional_keyword(&document.kind, CheckKind::NAMED)?,
            computer: self.parse_host_name(&document.computer),
            target: document.target.text().map(|target| target.trim().to_owned()),
            account: document.account.text().map(|account| account_name(&self.survey.trusts, account)),
            passed: document.passed.value()?.0,
            detail: document.detail.text().map(str::to_owned),
        })
    }

    fn lower_account_facts(&mut self, graph: &mut CallGraph) {
        let accounts = &self.survey.document.directory.account;
        if accounts.is_empty() {
            return;
        }
        let names = self.survey.account_names();
        for account in accounts.iter().map(|account| &account.value) {
            let Some(name) = names.resolve_account(account) else { continue };
            if account.has_only_common_name() {
                graph.doubtful_names.push((name.clone(), NameDoubt::CommonName));
            }

            let owner = FactOwner::Account(name);
            for written in account.unknown.iter().filter(|key| key.value != AccountDocument::UNKNOWN_NAME) {
                match LISTS.iter().find(|fact| same_name(Key::of_fact(**fact).name(), &written.value)) {
                    Some(fact) => graph.unread_facts.insert(&owner, *fact),
                    None => report_unknown_name(
                        self.reader,
                        "list of an account",
                        written.as_ref(),
                        LISTS.iter().map(|fact| Key::of_fact(*fact).name()),
                    ),
                }
            }
            let whole = of_account(account).filter(|fact| !graph.unread_facts.contains(&owner, *fact));
            add(&mut graph.stated_facts, &owner, whole);
        }
    }
}
