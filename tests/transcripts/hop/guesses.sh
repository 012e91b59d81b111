## A common name is not taken for another account, until the service's own SPNs are read
chain --server DB1 --account 'CORP\svc-sql'
search_spn 'SQL Service' > search.txt
causes "$SSPI" search.txt | head -1
callboard hop chain.toml --answer search.txt -v | grep -c 'setspn -D'
list_spns 'SQL Service' "$SPN" > same.txt
callboard hop chain.toml --answer search.txt --answer same.txt | labelled Path
list_spns 'Another Name' > other.txt
callboard hop chain.toml --answer search.txt --answer other.txt | grep 'setspn -D'

#> possible: the ticket for MSSQLSvc/DB1.corp.example:1433 is encrypted for CORP\SQL Service, but "SQL Server" decrypts it with the key of CORP\svc-sql (KRB_AP_ERR_MODIFIED); this assumes that "SQL Service" is not just the common name (CN) of CORP\svc-sql
#> 0
#> Path     anna (PC1) --Kerberos--> "SQL Server" (DB1)
#>              setspn -D 'MSSQLSvc/DB1.corp.example:1433' (Read-Host -Prompt 'Logon name of SQL Service')
## A search that confirms a known holder adds no duplicate
chain --server DB1 --account 'CORP\svc-sql'
listed svc-sql "service-principal-name = ['$SPN']"
search_spn 'SQL Service' > search.txt
callboard hop chain.toml --answer search.txt | labelled Path

#> Path     anna (PC1) --Kerberos--> "SQL Server" (DB1)
## No delegation is a fact only when all three kinds were read, also for explain
# Tier: thorough
linked
listed svc-mid 'ms-ds-allowed-to-delegate-to = []'
causes 'ANONYMOUS LOGON' | head -1
echo 'user-account-control = []' >> chain.toml
causes 'ANONYMOUS LOGON' | head -1
callboard explain delegation-fails chain.toml | head -1
listed svc-sql 'ms-ds-allowed-to-act-on-behalf-of-other-identity = []'
causes 'ANONYMOUS LOGON' | head -1
callboard explain 'ANONYMOUS LOGON' chain.toml | head -1

#> possible: the account CORP\svc-mid is not trusted for delegation; this assumes that CORP\svc-mid is enabled, and trusted neither for unconstrained delegation nor for any protocol
#> possible: the account CORP\svc-mid is not trusted for delegation; this assumes that CORP\svc-sql accepts no resource-based delegation
#> NOT CONFIRMED  MID1 cannot pass the user's credentials to DB1 (double hop), so anna reaches "Linked server" as NT AUTHORITY\ANONYMOUS LOGON
#> fact: the account CORP\svc-mid is not trusted for delegation
#> FOUND  MID1 cannot pass the user's credentials to DB1
## An unread list beside a fact stays possible, and needs the collector
linked
listed anna 'user-account-control = ["NOT_DELEGATED"]'
listed svc-mid 'ms-ds-allowed-to-delegate-to = []' 'user-account-control = []'
listed svc-sql 'unknown = ["ms-ds-allowed-to-act-on-behalf-of-other-identity"]'
: > skip.txt
callboard hop chain.toml --error 'ANONYMOUS LOGON' --answer skip.txt --answer skip.txt --answer skip.txt | labelled Cause Next

#> Cause    according to the facts that you gave:
#>          1 the account CORP\anna is marked as sensitive and cannot be delegated; to confirm:
#>              Get-ADUser -Identity 'anna' -Properties TrustedForDelegation, TrustedToAuthForDelegation, AccountNotDelegated
#>          (2) possible: the account CORP\svc-mid is not trusted for delegation; this assumes that the unread entries for resource-based delegation on CORP\svc-sql are for other calls; check for no entry for the caller or its groups:
#>            (Get-ADUser -Identity 'svc-sql' -Properties PrincipalsAllowedToDelegateToAccount).'PrincipalsAllowedToDelegateToAccount'
#>          4 other possible causes (-v)
#> Next     only the collector reads other domains and resource-based delegation; add its output with --answer:
#>            callboard hop chain.toml --collector -o collect-chain.ps1
#>            .\collect-chain.ps1 -Only Directory -Print
## The missing SPN of an alias is no fact, and that of a computer is
linked --alias orders.corp.example
searched MSSQLSvc/orders.corp.example:1433
causes 'ANONYMOUS LOGON' | head -1
linked
searched "$SPN"
causes 'ANONYMOUS LOGON' | head -1

#> possible: "SQL Server" cannot use Kerberos for "Linked server", because no account has the SPN MSSQLSvc/orders.corp.example:1433; this assumes that orders.corp.example is an A record in DNS, not a CNAME
#> fact: "SQL Server" cannot use Kerberos for "Linked server", because no account has the SPN MSSQLSvc/DB1.corp.example:1433
## The defaults of a report server neither blame its delegation nor hide a misplaced SPN
chain --via report-server --via-server MID1 --via-account 'CORP\svc-mid' --server DB1
listed svc-mid "ms-ds-allowed-to-delegate-to = ['$SPN']" 'user-account-control = []'
causes 'ANONYMOUS LOGON' | grep 'Kerberos only'
listed svc-old 'service-principal-name = ["HTTP/MID1.corp.example"]'
causes 'HTTP Error 401.1' | head -1

#> possible: the account CORP\svc-mid may delegate with "Kerberos only", and has no ticket for the user: the user logged on with NTLM; this assumes that "Report server" accepts only NTLM, as setup leaves it under a domain account
#> possible: the ticket for HTTP/MID1.corp.example is encrypted for CORP\svc-old, but "Report server" decrypts it with the key of CORP\svc-mid (KRB_AP_ERR_MODIFIED); this assumes that "Report server" accepts Kerberos and NTLM
## A guessed account hides no misplaced SPN
chain --server DB1
searched "$SPN"
listed svc-old "service-principal-name = ['$SPN']"
causes "$SSPI" | head -1

#> possible: if the service uses its computer's account: the ticket for MSSQLSvc/DB1.corp.example:1433 is encrypted for CORP\svc-old, but "SQL Server" decrypts it with the key of DB1$ (KRB_AP_ERR_MODIFIED)
## An unknown port or account hides no cause
chain --via sql-server --via-server MID1 --server 'DB1\SALES' --account 'CORP\svc-sql'
causes "$SSPI" | grep -e 'DB1.* another account' -e 'domain account' -e 'policy of DB1'

#> possible: the SPN MSSQLSvc/DB1.corp.example:SALES is on another account, such as the computer or a former service account
#> possible: the policy of DB1 forbids the encryption type of the ticket
#> possible: "SQL Server" runs under a domain account that has no AES keys
#> possible: DB1$ has an SPN that belongs on another account
## The account of a pool is suspected of having its alias's SPN, and keeps it
chain --to iis --server WEB1 --account 'CORP\svc-web' --alias shop.corp.example
causes 'The encryption type requested is not supported by the KDC' | head -1
listed svc-web 'service-principal-name = ["HTTP/shop.corp.example"]'
callboard hop chain.toml -v | grep -c 'setspn -D'

#> possible: CORP\svc-web has no AES keys, because its password is very old, and RC4 is no longer used
#> 0
## A misplaced SPN is not called missing delegation
# Tier: thorough
linked
listed svc-sql 'ms-ds-allowed-to-act-on-behalf-of-other-identity = ["svc-mid"]'
listed svc-old "service-principal-name = ['$SPN']"
callboard hop chain.toml | labelled Cause

#> Cause    the SPN MSSQLSvc/DB1.corp.example:1433 is on the wrong account, CORP\svc-old: "Linked server" decrypts tickets with the key of CORP\svc-sql
## A stated fault behind another is shown and fixed
# Tier: thorough
linked
listed svc-old 'service-principal-name = ["MSSQLSvc/MID1.corp.example:1433"]'
listed svc-mid 'ms-ds-allowed-to-delegate-to = ["MSSQLSvc/OLD1.corp.example:1433"]'
callboard hop chain.toml | labelled Cause
callboard hop chain.toml --error "$SSPI" | grep -e 'another problem' -e 'in AD'

#> Cause    the ticket for MSSQLSvc/MID1.corp.example:1433 is encrypted for CORP\svc-old, but "SQL Server" decrypts it with the key of CORP\svc-mid (KRB_AP_ERR_MODIFIED)
#>          once that is fixed: the account CORP\svc-mid uses constrained delegation, but MSSQLSvc/DB1.corp.example:1433 is not on its delegation list
#>          2 in AD, remove MSSQLSvc/MID1.corp.example:1433 from CORP\svc-old:
#>          3 in AD, register MSSQLSvc/MID1.corp.example:1433 for CORP\svc-mid:
#>          4 in AD, allow CORP\svc-mid to delegate to MSSQLSvc/DB1.corp.example:1433 (constrained delegation), using the ActiveDirectory module:
#> Warning  the file shows another problem: the account CORP\svc-mid uses constrained delegation, but MSSQLSvc/DB1.corp.example:1433 is not on its delegation list
## Two signs of a second domain leave the result open, and an external trust is named
across 'WEST\ben' WS1.west.example
account 'WEB1$' "$UNCONSTRAINED"
verdict my.toml
across 'WEST\ben' WS1.west.example west.example external
callboard hop my.toml | labelled Cause

#> unknown
#> Cause    the computer account WEB1$ is not trusted for delegation (assumed)
#>          once that is fixed: this needs Kerberos over an external trust, which may work, fail, or fail intermittently; Microsoft requires a forest trust
## With one sign of a second domain, a missing account is no fact
for user in 'EAST\ben WS1' 'WEST\ben WS1' 'ben@west.example WS1' 'ben WS1.west.example'; do
    across $user
    account ben 'exists = false'
    mv my.toml chain.toml
    causes 'HTTP Error 401.1' | head -1 | cut -d : -f 1,2
done

#> fact: the directory has no account EAST\ben
#> possible: the directory has no account EAST\ben
#> possible: the directory has no account EAST\ben
#> possible: the directory has no account EAST\ben
## explain advises no delegation for SSIS
callboard explain 'ANONYMOUS LOGON' shipped:ssis-own-role | head -1
callboard explain delegation-fails shipped:ssis-own-role | labelled Fix Try
callboard explain delegation-fails shipped:ssis-same-role | head -1

#> FOUND  client C1 can't manage packages in msdb of SQLV1 (double hop)
#> Fix      move `SSIS`, its disk and its configuration file into the role `SQLG`, and connect to `SQLV1`
#> NO CAUSE FOUND  client C1 can manage packages in every store listed below
## The message of a linked server to Analysis Services leads to the double hop
# Tier: thorough
linked --to analysis-services
causes 'OLE DB provider "MSOLAP" for linked server "CUBES" returned message "The peer prematurely closed the connection.".' | head -2

#> possible: "SQL Server" cannot use Kerberos for "Analysis Services", because no account has the SPN MSOLAPSvc.3/DB1.corp.example (assumed)
#> possible: the account CORP\svc-mid is not trusted for delegation (assumed)
