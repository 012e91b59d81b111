# Where `import` puts the registry of a node, the configuration files of SSIS and their folders.

## The registry of a node is written again key by key, with its default values, texts and numbers
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\n' > nodes.csv
cat > N1.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="S:\\SSIS\\MsDtsSrvr.ini.xml"

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\Setup]
"Edition"="\"Standard\""
"SP"=dword:0000001a
END
callboard import nodes.csv N1.reg | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
sed -n '/^\[\[node/,$p' imported/estate.toml
#> [[node]]
#> name = "N1"
#> node-id = 1
#> registry = "files/of-n1.reg"
#> unknown = ["file", "node-weight", "service"]
#>
#> [[node]]
#> name = "N2"
#> node-id = 2
#> unknown = ["node-weight", "service"]
iconv -f UTF-16 -t UTF-8 imported/files/of-n1.reg | tr -d '\r'
#> Windows Registry Editor Version 5.00
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
#> @="S:\\SSIS\\MsDtsSrvr.ini.xml"
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\Setup]
#> "Edition"="\"Standard\""
#> "SP"=dword:0000001a

## A node on which collect.ps1 found no entry of SSIS has an empty registry, and not an unknown one
# Tier: thorough
cat > n1.json <<'END'
{ "schema": "collected/1",
  "nodes": [{ "Name": "SQL_N1", "Id": "1" }, { "Name": "SQL_N2", "Id": "2" }],
  "computer": [{ "Name": "SQL_N1" }],
  "services": [],
  "ssis_registry": [] }
END
callboard import n1.json | head -1
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
sed -n '/^\[\[node/,$p' imported/estate.toml
#> [[node]]
#> name = "SQL_N1"
#> node-id = 1
#> registry = "files/of-sql-n1.reg"
#> unknown = ["file", "node-weight", "state"]
#>
#> [[node]]
#> name = "SQL_N2"
#> node-id = 2
#> unknown = ["node-weight", "service", "state"]
iconv -f UTF-16 -t UTF-8 imported/files/* | tr -d '\r'
#> Windows Registry Editor Version 5.00

## A registry export belongs to the node that it or its folder is named after, or else to that of --node
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\n' > nodes.csv
mkdir -p N2/old
cat > ssis.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="S:\\SSIS\\MsDtsSrvr.ini.xml"
END
for name in N1_ssis.reg N2/ssis.reg N2/old/ssis.reg ssis_2.reg; do cp ssis.reg $name; done
owner() { rm -rf imported; callboard import nodes.csv "$@" | labelled Warning; grep ^registry imported/estate.toml; }
owner N1_ssis.reg --node N2
#> registry = "files/of-n1.reg"
owner N2/ssis.reg
#> registry = "files/of-n2.reg"
owner ssis.reg --node N2
#> registry = "files/of-n2.reg"
owner N2/old/ssis.reg
#> Warning  N2/old/ssis.reg:1: the file does not say which node it is from; name it after the node, or add --node NAME
# The id of a node is not its name.
owner ssis_2.reg
#> Warning  ssis_2.reg:1: the file does not say which node it is from; name it after the node, or add --node NAME

## A file belongs to the disk with the longest path above it, and each copy gets a name of its own
cat > n1.json <<'END'
{ "schema": "collected/1",
  "computer": [{ "Name": "N1" }],
  "resources": [
    { "Name": "Data", "OwnerGroup": "ETL", "ResourceType": "Physical Disk" },
    { "Name": "Mounted", "OwnerGroup": "ETL", "ResourceType": "Physical Disk" },
    { "Name": "SSIS", "OwnerGroup": "ETL", "ResourceType": "Generic Service", "ServiceName": "MsDtsServer150" }],
  "volumes": [{ "Resource": "Data", "Path": "S:" }, { "Resource": "Mounted", "Path": "S:\\Mount" }],
  "ssis_files": [
    { "Path": "S:\\140\\MsDtsSrvr.ini.xml", "Exists": "True", "Content": "<first/>\n" },
    { "Path": "S:\\150\\MsDtsSrvr.ini.xml", "Exists": "True", "Content": "<second/>\n" },
    { "Path": "S:\\Mount\\MsDtsSrvr.ini.xml", "Exists": "True", "Content": "<third/>\n" },
    { "Path": "D:\\SSIS\\MsDtsSrvr.ini.xml", "Exists": "True", "Content": "<local/>\n" }] }
END
callboard import n1.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node, 1 role and 3 resources
grep -E '^(sql-server|name|path|from) ' imported/estate.toml
#> sql-server = "2019"
#> name = "N1"
#> path = 'D:\SSIS\MsDtsSrvr.ini.xml'
#> from = "files/of-n1.ini.xml"
#> name = "ETL"
#> name = "Data"
#> path = 'S:\140\MsDtsSrvr.ini.xml'
#> from = "files/of-data.ini.xml"
#> path = 'S:\150\MsDtsSrvr.ini.xml'
#> from = "files/of-data.2.ini.xml"
#> name = "Mounted"
#> path = 'S:\Mount\MsDtsSrvr.ini.xml'
#> from = "files/of-mounted.ini.xml"
#> name = "SSIS"
grep . imported/files/*
#> imported/files/of-data.2.ini.xml:<second/>
#> imported/files/of-data.ini.xml:<first/>
#> imported/files/of-mounted.ini.xml:<third/>
#> imported/files/of-n1.ini.xml:<local/>

## Only C: is surely a node's own drive while a clustered disk may have any other letter
# Tier: thorough
collected() {
    cat <<END
{ "schema": "collected/1",
  "computer": [{ "Name": "N1" }],
  "nodes": [{ "Name": "N1", "Id": "1" }], $1
  "ssis_files": [{ "Path": "C:\\\\SSIS", "Exists": "True" }, { "Path": "D:\\\\SSIS", "Exists": "True" }] }
END
}
collected '' > no-resources.json
collected '"resources": [{ "Name": "Offline Disk", "OwnerGroup": "ETL", "ResourceType": "Physical Disk" },
    { "Name": "Name", "OwnerGroup": "ETL", "ResourceType": "Network Name" }],' > no-letter.json
for name in no-resources no-letter; do
    callboard import $name.json -o $name | labelled Warning
    grep -B1 ^path $name/estate.toml
done
#> Warning  no-resources.json:4: no file says on which node or disk `D:\SSIS` lies; run collect.ps1 on the node that owns SSIS
#> [[node.folder]]
#> path = 'C:\SSIS'
#> Warning  no-letter.json:5: no file says on which node or disk `D:\SSIS` lies; run collect.ps1 on the node that owns SSIS
#> [[node.folder]]
#> path = 'C:\SSIS'

## A file that is not found is missing only if the node could have seen it
# Tier: thorough
cat > n1.json <<'END'
{ "schema": "collected/1",
  "computer": [{ "Name": "N1" }],
  "resources": [
    { "Name": "Here", "State": "Online", "OwnerGroup": "A", "OwnerNode": "N1", "ResourceType": "Physical Disk" },
    { "Name": "Offline", "State": "Offline", "OwnerGroup": "A", "OwnerNode": "N1", "ResourceType": "Physical Disk" },
    { "Name": "There", "State": "Online", "OwnerGroup": "B", "OwnerNode": "N2", "ResourceType": "Physical Disk" }],
  "volumes": [
    { "Resource": "Here", "Path": "H:" }, { "Resource": "Offline", "Path": "O:" }, { "Resource": "There", "Path": "T:" }],
  "ssis_files": [
    { "Path": "C:\\MsDtsSrvr.ini.xml", "Exists": "False" },
    { "Path": "H:\\MsDtsSrvr.ini.xml", "Exists": "False" },
    { "Path": "O:\\MsDtsSrvr.ini.xml", "Exists": "False" },
    { "Path": "T:\\MsDtsSrvr.ini.xml", "Exists": "False" }] }
END
callboard import n1.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 2 roles and 3 resources
grep -E '^(name|looked-for) ' imported/estate.toml
#> name = "N1"
#> looked-for = ['C:\MsDtsSrvr.ini.xml']
#> name = "N2"
#> name = "A"
#> name = "B"
#> name = "Here"
#> looked-for = ['H:\MsDtsSrvr.ini.xml']
#> name = "Offline"
#> name = "There"

## Files on a share or a Cluster Shared Volume are written once, however many nodes saw them
cat > n1.json <<'END'
{ "schema": "collected/1",
  "computer": [{ "Name": "N1" }],
  "nodes": [{ "Name": "N1", "Id": "1" }, { "Name": "N2", "Id": "2" }],
  "ssis_files": [
    { "Path": "\\\\FS1\\etl\\SSIS\\MsDtsSrvr.ini.xml", "Exists": "True", "Content": "<shared/>" },
    { "Path": "C:\\ClusterStorage\\Volume1\\SSIS\\Packages", "Exists": "True" }] }
END
sed '/computer/s/N1/N2/' n1.json > n2.json
callboard import n1.json n2.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 2 nodes
grep -m1 ^unknown imported/estate.toml
#> unknown = ["checkpoint", "directory", "network", "resource", "share", "windows-server"]
sed -n '/^\[\[share/,$p' imported/estate.toml
#> [[share]]
#> path = '\\fs1\etl'
#>
#> [[share.file]]
#> path = '\\FS1\etl\SSIS\MsDtsSrvr.ini.xml'
#> from = "files/of---fs1-etl.ini.xml"
#>
#> [[share]]
#> path = 'c:\clusterstorage\volume1'
#>
#> [[share.folder]]
#> path = 'C:\ClusterStorage\Volume1\SSIS\Packages'

## The permissions of a folder are written unless one denies, and a file whose content was not read is no folder
cat > n1.json <<'END'
{ "schema": "collected/1",
  "computer": [{ "Name": "N1" }],
  "nodes": [{ "Name": "N1", "Id": "1" }],
  "ssis_files": [
    { "Path": "C:\\Open", "Exists": "True",
      "Rights": "Allow CREATOR OWNER: 268435456\nAllow CORP\\ETL: Modify, Synchronize\nAllow CORP\\Audit: Synchronize" },
    { "Path": "C:\\Open\\MsDtsSrvr.ini.XML", "Exists": "True", "Content": "" },
    { "Path": "C:\\Shut", "Exists": "True", "Rights": "Allow CORP\\ETL: Read\nDeny CORP\\Interns: Read" }] }
END
callboard import n1.json --show not-understood | grep '^  [^ ]'
#>   n1.json:8: the permissions of `C:\Shut`, which deny somebody
sed -n '/^\[\[node.f/,$p' imported/estate.toml
#> [[node.folder]]
#> path = 'C:\Open'
#>
#> [[node.folder.grant]]
#> to = 'CORP\ETL'
#> rights = ["Modify"]
#>
#> [[node.folder.grant]]
#> to = "CREATOR OWNER"
#> rights = ["Full Control"]
#>
#> [[node.folder]]
#> path = 'C:\Shut'

## A configuration file by itself lies where the registry of its node says, or where all registries agree
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\nN2,2,Up\nN3,3,Up\n' > nodes.csv
registry() {
    printf '%s\n' 'Windows Registry Editor Version 5.00' \
        '[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]' "@=\"$2\"" \
        '[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\Setup]' '"Edition"="Standard"' > "$1.reg"
}
registry N1 '\\\\FS1\\etl\\MsDtsSrvr.ini.xml'
registry N2 '\\\\FS1\\etl\\MsDtsSrvr.ini.xml'
registry N3 'C:\\SSIS\\MsDtsSrvr.ini.xml'
echo '<DtsServiceConfiguration/>' > MsDtsSrvr.ini.xml
place() {
    rm -rf imported
    callboard import nodes.csv MsDtsSrvr.ini.xml "$@" | labelled Warning
    grep -B1 '^path.*xml' imported/estate.toml
}
place N1.reg N2.reg
#> [[share.file]]
#> path = '\\FS1\etl\MsDtsSrvr.ini.xml'
place N1.reg N2.reg N3.reg
#> Warning  MsDtsSrvr.ini.xml:1: no file says on which node or disk `MsDtsSrvr.ini.xml` lies; run collect.ps1 on the node that owns SSIS
place N1.reg N2.reg N3.reg --node N3
#> [[node.file]]
#> path = 'C:\SSIS\MsDtsSrvr.ini.xml'
# Every node has a drive C:.
place N3.reg
#> Warning  MsDtsSrvr.ini.xml:1: no file says on which node or disk `MsDtsSrvr.ini.xml` lies; run collect.ps1 on the node that owns SSIS

## The name of a copy has at most 60 characters of the name of its disk
# Tier: thorough
cat > n1.json <<'END'
{ "schema": "collected/1",
  "resources": [{ "Name": "Packages and configuration of the nightly loads for Europe and Africa",
    "OwnerGroup": "ETL", "ResourceType": "Physical Disk" }],
  "volumes": [{ "Resource": "Packages and configuration of the nightly loads for Europe and Africa", "Path": "S:" }],
  "ssis_files": [{ "Path": "S:\\MsDtsSrvr.ini.xml", "Exists": "True", "Content": "<first/>" }] }
END
callboard import n1.json | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 role and 1 resource
ls imported/files
#> of-packages-and-configuration-of-the-nightly-loads-for-europe-a.ini.xml
