//! The logs that a simulated failure of a primary replica leaves.

use tempfile::NamedTempFile;

use crate::callboard;
use crate::fresh::read;
use crate::logs::folder::Entry::*;
use crate::logs::folder::{Entry, Folder, OFFLINE};

/// Each fault of the primary NODE, and what that logs.
pub const FAULTS: [([&str; 2], Entry<'_>); 5] = [
    (["node-hang", "NODE"], ErrorLog("Error: 19407, Severity: 16, State: 1.")),
    (["service-hang", "Sales AG"], ClusterLog("[hadrag] Failure detected, diagnostics heartbeat is lost")),
    (
        ["service-kill", "Sales AG"],
        ErrorLog("SQL Server is terminating because of fatal exception c0000005."),
    ),
    (["network-cut", "NODE"], ErrorLog("The local WSFC node has lost quorum.")),
    (
        ["node-power-off", "NODE"],
        ClusterLog("[IM] Remote endpoint 192.0.2.1:~3343~ unreachable from 192.0.2.2:~3343~"),
    ),
];

/// Writes an estate with two replicas. `mode` is the failover mode of the second.
pub fn replica_pair_file(mode: &str, primary: &str) -> NamedTempFile {
    let file = tempfile::Builder::new().suffix(".toml").tempfile().unwrap();
    let text = read("scenarios/estates/replica-pair.toml")
        .replace("owner-node = \"N1\"", &format!("owner-node = \"{primary}\""));
    let (before, after) = text.rsplit_once("AUTOMATIC").unwrap();
    std::fs::write(&file, [before, mode, after].concat()).unwrap();
    file
}

/// Returns the path of a file as an argument.
pub fn path_of(file: &NamedTempFile) -> &str {
    file.path().to_str().unwrap()
}

/// Simulates a fault of the old primary, and writes the logs that it leaves.
pub fn logs_of(estate: &str, [old, new]: [&str; 2], [verb, target]: [&str; 2], entry: Entry<'_>) -> Folder {
    let trace = callboard(&["what-if", estate, verb, &target.replace("NODE", old), "--format", "lines"]);
    assert_eq!(trace.code, 0, "{}", trace.err);
    let mut folder = Folder::of_pair(old, new);
    folder.add(old, 0, entry).leaves(old, 0, OFFLINE).waits(new, 0);
    if let Some(line) = trace.out.lines().find(|line| line.contains("action=primary-changed")) {
        let ms: i32 = line["t=".len()..].split(' ').next().unwrap().parse().unwrap();
        folder.takes_over(new, ms / 1_000);
    }
    folder
}
