//! Finds what each resource lacks on each node. The rules report this list, and the simulation gets the same.

mod accounts;
mod differences;
mod health;
mod instances;
mod network;
mod replicas;
mod space;

use std::collections::BTreeSet;

use callboard_sim::model::flaw::FlawKind;

use self::accounts::Accounts;
pub(crate) use self::instances::CERTIFICATE_STATES;
use super::{ResourceType, Survey};
use crate::source::{Located, Place};

/// A resource on a node, by their indexes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Placement {
    pub(crate) resource: usize,
    pub(crate) node: usize,
}

#[derive(Debug, Clone)]
pub(crate) struct FlawFacts {
    pub(crate) at: Placement,
    pub(crate) kind: FlawKind,
    pub(crate) subject: Located<String>,
    /// The index of the service on the node whose facts show the flaw.
    pub(crate) service: Option<usize>,
}

/// The flaws of an estate, and the placements for which the facts rule some out.
#[derive(Debug, Clone, Default)]
pub(crate) struct Flaws {
    pub(crate) found: Vec<FlawFacts>,
    pub(crate) space: space::SpaceFacts,
    pub(crate) checked_starts: Vec<Placement>,
    pub(crate) checked_data: Vec<Placement>,
    pub(crate) checked_builds: Vec<Placement>,
    pub(crate) checked_folders: Vec<Placement>,
    pub(crate) checked_certificates: Vec<Placement>,
    /// The services of clustered instances, each as its node and its folded name.
    clustered_engines: BTreeSet<(usize, String)>,
}

struct FlawSearch<'a> {
    survey: &'a Survey,
    accounts: Accounts<'a>,
    flaws: Flaws,
}

impl FlawSearch<'_> {
    fn add(&mut self, at: Placement, kind: FlawKind, subject: &str, place: Place) {
        let subject = Located::new(subject.to_owned(), place);
        self.flaws.found.push(FlawFacts { at, kind, subject, service: None });
    }
}

impl Survey {
    pub(crate) fn flaws(&self) -> &Flaws {
        self.flaws.get_or_init(|| {
            let mut search =
                FlawSearch { survey: self, accounts: Accounts::new(self), flaws: Flaws::default() };
            for (resource, facts) in self.resources.iter().enumerate() {
                let Some(role) = facts.group else { continue };
                match facts.kind {
                    ResourceType::SqlServer => {
                        search.check_clustered_instance(resource, role);
                        search.check_virtual_server_name(resource, role);
                    }
                    ResourceType::SqlServerAgent => search.check_agent(resource, role),
                    ResourceType::GenericService => {
                        search.check_generic_service(resource, role);
                        search.check_ssis_nodes(resource, role);
                    }
                    ResourceType::NetworkName => {
                        search.check_computer_object(resource, role);
                        search.check_name_status(resource, role);
                    }
                    ResourceType::DistributedNetworkName => search.check_name_status(resource, role),
                    ResourceType::IpAddress => search.check_adapters(resource, role),
                    ResourceType::AvailabilityGroup => search.check_replicas(resource),
                    _ => {}
                }
            }
            search.check_space();
            Flaws { clustered_engines: self.find_clustered_engines(), ..search.flaws }
        })
    }
}
