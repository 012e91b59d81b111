//! Generates an estate file, and the files that it refers to, from the imported cluster objects.

mod accounts;
mod artefacts;
mod cluster;
mod common_names;
mod replicas;
mod rights;
mod roles;
mod section;
mod server_objects;
mod services;
mod shared_volumes;
mod upgrades;

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::check;
use callboard_check::finding::{Finding, Severity};
use callboard_check::source::files::MemoryFiles;
use callboard_check::source::limits::MAX_FINDINGS;
use callboard_sim::model::unknown::{WarnedState, WarningKind};
use callboard_sim::model::version::{SqlVersion, WindowsVersion, ssis_versions_of_service};

use super::inventory::{FactValue, Inventory};
use super::notes::{Bearing, Note, Notes};
use super::record::ObjectKind;
pub(super) use replicas::node_of_replica;
pub(super) use roles::{CORE_GROUP, is_built_in, resource_type_of};
use section::EstateSection;

/// The file name of the generated estate.
pub const ESTATE_FILE_NAME: &str = "estate.toml";

pub(super) const HEADER_COMMENT: &str = "# Written by `callboard import`. Correct it and add to it: the next import into this folder keeps your changes.";
/// The limit on validation passes over the generated estate. Several are needed, because removing one invalid
/// value can invalidate another, and each rule limits its findings.
const MAX_VALIDATION_ROUNDS: usize = 12;
const MAX_WARNING_LENGTH: usize = 600;

/// The keys that identify a TOML table, and so are never removed as invalid.
const IDENTIFYING_KEYS: [&str; 10] = [
    "",
    "host",
    "connects-to",
    "name",
    "group",
    "resource",
    "path",
    "unknown",
    "availability-group",
    "replica-server-name",
];

/// Collects the TOML tables and files of the estate that an import generates.
struct EstateBuilder<'a> {
    inventory: &'a Inventory,
    notes: &'a mut Notes,
    availability_groups: Vec<replicas::ResolvedAvailabilityGroup<'a>>,
    /// The releases at the top of the estate, which nodes and replicas state only if theirs differ.
    windows: Option<WindowsVersion>,
    sql_server: Option<SqlVersion>,
    barred_nodes: Vec<upgrades::BarredNode>,
    toml_sections: Vec<EstateSection>,
    output_files: BTreeMap<String, Vec<u8>>,
}

/// Generates `estate.toml` and the files that it refers to. Also returns the keys that it marks as unknown.
pub(super) fn generate_estate(inventory: &Inventory, notes: &mut Notes) -> (MemoryFiles, BTreeSet<String>) {
    let replicas = replicas::resolve_availability_groups(inventory, notes);
    let mut draft = EstateBuilder {
        inventory,
        notes,
        availability_groups: replicas,
        windows: None,
        sql_server: None,
        barred_nodes: Vec::new(),
        toml_sections: Vec::new(),
        output_files: BTreeMap::new(),
    };
    let mut contents = draft.build_file_tables();
    draft.add_cluster();
    draft.add_nodes(&mut contents);
    draft.add_roles(&mut contents);
    draft.add_shared_volumes(&mut contents);
    draft.add_replicas();
    draft.add_shares(contents);
    draft.add_accounts();
    let EstateBuilder { toml_sections: mut sections, output_files: files, notes, .. } = draft;
    let mut files = MemoryFiles(files);
    for round in 1..=MAX_VALIDATION_ROUNDS {
        let lines: Vec<(usize, &str, String)> = sections
            .iter()
            .enumerate()
            .flat_map(|(at, section)| {
                section.to_toml_lines().into_iter().map(move |(key, line)| (at, key, line))
            })
            .collect();
        files.0.insert(
            ESTATE_FILE_NAME.to_owned(),
            lines
                .iter()
                .fold(format!("{HEADER_COMMENT}\n"), |text, (.., line)| text + line + "\n")
                .into_bytes(),
        );
        let refused =
            if round < MAX_VALIDATION_ROUNDS { find_invalid_keys(&files, &lines) } else { Vec::new() };
        if refused.is_empty() {
            break;
        }
        for (at, key, finding) in refused {
            let section = &mut sections[at];
            let Some(fact) = section.keys.remove(&key) else { continue };
            let name = section.keys.get("name").map_or(String::new(), |name| format!(" of {}", name.value));
            notes
                .push_skipped_input(&fact.at, format!("`{key} = {}`{name}: {}", fact.value, finding.message));
            if finding.severity == Severity::Error && section.can_mark_keys_unknown() {
                section.unknown_keys.insert(key);
            }
        }
    }
    let mut unknown: BTreeSet<String> =
        sections.into_iter().flat_map(|section| section.unknown_keys).collect();
    // Only SSIS reads files, so without it they are no gap.
    if !unknown.contains("service") && !shows_ssis(inventory) {
        unknown.remove("file");
    }
    (files, unknown)
}

/// An estate takes no control characters, and no text of any length.
pub(super) fn to_stored_text(text: &str) -> String {
    text.replace(char::is_control, " ").chars().take(MAX_WARNING_LENGTH).collect()
}

/// Adds the findings that no other key records, so that a report of the estate is that of its exports.
pub(super) fn append_warnings(files: &mut MemoryFiles, notes: &Notes) {
    let Some(estate) = files.0.get_mut(ESTATE_FILE_NAME) else { return };
    let mut down_nodes = BTreeSet::new();
    let findings = notes.findings.iter().filter_map(|note| match &note.bearing {
        Bearing::Open => Some((note.clone(), true)),
        Bearing::InEstate => None,
        Bearing::Harmless => {
            let text = format!("{}; correct that, and collect again", note.text.trim_end_matches('.'));
            Some((Note::new(&note.place, text), false))
        }
        // One warning stands for all that could not be read there.
        Bearing::NodeDown(node) => down_nodes.insert(node).then(|| {
            let text = format!("`{node}` is down, and was not read");
            (Note::of_state(&note.place, text, WarnedState::of_node(WarningKind::Down, node)), true)
        }),
    });
    let exclusions = notes.exclusions.iter().map(|note| (note.clone(), false));

    for (note, could_decide) in findings.chain(exclusions).take(MAX_FINDINGS) {
        let mut section = EstateSection::new("[[import-warning]]", &note.place);
        section.set_text("source", Some(&to_stored_text(&note.place)));
        section.set_text("text", Some(&to_stored_text(&note.text)));
        if !could_decide {
            section.set_value("could-decide", FactValue::Flag(false));
        }
        if let Some(state) = &note.state {
            section.set_text("kind", Some(state.kind.name()));
            section.set_text("object", Some(&to_stored_text(&state.object)));
            if let Some(group) = &state.availability_group {
                section.set_text("availability-group", Some(&to_stored_text(group)));
            }
        } else if let Some(server) = &note.server {
            section.set_text("object", Some(&to_stored_text(server)));
        }
        for (_, line) in section.to_toml_lines() {
            estate.extend(line.bytes().chain(*b"\n"));
        }
    }
}

fn shows_ssis(inventory: &Inventory) -> bool {
    let is_ssis = |name: &String| ssis_versions_of_service(name).next().is_some();
    [ObjectKind::RegistryValue, ObjectKind::File]
        .iter()
        .any(|kind| !inventory.objects_of_kind(*kind).is_empty())
        || inventory
            .objects_of_kind(ObjectKind::Service)
            .iter()
            .any(|service| service.names.iter().any(is_ssis))
}

/// Generates an estate with only `[directory]`, for merging into `present`, the text of the existing estate.
/// `own_domain` is its domain, if it has several.
pub(super) fn generate_directory_estate(
    inventory: &Inventory,
    present: &str,
    own_domain: Option<&str>,
    notes: &mut Notes,
) -> MemoryFiles {
    let mut draft = EstateBuilder {
        inventory,
        notes,
        availability_groups: Vec::new(),
        windows: None,
        sql_server: None,
        barred_nodes: Vec::new(),
        toml_sections: Vec::new(),
        output_files: BTreeMap::new(),
    };
    draft.add_accounts_to_existing_estate(present, own_domain);
    let lines = draft.toml_sections.iter().flat_map(EstateSection::to_toml_lines);
    let text = lines.fold(format!("{HEADER_COMMENT}\n"), |text, (_, line)| text + &line + "\n");
    MemoryFiles(BTreeMap::from([(ESTATE_FILE_NAME.to_owned(), text.into_bytes())]))
}

/// Returns the generated estate keys whose values fail validation, each with the index of its TOML table.
/// Windows allows values outside the documented ranges, and a partial export refers to objects that it lacks.
/// Neither is a fault of the cluster.
fn find_invalid_keys(files: &MemoryFiles, lines: &[(usize, &str, String)]) -> Vec<(usize, String, Finding)> {
    let report = check::estate(files, ESTATE_FILE_NAME);
    let is_invalid_value = |candidate: &&Finding| {
        candidate.code == "SYN011"
            || candidate.severity == Severity::Error
                && ["SYN002", "SYN003", "SYN006", "CLU001"].contains(&candidate.code)
    };
    report
        .findings
        .iter()
        .filter(is_invalid_value)
        .filter_map(|finding| {
            let place =
                finding.place.filter(|place| report.sources.get(place.source).name == ESTATE_FILE_NAME)?;
            let (section, key, _) = lines.get(report.sources.position(place).line.checked_sub(2)?)?;
            (!IDENTIFYING_KEYS.contains(key)).then(|| (*section, (*key).to_owned(), finding.clone()))
        })
        .collect()
}
