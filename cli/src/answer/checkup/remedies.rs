//! Words the remedy of a mistake, with its simulated result and its price.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::rerun::Rerun;
use callboard_diagnosis::checkup::ssis_remedy::SsisRemedy;
use callboard_diagnosis::checkup::{Cure, Exam, Problem, Reach, Remedy, Symptom, for_gaps};
use callboard_diagnosis::findings::flaws_of_finding;
use callboard_plan::only_command;
use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::impact::fix::{Fix, Need, Repair};
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::client::NameTarget;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{NodeSet, ResourceId};
use callboard_sim::model::service::StartType;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::diagnosis::{Defect, UnfitTarget, find_defects, lost_nodes};
use callboard_sim::verdict::{HarmKind, HarmedObject};
use callboard_text::fixes;
use callboard_text::phrases::{rough_duration, to_sentence};
use callboard_validator::finding::{Finding, how_to_accept};
use callboard_validator::rule::Implication;
use callboard_validator::rules::RULES;

use super::defects::HOP_ADVICE;
use super::described::DescribedProblem;
use super::naming::Naming;
use super::{ssis, ssis_steps};
use crate::answer::FixId;
use crate::answer::phrases::fixes::describe_refutation;
use crate::answer::phrases::packages::{describe_how_to_serve, ssis_plan_options};
use crate::answer::phrases::validation::help_clause;
use crate::answer::phrases::wording::{format_node, format_nodes, format_resource};
use crate::json::checkup::{ProblemV1, RemedyV1};

/// The most like facts that get advice of their own, after the first.
const MAX_FURTHER_STEPS: usize = 4;

/// Fills in `remedy`, `fix`, `result` and `price`.
pub(super) fn describe(estate: &Naming<'_>, problem: &Problem, words: &mut DescribedProblem) {
    let described = &mut words.json;
    described.remedy = match problem.proof {
        Some(_) if matches!(problem.remedy, Remedy::Change(_)) => RemedyV1::Change,
        Some(_) => RemedyV1::Decision,
        None => RemedyV1::Other,
    };
    match &problem.remedy {
        Remedy::Change(cure) | Remedy::Decision(cure) => {
            describe_fixes(
                estate,
                problem.ssis_remedy.as_ref().map_or(&cure.edits, |all| &all.fixes),
                described,
            );
            if problem.meets_accepted_cause {
                let harm = "the role then fails over to a node on which an accepted cause breaks it; for an unused \
                            login or job, set `needed = false` in the estate file";
                described.price.push(harm.to_owned());
            }
            described.result = Some(match problem.rerun {
                Some(rerun) => describe_rerun(estate, problem.lead(), cure, rerun),
                None => describe_result(estate, problem.lead(), cure),
            });
            if let Some(remedy) = &problem.ssis_remedy {
                use_steps_of_plan(estate, remedy, described);
                words.is_ssis_remedy = true;
            }
        }
        Remedy::Witness => {
            let verb = if estate.cluster.witness.is_some() { "replace the witness with" } else { "add" };
            described.fix =
                vec![format!("{verb} a file share or cloud witness outside the cluster's servers and sites")];
            let scope = if problem.rerun.is_some() { " after any single failure" } else { "" };
            described.result = Some(format!("the cluster then keeps quorum{scope}"));
        }
        Remedy::Untried => {
            described.fix = vec![describe_open_question(estate, problem)];
            let further = further_facts(estate, problem).filter_map(|fact| advise(estate, fact));
            for step in further.take(MAX_FURTHER_STEPS) {
                if !described.fix.contains(&step) {
                    described.fix.push(step);
                }
            }
        }
        Remedy::Refuted(edits, why) => {
            described.advice = to_sentence(&describe_refutation(&fixes::describe_all(estate, edits), why));
        }
        Remedy::NotSought => {
            described.fix =
                vec!["fix the others and run this again: the search for fixes reached its limit".to_owned()];
        }
    }
}

/// Lists the work that the advice on a problem asks for.
pub(super) fn identify(exam: &Exam, problem: &Problem) -> BTreeSet<FixId> {
    if ssis::advice_before_start(exam, problem).is_some() {
        return BTreeSet::from([FixId::Change("ssis-start", Vec::new())]);
    }

    let estate = &exam.estate;
    let mut ids =
        FixId::of_all(estate, problem.ssis_remedy.as_ref().map_or(problem.fixes(), |all| &all.fixes));
    match *problem.lead() {
        Symptom::Defect(Defect::ReplicaWithoutData(id)) => ids.extend([FixId::of_data_movement(estate, id)]),
        Symptom::Defect(Defect::NodePaused(id)) => {
            ids.extend(FixId::of_all(estate, &[Fix::resume_node(estate, id)]));
        }
        _ if matches!(problem.remedy, Remedy::Untried) => ids.extend(identify_untried(estate, problem)),
        _ => {}
    }
    // Other advice is the same for the same causes.
    if ids.is_empty() {
        ids.extend(problem.own_causes(estate).into_iter().map(FixId::Corrects));
    }
    ids
}

fn identify_untried(estate: &Estate, problem: &Problem) -> BTreeSet<FixId> {
    let lead = problem.lead();
    let need = need_of_harm(estate, lead);
    let mut ids = FixId::of_all(estate, need.map(Fix::Provide).as_slice());
    let has_help = problem.symptoms.iter().any(|one| one.finding().is_some());
    ids.extend(lead.unserved().filter(|_| !has_help).map(|store| FixId::of_unserved(store.cause)));

    // These have advice of their own, in place of that on their first fact.
    let is_replaced = need.is_some()
        || matches!(lead, Symptom::BrokenPromise(_))
        || lead.victim(estate) == Some(HarmedObject::Cluster);
    let first = problem.facts(estate).first().map(|(_, fact)| *fact).filter(|_| !is_replaced);
    for fact in first.into_iter().chain(further_facts(estate, problem).take(MAX_FURTHER_STEPS)) {
        let fixes = untried_fixes(estate, fact);
        ids.extend(FixId::of_all(estate, &fixes));
        if let Some(finding) = fact.finding().filter(|_| fixes.is_empty()) {
            ids.extend(finding.causes().iter().cloned().map(FixId::Corrects));
        }
    }
    ids
}

/// Iterates over the facts after the first that can get advice of their own.
fn further_facts<'a>(estate: &Estate, problem: &'a Problem) -> impl Iterator<Item = &'a Symptom> + use<'a> {
    let is_setting = |symptom: &Symptom| matches!(symptom, Symptom::Setting(_));
    let facts = problem.facts(estate).into_iter().skip(1).map(|(_, fact)| fact);
    facts.filter(move |fact| !is_setting(fact) || is_setting(problem.lead()))
}

/// Returns what a person must provide so that a role survives. The search has tried the other fixes, in vain.
fn need_of_harm(estate: &Estate, symptom: &Symptom) -> Option<Need> {
    let Symptom::Harm(_, harm) = symptom else { return None };
    let HarmedObject::Role(role) = harm.victim else { return None };
    if let Fix::Provide(need) = harm.cause.as_ref()?.fix(estate, role)? { Some(need) } else { None }
}

fn untried_fixes(estate: &Estate, fact: &Symptom) -> Vec<Fix> {
    match fact {
        Symptom::Finding(finding) => {
            let flaws = flaws_of_finding(estate, finding).into_values();
            flaws.map(|(resource, flaw)| Fix::of_flaw(estate, resource, flaw)).collect()
        }
        Symptom::UnfitTarget(UnfitTarget { role, node, objection: Some(objection), .. }) => {
            Vec::from_iter(Fix::of_objection(estate, *role, *node, objection))
        }
        Symptom::Setting(setting) => setting.edits(estate),
        Symptom::UnfitTarget(_)
        | Symptom::Defect(_)
        | Symptom::Harm(..)
        | Symptom::BrokenPromise(_)
        | Symptom::Incomplete(_)
        | Symptom::Unsupported(..) => Vec::new(),
    }
}

/// The fixes of SSIS work only in a certain order, and with a restart.
fn use_steps_of_plan(estate: &Estate, remedy: &SsisRemedy, described: &mut ProblemV1) {
    // The command for a startup type does not start the service.
    let needs_start =
        remedy.fixes.iter().any(|fix| matches!(fix, Fix::StartType(_, _, StartType::Automatic)));
    match ssis_steps::describe(estate, remedy) {
        Some(steps) if steps.len() == 1 && described.command.is_some() && !needs_start => {}
        Some(steps) => {
            described.fix.clone_from(steps);
            described.command = None;
        }
        None => described.result = None,
    }
}

/// Points to `--change ssis`, if its plan would end the problem.
pub(super) fn add_ssis_plan(problem: &Problem, described: &mut ProblemV1) {
    if let Some((last, plan)) = described.fix.last_mut().zip(problem.ssis_plan.as_ref()) {
        *last += &format!("; `plan` with `{}` has the steps", ssis_plan_options(plan));
    }
}

pub(super) fn describe_fixes(estate: &Naming<'_>, all: &[Fix], described: &mut ProblemV1) {
    // Many groups can share only a command that names none of them.
    let is_of_instance = |fix: &Fix| {
        matches!(fix, Fix::Repair(_) | Fix::StartType(..) | Fix::Supply(_))
            && !matches!(fix, Fix::Repair(Repair::ResumeDatabases { .. }))
    };
    described.fix = fixes::describe_with_precautions(estate, all);
    described.price = fixes::side_effects(estate, all);
    described.command =
        if estate.is_own() || all.iter().all(is_of_instance) { only_command(estate, all) } else { None };
}

fn describe_rerun(estate: &Naming<'_>, lead: &Symptom, cure: &Cure, rerun: Rerun) -> String {
    match rerun {
        Rerun::NotEnough => "this removes the cause, but is not enough for what you asked about".to_owned(),
        Rerun::NotTried => "your steps were not repeated with it, but it removes the cause".to_owned(),
        Rerun::Works { outage, has_manual_step, has_other_fixes, is_in_doubt } => {
            let is_misconfigured = matches!(lead, Symptom::Harm(_, harm) if harm.wrong_start.is_some());
            let cure = Cure {
                // For an outage, a time would promise an automatic recovery.
                outage: outage.filter(|_| is_misconfigured || !has_manual_step),
                reach: if has_other_fixes { Reach::Together } else { Reach::Alone },
                is_in_doubt,
                ..cure.clone()
            };
            describe_result(estate, lead, &cure)
        }
    }
}

fn describe_result(estate: &Naming<'_>, lead: &Symptom, cure: &Cure) -> String {
    let fixes = if cure.reach == Reach::Together { "together with the other fixes" } else { "with this fix" };
    let lead_in = if cure.reach == Reach::Together { format!("{fixes}, ") } else { String::new() };
    let result = match lead {
        Symptom::Finding(finding) if cure.reach == Reach::Alone => describe_cleared(estate, finding),
        _ if cure.reach == Reach::Partial => {
            "this removes the cause; a failover needs the other fixes too".to_owned()
        }
        Symptom::Finding(_) => "this resolves it; a failover needs the other fixes too".to_owned(),
        Symptom::BrokenPromise(_) => format!("{lead_in}the recovery objective is then met"),
        Symptom::UnfitTarget(target) => {
            format!(
                "{lead_in}{} can then run {}",
                format_node(estate, target.node),
                estate.again(target.role)
            )
        }
        Symptom::Harm(_, harm) => match (harm.victim, cure.outage) {
            // A copied login or job does not change the time of a failover.
            (HarmedObject::Role(role), _) if !lead.gaps().is_empty() => {
                format!("{lead_in}{} then works there", estate.again(role))
            }
            (HarmedObject::Role(_), Some(outage)) if harm.wrong_start.is_some() => {
                format!("{fixes}, the service comes back correctly in {}", rough_duration(outage))
            }
            (HarmedObject::Role(role), Some(outage)) => {
                format!(
                    "{fixes}, {} recovers automatically in {}",
                    estate.again(role),
                    rough_duration(outage)
                )
            }
            (HarmedObject::Role(role), None) => {
                format!("{lead_in}{} then works again", estate.again(role))
            }
            (HarmedObject::Cluster, _) => "the cluster then keeps quorum".to_owned(),
            _ => "this resolves it".to_owned(),
        },
        Symptom::Incomplete(incomplete) => {
            format!("{lead_in}{} then works there", estate.again(incomplete.role))
        }
        Symptom::Defect(_) | Symptom::Unsupported(..) | Symptom::Setting(_) => {
            format!("{lead_in}this resolves it")
        }
    };
    if cure.is_in_doubt { format!("{result}, based on the facts collected so far") } else { result }
}

/// Says what works once a finding is gone.
fn describe_cleared(estate: &Estate, finding: &Finding) -> String {
    use FlawKind::{AgentDisabled, AgentNotStarted, AgentStopped};
    let flaws = flaws_of_finding(estate, finding);
    let without_agent = flaws
        .values()
        .filter(|(_, flaw)| matches!(flaw.kind, AgentDisabled | AgentNotStarted | AgentStopped));
    let nodes: NodeSet = without_agent.map(|(_, flaw)| flaw.node).collect();

    if nodes.is_empty() {
        "this resolves it, and causes no new problem".to_owned()
    } else {
        format!("jobs then run on {}", format_nodes(estate, nodes))
    }
}

/// Returns the advice on one fact that was not simulated.
fn advise(estate: &Naming<'_>, fact: &Symptom) -> Option<String> {
    match fact.finding() {
        Some(finding) => help_clause(finding),
        None => fixes::describe_all(estate, &untried_fixes(estate, fact)).into_iter().next(),
    }
}

/// Nodes that have lost their votes, as after a forced recovery, come before a new server.
fn advise_on_quorum(estate: &Estate) -> String {
    const ADD_SERVER: &str = "add a server, so that quorum survives any single failure";
    let voteless = estate.cluster.all_nodes().difference(estate.cluster.weighted_nodes());
    if voteless.is_empty() {
        return ADD_SERVER.to_owned();
    }
    format!(
        "give {} a vote (NodeWeight = 1); if that site is only for recovery, {ADD_SERVER}",
        format_nodes(estate, voteless)
    )
}

/// Returns the advice for refused clients. `hop` simulates fixes for a chain of calls, but only explains an SSIS folder.
fn advise_on_refusal(estate: &Estate) -> String {
    let for_ssis =
        "see with `callboard hop` which folder fails; move its packages to a store that fails over with SSIS";
    if estate.call_graph.calls.is_empty() { for_ssis } else { HOP_ADVICE }.to_owned()
}

/// Returns the advice for a client of SSIS that types the name of the node which fails.
fn advise_on_lost_server(estate: &Estate, symptom: &Symptom) -> Option<String> {
    let Symptom::Harm(fault, harm) = symptom else { return None };
    let HarmedObject::Client(client) = harm.victim else { return None };
    let client = &estate.clients[client];
    let NameTarget::Node(node) = client.connects_to.as_ref()?.target else { return None };

    let is_lost =
        !client.has_assumed_server && client.node != Some(node) && lost_nodes(estate, fault).contains(node);
    is_lost.then(|| {
        format!(
            "connect to SSIS by a network name in the role of the packages, and not as {}",
            format_node(estate, node)
        )
    })
}

/// Whether SSIS runs with a wrong configuration today, so that its owner node is no model for another.
fn is_wrong_on_owner(estate: &Estate, ssis: ResourceId) -> bool {
    find_defects(estate)
        .iter()
        .any(|defect| matches!(defect, Defect::WrongConfiguration(id, _) if *id == ssis))
}

/// Says what a person must provide or find out where no candidate works.
fn describe_open_question(estate: &Naming<'_>, problem: &Problem) -> String {
    let of_fact = problem.facts(estate).first().and_then(|(_, fact)| advise(estate, fact));
    let help = of_fact.or_else(|| problem.symptoms.iter().filter_map(Symptom::finding).find_map(help_clause));
    if let Some(store) = problem.lead().unserved().filter(|_| help.is_none()) {
        return describe_how_to_serve(estate, store);
    }
    let harm = match problem.lead() {
        Symptom::Harm(Action::SiteLoss(_), harm) if harm.victim == HarmedObject::Cluster => {
            return "decide whether the other site must take over automatically; if so, give both sites the \
                    same number of votes, with a witness in a third site; if not, acknowledge CLU007"
                .to_owned();
        }
        Symptom::Harm(_, harm) => Some(harm),
        Symptom::BrokenPromise(_) => {
            return "no setting meets the recovery objective, so change the design or the objective; \
                    `callboard sweep` shows the failing cases"
                .to_owned();
        }
        Symptom::UnfitTarget(UnfitTarget { role, node, objection, failure }) => {
            let address = Need::Address(*role, *node);
            let node = format_node(estate, *node);
            return match (objection, failure) {
                (Some(Objection::Unfit(_, Unfitness::NoListenerAddress)), _) => {
                    fixes::describe(estate, &Fix::Provide(address))
                }
                (Some(Objection::ClientsRefused), _) => help.unwrap_or(advise_on_refusal(estate)),
                (Some(Objection::Unfit(..)), _) => {
                    help.unwrap_or(format!("allow the role's resources on {node}"))
                }
                (Some(Objection::WrongConfiguration(ssis)), _) if is_wrong_on_owner(estate, *ssis) => {
                    let name = format_resource(estate, *ssis);
                    help.unwrap_or(format!(
                        "correct the configuration of {name}, which is wrong on its owner node too"
                    ))
                }
                (Some(Objection::WrongConfiguration(_)), _) | (_, Some(_)) => help.unwrap_or(format!(
                    "set {node} up like the role's owner node, or remove it from the possible owners"
                )),
                (_, None) => help.unwrap_or(format!("set {node} up like the role's owner node")),
            };
        }
        Symptom::Incomplete(incomplete) => {
            return fixes::describe_all(estate, &for_gaps(estate, incomplete.replica)).join("; ");
        }
        Symptom::Unsupported(..) => return "upgrade SQL Server or Windows to a supported pair".to_owned(),
        Symptom::Finding(_) | Symptom::Defect(_) | Symptom::Setting(_) => None,
    };
    let of_harm = harm.and_then(|harm| match (harm.victim, &harm.cause) {
        _ if matches!(harm.kind, HarmKind::ChainBreaks | HarmKind::ClientRefused) && help.is_none() => {
            Some(advise_on_lost_server(estate, problem.lead()).unwrap_or_else(|| advise_on_refusal(estate)))
        }
        (HarmedObject::Cluster, _) => Some(advise_on_quorum(estate)),
        (HarmedObject::Role(_), Some(_)) => {
            let need = need_of_harm(estate, problem.lead())?;
            let advice = fixes::describe_all(estate, &[Fix::Provide(need)]).concat();
            if !matches!(need, Need::AutomaticPartner(_)) {
                return Some(advice);
            }
            let rule = RULES.iter().find(|rule| rule.implies.contains(&Implication::NoAutomaticPartner))?;
            // An outage that no wrong fact explains has no cause to accept.
            let has_cause = !problem.facts(estate).is_empty();
            Some(format!("{advice}, or {}", how_to_accept(rule.code, has_cause)))
        }
        _ => None,
    });
    of_harm.or(help).unwrap_or_else(|| {
        "no setting was found that fixes it; compare the nodes, and review the warnings that you have accepted".to_owned()
    })
}
