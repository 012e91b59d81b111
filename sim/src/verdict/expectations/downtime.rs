//! The downtime of a role or a resource in one outcome. Online but not working counts as down.

use std::collections::BTreeMap;

use crate::chain::WhatIfSequenceOutcome;
use crate::history::record::RecordKind;
use crate::impact::{self, RoleImpact};
use crate::model::estate::Estate;
use crate::model::expectation::Workload;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::scenario::Scenario;
use crate::model::time::{Millis, SimTime};
use crate::run::Outage;
use crate::verdict::causes::OfflineCause;
use crate::verdict::effects::{HarmKind, HarmedObject, RunEffects};
use crate::working::{self, Defect};
use crate::world::ResourceState;

/// The time for which users cannot work, from the best to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Downtime {
    /// The total of all outages, with redo.
    Ends(Millis),
    /// It works neither before the first step nor at the end.
    FromStart,
    Lasting(HarmKind),
}

impl Downtime {
    pub(super) fn describe(self) -> String {
        match self {
            Downtime::Ends(Millis::ZERO) => "no downtime".to_owned(),
            Downtime::Ends(time) => format!("it is down for {}", time.human_readable()),
            Downtime::FromStart => "it does not work even before the first step".to_owned(),
            Downtime::Lasting(HarmKind::RoleOffline) => "it stays down".to_owned(),
            Downtime::Lasting(_) => "it is Online, but not working".to_owned(),
        }
    }
}

/// Returns the resources without which a workload does not work.
pub(crate) fn needed_resources(estate: &Estate, of: Workload) -> Vec<ResourceId> {
    match of {
        Workload::Resource(resource) => vec![resource],
        Workload::Role(role) => {
            let mut needed = impact::services(estate, role);
            // No client needs the core group, but a scenario can ask for it.
            if needed.is_empty() {
                needed
                    .extend(estate.groups[role].resources.iter().filter(|one| !estate.is_alternative(**one)));
            }
            needed
        }
    }
}

/// One outcome, indexed so that a question about one role does not visit all others.
#[derive(Debug)]
pub(super) struct Ending {
    pub(super) simulated: WhatIfSequenceOutcome,
    pub(super) effects: RunEffects,
    impacts: BTreeMap<GroupId, RoleImpact>,
    outages: BTreeMap<ResourceId, Vec<Outage>>,
    /// The resources that users cannot work with, even where they are Online and answer.
    unusable: BTreeMap<ResourceId, Downtime>,
}

impl Ending {
    pub(super) fn new(scenario: &Scenario, simulated: WhatIfSequenceOutcome, effects: RunEffects) -> Ending {
        let estate = scenario.estate_version(simulated.run.last.estate);
        let mut outages: BTreeMap<ResourceId, Vec<Outage>> = BTreeMap::new();
        for outage in &simulated.run.outages {
            outages.entry(outage.resource).or_default().push(*outage);
        }
        let mut unusable = BTreeMap::new();
        for (role, group) in estate.groups.pairs() {
            for defect in working::defects_while_online(estate, &simulated.run.last, role) {
                let resources = match &defect {
                    Defect::WrongConfiguration(service, _) => std::slice::from_ref(service),
                    _ => &group.resources[..],
                };
                unusable.extend(resources.iter().map(|one| (*one, Downtime::FromStart)));
            }
        }
        for (kind, victim) in effects.harms(estate) {
            let resources = made_unusable(estate, &effects, kind, victim);
            unusable.extend(resources.into_iter().map(|one| (one, Downtime::Lasting(kind))));
        }
        let impacts = effects.interrupted_roles.iter().map(|hit| (hit.role, hit.clone())).collect();
        Ending { simulated, effects, impacts, outages, unusable }
    }

    pub(super) fn downtime(&self, estate: &Estate, of: Workload) -> Downtime {
        let each = needed_resources(estate, of).into_iter().map(|one| self.downtime_of_resource(estate, one));
        let shown = match of {
            Workload::Role(role) => self.impacts.get(&role).map(RoleImpact::downtime),
            Workload::Resource(_) => None,
        };
        let shown = shown.map(|time| time.map_or(Downtime::Lasting(HarmKind::RoleOffline), Downtime::Ends));
        // A role without resources serves nobody.
        each.chain(shown).max().unwrap_or(Downtime::FromStart)
    }

    fn downtime_of_resource(&self, estate: &Estate, resource: ResourceId) -> Downtime {
        let outages = self.outages_of(resource);
        let total = outages.iter().try_fold(Millis::ZERO, |sum, one| Some(sum + one.to?.since(one.from)));
        let Some(total) = total else { return Downtime::Lasting(HarmKind::RoleOffline) };
        if !self.simulated.run.last.serving(estate, resource) {
            return Downtime::FromStart;
        }
        let time = total + self.time_to_first_start(estate, resource) + self.redo(estate, resource);
        self.unusable.get(&resource).copied().unwrap_or(Downtime::Ends(time))
    }

    pub(super) fn outages_of(&self, resource: ResourceId) -> &[Outage] {
        self.outages.get(&resource).map_or(&[], Vec::as_slice)
    }

    pub(super) fn is_unusable(&self, resource: ResourceId) -> bool {
        self.unusable.contains_key(&resource)
    }

    /// A listener is of no use either until the databases open.
    pub(super) fn redo(&self, estate: &Estate, resource: ResourceId) -> Millis {
        self.impacts.get(&estate.resources[resource].group).map_or(Millis::ZERO, |hit| hit.redo)
    }

    /// A resource that is down from the start has no outage in the run.
    fn time_to_first_start(&self, estate: &Estate, resource: ResourceId) -> Millis {
        let before = &self.simulated.before;
        if before.serving(estate, resource)
            || self.outages_of(resource).iter().any(|one| one.from <= before.now)
        {
            return Millis::ZERO;
        }
        let online =
            self.state_changes().find(|(_, one, to)| *one == resource && *to == ResourceState::Online);
        online.map_or(self.simulated.run.last.now, |(at, ..)| at).since(SimTime::START)
    }

    fn state_changes(&self) -> impl Iterator<Item = (SimTime, ResourceId, ResourceState)> {
        self.simulated.run.trace.iter().filter_map(|record| match record.what {
            RecordKind::ResourceStateChanged { resource, to, .. } => Some((record.at, resource, to)),
            _ => None,
        })
    }

    pub(super) fn upgrades_databases(&self, estate: &Estate, role: GroupId) -> bool {
        let mut upgrades = self.effects.availability_group_effects.upgraded_databases.iter();
        upgrades.any(|one| estate.resources[one.availability_group].group == role)
    }

    /// Says where the time goes, as the end of a clause.
    pub(super) fn describe_longest_parts(&self, estate: &Estate, of: Workload) -> String {
        const MAX_PARTS: usize = 2;
        let role = of.role(estate);
        let needed = needed_resources(estate, of);
        let outages = needed.iter().flat_map(|one| self.outages_of(*one));
        let Some(outage) = outages.max_by_key(|one| one.to.map(|to| to.since(one.from))) else {
            return String::new();
        };
        let mut parts = vec![(self.redo(estate, outage.resource), "of redo".to_owned())];
        let mut starts = BTreeMap::new();
        let meanwhile = self.state_changes().filter(|(at, ..)| outage.from <= *at && Some(*at) <= outage.to);
        for (at, resource, to) in meanwhile.filter(|(_, one, _)| estate.resources[*one].group == role) {
            if to == ResourceState::OnlinePending {
                if starts.is_empty() {
                    parts.push((at.since(outage.from), "before the cluster starts it again".to_owned()));
                }
                starts.insert(resource, at);
            } else if let (ResourceState::Online, Some(start)) = (to, starts.get(&resource)) {
                parts.push((at.since(*start), format!("to start {}", estate.resources[resource].name)));
            }
        }
        parts.retain(|(time, _)| *time > Millis::ZERO);
        parts.sort_by_key(|(time, _)| std::cmp::Reverse(*time));
        let longest =
            parts.iter().take(MAX_PARTS).map(|(time, what)| format!("{} {what}", time.human_readable()));
        let count = self.outages_of(outage.resource).len();
        let mut text = if count > 1 { format!(", in {count} outages") } else { String::new() };
        if !parts.is_empty() {
            text += &format!(", including {}", Vec::from_iter(longest).join(" and "));
        }
        text
    }
}

/// Returns the resources that a harm makes useless without giving them an outage.
fn made_unusable(
    estate: &Estate,
    effects: &RunEffects,
    kind: HarmKind,
    victim: HarmedObject,
) -> Vec<ResourceId> {
    let role = if let HarmedObject::Role(role) = victim { Some(role) } else { None };
    let whole_role = || role.iter().flat_map(|role| estate.groups[*role].resources.iter().copied()).collect();
    let is_out_of_reach = || {
        let mut lost = effects.roles_left_offline.iter().filter(|lost| Some(lost.impact.role) == role);
        lost.any(|lost| matches!(lost.cause, Some(OfflineCause::OutOfReach(_))))
    };
    match kind {
        HarmKind::NotWorking | HarmKind::ChainBreaks => whole_role(),
        HarmKind::RoleOffline if is_out_of_reach() => whole_role(),
        HarmKind::WrongConfiguration => effects.lasting_consequences.wrong_starts.keys().copied().collect(),
        // A request of the script may have been refused before the first step as well.
        HarmKind::ClientRefused if !effects.new_client_refusals.is_empty() => {
            estate.intended.iter().map(|ssis| ssis.resource).collect()
        }
        // The outages show what these cost in time.
        HarmKind::ClientRefused
        | HarmKind::RoleOffline
        | HarmKind::ClusterStops
        | HarmKind::TwoClusters
        | HarmKind::Objection
        | HarmKind::CommandFails
        | HarmKind::DataLoss => Vec::new(),
    }
}
