# How `import` reads CSV, also as a spreadsheet or a wiki has saved it.

## The line #TYPE says what the rows are
# Tier: thorough
cat > both.csv <<'END'
#TYPE Microsoft.FailoverClusters.PowerShell.ClusterNode
"Name","State"
"N1","Up"
#TYPE Microsoft.FailoverClusters.PowerShell.ClusterNetwork
"Name","State"
"Public","Up"
END
import both.csv
#>   both.csv: CSV
#> [[network]]  name = "Public"
#> [[node]]  name = "N1"

## The separator line, empty rows and empty columns of a spreadsheet are passed over
# Tier: thorough
cat > roles.csv <<'END'
sep=;
;;;;
Name;;OwnerNode;;
Sales;checked;N1;;
;;;;
Orders;;N2
END
import roles.csv
#>   roles.csv: CSV
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders"  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"

## A row with too few or too many cells is listed with its line, and the others are read
cat > roles.csv <<'END'
Name,OwnerNode,State
Sales,N1,Online

Files,N1
Print, Scan,N2,Online
Orders,N2,Failed,,
END
import roles.csv
#>   roles.csv: CSV
#> findings
#>   roles.csv:6: role `Orders` is Failed
#>   roles.csv:4: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   roles.csv:4: a row with another number of cells than its heading
#>   roles.csv:5: a row with another number of cells than its heading
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders"  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[import-warning]]  source = "roles.csv:6"  text = "role `Orders` is Failed"
#> [[import-warning]]  source = "roles.csv:4"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"

## Blanks after the commas and quotes around the cells are no part of a name
# Tier: thorough
cat > roles.csv <<'END'
Name, OwnerNode, State
Sales, "N1", "Online"
"Orders ""West""", N2, Online
END
import roles.csv
#>   roles.csv: CSV
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders \"West\""  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"

## Cells that are copied from a spreadsheet have tabs between them
# Tier: thorough
printf 'Name\tOwnerNode\tPriority\nSales West\tN1\t3,000\nOrders\t\t1000\n' > roles.txt
import roles.txt
#>   roles.txt: CSV
#> [[node]]  name = "N1"
#> [[group]]  name = "Orders"  priority = 1000
#> [[group]]  name = "Sales West"  owner-node = "N1"  priority = 3000

## A table of a wiki is read
# Tier: thorough
cat > wiki.md <<'END'
| Name  | OwnerNode |
|:------|----------:|
| Sales | N1        |
END
import wiki.md
#>   wiki.md: CSV
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"

## The rows end at the next heading, whether of CSV or of a table
# Tier: thorough
cat > all.txt <<'END'
Name,NodeWeight
N1,1
Name;OwnerNode
Sales;N1
Name   OwnerNode
----   ---------
Orders N1
END
import all.txt
#>   all.txt: CSV
#> [[node]]  name = "N1"  node-weight = 1
#> [[group]]  name = "Orders"  owner-node = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"

## A property whose value lists words of headings is no heading
# Tier: thorough
cat > roles.txt <<'END'
AntiAffinityClassNames : Files;Domain;Network
Name                   : Sales
OwnerNode              : N1
END
import roles.txt
#>   roles.txt: console output
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"  anti-affinity-class-names = ["Domain", "Files", "Network"]

## A heading has no cell of more than 128 characters
# Tier: thorough
for length in 128 129; do printf 'Name,OwnerNode,%s\nSales,N1,\n' "$(repeat $length x)" > $length.csv; done
notes_of 128.csv 129.csv
#>   128.csv: CSV
#>   129.csv: no known export
#> findings
#>   129.csv:1: nothing was taken from it: it is no known export
#> not understood
#>   129.csv:1: a line outside any table or list
#>   129.csv:2: a line outside any table or list

## A list with a refused row is not taken for whole
# Tier: thorough
mkdir exports
printf '%s\n' Name,Id,State,NodeWeight,BuildNumber N1,1,Up,1,17763 N2,2,Up,1,17763 N3,3,Up > exports/nodes.csv
import exports
unknown
callboard validate exports | labelled Verdict Warning Unknown
#>   exports/nodes.csv: CSV
#> findings
#>   exports/nodes.csv:4: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   exports/nodes.csv:4: a row with another number of cells than its heading
#>   windows-server = "2019"
#> [[node]]  name = "N1"  node-id = 1  node-weight = 1
#> [[node]]  name = "N2"  node-id = 2  node-weight = 1
#> [[import-warning]]  source = "exports/nodes.csv:4"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"
#> unknown = ["checkpoint", "directory", "network", "node", "resource"]
#> 1 WARNING  in exports
#> Warning  CLU041 exports/nodes.csv:4: a row was not read, so the estate may lack what it names; export this list as CSV
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
callboard validate exports --show skipped | grep CLU007
#>   CLU007   unknown          : `quorum-resource` was not read
