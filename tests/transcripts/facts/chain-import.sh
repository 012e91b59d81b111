## SQLCHECK: a named instance gets its account and dynamic port, and its SPN is found missing
take tests/fixtures/sqlcheck.txt
chain | sed 's/^account = .*/instance = "SALES"/' > my.toml
callboard import my.toml sqlcheck.txt -o shop
sed -n '/^name = "Orders"/,/^$/p; /^name = "svc-sql"/,/^$/p' shop/estate.toml
causes shop
#> IMPORTED  3 accounts and 4 settings
#>
#> Unknown  the settings of WS1 and WEB1
#>          to collect it, run this script there, and import its file into the same folder:
#>            callboard hop shop/estate.toml --collector -o collect-chain.ps1
#>
#> Next     follow the calls:
#>            callboard hop shop/estate.toml
#> Only files were read; your cluster was not touched. More: -v
#> name = "Orders"
#> kind = "sql-server"
#> computer = "DB1"
#> instance = "SALES"
#> account = 'CONTOSO\svc-sales'
#> port = 49974
#>
#> name = "svc-sql"
#> user-account-control = ["NORMAL_ACCOUNT", "DONT_EXPIRE_PASSWORD", "TRUSTED_TO_AUTH_FOR_DELEGATION"]
#> service-principal-name = ["MssqlSvc/db1.contoso.example:1433", "MssqlSvc/db1.contoso.example"]
#> ms-ds-allowed-to-delegate-to = ["MSSQLSvc/DB2.contoso.example:1433", "MSSQLSvc/DB2.contoso.example"]
#> ms-ds-supported-encryption-types = 28
#>
#>       "verdict": "anonymous",
#>       "causes": [
#>         "\"Shop\" cannot use Kerberos for \"Orders\", because no account has the SPN MSSQLSvc/DB1.contoso.example:49974.",
#>         "The computer account WEB1$ is not trusted for delegation (assumed)."
#>       ],

## A fact replaces what the chain file says, and the import reports it
take tests/fixtures/sqlcheck.txt
chain | sed 's/svc-sql/svc-old/' > my.toml
callboard import my.toml sqlcheck.txt -o shop | labelled Warning
grep -h '^account' my.toml shop/estate.toml
#> Warning  sqlcheck.txt: `account` of service "Orders" is CONTOSO\svc-sql, not CONTOSO\svc-old
#> account = 'CONTOSO\svc-old'
#> account = 'CONTOSO\svc-sql'

## SQLCHECK does not name the second holder of an SPN; a later collection does, and a third sees the repair
take tests/fixtures/sqlcheck.txt
chain > my.toml
sed -i '/example:1433  False/s/False/True/' sqlcheck.txt
callboard import my.toml sqlcheck.txt -o shop | labelled Warning
causes shop
collected "$(account 'WEB1$' '"HOST/WEB1.contoso.example"' "$SQL"), $(account svc-sql "$SQL"), $(account svc-old "$SQL")" > dup.json
callboard import dup.json -o shop > /dev/null
causes shop
grep -c OTHER-ACCOUNT shop/estate.toml
collected "$(account 'WEB1$' '"HOST/WEB1.contoso.example"' "$SQL"), $(account svc-sql "$SQL")" > good.json
callboard import my.toml good.json -o shop | labelled Warning
causes shop
#> Warning  sqlcheck.txt: an account that the report does not name has MssqlSvc/db1.contoso.example:1433. The estate calls it OTHER-ACCOUNT; the chain collector finds its name
#>       "verdict": "anonymous",
#>       "causes": [
#>         "\"Shop\" cannot use Kerberos for \"Orders\", because the SPN MSSQLSvc/DB1.contoso.example:1433 is a duplicate: CONTOSO\\svc-sql and CONTOSO\\OTHER-ACCOUNT have it.",
#>         "The computer account WEB1$ is not trusted for delegation (assumed)."
#>       ],
#>       "verdict": "anonymous",
#>       "causes": [
#>         "\"Shop\" cannot use Kerberos for \"Orders\", because the SPN MSSQLSvc/DB1.contoso.example:1433 is a duplicate: CONTOSO\\svc-sql and CONTOSO\\svc-old have it."
#>       ],
#> 0
#> Warning  good.json: `service-principal-name` of account svc-old does not have MSSQLSvc/DB1.contoso.example:1433
#>       "verdict": "as-user",

## SQLCHECK alone gives the instances, also as PowerShell saves it
as_powershell_saves < "$PROJECT/tests/fixtures/sqlcheck.txt" > db1.txt
callboard import db1.txt -o db1 | without_basis
sed -n '/^\[\[service/,/^$/p' db1/estate.toml
#> IMPORTED  3 accounts and 7 settings
#>
#>
#> Next     add a [[client]] and its [[call]], or import your chain file with these files; then run:
#>            callboard hop db1/estate.toml
#> [[service]]
#> name = 'DB1\SALES'
#> kind = "sql-server"
#> computer = "DB1"
#> instance = "SALES"
#> account = 'CONTOSO\svc-sales'
#> port = 49974
#>
#> [[service]]
#> name = "DB1"
#> kind = "sql-server"
#> computer = "DB1"
#> account = 'CONTOSO\svc-sql'
#> port = 1433

## A report that has lost its spaces, one of another domain, and a cut collection are not taken for facts
chain > my.toml
tr -s ' ' < "$PROJECT/tests/fixtures/sqlcheck.txt" > pasted.txt
callboard import my.toml pasted.txt -o shop
sed 's/CONTOSO/FABRIKA/g; s/DB1/DB7/g' "$PROJECT/tests/fixtures/sqlcheck.txt" > other.txt
callboard import my.toml other.txt -o shop | grep -v '^ *$' | head -3
collected "$(account svc-sql "$SQL")" | head -3 > cut.json
callboard import my.toml cut.json -o shop
callboard import my.toml -o shop
#> error: cannot read `pasted.txt`: the tables of SQLCHECK have lost their layout; import the file that it wrote, not a pasted copy
#> [exit 2]
#> IMPORTED, WITH GAPS  no new fact
#> Warning  other.txt: the accounts of fabrika.example were left out, because the estate's domain is contoso.example and no trust names the other
#>          other.txt: no client or service has `computer = "DB7"`, so the settings of that computer were left out
#> error: cannot read `cut.json`: the file of collect-chain.ps1 is cut off at line 3; copy it again
#> [exit 2]
#> error: nothing was imported: `my.toml` describes a chain, but no file has facts about it; `callboard hop my.toml --collector` prints a script that reads the facts
#> [exit 2]

## An edit of the chain file reaches the folder, and the facts stay
chain > my.toml
collected "$(account 'WEB1$' '"HOST/WEB1.contoso.example"' "$SQL"), $(account svc-sql "$SQL")" > good.json
take tests/fixtures/sqlcheck.txt
callboard import my.toml good.json -o shop > /dev/null
causes shop
sed -i 's/^to = "Shop"/&\nhost = "shop.contoso.example"/' my.toml
callboard import my.toml sqlcheck.txt -o shop > /dev/null
causes shop
#>       "verdict": "as-user",
#>       "verdict": "anonymous",
#>       "causes": [
#>         "Client Anna logs on to \"Shop\" with NTLM, because no account has the SPN HTTP/shop.contoso.example (assumed); NTLM cannot be delegated.",
#>         "The computer account WEB1$ may delegate with \"Kerberos only\", and has no ticket for the user: the user logged on with NTLM; this assumes that no other account has the SPN HTTP/shop.contoso.example."
#>       ],

## If the search for SPNs was refused, a stated holder stays and nothing counts as searched
chain > my.toml
printf '\n[[directory.account]]\nname = "svc-old"\nservice-principal-name = [%s]\n' "$SQL" >> my.toml
collected "$(account svc-sql "$SQL")" | sed 's/"spn_searches.*/"not_read": [{ "Part": "spn_searches", "Subject": "contoso.example", "Reason": "no logon" }] }/' > part.json
callboard import my.toml part.json -o shop | labelled Warning
grep -c "searched-spns" shop/estate.toml
grep -A 1 svc-old shop/estate.toml
#> Warning  part.json: `contoso.example` could not be read: no logon
#> 0
#> name = "svc-old"
#> service-principal-name = ["MSSQLSvc/DB1.contoso.example:1433"]

## Two forests: namesakes stay apart, and each side of the trust says what it decides
chain | sed 's/CONTOSO.anna/FAB\\anna/' > my.toml
trust() { echo "{ \"Domain\": \"$1\", \"Partner\": \"$2\", \"Direction\": $3, \"Type\": 2, \"Attributes\": $4, \"Routing\": \"$5\" }"; }
accounts="$(account anna ''), $(account anna '' | sed 's/contoso/west/; s/512/1049088/'), $(account svc-sql "$SQL"), $(account 'WEB1$' '"HOST/WEB1.contoso.example"' "$SQL")"
routing='1 0 0 0 1 0 0 0 20 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 3 0 0 0 97 46 98'
trusts="$(trust contoso.example west.example 3 8), $(trust west.example contoso.example 3 2056 "$routing"), $(trust contoso.example far.example 3 8)"
collected "$accounts" | sed "s/\"domains\": \[/\"trusts\": [$trusts], &{ \"Name\": \"west.example\", \"NetbiosName\": \"FAB\", \"Forest\": \"west.example\" }, /" > two.json
callboard import my.toml two.json -o shop | head -1
grep '^user =' shop/estate.toml
sed -n '/^\[\[directory.trust/,/^$/p' shop/estate.toml
causes shop
#> IMPORTED  4 accounts and 9 settings
#> user = 'west.example\anna'
#> [[directory.trust]]
#> trusted = "contoso.example"
#> trusting = "west.example"
#> kind = "forest"
#> one-way = false
#> enable-tgt-delegation = false
#> selective-authentication = false
#>
#> [[directory.trust]]
#> trusted = "west.example"
#> trusting = "contoso.example"
#> kind = "forest"
#> one-way = false
#> selective-authentication = false
#> enable-tgt-delegation = true
#> name-suffixes = ["a.b"]
#>
#>       "verdict": "anonymous",
#>       "causes": [
#>         "The account WEST\\anna is marked as sensitive and cannot be delegated."
#>       ],

## NTLM in the result of the query contradicts a chain that works on paper
chain > my.toml
printf '\n[[directory.account]]\nname = "WEB1$"\nms-ds-allowed-to-delegate-to = [%s]\n' "$SQL" >> my.toml
printf 'net_transport auth_scheme\n------------- -----------\nTCP           NTLM\n\n(1 rows affected)\n' > result.txt
callboard import my.toml result.txt -o shop | head -1
causes shop
printf '"net_transport";"auth_scheme"\r\n"Shared memory";"NTLM"\r\n' > local.csv
callboard import my.toml local.csv -o local | labelled Verdict Warning
#> IMPORTED  3 settings
#>       "verdict": "unknown",
#>       "causes": [
#>         "The call was seen to use NTLM, but according to the file it uses Kerberos, so MSSQLSvc/DB1.contoso.example:1433 is missing or on two accounts, or the caller uses another name; once it is fixed, remove `observed-authentication`."
#>       ],
#> IMPORTED, WITH GAPS  1 setting
#> Warning  local.csv: a local connection or a SQL login says nothing about Kerberos. Connect from another computer with Windows authentication
#>          the check `remote-query` has failed

## klist: a ticket with ok_as_delegate shows unconstrained delegation, and one for another name is reported
chain > my.toml
klist HTTP/web1.contoso.example 0x40a50000 > klist.txt
callboard import my.toml klist.txt -o shop | head -1
causes shop
klist HTTP/web1 0x40a10000 > short.txt
callboard import my.toml short.txt -o short | labelled Warning
klist HTTP/web1 0x40a10000 | sed 's/anna/admin/' > admin.txt
callboard import my.toml admin.txt -o admin | labelled Warning
callboard import klist.txt -o alone
#> IMPORTED  3 settings
#>       "verdict": "as-user",
#> Warning  short.txt: klist has a ticket for HTTP/web1, but the call from "Anna" to "Shop" asks for HTTP/WEB1.contoso.example; correct its `host` or the `port`
#> Warning  admin.txt: nothing was taken from it: the tickets belong to admin@contoso.example, who must be the `user` of exactly one client
#> error: nothing was imported: the files say nothing without a chain; name the file with your client, services and calls too. `callboard explain FILE` says what klist or a query shows
#> [exit 2]

## explain reads the output of its own checks, in the forms that tools print
klist HTTP/web1.contoso.example 0x40a50000 > klist.txt
callboard explain klist.txt | head -3
klist HTTP/web1 0x00a10000 | sed 's/0x40e1/0x00e1/' | callboard explain - | grep ' · '
printf 'Ticket cache: FILE:/tmp/krb5cc_0\nDefault principal: ben@CORP.EXAMPLE\n\n03/10/26 08:00:01  03/10/26 18:00:01  krbtgt/CORP.EXAMPLE@CORP.EXAMPLE\n' | callboard explain - | head -3
printf 'SELECT auth_scheme, net_transport FROM sys.dm_exec_connections\n\nauth_scheme\tnet_transport\nNTLM\tTCP\n' | callboard explain - | head -1
printf 'net_transport : Shared memory\nauth_scheme   : NTLM\n' | callboard explain - | head -1
printf 'auth_scheme\n--------\nKERBEROS\n' | as_powershell_saves | callboard explain - | head -1
#> anna@contoso.example has a ticket for HTTP/web1.contoso.example (trusted for unconstrained delegation). There is none for SQL Server (MSSQLSvc/).
#>
#> klist with service tickets · the session has Kerberos tickets for some services
#> klist without forwardable · the user's tickets cannot be delegated
#> klist with service tickets · the session has Kerberos tickets for some services
#> ben@corp.example has a TGT, and no ticket for any service.
#>
#> klist with only a TGT · the session has not used Kerberos for any service
#> auth_scheme NTLM · the connection to SQL Server uses NTLM, which cannot be delegated
#> auth_scheme NTLM on the server · a local connection to SQL Server uses NTLM, as it should
#> auth_scheme KERBEROS · the connection to SQL Server uses Kerberos

## The script names the accounts and hosts of the chain, and quotes them
chain | sed "s/^to = \"Shop\"/&\nhost = \"shop\"/; s/'CONTOSO.anna'/\"o'neil@west.example\"/" > my.toml
printf '\n[[directory.trust]]\ntrusted = "west.example"\nkind = "forest"\n' >> my.toml
callboard hop my.toml --collector | tr -d '\r' | sed -n '/^\$ChainFile/,/^$/p'
callboard hop shipped:k2 --collector
#> $ChainFile = 'my.toml'
#> $Domain = 'contoso.example'
#> $Clients = @('WS1')
#> $Accounts = @(
#>     'CONTOSO\svc-sql'
#>     'DB1$'
#>     'WEB1$'
#>     'WEST\o''neil'
#> )
#> $Targets = @(
#>     @{ Host = 'db1.contoso.example'; Classes = 'HOST', 'MSSQLSvc' }
#>     @{ Host = 'shop'; Classes = 'HOST', 'HTTP' }
#>     @{ Host = 'web1.contoso.example'; Classes = 'HOST', 'HTTP' }
#> )
#>
#> error: no chain of calls from a client in `shipped:estates/ssis-same-role.toml`
#> [exit 4]

## A SQL Server without `account` is assumed to run as the holder of its SPN, so no fix moves that SPN
# Tier: thorough
chain | grep -v '^account' > my.toml
collected "$(account 'WEB1$' '"HOST/WEB1.contoso.example"'), $(account svc-sql "$SQL")" > facts.json
callboard import my.toml facts.json -o shop > /dev/null
callboard hop shop/estate.toml -v | grep -c 'setspn -D'
collected "$(account 'WEB1$' '"HOST/WEB1.contoso.example"' "$SQL"), $(account svc-sql "$SQL")" > facts.json
callboard import facts.json -o shop > /dev/null
causes shop
callboard hop shop/estate.toml -v | tr -d '"' | grep -o 'Orders runs as.*SPN' | sort -u
#> 0
#>       "verdict": "as-user",
#> Orders runs as svc-sql, which has its SPN
