//! Generates `docs/keys.md` from the table of keys and from the descriptions in the JSON Schemas.

use std::collections::BTreeSet;

use callboard_tests::callboard;
use callboard_tests::fresh::assert_fresh;
use callboard_tests::manual::Manual;
use callboard_validator::keys::{
    ChangedBy, DefaultValue, ExportSource, Key, KeyInfo, NOT_SET_SENTINEL, SettingEffect, StringKind,
    TableKind, UNREAD_KEYS_LIST_KEY, ValueType,
};
use serde_json::Value;

const INTRODUCTION: &str = r#"# All keys

Every key of an [estate](#keys-of-an-estate) and of a [scenario](#keys-of-a-scenario), and
[how each setting is read and changed](#how-settings-are-read-and-changed). For examples, start with [estate.md](estate.md) or
[scenario.md](scenario.md).

This page is generated from the table that callboard itself reads, and from the JSON Schemas. With a schema, your editor shows the
same descriptions as you type:

```sh
callboard schema estate --output estate.schema.json
```

A duration is a number in the unit shown, or a text such as `"15min"`. Where 4294967295 has a meaning of its own, you can write
it as -1. Several tables also take [`unknown`](format.md#facts-that-were-not-read), the list of their keys that nobody has read.
The kind of a key decides [what a plan does with an edit](reference/plans.md#what-a-plan-leaves-out).
"#;

const CHANGES: &str = "
## How settings are read and changed

* **Changed by.** [`plan`](plan.md) puts a *script* change into `apply.ps1`, and makes a *person* change a step that somebody
  confirms. The *cluster* maintains a key by itself. The other keys are not settings of Windows, or change with their table.
* **Takes effect.** *At next start*: `plan` and `what-if set` restart the resource. *Not simulated*: callboard does not know what
  the change interrupts, and the verdict is `unknown`.
* **Read by.** The command whose output [`import`](import.md) reads. `collect.ps1` runs all cmdlets that are named here.
";

fn schema(name: &str) -> Value {
    serde_json::from_str(&callboard(&["schema", name]).out).expect("a schema is JSON")
}

/// Returns the definition of the table, or list of tables, that a property holds.
fn nested<'a>(schema: &'a Value, property: &Value) -> Option<&'a Value> {
    let reference = property["$ref"].as_str().or_else(|| property["items"]["$ref"].as_str())?;
    schema.pointer(reference.trim_start_matches('#')).filter(|table| table["properties"].is_object())
}

/// Returns the description of a property as the text of one table cell.
fn description(property: &Value) -> String {
    let text = property["description"].as_str().expect("every key has a doc comment");
    text.split_whitespace().collect::<Vec<_>>().join(" ").replace('|', r"\|")
}

/// Lists the dotted names under which a table can occur, such as `node.service`.
fn headers(table: TableKind) -> Vec<String> {
    let holders = Key::ALL.iter().filter(|key| key.row().value_type == ValueType::Table(table));
    holders
        .flat_map(|key| match headers(key.row().table) {
            outer if outer.is_empty() => vec![key.to_string()],
            outer => outer.iter().map(|header| format!("{header}.{key}")).collect(),
        })
        .collect()
}

fn noun(meaning: StringKind) -> &'static str {
    match meaning {
        StringKind::Node => "node",
        StringKind::Role => "role",
        StringKind::Resource => "resource",
        StringKind::Network => "network",
        StringKind::OtherObjectName
        | StringKind::Site
        | StringKind::SqlInstance
        | StringKind::Service
        | StringKind::Package => "name",
        StringKind::Host | StringKind::NetworkName | StringKind::HostEndpoint | StringKind::Domain => "name",
        StringKind::ResourceType => "resource type",
        StringKind::IpAddress => "IP address",
        StringKind::SubnetMask => "subnet mask",
        StringKind::Account | StringKind::AccountList => "account",
        StringKind::AccountFlag => "flag",
        StringKind::FolderRight => "right",
        StringKind::Path | StringKind::Volume => "path",
        StringKind::RegistryKey => "registry key",
        StringKind::RegistryFile | StringKind::ConfigurationFile => "file beside the estate",
        StringKind::WindowsRelease | StringKind::SqlRelease => "release",
        StringKind::ScriptVerb => "verb",
        StringKind::SecretCommandLine => "text that is never shown",
        StringKind::FreeText | StringKind::SpnServiceClass | StringKind::Other => "text",
    }
}

fn values(row: &KeyInfo) -> String {
    let range = |min, max| if max == u32::MAX { format!("{min} or more") } else { format!("{min} to {max}") };
    let plain = match row.value_type {
        ValueType::Flag => "0 or 1".to_owned(),
        ValueType::Number(min, max) => range(min, max),
        ValueType::Time(unit, min, max) => format!("{} {}", range(min, max), unit.name()),
        ValueType::NumericEnum(codes) => {
            let word =
                |words: &[&'static str]| words.iter().copied().find(|word| word.parse::<u32>().is_err());
            let all =
                codes.iter().map(|(code, words)| format!("{code} ({})", word(words).unwrap_or_default()));
            all.collect::<Vec<_>>().join(", ")
        }
        ValueType::NamedEnum(synonyms) => {
            synonyms.iter().map(|words| words[0]).collect::<Vec<_>>().join(", ")
        }
        ValueType::HourOfDay => "0 to 23".to_owned(),
        ValueType::NodeId => "NodeID".to_owned(),
        ValueType::TimeDistribution(unit) => format!("duration or distribution, in {}", unit.name()),
        ValueType::SizeSpeedOrProbability => "amount".to_owned(),
        ValueType::Text(meaning) => noun(meaning).to_owned(),
        ValueType::UnorderedList(meaning) => format!("list: {}", noun(meaning)),
        ValueType::OrderedList(meaning) => format!("ordered list: {}", noun(meaning)),
        ValueType::Dependencies => "dependency expression".to_owned(),
        ValueType::Table(_) | ValueType::UserKeyedTable => "table".to_owned(),
    };
    row.sentinel_meaning
        .map_or(plain.clone(), |meaning| format!("{plain}; {NOT_SET_SENTINEL} is \"{meaning}\""))
}

/// Completes the description of a key by its first release and its default, unless it states them.
fn meaning(row: &KeyInfo, property: &Value) -> String {
    let mut text = description(property);
    if let Some(release) = row.first_windows_release.filter(|release| !text.contains(&release.to_string())) {
        text += &format!(" Windows Server {release} and later.");
    }
    let default = match row.default {
        DefaultValue::Unknown | DefaultValue::Required | DefaultValue::Empty => None,
        DefaultValue::Number(number) => Some(number.to_string()),
        DefaultValue::Keyword(text)
        | DefaultValue::DerivedFromOtherKeys(text)
        | DefaultValue::FromClusterModel(text, _)
        | DefaultValue::FromResourceModel(text, _) => Some(text.to_owned()),
    };
    if let Some(default) = default.filter(|_| !text.to_lowercase().contains("default")) {
        text += &format!(" Default: {default}.");
    }
    text
}

/// Returns the cells that say how a key is read and changed, or `None` if all would be empty.
fn change_cells(row: &KeyInfo) -> Option<[String; 5]> {
    let who = match row.changed_by {
        ChangedBy::SettingProperty | ChangedBy::DedicatedCmdlet => "script",
        ChangedBy::Administrator => "person",
        ChangedBy::ClusterItself => "cluster",
        ChangedBy::Nobody | ChangedBy::EnclosingTable => "",
    };
    let effect = match row.takes_effect {
        _ if matches!(who, "" | "cluster") => "",
        SettingEffect::AppliesImmediately => "at once",
        SettingEffect::AppliesAtNextStart => "at next start",
        SettingEffect::StopsResource => "stops the resource",
        SettingEffect::InterruptionNotSimulated => "not simulated",
    };
    let command = row.export_source.map(|listing| match listing.command().strip_suffix(" | Format-List *") {
        Some(cmdlets) => format!("`{}`", cmdlets.replace('|', r"\|")),
        None if listing == ExportSource::Replicas => "`import --query`".to_owned(),
        None if row.export_script_skip_reason.is_some() => String::new(),
        None => "`collect.ps1`".to_owned(),
    });
    let command = command.unwrap_or_default();
    let name = format!("`{}`", row.name);
    let cells = [name.as_str(), row.windows_name.unwrap_or_default(), who, effect, command.as_str()];
    cells[1..].iter().any(|cell| !cell.is_empty()).then(|| cells.map(str::to_owned))
}

/// Formats a heading and a table. Without rows, there is neither.
fn section<const N: usize>(
    title: &str,
    columns: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
) -> String {
    let body: String = rows.map(|cells| format!("| {} |\n", cells.join(" | "))).collect();
    if body.is_empty() {
        return body;
    }
    format!("\n### {title}\n\n| {} |\n{}|\n{body}", columns.join(" | "), "| --- ".repeat(N))
}

fn title(table: TableKind) -> String {
    let headers: Vec<String> = headers(table).iter().map(|header| format!("`{header}`")).collect();
    if headers.is_empty() { "Top of an estate".to_owned() } else { headers.join(", ") }
}

fn estate_section(schema: &Value, table: TableKind) -> String {
    let header = headers(table).into_iter().next().unwrap_or_default();
    let definition = header.split_terminator('.').fold(schema, |outer, name| {
        nested(schema, &outer["properties"][name]).expect("the schema has the table")
    });
    let rows = table.keys().map(|key| {
        let (row, kind) = (key.row(), format!("{:?}", key.kind()).to_lowercase());
        [format!("`{}`", row.name), kind, values(row), meaning(row, &definition["properties"][row.name])]
    });
    // Other spellings of a key are in the schema, but have no row of their own.
    let spellings = definition["properties"]
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(name, _)| *name != UNREAD_KEYS_LIST_KEY && table.keys().all(|key| key.name() != *name))
        .map(|(name, property)| [format!("`{name}`"), String::new(), String::new(), description(property)]);
    section(&title(table), ["Key", "Kind", "Values", "Meaning"], rows.chain(spellings))
}

/// Formats a table of the scenario schema, and then the tables within it.
fn scenario_sections(schema: &Value, table: &Value, header: &str) -> String {
    let properties = table["properties"].as_object().expect("a table has properties");
    let title = if header.is_empty() { "Top of a scenario".to_owned() } else { format!("`{header}`") };
    let rows = properties.iter().map(|(name, property)| [format!("`{name}`"), description(property)]);
    let mut text = section(&title, ["Key", "Meaning"], rows);
    for (name, property) in properties {
        if let Some(inner) = nested(schema, property) {
            text += &scenario_sections(schema, inner, format!("{header}.{name}").trim_start_matches('.'));
        }
    }
    text
}

fn exceptions(title: &str, reason: fn(&KeyInfo) -> Option<&'static str>) -> String {
    let mut by_reason: Vec<(&str, Vec<String>)> = Vec::new();
    for (key, why) in Key::ALL.iter().filter_map(|key| Some((key, reason(key.row())?))) {
        let name = format!("`{}`", key.row().windows_name.unwrap_or(key.name()));
        match by_reason.iter_mut().find(|(known, _)| *known == why) {
            Some((_, names)) => names.push(name),
            None => by_reason.push((why, vec![name])),
        }
    }
    by_reason.iter().fold(format!("\n### {title}\n\n"), |text, (why, names)| {
        text + &format!("* {}: {why}.\n", names.join(", "))
    })
}

fn page() -> String {
    let (estate, scenario) = (schema("estate"), schema("scenario"));
    let mut page = format!("{INTRODUCTION}\n## Keys of an estate\n");
    page.extend(TableKind::ALL.iter().map(|table| estate_section(&estate, *table)));
    page += "\n## Keys of a scenario\n";
    page += &scenario_sections(&scenario, &scenario, "");
    page += CHANGES;
    for table in TableKind::ALL {
        let columns = ["Key", "In Windows", "Changed by", "Takes effect", "Read by"];
        page += &section(&title(*table), columns, table.keys().filter_map(|key| change_cells(key.row())));
    }
    page += &exceptions("Not in the file of `collect.ps1`", |row| row.export_script_skip_reason);
    page + &exceptions("Not in the simulated cluster of `serve`", |row| row.powershell_omission_reason)
}

#[test]
fn the_page_of_keys_is_fresh() {
    assert_fresh("docs/keys.md", &page());
}

#[test]
fn every_key_of_both_schemas_is_on_the_page() {
    let mut keys = BTreeSet::new();
    for schema in ["estate", "scenario"].map(schema) {
        let definitions = schema["$defs"].as_object().expect("the schema has definitions").values();
        let tables = definitions.chain([&schema]).filter_map(|table| table["properties"].as_object());
        keys.extend(tables.flat_map(|properties| properties.keys().cloned()));
    }
    assert!(keys.len() > 200, "{keys:?}");
    assert_eq!(Manual::parse(&page()).lacks(keys.iter().map(String::as_str)), [""; 0]);
}
