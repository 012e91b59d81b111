# What `validate` and `run` hand to build servers and spreadsheets: JUnit, SARIF, GitHub annotations and CSV.

## JUnit fails a rule with an error, and gives its places and its fix
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' },
         { name = 'shop' }]
END
callboard validate estate.toml --format junit --only CLU011
#> <?xml version="1.0" encoding="UTF-8"?>
#> <testsuites name="callboard validate" tests="1" skipped="0" failures="1" errors="0">
#>     <testsuite name="estate.toml" tests="1" skipped="0" errors="0" failures="1">
#>         <testcase name="CLU011 ambiguous-name" classname="estate.toml" file="estate.toml" line="4">
#>             <failure message="two groups are named `shop` (Windows ignores case)" type="error">error[CLU011]: two groups are named `shop` (Windows ignores case)
#>   --&gt; estate.toml:4:19
#>   --&gt; estate.toml:3:19: the first one
#>   help: rename one of them</failure>
#>         </testcase>
#>     </testsuite>
#> </testsuites>
#> [exit 1]

## JUnit passes a rule with a warning and keeps its text, unless warnings are to fail
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
END
callboard validate estate.toml --format junit --only CLU009,CLU011
#> <?xml version="1.0" encoding="UTF-8"?>
#> <testsuites name="callboard validate" tests="3" skipped="0" failures="1" errors="0">
#>     <testsuite name="estate.toml" tests="3" skipped="0" errors="0" failures="1">
#>         <testcase name="CLU009 one-node-cluster" classname="estate.toml" file="estate.toml" line="2">
#>             <system-out>warning[CLU009]: `N1` is the only node, so nothing can fail over
#>   --&gt; estate.toml:2:18
#>   help: add a second node, or accept it in callboard-accepted.toml</system-out>
#>         </testcase>
#>         <testcase name="CLU011 ambiguous-name" classname="estate.toml" file="estate.toml"/>
#>         <testcase name="PROBLEM" classname="estate.toml" file="estate.toml">
#>             <failure message="the whole cluster can stop if N1 fails, because it has no other server" type="error">error[PROBLEM]: the whole cluster can stop if N1 fails, because it has no other server
#>   help: Add a server, so that quorum survives any single failure (not simulated).</failure>
#>         </testcase>
#>     </testsuite>
#> </testsuites>
#> [exit 1]
callboard validate estate.toml --format junit --only CLU009 --fail-on warning | grep -e '<failure' -e system-out -e exit
#>             <failure message="`N1` is the only node, so nothing can fail over" type="warning">warning[CLU009]: `N1` is the only node, so nothing can fail over
#>             <system-out>warning[PROBLEM]: the whole cluster can stop if N1 fails, because it has no other server
#>   help: Add a server, so that quorum survives any single failure (not simulated).</system-out>
#> [exit 1]

## JUnit skips a rule whose facts are unknown, and passes it with a remark where it found something as well
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' }, { name = 'Mail' }]
resource = [
  { name = 'Till', type = 'Generic Application', group = 'Shop', unknown = ['possible-owners'] },
  { name = 'Post', type = 'Generic Application', group = 'Mail' },
]
END
callboard validate estate.toml --format junit --only CLU003 | sed -n '/<testcase/,/<\/testcase/p'
#>         <testcase name="CLU003 group-with-one-host" classname="estate.toml" file="estate.toml">
#>             <skipped message="not checked (unknown): Shop: `possible-owners` was not read"/>
#>         </testcase>
sed -i "s/group = 'Mail'/&, possible-owners = ['N1']/" estate.toml
callboard validate estate.toml --format junit --only CLU003 | sed -n '/<testcase/,/<\/testcase/p'
#>         <testcase name="CLU003 group-with-one-host" classname="estate.toml" file="estate.toml" line="3">
#>             <system-out>warning[CLU003]: only `N1` can own role `Mail`: if that node fails, the role cannot fail over
#>   --&gt; estate.toml:3:38
#>   --&gt; estate.toml:6:12: can run only on N1
#>   help: make a second node a possible owner of every resource in the role
#> not checked (unknown): Shop: `possible-owners` was not read</system-out>
#>         </testcase>

## JUnit and SARIF report an estate's finding for each scenario that uses it, and GitHub gets one annotation
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
END
for name in monday tuesday; do printf "title = '$name'\nestate = 'estate.toml'\n" > $name.toml; done
callboard validate . --only CLU009 --fail-on warning --format junit | grep '<testsuite'
#> <testsuites name="callboard validate" tests="4" skipped="0" failures="3" errors="0">
#>     <testsuite name="./estate.toml" tests="2" skipped="0" errors="0" failures="1">
#>     <testsuite name="./monday.toml" tests="1" skipped="0" errors="0" failures="1">
#>     <testsuite name="./tuesday.toml" tests="1" skipped="0" errors="0" failures="1">
callboard validate . --only CLU009 --format sarif | grep -e '"ruleId"' -e occurrenceCount
#>           "ruleId": "CLU009",
#>           "occurrenceCount": 3,
#>           "ruleId": "PROBLEM",
#>           "occurrenceCount": 1,
callboard validate . --only CLU009 --format github
#> ::warning file=estate.toml,line=2,col=18,title=CLU009 one-node-cluster::`N1` is the only node, so nothing can fail over%0Ahelp: add a second node, or accept it in callboard-accepted.toml
#> ::error file=estate.toml,title=PROBLEM::the whole cluster can stop if N1 fails, because it has no other server%0Ahelp: Add a server, so that quorum survives any single failure (not simulated).
#> [exit 1]

## SARIF describes only the rules that it mentions, and makes a notification of what was not checked
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Till', type = 'Generic Application', group = 'Shop', unknown = ['possible-owners'] }]
END
callboard validate estate.toml --only CLU003,CLU009 --format sarif > log.sarif
grep -e '"id"' -e executionSuccessful -e 'was not checked' -e '"results"' log.sarif
#>               "id": "CLU003",
#>           "executionSuccessful": true,
#>                 "id": "CLU003",
#>                 "text": "CLU003 group-with-one-host was not checked: Shop: `possible-owners` was not read (unknown)"
#>       "results": [],

## SARIF numbers the results of one rule about one object, and their fingerprints survive moved lines
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
[[node]]
name = 'N1'
color = 'red'
flavor = 'mint'
END
callboard validate estate.toml --only SYN --format sarif | grep -e startLine -e primaryLocationLineHash
#>                   "startLine": 4,
#>             "primaryLocationLineHash": "0156b7f2e6ef2816:1"
#>                   "startLine": 5,
#>             "primaryLocationLineHash": "0156b7f2e6ef2816:2"
sed -i '1i # The cluster of the shop.' estate.toml
callboard validate estate.toml --only SYN --format sarif | grep -e startLine -e primaryLocationLineHash
#>                   "startLine": 5,
#>             "primaryLocationLineHash": "0156b7f2e6ef2816:1"
#>                   "startLine": 6,
#>             "primaryLocationLineHash": "0156b7f2e6ef2816:2"

## SARIF takes only a letter before a colon for a drive
mkdir 1:
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > 1:/estate.toml
callboard validate 1:/estate.toml --only CLU009 --format sarif | grep '"uri"'
#>             "uri": "1%3A/estate.toml"
#>                   "uri": "1%3A/estate.toml"
#>                   "uri": "1%3A/estate.toml"

## CSV names an instance for SQL Server and SSIS, and for no other resource
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
sql-server = '2019'
cluster.name = 'CLU'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' }]
resource = [
  { name = 'Engine', type = 'SQL Server', group = 'Shop', pending-timeout = '1h' },
  { name = 'Packages', type = 'Generic Service', group = 'Shop', service-name = 'msdtsserver150', pending-timeout = '1h' },
  { name = 'Misspelled', type = 'Generic Service', group = 'Shop', service-name = 'MsDsServer150', pending-timeout = '1h' },
  { name = 'Printing', type = 'Generic Service', group = 'Shop', service-name = 'Spooler', pending-timeout = '1h' },
  { name = 'Data', type = 'Physical Disk', group = 'Shop', pending-timeout = '1h' },
]
END
callboard validate estate.toml --only CLU013 --format csv | cut -d, -f1-5
#> ComputerName,InstanceName,Check,Category,Status
#> CLU,Engine,CLU013 pending-timeout-is-capped,Cluster,Warning
#> CLU,Packages,CLU013 pending-timeout-is-capped,Cluster,Warning
#> CLU,Misspelled,CLU013 pending-timeout-is-capped,Cluster,Warning
#> CLU,,CLU013 pending-timeout-is-capped,Cluster,Warning
#> CLU,,CLU013 pending-timeout-is-capped,Cluster,Warning
#> CLU,,PROBLEM,Cluster,Fail
#> [exit 1]

## JUnit of a suite has a case for each expectation, and an error for a scenario that can't be simulated
cat > failover.toml <<'END'
title = 'G moves on'
estate = 'shipped:m3'
script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]
expect.final = { G = 'Online@N3', N1 = 'Down' }
END
cat > typo.toml <<'END'
title = 'A typo'
estate = 'shipped:m3'
change.cluster.same-subnet-threshold = 100
script = [{ at = '0s', do = 'node-power-off', target = 'N9' }]
END
callboard run failover.toml typo.toml --format junit -o report.xml > messages
cat report.xml; tail -1 messages
#> <?xml version="1.0" encoding="UTF-8"?>
#> <testsuites name="callboard run" tests="3" skipped="0" failures="1" errors="1">
#>     <testsuite name="G moves on" tests="2" skipped="0" errors="0" failures="1">
#>         <testcase name="final: G is Online@N3" classname="failover.toml" file="failover.toml">
#>             <failure message="at the end: Online on N2" type="EXP001">final: G is Online@N3: at the end: Online on N2
#> decided at 6600 ms
#> cause: &quot;G&quot; is offline for about 7 s, N1 -&gt; N2</failure>
#>         </testcase>
#>         <testcase name="final: N1 is Down" classname="failover.toml" file="failover.toml"/>
#>     </testsuite>
#>     <testsuite name="typo.toml" tests="1" skipped="0" errors="1" failures="0">
#>         <testcase name="the scenario can be simulated" classname="typo.toml" file="typo.toml">
#>             <error message="no node is named `N9`">error[SYN006]: no node is named `N9`
#>   --&gt; typo.toml:4:56
#>   help: did you mean `N1`?</error>
#>         </testcase>
#>     </testsuite>
#> </testsuites>
#> [exit 2]

## JUnit has no passed case for a rule that was ignored, or that only a run can judge
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }, { name = 'N2' }]\n" > estate.toml
callboard validate estate.toml --only CLU001,CLU002,EXP --ignore CLU002 --format junit | grep -o 'testcase name="[^"]*"'
#> testcase name="CLU001 impossible-dependency"

## A scenario that takes too many steps is an error in JUnit
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop', failover-threshold = 100 }]
[[resource]]
name = 'Till'
type = 'Generic Service'
group = 'Shop'
service-name = 'NotInstalled'
state = 'Offline'
restart-delay = 0
restart-threshold = 10000
END
printf "title = 'Endless'\nestate = 'estate.toml'\nscript = [{ at = '0s', do = 'online', target = 'Till' }]\n" > endless.toml
callboard run endless.toml --format junit | grep -A1 'the rehearsal ends'
#>         <testcase name="the rehearsal ends" classname="endless.toml" file="endless.toml">
#>             <error message="stopped after 250000 steps: the cluster keeps changing state">stopped after 250000 steps: the cluster keeps changing state</error>
