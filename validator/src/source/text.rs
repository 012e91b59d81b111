//! Detects the encoding of a file and decodes its bytes to text.

use std::fmt;
use std::ops::Range;

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use memchr::{memchr, memmem};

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
    /// The code page that an XML declaration names, or else Windows-1252 ("ANSI" on a western Windows).
    CodePage,
}

/// The error for bytes that cannot be decoded as text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Undecodable {
    /// The reason why the bytes are not text, as an error message.
    pub reason: String,
    /// The offset in the file of the first invalid byte.
    pub offset: usize,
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

/// Decodes a file. The encoding is detected from the byte order mark or the first bytes. XML files and
/// registry exports may also use a code page.
pub fn decode(bytes: Vec<u8>) -> Result<Decoded, Undecodable> {
    if let Some(reason) = binary_format_name(&bytes) {
        return Err(Undecodable { reason: reason.to_owned(), offset: 0 });
    }
    let (encoding, bom_len) = detect_encoding(&bytes);
    if encoding == Encoding::Utf8
        && let Some(text) = decode_code_page(&bytes)
    {
        return Ok(Decoded { text, encoding: Encoding::CodePage });
    }
    let text = match encoding {
        Encoding::Utf8 | Encoding::Utf8Bom | Encoding::CodePage => decode_utf8(bytes, bom_len),
        Encoding::Utf16Le => decode_utf16(&bytes, bom_len, u16::from_le_bytes),
        Encoding::Utf16Be => decode_utf16(&bytes, bom_len, u16::from_be_bytes),
    }?;
    Ok(Decoded { text, encoding })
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

/// Decodes a registry export or XML file that uses a legacy code page such as Windows-1252. XML that wrongly
/// declares UTF-8 is decoded too, so that validation can report how the SSIS service would treat it.
fn decode_code_page(bytes: &[u8]) -> Option<String> {
    if bytes.is_ascii() || memchr(0, bytes).is_some() {
        return None;
    }
    let start = decode_header(bytes);
    let is_ansi = || {
        matches!(FileFormat::of("", &start), FileFormat::Xml | FileFormat::Registry)
            && str::from_utf8(bytes).is_err()
    };
    let page = declared_code_page(&start).or_else(|| is_ansi().then_some(WINDOWS_1252))?;
    page.decode_without_bom_handling_and_without_replacement(bytes).map(Into::into)
}

/// Returns the byte range of the encoding name in an XML declaration.
pub(crate) fn declared_encoding_span(text: &str) -> Option<Range<usize>> {
    let declaration = text.starts_with("<?xml").then(|| text.split('>').next())??;
    let key = declaration.find("encoding")?;
    let start = key + declaration[key..].find(['"', '\''])? + 1;
    Some(start..start + declaration[start..].find(['"', '\''])?)
}

fn declared_code_page(text: &str) -> Option<&'static encoding_rs::Encoding> {
    let declared = encoding_rs::Encoding::for_label(text[declared_encoding_span(text)?].as_bytes())?;
    (declared.output_encoding() != UTF_8).then_some(declared)
}

/// Decodes the first bytes of a file, replacing invalid ones.
pub(crate) fn decode_header(bytes: &[u8]) -> String {
    detect_unicode_encoding(bytes).decode(&bytes[..bytes.len().min(FORMAT_DETECTION_LEN)]).0.into_owned()
}

pub(super) fn detect_unicode_encoding(bytes: &[u8]) -> &'static encoding_rs::Encoding {
    match detect_encoding(bytes).0 {
        Encoding::Utf16Le => UTF_16LE,
        Encoding::Utf16Be => UTF_16BE,
        Encoding::Utf8 | Encoding::Utf8Bom | Encoding::CodePage => UTF_8,
    }
}

/// Detects the encoding, and returns it with the length of the byte order mark.
fn detect_encoding(bytes: &[u8]) -> (Encoding, usize) {
    // Without a byte order mark, two ASCII characters reveal UTF-16: supported files start with `<?`, `Wi` or
    // `RE`.
    let plain = |byte: u8| byte.is_ascii_graphic() || byte.is_ascii_whitespace();
    match *bytes {
        [0xef, 0xbb, 0xbf, ..] => (Encoding::Utf8Bom, 3),
        [0xff, 0xfe, ..] => (Encoding::Utf16Le, 2),
        [0xfe, 0xff, ..] => (Encoding::Utf16Be, 2),
        [first, 0, second, 0, ..] if plain(first) && plain(second) => (Encoding::Utf16Le, 0),
        [0, first, 0, second, ..] if plain(first) && plain(second) => (Encoding::Utf16Be, 0),
        _ => (Encoding::Utf8, 0),
    }
}

fn decode_utf8(mut bytes: Vec<u8>, bom_len: usize) -> Result<String, Undecodable> {
    let nul = memchr(0, &bytes);
    bytes.drain(..bom_len);
    let text = String::from_utf8(bytes);
    let invalid = text.as_ref().err().map(|error| bom_len + error.utf8_error().valid_up_to());
    if let Some(nul) = nul.filter(|nul| invalid.is_none_or(|invalid| *nul < invalid)) {
        let reason = "a NUL byte: this is not a text file, or UTF-16 was appended to it, as `>>` of Windows PowerShell does";
        return Err(Undecodable { reason: reason.into(), offset: nul });
    }
    text.map_err(|error| {
        let offset = error.utf8_error().valid_up_to();
        let line = memchr::memchr_iter(b'\n', &error.as_bytes()[..offset]).count() + 1;
        let reason = format!("byte 0x{:02x} in line {line} is not UTF-8", error.as_bytes()[offset]);
        Undecodable { reason, offset: bom_len + offset }
    })
}

fn decode_utf16(bytes: &[u8], bom_len: usize, unit: fn([u8; 2]) -> u16) -> Result<String, Undecodable> {
    if let Some(offset) = memmem::find(bytes, b"\0\r\n\0") {
        let reason =
            "UTF-16 damaged by a conversion of line endings (in .gitattributes, mark such files as `binary`)";
        return Err(Undecodable { reason: reason.into(), offset });
    }
    let units = bytes[bom_len..].chunks_exact(2);
    if !units.remainder().is_empty() {
        let reason = "the UTF-16 text is cut in the middle of a character".into();
        return Err(Undecodable { reason, offset: bytes.len() - 1 });
    }
    let mut text = String::with_capacity(bytes.len() / 2);
    let mut offset = bom_len;
    for decoded in char::decode_utf16(units.map(|pair| unit([pair[0], pair[1]]))) {
        match decoded {
            Ok('\0') => {
                return Err(Undecodable {
                    reason: "a NUL character, so this is not a text file".into(),
                    offset,
                });
            }
            Ok(character) => {
                offset += 2 * character.len_utf16();
                text.push(character);
            }
            Err(error) => {
                let reason = format!("unpaired UTF-16 surrogate 0x{:04x}", error.unpaired_surrogate());
                return Err(Undecodable { reason, offset });
            }
        }
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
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
    fn utf16_without_a_mark_is_recognised() {
        for text in ["Windows Registry Editor Version 5.00\r\n", "<?xml?>", "REGEDIT4\r\n", "\r\n<a/>"] {
            assert_eq!(decoded(&utf16_le(text)), (text.into(), Encoding::Utf16Le));
            assert_eq!(decoded(&utf16_be(text)), (text.into(), Encoding::Utf16Be));
        }
        assert_eq!(decoded(b"REGEDIT4\r\n").1, Encoding::Utf8);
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
