//! Plans on imported clusters: they equal those on the estate itself, and `gate` sees what a new plan would see.

use std::fs;
use std::ops::Range;

use callboard_tests::changes::TestFolder;
use callboard_tests::drawn;
use callboard_tests::flaws::ask;
use callboard_tests::groups::{ASYNCHRONOUS, AUTOMATIC, MANUAL};
use callboard_tests::json::step_titles;
use callboard_tests::saved_results::{run_query, unpadded};
use serde_json::Value;
use toml::Table;

const MONDAY: i64 = 20_000;
const SATURDAY: i64 = MONDAY + 5;

/// What happens to one secondary: its further keys, and a top-level key in which `NODE` stands for its name.
type Event = [&'static str; 2];

const NOTHING: Event = ["", ""];

const FAULTS: [Event; 7] = [
    [
        "",
        "server-object = [{ kind = 'login', name = 'app', availability-group = 'G1', missing-on = ['NODE'] }]",
    ],
    [
        "",
        "server-object = [{ kind = 'login', name = 'app', availability-group = 'G1', differs-on = ['NODE'] }]",
    ],
    [
        "",
        "server-object = [{ kind = 'job', name = 'Load', availability-group = 'G1', missing-on = ['NODE'] }]",
    ],
    [", synchronization-state = 'NOT SYNCHRONIZING'", ""],
    [", redo-time = 7200", ""],
    [", granted-to-system = []", ""],
    [", sql-server = '2022'", ""],
];

const NORMAL_LIFE: [Event; 3] = [
    [", redo-time = 12", ""],
    [", estimated-data-loss = 9", ""],
    ["", "direct-client = [{ availability-group = 'G1', connects-to = 'N1', host = 'APP1' }]"],
];

#[derive(Debug, Clone, Copy)]
enum Goal {
    Failover,
    Patch,
    DrTest,
}

const GOALS: [Goal; 3] = [Goal::Failover, Goal::Patch, Goal::DrTest];

/// A healthy cluster whose groups have their primary on N1.
#[derive(Debug)]
struct Cluster {
    /// The modes of each node's replicas.
    modes: Vec<&'static str>,
    /// Whether the last node is in a second subnet.
    has_dr_site: bool,
    groups: usize,
    /// The secondary that a failover goes to.
    target: usize,
    /// The secondary to which something happens.
    victim: usize,
}

impl Cluster {
    fn draw(seed: u64) -> Cluster {
        let mut genes = drawn::bytes(seed, 16).into_iter().map(usize::from);
        let mut below = |count: usize| genes.next().unwrap() % count;
        let mut modes = vec![AUTOMATIC, AUTOMATIC];
        modes.extend((below(3) == 0).then_some(MANUAL));
        let has_dr_site = below(3) > 0;
        modes.extend(has_dr_site.then_some(ASYNCHRONOUS));
        let target = 2 + below(modes.len() - 1);
        let victim = if below(3) == 0 { 2 + below(modes.len() - 1) } else { target };
        Cluster { modes, has_dr_site, groups: 1 + below(2), target, victim }
    }

    fn to_toml(&self, [keys, top]: Event) -> String {
        let count = self.modes.len();
        let subnets = &["192.0.2", "198.51.100"][..1 + usize::from(self.has_dr_site)];
        let subnet_of = |node: usize| if node == count { subnets[subnets.len() - 1] } else { subnets[0] };
        let list = |items: Vec<String>| format!("[{}]", items.join(",\n"));
        let nodes =
            (1..=count).map(|node| format!("{{ name = 'N{node}', subnet = '{}.0/24' }}", subnet_of(node)));
        let networks = subnets.iter().map(|subnet| {
            let members =
                (1..=count).filter(|node| subnet_of(*node) == *subnet).map(|node| format!("'N{node}'"));
            format!(
                "{{ name = '{subnet}', address = '{subnet}.0', address-mask = '255.255.255.0', nodes = {} }}",
                list(members.collect())
            )
        });
        let mut roles = vec!["{ name = 'Cluster Group', owner-node = 'N1' }".to_owned()];
        let mut resources = vec![
            r"{ name = 'Witness', type = 'File Share Witness', group = 'Cluster Group', share-path = '\\FS\w' }".to_owned(),
        ];
        let mut replicas = Vec::new();
        for number in 1..=self.groups {
            let group = format!("G{number}");
            roles.push(format!("{{ name = '{group}', owner-node = 'N1' }}"));
            let mut addresses = Vec::new();
            for subnet in subnets {
                let name = format!("{group}_{subnet}.4{number}");
                addresses.push(format!("[{name}]"));
                resources.push(format!(
                    "{{ name = '{name}', type = 'IP Address', group = '{group}', network = '{subnet}', address = '{subnet}.4{number}' }}"
                ));
            }
            resources.push(format!(
                "{{ name = '{group}_L{number}', type = 'Network Name', group = '{group}', dns-name = 'L{number}', depends-on = '{}' }}",
                addresses.join(" or ")
            ));
            resources.push(format!(
                "{{ name = '{group}', type = 'SQL Server Availability Group', group = '{group}', depends-on = ['{group}_L{number}'], databases = ['D{number}'] }}"
            ));
            for (node, modes) in (1..).zip(&self.modes) {
                let more = if node == self.victim { keys } else { "" };
                replicas.push(format!(
                    "{{ availability-group = '{group}', replica-server-name = 'N{node}', {modes}{more} }}"
                ));
            }
        }
        format!(
            "windows-server = '2022'\nsql-server = '2019'\ncluster.name = 'CLU'\nquorum.quorum-resource = 'Witness'\n\
             node = {}\nnetwork = {}\ngroup = {}\nresource = {}\nreplica = {}\n{}",
            list(nodes.collect()),
            list(networks.collect()),
            list(roles),
            list(resources),
            list(replicas),
            top.replace("NODE", &format!("N{}", self.victim))
        )
    }

    /// Runs the query on each replica, saves the results in `FOLDER-results`, and imports them into the folder.
    fn import(&self, event: Event, day: i64, change: &TestFolder, folder: &str) {
        change.write("current.toml", &self.to_toml(event));
        fs::create_dir(change.path(&format!("{folder}-results"))).unwrap();
        for node in (1..=self.modes.len()).map(|node| format!("N{node}")) {
            change.write(
                &format!("{folder}-results/{node}.txt"),
                &unpadded(&run_query(change, &node, "", day)),
            );
        }
        let said = change.run(&format!("import @{folder}-results -o @{folder}"));
        assert_eq!(said.code, 0, "{said:?}");
    }

    /// Returns the arguments of `plan` for a goal. For a failover it edits a copy of the estate, as the manual says.
    fn arguments(&self, goal: Goal, change: &TestFolder, estate: &str) -> String {
        match goal {
            Goal::Patch => format!("plan @{estate} --change patch --update KB1"),
            Goal::DrTest => format!("plan @{estate} --change dr-test"),
            Goal::Failover => {
                let mut copy: Table = change.read(estate).parse().unwrap();
                let roles = copy["group"].as_array_mut().unwrap();
                let role = roles.iter_mut().find(|role| role["name"].as_str() == Some("G1")).unwrap();
                role["owner-node"] = format!("N{}", self.target).into();
                change.write(&format!("{estate}.moved.toml"), &copy.to_string());
                format!("plan @{estate} @{estate}.moved.toml")
            }
        }
    }
}

fn assert_same_steps(seeds: Range<u64>) {
    for seed in seeds {
        let cluster = Cluster::draw(seed);
        let change = TestFolder::between("", "");
        cluster.import(NOTHING, MONDAY, &change, "prod");
        for goal in GOALS {
            let [written, imported] = ["current.toml", "prod/estate.toml"]
                .map(|estate| ask(&change, &cluster.arguments(goal, &change, estate)));
            assert_eq!(imported["gate"]["open"], true, "{seed}, {goal:?}, {cluster:?}: {}", imported["gate"]);
            assert_eq!(step_titles(&written), step_titles(&imported), "{seed}, {goal:?}, {cluster:?}");
        }
    }
}

#[test(thorough)]
fn a_healthy_cluster_and_its_import_get_the_same_steps() {
    assert_same_steps(0..2);
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_healthy_clusters_and_their_imports_get_the_same_steps() {
    assert_same_steps(2..40);
}

/// Returns whether a new plan would be blocked.
fn assert_gate_agrees(seed: u64) -> bool {
    let cluster = Cluster::draw(seed);
    let at = seed as usize;
    let goal = GOALS[at % GOALS.len()];
    let change = TestFolder::between("", "");
    cluster.import(NOTHING, MONDAY, &change, "monday");
    let said =
        change.run(&format!("{} -o @plan.json", cluster.arguments(goal, &change, "monday/estate.toml")));
    assert_eq!(said.code, 0, "{seed}: {said:?}");
    let plan: Value = serde_json::from_str(&change.read("plan.json")).unwrap();
    let hash = plan["hash"].as_str().unwrap();
    let gate =
        |folder: &str| change.run(&format!("gate @plan.json --approved {hash} --current @{folder}-results"));

    let life = NORMAL_LIFE[at / GOALS.len() % NORMAL_LIFE.len()];
    cluster.import(life, SATURDAY, &change, "normal");
    let said = gate("normal");
    assert_eq!(said.code, 0, "{seed}, {goal:?}, {life:?}, {cluster:?}: {said:?}");

    let fault = FAULTS[at % FAULTS.len()];
    cluster.import(fault, SATURDAY, &change, "faulty");
    let is_blocked = change.run(&cluster.arguments(goal, &change, "faulty/estate.toml")).code != 0;
    let said = gate("faulty");
    assert!(
        !is_blocked || said.code == 2 && said.err.contains("No go."),
        "{seed}, {goal:?}, {fault:?}, {cluster:?}: {said:?}"
    );
    is_blocked
}

fn assert_gates_agree(seeds: Range<u64>) {
    let count = seeds.clone().count();
    let blocked = seeds.filter(|seed| assert_gate_agrees(*seed)).count();
    println!("{blocked} of {count} new plans are blocked");
    assert!(blocked * 4 >= count, "only {blocked} of {count} faults block a new plan");
}

#[test]
fn the_gate_stops_what_would_block_a_new_plan_and_lets_normal_lag_pass() {
    assert!(assert_gate_agrees(0), "the first fault blocks no plan");
    if cfg!(thorough) {
        assert_gates_agree(1..3);
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_gate_agrees_with_a_new_plan_for_every_fault_and_goal() {
    assert_gates_agree(3..66);
}
