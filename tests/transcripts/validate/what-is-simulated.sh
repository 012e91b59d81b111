# Values of an estate that mean something else than they seem to, shown by what is simulated.

## A client reaches the name that its address belongs to, and its own computer as localhost
scenario shipped:k2d <<'END'
change.client = [
    { name = 'C1', connects-to = '192.0.2.20' },
    { name = 'Console', computer = 'N2', groups = ['CONTOSO\OPS'], connects-to = 'localhost' },
    { name = 'Desk', computer = 'WS2', connects-to = '.' },
]
script = [
    { at = '0s', do = 'client-list', target = 'C1', store = 'file-system' },
    { at = '0s', do = 'client-list', target = 'Console', store = 'file-system' },
    { at = '0s', do = 'client-list', target = 'Desk', store = 'file-system' },
]
expect.client = [
    { at = '0s', client = 'C1', verdict = 'allowed' },
    { at = '0s', client = 'Console', verdict = 'allowed' },
    { at = '0s', client = 'Desk', verdict = 'unavailable' },
]
END
callboard run s.toml | head -1
#> PASS  A test: 3 of 3 expectations met
findings s.toml --only SYN
#>

## A server name reaches a local instance in any letter case, and a clustered one only by its instance name
# Tier: thorough
answer() {
    configuration c.xml "server=$1"
    scenario shipped:k2 "change.node = [{ name = 'N1', service = [{ name = 'mssqlserver', start-type = 'Automatic' }, { name = 'mssql\$test' }] }]" \
        "change.resource = [$OWN_FILE]" "expect.validate = ['SSIS015']" \
        "script = [{ at = '0s', do = 'client-list', target = 'C1', store = 'msdb' }]" "expect.client = [{ at = '0s', client = 'C1', verdict = '$2' }]"
    callboard run s.toml | head -1
}
answer . wrong-store
#> PASS  A test: 2 of 2 expectations met
answer '.\TEST' wrong-store
#> PASS  A test: 2 of 2 expectations met
answer 'SQLV1\TEST' unavailable
#> PASS  A test: 2 of 2 expectations met

## A package folder on a node's own disk exists only if the estate lists it
# Tier: thorough
configuration c.xml server=SQLV1 'store=D:\Packages'
scenario shipped:k2 "change.resource = [$OWN_FILE]" "expect.validate = ['SSIS016']" \
    "script = [{ at = '0s', do = 'client-list', target = 'C1', store = 'file-system' }]" \
    "expect.client = [{ at = '0s', client = 'C1', verdict = 'unavailable' }]"
callboard run s.toml | head -1
#> PASS  A test: 2 of 2 expectations met

## A FailoverThreshold of 4294967295 allows one failover less than there are nodes
scenario shipped:n3 "change.group = [{ name = 'A', failover-threshold = 4294967295 }]" "expect.final = { A = 'Failed' }" \
    "$(steps "do = 'fail', target = 'a1'" "do = 'fail', target = 'a1'" "do = 'fail', target = 'a1'")"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met

## A ResiliencyPeriod of 0 is that of the cluster
# Tier: thorough
scenario shipped:n3 <<'END'
change.group = [{ name = 'A', resiliency-period = 0 }]
change.resource = [{ name = 'a1', type = 'Virtual Machine' }]
script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]
expect.by = [{ object = 'A', state = 'Online@N2', at = '255.6s' }]
END
callboard run s.toml | labelled Verdict Problem Outage
#> PASS  A test: 1 of 1 expectation met
#> Outage   A is offline for about 4 min 30 s, N1 -> N2

## An empty site is no site, so the heartbeats within a subnet apply
# Tier: thorough
scenario shipped:n3 "change.node = [{ name = 'N1', site = '' }, { name = 'N2', site = 'East' }, { name = 'N3', site = 'East' }]" \
    "script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]" "expect.by = [{ object = 'N1', state = 'Down', at = '5.6s' }]"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met

## Heartbeat thresholds of 2012 R2 are assumed only while one of them is not stated
# Tier: thorough
assumed() {
    printf "windows-server = '2012 R2'\nnode = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]\ncluster = { $1 }\n" > e.toml
    callboard what-if e.toml lose N1 --show limits | grep -c kb3153887
}
assumed ''
#> 1
assumed 'same-subnet-threshold = 5, cross-subnet-threshold = 5'
#> 0

## A service that is stated on a node whose other services were not read is not listed twice
# Tier: thorough
check SYN shipped:k2 "change.node = [{ name = 'N1', unknown = ['service'] }]"
#> NO ERRORS

## SQL Server runs under the account that a possible owner states for its service, not that of another node
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2 scenarios/estates/k2d
without_engine ssis-own-role.toml
sed -i 's/^packages = \["LoadSales"\]/&\npossible-owners = ["N1", "N2"]/' ssis-own-role.toml
printf "[[node]]\nname = 'N3'\nservice = [{ name = 'MSSQLSERVER', account = 'svc-test' }]\n" >> ssis-own-role.toml
callboard hop ssis-own-role.toml -v | grep 'are registered'
#>   the SPNs of SQL Server on `SQLV1` are registered for `account of SQL Server`: MSSQLSvc/SQLV1, MSSQLSvc/SQLV1:1433
sed -i 's/"N1", "N2"\]/"N1", "N2", "N3"]/' ssis-own-role.toml
callboard hop ssis-own-role.toml -v | grep 'are registered'
#>   the SPNs of SQL Server on `SQLV1` are registered for `svc-test`: MSSQLSvc/SQLV1, MSSQLSvc/SQLV1:1433

## An empty domain is no domain, so hosts keep their short names
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2 scenarios/estates/k2d
printf "[directory]\ndomain = ''\n" >> ssis-own-role.toml
callboard hop ssis-own-role.toml -v | grep 'are registered'
#>   the SPNs of SQL Server on `SQLV1` are registered for `svc-engine`: MSSQLSvc/SQLV1, MSSQLSvc/SQLV1:1433

## A counterexample expects the errors that its estate has, so that only the promise fails
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G' }]
promise = [{ group = 'G', is = 'Online', after = 'any-one-loss' }]
END
callboard sweep e.toml --threads 1 --counterexample c.toml > log
sed -n '/^\[expect\]/,$p' c.toml
#> [expect]
#> validate = ["CLU007:error"]
#> promises = "kept"
callboard run c.toml | head -1
#> FAIL  a recovery objective is broken at 1 min 36.5 s: G is Offline on N1; 1 of 2 expectations not met in `Promised: G is Online once at rest after any-one-loss`

## Before Windows Server 2012 a role does not wait the stated time for its preferred owner
scenario shipped:m3 <<'END'
change.windows-server = '2008 R2'
change.cluster.cluster-group-wait-delay = 3600
change.node = [{ name = 'N1', state = 'Down' }, { name = 'N2', state = 'Down' }, { name = 'N3', state = 'Down' }]
change.group = [{ name = 'G', preferred-owners = ['N1'] }]
script = [{ at = '0s', do = 'node-start', target = 'N2' }, { at = '0s', do = 'node-start', target = 'N3' }]
expect.final = { G = 'Online' }
END
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met
