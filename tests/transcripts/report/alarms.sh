## In a plain listing, a standby address and telemetry may be Offline, but an address may not be Failed
# Tier: thorough
cat > pasted.txt <<'END'
Name State Type
---- ----- ----
N1   Up    Node
N2   Up    Node
N3   Up    Node

Name                State   OwnerGroup ResourceType
----                -----   ---------- ------------
Sales               Online  Sales      SQL Server Availability Group
Sales_192.0.2.50    Online  Sales      IP Address
Sales_198.51.100.50 Offline Sales      IP Address
Sales_LSN           Online  Sales      Network Name
SQL Server CEIP     Offline Sales      Generic Service
END
callboard report pasted.txt --windows-server 2022 | labelled Verdict Problem
#> UNKNOWN  no problem found in "pasted", but some facts are missing
sed -i '/100.50/s/Offline/Failed /' pasted.txt
callboard report pasted.txt --windows-server 2022 | labelled Verdict Problem
#> BROKEN NOW  "pasted" has 1 active problem; Sales does not work
#> Problem  broken now: "Sales_198.51.100.50" of role Sales is offline

## Without Agent, a group whose log backups are jobs does not stay protected
# Tier: thorough
pair 's/{ name = "N2"/&, service = [{ name = "MSSQLSERVER" }, { name = "SQLSERVERAGENT", start-type = "Disabled" }]/' \
    's/"AUTOMATIC"/&, log-backup-jobs = ["Log backup"], product-version = "16.0.4165.4"/'
callboard report e.toml --format json | grep -m 1 -A 3 '"stays-protected"' | tr -s ' '
#>  "condition": "stays-protected",
#>  "state": "warning",
#>  "reasons": [
#>  "SQL Server Agent is disabled on N2, so no job runs there, not even a backup"

## The queues of a replica with a suspended database prove no lag of the others
# Tier: thorough
pair '/"N2", availability-mode/s/ }/, synchronization-state = "NOT SYNCHRONIZING", suspended-databases = ["Old"], moving-state = "SYNCHRONIZED", send-queue = 9000000, redo-time = 9000 }/'
callboard report e.toml | labelled Verdict Problem
#> BROKEN NOW  "e" has 1 active problem
#> Problem      broken now: replica N2 of Sales is not synchronizing

## diff names the risk of two primaries beside a longer outage
# Tier: thorough
pair && mv e.toml before.toml
pair 's/name = "AG"/&, lease-timeout = 60000/'
callboard diff before.toml e.toml | labelled Verdict Warning
#> WORSE  AG would be offline for 91.5 s instead of 71.5 s if the SQL Server of AG hangs
#> Warning  new in e.toml: AG can have two primaries: its lease can last 30 s (half of LeaseTimeout), and a failover can begin after 20 s (CLU024)
