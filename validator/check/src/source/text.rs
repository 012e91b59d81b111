//! Decodes the bytes of a file to text: as UTF-8, unless the file states another encoding.

use std::fmt;
use std::ops::Range;

use encoding_rs::{DecoderResult, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use memchr::{memchr, memmem};

use super::conversion::{Conversion, Shell};
use super::input::FileFormat;

/// The number of leading bytes from which the format and encoding of a file are detected.
pub(super) const FORMAT_DETECTION_LEN: usize = 1024;

/// The decoded text of a file, with its original encoding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Decoded {
    /// The text, without the byte order mark; line endings are kept as they are.
    pub text: String,
    /// The encoding that the file was saved in.
    pub encoding: Encoding,
}

/// The character encoding of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Encoding {
    /// UTF-8 without a byte order mark, so also ASCII.
    Utf8,
    /// UTF-8 after a byte order mark.
    Utf8Bom,
    /// UTF-16, low byte first, as `reg export` writes it.
    Utf16Le,
    /// UTF-16, high byte first.
    Utf16Be,
    /// The code page that an XML declaration names, or else Windows-1252, as after `REGEDIT4`.
    CodePage,
}

/// The error for bytes that cannot be decoded as text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Undecodable {
    /// The reason why the bytes are not text, as an error message.
    pub reason: String,
    /// The offset in the file of the first invalid byte.
    pub offset: usize,
    /// The conversion that makes text of the bytes, if their encoding is all that is wrong.
    pub(crate) conversion: Option<Conversion>,
}

impl Undecodable {
    fn new(reason: impl Into<String>, offset: usize) -> Undecodable {
        Undecodable { reason: reason.into(), offset, conversion: None }
    }

    #[doc(hidden)]
    pub fn is_code_page(&self) -> bool {
        self.conversion == Some(Conversion::FromCodePage)
    }

    /// Says how to make the file with this name readable.
    pub(crate) fn advice(&self, name: &str) -> String {
        match self.conversion {
            Some(conversion) => conversion.advice(name, Shell::OF_SYSTEM),
            None => "save it as UTF-8, or export it again".to_owned(),
        }
    }

    /// Gives the reason and the advice.
    pub fn describe(&self, name: &str) -> String {
        format!("{}; {}", self.reason, self.advice(name))
    }
}

impl fmt::Display for Undecodable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} at byte {}", self.reason, self.offset)
    }
}

impl std::error::Error for Undecodable {}

/// Encodes a text, and restores the byte order mark that decoding removed.
pub fn encode(text: &str, encoding: Encoding) -> Vec<u8> {
    const BOM: &str = "\u{feff}";
    let units = |to_bytes: fn(u16) -> [u8; 2]| {
        BOM.encode_utf16().chain(text.encode_utf16()).flat_map(to_bytes).collect()
    };
    match encoding {
        Encoding::Utf8 => text.as_bytes().to_vec(),
        Encoding::Utf8Bom => [BOM, text].concat().into_bytes(),
        Encoding::Utf16Le => units(u16::to_le_bytes),
        Encoding::Utf16Be => units(u16::to_be_bytes),
        Encoding::CodePage => declared_code_page(text).unwrap_or(WINDOWS_1252).encode(text).0.into_owned(),
    }
}

/// Decodes a file in the encoding that it states, or else as UTF-8.
///
/// An XML file that is not the UTF-8 that it claims to be comes as [`Encoding::CodePage`], with one character for each
/// byte. SSIS021 then reports that .NET rejects it, and a plan can replace it.
#[allow(clippy::needless_pass_by_value, reason = "callers hand over the file that they have read")]
pub fn decode(bytes: Vec<u8>) -> Result<Decoded, Undecodable> {
    match decode_as_stated(&bytes) {
        Err(error)
            if error.is_code_page() && FileFormat::of("", &decode_header(&bytes)) == FileFormat::Xml =>
        {
            let text = WINDOWS_1252.decode_without_bom_handling(&bytes).0.into_owned();
            Ok(Decoded { text, encoding: Encoding::CodePage })
        }
        result => result,
    }
}

/// Decodes a file like [`decode`], without the exception for XML.
pub fn decode_as_stated(bytes: &[u8]) -> Result<Decoded, Undecodable> {
    if let Some(reason) = binary_format_name(bytes) {
        return Err(Undecodable::new(reason, 0));
    }

    let (stated, mark_len) = stated_encoding(bytes);
    let encoding = match stated {
        _ if stated == UTF_16LE => Encoding::Utf16Le,
        _ if stated == UTF_16BE => Encoding::Utf16Be,
        _ if mark_len > 0 => Encoding::Utf8Bom,
        _ if stated == UTF_8 || bytes.is_ascii() => Encoding::Utf8,
        _ => Encoding::CodePage,
    };
    // The bytes are shifted from there on, and may still be valid characters.
    if matches!(encoding, Encoding::Utf16Le | Encoding::Utf16Be)
        && let Some(offset) = memmem::find(bytes, b"\0\r\n\0")
    {
        let reason =
            "UTF-16 damaged by a conversion of line endings (in .gitattributes, mark such files as `binary`)";
        return Err(Undecodable::new(reason, offset));
    }

    match stated.decode_without_bom_handling_and_without_replacement(&bytes[mark_len..]) {
        Some(text) if !text.contains('\0') => Ok(Decoded { text: text.into_owned(), encoding }),
        _ if stated == UTF_16LE || stated == UTF_16BE => Err(explain_utf16(bytes, stated, mark_len)),
        _ => Err(explain_bytes(bytes, stated, mark_len)),
    }
}

/// Returns the encoding that the first bytes of a file state, with the length of its byte order mark.
pub(super) fn stated_encoding(bytes: &[u8]) -> (&'static encoding_rs::Encoding, usize) {
    encoding_rs::Encoding::for_bom(bytes).unwrap_or_else(|| {
        let stated = match bytes {
            // XML 1.0, appendix F.
            [b'<', 0, _, 0, ..] => UTF_16LE,
            [0, b'<', 0, _, ..] => UTF_16BE,
            _ if bytes.starts_with(b"REGEDIT4") => WINDOWS_1252,
            _ => declared_code_page(&String::from_utf8_lossy(header(bytes))).unwrap_or(UTF_8),
        };
        (stated, 0)
    })
}

/// Names a binary format that users often pass by mistake, if the first bytes match one.
fn binary_format_name(bytes: &[u8]) -> Option<&'static str> {
    match bytes {
        [b'r', b'e', b'g', b'f', _, _, _, 0, ..] => {
            Some("a registry hive from `reg save` (use `reg export` instead)")
        }
        [b'P', b'K', 3, 4, ..] => Some("a ZIP archive or an Office document"),
        [0x1f, 0x8b, ..] => Some("a gzip archive"),
        [0xff, 0xfe, 0, 0, _, ..] | [0, 0, 0xfe, 0xff, ..] => Some("the encoding UTF-32"),
        _ => None,
    }
}

/// Returns the byte range of the encoding name in an XML declaration.
pub fn declared_encoding_span(text: &str) -> Option<Range<usize>> {
    let declaration = text.starts_with("<?xml").then(|| text.split('>').next())??;
    let key = declaration.find("encoding")?;
    let start = key + declaration[key..].find(['"', '\''])? + 1;
    Some(start..start + declaration[start..].find(['"', '\''])?)
}

fn declared_code_page(text: &str) -> Option<&'static encoding_rs::Encoding> {
    let declared = encoding_rs::Encoding::for_label(text[declared_encoding_span(text)?].as_bytes())?;
    (declared.output_encoding() != UTF_8).then_some(declared)
}

fn header(bytes: &[u8]) -> &[u8] {
    &bytes[..bytes.len().min(FORMAT_DETECTION_LEN)]
}

/// Decodes the first bytes of a file, replacing invalid ones.
pub(crate) fn decode_header(bytes: &[u8]) -> String {
    stated_encoding(bytes).0.decode(header(bytes)).0.into_owned()
}

/// Returns the offset of the first bytes that are invalid in an encoding.
fn find_invalid(bytes: &[u8], encoding: &'static encoding_rs::Encoding, mark_len: usize) -> Option<usize> {
    let mut decoder = encoding.new_decoder_without_bom_handling();
    let mut offset = mark_len;
    loop {
        let (result, read, _) =
            decoder.decode_to_utf8_without_replacement(&bytes[offset..], &mut [0; 4096], true);
        offset += read;
        match result {
            DecoderResult::Malformed(bad, after) => return Some(offset - usize::from(bad + after)),
            DecoderResult::InputEmpty => return None,
            DecoderResult::OutputFull => {}
        }
    }
}

/// Says why a file is not text in UTF-8, or in the code page that it states.
fn explain_bytes(bytes: &[u8], stated: &'static encoding_rs::Encoding, mark_len: usize) -> Undecodable {
    let is_plain = |byte: u8| byte.is_ascii_graphic() || byte.is_ascii_whitespace();
    let unmarked = match *bytes {
        [first, 0, second, 0, ..] if is_plain(first) && is_plain(second) => Some(Conversion::FromUtf16Le),
        [0, first, 0, second, ..] if is_plain(first) && is_plain(second) => Some(Conversion::FromUtf16Be),
        _ => None,
    };
    if unmarked.is_some() {
        let reason = "line 1 is UTF-16 without a byte order mark";
        return Undecodable { conversion: unmarked, ..Undecodable::new(reason, 0) };
    }

    let nul = memchr(0, bytes);
    let invalid = find_invalid(bytes, stated, mark_len);
    let Some(offset) = invalid.filter(|invalid| nul.is_none_or(|nul| *invalid < nul)) else {
        let reason = "a NUL byte: this is not a text file, or UTF-16 was appended to it, as `>>` of Windows PowerShell does";
        return Undecodable::new(reason, nul.unwrap_or_default());
    };

    let line = memchr::memchr_iter(b'\n', &bytes[..offset]).count() + 1;
    let reason = format!("byte 0x{:02x} in line {line} is not {}", bytes[offset], stated.name());
    let is_unstated = stated == UTF_8 && mark_len == 0 && nul.is_none();
    Undecodable {
        conversion: is_unstated.then_some(Conversion::FromCodePage),
        ..Undecodable::new(reason, offset)
    }
}

/// Says why a file is not the UTF-16 that it states.
fn explain_utf16(bytes: &[u8], stated: &'static encoding_rs::Encoding, mark_len: usize) -> Undecodable {
    if bytes.len() % 2 == 1 {
        return Undecodable::new("the UTF-16 text is cut in the middle of a character", bytes.len() - 1);
    }
    match find_invalid(bytes, stated, mark_len) {
        Some(offset) => Undecodable::new("an unpaired UTF-16 surrogate", offset),
        None => {
            let nul = bytes.chunks(2).position(|unit| unit == [0, 0]).unwrap_or_default();
            Undecodable::new("a NUL character, so this is not a text file", 2 * nul)
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use proptest::prelude::*;

    fn utf16_le(text: &str) -> Vec<u8> {
        text.encode_utf16().flat_map(u16::to_le_bytes).collect()
    }

    fn utf16_be(text: &str) -> Vec<u8> {
        text.encode_utf16().flat_map(u16::to_be_bytes).collect()
    }

    fn decoded(bytes: &[u8]) -> (String, Encoding) {
        let decoded = decode(bytes.to_vec()).unwrap();
        (decoded.text, decoded.encoding)
    }

    #[test]
    fn a_byte_order_mark_sets_the_encoding_and_is_removed() {
        assert_eq!(decoded("a\r\né".as_bytes()), ("a\r\né".into(), Encoding::Utf8));
        assert_eq!(decoded("\u{feff}é".as_bytes()), ("é".into(), Encoding::Utf8Bom));
        assert_eq!(decoded(&utf16_le("\u{feff}a\r\n😀")), ("a\r\n😀".into(), Encoding::Utf16Le));
        assert_eq!(decoded(&utf16_be("\u{feff}a\r\n😀")), ("a\r\n😀".into(), Encoding::Utf16Be));
        assert_eq!(decoded(b""), (String::new(), Encoding::Utf8));
        assert_eq!(decoded(&[0xff, 0xfe]), (String::new(), Encoding::Utf16Le));
        assert_eq!(decoded("\u{feff}\u{feff}".as_bytes()).0, "\u{feff}", "only one mark is taken off");
    }

    #[test]
    fn only_xml_states_utf16_without_a_mark() {
        assert_eq!(decoded(&utf16_le("<?xml?>")), ("<?xml?>".into(), Encoding::Utf16Le));
        assert_eq!(decoded(&utf16_be("<?xml?>")), ("<?xml?>".into(), Encoding::Utf16Be));
        let conversion = |bytes| decode(bytes).unwrap_err().conversion;
        assert_eq!(conversion(utf16_le("Windows Registry Editor")), Some(Conversion::FromUtf16Le));
        assert_eq!(conversion(utf16_be("name = 'N1'")), Some(Conversion::FromUtf16Be));
    }

    #[test]
    fn only_the_old_registry_format_is_windows_1252() {
        assert_eq!(decoded(b"REGEDIT4\r\n\x8a"), ("REGEDIT4\r\nŠ".into(), Encoding::CodePage));
        assert!(decode(b"Windows Registry Editor Version 5.00\r\n\x8a".to_vec()).unwrap_err().is_code_page());
    }

    #[test]
    fn errors_give_the_byte_offset() {
        let offset = |bytes: &[u8]| decode(bytes.to_vec()).unwrap_err().offset;
        assert_eq!(offset(&[0xff, 0xfe, b'a', 0, b'b']), 4);
        assert_eq!(offset(&[0xff, 0xfe, b'a', 0, 0x00, 0xd8, b'b', 0]), 4);
        assert_eq!(offset(&[0xff, 0xfe, 0x00, 0xdc]), 2);
        assert_eq!(offset(&[0xff, 0xfe, 0x00, 0xd8]), 2);
        assert_eq!(offset(&[0xff, 0xfe, 0, 0]), 2);
        assert_eq!(offset(b"ab\xe4c\0"), 2);
        assert_eq!(offset(b"ab\0c\xe4"), 2);
        assert_eq!(offset(b"\xef\xbb\xbfa\xff"), 4);
        assert_eq!(
            decode(b"a\xe4".to_vec()).unwrap_err().to_string(),
            "byte 0xe4 in line 1 is not UTF-8 at byte 1"
        );
    }

    proptest! {
        #[test]
        fn never_panics(bytes: Vec<u8>) {
            let length = bytes.len();
            if let Err(error) = decode(bytes) {
                prop_assert!(error.offset < length);
            }
        }

        #[test]
        fn encoding_round_trips(text in "[^\0\u{feff}]*") {
            for encoding in [Encoding::Utf8, Encoding::Utf8Bom, Encoding::Utf16Le, Encoding::Utf16Be] {
                prop_assert_eq!(decode(encode(&text, encoding)).unwrap().text, text.clone());
            }
            let marked = format!("\u{feff}{text}");
            prop_assert_eq!(&decoded(marked.as_bytes()).0, &text);
            prop_assert_eq!(&decoded(&utf16_le(&marked)).0, &text);
            prop_assert_eq!(&decoded(&utf16_be(&marked)).0, &text);
        }
    }
}
