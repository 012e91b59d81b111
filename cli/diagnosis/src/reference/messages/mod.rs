//! Known messages and error codes of Windows and SQL Server, with their causes and fixes. [`find::find`]
//! searches them.
//!
//! The entries are data in the folder `messages` of this package, which `build.rs` compiles into
//! [`SECTIONS`].

mod candidate;
mod choose;
mod cluster_codes;
mod codes;
mod contexts;
pub mod explanation;
pub mod find;
pub mod heading;
mod index;
pub mod inner;
mod keywords;
pub mod logon;
pub mod origin;
mod texts;
#[doc(hidden)]
pub mod traits;
mod words;

use callboard_sim::call_chain::Symptom;
use callboard_sim::model::service_type::ServiceType;
use callboard_validator::finding::Grade;

use traits::{DestructiveAdvice, InnerPlace, LogonSymptom, MessageKind, Numbering, StatedReason, Traits};

/// A known message or error code of Windows or SQL Server, with its cause and its fix.
#[derive(Debug, Clone, Copy)]
pub struct Entry {
    /// The unique id of the message, such as `M-3`, `event 1069` or `KDC_ERR_BADOPTION`.
    pub id: &'static str,
    /// A one-line summary of what the message means.
    pub title: &'static str,
    /// The exact message texts that people see; `%1` stands for a name or another inserted text.
    pub texts: &'static [&'static str],
    /// The error numbers, event ids and symbolic names of the message.
    pub codes: &'static [Code],
    /// The reasons why the message appears.
    pub cause: &'static str,
    /// The codes of the validation rules that detect the cause of the message in users' files.
    pub rules: &'static [&'static str],
    /// The advice on how to remove the cause of the message.
    pub fix: &'static str,
    /// Blocks of PowerShell commands for the fix, each to be pasted on its own. The first line of a block is
    /// a comment that says what it is for and where it runs.
    pub powershell: &'static [&'static str],
    /// The sources of the explanation: web addresses, or source ids such as `ssis:M-3`.
    pub sources: &'static [&'static str],
    /// The strength of the evidence for the stated cause.
    pub grade: Grade,
    /// Whether the message only wraps another error message. The inner message is then explained first.
    pub wraps: bool,
    /// A diagnostic command to run before the fix, with placeholders in capitals; may be empty.
    pub check: &'static str,
    /// A `callboard` command that simulates the fault behind the message; may be empty.
    pub rehearse: &'static str,
    /// The ids of ambiguous messages, such as "Access is denied", for which this entry explains one specific
    /// cause. A search shows this entry instead of them if the query contains a phrase from
    /// [`Entry::context`].
    pub refines: &'static [&'static str],
    /// Phrases in a query which show that an ambiguous message, such as "Access is denied", has the meaning
    /// that this entry explains.
    pub context: &'static [&'static str],
    #[doc(hidden)]
    pub traits: Traits,
}

impl Entry {
    /// Returns its number, if it is an error of SQL Server.
    pub fn sql_error(&self) -> Option<u16> {
        self.codes
            .iter()
            .find_map(|code| if let Code::Sql(number) = code { u16::try_from(*number).ok() } else { None })
    }

    /// Whether it is a general error of Windows, which any program can report. The errors of the cluster are not.
    fn is_windows_error(&self) -> bool {
        const CLUSTER_ERRORS: std::ops::Range<u32> = 5_000..6_000;
        self.refines.is_empty()
            && matches!(self.codes.first(), Some(Code::Win32(number)) if !CLUSTER_ERRORS.contains(number))
    }

    /// Returns the more general known messages that this entry is a special case of.
    fn more_general_messages(&self) -> impl Iterator<Item = &'static Entry> {
        self.refines.iter().filter_map(|id| entries().find(|entry| entry.id == *id))
    }

    /// Returns the known messages that are special cases of this entry.
    fn more_specific_messages(&self) -> impl Iterator<Item = &'static Entry> {
        entries().filter(|entry| entry.refines.contains(&self.id))
    }
}

/// An error number, event id or symbolic name that identifies a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Code {
    /// A Windows event, with its event source and its id.
    Event(&'static str, u32),
    /// A COM result code (HRESULT), such as `0x80070005`.
    Hresult(u32),
    /// A Windows kernel status code (NTSTATUS), such as `0xC000006D`.
    NtStatus(u32),
    /// A Win32 error number, such as 5 for "Access is denied".
    Win32(u32),
    /// A SQL Server error number, such as 18456.
    Sql(u32),
    /// An error number of the Kerberos protocol.
    Kerberos(u32),
    /// A stop code of Windows.
    Bugcheck(u32),
    /// A symbolic name such as `KDC_ERR_BADOPTION`, or another word that stands for the message.
    Name(&'static str),
}

impl Code {
    /// Returns the JSON name for the kind of code, such as `event` or `hresult`.
    pub fn kind(self) -> &'static str {
        match self {
            Code::Event(..) => "event",
            Code::Hresult(_) => "hresult",
            Code::NtStatus(_) => "ntstatus",
            Code::Win32(_) => "win32",
            Code::Sql(_) => "sql",
            Code::Kerberos(_) => "kerberos",
            Code::Bugcheck(_) => "bugcheck",
            Code::Name(_) => "name",
        }
    }

    /// Formats the code in its usual notation: hexadecimal for status and stop codes, otherwise decimal or
    /// the name.
    pub fn value(self) -> String {
        match self {
            Code::Hresult(value) | Code::NtStatus(value) => format!("0x{value:08X}"),
            Code::Bugcheck(value) => format!("0x{value:X}"),
            Code::Event(_, value) | Code::Win32(value) | Code::Sql(value) | Code::Kerberos(value) => {
                value.to_string()
            }
            Code::Name(name) => name.to_owned(),
        }
    }

    /// Returns the event source of a Windows event; `None` for other codes.
    pub fn event_source(self) -> Option<&'static str> {
        match self {
            Code::Event(source, _) => Some(source),
            _ => None,
        }
    }

    /// Returns the numeric value of the code; `None` for a symbolic name.
    fn number(self) -> Option<u32> {
        match self {
            Code::Event(_, value)
            | Code::Hresult(value)
            | Code::NtStatus(value)
            | Code::Win32(value)
            | Code::Sql(value)
            | Code::Kerberos(value)
            | Code::Bugcheck(value) => Some(value),
            Code::Name(_) => None,
        }
    }
}

/// The known messages, grouped into sections that are named after their subject, such as `kerberos`.
pub const SECTIONS: [(&str, &[Entry]); 11] = include!(concat!(env!("OUT_DIR"), "/messages.rs"));

/// Returns every known message, in the order of [`SECTIONS`].
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    SECTIONS.into_iter().flat_map(|(_, entries)| entries)
}

/// Finds the general known message for a Win32 error, an HRESULT or an NTSTATUS, not those that explain the
/// code for one product.
pub fn find_by_status_code(value: u32) -> Option<&'static Entry> {
    let is_meant = |code: &Code| match *code {
        Code::Win32(known) => value == known || value == known | codes::WIN32_HRESULT_PREFIX,
        Code::Hresult(known) | Code::NtStatus(known) => value == known,
        _ => false,
    };
    entries().filter(|entry| entry.codes.iter().any(is_meant)).min_by_key(|entry| !entry.refines.is_empty())
}
