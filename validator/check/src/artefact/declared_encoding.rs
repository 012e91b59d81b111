//! Checks that the encoding of an XML file matches its declaration, as .NET requires (XML 1.0, section
//! 4.3.3).

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE};

use super::problems::EscapedExcerpt;
use super::{Problem, ProblemClass};
use crate::source::text::{Encoding, declared_encoding_span, encode};
use crate::source::{Place, Source, SourceId};

/// Encoding names that browsers accept, but .NET does not.
const BROWSER_ONLY_ENCODINGS: [&str; 5] = ["utf8", "unicode11utf8", "unicode20utf8", "cp1252", "iso88591"];
/// Console code pages that .NET accepts, but browsers do not.
const DOTNET_ONLY_ENCODINGS: [&str; 6] = ["ibm437", "cp437", "ibm850", "cp850", "ibm852", "cp852"];

/// Returns the encoding error that would keep the SSIS service from reading the file, if any.
pub(super) fn find_encoding_error(id: SourceId, source: &Source) -> Option<Problem> {
    let is_utf16 = matches!(source.encoding, Encoding::Utf16Le | Encoding::Utf16Be);
    let span = declared_encoding_span(&source.text);
    let name = match &span {
        Some(span) => &source.text[span.clone()],
        None if is_utf16 => "utf-16",
        None => "utf-8",
    };
    let is_among = |names: &[&str]| names.iter().any(|known| known.eq_ignore_ascii_case(name));
    let declared =
        encoding_rs::Encoding::for_label(name.as_bytes()).filter(|_| !is_among(&BROWSER_ONLY_ENCODINGS));
    let name = EscapedExcerpt(name);
    let (span, message) = if declared.is_none() && !is_among(&DOTNET_ONLY_ENCODINGS) {
        (span?, format!(".NET does not know the encoding `{name}`"))
    } else if is_utf16 != [Some(UTF_16LE), Some(UTF_16BE)].contains(&declared) {
        let saved = if is_utf16 {
            "is saved as UTF-16 (the default of `>` in Windows PowerShell)"
        } else {
            "is not saved as UTF-16"
        };
        (span?, format!("the file declares the encoding `{name}`, but {saved}"))
    } else if source.encoding == Encoding::CodePage && declared == Some(UTF_8) {
        let (at, first) = source.text.char_indices().find(|(_, character)| !character.is_ascii())?;
        (
            at..at + first.len_utf8(),
            "this character is saved as ANSI, but the service reads the file as UTF-8".to_owned(),
        )
    } else {
        return None;
    };
    let help = Some("save the file as UTF-8, with `encoding=\"utf-8\"` in its first line".to_owned());
    Some(Problem::new(ProblemClass::Invalid, Place::new(id, span), message, help))
}

/// Warns of a file that declares a code page but is saved as UTF-8, so that the service reads other letters
/// than an editor shows.
pub(super) fn check_misread_characters(id: SourceId, source: &Source) -> Option<Problem> {
    let span = declared_encoding_span(&source.text).filter(|_| source.encoding == Encoding::CodePage)?;
    let name = &source.text[span];
    encoding_rs::Encoding::for_label(name.as_bytes()).filter(|declared| declared.is_single_byte())?;
    let shown = String::from_utf8(encode(&source.text, Encoding::CodePage)).ok()?;
    let (at, letter) = shown.char_indices().find(|(_, letter)| !letter.is_ascii())?;
    // Each byte of the letter is read as one character.
    let read: String = source.text.get(at..)?.chars().take(letter.len_utf8()).collect();
    let message = format!(
        "the file declares the encoding `{}`, but is saved as UTF-8, so the service reads `{letter}` as `{read}`",
        EscapedExcerpt(name)
    );
    let help = Some("write `encoding=\"utf-8\"` in its first line".to_owned());
    Some(Problem {
        is_escaped_bracket: false,
        class: ProblemClass::Suspicious,
        place: Place::new(id, at..at + read.len()),
        message,
        help,
    })
}
