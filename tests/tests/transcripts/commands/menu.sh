## The page imports an export, and asks about the estate once it is there
take tests/tests/exports/alma.collected.json
offered() { callboard menu "$@" | sed -n '/"tools"/q; /"what_if"/q; s/^ *"\(label\|estate\)": //p'; }
offered alma.collected.json --newest 1
callboard import alma.collected.json -o estate >/dev/null
offered alma.collected.json --newest 1
#> null,
#> "What was read",
#> "estate/estate.toml",
#> "What was read",
#> "Report",
#> "Check the configuration",
#> "Plan the fix",
#> "Plan a patch night",
#> "Follow the double hop",

## What came last decides the first question
take tests/tests/exports/alma.collected.json tests/tests/exports/ALMA1_cluster.log
callboard import alma.collected.json -o estate >/dev/null
callboard example linked-server >/dev/null
echo 'Cannot generate SSPI context' >pasted.txt
first() { callboard menu "$@" | sed -n '/"questions"/,/^      ]/p' | tr -d ' \n' | cut -d '[' -f 4; }
first alma.collected.json pasted.txt --newest 1
first pasted.txt alma.collected.json --newest 1
first alma.collected.json ALMA1_cluster.log --newest 2
first alma.collected.json ALMA1_cluster.log --newest 1
first alma.collected.json linked-server.toml --newest 1
first linked-server.toml alma.collected.json --newest 1
#> "explain","pasted.txt"]]
#> "report","estate/estate.toml","-o","report.html"]]
#> "report","estate/estate.toml","-o","report.html"]]
#> "explain","ALMA1_cluster.log"]]
#> "hop","linked-server.toml"]]
#> "report","estate/estate.toml","-o","report.html"]]
