# `sample --rare`: cycles with more failures than normal, weighted back.

## The estimate for a node that is off for 10 h in 1,010 is near the exact 0.0099
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '1000h', mttr = '10h' }
END
callboard sample estate.toml --rare --runs 8 --threads 1 --show statistics | sed -n '/^estate/,/^downtime/p' | sed 's/  [0-9.]* and [0-9.]*$//'
#> estate (estate.toml): nodes
#> 4921 cycles of failure and repair in 8 runs, seed 0; 4921 of the accelerated cycles had an outage
#>
#>                        mean           95 % between
#> unavailable            0.0098
#> downtime per year      3 days 14 h

## Cycles and plain runs agree on a role that sometimes needs help after a failover
# Tier: thorough
take scenarios/estates/m2w.toml
cat >> m2w.toml <<'END'
[rates]
mttf = '500h'
mttr = '10h'
coverage = 0.5
manual-restart = '2h'
END
callboard sample m2w.toml --rare --runs 2 --threads 1 --show statistics | grep 'cycles\|^downtime'
#> 2000 cycles of failure and repair in 2 runs, seed 0; 1323 of the accelerated cycles had an outage
#> downtime per year      24 h 10 min
callboard sample m2w.toml --runs 8 --years 10 --threads 1 --show statistics | grep '^downtime'
#> downtime per year      21 h 30 min

## Repairs that wait for a crew are part of the cycle
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
rates = { mttf = '500h', mttr = '10h', crews = 1 }
END
callboard sample estate.toml --rare --runs 2 --threads 1 --of quorum --show statistics | grep 'cycles\|^downtime'
#> 2000 cycles of failure and repair in 2 runs, seed 0; 631 of the accelerated cycles had an outage
#> downtime per year      21 h

## A run has fewer cycles where 1,000 would take more than 69 years
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '1year', mttr = '4h' }
END
callboard sample estate.toml --rare --runs 2 --show statistics | grep cycles
#> 149 cycles of failure and repair in 2 runs, seed 0; 149 of the accelerated cycles had an outage

## --precision ends a sample of cycles only when the interval is narrow enough
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '5years', mttr = '4h' }
END
runs() { callboard sample estate.toml --rare --runs 600 --threads 1 --show statistics "$@" | grep cycles; }
runs --precision 10
#> 3798 cycles of failure and repair in 256 runs, seed 0; 3798 of the accelerated cycles had an outage
runs --precision 4
#> 7626 cycles of failure and repair in 512 runs, seed 0; 7626 of the accelerated cycles had an outage

## Cycles without any outage are never precise enough to stop
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { failure = [{ do = 'dns-loss', mttf = '5years', mttr = '1h' }] }
END
callboard sample estate.toml --rare --runs 300 --precision 10 --threads 1 --show statistics | grep cycles
#> Note     no outage in 4486 cycles, so there is no upper bound; raise --runs
#> 4486 cycles of failure and repair in 300 runs, seed 0; 0 of the accelerated cycles had an outage

## Figures from cycles that did not finish come with a warning first
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '100years', mttr = '4h' }
END
callboard sample estate.toml --rare --runs 8 --show statistics | grep -i 'Estimated\|did not finish\|without --rare'
#> UNRELIABLE  do not use these figures: 6 cycles did not finish
#> Result   an estimated 5 min 11 s of downtime a year for a node: 99.99901 % available
#> Next     run it again without --rare, which does not work with these failure rates
#> 6 cycles did not finish: do not use these figures

## --rare refuses failure times that are not exponential, and failback windows
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
rates = { mttf = { uniform = ['100h', '900h'] }, mttr = '4h' }
END
callboard sample estate.toml --rare
#> error: invalid `--rare`: it needs every `mttf` to be exponential
#> [exit 2]
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Web', preferred-owners = ['N1'], auto-failback-type = 1, failback-window-start = 22, failback-window-end = 2 }]
rates = { mttf = '500h', mttr = '4h' }
END
callboard sample estate.toml --rare --runs 2
#> error: invalid `--rare`: it does not work with failback windows, which depend on the time of day
#> [exit 2]

## One run is too few for an estimate from cycles
# Tier: thorough
callboard sample shipped:k2d-rates --rare --runs 1 | tail -1
#> [exit 2]

## Crashes that need no repair belong to the cycle of the next failure that does
cat > estate.toml <<'END'
windows-server = '2012 R2'
node = [{ name = 'N1' }]
[rates]
mttf = '1000h'
mttr = '10h'
failure = [{ do = 'service-kill', target = 'ClusSvc', node = 'N1', mttf = '500h' }]
END
callboard sample estate.toml --rare --runs 2 --threads 1 --of quorum --show statistics | grep 'cycles\|^downtime'
#> 1254 cycles of failure and repair in 2 runs, seed 0; 1254 of the accelerated cycles had an outage
#> downtime per year      3 days 15 h

## Cycles without an outage do not prove that there is none
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
[rates]
failure = [
  { do = 'dns-loss', mttf = '2h', mttr = '1h' },
  { name = 'fire', do = 'node-power-off', target = 'N1', mttf = '130years', mttr = '30d' },
]
END
callboard sample estate.toml --rare --runs 4 | labelled Verdict Result Outage Note
#> SAMPLED  an estimated 0 s of downtime a year for a node: 100 % available
#> Note     no outage in 4000 cycles, so there is no upper bound; raise --runs

## `--rare` warns of its figures where no failure has a repair
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
rates = { failure = [{ do = 'fail', target = 'Site', mttf = '30d' }] }
END
callboard sample estate.toml --rare --runs 4 | labelled Verdict Result Outage Note
#> UNRELIABLE  do not use these figures: 8 cycles did not finish
#> Result   an estimated 31.3 s of downtime a year for Web: 99.999901 % available
#> Note     the 95 % confidence interval is 0 s to 72.9 s

## --rare with one run says that it needs two
# Tier: thorough
callboard sample shipped:k2d-rates --rare --runs 1
#> error: invalid `--runs`: `--rare` needs 2 or more
#> [exit 2]
