//! The clustering rules for failover, node selection, start order, failback and moves.

use super::rows;

rows! {
    "W-FO-01" Documented Simulated ["ssis/failover/s01-same-group-failover", "failures-and-recovery/exhausted-restarts-fail-the-group-over"]
        "A role fails over when its owner node is lost, or a resource with RestartAction 2 reaches its restart threshold.";
    "W-FO-02" Documented Simulated ["failures-and-recovery/exhausted-restarts-fail-the-group-over"]
        "If the owner node is up, the role goes offline in dependency order, changes its owner and comes online.";
    "W-FO-03" Documented Simulated ["ssis/failover/s01-same-group-failover"]
        "If the owner node is down, the new owner starts the role as soon as the remaining nodes have quorum.";
    "W-FO-04" Documented Simulated ["failures-and-recovery/a-spent-budget-refuses-the-next-failover"]
        "The default failover threshold is the number of nodes minus one.";
    "W-FO-05" Documented Simulated ["failures-and-recovery/a-spent-budget-refuses-the-next-failover"]
        "A failed resource cannot fail over a role that has reached its failover threshold within FailoverPeriod.";
    "W-FO-06" Documented Simulated ["failures-and-recovery/a-spent-budget-refuses-the-next-failover"]
        "A role that exceeds its failover threshold stays on its node (1254), and is tried again after RetryPeriodOnFailure.";
    "W-FO-07" Assumed Simulated ["ssis/failover/s17-ssis-affects-the-group", "ssis/failover/s17-others-go-offline-when-the-budget-is-spent"]
        "Whether healthy resources stay online when their role cannot fail over.";
    "W-FO-08" Assumed Simulated []
        "Whether lost nodes and planned moves count toward the failover threshold.";
    "W-FO-09" Assumed Simulated ["sim/src/world/failovers.rs::the_two_readings_differ_once_a_chain_is_longer_than_the_period"]
        "How FailoverPeriod is measured.";
    "W-FO-10" Documented Simulated ["ssis/failover/s24-package-disk-dead-everywhere"]
        "A resource that fails on every node causes failovers only up to the failover threshold.";
    "W-FO-11" Derived Simulated []
        "With FailoverThreshold 0, a role fails over for a lost node, but not for a failed resource.";
    "W-PLC-01" Documented Simulated ["failures-and-recovery/preferred-owners-order-the-walk"]
        "The node list of a role is its preferred owners in order, then the other nodes by NodeID.";
    "W-PLC-02" Documented Simulated ["failures-and-recovery/group-with-one-host"]
        "A new owner must be up, not paused, isolated or quarantined, and a possible owner of every resource that it needs.";
    "W-PLC-03" Documented Simulated []
        "After a resource fails, the role goes to the next node after its owner in the node list.";
    "W-PLC-04" Documented Simulated ["failures-and-recovery/preferred-owners-order-the-walk"]
        "After a node is lost, a role with preferred owners goes to the next node in the node list.";
    "W-PLC-05" Documented Simulated []
        "After a node is lost, a role without preferred owners goes to a random node.";
    "W-PLC-06" Documented Simulated []
        "In 2008 and 2008 R2, a setting replaces the random choice with the order of the node list.";
    "W-PLC-07" Documented Simulated ["failures-and-recovery/group-with-one-host"]
        "If no other node can own a role, it stays on its node, or stays offline if that node is lost.";
    "W-PLC-08" Documented Simulated []
        "A move without a target goes to the first available preferred owner, otherwise to a random node.";
    "W-PLC-09" Documented Simulated []
        "Anti-affinity avoids nodes that own a role of the same class, if another node is available.";
    "W-PLC-10" Documented Simulated []
        "Enforced anti-affinity keeps a role offline rather than letting it share a node (1639).";
    "W-PLC-11" Documented Simulated []
        "Affinity rules keep roles together or apart, by node or fault domain (2022 and later).";
    "W-PLC-12" Secondary Simulated []
        "Nodes in the lost owner's site come first (2016 and later).";
    "W-PLC-13" Documented OutOfScope "concerns virtual machines only"
        "Placement by free memory and automatic balancing apply to virtual machines.";
    "W-START-01" Documented Simulated []
        "Roles start in order of priority, highest first (2012 and later).";
    "W-START-02" Assumed Simulated []
        "When the roles of the next lower priority can start.";
    "W-START-03" Documented Simulated []
        "The cluster moves a role with priority 0, but does not bring it online.";
    "W-START-04" Assumed Simulated ["tests/suites/engine/laws.rs::the_order_of_declaration_decides_nothing"]
        "Roles of the same priority start in order of owner node and name.";
    "W-START-05" Documented Simulated []
        "At a cold start the core group comes first (1648).";
    "W-START-06" Documented Simulated []
        "A cold start brings online the roles that were online, unless a setting prevents it.";
    "W-START-07" Documented Simulated []
        "A cold start prefers the node of the last explicit placement and waits ClusterGroupWaitDelay for it (2012 and later).";
    "W-START-08" Documented Simulated []
        "GroupStartDelay delays the start of a role (2012 R2 and later).";
    "W-START-09" Documented Simulated []
        "A group set starts when the sets it depends on are ready (2016 and later).";
    "W-START-10" Documented Simulated []
        "A group set waits for other sets at most GroupDependencyTimeout (2016 and later).";
    "W-START-11" Documented OutOfScope "concerns the placement of virtual machines when memory is short"
        "Roles with a higher priority can preempt those with a lower one (1251).";
    "W-FB-01" Documented Simulated []
        "Failback needs AutoFailbackType 1 and preferred owners.";
    "W-FB-02" Documented Simulated []
        "A role fails back when a node higher in its preferred owners is up again (1154).";
    "W-FB-03" Documented Simulated []
        "With a start hour and an end hour, a role fails back only between them.";
    "W-FB-04" Documented Simulated []
        "A window whose start is after its end crosses midnight.";
    "W-FB-05" Assumed Simulated []
        "Whether the end hour belongs to the window.";
    "W-FB-06" Documented Simulated []
        "Without a window, a role fails back as soon as the node joins.";
    "W-FB-07" Documented Simulated []
        "The window never delays a failover.";
    "W-FB-08" Assumed Simulated []
        "Failback does not count toward the failover threshold.";
    "W-MOVE-01" Documented Simulated ["ssis/keeping-quorum/s22-static-votes-lose-the-exercise"]
        "A move takes the role offline and brings it online in dependency order. Offline resources stay offline.";
    "W-MOVE-02" Documented Simulated []
        "The cluster refuses a move to a node that cannot own the role.";
    "W-MOVE-03" Documented Simulated []
        "After a failed move, the role comes online again on its old node.";
    "W-MOVE-04" Documented Simulated []
        "If a resource fails to come online after a move, its restart policy applies on the new node.";
    "W-DRAIN-01" Documented Simulated []
        "A drain pauses the node and moves its roles, highest priority first (2012 and later). It is refused unless another node is Up.";
    "W-DRAIN-02" Documented Simulated []
        "A drain fails if a role cannot move (1137, 1677), unless it is forced.";
    "W-DRAIN-03" Documented Simulated []
        "Resuming a node brings its roles back at once, by their failback policy, or not at all.";
}
