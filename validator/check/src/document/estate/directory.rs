//! The estate keys for clients and Active Directory accounts.

use schemars::JsonSchema;
use serde::Deserialize;

use crate::document::values::Flag;
use crate::source::Located;
use crate::syntax::field::Field;

/// A user on a client computer. A client that starts a `call` and has no `connects-to` does not use SSIS.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct ClientDocument {
    /// A name for the client. Required.
    pub name: Field<String>,
    /// The computer that the user works on: a node's name, or any other. Default: the client's name.
    pub computer: Field<String>,
    /// The account of the user. Default: the client's name.
    pub user: Field<String>,
    /// The Windows groups that the user is in. Permissions in `dcom-access` and `grant` apply through these
    /// too.
    pub groups: Vec<Located<String>>,
    /// The server name typed in Management Studio: a node, the DnsName of a network name, or `localhost`, `.`
    /// and `(local)` for the client's own computer. A full DNS name and the `address` of an IP Address
    /// resource work too. Default: the network name that the SSIS resource depends on, else one of its role.
    /// Outside the cluster: that of SQL Server, else the first node with SSIS.
    pub connects_to: Field<String>,
    /// How the client logs on to the service: "negotiate" (Kerberos, else NTLM), "kerberos" or "ntlm".
    /// Default "negotiate".
    pub authentication: Field<String>,
    /// Whether the client asks for forwardable Kerberos tickets, as Windows does. Default 1.
    pub forwardable: Field<Flag>,
    /// Whether Credential Guard is on. Default 0. Windows turns it on by default from Windows 11 22H2 and
    /// Windows Server 2025 on.
    pub credential_guard: Field<Flag>,
    /// The impersonation level that the client allows: "anonymous", "identify", "impersonate" or "delegate".
    /// Default "delegate" (assumed): what Management Studio asks for is not documented.
    pub impersonation_level: Field<String>,
    /// The services to which the client program forwards the user's Kerberos ticket-granting ticket:
    /// "if-trusted" (as Windows), "never" (Edge without a policy, some libraries) or "always" (MIT Kerberos
    /// with delegation on). Default "if-trusted".
    pub forwards_ticket: Field<String>,
    /// The operating system of the computer, for the commands of a fix: "windows" or "linux". Default:
    /// "windows", unless the other keys have values that only MIT Kerberos has.
    pub system: Field<String>,
}

/// The Active Directory settings for delegation. Anything left out is assumed to be as after setup, and the
/// result says so.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct DirectoryDocument {
    /// The DNS name of the Active Directory domain. Without it, hosts have short names only.
    pub domain: Field<String>,
    /// The newest Windows update on any domain controller, as year and month: "2025-12". Default: the newest
    /// that callboard knows.
    pub kdc_update: Field<String>,
    /// DefaultDomainSupportedEncTypes in the registry of the domain controllers. Default: not set.
    pub default_domain_supported_enc_types: Field<u32>,
    /// The policy "Configure encryption types allowed for Kerberos" of the domain controllers, as a number:
    /// 24 is AES only. Default: all types.
    pub kdc_supported_enc_types: Field<u32>,
    /// Whether the domain accepts NTLM: "allowed" or "blocked". Default: "allowed".
    pub ntlm: Field<String>,
    /// The Active Directory accounts of users, computers and services.
    pub account: Vec<Located<AccountDocument>>,
    /// The trusts with other domains. Without any, all accounts are in one domain.
    pub trust: Vec<Located<TrustDocument>>,
    /// The service principal names (SPNs) of which every holder is among the accounts, as `setspn -Q` shows them.
    pub searched_spns: Vec<Located<String>>,
}

/// A trust between two domains. The last three keys hold for the stated direction only.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct TrustDocument {
    /// The DNS name of the users' domain. Required.
    pub trusted: Field<String>,
    /// The DNS name of the servers' domain. Default: `directory.domain`.
    pub trusting: Field<String>,
    /// The kind of trust: "within-forest", "forest" or "external". Required.
    pub kind: Field<String>,
    /// Whether there is no trust in the other direction. Default 0.
    pub one_way: Field<Flag>,
    /// EnableTGTDelegation: whether the users' ticket-granting tickets may be forwarded to the trusting forest.
    /// Default 0.
    pub enable_tgt_delegation: Field<Flag>,
    /// Whether users need the right to authenticate on each server of the trusting side. Default 0.
    pub selective_authentication: Field<Flag>,
    /// Further DNS suffixes that the trusted forest routes to the trusting one. Default: none.
    pub name_suffixes: Field<Vec<Located<String>>>,
}

/// An Active Directory account. The keys are named after its attributes.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub struct AccountDocument {
    /// sAMAccountName: the logon name of the account. The names of computers, network names and managed
    /// service accounts end in `$`. An account of another domain is written as `WEST\name`.
    pub name: Field<String>,
    /// The kind of account: "user", "computer", "virtual-computer-object" (of a network name) or
    /// "managed-service-account". Default: derived from the name.
    pub kind: Field<String>,
    /// userAccountControl: the account's flags by name, such as "TRUSTED_FOR_DELEGATION" or "NOT_DELEGATED".
    /// The flags that follow from `kind` need not be listed.
    pub user_account_control: Field<Vec<Located<String>>>,
    /// servicePrincipalName: the Kerberos service principal names (SPNs) of the account. Default: the `HOST/`
    /// names of a computer or network name; for SQL Server's account, the instance's names (assumed).
    pub service_principal_name: Field<Vec<Located<String>>>,
    /// msDS-AllowedToDelegateTo: the service principal names (SPNs) to which the account may delegate
    /// (constrained delegation).
    pub ms_ds_allowed_to_delegate_to: Field<Vec<Located<String>>>,
    /// msDS-AllowedToActOnBehalfOfOtherIdentity: the accounts and groups that may delegate to this account
    /// (resource-based constrained delegation).
    pub ms_ds_allowed_to_act_on_behalf_of_other_identity: Field<Vec<Located<String>>>,
    /// memberOf: the groups that the account is in, such as "Protected Users".
    pub member_of: Field<Vec<Located<String>>>,
    /// msDS-SupportedEncryptionTypes: 4 is RC4, 24 is AES, 28 is both, 0 is not set. Default: 28 for
    /// computers and managed service accounts, not set for users.
    pub ms_ds_supported_encryption_types: Field<u32>,
    /// Whether the account has AES keys. It has none if its password was last set before the domain supported
    /// AES. Default: true.
    pub has_aes_keys: Field<Flag>,
    /// Whether any service may read this user's tokenGroupsGlobalAndUniversal. If not, protocol transition
    /// needs membership in the Windows Authorization Access Group. Default: true.
    pub token_groups_readable: Field<Flag>,
    /// The accounts and groups that are allowed to authenticate to this account over a trust with selective
    /// authentication. Default: not known.
    pub allowed_to_authenticate: Field<Vec<Located<String>>>,
    /// Whether the directory has the account. `import` sets it to false if a search did not find it. Default: true.
    pub exists: Field<Flag>,
    /// The lists of this account that were not read, or only in part; "name" if that is only its common name (CN).
    pub unknown: Vec<Located<String>>,
    /// Whether the account is locked out, so that it cannot log on or start a service. Default 0.
    pub locked_out: Field<Flag>,
    /// Whether the account has expired, so that it cannot log on or start a service. Default 0.
    pub expired: Field<Flag>,
    /// Whether the password has expired or must be changed, so that the account cannot log on or start a service.
    /// Default 0.
    pub password_expired: Field<Flag>,
}

impl AccountDocument {
    /// The entry of `unknown` which says that the logon name was not read.
    pub const UNKNOWN_NAME: &str = "name";

    pub(crate) fn has_only_common_name(&self) -> bool {
        self.unknown.iter().any(|key| key.value == Self::UNKNOWN_NAME)
    }
}
