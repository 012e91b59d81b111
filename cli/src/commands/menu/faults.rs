//! The failures that `callboard.html` offers for an estate.

use callboard_sim::model::estate::Estate;
use serde::Serialize;

use super::{Group, words};

/// The parts of a `what-if` command line: `start`, the words of each choice with `between` them, and `end`.
#[derive(Debug, Serialize)]
pub(super) struct WhatIf {
    start: Vec<String>,
    between: Vec<String>,
    end: Vec<String>,
    groups: Vec<Group<Choice>>,
}

#[derive(Debug, Serialize)]
struct Choice {
    label: String,
    words: Vec<String>,
}

/// Lists what can fail or be patched; `None` without a cluster.
pub(super) fn what_if(name: &str, estate: &Estate) -> Option<WhatIf> {
    let cluster = &estate.cluster;
    let nodes = || cluster.nodes.iter().map(|node| node.name.as_str());
    let choice = |label: String, command: &[&str]| Choice { label, words: words(command) };
    let loss = |verb: &str, label: String, target: &str| {
        // Such a name would be taken for an option or an argument.
        let is_ambiguous = target.starts_with('-') || target.contains('=');
        choice(label, &[verb, &format!("{}{target}", if is_ambiguous { "target=" } else { "" })])
    };
    let servers = nodes().map(|node| loss("lose", format!("server {node} fails"), node));
    let patches = nodes().map(|node| choice(format!("we patch {node}"), &["patch", node]));
    // A second event then comes while the node is away, and not after it is back.
    let absences = nodes().map(|node| {
        choice(format!("{node} is down for its patch"), &["drain", node, "--then", "shutdown", node])
    });
    let all_patched = choice("we patch all servers, in turn".to_owned(), &["patch"]);
    let witness = cluster.witness.iter().map(|_| choice("the witness is lost".to_owned(), &["witness-loss"]));
    let sites = cluster
        .sites
        .iter()
        .map(|site| loss("site-loss", format!("{} {} is lost", site.noun(), site.name), &site.name));
    let networks = (cluster.networks.iter())
        .map(|network| loss("network-cut", format!("network {} fails", network.name), &network.name));
    let disks = (estate.resources.iter().filter(|resource| resource.is_disk()))
        .map(|disk| loss("lose", format!("disk {} is lost", disk.name), &disk.name));
    let mut groups = vec![
        Group { heading: "A server fails", choices: servers.collect() },
        Group { heading: "Patching", choices: patches.chain([all_patched]).chain(absences).collect() },
        Group {
            heading: "Other failures",
            choices: witness.chain(sites).chain(networks).chain(disks).collect(),
        },
    ];
    groups.retain(|group| !group.choices.is_empty());
    (!cluster.nodes.is_empty()).then(|| WhatIf {
        start: words(&["what-if", name]),
        between: words(&["--then"]),
        end: words(&["-o", "what-if.html"]),
        groups,
    })
}
