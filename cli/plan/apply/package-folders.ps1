# ---- Package folders ---------------------------------------------------------

function Find-PackageFolder([string]$Node, [string]$Path, [switch]$MayBeAbsent) {
    @{ Node = $Node; Path = $Path.TrimEnd('\'); MayBeAbsent = [bool]$MayBeAbsent; Name = if ($Node) { "$Path on $Node" } else { $Path } }
}

function Measure-Package([hashtable]$Store) {
    if (-not (Read-Folder $Store.Node $Store.Path)) { return 0 }
    Invoke-OnNode $Store.Node { param($Path) @(Get-ChildItem -LiteralPath "$Path\" -Filter *.dtsx -Recurse -File -Force -ErrorAction Stop).Count } $Store.Path
}

function Get-PartialName {
    # The name of a copy until it is verified. With 11 characters, it fits into the deepest folder that Windows allows.
    "~$($Plan.Id.Substring(0, 6)).tmp"
}

function Get-StoreItem([hashtable]$Store, [hashtable]$Except) {
    # Lists everything below a folder, without the folder $Except. Each item has a relative Name, a Length and a Hash.
    # In place of a SHA-256, the Hash may be "folder", "partial" (an unfinished copy), "missing", or "unreadable" with a Reason.
    # An item with an empty Name stands for the whole folder.
    $skipped = @("$($Store.Path)\System Volume Information", "$($Store.Path)\`$RECYCLE.BIN")
    if ($Except.Node -eq $Store.Node) { $skipped += $Except.Path }
    # An interrupted run of this plan may have left an unfinished copy under either name.
    $partial = "^$(Get-PartialName)$|\.callboard-$($Plan.Id.Substring(0, 12))\.tmp$"

    $lines = try {
        if (-not $Store.Node) { throw 'Its disk is not online.' }
        if ($Store.IsDown) { throw 'The node is down.' }
        Invoke-OnNode $Store.Node {
            param($Root, $Skipped, $Partial)
            $ErrorActionPreference = 'Stop'
            if (-not (Test-Path -LiteralPath "$Root\")) { return 'missing|0|' }

            $folders = New-Object System.Collections.Queue
            $folders.Enqueue('')
            while ($folders.Count) {
                $parent = $folders.Dequeue()
                try { $children = @(Get-ChildItem -LiteralPath "$Root\$parent" -Force) }
                catch { "unreadable|0|$parent|$_"; continue }
                if ($parent) { "folder|0|$parent" }

                foreach ($child in $children) {
                    $name = "$parent\$($child.Name)".TrimStart('\')
                    if ($Skipped -contains "$Root\$name") { continue }
                    if ($child.PSIsContainer) { $folders.Enqueue($name); continue }
                    if ($child.Name -match $Partial) { "partial|0|$name"; continue }
                    try {
                        $hash = (Get-FileHash -LiteralPath $child.FullName -Algorithm SHA256 -ErrorAction Stop).Hash
                        if (-not $hash) { throw 'It may be open in another program.' }
                        "$hash|$($child.Length)|$name"
                    }
                    catch { "unreadable|0|$name|$_" }
                }
            }
        } $Store.Path, $skipped, $partial
    }
    catch { "unreadable|0||$_" }

    foreach ($line in $lines) {
        $hash, $length, $name, $reason = $line -split '\|', 4
        @{ Name = $name; Path = "$($Store.Path)\$name".TrimEnd('\'); Length = [long]$length; Hash = $hash; Reason = $reason; Store = $Store }
    }
}

function Get-StoreIndex([hashtable[]]$Stores, [hashtable]$Except) {
    # The items of several folders by name. A subfolder sorts before its contents.
    $index = New-Object 'System.Collections.Generic.SortedDictionary[string, object]' ([StringComparer]::OrdinalIgnoreCase)
    foreach ($store in $Stores) {
        foreach ($item in Get-StoreItem $store $Except) {
            if ($index.ContainsKey($item.Name)) { $index[$item.Name] += $item } else { $index[$item.Name] = @($item) }
        }
    }
    $index
}

function Format-Unreadable([hashtable]$Item) {
    "$((Find-PackageFolder $Item.Store.Node $Item.Path).Name) cannot be read. $($Item.Reason)"
}
