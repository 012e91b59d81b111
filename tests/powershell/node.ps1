Open-Cluster 'node.state'

# A clustered disk is where its role is.
Set-Content S:\Packages\a.txt one; Add-Content S:\Packages\a.txt two
Copy-Item S:\Packages\a.txt C:\Windows\Temp
Assert-Same (Get-ChildItem S:\Packages -File).Name 'a.txt CleanUp.dtsx'
Assert-Same (Get-ChildItem S:\ -Recurse -Filter *.xml).FullName 'S:\SSIS\MsDtsSrvr.ini.xml'
Assert-Refused { Set-Content S:\Missing\a.txt one } 'does not exist'
icacls S:\Packages /grant 'CONTOSO\Audit:(OI)(CI)R'; icacls S:\Packages /remove CONTOSO\OPS
Assert-Same ((Get-Acl S:\Packages).Access | ForEach-Object { "$($_.FileSystemRights);" }) 'Modify, Synchronize; Read, Synchronize;'
Move-ClusterGroup SQLG
Assert-Same ((Test-Path S:\Packages), "$(Get-Content C:\Windows\Temp\a.txt)") 'False one two'
Assert-Same (Invoke-Command SQLV1 { $env:COMPUTERNAME; Get-Content S:\Packages\a.txt; Test-Path C:\Windows\Temp\a.txt }) 'N2 one two False'
Assert-Refused { New-Item S:\Other -ItemType Directory } 'online on N2'

# A checkpoint keeps the types of its values.
$key = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'
$values = [ordered]@{ DWord = -1; QWord = 5000000000; Binary = [byte[]](1, 171); MultiString = 'a', 'b'; ExpandString = '%a%'; String = "a`n`"\" }
Invoke-Command N2 { foreach ($one in ($using:values).GetEnumerator()) { New-ItemProperty $using:key $one.Key -PropertyType $one.Key -Value $one.Value } }
Move-ClusterGroup SQLG
foreach ($kind in $values.Keys) { Assert-Same "$((Get-Item $key).GetValueKind($kind)) $((Get-ItemProperty $key).$kind)" "$kind $($values[$kind])" }

# The cluster restarts a service that was stopped behind its back, and SSIS starts without its file.
Remove-Item S:\SSIS\MsDtsSrvr.ini.xml
Stop-Service MsDtsServer130; Start-Sleep 60
Assert-Same ((Get-ClusterResource SSIS).State, (Get-Service MsDts*).Status) 'Online Running'
Assert-Same (Get-WinEvent -FilterHashtable @{ Id = 272, 1069 } | ForEach-Object { $_.Id; $_.LogName }) '272 Application 1069 System'

# What is under way goes on through a change.
Move-ClusterGroup SQLG -Wait 0; Add-ClusterGroup A | Add-ClusterResource A -ResourceType 'IP Address'; (Get-ClusterGroup SQLG).Name = 'Sales'; Start-Sleep 90
Assert-Same (Get-ClusterGroup Sales | ForEach-Object { $_.State; $_.OwnerNode }) 'Online N2'

Assert-Refused { Add-ClusterResourceDependency 'Disk S' SSIS } 'each other'
Assert-Refused { Add-ClusterResourceDependency A SSIS } 'role'
Assert-Refused { (Get-Cluster).SameSubnetDelay = 5 } '250'
Assert-Refused { Stop-Process -Id 4999999 } 'Cannot find'

New-Service Spooler -StartupType Manual
Assert-Same (Add-ClusterGenericServiceRole Print -ServiceName Spooler -StaticAddress 192.0.2.77 | Get-ClusterResource).State 'Online Online Online'

# Another process has the same cluster.
& $env:PWSH -NoProfile -Command 'Import-Module FailoverClusters -ErrorAction Stop; FailoverClusters\Stop-Computer N2 -Force'
Start-Sleep 120
Assert-Same ((Get-ClusterNode N2).State, (Get-ClusterGroup Sales).OwnerNode, (Test-Connection N2 -Quiet)) 'Down N1 False'
Assert-Refused { Invoke-Command N2 { 1 } } 'N2 failed'
