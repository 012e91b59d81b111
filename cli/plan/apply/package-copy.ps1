# ---- Copying packages --------------------------------------------------------
# No file of yours is overwritten or deleted. The progress file has the hash of each copy, so that the script knows its own.

function Get-CopyKey([int]$CopyStep, [string]$Name) { "copy $CopyStep/$([Uri]::EscapeDataString($Name))" }

function Get-OwnHash([int]$CopyStep, [string]$Name) {
    # A copy that was replaced has two hashes, because a run can be killed before or after the replacement.
    $Progress.Marks[(Get-CopyKey $CopyStep $Name)] -split ','
}

function Compare-Store([hashtable[]]$From, [hashtable]$To, [int]$CopyStep) {
    # Decides what a copy has to do: for the check before it, for the copy itself, and for the check after it.
    #   Due        the items to copy
    #   Obstacles  each has a Kind and a Text, and a Subject and State under which its acceptance is recorded
    #   Partials   the unfinished copies of an earlier run
    #   Orphans    the names of copies whose originals are gone
    #   Failure    the reason why the new folder cannot be read
    $originals = Get-StoreIndex $From $To
    $present = Get-StoreIndex $To
    $found = @{}
    foreach ($list in 'Due', 'Obstacles', 'Partials', 'Orphans') { $found[$list] = New-Object System.Collections.Generic.List[psobject] }
    if ($present[''].Hash -eq 'unreadable') { $found.Failure = Format-Unreadable $present[''][0] }

    foreach ($entry in $originals.GetEnumerator()) {
        $copy = if ($entry.Key -and $present.ContainsKey($entry.Key)) { $present[$entry.Key][0] }
        foreach ($finding in Compare-PackageItem $entry.Value $copy $To $CopyStep) {
            if ($finding.Kind) { $found.Obstacles.Add($finding) } else { $found.Due.Add($finding) }
        }
    }

    $isAllRead = -not ($found.Obstacles | Where-Object { $_.Kind -in 'unreadable', 'unreachable' })
    foreach ($entry in $present.GetEnumerator()) {
        $copy = $entry.Value[0]
        if ($copy.Hash -eq 'partial') { $found.Partials.Add($copy) }
        if (-not $isAllRead -or $copy.Hash -eq 'folder' -or $originals.ContainsKey($copy.Name)) { continue }
        if ((Get-OwnHash $CopyStep $copy.Name) -contains $copy.Hash) { $found.Orphans.Add($copy.Name) }
    }
    $found
}

function Compare-PackageItem([hashtable[]]$Originals, [hashtable]$Copy, [hashtable]$To, [int]$CopyStep) {
    # For one name, returns its obstacles, and the original to copy if there is one.
    $readable = @()
    $hashes = @()
    foreach ($item in $Originals) {
        if ($item.Hash -eq 'unreadable') { New-UnreadableObstacle $item }
        elseif ($item.Hash -eq 'missing' -and -not $item.Store.MayBeAbsent) {
            @{ Kind = 'missing'; Subject = $item.Store.Name; Text = "$($item.Store.Name) does not exist. If its packages are elsewhere, copy them." }
        }
        elseif ($item.Hash -notin 'missing', 'partial') {
            $readable += $item
            if ($hashes -notcontains $item.Hash) { $hashes += $item.Hash }
        }
    }
    if (-not $readable -or "$hashes" -eq $Copy.Hash) { return }
    if ($Copy.Hash -eq 'unreadable') { return New-UnreadableObstacle $Copy }

    # An original on the node of the new folder need not cross the network.
    $chosen = $readable[0]
    foreach ($item in $readable) { if ($item.Store.Node -eq $To.Node) { $chosen = $item } }
    $name = $chosen.Name

    if ($Copy) {
        $isUpdate = $hashes.Count -eq 1 -and $readable.Count -eq $Originals.Count -and 'folder' -notin $chosen.Hash, $Copy.Hash
        if ($isUpdate -and (Get-OwnHash $CopyStep $name) -contains $Copy.Hash) { return $chosen + @{ Replaces = $Copy.Hash } }
        $places = @($readable | Where-Object { $_.Hash -ne $Copy.Hash }).Store.Name -join ' and '
        return @{ Kind = 'kept'; Subject = $name; State = "$hashes"; Text = "$name differs: $($To.Path) keeps its version, and not that in $places." }
    }
    if ($hashes.Count -gt 1) {
        $places = $readable.Store.Name -join ', '
        return @{ Kind = 'conflict'; Subject = $name; Text = "$name differs: $places. Copy the right version over the others, or rename them." }
    }

    # Windows PowerShell cannot create longer paths (MAX_PATH).
    $path = "$($To.Path)\$name"
    $folderLength = if ($chosen.Hash -eq 'folder') { $path.Length } else { $path.LastIndexOf('\') }
    $excess = [Math]::Max($path.Length - 259, $folderLength - 247)
    if ($excess -le 0) { return $chosen }
    @{ Kind = 'too long'; Subject = $name; Text = "The path $path would be too long. Shorten it by $excess characters in $($readable.Store.Name -join ' and ')." }
}

function New-UnreadableObstacle([hashtable]$Item) {
    $subject = "$($Item.Path) on $($Item.Store.Node)"
    if (-not $Item.Name) { return @{ Kind = 'unreachable'; Subject = $subject; Text = Format-Unreadable $Item } }
    @{ Kind = 'unreadable'; Subject = $subject; Text = "$(Format-Unreadable $Item) Close it, or give your account access to it." }
}

function Test-Accepted([hashtable]$Obstacle, [int]$CopyStep) {
    $Progress.Marks["$(Get-CopyKey $CopyStep $Obstacle.Subject) accepted"] -eq "$($Obstacle.Kind) $($Obstacle.State)".Trim()
}

function Request-Acceptance([hashtable[]]$Obstacles, [int]$CopyStep, [string]$Id, [string]$Task) {
    # Ends the run with a question, unless -Done answers it. An obstacle that you have accepted is not asked about again.
    $Run.Details = @($Obstacles | ForEach-Object { "  $($_.Text)" })
    if (-not $Done -or $Progress.Asked -ne $Id) {
        $Progress.Marks.asked = $Id
        Save-Mark -Needed
        Request-Person $Task
    }
    Request-Confirmation $Id $Task
    foreach ($one in $Obstacles) { $Progress.Marks["$(Get-CopyKey $CopyStep $one.Subject) accepted"] = "$($one.Kind) $($one.State)".Trim() }
    Save-Mark
}

function Copy-DueItem([hashtable]$Found, [hashtable]$To, [int]$CopyStep) {
    # Records the copies first, in case the run is killed. Returns a sentence for each one that failed.
    foreach ($item in $Found.Due) { $Progress.Marks[(Get-CopyKey $CopyStep $item.Name)] = "$($item.Hash),$($item.Replaces)".TrimEnd(',') }
    Save-Mark

    $null = Remove-UnchangedItem $To.Node $Found.Partials
    Send-PackageItem $Found.Due $To
}

function Copy-Package([hashtable[]]$From, [hashtable]$To) {
    $copyStep = $Run.Current.Id
    $found = Compare-Store $From $To $copyStep
    if ($found.Failure) { throw $found.Failure }

    $Progress.Marks[(Get-CopyKey $copyStep)] = 'recorded'
    $failures = @(Copy-DueItem $found $To $copyStep)
    $open = @($found.Obstacles | Where-Object { -not (Test-Accepted $_ $copyStep) })
    if ($failures) {
        $Run.Details = @($failures + $open.Text | Where-Object { $_ }) -replace '^', '  '
        throw "Some files did not arrive in $($To.Name)."
    }
    Say "          Files copied and verified: $(@($found.Due | Where-Object { $_.Hash -ne 'folder' }).Count)"
    if (-not $open) { return }

    $otherwise = 'To go on without them, add -Done.'
    if ($open.Kind -contains 'conflict') {
        # -Done cannot choose between two versions.
        $Progress.Asked = $null
        $otherwise = "Or put the right versions into $($To.Name), and add -Done."
    }
    Request-Acceptance $open $copyStep (Get-CopyKey $copyStep) "Everything is copied, except these. Correct them. $otherwise"
}

function Test-Uncopied([hashtable[]]$From, [hashtable]$To) {
    $found = Compare-Store $From $To
    [bool]($found.Due.Count -or ($found.Obstacles | Where-Object { $_.Kind -notin 'kept', 'missing' }))
}
