# What `what-if` says in its answer, and when it fails a build.

## Somebody who begins with the verb is shown the right order
callboard what-if patch N1
#> callboard: the estate comes first: callboard what-if ESTATE patch N1
#> [exit 2]
callboard what-if drain N1
#> callboard: the estate comes first: callboard what-if ESTATE drain N1
#> [exit 2]
callboard what-if lose N1 prod.toml
#> callboard: the estate comes first: callboard what-if prod.toml lose N1
#> [exit 2]
callboard what-if file-edit 'P:\a.xml' from=new.toml
#> callboard: the estate comes first: callboard what-if ESTATE file-edit 'P:\a.xml' from=new.toml
#> [exit 2]

## An estate that is missing, or is named like a verb, is not taken for a verb
callboard what-if prod.toml lose other.toml
#> callboard: cannot read `prod.toml`: there is no such file
#> [exit 2]
callboard explain shipped:m3 > drain
callboard what-if drain pause N3 | head -1
#> If you pause N3, no role is interrupted.

## `--fail-on at-risk` fails for a risk, for a lost role and for a wrong configuration
ask() { callboard what-if "$@" --fail-on at-risk --format brief | sed -n '1p;/^.exit/p'; }
ask shipped:m3 pause N3
#> yes: If you pause N3, no role is interrupted.
ask shipped:k2d lose N2
#> yes-if: If N2 loses power, role "ISG" ("SSIS") is offline for 26.6 s and then runs on N1. Role "SQLG" stays online.
#> [exit 1]
ask shipped:m3 offline G
#> no: If you take role "G" offline, role "G" ("App") stays offline until somebody acts.
#> [exit 1]
ask shipped:k2d file-edit 'P:\SSIS\MsDtsSrvr.ini.xml' then restart SSIS
#> no: If you delete "P:\SSIS\MsDtsSrvr.ini.xml" and you restart "SSIS", "SSIS" comes online on N2 with the wrong configuration: it can't read its configuration file and uses defaults.
#> [exit 1]

## `--fail-on` holds for the format `lines` too
callboard what-if shipped:k2d lose N2 --fail-on at-risk --format lines | tail -1
#> [exit 1]

## Steps on different nodes are no patch
callboard what-if shipped:m5 drain N1 then reboot N2 then resume N1 | head -1
#> If you drain N1, you restart N2 and you resume N1, role "G" ("App") is offline for 4 s and then runs on N3.

## Each mistake in the steps has a line of its own
callboard what-if shipped:m3 drain N7 then move H
#> callboard: no node is named `N7`; did you mean `N1`?
#> callboard: no role is named `H`; did you mean `G`?
#> [exit 2]

## The answer says when a role and a resource share the name that was set
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Shop', type = 'Generic Application', group = 'Shop', online-time = '1s' }]
END
callboard what-if estate.toml set Shop property=persistent-state value=0 --format brief | grep -e '^yes' -e means
#> yes: If you set persistent-state of "Shop" to 0, no role is interrupted.
#> "Shop" means the role here. For the resource of that name, write resource:Shop
callboard what-if estate.toml set Shop property=failover-threshold value=3 --format brief | grep -e '^yes' -e means
#> yes: If you set failover-threshold of "Shop" to 3, no role is interrupted.

## Risks are told for three steps and counted for the others
cat > estate.toml <<'END'
windows-server = '2019'
cluster.dynamic-quorum = 0
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }, { name = 'N5' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Data', type = 'Physical Disk', group = 'Shop' }]
END
callboard what-if estate.toml lose N5 then patch N1 N2 N3 N4 | grep -e 'must not' -e 'such risks'
#> Until N1 and N5 are back, N2, N3 and N4 must not fail: the whole cluster would stop.
#> Until N2 and N5 are back, N1, N3 and N4 must not fail: the whole cluster would stop.
#> Until N3 and N5 are back, N1, N2 and N4 must not fail: the whole cluster would stop.
#> There are such risks at 1 more of the steps (--show risks).

## A coin toss says which of its two outcomes follows
callboard what-if shipped:m2 lose N1 | head -2
#> If N1 loses power, a coin toss decides whether the whole cluster stops. What follows is the lucky case.
#> Role "G" ("App") is offline for 6.6 s and then runs on N2.
callboard what-if shipped:m2 lose N2 | head -2
#> If N2 loses power, a coin toss decides whether the whole cluster stops. What follows is the unlucky case.
#> The whole cluster stops: role "G" ("App") stays offline until somebody acts.

## A cluster without roles can stop too
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > estate.toml
callboard what-if estate.toml lose N1 --format brief | head -1
#> no: If N1 loses power, the whole cluster stops.

## A broken promise is named
{ callboard explain shipped:m3; printf "[[promise]]\ngroup = 'G'\nis = 'Online'\nwithin = '2s'\nafter = 'any-one-loss'\n"; } > estate.toml
callboard what-if estate.toml lose N1 | grep -e '^If' -e promise
#> If N1 loses power, role "G" ("App") is offline for 6.6 s and then runs on N2.
#> Broken promise: G is Online within 2s after losing a node.

## No reason for a lost role is given while the cluster is still changing
callboard what-if shipped:k2d lose N2 --horizon 15s --format brief | without_basis
#> no: If N2 loses power, role "ISG" ("SSIS") stays offline until the cluster brings it back, 26.6 s after the start.
#> Until N2 is back, N1 and the witness must not fail: the whole cluster would stop.
#>    0 s  N2 loses power
#>    5 s  N1 loses contact with N2
#> 11.6 s  N1 wins the witness and keeps quorum
#> 11.6 s  role "ISG" moves to N1
#> 26.6 s  the cluster brings role "ISG" back
#> To do: Bring N2 back.
#> Unknown: how it ends; the cluster is still changing when the simulation stops

## A lost witness share may hang other roles only where it shares their process
take scenarios/estates/ag2w.toml
callboard what-if ag2w.toml witness-loss | grep '^Unknown'
#> Unknown: whether the lost share hangs its health check, which restarts other roles on that node; try `dll-hang` on the witness
sed -i 's/^type = "File Share Witness"/&\nseparate-monitor = 1/' ag2w.toml
callboard what-if ag2w.toml witness-loss | grep -e '^If' -e '^Unknown'
#> If the witness fails, no role is interrupted.

## The health check of SQL Server is unknown before 2012, and only matters when it hangs
estate() {
  cat <<END
windows-server = '2012'
sql-server = '$1'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'DB' }]
resource = [{ name = 'SQL', type = 'SQL Server', group = 'DB', failure-condition-level = 1 }]
END
}
ask() { callboard what-if - "$@" | grep -e '^If' -e '^Unknown'; }
estate 2008 | ask service-hang SQL
#> If "SQL" hangs, role "DB" ("SQL") stays offline until somebody acts.
#> Unknown: whether the cluster detects that "SQL" hangs; callboard does not know the health check of SQL Server 2008
estate 2008 | ask move DB
#> If you move role "DB", role "DB" ("SQL") is offline for 16 s and then runs on N2.
estate 2012 | ask service-hang SQL
#> If "SQL" hangs, role "DB" ("SQL") stays offline until somebody acts.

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
callboard what-if estate.toml move Shop to=N3 | head -2
#> If you move role "Shop" to N3, the cluster refuses, because N3 is not a possible owner of "Data".
#> 1 mistake: "Shop" stays offline if N1 fails, because no node can own role "Shop", because its resources have no possible owner in common (CLU002).

## Each lost role gets the failure of its own resource as the reason
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop', owner-node = 'N1' }, { name = 'Mail', owner-node = 'N2' }]
resource = [
  { name = 'Till', type = 'Physical Disk', group = 'Shop', restart-action = 0 },
  { name = 'Post', type = 'Physical Disk', group = 'Mail', restart-action = 0 },
]
END
callboard what-if estate.toml fail Till then fail Post | grep -e '^If' -e '^Reason'
#> If "Till" fails and "Post" fails, roles "Mail" and "Shop" stay offline until somebody acts.
#> Reason: "Post" fails on N2 (simulated failure).
#> Reason: "Till" fails on N1 (simulated failure).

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
callboard what-if estate.toml lose N1 | grep -e '^If' -e '^Reason' -e '^To do'
#> If N1 loses power, role "Shop" ("IP East" and "SHOP") stays offline until somebody acts.
#> Reason: a role can't run on N2 without an address in that node's subnet.
#> To do: Bring N1 back, then move "Shop" to N1. Simulated: "Shop" is then online.
sed -i 's/^#2//; s/\[IP East\]/& or [IP West]/' estate.toml
callboard what-if estate.toml disk-corrupt Data then lose N1 | grep -e '^If' -e '^Reason' -e '^To do'
#> If "Data" is damaged and N1 loses power, "Data" in "Shop" stays offline until somebody acts.
#> Reason: "Data" fails on N3 (the file system on the disk is damaged).
#> To do: Repair or restore disk "Data", then bring "Shop" online. Simulated: "Shop" is then online; what the damage has destroyed is unknown.

## A client's request is unknown where nobody stated the DCOM access
callboard explain shipped:k2d | sed '/^dcom-access/d' > estate.toml
callboard what-if estate.toml client-list C1 store=file-system --format brief | grep -e '^unknown' -e '^Unknown'
#> unknown: As the cluster is set up, client C1 can list packages in the package folder.
#> Unknown: who has DCOM access on N2; state it as `dcom-access`, or run collect.ps1 (callboard import --collector) on N2, and import the output
callboard what-if estate.toml client-list C1 store=file-system --format json | grep -i dcom
#>         "detail": "dcom-access",
#>       "who has DCOM access on N2; state it as `dcom-access`, or run collect.ps1 (callboard import --collector) on N2, and import the output"
#>               "text": "who has DCOM access on N2"
#>       "DCOM permissions on N2: not stated, so callboard assumes that every user has access"

## A client's request is unknown where the configuration file is
callboard explain shipped:k2d | sed '/^\[\[resource.file/,/^from/d; s/^volumes = \["P:"\]/&\nunknown = ["file"]/' > estate.toml
callboard what-if estate.toml client-list C1 store=file-system --format brief | grep -e '^[a-z-]*:' -e '^Unknown'
#> unknown: As the cluster is set up, it is unknown whether client C1 can list packages in the package folder.
#> Unknown: which configuration "SSIS" reads; add a copy of "P:\SSIS\MsDtsSrvr.ini.xml" to the estate as `file`, or run collect.ps1 (callboard import --collector) on each node, and import the output

## A lost access is told even when another role is lost as well
callboard explain shipped:k2d | sed '0,/^dcom-access.*/s//dcom-access = []/' > estate.toml
callboard what-if estate.toml move ISG then offline SQLG --format brief | head -4
#> no: If you move role "ISG" and you take role "SQLG" offline, role "SQLG" ("SQL Server") stays offline until somebody acts.
#> Reason: for "SQLG", it is set to stay offline (PersistentState 0).
#> Afterwards client C1 can't list packages in the package folder (no DCOM access).
#> Role "ISG" ("SSIS") is offline for 22 s and then runs on N1.

## The status tells when a restart would load another configuration
callboard what-if shipped:k2d file-edit 'P:\SSIS\MsDtsSrvr.ini.xml' --show after | grep -e '^If' -e restart
#> If you delete "P:\SSIS\MsDtsSrvr.ini.xml", no role is interrupted.
#> "SSIS" would load a different configuration at its next restart.
#>   service SSIS Online on N2, P:\SSIS\MsDtsSrvr.ini.xml: ServerName SQLV1, StorePath P:\Packages; a restart loads a different configuration

## `--diff` shows a change of the votes alone
callboard what-if shipped:m3 set N3 property=node-weight value=0 --diff | sed -n '/^what differs/,$p'
#> what differs
#>   quorum   3 votes (N1, N2, N3) -> 1 vote (N2)
#>
#> stable after 0 s

## What the cluster will still do by itself is listed after the end
callboard what-if shipped:k2d fail SSIS then fail SSIS --show after | sed -n '/^stable/,$p'
#> stable after 6 s; next:
#>    1 h 6 s  the cluster tries again to bring SSIS online [wsfc:W-RST-09]

## The section `after` tells of a role that ran on both sides, and of a lost package
callboard what-if shipped:m3 node-hang N1 lasts=60s --show after | grep -e outage -e split
#>   outage  App from 0 s to 6.6 s, for 6.6 s
#>   split   G also runs on N1 from 60 s to 1 min 5.6 s; online on both sides from 60 s
callboard what-if shipped:k2d package-run SSIS package=CleanUp lasts=1h --then lose N2 at=10s --show after | grep ' lost '
#>   lost    package CleanUp, started at 0 s, aborted at 10 s

## The timeline tells the start of a service, unless the file that it reads says so
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'Spooler', start-type = 'Manual' }] }]
group = [{ name = 'Print' }]
resource = [{ name = 'Queue', type = 'Generic Service', group = 'Print', service-name = 'Spooler', state = 'Offline' }]
END
callboard what-if estate.toml online Queue --show timeline | grep Spooler
#>        0 s  N1   service Spooler started: its resource comes online [wsfc:W-GS-02 tension:T14] {7036@N1}
callboard what-if shipped:k2d restart SSIS --show timeline | grep MsDtsServer130
#>        5 s  N2   service MsDtsServer130 stopped: its resource goes offline [wsfc:W-GS-05] {258@N2 259@N2 7036@N2}
#>        5 s  N2   MsDtsServer130 reads P:\SSIS\MsDtsSrvr.ini.xml: ServerName SQLV1, StorePath P:\Packages (the registry points to this file, which the service reads only at startup) [wsfc:W-GS-02 tension:T14]

## Five doubts about the estate are spelled out, and the others counted
{
  printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }]\ngroup = [{ name = 'Shop' }]\n"
  for n in 1 2 3 4 5 6 7; do printf "[[resource]]\nname = 'R$n'\ntype = 'Vendor $n'\ngroup = 'Shop'\n"; done
} > estate.toml
callboard what-if estate.toml pause N2 | grep '^warning'
#> warning: the resource type `Vendor 1` is simulated only as a start time and a stop time
#> warning: the resource type `Vendor 2` is simulated only as a start time and a stop time
#> warning: the resource type `Vendor 3` is simulated only as a start time and a stop time
#> warning: the resource type `Vendor 4` is simulated only as a start time and a stop time
#> warning: the resource type `Vendor 5` is simulated only as a start time and a stop time
#> warning: 2 more; `callboard validate` shows them

## The name of a node is quoted from 32 characters on
for name in NODE-WITH-A-NAME-OF-31-LETTERS1 NODE-WITH-A-NAME-OF-32-LETTERS12; do
  printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = '$name' }]\n" | callboard what-if - pause $name | head -1
done
#> If you pause NODE-WITH-A-NAME-OF-31-LETTERS1, no role is interrupted.
#> If you pause "NODE-WITH-A-NAME-OF-32-LETTERS12", no role is interrupted.

## The limits name the times that were assumed, also where nothing else was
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
callboard what-if estate.toml online Till --show after | grep -e '^If' -e '^Unknown' -e '^stopped'
#> If you bring "Till" online, "Till" does not come online, because it keeps failing, and no threshold ends that.

## A failure after a patch does not read like one during it
callboard what-if shipped:k2 patch N1 --then lose N2 | grep -o '^If [^,]*'
#> If you patch N1 and afterwards N2 loses power
