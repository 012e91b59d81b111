//! Blocks a plan for each harm that `what-if` is certain of for its moves.

use std::collections::BTreeSet;

use callboard_sim::verdict::{HarmKind, HarmedObject, Verdict};
use callboard_validator::change::LiveCluster;
use callboard_validator::words::names::same_name;

use super::SafetyGate;
use super::reasons::{HardPlanBlocker, MoveHarm, OverridableBlocker};
use crate::planner::order::Blocked;
use crate::planner::rehearsal::end_state::{BadOwner, ProblemAfterMove};
use crate::planner::rehearsal::moves::RoleMoveAssessment;

impl SafetyGate {
    /// Adds the harms for which no other check has a blocker. It must come last.
    pub(super) fn check_harms_of_moves(&mut self, start: &LiveCluster, moves: &[RoleMoveAssessment]) {
        for assessed in moves {
            if assessed.assessment.effects.lasting_consequences.by_coin_toss && !self.blocks_for_quorum() {
                self.overridable_blockers
                    .push(OverridableBlocker::QuorumLeftToChance { step: assessed.first_step });
            }
            for (kind, victim) in assessed.certain_harms() {
                if self.is_reported(start, assessed, kind, victim) {
                    continue;
                }
                let blocker = OverridableBlocker::HarmfulMove(assessed.to_harm(kind, victim));
                if !self.overridable_blockers.contains(&blocker) {
                    self.overridable_blockers.push(blocker);
                }
            }
        }
    }

    fn blocks_for_quorum(&self) -> bool {
        use OverridableBlocker::{HarmfulMove, QuorumLeftToChance, QuorumLost};
        self.overridable_blockers.iter().any(|blocker| {
            matches!(blocker, QuorumLost { .. } | QuorumLeftToChance { .. })
                || matches!(blocker, HarmfulMove(harm) if harm.kind == HarmKind::ClusterStops)
        })
    }

    /// Returns whether a harm needs no blocker of its own: another one says the same, or the cluster has it today.
    fn is_reported(
        &self,
        start: &LiveCluster,
        assessed: &RoleMoveAssessment,
        kind: HarmKind,
        victim: HarmedObject,
    ) -> bool {
        use OverridableBlocker::{NotWorking, Unready, WorkloadsLeftOffline, WrongConfiguration};
        let role = assessed.name_of(victim).unwrap_or_default();
        let is_in_role =
            |resource: &String| same_name(assessed.cluster.description().role_of(resource), &role);
        let is_bad_owner = |blocker: &OverridableBlocker, wanted| matches!(blocker, OverridableBlocker::BadOwner(BadOwner { resource, problem, .. }) if *problem == wanted && is_in_role(resource));
        let mut blockers = self.overridable_blockers.iter();
        match kind {
            HarmKind::ClusterStops => self.blocks_for_quorum(),
            // The check of takeovers has a blocker for each.
            HarmKind::Objection => true,
            HarmKind::RoleOffline | HarmKind::CommandFails => {
                assessed.assessment.effects.cluster_stop.is_some() && self.blocks_for_quorum()
                    || blockers.any(|one| {
                        matches!(one, Unready(target) if role.is_empty() || same_name(target.role(), &role))
                            || matches!(one, WorkloadsLeftOffline(names) if names.iter().any(is_in_role))
                            || is_bad_owner(one, ProblemAfterMove::Offline)
                            || is_bad_owner(one, ProblemAfterMove::TooNewToCommit)
                    })
            }
            HarmKind::DataLoss | HarmKind::TwoClusters => false,
            HarmKind::WrongConfiguration => blockers.any(|one| {
                matches!(one, WrongConfiguration { resource, .. } if is_in_role(resource))
                    || is_bad_owner(one, ProblemAfterMove::WrongConfiguration)
            }),
            HarmKind::NotWorking => {
                assessed.is_failback(start)
                    || blockers.any(|one| matches!(one, NotWorking(effect) if is_in_role(&effect.group)))
            }
            HarmKind::ChainBreaks | HarmKind::ClientRefused => assessed.is_failback(start),
        }
    }
}

/// Returns the blocker for a refused step, with the cause that `what-if` gives if the step moves roles.
pub(super) fn refusal(blocked: &Blocked, assessed: Option<&RoleMoveAssessment>) -> HardPlanBlocker {
    let title = blocked.title.clone();
    let harm = assessed.and_then(|assessed| {
        let mut harms = assessed.certain_harms().into_iter();
        let (kind, victim) =
            harms.find(|(kind, _)| matches!(kind, HarmKind::RoleOffline | HarmKind::CommandFails))?;
        Some(assessed.to_harm(kind, victim))
    });
    match harm {
        Some(harm) => HardPlanBlocker::MoveRefused { title, harm },
        None => HardPlanBlocker::StepRefused { title, why: blocked.why.clone() },
    }
}

impl RoleMoveAssessment {
    fn certain_harms(&self) -> BTreeSet<(HarmKind, HarmedObject)> {
        if self.assessment.verdict == Verdict::No {
            self.assessment.effects.harms(self.cluster.estate())
        } else {
            BTreeSet::new()
        }
    }

    /// Returns whether the moves only take roles back to where they run today.
    fn is_failback(&self, start: &LiveCluster) -> bool {
        let estate = self.cluster.estate();
        let effects = &self.assessment.effects;
        effects.interrupted_roles.iter().all(|hit| {
            let home = start.owner(&estate.groups[hit.role].name);
            let owners = effects.new_owners(self.cluster.simulation().world(), hit.role);
            !owners.is_empty() && owners.iter().all(|node| home == Some(&estate.cluster.nodes[node].name))
        }) && !effects.interrupted_roles.is_empty()
    }

    fn name_of(&self, victim: HarmedObject) -> Option<String> {
        let estate = self.cluster.estate();
        match victim {
            HarmedObject::Role(role) | HarmedObject::CommittedData(role) => {
                Some(estate.groups[role].name.clone())
            }
            HarmedObject::Client(client) => Some(estate.clients[client].name.clone()),
            HarmedObject::Cluster | HarmedObject::FailedCommand => None,
        }
    }

    fn to_harm(&self, kind: HarmKind, victim: HarmedObject) -> Box<MoveHarm> {
        let mut effects = self.assessment.effects.clone();
        match victim {
            HarmedObject::Role(role) => effects = effects.for_role(self.cluster.estate(), role),
            HarmedObject::Client(client) => effects.new_client_refusals.retain(|one| one.client == client),
            HarmedObject::Cluster | HarmedObject::CommittedData(_) | HarmedObject::FailedCommand => {}
        }
        let victims = if kind == HarmKind::ChainBreaks {
            effects.broken_call_chains().map(|change| change.route.client.name.clone()).collect()
        } else {
            BTreeSet::from_iter(self.name_of(victim))
        };
        Box::new(MoveHarm { step: self.first_step, kind, victims, cluster: self.cluster.clone(), effects })
    }
}
