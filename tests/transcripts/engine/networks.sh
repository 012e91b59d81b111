# What `network-cut` takes away, and what `network-heal` gives back.

## Healing a network mends the cables and links in it, and in no other
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
network = [{ name = 'Public' }, { name = 'Private', role = 1 }]
END
# N3 is back over Public alone, so it is lost again with its cable to Public.
story() {
    callboard what-if estate.toml network-cut "$@" then network-heal Public at=1min then network-cut N3 on=Public --format lines |
        grep -E '^t=[0-9]* node=N3 action=(up|down)'
}
story N3
#> t=20600 node=N3 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=60900 node=N3 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06
#> t=101600 node=N3 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
story between=N1+N2,N3
#> t=20600 node=N3 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=60900 node=N3 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06
#> t=81600 node=N3 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06

## Healing a node mends its own cables and links, on the network that is named
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }, { name = 'N5' }]
network = [{ name = 'Public' }, { name = 'Private', role = 1 }]
END
story() { callboard what-if estate.toml "$@" --format lines | grep -E 'action=(up|down)'; }
story network-cut N1 N2 then network-heal N2 on=Private at=1min then network-cut Private
#> t=20600 node=N1 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=20600 node=N2 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=60900 node=N2 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06
#> t=101600 network=Private node=N2 action=down rule=wsfc:W-HB-01
#> t=101600 node=N2 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
# N2 is the second end of one link and the first of the other.
story network-cut between=N2,N1+N3 then network-heal N2 on=Private at=1min
#> t=35600 node=N2 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=60600 network=Private node=N1 action=up rule=wsfc:W-HB-01
#> t=60900 node=N2 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06
story network-cut between=N2,N1 on=Public then network-cut between=N3,N4 on=Private then network-heal N2 at=1min
#> t=60600 network=Public node=N1 action=up rule=wsfc:W-HB-01

## Nodes without a network for the cluster are routed to each other, and can join
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
network = [{ name = 'Public', nodes = ['N1', 'N2'] }, { name = 'Backup', role = 0 }]
END
callboard what-if estate.toml network-cut Backup then reboot N3 --format lines | grep '^t=[0-9]* node=N3 '
#> t=21000 node=N3 action=node-reboot
#> t=21000 node=N3 action=drain-in-progress rule=wsfc:W-NODE-07
#> t=21000 node=N3 action=cluster-service-stopped rule=wsfc:W-NODE-07
#> t=21300 node=N3 action=down rule=wsfc:W-NODE-07,wsfc:W-HB-07
#> t=81900 node=N3 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06
# The backup network is no way around a link that is cut.
callboard what-if estate.toml network-cut between=N1+N2,N3 --format lines | grep -E 'network=|action=down'
#> t=20600 node=N3 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06

## A node that starts without an adapter logs 1553
callboard what-if shipped:m3 network-cut N3 then reboot N3 --show timeline | grep '{155'
#>     16.5 s  N3   N3 cannot be a cluster member: none of its network adapters works {1553@N3}
#>   1 min 17.9 s  N3   N3 cannot be a cluster member: none of its network adapters works {1553@N3}

## An address without a stated network fails when its node has no network for clients left
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
network = [{ name = 'Cluster', role = 1 }, { name = 'East', nodes = ['N1', 'N2'] }, { name = 'West', nodes = ['N3'] }]
group = [{ name = 'Files', owner-node = 'N1' }]
resource = [{ name = 'IP', type = 'IP Address', group = 'Files' }]
END
callboard what-if estate.toml network-cut N1 on=East --show timeline | grep 'IP .*-> \(Failed\|Online:\)'
#>        0 s  N1   IP Online -> Failed: the network interface for this address has failed {1127@N1 1077@N1 1069@N1}
#>      0.5 s  N1   IP OnlinePending -> Failed: the network interface for this address has failed {1127@N1 1077@N1 1069@N1}
#>      1.5 s  N2   IP OnlinePending -> Online: took 1 s

## An address in a network that is closed to clients is Failed from the start
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
network = [{ name = 'Public' }, { name = 'Private', role = 1 }]
group = [{ name = 'Files' }]
resource = [{ name = 'IP', type = 'IP Address', group = 'Files', network = 'Private' }]
END
callboard explain state estate.toml IP | without_next
#> STATE  at 0 s, resource IP would be Failed on N1: it waits for a retry, a move to another node or an administrator

## A node that loses power while it asks for the witness does not go on when its cable is back
callboard what-if shipped:m2w network-cut N2 lasts=12s then lose N2 at=3s --format lines | grep -E 'arbitration|heal|power'
#> t=600 cluster=CLU node=N2 action=arbitration-started to="challenge, 20s" rule=wsfc:W-RG-07,wsfc:W-Q-15
#> t=3000 node=N2 action=node-power-off
#> t=12000 node=N2 action=network-heal

## A network without nodes has no adapter to lose, and is never reported as down
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
network = [{ name = 'Public' }, { name = 'Spare', nodes = [] }]
END
callboard what-if estate.toml network-cut Spare --format lines | grep network=
#> t=0 network=Spare action=network-cut
