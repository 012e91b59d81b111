//! Converts the estate's cluster properties, quorum, networks and nodes to the simulator's model.

use callboard_sim::model::assumptions::{Assumption, Assumptions};
use callboard_sim::model::client::Access;
use callboard_sim::model::cluster::{
    Cluster, FaultDomain, HangRecoveryAction, Heartbeat, Node, ResiliencyLevel, Witness, WitnessKind,
    WitnessShare, WitnessShareHost,
};
use callboard_sim::model::ids::*;
use callboard_sim::model::network::{Network, NetworkRole};
use callboard_sim::model::time::{Millis, Timing};
use callboard_sim::model::version::WindowsVersion;

use super::registry::InternedRegistry;
use super::rows::default_duration;
use super::{Lowering, indexes_in_id_order};
use crate::document::keys::Key;
use crate::reader::names::report_unknown_name;
use crate::survey::paths::canonical;
use crate::survey::witness::{ShareServer, unc_server_name};
use crate::survey::{ResourceType, same_name};
use crate::words::names::folded;
use crate::words::registry;

const NETWORK_ROLES: [NetworkRole; 3] =
    [NetworkRole::None, NetworkRole::ClusterOnly, NetworkRole::ClusterAndClient];
/// The assumed time from power-on to a running Cluster service.
const DEFAULT_BOOT_TIME: Timing = Timing::Fixed(Millis::seconds(60));

impl Lowering<'_, '_> {
    pub(super) fn lower_cluster(
        &mut self,
        registry: &InternedRegistry,
        assumptions: &Assumptions,
    ) -> Cluster {
        let document = self.survey.document.cluster.clone();
        let windows = self.survey.windows.unwrap_or(WindowsVersion::Ws2019);
        let (defaults, limits) =
            (self.survey.release_for_heartbeat_defaults(windows), windows.most_missed_heartbeats());
        let same_subnet = Heartbeat {
            delay: self.duration_or_default(Key::SameSubnetDelay, &document.same_subnet_delay),
            threshold: self
                .number_if_set(Key::SameSubnetThreshold, &document.same_subnet_threshold, limits.0)
                .map_or(defaults.same_subnet_threshold(), u64::from),
        };
        let cross_subnet = Heartbeat {
            delay: self.duration_or_default(Key::CrossSubnetDelay, &document.cross_subnet_delay),
            threshold: self
                .number_if_set(Key::CrossSubnetThreshold, &document.cross_subnet_threshold, limits.1)
                .map_or(defaults.cross_subnet_threshold(), u64::from),
        };
        let cross_site = Heartbeat {
            delay: self.duration_or_default(Key::CrossSiteDelay, &document.cross_site_delay),
            threshold: self.number_or_default(Key::CrossSiteThreshold, &document.cross_site_threshold).into(),
        };
        let opening = self
            .regroup_timeout(
                Key::RegroupOpeningTimeout,
                &document.clus_svc_regroup_opening_timeout,
                &document.clus_svc_regroup_opening_timeout_in_seconds,
            )
            .unwrap_or_else(|| self.duration_or_default(Key::RegroupOpeningTimeout, &Default::default()));
        let stage = self
            .regroup_timeout(
                Key::RegroupStageTimeout,
                &document.clus_svc_regroup_stage_timeout,
                &document.clus_svc_regroup_stage_timeout_in_seconds,
            )
            .unwrap_or(windows.regroup_stage_timeout());
        let pruning = self
            .regroup_timeout(
                Key::RegroupPruningTimeout,
                &document.clus_svc_regroup_pruning_timeout,
                &document.clus_svc_regroup_pruning_timeout_in_seconds,
            )
            .unwrap_or_else(|| self.duration_or_default(Key::RegroupPruningTimeout, &Default::default()));
        let resiliency_level = match self.number_or_default(Key::ResiliencyLevel, &document.resiliency_level)
        {
            1 => ResiliencyLevel::IsolateOnSpecialHeartbeat,
            _ => ResiliencyLevel::AlwaysIsolate,
        };
        let quarantine_threshold =
            self.number_or_default(Key::QuarantineThreshold, &document.quarantine_threshold);
        let arbitration =
            self.duration_if_set(Key::QuorumArbitrationTimeMax, &document.quorum_arbitration_time_max);
        let boot = self.parse_timing(self.survey.document.timings.node_boot.located());
        let witness = self.lower_witness(assumptions);
        let disk_only = self.is_disk_only_quorum();
        Cluster {
            name: document.name.text().unwrap_or("").to_owned(),
            windows,
            platform: self.survey.platform,
            nodes: self.lower_nodes(registry, windows),
            thresholds_are_assumed: windows == WindowsVersion::Ws2012R2
                && self.survey.has_heartbeat_update().is_none()
                && (document.same_subnet_threshold.0.is_none()
                    || document.cross_subnet_threshold.0.is_none()),
            same_subnet,
            cross_subnet,
            cross_site,
            networks: self.lower_networks(),
            regroup_tick: self
                .duration_or_default(Key::RegroupTick, &document.clus_svc_regroup_tick_in_milliseconds),
            regroup_stage_limits: opening + stage,
            regroup_pruning_timeout: pruning,
            witness_restart_interval: self
                .duration_or_default(Key::WitnessRestartInterval, &document.witness_restart_interval),
            clus_svc_hang_timeout: self
                .duration_if_set(Key::ClusSvcHangTimeout, &document.clus_svc_hang_timeout)
                .unwrap_or(windows.hang_timeout()),
            hang_recovery_action: self.lower_hang_recovery_action(windows),
            request_reply_timeout: self
                .duration_or_default(Key::RequestReplyTimeout, &document.request_reply_timeout),
            resiliency_level: windows.has_sites().then_some(resiliency_level),
            resiliency_default_period: self
                .duration_or_default(Key::ResiliencyDefaultPeriod, &document.resiliency_default_period),
            quarantine_threshold: windows.has_sites().then_some(quarantine_threshold),
            quarantine_duration: self
                .duration_or_default(Key::QuarantineDuration, &document.quarantine_duration),
            quorum_arbitration_time_max: arbitration.unwrap_or(windows.quorum_arbitration_time_max()),
            disk_arb_interval: self.disk_arb_interval(),
            dynamic_quorum: self.is_flag_key_enabled(Key::DynamicQuorum, &document.dynamic_quorum),
            drain_on_shutdown: self.is_flag_key_enabled(Key::DrainOnShutdown, &document.drain_on_shutdown),
            shutdown_timeout: self
                .duration_or_default(Key::ShutdownTimeout, &document.shutdown_timeout_in_minutes),
            disable_preferred_owner_randomization: self.is_flag_key_enabled(
                Key::DisablePreferredOwnerRandomization,
                &document.disable_group_preferred_owner_randomization,
            ),
            lower_quorum_priority_node: self.lower_quorum_priority_node(),
            witness,
            witness_share: self.lower_witness_share(),
            sites: self.lower_sites(witness),
            disk_only,
            node_boot: boot.unwrap_or(DEFAULT_BOOT_TIME),
            enforced_anti_affinity: self
                .is_flag_key_enabled(Key::EnforcedAntiAffinity, &document.cluster_enforced_anti_affinity),
            preferred_site: self.parse_site_name(Key::ClusterPreferredSite, &document.preferred_site),
            ignore_persistent_state_on_startup: self.is_flag_key_enabled(
                Key::IgnorePersistentStateOnStartup,
                &document.ignore_persistent_state_on_startup,
            ),
            starts_forced: self.is_flag_key_enabled(Key::FixQuorum, &document.fix_quorum),
            group_wait_delay: self
                .duration_or_default(Key::ClusterGroupWaitDelay, &document.cluster_group_wait_delay),
            group_dependency_timeout: self
                .duration_or_default(Key::GroupDependencyTimeout, &document.group_dependency_timeout),
        }
    }

    fn lower_hang_recovery_action(&mut self, windows: WindowsVersion) -> HangRecoveryAction {
        let written = self.survey.document.cluster.hang_recovery_action.clone();
        let default = if windows.ends_hung_service() { 6 } else { 3 };
        let stated = self.number_if_set(Key::HangRecoveryAction, &written, u32::MAX).filter(|value| {
            let first = match value {
                0..=3 => WindowsVersion::Ws2008,
                4 | 5 => WindowsVersion::Ws2012,
                _ => WindowsVersion::Ws2019,
            };
            self.check_min_windows_release(first, written.place(), &format!("hang-recovery-action = {value}"))
        });
        match stated.unwrap_or(default) {
            0 => HangRecoveryAction::Nothing,
            // 5 breaks into a debugger, which stops neither the process nor the machine.
            1 | 5 => HangRecoveryAction::Log,
            3 | 4 => HangRecoveryAction::Bugcheck,
            _ => HangRecoveryAction::EndProcess,
        }
    }

    fn lower_networks(&mut self) -> IdVec<NetworkId, Network> {
        let mut networks = Vec::new();
        for index in indexes_in_id_order(&self.ids.networks) {
            let facts = &self.survey.networks[index];
            let stated = self.survey.document.network.get(index);
            let written = stated.map_or_default(|network| network.value.role.clone());
            let mut failed_adapters = NodeSet::EMPTY;
            for name in stated.iter().flat_map(|network| &network.value.failed_adapters) {
                match self.survey.node(&name.value).filter(|node| facts.nodes.contains(node)) {
                    Some(node) => {
                        failed_adapters.insert(self.ids.nodes[node]);
                    }
                    None => {
                        let members =
                            facts.nodes.iter().map(|node| self.survey.nodes[*node].name.value.as_str());
                        report_unknown_name(self.reader, "node of this network", name.as_ref(), members);
                    }
                }
            }
            networks.push(Network {
                failed_adapters,
                name: facts.name.value.clone(),
                role: self.variant_or_default(Key::NetworkRole, &written, &NETWORK_ROLES),
                nodes: facts.nodes.iter().map(|node| self.ids.nodes[*node]).collect(),
            });
        }
        networks.into_iter().collect()
    }

    /// Returns `DiskArbInterval`, the time between renewals of a disk reservation (`wsfc:W-DISK-02`).
    pub(super) fn disk_arb_interval(&mut self) -> Millis {
        let written = self.survey.document.cluster.disk_arb_interval.clone();
        self.duration_or_default(Key::DiskArbInterval, &written)
    }

    fn lower_quorum_priority_node(&mut self) -> Option<NodeId> {
        let written = self.survey.document.cluster.lower_quorum_priority_node_id.located()?;
        self.check_key_supported(Key::LowerQuorumPriorityNodeId, Some(written.place));
        let node = self.survey.nodes.iter().position(|node| node.number == *written.value);
        // Windows shows 0 where no node is chosen.
        if node.is_none() && *written.value != 0 {
            let message = format!("no node has the NodeID {}", written.value);
            let help = "without `node-id`, a node's NodeID is its position in the file";
            self.reader.report("SYN006", written.value.to_string(), written.place, message).help(help);
        }
        node.map(|node| self.ids.nodes[node])
    }

    fn is_disk_only_quorum(&mut self) -> bool {
        let kinds = [
            ("NodeMajority", false),
            ("NodeAndDiskMajority", false),
            ("NodeAndFileShareMajority", false),
            ("NodeAndCloudMajority", false),
            ("Majority", false),
            ("DiskOnly", true),
        ];
        let written = self.survey.document.quorum.quorum_type.clone();
        let disk_only = self.keyword_or_default(&written, &kinds, false);
        let has_witness = self.survey.document.quorum.quorum_resource.0.is_some();
        let needs_witness = written
            .text()
            .is_some_and(|kind| !same_name(kind, "NodeMajority") && !same_name(kind, "Majority"));
        if let (true, false, Some(place)) = (needs_witness, has_witness, written.place()) {
            let help = "add `quorum-resource = \"...\"`, a resource of `Cluster Group`";
            self.reader.report_missing(
                &["quorum-resource"],
                "quorum",
                place,
                "this quorum type needs a `quorum-resource`",
                help,
            );
        }
        disk_only
    }

    fn lower_witness(&mut self, assumptions: &Assumptions) -> Option<Witness> {
        // Older releases cannot set the delay, so a stated one gets a warning. It is still applied, to model
        // a slow witness.
        let stated = self.survey.document.quorum.arbitration_delay.clone();
        self.check_key_supported(Key::ArbitrationDelay, stated.place());
        let delay = self
            .duration_even_if_unsupported(Key::ArbitrationDelay, &stated)
            .unwrap_or(default_duration(Key::ArbitrationDelay));
        let written = self.survey.document.quorum.quorum_resource.located()?;
        let Some(resource) = self.survey.resource(written.value) else {
            let names = self.survey.resources.iter().map(|resource| resource.name.value.as_str());
            report_unknown_name(self.reader, "resource", written, names);
            return None;
        };
        let kind = match self.survey.resources[resource].kind {
            ResourceType::FileShareWitness => WitnessKind::FileShare,
            ResourceType::CloudWitness => WitnessKind::Cloud,
            ResourceType::PhysicalDisk => WitnessKind::Disk,
            _ => {
                let message = format!("`{}` cannot be a witness", written.value);
                let help = "a witness is a Physical Disk, a File Share Witness or a Cloud Witness";
                self.reader.report("SYN003", written.value, written.place, message).help(help);
                return None;
            }
        };
        self.check_quorum_type(kind);
        let challenge = match kind {
            WitnessKind::Disk => assumptions.time(Assumption::DiskChallengeWait),
            WitnessKind::FileShare | WitnessKind::Cloud => delay,
        };
        Some(Witness { resource: self.ids.resources[resource], kind, challenge })
    }

    fn lower_witness_share(&self) -> Option<WitnessShare> {
        let survey = self.survey;
        let witness = survey.resource(survey.document.quorum.quorum_resource.text()?)?;
        let path = survey.document.resource[witness].value.share_path.text();
        let path = path.filter(|_| survey.resources[witness].kind == ResourceType::FileShareWitness)?;
        let host = unc_server_name(path).and_then(|server| survey.find_share_server(&server)).map(|server| {
            match server {
                ShareServer::Node(node) => WitnessShareHost::Node(self.ids.nodes[node]),
                ShareServer::ClientAccessPoint(name) => {
                    // A File Server resource also needs the disk that holds the share.
                    let file_server = survey
                        .resources_of_type(ResourceType::FileServer)
                        .find(|server| survey.requires(*server, name));
                    WitnessShareHost::Resource(self.ids.resources[file_server.unwrap_or(name)])
                }
                ShareServer::ClusterName | ShareServer::Localhost => WitnessShareHost::WitnessOwner,
            }
        });
        Some(WitnessShare { path: canonical(path), host })
    }

    fn lower_sites(&self, witness: Option<Witness>) -> IdVec<SiteId, FaultDomain> {
        let survey = self.survey;
        let is_on_a_file_server = witness.is_some_and(|witness| witness.kind == WitnessKind::FileShare)
            && self.lower_witness_share().is_none_or(|share| share.host.is_none());
        let sites = survey.fault_domains().into_iter().map(|site| FaultDomain {
            name: site.name.to_owned(),
            nodes: site.nodes.iter().map(|node| self.ids.nodes[*node]).collect(),
            hosts_witness_share: if is_on_a_file_server {
                survey.witness_site().map(|own| same_name(own, site.name))
            } else {
                Some(false)
            },
            is_subnet: site.is_subnet,
        });
        sites.collect()
    }

    /// Checks that the quorum type matches the witness (`wsfc:W-Q-02`), and that the release supports that
    /// witness.
    fn check_quorum_type(&mut self, kind: WitnessKind) {
        if matches!(kind, WitnessKind::Cloud) {
            let place = self.survey.document.quorum.quorum_resource.place();
            self.check_min_windows_release(WindowsVersion::Ws2016, place, "a cloud witness");
        }
        let Some(written) = self.survey.document.quorum.quorum_type.located() else { return };
        let is = |name: &str| same_name(name, written.value);
        let fits = match kind {
            WitnessKind::Disk => is("NodeAndDiskMajority") || is("DiskOnly") || is("Majority"),
            WitnessKind::FileShare => is("NodeAndFileShareMajority") || is("Majority"),
            WitnessKind::Cloud => is("NodeAndCloudMajority") || is("Majority"),
        };
        let known = [
            "NodeMajority",
            "NodeAndDiskMajority",
            "NodeAndFileShareMajority",
            "NodeAndCloudMajority",
            "DiskOnly",
        ];
        if !fits && known.iter().any(|name| is(name)) {
            let message = format!("quorum type `{}` does not match this `quorum-resource`", written.value);
            let help = "remove `quorum-type`; callboard derives it from the witness";
            self.reader.report("SYN003", written.value, written.place, message).help(help);
        }
    }

    fn lower_nodes(&mut self, registry: &InternedRegistry, level: WindowsVersion) -> IdVec<NodeId, Node> {
        let (mut nodes, mut subnets) = (Vec::new(), Vec::new());
        for index in indexes_in_id_order(&self.ids.nodes) {
            let survey = self.survey;
            let document = &survey.document.node[index].value;
            let facts = &survey.nodes[index];
            let states = [("Up", (true, false)), ("Paused", (true, true)), ("Down", (false, false))];
            let (starts_up, starts_paused) = self.keyword_or_default(&document.state, &states, (true, false));
            nodes.push(Node {
                name: facts.name.value.clone(),
                number: facts.number,
                node_weight: self.is_flag_key_enabled(Key::NodeWeight, &document.node_weight),
                starts_without_vote: document.dynamic_weight.value().is_some_and(|vote| !vote.0),
                subnet: intern_subnet(&mut subnets, document.subnet.text().unwrap_or("")),
                site: self.parse_site_name(Key::NodeSite, &document.site),
                capacity: survey.capacity_of(index),
                starts_up,
                starts_paused,
                has_restart_pending: document.restart_pending.value().is_some_and(|flag| flag.0),
                registry: registry.values_by_node[index].clone(),
                registry_known: facts.registry_known,
                open_keys: document
                    .open_keys
                    .iter()
                    .map(|key| registry::key_relative_to_hklm(&key.value))
                    .collect(),
                dcom: self.lower_dcom_access(index),
                read_at: document.read_at.text().map(str::to_owned),
                windows: facts.windows.unwrap_or(level),
                sql_server: facts.sql_server,
            });
        }
        nodes.into_iter().collect()
    }

    /// Returns each client's access to a node's SSIS DCOM application, in the order of client ids.
    fn lower_dcom_access(&self, node: usize) -> Vec<Access> {
        let access = |client: usize| match &self.survey.nodes[node].dcom {
            None => Access::NotStated,
            Some(allowed) => self.survey.clients[client].dcom_access(allowed),
        };
        indexes_in_id_order(&self.ids.clients).into_iter().map(access).collect()
    }
}

/// Returns the number of a subnet name, ignoring case, and assigns the next number to a new name.
fn intern_subnet(subnets: &mut Vec<String>, name: &str) -> u16 {
    let name = folded(name);
    let position = subnets.iter().position(|known| *known == name).unwrap_or_else(|| {
        subnets.push(name);
        subnets.len() - 1
    });
    u16::try_from(position).expect("a cluster has at most 64 nodes")
}
