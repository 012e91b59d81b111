//! Finds the ways in which a scenario can pass without showing what its author probably meant.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::impact;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::expectation::{AccessExpectation, ImpactCheck, Subject, Workload};
use callboard_sim::model::ids::{ClientId, GroupId, NodeId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::{Action, Verb};
use callboard_sim::verdict::expectations::{AssessedWhatIf, Downtime};
use callboard_sim::verdict::{HarmKind, HarmedObject};
use callboard_validator::check::LoadedScenario;

/// A limit of this length or more, which is also [`LOOSE_FACTOR`] times the downtime, probably has the wrong unit.
const LOOSE_LIMIT: Millis = Millis::minutes(30);
const LOOSE_FACTOR: u64 = 60;

#[derive(Debug)]
pub enum BlindSpot {
    NoSteps,
    /// No step interrupts what the scenario is about.
    Untouched {
        of: Workload,
        owner: NodeId,
        has_limit: bool,
    },
    LooseLimit {
        of: Workload,
        limit: Millis,
        downtime: Millis,
    },
    /// A disk or an address meets a limit that its role misses.
    OnlyAPart(ResourceId),
    /// The run has a harm that no expectation notices.
    Overlooked(HarmKind, Option<GroupId>),
    /// The client's request comes before a later fault or command.
    EarlyRequest(ClientId),
    /// `data-loss` has nothing to check.
    NoReplicas,
    ChangedEstate,
    /// It is restarted twice, and this other node never.
    RestartedTwice {
        twice: NodeId,
        never: NodeId,
    },
    /// A network is restored that no step has cut, perhaps to bring a lost node back.
    NothingToHeal,
}

pub fn find_blind_spots(loaded: &LoadedScenario, assessed: &AssessedWhatIf) -> Vec<BlindSpot> {
    let scenario = &loaded.scenario;
    let expect = &scenario.expect;
    let mut all = Vec::new();
    if expect.data_loss.is_some() && scenario.estate.availability_groups.is_empty() {
        all.push(BlindSpot::NoReplicas);
    }
    if expects_bad_news(loaded) {
        return all;
    }
    for expected in &expect.impact {
        match &expected.check {
            ImpactCheck::Downtime { .. } | ImpactCheck::Verdict { .. } if scenario.script.is_empty() => {
                return vec![BlindSpot::NoSteps];
            }
            ImpactCheck::Downtime { of, at_most: Some(limit) } => {
                all.extend(examine_limit(assessed, *of, *limit));
            }
            ImpactCheck::Access(access) if is_asked_early(scenario, access) => {
                all.push(BlindSpot::EarlyRequest(access.client));
            }
            ImpactCheck::Downtime { at_most: None, .. }
            | ImpactCheck::Access(_)
            | ImpactCheck::Verdict { .. } => {}
        }
    }
    all.extend(find_odd_step(scenario));
    all.extend(find_missed_node(scenario, assessed));
    let estate = scenario.estate_version(assessed.shown().run.last.estate);
    // A failed step has a warning of its own.
    let harm = assessed
        .assessment
        .effects
        .harms(estate)
        .into_iter()
        .find(|(kind, _)| *kind != HarmKind::CommandFails);
    if let Some((kind, victim)) = harm {
        all.push(BlindSpot::Overlooked(
            kind,
            if let HarmedObject::Role(role) = victim { Some(role) } else { None },
        ));
    }
    all.extend((loaded.changes_estate && !expect.impact.is_empty()).then_some(BlindSpot::ChangedEstate));
    all
}

/// Whether the scenario shows a harm on purpose.
fn expects_bad_news(loaded: &LoadedScenario) -> bool {
    let expect = &loaded.scenario.expect;
    let is_refusal = |verdict: &str| verdict != RequestVerdict::Allowed.name();
    loaded.lesson.is_some()
        || expect.data_loss.as_ref().is_some_and(|one| one.loss_category != DataLoss::None.name())
        || expect.outages.iter().any(|one| matches!(one.interval, Some((_, None))))
        || expect.clients.iter().any(|one| is_refusal(&one.verdict))
        || expect
            .last
            .iter()
            .any(|one| !matches!(one.subject, Subject::Node(_)) && one.pattern.state != "Online")
        || expect.impact.iter().any(|one| match &one.check {
            ImpactCheck::Verdict { is_yes } => !is_yes,
            ImpactCheck::Access(access) => is_refusal(&access.verdict),
            ImpactCheck::Downtime { .. } => false,
        })
}

fn examine_limit(assessed: &AssessedWhatIf, of: Workload, limit: Millis) -> Option<BlindSpot> {
    let estate = &assessed.what_if.scenario.estate;
    let role = of.role(estate);
    let Downtime::Ends(downtime) = assessed.worst_downtime(of) else { return None };
    if let Workload::Resource(part) = of
        && !impact::services(estate, role).contains(&part)
        && assessed.worst_downtime(Workload::Role(role)) > Downtime::Ends(limit)
    {
        Some(BlindSpot::OnlyAPart(part))
    } else if downtime == Millis::ZERO {
        let owner = assessed.shown().before.groups[role].owner;
        (limit > Millis::seconds(1)).then_some(BlindSpot::Untouched { of, owner, has_limit: true })
    } else {
        (limit >= LOOSE_LIMIT && limit.0 / LOOSE_FACTOR >= downtime.0).then_some(BlindSpot::LooseLimit {
            of,
            limit,
            downtime,
        })
    }
}

/// Finds a test with nothing but `works`, whose steps hit another node than that of its roles.
fn find_missed_node(scenario: &Scenario, assessed: &AssessedWhatIf) -> Option<BlindSpot> {
    let untouched = scenario.expect.impact.iter().map(|one| match one.check {
        ImpactCheck::Downtime { of, at_most: None } => {
            (assessed.worst_downtime(of) == Downtime::Ends(Millis::ZERO)).then_some(of)
        }
        ImpactCheck::Downtime { .. } | ImpactCheck::Access(_) | ImpactCheck::Verdict { .. } => None,
    });
    let of = *untouched.collect::<Option<Vec<_>>>()?.first()?;
    let owner = assessed.shown().before.groups[of.role(&scenario.estate)].owner;
    let mut targets = scenario.script.iter().map(|step| step.action.target());
    targets
        .any(|target| matches!(target, (Object::Node(_) | Object::Service(_), _) | (_, Some(_))))
        .then_some(BlindSpot::Untouched { of, owner, has_limit: false })
}

fn find_odd_step(scenario: &Scenario) -> Option<BlindSpot> {
    let actions = || scenario.script.iter().map(|step| &step.action);
    let has = |verb: Verb| actions().any(|action| action.verb() == verb);
    if has(Verb::NetworkHeal) && !has(Verb::NetworkCut) && (has(Verb::SiteLoss) || has(Verb::NodePowerOff)) {
        return Some(BlindSpot::NothingToHeal);
    }
    let restarted = |times: usize| {
        let mut nodes = scenario.estate.cluster.nodes.pairs().map(|(id, _)| id);
        nodes.find(|node| actions().filter(|action| **action == Action::NodeReboot(*node)).count() == times)
    };
    Some(BlindSpot::RestartedTwice { twice: restarted(2)?, never: restarted(0)? })
}

fn is_asked_early(scenario: &Scenario, access: &AccessExpectation) -> bool {
    let last_request = scenario.script.iter().rposition(|step| {
        matches!(step.action, Action::Client { client, request } if client == access.client
            && request.store == access.store
            && access.action.is_none_or(|action| action == request.action))
    });
    last_request.is_some_and(|at| {
        scenario.script[at..].iter().any(|step| !matches!(step.action, Action::Client { .. }))
    })
}
