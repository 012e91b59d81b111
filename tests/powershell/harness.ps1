# What the tests of the change script and of the simulated cluster share.
$ErrorActionPreference = 'Stop'

# Goes to another change, on its own first node. PowerShell and .NET each have a working folder.
function Open-Folder([string] $Path) {
    Set-Location -LiteralPath $Path
    [Environment]::CurrentDirectory = $Path
    $env:COMPUTERNAME = $null
}

function Open-Cluster([string] $State) {
    $env:CALLBOARD_STATE = $State
    Import-Module FailoverClusters -Force -Global
}

function Assert-Same($Found, [string] $Expected) {
    if ("$Found" -cne $Expected) { throw "line $($MyInvocation.ScriptLineNumber): expected '$Expected', found '$Found'" }
}

function Assert-Refused([scriptblock] $Command, [string] $Because) {
    $why = try { $null = & $Command; 'nothing' } catch { "$_" }
    if ($why -notmatch $Because) { throw "$Command`: expected a refusal with '$Because', found $why" }
}

# Runs the script, which must end so. Gives its apply/1.
function Invoke-Apply([int] $Exit, [string] $Says, [switch] $Undo, [switch] $Step, [switch] $WhatIf, [switch] $Done) {
    $result = ./apply.ps1 -Json -Undo:$Undo -Step:$Step -WhatIf:$WhatIf -Done:$Done | ConvertFrom-Json
    if ($result.exit -ne $Exit -or $LASTEXITCODE -ne $Exit -or $result.message -notmatch $Says) {
        throw "line $($MyInvocation.ScriptLineNumber), $env:CALLBOARD_STATE`: expected $Exit and '$Says', found $($result.exit): $($result.message)"
    }
    $result
}

# The positions of the requests in a state file that change something, and with which a call to the cluster ends.
function Find-Command([string] $State) {
    $lines = Get-Content $State
    0..($lines.Count - 1) | Where-Object { $lines[$_] -match '"do":"(?!sync|sleep|events)' -and $lines[$_] -notmatch '"continues":true' }
}

# The script keeps nothing, so all that a kill leaves is the cluster after some command: a beginning of its state file.
# Leaves on-*.state, which should be the desired estate, and back-*.state, which should be the current one.
function Test-EveryKill {
    Open-Cluster 'back-whole.state'
    $null = Invoke-Apply 0 '^DONE'
    $null = Invoke-Apply 0 '^UNDONE' -Undo
    $lines = Get-Content 'back-whole.state'
    foreach ($kill in Find-Command 'back-whole.state') {
        foreach ($way in 'on', 'back') {
            Set-Content "$way-$kill.state" $lines[0..$kill]
            Open-Cluster "$way-$kill.state"
            $null = Invoke-Apply 0 'DONE' -Undo:($way -eq 'back')
        }
    }
}

# Runs the commands of the check list, forwards and back. It leaves those with a password to the plan file.
function Test-Checklist {
    $forwards, $back = (Get-Content -Raw checklist.md) -split '(?m)^## Rollback steps'
    $changes = @((Get-Content -Raw plan.json | ConvertFrom-Json).steps.changes | Where-Object { $_.sensitive })
    $undo = @($changes | Where-Object { $_.undo_by_hand } | ForEach-Object { $_.undo_by_hand.command } | Where-Object { $_ })
    [array]::Reverse($undo)
    $secrets = @($changes | ForEach-Object { $_.by_hand.command } | Where-Object { $_ }) + $undo
    foreach ($way in @{ State = 'on-by-hand.state'; Text = $forwards }, @{ State = 'back-by-hand.state'; Text = $forwards + $back }) {
        Open-Cluster $way.State
        $next = 0
        foreach ($block in [regex]::Matches($way.Text, '(?sm)^```powershell\n(.*?)^```|only apply.ps1 and the plan file have it')) {
            $null = Invoke-Expression $(if ($block.Groups[1].Success) { $block.Groups[1].Value } else { $secrets[$next++] })
        }
    }
}

# The same, and the script forwards and back. Leaves two on-*.state and two back-*.state.
function Test-ThereAndBack {
    Test-Checklist
    Open-Cluster 'back-whole.state'
    $null = Invoke-Apply 0 '^DONE'
    Copy-Item 'back-whole.state' 'on-whole.state'
    $null = Invoke-Apply 0 '^UNDONE' -Undo
}
