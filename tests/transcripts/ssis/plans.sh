## A fix copies the folder of a shared file that SSIS has not loaded
# Tier: thorough
sed -i 's/P:/D:/' shared.xml
edit 's/Manual/Automatic/; s/"Daily"//'
on_node2 "folder = [{ path = 'D:\Packages', packages = ['Daily'] }]"
problems Fix Try | grep -o 'copy any.*'
#> copy any packages from D:\Packages on NODE2 to P:\Packages

## Local packages get a shared folder if the shared file lists only msdb
# Tier: thorough
without_folder
with_local_entry
edit 's/owner-node = "NODE1"/owner-node = "NODE2"/g'
on_node2 "folder = [{ path = 'C:\Program Files\Microsoft SQL Server\150\DTS\Packages', packages = ['Daily'] }]"
problems Fix Try | grep -oE '(copy any|add a folder).*'
#> add a folder whose StorePath is "P:\Packages" in P:\SSIS\MsDtsSrvr.ini.xml
#> copy any packages from C:\Program Files\Microsoft SQL Server\150\DTS\Packages on NODE2 and NODE1 to P:\Packages

## The store in use keeps its name beside that of an old file
# Tier: thorough
cp shared.xml local.xml
sed -i 's/P:\\Packages/P:\\Old/' shared.xml
sed -i 's/P:/C:/' node.reg
edit "s/folder = \[/&{ path = 'P:\\\\Old' }, /; /^registry/a file = [{ path = 'C:\\\\SSIS\\\\MsDtsSrvr.ini.xml', from = 'local.xml' }]"
problems Fix Try | grep -o 'add a folder.*'
#> add a folder whose StorePath is "P:\Old" and change StorePath from "P:\Old" to "P:\Packages" in P:\SSIS\MsDtsSrvr.ini.xml

## A leftover second resource is named, and gets no step
edit '/name = "SSIS"/a { name = "SSIS old", type = "Generic Service", group = "Sales", service-name = "MsDtsServer", state = "Offline" },'
callboard plan estate.toml --change fix | labelled Verdict Problem Fix Try
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#> Problem  needs a manual fix: "SSIS old" is a second SSIS resource beside SSIS, and is not online (SSIS023)
#> Try      remove the resource "SSIS old", and do not bring it online

## The rollback restores Setup's file, which a typed estate leaves out
# Tier: thorough
callboard plan estate.toml --change ssis --ssis not-clustered -o plan.json | grep 'Write C:' | tr -s ' '
verdict gate plan.json --approved "$(sed -n 's/^  "hash": "\(.*\)",/\1/p' plan.json)" --current estate.toml
#> 1 Write C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.... script on NODE1 - the old content
#> 2 Write C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.... script on NODE2 - the old content
#> GO  the export matches the plan; next is step 1 of 11: Write C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.ini.xml on NODE1

## A plan from the user's own estate names a store that it gives up
# Tier: thorough
sed 's/SALESSQL</DWHOST</; s/MSDB/Warehouse/' shared.xml | grep DWHOST > line
sed '/SqlServerFolder/r line' shared.xml > two.xml
sed 's/shared.xml/two.xml/' estate.toml > today.toml
callboard plan today.toml estate.toml | labelled Verdict Warning
#> READY  3 steps, with an outage, takes about 8 s, can be rolled back
#> Warning  Afterwards SSIS no longer serves msdb of DWHOST, and no step copies its packages.

## A stored fix that loses a folder is stale, and the fix that is derived again copies that folder
# Tier: thorough
gunzip < "$PROJECT/tests/fixtures/ssis-shop/plan-of-0.2.6.json.gz" > plan.json
callboard apply plan.json | labelled Verdict Next Exit
callboard plan plan.json | labelled Verdict
callboard plan plan.json --format checklist | grep -o -m 1 'NODE2 and D:.Packages on NODE1'
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Next     plan again from the estates in the plan file:
#>            callboard plan plan.json -o new-plan.json
#> [exit 3]
#> READY  7 steps, no outage, no full rollback; it ends an outage: SSIS of role Sales is already offline
#> NODE2 and D:\Packages on NODE1

## A stored start into an unread checkpoint is stale, and the new plan renews the checkpoint
# Tier: thorough
gunzip < "$PROJECT/tests/fixtures/ssis-shop/start-of-0.2.5.json.gz" > plan.json
callboard apply plan.json | labelled Verdict Exit
callboard plan plan.json -o new-plan.json > /dev/null
grep -o '"title": ".*checkpoint.*"' new-plan.json
#> STALE  this plan is from version 0.2.5, and callboard 0.4.0 would run other commands
#> [exit 3]
#> "title": "Remove the registry checkpoint of SSIS"
#> "title": "Add a registry checkpoint to SSIS"

## A damaged configuration file is replaced only if it names no server outside the cluster
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2 scenarios/estates/k2d
sed -i 's|MSDB</Name>|MSDB</name>|' k2d/MsDtsSrvr.ini.xml
callboard plan ssis-own-role.toml --change ssis --ssis own-role | labelled Verdict
sed -i 's/SQLV1/DWHOST/' k2d/MsDtsSrvr.ini.xml
callboard plan ssis-own-role.toml --change ssis --ssis own-role | labelled Verdict Exit
#> READY  5 steps, with an outage, can be rolled back
#> error: correct P:\SSIS\MsDtsSrvr.ini.xml first, or its folders would be lost; `callboard validate` names the line
#> [exit 2]

## A client that names the server follows SSIS into its own role, unless the desired estate keeps the old name
# Tier: thorough
edit 's/\["SALESSQL", "Disk"\]/["SALESSQL", "Data"]/; /name = "Address"/i { name = "Data", type = "Physical Disk", group = "Sales", volumes = ["S:"] },'
edit "1a client = [{ name = 'PC', user = 'ops@corp.example', connects-to = 'SALESSQL' }]"
callboard plan estate.toml --change ssis --ssis own-role --ssis-name ETL --ssis-address 192.0.2.40 | grep -o -e '^READY.*' -e 'Tell.*'
callboard plan estate.toml --change ssis --ssis own-role --ssis-name ETL --ssis-address 192.0.2.40 --format checklist | grep -o -m 1 'After a rollback, tell[^.]*'
sed 's/^group = \[/&{ name = "Etl", owner-node = "NODE2" }, /; /name = "Disk"\|name = "SSIS"/s/"Sales"/"Etl"/; s/"SQL Server", "Disk"/"ETL", "Disk"/' estate.toml |
    sed '/name = "Address"/{p; s/"Address"/"Address 2"/; s/Sales/Etl/; s/\.30/.40/}; /name = "SALESSQL"/{p; s/SALESSQL/ETL/; s/Sales/Etl/; s/Address/& 2/}' > kept.toml
sed "s/connects-to = 'SALESSQL'/connects-to = 'ETL'/" kept.toml > told.toml
callboard plan estate.toml told.toml | labelled Verdict Problem
callboard plan estate.toml kept.toml | labelled Verdict Problem
#> READY  10 steps, with an outage, takes about 35 s, can be rolled back
#> Tell the users on PC to connect to SSIS as ETL, and no longer as SALESSQL.
#> After a rollback, tell the users on PC to connect to SSIS as SALESSQL again
#> READY  9 steps, with an outage, takes about 35 s, can be rolled back
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  in step 9, SSIS on NODE1 does not serve the packages in folder P:\Packages

## SSIS that Setup has just started is restarted with its configuration, and hides no outage
sed -i '$d' estate.toml
callboard plan estate.toml --change ssis --ssis not-clustered | labelled Verdict Outage Table | grep -e READY -e Outage -e NODE2
#> READY  12 steps, with an outage, can be rolled back
#> Outage   SSIS is offline for about 10 s
#> 1   Install MsDtsServer150 on NODE2                                         manual on NODE2  -           remove it
#> 2   Stop MsDtsServer150 on NODE2                                            script on NODE2  -           start it
#> 4   Write C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr....  script on NODE2  -           remove it
#> 10  Point SSIS on NODE2 to C:\Program Files\Microsoft SQL Server\150\DT...  script on NODE2  -           the old value
#> 11  Start MsDtsServer150 on NODE2                                           script on NODE2  -           stop it

## A wrong service name beside a missing file is left to the plan for SSIS
edit 's/service-name = "MsDtsServer150"/service-name = "MsDtsServer", state = "Failed"/; s/file = \[[^]]*\]/file = []/'
callboard report estate.toml | labelled Problem Note Try | grep -A 1 SSIS009
#> Problem      the SSIS resource has the service name MsDtsServer, but the service of this version is MsDtsServer150 (SSIS009)
#> Try          set "service-name" to MsDtsServer150; MsDtsServer is the service of SQL Server 2005; `plan` with `--change ssis --ssis same-role` has the steps
