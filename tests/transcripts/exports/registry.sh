# How `import` reads `reg export`: of HKLM\Cluster, and of the keys of a node.

## A hive that was loaded under another name is known by the name of its cluster
cat > hive.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\Other]
"Color"="blue"

[HKEY_LOCAL_MACHINE\TmpClus]
"ClusterName"="EAST"

[HKEY_LOCAL_MACHINE\TmpClus\Nodes]

[HKEY_LOCAL_MACHINE\TmpClus\Nodes\1]
"NodeName"="N1"
END
import hive.reg
#>   hive.reg: HKLM\Cluster
#> not understood
#>   hive.reg:3: a registry key whose form is not known
#>   name = "EAST"
#> [cluster]  name = "EAST"
#> [[node]]  name = "N1"  node-id = 1

## A part of the cluster's hive is read, without deleted keys and lines of other origin
# Tier: thorough
cat > nodes.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\Cluster\Nodes\1]
"NodeName"="N1"
this one is new

[-HKEY_LOCAL_MACHINE\Cluster\Nodes\2]

[HKEY_LOCAL_MACHINE\SOFTWARE\Contoso\Backup]
"Color"="blue"
END
import nodes.reg
#>   nodes.reg: HKLM\Cluster
#> not understood
#>   nodes.reg:5: a line that `reg export` does not write
#>   nodes.reg:9: a registry key whose form is not known
#> [[node]]  name = "N1"  node-id = 1

## A resource has its role, its checkpoints and the settings of its type, which goes by the name of its key
cat > cluster.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\Cluster\Groups\a1]
"Name"="Sales"
"Contains"=hex(7):42,00,31,00,00,00,00,00
"AntiAffinityClassNames"=hex(7):00,00,44,00,42,00,00,00,00,00

[HKEY_LOCAL_MACHINE\Cluster\Resources\b1]
"Name"="SSIS"
"Type"="Generic Service"

[HKEY_LOCAL_MACHINE\Cluster\Resources\b1\RegSync]
"00000001"="SOFTWARE\\Microsoft\\MSDTS"

[HKEY_LOCAL_MACHINE\Cluster\ResourceTypes\Generic Service]
"Name"="Allgemeiner Dienst"
"IsAlivePollInterval"=dword:00007530
END
notes_of cluster.reg | head -1 && tables
#>   cluster.reg: HKLM\Cluster
#> [[group]]  name = "Sales"  anti-affinity-class-names = ["DB"]
#> [[resource]]  name = "SSIS"  type = "Generic Service"  group = "Sales"
#> [[resource-type]]  name = "Generic Service"  is-alive-poll-interval = 30000
#> [[checkpoint]]  resource = "SSIS"  key = 'SOFTWARE\Microsoft\MSDTS'

## The cluster name that SQL Server keeps does not make the export of a node that of a cluster
# Tier: thorough
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > N1.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\MSSQL15.SALES\Cluster]
"ClusterName"="SALESDB"
END
import nodes.csv N1.reg
#>   nodes.csv: CSV
#>   N1.reg: registry of a node
#> [[node]]  name = "N1"  node-weight = 1  registry = "files/of-n1.reg"

## Of a node, only keys that rules read are copied, and no text that could be a secret
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > N1.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft]
"Owner"="Anna"

[HKEY_LOCAL_MACHINE\SOFTWARE\Contoso]
"Color"="blue"

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\MSDTS\Setup]
"Edition"="Standard"
"Proxy_Password"="made-up"
"KeyLength"=dword:00000800

[HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\Backup\Parameters]
"Arguments"="-p made-up"
"Port"=dword:00001f90

[HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\Backup\Enum]
"Count"=dword:00000001
END
notes_of nodes.csv N1.reg
#>   nodes.csv: CSV
#>   N1.reg: registry of a node
#> not understood
#>   N1.reg:4: the registry value `Owner`, which could be a secret
#>   N1.reg:6: a registry key that no rule reads
#>   N1.reg:11: the registry value `Proxy_Password`, which could be a secret
#>   N1.reg:15: the registry value `Arguments`, which could be a secret
#>   N1.reg:18: a registry key that no rule reads
iconv -f UTF-16 -t UTF-8 imported/files/of-n1.reg | tr -d '\r'
#> Windows Registry Editor Version 5.00
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft]
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\MSDTS\Setup]
#> "Edition"="Standard"
#> "KeyLength"=dword:00000800
#>
#> [HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\Backup\Parameters]
#> "Port"=dword:00001f90
