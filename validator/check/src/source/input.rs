//! Reads input files, either whole (within the size limit of their format) or as a stream.

use std::fmt;
use std::io::{self, BufRead, BufReader, Cursor, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;

use super::files::{FileNameOrigin, Files, MAX_FILE_SIZE, OpenFile};
use super::text;

const MIB: usize = 1024 * 1024;

/// The format of an input file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileFormat {
    /// A TOML file: an estate, a scenario or a tutorial lesson. Also the fallback for unrecognized files.
    Toml,
    /// An XML configuration file of the SSIS service.
    Xml,
    /// A Windows registry export (`.reg`).
    Registry,
    /// A saved callboard result, or a table of recorded Kerberos test cases.
    Json,
}

impl FileFormat {
    /// Detects a file's format from the start of its text or from its extension.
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

    /// Returns the maximum size of a file of this format, in bytes. A registry export of all of
    /// `HKLM\SOFTWARE` has a few hundred megabytes.
    pub const fn limit(self) -> usize {
        match self {
            FileFormat::Toml | FileFormat::Xml => MAX_FILE_SIZE,
            FileFormat::Json => 256 * MIB,
            FileFormat::Registry => 1024 * MIB,
        }
    }

    /// Returns the name of the format for use in messages.
    pub(crate) fn name(self) -> &'static str {
        match self {
            FileFormat::Toml => "TOML",
            FileFormat::Xml => "XML",
            FileFormat::Registry => "a registry export",
            FileFormat::Json => "JSON",
        }
    }
}

/// The reason why an input file could not be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReadError {
    /// An I/O error, with the message of the operating system.
    Unreadable(String),
    /// The file exceeds the size limit of its format.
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

/// Opens a file and reads enough bytes to detect its format and encoding.
fn open_with_header<'a>(
    files: &'a dyn Files,
    name: &str,
    origin: FileNameOrigin,
) -> Result<(Vec<u8>, OpenFile<'a>), ReadError> {
    let mut file = files.open(name, origin).map_err(ReadError::Unreadable)?;
    let mut start = Vec::with_capacity(text::FORMAT_DETECTION_LEN);
    file.bytes.by_ref().take(text::FORMAT_DETECTION_LEN as u64).read_to_end(&mut start)?;
    Ok((start, file))
}

/// Reads a whole file, unless it exceeds the size limit of its format.
pub fn read_whole_file(files: &dyn Files, name: &str, origin: FileNameOrigin) -> Result<Vec<u8>, ReadError> {
    let (mut bytes, file) = open_with_header(files, name, origin)?;
    // The content decides: a file name alone never causes a gigabyte to be read.
    let format = FileFormat::of("", &text::decode_header(&bytes));
    let size = usize::try_from(file.size.unwrap_or_default()).unwrap_or(usize::MAX);
    // After a short read, do not read again: a terminal would wait for more input even after end of file.
    if size <= format.limit() && bytes.len() == text::FORMAT_DETECTION_LEN {
        bytes.reserve_exact(size);
        file.bytes.take(format.limit() as u64).read_to_end(&mut bytes)?;
    }
    if size.max(bytes.len()) > format.limit() { Err(ReadError::TooLarge(format)) } else { Ok(bytes) }
}

/// Streams a file of any size as UTF-8. Invalid bytes become U+FFFD.
pub fn stream_utf8<'a>(
    files: &'a dyn Files,
    name: &str,
    origin: FileNameOrigin,
) -> Result<impl BufRead + use<'a>, ReadError> {
    Ok(decode_stream(files.open(name, origin).map_err(ReadError::Unreadable)?.bytes)?)
}

/// Streams an open file like [`stream_utf8`].
pub fn decode_stream<R: Read>(mut bytes: R) -> io::Result<impl BufRead + use<R>> {
    let mut start = Vec::new();
    bytes.by_ref().take(text::FORMAT_DETECTION_LEN as u64).read_to_end(&mut start)?;
    let mut decoder = DecodeReaderBytesBuilder::new();
    decoder.encoding(Some(text::stated_encoding(&start).0));
    Ok(BufReader::new(decoder.build(Cursor::new(start).chain(bytes))))
}
