//! Finds the replica of a server whose @@SERVERNAME has not followed the renaming of its computer.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::{folded, same_computer, same_name};

use super::{only, replica_name, server_name, split};
use crate::hosts::host_of_server_name;
use crate::record::{ParsedExport, PropertyValue};
use crate::views::member_node;

#[derive(Default)]
struct KnownNames {
    nodes: BTreeSet<String>,
    replicas: BTreeSet<String>,
    replicas_by_host: BTreeMap<String, BTreeSet<String>>,
}

fn instance_of(server: &str) -> &str {
    server.split_once('\\').map_or("", |(_, instance)| instance)
}

impl KnownNames {
    fn new(exports: &[ParsedExport]) -> KnownNames {
        let mut known = KnownNames::default();
        for record in exports.iter().flat_map(|export| &export.records) {
            known.nodes.extend(member_node(record).map(folded));
            if let Some(replica) = replica_name(record) {
                known.replicas.insert(folded(replica));
                let host = folded(host_of_server_name(replica));
                known.replicas_by_host.entry(host).or_default().insert(replica.to_owned());
            }
        }
        known
    }

    /// Returns the replica that a server is, if it calls itself something else.
    fn replica_of(&self, server: &str, computer: &str) -> Option<&str> {
        let host = host_of_server_name(server);
        // A clustered instance has no name of a node. A clone has that of another node.
        let is_virtual = self.replicas.contains(&folded(server)) && !self.nodes.contains(&folded(host));
        if is_virtual || same_computer(host, computer) {
            return None;
        }
        let local = self.replicas_by_host.get(&folded(computer))?.iter().map(String::as_str);
        only(local.filter(|replica| server == "NULL" || same_name(instance_of(replica), instance_of(server))))
    }
}

/// Files the rows of each renamed server under its replica, and reports it.
pub(crate) fn correct_server_names(exports: &mut [ParsedExport]) {
    let known = KnownNames::new(exports);
    let mut renames: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for export in exports.iter_mut() {
        for result in split(export) {
            let Some(row) = result.records.last().map(|at| &mut export.records[*at]) else { continue };
            let Some((server, computer)) = server_name(row).zip(row.sql_value(&["computername"])) else {
                continue;
            };
            let Some(replica) = known.replica_of(server, computer) else { continue };
            let text = format!(
                "the @@SERVERNAME of replica `{replica}` is `{server}`, so backup jobs may never find it preferred; correct it with sp_dropserver and sp_addserver, and restart the instance"
            );
            export.findings.push((row.line, text));
            renames.entry(folded(server)).or_default().push(replica);
            row.properties.retain(|property| property.normalized_name != "servername");
            row.push_property("server_name", PropertyValue::Text(replica.to_owned()), row.line);
            for at in result.facts {
                replica.clone_into(&mut export.instance_facts[at].server);
            }
        }
    }
    // A grid that was saved by itself does not name its computer.
    renames.retain(|server, replicas| {
        !known.replicas.contains(server) && only(replicas.iter().copied()).is_some()
    });
    for fact in exports.iter_mut().flat_map(|export| &mut export.instance_facts) {
        if let Some(replicas) = renames.get(&folded(&fact.server)) {
            replicas[0].clone_into(&mut fact.server);
        }
    }
}
