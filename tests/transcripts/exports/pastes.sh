# How `import` reads posts and mails: remarks, damaged tables and the output of other commands.

## A remark below a table is no row, also if it has a state in it
cat > post.txt <<'END'
PS C:\> Get-ClusterGroup
Name OwnerNode State
—- ——— —–
Cluster Group sql01 Online
SQL Server (MSSQLSERVER) sql01 Online
As you can see the group is Online
PS C:\> Get-ClusterNode
Name  State
----  -----
sql01 Up
sql02 Down    <-- this one
Both nodes look fine to me.
END
import post.txt

#>   post.txt: console output
#> findings
#>   post.txt:11: node `sql02` is Down
#> not understood
#>   post.txt:6: a row that does not fit the columns of its table
#>   post.txt:12: a row that does not fit the columns of its table
#> [[node]]  name = "sql01"
#> [[node]]  name = "sql02"  state = "Down"
#> [[group]]  name = "Cluster Group"  owner-node = "sql01"
#> [[group]]  name = "SQL Server (MSSQLSERVER)"  owner-node = "sql01"
## Output belongs to the last command of its pipeline, and only if the columns fit
cat > console.txt <<'END'
PS> Get-ClusterNode | Where-Object State -eq Up | Select-Object Name
Name
----
N1
PS> Get-NetAdapter -CimSession (Get-ClusterNode).Name
Name     ifIndex Status
----     ------- ------
Ethernet 4       Up
PS> Get-ClusterNode | Get-ADComputer | Select-Object Name
Name
----
PC7
END
import console.txt
unknown

#>   console.txt: console output
#> not understood
#>   console.txt:8: an object of no kind that an estate has
#>   console.txt:12: an object of no kind that an estate has
#> [[node]]  name = "N1"
#> unknown = ["checkpoint", "directory", "network", "node", "resource", "windows-server"]
## Rows that ran together are told apart by their states, and resources are not guessed
cat > comment.txt <<'END'
PS> Get-ClusterGroup Name OwnerNode State ---- --------- ----- Cluster Group N2 Online Sales West N1 Online
Name State OwnerGroup ResourceType
---- ----- ---------- ------------
Disk 1 Online Sales West Physical Disk Cluster Name Online Cluster Group Network Name
END
import comment.txt

#>   comment.txt: console output
#> findings
#>   comment.txt:4: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   comment.txt:4: a row that does not fit the columns of its table
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Cluster Group"  owner-node = "N2"
#> [[group]]  name = "Sales West"  owner-node = "N1"
#> [[import-warning]]  source = "comment.txt:4"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"
## Code fences, nested quotes, bold cells and the margins of other tools are removed
cat > issue.md <<'END'
> > ```powershell
> > Name  OwnerNode State
> > ----  --------- -----
> > Sales N1        **Failed**
> > ```
2021-01-01T10:00:09.1Z Name  OwnerNode State
2021-01-01T10:00:09.2Z ----  --------- -----
2021-01-01T10:00:10.3Z Files N1        Online
        "Name  OwnerNode State ",
        "----  --------- ----- ",
        "Print N1        Online"
END
import issue.md

#>   issue.md: console output
#> findings
#>   issue.md:4: role `Sales` is Failed
#> [[node]]  name = "N1"
#> [[group]]  name = "Files"  owner-node = "N1"
#> [[group]]  name = "Print"  owner-node = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[import-warning]]  source = "issue.md:4"  text = "role `Sales` is Failed"
## A table that a mail program has wrapped is read
# Tier: thorough
cat > mail.txt <<'END'
Name                          State                         OwnerGroup
ResourceType
----                          -----                         ----------
------------
Cluster Name                  Online                        Cluster Group
Network Name
END
import mail.txt

#>   mail.txt: console output
#> [[group]]  name = "Cluster Group"
#> [[resource]]  name = "Cluster Name"  type = "Network Name"  group = "Cluster Group"
## Cells that were wrapped inside words are joined without a blank, and a doubtful name is refused
cat > dutch.txt <<'END'
Name                State               OwnerGroup          ResourceType
----                -----               ----------          ------------
SQL Network Name (S Online              SQL Server (MSSQLSE Network Name
QLPROD01)                               RVER)

Name                State               OwnerGroup          ResourceType
----                -----               ----------          ------------
Sales Reporting Web Online              Sales               Generic Service
site
END
import dutch.txt

#>   dutch.txt: console output
#> findings
#>   dutch.txt:8: a name is cut; export with `| Format-Table -AutoSize | Out-String -Width 999`, or as CSV
#> not understood
#>   dutch.txt:8: a row whose name is cut
#> [[group]]  name = "SQL Server (MSSQLSERVER)"
#> [[resource]]  name = "SQL Network Name (SQLPROD01)"  type = "Network Name"  group = "SQL Server (MSSQLSERVER)"
#> [[import-warning]]  source = "dutch.txt:8"  text = "a name is cut; export with `| Format-Table -AutoSize | Out-String -Width 999`, or as CSV"
## A list with an empty line after every line is read among ordinary text
# Tier: thorough
printf '%s\n' Hello 'here it is' 'PS> Get-ClusterNode | fl Name, NodeWeight' > post.txt
printf '%s\n\n' 'Name : N1' 'NodeWeight : 0' 'Name : N2' 'NodeWeight : 1' >> post.txt
import post.txt

#>   post.txt: console output
#> not understood
#>   post.txt:1: a line outside any table or list
#>   post.txt:2: a line outside any table or list
#> [[node]]  name = "N1"  node-weight = 0
#> [[node]]  name = "N2"  node-weight = 1
## Resources that are listed with only their owner node are not taken for roles
printf '%s\n' 'Name         OwnerNode State' '----         --------- -----' 'Cluster Name N1        Online' \
    'Backup       N1        Online' 'PS> Get-ClusterNode' 'Name State' 'N1 Up' > post.txt
import post.txt | grep '^\['

#> [[node]]  name = "N1"
## In a transcript the later value wins, and a shorter listing removes nothing
cat > transcript.txt <<'END'
PS> Get-Cluster | Format-List *SubnetThreshold
CrossSubnetThreshold : 5
SameSubnetThreshold  : 5
PS> (Get-Cluster).SameSubnetThreshold = 20
PS> (Get-Cluster).SameSubnetThreshold
20
PS> Get-ClusterGroup
Name  OwnerNode State
----  --------- -----
Files N1        Online
Sales N1        Failed
PS> Move-ClusterGroup Sales -Node N2
Name  OwnerNode State
----  --------- -----
Sales N2        Online
END
import transcript.txt

#>   transcript.txt: console output
#> [cluster]  cross-subnet-threshold = 5  same-subnet-threshold = 20
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Files"  owner-node = "N1"
#> [[group]]  name = "Sales"  owner-node = "N2"
## Listings with no node in common are two clusters, and a node chooses one
printf '%s\n' 'Name ID State' 'P1 1 Up' 'P2 2 Up' '' 'Name OwnerNode State' 'Sales P1 Online' '' \
    'Name ID State' 'T1 1 Up' 'T2 2 Up' '' 'Name OwnerNode State' 'Trial T2 Online' > both.txt
notes_of both.txt
import both.txt --cluster t1

#> error: nothing was imported: the files describe a cluster with P1, P2 and a cluster with T1, T2; choose one by a node, with `callboard import --cluster NODE`
#> [exit 2]
#>   both.txt: console output
#> [[node]]  name = "T1"  node-id = 1
#> [[node]]  name = "T2"  node-id = 2
#> [[group]]  name = "Trial"  owner-node = "T2"
## A file that ends in the middle of a row is a finding, and the row names nothing
nodes() { printf '%s\n' 'Name ID State' 'HV01 1 Up' 'HV02 2 Up' ''; }
{ nodes; printf 'Name  State  OwnerNode\nSales Online HV'; } > owner.txt
import owner.txt
{ nodes; printf 'Resource             Group                Node            Status\nFile Share Witness   Cluster Group        HV'; } > exe.txt
import exe.txt

#>   owner.txt: console output
#> findings
#>   owner.txt:6: the file ends in the middle of a listing, so the estate may lack the rest; copy it again
#> not understood
#>   owner.txt:6: `OwnerNode`, whose value the export has cut or lost
#> [[node]]  name = "HV01"  node-id = 1
#> [[node]]  name = "HV02"  node-id = 2
#> [[group]]  name = "Sales"
#> [[import-warning]]  source = "owner.txt:6"  text = "the file ends in the middle of a listing, so the estate may lack the rest; copy it again"
#>   exe.txt: cluster.exe
#> findings
#>   exe.txt:6: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   exe.txt:6: a row that does not fit the columns of its table
#> [[node]]  name = "HV01"  node-id = 1
#> [[node]]  name = "HV02"  node-id = 2
#> [[import-warning]]  source = "exe.txt:6"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"
## cluster.exe is read without its dashes and its padding
printf '%s\n' 'Node Node ID Status' 'N1 1 Up' 'Group Node Status' 'SQL Group N1 Partially Online' \
    'Resource Group Node Status' 'SQL Network Name (VS) SQL Group N1 Online' 'Is that normal?' > forum.txt
import forum.txt

#>   forum.txt: cluster.exe
#> not understood
#>   forum.txt:7: a row that does not fit the columns of its table
#> [[node]]  name = "N1"  node-id = 1
#> [[group]]  name = "SQL Group"  owner-node = "N1"
#> [[resource]]  name = "SQL Network Name (VS)"  group = "SQL Group"
## Tables are read beside a line of the log, and a file inside a post is named
{ echo '09:15:02.955 [RHS] Resource Sales IsAlive has indicated failure.' | log; printf '%s\n' 'Name OwnerNode State' 'Sales N1 Online' '' '<DtsServiceConfiguration>'; } > post.txt
import post.txt

#>   post.txt: console output
#> findings
#>   post.txt:5: it contains an SSIS configuration (MsDtsSrvr.ini.xml), which was not read; save that as a file of its own, without the text around it
#> not understood
#>   post.txt:1: a line outside any table or list
#>   post.txt:5: a line outside any table or list
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[import-warning]]  source = "post.txt:5"  text = "it contains an SSIS configuration (MsDtsSrvr.ini.xml), which was not read; save that as a file of its own, without the text around it"
## A list of names in the JSON of a cluster gives its nodes
echo '{"Name": "ELM.corp.example", "DynamicQuorum": 1, "ClusterNodes": ["N1", "N2"]}' > report.json
import report.json
#>   report.json: JSON
#>   name = "ELM"
#> [cluster]  name = "ELM"  dynamic-quorum = 1
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"

## A command explains one table, also behind a statement that prints nothing
printf '%s\n' 'PS> Import-Module FailoverClusters; Get-ClusterNode' 'Name State' 'N1 Up' '' 'Name State' 'Heartbeat Up' > post.txt
import post.txt

#>   post.txt: console output
#> not understood
#>   post.txt:6: an object of no kind that an estate has; if it is one, keep its command above it
#> [[node]]  name = "N1"
## A quorum without a witness is read without its padding, but not from a row that may be cut off
printf 'Cluster QuorumResource QuorumType\nELM NodeMajority\n' > whole.txt
printf 'Cluster QuorumResource\n------- --------------\nELM' > cut.txt
for file in whole.txt cut.txt; do notes_of $file > /dev/null; grep -c quorum-resource imported/estate.toml; done

#> 0
#> 1
## The total below a spreadsheet is no role
# Tier: thorough
printf '%s\n' Name,OwnerNode,State,FailoverThreshold Sales,N1,Online,2 Total,,,2 > roles.csv
import roles.csv | grep '^\[\[group'
#> [[group]]  name = "Sales"  owner-node = "N1"  failover-threshold = 2
