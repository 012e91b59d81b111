# The reasons that `explain state` and `explain placement` give.

## A node is explained by what has happened to it, and a healthy one by nothing
why() { callboard explain state shipped:app3 N3 "$@" | labelled Verdict Result; }
why
#> STATE  at 0 s, node N3 would be Up: no problem found
why --then lose N3 --at 5s
#> STATE  at 5 s, node N3 would be Up: the machine is off
#> Result   also, it is down, but the other nodes have not detected that yet
#>          next, at 8 s: the cluster logs missed heartbeats from N3
why --then lose N3
#> STATE  at 20.6 s, node N3 would be Down: the machine is off
why --then node-hang N3
#> STATE  at 20.6 s, node N3 would be Down: the machine hangs
#> Result   also, it was removed from cluster membership
why --then set cluster property=quarantine-threshold value=1 --then service-kill ClusSvc node=N3
#> STATE  at 16.9 s, node N3 would be Down (Quarantined): it is quarantined until 2 h 1.6 s
#> Result   also, its Cluster service is not running
#>          also, its status is Quarantined
#>          next, at 2 h: the quarantine of N3 ends

## A role that moves says where to, and so do its resources
for name in A a1; do callboard explain state shipped:n3 $name --then move A to=N3 --at 1s --format brief | head -1; done
#> State: at 1 s, role "A" would be Pending on N1: it is moving to N3.
#> State: at 1 s, resource "a1" would be OfflinePending on N1: its role is moving to N3.

## SSIS that is online with the wrong configuration says so
callboard explain state shipped:k2 SSIS --then file-edit 'S:\SSIS\MsDtsSrvr.ini.xml' --then restart SSIS --format brief | head -1
#> State: at 11 s, resource "SSIS" would be Online on N1 (wrong configuration: defaults): it is online with the wrong configuration (defaults).

## When its owner is lost, a role skips a node because of that node, not because the owner can't reach it
callboard explain placement shipped:m5 G --then set App property=possible-owners 'value=["N1", "N2"]' \
    --then network-cut between=N1,N3 at=1s --then lose N1 at=2s --at 3s | grep '^N[0-9]'
#> N2    1
#> N3    skipped  it is not a possible owner of App
#> N4    skipped  it is not a possible owner of App
#> N5    skipped  it is not a possible owner of App
#> N1    skipped  it owns the role already

## A node that stands still or is cut off is named as the reason
# Tier: thorough
callboard explain state shipped:k2 N1 --then node-hang N1 --at 2s | without_next
callboard explain state shipped:k2 'SQL Server' --then node-hang N1 --at 2s | without_next
callboard explain state shipped:m2w App --then network-cut N1 --at 100ms | without_next
#> STATE  at 2 s, node N1 would be Up: the machine hangs
#> Result   next, at 5 s: N1 reaches the threshold of missed heartbeats
#> 0 s  node-hang N1
#> 2 s  no heartbeat from N1: 2 missed in a row, and the threshold is 5
#> STATE  at 2 s, resource "SQL Server" would be Online on N1: its owner node N1 hangs
#> STATE  at 0.1 s, resource App would be Online on N1: its owner node N1 has no network
