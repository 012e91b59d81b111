# What validate says of the order of the steps that configure SSIS.

## An edit waits for a restart only if SSIS runs at that moment
# Tier: thorough
edit="do = 'registry-edit', target = 'N1', key = 'software\microsoft\microsoft sql server\130\ssis\serviceconfigfile', data = 'S:\b.xml'"
after() { check SSIS025 shipped:k2 "change.resource = [{ name = 'SSIS', state = 'Online' }]" "$(steps "$@" "$edit")" | head -1; }
after
#> Warning  SSIS025 s.toml:5: `software\microsoft\microsoft sql server\130\ssis\serviceconfigfile` changes while `SSIS` runs, and takes effect only at the next restart or failover
after "do = 'offline', target = 'SQL Server Agent'" "do = 'offline', target = 'Cluster Group'"
#> Warning  SSIS025 s.toml:7: `software\microsoft\microsoft sql server\130\ssis\serviceconfigfile` changes while `SSIS` runs, and takes effect only at the next restart or failover
after "do = 'offline', target = 'SQLG'" "do = 'online', target = 'SQLG'"
#> Warning  SSIS025 s.toml:7: `software\microsoft\microsoft sql server\130\ssis\serviceconfigfile` changes while `SSIS` runs, and takes effect only at the next restart or failover
after "do = 'offline', target = 'Disk S'"
#> NO ERRORS
after "do = 'offline', target = 'SSIS'" "do = 'online', target = 'SQL Server Agent'" "do = 'online', target = 'Cluster Group'"
#> NO ERRORS

## SSIS must be online at the end only if the steps configure it or start it
# Tier: thorough
# Its disk stays offline in each run, and so does SSIS.
after() {
    check SSIS019 shipped:k2 "change.resource = [{ name = 'SSIS', state = 'Online' }]" "$(steps "$@" "do = 'offline', target = 'Disk S'")" | head -1
}
after "do = 'restart', target = 'SQL Server Agent'" "do = 'online', target = 'Cluster Group'" \
    "do = 'checkpoint-add', target = 'SQL Server', key = 'SOFTWARE\Shop'"
#> NO ERRORS
after "do = 'checkpoint-add', target = 'SSIS', key = 'SOFTWARE\Shop'"
#> Error    SSIS019 s.toml:6: `SSIS` is Offline at the end, because no step brings it online
after "do = 'registry-edit', target = 'N1', key = 'SOFTWARE\Shop', data = '1'"
#> Error    SSIS019 s.toml:6: `SSIS` is Offline at the end, because no step brings it online
after "do = 'online', target = 'SQLG'"
#> Error    SSIS019 s.toml:6: `SSIS` is Offline at the end, because no step brings it online

## An edit while SSIS is offline is lost, unless it writes what the checkpoint holds
# Tier: thorough
edit() { printf "do = 'registry-edit', target = 'N1', key = '%s', data = '%s'" "$(printf %s "$ENTRY" | tr A-Z a-z)" "$1"; }
offline="do = 'offline', target = 'SSIS'" online="do = 'online', target = 'SSIS'"
lost() { check SSIS018 shipped:k2 "change.resource = [{ name = 'SSIS', state = 'Online' }]" "$(steps "$@")" | grep 'is offline' || echo kept; }
lost "$offline" "$(edit 'S:\b.xml')" "$online"
#> Error    SSIS018 s.toml:6: `SSIS` is offline, so the cluster will overwrite this registry change with its checkpoint
lost "$offline" "$(edit 's:\ssis\msdtssrvr.ini.xml')" "$online"
#> kept
lost "do = 'offline', target = 'Cluster Group'" "$(edit 'S:\b.xml')" "do = 'restart', target = 'SSIS'"
#> kept
# Another checkpoint goes, and the one of the entry stays.
lost "$offline" "do = 'checkpoint-remove', target = 'SSIS', key = 'SOFTWARE\Shop'" "$(edit 'S:\b.xml')" "$online"
#> Error    SSIS018 s.toml:7: `SSIS` is offline, so the cluster will overwrite this registry change with its checkpoint

## A file that a script puts in place is checked like a listed one, and leaves the others alone
# Tier: thorough
configuration c.xml server=N1 'store=S:\Packages'
entry n1.reg 'S:\New\MsDtsSrvr.ini.xml'
cp n1.reg n2.reg
put="do = 'file-edit', target = 'S:\New\MsDtsSrvr.ini.xml', from = 'c.xml'"
check SSIS015,SSIS017 shipped:k2 "$OWN_EXPORTS" "$(steps "$put")"
#> Error    SSIS015 c.xml:3: `ServerName` `N1` is the node `N1`, which does not move with SQL Server; expected `SQLV1`
#> Try      set `ServerName` to `SQLV1`, then restart the SSIS resource
check SSIS015,SSIS017 shipped:k2 "$(steps "$put")"
#> NO ERRORS
check SSIS015,SSIS017 shipped:k2 "$(steps "do = 'file-edit', target = 'S:\SSIS\MsDtsSrvr.ini.xml'")"
#> Error    SSIS017 shipped:k2/n1.reg: the ServiceConfigFile entry on `N1` names the missing file `S:\SSIS\MsDtsSrvr.ini.xml`, so SSIS uses its defaults (event 272)
#>          SSIS017 shipped:k2/n2.reg: the ServiceConfigFile entry on `N2` names the missing file `S:\SSIS\MsDtsSrvr.ini.xml`, so SSIS uses its defaults (event 272)
#> Try      put the file on a shared disk of the role; then, with SSIS offline, remove its checkpoint, set the entry to the full path of the shared file on every node, add a checkpoint, and bring SSIS online
#> Unknown  whether the cluster passes 1 more rule (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1

## An edit in a run changes the value and the file that it names, and no other
configuration c.xml server=N1
scenario shipped:k2 "expect.final = { SSIS = 'Online@N1 (as-intended)' }" "$(steps \
    "do = 'registry-edit', target = 'N1', key = 'SOFTWARE\Shop', data = 'x'" \
    "do = 'registry-edit', target = 'N1', key = '$ENTRY', value-name = 'Note', data = 'x'" \
    "do = 'file-edit', target = 'S:\Old\MsDtsSrvr.ini.xml', from = 'c.xml'" \
    "do = 'restart', target = 'SSIS'")"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met

## Removing a checkpoint that the resource doesn't have leaves its own in force
# N2 has the default path, so SSIS needs its checkpoint there.
take scenarios/estates/k2/default.reg
scenario shipped:k2 "change.node = [{ name = 'N2', registry = 'default.reg' }]" "expect.final = { SSIS = 'Online@N2 (as-intended)' }" \
    "expect.tolerate = ['EXP003']" "$(steps \
    "do = 'checkpoint-remove', target = 'SSIS', key = '$ENTRY\\Old'" \
    "do = 'checkpoint-remove', target = 'SSIS', key = '$SSIS_KEY'" \
    "do = 'checkpoint-remove', target = 'SQL Server', key = '$ENTRY'" \
    "do = 'move', target = 'SQLG'")"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met
callboard what-if shipped:k2 checkpoint-remove SSIS "key=$ENTRY\\Old" then checkpoint-add 'SQL Server' "key=$ENTRY" \
    then checkpoint-add SSIS "key=$SSIS_KEY" then checkpoint-remove SSIS "key=$ENTRY" --format lines | grep -i checkpoint
#> t=0 checkpoint="SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile\\Old" node=N1 action=refused verb=checkpoint-remove rule=wsfc:W-CHK-01
#> t=1000 checkpoint="SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile" node=N1 action=checkpoint-added rule=wsfc:W-CHK-06,ssis:D-06
#> t=2000 checkpoint="SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS" node=N1 action=checkpoint-added rule=wsfc:W-CHK-06,ssis:D-06
#> t=3000 checkpoint="SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile" node=N1 action=checkpoint-removed rule=wsfc:W-CHK-09

## An edit before the checkpoint is added is kept, whatever checkpoints other resources get
# Tier: thorough
scenario shipped:k2 "change.checkpoint = [{ resource = 'SSIS', key = '$ENTRY', remove = true }]" "$(steps \
    "do = 'offline', target = 'SSIS'" \
    "do = 'checkpoint-add', target = 'SQL Server', key = '$ENTRY'" \
    "do = 'registry-edit', target = 'N1', key = '$ENTRY', data = 'S:\b.xml'" \
    "do = 'checkpoint-add', target = 'SSIS', key = '$ENTRY'" \
    "do = 'online', target = 'SSIS'")"
findings s.toml --only SSIS018 | grep 'is offline' || echo kept
#> kept

## A fault that ends is a fault too
check SSIS019 shipped:k2 "change.resource = [{ name = 'SSIS', possible-owners = ['N1'] }]" \
    "$(steps "do = 'restart', target = 'SSIS'" "do = 'node-power-off', target = 'N1', lasts = '1h'")" "horizon = '61min'"
#> NO ERRORS

## An edit of another value of the key SSIS is no edit of the entry
# Tier: thorough
edit="do = 'registry-edit', target = 'N1', key = '$SSIS_KEY', value-name = 'Other', data = '1'"
check SSIS018 shipped:k2 "$(steps "do = 'offline', target = 'SSIS'" "$edit" "do = 'online', target = 'SSIS'")"
check SSIS025 shipped:k2 "$(steps "$edit")"
#> NO ERRORS
#> NO ERRORS

## SSIS comes back with its disk, so a later edit is saved and waits for a restart
edit="do = 'registry-edit', target = 'N1', key = '$ENTRY', data = 'S:\b.xml'"
check SSIS018 shipped:k2 "$(steps "do = 'offline', target = 'Disk S'" "do = 'online', target = 'Disk S'" "$edit" "do = 'restart', target = 'SSIS'")"
check SSIS025 shipped:k2 "$(steps "do = 'offline', target = 'Disk S'" "do = 'online', target = 'Disk S'" "$edit")"
#> Warning  SSIS018 shipped:k2/n2.reg: the configuration path on `N2` is `S:\SSIS\MsDtsSrvr.ini.xml`, but on `N1` it is `S:\b.xml`
#> Try      with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online
#> Warning  SSIS025 s.toml:6: `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile` changes while `SSIS` runs, and takes effect only at the next restart or failover
#> Try      restart the resource right after the change

## An edit on the new owner waits for a restart
# Tier: thorough
check SSIS025 shipped:k2 "$(steps "do = 'move', target = 'SQLG', to = 'N2'" "do = 'registry-edit', target = 'N2', key = '$ENTRY', data = 'S:\b.xml'")"
#> Warning  SSIS025 s.toml:5: `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile` changes while `SSIS` runs, and takes effect only at the next restart or failover
#> Try      restart the resource right after the change

## A file without steps is not blamed for a missing step
# Tier: thorough
check SSIS019 shipped:k2 "change.resource = [{ name = 'SSIS', state = 'Offline' }]"
#> Error    SSIS019 s.toml:3: `SSIS` is offline
