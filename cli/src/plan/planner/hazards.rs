//! What a real cluster minds and the simulation does not: it has no packets to collide, and no database files to lose.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};

use callboard_validator::change::{Description, Kind, LiveCluster, Setting, Value, Witness};

use super::gate::Gate;
use super::step::Step;
use crate::text::phrases::list;

impl Gate {
    pub(super) fn check_hazards(&mut self, start: &LiveCluster, steps: &[Step], end: &LiveCluster) {
        self.check_addresses(start.description(), end.description());
        self.check_collisions(start, steps);
        self.check_database_disks(start, end);
        for change in steps.iter().flat_map(|step| &step.changes) {
            if let Value::Witness(Witness::Share(Some(path)), _) = &change.to
                && !path.starts_with(r"\\")
            {
                self.obstacles.push(format!(r"The witness needs a path like \\SERVER\share, not {path}."));
            }
        }
    }

    fn check_addresses(&mut self, start: &Description, end: &Description) {
        for name in end.names(Kind::Resource) {
            let flaw =
                address_flaw(end, &name).filter(|flaw| address_flaw(start, &name).as_ref() != Some(flaw));
            self.objections.extend(flaw.map(|flaw| format!("{name} would not come online: {flaw}.")));
        }
    }

    fn check_collisions(&mut self, start: &LiveCluster, steps: &[Step]) {
        let mut known: BTreeSet<String> = collisions(start).into_keys().collect();
        for (number, step) in (1..).zip(steps) {
            if !step.changes.iter().any(|change| change.to == Value::ONLINE) {
                continue;
            }
            for (claim, holders) in collisions(step.after()) {
                if known.insert(claim.clone()) {
                    self.objections.push(format!("After step {number}, {} are both online as {claim}. If you meant to rename one, do that by hand: a plan takes another name for another resource.", list(holders, "and")));
                }
            }
        }
    }

    fn check_database_disks(&mut self, start: &LiveCluster, end: &LiveCluster) {
        for instance in start.estate().resources.iter().filter(|one| one.is_database()).map(|one| &one.name) {
            let (Some(before), Some(after)) = (disks_below(start, instance), disks_below(end, instance))
            else {
                continue;
            };
            let lost = &before - &after;
            if !lost.is_empty() {
                // If all go, the one with the system databases is among them.
                let said = if lost == before { &mut self.objections } else { &mut self.cautions };
                said.push(format!(
                    "{instance} stops depending on {}, and no step moves the database files that are there.",
                    list(lost, "and")
                ));
            }
        }
    }
}

fn address_flaw(estate: &Description, name: &str) -> Option<String> {
    let resource = estate.get(Kind::Resource, name);
    let text = resource["address"].as_str().filter(|text| !text.is_empty())?;
    let address = match text.parse() {
        Err(_) => return Some(format!("{text} is no IP address")),
        Ok(IpAddr::V4(address)) if !address.is_unspecified() => address.to_bits(),
        Ok(_) => return None,
    };
    let bits = |text: &serde_json::Value| text.as_str()?.parse().ok().map(Ipv4Addr::to_bits);
    if let Some(mask) = resource["subnet-mask"].as_str()
        && bits(&resource["subnet-mask"]).is_none_or(|mask| mask.leading_ones() != mask.count_ones())
    {
        return Some(format!("{mask} is no subnet mask"));
    }
    // The address of a load balancer has a mask of all ones, and may lie anywhere.
    let network =
        resource["network"].as_str().filter(|_| bits(&resource["subnet-mask"]) != Some(u32::MAX))?;
    let stated = estate.get(Kind::Network, network);
    let (subnet, mask) = (bits(&stated["address"])?, bits(&stated["address-mask"])?);
    (address <= subnet & mask || address >= subnet | !mask).then(|| {
        format!(
            "{text} is no host address of {network}, {}/{}",
            Ipv4Addr::from_bits(subnet),
            mask.leading_ones()
        )
    })
}

/// Addresses and volumes that several online resources have.
fn collisions(cluster: &LiveCluster) -> BTreeMap<String, Vec<String>> {
    let mut holders: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for resource in cluster.description().all(Kind::Resource) {
        let volumes =
            resource["volumes"].as_array().map_or(std::slice::from_ref(&resource["volumes"]), Vec::as_slice);
        let claims = volumes.iter().chain([&resource["address"]]).filter_map(|claim| claim.as_str());
        for claim in claims.filter(|claim| !matches!(*claim, "" | "0.0.0.0" | "::")) {
            holders
                .entry(claim.trim_end_matches('\\').to_uppercase())
                .or_default()
                .extend(resource["name"].as_str().map(str::to_owned));
        }
    }
    holders.retain(|_, names| {
        names.len() > 1 && {
            names.retain(|name| cluster.read(&Setting::State(name.clone())) == Value::ONLINE);
            names.len() > 1
        }
    });
    holders
}

/// The disks that a resource depends on, directly or not.
fn disks_below(cluster: &LiveCluster, resource: &str) -> Option<BTreeSet<String>> {
    let resources = &cluster.estate().resources;
    let (mut waiting, mut seen) = (vec![cluster.resource(resource).ok()?], BTreeSet::new());
    while let Some(next) = waiting.pop() {
        waiting.extend(resources[next].depends_on.providers().filter(|provider| seen.insert(*provider)));
    }
    Some(
        seen.into_iter()
            .map(|one| &resources[one])
            .filter(|one| one.is_disk())
            .map(|disk| disk.name.clone())
            .collect(),
    )
}
