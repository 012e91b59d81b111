//! Assigns one pseudonym ("stand-in") to each name. They are numbered and not hashed, so that nobody can test
//! a guess.

use callboard_check::source::Sources;
use callboard_check::syntax::tree::{Node, Tree};
use callboard_check::words::names::contained_database_names;
use callboard_check::words::names::{folded, strip_prefix_ignore_case};
use callboard_check::words::resource_types::ResourceType;
use callboard_check::words::subnets::Subnet;
use callboard_sim::model::server_object::CdcJob;

use std::collections::{HashMap, HashSet};

use super::identifiers::{self, AddressAllocator};
use super::pieces::{NameKind, TextPart, split_into_parts};
use super::private_list::{PrivateList, Replacement};

/// The pseudonyms that one redaction has assigned so far, and the state for allocating more.
#[derive(Default)]
pub(super) struct Pseudonyms {
    /// Maps each lowercase name to its pseudonym.
    by_original_name: HashMap<String, String>,
    by_original_text: HashMap<String, String>,
    ids_by_secret: HashMap<Vec<u8>, usize>,
    address_allocator: AddressAllocator,
    /// Words in the original files that look like pseudonyms. Using one as a pseudonym would leak it.
    lookalike_words_in_original: HashSet<String>,
    counts_by_prefix: HashMap<&'static str, usize>,
    replacements: Vec<Replacement>,
}

impl Pseudonyms {
    pub(super) fn avoiding_words_in(originals: &Sources) -> Pseudonyms {
        let mut stand_ins = Pseudonyms::default();
        for source in originals.iter() {
            let words = source.text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
            stand_ins.lookalike_words_in_original.extend(words.filter(|word| word.contains('-')).map(folded));
            stand_ins.address_allocator.reserve_subnets_in(&source.text);
        }
        stand_ins
    }

    /// Registers the estate's networks and subnets. A replacement IP address then lies in a network exactly if its
    /// original does, so that the copy has the same findings.
    pub(super) fn preserve_network_membership(&mut self, estate: &Tree) {
        let tables = |name: &str| match estate.get(name).map(|all| &all.node) {
            Some(Node::Array(tables)) => &tables[..],
            _ => &[],
        };
        let of_networks = tables("network").iter().filter_map(|network| {
            Subnet::parse(network.get("address")?.text()?, network.get("address-mask").and_then(Tree::text))
        });
        let of_nodes =
            tables("node").iter().filter_map(|node| Subnet::parse(node.get("subnet")?.text()?, None));
        self.address_allocator.estate_networks.extend(of_networks.chain(of_nodes));
    }

    /// Keeps the name of each distributed listener that is a port, because SQL Server reads the port from it.
    pub(super) fn preserve_ports(&mut self, estate: &Tree) {
        let Some(Node::Array(resources)) = estate.get("resource").map(|all| &all.node) else { return };
        for resource in resources {
            let [name, kind] =
                ["name", "type"].map(|key| resource.get(key).and_then(Tree::text).unwrap_or_default());
            if ResourceType::named(kind) == ResourceType::DistributedNetworkName
                && name.parse::<u16>().is_ok()
            {
                self.by_original_name.insert(folded(name), name.to_owned());
            }
        }
    }

    /// Replaces each user-chosen name and address in a text.
    pub(super) fn redact_text(&mut self, text: &str, kind: NameKind) -> String {
        let mut redacted = String::new();
        for piece in split_into_parts(text, kind) {
            match piece {
                TextPart::PunctuationOrStandardName(given) => redacted.push_str(given),
                TextPart::UserChosenName(name, word) => redacted.push_str(&self.pseudonym_for(name, word)),
                TextPart::IpAddress(written, address) => {
                    redacted.push_str(&self.existing_pseudonym(written).unwrap_or_else(|| {
                        let stand_in = self.address_allocator.allocate_replacement(address).to_string();
                        self.assign_pseudonym(written, stand_in)
                    }));
                }
            }
        }
        redacted
    }

    /// Redacts a text that may be the name of a role or resource, which is replaced as a whole.
    pub(super) fn redact_object_name(&mut self, text: &str) -> String {
        if let Some(stand_in) = self.existing_pseudonym(text) {
            return stand_in;
        }
        if let Some(stand_in) = self.redact_derived_name(text) {
            return self.assign_pseudonym(text, stand_in);
        }

        let exact = ["role:", "group:", "resource:"]
            .into_iter()
            .find_map(|kind| Some((kind, strip_prefix_ignore_case(text.trim(), kind)?)));
        let (prefix, name) = exact.unwrap_or(("", text));
        prefix.to_owned()
            + &self.existing_pseudonym(name).unwrap_or_else(|| self.redact_text(name, NameKind::Other))
    }

    /// Keeps the form of a name that SQL Server derives from another: a CDC job, or a system database of a contained
    /// availability group.
    fn redact_derived_name(&mut self, text: &str) -> Option<String> {
        if let Some(CdcJob { database, job_type }) = CdcJob::named(text) {
            let guid = text.rsplit_once('_')?.1.split_once('.');
            let guid = guid.map_or_default(|(_, guid)| format!(".{}", self.pseudonym_for(guid, "name")));
            let database = self
                .existing_pseudonym(database)
                .unwrap_or_else(|| self.redact_text(database, NameKind::Other));
            return Some(format!("cdc.{database}_{job_type}{guid}"));
        }

        let (group, _) = text.rsplit_once('_')?;
        let position =
            contained_database_names(group).iter().position(|name| folded(name) == folded(text))?;
        contained_database_names(&self.existing_pseudonym(group)?).into_iter().nth(position)
    }

    /// Redacts a registry key. A component that is a known name, such as a service's, is replaced as a whole.
    pub(super) fn redact_registry_key(&mut self, key: &str) -> String {
        let parts = key.split('\\').map(|part| {
            self.existing_pseudonym(part).unwrap_or_else(|| self.redact_text(part, NameKind::Path))
        });
        parts.collect::<Vec<_>>().join("\\")
    }

    /// Returns the pseudonym of a name, assigning one if it has none yet. `word` is the prefix for a new
    /// pseudonym, such as `node` in `node-1`.
    pub(super) fn pseudonym_for(&mut self, name: &str, word: &'static str) -> String {
        self.existing_pseudonym(name).unwrap_or_else(|| {
            let stand_in = self.next_unused_pseudonym(identifiers::sid_or_guid_prefix(name).unwrap_or(word));
            self.assign_pseudonym(name, stand_in)
        })
    }

    /// Replaces free text by a single pseudonym. Blank text stays empty, because a validation rule may report
    /// that.
    pub(super) fn redact_free_text(&mut self, text: &str) -> String {
        if text.trim().is_empty() {
            return String::new();
        }
        self.by_original_text.get(text).cloned().unwrap_or_else(|| {
            let stand_in = self.next_unused_pseudonym("text");
            self.record_replacement(&stand_in, text);
            self.by_original_text.insert(text.to_owned(), stand_in.clone());
            stand_in
        })
    }

    /// Returns a number for data that may be a password or key. Equal data get the same number, and are not
    /// recorded in the mapping from pseudonyms to originals.
    pub(super) fn id_for_secret(&mut self, data: &[u8]) -> usize {
        let next = self.ids_by_secret.len() + 1;
        *self.ids_by_secret.entry(data.to_vec()).or_insert(next)
    }

    pub(super) fn redact_secret(&mut self, text: &str) -> String {
        if text.is_empty() {
            String::new()
        } else {
            format!("removed-{}", self.id_for_secret(text.as_bytes()))
        }
    }

    pub(super) fn existing_pseudonym(&self, name: &str) -> Option<String> {
        self.by_original_name.get(&folded(name)).cloned()
    }

    pub(super) fn occurs_in_original(&self, stand_in: &str) -> bool {
        self.lookalike_words_in_original.contains(&folded(stand_in))
    }

    /// Returns the next unused pseudonym of the form `node-1`, `node-2` and so on.
    pub(super) fn next_unused_pseudonym(&mut self, word: &'static str) -> String {
        let digits = if word == identifiers::GUID_PSEUDONYM_PREFIX { 12 } else { 1 };
        loop {
            let count = self.counts_by_prefix.entry(word).or_default();
            *count += 1;
            let stand_in = format!("{word}-{count:0digits$}");
            if !self.occurs_in_original(&stand_in) {
                return stand_in;
            }
        }
    }

    pub(super) fn assign_pseudonym(&mut self, name: &str, stand_in: String) -> String {
        self.record_replacement(&stand_in, name);
        self.by_original_name.insert(folded(name), stand_in.clone());
        stand_in
    }

    /// Records a pseudonym and its original name, so that the redaction can be reversed.
    pub(super) fn record_replacement(&mut self, stand_in: &str, original: &str) {
        self.replacements.push(Replacement { stand_in: stand_in.to_owned(), original: original.to_owned() });
    }

    pub(super) fn into_pseudonym_mapping(self) -> PrivateList {
        PrivateList::new(self.replacements)
    }
}
