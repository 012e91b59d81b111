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
