//! Turns the results of a plan's safety checks (the gate) into sentences.

use callboard_sim::decisions::availability::listener::OFFLINE_ADDRESS_TIMEOUT;
use callboard_sim::model::version::WindowsVersion;
use callboard_validator::change::{CloudNeed, Key, Setting};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::Implication;

use super::{Objectives, groups, join_with_and, releases};
use crate::json::parts::CommandV1;
use crate::json::plan::{PlanSafetyGateV1, PlanWarningV1, SafetyCheckProblemV1, WarningWeight};
use crate::plan::commands::guide::{Guide, REPLICA_QUERY};
use crate::plan::planner::cloud::PortUse;
use crate::plan::planner::gate::SafetyGate;
use crate::plan::planner::gate::reasons::{
    DnsWait, GroupWarning, HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning, WhyNotReady,
};
use crate::plan::planner::rehearsal::end_state::{BadOwner, ProblemAfterMove};
use crate::plan::planner::rehearsal::failures::FailureEvent;
use crate::text::phrases::{display_duration, quote_argument, singular_or_plural, to_sentence};
use crate::text::transactions::describe_lost_coordinator;

pub(super) fn safety_gate_to_json(
    gate: &SafetyGate,
    overridden: Option<String>,
    objectives: &Objectives,
) -> PlanSafetyGateV1 {
    let unread: Vec<SafetyCheckProblemV1> =
        gate.settings_with_unknown_value.iter().map(describe_unread_setting).collect();
    let obstacles: Vec<SafetyCheckProblemV1> = gate.hard_blockers.iter().map(describe_hard_blocker).collect();
    let objections: Vec<SafetyCheckProblemV1> =
        gate.overridable_blockers.iter().map(|one| describe_overridable_blocker(one, objectives)).collect();
    let texts = |reasons: &[SafetyCheckProblemV1]| reasons.iter().map(|reason| reason.text.clone()).collect();
    PlanSafetyGateV1 {
        open: gate.allows_plan_to_run(overridden.is_some()),
        unread: texts(&unread),
        obstacles: texts(&obstacles),
        objections: texts(&objections),
        reasons: [unread, obstacles, objections].into_iter().flatten().collect(),
        overridden,
    }
}

pub(super) fn warnings_to_json(gate: &SafetyGate, objectives: &Objectives) -> Vec<PlanWarningV1> {
    let warning = |weight, lasts, reason| PlanWarningV1 { rule: None, weight, lasts, reason };
    let doubts =
        gate.uncertainties.iter().map(|one| warning(WarningWeight::Doubt, false, describe_uncertainty(one)));
    let cautions = gate
        .warnings
        .iter()
        .map(|one| warning(warning_weight(one), lasts(one), describe_plan_warning(one, objectives)));
    doubts.chain(cautions).chain(gate.non_blocking_findings.iter().map(finding_to_warning)).collect()
}

fn describe_port_use(port_use: PortUse) -> &'static str {
    match port_use {
        PortUse::Listener => "a listener",
        PortUse::DistributedName => "a distributed network name",
        PortUse::Probe => "the probe of a load balancer",
        PortUse::Endpoint => "the endpoint of a replica",
        PortUse::DefaultInstance => "SQL Server, unless it has another port,",
    }
}

fn lasts(warning: &PlanWarning) -> bool {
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
        NodeOverload { is_permanent, .. } => *is_permanent,
        PromiseNotKept(_)
        | ClientRequestRefused(_)
        | NewSinglePointOfFailure { .. }
        | NewWeakSite { .. }
        | CoordinatorLost(_)
        | Flaw(_)
        | InstanceRenamed { .. }
        | NewDistributedName(_)
        | SeveralAddressesInDns(_)
        | InstancePort { .. }
        | OneAddressInDns(_)
        | PendingFailback(_) => true,
        PossiblyRenamedDisk { .. }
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
        | TemporaryDuplicate { .. }
        | ClientAccessLost { .. } => false,
    }
}

fn warning_weight(warning: &PlanWarning) -> WarningWeight {
    use PlanWarning::*;
    match warning {
        ClientRequestRefused(_)
        | ClientAccessLost { .. }
        | InstanceRenamed { .. }
        | InstancePort { .. }
        | NewDistributedName(_)
        | AddressUnreachable { .. }
        | CoordinatorLost(_)
        | Flaw(_)
        | CommitsWait { .. }
        | FailoverDetour { .. }
        | PossiblyRenamedDisk { .. }
        | SsisdbInAvailabilityGroup(_)
        | AddressInNewSubnet { wait: DnsWait::Cached(_), .. }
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
        SideEffect(one) => super::side_effects::weight(one),
        PromiseNotKept(_) => WarningWeight::Note,
        Group { group, warning } => groups::describe_warning(group, warning).1,
    }
}

fn finding_weight(finding: &Finding) -> WarningWeight {
    use Implication::{BreaksFailover, NoFailoverTarget, QuorumLoss, UnsimulatedFailure};
    let is_risk = [BreaksFailover, NoFailoverTarget, QuorumLoss, UnsimulatedFailure]
        .into_iter()
        .any(|one| finding.implies(one));
    match finding.severity {
        Severity::Info => WarningWeight::Note,
        _ if is_risk => WarningWeight::LastingRisk,
        _ => WarningWeight::Caution,
    }
}

pub(super) fn finding_to_warning(finding: &Finding) -> PlanWarningV1 {
    PlanWarningV1 {
        rule: Some(finding.code),
        weight: finding_weight(finding),
        lasts: true,
        reason: plan_wide_safety_problem("finding", &[&finding.object], to_sentence(&finding.message)),
    }
}

pub(super) fn describe_failure_event(event: &FailureEvent) -> String {
    match event {
        FailureEvent::CommandFails => "the command fails".to_owned(),
        FailureEvent::ResourceKeepsFailing(resource) => format!("{resource} keeps failing"),
        FailureEvent::NodeLost(node) => format!("{node} is lost"),
    }
}

pub(super) fn plan_wide_safety_problem(
    kind: &'static str,
    objects: &[&String],
    text: String,
) -> SafetyCheckProblemV1 {
    SafetyCheckProblemV1 {
        kind,
        step: None,
        objects: objects.iter().map(|name| (*name).clone()).collect(),
        text,
        instruction: None,
    }
}

impl SafetyCheckProblemV1 {
    /// Ends the text with a command, which an answer shows on a line of its own.
    fn with_command(self, command: CommandV1) -> SafetyCheckProblemV1 {
        let text = format!("{}: {}", self.text, command.text);
        SafetyCheckProblemV1 { text, instruction: Some((self.text, command)), ..self }
    }
}

pub(super) fn safety_problem_at_step(
    step: usize,
    kind: &'static str,
    objects: &[&String],
    text: String,
) -> SafetyCheckProblemV1 {
    SafetyCheckProblemV1 { step: Some(step), ..plan_wide_safety_problem(kind, objects, text) }
}

fn windows_release_name(version: WindowsVersion) -> &'static str {
    WindowsVersion::ALL.iter().find(|(one, _)| *one == version).map_or("", |(_, name)| name)
}

fn describe_unread_setting(setting: &Setting) -> SafetyCheckProblemV1 {
    let subject =
        if setting.key() == Some(Key::Replicas) { "The replicas".to_owned() } else { setting.to_string() };
    let (advice, command) = match Guide::of_unread(setting).read {
        read if read == REPLICA_QUERY => (
            "Get the replica query, and import its result",
            CommandV1::callboard("import --query -o replicas.sql"),
        ),
        read => ("Look up the value, and add it to the current estate file", CommandV1::on_server(read)),
    };
    let text = format!("{subject}: not collected. {advice}");
    plan_wide_safety_problem("unread", &[&setting.to_string()], text).with_command(command)
}

fn describe_hard_blocker(obstacle: &HardPlanBlocker) -> SafetyCheckProblemV1 {
    match obstacle {
        HardPlanBlocker::StepRefused { title, why } => plan_wide_safety_problem(
            "step-refused",
            &[],
            format!("The step \"{title}\" cannot be done: {why}."),
        ),
        HardPlanBlocker::ReleaseCannotFollow(obstacle) => releases::describe_obstacle(*obstacle),
        HardPlanBlocker::NoStatement(text) => plan_wide_safety_problem("no-statement", &[], text.clone()),
        HardPlanBlocker::NoFailback { role, node } => plan_wide_safety_problem(
            "no-failback",
            &[role, node],
            format!(
                "{node} has a newer version of SQL Server, which would upgrade the databases of {role}. There would be no failback."
            ),
        ),
        HardPlanBlocker::ReplicaLost { group, replica } => plan_wide_safety_problem(
            "replica-lost",
            &[group, replica],
            format!(
                "Replica {replica} of {group} is suspended, disconnected or stopped, and the script would wait for it in vain."
            ),
        ),
        HardPlanBlocker::WitnessPathMissing => plan_wide_safety_problem(
            "witness-path",
            &[],
            "The desired estate does not say where the witness is: add `share-path`.".to_owned(),
        ),
        HardPlanBlocker::WitnessPathNotUnc(path) => plan_wide_safety_problem(
            "witness-path",
            &[path],
            format!(r"The witness needs a path like \\SERVER\share, not {path}."),
        ),
        HardPlanBlocker::WitnessDependency { witness, other } => plan_wide_safety_problem(
            "witness-dependency",
            &[witness, other],
            format!(
                "Windows allows no dependency on or of the witness (error 5069). Remove the dependency between \
                 {other} and {witness} from the desired estate."
            ),
        ),
        HardPlanBlocker::ClusterNameRemoved(name) => plan_wide_safety_problem(
            "core-resource",
            &[name],
            format!(
                "{name} is a core resource, which Windows does not remove (error 5026). Keep it in the desired \
                 estate. To rename it, add --rename {}.",
                quote_argument(&format!("{name}=NEW"))
            ),
        ),
        HardPlanBlocker::ResourcePropertyMissing { resource, property } => plan_wide_safety_problem(
            "property-missing",
            &[resource],
            format!(
                "The new resource {resource} does not start without its {}: add `{}` to the desired estate.",
                property.name, property.key
            ),
        ),
        HardPlanBlocker::DesiredValueNotReached { setting, found, wanted } => plan_wide_safety_problem(
            "not-reached",
            &[&setting.to_string()],
            format!("{setting} ends as {found}, not as {wanted}."),
        ),
        HardPlanBlocker::StepProgressUndetectable { step } => safety_problem_at_step(
            *step,
            "ambiguous-point",
            &[],
            format!(
                "After step {step} the cluster looks as it did earlier, so the script could not find its \
                 place. Make two plans."
            ),
        ),
        HardPlanBlocker::NoClusterCmdlets(version) => plan_wide_safety_problem(
            "no-cmdlets",
            &[],
            format!(
                "Windows Server {} has no cluster cmdlets, so neither the script nor the checklist \
                 commands run on it. Do the steps (--show steps) in Failover Cluster Management or with \
                 cluster.exe.",
                windows_release_name(*version)
            ),
        ),
    }
}

fn describe_overridable_blocker(
    objection: &OverridableBlocker,
    objectives: &Objectives,
) -> SafetyCheckProblemV1 {
    match objection {
        OverridableBlocker::ResourceCannotComeOnline { role, node, resource } => plan_wide_safety_problem(
            "cannot-be-online",
            &[role, node, resource],
            format!(
                "The desired estate has the role {role} on {node}, where {resource} cannot be online. \
                 Look at `owner-node`, possible owners, networks and services."
            ),
        ),
        OverridableBlocker::CannotStart(target) => super::takeover::describe_flaw(target),
        OverridableBlocker::LongRedo(target) => super::takeover::describe_redo(target),
        OverridableBlocker::NotWorking(one) => super::side_effects::describe(one),
        OverridableBlocker::UnsupportedRelease { windows, sql } => {
            releases::describe_unsupported(*windows, *sql)
        }
        OverridableBlocker::WorkloadsLeftOffline(names) => plan_wide_safety_problem(
            "left-offline",
            &Vec::from_iter(names),
            format!(
                "The plan leaves {} offline, which the desired estate does not ask for.",
                join_with_and(names)
            ),
        ),
        OverridableBlocker::PromiseBroken(promise) => plan_wide_safety_problem(
            "promise-broken",
            &[],
            format!(
                "A recovery objective that is met today would be missed: {}.",
                objectives.describe(promise)
            ),
        ),
        OverridableBlocker::NewValidationFinding(finding) => {
            let kind = if finding.severity == Severity::Error { "error" } else { "warning" };
            let text = format!("The plan introduces the {kind} {}: {}.", finding.code, finding.message);
            plan_wide_safety_problem("finding", &[&finding.object], text)
        }
        OverridableBlocker::DuplicateIdentifier { step, finding } => safety_problem_at_step(
            *step,
            "collision",
            &[&finding.object],
            format!(
                "After step {step}, {} ({}). If one is only a new name for the other, plan with --rename \
                 OLD=NEW.",
                finding.message, finding.code
            ),
        ),
        OverridableBlocker::SubnetMaskDiffers { resource, mask, network_mask: of_network } => {
            plan_wide_safety_problem(
                "mask-differs",
                &[resource],
                format!(
                    "{resource} would have the mask {mask} in a network of {of_network}. Correct its \
                 `subnet-mask`."
                ),
            )
        }
        OverridableBlocker::ServiceDisabled { node, service, start_type } => plan_wide_safety_problem(
            "service-disabled",
            &[node, service],
            format!(
                "With the start type {start_type}, {service} on {node} does not start when the cluster \
                 needs it. To take a node out of service, change its `state` or remove it."
            ),
        ),
        OverridableBlocker::BadOwner(BadOwner { role, node, resource, problem: flaw }) => {
            let (kind, words) = match flaw {
                ProblemAfterMove::Offline => ("offline-on-node", "does not come online"),
                ProblemAfterMove::WrongConfiguration => {
                    ("wrong-configuration", "is Online with a wrong configuration")
                }
            };
            plan_wide_safety_problem(
                kind,
                &[role, node, resource],
                format!("When the role {role} is on {node}, {resource} {words}."),
            )
        }
        OverridableBlocker::WrongConfiguration { step, resource, node } => safety_problem_at_step(
            *step,
            "wrong-configuration",
            &[resource, node],
            format!("In step {step}, {resource} comes online on {node} with a wrong configuration."),
        ),
        OverridableBlocker::ReplicaCannotTakeOver { group, replica, why } => plan_wide_safety_problem(
            "cannot-take-over",
            &[group, replica],
            format!("Afterwards {replica} cannot take over {group}, even by a forced failover: {why}."),
        ),
        OverridableBlocker::PortInUse { port, uses } => {
            let [one, other] = uses.map(describe_port_use);
            plan_wide_safety_problem(
                "port-in-use",
                &[&port.to_string()],
                format!(
                    "Afterwards {one} and {other} both need port {port}, and only one can have it. Choose a free port."
                ),
            )
        }
        OverridableBlocker::StandardEdition { group, replica, basic_group } => plan_wide_safety_problem(
            "standard-edition",
            &[group, replica],
            format!(
                "{replica} has the basic AG {basic_group}, so it has Standard Edition, which refuses {group}. \
                 Give {group} `basic = true`, unless the edition has been upgraded."
            ),
        ),
        OverridableBlocker::EndpointNotMoved { replica, port } => plan_wide_safety_problem(
            "endpoint-not-moved",
            &[replica],
            format!(
                "The plan changes the URL of {replica}, but not its endpoint. The replica disconnects unless \
                 that listens on port {port} (LISTENER_PORT in ALTER ENDPOINT), and the firewall allows it."
            ),
        ),
        OverridableBlocker::TooFewSecondaries { group, required, synchronized } => plan_wide_safety_problem(
            "cannot-be-online",
            &[group],
            format!(
                "Afterwards {group} commits nothing (error 988): it requires {required} of its secondaries to be \
                 synchronized, and has {synchronized}. Lower `required-synchronized-secondaries-to-commit`."
            ),
        ),
        OverridableBlocker::QuorumLost { step } => safety_problem_at_step(
            *step,
            "quorum-lost",
            &[],
            format!("In step {step} the cluster loses quorum."),
        ),
        OverridableBlocker::UnrecoverableStepFailure { step, event, offline } => safety_problem_at_step(
            *step,
            "no-recovery",
            &Vec::from_iter(offline),
            format!(
                "If {} in step {step}, neither continuing nor rolling back brings {} online.",
                describe_failure_event(event),
                join_with_and(offline)
            ),
        ),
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
            "DNS already has it, but clients without MultiSubnetFailover=True can wait {} or time out.",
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

fn describe_plan_warning(caution: &PlanWarning, objectives: &Objectives) -> SafetyCheckProblemV1 {
    match caution {
        PlanWarning::Flaw(target) => super::takeover::describe_flaw(target),
        PlanWarning::SideEffect(one) => super::side_effects::describe(one),
        PlanWarning::Group { group, warning } => {
            let (kind, _, text) = groups::describe_warning(group, warning);
            let step = if let GroupWarning::Seeding { step, .. } = warning { Some(*step) } else { None };
            SafetyCheckProblemV1 { step, ..plan_wide_safety_problem(kind, &[group], text) }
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
            safety_problem_at_step(
                *step,
                "must-not-fail",
                &Vec::from_iter(nodes),
                format!("{when}, {cost} if {parts} fails{loss}."),
            )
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
            format!("In the next failback window the cluster moves {role} back, with another outage."),
        ),
        PlanWarning::ClientAccessLost { step, client } => safety_problem_at_step(
            *step,
            "client-refused",
            &[client],
            format!("After step {step}, {client} loses access that it has today."),
        ),
        PlanWarning::SsisdbInAvailabilityGroup(group) => plan_wide_safety_problem(
            "ssisdb-in-group",
            &[group],
            format!(
                "SSISDB is in {group}. For an update of SQL Server, take it out first and put it back \
                 when every node is updated: otherwise the instance may not start (error 912). Updates of \
                 Windows alone do not need that."
            ),
        ),
        PlanWarning::NoAutomaticFailover { step, until, group } => safety_problem_at_step(
            *step,
            "no-automatic-failover",
            &[group],
            format!("From step {step} to step {until}, {group} has no automatic failover."),
        ),
        PlanWarning::CommitsWait { steps, group } => safety_problem_at_step(
            steps[0],
            "commits-wait",
            &[group],
            format!(
                "In {} {}, {group} commits nothing (error 988) until the secondary is back and has caught up, \
                 because of REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT. The primary must not fail meanwhile.",
                singular_or_plural(steps.len(), "step", "steps"),
                join_with_and(steps)
            ),
        ),
        PlanWarning::FailoverDetour { step, group, target, passed_over, why } => {
            let why = match why {
                WhyNotReady::Stopped => "does not run",
                WhyNotReady::Suspended => "is suspended",
                WhyNotReady::Behind => "is not SYNCHRONIZED",
            };
            let text = format!(
                "In step {step}, {group} fails over to {target}, because {passed_over} {why}. To use \
                 {passed_over}, correct that first and plan again."
            );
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

fn describe_uncertainty(uncertainty: &PlanUncertainty) -> SafetyCheckProblemV1 {
    match uncertainty {
        PlanUncertainty::RandomTieBreaker { step } => safety_problem_at_step(
            *step,
            "random-choice",
            &[],
            format!(
                "From step {step} on, a coin toss for a vote decides whether the whole cluster stops. \
                 Give it a witness first."
            ),
        ),
        PlanUncertainty::RandomPlacement { step, roles } => safety_problem_at_step(
            *step,
            "random-choice",
            &Vec::from_iter(roles),
            format!(
                "In step {step} Windows picks a node at random, and {} may not work there. Move the roles \
                 yourself first, or correct their possible owners.",
                if roles.is_empty() { "a role".to_owned() } else { join_with_and(roles) }
            ),
        ),
        PlanUncertainty::UnknownSsisConfiguration(service) => plan_wide_safety_problem(
            "missing-fact",
            &[service],
            format!("It is unknown which configuration {service} reads on its next node."),
        ),
        PlanUncertainty::UnknownResources(role) => plan_wide_safety_problem(
            "missing-fact",
            &[role],
            format!(
                "The role {role} must start again. Its resources were not collected, so its outage is unknown."
            ),
        ),
        PlanUncertainty::UnknownSqlRelease(windows) => releases::describe_unknown_release(*windows),
        PlanUncertainty::DistributedGroup { group, distributed } => plan_wide_safety_problem(
            "distributed-group",
            &[group, distributed],
            format!(
                "{group} is a member of the distributed AG {distributed}, which is not simulated. Its other \
                 member needs this listener, these databases, and the same or a later version."
            ),
        ),
        PlanUncertainty::AddressNotInDns(name) => plan_wide_safety_problem(
            "dns-registration",
            &[name],
            format!("The new address of {name} is not registered in DNS, so clients may not find it."),
        ),
        PlanUncertainty::Flaw(target) => super::takeover::describe_flaw(target),
PlanUncertainty::RoleMayFailOnNode { role, node } => plan_wide_safety_problem(
            "suspect",
            &[role, node],
            format!(
                "The role {role} may not work on {node}, although it comes Online there. `callboard \
                 validate` says why."
            ),
        ),
        PlanUncertainty::ListenerAccountChanges { role, node } => plan_wide_safety_problem(
            "suspect",
            &[role, node],
            format!(
                "On {node}, the listener of {role} runs under another account. Move its SPNs to that account \
                 at the failover, or Kerberos logons through it fail."
            ),
        ),
        PlanUncertainty::UnknownReplicas(group) => plan_wide_safety_problem(
            "replicas-not-read",
            &[group],
            format!(
                "The failover targets of {group} were not collected. Get the replica query, and import its result")).with_command(CommandV1::callboard("import --query -o replicas.sql")),
        PlanUncertainty::CloudStep { step, needs } => {
            let of = if needs.iter().any(CloudNeed::is_of_load_balancer) {
                "load balancer"
            } else {
                "cloud network"
            };
            let text = format!(
                "Clients depend on step {step}, which callboard cannot check. The {of} must get {}.",
                join_with_and(needs)
            );
            safety_problem_at_step(*step, "outside-the-cluster", &[], text)
        }
        PlanUncertainty::IncompleteSimulation { step } => safety_problem_at_step(
            *step,
            "not-simulated",
            &[],
            format!("Not every outcome of step {step} could be simulated."),
        ),
    }
}
