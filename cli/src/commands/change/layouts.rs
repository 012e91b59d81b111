//! Finds the options with which `plan --change ssis` reaches each layout that `compare` shows, by making the plans.

use std::net::Ipv4Addr;

use callboard_plan::advice::proof_of_layout_plan;
use callboard_plan::file::PlanInputsV1;
use callboard_plan::file::decisions::DecisionsV1;
use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::ssis::{self, Layout, Obstacle, Request, Setup};
use callboard_validator::change::{Key, Kind, LiveCluster, Setting};
use callboard_validator::words::names::same_name;

use super::decisions;
use crate::answer::compare::own_cluster::LayoutPlan;
use crate::io::Io;

/// The number of the clients' groups and users that are tried as `--ssis-group`.
pub(super) const MAX_GROUP_TRIALS: usize = 3;

/// Makes the plans of one cluster.
pub(crate) struct LayoutPlanner<'a> {
    cluster: &'a LiveCluster,
    decisions: DecisionsV1,
    groups: Vec<String>,
    example_name: Option<String>,
    example_address: Option<String>,
}

impl<'a> LayoutPlanner<'a> {
    /// `role` is that of the instance, whose network gets the example address.
    pub(crate) fn new(path: &str, cluster: &'a LiveCluster, role: &str, io: &Io<'_>) -> LayoutPlanner<'a> {
        LayoutPlanner {
            cluster,
            decisions: decisions::read(path, cluster.estate(), io),
            groups: cluster.description().client_principals(),
            example_name: unused_name(cluster),
            example_address: unused_address(cluster, role),
        }
    }

    /// Plans the layout that is `shown` in the comparison. `given` has the user's options for it.
    pub(crate) fn plan<'b>(&'b self, layout: Layout, shown: &'b Setup, given: Request<'b>) -> LayoutPlan<'b> {
        let Some(complete) = self.complete(layout, shown, given) else { return LayoutPlan::Blocked };

        let groups = self.groups.iter().take(MAX_GROUP_TRIALS).map(|group| Some(group.as_str()));
        let mut requests =
            std::iter::once(None).chain(groups).map(|managers| Request { managers, ..complete });
        requests.find_map(|request| self.try_plan(layout, request)).unwrap_or(LayoutPlan::Blocked)
    }

    /// Adds the options without which `plan` would ask, or would take another disk than the comparison.
    fn complete<'b>(&'b self, layout: Layout, shown: &'b Setup, given: Request<'b>) -> Option<Request<'b>> {
        let letter = shown.disk.root.strip_suffix(':').and_then(|letter| letter.parse().ok());
        let mut request = Request { drive: None, disk: None, may_assume: false, ..given };
        loop {
            match ssis::set_up(self.cluster, layout, request) {
                Ok(setup) if setup.disk == shown.disk => return Some(request),
                Err(Obstacle::Version(_)) if request.version.is_none() => {
                    request.version = Some(shown.version);
                }
                Err(Obstacle::NameAndAddress) if request.name.is_none() || request.address.is_none() => {
                    request.name = Some(request.name.or(self.example_name.as_deref())?);
                    request.address = Some(request.address.or(self.example_address.as_deref())?);
                }
                Ok(_) | Err(Obstacle::Disk { .. } | Obstacle::OnlySharedVolumes)
                    if request.disk.is_none() =>
                {
                    if request.drive.is_none() && letter.is_some() {
                        request.drive = letter;
                    } else {
                        request.disk = Some(&shown.disk.name);
                    }
                }
                Ok(_) | Err(_) => return None,
            }
        }
    }

    /// Returns `None` if a safety check blocks the plan, or SSIS would not work on each node.
    fn try_plan<'b>(&self, layout: Layout, request: Request<'b>) -> Option<LayoutPlan<'b>> {
        let setup = ssis::set_up(self.cluster, layout, request).ok()?;
        let inputs = PlanInputsV1 {
            decisions: self.decisions.clone(),
            ..PlanInputsV1::for_ssis(self.cluster.description(), layout, setup, request.managers)
        };
        let plan = crate::scenarios::guard::build_guarded_plan(&inputs).ok()?;

        if plan.steps.is_empty() {
            return plan.safety_gate.allows_plan_to_run(false).then_some(LayoutPlan::InPlace);
        }
        Some(LayoutPlan::Ready(proof_of_layout_plan(&plan)?, request))
    }
}

fn unused_name(cluster: &LiveCluster) -> Option<String> {
    let description = cluster.description();
    let mut used = [Kind::Node, Kind::Role].map(|kind| description.names(kind)).concat();
    used.extend(description.text_values("", Key::ClusterName));
    for resource in cluster.estate().resources.iter() {
        if let ResourceKind::NetworkName { dns_name } = &resource.kind {
            used.push(dns_name.clone());
        }
    }

    let mut names = (1..=used.len() + 1).map(|number| format!("SSIS{number}"));
    names.find(|name| !used.iter().any(|taken| same_name(taken, name)))
}

/// Returns the nearest address to that of a role that no resource has. Only the network team knows if it is free.
fn unused_address(cluster: &LiveCluster, role: &str) -> Option<String> {
    const FOR_DOCUMENTATION: Ipv4Addr = Ipv4Addr::new(192, 0, 2, 20);
    let description = cluster.description();
    let mut resources = description.names(Kind::Resource);
    resources.sort_by_key(|name| !same_name(description.role_of(name), role));
    let used = Vec::from_iter(resources.iter().filter_map(|name| {
        cluster.read(&Setting::from_key(name, Key::Address)).to_string().parse::<Ipv4Addr>().ok()
    }));

    let neighbor = used.first().copied().unwrap_or(FOR_DOCUMENTATION);
    let [a, b, c, own] = neighbor.octets();
    let network = cluster.network_containing(&neighbor.to_string());
    let free =
        (1..u8::MAX).map(|host| Ipv4Addr::new(a, b, c, host)).filter(|address| !used.contains(address));
    let mut free = Vec::from_iter(free);
    free.sort_by_key(|address| (address.octets()[3].abs_diff(own), *address < neighbor));
    free.iter().map(Ipv4Addr::to_string).find(|address| cluster.network_containing(address) == network)
}
