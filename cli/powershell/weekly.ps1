<#
.SYNOPSIS
Reads every replica of your availability groups, and lets callboard report on them.

.DESCRIPTION
To check a cluster once:    .\weekly.ps1 -Server SQL1
For a weekly job, list one instance or listener of each cluster in servers.txt beside this script, one on each line.
The script finds the other replicas. List one as well if it needs a port or a domain, as in SQL2.corp.example,14330

It needs Windows PowerShell 5.1, and callboard.exe beside it or on the PATH. It logs on to each instance as you, and
runs the query below, which only reads. The first lines of the query name the permissions.

WHAT IT WRITES    Beside itself: DATE.html, DATE.json, the folder DATE with the results, and replicas.csv.
EXIT CODE         0: nothing new.  1: a new problem, or a server without a result.  2: no report.
#>
param(
    # In place of servers.txt.
    [string[]]$Server,
    # As in callboard report --fail-on: new, problem, unknown.
    [string[]]$FailOn = 'new',
    # The path of callboard.exe.
    [string]$Program
)

# Settings of your own session must not break the script.
Set-StrictMode -Off
$ErrorActionPreference = 'Stop'

#SHARED#

function Get-ListedServer {
    if ($Server) { $lines = $Server }
    elseif (Test-Path -LiteralPath servers.txt) { $lines = Get-Content -LiteralPath servers.txt -Encoding UTF8 }
    # Without quotes, PowerShell makes two arguments of SQL2,14330.
    $text = $lines -join "`n" -replace '\n(\d+)(?=\n|$)', ',$1'
    $text -split "`n" | ForEach-Object { $_.Trim() } | Where-Object { $_ -and $_ -notlike '#*' }
}

function Find-Program {
    if ($Program) { return (Get-Command -Name $Program | Select-Object -First 1).Path }
    $beside = Join-Path -Path $PSScriptRoot -ChildPath callboard.exe
    if (Test-Path -LiteralPath $beside) { return $beside }
    (Get-Command -Name callboard -ErrorAction SilentlyContinue | Select-Object -First 1).Path
}

# Saves the rows of one server, or its error. Returns the rows.
function Save-Result([string]$Name, [string]$Folder) {
    $file = Join-Path -Path $Folder -ChildPath (($Name -replace '[^\w-]', '_' -replace '^(.{100}).+', '$1') + '.result.txt')
    $shown = $Name -replace '\p{C}', '?'
    try {
        # Any other character could change the meaning of the connection string.
        if ($Name -notmatch '^[\w$#\\.,:() -]+\z') { throw 'That is not the name of a server.' }
        $rows = @(Read-Instance $Name)
        if (-not ($rows | Where-Object { $_.replica_server_name -or $_.fact })) {
            throw 'It answered, but it has no availability group, or you lack VIEW ANY DEFINITION.'
        }
    }
    catch {
        $why = "$(if ($_.Exception.InnerException) { $_.Exception.InnerException.Message } else { $_ })" -replace '[\s\p{C}]+', ' '
        Write-Host "Not read: $shown. $why"
        Set-Content -LiteralPath $file -Value "weekly.ps1: $why" -Encoding UTF8
        return
    }
    $lines = $rows | ForEach-Object { ConvertTo-Json -InputObject $_ -Compress }
    Set-Content -LiteralPath $file -Value '[', ($lines -join ",`r`n"), ']' -Encoding UTF8
    if (-not ($rows | Where-Object { $_.replica_server_name })) { Write-Host "Not read: $shown. The query failed there."; return }
    Write-Host "Read: $shown"
    $rows
}

# Asks the listed servers, and then the replicas that they name. Returns those without a result.
function Save-AllResult([string[]]$Listed, [string]$Folder) {
    # The replicas of earlier runs stand in for a listed server that does not answer.
    $known = @(if (Test-Path -LiteralPath replicas.csv) { Import-Csv -LiteralPath replicas.csv -Encoding UTF8 })
    # A listed name stands for its instance, whatever protocol, domain or port it has.
    $covered = @($Listed -replace '^tcp:' -replace '\s*,.*' -replace '\.[^\\]*')
    $waiting = @($Listed)
    $asked = @()
    for ($at = 0; $at -lt $waiting.Count; $at++) {
        $name = $waiting[$at]
        if ($asked -contains $name -or ($at -ge $Listed.Count -and $covered -contains $name)) { continue }
        $asked += $name
        $rows = @(Save-Result $name $Folder)
        if ($rows) {
            $covered += @($rows | Where-Object { $_.server_name } | ForEach-Object { $_.server_name })
            # The replicas of a distributed group are groups, not servers.
            $replicas = $rows | Where-Object { $_.replica_server_name -and $_.is_distributed -notin 'True', '1' } |
                Select-Object -Unique -Property @{ n = 'Server'; e = { $name } }, @{ n = 'Replica'; e = { $_.replica_server_name } }
            $known = @($known | Where-Object { $_.Server -ne $name }) + @($replicas)
        }
        else { $name }
        if ($rows -or $at -lt $Listed.Count) { $waiting += @($known | Where-Object { $_.Server -eq $name } | ForEach-Object { $_.Replica }) }
    }
    if ($known) { $known | Export-Csv -LiteralPath replicas.csv -NoTypeInformation -Encoding UTF8 }
}

$exit = 2
Push-Location
try {
    $callboard = Find-Program
    if (-not $callboard) { throw 'Put callboard.exe beside this script, or name it with -Program.' }
    Set-Location -LiteralPath $PSScriptRoot
    $listed = @(Get-ListedServer)
    if (-not $listed) { throw 'Name an instance with -Server, or list one of each cluster in servers.txt.' }
    # This format is the same in every calendar.
    $today = (Get-Date -Format s) -replace 'T.*'
    $null = New-Item -ItemType Directory -Path $today -Force
    Get-ChildItem -LiteralPath $today -Filter '*.result.txt' | Remove-Item
    $missing = @(Save-AllResult $listed $today)

    $options = '--fail-on', ($FailOn -join ',')
    $earlier = Get-ChildItem -Filter '*.json' | Where-Object { $_.Name -match '^\d{4}-\d\d-\d\d\.json$' -and $_.BaseName -lt $today } |
        Sort-Object -Property Name | Select-Object -Last 1
    if ($earlier) { $options += '--since', $earlier.Name }
    # With Stop, Windows PowerShell takes a program's notes on standard error for a failure.
    $ErrorActionPreference = 'Continue'
    & $callboard report $today @options 2>&1 | ForEach-Object { "$_" }
    $exit = $LASTEXITCODE
    if ($missing) {
        "No result from $($missing -join '; ' -replace '\p{C}', '?'). If an instance has another port, list it as NAME,PORT"
        if ($exit -eq 0) { $exit = 1 }
    }
}
catch { "No report. $_" }
finally { Pop-Location }
exit $exit
