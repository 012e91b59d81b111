//! The clustering rules for resource states, health checks, restarts and role states.

use super::rows;

rows! {
    "W-RES-01" Documented Simulated ["sim/src/model/states.rs::group_state_follows_the_published_precedence_for_every_pair"]
        "A resource is Offline, OnlinePending, Online, OfflinePending or Failed.";
    "W-RES-02" Documented Simulated ["tests/suites/engine/laws.rs::the_always_properties_hold_after_every_step_and_accepted_estates_never_panic"]
        "A resource changes its state only in the documented ways, each with event 1637.";
    "W-RES-03" Documented OutOfScope "a detail of cluster.log that has no effect"
        "Sub-states such as OnlineCallIssued come before the pending ones.";
    "W-RES-04" Documented Simulated []
        "PendingTimeout limits the time between two progress reports, not the total time.";
    "W-RES-05" Documented Simulated []
        "The effective limit is the smaller of PendingTimeout and DeadlockTimeout.";
    "W-RES-06" Documented Simulated []
        "A resource that times out while coming online fails, and its restart policy applies.";
    "W-RES-07" Documented Simulated []
        "A resource that times out while going offline is terminated, and counts as Offline.";
    "W-RES-08" Documented Simulated []
        "Bringing a resource online first brings online what it depends on.";
    "W-RES-09" Documented Simulated ["ssis/failover/s17-others-go-offline-when-the-budget-is-spent"]
        "Taking a failed resource offline succeeds.";
    "W-RES-10" Documented Simulated []
        "Taking a resource offline first takes offline what depends on it. That does not come back with it.";
    "W-RES-11" Documented Simulated []
        "The cluster remembers whether an administrator set a resource online or offline, and restores that when it starts.";
    "W-RES-12" Documented Simulated ["tests/suites/engine/events.rs::a_locked_resource_shows_it_and_so_does_its_group"]
        "A resource has status flags. callboard shows only locked, because the others concern virtual machines.";
    "W-RES-13" Documented Simulated []
        "A locked resource refuses online, offline and move (1071).";
    "W-RES-14" Documented Simulated []
        "Disk maintenance mode suspends the health check; dependents of a plain disk stay online.";
    "W-HP-01" Documented Simulated ["failures-and-recovery/killed-service-restarts-in-place"]
        "LooksAlive is a frequent basic health check, and IsAlive a less frequent thorough one. Only IsAlive fails a resource.";
    "W-HP-02" Documented Checked ["tests/suites/input/bad_input.rs::zero_is_no_interval_and_no_timeout_and_every_least_value_is_taken"]
        "A health check interval cannot be zero.";
    "W-HP-03" Documented Simulated []
        "A resource type that reports its own failures gets no LooksAlive checks.";
    "W-HP-04" Derived Simulated ["failures-and-recovery/killed-exactly-at-a-poll-waits-for-the-next"]
        "A fault is found at the next health check. The intervals start when the resource comes online.";
    "W-HP-05" Documented Simulated ["failures-and-recovery/killed-service-restarts-in-place"]
        "The first failed IsAlive is event 1069 and starts the restart policy.";
    "W-HP-06" Documented Simulated []
        "A call that does not return within DeadlockTimeout ends its RHS process (1230, 1146), and all resources in it fail.";
    "W-HP-07" Documented Simulated []
        "Resources of a node share one RHS process unless SeparateMonitor says otherwise.";
    "W-HP-08" Assumed Simulated []
        "After a deadlock, the resource that caused it gets a separate process.";
    "W-HP-09" Documented OutOfScope "callboard does not simulate control codes"
        "A control call longer than a minute is logged (1649).";
    "W-HP-10" Documented Carried "it affects only virtual machines"
        "EmbeddedFailureAction says what a failure inside a virtual machine does.";
    "W-HP-11" Documented Carried "the old cluster-wide properties detect nothing by default and are ignored from 2012"
        "Up to 2008 R2 there were cluster-wide deadlock properties.";
    "W-RST-01" Documented Simulated []
        "With RestartAction 0, a failed resource stays Failed, and its role does not fail over.";
    "W-RST-02" Documented Simulated ["failures-and-recovery/killed-service-restarts-in-place"]
        "Below its restart threshold, a failed resource restarts on the same node after RestartDelay.";
    "W-RST-03" Documented Simulated ["failures-and-recovery/exhausted-restarts-fail-the-group-over"]
        "A restart threshold of k allows k restarts within RestartPeriod.";
    "W-RST-04" Documented Simulated ["failures-and-recovery/ssis-missing-on-the-survivor"]
        "A failed online attempt counts like a failure.";
    "W-RST-05" Documented Simulated ["failures-and-recovery/used-up-restarts-are-tried-again-after-an-hour"]
        "Past its restart threshold, a resource with RestartAction 1 stays Failed, and its role does not fail over (1638).";
    "W-RST-06" Documented Simulated ["failures-and-recovery/exhausted-restarts-fail-the-group-over"]
        "Past its restart threshold, a resource with RestartAction 2 fails over its role.";
    "W-RST-07" Assumed Simulated ["sim/src/world/restarts.rs::the_two_readings_differ_only_across_the_end_of_the_first_period"]
        "Whether RestartPeriod is a sliding window, or starts at the first failure.";
    "W-RST-08" Assumed Simulated ["ssis/failover/s17-ssis-affects-the-group"]
        "Whether the restart count is reset on another node.";
    "W-RST-09" Documented Simulated ["failures-and-recovery/used-up-restarts-are-tried-again-after-an-hour"]
        "A resource that stays Failed is tried again on its owner node after RetryPeriodOnFailure.";
    "W-RST-10" Assumed Simulated []
        "Whether the retry after RetryPeriodOnFailure is a new series of restarts or one attempt.";
    "W-RST-11" Documented Simulated ["ssis/failover/s24-package-disk-takes-sql-server-along"]
        "Restarting a resource also restarts what depends on it.";
    "W-RST-12" Assumed Simulated []
        "Whether the restart count is reset when an administrator brings the resource online.";
    "W-RST-13" Documented Checked []
        "RetryPeriodOnFailure is at least RestartPeriod.";
    "W-GRP-01" Documented Simulated ["sim/src/model/states.rs::group_state_follows_the_published_precedence_for_every_pair"]
        "A role is Failed, Pending, Online, Offline or PartialOnline, in that order of precedence. Online needs only the resources on which nothing depends. One without resources is Online (O-044).";
    "W-GRP-02" Documented Simulated ["tests/suites/engine/laws.rs::the_always_properties_hold_after_every_step_and_accepted_estates_never_panic"]
        "A role has one owner node, which runs all its resources. Dependencies stay within the role.";
    "W-GRP-03" Documented Simulated ["tests/suites/engine/events.rs::a_locked_resource_shows_it_and_so_does_its_group"]
        "A role has status flags: locked, queued for move, waiting to start, anti-affinity conflict. The others concern virtual machines.";
    "W-GRP-04" Documented Simulated ["ssis/failover/s01-same-group-failover"]
        "A role logs 1200 and 1201 when it comes online, 1203 and 1204 when it goes offline, and 1205 if either fails.";
    "W-GRP-05" Documented Simulated []
        "A cluster forms only if its core group comes online. Other resources do not belong in that group.";
    "W-GRP-06" Documented OutOfScope "no verb moves a resource to another role"
        "A resource moves to another role with everything that is connected by dependencies. One node must own both roles.";
}
