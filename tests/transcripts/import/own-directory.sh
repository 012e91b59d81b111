# `import` of accounts without a cluster, and the rules for SPNs.

## Accounts alone make an estate with only a directory
# Tier: thorough
printf 'SamAccountName,ServicePrincipalName\nsvc-sql,MSSQLSvc/sql.corp.example:1433\n' > accounts.csv
callboard import accounts.csv | head -1
sed 1d imported/estate.toml

#> IMPORTED  1 account
#>
#> [[directory.account]]
#> name = "svc-sql"
#> service-principal-name = ["MSSQLSvc/sql.corp.example:1433"]
## A hand-written estate keeps its comments and spellings, and a second import updates the accounts
mkdir shop
cat > shop/estate.toml <<'END'
# The shop, as Anna describes it.
directory.domain = "corp.example" # our only domain

[[directory.account]]
name = 'CORP\svc-sql' # runs both instances
has-aes-keys = false

[[directory.account]]
name = "WEB1"

[[client]]
name = "Anna" # tests from her desk
END
cat > setspn.txt <<'END'
C:\> setspn -L CORP\svc-sql
Registered ServicePrincipalNames for CN=SQL Service,OU=Services,DC=corp,DC=example:
        MSSQLSvc/db1.corp.example:1433
setspn -L web1
Registered ServicePrincipalNames for CN=WEB1,OU=Servers,DC=corp,DC=example:
        HOST/WEB1
PS C:\> setspn.exe -l gmsa-etl
Registered ServicePrincipalNames for CN=gmsa-etl,CN=Managed Service Accounts,DC=corp,DC=example:
END
callboard import setspn.txt -o shop | without_basis
cat shop/estate.toml
sed -i 's/:1433/:1500/' setspn.txt
callboard import setspn.txt -o shop | labelled Warning | wc -l; grep MSSQLSvc shop/estate.toml

#> IMPORTED  3 accounts
#>
#> To do    follow the calls that it describes:
#>            callboard hop shop/estate.toml
#> Note     assumed: no account may delegate, unless the estate says so. The files do not show it; the output of `Get-ADUser NAME -Properties *` or `Get-ADComputer NAME -Properties *` does
#>
#> Next     check the SPNs:
#>            callboard validate shop/estate.toml
#> # The shop, as Anna describes it.
#> directory.domain = "corp.example" # our only domain
#>
#> [[directory.account]]
#> name = 'CORP\svc-sql' # runs both instances
#> has-aes-keys = false
#> service-principal-name = ["MSSQLSvc/db1.corp.example:1433"]
#>
#> [[directory.account]]
#> name = "WEB1"
#> service-principal-name = ["HOST/WEB1"]
#>
#> [[directory.account]]
#> name = "gmsa-etl$"
#> kind = "managed-service-account"
#> service-principal-name = []
#>
#> [[client]]
#> name = "Anna" # tests from her desk
#> 0
#> service-principal-name = ["MSSQLSvc/db1.corp.example:1500"]
## Without its command, `setspn` gives only a common name
# Tier: thorough
printf 'Registered ServicePrincipalNames for CN=SQL Service,DC=corp,DC=example:\n\tMSSQLSvc/db1:1433\n' > setspn.txt
callboard import setspn.txt | grep CN

#> Note     assumed: the logon name of `SQL Service` is the same as its common name (CN), which is all that the file has. If not, import `setspn -L LOGON-NAME` with its command line
## The duplicates of `setspn -X` are on both accounts
cat > x.txt <<'END'
Checking domain DC=corp,DC=example
Processing entry 0
MSSQLSvc/db1.corp.example:1433 is registered on these accounts:
        CN=svc-sql,OU=Services,DC=corp,DC=example
        CN=DB1,OU=Servers,DC=corp,DC=example

MSSQLSvc/db1.corp.example is registered on these accounts:
        CN=svc-sql,OU=Services,DC=corp,DC=example
        CN=DB1,OU=Servers,DC=corp,DC=example

found 2 groups of duplicate SPNs.
END
callboard import x.txt | head -1
grep -e ^name -e ^service imported/estate.toml
callboard validate imported/estate.toml --format json | grep -c '"DEL004"'

#> IMPORTED, WITH GAPS  2 accounts
#> name = "DB1$"
#> service-principal-name = ["HOST/DB1", "HOST/DB1.corp.example", "MSSQLSvc/db1.corp.example", "MSSQLSvc/db1.corp.example:1433"]
#> name = "svc-sql"
#> service-principal-name = ["MSSQLSvc/db1.corp.example", "MSSQLSvc/db1.corp.example:1433"]
#> 2
## Encryption types are read as a number or as words, and an empty attribute is not set
cat > ad.txt <<'END'
PS C:\> Get-ADUser svc-old -Properties KerberosEncryptionType | Format-List KerberosEncryptionType

KerberosEncryptionType : {RC4, AES128}

PS C:\> Get-ADComputer -Identity 'SALES' -Properties * | Format-List Enabled, msDS-SupportedEncryptionTypes

Enabled                       : True
msDS-SupportedEncryptionTypes :

PS C:\> Get-ADServiceAccount gmsa-web -Properties * | select msDS-AllowedToDelegateTo

msDS-AllowedToDelegateTo
------------------------
{MSSQLSvc/db1.corp.example:1433}

PS C:\> Get-ADUser $name | Format-List Enabled

Enabled : True
END
printf 'version:1\ndn:CN=Lee\\2C Kim,DC=corp,DC=example\nchangetype: Add\nobjectClass:user\nsAMAccountName;lang-en:klee\nmsDS-SupportedEncryptionTypes:24\n' > ad.ldf
callboard import ad.txt ad.ldf | head -1
sed -n '/^\[directory/,$p' imported/estate.toml | grep .

#> IMPORTED  4 accounts
#> [directory]
#> domain = "corp.example"
#> [[directory.account]]
#> name = "gmsa-web$"
#> kind = "managed-service-account"
#> ms-ds-allowed-to-delegate-to = ["MSSQLSvc/db1.corp.example:1433"]
#> [[directory.account]]
#> name = "klee"
#> ms-ds-supported-encryption-types = 24
#> [[directory.account]]
#> name = "SALES$"
#> ms-ds-supported-encryption-types = 0
#> [[directory.account]]
#> name = "svc-old"
#> ms-ds-supported-encryption-types = 12
## A type name in place of a value says nothing
cat > ad.txt <<'END'
SamAccountName                           : svc-sql
msDS-AllowedToActOnBehalfOfOtherIdentity : System.DirectoryServices.ActiveDirectorySecurity
PrincipalsAllowedToDelegateToAccount     : {CN=svc-ssis,OU=Services,DC=corp,DC=example}

SamAccountName                           : svc-web
msDS-AllowedToActOnBehalfOfOtherIdentity : {System.Security.AccessControl.RawSecurityDescriptor}
PrincipalsAllowedToDelegateToAccount     : {}
END
callboard import ad.txt | labelled Warning | wc -l
grep -e ^name -e ^ms-ds imported/estate.toml

#> 0
#> name = "svc-sql"
#> ms-ds-allowed-to-act-on-behalf-of-other-identity = ["svc-ssis"]
#> name = "svc-web"
#> ms-ds-allowed-to-act-on-behalf-of-other-identity = []
## Of a whole domain, the accounts stay that the estate uses or whose SPNs name its computers
mkdir shop
printf '[[client]]\nname = "Anna"\nuser = "user7@corp.example"\ncomputer = "WS1"\n' > shop/estate.toml
{ echo 'SamAccountName,ServicePrincipalName'; seq -f 'user%g,' 600; echo 'svc-web,HTTP/ws1.corp.example'; } > all.csv
callboard import all.csv -o shop > /dev/null; grep ^name shop/estate.toml
#> name = "Anna"
#> name = "svc-web"
#> name = "user7"

## An imported SPN on another account is found for a service, whose computer may be written without its dollar sign
# Tier: thorough
mkdir shop
cat > shop/estate.toml <<'END'
directory = { domain = "corp.example", account = [{ name = "WEB1", ms-ds-allowed-to-delegate-to = ["MSSQLSvc/DB1.corp.example:1433"] }] }
client = [{ name = "Anna", computer = "WS1", user = 'CORP\anna' }]
service = [{ name = "Shop", kind = "iis", computer = "WEB1" }, { name = "Orders", kind = "sql-server", computer = "DB1", account = 'CORP\svc-sql' }]
call = [{ from = "Anna", to = "Shop" }, { from = "Shop", to = "Orders" }]
END
callboard hop shop/estate.toml | head -1
printf 'setspn -L svc-old\nRegistered ServicePrincipalNames for CN=Old,DC=corp,DC=example:\n\tMSSQLSvc/db1.corp.example:1433\n\tMSSQLSvc/db1.corp.example:1500\n' > setspn.txt
callboard import setspn.txt -o shop | head -1
callboard validate shop/estate.toml | labelled Verdict Warning
callboard hop shop/estate.toml | head -1
#> WORKS  Anna reaches Orders on DB1 as CORP\anna
#> IMPORTED  1 account
#> 1 WARNING  in shop/estate.toml
#> Warning  DEL005 shop/estate.toml:14: the SPN `MSSQLSvc/db1.corp.example:1433` is registered on `svc-old`, but service `Orders` uses the key of `svc-sql`, so it cannot decrypt the tickets of its clients
#> FAILS AT HOP 2  Anna does not reach Orders: the logon from WEB1 to DB1 fails
## A list that PowerShell has cut off keeps its entries, and proves nothing about the rest
mkdir shop
callboard explain shipped:linked-server --output shop/estate.toml > /dev/null
cat > ad.txt <<'END'
SamAccountName           : svc-sql
msDS-AllowedToDelegateTo : {cifs/A.contoso.example, cifs/B.contoso.example, cifs/C.contoso.example, cifs/D.contoso.example...}
END
callboard import ad.txt -o shop | labelled Warning
grep -e ^ms-ds -e ^unknown shop/estate.toml
callboard hop shop/estate.toml | labelled Verdict Cause Unknown
sed -i 's/\.\.\.}/}/' ad.txt
callboard import ad.txt -o shop > /dev/null
callboard hop shop/estate.toml | labelled Verdict Cause Unknown
#> Warning  ad.txt:2: the export shows `ms-ds-allowed-to-delegate-to` of `svc-sql` only in part, so it is listed under `unknown`. To get all of it, end the command with `| ConvertTo-Json`
#> ms-ds-allowed-to-delegate-to = ["cifs/A.contoso.example", "cifs/B.contoso.example", "cifs/C.contoso.example", "cifs/D.contoso.example"]
#> unknown = ["ms-ds-allowed-to-delegate-to"]
#> UNKNOWN  callboard cannot tell whether Anna reaches Stock: the logon from DB1 to DB2 is uncertain
#> Unknown  the fix rests on unread facts: SPNs, aliases, ports (1433 is assumed)
#> Cause    the list `ms-ds-allowed-to-delegate-to` of CONTOSO\svc-sql was only partly collected, so it may contain the entry that this call needs; to check:
#>            (Get-ADUser -Identity 'svc-sql' -Properties msDS-AllowedToDelegateTo).'msDS-AllowedToDelegateTo'
#> FAILS AT HOP 2  DB1 cannot pass the user's credentials to DB2 (double hop), so Anna reaches Stock as NT AUTHORITY\ANONYMOUS LOGON
#> Cause    the account CONTOSO\svc-sql uses constrained delegation, but MSSQLSvc/DB2.contoso.example:1433 is not on its delegation list
#> Unknown  the fix rests on unread facts: SPNs, aliases, ports (1433 is assumed)
