//! Changes of an availability group with three replicas, as a DBA makes them. The estate is `two-data-centers`.

use crate::changes::{TestFolder, estate};

/// The keys of a replica that fails over by itself.
pub const AUTOMATIC: &str = "availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'AUTOMATIC'";
/// Those of a synchronous one that does not.
pub const MANUAL: &str = "availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'";
/// Those of an asynchronous one.
pub const ASYNCHRONOUS: &str = "availability-mode = 'ASYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'";

/// A third database.
pub const STOCK: &str = "resource = [{ name = 'Orders AG', databases = ['Billing', 'Orders', 'Stock'] }]";
/// The listener without its address at the recovery site.
pub const ONE_ADDRESS: &str = "resource = [{ name = 'Orders IP Recovery', remove = true }, { name = 'ORDLSN', depends-on = ['Orders IP Main'] }]";
/// The group without its listener.
pub const NO_LISTENER: &str =
    "resource = [{ name = 'Orders IP Main', remove = true }, { name = 'Orders IP Recovery', remove = true },
    { name = 'ORDLSN', remove = true }, { name = 'Orders AG', depends-on = false }]";
/// The cluster without the group. It follows [`NO_LISTENER`].
pub const NO_GROUP: &str = "replica = false\ngroup = [{ name = 'Orders', remove = true }]\nresource = [{ name = 'Orders AG', remove = true }]";

/// A whole estate: a group in Azure behind a load balancer.
pub const BALANCED: &str = include_str!("../fixtures/azure-load-balancer.toml");
/// A whole estate: a group in AWS with a subnet for each node.
pub const SUBNET_EACH: &str = include_str!("../fixtures/aws-subnet-each.toml");
/// A whole estate: a basic group on S1 and S2, with S3 and S4 to spare.
pub const BASIC: &str = include_str!("../fixtures/basic-group.toml");

const FOURTH_NODE: &str = "node = [{ name = 'N4', site = 'Recovery', subnet = '198.51.100.0/24' }]
    network = [{ name = 'Recovery network', nodes = ['N3', 'N4'] }]";

/// A patch that gives the group these replicas, each as its name and its keys.
pub fn replicas(all: &[(&str, &str)]) -> String {
    let table = |(name, keys): &(&str, &str)| {
        format!("{{ availability-group = 'Orders AG', replica-server-name = '{name}', {keys} }}")
    };
    format!("replica = [{}]", all.iter().map(table).collect::<Vec<_>>().join(", "))
}

/// A patch that gives N1, N2 and N3 their usual modes, and these further keys.
pub fn with_keys(more: [&str; 3]) -> String {
    let usual = [AUTOMATIC, AUTOMATIC, ASYNCHRONOUS].into_iter().zip(more);
    let keys: Vec<String> = usual
        .map(|(modes, more)| if more.is_empty() { modes.to_owned() } else { format!("{modes}, {more}") })
        .collect();
    replicas(&[("N1", &keys[0]), ("N2", &keys[1]), ("N3", &keys[2])])
}

/// A patch for keys of a resource.
pub fn resource(name: &str, keys: &str) -> String {
    format!("resource = [{{ name = '{name}', {keys} }}]")
}

/// A patch that makes a node the primary.
pub fn primary(node: &str) -> String {
    format!("group = [{{ name = 'Orders', owner-node = '{node}' }}]")
}

/// The change from the estate with some patches to the estate with others.
pub fn between(current: &[&str], desired: &[&str]) -> TestFolder {
    TestFolder::between(&estate("two-data-centers", current), &estate("two-data-centers", desired))
}

/// An ordinary change, with its name and a piece of each statement that makes it, in order, as `SERVER: TEXT`.
pub type Ordinary = (&'static str, TestFolder, &'static [&'static str]);

/// Ordinary changes, all of which can be made.
#[rustfmt::skip]
pub fn ordinary() -> Vec<Ordinary> {
    let group = |keys| resource("Orders AG", keys);
    let (local, suspended) = (replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC)]), with_keys(["", "", "synchronization-state = 'NOT SYNCHRONIZING'"]));
    let four = replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC), ("N3", ASYNCHRONOUS), ("N4", ASYNCHRONOUS)]);
    let all_synchronous = replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC), ("N3", MANUAL)]);
    let [seeded, restored] = ["seeding-mode = 'AUTOMATIC'", "seeding-mode = 'MANUAL'"].map(|mode| with_keys([mode; 3]));
    let [old_account, new_account] = [r"account = 'CORP\old'", r"account = 'CORP\new'"].map(|account| with_keys([account; 3]));
    let readable = |node: u8| format!("allow-connections = 'READ_ONLY', read-only-routing-url = 'TCP://n{node}:1433'");
    let routes = "primary-allow-connections = 'READ_WRITE', read-only-routing-list = [['N2', 'N3']]";
    vec![
        ("add a database", between(&[&seeded], &[&seeded, STOCK]), &["N2: GRANT CREATE ANY", "N3: GRANT CREATE ANY", "N1: ADD DATABASE [Stock]"]),
        ("add a database by backup", between(&[&restored], &[&restored, STOCK]), &["N1: ADD DATABASE [Stock]", "N2: SET HADR AVAILABILITY", "N3: SET HADR AVAILABILITY"]),
        ("remove a database", between(&[], &[&group("databases = ['Orders']")]), &["N1: REMOVE DATABASE [Billing]"]),
        ("add a replica", between(&[FOURTH_NODE], &[FOURTH_NODE, &four]), &["N1: ADD REPLICA ON N'N4'", "N4: JOIN", "N4: GRANT CREATE ANY"]),
        ("remove a replica", between(&[], &[&local]), &["N1: REMOVE REPLICA ON N'N3'"]),
        ("add a site", between(&[&local, ONE_ADDRESS], &[]), &["N1: ADD IP (N'198.51.100.50', N'255.255.255.0')", "N1: ADD REPLICA", "N3: JOIN", "N3: GRANT"]),
        ("give up a site", between(&["sql-server = '2025'"], &["sql-server = '2025'", &local, ONE_ADDRESS]), &["N1: REMOVE REPLICA", "N1: REMOVE IP (N'198.51.100.50')"]),
        ("replace an instance", between(&[], &[&replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC), (r"N3\NEW", ASYNCHRONOUS)])]), &["N1: REMOVE REPLICA", "N1: ADD REPLICA", r"N3\NEW: JOIN", r"N3\NEW: GRANT"]),
        ("retire the primary", between(&[], &[&primary("N2"), &replicas(&[("N2", AUTOMATIC), ("N3", ASYNCHRONOUS)])]), &["N2: FAILOVER", "N2: REMOVE REPLICA ON N'N1'"]),
        ("require a secondary", between(&[], &[&all_synchronous, &group("required-synchronized-secondaries-to-commit = 1")]), &["N1: = SYNCHRONOUS_COMMIT", "N1: TO_COMMIT = 1"]),
        ("tune the health check", between(&[], &[&group("health-check-timeout = '1min', failure-condition-level = 4")]), &["N1: FAILURE_CONDITION_LEVEL = 4", "N1: HEALTH_CHECK_TIMEOUT = 60000"]),
        ("switch off DB_FAILOVER", between(&[&group("db-failover = true")], &[]), &["N1: DB_FAILOVER = OFF"]),
        ("move the backups", between(&[], &[&group("automated-backup-preference = 'secondary_only'"), &with_keys(["", "backup-priority = 80", ""])]), &["N1: = SECONDARY_ONLY", "N1: BACKUP_PRIORITY = 80"]),
        ("read from a secondary", between(&[], &[&with_keys(["", "allow-connections = 'READ_ONLY'", "session-timeout = 30"])]), &["N1: SECONDARY_ROLE (ALLOW_CONNECTIONS = READ_ONLY)", "N1: SESSION_TIMEOUT = 30"]),
        ("support distributed transactions", between(&[], &[&group("dtc-support = 'PER_DB'")]), &["N1: SET (DTC_SUPPORT = PER_DB)"]),
        ("route readers", between(&[&with_keys(["", &readable(2), ""])], &[&with_keys([routes, &readable(2), &readable(3)])]), &["N1: PRIMARY_ROLE (ALLOW_CONNECTIONS = READ_WRITE)", "N1: = READ_ONLY)", "N1: READ_ONLY_ROUTING_URL = N'TCP://n3:1433'", "N1: READ_ONLY_ROUTING_LIST = ((N'N2', N'N3'))"]),
        ("suspend a replica", between(&[], &[&suspended]), &["N3: [Billing] SET HADR SUSPEND", "N3: [Orders] SET HADR SUSPEND"]),
        ("resume a replica", between(&[&suspended], &[]), &["N3: [Billing] SET HADR RESUME", "N3: [Orders] SET HADR RESUME"]),
        ("repair permissions", between(&[&with_keys(["", "granted-to-system = ['CONNECT SQL', 'VIEW SERVER STATE']", ""])], &[]), &["N2: GRANT ALTER ANY AVAILABILITY GROUP TO"]),
        ("change the service account", between(&[&old_account], &[&new_account]), &["N2: FAILOVER", "N1: FAILOVER"]),
        ("add a listener", between(&[NO_LISTENER], &[&resource("ORDLSN", "host-record-ttl = 300")]), &["N1: ADD LISTENER N'ORDLSN' (WITH IP ((N'192.0.2.50', N'255.255.255.0'), (N'198.51.100.50', N'255.255.255.0')), PORT = 1433)"]),
        ("remove the listener", between(&[], &[NO_LISTENER]), &["N1: REMOVE LISTENER N'ORDLSN'"]),
        ("change the port", between(&[], &[&resource("ORDLSN", "port = 1444")]), &["N1: MODIFY LISTENER N'ORDLSN' (PORT = 1444)"]),
        ("change an address", between(&[], &[&resource("Orders IP Main", "address = '192.0.2.51'")]), &["N1: REMOVE LISTENER", "N1: N'192.0.2.51'"]),
        ("create the group", between(&[NO_LISTENER, NO_GROUP], &[&group("db-failover = 1")]), &["N1: WITH (DB_FAILOVER = ON) FOR DATABASE [Billing], [Orders] REPLICA ON", "N2: JOIN", "N2: GRANT", "N3: JOIN", "N3: GRANT", "N1: ADD LISTENER"]),
        ("drop the group", between(&[], &[NO_LISTENER, NO_GROUP]), &["N1: REMOVE LISTENER", "N1: DROP AVAILABILITY GROUP [Orders AG]"]),
    ]
}
