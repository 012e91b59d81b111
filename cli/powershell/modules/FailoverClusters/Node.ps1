# Commands that would reach the real computer or its network. A function comes before the cmdlet of its name.

function Invoke-Command {
    # With -ComputerName the block runs here, as if on that node.
    [CmdletBinding(DefaultParameterSetName = 'Here')]
    param(
        [Parameter(Position = 0, Mandatory, ParameterSetName = 'There')] [Alias('Cn')] [string[]] $ComputerName,
        [Parameter(Position = 0, Mandatory, ParameterSetName = 'Here')] [Parameter(Position = 1, ParameterSetName = 'There')] [scriptblock] $ScriptBlock,
        [Parameter(ParameterSetName = 'There')] [string] $FilePath,
        [Alias('Args')] [object[]] $ArgumentList = @(),
        [Parameter(ValueFromPipeline, ParameterSetName = 'Here')] $InputObject,
        [Parameter(ParameterSetName = 'Here')] [switch] $NoNewScope,
        [Parameter(ParameterSetName = 'There')] $Credential,
        [Parameter(ParameterSetName = 'There')] $Authentication,
        [Parameter(ParameterSetName = 'There')] [switch] $HideComputerName
    )
    if ($PSCmdlet.ParameterSetName -eq 'Here') { return Microsoft.PowerShell.Core\Invoke-Command @PSBoundParameters }
    if (-not $PSBoundParameters.ContainsKey('ErrorAction')) { $ErrorActionPreference = $PSCmdlet.GetVariableValue('ErrorActionPreference') }
    if ($FilePath) { $ScriptBlock = [scriptblock]::Create((Get-Content -Raw -LiteralPath $FilePath -ErrorAction Stop)) }
    if (-not $ScriptBlock) { throw 'Invoke-Command needs -ScriptBlock or -FilePath.' }
    $block = Get-RemoteBlock $ScriptBlock $PSCmdlet
    $here = $Session::Node
    foreach ($computer in $ComputerName) {
        $node = $Machine::Answering($computer)
        if (-not $node) {
            $silence = [Management.Automation.Remoting.PSRemotingTransportException]::new("Connecting to remote server $computer failed.")
            $PSCmdlet.WriteError([Management.Automation.ErrorRecord]::new($silence, 'PSSessionStateBroken', 'OpenError', $computer))
            continue
        }
        # The rest of the caller's pipeline runs on the caller's node, so all is collected first.
        $arguments = @($ArgumentList | ForEach-Object { , (Copy-Serialized $_) })
        $results = try {
            $Session::Node = $node
            & $block @arguments 2>&1 | ForEach-Object { if ($_ -is [Management.Automation.ErrorRecord]) { $_ } else { , (Copy-Serialized $_) } }
        }
        finally { $Session::Node = $here }
        foreach ($result in $results) {
            if ($result -is [Management.Automation.ErrorRecord]) { $PSCmdlet.WriteError($result) } else { $PSCmdlet.WriteObject($result) }
        }
    }
}

function Copy-Serialized($Value) {
    # What crosses to another computer keeps its properties, but loses its methods and its link to the original.
    if ($null -eq $Value -or $Value -is [string] -or $Value.GetType().IsPrimitive) { return $Value }
    , [Management.Automation.PSSerializer]::Deserialize([Management.Automation.PSSerializer]::Serialize($Value, 1))
}

function Get-RemoteBlock([scriptblock] $Block, $Caller) {
    # As on another computer, it has of the caller's variables only those with $using:.
    $scope = [psmoduleinfo]::new($true)
    $scope.SessionState.PSVariable.Set('WhatIfPreference', $false)
    $scope.SessionState.PSVariable.Set('ErrorActionPreference', 'Continue')
    $text = $Block.Ast.Extent.Text
    $usings = @($Block.Ast.FindAll({ $args[0] -is [Management.Automation.Language.UsingExpressionAst] }, $true))
    [array]::Reverse($usings)
    foreach ($using in $usings) {
        $name = [Management.Automation.Language.UsingExpressionAst]::ExtractUsingVariable($using).VariablePath.UserPath
        $scope.SessionState.PSVariable.Set($name, (Copy-Serialized $Caller.GetVariableValue($name)))
        $text = ([regex]'(?i)using:').Replace($text, '', 1, $using.Extent.StartOffset - $Block.Ast.Extent.StartOffset)
    }
    if (-not $usings) { $text = "$Block" } elseif ($Block.Ast.Parent) { $text = $text.Substring(1, $text.Length - 2) }
    $scope.NewBoundScriptBlock([scriptblock]::Create($text))
}

function Start-Sleep {
    # The clock of the cluster goes on by the whole time. The script waits a moment only.
    [CmdletBinding()] param([Parameter(Position = 0)] [double] $Seconds, [Alias('ms')] [int] $Milliseconds, [timespan] $Duration = 0)
    $time = $Seconds + $Milliseconds / 1000 + $Duration.TotalSeconds
    [Threading.Thread]::Sleep([int][Math]::Min(20.0, $time * 1000))
    $Session::Sleep($time)
}

function Get-Date {
    # The clock of the cluster, so that a deadline passes while a script sleeps.
    [CmdletBinding()]
    param(
        [Parameter(Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [Alias('LastWriteTime')] [datetime] $Date,
        [Alias('UnixTime')] [long] $UnixTimeSeconds, [int] $Year, [int] $Month, [int] $Day, [int] $Hour, [int] $Minute, [int] $Second,
        [int] $Millisecond, [string] $DisplayHint, [string] $UFormat, [string] $Format, [switch] $AsUTC
    )
    process {
        $now = if ($PSBoundParameters.ContainsKey('Date') -or $PSBoundParameters.ContainsKey('UnixTimeSeconds')) { @{} } else { @{ Date = $Session::Now } }
        Microsoft.PowerShell.Utility\Get-Date @now @PSBoundParameters
    }
}

function Get-Process {
    [CmdletBinding()] param([Parameter(Position = 0)] [Alias('ProcessName')] [string[]] $Name = '*', [int[]] $Id)
    # A script may look at itself.
    if ("$Id" -eq $PID) { return Microsoft.PowerShell.Management\Get-Process -Id $PID }
    foreach ($wanted in $(if ($Id) { $Id } else { $Name })) {
        $found = $Machine::Processes() | Where-Object { if ($Id) { $_.Id -eq $wanted } else { $_.Name -like $wanted } }
        if ($found) { $found }
        elseif ($wanted -notmatch '[*?]') { Write-Error "Cannot find the process $wanted." -ErrorId "NoProcessFoundForGiven$($Id ? 'Id' : 'Name')" -Category ObjectNotFound }
    }
}

function Stop-Process {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Id')]
    param(
        [Parameter(Position = 0, Mandatory, ParameterSetName = 'Id', ValueFromPipelineByPropertyName)] [int[]] $Id,
        [Parameter(Mandatory, ParameterSetName = 'Name')] [string[]] $Name, [switch] $Force, [switch] $PassThru
    )
    process {
        foreach ($process in Get-Process -Id $Id -Name $Name) {
            if ($PSCmdlet.ShouldProcess($process.Name)) { $process.Kill(); if ($PassThru) { $process } }
        }
    }
}

function Restart-Computer {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Position = 0, ValueFromPipeline)] [string[]] $ComputerName = '.', [switch] $Force, [switch] $Wait, $For, $Timeout, $Delay, $Protocol, $Credential)
    process { foreach ($computer in $ComputerName) { if ($PSCmdlet.ShouldProcess($computer)) { $Machine::Restart($computer, $Wait) } } }
}

function Stop-Computer {
    # With -Force the node loses power. Start-ClusterNode switches it on again.
    [CmdletBinding(SupportsShouldProcess)] param([Parameter(Position = 0)] [string[]] $ComputerName = '.', [switch] $Force, $Credential)
    foreach ($computer in $ComputerName) { if ($PSCmdlet.ShouldProcess($computer)) { $Machine::Stop($computer, $Force) } }
}

function Test-Connection {
    [CmdletBinding()] param([Parameter(Position = 0, Mandatory)] [Alias('TargetName')] [string[]] $ComputerName, [int] $Count, [switch] $Quiet)
    foreach ($computer in $ComputerName) {
        $answers = [bool] $Machine::Answering($computer)
        if ($Quiet) { $answers }
        elseif ($answers) { [pscustomobject]@{ Address = $computer; StatusCode = 0 } }
        else { Write-Error "Testing connection to computer '$computer' failed." }
    }
}

function Get-WindowsFeature {
    [CmdletBinding()] param([Parameter(Position = 0)] [string[]] $Name = '*', $ComputerName)
    foreach ($feature in 'Failover-Clustering', 'RSAT-Clustering-PowerShell') {
        if ($Name | Where-Object { $feature -like $_ }) { [pscustomobject]@{ Name = $feature; Installed = $true; InstallState = 'Installed' } }
    }
}

function Select-Xml {
    # The cmdlet opens its files with .NET, which does not see the drives of a node.
    $files = @($args | Where-Object { $_ -is [string] -and $_ -match '^[C-Z]:\\' })
    if ($files) {
        $rest = @($args | Where-Object { $_ -isnot [string] -or $_ -notmatch '^([C-Z]:\\|-(Literal)?Path:?$)' })
        Get-Content -Raw -Path $files | Microsoft.PowerShell.Utility\Select-Xml @rest
    }
    elseif ($MyInvocation.ExpectingInput) { $input | Microsoft.PowerShell.Utility\Select-Xml @args }
    else { Microsoft.PowerShell.Utility\Select-Xml @args }
}

function Get-FileHash {
    # This cmdlet too opens its files with .NET.
    [CmdletBinding()]
    param(
        [Parameter(Position = 0, ValueFromPipeline)] [string[]] $Path, [string[]] $LiteralPath,
        [Parameter(Position = 1)] [string] $Algorithm = 'SHA256', [IO.Stream] $InputStream
    )
    process {
        $files = @($Path; $LiteralPath) -match '^[C-Z]:[\\/]'
        if (-not $files) { return Microsoft.PowerShell.Utility\Get-FileHash @PSBoundParameters }
        foreach ($file in $LiteralPath ? $files : (Get-Item -Path $files).FullName) {
            $bytes = [IO.MemoryStream]::new([Microsoft.FailoverClusters.PowerShell.DriveProvider]::BytesOf($file))
            $hash = Microsoft.PowerShell.Utility\Get-FileHash -InputStream $bytes -Algorithm $Algorithm
            $hash.Path = $file
            $hash
        }
    }
}

function whoami.exe {
    if ($args -notcontains '/groups') { "$env:COMPUTERNAME\administrator" }
    elseif ($Session::Is('not-elevated')) { 'Mandatory Label\Medium Mandatory Level  Label  S-1-16-8192' }
    else { 'Mandatory Label\High Mandatory Level  Label  S-1-16-12288' }
    $global:LASTEXITCODE = 0
}

function icacls.exe {
    try { [Microsoft.FailoverClusters.PowerShell.Rights]::Icacls($args); $global:LASTEXITCODE = 0 }
    catch { $_.Exception.GetBaseException().Message; $global:LASTEXITCODE = 87 }
}

function setup.exe {
    # That of SQL Server: setup.exe /ACTION=AddNode /INSTANCENAME=SALES, or /ACTION=RemoveNode.
    $line = "$args" -replace '"'
    # An upgrade, also that of Windows (setup.exe /auto upgrade), names the release of its media: /RELEASE=2022.
    if ($line -match '/ACTION=Upgrade\b|/auto upgrade\b') {
        $product = $line -match '/auto' ? 'windows' : 'sql'
        $release = $line -match '/RELEASE=([^/]+)' ? $Matches[1].Trim() : ''
        try { $Machine::Upgrade($product, $release, ($line -match '/INSTANCENAME=(\S+)') ? $Matches[1] : 'MSSQLSERVER'); $global:LASTEXITCODE = 0 }
        catch { $_.Exception.GetBaseException().Message; $global:LASTEXITCODE = 1 }
        return
    }
    if ($line -notmatch '/ACTION=(Add|Remove)Node\b') { throw 'The simulated Setup knows only /auto upgrade, /ACTION=Upgrade, /ACTION=AddNode and /ACTION=RemoveNode.' }
    $how = $Matches[1].ToLower()
    try { $Machine::RunSetup($how, ($line -match '/INSTANCENAME=(\S+)') ? $Matches[1] : 'MSSQLSERVER'); $global:LASTEXITCODE = 0 }
    catch { $_.Exception.GetBaseException().Message; $global:LASTEXITCODE = 1 }
}

function netsh.exe {
    # netsh.exe interface ipv4 set address Public static 198.51.100.11 255.255.255.0. An adapter has the name of its cluster network.
    if ("$args" -notmatch '^int\w* ip(?:v4)? set address (?:name=)?"?(.+?)"? static (\S+) (\S+)') { throw 'The simulated netsh knows only: interface ipv4 set address NAME static ADDRESS MASK.' }
    try { $Machine::Readdress($Matches[1], $Matches[2], $Matches[3]); $global:LASTEXITCODE = 0 }
    catch { $_.Exception.GetBaseException().Message; $global:LASTEXITCODE = 1 }
}

function wusa.exe {
    # wusa.exe windows-kb5031989.msu, or wusa.exe /uninstall /kb:5031989. It asks for a restart, and does none.
    $global:LASTEXITCODE = if ("$args" -match 'kb:?(\d+)') { $Machine::Update("KB$($Matches[1])", $args -notcontains '/uninstall'); 3010 } else { 87 }
}
