# Chains of calls, as a user asks about them, with mistakes too.

## An example is copied, fixed as advised, and compared
callboard explain shipped:linked-server --output my.toml
callboard hop my.toml --fail-on broken --format brief | sed -n '1p;$p'
#> Wrote my.toml.
#> Fails at hop 2: DB1 cannot pass the user's credentials to DB2 (double hop), so Anna reaches "Stock" as NT AUTHORITY\ANONYMOUS LOGON.
#> [exit 1]
cp my.toml fixed.toml
sed -i 's/^# \(\[\[directory\|name\|ms-ds\)/\1/' fixed.toml
callboard hop fixed.toml --fail-on broken
#> WORKS  Anna reaches Stock on DB2 as CONTOSO\anna
#>
#> Path     Anna (WS1) --Kerberos--> Orders (DB1) --Kerberos--> Stock (DB2)
#> To do    if the logon still fails, give callboard the error message:
#>            callboard hop fixed.toml --error "MESSAGE"
#> Assumed  CONTOSO\svc-sql has the SPNs of Orders; check:
#>            setspn -L 'CONTOSO\svc-sql'
#>          CONTOSO\svc-sql2 has the SPNs of Stock; check:
#>            setspn -L 'CONTOSO\svc-sql2'
#>
#> Next     verify the assumptions first; this writes a read-only script that collects the settings:
#>            callboard hop fixed.toml --collector -o collect-chain.ps1
#> Simulated from fixed.toml; nothing was changed. Assumed: 29 default values. More: -v
callboard diff fixed.toml my.toml | without_basis
#> WORSE  users authenticate differently in my.toml
#>
#> Change   authentication paths differ between fixed.toml and my.toml in 1 case, and 1 is worse
#>          worse: Anna > Orders > Stock: as user -> anonymous
#>          directory, account svc-sql is removed
#>
#> Next     find out why before you make this change:
#>            callboard hop my.toml

## Commands that need a cluster say so
for command in 'what-if shipped:linked-server node-power-off DB1' 'sweep shipped:linked-server' 'sample shipped:linked-server' 'plan shipped:linked-server shipped:linked-server'; do
    callboard $command
done | sort | uniq -c
#>       4 [exit 2]
#>       4 error: `shipped:estates/double-hop/linked-server.toml` describes no cluster, and this command needs one; `callboard hop shipped:estates/double-hop/linked-server.toml` follows its calls

## An estate without a chain has nothing to show
printf '[directory]\ndomain = "contoso.example"\n' > my.toml
callboard hop my.toml
#> error: no chain of calls from a client in `my.toml`
#> [exit 4]

## Mistakes in services and calls are findings
cat > my.toml <<'END'
client = [{ name = "Anna" }]
service = [
    { name = "Shop", kind = "IIS server", computer = "WEB1" },
    { name = "Orders", kind = "sql-server" },
    { name = "Logic", kind = "other", computer = "APP1" },
    { name = "anna", kind = "winrm", computer = "APP1" },
]
call = [
    { from = "Anna", to = "Ordres" },
    { from = "Shop", to = "Orders", host = 'DB1\SALES', as = "stored-login" },
]
END
callboard validate my.toml | labelled Error Fix Try
#> Error    SYN003 my.toml:3: `IIS server` is not a valid value for this key
#> Try      one of: iis, aspnet-core, winrm, sql-server, file-share, report-server, analysis-services, reverse-proxy, ldap, other, ssis-catalog
#> Error    SYN005 my.toml:4: the service `Orders` has no `computer`
#> Try      set `computer` to where it runs, or `resource` to a resource of the cluster
#> Error    SYN005 my.toml:5: the service `Logic` has no `service-class`
#> Try      set it to the part of its SPN before the slash
#> Error    SYN003 my.toml:6: more than one client or service is named `anna`
#> Try      give each a name of its own
#> Error    SYN006 my.toml:9: no service is named `Ordres`
#> Try      did you mean `Orders`?
#> Error    SYN003 my.toml:10: `DB1\SALES` is not a host name
#> Try      write only the name or the address; `port` and `instance` are keys of the service
#> Error    SYN005 my.toml:10: the call has no `login`
#> Try      set `login` to a SQL login, or to 'DOMAIN\user'

## A circle of calls is a finding
cat > my.toml <<'END'
client = [{ name = "Anna" }]
service = [{ name = "A", kind = "sql-server", computer = "DB1" }, { name = "B", kind = "sql-server", computer = "DB2" }]
call = [{ from = "Anna", to = "A" }, { from = "A", to = "B" }, { from = "B", to = "A" }]
END
callboard validate my.toml | labelled Error Fix Try
#> Error    SYN003 my.toml:3: the calls form a circle: A > B > A
#> Try      remove one of these calls; for a call back, add the service again under another name

## A computer account without its dollar sign means the computer
# Tier: thorough
callboard explain shipped:iis-to-sql-server | sed 's/^# \(\[\[directory\|ms-ds\)/\1/; s/^# name = .*/name = "WEB1"/' > my.toml
callboard hop my.toml | head -1
#> WORKS  Anna reaches Orders on DB1 as CONTOSO\anna

## Blocking NTLM lists only what changes
cat > my.toml <<'END'
directory.domain = "contoso.example"
client = [{ name = "Anna", user = 'CONTOSO\anna' }]
service = [{ name = "Shop", kind = "iis", computer = "WEB1" }, { name = "Wiki", kind = "iis", computer = "WEB2" }]
call = [{ from = "Anna", to = "Shop", host = "shop.contoso.example" }, { from = "Anna", to = "Wiki" }]
END
callboard hop my.toml | labelled Verdict Path Result Problem Caution Cause
#> WORKS  both chains work
#> Result   the connection to Shop on WEB1 uses NTLM, not Kerberos, because no account has the SPN HTTP/shop.contoso.example (assumed)
callboard hop my.toml --ntlm blocked --fail-on broken | without_basis
#> FAILS AT HOP 1  with NTLM blocked, 1 of 2 chains stops working
#>
#> Path     Anna (Anna) --NTLM, refused--> Shop (WEB1)
#> Problem  Anna cannot log on to Shop on WEB1
#> Cause    client Anna cannot use Kerberos for Shop, because no account has the SPN HTTP/shop.contoso.example (assumed)
#>          the domain blocks NTLM
#> Message  HTTP Error 401.1 - Unauthorized
#> Fix      after these steps, Anna connects as CONTOSO\anna (simulated):
#>          1 in AD, register HTTP/shop.contoso.example and HTTP/shop for WEB1$:
#>              setspn -S 'HTTP/shop.contoso.example' 'CONTOSO\WEB1$'
#>              setspn -S 'HTTP/shop' 'CONTOSO\WEB1$'
#>          2 purge the Kerberos tickets on Anna:
#>              klist purge
#> Warning  confirm first that Shop uses the key of WEB1$; an SPN on the wrong account stops logons that work with NTLM today
#> Unknown  the fix rests on unread facts: the intranet zone, CNAME records, SPNs, enabled protocols
#> Assumed  shop.contoso.example is an A record in DNS, not a CNAME; check on Anna:
#>            Resolve-DnsName 'shop.contoso.example'
#>
#> Next     verify the assumptions first; this writes a read-only script that collects the settings:
#>            callboard hop my.toml --collector -o collect-chain.ps1
#> [exit 1]

## An update is compared with the state before April 2026, and says what it had to assume
callboard explain shipped:aspnet-core-to-sql-server > my.toml
callboard hop my.toml --kdc-update 2026-04 | labelled Verdict Unknown
#> NO CHANGE  with the 2026-04 update on the domain controllers, no chain stops working
#> Unknown  whether svc-sql has AES keys; that is assumed until you set `has-aes-keys`
printf '[[directory.account]]\nname = "svc-sql"\nhas-aes-keys = false\n' >> my.toml
callboard hop my.toml --kdc-update 2026-04 | labelled Verdict Problem Cause Fix Try
#> FAILS AT HOP 2  with the 2026-04 update on the domain controllers, the chain stops working
#> Problem  Anna does not reach Orders: the logon from WEB1 to DB1 fails
#> Cause    the account CONTOSO\svc-sql has no AES keys, because its password is too old, and RC4 is not used (KDC_ERR_ETYPE_NOSUPP); some clients continue with NTLM, and the next server then sees ANONYMOUS LOGON
#> Fix      after these steps, Anna connects as CONTOSO\WEB1$ (simulated):
#>          1 in AD, reset the password of CONTOSO\svc-sql to create its AES keys, and update it in its services, using the ActiveDirectory module:
#>              Set-ADAccountPassword -Identity 'svc-sql' -Reset -NewPassword (Read-Host -AsSecureString -Prompt 'Password')
#>          2 wait 15 minutes for the cached Kerberos failure on WEB1 to expire
#>          3 restart Orders on DB1 (this causes downtime for its databases)
#>          4 purge the Kerberos tickets on WS1:
#>              klist purge

## A sweep names the faults after which a chain is broken
callboard sweep shipped:listener-with-two-accounts | labelled Problem Next
#> Problem  if N1 loses power (or after 8 other faults), an authentication path breaks: with Sales on N2, Anna cannot log on to Orders on N2
#> Next     fix the authentication path before a failover happens:
#>            callboard hop shipped:listener-with-two-accounts

## A client that only makes calls is no user of SSIS
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cat >> ssis-same-role.toml <<'END'
[[client]]
name = "Anna"
[[service]]
name = "Shop"
kind = "iis"
computer = "WEB1"
[[call]]
from = "Anna"
to = "Shop"
END
callboard hop ssis-same-role.toml | grep -i 'anna\|manage'
#> WORKS  Anna reaches Shop on WEB1 as Anna
#> Path     Anna (Anna) --Kerberos--> Shop (WEB1)
#> Result   client C1 can manage packages in every store listed below
## Mistakes in trusts are findings
cat > my.toml <<'END'
[directory]
domain = "east.example"
trust = [
    { trusted = "west.example" },
    { trusted = "west.example", kind = "child" },
    { trusted = "EAST.example", kind = "forest" },
    { trusted = "north.example", kind = "forest" },
    { trusted = "north.example", kind = "forest" },
    { trusted = "east.example", trusting = "north.example", kind = "external" },
]
END
callboard validate my.toml | labelled Error
sed -i /^domain/d my.toml
callboard validate my.toml | labelled Error
#> Error    SYN005 my.toml:4: a trust has no `kind`
#> Error    SYN003 my.toml:5: `child` is not a kind of trust
#> Error    SYN003 my.toml:6: both ends of the trust are `east.example`
#> Error    SYN003 my.toml:8: the trust of `east.example` in `north.example` is listed twice
#> Error    SYN003 my.toml:9: the two directions between `east.example` and `north.example` differ in `kind`
#> Error    SYN005 my.toml:1: the estate has no `windows-server`
#> Error    SYN005 my.toml:1: the estate has no node
#> Error    SYN005 my.toml:3: a trust needs `directory.domain`
## A fix registers its SPN before it connects, and a service without IIS can give its SPN to the computer
callboard hop shipped:remoting-spn-conflict | grep -e setspn.-S -e Enter-PSSession
cat > my.toml <<'END'
directory.domain = "corp.example"
directory.account = [{ name = "svc-app", service-principal-name = ["HTTP/deploy.corp.example"] }]
client = [{ name = "Ben", computer = "WS1" }]
service = [{ name = "Deploy", kind = "aspnet-core", computer = "APP1", account = 'CORP\svc-app', use-app-pool-credentials = false }]
call = [{ from = "Ben", to = "Deploy", host = "deploy.corp.example" }]
END
callboard hop my.toml --show fixes | grep 'setspn -[SD]'
#>              setspn -S 'HTTP/APP1.contoso.example:5985' 'CONTOSO\APP1$'
#>              setspn -S 'HTTP/APP1:5985' 'CONTOSO\APP1$'
#>              Enter-PSSession -ComputerName 'APP1.contoso.example' -SessionOption (New-PSSessionOption -IncludePortInSPN)
#>              setspn -D 'HTTP/deploy.corp.example' 'CORP\svc-app'
#>              setspn -S 'HTTP/deploy.corp.example' 'CORP\APP1$'
#>              setspn -S 'HTTP/deploy' 'CORP\APP1$'
## A result that rests on DefaultDomainSupportedEncTypes after April 2026 says that the sources differ
callboard explain shipped:linked-server --output my.toml > /dev/null
sed -i 's/^domain = .*/&\ndefault-domain-supported-enc-types = 39\naccount = [{ name = "svc-sql", has-aes-keys = false }]/' my.toml
callboard hop my.toml --kdc-update 2026-04 | labelled Verdict Unknown
#> NO CHANGE  with the 2026-04 update on the domain controllers, no chain stops working; 1 is already broken
#> Unknown  whether DefaultDomainSupportedEncTypes keeps RC4 for CONTOSO\svc-sql after the update of 2026-04; Microsoft says so, and one published measurement found the opposite
#>          whether svc-sql2 has AES keys; that is assumed until you set `has-aes-keys`
