# What a cluster.log adds: the measured times of resources, and a scenario for the last move of a role.

## A resource gets the time that was measured, or the range of several, and a stranger's time is listed
# Tier: thorough
printf 'Name,State,OwnerGroup,ResourceType\nDisk,Online,Sales,Physical Disk\n' > resources.csv
sed 's|^|00000e1c.00001a40::2026/03/14-|' > N1_cluster.log <<'END'
09:00:00.000 INFO  [RCM] TransitionToState(Disk) Offline-->OnlineCallIssued.
09:00:02.000 INFO  [RCM] TransitionToState(Disk) OnlinePending-->Online.
10:00:00.000 INFO  [RCM] TransitionToState(Disk) Online-->OfflineCallIssued.
10:00:00.300 INFO  [RCM] TransitionToState(Disk) OfflinePending-->Offline.
11:00:00.000 INFO  [RCM] TransitionToState(Disk) Offline-->OnlineCallIssued.
11:00:05.000 INFO  [RCM] TransitionToState(Disk) OnlinePending-->Online.
12:00:00.000 INFO  [RCM] TransitionToState(Old Disk) Offline-->OnlineCallIssued.
12:00:01.000 INFO  [RCM] TransitionToState(Old Disk) OnlinePending-->Online.
END
callboard import resources.csv N1_cluster.log --show not-understood | grep '^  [^ ]'
#>   N1_cluster.log:8: `online-time = "1000ms"` of `Old Disk`, which no file lists as a resource
grep -e -time imported/estate.toml
#> offline-time = "300ms" # measured: N1_cluster.log:4
#> online-time = { uniform = ["2000ms", "5000ms"] } # measured: N1_cluster.log:2

## A recorded move expects the first start of each resource of its role, within a second or a fifth
cat > cluster.csv <<'END'
Name,Id,State,BuildNumber
N1,1,Up,17763
N2,2,Up,17763

Name,State,OwnerGroup,OwnerNode,ResourceType
Disk,Online,Sales (EU),N2,Physical Disk
Loader,Online,Sales (EU),N2,Generic Application
Site,Online,Web,N2,Generic Application

Resource,DependencyExpression
Loader,([Disk])
END
sed 's|^|00000e1c.00001a40::2026/03/14-|' > N2_cluster.log <<'END'
09:15:00.000 INFO  [RCM] move of group Sales (EU) from N1(1) to N2(2) of type MoveType::Manual is about to succeed
09:15:01.000 INFO  [RCM] TransitionToState(Disk) Offline-->OnlineCallIssued.
09:15:03.000 INFO  [RCM] TransitionToState(Disk) OnlinePending-->Online.
09:15:03.000 INFO  [RCM] TransitionToState(Loader) Offline-->OnlineCallIssued.
09:15:04.000 INFO  [RCM] TransitionToState(Site) Offline-->OnlineCallIssued.
09:15:05.000 INFO  [RCM] TransitionToState(Site) OnlinePending-->Online.
09:15:31.000 INFO  [RCM] TransitionToState(Loader) OnlinePending-->Online.
09:20:00.000 INFO  [RCM] TransitionToState(Loader) Offline-->OnlineCallIssued.
09:20:28.000 INFO  [RCM] TransitionToState(Loader) OnlinePending-->Online.
END
callboard import cluster.csv N2_cluster.log | grep -o 'callboard run .*'
#> callboard run imported/failover-20260314-091500-saleseu.toml
cat imported/failover-*.toml
#> # Recorded in "N2_cluster.log", line 1.
#> title = "Sales (EU) goes from N1 to N2 as on 2026-03-14 09:15"
#> estate = "estate.toml"
#>
#> [[change.group]]
#> name = "Sales (EU)"
#> owner-node = "N1"
#>
#> [[script]]
#> at = "0s"
#> do = "move"
#> target = "Sales (EU)"
#> to = "N2"
#>
#> # In the order of the log: the first that is not met is where the record and the simulation part.
#> [expect]
#> validate = []
#> by = [
#>     { object = "Disk", state = "Online@N2", at = "4000ms", tolerance = "1000ms" },
#>     { object = "Loader", state = "Online@N2", at = "32000ms", tolerance = "6000ms" },
#> ]
callboard run imported/failover-*.toml | head -1
#> PASS  Sales (EU) goes from N1 to N2 as on 2026-03-14 09:15: 2 of 2 expectations met

## The loss of a node is replayed with what ran then: the resources of the log and the address of the other subnet
cat > cluster.csv <<'END'
Name,Id,State,BuildNumber
N1,1,Up,17763
N2,2,Up,17763
N3,3,Up,17763

Name,State,OwnerGroup,OwnerNode,ResourceType,PersistentState
Address,Online,Sales,N2,IP Address,1
Other Subnet,Offline,Sales,N2,IP Address,1
Retired Address,Offline,Sales,N2,IP Address,0
Stopped Since,Offline,Sales,N2,Generic Application,0
Never Started,Offline,Sales,N2,Generic Application,1
END
sed 's|^|00000e1c.00001a40::2026/03/14-|' > N2_cluster.log <<'END'
09:15:00.000 INFO  [RCM] move of group Sales from N1(1) to N2(2) of type MoveType::NodeDown is about to succeed
09:15:01.000 INFO  [RCM] TransitionToState(Address) Offline-->OnlineCallIssued.
09:15:01.000 INFO  [RCM] TransitionToState(Stopped Since) Offline-->OnlineCallIssued.
09:15:02.000 INFO  [RCM] TransitionToState(Address) OnlinePending-->Online.
09:15:03.000 INFO  [RCM] TransitionToState(Stopped Since) OnlinePending-->Online.
END
callboard import cluster.csv N2_cluster.log | head -1
#> IMPORTED, WITH GAPS  a cluster: 3 nodes, 1 role and 5 resources
sed -n '/^\[\[change/,/^validate/p' imported/failover-*.toml
#> [[change.group]]
#> name = "Sales"
#> owner-node = "N1"
#>
#> [[change.resource]]
#> name = "Other Subnet"
#> state = "Online"
#> persistent-state = 1
#>
#> [[change.resource]]
#> name = "Stopped Since"
#> state = "Online"
#> persistent-state = 1
#>
#> [[script]]
#> at = "0s"
#> do = "node-power-off"
#> target = "N1"
#>
#> # In the order of the log: the first that is not met is where the record and the simulation part.
#> [expect]
#> validate = []

## A move without a start on the new node gets no scenario
# Tier: thorough
printf 'Name,Id,State,BuildNumber\nN1,1,Up,17763\nN2,2,Up,17763\n' > nodes.csv
printf 'Name,State,OwnerGroup,OwnerNode,ResourceType\nDisk,Online,Sales,N2,Physical Disk\n' > resources.csv
sed 's|^|00000e1c.00001a40::2026/03/14-|' > N1_cluster.log <<'END'
09:15:00.000 INFO  [RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Manual is about to succeed
END
callboard import nodes.csv resources.csv N1_cluster.log --show not-understood | grep '^  [^ ]'
#>   N1_cluster.log:1: the move of `Sales` to N2; it needs that node's log, and an estate that has both
ls imported
#> estate.toml
#> last-import.state

## A recorded move that the estate forbids gets its scenario, which fails; a long name is cut in that of the file
cat > cluster.txt <<'END'
Name,Id,State,BuildNumber
N1,1,Up,17763
N2,2,Up,17763

Name,State,OwnerGroup,OwnerNode,ResourceType,PossibleOwners
Disk,Online,Nightly loads of the warehouse for Europe and Africa,N1,Physical Disk,N1
END
sed 's|^|00000e1c.00001a40::2026/03/14-|' > N2_cluster.log <<'END'
09:15:00.000 INFO  [RCM] move of group Nightly loads of the warehouse for Europe and Africa from N1(1) to N2(2) of type MoveType::Manual is about to succeed
09:15:01.000 INFO  [RCM] TransitionToState(Disk) Offline-->OnlineCallIssued.
09:15:03.000 INFO  [RCM] TransitionToState(Disk) OnlinePending-->Online.
END
callboard import cluster.txt N2_cluster.log | grep -o 'callboard run .*'
#> callboard run imported/failover-20260314-091500-nightlyloadsofthewarehouseforeuropeandaf.toml
grep object imported/failover-*.toml
#>     { object = "Disk", state = "Online@N2", at = "2000ms", tolerance = "1000ms" },
callboard run imported/failover-*.toml | grep -e ^FAIL -e exit
#> FAIL  a step for Nightly loads of the warehouse for Europe and Africa is not carried out; 1 of 1 expectation not met in `Nightly loads of the warehouse for Europe and Africa goes from N1 to N2 as on 2026-03-14 09:15`
#> [exit 1]

## Roles with similar names that move in the same second get a scenario each, and a move in two logs gets one
# Tier: thorough
cat > cluster.csv <<'END'
Name,Id,State,BuildNumber
N1,1,Up,17763
N2,2,Up,17763

Name,State,OwnerGroup,OwnerNode,ResourceType
One,Online,SQL-A,N2,Generic Application
Two,Online,SQLA,N2,Generic Application
END
sed 's|^|00000e1c.00001a40::2026/03/14-|' > N2_cluster.log <<'END'
09:15:00.000 INFO  [RCM] move of group SQLA from N1(1) to N2(2) of type MoveType::Manual is about to succeed
09:15:00.500 INFO  [RCM] move of group SQL-A from N1(1) to N2(2) of type MoveType::Manual is about to succeed
09:15:01.000 INFO  [RCM] TransitionToState(One) Offline-->OnlineCallIssued.
09:15:01.000 INFO  [RCM] TransitionToState(Two) Offline-->OnlineCallIssued.
09:15:03.000 INFO  [RCM] TransitionToState(One) OnlinePending-->Online.
09:15:03.000 INFO  [RCM] TransitionToState(Two) OnlinePending-->Online.
END
cp N2_cluster.log copy.log
callboard import cluster.csv N2_cluster.log copy.log > /dev/null
grep -H ^target imported/failover-*.toml | LC_ALL=C sort
#> imported/failover-20260314-091500-sqla-2.toml:target = "SQLA"
#> imported/failover-20260314-091500-sqla.toml:target = "SQL-A"
