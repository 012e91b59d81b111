//! Words a mistake: what it costs, and why.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::{Fit, Problem, Symptom, WrongSetting};
use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::impact::cause::CauseKind;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::availability::{FailoverObstacle, GroupOutageCause, IneligibleReplica};
use callboard_sim::verdict::diagnosis::{Breach, Consequence, UnfitTarget};
use callboard_sim::verdict::{HarmKind, HarmedObject, OfflineCause};
use callboard_text::fixes::name_host;
use callboard_text::phrases::{display_host, join_list, quoted_name, singular_or_plural};
use callboard_text::side_effects::{describe_gaps, describe_state};
use callboard_text::takeover::{describe_flaw, describe_objection};
use callboard_validator::finding::Severity;
use callboard_validator::rule::Implication;

use super::naming::Naming;
use super::{name_loss, other_side};
use crate::answer::broken_chains::describe_chain_change;
use crate::answer::phrases::actions::describe_action_sequence;
use crate::answer::phrases::failure_causes::describe_resource_failure;
use crate::answer::phrases::packages::{describe_unserved, describe_why_unserved};
use crate::answer::phrases::wording::{
    describe_promise, format_node, format_nodes, format_resource, format_resources, format_role,
};
use crate::json::checkup::ProblemV1;

/// Fills in `summary`, `cause`, `further_causes` and `breaks_promise`.
pub(super) fn describe(estate: &Naming<'_>, problem: &Problem, described: &mut ProblemV1) {
    let (lead, others) = (problem.lead(), &problem.symptoms[1..]);
    let facts = problem.facts(estate).into_iter().map(|(_, fact)| fact);
    let is_first_apart = lead.finding().is_some() || is_first_replaced(estate, problem);
    let mut clauses =
        Vec::from_iter(describe_facts(estate, facts, is_first_apart).into_iter().map(|(_, clause)| clause));
    let first = clauses.first().cloned();
    let mut is_first_told = true;
    match lead {
        Symptom::Defect(_) => unreachable!("a defect is no mistake"),
        Symptom::Harm(_, harm) => {
            let losses = problem.symptoms.iter().filter_map(|symptom| match symptom {
                Symptom::Harm(fault, other) if other.victim == harm.victim => Some(name_loss(estate, fault)),
                _ => None,
            });
            described.summary = describe_harm(estate, harm, &join_list(losses, "or"));
            described.summary += &describe_waiting_groups(estate, problem);
            let simulated = describe_cause(estate, harm);
            is_first_told = simulated.is_none() || is_first_fact_simulated(estate, problem);
            described.cause = simulated.or(first);
        }
        Symptom::BrokenPromise(breach) => {
            described.summary = describe_breach(estate, breach);
            described.cause = first;
        }
        Symptom::UnfitTarget(target) => {
            described.summary = describe_unfit_targets(estate, target, &problem.symptoms);
            described.cause = Some(describe_unfitness(estate, target));
            is_first_told = !lead.is_effect(estate);
        }
        Symptom::Finding(finding) => {
            described.summary = estate.finding(finding);
            is_first_told = !lead.is_effect(estate);
        }
        Symptom::Incomplete(incomplete) => {
            described.summary = other_side::describe_unfit(estate, incomplete);
            described.cause = Some(describe_gaps(&incomplete.gaps));
        }
        Symptom::Unsupported(..) => described.summary = first.unwrap_or_default(),
        Symptom::Setting(_) => {
            described.summary = match lead.victim(estate) {
                Some(HarmedObject::Role(role)) => {
                    format!("{} cannot fail over by itself", estate.subject(role))
                }
                _ => "one failure can stop the whole cluster".to_owned(),
            };
            described.cause = first;
        }
    }
    described.further_causes = clauses.split_off(usize::from(is_first_told).min(clauses.len()));
    described.breaks_promise = others.iter().any(|symptom| matches!(symptom, Symptom::BrokenPromise(_)));
}

/// Returns whether the simulated cause of a harm says all that the first fact of its problem does.
fn is_first_fact_simulated(estate: &Estate, problem: &Problem) -> bool {
    let facts = problem.facts(estate);
    !problem.lead().gaps().is_empty()
        || facts.first().is_some_and(|(fit, fact)| *fit == Fit::Exact && !says_more_than_simulation(fact))
}

/// Returns whether [`describe`] has other words for the first fact of a problem.
fn is_first_replaced(estate: &Naming<'_>, problem: &Problem) -> bool {
    match problem.lead() {
        Symptom::Harm(_, harm) => {
            describe_cause(estate, harm).is_some() && is_first_fact_simulated(estate, problem)
        }
        Symptom::Incomplete(_) => true,
        Symptom::UnfitTarget(_) => !problem.lead().is_effect(estate),
        _ => false,
    }
}

/// Returns the codes of the findings whose messages [`describe`] quotes.
pub(super) fn quoted_rules(estate: &Naming<'_>, problem: &Problem) -> BTreeSet<&'static str> {
    if matches!(problem.lead(), Symptom::Defect(_)) {
        return BTreeSet::new();
    }

    let facts = problem.facts(estate);
    let replaced = usize::from(is_first_replaced(estate, problem));
    let quoted = facts.iter().skip(replaced).filter_map(|(_, fact)| fact.finding());
    quoted.chain(problem.lead().finding()).map(|finding| finding.code).collect()
}

/// Returns the end of a summary that names the groups which are down with their clustered instance.
fn describe_waiting_groups(estate: &Estate, problem: &Problem) -> String {
    let own = problem.lead().victim(estate);
    let waiting =
        problem.symptoms.iter().filter(|one| one.awaits_instance(estate) && one.victim(estate) != own);
    let names = BTreeSet::from_iter(waiting.filter_map(|one| {
        let HarmedObject::Role(role) = one.victim(estate)? else { return None };
        Some(format_role(estate, role))
    }));
    if names.is_empty() { String::new() } else { format!(", and with it {}", join_list(names, "and")) }
}

/// An error that only a rule knows, such as an invalid address, shows in a simulation as a bare failure.
fn says_more_than_simulation(fact: &Symptom) -> bool {
    fact.finding().is_some_and(|one| {
        one.severity == Severity::Error && matches!(one.causes()[0].kind, CauseKind::Rule(_))
    })
}

/// Pairs facts with their clauses. An SSIS that starts at boot on several nodes gets one, since Setup leaves it so on all.
pub(super) fn describe_facts<'a>(
    estate: &Naming<'_>,
    facts: impl IntoIterator<Item = &'a Symptom>,
    is_first_apart: bool,
) -> Vec<(&'a Symptom, String)> {
    let mut all =
        Vec::from_iter(facts.into_iter().filter_map(|fact| Some((fact, describe_fact(estate, fact)?))));
    let booting_node = |fact: &Symptom| {
        let finding = fact.finding().filter(|one| one.severity == Severity::Warning)?;
        (finding.implies(Implication::StartsAtBoot) && estate.intended.len() == 1)
            .then(|| finding.object.clone())
    };

    let first = (usize::from(is_first_apart)..all.len()).find(|at| booting_node(all[*at].0).is_some());
    if let Some(first) = first {
        let others = all.extract_if(first + 1.., |(fact, _)| booting_node(fact).is_some());
        let nodes = Vec::from_iter(others.filter_map(|(fact, _)| booting_node(fact)));
        if !nodes.is_empty() {
            all[first].1 += &format!("; likewise on {}", join_list(nodes, "and"));
        }
    }
    all
}

/// Returns the clause for what a symptom states; `None` for one that can only be an effect.
fn describe_fact(estate: &Naming<'_>, symptom: &Symptom) -> Option<String> {
    Some(match symptom {
        Symptom::Finding(finding) => estate.finding(finding),
        Symptom::UnfitTarget(target) => describe_unfitness(estate, target),
        Symptom::Setting(setting) => describe_setting(estate, *setting),
        Symptom::Harm(..) | Symptom::Incomplete(_) => {
            format!("{} on {}", describe_gaps(symptom.gaps()), name_host(symptom.gaps()))
        }
        Symptom::Unsupported(windows, sql) => {
            format!("Microsoft does not support SQL Server {sql} on Windows Server {windows}")
        }
        Symptom::Defect(_) | Symptom::BrokenPromise(_) => return None,
    })
}

fn describe_setting(estate: &Naming<'_>, setting: WrongSetting) -> String {
    let server = |replica| display_host(&estate.replicas[replica].server_name);
    match setting {
        WrongSetting::NotPossibleOwner(resource, node) => format!(
            "{} is not a possible owner of {}",
            format_node(estate, node),
            estate.anew().resource(resource)
        ),
        WrongSetting::Asynchronous(replica) => format!("replica {} is asynchronous", server(replica)),
        WrongSetting::ManualFailover(replica) => {
            format!("replica {} is set to manual failover", server(replica))
        }
        WrongSetting::RequiredSecondaries(_, count) => {
            format!("each commit needs more synchronized secondaries ({count}) than a failure leaves")
        }
        WrongSetting::NoAutoStart(role) => {
            format!("{} the priority No Auto Start", estate.with_verb(role, "has", "have"))
        }
        WrongSetting::AntiAffinity(_) => "enforced anti-affinity rules out every remaining node".to_owned(),
        WrongSetting::DiskOnly => "only the witness disk votes".to_owned(),
        WrongSetting::NoVote(nodes) => {
            format!("too few votes are left for quorum (none for {})", format_nodes(estate, nodes))
        }
        WrongSetting::NoWitness => "too few votes are left for quorum, and there is no witness".to_owned(),
        WrongSetting::WitnessOnNode => "the cluster itself hosts the witness share".to_owned(),
    }
}

/// `first` is the first unfit target among `symptoms`.
fn describe_unfit_targets(estate: &Naming<'_>, first: &UnfitTarget, symptoms: &[Symptom]) -> String {
    let nodes = symptoms.iter().filter_map(|symptom| match symptom {
        Symptom::UnfitTarget(target) if target.role == first.role => Some(target.node),
        _ => None,
    });
    let nodes = format_nodes(estate, nodes.collect());
    let role = estate.subject(first.role);
    match first.objection {
        Some(Objection::PackagesUnserved(store)) => {
            format!("{role} can move to {nodes}, but {}", describe_unserved(estate, store))
        }
        Some(Objection::Unfit(..)) => format!(
            "{nodes} cannot take over {}, even by a forced failover",
            estate.anew().object(first.role)
        ),
        _ => format!("{role} can move to {nodes}, but would not work there"),
    }
}

fn describe_unfitness(estate: &Naming<'_>, target: &UnfitTarget) -> String {
    let node = format_node(estate, target.node);
    if let Some(failure) = &target.failure {
        let Some(flaw) = target.objection.as_ref().and_then(Objection::flaw) else {
            return describe_resource_failure(estate, failure);
        };
        let resource = estate.resource_with_verb(failure.resource, "does", "do");
        return format!("{resource} not start on {node}: {}", describe_flaw(estate, flaw));
    }
    match target.objection.as_ref().unwrap_or(&Objection::StaysOffline) {
        Objection::Unfit(_, Unfitness::NoListenerAddress) => {
            format!("its listener has no address in the subnet of {node}")
        }
        Objection::Unfit(_, Unfitness::NoPermissions) => {
            format!(r"NT AUTHORITY\SYSTEM lacks permissions on {node}")
        }
        Objection::Unfit(_, Unfitness::NotPossibleOwner(resource)) => {
            format!("{node} is not a possible owner of {}", quoted_name(resource))
        }
        Objection::PackagesUnserved(store) => describe_why_unserved(estate, *store),
        Objection::WrongConfiguration(service) => {
            format!("{} loads the wrong configuration on {node}", format_resource(estate, *service))
        }
        objection => describe_objection(estate, objection),
    }
}

fn describe_breach(estate: &Estate, breach: &Breach) -> String {
    let faults: Vec<&Action> = breach.faults.iter().collect();
    let when = match faults[..] {
        [] => "even without a fault".to_owned(),
        _ => format!("if {}", describe_action_sequence(estate, &faults)),
    };
    format!(
        "a recovery objective is missed {when} ({})",
        describe_promise(estate, &estate.promises[breach.promise])
    )
}

fn describe_harm(estate: &Naming<'_>, harm: &Consequence, lost: &str) -> String {
    let verb = |certain, by_chance| if harm.is_by_chance { by_chance } else { certain };
    let is = |role| estate.with_verb(role, verb("is", "can be"), verb("are", "can be"));
    if let Some(store) = harm.unserved {
        return format!("if {lost} fails, {}", describe_unserved(estate, store));
    }
    match (harm.victim, harm) {
        (_, Consequence { wrong_start: Some((service, node)), .. }) => format!(
            "{} {} on {} with the wrong configuration if {lost} fails",
            format_resource(estate, *service),
            verb("comes back", "can come back"),
            format_node(estate, *node)
        ),
        (HarmedObject::Role(role), Consequence { cause: Some(OfflineCause::OutOfReach(_)), .. }) => {
            format!("if {lost} fails, {} Online, but not working", is(role))
        }
        (HarmedObject::Role(role), Consequence { kind: HarmKind::NotWorking, gaps, .. }) => format!(
            "if {lost} fails, {} Online on {}, but {}",
            is(role),
            name_host(gaps),
            describe_state(gaps)
        ),
        (_, Consequence { chain: Some(chain), .. }) => {
            format!("authentication breaks if {lost} fails: {}", describe_chain_change(estate, chain))
        }
        (HarmedObject::Role(role), _) if !harm.offline_part.is_empty() && estate.is_own() => format!(
            "{} in {} {} offline if {lost} fails",
            format_resources(estate, &harm.offline_part),
            format_role(estate, role),
            verb(singular_or_plural(harm.offline_part.len(), "stays", "stay"), "can stay")
        ),
        (HarmedObject::Role(role), _) => {
            let stays = estate.with_verb(role, verb("stays", "can stay"), verb("stay", "can stay"));
            format!("{stays} offline if {lost} fails")
        }
        (HarmedObject::CommittedData(role), _) => {
            format!("{} can lose committed data if {lost} fails", estate.subject(role))
        }
        (HarmedObject::Client(client), _) => {
            format!(
                "client {} loses access to packages if {lost} fails",
                display_host(&estate.clients[client].name)
            )
        }
        _ => format!("the whole cluster can stop if {lost} fails"),
    }
}

fn describe_cause(estate: &Naming<'_>, harm: &Consequence) -> Option<String> {
    match (harm.victim, harm) {
        (HarmedObject::Cluster, _) => Some(describe_votes(estate)),
        (_, Consequence { unserved: Some(store), .. }) => Some(describe_why_unserved(estate, *store)),
        (_, Consequence { kind: HarmKind::NotWorking, gaps, .. }) => Some(describe_gaps(gaps)),
        (HarmedObject::Role(role), Consequence { cause: Some(cause), .. }) => {
            describe_offline_cause(estate, role, cause)
        }
        _ => None,
    }
}

fn describe_votes(estate: &Naming<'_>) -> String {
    let cluster = &estate.cluster;
    let voteless = cluster.all_nodes().difference(cluster.weighted_nodes());
    match cluster.witness {
        _ if cluster.nodes.len() == 1 => "it has no other server".to_owned(),
        _ if cluster.disk_only => describe_setting(estate, WrongSetting::DiskOnly),
        _ if !voteless.is_empty() => describe_setting(estate, WrongSetting::NoVote(voteless)),
        None => describe_setting(estate, WrongSetting::NoWitness),
        Some(_) => "too few votes are left for quorum".to_owned(),
    }
}

fn describe_offline_cause(estate: &Naming<'_>, role: GroupId, cause: &OfflineCause) -> Option<String> {
    let threshold = |limit: u32| format!("its failover threshold is {limit}");
    Some(match cause {
        OfflineCause::NoPossibleOwner(owners) => {
            let resources = estate.groups[role].resources.iter();
            let narrowest = resources.copied().find(|one| estate.resources[*one].possible_owners == *owners);
            let what = narrowest.map_or("all its resources".to_owned(), |one| estate.anew().resource(one));
            format!("the possible owners of {what} are limited to {}", format_nodes(estate, *owners))
        }
        OfflineCause::OutOfReach(node) => {
            format!(
                "{} does not route its address to {}, so clients time out",
                estate.cluster.platform.title(),
                format_node(estate, *node)
            )
        }
        OfflineCause::BlockedByAntiAffinity => describe_setting(estate, WrongSetting::AntiAffinity(role)),
        OfflineCause::NoAddressInSubnet(node) => {
            format!("it has no address in the subnet of {}", format_node(estate, *node))
        }
        OfflineCause::FailoverThresholdReached { limit, .. } => threshold(*limit),
        OfflineCause::ResourcesFailed { failure, .. } | OfflineCause::KeepsFailing { failure, .. } => {
            describe_resource_failure(estate, failure)
        }
        OfflineCause::AvailabilityGroupDown(outage) => match &outage.cause {
            GroupOutageCause::FailoverThresholdReached { limit, .. } => threshold(*limit),
            GroupOutageCause::TooFewSynchronizedSecondaries { required, .. } => {
                format!("each commit needs more synchronized secondaries ({required}) than are left")
            }
            GroupOutageCause::NoFailoverTarget(unfit) => unfit
                .first()
                .map_or("the group has no second replica".to_owned(), |one| describe_obstacle(estate, one)),
            _ => return None,
        },
        _ => return None,
    })
}

fn describe_obstacle(estate: &Naming<'_>, unfit: &IneligibleReplica) -> String {
    let name = display_host(&estate.replicas[unfit.replica].server_name);
    match unfit.obstacle {
        FailoverObstacle::SystemAccountLacksPermissions => {
            format!(r"NT AUTHORITY\SYSTEM lacks permissions on {name}")
        }
        FailoverObstacle::NoListenerAddress => format!("its listener has no address in the subnet of {name}"),
        FailoverObstacle::NotAPossibleOwner => {
            format!("its possible owners were set manually and exclude {name}")
        }
        FailoverObstacle::ManualFailoverMode => {
            describe_setting(estate, WrongSetting::ManualFailover(unfit.replica))
        }
        FailoverObstacle::ManualFailoverModeOnPrimary => {
            "its primary replica is set to manual failover".to_owned()
        }
        FailoverObstacle::OlderRelease => format!("replica {name} runs an older version of SQL Server"),
        FailoverObstacle::AsynchronousCommit => {
            describe_setting(estate, WrongSetting::Asynchronous(unfit.replica))
        }
        FailoverObstacle::AsynchronousCommitOnPrimary => "its primary replica is asynchronous".to_owned(),
        _ => "no other replica is ready".to_owned(),
    }
}
