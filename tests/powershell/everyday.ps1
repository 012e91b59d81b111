# Each everyday change on the German cluster, with what a person does at each stop.
function Test-Witness {
    $share = "[[resource]]`nname = 'Zeuge'`ntype = 'File Share Witness'`ngroup = 'Cluster Group'`nshare-path = '\\WIT2\kiefer`$`$'`n`n"
    New-Change witness 'quorum-resource = .*', 'quorum-resource = "Zeuge"', '(name = "Clusterdatenträger 1"\n.*\ngroup = ).*', '$1"Available Storage"',
        '(?=\[\[checkpoint\]\])', $share
    Test-RoundTrip -Then { Assert-Same ((Get-ClusterQuorum).QuorumResource | Get-ClusterParameter SharePath).Value '\\WIT2\kiefer$' }
}

function Test-Address {
    New-Change address '192.0.2.20', '198.51.100.20', 'network = "Clusternetzwerk 1"', 'network = "Clusternetzwerk 2"', 'subnet-mask = .*', 'subnet-mask = "255.255.255.128"'
    $read = { (Get-ClusterResource 'SQL IP' | Get-ClusterParameter Address, Network, SubnetMask).Value }
    Test-RoundTrip -Then { Assert-Same (& $read) '198.51.100.20 Clusternetzwerk 2 255.255.255.128' }
    Assert-Same (& $read) '192.0.2.20 Clusternetzwerk 1 255.255.255.0'
}

function Test-Rename {
    New-Change rename 'SQL IP', 'SQL-Adresse', 'Aufträge', 'Verkauf', 'Clusternetzwerk 1', 'Büro', '(name = "Verkauf"\n(?:.+\n)*?failover-period = )6', '${1}12'
    $id = (Get-ClusterResource 'SQL IP').Id
    Test-RoundTrip -Then { Assert-Same ((Get-ClusterResource SQL-Adresse).Id, (Get-ClusterGroup Verkauf).FailoverPeriod) "$id 12" }
    Assert-Same (Get-ClusterGroup Aufträge).State Online
}

function Test-Account {
    New-Change account 'service-account = .*', "service-account = 'KIEFER\svc-neu'"
    Test-RoundTrip @{
        'log on as (.*?)\. ' = {
            param($Account)
            Assert-Same (Get-ClusterResource 'SQL Server').State Offline
            Set-Service MSSQLSERVER -Credential ([pscredential]::new($Account, [securestring]::new()))
        }
    } -Then { Assert-Same (Get-Service MSSQLSERVER -ComputerName K2).UserName 'KIEFER\svc-neu' }
}

$Setup = @{ 'On (K\d), .*/ACTION=(\w+)' = { param($Node, $Action) Invoke-Command $Node { setup.exe /ACTION=$using:Action /INSTANCENAME=MSSQLSERVER } } }

function Test-AddNode {
    New-Change 'add a node' '(?s)\[\[node\]\]\nname = "K2"\n(.*?)node-id = 2(.*?)(?=\[\[group\]\])', "`$0[[node]]`nname = `"K3`"`n`${1}node-id = 3`$2", '"K2"\]', '"K2", "K3"]'
    Test-RoundTrip $Setup -Then {
        # The undo evicts no node to which SQL Server has moved since.
        $null = Move-ClusterGroup Aufträge -Node K3
        $null = Invoke-Apply 3 'runs on K3, which matters for the rollback of step 1' -Undo
        $null = Move-ClusterGroup Aufträge -Node K1
    }
    Assert-Same (Get-ClusterNode) 'K1 K2'
}

function Test-ReplaceNode {
    New-Change 'replace a node' '"K1"', '"K3"', 'node-id = 1', 'node-id = 3'
    $env:COMPUTERNAME = 'K2'
    Test-RoundTrip $Setup -Then { Assert-Same ((Get-ClusterNode).Name + (Get-ClusterGroup Aufträge).OwnerNode) 'K2 K3 K3' }
}

function Test-Disk([string] $Letter) {
    # The disk that the storage team has presented has the free letter N:.
    $spare = (Get-Content -Raw "$Root/current.toml") + "`n[[resource]]`nname = 'Journal'`ntype = 'Physical Disk'`ngroup = 'Available Storage'`nvolumes = ['N:']`n"
    Set-Content ($env:CALLBOARD_SPARE = "$Root/spare.toml") $spare
    New-Change "disk $Letter" 'Protokoll', 'Journal', '"L:"', "`"${Letter}:`""
    Test-RoundTrip @{
        'Add the Physical Disk.* name its resource (\w+)' = {
            param($Name)
            $disk = Get-ClusterAvailableDisk | Where-Object Name -eq $Name | Add-ClusterDisk
            $disk | Stop-ClusterResource | Move-ClusterResource -Group Aufträge
        }
        '^Move .* from' = { Assert-Same (Get-ClusterResource 'SQL Server').State Offline }
        'ALTER DATABASE' = { }
        'give Journal L:' = { Set-Partition -DriveLetter N -NewDriveLetter L }
        'drive letter of Journal away' = { Get-Partition -DriveLetter L | Set-Partition -NewDriveLetter N }
    } -Then { Assert-Same ((Get-Partition).DriveLetter -join '') "C${Letter}S" }
    $env:CALLBOARD_SPARE = $null
}

function Test-Patch {
    New-Change patch -Options '--change', patch, '--update', KB5031989
    $restart = { param($Node) Invoke-Apply 3010 "$Node has a pending restart" -Undo:$Undo; Restart-Computer $Node -Wait }
    $person = @{
        # K2 gets it as an update of SQL Server does, which Get-HotFix does not list.
        '^Install .* on (K1)' = { param($Node) Invoke-Command $Node { wusa kb5031989.msu }; & $restart $Node }
        '^Remove .* on (K1)' = { param($Node) Invoke-Command $Node { wusa /uninstall /kb:5031989 }; & $restart $Node }
        '^Install .* on K2' = { Invoke-Command K2 { New-Item -Force HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\KB5031989 } }
        '^Remove .* on K2' = { Invoke-Command K2 { Remove-Item HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\KB5031989 } }
    }
    Complete-Change $person
    Assert-Go end
    Complete-Change $person -Undo
    Assert-Go back
    Assert-Same ((Get-ClusterNode).State + (Get-HotFix -ComputerName K1).Count) 'Up Up 0'
}
