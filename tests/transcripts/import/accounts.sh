# What `import` writes of the accounts of the domain.

## The directory is known only if every account has its SPNs and both kinds of delegation
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
cat > whole.csv <<'END'
SamAccountName,ServicePrincipalName,msDS-AllowedToDelegateTo,PrincipalsAllowedToDelegateToAccount,UserAccountControl
svc-sql,MSSQLSvc/sql.corp.example:1433,,,512
END
printf 'SamAccountName,ServicePrincipalName\nsvc-web,HTTP/web.corp.example\n' > part.csv
callboard import nodes.csv whole.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 1 account
grep -m1 ^unknown imported/estate.toml
#> unknown = ["checkpoint", "network", "resource", "windows-server"]
callboard import part.csv | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 2 accounts
grep -m1 ^unknown imported/estate.toml
#> unknown = ["checkpoint", "directory", "network", "resource", "windows-server"]

## The flags of an account come from its number and from the properties that stand for one bit
# Tier: thorough
cat > cluster.txt <<'END'
Name       : N1
NodeWeight : 1

SamAccountName       : svc-old
UserAccountControl   : 66048
Enabled              : False
TrustedForDelegation : True

SamAccountName        : svc-plain
Enabled               : True
TrustedForDelegation  : False
ServicePrincipalNames : {}

SamAccountName      : gmsa-ssis$
ObjectClass         : {top, computer, msDS-GroupManagedServiceAccount}
AccountNotDelegated : True
END
callboard import cluster.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 3 accounts
sed -n '/^\[\[directory/,$p' imported/estate.toml
#> [[directory.account]]
#> name = "gmsa-ssis$"
#> kind = "managed-service-account"
#> user-account-control = ["NOT_DELEGATED"]
#>
#> [[directory.account]]
#> name = "svc-old"
#> user-account-control = ["ACCOUNTDISABLE", "NORMAL_ACCOUNT", "DONT_EXPIRE_PASSWORD", "TRUSTED_FOR_DELEGATION"]
#>
#> [[directory.account]]
#> name = "svc-plain"
#> service-principal-name = []

## An account without its logon name is named after its common name, a computer with a dollar sign
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
cat > accounts.ldf <<'END'
dn: CN=APP1,OU=Servers,DC=corp,DC=example
objectClass: computer

dn: CN=APP2,OU=Servers,DC=corp,DC=example
servicePrincipalName: TERMSRV/APP2
servicePrincipalName: HOST/APP2

dn: CN=svc-web,OU=Services,DC=corp,DC=example
objectClass: top
objectClass: user

dn: CN=svc-sql,OU=Services,DC=corp,DC=example
servicePrincipalName: MSSQLSvc/APP1

dn: CN=Operators,OU=Groups,DC=corp,DC=example
objectClass: group
END
callboard import nodes.csv accounts.ldf | head -1
#> IMPORTED, WITH GAPS  a cluster: 1 node and 4 accounts
grep ^name imported/estate.toml
#> name = "N1"
#> name = "APP1$"
#> name = "APP2$"
#> name = "svc-sql"
#> name = "svc-web"

## Other accounts and groups are named, whether a file has their SID or their distinguished name
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
cat > accounts.json <<'END'
[{ "SamAccountName": "svc-sql",
   "MemberOf": ["CN=Database Services,OU=Groups,DC=corp,DC=example"],
   "PrincipalsAllowedToDelegateToAccount":
     ["S-1-5-21-1-2-3-1101", "S-1-5-21-1-2-3-1102", "S-1-5-21-1-2-3-1999", "CN=Doe\\, Jo,OU=Staff,DC=corp,DC=example"] },
 { "SamAccountName": "svc-ssis", "SID": "S-1-5-21-1-2-3-1101" },
 { "SamAccountName": "jdoe", "DistinguishedName": "CN=Doe\\, Jo,OU=Staff,DC=corp,DC=example" },
 { "DistinguishedName": "CN=APP1,OU=Servers,DC=corp,DC=example", "ObjectClass": "computer", "SID": "S-1-5-21-1-2-3-1102" }]
END
callboard import nodes.csv accounts.json | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 4 accounts
sed -n '/"svc-sql"/,/^$/p' imported/estate.toml
#> name = "svc-sql"
#> member-of = ["Database Services"]
#> ms-ds-allowed-to-act-on-behalf-of-other-identity = ["APP1$", "jdoe", "S-1-5-21-1-2-3-1999", "svc-ssis"]
#>

## Two people with the same surname stay two accounts
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
cat > setspn.txt <<'END'
Registered ServicePrincipalNames for CN=Doe\, Jo,OU=Staff,DC=corp,DC=example:
        HTTP/jo.corp.example
Registered ServicePrincipalNames for CN=Doe\, Max,OU=Staff,DC=corp,DC=example:
        HTTP/max.corp.example
END
callboard import nodes.csv setspn.txt | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node and 2 accounts
#> Note     assumed: the logon name of `Doe, Jo` is the same as its common name (CN), which is all that the file has. If not, import `setspn -L LOGON-NAME` with its command line
#>          assumed: the logon name of `Doe, Max` is the same as its common name (CN), which is all that the file has. If not, import `setspn -L LOGON-NAME` with its command line

## Of more than 500 accounts, those of the cluster and of SQL Server stay, and those that delegate
# Tier: thorough
cat > n1.json <<'END'
{ "schema": "collected/1",
  "computer": [{ "Name": "N1" }],
  "resources": [{ "Name": "Name", "OwnerGroup": "Sales", "ResourceType": "Network Name", "DnsName": "SALES" }],
  "services": [{ "Name": "MsDtsServer150", "StartMode": "Manual", "StartName": "CORP\\svc-ssis" }] }
END
cat > accounts.csv <<'END'
SamAccountName,ServicePrincipalName,msDS-AllowedToDelegateTo
N1$,,
SALES$,,
svc-ssis,,
svc-sql,HTTP/reports;MSSQLSvc/sql:1433,
svc-web,,cifs/files
END
seq -f 'user%g,,' 495 >> accounts.csv
callboard import n1.json accounts.csv -o all | labelled Verdict Warning Note Assumed Skipped
#> IMPORTED, WITH GAPS  a cluster: 1 node, 1 role, 1 resource and 500 accounts
grep -c '^\[\[directory.account' all/estate.toml
#> 500
echo 'svc-mail,SMTP/mail,' >> accounts.csv
callboard import n1.json accounts.csv -o some --show not-understood | grep -e 'items in' -e 'csv:502'
#> Skipped  496 items in the files were not imported (--show not-understood)
#>   accounts.csv:502: an account that has nothing to do with the estate
sed -n '/^\[\[directory/,$p' some/estate.toml | grep ^name
#> name = "N1$"
#> name = "SALES$"
#> name = "svc-sql"
#> name = "svc-ssis"
#> name = "svc-web"

## A group of the directory is no account, and a comma in a name loses its escape
# Tier: thorough
printf 'Name,Id,State\nN1,1,Up\n' > nodes.csv
printf 'dn: CN=Operators,DC=corp\nobjectClass: group\n\ndn: CN=Doe\\, Jo,DC=corp\nobjectClass: user\n' > accounts.ldf
callboard import nodes.csv accounts.ldf --show not-understood | grep '^  [^ ]'; grep Doe imported/estate.toml
#>   accounts.ldf:1: an object of the directory that is no account
#> name = "Doe, Jo"
