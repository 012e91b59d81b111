## The loss of the witness lasts, whatever it is called
# Tier: thorough
pair
verdict estate.toml lose Quorum then lose N2 | labelled Verdict Caution Problem Outage
verdict estate.toml lose witness
verdict estate.toml lose '\\FS1\wit' | labelled Verdict Caution Problem Outage
#> UNKNOWN  whether the cluster survives if the witness fails and N2 loses power
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the worst case
#> Problem  the whole cluster stops: role Sales ("SQL Server") stays offline until you act
#> YES, BUT  the cluster survives when the witness fails only if nothing else fails
#> Outage   no role is interrupted
#> Risk     until that is repaired, the whole cluster would stop if N1 or N2 failed
#> YES, BUT  the cluster survives when the witness fails only if nothing else fails
#> Outage   no role is interrupted

## So does that of a disk or a network
# Tier: thorough
pair
verdict estate.toml lose Data | labelled Verdict Caution Problem Outage
verdict estate.toml lose LAN | labelled Verdict Caution Problem Outage
verdict estate.toml lose Data lasts=1s | labelled Verdict Caution Problem Outage
#> NO  if all nodes lose Data, Sales stays offline
#> Problem      role Sales ("SQL Server") stays offline until you act
#> NO  the cluster does not survive if network LAN fails
#> Problem  the whole cluster stops: role Sales ("SQL Server") stays offline until you act
#> YES  the cluster survives if all nodes lose Data for 1 s
#> Outage   Data in Sales is offline for about 1 s, back on N1

## Losses of several kinds happen together
# Tier: thorough
pair
callboard what-if estate.toml lose N1 Quorum --show timeline | grep '^NO\|^Problem\|^ *0 s'
#> NO  the cluster does not survive if N1 loses power and the witness fails
#> Problem  the whole cluster stops: role Sales ("SQL Server") stays offline until you act
#>        0 s  lose N1 Quorum
#>        0 s  N1   quorum votes: 3 of 3 votes (N1, N2, witness), 2 needed
#>        0 s  N1   node-power-off N1
#>        0 s       witness-loss
#>        0 s  N2   the witness is unreachable {1562@N2}
#>        0 s  N2   Quorum Online -> Failed: no node can reach the witness {1069@N2}
#>        0 s  N2   Cluster Group starts to move to N1: the witness failed, so another node tries to bring it online {1558@N2}
#>        0 s  N2   Cluster Group starts to go offline {1203@N2}
#>        0 s  N2   Quorum Failed -> Offline: its role is going offline
#>        0 s  N2   Cluster Group Online -> Offline: it follows the state of its resources
#>        0 s  N1   Cluster Group failed over N2 -> N1: the witness failed, so another node tries to bring it online

## Other resources restart, and the answer says so
# Tier: thorough
pair
verdict estate.toml lose "SQL Server"
#> YES  the cluster survives if "SQL Server" fails
#> Outage   Sales is offline for about 20 s, back on N1
#> Impact   this failure is temporary: the cluster restarts "SQL Server"
#> Risk     no new single point of failure
callboard what-if estate.toml fail Quorum | without_basis
#> YES  the cluster survives if Quorum fails
#>
#> Outage   no role is interrupted
#> Impact   this failure is temporary: the cluster restarts Quorum; for a permanent one, use `lose`
#> Risk     no new single point of failure
#>
#> Next     check every single failure:
#>            callboard report estate.toml

## A mistyped name is still looked up among the nodes
pair
callboard what-if estate.toml lose N3
#> error: no node is named `N3`; did you mean `N1`?
#> [exit 2]
