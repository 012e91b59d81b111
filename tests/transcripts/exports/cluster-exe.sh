# How `import` reads the listings of cluster.exe.

## Listings follow each other with or without their sentences and empty lines
cat > all.txt <<'END'
Node           Node ID Status
-------------- ------- ---------------------
N1                   1 Up
N2                   2 Paused
Group                Node            Status
-------------------- --------------- ------
Sales                N1              Partially Online
Listing status for all available networks:

Network                                  Status
---------------------------------------- -----------
Cluster Network 1                        Partitioned
Listing preferred owners for resource group 'Sales':

Preferred Owner Nodes
---------------------
N2
N1
Listing possible owners for resource 'Disk 9':

Possible Owner Nodes
--------------------
N1
W
END
import all.txt
#>   all.txt: cluster.exe
#> findings
#>   all.txt:4: node `N2` is Paused
#>   all.txt:12: network `Cluster Network 1` is Partitioned
#> not understood
#>   all.txt:19: the resource `Disk 9`, whose role is in no file; add the output of Get-ClusterResource
#>   all.txt:24: `possible-owners = ["N1", "W"]` of the resource `Disk 9`, whose role is in no file; add the output of Get-ClusterResource
#> [[network]]  name = "Cluster Network 1"
#> [[node]]  name = "N1"  node-id = 1
#> [[node]]  name = "N2"  node-id = 2  state = "Paused"
#> [[node]]  name = "W"
#> [[group]]  name = "Sales"  owner-node = "N1"  preferred-owners = ["N2", "N1"]
#> [[import-warning]]  source = "all.txt:12"  text = "network `Cluster Network 1` is Partitioned"

## A listing in another language is known by the widths of its columns, and a remark above it is no title
# Tier: thorough
cat > gruppen.txt <<'END'
von 'N1' kopiert
Gruppe               Knoten          Status
-------------------- --------------- ------
Verkauf              N1              Online
END
import gruppen.txt
#>   gruppen.txt: cluster.exe
#> not understood
#>   gruppen.txt:1: a line outside any table or list
#> [[node]]  name = "N1"
#> [[group]]  name = "Verkauf"  owner-node = "N1"

## A heading without its dashes does not swallow the first row
# Tier: thorough
cat > owners.txt <<'END'
Listing preferred owners for resource group 'Sales':
Preferred Owner Nodes
N2
N1
END
import owners.txt
#>   owners.txt: cluster.exe
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Sales"  preferred-owners = ["N2", "N1"]

## Long names of a resource and its role are told apart by the widths of the columns, or else refused
# Tier: thorough
cat > resources.txt <<'END'
Resource             Group                Node            Status
-------------------- -------------------- --------------- ------
Cluster Disk 1       Sales                N1              Online
Cluster Disk 2 (Log) SQL Server (REPORTS) N1              Online
Cluster Disk 3 (Tmp) Reporting-Services-West N1              Online
SQL Network Name (SALES) SQL Server (BILLING) N1              Online
SQL IP Address 1 (WEB) on LAN SQL Server (ORDERS)  N1              Online
File Server Data (Archive) File Server (ARCHIVE) N1              Online
SQL Network Name (SQLA) Main Database Server Role N1              Online
END
import resources.txt
#>   resources.txt: cluster.exe
#> findings
#>   resources.txt:9: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   resources.txt:9: a row whose cells cannot be told apart; add the output of `cluster group`
#> [[node]]  name = "N1"
#> [[group]]  name = "File Server (ARCHIVE)"  owner-node = "N1"
#> [[group]]  name = "Reporting-Services-West"  owner-node = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[group]]  name = "SQL Server (BILLING)"  owner-node = "N1"
#> [[group]]  name = "SQL Server (ORDERS)"  owner-node = "N1"
#> [[group]]  name = "SQL Server (REPORTS)"  owner-node = "N1"
#> [[resource]]  name = "File Server Data (Archive)"  group = "File Server (ARCHIVE)"
#> [[resource]]  name = "Cluster Disk 3 (Tmp)"  group = "Reporting-Services-West"
#> [[resource]]  name = "Cluster Disk 1"  group = "Sales"
#> [[resource]]  name = "SQL Network Name (SALES)"  group = "SQL Server (BILLING)"
#> [[resource]]  name = "SQL IP Address 1 (WEB) on LAN"  group = "SQL Server (ORDERS)"
#> [[resource]]  name = "Cluster Disk 2 (Log)"  group = "SQL Server (REPORTS)"
#> [[import-warning]]  source = "resources.txt:9"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"

## The listing of roles tells where the name of a resource ends
cat > all.txt <<'END'
Group                Node            Status
-------------------- --------------- ------
Main Database Server Role N1              Online

Resource             Group                Node            Status
-------------------- -------------------- --------------- ------
SQL Network Name (SQLA) Main Database Server Role N1              Online
END
import all.txt
#>   all.txt: cluster.exe
#> [[node]]  name = "N1"
#> [[group]]  name = "Main Database Server Role"  owner-node = "N1"
#> [[resource]]  name = "SQL Network Name (SQLA)"  group = "Main Database Server Role"

## Properties are of the resource that their row names, in whatever case it was typed
cat > all.txt <<'END'
Resource             Group                Node            Status
-------------------- -------------------- --------------- ------
SQL Network Name (SALES) Sales                N1              Online
Disk 1               Sales                N1              Online

Listing properties for 'sql network name (sales)':

T  Resource             Name                           Value
-- -------------------- ------------------------------ -----------------------
S  SQL Network Name (SALES) Type                           Network Name
D  SQL Network Name (SALES) RestartThreshold               3 (0x3)
D  Disk 1               RestartThreshold               5 (0x5)
END
import all.txt
#>   all.txt: cluster.exe
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[resource]]  name = "Disk 1"  group = "Sales"  restart-threshold = 5
#> [[resource]]  name = "SQL Network Name (SALES)"  type = "Network Name"  group = "Sales"  restart-threshold = 3

## A listing of dependencies gives resources, but not what depends on them
# Tier: thorough
cat > providers.txt <<'END'
Listing resource dependencies for 'SQL Server':

Resource             Group                Node            Status
-------------------- -------------------- --------------- ------
Disk 1               Sales                N1              Online
END
import providers.txt
#>   providers.txt: cluster.exe
#> not understood
#>   providers.txt:1: dependencies without their `and` and `or`
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[resource]]  name = "Disk 1"  group = "Sales"
unknown
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]

## A line of 2,048 characters is neither a title nor a row
# Tier: thorough
listing() { printf '%s\n' "$1" 'Group Node Status' '----- ---- ------' "$2" ''; }
{
    listing "$(repeat 2046 x):" "$(printf '%-2037s N1 Online' Sales)"
    listing "$(repeat 2047 x):" "$(printf '%-2038s N1 Online' Orders)"
} > long.txt
import long.txt
#>   long.txt: cluster.exe
#> not understood
#>   long.txt:9: a line outside any table or list
#>   long.txt:6: an object of no kind that an estate has; if it is one, keep its command above it
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"

## A remark below /listowners names no nodes
cat > mail.txt <<'END'
Resource             Group                Node            Status
-------------------- -------------------- --------------- ------
Disk 1               Sales                N1              Online
Listing possible owners for resource 'Disk 1':
Possible Owner Nodes
--------------------
N1
N2
Any ideas?
END
import mail.txt
#>   mail.txt: cluster.exe
#> not understood
#>   mail.txt:9: a line outside any table or list
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[resource]]  name = "Disk 1"  group = "Sales"  possible-owners = ["N1", "N2"]
