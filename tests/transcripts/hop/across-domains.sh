# Chains across domains: whose an account is, what tickets show, and where a fix is made.

## An exported account belongs to the domain of its distinguished name, beside its namesake
# Tier: thorough
across 'CHILD\ben' WS1.child.east.example child.east.example within-forest
account 'WEB1$' "$LIST"
ad_user ben DC=east,DC=example 'userAccountControl : 1049088' > east.txt
ad_user ben DC=child,DC=east,DC=example 'userAccountControl : 512' >> east.txt
ad_user ben DC=child,DC=east,DC=example 'userAccountControl : 1049088' > child.txt
imported east.txt
imported child.txt
#> as-user
#> anonymous

## An exported account joins the table that the file has for it, and not that of its namesake
# Tier: thorough
across 'CHILD\ben' WS1.child.east.example child.east.example within-forest
account ben
account 'CHILD\ben'
ad_user ben DC=child,DC=east,DC=example 'userAccountControl : 1049088' > child.txt
imported child.txt > /dev/null
sed -n '/directory.account/,$p' out/estate.toml
#> [[directory.account]]
#> name = 'ben'
#>
#> [[directory.account]]
#> name = 'CHILD\ben'
#> user-account-control = ["NORMAL_ACCOUNT", "NOT_DELEGATED"]
#>

## A resource-based entry of another domain is not the front end, whether or not a trust names that domain
# Tier: thorough
across 'EAST\ben' WS1 child.east.example within-forest
for domain in DC=east DC=child,DC=east DC=north; do
    ad_user svc-sql DC=east,DC=example "PrincipalsAllowedToDelegateToAccount : {CN=WEB1,OU=S,$domain,DC=example}" > sql.txt
    imported sql.txt
done
#> as-user
#> anonymous
#> anonymous

## Without a trust, the import says that it takes two domains for one
# Tier: thorough
across 'EAST\ben' WS1
ad_user svc-sql DC=east,DC=example 'PrincipalsAllowedToDelegateToAccount : {CN=WEB1,DC=child,DC=east,DC=example}' > sql.txt
imported sql.txt
#> Warning  sql.txt: the accounts of east.example and child.east.example are taken for those of one domain, so namesakes count as one. Add a [[directory.trust]] to the estate, and import again
#> as-user

## A user's domain that no trust names is unknown, and another prefix is that of the computer
# Tier: thorough
ask() { across "$@" west.example forest && account 'WEB1$' "$UNCONSTRAINED" && verdict my.toml; }
ask ben@kid.west.example WS1.kid.west.example
ask ben@kid.west.example WS1
ask 'NORTH\ben' WS1.north.example
ask 'north.example\ben' WS1
#> unknown
#> unknown
#> unknown
#> unknown
ask ben@westcorp.test WS1.west.example
ask 'WESTCORP\ben' WS1.west.example
callboard hop my.toml -v | grep -o -m 1 'the domain WESTCORP[^;]*'
#> anonymous
#> anonymous
#> the domain WESTCORP is west.example, like the computer of its account (if not, write the account with the DNS name of its domain)
ask ben@mail.test WS1
ask 'EAST\ben' WS1.west.example
#> as-user
#> as-user

## A client whose user and computer both name another domain asks for the trust
across 'NORTH\ben' WS1.north.example
account 'WEB1$' "$UNCONSTRAINED"
verdict my.toml
#> unknown

## A list does not reach an account that has the NetBIOS name of a child domain
across 'EAST\ben' WS1 child.east.example within-forest
account 'WEB1$' "$LIST"
sed -i 's/DB1.east/DB1.child.east/; s/EAST.svc-sql/SALESNB\\svc-sql/' my.toml
verdict my.toml
#> anonymous

## Tickets that rule delegation out overrule the file
across 'EAST\ben' WS1
account WEB1 "$UNCONSTRAINED"
tickets EAST 0x40e10000 EAST 0x40a10000
imported klist.txt
#> Warning  klist.txt: the ticket for HTTP/WEB1.east.example does not allow unconstrained delegation, so TRUSTED_FOR_DELEGATION was removed from WEB1$. If the ticket is older than a change, run klist purge and try again
#> anonymous
across 'EAST\ben' WS1
account 'WEB1$' "$LIST"
account ben 'user-account-control = ["DONT_EXPIRE_PASSWORD"]'
tickets EAST 0x00e10000 EAST 0x00a10000
imported klist.txt
#> Warning  klist.txt: `user-account-control` of account ben also has NOT_DELEGATED
#> anonymous

## A ticket that has lost ok_as_delegate at a trust says nothing about the account
across 'WEST\ben' WS1 west.example forest
account 'WEB1$' "$UNCONSTRAINED"
tickets WEST 0x40e10000 EAST 0x40a10000
imported klist.txt
grep TRUSTED out/estate.toml
#> anonymous
#> user-account-control = ["TRUSTED_FOR_DELEGATION"]

## Tickets of a namesake are left out, and one from an unexpected domain makes the chain unknown
# Tier: thorough
across 'EAST\ben' WS1
tickets WEST 0x40e10000 EAST 0x40a50000
imported klist.txt
#> Warning  klist.txt: its tickets were left out: they belong to ben@west.example, but the estate's domain is east.example and no trust names the other. If that is the user, correct `user` and add the [[directory.trust]]
#> anonymous
across 'WEST\ben' WS1 west.example forest
account 'WEB1$' "$LIST"
tickets WEST 0x40e10000 WEST 0x40a10000
imported klist.txt
callboard hop out/estate.toml | labelled Verdict Cause Unknown
#> Warning  klist.txt: the ticket for HTTP/WEB1.east.example comes from west.example, but by the estate the account of "Shop" is in another domain
#> unknown
#> UNKNOWN  callboard cannot tell whether Ben reaches Orders: the logon from WS1 to WEB1 is uncertain
#> Cause    the ticket for HTTP/WEB1.east.example was seen to come from west.example, but according to the file the account of Shop is in another domain, so its `account` or `computer` is wrong, or another account has the SPN; once it is fixed, remove `observed-realm`; to check:
#>            setspn -T 'west.example' -Q 'HTTP/WEB1.east.example'

## Only a suffix that the server's forest can claim is routed; otherwise the host gets another name
# Tier: thorough
for host in shop.west.example shop.com shop.co.uk www.shop.test; do
    across 'WEST\ben' WS1 west.example forest
    account 'WEB1$' "$LIST"
    first_call "host = \"$host\""
    fixes | grep -o 'add [^ ]* as a UPN suffix\|Shop as [^ ]*' | uniq
done
#> Shop as shop.east.example
#> add shop.com as a UPN suffix
#> add shop.co.uk as a UPN suffix
#> add shop.test as a UPN suffix

## A trust does not route the names of the user's own forest
ask() {
    account 'WEB1$' "$LIST" "service-principal-name = [\"HTTP/$1\"]"
    first_call "host = \"$1\""
    verdict my.toml
}
across 'WEST\ben' WS1 west.example forest 'name-suffixes = ["west.example"]' && ask shop.west.example
across 'CHILD\ben' WS1 child.east.example forest && ask shop.child.east.example
#> anonymous
#> anonymous

## An SPN that is left on an account of another forest is moved
across 'EAST\ben' WS1 west.example forest
account 'WEB1$' "$LIST"
account 'WEST\old' 'service-principal-name = ["MSSQLSvc/DB1.east.example:1433"]'
callboard hop my.toml | grep 'setspn -[DS]'
#>              setspn -D 'MSSQLSvc/DB1.east.example:1433' 'west.example\old'
#>              setspn -S 'MSSQLSvc/DB1.east.example:1433' 'EAST\svc-sql'

## Windows Authorization Access Group counts in the user's domain
for group in '' 'WEST\'; do
    across 'WEST\ben' WS1 west.example forest
    first_call 'authentication = "ntlm"'
    account 'WEST\ben' 'token-groups-readable = false'
    account 'WEB1$' "$LIST" 'user-account-control = ["TRUSTED_TO_AUTH_FOR_DELEGATION"]' \
        "member-of = ['${group}Windows Authorization Access Group']"
    callboard hop my.toml --show fixes | sed -n '1p; /^Fixes /,${/Add-AD/p; /administrator/p;}'
done
#> FAILS AT HOP 2  WEB1 cannot pass the user's credentials to DB1 (double hop), so Ben reaches Orders as NT AUTHORITY\ANONYMOUS LOGON
#>              Add-ADGroupMember -Identity 'S-1-5-32-560' -Members (Get-ADComputer -Identity $account -Server 'east.example') -Server 'west.example'
#> Next     hand the fix to a domain administrator of west.example
#> Next     hand the fix to an administrator of Shop, with an administrator of Orders
#> Next     hand the fix to an administrator of Shop, with an administrator of Orders
#> WORKS  Ben reaches Orders on DB1 as WEST\ben

## The proxy of a job is in a domain that both ends trust, and is proposed once
for direction in '' 's/^trusted = .*/trusted = "east.example"\ntrusting = "west.example"/'; do
    across 'EAST\ben' WS1 west.example forest 'one-way = true'
    sed -i 's/"iis"/"ssis-catalog"/; s/DB1.east/DB1.west/; s/EAST.svc-sql/WEST\\svc-sql/' my.toml
    sed -i "$direction" my.toml
    fixes | grep -o 'a proxy of the domain [^ ]*'
done
#> a proxy of the domain west.example
#> a proxy of the domain east.example

## Constrained delegation is said to work without the TGT only where it does
for kind in forest external; do
    across 'WEST\ben' WS1 west.example $kind
    account 'WEB1$' "$UNCONSTRAINED"
    callboard hop my.toml | grep 'no constrained'
done
#>          the computer account WEB1$ has no constrained delegation (assumed), which would work without the TGT
#>          the computer account WEB1$ has no constrained delegation (assumed)

## An observed protocol settles a short name and an external trust, but not delegation over the latter
# Tier: thorough
ask() {
    across 'WEST\ben' WS1 west.example "$1"
    account 'WEB1$' "$LIST"
    first_call "host = \"$2\", observed-authentication = \"$3\""
    verdict my.toml
}
ask forest WEB1 kerberos
ask forest WEB1 ntlm
ask external WEB1.east.example kerberos
ask external WEB1.east.example ntlm
#> as-user
#> anonymous
#> unknown
#> anonymous

## An estate without calls or SSIS is told how to describe a call
callboard hop shipped:replica-pair | labelled Verdict Next
#> NO HOP  this cluster has no SSIS service to check
#> Next     for a linked server or a web site, describe its servers:
#>            callboard new chain
