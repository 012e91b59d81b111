//! The table of keys against what is not generated from it: the collector and the PowerShell module. It also writes `docs/keys.md`.

use callboard_tests::fresh::{assert_fresh, read};
use callboard_validator::keys::{
    ChangedBy, DefaultValue, Effect, Form, Key, Listing, Meaning, NOT_SET, Row, TableKind,
};
use callboard_validator::words::resource_types::ResourceType;

/// The part of the collected file that holds a listing.
pub(crate) fn part_of(listing: Listing) -> Option<&'static str> {
    Some(match listing {
        Listing::Cluster => "cluster",
        Listing::Quorum => "quorum",
        Listing::Nodes => "nodes",
        Listing::Networks => "networks",
        Listing::Interfaces => "network_interfaces",
        Listing::FaultDomains => "fault_domains",
        Listing::Roles => "groups",
        Listing::PreferredOwners => "preferred_owners",
        Listing::Resources => "resources",
        Listing::PossibleOwners => "possible_owners",
        Listing::Dependencies => "dependencies",
        Listing::Parameters => "parameters",
        Listing::Checkpoints => "checkpoints",
        Listing::ResourceTypes => "resource_types",
        Listing::GroupSets => "group_sets",
        Listing::AffinityRules => "affinity_rules",
        Listing::Volumes => "volumes",
        Listing::Services => "services",
        Listing::Accounts => "accounts",
        _ => return None,
    })
}

/// The text from a marker to the next one of its kind.
fn section<'a>(text: &'a str, marker: &str, name: &str) -> &'a str {
    text.split(marker).find(|part| part.starts_with(&format!("{name} "))).unwrap_or_default()
}

fn names(text: &str, name: &str) -> bool {
    text.split(|c: char| !c.is_alphanumeric() && c != '-').any(|word| word.eq_ignore_ascii_case(name))
}

/// The rows that a text lacks without a reason, or has in spite of one.
fn disagreements(has: &dyn Fn(&Row, &str) -> bool, reason: fn(&Row) -> Option<&str>) -> Vec<String> {
    let rows = Key::ALL.iter().filter_map(|key| Some((key.row(), key.row().windows?)));
    let wrong = rows.filter(|(row, name)| has(row, name) == reason(row).is_some());
    wrong.map(|(row, name)| format!("{name} of {:?}", row.table)).collect()
}

#[test]
fn the_collector_asks_for_each_row_or_the_row_says_why_not() {
    let script = read("validator/src/import/collect.ps1");
    let asks = |row: &Row, name: &str| {
        row.read_by.and_then(part_of).is_some_and(|part| names(section(&script, "Read-Part ", part), name))
    };
    let wrong = disagreements(&asks, |row| row.not_collected);
    assert!(
        wrong.is_empty(),
        "collect.ps1 must name each of these, or its row needs `not_collected`, but not both: {wrong:?}"
    );
}

#[test]
fn the_module_shows_each_row_or_the_row_says_why_not() {
    let module = |file: &str| read(&format!("cli/powershell/modules/FailoverClusters/{file}"));
    let (types, cim) = (module("Types.cs"), module("Cim.cs"));
    let shows = |row: &Row, name: &str| {
        let class = match row.read_by {
            // The server lists them, which `key_laws` checks.
            Some(Listing::Parameters) => return row.not_served.is_none(),
            Some(Listing::Volumes | Listing::Services) => return names(&cim, name),
            Some(Listing::Cluster) => "Cluster",
            Some(Listing::Quorum) => "ClusterQuorumSettings",
            Some(Listing::Nodes) => "ClusterNode",
            Some(Listing::Networks) => "ClusterNetwork",
            Some(Listing::Roles) => "ClusterGroup",
            Some(Listing::Resources) => "ClusterResource",
            Some(Listing::PreferredOwners | Listing::PossibleOwners) => "ClusterOwnerNodeList",
            Some(Listing::Dependencies) => "ClusterResourceDependency",
            Some(Listing::ResourceTypes) => "ClusterResourceType",
            _ => return false,
        };
        names(section(&types, "public partial class ", class), name)
    };
    let wrong = disagreements(&shows, |row| row.not_served);
    assert!(
        wrong.is_empty(),
        "Types.cs must have each of these, or its row needs `not_served`, but not both: {wrong:?}"
    );
}

const INTRODUCTION: &str = "# Keys of an estate

Each key with its name in Windows, its values and its default. [format.md](format.md) explains them with examples.
This page is generated from the table that callboard itself reads.

* **Values.** A duration is a number in the unit shown, or a text such as `\"15min\"`. 4294967295 can be written as -1 where it has a meaning of its own.
* **Changed by.** `plan` puts a *script* change into `apply.ps1`, and makes a *person* change a step that somebody confirms. The *cluster* maintains a key by itself. The other keys are no settings of Windows, or change with their table.
* **Takes effect.** *At next start*: `plan` and `what-if set` restart the resource. *Not simulated*: callboard does not know what the change interrupts, and the verdict is `unknown`.
* **Read by.** The command whose output [`import`](import.md) reads. `collect.ps1` runs all cmdlets that are named here.
";

/// The way to a table, as headers write it.
fn headers(table: TableKind) -> Vec<String> {
    let holders = Key::ALL.iter().filter(|key| key.row().form == Form::Table(table));
    holders
        .flat_map(|key| match headers(key.row().table) {
            outer if outer.is_empty() => vec![key.to_string()],
            outer => outer.iter().map(|header| format!("{header}.{key}")).collect(),
        })
        .collect()
}

fn noun(meaning: Meaning) -> &'static str {
    match meaning {
        Meaning::Node => "node",
        Meaning::Role => "role",
        Meaning::Resource => "resource",
        Meaning::Network => "network",
        Meaning::Name | Meaning::Site | Meaning::Instance | Meaning::Service | Meaning::Package => "name",
        Meaning::Host | Meaning::NetworkName | Meaning::Endpoint | Meaning::Domain => "name",
        Meaning::ResourceType => "resource type",
        Meaning::IpAddress => "IP address",
        Meaning::SubnetMask => "subnet mask",
        Meaning::Account | Meaning::Accounts => "account",
        Meaning::AccountFlag => "flag",
        Meaning::Right => "right",
        Meaning::Path | Meaning::Volume => "path",
        Meaning::RegistryKey => "registry key",
        Meaning::RegistryFile | Meaning::ConfigurationFile => "file beside the estate",
        Meaning::WindowsRelease | Meaning::SqlRelease => "release",
        Meaning::Verb => "verb",
        Meaning::Secret => "text that is never shown",
        Meaning::Prose | Meaning::ServiceClass | Meaning::Other => "text",
    }
}

fn values(row: &Row) -> String {
    let range = |min, max| if max == u32::MAX { format!("{min} or more") } else { format!("{min} to {max}") };
    let plain = match row.form {
        Form::Flag => "0 or 1".to_owned(),
        Form::Number(min, max) => range(min, max),
        Form::Time(unit, min, max) => format!("{} {}", range(min, max), unit.name()),
        Form::Coded(codes) => {
            let word =
                |words: &[&'static str]| words.iter().copied().find(|word| word.parse::<u32>().is_err());
            let all =
                codes.iter().map(|(code, words)| format!("{code} ({})", word(words).unwrap_or_default()));
            all.collect::<Vec<_>>().join(", ")
        }
        Form::Word(synonyms) => synonyms.iter().map(|words| words[0]).collect::<Vec<_>>().join(", "),
        Form::Hour => "0 to 23".to_owned(),
        Form::NodeId => "NodeID".to_owned(),
        Form::Spread(unit) => format!("duration or distribution, in {}", unit.name()),
        Form::Amount => "amount".to_owned(),
        Form::Text(meaning) => noun(meaning).to_owned(),
        Form::Set(meaning) => format!("list: {}", noun(meaning)),
        Form::Sequence(meaning) => format!("ordered list: {}", noun(meaning)),
        Form::Dependencies => "dependency expression".to_owned(),
        Form::Table(_) | Form::Entries => "table".to_owned(),
    };
    row.not_set.map_or(plain.clone(), |meaning| format!("{plain}; {NOT_SET} is \"{meaning}\""))
}

/// The name of a resource type.
pub(crate) fn type_name(kind: ResourceType) -> &'static str {
    ResourceType::NAMED.iter().find(|(known, _)| *known == kind).map_or("", |(_, name)| name)
}

const COLUMNS: [&str; 9] =
    ["Key", "In Windows", "Types", "Values", "Default", "Since", "Changed by", "Takes effect", "Read by"];

fn cells(row: &Row) -> [String; 9] {
    let default = match row.default {
        DefaultValue::Unstated | DefaultValue::Needed => String::new(),
        DefaultValue::Empty => "none".to_owned(),
        DefaultValue::Number(number) => number.to_string(),
        DefaultValue::Word(text)
        | DefaultValue::Derived(text)
        | DefaultValue::OfCluster(text, _)
        | DefaultValue::OfResource(text, _) => text.to_owned(),
    };
    let who = match row.changed_by {
        ChangedBy::Property | ChangedBy::Command => "script",
        ChangedBy::Person => "person",
        ChangedBy::Cluster => "cluster",
        ChangedBy::Nobody | ChangedBy::Table => "",
    };
    let effect = match row.effect {
        _ if matches!(who, "" | "cluster") => "",
        Effect::AtOnce => "at once",
        Effect::NextStart => "at next start",
        Effect::StopsResource => "stops the resource",
        Effect::NotSimulated => "not simulated",
    };
    let command = row.read_by.map(|listing| match listing.command().strip_suffix(" | Format-List *") {
        Some(cmdlets) => format!("`{}`", cmdlets.replace('|', r"\|")),
        None if listing == Listing::Replicas => "`import --query`".to_owned(),
        None if row.not_collected.is_some() => String::new(),
        None => "`collect.ps1`".to_owned(),
    });
    [
        format!("`{}`", row.name),
        row.windows.unwrap_or_default().to_owned(),
        row.types.iter().map(|kind| type_name(*kind)).collect::<Vec<_>>().join(", "),
        values(row),
        default,
        row.since.map(|release| release.to_string()).unwrap_or_default(),
        who.to_owned(),
        effect.to_owned(),
        command.unwrap_or_default(),
    ]
}

/// Without its empty columns.
fn markdown(rows: &[[String; 9]]) -> String {
    let used: Vec<usize> =
        (0..COLUMNS.len()).filter(|at| rows.iter().any(|row| !row[*at].is_empty())).collect();
    let line = |cell: &dyn Fn(usize) -> String| {
        format!("| {} |\n", used.iter().map(|at| cell(*at)).collect::<Vec<_>>().join(" | "))
    };
    let head = line(&|at| COLUMNS[at].to_owned()) + &line(&|_| "---".to_owned());
    rows.iter().fold(head, |table, row| table + &line(&|at| row[at].clone()))
}

fn exceptions(title: &str, reason: fn(&Row) -> Option<&'static str>) -> String {
    let mut by_reason: Vec<(&str, Vec<String>)> = Vec::new();
    for (key, why) in Key::ALL.iter().filter_map(|key| Some((key, reason(key.row())?))) {
        let name = format!("`{}`", key.row().windows.unwrap_or(key.name()));
        match by_reason.iter_mut().find(|(known, _)| *known == why) {
            Some((_, names)) => names.push(name),
            None => by_reason.push((why, vec![name])),
        }
    }
    by_reason.iter().fold(format!("\n## {title}\n\n"), |text, (why, names)| {
        text + &format!("* {}: {why}.\n", names.join(", "))
    })
}

#[test]
fn the_page_of_keys_is_fresh() {
    let mut page = INTRODUCTION.to_owned();
    for table in TableKind::ALL {
        let headers: Vec<String> = headers(*table).iter().map(|header| format!("`{header}`")).collect();
        let title = if headers.is_empty() { "The top of the file".to_owned() } else { headers.join(", ") };
        page += &format!(
            "\n## {title}\n\n{}",
            markdown(&table.keys().map(|key| cells(key.row())).collect::<Vec<_>>())
        );
    }
    page += &exceptions("Not in the file of `collect.ps1`", |row| row.not_collected);
    page += &exceptions("Not in the simulated cluster of `serve`", |row| row.not_served);
    assert_fresh("docs/keys.md", &page);
}
