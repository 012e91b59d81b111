//! Lists the causes of all problems and warnings of a checkup, with what an entry needs to cover each.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact::Gap;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::server_object::Cost;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::{Check, Implication};
use callboard_validator::rules::by_code;

use super::{Level, Rejection};
use crate::checkup::causes::keys::GAP_RULE;
use crate::checkup::causes::{Causes, IdleJob, Stage, waiting_databases};
use crate::checkup::settings::of_replica;
use crate::checkup::{Checkup, Symptom};

/// One cause of a problem or a warning.
pub struct ListedCause {
    pub id: CauseId,
    pub level: Level,
    pub stage: Option<Stage>,
    /// The rule code and the message of a warning. The cause of a problem has its words in the checkup.
    pub warning: Option<(&'static str, String)>,
    /// The reason why no entry can accept the cause.
    pub obstacle: Option<Rejection>,
}

impl ListedCause {
    pub fn of_idle_job(job: &IdleJob) -> ListedCause {
        ListedCause {
            id: job.id(),
            level: if job.is_on_primary { Level::Problem } else { Level::Warning },
            stage: Some(Stage::of_gap(&job.gap)),
            warning: Some((GAP_RULE, format!("job `{}` is missing on `{}`", job.gap.name, job.gap.replica))),
            obstacle: None,
        }
    }
}

/// The causes of a checkup, and what follows from accepting them.
pub(super) struct Listing {
    /// Each cause once, the worst first.
    pub(super) causes: Vec<ListedCause>,
    /// All causes of each problem, by its position in the checkup.
    pub(super) of_problem: Vec<BTreeSet<CauseId>>,
    /// For a warning that only shows problems, the causes of those problems. For example, CLU042 says that Sales
    /// cannot fail over, and stands for the manual failover mode of its replica N2.
    pub(super) stands_for: BTreeMap<CauseId, BTreeSet<CauseId>>,
    /// For a secondary that waits for exactly one database, the cause of that database. An entry for the whole replica
    /// accepts it. With two, the entry does not say which one its author had seen.
    pub(super) only_database: BTreeMap<CauseId, CauseId>,
    /// The cause of the warning that the cluster has one node, if it has.
    only_node: Option<CauseId>,
}

impl Listing {
    pub(super) fn of(checkup: &Checkup) -> Listing {
        let causes = checkup.causes();
        let has_one_node = checkup.exam.estate.cluster.nodes.len() == 1;
        let is_about_node_count = |finding: &&Finding| {
            finding.implies(Implication::QuorumLoss)
                && by_code(finding.code).is_some_and(|rule| matches!(rule.checks, [Check::Estate(_)]))
        };
        let warning = checkup.exam.findings.iter().find(is_about_node_count).filter(|_| has_one_node);
        let mut listing = Listing {
            only_node: warning.and_then(|finding| finding.causes().first().cloned()),
            causes: list_problems(checkup, &causes),
            stands_for: trace_warnings(checkup, &causes),
            of_problem: causes.of_problem,
            only_database: find_only_databases(&checkup.exam.estate),
        };

        if let Some(only_node) = &listing.only_node {
            listing.stands_for.remove(only_node);
            listing.causes.retain(|cause| cause.id.kind != CauseKind::Quorum);
        }
        listing.add_warnings(checkup);
        listing
    }

    /// Returns the fact that an entry names to accept a cause. With one node, the loss of quorum only restates that.
    pub(super) fn fact_behind<'a>(&'a self, cause: &'a CauseId) -> &'a CauseId {
        self.only_node.as_ref().filter(|_| cause.kind == CauseKind::Quorum).unwrap_or(cause)
    }

    fn add_warnings(&mut self, checkup: &Checkup) {
        let estate = &checkup.exam.estate;
        let gaps = estate.replicas.ids().flat_map(|replica| Gap::find(estate, replica, Cost::NotWorking));
        let stages = BTreeMap::from_iter(gaps.map(|gap| (CauseId::from_gap(&gap), Stage::of_gap(&gap))));

        let mut listed = BTreeSet::from_iter(self.causes.iter().map(|cause| cause.id.clone()));
        for finding in checkup.exam.findings.iter().filter(|finding| finding.severity == Severity::Warning) {
            for part in finding.parts().into_owned() {
                if self.stands_for.contains_key(&part.cause) || !listed.insert(part.cause.clone()) {
                    continue;
                }
                self.causes.push(ListedCause {
                    level: Level::Warning,
                    stage: stages
                        .get(&part.cause)
                        .copied()
                        .or(finding.flaw.and_then(Stage::of_flaw))
                        .or_else(|| Stage::of_disabled_job(estate, finding)),
                    warning: Some((finding.code, part.message)),
                    obstacle: obstacle_of(part.cause.kind),
                    id: part.cause,
                });
            }
        }
    }
}

fn find_only_databases(estate: &Estate) -> BTreeMap<CauseId, CauseId> {
    let mut all = BTreeMap::new();
    for id in estate.replicas.ids() {
        if let [database] = waiting_databases(estate, id)[..] {
            let whole = of_replica(estate, CauseKind::NotSynchronizing, id);
            all.insert(whole.clone(), whole.about(database));
        }
    }
    all
}

fn list_problems(checkup: &Checkup, causes: &Causes<'_>) -> Vec<ListedCause> {
    let estate = &checkup.exam.estate;
    let is_error = |symptom: &&Symptom| symptom.finding().is_some_and(|one| one.severity == Severity::Error);
    let mut of_errors = BTreeSet::new();
    for (problem, all) in checkup.problems.iter().zip(&causes.of_problem) {
        for error in problem.symptoms.iter().filter(is_error) {
            if error.is_effect(estate) {
                of_errors.extend(all.iter().cloned());
            } else {
                of_errors.extend(error.causes(estate));
            }
        }
    }

    let listed = causes.all.iter().map(|cause| ListedCause {
        id: cause.id.clone(),
        level: if cause.is_broken_now { Level::BrokenNow } else { Level::Problem },
        stage: cause.stage(estate),
        warning: None,
        obstacle: of_errors.contains(&cause.id).then_some(Rejection::Error).or(obstacle_of(cause.id.kind)),
    });
    listed.collect()
}

fn trace_warnings(checkup: &Checkup, causes: &Causes<'_>) -> BTreeMap<CauseId, BTreeSet<CauseId>> {
    let of_problems = BTreeSet::from_iter(causes.all.iter().map(|cause| &cause.id));
    // A login that is missing on two replicas can be a problem on one, and a separate warning on the other.
    let has_own_causes =
        |finding: &Finding| finding.parts().iter().any(|part| of_problems.contains(&part.cause));

    let mut stands_for: BTreeMap<CauseId, BTreeSet<CauseId>> = BTreeMap::new();
    for (problem, own) in checkup.problems.iter().zip(&causes.of_problem) {
        for finding in problem.findings(&checkup.exam).filter(|finding| !has_own_causes(finding)) {
            for part in finding.parts().iter() {
                stands_for.entry(part.cause.clone()).or_default().extend(own.iter().cloned());
            }
        }
    }
    stands_for
}

/// Says why no cause of a kind can be accepted; `None` if one can.
pub(super) fn obstacle_of(kind: CauseKind) -> Option<Rejection> {
    use CauseKind::*;
    match kind {
        Outage | Takeover | Configuration | Authentication | Refusal | DataLoss | Quorum | Promise
        | Objection(_) => Some(Rejection::UnexplainedEffect),
        Flaw(FlawKind::NodeNotRead | FlawKind::NeedUnknown) => Some(Rejection::AboutInput),
        Rule(code) => is_about_input(code).then_some(Rejection::AboutInput),
        Flaw(_) | Gap(_) | NoService | PackagesUnserved | NoPermissions | NoAddress | NotPossibleOwner
        | ManualFailover | Asynchronous | RequiredSecondaries | NoAutoStart | AntiAffinity | NoWitness
        | WitnessOnNode | DiskOnly | NoVote | Unsupported | NodeDown | NodePaused | WitnessOffline
        | ForcedQuorum | Offline | NotSynchronizing | Lag | Redo | LogFull | LogNearlyFull | BrokenLink => {
            None
        }
    }
}

/// Returns whether a rule reports what was not read or simulated, and so no fact of the cluster.
fn is_about_input(code: &str) -> bool {
    by_code(code).is_some_and(|rule| {
        rule.implies.iter().any(|one| matches!(one, Implication::SimulationLimit | Implication::UnreadFact))
            || rule.checks.iter().all(|check| matches!(check, Check::Reading | Check::Import))
    })
}
