//! Describes faults and administrator actions as clauses that follow "if": "N2 loses power", "you drain N2".

use callboard_sim::model::estate::Estate;
use callboard_sim::model::network::LinkSelection;
use callboard_sim::model::time::SimTime;
use callboard_sim::model::verb::{
    Action, Fault, Request, RequestAction, ServiceTarget, SettingTarget, StartKind, StopKind,
};
use callboard_text::phrases::{display_host, join_list, quoted_name, quoted_path};

use super::wording::{self, format_nodes};

/// Describes one action as a clause, such as "you drain N2".
pub(crate) fn describe_action(estate: &Estate, action: &Action) -> String {
    phrase_of(estate, action).into_clause()
}

/// The words for an action.
enum Phrase {
    /// Something that happens, as a clause.
    Event(String),
    /// Something that the reader does, in the imperative.
    Order(String),
}

impl Phrase {
    fn into_clause(self) -> String {
        match self {
            Phrase::Event(clause) => clause,
            Phrase::Order(order) => format!("you {order}"),
        }
    }
}

fn phrase_of(estate: &Estate, action: &Action) -> Phrase {
    use Phrase::{Event, Order};
    let node = |node: &_| wording::format_node(estate, *node);
    let role = |role: &_| wording::format_role(estate, *role);
    let resource = |resource: &_| wording::format_resource(estate, *resource);
    match action {
        Action::NodePowerOff(target) => Event(format!("{} loses power", node(target))),
        Action::SiteLoss(site) => {
            let site = &estate.cluster.sites[*site];
            let witness = (site.hosts_witness_share == Some(true)).then(|| "the witness".to_owned());
            let parts: Vec<String> = site.nodes.iter().map(|target| node(&target)).chain(witness).collect();
            let together = if parts.len() > 1 { " together" } else { "" };
            Event(format!(
                "{} {} loses power ({}{together})",
                site.noun(),
                quoted_name(&site.name),
                join_list(parts, "and")
            ))
        }
        Action::NodeStop { node: target, how: StopKind::ClusterService } => {
            Order(format!("stop the Cluster service on {}", node(target)))
        }
        Action::NodeStop { node: target, .. } => Order(format!("shut down {}", node(target))),
        Action::NodeStart { node: target, how: StartKind::ForceQuorum } => {
            Order(format!("force quorum on {}", node(target)))
        }
        Action::NodeStart { node: target, .. } => Order(format!("start {}", node(target))),
        Action::NodeReboot(target) => Order(format!("restart {}", node(target))),
        Action::NetworkCut(cut) => Event(format!("{} fails", describe_connection(estate, cut))),
        Action::NetworkHeal(cut) => Event(format!("{} is back", describe_connection(estate, cut))),
        Action::OneWayCut(cut) => {
            Event(format!("{} fails in one direction", describe_connection(estate, cut)))
        }
        Action::ClusterServiceKill(target) => {
            Event(format!("the Cluster service crashes on {}", node(target)))
        }
        Action::Interruption { fault, lasts } => {
            // A node notices a lost link at once. Lost packets would have to outlast the heartbeat threshold.
            let event =
                if let Action::NetworkCut(LinkSelection::Adapters { node: target, on: None }) = &**fault {
                    format!("all adapters of {} lose their link", node(target))
                } else {
                    describe_action(estate, fault)
                };
            Event(format!("{event} for {}", lasts.human_readable()))
        }
        Action::Pause(target) => Order(format!("pause {}", node(target))),
        Action::Resume { node: target, .. } => Order(format!("resume {}", node(target))),
        Action::Drain { node: target, .. } => Order(format!("drain {}", node(target))),
        Action::Clock { time_of_day } => {
            Event(format!("it is {:02}:{:02}", time_of_day.0 / 3_600_000, time_of_day.0 / 60_000 % 60))
        }
        Action::WitnessLoss => Event("the witness fails".to_owned()),
        Action::WitnessReturn => Event("the witness is back".to_owned()),
        Action::ServiceKill(target) => Event(format!("{} crashes", service_name(estate, *target))),
        Action::Fault(target) => Event(describe_fault(estate, *target)),
        Action::FaultEnds(_) => Event("the fault ends".to_owned()),
        Action::OnlineResource(target) => Order(format!("bring {} online", resource(target))),
        Action::OnlineGroup(target) => Order(format!("bring role {} online", role(target))),
        Action::OfflineResource(target) => Order(format!("take {} offline", resource(target))),
        Action::OfflineGroup(target) => Order(format!("take role {} offline", role(target))),
        Action::Move { group, to: Some(to) } => Order(format!("move role {} to {}", role(group), node(to))),
        Action::Move { group, to: None } => Order(format!("move role {}", role(group))),
        Action::Fail(target) => Event(format!("{} fails", resource(target))),
        Action::Restart(target) => Order(format!("restart {}", resource(target))),
        Action::RegistryEdit { node: target, .. } => {
            Order(format!("change the registry of {}", node(target)))
        }
        Action::FileEdit { file, content } => Order(format!(
            "{} {}",
            if content.is_some() { "change" } else { "delete" },
            quoted_path(&estate.files[*file].path)
        )),

        Action::PackageRun { package, .. } => {
            Event(format!("package {} runs", quoted_name(&estate.packages[*package])))
        }
        Action::Client { client, request: asked } => Event(format!(
            "client {} tries to {}",
            display_host(&estate.clients[*client].name),
            describe_request(estate, *asked)
        )),
        Action::Set(setting) => {
            let target = match &setting.of {
                SettingTarget::Cluster => "the cluster".to_owned(),
                SettingTarget::Node(target) => node(target),
                SettingTarget::Group(target) => role(target),
                SettingTarget::Resource(target) => resource(target),
            };
            Order(format!("set {} of {target} to {}", setting.property, display_host(&setting.value)))
        }
        Action::Failover { availability_group, to, allow_data_loss } => {
            let role = role(&estate.resources[*availability_group].group);
            let to = to.map_or_default(|to| format!(" to {}", node(&to)));
            match allow_data_loss {
                true => Order(format!("force a failover of {role}{to}")),
                false => Order(format!("fail over {role}{to}")),
            }
        }
        Action::ResumeReplica { availability_group, node: target } => {
            Order(format!("resume data movement of {} to {}", resource(availability_group), node(target)))
        }
        Action::ModifyReplica { availability_group, node: target, change } => Order(format!(
            "make the replica of {} on {} {}",
            resource(availability_group),
            node(target),
            change.key_and_value().1
        )),
        Action::DatabaseLoss { database, .. } => {
            Event(format!("database {} loses its files", quoted_name(database)))
        }
        Action::ServiceStart(target) => Order(format!("start {}", service_name(estate, *target))),
        _ => Order(format!("run `{}`", action.verb().info().name)),
    }
}

/// Returns the actions, with each fault that is directly followed by its repair merged into one interruption.
pub(crate) fn merge_faults_with_repairs(mut steps: &[(SimTime, &Action)]) -> Vec<Action> {
    let mut actions = Vec::new();
    while let [(from, first), rest @ ..] = steps {
        steps = rest;
        actions.push(match rest {
            [(to, second), rest @ ..] if first.action_ending_fault().as_ref() == Some(second) => {
                steps = rest;
                Action::Interruption { fault: Box::new((*first).clone()), lasts: to.since(*from) }
            }
            _ => (*first).clone(),
        });
    }
    actions
}

/// Returns a suffix that says whether several nodes lose power at once or in turn. Quorum can depend on that.
pub(crate) fn describe_power_loss_timing(steps: &[(SimTime, &Action)]) -> &'static str {
    let are_losses =
        steps.len() > 1 && steps.iter().all(|(_, action)| matches!(action, Action::NodePowerOff(_)));
    match are_losses {
        true if steps.windows(2).all(|pair| pair[0].0 == pair[1].0) => " at the same moment",
        true if steps.windows(2).all(|pair| pair[0].0 < pair[1].0) => ", one after the other",
        _ => "",
    }
}

/// Describes consecutive actions as one clause.
pub(crate) fn describe_action_sequence(estate: &Estate, actions: &[&Action]) -> String {
    let phrases = action_phrases(estate, actions);
    if phrases.is_empty() {
        "nothing happens".to_owned()
    } else {
        join_list(phrases.into_iter().map(Phrase::into_clause), "and")
    }
}

/// Returns actions as an order, such as "patch N1", if they are one thing that a person does.
pub(crate) fn describe_order(estate: &Estate, actions: &[&Action]) -> Option<String> {
    match &action_phrases(estate, actions)[..] {
        [Phrase::Order(only)] => Some(only.clone()),
        _ => None,
    }
}

/// Returns a clause for each action. The drain, restart and resume of one node are shortened to "you patch
/// NODE".
fn action_phrases(estate: &Estate, mut actions: &[&Action]) -> Vec<Phrase> {
    const MAX_DESCRIBED_ACTIONS: usize = 4;
    let mut phrases = Vec::new();
    // "You patch N1 and N2 loses power" would be read as a failure during the patch.
    let mut follows_patch = false;
    while let [first, rest @ ..] = actions {
        let mut patched = Vec::new();
        while let [
            Action::Drain { node, .. } | Action::Pause(node),
            Action::NodeReboot(second),
            Action::Resume { node: third, .. },
            rest @ ..,
        ] = actions
            && [second, third] == [node, node]
        {
            patched.push(wording::format_node(estate, *node));
            actions = rest;
        }
        phrases.push(match patched.len() {
            0 => {
                actions = rest;
                if follows_patch {
                    Phrase::Event(format!("afterwards {}", describe_action(estate, first)))
                } else {
                    phrase_of(estate, first)
                }
            }
            1 => Phrase::Order(format!("patch {}", patched[0])),
            _ => Phrase::Order(format!(
                "start a rolling patch of {}",
                join_list(patched.iter().cloned(), "and")
            )),
        });
        follows_patch = !patched.is_empty();
    }
    if phrases.len() > MAX_DESCRIBED_ACTIONS {
        let more = phrases.split_off(MAX_DESCRIBED_ACTIONS - 1).len();
        phrases.push(Phrase::Event(format!("{more} more steps follow")));
    }
    phrases
}

/// Describes a client request, such as "list packages in msdb".
pub(crate) fn verb_of(action: RequestAction) -> &'static str {
    match action {
        RequestAction::List => "list",
        RequestAction::Load => "open",
        RequestAction::Save => "save",
    }
}

pub(crate) fn describe_request(estate: &Estate, request: Request) -> String {
    let verb = verb_of(request.action);
    let what = request.package.map_or("packages".to_owned(), |package| {
        format!("package {}", quoted_name(&estate.packages[package]))
    });
    format!("{verb} {what} in {}", wording::package_store_name(request.store))
}

pub(crate) fn describe_connection(estate: &Estate, reach: &LinkSelection) -> String {
    let network = |network| format!("network {}", quoted_name(&estate.cluster.networks[network].name));
    let on = |on: Option<_>| on.map_or("the network".to_owned(), network);
    match *reach {
        LinkSelection::Everything => on(None),
        LinkSelection::Network(id) => network(id),
        LinkSelection::Adapters { node, on: which } => {
            format!("{} of {}", on(which), wording::format_node(estate, node))
        }
        LinkSelection::Between { these, those, on: which } => {
            format!("{} from {} to {}", on(which), format_nodes(estate, these), format_nodes(estate, those))
        }
    }
}

pub(crate) fn service_name(estate: &Estate, service: ServiceTarget) -> String {
    match service {
        // The resource of a group restarts by itself, and the instance behind it does not.
        ServiceTarget::Resource(group) if estate.resources[group].is_availability_group() => {
            format!("the SQL Server of {}", wording::format_resource(estate, group))
        }
        ServiceTarget::Resource(resource) => wording::format_resource(estate, resource),
        ServiceTarget::Service(id) => format!(
            "{} on {}",
            quoted_name(&estate.services[id].name),
            wording::format_node(estate, estate.services[id].node)
        ),
    }
}

fn describe_fault(estate: &Estate, fault: Fault) -> String {
    let resource = |resource| wording::format_resource(estate, resource);
    match fault {
        Fault::ServiceHang(target) => format!("{} hangs", service_name(estate, target)),
        Fault::ClusterServiceHang(node) => {
            format!("the Cluster service hangs on {}", wording::format_node(estate, node))
        }
        Fault::DllHang(target) => format!("the resource DLL of {} hangs", resource(target)),
        Fault::DiskPathLoss { disk, node: Some(node) } => {
            format!("{} loses its path to {}", wording::format_node(estate, node), resource(disk))
        }
        Fault::DiskPathLoss { disk, node: None } => format!("all nodes lose {}", resource(disk)),
        Fault::DiskCorrupt(disk) => format!("{} is damaged", resource(disk)),
        Fault::IpConflict(address) => format!("{} has an address conflict", resource(address)),
        Fault::NodeHang(node) => format!("{} hangs", wording::format_node(estate, node)),
        Fault::DnsLoss => "DNS fails".to_owned(),
        Fault::AdLoss => "no domain controller answers".to_owned(),
    }
}
