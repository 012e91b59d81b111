# Commands that would reach the real computer or its network. A function comes before the cmdlet of its name.

function Get-CallerPreference($Caller) {
    # A cmdlet obeys the $ErrorActionPreference of its caller, but a function of a module does not see it.
    $Caller.MyInvocation.BoundParameters['ErrorAction'] ?? $Caller.GetVariableValue('ErrorActionPreference')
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
    $ErrorActionPreference = Get-CallerPreference $PSCmdlet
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

function Invoke-CallboardStep {
    # A fault or an action, in the words of `callboard what-if`.
    [CmdletBinding()] param([Parameter(Mandatory, ValueFromRemainingArguments)] [string[]] $Words)
    $Machine::Simulate($Words)
}

function Test-Connection {
    [CmdletBinding()] param([Parameter(Position = 0, Mandatory)] [Alias('TargetName')] [string[]] $ComputerName, [int] $Count, [switch] $Quiet)
    $ErrorActionPreference = Get-CallerPreference $PSCmdlet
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
        foreach ($file in $args -match '^-LiteralPath' ? (Get-Item -LiteralPath $files) : (Get-Item -Path $files)) {
            $scratch = [Microsoft.FailoverClusters.PowerShell.ScratchFile]::Of($file.FullName)
            try { Microsoft.PowerShell.Utility\Select-Xml -LiteralPath $scratch.Path @rest } finally { $scratch.Dispose() }
        }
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
        $ErrorActionPreference = Get-CallerPreference $PSCmdlet
        $files = @($Path; $LiteralPath) -match '^[C-Z]:[\\/]'
        if (-not $files) { return Microsoft.PowerShell.Utility\Get-FileHash @PSBoundParameters }
        foreach ($file in $LiteralPath ? $files : (Get-Item -Path $files).FullName) {
            try { $bytes = [IO.MemoryStream]::new([Microsoft.FailoverClusters.PowerShell.DriveProvider]::BytesOf($file)) }
            catch { Write-Error -Exception $_.Exception.GetBaseException() -ErrorId FileReadError -Category ReadError; continue }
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
