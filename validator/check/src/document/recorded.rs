//! The keys of a JSON table of recorded Kerberos delegation cases, as `tests/kdc-lab` writes it. A case has
//! the accounts, the attempted logon, the answers of real KDCs, and the documented behavior of Windows.

use serde::Deserialize;

use super::any_value::AnyValue;
use crate::source::Located;
use crate::syntax::field::{Entries, Field};

/// A file of recorded Kerberos delegation cases.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct RecordedDocument {
    /// Descriptions of the Kerberos key distribution centers (KDCs) that were tested. They are accepted but
    /// not used.
    pub environments: Field<AnyValue>,
    /// The recorded Kerberos delegation test cases.
    pub cases: Vec<Located<CaseDocument>>,
}

/// One Kerberos delegation test case, with its observed and documented results.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct CaseDocument {
    /// The unique name of the delegation test case.
    pub id: Field<String>,
    /// A one-line description of the delegation test case.
    pub title: Field<String>,
    /// The category of the delegation test case. It is accepted but not used.
    pub group: Field<AnyValue>,
    /// The accounts whose settings differ from the test domain's defaults.
    pub accounts: Entries<AccountDocument>,
    /// The settings of the Kerberos key distribution center (KDC) in this test case, if they are not the
    /// defaults.
    pub kdc: Field<KdcDocument>,
    /// The Kerberos double hop that the test case attempts.
    pub hop: Field<HopDocument>,
    /// The results that were observed for this test case, by the name of the Kerberos KDC that was tested.
    pub observed: Entries<ObservedDocument>,
    /// The result that a Kerberos delegation test case should have on Windows, according to Microsoft's
    /// specifications.
    pub windows: Field<SpecifiedResultDocument>,
}

/// The settings of the Kerberos key distribution center (KDC) in a test case.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct KdcDocument {
    /// The Windows update level of the domain controller, as year and month.
    pub windows_update: Field<String>,
    /// The Kerberos encryption types of accounts that specify none of their own.
    pub default_enctypes: Field<u32>,
    /// The encryption types that the KDC allows.
    pub supported_enctypes: Field<u32>,
}

/// The delegation settings of an Active Directory account in one test case.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct AccountDocument {
    /// The userAccountControl flags by name. They replace the default flags.
    pub(crate) flags: Field<Vec<Located<String>>>,
    /// The service principal names (SPNs) registered on the account.
    pub(crate) spns: Vec<Located<String>>,
    /// The account's service principal names (SPNs) that another account has too.
    pub(crate) duplicate_spns: Vec<Located<String>>,
    /// msDS-AllowedToDelegateTo: the SPNs allowed for constrained delegation.
    pub(crate) allowed_to_delegate_to: Vec<Located<String>>,
    /// The accounts that may delegate to this one (msDS-AllowedToActOnBehalfOfOtherIdentity).
    pub(crate) allowed_to_act: Vec<Located<String>>,
    /// Whether the account is in the group Protected Users.
    pub(crate) protected: Field<bool>,
    /// The account's Kerberos encryption types (msDS-SupportedEncryptionTypes). 0 removes the attribute.
    pub(crate) enctypes: Field<u32>,
    /// Whether the account has AES keys.
    pub(crate) aes_keys: Field<bool>,
    /// A state that stops a logon: "locked-out", "expired" or "password-expired".
    pub(crate) state: Field<String>,
}

/// An attempted double hop: a user connects to a front service, which connects to a back service.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct HopDocument {
    /// The user who connects to the first server of the double hop.
    pub user: Field<String>,
    /// The account of the front service, which is the first server in the double hop.
    pub front_account: Field<String>,
    /// The service principal name (SPN) for which the client requests a ticket.
    pub front_spn: Field<String>,
    /// The account of the back service, which is the second server in the double hop.
    pub back_account: Field<String>,
    /// The service principal name (SPN) for which the first server of the double hop requests a ticket to the
    /// second.
    pub back_spn: Field<String>,
    /// The protocol of the first hop: `kerberos` or `ntlm`.
    pub client_auth: Field<String>,
    /// Whether the user asks for a forwardable TGT.
    pub client_forwardable: Field<bool>,
    /// Whether the user asks for a forwardable Kerberos ticket to the first server of the double hop.
    pub evidence_forwardable: Field<bool>,
    /// The Kerberos delegation method that the first server of the double hop uses.
    pub method: Field<String>,
    /// The accounts with whose keys the first server of the double hop can decrypt Kerberos tickets.
    pub front_keys: Field<Vec<Located<String>>>,
    /// The account whose ticket-granting ticket the first server of the double hop uses for delegation
    /// requests (S4U).
    pub s4u_account: Field<String>,
    /// The service name in the Kerberos S4U2Self request, by which a service gets a ticket to itself for a
    /// user.
    pub s4u2self_spn: Field<String>,
    /// Whether the first server's Kerberos request sets the flag for resource-based constrained delegation.
    pub rbcd_bit: Field<bool>,
}

/// The result that one KDC gave for a test case.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct ObservedDocument {
    /// Whether the double hop worked: `ok` or `fail`.
    pub outcome: Field<String>,
    /// The Kerberos delegation mechanism that the first server of the double hop used.
    pub mechanism: Field<String>,
    /// The Kerberos exchange that failed.
    pub failed_step: Field<String>,
    /// The error of the failed exchange.
    pub error: Field<ErrorDocument>,
    /// The user name that the second server of the double hop found in its Kerberos ticket.
    pub sql_sees: Field<String>,
    /// The flags of the last Kerberos ticket issued in the test case. They are not used, because the recorded
    /// exchanges in `steps` have them too.
    pub final_flags: Field<AnyValue>,
    /// The Kerberos exchanges, in order.
    pub steps: Vec<Located<StepDocument>>,
    /// The messages of the directory server while the test case was set up. They are accepted but not used.
    pub directory_notes: Field<AnyValue>,
}

/// A recorded Kerberos error, from a key distribution center or a service.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct ErrorDocument {
    /// The numeric Kerberos error code. It is not used, because `name` is equivalent.
    pub code: Field<AnyValue>,
    /// The name of the Kerberos error, such as `KDC_ERR_BADOPTION`.
    pub name: Field<String>,
    /// The numeric NTSTATUS code that came with the Kerberos error. The key is accepted but not used.
    pub ntstatus: Field<AnyValue>,
    /// The name of the NTSTATUS code that came with the Kerberos error. It is not used, because Samba's KDC
    /// rarely sends one.
    pub ntstatus_name: Field<AnyValue>,
    /// The message text of the recorded Kerberos error. The key is accepted but not used.
    pub text: Field<AnyValue>,
}

/// One recorded Kerberos exchange.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct StepDocument {
    /// The name of the Kerberos exchange.
    pub step: Field<String>,
    /// Whether the Kerberos exchange worked: `ok` or `error`.
    pub result: Field<String>,
    /// The Kerberos ticket that was issued in this exchange.
    pub ticket: Field<TicketDocument>,
    /// The error that this Kerberos exchange returned. It is not used, because the test case's result has it
    /// too.
    pub error: Field<AnyValue>,
    /// The account whose key decrypted the ticket. It is accepted but not used.
    pub opened_with: Field<AnyValue>,
    /// The user that the recorded Kerberos ticket was issued for. The key is accepted but not used.
    pub client: Field<AnyValue>,
    /// The flags of the Kerberos ticket that this exchange decrypted. They are not used, because the exchange
    /// that issued the ticket has them too.
    pub flags: Field<AnyValue>,
}

/// A Kerberos ticket that a KDC issued.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct TicketDocument {
    /// The service that the recorded Kerberos ticket is for. The key is accepted but not used.
    #[serde(rename = "for")]
    pub service: Field<AnyValue>,
    /// The user that the recorded Kerberos ticket was issued for. The key is accepted but not used.
    pub client: Field<AnyValue>,
    /// The ticket flags, such as forwardable.
    pub flags: Vec<Located<String>>,
    /// The encryption type of a service ticket.
    pub enctype: Field<String>,
}

/// The result that a Kerberos delegation test case should have on Windows, according to Microsoft's
/// specifications.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct SpecifiedResultDocument {
    /// Whether the double hop works: `ok`, `fail` or `unknown`.
    pub outcome: Field<String>,
    /// The Kerberos exchange at which the double hop should fail on Windows.
    pub failed_step: Field<String>,
    /// The name of the Kerberos error.
    pub error: Field<String>,
    /// Whether Microsoft's specifications say exactly which Kerberos error Windows returns. Default: true.
    pub error_code_established: Field<bool>,
    /// The NTSTATUS code that comes with the error.
    pub ntstatus: Field<String>,
    /// The user name that the second server of the double hop should find in its Kerberos ticket.
    pub sql_sees: Field<String>,
    /// Whether the ticket from S4U2Self is forwardable.
    pub s4u2self_forwardable: Field<bool>,
    /// The encryption type that the last Kerberos ticket of the double hop should have on Windows.
    pub enctype: Field<String>,
    /// The sections of Microsoft's specifications from which the Windows result is derived. The key is
    /// accepted but not used.
    pub basis: Field<AnyValue>,
    /// The reason why the result on Windows is unknown. It is accepted but not used.
    pub why: Field<AnyValue>,
    /// Whether the results observed on the tested KDCs agree with the one that Microsoft specifies for
    /// Windows. The key is accepted but not used.
    pub agrees: Field<AnyValue>,
}
