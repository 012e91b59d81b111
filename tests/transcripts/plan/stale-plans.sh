# Which differences between a plan and a fresh export make the plan stale.

## A setting of the plan fits its old or its new value, and must have been read
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G', priority = 1000, failover-period = 1 }]
END
sed 's/1000, failover-period = 1/3000, failover-period = 2/' now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
with() { sed "$1" now.toml > export.toml; shift; callboard apply plan.json --current export.toml "$@"; }
with 's/period = 1/period = 2/' | labelled Problem Note | head -n 1
#> Note     the export matches the plan; next is step 1 of 1: Set FailoverPeriod and Priority of G
with "s/priority.* 1 /unknown = ['priority', 'failover-period'] /"
#> STALE  the export does not show how far the plan has come
#>
#> Problem  FailoverPeriod of G: should be 1, is not read
#>          Priority of G: should be 1000, is not read
#>
#> Next     run collect.ps1 on each node, and pass the folder to `--current`
#> The plan was simulated again; your cluster was not touched.
#> [exit 3]
with "s/priority.* 1 /unknown = ['priority'], failover-period = 9 /" --format json | sed -n '/"message"/p; /"differences"/,/^  ]/p'
#>   "message": "The cluster has changed since the plan was made.\nFailoverPeriod of G: should be 1, is 9\nPriority of G: should be 1000, is not read",
#>   "differences": [
#>     {
#>       "setting": "FailoverPeriod of G",
#>       "expected": "1",
#>       "found": "9"
#>     },
#>     {
#>       "setting": "Priority of G",
#>       "expected": "1000",
#>       "found": "not read"
#>     }
#>   ],

## A command line that differs is not shown, and one that the export lacks is none unless it was not read
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G', command-line = 'app -p old' }]
END
sed 's/-p old/-p new/' now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
with() { sed "$1" now.toml > export.toml; callboard apply plan.json --current export.toml; }
with 's/-p old/-p other/'
#> STALE  the cluster has changed since the plan was made
#>
#> Problem  CommandLine of App: differs; it may hold a password, and is not shown
#>
#> Next     do not run it; review the differences, and make a new plan
#> The plan was simulated again; your cluster was not touched.
#> [exit 3]
with "s/, command-line = '[^']*'//" | head -n 1
#> STALE  the cluster has changed since the plan was made
with "s/command-line = '[^']*'/unknown = ['command-line']/" | head -n 1
#> STALE  the export does not show how far the plan has come

## What else both tell must be the same, but for the owner of a role that the plan leaves alone
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [
    { name = 'G', owner-node = 'N1', priority = 1000 },
    { name = 'Files', owner-node = 'N1', failover-period = 1 },
    { name = 'VM', resiliency-period = 10 },
]
resource = [
    { name = 'Disk', type = 'Physical Disk', group = 'Files', unknown = ['pending-timeout'] },
    { name = 'Guest', type = 'Virtual Machine', group = 'VM' },
]
END
sed s/1000/3000/ now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
with() { sed "$1" now.toml > export.toml; callboard apply plan.json --current export.toml | grep -e matches -e should; }
with "/'Files', owner/s/N1/N2/; s/failover-period = 1/unknown = ['failover-period'], resiliency-period = 20/"
with "s/unknown = \['pending-timeout'\]/pending-timeout = 1000/"
#> Note     the export matches the plan; next is step 1 of 1: Set Priority of G to 3000
#> Note     the export matches the plan; next is step 1 of 1: Set Priority of G to 3000
with "s/owner-node = 'N1'/owner-node = 'N2'/; s/period = 1/period = 2/; s/unknown = [^}]*/state = 'Offline' /"
#> Problem  FailoverPeriod of Files: should be 1, is 2
#>          Owner node of G: should be N1, is N2
#>          ResiliencyPeriod of VM: should be 10, is 20
#>          State of Disk: should be Online, is Offline
# What is new is named once, without each of its settings.
with "s/{ name = 'N2' }/&, { name = 'N3', node-weight = 0 }/; s/^group = \[/&{ name = 'Extra', priority = 0 },/" | grep -v -e Possible -e nodes
#>          Node N3: should be none, is Up
#>          Role Extra: should be none, is present

## A role that the plan has added may have other defaults than the rehearsal
# Tier: thorough
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1' }]" > now.toml
{ cat now.toml; echo "group = [{ name = 'G' }]"; } > new.toml
{ cat now.toml; echo "group = [{ name = 'G', failover-period = 1 }]"; } > export.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
callboard apply plan.json --current export.toml | labelled Problem Note | head -n 1
#> Note     the export matches the plan; next is step 1 of 1: Create the role G on N1

## The nodes of a network count only if the export lists all nodes and networks
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
network = [{ name = 'LAN' }, { name = 'Backup', nodes = ['N1'] }]
group = [{ name = 'G', priority = 1000 }]
END
sed s/1000/3000/ now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
sed "s/\['N1'\]/['N2']/" now.toml > export.toml
callboard apply plan.json --current export.toml
#> STALE  the cluster has changed since the plan was made
#>
#> Problem  The setting nodes of the network Backup: should be N1, is N2
#>
#> Next     do not run it; review the differences, and make a new plan
#> The plan was simulated again; your cluster was not touched.
#> [exit 3]
echo "unknown = ['network']" >> export.toml
callboard apply plan.json --current export.toml | labelled Problem Note | head -n 1
#> Note     the export matches the plan; next is step 1 of 1: Set Priority of G to 3000

## No export tells whether a node was updated, or whether a folder is missing
# Tier: thorough
callboard plan shipped:m2w --change patch --update KB1 -o plan.json > /dev/null
callboard apply plan.json --current shipped:m2w | labelled Problem Note | head -n 1
#> Note     the export matches the plan; next is step 1 of 6: Drain N2
take scenarios/estates/m2w.toml
sed '/^name = "N1"/a state = "Paused"' m2w.toml | sed '/^owner-node/s/N1/N2/' > export.toml
callboard apply plan.json --current export.toml | labelled Problem Note | head -n 1
#> Note         the export matches the plan; next is step 5 of 6: Install KB1 on N1 and restart
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', folder = [{ path = 'C:\Kept' }, { path = 'C:\Old', grant = [] }] }]
END
sed 's/Old/New/' now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
sed "s/{ path = 'C:.Kept' }, //" new.toml > export.toml
callboard apply plan.json --current export.toml | labelled Problem Note | head -n 1
#> Note     the export matches the plan; next is step 2 of 2: Delete the empty folder C:\Old on N1

## An export without the services of a node says nothing of their accounts
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'Web', account = 'CONTOSO\web' }, { name = 'Agent', account = 'CONTOSO\agent' }] }]
group = [{ name = 'G', priority = 1000 }]
END
sed s/1000/3000/ now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
with() { sed "$1" now.toml > export.toml; callboard apply plan.json --current export.toml | labelled Problem Note | head -n 1; }
with "s/service = .*/unknown = ['service'] }]/"
#> Note     the export matches the plan; next is step 1 of 1: Set Priority of G to 3000
with s/agent/other/
#> Problem  Account of Agent on N1: should be CONTOSO\agent, is CONTOSO\other

## An export that lacks the restart policy of a resource does not show its default delay
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G' }]
END
sed "/^resource/s/ }/, restart-delay = 100 }/" now.toml > new.toml
sed "/^resource/s/ }/, unknown = ['restart-action'] }/" now.toml > export.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
callboard apply plan.json --current export.toml
#> STALE  the export does not show how far the plan has come
#>
#> Problem  RestartDelay of Disk: should be 500, is not read
#>
#> Next     run collect.ps1 on each node, and pass the folder to `--current`
#> The plan was simulated again; your cluster was not touched.
#> [exit 3]

## A failed resource is not called Offline, and a replica goes by its name
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
sql-server = '2019'
quorum.quorum-resource = 'Witness'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Cluster Group' }, { name = 'Sales', owner-node = 'N1', priority = 1000 }]
resource = [
  { name = 'Witness', type = 'File Share Witness', group = 'Cluster Group', state = 'Online' },
  { name = 'Sales', type = 'SQL Server Availability Group', group = 'Sales' },
]
replica = [
  { availability-group = 'Sales', replica-server-name = 'N1', availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'AUTOMATIC' },
  { availability-group = 'Sales', replica-server-name = 'N2', availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'AUTOMATIC' },
]
END
sed s/1000/3000/ now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
with() { sed "$1" now.toml > export.toml; callboard apply plan.json --current export.toml | labelled Problem; }
with s/Online/Failed/
#> Problem  State of Witness: should be Online, is Failed
#>          new since the plan: the witness Witness is not online, so it has no vote
with s/Online/Offline/
#> Problem  State of Witness: should be Online, is Offline
#>          new since the plan: the witness Witness is not online, so it has no vote
with "/server-name = 'N2'/s/AUTOMATIC/MANUAL/"
#> Problem  Replica N2 of Sales: should be SYNCHRONOUS_COMMIT and AUTOMATIC, is SYNCHRONOUS_COMMIT and MANUAL
with "/server-name = 'N2'/d"
#> Problem  Replica N2 of Sales: should be present, is missing
#>          new since the plan: the group has no second replica
