# What `sample` counts as downtime, and how it says so. Fixed rates make the right figures easy to work out.

## With --any only the time counts in which all the roles are down together
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Blue' }, { name = 'Green' }]
resource = [
  { name = 'Blue site', type = 'Generic Application', group = 'Blue', online-time = '20s' },
  { name = 'Green site', type = 'Generic Application', group = 'Green', online-time = '50s' },
]
[rates]
failure = [
  { do = 'fail', target = 'Blue site', mttf = { fixed = '200d' } },
  { do = 'fail', target = 'Green site', mttf = { fixed = '200d' } },
]
END
callboard sample estate.toml --runs 1 --of Blue,Green | head -1
#> SAMPLED  an estimated 50.5 s of downtime a year for Blue or Green: 99.99984 % available
callboard sample estate.toml --runs 1 --of Blue,Green --any | head -1
#> SAMPLED  an estimated 20.5 s of downtime a year for Blue and Green at once: 99.999935 % available

## The cluster is down while it has no quorum, and a node while its machine is off
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
[rates]
failure = [
  { do = 'node-power-off', target = 'N3', mttf = { fixed = '200d' }, mttr = { fixed = '30h' } },
  { name = 'rack', do = 'node-power-off', targets = ['N1', 'N2'], mttf = { fixed = '300d' }, mttr = { fixed = '3h' } },
]
END
callboard sample estate.toml --runs 1 --of quorum | head -1
#> SAMPLED  an estimated 3 h 1 min of downtime a year for the cluster: 99.966 % available
callboard sample estate.toml --runs 1 --of nodes | head -1
#> SAMPLED  an estimated 12 h 1 min of downtime a year for a node: 99.86 % available

## Without --of, empty roles and roles that are switched off are left out, and more than three are not listed
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }, { name = 'Mail' }, { name = 'Print' }, { name = 'Fax' }, { name = 'Available Storage' }]
resource = [
  { name = 'Site', type = 'Generic Application', group = 'Web' },
  { name = 'Relay', type = 'Generic Application', group = 'Mail' },
  { name = 'Spooler', type = 'Generic Application', group = 'Print' },
  { name = 'Modem', type = 'Generic Application', group = 'Fax', state = 'Offline' },
]
rates = { mttf = { fixed = '200d' }, mttr = { fixed = '4h' } }
END
callboard sample estate.toml --runs 1 | head -1
#> SAMPLED  an estimated 4 h 1 min of downtime a year for Mail, Print or Web: 99.954 % available; however, Modem of role Fax is already offline
sed -i "s/, state = 'Offline'//" estate.toml
callboard sample estate.toml --runs 1 | head -1
#> SAMPLED  an estimated 4 h 1 min of downtime a year in which at least one role is offline: 99.954 % available

## Where every role is switched off, they are down from the start
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Fax' }, { name = 'Available Storage' }]
resource = [{ name = 'Modem', type = 'Generic Application', group = 'Fax', state = 'Offline' }]
rates = { mttf = { fixed = '200d' }, mttr = { fixed = '4h' } }
END
callboard sample estate.toml --runs 1 | without_next
#> SAMPLED  an estimated 365 days of downtime a year for Fax: 0.0 % available; however, Modem of role Fax is already offline
#> Outage   about 1.0 outages a year, with a median of 365 days; the longest in 1.0 simulated years lasted 365 days
#> Note     Warning: already broken: "Modem" of role "Fax" is offline.
#> WHAT FAILS                  SHARE OF DOWNTIME  OUTAGES A YEAR  AVERAGE LENGTH
#> not working from the start  100 %              1.0             365 days

## SSIS that is online with the wrong configuration is down, and that time is shown apart
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
# Without the checkpoint N2 keeps the configuration that setup installed.
sed -i '/^\[\[checkpoint/,/^key/d; s|k2/n2.reg|k2/default.reg|' ssis-same-role.toml
cat >> ssis-same-role.toml <<'END'
[rates]
failure = [{ do = 'node-power-off', target = 'N1', mttf = { fixed = '292d' }, mttr = { fixed = '1h' } }]
END
callboard sample ssis-same-role.toml --runs 1 --show statistics | grep 'downtime a year\|wrong configuration'
#> SAMPLED  an estimated 73 days of downtime a year for SQLG: 80.0 % available
#> Note     for 73 days a year, SSIS is online with the wrong configuration, which counts as downtime
#> wrong configuration    0.2000 of the time: online with the wrong configuration
callboard sample ssis-same-role.toml --runs 1 --of SSIS,'SQL Server' --any | head -1
#> SAMPLED  an estimated 41.3 s of downtime a year for SSIS and "SQL Server" at once: 99.99987 % available

## With --any, a wrong configuration shows when nothing else is left to serve
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/^\[\[checkpoint/,/^key/d; s|k2/n2.reg|k2/default.reg|' ssis-same-role.toml
cat >> ssis-same-role.toml <<'END'
[[resource]]
name = 'Old loader'
type = 'Generic Application'
group = 'SQLG'
state = 'Offline'
[rates]
failure = [{ do = 'node-power-off', target = 'N1', mttf = { fixed = '292d' }, mttr = { fixed = '1h' } }]
END
callboard sample ssis-same-role.toml --runs 1 --of SSIS,'Old loader' --any | grep 'downtime a year\|wrong configuration'
#> SAMPLED  an estimated 73 days of downtime a year for SSIS and "Old loader" at once: 80.0 % available; however, "Old loader" of role SQLG is already offline
#> Note     for 73 days a year, SSIS is online with the wrong configuration, which counts as downtime

## A failure that costs no time is no outage
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', restart-delay = 0, online-time = 0 }]
rates = { failure = [{ do = 'fail', target = 'Site', mttf = { fixed = '100d' } }] }
END
callboard sample estate.toml --runs 10 --show statistics --show causes
#> SAMPLED  an estimated 0 s of downtime a year for Web: 100 % available
#>
#> Outage   no outage in 10 simulated years; to find rarer ones, raise --runs or use --rare
#>
#> Next     nothing to do
#> Simulated from the failure rates in estate.toml, not measured. Planned work, and faults without a rate, are not included. More: -v
#>
#> estate (estate.toml): Web
#> 10 runs of a year each, seed 0
#>
#>                        mean           95 % between
#> available              100.000000 %   72.246720 % and 100.000000 %
#> unavailable            0              0 and 0.2775
#> runs with an outage    0.000000 %     0.000000 % and 27.753280 %
#> outages a year         0
#> downtime per year      0 s
#>
#> no outage was seen

## Small figures are written with an exponent, and the length of a run in years
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
rates = { failure = [{ do = 'fail', target = 'Site', mttf = { fixed = '100d' } }] }
END
callboard sample estate.toml --runs 2 --years 2 --show statistics --show causes | sed -n '/^estate/,$p'
#> estate (estate.toml): Web
#> 2 runs of 2 years each, seed 0
#>
#>                        mean           95 % between
#> available              99.999983 %    99.999983 % and 99.999983 %
#> unavailable            1.665e-7       1.665e-7 and 1.665e-7
#> runs with an outage    100.000000 %   34.238023 % and 100.000000 %
#> outages a year         3.5000
#> downtime per year      5.3 s
#>
#> outage length: median 1.5 s, 95 % under 1.5 s, 99 % under 1.5 s, longest 1.5 s
#>
#> causes of downtime:
#>   100.0 %  fail Site: 14 outages of 1.5 s on average

## A run needs a length from one millisecond to 139 years
# Tier: thorough
sample() { callboard sample shipped:k2d-rates "$@" | head -2; }
sample --years 0
#> error: invalid `--years`: write the length of a run, such as 1 or 0.5
#> [exit 2]
sample --years inf
#> error: invalid `--years`: write the length of a run, such as 1 or 0.5
#> [exit 2]
sample --years 140
#> error: invalid `--years`: a run is at most 139 years; ask for more `--runs`
#> [exit 2]
sample --runs 0
#> error: no runs of `shipped:estates/ssis-with-rates.toml` were simulated: set `--runs` to 1 or more
#> [exit 2]

## --precision stops at the first check at which the interval is narrow enough
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = '1000h', mttr = '4h' }
END
runs() { callboard sample estate.toml --runs 1500 --threads 1 --show statistics "$@" | grep 'runs of\|^unavailable\|INCOMPLETE\|error'; }
runs --precision 10
#> 256 runs of a year each, seed 0
#> unavailable            0.0042         0.0039 and 0.0044
runs --precision 5%
#> 512 runs of a year each, seed 0
#> unavailable            0.0040         0.0039 and 0.0042
runs --precision 0
#> 1500 runs of a year each, seed 0
#> unavailable            0.0040         0.0039 and 0.0041
runs --precision=-1
#> error: invalid value '-1' for '--precision <PERCENT>': write a percentage, such as 5

## No outage at all is never precise enough to stop
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = { fixed = '2years' }, mttr = '4h' }
END
callboard sample estate.toml --runs 600 --threads 1 --precision 50 | labelled Verdict Result Outage Note
#> SAMPLED  an estimated 0 s of downtime a year for a node: 100 % available
#> Outage   no outage in 600 simulated years; to find rarer ones, raise --runs or use --rare

## Runs that all come to the same are precise enough even for --precision 0
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
rates = { mttf = { fixed = '200d' }, mttr = { fixed = '4h' } }
END
callboard sample estate.toml --runs 600 --threads 1 --precision 0 --show statistics | grep 'runs of'
#> 256 runs of a year each, seed 0

## Every outage counts, even where one run has more than 70,000
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2012 R2'
node = [{ name = 'N1' }]
rates = { mttf = { fixed = '110min' }, mttr = { fixed = '10min' } }
END
# 16 years of 4,380 rounds of two hours.
callboard sample estate.toml --runs 1 --years 16 --show causes | tail -1
#>   100.0 %  N1: 70080 outages of 11 min on average

## One run of --of nodes has the downtime that the statistics give
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
rates = { mttf = { fixed = '200d' }, mttr = { fixed = '2h' } }
END
callboard sample estate.toml --run 0 --of nodes | head -4
#> RESULT  simulated run 0 has 2 h 1 min of downtime in 1 outage, over 365 days
#>
#> CAUSE  OUTAGE
#> N2     2 h 1 min

## A name that looks like a list or a keyword stays one name
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Sales and HR' }, { name = 'Red or Blue' }, { name = 'nodes' }]
resource = [
  { name = 'A', type = 'Generic Application', group = 'Sales and HR' },
  { name = 'B', type = 'Generic Application', group = 'Red or Blue' },
  { name = 'C', type = 'Generic Application', group = 'nodes' },
]
[rates]
failure = [{ do = 'fail', target = 'A', mttf = { fixed = '200d' } }]
END
subject() { callboard sample estate.toml --runs 1 "$@" | sed -n '1s/.* a year \(.*\): .*/\1/p'; }
subject --of 'Sales and HR'
#> for "Sales and HR"
subject --of 'Red or Blue,A' --any
#> for "Red or Blue" and A at once
subject
#> for "nodes", "Red or Blue" or "Sales and HR"

## A spare disk is no role
# Tier: thorough
cat > spare.toml <<'END'
windows-server = "2022"
quorum = { quorum-resource = "Witness" }
rates = { mttf = "4000h", mttr = "4h" }
node = [{ name = "N1" }, { name = "N2" }]
group = [
  { name = "Cluster Group", owner-node = "N1" },
  { name = "Ledger", owner-node = "N1" },
  { name = "Available Storage", owner-node = "N2", persistent-state = 0 },
]
resource = [
  { name = "Witness", type = "Physical Disk", group = "Cluster Group" },
  { name = "Data", type = "Physical Disk", group = "Ledger" },
  { name = "SQL Server", type = "SQL Server", group = "Ledger", depends-on = ["Data"] },
  { name = "Cluster Disk 4", type = "Physical Disk", group = "Available Storage", persistent-state = 1, state = "Online" },
]
END
callboard sample spare.toml --runs 5 | labelled Verdict
callboard sample spare.toml --runs 5 --of Ledger | labelled Verdict
callboard sweep spare.toml --only disks | labelled Verdict Table
#> SAMPLED  an estimated 15 min 7 s of downtime a year for Ledger: 99.9971 % available
#> SAMPLED  an estimated 15 min 7 s of downtime a year for Ledger: 99.9971 % available
#> WEAK POINTS  2 of 21 single faults would leave a role offline; other outages end within about 20 s
#> IF                                      ROLES   RESULT
#> all nodes lose Data (+1 similar)        Ledger  offline until repaired
#> N1 loses its path to Data (+2 similar)  Ledger  offline for about 20 s
