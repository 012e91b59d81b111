# Chains of calls, as a user asks about them, with mistakes too.

## An example is copied, fixed as advised, and compared
callboard explain shipped:linked-server --output my.toml
callboard hop my.toml --fail-on broken --format brief | sed -n '1p;$p'
#> Wrote my.toml.
#> Anna reaches "Stock" as NT AUTHORITY\ANONYMOUS LOGON: "Orders" cannot pass the user's credentials on (double hop).
#> [exit 1]
cp my.toml fixed.toml
sed -i 's/^# \(\[\[directory\|name\|ms-ds\)/\1/' fixed.toml
callboard hop fixed.toml --fail-on broken
#> Anna reaches "Stock" as CONTOSO\anna.
#> To do: If it fails all the same, check what is assumed, in that order. Then suspect: tickets from before a change (run klist purge on WS1, and restart the services in the middle); a SQL alias or named pipes on WS1 or DB1, which change the SPN; a missing permission of CONTOSO\anna at "Stock".
#>
#> HOP  FROM           TO             ASKS FOR                           OVER      ARRIVES AS
#> 1    Anna on WS1    Orders on DB1  MSSQLSvc/DB1.contoso.example:1433  Kerberos  CONTOSO\anna
#> 2    Orders on DB1  Stock on DB2   MSSQLSvc/DB2.contoso.example:1433  Kerberos  CONTOSO\anna
#>
#> Assumed: CONTOSO\svc-sql has the SPNs of "Orders" (`service-principal-name`). Check:
#>            setspn -L 'CONTOSO\svc-sql'
#>          CONTOSO\svc-sql2 has the SPNs of "Stock" (`service-principal-name`). Check:
#>            setspn -L 'CONTOSO\svc-sql2'
#>          Anna calls "Orders" as DB1.contoso.example, not by an alias, a short name or an address (`host`). Check on WS1:
#>            klist
#>          -v lists 20 more defaults. This writes a script that reads the facts:
#>            callboard hop fixed.toml --collector -o collect-chain.ps1
#> More: -v, or --show chains,fixes,exchanges
#> Simulated from fixed.toml; nothing was changed.
callboard diff fixed.toml my.toml | without_basis
#> Chains of calls differ between fixed.toml and my.toml in 1 case, and 1 is worse.
#> - worse: Anna > Orders > Stock: as user -> anonymous
#> 1 setting differs:
#> - directory, account svc-sql is removed
#> To do: See why before you make this change: callboard hop my.toml
#>
#> More: -v, or --show settings,differences

## Commands that need a cluster say so
for command in 'what-if shipped:linked-server node-power-off DB1' 'sweep shipped:linked-server' 'sample shipped:linked-server' 'plan shipped:linked-server shipped:linked-server'; do
    callboard $command
done | sort | uniq -c
#>       4 [exit 2]
#>       4 callboard: `shipped:estates/double-hop/linked-server.toml` describes no cluster, and this command needs one; `callboard hop shipped:estates/double-hop/linked-server.toml` follows its calls

## An estate without a chain has nothing to show
printf '[directory]\ndomain = "contoso.example"\n' > my.toml
callboard hop my.toml
#> callboard: no chain of calls from a client in `my.toml`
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
callboard validate my.toml | grep -E '^error|fix '
#> error   SYN003   my.toml:3: `IIS server` is not a valid value for this key
#>         fix      one of: iis, aspnet-core, winrm, sql-server, file-share, report-server, analysis-services, reverse-proxy, ldap, other, ssis-catalog
#> error   SYN005   my.toml:4: the service `Orders` has no `computer`
#>         fix      set `computer` to where it runs, or `resource` to a resource of the cluster
#> error   SYN005   my.toml:5: the service `Logic` has no `service-class`
#>         fix      set it to the part of its SPN before the slash
#> error   SYN003   my.toml:6: more than one client or service is named `anna`
#>         fix      give each a name of its own
#> error   SYN006   my.toml:9: no service is named `Ordres`
#>         fix      did you mean `Orders`?
#> error   SYN003   my.toml:10: `DB1\SALES` is not a host name
#>         fix      write only the name or the address; `port` and `instance` are keys of the service
#> error   SYN005   my.toml:10: the call has no `login`
#>         fix      set `login` to a SQL login, or to 'DOMAIN\user'

## A circle of calls is a finding
cat > my.toml <<'END'
client = [{ name = "Anna" }]
service = [{ name = "A", kind = "sql-server", computer = "DB1" }, { name = "B", kind = "sql-server", computer = "DB2" }]
call = [{ from = "Anna", to = "A" }, { from = "A", to = "B" }, { from = "B", to = "A" }]
END
callboard validate my.toml | grep -E '^error|fix '
#> error   SYN003   my.toml:3: the calls form a circle: A > B > A
#>         fix      remove one of these calls; for a call back, add the service again under another name

## A computer account without its dollar sign means the computer
callboard explain shipped:iis-to-sql-server | sed 's/^# \(\[\[directory\|ms-ds\)/\1/; s/^# name = .*/name = "WEB1"/' > my.toml
callboard hop my.toml | head -1
#> Anna reaches "Orders" as CONTOSO\anna.

## Blocking NTLM lists only what changes
cat > my.toml <<'END'
directory.domain = "contoso.example"
client = [{ name = "Anna", user = 'CONTOSO\anna' }]
service = [{ name = "Shop", kind = "iis", computer = "WEB1" }, { name = "Wiki", kind = "iis", computer = "WEB2" }]
call = [{ from = "Anna", to = "Shop", host = "shop.contoso.example" }, { from = "Anna", to = "Wiki" }]
END
callboard hop my.toml | head -2
#> Both chains work.
#> The call to "Shop" uses NTLM, not Kerberos, because no account has the SPN HTTP/shop.contoso.example, as far as the file says.
callboard hop my.toml --ntlm blocked --fail-on broken | without_basis
#> With NTLM blocked, 1 of 2 chains stops working.
#> Anna cannot log on to "Shop".
#> Anna cannot use Kerberos for "Shop", because no account has the SPN HTTP/shop.contoso.example, as far as the file says.
#> The domain blocks NTLM.
#> To do: Register HTTP/shop.contoso.example and HTTP/shop for WEB1$.
#>          setspn -S 'HTTP/shop.contoso.example' 'CONTOSO\WEB1$'
#>          setspn -S 'HTTP/shop' 'CONTOSO\WEB1$'
#>        Then run klist purge on Anna. Simulated: Anna then arrives as CONTOSO\anna.
#>        Who may do this: a domain administrator, or whoever may write the SPNs of the account.
#>        Confirm first that "Shop" uses the key of WEB1$. An SPN on the wrong account stops logons that work with NTLM today.
#>
#> HOP  FROM          TO            ASKS FOR                   OVER  ARRIVES AS
#> 1    Anna on Anna  Shop on WEB1  HTTP/shop.contoso.example  NTLM  refused
#>
#> You would see: HTTP Error 401.1 - Unauthorized
#> Assumed: shop.contoso.example is an A record in DNS, not a CNAME (`cname-of`). Check on Anna:
#>            Resolve-DnsName 'shop.contoso.example'
#>          WEB1$ has its HOST/ SPNs, and nobody has added an SPN to it (`service-principal-name`). Check:
#>            setspn -L 'CONTOSO\WEB1$'
#>          Anna works on a computer of its own (`computer`). Check on Anna:
#>            hostname
#>          -v lists 3 more defaults. This writes a script that reads the facts:
#>            callboard hop my.toml --collector -o collect-chain.ps1
#> More: -v, or --show chains,fixes,exchanges
#> [exit 1]

## An update is compared with the state before April 2026, and says what it had to assume
callboard explain shipped:aspnet-core-to-sql-server > my.toml
callboard hop my.toml --kdc-update 2026-04 | head -2
#> With the update of 2026-04 on the domain controllers, no chain stops working.
#> Unknown: whether svc-sql has AES keys; that is assumed until you state `has-aes-keys`
printf '[[directory.account]]\nname = "svc-sql"\nhas-aes-keys = false\n' >> my.toml
callboard hop my.toml --kdc-update 2026-04 | head -6
#> With the update of 2026-04 on the domain controllers, the chain stops working.
#> Anna does not reach "Orders": "Shop" cannot log on to "Orders".
#> The account CONTOSO\svc-sql has no AES keys, because its password is too old, and RC4 is not used (KDC_ERR_ETYPE_NOSUPP). Some clients continue with NTLM, and the next server then sees ANONYMOUS LOGON.
#> To do: Set the password of CONTOSO\svc-sql again, which creates its AES keys. Its services need the password too.
#>          Set-ADAccountPassword -Identity 'svc-sql' -Reset -NewPassword (Read-Host -AsSecureString -Prompt 'Password')
#>        Then wait 15 minutes, until WEB1 has forgotten the refusal, restart the service "Orders" (its databases are offline meanwhile) and run klist purge on WS1. Simulated: Anna then arrives as CONTOSO\WEB1$.

## A sweep names the faults after which a chain is broken
callboard sweep shipped:listener-with-two-accounts | grep chain
#> If N1 loses power (or after 8 other faults), a chain of calls breaks: with "Sales" on N2, Anna cannot log on to "Orders".
#> To do: Fix the chain before a failover happens: callboard hop shipped:estates/double-hop/listener-with-two-accounts.toml

## A client that only makes calls is no user of SSIS
take scenarios/estates/k2.toml scenarios/estates/k2
cat >> k2.toml <<'END'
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
callboard hop k2.toml | grep -i 'anna\|manage'
#> Anna reaches "Shop" as Anna.
#> To do: If it fails all the same, check what is assumed, in that order. Then suspect: tickets from before a change (run klist purge on Anna); a missing permission of Anna at "Shop".
#> 1    Anna on Anna  Shop on WEB1  HTTP/WEB1  Kerberos  Anna
#> Assumed: Anna calls "Shop" as WEB1, not by an alias, a short name or an address (`host`). Check on Anna:
#> Client C1 can manage the packages in every store listed below.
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
callboard validate my.toml | grep ^error
sed -i /^domain/d my.toml
callboard validate my.toml | grep trust
#> error   SYN005   my.toml:4: a trust has no `kind`
#> error   SYN003   my.toml:5: `child` is not a kind of trust
#> error   SYN003   my.toml:6: both ends of the trust are `east.example`
#> error   SYN003   my.toml:8: the trust of `east.example` in `north.example` is listed twice
#> error   SYN003   my.toml:9: the two directions between `east.example` and `north.example` differ in `kind`
#> error   SYN005   my.toml:3: a trust needs `directory.domain`
## A fix registers its SPN before it connects, and a service without IIS can give its SPN to the computer
callboard hop shipped:remoting-spn-conflict | grep -e setspn.-S -e Enter-PSSession
cat > my.toml <<'END'
directory.domain = "corp.example"
directory.account = [{ name = "svc-app", service-principal-name = ["HTTP/deploy.corp.example"] }]
client = [{ name = "Ben", computer = "WS1" }]
service = [{ name = "Deploy", kind = "aspnet-core", computer = "APP1", account = 'CORP\svc-app' }]
call = [{ from = "Ben", to = "Deploy", host = "deploy.corp.example" }]
END
callboard hop my.toml --show fixes | grep 'setspn -[SD]'
#>          setspn -S 'HTTP/APP1.contoso.example:5985' 'CONTOSO\APP1$'
#>          setspn -S 'HTTP/APP1:5985' 'CONTOSO\APP1$'
#>          Enter-PSSession -ComputerName 'APP1.contoso.example' -SessionOption (New-PSSessionOption -IncludePortInSPN)
#>          setspn -D 'HTTP/deploy.corp.example' 'CORP\svc-app'
#>          setspn -S 'HTTP/deploy.corp.example' 'CORP\APP1$'
#>          setspn -S 'HTTP/deploy' 'CORP\APP1$'
## A result that rests on DefaultDomainSupportedEncTypes after April 2026 says that the sources differ
callboard explain shipped:linked-server --output my.toml > /dev/null
sed -i 's/^domain = .*/&\ndefault-domain-supported-enc-types = 39\naccount = [{ name = "svc-sql", has-aes-keys = false }]/' my.toml
callboard hop my.toml --kdc-update 2026-04 | head -n 3
#> With the update of 2026-04 on the domain controllers, no chain stops working. 1 is broken already.
#> Unknown: whether DefaultDomainSupportedEncTypes keeps RC4 for CONTOSO\svc-sql after the update of 2026-04; Microsoft says so, and one published measurement found the opposite
#> Unknown: whether svc-sql2 has AES keys; that is assumed until you state `has-aes-keys`
