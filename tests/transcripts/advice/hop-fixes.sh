# The fixes for Kerberos hold on every replica, and remove no SPN on trust.

## A listener's SPN on one of three accounts is a problem, and no fact is missing
# Tier: thorough
own_accounts
callboard report estate.toml -o page.html --fail-on problem | labelled Verdict Problem Fix Try Unknown Exit
callboard report estate.toml -o page.html --fail-on unknown | labelled Exit
callboard validate estate.toml | labelled Verdict Exit
callboard plan estate.toml --change fix | labelled Verdict Next

#> FIX NEEDED  "estate" has 1 problem
#> Problem      replica N2 of AG1 runs under "CORP\sql2", but "sql1" holds the listener's SPN, so Kerberos logons to the listener fail while N2 is the primary (CLU045)
#> Try          run every replica under the account "CORP\sql1", which holds the listener's SPN, and move the SPNs of the instances with them
#> [exit 1]
#> FIX NEEDED  1 problem in estate.toml
#> [exit 1]
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
## Without that SPN the accounts change nothing, and with unread SPNs the doubt has a fix
# Tier: thorough
own_accounts
sed -i 's|, "MSSQLSvc/LSN.corp.example:1433"||' estate.toml
callboard report estate.toml -o page.html | labelled Verdict Problem Unknown
sed -i '/^directory.account/,/^]/d' estate.toml
callboard report estate.toml -o page.html | labelled Verdict Problem Unknown

#> NOTHING TO FIX  "estate" survives the loss of any one server; review 2 warnings
#> UNKNOWN  no problem found in "estate", but some facts are missing
#> Unknown      whether the cluster survives the loss of N1: Kerberos logons to the listener may fail; run every replica under the account that holds its SPN
## A replica that is called through the listener stands for all replicas
for computer in N1 N2 LSN; do
    own_accounts
    echo 'client = [{ name = "Ann" }]' >> estate.toml
    echo "service = [{ name = 'Orders', kind = 'sql-server', computer = '$computer' }]" >> estate.toml
    echo 'call = [{ from = "Ann", to = "Orders", host = "LSN.corp.example" }]' >> estate.toml
    callboard hop estate.toml > "$computer.txt"
done
cmp N1.txt N2.txt && cmp N1.txt LSN.txt && labelled Verdict Fix Try < N1.txt
callboard report estate.toml -o page.html | labelled Verdict

#> FAILS AFTER A FAILOVER  with AG1 on N2, Ann cannot log on to Orders on N2
#> Fix      after these steps, Ann connects as CORP\Ann (simulated):
#>          1 on N2, check that Orders runs as CORP\sql2; if not, stop and correct your file:
#>              Get-CimInstance Win32_Service | Format-Table Name, StartName # on N2
#>          2 on N3, check that Orders runs as CORP\sql3; if not, stop and correct your file:
#>              Get-CimInstance Win32_Service | Format-Table Name, StartName # on N3
#>          3 on N2 and every other replica, run Orders as CORP\sql1
#>          4 in AD, remove MSSQLSvc/N2.corp.example:1433 from CORP\sql2:
#>              setspn -D 'MSSQLSvc/N2.corp.example:1433' 'CORP\sql2'
#>          5 in AD, register MSSQLSvc/N2.corp.example:1433 for CORP\sql1:
#>              setspn -S 'MSSQLSvc/N2.corp.example:1433' 'CORP\sql1'
#>          6 in AD, remove MSSQLSvc/N3.corp.example:1433 from CORP\sql3:
#>              setspn -D 'MSSQLSvc/N3.corp.example:1433' 'CORP\sql3'
#>          7 in AD, register MSSQLSvc/N3.corp.example:1433 for CORP\sql1:
#>              setspn -S 'MSSQLSvc/N3.corp.example:1433' 'CORP\sql1'
#>          8 restart SQL Server on N2 and every other replica of Orders, each while it is a secondary (the failover interrupts its users)
#>          9 purge the Kerberos tickets on Ann:
#>              klist purge
#> FIX NEEDED  "estate" does not survive the loss of N1
## A mistyped account is read before its SPN is removed, and an alias may be a listener
# Tier: thorough
cat > my.toml <<'END'
directory.domain = "corp.example"
directory.account = [{ name = "svc-sql", service-principal-name = ["MSSQLSvc/orders.corp.example:1433"] }]
client = [{ name = "Ann" }]
service = [{ name = "Orders", kind = "sql-server", computer = "DB1", port = 1433, account = 'CORP\svc-typo' }]
call = [{ from = "Ann", to = "Orders", host = "orders.corp.example" }]
END
callboard hop my.toml | labelled Fix Try Warning
callboard validate my.toml | labelled Fix Try

#> Fix      after these steps, Ann connects as CORP\Ann (simulated):
#>          1 on DB1, check that Orders runs as CORP\svc-typo; if not, stop and correct your file:
#>              Get-CimInstance Win32_Service | Format-Table Name, StartName # on DB1
#>          2 in AD, remove MSSQLSvc/orders.corp.example:1433 from CORP\svc-sql:
#>              setspn -D 'MSSQLSvc/orders.corp.example:1433' 'CORP\svc-sql'
#>          3 in AD, register MSSQLSvc/orders.corp.example:1433 for CORP\svc-typo:
#>              setspn -S 'MSSQLSvc/orders.corp.example:1433' 'CORP\svc-typo'
#>          4 purge the Kerberos tickets on Ann:
#>              klist purge
#> Warning  confirm first that no other service that needs MSSQLSvc/orders runs as CORP\svc-sql; if orders is a listener, leave its SPN there and run every replica under that account, or logons fail after the next failover
#> Try      confirm the service account on its server with `Get-CimInstance Win32_Service | Format-Table Name, StartName`; then delete the SPN from `svc-sql` with `setspn -D`, and register it on `svc-typo` with `setspn -S`
## ASP.NET Core has a fix for HTTP.sys, and needs none on Kestrel
cat > my.toml <<'END'
directory.domain = "corp.example"
directory.account = [{ name = "svc-app", service-principal-name = ["HTTP/deploy.corp.example"] }]
client = [{ name = "Ben", computer = "WS1" }]
service = [{ name = "Deploy", kind = "aspnet-core", computer = "APP1", account = 'CORP\svc-app' }]
call = [{ from = "Ben", to = "Deploy", host = "deploy.corp.example" }]
END
callboard hop my.toml | labelled Verdict Unknown Next
callboard hop my.toml --show fixes | sed -n '/option 2/,/^Next/p'
sed -i 's/computer = "APP1"/&, use-kernel-mode = false/' my.toml
callboard hop my.toml | labelled Verdict

#> MAY FAIL  Ben cannot log on to Deploy on APP1
#> Unknown  whether Deploy uses kernel mode, as IIS and HTTP.sys do; on Kestrel, the SPN is where it belongs
#>          the fix rests on unread facts: the intranet zone, CNAME records
#> Next     look it up on APP1, and add it to the file as `use-kernel-mode`:
#>            netsh http show servicestate view=requestq
#> Fix      option 2: after these steps, Ben connects as CORP\Ben (simulated):
#>          1 on APP1, check that Deploy runs as CORP\svc-app, and that HTTP.sys serves its URL without IIS; if not, stop and correct your file:
#>              Get-CimInstance Win32_Service | Format-Table Name, StartName # on APP1
#>              netsh http show servicestate view=requestq # on APP1
#>          2 in AD, remove HTTP/deploy.corp.example from CORP\svc-app:
#>              setspn -D 'HTTP/deploy.corp.example' 'CORP\svc-app'
#>          3 in AD, register HTTP/deploy.corp.example and HTTP/deploy for APP1$:
#>              setspn -S 'HTTP/deploy.corp.example' 'CORP\APP1$'
#>              setspn -S 'HTTP/deploy' 'CORP\APP1$'
#>          4 purge the Kerberos tickets on WS1:
#>              klist purge
#> Warning  confirm first that no other service that needs HTTP/deploy runs as CORP\svc-app: its Kerberos logons would fail
#>          confirm first that Deploy uses the key of APP1$; for Kestrel, state `use-kernel-mode = false`; an SPN on the wrong account stops logons that work with NTLM today
#> Next     hand the fix to a domain administrator, or anyone who can write the account's SPNs
#> WORKS  Ben reaches Deploy on APP1 as CORP\Ben
## Error 5 of a share names protocol transition while a question is open
cat > my.toml <<'END'
directory.domain = "corp.example"
directory.account = [{ name = "svc-sql", ms-ds-allowed-to-delegate-to = ["cifs/NAS1.corp.example"] }]
client = [{ name = "Ann" }]
service = [
    { name = "Ledger", kind = "sql-server", computer = "DB1", account = 'CORP\svc-sql' },
    { name = "Drop", kind = "file-share", computer = "NAS1" },
]
call = [{ from = "Ann", to = "Ledger" }, { from = "Ledger", to = "Drop" }]
END
callboard hop my.toml --error 'Operating system error code 5(Access is denied.).' | grep 'protocol transition'

#>          1 Ledger runs as CORP\svc-sql, but Windows requests the ticket for a share as the computer, DB1$, which has no ticket of the user and needs protocol transition (any protocol) or resource-based delegation; this assumes that CORP\svc-sql is enabled, and trusted neither for unconstrained delegation nor for any protocol
## The SPN of SQL Server Browser is missing, misplaced, not on the list, or in order
BROWSER='"MSOLAPDisco.3/OLAP1.corp.example"'
cube() {
    cat > my.toml <<END
directory.domain = "corp.example"
directory.account = [
    { name = "WEB1\$", ms-ds-allowed-to-delegate-to = ["MSOLAPSvc.3/OLAP1.corp.example:SALES", $1] },
    { name = "svc-olap", service-principal-name = ["MSOLAPSvc.3/OLAP1.corp.example:SALES", $2] },
    { name = "OLAP1\$", service-principal-name = ["HOST/OLAP1.corp.example", $3] },
]
client = [{ name = "Ann" }]
service = [
    { name = "Reports", kind = "iis", computer = "WEB1", account = "NetworkService" },
    { name = "Cube", kind = "analysis-services", computer = "OLAP1", instance = "SALES", account = 'CORP\\svc-olap' },
]
call = [{ from = "Ann", to = "Reports" }, { from = "Reports", to = "Cube" }]
END
    callboard hop my.toml | grep -e ^WORKS -e ^Cause -e 'check that' -e 'in AD'
}
cube "$BROWSER" '' ''
callboard hop my.toml --error 'An existing connection was forcibly closed by the remote host.' | grep -m 1 Disco
cube "$BROWSER" "$BROWSER" ''
cube '' '' "$BROWSER"
cube "$BROWSER" '' "$BROWSER"
#> Cause    the SPN MSOLAPDisco.3/OLAP1.corp.example is missing; SQL Server Browser needs it on OLAP1$ to direct callers to the named instance Cube
#>          1 in AD, register MSOLAPDisco.3/OLAP1.corp.example for OLAP1$:
#>          1 the SPN MSOLAPDisco.3/OLAP1.corp.example is missing; SQL Server Browser needs it on OLAP1$ to direct callers to the named instance Cube
#> Cause    the SPN MSOLAPDisco.3/OLAP1.corp.example is on CORP\svc-olap; SQL Server Browser needs it on OLAP1$ to direct callers to the named instance Cube
#>          1 on OLAP1, check that no service that needs MSOLAPDisco.3/OLAP1 runs as CORP\svc-olap; if not, stop and correct your file:
#>          2 in AD, remove MSOLAPDisco.3/OLAP1.corp.example from CORP\svc-olap:
#>          3 in AD, register MSOLAPDisco.3/OLAP1.corp.example for OLAP1$:
#> Cause    the computer account WEB1$ may delegate to Cube, but not to SQL Server Browser (MSOLAPDisco.3/OLAP1.corp.example)
#>          1 in AD, allow WEB1$ to delegate to MSOLAPDisco.3/OLAP1.corp.example (constrained delegation), using the ActiveDirectory module:
#> WORKS  Ann reaches Cube on OLAP1 as CORP\Ann
