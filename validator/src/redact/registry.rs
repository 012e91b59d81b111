//! Redacts a registry export. Lines that the parser did not understand are not copied.

use std::ops::Range;

use super::line_breaks;
use super::pieces::{NameKind, is_standard_name};
use super::stand_ins::StandIns;
use crate::artefact::registry_export::{self, ExportedData, HeaderVersion, VERSION_4, VERSION_5};
use crate::source::SourceId;
use crate::survey::keys;

pub(super) fn redact(id: SourceId, text: &str, stand_ins: &mut StandIns) -> String {
    let (export, _) = registry_export::read(id, text);
    let mut copy = ExportRewriter { original: text, done: 0, text: String::new() };
    for key in &export.keys {
        let path = key.path.place.span();
        copy.replace(path.clone(), &stand_ins.registry_key(&text[path]));
        for value in &key.values {
            if let Some(name) = &value.name {
                copy.replace(name.place.span(), &stand_ins.text(&text[name.place.span()], NameKind::Path));
            }
            // Rules read the path of the configuration file, also in a wrong place. Other texts are only compared.
            let is_path = keys::looks_like_ssis_key(&key.path.value)
                && value.name.as_ref().is_none_or(|name| is_standard_name(&name.value, NameKind::Path));
            let span = value.data.place.span();
            let mut data = DataRedactor { version: export.version, is_path, stand_ins };
            copy.replace(span.clone(), &data.redacted(&value.data.value, &text[span]));
        }
    }
    copy.replace(text.len()..text.len(), "");
    copy.text
}

struct ExportRewriter<'a> {
    original: &'a str,
    done: usize,
    text: String,
}

impl ExportRewriter<'_> {
    /// Writes `redacted` in place of `span`. Of the text before it, punctuation is kept, comments are
    /// dropped, and unparsed lines are masked.
    fn replace(&mut self, span: Range<usize>, redacted: &str) {
        for line in self.original[self.done..span.start].split_inclusive('\n') {
            let content = line.split([';', '\r', '\n']).next().unwrap_or_default();
            let rest = content.trim_start_matches(['[', ']', '-', '@', '=', ' ', '\t', '\u{feff}', '\u{1a}']);
            self.text.push_str(&content[..content.len() - rest.len()]);
            self.text.push_str(if matches!(rest.trim_end(), "" | VERSION_4 | VERSION_5) {
                rest
            } else {
                "unreadable"
            });
            self.text.push_str(&line_breaks(line));
        }
        self.text.push_str(redacted);
        if line_breaks(redacted).is_empty() {
            self.text.push_str(&line_breaks(&self.original[span.clone()]));
        }
        self.done = span.end;
    }
}

/// Redacts the data of a registry value.
struct DataRedactor<'a> {
    version: HeaderVersion,
    is_path: bool,
    stand_ins: &'a mut StandIns,
}

impl DataRedactor<'_> {
    fn redacted(&mut self, data: &ExportedData, written: &str) -> String {
        match data {
            // The original escaping is kept, because a backslash that is not doubled is a finding.
            ExportedData::Sz(_) if self.is_path && written.starts_with('"') => self.string(written),
            ExportedData::Sz(text) => {
                format!("\"{}\"", self.string(text).replace('\\', r"\\").replace('"', "\\\""))
            }
            ExportedData::ExpandSz(text) => self.strings(2, std::slice::from_ref(text)),
            ExportedData::MultiSz(texts) => self.strings(7, &[texts, &[String::new()][..]].concat()),
            ExportedData::Dword(number) => format!("dword:{number:08x}"),
            ExportedData::Binary { kind, bytes } => {
                hex(*kind, &(self.stand_ins.secret_number(bytes) as u64).to_le_bytes())
            }
            ExportedData::Deleted => "-".to_owned(),
        }
    }

    fn string(&mut self, text: &str) -> String {
        if self.is_path || text.contains(":\\") && is_standard_name(text, NameKind::Path) {
            self.stand_ins.text(text, NameKind::Path)
        } else {
            // Rules compare data without regard to case.
            self.stand_ins.secret(&text.to_ascii_lowercase())
        }
    }

    fn strings(&mut self, kind: u32, texts: &[String]) -> String {
        let joined: String = texts.iter().map(|text| self.string(text) + "\0").collect();
        let bytes = match self.version {
            HeaderVersion::Version5 => joined.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            HeaderVersion::Regedit4 => encoding_rs::WINDOWS_1252.encode(&joined).0.into_owned(),
        };
        hex(kind, &bytes)
    }
}

fn hex(kind: u32, bytes: &[u8]) -> String {
    let digits: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    format!("hex({kind:x}):{}", digits.join(","))
}
