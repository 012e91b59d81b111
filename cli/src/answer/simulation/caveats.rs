//! Caveats of single steps that the simulation cannot show. They change no verdict.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NetworkId, NodeId};
use callboard_sim::model::network::{LinkSelection, NetworkRole};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::verb::{Action, Fault};
use callboard_text::phrases::{quote_argument, quoted_name};

use super::AssessedRun;
use crate::answer::{Answer, Statement};
use crate::json::parts::{CommandV1, LabelV1};

impl AssessedRun<'_> {
    /// No export shows how the nodes reach their disks, and an iSCSI network is usually closed to the cluster.
    pub(in crate::answer) fn add_storage_doubt(&self, answer: &mut Answer) {
        let estate = self.estate();
        let disks =
            Vec::from_iter(estate.resources.iter().filter(|one| one.kind == ResourceKind::PhysicalDisk));
        let cut = self.injected_actions.iter().find_map(|(at, action)| {
            let (Action::NetworkCut(links) | Action::OneWayCut(links)) = action else { return None };
            Some((*at, links, unused_network(estate, links)?))
        });
        let Some((start, links, (network, node))) = cut.filter(|_| !disks.is_empty()) else { return };

        let end = self.injected_actions.iter().find(|(at, action)| {
            *at > start
                && matches!(action, Action::NetworkHeal(healed) if healed == links || *healed == LinkSelection::Everything)
        });
        let mut words = vec![self.path.to_owned(), "disk-path-loss".to_owned()];
        words.extend(disks.iter().map(|disk| disk.name.clone()));
        words.extend(node.map(|node| format!("node={}", estate.cluster.nodes[node].name)));
        words.extend(end.map(|(at, _)| format!("lasts={}s", (at.0 - start.0).div_ceil(1000))));
        let arguments = Vec::from_iter(words.iter().map(|word| quote_argument(word))).join(" ");

        let clause = format!(
            "this assumes that no shared disk is reached over the network {}; if it carries storage, simulate `disk-path-loss`",
            quoted_name(&estate.cluster.networks[network].name)
        );
        let command = CommandV1::callboard(format!("what-if {arguments}"));
        answer.add(Statement::new(LabelV1::Caution, clause).with_commands([command]));
    }

    /// Warns that clients need the domain controllers and DNS, although a role that is online does not.
    ///
    /// Source: Microsoft, "Consistent authentication issues in SQL Server".
    pub(super) fn add_failing_connections(&self, answer: &mut Answer) {
        const WARNINGS: [(Fault, &str); 2] = [
            (
                Fault::AdLoss,
                "while no domain controller answers, new connections with Windows logins can fail \
                 (0x80090311), even to a role that is online",
            ),
            (
                Fault::DnsLoss,
                "while no DNS server answers, new connections can fail once a client's cached address \
                 expires, even to a role that is online",
            ),
        ];
        for (fault, warning) in WARNINGS {
            if self.injected_actions.iter().any(|(_, action)| **action == Action::Fault(fault)) {
                answer.add(Statement::new(LabelV1::Effect, warning));
            }
        }
    }

    /// Source: Microsoft, "Failover clustering and Always On availability groups".
    pub(in crate::answer) fn add_advice_against_move(&self, answer: &mut Answer) {
        let estate = self.estate();
        let moves_group = self.injected_actions.iter().any(|(_, action)| {
            let Action::Move { group, .. } = action else { return false };
            estate
                .resources
                .iter()
                .any(|one| one.group == *group && one.kind == ResourceKind::AvailabilityGroup)
        });

        let clause =
            "Microsoft advises a failover in SQL Server, not a move of an AG in Failover Cluster Manager";
        answer.state(LabelV1::Caution, moves_group.then(|| clause.to_owned()));
    }
}

/// Returns the network of a cut if the cluster does not use it, and the node if only one loses it.
fn unused_network(estate: &Estate, links: &LinkSelection) -> Option<(NetworkId, Option<NodeId>)> {
    let is_unused = |network: &NetworkId| estate.cluster.networks[*network].role == NetworkRole::None;
    match *links {
        LinkSelection::Network(network) => is_unused(&network).then_some((network, None)),
        LinkSelection::Between { on, .. } => Some((on.filter(is_unused)?, None)),
        // A node that loses all its networks leaves the cluster anyway.
        LinkSelection::Adapters { node, on } => Some((on.filter(is_unused)?, Some(node))),
        LinkSelection::Everything => None,
    }
}
