//! The domain: what the estate states of its accounts, as whom SQL Server runs, and how clients come.

use std::collections::HashSet;

use callboard_sim::delegation::account::{AccountKind, UserAccountControl};
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::delegation::forwarded_tgt::Forwarding;
use callboard_sim::delegation::hop::{self, FirstHop, ImpersonationLevel};
use callboard_sim::delegation::policy::{DomainPolicy, KdcUpdate, NtlmPolicy};
use callboard_sim::delegation::spn::Parts;
use callboard_sim::model::domain::{Domain, StatedAccount};
use callboard_sim::model::service::NetworkIdentity;

use super::Lowering;
use crate::document::estate::{AccountDocument, ClientDocument, DirectoryDocument};
use crate::source::Located;
use crate::survey::directory::{AccountNames, without_domain};
use crate::survey::{folded, same_name};
use crate::syntax::field::Field;
use crate::syntax::nearest::nearest;

const FIRST_HOPS: [(&str, FirstHop); 3] =
    [("negotiate", FirstHop::Negotiate), ("kerberos", FirstHop::Kerberos), ("ntlm", FirstHop::Ntlm)];

const LEVELS: [(&str, ImpersonationLevel); 4] = [
    ("anonymous", ImpersonationLevel::Anonymous),
    ("identify", ImpersonationLevel::Identify),
    ("impersonate", ImpersonationLevel::Impersonate),
    ("delegate", ImpersonationLevel::Delegate),
];

const KINDS: [(&str, Option<AccountKind>); 4] = [
    ("user", Some(AccountKind::User)),
    ("computer", Some(AccountKind::Computer)),
    ("virtual-computer-object", Some(AccountKind::VirtualComputerObject)),
    ("managed-service-account", Some(AccountKind::ManagedServiceAccount)),
];

const NTLM_POLICIES: [(&str, NtlmPolicy); 2] =
    [("allowed", NtlmPolicy::Allowed), ("blocked", NtlmPolicy::Blocked)];

const PROTECTED_USERS: &str = "Protected Users";

impl Lowering<'_, '_> {
    /// The user's account, and how its credentials travel.
    pub(super) fn credentials(&mut self, user: &str, document: &ClientDocument) -> hop::Client {
        hop::Client {
            first_hop: self.word(&document.authentication, &FIRST_HOPS, FirstHop::Negotiate),
            asks_forwardable: self.flag(&document.forwardable, true),
            level: self.word(&document.impersonation_level, &LEVELS, ImpersonationLevel::Delegate),
            credential_guard: self.flag(&document.credential_guard, false),
            forwarding: self.word(&document.forwards_ticket, &Forwarding::NAMED, Forwarding::IfTrusted),
            ..hop::Client::new(without_domain(user))
        }
    }

    /// The account of a failover cluster instance. If the estate does not state it, it is the one that has its SPN.
    pub(super) fn sql_identity(&self, index: usize, host: &str, instance: &str) -> NetworkIdentity {
        if let Some(account) = self.survey.clustered_sql_account(index, instance) {
            return NetworkIdentity::of(account);
        }
        let is_own =
            |parts: Parts<'_>| same_name(parts.class, "MSSQLSvc") && same_name(parts.short_host(), host);
        let mut stated = self.survey.stated_spns().into_iter();
        let owner = stated.find(|one| Parts::of(one.spn.value).is_some_and(is_own)).map(|one| one.owner);
        NetworkIdentity::Account(
            owner.unwrap_or_else(|| format!("account of {}", self.survey.resources[index].name.value)),
        )
    }

    /// The domain.
    pub(super) fn domain(&mut self) -> Domain {
        let document = &self.survey.document.directory;
        let dns_name = document.domain.text().map(|name| name.trim().trim_matches('.').to_owned());
        let mut stated: Vec<StatedAccount> = Vec::new();
        let mut names = HashSet::new();
        if !document.account.is_empty() {
            let known = self.survey.account_names();
            stated.extend(
                document.account.iter().filter_map(|account| self.account(account, &known, &mut names)),
            );
        }
        let is_protected = |group: &String| same_name(&without_domain(group), PROTECTED_USERS);
        let protected =
            self.survey.clients.iter().filter(|client| client.principals.iter().any(is_protected));
        let mut users = HashSet::new();
        for name in protected.map(|client| without_domain(&client.user)) {
            users.insert(folded(&name));
            if names.insert(folded(&name)) {
                stated.push(StatedAccount { name, ..StatedAccount::default() });
            }
        }
        for account in &mut stated {
            account.protected |= users.contains(&folded(&account.name));
        }
        let mut domain = Domain::new(dns_name.filter(|name| !name.is_empty()), stated);
        domain.policy = self.domain_policy(document);
        domain
    }

    fn domain_policy(&mut self, document: &DirectoryDocument) -> DomainPolicy {
        DomainPolicy {
            kdc_update: self.kdc_update(&document.kdc_update),
            default_enc_types: enc_types(&document.default_domain_supported_enc_types),
            allowed_enc_types: enc_types(&document.kdc_supported_enc_types),
            ntlm: self.word(&document.ntlm, &NTLM_POLICIES, NtlmPolicy::Allowed),
        }
    }

    fn kdc_update(&mut self, field: &Field<String>) -> Option<KdcUpdate> {
        let written = field.located()?;
        match written.value.parse::<KdcUpdate>() {
            Ok(update) => Some(update),
            Err(help) => {
                let message = format!("`{}` is not a valid value for `kdc-update`", written.value);
                self.reader.report("SYN003", written.value, written.place, message).help(help);
                None
            }
        }
    }

    fn account(
        &mut self,
        document: &Located<AccountDocument>,
        known: &AccountNames,
        names: &mut HashSet<String>,
    ) -> Option<StatedAccount> {
        let Some((name, wanted)) = document.value.name.located().zip(known.of(&document.value)) else {
            let help = "set `name` to its sAMAccountName";
            self.reader
                .report("SYN005", "account", document.place, "an account of the directory has no `name`")
                .help(help);
            return None;
        };
        if !names.insert(folded(&wanted)) {
            let message = format!("the account `{wanted}` is listed twice");
            self.reader.report("SYN003", wanted, name.place, message).help("list each account once");
            return None;
        }
        let document = &document.value;
        let kind = self.word(&document.kind, &KINDS, None);
        let may_act = list(&document.ms_ds_allowed_to_act_on_behalf_of_other_identity);
        let is_protected = |group: &String| same_name(group, PROTECTED_USERS);
        let (protected, groups): (Vec<_>, Vec<_>) =
            list(&document.member_of).iter().map(|group| without_domain(group)).partition(is_protected);
        Some(StatedAccount {
            name: wanted,
            kind,
            flags: self.flags(&document.user_account_control),
            spns: document.service_principal_name.value().map(|stated| texts(stated)),
            allowed_to_delegate_to: list(&document.ms_ds_allowed_to_delegate_to),
            allowed_to_act: may_act.iter().map(|name| known.resolve(name)).collect(),
            protected: !protected.is_empty(),
            groups,
            enc_types: enc_types(&document.ms_ds_supported_encryption_types),
            has_aes_keys: document.has_aes_keys.value().map(|flag| flag.0),
            token_groups_readable: document.token_groups_readable.value().map(|flag| flag.0),
        })
    }

    fn flags(&mut self, stated: &Field<Vec<Located<String>>>) -> UserAccountControl {
        let mut flags = UserAccountControl::default();
        for name in stated.value().into_iter().flatten() {
            match UserAccountControl::named(name.value.trim()) {
                Some(bit) => flags = flags.with(bit),
                None => {
                    let names = UserAccountControl::NAMED.map(|(name, _)| name);
                    let help = match nearest(&name.value, names) {
                        Some(near) => format!("did you mean `{near}`?"),
                        None => format!("one of: {}", names.join(", ")),
                    };
                    let message =
                        format!("`{}` is not a userAccountControl flag that callboard knows", name.value);
                    self.reader.report("SYN003", &name.value, name.place, message).help(help);
                }
            }
        }
        flags
    }
}

fn enc_types(field: &Field<u32>) -> Option<EncTypes> {
    field.value().copied().map(EncTypes::from_bits)
}

fn list(field: &Field<Vec<Located<String>>>) -> Vec<String> {
    field.value().map(|stated| texts(stated)).unwrap_or_default()
}

fn texts(stated: &[Located<String>]) -> Vec<String> {
    stated.iter().map(|text| text.value.trim().to_owned()).collect()
}
