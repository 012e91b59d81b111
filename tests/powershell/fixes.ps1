# The laws of fix_laws.rs and advice_laws.rs. Each fault is a table of fixtures/faults.toml.
$ProgressPreference = 'SilentlyContinue'

function Invoke-Callboard {
    $said = & $env:CALLBOARD_PROGRAM @args 2>&1 | Out-String
    if ($LASTEXITCODE) { throw "callboard $args ends with ${LASTEXITCODE}: $said" }
}

function Export-Cluster([string] $Name) { $null = ./collect.ps1 -Folder (New-Item -ItemType Directory $Name).FullName }

function Read-Cause([string] $Name) {
    (& $env:CALLBOARD_PROGRAM report $Name --fail-on new --format json 2>$null | ConvertFrom-Json).clusters[0].causes
}

function Get-Cause([string] $Name) { Export-Cluster $Name; Read-Cause $Name }

function Assert-Go([string] $Name) {
    Invoke-Callboard gate plan.json --approved (Get-Content -Raw plan.json | ConvertFrom-Json).hash --current $Name
}

# Runs the script to its end. The only manual steps are the copy of a Windows login, and its rollback.
function Complete-Fix([switch] $Undo) {
    $result, $task = (./apply.ps1 -Json -RunSql -Undo:$Undo | ConvertFrom-Json), ''
    while ($result.exit -eq 3010 -and $result.message -ne $task) {
        $task = $result.message
        if ($task -match "Copy-DbaLogin .* -Destination \(Connect-DbaInstance '(.+?)'.* -Login '(.+?)'") {
            Invoke-Sqlcmd -ServerInstance $Matches[1] "CREATE LOGIN [$($Matches[2])] FROM WINDOWS"
        }
        elseif ($task -notmatch 'It stays on') { break }
        $result = ./apply.ps1 -Json -RunSql -Undo:$Undo -Done | ConvertFrom-Json
    }
    if ($result.exit -ne 0 -or $result.message -cnotmatch '^(UN)?DONE|(?s)^NOT FULLY ROLLED BACK.*Stays:') { throw "$($result.exit): $($result.message)" }
}

function Select-Shown([object[]] $Faults, [object[]] $Causes) { $Faults | Where-Object { @($Causes.text -replace '"') -cmatch $_.words } }

function Assert-Shown([object[]] $Faults, [object[]] $Causes, [object[]] $Expected, [string] $When) {
    if ("$((Select-Shown $Faults $Causes).name)" -ne "$($Expected.name)") { throw "$When, expected $($Expected.name -join ', '): $($Causes.text -join '; ')" }
}

# Runs the plan, and gives the number of faults that the script has repaired by itself.
function Test-Plan([object[]] $Faults, [object[]] $Before, [object[]] $Left) {
    Complete-Fix
    $after = @(Get-Cause after)
    Assert-Go after
    $new = @($after | Where-Object { $Before.key -notcontains $_.key })
    if ($new) { throw "New after the plan: $($new.text -join '; ')" }
    if ($after -and $Faults.'left-to' -notcontains 'decision') { throw "Left without a decision: $($after.text -join '; ')" }
    Assert-Shown $Faults $after @(Select-Shown $Faults $Left) 'After the plan'
    $shown = @(Select-Shown $Faults $after)
    if ($Faults | Where-Object { $_.'left-to' -eq 'decision' -and $shown -notcontains $_ }) { throw 'The plan has made a decision.' }
    @($Faults | Where-Object { $_.'left-to' -eq 'script' -and $shown -notcontains $_ }).Count
}

# Repairs one fault by hand first. The rollback must bring back all that the script has repaired, and no more.
function Test-RepairByHand([object[]] $Faults, [int] $At) {
    Open-Cluster "$At.state"
    Remove-Item progress-*.txt
    $null = & ([scriptblock]::Create($Faults[$At].'by-hand'))
    Start-Sleep 120
    Export-Cluster "repaired-$At"
    Assert-Go "repaired-$At"
    Complete-Fix
    Complete-Fix -Undo
    $undone = @($Faults | Where-Object { $_.'left-to' -ne 'person' })
    Assert-Shown $undone (Get-Cause "undone-$At") @($undone | Where-Object { $_ -ne $Faults[$At] }) "After a repair of '$($Faults[$At].name)' and the rollback"
}

function Test-FaultyCluster([object[]] $Faults, [int] $MaxRepairs) {
    Open-Cluster 'plan.state'
    Invoke-Callboard import --collector -o collect.ps1
    $before = @(Get-Cause before)
    Assert-Shown $Faults $before $Faults 'At first'
    Invoke-Callboard plan before --change fix -o plan.json
    $plan = Get-Content -Raw plan.json | ConvertFrom-Json
    if (-not $plan.steps -and $Faults.'left-to' -contains 'decision') { return 0 }
    Invoke-Callboard apply plan.json --backend script
    $plan.origin.desired.PSObject.Properties | ForEach-Object { $null = New-Item -Force "planned/$($_.Name)" -Value $_.Value }
    $left = Read-Cause planned/estate.toml
    Test-Plan $Faults $before $left
    ($Faults.Count - 1)..0 | Where-Object { $Faults[$_].'by-hand' } | Select-Object -First $MaxRepairs | ForEach-Object { Test-RepairByHand $Faults $_ }
}

# Tries the cluster in each folder, and fails at the end with all that went wrong.
function Test-FixLaw([string[]] $Folders, [int] $MaxRepairs, [double] $MinShare) {
    $repaired = $total = 0
    $failures = foreach ($folder in $Folders) {
        Open-Folder $folder
        $faults = @(Get-Content -Raw faults.json | ConvertFrom-Json)
        $total += $faults.Count
        try { $repaired += Test-FaultyCluster $faults $MaxRepairs } catch { "$folder ($($faults.name -join ', ')): $_" }
    }
    $summary = "The script repaired $repaired of $total faults in $($Folders.Count) clusters."
    @($failures) + $summary | Write-Output
    if ($failures -or $repaired -lt $MinShare * $total) { exit 1 }
}

# Cuts the power of N1, and runs the commands of each recovery in recoveries.json on the servers that it names.
function Test-Recovery {
    foreach ($way in Get-Content -Raw recoveries.json | ConvertFrom-Json) {
        $env:COMPUTERNAME = 'N2'
        Open-Cluster
        Stop-Computer N1 -Force
        Start-Sleep 600
        try {
            foreach ($step in $way.commands | Where-Object command) {
                if ($step.command -cmatch '^[A-Z]+ ') { Invoke-Sqlcmd -ServerInstance $step.server $step.command }
                else { Invoke-Command $step.server ([scriptblock]::Create($step.command)) }
                Start-Sleep 120
            }
            foreach ($role in $way.restores) { Assert-Same (Get-ClusterGroup $role).State Online }
        }
        catch { throw "$($way.text)`n$_" }
    }
}
