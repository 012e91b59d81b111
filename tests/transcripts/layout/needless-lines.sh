## A move of Available Storage is no outage
callboard what-if shipped:erp.json node-power-off ERPDB01 | labelled Outage
#> Outage   "SQL Server (MSSQLSERVER)" is offline for about 50 s, ERPDB01 -> ERPDB02

## A move of the cluster's own name is no outage, but a name that stays offline is reported
callboard plan shipped:erp.json --change patch | labelled Outage
#> Outage   "SQL Server" is offline for about 25 s
callboard what-if shipped:erp.json offline 'Cluster Name' | labelled Problem
#> Problem  the cluster can't be reached by its name: "Cluster Name" is offline

## A blocked plan leaves its steps to -v
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed 's/\["SQL Server", "Disk S"\]/["Disk S"]/' ssis-same-role.toml > new.toml
callboard plan ssis-same-role.toml new.toml | grep -e READY -e INTERRUPTS
#> NOT READY  blocked by a safety check; do not run this plan
callboard plan ssis-same-role.toml new.toml -v | grep -c '^steps'
#> 1

## What is broken in one role is no warning for the move of another
take scenarios/estates/replica-pair.toml
sed '/^replica-server-name = "N2"/a synchronization-state = "NOT SYNCHRONIZING"' replica-pair.toml > e.toml
printf '%s\n' '[[group]]' 'name = "Web"' '[[resource]]' 'name = "App"' 'type = "Generic Application"' 'group = "Web"' >> e.toml
callboard what-if e.toml move Web N2 | labelled Warning Note
#> Note     the cluster also has this problem: replica N2 of Sales is not synchronizing
callboard what-if e.toml node-power-off N2 | labelled Warning
#> Warning  broken now: replica N2 of Sales is not synchronizing

## Only commands with names come with the advice to replace them
for event in 1135 1069; do callboard explain "event $event" -v | grep -ci 'replace the example names'; done
#> 0
#> 1
