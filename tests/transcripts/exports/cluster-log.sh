# How `import` reads cluster.log: its lists of objects, the times of resources, and the moves of roles.

## The sections above the log give the release, the node and the objects, but not the volumes
cat > cluster.log <<'END'
[=== Cluster ===]
Build Number 20348
Current node: name (N1) id (1)

[=== Volumes ===]
Name,Path,State
Volume1,C:\ClusterStorage\Volume1,Online

[=== Networks ===]
Name,State
Public,Up
END
import cluster.log
#>   cluster.log: cluster.log
#> not understood
#>   cluster.log:6: 2 lines up to line 7 that tell no start, stop or move
#>   windows-server = "2022"
#> [[network]]  name = "Public"
#> [[node]]  name = "N1"  node-id = 1

## A line of the log is read also where the heading above it was cut away
disks Data > cluster.csv
{
    printf '%s\n' '[=== Networks ===]' Name,State Public,Up
    log <<'END'
09:00:00.000 [RCM] Issuing Online(Data) to RHS.
09:00:02.000 [RHS] Resource Data has come online. RHS is about to report resource status to RCM.
END
} > cluster.log
import cluster.csv cluster.log
#>   cluster.csv: CSV
#>   cluster.log: cluster.log
#> [[network]]  name = "Public"
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Data"  type = "Physical Disk"  group = "Sales"  online-time = "2000ms" # measured: cluster.log:5

## Several starts of a resource give the shortest and the longest time
disks Data > cluster.csv
log > cluster.log <<'END'
09:00:00.000 [RCM] Issuing Online(Data) to RHS.
09:00:00.100 [RCM] HandleMonitorReply: ONLINERESOURCE for 'Data', gen(0) result 997/0.
09:00:00.100 [RCM] TransitionToState(Data) OnlineCallIssued-->OnlinePending.
09:00:05.000 [RCM] TransitionToState(Data) OnlinePending-->Online.
10:00:00.000 [RCM] Issuing Online(Data) to RHS.
10:00:02.000 [RCM] HandleMonitorReply: ONLINERESOURCE for 'Data', gen(0) result 0.
11:00:00.000 [RCM] Issuing Online(Data) to RHS.
11:00:09.000 [RCM] HandleMonitorReply: ONLINERESOURCE for 'Data', gen(0) result 0.
12:00:00.000 [RCM] Issuing Online(Data) to RHS.
12:00:04.000 [RCM] HandleMonitorReply: ONLINERESOURCE for 'Data', gen(0) result 0.
END
import cluster.csv cluster.log
#>   cluster.csv: CSV
#>   cluster.log: cluster.log
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Data"  type = "Physical Disk"  group = "Sales"  online-time = { uniform = ["2000ms", "9000ms"] } # measured: cluster.log:4

## A call gives no time if it failed, ended the other way, or seems to take more than an hour
disks Failed Reversed Slow Lost > cluster.csv
log > cluster.log <<'END'
09:00:00.000 [RCM] TransitionToState(Failed) Online-->OfflineCallIssued.
09:00:01.000 [RCM] HandleMonitorReply: OFFLINERESOURCE for 'Failed', gen(0) result 5018.
09:00:02.000 [RCM] Issuing Online(Failed) to RHS.
09:00:03.000 [RHS] Online for resource Failed failed.
09:00:04.000 [RCM] TransitionToState(Failed) OnlinePending-->Online.
09:01:00.000 [RCM] Issuing Online(Reversed) to RHS.
09:01:01.000 [RHS] Resource Reversed has come offline.
10:00:00.000 [RCM] Issuing Online(Slow) to RHS.
10:00:00.000 [RCM] Issuing Online(Lost) to RHS.
11:00:00.000 [RHS] Resource Slow has come online.
11:00:00.001 [RHS] Resource Lost has come online.
END
import cluster.csv cluster.log
#>   cluster.csv: CSV
#>   cluster.log: cluster.log
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Failed"  type = "Physical Disk"  group = "Sales"
#> [[resource]]  name = "Lost"  type = "Physical Disk"  group = "Sales"
#> [[resource]]  name = "Reversed"  type = "Physical Disk"  group = "Sales"
#> [[resource]]  name = "Slow"  type = "Physical Disk"  group = "Sales"  online-time = "3600000ms" # measured: cluster.log:10

## What a search has put before the lines does no harm, up to 63 bytes before the date
# Tier: thorough
disks Data Logs > cluster.csv
start() {
    printf '%s\n' "09:00:00.000 [RCM] Issuing Online($1) to RHS." "09:00:02.000 [RHS] Resource $1 has come online." |
        log | sed "s/^/[$(repeat $2 x)] /"
}
{ start Data 41 && start Logs 42; } > found.txt
import cluster.csv found.txt
#>   cluster.csv: CSV
#>   found.txt: cluster.log
#> not understood
#>   found.txt:3: 2 lines up to line 4 that tell no start, stop or move
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Data"  type = "Physical Disk"  group = "Sales"  online-time = "2000ms" # measured: found.txt:2
#> [[resource]]  name = "Logs"  type = "Physical Disk"  group = "Sales"

## Lines that only resemble those of a start tell no time
# Tier: thorough
disks Data > cluster.csv
{
    echo 'Größe/Datum der Datei: siehe unten, 2 MB'
    log <<'END'
09:00:00.000 [RCM] Issuing Online(Data) to RHS.
09:00:01.000 [RES] Resource Data has come online.
09:00:02.000 [RES] [Disk] [RHS] Resource Data has come online.
END
    echo '2026/03/14 09:00:03.000 [RHS] Resource Data has come online.'
    echo '09:00:04.000 [RHS] Resource Data has come online.' | log
} > cluster.log
import cluster.csv cluster.log
#>   cluster.csv: CSV
#>   cluster.log: cluster.log
#> not understood
#>   cluster.log:1: 4 lines up to line 5 that tell no start, stop or move
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Data"  type = "Physical Disk"  group = "Sales"  online-time = "4000ms" # measured: cluster.log:6

## Zero bytes in a line are passed over, and so is the rest of a line of more than 64 KiB
# Tier: thorough
disks Data > cluster.csv
{
    echo '09:00:00.000 [RCM] Issuing Online(Data) to RHS.' | log
    repeat 65536 x
    echo '09:00:01.000 [RHS] Resource Data has come online.' | log
    echo '09:00:01.500 [GUM] Node 2: Processing RequestLock 2:117' | log
    echo '09:00:02.000 [RHS] Resource Data@ has come online.' | log | tr @ '\000'
} > cluster.log
import cluster.csv cluster.log
#>   cluster.csv: CSV
#>   cluster.log: cluster.log
#> not understood
#>   cluster.log:2: 2 lines up to line 3 that tell no start, stop or move
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Data"  type = "Physical Disk"  group = "Sales"  online-time = "2000ms" # measured: cluster.log:4

## The name of a resource has at most 512 characters
# Tier: thorough
for name in "$(repeat 512 x)" "$(repeat 513 y)"; do
    printf '%s\n' "09:00:00.000 [RCM] Issuing Online($name) to RHS." "09:00:02.000 [RHS] Resource $name has come online."
done | log > cluster.log
notes_of cluster.log | sed 's/xxx*/xxx/'
#>   cluster.log: cluster.log
#> not understood
#>   cluster.log:3: 2 lines up to line 4 that tell no start, stop or move
#>   cluster.log:2: `online-time = "2000ms"` of `xxx`, which no file lists as a resource
#> [exit 2]

## A scenario is made of the last move of a role that succeeded, with the starts of the next ten minutes
{ nodes && disks Early Data Stopped Logs Late; } > cluster.csv
log > N2_cluster.log <<'END'
08:00:00.000 [RCM] move of group Sales from N2(2) to N1(1) of type MoveType::Manual is about to succeed, failoverCount=0
08:59:59.999 [RCM] Issuing Online(Early) to RHS.
09:00:00.000 [RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Manual is about to succeed, failoverCount=0
09:00:00.000 [RCM] Issuing Online(Data) to RHS.
09:00:01.000 [RHS] Resource Early has come online.
09:00:02.000 [RHS] Resource Data has come online.
09:00:03.000 [RCM] TransitionToState(Stopped) Online-->OfflineCallIssued.
09:00:04.000 [RHS] Resource Stopped has come offline.
09:10:00.000 [RCM] Issuing Online(Logs) to RHS.
09:10:00.001 [RCM] Issuing Online(Late) to RHS.
09:10:01.000 [RHS] Resource Logs has come online.
09:10:01.000 [RHS] Resource Late has come online.
09:30:00.000 [RCM] move of group Sales from N2(2) to N1(1) of type MoveType::Manual is about to fail, failoverCount=0
09:30:00.001 [GUM] Node 2: Processing RequestLock 2:117
END
notes_of cluster.csv N2_cluster.log
#>   cluster.csv: CSV
#>   N2_cluster.log: cluster.log
#> not understood
#>   N2_cluster.log:13: 2 lines up to line 14 that tell no start, stop or move
grep -e title -e object imported/failover-*
#> title = "Sales goes from N1 to N2 as on 2026-03-14 09:00"
#>     { object = "Data", state = "Online@N2", at = "3000ms", tolerance = "1000ms" },
#>     { object = "Logs", state = "Online@N2", at = "602000ms", tolerance = "120200ms" },

## The last moves of 20 roles are kept
# Tier: thorough
seq 21 | sed 's/.*/09:00:00.000 [RCM] move of group R& from N1(1) to N2(2) of type MoveType::Manual is about to succeed/' |
    log > cluster.log
notes_of cluster.log | grep 'the move of' | sed -n '1p; $p; $='
#>   cluster.log:2: the move of `R2` to N2; it needs that node's log, and an estate that has both
#>   cluster.log:21: the move of `R21` to N2; it needs that node's log, and an estate that has both
#> 20

## A move keeps its first 1,000 starts
# Tier: thorough
{ nodes && disks Data Logs; } > cluster.csv
{
    echo '09:00:00.000 [RCM] move of group Sales from N1(1) to N2(2) of type MoveType::Manual is about to succeed'
    { yes Other | head -999 && echo Data && echo Logs; } |
        sed 's/.*/09:00:01.000 [RCM] Issuing Online(&) to RHS.\n09:00:02.000 [RHS] Resource & has come online./'
} | log > N2_cluster.log
notes_of cluster.csv N2_cluster.log > /dev/null
grep object imported/failover-*
#>     { object = "Data", state = "Online@N2", at = "2000ms", tolerance = "1000ms" },

## Of the lists of objects, 4 MiB are read
# Tier: thorough
disks Data > cluster.csv
filler=$(printf '%065535d' 0)
# With its line end, the last line takes 19 bytes.
for room in 19 18; do
    echo '[=== Cluster ===]' > cluster.log
    yes "$filler" | head -c $((4194304 - room - 1)) >> cluster.log
    printf '\nBuild Number 17763\n' >> cluster.log
    notes_of cluster.csv cluster.log > /dev/null
    grep windows-server imported/estate.toml
done
#> windows-server = "2019"
#> unknown = ["checkpoint", "directory", "network", "node", "windows-server"]

## At most 30,000 calls are waited for at a time
# Tier: thorough
disks R30000 R30001 > cluster.csv
{
    seq -f '2026/03/14-09:00:00.000 [RCM] Issuing Online(R%g) to RHS.' 30001
    seq -f '2026/03/14-09:00:02.000 [RHS] Resource R%g has come online.' 30000 30001
} > cluster.log
import cluster.csv cluster.log
#>   cluster.csv: CSV
#>   cluster.log: cluster.log
#> [[group]]  name = "Sales"
#> [[resource]]  name = "R30000"  type = "Physical Disk"  group = "Sales"  online-time = "2000ms" # measured: cluster.log:30002
#> [[resource]]  name = "R30001"  type = "Physical Disk"  group = "Sales"
