## The page imports an export, and asks about the estate once it is there
take tests/fixtures/exports/alma.collected.json
offered() { callboard menu "$@" | sed -n '/"tools"/q; /"what_if"/q; s/^ *"\(label\|estate\)": //p'; }
offered alma.collected.json --newest 1
callboard import alma.collected.json -o estate >/dev/null
offered alma.collected.json --newest 1
#> null,
#> "What was read",
#> "estate/estate.toml",
#> "What was read",
#> "Will it survive?",
#> "May I patch?",
#> "Check the configuration",
#> "Plan the fix",
#> "Plan a patch night",
#> "Plan a DR test",
#> "Why does the logon fail?",

## What came last decides the first question
# Tier: thorough
take tests/fixtures/exports/alma.collected.json tests/fixtures/exports/ALMA1_cluster.log
callboard import alma.collected.json -o estate >/dev/null
callboard example linked-server >/dev/null
echo 'Cannot generate SSPI context' >pasted.txt
first() { callboard menu "$@" | sed -n '/^  "questions"/,/^      ]/p' | tr -d ' \n' | cut -d '[' -f 4; }
first alma.collected.json pasted.txt --newest 1
first pasted.txt alma.collected.json --newest 1
first alma.collected.json ALMA1_cluster.log --newest 2
first alma.collected.json ALMA1_cluster.log --newest 1
first alma.collected.json linked-server.toml --newest 1
first linked-server.toml alma.collected.json --newest 1
#> "explain","pasted.txt","estate/estate.toml"]]
#> "report","estate/estate.toml","-o","report.html"]]
#> "report","estate/estate.toml","-o","report.html"]]
#> "explain","ALMA1_cluster.log","estate/estate.toml","-o","history.html"]]
#> "hop","linked-server.toml","-o","hop.html"]]
#> "report","estate/estate.toml","-o","report.html"]]

## Accounts add to the estate that the user gave, in whatever form they come
callboard example linked-server >/dev/null 2>&1
printf 'Registered ServicePrincipalNames for CN=svc-sql,DC=contoso,DC=example:\n\tMSSQLSvc/DB1.contoso.example:1433\n' >setspn.txt
printf 'SamAccountName : svc-sql\nTrustedForDelegation : False\n' >list.txt
printf 'dn: CN=svc-sql,DC=contoso,DC=example\nsAMAccountName: svc-sql\nuserAccountControl: 512\n' >users.ldf
printf '#TYPE Microsoft.ActiveDirectory.Management.ADUser\n"Name","SamAccountName"\n"svc-sql","svc-sql"\n' >users.csv
for file in setspn.txt list.txt users.ldf users.csv; do
    callboard menu linked-server.toml "$file" --newest 1 | sed -n '/"import": {/,/^      ]/p' | tr -d ' \n' | cut -d '[' -f 3
done
#> "import","linked-server.toml","setspn.txt","-o","estate"]
#> "import","linked-server.toml","list.txt","-o","estate"]
#> "import","linked-server.toml","users.ldf","-o","estate"]
#> "import","linked-server.toml","users.csv","-o","estate"]

## A node that is down for its patch is still away when the next one fails
callboard example k2 -o ssis-same-role.toml >/dev/null 2>&1
away=$(callboard menu ssis-same-role.toml | sed -n '/"N1 is down for its patch"/,/]/s/^ *"\([^":]*\)",\?$/\1/p')
callboard what-if ssis-same-role.toml $away --then lose N2 | labelled Verdict Problem
#> NO  the cluster does not survive if you drain N1, you shut down N1 and N2 loses power
#> Problem  the whole cluster stops: role SQLG ("SQL Server" and SSIS) stays offline until you act
