# What `sweep` says, in each of its formats.

## The counterexample is told from the first fault to the breach, and no further
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', online-time = '10s' }]
promise = [
  { group = 'Web', is = 'Online', within = '0.5s', after = 'any-one-fault' },
  { resource = 'Site', is = 'Online', within = '1min', after = 'any-one-fault' },
]
END
callboard sweep estate.toml --only resources --show promises | sed -n '/^promises/,$p'
#> promises
#>   BROKEN Web is Online within 0.5s after any-one-fault
#>          60 s  fault: fail Site [wsfc:W-HP-05]
#>          60 s  N1 Site Online -> Failed: simulated failure [wsfc:W-HP-05]
#>          60 s  N1 Web Online -> Failed: it follows the state of its resources [wsfc:W-GRP-01]
#>     1 min 0.5 s  N1 Site Failed -> OnlinePending: restart 1 of 1 allowed on this node [wsfc:W-RST-02 wsfc:W-RST-03]
#>     1 min 0.5 s  broken: Web is Pending on N1 [EXP001]
#>   kept   Site is Online within 60s after any-one-fault
#> [exit 1]

## A promise that is broken from the start is said to be, and its counterexample still lists a fault
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web', state = 'Offline' }]
promise = [{ group = 'Web', is = 'Online', after = 'any-one-fault' }]
END
callboard sweep estate.toml --only directory --show promises | sed -n '/^Problem/,/^[^ ]/{/^Problem/p; /^ /p;}; /^promises/,$p'
#> Problem  1 of 1 objective is not met
#>          even without a fault, this objective is missed: Web is Online eventually after one fault
#> promises
#>   BROKEN Web is Online once at rest after any-one-fault
#>          60 s  fault: dns-loss [wsfc:W-NN-01]
#>          60 s  broken: Web is Offline on N1 [EXP001]
#> [exit 1]

## --format lines has a line for each promise, each fault of a counterexample and each outage
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
promise = [
  { group = 'Web', is = 'Online', after = 'any-one-fault' },
  { group = 'Web', is = 'Online', after = 'any-two-faults' },
  { group = 'Web', is = 'Online', after = 'any-losses' },
]
END
callboard sweep estate.toml --only resources --mode settled --format lines | sed 's/ memory=[0-9]*//'
#> promise="Web is Online once at rest after any-one-fault" held=true tried=1
#> promise="Web is Online once at rest after any-two-faults" held=false tried=2
#> t=60000 fault="fail Site" rule=wsfc:W-HP-05 breaks="Web is Online once at rest after any-two-faults"
#> t=61501 fault="fail Site" rule=wsfc:W-HP-05 breaks="Web is Online once at rest after any-two-faults"
#> promise="Web is Online once at rest after any-losses" held=unknown tried=0
#> point="fail Site" resource="Site" outage=1500 wrong=no rule=wsfc:W-HP-05
#> states=2 sequences=2 complete=true
#> [exit 1]

## Faults after which SSIS runs with the wrong configuration come first
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
# Without the checkpoint N2 keeps the configuration that setup installed.
sed -i '/^\[\[checkpoint/,/^key/d; s|k2/n2.reg|k2/default.reg|' ssis-same-role.toml
callboard sweep ssis-same-role.toml --only nodes --show outages | grep -i 'wrong'
#> WEAK POINTS  0 of 4 single faults would leave a role offline, and 2 would leave SSIS with the wrong configuration; other outages end within about 50 s
#> N1 loses power (+1 similar)  SSIS in SQLG  online, wrong configuration
#>   online, wrong configuration: wrong-file SSIS             after node-power-off N1 [wsfc:W-HB-02]
#>   online, wrong configuration: wrong-file SSIS             after node-power-off N1 lasts 1s [wsfc:W-HB-02]

## A wrong configuration on one of the nodes that Windows could pick is found
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
without_engine ssis-same-role.toml
sed -i '/^\[\[checkpoint/,/^key/d' ssis-same-role.toml
cat >> ssis-same-role.toml <<'END'
[[node]]
name = 'N3'
node-id = 3
registry = 'k2/default.reg'
service = [{ name = 'MsDtsServer130', start-type = 'Manual' }]
END
callboard sweep ssis-same-role.toml --only nodes --show outages | grep 'SSIS  *after'
#>   online, wrong configuration: wrong-file SSIS             after node-power-off N1 [wsfc:W-HB-02]
#>   online, wrong configuration: wrong-file SSIS             after node-power-off N1 lasts 1s [wsfc:W-HB-02]

## The command that is suggested names the keys of the fault
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Files' }]
resource = [{ name = 'Disk F', type = 'Physical Disk', group = 'Files' }]
END
callboard sweep estate.toml --only disks | grep what-if
#>            callboard what-if estate.toml disk-path-loss 'Disk F' node=N1

## Three roles are "all 3" only if there is no fourth
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Web' }, { name = 'Mail' }, { name = 'Print' }, { name = 'Fax', owner-node = 'N2' }]
resource = [
  { name = 'Site', type = 'Generic Application', group = 'Web' },
  { name = 'Relay', type = 'Generic Application', group = 'Mail' },
  { name = 'Spooler', type = 'Generic Application', group = 'Print' },
  { name = 'Modem', type = 'Generic Application', group = 'Fax' },
]
END
callboard sweep estate.toml --only nodes --textbook | grep 'N1 loses power'
#> N1 loses power (+1 similar)  Mail, Print and Web  offline for up to about 25 s
sed -i "/Modem/d; s/, { name = 'Fax'.*/]/" estate.toml
callboard sweep estate.toml --only nodes --textbook | grep 'N1 loses power'
#> N1 loses power (+1 similar)  all 3 roles  offline for up to about 25 s

## Sections with nothing to list say so
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
END
callboard sweep estate.toml --only directory --textbook -v | sed '2,/^promises/{/^promises/!d;}; s/ in [0-9]* kB//'
#> SWEPT  0 of 4 single faults would interrupt a role
#> promises
#>   no recovery objectives to test: add [[promise]] to the file
#>
#> outages by fault, longest first
#>   none: no single fault interrupts anything
#>
#> every sequence of up to 1 fault
#>   timing    during each recovery and after it, with typical times and choices
#>   faults    4, of directory
#>   tried     4 sequences, 4 runs
#>   states    1 visited, 0 repeated, 0 equivalent faults skipped
#>   complete  yes
#>
#> not simulated
#>   Kerberos ticket lifetimes, domain trusts for SSIS clients
#>   permissions inside msdb, firewalls, certificate checks
#>   Storage Spaces Direct, Cluster Shared Volumes, virtual machine roles (except the wait for an isolated node)
#>   the time user databases need to recover after SQL Server is online

## Promises that are kept are counted, and one about losses is not tried without them
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
promise = [{ group = 'Web', is = 'Online', after = 'any-faults' }, { group = 'Web', is = 'Online', after = 'any-losses' }]
END
callboard sweep estate.toml --only directory --show promises | grep ' met\|kept\|tried'
#> Result   1 of 2 objectives met; 1 could not be fully tested
#>   kept   Web is Online once at rest after any-faults
#>   not tried (it covers none of these faults) Web is Online once at rest after any-losses

## A sweep that was cut short claims nothing about the faults that it did not try
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
END
callboard sweep estate.toml --only directory --faults 2 --max-states 1 --show outages | grep 'tried\|Caution\|INCOMPLETE'
#> INCOMPLETE  so far, 0 of 4 single faults would interrupt a role
#> Caution  not tested: 9 states or faults beyond the limit
#>   none: no single fault that was tried interrupts anything

## --assumptions names the assumption that decides one promise, though another is always broken
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [{ name = 'Site', type = 'Generic Application', group = 'Web' }]
promise = [
  { group = 'Web', is = 'Online', within = '20s', after = 'any-one-fault' },
  { group = 'Web', is = 'Offline', after = 'any-one-fault' },
]
END
callboard sweep estate.toml --only services --assumptions --show limits | grep -i 'assum\|changes the result'
#> Note     whether the objectives are met depends on the values assumed for cluster-service-restart
#> Simulated from estate.toml; your cluster was not touched. Assumed: 1 default value. More: -v
#> assumed
#>   cluster-service-restart = 15 s: how long Windows waits before it restarts a Cluster service that crashed or lost quorum [wsfc:W-NODE-12]; another value changes the result
#>   3 combinations of assumptions tried
callboard sweep - --only services --assumptions < estate.toml
#> error: cannot read `-`: it is read once for each combination of assumptions: name a file
#> [exit 2]

## What an interrupted sweep left beside its counterexamples is removed and reported, for as many files as there are promises
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
END
sweep() {
  touch .case.toml.a1b2c3d4.callboard-new .case-2.toml.a1b2c3d4.callboard-new .case-3.toml.a1b2c3d4.callboard-new
  callboard sweep estate.toml --only directory --counterexample case.toml | grep interrupted
}
sweep
#> note: an earlier run was interrupted before it changed `case.toml`
printf "[[promise]]\ngroup = 'Web'\nis = 'Offline'\nafter = '%s'\n" any-one-fault any-one-loss >> estate.toml
sweep
#> note: an earlier run was interrupted before it changed `case.toml`
#> note: an earlier run was interrupted before it changed `case-2.toml`

## A sweep that skips a start is incomplete
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Data' }]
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
callboard sweep estate.toml --only directory --max-states 2 --show search | grep '^  tried\|^  complete'
#>   tried     8 sequences, 8 runs
#>   complete  NO; skipped: 1 states or faults beyond the limit
