//! The clustering rules for quorum and the witness.

use super::rows;

rows! {
    "W-Q-01" Documented Simulated ["sim/src/world/partition.rs::a_majority_is_more_than_half", "failures-and-recovery/static-quorum-is-lost-with-the-majority"]
        "A partition has quorum when it has more than half of the current votes.";
    "W-Q-02" Documented Simulated ["ssis/failover/s01-same-group-failover", "failures-and-recovery/static-quorum-is-lost-with-the-majority"]
        "The votes belong to the nodes, to the nodes and a witness (disk, file share, or cloud from 2016 on), or only to a disk.";
    "W-Q-03" Documented Simulated []
        "NodeWeight 0 removes a node's vote. The node can still own roles.";
    "W-Q-04" Documented Simulated ["failures-and-recovery/static-quorum-is-lost-with-the-majority"]
        "Without dynamic quorum votes stay as configured.";
    "W-Q-05" Documented Simulated ["failures-and-recovery/dynamic-quorum-survives-losses-one-by-one"]
        "With dynamic quorum, the partition with the majority reassigns the votes after each change (2012 and later).";
    "W-Q-06" Documented Simulated []
        "The cluster never restores a vote that an administrator removed.";
    "W-Q-07" Documented Simulated []
        "Dynamic quorum does not survive the loss of a majority at once.";
    "W-Q-08" Documented Simulated ["failures-and-recovery/a-stopped-node-is-drained-and-nobody-waits-for-heartbeats", "ssis/keeping-quorum/s23d-the-node-with-the-vote-is-shut-down"]
        "With dynamic quorum, a node that stops cleanly gives up its vote first, so the others keep quorum.";
    "W-Q-09" Documented Simulated ["ssis/keeping-quorum/s23b-the-node-without-the-vote-dies"]
        "With an even number of votes and no usable witness, one node loses its vote (2012 R2 and later).";
    "W-Q-10" Secondary Simulated ["ssis/keeping-quorum/s23b-the-node-without-the-vote-dies", "ssis/keeping-quorum/s23c-the-node-with-the-vote-dies"]
        "The node that loses its vote is LowerQuorumPriorityNodeID (deprecated from 2016 on), one outside the preferred site (2016 and later), or a random one.";
    "W-Q-11" Documented Simulated ["failures-and-recovery/a-lost-witness-does-not-stop-two-nodes"]
        "The witness votes only while an even number of nodes vote (2012 R2 and later).";
    "W-Q-12" Documented Simulated ["failures-and-recovery/the-last-node-stops-when-its-witness-goes"]
        "With a witness, dynamic quorum keeps at least three votes (2012 R2 and later).";
    "W-Q-13" Documented Simulated ["ssis/keeping-quorum/s23a-static-votes", "ssis/keeping-quorum/s23b-the-node-without-the-vote-dies", "ssis/keeping-quorum/s23c-the-node-with-the-vote-dies"]
        "The quorum rules decide which failures two to five nodes survive, with and without a witness.";
    "W-Q-14" Documented Simulated []
        "In a network partition at most one side keeps quorum; the others stop (1177).";
    "W-Q-15" Documented Simulated []
        "The side that owns the core group arbitrates for the witness first. The other side waits for ArbitrationDelay.";
    "W-Q-16" Documented Simulated []
        "A file share witness holds a lock and a version tag. A node that finds a newer tag than its own stops.";
    "W-Q-17" Documented Simulated []
        "The owner of a disk witness renews its reservation every DiskArbInterval.";
    "W-Q-17m" Assumed Simulated ["ssis/failover/s01-same-group-failover"]
        "How long disk arbitration takes after the owner node is lost.";
    "W-Q-18" Documented Simulated []
        "Only a disk witness stores the cluster database. With another witness, an out-of-date node cannot form the cluster (1561).";
    "W-Q-19" Documented Simulated ["ssis/keeping-quorum/s22-static-votes-lose-the-exercise"]
        "Forming a cluster needs a majority of the votes that counted when it stopped (5398, 1573).";
    "W-Q-20" Documented Simulated ["failures-and-recovery/a-lost-witness-does-not-stop-two-nodes"]
        "A failed witness loses its vote (2012 R2 and later). A file share witness is tried again every WitnessRestartInterval.";
    "W-Q-21" Documented Simulated []
        "With forced quorum, a node starts without a majority, and its database replaces the others. This ends when a majority is back.";
    "W-Q-22" Documented Simulated []
        "A node started with -PreventQuorum can join a cluster, but cannot form one.";
    "W-Q-23" Documented Simulated []
        "A partition that meets one with forced quorum stops (5396) and joins it (2012 R2 and later).";
    "W-Q-24" Secondary Simulated []
        "In an even split without a reachable witness the preferred site stays (2016 and later).";
    "W-Q-25" Documented Simulated []
        "The core group ignores preferred owners and goes to the next node by NodeID.";
    "W-Q-26" Documented Simulated ["validation/unfit-witness"]
        "A witness must be large enough, used for nothing else, and not on a cluster node. A share on a node or role is lost with it.";
}
