//! Well-built clusters, and the flaws that can be put into them.

use serde_json::Value as Json;
use toml::{Table, Value};

use crate::changes::{TestFolder, estate};
use crate::drawn;

/// One flaw of a failover cluster instance.
pub struct InstanceFlaw {
    /// A patch for [`instance`].
    pub patch: String,
    /// Words that an answer has if it names the flaw.
    pub words: &'static str,
    /// The verdict on a failover to SQL2.
    pub verdict: &'static str,
}

fn service(keys: &str) -> String {
    format!("node = [{{ name = 'SQL2', service = [{{ name = 'MSSQLSERVER', {keys} }}] }}]")
}

/// A well-built instance on SQL1 and SQL2, with local tempdb, a certificate and a mount point. The seed draws
/// what must not matter.
pub fn instance(seed: u64, patch: &str) -> String {
    let genes = drawn::bytes(seed, 4);
    let pick = |gene: usize, all: &[&'static str]| all[usize::from(genes[gene]) % all.len()];
    let drawn = format!(
        "windows-server = '{}'\ngroup = [{{ name = 'Cluster Group', owner-node = '{}' }}]",
        pick(0, &["2016", "2019", "2022"]),
        pick(1, &["SQL1", "SQL2"])
    );
    let name = pick(2, &["MSSQLSERVER", "BOOKS"]);
    let named = format!("resource = [{{ name = 'SQL Server', instance-name = '{name}' }}]");
    let text = estate("second-node", &[&service("missing-folders = []"), &drawn, &named, patch]);
    let text = text.replace("T:", pick(3, &["T:", "D:"]));
    if name == "BOOKS" { text.replace("MSSQLSERVER", "MSSQL$BOOKS") } else { text }
}

/// Each flaw that SQL2 can have.
pub fn of_instances() -> Vec<InstanceFlaw> {
    let account = |key: &str| format!("directory.account = [{{ name = 'svc-sql', {key} }}]");
    let disk = |role: &str, key: &str| {
        format!(
            "group = [{{ name = '{role}', owner-node = 'SQL1' }}]
             resource = [{{ name = 'Disk X', type = 'Physical Disk', group = '{role}', volumes = ['X:'] }},
                         {{ name = 'SQL Server', {key} = ['X:\\Files'] }}]"
        )
    };
    let all = [
        (service("start-type = 'Disabled'"), "is disabled", "no"),
        (service("remove = true"), "not installed", "no"),
        (service(r"missing-folders = ['T:\TempDB']"), "TempDB", "no"),
        (service("certificate = 'missing'"), "certificate", "no"),
        (service("certificate = 'no-private-key'"), "private key", "no"),
        (account("user-account-control = 514"), "is disabled", "no"),
        (account("locked-out = true"), "locked out", "no"),
        (account("expired = true"), "has expired", "no"),
        (account("password-expired = true"), "password", "no"),
        (disk("Available Storage", "system-folders"), "Disk X", "no"),
        (disk("Available Storage", "data-folders"), "Disk X", "unknown"),
        (disk("Ledger", "system-folders"), "Disk X", "unknown"),
        (disk("Ledger", "data-folders"), "Disk X", "yes"),
        (service("certificate = 'expired'"), "has expired", "yes"),
        (service("product-version = '16.0.1000.6'"), "older build", "yes"),
        (service("product-version = '15.0.4385.2'"), "older major version", "no"),
        (service("product-version = '17.0.1000.7'"), "newer major version", "unknown"),
        (service(r"account = 'CONTOSO\svc-two'"), "different account", "yes"),
    ];
    all.into_iter().map(|(patch, words, verdict)| InstanceFlaw { patch, words, verdict }).collect()
}

/// A well-built availability group with N1 and N2 as partners and N3 far away, with more keys for N2.
pub fn group(keys_of_partner: &str, patch: &str) -> String {
    const SOUND: &str = "compared = ['login', 'job', 'linked-server', 'credential', 'database']
        collation = 'Latin1_General_CI_AS'
        product-version = '15.0.4385.2'\nlog-backups = ['Billing', 'Orders']\nlog-backup-jobs = ['Log backup']";
    let parse = |text: &str| text.parse::<Table>().expect("it is TOML");
    let mut all = parse(&estate("two-data-centers", &["node = [{ name = 'N3', node-weight = 0 }]", patch]));
    let replicas = all["replica"].as_array_mut().into_iter().flatten().filter_map(Value::as_table_mut);
    for (replica, keys) in replicas.zip(["", keys_of_partner, ""]) {
        replica.extend(parse(SOUND));
        replica.extend(parse(keys));
    }
    all.to_string()
}

/// Keys for [`group`], each with words of the warning that it causes.
pub const OF_REPLICAS: [(&str, &str); 6] = [
    ("collation = 'Latin1_General_CS_AS'", "collation"),
    ("lacks-trustworthy = ['Orders']", "TRUSTWORTHY"),
    ("lacks-owner = ['Orders']", "its owner"),
    ("lacks-master-key = ['Orders']", "master key"),
    ("lacks-clr = ['Orders']", "CLR"),
    ("product-version = '15.0.2000.5'", "older build"),
];

/// Runs a command line for its JSON.
pub fn ask(change: &TestFolder, line: &str) -> Json {
    let said = change.run(&format!("{line} --format json"));
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{line}: {said:?}"))
}

/// Returns the states of the six conditions in the worst row of a report's grid.
pub fn conditions(change: &TestFolder, file: &str) -> Vec<String> {
    let report = ask(change, &format!("report @{file}"));
    let cells = report["estates"][0]["takeover"][0]["conditions"].as_array().expect("there is a row");
    cells.iter().filter_map(|cell| cell["state"].as_str()).map(str::to_owned).collect()
}
