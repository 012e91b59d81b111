# Three synchronous replicas, of which N3 fails over manually: `trio N1-KEYS N2-KEYS N3-KEYS GROUP-KEYS`.
trio() {
    local same='availability-group = "Sales", availability-mode = "SYNCHRONOUS_COMMIT"'
    cat > e.toml <<END
windows-server = "2019"
sql-server = "2019"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1" }, { name = "N2" }, { name = "N3" }]
group = [{ name = "Cluster Group", owner-node = "N1" }, { name = "Sales", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "Cloud Witness", group = "Cluster Group" },
    { name = "Sales", type = "SQL Server Availability Group", group = "Sales", databases = ["Cards", "Orders"]${4:+, $4} },
]
replica = [
    { $same, replica-server-name = "N1", failover-mode = "AUTOMATIC"${1:+, $1} },
    { $same, replica-server-name = "N2", failover-mode = "AUTOMATIC"${2:+, $2} },
    { $same, replica-server-name = "N3", failover-mode = "MANUAL"${3:+, $3} },
]
END
}
stalled='synchronization-state = "NOT SYNCHRONIZING"'
unjoined='missing-databases = ["Cards"]'
suspended="$stalled, suspended-databases = ['Orders'], suspend-reason = 'SUSPEND_FROM_REDO'"
one_required='required-synchronized-secondaries-to-commit = 1'
