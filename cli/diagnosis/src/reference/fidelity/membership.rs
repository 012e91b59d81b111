//! The clustering rules for nodes, heartbeats and regroups.

use super::rows;

rows! {
    "W-NODE-01" Documented Simulated ["failures-and-recovery/a-lost-node-comes-back-and-votes-again"]
        "A node is Up, Down, Paused, Joining or Unknown.";
    "W-NODE-02" Documented Simulated []
        "A node also has status flags: isolated, quarantined, and drain in progress, completed or failed (2016 and later).";
    "W-NODE-03" Documented Simulated ["failures-and-recovery/a-lost-node-comes-back-and-votes-again"]
        "A starting Cluster service joins the running cluster. If there is none, it forms one or waits for more votes.";
    "W-NODE-04" Documented Simulated ["ssis/failover/s01-same-group-failover"]
        "The remaining nodes log a lost member (1135). They take over its roles only if they have quorum.";
    "W-NODE-05" Documented Simulated ["failures-and-recovery/static-quorum-is-lost-with-the-majority"]
        "Members without quorum stop their Cluster service (1177). Windows restarts it, and they rejoin by themselves when they can.";
    "W-NODE-06" Documented Simulated []
        "A paused node keeps its vote and its roles, and stays paused after a restart. Nothing can move to it, and only the witness can come online on it.";
    "W-NODE-06m" Assumed Simulated []
        "Whether a resource that fails on a paused node is restarted there.";
    "W-NODE-07" Documented Simulated ["failures-and-recovery/a-stopped-node-is-drained-and-nobody-waits-for-heartbeats", "failures-and-recovery/a-resource-that-will-not-stop-does-not-hold-the-node-for-ever"]
        "A node that stops cleanly is drained (2012 R2 and later) and gives up its vote. The others do not wait for heartbeats.";
    "W-NODE-08" Documented Simulated ["failures-and-recovery/stopping-a-node-is-refused-when-it-would-cost-quorum"]
        "Stop-ClusterNode is refused when it would cost the cluster its quorum.";
    "W-NODE-09" Documented Simulated []
        "The virtual machines of an isolated node run unmonitored for a time (2016 and later). Other roles fail over at once.";
    "W-NODE-10" Documented Simulated []
        "Three membership losses in an hour quarantine a node for two hours (2016 and later).";
    "W-NODE-11" Secondary Simulated []
        "At most a quarter of the nodes can be quarantined at a time, or one node in a small cluster.";
    "W-NODE-12" Documented Simulated []
        "If the Cluster service hangs for ClusSvcHangTimeout, HangRecoveryAction can end it or stop the node.";
    "W-NODE-13" Documented Simulated []
        "A member that does not answer a database update within RequestReplyTimeout is removed (2012 and later).";
    "W-NODE-14" Documented Simulated []
        "A node without any working adapter cannot join (1553). One that loses all of them is documented to stop (1554), but was seen to regroup alone (O-004), as it does here.";
    "W-NODE-15" Documented OutOfScope "no verb evicts or adds a node"
        "A node is added no sooner than AddEvictDelay after an eviction.";
    "W-NODE-16" Documented Simulated ["tests/suites/engine/laws.rs::the_order_of_declaration_decides_nothing"]
        "NodeID follows the order of joining and orders every list of nodes.";
    "W-HB-01" Documented Simulated []
        "Two nodes have one route per network, down after Threshold missed heartbeats; a peer is unreachable when all routes are down.";
    "W-HB-02" Documented Simulated ["ssis/failover/s01-same-group-failover", "tests/suites/engine/library.rs::detection_follows_the_release_of_windows"]
        "A crash is detected after at most Delay x Threshold. A run uses that maximum, unless it has a seed.";
    "W-HB-03" Documented Simulated []
        "The same-subnet, cross-subnet or cross-site (2016 and later) values apply, depending on where two nodes are.";
    "W-HB-04" Documented Simulated ["tests/suites/engine/events.rs::a_silent_node_is_warned_of_before_it_is_removed_by_every_survivor"]
        "Missing 40 % of the allowed heartbeats is logged (1650), and has no other effect.";
    "W-HB-05" Documented Simulated []
        "Heartbeat settings take effect at once.";
    "W-HB-06" Documented Checked []
        "Same-subnet values do not exceed cross-subnet values.";
    "W-HB-07" Assumed Simulated ["failures-and-recovery/a-stopped-node-is-drained-and-nobody-waits-for-heartbeats"]
        "The other nodes notice a clean stop at once, not after Delay x Threshold.";
    "W-RG-01" Documented Simulated ["ssis/failover/s01-same-group-failover"]
        "The nodes first agree on the membership, then check quorum, then assign the roles.";
    "W-RG-02" Documented Simulated []
        "Membership messages go out every tick.";
    "W-RG-03" Documented Simulated []
        "Each stage of a regroup has a time limit. A node that does not answer in time is removed.";
    "W-RG-04" Documented Simulated []
        "Every member must reach every other member. Nodes that cannot are removed, and stop (1006).";
    "W-RG-05" Assumed Simulated []
        "Which nodes are removed when only some can reach each other.";
    "W-RG-06" Documented Simulated ["ssis/failover/s01-same-group-failover"]
        "A regroup takes two ticks if all nodes agree. A silent or partly connected node adds the stage limits.";
    "W-RG-07" Documented Simulated ["ssis/failover/s01-same-group-failover"]
        "Nodes that are one vote short arbitrate for the witness, within QuorumArbitrationTimeMax.";
}
