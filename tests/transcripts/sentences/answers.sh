## A what-if has each statement as a sentence on one line
# Tier: thorough
callboard what-if shipped:two-data-centers lose Main
#> No: the cluster does not survive if site "Main" loses power (N1 and N2 together).
#> The whole cluster stops: role "Orders" stays offline until you act.
#> Cause: the cluster has no quorum.
#> A failover to N3 can lose data in Billing and Orders: it is asynchronous, and was about 4 s behind when measured.
#> Bring N1 back; "Orders" is then online with no data loss (simulated).
#> Or: as a last resort, follow these steps; "Orders" is then online, but committed data can be lost (simulated). For the failback steps, add --show recovery. (1) Prevent split brain: make sure N1 and N2 are down and clients cannot reach them (not simulated). (2) Force quorum on N3; run on N3: `Stop-Service ClusSvc; Start-ClusterNode -Name 'N3' -FixQuorum`. (3) Force a failover of "Orders" to N3; run on N3: `ALTER AVAILABILITY GROUP [Orders AG] FORCE_FAILOVER_ALLOW_DATA_LOSS`. (4) Remove the vote from N1 and N2 (not simulated); run on N3: `(Get-ClusterNode -Name 'N1').NodeWeight = 0; (Get-ClusterNode -Name 'N2').NodeWeight = 0`.
#> Simulated from shipped:estates/two-data-centers.toml; your cluster was not touched.

## So has a report
# Tier: thorough
callboard report shipped:m2 -o report.html
#> Fix needed: "M2" does not survive the loss of N1 or N2.
#> The whole cluster can stop if N1 or N2 fails.
#> Cause: too few votes are left for quorum, and there is no witness.
#> No failover after a single failure loses committed data.
#> Manual step: add a file share or cloud witness outside the cluster's servers and sites. The cluster then keeps quorum (simulated).
#> Unknown: which node has lost its vote; the cluster picks one at random, and shows it as DynamicWeight 0; run this on any node: Get-ClusterNode | Format-Table Name, DynamicWeight
#> Simulated from shipped:estates/m2.toml; your cluster was not touched.
#> Wrote report.html; open it in a browser.

## Findings have their severity, code and place
# Tier: thorough
callboard validate shipped:k2
#> 2 warnings in shipped:estates/ssis-same-role.toml; -v adds 3 notes.
#> Warning: SSIS001 shipped:estates/ssis-same-role.toml:123: Integration Services is clustered (resource `SSIS`), which Microsoft does not recommend
#> Try: weigh the three layouts with `callboard compare`, or accept it in callboard-accepted.toml
#> Warning: SSIS027 shipped:estates/ssis-same-role.toml:123: `SSIS` shares the network name of `SQL Server`, but one Microsoft page asks for a separate name
#> Try: let SSIS depend on a Network Name with an IP Address of its own, or accept it in callboard-accepted.toml
#> SSIS033 shipped:estates/ssis-same-role.toml:14: SSIS is installed on N1, N2: each node needs a SQL Server license
#> Try: check your licenses; include passive nodes, and nodes that only run packages
#> SSIS029 shipped:estates/ssis-same-role.toml:123: `SSIS` keeps its configuration file and packages on `Disk S`, a disk of SQL Server
#> Try: move these files to a separate disk, as Microsoft recommends, and update their paths and dependencies
#> SSIS028 shipped:estates/ssis-same-role.toml:127: `SSIS` does not depend on `SQL Server Agent`, which Microsoft recommends instead of SQL Server
#> Try: let SSIS depend on `SQL Server Agent`; SSIS then also goes offline when Agent fails
#> Only files were checked, not your cluster.

## A script finds the hash of a plan after `Hash to approve:`, and the gate accepts it
take scenarios/estates/m2w.toml
callboard plan m2w.toml --change patch --update KB1 -o plan.json | tee answer
#> Ready: rolling patch in 6 steps, with an outage, can be rolled back.
#> Change: Rolling patch with KB1, one node at a time
#> "App" is offline for about 2 s.
#> Risk: While N2 is paused or down, the whole cluster could stop if N1 or the witness fails.
#> Risk: While N1 is paused or down, the whole cluster could stop if N2 or the witness fails.
#> Time: allow for 2 installations and restarts (not estimated).
#> Hash to approve: 1ba22808fdddf6a19385f35088a8b6ca7eb6500740015565ac99e5de0b669094
#> Write the script and the checklist: callboard apply plan.json --backend script
#> G ends up on N2. To move it back, plan with --fail-back.
#> Step 1: Drain N2
#> Step 2: Install KB1 on N2 and restart
#> Step 3: Resume N2
#> Step 4: Drain N1
#> Step 5: Install KB1 on N1 and restart
#> Step 6: Resume N1
#> Simulated: each step, its failures and its rollback; your cluster was not touched.
#> Wrote plan.json.
callboard gate plan.json --approved "$(sed -n 's/^Hash to approve: //p' answer)" --current m2w.toml
#> Go. The export matches the plan; next is step 1 of 6: Drain N2.
#> The age of the export is unknown: it records no time.
callboard apply plan.json --backend script
#> The script is apply.ps1, with checklist.md and ansible.yml beside it.
#> The page for the change board has the SHA-256 of this script: callboard report plan.json
#> Right before the change, test the cluster as it is then. (1) Write the collector, and copy it to a node with apply.ps1: `callboard import --collector -o collect.ps1`. (2) Take a fresh export there, in Windows PowerShell: `.\collect.ps1`. (3) Test that export, with the approved hash: `callboard gate plan.json --approved HASH --current EXPORT --script apply.ps1`. (4) After a GO, preview the script on the node: `.\apply.ps1 -WhatIf`.
#> Wrote apply.ps1, checklist.md and ansible.yml.

## An import names the files that it wrote
# Tier: thorough
printf 'Name,State,Id\nN1,Up,1\nN2,Down,2\n' > nodes.csv
callboard import nodes.csv --windows-server 2019
#> Imported, with gaps: a cluster: 2 nodes.
#> Warning: nodes.csv:3: node `N2` is Down
#> Wrote: imported/estate.toml and 1 more file
#> See whether it would survive a failure: callboard report imported/estate.toml
#> Unknown: some settings of the cluster, the quorum settings, the nodes, the networks, the resources and 4 more, at least in part (`checkpoint`, `cross-subnet-threshold`, `directory`, `network`, `node-weight` and 4 more); run the collector on any node and import its output: callboard import --collector -o collect.ps1; .\collect.ps1
#> Only files were read; your cluster was not touched.
#> Wrote imported/estate.toml and imported/last-import.state.

## A chain that fails has its cause and the commands of its fix
# Tier: thorough
callboard hop shipped:iis-to-sql-server
#> Fails at hop 2: WEB1 cannot pass the user's credentials to DB1 (double hop), so Anna reaches "Orders" as NT AUTHORITY\ANONYMOUS LOGON.
#> Path: Anna (WS1) --Kerberos--> Shop (WEB1) --NTLM, anonymous--> Orders (DB1)
#> Cause: the computer account WEB1$ is not trusted for delegation (assumed).
#> Message: Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'.
#> Assumed: WEB1$ has no constrained delegation list; check: (Get-ADComputer -Identity 'WEB1' -Properties msDS-AllowedToDelegateTo).'msDS-AllowedToDelegateTo'
#> Assumed: "Shop" impersonates its callers; check on WEB1: Get-WebConfiguration system.web/identity "IIS:\Sites\$(Read-Host Site)" | Format-List PSPath, Location, imp*, user*
#> Assumed: CONTOSO\svc-sql has the SPNs of "Orders".
#> After these steps, Anna connects as CONTOSO\anna (simulated). (1) Check that "Shop" runs as WEB1$; if not, set `account` in your file and run hop again: `$account = Read-Host -Prompt 'Account, without its domain'`. (2) In AD, allow WEB1$ to delegate to MSSQLSvc/DB1.contoso.example:1433 (constrained delegation), using the ActiveDirectory module: `Set-ADComputer -Identity $account -Add @{ 'msDS-AllowedToDelegateTo' = 'MSSQLSvc/DB1.contoso.example:1433' }`. (3) Purge the Kerberos tickets on WEB1: `klist purge -li 0x3e7`. (4) Restart the application pool of "Shop" on WEB1 (this interrupts its users). (5) Purge the Kerberos tickets on WS1: `klist purge`.
#> Or: in AD, let CONTOSO\svc-sql accept delegation from WEB1$ (resource-based). Then Anna connects as CONTOSO\anna. The delegating account can then impersonate any user to every service of the target account.
#> Or: on WEB1, configure "Shop" to call "Orders" with its own account, and give that account access. Then Anna connects as CONTOSO\WEB1$.
#> Hand the fix to a domain administrator.
#> This is an example; copy it, and put in your own names: callboard example iis-to-sql-server -o my.toml
#> Simulated from shipped:estates/double-hop/iis-to-sql-server.toml; nothing was changed.

## The other commands begin with a sentence too
# Tier: thorough
callboard run shipped:s02-different-group-failover | head -n 2
#> PASS  In its own role, SSIS fails over with the intended configuration, and the double hop remains: 14 of 14 expectations met
#> Client C1 can't list packages in msdb (double hop).
callboard sweep shipped:m2w --only nodes | head -n 1
#> Swept: 0 of 4 single faults would leave a role offline; the longest downtime is about 15 s.
callboard diff shipped:m2 shipped:m2w | head -n 1
#> Partly worse: "App" would end up Offline on N1 if network "Cluster Network 1" fails.
callboard explain shipped:logs | head -n 1
#> 3 failovers: 2 planned, 1 unplanned: lease timeout on N1 at 2026-03-10 14:02:10.
callboard explain event 1135 | head -n 1
#> KNOWN  event 1135 · a node was removed from cluster membership

## An empty variable asks for nothing
# Tier: thorough
CALLBOARD_SENTENCES=
callboard what-if shipped:m3 pause N3 | head -n 1
#> YES  you can pause N3

## The brief format has the verdict, and then the sentences
callboard what-if shipped:k2d lose N2 --format brief
#> yes-if: Yes, but the cluster survives when N2 loses power only if nothing else fails.
#> "ISG" is offline for about 30 s, N2 -> N1; "SQLG" stays online. The simulated downtime is 26.6 s.
#> SSIS runs on N1 with P:\SSIS\MsDtsSrvr.ini.xml, as intended.
#> Packages in msdb from C1: denied (double hop), as before.
#> Risk: until N2 is back, the whole cluster would stop if N1 or the witness failed.
#> Bring N2 back; this failure needs no other manual recovery.
#> Simulated from shipped:estates/ssis-own-role.toml; your cluster was not touched.

## A brief answer has at most 2,000 characters: the ends of long sentences give way
# Tier: thorough
brief() {
  printf "title = 'Long'\nestate = 'shipped:m3'\nlesson.text = '%s'\n" "$(printf 'x%.0s' $(seq $1))" > long.toml
  "$PROGRAM" run long.toml --format brief > answer
  echo "$(wc -m < answer) characters, $(grep -c '\.\.\.$' answer) cut"
}
brief 1869
#> 2000 characters, 0 cut
brief 1870
#> 1622 characters, 1 cut

## A brief answer ends after 30 lines
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > now.toml
printf "[[group]]\nname = 'R%s'\npriority = 1000\n" $(seq 26) >> now.toml
sed 's/1000/3000/' now.toml > desired.toml
callboard plan now.toml desired.toml --format brief > answer
wc -l < answer
#> 30
