//! Stage 1: finds the objects to rename and the settings to change. A setting that the desired estate does
//! not specify keeps its current value.

pub(super) mod database_turns;
pub(crate) mod folders;
pub(crate) mod groups;
mod new_nodes;
pub mod packages;
pub(crate) mod releases;
mod renames;
mod repairs;
pub(super) mod replicas;
pub(super) mod server_objects;
pub(crate) mod subnets;
mod unread;

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::directory::DirectoryDifferences;
use callboard_validator::change::ssis::stores::StoreMove;
use callboard_validator::change::{
    AVAILABLE_STORAGE, Key, Kind, LiveCluster, NewServer, Refusal, Setting, Value, Volume, Witness,
};
use callboard_validator::words::names::same_name;
use callboard_validator::words::resource_types::ResourceType;

use self::database_turns::DatabaseTurns;
use self::groups::GroupDifferences;
use self::packages::PackageCopy;
use self::releases::ReleaseObstacle;
use self::subnets::SubnetMove;
use super::addresses::subnet_mask;
use super::series::GroupOrder;
use super::services::{WindowsServiceKind, is_sql_instance};
use super::step::{PlanStep, owning_object};

/// Maximum number of changed settings in a plan. Nobody can review more, and planning time grows
/// quadratically.
const MAX_CHANGES: usize = 1_000;

/// The estate keys that only a person can change, and whose omission in the desired estate means "remove",
/// not "keep".
const KEYS_CLEARED_BY_OMISSION: [Key; 7] = [
    Key::GroupSets,
    Key::AffinityRules,
    Key::ResourceTypes,
    Key::Locked,
    Key::MaintenanceMode,
    Key::GroupStartDelay,
    Key::NetworkNodes,
];

/// The differences between the current and the desired cluster.
pub(super) struct Differences {
    /// The renames, which are the first steps of the plan. Everything else uses the new names.
    pub(super) renames: Vec<PlanStep>,
    /// The current cluster after the renames.
    pub(super) current: LiveCluster,
    pub(super) desired: LiveCluster,
    /// The settings to change, with their desired values. The settings of removed objects are not listed.
    pub(super) changes: Vec<(Setting, Value)>,
    /// What SQL Server changes for availability groups. It is not in `changes`.
    pub(super) groups: GroupDifferences,
    pub(super) group_order: GroupOrder,
    pub(super) database_turns: DatabaseTurns,
    pub(super) new_servers: Vec<NewServer>,
    /// The work in Active Directory. It is not in `changes`.
    pub(super) directory: DirectoryDifferences,
    /// The manual work that the operator must do before the first step of the plan.
    pub(super) manual_preparations: Vec<String>,
    pub(super) manual_follow_ups: Vec<String>,
    /// The files and folders that the desired estate lacks, and that no step deletes.
    pub(super) left_behind: Vec<String>,
    /// The position of the follow-up that deletes them.
    pub(super) cleanup: Option<usize>,
    /// The releases that cannot follow the current ones. If there is one, `changes` has no release.
    pub(super) release_obstacles: BTreeSet<ReleaseObstacle>,
    pub(super) subnet_moves: Vec<SubnetMove>,
    pub(super) package_copies: Vec<PackageCopy>,
    /// The package stores that move, other than with the files of a disk.
    pub(super) store_moves: Vec<StoreMove>,
}

/// Returns the union of two clusters' settings, without duplicates.
pub(super) fn union_of_settings(one: &LiveCluster, other: &LiveCluster) -> Vec<Setting> {
    let unlisted = [own_resources_of_windows(one, other), own_resources_of_windows(other, one)].concat();
    let mut seen = BTreeSet::new();
    one.settings()
        .into_iter()
        .chain(other.settings())
        .filter(|setting| seen.insert(setting.identity()))
        .filter(
            |setting| !matches!(owning_object(setting), (Kind::Resource, name) if unlisted.contains(&name)),
        )
        .collect()
}

/// Returns Windows' own resources that only the first estate lists. People leave them out, and nobody means to
/// add or remove one by that.
fn own_resources_of_windows<'a>(one: &'a LiveCluster, other: &LiveCluster) -> Vec<&'a str> {
    let own = one.estate().resources.iter().filter(|resource| resource.is_part_of_windows());
    own.map(|resource| resource.name.as_str())
        .filter(|name| !other.description().has(Kind::Resource, name))
        .collect()
}

/// Reads a setting's value, even if it is a file or folder on an offline disk.
pub(super) fn read_setting_even_offline(cluster: &LiveCluster, setting: &Setting) -> Value {
    cluster.description().file_or_folder_value(setting).unwrap_or_else(|| cluster.read(setting))
}

/// Returns true if an estate specifies a setting. For some keys, omission means "unspecified" and not
/// "empty".
pub(super) fn is_specified_in_estate(cluster: &LiveCluster, setting: &Setting) -> bool {
    cluster.is_known(setting)
        && match setting {
            Setting::Owner(role) => {
                !same_name(role, AVAILABLE_STORAGE)
                    && cluster.description().has_explicit_value(role, Key::OwnerNode)
            }
            Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } => {
                cluster.description().lists_files(volume)
            }
            Setting::Other { .. }
                if setting.key().is_none_or(|key| KEYS_CLEARED_BY_OMISSION.contains(&key)) =>
            {
                true
            }
            Setting::Other { .. } => !cluster.read(setting).is_equivalent_to(&Value::None),
            _ => true,
        }
}

/// Returns the stated settings of each resource type, keyed by its lowercase name.
pub(super) fn resource_types(cluster: &LiveCluster) -> BTreeMap<String, String> {
    let setting = Setting::Other { kind: Kind::Estate, name: String::new(), key: Key::ResourceTypes.name() };
    let Value::Other(serde_json::Value::Array(types)) = cluster.read(&setting) else {
        return BTreeMap::new();
    };
    let named = |one: serde_json::Value| {
        Some((one["name"].as_str()?.to_lowercase(), Value::Other(one).to_string().to_lowercase()))
    };
    types.into_iter().filter_map(named).collect()
}

impl Differences {
    /// Compares two clusters. `stated` has the pairs of old and new name from `--rename`.
    pub(super) fn between(
        start: &LiveCluster,
        desired: &LiveCluster,
        stated: &[[String; 2]],
    ) -> Result<Self, Refusal> {
        let mut renames = renames::rename_steps(start, desired, stated)?;
        let subnet_moves =
            subnets::subnet_moves(renames.last().map_or(start, PlanStep::cluster_after), desired);
        for SubnetMove { old_network, new_network, .. } in &subnet_moves {
            let cluster = renames.last().map_or(start, PlanStep::cluster_after);
            renames.push(renames::rename_step(cluster, Kind::Network, new_network, old_network)?);
        }
        let current = renames.last().map_or(start, PlanStep::cluster_after).clone();
        let mut desired = if desired.needs_placement() {
            desired.with_owner_nodes_from(&current)?
        } else {
            desired.clone()
        };
        let mut not_included = Vec::new();
        let (old, new) = (current.read(&Setting::Witness), desired.read(&Setting::Witness));
        if let (true, Value::Witness(_, old), Value::Witness(_, new)) =
            (old.is_equivalent_to(&new), &old, &new)
            && !same_name(old, new)
        {
            desired.rename(Kind::Resource, new, old)?;
            not_included.push(format!("Rename the witness {old} to {new}, if you want that name."));
        }
        let mut differences = Differences {
            group_order: GroupOrder::OneByOne,
            renames,
            current: current.clone(),
            desired,
            changes: Vec::new(),
            groups: GroupDifferences::default(),
            database_turns: DatabaseTurns::default(),
            new_servers: Vec::new(),
            directory: DirectoryDifferences::default(),
            manual_preparations: subnet_moves.iter().map(SubnetMove::preparation).collect(),
            subnet_moves,
            manual_follow_ups: not_included,
            left_behind: Vec::new(),
            cleanup: None,
            release_obstacles: BTreeSet::new(),
            package_copies: Vec::new(),
            store_moves: Vec::new(),
        };
        differences.package_copies = differences.find_package_copies();
        differences.add_store_moves();
        // A rolling patch compares a cluster with itself, and a large one has thousands of settings.
        let is_unchanged = current.estate().unknown.is_empty()
            && current.description().has_same_files(differences.desired.description());
        let settings = (!is_unchanged).then(|| union_of_settings(&differences.desired, &current));
        for setting in settings.into_iter().flatten() {
            if replicas::is_derived_from_replicas(&setting, [&current, &differences.desired])
                || differences.leaves_alone(&setting)
            {
                continue;
            }
            if differences.needs_change(&setting) {
                let to = read_setting_even_offline(&differences.desired, &setting);
                differences.changes.push((setting.clone(), to));
            }
            differences.note_manual_work(&setting);
        }
        if let Some(cleanup) = differences.describe_cleanup() {
            differences.cleanup = Some(differences.manual_follow_ups.len());
            differences.manual_follow_ups.push(cleanup);
        }
        differences.compare_releases();
        if differences.changes.len() > MAX_CHANGES {
            return Err(Refusal(format!(
                "the estates differ in {} settings, and the limit is {MAX_CHANGES}; make several plans",
                differences.changes.len()
            )));
        }
        differences.separate_groups();
        differences.database_turns = DatabaseTurns::choose(&differences);
        differences
            .manual_follow_ups
            .extend(replicas::unplanned_replica_changes(&current, &differences.desired));
        let postponed = server_objects::postponed_cdc_jobs(&current, &differences.desired);
        differences.manual_follow_ups.extend(postponed);
        if current.description().has_user_edits() {
            differences
                .manual_preparations
                .extend(server_objects::describe_leaving_objects(&current, &differences.desired));
            differences.compare_directories();
        }
        Ok(differences)
    }

    /// Returns the frame for steps that were planned earlier, and so lists no changes.
    pub(super) fn for_given_steps(start: LiveCluster, renames: Vec<PlanStep>, desired: LiveCluster) -> Self {
        Differences {
            group_order: GroupOrder::OneByOne,
            current: renames.last().map_or(start, |last| last.cluster_after().clone()),
            renames,
            desired,
            changes: Vec::new(),
            groups: GroupDifferences::default(),
            database_turns: DatabaseTurns::default(),
            new_servers: Vec::new(),
            directory: DirectoryDifferences::default(),
            manual_preparations: Vec::new(),
            manual_follow_ups: Vec::new(),
            left_behind: Vec::new(),
            cleanup: None,
            release_obstacles: BTreeSet::new(),
            subnet_moves: Vec::new(),
            package_copies: Vec::new(),
            store_moves: Vec::new(),
        }
    }

    /// Others may use an old account without the estate showing it, so no step deletes one.
    fn compare_directories(&mut self) {
        self.directory =
            DirectoryDifferences::between(self.current.description(), self.desired.description());
        if !self.directory.retired.is_empty() {
            self.manual_follow_ups.push(format!(
            "Last, once you will not roll back, check who else uses {}. Disable an unused account before you delete it.",
            self.directory.retired.join(", ")
        ));
        }
    }

    /// Returns whether a key gets no manual step: the directory has tasks of its own, and a misplaced key means nothing.
    fn has_no_manual_step(&self, key: Key, name: &str) -> bool {
        self.current.description().has_user_edits()
            && (key == Key::Directory
                || key.is_misplaced_on(ResourceType::named(self.desired.description().type_of(name))))
    }

    /// Returns true if an object exists in both estates. A resource whose type changes counts as a different
    /// resource.
    pub(super) fn exists_in_both(&self, kind: Kind, name: &str) -> bool {
        let (old, new) = (self.current.description(), self.desired.description());
        let types = [old.type_of(name), new.type_of(name)];
        old.has(kind, name)
            && new.has(kind, name)
            && (kind != Kind::Resource || types.contains(&"") || same_name(types[0], types[1]))
    }

    pub(super) fn service_class(&self, service: &str) -> WindowsServiceKind {
        WindowsServiceKind::of(service, [&self.current, &self.desired])
    }

    /// Returns the desired value of a setting; `None` if it does not change.
    pub(super) fn desired_value(&self, setting: &Setting) -> Option<&Value> {
        let (kind, identity) = (std::mem::discriminant(setting), setting.identity());
        self.changes
            .iter()
            .find(|(one, _)| std::mem::discriminant(one) == kind && one.identity() == identity)
            .map(|(_, to)| to)
    }

    fn needs_change(&self, setting: &Setting) -> bool {
        let (current, desired) = (&self.current, &self.desired);
        let (kind, name) = owning_object(setting);
        let (from, to) =
            (read_setting_even_offline(current, setting), read_setting_even_offline(desired, setting));
        let (differs, is_kept) = (!from.is_equivalent_to(&to), self.exists_in_both(kind, name));

        is_specified_in_estate(desired, setting)
            && match setting {
                // The arms go from the object itself, over new and removed objects, to single keys.
                Setting::Resource(disk) if self.is_former_witness(disk) => true,
                Setting::Node(_) | Setting::Role(_) | Setting::Resource(_) => differs,
                _ if setting.is_existence() => differs,
                _ if !desired.description().has(kind, name) => false,
                _ if kind == Kind::Role
                    && !is_kept
                    && current.read(&Setting::Role(name.to_owned())) == Value::PRESENT =>
                {
                    false
                }
                Setting::Other { .. }
                    if setting.key().is_some_and(|key| self.has_no_manual_step(key, name)) =>
                {
                    false
                }
                // These settings are created together with their object.
                Setting::Other { .. } if !is_kept => false,
                Setting::Property(_, property) if !is_kept => {
                    desired.description().has_explicit_value(name, property.estate_key())
                        || !property.has_default() && to != Value::None
                }
                _ if !is_kept => kind != Kind::Node && !to.is_equivalent_to(&Value::None),
                Setting::Owner(_) if desired.description().has_assumed_owner(name) => differs,
                // The role's node determines which of a network name's addresses is online.
                Setting::State(_)
                    if is_alternative_ip_dependency(desired, name)
                        && (is_alternative_ip_dependency(current, name)
                            || current
                                .availability_group_in_role(current.description().role_of(name))
                                .is_some()) =>
                {
                    false
                }
                Setting::State(_) if to == Value::OFFLINE && self.is_equally_down(name) => false,
                Setting::Property(_, property) if property.estate_key() == Key::Network => {
                    let [old, new] = [current, desired]
                        .map(|one| one.network_of_address(name).map(|name| name.to_lowercase()));
                    old != new
                }
                Setting::Property(..) if setting.key() == Some(Key::SubnetMask) => {
                    subnet_mask(current, name) != subnet_mask(desired, name)
                }
                // An import infers the release from the services that it finds, so it may be missing.
                Setting::Other { .. } if setting.key() == Some(Key::SqlServerRelease) => {
                    differs && is_specified_in_estate(current, setting)
                }
                Setting::Other { .. } if setting.key() == Some(Key::ResourceTypes) => {
                    let old = resource_types(current);
                    resource_types(desired).iter().any(|(name, new)| old.get(name) != Some(new))
                }
                // The cluster starts and stops these services, and they are installed with a node or an
                // instance.
                Setting::StartType { service, .. } | Setting::Service { service, .. }
                    if matches!(
                        self.service_class(service),
                        WindowsServiceKind::ClusterService | WindowsServiceKind::ClusteredSqlInstance
                    ) =>
                {
                    differs
                        && matches!(setting, Setting::StartType { .. })
                        && ![&from, &to].contains(&&Value::None)
                }
                Setting::Service { node, service } if self.keeps_running(node, service) => false,
                Setting::ServiceAccount { service, .. }
                    if self.service_class(service) == WindowsServiceKind::ClusterService =>
                {
                    false
                }
                Setting::PossibleOwners(_) => {
                    self.possible_owners_differ(name, differs) || !current.is_known(setting)
                }
                Setting::Other { .. } if setting.key() == Some(Key::NetworkNodes) => {
                    self.shared_network_nodes(current, name) != self.shared_network_nodes(desired, name)
                }
                Setting::Witness
                    if matches!(
                        (&from, &to),
                        (Value::Witness(Witness::Share(_), _), Value::Witness(Witness::Share(None), _))
                    ) =>
                {
                    false
                }
                Setting::Folder(volume, path) if to == Value::None => {
                    differs
                        && current.description().is_without_packages(volume, path)
                        && !self.is_copied_from(volume, path)
                }
                Setting::Rights { volume, path, .. }
                    if read_setting_even_offline(desired, &Setting::Folder(volume.clone(), path.clone()))
                        == Value::None =>
                {
                    false
                }
                Setting::ServiceAccount { node, service }
                    if current.service(node, service).is_err() || to == Value::None =>
                {
                    false
                }
                Setting::Property(_, property)
                    if desired.description().has_explicit_value(name, property.estate_key())
                        && current.will_get_other_default(setting) =>
                {
                    true
                }
                _ => differs || !current.is_known(setting),
            }
    }

    /// Returns whether both estates state the same outage of a resource. Only one of the simulations may recover from
    /// it, but nobody has asked to take the resource offline.
    fn is_equally_down(&self, name: &str) -> bool {
        let [today, desired] = [&self.current, &self.desired].map(|cluster| {
            let stated = |key: Key| cluster.description().get(Kind::Resource, name)[key].clone();
            [Key::ResourceState, Key::ResourcePersistentState].map(stated)
        });
        let is_down = today[0].as_str().is_some_and(|state| !same_name(state, "Online"));
        is_down && today == desired
    }

    /// Returns whether a running service only gets the startup type Manual. The desired cluster has just booted, so it
    /// shows that service as stopped, although nobody asked for a stop.
    fn keeps_running(&self, node: &str, service: &str) -> bool {
        let (node, service) = (node.to_owned(), service.to_owned());
        let start_type = Setting::StartType { node: node.clone(), service: service.clone() };
        self.current.description().has_user_edits()
            && self.service_class(&service) == WindowsServiceKind::NotSimulated
            && self.desired.read(&start_type).is_equivalent_to(&Value::Text("Manual".to_owned()))
            && self.current.read(&Setting::Service { node, service }) == Value::RUNNING
    }

    /// Returns true if the disk is the current witness but not the desired one, so that it leaves the core
    /// role.
    fn is_former_witness(&self, disk: &str) -> bool {
        let is_witness = |cluster: &LiveCluster| {
            matches!(
                cluster.read(&Setting::Witness),
                Value::Witness(Witness::Disk | Witness::DiskOnly, name)
                    if same_name(&name, disk)
            )
        };
        is_witness(&self.current) && !is_witness(&self.desired)
    }

    /// Returns true if the possible owners must be set. A resource without a stated list automatically allows
    /// every node.
    fn possible_owners_differ(&self, resource: &str, lists_differ: bool) -> bool {
        let allows_all_nodes = !self.current.description().has_explicit_value(resource, Key::PossibleOwners);
        let wanted = self.desired.read(&Setting::PossibleOwners(resource.to_owned())).names();
        if allows_all_nodes { wanted.len() < self.desired.estate().cluster.nodes.len() } else { lists_differ }
    }

    /// Returns the nodes of a network, limited to those that exist in both estates.
    fn shared_network_nodes(&self, cluster: &LiveCluster, network: &str) -> BTreeSet<String> {
        let nodes = cluster
            .nodes_of_network(network)
            .into_iter()
            .filter(|node| self.exists_in_both(Kind::Node, node));
        nodes.map(|node| node.to_lowercase()).collect()
    }

    fn note_manual_work(&mut self, setting: &Setting) {
        let (old, new) = (self.current.description(), self.desired.description());
        let is_left_behind = |volume: &Volume| {
            self.exists_in_both(volume.kind(), volume.name())
                && new.file_or_folder_value(setting).is_none()
                && !new.is_unseen(setting)
                && self.desired_value(setting).is_none()
        };
        let note = match setting {
            Setting::Folder(volume, path) | Setting::File(volume, path)
                if old.differs_only_in_letter(new, volume, path) =>
            {
                return;
            }
            Setting::Folder(volume, path) | Setting::File(volume, path) if is_left_behind(volume) => {
                return self.left_behind.push(format!("{path} on {}", volume.name()));
            }
            Setting::Folder(volume, path) if self.is_copied_to(volume, path) => {
                return;
            }
            Setting::Folder(volume, path)
                if new.packages(volume, path).iter().any(|one| !old.packages(volume, path).contains(one)) =>
            {
                format!("Copy the packages that you need to {path}.")
            }
            Setting::Node(node) if !old.has(Kind::Node, node) => {
                self.manual_preparations.push(format!(
                    "Before you start, give {node} Windows, its networks and its storage as the desired \
                     estate has them, and run Test-Cluster with it. Leave out the storage tests, which take disks offline."
                ));
                self.manual_preparations.extend(self.describe_taken_address(node));
                return self.manual_preparations.extend(self.needs_of_new_node(node));
            }
            Setting::Node(node) if !new.has(Kind::Node, node) => return self.note_departing_node(node),
            Setting::Witness
                if matches!(
                    self.desired_value(setting),
                    Some(Value::Witness(Witness::Share(Some(_)), _))
                ) =>
            {
                return self.manual_preparations.push(format!(
                    "Before you start, give the computer account of the cluster Change and Read on {}.",
                    self.desired.read(setting)
                ));
            }
            Setting::PossibleOwners(name) if self.desired_value(setting).is_some() => {
                return self.note_new_sql_owner_nodes(name);
            }
            Setting::Other { .. }
                if setting.key() == Some(Key::SqlServerRelease)
                    && self.desired_value(setting).is_none()
                    && is_specified_in_estate(&self.desired, setting)
                    && !self.current.read(setting).is_equivalent_to(&self.desired.read(setting)) =>
            {
                format!(
                    "Check that SQL Server has the release {}: the current estate does not say.",
                    self.desired.read(setting)
                )
            }
            Setting::ServiceAccount { node, service }
                if old.has(Kind::Node, node)
                    && self.current.service(node, service).is_err()
                    && read_setting_even_offline(&self.desired, setting) != Value::None =>
            {
                format!(
                    "When you install {service} on {node}, let it log on as {}.",
                    self.desired.read(setting)
                )
            }
            _ => return,
        };
        self.manual_follow_ups.push(note);
    }

    fn describe_cleanup(&self) -> Option<String> {
        Some(match &self.left_behind[..] {
            [] => return None,
            [only] => format!("Delete {only} when nobody needs it."),
            [first @ .., last] => format!("Delete {} and {last} when nobody needs them.", first.join(", ")),
        })
    }

    fn note_departing_node(&mut self, node: &str) {
        let (estate, is_down) =
            (self.current.estate(), self.current.read(&Setting::Node(node.to_owned())) == Value::DOWN);
        let may_own = estate
            .resources
            .iter()
            .filter(|resource| self.current.node(node).is_ok_and(|id| resource.possible_owners.contains(id)));
        for resource in may_own {
            if resource.is_availability_group() && self.current.availability_group(&resource.name).is_none() {
                self.manual_preparations.push(format!(
                    "Before you start, remove the replica of {} on {node}, if it has one: ALTER \
                     AVAILABILITY GROUP ... REMOVE REPLICA.",
                    resource.name
                ));
            } else if is_sql_instance(resource) && is_down {
                self.manual_follow_ups.push(format!(
                    "SQL Server Setup cannot remove {} from {node}, which is down. If it comes back, run \
                     Clear-ClusterNode and uninstall SQL Server there.",
                    resource.name
                ));
            }
        }
    }

    fn note_new_sql_owner_nodes(&mut self, resource: &str) {
        if self
            .current
            .resource(resource)
            .is_ok_and(|id| is_sql_instance(&self.current.estate().resources[id]))
        {
            let [old, mut new] = [&self.current, &self.desired]
                .map(|one| one.read(&Setting::PossibleOwners(resource.to_owned())).names());
            new.retain(|node| {
                self.exists_in_both(Kind::Node, node) && !old.iter().any(|one| same_name(one, node))
            });
            self.manual_preparations.extend(new.iter().map(|node| {
                format!("Before you start, check that SQL Server Setup has added {node} to {resource}.")
            }));
        }
    }
}

fn is_alternative_ip_dependency(cluster: &LiveCluster, resource: &str) -> bool {
    let estate = cluster.estate();
    cluster.resource(resource).is_ok_and(|id| {
        estate.is_alternative(id) && matches!(estate.resources[id].kind, ResourceKind::IpAddress { .. })
    })
}
