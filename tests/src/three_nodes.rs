//! Sound clusters of three like nodes, with one role on N1.

use toml::{Table, Value};

use crate::changes::estate;

/// A patch that lets a client call the listener of [`Layout::Group`], whose SPN is on the account of its replicas.
pub const CALL: &str = r"
    client = [{ name = 'Shop', computer = 'WS1', user = 'CONTOSO\shop' }]
    service = [{ name = 'Database', kind = 'sql-server', resource = 'Orders AG' }]
    call = [{ from = 'Shop', to = 'Database' }]";

/// A patch that gives the role of [`Layout::Instance`] an SSIS client.
pub const SSIS_CLIENT: &str =
    r"client = [{ name = 'C1', computer = 'WS1', user = 'CONTOSO\dba', groups = ['CONTOSO\OPS'] }]";

/// The kind of role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// An availability group. N2 is the automatic partner, and N3 is synchronous with manual failover.
    Group,
    /// A failover cluster instance with SSIS, which prefers N2 to N3.
    Instance,
}

impl Layout {
    /// The name of the role.
    pub fn role(self) -> &'static str {
        match self {
            Layout::Group => "Orders",
            Layout::Instance => "SQLG",
        }
    }

    /// A patch that puts the role on a node.
    pub fn moved_to(self, node: &str) -> String {
        format!("group = [{{ name = '{}', owner-node = '{node}' }}]", self.role())
    }

    /// The estate with some patches, in which a replica goes by `name` like everything else.
    pub fn with(self, patches: &[&str]) -> String {
        let (shipped, mut all) = match self {
            Layout::Group => ("two-data-centers", group()),
            Layout::Instance => ("k2", instance()),
        };
        all.extend(patches.iter().map(|patch| (*patch).to_owned()));
        let text = estate(shipped, &Vec::from_iter(all.iter().map(String::as_str)));
        let mut table: Table = text.parse().expect("it is TOML");
        let replicas = table.get_mut("replica").and_then(Value::as_array_mut).into_iter().flatten();
        for replica in replicas.filter_map(Value::as_table_mut) {
            let name = replica.remove("name").expect("each replica was added by name");
            replica.insert("replica-server-name".to_owned(), name);
        }
        table.to_string()
    }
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
