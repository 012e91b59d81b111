//! Records which facts about its chains of calls an estate states, so that the others can be named as defaults.

use callboard_sim::delegation::trust::Trust;
use callboard_sim::model::call::CallGraph;
use callboard_sim::model::fact::{ChainFact as Fact, FactOwner, FactSet};

use super::Lowering;
use crate::document::call::{CallDocument, CalledServiceDocument};
use crate::document::estate::{AccountDocument, ClientDocument, DirectoryDocument, TrustDocument};
use crate::document::keys::Key;
use crate::reader::names::report_unknown_name;
use crate::survey::directory::account_name;
use crate::survey::same_name;

/// The lists of an account, which it can name under `unknown`.
const LISTS: [(Key, Fact); 6] = [
    (Key::UserAccountControl, Fact::AccountControl),
    (Key::ServicePrincipalName, Fact::Spns),
    (Key::AllowedToDelegateTo, Fact::AllowedToDelegateTo),
    (Key::AllowedToAct, Fact::AllowedToAct),
    (Key::AllowedToAuthenticate, Fact::AllowedToAuthenticate),
    (Key::MemberOf, Fact::MemberOf),
];

/// Defines a function that lists the facts whose keys a kind of table has.
macro_rules! stated {
    ($name:ident($document:ty): $($field:ident => $fact:ident),+) => {
        fn $name(document: &$document) -> impl Iterator<Item = Fact> {
            [$(document.$field.0.is_some().then_some(Fact::$fact)),+].into_iter().flatten()
        }
    };
}

stated!(of_directory(DirectoryDocument): kdc_update => KdcUpdate, default_domain_supported_enc_types => DefaultEncTypes,
    kdc_supported_enc_types => KdcEncTypes, ntlm => Ntlm);
stated!(of_trust(TrustDocument): one_way => OneWay, enable_tgt_delegation => TgtDelegation,
    selective_authentication => SelectiveAuthentication, name_suffixes => NameSuffixes);
stated!(of_account(AccountDocument): user_account_control => AccountControl, service_principal_name => Spns,
    ms_ds_allowed_to_delegate_to => AllowedToDelegateTo, ms_ds_allowed_to_act_on_behalf_of_other_identity => AllowedToAct,
    allowed_to_authenticate => AllowedToAuthenticate, member_of => MemberOf,
    ms_ds_supported_encryption_types => EncTypes, has_aes_keys => HasAesKeys, token_groups_readable => TokenGroupsReadable);
stated!(of_client(ClientDocument): user => User, computer => Computer, forwardable => Forwardable,
    credential_guard => CredentialGuard, impersonation_level => ImpersonationLevel, forwards_ticket => ForwardsTicket);
stated!(of_service(CalledServiceDocument): account => ServiceAccount, authentication => AcceptedProtocols, port => Port,
    instance => Instance, use_kernel_mode => KernelMode, use_app_pool_credentials => AppPoolCredentials);
stated!(of_call(CallDocument): host => Host, cname_of => CnameOf, acts_as => CallAs, login => CallAs,
    authentication => OfferedProtocol, include_port_in_spn => IncludePortInSpn, automatic_logon => AutomaticLogon,
    execute_as => ExecuteAs);

fn add(set: &mut FactSet, owner: &FactOwner, facts: impl IntoIterator<Item = Fact>) {
    facts.into_iter().for_each(|fact| set.insert(owner, fact));
}

impl Lowering<'_, '_> {
    pub(super) fn lower_call_facts(&mut self, graph: &mut CallGraph) {
        self.lower_account_facts(graph);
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

    fn lower_account_facts(&mut self, graph: &mut CallGraph) {
        let accounts = &self.survey.document.directory.account;
        if accounts.is_empty() {
            return;
        }
        let names = self.survey.account_names();
        for account in accounts.iter().map(|account| &account.value) {
            let Some(owner) = names.resolve_account(account).map(FactOwner::Account) else { continue };
            for written in &account.unknown {
                match LISTS.iter().find(|(key, _)| same_name(key.name(), &written.value)) {
                    Some((_, fact)) => graph.unread_facts.insert(&owner, *fact),
                    None => report_unknown_name(
                        self.reader,
                        "list of an account",
                        written.as_ref(),
                        LISTS.iter().map(|(key, _)| key.name()),
                    ),
                }
            }
            let whole = of_account(account).filter(|fact| !graph.unread_facts.contains(&owner, *fact));
            add(&mut graph.stated_facts, &owner, whole);
        }
    }
}
