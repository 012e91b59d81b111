//! Released names of methods that have been renamed. Other old names stand in `renamed!` at the foot of
//! their file.

#![cfg(not(no_old_names))]

use crate::decisions::clients::{Answer, RequestVerdict, RequestedStore};
use crate::decisions::quorum::{VoteResult, WitnessState};
use crate::delegation::account::Account;
use crate::delegation::directory::Directory;
use crate::delegation::kdc::Kdc;
use crate::delegation::played::HopTrace;
use crate::delegation::s4u2self::S4u2SelfForwardability;
use crate::delegation::step::HopStep;
use crate::delegation::ticket::Ticket;
use crate::history::record::{Record, StepOutput, TraceDetailLevel};
use crate::live::Simulation;
use crate::model::cluster::{Cluster, Heartbeat};
use crate::model::dependency::DependencyExpression;
use crate::model::domain::{DirectoryWithDefaults, Domain};
use crate::model::estate::Estate;
use crate::model::ids::{EstateId, GroupId, NetworkId, NodeId, NodeSet, PackageId, ResourceId};
use crate::model::network::LinkSelection;
use crate::model::rates::Chance;
use crate::model::resource::{DiagnosticsComponentErrors, Resource};
use crate::model::scenario::{Scenario, StoreName};
use crate::model::ssis::IntendedConfig;
use crate::model::states::NodeStatus;
use crate::model::storage::Volume;
use crate::model::time::{Millis, SimTime, Timing, TypicalDuration};
use crate::model::transfer::NumberOrDefault;
use crate::model::verb::Action;
use crate::model::version::{SqlVersion, SsisReleaseNames};
use crate::run::Run;
use crate::sample::estimate::Confidence;
use crate::sample::rare::RareTally;
use crate::sample::sampled_estate::SampledEstate;
use crate::sample::simulated_run::RunSimulator;
use crate::sample::tally::{RunTally, Tally};
use crate::second_hop::follow::CredentialPath;
use crate::second_hop::target::StoreTarget;
use crate::sweep::encoding::{Encoded, StateEncoder};
use crate::sweep::exhaustive::Exhaustive;
use crate::sweep::interchangeable::{Classes, InterchangeableParts};
use crate::sweep::path::{Path, RecoveryStage, ReplayedPath, SweepInitialState};
use crate::sweep::promise_checker::PromiseChecker;
use crate::sweep::sweep_run::{EarlyEnd, FaultTiming, SweepRun};
use crate::sweep::weak_points::{OutageWatch, WeakPoint};
use crate::world::diagnostics::Diagnostics;
use crate::world::failovers::{Failovers, MoveCause};
use crate::world::faults::Faults;
use crate::world::links::Links;
use crate::world::reason::Reason;
use crate::world::restarts::Restarts;
use crate::world::{Partition, ResourceWorld, World};

renamed_methods! {
    Account { answers_to(self: &Self, trustee: &str) -> bool = matches_trustee; }
    Action { end(self: &Self) -> Option<Action> = action_ending_fault; }
    Answer { spoken(self: &Self) -> String = human_readable; }
    Classes<'a> {
        stands_for_itself(self: &Self, action: &Action) -> bool = is_representative;
        stands_for(self: &Self, action: &Action) -> usize = represented_count;
    }
    Confidence {
        share(self: Self) -> f64 = as_fraction;
        normal(self: Self) -> f64 = normal_critical_value;
        student(self: Self, freedom: f64) -> f64 = student_critical_value;
    }
    CredentialPath { arrives(self: &Self) -> bool = reaches_package_store; }
    Diagnostics {
        mend(self: &mut Self, now: SimTime) = recover;
        restate(self: &mut Self, phase: SimTime, interval: Millis, now: SimTime, components: DiagnosticsComponentErrors) = set_component_errors;
    }
    Directory { about(self: &Self, accounts: &[&str], spns: &[&str]) -> Directory = with_only_accounts; }
    Domain {
        known(self: &Self, make: impl FnOnce() -> DirectoryWithDefaults) -> &DirectoryWithDefaults
            = full_directory;
        forget(self: &mut Self) = clear_directory_cache;
    }
    Estate {
        intended(self: &Self, resource: ResourceId) -> Option<&IntendedConfig> = intended_config;
        needed_in(self: &Self, role: GroupId) -> impl Iterator<Item = ResourceId> = required_resources;
        requirement(self: &Self, dependent: ResourceId, provider: ResourceId) -> Vec<ResourceId>
            = dependency_path;
    }
    Exhaustive {
        given(typical_only: bool, options: &[u32]) -> Self = with_prefix;
        go_on_with(self: &mut Self, options: &[u32]) = extend_prefix;
        several(self: &Self) -> usize = branching_count;
        given_count(self: &Self) -> usize = prefix_len;
        calls(self: &Self) -> usize = choice_count;
    }
    Failovers {
        within(self: &mut Self, now: SimTime, period: Millis, cause: MoveCause) -> u32 = count_in_period;
        chained(self: &Self, now: SimTime, period: Millis) -> u32 = count_consecutive;
    }
    Faults { are_harmless(self: &Self, owner: NodeId) -> bool = would_pass_health_check; }
    Heartbeat {
        warning(self: Self) -> u64 = missed_beats_until_warning;
        detection(self: Self) -> Millis = max_crash_detection_time;
    }
    HopTrace { failed(self: &Self) -> Option<&HopStep> = failed_step; }
    InterchangeableParts { are_none(self: &Self) -> bool = has_no_symmetry; }
    Kdc<'a> {
        lets_tickets_to_be_forwardable(self: Self, service: &Account) -> bool = allows_forwardable_tickets_to;
    }
    Links {
        whole(self: &Self) -> bool = is_intact;
        same_on(self: &Self, other: &Links, network: NetworkId) -> bool = has_same_cuts_in;
        heal(self: &mut Self, cluster: &Cluster, reach: &LinkSelection) = reconnect;
        connect(self: &Self, cluster: &Cluster, a: NodeId, b: NodeId) -> bool = can_communicate;
        reached(self: &Self, cluster: &Cluster, from: NodeId, among: NodeSet) -> NodeSet = reachable_nodes;
    }
    Millis { spoken(self: Self) -> String = human_readable; }
    NodeStatus { takes_groups(self: Self) -> bool = can_own_groups; }
    NumberOrDefault {
        or_assumed(stated: Option<u64>, default: u64) -> NumberOrDefault = from_stated_or_default;
    }
    OutageWatch<'a> {
        conclude(self: &Self, estate: &Estate, fault: u16, alike: usize, run: &SweepRun<'_>) -> Vec<WeakPoint>
            = weak_points;
        open(self: &Self, now: SimTime) -> Vec<(bool, Option<u64>)> = ongoing_outages;
    }
    Path {
        play(self: &Self, scenario: &Scenario, starts: &[SweepInitialState], textbook: bool) -> ReplayedPath
            = replay;
    }
    PromiseChecker {
        is_over(self: &Self, next: Option<SimTime>) -> bool = is_checking_finished;
        remaining(self: &Self, now: SimTime) -> Vec<(usize, Option<u64>)> = time_left_per_promise;
    }
    RareTally { share(self: &Self, parts: u16) -> Option<(f64, f64)> = unavailability; }
    Reason { is_policy(self: Self) -> bool = is_due_to_restart_policy; }
    RecoveryStage { strikes(self: Self) -> FaultTiming = fault_timing; }
    RequestVerdict { spoken(self: Self) -> &'static str = human_readable; }
    Resource {
        is_patient(self: &Self, time: Millis) -> bool = completes_in_time;
        is_database(self: &Self) -> bool = is_sql_instance_or_availability_group;
    }
    ResourceWorld { process_is_gone(self: &mut Self) = clear_process_faults; }
    Restarts {
        forget_before(self: &mut Self, now: SimTime, period: Millis) = drop_expired;
        sliding(self: &mut Self, now: SimTime, period: Millis) -> u32 = count_in_sliding_window;
        anchored(self: &Self, now: SimTime, period: Millis) -> u32 = count_in_fixed_window;
    }
    Run {
        lost_work(self: &Self) -> impl Iterator<Item = (&Record, PackageId, SimTime)> = interrupted_packages;
    }
    RunSimulator<'a> {
        played(sampled: &'a SampledEstate) -> RunSimulator<'a> = uncached;
        live(self: &mut Self, seed: u64, number: u64) -> RunTally = simulate;
        retell(self: &Self, seed: u64, number: u64) -> (RunTally, Vec<Record>, World) = simulate_with_trace;
    }
    S4u2SelfForwardability { is_set(self: Self) -> bool = is_forwardable; }
    SampledEstate { causes(self: &Self) -> impl Iterator<Item = &str> = failure_names; }
    Scenario {
        of_nothing(estate: Estate) -> Scenario = without_script;
        in_force(self: &Self, estate: EstateId) -> &Estate = estate_version;
    }
    SimTime { spoken(self: Self) -> String = human_readable; }
    Simulation {
        order(self: &mut Self, action: &Action) -> Result<(), Reason> = start_action;
        may_change(self: &Self, resource: ResourceId, depends_on: &DependencyExpression, owners: NodeSet)
            -> Result<(), Reason> = check_resource_change;
    }
    SqlVersion { literals(self: Self) -> &'static SsisReleaseNames = ssis_names; }
    StateEncoder<'a> {
        encode_both(self: &Self, world: &World) -> (Encoded, Encoded) = encode_with_and_without_history;
    }
    StepOutput { telling(detail: TraceDetailLevel) -> StepOutput = with_detail; }
    StoreTarget { meant(self: Self) -> (StoreName, RequestedStore) = requested_store; }
    SweepRun<'a> {
        strike(self: &mut Self, fault: u16, strikes: FaultTiming) -> Result<SimTime, EarlyEnd> = inject;
        finish_moment(self: &mut Self) -> Result<(), EarlyEnd> = run_events_due_now;
        next_moment(self: &mut Self) -> Result<(), EarlyEnd> = run_next_due_events;
        is_at_rest(self: &Self) -> bool = has_cluster_settled;
        come_to_rest(self: &mut Self) -> Result<(), EarlyEnd> = run_until_settled;
    }
    Tally { of_nothing(failures: usize, packages: usize) -> Tally = empty; }
    Ticket { is_made_out_to(self: &Self, account: &str) -> bool = is_issued_for; }
    Timing { usual(self: Self) -> TypicalDuration = typical_duration; }
    WeakPoint { or_worse(self: Self, other: WeakPoint) -> WeakPoint = merge_keeping_worst; }
    WitnessState { count(self: Self, partition: Partition, members: NodeSet) -> VoteResult = decide_quorum; }
    World {
        missed(self: &Self, node: NodeId) -> NodeSet = peers_with_missed_heartbeats;
        miss(self: &mut Self, nodes: NodeSet, silent: NodeId) = record_missed_heartbeats;
        hear(self: &mut Self, nodes: NodeSet, others: NodeSet) = clear_missed_heartbeats;
        leave_others(self: &mut Self, node: NodeId) = remove_from_other_partitions;
        providers_online(self: &Self, estate: &Estate, resource: ResourceId) -> bool
            = are_dependencies_online;
        reaches(self: &Self, estate: &Estate, node: NodeId, volume: Volume) -> bool = can_read_volume;
        with_every_poll(scenario: &Scenario) -> World = with_every_health_check;
    }
}

impl Chance {
    #[deprecated = "use `MILLIONTHS_IN_ONE`"]
    #[doc(hidden)]
    pub const WHOLE: u32 = Self::MILLIONTHS_IN_ONE;
}
