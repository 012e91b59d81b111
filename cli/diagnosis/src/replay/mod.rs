//! Replays the incidents of some logs on the user's own cluster.
//!
//! `stage` turns a logged change into the steps of a what-if, and `comparison` holds its end against the log.

mod comparison;
mod stage;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;

use callboard_sim::chain::{self, WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::choices::Nominal;
use callboard_sim::impact::services;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::states::ResourceState;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::trial::{Budget, Trial};
use callboard_sim::verdict::{Assessment, AssessmentOptions, HarmedObject};
use callboard_validator::asked::RequestedAction;
use callboard_validator::change::ClusterDescription;
use callboard_validator::files::Files;
use callboard_validator::logs::{Change, Incident, Outcome};
use callboard_validator::{check, what_if};

pub use self::comparison::Agreement;
use self::comparison::Ending;
use self::stage::{Stage, Step};
use super::checkup::Checkup;
use super::checkup::attribution::{Involvement, RunHarms};

/// The limit on the different what-ifs of one answer. The latest incidents come first.
const MAX_WHAT_IFS: usize = 300;
/// The random outcomes that are tried of each, such as the choice of a target.
const MAX_OUTCOMES: usize = 16;

#[derive(Default)]
pub struct Replays {
    /// The cluster as the user has named it.
    pub path: String,
    /// Why it can't be simulated.
    pub refusal: Option<String>,
    /// For each incident, the replay of each change.
    pub by_incident: Vec<Vec<Result<Replay, Skip>>>,
    /// For each incident, what keeps its role from failing over.
    pub obstacles: Vec<Obstacle>,
    /// The problems of the cluster, if a role did not fail over.
    pub checkup: Option<Checkup>,
    /// When its newest facts were read.
    pub read_at: Option<jiff::Timestamp>,
}

pub struct Replay {
    pub steps: Vec<Step>,
    /// The node on which the role ends up; `None` if it stays offline.
    pub node: Option<String>,
    pub has_moved: bool,
    pub downtime: Millis,
    pub agreement: Agreement,
    /// The position of the problem in the checkup that keeps the role from failing over.
    problem: Option<usize>,
}

pub struct Obstacle {
    /// Its position in the checkup.
    pub problem: Option<usize>,
    /// The replicas whose modes rule out an automatic failover. That may be intended, and then is no problem.
    pub manual_replicas: Vec<ManualReplica>,
}

pub struct ManualReplica {
    pub name: String,
    pub is_asynchronous: bool,
}

/// The reason why a change was not replayed.
#[derive(Clone)]
pub enum Skip {
    NoSuchRole,
    NoSuchNode(String),
    OwnerUnknown,
    /// The role can't be brought to this node, where the log has it.
    CannotRunOn(String),
    NoFault,
    /// It follows another change of the same role in its incident.
    Sequel,
    TooMany,
}

impl Replays {
    pub fn refused(path: &str, why: String) -> Replays {
        Replays { path: path.to_owned(), refusal: Some(why), ..Replays::default() }
    }

    /// `name` is the estate that `path` stands for.
    pub fn new(
        path: &str,
        name: &str,
        files: &dyn Files,
        incidents: &[Incident],
        stop: &AtomicBool,
    ) -> Replays {
        let report = check::estate(files, name);
        let Some(estate) = report.estate.as_deref() else {
            return Replays::refused(
                path,
                "it has errors or no cluster; `callboard validate` says which".to_owned(),
            );
        };
        let needs_checkup =
            incidents.iter().flat_map(|one| &one.changes).any(|one| one.outcome != Outcome::Moved)
                || incidents.iter().any(Incident::has_waited);
        let describe = || ClusterDescription::read(files, name);
        let checkup =
            if needs_checkup { Checkup::unasked(estate, &report.findings, describe, stop) } else { None };
        let mut player = Player {
            files,
            name,
            estate,
            checkup: checkup.as_ref(),
            endings: BTreeMap::new(),
            problems: BTreeMap::new(),
        };
        let mut by_incident =
            Vec::from_iter(incidents.iter().rev().map(|incident| player.replay_incident(incident)));
        by_incident.reverse();
        let obstacles = Vec::from_iter(
            incidents.iter().zip(&by_incident).map(|(one, own)| player.find_obstacle(one, own)),
        );
        let of_nodes = estate.cluster.nodes.iter().map(|node| &node.read_at);
        let times = of_nodes.chain(estate.replicas.iter().map(|replica| &replica.read_at));
        let read_at = times.flatten().filter_map(|time| time.parse().ok()).max();
        Replays { path: path.to_owned(), refusal: None, by_incident, obstacles, checkup, read_at }
    }
}

/// Simulates each what-if once, however many incidents are alike.
struct Player<'a> {
    files: &'a dyn Files,
    name: &'a str,
    estate: &'a Estate,
    checkup: Option<&'a Checkup>,
    endings: BTreeMap<(GroupId, Vec<Step>), Vec<Ending>>,
    problems: BTreeMap<(GroupId, Vec<Step>), Option<usize>>,
}

impl Player<'_> {
    fn replay_incident(&mut self, incident: &Incident) -> Vec<Result<Replay, Skip>> {
        let mut roles = BTreeSet::new();
        let replay = |change: &Change| {
            if roles.insert(change.role.to_lowercase()) {
                self.replay(incident, change)
            } else {
                Err(Skip::Sequel)
            }
        };
        incident.changes.iter().map(replay).collect()
    }

    fn replay(&mut self, incident: &Incident, change: &Change) -> Result<Replay, Skip> {
        let stage = Stage::new(self.estate, change)?;
        let preparation = Vec::from_iter(stage.preparation());
        if !preparation.is_empty()
            && self.endings(stage.role, &preparation, 0)?.iter().all(|one| one.node != Some(stage.from))
        {
            return Err(Skip::CannotRunOn(stage.name(stage.from).to_owned()));
        }
        let mut tried = Vec::new();
        for fault in stage.faults(incident, change) {
            let steps = [preparation.clone(), fault].concat();
            for ending in self.endings(stage.role, &steps, preparation.len())? {
                tried.push((comparison::compare(ending, &stage, incident, change), ending, steps.clone()));
            }
        }
        // Where nothing agrees, the likeliest fault is shown. The typical outcome of each comes first.
        tried.dedup_by(|later, first| later.0 == first.0 && later.2 == first.2);
        let best = tried.into_iter().min_by_key(|(agreement, ending, _)| {
            (*agreement, if agreement.differs() { 0 } else { comparison::distance(*ending, change) })
        });
        let (agreement, ending, steps) = best.ok_or(Skip::NoFault)?;
        let is_kept_back =
            agreement == Agreement::Agrees && (ending.node.is_none() || change.outcome == Outcome::Failed);
        Ok(Replay {
            node: ending.node.map(|node| stage.name(node).to_owned()),
            has_moved: ending.node.is_some_and(|node| node != stage.from),
            downtime: ending.downtime,
            agreement,
            problem: if is_kept_back { self.problem(stage.role, &steps) } else { None },
            steps,
        })
    }

    fn find_obstacle(&mut self, incident: &Incident, replays: &[Result<Replay, Skip>]) -> Obstacle {
        let change = incident.changes.iter().find(|change| incident.has_waited_for(change));
        let stage = change.and_then(|change| Stage::new(self.estate, change).ok());
        let manual_replicas = stage.as_ref().map_or_default(Stage::manual_replicas);
        let problem = replays.iter().flatten().find_map(|replay| replay.problem).or_else(|| {
            // An export from after the recovery has the role on its new node, where the same modes hold it back.
            let stage = stage.filter(|_| !manual_replicas.is_empty())?;
            let loss = stage.loss_of(self.estate.groups[stage.role].owner_node);
            self.problem(stage.role, &loss)
        });
        Obstacle { problem, manual_replicas }
    }

    fn what_if(&self, steps: &[Step]) -> Option<WhatIfSequence> {
        let asked =
            Vec::from_iter(steps.iter().map(|words| RequestedAction { words: words.clone(), at: None }));
        what_if::read(self.files, self.name, &asked, None).ok()
    }

    /// Lists how a what-if can end for a role, without the outage of the steps that only prepare it.
    fn endings(&mut self, role: GroupId, steps: &[Step], preparing: usize) -> Result<Vec<Ending>, Skip> {
        let key = (role, steps.to_vec());
        if let Some(known) = self.endings.get(&key) {
            return Ok(known.clone());
        }
        if self.endings.len() == MAX_WHAT_IFS {
            return Err(Skip::TooMany);
        }
        let mut endings = Vec::new();
        if let Some(what_if) = self.what_if(steps) {
            // One outcome that agrees is enough, so not all need to be tried.
            let _coverage = Trial::of(what_if).each_outcome(Budget::of(MAX_OUTCOMES), |outcome| {
                endings.extend(ending(self.estate, &outcome.simulated, role, preparing));
            });
        }
        self.endings.insert(key, endings.clone());
        Ok(endings)
    }

    fn problem(&mut self, role: GroupId, steps: &[Step]) -> Option<usize> {
        let key = (role, steps.to_vec());
        let problem = self.problems.get(&key).copied().unwrap_or_else(|| self.find_problem(role, steps));
        self.problems.insert(key, problem);
        problem
    }

    fn find_problem(&self, role: GroupId, steps: &[Step]) -> Option<usize> {
        let Checkup { exam, problems, .. } = self.checkup?;
        let mut what_if = self.what_if(steps)?;
        let outcome = chain::simulate(&what_if, &mut Nominal).ok()?;
        let options = AssessmentOptions { roles_with_doubtful_failover: &[], skips_further_failures: true };
        let assessment = Assessment::from_step_chain(&mut what_if, &outcome, &mut Nominal, options);
        let harms = RunHarms::new(&what_if.scenario.estate, &assessment, &outcome.run.last);
        problems.iter().position(|problem| {
            let victim = problem.lead().victim(&exam.estate);
            let is_same = |own: GroupId| exam.estate.groups[own].name == self.estate.groups[role].name;
            let is_of_role = matches!(victim, Some(HarmedObject::Role(own)) if is_same(own));
            match harms.involvement(&exam.estate, problem) {
                Involvement::Cause(_) => is_of_role || victim == Some(HarmedObject::Cluster),
                // What is broken on the day of the export may be a result of the incident.
                Involvement::AlreadyBroken | Involvement::Complication | Involvement::Unrelated => false,
            }
        })
    }
}

fn ending(
    estate: &Estate,
    outcome: &WhatIfSequenceOutcome,
    role: GroupId,
    preparing: usize,
) -> Option<Ending> {
    let start = *outcome.starts.get(preparing)?;
    let service = *services(estate, role).first()?;
    let outages = outcome.run.outages.iter().filter(|one| one.resource == service && one.from >= start);
    let last = &outcome.run.last;
    let downtime: Option<u64> = outages.map(|one| Some(one.to?.0 - one.from.0)).sum();
    let is_online = downtime.is_some() && last.resources[service].state == ResourceState::Online;
    Some(Ending {
        node: is_online.then_some(last.groups[role].owner),
        downtime: Millis(downtime.unwrap_or_default()),
    })
}
