# Recurring packages in `sample`: which runs are aborted, and which cannot start.

## Aborted package runs and those that could not start are counted for each year
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
# One run of Load is always under way, and SSIS is down for 8 h twice a year.
cat >> ssis-same-role.toml <<'END'
[rates]
failure = [{ name = 'site', do = 'node-power-off', targets = ['N1', 'N2'], mttf = { fixed = '150d' }, mttr = { fixed = '8h' } }]
package-run = [{ target = 'SSIS', package = 'Load', every = '2h', lasts = '2h' }]
END
callboard sample ssis-same-role.toml --runs 3 --threads 1 --show packages | grep -i 'package\|Load\|aborted'
#> Note     package runs that are aborted or can't start, per year: 10 of Load
#> package runs per year; nothing restarts an aborted package:
#>   Load through SSIS: 4372.0000 runs; 8.0000 more could not start
#>     aborted: 2.0000 runs (95 % between 2.0000 and 2.0000), after 2 h 19 min of work

## Shards add up their packages to what one process finds
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cat >> ssis-same-role.toml <<'END'
[rates]
failure = [{ name = 'site', do = 'node-power-off', targets = ['N1', 'N2'], mttf = '60d', mttr = '8h' }]
package-run = [
  { target = 'SSIS', package = 'Load', every = '6h', lasts = { uniform = ['1h', '9h'] } },
  { target = 'SSIS', package = 'Export', every = { exponential = '1d' }, lasts = '10h' },
]
END
for shard in 0/2 1/2; do callboard sample ssis-same-role.toml --runs 4 --shard $shard; done > parts.json
callboard merge parts.json --show packages | tail -5 | tee merged
#> package runs per year; nothing restarts an aborted package:
#>   Load through SSIS: 1452.7500 runs; 7.2500 more could not start
#>     aborted: 5.2500 runs (95 % between 3.7284 and 6.7716), after 16 h 16 min of work
#>   Export through SSIS: 367.0000 runs; 2.5000 more could not start
#>     aborted: 2.2500 runs (95 % between 0 and 4.6340), after 14 h 19 min of work
callboard sample ssis-same-role.toml --runs 4 --show packages | tail -5 | cmp - merged

## The timeline of a run shows each package that is aborted or finds the service down
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cat >> ssis-same-role.toml <<'END'
[rates]
failure = [{ do = 'node-power-off', target = 'N1', mttf = { fixed = '1h' }, mttr = { fixed = '1h' } }]
package-run = [{ target = 'SSIS', package = 'Load', every = '20s', lasts = '30s' }]
END
callboard sample ssis-same-role.toml --run 0 --years 0.0002 --show timeline | grep 'Load\|SSIS .*-> Online'
#>        1 h  N1   package Load interrupted: its process stopped, and packages do not restart automatically
#>   1 h 3.598 s       package-run Load refused: the service is not running
#>   1 h 23.598 s       package-run Load refused: the service is not running
#>   1 h 41.332 s  N2   SQL Server Agent, SSIS Offline -> OnlinePending: its dependencies are online
#>   1 h 46.332 s  N2   SQL Server Agent, SSIS OnlinePending -> Online: took 5 s
#> Load through SSIS: 314 runs started, 2 could not start, 1 aborted after 16.4 s of work

## A package that ends as the service stops has finished
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cat >> ssis-same-role.toml <<'END'
[rates]
failure = [{ do = 'service-kill', target = 'SSIS', mttf = { fixed = '600s' } }]
package-run = [{ target = 'SSIS', package = 'Load', every = { uniform = ['100s', '100s'] }, lasts = '200s' }]
END
# The runs of 400 s, 500 s and 600 s meet the crash at 600 s: the first has just ended, the last has just begun.
callboard sample ssis-same-role.toml --run 0 --years 0.00003 --show timeline | grep Load
#>     10 min  N1   package Load interrupted: its process stopped, and packages do not restart automatically
#>     10 min  N1   package Load interrupted: its process stopped, and packages do not restart automatically
#> Load through SSIS: 9 runs started, 0 could not start, 2 aborted after 100 s of work

## A package that ends as its service stops has finished, also when another service stopped while it ran
take scenarios/estates/ssis-not-clustered.toml scenarios/estates/stand-alone
cat >> ssis-not-clustered.toml <<'END'
[rates]
failure = [
  { do = 'service-kill', target = 'MsDtsServer130', node = 'N2', mttf = { fixed = '550s' } },
  { do = 'service-kill', target = 'MsDtsServer130', node = 'N1', mttf = { fixed = '600s' } },
]
package-run = [{ target = 'MsDtsServer130', node = 'N1', package = 'Load', every = { uniform = ['250s', '250s'] }, lasts = '100s' }]
END
callboard sample ssis-not-clustered.toml --run 0 --years 0.00003 --show timeline | grep Load
#>   12 min 30 s       package-run Load refused: the service is not running
#> Load through MsDtsServer130 on N1: 2 runs started, 1 could not start, 0 aborted after 0 s of work

## Packages of a service outside the cluster stop only with their own node
take scenarios/estates/ssis-not-clustered.toml scenarios/estates/stand-alone
cat >> ssis-not-clustered.toml <<'END'
[rates]
failure = [{ do = 'node-power-off', target = 'N1', mttf = { fixed = '600h' }, mttr = { fixed = '10h' } }]
package-run = [
  { target = 'MsDtsServer130', node = 'N1', package = 'Load', every = { uniform = ['4h', '4h'] }, lasts = '6h' },
  { target = 'MsDtsServer130', node = 'N2', package = 'Export', every = { uniform = ['4h', '4h'] }, lasts = '6h' },
]
END
callboard sample ssis-not-clustered.toml --run 0 --years 0.1 --show timeline | grep through
#> Load through MsDtsServer130 on N1: 217 runs started, 2 could not start, 2 aborted after 4 h of work
#> Export through MsDtsServer130 on N2: 219 runs started, 0 could not start, 0 aborted after 0 s of work

## A run with too much to show stops, and says where
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cat >> ssis-same-role.toml <<'END'
[rates]
failure = [{ name = 'site', do = 'node-power-off', targets = ['N1', 'N2'], mttf = { fixed = '1h' }, mttr = { fixed = '3d' } }]
package-run = [{ target = 'SSIS', package = 'Poll', every = '1s', lasts = '1s' }]
END
callboard sample ssis-same-role.toml --run 0 --years 0.1 | grep INCOMPLETE
#> RESULT  INCOMPLETE: simulated run 0 has 3 days of downtime in 1 outage, over 3 days 1 h
#> INCOMPLETE: stopped at 73h 1m 46.9s, after 200039 records; a run shows at most 200000
# The service is still down at the end.
callboard sample ssis-same-role.toml --run 0 --years 0.008 | grep INCOMPLETE
#> RESULT  INCOMPLETE: simulated run 0 has 2 days 21 h of downtime in 1 outage, over 2 days 22 h
#> INCOMPLETE: stopped at 70h 4m 48s, after 200015 records; a run shows at most 200000

## Packages that never meet an outage are reported as 0
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'MsDtsServer130' }] }]
[rates]
failure = [{ do = 'dns-loss', mttf = '100d', mttr = '1h' }]
package-run = [{ target = 'MsDtsServer130', node = 'N1', package = 'Load', every = '1d', lasts = '1h' }]
END
callboard sample estate.toml --runs 1 | labelled Note
#> Note     package runs that are aborted or can't start, per year: 0 of Load
