# What validate says of the registry entry that locates the configuration file of SSIS, and of its checkpoint.

## A configuration file on a file server is a warning; on a node's share it is an error
entry n1.reg '\\FS1\ssis\MsDtsSrvr.ini.xml'
entry n2.reg '\\n2.contoso.example\ssis\MsDtsSrvr.ini.xml'
check SSIS012 shipped:k2 "$OWN_EXPORTS"
#> Error    SSIS012 n2.reg:3: the configuration file `\\n2.contoso.example\ssis\MsDtsSrvr.ini.xml` is on a node's share, which is lost when that node fails
#> Try      copy the file to a shared disk of the role; then, with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online
#> Warning  SSIS012 n1.reg:3: the configuration file `\\FS1\ssis\MsDtsSrvr.ini.xml` is on a file share, which the cluster does not monitor
#> Try      copy the file to a shared disk of the role; then, with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online

## Rules that need the release of SQL Server say that they were skipped without it
scenario shipped:k2 "change.unset = ['sql-server']" "change.resource = [{ name = 'SSIS', service-name = 'MsDtsSvc' }]" \
    "change.checkpoint = [{ resource = 'SSIS', key = '$ENTRY', remove = true }]"
findings s.toml --only SSIS002,SSIS009,SSIS010,SSIS022 --show skipped
#> Unknown  whether the cluster passes 4 more rules (--show skipped)
#>          to collect it, run the collector on any node and import its output:
#>            callboard import --collector -o collect.ps1
#>            .\collect.ps1
#> not checked:
#>   SSIS002  unknown          SSIS: the SQL Server release is not known
#>   SSIS009  unknown          SSIS: the SQL Server release is not known
#>   SSIS010  unknown          SSIS: the SQL Server release is not known
#>   SSIS022  unknown          SSIS: the estate has no `sql-server`
#>   SSIS022  unknown          SSIS: the SQL Server release is not known

## A resource counts as SSIS by its checkpoint, its display name or a misspelled service name
# Tier: thorough
check SSIS009 shipped:k2 "change.resource = [{ name = 'SSIS', unset = ['service-name'] }]"
#> Error    SSIS009 s.toml:3: `SSIS` has no `service-name`, so it cannot start SSIS
#> Try      set `service-name` to `MsDtsServer130`
check SSIS009 shipped:k2 "change.resource = [{ name = 'SSIS', service-name = 'SQL Server Integration Services 13.0' }]"
#> Error    SSIS009 s.toml:3: the SSIS resource has the service name `SQL Server Integration Services 13.0`, but the service of this version is `MsDtsServer130`
#> Try      set `service-name` to `MsDtsServer130`
check SSIS009 shipped:k2 "change.resource = [{ name = 'SSIS', service-name = 'MsDstServer130' }]"
#> Error    SSIS009 s.toml:3: the SSIS resource has the service name `MsDstServer130`, but the service of this version is `MsDtsServer130`
#> Try      set `service-name` to `MsDtsServer130`
check SSIS009 shipped:k2 "change.resource = [{ name = 'SSIS', service-name = 'Spooler' }]"
#> Error    SSIS009 s.toml:3: the SSIS resource has the service name `Spooler`, but the service of this version is `MsDtsServer130`
#> Try      set `service-name` to `MsDtsServer130`

## A checkpoint key that only resembles the right one is told apart from one that Windows refuses
# Tier: thorough
with_key() {
    check SSIS010,SSIS011,SSIS022 shipped:k2 "change.checkpoint = [{ resource = 'SSIS', key = '$ENTRY', remove = true }," \
        "{ resource = 'SSIS', key = '$1' }]" | grep -vE '^(Fix|Try)'
}
with_key 'SOFTWARE\Microsoft\ServiceConfigFile'
#> Error    SSIS011 s.toml:4: the checkpoint key `SOFTWARE\Microsoft\ServiceConfigFile` does not hold the configuration path of this SSIS release
with_key 'SOFTWARE\Microsoft\MSDTS\Setup'
#> Error    SSIS011 s.toml:4: the checkpoint key `SOFTWARE\Microsoft\MSDTS\Setup` does not hold the configuration path of this SSIS release
with_key 'software\microsoft\microsoft sql server\120\ssis\serviceconfigfile'
#> Error    SSIS022 s.toml:4: the checkpoint key `software\microsoft\microsoft sql server\120\ssis\serviceconfigfile` belongs to SQL Server 2014, but the estate has 2016
with_key 'SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS'
#> Note     SSIS011 s.toml:4: the checkpoint key `SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS` has doubled backslashes
with_key "Registry::HKEY_CURRENT_USER\\$ENTRY"
#> Error    SSIS011 s.toml:4: the checkpoint key `Registry::HKEY_CURRENT_USER\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile` begins with a hive, but must be below HKEY_LOCAL_MACHINE and relative to it
with_key 'Registry\Settings'
#> Error    SSIS010 shipped:k2: `SSIS` has no registry checkpoint for its configuration path, so each node can load a different file
with_key ''
#> Error    SSIS011 s.toml:4: the checkpoint key `` is empty
#> Error    SSIS010 shipped:k2: `SSIS` has no registry checkpoint for its configuration path, so each node can load a different file

## Further checkpoints beside the right one are no mistake, even with a copy that lacks the entry
# Tier: thorough
registry setup.reg "$SSIS_KEY\\Setup" '"Edition"="Standard"'
check SSIS011,SSIS018 shipped:k2 "change.checkpoint = [{ resource = 'SSIS', key = '$SSIS_KEY\\Setup', copy = 'setup.reg' }]"
#> NO ERRORS

## Where the entry is a named value, only the checkpoint of the installed release is said to miss it
# Tier: thorough
registry n1.reg "$SSIS_KEY" '"ServiceConfigFile"="S:\\SSIS\\MsDtsSrvr.ini.xml"'
cp n1.reg n2.reg
check SSIS011 shipped:k2 "$OWN_EXPORTS" \
    "change.checkpoint = [{ resource = 'SSIS', key = 'SOFTWARE\Microsoft\MSDTS\ServiceConfigFile' }]"
#> Error    SSIS011 shipped:k2: the checkpoint key `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile` does not exist on `N1`, where the entry is the value `ServiceConfigFile` of `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS`
#> Try      add the checkpoint for the parent key `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS` instead
callboard validate s.toml --only SSIS011 --format json | grep '"grade"'
#>       "grade": "derived",

## A node whose entry differs from the copy of the checkpoint is told what will overwrite it
entry n1.reg 'S:\SSIS\MsDtsSrvr.ini.xml'
entry n2.reg ''
check SSIS018 shipped:k2 "$OWN_EXPORTS" "change.checkpoint = [{ resource = 'SSIS', key = '$ENTRY', copy = 'n1.reg' }]"
#> Error    SSIS018 n2.reg:3: the configuration path on `N2` is an empty value (event 274), but the checkpoint will overwrite it with `S:\SSIS\MsDtsSrvr.ini.xml`
#> Try      with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online

## When no node has the entry, look-alikes are pointed out in any letter case
# Tier: thorough
registry n1.reg 'software\wow6432node\microsoft\microsoft sql server\130\ssis\serviceconfigfile' '@="S:\\a.xml"' \
    'software\microsoft\microsoft sql server\120\ssis\serviceconfigfile' '@="S:\\b.xml"'
registry n2.reg 'software\microsoft\microsoft sql server\130\ssis\serviceconfigfile' '"Path"="S:\\c.xml"'
check SSIS017 shipped:k2 "$OWN_EXPORTS"
#> Error    SSIS017 n1.reg:3: no node has the registry entry `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile`, so SSIS loads each node's local configuration file
#> Try      with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online
labels SSIS017
#> the entry of another release
#> a value with that name, but the entry must be the key's default value

## An entry that names a listed folder is not a file, although its name has a dot
# Tier: thorough
entry n1.reg 'S:\SSIS.2016'
cp n1.reg n2.reg
check SSIS017 shipped:k2 "$OWN_EXPORTS" "change.resource = [{ name = 'Disk S', folder = [{ path = 'S:\SSIS.2016' }] }]" | head -3
#> Error    SSIS017 n1.reg:3: the ServiceConfigFile entry on `N1` names a folder, not a file: `S:\SSIS.2016`
#>          SSIS017 n2.reg:3: the ServiceConfigFile entry on `N2` names a folder, not a file: `S:\SSIS.2016`
#> Try      with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online

## A file is called missing only where the estate shows what the volume holds
# Tier: thorough
entry n1.reg 'D:\SSIS\MsDtsSrvr.ini.xml'
entry n2.reg 'C:\ClusterStorage\Volume1\MsDtsSrvr.ini.xml'
check SSIS017 shipped:k2 "$OWN_EXPORTS"
#> Error    SSIS017 n1.reg:3: the ServiceConfigFile entry on `N1` names the missing file `D:\SSIS\MsDtsSrvr.ini.xml`, so SSIS uses its defaults (event 272)
#> Try      with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online
# D: may be a volume of the witness disk.
check SSIS017 shipped:k2 "$OWN_EXPORTS" "change.resource = [{ name = 'Witness', unset = ['volumes'], unknown = ['volumes'] }]"
#>

## A file on a node whose files were not read is not taken to be missing
# Tier: thorough
entry n1.reg 'C:\SSIS\MsDtsSrvr.ini.xml'
scenario shipped:k2 "change.node = [{ name = 'N1', registry = 'n1.reg', unknown = ['file'] }]" "expect.validate = ['SSIS012', 'SSIS018']" \
    "expect.final = { SSIS = 'Online (wrong-file)' }"
callboard run s.toml | head -1
#> PASS  A test: 3 of 3 expectations met

## The default path of another release in the entry is version skew
# Tier: thorough
entry n1.reg 'C:\Program Files\Microsoft SQL Server\120\DTS\Binn\MsDtsSrvr.ini.xml'
entry n2.reg 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml'
check SSIS022 shipped:k2 "$OWN_EXPORTS"
#> Error    SSIS022 n1.reg:3: the ServiceConfigFile entry on `N1` is the default path of SQL Server 2014, but the estate has 2016
#> Try      with SSIS offline, remove its checkpoint, set the entry to `S:\SSIS\MsDtsSrvr.ini.xml` on every node, add a checkpoint, and bring SSIS online

## A profile is found in any letter case, and decides the service name
# Tier: thorough
check SSIS009 shipped:k2 "change.profile = 'SQL2014'"
#> Error    SSIS009 shipped:k2: the SSIS resource has the service name `MsDtsServer130`, but the service of this version is `MsDtsServer120`
#> Try      set `service-name` to `MsDtsServer120`; `MsDtsServer130` is the service of SQL Server 2016
#> Note     s.toml is checked against the names and keys of profile sql2014

## An export alone is checked for an entry that is empty, quoted or a folder
# Tier: thorough
for path in '' '"S:\SSIS\MsDtsSrvr.ini.xml"' 'S:\SSIS'; do entry n.reg "$path" && findings n.reg | grep SSIS017; done
#> Error    SSIS017 n.reg:3: the configuration path (default value of the key `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile`) is ``: it is empty, so SSIS loads its default file (event 274)
#> Error    SSIS017 n.reg:3: the configuration path (default value of the key `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile`) is `"S:\SSIS\MsDtsSrvr.ini.xml"`: it contains quotation marks
#> Error    SSIS017 n.reg:3: the configuration path (default value of the key `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile`) is `S:\SSIS`: it names a folder, not a file

## An export alone is told when it has no entry, or has it only in the 32-bit registry
# Tier: thorough
wow='SOFTWARE\WOW6432Node\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'
registry none.reg "$SSIS_KEY" '"Version"="13.0"'
findings none.reg
#> Unknown  whether the file fits its cluster; validate the estate file that refers to it
#> Note     SSIS017 none.reg:2: the export has no ServiceConfigFile entry, so SSIS loads its default file (event 274, normal after setup)
#> Try      check that you exported the SSIS key, for SQL Server 2016 `HKLM\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS`
entry only.reg 'S:\a.xml' "$wow"
findings only.reg
#> Warning  SSIS017 only.reg:3: the ServiceConfigFile entry is only in the 32-bit registry, which the 64-bit service does not read
#> Try      set the entry in `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile`
#> Unknown  whether the file fits its cluster; validate the estate file that refers to it
registry both.reg "$wow" '@="S:\\a.xml"' "$SSIS_KEY" '"serviceconfigfile"="S:\\a.xml"'
findings both.reg
#> Unknown  whether the file fits its cluster; validate the estate file that refers to it
#> Note     SSIS017 both.reg:5: the configuration path (value `serviceconfigfile` of the key `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS`) is `S:\a.xml`
#> Try      add the registry checkpoint for the parent key, because a checkpoint cannot name a value

## Exports side by side are compared by their entries alone
registry n1.reg "$SSIS_KEY" '"Installed"="Monday"' "$ENTRY" '@="S:\\a.xml"'
registry n2.reg "$SSIS_KEY" '"Installed"="Friday"' "$ENTRY" '@="s:\\A.XML"'
entry n3.reg 'S:\b.xml'
findings n1.reg n2.reg n3.reg --only SSIS018
#> Warning  SSIS018 n3.reg:3: the configuration path in `n3.reg` is `S:\b.xml`, but in `n1.reg` it is `S:\a.xml`
#> Try      set the same path on every node, unless a registry checkpoint restores it at failover
#> Unknown  whether the file fits its cluster; validate the estate file that refers to it

## Each role's SSIS resource may have left its own entry on the node that it runs on
entry n1.reg 'S:\SSIS\MsDtsSrvr.ini.xml'
configuration c.xml server=SQLV1
check SSIS012,SSIS015,SSIS016,SSIS018 shipped:k2d <<END
change.node = [{ name = 'N1', registry = 'n1.reg' }]
change.checkpoint = [{ resource = 'SSIS 2', key = '$ENTRY' }]
change.resource = [$OWN_FILE, { name = 'SSIS 2', type = 'Generic Service', group = 'SQLG', service-name = 'MsDtsServer130' }]
change.ssis = { resource = 'SSIS', intended.server-name = 'SQLV1' }
END
#> NO ERRORS
# Without a checkpoint SSIS would read the other role's file on N1, which has no package folder to share.
check SSIS016 shipped:k2d <<END
change.node = [{ name = 'N1', registry = 'n1.reg' }]
change.checkpoint = [{ resource = 'SSIS', key = '$ENTRY', remove = true }, { resource = 'SSIS 2', key = '$ENTRY' }]
change.resource = [$OWN_FILE, { name = 'SSIS 2', type = 'Generic Service', group = 'SQLG', service-name = 'MsDtsServer130' }]
END
#> NO ERRORS

## A key that SSIS shares with a resource of another kind is reported
# Tier: thorough
check CLU025 shipped:k2 "change.checkpoint = [{ resource = 'SQL Server', key = '$ENTRY' }]"
#> Warning  CLU025 s.toml:3: `SSIS` and `SQL Server` both have a checkpoint for `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile`, and can overwrite each other's values
#> Try      remove the checkpoint from one of the two resources
scenario shipped:k2 "change.checkpoint = [{ resource = 'SQL Server', key = 'SOFTWARE\Shop' }, { resource = 'SSIS', key = 'software\shop' }]"
findings s.toml --only CLU025
#> Warning  CLU025 s.toml:3: `SQL Server` and `SSIS` both have a checkpoint for `software\shop`, and can overwrite each other's values
#> Try      remove the checkpoint from one of the two resources

## Removing a checkpoint in a script removes that one alone, in any letter case
# Tier: thorough
remove() { check SSIS010 shipped:k2 "$(steps "do = 'checkpoint-remove', target = '$1', key = '$2'")" | grep -vE '^(Fix|Try)'; }
remove SSIS 'software\microsoft\microsoft sql server\130\ssis\serviceconfigfile'
#> Error    SSIS010 shipped:k2: `SSIS` has no registry checkpoint for its configuration path, so each node can load a different file
remove SSIS 'SOFTWARE\Shop'
#> NO ERRORS
remove 'SQL Server' "$ENTRY"
#> NO ERRORS

## A key that two releases share is reported once, and a named value counts in any letter case
# Tier: thorough
registry n.reg 'SOFTWARE\Microsoft\Microsoft SQL Server\100\SSIS' '"serviceconfigfile"="S:\\a.xml"'
findings n.reg | grep SSIS017
#> Note     SSIS017 n.reg:3: the configuration path (value `serviceconfigfile` of the key `SOFTWARE\Microsoft\Microsoft SQL Server\100\SSIS`) is `S:\a.xml`

## A checkpoint that is listed twice in different letter case is reported
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G' }]
checkpoint = [{ resource = 'App', key = 'SOFTWARE\Shop' }, { resource = 'App', key = 'software\shop' }]
END
findings e.toml --only CLU019
#> Error    CLU019 e.toml:5: `App` has two checkpoints for `software\shop`, which Windows rejects (error 183)
#> Try      remove one of the two checkpoints
# The cluster has it once, so the second removal finds nothing.
callboard what-if e.toml checkpoint-remove App 'key=SOFTWARE\Shop' then checkpoint-remove App 'key=SOFTWARE\Shop' --format lines | grep -o 'action=[a-z-]*'
#> action=votes-counted
#> action=checkpoint-removed
#> action=refused

## A checkpoint key that validate accepts is restored in a run
# Tier: thorough
take scenarios/estates/k2/default.reg
for key in "$ENTRY\\" " $ENTRY" 'SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile'; do
    check SSIS010,SSIS011,SSIS018 shipped:k2 "change.node = [{ name = 'N2', registry = 'default.reg' }]" \
        "change.checkpoint = [{ resource = 'SSIS', key = '$ENTRY', remove = true }, { resource = 'SSIS', key = '$key' }]" \
        "$(steps "do = 'move', target = 'SQLG'")" "expect.final = { SSIS = 'Online@N2' }"
    callboard run s.toml | labelled Verdict Problem Outage
done
#> Warning  SSIS018 default.reg:6: the configuration path on `N2` is `C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml`, but on `N1` it is `S:\SSIS\MsDtsSrvr.ini.xml`
#> Try      set the same path on this node, although the checkpoint restores it at the next failover
#> PASS  A test: 1 of 1 expectation met
#> Outage   SQLG is offline for about 55 s, N1 -> N2
#> Warning  SSIS018 default.reg:6: the configuration path on `N2` is `C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml`, but on `N1` it is `S:\SSIS\MsDtsSrvr.ini.xml`
#> Try      set the same path on this node, although the checkpoint restores it at the next failover
#> PASS  A test: 1 of 1 expectation met
#> Outage   SQLG is offline for about 55 s, N1 -> N2
#> Warning  SSIS018 default.reg:6: the configuration path on `N2` is `C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml`, but on `N1` it is `S:\SSIS\MsDtsSrvr.ini.xml`
#> Try      set the same path on this node, although the checkpoint restores it at the next failover
#> PASS  A test: 1 of 1 expectation met
#> Outage   SQLG is offline for about 55 s, N1 -> N2
notes SSIS011
#> info[SSIS011]: the checkpoint key `SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile` has doubled backslashes
#>  --> s.toml:4:163
#>   = help: write it as `SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile`
