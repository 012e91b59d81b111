//! Makes an anonymized copy of an estate and its files, which is safe to share.
//!
//! Redaction uses an allowlist: only text known to belong to Windows or callboard is kept. Each name gets the
//! same pseudonym ("stand-in") in all files, and line numbers are preserved, so that answers about the copy
//! also hold for the original.

mod configuration;
mod estate;
mod format_words;
mod identifiers;
mod keys;
mod likeness;
mod order;
mod pieces;
mod private_list;
mod registry;
mod stand_ins;
mod windows_names;

use std::collections::HashMap;

pub use likeness::CopyFidelity;
pub use private_list::{PrivateList, Replacement};

use callboard_check::check;
use callboard_check::finding::Report;
use callboard_check::reader::{Reader, recognition, size};
use callboard_check::source::files::{Files, MemoryFiles, resolve};
use callboard_check::source::text::encode;
use callboard_check::source::{Source, SourceId};
use callboard_check::survey::paths::file_name;
use callboard_check::syntax::tree::Tree;
use callboard_check::words::names;

use keys::RedactionStrategy;
use stand_ins::Pseudonyms;

/// The file name of the estate in a redacted copy.
pub const ESTATE_FILE_NAME: &str = "estate.toml";

/// An anonymized copy of an estate, with the mapping back to the original names.
#[derive(Debug, Clone)]
pub struct Redaction {
    /// The redacted estate, named [`ESTATE_FILE_NAME`], and the files that it refers to, all in one folder.
    pub files: MemoryFiles,
    /// The mapping from pseudonyms to original names, which must not be shared.
    pub private_list: PrivateList,
    /// How closely the redacted copy matches the original in its findings and in the sort order of its names.
    pub likeness: CopyFidelity,
}

/// Makes an anonymized copy of an estate, even one with validation errors. Returns the validation report
/// instead if the file is not a readable estate.
pub fn redact(files: &dyn Files, name: &str) -> Result<Redaction, Box<Report>> {
    let original = check::estate(files, name);
    let mut reader = Reader::new(files);
    let Some(tree) = read_estate_tree(name, &mut reader) else { return Err(Box::new(original)) };
    let values = estate::collect_scalars(&tree);
    let attached: Vec<(&str, &str, Option<SourceId>)> = values
        .iter()
        .filter_map(|value| {
            let RedactionStrategy::ReferencedFilePath { ending } = value.redaction_strategy() else {
                return None;
            };
            let path = names::strip_path_quotes(value.value_tree.text()?);
            Some((path, ending, reader.load_text(&resolve(name, path), Some(value.value_tree.place))))
        })
        .collect();

    let mut stand_ins = Pseudonyms::avoiding_words_in(&reader.sources);
    stand_ins.record_replacement(ESTATE_FILE_NAME, file_name(name));
    stand_ins.preserve_network_membership(&tree);
    stand_ins.preserve_ports(&tree);
    order::assign_ordered_pseudonyms(&tree, &mut stand_ins);
    let mut by_location = HashMap::new();
    let mut file_names = HashMap::new();
    let mut to_copy = Vec::new();
    for (path, ending, source) in attached {
        let new_name = by_location.entry(resolve(name, path)).or_insert_with(|| {
            let new_name = stand_ins.next_unused_pseudonym("file") + ending;
            stand_ins.record_replacement(&new_name, path);
            to_copy.extend(source.map(|source| (new_name.clone(), source)));
            new_name
        });
        file_names.insert(path, new_name.clone());
    }

    let mut copy = MemoryFiles::default();
    let text = &reader.sources.get(tree.place.source).text;
    copy.0.insert(
        ESTATE_FILE_NAME.to_owned(),
        estate::redact_estate_text(text, &values, &file_names, &mut stand_ins).into_bytes(),
    );
    for (new_name, source) in to_copy {
        copy.0.insert(new_name, redact_referenced_file(source, reader.sources.get(source), &mut stand_ins));
    }
    let private_list = stand_ins.into_pseudonym_mapping();
    let likeness = CopyFidelity::compare(&original, &check::estate(&copy, ESTATE_FILE_NAME), &private_list);
    Ok(Redaction { files: copy, private_list, likeness })
}

fn read_estate_tree(name: &str, reader: &mut Reader<'_>) -> Option<Tree> {
    let tree = reader.load_toml(name, None)?;
    let is_estate = recognition::has_estate_key(&tree) && !check::is_scenario(&tree);
    (is_estate && size::check_estate_size(&tree, reader)).then_some(tree)
}

/// Redacts a registry export or SSIS configuration file. The encoding is kept, because it decides whether
/// SSIS can read the file.
fn redact_referenced_file(id: SourceId, source: &Source, stand_ins: &mut Pseudonyms) -> Vec<u8> {
    let text = if recognition::looks_like_registry_export(&source.text) {
        registry::redact_registry_export(id, &source.text, stand_ins)
    } else if recognition::looks_like_ssis_configuration(&source.text) {
        configuration::redact_ssis_configuration(source, stand_ins)
    } else if source.text.trim().is_empty() {
        String::new()
    } else {
        "The original is neither a registry export nor an SSIS configuration file.\n".to_owned()
    };
    encode(&text, source.encoding)
}

/// Returns only the line breaks of a text, so that dropping it preserves line numbers.
fn keep_only_line_breaks(text: &str) -> String {
    text.matches(['\r', '\n']).collect()
}
