# Importing into a folder again keeps what people wrote there, and what earlier files knew.

## New values replace those of the last import, but not those that people changed
printf 'Name : PROD\nSameSubnetDelay : 1000\nSameSubnetThreshold : 10\nCrossSubnetThreshold : 20\n' > march.txt
printf 'Name : PROD\nSameSubnetDelay : 2000\nSameSubnetThreshold : 15\nCrossSubnetThreshold : 40\n' > april.txt
callboard import march.txt | head -1
#> IMPORTED, WITH GAPS  cluster PROD
sed -i -e 's/^same-subnet-delay.*/& # ticket 4711/' -e 's/^\(same-subnet-threshold =\).*/\1 30/' \
    -e 's/^\(cross-subnet-threshold =\).*/\1 40/' imported/estate.toml
callboard import april.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  cluster PROD
#> Warning  april.txt:3: in estate.toml, `same-subnet-threshold` of [cluster] stays 30, but the export has 15
sed -n '/^\[cluster/,/^$/p' imported/estate.toml
#> [cluster]
#> name = "PROD"
#> cross-subnet-threshold = 40
#> same-subnet-delay = 2000 # ticket 4711
#> same-subnet-threshold = 30
#>

## A table goes when it has nothing left to say
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
printf 'Cluster : PROD\nQuorumResource :\n' > quorum.txt
callboard import nodes.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node
echo '# Checked by Jo.' >> imported/estate.toml
callboard import quorum.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  cluster PROD: 1 node
sed 1d imported/estate.toml
#> unknown = ["checkpoint", "directory", "network", "resource", "windows-server"]
#> name = "PROD"
#>
#> [cluster]
#> unknown = ["cross-subnet-threshold", "same-subnet-threshold"]
#> name = "PROD"
#>
#> [[node]]
#> name = "N1"
#> node-id = 1
#> unknown = ["node-weight", "service"]
#> # Checked by Jo.

## What is unknown follows the new files, but what people struck out or added stays so
# Tier: thorough
printf 'Name,OwnerGroup,ResourceType\nDisk,Sales,Physical Disk\n' > march.csv
printf 'Name,State,OwnerGroup,PendingTimeout\nDisk,Online,Sales,180000\n' > april.csv
callboard import march.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 role and 1 resource
tail -1 imported/estate.toml
#> unknown = ["depends-on", "possible-owners", "restart-action", "state", "volumes"]
sed -i '$s/"depends-on"/"restart-period"/' imported/estate.toml
callboard import april.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 role and 1 resource
sed -n '/^\[\[resource/,$p' imported/estate.toml
#> [[resource]]
#> name = "Disk"
#> type = "Physical Disk"
#> group = "Sales"
#> unknown = ["deadlock-timeout", "possible-owners", "restart-action", "restart-period", "volumes"]
#> pending-timeout = 180000

## A list of what is unknown stays as people wrote it while the files change nothing in it
# Tier: thorough
printf 'Name,State,OwnerNode\nSales,Online,N1\n' > roles.csv
callboard import roles.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 role
sed -i '$s/.*/unknown = ["preferred-owners", "anti-affinity-class-names"] # ask Jo/' imported/estate.toml
callboard import roles.csv | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 role
tail -1 imported/estate.toml
#> unknown = ["preferred-owners", "anti-affinity-class-names"] # ask Jo

## Nothing becomes unknown in the tables of an estate that people wrote, only in those that the import adds
# Tier: thorough
mkdir prod
cat > prod/estate.toml <<'END'
windows-server = "2019"

[[node]]
name = "n1"

[[group]]
name = "Sales"
owner-node = "N1"
END
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\n' > nodes.csv
callboard import nodes.csv -o prod --windows-server 2019 | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
cat prod/estate.toml
#> windows-server = "2019"
#>
#> [[node]]
#> name = "n1"
#> node-id = 1
#>
#> [[node]]
#> name = "N2"
#> node-id = 2
#> unknown = ["node-weight", "service"]
#>
#> [[group]]
#> name = "Sales"
#> owner-node = "N1"
#>
#> [cluster]
#> unknown = ["cross-subnet-threshold", "same-subnet-threshold"]
#>
#> [quorum]
#> unknown = ["quorum-resource"]

## A role goes when a file of collect.ps1 lacks it, unless people have changed it
# Tier: thorough
collected() { printf '{ "schema": "collected/1", "groups": [%s] }\n' "$1"; }
collected '{ "Name": "Edited" }, { "Name": "Gone" }, { "Name": "Kept" }, { "Name": "Struck" }' > march.json
collected '{ "Name": "Kept" }, { "Name": "Struck" }' > april.json
printf 'Name,State,OwnerNode\nKept,Online,N1\n' > filtered.csv
callboard import march.json | head -1
#> IMPORTED, WITH GAPS  a cluster: 4 roles
callboard import filtered.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 4 roles
sed -i -e '/"Edited"/a priority = 3000' -e 's/"Struck"/"Planned"/' imported/estate.toml
callboard import april.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 2 roles
#> Warning  estate.toml: in estate.toml, group `Edited` stays because it was changed by hand, but the export does not have it
#>          april.json:1: in estate.toml, group `Struck` stays removed, but the export has it
sed -n '/^\[\[group/,$p' imported/estate.toml | grep -E '^(name|priority|owner-node) '
#> name = "Edited"
#> priority = 3000
#> name = "Kept"
#> owner-node = "N1"
#> name = "Planned"

## Files that describe no cluster add to the estate that is there, which forgets nothing
# Tier: thorough
cat > n1.json <<'END'
{ "schema": "collected/1",
  "nodes": [{ "Name": "N1", "Id": "1" }], "networks": [], "resources": [], "checkpoints": [] }
END
cat > N1.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="S:\\SSIS\\MsDtsSrvr.ini.xml"
END
callboard import n1.json | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node
grep -m1 ^unknown imported/estate.toml
#> unknown = ["directory", "windows-server"]
cp imported/estate.toml before.toml
callboard import N1.reg | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node
diff before.toml imported/estate.toml
#> 13c13,14
#> < unknown = ["node-weight", "service", "state"]
#> ---
#> > registry = "files/of-n1.reg"
#> > unknown = ["file", "node-weight", "service", "state"]

## Accounts alone add to an estate that people wrote
# Tier: thorough
mkdir prod
printf 'windows-server = "2019"\n\n[[node]]\nname = "N1"\n' > prod/estate.toml
printf 'SamAccountName,ServicePrincipalName\nsvc-sql,MSSQLSvc/sales:1433\n' > accounts.csv
callboard import accounts.csv -o prod --windows-server 2019 | head -1
#> IMPORTED  1 account
grep -A2 '^\[\[directory' prod/estate.toml
#> [[directory.account]]
#> name = "svc-sql"
#> service-principal-name = ["MSSQLSvc/sales:1433"]

## A new file of one node replaces its services and its entries of SSIS, and leaves all else
cat > n1.json <<'END'
{ "schema": "collected/1",
  "nodes": [{ "Name": "N1", "Id": "1" }, { "Name": "N2", "Id": "2" }],
  "computer": [{ "Name": "N1" }],
  "services": [{ "Name": "MsDtsServer140", "StartMode": "Manual" }],
  "ssis_registry": [{ "(default)": "S:\\SSIS\\140.xml",
    "PSPath": "Registry::HKEY_LOCAL_MACHINE\\SOFTWARE\\Microsoft\\Microsoft SQL Server\\140\\SSIS\\ServiceConfigFile" }] }
END
sed '/computer/s/N1/N2/' n1.json > n2.json
sed 's/140/150/' n1.json > n1-upgraded.json
cat > N1.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\Instance Names\SQL]
"SALES"="MSSQL15.SALES"
END
callboard import n1.json n2.json N1.reg | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
callboard import n1-upgraded.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
grep ^name imported/estate.toml
#> name = "N1"
#> name = "MsDtsServer150"
#> name = "N2"
#> name = "MsDtsServer140"
for node in n1 n2; do iconv -f UTF-16 -t UTF-8 imported/files/of-$node.reg | tr -d '\r' | grep .; done
#> Windows Registry Editor Version 5.00
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
#> @="S:\\SSIS\\150.xml"
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\Instance Names\SQL]
#> "SALES"="MSSQL15.SALES"
#> Windows Registry Editor Version 5.00
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\140\SSIS\ServiceConfigFile]
#> @="S:\\SSIS\\140.xml"

## A node that has gone from the cluster does not give its name to a file
# Tier: thorough
collected() { printf '{ "schema": "collected/1", "nodes": [%s] }\n' "$1"; }
collected '{ "Name": "N1", "Id": "1" }, { "Name": "N2", "Id": "2" }' > march.json
collected '{ "Name": "N1", "Id": "1" }' > april.json
printf 'Name : Spooler\nStartType : Manual\n' > N2.txt
for file in march.json april.json N2.txt; do callboard import $file | labelled Verdict Warning; done
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
#> IMPORTED, WITH GAPS  a cluster: 1 node
#> IMPORTED, WITH GAPS  a cluster: 1 node
#> Warning  N2.txt:1: the file does not say which node it is from; name it after the node, or add --node NAME

## A file beside the estate follows the export until people change it
# Tier: thorough
collected() {
    printf '{ "schema": "collected/1", "computer": [{ "Name": "N1" }], "nodes": [{ "Name": "N1", "Id": "1" }],\n'
    printf '  "ssis_files": [{ "Path": "C:\\\\SSIS\\\\ssis.xml", "Exists": "True", "Content": "<%s/>\\n" }] }\n' "$1"
}
again() { collected "$1" > n1.json; callboard import n1.json | labelled Warning; cat imported/files/of-n1.ini.xml; }
again march
#> <march/>
again april
#> <april/>
echo '<may/>' > imported/files/of-n1.ini.xml
again april
#> Warning  files/of-n1.ini.xml: `files/of-n1.ini.xml` was changed by hand and stays, but the export differs (checksum e2a371b1); to use the export, delete the file and import again
#> <may/>
# The change has been made on the node, too.
again may
#> <may/>

## The tables of a new node stay together, wherever people have moved the others
# Tier: thorough
collected() {
    printf '{ "schema": "collected/1", "computer": [{ "Name": "%s" }], "groups": [{ "Name": "Sales" }],\n' "$1"
    printf '  "services": [{ "Name": "On-%s", "StartMode": "Auto" }] }\n' "$1"
}
collected N2 > n2.json
collected N1 > n1.json
callboard import n2.json | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 role
printf '\n[[node]]\nname = "Planned"\n' >> imported/estate.toml
callboard import n1.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes and 1 role
grep -A1 '^\[\[' imported/estate.toml | grep -v '^--' | paste - -
#> [[node]]	name = "N2"
#> [[node.service]]	name = "On-N2"
#> [[group]]	name = "Sales"
#> [[node]]	name = "Planned"
#> [[node]]	name = "N1"
#> [[node.service]]	name = "On-N1"

## A newly measured time brings its own line of the log, unless people wrote a comment there
# Tier: thorough
printf 'Name,OwnerGroup,ResourceType\nData,Sales,Physical Disk\nLogs,Sales,Physical Disk\n' > resources.csv
log() {
    for disk in Data Logs; do
        echo "00000e1c.00001a40::2026/03/14-09:00:00.000 INFO  [RCM] TransitionToState($disk) Offline-->OnlineCallIssued."
        echo "00000e1c.00001a40::2026/03/14-09:00:0$1.000 INFO  [RCM] TransitionToState($disk) OnlinePending-->Online."
    done
}
log 2 > march.log
log 5 > april.log
callboard import resources.csv march.log | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 role and 2 resources
sed -i 's/# measured: march.log:4/# slow since the new array/' imported/estate.toml
callboard import april.log | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 role and 2 resources
grep ^online-time imported/estate.toml
#> online-time = "5000ms" # measured: april.log:2
#> online-time = "5000ms" # slow since the new array

## An estate keeps the encoding and the line ends with which it was saved
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > first.csv
printf 'Name,Id,State\nN2,2,Up\n' > second.csv
callboard import first.csv -o unix | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node
cp -R unix windows
echo '# Checked by Jo.' >> unix/estate.toml
as_powershell_saves < unix/estate.toml > windows/estate.toml
for folder in unix windows; do callboard import second.csv -o $folder | head -1; done
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
as_powershell_saves < unix/estate.toml | cmp - windows/estate.toml && echo 'the same but for the form'
#> the same but for the form

## A folder that holds another cluster is refused, also if people have renamed it in the estate
# Tier: thorough
printf 'Name : PROD\nSameSubnetDelay : 1000\n' > prod.txt
printf 'Name : TEST\nSameSubnetDelay : 1000\n' > test.txt
callboard import prod.txt | head -1
#> IMPORTED, WITH GAPS  cluster PROD
sed -i 's/"PROD"/"TEST"/' imported/estate.toml
callboard import test.txt
#> error: nothing was imported: the files describe TEST, but the folder holds PROD; choose another folder with -o
#> [exit 2]

## A state file of a later version, or an estate that is no TOML, stops the import
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
callboard import nodes.csv -o later | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node
cp -R later broken
sed -i 's|import-state/1|import-state/2|' later/last-import.state
callboard import nodes.csv -o later
#> error: nothing was imported: `last-import.state` is damaged or of a later version; without it, everything in the estate counts as written by hand
#> [exit 2]
echo '[[node' >> broken/estate.toml
callboard import nodes.csv -o broken
#> error: nothing was imported: `estate.toml` is not valid TOML; correct it first
#> [exit 2]

## An id in a new file is resolved by what an earlier file has said
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
printf 'SamAccountName : svc-ssis\nSID : S-1-5-21-1-2-3-1101\n' > first.txt
printf 'SamAccountName : svc-sql\nPrincipalsAllowedToDelegateToAccount : {S-1-5-21-1-2-3-1101}\n' > second.txt
callboard import nodes.csv first.txt | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 account
callboard import second.txt | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 2 accounts
grep other-identity imported/estate.toml
#> ms-ds-allowed-to-act-on-behalf-of-other-identity = ["svc-ssis"]

## What needs a role that has gone becomes a comment, and no comment is lost
collected() {
    printf '{ "schema": "collected/1", "nodes": [{ "Name": "N1", "Id": "1", "BuildNumber": "17763" }],\n'
    printf '  "groups": [{ "Name": "Kept", "OwnerNode": "N1" }%s], "resources": [%s] }\n' "$1" "$2"
}
collected ', { "Name": "App", "OwnerNode": "N1" }' '{ "Name": "Data", "OwnerGroup": "App", "ResourceType": "Physical Disk" }' > march.json
collected > april.json
callboard import march.json | head -1
sed -i -e '/^name = "Data"/a online-time = "40s"' -e 's/^name = "App"/& # until April/' imported/estate.toml
callboard import april.json | labelled Verdict Warning Note Assumed Skipped
grep '^#' imported/estate.toml | sed 1d
callboard validate imported/estate.toml | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node, 2 roles and 1 resource
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 role
#> Warning  estate.toml:21: resource `Data` is now a comment, because after this import no role is named `App`
#> # [[resource]]
#> # name = "Data"
#> # online-time = "40s"
#> # type = "Physical Disk"
#> # group = "App"
#> # unknown = ["depends-on", "possible-owners", "restart-action", "state", "volumes"]
#> # Comments on things that the exports no longer have:
#> # name = "App" # until April
#> 1 WARNING  in imported/estate.toml

## A folder is not shared by clusters without names, and a file of no known format does not count as imported
# Tier: thorough
printf 'Name,Id,State\nP1,1,Up\nP2,2,Up\n' > prod.csv
sed 's/P/T/' prod.csv > test.csv
callboard import prod.csv | head -1
callboard import test.csv
echo 'Dear Jo' > mail.txt
callboard import mail.txt | tail -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
#> error: nothing was imported: the files describe a cluster with T1, T2, but the folder holds one with P1, P2; choose another folder with -o
#> [exit 2]
#> [exit 2]
