# What the tests of the weekly script share.

function New-Job([string] $Folder, [string[]] $Servers) {
    Copy-Item weekly.ps1 (New-Item -ItemType Directory $Folder -Force)
    if ($Servers) { Set-Content "$Folder/servers.txt" $Servers }
}

function Open-Week([int] $Week, [string] $Estate = 'current') {
    $env:CALLBOARD_CLUSTER = "$Estate.toml"; $env:CALLBOARD_SQL_FAULTS = ''
    Open-Cluster
    Start-Sleep (7 * 86400 * $Week)
}

# Returns the exit code and the output, in one line.
function Invoke-Job([string] $Folder) {
    $said = & "./$Folder/weekly.ps1" -Program $env:CALLBOARD_PROGRAM @args 6>&1
    "$LASTEXITCODE $said" -replace '\s+', ' '
}

function Get-LastReport([string] $Folder) { Get-Item "$Folder/2*.json" | Select-Object -Last 1 | Get-Content -Raw | ConvertFrom-Json }

function Get-CollectedReport([string] $Folder) {
    $null = ./collect.ps1 -Folder (New-Item -ItemType Directory $Folder).Name
    & $env:CALLBOARD_PROGRAM report $Folder --format json 2>$null | ConvertFrom-Json
}

function Assert-Said([string] $Said, [string] $Pattern, [string] $Never = '(?!)') {
    if ($Said -cnotmatch $Pattern -or $Said -cmatch $Never) { throw "line $($MyInvocation.ScriptLineNumber): expected '$Pattern' and no '$Never', found: $Said" }
}

# From each start, the script finds the faults of groups that the collector finds, or fails and names what it missed.
function Test-Layout([string] $Estate, [string[]] $Starts, [string] $Stopped) {
    Open-Week 0 $Estate
    if ($Stopped) { $null = Stop-ClusterNode $Stopped; Start-Sleep 60 }
    $expected = @((Get-CollectedReport "$Estate-collected").clusters.causes.key)
    if (-not $expected) { throw "the collector finds no fault in $Estate" }
    foreach ($start in $Starts) {
        $folder = "$Estate-$($start -replace '\W', '_')"
        New-Job $folder $start
        $said = Invoke-Job $folder
        if (($start -replace '\\.*') -eq $Stopped) { Assert-Said $said "^[12] .*the cluster of $Stopped\S* Its node has no quorum"; continue }
        Assert-Said $said '^1 ' 'Not read|help:'
        $found = @((Get-LastReport $folder).clusters.causes.key)
        if ($missed = $expected | Where-Object { $found -notcontains $_ }) { throw "$folder misses ${missed}: $said" }
    }
}
