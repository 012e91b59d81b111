//! An availability group, and the editable results of the query on its replicas.

use serde_json::{Value, json};

use crate::answers::output_on_one_line;
use crate::changes::TestFolder;
use crate::saved_results::{json_rows, run_query};

/// The rows of the query on both replicas of a pair.
#[derive(Clone)]
pub struct Results(pub Vec<Value>);

impl Results {
    /// `keys` are those of the secondary, each with a comma.
    pub fn of(keys: &str, day: i64) -> Results {
        let change = TestFolder::between(&cluster_with_replicas(2, "kind = 'job'", keys), "");
        let grids = ["N1", "N2"].map(|server| run_query(&change, server, "", 20_000 + day)).concat();
        Results(json_rows(&grids).as_array().unwrap().clone())
    }

    /// Adds the row of one fact.
    pub fn with(mut self, [server, fact, state, detail, name]: [&str; 5]) -> Results {
        self.0.push(json!({ "read_on": server, "fact": fact, "fact_state": state, "fact_detail": detail, "fact_name": name }));
        self
    }

    /// Returns the rows as a file of the collector.
    pub fn to_json(&self) -> String {
        json!({ "schema": "collected/1", "sql_server": self.0 }).to_string()
    }

    /// Runs a command that reads the rows as `@all.json`, and returns its output on one line.
    pub fn run(&self, line: &str) -> String {
        let change = TestFolder::between("", "");
        change.write("all.json", &self.to_json());
        output_on_one_line(&change, line)
    }

    /// Asserts the verdict of `report`, and that it has some words.
    #[track_caller]
    pub fn assert_reported(&self, verdict: &str, words: &str) {
        let said = self.run("report @all.json -o @page.html");
        assert!(said.starts_with(verdict) && said.contains(words), "{verdict}, {words}: {said}");
    }
}

/// The keys of a replica on which SYSTEM lacks the permissions for a failover.
pub const REVOKED: &str = "granted-to-system = ['CONNECT SQL'],";

/// Returns an estate with `count` replicas. The texts are further keys of a server object and of the first secondary.
pub fn cluster_with_replicas(count: usize, object: &str, secondary: &str) -> String {
    let modes = [
        "'SYNCHRONOUS_COMMIT', failover-mode = 'AUTOMATIC'",
        "'ASYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'",
    ];
    let keys = ["", secondary, "backup-priority = 0, estimated-data-loss = 4,"];
    let replica = |at: usize| {
        format!(
            "{{ {} availability-group = 'Sales', replica-server-name = 'N{}', availability-mode = {} }}",
            keys[at],
            at + 1,
            modes[at / 2]
        )
    };
    format!(
        "windows-server = '2022'
         sql-server = '2022'
         cluster.name = 'CLU'
         quorum.quorum-resource = 'Cloud Witness'
         node = [{}]
         network = [{{ name = 'LAN', address = '10.0.0.0', address-mask = '255.255.255.0' }}]
         group = [{{ name = 'Cluster Group', owner-node = 'N1' }}, {{ name = 'Sales', owner-node = 'N1' }}]
         resource = [
             {{ name = 'Cloud Witness', type = 'Cloud Witness', group = 'Cluster Group' }},
             {{ name = 'IP', type = 'IP Address', group = 'Sales', network = 'LAN', address = '10.0.0.9' }},
             {{ name = 'L', type = 'Network Name', group = 'Sales', dns-name = 'L', depends-on = '[IP]' }},
             {{ name = 'Sales', type = 'SQL Server Availability Group', group = 'Sales', databases = ['Ledger'], depends-on = '[L]' }},
         ]
         replica = [{}]
         server-object = [
             {{ availability-group = 'Sales', name = 'billing', {object} }},
             {{ availability-group = 'Sales', name = 'shop', kind = 'login' }},
             {{ availability-group = 'Sales', name = 'Load the orders of last night, and wait...', kind = 'job' }},
         ]\n",
        Vec::from_iter((1..=count).map(|node| format!("{{ name = 'N{node}' }}"))).join(", "),
        Vec::from_iter((0..count).map(replica)).join(", "),
    )
}
