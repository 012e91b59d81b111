//! Converts the Active Directory domain to the simulator's model: its accounts, the account of SQL Server,
//! and how clients authenticate.

use std::collections::HashSet;
use std::sync::Arc;

use callboard_sim::delegation::account::{AccountKind, UserAccountControl};
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::delegation::forwarded_tgt::TgtForwarding;
use callboard_sim::delegation::hop::{self, FirstHop, ImpersonationLevel};
use callboard_sim::delegation::policy::{DomainPolicy, KdcUpdate, NtlmPolicy};
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::domain::{Domain, StatedAccount};
use callboard_sim::model::service::NetworkIdentity;

use super::Lowering;
use crate::document::estate::{AccountDocument, ClientDocument, DirectoryDocument};
use crate::source::Located;
use crate::survey::directory::{AccountNameResolver, account_name, strip_domain};
use crate::survey::{folded, same_name};
use crate::syntax::field::Field;
use crate::syntax::nearest::nearest;

const FIRST_HOP_PROTOCOLS: [(&str, FirstHop); 3] =
    [("negotiate", FirstHop::Negotiate), ("kerberos", FirstHop::Kerberos), ("ntlm", FirstHop::Ntlm)];

const IMPERSONATION_LEVELS: [(&str, ImpersonationLevel); 4] = [
    ("anonymous", ImpersonationLevel::Anonymous),
    ("identify", ImpersonationLevel::Identify),
    ("impersonate", ImpersonationLevel::Impersonate),
    ("delegate", ImpersonationLevel::Delegate),
];

const ACCOUNT_KINDS: [(&str, Option<AccountKind>); 4] = [
    ("user", Some(AccountKind::User)),
    ("computer", Some(AccountKind::Computer)),
    ("virtual-computer-object", Some(AccountKind::VirtualComputerObject)),
    ("managed-service-account", Some(AccountKind::ManagedServiceAccount)),
];

const NTLM_POLICIES: [(&str, NtlmPolicy); 2] =
    [("allowed", NtlmPolicy::Allowed), ("blocked", NtlmPolicy::Blocked)];

#[doc(hidden)]
pub const PROTECTED_USERS_GROUP: &str = "Protected Users";

impl Lowering<'_, '_> {
    /// Converts a client's user account, with its authentication and Kerberos delegation settings, to the
    /// simulator's model.
    pub(super) fn lower_credentials(&mut self, user: &str, document: &ClientDocument) -> hop::ClientSettings {
        hop::ClientSettings {
            first_hop: self.keyword_or_default(
                &document.authentication,
                &FIRST_HOP_PROTOCOLS,
                FirstHop::Negotiate,
            ),
            asks_forwardable: self.flag_or_default(&document.forwardable, true),
            level: self.keyword_or_default(
                &document.impersonation_level,
                &IMPERSONATION_LEVELS,
                ImpersonationLevel::Delegate,
            ),
            credential_guard: self.flag_or_default(&document.credential_guard, false),
            tgt_forwarding: self.keyword_or_default(
                &document.forwards_ticket,
                &TgtForwarding::NAMED,
                TgtForwarding::IfTrusted,
            ),
            ..hop::ClientSettings::new(account_name(&self.survey.trusts, user))
        }
    }

    /// Returns the service account of a SQL Server failover cluster instance. If the estate states none, it
    /// is the account that has the instance's service principal name.
    pub(super) fn sql_service_identity(&self, index: usize, host: &str, instance: &str) -> NetworkIdentity {
        if let Some(account) = self.survey.clustered_sql_account(index, instance) {
            return self.survey.trusts.identity_of(account);
        }
        let is_own =
            |parts: SpnParts<'_>| same_name(parts.class, "MSSQLSvc") && same_name(parts.short_host(), host);
        let mut stated = self.survey.declared_spns().into_iter();
        let owner = stated
            .find(|spn| SpnParts::parse(spn.spn.value).is_some_and(is_own))
            .map(|spn| spn.owner_account);
        NetworkIdentity::Account(
            owner.unwrap_or_else(|| format!("account of {}", self.survey.resources[index].name.value)),
        )
    }

    /// Converts the estate's `[directory]` table to the simulator's model of the Active Directory domain.
    pub(super) fn lower_domain(&mut self) -> Domain {
        let document = &self.survey.document.directory;
        let dns_name = document.domain.text().map(|name| name.trim().trim_matches('.').to_owned());
        let mut stated: Vec<StatedAccount> = Vec::new();
        let mut names = HashSet::new();
        if !document.account.is_empty() {
            let known = self.survey.account_names();
            stated.extend(
                document.account.iter().filter_map(|account| self.lower_account(account, &known, &mut names)),
            );
        }
        let is_protected = |group: &String| same_name(&strip_domain(group), PROTECTED_USERS_GROUP);
        let protected =
            self.survey.clients.iter().filter(|client| client.principals.iter().any(is_protected));
        let mut users = HashSet::new();
        for name in protected.map(|client| account_name(&self.survey.trusts, &client.user)) {
            users.insert(folded(&name));
            if names.insert(folded(&name)) {
                stated.push(StatedAccount { name, ..StatedAccount::default() });
            }
        }
        for account in &mut stated {
            account.protected |= users.contains(&folded(&account.name));
        }
        let mut domain = Domain::new(dns_name.filter(|name| !name.is_empty()), stated);
        domain.controller_policy = self.lower_domain_policy(document);
        domain.trusts = Arc::clone(&self.survey.trusts);
        domain.searched_spns = trimmed_strings(&document.searched_spns);
        domain
    }

    fn lower_domain_policy(&mut self, document: &DirectoryDocument) -> DomainPolicy {
        DomainPolicy {
            kdc_update: self.parse_kdc_update(&document.kdc_update),
            default_enc_types: encryption_types(&document.default_domain_supported_enc_types),
            allowed_enc_types: encryption_types(&document.kdc_supported_enc_types),
            ntlm: self.keyword_or_default(&document.ntlm, &NTLM_POLICIES, NtlmPolicy::Allowed),
        }
    }

    fn parse_kdc_update(&mut self, field: &Field<String>) -> Option<KdcUpdate> {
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

    fn lower_account(
        &mut self,
        document: &Located<AccountDocument>,
        known: &AccountNameResolver,
        names: &mut HashSet<String>,
    ) -> Option<StatedAccount> {
        let Some((name, wanted)) = document.value.name.located().zip(known.resolve_account(&document.value))
        else {
            let help = "set `name` to its sAMAccountName";
            self.reader.report_missing(
                &["name"],
                "account",
                document.place,
                "an account of the directory has no `name`",
                help,
            );
            return None;
        };
        if !names.insert(folded(&wanted)) {
            let message = format!("the account `{wanted}` is listed twice");
            self.reader.report("SYN003", wanted, name.place, message).help("list each account once");
            return None;
        }
        let document = &document.value;
        let kind = self.keyword_or_default(&document.kind, &ACCOUNT_KINDS, None);
        let may_act = trimmed_strings_of_field(&document.ms_ds_allowed_to_act_on_behalf_of_other_identity);
        let is_protected = |group: &String| same_name(logon_name(group), PROTECTED_USERS_GROUP);
        let (protected, groups): (Vec<_>, Vec<_>) = trimmed_strings_of_field(&document.member_of)
            .iter()
            .map(|group| account_name(&self.survey.trusts, group))
            .partition(is_protected);
        let states = [
            (AccountState::LockedOut, &document.locked_out),
            (AccountState::Expired, &document.expired),
            (AccountState::PasswordExpired, &document.password_expired),
        ];
        let states = states
            .into_iter()
            .filter(|(_, field)| self.flag_or_default(field, false))
            .map(|(state, _)| state)
            .collect();
        Some(StatedAccount {
            name: wanted,
            kind,
            flags: self.parse_account_flags(&document.user_account_control),
            spns: document.service_principal_name.value().map(|stated| trimmed_strings(stated)),
            allowed_to_delegate_to: trimmed_strings_of_field(&document.ms_ds_allowed_to_delegate_to),
            allowed_to_act: may_act.iter().map(|name| known.resolve_name(name)).collect(),
            protected: !protected.is_empty(),
            is_missing: document.exists.value().is_some_and(|flag| !flag.0),
            groups,
            states,
            encryption_types: encryption_types(&document.ms_ds_supported_encryption_types),
            has_aes_keys: document.has_aes_keys.value().map(|flag| flag.0),
            token_groups_readable: document.token_groups_readable.value().map(|flag| flag.0),
            allowed_to_authenticate: document
                .allowed_to_authenticate
                .value()
                .map(|names| names.iter().map(|name| known.resolve_name(&name.value)).collect()),
        })
    }

    fn parse_account_flags(&mut self, stated: &Field<Vec<Located<String>>>) -> UserAccountControl {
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

fn encryption_types(field: &Field<u32>) -> Option<EncTypes> {
    field.value().copied().map(EncTypes::from_bits)
}

fn trimmed_strings_of_field(field: &Field<Vec<Located<String>>>) -> Vec<String> {
    field.value().map_or_default(|stated| trimmed_strings(stated))
}

fn trimmed_strings(stated: &[Located<String>]) -> Vec<String> {
    stated.iter().map(|text| text.value.trim().to_owned()).collect()
}
