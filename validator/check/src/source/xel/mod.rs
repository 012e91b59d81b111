//! Reads SQL Server's Extended Events files (`.xel`), one buffer at a time.
//!
//! A file is a header and a row of buffers. `metadata` buffers describe the `event`s of those that follow. The
//! format has no specification: this is the layout that SQL Server 2014 to 2022 write. Unused bytes hold leftovers
//! of the server's memory, so only what the metadata points at is ever decoded.

mod cursor;
mod event;
mod metadata;

use std::io::{self, Read};

use cursor::Cursor;
pub use event::{Event, Value};
use metadata::Metadata;

/// The first bytes of every file.
pub const SIGNATURE: [u8; 4] = [0x5a, 0x37, 0xab, 0xef];

const VERSION: u16 = 10;
const FILE_HEADER_BYTES: usize = 8;
const BUFFER_HEADER_BYTES: usize = 28;
/// The health sessions write buffers of less than 2 MiB.
const MAX_BUFFER_BYTES: usize = 64 << 20;
const EVENT_BUFFER: u16 = 0;
const METADATA_BUFFER: u16 = 1;

/// How much of a file was read.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Summary {
    pub event_count: usize,
    /// Whether a buffer was given up because it contradicts itself.
    pub is_damaged: bool,
    /// Whether the file ends inside a buffer.
    pub is_cut: bool,
}

/// Calls `visit` for each event, in the order of the file. A cut or damaged file is no error.
pub fn read(file: &mut dyn Read, visit: &mut dyn FnMut(&Event<'_>)) -> io::Result<Summary> {
    let mut summary = Summary::default();
    if !read_file_header(file)? {
        return Ok(Summary { is_cut: true, ..summary });
    }
    let mut metadata = Metadata::default();
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        fill(file, &mut buffer, BUFFER_HEADER_BYTES)?;
        let Some(header) = BufferHeader::parse(&buffer) else {
            return Ok(Summary { is_cut: !buffer.is_empty(), ..summary });
        };
        if header.size == 0 {
            return Ok(summary);
        }
        if !(BUFFER_HEADER_BYTES..=MAX_BUFFER_BYTES).contains(&header.size) {
            return Ok(Summary { is_damaged: true, ..summary });
        }
        if !fill(file, &mut buffer, header.size)? {
            return Ok(Summary { is_cut: true, ..summary });
        }
        let read = header.data(&buffer).and_then(|data| match header.kind {
            METADATA_BUFFER => metadata.add(data),
            EVENT_BUFFER => event::read_all(data, &metadata, &mut summary.event_count, visit),
            _ => Some(()),
        });
        summary.is_damaged |= read.is_none();
    }
}

/// Returns whether the header is complete.
fn read_file_header(file: &mut dyn Read) -> io::Result<bool> {
    let mut header = Vec::new();
    fill(file, &mut header, FILE_HEADER_BYTES)?;
    let mut cursor = Cursor(&header);
    let (Some(signature), Some(version), Some(size)) = (cursor.array(), cursor.u16(), cursor.u16()) else {
        return Ok(false);
    };
    if signature != SIGNATURE {
        return Err(io::Error::other("it is not an Extended Events file"));
    }
    if version != VERSION {
        return Err(io::Error::other(format!(
            "it has version {version} of the .xel format, and callboard reads version {VERSION}; export it with sys.fn_xe_file_target_read_file"
        )));
    }
    fill(file, &mut header, size.into())
}

/// Reads until `buffer` has `size` bytes, and returns whether the file had them.
fn fill(file: &mut dyn Read, buffer: &mut Vec<u8>, size: usize) -> io::Result<bool> {
    file.take(size.saturating_sub(buffer.len()) as u64).read_to_end(buffer)?;
    Ok(buffer.len() >= size)
}

struct BufferHeader {
    version: u16,
    kind: u16,
    size: usize,
    data_offset: usize,
    data_length: usize,
}

impl BufferHeader {
    fn parse(bytes: &[u8]) -> Option<BufferHeader> {
        let mut cursor = Cursor(bytes);
        Some(BufferHeader {
            version: cursor.skip(12)?.u16()?,
            kind: cursor.u16()?,
            size: cursor.length()?,
            data_offset: cursor.skip(2)?.u16()?.into(),
            data_length: cursor.length()?,
        })
    }

    fn data<'a>(&self, buffer: &'a [u8]) -> Option<&'a [u8]> {
        Cursor(buffer).skip(self.data_offset)?.take(self.data_length).filter(|_| self.version == VERSION)
    }
}
