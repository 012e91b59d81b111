# How `import` reads the output of Format-Table, also after a mail or a web page has changed it.

## A heading needs no dashes, but a sentence with the words of a heading is none
# Tier: thorough
cat > mail.txt <<'END'
Hello Anna
Name and State follow
Name State (All Roles)

Name   OwnerNode State
Sales  N1        Online
Orders N2        Online

Name   State
END
import mail.txt
#>   mail.txt: console output
#> not understood
#>   mail.txt:1: a line outside any table or list
#>   mail.txt:2: a line outside any table or list
#>   mail.txt:3: a line outside any table or list
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders"  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"

## Dashes tell a heading of two words from two headings, unless they are one long line
cat > roles.txt <<'END'
Name   Owner Node
----   ----------
Sales  N1

Name   OwnerNode State
-----------------------
Orders N2        Online
END
import roles.txt
#>   roles.txt: console output
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Orders"  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"

## Two dashes make a heading, and one does not
# Tier: thorough
cat > nodes.txt <<'END'
PS> Get-ClusterNode | Format-Table Id
Id
--
1

Thanks
-
END
notes_of nodes.txt
#>   nodes.txt: no known export
#> findings
#>   nodes.txt:1: nothing was taken from it: it is no known export
#> not understood
#>   nodes.txt:6: a line outside any table or list
#>   nodes.txt:7: a line outside any table or list
#>   nodes.txt:4: an object without its name; export it with `| Format-List *`
#> [exit 2]

## A table goes on after an empty line only if a row with a state follows
cat > roles.txt <<'END'
Name    OwnerNode  State
----    ---------  -----
Sales   N1         Online

Orders  N2         Online

Files   N1         Online

Anna    IT         Berlin

Name    OwnerNode  State
----    ---------  -----

Print   N2         Online

Keep it online
END
import roles.txt
#>   roles.txt: console output
#> not understood
#>   roles.txt:9: a line outside any table or list
#>   roles.txt:16: a line outside any table or list
#> [[node]]  name = "N1"
#> [[node]]  name = "N2"
#> [[group]]  name = "Files"  owner-node = "N1"
#> [[group]]  name = "Orders"  owner-node = "N2"
#> [[group]]  name = "Print"  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"

## A table ends where another table, a list or a listing of cluster.exe begins
cat > all.txt <<'END'
Name   OwnerNode State
----   --------- -----
Sales  N1        Online
Name Priority OwnerNode
---- -------- ---------
Web  3000     N1
Name OwnerNode
Mail N2
Id    : 1
Name  : N1
State : Up

Name   OwnerNode State
----   --------- -----
Orders N2        Online
Listing status for all available nodes:

Node           Node ID Status
-------------- ------- ---------------------
N2                   2 Up
END
import all.txt
#>   all.txt: cluster.exe
#> [[node]]  name = "N1"  node-id = 1
#> [[node]]  name = "N2"  node-id = 2
#> [[group]]  name = "Mail"  owner-node = "N2"
#> [[group]]  name = "Orders"  owner-node = "N2"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[group]]  name = "Web"  owner-node = "N1"  priority = 3000

## A name that begins with a drive letter, or is a word of headings, does not end a table
# Tier: thorough
cat > all.txt <<'END'
PS> Get-ClusterGroup | Format-Table Name
Name
----
Domain
Sales
PS> Get-ClusterResource
Name    State  OwnerGroup ResourceType
----    -----  ---------- ------------
S: Data Online Sales      Physical Disk
END
import all.txt
#>   all.txt: console output
#> [[group]]  name = "Domain"
#> [[group]]  name = "Sales"
#> [[resource]]  name = "S: Data"  type = "Physical Disk"  group = "Sales"

## Values that are set to the right may begin before their heading
# Tier: thorough
cat > all.txt <<'END'
Name     State  OwnerGroup ResourceType
----     -----  ---------- ------------
Sales IP Online Sales      IP Address

ClusterObject Name               Value
------------- ----               -----
Sales IP      ProbePort          59999
Sales IP      SubnetMask 255.255.255.0
END
import all.txt
#>   all.txt: console output
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Sales IP"  type = "IP Address"  group = "Sales"  probe-port = 59999  subnet-mask = "255.255.255.0"

## A Chinese character fills two columns of the screen
# Tier: thorough
cat > resources.txt <<'END'
Name         State  OwnerGroup ResourceType
----         -----  ---------- ------------
叢集 IP 位址 Online 銷售 群組  Contoso 位址
END
import resources.txt
#>   resources.txt: console output
#> [[group]]  name = "銷售 群組"
#> [[resource]]  name = "叢集 IP 位址"  type = "Contoso 位址"  group = "銷售 群組"

## Rows whose cells have moved are read by their wide gaps or their tabs
# Tier: thorough
printf '%b\n' \
    'Name      State  OwnerGroup ResourceType' \
    '----      -----  ---------- ------------' \
    'Backup Agent  Online  Sales West  Contoso Backup' \
    'Disk 1\tOnline\tSales West\tPhysical Disk' \
    'Disk 2\tOn line   Sales West' > resources.txt
import resources.txt
#>   resources.txt: console output
#> findings
#>   resources.txt:5: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   resources.txt:5: a row that does not fit the columns of its table
#> [[group]]  name = "Sales West"
#> [[resource]]  name = "Backup Agent"  type = "Contoso Backup"  group = "Sales West"
#> [[resource]]  name = "Disk 1"  type = "Physical Disk"  group = "Sales West"
#> [[import-warning]]  source = "resources.txt:5"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"

## Where a web page has left one blank between cells, the state shows where the name ends
cat > page.txt <<'END'
Name OwnerNode State
---- --------- -----
SQL Server (SALES) NODE1 Online
Reporting-Services-West NODE2 Online
SQL Server (ORDERS) NODE1 stopped

Name State Id
---- ----- --
SQLNODE001 Paused 1
SQLNODE002 is Down 2
END
import page.txt
#>   page.txt: console output
#> findings
#>   page.txt:9: node `SQLNODE001` is Paused
#>   page.txt:10: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   page.txt:5: a row that does not fit the columns of its table
#>   page.txt:10: a row that does not fit the columns of its table
#> [[node]]  name = "SQLNODE001"  node-id = 1  state = "Paused"
#> [[node]]  name = "NODE1"
#> [[node]]  name = "NODE2"
#> [[group]]  name = "Reporting-Services-West"  owner-node = "NODE2"
#> [[group]]  name = "SQL Server (SALES)"  owner-node = "NODE1"
#> [[import-warning]]  source = "page.txt:10"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"

## A resource with one blank between its cells is read only if one word is a state and its type or its role is known
# Tier: thorough
cat > page.txt <<'END'
Name State OwnerGroup ResourceType
---- ----- ---------- ------------
SQL Server Agent Online SQL Server (SALES) SQL Server Agent
Storefront-Web Online Online Shop Generic Service
Storefront-Cache Online My Online Shop Generic Service
Backup-Agent-1 Online Sales West Contoso Backup

Name OwnerNode State OwnerGroup ResourceType
---- --------- ----- ---------- ------------
Cluster Disk 1 N1 Online Sales West Physical Disk
END
import page.txt
#>   page.txt: console output
#> findings
#>   page.txt:4: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   page.txt:4: a row that does not fit the columns of its table
#>   page.txt:5: a row that does not fit the columns of its table
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales West"  owner-node = "N1"
#> [[group]]  name = "SQL Server (SALES)"
#> [[resource]]  name = "Backup-Agent-1"  type = "Contoso Backup"  group = "Sales West"
#> [[resource]]  name = "Cluster Disk 1"  type = "Physical Disk"  group = "Sales West"
#> [[resource]]  name = "SQL Server Agent"  type = "SQL Server Agent"  group = "SQL Server (SALES)"
#> [[import-warning]]  source = "page.txt:4"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"

## Cells that -Wrap has broken are joined: with a blank between words, and without one inside a word
cat > resources.txt <<'END'
Name                 State   OwnerGroup ResourceType
----                 -----   ---------- ------------
SQL Network Name     Online  Sales      Network Name
(DB)
Orders_Listener_198. Online  Sales      IP Address
51.100.40
Cluster Virtual Disk Online  Sales      Physical Disk
(Logs)
Disk 1               Online  ReportingS Physical Disk
                             ervices
Disk 2               Online  Sales      Physical Disk
                             North
Queue of orders from Online  Sales      Generic
all shops, etc.                         Service

Name  OwnerGroup      ResourceType
----  ----------      ------------
Files FileServerArchi File Server
      ve
END
import resources.txt
#>   resources.txt: console output
#> [[group]]  name = "FileServerArchive"
#> [[group]]  name = "ReportingServices"
#> [[group]]  name = "Sales"
#> [[group]]  name = "Sales North"
#> [[resource]]  name = "Files"  type = "File Server"  group = "FileServerArchive"
#> [[resource]]  name = "Disk 1"  type = "Physical Disk"  group = "ReportingServices"
#> [[resource]]  name = "Cluster Virtual Disk (Logs)"  type = "Physical Disk"  group = "Sales"
#> [[resource]]  name = "Orders_Listener_198.51.100.40"  type = "IP Address"  group = "Sales"
#> [[resource]]  name = "Queue of orders from all shops, etc."  type = "Generic Service"  group = "Sales"
#> [[resource]]  name = "SQL Network Name (DB)"  type = "Network Name"  group = "Sales"
#> [[resource]]  name = "Disk 2"  type = "Physical Disk"  group = "Sales North"

## A line is no wrapped cell if its first word had room above
cat > resources.txt <<'END'
Name                 State   OwnerGroup ResourceType
----                 -----   ---------- ------------
SQL Network Name     Online  Sales      Network Name
new
Disk 1               Online  Sales      Physical Disk
                             West
Disk 2               Online  Sales      Physical Disk
old                                     Mirror
END
import resources.txt
#>   resources.txt: console output
#> findings
#>   resources.txt:8: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   resources.txt:4: a row that does not fit the columns of its table
#>   resources.txt:6: a row that does not fit the columns of its table
#>   resources.txt:8: a row that does not fit the columns of its table
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Disk 1"  type = "Physical Disk"  group = "Sales"
#> [[resource]]  name = "Disk 2"  type = "Physical Disk"  group = "Sales"
#> [[resource]]  name = "SQL Network Name"  type = "Network Name"  group = "Sales"
#> [[import-warning]]  source = "resources.txt:8"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"

## A remark below a table does not become part of the last name
cat > resources.txt <<'END'
Name                 State   OwnerGroup ResourceType
----                 -----   ---------- ------------
Cluster Virtual Disk Online  Sales      Physical Disk
Any ideas?
Best regards

Name  OwnerNode State
----  --------- -----
Sales N1        Online
Anna
END
import resources.txt
#>   resources.txt: console output
#> not understood
#>   resources.txt:4: a row that does not fit the columns of its table
#>   resources.txt:5: a row that does not fit the columns of its table
#>   resources.txt:10: a row that does not fit the columns of its table
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"
#> [[resource]]  name = "Cluster Virtual Disk"  type = "Physical Disk"  group = "Sales"

## A wrapped dependency keeps all of its parts
# Tier: thorough
cat > all.txt <<'END'
Name     State  OwnerGroup ResourceType
----     -----  ---------- ------------
Listener Online Sales      Network Name
IP East  Online Sales      IP Address
IP West  Online Sales      IP Address

Resource DependencyExpression
-------- --------------------
Listener ([IP East] or [IP
         West])
END
import all.txt
#>   all.txt: console output
#> [[group]]  name = "Sales"
#> [[resource]]  name = "IP East"  type = "IP Address"  group = "Sales"
#> [[resource]]  name = "IP West"  type = "IP Address"  group = "Sales"
#> [[resource]]  name = "Listener"  type = "Network Name"  group = "Sales"  depends-on = "([IP East] or [IP West])"

## A table has at most 128 columns and 8,192 characters in a line
# Tier: thorough
for more in 126 127; do
    printf '%s\n' "Name OwnerNode$(repeat $more ' X')" "---- ---------$(repeat $more ' -')" "C$more N1" ''
done > wide.txt
for gap in 8179 8180; do
    printf "%s%${gap}s%s\n" Name '' OwnerNode ---- '' --------- W$((gap % 1000)) '' N1
    echo
done >> wide.txt
import wide.txt
#>   wide.txt: console output
#> not understood
#>   wide.txt:5: a line outside any table or list
#>   wide.txt:6: a line outside any table or list
#>   wide.txt:7: a line outside any table or list
#>   wide.txt:13: a line outside any table or list
#>   wide.txt:14: a line outside any table or list
#>   wide.txt:15: a line outside any table or list
#> [[node]]  name = "N1"
#> [[group]]  name = "C126"  owner-node = "N1"
#> [[group]]  name = "W179"  owner-node = "N1"

## A page break above a line of dashes is no heading
# Tier: thorough
printf '\f\n--------\nName  OwnerNode\nSales N1\n' > printed.txt
import printed.txt
#>   printed.txt: console output
#> not understood
#>   printed.txt:1: a line outside any table or list
#>   printed.txt:2: a line outside any table or list
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"

## A line of dashes below a table does not take its last row
# Tier: thorough
cat > nodes.txt <<'END'
Name ID State
---- -- -----
N1   1  Up
N2   2  Up
N3   3  Up
-------------
END
import nodes.txt
#>   nodes.txt: console output
#> not understood
#>   nodes.txt:6: a line outside any table or list
#> [[node]]  name = "N1"  node-id = 1
#> [[node]]  name = "N2"  node-id = 2
#> [[node]]  name = "N3"  node-id = 3

## A table whose blanks were collapsed gives no invented names
# Tier: thorough
cat > page.txt <<'END'
Name OwnerNode State
---- --------- -----
Mail Server N1 Online
Name OwnerGroup State
---- ---------- -----
Cluster Disk 1 Sales West Online
END
import page.txt
#>   page.txt: console output
#> findings
#>   page.txt:6: a row was not read, so the estate may lack what it names; export this list as CSV
#> not understood
#>   page.txt:6: a row that does not fit the columns of its table
#> [[node]]  name = "N1"
#> [[group]]  name = "Mail Server"  owner-node = "N1"
#> [[import-warning]]  source = "page.txt:6"  text = "a row was not read, so the estate may lack what it names; export this list as CSV"

## A wrapped name with an umlaut is joined without a blank
# Tier: thorough
cat > x.txt <<'END'
Name                 State   OwnerGroup ResourceType
----                 -----   ---------- ------------
Aufträge_Listener_19 Online  Sales      IP Address
8.51.100.40
END
import x.txt
#>   x.txt: console output
#> [[group]]  name = "Sales"
#> [[resource]]  name = "Aufträge_Listener_198.51.100.40"  type = "IP Address"  group = "Sales"

## A name that begins with # keeps it
# Tier: thorough
printf '%s\n' 'Name    OwnerNode State' '----    --------- -----' '#1 Shop N1        Online' > x.txt
import x.txt
#>   x.txt: console output
#> [[node]]  name = "N1"
#> [[group]]  name = "#1 Shop"  owner-node = "N1"
