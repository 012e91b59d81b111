# Every case begins with a sound cluster, and spoils it.
take tests/fixtures/ssis-shop/estate.toml tests/fixtures/ssis-shop/shared.xml tests/fixtures/ssis-shop/node.reg

edit() { sed -i "$@" estate.toml; }
problems() { callboard report estate.toml | labelled Verdict Problem Cause "$@"; }
verdict() { callboard "$@" | labelled Verdict; }

without_folder() { sed -i '/FileSystemFolder/d' shared.xml && edit 's/"Daily"//'; }
without_resource() { edit '/name = "SSIS"/d; /^checkpoint/d; s/Manual/Automatic/'; }
with_local_entry() { sed -i 's/P:\\\\SSIS/C:\\\\Program Files\\\\Microsoft SQL Server\\\\150\\\\DTS\\\\Binn/' node.reg; }

# Adds a line to the table of NODE2, which is the last.
on_node2() { printf '%s\n' "$1" >> estate.toml; }

# Grants rights on the package folder to a group, and adds a client who is in it: `grant 'CORP\\Etl' '"Modify"'`.
grant() {
    edit "s/\"Daily\"\]/&, grant = [{ to = '$1', rights = [$2] }]/"
    edit "1a client = [{ name = 'PC', user = 'ops@corp.example', groups = ['$1'] }]"
}
