## A near miss gets the right tip
for line in rollback double-hop 'new scenario' 'new clustr' 'validate x --strict' 'what-if x lose N1 --timeline' 'plan x --patch' 'run x --junit'; do
    callboard $line | grep tip:
done
callboard validate shipped:ssis-same-rol
#>   tip: '.\apply.ps1 -Undo' rolls a plan back, and so does 'callboard apply PLAN --backend powershell --undo'
#>   tip: a similar subcommand exists: 'hop'
#>   tip: 'callboard what-if ESTATE lose NODE --save-scenario FILE.toml' writes a scenario
#>   tip: a similar subcommand exists: 'cluster'
#>   tip: use '--fail-on warning'
#>   tip: use '--show timeline'
#>   tip: use '--change patch'
#>   tip: use '--format junit'
#> error: no shipped file or folder is named `shipped:ssis-same-rol`; did you mean `shipped:ssis-same-role`?
#> [exit 2]

## A move takes its node by position, as Move-ClusterGroup does
# Tier: thorough
callboard what-if shipped:ssis-same-role move SQLG N2 | head -1
callboard what-if shipped:replica-pair failover Sales N2 | head -1
#> YES  you can move role SQLG to N2
#> YES  you can fail over Sales to N2

## An example goes by its listed name, under its old name and as a copy too, and a cluster by its own
# Tier: thorough
callboard report shipped:k2d --format brief | head -1
callboard example k2d -o copy.toml > log
head -2 copy.toml
sed -i 2d copy.toml
callboard report copy.toml --format brief | head -1
callboard lesson failover-threshold | head -1
#> Nothing to fix: ssis-own-role survives the loss of any one server or the witness; review 3 warnings.
#> # SSIS is clustered in its own role, with its own disk and name.
#> name = "ssis-own-role"
#> Nothing to fix: "CLU1" survives the loss of any one server or the witness; review 3 warnings.
#> The failover threshold

## A warning about the input is a line of a text answer, and on standard error for programs
# Tier: thorough
callboard example replica-pair -o pair.toml > log
printf '[[resource]]\nname = "Backup"\ntype = "Vendor Agent"\ngroup = "Sales"\n' >> pair.toml
callboard what-if pair.toml lose N2 --save-scenario test.toml | sed -n '1p; /Vendor/p; /^Wrote/p'
for format in json lines brief; do "$PROGRAM" what-if pair.toml lose N2 --format $format 2>&1 > log; done
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails
#> Caution  the resource type `Vendor Agent` is simulated only as a start time and a stop time
#> Wrote test.toml.
#> warning: the resource type `Vendor Agent` is simulated only as a start time and a stop time
#> warning: the resource type `Vendor Agent` is simulated only as a start time and a stop time
#> warning: the resource type `Vendor Agent` is simulated only as a start time and a stop time

## A fault in an export is named once, also by a command that does not look for problems
# Tier: thorough
callboard example tutorial/after.json -o export.json > log
sed -i '/"Name":"SQL2"/s/"State":"Up"/"State":"Paused"/' export.json
callboard report export.json | sed -n '1p; /is [Pp]aused/p'
callboard sweep export.json --only witness | sed -n '1p; /is [Pp]aused/p'
#> BROKEN NOW  SALESCLU has 1 active problem
#> Problem  broken now: server SQL2 is paused, so no role can fail over to it (CLU042)
#> SWEPT  0 of 2 single faults would interrupt a role
#> Caution  in the export, node `SQL2` is Paused

## A plan says what it adds and removes, and `apply` repeats its outage
# Tier: thorough
callboard plan shipped:ssis-same-role shipped:ssis-before --override test -o plan.json | labelled Change Outage
callboard apply plan.json | labelled Outage
#> Change   Change the node N1, the node N2 and the role SQLG (removes SSIS; changes 11 settings)
#> Outage   SSIS is offline for about 20 s, plus the time to copy the packages
#> Outage   SSIS is offline for about 20 s, plus the time to copy the packages

## After the change, `gate` asks for no script
# Tier: thorough
hash=$(callboard plan shipped:tutorial/before.json --change fix -o plan.json | awk '/^Approve/ { print $2 }')
callboard gate plan.json --approved "$hash" --current shipped:tutorial/after.json | labelled Verdict Next
#> GO  the export matches the end of the plan: nothing is left to do
#> Next     nothing to do

## Only -v shows the ids of sources
# Tier: thorough
callboard hop shipped:ssis-own-role --show limits | tail -1
callboard hop shipped:ssis-own-role -v | tail -1
#> not simulated: SID filtering and unreachable domain controllers, Kerberos ticket lifetimes
#> not simulated: SID filtering and unreachable domain controllers (chains:T-10), Kerberos ticket lifetimes (delegation:D-66)

## A plan is not taken for a damaged estate
# Tier: thorough
callboard plan shipped:tutorial/before.json --change fix -o plan.json > log
callboard hop plan.json
#> error: cannot read `plan.json`: it is a plan, which `report`, `apply` and `gate` take; to test the cluster that it leads to, use `plan --scenarios`, or run its script on `serve`
#> [exit 2]

## On the way to clustered SSIS, `hop` advises no layout that keeps the failure, and a saved test offers to require the cure
# Tier: thorough
callboard hop shipped:erp.json | labelled Next
callboard what-if shipped:erp.json lose ERPDB01 --save-scenario test.toml > log
grep -A 1 'Not working today' test.toml
#> Next     compare the SSIS layouts, because remote users get the double hop even with a correct ServerName:
#>            callboard compare shipped:erp.json
#>     # Not working today. Remove the # to require it of a change:
#>     # { client = "WORKSTATION", request = "list", store = "msdb", verdict = "allowed" },

## The loss of the only DR replica is a risk
# Tier: thorough
callboard what-if shipped:two-data-centers lose N3 | labelled Risk
#> Risk     without N3, Orders has no replica in a second site

## With a suspended partner, no line promises a failover to it, or warns of a role that is already down
# Tier: thorough
callboard example two-data-centers -o e.toml > log
sed -i '/^replica-server-name = "N2"/a synchronization-state = "NOT SYNCHRONIZING"\nsuspended-databases = ["Orders"]' e.toml
printf '[[server-object]]\nkind = "job"\nname = "Nightly"\navailability-group = "Orders AG"\nmissing-on = ["N2"]\n' >> e.toml
callboard what-if e.toml lose N1 | labelled Risk Warning
#> Warning  broken now: replica N2 of Orders is not synchronizing, because data movement is suspended for Orders
#>          another problem: once N2 is ready: if N1 fails, Orders is Online on N2, but not working fully, because job Nightly is missing

## A long report loses the last rows of its table, which -v has
# Tier: thorough
callboard report shipped:contoso | grep -o 'any other\|more rows'
#> more rows
callboard report shipped:contoso -v | sed '/^in whole/q' | grep -o 'any other\|more rows'
#> any other

## A missing GRANT is printed once
# Tier: thorough
callboard example replica-pair -o e.toml > log
sed -i '/^replica-server-name = "N2"/a granted-to-system = ["CONNECT SQL"]' e.toml
callboard what-if e.toml failover Sales | grep GRANT
#>            GRANT ALTER ANY AVAILABILITY GROUP, VIEW SERVER STATE TO [NT AUTHORITY\SYSTEM] -- If Windows is not English, use the name that SUSER_SNAME(0x010100000000000512000000) gives.

## A stopped endpoint is one problem, with one command
callboard example replica-pair -o e.toml > log
sed -i '/^replica-server-name = "N2"/a endpoint-stopped = true\nsynchronization-state = "NOT SYNCHRONIZING"\nsuspended-databases = ["Orders"]\nsuspend-reason = "SUSPEND_FROM_USER"' e.toml
callboard report e.toml | labelled Verdict Problem Fix Try

#> BROKEN NOW  "Replica pair" has 1 active problem
#> Problem      broken now: replica N2 of Sales is not synchronizing
#> Fix          start the endpoint of N2; then resume data movement of Orders on N2:
#>                ALTER ENDPOINT [Hadr_endpoint] STATE = STARTED; ALTER DATABASE [Orders] SET HADR RESUME -- If the endpoint has another name, use that of sys.database_mirroring_endpoints.
#>              this resolves it (simulated)
## A server that is down covers its replica, unless that has a fault of its own
# Tier: thorough
callboard example two-data-centers -o e.toml > log
sed -i '/^name = "N3"/a state = "Down"' e.toml
sed -i '/^replica-server-name = "N3"/a synchronization-state = "NOT SYNCHRONIZING"' e.toml
callboard report e.toml | labelled Verdict Problem
sed -i '/^replica-server-name = "N3"/a suspended-databases = ["Orders"]' e.toml
callboard report e.toml | labelled Verdict Problem

#> BROKEN NOW  "Two data centers" has 1 active problem
#> Problem      broken now: server N3 is down
#> BROKEN NOW  "Two data centers" has 2 active problems
#> Problem      broken now: server N3 is down
#> Problem      broken now: replica N3 of Orders is not synchronizing, and is at least 4 s behind
## A failed witness stays failed throughout a plan, as it does in `what-if`
# Tier: thorough
callboard example replica-pair -o e.toml > log
sed -i '/^type = "File Share Witness"/a state = "Failed"' e.toml
callboard plan e.toml --change patch | labelled Risk

#> Risk     While N2 is paused or down, the whole cluster could stop if N1 fails, and a forced failover could lose data.
#>          While N1 is paused or down, Sales could stop working if N2 fails, and a forced failover could lose data.
## A synchronized replica is not refused with error 41142
callboard example replica-pair -o e.toml > log
sed -i '/^replica-server-name = "N2"/a granted-to-system = ["CONNECT SQL"]' e.toml
sed -i '/^name = "N2"/a state = "Paused"' e.toml
callboard what-if e.toml failover Sales | labelled Problem Cause | grep -o '411[0-9]*'
#> 41131

## `diff` leads with the fault that stops a failover, not with one that follows it
callboard example replica-pair -o a.toml > log
sed '/^replica-server-name = "N2"/a synchronization-state = "NOT SYNCHRONIZING"' a.toml > b.toml
printf '[[server-object]]\nkind = "job"\nname = "Nightly"\navailability-group = "Sales"\nmissing-on = ["N2"]\n' >> b.toml
callboard diff a.toml b.toml | labelled Verdict Change

#> WORSE  new in b.toml: replica N2 of Sales is not synchronizing
#> Change   replica Sales AG N2: synchronization-state = not set -> NOT SYNCHRONIZING
#>          server-object job Nightly of "Sales": now missing or different on a replica
## `diff` names a wrong mode once, and finds no "no outage" in a witness that has failed
# Tier: thorough
callboard example replica-pair -o a.toml > log
sed '/^type = "File Share Witness"/a state = "Failed"
/^replica-server-name = "N2"/,$ s/"AUTOMATIC"/"MANUAL"/' a.toml > b.toml
callboard diff a.toml b.toml | grep 'manual\|  Witness  '

#> Result   new in b.toml: replica N2 is set to manual failover
#> worse  Witness     Online on N2  Failed on N2    normal operation, and 14 other cases
## A paused partner is not called the owner of the role
# Tier: thorough
callboard example replica-pair -o e.toml > log
sed -i '/^name = "N2"/a state = "Paused"' e.toml
callboard what-if e.toml lose N1 | labelled Cause

#> Cause    N1 is down, and no replica of Sales takes over: N2 is paused
## An Agent that was taken offline is a problem
# Tier: thorough
callboard example second-node -o e.toml > log
sed -i '/^type = "SQL Server Agent"/a state = "Offline"' e.toml
callboard report e.toml | labelled Verdict Problem
#> BROKEN NOW  "Second node" has 1 active problem, and 1 more in its configuration
#> Problem  broken now: "SQL Server Agent" of role Ledger is offline
#> Problem  Ledger stays offline if SQL1 fails

## `hop` answers for clustered SSIS in a cluster without SQL Server, whose configuration was not read
cat > e.toml <<'END'
windows-server = "2019"
node = [{ name = "N1", service = [{ name = "MsDtsServer130" }] }, { name = "N2", service = [{ name = "MsDtsServer130" }] }]
group = [{ name = "ISG" }]
resource = [{ name = "SSIS", type = "Generic Service", group = "ISG", service-name = "MsDtsServer130" }]
END
callboard hop e.toml | grep -o 'the registry of N1 was not collected'
#> the registry of N1 was not collected

## Examples have their listed names in a report of several, and on pages
callboard report shipped:ssis-own-role shipped:ssis-same-role | grep -o '^ssis-[a-z-]*' | sort
#> ssis-own-role
#> ssis-same-role
callboard hop shipped:ssis-own-role -o hop.html > log
grep -o 'Simulated from [^;]*' hop.html
#> Simulated from shipped:ssis-own-role

## `diff` names the state that an import leaves out
callboard example replica-pair -o a.toml > log
sed '/^type = "File Share Witness"/a state = "Failed"
/^name = "N2"/a state = "Paused"' a.toml > b.toml
callboard diff a.toml b.toml | labelled Change
#> Change   node N2: state = Up -> Paused
#>          resource Witness: state = Online -> Failed

## What a node that is down did not show is collected there
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'App' }] }, { name = 'N2', state = 'Down', unknown = ['service'] }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Service', group = 'G', service-name = 'App' }]
END
callboard validate e.toml | grep -o 'run the collector on .* and'
#> run the collector on N2 and
sed -i s/Down/Up/ e.toml
callboard validate e.toml | grep -o 'run the collector on .* and'
#> run the collector on any node and
