# What `run` says about one scenario and about a suite.

## A scenario without expectations passes and says so, also in JUnit
# Tier: thorough
printf "title = 'A quiet day'\nestate = 'shipped:m3'\n" > quiet.toml
callboard run quiet.toml | head -1
#> UNTESTED  A quiet day: the file expects nothing
callboard run quiet.toml --format junit | grep -e '<testcase' -e '<skipped'
#>         <testcase name="the rehearsal ends" classname="quiet.toml" file="quiet.toml">
#>             <skipped/>

## Each unmet expectation is spelled out, with its place
# Tier: thorough
cat > wrong.toml <<'END'
title = 'All is down'
estate = 'shipped:m3'
expect.final = { N1 = 'Down', N2 = 'Down', N3 = 'Down', G = 'Failed', App = 'Failed', 'Cluster Group' = 'Failed' }
END
callboard run wrong.toml | without_basis
#> FAIL  N1 is Up at the end; 6 of 6 expectations not met in `All is down`
#>
#> Problem  N1 should be Down at the end, but is Up (wrong.toml:3)
#>          N2 should be Down at the end, but is Up (wrong.toml:3)
#>          N3 should be Down at the end, but is Up (wrong.toml:3)
#>          G should be Failed at the end, but is Online on N1 (wrong.toml:3)
#>          App should be Failed at the end, but is Online on N1 (wrong.toml:3)
#>          Cluster Group should be Failed at the end, but is Online on N1 (wrong.toml:3)
#> Outage   no role is interrupted
#>
#> Next     see what happens, and when:
#>            callboard run wrong.toml --show timeline
#> [exit 1]

## An error is called expected only if the scenario lists it
cat > scenario.toml <<'END'
title = 'A name without an address'
estate = 'shipped:m3'
change.resource = [{ name = 'SHOP', type = 'Network Name', group = 'G' }]
END
callboard run scenario.toml | grep -i -e ^FAIL -e ^PASS -e 'expected error'
#> FAIL  validation finds 1 error in `A name without an address`
echo "expect.validate = ['CLU016']" >> scenario.toml
callboard run scenario.toml | grep -i -e ^FAIL -e ^PASS -e 'expected error'
#> PASS  A name without an address: 1 of 1 expectation met
#> Note     expected error CLU016: Network Name `SHOP` cannot come online, because it depends on no IP Address

## Notes are counted, except those that the scenario expects or the estate accepts
printf "title = 'Notes'\nestate = 'shipped:k2d'\n" > scenario.toml
findings() { callboard run scenario.toml --show findings | grep '^info'; }
findings
#> info: 2 more from `callboard validate`
echo "expect.validate = ['SSIS033', 'SSIS015']" >> scenario.toml
echo "change.acknowledge = [{ rule = 'SSIS001', reason = 'decided' }]" >> scenario.toml
findings
#> info SSIS033: SSIS is installed on N1, N2: each node needs a SQL Server license
#> info SSIS001: Integration Services is clustered (resource `SSIS`), which Microsoft does not recommend
#> info SSIS015: there is no SQL Server in the role of `SSIS`; callboard assumes that it serves `SQL Server`

## A suite lists what failed and what can't be simulated, and repeats the unmet expectations
printf "title = 'Up'\nestate = 'shipped:m3'\nexpect.final.N1 = 'Up'\n" > up.toml
printf "title = 'Down'\nestate = 'shipped:m3'\nexpect.final = { N1 = 'Down', N2 = 'Up' }\n" > down.toml
printf "title = 'Typo'\nestate = 'shipped:m3'\nexpect.final.N9 = 'Up'\n" > typo.toml
callboard run up.toml down.toml --show expectations
#> FAIL  2 scenarios: 1 passed, 1 failed
#>
#> Problem  N1 should be Down at the end, but is Up (down.toml:3)
#>
#> RESULT  SCENARIO
#> fail    Down
#> pass    Up
#>
#> Next     run the failed scenario alone to see what happens:
#>            callboard run down.toml
#> Simulated from 2 files; your cluster was not touched. More: -v
#>
#> pass          Up
#> fail          Down
#>
#> failures
#>   down.toml
#>     EXP001 final: N1 is Down (at the end: Up)
#>
#> 2 scenarios: 1 passed, 1 failed
#> [exit 1]
callboard run up.toml typo.toml --show expectations | grep -e '^FAIL' -e '^error  ' -e '^failures'
#> FAIL  2 scenarios: 1 passed, 0 failed, 1 not simulated
#> error   typo.toml:3: no node, role or resource is named `N9` (SYN006)
#> error         typo.toml can't be simulated
callboard run up.toml down.toml --format json | grep -e '"passed"' -e '"failed"'
#>   "passed": 1,
#>   "failed": 1

## The scenarios that pass are listed up to 18
# Tier: thorough
for n in $(seq 18); do printf "title = 'Day $n'\nestate = 'shipped:m3'\nexpect.final.N1 = 'Up'\n" > day-$n.toml; done
callboard run . | grep -c '^pass'
#> 18
cp day-1.toml day-19.toml
callboard run . | without_next
#> PASS  19 scenarios: 19 passed, 0 failed

## A brief answer has at most 2,000 characters: the ends of long lines give way
# Tier: thorough
name=$(printf 'x%.0s' $(seq 240))
folder=$name/$name/$name/$name && mkdir -p $folder
printf "windows-server = '2019'\nnmae = 1\n" > $folder/estate.toml
callboard validate $folder/estate.toml --format brief | grep -v ^.exit > answer
[ "$(wc -m < answer)" -le 2000 ] && grep -c '\.\.\.$' answer
#> 3

## The last line of a suite counts every scenario
printf "title = 'Up'\nestate = 'shipped:m3'\n" > up.toml
printf "title = 'Typo'\nestate = 'shipped:m3'\nexpect.final.N9 = 'Up'\n" > typo.toml
callboard run up.toml typo.toml --show expectations | grep 'not simulated'
#> FAIL  2 scenarios: 0 passed, 0 failed, 1 without expectations, 1 not simulated
#> 2 scenarios: 0 passed, 0 failed, 1 without expectations, 1 not simulated
