## A misspelt everyday verb gets that verb, and a target in its place gets the order
callboard what-if shipped:k2 pach N1
callboard what-if shipped:k2 loose N1
callboard what-if shipped:k2 lose N1 then rebot N2
callboard what-if shipped:k2 N1 fails
callboard what-if shipped:k2 explode N1
callboard what-if shipped:k2 lose DB7
#> error: no verb is named `pach`; did you mean `patch`?
#> [exit 2]
#> error: no verb is named `loose`; did you mean `lose`?
#> [exit 2]
#> error: no verb is named `rebot`; did you mean `reboot`?
#> [exit 2]
#> error: what-if does not take these words; to simulate a power failure, run:
#>   callboard what-if shipped:k2 lose N1
#> See "Will this change cause downtime?" in the manual: docs/downtime.md
#> [exit 2]
#> error: no verb is named `explode`; try patch, lose, reboot, shutdown, crash, stop, start or failover; `callboard what-if --help` lists all
#> For a change of structure, give `callboard plan` an edited copy of the estate file.
#> See "Will this change cause downtime?" in the manual: docs/downtime.md
#> [exit 2]
#> error: no node is named `DB7`; known: N1, N2
#> [exit 2]

## A command of another program gets the one that does its job, and a word like none gets no guess
# Tier: thorough
for word in check init reprot frobnicate; do callboard "$word" | grep -E '^error|tip'; done
callboard version | cut -d ' ' -f 1
callboard what-if '/?' | head -n 1
#> error: unrecognized subcommand 'check'
#>   tip: a similar subcommand exists: 'validate'
#> error: unrecognized subcommand 'init'
#>   tip: a similar subcommand exists: 'new'
#> error: unrecognized subcommand 'reprot'
#>   tip: a similar subcommand exists: 'report'
#> error: unrecognized subcommand 'frobnicate'
#> callboard
#> Show what a fault or an administrator's action does to the cluster

## A missing file that is the name of an example gets its prefix
callboard report contoso
callboard validate ssis-same-role.toml
callboard hop nothing
#> error: cannot read `contoso`: there is no such file; did you mean `shipped:contoso`?
#> [exit 2]
#> error: cannot read `ssis-same-role.toml`: there is no such file; did you mean `shipped:ssis-same-role.toml`?
#> [exit 2]
#> error: cannot read `nothing`: there is no such file
#> [exit 2]

## The folder of an import is an estate, and a change may follow it as a word
# Tier: thorough
callboard import "$PROJECT/tests/fixtures/exports/alma.collected.json" -o prod | head -n 1
callboard report prod | tail -n 1
callboard what-if prod/ lose ALMA3 | tail -n 1 | cut -d ';' -f 1
callboard plan shipped:k2d patch --format json | grep -c '"since"'
#> IMPORTED, WITH GAPS  cluster ALMA: 3 nodes, 5 roles, 28 resources and 3 accounts
#> Wrote prod.html; open it in a browser.
#> Simulated from prod/estate.toml, read on 2026-03-14
#> 1

## The copy of an example never replaces somebody's work
callboard example contoso
echo '# mine' >>contoso.toml
callboard example contoso
tail -n 1 contoso.toml
callboard example shipped:linked-server -o my.toml
callboard example contso
#> Wrote contoso.toml.
#> error: cannot write `contoso.toml`: it is there already; name another file with -o
#> [exit 2]
#> # mine
#> Wrote my.toml.
#> error: no example is named `contso`; did you mean `contoso`?
#> [exit 2]

## The name of the result chooses a format that the command has, unless --format is given
callboard validate shipped:k2 -o a.JSON
callboard plan shipped:k2d --change patch -o b.html
callboard explain placement shipped:k2 SQLG -o c.json
callboard what-if shipped:k2 lose N1 --format json -o d.html
head -q -n 1 a.JSON b.html c.json d.html
#> 2 WARNINGS  in shipped:ssis-same-role; -v adds 3 notes
#> Wrote a.JSON.
#> READY  rolling patch in 6 steps, with an outage, no full rollback
#> Wrote b.html; open it in a browser.
#> PLACEMENT  if its owner is lost, role SQLG moves to N2
#> Wrote c.json.
#> YES, BUT  the cluster survives when N1 loses power only if nothing else fails
#> Wrote d.html.
#> warning: `d.html` is not HTML; --help lists the formats of the command
#> {
#> <!doctype html>
#> {
#> {

## A name that promises another format gets a warning and the same exit code
# Tier: thorough
callboard report shipped:k2 -o report.pdf | tail -n 2
callboard validate shipped:contoso -o findings.xlsx
callboard lesson quorum -o quorum.html
callboard explain shipped:k2 -o estate.json
callboard validate shipped:k2 --format csv --bom -o findings.csv
callboard validate shipped:k2 --format junit -o findings.xml
#> Wrote report.pdf.
#> warning: `report.pdf` is not PDF; write a page with -o NAME.html, and print it from a browser
#> 2 ERRORS  in shipped:contoso; -v adds 6 notes
#> Wrote findings.xlsx.
#> warning: `findings.xlsx` is not what its name says; --help lists the formats of the command
#> [exit 1]
#> Wrote quorum.html.
#> warning: `quorum.html` is not HTML; --help lists the formats of the command
#> Wrote estate.json.
#> warning: `estate.json` is not JSON; --help lists the formats of the command
#> 2 WARNINGS  in shipped:ssis-same-role; -v adds 3 notes
#> Wrote findings.csv.
#> 2 WARNINGS  in shipped:ssis-same-role; -v adds 3 notes
#> Wrote findings.xml.
