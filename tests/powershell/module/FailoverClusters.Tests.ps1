# What a stand-in for Microsoft's FailoverClusters module must do, so that scripts written for a cluster run without one.
#
# The test `the_module_behaves_like_the_real_one` runs it against the module of `callboard serve`.
#
# Parameters, or the environment variables of the same meaning:
#   Module   STANDIN_MODULE    the module under test: a name or a path
#   Cluster  STANDIN_CLUSTER   the description of the cluster ALMA, in whatever form the module reads (default: ../../fixtures/exports)
#
# The suite asks three things of the module that no documentation can give:
#   1. it reads the description that $env:CALLBOARD_CLUSTER names, and a new import starts again from there;
#   2. the script runs on the node $env:COMPUTERNAME;
#   3. Invoke-Command -ComputerName runs a block on another node, as it does on a cluster.
#
# Each test ends with its source in brackets:
#   a cmdlet's name, "example N"   learn.microsoft.com/powershell/module/failoverclusters/<cmdlet>, Windows Server 2025
#   types, release, builtin-cmdlets   ../reference/types.json, cmdlets-by-release.json, builtin-cmdlets-4.0-5.1.json
#   O-nnn, W-xxx-nn                docs/contributing/observed.md, docs/contributing/fidelity.md
#   apply N, exports N             derived from the cmdlets' pages and from published output of real clusters
#   SQL: name                      learn.microsoft.com/sql/database-engine/availability-groups/windows/<name>
#   Windows Server: name           learn.microsoft.com/windows-server/<name>
#   WMI: class                     learn.microsoft.com/previous-versions/windows/desktop/cluswmi/<class>
#   PowerShell: name               github.com/MicrosoftDocs/PowerShell-Docs, the page of that name
#   runbook                        github.com/jmaughmer/foreman_hyperv, docs/RUNBOOK.md, section 13: read on Server 2022 and 2025
#   probe                          github.com/knandu/control-plane-experiment, tests/day-05.6-probe-node.ps1: run on Server 2025
#   docs issue N                   github.com/MicrosoftDocs/windows-powershell-docs, issue or pull request N
#   DSC issue N                    github.com/dsccommunity/FailoverClusterDsc, issue N
#   dbachecks issue 446            github.com/dataplat/dbachecks: a user saw on his cluster a check that only this comparison makes
#   .NET: name                     learn.microsoft.com/dotnet/api, the type of that name
#   MS-CMRP                        learn.microsoft.com/openspecs/windows_protocols/ms-cmrp, section 3.1.4.3.1.18
param(
    [string] $Module = $env:STANDIN_MODULE,
    [string] $Cluster = $env:STANDIN_CLUSTER
)

BeforeDiscovery {
    # A prompt can be tested only where nobody can answer it.
    $asksNobody = [bool] ([Environment]::GetCommandLineArgs() -match '^[-/]noni')
}

BeforeAll {
    if (-not $Cluster) { $Cluster = Join-Path $PSScriptRoot '../../fixtures/exports' }
    $reference = Join-Path $PSScriptRoot '../reference'
    $realTypes = Get-Content -Raw (Join-Path $reference types.json) | ConvertFrom-Json -AsHashtable
    $realCommands = Get-Content -Raw (Join-Path $reference cmdlets-by-release.json) | ConvertFrom-Json -AsHashtable

    function Start-Cluster([string] $node = 'ALMA1') {
        Remove-Module FailoverClusters -ErrorAction Ignore
        $env:CALLBOARD_CLUSTER = $Cluster
        $env:COMPUTERNAME = $node
        Import-Module $Module -Force -Global -WarningAction SilentlyContinue
    }
    function Get-Refusal([scriptblock] $script) { try { $null = & $script; throw 'nothing was refused' } catch { $_ } }
    function Wait-Until([scriptblock] $condition) { for ($i = 0; $i -lt 60 -and -not (& $condition); $i++) { Start-Sleep -Seconds 1 }; [bool] (& $condition) }
    function Get-Header($objects) { (($objects | Out-String -Width 300) -split "`r?`n" | Where-Object { $_.Trim() } | Select-Object -First 1).Trim() -split '\s+' }

    Start-Cluster
}

Describe 'The commands' {
    BeforeAll {
        $common = [System.Management.Automation.PSCmdlet]::CommonParameters + [System.Management.Automation.PSCmdlet]::OptionalCommonParameters
        $offered = Get-Command -Module FailoverClusters | Where-Object { $_.CommandType -ne 'Alias' -and $realCommands.ContainsKey($_.Name) }
    }
    It 'have no parameter that the real ones lack [release]' {
        $offered.Count | Should -BeGreaterThan 30
        $offered | ForEach-Object { $command = $_; $command.Parameters.Keys | Where-Object { $_ -notin $common -and -not $realCommands[$command.Name].params.ContainsKey($_) } | ForEach-Object { "$command -$_" } } | Should -BeNullOrEmpty
    }
    It 'have every parameter of the real ones [release]' {
        $offered | ForEach-Object { $command = $_; $realCommands[$command.Name].params.Keys | Where-Object { '2025' -in $realCommands[$command.Name].params[$_] -and $_ -notin $command.Parameters.Keys } | ForEach-Object { "$command -$_" } } | Should -BeNullOrEmpty
    }
    It 'take -WhatIf only where the real ones do [release]' {
        # Some real cmdlets declare -WhatIf as a parameter of their own, without ShouldProcess.
        $offered | Where-Object { $real = $realCommands[$_.Name]; $_.Parameters.ContainsKey('WhatIf') -ne ($real.whatif -or $real.params.ContainsKey('WhatIf')) } | Should -BeNullOrEmpty
    }
    It 'are more than the real ones in nothing that is called Cluster [release]' {
        Get-Command -Module FailoverClusters -Name *-Cluster* | Where-Object { -not $realCommands.ContainsKey($_.Name) } | Should -BeNullOrEmpty
    }
    It 'know the old names of parameters [Set-ClusterQuorum; Start-ClusterNode; Add-ClusterResource]' {
        (Get-Command Set-ClusterQuorum).Parameters.FileShareWitness.Aliases | Should -Contain 'NodeAndFileShareMajority'
        (Get-Command Start-ClusterNode).Parameters.ForceQuorum.Aliases | Should -Contain 'FixQuorum'
        (Get-Command Add-ClusterResource).Parameters.ResourceType.Aliases | Should -Contain 'ResType'
    }
}

Describe 'Objects' {
    It 'have the type names of the real ones [types]' {
        $given = [ordered]@{
            Cluster                   = { Get-Cluster }
            ClusterNode               = { Get-ClusterNode }
            ClusterGroup              = { Get-ClusterGroup }
            ClusterResource           = { Get-ClusterResource }
            ClusterNetwork            = { Get-ClusterNetwork }
            ClusterParameter          = { Get-ClusterResource SSIS | Get-ClusterParameter }
            ClusterOwnerNodeList      = { Get-ClusterOwnerNode -Group Orders }
            ClusterResourceDependency = { Get-ClusterResourceDependency SSIS }
            ClusterQuorumSettings     = { Get-ClusterQuorum }
            ClusterRegistryCheckpoint = { Get-ClusterCheckpoint }
        }
        foreach ($type in $given.GetEnumerator()) { & $type.Value | ForEach-Object { $_.GetType().FullName } | Select-Object -Unique | Should -BeExactly "Microsoft.FailoverClusters.PowerShell.$($type.Key)" }
    }
    It 'have the properties of the real types, with their types [types]' {
        foreach ($object in (Get-Cluster), (Get-ClusterNode)[0], (Get-ClusterGroup)[0], (Get-ClusterResource)[0], (Get-ClusterNetwork)[0], (Get-ClusterQuorum)) {
            $type = $object.GetType()
            foreach ($property in $realTypes[$type.Name].properties.GetEnumerator()) {
                $actual = $type.GetProperty($property.Key)
                $actual | Should -Not -BeNullOrEmpty -Because "$($type.Name).$($property.Key) exists"
                if ($property.Value -match '^(U?Int\d+|String|Boolean|Cluster\w*|GroupType)$') { $actual.PropertyType.Name | Should -Be $property.Value -Because "that is the type of $($type.Name).$($property.Key)" }
            }
        }
    }
    It 'use enumerations with the real names and numbers [types]' {
        $assembly = (Get-ClusterGroup)[0].GetType().Assembly
        foreach ($name in 'ClusterResourceState', 'ClusterGroupState', 'ClusterNodeState', 'ClusterNetworkState', 'ClusterNetworkRole', 'ClusterParameterType', 'ClusterQuorumType', 'GroupType', 'ClusterNodeDrainStatus', 'ResumeClusterNodeFailbackType') {
            $enum = $assembly.GetType("Microsoft.FailoverClusters.PowerShell.$name")
            $enum | Should -Not -BeNullOrEmpty -Because "$name exists"
            [enum]::GetNames($enum) | ForEach-Object { "$_=$([long] [enum]::Parse($enum, $_))" } | Sort-Object | Should -Be ($realTypes[$name].values.GetEnumerator() | ForEach-Object { "$($_.Key)=$($_.Value)" } | Sort-Object)
        }
    }
    It 'compare a resource state with its name and its number: Online is 2 [types]' {
        $resource = Get-ClusterResource SSIS
        $resource.State -eq 'Online' | Should -BeTrue
        $resource.State -eq 2 | Should -BeTrue
        (Get-ClusterResource 'Orders_198.51.100.40').State -eq 3 | Should -BeTrue
        "$($resource.State)" | Should -BeExactly 'Online'
    }
    It 'compare a group state with its name and its number: Online is 0 [types]' {
        $group = Get-ClusterGroup ALMAFS
        $group.State -eq 'Online' | Should -BeTrue
        $group.State -eq 0 | Should -BeTrue
        (Get-ClusterGroup 'Available Storage').State -eq 1 | Should -BeTrue
    }
    It 'compare a node state and a network role the same way [types]' {
        (Get-ClusterNode ALMA1).State -eq 0 -and (Get-ClusterNode ALMA1).State -eq 'Up' | Should -BeTrue
        (Get-ClusterNetwork Heartbeat).Role -eq 1 -and (Get-ClusterNetwork Heartbeat).Role -eq 'Cluster' | Should -BeTrue
    }
    It 'print related objects as their names [exports 2]' {
        $resource = Get-ClusterResource SSIS
        "$($resource.OwnerNode), $($resource.OwnerGroup), $($resource.ResourceType), $($resource.Cluster)" | Should -BeExactly 'ALMA2, SQL Server (SALES), Generic Service, ALMA'
    }
    It 'compare a resource type with text [Windows Server: storage/storage-replica/stretch-cluster-replication-using-shared-storage]' {
        (Get-ClusterResource | Where-Object { $_.ResourceType -eq 'Physical Disk' -and $_.State -eq 'Online' }).Name | Sort-Object | Should -Be 'Cluster Disk 1', 'Cluster Disk 2', 'Cluster Disk 3', 'Cluster Disk 4'
    }
    It 'have a resource type that is an object with a name [Update-ClusterIPResource, example 2]' {
        @(Get-ClusterResource | Where-Object { $_.ResourceType.Name -eq 'IP Address' }).Count | Should -Be 8
    }
    It 'have an owner node that is an object with a name [SQL: create-clustered-dtc-for-an-always-on-availability-group]' {
        (Get-ClusterResource -Name SSIS).OwnerNode.Name | Should -BeExactly 'ALMA2'
    }
    It 'equal each other by name: a group is in a list of resources [dbachecks issue 446]' {
        $roles = Get-ClusterResource | Where-Object { $_.ResourceType -eq 'SQL Server Availability Group' }
        @(Get-ClusterResource | Where-Object { $_.ResourceType -eq 'IP Address' -and $_.OwnerGroup -in $roles }).Count | Should -Be 2
    }
    It 'show the columns <columns> for <command> [exports 2]' -ForEach @(
        @{ command = 'Get-ClusterGroup'; columns = 'Name', 'OwnerNode', 'State' }
        @{ command = 'Get-ClusterResource'; columns = 'Name', 'State', 'OwnerGroup', 'ResourceType' }
        @{ command = 'Get-ClusterResource SSIS | Get-ClusterParameter'; columns = 'Object', 'Name', 'Value', 'Type' }
        @{ command = 'Get-ClusterResourceDependency SSIS'; columns = 'Resource', 'DependencyExpression' }
        @{ command = 'Get-ClusterGroup | Get-ClusterOwnerNode'; columns = 'ClusterObject', 'OwnerNodes' }
    ) {
        Get-Header (& ([scriptblock]::Create($command))) | Should -BeExactly $columns
    }
}

Describe 'Finding objects' {
    It 'takes several names [Get-ClusterGroup, -Name]' {
        (Get-ClusterGroup -Name ALMAFS, Orders).Name | Sort-Object | Should -Be 'ALMAFS', 'Orders'
    }
    It 'takes wildcards [Get-ClusterResource, example 7]' {
        (Get-ClusterResource -Name *Disk*).Name | Sort-Object | Should -Be 'Cluster Disk 1', 'Cluster Disk 2', 'Cluster Disk 3', 'Cluster Disk 4'
    }
    It 'takes the cluster by its name, and . for the local one [Get-ClusterNode, -Cluster]' {
        (Get-ClusterNode -Cluster ALMA).Name | Sort-Object | Should -Be 'ALMA1', 'ALMA2', 'ALMA3'
        (Get-ClusterNode -Cluster .).Name | Sort-Object | Should -Be 'ALMA1', 'ALMA2', 'ALMA3'
    }
    It 'lists the groups on a node [Get-ClusterGroup, example 3]' {
        (Get-ClusterNode -Name ALMA2 | Get-ClusterGroup).Name | Sort-Object | Should -Be 'ALMAFS', 'Cluster Group', 'SQL Server (SALES)'
    }
    It 'lists the resources on a node [Get-ClusterNode, example 3]' {
        $found = Get-ClusterNode -Name ALMA2 | Get-ClusterResource
        $found.Count | Should -Be 14
        $found.OwnerNode.Name | Select-Object -Unique | Should -Be 'ALMA2'
    }
    It 'lists the resources of a group [Get-ClusterGroup, example 2]' {
        (Get-ClusterGroup -Name 'Cluster Group' | Get-ClusterResource).Name | Sort-Object | Should -Be 'Cluster IP Address', 'Cluster IP Address 198.51.100.10', 'Cluster Name', 'File Share Witness'
    }
    It 'finds one resource among those of all groups [DSC issue 28]' {
        Get-ClusterGroup -Cluster ALMA | Get-ClusterResource -Name 'Cluster IP Address' | Get-ClusterParameter Address | ForEach-Object Value | Should -Be '192.0.2.10'
    }
    It 'takes a cluster from the pipeline [Get-ClusterNode, inputs]' {
        (Get-Cluster | Get-ClusterNode).Name | Sort-Object | Should -Be 'ALMA1', 'ALMA2', 'ALMA3'
        @(Get-Cluster -Name ALMA | Get-ClusterGroup).Count | Should -Be 7
    }
    It 'lists the network adapters of a node in two equal ways [Get-ClusterNetworkInterface, example 2]' {
        $piped = (Get-ClusterNode -Name ALMA3 | Get-ClusterNetworkInterface).Name | Sort-Object
        $piped.Count | Should -Be 2
        (Get-ClusterNetworkInterface -Node ALMA3).Name | Sort-Object | Should -Be $piped
    }
    It 'reads one private property [Get-ClusterParameter, example 2]' {
        $parameter = Get-ClusterResource -Name Orders_ORDLSN | Get-ClusterParameter -Name HostRecordTTL
        $parameter.Value | Should -Be 300
        "$($parameter.ClusterObject) $($parameter.ParameterType)" | Should -Be 'Orders_ORDLSN UInt32'
    }
    It 'writes dependencies with brackets and parentheses [exports 2]' {
        (Get-ClusterResourceDependency Orders_ORDLSN).DependencyExpression | Should -BeExactly '([Orders_192.0.2.40] or [Orders_198.51.100.40])'
        (Get-ClusterResource SSIS | Get-ClusterResourceDependency).DependencyExpression | Should -BeExactly '([SQL Server (SALES)]) and ([Cluster Disk 2])'
    }
    It 'writes dependencies with ids when asked [Get-ClusterResourceDependency, -Guid]' {
        (Get-ClusterResourceDependency 'SQL Server Agent' -Guid).DependencyExpression | Should -BeLike "*$((Get-ClusterResource 'SQL Server').Id)*"
    }
    It 'lists the preferred owners of a group in their order [Get-ClusterOwnerNode, example 2]' {
        (Get-ClusterGroup 'SQL Server (SALES)' | Get-ClusterOwnerNode).OwnerNodes.Name | Should -Be 'ALMA2', 'ALMA1'
    }
    It 'lists the possible owners of a resource [Get-ClusterOwnerNode]' {
        (Get-ClusterOwnerNode -Resource 'Cluster Disk 1').OwnerNodes.Name | Sort-Object | Should -Be 'ALMA1', 'ALMA2'
    }
    It 'finds checkpoints by resource and by part of the name [Get-ClusterCheckpoint]' {
        (Get-ClusterResource SSIS | Get-ClusterCheckpoint).Name | Should -BeLike 'SOFTWARE\Microsoft\*\ServiceConfigFile'
        (Get-ClusterCheckpoint -CheckpointName *ServiceConfig*).Resource.Name | Should -Be 'SSIS'
        Get-ClusterCheckpoint -CheckpointName *Missing* | Should -BeNullOrEmpty
        Get-ClusterCheckpoint SSIS -CryptoCheckpoint | Should -BeNullOrEmpty
    }
    It 'names the witness and the kind of quorum [exports 2]' {
        $quorum = Get-ClusterQuorum
        "$($quorum.QuorumType), $($quorum.QuorumResource), $($quorum.QuorumResource.ResourceType)" | Should -Be 'Majority, File Share Witness, File Share Witness'
    }
}

Describe 'Errors' {
    It 'name a missing group as the real cmdlet does [runbook]' {
        $refusal = Get-Refusal { Get-ClusterGroup -Name Missing -ErrorAction Stop }
        $refusal.FullyQualifiedErrorId | Should -BeExactly 'ClusterObjectNotFound,Microsoft.FailoverClusters.PowerShell.GetClusterGroupCommand'
        $refusal.CategoryInfo.Reason | Should -BeExactly 'ClusterCmdletException'
    }
    It 'for a missing group do not end the script [probe]' {
        $ErrorActionPreference = 'Stop'
        Get-ClusterGroup -Name Missing -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
    }
    It 'tell a malformed id from a missing machine [runbook]' {
        (Get-Refusal { Get-ClusterGroup -VMId not-an-id }).FullyQualifiedErrorId | Should -BeExactly 'CannotConvertArgumentNoMessage,Microsoft.FailoverClusters.PowerShell.GetClusterGroupCommand'
    }
    It 'name a parameter that a cmdlet does not have [docs issue 1358]' {
        (Get-Refusal { Get-ClusterOwnerNode -Name ALMAFS }).FullyQualifiedErrorId | Should -BeExactly 'NamedParameterNotFound,Microsoft.FailoverClusters.PowerShell.GetClusterOwnerNodeCommand'
    }
    It 'name a refused move as the real cmdlet does, and leave the group where it is [Windows Server: storage/storage-replica/storage-replica-known-issues]' {
        $refusal = Get-Refusal { Move-ClusterGroup -Name ALMAFS -Node ALMA3 -ErrorAction Stop }
        $refusal.FullyQualifiedErrorId | Should -BeExactly 'Move-ClusterGroup,Microsoft.FailoverClusters.PowerShell.MoveClusterGroupCommand'
        "$($refusal.CategoryInfo.Category) $($refusal.CategoryInfo.Activity) $($refusal.CategoryInfo.Reason)" | Should -BeExactly 'NotSpecified Move-ClusterGroup ClusterCmdletException'
        "$((Get-ClusterGroup ALMAFS).OwnerNode) $((Get-ClusterGroup ALMAFS).State)" | Should -Be 'ALMA2 Online'
    }
}

Describe 'Assigning a property changes the cluster at once' {
    BeforeEach { Start-Cluster }
    It 'of a resource [Get-ClusterResource, example 5]' {
        Get-ClusterResource -Name 'Cluster Disk 2' | ForEach-Object -Process { $_.RestartDelay = 600 }
        (Get-ClusterResource 'Cluster Disk 2').RestartDelay | Should -Be 600
        (Get-ClusterResource 'Cluster Disk 1').RestartDelay | Should -Be 500
    }
    It 'of the cluster [Get-Cluster, example 4]' {
        Get-Cluster | ForEach-Object -Process { $_.CrossSubnetDelay = 1500 }
        (Get-Cluster).CrossSubnetDelay | Should -Be 1500
    }
    It 'of a node [Windows Server: failover-clustering/manage-cluster-quorum]' {
        (Get-ClusterNode ALMA2).NodeWeight = 0
        (Get-ClusterNode ALMA2).NodeWeight | Should -Be 0
        (Get-ClusterNode ALMA1).NodeWeight | Should -Be 1
    }
    It 'of a group, with a list [Windows Server: failover-clustering/cluster-affinity]' {
        $antiAffinity = New-Object System.Collections.Specialized.StringCollection
        $null = $antiAffinity.Add('DC')
        (Get-ClusterGroup -Name ALMAFS).AntiAffinityClassNames = $antiAffinity
        @((Get-ClusterGroup ALMAFS).AntiAffinityClassNames) | Should -Be 'DC'
    }
    It 'so a network gets another name [Get-ClusterNetwork, example 2]' {
        (Get-ClusterNetwork -Name 'Cluster Network 1').Name = 'Office'
        (Get-ClusterNetwork).Name | Sort-Object | Should -Be 'Cluster Network 2', 'Heartbeat', 'Office'
        (Get-ClusterNetwork -Name Office).Address | Should -Be '192.0.2.0'
    }
    It 'so a resource gets another name [SQL: create-clustered-dtc-for-an-always-on-availability-group]' {
        $resource = Get-ClusterResource 'Cluster Disk 4'; $resource.Name = 'DTCDisk1'
        (Get-ClusterResource DTCDisk1).OwnerGroup.Name | Should -Be 'ALMADTC'
        (Get-ClusterResource).Name | Should -Not -Contain 'Cluster Disk 4'
    }
}

Describe 'Private properties' {
    BeforeEach { Start-Cluster }
    It 'are set by name and value, and nothing is printed [SQL: create-or-configure-an-availability-group-listener-sql-server]' {
        Get-ClusterResource Orders_ORDLSN | Set-ClusterParameter RegisterAllProvidersIP 0 -WarningAction SilentlyContinue | Should -BeNullOrEmpty
        (Get-ClusterResource Orders_ORDLSN | Get-ClusterParameter RegisterAllProvidersIP).Value | Should -Be 0
    }
    It 'are set together [Windows Server: networking/sdn/manage/guest-clustering]' {
        Get-ClusterResource 'Cluster IP Address' | Set-ClusterParameter -Multiple @{ Address = '192.0.2.99'; SubnetMask = '255.255.255.255' } -WarningAction SilentlyContinue
        (Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter Address, SubnetMask).Value | Sort-Object | Should -Be '192.0.2.99', '255.255.255.255'
    }
    It 'are set from objects that the script makes [SQL: create-clustered-dtc-for-an-always-on-availability-group]' {
        $null = Add-ClusterResource -Name DTCIP1 -ResourceType 'IP Address' -Group ALMADTC
        $resource = Get-ClusterResource DTCIP1
        $address = New-Object Microsoft.FailoverClusters.PowerShell.ClusterParameter $resource, Address, 192.0.2.54
        $mask = New-Object Microsoft.FailoverClusters.PowerShell.ClusterParameter $resource, SubnetMask, 255.255.255.0
        $address, $mask | Set-ClusterParameter
        (Get-ClusterResource DTCIP1 | Get-ClusterParameter Address).Value | Should -Be '192.0.2.54'
    }
    It 'are stored with a warning while the resource is online [apply 3; MS-CMRP]' {
        Get-ClusterResource 'IP Address 192.0.2.0' | Set-ClusterParameter Address 192.0.2.99 -WarningVariable warnings -WarningAction SilentlyContinue
        @($warnings).Count | Should -Be 1
        "$warnings" | Should -BeLike '*will take effect*'
        (Get-ClusterResource 'IP Address 192.0.2.0' | Get-ClusterParameter Address).Value | Should -Be '192.0.2.99'
    }
    It 'are stored without a warning while the resource is offline [MS-CMRP]' {
        $null = Stop-ClusterResource 'IP Address 192.0.2.0'
        Get-ClusterResource 'IP Address 192.0.2.0' | Set-ClusterParameter Address 192.0.2.99 -WarningVariable warnings -WarningAction SilentlyContinue
        $warnings | Should -BeNullOrEmpty
    }
}

Describe 'Owners and dependencies' {
    BeforeEach { Start-Cluster }
    It 'sets the order of preferred owners and prints nothing [Set-ClusterOwnerNode, example 2]' {
        Set-ClusterOwnerNode -Group 'SQL Server (SALES)' -Owners ALMA1, ALMA2 | Should -BeNullOrEmpty
        (Get-ClusterOwnerNode -Group 'SQL Server (SALES)').OwnerNodes.Name | Should -Be 'ALMA1', 'ALMA2'
    }
    It 'sets the possible owners of a resource, and a move obeys them [Set-ClusterOwnerNode, example 1; W-MOVE-02]' {
        Get-ClusterResource -Name 'Cluster Disk 3' | Set-ClusterOwnerNode -Owners ALMA2
        { Move-ClusterGroup ALMAFS ALMA1 -ErrorAction Stop } | Should -Throw
    }
    It 'adds a dependency with "and" [Add-ClusterResourceDependency]' {
        $added = Add-ClusterResourceDependency -Resource 'SQL Server Agent' -Provider 'Cluster Disk 1'
        $added.Name | Should -Be 'SQL Server Agent'
        (Get-ClusterResourceDependency 'SQL Server Agent').DependencyExpression | Should -Be '([SQL Server]) and ([Cluster Disk 1])'
    }
    It 'replaces a dependency and prints nothing [Set-ClusterResourceDependency, example 2]' {
        $null = Add-ClusterResource 'New IP Address' -Group ALMAFS -ResourceType 'IP Address'
        Set-ClusterResourceDependency -Resource ALMAFS -Dependency '[IP Address 192.0.2.0] or [New IP Address]' | Should -BeNullOrEmpty
        (Get-ClusterResourceDependency ALMAFS).DependencyExpression | Should -Be '([IP Address 192.0.2.0] or [New IP Address])'
    }
    It 'clears the dependencies with an empty text [Set-ClusterResourceDependency, example 3]' {
        Set-ClusterResourceDependency -Resource SSIS -Dependency ''
        (Get-ClusterResourceDependency SSIS).DependencyExpression | Should -BeNullOrEmpty
    }
}

Describe 'Roles' {
    BeforeEach { Start-Cluster }
    It 'a role moves to the node that is named, and is returned [Move-ClusterGroup, example 2]' {
        $moved = Move-ClusterGroup -Name ALMAFS -Node ALMA1
        "$($moved.GetType().Name) $($moved.Name) $($moved.OwnerNode) $($moved.State)" | Should -Be 'ClusterGroup ALMAFS ALMA1 Online'
    }
    It 'a role moves to some other node when none is named [Move-ClusterGroup, example 1]' {
        (Move-ClusterGroup -Name ALMAFS).OwnerNode.Name | Should -Be 'ALMA1'
    }
    It 'all roles of a node move away through the pipeline [Move-ClusterGroup, example 3]' {
        $null = Get-ClusterNode ALMA2 | Get-ClusterGroup | Move-ClusterGroup
        Get-ClusterNode ALMA2 | Get-ClusterGroup | Should -BeNullOrEmpty
    }
    It 'a resource that was offline stays offline on the new node [W-MOVE-01]' {
        $null = Stop-ClusterResource SSIS
        $null = Move-ClusterGroup 'SQL Server (SALES)' -Node ALMA1
        (Get-ClusterResource SSIS).State | Should -Be 'Offline'
        (Get-ClusterResource 'SQL Server (SALES)').State | Should -Be 'Online'
    }
    It '-Wait 0 returns before the role has arrived [Move-ClusterGroup, example 4]' {
        $moving = Move-ClusterGroup -Name ALMAFS -Node ALMA1 -Wait 0
        $moving.Name | Should -Be 'ALMAFS'
        (Get-ClusterGroup ALMAFS).State | Should -Not -Be 'Online'
        Wait-Until { (Get-ClusterGroup ALMAFS).State -eq 'Online' } | Should -BeTrue
        (Get-ClusterGroup ALMAFS).OwnerNode.Name | Should -Be 'ALMA1'
    }
    It 'a role stops and starts, and is returned both times [Stop-ClusterGroup; Start-ClusterGroup, example 1]' {
        (Stop-ClusterGroup ALMADTC).State | Should -Be 'Offline'
        (Get-ClusterGroup ALMADTC | Get-ClusterResource).State | Select-Object -Unique | Should -Be 'Offline'
        (Start-ClusterGroup ALMADTC).State | Should -Be 'Online'
    }
    It 'a resource goes offline after those that depend on it [Stop-ClusterResource]' {
        (Stop-ClusterResource 'Cluster Disk 2').State | Should -Be 'Offline'
        (Get-ClusterResource 'SQL Server (SALES)', 'SQL Server Agent (SALES)', SSIS).State | Should -Be 'Offline', 'Offline', 'Offline'
        (Get-ClusterResource 'SQL Network Name (SQLB)').State | Should -Be 'Online'
    }
    It 'a resource comes online after those that it depends on [Start-ClusterResource, example 1]' {
        $null = Stop-ClusterGroup 'SQL Server (SALES)'
        (Start-ClusterResource -Name 'SQL Server (SALES)').State | Should -Be 'Online'
        (Get-ClusterResource 'SQL IP Address 1 (SQLB)', 'SQL Network Name (SQLB)', 'Cluster Disk 2').State | Should -Be 'Online', 'Online', 'Online'
        (Get-ClusterResource SSIS).State | Should -Be 'Offline'
    }
    It 'a new empty group is returned, and is online [Add-ClusterGroup, example 1; O-044]' {
        $group = Add-ClusterGroup -Name Group1
        "$($group.GetType().Name) $($group.Name) $((Get-ClusterGroup Group1).State)" | Should -Be 'ClusterGroup Group1 Online'
    }
    It 'a new resource is returned in its group, with the defaults of its type [Add-ClusterResource, example 1; O-025]' {
        $null = Add-ClusterGroup Group1
        $resource = Add-ClusterResource -Name App -ResourceType 'Generic Application' -Group Group1
        "$($resource.Name) $($resource.OwnerGroup) $($resource.ResourceType)" | Should -Be 'App Group1 Generic Application'
        $resource.RestartAction, $resource.RestartThreshold, $resource.RestartDelay, $resource.PendingTimeout | Should -Be 2, 1, 500, 180000
    }
    It 'a group that holds resources is removed only with -RemoveResources [Remove-ClusterGroup, example 3; O-046]' {
        { Remove-ClusterGroup -Name ALMADTC -Force -ErrorAction Stop } | Should -Throw '*RemoveResources*'
        (Get-ClusterGroup ALMADTC).State | Should -Be 'Online'
        Remove-ClusterGroup -Name ALMADTC -Force -RemoveResources | Should -BeNullOrEmpty
        (Get-ClusterGroup).Name | Should -Not -Contain 'ALMADTC'
        (Get-ClusterResource).Name | Should -Not -Contain 'MSDTC-ALMADTC'
    }
    It 'removing asks first, unless -Force is given [Remove-ClusterResource, example 1]' -Skip:(-not $asksNobody) {
        { Remove-ClusterResource -Name SSIS -ErrorAction Stop } | Should -Throw
        (Get-ClusterResource SSIS).State | Should -Be 'Online'
        Remove-ClusterResource -Name SSIS -Force | Should -BeNullOrEmpty
        (Get-ClusterResource).Name | Should -Not -Contain 'SSIS'
    }
    It 'a resource moves to another group [Move-ClusterResource, example 1]' {
        $null = Add-ClusterGroup Group2
        $null = Add-ClusterResource Spare -Group ALMAFS -ResourceType 'Generic Application'
        (Move-ClusterResource -Name Spare -Group Group2).OwnerGroup.Name | Should -Be 'Group2'
        (Get-ClusterGroup ALMAFS | Get-ClusterResource).Name | Should -Not -Contain 'Spare'
    }
}

Describe 'Nodes' {
    BeforeEach { Start-Cluster }
    It 'a drained node is paused and empty, and is returned [Suspend-ClusterNode]' {
        $node = Suspend-ClusterNode -Name ALMA2 -Drain -Wait
        "$($node.Name) $($node.State)" | Should -Be 'ALMA2 Paused'
        Get-ClusterNode ALMA2 | Get-ClusterGroup | Should -BeNullOrEmpty
    }
    It 'without -Wait the drain goes on after the cmdlet has returned [Suspend-ClusterNode, -Wait]' {
        $null = Suspend-ClusterNode -Name ALMA2 -Drain
        Wait-Until { -not (Get-ClusterNode ALMA2 | Get-ClusterGroup) } | Should -BeTrue
    }
    It '-WhatIf changes nothing [Suspend-ClusterNode, example 4]' {
        Suspend-ClusterNode ALMA2 -Drain -WhatIf
        (Get-ClusterNode ALMA2).State | Should -Be 'Up'
        @(Get-ClusterNode ALMA2 | Get-ClusterGroup).Count | Should -Be 3
    }
    It 'a resumed node gets its roles back when asked [Resume-ClusterNode, example 4]' {
        $null = Suspend-ClusterNode ALMA2 -Drain -Wait
        (Get-ClusterNode | Resume-ClusterNode -Failback Immediate).State | Select-Object -Unique | Should -Be 'Up'
        (Get-ClusterNode ALMA2 | Get-ClusterGroup).Name | Should -Contain 'ALMAFS'
    }
    It 'a paused node takes no role [W-MOVE-02]' {
        $null = Suspend-ClusterNode ALMA1
        { Move-ClusterGroup ALMAFS ALMA1 -ErrorAction Stop } | Should -Throw
    }
    It 'the last node does not stop, for the cluster would lose quorum [Stop-ClusterNode]' {
        $null = Stop-ClusterNode -Name ALMA3
        $null = Stop-ClusterNode -Name ALMA1
        (Get-ClusterNode ALMA1).State | Should -Be 'Down'
        { Stop-ClusterNode -Name ALMA2 -ErrorAction Stop } | Should -Throw
        (Get-ClusterNode ALMA2).State | Should -Be 'Up'
    }
}

Describe 'Registry checkpoints' {
    BeforeAll {
        function Read-Intent([string] $node) { Invoke-Command -ComputerName $node { (Get-ItemProperty HKLM:\SOFTWARE\Alma -ErrorAction SilentlyContinue).Intent } }
        function Write-Intent([string] $node, [string] $value) {
            Invoke-Command -ComputerName $node -ArgumentList $value {
                if (-not (Test-Path HKLM:\SOFTWARE\Alma)) { $null = New-Item HKLM:\SOFTWARE\Alma }
                Set-ItemProperty HKLM:\SOFTWARE\Alma -Name Intent -Value $args[0]
            }
        }
        # The script of the source, on three nodes: a generic application whose key is checkpointed.
        function New-Probe {
            Start-Cluster
            $null = Add-ClusterGroup Probe
            $null = Add-ClusterResource App -Group Probe -ResourceType 'Generic Application'
            Get-ClusterResource App | Set-ClusterParameter -Multiple @{ CommandLine = 'C:\Windows\System32\PING.EXE -t 127.0.0.1'; CurrentDirectory = 'C:\Windows\Temp' }
            Write-Intent ALMA1 created
            $null = Add-ClusterCheckpoint -ResourceName App -RegistryCheckpoint SOFTWARE\Alma
            $null = Move-ClusterGroup Probe -Node ALMA1
            $null = Start-ClusterGroup Probe
        }
    }
    BeforeEach { New-Probe }
    It 'copies nothing ahead to a node that never owned the role [O-037]' {
        Read-Intent ALMA2 | Should -BeNullOrEmpty
    }
    It 'brings what the owner wrote to the next owner [O-038]' {
        Write-Intent ALMA1 v1
        $null = Move-ClusterGroup Probe -Node ALMA2
        Read-Intent ALMA2 | Should -Be 'v1'
    }
    It 'overwrites what another node wrote when the role arrives there [O-039]' {
        Write-Intent ALMA3 stale
        Read-Intent ALMA3 | Should -Be 'stale'
        $null = Move-ClusterGroup Probe -Node ALMA3
        Read-Intent ALMA3 | Should -Be 'created'
    }
    It 'loses what the owner writes while the resource is offline [O-040]' {
        $null = Stop-ClusterResource App
        Write-Intent ALMA1 lost
        $null = Start-ClusterResource App
        Read-Intent ALMA1 | Should -Be 'created'
    }
    It 'stops saving without a word when the key is deleted and created again [apply 6]' {
        Write-Intent ALMA1 v5
        Invoke-Command -ComputerName ALMA1 { $null = New-Item HKLM:\SOFTWARE\Alma -Force }
        Write-Intent ALMA1 v6
        $null = Move-ClusterGroup Probe -Node ALMA2
        Read-Intent ALMA2 | Should -Be 'v5'
    }
    It 'refuses the same key twice [W-CHK-01]' {
        { Add-ClusterCheckpoint -ResourceName App -RegistryCheckpoint SOFTWARE\Alma -ErrorAction Stop } | Should -Throw
        @(Get-ClusterCheckpoint App).Count | Should -Be 1
    }
    It 'are removed through the pipeline, those alone that come [Remove-ClusterCheckpoint, example 1]' {
        $null = New-Item HKLM:\SOFTWARE\Other
        $null = Add-ClusterCheckpoint App -RegistryCheckpoint SOFTWARE\Other
        Get-ClusterCheckpoint -ResourceName App -RegistryCheckpoint | Where-Object Name -eq SOFTWARE\Alma | Remove-ClusterCheckpoint -Confirm:$false
        (Get-ClusterCheckpoint App).Name | Should -Be 'SOFTWARE\Other'
        (Get-ClusterCheckpoint).Resource.Name | Should -Contain 'SSIS'
    }
}

Describe 'The registry of a node' {
    BeforeEach { Start-Cluster; $null = New-Item HKLM:\SOFTWARE\Alma }
    It 'takes a value and gives it back [PowerShell: about_Registry_Provider]' {
        Set-ItemProperty -Path HKLM:\SOFTWARE\Alma -Name Path -Value 'V:\SSIS'
        Get-ItemPropertyValue -Path HKLM:\SOFTWARE\Alma -Name Path | Should -Be 'V:\SSIS'
        (Get-ItemProperty HKLM:\SOFTWARE\Alma).Path | Should -Be 'V:\SSIS'
        (Get-Item HKLM:\SOFTWARE\Alma).GetValue('Path') | Should -Be 'V:\SSIS'
    }
    It 'knows numbers and the default value [PowerShell: about_Registry_Provider]' {
        $null = New-ItemProperty -Path HKLM:\SOFTWARE\Alma -Name Test -PropertyType DWord -Value 1
        Get-ItemPropertyValue HKLM:\SOFTWARE\Alma -Name Test | Should -BeOfType [int]
        Set-ItemProperty -Path HKLM:\SOFTWARE\Alma -Name '(default)' -Value one
        Get-ItemPropertyValue HKLM:\SOFTWARE\Alma -Name '(default)' | Should -Be 'one'
    }
    It 'loses the values of a key that New-Item -Force creates again [PowerShell: New-Item]' {
        Set-ItemProperty HKLM:\SOFTWARE\Alma -Name Old -Value 1
        $null = New-Item -Path HKLM:\SOFTWARE\Alma -Force
        (Get-Item HKLM:\SOFTWARE\Alma).Property | Should -BeNullOrEmpty
    }
}

Describe 'The classes of root\MSCluster' {
    BeforeAll { Start-Cluster }
    It '<class> has its documented properties [WMI: <class>]' -ForEach @(
        @{ class = 'MSCluster_Resource'; names = 'Name Id Description State Type OwnerGroup OwnerNode PersistentState CoreResource Characteristics Flags Status StatusInformation PrivateProperties RegistryCheckpoints CryptoCheckpoints RestartAction RestartDelay RestartPeriod RestartThreshold RetryPeriodOnFailure PendingTimeout DeadlockTimeout IsAlivePollInterval LooksAlivePollInterval SeparateMonitor MonitorProcessId EmbeddedFailureAction QuorumCapable LocalQuorumCapable DeleteRequiresAllNodes IsClusterSharedVolume RequiredDependencyTypes RequiredDependencyClasses ResourceClass Subclass' }
        @{ class = 'MSCluster_ResourceGroup'; names = 'Name Id Description State OwnerNode PersistentState AutoFailbackType FailbackWindowStart FailbackWindowEnd FailoverPeriod FailoverThreshold AntiAffinityClassNames Priority DefaultOwner GroupType IsCore StatusInformation Characteristics Flags' }
        @{ class = 'MSCluster_Node'; names = 'Name Id State NodeWeight DynamicWeight NodeHighestVersion NodeLowestVersion MajorVersion MinorVersion BuildNumber NodeDrainStatus StatusInformation PrimaryOwnerName Dedicated Roles' }
        @{ class = 'MSCluster_Network'; names = 'Name ID Address AddressMask Role State IPv4Addresses IPv4PrefixLengths IPv6Addresses IPv6PrefixLengths Metric AutoMetric' }
    ) {
        $instance = @(Get-CimInstance -Namespace root/MSCluster -ClassName $class)[0]
        $names -split ' ' | Where-Object { $_ -notin $instance.PSObject.Properties.Name } | Should -BeNullOrEmpty
    }
    It 'say states as numbers and other objects as text [WMI: MSCluster_Resource]' {
        $resource = Get-CimInstance -Namespace root\MSCluster -ClassName MSCluster_Resource | Where-Object Name -eq SSIS
        $resource.State | Should -BeOfType [uint32]
        $resource.State | Should -Be 2
        $resource.PersistentState | Should -BeOfType [bool]
        $resource.OwnerGroup, $resource.OwnerNode, $resource.Type | Should -BeOfType [string]
        "$($resource.OwnerGroup), $($resource.OwnerNode), $($resource.Type)" | Should -Be 'SQL Server (SALES), ALMA2, Generic Service'
    }
    It 'list the checkpoints of a resource [WMI: MSCluster_Resource]' {
        (Get-CimInstance -Namespace root/MSCluster -ClassName MSCluster_Resource -Filter "Name = 'SSIS'").RegistryCheckpoints | Should -BeLike 'SOFTWARE\*ServiceConfigFile'
    }
    It 'answer a query [PowerShell: Get-CimInstance]' {
        (Get-CimInstance -Namespace Root\MSCluster -Query "SELECT * FROM MSCluster_ResourceGroup WHERE Name LIKE 'SQL%'").OwnerNode | Sort-Object | Should -Be 'ALMA1', 'ALMA2'
    }
    It 'follow the cluster [WMI: MSCluster_ResourceGroup]' {
        $null = Stop-ClusterGroup ALMADTC
        (Get-CimInstance -Namespace root/MSCluster -ClassName MSCluster_ResourceGroup -Filter 'Name="ALMADTC"').State | Should -Be 1
    }
    It 'name the cluster with its domain [WMI: MSCluster_Cluster]' {
        (Get-CimInstance -Namespace root/MSCluster -ClassName MSCluster_Cluster).Fqdn | Should -Be 'ALMA.alma.example'
    }
}

Describe 'The rest of a node' {
    It 'has Get-CimInstance as a cmdlet of the module CimCmdlets, where Pester 4 looks for it [builtin-cmdlets]' {
        Start-Cluster
        Get-Command Get-CimInstance -Module CimCmdlets -CommandType Cmdlet | Should -Not -BeNullOrEmpty
    }
    BeforeEach { Start-Cluster ALMA2 }
    It 'runs the service of a generic service while the resource is online [W-GS-02, W-GS-05; .NET: ServiceControllerStatus]' {
        (Get-Service MsDtsServer150).Status | Should -Be 'Running'
        [int] (Get-Service MsDtsServer150).Status | Should -Be 4 -Because 'the state is an enumeration'
        $null = Stop-ClusterResource SSIS
        (Get-Service MsDtsServer150).Status | Should -Be 'Stopped'
    }
    It 'runs a block on every node that the cluster names [Windows Server: storage/storage-spaces/performance-history-scripting]' {
        Invoke-Command (Get-ClusterNode).Name { $env:COMPUTERNAME } | Sort-Object | Should -Be 'ALMA1', 'ALMA2', 'ALMA3'
        $env:COMPUTERNAME | Should -Be 'ALMA2'
    }
    It 'has the short names of Windows, so sort sorts objects [PowerShell: unix-support]' {
        (Get-ClusterGroup | sort Name -Descending)[0].GetType().Name | Should -Be 'ClusterGroup'
    }
}
