//! Describes the warnings of a plan, and ranks them.

use callboard_sim::decisions::availability::listener::OFFLINE_ADDRESS_TIMEOUT;
use callboard_text::line::{GROUP, Line, STEPS, Steps};
use callboard_text::phrases::{display_duration, quote_argument, singular_or_plural, to_sentence};
use callboard_text::transactions::describe_lost_coordinator;

use super::{plan_wide_safety_problem, safety_problem_at_step, windows_release_name};
use crate::document::{Objectives, groups, join_with_and, releases};
use crate::model::{PlanReason, WarningWeight};
use crate::planner::gate::edits::EditWarning;
use crate::planner::gate::reasons::{DnsWait, GroupWarning, PlanWarning, WhyNotReady};
use crate::planner::rehearsal::violations::ViolationKind;

pub(super) fn lasts(warning: &PlanWarning) -> bool {
    use PlanWarning::*;
    match warning {
        Group { warning, .. } => !matches!(
            warning,
            GroupWarning::Seeding { .. }
                | GroupWarning::NoSecondary { .. }
                | GroupWarning::ListenerMadeAnew(_)
        ),
        Release(_) => warning_weight(warning) == WarningWeight::LastingRisk,
        SideEffect(one) => one.until.is_none(),
        Edit(one) => matches!(one, EditWarning::ProtectedServiceAccount { .. }),
        Violation(violation) => matches!(violation.kind, ViolationKind::LastCopyEvicted { .. }),
        NodeOverload { is_permanent, .. } => *is_permanent,
        PromiseNotKept(_)
        | ClientRequestRefused(_)
        | NewSinglePointOfFailure { .. }
        | NewWeakSite { .. }
        | CoordinatorLost(_)
        | Unready(_)
        | InstanceRenamed { .. }
        | NewDistributedName(_)
        | SeveralAddressesInDns(_)
        | InstancePort { .. }
        | OneAddressInDns(_)
        | PendingFailback(_) => true,
        PossiblyRenamedDisk { .. }
        | ShortLog(_)
        | CommitsWait { .. }
        | FailoverDetour { .. }
        | NoCheckpointCmdlets(_)
        | SsisdbInAvailabilityGroup(_)
        | NoAutomaticFailover { .. }
        | ReducedRedundancy { .. }
        | PossibleNodeOverload { .. }
        | ResourceStartFails { .. }
        | AddressInNewSubnet { .. }
        | RemoteCommitsMeanwhile { .. }
        | AddressUnreachable { .. }
        | TemporaryDuplicate { .. } => false,
    }
}

pub(super) fn warning_weight(warning: &PlanWarning) -> WarningWeight {
    use PlanWarning::*;
    match warning {
        ClientRequestRefused(_)
        | InstanceRenamed { .. }
        | InstancePort { .. }
        | NewDistributedName(_)
        | AddressUnreachable { .. }
        | CoordinatorLost(_)
        | Unready(_)
        | ShortLog(_)
        | CommitsWait { .. }
        | FailoverDetour { .. }
        | PossiblyRenamedDisk { .. }
        | SsisdbInAvailabilityGroup(_)
        | AddressInNewSubnet { wait: DnsWait::Cached(_), .. }
        | Edit(_)
        | Violation(_)
        | NodeOverload { is_permanent: true, .. } => WarningWeight::Harm,
        NewSinglePointOfFailure { .. }
        | NewWeakSite { .. }
        | OneAddressInDns(_)
        | SeveralAddressesInDns(_) => WarningWeight::LastingRisk,
        ReducedRedundancy { stops_cluster: true, .. } | ReducedRedundancy { can_lose_data: true, .. } => {
            WarningWeight::GraveRisk
        }
        ReducedRedundancy { .. }
        | NoAutomaticFailover { .. }
        | NodeOverload { .. }
        | PossibleNodeOverload { .. }
        | ResourceStartFails { .. }
        | AddressInNewSubnet { .. }
        | RemoteCommitsMeanwhile { .. }
        | TemporaryDuplicate { .. }
        | PendingFailback(_)
        | NoCheckpointCmdlets(_) => WarningWeight::Caution,
        Release(warning) => releases::weight(warning),
        SideEffect(one) => crate::document::side_effects::weight(one),
        PromiseNotKept(_) => WarningWeight::Note,
        Group { group, warning } => groups::describe_warning(group, warning).1,
    }
}

/// Describes when a risk exists: while some nodes are unavailable, or else from a step on.
fn describe_risk_period(step: usize, unavailable_nodes: &[String]) -> String {
    match unavailable_nodes.len() {
        0 => format!("From step {step} on"),
        count => {
            format!(
                "While {} {} paused or down",
                join_with_and(unavailable_nodes),
                singular_or_plural(count, "is", "are")
            )
        }
    }
}

/// Lists the parts of the cluster that must not fail while its redundancy is reduced.
fn list_single_points_of_failure(nodes: &[String], witness: bool, sites: &[String], link: bool) -> String {
    let mut parts = nodes.to_vec();
    parts.extend(witness.then(|| "the witness".to_owned()));
    parts.extend(sites.iter().map(|site| format!("site {site}")));
    parts.extend(link.then(|| "the link between the sites or subnets".to_owned()));
    if parts.is_empty() {
        parts.push("a network or resource".to_owned());
    }
    let last = parts.pop().unwrap_or_default();
    if parts.is_empty() { last } else { format!("{} or {last}", parts.join(", ")) }
}

fn describe_failure_impact(stops_cluster: bool, roles: &[String]) -> String {
    if stops_cluster {
        "the whole cluster could stop".to_owned()
    } else {
        format!("{} could stop working", join_with_and(roles))
    }
}

fn describe_dns_wait(wait: DnsWait) -> String {
    match wait {
        DnsWait::AllRegistered => format!(
            "With RegisterAllProvidersIP 1, the default of a listener, clients without MultiSubnetFailover=True can wait {} or time out.",
            display_duration(OFFLINE_ADDRESS_TIMEOUT)
        ),
        DnsWait::Cached(time) => format!(
            "Clients can keep the old one from DNS for {} or more (HostRecordTTL), even with MultiSubnetFailover=True.",
            display_duration(time)
        ),
        DnsWait::Unknown => {
            "The DNS settings were not collected: unless RegisterAllProvidersIP is 1, clients can keep \
                             the old one for the HostRecordTTL (20 min by default)."
                .to_owned()
        }
    }
}

pub(super) fn describe_plan_warning(caution: &PlanWarning, objectives: &Objectives) -> PlanReason {
    match caution {
        PlanWarning::Violation(violation) => super::violations::describe(violation),
        PlanWarning::Edit(warning) => super::edits::describe_warning(warning),
        PlanWarning::Unready(target) => crate::document::takeover::describe_target(target),
        PlanWarning::ShortLog(one) => crate::document::side_effects::describe_short_log(one),
        PlanWarning::SideEffect(one) => crate::document::side_effects::describe(one),
        PlanWarning::Group { group, warning } => {
            let (kind, _, template) = groups::describe_warning(GROUP, warning);
            let text = Line::sentence(group, template);
            let step = if let GroupWarning::Seeding { step, .. } = warning { Some(*step) } else { None };
            PlanReason { step, ..plan_wide_safety_problem(kind, &[group], text) }
        }
        PlanWarning::PromiseNotKept(promise) => plan_wide_safety_problem(
            "promise-not-kept",
            &[],
            format!(
                "A recovery objective is missed, with or without this change: {}.",
                objectives.describe(promise)
            ),
        ),
        PlanWarning::Release(warning) => releases::describe_warning(warning),
        PlanWarning::ClientRequestRefused(refusal) => {
            plan_wide_safety_problem("client-refused", &[], format!("Afterwards {refusal}."))
        }
        PlanWarning::NewSinglePointOfFailure { node, offline } => plan_wide_safety_problem(
            "fragile",
            &[node],
            format!("Afterwards the loss of {node} leaves {} offline.", join_with_and(offline)),
        ),
        PlanWarning::NewWeakSite { site, offline } => plan_wide_safety_problem(
            "fragile",
            &[site],
            format!("Afterwards the loss of site {site} leaves {} offline.", join_with_and(offline)),
        ),
        PlanWarning::NodeOverload { step, node, unit, load, capacity, is_permanent: lasts } => {
            safety_problem_at_step(
                *step,
                "overload",
                &[node],
                format!(
                    "After step {step}, {node} is overloaded {}: its roles need {load} of {unit}, and it has \
                 {capacity}.",
                    if *lasts { "permanently" } else { "temporarily" }
                ),
            )
        }
        PlanWarning::PossiblyRenamedDisk { old, new } => plan_wide_safety_problem(
            "disk-taken-as-new",
            &[old, new],
            format!(
                "{new} is treated as a new disk that replaces {old}. If it is only a new name, plan with \
                 --rename {}.",
                quote_argument(&format!("{old}={new}"))
            ),
        ),
        PlanWarning::ReducedRedundancy {
            step,
            unavailable_nodes: away,
            nodes,
            needs_witness: witness,
            sites,
            needs_link,
            stops_cluster,
            roles,
            can_lose_data,
        } => {
            let (when, parts) = (
                describe_risk_period(*step, away),
                list_single_points_of_failure(nodes, *witness, sites, *needs_link),
            );
            let cost = describe_failure_impact(*stops_cluster, roles);
            let loss = if *can_lose_data { ", and a forced failover could lose data" } else { "" };
            let text = format!("{when}, {cost} if {parts} fails{loss}.");
            safety_problem_at_step(*step, PlanReason::REDUCED_REDUNDANCY, &Vec::from_iter(nodes), text)
        }
        PlanWarning::PossibleNodeOverload { step, node } => safety_problem_at_step(
            *step,
            "overload",
            &[node],
            format!("In step {step}, {node} is overloaded if Windows picks it for the roles that move."),
        ),
        PlanWarning::ResourceStartFails { step, resource, node } => safety_problem_at_step(
            *step,
            "failed-start",
            &[resource, node],
            format!(
                "In step {step}, {resource} fails on {node} before its role comes online on another node."
            ),
        ),
        PlanWarning::TemporaryDuplicate { step, finding } => safety_problem_at_step(
            *step,
            "collision",
            &[&finding.object],
            format!("For a while after step {step}, {} ({}).", finding.message, finding.code),
        ),
        PlanWarning::AddressInNewSubnet { names, wait } => {
            let verb = singular_or_plural(names.len(), "gets", "each get");
            let text =
                format!("{} {verb} another IP address. {}", join_with_and(names), describe_dns_wait(*wait));
            plan_wide_safety_problem("new-address", &Vec::from_iter(names), text)
        }
        PlanWarning::RemoteCommitsMeanwhile { step, until, groups } => safety_problem_at_step(
            *step,
            "remote-commits",
            &Vec::from_iter(groups),
            format!(
                "From step {step} to step {until}, each commit in {} waits for the other site.",
                join_with_and(groups)
            ),
        ),
        PlanWarning::SeveralAddressesInDns(name) => plan_wide_safety_problem(
            "new-address",
            &[name],
            format!(
                "Afterwards {name} has an address in DNS that does not answer. Clients without \
                 MultiSubnetFailover=True can time out, also while nothing fails."
            ),
        ),
        PlanWarning::InstancePort { instance, port } => {
            let port = port.map_or("a dynamic port".to_owned(), |port| format!("port {port}"));
            plan_wide_safety_problem(
                "listener-port",
                &[instance],
                format!(
                    "Afterwards clients of {instance} must use {port}. Change their connection strings, the \
                     firewalls and the SPNs."
                ),
            )
        }
        PlanWarning::OneAddressInDns(name) => plan_wide_safety_problem(
            "new-address",
            &[name],
            format!(
                "Afterwards DNS has only the address of {name} that is online. After a failover to another subnet, \
                 clients can keep the old one for its HostRecordTTL, also with MultiSubnetFailover=True."
            ),
        ),
        PlanWarning::AddressUnreachable { step, address } => safety_problem_at_step(
            *step,
            "unreachable",
            &[address],
            format!(
                "From step {step} until the cluster has followed in the next steps, no client reaches {address}."
            ),
        ),
        PlanWarning::InstanceRenamed { old, new } => plan_wide_safety_problem(
            "instance-renamed",
            &[old, new],
            format!(
                "Afterwards no client reaches {old}. Change connection strings, linked servers and SPNs to {new}."
            ),
        ),
        PlanWarning::NewDistributedName(name) => plan_wide_safety_problem(
            "needs-restart",
            &[name],
            format!(
                "{name} may answer only after its group has been restarted or has failed over. This plan does neither for it."
            ),
        ),
        PlanWarning::PendingFailback(role) => plan_wide_safety_problem(
            "failback",
            &[role],
            Line::sentence(
                role,
                format!("In the next failback window the cluster moves {GROUP} back, with another outage."),
            ),
        ),
        PlanWarning::SsisdbInAvailabilityGroup(group) => plan_wide_safety_problem(
            "ssisdb-in-group",
            &[group],
            format!(
                "SSISDB is in {group}. For an update of SQL Server, take it out first, and plan again from a \
                 new export. Put it back when every node is updated. Otherwise the instance may not start (error \
                 912). Updates of Windows alone do not need that."
            ),
        ),
        PlanWarning::NoAutomaticFailover { step, until, group } => safety_problem_at_step(
            *step,
            "no-automatic-failover",
            &[group],
            Line::sentence(group, format!("{STEPS}, {GROUP} has no automatic failover."))
                .with_steps([Steps::period(*step, *until)]),
        ),
        PlanWarning::CommitsWait { steps, group } => safety_problem_at_step(
            steps[0],
            "commits-wait",
            &[group],
            Line::sentence(
                group,
                format!(
                    "In {} {}, {GROUP} commits nothing (error 988) until the secondary is back and has caught up, \
                 because of REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT. The primary must not fail meanwhile.",
                    singular_or_plural(steps.len(), "step", "steps"),
                    join_with_and(steps)
                ),
            ),
        ),
        PlanWarning::FailoverDetour { step, group, target, passed_over, why } => {
            let why = match why {
                WhyNotReady::Stopped => "does not run",
                WhyNotReady::Suspended => "gets no data",
                WhyNotReady::Behind => "is not SYNCHRONIZED",
            };
            let text = Line::sentence(
                group,
                format!(
                    "In {STEPS}, {GROUP} fails over to {target}, because {passed_over} {why}. To use \
                 {passed_over}, correct that first and plan again."
                ),
            )
            .with_steps([Steps::range(*step, *step)]);
            safety_problem_at_step(*step, "failover-detour", &[group, target, passed_over], text)
        }
        PlanWarning::CoordinatorLost(lost) => plan_wide_safety_problem(
            "msdtc-lost",
            &[&lost.name],
            to_sentence(&describe_lost_coordinator(lost)),
        ),
        PlanWarning::NoCheckpointCmdlets(version) => plan_wide_safety_problem(
            "no-cmdlets",
            &[],
            format!(
                "Windows Server {} may lack Add-ClusterCheckpoint. Then set the checkpoint by hand, with \
                 cluster.exe.",
                windows_release_name(*version)
            ),
        ),
    }
}
