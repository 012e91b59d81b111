# `sample --shard` and `merge`: what fits together, and when the result is incomplete.

## A sample is incomplete while a shard is missing or was interrupted
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '1000h', mttr = '4h' }
END
for part in 0 1; do callboard sample estate.toml --runs 4 --shard $part/2 > part$part.json; done
merge() { callboard merge "$@" --show statistics | grep 'INCOMPLETE\|runs\? of'; }
merge part0.json part1.json
#> 4 runs of a year each, seed 0
merge part1.json
#> INCOMPLETE  an estimated 39 h 46 min of downtime a year for a node: 99.55 % available
#> 2 runs of a year each, seed 0
#> INCOMPLETE: stopped early; the figures cover only the finished runs
sed 's/"complete":true/"complete":false/' part1.json > interrupted.json
merge part0.json interrupted.json
#> INCOMPLETE  an estimated 2 days 3 h of downtime a year for a node: 99.42 % available
#> 4 runs of a year each, seed 0
#> INCOMPLETE: stopped early; the figures cover only the finished runs

## A missing shard is missed even if it had no run to simulate
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '1000h', mttr = '4h' }
END
for part in 0 1 2; do callboard sample estate.toml --runs 2 --shard $part/3 > part$part.json; done
grep -o '"lives":[0-9]*' part?.json
#> part0.json:"lives":0
#> part1.json:"lives":1
#> part2.json:"lives":1
callboard merge $(grep -L '"lives":0' part?.json) | grep INCOMPLETE
#> INCOMPLETE  an estimated 2 days 13 h of downtime a year for a node: 99.30 % available
callboard merge part?.json | labelled Verdict Result Outage Note
#> SAMPLED  an estimated 2 days 13 h of downtime a year for a node: 99.30 % available
#> Outage   about 10 outages a year, with a median of 4 h 57 min; the longest in 2.0 simulated years lasted 19 h 8 min
callboard merge $(grep -l '"lives":0' part?.json)
#> error: no runs of `estate.toml` were simulated: set `--runs` to 1 or more
#> [exit 2]

## Shards that hold fewer runs than were asked for are incomplete, whatever they say
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '1000h', mttr = '4h' }
END
callboard sample estate.toml --runs 4 --shard 0/1 | sed 's/"runs":4/"runs":5/' > part.json
callboard merge part.json | grep INCOMPLETE
#> INCOMPLETE  an estimated 2 days 3 h of downtime a year for a node: 99.42 % available

## Shards without an outage can be merged
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = { fixed = '2years' }, mttr = '4h' }
END
for part in 0 1; do callboard sample estate.toml --runs 4 --shard $part/2; done > parts.json
callboard merge parts.json | labelled Verdict Result Outage Note
#> SAMPLED  an estimated 0 s of downtime a year for a node: 100 % available
#> Outage   no outage in 4.0 simulated years; to find rarer ones, raise --runs or use --rare
sed '2s/"longest":0/"longest":5000/' parts.json > edited.json
callboard merge edited.json
#> error: cannot read `edited.json`: entry 2: its figures contradict each other
#> [exit 2]

## What does not belong to the sample is named
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '1000h', mttr = '4h' }
END
callboard sample estate.toml --runs 3 --shard 0/3 > part0.json
callboard sample estate.toml --runs 3 --shard 2/3 --seed 7 > part2.json
callboard merge part0.json part2.json
#> error: cannot read `part2.json`: shard 2/3 belongs to a different sample than shard 0/3
#> [exit 2]
cp part0.json copy.json
callboard merge part0.json copy.json
#> error: cannot read `copy.json`: shard 0/3 is there twice
#> [exit 2]
{ cat part0.json; echo 'slurmstepd: job cancelled'; } > log.json
callboard merge log.json
#> error: cannot read `log.json`: entry 2 is not what `sample --shard` writes: expected value at line 1 column 1
#> [exit 2]
: > empty.json
callboard merge empty.json
#> error: no shard in `empty.json`
#> [exit 4]

## A shard whose runs have no length is refused
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = { fixed = '2years' }, mttr = '4h' }
END
callboard sample estate.toml --runs 2 --shard 0/1 | sed 's/"length_ms":[0-9]*/"length_ms":0/' > part.json
callboard merge part.json | tail -1
#> [exit 2]

## A shard of another version is called that
# Tier: thorough
callboard sample shipped:k2d-rates --runs 2 --threads 1 --shard 0/1 | sed 's|shard/1|shard/2|' > shard.json
callboard merge shard.json
#> error: cannot read `shard.json`: entry 1 is `shard/2`, and this version reads `shard/1`
#> [exit 2]
