# What `what-if` says in its answer, and when it fails a build.

## Somebody who begins with the verb is shown the right order
callboard what-if patch N1
#> error: the estate comes first: callboard what-if ESTATE patch N1
#> [exit 2]
callboard what-if drain N1
#> error: the estate comes first: callboard what-if ESTATE drain N1
#> [exit 2]
callboard what-if lose N1 prod.toml
#> error: the estate comes first: callboard what-if prod.toml lose N1
#> [exit 2]
callboard what-if file-edit 'P:\a.xml' from=new.toml
#> error: the estate comes first: callboard what-if ESTATE file-edit 'P:\a.xml' from=new.toml
#> [exit 2]

## An estate that is missing, or is named like a verb, is not taken for a verb
# Tier: thorough
callboard what-if prod.toml lose other.toml
#> error: cannot read `prod.toml`: there is no such file
#> [exit 2]
callboard explain shipped:m3 > drain
callboard what-if drain pause N3 | labelled Verdict Outage
#> YES  you can pause N3
#> Outage   no role is interrupted

## `--fail-on at-risk` fails for a risk, for a lost role and for a wrong configuration
# Tier: thorough
ask() { callboard what-if "$@" --fail-on at-risk | labelled Verdict Problem Outage Exit; }
ask shipped:m3 pause N3
#> YES  you can pause N3
#> Outage   no role is interrupted
ask shipped:k2d lose N2
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails
#> Outage   ISG is offline for about 30 s, N2 -> N1; SQLG stays online
#> [exit 1]
ask shipped:m3 offline G
#> NO  this takes App offline
#> Problem  role G (App) stays offline until you act
#> [exit 1]
ask shipped:k2d file-edit 'P:\SSIS\MsDtsSrvr.ini.xml' then restart SSIS
#> NO  if you delete "P:\SSIS\MsDtsSrvr.ini.xml" and you restart SSIS, SSIS loads the wrong configuration
#> Problem  SSIS starts on N2 with the wrong configuration, yet shows Online
#> Outage   ISG is offline for about 10 s, back on N2; SQLG stays online
#> [exit 1]

## `--fail-on` holds for the format `lines` too
# Tier: thorough
callboard what-if shipped:k2d lose N2 --fail-on at-risk --format lines | tail -1
#> [exit 1]

## Steps on different nodes are no patch
# Tier: thorough
callboard what-if shipped:m5 drain N1 then reboot N2 then resume N1 | labelled Verdict Outage
#> YES  the cluster survives if you drain N1, you restart N2 and you resume N1
#> Outage   G is offline for about 4 s in 2 outages, N1 -> N3

## Each mistake in the steps has a line of its own
callboard what-if shipped:m3 drain N7 then move H
#> error: no node is named `N7`; did you mean `N1`?
#> error: no role is named `H`; did you mean `G`?
#> [exit 2]

## The answer says when a role and a resource share the name that was set
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Shop', type = 'Generic Application', group = 'Shop', online-time = '1s' }]
END
callboard what-if estate.toml set Shop property=persistent-state value=0 | labelled Verdict Caution Note
#> YES  you can set persistent-state of Shop to 0
#> Note     Shop means the role here; for the resource of that name, write resource:Shop
callboard what-if estate.toml set Shop property=failover-threshold value=3 | labelled Verdict Caution Note
#> YES  you can set failover-threshold of Shop to 3

## Risks are told for three steps and counted for the others
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
cluster.dynamic-quorum = 0
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }, { name = 'N5' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Data', type = 'Physical Disk', group = 'Shop' }]
END
callboard what-if estate.toml lose N5 then patch N1 N2 N3 N4 | labelled Risk
#> Risk     while N1 and N5 are unavailable, the whole cluster would stop if N2, N3 or N4 failed
#>          while N2 and N5 are unavailable, the whole cluster would stop if N1, N3 or N4 failed
#>          while N3 and N5 are unavailable, the whole cluster would stop if N1, N2 or N4 failed
#>          1 more (--show risks)

## A coin toss says which of its two outcomes follows
# Tier: thorough
callboard what-if shipped:m2 lose N1 | labelled Verdict Caution Problem Outage
#> UNKNOWN  whether the cluster survives if N1 loses power
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the best case
#> Outage   G is offline for about 7 s, N1 -> N2
callboard what-if shipped:m2 lose N2 | labelled Verdict Caution Problem Outage
#> UNKNOWN  whether the cluster survives if N2 loses power
#> Caution  whether the whole cluster stops depends on which node holds the vote; this answer shows the worst case
#> Problem  the whole cluster stops: role G (App) stays offline until you act

## A cluster without roles can stop too
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > estate.toml
callboard what-if estate.toml lose N1 | labelled Verdict Unknown Caution Problem Cause Outage
#> NO  the cluster does not survive if N1 loses power
#> Problem  the whole cluster stops
#> Cause    it has no other server

## A broken promise is named
# Tier: thorough
{ callboard explain shipped:m3; printf "[[promise]]\ngroup = 'G'\nis = 'Online'\nwithin = '2s'\nafter = 'any-one-loss'\n"; } > estate.toml
callboard what-if estate.toml lose N1 | labelled Verdict Outage Impact
#> YES, BUT  the cluster survives when N1 loses power only if nothing else fails
#> Outage   G is offline for about 7 s, N1 -> N2
#> Impact   missed recovery objective: G is Online within 2s after losing a node

## No reason for a lost role is given while the cluster is still changing
# Tier: thorough
callboard what-if shipped:k2d lose N2 --horizon 15s | without_basis
#> NO  if N2 loses power, ISG stops working
#>
#> Problem  role ISG (SSIS) stays offline until the cluster brings it back after 26.6 s
#> Risk     until N2 is back, the whole cluster would stop if N1 or the witness failed
#> Unknown  how it ends; the cluster is still changing when the simulation stops
#>
#> Next     bring N2 back

## A lost witness share may hang other roles only where it shares their process
take scenarios/estates/ag2w.toml
callboard what-if ag2w.toml witness-loss -v | grep -o -m 1 dll-hang
#> dll-hang
sed -i 's/^type = "File Share Witness"/&\nseparate-monitor = 1/' ag2w.toml
callboard what-if ag2w.toml witness-loss -v | grep -o -m 1 dll-hang
#>

## The health check of SQL Server is unknown before 2012, and only matters when it hangs
# Tier: thorough
estate() {
  cat <<END
windows-server = '2012'
sql-server = '$1'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'DB' }]
resource = [{ name = 'SQL', type = 'SQL Server', group = 'DB', failure-condition-level = 1 }]
END
}
ask() { callboard what-if - "$@" | labelled Verdict Unknown Problem Outage; }
estate 2008 | ask service-hang SQL
#> NO  if SQL hangs, DB stays offline
#> Problem  role DB (SQL) stays offline until you act
#> Unknown  whether the cluster detects that SQL hangs; callboard does not know the health check of SQL Server 2008
estate 2008 | ask move DB
#> YES  you can move role DB
#> Outage       DB is offline for about 20 s, N1 -> N2
estate 2012 | ask service-hang SQL
#> NO  if SQL hangs, DB stays offline
#> Problem  role DB (SQL) stays offline until you act

## A refused move names the resources that bar it, and not an address that has an alternative
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', owner-node = 'N1' }]
resource = [
  { name = 'IP A', type = 'IP Address', group = 'Shop', possible-owners = ['N1', 'N2'] },
  { name = 'IP B', type = 'IP Address', group = 'Shop', possible-owners = ['N3'] },
  { name = 'SHOP', type = 'Network Name', group = 'Shop', depends-on = '[IP A] or [IP B]' },
  { name = 'Data', type = 'Physical Disk', group = 'Shop', possible-owners = ['N1', 'N2'] },
]
END
callboard what-if estate.toml move Shop to=N3 | labelled Verdict Problem Cause
#> NO  you can't move role Shop to N3
#> Problem  the cluster refuses, because N3 is not a possible owner of Data

## Each lost role gets the failure of its own resource as the reason
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop', owner-node = 'N1' }, { name = 'Mail', owner-node = 'N2' }]
resource = [
  { name = 'Till', type = 'Physical Disk', group = 'Shop', restart-action = 0 },
  { name = 'Post', type = 'Physical Disk', group = 'Mail', restart-action = 0 },
]
END
callboard what-if estate.toml fail Till then fail Post | labelled Problem Cause
#> Problem  roles Mail and Shop stay offline until you act
#> Cause    Post fails on N2 (simulated failure)
#>          Till fails on N1 (simulated failure)

## A role that lands in a subnet without an address is told so, and one that has an address there is not
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
network = [{ name = 'East', nodes = ['N1'] }, { name = 'West', nodes = ['N2', 'N3'] }]
group = [{ name = 'Shop', owner-node = 'N1' }]
resource = [
  { name = 'IP East', type = 'IP Address', group = 'Shop', network = 'East' },
  { name = 'SHOP', type = 'Network Name', group = 'Shop', depends-on = '[IP East]' },
#2 { name = 'IP West', type = 'IP Address', group = 'Shop', network = 'West' },
#2 { name = 'Data', type = 'Physical Disk', group = 'Shop' },
]
END
callboard what-if estate.toml lose N1 | labelled Problem Cause Recover Try
#> Problem  role Shop ("IP East" and SHOP) stays offline until you act
#> Cause    it has no address in the subnet of N2
#> Try      give Shop an address in the subnet of N2
#> Recover  follow these steps; Shop is then online (simulated):
#>          1 bring N1 back
#>          2 move Shop to N1; run on N2:
#>              Move-ClusterGroup -Name 'Shop' -Node 'N1'
sed -i 's/^#2//; s/\[IP East\]/& or [IP West]/' estate.toml
callboard what-if estate.toml disk-corrupt Data then lose N1 | labelled Problem Cause Recover Try
#> Problem  Data in Shop stays offline until you act
#> Cause    Data fails on N3 (the file system on the disk is damaged)
#> Recover  follow these steps; Shop is then online, but the corruption may have destroyed data (simulated):
#>          1 repair or restore disk Data
#>          2 bring Shop online; run on N3:
#>              Start-ClusterGroup -Name 'Shop'

## A client's request is unknown where nobody stated the DCOM access
# Tier: thorough
callboard explain shipped:k2d | sed '/^dcom-access/d' > estate.toml
callboard what-if estate.toml client-list C1 store=file-system | labelled Verdict Unknown Caution Next
#> UNKNOWN  whether it works as currently configured
#> Unknown  who has DCOM access on N2
#> Next     to collect it, run the collector on N2 and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
callboard what-if estate.toml client-list C1 store=file-system --format json | grep -i dcom
#>         "detail": "dcom-access",
#>       "who has DCOM access on N2 (`dcom-access`); run the collector on N2 and import its output: callboard import --collector -o collect.ps1; .\\collect.ps1"
#>               "text": "who has DCOM access on N2"
#>       "DCOM permissions on N2: not stated, so callboard assumes that every user has access"

## A client's request is unknown where the configuration file is
callboard explain shipped:k2d | sed '/^\[\[resource.file/,/^from/d; s/^volumes = \["P:"\]/&\nunknown = ["file"]/' > estate.toml
callboard what-if estate.toml client-list C1 store=file-system | labelled Verdict Unknown Caution Next
#> UNKNOWN  whether it works as currently configured
#> Unknown  which configuration SSIS reads: file "P:\SSIS\MsDtsSrvr.ini.xml" was not collected
#> Next     to collect it, run the collector on each node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1

## A lost access is told even when another role is lost as well
callboard explain shipped:k2d | sed '0,/^dcom-access.*/s//dcom-access = []/' > estate.toml
callboard what-if estate.toml move ISG then offline SQLG | labelled Verdict Problem Cause Outage
#> NO  if you move role ISG and you take role SQLG offline, SQLG stays offline
#> Problem  role SQLG ("SQL Server") stays offline until you act
#>          afterwards client C1 can't list packages in the package folder (no DCOM access)
#> Cause    for SQLG, it is set to stay offline (PersistentState 0)
#>          while N1 owns SSIS, CONTOSO\dba cannot connect from another computer (DCOM: "Access is denied") (SSIS020)
#> Outage   ISG is offline for about 25 s, N2 -> N1

## The status tells when a restart would load another configuration
callboard what-if shipped:k2d file-edit 'P:\SSIS\MsDtsSrvr.ini.xml' --show after | grep -e ^Outage -e restart
#> Outage   no role is interrupted
#> Impact   SSIS would load a different configuration at its next restart
#>   service SSIS Online on N2, P:\SSIS\MsDtsSrvr.ini.xml: ServerName SQLV1, StorePath P:\Packages; a restart loads a different configuration

## `--diff` shows a change of the votes alone
callboard what-if shipped:m3 set N3 property=node-weight value=0 --diff | sed -n '/^what differs/,$p'
#> what differs
#>   quorum   3 votes (N1, N2, N3) -> 1 vote (N2)
#>
#> stable after 0 s

## What the cluster will still do by itself is listed after the end
# Tier: thorough
callboard what-if shipped:k2d fail SSIS then fail SSIS --show after | sed -n '/^stable/,$p'
#> stable after 6 s; next:
#>    1 h 6 s  the cluster tries again to bring SSIS online [wsfc:W-RST-09]

## The section `after` tells of a role that ran on both sides, and of a lost package
callboard what-if shipped:m3 node-hang N1 lasts=60s --show after | grep -e outage -e split
#> Impact   split brain: both sides run G for 5.6 s, because N1 does not know about the other owner
#>   outage  App from 0 s to 6.6 s, for 6.6 s
#>   split   G also runs on N1 from 60 s to 1 min 5.6 s; online on both sides from 60 s
callboard what-if shipped:k2d package-run SSIS package=CleanUp lasts=1h --then lose N2 at=10s --show after | grep ' lost '
#>   lost    package CleanUp, started at 0 s, aborted at 10 s

## The timeline tells the start of a service, unless the file that it reads says so
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'Spooler', start-type = 'Manual' }] }]
group = [{ name = 'Print' }]
resource = [{ name = 'Queue', type = 'Generic Service', group = 'Print', service-name = 'Spooler', state = 'Offline' }]
END
callboard what-if estate.toml online Queue --show timeline | grep Spooler
#>        0 s  N1   service Spooler started: its resource comes online {7036@N1}
callboard what-if shipped:k2d restart SSIS --show timeline | grep MsDtsServer130
#>        5 s  N2   service MsDtsServer130 stopped: its resource goes offline {258@N2 259@N2 7036@N2}
#>        5 s  N2   MsDtsServer130 reads P:\SSIS\MsDtsSrvr.ini.xml: ServerName SQLV1, StorePath P:\Packages (the registry points to this file, which the service reads only at startup)

## Five doubts about the estate are spelled out, and the others counted
# Tier: thorough
{
  printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }]\ngroup = [{ name = 'Shop' }]\n"
  for n in 1 2 3 4 5 6 7; do printf "[[resource]]\nname = 'R$n'\ntype = 'Vendor $n'\ngroup = 'Shop'\n"; done
} > estate.toml
callboard what-if estate.toml pause N2 | labelled Caution
#> Caution  the resource type `Vendor 1` is simulated only as a start time and a stop time
#>          the resource type `Vendor 2` is simulated only as a start time and a stop time
#>          the resource type `Vendor 3` is simulated only as a start time and a stop time
#>          the resource type `Vendor 4` is simulated only as a start time and a stop time
#>          the resource type `Vendor 5` is simulated only as a start time and a stop time
#>          2 more; `callboard validate` shows them

## The name of a node is quoted from 32 characters on
# Tier: thorough
for name in node-with-a-name-of-31-LETTERS1 node-with-a-name-of-32-LETTERS12; do
  printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = '$name' }]\n" | callboard what-if - pause $name | head -1
done
#> YES  you can pause node-with-a-name-of-31-LETTERS1
#> YES  you can pause "node-with-a-name-of-32-LETTERS12"

## The limits name the times that were assumed, also where nothing else was
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Data', type = 'Physical Disk', group = 'Shop' }]
END
callboard what-if estate.toml restart Data --show limits | sed -n '/^assumed/,/^$/p'
#> assumed
#>   start and stop times of "Physical Disk": state yours in [timings]
#>

## A resource that restarts without end does not come online
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Shop' }]
[[resource]]
name = 'Till'
type = 'Generic Service'
group = 'Shop'
service-name = 'NotInstalled'
state = 'Offline'
restart-delay = 0
restart-threshold = 4294967295
END
callboard what-if estate.toml online Till --show after | grep -e ^NO -e ^Problem -e '^Unknown' -e '^stopped'
#> NO  you can't bring Till online
#> Problem  Till does not come online, because it keeps failing, and no threshold ends that

## A failure after a patch does not read like one during it
# Tier: thorough
callboard what-if shipped:k2 patch N1 --then lose N2 | labelled Verdict
#> YES, BUT  the cluster survives when you patch N1 and afterwards N2 loses power only if nothing else fails

## A step that fails does not repeat the cause of the outage, except in the long answer
cat > disabled.toml <<'END'
windows-server = "2019"
sql-server = "2019"
quorum.quorum-resource = "Witness"
node = [
    { name = "N1", service = [{ name = "Spooler" }] },
    { name = "N2", service = [{ name = "Spooler", start-type = "Disabled" }] },
]
group = [{ name = "Cluster Group", owner-node = "N2" }, { name = "Print", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group" },
    { name = "Queue", type = "Generic Service", group = "Print", service-name = "Spooler" },
]
END
callboard what-if disabled.toml node-power-off N1 --then online Print | labelled Problem Cause
#> Problem  role Print (Queue) stays offline until you act
#>          role Print does not come online
#> Cause    Queue fails on N2 (the service is disabled)
callboard what-if disabled.toml node-power-off N1 --then online Print -v | grep 'not come online, because'
#>          role Print does not come online, because Queue fails on N2 (the service is disabled)
