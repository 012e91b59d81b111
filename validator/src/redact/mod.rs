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

pub use likeness::Likeness;
pub use private_list::{PrivateList, Replacement};

use crate::check;
use crate::finding::Report;
use crate::reader::{Reader, recognition, size};
use crate::source::files::{Files, MemoryFiles, resolve};
use crate::source::text::encode;
use crate::source::{Source, SourceId};
use crate::survey::paths::file_name;
use crate::syntax::tree::Tree;
use crate::words::names;
use keys::Strategy;
use stand_ins::StandIns;

/// The file name of the estate in a redacted copy.
pub const ESTATE: &str = "estate.toml";

/// An anonymized copy of an estate, with the mapping back to the original names.
#[derive(Debug, Clone)]
pub struct Redaction {
    /// The redacted [`ESTATE`] and the files that it refers to, all in one folder.
    pub files: MemoryFiles,
    /// The mapping from pseudonyms to original names, which must not be shared.
    pub private_list: PrivateList,
    /// How closely the findings and name order of the copy match the original.
    pub likeness: Likeness,
}

/// Redacts an estate, even one with findings. Returns the validation report if the file is not a readable
/// estate.
pub fn redact(files: &dyn Files, name: &str) -> Result<Redaction, Box<Report>> {
    let original = check::estate(files, name);
    let mut reader = Reader::new(files);
    let Some(tree) = estate_tree(name, &mut reader) else { return Err(Box::new(original)) };
    let values = estate::values(&tree);
    let attached: Vec<(&str, &str, Option<SourceId>)> = values
        .iter()
        .filter_map(|value| {
            let Strategy::File { ending } = value.content() else { return None };
            let path = names::path(value.tree.text()?);
            Some((path, ending, reader.text(&resolve(name, path), Some(value.tree.place))))
        })
        .collect();

    let mut stand_ins = StandIns::avoiding(&reader.sources);
    stand_ins.note(ESTATE, file_name(name));
    stand_ins.keep_networks_of(&tree);
    order::assign(&tree, &mut stand_ins);
    let mut by_location = HashMap::new();
    let mut file_names = HashMap::new();
    let mut to_copy = Vec::new();
    for (path, ending, source) in attached {
        let new_name = by_location.entry(resolve(name, path)).or_insert_with(|| {
            let new_name = stand_ins.unused("file") + ending;
            stand_ins.note(&new_name, path);
            to_copy.extend(source.map(|source| (new_name.clone(), source)));
            new_name
        });
        file_names.insert(path, new_name.clone());
    }

    let mut copy = MemoryFiles::default();
    let text = &reader.sources.get(tree.place.source).text;
    copy.0.insert(ESTATE.to_owned(), estate::redact(text, &values, &file_names, &mut stand_ins).into_bytes());
    for (new_name, source) in to_copy {
        copy.0.insert(new_name, artefact(source, reader.sources.get(source), &mut stand_ins));
    }
    let private_list = stand_ins.into_list();
    let likeness = Likeness::of(&original, &check::estate(&copy, ESTATE), &private_list);
    Ok(Redaction { files: copy, private_list, likeness })
}

fn estate_tree(name: &str, reader: &mut Reader<'_>) -> Option<Tree> {
    let tree = reader.toml(name, None)?;
    let is_estate = recognition::has_estate_key(&tree) && !check::is_scenario(&tree);
    (is_estate && size::is_within_limit(&tree, reader)).then_some(tree)
}

/// Redacts a registry export or SSIS configuration file. The encoding is kept, because it decides whether
/// SSIS can read the file.
fn artefact(id: SourceId, source: &Source, stand_ins: &mut StandIns) -> Vec<u8> {
    let text = if recognition::is_export(&source.text) {
        registry::redact(id, &source.text, stand_ins)
    } else if recognition::is_configuration(&source.text) {
        configuration::redact(source, stand_ins)
    } else if source.text.trim().is_empty() {
        String::new()
    } else {
        "The original is neither a registry export nor an SSIS configuration file.\n".to_owned()
    };
    encode(&text, source.encoding)
}

/// Returns only the line breaks of a text, so that dropping it preserves line numbers.
fn line_breaks(text: &str) -> String {
    text.matches(['\r', '\n']).collect()
}
