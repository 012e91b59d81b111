# ---- The builds behind an update of SQL Server -----------------------------------
# Windows lists such an update once for each computer, even if Setup has updated only another instance or SSIS.
# So it counts only if the plan's instances have its build, or once you have confirmed it with -Done.

$BuildGaps = @{}      # for each node whose update does not count, the reasons

function Read-UpdateBuild([string]$Node, [string]$Id) {
    Invoke-OnNode $Node {
        param($Path)
        $entry = Get-Item -LiteralPath $Path
        if ("$($entry.GetValue('DisplayName'))" -match 'SQL|^$') { $entry.GetValue('DisplayVersion') }
    } "HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\$Id"
}

function Read-InstanceBuild([hashtable]$Installation) {
    # A stopped instance, or one on a passive node, shows its build only in the registry.
    $build = $null
    if ($Plan.HasWork -and $Installation.Server) { $build = Get-RunningBuild $Installation.Server }
    if ($build) { return $build }

    $root = 'SOFTWARE\Microsoft\Microsoft SQL Server'
    $id = Read-Registry $Installation.Node "$root\Instance Names\SQL" ($Installation.Service -replace '^MSSQL\$')
    if ($id) { Read-Registry $Installation.Node "$root\$id\Setup" 'PatchLevel' }
}

function Compare-Build([string]$Node, [string]$Id) {
    $installations = @($Plan.Installations | Where-Object { $_.Node -eq $Node -and -not $_.HostRole } | Sort-Object -Property { $_.Service } -Unique)
    $listed = Read-UpdateBuild $Node $Id
    $wanted = "$listed" -as [version]

    foreach ($installation in $installations | Where-Object { $wanted }) {
        $build = try { "$(Read-InstanceBuild $installation)" -as [version] } catch { $null }
        $major = if ($build) { $build.Major } else { Read-InstalledVersion $Node $installation.Service }
        if ($major -and $major -ne $wanted.Major) { continue }

        # The second number is the service pack in the registry, but not in SQL Server.
        $start = "$Node lists $Id (build $listed), but"
        if (-not $build) { @{ Text = "$start the build of its instance $($installation.Service) cannot be read." } }
        elseif ($build.Build -lt $wanted.Build) { @{ Text = "$start its instance $($installation.Service) has the older build $build."; IsOlder = $true } }
        else { @{ IsUpdated = $true } }
    }
}

function Get-UpdateStep([string]$Node) { $Steps | Where-Object { $_.Changes[0].Restarts -and (Test-Same $_.Node $Node) } }

function Test-Build([string]$Node, [string]$Id) {
    # True if the update that a node lists among its programs counts.
    $s = Get-UpdateStep $Node
    $key = "build $($s.Id)"
    $marks = $Progress.Marks
    $BuildGaps.Remove($Node)
    $instances = @(Compare-Build $Node $Id)
    $gaps = @($instances | Where-Object { -not $_.IsUpdated })
    if (-not $gaps) { $marks[$key] = 'read'; return $true }

    # An instance that has stopped answering has not lost its update.
    $mayBeInstalled = $Undo -and (Get-RecordedPosition) -ge $s.Changes[0].Number - 1
    if ($gaps.IsOlder -notcontains $true -and ($marks[$key] -eq 'read' -or $mayBeInstalled)) { return $true }
    # A rollback must remove it from the instances that got it.
    if ($mayBeInstalled -and $instances.IsUpdated -contains $true) { return $true }

    if ($Done -and $marks[$key] -eq "asked $($marks.way)" -and -not $Progress.Asked) {
        Write-Log "Confirmed with -Done: $key"
        $marks[$key] = 'confirmed'
    }
    $Run.Notes += @($gaps.Text | ForEach-Object { "Warning:          $_" })
    if ($marks[$key] -ne 'confirmed') { $BuildGaps[$Node] = $gaps.Text; return $false }
    if ($Result.unverified -notcontains "step $($s.Id)") { $Result.unverified += "step $($s.Id)" }
    $true
}

function Request-Build {
    # For the last message: asks about each build that has stopped this run. Only then does -Done confirm it.
    foreach ($node in $BuildGaps.Keys) {
        $s = Get-UpdateStep $node
        $isWaiting = $Result.steps[$s.Id - 1].outcome -eq 'waiting' -and -not $Undo -and -not $Progress.Marks.asked
        $isBehind = $null -eq $Result.changes_made -and (Get-RecordedPosition) -ge $s.Changes[0].Number
        if (-not $isWaiting -and -not $isBehind) { continue }

        $Progress.Marks["build $($s.Id)"] = "asked $($Progress.Marks.way)"
        Save-Mark
        foreach ($text in $BuildGaps[$node]) { "Problem:          $text"; $Run.Notes = @($Run.Notes) -ne "Warning:          $text" }
        'Fix:              run the update for that instance too. To go on without that, run the same command with -Done.'
    }
}
