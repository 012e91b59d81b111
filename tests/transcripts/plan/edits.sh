## A setting without a step is in line 1, in the checklist and on the page
# Tier: thorough
take tests/fixtures/edits/instance.toml
sed "s/'E:.Temp'/'T:\\\\Temp'/" instance.toml > moved.toml
sed 's/name = "Finance"/&, failover-threshold = 5/' moved.toml > both.toml
callboard plan instance.toml moved.toml | labelled Verdict Caution Exit
callboard plan instance.toml both.toml -o plan.json | labelled Verdict Caution Exit
callboard apply plan.json --backend script > /dev/null
callboard report plan.json -o page.html > /dev/null
grep -l 'Left out.*tempdb' checklist.md page.html

#> NO STEPS  the plan leaves out 1 setting that you edited
#> Caution  Left out, and not rehearsed: change tempdb-folders of resource SQL Server from E:\Temp to T:\Temp; that needs a restart, and a local folder must exist on every node.
#> READY  leaves out 1 setting; 1 step, no outage from the steps, takes about 1 s, can be rolled back
#> Caution  Left out, and not rehearsed: change tempdb-folders of resource SQL Server from E:\Temp to T:\Temp; that needs a restart, and a local folder must exist on every node.
#> checklist.md
#> page.html
## States and inputs are counted in one line, and readings are skipped
# Tier: thorough
take tests/fixtures/edits/group.toml
sed '/server-name = "RPT"/s/ }/, redo-time = 9, estimated-data-loss = 12 }/' group.toml > later.toml
callboard plan group.toml later.toml | grep 'NOTHING\|differ'
sed '/server-name = "RPT"/s/ }/, catch-up-time = 9, log-backups = ["Orders"] }/' group.toml > later.toml
callboard plan group.toml later.toml | grep 'NOTHING\|differ'

#> NOTHING TO DO  the cluster is already in the desired state
#> NOTHING TO DO  the cluster is already in the desired state
#> Note     the estates also differ in 1 reported state and 1 simulation input, which no step sets: catch-up-time and log-backups
## A new account comes first, its SPNs move with the restart, and the old one is a last to-do
take tests/fixtures/edits/instance.toml
sed s/svc-old/svc-new/ instance.toml > new.toml
callboard plan instance.toml new.toml --show steps | grep -E '^ +[0-9]+\. |^To do'

#> To do    Last, once you will not roll back, check who else uses svc-old. Disable an unused account before you delete it.
#>   1. Create the account svc-new in Active Directory (manual, 1 s)
#>   2. Take SQL Server offline (script, 2 s)
#>   3. Let SQL Server log on as CORP\svc-new (manual, 1 s)
#>   4. Move the SPNs of SQLFIN from svc-old to svc-new (manual, 1 s)
#>   5. Bring SQL Server online (script, 16 s)
## An account in use cannot be deleted, and a copy without a directory removes nothing
# Tier: thorough
take tests/fixtures/edits/instance.toml
sed '/^account/d' instance.toml > deleted.toml
callboard plan instance.toml deleted.toml | labelled Verdict Problem Exit
sed '/^.directory/,$d' instance.toml > without.toml
callboard plan instance.toml without.toml | grep 'NOTHING\|omits'

#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The desired estate deletes the account svc-old, which is still used by SQL Server. Keep its table as it is, or leave out all of [directory].
#> [exit 1]
#> NOTHING TO DO  the cluster has all that the desired estate states
#> Note     kept, although the desired estate omits it: domain of directory and account svc-old
## A service account in Protected Users gets a warning
# Tier: thorough
take tests/fixtures/edits/instance.toml
sed 's/name = "svc-old"/&, member-of = ["Protected Users"]/' instance.toml > new.toml
callboard plan instance.toml new.toml | labelled Warning

#> Warning  svc-old would be in Protected Users, where a service cannot log on. That affects the next start of SQL Server.
## Of a retired replica, only what the group needs is copied
take tests/fixtures/edits/group.toml
steps() { callboard plan "$@" --show steps | grep -E '^ +[0-9]+\. '; }
grep -v 'RPT\|"N1", "N2"' group.toml > retired.toml
steps group.toml retired.toml
sed '/report_ro/s/, needed = false//' group.toml > needed.toml
steps needed.toml retired.toml
grep -v RPT needed.toml > lost.toml
callboard plan needed.toml lost.toml | labelled Verdict Problem

#>   1. Remove the replica RPT from Sales (T-SQL on N1, 1 s)
#>   2. Evict the node RPT (script, 2 s)
#>   1. Copy login "report_ro" from RPT to N1 (manual on N1, 1 s)
#>   2. Copy login "report_ro" from RPT to N2 (manual on N2, 1 s)
#>   3. Remove the replica RPT from Sales (T-SQL on N1, 1 s)
#>   4. Evict the node RPT (script, 2 s)
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  RPT leaves with the only copy of the login report_ro. In the desired estate, write `missing-on = []` for a copy, or `needed = false`.
## A new node gets SSIS with its file and DCOM access
take tests/fixtures/edits/ssis.toml tests/fixtures/edits/config.xml
sed s/N2/N3/ ssis.toml > new.toml
callboard plan ssis.toml new.toml | labelled 'To do' Try

#> To do    Before you start, give N3 Windows, its networks and its storage as the desired estate has them, and run Test-Cluster with it. Leave out the storage tests, which take disks offline.
#>          Before you start, give N3 the SSIS service MsDtsServer160 (Automatic, as CORP\svc-etl); the file C:\Program Files\Microsoft SQL Server\160\DTS\Binn\MsDtsSrvr.ini.xml, with the content that the estate names; DCOM access to SSIS for CORP\ETL.
#>          First pause the SSIS jobs, and let running packages finish. SSIS stops in step 4, which cancels them.
#>          At the end, resume the SSIS jobs.
## RESUME does not stand in for a join
group_estate 2019 > sound.toml
sed 's/server-name = "N2"/&, missing-databases = ["Orders"]/' sound.toml > unjoined.toml
callboard plan unjoined.toml sound.toml | labelled Verdict Caution
callboard plan sound.toml unjoined.toml | labelled Verdict Caution

#> NO STEPS  the plan leaves out 1 setting that you edited
#> Caution  Left out, and not rehearsed: clear missing-databases of replica N2 of Sales (now Orders); restore or seed each database there, and join it to the group.
#> NO STEPS  the plan leaves out 1 setting that you edited
#> Caution  Left out, and not rehearsed: change missing-databases of replica N2 of Sales to Orders.
## A drive letter exists before a file is pointed to it
take tests/fixtures/edits/instance.toml
sed s/E:/K:/ instance.toml > new.toml
callboard plan instance.toml new.toml --show steps | grep -E '^ +[0-9]+\. '

#>   1. Take SQL Server offline (script, 2 s)
#>   2. Give Data the drive letter K: (manual, 1 s)
#>   3. Give SQL Server the new paths of its database files (manual, 1 s)
#>   4. Bring SQL Server online (script, 16 s)
## A storage adapter gets a warning, and no gateway
take tests/fixtures/edits/instance.toml
sed 's/^network = \[/&{ name = "SAN", role = 0, address = "10.1.1.0", address-mask = "255.255.255.0" }, /' instance.toml > now.toml
sed s/10.1.1.0/10.2.2.0/ now.toml > new.toml
callboard plan now.toml new.toml --show steps | grep -o 'If SAN.*disks when\|[a-z]* gateway' | sort -u

#> If SAN carries storage, N1 loses its disks when
#> no gateway
## A key of another type of resource is refused in a question, and is a warning in a file
take tests/fixtures/edits/group.toml
callboard what-if group.toml set Sales_SALESLSN property=address value=198.51.100.9
sed 's/dns-name = "SALESLSN"/&, address = "198.51.100.9"/' group.toml > misplaced.toml
callboard validate misplaced.toml | grep SYN013
cat > test.toml <<'END'
title = "A misplaced key"
estate = "group.toml"
script = [{ at = "1s", do = "set", target = "Sales_SALESLSN", property = "address", value = "198.51.100.9" }]
expect = { final = { Sales_SALESLSN = "Online" }, validate = ["CLU058", "CLU060"] }
END
callboard run test.toml | labelled Verdict Warning Exit

#> error: `address` has no effect on `Sales_SALESLSN`, whose type is Network Name; set it on `Sales_192.0.2.50`
#> [exit 2]
#> Warning  SYN013 misplaced.toml:16: `address` has no effect on `Sales_SALESLSN`, whose type is Network Name
#> PASS  A misplaced key: 3 of 3 expectations met
#> Warning  test.toml:3: `address` has no effect on `Sales_SALESLSN`, whose type is Network Name (SYN013)
## A stored plan that takes away an account in use, or copies what is not needed, is stale, and can be planned again
# Tier: thorough
for name in account copies spns; do
    gzip -dc "$PROJECT/tests/fixtures/edits/plan-$name.json.gz" > plan.json
    callboard apply plan.json | labelled Verdict Problem Exit | grep -v '^           '
    callboard plan plan.json | labelled Verdict Exit
done
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Problem  at the first difference, the plan has step 1 (Change the setting directory):
#>          this version has step 1 (Create the account svc-new in Active Directory):
#> [exit 3]
#> READY  5 steps, with an outage, can be rolled back
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Problem  at the first difference, the plan has step 1 (Copy login "report_ro" from RPT to N1):
#>          this version has step 1 (Remove the replica RPT from Sales):
#> [exit 3]
#> READY  2 steps, no outage, no full rollback
#> STALE  this plan is from version 0.2.6, and callboard 0.4.0 would run other commands
#> Problem  at the first difference, the plan has step 1 (Change the setting directory):
#>          this version has step 1 (Create the account svc-new in Active Directory):
#> [exit 3]
#> READY  5 steps, with an outage, can be rolled back

## Files whose drive goes away get a place that the user is told of
take tests/fixtures/edits/instance.toml
sed '/name = "Data"/{p;s/Data/Spare/;s/E:/F:/}; s/"SQLFIN", "Data"/&, "Spare"/' instance.toml > now.toml
sed '/name = "Data"/d; s/"Data", //' now.toml > new.toml
callboard plan now.toml new.toml -v | grep 'but not its drive'
#> To do    The desired estate keeps E:\Temp, but not its drive, so the plan moves those files to Spare. Check that you want them there, and that they fit.
## New database folders need more than the restart that is simulated
take tests/fixtures/edits/instance.toml
callboard what-if instance.toml set 'SQL Server' 'system-folders=["Z:\\System"]' | labelled Verdict Unknown

#> UNKNOWN  whether the cluster survives if you set system-folders of "SQL Server" to "['Z:\\System']" and you restart "SQL Server"
#> Unknown  whether every node can reach the new folders, and how long moving the files takes; only the restart is simulated
## SSIS may come online with the package folder that the desired estate intends
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed 's/S:\\Packages/S:\\ETL/' k2/MsDtsSrvr.ini.xml > k2/new.xml
sed 's/S:\\Packages/S:\\ETL/; s,k2/MsDtsSrvr.ini.xml,k2/new.xml,' ssis-same-role.toml > new.toml
printf '[ssis.intended]\nstore-path = "S:\\\\ETL"\n' >> new.toml
callboard plan ssis-same-role.toml new.toml | labelled Verdict Problem

#> READY  5 steps, with an outage, can be rolled back
