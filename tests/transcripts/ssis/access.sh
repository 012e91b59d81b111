## A local group grants nothing after a failover
grant 'NODE1\\Etl' '"Modify"'
problems Fix
verdict what-if estate.toml lose NODE1
#> FIX NEEDED  CLU1 does not survive the loss of NODE1
#> Problem      client PC loses access to packages if NODE1 fails
#> Cause        "NODE1\Etl" is a local account, so its permission on "P:\Packages" counts only on NODE1 (SSIS014)
#> Fix          grant the permission to a domain group of the users instead, and remove this entry (not simulated)
#> NO  if NODE1 loses power, PC loses access to packages

## The Administrators of one node are those of every node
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
