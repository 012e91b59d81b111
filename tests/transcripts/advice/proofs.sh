# One judge says whether a role works, and advice is printed as a fix only after it has been tried.

## A role that can start on no node does not survive the loss of its owner
# Tier: thorough
finance -e 's/service-name = "MsDtsServer150"/service-name = "MsDtsServer"/'
callboard what-if estate.toml lose N1 --fail-on offline | labelled Verdict Problem Next Exit
callboard report estate.toml -o page.html | grep '^N1 is lost' | tr -s ' '
#> NO  if N1 loses power, SSIS of role Finance is still offline
#> Problem      broken now: SSIS of role Finance is offline
#> Next         plan the fix:
#>                callboard plan estate.toml --change fix
#> [exit 1]
#> N1 is lost Online, but not working until you act none

## The same outage is only mentioned if the fault does not touch its role
# Tier: thorough
finance -e 's/service-name = "MsDtsServer150"/service-name = "MsDtsServer"/'
callboard what-if estate.toml lose N2 --fail-on offline | labelled Verdict Exit
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails; however, SSIS of role Finance is already offline

## An order does not hide it either
finance -e 's/restart-action = 1/&, state = "Offline"/'
callboard what-if estate.toml move Finance to N2 | labelled Verdict
#> NO  even if you move role Finance to N2, SSIS of role Finance is still offline

## A failed disk that the simulation restarts proves nothing
# Tier: thorough
finance -e 's/volumes = \["D:"\]/&, state = "Failed"/'
callboard what-if estate.toml move Finance to N2 | labelled Verdict Caution
#> UNKNOWN  whether you can safely move role Finance to N2
#> Caution      role Finance has failed, and the reason is not known, so it may fail again; find and repair the cause first

## A fix that does harm is not written, and the answer says what was tried
finance -e 's/"SQL IP", type = "IP Address"/"SQL IP", type = "SQL Server"/; s/, address = "192.0.2.50"//'
callboard validate estate.toml --suggest --write | grep 'no proved fix'
grep '"SQL IP", type' estate.toml
#> CLU082: no proved fix is known. In a simulation, callboard tried to remove "SQL IP" from the dependencies of "FINSQL", then make it depend on its Network Name resource, but then "SSIS" can come online before "SQL IP", because it does not depend on it (SSIS006)
#>     { name = "SQL IP", type = "SQL Server", group = "Finance" },

## Advice that was not simulated is something to try
# Tier: thorough
finance -e 's/"File Share Witness"/"Physical Disk", volumes = ["E:"]/'
callboard report estate.toml -o page.html | labelled Verdict Fix Try
callboard hop estate.toml | labelled Verdict
#> FIX NEEDED  "estate" does not survive the loss of N1; it has 2 problems
#> Try          no setting was found that fixes it; compare the nodes, and review the warnings that you have accepted
#> Try          give one disk another drive letter, or give their roles different possible owners
#> FAILS AFTER A FAILOVER  client Desk can manage packages in msdb of FINSQL today, but not with Finance on N2 (not reachable)

## A name that stands twice gives way to the missing dependency
# Tier: thorough
finance -e 's/\["SQL Server", "ETL Disk"\]/["SQL Server", "SQL Server"]/'
fixed; dependencies SSIS
#> NOTHING TO FIX
#> ["SQL Server", "ETL Disk"]

## A client that reaches nothing is a problem
# Tier: thorough
finance -e 's/computer = "PC7"/&, connects-to = "FINQL"/'
callboard report estate.toml -o page.html | labelled Verdict Problem Try
#> FIX NEEDED  "estate" has 1 problem
#> Problem      no node or network name is called FINQL (SYN006)
#> Try          correct the name, or the client cannot connect

## No plan is offered that would only drop the folder for a missing SQL Server
# Tier: thorough
finance -e 's/type = "SQL Server"/type = "SQL Srver"/'
callboard report estate.toml -o page.html | labelled Verdict Problem Try Next
#> FIX NEEDED  "estate" has 1 problem
#> Problem  ServerName FINSQL leads to FINSQL, where no SQL Server listens (SSIS015)
#> Try      name the server and instance that has the packages, or remove the folder, then restart the SSIS resource

## A retired role with SSIS is no error, can be accepted, and can be started
finance -e '/group = "Finance"/s/ },$/, state = "Offline" },/; s/owner-node = "N1"/&, persistent-state = 0/'
callboard what-if estate.toml lose N1 | labelled Verdict
callboard what-if estate.toml start Finance | labelled Verdict
callboard report estate.toml -v -o page.html | sed -n '/^\[\[accept/,/^$/p' | sed 's/^reason = .*/reason = "retired"/' > callboard-accepted.toml
callboard validate estate.toml | labelled Verdict Error Exit
#> YES  the cluster survives if N1 loses power; however, "SQL Server" and SSIS of role Finance are already offline
#> YES  you can bring role Finance online
#> NO ERRORS  in estate.toml, and 4 notes; 3 accepted

## The loss of a name that a node and a disk share is that of the node
# Tier: thorough
finance -e 's/"Data Disk"/"N2"/g'
callboard what-if estate.toml lose N2 | labelled Verdict
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails

## A plan that takes the place of another keeps its file
# Tier: thorough
finance -e "s/ file = \[[^]]*\],//"
callboard plan estate.toml --change fix -o mine.json | labelled Next
callboard plan shipped:ssis-before --change ssis --ssis same-role --ssis-drive S -o mine.json | labelled Next
#> Next     plan the fix for SSIS:
#>            callboard plan estate.toml --change ssis --ssis same-role -o mine.json
#> Next     name the group that manages the packages, such as this one:
#>            callboard plan shipped:ssis-before --change ssis --ssis same-role --ssis-drive S --ssis-group 'CONTOSO\OPS' -o mine.json
