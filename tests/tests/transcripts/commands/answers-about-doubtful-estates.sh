# How answers change when the estate has a flaw that no simulation shows, or lacks a fact.

## A move of SQL Server whose disks stay behind is unknown and at risk, unless the finding is accepted
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'DB', owner-node = 'N1' }, { name = 'Available Storage' }]
resource = [
  { name = 'IP', type = 'IP Address', group = 'DB' },
  { name = 'SQLV', type = 'Network Name', group = 'DB', depends-on = ['IP'] },
  { name = 'SQL', type = 'SQL Server', group = 'DB', depends-on = ['SQLV'] },
  { name = 'Data', type = 'Physical Disk', group = 'Available Storage', volumes = ['E:'] },
]
END
ask() { callboard what-if estate.toml "$@" --fail-on at-risk --format brief | grep -v '^ *[0-9]'; }
ask move DB | without_basis
#> unknown: If you move role "DB", role "DB" may not work on N2: "SQL" depends on no disk, and disks with volumes outside its role do not move with it: Data (CLU027).
#> Role "DB" ("SQL") is offline for 24 s and then runs on N2. Role "Available Storage" stays online.
#> To do: First move the disks of its databases into its role, and make it depend on each.
#> [exit 1]
ask restart SQL | head -1
#> yes: If you restart "SQL", role "DB" ("SQL") is offline for 16 s and then runs on N1. Role "Available Storage" stays online.
echo "acknowledge = [{ rule = 'CLU027', reason = 'a spare' }]" >> estate.toml
ask move DB | head -1
#> yes: If you move role "DB", role "DB" ("SQL") is offline for 24 s and then runs on N2. Role "Available Storage" stays online.

## `diff` tells of disks that stay behind only if one estate has that flaw, and leaves their role out
cat > bad.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'DB', owner-node = 'N1' }, { name = 'Available Storage' }]
resource = [
  { name = 'IP', type = 'IP Address', group = 'DB' },
  { name = 'SQLV', type = 'Network Name', group = 'DB', depends-on = ['IP'] },
  { name = 'SQL', type = 'SQL Server', group = 'DB', depends-on = ['SQLV'] },
  { name = 'Data', type = 'Physical Disk', group = 'Available Storage', volumes = ['E:'] },
]
END
sed "s/group = 'Available Storage'/group = 'DB'/; s/\['SQLV'\]/['SQLV', 'Data']/" bad.toml > good.toml
callboard diff bad.toml good.toml --format brief | grep -e '^good' -e '^Apart' -e '^Not compared'
#> good.toml is better at a failover. It corrects this in bad.toml: "SQL" depends on no disk, and disks with volumes outside its role do not move with it: Data (CLU027).
#> Apart from that: good.toml has other settings than bad.toml, and the same results in 29 simulated cases.
#> Not compared, because one estate lacks the dependency on the disks: "Data", "IP", "SQL" and "SQLV".
callboard diff good.toml bad.toml --format brief | head -1
#> bad.toml is worse at a failover: "SQL" depends on no disk, and disks with volumes outside its role do not move with it: Data (CLU027).
sed "s/, { name = 'N3' }//" bad.toml > two-nodes.toml
callboard diff bad.toml two-nodes.toml --format brief | grep -c -e CLU027 -e 'Not compared'
#> 0

## `diff` tells of a registry that differs between nodes, and still compares the role
reg() {
  printf 'Windows Registry Editor Version 5.00\n\n[HKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\Till\\Parameters]\n'
  printf '"Port"=dword:0000000%s\n' $1
}
reg 1 > n1.reg; reg 2 > n2.reg
cat > bad.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', registry = 'n1.reg', service = [{ name = 'Till', start-type = 'Manual' }] },
        { name = 'N2', registry = 'n2.reg', service = [{ name = 'Till', start-type = 'Manual' }] }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Till', type = 'Generic Service', group = 'Shop', service-name = 'Till' }]
END
sed 's/n2.reg/n1.reg/' bad.toml > good.toml
callboard diff good.toml bad.toml --format brief | without_basis
#> bad.toml is worse at a failover: the registry value "Port" is 1 on "N1" but 2 on "N2", and no checkpoint of "Till" covers it (CLU029).
#> Apart from that: No difference between good.toml and bad.toml in 14 simulated cases.

## A role whose resources were not read is named when it loses its node or moves
cat > estate.toml <<'END'
windows-server = '2019'
unknown = ['resource']
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [
  { name = 'Cluster Group', owner-node = 'N1' },
  { name = 'Available Storage', owner-node = 'N1' },
  { name = 'Shop', owner-node = 'N1' },
  { name = 'Files', owner-node = 'N1' },
  { name = 'Mail', owner-node = 'N2' },
]
resource = [{ name = 'Data', type = 'Physical Disk', group = 'Files' }]
END
ask() { callboard what-if estate.toml "$@" --format brief | grep -e '^[a-z-]*:' -e 'start again'; }
ask lose N1
#> unknown: If N1 loses power, "Shop" must start again; without its resources it is unknown whether and when.
ask move Mail
#> unknown: If you move role "Mail", "Mail" must start again; without its resources it is unknown whether and when.
ask lose N3
#> yes-if: If N3 loses power, no role is interrupted.
# Without quorum nobody takes the role over, and its node is gone all the same.
ask lose N2 --then lose N3 at=0s
#> no: If N2 loses power and N3 loses power at the same moment, the whole cluster stops: role "Files" ("Data") stays offline until somebody acts.
#> "Mail" and "Shop" must start again; without their resources it is unknown whether and when.

## An unknown owner node decides what the loss of a node means, but not what a failure elsewhere does
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', unknown = ['owner-node'] }, { name = 'Mail', owner-node = 'N2' }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop' },
            { name = 'Post', type = 'Physical Disk', group = 'Mail' }]
END
ask() { callboard what-if estate.toml "$@" --format brief | grep -e '^[a-z-]*:' -e '^Unknown'; }
ask lose N3
#> unknown: If N3 loses power, the result depends on a fact that was not read (`owner-node` of "Shop"). What follows assumes the defaults.
#> Unknown: `owner-node` of "Shop"; run this on any node, and import the output: Get-ClusterGroup | Format-List *
ask fail Post
#> yes: If "Post" fails, role "Mail" ("Post") is offline for 3.5 s and then runs on N2. Role "Shop" stays online.

## An unknown detail is named and leaves the verdict, but unknown roles make it unknown
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', owner-node = 'N1', unknown = ['preferred-owners'] }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop' }]
END
ask() { callboard what-if estate.toml "$@" --format brief | grep -e '^[a-z-]*:' -e '^Unknown'; }
ask move Shop
#> yes: If you move role "Shop", role "Shop" ("Till") is offline for 4 s and then runs on N2.
#> Unknown: `preferred-owners` of "Shop"; run this on any node, and import the output: Get-ClusterGroup | Get-ClusterOwnerNode | Format-List *
echo "unknown = ['group']" >> estate.toml
ask pause N3
#> unknown: If you pause N3, the result depends on a list that was not read (`[[group]]`). What follows assumes the defaults.
#> Unknown: `group` of the cluster; run this on any node, and import the output: Get-ClusterGroup | Format-List *

## Unknown votes leave open whether the cluster stops, but only where the stated ones don't suffice
cat > estate.toml <<'END'
windows-server = '2019'
unknown = ['quorum']
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
END
callboard what-if estate.toml lose N1 --format brief | head -1
#> unknown: If N1 loses power, the result depends on a fact that was not read (`quorum` of the cluster). What follows assumes the defaults.
callboard what-if estate.toml lose N1 --then lose N2 at=0s --format brief | head -1
#> unknown: If N1 loses power and N2 loses power at the same moment, it is unknown whether the cluster keeps quorum. What follows counts only the votes that the estate states.

## A sweep names first the unknown facts that decide whether roles come back
cat > estate.toml <<'END'
windows-server = '2019'
cluster.unknown = ['cross-subnet-delay']
node = [{ name = 'N1', unknown = ['node-weight'] }, { name = 'N2' }]
group = [{ name = 'Shop', owner-node = 'N1', unknown = ['failover-period'] }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop', unknown = ['possible-owners'] }]
END
callboard sweep estate.toml --format brief | grep '^Unknown'
#> Unknown: `node-weight` of "N1"; run this on any node, and import the output: Get-ClusterNode | Format-List *
#> Unknown: `possible-owners` of "Till"; run this on any node, and import the output: Get-ClusterResource | Get-ClusterOwnerNode | Format-List *
#> Unknown: `cross-subnet-delay` of the cluster; run this on any node, and import the output: Get-Cluster | Format-List *

## A plan is unknown only if a fact is missing about the roles or votes that it touches
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', unknown = ['node-weight'] }, { name = 'N2' }, { name = 'N3', node-weight = 1 }]
cluster.unknown = ['cross-subnet-delay']
group = [{ name = 'Shop', owner-node = 'N1', failover-threshold = 1 },
         { name = 'Mail', owner-node = 'N1', failover-threshold = 2, unknown = ['priority'] }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop', unknown = ['possible-owners'] },
            { name = 'Post', type = 'Physical Disk', group = 'Mail' }]
END
plan() { sed "$1" now.toml > desired.toml; callboard plan now.toml desired.toml --format brief | grep -e '^[a-z-]*:' -e '^Unknown'; }
plan 's/threshold = 1/threshold = 5/'
#> unknown: Uncertain: 1 step. Set FailoverThreshold of Shop to 5. Nothing is interrupted.
#> Unknown: `possible-owners` of "Till"; run this on any node, and import the output: Get-ClusterResource | Get-ClusterOwnerNode | Format-List *
plan 's/threshold = 2/threshold = 5/'
#> yes: Ready: 1 step. Set FailoverThreshold of Mail to 5. Nothing is interrupted.
plan 's/node-weight = 1/node-weight = 0/'
#> no: Not ready: the gate is closed, for 1 reason.
#> Unknown: `node-weight` of "N1"; run this on any node, and import the output: Get-ClusterNode | Format-List *

## `hop` says when the directory was not read
{ echo "unknown = ['directory']"; callboard explain shipped:k2d; } | callboard hop - | grep '^Unknown'
#> Unknown: the SPNs and delegation settings of some accounts; import the file that collect.ps1 writes
callboard hop shipped:k2d | grep -c '^Unknown'
#> 0

## An unknown verdict fails a build that asks for it
cat > estate.toml <<'END'
windows-server = '2019'
cluster.dynamic-quorum = 0
quorum.quorum-resource = 'Witness'
node = [{ name = 'N1' }, { name = 'N2', unknown = ['node-weight'] }]
group = [{ name = 'Cluster Group', owner-node = 'N1' }, { name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Witness', type = 'Physical Disk', group = 'Cluster Group', restart-action = 0 },
            { name = 'D', type = 'Physical Disk', group = 'G' }]
END
ask() { callboard what-if estate.toml "$@" --fail-on unknown --format brief | grep -e '^[a-z-]*:' -e '^Unknown' -e '^.exit'; }
ask witness-loss
ask offline Witness
ask fail Witness
#> unknown: If the witness fails, the result depends on a fact that was not read (`node-weight` of "N2"). What follows assumes the defaults.
#> Unknown: `node-weight` of "N2"; run this on any node, and import the output: Get-ClusterNode | Format-List *
#> [exit 1]
#> unknown: If you take "Witness" offline, the result depends on a fact that was not read (`node-weight` of "N2"). What follows assumes the defaults.
#> Unknown: `node-weight` of "N2"; run this on any node, and import the output: Get-ClusterNode | Format-List *
#> [exit 1]
#> unknown: If "Witness" fails, the result depends on a fact that was not read (`node-weight` of "N2"). What follows assumes the defaults.
#> Unknown: `node-weight` of "N2"; run this on any node, and import the output: Get-ClusterNode | Format-List *
#> [exit 1]
