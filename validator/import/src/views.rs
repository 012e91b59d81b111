//! Adds what SQL Server knows besides its replicas: the members and subnets of the cluster, listeners and
//! instances. The cluster's own exports say more, so these rows only fill gaps.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};

use callboard_check::document::keys::Key;
use callboard_check::words::names::{folded, short_computer_name};
use callboard_check::words::releases::parse_windows_release;
use callboard_check::words::resource_types::ResourceType;
use callboard_check::words::subnets::Subnet;

use super::group_kinds::{GroupKind, ListedKinds, rejection};
use super::inventory::{Fact, FactValue, Inventory};
use super::notes::Notes;
use super::numbers::parse_number;
use super::record::{ExportRecord, ObjectKind, ParsedExport, PropertyValue, lowercase_alphanumerics};
use super::replicas::PRIMARY_REPLICA_PROPERTY;

/// The imported property of a node with its state as SQL Server shows it, which knows no Paused.
pub(super) const MEMBER_STATE_PROPERTY: &str = "MemberState";
/// The imported properties of a node with its subnets: those for clients, and those only for the cluster.
pub(super) const SUBNET_PROPERTIES: [&str; 2] = ["ClientSubnets", "PrivateSubnets"];
/// The imported property with the IPv6 subnets of a node that also has others, whose networks they share.
pub(super) const IPV6_SUBNETS_PROPERTY: &str = "Ipv6Subnets";
/// The imported property of the cluster with the resource type of its witness.
pub(super) const WITNESS_TYPE_PROPERTY: &str = "WitnessType";
/// The imported property that marks an availability group whose listeners are all known.
pub(super) const ALL_LISTENERS_KNOWN_PROPERTY: &str = "AllListeners";
/// The property that marks a row as taken from a script, which says how a group was made and not how it is.
pub(super) const SCRIPT_MARKER: &str = "scripted";
/// The value of [`SCRIPT_MARKER`] for a row that a script adds to a group which it does not create.
pub(super) const ADDED_BY_SCRIPT: &str = "added";
/// The column of a row from a script with the replica on which the group is created.
pub(super) const CREATOR_COLUMN: &str = "creator";

/// The source of a row from SQL Server, other than one about a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum View {
    /// `sys.dm_hadr_cluster`.
    Cluster,
    /// `sys.dm_hadr_cluster_members`.
    Member,
    /// `sys.dm_hadr_cluster_networks`.
    Subnet,
    /// An address of a listener, or a group without one.
    Listener,
    /// A node on which the instance of a replica can run.
    Instance,
    /// The instance that answered.
    Server,
    /// `Get-DbaAvailabilityGroup`.
    DbaGroup,
    /// `Get-DbaAgListener`.
    DbaListener,
    /// `Get-DbaAgDatabase`.
    DbaDatabase,
}

/// The columns that identify each view.
const TELLTALE_COLUMNS: [(View, &[&str]); 13] = [
    (View::Subnet, &["membername", "networksubnetip"]),
    (View::Member, &["membername", "membertypedesc"]),
    (View::Member, &["membername", "memberstatedesc"]),
    (View::Member, &["membername", "numberofquorumvotes"]),
    (View::Cluster, &["quorumtypedesc"]),
    (View::Cluster, &["quorumstatedesc"]),
    (View::Listener, &["dnsname", "groupname"]),
    (View::Listener, &["dnsname", "name", "port"]),
    (View::Instance, &["instancename", "possiblenode"]),
    (View::Server, &["productversion", "windowsbuild"]),
    (View::DbaGroup, &["availabilitygroup", "primaryreplica"]),
    (View::DbaListener, &["availabilitygroup", "name", "portnumber"]),
    (View::DbaDatabase, &["availabilitygroup", "name", "synchronizationstate"]),
];

impl View {
    pub(super) fn of(record: &ExportRecord) -> Option<View> {
        let has_all = |columns: &[&str]| columns.iter().all(|column| record.get(column).is_some());
        TELLTALE_COLUMNS.iter().find(|(_, columns)| has_all(columns)).map(|(view, _)| *view)
    }
}

/// Returns the type of witness that a quorum type, a member type or a default name of Windows shows.
pub(super) fn witness_type(text: &str) -> Option<ResourceType> {
    let text = lowercase_alphanumerics(text);
    let types = [
        ("cloud", ResourceType::CloudWitness),
        ("share", ResourceType::FileShareWitness),
        ("freigabe", ResourceType::FileShareWitness),
        ("disk", ResourceType::PhysicalDisk),
        ("datenträger", ResourceType::PhysicalDisk),
    ];
    types.into_iter().find(|(word, _)| text.contains(word)).map(|(_, kind)| kind)
}

/// Returns the name of the node that a row of `sys.dm_hadr_cluster_members` describes; `None` for a witness.
pub(super) fn member_node(record: &ExportRecord) -> Option<&str> {
    let name = record.sql_value(&["membername"]).filter(|_| View::of(record) == Some(View::Member))?;
    let is_node = match record.get("membertypedesc").or(record.get("membertype")) {
        Some(_) => matches!(record.sql_value(&["membertypedesc", "membertype"]), Some("CLUSTER_NODE" | "0")),
        // Windows gives every witness a name with a blank, which no computer has.
        None => !name.contains([' ', '\\']),
    };
    is_node.then(|| short_computer_name(name))
}

/// A row of a view, with its place.
#[derive(Clone, Copy)]
struct Row<'a> {
    export: &'a ParsedExport,
    record: &'a ExportRecord,
}

impl<'a> Row<'a> {
    fn at(self) -> String {
        format!("{}:{}", self.export.name, self.record.line)
    }

    fn text(self, column: &str) -> Option<&'a str> {
        self.record.sql_value(&[column])
    }

    fn number(self, column: &str) -> Option<FactValue> {
        self.text(column).and_then(parse_number).map(FactValue::Number)
    }

    /// Whether no row of the file was lost, so that what its results lack does not exist.
    fn is_from_whole_file(self) -> bool {
        !self.export.has_lost_rows()
    }

    /// Stores a value, unless an export has stated one.
    fn fill(
        self,
        inventory: &mut Inventory,
        kind: ObjectKind,
        names: &[&str],
        key: &str,
        value: Option<FactValue>,
    ) {
        if let Some(value) = value {
            inventory.fill(kind, names, key, Fact { value, at: self.at() });
        }
    }
}

/// Adds the rows of all files. Where several instances have answered, the first one counts.
pub(super) fn add_views(exports: &[ParsedExport], inventory: &mut Inventory, notes: &mut Notes) {
    let records =
        exports.iter().flat_map(|export| export.records.iter().map(move |record| Row { export, record }));
    let rows: Vec<(View, Row<'_>)> = records
        .filter(|row| row.record.infer_kind() == Some(ObjectKind::SqlRow))
        .filter_map(|row| Some((View::of(row.record)?, row)))
        .collect();
    let of = |wanted| rows.iter().filter(move |(view, _)| *view == wanted).map(|(_, row)| *row);
    of(View::Member).for_each(|row| add_member(row, inventory, notes));
    of(View::Cluster).for_each(|row| add_cluster(row, inventory));
    // The members are all nodes and the witness, so one that is not among them does not exist.
    if let Some(row) =
        of(View::Member).find(|row| row.is_from_whole_file() && member_node(row.record).is_some())
    {
        inventory.listed_object_kinds.insert(ObjectKind::Node);
        row.fill(inventory, ObjectKind::Cluster, &[], "QuorumResource", Some(FactValue::LeftOut));
    }
    add_subnets(of(View::Subnet), inventory);
    add_instances(of(View::Instance), inventory);
    of(View::Server).for_each(|row| add_server(row, inventory));
    let kinds = ListedKinds::new(exports);
    of(View::DbaGroup).for_each(|row| add_dba_group(row, &kinds, inventory, notes));
    let (scripted, read): (Vec<_>, Vec<_>) =
        of(View::Listener).partition(|row| row.text(SCRIPT_MARKER).is_some());
    for row in read.into_iter().chain(of(View::DbaListener)).chain(scripted) {
        add_listener(row, inventory);
    }
}

fn add_cluster(row: Row<'_>, inventory: &mut Inventory) {
    let kind = row.text("quorumtypedesc").unwrap_or_default();
    let witness = witness_type(kind).map(|kind| FactValue::from_text(kind.name()));
    let mut fill = |key, value| row.fill(inventory, ObjectKind::Cluster, &[], key, value);
    fill("name", row.record.cluster_name().map(FactValue::from_text));
    fill("QuorumType", kind.contains("DISK_ONLY").then(|| FactValue::from_text("DiskOnly")));
    fill(WITNESS_TYPE_PROPERTY, witness.clone());
    if kind == "NODE_MAJORITY" {
        fill("QuorumResource", Some(FactValue::LeftOut));
    } else if !has_listed_witness(inventory) {
        row.fill(inventory, ObjectKind::Cluster, &[], "QuorumResource", witness);
    }
    if row.text("quorumstatedesc") == Some("FORCED_QUORUM") {
        row.fill(inventory, ObjectKind::Cluster, &[], Key::FixQuorum.name(), Some(FactValue::Number(1)));
    }
}

/// Whether the cluster's own list of resources is there, which has the witness under its real name.
fn has_listed_witness(inventory: &Inventory) -> bool {
    inventory.listed_object_kinds.contains(&ObjectKind::Resource)
}

fn add_member(row: Row<'_>, inventory: &mut Inventory, notes: &mut Notes) {
    let is_up = row.record.sql_value(&["memberstatedesc", "memberstate"]).and_then(|state| {
        [("UP", true), ("1", true), ("DOWN", false), ("0", false)].iter().find(|(word, _)| *word == state)
    });
    let is_up = is_up.map(|(_, is_up)| *is_up);
    let Some(node) = member_node(row.record) else { return add_witness(row, is_up, inventory) };
    let state = is_up.map(|is_up| FactValue::from_text(if is_up { "Up" } else { "Down" }));
    let stated = inventory.get_or_insert(ObjectKind::Node, &[node], &row.at()).clone();
    let values = [
        ("State", state.clone()),
        ("node-weight", row.number("numberofquorumvotes")),
        ("DynamicWeight", row.number("numberofcurrentvotes")),
    ];
    for (key, value) in values {
        if let (Some(first), Some(value)) = (stated.facts.get(key), &value)
            && first.value != *value
            && first.value != FactValue::from_text("Paused")
        {
            let text = format!(
                "`{key}` of `{node}` is {value} here, but {} at {}, which the estate has",
                first.value, first.at
            );
            push_once(notes, &row.at(), text);
        }
        row.fill(inventory, ObjectKind::Node, &[node], key, value);
    }
    row.fill(inventory, ObjectKind::Node, &[node], MEMBER_STATE_PROPERTY, state);
}

fn add_witness(row: Row<'_>, is_up: Option<bool>, inventory: &mut Inventory) {
    let Some(written) = row.text("membername") else { return };
    let numbered = match row.text("membertype") {
        Some("1") => Some(ResourceType::PhysicalDisk),
        Some("2") => Some(ResourceType::FileShareWitness),
        Some("3") => Some(ResourceType::CloudWitness),
        _ => None,
    };
    let kind =
        row.text("membertypedesc").and_then(witness_type).or(numbered).or_else(|| witness_type(written));
    let mut fill = |key, value| row.fill(inventory, ObjectKind::Cluster, &[], key, value);
    fill(WITNESS_TYPE_PROPERTY, kind.map(|kind| FactValue::from_text(kind.name())));
    fill("WitnessDynamicWeight", row.number("numberofcurrentvotes"));
    // Microsoft's reference says that a file share is named by its path.
    let is_path = written.starts_with(r"\\");
    let name = if is_path { ResourceType::FileShareWitness.name() } else { written };
    let named =
        inventory.cluster().and_then(|cluster| cluster.text_fact("QuorumResource")).map(str::to_owned);
    let name = named.as_deref().unwrap_or(name);
    row.fill(inventory, ObjectKind::Cluster, &[], "QuorumResource", Some(FactValue::from_text(name)));
    let mut fill = |key, text: Option<&str>| {
        row.fill(inventory, ObjectKind::Resource, &[name], key, text.map(FactValue::from_text));
    };
    fill("State", is_up.map(|is_up| if is_up { "Online" } else { "Failed" }));
    fill("share-path", is_path.then_some(written));
}

fn push_once(notes: &mut Notes, at: &str, text: String) {
    if notes.doubts.last().is_none_or(|last| last.text != text) {
        notes.push_unreliable_data_finding(at, text);
    }
}

/// Adds the subnets of each node. An adapter with both kinds of address is in one network, so those of IPv6
/// count only where a node has no others.
fn add_subnets<'a>(rows: impl Iterator<Item = Row<'a>>, inventory: &mut Inventory) {
    let mut by_node: BTreeMap<String, Vec<(Row<'a>, &str, bool, String)>> = BTreeMap::new();
    for row in rows.filter(|row| row.is_from_whole_file()) {
        if let Some((node, (is_ipv4, subnet))) = row.text("membername").zip(subnet_of(row)) {
            let node = short_computer_name(node);
            by_node.entry(folded(node)).or_default().push((row, node, is_ipv4, subnet));
        }
    }
    for subnets in by_node.values() {
        let has_ipv4 = subnets.iter().any(|(_, _, is_ipv4, _)| *is_ipv4);
        let (first, node, ..) = subnets[0];
        let ipv6: Vec<String> =
            subnets.iter().filter(|(_, _, is_ipv4, _)| !is_ipv4).map(|(.., subnet)| subnet.clone()).collect();
        if has_ipv4 && !ipv6.is_empty() {
            first.fill(
                inventory,
                ObjectKind::Node,
                &[node],
                IPV6_SUBNETS_PROPERTY,
                Some(FactValue::List(ipv6)),
            );
        }
        for (key, is_private) in SUBNET_PROPERTIES.into_iter().zip([false, true]) {
            let names: BTreeSet<String> = (subnets.iter())
                .filter(|(row, _, is_ipv4, _)| {
                    *is_ipv4 == has_ipv4
                        && (row.number("ispublic") == Some(FactValue::Number(0))) == is_private
                })
                .map(|(.., subnet)| subnet.clone())
                .collect();
            first.fill(
                inventory,
                ObjectKind::Node,
                &[node],
                key,
                Some(FactValue::List(names.into_iter().collect())),
            );
        }
    }
}

/// Returns whether a subnet is of IPv4, and its name. Every adapter has a link-local address, also the
/// cluster's own virtual one, so these are no networks.
fn subnet_of(row: Row<'_>) -> Option<(bool, String)> {
    let address = row.text("networksubnetip")?;
    let length = row.record.sql_value(&["networksubnetipv4mask", "networksubnetprefixlength"]);
    match address.parse().ok()? {
        IpAddr::V4(parsed) if parsed.is_link_local() => None,
        IpAddr::V4(_) => Some((true, Subnet::parse(address, length)?.to_string())),
        IpAddr::V6(parsed) if parsed.is_unicast_link_local() => None,
        IpAddr::V6(parsed) => Some((false, format!("{parsed}/{}", row.text("networksubnetprefixlength")?))),
    }
}

fn add_instances<'a>(rows: impl Iterator<Item = Row<'a>>, inventory: &mut Inventory) {
    let mut nodes: BTreeMap<String, (Row<'a>, &str, BTreeSet<String>)> = BTreeMap::new();
    for row in rows {
        let Some((server, node)) = row.text("instancename").zip(row.text("possiblenode")) else { continue };
        nodes.entry(folded(server)).or_insert((row, server, BTreeSet::new())).2.insert(node.to_owned());
        row.fill(
            inventory,
            ObjectKind::Instance,
            &[server],
            "OwnerNode",
            row.text("currentnode").map(FactValue::from_text),
        );
    }
    for (row, server, nodes) in nodes.into_values() {
        row.fill(
            inventory,
            ObjectKind::Instance,
            &[server],
            "Nodes",
            Some(FactValue::List(nodes.into_iter().collect())),
        );
    }
}

fn add_server(row: Row<'_>, inventory: &mut Inventory) {
    if let Some(server) = row.text("servername") {
        row.fill(
            inventory,
            ObjectKind::Instance,
            &[server],
            "ProductVersion",
            row.text("productversion").map(FactValue::from_text),
        );
    }
    let build = row.text("windowsbuild").filter(|build| parse_windows_release(build).is_some());
    let build = build.map(FactValue::from_text);
    if let Some(node) =
        row.text("computername").filter(|node| inventory.get(ObjectKind::Node, &[node]).is_some())
    {
        row.fill(inventory, ObjectKind::Node, &[node], "BuildNumber", build);
    }
}

fn add_dba_group(row: Row<'_>, kinds: &ListedKinds, inventory: &mut Inventory, notes: &mut Notes) {
    let Some(group) = row.text("availabilitygroup") else { return };
    if let Some(why) = kinds.get(group).and_then(GroupKind::rejection_reason) {
        let text = rejection(group, why);
        if notes.findings.iter().all(|finding| finding.text != text) {
            notes.push_finding(&row.at(), text);
        }
        return;
    }
    let list = |column| row.record.get(column).and_then(PropertyValue::to_list);
    let mut fill = |key, value| row.fill(inventory, ObjectKind::AvailabilityGroup, &[group], key, value);
    fill("Servers", Some(FactValue::List(list("availabilityreplicas").unwrap_or_default())));
    fill("databases", list("availabilitydatabases").map(FactValue::List));
    if let Some(primary) = row.text("primaryreplica") {
        set_primary(row, group, primary, inventory);
    }
}

/// Names the primary of a group, which the rows of a secondary about the replicas don't show.
fn set_primary(row: Row<'_>, group: &str, primary: &str, inventory: &mut Inventory) {
    let object = inventory.get_or_insert(ObjectKind::AvailabilityGroup, &[group], &row.at());
    if object.text_fact(PRIMARY_REPLICA_PROPERTY).is_none() {
        let fact = Fact { value: FactValue::from_text(primary), at: row.at() };
        object.facts.insert(PRIMARY_REPLICA_PROPERTY.to_owned(), fact);
    }
}

fn add_listener(row: Row<'_>, inventory: &mut Inventory) {
    let Some(group) = row.record.sql_value(&["groupname", "availabilitygroup", "name"]) else { return };
    let is_scripted = row.text(SCRIPT_MARKER).is_some();
    let stated = inventory.get(ObjectKind::AvailabilityGroup, &[group]);
    if is_scripted && stated.is_some_and(|group| group.has_fact(ALL_LISTENERS_KNOWN_PROPERTY)) {
        return;
    }
    if let Some(primary) = row.text("primaryreplica") {
        set_primary(row, group, primary, inventory);
    }
    // A state without an address belongs to one that SQL Server does not know.
    let has_address = row.text("ipaddress").is_some() || row.text("statedesc").is_none();
    let is_whole =
        !is_scripted && has_address && row.record.get("ipaddress").is_some() && row.is_from_whole_file();
    row.fill(
        inventory,
        ObjectKind::AvailabilityGroup,
        &[group],
        ALL_LISTENERS_KNOWN_PROPERTY,
        is_whole.then_some(FactValue::Number(1)),
    );
    let column = if row.record.get("dnsname").is_some() { "dnsname" } else { "name" };
    let Some(listener) = row.text(column) else { return };
    let has_no_port = is_whole
        && row.text("port").is_none()
        && row.record.get("port").is_some_and(|cell| *cell != PropertyValue::Unreadable);
    inventory.get_or_insert(ObjectKind::Listener, &[group, listener], &row.at());
    row.fill(
        inventory,
        ObjectKind::Listener,
        &[group, listener],
        "Port",
        row.number("port").or(row.number("portnumber")).or(has_no_port.then_some(FactValue::LeftOut)),
    );
    // dbatools prints the dependency expression: `('IP Address: 192.0.2.40' or 'IP Address: 198.51.100.40')`.
    let words = row.text("clusteripconfiguration").unwrap_or_default().split([' ', '\'']);
    for address in words.filter(|word| word.parse::<Ipv4Addr>().is_ok()).chain(row.text("ipaddress")) {
        let names = [group, listener, address];
        inventory.get_or_insert(ObjectKind::ListenerAddress, &names, &row.at());
        let state = row.text("statedesc").and_then(|state| {
            ["Online", "Offline", "Failed"].into_iter().find(|known| known.eq_ignore_ascii_case(state))
        });
        for (key, text) in [("State", state), ("subnet-mask", row.text("ipsubnetmask"))] {
            row.fill(inventory, ObjectKind::ListenerAddress, &names, key, text.map(FactValue::from_text));
        }
    }
}
