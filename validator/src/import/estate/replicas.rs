//! Writes availability groups: the keys of their resources, and their `[[replica]]` tables.

use std::collections::BTreeSet;

use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode};

use super::Draft;
use super::roles::type_of;
use super::section::Section;
use crate::import::inventory::{Inventory, Setting, Thing};
use crate::import::notes::Notes;
use crate::import::record::Kind;
use crate::import::replicas::{MODES, PRIMARY, keyword};
use crate::words::names::{self, computer, folded, same_name};
use crate::words::resource_types::ResourceType;

/// The replicas of one availability group, each of which has its instance in the cluster.
pub(super) struct Replicas<'a> {
    resource: &'a Thing,
    /// The facts of the group itself.
    group: Option<&'a Thing>,
    /// The replicas in failover order, as far as that is known.
    replicas: Vec<Replica<'a>>,
}

struct Replica<'a> {
    thing: &'a Thing,
    /// The keywords of its availability mode and its failover mode.
    modes: [&'static str; 2],
    is_automatic: bool,
    /// The SQL Server resource, if it is a failover cluster instance.
    clustered: Option<&'a Thing>,
}

impl Replica<'_> {
    fn host(&self) -> &str {
        host(self.thing.name())
    }
}

fn host(server_name: &str) -> &str {
    computer(server_name.split('\\').next().unwrap_or(server_name))
}

/// Returns the availability groups whose replicas can be written, and reports a finding for each of the others.
pub(super) fn resolve<'a>(inventory: &'a Inventory, notes: &mut Notes) -> Vec<Replicas<'a>> {
    let things = inventory.all(Kind::Replica);
    let groups = things.chunk_by(|a, b| same_name(a.owner(), b.owner()));
    let resolved = groups.filter_map(|things| {
        let name = things[0].owner();
        let finding = |why: String| {
            notes.find(&things[0].at, format!("the replicas of `{name}` are not imported: {why}"));
        };
        resolve_group(inventory, name, things).map_err(finding).ok()
    });
    resolved.collect()
}

fn resolve_group<'a>(
    inventory: &'a Inventory,
    name: &str,
    things: &[&'a Thing],
) -> Result<Replicas<'a>, String> {
    let is_group = |one: &&Thing| one.has("group") && type_of(one) == Some(ResourceType::AvailabilityGroup);
    let of_role = || {
        let mut groups = inventory.all(Kind::Resource).into_iter().filter(is_group);
        groups.find(|one| one.text("group").is_some_and(|role| same_name(role, name)))
    };
    let resource = inventory.get(Kind::Resource, &[name]).filter(is_group).or_else(of_role).ok_or(
        "the cluster has no availability group of that name; import them together with the output of Get-ClusterResource",
    )?;
    let mut replicas = things.iter().map(|thing| replica(inventory, thing)).collect::<Result<Vec<_>, _>>()?;
    let preferred = preferred_owners(inventory, resource);
    replicas.sort_by_key(|one| {
        preferred.iter().position(|node| same_name(node, one.host())).unwrap_or(preferred.len())
    });
    Ok(Replicas { resource, group: inventory.get(Kind::AvailabilityGroup, &[name]), replicas })
}

fn role_of<'a>(inventory: &'a Inventory, resource: &Thing) -> Option<&'a Thing> {
    inventory.get(Kind::Group, &[resource.text("group")?])
}

fn preferred_owners<'a>(inventory: &'a Inventory, resource: &Thing) -> &'a [String] {
    role_of(inventory, resource).and_then(|role| role.list("preferred-owners")).unwrap_or_default()
}

fn replica<'a>(inventory: &'a Inventory, thing: &'a Thing) -> Result<Replica<'a>, String> {
    let [availability, failover] = MODES.map(|key| thing.text(key).unwrap_or_default());
    let ((availability, _), (failover, mode)) = keyword(availability, AvailabilityMode::NAMED)
        .zip(keyword(failover, FailoverMode::NAMED))
        .ok_or_else(|| format!("a mode of `{}` is not known", thing.name()))?;
    let host = host(thing.name());
    let clustered = match inventory.get(Kind::Node, &[host]) {
        Some(_) => None,
        None => Some(clustered_instance(inventory, host).ok_or_else(|| {
            format!("`{host}` is no node and no failover cluster instance in these files; add the file of collect.ps1")
        })?),
    };
    Ok(Replica {
        thing,
        modes: [availability, failover],
        is_automatic: mode == FailoverMode::Automatic,
        clustered,
    })
}

/// Finds the SQL Server resource with a virtual name, by its property or else by the network name in its role.
fn clustered_instance<'a>(inventory: &'a Inventory, host: &str) -> Option<&'a Thing> {
    let resources = inventory.all(Kind::Resource);
    let is_its_name = |one: &&&Thing| {
        let by_setup = || {
            [host.to_owned(), format!("SQL Network Name ({host})")]
                .iter()
                .any(|name| same_name(name, one.name()))
        };
        type_of(one) == Some(ResourceType::NetworkName)
            && one.text("dns-name").map_or_else(by_setup, |name| same_name(name, host))
    };
    let role = resources.iter().find(is_its_name).and_then(|name| name.text("group"));
    resources
        .iter()
        .copied()
        .filter(|one| one.has("group") && type_of(one) == Some(ResourceType::SqlServer))
        .find(|sql| {
            sql.text("virtual-server-name").map_or(sql.text("group") == role, |name| same_name(name, host))
        })
}

impl Replicas<'_> {
    fn primary(&self) -> Option<&Replica<'_>> {
        let name = self.group?.text(PRIMARY)?;
        self.replicas.iter().find(|one| same_name(one.thing.name(), name))
    }
}

impl Draft<'_> {
    /// Takes the owner node of a role from its primary replica, where no file of the cluster has it.
    pub(super) fn add_primary_node(&self, role: &Thing, section: &mut Section) {
        let mut groups = self.replicas.iter();
        let group = groups
            .find(|group| group.resource.text("group").is_some_and(|name| same_name(name, role.name())));
        let primary = group
            .and_then(Replicas::primary)
            .filter(|one| one.clustered.is_none() && !role.has("owner-node"));
        section.put_text("owner-node", primary.map(Replica::host));
    }

    /// Takes the names of a failover cluster instance from the replica that it hosts, where no file of the cluster has them.
    pub(super) fn add_names_of_instance(&self, sql: &Thing, section: &mut Section) {
        let mut replicas = self.replicas.iter().flat_map(|group| &group.replicas);
        let Some(replica) = replicas.find(|one| one.clustered.is_some_and(|of| of.name() == sql.name()))
        else {
            return;
        };
        let instance =
            names::instance(replica.thing.name().split_once('\\').map_or("", |(_, instance)| instance));
        for (key, name) in [("virtual-server-name", replica.host()), ("instance-name", instance)] {
            section.put_text(key, Some(name).filter(|_| !sql.has(key)));
        }
    }

    /// Omits the owner lists of an availability group, because SQL Server rewrites them at every failover.
    pub(super) fn add_availability_group(&mut self, resource: &Thing, section: &mut Section) {
        section.needs(&["lease-timeout"]);
        let has_owners = section.keys.remove("possible-owners").is_some();
        let Some(group) = self.replicas.iter().find(|group| group.resource.name() == resource.name()) else {
            let owners = if has_owners {
                ", and its owners are left out because SQL Server sets them at each failover"
            } else {
                ""
            };
            self.notes.remarks.push(format!(
                "the replicas of the availability group `{}` are not known{owners}; add the result of `callboard import --query`",
                resource.name()
            ));
            return;
        };
        section.put("possible-owners", Setting::LeftOut);
        for (key, fact) in group.group.into_iter().flat_map(|group| Section::of("", group).keys) {
            section.keys.entry(key).or_insert(fact);
        }
        compare_with_cluster(self.inventory, group, self.notes);
    }

    pub(super) fn add_replicas(&mut self) {
        for group in &self.replicas {
            for replica in &group.replicas {
                let mut section = Section::of("[[replica]]", replica.thing);
                section.keys.remove("name");
                section.put_text("availability-group", Some(group.resource.name()));
                section.put_text("replica-server-name", Some(replica.thing.name()));
                section.put_text("availability-mode", Some(replica.modes[0]));
                section.put_text("failover-mode", Some(replica.modes[1]));
                section.needs(&["synchronization-state"]);
                self.sections.push(section);
            }
        }
    }
}

/// Reports conflicts between the cluster's and SQL Server's view of a group, and facts that both lack.
fn compare_with_cluster(inventory: &Inventory, group: &Replicas<'_>, notes: &mut Notes) {
    let (resource, name) = (group.resource, group.resource.name());
    let automatic: Vec<&Replica<'_>> = group.replicas.iter().filter(|one| one.is_automatic).collect();
    let preferred = preferred_owners(inventory, resource);
    let is_in = |nodes: &[String], one: &Replica<'_>| nodes.iter().any(|node| same_name(node, one.host()));
    if automatic.len() > 2 && !automatic.iter().all(|one| is_in(preferred, one)) {
        notes.assume(format!(
            "the automatic replicas of `{name}` take over in the order of their names; the output of Get-ClusterGroup | Get-ClusterOwnerNode tells"
        ));
    }
    let Some(owner) = role_of(inventory, resource).and_then(|role| role.text("owner-node")) else { return };
    if let Some(primary) =
        group.primary().filter(|one| one.clustered.is_none() && !same_name(one.host(), owner))
    {
        let text = format!(
            "the primary of `{name}` is `{}` here, but its role is on `{owner}`, which the estate has; export both at the same time",
            primary.thing.name()
        );
        return notes.doubt(&primary.thing.at, text);
    }
    let Some(owners) = resource.list("possible-owners") else { return };
    let fails_over = automatic.iter().any(|one| same_name(one.host(), owner));
    let is_ready = |one: &Replica<'_>| one.thing.text("synchronization-state") == Some("SYNCHRONIZED");
    let lacks_partner = fails_over && automatic.iter().any(|one| is_ready(one) && !is_in(owners, one));
    let allowed: BTreeSet<String> =
        automatic.iter().filter(|_| fails_over).map(|one| one.host()).chain([owner]).map(folded).collect();
    // Windows lists every node when no possible owners have been set.
    let has_other = owners.len() < inventory.all(Kind::Node).len()
        && group.replicas.iter().all(|one| one.clustered.is_none())
        && owners.iter().any(|node| !allowed.contains(&folded(node)));
    if lacks_partner || has_other {
        let text = format!(
            "the possible owners of `{name}` ({}) do not follow from the modes of its replicas, so they were set by hand; they hold until SQL Server sets them at the next failover or change of mode, and the estate does not have them",
            owners.join(", ")
        );
        notes.doubt(&resource.facts["possible-owners"].at, text);
    }
}
