# ---- Checks before and after a copy of packages ------------------------------

function Read-CopyObstacle([hashtable[]]$From, [hashtable]$To, [int]$CopyStep, [int]$StopStep) {
    # Looks for what would stop the copy, while SSIS still runs. Later that would lengthen the outage, so only -WhatIf looks.
    $lastChance = if ($Preview) { $CopyStep } else { $StopStep }
    if ($Run.Position -ge $Steps[$lastChance - 1].Changes[-1].Number) { return }

    # An earlier step may bring a disk online.
    foreach ($store in $From | Where-Object { -not $_.Node }) { $Run.Notes += "Not checked in advance: $($store.Path). Its disk is not online." }
    $found = Compare-Store @($From | Where-Object { $_.Node }) $To $CopyStep
    if ($found.Failure) { $Run.Notes += "Not checked in advance: $($found.Failure)" }
    $open = @($found.Obstacles | Where-Object { -not (Test-Accepted $_ $CopyStep) })
    if (-not $found.Failure) { $open += @(Find-SpaceObstacle $found.Due $To $CopyStep) }
    if (-not $open) { return }

    $mustBeCorrected = $open | Where-Object { $_.Kind -notin 'kept', 'missing', 'unreachable' }
    if ($mustBeCorrected -or $Run.HasCopyObstacle) {
        $Run.HasCopyObstacle = $true
        $Run.Details = @($Run.Details) + @($open | ForEach-Object { "  $($_.Text)" })
        return "$($open.Count), listed above"
    }
    if ($Preview) { $Run.Notes += @($open | ForEach-Object { "The run will ask before SSIS stops: $($_.Text)" }); return }
    $task = "SSIS has not been stopped, because the copy in step $CopyStep would leave these out. Correct them. To go on without them, add -Done."
    Request-Acceptance $open $CopyStep "before copy $CopyStep" $task
}

function Find-SpaceObstacle([hashtable[]]$Items, [hashtable]$To, [int]$CopyStep) {
    if (-not $Items) { return }
    try { $volume = Get-FreeSpace $To.Node $To.Path }
    catch { $Run.Notes += "Not checked in advance: the free space for $($To.Name). $_"; return }

    # A file takes whole allocation units, which have 64 KB on the usual disk of SQL Server.
    $bytes = 0
    foreach ($item in $Items) { $bytes += [Math]::Ceiling($item.Length / 64KB) * 64KB }

    # Several copies may share the volume.
    $key = "Space on $($To.Node) $($volume.Root)"
    if (-not $Run[$key]) { $Run[$key] = @{} }
    $Run[$key][$CopyStep] = $bytes
    $needed = ($Run[$key].Values | Measure-Object -Sum).Sum
    if ($needed -le $volume.Free) { return }

    $sizes = "need $([Math]::Ceiling($needed / 1MB)) MB, and $([Math]::Floor($volume.Free / 1MB)) MB are free"
    @{ Kind = 'space'; Text = "$($volume.Root) lacks space: the copies $sizes. Make room, or move logs and data out of the old folders." }
}

function Get-FreeSpace([string]$Node, [string]$Path) {
    # Returns the Root and the Free bytes of the volume that holds a path, which need not exist yet.
    Invoke-OnNode $Node {
        param($Path)
        $ErrorActionPreference = 'Stop'
        for ($root = $Path; $root.Contains('\'); $root = $root -replace '\\[^\\]*$') {
            if (-not (Test-Path -LiteralPath $root) -or "$((Get-Item -LiteralPath $root -Force).Attributes)" -notmatch 'ReparsePoint') { continue }
            # A mount point or a Cluster Shared Volume has space of its own.
            $volume = Get-CimInstance -ClassName Win32_Volume | Where-Object { $_.Name -eq "$root\" }
            if ($null -eq $volume.FreeSpace) { throw "Windows lists no volume at $root." }
            return @{ Root = $root; Free = $volume.FreeSpace }
        }
        $drive = New-Object System.IO.DriveInfo (Get-Item -LiteralPath "$root\" -Force).FullName
        if ($null -eq $drive.AvailableFreeSpace) { throw "The drive $root is not ready." }
        @{ Root = $root; Free = $drive.AvailableFreeSpace }
    } $Path
}

function Sync-Package([hashtable[]]$From, [hashtable]$To, [int]$CopyStep) {
    # Right before SSIS starts, copies what was saved since the copy. Whatever fails is named, and does not keep SSIS stopped.
    'copied'
    try {
        Skip-DownNode $From
        $found = Compare-Store $From $To $CopyStep
        if ($found.Failure) { throw $found.Failure }

        $problems = @($found.Obstacles | Where-Object { $_.Kind -notin 'kept', 'missing' -or -not (Test-Accepted $_ $CopyStep) } | ForEach-Object { $_.Text })
        if ($found.Due.Count) { $problems += @(Copy-LateItem $found $To $CopyStep) }
        foreach ($problem in $problems) { Add-PackageNote "Not copied: $problem" }
        if ($problems) { $Run.Notes += "Once SSIS runs, the script copies nothing more. Copy what is missing or outdated to $($To.Path) yourself." }
        foreach ($name in $found.Orphans) { Add-PackageNote "$($To.Path) still has $name, which was removed from the old folder since the copy." }
    }
    catch { Add-PackageNote "Not checked: whether $($To.Path) has all packages of $($From.Name -join ' and '). $_" }
}

function Copy-LateItem([hashtable]$Found, [hashtable]$To, [int]$CopyStep) {
    # Returns a sentence for each failure.
    $what = "Copy to $($To.Path) what was added or changed since step ${CopyStep}: $($Found.Due.Name -join ', ')"
    if ($Preview) { return Say "  What if: $what" }
    if ($StopBefore -split ',' -contains $Run.Current.Id) { return }
    if (-not (Confirm-Change $what 'Sync-Package' 'Make this change?')) { return "$($Found.Due.Name -join ', '). You answered No." }

    Say "          $what"
    $Run.Began = $Result.changed = $true
    Copy-DueItem $Found $To $CopyStep
}

function Add-PackageNote([string]$Note) {
    # The note is shown at once, in case the run is killed, and again at its end.
    Say "          $Note"
    $Run.Notes += $Note
}

function Skip-DownNode([hashtable[]]$Stores) {
    # SSIS is stopped by now, and must not wait for a lost node.
    foreach ($store in $Stores) { $store.IsDown = [string](Find-Node $store.Node).State -eq 'Down' }
}

function Read-Arrival([hashtable[]]$From, [hashtable]$To) {
    # Checks packages that the script has not copied. Only an empty new folder stops the run.
    Skip-DownNode $From
    $found = Compare-Store $From $To
    $absent = @($found.Due | Where-Object { $_.Hash -ne 'folder' })
    $isEmpty = try { -not (Measure-Package $To) } catch { $false }
    $full = @($From | Where-Object { try { $isEmpty -and -not $_.IsDown -and (Measure-Package $_) } catch { $false } })
    if ($full) { return "none, although there are some in $($full.Name -join ' and ')" }

    if ($absent) { $Run.Notes += "Not copied to $($To.Path): $($absent.Name -join ', ')." }
    $Run.Notes += @($found.Obstacles | Where-Object { $_.Kind -ne 'missing' } | ForEach-Object { "Check the copy: $($_.Text)" })
    'copied'
}
