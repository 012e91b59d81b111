//! Two estates in a folder of their own, and the everyday changes between such.

use std::fs;

use serde_json::Value as Json;
use tempfile::TempDir;
use toml::{Table, Value};

use crate::{Said, callboard_with_parts, fresh};

/// A temporary folder in which a test runs commands. It starts with `current.toml` and `desired.toml`.
pub struct TestFolder(pub TempDir);

/// A failover cluster instance with two disks. It may stand for the name of a shipped estate.
pub const FCI: &str = "tests/fixtures/fci.toml";

/// A shipped estate with some things changed, by their names. `remove = true` takes one out, and `false` a key.
pub fn estate(shipped: &str, patches: &[&str]) -> String {
    let path = if shipped == FCI { FCI.to_owned() } else { format!("scenarios/estates/{shipped}.toml") };
    let text = fresh::read(&path).replace("= \"k2", "= \"shipped:estates/k2");
    let mut estate: Table = text.parse().expect("an estate is TOML");
    for patch in patches {
        lay_over(&mut estate, patch.parse().expect("a patch is TOML"));
    }
    estate.to_string()
}

/// The cluster of `shipped:erp.json`, with some things changed as in [`estate`].
pub fn erp(patches: &[&str]) -> TestFolder {
    let read = |name: &str| fresh::read(&format!("tests/fixtures/erp/{name}"));
    let mut estate: Table = read("estate.toml").parse().expect("an estate is TOML");
    patches.iter().for_each(|patch| lay_over(&mut estate, patch.parse().expect("a patch is TOML")));
    let change = TestFolder::between(&estate.to_string(), "");
    for name in ["local.reg", "local.ini.xml", "two-folders.ini.xml"] {
        change.write(name, &read(name));
    }
    change
}

fn lay_over(base: &mut Table, patch: Table) {
    for (key, value) in patch {
        match (base.get_mut(&key), value) {
            (_, Value::Boolean(false)) => drop(base.remove(&key)),
            (Some(Value::Table(old)), Value::Table(new)) => lay_over(old, new),
            (Some(Value::Array(old)), Value::Array(new))
                if new.first().is_some_and(|first| first.get("name").is_some()) =>
            {
                for thing in new {
                    match (old.iter_mut().find(|one| one["name"] == thing["name"]), thing) {
                        (Some(Value::Table(known)), Value::Table(thing)) => lay_over(known, thing),
                        (_, thing) => old.push(thing),
                    }
                }
                old.retain(|thing| thing.get("remove").is_none());
            }
            (_, value) => drop(base.insert(key, value)),
        }
    }
}

impl TestFolder {
    /// Makes a folder with these two estates.
    pub fn between(current: &str, desired: &str) -> TestFolder {
        let change = TestFolder(crate::scratch::folder());
        change.write("current.toml", current);
        change.write("desired.toml", desired);
        change
    }

    /// Makes both estates from a shipped one, with one patch for both and another for the desired estate.
    pub fn of(shipped: &str, both: &str, desired: &str) -> TestFolder {
        TestFolder::between(&estate(shipped, &[both]), &estate(shipped, &[both, desired]))
    }

    /// Returns the path of a file in the folder.
    pub fn path(&self, name: &str) -> String {
        self.0.path().join(name).display().to_string()
    }

    /// Writes a file into the folder.
    pub fn write(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).expect("the folder is ours");
    }

    /// Reads a file from the folder.
    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).expect("it was written")
    }

    /// Runs a command line, in which `@NAME` is a file of its folder.
    pub fn run(&self, line: &str) -> Said {
        self.run_with_parts(line).0
    }

    /// The same, with the parts of the answer that it printed.
    pub fn run_with_parts(&self, line: &str) -> (Said, Option<Json>) {
        let words: Vec<String> = line
            .split_whitespace()
            .map(|word| word.strip_prefix('@').map_or_else(|| word.to_owned(), |name| self.path(name)))
            .collect();
        callboard_with_parts(
            callboard::disk::DiskFiles,
            &words.iter().map(String::as_str).collect::<Vec<_>>(),
        )
    }

    /// Makes `plan.json`.
    pub fn plan(&self, options: &str) -> (Said, Json) {
        let desired = if options.contains("--change") { "" } else { "@desired.toml" };
        let said = self.run(&format!("plan @current.toml {desired} -o @plan.json {options}"));
        assert!(said.code < 2, "{}", said.err);
        (said, serde_json::from_str(&self.read("plan.json")).expect("a plan is JSON"))
    }

    /// Makes the script and the check list too.
    pub fn handed_over(self, options: &str) -> TestFolder {
        let (said, _) = self.plan(options);
        assert_eq!((said.code, self.run("apply @plan.json --backend script").code), (0, 0), "{}", said.out);
        self
    }
}

/// Microsoft's procedure.
pub fn clustering_ssis() -> TestFolder {
    TestFolder::between(&estate("ssis-before", &[]), &estate("ssis-same-role", &[]))
}

/// A file share in the place of K2's witness disk.
pub const SHARE_FOR_DISK: &str = r#"
quorum = { quorum-type = "NodeAndFileShareMajority", quorum-resource = "Share" }
group = [{ name = "Available Storage" }]
resource = [{ name = "Witness", group = "Available Storage" }, { name = "Share", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\clu1' }]"#;

const SPARE_DISK: &str = r#"
group = [{ name = "Available Storage", owner-node = "N2" }]
resource = [{ name = "Disk P", type = "Physical Disk", group = "Available Storage", volumes = ["P:"], file = [] }]"#;

const OWNERS: &str = r#"
group = [{ name = "SQLG", owner-node = "N2", preferred-owners = ["N2", "N1"], auto-failback-type = "Allow", failback-window-start = 22, failback-window-end = 2, anti-affinity-class-names = ["SQL"] }]
resource = [{ name = "SQL Server", restart-period = "20min" }]
cluster = { same-subnet-threshold = 10, cross-subnet-threshold = 20 }"#;

const ONE_ADDRESS: &str = r#"resource = [{ name = "Orders IP West", remove = true }, { name = "ORDLSN", depends-on = ["Orders IP East"] }]"#;
const WEST: &str =
    r#"resource = [{ name = "Orders IP West", address = "198.51.100.40", subnet-mask = "255.255.255.0" }]"#;
const ON_N4: &str = r#"group = [{ name = "G", owner-node = "N4", preferred-owners = ["N4", "N1"] }]"#;
const WITHOUT_N4: &str = r#"
node = [{ name = "N4", remove = true }]
group = [{ name = "G", preferred-owners = ["N1"] }]"#;

/// Changes that the script makes and takes back without a person, by name.
pub fn everyday() -> Vec<(&'static str, TestFolder)> {
    let stand_alone = estate("ssis-before", &[r#"resource = [{ name = "Disk S", file = false }]"#])
        .replace("shipped-default.ini", "relative-store.ini");
    // Only a person copies packages.
    let without_packages = |patch| estate("ssis-same-role", &[patch]).replace("packages = [\"CleanUp\"]", "");
    vec![
        ("cluster SSIS", clustering_ssis()),
        ("take SSIS out of the cluster", TestFolder::between(&without_packages(""), &stand_alone)),
        (
            "move SSIS to a role of its own",
            TestFolder::between(&without_packages(SPARE_DISK), &estate("ssis-own-role", &[])),
        ),
        ("owners and failback", TestFolder::of("ssis-same-role", "", OWNERS)),
        ("a share for the witness disk", TestFolder::of("ssis-same-role", "", SHARE_FOR_DISK)),
        (
            "another share",
            TestFolder::of(
                "two-subnets",
                "",
                r#"resource = [{ name = "File Share Witness", share-path = '\\WIT2\dbclu' }]"#,
            ),
        ),
        (
            "add an address",
            TestFolder::between(&estate("two-subnets", &[ONE_ADDRESS]), &estate("two-subnets", &[WEST])),
        ),
        (
            "change an address",
            TestFolder::of(
                "ssis-same-role",
                "",
                r#"resource = [{ name = "SQL IP", address = "192.0.2.11" }, { name = "SQLV1", host-record-ttl = 300 }]"#,
            ),
        ),
        ("add a node", TestFolder::between(&estate("m4w", &[WITHOUT_N4]), &estate("m4w", &[ON_N4]))),
        ("evict a node", TestFolder::between(&estate("m4w", &[ON_N4]), &estate("m4w", &[WITHOUT_N4]))),
        (
            "move an address to another subnet",
            TestFolder::of(
                FCI,
                "",
                "resource = [{ name = 'SQL IP', address = '198.51.100.20', network = 'New' }]",
            ),
        ),
        ("rename a resource", renamed(&[("SQL Name", "SQL Listener")])),
        ("rename a role with its address", renamed(&[("\"SQL\"", "\"Sales\""), ("SQL IP", "Sales IP")])),
        ("rename a network", renamed(&[("\"Old\"", "\"Public\"")])),
    ]
}

fn renamed(names: &[(&str, &str)]) -> TestFolder {
    let current = estate(FCI, &[]);
    TestFolder::between(
        &current,
        &names.iter().fold(current.clone(), |text, (old, new)| text.replace(old, new)),
    )
}

/// A patch for [`FCI`] that replaces its log disk, which has L:.
pub fn new_disk(letter: &str) -> String {
    format!(
        "resource = [{{ name = 'Log', remove = true }}, {{ name = 'Log New', type = 'Physical Disk', group = 'SQL', volumes = ['{letter}'] }},
            {{ name = 'SQL Server', depends-on = ['SQL Name', 'Data', 'Log New'] }}]"
    )
}

/// Everyday changes in which a person does some steps, by name.
pub fn with_a_person() -> Vec<(&'static str, TestFolder)> {
    let account = |name| format!(r"resource = [{{ name = 'SQL Server', service-account = 'CORP\{name}' }}]");
    let third = "node = [{ name = 'A3' }]";
    let replaced = "node = [{ name = 'A1', remove = true }, { name = 'A3' }]
        group = [{ name = 'Cluster Group', owner-node = 'A3' }, { name = 'SQL', owner-node = 'A3' }]";
    vec![
        ("add a node of an instance", TestFolder::of(FCI, "", third)),
        ("replace a node of an instance", TestFolder::of(FCI, "", replaced)),
        ("evict a node of an instance", TestFolder::between(&estate(FCI, &[third]), &estate(FCI, &[]))),
        ("replace a disk", TestFolder::of(FCI, "", &new_disk("N:"))),
        ("replace a disk and keep its letter", TestFolder::of(FCI, "", &new_disk("L:"))),
        ("change a drive letter", TestFolder::of(FCI, "", "resource = [{ name = 'Log', volumes = ['N:'] }]")),
        ("change a service account", TestFolder::of(FCI, &account("svc-old"), &account("svc-new"))),
    ]
}
