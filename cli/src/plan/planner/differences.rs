//! The settings that are to change. What the desired estate does not tell stays as it is.

use std::collections::BTreeSet;

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{
    AVAILABLE_STORAGE, Description, Kind, LiveCluster, Refusal, Setting, Value, Volume, Witness,
};
use callboard_validator::words::names::same_name;

use super::step::holder_of;

pub(super) struct Differences<'a> {
    pub(super) current: &'a LiveCluster,
    pub(super) desired: LiveCluster,
    /// With the desired value. The settings of what is removed go with it.
    pub(super) wanted: Vec<(Setting, Value)>,
    pub(super) not_included: Vec<String>,
}

/// The settings of both, each once.
pub(super) fn settings_of_both(one: &LiveCluster, other: &LiveCluster) -> Vec<Setting> {
    let mut seen = BTreeSet::new();
    one.settings()
        .into_iter()
        .chain(other.settings())
        .filter(|setting| seen.insert(setting.identity()))
        .collect()
}

/// What a setting holds, also on a disk that is offline.
pub(super) fn stated(cluster: &LiveCluster, setting: &Setting) -> Value {
    cluster.description().content(setting).unwrap_or_else(|| cluster.read(setting))
}

/// Whether an estate says anything of a setting. To leave some keys out is to say nothing.
pub(super) fn tells(cluster: &LiveCluster, setting: &Setting) -> bool {
    cluster.knows(setting)
        && match setting {
            Setting::Owner(role) => {
                !same_name(role, AVAILABLE_STORAGE)
                    && !cluster.description().get(Kind::Role, role)["owner-node"].is_null()
            }
            Setting::Folder(volume, _) | Setting::File(volume, _) | Setting::Rights { volume, .. } => {
                cluster.description().lists_files(volume)
            }
            Setting::Other {
                key:
                    "" | "group-set" | "affinity-rule" | "resource-type" | "locked" | "maintenance-mode"
                    | "group-start-delay" | "nodes",
                ..
            } => true,
            Setting::Other { .. } => !cluster.read(setting).means(&Value::None),
            _ => true,
        }
}

impl<'a> Differences<'a> {
    pub(super) fn between(current: &'a LiveCluster, mut desired: LiveCluster) -> Result<Self, Refusal> {
        let mut not_included = Vec::new();
        let (old, new) = (current.read(&Setting::Witness), desired.read(&Setting::Witness));
        if let (true, Value::Witness(_, old), Value::Witness(_, new)) = (old.means(&new), &old, &new)
            && !same_name(old, new)
        {
            desired.rename(Kind::Resource, new, old)?;
            not_included.push(format!("Rename the witness {old} to {new}, if you want that name."));
        }
        let mut all = Differences { current, desired, wanted: Vec::new(), not_included };
        for setting in settings_of_both(&all.desired, current) {
            if all.is_wanted(&setting) {
                let to = stated(&all.desired, &setting);
                all.wanted.push((setting.clone(), to));
            }
            all.note_what_is_left(&setting);
        }
        all.note_untracked_keys();
        Ok(all)
    }

    /// Keys that follow from what is done to a cluster, and that an estate may state otherwise.
    fn note_untracked_keys(&mut self) {
        let (old, new) = (self.current.description(), self.desired.description());
        for (kind, key) in [
            (Kind::Node, "node-id"),
            (Kind::Role, "default-owner"),
            (Kind::Role, "persistent-state"),
            (Kind::Resource, "persistent-state"),
        ] {
            for name in new.names(kind) {
                let (from, to) = (&old.get(kind, &name)[key], &new.get(kind, &name)[key]);
                let is_default = from.is_null()
                    && (key == "node-id" || key == "persistent-state" && (*to == 1 || *to == true));
                if self.stays(kind, &name) && !to.is_null() && from != to && !is_default {
                    let hint = if key == "persistent-state" {
                        " To stop or start a resource, change its `state`."
                    } else {
                        ""
                    };
                    self.not_included
                        .push(format!("Check `{key}` of {name} afterwards: no step sets it to {to}.{hint}"));
                }
            }
        }
        for name in new.names(Kind::Node) {
            let recovery = |estate: &Description| -> Vec<String> {
                estate.get(Kind::Node, &name)["service"]
                    .as_array()
                    .into_iter()
                    .flatten()
                    .filter_map(|one| Some(format!("{} {}", one["name"], one.get("restart-service-after")?)))
                    .collect()
            };
            if self.stays(Kind::Node, &name) && recovery(old) != recovery(new) {
                self.not_included.push(format!("Set the recovery of the services on {name} yourself: no step changes `restart-service-after`."));
            }
        }
    }

    /// Whether a thing is in both estates. A resource of another type is another resource.
    pub(super) fn stays(&self, kind: Kind, name: &str) -> bool {
        let (old, new) = (self.current.description(), self.desired.description());
        let types = [old.type_of(name), new.type_of(name)];
        old.has(kind, name)
            && new.has(kind, name)
            && (kind != Kind::Resource || types.contains(&"") || same_name(types[0], types[1]))
    }

    /// The desired value of a setting that is to change.
    pub(super) fn target(&self, setting: &Setting) -> Option<&Value> {
        let (kind, identity) = (std::mem::discriminant(setting), setting.identity());
        self.wanted
            .iter()
            .find(|(one, _)| std::mem::discriminant(one) == kind && one.identity() == identity)
            .map(|(_, to)| to)
    }

    fn is_wanted(&self, setting: &Setting) -> bool {
        let (current, desired) = (self.current, &self.desired);
        let (kind, name) = holder_of(setting);
        let (from, to) = (stated(current, setting), stated(desired, setting));
        let (differs, stays) = (!from.means(&to), self.stays(kind, name));

        tells(desired, setting)
            && match setting {
                Setting::Resource(disk) if self.is_former_witness(disk) => true,
                Setting::Node(_)
                | Setting::Role(_)
                | Setting::Resource(_)
                | Setting::Other { key: "", .. } => differs,
                _ if !desired.description().has(kind, name) => false,
                _ if kind == Kind::Role
                    && !stays
                    && current.read(&Setting::Role(name.to_owned())) == Value::PRESENT =>
                {
                    false
                }
                // These come with the thing.
                Setting::Other { .. } if !stays => false,
                Setting::Property(_, property) if !stays => {
                    !desired.description().get(kind, name)[property.key].is_null()
                        || !property.has_default() && to != Value::None
                }
                _ if !stays => kind != Kind::Node && !to.means(&Value::None),
                Setting::Owner(_) if desired.description().get(kind, name)["Placed"] == true => differs,
                // Which address of a name is online follows from where its role is.
                Setting::State(_) if is_alternative(desired, name) && is_alternative(current, name) => false,
                Setting::Property(_, property) if property.key == "network" => {
                    network_of(current, name) != network_of(desired, name)
                }
                Setting::PossibleOwners(_) => self.owners_differ(name, differs) || !current.knows(setting),
                Setting::Other { key: "nodes", .. } => {
                    self.members(current, name) != self.members(desired, name)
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
                    differs && current.description().packages(volume, path).is_empty()
                }
                Setting::Rights { volume, path, .. }
                    if stated(desired, &Setting::Folder(volume.clone(), path.clone())) == Value::None =>
                {
                    false
                }
                Setting::ServiceAccount { node, service }
                    if current.service(node, service).is_err() || to == Value::None =>
                {
                    false
                }
                _ => differs || !current.knows(setting),
            }
    }

    /// A disk that leaves its role when another witness is set.
    fn is_former_witness(&self, disk: &str) -> bool {
        let is_it = |cluster: &LiveCluster| matches!(cluster.read(&Setting::Witness), Value::Witness(Witness::Disk | Witness::DiskOnly, name) if same_name(&name, disk));
        is_it(self.current) && !is_it(&self.desired)
    }

    /// Without a list, the possible owners follow the nodes.
    fn owners_differ(&self, resource: &str, lists_differ: bool) -> bool {
        let is_open = self.current.description().get(Kind::Resource, resource)["possible-owners"].is_null();
        let wanted = self.desired.read(&Setting::PossibleOwners(resource.to_owned())).names();
        if is_open { wanted.len() < self.desired.estate().cluster.nodes.len() } else { lists_differ }
    }

    /// The nodes of a network that are in both estates.
    fn members(&self, of: &LiveCluster, network: &str) -> BTreeSet<String> {
        let cluster = &of.estate().cluster;
        let nodes = cluster
            .networks
            .iter()
            .filter(|one| same_name(&one.name, network))
            .flat_map(|one| one.nodes.iter());
        nodes
            .map(|node| cluster.nodes[node].name.to_lowercase())
            .filter(|node| self.stays(Kind::Node, node))
            .collect()
    }

    fn note_what_is_left(&mut self, setting: &Setting) {
        let (old, new) = (self.current.description(), self.desired.description());
        let is_left = |volume: &Volume| {
            self.stays(volume.kind(), volume.name())
                && new.content(setting).is_none()
                && self.target(setting).is_none()
        };
        let note = match setting {
            Setting::Folder(volume, path) | Setting::File(volume, path) if is_left(volume) => {
                format!("Delete {path} on {} when nobody needs it.", volume.name())
            }
            Setting::Folder(volume, path)
                if new.packages(volume, path).iter().any(|one| !old.packages(volume, path).contains(one)) =>
            {
                format!("Copy the packages that you need to {path}.")
            }
            Setting::Node(node) if !old.has(Kind::Node, node) => format!(
                "Before you start, set up {node} as the desired estate has it, and run Test-Cluster with it."
            ),
            Setting::ServiceAccount { node, service }
                if old.has(Kind::Node, node)
                    && self.current.service(node, service).is_err()
                    && stated(&self.desired, setting) != Value::None =>
            {
                format!(
                    "When you install {service} on {node}, let it log on as {}.",
                    self.desired.read(setting)
                )
            }
            _ => return,
        };
        self.not_included.push(note);
    }
}

fn is_alternative(cluster: &LiveCluster, resource: &str) -> bool {
    let estate = cluster.estate();
    cluster.resource(resource).is_ok_and(|id| {
        estate.is_alternative(id) && matches!(estate.resources[id].kind, ResourceKind::IpAddress { .. })
    })
}

fn network_of(cluster: &LiveCluster, address: &str) -> Option<String> {
    let ResourceKind::IpAddress { network } =
        cluster.estate().resources[cluster.resource(address).ok()?].kind
    else {
        return None;
    };
    Some(cluster.estate().cluster.networks[network?].name.to_lowercase())
}
