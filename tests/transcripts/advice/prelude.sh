# What the cases about advice share.

# Prints only the advice of an answer.
to_do() { callboard "$@" | labelled Recover Try Or Fix 'To do'; }

# Two synchronous replicas and the witness in one site, and an asynchronous replica without a vote in another.
two_sites() {
cat > sites.toml <<'END'
windows-server = "2022"
quorum = { quorum-resource = "Witness" }
node = [{ name = "A1", site = "Main" }, { name = "A2", site = "Main" }, { name = "DR1", site = "DR", node-weight = 0 }]
share = [{ path = '\\FS1\wit', site = "Main" }]
group = [{ name = "Cluster Group", owner-node = "A1" }, { name = "AG1", owner-node = "A1" }]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group", share-path = '\\FS1\wit' },
    { name = "AG1", type = "SQL Server Availability Group", group = "AG1", databases = ["Shop"] },
]
replica = [
    { availability-group = "AG1", replica-server-name = "A1", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC" },
    { availability-group = "AG1", replica-server-name = "A2", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC" },
    { availability-group = "AG1", replica-server-name = "DR1", availability-mode = "ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
]
END
}

# The primary is a failover cluster instance on N1 and N2.
clustered_primary() {
cat > hr.toml <<'END'
windows-server = "2022"
node = [{ name = "N1" }, { name = "N2" }, { name = "DR1" }]
group = [{ name = "HR", owner-node = "N1" }, { name = "AG1", owner-node = "N1" }]
resource = [
    { name = "HR IP", type = "IP Address", group = "HR", address = "192.0.2.31" },
    { name = "HR Name", type = "Network Name", group = "HR", dns-name = "VHR", depends-on = ["HR IP"] },
    { name = "HR SQL", type = "SQL Server", group = "HR", instance-name = "HR", virtual-server-name = "VHR", depends-on = ["HR Name"], possible-owners = ["N1", "N2"] },
    { name = "AG1", type = "SQL Server Availability Group", group = "AG1", databases = ["Staff"] },
]
replica = [
    { availability-group = "AG1", replica-server-name = 'VHR\HR', availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
    { availability-group = "AG1", replica-server-name = "DR1", availability-mode = "ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
]
END
}

# Copies a working SSIS cluster here, and edits its estate by these arguments of sed.
finance() { take tests/fixtures/finance/MsDtsSrvr.ini.xml tests/fixtures/finance/ssis.reg; sed -e '' "$@" "$PROJECT/tests/fixtures/finance/estate.toml" > estate.toml; }

# Moves the file and the packages of `finance` to a share.
on_share() {
    finance -e 's/, file = .*\] },/ },/' "$@"
    sed -i 's/E:/\\\\NAS\\etl/' MsDtsSrvr.ini.xml && sed -i 's/E:/\\\\\\\\NAS\\\\etl/' ssis.reg
    printf '%s\n' "share = [{ path = '\\\\NAS\\etl', file = [{ path = '\\\\NAS\\etl\\SSIS\\MsDtsSrvr.ini.xml', from = 'MsDtsSrvr.ini.xml' }], folder = [{ path = '\\\\NAS\\etl\\Packages', packages = ['Ledger'] }] }]" >> estate.toml
}

# Adds SSIS 2016 with its own file and folder on E:.
with_2016() {
    finance -e 's/{ name = "MsDtsServer150", start-type = "Manual" }/{ name = "MsDtsServer130", start-type = "Manual" }, &/' \
        -e "s/file = \[/&{ path = 'E:\\\\Old\\\\MsDtsSrvr.ini.xml', from = 'old.xml' }, /; s/folder = \[/&{ path = 'E:\\\\Legacy', packages = ['Tax'] }, /" \
        -e '/{ name = "SSIS",/{p; s/"SSIS"/"SSIS 2016"/; s/150/130/}' -e '/^checkpoint/s/\[\(.*\)150\(.*\)\]/[\1150\2, \1130\2]/; /^checkpoint/s/"SSIS"/"SSIS 2016"/2'
    sed 's/Packages/Legacy/' MsDtsSrvr.ini.xml > old.xml
    sed -n '2,$ { s/150/130/; s/E:\\\\SSIS/E:\\\\Old/; p }' ssis.reg > old.reg && cat old.reg >> ssis.reg
}

# Gives SSIS and its disk the role ETL.
own_role() {
    finance -e '/^group/s/\]$/, { name = "ETL", owner-node = "N2" }]/' -e '/name = "\(ETL Disk\|SSIS\)",/s/"Finance"/"ETL"/' \
        -e '/name = "\(SQL IP\|FINSQL\)",/{p; s/Finance/ETL/; s/SQL IP/ETL IP/; s/FINSQL/FINETL/; s/\.50/.51/}' -e 's/\["SQL Server", "ETL Disk"\]/["FINETL", "ETL Disk"]/'
}

# Prints the verdict and the step titles of a plan.
plan_steps() { callboard plan estate.toml "$@" | labelled Verdict Table Exit | sed 's/   *\(script\|manual\|HOW\).*//'; }

# Prints the package folders that the configuration files list after a plan.
store_paths() { callboard plan estate.toml "$@" --format json | sed -n '/"desired": {/,/^    }/p' | grep -o '<StorePath>[^<]*' | sort -u; }

# Runs each command that `compare` offers.
follow_compare() {
    callboard compare "$1" | labelled Next | tee next.txt
    sed -n 's/^ *callboard /callboard /p' next.txt | while read -r command; do eval "$command" | sed -n '1s/  .*//p'; done
}

# Applies the automatic fixes, and prints the first word of the report that follows.
fixed() { callboard validate estate.toml --suggest --write > /dev/null; callboard report estate.toml -o page.html | sed -n '1s/  .*//p'; }

# Prints the dependencies of a resource.
dependencies() { sed -n "s/^ *{ name = \"$1\".*depends-on = \(\[[^]]*\]\|\"[^\"]*\"\).*/\1/p" estate.toml; }

# Three replicas behind a listener run under their own accounts. That of N1 holds the listener's SPN.
own_accounts() {
cat > estate.toml <<'END'
windows-server = "2022"
directory.domain = "corp.example"
directory.account = [
    { name = "sql1", service-principal-name = ["MSSQLSvc/N1.corp.example:1433", "MSSQLSvc/LSN.corp.example:1433"] },
    { name = "sql2", service-principal-name = ["MSSQLSvc/N2.corp.example:1433"] },
    { name = "sql3", service-principal-name = ["MSSQLSvc/N3.corp.example:1433"] },
]
node = [{ name = "N1" }, { name = "N2" }, { name = "N3" }]
group = [{ name = "AG1", owner-node = "N1" }]
resource = [
    { name = "IP", type = "IP Address", group = "AG1" },
    { name = "LSN", type = "Network Name", group = "AG1", depends-on = ["IP"] },
    { name = "AG1", type = "SQL Server Availability Group", group = "AG1", depends-on = ["LSN"], databases = ["Shop"] },
]
replica = [
    { availability-group = "AG1", replica-server-name = "N1", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC", account = 'CORP\sql1' },
    { availability-group = "AG1", replica-server-name = "N2", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "AUTOMATIC", account = 'CORP\sql2' },
    { availability-group = "AG1", replica-server-name = "N3", availability-mode = "ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL", account = 'CORP\sql3' },
]
END
}

# Gives `finance` a checkpoint that has saved the path of Setup.
stale_checkpoint() {
    finance -e '/^checkpoint/s/ }\]/, copy = "saved.reg" }]/' "$@"
    sed 's/E:\\\\SSIS/C:\\\\Program Files\\\\Microsoft SQL Server\\\\150\\\\DTS\\\\Binn/' ssis.reg > saved.reg
}

# Adds the role HR on N2, with an instance and SSIS 2016 of its own. Its file is H:\hr.xml.
with_hr() {
    finance -e 's/{ name = "MsDtsServer150", start-type = "Manual" }/{ name = "MsDtsServer130", start-type = "Manual" }, &/' \
        -e '/^group/s/\]$/, { name = "HR", owner-node = "N2" }]/' -e '/^client/d' \
        -e '/name = "\(SQL IP\|FINSQL\)",/{p; s/Finance/HR/; s/SQL IP/HR IP/; s/FINSQL/HRSQL/; s/\.50/.51/}' \
        -e '/name = "ETL Disk"/{p; s/ETL Disk/HR Disk/; s/Finance/HR/; s/SSIS.MsDtsSrvr.ini/hr/; s/MsDtsSrvr.ini/hr/; s/E:/H:/g; s/Ledger/Pay/}' \
        -e '/name = "SQL Server"/{p; s/"SQL Server"/"SQL Server (HR)"/; s/Finance/HR/; s/FINSQL/HRSQL/; s/Data Disk/HR Disk/}' \
        -e '/{ name = "SSIS",/{p; s/"SSIS"/"HR SSIS"/; s/Finance/HR/; s/150/130/; s/"SQL Server", "ETL Disk"/"SQL Server (HR)", "HR Disk"/}' \
        -e '/^checkpoint/s/\[\(.*\)150\(.*\)\]/[\1150\2, \1130\2]/; /^checkpoint/s/"SSIS"/"HR SSIS"/2'
    sed 's/FINSQL/HRSQL\\HR/; s/E:/H:/' MsDtsSrvr.ini.xml > hr.xml
    sed -n '2,$ { s/150/130/; s/^@=.*/@="H:\\\\hr.xml"/; p }' ssis.reg > hr.reg && cat hr.reg >> ssis.reg
}
