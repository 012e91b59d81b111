//! The parts and fields that the collector writes.

use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use callboard_validator::keys::ExportSource;
use callboard_validator::words::resource_types::ResourceType;

/// The part of the collected file that holds a listing.
pub fn part_of(listing: ExportSource) -> Option<&'static str> {
    Some(match listing {
        ExportSource::Cluster => "cluster",
        ExportSource::Quorum => "quorum",
        ExportSource::Nodes => "nodes",
        ExportSource::Networks => "networks",
        ExportSource::NetworkInterfaces => "network_interfaces",
        ExportSource::FaultDomains => "fault_domains",
        ExportSource::Roles => "groups",
        ExportSource::PreferredOwners => "preferred_owners",
        ExportSource::Resources => "resources",
        ExportSource::PossibleOwners => "possible_owners",
        ExportSource::Dependencies => "dependencies",
        ExportSource::ResourceParameters => "parameters",
        ExportSource::Checkpoints => "checkpoints",
        ExportSource::ResourceTypes => "resource_types",
        ExportSource::GroupSets => "group_sets",
        ExportSource::AffinityRules => "affinity_rules",
        ExportSource::Volumes => "volumes",
        ExportSource::Services => "services",
        ExportSource::Accounts => "accounts",
        _ => return None,
    })
}

/// The name of a resource type.
pub fn type_name(kind: ResourceType) -> &'static str {
    ResourceType::NAMED.iter().find(|(known, _)| *known == kind).map_or("", |(_, name)| name)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"_-()".contains(c)).filter(|word| !word.is_empty())
}

/// Returns the names in the list that follows each `start`. A list goes on after a line that ends with a comma.
fn lists_after<'a>(block: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    block.split(start).skip(1).filter(|rest| !rest.starts_with(['$', '@'])).flat_map(|rest| {
        let is_end = |(at, _): &(usize, &str)| !rest[..*at].ends_with(',');
        let end = rest.match_indices(['\n', '}', '|', ';']).find(is_end).map_or(rest.len(), |(at, _)| at);
        words(&rest[..end]).filter(|word| *word != ")")
    })
}

fn fields_of(block: &str) -> Vec<&str> {
    let tables = block.split("[ordered]@{").skip(1).map(|rest| rest.split(" }\n").next().unwrap());
    let keys =
        tables.flat_map(|table| table.split([';', '\n'])).filter_map(|entry| entry.trim().split_once(" = "));
    let keys = keys.map(|(key, _)| key).filter(|key| key.chars().all(char::is_alphanumeric));
    let starts = ["Select-Text ", "-Unique -Property ", "$attributes = [string[]](", "($attributes + "];
    // A calculated property has `n` before its name.
    let listed = starts.into_iter().flat_map(|start| lists_after(block, start)).filter(|word| *word != "n");
    listed.chain(keys).collect()
}

/// Lists each part of the collector with each of its fields. The name of a parameter counts as a field.
pub fn collector_fields() -> Vec<(&'static str, &'static str)> {
    let mut all = Vec::new();
    let body = EXPORT_SCRIPT_TEXT.split_once("#---- The cluster").unwrap().1;
    for block in body.split("Read-Part ").skip(1) {
        let part = words(block).next().unwrap();
        // A function between two parts belongs to neither.
        let mut fields = fields_of(block.split("\nfunction ").next().unwrap());
        let is_made_of_others = ["other_nodes", "sql_server", "not_read"].contains(&part);
        assert!(!fields.is_empty() || is_made_of_others, "the fields of `{part}` were not found");
        if part == "parameters" {
            fields.extend(lists_after(block, "$names = "));
        }
        all.extend(fields.into_iter().map(|field| (part, field)));
    }
    all
}
