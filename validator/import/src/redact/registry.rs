//! Redacts a registry export. Lines that the parser did not understand are not copied.

use std::ops::Range;

use callboard_check::artefact::registry_export::{
    self, ExportedData, HeaderVersion, VERSION_4_HEADER, VERSION_5_HEADER,
};
use callboard_check::source::SourceId;
use callboard_check::survey::keys;

use super::keep_only_line_breaks;
use super::pieces::{NameKind, is_standard_name};
use super::stand_ins::Pseudonyms;

pub(super) fn redact_registry_export(id: SourceId, text: &str, stand_ins: &mut Pseudonyms) -> String {
    let (export, _) = registry_export::read(id, text);
    let mut copy =
        RegistryExportRewriter { original_text: text, copied_byte_count: 0, output: String::new() };
    for key in &export.keys {
        let path = key.path.place.span();
        copy.replace_span(path.clone(), &stand_ins.redact_registry_key(&text[path]));
        for value in &key.values {
            if let Some(name) = &value.name {
                copy.replace_span(
                    name.place.span(),
                    &stand_ins.redact_text(&text[name.place.span()], NameKind::Path),
                );
            }
            // Rules read the path of the configuration file, also in a wrong place. Other texts are only
            // compared.
            let is_path = keys::looks_like_ssis_key(&key.path.value)
                && value.name.as_ref().is_none_or(|name| is_standard_name(&name.value, NameKind::Path));
            let span = value.data.place.span();
            let mut data = RegistryValueRedactor {
                export_format_version: export.version,
                is_path,
                pseudonyms: stand_ins,
            };
            copy.replace_span(span.clone(), &data.redact_data(&value.data.value, &text[span]));
        }
    }
    copy.replace_span(text.len()..text.len(), "");
    copy.output
}

struct RegistryExportRewriter<'a> {
    original_text: &'a str,
    copied_byte_count: usize,
    output: String,
}

impl RegistryExportRewriter<'_> {
    /// Writes `redacted` to the output in place of the byte range `span` of the registry export. Text since
    /// the previous range is copied first, keeping its punctuation, dropping comments and masking unparsed
    /// lines.
    fn replace_span(&mut self, span: Range<usize>, redacted: &str) {
        for line in self.original_text[self.copied_byte_count..span.start].split_inclusive('\n') {
            let content = line.split([';', '\r', '\n']).next().unwrap_or_default();
            let rest = content.trim_start_matches(['[', ']', '-', '@', '=', ' ', '\t', '\u{feff}', '\u{1a}']);
            self.output.push_str(&content[..content.len() - rest.len()]);
            self.output.push_str(if matches!(rest.trim_end(), "" | VERSION_4_HEADER | VERSION_5_HEADER) {
                rest
            } else {
                "unreadable"
            });
            self.output.push_str(&keep_only_line_breaks(line));
        }
        self.output.push_str(redacted);
        if keep_only_line_breaks(redacted).is_empty() {
            self.output.push_str(&keep_only_line_breaks(&self.original_text[span.clone()]));
        }
        self.copied_byte_count = span.end;
    }
}

/// Redacts the data of a registry value.
struct RegistryValueRedactor<'a> {
    export_format_version: HeaderVersion,
    is_path: bool,
    pseudonyms: &'a mut Pseudonyms,
}

impl RegistryValueRedactor<'_> {
    fn redact_data(&mut self, data: &ExportedData, written: &str) -> String {
        match data {
            // The original escaping is kept, because a backslash that is not doubled is a finding.
            ExportedData::Sz(_) if self.is_path && written.starts_with('"') => self.redact_string(written),
            ExportedData::Sz(text) => {
                format!("\"{}\"", self.redact_string(text).replace('\\', r"\\").replace('"', "\\\""))
            }
            ExportedData::ExpandSz(text) => self.redact_strings_as_hex(2, std::slice::from_ref(text)),
            ExportedData::MultiSz(texts) => {
                self.redact_strings_as_hex(7, &[texts, &[String::new()][..]].concat())
            }
            ExportedData::Dword(number) => format!("dword:{number:08x}"),
            ExportedData::Binary { kind, bytes } => {
                format_hex_value(*kind, &(self.pseudonyms.id_for_secret(bytes) as u64).to_le_bytes())
            }
            ExportedData::Deleted => "-".to_owned(),
        }
    }

    fn redact_string(&mut self, text: &str) -> String {
        if self.is_path || text.contains(":\\") && is_standard_name(text, NameKind::Path) {
            self.pseudonyms.redact_text(text, NameKind::Path)
        } else {
            // Rules compare data without regard to case.
            self.pseudonyms.redact_secret(&text.to_ascii_lowercase())
        }
    }

    fn redact_strings_as_hex(&mut self, kind: u32, texts: &[String]) -> String {
        let joined: String = texts.iter().map(|text| self.redact_string(text) + "\0").collect();
        let bytes = match self.export_format_version {
            HeaderVersion::Version5 => joined.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            HeaderVersion::Regedit4 => encoding_rs::WINDOWS_1252.encode(&joined).0.into_owned(),
        };
        format_hex_value(kind, &bytes)
    }
}

fn format_hex_value(kind: u32, bytes: &[u8]) -> String {
    let digits: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    format!("hex({kind:x}):{}", digits.join(","))
}
