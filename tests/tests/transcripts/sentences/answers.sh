## A what-if has each statement as a sentence on one line
callboard what-if shipped:two-data-centers lose Main
#> If site "Main" loses power (N1 and N2 together), the whole cluster stops: role "Orders" stays offline until somebody acts.
#> A failover to N3 can lose data of Billing and Orders: it is asynchronous, and was about 4 s behind when measured.
#> To do: Bring N1 back. Simulated: "Orders" is then online, and no committed data is lost.
#>        If you can't, force quorum on N3, then force a failover of "Orders" to N3. Simulated: "Orders" is then online, but committed data can be lost. To fail over, run on N3: ALTER AVAILABILITY GROUP [Orders AG] FORCE_FAILOVER_ALLOW_DATA_LOSS
#>
#>    0 s  site "Main" loses power (N1 and N2 together)
#>   20 s  N3 loses contact with N1
#>   20 s  N3 loses contact with N2
#> 20.6 s  N3 loses quorum
#>
#> More: -v, or --show before,timeline,after,recovery,risks,limits
#> Simulated from shipped:estates/two-data-centers.toml; your cluster was not touched. Assumed: 3 values.

## So has a report
callboard report shipped:m2 -o report.html
#> Would "M2" survive?
#> 1 mistake: the whole cluster can stop if N1 or N2 fails, because too few votes are left, and there is no witness.
#> It does not survive the loss of N1 or N2.
#> Data: No failover after a single failure loses committed data.
#> To do: Your decision: Set up a file share or cloud witness outside the servers and sites of the cluster. Simulated: the cluster then keeps quorum.
#> Unknown: which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0. Run this on any node: Get-ClusterNode | Format-Table Name, DynamicWeight
#>
#> Simulated from shipped:estates/m2.toml; your cluster was not touched.
#> Wrote report.html; open it in a browser.

## Findings have their severity, code and place
callboard validate shipped:k2
#> No errors. 2 warnings, 3 notes in shipped:estates/k2.toml.
#>
#> warning SSIS001  shipped:estates/k2.toml:106: `SSIS` runs SSIS as a cluster resource. Microsoft does not recommend this.
#>         fix      run SSIS on each node outside the cluster, or accept it with [[acknowledge]] rule = "SSIS001"
#> warning SSIS027  shipped:estates/k2.toml:106: `SSIS` has no network name of its own. Microsoft asks for one in the role of `SQL Server`.
#>         fix      add an IP Address and a Network Name that only SSIS depends on, or acknowledge SSIS027
#> note    SSIS033  shipped:estates/k2.toml:14: SSIS is installed on N1, N2: each node needs a SQL Server license
#>         fix      check your licenses; include passive nodes, and nodes that only run packages
#> note    SSIS029  shipped:estates/k2.toml:106: `SSIS` keeps its configuration file and packages on `Disk S`, a disk of SQL Server
#>         fix      move these files to a separate disk, as Microsoft recommends
#> note    SSIS028  shipped:estates/k2.toml:110: `SSIS` does not depend on `SQL Server Agent`, which Microsoft recommends instead of SQL Server
#>         fix      let SSIS depend on `SQL Server Agent`; SSIS then also goes offline when Agent fails
#>
#> Only files were checked, not your cluster. More: -v, --show skipped, `callboard explain CODE`.

## A script finds the hash of a plan after `Hash to approve:`, and the gate accepts it
take scenarios/estates/m2w.toml
callboard plan m2w.toml --change patch --update KB1 -o plan.json | tee answer
#> Ready: 6 steps. Update the nodes one after the other. "App" is offline for 2 s.
#> Warning: While N2 is paused or down, N1 and the witness must not fail: the whole cluster could stop.
#> Warning: While N1 is paused or down, N2 and the witness must not fail: the whole cluster could stop.
#> Time: about 6 s, plus however long steps 2 and 5 take.
#> Hash to approve: 299c3fca15ede467820167a3c4233fcedf168870b75e8d56544e6926f34cc76c
#> To do: Write the script and the check list: callboard apply plan.json --backend script
#>        Afterwards G runs on N2. The plan does not move it back.
#>
#> STEP                     WHO     INTERRUPTS  UNDO
#> 1 Drain N2               script  -           back to Up
#> 2 Update and restart N2  person  -           remove it, by hand
#> 3 Resume N2              script  -           back to Paused
#> 4 Drain N1               script  App (2 s)   back to Up
#> 5 Update and restart N1  person  -           remove it, by hand
#> 6 Resume N1              script  -           back to Paused
#>
#> More: -v, or --show steps,failures,order,gate,limits
#> Simulated: each step, its failures and its undo; your cluster was not touched. Assumed: 1 value.
#> Wrote plan.json.
callboard gate plan.json --approved "$(sed -n 's/^Hash to approve: //p' answer)" --current m2w.toml
#> Go. The export fits the plan. Next is step 1 of 6: Drain N2.
callboard apply plan.json --backend script
#> Wrote apply.ps1, checklist.md and ansible.yml.
#> The script is apply.ps1, with checklist.md and ansible.yml beside it.
#> Copy it to a node, and start in Windows PowerShell with: .\apply.ps1 -WhatIf

## An import names the files that it wrote
printf 'Name,State,Id\nN1,Up,1\nN2,Down,2\n' > nodes.csv
callboard import nodes.csv --windows-server 2019
#> Wrote imported/estate.toml and imported/last-import.state.
#> Imported a cluster with 2 nodes into imported/estate.toml.
#> Finding at nodes.csv:3: node `N2` is Down.
#> To do: Check it: callboard validate imported/estate.toml
#> Unknown: `checkpoint`, `cross-subnet-threshold`, `directory`, `network`, `node-weight` and 4 more, where the estate says so. Most is read by running this script on a node, with -All: callboard import --collector -o collect.ps1
#>
#> FILE       READ AS
#> nodes.csv  CSV
#>
#> More: -v, or --show files,findings,not-understood
#> Only files were read; your cluster was not touched.

## A chain that fails has its cause and the commands of its fix
callboard hop shipped:iis-to-sql-server
#> Anna reaches "Orders" as NT AUTHORITY\ANONYMOUS LOGON: "Shop" cannot pass the user's credentials on (double hop).
#> The computer account WEB1$ is not allowed to delegate, as far as the file says.
#> To do: Allow WEB1$ to delegate to MSSQLSvc/DB1.contoso.example:1433 (constrained delegation).
#>          Set-ADComputer -Identity 'WEB1' -Add @{ 'msDS-AllowedToDelegateTo' = 'MSSQLSvc/DB1.contoso.example:1433' }
#>        Then run klist purge -li 0x3e7 on WEB1, restart the application pool of "Shop" (its users are interrupted) and run klist purge on WS1. Simulated: Anna then arrives as CONTOSO\anna.
#>        Who may do this: a domain administrator.
#>        Or: Let CONTOSO\svc-sql accept delegation from WEB1$ (resource-based). The account that delegates can then act as any user, without a logon, at every service of the target's account.
#>        Or: Let "Shop" call "Orders" with its own account, and give that account access. Simulated: Anna then arrives as CONTOSO\WEB1$.
#>
#> HOP  FROM          TO             ASKS FOR                           OVER      ARRIVES AS
#> 1    Anna on WS1   Shop on WEB1   HTTP/WEB1.contoso.example          Kerberos  CONTOSO\anna
#> 2    Shop on WEB1  Orders on DB1  MSSQLSvc/DB1.contoso.example:1433  NTLM      ANONYMOUS LOGON
#>
#> You would see: Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'.
#> Assumed: WEB1$ has no list for constrained delegation (`ms-ds-allowed-to-delegate-to`). Check:
#>            (Get-ADComputer -Identity 'WEB1' -Properties msDS-AllowedToDelegateTo).'msDS-AllowedToDelegateTo'
#>          WEB1$ is enabled, and trusted neither for unconstrained delegation nor for any protocol (`user-account-control`). Check:
#>            Get-ADComputer -Identity 'WEB1' -Properties TrustedForDelegation, TrustedToAuthForDelegation, AccountNotDelegated
#>          CONTOSO\svc-sql accepts no resource-based delegation (`ms-ds-allowed-to-act-on-behalf-of-other-identity`). Check:
#>            (Get-ADUser -Identity 'svc-sql' -Properties PrincipalsAllowedToDelegateToAccount).'PrincipalsAllowedToDelegateToAccount'
#>          CONTOSO\svc-sql has the SPNs of "Orders".
#>          -v lists 13 more defaults.
#> More: -v, or --show chains,fixes,exchanges
#> This is an example. To put in your own names: callboard example iis-to-sql-server -o my.toml

## The other commands begin with a sentence too
callboard run shipped:s02-different-group-failover | head -n 2
#> PASS  In its own role, SSIS fails over with the intended configuration, and the double hop remains: 14 of 14 expectations met
#> If N2 loses power, role "ISG" ("SSIS") is offline for 26.6 s and then runs on N1. Role "SQLG" stays online.
callboard sweep shipped:m2w --only nodes | head -n 1
#> 0 of 4 single faults would leave a role offline. The longest outage is 12.6 s.
callboard diff shipped:m2 shipped:m2w | head -n 1
#> shipped:estates/m2w.toml is better than shipped:estates/m2.toml in 7 of 12 simulated cases, and worse in none.
callboard explain shipped:logs | head -n 1
#> lease-expired: The lease between SQL Server and the cluster expired on N1. Role "Sales" moved from N1 to N2, and was away for at least 9 s.
callboard explain event 1135 | head -n 1
#> event 1135 · a node was removed from cluster membership

## An empty variable asks for nothing
CALLBOARD_SENTENCES=
callboard what-if shipped:m3 pause N3 | head -n 1
#> YES  you can pause N3

## The brief format has the verdict, and then the sentences
callboard what-if shipped:k2d lose N2 --format brief
#> yes-if: If N2 loses power, role "ISG" ("SSIS") is offline for 26.6 s and then runs on N1. Role "SQLG" stays online.
#> Until N2 is back, N1 and the witness must not fail: the whole cluster would stop.
#>    0 s  N2 loses power
#>    5 s  N1 loses contact with N2
#> 11.6 s  N1 wins the witness and keeps quorum
#> 11.6 s  N1 takes over role "ISG"
#> 26.6 s  "SSIS" is online
#> To do: Bring N2 back. The roles need no help.
#> Simulated from shipped:estates/k2d.toml; your cluster was not touched. Assumed: 1 value.

## A brief answer has at most 2,000 characters: the ends of long sentences give way
brief() {
  printf "title = 'Long'\nestate = 'shipped:m3'\nlesson.text = '%s'\n" "$(printf 'x%.0s' $(seq $1))" > long.toml
  callboard run long.toml --format brief > answer
  echo "$(wc -m < answer) characters, $(grep -c '\.\.\.$' answer) cut"
}
brief 1848
#> 2000 characters, 0 cut
brief 1849
#> 1644 characters, 1 cut

## A brief answer gives up rows until it has 30 lines
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > now.toml
printf "[[group]]\nname = 'R%s'\npriority = 1000\n" $(seq 26) >> now.toml
sed 's/1000/3000/' now.toml > desired.toml
callboard plan now.toml desired.toml --format brief > answer
wc -l < answer; grep 'more row' answer
#> 30
#> ... and 3 more rows (-v)
