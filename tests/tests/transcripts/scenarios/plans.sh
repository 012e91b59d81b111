# `plan`, `apply` and `gate` run scenarios on the cluster as the plan leaves it.

## A scenario that would fail blocks the plan until it is overridden
take scenarios/estates/replica-pair.toml; cp replica-pair.toml slow.toml; printf '[cluster]\nsame-subnet-threshold = 100\ncross-subnet-threshold = 100\n' >> slow.toml
callboard what-if replica-pair.toml lose N1 --save-scenario tests/n1.toml > /dev/null
callboard plan replica-pair.toml slow.toml --scenarios tests -o plan.json | labelled Problem Cause Result
#>
callboard apply plan.json --backend script | head -1
#>
callboard plan plan.json --override 'agreed with the owner' -o accepted.json | grep '^OVERRIDDEN'
#>
callboard apply accepted.json --current replica-pair.toml --backend script > /dev/null; grep -A 2 '## Scenarios' checklist.md
#>
callboard report accepted.json -o page.html > /dev/null; grep -c '<dt>Scenarios' page.html
#>

## One that cannot run blocks it even then
printf "title = 'Old node'\nscript = [{ do = 'lose', target = 'OLDSQL' }]\n" > old.toml
callboard plan shipped:replica-pair --change dr-test --scenarios old.toml --override 'no time' | grep -E '^(NOT|Problem|Cause|\[)'
#>

## A fix plan says which scenarios it repairs, and shows their warnings
callboard what-if shipped:tutorial/before.json lose SQL1 --save-scenario s.toml > /dev/null
echo "by = [{ object = 'Sales', state = 'Online', within = '5s' }]" >> s.toml
callboard plan shipped:tutorial/before.json --change fix --scenarios s.toml | labelled Result Warning
#>

## The plan file stands alone, its hash covers the scenarios, and `gate` uses the facts of the export
take scenarios/estates/replica-pair.toml; sed 's/^name = "Sales"$/&\npriority = 3000/' replica-pair.toml > new.toml
callboard what-if replica-pair.toml lose N1 --save-scenario s.toml > /dev/null
callboard plan replica-pair.toml new.toml --scenarios s.toml -o plan.json > /dev/null; rm s.toml
hash=$(grep -o '"hash": *"[0-9a-f]*' plan.json | head -1 | sed 's/.*"//')
callboard gate plan.json --approved $hash --current replica-pair.toml | grep -E '^(GO|Result)'
#>
echo 'redo-time = "45s"' | tee -a replica-pair.toml >> new.toml
callboard gate plan.json --approved $hash --current replica-pair.toml
#>
callboard gate plan.json --approved $hash --current new.toml | tail -1
#>
sed -i 's/at-most = /&1/' plan.json; callboard apply plan.json
#>

## The plan carries the files that a scenario names
take scenarios/estates/k2/MsDtsSrvr.ini.xml
callboard what-if shipped:k2 file-edit 'S:\SSIS\MsDtsSrvr.ini.xml' from=MsDtsSrvr.ini.xml then restart SSIS --save-scenario tests/s.toml > /dev/null
callboard plan shipped:k2 --change patch --update KB1 --scenarios tests -o plan.json > /dev/null; rm -r tests MsDtsSrvr.ini.xml
callboard apply plan.json | labelled Result
#>
