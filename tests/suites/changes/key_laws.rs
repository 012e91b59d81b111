//! Laws over the table of keys. A new row is tried here without a line of its own.

use std::collections::{BTreeMap, BTreeSet};

use callboard_tests::callboard_on;
use callboard_tests::cases::thinned;
use callboard_tests::collector_fields::{part_of, type_name};
use callboard_validator::change::{
    ClusterDescription, ESTATE_FILE, Kind, LiveCluster, Setting, SqlOption, Value,
};
use callboard_validator::files::MemoryFiles;
use callboard_validator::keys::{
    ChangedBy, DefaultValue, ExportSource, Key, SettingEffect, StringKind, TableKind, ValueType,
};
use callboard_validator::{check, redact, settings};
use serde_json::{Value as Json, json};

/// One thing of each kind and type that has keys of its own.
const ESTATE: &str = r#"
windows-server = "2022"
cluster = { name = "CL" }
quorum = { quorum-resource = "Witness" }
node = [
    { name = "N1", service = [{ name = "Mill", start-type = "Manual" }] },
    { name = "N2", service = [{ name = "Mill", start-type = "Manual" }] },
    { name = "N3", service = [{ name = "Mill", start-type = "Manual" }] },
]
network = [{ name = "Public", address = "192.0.2.0", address-mask = "255.255.255.0" }, { name = "Backup", role = 1 }]
group = [{ name = "Sales", owner-node = "N1" }, { name = "Apps", owner-node = "N1" }, { name = "Cluster Group", owner-node = "N1" }]
resource-type = [{ name = "SQL Server" }]
resource = [
    { name = "SQL", type = "SQL Server", group = "Sales", depends-on = ["Name", "Disk"] },
    { name = "Disk", type = "Physical Disk", group = "Sales", volumes = ["S:"] },
    { name = "IP", type = "IP Address", group = "Sales", network = "Public", address = "192.0.2.20", subnet-mask = "255.255.255.0" },
    { name = "Name", type = "Network Name", group = "Sales", dns-name = "SALES", depends-on = ["IP"] },
    { name = "Service", type = "Generic Service", group = "Apps", service-name = "Mill", startup-parameters = "-v" },
    { name = "Program", type = "Generic Application", group = "Apps", command-line = "mill.exe" },
    { name = "AG", type = "SQL Server Availability Group", group = "Apps" },
    { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\witness' },
]
"#;

/// The resources that clients use.
const WORKLOADS: [&str; 4] = ["SQL", "Service", "Program", "AG"];

fn estate() -> Json {
    toml::from_str(ESTATE).unwrap()
}

fn files(estates: &[(&str, &Json)]) -> MemoryFiles {
    let text = |estate| toml::to_string(estate).unwrap().into_bytes();
    MemoryFiles(estates.iter().map(|(name, estate)| ((*name).to_owned(), text(estate))).collect())
}

/// The key under which a table stands.
fn holder_of(table: TableKind) -> Option<Key> {
    Key::ALL.iter().copied().find(|key| key.row().value_type == ValueType::Table(table))
}

/// The first table of an estate that has a key. It is added if the estate has none.
fn table_for(estate: &mut Json, key: Key) -> &mut Json {
    let Some(holder) = holder_of(key.row().table) else { return estate };
    match &mut table_for(estate, holder)[holder] {
        Json::Array(all) => {
            let fits = |table: &&mut Json| {
                key.row().resource_types.first().is_none_or(|kind| table[Key::Type] == type_name(*kind))
            };
            all.iter_mut().find(fits).unwrap()
        }
        single => single,
    }
}

fn with(mut estate: Json, key: Key, value: &Json) -> Json {
    table_for(&mut estate, key)[key] = value.clone();
    estate
}

/// The name of the thing that has a key; empty for the cluster and its quorum.
fn owner_of(key: Key) -> String {
    let is_single = matches!(key.row().table, TableKind::Cluster | TableKind::Quorum);
    table_for(&mut estate(), key)["name"].as_str().filter(|_| !is_single).unwrap_or_default().to_owned()
}

fn text_of(meaning: StringKind) -> &'static str {
    match meaning {
        StringKind::Node => "N2",
        StringKind::Network => "Backup",
        StringKind::IpAddress => "192.0.2.99",
        StringKind::SubnetMask => "255.255.255.255",
        StringKind::Account | StringKind::AccountList => r"CORP\zebra",
        StringKind::Path => r"\\FS2\zebra",
        StringKind::Volume => r"S:\zebra",
        StringKind::RegistryKey => r"SOFTWARE\Zebra",
        StringKind::AccountFlag => "NOT_DELEGATED",
        StringKind::FolderRight => "Modify",
        StringKind::WindowsRelease | StringKind::SqlRelease => "2019",
        StringKind::ScriptVerb => "node-power-off",
        _ => "Zebra",
    }
}

/// A value that a key accepts, and that is not its default.
fn sample(key: Key) -> Option<Json> {
    let row = key.row();
    let is_new = |number: &u32| row.default_number() != Some(*number);
    Some(match row.value_type {
        ValueType::Flag => json!([1, 0].into_iter().find(is_new)),
        ValueType::Number(min, max) => json!([min.max(1), max].into_iter().find(is_new)),
        ValueType::Time(_, min, max) => json!([(min + 60_001).min(max), min].into_iter().find(is_new)),
        ValueType::NumericEnum(codes) => {
            json!(codes.iter().map(|(code, _)| *code).filter(is_new).find(|code| *code > 0))
        }
        ValueType::NamedEnum(words) => json!(
            words
                .iter()
                .map(|words| words[0])
                .rfind(|word| !matches!(row.default, DefaultValue::Keyword(default) if default == *word))
        ),
        ValueType::HourOfDay
        | ValueType::NodeId
        | ValueType::TimeDistribution(_)
        | ValueType::SizeSpeedOrProbability => {
            json!(2)
        }
        // The content of a file counts, and `diff_settings` and `redact` have tests with files.
        ValueType::Text(StringKind::RegistryFile | StringKind::ConfigurationFile)
        | ValueType::Table(_)
        | ValueType::UserKeyedTable => {
            return None;
        }
        ValueType::Text(meaning) => json!(text_of(meaning)),
        ValueType::UnorderedList(StringKind::Node) => json!(["N1"]),
        ValueType::UnorderedList(meaning) | ValueType::OrderedList(meaning) => json!([text_of(meaning)]),
        ValueType::Dependencies => json!(["Disk", "IP", "Name"]),
    })
}

/// Values that a key does not accept.
fn bad_values(key: Key) -> Vec<Json> {
    match key.row().value_type {
        ValueType::Flag | ValueType::NumericEnum(_) => vec![json!(7)],
        ValueType::Number(min, max) | ValueType::Time(_, min, max) => {
            [i64::from(min) - 1, i64::from(max) + 1]
                .into_iter()
                .filter(|number| *number != -1)
                .map(Json::from)
                .collect()
        }
        ValueType::Text(StringKind::IpAddress) => vec![json!("192.0.2.300")],
        ValueType::Text(StringKind::SubnetMask) => vec![json!("255.0.255.0")],
        ValueType::Text(StringKind::Network) => vec![json!("Nowhere")],
        _ => Vec::new(),
    }
}

fn samples() -> impl Iterator<Item = (Key, Json)> {
    Key::ALL.iter().filter_map(|key| Some((*key, sample(*key)?)))
}

/// Whether both `set` and a plan change a key. A plan changes the witness by other means than its keys.
fn is_settable(key: Key) -> bool {
    let (row, tables) = (
        key.row(),
        [TableKind::Cluster, TableKind::Quorum, TableKind::Node, TableKind::Role, TableKind::Resource],
    );
    tables.contains(&row.table)
        && row.why_not_settable.is_none()
        && matches!(
            row.changed_by,
            ChangedBy::SettingProperty | ChangedBy::DedicatedCmdlet | ChangedBy::Administrator
        )
        && ![Key::QuorumType, Key::QuorumResource].contains(&key)
}

#[derive(Debug, PartialEq)]
enum Outcome {
    Refused,
    NotSimulated,
    Interrupts(BTreeSet<String>),
}

fn workloads(list: &Json, field: &str) -> Outcome {
    let names = list.as_array().unwrap().iter().filter_map(|one| one[field].as_str());
    Outcome::Interrupts(names.filter(|name| WORKLOADS.contains(name)).map(str::to_owned).collect())
}

/// The estate in which a key is changed. An option of a group takes a statement, which needs a replica.
fn estate_for(key: Key) -> Json {
    let mut estate = estate();
    if SqlOption::of(key).is_some() {
        let on = |node| json!({ "availability-group": "AG", "replica-server-name": node, "availability-mode": "SYNCHRONOUS_COMMIT", "failover-mode": "MANUAL" });
        estate["replica"] = json!([on("N1"), on("N2")]);
    }
    estate
}

fn what_if(key: Key, value: &Json) -> Json {
    let target = Some(owner_of(key)).filter(|name| !name.is_empty()).unwrap_or("cluster".to_owned());
    let (property, value) = (format!("property={key}"), format!("value={value}"));
    let said = callboard_on(
        files(&[("a.toml", &estate_for(key))]),
        &["what-if", "a.toml", "set", &target, &property, &value, "--format=json"],
    );
    if said.code == 2 { Json::Null } else { serde_json::from_str(&said.out).unwrap() }
}

fn by_set(key: Key, value: &Json) -> Outcome {
    let said = what_if(key, value);
    let reasons = said["answer"]["reasons"].to_string();
    match () {
        () if said.is_null() || reasons.contains("new-error") || reasons.contains("refused") => {
            Outcome::Refused
        }
        () if reasons.contains("setting-not-simulated") => Outcome::NotSimulated,
        () => workloads(&said["run"]["outages"], "object"),
    }
}

fn by_plan(key: Key, value: &Json) -> Outcome {
    let both = files(&[("a.toml", &estate_for(key)), ("b.toml", &with(estate_for(key), key, value))]);
    let said = callboard_on(both, &["plan", "a.toml", "b.toml", "--format=json"]);
    if said.code != 0 {
        return Outcome::Refused;
    }
    let plan: Json = serde_json::from_str(&said.out).unwrap();
    // A probe port has a step at the load balancer too. Only that one is not simulated.
    if plan["answer"]["verdict"] == "unknown" && key != Key::ProbePort {
        Outcome::NotSimulated
    } else {
        workloads(&plan["interruptions"], "of")
    }
}

#[test(thorough)]
fn set_and_plan_report_the_same_interruption() {
    compare_interruptions(|effect| effect != SettingEffect::AppliesImmediately);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_set_and_plan_agree_on_the_keys_that_count_at_once() {
    compare_interruptions(|effect| effect == SettingEffect::AppliesImmediately);
}

fn compare_interruptions(is_tried: fn(SettingEffect) -> bool) {
    let mut wrong = Vec::new();
    for (key, value) in samples().filter(|(key, _)| is_settable(*key) && is_tried(key.row().takes_effect)) {
        let (set, plan) = (by_set(key, &value), by_plan(key, &value));
        let follows_row = match (&set, key.row().takes_effect) {
            // The second network is not for clients, and `UseNetworkName` needs a name.
            (Outcome::Refused, _) => [Key::Network, Key::UseNetworkName].contains(&key),
            (Outcome::NotSimulated, effect) => effect == SettingEffect::InterruptionNotSimulated,
            (Outcome::Interrupts(hit), effect) => {
                effect != SettingEffect::InterruptionNotSimulated && hit.is_empty() != effect.needs_restart()
            }
        };
        if set != plan || !follows_row {
            wrong.push(format!("{key} = {value}: set {set:?}, plan {plan:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn live() -> LiveCluster {
    LiveCluster::new(
        ClusterDescription::read(&files(&[("a.toml", &estate())]), "a.toml").unwrap(),
        ClusterDescription::default(),
    )
    .unwrap()
}

#[test]
fn set_plan_and_serve_refuse_the_same_values() {
    let cluster = live();
    for key in thinned(Key::ALL.iter().copied().filter(|key| is_settable(*key))) {
        for value in bad_values(key) {
            assert_eq!(
                [by_set(key, &value), by_plan(key, &value)],
                [Outcome::Refused, Outcome::Refused],
                "{key} = {value}"
            );
            let written =
                cluster.clone().write(&Setting::from_key(&owner_of(key), key), &Value::Other(value.clone()));
            assert!(written.is_err(), "{key} = {value}");
        }
    }
}

#[test(thorough)]
fn a_value_that_leaves_a_role_unable_to_start_is_refused_by_set_and_plan() {
    for (key, value) in [
        (Key::Address, json!("203.0.113.5")),
        (Key::Address, json!("192.0.2.255")),
        (Key::DependsOn, json!(["Name"])),
    ] {
        assert_eq!(
            [by_set(key, &value), by_plan(key, &value)],
            [Outcome::Refused, Outcome::Refused],
            "{key} = {value}"
        );
    }
}

#[test]
fn only_a_new_stored_value_restarts_its_resource() {
    let verbs = |key, value| what_if(key, &value)["asked"].as_array().unwrap().len();
    assert_eq!(verbs(Key::Address, json!("192.0.2.99")), 2);
    assert_eq!(verbs(Key::Address, json!("192.0.2.20")), 1);
    assert_eq!(verbs(Key::HostRecordTtl, json!(1200)), 1);
}

#[test]
fn a_new_service_account_stops_a_live_instance() {
    let (mut cluster, state) = (live(), Setting::State("SQL".to_owned()));
    cluster
        .write(&Setting::from_key("SQL", Key::SqlServiceAccount), &Value::Text(r"CORP\new".to_owned()))
        .unwrap();
    cluster.simulate(|simulation| simulation.settle(callboard_sim::live::SETTLE_TIMEOUT));
    assert_eq!(cluster.read(&state), Value::OFFLINE);
}

#[test(thorough)]
fn stating_a_default_changes_nothing_in_the_model() {
    let model = |estate: &Json| {
        format!("{:?}", check::estate(&files(&[("a.toml", estate)]), "a.toml").estate.unwrap())
    };
    let plain = model(&estate());
    for key in Key::ALL.iter().copied().filter(|key| Kind::from_table(key.row().table).is_some()) {
        if let Some(default) = key.row().default_number() {
            assert!(model(&with(estate(), key, &json!(default))) == plain, "{key}");
        }
    }
}

/// An estate with only this key, in whichever table that is.
fn only(key: Key, value: &Json) -> Json {
    let mut table = json!({ key.name(): value });
    let mut inner = key.row().table;
    while let Some(holder) = holder_of(inner) {
        (table, inner) = (json!({ holder.name(): table }), holder.row().table);
    }
    table
}

#[test]
fn diff_shows_each_key_and_ignores_its_unit() {
    // The title of an estate, the time of its reading and the votes of that moment are no settings.
    for (key, value) in samples().filter(|(key, _)| *key != Key::EstateName && !key.is_volatile()) {
        let changes = |other: &Json| {
            settings::differences(
                &files(&[("a.toml", &only(key, &value)), ("b.toml", other)]),
                "a.toml",
                "b.toml",
            )
        };
        let keys: Vec<_> = changes(&json!({})).into_iter().filter_map(|change| change.key).collect();
        assert_eq!(keys, [key.name()]);
        if let Some(unit) = key.row().value_type.unit() {
            assert_eq!(changes(&only(key, &json!(format!("{value} {}", unit.name())))), []);
        }
    }
}

#[test(thorough)]
fn redact_keeps_each_key_and_no_name_in_it() {
    for (key, value) in samples() {
        let mut original = only(key, &value);
        original[Key::WindowsServer] = json!(text_of(StringKind::WindowsRelease));
        let copy = redact::redact(&files(&[("a.toml", &original)]), "a.toml").unwrap().files;
        let text = String::from_utf8(copy.0["estate.toml"].clone()).unwrap();
        let kept = table_for(&mut toml::from_str(&text).unwrap(), key)[key].clone();
        assert!(!kept.is_null() && !text.to_lowercase().contains("zebra"), "{key}: {text}");
        if key.row().value_type.string_kind().is_none() && key.row().value_type != ValueType::Dependencies {
            let same = files(&[("a.toml", &only(key, &value)), ("b.toml", &only(key, &kept))]);
            assert_eq!(settings::differences(&same, "a.toml", "b.toml"), [], "{key}");
        }
    }
}

/// The keys that Windows shows as a plain property, with a value for each. The others make up the structure of the estate,
/// which `import` and `serve` have their own tests for.
fn properties() -> Vec<(Key, &'static str, Json)> {
    let is_plain = |key: &Key| {
        let row = key.row();
        matches!(row.changed_by, ChangedBy::SettingProperty | ChangedBy::Administrator)
            && *key != Key::Network
            || row.table == TableKind::ResourceType
    };
    samples()
        .filter(|(key, _)| is_plain(key))
        .filter_map(|(key, value)| Some((key, key.row().windows_name?, value)))
        .collect()
}

fn with_all_properties() -> Json {
    properties().iter().fold(estate(), |estate, (key, _, value)| with(estate, *key, value))
}

#[test]
fn import_reads_each_property_under_its_name_in_windows() {
    let mut parts: BTreeMap<&str, Vec<Json>> = BTreeMap::new();
    let named = |list: Key| {
        estate()[list]
            .as_array()
            .unwrap()
            .iter()
            .map(
                |one| json!({ "Name": one["name"], "ResourceType": one["type"], "OwnerGroup": one["group"] }),
            )
            .collect::<Vec<_>>()
    };
    for list in [Key::Nodes, Key::Networks, Key::Roles, Key::Resources, Key::ResourceTypes] {
        parts.insert(list.row().export_source.and_then(part_of).unwrap(), named(list));
    }
    parts.insert("cluster", vec![json!({ "Name": "CL" })]);
    parts.insert("quorum", vec![json!({ "QuorumResource": "Witness" })]);
    parts.insert("volumes", vec![json!({ "Resource": "Disk", "Path": "S:" })]);
    let expected: Vec<_> = properties().into_iter().filter(|(key, ..)| !key.row().is_secret()).collect();
    for (key, name, value) in &expected {
        let shown = value.as_array().map_or(value, |list| &list[0]);
        let shown = shown.as_str().map_or_else(|| shown.to_string(), str::to_owned);
        let listing = key.row().export_source.unwrap();
        let objects = parts.entry(part_of(listing).unwrap()).or_default();
        if listing == ExportSource::ResourceParameters {
            let resource =
                if Kind::from_key(*key) == Kind::Quorum { "Witness".to_owned() } else { owner_of(*key) };
            objects.push(json!({ "ClusterObject": resource, "Name": name, "Value": shown }));
        } else {
            objects[0][*name] = json!(shown);
        }
    }
    let mut collected = json!(parts);
    collected
        .as_object_mut()
        .unwrap()
        .values_mut()
        .flat_map(|part| part.as_array_mut().unwrap())
        .for_each(|one| one.as_object_mut().unwrap().retain(|_, value| !value.is_null()));
    let text = collected.to_string().replacen('{', r#"{"schema":"collected/1","#, 1);
    let folder = callboard_tests::scratch::folder();
    let [export, into] = ["collected.json", "out"].map(|name| folder.path().join(name).display().to_string());
    std::fs::write(&export, text).unwrap();
    let said = callboard_tests::callboard(&["import", &export, "--output", &into]);
    let imported = std::fs::read_to_string(format!("{into}/estate.toml"))
        .unwrap_or_else(|_| panic!("{}{}", said.out, said.err));
    let imported: Json = toml::from_str(&imported).unwrap();
    for (key, _, value) in &expected {
        let table = match &imported[holder_of(key.row().table).unwrap()] {
            Json::Array(all) => all.iter().find(|table| table["name"] == owner_of(*key).as_str()).unwrap(),
            single => single,
        };
        assert_eq!(&table[key.row().alternative_name.unwrap_or(key.name())], value, "{key}");
    }
}

#[test]
fn serve_shows_each_property_under_its_name_in_windows() {
    let file = tempfile::Builder::new().suffix(".toml").tempfile().unwrap();
    std::fs::write(&file, toml::to_string(&with_all_properties()).unwrap()).unwrap();
    let said =
        callboard_tests::served::serve_requests(file.path().to_str().unwrap(), &[json!({ "do": "sync" })]);
    let objects = said[0]["changed"].as_object().unwrap();
    for (key, name, value) in
        properties().into_iter().filter(|(key, ..)| key.row().powershell_omission_reason.is_none())
    {
        let (class, owner) = match key.row().table {
            TableKind::Cluster => ("Cluster/", "CL".to_owned()),
            TableKind::Quorum => ("ClusterResource/", "Witness".to_owned()),
            TableKind::Network => ("ClusterNetwork/", owner_of(key)),
            TableKind::Node => ("ClusterNode/", owner_of(key)),
            TableKind::Role => ("ClusterGroup/", owner_of(key)),
            TableKind::ResourceType => ("ClusterResourceType/", owner_of(key)),
            _ => ("ClusterResource/", owner_of(key)),
        };
        let (_, object) = objects
            .iter()
            .find(|(id, object)| id.starts_with(class) && object["Name"] == owner.as_str())
            .unwrap();
        let shown = match key.row().export_source {
            Some(ExportSource::ResourceParameters) => &object["Parameters"][name],
            Some(ExportSource::Volumes) => &object["Partitions"][0][name],
            _ => &object[name],
        };
        assert_eq!(shown.as_bool().map_or(shown.clone(), |yes| json!(u8::from(yes))), value, "{key}");
    }
}

/// The replicas, and the share that gives the witness its site.
fn replicas_and_shares(cluster: &LiveCluster) -> String {
    let estate = parsed(&cluster.snapshot().files());
    assert_eq!(estate[Key::Replicas].as_array().unwrap().len(), 3);
    assert_eq!(estate[Key::Shares][0][Key::ShareSite], "Office");
    json!([estate[Key::Replicas], estate[Key::Shares]]).to_string()
}

fn parsed(files: &MemoryFiles) -> Json {
    toml::from_str(std::str::from_utf8(&files.0[ESTATE_FILE]).unwrap()).unwrap()
}

#[test]
fn replicas_and_the_site_of_a_witness_survive_changes_and_redaction() {
    let text = callboard_tests::fresh::read("scenarios/estates/two-data-centers.toml");
    let files = MemoryFiles(BTreeMap::from([("a.toml".to_owned(), text.into_bytes())]));
    let mut cluster =
        LiveCluster::new(ClusterDescription::read(&files, "a.toml").unwrap(), ClusterDescription::default())
            .unwrap();
    let before = replicas_and_shares(&cluster);
    cluster.write(&Setting::from_key("", Key::SameSubnetThreshold), &Value::Number(30)).unwrap();
    cluster.rename(Kind::Role, "Orders", "Billing").unwrap();
    cluster.rename(Kind::Resource, "Orders AG", "Billing AG").unwrap();
    assert_eq!(replicas_and_shares(&cluster), before.replace("Orders AG", "Billing AG"));

    let redaction = redact::redact(&files, "a.toml").unwrap();
    assert_eq!(redaction.likeness.rules_that_differ, [""; 0]);
    let copy = parsed(&redaction.files);
    let site = &copy[Key::Shares][0][Key::ShareSite];
    assert!(
        site != "Office"
            && copy[Key::Nodes].as_array().unwrap().iter().all(|node| node[Key::NodeSite] != *site)
    );
    assert_eq!(check::estate(&redaction.files, ESTATE_FILE).estate.unwrap().replicas.len(), 3);
}
