# Heartbeats, the Cluster service, quarantine, and virtual machines on an isolated node.

## A threshold that is raised during a silence counts from the last heartbeat, and moves the warning too
callboard what-if shipped:m3 lose N1 then set cluster property=same-subnet-threshold value=20 at=1s --format lines |
    grep -E 'heartbeats|unreachable'
#> t=8000 node=N1 by=N2 action=heartbeats-late rule=wsfc:W-HB-04
#> t=8000 node=N1 by=N3 action=heartbeats-late rule=wsfc:W-HB-04
#> t=20000 node=N1 by=N2 action=node-unreachable rule=wsfc:W-HB-01,wsfc:W-HB-02

## A threshold that is lowered brings no warning for the heartbeats that were missed before
callboard what-if shipped:m3 set cluster property=same-subnet-threshold value=10 then lose N1 at=10s \
    then set cluster property=same-subnet-threshold value=5 at=12s --format lines | grep -E 'heartbeats|unreachable'
#> t=15000 node=N1 by=N2 action=node-unreachable rule=wsfc:W-HB-01,wsfc:W-HB-02

## A Cluster service that is disabled stays down after a crash, however its name is spelled
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [
    { name = 'N1', service = [{ name = 'clussvc', start-type = 'Disabled' }] },
    { name = 'N2', service = [{ name = 'ClusSvc', restart-service-after = '40s' }] },
    { name = 'N3' },
]
END
callboard what-if estate.toml service-kill ClusSvc node=N1 --format lines | grep 'node=N1 '
#> t=0 cluster="" node=N1 action=votes-counted to="3 of 3 votes (N1, N2, N3), 2 needed" rule=wsfc:W-Q-01
#> t=0 node=N1 action=service-kill
#> t=0 node=N1 action=cluster-service-stopped rule=wsfc:W-NODE-12,observed:O-014
#> t=0 node=N1 by=N2 action=node-unreachable rule=wsfc:W-NODE-12,observed:O-014
#> t=600 node=N1 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=15000 node=N1 action=refused verb=node-start rule=wsfc:W-NODE-03
callboard what-if estate.toml service-kill ClusSvc node=N2 --format lines | grep '^t=[0-9]* node=N2 '
#> t=0 node=N2 action=service-kill
#> t=0 node=N2 action=cluster-service-stopped rule=wsfc:W-NODE-12,observed:O-014
#> t=0 node=N2 by=N1 action=node-unreachable rule=wsfc:W-NODE-12,observed:O-014
#> t=600 node=N2 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=40900 node=N2 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06

## With HangRecoveryAction 1 a Cluster service that hangs is only logged
callboard what-if shipped:app3 set cluster property=hang-recovery-action value=1 \
    then service-hang ClusSvc node=N2 lasts=90s --show timeline | grep '{[0-9]'
#>   1 min 1 s  N2   the Cluster service on N2 hangs, and it is logged: it did not respond to Windows for 60 s {4869@N2}

## A node that stood still misses the peers that it can't reach when it goes on
# Tier: thorough
callboard what-if shipped:m2w node-hang N1 N2 lasts=20s then network-cut between=N1,N2 at=1s --format lines | grep -E 'hang|unreachable|action=down'
#> t=0 node=N1 action=node-hang
#> t=0 node=N2 action=node-hang
#> t=20000 node=N1 action=fault-ended verb=node-hang
#> t=20000 node=N2 action=fault-ended verb=node-hang
#> t=25000 node=N2 by=N1 action=node-unreachable rule=wsfc:W-HB-01,wsfc:W-HB-02
#> t=25000 node=N1 by=N2 action=node-unreachable rule=wsfc:W-HB-01,wsfc:W-HB-02
#> t=25600 node=N2 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06

## A quarantined node joins when its time is over, unless it is off
# Tier: thorough
crash='set cluster property=quarantine-threshold value=1 then service-kill ClusSvc node=N3'
callboard what-if shipped:app3 $crash --horizon 3h --format lines | grep '^t=[0-9]* node=N3 '
#> t=1000 node=N3 action=service-kill
#> t=1000 node=N3 action=cluster-service-stopped rule=wsfc:W-NODE-12,observed:O-014
#> t=1000 node=N3 by=N1 action=node-unreachable rule=wsfc:W-NODE-12,observed:O-014
#> t=1600 node=N3 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=1600 node=N3 action=node-quarantined to="until 2h 0m 1.6s" rule=wsfc:W-NODE-10,wsfc:W-NODE-11
#> t=1600 node=N3 action=quarantined rule=wsfc:W-NODE-10,wsfc:W-NODE-11
#> t=16900 node=N3 action=join-refused to="until 2h 0m 1.6s" rule=wsfc:W-NODE-10
#> t=7201600 node=N3 action=normal rule=wsfc:W-NODE-10
#> t=7201600 node=N3 action=quarantine-ended rule=wsfc:W-NODE-10
#> t=7202500 node=N3 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06
callboard what-if shipped:app3 $crash then lose N3 --horizon 3h --format lines | grep '^t=[0-9]* node=N3 ' | tail -3
#> t=17000 node=N3 action=node-power-off
#> t=7201600 node=N3 action=normal rule=wsfc:W-NODE-10
#> t=7201600 node=N3 action=quarantine-ended rule=wsfc:W-NODE-10

## A node that is still cut off when its quarantine ends joins when the network is back
callboard what-if shipped:app3 set cluster property=quarantine-threshold value=1 then set cluster property=quarantine-duration value=30 \
    then network-cut N3 lasts=2min --format lines | grep '^t=[0-9]* node=N3 ' | tail -n +4
#> t=22000 node=N3 by=N1 action=node-unreachable rule=wsfc:W-HB-01,wsfc:W-HB-02
#> t=22000 node=N3 by=N2 action=node-unreachable rule=wsfc:W-HB-01,wsfc:W-HB-02
#> t=22600 node=N3 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=22600 node=N3 action=node-quarantined to="until 52.6s" rule=wsfc:W-NODE-10,wsfc:W-NODE-11
#> t=22600 node=N3 action=quarantined rule=wsfc:W-NODE-10,wsfc:W-NODE-11
#> t=52600 node=N3 action=normal rule=wsfc:W-NODE-10
#> t=52600 node=N3 action=quarantine-ended rule=wsfc:W-NODE-10
#> t=122000 node=N3 action=network-heal
#> t=122900 node=N3 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06

## Clearing the quarantine of a node that has none only starts the node
# Tier: thorough
callboard what-if shipped:app3 node-stop N3 then node-start N3 how=clear-quarantine --format lines | grep '^t=[0-9]* node=N3 '
#> t=0 node=N3 action=node-stop
#> t=0 node=N3 action=drain-in-progress rule=wsfc:W-NODE-07
#> t=0 node=N3 action=cluster-service-stopped rule=wsfc:W-NODE-07
#> t=300 node=N3 action=down rule=wsfc:W-NODE-07,wsfc:W-HB-07
#> t=1000 node=N3 action=node-start
#> t=1900 node=N3 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06

## A virtual machine whose node restarts within ResiliencyPeriod starts again there
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Web', owner-node = 'N3' }]
resource = [{ name = 'VM', type = 'Virtual Machine', group = 'Web' }]
END
callboard what-if estate.toml lose N3 lasts=30s --format lines | grep -E 'Web|VM|isolated|normal'
#> t=20600 node=N3 action=isolated rule=wsfc:W-NODE-09
#> t=20600 group=Web node=N3 action=unmonitored rule=wsfc:W-NODE-09
#> t=90900 resource=VM node=N3 action=offline rule=wsfc:W-RES-02,wsfc:W-NODE-04
#> t=90900 node=N3 action=normal rule=wsfc:W-NODE-09
#> t=90900 group=Web node=N3 action=offline rule=wsfc:W-GRP-01
#> t=90900 group=Web node=N3 action=online-attempted rule=wsfc:W-GRP-04
#> t=90900 resource=VM node=N3 action=online-pending rule=wsfc:W-DEP-03
#> t=91900 resource=VM node=N3 action=online rule=wsfc:W-RES-02
#> t=91900 group=Web node=N3 action=online rule=wsfc:W-GRP-01
# Here it runs on, cut off, until the power fails.
callboard what-if estate.toml network-cut between=N1+N2,N3 lasts=100s then lose N3 lasts=5s at=60s | labelled Verdict Unknown Caution Problem Cause Outage
#> YES, BUT  the cluster survives when the network from N1 and N2 to N3 fails, N3 loses power for 5 s and the network from N1 and N2 to N3 is back only if nothing else fails
#> Caution  the resource type `Virtual Machine` is simulated only as a start time and a stop time
#> Outage   Web is offline for about 70 s, back on N3

## A node stays isolated until the last of its virtual machines has failed over
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [
    { name = 'Web', owner-node = 'N3', resiliency-period = 30 },
    { name = 'Mail', owner-node = 'N3', resiliency-period = 90 },
    { name = 'Spare', owner-node = 'N3' },
    { name = 'Build', owner-node = 'N3' },
]
resource = [
    { name = 'Web VM', type = 'Virtual Machine', group = 'Web' },
    { name = 'Mail VM', type = 'Virtual Machine', group = 'Mail' },
    { name = 'Spare VM', type = 'Virtual Machine', group = 'Spare', state = 'Offline' },
    { name = 'Build VM', type = 'Virtual Machine', group = 'Build', offline-time = '1min', depends-on = ['Build Disk'] },
    { name = 'Build Disk', type = 'Physical Disk', group = 'Build' },
]
END
# One that is switched off, and one that was leaving anyway, are not waited for.
callboard what-if estate.toml move Build to=N2 then lose N3 at=1s --format lines | grep -E 'group-moved|unmonitored|isolated|normal'
#> t=21600 node=N3 action=isolated rule=wsfc:W-NODE-09
#> t=21600 group=Mail node=N3 action=unmonitored rule=wsfc:W-NODE-09
#> t=21600 group=Web node=N3 action=unmonitored rule=wsfc:W-NODE-09
#> t=21600 group=Build node=N1 action=group-moved from=N3 to=N1 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=21600 group=Spare node=N1 action=group-moved from=N3 to=N1 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=51600 group=Web node=N1 action=group-moved from=N3 to=N1 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=111600 group=Mail node=N1 action=group-moved from=N3 to=N1 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=111600 node=N3 action=normal rule=wsfc:W-NODE-09
