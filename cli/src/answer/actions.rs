//! Describes faults and administrator actions as clauses that follow "if": "N2 loses power", "you drain N2".

use callboard_sim::model::estate::Estate;
use callboard_sim::model::network::Reach;
use callboard_sim::model::time::SimTime;
use callboard_sim::model::verb::{
    Action, Fault, Request, RequestAction, ServiceTarget, Settable, StartKind, StopKind,
};

use super::wording::{self, nodes};
use crate::text::phrases::{host, list, name};

/// Describes one action as a clause, such as "you drain N2".
pub(crate) fn describe_action(estate: &Estate, action: &Action) -> String {
    let node = |node: &_| wording::node(estate, *node);
    let role = |role: &_| wording::role(estate, *role);
    let resource = |resource: &_| wording::resource(estate, *resource);
    match action {
        Action::NodePowerOff(of) => format!("{} loses power", node(of)),
        Action::SiteLoss(site) => {
            let site = &estate.cluster.sites[*site];
            let witness = (site.has_witness == Some(true)).then(|| "the witness".to_owned());
            let parts: Vec<String> = site.nodes.iter().map(|of| node(&of)).chain(witness).collect();
            let together = if parts.len() > 1 { " together" } else { "" };
            format!("site {} loses power ({}{together})", name(&site.name), list(parts, "and"))
        }
        Action::NodeStop { node: of, how: StopKind::ClusterService } => {
            format!("you stop the Cluster service on {}", node(of))
        }
        Action::NodeStop { node: of, .. } => format!("you shut down {}", node(of)),
        Action::NodeStart { node: of, how: StartKind::ForceQuorum } => {
            format!("you force quorum on {}", node(of))
        }
        Action::NodeStart { node: of, .. } => format!("you start {}", node(of)),
        Action::NodeReboot(of) => format!("you restart {}", node(of)),
        Action::NetworkCut(cut) => format!("{} fails", describe_connection(estate, cut)),
        Action::NetworkHeal(cut) => format!("{} is back", describe_connection(estate, cut)),
        Action::OneWayCut(cut) => format!("{} fails in one direction", describe_connection(estate, cut)),
        Action::ClusterServiceKill(of) => format!("the Cluster service crashes on {}", node(of)),
        Action::Interruption { fault, lasts } => {
            format!("{} for {}", describe_action(estate, fault), lasts.spoken())
        }
        Action::Pause(of) => format!("you pause {}", node(of)),
        Action::Resume { node: of, .. } => format!("you resume {}", node(of)),
        Action::Drain { node: of, .. } => format!("you drain {}", node(of)),
        Action::Clock { time_of_day } => {
            format!("it is {:02}:{:02}", time_of_day.0 / 3_600_000, time_of_day.0 / 60_000 % 60)
        }
        Action::WitnessLoss => "the witness fails".to_owned(),
        Action::WitnessReturn => "the witness is back".to_owned(),
        Action::ServiceKill(of) => format!("{} crashes", service_name(estate, *of)),
        Action::Fault(of) => describe_fault(estate, *of),
        Action::FaultEnds(_) => "the fault ends".to_owned(),
        Action::OnlineResource(of) => format!("you bring {} online", resource(of)),
        Action::OnlineGroup(of) => format!("you bring role {} online", role(of)),
        Action::OfflineResource(of) => format!("you take {} offline", resource(of)),
        Action::OfflineGroup(of) => format!("you take role {} offline", role(of)),
        Action::Move { group, to: Some(to) } => format!("you move role {} to {}", role(group), node(to)),
        Action::Move { group, to: None } => format!("you move role {}", role(group)),
        Action::Fail(of) => format!("{} fails", resource(of)),
        Action::Restart(of) => format!("you restart {}", resource(of)),
        Action::RegistryEdit { node: of, .. } => format!("you change the registry of {}", node(of)),
        Action::FileEdit { file, content } => format!(
            "you {} {}",
            if content.is_some() { "change" } else { "delete" },
            name(&estate.files[*file].path)
        ),

        Action::PackageRun { package, .. } => format!("package {} runs", name(&estate.packages[*package])),
        Action::Client { client, request: asked } => {
            format!(
                "client {} tries to {}",
                host(&estate.clients[*client].name),
                describe_request(estate, *asked)
            )
        }
        Action::Set(setting) => {
            let of = match &setting.of {
                Settable::Cluster => "the cluster".to_owned(),
                Settable::Node(of) => node(of),
                Settable::Group(of) => role(of),
                Settable::Resource(of) => resource(of),
            };
            format!("you set {} of {of} to {}", setting.property, host(&setting.value))
        }
        Action::Failover { availability_group, to, allow_data_loss } => {
            let role = role(&estate.resources[*availability_group].group);
            let to = to.map(|to| format!(" to {}", node(&to))).unwrap_or_default();
            match allow_data_loss {
                true => format!("you force a failover of {role}{to}"),
                false => format!("you fail {role} over{to}"),
            }
        }
        Action::ResumeReplica { availability_group, node: of } => {
            format!("you resume data movement of {} to {}", resource(availability_group), node(of))
        }
        Action::ModifyReplica { availability_group, node: of, change } => {
            format!(
                "you make the replica of {} on {} {}",
                resource(availability_group),
                node(of),
                change.key_and_value().1
            )
        }
        Action::ServiceStart(of) => format!("you start {}", service_name(estate, *of)),
        _ => format!("you run `{}`", action.verb().info().name),
    }
}

/// Returns the actions, with each fault that is directly followed by its repair merged into one interruption.
pub(super) fn merge_interruptions(mut steps: &[(SimTime, &Action)]) -> Vec<Action> {
    let mut actions = Vec::new();
    while let [(from, first), rest @ ..] = steps {
        steps = rest;
        actions.push(match rest {
            [(to, second), rest @ ..] if first.end().as_ref() == Some(second) => {
                steps = rest;
                Action::Interruption { fault: Box::new((*first).clone()), lasts: to.since(*from) }
            }
            _ => (*first).clone(),
        });
    }
    actions
}

/// Returns a suffix that says whether several nodes lose power at once or in turn. Quorum can depend on that.
pub(super) fn timing_of_losses(steps: &[(SimTime, &Action)]) -> &'static str {
    let are_losses =
        steps.len() > 1 && steps.iter().all(|(_, action)| matches!(action, Action::NodePowerOff(_)));
    match are_losses {
        true if steps.windows(2).all(|pair| pair[0].0 == pair[1].0) => " at the same moment",
        true if steps.windows(2).all(|pair| pair[0].0 < pair[1].0) => ", one after the other",
        _ => "",
    }
}

/// Describes consecutive actions. The drain, restart and resume of one node are shortened to "you patch
/// NODE".
pub(super) fn describe_sequence(estate: &Estate, mut actions: &[&Action]) -> String {
    const MAX_PHRASES: usize = 4;
    let mut phrases = Vec::new();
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
            patched.push(wording::node(estate, *node));
            actions = rest;
        }
        phrases.push(match patched.len() {
            0 => {
                actions = rest;
                describe_action(estate, first)
            }
            1 => format!("you patch {}", patched[0]),
            _ => format!("you patch {} in turn", list(patched, "and")),
        });
    }
    if phrases.len() > MAX_PHRASES {
        let more = phrases.split_off(MAX_PHRASES - 1).len();
        phrases.push(format!("{more} more steps follow"));
    }
    if phrases.is_empty() { "nothing happens".to_owned() } else { list(phrases, "and") }
}

/// Describes a client request, such as "list packages in msdb".
pub(super) fn describe_request(estate: &Estate, request: Request) -> String {
    let verb = match request.action {
        RequestAction::List => "list",
        RequestAction::Load => "open",
        RequestAction::Save => "save",
    };
    let what = request
        .package
        .map_or("packages".to_owned(), |package| format!("package {}", name(&estate.packages[package])));
    format!("{verb} {what} in {}", wording::store(request.store))
}

pub(super) fn describe_connection(estate: &Estate, reach: &Reach) -> String {
    let network = |network| format!("network {}", name(&estate.cluster.networks[network].name));
    let on = |on: Option<_>| on.map_or("the network".to_owned(), network);
    match *reach {
        Reach::Everything => on(None),
        Reach::Network(of) => network(of),
        Reach::Adapters { node, on: which } => format!("{} of {}", on(which), wording::node(estate, node)),
        Reach::Between { these, those, on: which } => {
            format!("{} from {} to {}", on(which), nodes(estate, these), nodes(estate, those))
        }
    }
}

fn service_name(estate: &Estate, service: ServiceTarget) -> String {
    match service {
        ServiceTarget::Resource(resource) => wording::resource(estate, resource),
        ServiceTarget::Service(of) => format!(
            "{} on {}",
            name(&estate.services[of].name),
            wording::node(estate, estate.services[of].node)
        ),
    }
}

fn describe_fault(estate: &Estate, fault: Fault) -> String {
    let resource = |resource| wording::resource(estate, resource);
    match fault {
        Fault::ServiceHang(of) => format!("{} hangs", service_name(estate, of)),
        Fault::ClusterServiceHang(node) => {
            format!("the Cluster service hangs on {}", wording::node(estate, node))
        }
        Fault::DllHang(of) => format!("the resource DLL of {} hangs", resource(of)),
        Fault::DiskPathLoss { disk, node: Some(node) } => {
            format!("{} loses its path to {}", wording::node(estate, node), resource(disk))
        }
        Fault::DiskPathLoss { disk, node: None } => format!("all nodes lose {}", resource(disk)),
        Fault::DiskCorrupt(disk) => format!("{} is damaged", resource(disk)),
        Fault::IpConflict(address) => format!("{} has an address conflict", resource(address)),
        Fault::NodeHang(node) => format!("{} stands still", wording::node(estate, node)),
        Fault::DnsLoss => "DNS fails".to_owned(),
        Fault::AdLoss => "no domain controller answers".to_owned(),
    }
}
