# A check exits with 0 only if it passed.

## `validate` fails on a problem, and a stated --fail-on keeps its meaning
# Tier: thorough
pair -e 's/"AUTOMATIC"/"MANUAL"/' > manual.toml
callboard validate manual.toml | labelled Verdict Exit
#> FIX NEEDED  1 problem in manual.toml
#> [exit 1]
callboard validate manual.toml --fail-on error | labelled Exit
#>

## `validate` does not pass a folder in which the export of a cluster is cut off
mkdir -p all/one all/other; cp "$PROJECT/tests/fixtures/unread/complete.json" all/one; head -c 3000 all/one/complete.json > all/other/cut.json
callboard validate all | labelled Exit
#> [exit 2]

## A check does not pass on an import folder whose newest export was not imported
# Tier: thorough
take tests/fixtures/unread/complete.json; callboard import complete.json -o prod > /dev/null
callboard what-if prod lose N1 --save-scenario s.toml > /dev/null; sed -i 's,prod/estate.toml,prod,' s.toml
sed 's/2027-01-05T/2027-01-06T/g; s/"AUTOMATIC"/"MANUAL"/' complete.json > prod/new.json
callboard what-if prod lose N1 | labelled Exit
#>
callboard what-if prod lose N1 --fail-on no; callboard run s.toml | labelled Exit; callboard run s.toml --estate prod | labelled Exit
callboard plan prod --change patch
#> error: only estate.toml is used, and it differs from prod/new.json; to update it: callboard import prod -o prod
#> [exit 2]
#> error: only estate.toml is used, and it differs from prod/new.json; to update it: callboard import prod -o prod
#> [exit 2]
#> error: only estate.toml is used, and it differs from prod/new.json; to update it: callboard import prod -o prod
#> [exit 2]
#> error: only estate.toml is used, and it differs from prod/new.json; to update it: callboard import prod -o prod
#> [exit 2]

## Nor does it pass on the older export, if the newer one is cut off
# Tier: thorough
mkdir exports; cp "$PROJECT/tests/fixtures/unread/complete.json" exports/monday.json
callboard what-if exports lose N1 --save-scenario s.toml > /dev/null
head -c 9000 exports/monday.json > exports/tuesday.json
callboard what-if exports lose N1 | labelled Caution Exit
callboard run s.toml; callboard plan exports --change patch; callboard what-if exports lose N1 --fail-on no
callboard run s.toml --estate exports/monday.json | labelled Verdict Exit
#> Caution  import warning at exports/tuesday.json: it was not read: the JSON is damaged or cut off at line 94
#> error: exports/tuesday.json was not read: the JSON is damaged or cut off at line 94; export it again, or take it out of exports
#> [exit 2]
#> error: exports/tuesday.json was not read: the JSON is damaged or cut off at line 94; export it again, or take it out of exports
#> [exit 2]
#> error: exports/tuesday.json was not read: the JSON is damaged or cut off at line 94; export it again, or take it out of exports
#> [exit 2]
#> PASS  The cluster survives if N1 loses power: 4 of 4 expectations met

## An acknowledgment ends by the clock, or by the date of the export if that is later
{ pair -e 's/"AUTOMATIC"/"MANUAL"/'; printf '%s\n' '[[acknowledge]]' "rule = 'CLU042'" "reason = 'Agreed'" "until = '2026-06-30'"; } > estate.toml
status() { callboard validate estate.toml "$@" | labelled Verdict | cut -d ' ' -f 1-3; }
status; CALLBOARD_NOW=2026-07-01T00:00Z status; CALLBOARD_NOW=2026-07-01T00:00Z status --today 2026-06-30
#> NO ERRORS
#> FIX NEEDED
#> NO ERRORS
sed -i "0,/^replica-server-name.*/s//&\nread-at = '2026-07-01T00:00:00Z'/" estate.toml; status
#> FIX NEEDED

## `run` fails on a refused step unless the scenario tolerates it, and exits with 4 without any expectation
pair -e 's/"SYNCHRONOUS_COMMIT"/"ASYNCHRONOUS_COMMIT"/; s/"AUTOMATIC"/"MANUAL"/' > async.toml
printf '%s\n' "title = 'Test'" "estate = 'async.toml'" "script = [{ do = 'failover', target = 'Sales', to = 'N2' }]" > s.toml
echo "expect.final.Sales = 'Online'" | cat s.toml - > refused.toml
callboard run refused.toml | labelled Verdict Problem Exit
#> FAIL  a step is not carried out; 1 of 2 expectations not met in `Test`
#> Problem  a step is not carried out (refused.toml)
#>          SQL Server refuses (41142): N2 is asynchronous, so it is never synchronized; Sales stays online on N1
#> [exit 1]
echo "expect.tolerate = ['EXP003']" >> refused.toml; callboard run refused.toml | labelled Verdict Exit
#> PASS  Test: 1 of 1 expectation met
sed -i "s/^script.*/script = [{ do = 'lose', target = 'N1' }]/" s.toml
callboard run s.toml --format json | grep -e '^      "verdict"' -e '"passed"' -e exit
#>       "verdict": "untested",
#>   "passed": 0,
#> [exit 4]

## A test requires the listeners of its own estate, and follows a rename in a plan
cp "$PROJECT/tests/fixtures/listener.toml" own.toml
sed '/Sales IP", type\|"SALESLSN", type/d; s/, depends-on = \["SALESLSN"\]//' own.toml > without.toml
sed s/SALESLSN/SHOPLSN/g own.toml > renamed.toml
printf '%s\n' "title = 'Test'" "estate = 'own.toml'" "script = [{ do = 'lose', target = 'N1' }]" "expect.works = ['Sales']" > s.toml
for estate in own without renamed; do callboard run s.toml --estate $estate.toml | labelled Verdict Exit; done
#> PASS  Test: 1 of 1 expectation met
#> FAIL  a listener no longer works; 1 of 2 expectations not met in `Test`
#> [exit 1]
#> FAIL  a listener no longer works; 1 of 2 expectations not met in `Test`
#> [exit 1]
for estate in without renamed; do callboard plan own.toml $estate.toml --scenarios s.toml | labelled Problem Cause Result Exit; done
#> Problem      scenario `Test` fails after the change; it passes today
#> Cause        the test expects that Sales keeps its listener SALESLSN, but it is gone (s.toml)
#> Result       no scenario passes after the change
#> [exit 1]
#> Result       1 of 1 scenario passes after the change

## Another port of a listener is an outage
cp "$PROJECT/tests/fixtures/listener.toml" now.toml; sed 's/port = 1444, //' now.toml > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Outage Table
#> READY  1 step, with an outage, can be rolled back
#> Outage   SALESLSN is unreachable on port 1444 from step 1 on
#> #  STEP                                           HOW          INTERRUPTS                ROLLBACK
#> 1  Set the port of the listener SALESLSN to 1433  T-SQL on N1  SALESLSN (no fixed time)  back to 1444

## --fail-on turns `diff` and `hop` into checks
# Tier: thorough
pair > sound.toml; pair -e 's/"AUTOMATIC"/"MANUAL"/' > manual.toml
status() { "$PROGRAM" "$@" > /dev/null 2>&1; echo $?; }
status diff sound.toml manual.toml; status diff sound.toml manual.toml --fail-on worse; status diff manual.toml sound.toml --fail-on worse
#> 0
#> 1
#> 0
status hop sound.toml; status hop sound.toml --fail-on broken
#> 0
#> 4
status hop shipped:ssis-same-role --fail-on broken; status hop shipped:ssis-own-role; status hop shipped:ssis-own-role --fail-on broken
#> 0
#> 0
#> 1
