//! Decides what a saved what-if expects: what users would notice, and always the good outcome.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::clients::RequestVerdict;
use callboard_sim::impact;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::{AccessExpectation, ImpactCheck, ImpactExpectation, Workload};
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::object::Object;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::{Action, Request, RequestAction, StoreName};
use callboard_sim::second_hop::follow::decide_request;
use callboard_sim::verdict::Verdict;
use callboard_sim::verdict::expectations::{AssessedWhatIf, Downtime};
use callboard_validator::change::AVAILABLE_STORAGE;
use callboard_validator::check::LoadedScenario;
use callboard_validator::finding::{Finding, Severity, Subject};
use callboard_validator::words::names::same_name;

/// The limit for a role that does not come back today, so that there is no time to start from.
const DEFAULT_LIMIT: Millis = Millis::minutes(5);
const MIN_MARGIN: Millis = Millis::seconds(10);
/// The most objects for which a tolerated rule is listed one by one.
const MAX_TOLERATED_OBJECTS: usize = 5;

#[derive(Default)]
pub(super) struct SavedExpectations {
    /// Each role that is hit, with its owner node.
    pub(super) hit_roles: Vec<(String, String)>,
    pub(super) downtime: Vec<DowntimeLimit>,
    /// These get no limit: the listeners, and what the same fault interrupts only once it runs on another node.
    pub(super) works: Vec<String>,
    pub(super) loses_no_data: bool,
    pub(super) clients: Vec<(String, Request)>,
    /// The requests that fail before the first step, and that a change may be meant to repair.
    pub(super) refused_clients: Vec<(String, Request)>,
    pub(super) tolerated: Vec<String>,
}

pub(super) struct DowntimeLimit {
    pub(super) object: String,
    /// `None` if it does not work at the end.
    pub(super) simulated: Option<Millis>,
    pub(super) at_most: Millis,
}

impl SavedExpectations {
    pub(super) fn of(
        loaded: &LoadedScenario,
        assessed: &AssessedWhatIf,
        findings: &[Finding],
    ) -> SavedExpectations {
        let estate = &loaded.scenario.estate;
        let mut saved =
            SavedExpectations { tolerated: list_tolerated(findings), ..SavedExpectations::default() };
        let depends_on_owners =
            !loaded.is_patch_night && loaded.scenario.script.iter().any(|step| is_local(&step.action));
        for (id, role) in estate.groups.pairs().filter(|(_, role)| role.name != AVAILABLE_STORAGE) {
            let mut is_hit = false;
            for workload in workloads_of(estate, assessed, id) {
                is_hit |= saved.add_workload(estate, assessed, workload);
            }
            if is_hit && depends_on_owners {
                let owner = assessed.shown().before.groups[id].owner;
                saved.hit_roles.push((role.name.clone(), estate.cluster.nodes[owner].name.clone()));
            }
        }
        saved.add_listeners(estate, assessed);

        // Without replicas the loss is unknown at best.
        saved.loses_no_data = !estate.replicas.is_empty()
            && loaded.simulate_with(None, None).failovers.iter().all(|failover| {
                failover.data_loss == DataLoss::None || !is_yes(assessed) && failover.replica.is_some()
            });
        saved.add_clients(estate, assessed);
        saved
    }

    /// Returns whether the steps interrupt it.
    fn add_workload(&mut self, estate: &Estate, assessed: &AssessedWhatIf, of: Workload) -> bool {
        let object = name_of(estate, of);
        let simulated = match assessed.worst_downtime(of) {
            Downtime::Ends(time) => Some(time),
            Downtime::Lasting(_) | Downtime::FromStart => None,
        };
        let is_hit = simulated != Some(Millis::ZERO);
        // A limit above a wait that is too long would make the test accept it.
        let waits_too_long = assessed.assessment.long_waits().any(|one| one.role == of.role(estate));
        let at_most = simulated.filter(|_| !waits_too_long).map_or(DEFAULT_LIMIT, with_margin);
        if is_hit && can_expect(assessed, ImpactCheck::Downtime { of, at_most: Some(at_most) }) {
            self.downtime.push(DowntimeLimit { object, simulated, at_most });
        } else if can_expect(assessed, ImpactCheck::Downtime { of, at_most: None }) {
            self.works.push(object);
        }
        is_hit
    }

    /// Expects each listener that works today. A group counts as working without one, so its role does not cover it.
    fn add_listeners(&mut self, estate: &Estate, assessed: &AssessedWhatIf) {
        for of in estate.listeners.iter().map(|listener| Workload::Resource(listener.resource)) {
            let works_today = assessed.worst_downtime(of) != Downtime::FromStart;
            if works_today && can_expect(assessed, ImpactCheck::Downtime { of, at_most: None }) {
                self.works.push(name_of(estate, of));
            }
        }
    }

    /// Expects that clients can still do what they can do before the first step.
    fn add_clients(&mut self, estate: &Estate, assessed: &AssessedWhatIf) {
        // Permissions inside msdb are not simulated, so there a save shows no more than a list.
        const REQUESTS: [(StoreName, RequestAction); 3] = [
            (StoreName::Msdb, RequestAction::List),
            (StoreName::FileSystem, RequestAction::List),
            (StoreName::FileSystem, RequestAction::Save),
        ];
        for (client, info) in estate.clients.pairs() {
            for (store, action) in REQUESTS {
                let request = Request { action, store, package: None };
                let before = decide_request(estate, &assessed.shown().before, client, request).answer.verdict;
                let same = AccessExpectation {
                    client,
                    store,
                    action: Some(action),
                    verdict: before.name().to_owned(),
                };
                if before == RequestVerdict::Allowed && can_expect(assessed, ImpactCheck::Access(same)) {
                    self.clients.push((info.name.clone(), request));
                } else if before != RequestVerdict::Allowed && store == StoreName::Msdb {
                    self.refused_clients.push((info.name.clone(), request));
                }
            }
        }
    }
}

fn is_yes(assessed: &AssessedWhatIf) -> bool {
    assessed.assessment.verdict < Verdict::Unknown
}

/// A yes must give a test that passes, so it expects nothing that the yes did not cover.
fn can_expect(assessed: &AssessedWhatIf, check: ImpactCheck) -> bool {
    !is_yes(assessed) || assessed.judge(&ImpactExpectation { check, text: String::new() }).judgement.held
}

/// Whether it depends on the owner nodes which roles an action hits.
fn is_local(action: &Action) -> bool {
    matches!(action, Action::SiteLoss(_) | Action::NetworkCut(_) | Action::OneWayCut(_) | Action::Move { .. })
        || matches!(action.target(), (Object::Node(_) | Object::Service(_), _) | (_, Some(_)))
}

/// Returns the role or, if some of its services are down anyway, the others.
fn workloads_of(estate: &Estate, assessed: &AssessedWhatIf, role: GroupId) -> Vec<Workload> {
    let services = impact::services(estate, role);
    let mut working = Vec::from_iter(services.iter().copied().map(Workload::Resource));
    working.retain(|one| assessed.worst_downtime(*one) != Downtime::FromStart);
    if !working.is_empty() && working.len() == services.len() { vec![Workload::Role(role)] } else { working }
}

fn name_of(estate: &Estate, workload: Workload) -> String {
    match workload {
        Workload::Role(role) => estate.groups[role].name.clone(),
        Workload::Resource(resource) => {
            let name = &estate.resources[resource].name;
            let is_also_role = estate.groups.iter().any(|role| same_name(&role.name, name));
            if is_also_role { format!("resource:{name}") } else { name.clone() }
        }
    }
}

/// Adds half, and rounds up to a time that does not look measured.
fn with_margin(time: Millis) -> Millis {
    let limit = time + Millis(time.0 / 2).max(MIN_MARGIN);
    let step = if limit > Millis::minutes(3) { Millis::minutes(1) } else { Millis::seconds(10) };
    Millis(limit.0.next_multiple_of(step.0))
}

/// Names the role or resource of a finding, so that the same mistake in another one is noticed. Other objects,
/// such as nodes and files, change with each failover or export.
fn list_tolerated(findings: &[Finding]) -> Vec<String> {
    let mut by_code: BTreeMap<&str, BTreeSet<Option<&str>>> = BTreeMap::new();
    for finding in findings.iter().filter(|finding| finding.severity > Severity::Info) {
        let object = finding.name_of(Subject::Role).or(finding.name_of(Subject::Resource));
        by_code.entry(finding.code).or_default().insert(object);
    }
    let mut entries = Vec::new();
    for (code, objects) in by_code {
        if objects.contains(&None) || objects.len() > MAX_TOLERATED_OBJECTS {
            entries.push(code.to_owned());
        } else {
            entries.extend(objects.into_iter().flatten().map(|object| format!("{code}: {object}")));
        }
    }
    entries
}
