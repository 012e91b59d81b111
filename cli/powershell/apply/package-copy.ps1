# ---- Copying packages --------------------------------------------------------
# Each file travels through this session, so no node opens another node's disk (double hop).
# A copy gets its name only after its hash is checked. No file of yours is overwritten or deleted.
# The progress file has a line for each copy, so that -Undo knows which are its own.

function Get-PartialSuffix { ".callboard-$($Plan.Id.Substring(0, 12)).tmp" }

function Get-CopyKey([string]$Name) { "copy $($Run.Current.Id)/$([Uri]::EscapeDataString($Name))" }

function Get-StoreItem([hashtable]$Store) {
    # Everything below a folder, each with its relative Name, and a Hash that is "folder" for a subfolder.
    if (-not $Store.Node) { throw "The disk with $($Store.Path) is not online." }
    if (-not (Read-Folder $Store.Node $Store.Path)) { return }
    Invoke-OnNode $Store.Node {
        param($Path)
        $ErrorActionPreference = 'Stop'
        $root = (Get-Item -LiteralPath "$Path\" -Force).FullName
        foreach ($item in Get-ChildItem -LiteralPath $root -Recurse -Force) {
            $hash = if ($item.PSIsContainer) { 'folder' } else { (Get-FileHash -LiteralPath $item.FullName -Algorithm SHA256).Hash }
            if (-not $hash) { throw "Cannot read $($item.FullName)." }
            "$hash $($item.FullName.Substring($root.Length).TrimStart('\'))"
        }
    } $Store.Path | ForEach-Object { $hash, $name = $_ -split ' ', 2; @{ Name = $name; Hash = $hash; Store = $Store } }
}

function Get-StoreIndex([hashtable[]]$Stores) {
    # The items of several folders by name. A subfolder sorts before its contents.
    $index = New-Object System.Collections.SortedList ([StringComparer]::OrdinalIgnoreCase)
    foreach ($item in $Stores | ForEach-Object { Get-StoreItem $_ }) { $index[$item.Name] += @($item) }
    $index
}

function Test-Uncopied([hashtable[]]$From, [hashtable]$To) {
    $present = Get-StoreIndex $To
    [bool]@($From | ForEach-Object { Get-StoreItem $_ } | Where-Object { -not $present[$_.Name] }).Count
}

function Remove-PartialCopy([hashtable]$To) {
    Invoke-OnNode $To.Node {
        param($Path, $Suffix)
        Get-ChildItem -LiteralPath $Path -Recurse -File -Force | Where-Object { $_.Name.EndsWith($Suffix) } |
            ForEach-Object { Remove-Item -LiteralPath $_.FullName }
    } $To.Path, (Get-PartialSuffix)
}

function Send-PackageFile([hashtable]$Item, [hashtable]$To) {
    # In pieces of 1 MB, because remoting limits the size of an object.
    $pieces = @(Invoke-OnNode $Item.Store.Node {
            param($Path)
            [byte[]]$bytes = Get-Content -LiteralPath $Path -Encoding Byte -ReadCount 0 -Force -ErrorAction Stop
            if (-not $bytes.Length) { '' }
            for ($at = 0; $at -lt $bytes.Length; $at += 1MB) { [Convert]::ToBase64String($bytes, $at, [Math]::Min(1MB, $bytes.Length - $at)) }
        } "$($Item.Store.Path)\$($Item.Name)")
    for ($at = 0; $at -lt $pieces.Count; $at++) {
        Invoke-OnNode $To.Node {
            param($Path, $Suffix, $Piece, $IsLast, $Hash)
            $ErrorActionPreference = 'Stop'
            Add-Content -LiteralPath "$Path$Suffix" -Encoding Byte -Value (, [Convert]::FromBase64String($Piece))
            if (-not $IsLast) { return }
            if ((Get-FileHash -LiteralPath "$Path$Suffix" -Algorithm SHA256).Hash -ne $Hash) { throw "The copy for $Path differs from its original." }
            Rename-Item -LiteralPath "$Path$Suffix" -NewName ($Path -replace '^.*\\')      # fails if the name is taken
        } "$($To.Path)\$($Item.Name)", (Get-PartialSuffix), $pieces[$at], ($at -eq $pieces.Count - 1), $Item.Hash
    }
}

function Copy-Package([hashtable[]]$From, [hashtable]$To) {
    Remove-PartialCopy $To
    $present = Get-StoreIndex $To
    $questions = @($From | Where-Object { -not $_.MayBeAbsent -and -not (Read-Folder $_.Node $_.Path) } |
            ForEach-Object { "  $($_.Name) does not exist. If its packages are elsewhere, copy them." })
    $isOpen = $false
    $missing = foreach ($entry in (Get-StoreIndex $From).GetEnumerator()) {
        $versions = @($entry.Value + $present[$entry.Key] | Where-Object { $_ })
        if (@($versions.Hash | Select-Object -Unique).Count -gt 1) {
            $questions += "  $($entry.Key) differs: $($versions.Store.Name -join ', ')"
            $isOpen = $isOpen -or -not $present[$entry.Key]
        }
        elseif (-not $present[$entry.Key]) { $versions[0] }
    }
    $Progress.Marks[(Get-CopyKey)] = 'recorded'
    foreach ($item in $missing) { $Progress.Marks[(Get-CopyKey $item.Name)] = $item.Hash }
    Save-Mark
    foreach ($item in $missing) {
        if ($item.Hash -eq 'folder') { New-Folder $To.Node "$($To.Path)\$($item.Name)" } else { Send-PackageFile $item $To }
    }
    Say "          Files copied and verified: $(@($missing | Where-Object { $_ -and $_.Hash -ne 'folder' }).Count)"
    if (-not $questions) { return }
    # -Done cannot stand for a file that is not there.
    if ($isOpen) { $Progress.Asked = $null }
    $Run.Details = $questions
    Request-Confirmation (Get-CopyKey) "Put the right version of each of these into $($To.Name). Everything else is copied."
}

function Remove-PackageCopy([hashtable[]]$From, [hashtable]$To, [switch]$IsNewFolder) {
    Remove-PartialCopy $To
    $originals = Get-StoreIndex $From
    # Without a record, only a folder that the plan has made can be taken to hold its copies.
    $isAllOwn = $IsNewFolder -and -not $Progress.Marks[(Get-CopyKey)]
    $kept = foreach ($item in Get-StoreItem $To | Sort-Object -Property { $_.Name.Length } -Descending) {
        $isOwn = $isAllOwn -or $Progress.Marks[(Get-CopyKey $item.Name)] -eq $item.Hash
        $hasOriginal = $originals[$item.Name].Hash -contains $item.Hash
        $isRemovable = if ($item.Hash -eq 'folder') { $isOwn -or $IsNewFolder } else { $isOwn -and $hasOriginal }
        if ($isRemovable) {
            $null = Invoke-OnNode $To.Node {
                param($Path, $Hash)
                $ErrorActionPreference = 'Stop'
                $isUnchanged = if ($Hash -eq 'folder') { -not (Get-ChildItem -LiteralPath $Path -Force) } else { (Get-FileHash -LiteralPath $Path -Algorithm SHA256).Hash -eq $Hash }
                if ($isUnchanged) { Remove-Item -LiteralPath $Path -Force }
            } "$($To.Path)\$($item.Name)", $item.Hash
        }
        elseif ($item.Hash -ne 'folder' -and ($IsNewFolder -or -not $hasOriginal)) { $item.Name }
    }
    $old = $From.Name -join ' and '
    if ($kept -and $IsNewFolder) {
        $Run.Details = $kept | Sort-Object | ForEach-Object { "  $_" }
        Request-Person "These files in $($To.Name) were saved since the copy, or their originals have changed. Copy those that you need to $old. Then move them out of $($To.Path)."
    }
    if ($kept) { $Run.Notes += "Only $($To.Path) has these versions, and SSIS no longer serves it: $(Join-Sorted $kept). Copy those that you need to $old." }
    @($Progress.Marks.Keys) -like "$(Get-CopyKey)*" | ForEach-Object { $Progress.Marks.Remove($_) }
}
