//! The sound clusters into which tests put faults.

use serde::{Deserialize, Serialize};
use toml::{Table, Value};

use crate::changes::estate;
use crate::fresh;

/// A patch that lets a client call the listener of [`Layout::Group`], whose SPN is on the account of its replicas.
pub const CALL: &str = r"
    client = [{ name = 'Shop', computer = 'WS1', user = 'CONTOSO\shop' }]
    service = [{ name = 'Database', kind = 'sql-server', resource = 'Orders AG' }]
    call = [{ from = 'Shop', to = 'Database' }]";

/// A patch that gives the role of [`Layout::Instance`] an SSIS client.
pub const SSIS_CLIENT: &str =
    r"client = [{ name = 'C1', computer = 'WS1', user = 'CONTOSO\dba', groups = ['CONTOSO\OPS'] }]";

/// A cluster with a role on N1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Layout {
    /// An availability group. N2 is the automatic partner, and N3 is synchronous with manual failover.
    Group,
    /// A failover cluster instance with SSIS, which prefers N2 to N3.
    Instance,
    /// Two nodes, each with the primary of one availability group.
    TwoGroups,
    /// An availability group on a clustered instance of N1 and N2, with a stand-alone secondary on N3.
    GroupOnInstance,
}

impl Layout {
    /// The clusters of three like nodes with one role.
    pub const THREE_NODES: [Layout; 2] = [Layout::Group, Layout::Instance];
    /// The clusters that state all that the collector reads, so that scripts can run on them.
    pub const COLLECTABLE: [Layout; 2] = [Layout::TwoGroups, Layout::GroupOnInstance];

    /// A patch with the facts that the faults of the catalogue change.
    pub fn setup(self) -> String {
        match self {
            Layout::Group => read_patch(&["setup", "group"]),
            Layout::Instance => read_patch(&["setup", "instance"]),
            Layout::TwoGroups | Layout::GroupOnInstance => String::new(),
        }
    }

    /// The name of the role.
    pub fn role(self) -> &'static str {
        match self {
            Layout::Group => "Orders",
            Layout::Instance => "SQLG",
            Layout::TwoGroups => "Sales",
            Layout::GroupOnInstance => "Instance",
        }
    }

    /// A patch that puts the role on a node.
    pub fn moved_to(self, node: &str) -> String {
        // A group moves with its clustered instance.
        let roles = [self.role()].into_iter().chain((self == Layout::GroupOnInstance).then_some("Sales"));
        let rows = Vec::from_iter(roles.map(|role| format!("{{ name = '{role}', owner-node = '{node}' }}")));
        format!("group = [{}]", rows.join(", "))
    }

    /// The estate with some patches, in which a replica goes by `name` like everything else. The name of a replica or
    /// a server object can begin with `GROUP/`.
    pub fn with(self, patches: &[&str]) -> String {
        let (shipped, mut all) = match self {
            Layout::Group => ("two-data-centers", group()),
            Layout::Instance => ("ssis-same-role", instance()),
            Layout::TwoGroups => ("clustered-replica", collectable("two-groups")),
            Layout::GroupOnInstance => ("clustered-replica", collectable("group-on-instance")),
        };
        all.extend(patches.iter().map(|patch| (*patch).to_owned()));
        let text = estate(shipped, &Vec::from_iter(all.iter().map(String::as_str)));
        let mut table: Table = text.parse().expect("it is TOML");
        for (list, key) in [("replica", "replica-server-name"), ("server-object", "name")] {
            let rows = table.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten();
            for row in rows.filter_map(Value::as_table_mut) {
                let mut name = row.remove("name").expect("each was added by name");
                if let Some((group, own)) = name.as_str().and_then(|name| name.split_once('/')) {
                    row.insert("availability-group".to_owned(), group.into());
                    name = own.into();
                }
                row.insert(key.to_owned(), name);
            }
        }
        table.to_string()
    }
}

fn read_patch(path: &[&str]) -> String {
    let file = Value::Table(fresh::read("tests/fixtures/layouts.toml").parse().expect("it is TOML"));
    path.iter().fold(&file, |table, key| &table[key]).as_str().expect("a patch is a text").to_owned()
}

fn collectable(name: &str) -> Vec<String> {
    let empty = "node = false\ngroup = false\nresource = false\nreplica = false";
    vec![empty.to_owned(), read_patch(&["common"]), read_patch(&["layout", name])]
}

fn group() -> Vec<String> {
    let common = "replica = false
        network = [{ name = 'Main network', nodes = ['N1', 'N2', 'N3'] }, { name = 'Recovery network', remove = true }]
        resource = [{ name = 'Orders IP Recovery', remove = true }, { name = 'ORDLSN', depends-on = ['Orders IP Main'] }]
        share = false
        group = [{ name = 'Cluster Group', owner-node = 'N1' }]
        directory.domain = 'contoso.example'
        directory.account = [{ name = 'svc-sql', service-principal-name = ['MSSQLSvc/ORDLSN.contoso.example:1433'] }]";
    let replicas = [("N1", "AUTOMATIC"), ("N2", "AUTOMATIC"), ("N3", "MANUAL")].map(|(node, mode)| {
        format!(
            r"node = [{{ name = '{node}', site = false, subnet = '192.0.2.0/24' }}]
            [[replica]]
            name = '{node}'
            availability-group = 'Orders AG'
            availability-mode = 'SYNCHRONOUS_COMMIT'
            failover-mode = '{mode}'
            account = 'CONTOSO\svc-sql'
            compared = ['login', 'job', 'linked-server', 'credential', 'database']"
        )
    });
    [common.to_owned()].into_iter().chain(replicas).collect()
}

fn instance() -> Vec<String> {
    let common = r"windows-server = '2016'
        client = false
        group = [{ name = 'SQLG', preferred-owners = ['N1', 'N2', 'N3'] }, { name = 'Cluster Group', owner-node = 'N1' }]
        resource = [{ name = 'SQL Server', tempdb-folders = ['T:\TempDB'] }]";
    let nodes = ["N1", "N2", "N3"].map(|node| {
        format!(
            r"[[node]]
            name = '{node}'
            registry = 'shipped:estates/k2/n1.reg'
            dcom-access = ['CONTOSO\OPS']
            service = [
                {{ name = 'MsDtsServer130', start-type = 'Manual', account = 'NT SERVICE\MsDtsServer130' }},
                {{ name = 'SQLSERVERAGENT', start-type = 'Manual' }},
                {{ name = 'MSSQLSERVER', start-type = 'Manual', product-version = '13.0.6300.2', missing-folders = [] }},
            ]
            [[node.file]]
            path = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml'
            from = 'shipped:estates/k2/shipped-default.ini.xml'"
        )
    });
    [common.to_owned()].into_iter().chain(nodes).collect()
}
