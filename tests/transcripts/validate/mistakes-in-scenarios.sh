# Every mistake in the head, the script and the expectations of a scenario is reported at its line, with what to do.

## A scenario needs a title and an estate, and its change must be a table
echo "script = []" > a.toml
printf "title = ' '\nestate = 'shipped:bare'\nchange = 'N1'\n" > b.toml
callboard validate a.toml b.toml --format github | grep ^::error | cut -d% -f1
#> ::error file=a.toml,line=1,col=1,title=SYN005 missing-key::the scenario names no estate
#> ::error file=b.toml,line=1,col=1,title=SYN005 missing-key::the scenario has no `title`
#> ::error file=b.toml,line=3,col=10,title=SYN003 wrong-value::`change` must be a table of estate keys, found a string

## A scenario that says `step` for `script` is still read as a scenario
# Tier: thorough
check SYN shipped:bare "step = [{ at = '0s', do = 'witness-loss' }]"
#> Error    SYN002 s.toml:3: unknown key `step`
#> Try      did you mean `script`?

## An estate is not taken for a scenario, nor a scenario for an estate
# Tier: thorough
scenario shipped:bare
echo "windows-server = '2019'" > e.toml
callboard run e.toml
#> error: cannot read `e.toml`: it is not a scenario; to test an estate, use `callboard run SCENARIOS --estate e.toml` or `callboard validate e.toml`
#> [exit 2]
callboard what-if s.toml witness-loss
#> error[SYN005]: `s.toml` is a scenario, not an estate
#>  --> s.toml:1:1
#>   |
#> 1 | title = 'A test'
#>   | ^
#>   |
#>   = help: use the estate file that this scenario refers to
#>   = note: for more, run `callboard explain SYN005`
#>
#> error: fix the errors in `s.toml` first
#> [exit 2]

## A step needs a verb, a time and values that the verb knows
check SYN shipped:k2 <<'END'
script = [
    { at = 'soon', do = 'witness-loss', lasts = 'long' },
    { at = '0s', do = 'node-start', target = 'N1', how = 'quickly' },
    { at = '0s', do = 'node-stop', target = 'N1', how = 'gently' },
    { at = '0s', do = 'resume', target = 'N1', failback = 'later' },
    { at = '0s', do = 'clock', time-of-day = '25:00' },
    { at = '0s', do = 'client-list', target = 'C1', store = 'mdsb' },
    { at = '0s', do = 'set', target = 'SQLH', property = 'priority', value = 1000 },
]
END
#> Error    SYN003 s.toml:4: `soon` is not a duration
#> Try      for example "60s", "1.5s", "15min"
#> Error    SYN003 s.toml:4: `long` is not a duration
#> Try      for example "10min"
#> Error    SYN003 s.toml:5: `quickly` is not a way to start a node
#> Try      one of: normal, force-quorum, prevent-quorum, clear-quarantine
#> Error    SYN003 s.toml:6: `gently` is not a way to stop a node
#> Try      one of: cluster-service, shutdown
#> Error    SYN003 s.toml:7: `later` is not a failback option
#> Try      one of: no, immediate, policy
#> Error    SYN003 s.toml:8: `25:00` is not a time of day
#> Try      use "00:00" to "23:59", or add seconds as in "21:59:59.999"
#> Error    SYN003 s.toml:9: `mdsb` is not a package store
#> Try      did you mean `msdb`?
#> Error    SYN006 s.toml:10: no node, role or resource is named `SQLH`
#> Try      did you mean `SQLG`?
check SYN shipped:k2 "script = [{ at = '0s', target = 'N1' }]" | tail -1
#> Try      say what happens, for example `do = "lose"`

## A cut needs a target or two known sides, and only sides can be cut one way
check SYN shipped:k2 <<'END'
script = [
    { at = '0s', do = 'network-cut' },
    { at = '0s', do = 'network-cut', target = 'N3' },
    { at = '0s', do = 'network-cut', target = 'N1', on = 'Private' },
    { at = '0s', do = 'network-cut', target = 'N1', how = 'one-way' },
    { at = '0s', do = 'network-cut', between = ['N1', 'N2'], how = 'both-ways' },
    { at = '0s', do = 'network-cut', between = ['N1', 'N2', 'N1'] },
    { at = '0s', do = 'network-cut', between = ['N1', 'West'] },
]
END
#> Error    SYN005 s.toml:4: `network-cut` needs the key `target`
#> Try      name a network, a node, or the two sides in `between`
#> Error    SYN006 s.toml:5: no network or node is named `N3`
#> Try      did you mean `N1`?
#> Error    SYN006 s.toml:6: no network is named `Private`
#> Try      known: Cluster Network 1
#> Error    SYN003 s.toml:7: `one-way` does not fit this cut
#> Try      with `between`, `one-way` means that only the first side stops hearing the second
#> Error    SYN003 s.toml:8: `both-ways` does not fit this cut
#> Try      with `between`, `one-way` means that only the first side stops hearing the second
#> Error    SYN003 s.toml:9: `between` names 3 sides
#> Try      name two sides: `between = ["N1", ["N2", "N3"]]`
#> Error    SYN006 s.toml:10: no node or site is named `West`
#> Try      known: N1, N2

## A service is named by its resource, or with a node that has it
check SYN shipped:k2 <<'END'
change.node = [{ name = 'N1', service = [{ name = 'Spooler' }] }]
script = [
    { at = '0s', do = 'service-kill', target = 'Spooler' },
    { at = '0s', do = 'service-kill', target = 'SISS' },
    { at = '0s', do = 'service-hang', target = 'Spooler', node = 'N2' },
]
END
#> Error    SYN005 s.toml:5: `service-kill` needs the key `node`
#> Try      add the node that runs the service, or name its cluster resource instead
#> Error    SYN006 s.toml:6: no resource is named `SISS`
#> Try      did you mean `SSIS`?
#> Error    SYN006 s.toml:7: no service is named `Spooler`
#> Try      known: MsDtsServer130, MSSQLSERVER

## An edit needs a key without a leading backslash, or a full path with a node only if it is local
check SYN shipped:k2 <<'END'
script = [
    { at = '0s', do = 'registry-edit', target = 'N1', key = '\SOFTWARE\Shop' },
    { at = '0s', do = 'file-edit', target = 'S:\a.xml', node = 'N1' },
    { at = '0s', do = 'file-edit', target = 'a.xml' },
]
END
#> Error    SYN003 s.toml:4: the key begins with a backslash
#> Try      write it relative to HKEY_LOCAL_MACHINE
#> Error    SYN003 s.toml:5: a file on shared storage does not belong to a node
#> Try      remove `node`
#> Error    SYN003 s.toml:6: `a.xml` is not the full path of a file
#> Try      start with the drive letter

## A script has at most eight settings
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
END
set -- $(seq 9)
for seconds; do shift && set -- "$@" "do = 'set', target = 'cluster', property = 'quarantine-duration', value = $seconds"; done
check SYN e.toml "$(steps "$@")"
#> Error    SYN008 s.toml:12: the script has more than 8 `set` steps
#> Try      split the scenario

## An expected state must be one that its object can have
check SYN shipped:k2 <<'END'
expect.never = [
    { object = 'SSIS' },
    { object = 'SQLH', state = 'Online' },
    { object = 'SQLG', state = 'Up' },
    { object = 'SQLG', state = 'Online@N3' },
    { object = 'SQLG', state = 'Online (defaults)' },
    { object = 'SSIS', state = 'Online (broken)' },
    { object = 'N1', state = 'Up@N2' },
    { object = 'N1', state = 'Paused (Drained)' },
]
END
#> Error    SYN005 s.toml:4: an expectation of `never` needs an `object` and a `state`
#> Try      see docs/scenario.md
#> Error    SYN006 s.toml:5: no node, role or resource is named `SQLH`
#> Try      did you mean `SQLG`?
#> Error    SYN003 s.toml:6: `Up` is not a valid state for this object
#> Try      one of: Online, PartialOnline, Offline, Failed, Pending
#> Error    SYN006 s.toml:7: no node is named `N3`
#> Try      did you mean `N1`?
#> Error    SYN003 s.toml:8: only a clustered SSIS service has a configuration to check
#> Try      remove the part in parentheses
#> Error    SYN003 s.toml:9: `broken` is not a configuration status
#> Try      one of: wrong configuration, any configuration, as-intended, wrong-file, wrong-values, defaults, default-file, unknown
#> Error    SYN003 s.toml:10: the node state `Up` cannot have an owner node
#> Try      remove the `@` and the name after it
#> Error    SYN003 s.toml:11: `Drained` is not a node status
#> Try      one of: Normal, Isolated, Quarantined, DrainInProgress, DrainCompleted, DrainFailed, AvoidPlacement

## Other expectations need their keys, and names and words that exist
check SYN shipped:k2 <<'END' | grep -v 'see docs'
[expect]
by = [{ object = 'N1', state = 'Up' }]
client = [
    { client = 'C1', verdict = 'allowed' },
    { at = '0s', client = 'C2', verdict = 'alowed' },
]
outage = [
    { from = '0s' },
    { object = 'SISS', from = 'soon' },
    { object = 'SSIS', to = '1s' },
]
event = [{ id = 1135 }]
votes = ['N1', 'N3']
END
#> Error    SYN005 s.toml:4: an expectation of `by` needs either `at` or `within`
#> Error    SYN005 s.toml:6: an expectation of `client` needs `client`, `verdict`, and `store` or `at`
#> Error    SYN006 s.toml:7: no client is named `C2`
#> Try      did you mean `C1`?
#> Error    SYN003 s.toml:7: `alowed` is not a valid value for this key
#> Try      did you mean `allowed`?
#> Error    SYN005 s.toml:10: an expectation of `outage` needs an `object`
#> Error    SYN006 s.toml:11: no resource is named `SISS`
#> Try      did you mean `SSIS`?
#> Error    SYN003 s.toml:11: `soon` is not a duration
#> Try      for example "60s", "1.5s", "15min"
#> Error    SYN005 s.toml:12: an expectation of `outage` needs a `from` with its `to`
#> Error    SYN005 s.toml:14: an expectation of `event` needs an `id` and a `node`
#> Try      for example { id = 1135, node = "N1" }
#> Error    SYN006 s.toml:15: no node is named `N3`
#> Try      did you mean `N1`?

## A node may be called Witness, and is then the one that `votes` means
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'Witness' }]
END
scenario e.toml "expect.votes = ['N1', 'N2', 'witness']"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met

## A choice needs all its keys and a known kind
check SYN shipped:bare "choice = [{ number = 0, what = 'placement' }, { number = 1, what = 'placment', takes = 0 }]"
#> Error    SYN005 s.toml:3: a choice needs `number`, `what` and `takes`
#> Try      see docs/scenario.md
#> Error    SYN003 s.toml:3: no random choice is named `placment`
#> Try      did you mean `placement`?

## The horizon is a time from the last step up to 100 years
# Tier: thorough
for horizon in 1min 59s 100years soon; do
    check SYN shipped:bare "horizon = '$horizon'" "script = [{ at = '1min', do = 'pause', target = 'N1' }]"
done
#> NO ERRORS
#> Error    SYN003 s.toml:3: a step or expectation at 60 s is after the horizon (59 s)
#> Try      set `horizon` to a time after the last step and expectation
#> NO ERRORS
#> Error    SYN003 s.toml:3: `soon` is not a duration
#> Try      for example "10min"

## Healing one network leaves another cut
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }]\nnetwork = [{ name = 'Public' }, { name = 'Private', role = 1 }]\n" > e.toml
callboard what-if e.toml network-cut Public then network-heal on=Private | labelled Verdict Caution Problem Outage
#> YES  the cluster survives if network Public fails and network Private is back
#> Outage   no role is interrupted

## `target` beside `targets` gets a warning
# Tier: thorough
check SYN shipped:k2 "change.rates.failure = [{ do = 'fail', target = 'Nonsense', targets = ['SSIS'], mttf = '1h' }]"
#> Warning  SYN002 s.toml:3: `target` is ignored, because the failure has `targets`
#> Try      put every name into `targets`

## An acknowledgment in small letters is told that it does not apply to an error
# Tier: thorough
check SYN shipped:bare "change.resource = [{ name = 'Files', type = 'Network Name', group = 'G' }]" "change.acknowledge = [{ rule = 'clu016', reason = 'x' }]"
#> Note     SYN012 s.toml:4: the acknowledgment of clu016 does not apply to an error
#> Try      you can acknowledge only warnings; fix the error, or skip the rule with --ignore

## A failure without a rate, a step without a verb and a cut with one side are each named for what they lack
# Tier: thorough
check SYN shipped:k2 <<'END'
change.rates.failure = [{ do = 'fail', target = 'SSIS' }]
script = [{ at = 0, target = 'N1' }, { at = 0, do = 'network-cut', between = ['N1'] }]
expect.by = [{ object = 'N1', state = 'Up', within = 'soon' }]
END
#> Error    SYN005 s.toml:3: the failure `fail SSIS` has no `mttf`
#> Try      set its mean time to failure
#> Error    SYN005 s.toml:4: a step needs the key `do`
#> Try      say what happens, for example `do = "lose"`
#> Error    SYN003 s.toml:4: `between` names only one side
#> Try      name two sides: `between = ["N1", ["N2", "N3"]]`
