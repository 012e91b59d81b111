# ---- Rolling back a copy of packages -----------------------------------------
# SSIS is stopped meanwhile, so a file that cannot be read or deleted is only named.

function Remove-PackageCopy([hashtable[]]$From, [hashtable]$To, [switch]$IsNewFolder) {
    $copyStep = $Run.Current.Id
    $items = @(Get-StoreItem $To | Where-Object { $_.Hash -ne 'missing' })
    $originals = if ($items) { Get-StoreIndex $From $To }
    # Without a record, only a folder that the plan has made can be taken to hold its copies.
    $isAllOwn = $IsNewFolder -and -not $Progress.Marks[(Get-CopyKey $copyStep)]

    $kept = New-Object System.Collections.ArrayList
    $removable = foreach ($item in $items) {
        $ownHashes = Get-OwnHash $copyStep $item.Name
        $isOwn = $isAllOwn -or $ownHashes -contains $item.Hash
        $hashes = @($originals[$item.Name].Hash)

        if ($item.Hash -eq 'partial') { $item }
        elseif ($item.Hash -eq 'folder') { if ($isOwn -or $IsNewFolder) { $item } }
        elseif ($item.Hash -eq 'unreadable') {
            $Run.Notes += "Not deleted: $(Format-Unreadable $item)"
            $expected = $ownHashes | Where-Object { $_ -and $hashes -contains $_ } | Select-Object -First 1
            if ($expected) { @{ Path = $item.Path; Hash = $expected; IsNamed = $true } }
        }
        elseif ($hashes -contains $item.Hash) { if ($isOwn) { $item } elseif ($IsNewFolder) { $null = $kept.Add($item.Name) } }
        elseif ($unread = Find-UnreadOriginal $originals $item.Name) {
            # A recorded copy can go if its original is only open. On a lost node, the original may be gone for good.
            if ($unread.Name -eq $item.Name -and $ownHashes -contains $item.Hash) {
                $Run.Notes += "Not compared with its copy: $(Format-Unreadable $unread)"
                $item
            }
            else { $Run.Notes += "Not deleted: $($item.Path), because $(Format-Unreadable $unread)" }
        }
        else { $null = $kept.Add($item.Name) }
    }

    foreach ($item in Remove-UnchangedItem $To.Node $removable) {
        # The rollback tries again when it removes the folder, after SSIS has started.
        if ($IsNewFolder) { $Progress.Marks["leftover $([Uri]::EscapeDataString($item.Path))"] = $item.Hash }
        if ($item.Hash -ne 'folder' -and -not $item.IsNamed) { $Run.Notes += "Not deleted: $($item.Path). It may be open in another program." }
    }

    $old = $From.Name -join ' and '
    if ($kept -and $IsNewFolder) {
        $Run.Details = $kept | Sort-Object | ForEach-Object { "  $_" }
        Request-Person "These files in $($To.Name) were saved since the copy, or their originals have changed. Copy those that you need to $old. Then move them out of $($To.Path)."
    }
    if ($kept) { $Run.Notes += "Only $($To.Path) has these versions: $(Join-Sorted $kept). If SSIS no longer serves it, copy those that you need to $old." }
    @($Progress.Marks.Keys) -like "$(Get-CopyKey $copyStep)*" | ForEach-Object { $Progress.Marks.Remove($_) }
}

function Find-UnreadOriginal($Originals, [string]$Name) {
    # Returns the original of that name, or a folder above it, if that cannot be read.
    while ($true) {
        foreach ($item in $Originals[$Name]) { if ($item.Hash -eq 'unreadable') { return $item } }
        if (-not $Name) { return }
        $Name = $Name -replace '\\?[^\\]*$'
    }
}
