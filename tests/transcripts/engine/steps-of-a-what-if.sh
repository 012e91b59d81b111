# When each step of a `what-if` begins, and what the answer makes of the run.

## Steps with times must be given in the order of time
callboard what-if shipped:n3 pause N2 at=20s then pause N3 at=10s
#> error: the step at 10 s is listed after the step at 20 s; list the steps in order of time
#> [exit 2]

## A step with a time can't come before the step in front of it has had its turn
# Tier: thorough
# The move is over at 12 s, so N2 is paused at 13 s.
for at in 5s 12s 14s; do
    callboard what-if shipped:n3 move A to=N2 then pause N2 then pause N3 at=$at --format lines | grep -E '^[^t]|action=pause$'
done
#> error: at 5s the cluster is still recovering from the step before `pause N3 at=5s`; remove its `--at`, or give the step before it an `--at` too
#> [exit 2]
#> error: at 12s the cluster is still recovering from the step before `pause N3 at=12s`; remove its `--at`, or give the step before it an `--at` too
#> [exit 2]
#> t=13000 node=N2 action=pause
#> t=14000 node=N3 action=pause

## Of the overloads of a run, the highest of each node and unit is named, with the resources that cause it
cat > estate.toml <<'END'
windows-server = '2019'
nodes.capacity = { cpu = 8, memory = 64 }
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Sales', preferred-owners = ['N1', 'N2'] }, { name = 'Stock', owner-node = 'N2' }]
resource = [
    { name = 'Orders', type = 'Generic Application', group = 'Sales', load = { cpu = 4 }, online-time = '10s' },
    { name = 'Prices', type = 'Generic Application', group = 'Sales', load = { cpu = 2 }, online-time = '20s' },
    { name = 'Cache', type = 'Generic Application', group = 'Sales', load = { memory = 80 }, online-time = '30s' },
    { name = 'Audit', type = 'Generic Application', group = 'Stock', load = { cpu = 2 }, state = 'Offline' },
    { name = 'Counts', type = 'Generic Application', group = 'Stock', load = { cpu = 6 } },
]
END
callboard what-if estate.toml lose N1 then offline Prices then online Audit | grep -i 'cpu\|memory'
#> Impact   N2 is overloaded: Orders, Prices and Counts need 12 cpu, and its capacity is 8
#>          N1 is overloaded: Cache needs 80 memory, and its capacity is 64
#>          N2 is overloaded: Cache needs 80 memory, and its capacity is 64

## Two outages of a role that touch are one
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'A', type = 'Generic Application', group = 'G' }, { name = 'B', type = 'Generic Application', group = 'G' }]
END
outages() { callboard what-if estate.toml restart A then restart B at=$1 --format json | tr -d ' \n' | grep -o '"role_outages":[^}]*}\(,{[^}]*}\)*'; }
outages 2s
#> "role_outages":[{"role":"G","resources":["A","B"],"from_ms":0,"to_ms":4000}
outages 2001ms
#> "role_outages":[{"role":"G","resources":["A"],"from_ms":0,"to_ms":2000},{"role":"G","resources":["B"],"from_ms":2001,"to_ms":4001}

## One more failure that would bring up a wrong configuration is a risk
# Tier: thorough
key='SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'
callboard what-if shipped:k2 checkpoint-remove SSIS "key=$key" then registry-edit N2 "key=$key" | labelled Verdict Risk
#> YES, BUT  the cluster survives when you run `checkpoint-remove` and you change the registry of N2 only if nothing else fails
#> Risk     afterwards, SSIS would come back with the wrong configuration if N1 failed

## An address is taken for an alternative only where nobody has read the dependencies of its role
# Tier: thorough
estate() {
    cat > estate.toml <<END
windows-server = '2019'
node = [{ name = 'N1', unknown = ['node-weight'] }]
network = [{ name = 'East' }, { name = 'West' }]
group = [{ name = 'Web' }]
resource = [
    { name = 'IP East', type = 'IP Address', group = 'Web', network = 'East' },
    { name = 'IP West', type = 'IP Address', group = 'Web', network = 'West' },
    { name = 'WEB', type = 'Network Name', group = 'Web', $1 },
]
END
    callboard what-if estate.toml offline 'IP West' | labelled Verdict Unknown Caution Problem Cause Outage
}
estate "unknown = ['depends-on']"
#> UNKNOWN  whether you can safely take "IP West" offline
#> Unknown  the dependencies of WEB
#> Caution  this answer assumes Windows defaults for what was not collected
#> Outage   no role is interrupted
estate "depends-on = ['IP East']"
#> NO  do not take "IP West" offline yet
#> Problem  "IP West" in Web stays offline until you act
#> Cause    you took "IP West" offline, and whatever depends on it stops too

## A file on a disk that is offline is refused for that reason
# Tier: thorough
callboard what-if shipped:k2 offline SQLG then file-edit 'S:\SSIS\MsDtsSrvr.ini.xml' | grep refuses
#>          the cluster refuses `file-edit`, because no node has the disk online

## A step with a time does not overtake the step before it that begins at the same second
callboard what-if shipped:n3 move A to=N2 then pause N2 then resume N2 at=13s --format brief
#> error: at 13s the cluster is still recovering from the step before `resume N2 at=13s`; remove its `--at`, or give the step before it an `--at` too
#> [exit 2]
