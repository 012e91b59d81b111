# What a user does with `plan --change ssis`, from the export to the rollback. It needs harness.ps1.
$ProgressPreference = 'SilentlyContinue'

function Invoke-Callboard([string] $Line) {
    $said = & $env:CALLBOARD_PROGRAM @(-split $Line) 2>&1 | Out-String
    if ($LASTEXITCODE) { throw "callboard ${Line}:`n$said" }
    $said
}

function Assert-Said([string] $Line, [string] $Pattern) {
    $said = Invoke-Callboard $Line
    if ($said -notmatch $Pattern) { throw "callboard ${Line}: expected '$Pattern', found`n$said" }
}

function Export-Cluster([string] $Folder) {
    Remove-Item -LiteralPath $Folder -Recurse -ErrorAction Ignore
    $null = New-Item -ItemType Directory $Folder
    $null = ./collect.ps1 -All -Folder $Folder
}

function Get-Plan { Get-Content -Raw plan.json | ConvertFrom-Json -AsHashtable }

# Runs the script to its end, and confirms each manual step.
function Complete-Script([switch] $Undo) {
    foreach ($turn in 1..4) {
        $result = ./apply.ps1 -Json -Undo:$Undo -Done:($turn -gt 1) | ConvertFrom-Json
        if ($result.exit -ne 3010) { break }
    }
    if ($result.exit) { throw "$((Get-Plan).title): $($result.message)" }
}

function Set-Layout([string] $Options, [string] $Asks, [scriptblock] $Work = {}) {
    Remove-Item apply.ps1, checklist.md, *.yml, progress-* -ErrorAction Ignore
    Export-Cluster before
    Assert-Said "plan before $Options -o plan.json" 'READY'
    $gate = "gate plan.json --approved $((Get-Plan).hash) --current"
    Assert-Said "$gate before" '^Go'
    $null = Invoke-Callboard 'apply plan.json --backend script'
    if ($Asks) { $null = Invoke-Apply 3010 $Asks; & $Work }
    Complete-Script
    Export-Cluster after
    Assert-Said "$gate after" '^Go'
    $null = Invoke-Callboard 'validate after'
    Assert-Said "plan after $Options" '^(NOTHING TO DO|NO STEPS)'
}

function Test-Trip([string] $Options, [string] $Asks) {
    Set-Layout $Options $Asks
    $role = (Get-Plan).origin.ssis.role
    $first = (Get-ClusterGroup $role).OwnerNode.Name
    Assert-Said "what-if after lose $first" '^YES'
    Assert-Same (Move-ClusterGroup $role -Node (('ERPDB01', 'ERPDB02') -ne $first)[0]).State Online
    Export-Cluster moved
    Assert-Said 'hop moved --fail-on broken' $(if ($Options -match 'same-role') { 'WORKS' } else { 'double hop' })
    Assert-Same (Move-ClusterGroup $role -Node $first).State Online
    Complete-Script -Undo
    Export-Cluster back
    Assert-Said 'plan back before' '^(NOTHING TO DO|NO STEPS)'
}
