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
    $null = ./collect.ps1 -Folder $Folder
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

function Set-Layout([string] $Options, [string] $Asks, [scriptblock] $Work = {}, [switch] $WithScenario) {
    Remove-Item apply.ps1, checklist.md, *.yml, progress-* -ErrorAction Ignore
    Export-Cluster before
    if ($WithScenario) {
        Set-Content failover.toml 'title = "SQL Server fails over"', 'script = [{ do = "node-power-off", target = "ERPDB01" }]', 'expect.final = { "SQL Server" = "Online" }'
    }
    Assert-Said "plan before $Options $(if ($WithScenario) { '--scenarios failover.toml' }) -o plan.json" 'READY'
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

# The name and hash of each package or partial copy on the nodes: in the old folders, or else anywhere but there.
function Get-PackageHash([switch] $Old) {
    Invoke-Command (Get-ClusterNode).Name {
        'C:\', 'D:\', 'E:\', 'P:\' | Where-Object { Test-Path $_ } | ForEach-Object { Get-ChildItem $_ -Recurse -File } | Where-Object Name -match '\.(dtsx|tmp)$' |
            ForEach-Object { "$($_.FullName) $((Get-FileHash -LiteralPath $_.FullName).Hash)" }
    } | Where-Object { ($_ -match '^D:|Program Files') -eq [bool]$Old }
}

function Assert-Copied([string[]] $Originals) {
    $withoutRoot = '^.*\\(ETL|Fin|Finance|Packages)\\'
    Assert-Same (@(Get-PackageHash) -replace $withoutRoot | Sort-Object -Unique) "$(@($Originals | Where-Object { $_ }) -replace $withoutRoot | Sort-Object -Unique)"
}

function Test-Trip([string] $Options, [int] $Packages) {
    $originals = Get-PackageHash -Old
    Set-Layout $Options -WithScenario
    $role = (Get-Plan).origin.ssis.role
    $first = (Get-ClusterGroup $role).OwnerNode.Name
    Assert-Said "what-if after lose $first" '^YES'
    Assert-Same (Move-ClusterGroup $role -Node (('ERPDB01', 'ERPDB02') -ne $first)[0]).State Online
    Assert-Copied $originals
    Assert-Same @(Get-PackageHash | Sort-Object -Unique).Count $Packages
    Export-Cluster moved
    Assert-Said 'hop moved --target folder' '^WORKS'
    Assert-Said 'hop moved --fail-on broken' $(if ($Options -match 'same-role') { 'WORKS' } else { 'double hop' })
    Assert-Same (Move-ClusterGroup $role -Node $first).State Online
    Complete-Script -Undo
    Assert-Same (Get-PackageHash -Old) "$originals"
    Assert-Same (Get-PackageHash) ''
    Export-Cluster back
    Assert-Said 'plan back before' '^(NOTHING TO DO|NO STEPS)'
}

# For two-folders.patch. The script runs on the node that does not have the disk.
function Test-Copy([string] $Options) {
    Assert-Said "plan current.toml $Options -o plan.json" 'READY'
    $null = Invoke-Callboard 'apply plan.json --backend script'
    $env:COMPUTERNAME = 'ERPDB02'
    Open-Cluster whole.state
    Set-Content 'D:\ETL\Bytes.dtsx' -Encoding Byte -Value ([byte[]](0..255))
    New-Item 'D:\ETL\Empty.dtsx' -ItemType File
    $originals = Get-PackageHash -Old
    Invoke-Apply 0 '^DONE'
    Assert-Copied $originals

    # A kill leaves the beginning of the state file, here with one whole copy and one partial.
    $lines, $progress = (Get-Content whole.state), (Get-Item progress-*).Name
    $marks = (Get-Content $progress) -replace '=done$', '=open'
    $kill = @(Find-Command whole.state | Where-Object { $lines[$_] -match 'write-data' -and $lines[$_] -match '\.tmp' })[2]
    foreach ($isUndo in $true, $false) {
        Set-Content "killed-$isUndo.state" $lines[0..$kill]
        Set-Content $progress $marks
        Open-Cluster "killed-$isUndo.state"
        Invoke-Apply 0 'DONE' -Undo:$isUndo
        Assert-Copied $(if (-not $isUndo) { $originals })
    }

    Invoke-Command ERPDB01 { Set-Content 'E:\Packages\Load.dtsx' 'edited'; Set-Content 'E:\Packages\Night\New.dtsx' 'new' }
    Invoke-Apply 3010 '(?s)saved since.*Load\.dtsx.*Night\\New\.dtsx' -Undo
    Assert-Same (Get-PackageHash -Old) "$originals"
    Assert-Same (Invoke-Command ERPDB01 { (Get-ChildItem 'E:\Packages' -Recurse -File).Name }) 'Load.dtsx New.dtsx'
    Invoke-Command ERPDB01 { Move-Item 'E:\Packages\Load.dtsx', 'E:\Packages\Night\New.dtsx' 'D:\ETL' -Force }
    Invoke-Apply 0 '^UNDONE' -Undo

    # Now the nodes have different packages of one name: first before the run, then after SSIS has stopped.
    Invoke-Apply 3 'Load\.dtsx differs'
    Set-Content 'D:\ETL\Load.dtsx' 'edited'
    ./apply.ps1 -Json -StopBefore ((Get-Plan).steps | Where-Object title -like 'Copy *')[0].id
    Set-Content 'D:\ETL\Load.dtsx' 'edited again'
    Invoke-Apply 3010 'Load\.dtsx differs'
    Invoke-Apply 3010 'Load\.dtsx differs' -Done
    Invoke-Command ERPDB01 { Set-Content 'E:\Packages\Load.dtsx' 'merged' }
    Invoke-Apply 0 '^DONE' -Done
    Assert-Same (Invoke-Command ERPDB01 { Get-Content 'E:\Packages\Load.dtsx', 'E:\Packages\New.dtsx' }) 'merged new'
}
