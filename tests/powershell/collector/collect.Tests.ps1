# Tests of the collector on a made-up cluster. The test `the_collector_only_reads_and_reports_what_it_cannot` runs them.
# COLLECTOR is the path of the script that `callboard import --collector` prints.

BeforeDiscovery {
    $tree = [System.Management.Automation.Language.Parser]::ParseFile($env:COLLECTOR, [ref]$null, [ref]$null)
    $blocks = $tree.FindAll({ $args[0] -is [System.Management.Automation.Language.CommandAst] -and $args[0].GetCommandName() -eq 'Read-Part' }, $true) |
        Where-Object { $_.CommandElements[1].Value -notin 'not_read', 'other_nodes', 'sql_server', 'sql_folders', 'sql_installations' } | ForEach-Object { @{ part = $_.CommandElements[1].Value; from = $_.Extent.StartOffset; to = $_.Extent.EndOffset } }
    $forbidden = 'Remove-Item x', 'Get-ClusterLog', '(Get-ClusterResource x).RestartAction = 1', '$x.Count++', '$x.Delete()', '[IO.File]::Delete("x")', '[wmi]"x"', '"x" > file', '"x" 2>> file',
        '& $x', '. $x', '& ("Remove" + "-Item")', 'iex x', 'net stop x', '$env:PATH = "x"', '$global:x = 1', 'New-Item x -Force', 'Read-Part x $x', 'New-Object -TypeName System.IO.StreamWriter',
        'Get-ClusterResource | Select-Text *', 'Get-CimInstance -ComputerName x', 'Invoke-WebRequest x', 'function Get-Date { Remove-Item x }', '$x | ForEach-Object Delete', 'Get-Acl @x', '"$(Remove-Item x)"',
        'Invoke-Command -ComputerName x { 1 }', '$Query = "DROP DATABASE x"', '$PSCommandPath = "x"', '$adapter.Update($results)',
        'New-Object -TypeName System.Data.SqlClient.SqlDataAdapter -ArgumentList "DROP DATABASE x", $x'
}

BeforeAll {
    $Script = $env:COLLECTOR
    $Source = Get-Content $Script -Raw
    $Schema = Get-Content "$PSScriptRoot/collected.schema.json" -Raw
    . "$PSScriptRoot/readonly.ps1"
    . "$PSScriptRoot/../checker/compat.ps1"
    . "$PSScriptRoot/Alma.ps1"
    function Remove-Time([string]$Text) { $Text -replace '"Time":"[^"]*"' }
    $Skipped = 'Skipped because of -ThisNode: the node ALMA1, the node ALMA3, SQL Server.'
    $ProgressPreference = 'SilentlyContinue'
    $Folder = "$($Alma.Disk)-result"
    $null = New-Item -ItemType Directory $Folder

    # Runs the script as a person does. Said: what the console shows. Text and Data: the file, held against the schema.
    function Start-Collecting([string]$With = $Script) {
        Remove-Item "$Folder/*"
        $said = @(& $With -ThisNode -Folder $Folder)
        $file = Get-Item "$Folder/*.json"
        if (-not $file) { return @{ Said = $said; Exit = $LASTEXITCODE } }
        $text = [IO.File]::ReadAllText($file)
        $text | Test-Json -Schema $Schema | Should -BeTrue
        @{ Said = $said; Exit = $LASTEXITCODE; File = $file; Text = $text; Data = $text | ConvertFrom-Json -DateKind String }
    }
    function Start-Changed([string]$Text) { [IO.File]::WriteAllText("$Folder.ps1", $Text); Start-Collecting "$Folder.ps1" }
    function Get-Parts($Data) { $Data.PSObject.Properties.Name -join ' ' }
    Start-Alma ALMA2
}
AfterAll { Remove-PSDrive S -ErrorAction Ignore; Remove-Item "$($Alma.Disk)*" -Recurse -Force }

Describe 'The script changes nothing' {
    It 'by construction: it has only commands that read, and New-Item once' { Find-Change $Source | Should -BeNullOrEmpty }
    It 'and this proof would find <_>' -ForEach $forbidden { Find-Change "$Source`n$_" | Should -Not -BeNullOrEmpty }
    It 'and a query with <_>' -ForEach 'INTO x FROM', 'DROP DATABASE x SELECT 1 FROM', '; USE x; SELECT 1 FROM' {
        Find-Change $Source.Replace('quorum_state_desc FROM', "quorum_state_desc $_") | Should -Not -BeNullOrEmpty
    }
    It 'and dynamic SQL with <New>' -ForEach @(
        @{ Old = 'FROM msdb.dbo.sysjobs j'; New = 'INTO x FROM msdb.dbo.sysjobs j' }
        @{ Old = 'AND sid IS NOT NULL'; New = 'DROP TABLE x' }
        @{ Old = 'Read-Result $Server $objects'; New = 'Read-Result $Server $Folder' }
        @{ Old = '$results = New-Object'; New = '$Text = $Folder; $results = New-Object' }
        @{ Old = 'QUOTENAME(d.name)'; New = 'd.name' }
        @{ Old = 'sp_executesql @all_users'; New = 'sp_executesql @other' }
        @{ Old = "N''<'')"; New = "N'']; DROP LOGIN x --'')" }
    ) { Find-Change $Source.Replace($Old, $New) | Should -Not -BeNullOrEmpty }
    It 'on the made-up cluster' {
        function Get-All { Get-ClusterGroup; Get-ClusterResource; Get-ClusterNode; Get-Cluster; Get-ChildItem HKLM:\ -Recurse; Get-ChildItem $Alma.Disk -Recurse | Select-Object FullName, LastWriteTime }
        $before = Get-All | Out-String -Width 300
        $null = Start-Collecting
        Get-All | Out-String -Width 300 | Should -Be $before
    }
    It 'and replaces no file when it runs twice' {
        $first = Start-Collecting
        [Threading.Thread]::Sleep(1100)
        $null = & $Script -ThisNode -Folder $Folder
        (Get-Item "$Folder/*.json").Count | Should -Be 2
        [IO.File]::ReadAllText($first.File) | Should -BeExactly $first.Text
    }
}

Describe 'The script runs' {
    It 'in Windows PowerShell 4.0 and 5.1, from Windows Server 2012 on' {
        $newer = 'Get-ClusterFaultDomain', 'Get-ClusterGroupSet', 'Get-ClusterAffinityRule'     # only where they exist
        Find-Incompatible $Source | Where-Object { $_.What.Split(' ')[0] -notin $newer } | Should -BeNullOrEmpty
    }
    It 'in Constrained Language Mode, with the same result' {
        $usual = (Start-Collecting).Text
        [IO.File]::WriteAllText("$Folder.ps1", @"
. '$PSScriptRoot/Alma.ps1'; Start-Alma ALMA2; `$ProgressPreference = 'SilentlyContinue'
`$ExecutionContext.SessionState.LanguageMode = 'ConstrainedLanguage'
try { [Math]::Abs(1) } catch { 'constrained' }
& '$Script' -ThisNode -Folder '$Folder'
"@)
        Remove-Item "$Folder/*"
        $said = & (Join-Path $PSHOME pwsh) -NoProfile -NonInteractive -File "$Folder.ps1"
        $said[0], $said[2] | Should -Be 'constrained', $Skipped
        Remove-Time ([IO.File]::ReadAllText((Get-Item "$Folder/*.json"))) | Should -BeExactly (Remove-Time $usual)
    }
    It 'in a session with strict mode that stops at errors' {
        Set-StrictMode -Version Latest
        $ErrorActionPreference = 'Stop'
        $run = Start-Collecting
        $run.Exit, $run.Said[1], $run.Said[2].Split(',')[0] | Should -Be 0, $Skipped, 'Next'
    }
    It 'not in PowerShell 7 on Windows, nor in the 32-bit one, and says so' -ForEach 'OS', 'PROCESSOR_ARCHITEW6432' {
        Set-Item "env:$_" x
        try { $run = Start-Collecting } finally { Remove-Item "env:$_" }
        $run.File | Should -BeNullOrEmpty
        $run.Exit | Should -Be 2
        $run.Said | Should -BeLike '*Windows PowerShell (64-bit)*'
    }
    It 'without the part <part>' -ForEach $blocks {
        $all = Start-Collecting
        $run = Start-Changed $Source.Remove($from, $to - $from)
        $expected = Get-Parts $all.Data
        if ($part -ne 'cluster') { Get-Parts $run.Data | Should -Be (Get-Parts $all.Data).Replace(" $part ", ' ') }
        $run.Data.not_read | Should -BeNullOrEmpty
    }
}

Describe 'The file' {
    BeforeAll { $run = Start-Collecting; $data = $run.Data }

    It 'agrees with the other exports of the cluster in every <File> property' -ForEach @(
        @{ File = 'GetCluster'; Part = 'cluster' }, @{ File = 'GetClusterNode'; Part = 'nodes' }, @{ File = 'GetClusterNetwork'; Part = 'networks' }
        @{ File = 'GetClusterGroup'; Part = 'groups' }, @{ File = 'GetClusterResource'; Part = 'resources' }, @{ File = 'GetClusterQuorum'; Part = 'quorum' }
    ) {
        $exported = @(Import-Clixml "$exports/$File.XML")
        $exported.Count | Should -Be @($data.$Part).Count
        for ($i = 0; $i -lt $exported.Count; $i++) {
            $row = if ($exported[$i].Name) { $data.$Part | Where-Object Name -EQ $exported[$i].Name } else { $data.$Part }
            foreach ($property in $row.PSObject.Properties | Where-Object { $exported[$i].PSObject.Properties[$_.Name] }) {
                $property.Value | Should -Be (@($exported[$i].($property.Name)) -join "`n") -Because "$($exported[$i].Name) $($property.Name)"
            }
        }
    }
    It 'has the configuration file byte for byte, whatever is in it' {
        $bytes = [byte[]](0..255) + [Text.Encoding]::Unicode.GetBytes('<StorePath>') + [Text.Encoding]::UTF8.GetBytes('叢集 "\u003c" \')
        [IO.File]::WriteAllBytes("$($Alma.Disk)/SSIS/MsDtsSrvr.ini.xml", $bytes)
        try { $run = Start-Collecting } finally { [IO.File]::WriteAllText("$($Alma.Disk)/SSIS/MsDtsSrvr.ini.xml", $Alma.Xml) }
        [byte[]][char[]]$run.Data.ssis_files[0].Content | Should -Be $bytes
        $run.Data.not_read.Part | Should -Be 'ssis_files' -Because 'its folders cannot be read from it'
    }
    It 'says on another node that the configuration file is not there, and so does the script' {
        Start-Alma ALMA1
        $Alma.Accounts['ALMA1$'] = @{ useraccountcontrol = 4096 }
        try { $run = Start-Collecting } finally { Start-Alma ALMA2 }
        $run.Data.ssis_files.Exists | Should -Be 'False', 'False'
        $run.Said[2] | Should -Be 'S:\SSIS\MsDtsSrvr.ini.xml is not on this node. Run the script on the node that owns SSIS, too.'
    }
    It 'reads the same when Windows PowerShell escapes it' {
        # ConvertTo-Json of Windows PowerShell writes these four characters as codes.
        function ConvertTo-Json($InputObject, [switch]$Compress) {
            $text = Microsoft.PowerShell.Utility\ConvertTo-Json $InputObject -Compress
            $text.Replace('<', '\u003c').Replace('>', '\u003e').Replace('&', '\u0026').Replace("'", '\u0027')
        }
        $name = "\<\\>&'\u003c"
        $null = Add-ClusterGroup $name
        try { $run = Start-Collecting } finally { Get-ClusterGroup | Where-Object Name -CEQ $name | Remove-ClusterGroup -Force }
        $run.Data.groups.Name | Should -Contain $name
        $run.Data.ssis_files[0].Content | Should -BeExactly $Alma.Xml
        $run.Text | Should -Match '<ServerName>'
    }
}

Describe 'Names and secrets' {
    BeforeAll {
        $names = '叢集群組', 'Müller''s', 'Zażółć', 'قاعدة', 'a"b\c/d', '[x]*?', "$([char]0x202E)abc", '😀', '$(x)`', ' blank ', '{0} %s', ("tab`tstop"), ('n' * 300)
        foreach ($name in $names) { $null = Add-ClusterGroup "G$name"; $null = Get-ClusterGroup | Where-Object Name -CEQ "G$name" | Add-ClusterResource -Name "R$name" -ResourceType 'Generic Application' }
        $group = Get-ClusterGroup | Where-Object Name -CEQ "G$($names[0])"
        $witness = $group | Add-ClusterResource -Name Cloud -ResourceType 'Generic Script'
        $secrets = @{ PrimaryKey = 'top-secret-1'; PrimaryToken = 'top-secret-2'; SecondaryKey = 'top-secret-3'; Password = 'top-secret-4'; CommandLine = 'x.exe /p:top-secret-5'; StartupParameters = 'top-secret-6'; ResourceData = [byte[]](116, 111, 112, 45) }
        foreach ($secret in $secrets.Keys) { Set-ClusterParameter -InputObject $witness -Name $secret -Value $secrets[$secret] -Create -WarningAction Ignore }
        Set-Registry 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS' Key 'top-secret-7'
        Set-Registry 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile' Key 'top-secret-8'
        $run = Start-Collecting
    }
    AfterAll { Start-Alma ALMA2 }

    It 'keeps every name' { foreach ($name in $names) { $run.Data.groups.Name -ccontains "G$name" | Should -BeTrue -Because $name; $run.Data.resources.Name -ccontains "R$name" | Should -BeTrue -Because $name } }
    It 'has no secret' { $run.Text | Should -Not -Match 'top-secret|116\\n111\\n112' }
    It 'has only the services of SQL Server and of the cluster' { $run.Data.services.Name | Should -Not -Contain 'Spooler' }
    It 'has only the SSIS application' { $run.Data.ssis_dcom | Should -HaveCount 1 }
}

Describe 'What cannot be read is in the file with the reason' {
    It 'when the Cluster service is stopped, or rights are missing' {
        $why = 'The cluster service is not running.  Make sure that the service is running on all nodes in the cluster.'
        function Get-Cluster { Write-Error $why }
        $run = Start-Collecting
        $run.Data.cluster | Should -BeNullOrEmpty
        Get-Parts $run.Data | Should -Be 'schema cluster computer services ssis_registry ssis_files ssis_dcom accounts not_read'
        "$($run.Data.not_read | Select-Object Part, Reason)" | Should -Be "@{Part=cluster; Reason=$why}"
        "$($run.Data.not_read.Type) $($run.Data.not_read.Line)" | Should -Match '^\w+ \d+$'
        $run.Said[2, 3] | Should -Be 'Not read:', "  cluster: $why"
        $run.Exit | Should -Be 1
    }
    It 'when the cluster cmdlets are not installed: WMI has a part' {
        $cmdlets = (Get-Command -Module FailoverClusters* -Name Get-Cluster*).Name
        function Get-Command($Name) { if ($Name -notin $cmdlets) { Microsoft.PowerShell.Core\Get-Command $Name -ErrorAction Ignore } }
        foreach ($name in $cmdlets) { Set-Item "function:$name" { throw [System.Management.Automation.CommandNotFoundException]::new("The term is not recognized") } }
        $run = Start-Collecting
        $run.Data.cluster.Name | Should -Be ALMA
        $run.Data.nodes.NodeWeight | Should -Be '1', '1', '0'
        $run.Data.groups | Where-Object Name -EQ ALMAFS | ForEach-Object { $_.OwnerNode, $_.State } | Should -Be ALMA2, '0'
        $run.Data.resources | Where-Object Name -EQ SSIS | ForEach-Object { $_.ResourceType, $_.OwnerGroup, $_.RestartThreshold, $_.State } | Should -Be 'Generic Service', 'SQL Server (SALES)', '3', '2'
        $run.Data.dependencies | Should -BeNullOrEmpty
        $run.Data.not_read.Part | Should -Be quorum, network_interfaces, preferred_owners, possible_owners, dependencies, checkpoints, parameters, resource_types
    }
    It 'when one resource fails: the others are there' {
        function Get-ClusterParameter {
            process { if ($_.Name -eq 'SSIS') { Write-Error 'The resource type is not installed.' } else { $_ | FailoverClusters\Get-ClusterParameter } }
        }
        $run = Start-Collecting
        $run.Data.parameters.ClusterObject | Should -Contain 'SQL Server'
        $run.Data.parameters.ClusterObject | Should -Not -Contain SSIS
        $run.Data.not_read.Reason | Should -Be 'The resource type is not installed.'
    }
    It 'when there is no domain' {
        function New-Object { [pscustomobject]@{} | Add-Member ScriptMethod FindOne { throw 'The specified domain either does not exist or could not be contacted.' } -PassThru }
        $run = Start-Collecting
        $run.Data.accounts | Should -BeNullOrEmpty
        $run.Data.not_read | Should -HaveCount 3 -Because 'each account is reported'
        $run.Data.not_read.Reason | Should -BeLike '*could not be contacted*'
    }
    It 'when an account is not in the domain: the others are there' {
        $kept = $Alma.Accounts['svc-sql']; $Alma.Accounts.Remove('svc-sql')
        try { $run = Start-Collecting } finally { $Alma.Accounts['svc-sql'] = $kept }
        $run.Data.accounts.samaccountname | Should -Be 'svc-ssis', 'ALMA2$'
    }
    It 'and without a place for the file it says so' {
        $run = @(& $Script -ThisNode -Folder "$Folder/missing" 2>&1)
        $LASTEXITCODE | Should -Be 2
        $run[0].Exception | Should -Not -BeNullOrEmpty
        $run[1] | Should -BeLike 'No file was written*'
    }
    It 'and it refuses switches that contradict each other' {
        & $Script -ThisNode -All -Folder $Folder | Should -BeLike '*cannot be combined*'
        $LASTEXITCODE | Should -Be 2
    }
}
