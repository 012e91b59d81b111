//! Reads files, for every command: whole and within the limit of their format, or in pieces.

use std::fmt;
use std::io::{self, BufRead, BufReader, Cursor, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;

use super::files::{Files, LARGEST_FILE, OpenFile, Origin};
use super::text;

const MIB: usize = 1024 * 1024;

/// What a file is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileFormat {
    /// An estate, a scenario or a lesson; also what is none of the others.
    Toml,
    /// A configuration file of the SSIS service.
    Xml,
    /// A registry export.
    Registry,
    /// A stored result, or recorded cases.
    Json,
}

impl FileFormat {
    /// Told from the start of a file's text, else from its name.
    pub fn of(name: &str, text: &str) -> FileFormat {
        let start = text.trim_start().trim_start_matches('\\');
        let ends = |ending: &str| name.to_lowercase().ends_with(ending);
        let is_list_of_objects =
            start.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'));
        if ["Windows Registry Editor", "REGEDIT4", "HKEY_", "[HKEY_"]
            .iter()
            .any(|word| start.starts_with(word))
            || ends(".reg")
        {
            FileFormat::Registry
        } else if start.starts_with('<') && !start.starts_with("<<") || ends(".xml") {
            FileFormat::Xml
        } else if start.starts_with('{') || is_list_of_objects {
            FileFormat::Json
        } else {
            FileFormat::Toml
        }
    }

    /// The most bytes of such a file that are read. An export of all of `HKLM\SOFTWARE` has a few hundred megabytes.
    pub const fn limit(self) -> usize {
        match self {
            FileFormat::Toml | FileFormat::Xml => LARGEST_FILE,
            FileFormat::Json => 256 * MIB,
            FileFormat::Registry => 1024 * MIB,
        }
    }

    /// What people call it.
    pub fn name(self) -> &'static str {
        match self {
            FileFormat::Toml => "TOML",
            FileFormat::Xml => "XML",
            FileFormat::Registry => "a registry export",
            FileFormat::Json => "JSON",
        }
    }
}

/// Why a file was not read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReadError {
    /// What the system says.
    Unreadable(String),
    /// It is past the limit of its format.
    TooLarge(FileFormat),
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReadError::Unreadable(why) => f.write_str(why),
            ReadError::TooLarge(format) => {
                write!(f, "it is larger than {} MiB, the limit for {}", format.limit() / MIB, format.name())
            }
        }
    }
}

impl std::error::Error for ReadError {}

impl From<io::Error> for ReadError {
    fn from(error: io::Error) -> Self {
        ReadError::Unreadable(error.to_string())
    }
}

/// Opens a file, and reads enough of it to tell its format and encoding.
fn open<'a>(files: &'a dyn Files, name: &str, origin: Origin) -> Result<(Vec<u8>, OpenFile<'a>), ReadError> {
    let mut file = files.open(name, origin).map_err(ReadError::Unreadable)?;
    let mut start = Vec::with_capacity(text::START);
    file.bytes.by_ref().take(text::START as u64).read_to_end(&mut start)?;
    Ok((start, file))
}

/// All bytes of a file.
pub fn bytes(files: &dyn Files, name: &str, origin: Origin) -> Result<Vec<u8>, ReadError> {
    let (mut bytes, file) = open(files, name, origin)?;
    // The content decides: a file name alone never causes a gigabyte to be read.
    let format = FileFormat::of("", &text::start(&bytes));
    let size = usize::try_from(file.size.unwrap_or_default()).unwrap_or(usize::MAX);
    // A terminal that has ended its input would wait for more.
    if size <= format.limit() && bytes.len() == text::START {
        bytes.reserve_exact(size);
        file.bytes.take(format.limit() as u64).read_to_end(&mut bytes)?;
    }
    if size.max(bytes.len()) > format.limit() { Err(ReadError::TooLarge(format)) } else { Ok(bytes) }
}

/// The text of a file of any size as UTF-8, a piece at a time. What is no character becomes U+FFFD.
pub fn pieces<'a>(
    files: &'a dyn Files,
    name: &str,
    origin: Origin,
) -> Result<impl BufRead + use<'a>, ReadError> {
    let (start, file) = open(files, name, origin)?;
    let mut decoder = DecodeReaderBytesBuilder::new();
    decoder.encoding(Some(text::unicode_form(&start)));
    Ok(BufReader::new(decoder.build(Cursor::new(start).chain(file.bytes))))
}
