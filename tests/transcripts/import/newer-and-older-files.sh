# Files of collect.ps1 from different days: what has changed or gone since is as the newest says.

## Files that people described stay when the export finds one missing
printf 'Name,State,OwnerGroup,ResourceType\nDisk,Online,ETL,Physical Disk\n' > resources.csv
callboard import resources.csv | head -1
printf '\n[[resource.file]]\npath = "S:\\\\mine.dtsx"\n' >> imported/estate.toml
collected N1 2026-04-01 '"Exists": "False"' S > n1.json
callboard import n1.json | labelled Warning
grep -e mine -e '^file' imported/estate.toml
#> IMPORTED, WITH GAPS  a cluster: 1 role and 1 resource
#> path = "S:\\mine.dtsx"

## An older file of collect.ps1 does not undo a newer one
collected N1 2026-03-01 '"Exists": "False"' S ', { "Name": "Removed", "OwnerGroup": "ETL" }' > march.json
collected N2 2026-04-01 '"Exists": "False"' S ', { "Name": "Added", "OwnerGroup": "ETL" }' > april.json
callboard import march.json april.json -o together | labelled Warning; grep -e Removed -e Added together/estate.toml
callboard import april.json -o again | head -1
callboard import march.json -o again | labelled Warning; grep -e Removed -e Added -e ^owner-node again/estate.toml
#> Warning  march.json:3: `owner-node` of `ETL` is "N1" here, but "N2" at april.json:3, which the estate has
#>          march.json:3: `Removed` is left out, because a newer file does not have it
#> name = "Added"
#> text = "`Removed` is left out, because a newer file does not have it"
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 1 role and 2 resources
#> Warning  march.json:1: this file is older than one that was imported before, and replaces its values; import both together
#> owner-node = "N1"
#> name = "Removed"

## Of two copies of a file on a clustered disk, the newest counts
# Tier: thorough
collected N1 2026-03-01 '"Exists": "True", "Content": "<old/>"' S > march.json
collected N2 2026-04-01 '"Exists": "True", "Content": "<new/>"' S > april.json
callboard import march.json april.json -o together | labelled Warning; cat together/files/* && echo
callboard import march.json -o again | head -1; callboard import april.json -o again | labelled Warning; cat again/files/* && echo
collected N2 2026-04-01 '"Exists": "False"' S > deleted.json
callboard import march.json deleted.json -o deleted | head -1; grep -e '^looked-for ' -e ^from deleted/estate.toml
#> Warning  march.json:3: `owner-node` of `ETL` is "N1" here, but "N2" at april.json:3, which the estate has
#>          march.json:5: `S:\ssis.xml` is not the same here as at april.json:5, which the estate follows
#> <new/>
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 1 role and 1 resource
#> Warning  march.json:5: `S:\ssis.xml` is not the same here as at april.json:5, which the estate follows
#> <new/>
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 1 role and 1 resource
#> looked-for = ['S:\ssis.xml']

## A drive letter or a site that has gone in a new file of collect.ps1 goes from the estate
# Tier: thorough
collected N1 2026-03-01 '"Exists": "True", "Content": "<a/>"' S > march.json
collected N1 2026-04-01 '"Exists": "True", "Content": "<a/>"' T > april.json
callboard import march.json | head -1; callboard import april.json | labelled Warning
grep -e ^volumes -e ^path imported/estate.toml
site() { echo '{ "schema": "collected/1", "nodes": [{ "Name": "N1", "Id": "1" }], "fault_domains": [
  { "Name": "N1", "Type": "Node", "ParentName": "'$1'" }, { "Name": "Paris", "Type": "Site", "ParentName": "" }] }'; }
site Paris > in.json; site '' > out.json
callboard import in.json -o site | head -1; callboard import out.json -o site | labelled Warning; grep ^site site/estate.toml
#> IMPORTED, WITH GAPS  a cluster: 2 nodes, 1 role and 1 resource
#> volumes = ["T:"]
#> path = 'T:\ssis.xml'
#> IMPORTED, WITH GAPS  a cluster: 1 node
