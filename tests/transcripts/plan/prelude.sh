# Estates that several cases about plans begin with.

# A cluster with only its core resources.
core_estate() {
    cat <<'END'
windows-server = "2019"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1" }, { name = "N2" }]
group = [{ name = "Cluster Group", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "Physical Disk", group = "Cluster Group" },
    { name = "Cluster IP Address", type = "IP Address", group = "Cluster Group", address = "192.0.2.10" },
    { name = "Cluster Name", type = "Network Name", group = "Cluster Group", dns-name = "CLU1", depends-on = ["Cluster IP Address"] },
]
END
}

# A cluster with the AG Sales on N1 and N2: `group_estate VERSION [KEYS OF THE AG] [KEYS OF EACH REPLICA]`.
group_estate() {
    local modes='availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC"'
    cat <<END
windows-server = "2016"
sql-server = "$1"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1" }, { name = "N2" }]
group = [
    { name = "Cluster Group" },
    { name = "Sales", owner-node = "N1" },
]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\\\FS1\\witness' },
    { name = "Sales", type = "SQL Server Availability Group", group = "Sales", ${2:-databases = [\"Orders\"]} },
]
replica = [
    { availability-group = "Sales", replica-server-name = "N1", $modes${3:+, $3} },
    { availability-group = "Sales", replica-server-name = "N2", $modes${3:+, $3} },
]
END
}

# Takes the AG out of such an estate.
without_group() { grep -v '"Sales"'; }

# Prints the pair of fixtures/migration, edited by these arguments of sed.
pair() { sed -e '' "$@" "$PROJECT/tests/fixtures/migration/pair.toml"; }

# Plans from now.toml to desired.toml, and prints the verdict, the lines that match a pattern, and the title of each step.
plan_titles() {
    callboard plan now.toml desired.toml -o plan.json | grep -E "^(READY|NOT READY|UNKNOWN|NOTHING|Problem|error)${1:+|$1}"
    sed -n 's/^      "title": "\(.*\)",$/  \1/p' plan.json
}
