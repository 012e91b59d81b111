# When things break and are repaired in `sample`: crews, failures that overlap, and the end of a run.

## One crew repairs one node after the other, and is free again afterwards
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
rates = { mttf = { fixed = '100h' }, mttr = { fixed = '10h' }, crews = 1 }
END
steps() { callboard sample estate.toml --run 0 --years 0.028 --show timeline | grep 'node-power-off\|node-start'; }
steps
#>      100 h  N1   node-power-off N1
#>      100 h  N2   node-power-off N2
#>      100 h  N3   node-power-off N3
#>      110 h  N1   node-start N1
#>      120 h  N2   node-start N2
#>      130 h  N3   node-start N3
#>      210 h  N1   node-power-off N1
#>      220 h  N1   node-start N1
#>      220 h  N2   node-power-off N2
#>      230 h  N2   node-start N2
#>      230 h  N3   node-power-off N3
#>      240 h  N3   node-start N3
sed -i 's/crews = 1/crews = 2/' estate.toml
steps
#>      100 h  N1   node-power-off N1
#>      100 h  N2   node-power-off N2
#>      100 h  N3   node-power-off N3
#>      110 h  N1   node-start N1
#>      110 h  N2   node-start N2
#>      120 h  N3   node-start N3
#>      210 h  N1   node-power-off N1
#>      210 h  N2   node-power-off N2
#>      220 h  N1   node-start N1
#>      220 h  N2   node-start N2
#>      220 h  N3   node-power-off N3
#>      230 h  N3   node-start N3

## Two crews are still two after they have been idle
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
[rates]
crews = 2
failure = [{ do = 'node-power-off', targets = ['N1', 'N2', 'N3'], mttf = { fixed = '100h' }, mttr = { fixed = '10h' }, repair = 'each' }]
END
callboard sample estate.toml --run 0 --years 0.028 --show timeline | grep 'node-start'
#>      110 h  N1   node-start N1
#>      110 h  N2   node-start N2
#>      120 h  N3   node-start N3
#>      210 h  N1   node-start N1
#>      210 h  N2   node-start N2
#>      220 h  N3   node-start N3

## A node that is down for two reasons fails once, and starts when both are repaired
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
[rates]
failure = [
  { name = 'board', do = 'node-power-off', target = 'N1', mttf = { fixed = '100h' }, mttr = { fixed = '10h' } },
  { name = 'rack', do = 'node-power-off', targets = ['N1', 'N2'], mttf = { fixed = '105h' }, mttr = { fixed = '20h' } },
]
END
callboard sample estate.toml --run 0 --years 0.02 --show timeline | grep 'node-power-off\|node-start'
#>      100 h  N1   node-power-off N1
#>      105 h  N2   node-power-off N2
#>      125 h  N1   node-start N1
#>      125 h  N2   node-start N2

## A failure with separate repairs skips what is down, and what it broke cannot fail again by itself
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
[rates]
failure = [
  { name = 'board 1', do = 'node-power-off', target = 'N1', mttf = { fixed = '100h' }, mttr = { fixed = '10h' } },
  { name = 'surge', do = 'node-power-off', targets = ['N1', 'N2'], mttf = { fixed = '105h' }, mttr = { fixed = '20h' }, repair = 'each' },
  { name = 'board 2', do = 'node-power-off', target = 'N2', mttf = { fixed = '115h' }, mttr = { fixed = '40h' } },
]
END
callboard sample estate.toml --run 0 --years 0.02 --show timeline | grep 'node-power-off\|node-start'
#>      100 h  N1   node-power-off N1
#>      105 h  N2   node-power-off N2
#>      110 h  N1   node-start N1
#>      125 h  N2   node-start N2

## A failure with a joint repair also holds a node that waits for a repair of its own
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
[rates]
failure = [
  { name = 'surge', do = 'node-power-off', targets = ['N1'], mttf = { fixed = '100h' }, mttr = { fixed = '10h' }, repair = 'each' },
  { name = 'rack', do = 'node-power-off', targets = ['N1', 'N2'], mttf = { fixed = '105h' }, mttr = { fixed = '20h' } },
]
END
callboard sample estate.toml --run 0 --years 0.02 --show timeline | grep 'node-power-off\|node-start'
#>      100 h  N1   node-power-off N1
#>      105 h  N2   node-power-off N2
#>      125 h  N1   node-start N1
#>      125 h  N2   node-start N2

## A failure that needs no repair recurs, whatever `repair` says
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
rates = { failure = [{ do = 'fail', target = 'Site', mttf = { fixed = '100d' }, repair = 'each' }] }
END
callboard sample estate.toml --run 0 | head -1
#> RESULT  simulated run 0 has 4.5 s of downtime in 3 outages, over 365 days

## A failure at the last moment of a run is part of it, and an outage is cut at the end
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = { fixed = '365d' }, mttr = { fixed = '10d' } }
END
callboard sample estate.toml --run 0 --show timeline | grep 'node-power-off\|^downtime'
#>     8760 h  N1   node-power-off N1
#> downtime 0 s in 0 outages
sed -i 's/365d/364d/' estate.toml
callboard sample estate.toml --run 0 --show timeline | grep 'node-power-off\|^downtime'
#>     8736 h  N1   node-power-off N1
#> downtime 24 h in 1 outage
