//! Parses the script steps `network-cut` and `network-heal`.

use super::{Step, StepParser};
use crate::document::values::Side;
use crate::reader::names::report_unknown_name;
use crate::source::Located;
use crate::words::keywords::same_word;

/// The network connections that a script step cuts or restores. Nodes and networks are given by their
/// positions in the estate file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NetworkCutScope {
    /// All connections in all networks.
    Everything,
    /// All connections in the network with this index.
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
        /// The indexes of the nodes on the first side of the network cut.
        these: Vec<usize>,
        /// The indexes of the nodes on the second side of the network cut.
        those: Vec<usize>,
        /// The affected network. `None` means all networks.
        on: Option<usize>,
    },
}

impl StepParser<'_, '_> {
    /// Parses a `network-cut` step.
    pub(super) fn parse_network_cut(&mut self) -> Option<Step> {
        if self.step_document.value.target.0.is_none() && self.step_document.value.between.0.is_none() {
            self.report_missing_key("target", "name a network, a node, or the two sides in `between`");
            return None;
        }
        let step = match (self.parse_affected_connections()?, self.step_document.value.how.located()) {
            (cut, None) => Step::NetworkCut(cut),
            (cut @ NetworkCutScope::Between { .. }, Some(how)) if same_word(how.value, "one-way") => {
                Step::OneWayCut(cut)
            }
            (_, Some(how)) => {
                self.report_invalid_step(how.place, format!("`{}` does not fit this cut", how.value)).help(
                    "with `between`, `one-way` means that only the first side stops hearing the second",
                );
                return None;
            }
        };
        self.with_optional_duration(step)
    }

    /// Parses a `network-heal` step. Without a target or network, it restores all connections.
    pub(super) fn parse_network_heal(&mut self) -> Option<Step> {
        self.parse_affected_connections().map(Step::NetworkHeal)
    }

    fn parse_affected_connections(&mut self) -> Option<NetworkCutScope> {
        let on = match self.step_document.value.on.located() {
            Some(on) => Some(self.resolve_network(on)?),
            None => None,
        };
        let target = self.step_document.value.target.located();
        let Some(between) = self.step_document.value.between.located() else {
            return match target {
                None => Some(on.map_or(NetworkCutScope::Everything, NetworkCutScope::Network)),
                Some(target) => self.resolve_network_or_node(target, on),
            };
        };
        let network = match target {
            Some(target) => Some(self.resolve_network(target)?),
            None => on,
        };
        let [these, those] = between.value.as_slice() else {
            let message = match between.value.len() {
                1 => "`between` names only one side".to_owned(),
                count => format!("`between` names {count} sides"),
            };
            let help = self.syntax.partition_sides_help();
            self.report_invalid_step(between.place, message).help(help);
            return None;
        };
        Some(NetworkCutScope::Between {
            these: self.resolve_partition_side(these)?,
            those: self.resolve_partition_side(those)?,
            on: network,
        })
    }

    fn resolve_network_or_node(
        &mut self,
        target: Located<&String>,
        on: Option<usize>,
    ) -> Option<NetworkCutScope> {
        if let Some(network) = self.survey.network(target.value) {
            return Some(NetworkCutScope::Network(network));
        }
        if let Some(node) = self.survey.node(target.value) {
            return Some(NetworkCutScope::Adapters { node, on });
        }
        let networks = self.survey.networks.iter().map(|network| network.name.value.as_str());
        let nodes = self.survey.nodes.iter().map(|node| node.name.value.as_str());
        report_unknown_name(self.reader, "network or node", target, networks.chain(nodes));
        None
    }

    fn resolve_network(&mut self, name: Located<&String>) -> Option<usize> {
        let known = self.survey.network(name.value);
        if known.is_none() {
            let names = self.survey.networks.iter().map(|network| network.name.value.as_str());
            report_unknown_name(self.reader, "network", name, names);
        }
        known
    }

    /// Resolves one side of a network cut to node indexes. Each name is a node or a site.
    fn resolve_partition_side(&mut self, side: &Located<Side>) -> Option<Vec<usize>> {
        let mut nodes = Vec::new();
        for name in &side.value.0 {
            let of_site = self.survey.nodes_of_site(name);
            match self.survey.node(name) {
                Some(node) => nodes.push(node),
                None if !of_site.is_empty() => nodes.extend(of_site),
                None => {
                    let known = self.survey.nodes.iter().map(|node| node.name.value.as_str());
                    report_unknown_name(self.reader, "node or site", Located::new(name, side.place), known);
                    return None;
                }
            }
        }
        Some(nodes)
    }
}
