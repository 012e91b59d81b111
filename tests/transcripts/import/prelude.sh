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

# Puts the results of two replicas into a folder. N2 lacks the login billing_app.
pair() { mkdir "$1" && cp "$PROJECT/tests/fixtures/replicas/pair-n1.txt" "$1/n1.txt" && cp "$PROJECT/tests/fixtures/replicas/pair-n2.txt" "$1/n2.txt"; }

# Adds that login to the result of N2, with this name.
with_login() { sed "/HAS_LOGIN.*shop_app/i N2\tHAS_LOGIN\tenabled\t0xF05EF2F966F57AB2A57ECB4F69976CCA\t${1:-billing_app}"; }

# Imports into `prod`, and prints the warnings and the differences between the replicas.
compare() {
    callboard import "$@" -o prod | labelled Warning Exit
    sed -n '/^\[\[server-object/,/^$/p' prod/estate.toml | grep -E '^(name|needed|unknown|[a-z]+-on) ' || echo 'no difference'
}

# Puts the result of a primary into the folder `respelled`. N3 is 40 minutes behind. The argument is the new spelling of
# `last_commit`, with \1 to \6 for the year to the second.
respelled() {
    mkdir -p respelled
    sed -E "s/([0-9]{4})-([0-9]{2})-([0-9]{2})T([0-9]{2}):([0-9]{2}):([0-9]{2})\t/$1\t/" "$PROJECT/tests/fixtures/replicas/late-n1.txt" > respelled/n1.txt
}
