//! The rules of SQL Server availability groups.

use super::rows;

rows! {
    "AG-01" Documented Simulated []
        "A replica is an instance of SQL Server with its own copy of the databases, each on another node. One is the primary.";
    "AG-02" Documented Simulated []
        "The number of replicas, of synchronous ones and of automatic ones is limited by the release of SQL Server.";
    "AG-03" Documented Simulated []
        "A commit waits for a synchronous replica. With an asynchronous primary it waits for none.";
    "AG-04" Documented Simulated []
        "Automatic failover needs synchronous commit, and both the primary and the target must be AUTOMATIC.";
    "AG-05" Documented Simulated []
        "A secondary is ready when it is synchronous, connected and has caught up. An asynchronous one never is.";
    "AG-06" Documented Simulated []
        "After its session timeout the primary goes on without a silent replica, if it can store that in the cluster.";
    "AG-07" Documented Simulated []
        "A suspended database or a change of the availability mode costs readiness.";
    "AG-08" Observed Simulated []
        "A replica that returns catches up by itself, and is no target meanwhile.";
    "AG-09" Documented Simulated []
        "With fewer ready secondaries than required, nothing can be committed (988), although the role is online.";
    "AG-10" Documented Simulated []
        "Automatic failover needs AUTOMATIC on both sides, a ready target, quorum, and an instance that lets the cluster in.";
    "AG-11" Documented Simulated []
        "A lost secondary interrupts nothing, but cannot take over until it is ready again.";
    "AG-12" Derived Simulated []
        "A partner that was away or behind when the primary was lost does not take over when it returns.";
    "AG-13" Documented Simulated []
        "Without a target every replica is RESOLVING. The role comes online as soon as the old primary has joined.";
    "AG-14" Observed Simulated []
        "Of several automatic targets, the one that was added first takes over.";
    "AG-15" Documented Simulated []
        "After a failover the old primary is a secondary, and nothing fails back.";
    "AG-16" Observed Simulated []
        "A primary that is cut off loses its role to a ready partner on the side with quorum.";
    "AG-17" Documented Simulated ["tests/suites/verdicts/other_side.rs::a_lost_database_moves_the_group_only_with_db_failover_and_a_partner"]
        "With DB_FAILOVER, a database that is no longer online fails the group (41653).";
    "AG-20" Documented Simulated []
        "Only the instance of the primary is watched: its service, its lease and sp_server_diagnostics.";
    "AG-21" Documented Simulated []
        "FailureConditionLevel 1 to 5 says which findings are a failure.";
    "AG-22" Documented Simulated []
        "An instance that stands still loses the group at level 1 too, because its lease expires.";
    "AG-23" Documented Simulated []
        "The lease is good for half of LeaseTimeout. callboard takes the case in which it was just renewed.";
    "AG-24" Documented Simulated []
        "The lease expires when the machine stands still, or when the resource host or the Cluster service ends.";
    "AG-25" Documented Simulated []
        "SQL Server then closes the databases (19407), and the resource fails (1069).";
    "AG-26" Documented Checked []
        "Half of LeaseTimeout must be less than the heartbeat limit, or two primaries can exist.";
    "AG-30" Observed Simulated []
        "The first failure within RestartPeriod is restarted on the same node, and the second fails over.";
    "AG-31" Observed Simulated []
        "When the service has ended, the resource and its restart in place fail at once, and the group goes to its partner.";
    "AG-32" Documented Simulated []
        "With two nodes, the second failover within six hours is refused (1254).";
    "AG-33" Observed Simulated []
        "A lost node and manual failovers do not count toward the failover threshold.";
    "AG-34" Documented Simulated []
        "RestartThreshold 0 skips the restart in place.";
    "AG-40" Documented Simulated []
        "SQL Server sets the possible and preferred owners at each failover and change of mode: the primary, then its automatic partners.";
    "AG-41" Documented Simulated []
        "Owners that an administrator sets on the resource of the group are overwritten.";
    "AG-42" Observed Simulated []
        "The node of a lost primary is no possible owner until its replica is ready.";
    "AG-43" Documented Simulated []
        "A move by the cluster's tools works to a ready automatic partner, and takes the group down on one that is not ready.";
    "AG-44" Derived Simulated []
        "A drain or a shutdown moves the role to an automatic partner. Without one the drain fails, and the shutdown takes the group down.";
    "AG-50" Documented Simulated []
        "A planned failover needs a ready target and quorum that was not forced, and loses nothing.";
    "AG-51" Documented Simulated []
        "A forced failover loses what the target had not received, and suspends every other replica.";
    "AG-52" Documented Simulated []
        "A forced failover to a ready secondary, with normal quorum, acts as a planned one.";
    "AG-60" Documented Simulated []
        "Without quorum every replica is RESOLVING, although the instances run.";
    "AG-61" Documented Simulated []
        "When quorum comes back by itself, the old primary goes on. If it is missing, a planned failover works.";
    "AG-62" Documented Simulated []
        "After forced quorum only a forced failover brings the group online (41125).";
    "AG-63" Documented Simulated []
        "That failover loses nothing on the old primary, nor on a secondary that was ready when quorum was lost.";
    "AG-64" Documented Simulated []
        "After a forced failover the old primary is suspended. Resuming it rolls back what only it had.";
    "AG-65" Documented Simulated []
        "Nodes that do not know of a forced start can run a cluster of their own.";
    "AG-70" Documented Simulated []
        "The PRIMARY replica is on the node where the role is online.";
    "AG-71" Documented Simulated []
        "A replica is SECONDARY while the role is online elsewhere. Reading from it is not simulated.";
    "AG-72" Documented Simulated []
        "A replica is RESOLVING while the role is not online, or its node has no quorum.";
    "AG-80" Documented Simulated []
        "A listener needs an address in the subnet of the primary (19456). Its other addresses are offline.";
    "AG-81" Documented Simulated ["tests/suites/engine/availability_groups.rs::clients_notice_what_the_listener_has_registered"]
        "With RegisterAllProvidersIP 1, DNS holds all addresses of the listener. With 0 it holds the one that is online.";
    "AG-82" Documented Simulated ["tests/suites/engine/availability_groups.rs::clients_notice_what_the_listener_has_registered"]
        "Clients can keep an address for HostRecordTTL.";
    "AG-83" Documented Simulated ["tests/suites/engine/availability_groups.rs::clients_notice_what_the_listener_has_registered"]
        "A client with MultiSubnetFailover=True tries all registered addresses at once.";
    "AG-84" Documented Simulated ["tests/suites/engine/availability_groups.rs::clients_notice_what_the_listener_has_registered"]
        "Any other client waits 21 s for a registered address that is offline, at any time.";
    "AG-85" Documented Simulated ["tests/suites/engine/availability_groups.rs::clients_notice_what_the_listener_has_registered"]
        "With RegisterAllProvidersIP 0, a client looks for the old address for up to HostRecordTTL after a failover to another subnet.";
    "AG-86" Documented Simulated ["tests/suites/engine/availability_groups.rs::settings_of_the_listener_count_from_its_next_start"]
        "Both settings count from the next time that the listener comes online.";
    "AG-87" Observed Simulated []
        "The group goes offline with its listener, and does not come back with it.";
    "AG-88" Documented Simulated []
        "When the cluster restarts a failed listener, the group comes back with it.";
    "AG-90" Documented Simulated []
        "The cluster needs three permissions on each instance. Without them the group fails there (41131).";
    "AG-91" Documented Simulated []
        "A replica that is a failover cluster instance has manual failover, and only its active node is a possible owner.";
    "AG-92" Derived Simulated []
        "The group comes online with its failover cluster instance on the new node.";
    "AG-93" Documented Checked []
        "No node may be a possible owner of a failover cluster instance and host another replica (19405).";
    "AG-100" Documented Simulated ["tests/suites/engine/availability_groups.rs::patch_follows_the_rolling_upgrade"]
        "A rolling upgrade sets MANUAL, patches the secondaries, fails over, patches the old primary and sets AUTOMATIC again.";
    "AG-101" Documented Simulated []
        "A newer primary cannot send to an older secondary.";
    "AG-110" Documented Simulated ["tests/suites/engine/availability_groups.rs::ssisdb_needs_more_than_a_failover"]
        "Packages of the SSIS catalog that run during a failover are lost.";
    "AG-111" Documented Carried "an estate does not state master keys"
        "The master key of SSISDB must be encrypted by the service master key of each instance.";
    "AG-112" Documented Carried "an estate does not say which Agent jobs run packages"
        "Agent jobs are outside the group, and must exist on each instance.";
    "AG-113" Documented Carried "the update itself is not simulated"
        "An update of SQL Server cannot patch SSISDB inside a group, and the instance may not start (912).";
    "AG-120" Documented Carried "it is simulated like any other, and its limits are not checked"
        "A basic availability group has two replicas and one database.";
    "AG-121" Documented OutOfScope "an estate is one cluster"
        "A distributed availability group joins the groups of two clusters.";
    "AG-122" Documented Carried "it fails over like any other, and its system databases are not simulated"
        "A contained availability group takes logins and jobs along.";
    "AG-123" Documented OutOfScope "it has no cluster"
        "A read-scale availability group has no automatic failover.";
    "AG-130" Documented Simulated ["tests/suites/verdicts/other_side.rs::only_a_replica_that_becomes_the_primary_counts"]
        "Logins, Agent jobs, linked servers, credentials and other databases stay on their instance. A user is tied to its login by the SID.";
    "AG-131" Documented Simulated ["tests/suites/verdicts/other_side.rs::each_side_effect_is_said_only_where_it_applies"]
        "Only clients of the listener follow a failover.";
    "AG-132" Documented Simulated ["tests/suites/verdicts/other_side.rs::each_side_effect_is_said_only_where_it_applies"]
        "The primary keeps its log until every secondary has it (9002).";
    "AG-133" Documented Simulated ["tests/suites/verdicts/other_side.rs::each_side_effect_is_said_only_where_it_applies"]
        "Backup jobs that honor the preference run only on the preferred replica, and succeed where they skip.";
    "AG-134" Documented Simulated ["tests/suites/verdicts/other_side.rs::each_side_effect_is_said_only_where_it_applies"]
        "A read-only client goes to the first readable replica in the list of the current primary. An upgraded secondary cannot be read.";
    "AG-135" Documented Simulated ["tests/suites/verdicts/other_side.rs::each_side_effect_is_said_only_where_it_applies"]
        "A new primary opens its databases only after it has redone its queue.";
}
