# A test fails if its steps are not carried out, and keeps its meaning when roles move.

## A refused step meets no `downtime`, `works` or `data-loss`, unless the scenario expects the refusal
# Tier: thorough
pair; sed 's/SYNCHRONOUS/ASYNCHRONOUS/; s/AUTOMATIC/MANUAL/' pair.toml > async.toml
try() { scenario s.toml "{ do = 'failover', target = 'Sales', to = 'N2' }" "$@"; callboard run s.toml --estate async.toml | head -1; }
try "expect.downtime = [{ object = 'Sales', at-most = '60s' }]" "expect.works = ['Sales']"
try "expect.data-loss = 'none'"
#> FAIL  a step for Sales AG is not carried out; 2 of 2 expectations not met in `Test`
#> FAIL  a step for Sales AG is not carried out; 1 of 1 expectation not met in `Test`
for way in "validate = ['EXP003']" "tolerate = ['EXP003']" "verdict = 'no'"; do try "expect.works = ['Sales']" "expect.$way"; done
#> PASS  Test: 2 of 2 expectations met
#> PASS  Test: 1 of 1 expectation met
#> PASS  Test: 2 of 2 expectations met
try "expect.final.Sales = 'Online'"
callboard plan pair.toml async.toml --scenarios s.toml | labelled Problem Cause Exit
#> FAIL  a step is not carried out; 1 of 2 expectations not met in `Test`
#> Problem  scenario `Test` fails after the change; it passes today
#> Cause    a step is not carried out (s.toml)
#>          SQL Server refuses (41142): N2 is asynchronous, so it is never synchronized; Sales stays online on N1
#> [exit 1]

## The scenario's own estate shows where the role ran
pair; scenario s.toml "{ do = 'lose', target = 'N1' }" "estate = 'pair.toml'" "expect.downtime = [{ object = 'Sales', at-most = '10s' }]"
callboard run s.toml --estate moved.toml | labelled Verdict Note Next
#> FAIL  Sales is down for 27.6 s, longer than 10 s; 1 of 1 expectation not met in `Test`
#> Note         the transaction logs of N2 keep growing at least until N1 is back or removed from Sales
#>              this is the run with Sales on N1, as when the test was written
#> Next         see what happens, and when:
#>                callboard run s.toml --estate moved.toml --show timeline
callboard plan moved.toml --change dr-test --scenarios s.toml | labelled Problem
#> Problem      scenario `Test` fails after the change; it fails today too

## A failover to the present owner does not count
pair; callboard what-if pair.toml failover Sales to N2 --save-scenario s.toml > /dev/null
callboard run s.toml --estate moved.toml --fail-on warning | labelled Verdict Warning Exit
#> PASS  You can fail over Sales to N2: 4 of 4 expectations met

## A role that stays down on its new node fails the test, with the fix of `what-if`
# Tier: thorough
pair; sed -i 's/AUTOMATIC/MANUAL/' pair.toml moved.toml
scenario s.toml "{ do = 'lose', target = 'N2' }" "estate = 'pair.toml'" "expect.final.Sales = 'Online@N1'"
callboard run s.toml | head -1; callboard run s.toml --estate moved.toml | labelled Verdict Problem Note
#> PASS  Test: 1 of 1 expectation met
#> FAIL  Sales AG is Offline on N1 at the end; 1 of 1 expectation not met in `Test`
#> Problem  Sales AG should be Online at the end, but is Offline on N1, with the roles on their new nodes (s.toml)
#>          role Sales stays offline until you act
#> Note     it passes with Sales on N1, as when it was written; this is the run with today's owner nodes
callboard what-if shipped:tutorial/before.json lose SQL1 --save-scenario tests/a.toml | labelled Fix Try Next > advice; cat advice
#> Fix      set replica SQL2 of Sales to automatic failover:
#>            ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'SQL2' WITH (FAILOVER_MODE = AUTOMATIC) -- Run on SQL1.
#>          with this fix, Sales recovers automatically in about 35 s (simulated)
#> Next     plan the fix:
#>            callboard plan shipped:tutorial/before.json --change fix
callboard run tests | labelled Fix Try Next | diff advice -
cp tests/a.toml tests/b.toml; callboard run tests | labelled Fix Try Next | diff -b advice -
#>

## A stored plan whose scenario passed wrongly is refused, unless its run has begun
take tests/fixtures/wrong-pass-plan.json.gz; gunzip -c *.gz > plan.json
callboard apply plan.json --backend script | labelled Verdict Problem Exit
#> REFUSED  a scenario passed wrongly when this plan was made
#> Problem  scenario `Back in 10 s` fails after the change; it fails today too
#>          Sales should be back within 10 s, but it is down for 27.6 s, including 20.6 s before the cluster starts it again and 5 s to start SALESLSN, starting with Sales on N1 (s.toml:3)
#> [exit 1]
printf '%s\n' '#!/bin/sh' 'echo "started with $5 $6" >&2' > powershell; chmod +x powershell
callboard apply plan.json --backend powershell --powershell ./powershell --undo --yes | grep -e started -e collector
#> started with -Json -Undo
echo 'change 1=done' > "progress-$(sed -n 's/^  "hash": "\(.\{12\}\).*/\1/p' plan.json).txt"
callboard apply plan.json | labelled Verdict Note Exit
#> READY  rehearsed again, and nothing blocks the plan: 11 steps
#> Note         a scenario passed wrongly when this plan was made; a change that has begun may still be finished or rolled back
