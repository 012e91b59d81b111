# `compare`: what it says about its own measurements.

## Of many client computers the first eight are named
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
add() { for number; do printf "[[client]]\nname = 'C$number'\ncomputer = 'WS$number'\ngroups = ['CONTOSO\\\\OPS']\n" >> ssis-same-role.toml; done; }
named() { callboard compare ssis-same-role.toml shipped:k2d --format json | grep -m1 '"what": ".*C1'; }
add 2 3 4 5 6 7 8
named
#>             "what": "client computer C1, C2, C3, C4, C5, C6, C7, C8",
add 9 10
named
#>             "what": "client computer C1, C10, C2, C3, C4, C5, C6, C7 and 2 more",

## A client computer and DCOM permissions that the estate lacks are assumed, and listed
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/^\[\[client/,/^groups/d; /^dcom-access/d' ssis-same-role.toml
callboard compare ssis-same-role.toml shipped:k2d --show measurements | grep -m1 'made with.*client computer'
#>     made with client computer = the estate has none outside the cluster, so callboard added one (assumed); DCOM permissions = not stated, so callboard assumes that every user has access (assumed); disk-challenge-wait = 6000 (assumed)

## The notes say which instances and SSIS services were not measured
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
notes() { callboard compare ssis-same-role.toml shipped:k2d --show measurements | grep '^note'; }
cat >> ssis-same-role.toml <<'END'
[[group]]
name = 'Test'
[[resource]]
name = 'SQL Test'
type = 'SQL Server'
group = 'Test'
instance-name = 'TEST'
[[resource]]
name = 'SSIS Test'
type = 'Generic Service'
group = 'Test'
service-name = 'MsDtsServer140'
END
notes
#> note: same: compared for SQL Server only, not for SQL Test
#> note: same: SSIS Test also run SSIS and were not measured

## An SSIS service that names no instance is measured with the nearest one, and the notes say so
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'MsDtsServer130' }] }, { name = 'N2' }]
group = [{ name = 'Data' }]
resource = [{ name = 'SQL', type = 'SQL Server', group = 'Data' }]
END
callboard compare shipped:k2 shipped:k2d estate.toml --show measurements | grep '^note\|not a cluster resource, so it stays'
#> note: standalone: callboard assumes that SSIS serves the msdb of SQL, the only SQL Server instance
#> note: standalone: this estate runs Windows Server 2019 and the first runs 2012 R2, so their defaults can differ
#> note: standalone: SQL Server takes 15 s/1 s to come online/go offline, but 20 s/10 s in the first estate, so the times are not comparable
#>   standalone  cannot be moved: the service is not a cluster resource, so it stays on N1
sed -i "s/^resource = \[/&{ name = 'SQL Test', type = 'SQL Server', group = 'Data', instance-name = 'TEST' }, /" estate.toml
callboard compare shipped:k2 shipped:k2d estate.toml --show measurements | grep '^note'
#> note: standalone: compared for SQL only, not for SQL Test
#> note: standalone: this estate runs Windows Server 2019 and the first runs 2012 R2, so their defaults can differ
#> note: standalone: SQL Server takes 15 s/1 s to come online/go offline, but 20 s/10 s in the first estate, so the times are not comparable

## The conditions say whether SQL Server failed over, and whether it ran without SSIS
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
conditions() { callboard compare ssis-same-role.toml shipped:k2d --show measurements | sed -n '/^4 /,/^  different/p' | grep '^    - .*appl'; }
conditions
#>     - does not apply in reverse: when SSIS fails once, SQL Server runs for 5.5 s without it
#>     - applies when a restart on the same node fixes the failure
# SQL Server is not restarted where it fails, and SSIS is back at once.
sed -i "s/^packages = \[\"LoadSales\"\]/restart-threshold = 0/; s/^service-name.*/&\nrestart-delay = 0\nonline-time = 0/" ssis-same-role.toml
conditions
#>     - applies when SQL Server fails over to N2, not when it restarts on the same node

## A small package is counted in whole KB, rounded up
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
printf "[transfer]\npackage-size = 1025\nlink-speed = '1Gbps'\nround-trips = 10\nround-trip-time = 1\n" >> ssis-own-role.toml
callboard compare shipped:k2 ssis-own-role.toml | grep KB
#> Network traffic per package           none       2 KB

## Sixteen figures of one run are shown, and further ones are left to the JSON
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
without_engine ssis-same-role.toml
add() { for number; do printf "[[node]]\nname = 'N$number'\nnode-id = $number\nservice = [{ name = 'MsDtsServer130' }]\n" >> ssis-same-role.toml; done; }
last() { callboard compare ssis-same-role.toml shipped:k2d --show measurements | grep -m1 'moves the role of SSIS: ' | sed 's/.*; //'; }
add $(seq 3 17)
last
#> to N17 52 s
add 18
last
#> more with `--format json`

## A row that was made with no stated or assumed value has no "made with" line
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'MsDtsServer130' }], dcom-access = ['Everyone'] }]
group = [{ name = 'Data' }]
resource = [{ name = 'SQL', type = 'SQL Server', group = 'Data' }]
client = [{ name = 'C1', connects-to = 'N1' }]
END
callboard compare shipped:k2 shipped:k2d estate.toml --show measurements | sed -n '/^1 /,/^2 /p' | sed -n '/^  standalone/,/^$/p'
#>   standalone  unavailable: connect ok: the SQL Server specified in the service configuration is not present or is not available
#>               before: client computer C1 unavailable; node of both N1 unavailable
#>               after the loss of N1: client computer C1 unavailable (connect unavailable: no server answers at the name typed in Management Studio)
#>     - stays the same after the loss of any one node
#>

## A run that takes too many steps after the loss of a node is noted
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'MsDtsServer130' }, { name = 'Backup' }] }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Data', failover-threshold = 100 }]
# Only N1 has the service of the agent, and each other node restarts it very often.
resource = [
  { name = 'SQL', type = 'SQL Server', group = 'Data' },
  { name = 'Agent', type = 'Generic Service', group = 'Data', service-name = 'Backup', online-time = 1, restart-delay = 1, restart-threshold = 10000 },
]
END
callboard compare shipped:k2 shipped:k2d estate.toml --show measurements | grep '^note.*stopped'
#> note: standalone: a run was stopped because the cluster kept changing state, so its result is unknown

## Without a capacity, compare does not say that no node is overloaded
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/^name = "SQL Server"$/a load = { cpu = 4 }' ssis-same-role.toml
callboard compare ssis-same-role.toml shipped:k2d -v | grep -E '^Node overload|no node is overloaded' | uniq
#> Node overload in normal operation     unknown (assumed)  no load stated
