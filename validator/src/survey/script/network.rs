//! Parses the script steps `network-cut` and `network-heal`.

use super::{LineReader, Step};
use crate::document::values::Side;
use crate::reader::names::unknown_name;
use crate::source::Located;
use crate::words::keywords::same_word;

/// The connections that a step cuts or restores. Nodes and networks are indexes into the survey.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cut {
    /// All connections in all networks.
    Everything,
    /// A whole network.
    Network(usize),
    /// A node's adapters, in one network or in all.
    Adapters {
        /// The index of the disconnected node.
        node: usize,
        /// The affected network. `None` means all networks.
        on: Option<usize>,
    },
    /// The connections between two sets of nodes, in one network or in all.
    Between {
        /// The nodes on the first side.
        these: Vec<usize>,
        /// The nodes on the second side.
        those: Vec<usize>,
        /// The affected network. `None` means all networks.
        on: Option<usize>,
    },
}

impl LineReader<'_, '_> {
    /// Parses a `network-cut` step.
    pub(super) fn network_cut(&mut self) -> Option<Step> {
        if self.line.value.target.0.is_none() && self.line.value.between.0.is_none() {
            self.report_missing("target", "name a network, a node, or the two sides in `between`");
            return None;
        }
        let step = match (self.cut()?, self.line.value.how.located()) {
            (cut, None) => Step::NetworkCut(cut),
            (cut @ Cut::Between { .. }, Some(how)) if same_word(how.value, "one-way") => Step::OneWayCut(cut),
            (_, Some(how)) => {
                self.report_invalid(how.place, format!("`{}` does not fit this cut", how.value)).help(
                    "with `between`, `one-way` means that only the first side stops hearing the second",
                );
                return None;
            }
        };
        self.interruption(step)
    }

    /// Parses a `network-heal` step. Without a target or network, it restores all connections.
    pub(super) fn network_heal(&mut self) -> Option<Step> {
        self.cut().map(Step::NetworkHeal)
    }

    fn cut(&mut self) -> Option<Cut> {
        let on = match self.line.value.on.located() {
            Some(on) => Some(self.network(on)?),
            None => None,
        };
        let target = self.line.value.target.located();
        let Some(between) = self.line.value.between.located() else {
            return match target {
                None => Some(on.map_or(Cut::Everything, Cut::Network)),
                Some(target) => self.network_or_node(target, on),
            };
        };
        let network = match target {
            Some(target) => Some(self.network(target)?),
            None => on,
        };
        let [these, those] = between.value.as_slice() else {
            let message = match between.value.len() {
                1 => "`between` names only one side".to_owned(),
                count => format!("`between` names {count} sides"),
            };
            let help = self.spelling.two_sides_help();
            self.report_invalid(between.place, message).help(help);
            return None;
        };
        Some(Cut::Between { these: self.side(these)?, those: self.side(those)?, on: network })
    }

    fn network_or_node(&mut self, target: Located<&String>, on: Option<usize>) -> Option<Cut> {
        if let Some(network) = self.survey.network(target.value) {
            return Some(Cut::Network(network));
        }
        if let Some(node) = self.survey.node(target.value) {
            return Some(Cut::Adapters { node, on });
        }
        let networks = self.survey.networks.iter().map(|network| network.name.value.as_str());
        let nodes = self.survey.nodes.iter().map(|node| node.name.value.as_str());
        unknown_name(self.reader, "network or node", target, networks.chain(nodes));
        None
    }

    fn network(&mut self, name: Located<&String>) -> Option<usize> {
        let known = self.survey.network(name.value);
        if known.is_none() {
            let names = self.survey.networks.iter().map(|network| network.name.value.as_str());
            unknown_name(self.reader, "network", name, names);
        }
        known
    }

    /// Resolves one side of a cut to nodes. Each name is a node or a site.
    fn side(&mut self, side: &Located<Side>) -> Option<Vec<usize>> {
        let mut nodes = Vec::new();
        for name in &side.value.0 {
            let of_site = self.survey.nodes_of_site(name);
            match self.survey.node(name) {
                Some(node) => nodes.push(node),
                None if !of_site.is_empty() => nodes.extend(of_site),
                None => {
                    let known = self.survey.nodes.iter().map(|node| node.name.value.as_str());
                    unknown_name(self.reader, "node or site", Located::new(name, side.place), known);
                    return None;
                }
            }
        }
        Some(nodes)
    }
}
