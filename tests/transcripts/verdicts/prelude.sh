# The verdict of a what-if, with its reasons and what follows from it.
verdict() { callboard what-if "$@" | labelled Verdict Unknown Caution Problem Cause Outage Impact Warning Risk Exit; }

# Two nodes and a witness, with SQL Server on N1.
pair() {
    cat > estate.toml <<'END'
windows-server = "2019"
sql-server = "2019"
quorum = { quorum-resource = "Quorum" }
node = [{ name = "N1" }, { name = "N2" }]
network = [{ name = "LAN", nodes = ["N1", "N2"] }]
group = [
    { name = "Cluster Group", owner-node = "N2" },
    { name = "Sales", owner-node = "N1" },
]
resource = [
    { name = "Quorum", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\wit' },
    { name = "Data", type = "Physical Disk", group = "Sales", volumes = ["E:"] },
    { name = "IP", type = "IP Address", group = "Sales", address = "192.0.2.30" },
    { name = "SQLV1", type = "Network Name", group = "Sales", depends-on = ["IP"] },
    { name = "SQL Server", type = "SQL Server", group = "Sales", depends-on = ["SQLV1", "Data"] },
]
END
}

# Adds lines to the lists of `pair`: `add resource '{ name = ... }'`.
add() { sed -i "/^$1 = \[$/a\\    $2," estate.toml; }

# Three nodes in one site and two in another, with static votes and no witness.
two_sites() {
    cat > estate.toml <<'END'
windows-server = "2019"
cluster = { dynamic-quorum = 0 }
node = [
    { name = "A1", site = "Near" },
    { name = "A2", site = "Near" },
    { name = "A3", site = "Near" },
    { name = "B1", site = "Far" },
    { name = "B2", site = "Far" },
]
group = [{ name = "Cluster Group", owner-node = "A1" }, { name = "Mail", owner-node = "A1" }]
resource = [{ name = "Mail Service", type = "Generic Application", group = "Mail" }]
END
}

# `two-data-centers`, where the instance on N2 has this startup type.
replica_with_startup() {
    take scenarios/estates/two-data-centers.toml
    sed "/^name = \"N2\"$/a service = [{ name = \"MSSQLSERVER\", start-type = \"$1\" }]" two-data-centers.toml > estate.toml
}

# Writes sales.toml, whose log of 1000 MB cannot grow: `sales_with_log USED_MB WAIT`.
sales_with_log() {
    modes='availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC"'
    log="{ database-name = 'Orders', size-mb = 1000, growth-mb = 0, used-mb = $1, mb-per-day = 2400 }"
    cat > sales.toml <<END
name = "CLU1"
windows-server = "2022"
sql-server = "2022"
node = [{ name = "N1" }, { name = "N2" }, { name = "N3" }]
group = [{ name = "Sales", owner-node = "N1" }]
resource = [{ name = "Sales", type = "SQL Server Availability Group", group = "Sales", databases = ["Orders"], log-file = [$log] }]
replica = [
  { availability-group = "Sales", replica-server-name = "N1", $modes, log-reuse-waits = ["$2"] },
  { availability-group = "Sales", replica-server-name = "N2", $modes },
]
END
}

# The steps that give `two-data-centers` a second cluster, and a primary in it.
split='network-cut between=Main,Recovery then node-start N3 how=force-quorum'
force='then failover Orders to N3 allow-data-loss=true'

# The data loss in the JSON answer of a what-if.
data_loss() {
    callboard what-if "$@" --format json | sed -n '/^  "answer"/,/^  }/p' | grep -E '"(done|loss|estimate_ms)"' | xargs
}

# Writes stopped.toml: `replica-pair`, whose primary instance is stopped.
with_stopped_primary() {
    take scenarios/estates/replica-pair.toml
    sed '/^name = "N1"$/a service = [{ name = "MSSQLSERVER", start-type = "Automatic", stopped = true }]' replica-pair.toml > stopped.toml
}
