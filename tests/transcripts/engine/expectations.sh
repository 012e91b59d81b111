# How `run` judges expectations and promises, and how it follows `[[choice]]`.

## A state holds from the moment it begins up to, but not at, the moment it ends
cat > scenario.toml <<'END'
title = 'The application goes offline from 10 s to 12 s'
estate = 'shipped:n3'
script = [{ at = '10s', do = 'offline', target = 'a1' }]
expect.by = [
    { object = 'a1', state = 'OfflinePending', within = '9.999s' },
    { object = 'a1', state = 'OfflinePending', within = '10s' },
    { object = 'a1', state = 'OfflinePending', within = '11.999s' },
    { object = 'a1', state = 'OfflinePending', within = '12s' },
]
END
callboard run scenario.toml --show expectations | sed -n '/^expect/,$p'
#> expectations
#>   NOT MET by: a1 is OfflinePending within 9.999s (seen from 10 s to 12 s)
#>   met     by: a1 is OfflinePending within 10s
#>   met     by: a1 is OfflinePending within 11.999s
#>   NOT MET by: a1 is OfflinePending within 12s (seen from 10 s to 12 s)
#> [exit 1]

## An expectation about a client needs the request, the connection and the answer of the KDC to be right
# Tier: thorough
cat > scenario.toml <<'END'
title = 'The double hop is refused'
estate = 'shipped:k2d'
change.directory.account = [{ name = 'dba', user-account-control = ['ACCOUNTDISABLE'] }]
script = [{ at = '0s', do = 'client-list', target = 'C1', store = 'msdb' }]
expect.validate = ['DEL001']
expect.client = [
    { at = '0s', client = 'C1', verdict = 'denied-double-hop', connect = 'ok', kdc = 'refused' },
    { at = '0s', client = 'C1', verdict = 'denied-double-hop', connect = 'denied-dcom' },
    { at = '0s', client = 'C1', verdict = 'denied-double-hop', kdc = 'allowed' },
    { at = '0s', client = 'C1', verdict = 'allowed', store = 'file-system' },
]
END
callboard run scenario.toml --show expectations | sed -n '/^expect/,$p'
#> expectations
#>   met     validate: DEL001
#>   met     client: C1 at 0s is denied-double-hop, connect ok, KDC refused
#>   NOT MET client: C1 at 0s is denied-double-hop, connect denied-dcom (connect ok, denied-double-hop: SSIS cannot pass the user's credentials to SQL Server on another server (double hop))
#>   NOT MET client: C1 at 0s is denied-double-hop, KDC allowed (connect ok, denied-double-hop: SSIS cannot pass the user's credentials to SQL Server on another server (double hop); KDC: KDC_ERR_CLIENT_REVOKED)
#>   NOT MET client: C1 at 0s is allowed (the script has no such request)
#> [exit 1]

## The KDC has a say on one machine only if it turns the user away
# Tier: thorough
cat > scenario.toml <<'END'
title = 'A disabled user gets no ticket'
estate = 'shipped:k2'
change.directory.account = [{ name = 'dba', user-account-control = ['ACCOUNTDISABLE'] }]
script = [{ at = '0s', do = 'client-list', target = 'C1', store = 'msdb' }]
expect.client = [{ at = '0s', client = 'C1', verdict = 'allowed', kdc = 'not-asked' }]
END
callboard run scenario.toml --show expectations | grep 'KDC' | tail -1
#>   NOT MET client: C1 at 0s is allowed, KDC not-asked (connect ok, denied-logon: Windows refuses the user's logon; KDC: KDC_ERR_CLIENT_REVOKED)

## A promise about a role can name a node or another state, and one about an empty role is about its state
cat > scenario.toml <<'END'
title = 'The role fails over to N2'
estate = 'shipped:n3'
change.group = [{ name = 'Empty', owner-node = 'N3' }]
change.promise = [
    { group = 'A', is = 'Online@N2', after = 'any-one-loss' },
    { group = 'A', is = 'Online@N3', after = 'any-one-loss' },
    { group = 'A', is = 'Offline', after = 'any-one-loss' },
    { group = 'Empty', is = 'Online', after = 'any-one-loss' },
]
script = [{ at = '0s', do = 'offline', target = 'Empty' }, { at = '0s', do = 'node-power-off', target = 'N1' }]
expect.promises = 'kept'
END
callboard run scenario.toml --show expectations | sed -n '/^expect/,$p'
#> expectations
#>   met     promise: A is Online on N2 once at rest after any-one-loss
#>   NOT MET promise: A is Online on N3 once at rest after any-one-loss (broken at 15.6 s: A is Online on N2)
#>   NOT MET promise: A is Offline once at rest after any-one-loss (broken at 15.6 s: A is Online on N2)
#>   NOT MET promise: Empty is Online once at rest after any-one-loss (broken at 15.6 s: Empty is Offline on N3)
#> [exit 1]

## A broken promise names only the conditions that are not met
cat > scenario.toml <<'END'
title = 'SSIS is online, but of no use for msdb'
estate = 'shipped:k2d'
change.promise = [{ client = 'C1', can = 'list-msdb', resource = 'SSIS', is = 'Online', after = 'any-one-loss' }]
script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]
expect = { validate = ['DEL001'], promises = 'kept' }
END
callboard run scenario.toml --show expectations | grep 'promise:' | tail -1
#>   NOT MET promise: SSIS is Online and C1 can list-msdb once at rest after any-one-loss (broken at 46.6 s: request of C1: denied, because SSIS cannot pass the user's credentials to SQL Server on another server (double hop))

## A promise without a limit is judged once, when the cluster first comes to rest
cat > scenario.toml <<'END'
title = 'What an administrator does later is no fault'
estate = 'shipped:n3'
change.promise = [{ group = 'A', is = 'Online', after = 'any-one-fault' }]
script = [{ at = '0s', do = 'node-power-off', target = 'N1' }, { at = '5min', do = 'offline', target = 'A' }]
expect.promises = 'kept'
END
judged() { callboard run scenario.toml --show expectations | grep 'promise:' | tail -1; }
judged
#>   met     promise: A is Online once at rest after any-one-fault
# A run that ends earlier is judged at its end.
sed -i "s/, { at = '5min'.*/]\nhorizon = '10s'/" scenario.toml
judged
#>   NOT MET promise: A is Online once at rest after any-one-fault (broken at 10 s: A is Pending on N2)

## A retry that is an hour away does not keep a promise without a limit
# Tier: thorough
cat > scenario.toml <<'END'
title = 'The application is back after RetryPeriodOnFailure'
estate = 'shipped:n3'
horizon = '2h'
change.resource = [{ name = 'a1', restart-action = 1 }]
change.promise = [{ group = 'A', is = 'Online', after = 'any-one-fault' }]
script = [{ at = '10s', do = 'fail', target = 'a1' }]
expect = { final = { A = 'Online' }, promises = 'kept' }
END
callboard run scenario.toml --show expectations | sed -n '/^expect/,$p'
#> expectations
#>   met     final: A is Online
#>   NOT MET promise: A is Online once at rest after any-one-fault (broken at 10 s: A is Failed on N1)
#> [exit 1]

## A promise waits for the end of a short interruption, but not for a later repair
# Tier: thorough
judged() {
    cat > scenario.toml <<END
title = 'The only node loses power'
estate = 'estate.toml'
script = [{ at = '10s', do = 'node-power-off', target = 'N1' }, { at = '$2', do = 'node-start', target = '$1' }, { at = '0s', do = 'clock', time-of-day = '12:00' }]
expect.promises = 'kept'
END
    callboard run scenario.toml --show expectations | grep 'promise:' | tail -1
}
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'Spare', state = 'Down', node-weight = 0 }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G' }]
promise = [{ group = 'G', is = 'Online', after = 'any-one-loss' }]
END
judged N1 11s
#>   met     promise: G is Online once at rest after any-one-loss
judged N1 12s
#>   NOT MET promise: G is Online once at rest after any-one-loss (broken at 10 s: G is Offline on N1)
judged Spare 11s
#>   NOT MET promise: G is Online once at rest after any-one-loss (broken at 10 s: G is Offline on N1)

## A promise about a configuration that the estate does not show is unknown, and one about the state alone is kept
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/^registry/d' ssis-same-role.toml
cat > scenario.toml <<'END'
title = 'Nobody has exported the registry'
estate = 'ssis-same-role.toml'
change.promise = [
    { resource = 'SSIS', is = 'as-intended', after = 'any-one-loss' },
    { resource = 'SSIS', is = 'Online (any configuration)', after = 'any-one-loss' },
    { client = 'C1', can = 'list-msdb', after = 'any-one-loss' },
]
script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]
expect.promises = 'kept'
END
callboard run scenario.toml --show expectations | sed -n '/^expect/,$p'
#> expectations
#>   NOT MET promise: SSIS is as-intended once at rest after any-one-loss (unknown, because the estate does not show the configuration of SSIS)
#>   met     promise: SSIS is Online (any configuration) once at rest after any-one-loss
#>   NOT MET promise: C1 can list-msdb once at rest after any-one-loss (unknown, because the estate does not show the configuration of SSIS)
#> [exit 1]

## A promise to a client is unknown if only the next owner's configuration is not shown
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/n2.reg/d; /^\[\[checkpoint/,+2d' ssis-same-role.toml
cat > scenario.toml <<'END'
title = 'Nobody has exported the registry of N2'
estate = 'ssis-same-role.toml'
change.promise = [{ client = 'C1', can = 'list-msdb', after = 'any-one-loss' }]
script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]
expect.promises = 'kept'
END
callboard run scenario.toml --show expectations | grep 'promise:' | tail -1
#>   NOT MET promise: C1 can list-msdb once at rest after any-one-loss (unknown, because the estate does not show the configuration of SSIS)

## A choice of another kind, or out of range, is ignored
# Tier: thorough
online() {
    cat > scenario.toml <<END
title = 'The role fails over'
estate = 'shipped:n3'
script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]
choice = [{ number = $1, what = '$2', takes = $3 }]
END
    callboard run scenario.toml --show timeline | grep 'A failed over'
}
online 0 heartbeat-phase 4500
#>      5.1 s  N2   A failed over N1 -> N2: its owner node left the cluster {1153@N2}
online 0 heartbeat-phase 9000
#>      5.6 s  N2   A failed over N1 -> N2: its owner node left the cluster {1153@N2}
online 0 online-time 4500
#>      5.6 s  N2   A failed over N1 -> N2: its owner node left the cluster {1153@N2}
online 2 placement 1
#>      5.6 s  N3   A failed over N1 -> N3: its owner node left the cluster {1153@N3}
online 2 placement 2
#>      5.6 s  N2   A failed over N1 -> N2: its owner node left the cluster {1153@N2}
online 2 tie-breaker-vote 1
#>      5.6 s  N2   A failed over N1 -> N2: its owner node left the cluster {1153@N2}

## A time that can't vary is no choice
cat > scenario.toml <<'END'
title = 'The time of the second resource is the first choice'
estate = 'shipped:n3'
change.resource = [
    { name = 'a1', online-time = { uniform = ['5s', '5s'] } },
    { name = 'a2', type = 'Generic Application', group = 'A', depends-on = ['a1'], online-time = { uniform = ['1s', '9s'] } },
]
script = [{ at = '0s', do = 'restart', target = 'a1' }]
choice = [{ number = 0, what = 'online-time', takes = 2000 }]
END
callboard run scenario.toml --show timeline | grep 'OnlinePending -> Online'
#>        8 s  N1   a1 OnlinePending -> Online: takes 5 s on average
#>       10 s  N1   a2 OnlinePending -> Online: takes 5 s on average

## Without a seed an exponential time is exactly its mean
take scenarios/estates/n3.toml
printf "[timings]\nnode-boot = { exponential = '1h' }\n" >> n3.toml
callboard what-if n3.toml lose N3 then start N3 at=10s --format lines | grep 'node=N3 action=up'
#> t=3610900 node=N3 action=up rule=wsfc:W-NODE-03,wsfc:W-RG-06

## A promise without a limit waits for the steps of the same moment
# Tier: thorough
cat > scenario.toml <<'END'
title = 'An administrator steps in at once'
estate = 'shipped:n3'
change.resource = [{ name = 'a1', restart-action = 0 }]
change.promise = [{ group = 'A', is = 'Online', after = 'any-one-fault' }]
script = [{ at = '10s', do = 'fail', target = 'a1' }, { at = '10s', do = 'online', target = 'a1' }]
expect.promises = 'kept'
END
callboard run scenario.toml --show expectations | grep 'promise:' | tail -1
#>   met     promise: A is Online once at rest after any-one-fault

## A doubt about one role leaves the expectations about the others alone
take tests/random/any-mistake/clusters/two-instances/estate.toml
sed -i "/name = \"Crm Disk\"/s/\"K:\"/&, 'H:\\\\System'/" estate.toml
cat > scenario.toml <<'END'
title = 'Without B2'
estate = 'estate.toml'
script = [{ do = 'lose', target = 'B2' }]
expect.works = ['role:Hr', 'role:Crm', 'role:Jobs']
END
callboard run scenario.toml --show expectations | grep ' works: '
#>   met     works: role:Hr
#>   NOT MET works: role:Crm (the result is unknown)
#>   met     works: role:Jobs
