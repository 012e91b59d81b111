# Whole SSIS scripts against the mock, with the troubles of real files. It needs harness.ps1 and ssis-trip.ps1.

function Write-Script([string] $Line) {
    Remove-Item plan.json, apply.ps1, checklist.md, *.yml, progress-* -ErrorAction Ignore
    $null = Invoke-Callboard "plan $Line -o plan.json"
    $null = Invoke-Callboard 'apply plan.json --backend script'
}

function Assert-Running { Assert-Same (Invoke-Command ERPDB01, ERPDB02 { "$((Get-Service MsDtsServer150).Status)" }) 'Running Running' }

function Lock-File([string] $Path) { (Get-Item -LiteralPath $Path).Open('Open', 'ReadWrite', 'None') }

function Test-Source {
    Assert-Same (& "$env:TESTS/nodes/remote-blocks.ps1") ''

    . "$env:TESTS/checker/compat.ps1"
    foreach ($name in 'run-table', 'table', 'gaps', 'real-node', 'real-remoting', 'script-parts') {
        $tokens = $null
        $tree = [Management.Automation.Language.Parser]::ParseFile("$env:TESTS/nodes/$name.ps1", [ref]$tokens, [ref]$null)
        Assert-Same @(Find-NewSyntax $tree $false; Find-NewToken $tokens).What ''
    }
}

function Test-Rehearsal([string] $Options) {
    Write-Script "current.toml $Options"
    # On Linux, a write to E:/Packages/Load.dtsx that got past the mock would land here.
    $null = New-Item -ItemType Directory './E:/Packages', './D:/ETL'
    $listHost = { (Get-ChildItem . -Recurse -Force -Name) -notmatch '^(apply|progress)-' }
    $before = & $listHost

    Open-Cluster
    $originals = Get-PackageHash -Old
    Invoke-Apply 0 '^DONE'
    Assert-Copied $originals

    # This script was parsed before the module was imported, so [IO.File] would be the real class.
    $file = 'IO.File' -as [type]
    $file::WriteAllText('D:\ETL\a.txt', 'one')
    $stream = $file::Open('D:/ETL/a.txt', 'Append')
    $stream.WriteByte(33)
    Assert-Refused { $stream.Write([byte[]]::new(11MB), 0, 11MB) } 'too large'
    $stream.Dispose()
    Assert-Refused { $file::WriteAllBytes('D:\ETL\a.txt', [byte[]]::new(20MB)) } 'too large'
    Assert-Refused { Set-Content 'D:\ETL\a.txt' ('x' * 20MB) } 'too large'
    Assert-Refused { $file::CreateText('D:\ETL\b.txt') } 'does not support'
    Assert-Same (Get-Content 'D:\ETL\a.txt') 'one!'
    Assert-Same (& $listHost) "$before"
}

function Test-Obstacle([string] $Options) {
    Write-Script "current.toml $Options"
    $steps = (Get-Plan).steps
    $copyStep = ($steps | Where-Object title -eq 'Copy the packages to E:\Packages').id
    Open-Cluster

    # The obstacles of both folders are listed together.
    $open = Lock-File 'D:\ETL\Load.dtsx'
    Set-Content 'D:\Fin\Close.dtsx' other
    $true, $false | ForEach-Object { Invoke-Apply 3 '(?s)^NOT STARTED.*Load.dtsx on ERPDB01 cannot be read.*Close.dtsx differs' -WhatIf:$_ }
    Assert-Running
    $open.Dispose()
    Remove-Item 'D:\Fin\Close.dtsx'

    # A file is opened after SSIS has stopped.
    ./apply.ps1 -Json -StopBefore $copyStep
    $open = Lock-File 'D:\ETL\Night\Export.dtsx'
    Invoke-Apply 3010 'Export.dtsx on ERPDB01 cannot be read'
    Invoke-Apply 0 '(?s)^DONE.*Not copied: .*Export.dtsx' -Done

    # An open copy keeps only its folder from being removed.
    $openCopy = Lock-File 'E:\Packages\Load.dtsx'
    Invoke-Apply 1 'not empty: it has Load.dtsx' -Undo
    Assert-Running
    $openCopy.Dispose()
    Invoke-Apply 0 '^UNDONE' -Undo
    $open.Dispose()

    # The question about a missing folder comes before the outage, and only once.
    Remove-Item 'D:\Fin'
    Invoke-Apply 3010 'Fin on ERPDB01 does not exist'
    Assert-Running
    Assert-Same (./apply.ps1 -Json -Done -StopBefore $steps[-1].id | ConvertFrom-Json).stopped_before $steps[-1].id

    Set-Content 'D:\ETL\Late.dtsx' late
    Stop-Computer ERPDB02 -Force
    Start-Sleep 120
    Invoke-Apply 0 '(?s)^DONE.*ETL on ERPDB02 cannot be read'
    Assert-Same ((Get-ClusterResource SSIS).State, (Get-Content 'E:\Packages\Late.dtsx')) 'Online late'
}

function Test-AccessMask([string] $Options) {
    # Each account has another mask in the new folder, as its own or inherited, and the plan widens all of them.
    $masks = 0x1, 0x2, 0x3, 0x6, 0x20, 0x116, 0x20088, 0x20089, 0x2008B, 0x200A9, 0x200AF, 0x2019F, 0x201BF, 0x3019F, 0x301BF, 0x40000000, 0x80000000, 0xE0010000
    $global:Rules = foreach ($mask in $masks) {
        $false, $true | ForEach-Object { @{ AccessControlType = 'Allow'; IdentityReference = "CORP\$_$mask"; FileSystemRights = $mask; IsInherited = $_ } }
    }
    Open-Cluster
    New-Item -ItemType Directory 'E:\Packages'
    function global:Get-Acl([string] $LiteralPath) {
        switch ($LiteralPath) {
            'E:\Packages' { @{ Access = $Rules } }
            'D:\ETL' { @{ Access = $Rules | ForEach-Object { @{ AccessControlType = 'Allow'; IdentityReference = $_.IdentityReference; FileSystemRights = 0x1F01FF } } } }
            default { FailoverClusters\Get-Acl $LiteralPath }
        }
    }

    Export-Cluster before
    Write-Script "before $Options"
    Assert-Same @((Get-Plan).steps.changes.what -match '^Rights of CORP.(False|True)').Count $Rules.Count
    Invoke-Apply 0 'preview' -WhatIf
}

function Test-Encoding([int] $Count) {
    $layout = '--change ssis --ssis not-clustered --ssis-drive E'
    $setupFile = 'C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.ini.xml'
    $usual = Get-Content -Raw two-folders.ini.xml
    foreach ($number in 0..($Count - 1)) {
        Copy-Item "$number.encoded" two-folders.ini.xml
        Open-Cluster "encoding-$number.state"
        Assert-Same (Get-FileHash -LiteralPath $setupFile).Hash (Get-FileHash "$number.encoded").Hash
        Write-Script "current.toml $layout"
        Invoke-Apply 0 'preview' -WhatIf
    }

    # The collector finds a folder whose path is in ANSI, and the change can be made and rolled back.
    $text = $usual -replace 'utf-8', 'windows-1252' -replace 'D:\\Fin', 'D:\Aufträge'
    Invoke-Command ERPDB01, ERPDB02 { Set-Content $using:setupFile $using:text; Move-Item 'D:\Fin' 'D:\Aufträge'; icacls 'D:\Aufträge' /grant 'CORP\Orders:M' }
    Set-Layout $layout
    Assert-Same ((Test-Path 'E:\SSIS\Finance\Close.dtsx'), ("$(icacls 'E:\SSIS\Finance')" -match 'Orders')) 'True True'
    Invoke-Apply 0 '^UNDONE' -Undo
}

function Test-RollbackWithoutNode([string] $Layout) {
    Set-Layout $Layout
    Stop-Computer ERPDB02 -Force
    Start-Sleep 60
    Invoke-Apply 3 'Bring back ERPDB02' -Undo
    Assert-Same (Get-ClusterResource | Where-Object ResourceType -eq 'Generic Service').State Online
}
