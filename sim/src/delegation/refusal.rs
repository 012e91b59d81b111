//! The errors with which a KDC, DCOM or SQL Server refuses a request.

use std::fmt;

/// The Kerberos error codes that the simulation can produce (RFC 4120 7.5.9).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[allow(non_camel_case_types, clippy::upper_case_acronyms, missing_docs, reason = "the names are the RFC's")]
pub enum KrbError {
    KDC_ERR_C_PRINCIPAL_UNKNOWN = 6,
    KDC_ERR_S_PRINCIPAL_UNKNOWN = 7,
    KDC_ERR_POLICY = 12,
    KDC_ERR_BADOPTION = 13,
    KDC_ERR_CLIENT_REVOKED = 18,
    KRB_AP_ERR_BAD_INTEGRITY = 31,
    KRB_AP_ERR_BADMATCH = 36,
    KRB_AP_ERR_MODIFIED = 41,
    KDC_ERR_ETYPE_NOSUPP = 14,
    KDC_ERR_NAME_EXP = 1,
    KDC_ERR_SERVICE_REVOKED = 19,
    KDC_ERR_KEY_EXPIRED = 23,
}

impl KrbError {
    /// The Kerberos errors that concern delegation. [`KrbError::all`] adds those about encryption types and
    /// the states of accounts.
    pub(crate) const ALL: [KrbError; 8] = [
        KrbError::KDC_ERR_C_PRINCIPAL_UNKNOWN,
        KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN,
        KrbError::KDC_ERR_POLICY,
        KrbError::KDC_ERR_BADOPTION,
        KrbError::KDC_ERR_CLIENT_REVOKED,
        KrbError::KRB_AP_ERR_BAD_INTEGRITY,
        KrbError::KRB_AP_ERR_BADMATCH,
        KrbError::KRB_AP_ERR_MODIFIED,
    ];

    /// Iterates over every Kerberos error code that the simulation can produce.
    pub fn all() -> impl Iterator<Item = KrbError> {
        Self::ALL.into_iter().chain([
            KrbError::KDC_ERR_ETYPE_NOSUPP,
            KrbError::KDC_ERR_NAME_EXP,
            KrbError::KDC_ERR_SERVICE_REVOKED,
            KrbError::KDC_ERR_KEY_EXPIRED,
        ])
    }

    /// Returns the numeric Kerberos error code.
    pub fn code(self) -> u32 {
        self as u32
    }

    /// The name of the error in RFC 4120.
    pub fn name(self) -> &'static str {
        match self {
            KrbError::KDC_ERR_C_PRINCIPAL_UNKNOWN => "KDC_ERR_C_PRINCIPAL_UNKNOWN",
            KrbError::KDC_ERR_S_PRINCIPAL_UNKNOWN => "KDC_ERR_S_PRINCIPAL_UNKNOWN",
            KrbError::KDC_ERR_POLICY => "KDC_ERR_POLICY",
            KrbError::KDC_ERR_BADOPTION => "KDC_ERR_BADOPTION",
            KrbError::KDC_ERR_CLIENT_REVOKED => "KDC_ERR_CLIENT_REVOKED",
            KrbError::KRB_AP_ERR_BAD_INTEGRITY => "KRB_AP_ERR_BAD_INTEGRITY",
            KrbError::KRB_AP_ERR_BADMATCH => "KRB_AP_ERR_BADMATCH",
            KrbError::KRB_AP_ERR_MODIFIED => "KRB_AP_ERR_MODIFIED",
            KrbError::KDC_ERR_ETYPE_NOSUPP => "KDC_ERR_ETYPE_NOSUPP",
            KrbError::KDC_ERR_NAME_EXP => "KDC_ERR_NAME_EXP",
            KrbError::KDC_ERR_SERVICE_REVOKED => "KDC_ERR_SERVICE_REVOKED",
            KrbError::KDC_ERR_KEY_EXPIRED => "KDC_ERR_KEY_EXPIRED",
        }
    }
}

/// The extended error that a Windows KDC adds to say which check failed ([MS-KILE] 2.2.1; `delegation:D-20`
/// to `D-23`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[allow(non_camel_case_types, clippy::upper_case_acronyms, missing_docs, reason = "the names are Windows'")]
pub enum NtStatus {
    STATUS_ACCOUNT_RESTRICTION,
    STATUS_ACCOUNT_DISABLED,
    STATUS_NOT_SUPPORTED,
    STATUS_NOT_FOUND,
    STATUS_NO_MATCH,
}

impl NtStatus {
    /// Returns the numeric NTSTATUS code.
    pub fn code(self) -> u32 {
        match self {
            NtStatus::STATUS_ACCOUNT_RESTRICTION => 0xC000_006E,
            NtStatus::STATUS_ACCOUNT_DISABLED => 0xC000_0072,
            NtStatus::STATUS_NOT_SUPPORTED => 0xC000_00BB,
            NtStatus::STATUS_NOT_FOUND => 0xC000_0225,
            NtStatus::STATUS_NO_MATCH => 0xC000_0272,
        }
    }

    /// The symbolic name of the status code.
    pub fn name(self) -> &'static str {
        match self {
            NtStatus::STATUS_ACCOUNT_RESTRICTION => "STATUS_ACCOUNT_RESTRICTION",
            NtStatus::STATUS_ACCOUNT_DISABLED => "STATUS_ACCOUNT_DISABLED",
            NtStatus::STATUS_NOT_SUPPORTED => "STATUS_NOT_SUPPORTED",
            NtStatus::STATUS_NOT_FOUND => "STATUS_NOT_FOUND",
            NtStatus::STATUS_NO_MATCH => "STATUS_NO_MATCH",
        }
    }
}

/// The error code of a refusal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorCode {
    /// An error of the KDC, or of a service that cannot decrypt a ticket.
    Kerberos(KrbError),
    /// An HRESULT of DCOM or RPC, with its symbolic name.
    Hresult(u32, &'static str),
    /// An error number of SQL Server.
    Sql(u16),
    /// The request is certainly refused, but Windows' error code for it is unknown.
    NotEstablished,
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ErrorCode::Kerberos(error) => f.write_str(error.name()),
            ErrorCode::Hresult(code, name) => write!(f, "{name} (0x{code:08X})"),
            ErrorCode::Sql(number) => write!(f, "SQL Server error {number}"),
            ErrorCode::NotEstablished => f.write_str("an error with an unknown code"),
        }
    }
}

/// The error code and the reason with which a Kerberos, NTLM or DCOM exchange was refused.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    /// The error code of the refusal.
    pub error: ErrorCode,
    /// The extended error that a Windows KDC adds.
    pub ntstatus: Option<NtStatus>,
    /// The reason for the refusal, as text for users.
    pub why: &'static str,
    /// The ids of the documented delegation rules that decided the refusal; never empty.
    pub rules: &'static [&'static str],
}

impl Refusal {
    /// Creates a refusal with a Kerberos error code.
    pub fn kerberos(error: KrbError, why: &'static str, rules: &'static [&'static str]) -> Self {
        Refusal { error: ErrorCode::Kerberos(error), ntstatus: None, why, rules }
    }

    /// Creates a refusal whose error code on Windows is unknown.
    pub fn of_unknown_code(why: &'static str, rules: &'static [&'static str]) -> Self {
        Refusal { error: ErrorCode::NotEstablished, ntstatus: None, why, rules }
    }

    /// Adds an extended NTSTATUS error to the refusal.
    #[must_use]
    pub fn with(mut self, ntstatus: NtStatus) -> Self {
        self.ntstatus = Some(ntstatus);
        self
    }

    /// Returns the Kerberos error code, if the refusal has one.
    pub fn krb_error(&self) -> Option<KrbError> {
        match self.error {
            ErrorCode::Kerberos(error) => Some(error),
            _ => None,
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.error == ErrorCode::NotEstablished && self.ntstatus.is_none() {
            return f.write_str(self.why);
        }
        write!(f, "{}", self.error)?;
        if let Some(status) = self.ntstatus {
            write!(f, " with {}", status.name())?;
        }
        write!(f, ": {}", self.why)
    }
}
