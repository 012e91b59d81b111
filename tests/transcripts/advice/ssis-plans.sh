# The plans that callboard proposes for SSIS work, wherever its file lies and however many versions it has.

## SSIS is stopped while its file on a share is edited
on_share
sed -i 's/>FINSQL</>.</' MsDtsSrvr.ini.xml
callboard validate estate.toml --only SSIS015 | labelled Fix Try
plan_steps --change fix

#> Fix      correct SSIS in this order
#>          1. take SSIS offline
#>          2. change ServerName from "." to FINSQL in \\NAS\etl\SSIS\MsDtsSrvr.ini.xml
#>          3. bring SSIS online
#> READY  3 steps, with an outage, can be rolled back
#> #  STEP
#> 1  Take SSIS offline
#> 2  Change ServerName of MSDB of file \\NAS\etl\SSIS\MsDtsSrvr.ini.xml ...
#> 3  Bring SSIS online
## The path of a share in the key of SQL Server 2008 is moved to the right key
# Tier: thorough
on_share
sed -i 's/150/100/' ssis.reg
callboard validate estate.toml --only SSIS012 | labelled Warning
plan_steps --change fix
store_paths --change ssis --ssis same-role

#> Warning  SSIS012 estate.toml:20: the configuration file `\\NAS\etl\SSIS\MsDtsSrvr.ini.xml` is on a file share, which the cluster does not monitor
#> READY  7 steps, with an outage, can be rolled back
#> #  STEP
#> 1  Copy the packages to \\NAS\etl\Packages
#> 2  Take SSIS offline
#> 3  Remove the registry checkpoint of SSIS
#> 4  Point SSIS on N1 to \\NAS\etl\SSIS\MsDtsSrvr.ini.xml
#> 5  Point SSIS on N2 to \\NAS\etl\SSIS\MsDtsSrvr.ini.xml
#> 6  Add a registry checkpoint to SSIS
#> 7  Bring SSIS online
#> <StorePath>E:\\Packages
#> <StorePath>\\\\NAS\\etl\\Packages
## A share is the file's place even if no entry names it
# Tier: thorough
on_share
sed -i 's/^@=.*/@=""/' ssis.reg
plan_steps --change fix
fixed

#> READY  7 steps, with an outage, can be rolled back
#> #  STEP
#> 1  Copy the packages to \\NAS\etl\Packages
#> 2  Take SSIS offline
#> 3  Remove the registry checkpoint of SSIS
#> 4  Point SSIS on N1 to \\NAS\etl\SSIS\MsDtsSrvr.ini.xml
#> 5  Point SSIS on N2 to \\NAS\etl\SSIS\MsDtsSrvr.ini.xml
#> 6  Add a registry checkpoint to SSIS
#> 7  Bring SSIS online
#> NOTHING TO FIX
## A copy on the disk does not make the registered file on a share wrong
# Tier: thorough
on_share
sed -i "s/volumes = \[\"E:\"\]/&, file = [{ path = 'E:\\\\MsDtsSrvr.ini.xml', from = 'MsDtsSrvr.ini.xml' }]/" estate.toml
callboard report estate.toml | labelled Verdict

#> NOTHING TO FIX  "estate" survives the loss of any one server or the witness; review 5 warnings
## A file on a Cluster Shared Volume is repaired too
# Tier: thorough
finance -e 's/\["E:"\]/['"'E:'"']/; s/E:/C:\\ClusterStorage\\Volume1/g; s/, "ETL Disk"\]/]/; /name = "ETL Disk"/s/"Finance"/"Cluster Group"/'
sed -i 's/E:/C:\\ClusterStorage\\Volume1/' MsDtsSrvr.ini.xml && sed -i 's/E:/C:\\\\ClusterStorage\\\\Volume1/; s/150/100/' ssis.reg
plan_steps --change fix

#> READY  7 steps, with an outage, can be rolled back
#> #  STEP
#> 1  Take SSIS offline
#> 2  Remove the registry checkpoint of SSIS
#> 3  Copy the packages to C:\ClusterStorage\Volume1\Packages
#> 4  Point SSIS on N1 to C:\ClusterStorage\Volume1\SSIS\MsDtsSrvr.ini.xml
#> 5  Point SSIS on N2 to C:\ClusterStorage\Volume1\SSIS\MsDtsSrvr.ini.xml
#> 6  Add a registry checkpoint to SSIS
#> 7  Bring SSIS online
## Each version of SSIS is asked about its own stores
with_2016
callboard hop estate.toml | sed -n '1p; /^FROM/,/^$/p'

#> WORKS  client Desk can manage packages in every store listed below
#> FROM                msdb of FINSQL  folder E:\Legacy  folder E:\Packages
#> client Desk on PC7  yes             yes               yes
#> node N1             yes             yes               yes
#> node N2             yes             yes               yes
#>
## One version does not hide that the other has lost msdb
# Tier: thorough
with_2016
sed -i 's/>FINSQL</>.</' old.xml
callboard hop estate.toml | labelled Verdict Cause

#> FAILS  client Desk can't manage packages in msdb of FINSQL (SSIS uses another store)
#> Cause    SSIS on N1 has another ServerName, from E:\Old\MsDtsSrvr.ini.xml
#>          ServerName "." means the node that runs SSIS; expected FINSQL (SSIS015)
## Nor that the other is missing on a node
with_2016
sed -i '/name = "N2"/s/{ name = "MsDtsServer130", start-type = "Manual" }, //' estate.toml
callboard hop estate.toml | labelled Verdict Cause

#> FAILS AFTER A FAILOVER  client Desk can manage packages in msdb of FINSQL today, but not with Finance on N2 (not reachable)
#> Cause    the version of SSIS that has this store does not run on N2
## A version in another role is reached by the name of that role
# Tier: thorough
with_2016
sed -i -e '/^group/s/\]$/, { name = "Old", owner-node = "N2" }]/' -e "s/{ path = 'E:.Old[^}]*}, //; s/{ path = 'E:.Legacy[^}]*}, //" \
    -e '/name = "\(SQL IP\|FINSQL\)",/{p; s/Finance/Old/; s/SQL IP/Old IP/; s/FINSQL/OLDETL/; s/\.50/.51/}' \
    -e "/name = \"ETL Disk\"/{p; s/ETL Disk/Old Disk/; s/Finance/Old/; s/E:.SSIS/R:\\\\Old/; s/E:.Packages/R:\\\\Legacy/; s/E:/R:/; s/\"MsDtsSrvr.ini.xml\"/'old.xml'/}" \
    -e '/name = "SSIS 2016"/{s/Finance/Old/; s/"SQL Server", "ETL Disk"/"OLDETL", "Old Disk"/}' estate.toml
sed -i '/SqlServerFolder/d; s/E:/R:/' old.xml && sed -i 's/E:\\\\Old/R:\\\\Old/' ssis.reg
callboard hop estate.toml | sed -n '1p; /^FROM/,/^$/p'

#> WORKS  client Desk can manage packages in every store listed below
#> FROM                msdb of FINSQL  folder E:\Packages  folder R:\Legacy
#> client Desk on PC7  yes             yes                 yes
#> node N1             yes             yes                 yes
#> node N2             yes             yes                 yes
#>
## An older version outside the cluster counts if it has packages
# Tier: thorough
with_2016
sed -i -e '/name = "SSIS 2016"/d; s/, { resource = "SSIS 2016"[^}]*}//; s/130", start-type = "Manual"/130", start-type = "Automatic"/' \
    -e "s/{ path = 'E:.Old[^}]*}, //; s/{ path = 'E:.Legacy[^}]*}, //" \
    -e "/name = \"N[12]\"/s/ },\$/, file = [{ path = 'C:\\\\Old\\\\MsDtsSrvr.ini.xml', from = 'old.xml' }], folder = [{ path = 'C:\\\\Legacy', packages = ['Tax'] }] },/" estate.toml
sed -i '/SqlServerFolder/d; s/E:/C:/' old.xml && sed -i 's/E:\\\\Old/C:\\\\Old/' ssis.reg
callboard hop estate.toml | labelled Verdict Cause
callboard what-if estate.toml lose N1 | labelled Verdict

#> FAILS AFTER A FAILOVER  client Desk can manage packages in folder C:\Legacy on N1 today, but not with Finance on N2 (SSIS uses another store)
#> Cause    StorePath is on a local disk, so N2 has a folder of its own
#> NO  if N1 loses power, Desk loses access to packages
## Of two disks with one letter, the one with the files has them, in any order
finance -e 's/"File Share Witness", group = "Cluster Group"/"Physical Disk", group = "Cluster Group", volumes = ["E:"]/'
sed '/name = "Witness"/s/E:/Q:/' estate.toml > desired.toml
plan_steps desired.toml
sed -i '/name = "Witness"/{h; d}; /name = "SSIS",/G' estate.toml
callboard validate estate.toml | labelled Verdict

#> READY  1 step, no outage, can be rolled back
#> #  STEP
#> 1  Give Witness the drive letter Q:
#> FIX NEEDED  2 problems in estate.toml
## If both list files, the estate is refused with a place
finance -e "/name = \"Data Disk\"/s/\[\"D:\"\]/[\"E:\"], folder = [{ path = 'E:\\\\Other' }]/"
callboard plan estate.toml --change fix | grep -m1 -A1 'drive letter'

#> error[SYN003]: `E:\Other` is listed under `Data Disk`, but another disk lists files under the same drive letter
#>   --> estate.toml:11:107
## SSIS takes its disk into the role of SQL Server
# Tier: thorough
own_role
plan_steps --change ssis --ssis same-role
plan_steps --change ssis --ssis same-role --ssis-drive E | head -1
store_paths --change ssis --ssis same-role --ssis-drive D

#> READY  9 steps, with an outage, takes about 20 s, can be rolled back
#> #  STEP
#> 1  Set the dependencies of SSIS to ETL Disk
#> 2  Take FINETL offline
#> 3  Take ETL IP offline
#> 4  Remove the resource FINETL
#> 5  Remove the resource ETL IP
#> 6  Move the role ETL to N1, where Finance is
#> 7  Move ETL Disk into the role Finance, and with it SSIS
#> 8  Set the dependencies of SSIS to ETL Disk and SQL Server
#> 9  Remove the role ETL
#> READY  9 steps, with an outage, takes about 20 s, can be rolled back
#> <StorePath>D:\\Packages
#> <StorePath>E:\\Packages
## And out of it, unless SQL Server needs the disk
finance
plan_steps --change ssis --ssis own-role --ssis-name ETL --ssis-address 192.0.2.51
finance -e 's/\["FINSQL", "Data Disk"\]/["FINSQL", "Data Disk", "ETL Disk"]/'
plan_steps --change ssis --ssis own-role --ssis-name ETL --ssis-address 192.0.2.51 --ssis-drive E

#> READY  10 steps, with an outage, takes about 35 s, can be rolled back
#> #   STEP
#> 1   Create the role ETL on N1
#> 2   Create the resource SSIS IP address in the role ETL, offline
#> 3   Bring SSIS IP address online
#> 4   Create the resource SSIS network name in the role ETL, offline
#> 5   Bring SSIS network name online
#> 6   Set RestartAction of SSIS to 2
#> 7   Set the dependencies of SSIS to ETL Disk
#> 8   Move ETL Disk into the role ETL, and with it SSIS
#> 9   Set the dependencies of SSIS to ETL Disk and SSIS network name
#> 10  Move the role ETL to N2
#> error: this layout needs a disk with a drive letter in Available Storage, and there is none; give the unused letter of a new disk with --ssis-drive
#> [exit 2]
## A disk that one node may not own stays behind
# Tier: thorough
own_role
sed -i '/name = "ETL Disk"/s/volumes/possible-owners = ["N2"], &/' estate.toml
store_paths --change ssis --ssis same-role

#> <StorePath>D:\\Packages
#> <StorePath>E:\\Packages
## Without a file, the packages, the entry or the dependency show the disk
# Tier: thorough
finance -e 's/file = \[[^]]*\]/file = []/; s/E:.Packages/E:\\Jobs/'
store_paths --change ssis --ssis same-role
finance -e 's/file = .*\] },/file = [] },/; s/, "ETL Disk"\]/]/'
store_paths --change ssis --ssis same-role
finance -e 's/file = .*\] },/file = [] },/'
sed -i 's/^@=.*/@=""/' ssis.reg
store_paths --change ssis --ssis same-role

#> <StorePath>E:\\Jobs
#> <StorePath>E:\\Packages
#> <StorePath>E:\\Packages
## Each layout can be planned by following compare
# Tier: thorough
follow_compare shipped:ssis-before

#> Next     plan one layout; for own-role, replace the example name and IP address with unused ones:
#>            callboard plan shipped:ssis-before --change ssis --ssis same-role --ssis-group 'CONTOSO\OPS'
#>            callboard plan shipped:ssis-before --change ssis --ssis own-role --ssis-drive Z --ssis-name SSIS1 --ssis-address 192.0.2.11 --ssis-group 'CONTOSO\OPS'
#>            callboard plan shipped:ssis-before --change ssis --ssis not-clustered --ssis-group 'CONTOSO\OPS'
#> READY
#> READY
#> READY
## The layout that SSIS has needs no plan
# Tier: thorough
own_role
follow_compare estate.toml
#> Next     plan one layout:
#>            callboard plan estate.toml --change ssis --ssis same-role
#>            callboard plan estate.toml --change ssis --ssis not-clustered --ssis-group 'CORP\ana'
#> READY
#> READY
