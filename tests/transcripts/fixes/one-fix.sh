## A fix that is one statement comes with it, in `report` and in `validate`
# Tier: thorough
trio
sed -i '/"N2", failover/s/AUTOMATIC/MANUAL/' e.toml
callboard report e.toml | labelled Fix Try
callboard validate e.toml | labelled Fix Try
#> Fix          set replica N2 of Sales to automatic failover:
#>                ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'N2' WITH (FAILOVER_MODE = AUTOMATIC) -- Run on N1.
#>              with this fix, Sales recovers automatically in about 25 s (simulated)
#> Fix      set replica N2 of Sales to automatic failover:
#>            ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'N2' WITH (FAILOVER_MODE = AUTOMATIC) -- Run on N1.
#>          with this fix, Sales recovers automatically in about 25 s (simulated)
#>          if this is intended, accept it in callboard-accepted.toml

## A witness that is offline is not to be added
# Tier: thorough
trio
sed -i 's/type = "Cloud Witness"/&, state = "Offline"/; /server-name = "N3"/d; s/, { name = "N3" }//' e.toml
callboard validate e.toml | labelled Problem Cause Warning Fix Try
#> Problem  broken now: the witness Witness is not online, so it has no vote (CLU007 e.toml:3, CLU040 e.toml:7)
#> Fix      bring Witness online:
#>            Get-ClusterResource -Name 'Witness' | Start-ClusterResource
#>          this resolves it (simulated)

## The command of a fix is printed once, although the recovery makes that fix too
trio '' 'granted-to-system = ["CONNECT SQL"]'
sed -i '/server-name = "N3"/d' e.toml
callboard what-if e.toml lose N1 | labelled Fix Try Recover Or
#> Fix      grant NT AUTHORITY\SYSTEM its permissions on N2
#>          with this fix, Sales recovers automatically in about 25 s (simulated)
#> Recover  bring N1 back; Sales is then online with no data loss (simulated)
#> Or       follow these steps; Sales is then online with no data loss (simulated):
#>          1 grant NT AUTHORITY\SYSTEM its permissions on N2; run on N2:
#>              GRANT ALTER ANY AVAILABILITY GROUP, VIEW SERVER STATE TO [NT AUTHORITY\SYSTEM] -- If Windows is not English, use the name that SUSER_SNAME(0x010100000000000512000000) gives.
#>          2 fail over Sales to N2; run on N2:
#>              ALTER AVAILABILITY GROUP [Sales] FAILOVER

## The table has the recovery of `what-if`
# Tier: thorough
for keys in 'granted-to-system = []' "$suspended" 'reverting-databases = ["Orders"]'; do
    trio '' "$keys"
    callboard report e.toml | grep '^N1 is lost'
    sed -i '/server-name = "N3"/d' e.toml
    callboard report e.toml | grep '^N1 is lost'
done
#> N1 is lost                                                             manual failover to N3  until you act     none
#> N1 is lost                                                             manual, after a fix  until you act     none
#> N1 is lost                                                             manual failover to N3  until you act     none
#> N1 is lost                                                             forced failover to N2  until you act     possible
#> N1 is lost                                                             manual failover to N3  until you act     none
#> N1 is lost                                                             manual: bring it back; Sales stays offline  until you act     since last backup

## A plan does not solve an outage that a suspended partner still causes afterwards
# Tier: thorough
trio '' "$suspended"
sed -i '/"N2", failover/s/AUTOMATIC/MANUAL/; /server-name = "N3"/d' e.toml
callboard plan e.toml --change fix | labelled Fixes Problem
#> Problem  broken now: replica N2 of Sales is not synchronizing
#> Fixes    replica N2 is set to manual failover
#>          this alone does not make a failover work

## A fix plan does not turn automatic failover back on in the middle of an upgrade
trio '' 'sql-server = "2022"'
sed -i '/"N2", failover/s/AUTOMATIC/MANUAL/; /server-name = "N3"/d' e.toml
callboard plan e.toml --change fix | without_basis
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#>
#> Problem  needs a manual fix: Sales stays offline if N1 fails
#> Cause    replica N2 is set to manual failover
#> Fix      manual step: keep manual failover until all replicas are upgraded; then set replica N2 of Sales to automatic failover
#>          this removes the cause; a failover needs the other fixes too (simulated)
#>          side effect: if you do not wait, a failover to N2 upgrades the databases for good
#> Problem  needs a manual fix: replica N2 of Sales runs SQL Server 2022 and the primary 2019, so a failover to it upgrades the databases for good (CLU049)
#> Try      finish the upgrade; for the steps, give "callboard plan" a desired estate with the new version
#>
#> Your cluster was not touched. More: -v

## A recovery resumes a database that SQL Server has suspended only after its cause
trio '' '' "$suspended" "$one_required"
callboard what-if e.toml lose N2 | labelled Recover Try
#> Recover  follow these steps; Sales is then online with no data loss (simulated):
#>          1 correct the cause of the suspension, which the error log of N3 gives (not simulated)
#>          2 resume data movement of Sales to N3; run on N3:
#>              ALTER DATABASE [Cards] SET HADR RESUME; ALTER DATABASE [Orders] SET HADR RESUME

## A wrong SSIS file is one problem with one fix, although it does harm both now and after a failover
# Tier: thorough
cp -R "$PROJECT/scenarios/estates/k2" "$PROJECT/scenarios/estates/ssis-same-role.toml" .
sed -i 's/<ServerName>SQLV1</<ServerName>.</' k2/MsDtsSrvr.ini.xml
callboard report ssis-same-role.toml | labelled Verdict Problem Cause Fix Try
callboard validate ssis-same-role.toml | grep -c 'bring SSIS online'
sed -i 's/<\/DtsServiceConfiguration>//' k2/MsDtsSrvr.ini.xml
callboard report ssis-same-role.toml | labelled Verdict Problem Cause Fix Try
#> BROKEN NOW  K2 has 1 active problem
#> Problem  broken now: SSIS runs with the wrong configuration: its configuration file points to a different server or folder
#> Cause    ServerName "." means the node that runs SSIS; expected SQLV1 (SSIS015)
#> Fix      correct SSIS in this order
#>          1. take SSIS offline
#>          2. change ServerName from "." to SQLV1 in S:\SSIS\MsDtsSrvr.ini.xml
#>          3. bring SSIS online
#>          this resolves it (simulated)
#> 1
#> BROKEN NOW  K2 has 1 active problem
#> Problem  broken now: SSIS runs with the wrong configuration: it can't read its configuration file and uses defaults
#> Cause    "<DtsServiceConfiguration>" is not closed (SSIS021)
#> Try      write "</DtsServiceConfiguration>"; then restart SSIS
