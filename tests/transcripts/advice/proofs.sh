# One judge says whether a role works, and advice is printed as a fix only after it has been tried.

## A role that can start on no node does not survive the loss of its owner
finance -e 's/service-name = "MsDtsServer150"/service-name = "MsDtsServer"/'
callboard what-if estate.toml lose N1 --fail-on offline | labelled Verdict Problem Next Exit
callboard report estate.toml -o page.html | grep '^N1 is lost' | tr -s ' '

## The same outage is only mentioned if the fault does not touch its role
finance -e 's/service-name = "MsDtsServer150"/service-name = "MsDtsServer"/'
callboard what-if estate.toml lose N2 --fail-on offline | labelled Verdict Exit

## An order does not hide it either
finance -e 's/restart-action = 1/&, state = "Offline"/'
callboard what-if estate.toml move Finance to N2 | labelled Verdict

## A failed disk that the simulation restarts proves nothing
finance -e 's/volumes = \["D:"\]/&, state = "Failed"/'
callboard what-if estate.toml move Finance to N2 | labelled Verdict Caution

## A fix that does harm is not written, and the answer says what was tried
finance -e 's/"SQL IP", type = "IP Address"/"SQL IP", type = "SQL Server"/; s/, address = "192.0.2.50"//'
callboard validate estate.toml --suggest --write | grep 'no proved fix'
grep '"SQL IP", type' estate.toml

## Advice that was not simulated is something to try
finance -e 's/"File Share Witness"/"Physical Disk", volumes = ["E:"]/'
callboard report estate.toml -o page.html | labelled Verdict Fix Try
callboard hop estate.toml | labelled Verdict

## A name that stands twice gives way to the missing dependency
finance -e 's/\["SQL Server", "ETL Disk"\]/["SQL Server", "SQL Server"]/'
fixed; dependencies SSIS

## A client that reaches nothing is a problem
finance -e 's/computer = "PC7"/&, connects-to = "FINQL"/'
callboard report estate.toml -o page.html | labelled Verdict Problem Try

## No plan is offered that would only drop the folder for a missing SQL Server
finance -e 's/type = "SQL Server"/type = "SQL Srver"/'
callboard report estate.toml -o page.html | labelled Verdict Problem Try Next
