//! The table of verbs: the faults and commands that scripts, what-ifs and sweeps can use. A verb with its
//! arguments is an [`Action`].

use super::availability_group::ModeChange;
use super::effect::SettingSideEffects;
use super::fault_class::FaultClass;
use super::ids::*;
use super::network::LinkSelection;
use super::object::Object;
use super::time::Millis;

/// The kind of object that the `target` of a script verb (a fault or command) names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TargetKind {
    /// The script verb takes no target.
    None,
    /// The script verb applies to a node.
    Node,
    /// The script verb applies to a group, or to a resource that stands for its group.
    Group,
    /// The script verb applies to a resource.
    Resource,
    /// The script verb applies to a resource or a group.
    ResourceOrGroup,
    /// The script verb applies to a resource, or to a service on the node given with `node`.
    Service,
    /// The script verb applies to a client.
    Client,
    /// The script verb applies to a node or a cluster network.
    Network,
    /// The script verb applies to the cluster, a node, a group or a resource.
    Anything,
    /// The script verb applies to a file, given by its path.
    Path,
    /// The script verb applies to a site.
    Site,
    /// The script verb applies to a database of an availability group.
    Database,
}

/// One row of the table of script verbs (faults and commands): name, arguments and meaning.
#[derive(Debug, Clone, Copy)]
pub struct VerbInfo {
    /// The script verb that this table row describes.
    pub verb: Verb,
    /// The keyword of the fault or command in scenario files, such as `node-power-off`.
    pub name: &'static str,
    /// The kind of object, such as a node or group, that the fault or command applies to.
    pub target: TargetKind,
    /// The keys that a script step with this verb must have, besides `target`.
    pub required: &'static [&'static str],
    /// The keys that a script step with this verb may have.
    pub optional: &'static [&'static str],
    /// A description of the script verb (a fault or command) for users.
    pub meaning: &'static str,
    /// If the script verb is a fault: its category, and the ids of the documented rules that describe it.
    pub fault: Option<(FaultClass, &'static [&'static str])>,
}

/// Defines [`Verb`] and [`VERBS`] from rows of the form
/// `Verb "name" target-kind [required], [optional], "meaning", fault-class [rules];`.
macro_rules! verbs {
    (@fault) => { None };
    (@fault $class:ident $rules:expr) => { Some((FaultClass::$class, &$rules)) };
    ($($verb:ident $name:literal $target:ident $required:expr, $optional:expr, $meaning:literal
        $(, $class:ident $rules:expr)?;)*) => {
        /// A fault or command of a script, without its arguments.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs, reason = "`VERBS` holds each verb's meaning")]
        pub enum Verb {
            $($verb,)*
        }

        /// The table of all script verbs (faults and commands), in declaration order.
        pub const VERBS: &[VerbInfo] = &[$(VerbInfo {
            verb: Verb::$verb, name: $name, target: TargetKind::$target,
            required: &$required, optional: &$optional, meaning: $meaning,
            fault: verbs!(@fault $($class $rules)?),
        }),*];
    };
}

verbs! {
    NodePowerOff "node-power-off" Node [], ["lasts"],
        "the node loses power; the other nodes detect it by missed heartbeats",
        Nodes ["wsfc:W-HB-02"];
    NodeStop "node-stop" Node [], ["how"],
        "stops a node cleanly: `how = \"cluster-service\"` (default; like Stop-ClusterNode, refused if quorum would be lost) or `\"shutdown\"` (Windows shuts down)";
    NodeStart "node-start" Node [], ["how"],
        "starts the node if it is off, then its Cluster service (Start-ClusterNode): `how = \"normal\"` (default), `\"force-quorum\"`, `\"prevent-quorum\"` or `\"clear-quarantine\"`";
    NodeReboot "node-reboot" Node [], [], "shuts Windows down and starts it again";
    Pause "pause" Node [], [],
        "pauses a node (Suspend-ClusterNode): it keeps its vote and its roles, but accepts no other roles";
    Resume "resume" Node [], ["failback", "node"],
        "resumes a paused node (Resume-ClusterNode): `failback = \"no\"`, `\"immediate\"` (drained roles return now) or `\"policy\"` (by each role's failback settings); for an availability group, data movement to its replica on `node`";
    Drain "drain" Node [], ["to", "force"],
        "pauses a node and moves its roles to `to`, or to the best possible node (Suspend-ClusterNode -Drain, 2012 and later); `force` stops roles that cannot move";
    NetworkCut "network-cut" Network [], ["between", "on", "how", "lasts"],
        "disconnects a cluster network or a node (`target`), or the link `between` two sides (nodes, sites or lists of them); `on` limits this to one network",
        Networks ["wsfc:W-HB-01"];
    NetworkHeal "network-heal" Network [], ["between", "on"],
        "reconnects what was cut; without `target` and `between`, everything";
    WitnessLoss "witness-loss" None [], ["lasts"], "no node can reach the witness",
        Witness ["wsfc:W-Q-11"];
    WitnessReturn "witness-return" None [], [],
        "the witness is reachable again; the cluster uses it after its next retry";
    ServiceKill "service-kill" Service [], ["node"],
        "the service crashes; the cluster detects it at the next health check",
        Services ["wsfc:W-GS-04"];
    ServiceHang "service-hang" Service [], ["node", "lasts"], "the process keeps running but stops responding",
        Hangs ["wsfc:W-GS-03"];
    DllHang "dll-hang" Resource [], [], "the next call to the resource DLL hangs",
        Hangs ["wsfc:W-HP-06"];
    DiskPathLoss "disk-path-loss" Resource [], ["node", "lasts"],
        "`node` loses its path to a disk; without `node`, every node does",
        Disks ["wsfc:W-DISK-02"];
    DiskCorrupt "disk-corrupt" Resource [], [], "the file system on a disk is damaged",
        Disks ["wsfc:W-DISK-03"];
    IpConflict "ip-conflict" Resource [], ["lasts"], "another computer uses the same IP address",
        Addresses ["wsfc:W-IP-01"];
    DnsLoss "dns-loss" None [], ["lasts"], "no DNS server answers",
        Directory ["wsfc:W-NN-01"];
    AdLoss "ad-loss" None [], ["lasts"], "no domain controller answers",
        Directory ["wsfc:W-NN-01"];
    Online "online" ResourceOrGroup [], [], "brings a role online, or a resource and its dependencies";
    Offline "offline" ResourceOrGroup [], [], "takes a role offline, or a resource and all that depend on it";
    Move "move" Group [], ["to"], "moves a role to a node, or to the best possible node";
    Fail "fail" Resource [], [], "the resource fails now, as after a failed health check",
        Resources ["wsfc:W-HP-05"];
    Restart "restart" Resource [], [], "takes a resource offline and brings it online again";
    Set "set" Anything ["property", "value"], ["node"],
        "changes a property of the running cluster, a node, a role or a resource; `property` is its key in the estate file";
    RegistryEdit "registry-edit" Node ["key"], ["value-name", "data"],
        "changes a registry value on one node; without `data` the value is deleted";
    FileEdit "file-edit" Path [], ["node", "from"],
        "replaces a file with the one in `from`; without `from` the file is deleted";
    CheckpointAdd "checkpoint-add" Resource ["key"], [],
        "adds a registry checkpoint to a resource, with the values on the owner node";
    CheckpointRemove "checkpoint-remove" Resource ["key"], [], "removes a registry checkpoint";
    PackageRun "package-run" Service ["package", "lasts"], ["node"],
        "starts a package through the SSIS service, on the node that runs the service";
    ClientList "client-list" Client ["store"], ["package"],
        "the client lists the packages in `store = \"msdb\"` or `\"file-system\"`; with `package`, it looks for that package";
    ClientLoad "client-load" Client ["store", "package"], [], "the client opens a package";
    ClientSave "client-save" Client ["store", "package"], [], "the client saves a package";
    Clock "clock" None ["time-of-day"], [], "sets the cluster's local time of day";
    NodeHang "node-hang" Node [], ["lasts"],
        "the whole machine hangs, as during a snapshot, and then resumes",
        Hangs ["wsfc:W-HB-02"];
    Failover "failover" Group [], ["to", "allow-data-loss"],
        "fails an availability group over in SQL Server, to the replica on `to` or the first synchronized one; `allow-data-loss` forces it";
    ServiceStart "service-start" Service [], ["node"],
        "starts a service that has stopped (Start-Service); for an availability group, its instances of SQL Server";
    SiteLoss "site-loss" Site [], [],
        "the nodes of a site lose power at the same moment, and so does a witness share that stands there",
        Sites ["wsfc:W-HB-02"];
    Repair "repair" Anything ["fault"], ["node"],
        "ends a `fault` that no other verb ends, such as `disk-path-loss`; `target` and `node` are those of the fault";
    DatabaseLoss "database-loss" Database [], ["node"],
        "a database of an availability group loses its files on the primary, whose instance goes on; `node` chooses among groups that have this name";
}

impl Verb {
    /// Returns this verb's row of [`VERBS`].
    pub fn info(self) -> &'static VerbInfo {
        &VERBS[self as usize]
    }

    /// Looks up a script verb by name.
    pub fn named(name: &str) -> Option<Verb> {
        VERBS.iter().find(|info| info.name == name).map(|info| info.verb)
    }
}

/// A fault or command of a script, with its arguments resolved to ids.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "`VERBS` holds each verb's meaning")]
pub enum Action {
    NodePowerOff(NodeId),
    NodeStop {
        node: NodeId,
        how: StopKind,
    },
    NodeStart {
        node: NodeId,
        how: StartKind,
    },
    NodeReboot(NodeId),
    NetworkCut(LinkSelection),
    NetworkHeal(LinkSelection),
    Pause(NodeId),
    Resume {
        node: NodeId,
        failback: Option<ResumeFailback>,
    },
    Drain {
        node: NodeId,
        to: Option<NodeId>,
        force: bool,
    },
    Clock {
        time_of_day: Millis,
    },
    WitnessLoss,
    WitnessReturn,
    ServiceKill(ServiceTarget),
    Fault(Fault),
    FaultEnds(Fault),
    OnlineResource(ResourceId),
    OnlineGroup(GroupId),
    OfflineResource(ResourceId),
    OfflineGroup(GroupId),
    Move {
        group: GroupId,
        to: Option<NodeId>,
    },
    Fail(ResourceId),
    Restart(ResourceId),
    RegistryEdit {
        node: NodeId,
        entry: EntryId,
        data: Option<DataId>,
    },
    FileEdit {
        file: FileId,
        content: Option<ContentId>,
    },
    CheckpointAdd(CheckpointId),
    CheckpointRemove(CheckpointId),
    PackageRun {
        service: ServiceTarget,
        package: PackageId,
        lasts: Millis,
    },
    Client {
        client: ClientId,
        request: Request,
    },
    Set(Setting),
    ClusterServiceKill(NodeId),
    /// A one-way network cut: the first side of a [`LinkSelection::Between`] stops receiving from the second,
    /// but not the reverse.
    OneWayCut(LinkSelection),
    /// A temporary fault that ends by itself after `lasts`. Sweeps (searches over all faults) use it.
    Interruption {
        fault: Box<Action>,
        lasts: Millis,
    },
    Failover {
        availability_group: ResourceId,
        to: Option<NodeId>,
        allow_data_loss: bool,
    },
    /// The command to resume data movement to the availability group replica on a node.
    ResumeReplica {
        availability_group: ResourceId,
        node: NodeId,
    },
    /// The command to change a mode of the availability group replica on a node. Modes are part of the
    /// simulation state, so the estate does not change.
    ModifyReplica {
        availability_group: ResourceId,
        node: NodeId,
        change: ModeChange,
    },
    ServiceStart(ServiceTarget),
    SiteLoss(SiteId),
    DatabaseLoss {
        availability_group: ResourceId,
        database: String,
    },
}

/// A change of a property on the running cluster, which switches the simulation to another version of the
/// estate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Setting {
    /// The cluster, node, group or resource whose property changes.
    pub of: SettingTarget,
    /// The key of the changed property in estate files.
    pub property: String,
    /// The new value of the changed cluster, node, group or resource property, as written in the scenario
    /// file.
    pub value: String,
    /// The ids of the estate's versions before and after this property change: one pair for each version that
    /// can be current when the change is made.
    pub next: Vec<(EstateId, EstateId)>,
    /// The side effects of the property change.
    pub side_effects: SettingSideEffects,
}

/// An object whose properties can be changed with `set`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are kinds of things")]
pub enum SettingTarget {
    Cluster,
    Node(NodeId),
    Group(GroupId),
    Resource(ResourceId),
}

/// The way in which a node's Cluster service is started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum StartKind {
    /// A plain `Start-ClusterNode`: joins a cluster, or forms one with a majority.
    #[default]
    Normal,
    /// `-ForceQuorum`: forms the cluster regardless of votes (`wsfc:W-Q-21`).
    ForceQuorum,
    /// `-PreventQuorum`: joins a running cluster, but never forms one (`wsfc:W-Q-22`).
    PreventQuorum,
    /// `-ClearQuarantine`: ends the node's quarantine first (`wsfc:W-NODE-10`).
    ClearQuarantine,
}

/// A fault that persists until a later script step ends it, if any does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "`VERBS` holds each verb's meaning")]
pub enum Fault {
    ServiceHang(ServiceTarget),
    ClusterServiceHang(NodeId),
    DllHang(ResourceId),
    DiskPathLoss { disk: ResourceId, node: Option<NodeId> },
    DiskCorrupt(ResourceId),
    IpConflict(ResourceId),
    DnsLoss,
    AdLoss,
    NodeHang(NodeId),
}

impl Fault {
    /// Returns the object that the fault affects, and the node if the fault names one as well.
    pub(crate) fn target(self) -> (Object, Option<NodeId>) {
        match self {
            Fault::ServiceHang(service) => (service.object(), None),
            Fault::ClusterServiceHang(node) | Fault::NodeHang(node) => (Object::Node(node), None),
            Fault::DllHang(resource) | Fault::DiskCorrupt(resource) | Fault::IpConflict(resource) => {
                (Object::Resource(resource), None)
            }
            Fault::DiskPathLoss { disk, node } => (Object::Resource(disk), node),
            Fault::DnsLoss | Fault::AdLoss => (Object::Cluster, None),
        }
    }

    /// Returns the script verb for this fault.
    pub fn verb(self) -> Verb {
        match self {
            Fault::ServiceHang(_) | Fault::ClusterServiceHang(_) => Verb::ServiceHang,
            Fault::DllHang(_) => Verb::DllHang,
            Fault::DiskPathLoss { .. } => Verb::DiskPathLoss,
            Fault::DiskCorrupt(_) => Verb::DiskCorrupt,
            Fault::IpConflict(_) => Verb::IpConflict,
            Fault::DnsLoss => Verb::DnsLoss,
            Fault::AdLoss => Verb::AdLoss,
            Fault::NodeHang(_) => Verb::NodeHang,
        }
    }
}

/// The way in which a node is stopped cleanly.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StopKind {
    /// `Stop-ClusterNode`: only the Cluster service stops. It is refused if the cluster would lose quorum
    /// (`wsfc:W-NODE-08`).
    ClusterService,
    /// The node's operating system shuts down.
    Shutdown,
    /// The node's operating system restarts.
    Reboot,
}

/// Whether drained groups return when their node is resumed (`wsfc:W-DRAIN-03`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ResumeFailback {
    /// The drained groups stay on their current nodes.
    No,
    /// The drained groups return to the resumed node at once.
    Immediate,
    /// The drained groups return to the resumed node according to their failback settings.
    Policy,
}

impl ResumeFailback {
    /// Every failback option of a resumed node, with its keyword in files and in the assumption
    /// `resume-failback`.
    pub const NAMED: [(&'static str, ResumeFailback); 3] = [
        ("no", ResumeFailback::No),
        ("immediate", ResumeFailback::Immediate),
        ("policy", ResumeFailback::Policy),
    ];
}

/// A Windows service, identified directly or by the resource that controls it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServiceTarget {
    /// The service or process behind a resource, on its owner node.
    Resource(ResourceId),
    /// A Windows service on one node.
    Service(ServiceId),
}

/// A client's request to the SSIS service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Request {
    /// The operation that the client requests: list, load or save.
    pub action: RequestAction,
    /// The kind of package store that the client's request goes to.
    pub store: StoreName,
    /// The SSIS package that the request names, if any.
    pub package: Option<PackageId>,
}

/// The operation of a client's [`Request`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are plain words")]
pub enum RequestAction {
    List,
    Load,
    Save,
}

/// The kind of package store that a client asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StoreName {
    /// The msdb database of SQL Server (`SqlServerFolder`).
    Msdb,
    /// A folder in the file system (`FileSystemFolder`).
    FileSystem,
}

impl ServiceTarget {
    fn object(self) -> Object {
        match self {
            ServiceTarget::Resource(resource) => Object::Resource(resource),
            ServiceTarget::Service(service) => Object::Service(service),
        }
    }
}

impl SettingTarget {
    /// Converts the cluster, node, group or resource whose property is set to a general [`Object`].
    pub fn object(self) -> Object {
        match self {
            SettingTarget::Cluster => Object::Cluster,
            SettingTarget::Node(node) => Object::Node(node),
            SettingTarget::Group(group) => Object::Group(group),
            SettingTarget::Resource(resource) => Object::Resource(resource),
        }
    }
}

impl Action {
    /// Returns the object that the action applies to, and the node if the action names one as well.
    pub fn target(&self) -> (Object, Option<NodeId>) {
        match *self {
            Action::NodePowerOff(node)
            | Action::NodeReboot(node)
            | Action::Pause(node)
            | Action::ClusterServiceKill(node) => (Object::Node(node), None),
            Action::NodeStop { node, .. } | Action::NodeStart { node, .. } => (Object::Node(node), None),
            Action::Resume { node, .. } | Action::Drain { node, .. } => (Object::Node(node), None),
            Action::Interruption { ref fault, .. } => fault.target(),
            Action::NetworkCut(ref reach) | Action::OneWayCut(ref reach) | Action::NetworkHeal(ref reach) => {
                (reach.object(), None)
            }
            Action::Clock { .. } | Action::WitnessLoss | Action::WitnessReturn | Action::SiteLoss(_) => {
                (Object::Cluster, None)
            }
            Action::ServiceKill(service) | Action::PackageRun { service, .. } => (service.object(), None),
            Action::Fault(fault) | Action::FaultEnds(fault) => fault.target(),
            Action::OnlineResource(resource) | Action::OfflineResource(resource) => {
                (Object::Resource(resource), None)
            }
            Action::Fail(resource) | Action::Restart(resource) => (Object::Resource(resource), None),
            Action::OnlineGroup(group) | Action::OfflineGroup(group) => (Object::Group(group), None),
            Action::Move { group, .. } => (Object::Group(group), None),
            Action::RegistryEdit { node, entry, .. } => (Object::Entry(entry), Some(node)),
            Action::FileEdit { file, .. } => (Object::File(file), None),
            Action::CheckpointAdd(checkpoint) | Action::CheckpointRemove(checkpoint) => {
                (Object::Checkpoint(checkpoint), None)
            }
            Action::Client { client, .. } => (Object::Client(client), None),
            Action::Set(ref setting) => (setting.of.object(), None),
            Action::Failover { availability_group, to, .. } => (Object::Resource(availability_group), to),
            Action::ResumeReplica { availability_group, node }
            | Action::ModifyReplica { availability_group, node, .. } => {
                (Object::Resource(availability_group), Some(node))
            }
            Action::ServiceStart(service) => (service.object(), None),
            Action::DatabaseLoss { availability_group, .. } => (Object::Resource(availability_group), None),
        }
    }

    /// Returns the script verb for this action.
    pub fn verb(&self) -> Verb {
        match self {
            Action::NodePowerOff(_) => Verb::NodePowerOff,
            Action::SiteLoss(_) => Verb::SiteLoss,
            Action::DatabaseLoss { .. } => Verb::DatabaseLoss,
            Action::NodeStop { .. } => Verb::NodeStop,
            Action::NodeStart { .. } => Verb::NodeStart,
            Action::NodeReboot(_) => Verb::NodeReboot,
            Action::Interruption { fault, .. } => fault.verb(),
            Action::NetworkCut(_) | Action::OneWayCut(_) => Verb::NetworkCut,
            Action::NetworkHeal(_) => Verb::NetworkHeal,
            Action::Pause(_) => Verb::Pause,
            Action::Resume { .. } | Action::ResumeReplica { .. } => Verb::Resume,
            Action::Failover { .. } => Verb::Failover,
            Action::ServiceStart(_) => Verb::ServiceStart,
            Action::Drain { .. } => Verb::Drain,
            Action::Clock { .. } => Verb::Clock,
            Action::WitnessLoss => Verb::WitnessLoss,
            Action::WitnessReturn => Verb::WitnessReturn,
            Action::ServiceKill(_) | Action::ClusterServiceKill(_) => Verb::ServiceKill,
            Action::Fault(fault) => fault.verb(),
            Action::FaultEnds(_) => Verb::Repair,
            Action::OnlineResource(_) | Action::OnlineGroup(_) => Verb::Online,
            Action::OfflineResource(_) | Action::OfflineGroup(_) => Verb::Offline,
            Action::Move { .. } => Verb::Move,
            Action::Fail(_) => Verb::Fail,
            Action::Restart(_) => Verb::Restart,
            Action::RegistryEdit { .. } => Verb::RegistryEdit,
            Action::FileEdit { .. } => Verb::FileEdit,
            Action::CheckpointAdd(_) => Verb::CheckpointAdd,
            Action::CheckpointRemove(_) => Verb::CheckpointRemove,
            Action::PackageRun { .. } => Verb::PackageRun,
            Action::Set(_) | Action::ModifyReplica { .. } => Verb::Set,
            Action::Client { request, .. } => match request.action {
                RequestAction::List => Verb::ClientList,
                RequestAction::Load => Verb::ClientLoad,
                RequestAction::Save => Verb::ClientSave,
            },
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn the_table_is_in_the_order_of_the_enumeration() {
        for (index, info) in VERBS.iter().enumerate() {
            assert_eq!(info.verb as usize, index, "{}", info.name);
            assert_eq!(Verb::named(info.name), Some(info.verb));
        }
    }
}
