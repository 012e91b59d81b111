# When `sweep` finds a promise kept or broken, and which faults it tries.

## Of the faults that break a promise, the one that breaks it earliest is shown
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', possible-owners = ['N1'], restart-action = 0 }]
promise = [{ group = 'Web', is = 'Online', after = 'any-one-fault' }]
END
# The loss of N1 is tried first, but the cluster is stable only once it has noticed.
callboard sweep estate.toml --only nodes,resources | labelled Problem
#> Problem  1 of 1 objective is not met
#>          if Site fails, this objective is missed: Web is Online eventually after one fault

## A retry that is due exactly at the limit of a promise is in time
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', restart-action = 1, restart-threshold = 0, retry-period-on-failure = '20min', online-time = 0 }]
promise = [
  { resource = 'Site', is = 'Online', within = '20min', after = 'any-one-fault' },
  { resource = 'Site', is = 'Online', within = '1199s', after = 'any-one-fault' },
  { resource = 'Site', is = 'Failed', within = '20min', after = 'any-one-fault' },
]
END
callboard sweep estate.toml --only resources --show promises | grep 'kept \|BROKEN\|MISSED'
#> OBJECTIVE MISSED  0 of 1 single fault would leave a role offline; the longest downtime is about 20 min
#>   kept   Site is Online within 1200s after any-one-fault
#>   BROKEN Site is Online within 1199s after any-one-fault
#>   BROKEN Site is Failed within 1200s after any-one-fault

## A promise without a limit is judged once, while one with a limit waits for a retry
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', restart-action = 1, restart-threshold = 0 }]
promise = [
  { resource = 'Site', is = 'Failed', after = 'any-one-fault' },
  { resource = 'Site', is = 'Online', within = '2h', after = 'any-one-fault' },
]
END
callboard sweep estate.toml --only resources --show promises --show outages | grep 'kept \|BROKEN\|after fail'
#>   kept   Site is Failed once at rest after any-one-fault
#>   kept   Site is Online within 2h 0m 0s after any-one-fault
#>   1 h, until a retry       Site             after fail Site [wsfc:W-HP-05]

## A promise that one fault breaks is shown once, with that fault alone
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', possible-owners = ['N1'] }]
promise = [{ group = 'Web', is = 'Online', after = 'any-two-losses' }]
END
callboard sweep estate.toml --only nodes --mode settled | labelled Problem Next
#> Problem  1 of 1 objective is not met
#>          if N1 loses power, this objective is missed: Web is Online eventually after losing two nodes
#> Next     start with the first missed objective:
#>            callboard what-if estate.toml node-power-off N1

## A network that the cluster does not use is not cut, nor a node that has the name of a network
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'Backup' }]
network = [{ name = 'Public' }, { name = 'BACKUP', role = 0 }]
END
# Public and N1, each for good and for 1 s.
callboard sweep estate.toml --only networks --show search | grep '^  faults'
#>   faults    4, of networks

## A retry that begins in the first minute is over before the first fault
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Data' }]
promise = [{ resource = 'SQL', is = 'Online', after = 'any-one-fault' }]
[[resource]]
name = 'SQL'
type = 'SQL Server'
group = 'Data'
system-state = 'error'
restart-action = 1
restart-threshold = 0
restart-period = '10s'
retry-period-on-failure = '50s'
online-time = { uniform = ['10s', '20s'] }
END
callboard sweep estate.toml --only directory --textbook --show promises | grep '  fault:'
#>     1 min 15.001 s  fault: dns-loss [wsfc:W-NN-01]
# Each length of that retry is a start of its own, and --max-states limits them.
callboard sweep estate.toml --only directory --show search | grep '^  tried\|^  complete'
#>   tried     12 sequences, 12 runs
#>   complete  yes
callboard sweep estate.toml --only directory --max-states 2 --show search | grep '^  tried'
#>   tried     8 sequences, 8 runs

## A fault after which a resource restarts without end leaves its role offline
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Files' }]
# Its restarts are forgotten faster than it fails.
resource = [{ name = 'Disk F', type = 'Physical Disk', group = 'Files', restart-period = '1s' }]
END
callboard sweep estate.toml --only disks --textbook | labelled Verdict
#> WEAK POINTS  3 of 5 single faults would leave a role offline; other outages end within about 7 s

## A resource that restarts without end even without a fault does not stop the sweep
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Data' }]
resource = [{ name = 'SQL', type = 'SQL Server', group = 'Data', system-state = 'error', restart-period = '1s' }]
END
callboard sweep estate.toml --only directory --textbook | labelled Verdict
#> WEAK POINTS  4 of 4 single faults would leave a role offline

## --max-states also limits the random outcomes of one fault, and the result says so
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', online-time = { uniform = ['2s', '10s'] } }]
promise = [{ group = 'Web', is = 'Online', within = '1min', after = 'any-one-fault' }]
END
callboard sweep estate.toml --only resources --max-states 2 | labelled Verdict Caution Result
#> INCOMPLETE  so far, 0 of 1 single fault would leave a role offline; the longest downtime is about 7 s
#> Caution  not tested: 1 faults with random outcomes that were skipped
#> Result   0 of 1 objective met; 1 could not be fully tested
callboard sweep estate.toml --only resources --max-states 3 | labelled Verdict Caution Result
#> SWEPT  0 of 1 single fault would leave a role offline; the longest downtime is about 15 s
#> Result   the objective is met, for the faults that it names

## Two faults during a recovery of random length come to the same on any number of threads
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Web' }]
resource = [
  { name = 'Cache', type = 'Generic Application', group = 'Web', online-time = { uniform = ['2s', '10s'] } },
  { name = 'Site', type = 'Generic Application', group = 'Web', depends-on = ['Cache'], online-time = { uniform = ['1s', '3s'] } },
]
promise = [{ group = 'Web', is = 'Online', within = '40s', after = 'any-two-faults' }]
END
sweep() { callboard sweep estate.toml --only resources --show search --threads $1 | sed 's/ in [0-9]* kB//'; }
sweep 1 | tee one | grep ' met\|^  [^ ]'
#> Result   the objective is met, for the faults that it names
#>   timing    during each recovery and after it, with every random outcome
#>   faults    2, of resources
#>   tried     110 sequences, 762 runs
#>   states    64 visited, 52 repeated, 0 equivalent faults skipped
#>   complete  yes
sweep 2 | cmp - one

## An estate with more than 60,000 faults is refused, short interruptions included
# Tier: thorough
estate() {
  echo "windows-server = '2019'"
  printf "[[node]]\nname = 'N%s'\n" $(seq 64)
  printf "[[group]]\nname = 'Files'\n"
  printf "[[resource]]\nname = 'Disk %s'\ntype = 'Physical Disk'\ngroup = 'Files'\n" $(seq $1)
}
# Each disk has 66 faults, and 65 of them can also be short.
estate 910 > estate.toml
callboard sweep estate.toml --only disks --faults 2
#> error: `estate.toml` has 119210 possible faults, and the limit is 60000: choose some with --only
#> [exit 2]
estate 459 > estate.toml
callboard sweep estate.toml --only disks --faults 2
#> error: `estate.toml` has 60129 possible faults, and the limit is 60000: choose some with --only
#> [exit 2]

## The advice begins with the fault that breaks a promise, although another fault needs a person
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Files' }, { name = 'Web' }]
resource = [
  { name = 'Disk F', type = 'Physical Disk', group = 'Files' },
  { name = 'Site', type = 'Generic Application', group = 'Web', online-time = '50s' },
]
promise = [{ group = 'Web', is = 'Online', within = '10s', after = 'any-one-fault' }]
END
callboard sweep estate.toml --only disks,resources | labelled 'To do' Try Next
#> To do    review the first fault that needs manual recovery:
#>            callboard what-if estate.toml disk-path-loss 'Disk F' node=N1
#> Next     start with the first missed objective:
#>            callboard what-if estate.toml fail Site
# No fault is to blame for a promise that is broken from the start.
sed -i "s/is = 'Online'/is = 'Offline'/" estate.toml
callboard sweep estate.toml --only disks,resources | labelled 'To do' Try Next
#> Next     review the first fault that needs manual recovery:
#>            callboard what-if estate.toml disk-path-loss 'Disk F' node=N1
