## A near miss gets the right tip
for line in rollback double-hop 'new scenario' 'new clustr' 'validate x --strict' 'what-if x lose N1 --timeline' 'plan x --patch' 'run x --junit'; do
    callboard $line | grep tip:
done
callboard validate shipped:ssis-same-rol
#>

## A move takes its node by position, as Move-ClusterGroup does
callboard what-if shipped:ssis-same-role move SQLG N2 | head -1
callboard what-if shipped:replica-pair failover Sales N2 | head -1
#>

## An example goes by its listed name, under its old name and as a copy too, and a cluster by its own
callboard report shipped:k2d --format brief | head -1
callboard example k2d -o copy.toml > log
head -2 copy.toml
sed -i 2d copy.toml
callboard report copy.toml --format brief | head -1
callboard lesson failover-threshold | head -1
#>

## A warning about the input is a line of a text answer, and on standard error for programs
callboard example replica-pair -o pair.toml > log
printf '[[resource]]\nname = "Backup"\ntype = "Vendor Agent"\ngroup = "Sales"\n' >> pair.toml
callboard what-if pair.toml lose N2 --save-scenario test.toml | sed -n '1p; /Vendor/p; /^Wrote/p'
for format in json lines brief; do "$PROGRAM" what-if pair.toml lose N2 --format $format 2>&1 > log; done
#>

## A fault in an export is named once, also by a command that does not look for problems
callboard example tutorial/after.json -o export.json > log
sed -i '/"Name":"SQL2"/s/"State":"Up"/"State":"Paused"/' export.json
callboard report export.json | sed -n '1p; /is [Pp]aused/p'
callboard sweep export.json --only witness | sed -n '1p; /is [Pp]aused/p'
#>

## A plan says what it adds and removes, and `apply` repeats its outage
callboard plan shipped:ssis-same-role shipped:ssis-before --override test -o plan.json | labelled Change Outage
callboard apply plan.json | labelled Outage
#>

## After the change, `gate` asks for no script
hash=$(callboard plan shipped:tutorial/before.json --change fix -o plan.json | awk '/^Approve/ { print $2 }')
callboard gate plan.json --approved "$hash" --current shipped:tutorial/after.json | labelled Verdict Next
#>

## Only -v shows the ids of sources
callboard hop shipped:ssis-own-role --show limits | tail -1
callboard hop shipped:ssis-own-role -v | tail -1
#>
