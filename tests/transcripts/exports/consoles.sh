# How `import` reads what people copy from a console: prompts, commands and the output of Format-List.

## The command tells what a table of bare names lists, behind any kind of prompt or none
cat > session.txt <<'END'
PS C:\Users\anna> Get-ClusterNode | ft Name
Name
----
N1
PS>Get-ClusterGroup | ft Name
Name
----
Sales
C:\>powershell Get-ClusterNetwork
Name
----
Public
[N1]: PS C:\> Get-ClusterNode N2 | ft Name
Name
----
N2
Get-ClusterGroup Orders | ft Name
Name
----
Orders
END
import session.txt
#>   session.txt: console output
#> [[network]]  name = "Public"
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders"
#> [[group]]  name = "Sales"

## A remark with an arrow is no prompt, so the command above it still counts
# Tier: thorough
cat > session.txt <<'END'
PS> Get-ClusterNode | ft Name
[ticket 12] old -> new
copied from [N1]: PS window -> mail

Name
----
N1
END
import session.txt
#>   session.txt: console output
#> not understood
#>   session.txt:2: a line outside any table or list
#>   session.txt:3: a line outside any table or list
#> [[node]]  name = "N1"

## Output that a mail or a script has quoted is read
# Tier: thorough
cat > mail.txt <<'END'
> Name  OwnerNode State
> ----  --------- -----
> Sales N1        Online

#Name   OwnerNode State
#----   --------- -----
#Orders N2        Online
END
import mail.txt
#>   mail.txt: console output
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders"  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"

## Output with an empty line after every line is read, and the lines keep their numbers
# Tier: thorough
sed G > page.txt <<'END'
Name       : N1
NodeWeight : 1

Name       : N2
NodeWeight : 0
State      : Paused
END
import page.txt
#>   page.txt: console output
#> findings
#>   page.txt:11: node `N2` is Paused
#> [[node]]  name = "N1"  node-weight = 1
#> [[node]]  name = "N2"  node-weight = 0  state = "Paused"

## A command that failed is a finding
# Tier: thorough
cat > session.txt <<'END'
PS> Get-ClusterGroup | ft Name
Name
----
Sales
PS> Get-ClusterQuorum
Get-ClusterQuorum : The cluster service is not running.
END
notes_of session.txt
#>   session.txt: console output
#> findings
#>   session.txt:6: a command failed here, so its output is missing

## -Cluster says which cluster the output is of, unless it is this computer or a variable
cat > session.txt <<'END'
PS> Get-ClusterGroup -cluster  'EAST' | ft Name
Name
----
Sales
PS> Get-ClusterGroup -Cluster LocalHost | ft Name
Name
----
Files
PS> Get-ClusterGroup -Cluster $name | ft Name
Name
----
Print
PS> Get-ClusterGroup -Cluster WEST| ft Name
Name
----
Orders
END
notes_of session.txt
#> error: nothing was imported: the files describe EAST and WEST; choose one cluster with `callboard import --cluster NAME`
#> [exit 2]
import session.txt --cluster west
#>   session.txt: console output
#>   name = "WEST"
#> [cluster]  name = "WEST"
#> [[group]]  name = "Orders"

## The command tells the owners of a role from those of a resource with the same name
# Tier: thorough
cat > session.txt <<'END'
Name  State  OwnerGroup ResourceType
----  -----  ---------- ------------
Sales Online Sales      Network Name
PS> get-clustergroup | get-clusterownernode
ClusterObject OwnerNodes
------------- ----------
Sales         {N2, N1}
PS> Get-ClusterOwnerNode -Resource Sales
ClusterObject OwnerNodes
------------- ----------
Sales         {N1, N2, N3}
END
import session.txt
#>   session.txt: console output
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[node]]  name = "N3"
#> [[group]]  name = "Sales"  preferred-owners = ["N2", "N1"]
#> [[resource]]  name = "Sales"  type = "Network Name"  group = "Sales"  possible-owners = ["N1", "N2", "N3"]

## The checkpoints are known only from a command that lists all of them, and with its output
# Tier: thorough
session() {
    printf '%s\n' 'Name State  OwnerGroup' 'SSIS Online Sales' "PS> $1" "$2" "$3" > session.txt
    notes_of session.txt > /dev/null
    unknown
}
session get-clustercheckpoint 'Resource Name' 'SSIS     SOFTWARE\Contoso'
#> unknown = ["directory", "network", "node", "windows-server"]
session 'Get-ClusterCheckpoint -ResourceName SSIS' 'Resource Name' 'SSIS     SOFTWARE\Contoso'
#> unknown = ["checkpoint", "directory", "network", "node", "windows-server"]
session Get-ClusterCheckpoint
#> unknown = ["checkpoint", "directory", "network", "node", "windows-server"]

## A wrapped value of a list is joined: with a blank between words, and without one inside a word
cat > lists.txt <<'END'
Name       : SQL Network Name
             (SALES)
OwnerGroup : Reporting-Servi
             ces

Name                   : Reporting-Services
AntiAffinityClassNames : {Reports,
                         Databases}
OwnerNode              : N1
END
import lists.txt
#>   lists.txt: console output
#> [[node]]  name = "N1"
#> [[group]]  name = "Reporting-Services"  owner-node = "N1"  anti-affinity-class-names = ["Databases", "Reports"]
#> [[resource]]  name = "SQL Network Name (SALES)"  group = "Reporting-Services"

## A list that was typed by hand may be indented unevenly
# Tier: thorough
cat > lists.txt <<'END'
Name: Sales
    OwnerNode: N1
Priority: 3000

FailoverPeriod: 2
     Name: Orders
     OwnerNode: N2
END
import lists.txt
#>   lists.txt: console output
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders"  owner-node = "N2"  failover-period = 2
#> [[group]]  name = "Sales"  owner-node = "N1"  priority = 3000

## Without empty lines, an object of a list ends where its first property comes again
# Tier: thorough
cat > lists.txt <<'END'
Name       : N1
NodeWeight : 1
Name       : N2
NodeWeight : 0

Color : blue
Size  : 3
END
import lists.txt
#>   lists.txt: console output
#> not understood
#>   lists.txt:6: an object of no kind that an estate has; if it is one, keep its command above it
#> [[node]]  name = "N1"  node-weight = 1
#> [[node]]  name = "N2"  node-weight = 0

## A remark with a colon is no property of the list above it
# Tier: thorough
for remark in '2019: upgraded' 'Note to self: ask Anna' 'https://wiki.example/cluster'; do
    printf '%s\n' 'Name       : N1' 'NodeWeight : 1' "$remark" ''
done > lists.txt
notes_of lists.txt
#>   lists.txt: console output
#> not understood
#>   lists.txt:3: a line outside any table or list
#>   lists.txt:7: a line outside any table or list
#>   lists.txt:11: a line outside any table or list

## An error text below Get-ClusterCheckpoint does not mean that there are no checkpoints
# Tier: thorough
printf '%s\n' 'Name  OwnerNode' 'Sales N1' 'PS> Get-ClusterCheckpoint' 'WARNING: Access is denied.' > x.txt
import x.txt
unknown
#>   x.txt: console output
#> not understood
#>   x.txt:4: an object of no kind that an estate has; if it is one, keep its command above it
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]
