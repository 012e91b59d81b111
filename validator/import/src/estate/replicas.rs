//! Writes availability groups: the keys of their resources, and their `[[replica]]` tables.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::names::{self, folded, same_computer, same_name};
use callboard_check::words::releases::parse_sql_release;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode};
use callboard_sim::model::service::engine_service_name;
use callboard_sim::model::version::SqlVersion;

use super::EstateBuilder;
use super::roles::resource_type_of;
use super::section::EstateSection;
use super::server_objects::GroupWriter;
use super::services::is_possible_owner;
use crate::health::is_node_down;
use crate::hosts::{host_of_server_name, stand_alone_node};
use crate::inventory::{FactValue, Inventory, InventoryObject};
use crate::notes::Notes;
use crate::record::ObjectKind;
use crate::replicas::{CREATOR_PROPERTY, PRIMARY_REPLICA_PROPERTY, REPLICA_MODE_PROPERTIES, parse_keyword};

/// An availability group whose replicas have all been matched to SQL Server instances in the cluster.
pub(super) struct ResolvedAvailabilityGroup<'a> {
    resource: &'a InventoryObject,
    /// SQL Server's settings for the availability group as a whole, if an export has them.
    group_settings: Option<&'a InventoryObject>,
    /// The replicas in failover order, as far as that is known.
    replicas: Vec<ResolvedReplica<'a>>,
    /// The replica on which a script creates the group, if no file says where the group is now.
    assumed_primary: Option<&'a str>,
}

struct ResolvedReplica<'a> {
    imported_replica: &'a InventoryObject,
    /// The estate keywords for the replica's availability mode and failover mode.
    availability_and_failover_mode: [&'static str; 2],
    has_automatic_failover: bool,
    /// The SQL Server resource that hosts the replica, if that is a failover cluster instance.
    clustered_instance: Option<&'a InventoryObject>,
    /// The node of a stand-alone instance, or the network name of a clustered one.
    host: &'a str,
}

impl ResolvedReplica<'_> {
    fn host_name(&self) -> &str {
        self.host
    }

    /// Returns whether the estate states the account with the Windows service, where a plan can change it.
    fn has_service_with_account(&self, inventory: &Inventory) -> bool {
        let instance =
            self.imported_replica.name().split_once('\\').map_or(names::DEFAULT_INSTANCE, |(_, name)| name);
        let service = engine_service_name(instance);
        let nodes = inventory.objects_of_kind(ObjectKind::Node).into_iter().map(InventoryObject::name);
        let mut nodes = nodes.filter(|node| self.clustered_instance.is_some() || same_name(node, self.host));
        nodes.any(|node| {
            inventory.get(ObjectKind::Service, &[node, &service]).is_some_and(|one| one.has_fact("account"))
        })
    }

    /// Returns the name that the replica would have after its node, if that was renamed. An estate finds the
    /// node by it.
    fn name_after_node(&self) -> Option<String> {
        let name = self.imported_replica.name();
        let instance = name.find('\\').map_or("", |at| &name[at..]);
        (!same_computer(host_of_server_name(name), self.host)).then(|| format!("{}{instance}", self.host))
    }
}

/// Matches the replicas of each availability group to the cluster, and reports a finding for each group where
/// that fails.
pub(super) fn resolve_availability_groups<'a>(
    inventory: &'a Inventory,
    notes: &mut Notes,
) -> Vec<ResolvedAvailabilityGroup<'a>> {
    let replica_objects = inventory.objects_of_kind(ObjectKind::Replica);
    let groups = replica_objects.chunk_by(|a, b| same_name(a.parent_name(), b.parent_name()));
    let mut resources_by_role = BTreeMap::new();
    for resource in inventory.objects_of_kind(ObjectKind::Resource) {
        if let Some(role) = resource.text_fact("group").filter(|_| is_availability_group(resource)) {
            resources_by_role.entry(folded(role)).or_insert(resource);
        }
    }
    let resolved = groups.filter_map(|replica_objects| {
        let name = replica_objects[0].parent_name();
        let finding = |why: String| {
            notes.push_finding(
                &replica_objects[0].at,
                format!("the replicas of `{name}` are not imported: {why}"),
            );
        };
        resolve_availability_group(inventory, &resources_by_role, name, replica_objects).map_err(finding).ok()
    });
    resolved.collect()
}

fn is_availability_group(resource: &InventoryObject) -> bool {
    resource.has_fact("group") && resource_type_of(resource) == Some(ResourceType::AvailabilityGroup)
}

fn resolve_availability_group<'a>(
    inventory: &'a Inventory,
    resources_by_role: &BTreeMap<String, &'a InventoryObject>,
    name: &str,
    replica_objects: &[&'a InventoryObject],
) -> Result<ResolvedAvailabilityGroup<'a>, String> {
    let by_name = inventory.get(ObjectKind::Resource, &[name]).filter(|found| is_availability_group(found));
    let resource = by_name.or_else(|| resources_by_role.get(&folded(name)).copied()).ok_or(
        "the cluster has no availability group of that name; import them together with the output of \
         Get-ClusterResource",
    )?;
    let mut replicas = replica_objects
        .iter()
        .map(|object| resolve_replica(inventory, object))
        .collect::<Result<Vec<_>, _>>()?;
    let preferred = preferred_owners(inventory, resource);
    replicas.sort_by_key(|candidate| {
        preferred.iter().position(|node| same_name(node, candidate.host_name())).unwrap_or(preferred.len())
    });
    let group_settings = inventory.get(ObjectKind::AvailabilityGroup, &[name]);
    let has_owner = role_of_resource(inventory, resource).is_some_and(|role| role.has_fact("owner-node"));
    let assumed_primary = group_settings
        .filter(|group| !has_owner && group.text_fact(PRIMARY_REPLICA_PROPERTY).is_none())
        .and_then(|group| group.text_fact(CREATOR_PROPERTY));
    if let Some(primary) = assumed_primary {
        // While the owner of the role is unknown, the first replica is taken for the primary.
        replicas.sort_by_key(|replica| !same_name(replica.imported_replica.name(), primary));
    }
    Ok(ResolvedAvailabilityGroup { resource, group_settings, replicas, assumed_primary })
}

fn role_of_resource<'a>(inventory: &'a Inventory, resource: &InventoryObject) -> Option<&'a InventoryObject> {
    inventory.get(ObjectKind::Group, &[resource.text_fact("group")?])
}

fn preferred_owners<'a>(inventory: &'a Inventory, resource: &InventoryObject) -> &'a [String] {
    role_of_resource(inventory, resource)
        .and_then(|role| role.list_fact("preferred-owners"))
        .unwrap_or_default()
}

fn resolve_replica<'a>(
    inventory: &'a Inventory,
    replica_object: &'a InventoryObject,
) -> Result<ResolvedReplica<'a>, String> {
    let [availability, failover] =
        REPLICA_MODE_PROPERTIES.map(|key| replica_object.text_fact(key).unwrap_or_default());
    let ((availability, _), (failover, mode)) = parse_keyword(availability, AvailabilityMode::NAMED)
        .zip(parse_keyword(failover, FailoverMode::NAMED))
        .ok_or_else(|| format!("a mode of `{}` is not known", replica_object.name()))?;
    let host = host_of_server_name(replica_object.name());
    let node = stand_alone_node(inventory, replica_object.name())
        .filter(|node| inventory.get(ObjectKind::Node, &[node]).is_some());
    let clustered = match node {
        Some(_) => None,
        None => Some(find_clustered_instance(inventory, host).ok_or_else(|| {
            format!(
                "`{host}` is no node and no failover cluster instance in these files; add the file of \
                 collect.ps1"
            )
        })?),
    };
    Ok(ResolvedReplica {
        imported_replica: replica_object,
        availability_and_failover_mode: [availability, failover],
        has_automatic_failover: mode == FailoverMode::Automatic,
        clustered_instance: clustered,
        host: node.unwrap_or(host),
    })
}

/// Returns the node of a replica. For a failover cluster instance, that is the owner of its role. The cluster leaves a
/// role that can run nowhere on any node, so then it is a possible owner, and one that is down if there is any.
pub(crate) fn node_of_replica<'a>(inventory: &'a Inventory, replica: &'a InventoryObject) -> Option<&'a str> {
    let resolved = resolve_replica(inventory, replica).ok()?;
    let Some(instance) = resolved.clustered_instance else { return Some(resolved.host) };

    let role = role_of_resource(inventory, instance)?;
    let mut members = inventory.objects_of_kind(ObjectKind::Resource);
    members.retain(|one| one.text_fact("group").is_some_and(|group| same_name(group, role.name())));
    let can_host = |node: &&str| members.iter().all(|member| is_possible_owner(member, node));
    let nodes = inventory.objects_of_kind(ObjectKind::Node).into_iter().map(InventoryObject::name);

    let owner = role.text_fact("owner-node").filter(can_host);
    owner.or_else(|| nodes.filter(can_host).min_by_key(|node| !is_node_down(inventory, node)))
}

/// Finds the SQL Server resource whose network name is `host`, by its `VirtualServerName` or else by the
/// Network Name resource in its role.
fn find_clustered_instance<'a>(inventory: &'a Inventory, host: &str) -> Option<&'a InventoryObject> {
    let resources = inventory.objects_of_kind(ObjectKind::Resource);
    let is_its_name = |resource: &&&InventoryObject| {
        let by_setup = || {
            [host.to_owned(), format!("SQL Network Name ({host})")]
                .iter()
                .any(|name| same_name(name, resource.name()))
        };
        resource_type_of(resource) == Some(ResourceType::NetworkName)
            && resource.text_fact("dns-name").map_or_else(by_setup, |name| same_name(name, host))
    };
    let role = resources.iter().find(is_its_name).and_then(|name| name.text_fact("group"));
    resources
        .iter()
        .copied()
        .filter(|resource| {
            resource.has_fact("group") && resource_type_of(resource) == Some(ResourceType::SqlServer)
        })
        .find(|sql| {
            sql.text_fact("virtual-server-name")
                .map_or(sql.text_fact("group") == role, |name| same_name(name, host))
        })
}

pub(super) fn sql_release_of(instance: &InventoryObject) -> Option<SqlVersion> {
    parse_sql_release(instance.text_fact("ProductVersion")?)
}

impl ResolvedAvailabilityGroup<'_> {
    /// Returns the release of each replica, where it is not the `usual` one. An instance tells only its own,
    /// so the others are taken to have that of the primary, with which they work.
    fn releases(&self, inventory: &Inventory, usual: Option<SqlVersion>) -> Vec<Option<SqlVersion>> {
        let own = |replica: &ResolvedReplica<'_>| {
            inventory.get(ObjectKind::Instance, &[replica.imported_replica.name()]).and_then(sql_release_of)
        };
        let assumed =
            self.primary_replica().and_then(own).or_else(|| self.replicas.iter().filter_map(own).min());
        let differing = |replica| own(replica).or(assumed).filter(|release| Some(*release) != usual);
        // A failover cluster instance has no key of its own, and must not look older than its partners.
        let can_state =
            self.replicas.iter().all(|one| one.clustered_instance.is_none() || differing(one).is_none());
        self.replicas.iter().map(|replica| differing(replica).filter(|_| can_state)).collect()
    }

    fn writer<'a>(&'a self, inventory: &'a Inventory) -> GroupWriter<'a> {
        let names = self.replicas.iter().map(|replica| {
            let name = replica.imported_replica.name();
            (name, replica.name_after_node().unwrap_or_else(|| name.to_owned()))
        });
        GroupWriter {
            inventory,
            name_in_sql: self.replicas.first().map_or("", |replica| replica.imported_replica.parent_name()),
            resource: self.resource.name(),
            replicas: names.collect(),
        }
    }

    fn primary_replica(&self) -> Option<&ResolvedReplica<'_>> {
        let name = self.group_settings?.text_fact(PRIMARY_REPLICA_PROPERTY)?;
        self.replicas.iter().find(|replica| same_name(replica.imported_replica.name(), name))
    }
}

impl EstateBuilder<'_> {
    /// Sets the owner node of a role to the node of its primary replica, unless an export states the owner.
    pub(super) fn infer_owner_from_primary(&self, role: &InventoryObject, section: &mut EstateSection) {
        let mut groups = self.availability_groups.iter();
        let group = groups
            .find(|group| group.resource.text_fact("group").is_some_and(|name| same_name(name, role.name())));
        let primary = group
            .and_then(ResolvedAvailabilityGroup::primary_replica)
            .filter(|replica| replica.clustered_instance.is_none() && !role.has_fact("owner-node"));
        section.set_text("owner-node", primary.map(ResolvedReplica::host_name));
    }

    /// Sets the network name and instance name of a failover cluster instance from the replica that it hosts,
    /// unless an export states them.
    pub(super) fn infer_instance_names(&self, sql: &InventoryObject, section: &mut EstateSection) {
        let mut replicas = self.availability_groups.iter().flat_map(|group| &group.replicas);
        let Some(replica) = replicas.find(|candidate| {
            candidate.clustered_instance.is_some_and(|resource| resource.name() == sql.name())
        }) else {
            return;
        };
        let instance = names::parse_instance_name(
            replica.imported_replica.name().split_once('\\').map_or("", |(_, instance)| instance),
        );
        for (key, name) in [("virtual-server-name", replica.host_name()), ("instance-name", instance)] {
            section.set_text(key, (!sql.has_fact(key)).then_some(name));
        }
    }

    /// Adds the keys of an availability group resource. Omits its possible owners, because SQL Server
    /// rewrites them at every failover.
    pub(super) fn add_availability_group(&mut self, resource: &InventoryObject, section: &mut EstateSection) {
        section.mark_unknown_if_missing(&["lease-timeout"]);
        let has_owners = section.keys.remove("possible-owners").is_some();
        let Some(group) =
            self.availability_groups.iter().find(|group| group.resource.name() == resource.name())
        else {
            let owners = if has_owners {
                ", and its owners are left out because SQL Server sets them at each failover"
            } else {
                ""
            };
            let advice = if self.inventory.has_query_result {
                "the query gave none, so see the findings, or run it on the group's primary"
            } else {
                "add the result of `callboard import --query`"
            };
            self.notes.remarks.push(format!(
                "the replicas of the availability group `{}` are not known{owners}; {advice}",
                resource.name()
            ));
            return;
        };
        section.set_value("possible-owners", FactValue::LeftOut);
        for (key, fact) in
            group.group_settings.into_iter().flat_map(|group| EstateSection::from_object("", group).keys)
        {
            section.keys.entry(key).or_insert(fact);
        }
        report_cluster_conflicts(self.inventory, group, section, self.notes);
    }

    pub(super) fn add_replicas(&mut self) {
        let mut differences = Vec::new();
        for group in &self.availability_groups {
            let name = group.resource.name();
            if let Some(primary) = group.assumed_primary {
                self.notes.push_assumption(format!(
                    "the primary of `{name}` is still `{primary}`, on which the script creates it"
                ));
            }
            let writer = group.writer(self.inventory);
            differences.extend(writer.sections());
            let releases = group.releases(self.inventory, self.sql_server);
            for (replica, release) in group.replicas.iter().zip(releases) {
                let mut section = EstateSection::from_object("[[replica]]", replica.imported_replica);
                section.keys.remove("name");
                section.set_text("availability-group", Some(name));
                let (stated, renamed) = (replica.imported_replica.name(), replica.name_after_node());
                if let Some(renamed) = &renamed {
                    self.notes.push_assumption(format!(
                        "replica `{stated}` of `{name}` has an earlier name of its node; the estate calls \
                         it `{renamed}`, but REPLICA ON needs `{stated}`"
                    ));
                }
                section.set_text("replica-server-name", renamed.as_deref().or(Some(stated)));
                section.set_text("availability-mode", Some(replica.availability_and_failover_mode[0]));
                section.set_text("failover-mode", Some(replica.availability_and_failover_mode[1]));
                section.set_text("sql-server", release.map(|release| release.ssis_names().name));
                section.mark_unknown_if_missing(&["synchronization-state"]);
                let instance = self.inventory.get(ObjectKind::Instance, &[stated]);
                section.set_text("product-version", instance.and_then(|one| one.text_fact("ProductVersion")));
                section.stated_if_empty = &["log-backups", "log-backup-jobs", "granted-to-system"];
                if replica.has_service_with_account(self.inventory) {
                    section.keys.remove("account");
                }
                writer.complete_replica(stated, &mut section);
                self.toml_sections.push(section);
            }
        }
        self.toml_sections.extend(differences);
    }
}

/// Reports where the cluster and SQL Server disagree about an availability group, and whether its failover
/// order is unknown. Possible owners that bar a partner are kept in `section`.
fn report_cluster_conflicts(
    inventory: &Inventory,
    group: &ResolvedAvailabilityGroup<'_>,
    section: &mut EstateSection,
    notes: &mut Notes,
) {
    let (resource, name) = (group.resource, group.resource.name());
    let automatic: Vec<&ResolvedReplica<'_>> =
        group.replicas.iter().filter(|replica| replica.has_automatic_failover).collect();
    let preferred = preferred_owners(inventory, resource);
    let is_in = |nodes: &[String], replica: &ResolvedReplica<'_>| {
        nodes.iter().any(|node| same_name(node, replica.host_name()))
    };
    if automatic.len() > 2 && !automatic.iter().all(|replica| is_in(preferred, replica)) {
        notes.push_assumption(format!(
            "the automatic replicas of `{name}` take over in the order of their names; the output of \
             Get-ClusterGroup | Get-ClusterOwnerNode tells"
        ));
    }
    let Some(owner) = role_of_resource(inventory, resource).and_then(|role| role.text_fact("owner-node"))
    else {
        return;
    };
    if let Some(primary) = group
        .primary_replica()
        .filter(|replica| replica.clustered_instance.is_none() && !same_name(replica.host_name(), owner))
    {
        let text = format!(
            "the primary of `{name}` is `{}` here, but its role is on `{owner}`, which the estate has; \
             export both at the same time",
            primary.imported_replica.name()
        );
        return notes.push_unreliable_data_finding(&primary.imported_replica.at, text);
    }
    let Some(owners) = resource.list_fact("possible-owners") else { return };
    let fails_over = automatic.iter().any(|replica| same_name(replica.host_name(), owner));
    let is_ready = |replica: &ResolvedReplica<'_>| {
        replica.imported_replica.text_fact("synchronization-state") == Some("SYNCHRONIZED")
    };
    let lacks_partner =
        fails_over && automatic.iter().any(|replica| is_ready(replica) && !is_in(owners, replica));
    let allowed: BTreeSet<String> = automatic
        .iter()
        .filter(|_| fails_over)
        .map(|replica| replica.host_name())
        .chain([owner])
        .map(folded)
        .collect();
    // Windows lists every node when no possible owners have been set.
    let has_other = owners.len() < inventory.objects_of_kind(ObjectKind::Node).len()
        && group.replicas.iter().all(|replica| replica.clustered_instance.is_none())
        && owners.iter().any(|node| !allowed.contains(&folded(node)));
    if lacks_partner {
        section.set_value("possible-owners", FactValue::List(owners.to_vec()));
        let text = format!(
            "the possible owners of `{name}` ({}) lack a synchronized automatic partner, so they were set \
             by hand",
            owners.join(", ")
        );
        notes.push_stated_fault(&resource.facts["possible-owners"].at, text);
    } else if has_other {
        let text = format!(
            "the possible owners of `{name}` ({}) do not follow from the modes of its replicas, so they \
             were set by hand; they hold until SQL Server sets them at the next failover or change of mode, \
             and the estate does not have them",
            owners.join(", ")
        );
        notes.push_unreliable_data_finding(&resource.facts["possible-owners"].at, text);
    }
}
