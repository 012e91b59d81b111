## A hang that ends in a bugcheck says so, also on a node without a role
# Tier: thorough
pair
sed -i 's/^windows-server = .*/windows-server = "2016"/' estate.toml
callboard what-if estate.toml service-hang ClusSvc node=N1 | without_basis
key_events estate.toml service-hang ClusSvc node=N1
#> YES, BUT  the cluster survives when the Cluster service hangs on N1 only if nothing else fails
#>
#> Outage       Sales is offline for about 35 s, N1 -> N2
#> Impact       after 60 s, Windows stops N1 with a bugcheck (0x9E) and restarts it: non-clustered services there stop too
#> Risk         while N1 is unavailable, the whole cluster would stop if N2 or the witness failed
#> Not checked  SQL Server's account, tempdb folders and certificate on N2
#>
#> Next         check every single failure:
#>                callboard report estate.toml
#> 0 s the Cluster service hangs on N1
#> 60 s Windows stops N1 with a bugcheck (0x9E) and restarts it
#> 70 s N2 loses contact with N1
#> 70.6 s N2 takes over role "Sales"
#> 94.6 s "SQL Server" is online
#> 2 min 1 s N1 is back in the cluster
verdict estate.toml service-hang ClusSvc node=N2
#> YES, BUT  the cluster survives when the Cluster service hangs on N2 only if nothing else fails
#> Outage   no role is interrupted
#> Impact   after 60 s, Windows stops N2 with a bugcheck (0x9E) and restarts it: non-clustered services there stop too
#> Risk     while N2 is unavailable, the whole cluster would stop if N1 or the witness failed

## The end of a Resource Hosting Subsystem is named
# Tier: thorough
pair
verdict estate.toml dll-hang IP
#> YES  the cluster survives if the resource DLL of IP hangs
#> Outage   Sales is offline for about 25 s, back on N1
#> Impact   after 6 min, the cluster ends a Resource Hosting Subsystem (RHS) on N1, with all resources in it
#> Risk     no new single point of failure

## A node that does not rejoin has its reason
# Tier: thorough
pair
sed -i 's/{ name = "N2" }/{ name = "N2", service = [{ name = "ClusSvc", start-type = "Manual" }] }/' estate.toml
callboard what-if estate.toml patch N2 | without_basis
#> NO  you can't patch N2
#>
#> Problem  the cluster refuses `resume`, because its Cluster service has the startup type Manual, so Windows does not start it at boot
#> Risk     until N2 is back, the whole cluster would stop if N1 or the witness failed
#> To do    bring N2 back, and resume N2
#> Assumed  a restart takes 60 s, not counting updates
#> Note     the cluster also has this problem: the Cluster service on N2 is set to Manual, so the node stays Down after a restart until somebody starts the service (CLU038)
#>
#> Next     see all problems and their fixes:
#>            callboard report estate.toml
key_events estate.toml patch N2
#> 0 s you drain N2
#> 3 s you restart N2
#> 63 s N2 has booted, without its Cluster service
#> 64 s you resume N2
#> 64 s `resume` is refused

## So have nodes behind a broken link
# Tier: thorough
two_sites
verdict estate.toml network-cut between=Near,Far
#> YES, BUT  the cluster survives when the network from A1, A2 and A3 to B1 and B2 fails only if nothing else fails
#> Outage   no role is interrupted
#> Impact   B1 and B2 stay out of the cluster: they cannot reach all other nodes
#> Risk     until B1 and B2 are back, the whole cluster would stop if A1, A2 or A3 failed

## So has a replica whose instance does not start at boot
# Tier: thorough
replica_with_startup Manual
callboard what-if estate.toml reboot N2 | without_basis
callboard validate estate.toml | without_next | grep -A 2 CLU048
#> YES, BUT  you can restart N2 only if nothing else fails
#>
#> Outage   no role is interrupted
#> Impact   replica N2 is not synchronizing: its SQL Server is not running, and does not start at boot (startup type Manual)
#> Risk     afterwards, Orders would stay offline if N1 failed; a forced failover could lose data if site Main did
#>          while N2 is unavailable, Orders would stay offline if N1 failed
#> To do    start SQL Server on N2; the cluster will not do it for you
#> Assumed  a restart takes 60 s, not counting updates and resynchronization
#> Note     the transaction logs of N1 keep growing at least until N2 is back or removed from Orders
#>          the cluster also has this problem: service MSSQLSERVER on N2 has the startup type Manual, so replica N2 stays down after a restart (CLU048)
#>
#> Next     see all problems and their fixes:
#>            callboard report estate.toml
#> Problem  service MSSQLSERVER on N2 has the startup type Manual, so replica N2 stays down after a restart (CLU048)
#>          see estate.toml:17
#> Fix      set the startup type of the service MSSQLSERVER on N2 to Automatic:
key_events estate.toml reboot N2
#> 0 s you restart N2
#> 61.9 s N2 is back in the cluster, without its replica

## An instance that starts at boot needs no word
# Tier: thorough
replica_with_startup Automatic
verdict estate.toml reboot N2 | grep -ci replica
callboard validate estate.toml | grep -c CLU048
#> 0
#> 0

## A witness that is reachable again waits for its retry
# Tier: thorough
pair
callboard what-if estate.toml witness-loss lasts=1m | without_basis
#> YES, BUT  the cluster survives when the witness fails for 60 s only if nothing else fails
#>
#> Outage   no role is interrupted
#> Impact   the witness stays offline until the cluster retries it after 15 min
#> Risk     until that is repaired, the whole cluster would stop if N1 or N2 failed
#>
#> Next     check every single failure:
#>            callboard report estate.toml
key_events estate.toml witness-loss lasts=1m
#> 0 s the witness fails
#> 0 s the cluster marks "Quorum" as failed
#> 60 s the witness is back
#> 15 min the cluster retries the witness

## A damaged witness says so
# Tier: thorough
verdict shipped:k2 disk-corrupt Witness
#> YES, BUT  the cluster survives when Witness is damaged only if nothing else fails
#> Outage   no role is interrupted
#> Impact   the witness stays offline: the file system on the disk is damaged
#> Risk     until that is repaired, the whole cluster would stop if N1 or N2 failed

## A role that fails on its next node is not said to be taken over
# Tier: thorough
pair
key_events estate.toml lose Data
#> 0 s all nodes lose "Data"
#> 3 s the cluster marks "Data" as failed
#> 5.5 s role "Sales" moves to N2
#> 5.5 s the cluster marks "Data" as failed
#> 6 s role "Sales" has reached its failover threshold
#> 6 s role "Sales" stays offline: "Data" fails on N2 (the node has no path to the disk)

## An idle address of an unread network is probably normal
cat > estate.toml <<'END'
windows-server = "2019"
node = [{ name = "N1" }, { name = "N2" }]
group = [{ name = "Scans", owner-node = "N1" }]
resource = [
    { name = "East", type = "IP Address", group = "Scans", unknown = ["network"] },
    { name = "West", type = "IP Address", group = "Scans", state = "Offline", persistent-state = 1, unknown = ["network"] },
    { name = "SCANS", type = "Network Name", group = "Scans", depends-on = "[East] or [West]" },
]
END
callboard explain state estate.toml West | head -2
#> STATE  at 0 s, resource West would be Offline on N1: this is probably normal, because the role uses its other address and this one may be for another subnet (its network was not read)
#>
sed -i 's/depends-on = .*"/unknown = ["depends-on"]/' estate.toml
callboard explain state estate.toml West | grep -c 'probably normal'
#> 1
sed -i 's/unknown = \["depends-on"\]/state = "Offline", depends-on = ["East", "West"]/' estate.toml
callboard explain state estate.toml West | grep -c 'probably normal'
#> 0

## An unknown fact of one node says to run the collector there
# Tier: thorough
pair
add resource '{ name = "Sync", type = "Generic Service", group = "Sales", service-name = "Sync" }'
sed -i 's/{ name = "N1" }/{ name = "N1", service = [{ name = "Sync", start-type = "Manual" }] }/; s/{ name = "N2" }/{ name = "N2", unknown = ["service", "node-weight"] }/' estate.toml
callboard what-if estate.toml lose N1 | labelled Unknown Next
#> Unknown      NodeWeight of N2; the services of N2
#> Next         to collect it, run the collector on N2 and import its output:
#>                callboard import --collector -o collect.ps1
#>                .\collect.ps1
