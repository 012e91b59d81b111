## The table, the replay and sweep count an outage from the first service that stops to the last that is back
# Tier: thorough
sales '{ name = "N1", service = [{ name = "Loader" }] }, { name = "N2", service = [{ name = "Loader" }] }' \
    '{ name = "Loader", type = "Generic Service", group = "Sales", service-name = "Loader", depends-on = ["SQL Server"], online-time = "2min" }'
callboard what-if estate.toml service-hang "SQL Server" --format json | grep -m 1 offline_ms
callboard sweep estate.toml --only hangs | grep '"SQL Server" hangs'
row "SQL Server"
#>         "offline_ms": 170500,
#> "SQL Server" hangs                           Sales            offline for about 3 min
#> any other component fails affects Sales automatic up to about 3 min none Network of N1 Network of N2 4 more SQL Server Cluster service of N1 IP SQLV1

## A fact that was not read leaves only the rows unknown that it can change
# Tier: thorough
sales '{ name = "N1", service = [{ name = "Loader" }] }, { name = "N2", unknown = ["service"] }, { name = "N3", node-weight = 0 }' \
    '{ name = "Loader", type = "Generic Service", group = "Sales", service-name = "Loader", possible-owners = ["N1", "N2"] }'
row 'N1 is'; row N3
#> N1 is lost affects Sales unknown unknown unknown N1
#> N2, N3 or the witness is lost automatic none unknown N2 N3

## A node that is down has no row, and neither has a site whose nodes are all down
# Tier: thorough
sales '{ name = "N1", site = "A" }, { name = "N2", site = "A" }, { name = "N3", site = "Far", state = "Down" }'
row 'N1 is'; row N3; row Far
#> N1 is lost affects Sales automatic about 45 s none N1

## The telemetry service has a replay of its own, and is no part of the database's outage, whatever it is called
# Tier: thorough
sales '{ name = "N1", service = [{ name = "SqlTelemetry$A" }] }, { name = "N2", service = [{ name = "SqlTelemetry$A" }] }' \
    '{ name = "Usage", type = "Generic Service", group = "Sales", service-name = "SqlTelemetry$A" }'
row Data; row Usage
callboard report estate.toml | labelled Verdict Problem Table | grep -c Usage
#> disk Data is lost affects Sales manual until you act since last backup Data
#> Other replays Usage
#> 0

## Each page says when and where its facts were read, and a later reading alone is no difference
# Tier: thorough
sales '{ name = "N1", read-at = "2026-03-14T20:00:00Z" }, { name = "N2", read-at = "2026-03-16T08:00:00+01:00" }'
callboard report estate.toml -o - | grep -o '<b>Facts read.*'
callboard what-if estate.toml lose N1 --format html | grep -o '<b>Facts read.*'
sed 's/2026-03/2026-04/g' estate.toml > later.toml
callboard diff estate.toml later.toml | head -1
sales '{ name = "N1", read-at = "last week" }, { name = "N2" }'
callboard report estate.toml -o - | grep -o 'The file does not say.*'
#> <b>Facts read on 2026-03-14 to 2026-03-16</b>, on N1 and N2.
#> <b>Facts read on 2026-03-14 to 2026-03-16</b>, on N1 and N2.</p>
#> SAME  no difference between estate.toml and later.toml in 28 simulated cases
#> The file does not say when its facts were read.

## A resource that fails on an isolated node is not restarted there
# Tier: thorough
sales '{ name = "N1" }, { name = "N2" }' '{ name = "VM", type = "Virtual Machine", group = "Sales" }'
callboard what-if estate.toml network-cut N1 lasts=60s then fail IP at=40s | labelled Verdict Outage
callboard sweep estate.toml --only nodes,networks,resources --faults 2 --max-states 300 | grep -c panicked
#> YES, BUT  the cluster survives when the network of N1 fails, IP fails and the network of N1 is back only if nothing else fails
#> Outage       Sales is offline for about 65 s, N1 -> N2
#> 0

## A role with a virtual machine fails over if its address is being restarted when its node is cut off
# Tier: thorough
sales '{ name = "N1" }, { name = "N2" }' '{ name = "VM", type = "Virtual Machine", group = "Sales" }'
callboard what-if estate.toml network-cut N1 | labelled Verdict Outage
#> YES, BUT  the cluster survives when the network of N1 fails only if nothing else fails
#> Outage       Sales is offline for about 45 s, N1 -> N2

## The downtime of every failover includes the redo, in the answer and on the page
# Tier: thorough
sed 's/replica-server-name = "N2"/&\nredo-time = 200/' "$PROJECT/scenarios/estates/replica-pair.toml" > estate.toml
callboard report estate.toml | labelled Table
grep -o 'Downtime (RTO)">[^<]*' estate.html | head -1
#> FAILURE                            RECOVERY   DOWNTIME (RTO)     DATA LOSS (RPO)
#> N1 is lost                         automatic  about 4 min        none
#> N2 or the witness is lost          automatic  none               none
#> network "Cluster Network 1" fails  manual     until you act      none
#> any other component fails          automatic  up to about 5 min  none
#> Downtime (RTO)">about 4 min
