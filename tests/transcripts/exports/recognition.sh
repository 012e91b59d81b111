# How the format and the encoding of a file are told from its content.

## A file that holds no settings is called what it is
echo '<html><title>Failover Cluster Validation Report</title></html>' > report.htm
echo '<Events><Event xmlns="http://schemas.microsoft.com/win/2004/08/events/event"/></Events>' > events.xml
echo '<<<mscluster>>>' > agent.txt
echo ' ' > empty.txt
echo 'Dear Anna' > mail.txt
notes_of report.htm events.xml agent.txt empty.txt mail.txt
#>   report.htm: a validation report
#>   events.xml: a list of events
#>   agent.txt: monitoring data
#>   empty.txt: an empty file
#>   mail.txt: no known export
#> findings
#>   report.htm:1: nothing was taken from it: it is a validation report; it has no roles and no votes, so run the script of `callboard import --collector` on a node
#>   events.xml:1: nothing was taken from it: it is a list of events
#>   agent.txt:1: nothing was taken from it: it is monitoring data
#>   empty.txt:1: nothing was taken from it: it is an empty file
#>   mail.txt:1: nothing was taken from it: it is no known export
#> not understood
#>   report.htm:1: the whole file
#>   events.xml:1: the whole file
#>   agent.txt:1: a line outside any table or list
#>   mail.txt:1: a line outside any table or list
#> [exit 2]

## Another file in a folder of exports is no finding
# Tier: thorough
mkdir exports
printf 'Name,NodeWeight\nN1,1\n' > exports/nodes.csv
echo 'Dear Anna' > exports/mail.txt
notes_of exports
#>   exports/mail.txt: no known export
#>   exports/nodes.csv: CSV
#> not understood
#>   exports/mail.txt:1: a line outside any table or list

## A file that holds only a failed command is console output, and gives no estate
# Tier: thorough
echo 'Get-ClusterNode : The cluster service is not running.' > nodes.txt
notes_of nodes.txt
#>   nodes.txt: console output
#> findings
#>   nodes.txt:1: a command failed here, so its output is missing
#> [exit 2]

## A file in a code page is refused, and a note in one is passed over
# Tier: thorough
printf 'Name,OwnerNode\nB\374ro,N1\n' > roles.csv
notes_of roles.csv
#> error: cannot read `roles.csv`: byte 0xfc in line 2 is not UTF-8; convert it with `iconv -f CP1252 -t UTF-8 'roles.csv' > 'roles.csv'.utf8 && mv 'roles.csv'.utf8 'roles.csv'`; replace 1252 for another code page, such as 850 of sqlcmd without -u
#> [exit 2]
mkdir exports; nodes > exports/nodes.csv; printf 'Gr\374\337e\n' > exports/note.txt
notes_of exports
#>   exports/nodes.csv: CSV
#>   exports/note.txt: no known export
#> not understood
#>   exports/note.txt:1: a line outside any table or list

## UTF-16 is no code page
# Tier: thorough
printf 'Name,OwnerNode\nBüro,N1\n' | as_powershell_saves > roles.csv
import roles.csv
#>   roles.csv: CSV
#> [[node]]  name = "N1"
#> [[group]]  name = "Büro"  owner-node = "N1"

## The colors of PowerShell 7 are taken out, and no letter with them
# Tier: thorough
printf 'msDS-AllowedToDelegateTo : {cifs/files}\n\033[32;1mSamAccountName           : \033[0msvc-sql\n' > account.txt
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
import account.txt nodes.csv
#>   account.txt: console output
#>   nodes.csv: CSV
#> [[node]]  name = "N1"  node-weight = 1
#> [[directory.account]]  name = "svc-sql"  ms-ds-allowed-to-delegate-to = ["cifs/files"]

## Lines may end in a carriage return alone, and the file in the end mark of `copy`
# Tier: thorough
printf 'Name,OwnerNode\rSales,N1\r\032' > roles.csv
import roles.csv
#>   roles.csv: CSV
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"

## A configuration file of SSIS is copied byte by byte to where the registry says that it lies
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > N1.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="C:\\SSIS\\MsDtsSrvr.ini.xml"
END
printf '<DtsServiceConfiguration><!-- B\374ro --></DtsServiceConfiguration> \r\n' > N1.ini.xml
import nodes.csv N1.reg N1.ini.xml
#>   nodes.csv: CSV
#>   N1.reg: registry of a node
#>   N1.ini.xml: SSIS configuration
#> [[node]]  name = "N1"  node-weight = 1  registry = "files/of-n1.reg"
#> [[node.file]]  path = 'C:\SSIS\MsDtsSrvr.ini.xml'  from = "files/of-n1.ini.xml"
cmp N1.ini.xml imported/files/of-n1.ini.xml
notes_of nodes.csv N1.ini.xml
#>   nodes.csv: CSV
#>   N1.ini.xml: SSIS configuration
#> findings
#>   N1.ini.xml:1: no file says on which node or disk `N1.ini.xml` lies; run collect.ps1 on the node that owns SSIS

## Other commands take JSON for an export by its properties, unless it has the schema of a result
# Tier: thorough
echo '[{"Name": "N1", "NodeWeight": 1}]' > nodes.json
callboard validate nodes.json | head -1
#> error: cannot read `nodes.json`: it does not name the release of Windows Server; add it, as in --windows-server 2019
echo '{"schema": "answer/1", "NodeWeight": 1}' > result.json
callboard validate result.json | head -3
#> 1 ERROR  in result.json
#>
#> Error    SYN001 result.json:1: `result.json` is JSON; estates and scenarios are TOML
echo '{"schema": "collected/1", "nodes": [{"Name": "N1", "State": "Up"}]}' > collected.json
callboard validate collected.json | head -1
#> error: cannot read `collected.json`: it does not name the release of Windows Server; add it, as in --windows-server 2019

## Other commands take text for an export if any part of it is one
# Tier: thorough
printf 'Color : blue\n\nName       : N1\nNodeWeight : 1\n' > nodes.txt
callboard validate nodes.txt | head -1
#> error: cannot read `nodes.txt`: it does not name the release of Windows Server; add it, as in --windows-server 2019
echo '00000e1c.00001a40::2026/03/14-09:15:02.957 INFO  [RCM] Issuing Online(Disk) to RHS.' > cluster.log
callboard validate cluster.log | head -1
#> error: cannot read `cluster.log`: it lists no nodes; put it into a folder with the output of Get-ClusterNode, and name the folder

## An estate that quotes a table in a comment is no export, whatever its file is called
# Tier: thorough
quoted() { printf '%s\n' '# Name NodeWeight' '# ---- ----------' '# N1   1' '' "$@"; }
quoted "windows-server = '2019'" "node = [{ name = 'N1' }]" > inline.txt
callboard validate inline.txt | head -1
#> FIX NEEDED  1 problem in inline.txt
quoted "'windows-server' = '2019'" '[[node]]' "name = 'N1'" > tables.txt
callboard validate tables.txt | head -1
#> FIX NEEDED  1 problem in tables.txt

## JSON that quotes a line of the log is no log
# Tier: thorough
echo '{"Description": "2026/03/14-09:15:02.957 moved", "Name": "Sales", "OwnerNode": "N1"}' > role.json
import role.json
#>   role.json: JSON
#> not understood
#>   role.json:1: `Description`, which has no key in an estate (here and further down)
#> [[node]]  name = "N1"
#> [[group]]  name = "Sales"  owner-node = "N1"

## The format is told from the first 64 KiB
# Tier: thorough
for length in 65530 65531; do { repeat $length x && printf '\n[=== Cluster ===]\n'; } > $length.log; done
notes_of 65530.log 65531.log | head -2
#>   65530.log: cluster.log
#>   65531.log: no known export
