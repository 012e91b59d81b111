# Drains, moves, failback and the order in which roles start.

## A node that is being drained refuses a second drain
callboard what-if shipped:n3 drain N1 then drain N1 at=1s --format lines | grep -E 'drain|refused'
#> t=0 node=N1 action=drain
#> t=0 node=N1 action=drain-in-progress rule=wsfc:W-DRAIN-01
#> t=1000 node=N1 action=drain
#> t=1000 node=N1 action=refused verb=drain rule=wsfc:W-DRAIN-01
#> t=2000 node=N1 action=drain-completed rule=wsfc:W-DRAIN-01,wsfc:W-DRAIN-02

## A node that was dropped and does not know yet can't be paused
callboard what-if shipped:m3 node-hang N3 then pause N3 at=1min --format lines | grep -E 'pause'
#> t=60000 node=N3 action=pause
#> t=60000 node=N3 action=refused verb=pause

## A drain to the node itself is refused, and one to a node that enforced anti-affinity forbids fails
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
cluster.cluster-enforced-anti-affinity = 1
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [
    { name = 'DC1', owner-node = 'N1', anti-affinity-class-names = ['DC'] },
    { name = 'DC2', owner-node = 'N2', anti-affinity-class-names = ['DC'] },
]
resource = [{ name = 'A', type = 'Generic Application', group = 'DC1' }, { name = 'B', type = 'Generic Application', group = 'DC2' }]
END
for to in N1 N2 N3; do callboard what-if estate.toml drain N1 to=$to --format lines | grep -E 'refused|failed|group-moved'; done
#> t=0 node=N1 action=refused verb=drain rule=wsfc:W-DRAIN-01
#> t=0 group=DC1 node=N1 action=drain-move-failed rule=wsfc:W-PLC-10
#> t=0 node=N1 action=drain-failed rule=wsfc:W-DRAIN-01,wsfc:W-DRAIN-02
#> t=1000 group=DC1 node=N3 action=group-moved from=N1 to=N3 rule=wsfc:W-DRAIN-01

## Enforced anti-affinity keeps the second role offline, whether the cluster starts or an administrator asks
cat > estate.toml <<'END'
windows-server = '2019'
cluster.cluster-enforced-anti-affinity = 1
node = [{ name = 'N1' }]
group = [{ name = 'DC1', anti-affinity-class-names = ['DC'] }, { name = 'DC2', anti-affinity-class-names = ['DC'] }]
resource = [{ name = 'A', type = 'Generic Application', group = 'DC1' }, { name = 'B', type = 'Generic Application', group = 'DC2' }]
END
callboard what-if estate.toml lose N1 lasts=10s --format lines | grep 'group=DC'
#> t=0 group=DC1 node=N1 action=offline rule=wsfc:W-GRP-01
#> t=0 group=DC2 node=N1 action=offline rule=wsfc:W-GRP-01
#> t=70900 group=DC1 node=N1 action=online-attempted rule=wsfc:W-GRP-04
#> t=70900 group=DC2 node=N1 action=online-blocked rule=wsfc:W-PLC-10
#> t=71900 group=DC1 node=N1 action=online rule=wsfc:W-GRP-01
callboard what-if estate.toml offline DC2 then online B --format lines | tail -2
#> t=2000 resource=B node=N1 action=online
#> t=2000 group=DC2 node=N1 action=online-blocked rule=wsfc:W-PLC-10

## A role that waits for its turn already keeps the roles of its class away
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [
    { name = 'DC1', owner-node = 'N1', anti-affinity-class-names = ['DC'], preferred-owners = ['N1', 'N2'] },
    { name = 'DC2', owner-node = 'N3', anti-affinity-class-names = ['DC'] },
    { name = 'Storage', owner-node = 'N1' },
]
resource = [
    { name = 'A', type = 'Generic Application', group = 'DC1' },
    { name = 'B', type = 'Generic Application', group = 'DC2' },
    { name = 'Pool', type = 'Generic Application', group = 'Storage', online-time = '1min' },
]
group-set = [{ name = 'First', groups = ['Storage'], startup-setting = 'Online' }, { name = 'Then', groups = ['DC1'], depends-on = ['First'] }]
END
callboard explain placement estate.toml DC2 --then lose N1 --at 30s | without_basis
#> PLACEMENT  if its owner is lost, role DC2 moves to N2, but whether the whole cluster stops depends on which node holds the vote
#>
#> Note     before that, DC2 is Online on N3
#>
#> NODE  CHOICE   WHY
#> N1    skipped  it is not a member of the cluster
#> N2    1        anti-affinity with a role on this node
#> N3    skipped  it owns the role already
#>
#> Next     see the problems and their fixes:
#>            callboard report estate.toml

## A move whose target is lost goes back to its source, or elsewhere if the source is paused
story() { callboard what-if shipped:n3 move A to=N2 then pause "$@" at=1s --format lines | grep -E 'group=A.*action=(group-moved|move-|online )'; }
story N2
#> t=0 group=A node=N1 action=move-started to=N2 rule=wsfc:W-MOVE-01
#> t=2000 group=A node=N1 action=move-not-completed to=N2 rule=wsfc:W-MOVE-03
#> t=12000 group=A node=N1 action=online rule=wsfc:W-GRP-01
story N1 N2
#> t=0 group=A node=N1 action=move-started to=N2 rule=wsfc:W-MOVE-01
#> t=2000 group=A node=N3 action=group-moved from=N1 to=N3 rule=wsfc:W-MOVE-01
#> t=12000 group=A node=N3 action=online rule=wsfc:W-GRP-01

## A resource that vetoes moves does so only while it is online
# Tier: thorough
callboard what-if shipped:n3 set a1 property=vetoes-moves value=1 then move A then offline A then move A --format lines |
    grep -E 'refused|group-moved'
#> t=1000 group=A node=N1 action=refused verb=move rule=wsfc:W-MOVE-03
#> t=5000 group=A node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-MOVE-01

## A role that is moved while it waits for its preferred owner waits only for its start delay
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Web', owner-node = 'N3', preferred-owners = ['N3'], group-start-delay = '10s' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
END
callboard what-if estate.toml lose N1 N2 N3 then start N1 N2 at=10s then move Web to=N2 at=100s --format lines | grep group=Web | tail -n +2
#> t=70900 group=Web node=N1 action=group-moved from=N3 to=N1 rule=wsfc:W-PLC-07
#> t=70900 group=Web node=N1 action=start-waits rule=wsfc:W-START-07
#> t=100000 group=Web node=N1 action=move
#> t=100000 group=Web node=N1 action=move-started to=N2 rule=wsfc:W-MOVE-01
#> t=100000 group=Web node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-MOVE-01
#> t=100000 group=Web node=N2 action=start-waits rule=wsfc:W-START-08
#> t=110000 group=Web node=N2 action=online-attempted rule=wsfc:W-GRP-04
#> t=111000 group=Web node=N2 action=online rule=wsfc:W-GRP-01

## A role that waits for its preferred owner goes on waiting when its interim owner is lost
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }, { name = 'N5' }]
group = [{ name = 'Web', owner-node = 'N5', preferred-owners = ['N5'] }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
END
callboard what-if estate.toml lose N1 N2 N3 N4 N5 then start N1 N2 N3 N4 at=10s then lose N1 at=80s then start N5 at=90s --format lines |
    grep -E 'group=Web.*action=(group-moved|online )'
#> t=70900 group=Web node=N1 action=group-moved from=N5 to=N1 rule=wsfc:W-PLC-07
#> t=100600 group=Web node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-PLC-07
#> t=150900 group=Web node=N5 action=group-moved from=N2 to=N5 rule=wsfc:W-START-07
#> t=151900 group=Web node=N5 action=online rule=wsfc:W-GRP-01

## Moving a role during its start delay does not begin the delay again
callboard what-if shipped:n3 set A property=group-start-delay value=30s then lose N1 at=10s then move A to=N3 at=25s --format lines |
    grep 'group=A'
#> t=0 group=A node=N1 action=property-set to="group-start-delay = 30s"
#> t=15600 group=A node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=15600 group=A node=N2 action=start-waits rule=wsfc:W-START-08
#> t=25000 group=A node=N2 action=move
#> t=25000 group=A node=N2 action=move-started to=N3 rule=wsfc:W-MOVE-01
#> t=25000 group=A node=N3 action=group-moved from=N2 to=N3 rule=wsfc:W-MOVE-01
#> t=45600 group=A node=N3 action=online-attempted rule=wsfc:W-GRP-04
#> t=55600 group=A node=N3 action=online rule=wsfc:W-GRP-01

## A role of low priority starts after one of medium priority that itself waits for one of high priority
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Data', priority = 'High' }, { name = 'Web' }, { name = 'Reports', priority = 'Low' }]
resource = [
    { name = 'DB', type = 'Generic Application', group = 'Data', online-time = '10s' },
    { name = 'Site', type = 'Generic Application', group = 'Web', online-time = '10s' },
    { name = 'Server', type = 'Generic Application', group = 'Reports' },
]
END
callboard what-if estate.toml lose N1 --format lines | grep online-attempted
#> t=20600 group=Data node=N2 action=online-attempted rule=wsfc:W-GRP-04
#> t=30600 group=Web node=N2 action=online-attempted rule=wsfc:W-GRP-04
#> t=40600 group=Reports node=N2 action=online-attempted rule=wsfc:W-GRP-04
callboard what-if estate.toml shutdown N1 --format lines | grep -E 'move-started|stopped'
#> t=0 group=Data node=N1 action=move-started to=N2 rule=wsfc:W-NODE-07
#> t=11000 group=Web node=N1 action=move-started to=N2 rule=wsfc:W-NODE-07
#> t=22000 group=Reports node=N1 action=move-started to=N2 rule=wsfc:W-NODE-07
#> t=23000 node=N1 action=cluster-service-stopped rule=wsfc:W-NODE-07

## A failback window whose end is its start is empty, unless the last hour is taken to belong to it
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Web', owner-node = 'N2', preferred-owners = ['N1'], auto-failback-type = 1, failback-window-start = 2, failback-window-end = 2 }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
END
moves() { callboard what-if estate.toml clock time-of-day=01:00 --horizon 3h --format lines | grep -E 'clock|group-moved'; }
moves
#> t=0 cluster="" action=clock-set to=01:00:00
printf "[assumptions]\nfailback-end-inclusive = 'true'\n" >> estate.toml
moves
#> t=0 cluster="" action=clock-set to=01:00:00
#> t=3601000 group=Web node=N1 action=group-moved from=N2 to=N1 rule=wsfc:W-FB-02

## A role that is still coming online when its failback window closes stays until the next one
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Web', owner-node = 'N2', preferred-owners = ['N1'], auto-failback-type = 1, failback-window-start = 1, failback-window-end = 2 }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', online-time = '2min' }]
END
callboard what-if estate.toml restart Site then clock time-of-day=01:59 at=5s --horizon 1d --format lines | grep -E 'clock|group=Web.*(moved|online )'
#> t=5000 cluster="" action=clock-set to=01:59:00
#> t=121000 group=Web node=N2 action=online rule=wsfc:W-GRP-01
#> t=82866000 group=Web node=N1 action=group-moved from=N2 to=N1 rule=wsfc:W-FB-02
#> t=82986000 group=Web node=N1 action=online rule=wsfc:W-GRP-01

## Drained roles do not return to a node that is paused again before they have settled
callboard what-if shipped:n3 drain N1 then resume N1 failback=immediate at=5s then pause N1 at=6s --format lines | grep 'action=.*move'
#> t=0 group=A node=N1 action=move-started to=N2 rule=wsfc:W-DRAIN-01
#> t=2000 group=A node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-DRAIN-01

## Properties that the cluster keeps itself can be set, and hold at the next start
restart='then lose N1 N2 N3 then start N1 N2 N3'
story() { callboard what-if shipped:n3 set "$@" $restart --format lines | grep -E 'group=A|resource=a1' | tail -1; }
story A property=default-owner value=N3
#> t=77900 group=A node=N3 action=online rule=wsfc:W-GRP-01
story A property=persistent-state value=0
#> t=67900 group=A node=N1 action=group-held rule=wsfc:W-START-06
story a1 property=persistent-state value=0
#> t=1000 group=A node=N1 action=offline rule=wsfc:W-GRP-01

## A role that did not fail over waits for the same administrator when its next owner is lost too
take scenarios/estates/m5.toml
printf "[rates]\ncoverage = 0\nmanual-restart = { fixed = '10min' }\n" >> m5.toml
callboard what-if m5.toml lose N1 then lose N2 at=1min --seed 1 --horizon 20min --format lines | grep 'group=G'
#> t=5575 group=G node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=5575 group=G node=N2 action=group-held
#> t=64776 group=G node=N3 action=group-moved from=N2 to=N3 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=64776 group=G node=N3 action=group-held
#> t=605575 group=G node=N3 action=online-attempted rule=wsfc:W-GRP-04
#> t=606575 group=G node=N3 action=online rule=wsfc:W-GRP-01
callboard explain state m5.toml App --then lose N1 --seed 1 --at 1min | without_next
#> STATE  at 60 s, resource App would be Offline on N2: its role did not fail over (`coverage` in `[rates]`), so an administrator must bring it online
#> Result   next, at 10 min 6 s: an administrator brings G online
#> 5.6 s  App Online -> Offline: its owner node is down
#> 5.6 s  G failed over N1 -> N2: its owner node left the cluster
#> 5.6 s  G stays offline: the failover did not work and needs an administrator (`coverage` in `[rates]`)

## Roles of low priority leave a node last, also after higher ones that wait on other nodes
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }]
group = [{ name = 'Reports', owner-node = 'N1', priority = 'Low' }, { name = 'Web', owner-node = 'N2' }, { name = 'Data', owner-node = 'N3', priority = 'High' }]
resource = [
    { name = 'DB', type = 'Generic Application', group = 'Data', online-time = '1min' },
    { name = 'Site', type = 'Generic Application', group = 'Web', online-time = '10s' },
    { name = 'Server', type = 'Generic Application', group = 'Reports' },
]
END
story() { callboard what-if estate.toml restart DB "$@" at=0s --format lines | grep -E 'move-started|online-attempted|service-stopped|drain-failed'; }
story then drain N1 N2
#> t=61000 group=Web node=N2 action=move-started to=N3 rule=wsfc:W-DRAIN-01
#> t=62000 group=Web node=N3 action=online-attempted rule=wsfc:W-GRP-04
#> t=72000 group=Reports node=N1 action=move-started to=N3 rule=wsfc:W-DRAIN-01
#> t=73000 group=Reports node=N3 action=online-attempted rule=wsfc:W-GRP-04
story then service-kill ClusSvc node=N2 at=0s then drain N1
#> t=0 node=N2 action=cluster-service-stopped rule=wsfc:W-NODE-12,observed:O-014
#> t=61000 group=Web node=N3 action=online-attempted rule=wsfc:W-GRP-04
#> t=71000 group=Reports node=N1 action=move-started to=N2 rule=wsfc:W-DRAIN-01
#> t=72000 group=Reports node=N2 action=online-attempted rule=wsfc:W-GRP-04
# A node that shuts down waits for a role that is offline, too.
story then offline Reports at=0s then shutdown N1
#> t=61000 group=Reports node=N1 action=move-started to=N2 rule=wsfc:W-NODE-07
#> t=61000 node=N1 action=cluster-service-stopped rule=wsfc:W-NODE-07
# The drain of a node that is dropped meanwhile fails.
story then drain N1 at=0s then node-hang N1
#> t=20600 node=N1 action=drain-failed rule=wsfc:W-DRAIN-02
#> t=61000 group=Reports node=N2 action=online-attempted rule=wsfc:W-GRP-04

## A drained role that fails over to the resumed node does not fail back to it again
callboard what-if shipped:n3 drain N1 to=N3 then resume N1 failback=immediate at=5s then lose N3 at=6s --format lines | grep 'action=.*move'
#> t=0 group=A node=N1 action=move-started to=N3 rule=wsfc:W-DRAIN-01
#> t=2000 group=A node=N3 action=group-moved from=N1 to=N3 rule=wsfc:W-DRAIN-01
#> t=11600 group=A node=N1 action=group-moved from=N3 to=N1 rule=wsfc:W-FO-01,wsfc:W-FO-03

## A role that is offline at the start is not started by a node that joins, although it is persistent
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2', state = 'Down' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', state = 'Offline', persistent-state = 1 }]
END
callboard what-if estate.toml start N2 --format lines | grep -v votes
#> t=0 node=N2 action=node-start
#> t=60900 node=N2 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06

## A provider whose owner is lost is started once it has a new owner
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Data', owner-node = 'N3' }, { name = 'Web' }]
resource = [
    { name = 'DB', type = 'Generic Application', group = 'Data', state = 'Offline' },
    { name = 'Site', type = 'Generic Application', group = 'Web', state = 'Offline' },
]
group-set = [{ name = 'First', groups = ['Data'] }, { name = 'Then', groups = ['Web'], depends-on = ['First'] }]
END
callboard what-if estate.toml lose N3 then online Web at=1s --format lines | grep -E 'group=|resource='
#> t=1000 group=Web node=N1 action=online
#> t=1000 group=Web node=N1 action=start-waits rule=wsfc:W-START-09,wsfc:W-START-10
#> t=20600 group=Data node=N1 action=group-moved from=N3 to=N1 rule=wsfc:W-FO-01,wsfc:W-FO-03
#> t=20600 group=Data node=N1 action=online-attempted rule=wsfc:W-GRP-04
#> t=20600 resource=DB node=N1 action=online-pending rule=wsfc:W-DEP-03
#> t=21600 resource=DB node=N1 action=online rule=wsfc:W-RES-02
#> t=21600 group=Data node=N1 action=online rule=wsfc:W-GRP-01
#> t=40600 group=Web node=N1 action=online-attempted rule=wsfc:W-GRP-04
#> t=40600 resource=Site node=N1 action=online-pending rule=wsfc:W-DEP-03
#> t=41600 resource=Site node=N1 action=online rule=wsfc:W-RES-02
#> t=41600 group=Web node=N1 action=online rule=wsfc:W-GRP-01
