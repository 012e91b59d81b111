//! Well-built clusters of drawn shapes, as JSON, and edits that each add one flaw.

use serde_json::{Value as Json, json};

use crate::drawn;

/// The shape of a well-built cluster. Its main site has two or three nodes.
#[derive(Debug, Clone, Copy)]
pub struct Shape {
    main_nodes: usize,
    /// Whether there is a second site.
    pub has_recovery_site: bool,
    /// Without sites, only the subnets tell where a node is.
    pub states_sites: bool,
    /// Whether the primary replica is a failover cluster instance.
    is_clustered: bool,
    /// Whether `dynamic-quorum` was not read, as after the query.
    is_from_query: bool,
}

/// A mistake or a defect, as an edit of a well-built cluster. It returns false if the shape has no place for it.
pub type Flaw = (&'static str, fn(&mut Json, Shape) -> bool);

/// Every flaw, with its name.
#[rustfmt::skip]
pub const FLAWS: &[Flaw] = &[
    ("node down", |estate, _| set_key(estate, "node", "Bravo", "state", json!("Down"))),
    ("node paused", |estate, _| set_key(estate, "node", "Bravo", "state", json!("Paused"))),
    ("witness failed", |estate, _| set_key(estate, "resource", "Witness", "state", json!("Failed"))),
    ("forced quorum", |estate, _| { estate["cluster"]["fix-quorum"] = json!(1); true }),
    ("far behind", |estate, _| set_key(estate, "replica", "Remote", "estimated-data-loss", json!("16min"))),
    ("no data", |estate, _| set_key(estate, "replica", "Remote", "synchronization-state", json!("NOT SYNCHRONIZING"))),
    ("older release", |estate, _| set_key(estate, "replica", "Remote", "sql-server", json!("2019"))),
    ("no permissions", |estate, _| set_key(estate, "replica", "Remote", "granted-to-system", json!(["CONNECT SQL"]))),
    ("listener barred", |estate, shape| shape.has_recovery_site && set_key(estate, "resource", "Listener", "possible-owners", json!(main_nodes(shape)))),
    ("no address", |estate, shape| {
        estate["resource"].as_array_mut().unwrap().retain(|one| one["name"] != "Far address");
        shape.has_recovery_site && set_key(estate, "resource", "Listener", "depends-on", json!("[Near address]"))
    }),
    ("manual partner", |estate, shape| !shape.is_clustered && set_key(estate, "replica", "Alpha", "failover-mode", json!("MANUAL"))),
    ("catching up", |estate, shape| !shape.is_clustered && set_key(estate, "replica", "Bravo", "synchronization-state", json!("SYNCHRONIZING"))),
    ("threshold 0", |estate, _| set_key(estate, "group", "Mail", "failover-threshold", json!(0))),
    ("instance not at boot", |estate, shape| !shape.is_clustered && add_service(estate, "Bravo", "MSSQLSERVER", "Manual")),
    ("instance disabled", |estate, shape| shape.is_clustered && add_service(estate, "Bravo", "MSSQL$FCI", "Disabled")),
    ("cluster service disabled", |estate, _| add_service(estate, "Bravo", "ClusSvc", "Disabled")),
    ("service disabled on the last owner", |estate, shape| {
        let last = *main_nodes(shape).last().unwrap();
        set_key(estate, "node", last, "service", json!([{"name": "Mailer", "start-type": "Disabled"}]))
    }),
    ("one owner", |estate, _| set_key(estate, "resource", "Mail disk", "possible-owners", json!(["Alpha"]))),
    ("unsupported release", |estate, _| { estate["sql-server"] = json!("2016"); true }),
];

fn main_nodes(shape: Shape) -> &'static [&'static str] {
    &["Alpha", "Bravo", "Charlie"][..shape.main_nodes]
}

fn table<'a>(estate: &'a mut Json, list: &str, name: &str) -> Option<&'a mut Json> {
    let mut tables = estate[list].as_array_mut().unwrap().iter_mut();
    tables.find(|one| one["name"] == name || one["replica-server-name"] == name)
}

/// Sets a key of the named table in a list, and returns whether that table exists.
pub fn set_key(estate: &mut Json, list: &str, name: &str, key: &str, value: Json) -> bool {
    table(estate, list, name).map(|one| one[key] = value).is_some()
}

fn add_service(estate: &mut Json, node: &str, name: &str, start_type: &str) -> bool {
    let services = table(estate, "node", node).unwrap()["service"].as_array_mut().unwrap();
    services.push(json!({"name": name, "start-type": start_type}));
    true
}

impl Shape {
    /// Chooses a shape by a seed.
    pub fn drawn(seed: u64) -> Shape {
        let genes = drawn::bytes(seed, 5);
        let is_clustered = genes[3].is_multiple_of(3);
        Shape {
            main_nodes: 2 + usize::from(genes[0] % 2),
            has_recovery_site: is_clustered || !genes[1].is_multiple_of(4),
            states_sites: genes[2].is_multiple_of(2),
            is_clustered,
            is_from_query: genes[4].is_multiple_of(3),
        }
    }

    /// Builds the cluster.
    pub fn estate(self) -> Json {
        let main = main_nodes(self);
        let node = |name: &str, id: usize, site: &str, subnet: &str| {
            let mut node = json!({
                "name": name, "node-id": id, "subnet": subnet, "node-weight": u8::from(site == "Town"),
                "service": [{"name": "Mailer", "start-type": "Manual"}],
            });
            if self.states_sites {
                node["site"] = json!(site);
            }
            node
        };
        let replica = |name: &str, availability: &str, failover: &str| {
            json!({
                "availability-group": "Shop AG", "replica-server-name": name,
                "availability-mode": availability, "failover-mode": failover,
            })
        };
        let mut nodes: Vec<Json> =
            main.iter().zip(1..).map(|(name, id)| node(name, id, "Town", "10.1.0.0/24")).collect();
        let mut networks = vec![json!({"name": "Lan", "nodes": main})];
        let mut groups = vec![
            json!({"name": "Cluster Group", "owner-node": "Alpha"}),
            json!({"name": "Shop", "owner-node": "Alpha"}),
            json!({"name": "Mail", "owner-node": "Alpha", "preferred-owners": main}),
        ];
        let addresses =
            if self.has_recovery_site { "[Near address] or [Far address]" } else { "[Near address]" };
        let mut resources = vec![
            json!({"name": "Witness", "type": "Cloud Witness", "group": "Cluster Group"}),
            json!({"name": "Near address", "type": "IP Address", "group": "Shop", "network": "Lan", "address": "10.1.0.50"}),
            json!({"name": "Listener", "type": "Network Name", "group": "Shop", "depends-on": addresses}),
            json!({"name": "Shop AG", "type": "SQL Server Availability Group", "group": "Shop", "depends-on": ["Listener"]}),
            json!({"name": "Mail disk", "type": "Physical Disk", "group": "Mail", "possible-owners": main}),
            json!({
                "name": "Mail service", "type": "Generic Service", "group": "Mail", "service-name": "Mailer",
                "depends-on": ["Mail disk"], "possible-owners": main,
            }),
        ];
        let mut replicas =
            ["Alpha", "Bravo"].map(|name| replica(name, "SYNCHRONOUS_COMMIT", "AUTOMATIC")).to_vec();
        if self.is_clustered {
            groups.push(json!({"name": "Instance", "owner-node": "Alpha"}));
            resources.extend([
                json!({"name": "Data", "type": "Physical Disk", "group": "Instance", "possible-owners": main}),
                json!({"name": "Instance address", "type": "IP Address", "group": "Instance", "network": "Lan", "address": "10.1.0.60"}),
                json!({"name": "Virtual", "type": "Network Name", "group": "Instance", "depends-on": ["Instance address"]}),
                json!({
                    "name": "Engine", "type": "SQL Server", "group": "Instance", "instance-name": "FCI",
                    "depends-on": ["Virtual", "Data"], "possible-owners": main,
                }),
            ]);
            replicas = vec![replica(r"Virtual\FCI", "SYNCHRONOUS_COMMIT", "MANUAL")];
        }
        if self.has_recovery_site {
            nodes.push(node("Remote", 9, "Village", "10.2.0.0/24"));
            networks.push(json!({"name": "Wan", "nodes": ["Remote"]}));
            resources.push(
                json!({"name": "Far address", "type": "IP Address", "group": "Shop", "network": "Wan", "address": "10.2.0.50"}),
            );
            replicas.push(replica("Remote", "ASYNCHRONOUS_COMMIT", "MANUAL"));
            replicas.last_mut().unwrap()["estimated-data-loss"] = json!(5);
        }
        let unknown: &[&str] = if self.is_from_query { &["dynamic-quorum"] } else { &[] };
        json!({
            "windows-server": "2022", "sql-server": "2022", "cluster": {"unknown": unknown},
            "quorum": {"quorum-resource": "Witness"},
            "node": nodes, "network": networks, "group": groups, "resource": resources, "replica": replicas,
        })
    }
}

/// Each flaw in `shapes` drawn shapes that have a place for it.
pub fn flawed(shapes: usize) -> impl Iterator<Item = (String, Shape, Json)> {
    FLAWS.iter().zip(0..).flat_map(move |((name, spoil), number)| {
        let fitting = (number * 100..).filter_map(move |seed| {
            let shape = Shape::drawn(seed);
            let mut estate = shape.estate();
            spoil(&mut estate, shape).then(|| (format!("{name} in {shape:?}"), shape, estate))
        });
        fitting.take(shapes)
    })
}
