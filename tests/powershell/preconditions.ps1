# A condition that is false from the start, and that no step alters, stops a script before its first change.

# Lets each condition of each step read as false in turn.
function Test-FalseFromStart {
    $steps = (Get-Content -Raw plan.json | ConvertFrom-Json).steps
    $text = Get-Content -Raw apply.ps1
    $start = 'try { if (Lock-Folder)'
    $restarted = @(); $moved = @()
    $conditions = foreach ($step in $steps) {
        foreach ($what in $step.requires.what) {
            if ($what -match '^Pending restart of (.*)' -and $restarted -contains $Matches[1]) { continue }
            if ($what -match '^Redo queue of the replica \S+ of (.*)') { if ($moved -contains $Matches[1]) { continue }; $moved += $Matches[1] }
            $what -replace ' other than .*'
        }
        if ($step.title -match '^(Update|Install).* (N\d)') { $restarted += $Matches[2] }
    }
    $conditions = @($conditions | Select-Object -Unique)
    if ($conditions.Count -lt 8) { throw "too few conditions: $conditions" }
    Open-Trip untouched.state
    foreach ($what in $conditions) {
        $isMeant = "`$args[0].What -like '$what*'"
        $lie = "`$setting = `${function:Read-Setting}; `$health = `${function:Read-Health}; `$Real = `$setting, `$health
            function Read-Setting { if ($isMeant) { 'wrong' } else { & `$Real[0] @args } }
            function Read-Health { if ($isMeant) { @{ State = 'wrong'; IsFinal = `$true } } else { & `$Real[1] @args } }
            $start"
        Set-Content false.ps1 $text.Replace($start, $lie)
        foreach ($preview in $true, $false) {
            $result = ./false.ps1 -Json -RunSql -WhatIf:$preview | ConvertFrom-Json
            Assert-Same "$what $($result.exit) $($result.changed) $($result.message -match '^NOT STARTED')" "$what 3 False True"
        }
    }
}

function Test-StopHalfway {
    Open-Trip halfway.state
    Assert-End (./apply.ps1 -Json -RunSql -Step | ConvertFrom-Json) 0 '^Done up to step 1'
    Invoke-Command N3 { wusa KB1234567.msu }
    Assert-End (./apply.ps1 -Json -RunSql | ConvertFrom-Json) 3 '(?s)^STOPPED.*Online on N1: [^\n]*Orders.*replica N3 of Orders AG is SYNCHRONOUS_COMMIT, and was ASYNC.*-Undo'
    Assert-End (Invoke-Trip -RunSql -Undo) 0 '^UNDONE'
}
