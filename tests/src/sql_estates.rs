//! Estates as DBAs have them, made from a seed: availability groups, clustered instances, sites, clouds, mixed
//! releases, unread facts and extreme thresholds. Each comes with a changed one, for a plan.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::drawn::{self, Genes};

/// An estate, and what somebody wants it to become.
#[derive(Debug, Clone)]
pub struct Pair {
    /// The estate as it is.
    pub current: String,
    /// The same estate with one to three changes.
    pub desired: String,
    /// The words of some what-ifs that fit the current estate.
    pub questions: Vec<Vec<String>>,
}

/// Makes the pair of a seed.
pub fn pair(seed: u64) -> Pair {
    let bytes = drawn::bytes(seed, 512);
    let genes = &mut Genes(bytes.iter());
    let current = Cluster::draw(genes);
    let mut desired = current.clone();
    for _ in 0..=genes.below(3) {
        desired.change(genes);
    }
    Pair { current: current.to_toml(), desired: desired.to_toml(), questions: current.questions(genes) }
}

/// Keys with their values in TOML.
type Keys = BTreeMap<&'static str, String>;
/// Keys, each with the values that it may get.
type Menu = &'static [(&'static str, &'static [&'static str])];

/// Releases of Windows, each with two of SQL Server that run on it, and with its successor.
const RELEASES: [[&str; 4]; 4] = [
    ["2012 R2", "2014", "2016", "2016"],
    ["2016", "2016", "2019", "2019"],
    ["2019", "2017", "2022", "2022"],
    ["2022", "2019", "2022", "2025"],
];
const SUBNETS: [&str; 2] = ["192.0.2", "198.51.100"];

const CLUSTER_KEYS: Menu = &[
    ("dynamic-quorum", &["0"]),
    ("drain-on-shutdown", &["0"]),
    ("same-subnet-threshold", &["3", "120"]),
    ("cross-subnet-threshold", &["3", "120"]),
    ("unknown", &["['dynamic-quorum']"]),
];
const NODE_KEYS: Menu = &[
    ("node-weight", &["0"]),
    ("state", &["'Paused'", "'Down'"]),
    ("unknown", &["['node-weight']", "['state']", "['node-id', 'node-weight', 'state']"]),
];
const ROLE_KEYS: Menu = &[
    ("failover-threshold", &["0", "1", "1000", "4000000000"]),
    ("failover-period", &["0", "1", "1193"]),
    ("auto-failback-type", &["1"]),
    ("priority", &["0", "3000"]),
    ("anti-affinity-class-names", &["['apart']"]),
];
const RESOURCE_KEYS: Menu = &[
    ("restart-threshold", &["0", "50", "4294967295"]),
    ("restart-period", &["0", "1000"]),
    ("restart-delay", &["0", "60000"]),
    ("restart-action", &["0", "1"]),
    ("retry-period-on-failure", &["1000", "4294967295"]),
    ("pending-timeout", &["10", "3600000"]),
    ("state", &["'Offline'", "'Failed'"]),
    ("unknown", &["['possible-owners']", "['restart-action', 'state']"]),
];
const GROUP_KEYS: Menu = &[
    ("required-synchronized-secondaries-to-commit", &["1"]),
    ("failure-condition-level", &["1", "5"]),
    ("health-check-timeout", &["15000", "600000"]),
    ("lease-timeout", &["100000"]),
    ("automated-backup-preference", &["'PRIMARY'"]),
    ("databases", &["['Orders', 'Stock']", "['SSISDB']"]),
];
const REPLICA_KEYS: Menu = &[
    ("synchronization-state", &["'NOT SYNCHRONIZING'", "'SYNCHRONIZING'"]),
    ("unknown", &["['synchronization-state']"]),
    ("granted-to-system", &["[]"]),
    ("seeding-mode", &["'AUTOMATIC'"]),
    ("backup-priority", &["80"]),
    ("account", &[r"'CORP\sql'"]),
];
/// The pairs of availability mode and failover mode.
const MODES: [[&str; 2]; 3] = [
    ["SYNCHRONOUS_COMMIT", "AUTOMATIC"],
    ["SYNCHRONOUS_COMMIT", "MANUAL"],
    ["ASYNCHRONOUS_COMMIT", "MANUAL"],
];

#[derive(Clone)]
struct Cluster {
    releases: [&'static str; 4],
    top: Keys,
    keys: Keys,
    witness: Option<&'static str>,
    /// The nodes from this one on are in a second subnet.
    first_remote: usize,
    has_networks: bool,
    nodes: Vec<Keys>,
    roles: Vec<Role>,
}

#[derive(Clone)]
struct Role {
    number: usize,
    kind: RoleKind,
    owner: usize,
    keys: Keys,
    /// The number of subnets in which it has an address.
    addresses: usize,
    host: usize,
    address_keys: Keys,
    service_keys: Keys,
}

#[derive(Clone)]
enum RoleKind {
    Group(Vec<Replica>),
    /// A failover cluster instance on the first two nodes.
    Instance,
    /// A service that is disabled on these nodes.
    Service(Vec<usize>),
    Machine,
}

#[derive(Clone)]
struct Replica {
    server: String,
    modes: [&'static str; 2],
    keys: Keys,
}

fn add_key(keys: &mut Keys, menu: Menu, genes: &mut Genes<'_>) {
    let (key, values) = menu[genes.below(menu.len())];
    keys.insert(key, genes.of(values).to_owned());
}

/// Returns no keys, or else one or two, once in `chances`.
fn some_keys(menu: Menu, chances: usize, genes: &mut Genes<'_>) -> Keys {
    let mut keys = Keys::new();
    if genes.one_in(chances) {
        for _ in 0..=genes.below(2) {
            add_key(&mut keys, menu, genes);
        }
    }
    keys
}

fn quoted(text: &str) -> String {
    format!("'{text}'")
}

fn write_table(out: &mut String, head: &str, keys: &Keys) {
    let _ = writeln!(out, "{head}");
    for (key, value) in keys {
        let _ = writeln!(out, "{key} = {value}");
    }
}

fn node_name(node: usize) -> String {
    format!("N{}", node + 1)
}

impl Cluster {
    fn draw(genes: &mut Genes<'_>) -> Cluster {
        let releases = RELEASES[genes.below(RELEASES.len())];
        let count = 2 + genes.below(3);
        let mut cluster = Cluster {
            releases,
            top: Keys::from([("windows-server", quoted(releases[0])), ("sql-server", quoted(releases[1]))]),
            keys: some_keys(CLUSTER_KEYS, 4, genes),
            witness: draw_witness(genes),
            first_remote: if genes.one_in(2) { count - 1 } else { count },
            has_networks: genes.one_in(2),
            nodes: (0..count).map(|_| some_keys(NODE_KEYS, 8, genes)).collect(),
            roles: Vec::new(),
        };
        if genes.one_in(4) {
            cluster.top.insert("platform", quoted(genes.of(&["azure", "azure", "aws"])));
        }
        if genes.one_in(12) {
            cluster.top.insert("unknown", genes.of(&["['node']", "['resource']", "['network']"]).to_owned());
        }
        if genes.one_in(10) {
            cluster.nodes[count - 1].insert("windows-server", quoted(releases[3]));
        }
        if cluster.first_remote < count && genes.one_in(2) {
            for (node, keys) in cluster.nodes.iter_mut().enumerate() {
                keys.insert("site", quoted(if node < cluster.first_remote { "Main" } else { "Recovery" }));
            }
        }
        for _ in 0..=genes.below(3) {
            cluster.add_role(genes);
        }
        cluster
    }

    fn add_role(&mut self, genes: &mut Genes<'_>) {
        let number = self.roles.last().map_or(1, |role| role.number + 1);
        let mut owner = genes.below(self.first_remote);
        let kind = match genes.below(8) {
            0..=3 => RoleKind::Group(self.draw_replicas(&mut owner, genes)),
            4 | 5 => {
                owner %= 2;
                RoleKind::Instance
            }
            6 => RoleKind::Service((0..self.nodes.len()).filter(|_| genes.one_in(3)).collect()),
            _ => RoleKind::Machine,
        };
        let subnets = if self.first_remote < self.nodes.len() && !genes.one_in(4) { 2 } else { 1 };
        let is_group = matches!(kind, RoleKind::Group(_));
        let mut role = Role {
            number,
            owner,
            keys: some_keys(ROLE_KEYS, 3, genes),
            addresses: if is_group && genes.one_in(4) { 0 } else { subnets },
            host: 10 * number,
            address_keys: some_keys(RESOURCE_KEYS, 6, genes),
            service_keys: some_keys(RESOURCE_KEYS, 3, genes),
            kind,
        };
        if is_group {
            role.service_keys.insert("databases", format!("['Data{number}']"));
            role.service_keys.extend(some_keys(GROUP_KEYS, 3, genes));
        }
        if self.top.contains_key("platform") && !genes.one_in(4) {
            role.address_keys.insert("probe-port", (59_990 + genes.below(8)).to_string());
        }
        self.roles.push(role);
    }

    /// Draws the replicas of a group, the primary first. It may be a failover cluster instance of the cluster.
    fn draw_replicas(&self, owner: &mut usize, genes: &mut Genes<'_>) -> Vec<Replica> {
        let instance = self.roles.iter().find(|role| matches!(role.kind, RoleKind::Instance));
        let instance = instance.filter(|_| self.nodes.len() > 2 && genes.one_in(2));
        let (primary, free) = match instance {
            Some(role) => {
                *owner = role.owner;
                (Replica { server: role.network_name(), modes: MODES[1], keys: Keys::new() }, 2)
            }
            None => (Replica { server: node_name(*owner), modes: MODES[0], keys: Keys::new() }, 0),
        };
        let mut replicas = vec![primary];
        for node in (free..self.nodes.len()).filter(|node| node != owner) {
            if replicas.len() == 1 || !genes.one_in(4) {
                let modes = if replicas.len() == 1 && !genes.one_in(4) { 0 } else { 1 + genes.below(2) };
                let mut keys = some_keys(REPLICA_KEYS, 4, genes);
                if genes.one_in(10) {
                    keys.insert("sql-server", quoted(self.releases[2]));
                }
                replicas.push(Replica { server: node_name(node), modes: MODES[modes], keys });
            }
        }
        replicas
    }

    fn change(&mut self, genes: &mut Genes<'_>) {
        let node = genes.below(self.nodes.len());
        let role = genes.below(self.roles.len());
        match genes.below(16) {
            0 => add_key(&mut self.keys, CLUSTER_KEYS, genes),
            1 => add_key(&mut self.nodes[node], NODE_KEYS, genes),
            2 => self.witness = draw_witness(genes),
            3 => self.add_role(genes),
            4 if self.roles.len() > 1 => drop(self.roles.pop()),
            5 => drop(self.top.insert("sql-server", quoted(self.releases[2]))),
            6 => drop(self.top.insert("windows-server", quoted(self.releases[3]))),
            _ => self.roles[role].change(node, genes),
        }
    }

    fn questions(&self, genes: &mut Genes<'_>) -> Vec<Vec<String>> {
        let role = &self.roles[genes.below(self.roles.len())];
        let owner = node_name(role.owner);
        let other = node_name((role.owner + 1) % self.nodes.len());
        let service = role.service_name();
        let questions = [
            format!("lose {owner}"),
            "patch".to_owned(),
            format!("move {} to={other}", role.name()),
            format!("fail {service} --then lose {other}"),
        ];
        questions.iter().map(|words| words.split(' ').map(str::to_owned).collect()).collect()
    }

    fn to_toml(&self) -> String {
        let mut out = String::new();
        write_table(&mut out, "name = 'Drawn'", &self.top);
        write_table(&mut out, "[cluster]", &self.keys);
        out += "[[group]]\nname = 'Cluster Group'\n";
        if let Some(kind) = self.witness {
            let name = kind.replace(' ', "");
            let _ = writeln!(out, "[quorum]\nquorum-resource = '{name}'");
            let _ = writeln!(out, "[[resource]]\nname = '{name}'\ntype = '{kind}'\ngroup = 'Cluster Group'");
        }
        for node in 0..self.nodes.len() {
            self.write_node(&mut out, node);
        }
        let spans = [0..self.first_remote, self.first_remote..self.nodes.len()];
        for (subnet, nodes) in SUBNETS.into_iter().zip(spans) {
            let nodes: Vec<String> = nodes.map(node_name).collect();
            if self.has_networks && !nodes.is_empty() {
                let _ = writeln!(out, "[[network]]\nname = 'Net {subnet}'\nnodes = {nodes:?}");
                let _ = writeln!(out, "address = '{subnet}.0'\naddress-mask = '255.255.255.0'");
            }
        }
        for role in &self.roles {
            role.write(&mut out, self.has_networks);
        }
        out
    }

    fn write_node(&self, out: &mut String, node: usize) {
        let subnet = SUBNETS[usize::from(node >= self.first_remote)];
        let head = format!("[[node]]\nname = '{}'\nsubnet = '{subnet}.0/24'", node_name(node));
        let mut keys = self.nodes[node].clone();
        // An estate in which a role is on a node that is down is refused.
        if self.roles.iter().any(|role| role.owner == node) {
            keys.retain(|_, value| value != "'Down'");
        }
        write_table(out, &head, &keys);
        for role in &self.roles {
            if let RoleKind::Service(disabled) = &role.kind {
                let start = if disabled.contains(&node) { "Disabled" } else { "Manual" };
                let _ =
                    writeln!(out, "[[node.service]]\nname = 'Loader{}'\nstart-type = '{start}'", role.number);
            }
        }
    }
}

fn draw_witness(genes: &mut Genes<'_>) -> Option<&'static str> {
    [Some("File Share Witness"), Some("File Share Witness"), Some("Physical Disk"), None][genes.below(4)]
}

impl Role {
    fn name(&self) -> String {
        format!("Role{}", self.number)
    }

    fn network_name(&self) -> String {
        format!("NAME{}", self.number)
    }

    fn service_name(&self) -> String {
        format!("Service{}", self.number)
    }

    fn change(&mut self, node: usize, genes: &mut Genes<'_>) {
        match (genes.below(10), &mut self.kind) {
            (0, _) => add_key(&mut self.keys, ROLE_KEYS, genes),
            (1, _) => self.host += 1,
            (2, _) => self.owner = node,
            (3, RoleKind::Group(_)) => self.addresses = usize::from(self.addresses == 0),
            (4 | 5, RoleKind::Group(_)) => add_key(&mut self.service_keys, GROUP_KEYS, genes),
            (6.., RoleKind::Group(replicas)) => change_replicas(replicas, node, genes),
            (3..=5, _) => add_key(&mut self.address_keys, RESOURCE_KEYS, genes),
            (_, _) => add_key(&mut self.service_keys, RESOURCE_KEYS, genes),
        }
    }

    fn write(&self, out: &mut String, has_networks: bool) {
        let (number, role) = (self.number, self.name());
        let head = format!("[[group]]\nname = '{role}'\nowner-node = '{}'", node_name(self.owner));
        write_table(out, &head, &self.keys);
        let resource = |name: &str, kind: &str| {
            format!("[[resource]]\nname = '{name}'\ntype = '{kind}'\ngroup = '{role}'")
        };
        let mut addresses = Vec::new();
        for subnet in &SUBNETS[..self.addresses] {
            let name = format!("IP{number} {subnet}");
            let mut keys = self.address_keys.clone();
            keys.insert("address", format!("'{subnet}.{}'", self.host));
            keys.insert("subnet-mask", quoted("255.255.255.0"));
            if has_networks {
                keys.insert("network", format!("'Net {subnet}'"));
            }
            write_table(out, &resource(&name, "IP Address"), &keys);
            addresses.push(format!("[{name}]"));
        }
        let mut needs = Vec::new();
        if !addresses.is_empty() {
            let keys = Keys::from([("depends-on", quoted(&addresses.join(" or ")))]);
            write_table(out, &resource(&self.network_name(), "Network Name"), &keys);
            needs.push(self.network_name());
        }
        let mut keys = self.service_keys.clone();
        let kind = match &self.kind {
            RoleKind::Group(replicas) => {
                replicas.iter().for_each(|replica| replica.write(out, &self.service_name()));
                "SQL Server Availability Group"
            }
            RoleKind::Instance => {
                needs.push(format!("Disk{number}"));
                write_table(out, &resource(&format!("Disk{number}"), "Physical Disk"), &Keys::new());
                keys.insert("instance-name", quoted(&format!("I{number}")));
                keys.insert("possible-owners", "['N1', 'N2']".to_owned());
                "SQL Server"
            }
            RoleKind::Service(_) => {
                keys.insert("service-name", quoted(&format!("Loader{number}")));
                "Generic Service"
            }
            RoleKind::Machine => {
                needs.clear();
                "Virtual Machine"
            }
        };
        keys.insert("depends-on", format!("{needs:?}"));
        write_table(out, &resource(&self.service_name(), kind), &keys);
    }
}

/// Changes or removes the secondary on a node, or adds one there.
fn change_replicas(replicas: &mut Vec<Replica>, node: usize, genes: &mut Genes<'_>) {
    let server = node_name(node);
    let modes = MODES[genes.below(MODES.len())];
    match (replicas.iter().position(|replica| replica.server == server), genes.below(3)) {
        (None, _) => replicas.push(Replica { server, modes, keys: Keys::new() }),
        (Some(at @ 1..), 0) => drop(replicas.remove(at)),
        (Some(at @ 1..), 1) => add_key(&mut replicas[at].keys, REPLICA_KEYS, genes),
        (Some(at), _) => replicas[at].modes = modes,
    }
}

impl Replica {
    fn write(&self, out: &mut String, group: &str) {
        let [availability, failover] = self.modes;
        let head = format!(
            "[[replica]]\navailability-group = '{group}'\nreplica-server-name = '{}'\n\
             availability-mode = '{availability}'\nfailover-mode = '{failover}'",
            self.server
        );
        write_table(out, &head, &self.keys);
    }
}
