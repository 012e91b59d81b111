# How `import` reads the accounts of a domain: LDIF, setspn and SharpHound.

## Comments of LDIF are passed over, folded lines are joined, and text may be in base64
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > accounts.ldf <<'END'
version: 1

# Services, contoso.example
DN: CN=svc-sql,OU=Services,DC=contoso,DC=example
changetype: add
servicePrincipalName: MSSQLSvc/sales.contoso.exa
 mple:1433
servicePrincipalName: MSSQLSvc/sales.contoso.example

dn: CN=Buero,OU=Services,DC=contoso,DC=example
sAMAccountName:: c3ZjLWLDvHJv
-- More --
END
import nodes.csv accounts.ldf
#>   nodes.csv: CSV
#>   accounts.ldf: LDIF
#> not understood
#>   accounts.ldf:12: a line that is no attribute
#> [[node]]  name = "N1"  node-weight = 1
#> [directory]  domain = "contoso.example"
#> [[directory.account]]  name = "svc-büro"
#> [[directory.account]]  name = "svc-sql"  service-principal-name = ["MSSQLSvc/sales.contoso.example", "MSSQLSvc/sales.contoso.example:1433"]

## A change in LDIF is not taken for the state of the directory
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > change.ldf <<'END'
dn: CN=svc-sql,OU=Services,DC=contoso,DC=example
changetype: modify
add: servicePrincipalName
servicePrincipalName: MSSQLSvc/sales.contoso.example
-

dn: OU=Services,DC=contoso,DC=example
objectClass: organizationalUnit

dn: CN=svc-web,OU=Services,DC=contoso,DC=example
objectClass: user
END
import nodes.csv change.ldf
#>   nodes.csv: CSV
#>   change.ldf: LDIF
#> not understood
#>   change.ldf:1: a change to the directory, which may not have been made
#>   change.ldf:7: an object of the directory that is no account
#> [[node]]  name = "N1"  node-weight = 1
#> [directory]  domain = "contoso.example"
#> [[directory.account]]  name = "svc-web"

## Each account of setspn -L has the SPNs below it, or none
# Tier: thorough
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > setspn.txt <<'END'
Registered ServicePrincipalNames for CN=svc-sql,OU=Services,DC=contoso,DC=example:
        MSSQLSvc/sales.contoso.example:1433
And the account of SSIS/SSRS:
Registered ServicePrincipalNames for CN=svc-ssis,OU=Services,DC=contoso,DC=example:
END
import nodes.csv setspn.txt
#>   nodes.csv: CSV
#>   setspn.txt: setspn
#> not understood
#>   setspn.txt:3: a line outside any table or list
#> [[node]]  name = "N1"  node-weight = 1
#> [directory]  domain = "contoso.example"
#> [[directory.account]]  name = "svc-sql"  service-principal-name = ["MSSQLSvc/sales.contoso.example:1433"]
#> [[directory.account]]  name = "svc-ssis"  service-principal-name = []

## The accounts of setspn -Q follow each other, and a name without SPNs says nothing
# Tier: thorough
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > setspn.txt <<'END'
Checking domain DC=contoso,DC=example
CN=svc-sql,OU=Services,DC=contoso,DC=example
        MSSQLSvc/sales.contoso.example:1433
CN=N1,OU=Test/Dev,DC=contoso,DC=example
        MSSQLSvc/n1.contoso.example:1433
        HOST/N1
CN=svc-ssis,OU=Services,DC=contoso,DC=example

Existing SPN found!
We moved CN=svc-web yesterday
and/or today
END
import nodes.csv setspn.txt
#>   nodes.csv: CSV
#>   setspn.txt: setspn
#> not understood
#>   setspn.txt:7: a line outside any table or list
#>   setspn.txt:10: a line outside any table or list
#>   setspn.txt:11: a line outside any table or list
#> [[node]]  name = "N1"  node-weight = 1
#> [directory]  domain = "contoso.example"
#> [[directory.account]]  name = "N1$"  service-principal-name = ["HOST/N1", "MSSQLSvc/n1.contoso.example:1433"]
#> [[directory.account]]  name = "svc-sql"  service-principal-name = ["MSSQLSvc/sales.contoso.example:1433"]

## A duplicate of setspn -X is a finding with its accounts
cat > setspn.txt <<'END'
Checking domain DC=contoso,DC=example
Processing entry 0
MSSQLSvc/sales.contoso.example:1433 is registered on these accounts:
        CN=svc-sql,OU=Services,DC=contoso,DC=example
        CN=N1,OU=Servers,DC=contoso,DC=example
END
notes_of setspn.txt
#>   setspn.txt: setspn
#> findings
#>   setspn.txt:3: the SPN `MSSQLSvc/sales.contoso.example:1433` is registered on 2 accounts, so Kerberos fails for it: CN=svc-sql,OU=Services,DC=contoso,DC=example; CN=N1,OU=Servers,DC=contoso,DC=example

## An empty delegation list of SharpHound says nothing, unlike its other empty lists
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
cat > computers.json <<'END'
{"data": [
  {"ObjectIdentifier": "S-1-5-21-1-2-3-1105", "AllowedToAct": [],
   "Properties": {"samaccountname": "WEB1$", "serviceprincipalnames": [], "allowedtodelegate": ["cifs/n1"]}},
  {"ObjectIdentifier": "S-1-5-21-1-2-3-1106", "AllowedToAct": [{"ObjectIdentifier": "S-1-5-21-1-2-3-1105"}],
   "Properties": {"samaccountname": "N1$", "serviceprincipalnames": ["HOST/N1"], "allowedtodelegate": []}}],
 "meta": {"type": "computers", "count": 2, "version": 6}}
END
notes_of nodes.csv computers.json
#>   nodes.csv: CSV
#>   computers.json: SharpHound
sed -n '/^\[\[directory.account/,$p' imported/estate.toml
#> [[directory.account]]
#> name = "N1$"
#> ms-ds-allowed-to-act-on-behalf-of-other-identity = ["WEB1$"]
#> service-principal-name = ["HOST/N1"]
#>
#> [[directory.account]]
#> name = "WEB1$"
#> ms-ds-allowed-to-delegate-to = ["cifs/n1"]
#> service-principal-name = []
unknown
#> unknown = ["checkpoint", "directory", "network", "resource", "windows-server"]

## The groups of SharpHound are not taken for accounts
# Tier: thorough
printf 'Name,NodeWeight\nN1,1\n' > nodes.csv
echo '{"data": [{"Properties": {"samaccountname": "Operators"}}], "meta": {"type": "groups"}}' > groups.json
import nodes.csv groups.json
#>   nodes.csv: CSV
#>   groups.json: no known export
#> findings
#>   groups.json:1: nothing was taken from it: it is no known export
#> not understood
#>   groups.json:1: objects other than users and computers
#> [[node]]  name = "N1"  node-weight = 1
#> [[import-warning]]  source = "groups.json:1"  text = "nothing was taken from it: it is no known export"
