//! The clustering rules for dependencies, checkpoints and resource types.

use super::rows;

rows! {
    "W-DEP-01" Documented Simulated []
        "A dependency expression is an AND of resources and OR lists, and names each resource once.";
    "W-DEP-02" Documented Checked []
        "A resource depends only on resources in its own role, without cycles.";
    "W-DEP-03" Documented Simulated ["ssis/failover/s01-same-group-failover", "sim/src/model/dependency.rs::an_and_needs_all_and_an_or_needs_one_for_every_combination"]
        "A resource starts when its dependency expression is true. Independent resources start in parallel.";
    "W-DEP-04" Assumed Simulated []
        "Whether a resource waits until every OR alternative is online or has failed.";
    "W-DEP-05" Documented Simulated ["failures-and-recovery/an-alternative-provider-keeps-a-resource-up"]
        "A resource that loses a dependency stops only if its expression is no longer true.";
    "W-DEP-06" Documented Simulated ["failures-and-recovery/an-alternative-provider-keeps-a-resource-up"]
        "A failed OR alternative does not fail over the role while another one is online.";
    "W-DEP-07" Documented Simulated ["failures-and-recovery/exhausted-restarts-fail-the-group-over"]
        "Dependents go offline first.";
    "W-DEP-08" Documented Simulated ["validation/required-provider-missing"]
        "Some types require a dependency: a Network Name needs an IP Address.";
    "W-DEP-09" Documented Carried "callboard uses only the dependencies in the estate"
        "After setup, SQL Server depends on its network name and its data disks, and Agent depends on SQL Server.";
    "W-DEP-10" Documented Simulated ["tests/suites/engine/settings.rs::an_alternative_that_is_online_cannot_be_taken_away"]
        "Dependencies can change while resources are online. Only removing an online OR alternative is refused then.";
    "W-CHK-01" Documented Simulated ["ssis/registry-key/s11b-key-with-leading-backslash"]
        "A checkpoint names a key below HKEY_LOCAL_MACHINE without a leading backslash, once.";
    "W-CHK-02" Documented Simulated ["ssis/registry-key/s10-edit-while-online"]
        "While the resource is online, changes to the key on its owner node are saved in the checkpoint.";
    "W-CHK-03" Documented Simulated ["ssis/registry-key/s10-steps-to-the-letter"]
        "Changes made while the resource is offline are overwritten when it comes online.";
    "W-CHK-04" Documented Simulated ["ssis/registry-key/s09-key-replicated"]
        "The cluster restores the checkpoint on the owner node before the resource comes online.";
    "W-CHK-05" Derived Simulated ["ssis/registry-key/s09-key-not-replicated"]
        "Other nodes keep their old values until they bring the resource online.";
    "W-CHK-06" Documented Simulated ["ssis/registry-key/s10-value-before-key"]
        "A new checkpoint stores the current values of the owner node, even if the resource is offline.";
    "W-CHK-07" Documented Simulated []
        "If a checkpoint cannot be restored, the cluster logs 1024 and still starts the resource.";
    "W-CHK-08" Documented OutOfScope "no verb deletes a resource"
        "Deleting a resource deletes its checkpoints.";
    "W-CHK-09" Secondary Simulated []
        "To correct a value, remove the checkpoint, change the value, and add the checkpoint again.";
    "W-CHK-10" Documented Simulated []
        "Two resources with the same key overwrite each other's values.";
    "W-CHK-11" Assumed Simulated ["failures-and-recovery/a-checkpoint-saved-late-loses-the-last-edit", "failures-and-recovery/a-checkpoint-saved-in-time-carries-the-edit"]
        "Changes that are not yet in the checkpoint are lost if the owner node fails.";
    "W-CHK-12" Assumed Carried "the place has no effect on a run"
        "From 2008 on, checkpoints are stored in the cluster database.";
    "W-GS-01" Documented Simulated []
        "A generic service has a service name, start-up parameters and UseNetworkName.";
    "W-GS-02" Documented Simulated ["failures-and-recovery/ssis-missing-on-the-survivor", "failures-and-recovery/a-service-started-at-boot-keeps-its-defaults"]
        "The cluster starts a service through the Service Control Manager (SCM). It logs 1040 if the service is missing, 1041 if it does not start, and 1042 if it fails afterward.";
    "W-GS-03" Documented Simulated []
        "A service is healthy while the SCM says it runs, even when it hangs.";
    "W-GS-04" Derived Simulated ["failures-and-recovery/killed-service-restarts-in-place"]
        "The cluster notices a stopped service at the next LooksAlive check.";
    "W-GS-05" Documented Simulated ["failures-and-recovery/a-resource-that-will-not-stop-does-not-hold-the-node-for-ever"]
        "The cluster stops a service through the SCM, and terminates it after the pending timeout.";
    "W-GS-06" Documented Simulated []
        "With UseNetworkName, a service sees the network name as its computer name.";
    "W-GS-07" Secondary Checked ["failures-and-recovery/a-service-started-at-boot-keeps-its-defaults"]
        "A clustered service must be installed on every possible owner, with the startup type Manual.";
    "W-GS-08" Assumed Simulated ["failures-and-recovery/scm-recovery-hides-a-crash-from-the-cluster"]
        "The recovery actions of a service can restart it before the cluster notices the failure.";
    "W-DISK-01" Documented Simulated ["ssis/dependencies/s06-package-disk-not-required"]
        "Only the node with the reservation can use a disk, unless it is a Cluster Shared Volume.";
    "W-DISK-02" Documented Simulated []
        "The owner renews the reservation; losing it fails the disk (1038).";
    "W-DISK-03" Documented Simulated []
        "The cluster reserves, mounts and checks a disk. It logs 1034 if the disk is missing, 1035 if it does not mount, and 1037 if it is corrupt.";
    "W-DISK-04" Derived Simulated ["ssis/failover/s01-same-group-failover"]
        "Taking over a disk from a lost node needs arbitration, once for all its disks. A planned move does not.";
    "W-DISK-05" Documented Carried "callboard does not simulate disk latency"
        "A disk has the properties MaxIoLatency and DiskRunChkDsk.";
    "W-IP-01" Documented Simulated []
        "An address needs a client network of its subnet on the node (1223, 1360, 1045), and no duplicate (1049).";
    "W-IP-02" Documented Simulated []
        "A failed adapter or network fails the address (1077, 1127).";
    "W-NN-01" Documented Simulated []
        "A network name needs one online IP address. A DNS failure is only logged. A missing writable domain controller fails the name.";
    "W-NN-02" Documented Carried "simulated clients do not cache addresses"
        "After a change of address clients reconnect within HostRecordTTL.";
    "W-SQL-01" Documented Simulated []
        "SQL Server 2012 and later is unresponsive when sp_server_diagnostics gives no result for HealthCheckTimeout.";
    "W-SQL-02" Documented Simulated []
        "FailureConditionLevel decides what counts as a failure (SQL Server 2012 and later).";
    "W-SQL-03" Derived Simulated []
        "A hang is found after HealthCheckTimeout and up to one health check interval (SQL Server 2012 and later).";
    "W-SQL-04" Documented Simulated []
        "Online means master is usable; user databases recover afterwards.";
    "W-SQL-05" Documented Simulated ["failures-and-recovery/static-quorum-is-lost-with-the-majority"]
        "Without quorum the instance goes offline whatever its health.";
    "W-SQL-06" Assumed Simulated []
        "A failure of SQL Server Agent does not fail over its role.";
    "W-SQL-07" Documented Checked []
        "An availability group never fails over automatically from or to a failover cluster instance. Half of its LeaseTimeout must be shorter than the heartbeat timeout.";
}
