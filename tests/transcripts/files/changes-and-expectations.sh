# How a scenario's `[change]` is laid over its estate, and what it may expect of an estate that Windows would refuse.

## Entries of a change apply in order, also to an entry that the change itself added or removed
# Tier: thorough
cat > scenario.toml <<'END'
title = 'A role is added and changed, and another is replaced'
estate = 'shipped:bare'
change.group = [
  { name = 'H', owner-node = 'N1', unset = ['priority'] },
  { name = 'H', owner-node = 'N2' },
  { name = 'G', owner-node = 'N9' },
  { name = 'G', remove = true },
  { name = 'G', owner-node = 'N2' },
]
change.resource = [
  { name = 'Disk G', type = 'Physical Disk', group = 'G' },
  { name = 'Disk H', type = 'Physical Disk', group = 'H' },
]
expect.final = { G = 'Online@N2', H = 'Online@N2' }
END
callboard run scenario.toml | head -1
#> PASS  A role is added and changed, and another is replaced: 2 of 2 expectations met

## A list that mixes tables and names replaces the estate's, and the name is refused at its place
# Tier: thorough
cat > scenario.toml <<'END'
title = 'A third node'
estate = 'shipped:bare'
change.node = [{ name = 'N1' }, 'N3']
END
callboard validate scenario.toml | labelled Error | grep SYN
#> Error    SYN003 scenario.toml:3: expected a table, found a string
#>          SYN006 shipped:bare:28: no node is named `N2`

## A scenario about a refused estate passes only if it asks for no run
with() {
  cat > scenario.toml <<END
title = 'A disk cannot depend on itself'
estate = 'shipped:bare'
change.resource = [{ name = 'Witness', depends-on = ['Witness'] }]
expect.validate = ['CLU001']
$1
END
  callboard run scenario.toml | head -1
}
with ''
#> PASS  A disk cannot depend on itself: 1 of 1 expectation met
with "script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]"
#> FAIL  Windows would reject this cluster; 1 of 2 expectations not met in `A disk cannot depend on itself`
with "expect.final = { N1 = 'Up' }"
#> FAIL  Windows would reject this cluster; 1 of 2 expectations not met in `A disk cannot depend on itself`
with "expect.by = [{ object = 'N1', state = 'Up', within = '1s' }]"
#> FAIL  Windows would reject this cluster; 1 of 2 expectations not met in `A disk cannot depend on itself`
with "expect.event = [{ id = 1135, node = 'N1' }]"
#> FAIL  Windows would reject this cluster; 1 of 2 expectations not met in `A disk cannot depend on itself`
with "expect.votes = ['N1']"
#> FAIL  Windows would reject this cluster; 1 of 2 expectations not met in `A disk cannot depend on itself`
