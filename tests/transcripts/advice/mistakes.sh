# The fix for one mistake in a working SSIS cluster makes it work again.

## A reversed dependency is turned around
# Tier: thorough
finance -e 's/\["FINSQL", "Data Disk"\]/["FINSQL", "Data Disk", "SSIS"]/; s/\["SQL Server", "ETL Disk"\]/["ETL Disk"]/'
callboard plan estate.toml --change fix | labelled Table
callboard plan estate.toml --change fix | labelled Verdict Exit
fixed; dependencies 'SQL Server'; dependencies SSIS
#> #  STEP                                                        HOW     INTERRUPTS  ROLLBACK
#> 1  Set the dependencies of SQL Server to Data Disk and FINSQL  script  -           back to Data Disk and FINSQL and SSIS
#> 2  Set the dependencies of SSIS to ETL Disk and SQL Server     script  -           back to ETL Disk
#> READY  2 steps, no outage, takes about 2 s, can be rolled back
#> NOTHING TO FIX
#> ["FINSQL", "Data Disk"]
#> ["ETL Disk", "SQL Server"]

## So is that of a name on its address
# Tier: thorough
finance -e 's/"192.0.2.50"/&, depends-on = "[FINSQL]"/; s/, depends-on = \["SQL IP"\]//'
fixed; dependencies 'SQL IP'; dependencies FINSQL
#> NOTHING TO FIX
#> ""
#> ["SQL IP"]

## An or becomes an and, which Windows accepts
# Tier: thorough
finance -e 's/\["SQL Server", "ETL Disk"\]/"[SQL Server] or [ETL Disk]"/'
callboard plan estate.toml --change fix | labelled Verdict Exit
fixed; dependencies SSIS
#> READY  1 step, no outage, takes about 1 s, can be rolled back
#> NOTHING TO FIX
#> "[SQL Server] and [ETL Disk]"

## The checkpoint shows that a resource with any wrong service name is SSIS
# Tier: thorough
finance -e 's/service-name = "MsDtsServer150"/service-name = "SSIS"/'
callboard plan estate.toml --change fix | labelled Table
fixed
#> #  STEP                                       HOW     INTERRUPTS  ROLLBACK
#> 1  Set ServiceName of SSIS to MsDtsServer150  script  -           back to SSIS
#> 2  Remove the registry checkpoint of SSIS     script  -           add it again
#> 3  Add a registry checkpoint to SSIS          script  -           remove it
#> 4  Bring SSIS online                          script  -           stop it
#> NOTHING TO FIX

## It shows the version too, beside another clustered SSIS
# Tier: thorough
finance -e 's/{ name = "MsDtsServer150", start-type = "Manual" }/&, { name = "MsDtsServer130", start-type = "Manual" }/' \
    -e 's/^sql-server = .*/sql-server = "2016"/' \
    -e '/{ name = "SSIS",/{p; s/"SSIS"/"SSIS 2016"/; s/150/130/}'
sed -i '/{ name = "SSIS",/s/"MsDtsServer150"/"MsDtsServer", state = "Failed"/' estate.toml
callboard validate estate.toml --only SSIS009,SSIS023 | labelled Error Warning
#> Error    SSIS009 estate.toml:16: the SSIS resource has the service name `MsDtsServer`, but the service of this version is `MsDtsServer150`

## The release of the database engine does not overrule the SSIS that is installed
# Tier: thorough
finance -e 's/^sql-server = .*/sql-server = "2017"/'
fixed; grep -o 'service-name = [^,]*' estate.toml
#> NOTHING TO FIX
#> service-name = "MsDtsServer150"

## The node whose path leads to a file is the model for the other
# Tier: thorough
finance -e '/name = "N1"/s/ssis.reg/n1.reg/'
sed 's/MsDtsSrvr/MsDtSrvr/' ssis.reg > n1.reg
fixed; grep -h '^@' n1.reg ssis.reg
#> NOTHING TO FIX
#> @="E:\\SSIS\\MsDtsSrvr.ini.xml"
#> @="E:\\SSIS\\MsDtsSrvr.ini.xml"

## The only msdb folder loses its typo, and gets no second one
# Tier: thorough
finance; sed -i 's/>FINSQL</>FINSQ</' MsDtsSrvr.ini.xml
callboard plan estate.toml --change fix | labelled Verdict 'To do' Try Exit
fixed; grep -o '<ServerName>[^<]*' MsDtsSrvr.ini.xml
#> READY  3 steps, with an outage, takes about 8 s, can be rolled back
#> To do    Before you start, if a server FINSQ exists, copy the packages in msdb of FINSQ to msdb of FINSQL, with dtutil /COPY, because SSIS will no longer show them.
#>          First pause the SSIS jobs, and let running packages finish. SSIS stops in step 1, which cancels them.
#>          At the end, resume the SSIS jobs.
#> NOTHING TO FIX
#> <ServerName>FINSQL

## A package folder that its share lacks is a problem
finance -e "\$a share = [{ path = '\\\\\\\\NAS\\\\etl', folder = [{ path = '\\\\\\\\NAS\\\\etl\\\\Packages', packages = ['Load'] }] }]"
sed -i 's/E:\\Packages/\\\\NAS\\etl\\Pakages/' MsDtsSrvr.ini.xml
callboard validate estate.toml --only SSIS013 | labelled Error Exit
#> Error    SSIS013 MsDtsSrvr.ini.xml:4: the package folder `\\NAS\etl\Pakages` does not exist on its share
#> [exit 1]

## The dependency on a disk with databases is planned
# Tier: thorough
finance -e "s/\[\"FINSQL\", \"Data Disk\"\]/&, data-folders = ['D:\\\\Data', 'E:\\\\Logs']/"
callboard report estate.toml -o page.html | labelled Verdict Problem Fix Try
callboard plan estate.toml --change fix | labelled Verdict Table Exit
#> FIX NEEDED  "estate" has 1 problem
#> Problem      "SQL Server" lacks a dependency: databases on the disk "ETL Disk" can come up RECOVERY_PENDING, because SQL Server does not wait for that disk (CLU067)
#> Fix          make SQL Server depend on the disk "ETL Disk":
#>                Get-ClusterResource -Name 'SQL Server' | Add-ClusterResourceDependency -Provider 'ETL Disk'
#>              this resolves it, and causes no new problem (simulated)
#> READY  1 step, no outage, takes about 1 s, can be rolled back
#> #  STEP                                                                    HOW     INTERRUPTS  ROLLBACK
#> 1  Set the dependencies of SQL Server to Data Disk and ETL Disk and FI...  script  -           back to Data Disk and FINSQL

## hop fails where SSIS cannot start, although its role then returns
# Tier: thorough
finance -e '/name = "N2"/s/"Manual"/"Disabled"/; s/, restart-action = 1//'
callboard hop estate.toml --fail-on broken | labelled Verdict Exit
#> FAILS AFTER A FAILOVER  client Desk can manage packages in msdb of FINSQL today, but not with Finance on N2 (not reachable)
#> [exit 1]

## A partner that is only stopped is not replaced by the asynchronous replica
# Tier: thorough
cat > stopped.toml <<'END'
windows-server = "2022"
sql-server = "2022"
quorum.quorum-resource = "Witness"
node = [{ name = "N1" }, { name = "N2", service = [{ name = "MSSQLSERVER", stopped = true }] }, { name = "REPORTS" }]
group = [{ name = "Cluster Group", owner-node = "N1" }, { name = "Shop", owner-node = "N1" }]
resource = [
    { name = "Witness", type = "File Share Witness", group = "Cluster Group" },
    { name = "Shop", type = "SQL Server Availability Group", group = "Shop", databases = ["Orders"] },
]
replica = [
    { availability-group = "Shop", replica-server-name = "N1", product-version = "16.0.4165.4", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
    { availability-group = "Shop", replica-server-name = "N2", availability-mode = "SYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
    { availability-group = "Shop", replica-server-name = "REPORTS", availability-mode = "ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL" },
]
END
callboard plan stopped.toml --change fix | labelled Verdict Fix
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#> Fix      manual step: start N2, and check that all replicas have the same major version; then set replica N1 of Shop to automatic failover; then set replica N2 of Shop to automatic failover
#>          with this fix, Shop recovers automatically in about 25 s, once nothing else is broken (simulated)
sed 's/service = \[[^]]*\]/state = "Down"/' stopped.toml > down.toml
callboard plan down.toml --change fix | labelled Verdict Fix
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#> Fix      manual step: start N2, and check that all replicas have the same major version; then set replica N1 of Shop to automatic failover; then set replica N2 of Shop to automatic failover
#>          with this fix, Shop recovers automatically in about 25 s, once nothing else is broken (simulated)
