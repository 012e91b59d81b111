# Votes, the witness, forming the cluster and forcing quorum.

## A disk witness is retried after RetryPeriodOnFailure, or by assumption after WitnessRestartInterval
# Tier: thorough
take scenarios/estates/bare.toml
back() { callboard what-if bare.toml witness-loss lasts=1min --horizon 2h --format lines | grep 'resource=Witness.*action=online '; }
back
#> t=3603000 resource=Witness node=N1 action=online rule=wsfc:W-RES-02
printf "[assumptions]\nwitness-retry = 'interval'\n" >> bare.toml
back
#> t=903000 resource=Witness node=N1 action=online rule=wsfc:W-RES-02

## A witness that is lost again before its retry is not tried
callboard what-if shipped:m3w witness-loss lasts=1min then witness-loss at=5min --horizon 20min --format lines |
    grep -i 'resource=witness'
#> t=0 resource=Witness node=N1 action=failed rule=wsfc:W-Q-20
#> t=0 resource=Witness node=N1 action=offline rule=wsfc:W-FO-02,wsfc:W-RES-09
#> t=0 resource=Witness node=N2 action=online-pending rule=wsfc:W-DEP-03
#> t=0 resource=Witness node=N2 action=failed rule=wsfc:W-Q-20

## A witness that is lost while its role moves does not change where the role goes
# Tier: thorough
callboard what-if shipped:m3w move 'Cluster Group' to=N3 then witness-loss at=500ms --format lines | grep 'action=.*move'
#> t=0 group="Cluster Group" node=N1 action=move
#> t=0 group="Cluster Group" node=N1 action=move-started to=N3 rule=wsfc:W-MOVE-01
#> t=1000 group="Cluster Group" node=N3 action=group-moved from=N1 to=N3 rule=wsfc:W-MOVE-01

## A witness that is taken offline in the middle of a move loses its vote
take scenarios/estates/m2w.toml
printf "[[resource]]\nname = 'Cluster IP'\ntype = 'IP Address'\ngroup = 'Cluster Group'\noffline-time = '10s'\n" >> m2w.toml
callboard what-if m2w.toml move 'Cluster Group' then offline Witness at=5s --format lines | grep -E 'votes|Witness'
#> t=0 cluster=CLU node=N1 action=votes-counted to="3 of 3 votes (N1, N2, witness), 2 needed" rule=wsfc:W-Q-01
#> t=0 resource=Witness node=N1 action=offline-pending rule=wsfc:W-FO-02,wsfc:W-RES-09
#> t=1000 resource=Witness node=N1 action=offline rule=wsfc:W-RES-02
#> t=5000 resource=Witness node=N1 action=offline
#> t=5000 cluster=CLU node=N1 action=votes-counted to="1 of 1 vote (N2), 1 needed" rule=wsfc:W-Q-11,wsfc:W-Q-20

## With DiskOnly one node of three forms the cluster
cat > estate.toml <<'END'
windows-server = '2012 R2'
quorum = { quorum-type = 'DiskOnly', quorum-resource = 'Q' }
node = [{ name = 'N1', state = 'Down' }, { name = 'N2', state = 'Down' }, { name = 'N3', state = 'Down' }]
group = [{ name = 'Cluster Group' }]
resource = [{ name = 'Q', type = 'Physical Disk', group = 'Cluster Group' }]
END
callboard what-if estate.toml start N1 --format lines | grep cluster=
#> t=60900 cluster="" node=N1 action=cluster-formed rule=wsfc:W-NODE-03,wsfc:W-Q-19

## Windows Server 2012 does not know LowerQuorumPriorityNodeID
# Tier: thorough
for release in 2012 '2012 R2'; do
    printf "windows-server = '$release'\ncluster.lower-quorum-priority-node-id = 2\nnode = [{ name = 'N1' }, { name = 'N2' }]\n" > estate.toml
    callboard what-if estate.toml pause N1 --format lines | grep votes
done
#> t=0 cluster="" node=N1 action=votes-counted to="1 of 1 vote (N2), 1 needed" rule=wsfc:W-Q-01
#> t=0 cluster="" node=N1 action=votes-counted to="1 of 1 vote (N1), 1 needed" rule=wsfc:W-Q-01

## A node forms the cluster if arbitration takes exactly QuorumArbitrationTimeMax
# Tier: thorough
for limit in 6 5; do
    callboard what-if shipped:m2w set cluster property=quorum-arbitration-time-max value=$limit then lose N1 N2 then start N1 \
        --format lines | grep 'form'
done
#> t=67900 cluster=CLU node=N1 action=cluster-formed rule=wsfc:W-NODE-03,wsfc:W-Q-19
#> t=67900 node=N1 action=forming-refused to="1 of 3 votes (N1, N2, witness), 2 needed" rule=wsfc:W-Q-20

## A forced node beside the cluster takes only the roles that start by themselves and may run on it
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Web' }, { name = 'Manual', persistent-state = 0 }, { name = 'Local' }]
resource = [
    { name = 'Site', type = 'Generic Application', group = 'Web' },
    { name = 'Tool', type = 'Generic Application', group = 'Manual' },
    { name = 'Dongle', type = 'Generic Application', group = 'Local', possible-owners = ['N1', 'N2'] },
]
END
callboard what-if estate.toml network-cut between=N1+N2,N3 then node-start N3 how=force-quorum then network-heal at=2min | grep -i 'both'
#> Impact   split brain: both sides run Web for 83 s, because N3 does not know about the other owner

## Nodes that knew nothing of a forced start give way when they meet it, from 2012 R2 on
# Tier: thorough
for release in 2012 '2012 R2'; do
    printf "windows-server = '$release'\nnode = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]\n" > estate.toml
    echo "$release:"
    callboard what-if estate.toml lose N1 N2 N3 then network-cut between=N1+N2,N3 then node-start N3 how=force-quorum \
        then start N1 N2 then network-heal --format lines | grep -E 'formed|forced|heal'
done
#> 2012:
#> t=72000 cluster="" node=N3 action=cluster-formed rule=wsfc:W-Q-21
#> t=133900 cluster="" node=N1 action=cluster-formed rule=wsfc:W-NODE-03,wsfc:W-Q-19
#> t=134000 cluster="" action=network-heal
#> 2012 R2:
#> t=82000 cluster="" node=N3 action=cluster-formed rule=wsfc:W-Q-21
#> t=143900 cluster="" node=N1 action=cluster-formed rule=wsfc:W-NODE-03,wsfc:W-Q-19
#> t=144000 cluster="" action=network-heal
#> t=144000 node=N1 action=forced-partition-met rule=wsfc:W-Q-23
#> t=144000 node=N2 action=forced-partition-met rule=wsfc:W-Q-23
#> t=159900 cluster="" node=N1 action=forced-quorum-ended rule=wsfc:W-Q-21

## Nodes that reach one member of a forced cluster form none of their own
# Tier: thorough
callboard what-if shipped:m5 lose N1 N2 N3 N4 N5 then network-cut between=N1+N2+N3,N5 then node-start N5 how=force-quorum \
    then start N4 then start N1 N2 N3 --format lines | grep -E 'formed|forced|action=up'
#> t=72000 cluster=CLU node=N5 action=cluster-formed rule=wsfc:W-Q-21
#> t=72000 node=N5 action=up rule=wsfc:W-Q-21
#> t=254900 node=N4 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06

## A witness that the forced cluster holds gives no vote to a node that knows nothing of it
# Tier: thorough
callboard what-if shipped:m2w lose N1 N2 then network-cut between=N1,N2 then node-start N2 how=force-quorum \
    then start N1 --format lines | grep -E 'form|forced|action=up'
#> t=72000 cluster=CLU node=N2 action=cluster-formed rule=wsfc:W-Q-21
#> t=72000 node=N2 action=up rule=wsfc:W-Q-21
#> t=73000 cluster=CLU node=N2 action=forced-quorum-ended rule=wsfc:W-Q-21

## A node that stops beside a forced one leaves the cluster running
# Tier: thorough
callboard what-if shipped:m5 network-cut between=N1,N2+N3+N4+N5 then node-start N1 how=force-quorum \
    then node-stop N5 then move G to=N4 --format lines | grep -E 'formed|action=(up|down)|group=G.*moved'
#> t=5600 node=N1 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=5600 group=G node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=22000 cluster=CLU node=N1 action=cluster-formed rule=wsfc:W-Q-21
#> t=22000 node=N1 action=up rule=wsfc:W-Q-21
#> t=23300 node=N5 action=down rule=wsfc:W-NODE-07,wsfc:W-HB-07
#> t=25000 group=G node=N4 action=group-moved from=N2 to=N4 rule=wsfc:W-MOVE-01

## A cluster forms although its name needs a restart, and stops if the name does not come online
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Cluster Group' }, { name = 'Web' }]
resource = [
    { name = 'Cluster IP', type = 'IP Address', group = 'Cluster Group', restart-delay = '10s' },
    { name = 'Cluster Name', type = 'Network Name', group = 'Cluster Group', depends-on = ['Cluster IP'] },
    { name = 'Site', type = 'Generic Application', group = 'Web' },
]
END
story() { callboard what-if estate.toml lose N1 then start N1 at=10s then ip-conflict 'Cluster IP' at=10s "$@" --format lines | grep -E 'form|action=(failed|online) '; }
story lasts=65s
#> t=70900 cluster="" node=N1 action=cluster-formed rule=wsfc:W-NODE-03,wsfc:W-Q-19
#> t=71900 resource="Cluster IP" node=N1 action=failed rule=wsfc:W-IP-01
#> t=71900 group="Cluster Group" node=N1 action=failed rule=wsfc:W-GRP-01
#> t=82900 resource="Cluster IP" node=N1 action=online rule=wsfc:W-RES-02
#> t=87900 resource="Cluster Name" node=N1 action=online rule=wsfc:W-RES-02
#> t=87900 group="Cluster Group" node=N1 action=online rule=wsfc:W-GRP-01
#> t=88900 resource=Site node=N1 action=online rule=wsfc:W-RES-02
#> t=88900 group=Web node=N1 action=online rule=wsfc:W-GRP-01
story
#> t=70900 cluster="" node=N1 action=cluster-formed rule=wsfc:W-NODE-03,wsfc:W-Q-19
#> t=71900 resource="Cluster IP" node=N1 action=failed rule=wsfc:W-IP-01
#> t=71900 group="Cluster Group" node=N1 action=failed rule=wsfc:W-GRP-01
#> t=82900 resource="Cluster IP" node=N1 action=failed rule=wsfc:W-IP-01
#> t=82900 group="Cluster Group" node=N1 action=failed rule=wsfc:W-GRP-01
#> t=82900 node=N1 action=forming-failed rule=wsfc:W-GRP-05

## A coin toss decides when half of the nodes are lost, or only half come back
# Tier: thorough
nodes() { echo "windows-server = '2019'"; for n in $(seq $1); do printf "[[node]]\nname = 'N$n'\n"; done; }
nodes 8 > eight.toml
callboard what-if eight.toml lose N1 N2 N3 N4 | labelled Verdict Unknown Caution Problem Cause Outage
#> UNKNOWN  whether the cluster survives if N1 loses power, N2 loses power, N3 loses power and N4 loses power at the same moment
#> Unknown  which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the best case
#> Outage   no role is interrupted
nodes 10 > ten.toml
callboard what-if ten.toml lose N1 N2 N3 N4 N5 | labelled Verdict Unknown Caution Problem Cause Outage
#> UNKNOWN  whether the cluster survives if N1 loses power, N2 loses power, N3 loses power and 2 more steps follow at the same moment
#> Unknown  which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the best case
#> Outage   no role is interrupted
callboard what-if eight.toml lose $(seq -f N%g 8) then start N5 N6 N7 N8 | labelled Verdict Unknown Caution Problem Cause Outage
#> UNKNOWN  whether the cluster survives if N1 loses power, N2 loses power, N3 loses power and 9 more steps follow
#> Unknown  which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the best case
#> Problem  the whole cluster can stop for lack of quorum, and is back after 81.9 s

## A forced node stays apart when a network is healed that does not lead to it
callboard what-if shipped:m5 network-cut between=N1,N2+N3+N4+N5 then node-start N1 how=force-quorum \
    then network-cut between=N4,N5 lasts=1s then network-heal at=1min --format lines | grep -E 'heal|forced-partition'
#> t=24000 between="N4 | N5" action=network-heal
#> t=60000 cluster=CLU action=network-heal
#> t=60000 node=N2 action=forced-partition-met rule=wsfc:W-Q-23
#> t=60000 node=N3 action=forced-partition-met rule=wsfc:W-Q-23
#> t=60000 node=N4 action=forced-partition-met rule=wsfc:W-Q-23
#> t=60000 node=N5 action=forced-partition-met rule=wsfc:W-Q-23

## A witness is not retried on a node that has lost power
# Tier: thorough
callboard what-if shipped:m3w witness-loss lasts=1min then lose N2 at=899s --format lines | sed -n '/node-power-off/,$p' | grep -E 'power|Witness'
#> t=899000 node=N2 action=node-power-off
#> t=904600 resource=Witness node=N2 action=offline rule=wsfc:W-RES-02,wsfc:W-NODE-04
#> t=904600 resource=Witness node=N3 action=online-pending rule=wsfc:W-DEP-03
#> t=905600 resource=Witness node=N3 action=online rule=wsfc:W-RES-02

## With a preferred site the node outside it loses its vote, and that is no random choice
cat > scenario.toml <<'END'
title = 'The first choice is when the last heartbeat was sent'
estate = 'shipped:m2'
script = [{ at = '10s', do = 'node-power-off', target = 'N2' }]
choice = [{ number = 0, what = 'heartbeat-phase', takes = 4500 }]
[change]
windows-server = '2019'
cluster = { preferred-site = 'Main', cross-site-threshold = 5 }
node = [{ name = 'N1', site = 'Main' }, { name = 'N2', site = 'Second' }]
END
callboard run scenario.toml --show timeline | grep -E 'quorum votes|N2 unreachable'
#>        0 s  N1   quorum votes: 1 of 1 vote (N1), 1 needed
#>     14.5 s  N1   N2 unreachable: 5 heartbeats missed, one every 1 s

## A coin toss decides whether half of ten nodes can form the cluster
# Tier: thorough
{ echo "windows-server = '2019'"; for n in $(seq 10); do printf "[[node]]\nname = 'N$n'\n"; done; } > ten.toml
callboard what-if ten.toml lose $(seq -f N%g 10) then start N6 N7 N8 N9 N10 | labelled Verdict Unknown Caution Problem Cause Outage
callboard what-if ten.toml lose $(seq -f N%g 10) then start N1 N2 N3 N4 N5 | labelled Verdict Unknown Caution Problem Cause Outage
#> UNKNOWN  whether the cluster survives if N1 loses power, N2 loses power, N3 loses power and 12 more steps follow
#> Unknown  which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the best case
#> Problem  the whole cluster can stop for lack of quorum, and is back after 81.9 s
#> UNKNOWN  whether the cluster survives if N1 loses power, N2 loses power, N3 loses power and 12 more steps follow
#> Unknown  which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the worst case
#> Problem  the whole cluster stops
#>          N1 does not join the cluster, because its Cluster service is waiting for quorum
#>          N2 does not join the cluster, because its Cluster service is waiting for quorum
#>          3 more (-v)
