//! Turns the assessments of role moves into warnings and uncertainties.

use std::collections::BTreeSet;

use callboard_sim::history::record_text::object_name;
use callboard_sim::impact::Risk;
use callboard_sim::model::decision::ChoicePoint;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use callboard_sim::model::network::LinkSelection;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::{MissingEvidence, Verdict};
use callboard_validator::change::{Key, LiveCluster, Setting, Value};

use super::SafetyGate;
use super::reasons::{DecidingFact, DnsWait, PlanUncertainty, PlanWarning};
use crate::planner::rehearsal::moves::RoleMoveAssessment;

impl SafetyGate {
    pub(super) fn add_move_warnings(&mut self, moves: &[RoleMoveAssessment]) {
        for caution in moves.iter().flat_map(RoleMoveAssessment::warnings) {
            let is_known = |known: &PlanWarning| match (known, &caution) {
                (
                    PlanWarning::NodeOverload { node, .. } | PlanWarning::PossibleNodeOverload { node, .. },
                    PlanWarning::PossibleNodeOverload { node: other, .. },
                ) => node == other,
                _ => *known == caution,
            };
            if !self.warnings.iter().any(is_known) {
                self.warnings.push(caution);
            }
        }
        self.add_dns_waits(moves);
        for RoleMoveAssessment { cluster, assessment, .. } in moves {
            let facts = assessment.decisive_unknown_settings();
            self.deciding_facts.extend(
                facts.map(|fact| DecidingFact {
                    object: object_name(cluster.estate(), fact.of),
                    key: fact.key,
                }),
            );
        }
        for uncertainty in moves.iter().flat_map(RoleMoveAssessment::uncertainties) {
            if !self.uncertainties.contains(&uncertainty) {
                self.uncertainties.push(uncertainty);
            }
        }
    }

    /// Adds one warning for all names whose clients wait equally long.
    fn add_dns_waits(&mut self, moves: &[RoleMoveAssessment]) {
        let mut waits: Vec<(DnsWait, BTreeSet<String>)> = Vec::new();
        for one in moves {
            for name in one.assessment.effects.names_with_new_address.iter().map(|id| one.resource_name(*id))
            {
                let wait = dns_wait(&one.cluster, &name);
                match waits.iter_mut().find(|(known, _)| *known == wait) {
                    Some((_, names)) => names.extend([name]),
                    None => waits.push((wait, BTreeSet::from([name]))),
                }
            }
        }
        for (wait, names) in waits {
            self.warnings.push(PlanWarning::AddressInNewSubnet { names: names.into_iter().collect(), wait });
        }
    }
}

fn dns_wait(cluster: &LiveCluster, name: &str) -> DnsWait {
    let read = |key| {
        let setting = Setting::from_key(name, key);
        match cluster.read(&setting) {
            Value::Number(number) if cluster.is_known(&setting) => u64::try_from(number).ok(),
            _ => None,
        }
    };
    match (read(Key::RegisterAllProvidersIp), read(Key::HostRecordTtl)) {
        (Some(1..), _) => DnsWait::AllRegistered,
        (Some(0), Some(seconds)) => DnsWait::Cached(Millis::seconds(seconds)),
        _ => DnsWait::Unknown,
    }
}

impl RoleMoveAssessment {
    fn node_name(&self, id: NodeId) -> String {
        self.cluster.estate().cluster.nodes[id].name.clone()
    }

    fn role_name(&self, id: GroupId) -> String {
        self.cluster.estate().groups[id].name.clone()
    }

    fn resource_name(&self, id: ResourceId) -> String {
        self.cluster.estate().resources[id].name.clone()
    }

    /// Returns the warnings about these role moves that simulating a single outcome of each step does not
    /// reveal.
    fn warnings(&self) -> Vec<PlanWarning> {
        let (step, effects) = (self.first_step, &self.assessment.effects);
        let mut all = Vec::from_iter(self.reduced_redundancy_warning(&effects.lasting_consequences.risks));
        all.extend(
            self.assessment.possible_overloads.iter().map(|overload| PlanWarning::PossibleNodeOverload {
                step,
                node: self.node_name(overload.node),
            }),
        );
        all.extend(effects.failed_starts.iter().map(|failure| PlanWarning::ResourceStartFails {
            step,
            resource: self.resource_name(failure.resource),
            node: self.node_name(failure.node),
        }));
        all.extend(
            effects.pending_failbacks.iter().map(|role| PlanWarning::PendingFailback(self.role_name(*role))),
        );
        all
    }

    fn reduced_redundancy_warning(&self, risks: &[Risk]) -> Option<PlanWarning> {
        let lost = risks
            .iter()
            .filter_map(|risk| if let Action::NodePowerOff(node) = risk.fault { Some(node) } else { None });
        let sites: BTreeSet<String> = (risks.iter())
            .filter_map(|risk| if let Action::SiteLoss(site) = risk.fault { Some(site) } else { None })
            .map(|site| self.cluster.estate().cluster.sites[site].name.clone())
            .collect();
        let names = |nodes: NodeSet| nodes.iter().map(|node| self.node_name(node)).collect::<Vec<_>>();
        let affected_roles: BTreeSet<GroupId> = risks
            .iter()
            .flat_map(|risk| {
                risk.offline
                    .iter()
                    .chain(&risk.roles_losing_data)
                    .chain(&risk.roles_breaking_chains)
                    .copied()
                    .chain(risk.wrong.iter().map(|one| self.cluster.estate().resources[*one].group))
            })
            .collect();
        (!risks.is_empty()).then(|| PlanWarning::ReducedRedundancy {
            step: self.first_step,
            unavailable_nodes: names(risks.iter().flat_map(|risk| risk.away.iter()).collect()),
            nodes: names(lost.collect()),
            needs_witness: risks.iter().any(|risk| risk.fault == Action::WitnessLoss),
            sites: sites.into_iter().collect(),
            needs_link: risks
                .iter()
                .any(|risk| matches!(risk.fault, Action::NetworkCut(LinkSelection::Between { .. }))),
            stops_cluster: risks.iter().any(|risk| risk.stops_cluster),
            can_lose_data: risks.iter().any(|risk| !risk.roles_losing_data.is_empty()),
            roles: affected_roles.into_iter().map(|role| self.role_name(role)).collect(),
        })
    }

    /// Returns the reasons, other than facts missing from the estate, why real role moves may end worse than
    /// the simulated ones.
    fn uncertainties(&self) -> Vec<PlanUncertainty> {
        let step = self.first_step;
        let assessment = &self.assessment;
        let evidence = &assessment.effects.missing_evidence;
        let mut all = Vec::new();
        match &assessment.deciding_random_choice {
            // Quorum that is left to chance blocks the plan.
            Some(chance) if chance.choice_point == ChoicePoint::TieBreakerVote => {}
            Some(chance) => {
                let roles = chance.affected_roles.iter().map(|role| self.role_name(*role)).collect();
                all.push(PlanUncertainty::RandomPlacement { step, roles });
            }
            None => {
                let has_reason =
                    !evidence.is_empty() || assessment.decisive_unknown_settings().next().is_some();
                if assessment.verdict == Verdict::Unknown && !has_reason {
                    all.push(PlanUncertainty::IncompleteSimulation { step });
                }
            }
        }
        all.extend(evidence.iter().filter_map(|missing| self.to_uncertainty(*missing)));
        all
    }

    fn to_uncertainty(&self, missing: MissingEvidence) -> Option<PlanUncertainty> {
        use MissingEvidence::*;
        let target = missing
            .doubted_role(self.cluster.estate())
            .map(|(role, node)| (self.role_name(role), self.node_name(node)));
        match missing {
            // The check of takeovers names a flaw.
            DoubtfulFlaw(..) => None,
            UnknownSsisConfiguration(service, _) => {
                Some(PlanUncertainty::UnknownSsisConfiguration(self.resource_name(service)))
            }
            RoleResourcesNotImported(role) => Some(PlanUncertainty::UnknownResources(self.role_name(role))),
            UnknownReplicaNodes(group) => Some(PlanUncertainty::UnknownReplicas(self.resource_name(group))),
            AddressNotRegisteredInDns(name) => {
                Some(PlanUncertainty::AddressNotInDns(self.resource_name(name)))
            }
            ListenerAccountChanges { .. } => {
                target.map(|(role, node)| PlanUncertainty::ListenerAccountChanges { role, node })
            }
            RoleMayFailOnNode(..) | ReplicasShareNode(..) => {
                target.map(|(role, node)| PlanUncertainty::RoleMayFailOnNode { role, node })
            }
            UncomparedSubstitute(role, node) => Some(PlanUncertainty::UncomparedSubstitute {
                role: self.role_name(role),
                node: self.node_name(node),
            }),
            RunUnfinished
            | UnexplainedFailure(_)
            | TooManyRandomOutcomes
            | UnknownWitnessShareSite
            | UnknownRequestResult(_)
            | UnknownDcomAccess(_)
            | UnknownUnclusteredSsis(_)
            | SettingChangeNotSimulated(_)
            | FileMoveNotSimulated(_)
            | NewValidationError
            | UnknownCallChainResult(_) => {
                Some(PlanUncertainty::IncompleteSimulation { step: self.first_step })
            }
        }
    }
}
