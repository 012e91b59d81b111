//! Known messages and codes, with their causes and fixes. [`find::find`] searches them.
//!
//! The entries are data in the folder `messages` of this package, which `build.rs` compiles into [`SECTIONS`].

mod codes;
mod contexts;
pub mod find;
pub(crate) mod heading;
mod index;
mod keywords;
mod texts;
mod words;

use callboard_validator::finding::Grade;

/// A message or code, its cause and its fix.
#[derive(Debug, Clone, Copy)]
pub struct Entry {
    /// The unique name, such as `M-3`, `event 1069` or `KDC_ERR_BADOPTION`.
    pub id: &'static str,
    /// The meaning, in one line.
    pub title: &'static str,
    /// The exact texts that people see; `%1` stands for a name or another text.
    pub texts: &'static [&'static str],
    /// The numbers and symbolic names of the message.
    pub codes: &'static [Code],
    /// The reasons why the message appears.
    pub cause: &'static str,
    /// Codes of the rules that find the cause in files.
    pub rules: &'static [&'static str],
    /// The remedy.
    pub fix: &'static str,
    /// Blocks of commands, each to be pasted on its own. The first line of a block is a comment that says what it is for
    /// and where it runs.
    pub powershell: &'static [&'static str],
    /// Web addresses, or ids of statements such as `ssis:M-3`.
    pub sources: &'static [&'static str],
    /// The reliability of the cause.
    pub grade: Grade,
    /// Whether the message only says that something inside it failed. The inner message is then answered first.
    pub wraps: bool,
    /// A command to run first, with placeholders in capitals; may be empty.
    pub check: &'static str,
    /// A `callboard` command that simulates the fault; may be empty.
    pub rehearse: &'static str,
    /// The ids of the general entries that this one replaces when a query has its context.
    pub refines: &'static [&'static str],
    /// Phrases that show that context.
    pub context: &'static [&'static str],
}

impl Entry {
    /// The general entries that this one refines.
    fn refined(&self) -> impl Iterator<Item = &'static Entry> {
        self.refines.iter().filter_map(|id| entries().find(|entry| entry.id == *id))
    }

    /// The entries that refine this one.
    fn refinements(&self) -> impl Iterator<Item = &'static Entry> {
        entries().filter(|entry| entry.refines.contains(&self.id))
    }
}

/// A number or symbolic name of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Code {
    /// An event, with its source and its id.
    Event(&'static str, u32),
    /// An HRESULT.
    Hresult(u32),
    /// An NTSTATUS.
    NtStatus(u32),
    /// A Win32 error.
    Win32(u32),
    /// An error of SQL Server.
    Sql(u32),
    /// An error number of the Kerberos protocol.
    Kerberos(u32),
    /// A stop code of Windows.
    Bugcheck(u32),
    /// A symbolic name, or another word that stands for the message.
    Name(&'static str),
}

impl Code {
    /// The name of its kind in JSON.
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

    /// The value in its usual notation.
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

    /// The source of an event.
    pub fn source(self) -> Option<&'static str> {
        match self {
            Code::Event(source, _) => Some(source),
            _ => None,
        }
    }

    /// The numeric value; `None` for a symbolic name.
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

// Earlier name.
#[deprecated(note = "renamed to `SECTIONS`")]
pub use SECTIONS as ROOMS;

/// The sections of the table, by name.
pub const SECTIONS: [(&str, &[Entry]); 11] = include!(concat!(env!("OUT_DIR"), "/messages.rs"));

/// Every entry, in the order of the sections.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    SECTIONS.into_iter().flat_map(|(_, entries)| entries)
}

/// The general entry for a Win32 error, an HRESULT or an NTSTATUS.
pub(crate) fn by_status(value: u32) -> Option<&'static Entry> {
    let is_meant = |code: &Code| match *code {
        Code::Win32(known) => value == known || value == known | codes::FROM_WIN32,
        Code::Hresult(known) | Code::NtStatus(known) => value == known,
        _ => false,
    };
    entries().find(|entry| entry.refines.is_empty() && entry.codes.iter().any(is_meant))
}
