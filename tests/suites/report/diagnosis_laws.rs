//! Laws of the list of problems: what it must find, what it must not, and that all commands agree on it.

use std::collections::BTreeSet;

use callboard_tests::answers::{plain_words, shown};
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn;
use serde_json::{Value as Json, json};

use super::{items, string};

/// The shape of a well-built cluster. Its main site has two or three nodes.
#[derive(Debug, Clone, Copy)]
pub(super) struct Shape {
    main_nodes: usize,
    has_recovery_site: bool,
    /// Without sites, only the subnets tell where a node is.
    states_sites: bool,
    /// Whether the primary replica is a failover cluster instance.
    is_clustered: bool,
    /// Whether `dynamic-quorum` was not read, as after the query.
    is_from_query: bool,
}

/// A mistake or a defect, as an edit of a well-built cluster. It returns false if the shape has no place for it.
pub(super) type Flaw = (&'static str, fn(&mut Json, Shape) -> bool);

#[rustfmt::skip]
pub(super) const FLAWS: &[Flaw] = &[
    ("node down", |estate, _| set(estate, "node", "Bravo", "state", json!("Down"))),
    ("node paused", |estate, _| set(estate, "node", "Bravo", "state", json!("Paused"))),
    ("witness failed", |estate, _| set(estate, "resource", "Witness", "state", json!("Failed"))),
    ("forced quorum", |estate, _| { estate["cluster"]["fix-quorum"] = json!(1); true }),
    ("far behind", |estate, _| set(estate, "replica", "Remote", "estimated-data-loss", json!("16min"))),
    ("no data", |estate, _| set(estate, "replica", "Remote", "synchronization-state", json!("NOT SYNCHRONIZING"))),
    ("older release", |estate, _| set(estate, "replica", "Remote", "sql-server", json!("2019"))),
    ("no permissions", |estate, _| set(estate, "replica", "Remote", "granted-to-system", json!(["CONNECT SQL"]))),
    ("listener barred", |estate, shape| shape.has_recovery_site && set(estate, "resource", "Listener", "possible-owners", json!(main_nodes(shape)))),
    ("no address", |estate, shape| {
        estate["resource"].as_array_mut().unwrap().retain(|one| one["name"] != "Far address");
        shape.has_recovery_site && set(estate, "resource", "Listener", "depends-on", json!("[Near address]"))
    }),
    ("manual partner", |estate, shape| !shape.is_clustered && set(estate, "replica", "Alpha", "failover-mode", json!("MANUAL"))),
    ("catching up", |estate, shape| !shape.is_clustered && set(estate, "replica", "Bravo", "synchronization-state", json!("SYNCHRONIZING"))),
    ("threshold 0", |estate, _| set(estate, "group", "Mail", "failover-threshold", json!(0))),
    ("instance not at boot", |estate, shape| !shape.is_clustered && add_service(estate, "Bravo", "MSSQLSERVER", "Manual")),
    ("instance disabled", |estate, shape| shape.is_clustered && add_service(estate, "Bravo", "MSSQL$FCI", "Disabled")),
    ("cluster service disabled", |estate, _| add_service(estate, "Bravo", "ClusSvc", "Disabled")),
    ("service disabled on the last owner", |estate, shape| {
        let last = *main_nodes(shape).last().unwrap();
        set(estate, "node", last, "service", json!([{"name": "Mailer", "start-type": "Disabled"}]))
    }),
    ("one owner", |estate, _| set(estate, "resource", "Mail disk", "possible-owners", json!(["Alpha"]))),
    ("unsupported release", |estate, _| { estate["sql-server"] = json!("2016"); true }),
];

fn main_nodes(shape: Shape) -> &'static [&'static str] {
    &["Alpha", "Bravo", "Charlie"][..shape.main_nodes]
}

fn table<'a>(estate: &'a mut Json, list: &str, name: &str) -> Option<&'a mut Json> {
    let mut tables = estate[list].as_array_mut().unwrap().iter_mut();
    tables.find(|one| one["name"] == name || one["replica-server-name"] == name)
}

pub(super) fn set(estate: &mut Json, list: &str, name: &str, key: &str, value: Json) -> bool {
    table(estate, list, name).map(|one| one[key] = value).is_some()
}

fn add_service(estate: &mut Json, node: &str, name: &str, start_type: &str) -> bool {
    let services = table(estate, "node", node).unwrap()["service"].as_array_mut().unwrap();
    services.push(json!({"name": name, "start-type": start_type}));
    true
}

impl Shape {
    fn drawn(seed: u64) -> Shape {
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

    fn estate(self) -> Json {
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

/// An estate in a folder of its own.
struct Stated(TestFolder);

impl Stated {
    fn new(estate: &Json) -> Stated {
        Stated::of_text(&toml::to_string(estate).unwrap())
    }

    fn of_text(text: &str) -> Stated {
        Stated(TestFolder::between(text, ""))
    }

    fn ask(&self, command: &str, rest: &str) -> Json {
        let said = self.0.run(&format!("{command} @current.toml {rest} --format json"));
        serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{command} {rest}: {}", said.err))
    }

    fn report(&self) -> Json {
        self.ask("report", "")["estates"][0].take()
    }
}

/// Each flaw in `shapes` drawn shapes that have a place for it.
pub(super) fn flawed(shapes: usize) -> impl Iterator<Item = (String, Shape, Json)> {
    FLAWS.iter().zip(0..).flat_map(move |((name, spoil), number)| {
        let fitting = (number * 100..).filter_map(move |seed| {
            let shape = Shape::drawn(seed);
            let mut estate = shape.estate();
            spoil(&mut estate, shape).then(|| (format!("{name} in {shape:?}"), shape, estate))
        });
        fitting.take(shapes)
    })
}

/// The number of shapes in which each flaw is tried.
fn shapes_per_flaw() -> usize {
    if cfg!(feature = "thorough") { 3 } else { 1 }
}

fn problems(list: &Json) -> Vec<(&str, &str)> {
    let all = items(&list["broken_now"]).iter().chain(items(&list["mistakes"]));
    all.map(|one| (string(&one["text"]), string(&one["advice"]))).collect()
}

#[test]
fn a_well_built_cluster_has_nothing_to_fix_and_no_warning() {
    for shape in (0..12).map(Shape::drawn) {
        let report = Stated::new(&shape.estate()).report();
        let diagnosis = &report["diagnosis"];
        assert_eq!(diagnosis["status"], "nothing-to-fix", "{shape:?}: {diagnosis:#}");
        assert_eq!(report["findings"]["warnings"], 0, "{shape:?}: {:#}", report["findings"]);
        let names_main_site = |limit: &Json| {
            string(&limit["condition"]).contains(if shape.states_sites { "Town" } else { "10.1.0.0/24" })
        };
        assert_eq!(
            items(&diagnosis["limits"]).iter().any(names_main_site),
            shape.has_recovery_site,
            "{shape:?}"
        );
        assert_eq!(report["data"]["loss"] == "possible", shape.has_recovery_site, "{shape:?}");
    }
}

#[test]
fn a_flaw_is_a_problem_in_every_command_and_hides_no_loss() {
    for (context, shape, estate) in flawed(shapes_per_flaw()) {
        let stated = Stated::new(&estate);
        let report = stated.report();
        let diagnosis = &report["diagnosis"];
        let listed = problems(diagnosis);
        assert!(!listed.is_empty(), "{context}: {diagnosis:#}");

        assert_eq!(problems(&stated.ask("validate", "")["answer"]["problems"]), listed, "{context}");
        let fix = stated.ask("plan", "--change fix");
        assert_eq!(problems(&fix["origin"]["problems"]), listed, "{context}");
        assert_eq!(items(&fix["steps"]).is_empty(), diagnosis["fix_command"].is_null(), "{context}");
        let loss = stated.ask("what-if", "lose Alpha")["answer"].take();
        if !string(&loss["verdict"]).starts_with("yes") {
            assert_eq!(problems(&loss["problems"]), listed, "{context}");
        }

        let limits: Vec<&str> =
            items(&diagnosis["limits"]).iter().map(|one| string(&one["condition"])).collect();
        assert!(
            limits.iter().all(|limit| !limit.contains("Alpha") && !limit.contains("Bravo")),
            "{context}: {limits:?}"
        );
        assert!(
            limits.iter().any(|limit| limit.contains("Mail disk") || limit.contains("disks")),
            "{context}: {limits:?}"
        );
        if shape.has_recovery_site {
            let main_site = if shape.states_sites { "Town" } else { "10.1.0.0/24" };
            assert!(limits.iter().any(|limit| limit.contains(main_site)), "{context}: {limits:?}");
            assert_ne!(report["data"]["loss"], "none", "{context}");
        }
    }
}

#[test]
#[cfg_attr(not(feature = "thorough"), ignore = "in .ci/run")]
fn a_patch_night_has_one_verdict() {
    let sound = (0..8).map(Shape::drawn).map(|shape| (format!("{shape:?}"), shape, shape.estate()));
    let mut gates = BTreeSet::new();
    for (context, _, estate) in sound.chain(flawed(shapes_per_flaw())) {
        let stated = Stated::new(&estate);
        let (asked, plan) = (stated.ask("what-if", "patch"), stated.ask("plan", "--change patch"));
        let is_open = plan["gate"]["open"] == true;
        gates.insert(is_open);
        if is_open {
            assert_eq!(asked["answer"]["verdict"], plan["answer"]["verdict"], "{context}");
        } else {
            let reason = string(&plan["gate"]["reasons"][0]["text"]);
            let said = shown(&asked["answer"]);
            assert!(plain_words(&said).contains(&plain_words(reason)), "{context}: {reason}\n{said}");
        }
    }
    assert_eq!(gates.len(), 2);
}

/// New names, which sort the other way round. The ids of the nodes stay, because Windows goes by them.
const RENAMES: [(&str, &str); 9] = [
    ("Alpha", "Zulu"),
    ("Bravo", "Yankee"),
    ("Charlie", "Xray"),
    ("Remote", "Afar"),
    ("Shop", "Basket"),
    ("Lan", "Public"),
    ("Wan", "Backbone"),
    ("Town", "Works"),
    ("Village", "Annex"),
];

/// Returns the words of a text, sorted: a list of names may have any order.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = text.split(|c: char| !c.is_alphanumeric()).map(str::to_owned).collect();
    words.retain(|word| !word.is_empty());
    words.sort();
    words
}

/// Returns what a diagnosis says, in the names from before [`RENAMES`].
fn gist(stated: &Stated) -> BTreeSet<Vec<String>> {
    let diagnosis = stated.report()["diagnosis"].take();
    let limits = items(&diagnosis["limits"]).iter().map(|one| string(&one["condition"]));
    let texts = problems(&diagnosis).into_iter().flat_map(|(text, advice)| [text, advice]).chain(limits);
    let others = ["headline", "exposure", "survival"].map(|key| diagnosis[key].as_str().unwrap_or_default());
    texts.chain(others).map(|text| words(&restore_names(text))).collect()
}

fn restore_names(text: &str) -> String {
    RENAMES.iter().fold(text.to_owned(), |text, (old, new)| text.replace(new, old))
}

fn steps(stated: &Stated, change: &str) -> Vec<Vec<String>> {
    let plan = stated.ask("plan", change);
    items(&plan["steps"]).iter().map(|step| words(&restore_names(string(&step["title"])))).collect()
}

#[test]
fn names_and_the_order_of_tables_change_no_diagnosis_and_no_order_of_steps() {
    let step = if cfg!(feature = "thorough") { 1 } else { 3 };
    for (context, _, mut estate) in flawed(1).step_by(step) {
        let original = Stated::new(&estate);
        for list in ["node", "network", "group", "resource", "replica"] {
            estate[list].as_array_mut().unwrap().reverse();
        }
        let text = toml::to_string(&estate).unwrap();
        let other = Stated::of_text(&RENAMES.iter().fold(text, |text, (old, new)| text.replace(old, new)));
        assert_eq!(gist(&other), gist(&original), "{context}");
        for change in ["--change fix", "--change patch"] {
            assert_eq!(steps(&other, change), steps(&original, change), "{context}");
        }
    }
}
