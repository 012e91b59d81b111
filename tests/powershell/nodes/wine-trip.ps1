# Runs two SSIS plans to their end and back on real files and a real registry: plainly, with open files, and with a kill.
#   .ci/wine-nodes pwsh -File wine-trip.ps1 target/debug/callboard
param([string]$Program, [switch]$UntilKilled)
. "$PSScriptRoot/../harness.ps1"
. "$PSScriptRoot/shadow.ps1"
$ProgressPreference = 'SilentlyContinue'
$OldFolder = 'C:\Program Files\Microsoft SQL Server\150\DTS\Packages'
$Nodes = 'ERPDB01', 'ERPDB02'

if ($UntilKilled) {
    Open-Cluster $env:CALLBOARD_STATE
    Start-Shadow
    $Shadow.AfterCall = { if ($args[0] -eq 'Write-FilePiece' -and $args[1][0][0].Offset) { [Diagnostics.Process]::GetCurrentProcess().Kill() } }
    return ./apply.ps1 -Json
}

function Invoke-Callboard { $said = & $Program @args 2>&1; if ($LASTEXITCODE) { throw "callboard ${args}: $said" } }

function Add-Package([string]$Node, [hashtable]$Sizes) {
    Invoke-Real $Node {
        foreach ($file in $args[1].GetEnumerator()) {
            $bytes = [byte[]]::new($file.Value)
            [Random]::new($file.Value).NextBytes($bytes)
            [IO.File]::WriteAllBytes((New-Item -ItemType File -Path "$($args[0])\$($file.Key)" -Force).FullName, $bytes)
        }
    } $OldFolder $Sizes
}

function Get-Listing([string]$Path) {
    $Nodes | ForEach-Object {
        Invoke-Real $_ {
            foreach ($file in Get-ChildItem -LiteralPath $args[0] -Recurse -File -Force) {
                "$($file.FullName.Substring($args[0].Length)) $((Get-FileHash -LiteralPath $file.FullName).Hash)"
            }
        } $Path
    } | Sort-Object -Unique
}

function Get-ConfiguredFile {
    $Nodes | ForEach-Object { Invoke-Real $_ { (Get-Item 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile').GetValue('') } }
}

function Lock-File([string]$Node, [string]$Path) { Invoke-Real $Node { $global:Held = [IO.File]::Open($args[0], 'Open', 'ReadWrite', 'None') } $Path }
function Unlock-File([string]$Node) { Invoke-Real $Node { $global:Held.Dispose() } }
function Assert-Running { Assert-Same (Invoke-Command $Nodes { "$((Get-Service MsDtsServer150).Status)" }) 'Running Running' }

function Test-Layout([string]$Drive, [string]$Options) {
    Open-Folder (New-Item -ItemType Directory "$Work/$Drive").FullName
    Invoke-Callboard plan shipped:erp.json --change ssis @(-split $Options) -o plan.json
    Invoke-Callboard apply plan.json --backend script
    $copyStep = ((Get-Content -Raw plan.json | ConvertFrom-Json -AsHashtable).steps | Where-Object title -like 'Copy *').id
    Open-Cluster cluster.state
    if (-not $Shadow.Nodes.Count) { Start-Shadow }
    Reset-RealNode

    # A step may move the disk. With a large package on each node, one of them crosses the network.
    $owner = "$(Invoke-Command $Nodes { if (Test-Path "${using:Drive}:\") { $env:COMPUTERNAME } })"
    $other = @($Nodes -ne $owner)[0]
    Add-Package $owner @{ 'Load.dtsx' = 200KB; 'Night\Deep\Empty.dtsx' = 0; 'Rates.xlsx' = 9; 'Medium.dtsx' = 7MB }
    Add-Package $other @{ 'Load.dtsx' = 200KB; 'Old [1]\Café ''$=%20;注文.dtsx' = 7; 'Night\Large.dtsx' = 20MB; 'Zero.dtsx' = 0 }
    $originals = Get-Listing $OldFolder
    $configured = Get-ConfiguredFile
    Assert-Same $originals.Count 7

    function Complete-Change {
        $null = Invoke-Apply 0 '^DONE'
        Assert-Same (Get-Listing "${Drive}:\Packages") "$originals"
        Assert-Same (Get-ConfiguredFile | Select-Object -Unique) "${Drive}:\SSIS\MsDtsSrvr.ini.xml"
    }
    function Undo-Change {
        $null = Invoke-Apply 0 '^UNDONE' -Undo
        Assert-Same (Invoke-Real $owner { Get-ChildItem $args[0] -Force } "${Drive}:\") ''
        Assert-Same (Get-ConfiguredFile) "$configured"
        Assert-Running
    }

    Complete-Change
    Undo-Change
    "ok: $Options"

    Lock-File $owner "$OldFolder\Rates.xlsx"
    $null = Invoke-Apply 3 '(?s)^NOT STARTED.*Rates.xlsx'
    Unlock-File $owner
    $null = ./apply.ps1 -Json -StopBefore $copyStep
    Lock-File $owner "$OldFolder\Rates.xlsx"
    $null = Invoke-Apply 3010 'Rates.xlsx'
    Unlock-File $owner
    Complete-Change
    Lock-File $owner "$OldFolder\Rates.xlsx"
    Undo-Change
    Unlock-File $owner
    'ok: with an open file'

    # A PowerShell that was installed as a .NET tool runs in the process of dotnet.
    $assembly = @(if ((Split-Path -LeafBase ([Environment]::ProcessPath)) -eq 'dotnet') { [Environment]::GetCommandLineArgs()[0] })
    foreach ($goesOn in $false, $true) {
        & ([Environment]::ProcessPath) @assembly -NoProfile -File $PSCommandPath -UntilKilled
        Assert-Same ($LASTEXITCODE, @((Get-Listing "${Drive}:\") -like '*.tmp *').Count) '137 1'
        if ($goesOn) { Complete-Change }
        Undo-Change
    }
    Assert-Same (Get-Listing $OldFolder) "$originals"
    Assert-Same $Shadow.Differences ''
    'ok: killed within the large file, then rolled back or finished'
}

$Program = Convert-Path $Program
$Work = [IO.Directory]::CreateTempSubdirectory().FullName
try {
    Invoke-Callboard serve --module "$Work/modules"
    $env:PSModulePath = "$Work/modules:$env:PSModulePath"
    $env:CALLBOARD_CLUSTER = 'shipped:erp.json'
    Test-Layout E '--ssis same-role --ssis-drive E'
    Test-Layout P '--ssis own-role --ssis-name ETL --ssis-address 192.0.2.20'
}
finally { [IO.Directory]::Delete($Work, $true) }
