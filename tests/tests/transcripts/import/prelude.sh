# What the cases of this folder share.

hide_written_files

# A file of collect.ps1. Takes the node, the day, the keys of the SSIS file, the drive letter and further resources.
collected() {
    cat <<END
{ "schema": "collected/1", "computer": [{ "Name": "$1", "Time": "$2T10:00:00Z" }],
  "nodes": [{ "Name": "N1", "Id": "1" }, { "Name": "N2", "Id": "2" }],
  "resources": [{ "Name": "Disk", "State": "Online", "OwnerGroup": "ETL", "OwnerNode": "$1", "ResourceType": "Physical Disk" }$5],
  "volumes": [{ "Resource": "Disk", "Path": "$4:" }],
  "ssis_files": [{ "Path": "$4:\\\\ssis.xml", $3 }] }
END
}
