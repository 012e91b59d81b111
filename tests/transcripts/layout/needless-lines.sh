## A move of Available Storage is no outage
callboard what-if shipped:erp.json node-power-off ERPDB01 | labelled Outage
#> Outage   "SQL Server (MSSQLSERVER)" is offline for about 50 s, ERPDB01 -> ERPDB02

## A move of the cluster's own name is no outage, but a name that stays offline is reported
# Tier: thorough
callboard plan shipped:erp.json --change patch | labelled Outage
#> Outage   "SQL Server" is offline for about 25 s
callboard what-if shipped:erp.json offline 'Cluster Name' | labelled Problem
#> Problem  the cluster can't be reached by its name: "Cluster Name" is offline

## A blocked plan leaves its steps to -v
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed 's/\["SQL Server", "Disk S"\]/["Disk S"]/' ssis-same-role.toml > new.toml
callboard plan ssis-same-role.toml new.toml | grep -e READY -e INTERRUPTS
#> NOT READY  blocked by a safety check; do not run this plan
callboard plan ssis-same-role.toml new.toml -v | grep -c '^steps'
#> 1

## What is broken in one role is no warning for the move of another
# Tier: thorough
take scenarios/estates/replica-pair.toml
sed '/^replica-server-name = "N2"/a synchronization-state = "NOT SYNCHRONIZING"' replica-pair.toml > e.toml
printf '%s\n' '[[group]]' 'name = "Web"' '[[resource]]' 'name = "App"' 'type = "Generic Application"' 'group = "Web"' >> e.toml
callboard what-if e.toml move Web N2 | labelled Warning Note
#> Note     the cluster also has this problem: replica N2 of Sales is not synchronizing
callboard what-if e.toml node-power-off N2 | labelled Warning
#> Warning  broken now: replica N2 of Sales is not synchronizing

## Only commands with names come with the advice to replace them
for event in 1135 1069; do callboard explain "event $event" -v | grep -ci 'replace the example names'; done
#> 0
#> 1

## A fix plan does not warn of what it fixes
# Tier: thorough
callboard plan shipped:contoso --change fix | labelled Verdict Fixes Warning
#> READY  1 step, no outage, takes about 1 s, can be rolled back
#> Fixes    "Import service" comes back on SQL2 with the wrong configuration if SQL1 fails; it misses a recovery objective

## The commands for an event have a placeholder for the network name, also below a log
callboard explain 'event 1196' | labelled Try Note
#> Try      Check the DNS servers of the adapter, and that the cluster's computer objects can update the record. Then register the name again.
#>          To register it without an outage, and look it up, run this in Windows PowerShell as administrator on any node:
#>            Get-ClusterResource -Name 'SQL Network Name (<network name>)' | Update-ClusterNetworkNameResource
#>            Resolve-DnsName -Name '<network name>'
#> Note     replace the example names in the commands with your own, in single quotes
echo '2026-03-02 10:15:01.12 Logon       Login failed. The login is from an untrusted domain and cannot be used with Integrated authentication.' > ERRORLOG
callboard explain ERRORLOG | labelled Try Note
#> Try      Check the account and its password first. For the loopback check, register the SPN so that Kerberos works, or add the names to BackConnectionHostNames. The node may need a restart.
#>          To add the names and keep the existing ones, run this in Windows PowerShell as administrator on each node:
#>            $lsa = 'HKLM:\SYSTEM\CurrentControlSet\Control\Lsa\MSV1_0'
#>            $names = @((Get-ItemProperty $lsa).BackConnectionHostNames) + '<network name>', '<network name>.<domain>' | Where-Object { $_ }
#>            Set-ItemProperty $lsa BackConnectionHostNames $names -Type MultiString
#> Note     replace the example names in the commands with your own, in single quotes
#>          these lines show no failover and no failed role
#>          often routine: Windows could not verify the login ("untrusted domain") (1 time, last at 2026-03-02 10:15:01)

## The fixes for an export say once how to get a file with keys
# Tier: thorough
take tests/fixtures/exports/alma.collected.json
callboard validate alma.collected.json | labelled Note
#> Note     if a fix sets a key, first turn the export into an estate file:
#>            callboard import alma.collected.json -o estate
