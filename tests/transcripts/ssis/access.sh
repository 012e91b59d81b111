## A local group grants nothing after a failover
# Tier: thorough
grant 'NODE1\\Etl' '"Modify"'
problems Fix Try
verdict what-if estate.toml lose NODE1
#> FIX NEEDED  CLU1 does not survive the loss of NODE1
#> Problem      client PC loses access to packages if NODE1 fails
#> Cause        "NODE1\Etl" is a local account, so its permission on "P:\Packages" counts only on NODE1 (SSIS014)
#> Try          grant the permission to a domain group of the users instead, and remove this entry
#> NO  if NODE1 loses power, PC loses access to packages

## The Administrators of one node are those of every node
# Tier: thorough
grant 'NODE1\\Administrators' '"Modify"'
problems
verdict hop estate.toml
#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness; review 2 warnings
#> WORKS  client PC can manage packages in every store listed below

## A client who cannot open a package gets no all-clear
grant 'CORP\\Etl' '"List Folders", "Write"'
callboard what-if estate.toml lose NODE1 | labelled Impact
#> Impact       SSIS runs on NODE2 with P:\SSIS\MsDtsSrvr.ini.xml, as intended
#>              opening packages in the file system from PC: denied (folder permissions), as before

## A client that connects to a node is told the name of the role, whether or not SSIS runs there today
# Tier: thorough
edit "1a client = [{ name = 'PC', connects-to = 'NODE1' }]"
problems Fix Try
callboard hop estate.toml | labelled Verdict 'To do' Try Next
edit "s/connects-to = 'NODE1'/connects-to = 'NODE2'/"
problems Fix Try
edit "s/connects-to = 'NODE2'/connects-to = 'SALESSQL'/"
problems

#> FIX NEEDED  CLU1 does not survive the loss of NODE1
#> Problem      client PC loses access to packages if NODE1 fails
#> Cause        client PC connects to NODE1, so it finds SSIS only while that name is on the same node (SSIS038)
#> Fix          manual step: connect to SALESSQL, which moves with SSIS
#>              this resolves it (simulated)
#> FAILS AFTER A FAILOVER  client PC can manage packages in msdb of SALESSQL today, but not with Sales on NODE2 (not reachable)
#> Next     connect to SSIS by a network name of its role
#> FIX NEEDED  CLU1 has 1 problem
#> Problem      client PC connects to NODE2, so it finds SSIS only while that name is on the same node (SSIS038)
#> Fix          manual step: connect to SALESSQL, which moves with SSIS
#>              this resolves it, and causes no new problem (simulated)
#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness; review 2 warnings
## A user who works on a node loses nothing with that node
# Tier: thorough
edit "1a client = [{ name = 'PC', computer = 'NODE2' }]"
problems
verdict what-if estate.toml lose NODE2

#> NOTHING TO FIX  CLU1 survives the loss of any one server or the witness; review 2 warnings
#> YES, BUT  the cluster survives when NODE2 loses power only if nothing else fails
## A user whom no node admits does not hide that one node refuses another
# Tier: thorough
edit "1a client = [{ name = 'PC', user = 'ops@corp.example' }, { name = 'PC2', user = 'guest@corp.example' }]"
edit "/^name = \"NODE1\"/a dcom-access = ['ops@corp.example']"
on_node2 "dcom-access = []"
problems Fix Try
#> FIX NEEDED  CLU1 does not survive the loss of NODE1
#> Problem      client PC loses access to packages if NODE1 fails
#> Cause        while NODE2 owns SSIS, guest@corp.example, ops@corp.example cannot connect from another computer (DCOM: "Access is denied") (SSIS020)
#> Try          on every node, add the users to Distributed COM Users and grant launch, activation and access for SSIS in dcomcnfg
