# `plan`, `apply` and `gate` run scenarios on the cluster as the plan leaves it.

## A scenario that would fail blocks the plan until it is overridden
# Tier: thorough
take scenarios/estates/replica-pair.toml; cp replica-pair.toml slow.toml; printf '[cluster]\nsame-subnet-threshold = 100\ncross-subnet-threshold = 100\n' >> slow.toml
callboard what-if replica-pair.toml lose N1 --save-scenario tests/n1.toml > /dev/null
callboard plan replica-pair.toml slow.toml --scenarios tests -o plan.json | labelled Problem Cause Result
#> Problem      scenario `The cluster survives if N1 loses power` fails after the change; it passes today
#> Cause        Sales should be back within 50 s, but it is down for 1 min 47.6 s, including 1 min 40.6 s before the cluster starts it again and 5 s to start SALESLSN (tests/n1.toml:16)
#> Result       no scenario passes after the change
callboard apply plan.json --backend script | head -1
#> REFUSED  this plan is blocked by a safety check
callboard plan plan.json --override 'agreed with the owner' -o accepted.json | grep '^OVERRIDDEN'
#> OVERRIDDEN  1 step, no outage, takes about 2 s, can be rolled back
callboard apply accepted.json --current replica-pair.toml --backend script > /dev/null; grep -A 2 '## Scenarios' checklist.md
#> ## Scenarios
#>
#> - The cluster survives if N1 loses power (tests/n1.toml): fails after the change; it passes today.
callboard report accepted.json -o page.html > /dev/null; grep -c '<dt>Scenarios' page.html
#> 1

## One that cannot run blocks it even then
printf "title = 'Old node'\nscript = [{ do = 'lose', target = 'OLDSQL' }]\n" > old.toml
callboard plan shipped:replica-pair --change dr-test --scenarios old.toml --override 'no time' | grep -E '^(NOT|Problem|Cause|\[)'
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  scenario `old.toml` cannot run after the change; it cannot run today either
#> Cause    old.toml:2: no node is named `OLDSQL` (SYN006)
#> [exit 1]

## A fix plan says which scenarios it repairs, and shows their warnings
# Tier: thorough
callboard what-if shipped:tutorial/before.json lose SQL1 --save-scenario s.toml > /dev/null
echo "by = [{ object = 'Sales', state = 'Online', within = '5s' }]" >> s.toml
callboard plan shipped:tutorial/before.json --change fix --scenarios s.toml | labelled Result Warning
#> Result   your scenario fails today, and passes after the change
#> Warning  s.toml:25: `by: Sales is Online within 5s` is met although `Sales` is not working from 0 s to 33.6 s (EXP002); to limit an outage, expect `downtime = [{ object = "Sales", at-most = "60s" }]`; if you test this state on purpose, add `tolerate = ["EXP002"]`.

## The plan file stands alone, its hash covers the scenarios, and `gate` uses the facts of the export
# Tier: thorough
take scenarios/estates/replica-pair.toml; sed 's/^name = "Sales"$/&\npriority = 3000/' replica-pair.toml > new.toml
callboard what-if replica-pair.toml lose N1 --save-scenario s.toml > /dev/null
callboard plan replica-pair.toml new.toml --scenarios s.toml -o plan.json > /dev/null; rm s.toml
hash=$(grep -o '"hash": *"[0-9a-f]*' plan.json | head -1 | sed 's/.*"//')
callboard gate plan.json --approved $hash --current replica-pair.toml | grep -E '^(GO|Result)'
#> GO  the export matches the plan; next is step 1 of 1: Set Priority of Sales to 3000
#> Result       1 of 1 scenario passes after the change
echo 'redo-time = "45s"' | tee -a replica-pair.toml >> new.toml
callboard gate plan.json --approved $hash --current replica-pair.toml
#> No go. The export shows a new problem that affects the plan.
#>
#> Problem  scenario `The cluster survives if N1 loses power` fails after the change; it fails today too
#>          Sales should be back within 50 s, but it is down for 1 min 12.6 s, including 45 s of redo and 20.6 s before the cluster starts it again (s.toml:16)
#> Next     fix it and export again, or make a new plan from this export
#> [exit 2]
callboard gate plan.json --approved $hash --current new.toml | tail -1
#> [exit 2]
sed -i 's/at-most = /&1/' plan.json; callboard apply plan.json
#> error: cannot read `plan.json`: it was edited: its content does not fit its hash; make the plan again
#> [exit 2]

## The plan carries the files that a scenario names
# Tier: thorough
take scenarios/estates/k2/MsDtsSrvr.ini.xml
callboard what-if shipped:k2 file-edit 'S:\SSIS\MsDtsSrvr.ini.xml' from=MsDtsSrvr.ini.xml then restart SSIS --save-scenario tests/s.toml > /dev/null
callboard plan shipped:k2 --change patch --update KB1 --scenarios tests -o plan.json > /dev/null; rm -r tests MsDtsSrvr.ini.xml
callboard apply plan.json | labelled Result
#> Result   1 of 1 scenario passes after the change
