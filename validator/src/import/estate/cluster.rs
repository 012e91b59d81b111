//! Writes the top-level keys, the quorum, the networks and the nodes.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use callboard_sim::model::version::{WindowsVersion, ssis_versions_of_service};

use super::Draft;
use super::artefacts::{Contents, Location};
use super::roles::{is_placed, services_of_instance, type_of};
use super::section::Section;
use crate::import::inventory::{ALL_SERVICES, DEFAULTS, Setting, Thing};
use crate::import::record::Kind;
use crate::words::names::{after, folded};
use crate::words::releases;
use crate::words::resource_types::ResourceType;

const FUNCTIONAL_LEVELS: [(i64, WindowsVersion); 5] = [
    (8, WindowsVersion::Ws2012R2),
    (9, WindowsVersion::Ws2016),
    (10, WindowsVersion::Ws2019),
    (11, WindowsVersion::Ws2022),
    (12, WindowsVersion::Ws2025),
];
const CLUSTER_AND_CLIENT: i64 = 3;

/// Finds the only online file share or cloud witness. These resource types have no other use (`wsfc:W-Q-02`).
fn only_witness<'a>(resources: &[&'a Thing]) -> Option<&'a Thing> {
    let is_witness = |one: &&Thing| {
        is_placed(one)
            && matches!(type_of(one), Some(ResourceType::FileShareWitness | ResourceType::CloudWitness))
    };
    let mut witnesses: Vec<&Thing> = resources.iter().copied().filter(is_witness).collect();
    // One that is Offline or Failed may be left over from an earlier configuration.
    witnesses.retain(|one| one.text("State").is_none_or(|state| state == "Online"));
    witnesses.pop().filter(|_| witnesses.is_empty())
}

impl Draft<'_> {
    pub(super) fn add_cluster(&mut self) {
        let inventory = self.inventory;
        let fact = |key| inventory.cluster()?.text(key);
        let mut cluster = inventory
            .cluster()
            .map_or_else(|| Section::new("[cluster]", ""), |cluster| Section::of("[cluster]", cluster));
        if !inventory.cluster().is_some_and(|cluster| cluster.has(DEFAULTS)) {
            cluster.needs(&["same-subnet-threshold", "cross-subnet-threshold"]);
        }

        let mut top = Section::new("", &cluster.at);
        top.put_text("name", fact("name"));
        top.put_text("windows-server", self.release().map(WindowsVersion::name));
        let resources = inventory.all(Kind::Resource);
        let ssis =
            resources.iter().filter_map(|one| ssis_versions_of_service(one.text("service-name")?).next());
        top.put_text("sql-server", ssis.max().map(|release| release.literals().name));
        top.needs(&["windows-server"]);
        let has_all_resources = inventory.listed.contains(&Kind::Resource)
            && resources.iter().all(|one| is_placed(one) || one.is_shared_volume())
            && !self.lacks_resources_of_a_role(&resources);
        for (key, is_known) in [
            ("node", inventory.listed.contains(&Kind::Node)),
            (
                "network",
                inventory.listed.contains(&Kind::Network) || inventory.listed.contains(&Kind::Interface),
            ),
            ("resource", has_all_resources),
            ("checkpoint", inventory.complete.contains(&Kind::Checkpoint)),
        ] {
            if !is_known {
                top.needs(&[key]);
            }
        }

        let mut quorum = Section::new("[quorum]", &cluster.at);
        let witness = fact("QuorumResource").and_then(|name| inventory.get(Kind::Resource, &[name]));
        for (key, of, name) in [
            ("quorum-resource", inventory.cluster(), "QuorumResource"),
            ("quorum-type", inventory.cluster(), "QuorumType"),
            ("arbitration-delay", witness, "ArbitrationDelay"),
        ] {
            quorum.keys.extend(of.and_then(|of| Some((key.to_owned(), of.facts.get(name)?.clone()))));
        }
        if !quorum.keys.contains_key("quorum-resource")
            && let Some(witness) = only_witness(&resources)
        {
            self.notes.assume(format!(
                "`{}` is the witness, because of its type; the output of Get-ClusterQuorum tells",
                witness.name()
            ));
            quorum.put_text("quorum-resource", Some(witness.name()));
        }
        quorum.needs(&["quorum-resource"]);
        self.sections.extend([top, cluster, quorum]);

        let nodes = inventory.all(Kind::Node);
        let has_adapters =
            nodes.iter().all(|node| !inventory.below(Kind::Interface, &[node.name()]).is_empty());
        for network in inventory.all(Kind::Network) {
            let mut section = Section::of("[[network]]", network);
            let members: Vec<String> = nodes
                .iter()
                .filter(|node| inventory.get(Kind::Interface, &[node.name(), network.name()]).is_some())
                .map(|node| node.name().to_owned())
                .collect();
            if has_adapters && !members.is_empty() {
                section.put("nodes", Setting::List(members));
            }
            section.needs(&["nodes", "role"]);
            self.sections.push(section);
        }
    }

    /// Determines the release of Windows Server. During a rolling upgrade the cluster behaves like the older one.
    fn release(&mut self) -> Option<WindowsVersion> {
        let cluster = self.inventory.cluster();
        let mut found = BTreeSet::new();
        for thing in self.inventory.all(Kind::Node).into_iter().chain(cluster) {
            match thing.text("BuildNumber").map(|build| releases::windows(build).ok_or(build)) {
                Some(Ok(release)) => {
                    found.insert(release);
                }
                Some(Err(build)) => self.notes.skip(
                    &thing.facts["BuildNumber"].at,
                    format!("the build {build}, which is no known release of Windows Server"),
                ),
                None => {}
            }
        }
        // The functional level alone does not identify the release, because it stays lower until somebody raises it.
        let level = cluster.and_then(|cluster| cluster.number("ClusterFunctionalLevel"));
        let behind = FUNCTIONAL_LEVELS
            .iter()
            .find(|(known, release)| Some(*known) == level && Some(release) < found.first());
        if let (Some(older), Some(newer)) =
            (behind.map(|(_, release)| release).or(found.first()), found.last())
            && older != newer
        {
            self.notes.remarks.push(format!("an upgrade from Windows Server {older} to {newer} is not finished; the estate has the oldest release of its nodes"));
        }
        found.first().copied().or_else(|| WindowsVersion::named(cluster?.text("Release")?))
    }

    pub(super) fn add_nodes(&mut self, contents: &mut Contents) {
        let inventory = self.inventory;
        let clustered: BTreeSet<String> = inventory
            .all(Kind::Resource)
            .into_iter()
            .filter_map(services_of_instance)
            .flatten()
            .map(|service| folded(&service))
            .collect();
        let mut nodes = inventory.all(Kind::Node);
        // A node without an id is numbered by its position, which could collide with another node's id.
        nodes.sort_by_key(|node| node.number("node-id").unwrap_or(i64::MAX));
        let are_numbered = nodes.iter().all(|node| node.has("node-id"))
            || nodes
                .iter()
                .zip(1..)
                .all(|(node, position)| node.number("node-id").is_none_or(|id| id == position));
        for node in nodes {
            let mut section = Section::of("[[node]]", node);
            if !are_numbered && let Some(id) = section.keys.remove("node-id") {
                self.notes.skip(
                    &id.at,
                    format!("the id of `{}`, because those of other nodes are in no file", node.name()),
                );
            }
            match node.text("State") {
                Some("Up") => section.put("state", Setting::LeftOut),
                state => section.put_text("state", state.filter(|state| *state != "Joining")),
            }
            section.put_text("subnet", self.subnet(node).as_deref());
            section.put_text("site", self.site(node));
            section.put_text("registry", self.write_registry(node).as_deref());
            section.needs(&["node-id", "state"]);
            for (key, is_known) in [("node-weight", node.has(DEFAULTS)), ("service", node.has(ALL_SERVICES))]
            {
                if !is_known {
                    section.needs(&[key]);
                }
            }
            let files = contents.take(&Location::Node(folded(node.name())), &mut section);
            self.sections.push(section);
            let services = inventory
                .below(Kind::Service, &[node.name()])
                .into_iter()
                .filter(|service| !clustered.contains(&folded(service.name())));
            self.sections
                .extend(services.map(|service| Section::of("[[node.service]]", service)).chain(files));
        }
    }

    /// Returns the subnet of the node's first client network.
    fn subnet(&self, node: &Thing) -> Option<String> {
        let mut networks = self
            .inventory
            .below(Kind::Interface, &[node.name()])
            .into_iter()
            .filter_map(|adapter| self.inventory.get(Kind::Network, &[adapter.name()]));
        let network = networks.find(|network| network.number("role") == Some(CLUSTER_AND_CLIENT))?;
        let with_mask = || {
            Some(format!(
                "{}/{}",
                network.text("address")?,
                network.text("address-mask")?.parse::<Ipv4Addr>().ok()?.to_bits().count_ones()
            ))
        };
        Some(with_mask().unwrap_or_else(|| network.name().to_owned()))
    }

    fn site<'t>(&'t self, node: &'t Thing) -> Option<&'t str> {
        /// The depth of the fault domain hierarchy: node, chassis, rack and site.
        const LEVELS: usize = 4;
        let named = |name: &str| self.inventory.get(Kind::FaultDomain, &[name]);
        let mut upward =
            std::iter::successors(named(node.name()), |domain| named(domain.text("ParentName")?))
                .take(LEVELS);
        let printed = || {
            node.list("FaultDomain")?
                .iter()
                .find_map(|domain| after(domain, "Site:"))
                .filter(|site| !site.is_empty())
        };
        upward.find(|domain| domain.text("Type") == Some("Site")).map(Thing::name).or_else(printed)
    }
}
