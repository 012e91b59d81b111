//! Runs the collector, the query and the weekly script against a simulated cluster.

use std::fs;

use crate::changes::TestFolder;
use crate::saved_results;
use crate::saved_results::{Format, run_query};
use crate::served::run_script;

/// The results of the query on an instance, as `sqlcmd -W` prints them.
pub fn query_output(change: &TestFolder, server: &str, faults: &str) -> String {
    saved_results::unpadded(&run_query(change, server, faults, 0))
}

/// A script that runs these commands, and then `collect.ps1` into a new folder.
pub fn collector_script(change: &TestFolder, folder: &str, before: &str) -> String {
    format!(
        "Open-Cluster; {before}; $null = New-Item -ItemType Directory {folder}; $ProgressPreference = 'SilentlyContinue'
         & '{}' -Folder {folder} | Set-Content {folder}.said\n",
        change.path("collect.ps1")
    )
}

/// Writes the weekly script and the collector, and runs PowerShell that may start them as jobs.
pub fn run_jobs(change: &TestFolder, script: &str) {
    change.run("import --weekly -o @weekly.ps1");
    change.run("import --collector -o @collect.ps1");
    run_script(change, &format!(". $env:TESTS/weekly/job.ps1; {script}"));
}

/// Saves the query results of some servers into a folder, as they were on `day`.
pub fn save_results(
    change: &TestFolder,
    folder: &str,
    servers: &[&str],
    faults: &str,
    day: i64,
    format: Format,
) {
    fs::create_dir_all(change.path(folder)).unwrap();
    for server in servers {
        for (at, text) in format(&run_query(change, server, faults, 20_000 + day)).iter().enumerate() {
            change.write(&format!("{folder}/{}-{at}.txt", server.replace('\\', "_")), text);
        }
    }
}
