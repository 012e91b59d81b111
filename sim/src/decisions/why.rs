//! Explains what keeps a node, group or resource in its current state. How it got there is in the trace.

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::status::{self, GroupStatus};
use crate::decisions::{quorum, ssis, start_failures};
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::ids::*;
use crate::model::object::Object;
use crate::model::resource::{MaintenanceMode, ResourceKind};
use crate::model::service::StartType;
use crate::model::states::{NodeStatus, ResourceState};
use crate::model::unknown::UnknownFact;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{ClusterService, Machine, World};

/// One reason why an object is in its current state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StateReason {
    /// The explanation of the object's state, as a phrase for users.
    pub text: String,
    /// The ids of the documented rules behind the explanation.
    pub rules: &'static [&'static str],
}

/// Lists the reasons why a node, group or resource is in its current state. The list is empty if nothing is
/// wrong.
pub fn reasons_for_state(estate: &Estate, world: &World, subject: Subject) -> Vec<StateReason> {
    let mut collector = StateReasonCollector { estate, world, reasons: Vec::new() };
    match subject {
        Subject::Node(node) => collector.explain_node(node),
        Subject::Group(group) => collector.explain_group(group),
        Subject::Resource(resource) => collector.explain_resource(resource),
    }
    collector.reasons
}

struct StateReasonCollector<'a> {
    estate: &'a Estate,
    world: &'a World,
    reasons: Vec<StateReason>,
}

impl StateReasonCollector<'_> {
    fn add_reason_if(&mut self, holds: bool, text: impl Into<String>, rules: &'static [&'static str]) {
        if holds {
            self.reasons.push(StateReason { text: text.into(), rules });
        }
    }

    fn add_reason(&mut self, reason: Reason) {
        self.add_reason_if(true, reason.to_string(), reason.rules());
    }

    fn node_name(&self, node: NodeId) -> &str {
        &self.estate.cluster.nodes[node].name
    }

    fn explain_node(&mut self, node: NodeId) {
        let (state, is_member) = (&self.world.nodes[node], self.world.view.contains(node));
        let runs = state.machine == Machine::On;
        self.add_reason_if(state.machine == Machine::Off, "the machine is off", &["wsfc:W-NODE-04"]);
        let is_frozen = self.world.links.frozen_nodes.contains(node);
        self.add_reason_if(runs && is_frozen, "the machine hangs", &[]);
        self.add_reason_if(runs && !is_frozen && state.cut_off, "none of its network adapters works", &[]);
        self.add_reason_if(state.machine == Machine::Booting, "Windows is starting", &[]);
        if let Some(until) = state.quarantined_until.filter(|until| *until > self.world.now) {
            self.add_reason_if(
                true,
                format!("it is quarantined until {}", until.human_readable()),
                &["wsfc:W-NODE-10"],
            );
        }
        let restarts = self.world.queue.has(|event| event == Event::ClusterServiceRestartDue(node));
        if runs && state.cluster == ClusterService::Stopped {
            match status::find_cluster_service(self.estate, node).map(|service| service.start_type) {
                Some(StartType::Disabled) => self.add_reason(Reason::ClusterServiceDisabled),
                Some(StartType::Manual) if !restarts => self.add_reason(Reason::ClusterServiceManual),
                _ => {}
            }
        }
        let (text, rules): (_, &'static [&'static str]) = match state.cluster {
            ClusterService::Stopped if restarts => {
                ("its Cluster service has ended, and Windows has not restarted it yet", &["wsfc:W-NODE-05"])
            }
            ClusterService::Stopped => ("its Cluster service is not running", &["wsfc:W-NODE-04"]),
            ClusterService::Joining => {
                ("its Cluster service is looking for a cluster to join", &["wsfc:W-NODE-03"])
            }
            ClusterService::Waiting => {
                ("its Cluster service is waiting for quorum", &["wsfc:W-NODE-05", "wsfc:W-Q-19"])
            }
            ClusterService::Stopping(_) => ("its Cluster service is stopping", &["wsfc:W-NODE-07"]),
            ClusterService::Member => ("it was removed from cluster membership", &["wsfc:W-NODE-04"]),
        };
        let is_not_running_member = state.cluster != ClusterService::Member || !is_member;
        self.add_reason_if(runs && is_not_running_member, text, rules);
        let is_down_undetected = is_member && !self.world.is_alive(node);
        self.add_reason_if(
            is_down_undetected,
            "it is down, but the other nodes have not detected that yet",
            &["wsfc:W-HB-01", "wsfc:W-HB-02"],
        );
        self.add_reason_if(state.hung, "its Cluster service is not responding", &["wsfc:W-NODE-12"]);
        self.add_reason_if(
            state.paused,
            "it is paused, so it keeps its roles but accepts no others",
            &["wsfc:W-NODE-06"],
        );
        let status = state.status;
        let text = format!("its status is {}", status.name());
        self.add_reason_if(status != NodeStatus::Normal, text, &["wsfc:W-NODE-02"]);
    }

    fn explain_group(&mut self, group: GroupId) {
        self.explain_owner_node(group);
        let state = &self.world.groups[group];
        if let Some(moving) = state.moving {
            let text = format!("it is moving to {}", self.node_name(moving.to));
            self.add_reason_if(true, text, &["wsfc:W-MOVE-01"]);
        }
        self.add_reason_if(
            state.unmonitored,
            "its virtual machines keep running unmonitored",
            &["wsfc:W-NODE-09"],
        );
        self.add_reason_if(
            !state.persistent,
            "it is set to stay offline (PersistentState 0)",
            &["wsfc:W-START-06"],
        );
        for status in GroupStatus::of(self.estate, self.world, group) {
            self.explain_group_status(status);
        }
        for resource in &self.estate.groups[group].resources {
            self.explain_resource_in_group(*resource);
        }
    }

    /// Adds the problems of one resource to the explanation of its group's state.
    fn explain_resource_in_group(&mut self, resource: ResourceId) {
        let (name, state) = (&self.estate.resources[resource].name, self.world.resources[resource].state);
        let mut own = StateReasonCollector { estate: self.estate, world: self.world, reasons: Vec::new() };
        let is_online = state == ResourceState::Online;
        if is_online {
            own.explain_problems_while_online(resource);
        } else {
            own.explain_start_failures(resource);
        }
        own.explain_resource_faults(resource);
        own.explain_maintenance_mode(resource);
        let subject = format!("{name} is {}", state.name());
        self.add_reason_if(!is_online && own.reasons.is_empty(), &subject, &["wsfc:W-GRP-01"]);
        for StateReason { text, rules } in own.reasons {
            self.add_reason_if(true, format!("{subject}; {text}"), rules);
        }
    }

    fn explain_group_status(&mut self, status: GroupStatus) {
        let (text, rules): (_, &'static [&'static str]) = match status {
            GroupStatus::Locked => ("one of its resources is locked", &["wsfc:W-RES-13"]),
            GroupStatus::QueuedForMove => {
                ("it is queued to move off the draining node", &["wsfc:W-DRAIN-01"])
            }
            GroupStatus::WaitingToStart => {
                ("it is queued to come online", &["wsfc:W-START-01", "wsfc:W-START-02"])
            }
            GroupStatus::AntiAffinityConflict => {
                ("enforced anti-affinity with another role keeps it offline", &["wsfc:W-PLC-10"])
            }
        };
        self.add_reason_if(true, text, rules);
    }

    fn explain_owner_node(&mut self, group: GroupId) {
        let owner = self.world.groups[group].owner;
        let name = self.node_name(owner).to_owned();
        let (is_member, works) = (self.world.view.contains(owner), self.world.is_alive(owner));
        self.add_reason_if(
            self.world.view.is_empty(),
            "the cluster is down because it has no quorum",
            &["wsfc:W-Q-01"],
        );
        let lost = !is_member && !self.world.view.is_empty();
        self.add_reason_if(
            lost,
            format!("its owner node {name} is not a cluster member"),
            &["wsfc:W-NODE-04"],
        );
        let text = format!("its owner node {name} is down, but the other nodes have not detected that yet");
        self.add_reason_if(is_member && !works, text, &["wsfc:W-HB-01", "wsfc:W-HB-02"]);
        self.explain_unreachable_owner(owner);
        let paused = is_member && self.world.nodes[owner].paused;
        self.add_reason_if(
            paused,
            format!("its owner node {name} is paused, so nothing can come online there"),
            &["wsfc:W-NODE-06"],
        );
    }

    /// Adds to the explanation of a state that the owner node is running but unreachable, if that is so.
    fn explain_unreachable_owner(&mut self, owner: NodeId) {
        let how = if self.world.links.frozen_nodes.contains(owner) { "hangs" } else { "has no network" };
        let text = format!("its owner node {} {how}", self.node_name(owner));
        self.add_reason_if(self.world.is_alive(owner) && self.world.nodes[owner].cut_off, text, &[]);
    }

    fn explain_resource(&mut self, resource: ResourceId) {
        match self.world.resources[resource].state {
            ResourceState::Online => self.explain_online_resource(resource),
            _ => self.explain_resource_not_online(resource),
        }
        self.explain_resource_faults(resource);
        let is_locked = self.estate.resources[resource].locked;
        self.add_reason_if(is_locked, "it is locked", &["wsfc:W-RES-13"]);
        self.explain_maintenance_mode(resource);
    }

    fn explain_maintenance_mode(&mut self, resource: ResourceId) {
        let maintenance = self.world.resources[resource].maintenance != MaintenanceMode::Off;
        self.add_reason_if(maintenance, "it is in maintenance mode", &["wsfc:W-RES-14"]);
    }

    fn explain_online_resource(&mut self, resource: ResourceId) {
        let owner = self.world.owner_of(self.estate, resource);
        let name = self.node_name(owner).to_owned();
        let gone = !self.world.is_alive(owner);
        let text = format!("its owner node {name} is down, but the other nodes have not detected that yet");
        self.add_reason_if(gone, text, &["wsfc:W-HB-01", "wsfc:W-HB-02"]);
        self.explain_unreachable_owner(owner);
        self.explain_problems_while_online(resource);
        let going = self.world.resources[resource].going_down;
        self.add_reason_if(
            going,
            "it goes offline after the resources that depend on it",
            &["wsfc:W-DEP-07"],
        );
    }

    /// Adds the problems that a resource has although its state is Online.
    fn explain_problems_while_online(&mut self, resource: ResourceId) {
        let broken = self.world.resources[resource].broken;
        self.add_reason_if(
            broken,
            "its process has stopped, but no health check has detected that yet",
            &["wsfc:W-HP-01"],
        );
        let hangs = self.world.is_hung(self.estate, resource);
        self.add_reason_if(
            hangs,
            "its process is running but not responding",
            &["wsfc:W-GS-03", "wsfc:W-SQL-01"],
        );
        let blocks = self.world.resources[resource].faults.is_commit_blocked;
        self.add_reason_if(
            blocks,
            "too few secondaries are synchronized, so nothing can be committed (988)",
            &["ag:AG-09"],
        );
        self.add_reason_if(
            self.world.is_out_of_reach(self.estate, resource),
            "the cloud network does not follow its address, so clients cannot reach it",
            &["cloud:SC-60"],
        );
        let lacks_interface = self.world.lacks_interface(self.estate, resource);
        self.add_reason_if(
            lacks_interface,
            "the network interface for this address has failed",
            &["wsfc:W-IP-02"],
        );
        if let Some(wrong) =
            ssis::effective_config(self.estate, self.world, resource).filter(|found| found.is_wrong())
        {
            let text = format!("it is online with the wrong configuration ({})", wrong.name());
            self.add_reason_if(true, text, &["tension:T13", "tension:T14"]);
        }
        let stale = ssis::is_loaded_config_stale(self.estate, self.world, resource) == Some(true);
        self.add_reason_if(
            stale,
            "a restart would load a different configuration",
            &["wsfc:W-GS-02", "tension:T14"],
        );
        if let Some(reason) = start_failures::misconfiguration_reason(self.estate, self.world, resource) {
            self.add_reason_if(true, format!("its next start will fail, because {reason}"), reason.rules());
        }
    }

    /// Adds the reasons why a resource would fail to start on its owner node. Returns true if the resource is
    /// a standby IP address, which is meant to be offline on that node.
    fn explain_start_failures(&mut self, resource: ResourceId) -> bool {
        let (estate, world) = (self.estate, self.world);
        let info = &estate.resources[resource];
        let owner = world.owner_of(estate, resource);
        if let ResourceKind::IpAddress { network } = info.kind
            && estate.is_outside_subnet(resource, owner)
        {
            let network = network.map(|one| &estate.cluster.networks[one]);
            let outside = match network.filter(|network| !network.nodes.contains(owner)) {
                Some(network) => format!("{} is not in the network {}", self.node_name(owner), network.name),
                None => format!("{} is in another subnet", self.node_name(owner)),
            };
            let is_standby = estate.is_alternative(resource)
                && world.resources[resource].state == ResourceState::Offline
                && info.dependents.iter().all(|name| world.are_dependencies_online(estate, *name));
            let text = match is_standby {
                true => format!("this is normal, because {outside} and the role uses its other address"),
                false => format!("its owner node {outside}"),
            };
            self.add_reason_if(true, text, &["wsfc:W-IP-01", "wsfc:W-DEP-06"]);
            if is_standby {
                return true;
            }
        }
        if self.is_probably_standby(resource) {
            let text = "this is probably normal, because the role uses its other address and this one may \
                        be for another subnet (its network was not read)";
            self.add_reason_if(true, text, &["wsfc:W-IP-01", "wsfc:W-DEP-06"]);
            return true;
        }
        if let Some(reason) = start_failures::misconfiguration_reason(estate, world, resource) {
            self.add_reason(reason);
        }
        if let Some((holder, reason)) =
            start_failures::find_address_name_or_volume_conflict(estate, world, resource)
        {
            self.add_reason_if(true, format!("{reason} ({})", estate.resources[holder].name), reason.rules());
        }
        if world.witness_is_lost()
            && estate.cluster.witness.is_some_and(|witness| witness.resource == resource)
        {
            self.add_reason(quorum::witness_loss_reason(world));
        }
        false
    }

    /// Returns whether an address of an unknown network is idle from the start, beside one that is online.
    fn is_probably_standby(&self, resource: ResourceId) -> bool {
        let (estate, world) = (self.estate, self.world);
        let info = &estate.resources[resource];
        let is_online_address = |one: &ResourceId| {
            matches!(estate.resources[*one].kind, ResourceKind::IpAddress { .. })
                && world.serving(estate, *one)
        };
        let is_unread = |of, key| estate.unknown.contains(&UnknownFact { of: Object::Resource(of), key });
        let may_be_spare = match &info.dependents[..] {
            [] => estate.groups[info.group].resources.iter().any(|one| is_unread(*one, "depends-on")),
            names => {
                estate.is_alternative(resource)
                    && names.iter().all(|name| world.are_dependencies_online(estate, *name))
            }
        };
        matches!(info.kind, ResourceKind::IpAddress { network } if network.is_none() || is_unread(resource, "network"))
            && !info.starts_online
            && world.resources[resource].state == ResourceState::Offline
            && may_be_spare
            && estate.groups[info.group].resources.iter().any(is_online_address)
    }

    fn explain_resource_not_online(&mut self, resource: ResourceId) {
        let info = &self.estate.resources[resource];
        self.explain_owner_node(info.group);
        // Reasons that block the whole role come first, because the states of the dependencies follow from
        // them.
        let (locked, blocking): (Vec<_>, Vec<_>) = GroupStatus::of(self.estate, self.world, info.group)
            .into_iter()
            .partition(|status| *status == GroupStatus::Locked);
        blocking.into_iter().for_each(|status| self.explain_group_status(status));
        if self.explain_start_failures(resource) {
            return;
        }
        if let Some(group) = self.estate.availability_group(resource) {
            let view = AvailabilityGroupView { estate: self.estate, world: self.world, group };
            if let Err(reason) = view.check_may_come_online(view.owner_node()) {
                let text =
                    format!("it cannot come online on {}: {reason}", self.node_name(view.owner_node()));
                self.add_reason_if(self.world.view.contains(view.owner_node()), text, reason.rules());
            }
        }
        let state = &self.world.resources[resource];
        self.add_reason_if(
            !state.wanted,
            "it is set to stay offline (PersistentState 0)",
            &["wsfc:W-RES-11"],
        );
        let help = Event::HelpArrived(info.group);
        if self.world.queue.has(|event| event == help) {
            let text = "its role did not fail over (`coverage` in `[rates]`), so an administrator must bring it online";
            self.add_reason_if(state.held, text, &[]);
        } else {
            let text = "its role did not start automatically, so an administrator must bring it online";
            self.add_reason_if(state.held, text, &["wsfc:W-START-06"]);
        }
        let text = "it waits for a retry, a move to another node or an administrator";
        self.add_reason_if(
            state.is_looping,
            "it keeps failing, and no threshold ends that",
            &["wsfc:W-RST-03", "wsfc:W-FO-04"],
        );
        self.add_reason_if(state.parked && !state.is_looping, text, &["wsfc:W-RST-05", "wsfc:W-FO-06"]);
        self.add_reason_if(state.stalled, "its resource DLL is not reporting progress", &["wsfc:W-RES-04"]);
        for part in &info.depends_on.parts {
            let is_online =
                |provider: &ResourceId| self.world.resources[*provider].state == ResourceState::Online;
            if part.any_of.iter().any(is_online) {
                continue;
            }
            let descriptions = part.any_of.iter().map(|provider| {
                let state = self.world.resources[*provider].state.name();
                format!("{}, which is {state}", self.estate.resources[*provider].name)
            });
            let text = format!("it depends on {}", descriptions.collect::<Vec<_>>().join(", or "));
            self.add_reason_if(true, text, &["wsfc:W-DEP-03"]);
        }
        locked.into_iter().for_each(|status| self.explain_group_status(status));
        if let Some(moving) = self.world.groups[info.group].moving {
            let text = format!("its role is moving to {}", self.node_name(moving.to));
            self.add_reason_if(true, text, &["wsfc:W-MOVE-01"]);
        }
    }

    fn explain_resource_faults(&mut self, resource: ResourceId) {
        let faults = self.world.resources[resource].faults;
        let no_path = self.world.lacks_path(self.estate, resource);
        self.add_reason_if(
            no_path,
            "its node has no path to the disk",
            &["wsfc:W-DISK-02", "wsfc:W-DISK-03"],
        );
        self.add_reason_if(faults.corrupt, "the file system on the disk is damaged", &["wsfc:W-DISK-03"]);
        self.add_reason_if(
            faults.address_in_use,
            "another computer uses the same IP address",
            &["wsfc:W-IP-01"],
        );
        self.add_reason_if(
            faults.dll_hangs.is_some(),
            "the next call to its resource DLL will hang",
            &["wsfc:W-HP-06"],
        );
    }
}
