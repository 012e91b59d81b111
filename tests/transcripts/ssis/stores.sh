## An empty folder that no file lists raises no alarm
# Tier: thorough
without_folder
problems
#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness; review 2 warnings

## A folder with packages that no file lists is a problem
# Tier: thorough
sed -i '/FileSystemFolder/d' shared.xml
problems Warning | grep -E 'BROKEN|SSIS016'
#> BROKEN NOW  CLU1 has 1 active problem, and 1 more in its configuration
#>              "P:\Packages" holds packages, but no StorePath leads to it (SSIS016)

## Setup's empty folder beside the shared one fails neither report nor hop
# Tier: thorough
sed -i '/FileSystemFolder/{p;s/File System/Old/;s/P:/../}' shared.xml
problems
verdict hop estate.toml
#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness; review 3 warnings
#> WORKS  client WORKSTATION can manage packages in every store listed below

## The unused service of an older version holds back no fix
without_folder
edit 's/service-name = "MsDtsServer150"/service-name = "MsDtsServer", state = "Failed"/; s/^service = \[/&{ name = "MsDtsServer140" }, /'
edit '1a client = [{ name = "PC" }]'
verdict plan estate.toml --change fix
#> READY  4 steps, no outage, takes about 7 s, no full rollback; it ends an outage: SSIS of role Sales is already offline

## Unclustered SSIS whose file is on the shared disk is broken now
without_resource
problems Fix Try
#> BROKEN NOW  CLU1 has 1 active problem
#> Problem      broken now: SSIS on NODE1 does not serve the packages in msdb of SALESSQL
#> Cause        SSIS on NODE1 runs outside the cluster, and can read "P:\SSIS\MsDtsSrvr.ini.xml" only while NODE1 owns Disk (SSIS012)
#>              SSIS on NODE2 runs outside the cluster, and can read "P:\SSIS\MsDtsSrvr.ini.xml" only while NODE2 owns Disk (SSIS012)
#> Try          copy the file to a local disk of every node, set the ServiceConfigFile entry to that copy, then restart the SSIS service; `plan` with `--change ssis --ssis not-clustered` has the steps

## Unclustered SSIS whose entry names a missing file is a problem
# Tier: thorough
without_resource
sed -i 's/P:/C:/' node.reg
edit '/^registry/a file = []'
problems
#> FIX NEEDED  CLU1 has 1 problem
#> Problem      the ServiceConfigFile entry on NODE1 names the missing file "C:\SSIS\MsDtsSrvr.ini.xml", so SSIS uses its defaults (event 272) (SSIS017)
#>              the ServiceConfigFile entry on NODE2 names the missing file "C:\SSIS\MsDtsSrvr.ini.xml", so SSIS uses its defaults (event 272) (SSIS017)

## Unclustered SSIS that is disabled on the active node is broken now
# Tier: thorough
without_resource
sed -i 's/P:/C:/' node.reg
edit "0,/Automatic/s//Disabled/; /^registry/a file = [{ path = 'C:\\\\SSIS\\\\MsDtsSrvr.ini.xml', from = 'shared.xml' }]"
problems Fix Try Next
#> BROKEN NOW  CLU1 has 1 active problem
#> Problem      broken now: SSIS on NODE1 does not serve the packages in msdb of SALESSQL
#> Cause        no SSIS service runs on NODE1
#> Fix          set the startup type of MsDtsServer150 on NODE1 to Automatic; then start the SSIS service on NODE1
#>              this resolves it (simulated)
#> Next         plan the fix:
#>                callboard plan estate.toml --change fix

## A corrected ServerName has the instance that the resource is named after
# Tier: thorough
edit 's/, instance-name = "MSSQLSERVER"//; s/name = "SQL Server"/name = "SQL Server (BOOKS)"/; s/\["SQL Server"/["SQL Server (BOOKS)"/'
sed -i 's/SALESSQL/.\\BOOKS/' shared.xml
problems | grep -o 'expected .*'
edit 's/^service = \[/&{ name = "MSSQLSERVER", start-type = "Manual" }, /'
problems | grep -o 'expected .*'
#> expected "SALESSQL\BOOKS" (SSIS015)
#> expected SALESSQL (SSIS015)

## The name of the default instance needs a port
# Tier: thorough
sed -i 's/SALESSQL/&\\MSSQLSERVER/' shared.xml
problems
sed -i 's/MSSQLSERVER/&,1433/' shared.xml
problems
#> BROKEN NOW  CLU1 has 1 active problem
#> Problem      broken now: SSIS runs with the wrong configuration: its configuration file points to a different server or folder
#> Cause        ServerName "SALESSQL\MSSQLSERVER" names the default instance, which clients accept only with a port; expected SALESSQL (SSIS015)
#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness; review 2 warnings

## A further folder on a disk that is on another node is broken now
sed -i '/FileSystemFolder/{p;s/File System/Other/;s/P:/T:/}' shared.xml
edit 's/^group = \[/&{ name = "Other", owner-node = "NODE2" }, /'
edit '/name = "SSIS"/a { name = "Disk T", type = "Physical Disk", group = "Other", volumes = ["T:"] },'
problems Fix Try
#> BROKEN NOW  CLU1 has 1 active problem
#> Problem      broken now: SSIS on NODE1 does not serve the packages in folder T:\Packages
#> Cause        the disk in StorePath is not online on NODE1 when SSIS runs there
#> Try          move the packages of each such folder to shared storage of the role, and correct its StorePath; `plan` with `--change ssis --ssis same-role` has the steps

## SSIS in its own role stays online without its msdb
# Tier: thorough
callboard what-if shipped:ssis-own-role offline 'SQL Server' | labelled Impact
#> Impact   SSIS stays online, but cannot reach its packages in msdb while "SQL Server" is offline
callboard what-if shipped:ssis-own-role restart 'SQL Server' | grep -c 'cannot reach'
#> 0

## SSIS that is disabled on the passive node needs a startup type, and no installation
without_resource
sed -i 's/P:/C:/' node.reg
edit "\$s/Automatic/Disabled/; /^registry/a file = [{ path = 'C:\\\\SSIS\\\\MsDtsSrvr.ini.xml', from = 'shared.xml' }]"
callboard what-if estate.toml lose NODE1 | labelled Verdict Cause 'To do' Fix Try
callboard plan estate.toml --change fix | labelled Verdict Table
#> NO  if NODE1 loses power, WORKSTATION loses access to packages
#> Cause        no SSIS service runs on NODE2
#> Fix          set the startup type of MsDtsServer150 on NODE2 to Automatic; then start the SSIS service on NODE2
#>              this resolves it (simulated)
#> READY  2 steps, no outage, takes about 6 s, can be rolled back
#> #  STEP                                                        HOW              INTERRUPTS  ROLLBACK
#> 1  Set the start type of MsDtsServer150 on NODE2 to Automatic  script on NODE2  -           back to Disabled
#> 2  Start MsDtsServer150 on NODE2                               script on NODE2  -           stop it

## A client that types the name of a node is told to use a network name
# Tier: thorough
without_resource
sed -i 's/P:/C:/' node.reg
edit "/^registry/a file = [{ path = 'C:\\\\SSIS\\\\MsDtsSrvr.ini.xml', from = 'shared.xml' }]"
edit "1a client = [{ name = 'PC', user = 'ops@corp.example', connects-to = 'NODE1' }]"
problems Try
edit "s/'NODE1' }/'SALESSQL' }/"
problems
#> FIX NEEDED  CLU1 does not survive the loss of NODE1
#> Problem      client PC loses access to packages if NODE1 fails
#> Try          connect to SSIS by a network name in the role of the packages, and not as NODE1
#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness; review 1 warning
