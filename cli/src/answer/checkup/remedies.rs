//! Words the remedy of a mistake, with its simulated result and its price.

use callboard_sim::decisions::availability::fitness::Unfitness;
use callboard_sim::decisions::served::UnservedCause;
use callboard_sim::impact::readiness::Objection;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::platform::Platform;
use callboard_sim::model::verb::Action;
use callboard_sim::verdict::availability::{FailoverObstacle, GroupOutageCause};
use callboard_sim::verdict::diagnosis::{Damage, Obstacle, UnfitTarget};
use callboard_sim::verdict::{HarmedObject, OfflineCause};
use callboard_validator::change::Repair;
use callboard_validator::suggestion::{Edit as FileEdit, EstateEdit};

use super::defects::{HOP_ADVICE, name_replica};
use super::naming::Naming;
use super::other_side;
use crate::analysis::checkup::{Cure, Edit, Problem, Reach, Remedy, Symptom};
use crate::analysis::shared_objects::Gaps;
use crate::answer::phrases::packages::ssis_layout;
use crate::answer::phrases::validation::help_clause;
use crate::answer::phrases::wording::{format_node, format_resources};
use crate::json::checkup::{ProblemV1, RemedyV1};
use crate::plan::joint_repair_command;
use crate::text::phrases::{display_host, quoted_name, rough_duration};
use crate::text::repairs::RepairWords;
use crate::text::takeover::describe_fix;
use crate::text::tsql;

/// The most like facts that get advice of their own, after the first.
const MAX_FURTHER_STEPS: usize = 4;

/// Fills in `remedy`, `fix`, `result` and `price`.
pub(super) fn describe(estate: &Naming<'_>, problem: &Problem, described: &mut ProblemV1) {
    described.remedy = match problem.remedy {
        Remedy::Change(_) => RemedyV1::Change,
        Remedy::Decision(_) | Remedy::Witness => RemedyV1::Decision,
        Remedy::NotFound | Remedy::NotSought => RemedyV1::Other,
    };
    match &problem.remedy {
        Remedy::Change(cure) | Remedy::Decision(cure) => {
            for step in cure.edits.iter().map(|edit| describe_edit(estate, edit, &cure.edits)) {
                if !described.fix.contains(&step) {
                    described.fix.push(step);
                }
            }
            described.result = Some(describe_result(estate, problem.lead(), cure));
            described.price = cure.edits.iter().filter_map(|edit| describe_price(estate, edit)).collect();
            described.price.dedup();
            described.command = only_command(estate, &cure.edits);
            other_side::add_command_and_price(estate, &cure.edits, described);
        }
        Remedy::Witness => {
            let step = "add a file share or cloud witness outside the cluster's servers and sites";
            described.fix = vec![step.to_owned()];
            described.result = Some("the cluster then keeps quorum".to_owned());
        }
        Remedy::NotFound => {
            described.fix = vec![describe_open_question(estate, problem)];
            let further = problem
                .facts(estate)
                .into_iter()
                .skip(1)
                .filter(|(_, fact)| {
                    !matches!(fact, Symptom::Setting(_)) || matches!(problem.lead(), Symptom::Setting(_))
                })
                .filter_map(|(_, fact)| advise(estate, fact));
            for step in further.take(MAX_FURTHER_STEPS) {
                if !described.fix.contains(&step) {
                    described.fix.push(step);
                }
            }
        }
        Remedy::NotSought => {
            described.fix =
                vec!["fix the others and run this again: the search for fixes reached its limit".to_owned()];
        }
    }
}

/// Points to `--change ssis`, if its plan would end the problem.
pub(super) fn add_ssis_plan(estate: &Estate, problem: &Problem, described: &mut ProblemV1) {
    if problem.is_ended_by_ssis_plan
        && let Some((last, layout)) = described.fix.last_mut().zip(ssis_layout(estate))
    {
        *last += &format!("; `callboard plan --change ssis --ssis {layout}` has the steps");
    }
}

/// Returns the command of a cure that can be run in one place. A plan has those of the others.
fn only_command(estate: &Naming<'_>, edits: &[Edit]) -> Option<String> {
    if let [Edit::GrantPermissions(replica)] = edits {
        let replica = &estate.replicas[*replica];
        return replica.missing_permissions.is_some().then(|| tsql::admit_local_system_statements(replica));
    }
    let mut repairs = edits.iter().map(|edit| edit.repair(estate)).collect::<Option<Vec<Repair>>>()?;
    repairs.dedup();
    // Each group has databases of its own.
    let is_printable = |one: &Repair| estate.is_own() || !matches!(one, Repair::ResumeDatabases { .. });
    repairs.iter().all(is_printable).then(|| joint_repair_command(&repairs)).flatten()
}

fn describe_result(estate: &Naming<'_>, lead: &Symptom, cure: &Cure) -> String {
    let fixes = if cure.reach == Reach::Together { "together with the other fixes" } else { "with this fix" };
    let lead_in = if cure.reach == Reach::Together { format!("{fixes}, ") } else { String::new() };
    let result = match lead {
        Symptom::Finding(finding) if cure.reach == Reach::Alone => {
            format!("this clears the {} and makes no failover worse", finding.severity.name())
        }
        _ if cure.reach == Reach::Partial => {
            "this removes the cause, but a failover also needs the other problems fixed".to_owned()
        }
        Symptom::Finding(finding) => {
            format!("this clears the {}; a failover needs the other fixes too", finding.severity.name())
        }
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
            (HarmedObject::Role(role), Some(outage)) => {
                format!(
                    "{fixes}, {} is back within {} of a failure",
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

/// `all` are the edits of the cure, so that those of one node's ownership share a sentence.
fn describe_edit(estate: &Naming<'_>, edit: &Edit, all: &[Edit]) -> String {
    let node = |id: &NodeId| format_node(estate, *id);
    match edit {
        // One edit corrects every such value of the resource, and the help names only one.
        Edit::Suggestion(finding) if finding.code == "SSIS022" => {
            "use the service name, registry key and paths of the installed SSIS version".to_owned()
        }
        // The help on a checkpoint also asks for work that the checkpoint makes needless.
        Edit::Suggestion(finding) => match &finding.suggestion[..] {
            [FileEdit::Estate(EstateEdit::Checkpoint { resource, key })] => {
                format!("give {} a registry checkpoint for `{key}`", quoted_name(resource))
            }
            _ => help_clause(finding).unwrap_or_else(|| format!("correct {}", finding.code)),
        },
        Edit::AllowOwner(_, owner) => {
            let resources = all.iter().filter_map(|edit| match edit {
                Edit::AllowOwner(resource, other) if other == owner => Some(resource),
                _ => None,
            });
            format!("add {} as a possible owner of {}", node(owner), format_resources(estate, resources))
        }
        Edit::ResetOwners(group) => format!(
            "leave the possible owners of {} to SQL Server, which sets them when a failover mode is set",
            estate.resource(*group)
        ),
        Edit::Synchronous(replica) => format!("set {} to synchronous commit", name_replica(estate, *replica)),
        Edit::Automatic(replica) => format!("set {} to automatic failover", name_replica(estate, *replica)),
        Edit::GrantPermissions(replica) => {
            format!(r"grant NT AUTHORITY\SYSTEM its permissions on {}", name_replica(estate, *replica))
        }
        Edit::RequiredSecondaries(group, count) => format!(
            "set REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT of {} to {count}",
            estate.resource(*group)
        ),
        Edit::StartType(on, service, start_type) => {
            format!(
                "set the startup type of the service {} on {} to {start_type}",
                quoted_name(service),
                node(on)
            )
        }
        Edit::Install(on, service) => format!("install the service {} on {}", quoted_name(service), node(on)),
        Edit::FailoverThreshold(role, limit) => {
            format!("raise the failover threshold of {} to {limit}", estate.object(*role))
        }
        Edit::RestartAndFailOver(resource) => {
            format!("let {} restart after a failure, and then fail its role over", estate.resource(*resource))
        }
        Edit::AutoStart(role) => {
            format!("give {} the priority Medium, so that it starts", estate.object(*role))
        }
        Edit::RelaxAntiAffinity => "stop enforcing anti-affinity".to_owned(),
        Edit::Vote(voter) => format!("give {} a vote", node(voter)),
        Edit::Supply(replica) => other_side::describe_supply(&Gaps::of(estate, *replica).harmless),
        Edit::Replace(replica) => other_side::describe_replacement(estate, *replica),
        Edit::Repair(repair @ Repair::ResumeDatabases { .. }) if !estate.is_own() => {
            format!("resume data movement of their suspended databases on {}", display_host(repair.place()))
        }
        Edit::Repair(repair) => RepairWords::of(repair).step,
        Edit::BringOnline(_) => {
            let resources = all
                .iter()
                .filter_map(|edit| if let Edit::BringOnline(one) = edit { Some(one) } else { None });
            format!("bring {} online", format_resources(estate, resources))
        }
        Edit::FixFlaw(_, flaw) => describe_fix(estate, flaw),
        Edit::DynamicQuorum => "turn dynamic quorum on".to_owned(),
        Edit::NodeAndDiskMajority => "change the quorum to node and disk majority".to_owned(),
    }
}

fn describe_price(estate: &Estate, edit: &Edit) -> Option<String> {
    let is_disk = |resource: &ResourceId| estate.resources[*resource].is_disk();
    Some(match edit {
        Edit::AllowOwner(disk, node) if is_disk(disk) => {
            format!("the storage must be attached to {}", format_node(estate, *node))
        }
        Edit::Replace(replica) => other_side::describe_interruption(estate, *replica),
        Edit::Synchronous(_) => "commit latency rises, because commits wait for the secondary".to_owned(),
        Edit::RequiredSecondaries(..) => "commits are guaranteed on fewer replicas".to_owned(),
        Edit::RestartAndFailOver(_) => "its failure can then interrupt the whole role".to_owned(),
        Edit::RelaxAntiAffinity => "roles that are kept apart can then share a server".to_owned(),
        Edit::FixFlaw(_, flaw)
            if flaw.kind == FlawKind::TempdbFolderMissing && estate.cluster.platform != Platform::OnPremises =>
        {
            "a temporary disk loses the folder again when the machine is deallocated or moved, so on such a disk a \
             startup task must create it"
                .to_owned()
        }
        Edit::Suggestion(_) if edit.may_bypass_startup_task(estate) => {
            "if a startup task creates the tempdb folder and then starts SQL Server, it would start too early; keep \
             Manual in that case"
                .to_owned()
        }
        Edit::Vote(_) if edit.is_decision(estate) => {
            "a failure of the other site, or of the link to it, then counts against quorum".to_owned()
        }
        _ => return None,
    })
}

/// Returns the advice on one fact that was not simulated.
fn advise(estate: &Naming<'_>, fact: &Symptom) -> Option<String> {
    match fact {
        Symptom::Finding(finding) => help_clause(finding),
        Symptom::UnfitTarget(target) => Some(describe_fix(estate, target.objection.as_ref()?.flaw()?)),
        Symptom::Setting(setting) => {
            let edits = setting.edits(estate);
            Some(describe_edit(estate, edits.first()?, &edits))
        }
        Symptom::Defect(_)
        | Symptom::Harm(..)
        | Symptom::BrokenPromise(_)
        | Symptom::Incomplete(_)
        | Symptom::Unsupported(..) => None,
    }
}

/// Says what a person must provide or find out where no candidate works.
fn describe_open_question(estate: &Naming<'_>, problem: &Problem) -> String {
    let of_fact = problem.facts(estate).first().and_then(|(_, fact)| advise(estate, fact));
    let help = of_fact.or_else(|| problem.symptoms.iter().filter_map(Symptom::finding).find_map(help_clause));
    if let Some(store) = problem.lead().unserved().filter(|_| help.is_none()) {
        let step = if store.cause == UnservedCause::NoService {
            "install and start SSIS on every node, with the same configuration"
        } else {
            "give SSIS the same configuration on every node"
        };
        return step.to_owned();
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
        Symptom::UnfitTarget(UnfitTarget { node, obstacle, .. }) => {
            let node = format_node(estate, *node);
            return match obstacle {
                Obstacle::Replica(_, Unfitness::NoListenerAddress) => {
                    format!("add a listener IP address in the subnet of {node}")
                }
                Obstacle::Objection(Objection::ClientsRefused) => help.unwrap_or(HOP_ADVICE.to_owned()),
                Obstacle::Objection(_) => help.unwrap_or(format!("set {node} up like the role's owner node")),
                Obstacle::Replica(..) => help.unwrap_or(format!("allow the role's resources on {node}")),
                Obstacle::ResourceFails(_)
                | Obstacle::InstanceDisabled(_)
                | Obstacle::WrongConfiguration(_) => help.unwrap_or(format!(
                    "set {node} up like the role's owner node, or remove it from the possible owners"
                )),
            };
        }
        Symptom::Incomplete(incomplete) => return other_side::advise(estate, incomplete.replica),
        Symptom::Unsupported(..) => return "upgrade SQL Server or Windows to a supported pair".to_owned(),
        Symptom::Finding(_) | Symptom::Defect(_) | Symptom::Setting(_) => None,
    };
    let of_harm = harm.and_then(|harm| match (harm.victim, &harm.damage) {
        (_, Damage::BrokenChain(_) | Damage::Refusal) if help.is_none() => Some(HOP_ADVICE.to_owned()),
        (HarmedObject::Cluster, _) => {
            Some("add a server, so that quorum survives any single failure".to_owned())
        }
        (_, Damage::Outage(Some(cause))) => describe_need(estate, cause),
        _ => None,
    });
    of_harm.or(help).unwrap_or_else(|| {
        "no setting was found that fixes it; `callboard what-if` shows the cause".to_owned()
    })
}

fn describe_need(estate: &Estate, cause: &OfflineCause) -> Option<String> {
    let address = |node: &str| format!("add an IP address for the role in the subnet of {node}");
    match cause {
        OfflineCause::NoAddressInSubnet(node) => Some(address(&format_node(estate, *node))),
        OfflineCause::OutOfReach(_) => {
            Some(format!("set up {}", estate.cluster.platform.ways_to_reach_a_role()))
        }
        OfflineCause::NoPossibleOwner(_) => Some(
            "give the role a second server that has its storage, its subnet or a replica of it".to_owned(),
        ),
        OfflineCause::AvailabilityGroupDown(outage) => match &outage.cause {
            GroupOutageCause::NoFailoverTarget(unfit) => Some(match unfit.first() {
                Some(one) if one.obstacle == FailoverObstacle::NoListenerAddress => {
                    address(&display_host(&estate.replicas[one.replica].server_name))
                }
                Some(one) if one.obstacle == FailoverObstacle::OlderRelease => {
                    format!(
                        "upgrade {} to the primary's version",
                        display_host(&estate.replicas[one.replica].server_name)
                    )
                }
                _ => "add a synchronous replica with automatic failover, or acknowledge CLU042".to_owned(),
            }),
            _ => None,
        },
        _ => None,
    }
}
