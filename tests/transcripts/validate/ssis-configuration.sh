# What validate says of the servers and folders that the configuration file of SSIS names, and of who may use them.

## Only a package folder on another server is a double hop, not one on a node or on the role's own name
configuration c.xml server=SQLV1 'store=\\N1\ssis' 'store=\\isv1.contoso.example\ssis' 'store=\\SQLV1\ssis'
check DEL002 shipped:k2d "change.resource = [{ name = 'Disk P', file = [{ path = 'P:\SSIS\MsDtsSrvr.ini.xml', from = 'c.xml' }] }]"
#> Warning  DEL002 c.xml:6: users on C1 cannot open the packages in `\\SQLV1\ssis`: `SSIS` cannot pass credentials to `sqlv1` (double hop); callboard cannot tell whether that share exists
#> Try      keep the packages on a disk of the role, or manage them on its owner node

## Outside the cluster, only a remote client of a node with SSIS meets the double hop
check DEL001 shipped:stand-alone <<'END'
change.node = [{ name = 'N3' }]
change.client = [
    { name = 'C1', connects-to = 'N1' },
    { name = 'Console', computer = 'N1', connects-to = 'N1' },
    { name = 'Astray', connects-to = 'N3' },
]
END
#> Warning  DEL001 s.toml:5: users on C1 cannot manage packages in msdb: SSIS on `N1` cannot pass credentials to `SQL Server` (double hop)
#> Try      run Management Studio on that node, or connect to an SSIS service on the client computer; through the active node it may work in practice

## Beside the right server, other servers are allowed, but not a node, the computer itself or an empty name
configuration c.xml 'server=TCP:sqlv1.contoso.example' server=REPORTS server=192.0.2.10 server=N2 'server=(local)' 'server= '
check SSIS015 shipped:k2 "change.resource = [$OWN_FILE, { name = 'SQL Server', instance-name = 'mssqlserver' }]" | grep -vE '^(Fix|Try)'
#> Error    SSIS015 c.xml:6: `ServerName` `N2` is the node `N2`, which does not move with SQL Server; expected `SQLV1`
#>          SSIS015 c.xml:7: `ServerName` `(local)` means the node that runs SSIS; expected `SQLV1`
#>          SSIS015 c.xml:8: `ServerName` is empty; expected `SQLV1`
#> Warning  SSIS015 c.xml:5: `ServerName` `192.0.2.10` is the IP address of SQL Server, not its name; expected `SQLV1`

## The address of SQL Server is a warning, any other address of the cluster an error
# Tier: thorough
configuration c.xml server=192.0.2.10 server=192.0.2.11
check SSIS015 shipped:k2 "change.resource = [$OWN_FILE, { name = 'Backup IP', type = 'IP Address', group = 'SQLG', address = '192.0.2.11' }]"
#> Error    SSIS015 c.xml:4: `ServerName` `192.0.2.11` leads to `Backup IP`, where no SQL Server listens; expected `SQLV1`
#> Try      set `ServerName` to `SQLV1`, then restart the SSIS resource
#> Warning  SSIS015 c.xml:3: `ServerName` `192.0.2.10` is the IP address of SQL Server, not its name; expected `SQLV1`
#> Try      set `ServerName` to `SQLV1`, then restart the SSIS resource

## UseNetworkName helps a dot only if the name is that of SQL Server
configuration c.xml server=.
check SSIS015 shipped:k2d <<'END'
change.ssis.intended.server-name = 'SQLV1'
change.resource = [
    { name = 'Disk P', file = [{ path = 'P:\SSIS\MsDtsSrvr.ini.xml', from = 'c.xml' }] },
    { name = 'SSIS', use-network-name = 1 },
]
END
#> Error    SSIS015 c.xml:3: `ServerName` `.` leads to `ISV1`, where no SQL Server listens; expected `SQLV1`
#> Try      set `ServerName` to `SQLV1`, then restart the SSIS resource

## A configuration without a folder for SQL Server is an error
# Tier: thorough
configuration c.xml 'store=S:\Packages'
check SSIS015 shipped:k2 "change.resource = [$OWN_FILE]"
#> Error    SSIS015 c.xml:1: the configuration file has no `SqlServerFolder`, so nobody can reach msdb through SSIS
#> Try      add a folder whose `ServerName` is `SQLV1`

## Outside the cluster, a local name is corrected to the clustered instance that it names
configuration c.xml 'server=.\DWH' 'server=.\TEST'
check SSIS002,SSIS015 shipped:stand-alone <<'END'
change.node = [
    { name = 'N1', file = [{ path = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml', from = 'c.xml' }] },
    { name = 'N2', unknown = ['service'], file = [{ path = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml', from = 'c.xml' }] },
    { name = 'N3', unknown = ['service'] },
]
change.resource = [{ name = 'DWH', type = 'SQL Server', group = 'SQLG', virtual-server-name = 'SQLV2', instance-name = 'DWH' }]
END
#> Error    SSIS015 c.xml:3: SSIS cannot reach msdb: in its configuration file, `ServerName` `.\DWH` points to `N1`, which has no stand-alone instance `MSSQL$DWH`
#>          SSIS015 c.xml:3: SSIS cannot reach msdb: in its configuration file, `ServerName` `.\DWH` points to `N2`, which has no stand-alone instance `MSSQL$DWH`
#> Try      set `ServerName` to `SQLV2\DWH`, then restart the SSIS service
#> Error    SSIS015 c.xml:4: SSIS cannot reach msdb: in its configuration file, `ServerName` `.\TEST` points to `N1`, which has no stand-alone instance `MSSQL$TEST`
#> Try      replace this folder with one for each instance, with its network name, then restart the SSIS service
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
findings s.toml --only SSIS002 --show skipped
#> NO ERRORS
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
#> not checked:
#>   SSIS002  unknown          N3: `service` was not read

## Outside the cluster, an empty entry and other values leave SSIS with the file that setup installed
# Tier: thorough
registry n1.reg "$SSIS_KEY" '"Log"="S:\\Logs\\ssis.log"' "$ENTRY" '@=""'
check SSIS012,SSIS015 shipped:k2-before "change.node = [{ name = 'N1', registry = 'n1.reg' }]" | grep -vE '^(Fix|Try)'
#> Error    SSIS015 shipped:k2/shipped-default.ini.xml: SSIS cannot reach msdb: in its configuration file, `ServerName` `.` points to `N1`, which has no stand-alone instance `MSSQLSERVER`
#>          SSIS015 shipped:k2/shipped-default.ini.xml: SSIS cannot reach msdb: in its configuration file, `ServerName` `.` points to `N2`, which has no stand-alone instance `MSSQLSERVER`

## A wrong store path beside a right one is only a warning
configuration c.xml server=SQLV1 'store=S:\Packages' 'store=S:Packages' 'store="S:\Packages"' 'store= ' 'store=\\?\UNC\FS1\ssis' 'store=C:\ClusterStorage'
check SSIS016 shipped:k2 "change.resource = [$OWN_FILE]"
#> Warning  SSIS016 c.xml:5: `StorePath` `S:Packages` is relative, because it has no backslash after the drive letter
#>          SSIS016 c.xml:6: `StorePath` `"S:\Packages"` contains quotation marks
#>          SSIS016 c.xml:7: `StorePath` is empty
#> Try      set `StorePath` to the full path of an existing folder, or remove the entry, then restart the SSIS resource
#> Warning  SSIS016 c.xml:8: `StorePath` `\\?\UNC\FS1\ssis` is a network path, which Microsoft's procedure does not cover
#> Try      use a folder on a shared disk of the role, or check the share with `callboard hop` and accept it in callboard-accepted.toml

## A folder without a store path is reported once, as a damaged file
# Tier: thorough
configuration c.xml server=SQLV1 store=
sed -i 's|<StorePath></StorePath>||' c.xml
check SSIS016,SSIS021 shipped:k2 "change.resource = [$OWN_FILE]"
#> Error    SSIS021 c.xml:4: a folder has no `<StorePath>`
#> Try      add `<StorePath>`; then restart SSIS

## The package folder is found in any letter case, and proposed only if there is just one
# Tier: thorough
configuration c.xml server=SQLV1 'store=D:\Packages'
with_folders() {
    check SSIS013,SSIS016 shipped:k2 "[[change.resource]]" "name = 'Disk S'" "file = [{ path = 'S:\SSIS\MsDtsSrvr.ini.xml', from = 'c.xml' }]" \
        "folder = [{ path = 's:\packages' }, $1]"
}
with_folders
#> Error    SSIS016 c.xml:4: `StorePath` `D:\Packages` is on a local disk (no clustered disk has `D:` among its volumes), so the packages do not fail over
#> Try      copy the packages from `D:\Packages` on each node to `s:\packages`, set `StorePath` to that folder, then restart the SSIS resource
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
with_folders "{ path = 'S:\Old\Packages' }"
#> Error    SSIS016 c.xml:4: `StorePath` `D:\Packages` is on a local disk (no clustered disk has `D:` among its volumes), so the packages do not fail over
#> Try      copy the packages to a folder of their own on a shared disk of the role, set `StorePath` to its full path, then restart the SSIS resource
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1

## A package folder is not called missing on a disk that lists no folders
# Tier: thorough
configuration c.xml server=SQLV1 'store=T:\Packages'
check SSIS013 shipped:k2 "change.resource = [{ name = 'Disk T', type = 'Physical Disk', group = 'SQLG', volumes = ['T'] }," \
    "{ name = 'Disk S', file = [{ path = 'S:\SSIS\MsDtsSrvr.ini.xml', from = 'c.xml' }], unset = ['folder'] }]"
#> NO ERRORS
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
configuration c.xml server=SQLV1 'store=T:\Packages' 'store=T:\Archive'
findings s.toml --only SSIS007,SSIS016
#> Error    SSIS007 shipped:k2: `SSIS` can start before `Disk T`, which holds its packages
#> Try      add `Disk T` to the dependencies of SSIS
findings s.toml --only SSIS013 --show skipped | tail -1
#>   SSIS013  unknown          SSIS: the estate lists no folders on the disks of its role

## With two SSIS services in one role, neither is pointed at the other's file or folder
configuration c.xml server=SQLV1 'store=D:\Old'
entry n1.reg 'S:\SSIS\MsDtsSrvr.ini.xml'
cp n1.reg n2.reg
services="service = [{ name = 'MsDtsServer120', start-type = 'Manual' }]"
check SSIS016,SSIS017 shipped:k2 <<END
change.node = [{ name = 'N1', registry = 'n1.reg', $services }, { name = 'N2', registry = 'n2.reg', $services }]
change.resource = [$OWN_FILE, { name = 'SSIS 2014', type = 'Generic Service', group = 'SQLG', service-name = 'MsDtsServer120' }]
END
#> Error    SSIS017 n1.reg:3: no node has the registry entry `SOFTWARE\Microsoft\Microsoft SQL Server\120\SSIS\ServiceConfigFile`, so SSIS loads each node's local configuration file
#> Try      with SSIS offline, set the entry to the full path of the shared file on every node, add a checkpoint, and bring SSIS online
#> Error    SSIS016 c.xml:4: `StorePath` `D:\Old` is on a local disk (no clustered disk has `D:` among its volumes), so the packages do not fail over
#> Try      copy the packages to a folder of their own on a shared disk of the role, set `StorePath` to its full path, then restart the SSIS resource
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
findings s.toml --only SSIS016 --show skipped | tail -1
#>   SSIS016  unknown          SSIS 2014: its configuration file is not in the estate

## Rights on the package folder are judged for each stated user, or else for anybody
# Tier: thorough
with_rights() {
    check SSIS014 shipped:k2 "$2" "[[change.resource]]" "name = 'Disk S'" "[[change.resource.folder]]" "path = 'S:\Packages'" \
        "grant = [{ to = 'CONTOSO\OPS', rights = [$1] }, { to = 'NT SERVICE\MsDtsServer130', rights = ['Read'] }]" | grep -v 'service account\|grant both'
}
with_rights "'List Folders', 'Write'"
#> Warning  SSIS014 s.toml:7: `CONTOSO\dba` can list and save packages in `S:\Packages`, but cannot open them
#> Try      grant Read too, although Microsoft's procedure does not mention it
with_rights "'List Folders', 'Read'" "change.client = [{ name = 'C1', remove = true }]"
#> Error    SSIS014 s.toml:7: nobody can save packages in `S:\Packages`: no account has both List Folders and Write
#> Try      grant List Folders, Read and Write on the folder to a domain group of the users

## Configuration files side by side are compared without the one that can't be read, which is reported once
# Tier: thorough
configuration a.ini.xml server=SQLV1
configuration b.ini.xml server=SQLV1 server=SQLV2
echo '<DtsServiceConfiguration>' > c.ini.xml
findings a.ini.xml b.ini.xml c.ini.xml | grep -vE '^(Fix|Try)'
#> Error    SSIS021 c.ini.xml:1: `<DtsServiceConfiguration>` is not closed
#> Warning  SSIS032 a.ini.xml:1: the SSIS configuration of `a.ini.xml` does not list `SQLV2`, but that of `b.ini.xml` does
#> Unknown  whether the file fits its cluster; validate the estate file that refers to it
registry a.reg "$SSIS_KEY" 'Version=13'
findings a.ini.xml a.reg --only SYN
#> Error    SYN010 a.reg:3: `Version=13` is neither a key nor a value
#> Try      write a key as `[HKEY_LOCAL_MACHINE\...]`, and a value as `"name"=data` or `@=data`

## An instance in the connect box is reported, but not a node written with two backslashes
# Tier: thorough
check SSIS030 shipped:k2 "change.client = [{ name = 'C1', connects-to = 'SQLV1\DWH' }, { name = 'C2', connects-to = '\\\\N1' }]" | grep SSIS030
#> Error    SSIS030 s.toml:3: client `C1` cannot connect to SSIS as `SQLV1\DWH`, because SSIS has no instances (0xC00060AB)

## SSIS in the core group needs no network name of its own
check SSIS026 shipped:k2 "change.resource = [{ name = 'SSIS', group = 'Cluster Group', depends-on = [] }]"
#>

## RestartAction counts by name as by number
# Tier: thorough
check SSIS028,CLU004 shipped:k2 <<'END'
change.resource = [
    { name = 'SSIS', depends-on = ['SQL Server Agent'], restart-action = 'restartnotify' },
    { name = 'SQL Server Agent', restart-action = 'restartnotify' },
]
END
#> Warning  CLU004 s.toml:4: with RestartAction 2, repeated failures of `SSIS` fail over its whole role and interrupt `SQL Server`
#> Try      set `restart-action = 1` for SSIS, or accept it in callboard-accepted.toml if you want the failover
notes SSIS028
#> info[SSIS028]: `SQL Server Agent` fails over the whole role when it reaches its restart threshold
#>  --> s.toml:5:51
#>   = help: set `restart-action = 1` for Agent (restart, but do not fail over), as Microsoft recommends

## Two resources for one SSIS service collide only on a common node
# Tier: thorough
second() {
    check SSIS023 shipped:k2 "change.resource = [{ name = 'SSIS', possible-owners = ['N1'] }," \
        "{ name = 'SSIS 2', type = 'Generic Service', group = 'SQLG', $1 }]" | head -1
}
second "service-name = 'MsDtsServer130', restart-action = 'restartnonotify'"
#> Problem  SSIS and "SSIS 2" use the same service and can both run on N1, where the second one would fail (SSIS023)
second "service-name = 'MsDtsServer130', possible-owners = ['N2']"
#>
second "command-line = 'MsDtsSrvr.exe'"
#>

## Dependencies that can't be understood are not judged further
# Tier: thorough
scenario shipped:k2 "change.resource = [{ name = 'SSIS', depends-on = '[SQL Server] and' }]"
findings s.toml --only CLU001,SSIS006,SSIS007 --show skipped
#> Error    CLU001 s.toml:3: the dependency expression of `SSIS` is invalid: expected a name in square brackets or `(`, found the end
#> Try      write a list of names, or an expression such as `([a] or [b]) and [c]`
#> Unknown  whether the cluster passes 2 more rules (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
#> not checked:
#>   SSIS006  unknown          SSIS: its dependencies are invalid (CLU001)
#>   SSIS007  unknown          SSIS: its dependencies are invalid (CLU001)

## What is intended must be on shared storage and name an instance of the estate
check SYN shipped:k2 "change.ssis.intended = { configuration-file = 'C:\a.xml', store-path = 'C:\Packages', server-name = 'SQLV2' }"
#> Error    SYN003 s.toml:3: `C:\a.xml` is not on shared storage, so each node has its own
#> Try      use a path on a clustered disk or a share
#> Error    SYN003 s.toml:3: `C:\Packages` is not on shared storage, so each node has its own
#> Try      use a path on a clustered disk or a share
#> Error    SYN006 s.toml:3: no SQL Server failover cluster instance is named `SQLV2`
#> Try      did you mean `SQLV1`?

## Without an SSIS resource only the intended server counts
# Tier: thorough
check SYN shipped:stand-alone "change.ssis.intended = { store-path = 'S:\Packages', server-name = 'SQLV1' }"
#> Note     SYN003 s.toml:3: `S:\Packages` is not checked, because no resource runs SSIS
#> Try      for SSIS outside the cluster, state only `server-name`, with a failover cluster instance of the estate
## An instance name that only the name of the resource shows is no mistake
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
without_engine ssis-same-role.toml
sed -i 's/name = "SQL Server"/name = "SQL Server (FIN)"/; /depends-on/s/"SQL Server"/"SQL Server (FIN)"/' ssis-same-role.toml
sed -i 's/>SQLV1</>SQLV1\\FIN</' k2/MsDtsSrvr.ini.xml
callboard validate ssis-same-role.toml | grep -c SSIS015
sed -i 's/FIN/HR/' k2/MsDtsSrvr.ini.xml
callboard validate ssis-same-role.toml | grep -c SSIS015

#> 0
#> 1
## A local package folder leads to the plan that moves it
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's/>S:/>C:/' k2/MsDtsSrvr.ini.xml
sed -i 's/S:.Packages/S:\\Logs/' ssis-same-role.toml
callboard plan ssis-same-role.toml --change fix | grep 'callboard plan'
callboard report ssis-same-role.toml -o page.html | grep 'callboard plan'
#>            callboard plan ssis-same-role.toml --change ssis --ssis same-role
#>            callboard plan ssis-same-role.toml --change ssis --ssis same-role
