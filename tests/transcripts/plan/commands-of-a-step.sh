# The commands that the script and the check list have for each kind of change.

## A node is stopped and started, drained and resumed, in the script and by hand
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }]
END
sed "s/'N3'/&, state = 'Paused'/; s/'N4'/&, state = 'Down'/" now.toml > new.toml
callboard plan now.toml new.toml -o plan.json | grep '^[0-9]'
#> 1  Drain N3                        script  -           resume it
#> 2  Stop the Cluster service on N4  script  -           back to Up
callboard apply plan.json --backend script > /dev/null
grep -E '^ +(Do|Undo) += \{ Find-Node' apply.ps1 | tr -d '\r'
#>                 Do   = { Find-Node -Name 'N3' | Suspend-ClusterNode -Drain -Wait }
#>                 Undo = { Find-Node -Name 'N3' | Resume-ClusterNode -Failback 'NoFailback' }
#>                 Do   = { Find-Node -Name 'N4' | Stop-ClusterNode }
#>                 Undo = { Find-Node -Name 'N4' | Start-ClusterNode }
grep -o -e 'Failover Cluster.*\.' -e '^Get-.*' checklist.md
#> Failover Cluster Manager: Nodes, N3, Pause, Drain Roles.
#> Get-ClusterNode -Name 'N3' | Suspend-ClusterNode -Drain -Wait
#> Failover Cluster Manager: Nodes, N4, More Actions, Start or Stop Cluster Service.
#> Get-ClusterNode -Name 'N4' | Stop-ClusterNode
#> Failover Cluster Manager: Nodes, N4, More Actions, Start or Stop Cluster Service.
#> Get-ClusterNode -Name 'N4' | Start-ClusterNode
#> Failover Cluster Manager: Nodes, N3, Resume, Do Not Fail Roles Back.
#> Get-ClusterNode -Name 'N3' | Resume-ClusterNode -Failback NoFailback

## A person drains the nodes of an availability group, and fails it over
take scenarios/estates/ag3.toml
callboard plan ag3.toml --change patch --update KB1 | without_next | grep -v ^Approve
#> READY  rolling patch in 9 steps, with an outage, can be rolled back
#> Outage   AG is offline for about 2 s
#> Risk     While N2 is paused or down, the whole cluster could stop if N1 or N3 fails. Likewise for N3 and N1 in place of N2.
#> To do    Before each drain, check that the replicas are synchronized, and fail availability groups over in SQL Server.
#>          Role ends up on N2. To move it back, plan with --fail-back.
#> Time     allow for 3 installations and restarts, plus resynchronization (not estimated)
#> #  STEP                                             HOW           INTERRUPTS  ROLLBACK
#> 1  Drain N2                                         manual        -           resume it
#> 2  Install KB1 on N2 and restart                    manual on N2  -           uninstall KB1
#>    wait until N2 is in sync, if it hosts a replica
#> 3  Resume N2                                        script        -           drain it again, by hand
#> 4  Drain N3                                         manual        -           resume it
#> 5  Install KB1 on N3 and restart                    manual on N3  -           uninstall KB1
#>    wait until N3 is in sync, if it hosts a replica
#> 6  Resume N3                                        script        -           drain it again, by hand
#> 7  Drain N1                                         manual        AG (2 s)    resume it
#> 8  Install KB1 on N1 and restart                    manual on N1  -           uninstall KB1
#>    wait until N1 is in sync, if it hosts a replica
#> 9  Resume N1                                        script        -           drain it again, by hand
sed '/^name = "Role"/,/^$/s/owner-node.*/owner-node = "N2"\npreferred-owners = ["N2"]/' ag3.toml > new.toml
callboard plan ag3.toml new.toml --format checklist | grep -e 'SQL Server' -e FAILOVER -e '^Failover'
#> - [ ] Before: Check that the replica of AG on N2 is SYNCHRONIZED, has a short redo queue, and runs the same major version of SQL Server as the primary.
#> - [ ] **Do:** Owner node of Role: N1 -> N2. Fail the availability group of the role Role over to N2: ALTER AVAILABILITY GROUP ... FAILOVER, on that node.
#> - [ ] Preferred owners of Role: SQL Server sets them again at each failover. Change the failover mode of the replicas.
#> - [ ] Before: Check that the replica of AG on N1 is SYNCHRONIZED, has a short redo queue, and runs the same major version of SQL Server as the primary.
#> - [ ] **Do:** Owner node of Role: N2 -> N1. Fail the availability group of the role Role over to N1: ALTER AVAILABILITY GROUP ... FAILOVER, on that node.

## A name with a bracket stands in a dependency by its id, and one list of alternatives stays a list
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
    { name = 'Disk [old]', type = 'Physical Disk', group = 'G' },
    { name = 'A', type = 'IP Address', group = 'G' },
    { name = 'B', type = 'IP Address', group = 'G' },
    { name = 'App', type = 'Generic Application', group = 'G', state = 'Offline', depends-on = ['Disk [old]'] },
]
END
sed "s/depends-on = .*/depends-on = '[A] or [B]' },/" now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
callboard apply plan.json --backend script > /dev/null
grep -h 'Join-Resource -All\|^Get-ClusterResource' apply.ps1 checklist.md | tr -d '\r'
#>                 Do   = { Find-Resource -Name 'App' | Set-ClusterResourceDependency -Dependency (Join-Resource -All @(, @('A', 'B'))) }
#>                 Undo = { Find-Resource -Name 'App' | Set-ClusterResourceDependency -Dependency (Join-Resource -All @('Disk [old]')) }
#> Get-ClusterResource -Name 'App' | Set-ClusterResourceDependency -Dependency '([A] or [B])'
#> Get-ClusterResource -Name 'App' | Set-ClusterResourceDependency -Dependency ('([{0}])' -f (Get-ClusterResource | Where-Object { $_.Name.Equals('Disk [old]') }).Id)

## A name that is offline needs no look at DNS
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
    { name = 'A', type = 'IP Address', group = 'G' },
    { name = 'B', type = 'IP Address', group = 'G' },
    { name = 'Name', type = 'Network Name', group = 'G', state = 'Offline', depends-on = 'A' },
]
END
sed "s/depends-on = 'A'/depends-on = 'B'/" now.toml > new.toml
callboard plan now.toml new.toml | labelled Verdict Change Problem Warning 'To do' Try
#> READY  1 step, no outage, takes about 1 s, can be rolled back; however, Name of role G is already offline
#> Warning  broken afterwards: Name of role G is offline
#>          a problem afterwards: the whole cluster can stop if N1 fails, because it has no other server

## A file keeps its encoding, a right is taken away, a value is named, and a text is emptied
# Tier: thorough
echo '<DtsServiceConfiguration/>' | as_powershell_saves > a.xml
printf '%s\n' 'Windows Registry Editor Version 5.00' '[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\MSDTS]' '"Mode"="old"' > old.reg
sed s/old/new/ old.reg > new.reg
cat > now.toml <<'END'
windows-server = '2019'
cluster = { preferred-site = 'East' }
[[node]]
name = 'N1'
site = 'East'
registry = 'old.reg'
folder = [{ path = 'C:\Store', grant = [{ to = 'CONTOSO\ops', rights = ['Read'] }] }]
END
sed '/^cluster/d; s/old.reg/new.reg/; s/ops/dba/' now.toml > new.toml
printf '%s\n' "file = [{ path = 'C:\\Store\\a.xml', from = 'a.xml' }]" >> new.toml
callboard plan now.toml new.toml -o plan.json | grep '^[0-9]'
#> 1  Set PreferredSite of the cluster to none         script        -           add it again
#> 2  Set the rights of CONTOSO\dba in C:\Store on N1  script on N1  -           remove it
#> 3  Write C:\Store\a.xml on N1                       script on N1  -           remove it
#> 4  Set the rights of CONTOSO\ops in C:\Store on N1  script on N1  -           add it again
#> 5  Set the registry value Mode on N1                script on N1  -           the old value
callboard apply plan.json --backend script > /dev/null
grep -E '^ +Do += \{' apply.ps1 | tr -d '\r'
#>                 Do   = { Get-Cluster | Set-Property -Name 'PreferredSite' -Value '' }
#>                 Do   = { Set-Right -Node 'N1' -Path 'C:\Store' -Account 'CONTOSO\dba' -Letters 'R' }
#>                 Do   = { Set-TextFile -Node 'N1' -Path 'C:\Store\a.xml' -Encoding 'Unicode' -Lines @('<DtsServiceConfiguration/>') }
#>                 Do   = { Set-Right -Node 'N1' -Path 'C:\Store' -Account 'CONTOSO\ops' -Letters '' }
#>                 Do   = { Set-Registry -Node 'N1' -Key 'SOFTWARE\Microsoft\MSDTS' -Name 'Mode' -Type 'String' -To 'new' }
sed '/^## The undo/q' checklist.md | grep -e Set-Content -e Set-ItemProperty
#>     Set-Content -LiteralPath 'C:\Store\a.xml' -Encoding Unicode -Value '<DtsServiceConfiguration/>' }
#> Invoke-Command -ComputerName 'N1' { Set-ItemProperty -LiteralPath 'HKLM:\SOFTWARE\Microsoft\MSDTS' -Name 'Mode' -Type String -Value 'new' }
#> Invoke-Command -ComputerName 'N1' { Set-ItemProperty -LiteralPath 'HKLM:\SOFTWARE\Microsoft\MSDTS' -Name 'Mode' -Type String -Value 'old' }

## A person is told what differs in a section, each way, and nothing of other sections
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G', priority = 1000 }]
group-set = [{ name = 'First', groups = ['G'], startup-delay = 10 }]
END
sed 's/1000/3000/; s/delay = 10/delay = 30/' now.toml > new.toml
callboard plan now.toml new.toml --format checklist | grep 'Do:.*startup-delay'
#> - [ ] **Do:** Change startup-delay of group-set First from 10 to 30.
#> - [ ] **Do:** Change startup-delay of group-set First from 30 to 10.

## Only the steps for SSIS count as those of Microsoft's procedure
printf '%s\n' 'Windows Registry Editor Version 5.00' '[HKEY_LOCAL_MACHINE\SOFTWARE\App]' '"Mode"="old"' > old.reg
sed s/old/new/ old.reg > new.reg
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', registry = 'old.reg', service = [{ name = 'MsDtsServer130', start-type = 'Manual' }] }]
group = [{ name = 'ETL' }, { name = 'Other' }]
resource = [
    { name = 'Disk', type = 'Physical Disk', group = 'Other', volumes = ['T:'], file = [] },
]
END
cat > new.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', registry = 'new.reg', service = [{ name = 'MsDtsServer130', start-type = 'Manual' }, { name = 'Agent', start-type = 'Manual' }] }]
group = [{ name = 'ETL' }, { name = 'Other' }]
resource = [
    { name = 'Disk', type = 'Physical Disk', group = 'Other', volumes = ['T:'], folder = [{ path = 'T:\In' }], file = [{ path = 'T:\a.xml', from = 'a.xml' }] },
    { name = 'App', type = 'Generic Application', group = 'Other', command-line = 'app' },
    { name = 'SSIS', type = 'Generic Service', group = 'ETL', service-name = 'MsDtsServer130' },
]
checkpoint = [{ resource = 'App', key = 'SOFTWARE\App' }]
END
echo '<DtsServiceConfiguration/>' > a.xml
callboard plan now.toml new.toml --override 'SSIS is configured later' --show order | sed -n '/^[0-9]/p; /^order/,$p'
#> 1  Install Agent on N1                                 manual on N1                  -           remove it
#> 2  Create the resource App in the role Other, offline  script                        -           remove it
#> 3  Create the resource SSIS in the role ETL, offline   script                        -           remove it
#> 4  Bring SSIS online                                   script                        -           stop it
#> 5  Add a registry checkpoint to App                    script                        -           remove it
#> 6  Bring App online                                    script                        -           stop it
#> 7  Create the folder T:\In, and set its permissions    script on the owner of Other  -           delete it if it is empty
#> 8  Write T:\a.xml                                      script on the owner of Other  -           remove it
#> 9  Set the registry value Mode on N1                   script on N1                  -           the old value
#> order
#>   Install Integration Services on each node: done before.
#>   Configure the cluster resource: step 3.
#>   Configure the service and the package store: missing.
#>   Bring the service online: step 4.

## Names are sorted as PowerShell sorts them, for which ß is no SS
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1' }]" "group = [{ name = 'G' }]" > now.toml
sed "s/'G'/&, anti-affinity-class-names = ['Straße', 'strategy']/" now.toml > new.toml
callboard plan now.toml new.toml | labelled Verdict Table
#> READY  1 step, no outage, takes about 1 s, can be rolled back
#> #  STEP                                                 HOW     INTERRUPTS  ROLLBACK
#> 1  Set AntiAffinityClassNames of G to strategy, Straße  script  -           back to none

## The script does not expect to read what only a person confirms, even if a new node changes it
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
network = [{ name = 'LAN' }, { name = 'Backup', nodes = ['N1'] }]
END
sed "s/{ name = 'N2' }/&, { name = 'N3' }/; s/\['N1'\]/['N2', 'N3']/" now.toml > new.toml
callboard plan now.toml new.toml --format json | grep -E '^ {6}"title"|"also"'
#>       "title": "Add the node N3",
#>           "also": [],
#>       "title": "Set nodes of the network Backup to N2, N3",
#>           "also": [],
