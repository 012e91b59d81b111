# A clustered SQL Server on N1, with further resources: `sales NODES RESOURCES`.
sales() {
    cat > estate.toml <<END
windows-server = "2022"
quorum = { quorum-resource = "Witness" }
node = [$1]
group = [{ name = "Cluster Group", owner-node = "N2" }, { name = "Sales", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "Cloud Witness", group = "Cluster Group" },
    { name = "Data", type = "Physical Disk", group = "Sales" },
    { name = "IP", type = "IP Address", group = "Sales", address = "192.0.2.30" },
    { name = "SQLV1", type = "Network Name", group = "Sales", depends-on = ["IP"] },
    { name = "SQL Server", type = "SQL Server", group = "Sales", depends-on = ["SQLV1", "Data"] },
    $2
]
END
}

# The text of the row of the table of failures that has this name, or a replay of it.
row() { callboard report estate.toml -o - | tr '\n' ' ' | sed 's/<tr/\n&/g' | sed 's/<\/tr>.*//' | grep '^<tr class="\(part\|screen-only\)">.*[> ]'"$1[ ,<]" | sed 's/<[^>]*>/ /g; s/&quot;/"/g' | tr -s ' ' | sed 's/^ //'; }

# The short answer of `report` on e.toml.
diagnose() { callboard report e.toml | labelled Verdict Caution Problem Cause Fix Try Risk Unknown Table Exit; }

# Two nodes with a file server and an availability group; each argument is a script of sed that spoils them.
pair() {
    cat > e.toml <<'END'
windows-server = "2022"
quorum = { quorum-resource = "Witness" }
node = [{ name = "N1" }, { name = "N2" }]
group = [{ name = "Cluster Group", owner-node = "N1" }, { name = "Files", owner-node = "N1" }, { name = "Sales", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "Cloud Witness", group = "Cluster Group" },
    { name = "IP", type = "IP Address", group = "Files" },
    { name = "Disk", type = "Physical Disk", group = "Files" },
    { name = "AG", type = "SQL Server Availability Group", group = "Sales" },
]
replica = [
    { availability-group = "AG", replica-server-name = "N1", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC" },
    { availability-group = "AG", replica-server-name = "N2", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC" },
]
END
    for script; do sed -i "$script" e.toml; done
}

# What the weekly report calls new or fixed between two estates: `changes EARLIER LATER`.
changes() {
    callboard report "$1" -o week.json > /dev/null
    callboard report "$2" --since week.json --fail-on new | labelled Verdict Problem Cause Exit
}
