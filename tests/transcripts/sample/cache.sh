# `sample` reuses what followed a failure; `--run` simulates every step. Both must come to the same.

## A failure at the moment at which the cluster forms comes before its roles start, so the outage goes on
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2012 R2'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', online-time = 0 }]
[rates]
mttf = { fixed = '100h' }
mttr = { fixed = '1h' }
# The cluster forms 60.9 s after each repair, and the third repair ends at 303 h.
failure = [{ do = 'service-kill', target = 'ClusSvc', node = 'N1', mttf = { fixed = '1090860.9s' } }]
END
callboard sample estate.toml --runs 1 --years 0.04 --show causes | sed -n '/^causes/,$p'
#> causes of downtime:
#>   100.0 %  N1: 3 outages of 1 h 1 min on average
callboard sample estate.toml --run 0 --years 0.04 | head -1
#> RESULT  simulated run 0 has 3 h 3 min of downtime in 3 outages, over 14 days 14 h

## A recovery that is under way at the end of a run counts only up to the end
cat > estate.toml <<'END'
windows-server = '2012 R2'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
# The tenth repair ends 30 s before the year does.
rates = { mttf = { fixed = '875h' }, mttr = { fixed = '3597s' } }
END
# 10 x 3,597 s of repair, 9 x 61.9 s to start, and 30 s.
callboard sample estate.toml --runs 1 --shard 0/1 | grep -o '"down":"[0-9]*"'
#> "down":"36557100"

## A failure at the last moment of a run still aborts a package
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cat >> ssis-same-role.toml <<'END'
[rates]
failure = [
  { do = 'dns-loss', mttf = { fixed = '200d' }, mttr = { fixed = '1h' } },
  { do = 'node-power-off', target = 'N1', mttf = { fixed = '365d' }, mttr = '1h' },
]
package-run = [{ target = 'SSIS', package = 'Load', every = '1d', lasts = '1d' }]
END
callboard sample ssis-same-role.toml --runs 1 | labelled Note
#> Note     package runs that are aborted or can't start, per year: 1.0 of Load

## Packages find the service down for as long after many repairs as after the first
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'MsDtsServer130' }] }]
[rates]
mttf = '10h'
mttr = '5min'
package-run = [{ target = 'MsDtsServer130', node = 'N1', package = 'Load', every = '1min', lasts = '20s' }]
END
callboard sample estate.toml --runs 1 --years 0.02 --shard 0/1 | grep -o '"started":"[0-9]*","refused":"[0-9]*"'
#> "started":"10369","refused":"143"
callboard sample estate.toml --run 0 --years 0.02 --show timeline | tail -1
#> Load through MsDtsServer130 on N1: 10369 runs started, 143 could not start, 11 aborted after 110.7 s of work

## Downtime is the same to the millisecond when starts of random length are overtaken by further failures
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
quorum = { quorum-resource = 'Witness' }
group = [{ name = 'Cluster Group' }, { name = 'Data', priority = 'High' }, { name = 'Web' }]
resource = [
  { name = 'Witness', type = 'File Share Witness', group = 'Cluster Group' },
  { name = 'SQL', type = 'SQL Server', group = 'Data', online-time = { uniform = ['10s', '90s'] } },
  { name = 'Site', type = 'Generic Application', group = 'Web' },
]
timings = { node-boot = { uniform = ['1min', '5min'] } }
[rates]
mttf = '2h'
mttr = '5min'
coverage = 0.5
manual-restart = '1h'
failure = [{ do = 'witness-loss', mttf = '5h', mttr = '1h' }]
END
callboard sample estate.toml --runs 1 --years 0.03 --shard 0/1 | grep -o '"down":"[0-9]*"'
#> "down":"224156053"
callboard sample estate.toml --run 0 --years 0.03 --format json | grep -m1 '"down_ms"'
#>   "down_ms": 224156053,

## Downtime is the same to the millisecond when nodes fail faster than roles fail over
cat > estate.toml <<'END'
windows-server = '2012 R2'
node = [{ name = 'N1' }, { name = 'N2' }]
quorum = { quorum-resource = 'Witness' }
group = [{ name = 'Cluster Group' }, { name = 'Web', preferred-owners = ['N2'], auto-failback-type = 1 }]
resource = [
  { name = 'Witness', type = 'File Share Witness', group = 'Cluster Group' },
  { name = 'Site', type = 'Generic Application', group = 'Web', offline-time = { uniform = ['10s', '90s'] } },
]
timings = { node-boot = { uniform = ['1min', '5min'] } }
rates = { mttf = '20min', mttr = '1min' }
END
callboard sample estate.toml --runs 1 --years 0.01 --shard 0/1 | grep -o '"down":"[0-9]*"'
#> "down":"28421908"
callboard sample estate.toml --run 0 --years 0.01 --format json | grep -m1 '"down_ms"'
#>   "down_ms": 28421908,

## A node that fails three times within an hour is quarantined, however often it has failed alone before
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', possible-owners = ['N1'] }]
rates = { failure = [{ do = 'service-kill', target = 'ClusSvc', node = 'N1', mttf = '2h' }] }
END
callboard sample estate.toml --runs 1 --years 0.03 --show statistics | grep '^outage length'
#> outage length: median 17 s, 95 % under 17 s, 99 % under 2 h, longest 2 h
callboard sample estate.toml --runs 1 --years 0.03 --shard 0/1 | grep -o '"down":"[0-9]*"'
#> "down":"45243000"
callboard sample estate.toml --run 0 --years 0.03 --format json | grep -m1 '"down_ms"'
#>   "down_ms": 45243000,
