# A test that proves nothing does not look like a pass.

## Files that were meant as scenarios are named, and other files are not
mkdir tests; scenario tests/good.toml "{ do = 'lose', target = 'N1' }" "expect.works = ['Sales']"
as_powershell_saves < tests/good.toml > tests/notepad.toml.txt; cp tests/good.toml tests/no-ending; : > tests/empty.toml
printf "title = 'Other keys'\n[[step]]\ndo = 'lose'\n" > tests/keys.toml
cp tests/good.toml tests/README.md; (cd tests; pair)
callboard run tests --estate tests/pair.toml | grep skipped
#> Caution      skipped `tests/empty.toml`, which is not tested: a scenario needs `[[script]]` and `[expect]`
#>              skipped `tests/keys.toml`, which is not tested: a scenario needs `[[script]]` and `[expect]`
#>              skipped `tests/no-ending`, which is not tested: a scenario is a TOML file whose name ends in .toml
#>              skipped `tests/notepad.toml.txt`, which is not tested: a scenario is a TOML file whose name ends in .toml

## A plan does not count a scenario without expectations
# Tier: thorough
scenario s.toml "{ do = 'lose', target = 'N1' }"
callboard plan shipped:replica-pair --change dr-test --scenarios s.toml | labelled Result Exit
#> error: no expectation in `s.toml`
#> [exit 4]
scenario t.toml "{ do = 'lose', target = 'N1' }" "expect.works = ['Sales']"
callboard plan shipped:replica-pair --change dr-test --scenarios s.toml --scenarios t.toml | labelled Result Exit
#> Result       1 of 2 scenarios passes after the change; 1 expects nothing

## Probable mistakes are pointed out, and fail nothing
try() { scenario s.toml "$1" "expect.$2" "$3"; callboard run s.toml --estate shipped:k2 | grep -e 's.toml.* ' -e exit | grep -v '^Simulated' | tr -s ' '; }
try "{ do = 'lose', target = 'N1', lasts = 300 }" "works = ['SQLG']" "horizon = 600000"
try "" "works = ['SQLG']"
try "{ do = 'pause', target = 'N1' }" "downtime = [{ object = 'SQLG', at-most = '60s' }]"
try "{ do = 'lose', target = 'N2' }" "works = ['SQLG']" "change.name = 'Trial'"
try "{ do = 'lose', target = 'N1' }" "downtime = [{ object = 'SQLG', at-most = '90min' }, { object = 'SQL IP', at-most = '30s' }]" "expect.data-loss = 'none'"
try "{ do = 'service-hang', target = 'SSIS' }" "works = ['SQL Server']"
try "{ do = 'client-list', target = 'C1', store = 'msdb' }, { do = 'lose', target = 'N1' }" "client = [{ client = 'C1', store = 'msdb', verdict = 'allowed' }]"
try "{ do = 'ad-loss', lasts = '5min' }, { do = 'lose', target = 'N1' }, { do = 'network-heal' }" "works = ['SQLG']"
try "{ do = 'patch', target = 'N1' }, { do = 'patch', target = 'N1' }" "works = ['SQLG']"
#> Warning s.toml:2: `lasts = 300` means 300 milliseconds; for seconds, write "300s"
#> Warning s.toml has no steps, so it tests no failure
#> Warning s.toml: no step interrupts SQLG, which runs on N1, so its limit is not tested; if you mean that, write `at-most = "0s"`
#> Not checked an outage of SQLG, which runs on N1; no step of s.toml interrupts it
#> Not checked the cluster as it is; s.toml alters it with `[change]`
#> Warning s.toml: `data-loss` cannot fail, because the cluster has no availability replicas
#>  s.toml allows 1 h 30 min for SQLG, which needs about 50 s; check the unit
#>  s.toml limits only SQL IP; users wait for its role SQLG, which misses that limit
#> Warning s.toml passes, although role "SQLG" stops working
#> Warning s.toml: client C1 asks before the last step, so its access afterwards is not tested
#> Warning s.toml heals a network that no step has cut; a lost node needs `start`
#> Not checked the step at s.toml:2 during the fault above it; without an `at`, it waits until that fault has ended
#> Not checked a restart of N2; s.toml restarts N1 twice
try "{ do = 'lose', target = 'N2', at = 5000 }" "downtime = [{ object = 'SQLG', at-most = '0s' }]"
#>

## A plural header is the only error
pair; sed -i 's/\[\[node\]\]/[[nodes]]/' pair.toml; callboard validate pair.toml | labelled Error Fix Try
#> Error    SYN003 pair.toml:9: `nodes` is a single table, not a list
#> Try      did you mean `[[node]]`?
