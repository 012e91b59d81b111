# A run that has begun with the script of a plan that is now STALE. It needs harness.ps1 and ssis-trip.ps1.

# Runs the stored script up to its manual step, where it left the progress file of written-d0b8ea07.
function Start-StaleRun {
    $stored = "$env:TESTS/../released/files/written-d0b8ea07"
    gzip -dc "$stored/ssis-plan.json.gz" > plan.json
    gzip -dc "$env:TESTS/../fixtures/stored-plans/ssis-apply.ps1.gz" > apply.ps1
    Open-Cluster
    Export-Cluster before
    $null = Invoke-Apply 3010 'Copy the packages'
    Copy-Item "$stored/progress/progress-947098aef47e.txt" .
}

# Returns what callboard says about the plan, which must leave the script alone.
function Get-StaleAnswer([string] $Line) {
    $script = Get-Content -Raw apply.ps1 -ErrorAction Ignore
    $said = & $env:CALLBOARD_PROGRAM @(-split $Line) 2>&1 | Out-String
    if ($LASTEXITCODE -notin 2, 3 -or $said -notmatch 'would run other commands') { throw "callboard ${Line}:`n$said" }
    Assert-Same (Get-Content -Raw apply.ps1 -ErrorAction Ignore) $script
    $said
}

function Assert-SentToScript {
    $gate = "gate plan.json --approved $((Get-Plan).hash) --current before"
    foreach ($line in $gate, 'apply plan.json --backend script --force', 'apply plan.json --backend powershell --yes --undo') {
        $said = Get-StaleAnswer $line
        if ($said -notmatch '(?s)\.\\apply\.ps1 -Undo' -or $said -match 'new-plan|To finish') { throw "callboard ${line}:`n$said" }
    }
}

function Copy-ByHand { Invoke-Command ERPDB01 { Set-Content 'E:\Packages\Load.dtsx' 'copied by hand' } }

function Assert-Finished {
    Export-Cluster after
    Assert-Said 'plan after --change ssis --ssis same-role --ssis-drive E' '^(NOTHING TO DO|NO STEPS)'
}

function Assert-RolledBack {
    Export-Cluster after
    Assert-Said 'plan after before' '^(NOTHING TO DO|NO STEPS)'
    Assert-Same (Invoke-Command ERPDB01 { Test-Path 'E:\Packages', 'E:\SSIS' }) 'False False'
}

function Test-StaleRunToEnd {
    Start-StaleRun
    Assert-SentToScript
    Copy-ByHand
    Complete-Script
    Assert-Finished
}

function Test-StaleRunBack {
    Start-StaleRun
    Assert-SentToScript
    Complete-Script -Undo
    Assert-RolledBack
}

# Runs the commands below the headings that match.
function Invoke-ChecklistStep([string] $Checklist, [string] $Heading) {
    foreach ($step in $Checklist -split '(?m)^### ' -match "^$Heading") {
        foreach ($block in [regex]::Matches($step, '(?sm)^```powershell\n(.*?)^```')) {
            $null = Invoke-Expression $block.Groups[1].Value
        }
    }
}

function Test-StaleRunWithoutScript {
    Start-StaleRun
    Remove-Item apply.ps1
    $checklist = Get-StaleAnswer 'apply plan.json'
    if ($checklist -notmatch 'Callboard 0\.2\.3 writes the script again') { throw $checklist }

    Copy-ByHand
    Invoke-ChecklistStep $checklist 'Step ([5-9]|\d\d):'
    Assert-Finished

    Invoke-ChecklistStep $checklist 'Roll back step ([5-9]|\d\d):'
    Invoke-Command ERPDB01 { Remove-Item 'E:\Packages\Load.dtsx' }
    Invoke-ChecklistStep $checklist 'Roll back step [1-3]:'
    Assert-RolledBack
}
