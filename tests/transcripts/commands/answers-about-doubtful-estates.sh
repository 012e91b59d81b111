# How answers change when the estate has a flaw that no simulation shows, or lacks a fact.

## A move of SQL Server whose disks stay behind is unknown and at risk, unless the finding is accepted
# Tier: thorough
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
ask() { callboard what-if estate.toml "$@" --fail-on at-risk; }
ask move DB | without_basis
#> UNKNOWN  whether you can safely move role DB
#>
#> Caution      role DB may not work on N2: SQL depends on no disk, and disks with volumes outside its role do not move with it: Data (CLU027)
#> Outage       DB is offline for about 25 s, N1 -> N2
#> Not checked  SQL Server's account, tempdb folders and certificate on N2
#>
#> Next         first move the disks of its databases into its role, and make it depend on each
#> [exit 1]
ask restart SQL | labelled Verdict Outage Exit
#> YES  you can restart SQL
#> Outage   DB is offline for about 20 s, back on N1
echo "acknowledge = [{ rule = 'CLU027', reason = 'a spare' }]" >> estate.toml
ask move DB | labelled Verdict Outage Exit
#> YES  you can move role DB
#> Outage       DB is offline for about 25 s, N1 -> N2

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
callboard diff bad.toml good.toml | labelled Verdict Result Note
#> BETTER  fixed in good.toml: SQL depends on no disk, and disks with volumes outside its role do not move with it: Data (CLU027)
#> Note     not compared, because one file lacks the dependency on the disks: Data, IP, SQL and SQLV
callboard diff good.toml bad.toml --format brief | head -1
#> Worse: new in bad.toml: "SQL" depends on no disk, and disks with volumes outside its role do not move with it: Data (CLU027).
sed "s/, { name = 'N3' }//" bad.toml > two-nodes.toml
callboard diff bad.toml two-nodes.toml | labelled Verdict Result Note
#> PARTLY WORSE  Data would end up Offline on N1 if N1 loses power; new in two-nodes.toml: too few votes are left for quorum, and there is no witness
#> Note     not compared, because only bad.toml has them: 4 simulated cases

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
callboard diff good.toml bad.toml | without_next
#> WORSE  new in bad.toml: the registry value Port is 1 on N1 but 2 on N2, and no checkpoint of Till covers it (CLU029)

## A role whose resources were not read is named when it loses its node or moves
# Tier: thorough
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
ask() { callboard what-if estate.toml "$@" | labelled Verdict Caution Problem Outage Impact Note; }
ask lose N1
#> UNKNOWN  whether the cluster survives if N1 loses power
#> Caution  Shop must restart, but its resources were not collected, so the result is unknown
#> Outage   Files is offline for about 30 s, N1 -> N2
ask move Mail
#> UNKNOWN  whether you can safely move role Mail
#> Caution  Mail must restart, but its resources were not collected, so the result is unknown
ask lose N3
#> YES, BUT  the cluster survives when N3 loses power only if nothing else fails
#> Outage   no role is interrupted
# Without quorum nobody takes the role over, and its node is gone all the same.
ask lose N2 --then lose N3 at=0s
#> NO  the cluster does not survive if N2 loses power and N3 loses power at the same moment
#> Caution  Mail and Shop must restart, but their resources were not collected, so the result is unknown
#> Problem  the whole cluster stops: role Files (Data) stays offline until you act

## An unknown owner node decides what the loss of a node means, but not what a failure elsewhere does
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', unknown = ['owner-node'] }, { name = 'Mail', owner-node = 'N2' }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop' },
            { name = 'Post', type = 'Physical Disk', group = 'Mail' }]
END
ask() { callboard what-if estate.toml "$@" | labelled Verdict Unknown Caution Next; }
ask lose N3
#> UNKNOWN  whether the cluster survives if N3 loses power
#> Unknown  some settings of Shop
#> Caution  this answer assumes Windows defaults for what was not collected
#> Next     to collect it, run this on any node and import its output:
#>            Get-ClusterGroup | Format-List *
ask fail Post
#> YES  the cluster survives if Post fails
#> Next     check every single failure:
#>            callboard report estate.toml

## An unknown detail is named under -v and leaves the verdict, but unknown roles make it unknown
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', owner-node = 'N1', unknown = ['preferred-owners'] }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop' }]
END
ask() { callboard what-if estate.toml "$@" | labelled Verdict Unknown Caution Next; }
ask move Shop
#> YES  you can move role Shop
#> Next     check every single failure:
#>            callboard report estate.toml
callboard what-if estate.toml move Shop -v | grep -o -m 1 'preferred.owners'
#> preferred-owners
echo "unknown = ['group']" >> estate.toml
ask pause N3
#> UNKNOWN  whether you can safely pause N3
#> Unknown  the roles
#> Caution  this answer assumes Windows defaults for what was not collected
#> Next     to collect it, run this on any node and import its output:
#>            Get-ClusterGroup | Format-List *

## Unknown votes leave open whether the cluster stops, but only where the stated ones don't suffice
cat > estate.toml <<'END'
windows-server = '2019'
unknown = ['quorum']
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
END
callboard what-if estate.toml lose N1 | labelled Verdict Unknown Caution Problem Cause Outage
#> UNKNOWN  whether the cluster survives if N1 loses power
#> Unknown  the quorum settings
#> Caution  this answer assumes Windows defaults for what was not collected
#> Outage   no role is interrupted
callboard what-if estate.toml lose N1 --then lose N2 at=0s | labelled Verdict Unknown Caution Problem Cause Outage
#> UNKNOWN  whether the cluster survives if N1 loses power and N2 loses power at the same moment
#> Unknown  the quorum settings
#> Caution  it is unknown whether the cluster keeps quorum; this answer counts only the known votes
#> Problem  the whole cluster stops

## A sweep names first the unknown facts that decide whether roles come back
cat > estate.toml <<'END'
windows-server = '2019'
cluster.unknown = ['cross-subnet-delay']
node = [{ name = 'N1', unknown = ['node-weight'] }, { name = 'N2' }]
group = [{ name = 'Shop', owner-node = 'N1', unknown = ['failover-period'] }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop', unknown = ['possible-owners'] }]
END
callboard sweep estate.toml | labelled Unknown
#> Unknown  NodeWeight of N1; the possible owners of Till

## A plan is unknown only if a fact is missing about the roles or votes that it touches
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', unknown = ['node-weight'] }, { name = 'N2' }, { name = 'N3', node-weight = 1 }]
cluster.unknown = ['cross-subnet-delay']
group = [{ name = 'Shop', owner-node = 'N1', failover-threshold = 1 },
         { name = 'Mail', owner-node = 'N1', failover-threshold = 2, unknown = ['priority'] }]
resource = [{ name = 'Till', type = 'Physical Disk', group = 'Shop', unknown = ['possible-owners'] },
            { name = 'Post', type = 'Physical Disk', group = 'Mail' }]
END
plan() { sed "$1" now.toml > desired.toml; callboard plan now.toml desired.toml | labelled Verdict Unknown; }
plan 's/threshold = 1/threshold = 5/'
#> UNKNOWN  whether the plan is safe: 1 step, no outage, takes about 1 s, can be rolled back
#> Unknown  the possible owners of Till
plan 's/threshold = 2/threshold = 5/'
#> READY  1 step, no outage, takes about 1 s, can be rolled back
plan 's/node-weight = 1/node-weight = 0/'
#> NOT READY  blocked by a safety check; do not run this plan
#> Unknown  NodeWeight of N1
#>          to collect it, run this on any node and import its output:
#>            Get-ClusterNode | Format-List *

## `hop` says when the directory was not read
# Tier: thorough
{ echo "unknown = ['directory']"; callboard explain shipped:k2d; } | callboard hop - | grep '^Unknown'
#> Unknown  the SPNs and delegation settings of some accounts; import the file that collect.ps1 writes
callboard hop shipped:k2d | grep -c '^Unknown'
#> 0

## An unknown verdict fails a build that asks for it
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
cluster.dynamic-quorum = 0
quorum.quorum-resource = 'Witness'
node = [{ name = 'N1' }, { name = 'N2', unknown = ['node-weight'] }]
group = [{ name = 'Cluster Group', owner-node = 'N1' }, { name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Witness', type = 'Physical Disk', group = 'Cluster Group', restart-action = 0 },
            { name = 'D', type = 'Physical Disk', group = 'G' }]
END
ask() { callboard what-if estate.toml "$@" --fail-on unknown | labelled Verdict Unknown Exit; }
ask witness-loss
ask offline Witness
ask fail Witness
#> UNKNOWN  whether the cluster survives if the witness fails
#> Unknown  NodeWeight of N2
#> [exit 1]
#> UNKNOWN  whether you can safely take Witness offline
#> Unknown  NodeWeight of N2
#> [exit 1]
#> UNKNOWN  whether the cluster survives if Witness fails
#> Unknown  NodeWeight of N2
#> [exit 1]
